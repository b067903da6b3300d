//! Markdown code blocks: their options, and the HTML that replaces them.

use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_formats::url::playback_parameters::parse_time;
use conclave_output::embed::{Block, Embed, OPTIONS_LINE};

const CRASH: &str = "algorithm: raft\nnodes: 3\nscript: [{ at: 2s, crash: leader }]\n";

fn embed(text: &str, options: &str) -> Embed {
    Block { text, options }.embed("/app/", None).unwrap_or_else(|errors| panic!("{options}: {errors:?}")).0
}

/// The element's attributes after `link`.
fn attributes(text: &str, options: &str) -> String {
    let pairs = embed(text, options).attributes.into_iter().skip(1);
    pairs.map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
}

#[test]
fn options_become_attributes_in_each_generators_syntax() {
    for options in [
        "start=1s stop=3s loop show=say,log height=300",
        r#"{start="1s", stop='3s', loop=true, show="say,log", height=300}"#,
        "stop=9s\tstart=1s, stop=3s loop=1 show=say,log height=300",
    ] {
        assert_eq!(
            attributes(CRASH, options),
            "start=1s stop=3s loop=true show=say,log height=300 theme=page",
            "{options}"
        );
    }
    let html = embed(CRASH, "autoplay=0 controls=none caption='A \"b\" & <c>, {d}' load=click height=2.5rem").html("");
    assert!(html.contains(
        r#"&amp;autoplay=0&amp;controls=none" caption="A &quot;b&quot; &amp; &lt;c&gt;, &#123;d&#125;" load="click""#
    ));
}

#[test]
fn an_invalid_value_is_an_error_on_the_opening_fence() {
    let long_caption = format!("caption={}", "x".repeat(121));
    for (options, expected) in [
        ("start=soon", "invalid value \"soon\""),
        ("stop=end", "invalid value"),
        ("still=e7", "invalid value"),
        ("speed=0", "invalid value"),
        ("controls=some", "full, minimal, none"),
        ("show=say,stroe", "invalid value"),
        ("theme=sepia", "page, auto"),
        ("lang=deutsch", "en, de"),
        ("height=50%", "auto, 400"),
        ("height=0", "auto, 400"),
        ("load=lazy", "click"),
        ("lock=yes", "true, false"),
        ("start", "needs a value"),
        ("caption=\"A crash", "closing quotation mark"),
        (&long_caption, "120 characters"),
        ("start=3s stop=2s", "must be earlier"),
        ("loop", "needs the option \"stop\""),
    ] {
        let errors = Block { text: CRASH, options }.html("/app/").expect_err(options);
        assert_eq!((errors.len(), errors[0].line), (1, OPTIONS_LINE), "{options}");
        assert!(options.starts_with(&errors[0].path) && errors[0].message.contains(expected), "{errors:?}");
    }
    let errors = Block { text: "algorithm: raft\nnods: 3", options: "speed=x" }.html("").expect_err("two errors");
    assert_eq!(errors.iter().map(|error| error.line).collect::<Vec<_>>(), [OPTIONS_LINE, 2]);
}

#[test]
fn an_unknown_option_is_a_warning_and_no_attribute() {
    let (html, warnings) = Block { text: CRASH, options: "autoplya onclick=\"x()\"" }.html("").expect("valid");
    assert!(warnings[0].message.contains("did you mean \"autoplay\"") && warnings.len() == 2, "{warnings:?}");
    assert!(!html.contains("onclick") && !html.contains("autopl"));
}

#[test]
fn the_still_is_inside_the_range_that_the_player_covers() {
    let until = format!("{CRASH}until: 4s");
    assert_eq!((embed(&until, "loop").time(), embed(&until, "stop=1s").time()), (4 * SECOND, SECOND));
    assert!(attributes(&until, "").starts_with("theme=page stop=4000 start="));
    assert!(attributes(CRASH, "stop=100ms").contains("start=0"));
    assert_eq!(embed(CRASH, "start=9s").time(), 9 * SECOND);
}

#[test]
fn the_still_shows_the_key_moment_unless_an_option_names_another() {
    let fenced = "algorithm: lease\nnodes: 2\nsettings: { sequencer: true }\nwork: { job: scheduler }\nstore: { fencing: on }\n\
                  script: [{ when: at work after 2 writes, pause: leader }, { after: 5s, resume: leader }]";
    assert!(embed(fenced, "").time() > 5 * SECOND);
    let start = embed(fenced, "").attributes.into_iter().find(|(name, _)| *name == "start").expect("a start").1;
    assert!(parse_time(&start).is_some_and(|at| at <= 210 * MILLISECOND), "the pause is at 210 ms, not after {start}");
    assert_eq!(embed(fenced, "still=1s").time(), SECOND);
    assert!(!attributes(fenced, "still=1s").contains("still"));
}

#[test]
fn the_fallback_has_a_still_for_phones_and_describes_it() {
    let html = embed(&format!("title: Failover\n{CRASH}"), "").html(CRASH);
    let source = html.split("<source ").nth(1).and_then(|rest| rest.split('>').next()).expect("a second image");
    assert!(source.contains("width=\"375\""), "{source}");
    assert!(html.contains("alt=\"Failover: ") && html.contains("is the leader in term"));
}
