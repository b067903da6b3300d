//! Leases, the ZooKeeper recipe and Kafka. A leader is lost once it stops, is disconnected, steps down or is dismissed.

use super::Strategy;
use crate::accounts::Moment;
use crate::accounts::blame::service::{crashed_while_blocked, deposed, reaches_majority};
use crate::accounts::blame::{Wait, breaks_since, head_start, pace, revise};
use crate::accounts::failover::{Attempt, Defeat, Failover, Obstacle, Problem, Win};
use crate::sim::journal::{Detection, Mark, Means};
use crate::sim::{CoordinationState, Note, ProcessId, Simulation, Term};
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub struct Service {
    /// The leader on the service's record.
    holder: Option<(ProcessId, Term)>,
    /// The server that counts down the old leader's session.
    timekeeper: Option<ProcessId>,
    /// How the old leader gave up by itself.
    step_down: Option<Detection>,
    /// Each standby's latest finding that a healthy leader's lease had lapsed.
    lapses: Vec<Detection>,
    /// Whether the leader was already cut off from the service when it learned of its win.
    has_won_disconnected: bool,
    /// The old leader, if it runs and is connected again, and only the service's answer is missing.
    returned: Option<ProcessId>,
}

impl Strategy for Service {
    fn disconnection(sim: &dyn Simulation, leader: ProcessId) -> Option<Problem> {
        (!sim.facts().reaches_working_server(leader)).then_some(Problem::NoService)
    }

    fn begin(&mut self, now: Moment, last: &mut Arc<Failover>) -> Option<Failover> {
        let sim = now.sim;
        let leader = last.winner()?;
        self.step_down = None;
        if let Some(lapse) = now.detection.filter(|it| matches!(it.means, Means::LeaseLapsed(_))) {
            self.lapses.retain(|it| it.process != lapse.process);
            self.lapses.push(lapse);
        }
        let deadline = now.detection.filter(|&it| is_step_down(it) && Some(it.process) == last.previous);
        if let Some(Detection { process, timer_set: Some(set), .. }) = deadline.filter(|it| it.process != leader) {
            Arc::make_mut(last).countdown.deadline_skewed_by = pace::drift(sim, process, set.at);
        }
        let may_fail = now.step.is_action()
            || now.step.is_random_pause()
            || self.has_won_disconnected && last.ended < Some(Mark::now(sim));
        if may_fail && let Some(cause) = Self::failure(now, leader) {
            return Some(Failover::new(sim, Some(leader), cause, None));
        }
        if !is_lost(now, leader) {
            return None;
        }
        if last.has_survivor() && now.is_aftermath(last) {
            revise_cause(now, Arc::make_mut(last), leader);
            Arc::make_mut(last).reopen(sim, None);
            return None;
        }
        // A standby's attempt to take the lease begins a failover only once it has succeeded.
        let claim = sim.journal().latest_detection().filter(|it| Some(it.process) == now.winner);
        // The leader can learn of that success before the standby does.
        let holder = sim.facts().leader_on_record().filter(|&it| it != leader);
        let lapse = self.lapses.iter().find(|it| Some(it.process) == holder && Some(it.mark) > last.ended);
        let detection = lapse.copied().or(now.detection).or(claim);
        let mut failover = Failover::new(sim, Some(leader), deposed(now, leader, detection), detection);
        failover.began = claim.map_or(failover.began, |it| it.mark).max(last.ended?);
        Some(failover)
    }

    fn advance(&mut self, now: Moment, failover: &mut Failover, is_new: bool) -> Option<ProcessId> {
        let sim = now.sim;
        if let Some(leader) = self.returned.take_if(|&mut it| !is_new && is_lost(now, it)) {
            revise_cause(now, failover, leader);
        }
        if failover.detection.is_none_or(is_step_down) {
            self.follow_countdown(now, failover);
            self.notice(now, failover);
            if now.winner.is_some() && now.winner == failover.previous {
                failover.notice_first(sim, self.step_down, None);
            }
            head_start(now, failover, |_, _, _| true);
        }
        if let Some(leader) = failover.previous {
            crashed_while_blocked(now, failover, leader);
            // A leader that has only lost its connection would have come back before anything expired.
            let was_reconnecting = matches!(failover.cause.problem, Problem::Unanswered(_))
                && failover.detection.is_some_and(is_step_down);
            if was_reconnecting
                && failover.attempts.is_empty()
                && now.step.is_action()
                && let Some(cause) = Self::failure(now, leader)
            {
                failover.cause.faults.merge(&cause.faults);
            }
        }
        // Until the service answers it again, a leader that is back can still miss its deadline.
        let answer = now.step.delivery.filter(|it| !it.message.from.is_node() && Some(it.message.to) == self.returned);
        let is_answered = answer.is_some_and(|it| it.sent_at >= sim.facts().last_fault_at());
        if now.is_routine() && !is_new && !is_answered {
            return None;
        }
        failover.update_stall(sim, now.obstacle(failover, missing_service));
        if is_new || !now.step.process?.is_node() {
            let is_journaled = sim.failover_rules().dismissal.is_some();
            let holder = if is_journaled { sim.journal().holder() } else { sim.facts().tenure_on_record() };
            let before = std::mem::replace(&mut self.holder, holder);
            let has_moved =
                if is_new { self.holder.map(|it| it.0) != failover.previous } else { before != self.holder };
            if has_moved && !matches!(now.step.notes[..], [Note::EpochRaised { .. }]) {
                pass_turn(now, failover, self.holder);
            }
        }
        let is_undisputed = failover.detection.is_none() && self.holder.map(|(node, _)| node) == failover.previous;
        let is_sound = |&it: &ProcessId| is_undisputed && sim.node(it).is_leader() && Self::problem(sim, it).is_none();
        self.returned = failover.previous.filter(is_sound);
        self.returned.filter(|_| is_answered)
    }

    fn adopt(&mut self, now: Moment, win: &Win) {
        self.has_won_disconnected = Self::problem(now.sim, win.node).is_some();
    }
}

fn is_dismissal(now: Moment) -> bool {
    now.detection.is_some_and(|it| !it.process.is_node())
}

fn is_lost(now: Moment, leader: ProcessId) -> bool {
    !now.sim.node(leader).is_leader() || is_dismissal(now) || now.winner.is_some_and(|winner| winner != leader)
}

/// For a `leader` that had seemed to survive, and is lost after all. A service that was out of action dismisses it only
/// once it is back, so that repair is part of the cause.
fn revise_cause(now: Moment, failover: &mut Failover, leader: ProcessId) {
    revise(now, failover, leader, deposed(now, leader, now.detection));
    if let Some(stall) = failover.stalls.last().filter(|_| is_dismissal(now)) {
        failover.cause.faults.merge(&stall.repairs);
    }
}

fn is_step_down(detection: Detection) -> bool {
    matches!(detection.means, Means::SteppedDown(_))
}

impl Service {
    /// A leader that steps down frees nothing at the service, so it is the one that noticed only if no other process does.
    fn notice(&mut self, now: Moment, failover: &mut Failover) {
        let Some(detection) = now.detection else { return };
        let is_blocked = failover.current_stall().is_some();
        let is_own = failover.previous == Some(detection.process);
        if is_step_down(detection) {
            self.step_down = is_own.then_some(detection).or(self.step_down);
            failover.notice_first(now.sim, self.step_down.filter(|_| is_blocked), None);
        } else if is_own && detection.means == Means::OwnLease && self.step_down.is_some() {
            failover.detection = self.step_down;
        } else if is_blocked || failover.detection.is_some() || now.sim.facts().takes_part(detection.process) {
            failover.detection = None;
            failover.notice_first(now.sim, Some(detection), None);
        }
    }

    /// Samples the countdown before it expires, because the server then discards the session.
    fn follow_countdown(&mut self, now: Moment, failover: &mut Failover) {
        let sim = now.sim;
        let start = |process| Some(sim.inspect(process).leader_expiry?.0);
        let began = failover.began.at;
        let (from, counter, has_restarted) = match now.detection.filter(|it| it.means.timeout().is_some()) {
            // A lease is counted down by each standby, or by a timer of the service.
            Some(Detection { process, timer_set, .. }) if failover.countdown.from.is_none() && sim.now() > began => {
                (start(process).or(timer_set.map(|it| it.at)), process, sim.node(process).started_at() >= began)
            }
            None if sim.now() == began || now.step.process.is_none_or(|process| !process.is_node()) => {
                let latest = sim.topology().servers().filter_map(|server| Some((start(server)?, server))).max();
                let before = std::mem::replace(&mut self.timekeeper, latest.map(|(_, server)| server));
                let Some((from, server)) = latest else { return };
                (Some(from), server, sim.now() > began && before != Some(server))
            }
            _ => return,
        };
        if from > failover.countdown.from {
            let counts = |it: ProcessId| it == counter || !it.is_node() && !counter.is_node();
            failover.countdown.from = from;
            failover.countdown.restarted_by =
                has_restarted.then(|| breaks_since(sim, began, &|a, b| counts(a) && counts(b)));
        }
    }
}

/// Records that the service has moved on to `holder`, past any node whose turn it was.
fn pass_turn(now: Moment, failover: &mut Failover, holder: Option<(ProcessId, Term)>) {
    let sim = now.sim;
    let mut passed = Mark::now(sim);
    if let Some(attempt) = failover.attempts.last_mut().filter(|attempt| attempt.defeat.is_none()) {
        let node = attempt.node;
        let since = attempt.began.at.min(sim.now().saturating_sub(sim.failover_rules().timeout));
        let has_restarted = sim.node(node).is_up() && sim.node(node).started_at() > since;
        // A node that missed the answer to its claim takes its own lease again. Nothing has expired.
        if let Some((_, term)) = holder.filter(|&(holder, _)| holder == node && !has_restarted)
            && matches!(sim.service_record(), Some(CoordinationState::Lease { .. }))
        {
            attempt.term = Some(term);
            return;
        }
        let breaks = breaks_since(sim, since, &|from, to| from == node && (to == node || !to.is_node()));
        // Ignore faults from the last renewal interval. The lease or session would have expired without them.
        attempt.faults = breaks.filter(|it| has_restarted || it.mark.at + sim.failover_rules().heartbeat <= sim.now());
        if let Some(server) = now.step.process.filter(|_| attempt.faults.is_empty()) {
            attempt.faults =
                (now.rules.explain_timeout)(Wait::new(sim, server, since), node).unwrap_or_default().faults;
        }
        // A standby gives up on that node when it sends its own claim.
        let claim = sim.kernel().facts.step.delivery.filter(|it| Some(it.message.from) == holder.map(|it| it.0));
        passed = claim.map_or(passed, |it| Mark { at: it.sent_at, event: it.sent_event }).max(attempt.began);
        attempt.defeat = Some((passed, if has_restarted { Defeat::OldSession } else { Defeat::Unavailable }));
    }
    if let Some((node, term)) = holder {
        failover.add_attempt(Attempt::new(node, Some(term), passed));
    }
}

fn missing_service(sim: &dyn Simulation) -> Obstacle {
    let has_healed = |a, b| sim.node(a).is_up() && sim.node(b).is_up() && sim.network().is_intact(a, b);
    if sim.network().config.is_tcp() && sim.topology().nodes().any(|node| reaches_majority(sim, node, &has_healed)) {
        Obstacle::Backoff
    } else if sim.topology().servers().any(|server| sim.facts().reaches_working_server(server)) {
        Obstacle::ServiceUnreachable
    } else {
        Obstacle::ServiceDown { members: sim.service_quorum().map_or(sim.topology().servers.into(), |it| it.total) }
    }
}
