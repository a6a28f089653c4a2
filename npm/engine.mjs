// Plays labs in Node: the engine is a Go program in WebAssembly, which Go's own script
// joins to Node's files and standard output. It lies packed in the package, and is
// unpacked anew each time: that takes less than its start.
import fs from "node:fs";
import path from "node:path";
import { brotliDecompressSync } from "node:zlib";

const made = new URL("../build/package/", import.meta.url);

/** Node's fs, except that the process ends quietly when its reader, such as head, closes the pipe. */
const files = {
  ...fs,
  /** @param {any[]} args of which the last is called when it is written */
  write(...args) {
    const done = args.pop();
    /** @type {any} */ (fs).write(...args, (/** @type {NodeJS.ErrnoException | null} */ error, /** @type {number} */ bytes) => {
      if (error?.code === "EPIPE") process.exit(141); // as a shell says of a program that SIGPIPE has ended
      done(error, bytes);
    });
  },
};

/**
 * Carries out a command of the engine, and ends the process with its status.
 * @param {string[]} args
 */
export async function play(args) {
  Object.assign(globalThis, { fs: files, path });
  await import(new URL("wasm_exec.js", made).href);
  const go = new /** @type {any} */ (globalThis).Go();
  // Not the caller's environment: Go has room for 8 KB of that and the arguments together.
  go.argv = ["npx grapevine", ...args];
  go.env = { GODEBUG: "gcstoptheworld=1" }; // as in public/worker.js
  go.exit = (/** @type {number} */ status) => process.exit(status);
  process.on("exit", (status) => {
    if (status === 0 && !go.exited) process.exitCode = 2; // a deadlock: Go still waits, and Node has nothing left to wake it
  });
  const engine = WebAssembly.compile(/** @type {BufferSource} */ (brotliDecompressSync(fs.readFileSync(new URL("engine.wasm.br", made)))));
  try {
    await go.run(new WebAssembly.Instance(await engine, go.importObject));
  } catch (error) {
    const why = String(/** @type {Error} */ (error).message);
    if (!why.includes("total length of command line")) throw error;
    process.stderr.write("run: in Node a command line may have 8,000 bytes; put the actions into a file: -script FILE\n");
    process.exit(2);
  }
}
