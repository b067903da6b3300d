// What the page shows until the app starts, and the error of a later download.
import { expect } from "../support/test.mjs";

export class LoadingScreen {
  constructor(page) {
    this.root = page.locator("#loading");
    this.progress = this.root.getByRole("progressbar");
    this.status = page.locator("#loading-status");
    this.retry = this.root.getByRole("button", { name: "Retry" });
  }
}

export class Opening {
  constructor(page) {
    this.root = page.locator("#opening:not(.waiting)");
    this.title = this.root.locator("h1");
    /** The circle of each node. */
    this.nodes = this.root.locator(".st-part-body");
    this.earlyPresses = this.root.locator(".pressed-early");
  }

  button = (name) => this.root.getByRole("button", { name, exact: true });

  /** The simulated time in milliseconds. */
  time = async () => Math.floor((await this.root.getAttribute("data-now")) / 1000);

  expectTime = () => expect.poll(this.time);
}

export class LoadError {
  constructor(page) {
    this.root = page.locator(".load-error");
    this.message = this.root.getByRole("alert");
    this.retry = this.root.getByRole("button", { name: "Retry" });
    this.reload = this.root.getByRole("button", { name: "Reload" });
    this.close = this.root.getByRole("button", { name: "Close" });
  }
}
