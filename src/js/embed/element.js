// The <leader-election> element. It plays its recording if it has one, and otherwise loads the live player in an iframe.
// It shows its fallback content until either has drawn the run.
//
// It switches from a recording to the live figure if:
// - the page steps, calls setSpeed() or load(), seeks outside the story, or changes an attribute that selects the run
// - the recording is damaged, comes from a newer release, or has a different `start` or `stop`
// - a German page has an English recording without choices
//
// Recordings are versioned and include their styles, so later releases play them unchanged.
// To avoid a layout shift, the player keeps up to 150 px of the space that the still image's captions took.
import { SETTINGS, SOURCES, inheritedLanguage, parseLink, playerFragment } from "./attributes.js";
import { Box, create } from "./box.js";
import { checkAttributes, log } from "./diagnostics.js";
import { readHostStyle, watchHostStyle } from "./host-style.js";
import { playerPage, waitForTurn } from "./player-page.js";
import { readRecording } from "./recorded/format.js";
import { createFigure, mismatch, usesRecording } from "./recorded/mount.js";
import { loadFields, namesRun, readSource } from "./source.js";

/** The player's events that the element dispatches. */
const EVENTS = ["ready", "statechange", "time", "leader", "splitbrain", "refused", "error", "resize", "consent"];
/** A player starts to load when it comes this close to the viewport. */
const PRELOAD_MARGIN = "300px 0px";
/** A player that hasn't started by then is shown anyway, because its page says why. */
const START_TIMEOUT_MS = 9000;

/**
 * One attempt to show the run.
 *
 * @typedef {object} Player
 * @property {HTMLIFrameElement} frame
 * @property {() => void} settle Lets the page's other players start.
 * @property {import("./source.js").Payload} [payload] The run, until it has been sent.
 * @property {boolean} [hasAnswered]
 * @property {boolean} [isReady]
 * @property {boolean} [hasFailed]
 * @property {string} [sentStyle]
 */

/**
 * One attempt to play the recording.
 *
 * @typedef {object} Recorded
 * @property {AbortController} lifetime
 * @property {Promise<void>} [loaded] Resolves when the figure is shown, or the live player has taken over.
 * @property {import("./recorded/figure.js").RecordedFigure} [figure]
 */

export class LeaderElection extends HTMLElement {
  static version = "0.1.0";
  static observedAttributes = ["theme", "height", "start", "recording", "live", ...SOURCES, ...SETTINGS];

  #box = new Box(this);
  /** @type {Player | undefined} */
  #player;
  /** @type {Recorded | undefined} It lasts until a live player is ready. */
  #recorded;
  /** @type {string | null} The value of a `recording` attribute that doesn't show the run that the page asks for. */
  #outdatedRecording = null;
  /** @type {Set<string>} The attributes that have changed since the last microtask. */
  #changed = new Set();
  #isNearViewport = false;
  /** @type {{ command: string }[]} The commands that wait for the player. */
  #queue = [];
  /** @type {AbortController | undefined} Ends the listeners when the element leaves the document. */
  #connection;
  /** @type {string | undefined} The argument of `setTheme`, which overrides the attribute until that changes. */
  #chosenTheme;
  /** @type {import("./source.js").Payload | undefined} The run that `load` has given to an element without one. */
  #loaded;
  /** Whether the live player has failed to start, so that a recording stands in for it. */
  #hasLiveFailed = false;

  constructor() {
    super();
    this.#box.button.addEventListener("click", () => this.open());
    this.#box.slot.addEventListener("slotchange", () => {
      // Frameworks may add the scenario after the element.
      if (this.#player?.hasFailed) this.#reload();
      this.#recorded?.figure?.updateLink();
      this.#update();
    });
  }

  connectedCallback() {
    this.#connection = new AbortController();
    const { signal } = this.#connection;
    addEventListener("message", (message) => this.#receive(message), { signal });
    watchHostStyle(this, () => this.#updateStyle(), signal);
    addEventListener("resize", () => this.#box.releaseSpace(), { signal });
    checkAttributes(this);
    // Moving an iframe reloads it, which would lose a scenario that was posted to it.
    this.#restart();
    const observer = new IntersectionObserver(
      (entries) => {
        this.#isNearViewport = Boolean(entries.at(-1)?.isIntersecting);
        if (!this.#isNearViewport) return;
        // A slide can be measured only while it is shown.
        this.#update();
        if (this.getAttribute("load") !== "click") this.open();
      },
      { rootMargin: PRELOAD_MARGIN },
    );
    observer.observe(this);
    signal.addEventListener("abort", () => observer.disconnect());
  }

  disconnectedCallback() {
    this.#connection?.abort();
    this.#connection = undefined;
    this.#player?.settle();
    this.#recorded?.lifetime.abort();
  }

  /**
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} now
   */
  attributeChangedCallback(name, before, now) {
    // Setting the same recording again says that it also fits a new `link`.
    if (!this.#connection || (before === now && name !== "recording")) return;
    if ([...SOURCES, ...SETTINGS].includes(name)) this.#loaded = undefined;
    if (name === "theme") this.#chosenTheme = undefined;
    else if (name === "height") checkAttributes(this);
    else if (this.#recorded || this.hasAttribute("recording")) this.#noteChange(name);
    else this.#reload();
    this.#update();
  }

  /** The fragment of the player's URL. */
  get address() {
    return playerFragment(this, this.#hostStyle().theme);
  }

  /** Loads the player now, unless a recording takes its place. */
  open() {
    if (!this.#recorded) this.#openLive();
  }

  #openLive() {
    if (this.#player) return;
    const title = this.getAttribute("caption") || "{{page-embed-title}}";
    /** @type {Player} */
    const player = { frame: create("iframe", { title, allow: "fullscreen" }), settle() {} };
    const settled = new Promise((resolve) => (player.settle = () => resolve(undefined)));
    this.#player = player;
    this.#box.reset();
    this.#start(player, settled).catch(({ message }) => player === this.#player && this.#fail(player, message));
  }

  /**
   * Sends any command of the postMessage API, as soon as the player is ready.
   *
   * @param {string} command
   * @param {object} [fields]
   * @returns {void}
   */
  tell(command, fields) {
    if (this.#changed.size) return queueMicrotask(() => this.tell(command, fields));
    const recorded = this.#recorded;
    if (!recorded || this.#player) return this.#tellLive(command, fields);
    /** @type {() => void} */
    const run = () => {
      if (recorded !== this.#recorded || this.#player) return this.tell(command, fields);
      if (recorded.figure?.command(command, fields)) return;
      this.#queue.push(...(recorded.figure?.handover ?? []));
      this.#tellLive(command, fields);
    };
    if (recorded.figure) run();
    else recorded.loaded?.then(run);
  }

  /**
   * @param {string} command
   * @param {object} [fields]
   */
  #tellLive(command, fields) {
    this.#openLive();
    if (this.#player?.isReady) this.#command({ command, ...fields });
    else if (!this.#player?.hasFailed) this.#queue.push({ command, ...fields });
  }

  play() {
    this.tell("play");
  }

  pause() {
    this.tell("pause");
  }

  stepForward() {
    this.tell("stepForward");
  }

  stepBackward() {
    this.tell("stepBackward");
  }

  /** @param {number} ms */
  seek(ms) {
    this.tell("seek", { ms });
  }

  /** @param {string | import("./source.js").Payload} run */
  load(run) {
    const fields = loadFields(run, this);
    const player = this.#player;
    const hasRun = !player?.hasFailed && (this.#loaded || namesRun(this));
    if (player?.isReady || hasRun) return this.tell("load", fields);
    // Without a run of its own, the element has no player that could take the command.
    this.#closePlayer();
    for (const name of [...SOURCES, ...SETTINGS]) if (name !== "trace" || !fields.trace) this.removeAttribute(name);
    if (fields.scenario) this.setAttribute("scenario", fields.scenario);
    else this.#loaded = fields;
    this.open();
  }

  /** @param {string} speed */
  setSpeed(speed) {
    this.tell("setSpeed", { speed });
  }

  /** @param {string} theme */
  setTheme(theme) {
    if (!["auto", "light", "dark", "page"].includes(theme)) return this.tell("setTheme", { theme });
    this.#chosenTheme = theme;
    this.open();
    this.#updateStyle();
  }

  /**
   * Frameworks set attributes one at a time, so a new `link` may be followed by its `recording`.
   *
   * @param {string} name
   */
  #noteChange(name) {
    const isFirst = this.#changed.size === 0;
    this.#changed.add(name);
    if (!isFirst) return;
    queueMicrotask(() => {
      const isOutdated = this.#changed.has("link") && !this.#changed.has("recording");
      if (isOutdated) this.#outdatedRecording = this.getAttribute("recording");
      this.#changed.clear();
      if (this.#connection) this.#restart();
    });
  }

  #usableRecording() {
    const text = this.getAttribute("recording");
    return text !== null && text !== this.#outdatedRecording && usesRecording(this, this.#hasLiveFailed)
      ? text
      : undefined;
  }

  /** Starts over with the recording, or else with the live player. */
  #restart() {
    const text = this.#usableRecording();
    if (text === undefined) return this.#switchToLive();
    this.#recorded?.lifetime.abort();
    this.#closePlayer();
    this.#queue = [];
    /** @type {Recorded} */
    const recorded = { lifetime: new AbortController() };
    this.#recorded = recorded;
    this.#box.isRecorded = true;
    this.#box.reset();
    recorded.loaded = this.#playRecording(recorded, text).catch(({ message }) => {
      if (recorded !== this.#recorded) return;
      log(this, "warn", message);
      this.#switchToLive();
    });
  }

  /**
   * @param {Recorded} recorded
   * @param {string} text
   */
  async #playRecording(recorded, text) {
    const recording = await readRecording(text);
    const { signal } = recorded.lifetime;
    if (signal.aborted) return;
    const reason = mismatch(this, recording, this.#hasLiveFailed);
    if (reason) throw new Error(reason);
    const figure = createFigure(this, recording);
    figure.setStyle(this.#hostStyle());
    this.#box.showRecording(figure.root);
    this.#box.layOut();
    recorded.figure = figure;
    figure.start(signal);
  }

  #switchToLive() {
    const hadRecording = this.#recorded !== undefined;
    this.#dropRecording();
    this.#update();
    this.#reload();
    if (hadRecording && this.#isNearViewport) this.open();
  }

  #dropRecording() {
    this.#recorded?.lifetime.abort();
    this.#recorded = undefined;
    this.#box.isRecorded = false;
    this.#box.removeRecording();
  }

  /**
   * @param {Player} player
   * @param {Promise<unknown>} settled
   */
  async #start(player, settled) {
    const retry = () => this.#reload();
    const fail = (/** @type {string} */ message) => player === this.#player && this.#fail(player, message);
    const [payload, page] = await Promise.all([
      this.#loaded ?? readSource(this),
      playerPage(this, player.frame, retry, fail),
    ]);
    if (player !== this.#player) return;
    player.payload = payload;
    this.#box.isFigure = /^[{\s"]*figure"?:/m.test(payload?.document ?? "");
    this.#update();
    await waitForTurn(settled);
    if (player !== this.#player) return;

    let fragment = `${this.address}&host=element${payload && !this.hasAttribute("trace") ? "&wait=1" : ""}`;
    // An assembled page can't redirect to a translation, and a redirect would lose a trace.
    const canRedirect = !page.startsWith("blob:") && payload?.trace === undefined;
    const language = canRedirect && !/[?&]lang=/.test(fragment) && inheritedLanguage(this);
    if (language) fragment += `&lang=${language}`;
    player.frame.src = page + fragment;
    this.#box.reset(player.frame);
    setTimeout(() => {
      if (player !== this.#player || player.hasFailed) return;
      if (!player.hasAnswered)
        log(
          this,
          "warn",
          "{{page-embed-no-answer}}".replace("{site}", () => page),
        );
      if (!this.#box.hasImage) this.#box.reveal();
    }, START_TIMEOUT_MS);
  }

  #reload() {
    if (!this.#player) return;
    this.#closePlayer();
    this.#openLive();
  }

  #closePlayer() {
    this.#player?.settle();
    this.#player = undefined;
    this.#box.wantedHeight = 0;
  }

  /** @param {MessageEvent} message */
  #receive({ source, data }) {
    const player = this.#player;
    if (!player || !source || source !== player.frame.contentWindow) return;
    const { conclave, event, ...detail } = Object(data);
    if (conclave !== 1 || event === "booting") return;
    player.hasAnswered = true;
    // A player for traces says `ready` while it waits.
    if ((event === "waiting" || event === "ready") && player.payload) {
      this.#post({ command: "load", ...player.payload });
      player.payload = undefined;
      return;
    }
    switch (event) {
      case "ready":
        this.#onReady(player, detail.figure === true);
        break;
      case "error":
        if (!player.isReady) return this.#fail(player, detail.message);
        log(this, "error", detail.message);
        break;
      case "statechange":
        if (detail.playing) this.#box.dismissPoster();
        break;
      case "warning":
        log(this, "warn", detail.message);
        break;
      case "consent":
        player.settle();
        this.#box.isFigure = false;
        this.#box.isPlayer = true;
        this.#box.layOut();
        this.#box.reveal();
        break;
      case "resize":
        if (Number.isFinite(detail.height)) this.#box.wantedHeight = detail.height;
        this.#box.layOut();
        break;
      case "key":
        this.#box.takeKey(detail.key);
        break;
    }
    if (EVENTS.includes(event)) this.dispatchEvent(new CustomEvent(event, { detail }));
  }

  /**
   * @param {Player} player
   * @param {boolean} isFigure
   */
  #onReady(player, isFigure) {
    this.#dropRecording();
    player.isReady = true;
    player.settle();
    this.#box.isFigure = isFigure;
    this.#box.isPlayer = !isFigure;
    this.#update();
    for (const command of this.#queue.splice(0)) this.#command(command);
    // The player gets one frame to apply the page's colors.
    requestAnimationFrame(() => requestAnimationFrame(() => player === this.#player && this.#box.reveal()));
  }

  /**
   * @param {Player} player
   * @param {string} message
   */
  #fail(player, message) {
    player.hasFailed = true;
    player.settle();
    const waiting = this.#queue.splice(0);
    const isFirstFailure = !this.#hasLiveFailed;
    this.#hasLiveFailed = true;
    if (isFirstFailure && !this.#recorded && this.#usableRecording()) {
      log(this, "warn", message);
      this.#restart();
      for (const { command, ...fields } of waiting) this.tell(command, fields);
      return;
    }
    // The recording carries on.
    if (this.#recorded) this.#player = undefined;
    this.#box.showFailure(message);
    log(this, "error", message);
    this.dispatchEvent(new CustomEvent("error", { detail: { message } }));
    // A later `load` doesn't depend on the run that has failed.
    const next = waiting.findIndex(({ command }) => command === "load");
    if (next < 0 || player !== this.#player) return;
    this.load(Object(waiting[next]));
    this.#queue = waiting.slice(next + 1);
  }

  #hostStyle() {
    const box = this.#box;
    // The live player finds this one in its URL.
    const inLink = box.isRecorded ? parseLink(this.getAttribute("link") ?? "").parameters.get("theme") : null;
    const theme = this.#chosenTheme ?? this.getAttribute("theme") ?? inLink;
    return readHostStyle(box.root, theme, box.isFigure || box.hasStill || box.isRecorded);
  }

  #update() {
    this.#box.layOut();
    this.#updateStyle();
  }

  #updateStyle() {
    if (!this.isConnected) return;
    const { theme, style } = this.#hostStyle();
    this.#box.setTheme(theme, Boolean(style.text ?? style.background));
    this.#recorded?.figure?.setStyle({ theme, style });
    const player = this.#player;
    const key = JSON.stringify([theme, style]);
    if (!player?.isReady || player.sentStyle === key) return;
    // The player starts with the theme in its URL, which may come from `link`.
    const isDefault = !player.sentStyle && !this.#chosenTheme && !this.hasAttribute("theme") && theme === "auto";
    player.sentStyle = key;
    if (!isDefault) this.#post({ command: "setTheme", theme });
    this.#post({ command: "setStyle", ...style });
  }

  /** @param {object} command One that the host page gave, which may change the picture. */
  #command(command) {
    this.#box.dismissPoster();
    this.#post(command);
  }

  /** @param {object} command */
  #post(command) {
    this.#player?.frame.contentWindow?.postMessage({ conclave: 1, ...command }, "*");
  }
}
