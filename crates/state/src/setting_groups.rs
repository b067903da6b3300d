//! Sorts the advanced settings under headings, with the changed ones first.

use crate::open_run::OpenRun;
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{
    Field, NetworkConfig, PauseConfig, SettingScope, Settings, Simulation, StoreConfig, Value, WorkloadConfig,
    field_by_id,
};
use conclave_formats::Setup;
use conclave_text::t;
use std::collections::BTreeMap;

/// The only protocol settings that have an effect in single-decree Paxos.
const SINGLE_DECREE_SETTINGS: [&str; 3] = ["round", "back_off", "growing"];

/// The IDs of each topic's protocol settings, in any algorithm.
const TOPICS: [(Topic, &[&str]); 10] = [
    (Topic::Variant, &["mode", "direction", "standby", "zen_discovery"]),
    (
        Topic::FailureDetection,
        &[
            "election_timeout",
            "heartbeat",
            "heartbeat_timeout",
            "leader_lease_timeout",
            "session_timeout",
            "beat",
            "answer",
            "coordinator",
            "silence",
            "window",
            "slack",
            "election",
            "patience",
            "tick_time",
            "init_limit",
            "sync_limit",
            "ttl",
            "loop_wait",
            "retry_timeout",
        ],
    ),
    (
        Topic::Election,
        &[
            "pre_vote",
            "check_quorum",
            "priority",
            "reset_on_step_down",
            "refused_by_quorum_steps_back",
            "delay_votes_after_restart",
            "after_timeout_now",
            "unclean",
            "preferred",
            "balance_every",
            "elr",
            "controlled_shutdown",
            "acceptance",
            "quorum",
            "maximum_lag",
            "maximum_lag_on_failover",
            "compare_wal",
            "failover_priority",
            "nofailover",
            "deference",
            "steps_down",
            "tolerate_nacks",
            "finalize_wait",
            "notification_interval",
            "max_notification_interval",
            "herd",
            "requeue",
        ],
    ),
    (
        Topic::Leases,
        &[
            "lease_duration",
            "renew_deadline",
            "lock_delay",
            "release",
            "sequencer",
            "knows_itself",
            "service_ends_leases",
            "grace",
            "session_ttl",
            "failsafe_mode",
            "pause_in_jeopardy",
            "leases",
            "lease",
            "drift",
            "margin",
            "through_zookeeper",
            "outage",
            "lead_until_lost",
            "give_up_alone",
            "min_session_timeout",
            "max_session_timeout",
        ],
    ),
    (
        Topic::Retries,
        &[
            "round",
            "back_off",
            "growing",
            "retry_period",
            "jitter",
            "renews_in_rounds",
            "retry_policy",
            "lock_retry_time",
            "connect_retry",
            "connect_tries",
        ],
    ),
    (
        Topic::Replication,
        &[
            "max_entries",
            "tell_commits_at_once",
            "piggyback_commit",
            "lag_time",
            "fetch_wait",
            "min_insync",
            "acks_all",
            "checkpoint_interval",
            "lag",
            "synchronous_mode",
            "synchronous_mode_strict",
            "wal_sender_timeout",
            "wal_rate",
            "use_pg_rewind",
            "counter_limit",
        ],
    ),
    (Topic::Clients, &["reads", "follower_reads", "forward_proposals", "hold_proposals"]),
    (
        Topic::Membership,
        &["members", "learners", "learner_first", "apply_changes_on_commit", "reconfig_check", "weighted"],
    ),
    (
        Topic::Compaction,
        &[
            "snapshot_every",
            "snapshot_time",
            "trailing_entries",
            "wait_for_install",
            "pause_for_snapshot",
            "log_kept",
            "memory_kept",
        ],
    ),
    (
        Topic::Implementation,
        &["tick", "tick_phase", "write_before_asking", "etcd_rules", "etcd_server", "opens_after", "old_format"],
    ),
];

/// The headings, in the order in which they appear. `Protocol` has the settings that `TOPICS` doesn't list.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Topic {
    Changed,
    Variant,
    FailureDetection,
    Election,
    Leases,
    Retries,
    Replication,
    Clients,
    Membership,
    Compaction,
    Implementation,
    Protocol,
    Network,
    Pauses,
    Workload,
    Store,
}

impl Topic {
    pub fn title(self) -> &'static str {
        match self {
            Topic::Changed => t!("settings-group-changed"),
            Topic::Variant => t!("settings-group-variant"),
            Topic::FailureDetection => t!("settings-group-detection"),
            Topic::Election => t!("settings-group-election"),
            Topic::Leases => t!("settings-group-leases"),
            Topic::Retries => t!("settings-group-retries"),
            Topic::Replication => t!("settings-group-replication"),
            Topic::Clients => t!("settings-group-clients"),
            Topic::Membership => t!("settings-group-membership"),
            Topic::Compaction => t!("settings-group-compaction"),
            Topic::Implementation => t!("settings-group-implementation"),
            Topic::Protocol => t!("settings-group-protocol"),
            Topic::Network => t!("settings-group-network"),
            Topic::Pauses => t!("settings-group-pauses"),
            Topic::Workload => t!("settings-group-workload"),
            Topic::Store => t!("settings-group-store"),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Setting {
    pub scope: SettingScope,
    pub field: &'static Field,
    /// The value in a new run with the same preset and workload.
    pub default: Value,
}

impl Setting {
    pub fn topic(self) -> Topic {
        match self.scope {
            SettingScope::Network => Topic::Network,
            SettingScope::Pauses => Topic::Pauses,
            SettingScope::Workload => Topic::Workload,
            SettingScope::Store => Topic::Store,
            SettingScope::Protocol | SettingScope::Node(_) => {
                let listed = TOPICS.iter().find(|(_, ids)| ids.contains(&self.field.id));
                listed.map_or(Topic::Protocol, |&(topic, _)| topic)
            }
        }
    }
}

/// The settings of `run`, each under one heading. `nodes` says whose protocol settings to list.
pub fn group_settings(run: &OpenRun, nodes: SettingScope) -> BTreeMap<Topic, Vec<Setting>> {
    let sim = run.sim();
    let scenario = &run.setup().scenario;
    let plain = Setup { scenario: Scenario::new(scenario.algorithm), builtin: None };
    let defaults = plain.with_preset(scenario.preset).with_job(scenario.workload.job).scenario;
    let mut groups = BTreeMap::<Topic, Vec<Setting>>::new();
    for scope in [nodes, SettingScope::Network, SettingScope::Pauses, SettingScope::Workload, SettingScope::Store] {
        for field in fields_in_scope(sim, scope) {
            if scope == nodes && !sim.elects_leader() && !SINGLE_DECREE_SETTINGS.contains(&field.id) {
                continue;
            }
            let value = sim.setting_in(scope, field.key);
            let setting = Setting { scope, field, default: value_in(&defaults, scope, field.key).unwrap_or(value) };
            let topic = if value == setting.default { setting.topic() } else { Topic::Changed };
            groups.entry(topic).or_default().push(setting);
        }
    }
    groups
}

/// The value to show for a setting. Patroni's own timeouts are 0 until they are set, and the general ones apply instead.
pub fn shown_value(sim: &dyn Simulation, scope: SettingScope, field: &Field) -> Value {
    let value = sim.setting_in(scope, field.key);
    if value != Value::Duration(0) || sim.replication().is_none() {
        return value;
    }
    let time = |id| match field_by_id(sim.setting_fields(), id).map(|general| sim.setting_in(scope, general.key)) {
        Some(Value::Duration(time)) => time,
        _ => 0,
    };
    Value::Duration(match field.id {
        "ttl" => time("lease_duration"),
        "loop_wait" => time("retry_period"),
        "retry_timeout" => time("renew_deadline").saturating_sub(time("retry_period")),
        _ => 0,
    })
}

/// Whether `text` contains every word of `filter`. Case and punctuation don't count, so "pre-vote" finds PreVote.
pub fn matches_filter(text: &str, filter: &str) -> bool {
    let normalize = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphanumeric() && !c.is_whitespace(), "");
    let text = normalize(text);
    normalize(filter).split_whitespace().all(|word| text.contains(word))
}

fn value_in(scenario: &Scenario, scope: SettingScope, key: u8) -> Option<Value> {
    match scope {
        SettingScope::Network => Some(scenario.network.value(key)),
        SettingScope::Pauses => Some(scenario.pauses.value(key)),
        SettingScope::Workload => Some(scenario.workload.value(key)),
        SettingScope::Store => Some(scenario.store.value(key)),
        SettingScope::Protocol | SettingScope::Node(_) => scenario.setting(key),
    }
}

fn fields_in_scope(sim: &dyn Simulation, scope: SettingScope) -> &'static [Field] {
    match scope {
        SettingScope::Network => NetworkConfig::FIELDS,
        SettingScope::Pauses => PauseConfig::FIELDS,
        // The workload type (the first field) is part of the setup and has its own control.
        SettingScope::Workload | SettingScope::Store if !sim.has_workload() => &[],
        SettingScope::Workload => &WorkloadConfig::FIELDS[1..WorkloadConfig::FIRST_INVOICE_FIELD],
        SettingScope::Store => StoreConfig::FIELDS,
        _ => sim.setting_fields(),
    }
}
