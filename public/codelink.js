// Code in links: a run's first action has it, packed, and wasm/labs/own reads it.

const program = "0s+send+n+program+";
// A file that is imported while the run goes on comes at that instant.
const programAtAnyTime = /^[^+]+\+send\+n\+program\+/;

/** Code as a link bears it. @param {string} source */
export async function pack(source) {
  const packed = new Blob([source]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
  const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return btoa(text).replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}

/**
 * The same run from its beginning, with other code. The choice among the lab's own programs
 * goes: a link that is handed in would look as if it ran the answer.
 * @param {string} link @param {string} packed
 */
export function withProgram(link, packed) {
  const [lab, query = ""] = link.split("?");
  const parts = query.split("&").filter((part) => part && !/^(t|do|program)=/.test(part));
  const script = /(?:^|&)do=([^&]*)/.exec(query)?.[1] ?? "";
  const others = script.split(";").filter((action) => action && !programAtAnyTime.test(action));
  return `${lab}?${[...parts, `do=${[program + packed, ...others].join(";")}`].join("&")}`;
}

/** @param {string} link */
export const labOf = (link) => link.split("?")[0];

/** The code in a link, packed; "" if it has none. */
export const linked = (link = location.hash) => link.split(program)[1]?.split(/[;&]/)[0] ?? "";

/** How often a link gives the nodes code. */
export const programsIn = (link = "") => link.split("+send+n+program+").length - 1;

/** Whether a link gives the nodes code after their run has begun. */
export const changesCode = (link = "") => /[=;](?!0s\+)[^+;=]+\+send\+n\+program\+/.test(link);
