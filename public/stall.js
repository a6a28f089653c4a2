// How long the pages and the service worker wait for the network.

/** For what shows no progress: a request may stand behind others, or a proxy may hold a file until it has all of it. */
export const blindMillis = 120_000;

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

/** What ends each download. Firefox goes on with one whose body is only cancelled, and has the next try wait for it. @type {WeakMap<Response, AbortController>} */
const stops = new WeakMap();

/** Like fetch, but a request that gets no answer is ended. @param {RequestInfo | URL} address @param {RequestInit} [options] */
export async function request(address, options, stop = new AbortController()) {
  const response = await unlessStalled(fetch(address, { ...options, signal: stop.signal }), blindMillis).catch((error) => {
    stop.abort();
    throw error;
  });
  stops.set(response, stop);
  return response;
}

/** Whether a text is a page, by its beginning. A lesson may begin with a tag too, but then has a heading. @param {string} text */
export const readsAsPage = (text) => /^\s*</.test(text) && (!/^#+ /m.test(text) || /<(!doctype|html)/i.test(text));

/**
 * The response with a body that ends in an error if it stalls, or if it is a page: a login page, say.
 * The type alone does not tell: some hosts give it to every file that they do not know.
 * @param {Response} response @param {(bytes: number) => void} [onchunk] @param {() => void} [onend]
 */
export function watched(response, onchunk, onend) {
  const reader = response.body?.getReader();
  let mayBePage = response.headers.get("content-type")?.includes("html");
  const body = reader && new ReadableStream({
    async pull(out) {
      const { value } = await unlessStalled(reader.read()).catch((error) => {
        reader.cancel().catch(() => {});
        stops.get(response)?.abort();
        throw error;
      });
      if (value) {
        const first = mayBePage && new TextDecoder().decode(value).trim();
        if (first && readsAsPage(first)) throw new Error(`a page has come for ${response.url}`);
        if (first) mayBePage = false;
        onchunk?.(value.byteLength);
        out.enqueue(value);
      } else {
        out.close();
        onend?.();
      }
    },
    cancel: () => reader.cancel(),
  });
  return new Response(body);
}

/** A file that has to be there, watched. @param {string | URL} address */
export async function fetchFile(address) {
  const response = await request(address);
  if (!response.ok) throw new Error(`${response.status} ${address}`);
  return watched(response);
}

/** @type {Record<string, number>} by script */
const failures = {};

/** Imports a script of this version's folder. One that is only late goes on loading, and never runs twice. @param {string} name */
export function fetchScript(name) {
  // A browser may remember that an import has failed. With another fragment it asks again.
  const failed = failures[name] ?? 0;
  const script = import(new URL(failed ? `${name}#${failed}` : name, import.meta.url).href);
  script.catch(() => (failures[name] = failed + 1));
  return unlessStalled(script, blindMillis);
}
