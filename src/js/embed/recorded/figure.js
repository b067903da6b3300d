// Plays a recorded figure. It simulates nothing, and does no work while it is paused or off screen.
/* global CONCLAVE_FIGURE_CSS */
import { create, createSheet } from "../box.js";
import { applyColors } from "./colors.js";
import { Controls } from "./controls.js";
import { HOTSPOT_CSS, Hotspots } from "./hotspots.js";
import { Playback } from "./playback.js";
import { fitLabels } from "./shapes.js";
import { Stage } from "./stage.js";
import { createTranscript } from "./transcript.js";

// @ts-expect-error The bundler replaces this name with the text of figure.css.
const sheet = createSheet(CONCLAVE_FIGURE_CSS);
const pictureSheet = createSheet(
  ".stage{display:flex;align-items:center;height:100%}svg{width:100%;max-height:100%;overflow:visible}" + HOTSPOT_CSS,
);
/** The wide layout is used if it has this share of its width. Below that, its text would be too small. */
const MIN_WIDE_SCALE = 0.93;
/** A figure starts when its caption and this share of its picture are on screen. */
const START_VISIBILITY = 0.5;
const CAPTION_VISIBILITY = 0.9;
/** A longer gap between frames, as in a hidden tab, counts as this many milliseconds. */
const MAX_FRAME_MS = 250;
const TIME_EVENT_INTERVAL_MS = 250;

/**
 * @typedef {object} Host What the figure needs from its element.
 * @property {URLSearchParams} parameters The options, as the live figure would get them.
 * @property {(run: import("./format.js").Run) => string} describe
 * @property {(fragment: string) => { href: string, text: string } | undefined} link
 * @property {(event: string, detail: object) => void} dispatch
 */

export class RecordedFigure {
  root = create("div", { className: "recording" });
  #player = create("div", { className: "player" });
  #picture = create("div", { className: "picture", role: "img" });
  #pictureRoot = this.#picture.attachShadow({ mode: "open" });
  #stageBox = create("div", { className: "stage" });
  #transcript = create("div", { className: "transcript" });
  #recording;
  #host;
  #controls;
  #playback;
  /** @type {Stage | undefined} */
  #stage;
  /** @type {Hotspots | undefined} */
  #hotspots;
  #waitsToBeSeen = false;
  #isOnScreen = false;
  #frame = 0;
  /** What the page was last told. */
  #reported = { isPlaying: false, timeAt: 0, height: 0, status: /** @type {string[]} */ ([]) };

  /**
   * @param {import("./format.js").Recording} recording
   * @param {Host} host
   */
  constructor(recording, host) {
    this.#recording = recording;
    this.#host = host;
    this.#controls = new Controls(recording, {
      toggle: () => this.command(this.#playback.isPlaying ? "pause" : "play"),
      press: () => this.#change(() => this.#playback.press(!prefersReducedMotion())),
      scrub: (position) => this.#change(() => this.#scrub(position)),
      choose: (index) => this.#change(() => this.#choose(index)),
    });
    this.#controls.rows.hidden = host.parameters.get("controls") === "none";
    this.#playback = this.#open(recording.default);
    this.#waitsToBeSeen = host.parameters.get("autoplay") !== "0" && !prefersReducedMotion();
    if (!this.#waitsToBeSeen && !host.parameters.has("t")) this.#playback.showPoster();

    // The recording's styles get a tree of their own, so they can't affect the controls of a later release.
    this.#pictureRoot.adoptedStyleSheets = [pictureSheet, createSheet(recording.css)];
    this.#pictureRoot.append(this.#stageBox);
    this.#picture.style.height = `${Math.max(...recording.runs.map((run) => run.height))}px`;
    this.#player.append(this.#picture, this.#controls.caption, this.#controls.rows);
    const shadow = this.root.attachShadow({ mode: "open" });
    shadow.adoptedStyleSheets = [sheet];
    shadow.append(this.#player, this.#transcript);
    this.root.setAttribute("exportparts", "caption,transport");
  }

  /** The commands that bring a live figure to this run and moment. The live figure's button isn't pressed. */
  get handover() {
    const { run, time, isPlaying } = this.#playback;
    return [
      ...(run.link ? [{ command: "load", link: run.link }] : []),
      { command: "seek", ms: Math.min(time, run.button?.at ?? time) / 1000 },
      { command: isPlaying || this.#waitsToBeSeen ? "play" : "pause" },
    ];
  }

  /**
   * Starts the figure, once `root` is in the document.
   *
   * @param {AbortSignal} signal Stops it.
   */
  start(signal) {
    const { run, time } = this.#playback;
    this.#host.dispatch("ready", { title: run.title, ms: time / 1000, figure: true });
    if (signal.aborted) return;
    this.#layOut();
    this.updateLink();
    const sizes = new ResizeObserver(() => this.#layOut());
    sizes.observe(this.#player);
    const shares = new Map();
    const visibility = new IntersectionObserver(
      (entries) => {
        for (const entry of entries) shares.set(entry.target, entry.isIntersecting ? entry.intersectionRatio : 0);
        const [picture, caption] = [shares.get(this.#picture), shares.get(this.#controls.caption)];
        this.#isOnScreen = picture > 0 || caption > 0;
        if (this.#waitsToBeSeen && picture >= START_VISIBILITY && caption >= CAPTION_VISIBILITY) this.command("play");
        this.#schedule();
      },
      { threshold: [0, 0.01, START_VISIBILITY, CAPTION_VISIBILITY] },
    );
    visibility.observe(this.#picture);
    visibility.observe(this.#controls.caption);
    document.fonts.addEventListener("loadingdone", () => fitLabels(this.#stageBox), { signal });
    signal.addEventListener("abort", () => {
      sizes.disconnect();
      visibility.disconnect();
      this.#isOnScreen = false;
      this.#schedule();
    });
  }

  /**
   * @param {string} command A command of the postMessage API.
   * @param {{ ms?: unknown }} [fields]
   * @returns {boolean} False if the command needs the engine.
   */
  command(command, { ms } = {}) {
    const playback = this.#playback;
    const { clock, run, duration } = playback;
    const time = typeof ms === "number" ? Math.round(ms * 1000) : NaN;
    if (command === "play") this.#change(() => playback.play());
    else if (command === "pause") this.#change(() => (playback.isPlaying = false));
    else if (command === "seek" && time >= run.start && time <= clock.timeAt(duration)) {
      this.#change(() => this.#scrub(clock.positionOf(time)));
    } else return false;
    return true;
  }

  /** @param {Parameters<typeof applyColors>[2]} hostStyle */
  setStyle(hostStyle) {
    applyColors(this.#player, this.#stageBox, hostStyle);
    fitLabels(this.#stageBox);
  }

  updateLink() {
    this.#controls.setLink(this.#host.link(this.#playback.run.link));
  }

  /** @param {number} index */
  #open(index) {
    const { parameters } = this.#host;
    const offersButton = parameters.get("lock") !== "1" && parameters.get("controls") !== "none";
    const playback = new Playback(this.#recording.runs[index], offersButton);
    this.#controls.setRun(playback);
    this.#picture.ariaLabel = this.#host.describe(playback.run);
    const sheets = [...this.#pictureRoot.adoptedStyleSheets];
    this.#transcript.replaceChildren(...createTranscript(this.#recording, playback, sheets));
    this.root.classList.toggle("other-option", index !== this.#recording.default);
    return playback;
  }

  /** @param {number} index */
  #choose(index) {
    this.#playback = this.#open(index);
    if (prefersReducedMotion()) this.#playback.showPoster();
    else this.#playback.play();
    this.updateLink();
    this.#layOut();
  }

  /** @param {number} position */
  #scrub(position) {
    this.#playback.isPlaying = false;
    this.#playback.seek(position);
  }

  /** @param {() => unknown} action Something that the reader or the page asked for. */
  #change(action) {
    this.#waitsToBeSeen = false;
    action();
    this.#reported.timeAt = -Infinity;
    this.#draw(false);
    this.#schedule();
  }

  /** Chooses the layout for the current width and run. */
  #layOut() {
    const { stages, height } = this.#playback.run;
    const [wide, narrow] = stages;
    const isNarrow = this.#picture.offsetWidth < wide.width * MIN_WIDE_SCALE;
    const layout = isNarrow ? narrow : wide;
    this.#player.classList.toggle("narrow", isNarrow);
    if (this.#stage?.layout !== layout) {
      this.#stage = new Stage(layout, height, this.#recording.shapes);
      this.#hotspots = new Hotspots(layout, this.#recording.runs, (run) => this.#controls.activate(run));
      this.#stage.svg.append(this.#hotspots.root);
      this.#stageBox.replaceChildren(this.#stage.svg);
      this.#draw(false);
    }
    fitLabels(this.#stageBox);
    const total = this.#player.offsetHeight;
    if (total && total !== this.#reported.height) this.#host.dispatch("resize", { height: total });
    this.#reported.height = total;
  }

  /** @param {number} [previous] The time of the previous frame. */
  #schedule(previous = performance.now()) {
    cancelAnimationFrame(this.#frame);
    if (!this.#playback.isPlaying || !this.#isOnScreen) return;
    this.#frame = requestAnimationFrame((now) => {
      const isCalm = prefersReducedMotion();
      const loops = this.#host.parameters.get("loop") === "1" && !isCalm;
      this.#playback.advance(Math.min(Math.max(now - previous, 0), MAX_FRAME_MS), loops);
      this.#draw(!isCalm);
      this.#schedule(now);
    });
  }

  /** @param {boolean} hasTransitions */
  #draw(hasTransitions) {
    const playback = this.#playback;
    const time = playback.clock.pictureAt(playback.position);
    this.#stage?.draw(time);
    this.#hotspots?.draw(time, this.#controls.canActivate);
    if (!hasTransitions) for (const animation of this.#pictureRoot.getAnimations()) animation.finish();
    this.#controls.update(playback);
    this.#report();
  }

  /** Dispatches the events that the live figure would. A listener may give a command, so they are collected first. */
  #report() {
    const { isPlaying, time, run, status } = this.#playback;
    const [reported, ms, now] = [this.#reported, time / 1000, performance.now()];
    const facts = status.at(time) ?? [];
    const keys = facts.map((fact) => JSON.stringify(fact));
    /** @type {{ event: string, playing?: boolean, speed?: string }[]} */
    const events = facts.filter((_, index) => !reported.status.includes(keys[index]));
    const hasToggled = isPlaying !== reported.isPlaying;
    if (hasToggled) events.unshift({ event: "statechange", playing: isPlaying, speed: run.speed });
    if (hasToggled || now - reported.timeAt >= TIME_EVENT_INTERVAL_MS) {
      events.push({ event: "time" });
      reported.timeAt = now;
    }
    Object.assign(reported, { isPlaying, status: keys });
    for (const { event, ...detail } of events) this.#host.dispatch(event, { ms, ...detail });
  }
}

function prefersReducedMotion() {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}
