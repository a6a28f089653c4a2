// The nodes form a flat tree around n0, not the grid: a message
// needs two hops, and one packet for each node. It is passed on
// at once, and confirmed later, together with others.
//| 节点不用网格，而是围绕 n0 组成一棵两层的树：一条消息只走两跳，
//| 每个节点只需一个数据包。消息立即转发，稍后再成批确认。

state.messages = [];
const neighbours = me === "n0" ? nodes.slice(1) : ["n0"];
// By neighbour: what it has not confirmed.
//| 每个邻居还没确认的消息。
const owed = new Map(neighbours.map((n) => [n, new Set()]));

const take = (messages, from) => {
  for (const m of messages) {
    if (state.messages.includes(m)) continue;
    state.messages.push(m);
    for (const n of neighbours) {
      if (n === from) continue;
      owed.get(n).add(m);
      send(n, { type: "gossip", messages: [m] });
    }
  }
};

const confirm = async (n) => {
  const messages = [...owed.get(n)];
  try {
    if (messages.length > 0) await rpc(n, { type: "gossip", messages }, 300);
    for (const m of messages) owed.get(n).delete(m);
    after(2000, () => confirm(n));
  } catch {
    // No answer: again, at once.
    //| 没有应答：马上再发。
    confirm(n);
  }
};
for (const n of neighbours) confirm(n);

on("topology", () => ({ type: "topology_ok" }));

on("broadcast", (body, from) => {
  take([body.message], from);
  return { type: "broadcast_ok" };
});

on("gossip", (body, from) => {
  take(body.messages, from);
  return { type: "gossip_ok" };
});

on("read", () => ({ type: "read_ok", messages: state.messages }));
