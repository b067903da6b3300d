"""Turns conclave code blocks in MkDocs and Zensical into simulations.

mkdocs.yml lists this module as a Markdown extension, and registers `simulation` and `validator` as a custom fence.
It needs pymdown-extensions 10 or later.
"""

import html
import logging
import re
import subprocess
import sys
from pathlib import Path
from urllib.parse import quote, unquote

from markdown.extensions import Extension
from markdown.postprocessors import Postprocessor
from markdown.preprocessors import Preprocessor
from pymdownx.superfences import SuperFencesException

try:
    from mkdocs.exceptions import PluginError
except ImportError:
    PluginError = Exception

# The URL of the Conclave web app, either absolute or relative to the site root. It is ignored if only the script is there.
SITE = "conclave/"
NPM_PROGRAM = Path(__file__).parent / "node_modules/conclave/npm/conclave.mjs"
COMMAND = ["node", str(NPM_PROGRAM)] if NPM_PROGRAM.exists() else ["conclave-cli"]
# `mkdocs build --strict` counts the warnings of the loggers below "mkdocs".
LOG = logging.getLogger("mkdocs.plugins.conclave")

# A fence's indentation and quote markers, the fence itself, and the text that follows it.
FENCE = re.compile(r"([ \t>]*)(`{3,}(?=[^`]*$)|~{3,})(.*)")

INSTALL_HINT = (
    "Install Conclave's npm package next to mkdocs.yml, or conclave-cli with `cargo install --git <repository URL>`. "
    "The packages with that name on crates.io and PyPI are unrelated projects."
)


class BlockError(SuperFencesException, PluginError):
    """SuperFences ignores every other type of exception, and MkDocs prints a PluginError without a traceback."""


class OpeningFences(Preprocessor):
    """SuperFences passes on only options in its own syntax, so this packs a block's whole first line into one of those."""

    def run(self, lines):
        result, open_fence = [], None
        for line in lines:
            match = FENCE.fullmatch(line.rstrip())
            prefix, fence, info = match.groups() if match else ("", "", "")
            if open_fence:
                if fence.startswith(open_fence) and not info:
                    open_fence = None
            elif fence:
                open_fence = fence
                if re.match(r"\s*conclave(?![\w-])", info):
                    line = f'{prefix}{fence}conclave opening="{quote(fence + info)}"'
            result.append(line)
        return result


class RestoreFences(Postprocessor):
    """Undoes `OpeningFences` where a fence turned out to be text, as in an indented code block."""

    def run(self, text):
        packed = r'[`~]+conclave opening=(?:"|&quot;)([^"&]*)(?:"|&quot;)'
        return re.sub(packed, lambda match: html.escape(unquote(match[1])), text)


class ConclaveExtension(Extension):
    def extendMarkdown(self, md):
        # After Snippets (32) has included its files, and before SuperFences (25, or 31.05 with preserve_tabs).
        md.preprocessors.register(OpeningFences(md), "conclave", 31.5)
        md.postprocessors.register(RestoreFences(md), "conclave", 0)


def makeExtension(**kwargs):
    return ConclaveExtension(**kwargs)


def validator(language, inputs, options, attrs, md):
    """Hands the options that SuperFences has parsed to `simulation`."""
    options.update(inputs)
    return True


def simulation(source, language, css_class, options, md, **_):
    try:
        if "conclave" not in md.preprocessors:
            raise BlockError("Add `- conclave_fence` to markdown_extensions in mkdocs.yml.")
        return render(source, unquote(options.get("opening", "```conclave")), md)
    except BlockError:
        # Zensical would bury the message in two tracebacks.
        sys.tracebacklimit = 0
        raise
    except Exception as error:
        raise BlockError(f"conclave_fence.py could not render a block: {error!r}") from error


def render(source, opening, md):
    docs, path, markdown, depth = current_page(md)
    site = site_url(docs, depth)
    fence_line = find_fence_line(markdown, opening, source)
    # If the block came from a snippet or a macro, count lines from the start of the block.
    name = path if fence_line else f"{path} (included block)"
    options = opening.partition("conclave")[2]
    arguments = ["html", "-", f"--site={site}", f"--options={options}", f"--name={name}", f"--above={fence_line}"]
    try:
        result = subprocess.run([*COMMAND, *arguments], input=source, capture_output=True, encoding="utf-8")
    except OSError as error:
        raise BlockError(f"Could not run {COMMAND[0]}: {error}. {INSTALL_HINT}") from error
    if result.returncode:
        raise BlockError(result.stderr.strip())
    for warning in result.stderr.splitlines():
        LOG.warning(warning)
    return result.stdout


def site_url(docs: Path, depth: int) -> str:
    """Returns the web app's URL for a page `depth` directories below the site root, or "" if the site doesn't host it."""
    if not SITE or SITE.startswith("/") or "://" in SITE:
        return SITE
    copy = docs / SITE
    has_only_script = (copy / "embed.js").exists() and not (copy / "index.html").exists()
    return "" if has_only_script else "../" * depth + SITE


def current_page(md):
    """Returns the docs directory, the page's path, its Markdown, and how far below the site root its links' base is."""
    if "relpath" in md.treeprocessors:
        file = md.treeprocessors["relpath"].file
        docs = Path(md.treeprocessors["relpath"].config.docs_dir)
        return docs, file.src_uri, file.content_string, file.url.removeprefix("./").count("/")
    # Zensical resolves the links in raw HTML against the Markdown file.
    context = md.preprocessors["rendering_context"]
    docs = Path(context.config["root_dir"], context.config["docs_dir"])
    path = context.page.path
    return docs, path, (docs / path).read_text(encoding="utf-8"), path.count("/")


def find_fence_line(markdown, opening, source):
    """Returns the line number of the opening fence of the block that contains `source`, or 0 if there is none."""
    lines = normalize(markdown)
    block = normalize("\n".join(filter(None, [opening, source, re.search("`+|~+", opening)[0]])))
    return next((index + 1 for index in range(len(lines)) if lines[index : index + len(block)] == block), 0)


def normalize(text):
    """Splits text into lines without the indentation and quote markers that admonitions, tabs and lists add."""
    return [" ".join(line.lstrip(" \t>").split()) for line in text.split("\n")]
