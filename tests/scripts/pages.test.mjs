// The parts of the static page generator that need no build. tests/browser/static_pages.spec.mjs checks its output.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Figures } from "../../scripts/pages/figures.mjs";
import { guideSections, parseGuide } from "../../scripts/pages/guide-source.mjs";
import { guidePage } from "../../scripts/pages/guide.mjs";
import { linked, markup } from "../../scripts/pages/html.mjs";
import { pageOptions } from "../../scripts/pages/index.mjs";

const FRONT_MATTER = "---\ntitle: Title\ndescription: About\n---\n";

/** Renders a guide with an engine that gives the same answer to every code block. */
async function render(markdown, answer) {
  const figures = new Figures({ ask: async () => answer });
  return (await guidePage(parseGuide(FRONT_MATTER + markdown, "guide/xx.md")).body({ figures })).markup;
}

test("text is escaped, and only HTTPS links in content become markup", () => {
  assert.equal(
    markup`<p title="${'"><b>'}">${["a&b", false, markup`<br>`]}</p>`.markup,
    '<p title="&#34;&#62;&#60;b&#62;">a&#38;b<br></p>',
  );
  assert.equal(
    linked('[x] [<i>](https://a.example/?q="1") [y](javascript:z)').markup,
    '[x] <a href="https://a.example/?q=&#34;1&#34;">&#60;i&#62;</a> [y](javascript:z)',
  );
});

test("headings get unique anchors, and other code blocks stay code", async () => {
  const html = await render("## Is it *dead*?\n\n## Is it dead?\n\n```conclave-cli\nrun\n```\n");
  assert.match(html, /<h2 id="is-it-dead">Is it <em>dead<\/em>\?<\/h2>\s*<h2 id="is-it-dead-1">/);
  assert.match(html, /<pre><code class="language-conclave-cli">run/);
});

test("an inline mark stays with its term, and is left out of the search text", async () => {
  const html = await render("A **process pause** ![](../assets/marks/paused.svg), then more.");
  const image = '<img src="../marks/paused.svg" alt="">';
  assert.ok(html.includes(`A <span class="marked"><strong>process pause</strong> ${image},</span> then`), html);
  const text = guideSections("en").map((section) => section.text);
  assert.match(text.join("\n"), /sends B a heartbeat at regular intervals, and each one refills B's timer\. /);
});

test("a mistake in the guide is reported with its line", async () => {
  const markdown = "\n# Title\n\n```conclave\nalgorithm: raft\nnodez: 3\n```\n";
  const problems = [{ line: 2, path: "nodez", message: "unknown field" }];
  await assert.rejects(render(markdown, { value: null, problems }), {
    message: "guide/xx.md:10: nodez: unknown field",
  });
  const figure = { isFigure: true, attributes: [["recording", "1.x"]], stills: [], html: "<div></div>" };
  assert.match(await render(markdown, { value: figure, problems: [] }), /<\/h1>\s*<div><\/div>/);
  await assert.rejects(render(markdown, { value: figure, problems }), /xx\.md:10: nodez/, "warnings fail too");
  for (const [flaw, message] of [
    [{ isFigure: false }, /xx\.md:8: .*"figure"/],
    [{ attributes: [] }, /xx\.md:8: the figure can't be recorded/],
  ]) {
    await assert.rejects(render(markdown, { value: { ...figure, ...flaw }, problems: [] }), message);
  }
  assert.throws(() => parseGuide("# Title\n", "guide/xx.md"), /xx\.md:1: the front matter needs a title/);
});

test("the build options are validated", () => {
  assert.deepEqual(pageOptions({ CONCLAVE_URL: "" }), { pages: "all" });
  assert.equal(pageOptions({ CONCLAVE_URL: "https://Example.org/a b" }).publicUrl, "https://example.org/a%20b/");
  for (const url of ["example.org", "/conclave/", "ftp://example.org/", "https://example.org/#/play"]) {
    assert.throws(() => pageOptions({ CONCLAVE_URL: url }), /CONCLAVE_URL must be/);
  }
  assert.throws(() => pageOptions({ CONCLAVE_PAGES: "some" }), /CONCLAVE_PAGES must be all, guide or none/);
});
