// How long the pages and the service worker wait for the network.

/**
 * What is awaited, or an error if it does not come in time.
 * @template T @param {Promise<T>} awaited @returns {Promise<T>}
 */
export function unlessStalled(awaited, millis = 30_000) {
  let /** @type {ReturnType<typeof setTimeout>} */ timer;
  const stalled = new Promise((_, reject) => {
    // In two steps: when a frozen tab wakes, the first is overdue before any byte can come.
    timer = setTimeout(() => (timer = setTimeout(() => reject(new Error("stalled")), millis / 2)), millis / 2);
  });
  return Promise.race([awaited, stalled]).finally(() => clearTimeout(timer));
}

/**
 * A download's bytes, which end in an error if it stalls.
 * @param {Response} response @param {(bytes: number) => void} [onchunk] @param {() => void} [onend]
 */
export function watched(response, onchunk, onend) {
  const reader = /** @type {ReadableStream<Uint8Array>} */ (response.body).getReader();
  return new ReadableStream({
    async pull(out) {
      const { value } = await unlessStalled(reader.read()).catch((error) => {
        reader.cancel().catch(() => {});
        throw error;
      });
      if (value) {
        onchunk?.(value.byteLength);
        out.enqueue(value);
      } else {
        out.close();
        onend?.();
      }
    },
    cancel: () => reader.cancel(),
  });
}
