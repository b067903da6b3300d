// The <leader-election> element on different kinds of sites. The tests for mdBook and MkDocs use each example's own files
// without the generator. tests/packaging/sites.spec.mjs runs the real generators.
import { readFileSync, symlinkSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { findProgram } from "../../scripts/find-program.mjs";
import { ElementHost } from "./pages/embed.mjs";
import { envWithCli } from "./support/cli.mjs";
import { EXAMPLES, SPLIT_VOTE, THREE_NODES, TYPO, copyExample } from "./support/sites.mjs";
import { expectFailure, expectSuccess, run, test, writeFiles } from "./support/sites.mjs";
import { BUILD, expect } from "./support/test.mjs";

const HEAD = '<!doctype html><meta charset="utf-8"><title>Host</title><link rel="icon" href="data:,">';
const readExample = (path) => readFileSync(join(EXAMPLES, path), "utf8");

/** Creates a site that has `files`, and the app in its conclave/ directory. */
function createSite(files) {
  const directory = test.info().outputPath("site");
  writeFiles(directory, files);
  symlinkSync(BUILD, join(directory, "conclave"));
  return directory;
}

/** Serves the app as a package CDN does: to any origin, and with HTML as plain text. */
async function serveAsCdn(appUrl) {
  const server = createServer(async (request, response) => {
    const answer = await fetch(appUrl + request.url.slice(1));
    response.writeHead(answer.status, {
      "content-type": answer.headers.get("content-type").replace("text/html", "text/plain"),
      "access-control-allow-origin": "*",
      "x-content-type-options": "nosniff",
    });
    response.end(Buffer.from(await answer.arrayBuffer()));
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  const close = () => new Promise((done) => server.close(done).closeAllConnections());
  return { url: `http://127.0.0.1:${server.address().port}/`, close };
}

test("the built embed.js is at most 16 KiB with gzip, and self-contained", () => {
  const file = join(BUILD, "embed.js");
  expect(readFileSync(file, "utf8")).not.toMatch(/\b(import|require|eval|innerHTML|localStorage)\b/);
  expect(gzipSync(readFileSync(file)).length).toBeLessThanOrEqual(16 * 1024);
});

test("as a module, the element finds the player and runs a linked or inline scenario", async ({ page, serveSite }) => {
  const site = createSite({
    "blog/failover.yaml": "title: From a file\nalgorithm: bully\nnodes: 3\n",
    "blog/post.html": `${HEAD}<script type="module" src="../conclave/embed.js"></script>
      <leader-election src="failover.yaml"></leader-election><div style="height:3000px"></div>
      <leader-election><pre>\ntitle: Written &amp; read\nalgorithm: raft\nnodes: 4\n</pre></leader-election>`,
  });
  const host = new ElementHost(page);
  const inline = host.element(1);
  await page.goto(`${await serveSite(site, { base: "/app/" })}blog/post.html`);
  await host.expectRuns([
    ["From a file", 3],
    ["Written & read", 4],
  ]);
  await expect(host.element(0).frame).toBeVisible();
  await expect(inline.frame).toBeVisible();

  await test.step("a moved element keeps its scenario", async () => {
    await inline.root.evaluate((element) => document.body.append(element));
    await expect(inline.player.title).toHaveText("Written & read");
  });

  await test.step("assigning to `load`, as React and Vue do, sets the attribute and keeps the method", async () => {
    const assigned = await page.evaluate(() => {
      const element = Object.assign(document.createElement("leader-election"), { load: "click" });
      return [element.getAttribute("load"), typeof element.load];
    });
    expect(assigned).toEqual(["click", "function"]);
  });
});

test("the element works from a CDN that serves HTML as plain text", async ({ page, context, appUrl, serveSite }) => {
  const cdn = await serveAsCdn(appUrl);
  try {
    const site = createSite({
      "index.html": `${HEAD}<script src="${cdn.url}embed.js" defer></script>
        <leader-election scenario="raft-split-vote"></leader-election>`,
    });
    await page.goto(await serveSite(site));
    const { player } = new ElementHost(page).element();
    await expect(player.status).toContainText("N1, N2, N3, N4 and N5 split the vote");
    const [app] = await Promise.all([context.waitForEvent("page"), player.openLink.click()]);
    await expect(app.getByRole("heading", { name: /Split vote in term/ })).toBeVisible();
  } finally {
    await Promise.all(context.pages().map((page) => page.goto("about:blank")));
    await cdn.close();
  }
});

test("an element from another origin has its own width, and requests nothing that needs CORS", async ({
  page,
  appUrl,
  serveSite,
}) => {
  const site = createSite({
    "index.html": `${HEAD}<script src="${appUrl}embed.js" defer></script>
      <leader-election scenario="raft-split-vote" height="480" style="width:320px"></leader-election>`,
  });
  const fetched = [];
  page.on(
    "request",
    (request) =>
      request.resourceType() === "fetch" && request.frame() === page.mainFrame() && fetched.push(request.url()),
  );
  await page.goto(await serveSite(site));
  const { root, player } = new ElementHost(page).element();
  await expect(player.status).toContainText("split the vote");
  expect(await root.boundingBox()).toMatchObject({ width: 320, height: 480 });
  expect(fetched).toEqual([]);
});

test("the mdBook example's preprocessor and script run its chapter in the reader's theme", async ({
  page,
  serveSite,
}) => {
  const config = readExample("mdbook/book.toml");
  const [program, ...args] = config.match(/^command = "(.+)"$/m)[1].split(" ");
  const [script] = JSON.parse(config.match(/^additional-js = (.+)$/m)[1]);
  const path = "part/split_vote.md";
  const content = readExample("mdbook/src/split_vote.md");
  const input = JSON.stringify([
    { root: "/", config: { book: { src: "src" } }, renderer: "html", mdbook_version: "0.4.52" },
    { sections: [{ Chapter: { name: "A split vote", content, path, source_path: path, sub_items: [] } }] },
  ]);
  const book = JSON.parse(expectSuccess(run(program, args, { input, env: envWithCli() })));
  const site = createSite({
    [script]: readExample(`mdbook/${script}`),
    "part/split_vote.html": `${HEAD}<script>const path_to_root = "../";</script>
      ${book.sections[0].Chapter.content}<script src="../${script}"></script>`,
  });
  const host = new ElementHost(page);
  await page.goto(`${await serveSite(site, { base: "/book/" })}part/split_vote.html`);
  await host.expectRuns(SPLIT_VOTE);
  for (const theme of ["dark", "light"]) {
    await page.evaluate((theme) => (document.documentElement.style.colorScheme = theme), theme);
    await host.element().player.expectTheme(theme);
  }
});

/** Stand-ins for the classes that the fence imports. tests/packaging/sites.spec.mjs uses the real packages. */
const PYTHON_PACKAGES = {
  "markdown/__init__.py": "",
  "markdown/extensions.py": "class Extension: pass",
  "markdown/preprocessors.py": "class Preprocessor: pass",
  "markdown/postprocessors.py": "class Postprocessor: pass",
  "pymdownx/__init__.py": "",
  "pymdownx/superfences.py": "class SuperFencesException(Exception): pass",
};

/** Calls the fence's preprocessor, validator and formatter as MkDocs does, for the page on standard input. */
const CALL_FENCE = String.raw`
import pkgutil, re, sys
import conclave_fence
from types import SimpleNamespace as Object
markdown = sys.stdin.read()
prepared = "\n".join(conclave_fence.OpeningFences().run(markdown.split("\n")))
opening, source = re.search('.{3}conclave opening="(.*)"\n((?s:.*?))\n${"```"}', prepared).groups()
page = Object(url="split-vote/", src_uri="split-vote.md", content_string=markdown)
md = Object(treeprocessors={"relpath": Object(file=page, config=Object(docs_dir="docs"))}, preprocessors=["conclave"])
options = {}
conclave_fence.validator("conclave", {"opening": opening}, options, {}, md)
print(pkgutil.resolve_name(sys.argv[1])(source, "conclave", "conclave", options, md))`;

test("the MkDocs example's fence and scripts run its page in the reader's theme", async ({ page, serveSite }) => {
  test.skip(!findProgram("python3"), "python3 is not installed");
  const config = readExample("mkdocs/mkdocs.yml");
  const [, formatter] = config.match(/format: !!python\/name:(\S+)/);
  const scripts = config.split("extra_javascript:")[1].match(/\S+\.js/g);
  const cwd = copyExample("mkdocs", test.info().outputPath(), PYTHON_PACKAGES);
  const format = (input) => run("python3", ["-c", CALL_FENCE, formatter], { cwd, input, env: envWithCli() });
  const block = (scenario) => `\`\`\`conclave\n${scenario}\n\`\`\`\n`;
  expectFailure(format(`# Title\n\n${block(TYPO)}${block(THREE_NODES)}`), /split-vote\.md:5: nods: unknown field/);

  const html = expectSuccess(format(readExample("mkdocs/docs/split-vote.md")));
  const docs = join(cwd, "docs");
  const tags = scripts.map((script) => `<script src="../${script}"></script>`).join("");
  writeFiles(docs, { "split-vote/index.html": HEAD + html + tags });
  symlinkSync(BUILD, join(docs, "conclave"));
  const host = new ElementHost(page);
  const { player, fallbackLink, source } = host.element();
  await page.goto(`${await serveSite(docs, { base: "/docs/" })}split-vote/`);
  await host.expectRuns(SPLIT_VOTE);
  await expect(source).toBeHidden();
  await expect(fallbackLink).toHaveAttribute("href", /^\.\.\/conclave\/#\/play/);
  await page.evaluate(() => (document.body.style.cssText = "color-scheme:dark;background:#1e2129;color:#eee"));
  await player.expectTheme("dark");
});
