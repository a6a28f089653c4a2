// What this browser has last told a SCORM platform. A platform's page may hold the answers
// that there were when it was fetched: to go on from those would erase the later ones, and
// the mark. A page that was fetched since is believed, for it may have begun a new attempt.

import { joinAnswers, readStanding, writeStanding } from "./standing.js";
import { store, stored } from "./storage.js";

/**
 * @param {string} learner
 * @param {number} opened when the platform's page was opened; this also identifies the page
 * @param {boolean} cached it came from the cache, and so is older than that
 */
export function lastTold(learner, opened, cached) {
  const name = `grapevine-told:${learner}:${location.pathname}`;
  const read = () => {
    const [standing, when, page] = stored(name).split(",");
    return { standing, when: Number(when), page: Number(page) };
  };
  return {
    /** What the page has, with what it cannot know of. @param {string} saved */
    update(saved) {
      const { standing, when, page } = read();
      if (!standing || page === opened || (!cached && opened > when)) return saved;
      const [later, its] = [readStanding(standing), readStanding(saved)];
      return writeStanding({ answers: joinAnswers(later.answers, its.answers), done: later.done || its.done });
    },
    /** @param {string} standing that the page has now */
    note(standing) {
      if (standing !== read().standing) store(name, standing && [standing, Date.now(), opened].join());
    },
  };
}
