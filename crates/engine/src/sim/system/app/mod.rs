//! A client that writes steadily, finds the leader, times out and retries.

pub(crate) mod config;
pub(crate) mod outages;
mod proxy;
mod router;
mod server;
mod transit;

use super::{Host, MAX_SYSTEM_ITEMS, MessageChange};
use crate::sim::event_queue::QueueItem;
use crate::sim::{EventKind, Kernel, MessageSelector, Micros, Note, ProcessId, RequestId, ShortText};
use config::{AppConfig, Routing};
use outages::Outages;
use proxy::Proxy;
pub(in crate::sim) use router::reaches;
use router::{Router, is_powered_off};
use server::Waiting;
use transit::{Packet, is_blocked};

#[derive(Clone, Debug)]
pub(crate) struct App {
    pub config: AppConfig,
    pub router: Router,
    pub proxy: Proxy,
    /// By number, from 1.
    pub requests: Vec<RequestState>,
    pub outages: Outages,
    /// The client request that each attempt became at its node, in order, and the number of the app's request.
    pub submitted: Vec<(RequestId, usize)>,
    has_started: bool,
    /// The scheduled tasks, by ticket.
    tasks: Vec<(u32, Task)>,
    tickets: u32,
    /// The attempts that have reached a paused node.
    parked: Vec<Attempt>,
    /// The attempts that a node is working on.
    waiting: Vec<Waiting>,
}

/// What the app knows about one of its requests.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct RequestState {
    pub issued_at: Micros,
    pub attempts: u32,
    /// Whether a retry has been scheduled, even if it hasn't been sent yet.
    pub is_retried: bool,
    /// Whether an attempt ended without a definite answer.
    pub is_in_doubt: bool,
    pub finished_at: Option<Micros>,
    /// The attempt whose confirmation has arrived or is on its way.
    pub confirmed: Option<RequestId>,
    /// Whether a node has read one of its attempts.
    has_arrived: bool,
    /// Whether a broker recognized one of its retries.
    pub was_recognized: bool,
}

impl RequestState {
    /// Whether a node may have the write already, from an earlier attempt or a duplicate.
    fn is_repeat(&self) -> bool {
        self.attempts > 1 || self.has_arrived
    }
}

#[derive(Clone, Copy, Debug)]
struct Attempt {
    request: u64,
    node: ProcessId,
    sent_at: Micros,
    /// When the app stops waiting for it.
    deadline: Micros,
    /// Whether the proxy couldn't connect to the node, so that the write was never sent.
    is_unconnected: bool,
    /// The ticket of its timeout, which is scheduled for as long as the app waits.
    timeout: u32,
}

#[derive(Clone, Copy, Debug)]
enum Task {
    Issue,
    Retry(u64),
    /// The proxy checks the nodes that have answered every check so far.
    CheckHealth,
    /// It checks a node that has a schedule of its own.
    CheckNode(ProcessId),
    /// The check of a silent node times out.
    FinishCheck(ProcessId),
    /// A request reaches its node, or a response reaches the app.
    Deliver(Packet),
    /// A node that has resumed reads a request.
    Arrive(Attempt),
    /// A synchronous standby's acknowledgment reaches the primary.
    Commit(Waiting),
    TimeOut(Attempt),
}

#[derive(Clone, Copy, Debug)]
enum Answer {
    Confirmed(RequestId),
    /// The write had no effect.
    Refused {
        hint: Option<ProcessId>,
    },
    Unknown,
}

/// The value that the request with this number writes.
fn value_of(request: u64) -> ShortText {
    ShortText::new(&format!("#{request}")).unwrap_or_default()
}

/// The number of the request that writes `value`.
pub(in crate::sim) fn request_of(value: ShortText) -> Option<usize> {
    let bytes = value.to_u64().to_be_bytes();
    std::str::from_utf8(&bytes).ok()?.strip_prefix('#')?.trim_end_matches('\0').parse().ok()
}

/// Lets the app react to the step that has just finished.
pub(super) fn observe(host: &mut dyn Host) {
    with_app(host, |app, host| {
        app.start_with_first_leader(host);
        app.collect_responses(host);
        if !host.kernel_mut().is_up(ProcessId::Store) {
            app.abandon_requests(host);
        }
    });
}

pub(super) fn run_task(host: &mut dyn Host, ticket: u32) {
    with_app(host, |app, host| match app.cancel(ticket) {
        Some(Task::Issue) => app.issue(host.kernel_mut()),
        Some(Task::Retry(request)) => app.send(host.kernel_mut(), request),
        Some(Task::CheckHealth) => app.check_health(host.kernel_mut()),
        Some(Task::CheckNode(node)) => app.check_node(host.kernel_mut(), node),
        Some(Task::FinishCheck(node)) => app.finish_check(host.kernel_mut(), node),
        Some(Task::Arrive(attempt) | Task::Deliver(Packet { attempt, answer: None, .. })) => app.arrive(host, attempt),
        Some(Task::Commit(waiting)) => app.commit(host, waiting),
        Some(Task::Deliver(packet @ Packet { attempt, answer: Some(answer), .. })) => {
            if app.is_awaited(attempt) {
                app.receive(host, attempt, answer);
            } else {
                begin_step(host.kernel_mut(), Note::AppIgnored { request: attempt.request, node: attempt.node });
                app.lose_packet(packet);
            }
        }
        Some(Task::TimeOut(attempt)) => {
            begin_step(host.kernel_mut(), Note::AppTimedOut { request: attempt.request, node: attempt.node });
            app.outages.timeouts.record(Some(attempt.node));
            let answer = if attempt.is_unconnected { Answer::Refused { hint: None } } else { Answer::Unknown };
            app.fail(host, attempt, answer);
        }
        None => {}
    });
}

pub(super) fn change_messages(host: &mut dyn Host, selector: MessageSelector, change: MessageChange) -> bool {
    let mut has_changed = false;
    with_app(host, |app, host| has_changed = app.change_packets(host.kernel_mut(), selector, change));
    has_changed
}

fn with_app(host: &mut dyn Host, act: impl FnOnce(&mut App, &mut dyn Host)) {
    if let Some(mut app) = host.kernel_mut().app.take() {
        act(&mut app, host);
        host.kernel_mut().app = Some(app);
    }
}

fn begin_step(kernel: &mut Kernel, note: Note) {
    kernel.begin_step(ProcessId::Store, EventKind::Note(note), None);
    kernel.changes.slots |= 1 << kernel.topology.process_count();
}

/// Draws a link's delay from the app's own random numbers.
fn delay(kernel: &mut Kernel, from: ProcessId, to: ProcessId) -> Micros {
    let (low, high) = kernel.network.latency(from, to);
    kernel.runtimes[kernel.topology.process_count()].protocol_rng.between(low, high)
}

impl App {
    pub(in crate::sim) fn new(config: AppConfig, routing: Routing, nodes: u8) -> App {
        App {
            config,
            router: Router::new(routing, nodes),
            proxy: Proxy::new(nodes),
            requests: Vec::new(),
            outages: Outages::default(),
            submitted: Vec::new(),
            has_started: false,
            tasks: Vec::new(),
            tickets: 0,
            parked: Vec::new(),
            waiting: Vec::new(),
        }
    }

    /// The number of the request of which the client request `id` is an attempt.
    pub(in crate::sim) fn request_number(&self, id: RequestId) -> Option<usize> {
        Some(self.submitted[self.submitted.binary_search_by_key(&id, |&(id, _)| id).ok()?].1)
    }

    /// The position in `tasks` of a task that is still scheduled.
    pub(in crate::sim) fn find_task(&self, ticket: u32) -> Option<usize> {
        self.tasks.binary_search_by_key(&ticket, |&(ticket, _)| ticket).ok()
    }

    /// Whether the app is still waiting for the response to `attempt`.
    fn is_awaited(&self, attempt: Attempt) -> bool {
        self.find_task(attempt.timeout).is_some()
    }

    fn schedule(&mut self, kernel: &mut Kernel, delay: Micros, task: Task) {
        self.tickets += 1;
        self.tasks.push((self.tickets, task));
        kernel.queue.push(kernel.now + delay, QueueItem::App { ticket: self.tickets });
    }

    /// Schedules `task` for the next multiple of `interval`.
    fn repeat(&mut self, kernel: &mut Kernel, interval: Micros, task: Task) {
        self.schedule(kernel, interval - kernel.now % interval, task);
    }

    fn cancel(&mut self, ticket: u32) -> Option<Task> {
        Some(self.tasks.remove(self.find_task(ticket)?).1)
    }

    /// The app joins a cluster that already works, so that the first election is not an outage.
    fn start_with_first_leader(&mut self, host: &mut dyn Host) {
        if self.has_started || !host.sim().facts().has_followed_leader() {
            return;
        }
        let Some(leader) = host.sim().leader() else { return };
        let kernel = host.kernel_mut();
        self.has_started = true;
        self.router.route_to(kernel, leader);
        if self.router.routing == Routing::Proxy {
            self.repeat(kernel, self.config.check_interval, Task::CheckHealth);
        }
        self.repeat(kernel, self.config.interval, Task::Issue);
    }

    /// A crashed app forgets its unfinished requests. The time that it is down is no outage of the cluster's.
    fn abandon_requests(&mut self, host: &dyn Host) {
        let now = host.sim().now();
        self.tasks.retain(|&(_, task)| {
            let request = match task {
                Task::TimeOut(attempt) => attempt.request,
                Task::Retry(request) => request,
                _ => return true,
            };
            let state = &mut self.requests[request as usize - 1];
            state.is_in_doubt |= matches!(task, Task::TimeOut(_));
            state.confirmed = None;
            state.finished_at = Some(now);
            false
        });
        self.outages.end_gap(host.sim(), &self.router);
    }

    fn issue(&mut self, kernel: &mut Kernel) {
        if !kernel.is_up(ProcessId::Store) {
            return self.repeat(kernel, self.config.interval, Task::Issue);
        }
        self.router.refresh_old_metadata(kernel, self.config.metadata_max_age);
        self.requests.push(RequestState { issued_at: kernel.now, ..RequestState::default() });
        let request = self.requests.len() as u64;
        self.send(kernel, request);
        if request < MAX_SYSTEM_ITEMS {
            self.repeat(kernel, self.config.interval, Task::Issue);
        }
    }

    fn state_mut(&mut self, request: u64) -> &mut RequestState {
        &mut self.requests[request as usize - 1]
    }

    /// When the app gives up on a request, even if it has retries left.
    fn expires_at(&self, request: u64) -> Micros {
        match self.config.delivery_timeout {
            0 => Micros::MAX,
            timeout => self.requests[request as usize - 1].issued_at + timeout,
        }
    }

    fn send(&mut self, kernel: &mut Kernel, request: u64) {
        self.state_mut(request).attempts += 1;
        self.outages.record_attempt(kernel.now);
        let Some(node) = self.router.pick() else {
            begin_step(kernel, Note::AppUnrouted { request });
            self.outages.record_unrouted();
            return self.retry(kernel, request);
        };
        begin_step(kernel, Note::AppSent { request, node, attempt: self.state_mut(request).attempts.into() });
        let deadline = self.expires_at(request).min(kernel.now + self.config.timeout);
        let is_lost = is_blocked(kernel, ProcessId::Store, node);
        let is_unconnected = self.router.routing == Routing::Proxy && (is_lost || is_powered_off(kernel, node));
        let attempt =
            Attempt { request, node, sent_at: kernel.now, deadline, is_unconnected, timeout: self.tickets + 1 };
        self.schedule(kernel, deadline - kernel.now, Task::TimeOut(attempt));
        if !is_lost && !is_unconnected {
            let delay = delay(kernel, ProcessId::Store, node);
            self.transmit(kernel, attempt, None, delay);
        }
    }

    fn receive(&mut self, host: &mut dyn Host, attempt: Attempt, answer: Answer) {
        let Attempt { request, node, .. } = attempt;
        let kernel = host.kernel_mut();
        self.cancel(attempt.timeout);
        let Answer::Confirmed(id) = answer else {
            begin_step(kernel, Note::AppFailed { request, node, is_definite: !matches!(answer, Answer::Unknown) });
            if matches!(answer, Answer::Refused { .. }) {
                self.outages.refusals.record(Some(node));
            }
            return self.fail(host, attempt, answer);
        };
        begin_step(kernel, Note::AppConfirmed { request, node });
        self.state_mut(request).confirmed = Some(id);
        self.state_mut(request).finished_at = Some(kernel.now);
        let unanswered =
            self.tasks.iter().filter_map(|(_, task)| if let Task::TimeOut(it) = task { Some(it) } else { None });
        self.outages.record_confirmation(host.sim(), &self.router, &attempt, unanswered);
    }

    fn fail(&mut self, host: &mut dyn Host, attempt: Attempt, answer: Answer) {
        let hint = if let Answer::Refused { hint } = answer { hint } else { None };
        self.state_mut(attempt.request).is_in_doubt |= matches!(answer, Answer::Unknown);
        self.outages.record_failure(host.sim(), &self.router, &attempt);
        let kernel = host.kernel_mut();
        self.router.on_failure(kernel, attempt.node, attempt.sent_at, hint);
        self.retry(kernel, attempt.request);
    }

    fn retry(&mut self, kernel: &mut Kernel, request: u64) {
        let attempts = self.state_mut(request).attempts;
        let backoff = self.config.backoff_after(attempts);
        if attempts <= self.config.retries && kernel.now + backoff < self.expires_at(request) {
            self.state_mut(request).is_retried = true;
            self.schedule(kernel, backoff, Task::Retry(request));
        } else {
            self.state_mut(request).finished_at = Some(kernel.now);
        }
    }
}
