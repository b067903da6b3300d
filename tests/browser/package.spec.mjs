// The npm package and the static site archive. The tests for Docusaurus, Astro and Vite use each example's own files
// without the generator. tests/packaging/sites.spec.mjs runs the real generators.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import { buildSync } from "esbuild";
import { debugCli } from "../../scripts/cargo.mjs";
import { ElementHost } from "./pages/embed.mjs";
import { envWithCli } from "./support/cli.mjs";
import { THREE_NODES, TYPO, copyExample, expectFailure, expectSuccess } from "./support/sites.mjs";
import { installPackage, run, test, writeFiles } from "./support/sites.mjs";
import { BUILD, ROOT, expect } from "./support/test.mjs";

// One worker runs the whole file, so the package is packed and installed once.
test.describe.configure({ mode: "default" });

let directory, program, archive;

test.beforeAll(() => {
  test.setTimeout(180_000);
  directory = mkdtempSync(join(tmpdir(), "conclave-"));
  ({ program, archive } = installPackage(directory));
});
test.afterAll(() => rmSync(directory, { recursive: true, force: true }));

const read = (...path) => readFileSync(join(...path), "utf8");
const resolveExport = (name) => createRequire(join(directory, "package.json")).resolve(name);

/** Runs the `conclave copy` command from an example's build script, and returns the directory that it fills. */
function copyApp(project) {
  const [, target] = JSON.parse(read(project, "package.json")).scripts.build.match(/^conclave copy (\S+) &&/);
  expectSuccess(run(program, ["copy", target], { cwd: project }));
  return target;
}

/** Bundles a project's module with the installed package, and returns the code. */
function bundle(project, entry, options) {
  const common = { absWorkingDir: project, entryPoints: [entry], bundle: true, format: "esm", write: false };
  return buildSync({ ...common, ...options }).outputFiles[0].text;
}

/** Applies a configured remark plugin to the conclave block in `markdown`, and returns the element that replaces it. */
function transform([plugin, options], markdown, file = {}) {
  const [, before, meta, value] = markdown.match(/^([^]*?)```conclave(.*)\n([^]*?)\n```/);
  const position = { start: { line: before.split("\n").length } };
  const tree = { children: [{ type: "code", lang: "conclave", meta, value, position }] };
  const fail = (reason) => {
    throw new Error(reason);
  };
  plugin(options)(tree, { path: "docs/a.md", value: markdown, fail, ...file });
  return tree.children[0].data;
}

const block = (scenario, options = "") => `\`\`\`conclave ${options}\n${scenario}\n\`\`\`\n`;

test("the archive has the app and no Markdown files, which site generators would turn into pages", () => {
  const files = expectSuccess(run("tar", ["-tzf", archive])).split("\n");
  expect(files).toContain("conclave/index.html");
  expect(files.filter((file) => file.endsWith(".md"))).toEqual([]);
});

test("the package has the schema, the generators' files and the docs, and no install scripts", () => {
  const schema = expectSuccess(run("conclave-cli", ["schema"], { env: envWithCli() }));
  expect(JSON.parse(read(resolveExport("conclave/scenario.schema.json")))).toEqual(JSON.parse(schema));
  expect(JSON.parse(read(resolveExport("conclave/package.json"))).scripts).toBeUndefined();
  for (const file of ["mdbook/conclave.js", "mkdocs/conclave_fence.py", "sphinx/conclave_sphinx.py"]) {
    expect(read(directory, "node_modules/conclave/examples/embed", file)).toBe(read(ROOT, "examples/embed", file));
  }
  const root = join(directory, "node_modules/conclave");
  for (const page of ["README.md", "docs/embedding.md", "docs/site-generators.md"]) {
    const links = read(root, page).match(/(?<=\]\()[^#:)]+(?=[#)])/g);
    expect(
      links.filter((link) => !existsSync(join(root, page, "..", link))),
      page,
    ).toEqual([]);
  }
});

test("conclave serves the app", async ({ page }) => {
  const server = spawn(program, ["--port", "0"], { cwd: directory, stdio: ["ignore", "pipe", "inherit"] });
  try {
    const output = createInterface({ input: server.stdout });
    let url;
    for await (const line of output) if ((url = line.match(/http:\S+/)?.[0])) break;
    await page.goto(`${url}#/play/raft?t=2s`);
    await expect(page.getByRole("heading", { name: /^N\d is the leader in term/ })).toBeVisible();
    await page.goto("about:blank");
  } finally {
    if (server.kill()) await once(server, "exit");
  }
});

test("conclave check prints only errors", () => {
  expect(run(program, ["check", "-"], { input: THREE_NODES })).toMatchObject({ status: 0, log: "" });
  expectFailure(run(program, ["check", "-"], { input: TYPO }), /-:2: nods: unknown field/);
  const several = run(program, ["check", "missing.yaml", "raft-split-vote", "-"], { input: TYPO });
  expectFailure(several, /^missing\.yaml: no such file.*\n-:2: nods: .*\n$/);
});

test("conclave check and run go through the blocks of a Markdown page", () => {
  const wrong = "algorithm: standby\nscript:\n  - { at: 1s, resume: 1, caption: Back }";
  writeFiles(directory, { "post.md": `# Post\n\n${block(THREE_NODES)}\n${block(wrong)}` });
  const check = run(program, ["check", "post.md"], { cwd: directory });
  expect(check).toMatchObject({ status: 0, log: expect.stringMatching(/^post\.md:11: .*"resume" has no effect.*\n$/) });
  const report = expectSuccess(run(program, ["run", "post.md", "--text"], { cwd: directory }));
  expect(report).toMatch(/^== post\.md:3\nRaft[^]*\n== post\.md:8\nPrimary and standby[^]*Back/);
  const choices = "algorithm: raft\nfigure: { choices: { options: [{ label: a }, { label: b, nodes: 4 }] } }";
  writeFiles(directory, { "post.md": block(THREE_NODES) + block(choices) });
  const choose = (label) => run(program, ["run", "post.md", "--text", "--choice", label], { cwd: directory });
  expect(choose("b")).toMatchObject({ status: 0, log: expect.stringMatching(/^== post\.md:5\nRaft, 4 nodes/) });
  expectFailure(choose("c"), /^post\.md: no figure has the option "c"\n$/);
});

test("conclave hugo --watch renders a block again after an edit of its indentation", async () => {
  const cwd = join(directory, "watched");
  const page = (indent) => block(`algorithm: raft\nsettings:\n${indent}pre_vote: true`);
  const stored = () => Object.values(JSON.parse(read(cwd, "data/conclave.json"))).flat();
  writeFiles(cwd, { "content/a.md": page("  ") });
  const watcher = spawn(program, ["hugo", "content", "--watch"], { cwd, stdio: "ignore" });
  try {
    await expect(() => expect(stored()).toMatchObject([{ indents: "0,0,2,", warnings: [] }])).toPass();
    writeFiles(cwd, { "content/a.md": page("") });
    await expect(() => expect(stored()).toMatchObject([{ errors: [expect.stringContaining("a.md:4")] }])).toPass();
  } finally {
    if (watcher.kill()) await once(watcher, "exit");
  }
});

test("conclave copy switches between the script alone and the whole app", () => {
  const cwd = copyExample("vite", directory);
  const copied = (...flags) => {
    expectSuccess(run(program, ["copy", "public/conclave", ...flags], { cwd }));
    return readdirSync(join(cwd, "public/conclave"));
  };
  expect(copied("--script-only")).toEqual(["embed.js"]);
  expect(copied()).toContain("index.html");
  expect(copied("--script-only")).toEqual(["embed.js"]);
  writeFiles(cwd, { "public/conclave/embed.js": "mine" });
  expectFailure(run(program, ["copy", "public/conclave", "--script-only"], { cwd }), /already contains embed\.js/);
});

test("conclave link, export and run print the same as the CLI, and name what only the CLI can do", () => {
  const input = "algorithm: lease\nuntil: 2s\nscript: [{ at: 1s, caption: Calm }]\nfigure: {}";
  for (const args of [
    ["link", "-", "--base", "https://docs.example/conclave/"],
    ["export", "-", "--svg"],
    ["export", "raft-split-vote", "--svg", "--at", "1s", "--theme", "dark", "--phone"],
    ["export", "-", "--animated-svg"],
    ["run", "-", "--text"],
    ["check", "-", "--captions"],
  ]) {
    const expected = expectSuccess(run("conclave-cli", args, { input, env: envWithCli() }));
    expect(expectSuccess(run(program, args, { input })), args.join(" ")).toBe(expected);
  }
  expectFailure(run(program, ["export", "-", "--gif", "--width", "400"]), /only SVG images/);
  expectFailure(run(program, ["lab", "-"]), /no "lab" command/);
});

test("conclave check --strict fails on a warning, and export can press the button", () => {
  const mistake = "algorithm: raft\nscript: [{ at: 1s, heal: true }]";
  expect(run(program, ["check", "-", "--strict"], { input: mistake }).status).toBe(1);
  expectSuccess(run(program, ["check", "-", "--strict"], { input: `${mistake} # ignore-warning` }));
  const input = "algorithm: raft\nfigure: { button: { label: Crash, crash: leader, caption: Gone } }";
  expect(run(program, ["export", "-", "--svg"], { input }).log).toContain("add --press");
  expect(expectSuccess(run(program, ["export", "-", "--svg", "--press"], { input }))).toContain(">Gone<");
});

test("two engines run side by side in different languages", async () => {
  const { openEngine } = await import("../../npm/engine.mjs");
  const engines = ["en", "de"].map((language) => openEngine(pathToFileURL(`${BUILD}/`), language));
  try {
    const job = { scenario: THREE_NODES, at: "1s", stills: [{ phone: true }] };
    const [english, german, again] = await Promise.all([...engines, engines[0]].map((engine) => engine.parts(job)));
    expect(english.value).toMatchObject({
      ms: 1000,
      alt: expect.stringContaining("is the leader"),
      stills: [{ width: 375 }],
    });
    expect(german.value.alt).toContain("Knoten");
    expect(again).toEqual(english);
  } finally {
    await Promise.all(engines.map((engine) => engine.close()));
  }
});

/** A figure, a scenario with every field, one with regions, and a file that is no scenario. */
const EXAMPLES_OF_EACH_KIND = ["figure.yaml", "everything.json", "regions.yaml", "exercise.yaml"];

test("conclave html prints the same as the CLI for every algorithm and kind of file", () => {
  test.slow();
  const algorithms = ["raft", "paxos", "zab", "bully", "ring", "lease", "zookeeper", "appointed"];
  const valid = algorithms.map((id) => `algorithm: ${id}`);
  const inputs = [
    ...valid,
    ...EXAMPLES_OF_EACH_KIND.map((name) => read(ROOT, "docs/examples", name)),
    "algorithm: raft\nsettings: { election_timeout: 150ms }",
    Buffer.from(`\ufeff${THREE_NODES}`, "utf16le"),
    TYPO,
    "",
  ];
  const args = ["html", "-", "--site", "/docs/conclave/", "--name", "a.md", "--above", "9", "--options", "lock x"];
  for (const input of inputs) {
    const result = run(program, args, { input });
    if (valid.includes(input)) expectSuccess(result);
    expect(result, String(input).slice(0, 60)).toEqual(run("conclave-cli", args, { input, env: envWithCli() }));
  }
});

test("conclave copy replaces an earlier copy of the app but never the user's files", () => {
  const files = { "public/conclave/conclave-0123456789abcdef_bg.wasm": "old", "public/index.html": "mine" };
  const cwd = copyExample("vite", directory, files);
  expectSuccess(run(program, ["copy", "public/conclave"], { cwd }));
  expect(readdirSync(join(cwd, "public/conclave"))).toEqual(readdirSync(join(ROOT, "dist")));
  expectFailure(run(program, ["copy", "public"], { cwd }), /already contains/);
  expect(read(cwd, "public/index.html")).toBe("mine");
  writeFiles(cwd, { "public/conclave/notes.txt": "mine" });
  expectFailure(run(program, ["copy", "public/conclave"], { cwd }), /already contains notes\.txt/);
  expect(existsSync(join(cwd, "public/conclave/index.html"))).toBe(true);
});

test("the remark plugin turns a code block into an element, and reports an error with its line", async () => {
  const { default: plugin } = await import(pathToFileURL(resolveExport("conclave/remark")));
  const render = (scenario, command, options) =>
    transform([plugin, { site: "/handbook/conclave/", command }], `\n\n\n\n${block(scenario, options)}`);
  const cli = debugCli();
  const scenario = 'title: A "b" & <c>\nalgorithm: raft';
  const { hName, hProperties, hChildren } = render(scenario, cli, "start=1s lock");
  const [link, source] = hChildren;
  expect(hName).toBe("leader-election");
  expect(hProperties.link).toMatch(/^#\/play\/raft\?s=1\./);
  expect(link.properties.href).toMatch(/^\/handbook\/conclave\/#\/play\/raft\?s=1\./);
  expect(hProperties).toMatchObject({ start: "1s", lock: "true", theme: "page" });
  expect(link.children[0].children[1].properties.alt).toMatch(/^A "b" & <c>: /);
  expect(() => render(THREE_NODES, cli, "start=soon")).toThrow(/docs\/a\.md:5: start: invalid value/);
  expect(source.children[0].children[0].value).toBe(`${scenario}\n`);
  expect(() => render(TYPO, cli)).toThrow(/docs\/a\.md:7: nods: unknown field/);
  expect(() => render(TYPO)).toThrow(/docs\/a\.md:7: nods: unknown field/);
  expect(render(THREE_NODES, "no-such-command"), "falls back to the package").toEqual(render(THREE_NODES, cli));
});

test("the Docusaurus example points its script and its code blocks at its copy of the app", async () => {
  const project = copyExample("docusaurus", directory);
  const published = copyApp(project).replace(/^static\//, "");
  writeFiles(project, { "config.mjs": read(project, "docusaurus.config.js") });
  const { default: config } = await import(pathToFileURL(join(project, "config.mjs")));
  const site = `${config.baseUrl}${published}/`;
  expect(config.scripts).toEqual([{ src: `${site}embed.js`, defer: true }]);
  expect(existsSync(join(project, "static", published, "embed.js"))).toBe(true);
  const element = transform(config.presets[0][1].docs.remarkPlugins[0], read(project, "docs/split-vote.md"));
  expect(element.hProperties).toMatchObject({ site, link: expect.stringMatching(/^#\/play\/raft\?s=/) });
});

test("the Astro example points at its copy of the app, and errors count the front matter's lines", async () => {
  const project = copyExample("astro", directory, {
    "astro.mjs": "export const defineConfig = (config) => config; export default () => {};",
  });
  const published = copyApp(project).replace(/^public\//, "");
  const alias = { "astro/config": "./astro.mjs", "@astrojs/mdx": "./astro.mjs" };
  writeFiles(project, { "config.mjs": bundle(project, "astro.config.ts", { alias, external: ["conclave"] }) });
  const { default: config } = await import(pathToFileURL(join(project, "config.mjs")));
  // Astro removes the front matter before it runs remark.
  const render = (page) => {
    const path = join(project, "src/pages", page);
    const body = read(path).replace(/^---\n[^]*?\n---\n+/, "");
    return transform(config.markdown.remarkPlugins[0], body, { path, data: { astro: {} } });
  };
  expect(render("index.md").hProperties.site).toBe(`${config.base}${published}/`);
  writeFiles(project, { "src/pages/typo.md": `---\ntitle: Typo\n---\n\n${block(TYPO)}` });
  expect(() => render("typo.md")).toThrow(/typo\.md:7: nods: unknown field/);
  // Astro also imports the element on the server.
  expectSuccess(run("node", ["--input-type=module", "--eval", 'import "conclave"'], { cwd: project }));
});

test("bundled as in the Vite example, the element finds the player and changes scenario", async ({
  page,
  serveSite,
}) => {
  const project = copyExample("vite", directory);
  copyApp(project);
  writeFiles(project, {
    "public/assets/main.js": bundle(project, "src/main.ts", { minify: true }),
    "public/index.html": read(project, "index.html")
      .replace("%BASE_URL%", "/app/")
      .replace("/src/main.ts", "/app/assets/main.js"),
  });
  const host = new ElementHost(page);
  await page.goto(await serveSite(join(project, "public"), { base: "/app/" }));
  await host.expectRuns([[/split/i, 5]]);
  await page.getByLabel("Scenario").selectOption("raft-stale-leader");
  await host.expectRuns([[/stale leader/i, 5]]);
});
