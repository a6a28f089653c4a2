// What code can use and where its limits are, to be read in the editor of every task: a course
// that embeds one has no other page. docs/own.md has the same, at length.

import { say } from "./draw/language.js";
import { watchTheme } from "./draw/theme.js";
import { addStyle, button, make, write } from "./element.js";

const title = { en: "Functions and limits", zh: "函数与限制" };

/** @type {[string, import("./draw/frames.js").Text][]} */
const names = [
  ["on(type, (body, from) => answer)", { en: "Handles messages of a type. What it returns, now or by a promise, is the answer.", zh: "处理某一类消息。它的返回值就是应答，也可以是 Promise。" }],
  ['throw { code: 20, text: "..." }', { en: "Answers with an error.", zh: "用一个错误作为应答。" }],
  ["send(to, body)", { en: "Sends a message, and waits for nothing.", zh: "发出一条消息，不等应答。" }],
  ["await rpc(to, body, within = 1000)", { en: "The answer's body. It throws an error's body, or { code: 0 } after so many milliseconds.", zh: "得到应答的内容。应答是错误时抛出它；过了这么多毫秒还没有应答，就抛出 { code: 0 }。" }],
  ["after(ms, f), every(ms, f)", { en: "Calls f later, once or again and again.", zh: "稍后调用 f，一次或反复调用。" }],
  ["me, nodes", { en: "This node's name, and all names.", zh: "本节点的名字，以及所有节点的名字。" }],
  ["state", { en: "What is put here stands on the node's card.", zh: "放在这里的内容会显示在节点的卡片上。" }],
  ["now(), log(...)", { en: "Milliseconds since the run began; a note for the sequence view.", zh: "运行开始以来的毫秒数；在时序图里留一条说明。" }],
];

const limits = [
  { en: "The code and each message have at most 64 KB. A node sends at most 10,000 messages in a second. One message or timer may lead to 200,000 loops and function calls, at most 1,000 calls deep, and may copy 5 million items.",
    zh: "代码和每条消息最多 64 KB。一个节点每秒最多发 10,000 条消息。一条消息或一个定时器最多引起 200,000 次循环和函数调用，最多复制 500 万个元素；调用最多嵌套 1,000 层。" },
  { en: "There are no modules, and no Date, Proxy or eval. Math.random() is the run's own luck. A crash takes all variables with it.",
    zh: "没有模块，也没有 Date、Proxy 和 eval。Math.random() 用的是这次运行自己的随机数。节点崩溃后，所有变量都会丢失。" },
];

addStyle(`
  #editor > .reference { flex: 1; min-height: 0; overflow: auto; }
  #editor > .reference :is(dd, p) { margin: 0 0 8px; }
  #editor > .reference dt { font-weight: bold; }
  #editor .actions [aria-expanded="true"] { border-color: var(--accent); color: var(--accent); }
`);

/** The text, and the button that shows it in the place of the code. @param {HTMLElement} code */
export function reference(code) {
  const text = make("section", "reference");
  text.hidden = true;
  text.tabIndex = 0; // it scrolls
  const toggle = button("", () => {
    [code.hidden, text.hidden] = [text.hidden, code.hidden];
    toggle.setAttribute("aria-expanded", String(code.hidden));
  });
  toggle.setAttribute("aria-expanded", "false");
  const draw = () => {
    write(toggle, say(title));
    text.setAttribute("aria-label", say(title));
    const rows = names.flatMap(([name, what]) => [make("dt", "", make("code", "", name)), make("dd", "", say(what))]);
    text.replaceChildren(make("dl", "", ...rows), ...limits.map((limit) => make("p", "", say(limit))));
  };
  draw();
  watchTheme(draw);
  return { toggle, text };
}
