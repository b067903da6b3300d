// System design walkthroughs, and the app that writes to a cluster.
import { DesignPage } from "./pages/designs.mjs";
import { PlayPage } from "./pages/play.mjs";
import { openApp } from "./support/app.mjs";
import { PHONES } from "./support/clipping.mjs";
import { goToRoute } from "./support/navigation.mjs";
import { readRepoFile } from "./support/repo.mjs";
import { expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const DATABASE = "#/learn/interview/mock/fail-over";

test("a walkthrough keeps its place, choices and marks after Back and a reload", async ({ page }) => {
  await openApp(page, DATABASE);
  const design = new DesignPage(page);
  await design.advance.click();
  await expect(design.modelAnswer).toHaveCount(0);
  await design.answerPart(0);
  await expect(design.modelAnswer).toContainText("(RPO) is zero");
  await design.covered.last().click();
  await design.advance.click();
  await design.options.last().click();
  await page.reload();
  await expect(design.part).toHaveText("Part 2 of 5");
  await expect(design.departure).toContainText("this run uses strict synchronous replication");
  await design.breakIt.click();
  await expect(page).toHaveURL(/replication=strict&ttl=60s&demotion=on/);
  await page.goBack();
  await design.previous.click();
  await expect(design.options.last()).toHaveAttribute("aria-pressed", "true");
  await design.previous.click();
  await expect.poll(() => design.checkedPoints()).toEqual([false, true]);
  await expectAccessible(page);
});

test("a walkthrough works without storage, and only a point that is marked as missed comes back", async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await openApp(page, DATABASE);
  const design = new DesignPage(page);
  await design.advance.click();
  for (let part = 1; part <= 5; part++) {
    await expect(design.part).toHaveText(`Part ${part} of 5`);
    if (part === 3) await expect(design.drawing, "a box appears only after its question").not.toContainText("Proxy");
    await design.answerPart(1);
    if (part === 3) await expect(design.drawing).toContainText("Proxy");
    if (part === 4) await design.missed.last().click();
    await design.advance.click();
  }
  await expect(design.missedPoint("")).toHaveCount(1);
  await expect(design.missedPoint("unknown outcome").getByRole("link")).toHaveAttribute("href", /five-cut/);
  await expect(design.reviewNotice).toContainText("1 card");
  await expectAccessible(page);
  await design.link("Test your design").click();
  await expect(page).toHaveURL(/replication=strict&ttl=60s&demotion=off&retries=id&sites=three/);
});

test("an answer can wait behind the clock", async ({ page }) => {
  await openApp(page, DATABASE);
  const design = new DesignPage(page);
  await design.main.getByRole("checkbox").check();
  await design.advance.click();
  await design.answerPart(0);
  await expect(design.timer).toBeVisible();
  await expect(design.modelAnswer).toHaveCount(0);
  await design.advance.click();
  await expect(design.modelAnswer).toBeVisible();
  await design.button("Practice aloud").click();
  await expect(design.timer).toContainText("1:");
});

test("on a phone, an option plays one caption at a time, and then shows every result", async ({ page }) => {
  await page.setViewportSize(PHONES.portrait);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await openApp(page, `${DATABASE}?part=1&screen=choose`);
  const design = new DesignPage(page);
  await design.options.first().click();
  await expect(design.caption).toContainText("confirms each order at once");
  await expect(design.results).toHaveCount(0);
  await design.skip.click();
  await expect(design.results).toContainText(["2 orders lost", "No order lost"]);
  await expect(design.drawing).toContainText("2 confirmed, then lost");
  await design.beats.nth(1).click();
  await expect(design.drawing).toContainText("2 writes only here");
  await design.results.last().click();
  await expect(design.caption).toContainText("synchronous standby");
  await expect(design.results.first()).toContainText("Your choice");
  await expectAccessible(page);
});

test("every screen of every part fits on a laptop", async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openApp(page, "#/learn/interview");
  const design = new DesignPage(page);
  for (const { id, parts, title } of JSON.parse(readRepoFile("assets/interview/index.en.json")).mocks) {
    await goToRoute(page, `#/learn/interview/mock/${id}`);
    await expect(design.title).toHaveText(title);
    const answers = JSON.parse(readRepoFile(`assets/designs/${id}.en.json`)).parts;
    for (let part = 0; part < parts; part++) {
      const fits = (screen) => expect.poll(() => design.overflow(), `${id} ${part + 1} ${screen}`).toBe(0);
      await design.advance.click();
      await expect(design.options.first()).toBeVisible();
      await fits("Choose");
      // A wrong choice adds a line to the later parts.
      await design.options.nth(answers[part].options.findIndex(({ id }) => id !== answers[part].answer)).click();
      await expect(design.results.first()).toBeVisible();
      await fits("Watch");
      await design.advance.click();
      await expect(design.modelAnswer).toBeVisible();
      await fits("Say it");
    }
  }
});

test("Redis's replica and Redlock's masters appear in their box", async ({ page }) => {
  await openApp(page, "#/learn/interview/mock/lock-service?part=1&screen=choose");
  const design = new DesignPage(page);
  await design.options.first().click();
  await expect(design.drawing).toContainText(/replica.*simulated as one service/s);
  await goToRoute(page, "#/learn/interview/mock/lock-service?part=2");
  await expect(design.drawing).toContainText(/masters.*simulated as one service/s);
});

test("other pages draw their own systems after a walkthrough was left while it played", async ({ page }) => {
  await page.setViewportSize(PHONES.portrait);
  await openApp(page, `${DATABASE}?part=1&screen=choose`);
  const design = new DesignPage(page);
  await design.options.first().click();
  await goToRoute(page, "#/learn/wild/patroni");
  await expect(design.drawing).toContainText("Proxy");
  await goToRoute(page, "#/learn/interview/kafka-partition?ask=0");
  await expect(design.drawing).toContainText("sends records");
});

test("Play adds an app with its proxy, which survives a reload and can be removed", async ({ page }) => {
  await openApp(page, "#/play/lease?n=3&timing=patroni");
  const drawing = page.locator("#stage svg.scene");
  const choose = async (item) => {
    await page.locator("[data-menu=cluster]").click();
    await page.locator(".setup-menu").getByText(item).click();
  };
  await choose("Add an app");
  await expect(drawing).toContainText("Proxy");
  await expect(page).toHaveURL(/s=/);
  await page.reload();
  await expect(drawing).toContainText("Proxy");
  await choose("Remove the app");
  await expect(drawing).not.toContainText("Proxy");
});

test("a Patroni node's machine can be powered off", async ({ page }) => {
  await openApp(page, "#/play/lease?n=3&timing=patroni&t=2s");
  await new PlayPage(page).chooseFromMore("Power off");
  await expect(page.locator("#stage svg.scene")).toContainText("powered off");
});

test("a live embed loads the app that its link has", async ({ page }) => {
  await page.goto("#/embed/raft?s=1.DwIBAAADAUABAMCEPQAAAAGCBgEAAaCNBgDAjbcBAAAAAAA.hk1LE");
  await expect(page.getByText("What the app saw")).toBeVisible();
});

test("a fault on the Watch screen survives a reload and Back, also in another option's run", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openApp(page, DATABASE);
  const [design, play] = [new DesignPage(page), new PlayPage(page)];
  await design.advance.click();
  await design.options.first().click();
  await design.results.last().click();
  await play.crashNode(2);
  const restart = page.getByRole("button", { name: /^Restart / });
  await expect(restart).toBeVisible();
  await play.reload();
  await expect(restart).toBeVisible();
  await expect(design.results.last()).toHaveAttribute("aria-pressed", "true");
  await design.advance.click();
  await expect(design.screen).toHaveText("Say it");
  await page.goBack();
  await expect(restart).toBeVisible();
});
