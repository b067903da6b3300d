//! The headings and the filter of the advanced settings.

use crate::open_run::{paused_at, raft};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, SettingScope, Value, field_by_id};
use conclave_state::setting_groups::{Topic, group_settings, matches_filter, shown_value};

#[test]
fn every_setting_has_a_heading_and_starts_unchanged() {
    for algorithm in Algorithm::all() {
        for preset in algorithm.presets() {
            let path = format!("{}?timing={preset}", algorithm.id());
            let groups = group_settings(&paused_at(&path, 0), SettingScope::Protocol);
            assert_eq!(groups.get(&Topic::Protocol), None, "add these to TOPICS in setting_groups.rs");
            assert_eq!(groups.get(&Topic::Changed), None, "{path}");
        }
    }
}

#[test]
fn a_changed_setting_comes_first_and_only_once() {
    let mut run = raft();
    let field = field_by_id(run.sim().setting_fields(), "pre_vote").unwrap();
    run.apply_action(Fault::ChangeSetting(SettingScope::Protocol, field.key, Value::Bool(true)));
    let mut settings = group_settings(&run, SettingScope::Protocol).into_values().flatten();
    assert_eq!(settings.next().map(|first| (first.field, first.default)), Some((field, Value::Bool(false))));
    assert!(settings.all(|setting| setting.field != field));
}

#[test]
fn the_filter_needs_every_word_in_any_spelling() {
    assert!(matches_filter("PreVote Leader election", " ELECTION pre-vote"));
    assert!(!matches_filter("PreVote Leader election", "election timeout"));
}

#[test]
fn patronis_timeouts_show_the_values_in_effect() {
    let shown = |path, id| {
        let run = paused_at(path, 0);
        shown_value(run.sim(), SettingScope::Protocol, field_by_id(run.sim().setting_fields(), id).unwrap())
    };
    let timeouts = ["ttl", "loop_wait", "retry_timeout"].map(|id| shown("lease?timing=patroni", id));
    assert_eq!(timeouts, [30, 10, 10].map(|seconds| Value::Duration(seconds * 1_000_000)));
    assert_eq!(shown("lease?timing=kubernetes", "ttl"), Value::Duration(0));
}
