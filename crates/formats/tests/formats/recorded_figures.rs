//! Recorded figures: their size, their content, and when a figure stays live. The browser tests cover the player.
#![allow(clippy::disallowed_methods, reason = "the test reads the gallery")]

use conclave_output::embed::Block;
use miniz_oxide::deflate::compress_to_vec;
use std::fs;

const FAILOVER: &str = "algorithm: raft\nnodes: 3\nscript:\n  - { when: followed, caption: Calm }\n  \
                        - { at: 2s, crash: leader, caption: '<Oops> {{x}}' }\n  - { when: elected, caption: Recovered }\n";
/// The header and the trailer that gzip adds to compressed data.
const GZIP_OVERHEAD: usize = 18;

const UNINDEXED: &str = " data-search-exclude=\"\" data-pagefind-ignore=\"\"";

/// The HTML, without the marks for search indexes, and the warnings.
fn render(text: &str, options: &str) -> (String, Vec<String>) {
    let (html, warnings) = Block { text, options }.html("/app/").unwrap_or_else(|errors| panic!("{errors:?}"));
    (html.replace(UNINDEXED, ""), warnings.into_iter().map(|warning| warning.message).collect())
}

fn failover(figure: &str) -> String {
    format!("{FAILOVER}figure: {figure}")
}

fn is_recorded(html: &str) -> bool {
    html.contains(" recording=\"1.")
}

/// The contents of the list items.
fn items(html: &str) -> Vec<&str> {
    html.split("<li ").skip(1).filter_map(|item| item.split_once('>')?.1.split("</li>").next()).collect()
}

#[test]
fn every_gallery_figure_is_recorded_in_at_most_16_kib() {
    let gallery = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../assets/figures")).expect("the gallery");
    let files =
        gallery.map(|entry| entry.expect("a file").path()).filter(|path| path.extension() == Some("yaml".as_ref()));
    let mut count = 0;
    for path in files {
        let (html, warnings) = render(&fs::read_to_string(&path).expect("text"), "");
        let size = compress_to_vec(html.as_bytes(), 6).len() + GZIP_OVERHEAD;
        assert!(is_recorded(&html) && warnings.is_empty(), "{path:?}: {warnings:?}");
        assert!(size <= 16 * 1024, "{path:?} takes {size} bytes");
        count += 1;
    }
    assert!(count >= 10);
}

#[test]
fn the_fallback_is_one_still_and_each_caption_once() {
    let (html, _) = render(&failover("{}"), "");
    assert_eq!(items(&html), ["Calm", "&lt;Oops&gt; &#123;&#123;x&#125;&#125;", "Recovered <i>(pictured)</i>"]);
    assert_eq!((html.matches("Recovered").count(), html.matches("role=\"img\"").count()), (1, 1));
    assert!(html.contains(">Leader</text>") && html.contains("fill=\"currentColor\"") && html.contains("fill=\"#"));
    for unsafe_text in ["style=", "<style", "data:", "var(--term", "hidden", "{", "\n\n"] {
        assert!(!html.contains(unsafe_text), "{unsafe_text}");
    }
    assert!(html.contains("<a href=\"/app/#/play/raft?s="));
    let (without_site, _) = Block { text: &failover("{}"), options: "" }.html("").expect("valid");
    assert!(!without_site.contains("<a "));
}

#[test]
fn the_fallback_lists_only_the_captions_that_the_figure_shows() {
    assert_eq!(items(&render(&failover("{}"), "stop=1900ms").0), ["Calm"]);
    assert_eq!(items(&render(&failover("{}"), "start=9s").0), ["Recovered"]);
}

#[test]
fn the_fallback_of_a_button_includes_the_press() {
    let text = "algorithm: raft\nnodes: 3\nscript: [{ when: followed, caption: Calm }]\n\
                figure: { button: { label: Crash it, crash: leader, caption: Gone } }";
    let (html, _) = render(text, "");
    assert_eq!(items(&html), ["Calm", "<b>Crash it:</b> Gone <i>(pictured)</i>"]);
    assert!(html.contains(">Down</text>"), "the still shows the result of the press");
    assert_eq!(items(&render(text, "lock").0), ["Calm"]);
}

#[test]
fn the_fallback_of_choices_has_its_label_once_and_every_caption() {
    let choices = "{ choices: { label: Nodes, options: [{ label: Three }, { label: Two, nodes: 2, script: [{ at: 1s, caption: Pair }] }] } }";
    let (html, _) = render(&failover(choices), "");
    assert!(is_recorded(&html));
    let list = html.split("conclave-captions").nth(1).expect("a list").split('<');
    let texts: Vec<&str> =
        list.filter_map(|tag| Some(tag.split_once('>')?.1.trim()).filter(|it| !it.is_empty())).collect();
    assert_eq!(texts[..3], ["Nodes", "Three", "Calm"]);
    assert_eq!(texts[4..8], ["Recovered", "(pictured)", "Two", "Pair"]);
    assert!(render(&failover(choices), "live").1[0].contains("only the default option"));
}

#[test]
fn options_that_need_the_engine_keep_the_live_figure() {
    for options in ["live", "speed=1/50", "load=click", "lang=de"] {
        let (html, warnings) = render(&failover("{}"), options);
        assert!(!is_recorded(&html) && warnings.is_empty() && items(&html).len() == 3, "{options}");
    }
    for options in ["live=false", "loop autoplay=false controls=none lang=en theme=dark start=e20"] {
        assert!(is_recorded(&render(&failover("{}"), options).0), "{options}");
    }
    assert!(!is_recorded(&render(FAILOVER, "").0), "only figures are recorded");
}

#[test]
fn a_right_to_left_caption_says_so() {
    let (html, _) = render("algorithm: raft\nscript: [{ at: 1s, caption: 'etcd בחר מנהיג חדש!' }]\nfigure: {}", "");
    assert!(html.contains("<li dir=\"rtl\">etcd"));
}

#[test]
fn a_figure_of_steps_tells_each_one_and_stops_at_the_last() {
    let (html, warnings) =
        render(&format!("{}figure: {{}}", include_str!("../../../../docs/examples/split-vote.yaml")), "");
    assert!(is_recorded(&html) && warnings.is_empty(), "{warnings:?}");
    let captions = items(&html);
    assert_eq!((captions.len(), captions[2]), (5, "Step 3: N2 votes for N1."));
}

#[test]
fn without_a_site_every_block_is_recorded_and_keeps_its_live_player() {
    for (text, options) in [(FAILOVER, ""), ("raft-split-vote", ""), (&failover("{}"), "speed=1/50")] {
        let (html, warnings) = Block { text, options }.html("").expect("valid");
        assert!(is_recorded(&html) && !html.contains("<pre") && warnings.is_empty(), "{text}: {warnings:?}");
        let (live_attributes, _) = html.split_once(" live=\"true\"").expect("the element prefers the live player");
        assert!(render(text, options).0.starts_with(live_attributes));
    }
    let (figure, _) = Block { text: &failover("{}"), options: "" }.html("").expect("valid");
    assert!(!figure.contains(" live="));
}

#[test]
fn a_warning_can_be_dismissed_on_its_line() {
    let count = |first: &str| {
        let text = format!("algorithm: raft\nscript:\n{first}\n  - {{ at: 2s, resume: 1 }}");
        render(&text, "").1.len()
    };
    assert_eq!(count("  - { at: 1s, heal: true }"), 2);
    assert_eq!(count("  - { at: 1s, heal: true } # ignore-warning: on purpose"), 1);
    assert_eq!(count("\r  - { at: 1s, heal: true } # ignore-warning"), 1);
    assert_eq!(count("  # ignore-warning\r\n  - { at: 1s, heal: true }"), 1);
    assert_eq!(count("  - { at: 1s, heal: true, caption: \"See # ignore-warning\" }"), 2);
}

mod long {
    use super::*;

    #[test]
    fn without_a_site_a_long_story_is_a_still_with_its_captions_and_a_reason() {
        let text = "algorithm: raft\nscript: [{ at: 1s, caption: Calm }, { at: 10min, crash: leader, caption: Gone }]";
        let (html, warnings) = Block { text, options: "" }.html("").expect("valid");
        assert!(!is_recorded(&html) && html.contains("conclave-still") && items(&html).len() == 2);
        assert!(warnings[0].message.contains("a still with its captions: the story has too many messages"));
    }

    #[test]
    fn a_figure_that_cannot_be_recorded_is_live_with_a_warning() {
        let long = "algorithm: raft\nnodes: 15\nuntil: 600s\nscript: [{ at: 1s, caption: Calm }]\nfigure: {}";
        let useless_button = "algorithm: raft\nfigure: { button: { label: Wake, resume: 1 } }";
        for (text, expected) in [(long, "too many messages"), (useless_button, "the button has no effect at")] {
            let (html, warnings) = render(text, "");
            let is_expected = |warning: &String| warning.contains(expected);
            assert!(!is_recorded(&html) && warnings.iter().any(is_expected), "{warnings:?}");
            assert!(!render(text, "live").1.iter().any(is_expected));
        }
    }
}
