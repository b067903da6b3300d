//! The `mdbook` subcommand, driven through mdBook's preprocessor protocol.
#![allow(clippy::disallowed_methods, reason = "runs the CLI")]

use crate::run_check_link::cli;
use serde_json::{Value, json};

const CHAPTER: &str = "# A crash\n\nSee:\n```conclave\nalgorithm: raft\n\ntitle: <A> crash\nscript:\n  - { at: 2s, crash: leader }\n```\nDone.\n";

fn preprocessor_input(path: &str, markdown: &str) -> String {
    let chapter =
        json!({ "Chapter": { "name": "A", "content": markdown, "path": path, "source_path": path, "sub_items": [] } });
    let config = json!({ "book": { "src": "text" }, "preprocessor": { "conclave": {} } });
    json!([{ "root": "/", "config": config, "renderer": "html", "mdbook_version": "0.4.52" },
           { "sections": ["Separator", { "Chapter": { "name": "Draft", "content": "", "path": null, "sub_items": [chapter] } }] }])
    .to_string()
}

#[test]
fn only_the_html_renderer_is_supported() {
    assert!(cli(&["mdbook", "supports", "html"], "").status.success());
    assert!(!cli(&["mdbook", "supports", "markdown"], "").status.success());
}

#[test]
fn fenced_scenario_becomes_an_embed_with_an_image_and_its_source() {
    let output = cli(&["mdbook"], &preprocessor_input("part/a.md", CHAPTER));
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let book: Value = serde_json::from_slice(&output.stdout).expect("a book");
    let content =
        book["sections"][1]["Chapter"]["sub_items"][0]["Chapter"]["content"].as_str().expect("the chapter content");
    assert!(content.starts_with("# A crash\n\nSee:\n\n<leader-election link=\"#/play/raft?s=1."), "{content}");
    assert!(content.ends_with("</leader-election>\n\nDone.\n"), "{content}");
    assert!(content.contains("<a href=\"../conclave/#/play/raft?s=1."));
    assert!(content.contains("<img alt=\"&lt;A&gt; crash\" src=\"data:image/svg+xml,%3Csvg"));
    assert!(content.contains("<pre><code>algorithm: raft&#10;&#10;title: &lt;A&gt; crash&#10;"));
    let element =
        &content[content.find("<leader").expect("an opening tag")..content.find("</leader").expect("a closing tag")];
    assert!(!element.contains("\n\n"), "an empty line would end the HTML");
}

#[test]
fn invalid_block_fails_the_build_with_file_and_line() {
    let chapter = CHAPTER.replace("crash: leader", "write: x");
    let output = cli(&["mdbook"], &preprocessor_input("a.md", &chapter));
    assert_eq!(output.status.code(), Some(2));
    assert!(output.stdout.is_empty());
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(stderr.starts_with("text/a.md:9: script[0].write: unknown action \"write\"; did you mean"), "{stderr}");
    assert_eq!(cli(&["mdbook"], "").status.code(), Some(2));
}
