//! Reads the story of a run as Play shows it.

use crate::failover::helpers::{assert_in_order, words};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::faults::descriptions::ACTIONS;
use conclave_engine::sim::{Fault, LinkConfig, MILLISECOND, MessageSelector, NodeSet, ProcessId, ShortText, Target};
use conclave_text::answers::{answer, earlier_accounts};
use conclave_text::failover::Row;

pub const CLUSTERS: [&str; 14] = [
    "raft",
    "raft, settings: {preset: etcd}",
    "paxos",
    "paxos, settings: {preset: single_decree}",
    "zab",
    "bully",
    "ring",
    "zookeeper",
    "lease",
    "kafka",
    "kafka, settings: {acks_all: false}",
    "lease, settings: {preset: patroni}",
    "lease, settings: {preset: patroni, synchronous_mode: true}",
    "lease, settings: {preset: patroni, synchronous_mode: true, synchronous_mode_strict: true}",
];

/// The title and the rows.
pub fn story(player: &Player) -> String {
    let headline = answer(&words(player), player.sim());
    let rows: Vec<String> = headline.account.iter().flat_map(|account| &account.rows).map(Row::in_full).collect();
    format!("{}\n{}", headline.story_title(), rows.join("\n"))
}

/// The folded lines. One that tells of damage begins with "!".
pub fn earlier(player: &Player) -> Vec<String> {
    let accounts = earlier_accounts(&words(player), player.sim(), 50).accounts;
    accounts.iter().map(|it| format!("{}{} {}", if it.has_damage { "!" } else { "" }, it.action, it.result)).collect()
}

/// Checks that the story has these parts, in order.
#[track_caller]
pub fn assert_story(player: &Player, parts: &[&str]) {
    assert_short(player);
    assert_in_order(&story(player), parts);
}

/// A row is a title and one sentence, with at most one time.
#[track_caller]
pub fn assert_short(player: &Player) {
    let Some(account) = answer(&words(player), player.sim()).account else { return };
    let context = || format!("{}\n{:?}", story(player), player.recording().actions);
    assert!(account.rows.len() <= 7, "{}", context());
    for row in account.rows.iter().filter(|_| player.sim().elects_leader()) {
        let text = row.in_full();
        assert!(!row.title.is_empty() && !row.text.contains(". "), "{}", context());
        assert!(!text.contains("answer-") && !text.contains("  ") && !text.contains('{'), "{}", context());
    }
    // An action can have a duration of its own, and may be told apart from others by its time.
    let names_action = |row: &Row| ["You ", "the action at"].iter().any(|part| row.in_full().contains(part));
    for row in account.rows.iter().skip(1).filter(|row| !row.is_alarming && !names_action(row)) {
        let text = row.in_full();
        let times = text.split([' ', '.', ',', ':']).filter(|word| ["ms", "s", "min"].contains(word)).count();
        assert!(times <= 1, "{}", context());
    }
}

/// Every action that a menu or a script offers, except those that only choose the next event in Step by step.
pub fn menu_actions() -> Vec<Fault> {
    let is_step = |fault: &Fault| matches!(fault, Fault::Hold(_) | Fault::Expire(_) | Fault::Flush(_));
    ACTIONS.iter().map(|it| it.fault.clone()).filter(|fault| !is_step(fault)).collect()
}

/// The action that `template` stands for, aimed at `node`, and the fault that it repairs.
pub fn aim(template: &Fault, node: ProcessId, peer: ProcessId) -> (Option<Fault>, Fault) {
    let [target, to] = [node, peer].map(Target::Process);
    let cut = Fault::CutLink { from: target, to, both: true };
    let messages = MessageSelector::All { kind: None, from: Some(target), to: None };
    let action = match template.with_target(target) {
        Fault::CutLink { .. } => cut.clone(),
        Fault::HealLink { .. } => Fault::HealLink { from: target, to, both: true },
        Fault::Partition(_) => Fault::Partition(vec![Vec::new(), vec![target]]),
        Fault::ConfigureLink { .. } => Fault::ConfigureLink {
            from: target,
            to,
            both: true,
            config: LinkConfig { latency: None, loss: Some(100_000) },
        },
        Fault::Drop(_) => Fault::Drop(messages),
        Fault::Delay(..) => Fault::Delay(messages, 20 * MILLISECOND),
        Fault::Write(_, to) => Fault::Write(ShortText::new("x=1").unwrap(), to),
        Fault::ChangeMember(change, ..) => Fault::ChangeMember(change, target, Target::Leader),
        Fault::SetVoters(change, ..) => Fault::SetVoters(change, NodeSet::up_to(5) - node.into(), Target::Leader),
        action => action,
    };
    let fault = match action {
        Fault::Restart(_) => Some(Fault::Crash(target)),
        Fault::Resume(..) => Some(Fault::Pause(target)),
        Fault::Rejoin(_) | Fault::Heal => Some(Fault::Isolate(target)),
        Fault::HealLink { .. } => Some(cut),
        _ => None,
    };
    (fault, action)
}

pub fn advance_timeouts(player: &mut Player, count: u64) {
    player.advance(count * player.sim().failover_rules().timeout);
}
