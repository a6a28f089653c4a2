// The page's line to its engine. A Command that opens a lab of another program
// makes that program's engine take the present one's place, which goes on until
// the other is there, and stays if it does not come. An engine that is stuck in a
// visitor's code is replaced in the same way, when another run is asked for.

import { encodeCommand } from "./draw/commands.js";
import { decode, frameName } from "./draw/frames.js";
import { startEngine } from "./engine.js";
import { programOf } from "./program.js";

const visitorsCode = "own"; // the only program that is restarted when silent: others may need long to open a large run
const patience = 3000; // milliseconds

/** @typedef {import("./engine.js").Engine} Engine */
/**
 * @typedef {object} Events
 * @property {(frame: Uint8Array) => void} onframe
 * @property {(loaded: number, total: number) => void} onprogress bytes; total is 0 when unknown
 * @property {(error: Error) => void} onfail the present engine stopped
 * @property {() => void} onwait another engine is being fetched
 * @property {(error: unknown) => void} ondone it is there (undefined), or did not come
 */

export class Switchboard {
  /** @param {Events} events */
  constructor(events) {
    this.events = events;
    /** @type {Engine | null} */
    this.engine = null;
    /** @type {{program: string, commands: Uint8Array[]} | null} the change under way, and what its engine is to do */
    this.change = null;
    this.opens = 0; // Open commands that the present engine has yet to answer; a new engine has one
    /** @type {{timer: ReturnType<typeof setTimeout>, commands: Uint8Array[]} | null} the latest of them, and what came after it */
    this.unanswered = null;
  }

  /**
   * The first engine, with the run that the page's address names.
   * @param {string} link @param {Promise<unknown>} ready what must have come before the first frame
   */
  async start(link, ready) {
    this.engine = await startEngine({ ...this.events, onframe: this.#hear, program: programOf(link), link, ready });
    this.opens = 1;
  }

  /** Whether a run has been asked for that is not open yet. */
  get isOpening() {
    return this.opens > 0 || this.change !== null;
  }

  /** Tells the present engine that its last picture is on the screen. */
  painted() {
    this.engine?.post(encodeCommand({ verb: "painted" }));
  }

  /**
   * Sends a Command of Go's. While the engine is being changed, what comes
   * after Open is meant for the run that was asked for.
   * @param {Uint8Array} command
   */
  post(command) {
    const { verb, run } = decode(command);
    if (verb === "open") {
      this.#forget();
      const program = programOf(run.lab);
      if (program !== this.engine?.program) {
        this.#changeTo(program, [command]);
        return;
      }
      if (this.change) this.#done(undefined); // the other program is no longer wanted
      this.opens++;
      if (program === visitorsCode) this.#expectAnswer(program);
    }
    this.unanswered?.commands.push(command.slice()); // the engine takes the buffer
    if (this.change) this.change.commands.push(command);
    else this.engine?.post(command);
  }

  /** @param {string} program whose engine is started anew if the present one does not answer */
  #expectAnswer(program) {
    /** @type {Uint8Array[]} */
    const commands = [];
    const timer = setTimeout(() => {
      this.#forget();
      this.#changeTo(program, commands);
    }, patience);
    this.unanswered = { timer, commands };
  }

  #forget() {
    clearTimeout(this.unanswered?.timer);
    this.unanswered = null;
  }

  /** @param {Uint8Array} frame */
  #hear = (frame) => {
    if (this.opens > 0 && ["opened", "problem"].includes(frameName(frame)) && --this.opens === 0) this.#forget();
    this.events.onframe(frame);
  };

  /** @param {string} program @param {Uint8Array[]} commands an Open first */
  async #changeTo(program, commands) {
    if (this.change?.program === program) {
      this.change.commands = commands;
      return;
    }
    const change = { program, commands };
    this.change = change;
    this.events.onwait();
    try {
      const engine = await startEngine({
        program,
        onframe: this.#hear,
        onprogress: (loaded, total) => {
          if (this.change?.program === program) this.events.onprogress(loaded, total);
        },
        onfail: this.events.onfail,
      });
      if (this.change !== change) {
        engine.end();
        return;
      }
      this.engine?.end();
      this.engine = engine;
      this.opens = 1;
      for (const command of change.commands) engine.post(command);
      this.#done(undefined);
    } catch (error) {
      if (this.change === change) this.#done(error); // else another run was asked for meanwhile
    }
  }

  /** @param {unknown} error */
  #done(error) {
    this.change = null;
    this.events.ondone(error);
  }
}
