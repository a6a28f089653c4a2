// The editor of the labs whose nodes the visitor writes. boot.js fetches this file when its
// panel first opens. To run code is to open a link that has it.

import { Transaction } from "@codemirror/state";
import { EditorView } from "codemirror";
import { changesCode, labOf, linked, pack, programsIn, withProgram } from "./codelink.js";
import { encodeCommand } from "./draw/commands.js";
import { decode, frameName } from "./draw/frames.js";
import { say } from "./draw/language.js";
import { draftsOf } from "./drafts.js";
import "./editorstyle.js";
import { inOneLanguage, words } from "./editorwords.js";
import { make } from "./element.js";
import { choose, copyLink, save } from "./handover.js";
import { hunt } from "./hunt.js";
import { forMaelstrom } from "./maelstrom.js";
import { isOn } from "./query.js";
import { reference } from "./reference.js";
import { action, lineIn, Said } from "./said.js";
import { isSwitch, markedSwitches, switchTo } from "./switches.js";
import { typing } from "./typing.js";

const patience = 3000; // milliseconds

export class Editor {
  /**
   * @param {HTMLElement} place @param {(command: Uint8Array) => void} post to the engine @param {Uint8Array | null} status its latest
   * @param {() => boolean} isOpening whether another run is on its way
   */
  constructor(place, post, status, isOpening) {
    this.post = post;
    this.isOpening = isOpening;
    /** @type {(() => void) | null} */
    this.due = null; // what waits until no other run is on its way
    this.status = status;
    this.link = isOpening() && status ? decode(status).link : location.hash.slice(1); // of the run; the address may be ahead, or follow later
    this.lab = labOf(this.link);
    this.runs = ""; // the code that the nodes have
    this.wanted = false; // the engine was asked for it
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.waiting = undefined; // for its answer
    this.mine = false; // what stands here is the visitor's own
    this.drafts = draftsOf(this.lab);
    this.sent = false; // the run that opens next has this editor's code, not a pasted link's
    this.fresh = true; // nothing of this lab has stood here yet
    this.showing = false; // the page changes the text, not the visitor
    this.verdict = words.running; // what the run has said of its code so far
    this.said = new Said();
    this.yours = action("other", words.yours, () => this.bringBack());
    this.yours.hidden = true;
    const code = make("div", "code");
    // The page would take what is typed here for its shortcuts, also in the field that Ctrl+F opens.
    code.addEventListener("keydown", (event) => event.stopPropagation());
    // A root of its own: there the editor may have its styles, whatever the page's policy.
    const root = code.attachShadow({ mode: "open" });
    this.view = new EditorView({
      parent: root,
      root,
      extensions: [
        EditorView.domEventHandlers({
          keydown: (event) => {
            if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return false;
            this.run();
            return true;
          },
        }),
        typing,
        markedSwitches,
        EditorView.contentAttributes.of(() => ({ "aria-label": say(words.label) })),
        EditorView.updateListener.of((update) => {
          if (!update.docChanged) return;
          if (!this.showing) this.keep(update);
          const changed = this.drafts.isKept ? words.changed : words.notKept;
          this.tell(this.source === this.runs ? words.running : changed);
          if (!this.showing) this.judgeAgain();
        }),
      ],
    });
    this.blank = this.view.state; // no text, and nothing to undo
    const actions = [
      action("run", words.run, () => this.run()),
      action("", words.open, () => choose((text) => this.take(text), (why) => this.tell(why, 0))),
      action("", words.save, () => save("node.js", this.source)),
      action("", words.maelstrom, () => save("maelstrom-node.js", forMaelstrom(this.source))),
      action("", words.hand, () => this.hand()),
    ];
    const { toggle, text } = reference(code);
    place.replaceChildren(make("div", "actions", ...actions, toggle, this.yours), this.said.element, code, text);
    // On a phone the words about a mistake take the room in which its line stood.
    new ResizeObserver(() => this.said.wrong && this.view.dispatch({ scrollIntoView: true })).observe(code);
    if (isOpening()) this.due = () => this.ask();
    else this.ask();
  }

  get source() {
    return this.view.state.doc.toString();
  }

  /** Asks the engine for the code that runs. */
  ask() {
    this.wanted = true;
    this.post(encodeCommand({ verb: "export" }));
    clearTimeout(this.waiting);
    this.waiting = setTimeout(() => this.unanswered(), patience);
  }

  /** The code keeps the engine busy. A visitor who has reloaded because of that needs it here, to mend it. */
  unanswered() {
    if (!this.wanted || this.isOpening()) return;
    if (this.fresh) {
      const text = this.drafts.isAhead(linked()) ? this.drafts.text : "";
      if (text !== this.source) {
        this.view.setState(this.blank);
        this.show(text);
      }
    } else if (this.source !== this.runs) return; // the visitor is at work on it
    this.verdict = words.silent;
    this.tell(words.silent, 0);
  }

  /** Hears a small frame of the engine's; true: nobody else shall. @param {Uint8Array} bytes */
  hear(bytes) {
    const frame = frameName(bytes);
    if (frame === "file" && this.wanted) {
      this.wanted = false;
      const before = this.runs;
      const text = new TextDecoder().decode(decode(bytes).bytes);
      this.runs = linked(this.link) ? text : inOneLanguage(text); // a visitor's comments stay as they are
      if (!this.mine) this.begin();
      else if (this.runs !== before && this.runs !== this.source) this.offer();
      else if (this.runs !== before || this.verdict === words.silent) {
        if (this.runs !== before) this.show(this.runs); // the nodes have the visitor's code again
        if (this.status) this.judge(decode(this.status));
      }
      this.fresh = false;
      return true;
    }
    if (frame === "opened") this.due = () => this.opened(decode(bytes));
    if (this.due) {
      if (this.isOpening()) return false; // a run that is only passed through: the next one would answer what is asked of it
      const { due } = this;
      this.due = null;
      due();
    }
    if (frame === "status") {
      this.status = bytes;
      const status = decode(bytes);
      if (!this.wanted && programsIn(status.link) > programsIn(this.link)) this.imported(status.link);
      else this.judge(status);
    }
    return false;
  }

  /** Shows what the visitor has written for this lab before, or else what runs. */
  begin() {
    const { text } = this.drafts;
    const ahead = this.fresh && this.drafts.isAhead(linked());
    if (this.fresh) this.view.setState(this.blank); // or Ctrl+Z would write another lab's code over this one's draft
    this.show(ahead ? text : this.runs);
    this.mine = ahead || linked() !== ""; // also who comes back by a link
    const other = this.fresh && text && text !== this.runs;
    if (other && ahead) this.offer();
    else if (other) this.tell(words.linked);
    else if (this.status) this.judge(decode(this.status)); // the run may have ended long ago
  }

  /** Keeps what the visitor has typed. @param {import("@codemirror/view").ViewUpdate} update */
  keep({ startState, transactions }) {
    const before = startState.doc.toString();
    const ours = this.source === this.runs && !linked(); // all changes are undone
    const text = ours ? "" : this.source;
    if (transactions.some((made) => made.isUserEvent("open"))) this.drafts.open(text, linked());
    else if (transactions.some(isSwitch)) this.drafts.returnTo(this.source, linked());
    else this.drafts.write(text, linked(), before !== this.drafts.text || this.source === "");
  }

  /** Shows the other code that is the visitor's. */
  bringBack() {
    const text = this.drafts.beside(this.source);
    this.drafts.returnTo(text, linked());
    this.mine = true;
    this.show(text);
    if (text !== this.runs) this.offer();
    else this.judgeAgain();
  }

  /** Repeats the verdict after the text has changed, unless the latest status may be about other code. */
  judgeAgain() {
    if (this.status && !this.wanted && this.source === this.runs) this.judge(decode(this.status), true);
  }

  /** @param {any} opened */
  opened({ lab, link, about, notices }) {
    this.link = link;
    this.status = null;
    this.wanted = false; // an engine that was replaced will not answer
    clearTimeout(this.waiting);
    if (!about.file?.endsWith(".js")) return; // a lab without code: the editor keeps its text until the visitor returns
    const wrong = this.sent && lab === this.lab && (notices ?? []).find(lineIn);
    this.sent = false;
    if (wrong) {
      this.runs = "\r"; // the nodes have some other code. No typed text equals this: CodeMirror turns \r into \n
      const told = (/** @type {"en" | "zh"} */ lang) => wrong[lang].slice(wrong[lang].search(/line \d+ of|代码第/)) + words.draft[lang];
      this.tell({ en: told("en"), zh: told("zh") }, lineIn(wrong));
      return;
    }
    // Code of the visitor's stays, also where a preset or an answer takes its place in the run.
    this.mine = lab === this.lab && (this.mine || this.source !== this.runs);
    this.ask();
    if (lab === this.lab) return;
    this.lab = lab;
    this.drafts = draftsOf(lab);
    this.fresh = true;
  }

  /** The Inspect panel has given the nodes a file, in the run that is open. @param {string} link */
  imported(link) {
    this.link = link;
    this.mine ||= this.source !== this.runs;
    this.ask();
  }

  /**
   * Tells what the run has shown of its code: a mistake in it, or else the first check that fails.
   * @param {{link: string, finished: boolean, checks?: {name: string, state: string, detail: import("./draw/frames.js").Text}[]}} status
   * @param {boolean} [edited] an edit has wiped the verdict: it is told again, and the cursor stays
   */
  judge({ link, finished, checks = [] }, edited = false) {
    if (this.sent || this.source !== this.runs) return;
    const failed = changesCode(link) ? null : checks.filter(({ state }) => state === "failed"); // null: other code may be to blame
    const worst = failed?.find(({ name }) => name === "no-mistake") ?? failed?.[0];
    const verdict = failed ? worst?.detail ?? (finished ? words.held : words.running) : words.mixed;
    if (!edited && verdict.en === this.verdict.en) return;
    const line = lineIn(verdict);
    const known = line === lineIn(this.verdict); // more nodes have met it
    this.verdict = verdict;
    this.tell(verdict, worst && (known || edited ? 0 : line ?? 0));
    if (verdict === words.held) this.said.propose(words.hunt, hunt);
  }

  /** @param {import("./draw/frames.js").Text} text @param {number} [line] what is wrong there */
  tell(text, line) {
    this.said.tell(text, line !== undefined);
    this.yours.hidden = !this.drafts.beside(this.source);
    if (line && line <= this.view.state.doc.lines) this.view.dispatch({ selection: { anchor: this.view.state.doc.line(line).from }, scrollIntoView: true });
  }

  /** @param {string} source */
  show(source) {
    this.showing = true;
    const annotations = Transaction.addToHistory.of(!this.fresh); // a lab's first text cannot be undone
    if (source !== this.source) this.view.dispatch(switchTo(this.view.state, source), { annotations });
    this.showing = false;
    this.verdict = words.running;
    this.tell(words.running);
  }

  /** The nodes run other code than the visitor's, which stands here. */
  offer() {
    this.tell(words.other);
    this.said.propose(words.show, () => {
      this.mine = false;
      this.show(this.runs);
      this.tell(words.back);
    });
  }

  async run() {
    const { source } = this;
    const packed = await pack(source); // first: meanwhile the old run goes on, and the visitor may type
    if (this.isOpening() && labOf(location.hash.slice(1)) !== this.lab) return; // this code is not for the lab on its way
    if (isOn("locked") && source !== this.runs) return this.tell(words.locked, 0);
    this.mine = true;
    this.runs = source;
    if (this.source === this.drafts.text) this.drafts.write(this.source, packed, false);
    const link = withProgram(location.hash.slice(1), packed);
    const same = `#${link}` === location.hash;
    this.sent ||= !same && !isOn("locked"); // a restart opens no run, nor does a locked page
    if (same) document.getElementById("restart")?.click();
    else if (parent !== window) location.replace(`#${link}`); // a frame adds nothing to the history of the page around it
    else location.hash = link;
    this.verdict = this.sent ? words.starting : words.running; // the engine may yet refuse it
    this.tell(this.source === source ? this.verdict : words.changed);
  }

  /** Copies what a student hands in: in a course there is no panel with links. */
  async hand() {
    if (this.source !== this.runs) return this.tell(isOn("locked") ? words.notCopiedLocked : words.notCopied, 0);
    this.tell(await copyLink());
  }

  /** Puts a file's text in the place of the code. @param {string} insert */
  take(insert) {
    this.view.dispatch(switchTo(this.view.state, insert), { userEvent: "open" });
    if (insert.includes("\uFFFD")) this.tell(words.garbled, 0);
    else if (!this.yours.hidden && this.drafts.isKept) this.tell(words.opened);
  }
}
