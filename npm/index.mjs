// Labs without a browser, for programs: import { run } from "grapevine". Each call starts
// the package's own program, so that a long run holds up nothing here.
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";

const program = fileURLToPath(new URL("cli.mjs", import.meta.url));

/** The actions of a link that bring a student's code. They stay under another script, as with -script. */
const code = /(?<=[=;])[\w.]+(\+|%20)send\1[^+;&]+?\1program\1[\w-]+/g;

/** What the command says that the results do not, such as that a link stops before its verdict: neither progress, nor that a check failed. */
const warning = /^run: (?!\d+ of \d+ seeds|a check failed)(.+)/gm;

/** @type {typeof import("./index.d.mts").run} */
export async function run(lab, params = {}, { seed, ...options } = {}) {
  const [only] = await play(lab, params, options, seed === undefined ? [] : ["-seed", String(seed)]);
  return only;
}

/** @type {typeof import("./index.d.mts").sweep} */
export const sweep = (lab, params, { seeds, ...options }) => play(lab, params, options, ["-seeds", seeds]);

/**
 * @param {string} lab @param {import("./index.d.mts").Params} params
 * @param {import("./index.d.mts").Options} options @param {string[]} seeds
 * @returns {Promise<import("./index.d.mts").Run[]>}
 */
function play(lab, params, { script, until, signal }, seeds) {
  // All that may come from elsewhere goes into a link, or behind a flag's name: it is no
  // flag itself.
  const query = Object.entries(params).map((pair) => pair.map(encodeURIComponent).join("="));
  if (script !== undefined) {
    const actions = script.split(/[;\n]/).map((action) => encodeURIComponent(action.trim()));
    query.push(`do=${[...(lab.match(code) ?? []), ...actions].join(";")}`);
  }
  const link = query.length > 0 ? `${lab}${lab.includes("?") ? "&" : "?"}${query.join("&")}` : lab;
  const args = [program, "run", "-json", "-link", link, ...seeds];
  if (until !== undefined) args.push("-until", until);
  return new Promise((resolve, reject) => {
    execFile(process.execPath, args, { maxBuffer: Infinity, signal }, (error, out, problems) => {
      const why = () => new Error(problems.trim().replace(/^run: (-link: )?/, "") || error?.message);
      // Status 1 says that a check failed: so does the result.
      if (error && error.code !== 1) return reject(error.name === "AbortError" ? error : why());
      try {
        const runs = out.trimEnd().split("\n").map((line) => JSON.parse(line));
        for (const [, text] of problems.matchAll(warning)) process.emitWarning(text, "GrapevineWarning");
        resolve(runs);
      } catch {
        reject(why()); // Node's own failures have that status, too
      }
    });
  });
}
