// The engine's worker: Go in its engine role. It says when it has its scripts. The page
// sends {module, link} first (no link if a Command is to open the run), then Commands;
// Go's frames go back, each buffer handed over, not copied.

/** @type {any} */
const scope = globalThis;

/** @type {Uint8Array[]} Commands that came before Go was ready. */
const early = [];

/** @type {((bytes: Uint8Array) => void) | null} */
let receive = null;

Object.defineProperty(scope, "grapevineReceive", {
  get: () => receive,
  /** @param {(bytes: Uint8Array) => void} handler */
  set(handler) {
    receive = handler;
    for (const bytes of early.splice(0)) handler(bytes);
  },
});

/** @param {Uint8Array} bytes one frame */
scope.grapevineSend = (bytes) => {
  const whole = bytes.byteLength === bytes.buffer.byteLength ? bytes : bytes.slice();
  scope.postMessage(whole.buffer, [whole.buffer]);
};

// Other engines of the same program play runs for this one, when the visitor wants
// something to be found out that takes many: Workers of this Worker, while they are
// needed. One core is left to the page, and for each there is a gigabyte of memory, as far
// as the browser tells. Where one cannot start, there are fewer.
const { hardwareConcurrency: cores = 2, deviceMemory: gigabytes = 4 } = /** @type {Navigator & {deviceMemory?: number}} */ (navigator);
scope.grapevineHelpers = Math.max(1, Math.min(8, cores - 1, Math.floor(gigabytes)));

/** @type {(Worker | null)[]} */
const helpers = [];
/** @type {WebAssembly.Module} */
let program;

/** @param {number} number @param {Uint8Array | null} command null: it is to end */
scope.grapevineHelp = (number, command) => {
  try {
    if (command) (helpers[number] ??= startHelper()).postMessage(command.buffer, [command.buffer]);
    else helpers[number]?.terminate();
  } catch (error) {
    console.warn(error);
  }
  if (!command) helpers[number] = null;
};

function startHelper() {
  const helper = new Worker(scope.location.href);
  helper.onmessage = ({ data }) => data instanceof ArrayBuffer && receive?.(new Uint8Array(data)); // commands for this engine
  // An error would pass for this engine's own. There is one also when a helper is ended while it loads.
  helper.onerror = (event) => event.preventDefault();
  helper.postMessage({ module: program });
  return helper;
}

/** @param {unknown} reason */
function crash(reason) {
  receive = null;
  scope.postMessage({ crash: reason instanceof Error ? reason.message : String(reason) });
}

/** @param {{module: WebAssembly.Module, link?: string}} start */
async function run({ module, link }) {
  program = module;
  scope.grapevineRole = "engine";
  scope.grapevineLink = link;
  const go = new scope.Go();
  // With one thread, garbage is better collected in one go: docs/decisions.md.
  go.env = { GODEBUG: "gcstoptheworld=1" };
  // A panic's first line, which Go prints before it stops, is the reason.
  let printed = "";
  const log = console.log;
  console.log = (/** @type {unknown[]} */ ...words) => {
    const line = words.join(" ");
    if (/^(panic|fatal error|runtime: )/.test(line)) printed ||= line;
    log(...words);
  };
  const instance = await WebAssembly.instantiate(module, go.importObject);
  await go.run(instance);
  crash(printed || "the engine stopped");
}

scope.onmessage = (/** @type {MessageEvent} */ event) => {
  if (event.data instanceof ArrayBuffer) {
    const bytes = new Uint8Array(event.data);
    if (receive) receive(bytes);
    else early.push(bytes);
    return;
  }
  run(event.data).catch(crash);
};

scope.importScripts("wasm_exec.js");
scope.postMessage("loaded");
