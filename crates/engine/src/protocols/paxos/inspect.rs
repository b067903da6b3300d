//! Describes a Paxos node's state for the inspector and the cluster view.

use super::disk::{Acceptance, PaxosDisk};
use super::invariants::Invariants;
use super::leader::Leader;
use super::message::{ACCEPT, ACCEPTED};
use super::process::{Paxos, PaxosTimer, Phase};
use super::rule_switches::Switch;
use super::settings::{Mode, PaxosSettings};
use super::value::Value;
use super::{Ballot, Slot};
use crate::sim::journal::FailoverRules;
use crate::sim::legend::{ELECTION_TIMER, HEARTBEAT, LegendItem, REPLY, message};
use crate::sim::network::message::Shape;
use crate::sim::protocol::Timer;
use crate::sim::{
    AcceptorState, DisplayValue, Inspect, Inspection, InspectorRow, LogCell, LogEntry, LogExtent, LogKind, NodeSet,
    ProcessId, QuorumCount, QuorumKind, VoterChange, VoterStatus, WorldView, WritePath,
};
use std::collections::BTreeMap;

/// Number of most recent log slots shown when a node is inspected.
const MAX_VISIBLE_SLOTS: u64 = 24;

impl Inspect for Paxos {
    fn inspect(&self, disk: &PaxosDisk, inspection: &mut Inspection) {
        self.describe_phase(inspection);
        inspection.card = acceptor_rows(self.promised, &self.accepted);
        inspection.add_row("ballot", self.ballot().map_or(DisplayValue::Empty, DisplayValue::Term));
        inspection.add_row("seen", format_ballot(self.highest_seen));
        inspection.add_row("commit", DisplayValue::Number(self.chosen_up_to()));
        inspection.add_row("chosen", format_values(&self.chosen));
        let members = self.membership();
        if members.voters.len() < self.votes.len() || self.has_chosen_voters {
            inspection.set_members(members);
        }
        if let Some((_, value)) = self.pending_write {
            inspection.add_row("wish", DisplayValue::Text(value.to_string()));
        }
        if let Phase::Leading(leader) = &self.phase {
            inspection.add_row("next", DisplayValue::Number(leader.next_slot));
            let open_slots = leader.proposals.iter().take(inspection.listed_entries).map(|proposal| proposal.slot);
            inspection.add_row("open", DisplayValue::Numbers(open_slots.collect()));
        }
        if let Some(leader) = self.lease_holder {
            inspection.add_row("granted", DisplayValue::Process(leader));
        }
        let is_chosen = |slot| slot <= self.chosen_up_to() || self.chosen_after_gap.contains_key(&slot);
        add_slot_strip(&self.accepted, is_chosen, inspection);
        disk.add_rows(inspection);
        let acceptor = disk.acceptor_state(self.promised, &self.accepted, &self.chosen);
        let wants = self.pending_write.map(|(_, value)| value.to_string());
        let proposing = match self.phase {
            Phase::Accepting { value, .. } => value.map(|value| value.to_string()),
            _ => None,
        };
        inspection.acceptor = Some(AcceptorState { wants, proposing, ..acceptor });
        let next_voters = self.pending_voter_sets().next().filter(|&voters| voters != members.voters);
        inspection.voter_change = next_voters.map(|new| VoterChange { old: members.voters, new });
    }

    fn inspect_disk(disk: &PaxosDisk, inspection: &mut Inspection) {
        inspection.subtitle = Some(promise_subtitle(disk.promised));
        inspection.card = acceptor_rows(disk.promised, &disk.accepted);
        add_slot_strip(&disk.accepted, |slot| slot <= disk.chosen.len() as Slot, inspection);
        inspection.add_durable_row("chosen", format_values(&disk.chosen));
        disk.add_rows(inspection);
        inspection.acceptor = Some(disk.acceptor_state(disk.promised, &disk.accepted, &disk.chosen));
    }

    fn log_extent(node: Option<&Paxos>, disk: &PaxosDisk) -> Option<LogExtent> {
        let KnownSlots { accepted, chosen, chosen_later } = KnownSlots::of(node, disk);
        let ends = [accepted.keys().next_back(), chosen_later.and_then(|later| later.keys().next_back())];
        let length = ends.into_iter().flatten().fold(chosen.len(), |length, &slot| length.max(slot as usize));
        Some(LogExtent { kind: LogKind::Slots, length, committed: chosen.len() })
    }

    fn log_entry(node: Option<&Paxos>, disk: &PaxosDisk, position: usize) -> Option<LogEntry> {
        let KnownSlots { accepted, chosen, chosen_later } = KnownSlots::of(node, disk);
        let slot = position as Slot + 1;
        let learned = chosen.get(position).or_else(|| chosen_later?.get(&slot)).copied();
        let own = accepted.get(&slot).filter(|own| learned.is_none_or(|value| value == own.value));
        let value = learned.or(own.map(|own| own.value));
        Some(LogEntry {
            term: own.map(|own| own.ballot),
            is_committed: learned.is_some(),
            changes_members: value.and_then(Value::voters).is_some(),
            value: value.and_then(|value| LogEntry::unpack(value.number())),
        })
    }

    fn inspect_cluster(settings: &PaxosSettings, checker: &Invariants, inspection: &mut Inspection) {
        if let Some(acceptor) = &mut inspection.acceptor {
            acceptor.is_single_decree = settings.mode == Mode::SingleDecree;
            acceptor.truly_chosen = checker.first_chosen().map(|chosen| (chosen.ballot, chosen.value.to_string()));
        }
    }

    fn legend(settings: &PaxosSettings) -> Vec<LegendItem> {
        let (prepare, promise) = (message(Shape::Request, "prepare"), message(Shape::Grant, "promise"));
        let accept = message(Shape::Entries, "accept");
        match settings.mode {
            Mode::Multi => vec![HEARTBEAT, REPLY, prepare, promise, accept, ELECTION_TIMER],
            Mode::SingleDecree => {
                vec![prepare, promise, accept, message(Shape::Reply, "accepted"), message(Shape::Reject, "nack")]
            }
        }
    }

    fn write_path(view: &WorldView<'_, Paxos>, _: &Invariants, node: ProcessId) -> Option<WritePath> {
        let Phase::Leading(leader) = &view.process(node).filter(|_| view.kernel.is_up(node))?.phase else {
            return None;
        };
        let ignores_promises = view.settings[0].switches.contains(Switch::AcceptAnyBallot);
        let accepts = |other: &Paxos| other.promised <= leader.ballot || ignores_promises;
        Some(view.kernel.majority_path(node, view.acknowledgers(node, [ACCEPT, ACCEPTED], accepts)))
    }

    fn failover_rules(settings: &PaxosSettings) -> FailoverRules {
        FailoverRules::new(settings.leader_timeout, settings.heartbeat, &["window", "slack", "lease"], false)
    }
}

impl Paxos {
    fn describe_phase(&self, inspection: &mut Inspection) {
        let timer = match &self.phase {
            Phase::Follower { leader } => {
                inspection.subtitle = match leader {
                    Some(ballot) => Some(("ballot", DisplayValue::Term(*ballot))),
                    None if self.mode == Mode::SingleDecree && !self.chosen.is_empty() => {
                        Some(("learned", DisplayValue::Text(self.chosen[0].to_string())))
                    }
                    None => Some(promise_subtitle(self.promised)),
                };
                // After a failed attempt, the backoff timer starts the next election.
                inspection.alternative_timer = Some(PaxosTimer::Backoff.number());
                PaxosTimer::LeaderTimeout
            }
            Phase::Waiting => {
                inspection.subtitle = Some(promise_subtitle(self.promised));
                PaxosTimer::Election
            }
            Phase::Probing { replies, .. } => {
                inspection.subtitle = Some(("asking", DisplayValue::Empty));
                inspection.quorum = Some(self.tally(QuorumKind::Answers, *replies, NodeSet::default()));
                PaxosTimer::Round
            }
            Phase::Preparing { ballot, promises, rejections, .. } => {
                inspection.subtitle = Some(("preparing", DisplayValue::Term(*ballot)));
                inspection.quorum = Some(self.tally(QuorumKind::Promises, *promises, *rejections));
                PaxosTimer::Round
            }
            Phase::Accepting { ballot, accepts, .. } => {
                inspection.subtitle = Some(("accepting", DisplayValue::Term(*ballot)));
                inspection.quorum = Some(self.tally(QuorumKind::Accepts, *accepts, NodeSet::default()));
                PaxosTimer::Round
            }
            Phase::Leading(leader) => {
                inspection.rejected_by = leader.rejections;
                inspection.subtitle = Some(("ballot", DisplayValue::Term(leader.ballot)));
                inspection.quorum = Some(self.leader_tally(leader));
                PaxosTimer::Lease
            }
        };
        inspection.displayed_timer = Some(timer.number());
    }

    /// Quorum progress for the inspector: acceptances of the oldest pending proposal, or else heartbeat replies.
    fn leader_tally(&self, leader: &Leader) -> QuorumCount {
        match leader.proposals.front() {
            Some(proposal) => self.tally(QuorumKind::Accepts, proposal.accepts, NodeSet::default()),
            None => {
                self.tally(QuorumKind::Heard, leader.recently_active[0] | leader.recently_active[1], NodeSet::default())
            }
        }
    }

    fn tally(&self, kind: QuorumKind, granted: NodeSet, rejected: NodeSet) -> QuorumCount {
        let vote_of = |node: ProcessId| match () {
            () if granted.contains(node) => VoterStatus::Counted,
            () if rejected.contains(node) => VoterStatus::Rejected,
            () => VoterStatus::Pending,
        };
        let members = self.membership();
        let nodes = (1..=self.votes.len() as u8).map(ProcessId::Node);
        let voters = nodes.filter(|&node| members.may_vote(node)).map(|node| (node, vote_of(node))).collect();
        QuorumCount { kind, voters, needed: members.quorum() as u8, binding: true }
    }
}

impl PaxosDisk {
    fn add_rows(&self, inspection: &mut Inspection) {
        inspection.add_durable_row("promised", format_ballot(self.promised));
        inspection.add_durable_row("used", DisplayValue::Number(self.last_ballot_number));
        let accepted = DisplayValue::Text(self.latest_acceptances());
        inspection.add_durable_row("accepted", accepted.clone());
        inspection.deciding = vec![("promised", format_ballot(self.promised)), ("accepted", accepted)];
    }

    /// The state of an acceptor with this disk, given the values that it acts on.
    fn acceptor_state(
        &self,
        promised: Ballot,
        accepted: &BTreeMap<Slot, Acceptance>,
        chosen: &[Value],
    ) -> AcceptorState {
        AcceptorState {
            promised: (promised != Ballot::default()).then_some(promised),
            accepted: accepted.values().next_back().map(|acceptance| acceptance.ballot),
            accepted_value: accepted.values().next_back().map(|acceptance| acceptance.value.to_string()),
            stored_acceptances: self.latest_acceptances(),
            first_stored: self.accepted.values().next().map(|stored| (stored.ballot, stored.value.to_string())),
            first_chosen: chosen.first().map(Value::to_string),
            ..AcceptorState::default()
        }
    }

    fn latest_acceptances(&self) -> String {
        let last = self.accepted.keys().next_back().copied().unwrap_or(0);
        let visible = self.accepted.range((last + 1).saturating_sub(MAX_VISIBLE_SLOTS)..);
        let text: Vec<String> =
            visible.map(|(slot, acceptance)| format!("{slot}: {} {}", acceptance.ballot, acceptance.value)).collect();
        text.join(", ")
    }
}

/// Formats the most recently chosen values as a comma-separated list in log order, for display.
fn format_values(chosen: &[Value]) -> DisplayValue {
    let latest = &chosen[chosen.len().saturating_sub(MAX_VISIBLE_SLOTS as usize)..];
    match latest {
        [] => DisplayValue::Empty,
        _ => DisplayValue::Text(latest.iter().map(Value::to_string).collect::<Vec<String>>().join(", ")),
    }
}

fn format_ballot(ballot: Ballot) -> DisplayValue {
    if ballot == Ballot::default() { DisplayValue::Empty } else { DisplayValue::Term(ballot) }
}

fn promise_subtitle(promised: Ballot) -> (&'static str, DisplayValue) {
    if promised == Ballot::default() {
        ("unpromised", DisplayValue::Empty)
    } else {
        ("promised", format_ballot(promised))
    }
}

/// Rows for the node inspector: the acceptor's promised ballot, and the ballot accepted in its highest log slot.
fn acceptor_rows(promised: Ballot, accepted: &BTreeMap<Slot, Acceptance>) -> Vec<InspectorRow> {
    let latest =
        accepted.values().next_back().map_or(DisplayValue::Empty, |acceptance| DisplayValue::Term(acceptance.ballot));
    let row = |id, value| InspectorRow { id, value, durable: true };
    vec![row("promised", format_ballot(promised)), row("accepted", latest)]
}

/// Adds a strip with one cell per log slot to the node inspector. An empty cell is a gap in the log.
fn add_slot_strip(slots: &BTreeMap<Slot, Acceptance>, is_chosen: impl Fn(Slot) -> bool, inspection: &mut Inspection) {
    let Some(&last) = slots.keys().next_back() else { return };
    inspection.log_start = last.saturating_sub(MAX_VISIBLE_SLOTS - 1).max(1);
    for slot in inspection.log_start..=last {
        let ballot = slots.get(&slot).map_or(Ballot::default(), |acceptance| acceptance.ballot);
        inspection.log.push(LogCell { number: ballot.number, prefix: ' ', term: ballot, settled: is_chosen(slot) });
    }
}

/// What a node knows about the slots of the log.
struct KnownSlots<'a> {
    accepted: &'a BTreeMap<Slot, Acceptance>,
    /// The chosen values from slot 1 on.
    chosen: &'a [Value],
    /// The chosen values after a gap, which a crash erases.
    chosen_later: Option<&'a BTreeMap<Slot, Value>>,
}

impl<'a> KnownSlots<'a> {
    fn of(node: Option<&'a Paxos>, disk: &'a PaxosDisk) -> KnownSlots<'a> {
        match node {
            Some(node) => KnownSlots {
                accepted: &node.accepted,
                chosen: &node.chosen,
                chosen_later: Some(&node.chosen_after_gap),
            },
            None => KnownSlots { accepted: &disk.accepted, chosen: &disk.chosen, chosen_later: None },
        }
    }
}
