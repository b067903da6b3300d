//! Charges the messages of each election to the account that explains it, where the highest ID wins.

use super::Accounts;
use super::actions::{ActionAccount, Effect};
use super::failover::Failover;
use crate::sim::EventId;
use crate::sim::facts::{Election, MessageCounts};

/// The messages of an account's elections. Heartbeats and acknowledgments aren't among them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct MessageCost {
    pub sent: MessageCounts,
    /// Those of the messages that went to crashed nodes.
    pub to_crashed: MessageCounts,
    /// Whether messages are still on their way, so that more may follow.
    pub is_growing: bool,
}

impl MessageCost {
    pub fn of(election: &Election) -> MessageCost {
        let mut cost = MessageCost::default();
        cost.add(election);
        cost
    }

    fn add(&mut self, election: &Election) {
        self.sent.merge(&election.messages);
        self.to_crashed.merge(&election.to_crashed);
        self.is_growing |= election.settled_at.is_none();
    }
}

impl Accounts<'_> {
    /// The messages of the elections that replaced the leader, including those that failed. `None` until it has ended.
    pub fn failover_messages(self, failover: &Failover) -> Option<MessageCost> {
        let ended = failover.ended?;
        let next = self.failover_after(failover.began).map_or(EventId::MAX, |next| next.since.event);
        let winners = failover.other_winners.iter().map(|other| other.node).chain(failover.winner());
        self.sum_messages(|election| {
            let is_won = election.winner.is_some_and(|winner| winners.clone().any(|node| node == winner.node));
            // Count an election that was in progress when the failure was noticed, unless it had run for a whole timeout.
            let was_open = election.winner.is_none()
                && election
                    .settled_at
                    .is_none_or(|at| at >= failover.detection.map_or(failover.since, |it| it.mark).at)
                && election.from + self.sim.failover_rules().timeout > failover.since.at;
            let is_within =
                election.first_event <= ended.event && (was_open || failover.since.event <= election.first_event);
            is_within || is_won && election.first_event < next && election.decided_at >= Some(ended.at)
        })
    }

    /// The messages of an election that the action started, and that the leader survived.
    pub fn action_messages(self, account: &ActionAccount) -> Option<MessageCost> {
        let ended = match &account.effect {
            Effect::Recovery(recovery) => recovery.ended,
            Effect::Survived(watch) => watch.settled,
            _ => return None,
        };
        let later = &self.actions()[self.actions().partition_point(|other| other.began <= account.began)..];
        let next = later.iter().find(|other| other.is_fault_or_repair()).map_or(EventId::MAX, |next| next.began.event);
        let is_in_failover = |event: EventId| {
            let failover = self.failovers().iter().rfind(|failover| failover.since.event <= event);
            failover.is_some_and(|failover| failover.ended.is_none_or(|ended| event <= ended.event))
        };
        self.sum_messages(|election| {
            (account.began.event..next).contains(&election.first_event)
                && election.winner.is_none()
                && !is_in_failover(election.first_event)
                && ended.is_none_or(|ended| election.first_event <= ended.event)
        })
    }

    /// `None` if the chosen elections have no messages.
    fn sum_messages(self, is_chosen: impl Fn(&Election) -> bool) -> Option<MessageCost> {
        if !self.sim.elects_highest_id() {
            return None;
        }
        let mut cost = MessageCost::default();
        for election in self.sim.facts().elections().all().filter(|election| is_chosen(election)) {
            cost.add(election);
        }
        (!cost.sent.is_empty()).then_some(cost)
    }
}
