// import "grapevine/element" defines <grapevine-lab>. Its attributes, events and methods
// stand in docs/embedding.md. Give it the attribute base, with the address where
// `npx grapevine site DIR` has put the site: a bundler moves the script away from there.

/** What each event has as its detail. Times are in seconds of the run. */
export interface GrapevineLabEvents {
  /** The run can be played. */
  ready: { lab: string; link: string; duration: number | null };
  progress: { time: number; duration: number | null; exact: boolean; playing: boolean };
  /** A check fails, and each of them at the end. */
  check: { name: string; ok: boolean; detail: string };
  /** A question of the lesson was answered. */
  answer: { question: number; of: number; text: string; choice: string; right: boolean };
  finished: { link: string; ok: boolean; checks: { name: string; ok: boolean; detail: string }[] };
  link: { link: string };
  /** Page Up or Page Down was pressed in the lab. */
  key: { key: string };
  /** Something failed, or what `about` names could not be read. */
  error: { message: string; about?: "run" | "message" | "link" };
}

/** Each attribute is a property, too. It reads as the attribute's text; false and null remove the attribute. */
export type GrapevineLabProperties = Partial<Record<
  "lab" | "params" | "seed" | "version" | "script" | "start" | "theme" | "autoplay" | "show" | "locked" | "height" | "base",
  string | number | boolean | null
>>;

export interface GrapevineLab extends HTMLElement, GrapevineLabProperties {
  play(): void;
  pause(): void;
  /** Goes to an instant of the run, in seconds. */
  seek(time: number): void;
  /** Plays another run: "gossip/rumor?n=20". */
  run(link: string): void;
  /** The link of the run, with all that was done in it. */
  link(): Promise<string>;
  addEventListener<K extends keyof GrapevineLabEvents>(
    type: K,
    listener: (this: GrapevineLab, event: CustomEvent<GrapevineLabEvents[K]>) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(type: string, listener: EventListenerOrEventListenerObject, options?: boolean | AddEventListenerOptions): void;
}

/** What can be written in JSX: the element's attributes, and what any element has there. */
export interface GrapevineLabProps {
  lab: string;
  params?: string;
  seed?: string | number;
  version?: string | number;
  script?: string;
  start?: string;
  lang?: string;
  theme?: "light" | "dark" | "auto";
  autoplay?: boolean;
  show?: "stage" | "playback" | "all";
  locked?: boolean;
  height?: string | number;
  base?: string;
  id?: string;
  class?: string;
  className?: string;
  style?: object;
  children?: unknown;
  key?: string | number | null;
  ref?: unknown;
}

declare global {
  interface HTMLElementTagNameMap {
    "grapevine-lab": GrapevineLab;
  }
  // React up to 18, and others that look here.
  namespace JSX {
    interface IntrinsicElements {
      "grapevine-lab": GrapevineLabProps;
    }
  }
}

// @ts-ignore React 19 looks here. It need not be installed.
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "grapevine-lab": GrapevineLabProps;
    }
  }
}
