//! Disabled rules are preserved in scenario files and links, and labeled in every kind of output.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{DISABLED_RULES_KEY, Fault, SECOND, SettingScope, Value};
use conclave_formats::document::{format_scenario_json, parse_scenario};
use conclave_formats::link::ShareLink;
use conclave_formats::syntax::to_json_line;
use conclave_output::report::run_summary::RunSummary;
use conclave_output::report::{export_json_lines, export_shiviz, replay_to};
use conclave_render::Theme;
use conclave_render::export::{BUNDLED_STYLESHEETS, ExportContext};

const END: Moment = Moment { at: SECOND, steps: u64::MAX };

fn parse_without(without: &str) -> Recording {
    let text = format!("{{ \"algorithm\": \"raft\", \"nodes\": 3, \"without\": {without} }}");
    parse_scenario(&text).unwrap_or_else(|errors| panic!("{text}\n{errors:?}"))
}

fn first_error(text: &str) -> String {
    parse_scenario(text).expect_err("invalid input")[0].to_string()
}

fn summary(recording: &Recording) -> String {
    let simulation = replay_to(recording, END, 0).expect("a valid scenario");
    to_json_line(&RunSummary::new(simulation.as_ref(), recording.scenario.algorithm, None))
}

#[test]
fn rules_are_disabled_by_option_name_or_rule_id() {
    assert_eq!(parse_without("[\"no_log_check\"]").disabled_rules(), ["no_log_check"]);
    assert_eq!(parse_without("\"No log check\"").disabled_rules(), ["no_log_check"]);
    assert_eq!(parse_without("[\"R-5\"]").disabled_rules(), ["no_log_check", "compare_length_only"]);
    assert_eq!(parse_without("[\"r-6b\", \"no_noop\"]").disabled_rules(), ["no_noop", "lead_before_writing"]);
    assert!(parse_without("[]").disabled_rules().is_empty());
}

#[test]
fn unknown_rules_are_reported_with_a_hint() {
    let without = |algorithm: &str, name: &str| format!("algorithm: {algorithm}\nwithout: [{name}]\n");
    let typo = first_error(&without("raft", "no_log_chek"));
    assert!(typo.contains("did you mean \"no_log_check\"?") && typo.starts_with("without[0]"), "{typo}");
    assert!(first_error(&without("paxos", "no_log_check")).contains("requires \"algorithm\": \"raft\""));
    assert!(first_error(&without("raft", "R-8")).contains("forget_vote, vote_before_writing"));
    assert!(first_error(&without("raft", "5")).contains("in quotes"));
}

#[test]
fn disabled_rules_round_trip_through_files_and_links() {
    let recording = parse_without("[\"R-5\", \"forget_vote\"]");
    let document = format_scenario_json(&recording);
    assert!(document.contains("\"without\":[\"forget_vote\",\"no_log_check\",\"compare_length_only\"]"), "{document}");
    assert_eq!(parse_scenario(&document).as_ref(), Ok(&recording));
    let link = ShareLink::parse(&ShareLink::from_recording(recording.clone(), 0).encode()).expect("valid input");
    assert_eq!(link.recordings(), [recording]);
}

#[test]
fn link_with_unknown_rules_is_rejected() {
    let mut recording = parse_without("[]");
    recording.scenario.set_disabled_rules(1 << 40);
    let error = ShareLink::parse(&ShareLink::from_recording(recording, 0).encode()).expect_err("invalid input");
    assert!(error.to_string().contains("rules that this version of Conclave does not recognize"), "{error}");
}

#[test]
fn every_output_mentions_disabled_rules() {
    let (baseline, modified) = (parse_without("[]"), parse_without("[\"no_log_check\"]"));
    assert!(!summary(&baseline).contains("without"));
    assert!(summary(&modified).contains("\"without\":[\"no_log_check\"]"));
    let events = |recording| export_json_lines(recording, END).expect("a valid scenario").text;
    assert!(!events(&baseline).contains("modified"));
    let header = "{\"kind\":\"modified\",\"algorithm\":\"raft\",\"without\":[\"no_log_check\"]}\n";
    assert!(events(&modified).starts_with(header));
    assert!(
        export_shiviz(&modified, END)
            .expect("a valid scenario")
            .text
            .contains("(disabled a rule, so servers vote without checking the candidate's log)")
    );
    let signature = |recording| ExportContext::new(recording, "", BUNDLED_STYLESHEETS, Theme::Auto).signature();
    assert_eq!(signature(&baseline), "Conclave, Raft, seed 1");
    assert_eq!(
        signature(&modified),
        "Conclave, Raft, seed 1 (one rule disabled, so servers vote without checking the candidate's log)"
    );
}

#[test]
fn disabling_a_rule_mid_run_is_recorded_and_can_be_undone() {
    let scenario = Scenario::new(parse_without("[]").scenario.algorithm);
    let mut player = Player::new(Recording::new(scenario)).expect("a valid scenario");
    player.advance(SECOND);
    let disable = Fault::ChangeSetting(SettingScope::Protocol, DISABLED_RULES_KEY, Value::Count(0b100));
    assert_eq!(player.apply_action(disable.clone()).rejection, None);
    assert_eq!(player.recording().disabled_rules(), ["no_log_check"]);
    let document = format_scenario_json(player.recording());
    assert!(document.contains("\"tune\":{\"without\":[\"no_log_check\"]}"), "{document}");
    assert_eq!(parse_scenario(&document).expect("valid input").actions[0].fault, disable);
    assert_eq!(player.sim().disabled_rules(), 0b100);
    player.undo();
    assert_eq!(player.sim().disabled_rules(), 0);
    let unknown = Fault::ChangeSetting(SettingScope::Protocol, DISABLED_RULES_KEY, Value::Count(1 << 40));
    assert!(player.apply_action(unknown).rejection.is_some());
}
