// The Copy button reports what the clipboard did.
import { openApp } from "./support/app.mjs";
import { expect, test } from "./support/test.mjs";

for (const state of ["missing", "denied"]) {
  test(`the Lab's link button reports a ${state} clipboard`, async ({ page }) => {
    await page.addInitScript((state) => {
      const writeText = () => Promise.reject(new Error("Denied"));
      Object.defineProperty(navigator, "clipboard", { value: state === "missing" ? undefined : { writeText } });
    }, state);
    await openApp(page, "#/lab/failover?seeds=1..1");
    await page.getByRole("button", { name: "Copy link" }).click();
    await expect(page.getByRole("button", { name: /blocked/ })).toBeVisible();
  });
}
