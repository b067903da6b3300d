// The failover time and false alarms in the Timeout menu, and its link to the Lab.
import { LabPage } from "./pages/lab.mjs";
import { PlayPage } from "./pages/play.mjs";
import { expectAccessible } from "./support/screens.mjs";
import { expect, test } from "./support/test.mjs";

const numbers = (play) => play.menu.getByRole("status").locator("b");

test("the numbers follow the slider, and never belong to an earlier value", async ({ page }) => {
  const play = new PlayPage(page);
  await play.open();
  await play.timeoutButton.click();
  await expect(numbers(play)).toHaveText([/^\d+ ms$/, "0"]);
  await expect(play.menu).toContainText("Based on 50 runs");
  await expectAccessible(page, { within: ".menu" });

  const shownAtOnce = await play.timeoutSlider.evaluate(async (slider) => {
    const moved = new Promise((resolve) => new MutationObserver(resolve).observe(slider, { attributes: true }));
    slider.value = "0";
    slider.dispatchEvent(new Event("input", { bubbles: true }));
    await moved;
    await new Promise((resolve) => setTimeout(resolve));
    return document.querySelector(".timeout-costs b").textContent;
  });
  expect(shownAtOnce).toBe("…");
  await expect(numbers(play).last()).toHaveText(/^\d{3}$/);

  await play.timeoutSlider.fill("1");
  await play.timeoutSlider.fill("8");
  await expect(numbers(play)).toHaveText([/^[\d.]+ s$/, "0"]);
  await play.press("Escape");
  await play.timeoutButton.click();
  await expect(numbers(play).last()).toHaveText("0");
  await expect(play.timeoutSlider).toBeFocused();
});

test("the link opens the Lab's chart for the same cluster, and Back returns to the run", async ({ page }) => {
  const [play, lab] = [new PlayPage(page), new LabPage(page)];
  await play.open("#/play/bully?n=3&t=2s");
  await play.press("k");
  await play.expectLastAction(/crashed/);
  await play.timeoutButton.click();
  const timeout = await play.timeoutSlider.getAttribute("aria-valuetext");
  await expect(numbers(play).last()).toHaveText("0");
  await play.press("Tab", "Tab");
  await expect(play.menu.getByRole("link", { name: "Compare timeouts in the Lab" })).toBeFocused();
  await play.press("Enter");
  await expect(lab.button("Which timeout?")).toHaveAttribute("aria-pressed", "true");
  const run = lab.bars.filter({ hasText: timeout }).getByRole("link").last();
  await expect(run).toHaveAttribute("href", /^#\/play\/bully\?lab=timeouts.*set\.nodes=3/);
  await expect(lab.reset).toBeHidden();
  await page.goBack();
  await expect(play.algorithmPicker).toContainText("Bully");
  await play.expectLastAction(/crashed/);
});
