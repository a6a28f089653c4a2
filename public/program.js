// Which of the site's programs, page-NAME.wasm, plays a lab. The page has the
// table from where it is put together, in the html element's data-programs:
// "queue/kafka=kafka queue/ptp=kafka ...". It is labs.Programs, in Go.

const programs = (document.documentElement.dataset.programs ?? "").split(" ").map((row) => row.split("="));

/**
 * The program that opens a link or a lab's name; for one that names none of our
 * labs, that of the nearest, which the engine opens: see Nearest in wasm/api.
 * @param {string} link without "#"
 * @returns {string}
 */
export function programOf(link) {
  const name = labIn(link);
  let [, nearest] = programs[0];
  let least = name ? Infinity : 0;
  for (const [lab, program] of programs) {
    const d = distance(name, lab);
    if (d < least) [nearest, least] = [program, d];
  }
  return nearest;
}

/** The lab's name, also where a mail or a chat has changed the link: see locate in wasm/api. @param {string} link */
export function labIn(link) {
  const names = link.replace(/%(25)+/g, "%").split(/#|%23/).map((part) => {
    const text = new URLSearchParams(`=${part}`).get("") ?? ""; // decodeURIComponent would throw at a bare %
    const plain = text.normalize("NFKC").toLowerCase().replace(/[\s\p{Cf}]/gu, "").replace(/\p{Pd}/gu, "-");
    return /^[^\w?]*([\w/-]*)/.exec(plain)?.[1] ?? "";
  });
  return names.find((name) => name.includes("/")) ?? names[0];
}

/** How many letters must be changed, added or left out to make b of a. @param {string} a @param {string} b */
function distance(a, b) {
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 0; i < a.length; i++) {
    const next = [i + 1];
    for (let j = 0; j < b.length; j++) next.push(a[i] === b[j] ? row[j] : 1 + Math.min(row[j], row[j + 1], next[j]));
    row = next;
  }
  return row[b.length];
}

/** @param {string} name */
export const isLab = (name) => programs.some(([lab]) => lab === name);
