// A learner's attempt at a lesson: how it stands is handed in to the learning platform
// or the record store, and kept in this browser until they have taken it.

import { countAnswers, joinAnswers, judge, readStanding, withAnswer, writeStanding } from "./standing.js";
import { speaker } from "./statements.js";
import { store, stored } from "./storage.js";

/** @typedef {import("./statements.js").Answer} Answer */

/**
 * Whom it is reported to: by SCORM, by cmi5, or nobody.
 * @typedef {object} Course
 * @property {Awaited<ReturnType<typeof import("./scorm.js").findPlatform>>} platform
 * @property {import("./cmi5.js").Records | null} records
 * @property {string | null} [registration] cmi5's name for this attempt: known after a reload too, which leaves no records
 */
/**
 * @typedef {object} Lesson
 * @property {string} run @property {string} right choices: see rightChoices
 * @property {boolean} graded @property {number} pass the score to pass with, NaN for none
 */

/** After so long, a record store is said not to take the answers; it may still do so. */
const patienceMillis = 10_000;

/** What comes of it, or false if that takes too long. @param {Promise<boolean>} work @returns {Promise<boolean>} */
const inTime = (work) =>
  new Promise((resolve, reject) => {
    const slow = setTimeout(resolve, patienceMillis, false);
    work.then(resolve, reject).finally(() => clearTimeout(slow));
  });

/** A channel to this site's other windows; Firefox allows none where it blocks cookies. @param {string} name */
function channel(name) {
  try {
    return new BroadcastChannel(name);
  } catch {
    return null;
  }
}

export class Attempt {
  /**
   * @param {Course} course @param {Lesson} lesson @param {string} learner
   * @param {object} events
   * @param {(statement: object) => void} events.onstatement hears all that is said of the learner
   * @param {(taken: boolean) => void} events.onreport hears whether the course has taken the latest report
   * @param {() => void} events.onovertaken there are answers that the lesson's frame lacks, of another window or device for example
   */
  constructor({ platform, records, registration }, lesson, learner, events) {
    this.platform = platform;
    this.records = records;
    this.lesson = lesson;
    this.events = events;
    this.statements = speaker(records, lesson.run, document.title);
    const name = `grapevine-answers:${learner}:${lesson.graded ? "graded" : "practice"}:${lesson.run}`;
    this.storedAs = registration ? `${name}:${registration}` : name;
    if (registration && stored(name)) {
      store(this.storedAs, stored(name)); // older packages do not tell registrations apart
      store(name, "");
    }
    // A reload ends a session of cmi5's: then only the page's entry in the history has what was handed in.
    this.standing = readStanding((platform ?? records)?.saved ?? history.state?.answers ?? "");
    const own = readStanding(stored(this.storedAs)).answers; // what could not be handed in the last time
    this.standing.answers = lesson.graded ? joinAnswers(this.standing.answers, own) : joinAnswers(own, this.standing.answers);
    this.reports = 0;
    this.cutOff = false; // from a platform's server, when it was last asked
    this.warned = false; // on leaving, that the store lacks something
    this.closed = false;
    this.heard = { completed: false, passed: false };
    this.played = this.standing.done;
    // A platform keeps what it is told last. So a window that has the same lesson open, and in
    // which less was answered, must not tell it of less when it closes.
    this.others = channel(`${location.pathname} ${this.storedAs}`);
    // The standing that other windows were told last. They hear only changes: they may have begun another attempt.
    this.shared = platform?.looks ? platform.saved : undefined;
  }

  /** To be called before anything is reported: stores want to hear first of all that somebody has come. */
  async begin() {
    await this.#tell(this.statements.initialized());
    if (this.others) this.others.onmessage = ({ data }) => this.#follow(readStanding(data));
    addEventListener("online", () => this.report());
  }

  /** @param {import("./standing.js").Standing} theirs in another window */
  #follow(theirs) {
    const steps = (/** @type {typeof theirs} */ { answers, done }) => countAnswers(answers) + Number(done);
    const both = this.#joined(theirs);
    if (steps(both) <= steps(this.standing)) return;
    this.played ||= both.done;
    // Only the store knows whether it has the mark: the other window's session may be over.
    this.#take(this.records ? { ...both, done: this.standing.done } : both);
    return this.report();
  }

  /** This standing with another. Where answers count, theirs came first. @param {import("./standing.js").Standing} theirs */
  #joined(theirs) {
    const { answers, done } = this.standing;
    return { answers: this.lesson.graded ? joinAnswers(theirs.answers, answers) : joinAnswers(answers, theirs.answers), done: done || theirs.done };
  }

  /** @param {import("./standing.js").Standing} standing */
  #take(standing) {
    const differs = standing.answers !== this.standing.answers;
    Object.assign(this.standing, standing);
    this.played ||= standing.done;
    if (differs) this.events.onovertaken();
  }

  /** @param {Answer} answer */
  answer(answer) {
    // The first answer counts, also where the lesson's frame has not heard of it.
    if (this.lesson.graded && Number(this.standing.answers[answer.question - 1])) return this.events.onovertaken();
    this.standing.answers = withAnswer(this.standing.answers, answer.question, answer.number);
    return this.report(answer);
  }

  /** The run has been played to its end. */
  finish() {
    this.played = true;
    return this.report();
  }

  /** Hands in how it stands, and says whether the course has taken it. @param {Answer} [answer] the latest */
  async report(answer) {
    const { platform, records, standing } = this;
    if (records && !records.counts) return true;
    if (this.closed && !answer) return true; // the run plays on while the course's page loads
    if (platform?.doubts(writeStanding({ ...standing, done: standing.done || this.#mark().done }))) return true;
    const number = ++this.reports;
    const isLatest = () => number === this.reports; // an earlier one that is slow must not undo it
    const handingIn = this.#handIn(isLatest, answer);
    if (!records) return handingIn;
    const taken = await inTime(handingIn);
    if (!taken && isLatest()) this.events.onreport(false);
    return taken;
  }

  /** @param {() => boolean} isLatest @param {Answer} [answer] */
  async #handIn(isLatest, answer) {
    const { platform, records, standing } = this;
    this.#keep();
    const told = answer && this.#tell(this.statements.answered(answer));
    // The mark is made of the answers on all devices, and only one of them tells it.
    const isCurrent = !records || (await this.#catchUp(records, told));
    const { mark, said } = this.#judge();
    const now = writeStanding(standing);
    if (isLatest()) this.#keep();
    // The store learns last how it stands: what it has not heard of is told again in the next visit.
    const taken = [!platform || platform.report(now, mark, answer), (await this.#tell(...said)) && isLatest() && isCurrent && (!records || (await records.save(now)))];
    const isTaken = taken.every(Boolean);
    if (!isLatest()) return isTaken;
    if (now !== this.shared) this.others?.postMessage((this.shared = now)); // not sooner, or they would tell the same mark
    if (!platform && !records) return true;
    if (!isTaken || !platform || platform.has(now)) {
      this.#settle(isTaken);
      return isTaken;
    }
    // Until the probe answers, the commit counts as arrived: some platforms close the window at once,
    // and answers left in this browser would go into the next attempt.
    this.#settle(!this.cutOff);
    await platform.probe(now, (reached) => {
      if (!isLatest()) return;
      this.cutOff = !reached;
      this.#settle(reached);
    });
    return !this.cutOff;
  }

  /** Has this browser keep the answers unless the course has them. @param {boolean} taken whether it has taken the latest report */
  #settle(taken) {
    this.events.onreport(taken);
    if (taken) this.warned = false;
    if (!taken && !this.platform?.has(writeStanding(this.standing))) store(this.storedAs, this.#toKeep());
    else if (this.#toKeep() === this.standing.answers) store(this.storedAs, "");
  }

  /** These answers, and those that another window has yet to hand in. */
  #toKeep() {
    return joinAnswers(this.standing.answers, readStanding(stored(this.storedAs)).answers);
  }

  /** Keeps the answers in this browser. */
  #keep() {
    store(this.storedAs, this.#toKeep());
    if (this.records) history.replaceState({ answers: this.standing.answers }, "");
  }

  /**
   * Takes over what other devices have handed in, and says whether the store could tell.
   * @param {import("./cmi5.js").Records} records @param {unknown} told what is waited for meanwhile
   */
  async #catchUp(records, told) {
    const [latest] = await Promise.all([records.latest().catch(() => null), told]);
    if (latest !== null) this.#take(this.#joined(readStanding(latest)));
    // A learner who left before the store's receipt came may have the mark already.
    if (this.#mark().done && !this.standing.done) this.heard = await records.heard();
    return latest !== null;
  }

  #mark() {
    return judge(this.standing.answers, this.lesson.right, { ...this.lesson, played: this.played });
  }

  /** The mark, and what is to be said of it if the lesson is done only now. */
  #judge() {
    const { standing, statements, heard } = this;
    const mark = this.#mark();
    if (!mark.done || standing.done) return { mark, said: [] };
    standing.done = true;
    return { mark, said: [...(heard.completed ? [] : [statements.completed()]), ...(mark.score === undefined || heard.passed ? [] : [statements.judged(mark)])] };
  }

  /**
   * Ends the session before the learner returns to the course, whose page shows what the store has by then.
   * Where the store lacks something, it says false once and ends nothing, so that the notice is seen.
   * @returns {Promise<boolean>}
   */
  async leave() {
    const number = this.reports + 1;
    const taken = await this.report();
    // Only the latest report can tell, and another may have begun: at the run's end, for example.
    if (this.reports > number) return this.leave();
    if (!taken && !this.warned) {
      this.warned = true;
      return false;
    }
    await inTime(this.close());
    return true;
  }

  /** The window closes. Says whether the store has heard of it. */
  async close() {
    if (this.closed) return true;
    this.closed = true;
    // A report may still be waiting for the store. No receipt for the mark will come, so it is not saved as done.
    if (this.records?.counts) this.records.saveNow(this.standing.answers, this.lesson.graded);
    const due = this.records?.counts ? this.#judge().said : [];
    const told = this.#tell(...due, this.statements.terminated());
    this.platform?.close(writeStanding(this.standing));
    return told;
  }

  /** Says whether the record store, if there is one, has taken them. @param {object[]} said */
  async #tell(...said) {
    for (const statement of said) this.events.onstatement(statement);
    return !this.records || this.records.send(...said);
  }
}
