//! Bully settings and presets. The literature gives formulas for the timeouts but no defaults (B-2).

use super::rule_switches::{Switch, Switches};
use crate::settings_table;
use crate::sim::protocol::{ElectionRequirements, ProtocolSettings};
use crate::sim::{DisableableRule, HOUR, MAX_NODES, MILLISECOND, Micros, NodeIds, SECOND, Settings};
use std::ops::RangeInclusive;

/// Which Coordinator announcements a node accepts (B-7).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Acceptance {
    /// Accept a coordinator with a higher ID than this node. If its ID is lower, start an election.
    Higher,
    /// Accept an announced coordinator only if its ID is at least the current coordinator's; ignore others.
    NotBelowCurrent,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BullySettings {
    /// How long a node waits for an OK after sending Election (T): twice the maximum one-way delay plus processing
    /// time.
    pub answer_timeout: Micros,
    /// How long a node waits for the Coordinator announcement after an OK (T'). At least twice `answer_timeout`.
    pub coordinator_timeout: Micros,
    pub heartbeat_interval: Micros,
    /// A follower suspects the coordinator after this long without a heartbeat.
    pub silence_timeout: Micros,
    pub acceptance: Acceptance,
    /// Number of nodes that a coordinator must reach, counting itself. 0 or 1 disables the check.
    pub quorum: u64,
    /// A node joins an existing coordinator of any ID, and holds an election only if no peer reports one (B-11).
    pub zen_discovery: bool,
    /// There is no election. The first node starts as the primary, and a standby takes over on silence (B-12).
    pub standby: bool,
    /// The protocol rules that are disabled in this run.
    pub switches: Switches,
    pub ids: NodeIds,
}

impl BullySettings {
    /// Derives the timeouts from the maximum one-way delay, processing time and heartbeat interval, all in ms.
    fn for_delay(delay_ms: u64, processing_ms: u64, heartbeat_ms: u64) -> BullySettings {
        let answer_timeout = (2 * delay_ms + processing_ms) * MILLISECOND;
        let heartbeat_interval = heartbeat_ms * MILLISECOND;
        BullySettings {
            answer_timeout,
            coordinator_timeout: 2 * answer_timeout,
            heartbeat_interval,
            silence_timeout: answer_timeout + 2 * heartbeat_interval,
            acceptance: Acceptance::Higher,
            quorum: 0,
            zen_discovery: false,
            standby: false,
            switches: Switches::default(),
            ids: NodeIds::default(),
        }
    }

    /// Elasticsearch before 7.0: 3 s election pings, and a ping every second that fails after three 30 s timeouts.
    fn elasticsearch() -> BullySettings {
        BullySettings {
            answer_timeout: 3 * SECOND,
            coordinator_timeout: 6 * SECOND,
            heartbeat_interval: SECOND,
            silence_timeout: 90 * SECOND,
            quorum: 1,
            zen_discovery: true,
            ..BullySettings::default()
        }
    }

    fn naive_standby() -> BullySettings {
        BullySettings { silence_timeout: 500 * MILLISECOND, standby: true, ..BullySettings::for_delay(50, 10, 200) }
    }

    /// Whether a coordinator also needs replies from lower nodes (B-10).
    pub(super) fn requires_quorum(&self) -> bool {
        self.quorum > 1
    }

    /// How long to wait for an OK: `answer_timeout`, or half of it under `Switch::HalveAnswerTimeout`.
    pub(super) fn effective_answer_timeout(&self) -> Micros {
        if self.switches.contains(Switch::HalveAnswerTimeout) { self.answer_timeout / 2 } else { self.answer_timeout }
    }

    /// Time after the last crash, boot or fault by which every live node follows the highest one. Covers failure
    /// detection, at most one missed announcement, and a complete election.
    pub(crate) fn convergence_time(&self) -> Micros {
        let quorum_time = if self.requires_quorum() { self.silence_timeout + 2 * self.answer_timeout } else { 0 };
        let election_time = self.answer_timeout + self.coordinator_timeout;
        self.silence_timeout + self.heartbeat_interval + 2 * election_time + self.answer_timeout + quorum_time
    }

    /// Whether the timeouts meet the algorithm's assumptions (B-2): the coordinator timeout is at least twice the
    /// answer timeout, and the silence timeout covers a heartbeat interval plus the answer timeout.
    pub(crate) fn has_consistent_timeouts(&self) -> bool {
        self.coordinator_timeout >= 2 * self.answer_timeout
            && self.silence_timeout >= self.heartbeat_interval + self.answer_timeout
    }
}

impl Default for BullySettings {
    fn default() -> BullySettings {
        BullySettings::for_delay(50, 10, 100)
    }
}

pub(super) const ANSWER_TIMEOUT_KEY: u8 = 0;

const TIMEOUT: RangeInclusive<Micros> = MILLISECOND..=HOUR;

impl Settings for BullySettings {
    const SWITCHES: &'static [DisableableRule] = Switches::ALL;
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[
        ("lan", BullySettings::default),
        ("wan", || BullySettings::for_delay(200, 20, 400)),
        ("elasticsearch", BullySettings::elasticsearch),
        ("standby", BullySettings::naive_standby),
    ];

    settings_table! {
        switches: switches;
        [ANSWER_TIMEOUT_KEY, "answer"] answer_timeout: Duration(TIMEOUT);
        [1, "coordinator"] coordinator_timeout: Duration(TIMEOUT);
        [2, "heartbeat"] heartbeat_interval: Duration(MILLISECOND..=60 * SECOND);
        [3, "silence"] silence_timeout: Duration(TIMEOUT);
        [4, "acceptance"] acceptance:
            Choice(&["higher", "not_below_present"], [Acceptance::Higher, Acceptance::NotBelowCurrent]);
        [5, "quorum"] quorum: Count(0..=MAX_NODES as u64);
        [7, "zen_discovery"] zen_discovery: Bool;
        [8, "standby"] standby: Bool;
    }
}

impl ProtocolSettings for BullySettings {
    fn notices_crashes(&self) -> bool {
        self.zen_discovery && !self.standby
    }

    fn election_requirements(&self) -> ElectionRequirements {
        ElectionRequirements { waits_for_disk: false, ..ElectionRequirements::new(self.answer_timeout) }
    }

    fn use_ids(&mut self, ids: &NodeIds) {
        self.ids.clone_from(ids);
    }

    fn is_textbook_election(&self) -> bool {
        !self.zen_discovery && !self.standby
    }

    fn has_fencing_tokens(&self) -> bool {
        false
    }

    fn warning(nodes: &[BullySettings]) -> Option<&'static str> {
        nodes.iter().find(|settings| settings.silence_timeout <= settings.heartbeat_interval).map(|_| "late_heartbeat")
    }
}
