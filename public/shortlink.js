// Short links in the Share panel, on a site that makes them: there the page's own
// address comes with the header Grapevine-Links, which names what to ask. To try an
// address that most sites do not have would be an error on their consoles. later.js
// fetches this file when the panel is opened.

import { say } from "./draw/language.js";
import { button, keepDrawn, make, write } from "./element.js";
import { request, watched } from "./stall.js";

const words = {
  name: { en: "Short link", zh: "短链接" },
  is: {
    en: "Fits on a slide. For it the site keeps the run, and nothing about you.",
    zh: "短到可以写在幻灯片上。网站只为此保存这次运行，不保存任何个人信息。",
  },
  make: { en: "Make one", zh: "生成" },
  copy: { en: "Copy", zh: "复制" },
  copied: { en: "Copied", zh: "已复制" },
  failed: {
    en: "No short link could be made just now. The long one works as well.",
    zh: "暂时无法生成短链接，完整的链接同样可用。",
  },
  tooLong: {
    en: "This run's script or code is too long for a short link. Share the long one.",
    zh: "这次运行的脚本或代码太长，无法生成短链接，请分享完整的链接。",
  },
};

const name = make("h3", "");
const is = make("p", "quiet");
const shown = Object.assign(make("pre", ""), { id: "share-short", tabIndex: 0 });
const trouble = make("p", "");
trouble.setAttribute("role", "status");
const action = button("", click);
const section = make("section", "share", name, is, shown, trouble, action);

/**
 * The run that was last asked for, and its short link, "" if there was none to be had.
 * @type {{run: string, link: string, tooLong?: boolean}}
 */
let answered = { run: "", link: "" };
let copied = false;

/** The run that the panel shares. */
const run = () => document.getElementById("share-link")?.textContent?.replace(/^[^#]*#/, "") ?? "";

/** Puts the section behind the one with the long link, and brings it up to date. */
function draw() {
  const before = document.getElementById("share-link")?.closest("section");
  if (!before) return;
  if (before.nextSibling !== section) before.after(section);
  const mine = answered.run === run();
  const link = mine ? answered.link : "";
  shown.hidden = !link;
  write(name, say(words.name));
  write(is, say(words.is));
  write(shown, link);
  write(trouble, mine && !link ? say(answered.tooLong ? words.tooLong : words.failed) : "");
  write(action, say(link ? (copied ? words.copied : words.copy) : words.make));
}

async function click() {
  if (shown.hidden) answered = await shorten(run());
  else await copy();
  draw();
}

/** @param {string} run */
async function shorten(run) {
  try {
    const response = await request(maker, { method: "PUT", body: run });
    return { run, link: response.ok ? String((await watched(response).json()).link ?? "") : "", tooLong: response.status === 413 };
  } catch {
    return { run, link: "" };
  }
}

async function copy() {
  try {
    await navigator.clipboard.writeText(answered.link);
    copied = true;
  } catch {
    // A page that came without https has no other way.
    getSelection()?.selectAllChildren(shown);
    copied = document.execCommand("copy");
  }
  setTimeout(() => ((copied = false), draw()), 2500);
}

const maker = (await request("", { method: "HEAD" })).headers.get("Grapevine-Links") ?? "";
if (maker) keepDrawn("panel", draw);
