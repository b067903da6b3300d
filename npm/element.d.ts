/** The `<leader-election>` element embeds a Conclave simulation. See docs/embedding.md for attributes, methods and events. */
export {};

/** Playback speed as a ratio of simulated time to real time: `"1/50"`, `"0.05"`, `"2"`. */
type Speed = string;
/** The attribute alone turns an option on. */
type Flag = boolean | "" | "true" | "false" | "1" | "0";
type Theme = "auto" | "light" | "dark";

interface LeaderElectionEvents {
  ready: { title: string; ms: number; figure?: true };
  statechange: { playing: boolean; ms: number; speed: Speed };
  time: { ms: number };
  /** `reign` is the term, epoch or ballot. It is absent if the algorithm has none. */
  leader: { node: string; reign?: string; ms: number };
  splitbrain: { leaders: string[]; ms: number };
  refused: { node: string; token: string; seen: string; ms: number };
  error: { message: string };
  resize: { height: number };
  consent: Record<string, never>;
}

declare global {
  interface LeaderElection extends HTMLElement {
    play(): void;
    pause(): void;
    /** This method, `stepBackward`, `load` and `setSpeed` replace a recorded figure with the live one. */
    stepForward(): void;
    stepBackward(): void;
    /** Jumps to a simulated time between 0 and 3,600,000 ms. A time outside a recording loads the live figure. */
    seek(ms: number): void;
    /** Loads a built-in scenario such as `"raft-split-vote"`, a link, or the text of a scenario file. Later calls apply to that run. */
    load(run: string | { scenario: string } | { link: string } | { document: string } | { trace: string }): void;
    setSpeed(speed: Speed): void;
    setTheme(theme: Theme | "page"): void;
    addEventListener<Name extends keyof LeaderElectionEvents>(
      type: Name,
      listener: (this: LeaderElection, event: CustomEvent<LeaderElectionEvents[Name]>) => unknown,
      options?: boolean | AddEventListenerOptions,
    ): void;
    addEventListener(type: string, listener: EventListenerOrEventListenerObject, options?: boolean | AddEventListenerOptions): void;
  }

  /** The element's attributes, for frameworks with typed templates. */
  interface LeaderElectionAttributes {
    /** The name of a built-in scenario. */
    scenario?: string;
    /** Any Conclave link. Use instead of `scenario`. */
    link?: string;
    /** The URL of a scenario file. Use instead of `scenario`. */
    src?: string;
    /** The URL of a trace exported from cluster logs, shown instead of a simulation. */
    trace?: string;
    /** The URL of the web app. Defaults to `<meta name="conclave-site">`, or else to the directory of the script. */
    site?: string;
    algorithm?: string;
    n?: number | string;
    seed?: number | string;
    timing?: string;
    /** Start position: `2.5s`, `800ms`, `1058`, `e73`, `end`. */
    start?: string;
    stop?: string;
    speed?: Speed;
    /** `page`, the default for figures, takes the colors and font of the surrounding page. `auto` follows the system. */
    theme?: Theme | "page";
    caption?: string;
    controls?: "full" | "minimal" | "none";
    show?: string;
    lang?: string;
    /** A number of pixels, or a length in `px`, `em`, `rem` or `vh`. */
    height?: "auto" | number | string;
    load?: "click";
    label?: string;
    /** Figures play by themselves unless this is false. */
    autoplay?: Flag;
    loop?: Flag;
    lock?: Flag;
    /** A recorded figure, as written by `conclave html` or a code block. It plays without the web app. */
    recording?: string;
    /** Plays the recording only if the site has no live player. */
    live?: Flag;
  }

  interface HTMLElementTagNameMap {
    "leader-election": LeaderElection;
  }
}
