// Starts an engine: fetches and compiles its program once, while
// telling how far it is, and runs it in a worker. The page and the embed both
// begin here.

import { blindMillis, fetchFile, request, unlessStalled, watched } from "./stall.js";

/** @typedef {import("./draw/frames.js").Text} Text */

const words = {
  file: {
    en: "Opened from a file, the browser does not let this page load its engine. Serve the folder (./build.sh serve) or open it from a web address.",
    zh: "直接打开本地文件时，浏览器不允许本页载入引擎。请用 ./build.sh serve 启动本地服务，或通过网址打开。",
  },
  wasm: {
    en: "This browser cannot run WebAssembly, or it is switched off. Any current Firefox, Chrome, Edge or Safari can.",
    zh: "此浏览器不支持 WebAssembly，或该功能已被关闭。请使用新版 Firefox、Chrome、Edge 或 Safari。",
  },
  worker: {
    en: "This browser does not allow background workers, which the engine needs. A private window or a strict setting may be the cause.",
    zh: "此浏览器不允许后台线程（Worker），而引擎需要它。可能与无痕模式或严格的安全设置有关。",
  },
  canvas: {
    en: "This browser cannot draw on a canvas, which the stage needs.",
    zh: "此浏览器不支持画布（canvas），无法显示网络图。",
  },
  fetch: {
    en: "The engine could not be loaded. Check the connection, then reload. Without one, labs open that this browser has kept.",
    zh: "引擎载入失败。请检查网络连接，然后重新载入。离线时，浏览器已保存的实验仍然可用。",
  },
  compile: {
    en: "The engine was loaded but could not be compiled. The file may be incomplete: reload; if that does not help, empty the browser's cache.",
    zh: "引擎已下载，但无法编译。文件可能不完整：请重新载入；若仍不行，请清空浏览器缓存。",
  },
  crash: {
    en: "The engine stopped unexpectedly. Reload to open the same run again.",
    zh: "引擎意外停止。重新载入即可再次打开同一次运行。",
  },
};

/** An Error with a sentence for the visitor and the technical detail beside it. */
export class StartError extends Error {
  /** @param {keyof typeof words} what @param {unknown} [detail] */
  constructor(what, detail) {
    super(words[what].en);
    /** @type {Text} */
    this.text = words[what];
    this.what = what;
    this.detail = detail === undefined ? "" : detail instanceof Error ? detail.message : String(detail);
  }
}

/** Throws a StartError for the first thing that this browser lacks. */
function checkBrowser() {
  if (location.protocol === "file:") throw new StartError("file");
  if (typeof WebAssembly !== "object") throw new StartError("wasm");
  if (typeof Worker !== "function") throw new StartError("worker");
  if (!document.createElement("canvas").getContext("2d")) throw new StartError("canvas");
}

/**
 * @typedef {object} Engine
 * @property {string} program that it runs
 * @property {(command: Uint8Array) => void} post sends a Command; its buffer is handed over
 * @property {() => void} end nothing more is heard of it
 */

/**
 * @param {object} options
 * @param {string} options.program
 * @param {string} [options.link] the run to open, as a link without "#"; without one it waits for a Command
 * @param {Promise<unknown>} [options.ready] what must have come before the first frame
 * @param {(loaded: number, total: number) => void} options.onprogress bytes; total is 0 when unknown
 * @param {(frame: Uint8Array) => void} options.onframe
 * @param {(error: StartError) => void} options.onfail the engine stopped after it had started
 * @returns {Promise<Engine>}
 */
export async function startEngine({ program, link, ready, onprogress, onframe, onfail }) {
  checkBrowser();
  let /** @type {Worker} */ worker;
  try {
    worker = new Worker(new URL("worker.js", import.meta.url));
  } catch (e) {
    throw new StartError("worker", e);
  }
  const compiling = compiled(program, onprogress);
  // Until the worker has its scripts there is no engine that could stop.
  const loaded = new Promise((resolve, reject) => {
    worker.onmessage = resolve;
    worker.onerror = (e) => {
      e.preventDefault();
      reject(new StartError("fetch", e.message));
    };
    // They may stand behind the program on the line, so their time begins after it.
    compiling.then(() => unlessStalled(loaded, blindMillis).catch((e) => reject(new StartError("fetch", e))), reject);
  });
  const end = () => {
    worker.onmessage = worker.onerror = null;
    worker.terminate();
  };
  try {
    const [module] = await Promise.all([compiling, ready, loaded]);
    worker.postMessage({ module, link });
  } catch (e) {
    end();
    throw e;
  }
  worker.onmessage = ({ data }) => {
    if (data instanceof ArrayBuffer) onframe(new Uint8Array(data));
    else onfail(new StartError("crash", data.crash));
  };
  worker.onerror = (e) => onfail(new StartError("crash", e.message));
  return {
    program,
    post(command) {
      const whole = command.byteLength === command.buffer.byteLength ? command : command.slice();
      worker.postMessage(whole.buffer, [whole.buffer]);
    },
    end,
  };
}

/** @type {Map<string, Promise<WebAssembly.Module>>} by program */
const modules = new Map();

/**
 * A program, fetched and compiled once. What failed is tried anew.
 * @param {string} program @param {(loaded: number, total: number) => void} [onprogress]
 */
export function compiled(program, onprogress = () => {}) {
  let module = modules.get(program);
  if (!module) {
    module = compile(new URL(`page-${program}.wasm`, import.meta.url), onprogress);
    modules.set(program, module);
    module.catch(() => modules.delete(program));
  }
  return module;
}

/**
 * The frame that tells of all labs, of every program.
 * @param {"catalogue" | "titles"} [what] with their presets, or only what they are called and claim
 * @returns {Promise<Uint8Array>}
 */
export async function catalogue(what = "catalogue") {
  try {
    const file = await fetchFile(new URL(`${what}.cbor`, import.meta.url));
    return new Uint8Array(await file.arrayBuffer());
  } catch (e) {
    throw new StartError("fetch", e);
  }
}

/**
 * A program's file. Beside it lies its packed form, a quarter as large, for hosts that do
 * not compress programs; in a package for a learning platform that is all there is.
 * @param {URL} url @returns {Promise<Response>}
 */
async function getProgram(url) {
  if (typeof DecompressionStream !== "function") return get(url);
  const packed = () => getPacked(new URL(`${url.href}.gz`));
  if (await isPlainHost()) return packed().catch(() => get(url));
  const response = await get(url).catch(packed);
  if (response.headers.get("content-encoding") || response.url !== url.href || navigator.serviceWorker?.controller) return response;
  // This host compresses scripts but not wasm: the .gz is a quarter of what is on its way.
  response.body?.cancel();
  return packed().catch(() => get(url));
}

/**
 * Whether the host compresses nothing. This script's own download shows that; under the
 * service worker, which hides downloads, a .wasm.gz in its cache does.
 */
async function isPlainHost() {
  if (navigator.serviceWorker?.controller) {
    const kept = await caches.open("grapevine").then((cache) => cache.keys()).catch(() => []);
    return kept.some(({ url }) => url.endsWith(".wasm.gz"));
  }
  const [way] = /** @type {PerformanceResourceTiming[]} */ (performance.getEntriesByName(import.meta.url));
  return way?.encodedBodySize > 0 && way.encodedBodySize === way.decodedBodySize;
}

/** @param {URL} url */
async function getPacked(url) {
  const response = await get(url);
  // A host may call it compressed: then the browser has unpacked it.
  if (response.headers.get("content-encoding")) return response;
  return new Response(/** @type {ReadableStream<Uint8Array<ArrayBuffer>>} */ (watched(response).body).pipeThrough(new DecompressionStream("gzip")));
}

/** @param {URL} url */
async function get(url) {
  let response;
  try {
    response = await request(url);
  } catch (e) {
    throw new StartError("fetch", e);
  }
  if (!response.ok || !response.body) throw new StartError("fetch", `${response.status} ${response.statusText} ${url.pathname}`);
  return response;
}

/**
 * Compiles while downloading. The response is wrapped to count its bytes and
 * to give it the right type, which not every static host sends.
 * @param {URL} url @param {(loaded: number, total: number) => void} onprogress
 */
async function compile(url, onprogress) {
  const response = await getProgram(url);
  // With compression the announced length is not that of what we read.
  const total = response.headers.get("content-encoding") ? 0 : Number(response.headers.get("content-length"));
  let loaded = 0;
  let whole = false;
  const counted = watched(response, (bytes) => onprogress((loaded += bytes), total), () => (whole = true));
  const wrapped = new Response(counted.body, { headers: { "content-type": "application/wasm" } });
  try {
    if (WebAssembly.compileStreaming) return await WebAssembly.compileStreaming(wrapped);
    return await WebAssembly.compile(await wrapped.arrayBuffer());
  } catch (e) {
    throw new StartError(whole || e instanceof WebAssembly.CompileError ? "compile" : "fetch", e);
  }
}
