"""node.py TASK [wrong]: the tasks, with a thread for each message."""

import json
import queue
import sys
import threading
import time

task, wrong = sys.argv[1], len(sys.argv) > 2
me, nodes, answers, sent = "", [], {}, 0
seen, parts, logs, committed, given = [], {}, {}, {}, 0
lock = threading.Lock()


def send(dest, body):
    with lock:
        print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def rpc(dest, body):
    """The answer; None if another node gives none within a second. A service is never cut off,
    and is waited for: a cas that was only late would append twice."""
    global sent
    with lock:
        sent += 1
        number = sent
    answers[number] = queue.Queue()
    send(dest, {**body, "msg_id": number})
    try:
        return answers[number].get(timeout=None if dest == "lin-kv" else 1)
    except queue.Empty:
        return None


def others():
    return [n for n in nodes if n != me]


def spread(message):
    for n in others():
        threading.Thread(target=insist, args=(n, {"type": "hear", "message": message})).start()


def insist(dest, body):
    while rpc(dest, body) is None:
        pass


def count():
    while True:
        time.sleep(0.2)
        for n in others():
            send(n, {"type": "part", "value": parts.get(me, 0)})


def stored(key):
    return rpc("lin-kv", {"type": "read", "key": key}).get("value", [])


def append(key, message):
    if wrong:
        logs.setdefault(key, []).append(message)
        return len(logs[key]) - 1
    while True:
        log = stored(key)
        answer = rpc("lin-kv", {"type": "cas", "key": key, "from": log, "to": log + [message], "create_if_not_exists": True})
        if answer["type"] == "cas_ok":
            return len(log)


def poll(key, offset):
    log = logs.get(key, []) if wrong else stored(key)
    return [[i, log[i]] for i in range(offset, len(log))]


def answer(src, body):
    global given
    kind = body["type"]
    if kind == "echo":
        return {"echo": body["echo"][::-1] if wrong else body["echo"]}
    if kind == "generate":
        with lock:
            given += 1
            return {"id": given if wrong else f"{me}-{given}"}
    if kind in ("broadcast", "hear"):
        with lock:
            new = body["message"] not in seen
            if new:
                seen.append(body["message"])
        if new and kind == "broadcast" and not wrong:
            spread(body["message"])
        return {}
    if kind == "add":
        with lock:
            parts[me] = parts.get(me, 0) + body["delta"]
        return {}
    if kind == "part":
        parts[src] = 0 if wrong else body["value"]
        return None
    if kind == "read":
        return {"messages": seen} if task == "broadcast" else {"value": sum(parts.values())}
    if kind == "send":
        return {"offset": append(body["key"], body["msg"])}
    if kind == "poll":
        return {"msgs": {key: poll(key, offset) for key, offset in body["offsets"].items()}}
    if kind == "commit_offsets":
        committed.update(body["offsets"])
    if kind == "list_committed_offsets":
        return {"offsets": {key: committed[key] for key in body["keys"] if key in committed}}
    return {}


def handle(src, body):
    said = answer(src, body)
    if said is not None:
        send(src, {**said, "type": body["type"] + "_ok", "in_reply_to": body["msg_id"]})


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "init":
        me, nodes = body["node_id"], body["node_ids"]
        if task == "counter":
            threading.Thread(target=count, daemon=True).start()
    if "in_reply_to" in body:
        answers[body["in_reply_to"]].put(body)
    else:
        threading.Thread(target=handle, args=(message["src"], body)).start()
