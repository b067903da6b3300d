//! Every export tells a scenario's story: its key moment, its captions, and the tokens behind a rejected write.

use crate::limits::output;

const FIGURE: &str = "docs/examples/figure.yaml";
const FIRST_CAPTION: &str = "scheduler-a holds the lease and writes with token 1.";
const LAST_CAPTION: &str = "postgres has seen token 2, so it rejects the write.";

#[test]
fn the_default_still_shows_the_rejection_and_its_caption() {
    for source in [FIGURE.to_owned(), output(&["link", FIGURE], "")] {
        let svg = output(&["export", &source, "--svg"], "");
        let description = svg.lines().find(|line| line.starts_with("<desc>")).expect("alt text");
        assert!(description.contains(LAST_CAPTION) && description.contains("token 1 is lower than 2"), "{description}");
        assert!(svg.contains(&format!(">{LAST_CAPTION}</text>")) && !svg.contains(FIRST_CAPTION));
    }
    assert!(output(&["export", FIGURE, "--svg", "--at=100ms"], "").contains(FIRST_CAPTION));
}

#[test]
fn every_range_has_all_captions() {
    let formats = ["--animated-svg", "--sequence", "--space-time", "--transcript", "--mermaid"];
    let exports = formats.map(|format| output(&["export", FIGURE, format], ""));
    for text in exports.into_iter().chain([output(&["run", FIGURE, "--text"], "")]) {
        let (first, last) = (text.find(FIRST_CAPTION), text.rfind(LAST_CAPTION));
        assert!(first.is_some() && first < last && text.contains("It pauses just before it starts job 2."), "{text}");
    }
}

#[test]
fn diagrams_show_tokens_and_fold_routine_writes() {
    for format in ["--mermaid", "--sequence"] {
        let text = output(&["export", FIGURE, format, "--from=0s", "--to=5.8s"], "");
        for expected in
            ["A fenced write", "Write request (token 2)", "Rejection (highest token 2)", "routine writes and other"]
        {
            assert!(text.contains(expected), "{expected}: {text}");
        }
        assert_eq!(text.matches("Write request (token 1)").count(), 2, "the first one and the stale one: {text}");
    }
    let text = output(&["export", FIGURE, "--mermaid"], "");
    assert!(
        text.contains("Note over Store: 5,746 ms: postgres rejected scheduler-a's write: token 1 is lower than 2.")
    );
    assert!(text.lines().count() < 60, "{text}");
}

#[test]
fn an_animated_figure_holds_a_caption_that_lasts_an_instant() {
    let file = "{ algorithm: raft, nodes: 1, figure: {}, \
        script: [{ at: 1s, caption: This one lasts only a microsecond. }, { after: 1us, caption: Next }] }";
    let svg = output(&["export", "-", "--animated-svg"], file);
    let after = |text: &'_ str, prefix: &str| text.split(prefix).nth(1).expect(prefix).to_owned();
    let number =
        |text: String, unit: char| text.split(unit).next().and_then(|it| it.parse::<f64>().ok()).expect("a number");
    let caption = svg.lines().find(|line| line.contains("microsecond.</text>")).expect("the caption");
    let name = after(caption, "animation-name:").split('"').next().expect("a name").to_owned();
    let percent = number(after(&svg, &format!("@keyframes {name}{{0%{{visibility:visible}}")), '%');
    assert!(number(after(&svg, "animation-duration:"), 's') * percent / 100.0 > 2.0, "{svg}");
}

#[test]
fn captions_and_titles_stay_text() {
    let file = r#"{ algorithm: raft, title: "<i>\"%%{", script: [{ at: 1s, caption: "<b>&;#" }] }"#;
    for format in ["--svg", "--animated-svg", "--sequence", "--space-time", "--mermaid"] {
        let text = output(&["export", "-", format], file);
        let escaped = if format == "--mermaid" { "#60;b#62;#38;#59;#35;" } else { "&lt;b&gt;&amp;;#" };
        assert!(text.contains(escaped) && !text.contains("<b>") && !text.contains("<i>"), "{format}: {text}");
    }
}

#[test]
fn check_lists_each_caption_with_its_state() {
    let list = output(&["check", FIGURE, "--captions"], "");
    let failover =
        list.split("\n\n").find(|part| part.contains("scheduler-b takes over with token 2.")).expect("a caption");
    assert!(failover.contains("scheduler-a: paused") && failover.contains("scheduler-b: leader"), "{list}");
}
