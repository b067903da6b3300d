//! The rows that say what failed, and what is still missing.

use super::{Row, RowKind, Teller, service_name};
use crate::formatting::{format_duration, format_node_set, printed_span, spell_count};
use crate::lookup::sentence_case;
use crate::t;
use conclave_engine::accounts::failover::{Attempt, Defeat, Faults, Mark, Obstacle, Stall};
use conclave_engine::sim::{CompactSort, Fault, Initiator, NodeSet, QuorumKind};

impl Teller<'_> {
    pub(super) fn setbacks(&self) -> Option<Row> {
        let mark = self.failover.first_setback()?;
        let mut defeats: Vec<(&Attempt, Mark, Defeat)> = self.failover.defeats().collect();
        // The rivals in a split vote lose one election together.
        defeats.dedup_by(|a, b| matches!(a.2, Defeat::SplitVote(_)) && (a.0.term, a.2) == (b.0.term, b.2));
        let count = defeats.len() + self.failover.dropped_attempts;
        defeats.sort_compactly_by_key(|(attempt, _, defeat)| (attempt.faults.is_empty(), defeat.is_routine()));
        let mut sentences = self.describe_defeats(&defeats);
        let ended = || {
            self.failover.stalls.iter().filter_map(|stall| Some((stall, printed_span(stall.began.at, stall.ended?.at))))
        };
        let title = match (ended().next_back(), defeats.first()) {
            (Some((stall, _)), _) => {
                let earlier = ended().map(|(other, _)| other).rfind(|other| other.obstacle.id() != stall.obstacle.id());
                for told in [stall].into_iter().chain(earlier) {
                    sentences.insert(0, self.describe_stall(told));
                }
                let time = format_duration(ended().map(|(_, time)| time).sum());
                let blocked = match stall.repairs.all().last().map(|repair| &repair.action) {
                    Some(repair) => t!(
                        "failover-blocked-until",
                        time,
                        is_prompt = stall.ended.is_some_and(|end| end.at == repair.at),
                        by_user = repair.initiator == Initiator::User,
                        did = self.namer().clause(&[repair])
                    ),
                    None => t!("failover-blocked", time),
                };
                t!("failover-blocked-and-failed", blocked, count)
            }
            (None, Some(&(attempt, _, defeat))) if count == 1 => self.defeat_title(attempt, defeat),
            _ => t!("failover-attempts-failed", count = spell_count(count)),
        };
        Some(Row::new(RowKind::Setbacks, Some(mark), title, sentences))
    }

    fn defeat_title(&self, attempt: &Attempt, defeat: Defeat) -> String {
        match (defeat, attempt.term) {
            (Defeat::SplitVote(_), _) => t!("headline-split-vote", in_term = self.words.in_term(attempt.term)),
            (Defeat::Unseated, _) => t!("failover-led-briefly", node = attempt.node),
            _ if self.sim.has_service() => t!("failover-lost-turn", node = attempt.node, service = self.service),
            (_, Some(term)) => t!("failover-failed-to-win", node = attempt.node, term = self.words.term(term)),
            (_, None) => t!("failover-election-restarted").into(),
        }
    }

    /// One defeat of each kind, and then those of other nodes. No fault is named twice.
    fn describe_defeats(&self, defeats: &[(&Attempt, Mark, Defeat)]) -> Vec<String> {
        let mut told: Vec<(&Attempt, Defeat)> = Vec::new();
        let mut sentences = Vec::new();
        for by_node in [false, true] {
            for &(attempt, _, defeat) in defeats {
                let is_alike = |(other, kind): &(&Attempt, Defeat)| {
                    kind.id() == defeat.id() && (!by_node || self.losers(other, *kind).contains(attempt.node))
                };
                if !told.iter().any(is_alike) {
                    let stalls =
                        self.failover.stalls.iter().rfind(|stall| stall.ended.is_some()).map(|stall| &stall.faults);
                    let named = told.iter().map(|(other, _)| &other.faults).chain(stalls);
                    let faults = named.fold(attempt.faults.clone(), |faults, other| faults.without(other));
                    sentences.push(self.describe_defeat(attempt, defeat, &faults));
                    told.push((attempt, defeat));
                }
            }
        }
        sentences
    }

    /// The nodes that one sentence about this defeat covers.
    fn losers(&self, attempt: &Attempt, defeat: Defeat) -> NodeSet {
        let is_shared = |other: &Attempt| {
            matches!(defeat, Defeat::NoQuorum(_) | Defeat::Preempted)
                || defeat == Defeat::Outvoted && other.term == attempt.term
        };
        let alike = self.failover.defeats().filter(|&(other, _, kind)| is_shared(other) && kind == defeat);
        alike.map(|(other, ..)| other.node).chain([attempt.node]).collect()
    }

    fn describe_defeat(&self, attempt: &Attempt, defeat: Defeat, faults: &Faults) -> String {
        let node = attempt.node;
        let losers = self.losers(attempt, defeat);
        let needed = attempt.needed;
        let unit = self.unit(attempt.asks_for);
        let drop = attempt.faults.all().iter().find(|fault| matches!(fault.action.fault, Fault::Drop(_)));
        let by =
            drop.map_or("network", |fault| if fault.action.initiator == Initiator::User { "user" } else { "script" });
        let clause = match defeat {
            Defeat::LostVotes(voters) | Defeat::LostMessages(voters) => {
                let kind = attempt
                    .asks_for
                    .filter(|_| matches!(defeat, Defeat::LostVotes(_)))
                    .map_or("messages", QuorumKind::id);
                let what = t!("failover-lost-messages", kind, count = voters.len(), nodes = format_node_set(voters));
                return t!("failover-defeat-lost", by, what, node, needed, unit);
            }
            Defeat::Unavailable => t!(
                "failover-defeat-unavailable",
                node,
                in_term = self.words.in_term(attempt.term),
                service = self.service
            ),
            Defeat::NoQuorum(reached) => {
                t!("failover-defeat-no-quorum", nodes = format_node_set(losers), count = losers.len(), reached, needed)
            }
            Defeat::OldSession => return t!("failover-defeat-old-session", node),
            Defeat::StaleLog { voters, by_term } => {
                let lag = if by_term == voters {
                    "term"
                } else if by_term.is_empty() {
                    "length"
                } else {
                    "both"
                };
                t!("failover-defeat-stale-log", node, voters = format_node_set(voters), lag)
            }
            Defeat::Outvoted => t!(
                "failover-defeat-outvoted",
                nodes = format_node_set(losers),
                in_term = self.words.in_term(attempt.term)
            ),
            Defeat::SplitVote(rivals) => t!(
                "failover-defeat-split",
                rivals = format_node_set(rivals),
                needed,
                in_term = self.words.in_term(attempt.term)
            ),
            Defeat::Preempted if losers.len() > 1 => {
                t!("failover-defeat-all-preempted", nodes = format_node_set(losers), term_word = self.words.term_word())
            }
            Defeat::Preempted => t!("failover-defeat-preempted", node, term_word = self.words.term_word()),
            Defeat::Refused(voters, reason) => {
                t!(
                    "failover-defeat-refused",
                    node,
                    count = voters.len(),
                    voters = format_node_set(voters),
                    reason = self.words.name("reason", reason.0)
                )
            }
            Defeat::Unseated => t!(
                "failover-defeat-unseated",
                node,
                has_rival = self
                    .failover
                    .attempts
                    .iter()
                    .any(|it| it.term > attempt.term && attempt.defeat.is_some_and(|(end, _)| it.began <= end)),
                term_word = self.words.term_word()
            ),
            Defeat::Unfinished => t!("failover-defeat-unfinished", node),
        };
        self.because_of(faults, &clause)
    }

    /// What a candidate collects, in the plural.
    pub(super) fn unit(&self, kind: Option<QuorumKind>) -> String {
        self.words.name("bench", kind.unwrap_or(QuorumKind::Votes).id())
    }

    /// A sentence that gives `clause` as the result of the faults, if there are any.
    pub(super) fn because_of(&self, faults: &Faults, clause: &str) -> String {
        as_result(self.name_later_faults(faults), clause)
    }

    pub(super) fn missing(&self) -> Option<Row> {
        let stall = self.failover.current_stall()?;
        Some(Row::new(
            RowKind::Missing,
            Some(stall.began),
            t!("failover-stalled").into(),
            vec![self.describe_stall(stall)],
        ))
    }

    fn describe_stall(&self, stall: &Stall) -> String {
        let past = stall.ended.is_some();
        let clause = match stall.obstacle {
            Obstacle::NoneRunning => t!("failover-obstacle-none-running", past),
            Obstacle::NoQuorum { reached, needed, total, .. } => {
                t!("failover-obstacle-no-quorum", past, reached, needed, total)
            }
            Obstacle::Backoff => t!("failover-obstacle-backoff", past),
            Obstacle::NoJointQuorum => t!("failover-obstacle-no-joint-quorum", past),
            Obstacle::NoValidQuorum => t!("failover-obstacle-no-valid-quorum", past),
            Obstacle::ServiceDown { members } => {
                t!("failover-obstacle-service-down", past, members, service = service_name(self.sim))
            }
            Obstacle::ServiceUnreachable => {
                t!("failover-obstacle-service-unreachable", past, service = service_name(self.sim))
            }
            Obstacle::UnreachableFavorite(node) => t!("failover-obstacle-favorite", past, node),
            Obstacle::UnconfirmedFavorite { favorite, undecided } => {
                t!("failover-obstacle-unconfirmed", past, node = favorite, nodes = format_node_set(undecided))
            }
            Obstacle::AbsentWinner { winner, .. } => t!("failover-obstacle-absent", past, node = winner),
            Obstacle::Bypassed(node) => t!("failover-obstacle-bypassed", past, node),
            Obstacle::Circling(node) => t!("failover-obstacle-circling", past, node),
            Obstacle::LockDelay(delay) => t!("failover-obstacle-lock-delay", delay = format_duration(delay)),
            Obstacle::Failsafe => t!("failover-obstacle-failsafe", node = self.old_leader()),
            Obstacle::Deferred(nodes) => {
                t!("failover-obstacle-deferred", nodes = format_node_set(nodes), leader = self.old_leader())
            }
            Obstacle::Offline(nodes) => t!("failover-obstacle-offline", past, nodes = format_node_set(nodes)),
            Obstacle::Excluded(nodes, _) => {
                t!("failover-obstacle-excluded", past, reason = stall.obstacle.id(), nodes = format_node_set(nodes))
            }
            Obstacle::Yields { node, rival } => t!("failover-obstacle-yields", past, node, rival),
        };
        // An obstacle follows from all of its faults together, including those that the cause has named.
        as_result(self.name_later_faults(&stall.faults).and(self.name_faults(&stall.faults)), &clause)
    }
}

fn as_result(faults: Option<String>, clause: &str) -> String {
    match faults {
        Some(faults) => t!("failover-result-of", faults, clause),
        None => sentence_case(clause) + ".",
    }
}
