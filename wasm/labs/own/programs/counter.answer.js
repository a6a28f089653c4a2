// Each node writes only its own part, so nobody overwrites
// another's. The sum is that of all parts. Who reads one of
// another node may get an old value: it asks until then.
//| 每个节点只写自己的部分，谁也不会覆盖别人的。总和就是各部分之
//| 和。读别的节点的部分可能得到旧值，所以要反复询问。

state.own = 0;
const known = {};
const write = (key, value) => rpc("seq-kv", { type: "write", key, value });

on("add", async (body) => {
  state.own += body.delta;
  await write(me, state.own);
  return { type: "add_ok" };
});

const learn = async (n) => {
  const { value } = await rpc("seq-kv", { type: "read", key: n });
  known[n] = Math.max(known[n] ?? 0, value);
};

// What fails here is tried again next time.
//| 这里失败了也不要紧，下次再试。
every(300, async () => {
  // An older write may have arrived last.
  //| 较早的写入可能最后才到。
  write(me, state.own);
  // A new value moves a reader of seq-kv to the present.
  //| 写一个新值，之后从 seq-kv 读到的就是最新的。
  await write(`${me} was here`, now());
  for (const n of nodes) if (n !== me) learn(n);
});

on("read", () => {
  let sum = state.own;
  for (const n of nodes) sum += known[n] ?? 0;
  return { type: "read_ok", value: sum };
});
