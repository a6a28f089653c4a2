// What the editor says.

import { language } from "./draw/language.js";

export const words = {
  label: { en: "The code that every node runs. Escape, then Tab, leaves it.", zh: "每个节点运行的代码。先按 Esc，再按 Tab，可以离开。" },
  run: { en: "Run", zh: "运行" },
  open: { en: "Open a file …", zh: "打开文件……" },
  save: { en: "Save", zh: "保存" },
  maelstrom: { en: "Save for Maelstrom", zh: "保存为 Maelstrom 程序" },
  hand: { en: "Copy the link", zh: "复制链接" },
  copied: { en: "Copied. Whoever opens the link sees this code, this run and its verdict.", zh: "已复制。打开这个链接的人会看到这份代码、这次运行和结论。" },
  copiedLong: { en: "Copied. The link has more than 2,000 characters, and a chat or a form may cut it: Save the code, and hand in the file too.", zh: "已复制。这个链接超过 2,000 个字符，聊天软件或表单可能把它截断：请点“保存”，把文件也一起交上。" },
  notCopied: { en: "Not copied: the nodes do not run this code. Run it first, then copy the link.", zh: "没有复制：节点运行的不是这份代码。请先运行它，再复制链接。" },
  notCopiedLocked: { en: "Not copied: this run is locked, so its link cannot carry your code. Save keeps the code as a file.", zh: "没有复制：这次运行已锁定，链接里带不上你的代码。点“保存”可以把代码存成文件。" },
  locked: { en: "This run is locked: the nodes keep their code, and the verdict is about that.", zh: "这次运行已锁定：节点运行的还是原来的代码，结论说的也是那份代码。" },
  starting: { en: "Starting…", zh: "正在启动……" },
  running: { en: "All nodes run this code.", zh: "所有节点都在运行这份代码。" },
  silent: { en: "The run does not answer: its code needs very long, or never comes to an end. You can change it and press Run.", zh: "这次运行没有响应：代码要算很久，或者永远不会结束。你可以修改代码，再点“运行”。" },
  held: { en: "All nodes run this code, and every check holds in this run.", zh: "所有节点都在运行这份代码，这次运行通过了全部检验。" },
  mixed: { en: "The code is changed in mid-run, so the verdict is not about this code alone. Press Run to try it from the beginning.", zh: "这次运行中途换过代码，所以结论说的不只是这份代码。点“运行”，从头试这一份。" },
  hunt: { en: "Look for a run that breaks it", zh: "找找有没有做不到的运行" },
  draft: { en: " Until that is mended, the nodes run the lab's own code, and the verdict is about that.", zh: "改好之前，节点运行的是实验自带的代码，结论说的也是那份代码。" },
  changed: { en: "Changed. Press Run, or Ctrl+Enter. Esc, then Tab, leaves the code.", zh: "已修改。点“运行”，或按 Ctrl+Enter。按 Esc 再按 Tab 可离开。" },
  notKept: { en: "Changed. Press Run, or Ctrl+Enter. This browser does not keep your code here: Save it before you reload or leave. Esc, then Tab, leaves the code.", zh: "已修改。点“运行”，或按 Ctrl+Enter。浏览器在这里不会保留你的代码，重新载入或离开前请先点“保存”。按 Esc 再按 Tab 可离开编辑器。" },
  other: { en: "The nodes run other code now, and yours is still here: Run starts it.", zh: "节点现在运行的是另一份代码。你的代码还在这里，点“运行”就能换回来。" },
  show: { en: "Show theirs", zh: "显示那份代码" },
  back: { en: "All nodes run this code. Ctrl+Z brings yours back.", zh: "所有节点都在运行这份代码。按 Ctrl+Z 可以找回你的代码。" },
  yours: { en: "Your other code", zh: "找回另一份代码" },
  linked: { en: "All nodes run this code, which came with the link. Yours is kept: “Your other code” brings it back.", zh: "所有节点都在运行链接里带来的这份代码。你自己的代码还留着，点“找回另一份代码”就能取回。" },
  opened: { en: "The file is open: press Run. “Your other code” brings your earlier code back.", zh: "文件已打开，请点“运行”。点“找回另一份代码”可以取回你之前的代码。" },
  garbled: { en: "Some characters of this file could not be read. Save it as UTF-8, and open it again.", zh: "这个文件里有些字符读不出来。请把它另存为 UTF-8 编码，再重新打开。" },
  long: { en: "This file has more than 64 KB.", zh: "这个文件超过了 64 KB。" },
};

/**
 * Our own programs have their comments in both languages, the Chinese ones behind "//|".
 * @param {string} source
 */
export function inOneLanguage(source, chinese = language() === "zh") {
  if (!source.includes("//| ")) return source;
  const [kept, dropped] = chinese ? [/^( *)\/\/\| /, /^ *\/\/ /] : [/^( *)\/\/ /, /^ *\/\/\| /];
  return source.split("\n").filter((line) => !dropped.test(line)).map((line) => line.replace(kept, "$1// ")).join("\n");
}
