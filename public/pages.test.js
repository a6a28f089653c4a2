import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { runInNewContext } from "node:vm";

const files = "v-0123456789ab/";

/** What a page does about a script that does not load. @param {string} page @param {string} src @param {string} type of the navigation */
function afterFailure(page, src, type, protocol = "https:") {
  const [listening] = /^addEventListener\("error"[^]*?^\}, true\);/m.exec(readFileSync(new URL(page, import.meta.url), "utf8")) ?? [""];
  const box = { hidden: true };
  let reloads = false;
  runInNewContext(listening, {
    addEventListener: (/** @type {string} */ _, /** @type {(event: object) => void} */ hear) => hear({ target: { localName: "script", src } }),
    document: { documentElement: { dataset: { files } }, getElementById: () => box },
    location: { protocol, reload: () => (reloads = true) },
    performance: { getEntriesByType: () => [{ type }] },
    self: {},
  });
  return reloads ? "reload" : box.hidden ? "nothing" : "notice";
}

for (const [page, script] of [["index.html", "boot.js"], ["embed.html", "embed.js"]]) {
  test(`${page} minds only its own script's failure`, () => {
    const visits = (/** @type {string} */ src) => ["navigate", "reload"].map((type) => afterFailure(page, src, type));
    assert.deepEqual(visits(`https://example.org/labs/${files}${script}`), ["reload", "notice"]);
    for (const src of ["https://example.org/stats.js", `https://comments.example/${script}`, ""]) assert.deepEqual(visits(src), ["nothing", "nothing"], src);
  });

  test(`${page} does not blame the connection where it has none`, () => {
    for (const protocol of ["file:", "data:"]) assert.equal(afterFailure(page, files + script, "navigate", protocol), "nothing", protocol);
  });
}
