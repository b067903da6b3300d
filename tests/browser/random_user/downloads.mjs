// Delays downloads by a number of steps rather than by time, so that the same races occur on fast and slow machines.

const MAX_DELAY_STEPS = 4;

/** Catalogs and style sheets need no delay of their own, because a chunk also waits for its code. */
function isOnDemand(request) {
  if (/_bg\.wasm$|\/catalogs\//.test(request.url())) return false;
  return request.resourceType() === "fetch" || /worker\.js$|\/custom\/.*\.js$/.test(request.url());
}

export class DelayedDownloads {
  #held = [];
  #step = 0;
  /** Downloads that start in one step end together, and may overtake earlier ones. */
  #dueStep = 1;
  #isStopped = false;

  constructor(random) {
    this.random = random;
  }

  get isHolding() {
    return this.#held.length > 0;
  }

  /** The handler for `context.route`. */
  handle = async (route) => {
    if (!this.#isStopped && isOnDemand(route.request())) {
      await new Promise((release) => this.#held.push({ dueStep: this.#dueStep, release }));
    }
    await route.fallback();
  };

  endStep() {
    this.#step += 1;
    this.#dueStep = this.#step + 1 + this.random.below(MAX_DELAY_STEPS);
    this.#releaseUpTo(this.#step);
  }

  stop() {
    this.#isStopped = true;
    this.#releaseUpTo(Infinity);
  }

  #releaseUpTo(step) {
    for (const { dueStep, release } of this.#held) if (dueStep <= step) release();
    this.#held = this.#held.filter(({ dueStep }) => dueStep > step);
  }
}
