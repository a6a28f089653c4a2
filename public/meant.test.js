import assert from "node:assert/strict";
import test from "node:test";
import { meantBy, runIn } from "./meant.js";

const page = "https://example.org/embed.html";

test("a sound address stays as it is", () => {
  for (const rest of ["", "?autoplay#gossip/rumor", "#gossip/faults?do=1s%20crash%20gossiper%2F3&shown=1", "#gossip%2F%E0"]) {
    assert.equal(meantBy(page + rest), page + rest);
  }
});

test("an address is mended once and for all", () => {
  for (const [given, want] of [
    ["#gossip/rumor?theme=dark&n=20&autoplay", "?theme=dark&autoplay=#gossip/rumor?n=20"],
    ["?lang=en#gossip/rumor?n=20?lang=zh", "?lang=zh#gossip/rumor?n=20"],
    ["#gossip/rumor&locked", "?locked=#gossip/rumor"],
    [`?autoplay#${encodeURIComponent("gossip/rumor?n=20&loss=10%25")}`, "?autoplay#gossip/rumor?n=20&loss=10%25"],
    ["#queue%2fkafka?loss=10%25", "#queue/kafka?loss=10%25"],
  ]) {
    assert.equal(meantBy(page + given), page + want);
    assert.equal(meantBy(page + want), page + want);
  }
});

test("a run may have a whole address before it, and a # within it", () => {
  const bind = "queue/rabbitmq?do=2s+send+producer/0+bind+orders+terrace+drink.#";
  for (const run of ["", "rumor", "!/rpc/grpc", "rpc/grpc?seed=7", "rpc/grpc?seed=7#_=_", bind, `${bind};3s+crash+broker/0`]) {
    assert.equal(runIn(`#${run}`), run);
    assert.equal(runIn(`#${page}?lang=zh#${run}`), run);
  }
});
