//! Works out which replicas a partition's leader waits for, and which of them would fetch a new record.

use super::broker::{Broker, CONTROLLER};
use super::message::{FETCH, RECORDS};
use super::process::Process;
use super::rule_switches::Switch;
use super::shutdown::Lifecycle;
use crate::sim::{CommitRule, NodeSet, ProcessId, WorldView, WritePath};

pub(super) fn write_path(view: &WorldView<'_, Process>, node: ProcessId) -> Option<WritePath> {
    let Process::Broker(broker) = view.process(node).filter(|_| view.kernel.is_up(node))? else { return None };
    let leader = broker.leader_state.as_ref()?;
    let slot = view.topology.slot(node);
    let settings = &view.settings[slot];
    let acknowledgers = view.acknowledgers(node, [RECORDS, FETCH], |other| {
        matches!(other, Process::Broker(other) if other.lifecycle != Lifecycle::Stopped && follows(view, other, broker))
    });
    // A follower that has been away fetches again only when its own timer fires.
    let since = view.kernel.local_now(slot).saturating_sub(settings.fetch_wait);
    let has_fetched = |other: ProcessId| {
        let last_fetch = leader.followers.get(&other.number()).and_then(|it| it.last_fetch);
        let is_in_exchange =
            || view.kernel.has_message_in_flight(node, other) || view.kernel.has_message_in_flight(other, node);
        other == node || last_fetch.is_some_and(|(at, _)| at >= since || is_in_exchange())
    };
    let joining = acknowledgers.nodes().filter(|&other| !has_fetched(other)).collect();
    let brokers = |mask: u32| NodeSet::from_bits(mask >> 1);
    let isr = brokers(broker.partition.isr);
    let pending = leader.pending_isr.map_or(isr, brokers);
    let awaited = if settings.switches.contains(Switch::CommitWithoutIsr) { node.into() } else { isr | pending };
    let minimum = broker.min_isr(settings, view.topology) as usize;
    let in_sync = CommitRule::InSync { isr, awaited, lagging: isr - pending, minimum };
    let rule = if settings.acks_all { in_sync } else { CommitRule::Alone };
    Some(WritePath { rule, acknowledgers, joining, needs_own_disk: true })
}

/// Whether both brokers are in the same epoch, or the controller's news is on its way to the one that isn't.
fn follows(view: &WorldView<'_, Process>, follower: &Broker, leader: &Broker) -> bool {
    let expects_news = |broker: &Broker| view.kernel.has_message_in_flight(CONTROLLER, ProcessId::Node(broker.me));
    let (own, epoch) = (follower.partition.leader_epoch, leader.partition.leader_epoch);
    own < epoch && expects_news(follower)
        || follower.partition.leader == leader.me && (own == epoch || expects_news(leader))
}
