//! The fencing scenarios and their URL IDs.

use super::*;
use crate::scenarios::builtin::BuiltinScenario;
use crate::scenarios::builtin::list::builtin;

/// Fencing scenarios, in teaching order.
pub static FENCING_SCENARIOS: &[BuiltinScenario] = &[
    builtin("raft-paused-leader", paused_leader::raft),
    builtin("raft-minority-writes", minority_leader::raft),
    builtin("raft-one-way-cut", asymmetric_partition::raft),
    builtin("raft-read-then-write", read_then_write::raft),
    builtin("raft-late-but-legal", read_then_write::late_but_legal),
    builtin("raft-store-forgets", incorrect_fencing::in_memory),
    builtin("raft-store-too-strict", incorrect_fencing::strict),
    builtin("raft-store-checks-first", incorrect_fencing::check_then_apply),
    builtin("raft-clock-token", incorrect_fencing::clock_token),
    builtin("paxos-paused-leader", paused_leader::paxos),
    builtin("paxos-minority-writes", minority_leader::paxos),
    builtin("paxos-one-way-cut", asymmetric_partition::paxos),
    builtin("paxos-read-then-write", read_then_write::paxos),
    builtin("zab-paused-leader", paused_leader::zab),
    builtin("zab-minority-writes", minority_leader::zab),
    builtin("zab-one-way-cut", asymmetric_partition::zab),
    builtin("zab-read-then-write", read_then_write::zab),
    builtin("bully-two-coordinators", two_coordinators::scenario),
    builtin("bully-paused-coordinator", paused_leader::bully),
    builtin("bully-one-way-cut", asymmetric_partition::bully),
    builtin("bully-store-grants", store_issued_tokens::bully),
    builtin("recipe-paused-scheduler", paused_leader::zookeeper),
    builtin("recipe-zombie", zombie_client::scenario),
    builtin("recipe-read-then-write", read_then_write::zookeeper),
    builtin("lease-paused-scheduler", paused_leader::lease),
    builtin("lease-slow-clock", clock_drift::scenario),
    builtin("lease-store-grants", store_issued_tokens::lease),
    builtin("appointed-paused-leader", paused_leader::appointed),
    builtin("appointed-lost-leader", minority_leader::appointed),
    builtin("appointed-read-then-write", read_then_write::appointed),
];
