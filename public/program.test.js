import assert from "node:assert/strict";
import { test } from "node:test";

// The page's table; each lab has a program of its own here.
const labs = ["gossip/spread", "gossip/rumor", "rpc/grpc", "queue/kafka", "queue/kafka-replicas"];
Object.assign(globalThis, { document: { documentElement: { dataset: { programs: labs.map((lab) => `${lab}=${lab}`).join(" ") } } } });
const { programOf } = await import("./program.js");

test("a link is opened by the program of its lab, or of the nearest", () => {
  // As in wasm/api/nearest_test.go.
  for (const [link, lab] of [
    ["gossip/rumor?n=20", "gossip/rumor"],
    ["gossip/rumour", "gossip/rumor"],
    ["gosip/rumor", "gossip/rumor"],
    ["queue/kafka-replica", "queue/kafka-replicas"],
    ["queue/zeromq", "queue/kafka"],
    ["", "gossip/spread"],
  ]) {
    assert.equal(programOf(link), lab, link);
  }
});

test("a link that a mail or a chat has changed is opened by the same program", () => {
  for (const link of [
    "queue%2Fkafka-replicas%3Fseed%3D7",
    "queue%252Fkafka-replicas%253Fseed%253D7",
    "QUEUE/KAFKA-REPLICAS?loss=10%",
    "!/queue/kafka-replicas",
    "%20queue/kafka-%E2%80%8Breplicas",
    "queue%EF%BC%8Fkafka%E2%80%93replicas",
    "https://example.org/labs/?lang=zh&theme=dark#queue/kafka-replicas",
    "queue/kafka-replicas?do=1s+send+a/0+write+%23rpc/grpc",
  ]) {
    assert.equal(programOf(link), "queue/kafka-replicas", link);
  }
});
