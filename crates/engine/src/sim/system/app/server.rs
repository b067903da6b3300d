//! What becomes of an attempt at the node that receives it.

use super::config::Routing;
use super::router::is_powered_off;
use super::{Answer, App, Attempt, Host, Task, begin_step, delay, value_of};
use crate::sim::{DatabaseStatus, Kernel, Note, ProcessId, Reason, RequestId, RequestOutcome, Response, Simulation};

/// An attempt that a node hasn't answered yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Waiting {
    attempt: Attempt,
    id: RequestId,
    /// The index of the write, if a database has to commit it.
    database_write: Option<u64>,
}

impl App {
    /// Whether a node is too frozen to read its requests. A database outlives its frozen agent.
    fn is_frozen(&self, sim: &dyn Simulation, node: ProcessId) -> bool {
        let node = sim.node(node);
        node.is_paused() && !(node.is_working() && self.router.routing == Routing::Proxy)
    }

    pub(super) fn arrive(&mut self, host: &mut dyn Host, attempt: Attempt) {
        let Attempt { request, node, .. } = attempt;
        begin_step(host.kernel_mut(), Note::AppArrived { request, node });
        if host.sim().node(node).is_down() {
            self.answer(host.kernel_mut(), attempt, Answer::Refused { hint: None });
        } else if self.is_frozen(host.sim(), node) {
            self.parked.push(attempt);
        } else if self.router.routing == Routing::Proxy {
            let (id, database_write) = host.insert(node, value_of(request));
            if database_write.is_none() {
                host.respond(node, id, Response::Rejected(Reason("not_the_leader")));
            }
            self.await_response(Waiting { attempt, id, database_write });
        } else if self.config.is_idempotent && self.state_mut(request).is_repeat() {
            let (id, is_known) = host.submit_again(node, value_of(request));
            self.state_mut(request).was_recognized |= is_known;
            self.await_response(Waiting { attempt, id, database_write: None });
        } else {
            let id = host.submit(node, value_of(request));
            self.await_response(Waiting { attempt, id, database_write: None });
        }
    }

    fn await_response(&mut self, waiting: Waiting) {
        self.state_mut(waiting.attempt.request).has_arrived = true;
        self.submitted.push((waiting.id, waiting.attempt.request as usize));
        self.waiting.push(waiting);
    }

    /// Sends the responses that are ready, and hands resumed nodes their requests, even those that have timed out.
    pub(super) fn collect_responses(&mut self, host: &mut dyn Host) {
        if host.kernel_mut().changes.role_states {
            for attempt in std::mem::take(&mut self.parked) {
                if self.is_frozen(host.sim(), attempt.node) {
                    self.parked.push(attempt);
                } else if host.sim().node(attempt.node).is_down() {
                    self.answer(host.kernel_mut(), attempt, Answer::Unknown);
                } else {
                    self.schedule(host.kernel_mut(), 0, Task::Arrive(attempt));
                }
            }
        }
        if self.waiting.is_empty() {
            return;
        }
        let databases = databases(host.sim());
        for waiting in std::mem::take(&mut self.waiting) {
            self.follow_up(host, waiting, &databases);
        }
    }

    fn follow_up(&mut self, host: &mut dyn Host, waiting: Waiting, databases: &[DatabaseStatus]) {
        let Waiting { attempt, id, database_write } = waiting;
        let sim = host.sim();
        let answer = match sim.clients().request(id).map(|request| request.outcome) {
            Some(RequestOutcome::Written { .. }) => Answer::Confirmed(id),
            Some(RequestOutcome::Rejected) => Answer::Refused { hint: sim.node(attempt.node).known_leader() },
            Some(RequestOutcome::Pending) => {
                let is_awaited = self.is_awaited(attempt);
                let database = databases.iter().find(|one| one.node == attempt.node && database_write.is_some());
                match database {
                    Some(database) if !is_awaited || !database.is_writable => {
                        host.respond(attempt.node, id, Response::Unknown(Reason("outcome_unknown")));
                        Answer::Unknown
                    }
                    Some(database) if database.acknowledges_writes => return self.replicate(host, waiting, database),
                    _ if is_awaited => return self.waiting.push(waiting),
                    _ => return,
                }
            }
            _ => Answer::Unknown,
        };
        self.answer(host.kernel_mut(), attempt, answer);
    }

    /// A commit takes one round trip to the synchronous standby, if there is one.
    fn replicate(&mut self, host: &mut dyn Host, waiting: Waiting, primary: &DatabaseStatus) {
        let kernel = host.kernel_mut();
        let round_trip = |standby| delay(kernel, primary.node, standby) + delay(kernel, standby, primary.node);
        let wait = primary.required_standbys.nodes().map(round_trip).max().unwrap_or(0);
        self.schedule(kernel, wait, Task::Commit(waiting));
    }

    pub(super) fn commit(&mut self, host: &mut dyn Host, waiting: Waiting) {
        let Attempt { request, node, .. } = waiting.attempt;
        begin_step(host.kernel_mut(), Note::AppCommitDue { request, node });
        let sim = host.sim();
        let is_pending = sim.clients().request(waiting.id).is_some_and(|one| one.outcome == RequestOutcome::Pending);
        let can_commit = databases(sim).iter().any(|one| one.node == node && one.acknowledges_writes);
        let is_awaited = self.is_awaited(waiting.attempt);
        if let Some(index) = waiting.database_write.filter(|_| is_pending && can_commit && is_awaited) {
            host.respond(node, waiting.id, Response::Written { index });
        }
        self.waiting.push(waiting);
    }

    fn answer(&mut self, kernel: &mut Kernel, attempt: Attempt, answer: Answer) {
        let delay = delay(kernel, attempt.node, ProcessId::Store);
        if !is_powered_off(kernel, attempt.node) {
            self.transmit(kernel, attempt, Some(answer), delay);
        }
    }
}

fn databases(sim: &dyn Simulation) -> Vec<DatabaseStatus> {
    sim.replication().map(|replication| replication.databases).unwrap_or_default()
}
