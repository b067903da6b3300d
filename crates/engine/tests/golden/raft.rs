//! The Raft runs behind the golden histories. Their seeds, faults and durations must never change.

use crate::history_format::format_history;
use conclave_engine::protocols::raft::{Raft, Settings};
use conclave_engine::sim::{
    Fault, Initiator, MILLISECOND, MembershipChange, Micros, NodeSet, ProcessId, ResumeOrder, ShortText, Simulation,
    Target, World, WorldConfig,
};

fn n(number: u8) -> Target {
    Target::Process(ProcessId::Node(number))
}

/// Injects each action at its time in milliseconds, runs until `end_ms`, and returns the formatted history.
fn run_history(
    nodes: u8,
    settings: Settings,
    configure: fn(&mut WorldConfig<Raft>),
    actions: &[(u64, Fault)],
    end_ms: u64,
) -> String {
    let mut config = WorldConfig::<Raft>::new(nodes, 7, settings);
    configure(&mut config);
    let mut world = World::new(config);
    world.enable_history(1 << 16);
    // The history omits the server start events, which are the same in every run.
    for (at_ms, fault) in actions {
        world.run_until(*at_ms * MILLISECOND);
        world.inject(Initiator::Script, fault);
    }
    let end: Micros = end_ms * MILLISECOND;
    world.run_until(end);
    format_history(&world)
}

fn default_config(_: &mut WorldConfig<Raft>) {}

/// After a cold start, the leader crashes, another server takes over, and the old leader restarts.
pub fn failover() -> String {
    let write = Fault::Write(ShortText::new("x").unwrap_or_default(), Target::Leader);
    let actions =
        [(400, write), (500, Fault::Crash(Target::Leader)), (900, Fault::Restart(n(1))), (901, Fault::Restart(n(2)))];
    run_history(3, Settings::paper(), default_config, &actions, 1_100)
}

/// The leader is partitioned into a minority, and its uncommitted write is overwritten after the network heals.
pub fn partition() -> String {
    let text = |value: &str| ShortText::new(value).unwrap_or_default();
    let actions = [
        (400, Fault::Partition(vec![vec![Target::Leader], vec![n(1), n(2), n(3)]])),
        (401, Fault::Write(text("lost"), Target::Leader)),
        (750, Fault::Write(text("kept"), Target::Leader)),
        (850, Fault::Heal),
    ];
    let settings = Settings { pre_vote: true, check_quorum: true, ..Settings::paper() };
    run_history(3, settings, default_config, &actions, 1_100)
}

/// Starts with three voters of five servers. One is added, joint consensus replaces two, and the leader removes itself.
pub fn membership_changes() -> String {
    let actions = [
        (400, Fault::ChangeMember(MembershipChange::Add, n(4), Target::Leader)),
        (500, Fault::SetVoters(MembershipChange::Replace, NodeSet::from_bits(0b11001), Target::Leader)),
        (650, Fault::ChangeMember(MembershipChange::Remove, Target::Leader, Target::Leader)),
    ];
    run_history(5, Settings { members: 3, ..Settings::paper() }, default_config, &actions, 1_100)
}

/// The leader is paused and then resumed. Each node has a different resume order.
pub fn pauses() -> String {
    let actions = [
        (400, Fault::Pause(Target::Leader)),
        (900, Fault::Resume(n(1), ResumeOrder::TimersFirst)),
        (901, Fault::Resume(n(2), ResumeOrder::InboxFirst)),
        (902, Fault::Resume(n(3), ResumeOrder::Random)),
    ];
    run_history(3, Settings::paper(), default_config, &actions, 1_100)
}

/// Lost, duplicated and delayed messages, slow disks, random pauses and a fast clock.
pub fn loss() -> String {
    let configure = |config: &mut WorldConfig<Raft>| {
        config.network.loss = 100_000;
        config.network.duplicate = 100_000;
        config.network.tail_probability = 50_000;
        config.network.disk_latency = (MILLISECOND, 8 * MILLISECOND);
        config.pauses.interval = 600 * MILLISECOND;
    };
    let write = Fault::Write(ShortText::new("x").unwrap_or_default(), Target::Leader);
    let actions =
        [(1, Fault::Drift(n(2), 200_000)), (600, write), (610, Fault::Read(ShortText::default(), Target::Leader))];
    run_history(3, Settings::paper(), configure, &actions, 1_200)
}
