// The parts of `make serve`: the watcher, the steps that an edit repeats, replacing the site, and the server.
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { readFileSync, renameSync } from "node:fs";
import { get } from "node:http";
import { join, relative } from "node:path";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { gunzipSync } from "node:zlib";
import { findInOtherSite } from "../../scripts/dev/program.mjs";
import { listFiles, replaceSite } from "../../scripts/dev/replace-site.mjs";
import { Task } from "../../scripts/dev/task.mjs";
import { affectedSteps, watchSources } from "../../scripts/dev/watcher.mjs";
import { serve } from "../../scripts/static_server.mjs";
import { temporaryFolder, write } from "./temporary_folder.mjs";

async function serveFiles(t, files, options) {
  const folder = temporaryFolder(t, files);
  const server = await serve(folder, options);
  t.after(server.close);
  return { folder, url: server.url };
}

test("the watcher sees every save of an editor that saves by renaming", { timeout: 60_000 }, async (t) => {
  const paths = ["style/tokens.css", "index.html"];
  const root = temporaryFolder(t, Object.fromEntries(paths.map((path) => [path, ""])));
  const edits = new EventEmitter();
  const watcher = await watchSources((path) => edits.emit(path), root);
  t.after(() => watcher.close());
  for (const path of paths) {
    for (const text of ["a", "bb", "ccc", "dddd"]) {
      const seen = once(edits, path);
      write(root, { [`${path}.tmp`]: text });
      renameSync(join(root, `${path}.tmp`), join(root, path));
      await seen;
      // The watcher reports saves in quick succession as one.
      await sleep(200);
    }
  }
});

test("an edit repeats only the steps that it affects", () => {
  const expected = {
    "src/ui/features/stage/mod.rs": ["program"],
    "crates/engine/src/lib.rs": ["program"],
    "style/header.css": ["app", "pages"],
    "style/tokens.css": ["app", "pages", "program"],
    "locales/de/stage.ftl": ["app", "pages"],
    "docs/protocols/raft.md": ["app", "pages"],
    "guide/en.md": ["pages"],
    "assets/custom/editor.js": ["modules"],
    "src/js/embed/element.js": ["app", "pages"],
    "src/js/site_search/ranking.js": ["modules", "pages"],
    "scripts/.wasm-tool/src/meter.rs": ["program", "modules"],
    "docs/cli.md": [],
    "src/cli/main.rs": [],
    "crates/engine/tests/sim/main.rs": [],
    "style/.header.css.swp": [],
    "style/header.css~": [],
    "style/sedA1b2C3": [],
  };
  for (const [path, steps] of Object.entries(expected)) assert.deepEqual(affectedSteps(path), steps, path);
});

test("edits during a build cause one more build, even if that build fails", async () => {
  const errors = [];
  let runs = 0;
  const task = new Task(
    async () => {
      if (++runs > 1) return;
      task.request();
      task.request();
      throw new Error("broken");
    },
    (error) => errors.push(error.message),
  );
  await task.request();
  assert.deepEqual({ runs, errors }, { runs: 2, errors: ["broken"] });
});

test("a new build drops the old build's files, and keeps the pages that were added later", (t) => {
  const root = temporaryFolder(t, { "site/leftover.txt": "", "next/index.html": "1", "next/app-1.css": "" });
  const [site, next] = [join(root, "site"), join(root, "next")];
  const built = replaceSite(site, next, undefined);
  write(site, { "guide/index.html": "guide" });
  write(next, { "index.html": "2", "app-2.css": "" });
  replaceSite(site, next, built);
  assert.deepEqual(listFiles(site).sort(), ["app-2.css", "guide/index.html", "index.html"]);
  assert.equal(readFileSync(join(site, "index.html"), "utf8"), "2");
});

test("the server compresses the current version of a file, for clients that accept gzip", async (t) => {
  const { folder, url } = await serveFiles(t, { "app.wasm": "old", "font.woff2": "font" });
  const download = async (path, encodings) => {
    const [response] = await once(get(url + path, { headers: { "accept-encoding": encodings } }), "response");
    const body = await buffer(response);
    return response.headers["content-encoding"] === "gzip" ? `gzip ${gunzipSync(body)}` : String(body);
  };
  assert.equal(await download("app.wasm", "gzip, deflate, br"), "gzip old");
  write(folder, { "app.wasm": "new" });
  assert.equal(await download("app.wasm", "br;q=1.0, gzip;q=0.8"), "gzip new");
  assert.equal(await download("app.wasm", "identity"), "new");
  assert.equal(await download("app.wasm", "gzip;q=0"), "new");
  assert.equal(await download("font.woff2", "gzip"), "font");
});

test("a request waits for a page that is still being built", async (t) => {
  let checks = 0;
  const isIncomplete = () => {
    if (++checks === 2) write(folder, { "guide/index.html": "guide" });
    return checks < 3;
  };
  const { folder, url } = await serveFiles(t, {}, { isIncomplete });
  assert.equal(await (await fetch(`${url}guide/`)).text(), "guide");
  assert.equal((await fetch(`${url}missing/`)).status, 404);
});

test("the server accepts any spelling of its folder, and serves nothing outside it", async (t) => {
  const root = temporaryFolder(t, { "site/index.html": "home", "site-private/notes.txt": "private" });
  for (const folder of [`${root}/site/`, `${root}/site/.`, relative(".", `${root}/site`)]) {
    const { url, close } = await serve(folder);
    t.after(close);
    assert.equal(await (await fetch(url)).text(), "home", folder);
    assert.equal((await fetch(`${url}..%2Fsite-private/notes.txt`)).status, 404);
  }
});

test(
  "a folder's URL gets its trailing slash, even while other pages are being built",
  { timeout: 60_000 },
  async (t) => {
    const { url } = await serveFiles(t, { "de/guide/index.html": "guide" }, { base: "/a/", isIncomplete: () => true });
    const response = await fetch(`${url}de/guide?x=1`);
    assert.deepEqual([response.url, await response.text()], [`${url}de/guide/?x=1`, "guide"]);
  },
);

test("a site reuses another site's program only if it is the same one, and complete", (t) => {
  const root = temporaryFolder(t, { "served.programs/a/a.js": "", "served.programs/b.new/b.js": "", built: "" });
  const find = (folder) => findInOtherSite(join(root, folder));
  assert.equal(find("tested.programs/a"), join(root, "served.programs/a"));
  assert.equal(find("tested.programs/b"), undefined);
  assert.equal(find("missing/tested.programs/a"), undefined);
});
