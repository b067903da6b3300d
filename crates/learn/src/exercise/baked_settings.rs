//! Recognizes the settings that earlier releases wrote into a run, so that they don't count as a student's changes.
//!
//! When those releases opened an older link, they added every setting that had since been corrected in its preset.
//! Answers and exercise links that were saved afterward still have them.

use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::field_by_id;

/// For each preset, the groups of settings that were added together. A run has a group only if it has those before it.
const GROUPS: &[(&str, &[&str])] = &[
    (
        "etcd",
        &[
            "hold_proposals",
            "apply_changes_on_commit reconfig_check forward_proposals trailing_entries wait_for_install \
             pause_for_snapshot",
            "follower_reads",
            "etcd_rules etcd_server write_before_asking",
        ],
    ),
    (
        "raft_rs",
        &[
            "apply_changes_on_commit forward_proposals piggyback_commit pause_for_snapshot",
            "follower_reads",
            "etcd_rules write_before_asking",
        ],
    ),
    (
        "tikv",
        &[
            "apply_changes_on_commit reconfig_check piggyback_commit delay_votes_after_restart after_timeout_now \
             trailing_entries wait_for_install pause_for_snapshot",
            "reads",
        ],
    ),
    (
        "cockroachdb",
        &[
            "learner_first",
            "apply_changes_on_commit delay_votes_after_restart after_timeout_now trailing_entries wait_for_install \
             pause_for_snapshot",
        ],
    ),
    ("lan", &["tolerate_nacks"]),
    ("single_decree", &["tolerate_nacks"]),
    ("riak_ensemble", &["slack deference round election steps_down"]),
    ("elasticsearch", &["zen_discovery"]),
    ("kubernetes", &["retry_policy", "release renews_in_rounds knows_itself"]),
    ("patroni", &["compare_wal", "retry_policy", "service_ends_leases"]),
    ("consul", &["retry_policy lock_retry_time", "knows_itself service_ends_leases renew_deadline retry_period"]),
    ("chubby", &["pause_in_jeopardy", "retry_policy", "knows_itself service_ends_leases renew_deadline grace"]),
    ("quick", &["checkpoint_interval"]),
    ("kafka_4", &["checkpoint_interval"]),
    ("kraft", &["checkpoint_interval controlled_shutdown", "balance_every"]),
    ("kafka_zookeeper", &["checkpoint_interval controlled_shutdown", "balance_every through_zookeeper"]),
];

/// `run` without the settings that an earlier release added to `original`.
pub(crate) fn without_baked_settings(original: &Scenario, run: &Scenario) -> Scenario {
    let has = |scenario: &Scenario, key: u8| scenario.settings.iter().any(|&(other, _)| other == key);
    let keys_of = |group: &&str| -> Option<Vec<u8>> {
        let key_of = |id| field_by_id(run.algorithm.fields(), id).map(|field| field.key).filter(|&key| has(run, key));
        group.split(' ').map(key_of).collect()
    };
    let groups = GROUPS.iter().filter(|(preset, _)| *preset == run.preset).flat_map(|(_, groups)| *groups);
    let baked: Vec<u8> = groups.map_while(keys_of).flatten().filter(|&key| !has(original, key)).collect();
    let mut own = run.clone();
    own.settings.retain(|(key, _)| !baked.contains(key));
    own
}
