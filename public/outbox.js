// What a page has said to the element, until a lab hears it. The element's frame is replaced
// when it is moved or changed, and a frame hears nothing while it loads.

/** @typedef {{ action: string } & Record<string, unknown>} Message */

const silenceMillis = 5000; // until a frame that tells of no run is asked whether it holds a lab, and for its answer

export class Outbox {
  /** @param {() => void} renew replaces the frame */
  constructor(renew) {
    this.renew = renew;
    /** @type {Message[]} */
    this.waiting = [];
    /** @type {((message: Message) => void) | null} to the frame, once that has loaded */
    this.post = null;
    this.ready = false; // the frame has told of its first run
    /** @type {Message | null} for which the lab is opening another run */
    this.changing = null;
    /** @type {Map<Message, (link: string) => void>} questions for the link, and who awaits each answer */
    this.asking = new Map();
    this.probing = false; // the frame was asked for its link, only to hear from it
    this.dead = false; // it has not answered: it holds an error page
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.silence = undefined;
  }

  /** @param {Message} message @param {(link: string) => void} [answer] */
  send(message, answer) {
    if (answer) this.asking.set(message, answer);
    this.waiting.push(message);
    this.#flush();
  }

  /** The frame has loaded a page: its first, or that of another run. @param {(message: Message) => void} post */
  open(post) {
    if (!this.post) this.waiting.unshift(...this.#unanswered());
    this.post = post;
    this.#trust();
    if (!this.ready || this.changing) this.silence = setTimeout(() => this.#probe(), silenceMillis);
    this.#flush();
  }

  /** The frame goes: what waits is for the next one. */
  close() {
    this.post = this.changing = null;
    this.ready = this.probing = false;
    this.#trust();
  }

  /** The run goes, and with it what was meant for it. */
  forget() {
    this.waiting = [];
  }

  /** Takes what the lab has told, and says whether it is for the page. @param {{event: string, about?: string, link: string}} told */
  heard({ event, about, link }) {
    this.#trust();
    if (event === "link") return this.#answer(link);
    // An earlier message or link may be complained of while the next run is still on its way.
    const failed = event === "error" && about !== "message" && about !== "link";
    if (event === "ready" || failed) {
      this.ready = true;
      this.changing = null;
    }
    this.#flush();
    return true;
  }

  /** Questions that still wait are not among these: they concern a later run. */
  #unanswered() {
    return [...this.asking.keys()].filter((message) => !this.waiting.includes(message));
  }

  /** Says whether the page has asked for it. @param {string} link */
  #answer(link) {
    const questions = this.#unanswered();
    for (const question of questions) {
      this.asking.get(question)?.(link);
      this.asking.delete(question);
    }
    if (questions.length > 0 || !this.probing) return true;
    this.probing = false;
    return false;
  }

  #trust() {
    clearTimeout(this.silence);
    this.dead = false;
  }

  /** An error page loads like any other. A lab answers, also while it fetches its engine. */
  #probe() {
    this.probing = true;
    this.post?.({ action: "link" });
    this.silence = setTimeout(() => {
      this.dead = true;
      this.#flush();
    }, silenceMillis);
  }

  #flush() {
    if (this.dead) {
      if (this.changing) this.waiting.unshift(this.changing);
      if (this.waiting.length > 0 || this.asking.size > 0) this.renew();
      return;
    }
    while (this.post && !this.changing && this.waiting.length > 0) {
      const [message] = this.waiting;
      if (message.action === "run" && !this.ready) return; // or the first run's "ready" would be taken for this one's
      this.waiting.shift();
      if (message.action === "run") this.changing = message;
      this.post(message);
    }
  }
}
