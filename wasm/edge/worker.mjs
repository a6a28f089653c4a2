// What Cloudflare starts: it hands a request on to one of the two programs,
// which build.sh puts beside it.
import links from "./links.wasm";
import runs from "./runs.wasm";
import { start } from "./start.mjs";

const played = new Set(["/api/run", "/api/labs"]);

// As in handler.ReadLink: what is too long is refused before any program starts.
const maxLinkBytes = 8192;
const maxReadBytes = 4 << 20; // of a body that is refused: it may have no end
const tooLong = { error: `the body is longer than ${maxLinkBytes} bytes, expected a link such as gossip/rumor?k=1&seed=3` };

export default {
  /** @param {Request} request @param {any} env */
  async fetch(request, env) {
    const { pathname } = new URL(request.url);
    // To follow a short link is what most requests are for, and it takes a
    // millisecond here: no program has to be started. They do all the rest, and show
    // what is behind a link to who only looks.
    const [, name] = /^\/r\/([0-9a-z]{8,52})$/.exec(pathname) ?? [];
    const visits = request.method === "GET" && request.headers.get("Sec-Fetch-Dest") === "document";
    const link = name && visits && (await env.LINKS?.get(name));
    const headers = { Location: `/#${link}`, "Cache-Control": "public, max-age=86400", Vary: "Sec-Fetch-Dest" };
    if (link) return new Response(null, { status: 302, headers });
    const body = await read(request);
    return body ? start(played.has(pathname) ? runs : links, request, body, env) : Response.json(tooLong, { status: 413 });
  },
};

/**
 * The request's body; null if it is too long. A body that is begun is read on: otherwise
 * workerd closes the connection, and wrangler can lose the next request on it.
 * @param {Request} request
 */
async function read(request) {
  if (Number(request.headers.get("Content-Length")) > maxLinkBytes) return null;
  const body = new Uint8Array(maxLinkBytes);
  let length = 0;
  for await (const piece of request.body ?? []) {
    if (length + piece.length <= maxLinkBytes) body.set(piece, length);
    length += piece.length;
    if (length > maxReadBytes) break;
  }
  return length > maxLinkBytes ? null : body.subarray(0, length);
}
