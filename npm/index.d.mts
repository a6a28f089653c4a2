/** A run's parameters, as docs/labs.md has them: { k: 1, clock: "cycles" }. */
export type Params = Record<string, string | number | boolean>;

export interface Options {
  /**
   * Actions, one a line or with ";" between them: "1.5s crash gossiper/3". A line that begins with
   * "#" is a comment. Without any action nothing is done, not even what the lab does by itself.
   * A student's code in a link stays.
   */
  script?: string;
  /**
   * Stops the run at this instant of virtual time: "2.5s". Without it, a link stops at its own
   * instant (t=4s) if it has one: for a verdict on the whole run, give "99h".
   */
  until?: string;
  /** Ends a run that is under way; the promise is then rejected with an AbortError. */
  signal?: AbortSignal;
}

/** What a run came to: the line that `grapevine run -json` prints. */
export interface Run {
  lab: string;
  version: number;
  /** All of the lab's, also those that were left at their defaults. */
  params: Record<string, string>;
  /** Rounded, if it is above Number.MAX_SAFE_INTEGER. */
  seed: number;
  /** Equal runs have equal ones, on every machine and in every browser. */
  digest: string;
  /** How long it took, in virtual microseconds. */
  time_us: number;
  events: number;
  /** null: it could not be measured in this run. */
  metrics: Record<string, number | null>;
  /** ok: it has not failed. In a run that was stopped, the detail may say "not decided". */
  checks: { name: string; ok: boolean; detail: string }[];
  /** What was done, if that is not what the lab does by itself. */
  script?: string[];
  /** Actions that would have come after the run's end. */
  undone?: string[];
  /** The run's time was up before all was done. */
  cut_off?: true;
}

/**
 * Runs a lab in a process of its own.
 *
 *     const { metrics, checks } = await run("gossip/rumor", { n: 1000, k: 1 }, { seed: 7 });
 *
 * A check that fails is a result. What cannot be run is an error with the engine's words.
 * @param lab its name, or the link of a run; what is given beside a link wins
 */
export function run(lab: string, params?: Params, options?: Options & { seed?: number | bigint | string }): Promise<Run>;

/**
 * Runs a lab once for each seed of a range, "1..100": much faster than as many calls of run.
 */
export function sweep(lab: string, params: Params, options: Options & { seeds: string }): Promise<Run[]>;
