// Starts a development server for a test.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

const BUILD_TIMEOUT_MS = 1_800_000;

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return String(port);
}

/** Runs the command that `commandFor(port)` returns, and calls `check(url)` once it serves the app. */
export async function withServer(commandFor, options, check) {
  const port = await freePort();
  const url = `http://127.0.0.1:${port}/`;
  const [program, ...args] = commandFor(port);
  const server = spawn(program, args, { stdio: "inherit", ...options });
  const exited = once(server, "exit");
  const isServing = () =>
    fetch(url)
      .then((response) => response.ok)
      .catch(() => false);
  try {
    const deadline = performance.now() + BUILD_TIMEOUT_MS;
    while (!(await isServing())) {
      if (server.exitCode !== null || performance.now() > deadline)
        throw new Error(`${program} did not serve the app.`);
      await sleep(500);
    }
    await check(url);
  } finally {
    server.kill();
    await exited;
  }
}
