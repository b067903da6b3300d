//! A name means the same whether its accents are composed or decomposed.

use crate::names::parse;
use conclave_formats::RunSource;
use conclave_formats::link::ShareLink;

const COMPOSED: &str = "z\u{fc}rich";
const DECOMPOSED: &str = "zu\u{308}rich";

fn fill(template: &str, name: &str, reference: &str) -> String {
    template.replace("NAME", name).replace("REF", reference)
}

#[test]
fn references_match_in_either_form() {
    for fields in [
        "nodes: [a, NAME, c], first_leader: REF",
        "nodes: [a, NAME, c], script: [{ at: 1s, crash: REF }], regions: { east: [REF] }",
        "nodes: [a, NAME, c], initial: { REF: { down: true } }",
        "regions: { NAME: [1, 2] }, links: [{ from: REF, to: 3, latency: 5ms }], script: [{ at: 1s, isolate: REF }]",
        "names: { store: NAME }, links: [{ from: 1, to: REF, latency: 5ms }]",
        "names: { service: NAME }, regions: { east: [1, REF-1] }",
    ] {
        let text = format!("{{ algorithm: lease, {fields} }}");
        for (name, reference) in [(COMPOSED, DECOMPOSED), (DECOMPOSED, COMPOSED), ("vi\u{1ec7}t", "vie\u{302}\u{323}t")]
        {
            assert_eq!(parse(&fill(&text, name, reference)), parse(&fill(&text, name, name)), "{fields}");
        }
    }
}

#[test]
fn an_option_overrides_a_region_in_either_form() {
    let text = "{ algorithm: raft, regions: { NAME: [1] }, figure: { choices: { \
                options: [{ label: a }, { label: b, default: true, regions: { REF: [2, 3] } }] } } }";
    let regions = parse(&fill(text, COMPOSED, DECOMPOSED)).scenario.labels.regions;
    assert_eq!(regions.iter().map(|region| region.nodes.len()).collect::<Vec<_>>(), [2]);
}

#[test]
fn an_option_is_chosen_in_either_form() {
    let text = "{ algorithm: raft, figure: { choices: { options: [{ label: a }, { label: NAME, nodes: 2 }] } } }";
    let source = RunSource::parse(&text.replace("NAME", COMPOSED)).expect("valid");
    for label in [DECOMPOSED, &DECOMPOSED.to_uppercase()] {
        assert_eq!(source.clone().choose(Some(label)).expect("an option").recordings[0].scenario.nodes, 2);
    }
    assert!(source.choose(Some("zurich")).is_err());
}

#[test]
fn a_file_with_both_forms_keeps_them_apart() {
    for (first, second) in [(COMPOSED, DECOMPOSED), (DECOMPOSED, COMPOSED), ("ü", "Ü")] {
        let crash = |target: &str| {
            parse(&format!(
                "{{ algorithm: raft, nodes: [{first}, {second}], script: [{{ at: 1s, crash: {target} }}] }}"
            ))
        };
        assert_eq!(crash(first), crash("1"));
        assert_eq!(crash(second), crash("2"));
    }
}

#[test]
fn a_link_with_both_forms_opens() {
    let mut recording = parse("{ algorithm: raft, nodes: 2 }");
    recording.scenario.labels.nodes = vec![COMPOSED.into(), DECOMPOSED.into()];
    let link = ShareLink::from_recording(recording, 0);
    assert_eq!(ShareLink::parse(&link.encode()), Ok(link));
}
