//! Raft, Paxos, Zab and custom code. A leader is lost as soon as no connected quorum follows it.

use super::{Strategy, challenger};
use crate::accounts::Moment;
use crate::accounts::blame::quorum::{deposed, deposes_alone, follows, reconfiguration, removal};
use crate::accounts::blame::{Faults, head_start, orders, revise, tenure_start};
use crate::accounts::failover::{Failover, Obstacle, Problem, Win};
use crate::sim::journal::{Detection, Mark, Means};
use crate::sim::{Members, ProcessId, Role, Simulation};
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub struct Quorum {
    leader: Option<ProcessId>,
    /// The membership with which it was elected.
    members: Members,
    /// The latest request to change the membership.
    last_change: Faults,
    /// Whether followers don't report their leader, as custom code may choose. Its outages then never end.
    has_silent_followers: bool,
}

impl Quorum {
    fn is_outage(&self, sim: &dyn Simulation) -> bool {
        !self.has_silent_followers && sim.facts().outage_periods().is_ongoing()
    }
}

impl Strategy for Quorum {
    fn disconnection(sim: &dyn Simulation, leader: ProcessId) -> Option<Problem> {
        let voters = sim.members_of(leader).voters;
        let connected = sim.node(leader).connected_nodes();
        (!sim.is_quorum(leader, connected))
            .then(|| Problem::NoQuorum { reached: (connected & voters).len(), total: voters.len() })
    }

    fn begin(&mut self, now: Moment, last: &mut Arc<Failover>) -> Option<Failover> {
        let sim = now.sim;
        let leader = self.leader?;
        if let Some(change) = now.order.filter(|it| it.problem == Problem::Reconfigured) {
            self.last_change = change.faults.clone();
        }
        let is_lost = self.is_outage(sim) || self.has_silent_followers && !is_sound(sim, leader);
        if !is_lost && now.winner.is_none_or(|winner| winner == leader) {
            // Another leader can have a quorum after a forced change of the voters.
            if (now.step.is_action() || !sim.node(leader).is_leader()) && !is_sound(sim, leader) {
                self.leader = sim.leader().or(self.leader);
            }
            return None;
        }
        let (mut cause, detection) = if let Some(cause) = Self::failure(now, leader) {
            (cause, None)
        } else {
            let suspecting = now.step.process.into_iter().chain(sim.node(leader).connected_nodes().nodes());
            let first = suspecting
                .filter(|&node| sim.node(node).is_up() && !follows(sim, node, leader))
                .find_map(|node| sim.journal().first_suspicion_behind(node, tenure_start(sim, leader)));
            if now.is_aftermath(last) && (last.has_survivor() || self.is_outage(sim) && now.is_same_race(last, first)) {
                revise(now, Arc::make_mut(last), leader, deposed(now, leader, first).0);
                Arc::make_mut(last).reopen(sim, first.and_then(|it| it.suspicion));
                return None;
            }
            deposed(now, leader, first)
        };
        cause = removal(sim, leader, &cause, &self.last_change).unwrap_or(cause);
        cause.faults.merge(&reconfiguration(now, leader, self.members, detection));
        Some(Failover::new(sim, Some(leader), cause, detection))
    }

    fn advance(&mut self, now: Moment, failover: &mut Failover, is_new: bool) -> Option<ProcessId> {
        let sim = now.sim;
        if now.is_routine() && !is_new {
            return None;
        }
        let is_blocked = failover.current_stall().is_some();
        // A leader that an earlier failover replaced reacts to that one.
        let is_stale = |it: &Detection| {
            matches!(it.means, Means::SteppedDown(_)) && failover.previous.is_some_and(|leader| leader != it.process)
        };
        let detection = now.detection.filter(|it| !is_stale(it) && (is_blocked || sim.facts().takes_part(it.process)));
        let is_earlier =
            |sender| sim.facts().candidacies().latest_of(sender).is_some_and(|it| it.step < failover.began.event);
        let detection = detection.map(|it| match it.means {
            Means::Message(sender) if now.rules.counts_votes && is_earlier(sender) => {
                Detection::already_electing(it.mark, sender)
            }
            _ => it,
        });
        failover.notice_first(sim, detection, now.winner);
        head_start(now, failover, |now, leader, it| {
            let has_peers = now
                .sim
                .topology()
                .nodes()
                .any(|peer| peer != it.process && now.sim.network().is_linked(it.process, peer));
            has_peers && deposes_alone(now, leader, it)
        });
        if matches!(failover.cause.problem, Problem::Forced(_)) && (is_new || now.step.is_action()) {
            failover.cause.faults.merge(&orders::forced_at(sim, failover.since.at));
        }
        failover.update_stall(sim, now.obstacle(failover, missing_quorum));
        if now.rules.counts_votes {
            failover.update_campaigns(sim, now.step, is_new);
        } else if (now.rules.chooses)(sim, now.step).is_some() {
            failover.chosen = Some(Mark::now(sim));
        }
        let is_safe = |it| !self.is_outage(sim) && is_sound(sim, it) && challenger(sim, sim.node(it).term()).is_none();
        let leaders = sim.facts().running_leaders().nodes().filter(|&it| is_safe(it));
        failover.previous.and(leaders.max_by_key(|&node| sim.facts().followers_of(node).len()))
    }

    fn adopt(&mut self, now: Moment, win: &Win) {
        let sim = now.sim;
        self.has_silent_followers |= sim.is_custom()
            && now.step.delivery.is_some_and(|flight| {
                let state = sim.node(flight.message.to).role_state();
                let is_claim = flight.message.from == win.node && flight.sent_event > win.mark.event;
                is_claim && (state.role, state.leader, state.term) == (Role::Follower, None, win.term)
            });
        self.leader = Some(win.node);
        self.members = sim.members_of(win.node);
    }

    /// A failover ends once a quorum follows its winner, or once that node is lost in turn.
    fn is_over(&self, now: Moment, win: &Win) -> bool {
        !self.is_outage(now.sim) || now.winner.is_some() || !is_sound(now.sim, win.node)
    }
}

fn is_sound(sim: &dyn Simulation, leader: ProcessId) -> bool {
    sim.node(leader).is_leader() && Quorum::problem(sim, leader).is_none()
}

fn missing_quorum(sim: &dyn Simulation) -> Obstacle {
    let healed = |node| sim.nodes_where(|peer| peer.is_up() && sim.network().is_intact(node, peer.id()));
    let awaits_tcp =
        |node| sim.node(node).is_up() && sim.members_of(node).may_vote(node) && sim.is_quorum(node, healed(node));
    if sim.network().config.is_tcp() && sim.topology().nodes().any(awaits_tcp) {
        Obstacle::Backoff
    } else if sim.members().outgoing_voters.is_empty() {
        Obstacle::lack_of_quorum(sim, sim.members().quorum()).unwrap_or(Obstacle::NoValidQuorum)
    } else {
        Obstacle::NoJointQuorum
    }
}
