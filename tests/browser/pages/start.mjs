// The static picture and status text that the page shows until the app starts, and the error of a later download.

export class Placeholder {
  constructor(page) {
    this.root = page.locator("#still");
    this.picture = this.root.locator("svg");
    this.status = page.locator("#still-status");
    this.retry = this.root.getByRole("button", { name: "Retry" });
  }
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
