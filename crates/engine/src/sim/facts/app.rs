//! What the app saw, and what really became of its requests.

use super::Facts;
use crate::sim::system::app::outages::OutageCount;
use crate::sim::system::app::{App, RequestState, reaches, request_of};
use crate::sim::{
    AppConfig, AppOutage, Event, EventKind, Micros, NodeSet, ProcessId, RequestId, RequestOutcome, Routing, ShortText,
    Simulation,
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestFate {
    Confirmed,
    /// The app got a confirmation, but the cluster no longer has the write.
    Lost,
    /// It was applied more than once, whatever the app was told.
    Duplicated,
    /// The app gave up, and at least one attempt may have taken effect.
    Unknown,
    /// The app gave up, and knows that no attempt took effect.
    Failed,
    /// The app is still waiting or retrying.
    Pending,
}

impl RequestFate {
    pub const ALL: [RequestFate; 6] = {
        use RequestFate::*;
        [Confirmed, Lost, Duplicated, Unknown, Failed, Pending]
    };

    pub fn id(self) -> &'static str {
        ["confirmed", "lost", "duplicated", "unknown", "failed", "pending"][self as usize]
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct AppRequest {
    pub issued_at: Micros,
    pub finished_at: Option<Micros>,
    pub attempts: u32,
    /// Whether it has had a retry, or is waiting out the backoff before one.
    pub is_retried: bool,
    pub fate: RequestFate,
    /// How many of its attempts the latest leader has committed. With request IDs, only the first takes effect.
    pub commits: u32,
    /// Whether a retry was recognized by its request ID or, in Kafka, by the producer's idempotence.
    pub is_deduplicated: bool,
    /// The node that confirmed it, and the write's index there.
    pub confirmation: Option<(ProcessId, u64)>,
}

impl AppRequest {
    /// Whether the app gave up without a confirmation, whatever became of the write.
    pub fn is_abandoned(self) -> bool {
        self.finished_at.is_some() && self.confirmation.is_none()
    }
}

/// The app of a run.
#[derive(Clone, Copy)]
pub struct AppFacts<'a> {
    sim: &'a dyn Simulation,
    app: &'a App,
}

/// # The app
impl<'a> Facts<'a> {
    /// `None` if the scenario has no app.
    pub fn app(self) -> Option<AppFacts<'a>> {
        Some(AppFacts { sim: self.sim, app: self.kernel.app.as_ref()? })
    }

    /// Whether `event` is a node's receipt of, or response to, one of the app's many requests.
    pub fn is_app_traffic(self, event: &Event) -> bool {
        let (EventKind::ClientRequest { id, .. } | EventKind::ClientResponse { id, .. }) = event.kind else {
            return false;
        };
        self.is_app_attempt(id)
    }

    /// Whether the client request `id` is one of the app's attempts.
    pub fn is_app_attempt(self, id: RequestId) -> bool {
        self.kernel.app.as_ref().is_some_and(|app| app.request_number(id).is_some())
    }

    /// Whether a node's acknowledgment of the write `id` reaches its client. Only the app's can get lost or come too late.
    pub fn reaches_client(self, id: RequestId) -> bool {
        let request = self.kernel.app.as_ref().and_then(|app| app.requests.get(app.request_number(id)? - 1));
        request.is_none_or(|request| request.confirmed == Some(id))
    }
}

impl AppFacts<'_> {
    pub fn config(self) -> AppConfig {
        self.app.config
    }

    pub fn routing(self) -> Routing {
        self.app.router.routing
    }

    /// The nodes that get the app's requests now.
    pub fn targets(self) -> NodeSet {
        self.app.router.targets
    }

    /// Whether requests can get to `node` and responses back, despite cuts, lasting drops and packet loss.
    pub fn reaches(self, node: ProcessId) -> bool {
        reaches(self.sim.kernel(), node)
    }

    /// How many of the proxy's latest checks in a row `node` has passed without being a target, or failed as one.
    pub fn contrary_checks(self, node: ProcessId) -> u32 {
        self.app.proxy.streaks[self.sim.topology().slot(node)]
    }

    /// The follower that the app writes to, and the leader to which it passes the writes on. `None` if the app writes
    /// to a leader, or the follower hasn't accepted the latest attempt.
    pub fn forwarding(self) -> Option<(ProcessId, ProcessId)> {
        let attempt = self.sim.clients().request(self.app.submitted.last()?.0)?;
        let follower = attempt.process;
        let is_accepted = matches!(attempt.outcome, RequestOutcome::Pending | RequestOutcome::Written { .. });
        let last_tenure = self.sim.facts().tenures().iter().rfind(|tenure| tenure.process == follower);
        let was_follower = last_tenure.is_none_or(|it| it.until.is_some_and(|until| until < attempt.invoked.0));
        let is_target = self.routing() == Routing::Redirects && self.targets().contains(follower);
        let leader = self.sim.node(follower).known_leader().filter(|&leader| self.sim.node(leader).is_leader())?;
        (is_target && is_accepted && was_follower && self.sim.node(follower).is_up()).then_some((follower, leader))
    }

    /// Whether an outage is going on.
    pub fn is_stalled(self) -> bool {
        let count = self.count_outages();
        count.begun > count.ended
    }

    pub(in crate::sim) fn count_outages(self) -> OutageCount {
        self.app.outages.count(self.sim, &self.app.router, self.is_sending())
    }

    fn is_sending(self) -> bool {
        (self.app.requests.len() as u64) < crate::sim::MAX_SYSTEM_ITEMS
    }

    /// The outages in order. These need a history.
    pub fn outages(self) -> Vec<AppOutage> {
        let ongoing = self.app.outages.ongoing(self.sim, &self.app.router).filter(|_| self.is_sending());
        self.app.outages.finished.iter().copied().chain(ongoing).collect()
    }

    /// The ongoing outage, or else the last one. Of several in a row with one confirmation between them, as when a
    /// proxy alternates between an old and a new primary, it is the longest.
    pub fn latest_outage(self) -> Option<AppOutage> {
        let outages = self.outages();
        let run = outages.chunk_by(|one, next| one.period.until == Some(next.period.from)).next_back()?;
        run.iter().copied().max_by_key(|it| (it.period.until.is_none(), it.period.length(self.sim.now())))
    }

    /// The longest outage so far, which may be ongoing.
    pub fn longest_outage(self) -> Option<AppOutage> {
        self.outages().into_iter().max_by_key(|outage| outage.period.length(self.sim.now()))
    }

    /// See [`Facts::felt_losses`].
    pub(in crate::sim) fn keep_felt_losses(self, lost: &mut Vec<RequestId>) {
        let requests = self.requests();
        lost.retain(|&id| {
            let Some(request) = self.app.request_number(id).map(|number| requests[number - 1]) else { return true };
            let is_back = !self.sim.clients().request(id).is_some_and(|it| it.outcome.is_lost());
            self.sim.facts().reaches_client(id) && (request.fate == RequestFate::Lost || is_back)
        });
    }

    /// The median time from a request to its confirmation, among those that took one attempt.
    pub fn latency(self) -> Option<Micros> {
        let direct = self.app.requests.iter().filter(|request| request.attempts == 1 && request.confirmed.is_some());
        let mut times: Vec<Micros> = direct.filter_map(|one| Some(one.finished_at? - one.issued_at)).collect();
        times.sort_unstable();
        times.get(times.len() / 2).copied()
    }

    /// Every request in order. This reads the leader's whole log, so don't call it after each step.
    pub fn requests(self) -> Vec<AppRequest> {
        let mut commits = vec![0; self.app.requests.len() + 1];
        for number in self.committed_values().into_iter().filter_map(request_of) {
            if let Some(count) = commits.get_mut(number) {
                *count += 1;
            }
        }
        self.app.requests.iter().zip(&commits[1..]).map(|(state, &commits)| self.judge(state, commits)).collect()
    }

    fn committed_values(self) -> Vec<ShortText> {
        let sim = self.sim;
        let Some(leader) = sim.leader().or(sim.facts().last_elected()) else { return Vec::new() };
        let Some(log) = sim.node(leader).log() else {
            let writes = (1..).zip(&sim.kernel().database_writes);
            return writes
                .filter(|&(index, _)| sim.has_database_write(leader, index))
                .map(|(_, write)| write.1)
                .collect();
        };
        let entries = log.entries().enumerate();
        let committed = entries.filter(|&(at, entry)| entry.is_committed || sim.facts().commits().contains(log, at));
        committed.filter_map(|(_, entry)| entry.value).collect()
    }

    fn judge(self, state: &RequestState, commits: u32) -> AppRequest {
        let attempt = state.finished_at.and(state.confirmed).and_then(|id| self.sim.clients().request(id));
        let (confirmation, is_lost) = match attempt.map(|attempt| (attempt.process, attempt.outcome)) {
            Some((node, RequestOutcome::Written { index, is_lost, .. })) => (Some((node, index)), is_lost),
            _ => (None, false),
        };
        let fate = match state.finished_at {
            _ if commits > 1 && !self.app.config.has_request_ids => RequestFate::Duplicated,
            None => RequestFate::Pending,
            Some(_) if is_lost && commits == 0 => RequestFate::Lost,
            Some(_) if confirmation.is_some() => RequestFate::Confirmed,
            Some(_) if state.is_in_doubt => RequestFate::Unknown,
            Some(_) => RequestFate::Failed,
        };
        let &RequestState { issued_at, finished_at, attempts, is_retried, .. } = state;
        let is_deduplicated = state.was_recognized || commits > 1 && self.app.config.has_request_ids;
        AppRequest { issued_at, finished_at, attempts, is_retried, fate, commits, is_deduplicated, confirmation }
    }
}
