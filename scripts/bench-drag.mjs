// Measures the frame rate while a node is dragged around a nine-node cluster, beside that of the paused page.
// Usage: make build && node scripts/bench-drag.mjs
/* global PointerEvent, requestAnimationFrame */
import { join } from "node:path";
import { chromium } from "playwright-core";
import { chromiumOptions } from "./chromium.mjs";
import { serve } from "./static_server.mjs";

const SECONDS = 5;

const server = await serve(process.env.DIST ?? join(import.meta.dirname, "../dist"), { base: "/" });
const browser = await chromium.launch({ ...chromiumOptions(), args: ["--disable-gpu"] });
const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });

/**
 * Counts the frames per second while the pointer circles the stage, moving once in every frame.
 *
 * @param {number} radius In CSS pixels.
 * @returns {Promise<number>}
 */
function frameRate(radius) {
  return page.locator(".stage").evaluate(
    async (stage, { radius, seconds }) => {
      const { x, y, width, height } = stage.getBoundingClientRect();
      let frames = 0;
      for (const end = performance.now() + 1000 * seconds; performance.now() < end; frames += 1) {
        const clientX = x + width / 2 + radius * Math.cos(frames / 20);
        const clientY = y + height / 2 + radius * Math.sin(frames / 20);
        stage.dispatchEvent(new PointerEvent("pointermove", { clientX, clientY }));
        await new Promise(requestAnimationFrame);
      }
      return frames / seconds;
    },
    { radius, seconds: SECONDS },
  );
}

await page.goto(`${server.url}#/play/raft?n=9&t=900`);
await page.getByRole("button", { name: /^N\d, leader/ }).hover();
await page.locator(".gesture").waitFor();
const idle = await frameRate(0);
await page.mouse.down();
const dragging = await frameRate(200);
await page.locator(".gesture-origin").waitFor();
console.log(`Frames per second: ${idle} paused, ${dragging} dragging (ratio ${(dragging / idle).toFixed(2)})`);
await browser.close();
await server.close();
