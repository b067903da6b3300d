// Runs the README's two commands from scratch, as the user of new_user.mjs. KEEP=1 keeps that user's files.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { withServer } from "../packaging/server.mjs";
import { createUser } from "./new_user.mjs";

const root = mkdtempSync(join(tmpdir(), "conclave-"));
let user;

before(() => {
  user = createUser(root);
  console.log(`Testing in ${user.cwd} with Node.js ${execFileSync("node", ["--version"], user)}`);
});
after(() => process.env.KEEP || rmSync(root, { recursive: true }));

function run([program, ...args], env) {
  execFileSync(program, args, { ...user, env: { ...user.env, ...env }, stdio: "inherit" });
}

test("make serve shows an election and the guide", () =>
  withServer(
    (port) => ["make", "serve", `PORT=${port}`],
    user,
    async (url) => {
      assert.match(await (await fetch(`${url}guide`)).text(), /<leader-election/);
      run(["node_modules/.bin/playwright", "test", "--config=tests", "--project=app", "journeys", "--grep=failover"], {
        APP_URL: url,
      });
    },
  ));

test("make test passes, and leaves the served site alone", () => {
  run(["make", "test"]);
  assert.ok(existsSync(join(user.cwd, "target/served/guide/index.html")));
});
