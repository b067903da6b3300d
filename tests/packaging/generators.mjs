// Finds and starts the site generators, as the install scripts set them up.
import { spawn } from "node:child_process";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import { findProgram } from "../../scripts/find-program.mjs";
import { serve } from "../../scripts/static_server.mjs";
import { envWithCli } from "../browser/support/cli.mjs";
import { OFFLINE, run } from "../browser/support/sites.mjs";
import { ROOT, expect } from "../browser/support/test.mjs";

/** Holds the projects and the installed package. Node.js finds the generators in target/sites/node_modules. */
export const PROJECTS = join(ROOT, "target/sites/projects");
const TOOLS = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "conclave");
/** The program for each supported mdBook series. */
const MDBOOKS = { 0.4: "mdbook", 0.5: join(TOOLS, "mdbook-0.5/bin/mdbook") };
export const MDBOOK_SERIES = Object.keys(MDBOOKS);

export const envWithTools = { ...process.env, PATH: [join(TOOLS, "bin"), process.env.PATH].join(delimiter) };

export const npmBuild = (cwd) => run("npm", ["run", "build"], { cwd, env: envWithTools });
export const hasHugo = () => Boolean(findProgram("hugo", envWithTools));

export function mdbook(series, args, cwd) {
  const env = envWithCli();
  const cargoBin = join(process.env.CARGO_HOME || join(homedir(), ".cargo"), "bin");
  const PATH = [env.PATH, join(TOOLS, "bin"), cargoBin].join(delimiter);
  return run(MDBOOKS[series], args, { cwd, env: { ...env, PATH } });
}

/** Runs `python3 -m generator`, which is mkdocs, zensical or sphinx. */
export function python(generator, args, cwd) {
  const env = { ...envWithCli(), PYTHONPATH: join(ROOT, "target/python", generator) };
  return run("python3", ["-m", generator, ...args], { cwd, env });
}

export const mkdocsBuild = (cwd) => python("mkdocs", ["build", "--strict"], cwd);

/** Runs `docusaurus serve` for a built project while `check` runs with its URL. */
export async function withDocusaurusServer(page, cwd, config, check) {
  // Docusaurus doesn't accept port 0, so find a free one first.
  const placeholder = await serve(cwd);
  await placeholder.close();
  const { port } = new URL(placeholder.url);
  const args = ["serve", "--no-open", "--config", config, "--host", "127.0.0.1", "--port", port];
  const program = join(PROJECTS, "../node_modules/.bin/docusaurus");
  const server = spawn(program, args, { cwd, env: { ...process.env, ...OFFLINE } });
  try {
    let log = "";
    server.stderr.on("data", (data) => (log += data));
    const url = await new Promise((resolve, reject) => {
      server.once("error", reject);
      server.once("exit", () => reject(new Error(log)));
      server.stdout.on("data", (data) => {
        const match = String(data).match(/http:\/\/127\S+\//);
        if (match) resolve(match[0]);
      });
    });
    // Docusaurus prints the URL just before it starts listening.
    await expect(async () => expect((await fetch(url)).ok).toBe(true)).toPass({ timeout: 60_000 });
    await check(url);
    await page.goto("about:blank");
  } finally {
    server.kill();
  }
}
