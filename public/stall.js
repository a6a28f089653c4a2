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
