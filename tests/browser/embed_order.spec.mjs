// Commands take effect in order, and a block works with or without the live player.
import { ElementHost, FrameHost } from "./pages/embed.mjs";
import { SCRIPT, test } from "./pages/recorded_figure.mjs";
import { waitInPage } from "./support/app.mjs";
import { holdDownloads } from "./support/network.mjs";
import { expect } from "./support/test.mjs";

const ZAB = "title: Slow\nalgorithm: zab";
const STORY =
  "algorithm: raft\nnodes: 3\nscript: [{ at: 1s, caption: Calm }, { at: 2s, crash: leader, caption: Gone }]";

/** Opens a player, and gives it a run whose code doesn't arrive until `release` is called. */
async function startSlowLoad(page) {
  const host = new FrameHost(page);
  const { requested, release } = await holdDownloads(page, /-zab\.wasm/);
  await host.open("#/embed/raft?scene=raft-split-vote");
  await host.expectEvent("ready");
  await host.command("load", { document: ZAB });
  await requested();
  return { host, player: host.player, release };
}

test("the last load wins, without waiting for an earlier one", async ({ page }) => {
  const { host, player, release } = await startSlowLoad(page);
  await host.command("load", { scenario: "raft-clean-failover" });
  await host.command("seek", { ms: 700 });
  await expect(player.title).toHaveText(/failover/);
  const arrived = page.waitForResponse(/-zab\.wasm/);
  release();
  await arrived;
  await waitInPage(page, 1000);
  await expect(player.title).toHaveText(/failover/);
  await player.expectTime(700);
});

test("commands wait for a slow load, even if a later load fails", async ({ page }) => {
  const { host, player, release } = await startSlowLoad(page);
  await host.command("seek", { ms: 45_000 });
  await host.command("load", { scenario: "no-such-scenario" });
  await host.command("stepForward");
  release();
  await host.expectEvent("error");
  await expect(player.title).toHaveText("Slow");
  await expect.poll(player.time).toBeGreaterThan(45_000);
});

test("the element's load() takes what the command does", async ({ page, allowErrors }) => {
  allowErrors(/no scenario/);
  const { root, player } = (await ElementHost.open(page, "<leader-election></leader-election>")).element();
  for (const [run, title] of [
    [{ document: ZAB }, /^Slow/],
    ["#/play/ring?n=4", /Ring/],
    ["# A comment\nalgorithm: bully", /^Bully/],
    [{ scenario: "raft-split-vote" }, /^Split/],
  ]) {
    await root.evaluate((element, run) => {
      element.load("algorithm: paxos");
      element.load(run);
      element.seek(1234);
    }, run);
    await expect(player.title).toHaveText(title);
    await player.expectTime(1234);
  }
});

test("a block without a site stays live beside the web app", async ({ engine, openPage }) => {
  const figure = await openPage((await engine.html({ scenario: STORY, site: "" })).value);
  await expect(figure.live.next).toBeVisible();
});

for (const [name, prefix, head] of [
  ["only the script", "globalThis.conclaveScriptOnly=true;", ""],
  ["a missing web app", "", `<meta name="conclave-site" content="../missing/">`],
]) {
  test(`with ${name}, readers get a recording or a still`, async ({ page, engine, openPage, allowErrors }) => {
    allowErrors(/only embed\.js|web app was not found/, /404/);
    await page.route("**/embed.js", (route) =>
      route.fulfill({ contentType: "text/javascript", body: prefix + SCRIPT() }),
    );
    const open = async (scenario) => openPage(head + (await engine.html({ scenario, site: "" })).value);
    const figure = await open(STORY);
    await figure.slider.press("End");
    await expect(figure.caption).toHaveText("Gone");
    expect(await figure.events("error")).toEqual([]);

    await open(STORY.replace("2s", "10min"));
    await expect.poll(() => figure.events("error")).toHaveLength(1);
    await expect(figure.still).toBeVisible();
    await expect(figure.fallbackCaptions).toHaveText([/Calm/, /Gone/]);
    await expect(figure.error).toBeHidden();
  });
}
