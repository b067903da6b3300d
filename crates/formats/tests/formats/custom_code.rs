//! Custom code that may not run yet. These tests install no JavaScript sandbox, like the web app before the user agrees.

use conclave_engine::playback::Recording;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::RunSource;
use conclave_formats::document::{format_scenario_json, format_scenario_yaml};
use conclave_formats::link::{LinkError, ShareLink};
use conclave_formats::url::AppRoute;
use conclave_output::embed::Block;

const CODE: &str = "// Greets: “hello”, twice.\n\nfunction onStart(node) {\n\tnode.log('a # b');\n}\n";

fn recording() -> Recording {
    Recording::new(Scenario::new(Algorithm::with_code(CODE)))
}

#[test]
fn links_return_their_code_unevaluated() {
    let payload = ShareLink::from_recording(recording(), 0).encode();
    for page in ["play", "embed"] {
        let route = AppRoute::parse(&format!("#/{page}/custom?s={payload}"));
        assert_eq!((route.pending_code().and_then(Algorithm::code), route.errors.len()), (Some(CODE), 1));
        assert_eq!(AppRoute::parse(&format!("#/{page}/custom")).pending_code().and_then(Algorithm::code), Some(""));
    }
    let damaged = AppRoute::parse(&format!("#/play/custom?s={}", &payload[..30]));
    assert_eq!((damaged.pending_code(), damaged.errors.len()), (None, 1));
}

#[test]
fn documents_return_their_code_unevaluated() {
    let yaml = format_scenario_yaml(&recording());
    assert!(yaml.contains("code: |\n  // Greets"), "{yaml}");
    for text in [yaml, format_scenario_json(&recording())] {
        let error = RunSource::parse(&text).expect_err("no sandbox");
        assert_eq!(error.pending_code().and_then(Algorithm::code), Some(CODE));
        let errors = Block { text: &text, options: "" }.html("").expect_err("no sandbox");
        assert!(errors[0].message.contains("conclave-cli"), "{errors:?}");
    }
}

#[test]
fn comparisons_with_code_are_refused() {
    let side = |recording| ShareLink::from_recording(recording, 0);
    let raft = Recording::new(Scenario::new(Algorithm::first()));
    let pair = ShareLink::from_pair(side(raft), side(recording()), true).expect("two single runs");
    assert_eq!(ShareLink::parse(&pair.encode()), Err(LinkError::CodeInComparison));
}
