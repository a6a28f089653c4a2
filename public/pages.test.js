// The scripts that stand in the pages themselves.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { blindMillis } from "./stall.js";

const read = (/** @type {string} */ name) => readFileSync(new URL(name, import.meta.url), "utf8");

for (const [page, script] of [["index.html", "boot.js"], ["embed.html", "embed.js"], ["launch.html", "launch.js"]]) {
  for (const outcome of ["stalls", "fails", "comes late"]) {
    test(`${page} when its script ${outcome}`, ({ mock }) => {
      mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
      const /** @type {Set<string>} */ done = new Set();
      const document = { readyState: outcome === "fails" ? "complete" : "interactive", body: { innerHTML: "" } };
      const scope = { document, setTimeout, setInterval, clearInterval, stop: () => done.add("stop"), location: { reload: () => done.add("reload") } };
      runInNewContext(/var minutesWaited[^]*?(?=<\/script>)/.exec(read(page))?.[0] ?? "", scope);
      mock.timers.tick(blindMillis - 1);
      if (outcome === "comes late") runInNewContext(/^clearInterval.*/m.exec(read(script))?.[0] ?? "", scope);
      mock.timers.tick(1);
      assert.equal(document.body.innerHTML.includes("stalled"), outcome === "stalls");
      mock.timers.tick(60_000);
      assert.deepEqual([...done], outcome === "stalls" ? ["stop", "reload"] : []);
    });
  }
}
