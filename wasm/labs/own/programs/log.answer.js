// cas writes only if the log is still as it was read. If not,
// somebody was quicker, and it is tried again.
//| cas 只有在日志和刚才读到的一样时才写入。不一样就说明有人抢先
//| 了，再试一次。

const read = async (key) => {
  try {
    return (await rpc("lin-kv", { type: "read", key })).value;
  } catch (error) {
    if (error.code === 20) return [];
    throw error;
  }
};

on("send", async (body) => {
  for (const began = now(); now() - began < 900; ) {
    const log = await read(body.key);
    try {
      await rpc("lin-kv", { type: "cas", key: body.key, from: log, to: [...log, body.msg], create_if_not_exists: true });
      return { type: "send_ok", offset: log.length };
    } catch (error) {
      if (error.code !== 22) throw error;
    }
  }
  // The client does not wait for ever. 11: nothing was done.
  //| 客户端不会一直等。11：什么也没做。
  throw { code: 11, text: "others were quicker" };
});

on("poll", async (body) => {
  const msgs = {};
  for (const key of Object.keys(body.offsets)) {
    const from = body.offsets[key];
    msgs[key] = (await read(key)).slice(from).map((msg, i) => [from + i, msg]);
  }
  return { type: "poll_ok", msgs };
});

// How far clients have read, for whoever goes on after them.
//| 客户端读到了哪里，留给后面接着读的人。
on("commit_offsets", async (body) => {
  for (const key of Object.keys(body.offsets)) {
    await rpc("lin-kv", { type: "write", key: `read ${key}`, value: [body.offsets[key]] });
  }
  return { type: "commit_offsets_ok" };
});

on("list_committed_offsets", async (body) => {
  const offsets = {};
  for (const key of body.keys) {
    for (const offset of await read(`read ${key}`)) offsets[key] = offset;
  }
  return { type: "list_committed_offsets_ok", offsets };
});
