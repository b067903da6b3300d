// The main paths in WebKit, driven by WebDriver: node tests/browser/webkit.mjs
// It is the small browser that comes with WebKitGTK, on a screen that nobody sees. It draws without a graphics card, five to ten
// frames a second, so it is given time.
import { spawn } from "node:child_process";
import { readdirSync } from "node:fs";
import { once } from "node:events";
import { createServer } from "node:net";
import { walkAll } from "./paths.mjs";

const PATIENCE = 180_000;
const SIZE = { width: 1300, height: 900 };

function browser() {
  const roots = ["/usr/lib", ...readdirSync("/usr/lib").filter((name) => name.endsWith("-linux-gnu")).map((name) => `/usr/lib/${name}`)];
  const found = roots.flatMap((root) => readdirSync(root).filter((name) => /^webkit2gtk-4\.\d$/.test(name)).map((name) => `${root}/${name}/MiniBrowser`));
  return process.env.WEBKIT ?? found[0];
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await new Promise((closed) => server.close(closed));
  return port;
}

/** A screen in memory, and its name. */
async function screen() {
  const process = spawn("Xvfb", ["-displayfd", "1", "-screen", "0", `${SIZE.width}x${SIZE.height}x24`], { stdio: ["ignore", "pipe", "ignore"] });
  const [name] = await once(process.stdout, "data");
  return { process, name: `:${String(name).trim()}` };
}

const port = await freePort();
const display = await screen();
const driver = spawn("WebKitWebDriver", [`--port=${port}`], {
  stdio: "ignore",
  env: {
    ...process.env,
    DISPLAY: display.name,
    GDK_BACKEND: "x11",
    // Both need rights that a container does not have.
    WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: "1",
    WEBKIT_DISABLE_COMPOSITING_MODE: "1",
  },
});

async function ask(method, path, body) {
  const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: body && JSON.stringify(body) });
  const { value } = await answer.json();
  if (value?.error) throw new Error(`${value.error}: ${value.message}`);
  return value;
}

const wait = (ms) => new Promise((done) => setTimeout(done, ms));

async function patiently(what, attempt) {
  const end = performance.now() + PATIENCE;
  while (performance.now() < end) {
    const found = await attempt();
    if (found) return found;
    await wait(300);
  }
  throw new Error(`timed out waiting for ${what}`);
}

/** The driver takes a moment to listen. */
async function begin() {
  await patiently("WebKitWebDriver", () => ask("GET", "/status").catch(() => false));
  const options = { binary: browser(), args: ["--automation"] };
  const { sessionId } = await ask("POST", "/session", { capabilities: { alwaysMatch: { "webkitgtk:browserOptions": options } } });
  return `/session/${sessionId}`;
}

process.on("exit", () => {
  driver.kill();
  display.process.kill();
});

const isWell = await walkAll("WebKit", async (address) => {
  const session = await begin();
  await ask("POST", `${session}/window/rect`, { x: 0, y: 0, ...SIZE });
  const run = (check, ...args) => ask("POST", `${session}/execute/sync`, { script: `return (${check}).apply(null, arguments)`, args });
  await ask("POST", `${session}/url`, { url: address });
  await run(() => {
    window.wentWrong = [];
    // That an observer is told in the next frame is no error, though it is said like one.
    addEventListener("error", ({ message }) => message.startsWith("ResizeObserver loop") || window.wentWrong.push(message));
    addEventListener("unhandledrejection", (event) => window.wentWrong.push(String(event.reason)));
  });
  const seen = (selector) => [...document.querySelectorAll(selector)].find((one) => one.checkVisibility({ checkVisibilityCSS: true })) ?? null;
  return {
    until: (check, ...of) => patiently(`${check} ${of}`, () => run(check, ...of)),
    press: async (selector) => {
      const [element] = Object.values(await patiently(selector, () => run(seen, selector)));
      await ask("POST", `${session}/element/${element}/click`, {});
    },
    key: (key) => {
      const actions = ["keyDown", "keyUp"].map((type) => ({ type, value: key }));
      return ask("POST", `${session}/actions`, { actions: [{ type: "key", id: "keyboard", actions }] });
    },
    errors: () => run(() => window.wentWrong),
    close: () => ask("DELETE", session),
  };
});
process.exit(isWell ? 0 : 1);
