// The parts of the Play page that the language tests use. These locators don't depend on English names.
import { appStarted } from "../support/app.mjs";
import { expect } from "../support/test.mjs";

export class TranslatedPage {
  constructor(page) {
    this.page = page;
    this.loadingStatus = page.locator("#loading-status");
    this.headline = page.locator(".headline h1");
    this.menu = page.locator("[data-menu=main]");
    this.language = page.locator(".menu-item[lang]");
    this.share = page.locator("[data-act=Share]");
    this.saveOffline = page.locator("[data-act=Offline]");
  }

  async switchLanguage() {
    await this.menu.click();
    await this.language.click();
  }

  async expectShown(language, headline) {
    await expect(this.page.locator("html")).toHaveAttribute("lang", language);
    await appStarted(this.page);
    await expect(this.headline).toHaveText(headline);
  }
}
