// What a page has said to the element, until a lab hears it. The element's frame is replaced
// when it is moved or changed, and a frame hears nothing while it loads.

/** @typedef {{ action: string } & Record<string, unknown>} Message */

export class Outbox {
  constructor() {
    /** @type {Message[]} */
    this.waiting = [];
    /** @type {((message: Message) => void) | null} to the frame, once that has loaded */
    this.post = null;
    this.ready = false; // the frame has told of its first run
    this.changing = false; // the lab is opening another run
    this.asking = false; // for the link: somebody awaits the answer
  }

  /** @param {Message} message */
  send(message) {
    this.asking ||= message.action === "link";
    this.waiting.push(message);
    this.#flush();
  }

  /** A frame has loaded. @param {(message: Message) => void} post */
  open(post) {
    this.post = post;
    if (this.asking && !this.waiting.some(({ action }) => action === "link")) this.waiting.push({ action: "link" });
    this.#flush();
  }

  /** The frame goes: what waits is for the next one. */
  close() {
    this.post = null;
    this.ready = this.changing = false;
  }

  /** The run goes, and with it what was meant for it. */
  forget() {
    this.waiting = [];
  }

  /** @param {string} event that the lab has told @param {string} [about] what an error concerns */
  heard(event, about) {
    if (event === "link") this.asking = false;
    // An earlier message or link may be complained of while the next run is still on its way.
    const failed = event === "error" && about !== "message" && about !== "link";
    if (event === "ready" || failed) {
      this.ready = true;
      this.changing = false;
    }
    this.#flush();
  }

  #flush() {
    while (this.post && !this.changing && this.waiting.length > 0) {
      const [message] = this.waiting;
      if (message.action === "run" && !this.ready) return; // or the first run's "ready" would be taken for this one's
      this.waiting.shift();
      this.changing = message.action === "run";
      this.post(message);
    }
  }
}
