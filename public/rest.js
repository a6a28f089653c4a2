// Pauses a run while nobody can see it.

// The share of the element that must be in view. Chromium can round a slide that a carousel has left
// one pixel into view, and in a closed <details> Firefox says that the frame intersects, with no area.
const leastShare = 1 / 128; // a power of two, which compares alike in single and double precision

export class Rest {
  /**
   * @param {Element} element
   * @param {object} run
   * @param {() => boolean} run.playing
   * @param {(verb: "play" | "pause") => void} run.post
   * @param {(seen: boolean) => void} [run.onsight]
   */
  constructor(element, { playing, post, onsight = () => {} }) {
    this.playing = playing;
    this.post = post;
    this.onsight = onsight;
    this.held = false; // paused by us, not by the visitor
    this.stopping = false; // somebody has paused it, and the engine has yet to say so
    this.seen = true;
    this.woken = false; // somebody wants it to play, in sight or not
    this.inWindow = false;
    this.element = element;
    this.observer = new IntersectionObserver((entries) => {
      const { isIntersecting, intersectionRatio } = entries[entries.length - 1]; // the latest: a busy page tells several at once
      const sliver = intersectionRatio < leastShare;
      const seen = isIntersecting && !sliver;
      if (seen || this.inWindow || !this.woken) this.see(seen);
      this.inWindow = seen;
    }, { threshold: [0, leastShare] });
    this.observer.observe(element);
  }

  /** Says whether the frame has newly got display: none. Firefox tells no observer of that. */
  #noticeHidden() {
    if (!this.inWindow || this.element.checkVisibility?.() !== false) return false;
    this.inWindow = false;
    this.observer.disconnect();
    this.observer.observe(this.element); // anew, so that it tells when the frame is shown
    return true;
  }

  /** @param {boolean} seen */
  see(seen) {
    this.seen = seen;
    this.onsight(seen);
    this.#hold();
    if (!seen || !this.held) return;
    this.held = false;
    this.post("play");
  }

  /** The engine has said whether the run plays. */
  check() {
    this.stopping &&= this.playing();
    this.#hold();
  }

  #hold() {
    if (this.#noticeHidden()) this.see(false);
    if (this.seen || this.held || this.stopping || !this.playing()) return;
    this.held = true;
    this.post("pause");
  }

  /** Somebody wants it to play: it goes on until it leaves the window, also where it never was in it. */
  wake() {
    this.#noticeHidden(); // or the next check would pause it
    this.woken = true;
    this.held = this.stopping = false;
    this.seen = true;
  }

  /** Somebody pauses it: it stays paused when it comes into view. */
  stop() {
    this.held = false;
    this.stopping = this.playing();
  }
}
