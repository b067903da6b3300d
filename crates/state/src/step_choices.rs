//! What can happen next while the user goes step by step. Only what the real system could do is on offer.

use crate::read_lease::backs_read_lease;
use crate::step_advice::{best_timeout, can_deliveries_matter};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::network::message::{Purpose, Shape};
use conclave_engine::sim::protocol::Transport;
use conclave_engine::sim::{
    Event, EventId, EventKind, Fault, Flight, FlightState, MessageId, MessageSelector, ProcessId, ShortText,
    Simulation, Target,
};
use conclave_render::export::message_color;
use conclave_render::model::RivalColors;
use conclave_text::steps::{MessageLabel, MessageRole, has_visible_effect, is_for_learner};
use conclave_text::{Words, format_node_set, message_kind, t, with_names};
use std::cmp::Reverse;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StepChoices {
    /// The messages in flight. Those that can arrive come first, starting with the newest broadcast or reply.
    pub messages: Vec<MessageChoice>,
    /// Each node, with the action that makes it time out if it can. Empty if only waiting ends a lease or a session.
    pub timeouts: Vec<(ProcessId, Option<Fault>)>,
    /// In single-decree Paxos, each node, with the action that makes it propose a new value if it is running.
    pub proposals: Vec<(ProcessId, Option<Fault>)>,
    pub next: NextStep,
}

/// What the main button does.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum NextStep {
    /// Plays the step that begins with the recorded action at this index.
    Recorded(usize),
    Take(Fault),
    /// Lets these messages reach their crashed receivers, where they are lost.
    DeliverToCrashed(Vec<MessageId>),
    #[default]
    Wait,
}

/// A row of the list that stands for several messages.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Fold {
    ToCrashed,
    /// Heartbeats, acknowledgments and messages to learners.
    Minor,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MessageChoice {
    pub id: MessageId,
    pub label: MessageLabel,
    pub shape: Shape,
    pub color: Option<Term>,
    /// `None` if it has a row of its own.
    pub fold: Option<Fold>,
    pub is_receiver_down: bool,
    /// Why it can't arrive yet.
    pub obstacle: Option<String>,
    sent_event: EventId,
}

impl StepChoices {
    pub(crate) fn new(words: &Words, player: &mut Player) -> StepChoices {
        let topology = player.sim().topology();
        let nodes = || topology.nodes().filter(|_| topology.servers == 0);
        let timeouts = nodes().map(|node| (node, timeout(player, node))).collect();
        let sim = player.sim();
        let proposals = nodes().filter(|_| !sim.elects_leader()).map(|node| (node, proposal(sim, node))).collect();
        let mut choices = StepChoices { messages: messages(words, sim), timeouts, proposals, next: NextStep::Wait };
        choices.next = next_recorded_step(player).map_or_else(|| choices.suggest(player), NextStep::Recorded);
        choices
    }

    /// The messages in the row `fold`, or those that have their own rows.
    pub fn messages_in(&self, fold: Option<Fold>) -> impl Iterator<Item = &MessageChoice> {
        self.messages.iter().filter(move |message| message.fold == fold)
    }

    fn suggest(&self, player: &mut Player) -> NextStep {
        let notable = self.next_delivery(player.sim());
        // Where the highest ID wins, a timeout is right only once every message has had time to arrive.
        let needs_no_timeout = player.sim().leader().is_some() || self.timeouts.is_empty();
        if needs_no_timeout || player.sim().elects_highest_id() && notable.is_some() {
            return notable.unwrap_or_default();
        }
        if can_deliveries_matter(player) {
            let minor = self.ready_in(Some(Fold::Minor)).min_by_key(|message| message.is_receiver_down);
            return notable.or(minor.map(MessageChoice::delivery)).unwrap_or_default();
        }
        let proposal = || self.proposals.iter().find_map(|(_, fault)| fault.clone()).map(NextStep::Take);
        best_timeout(player, &self.timeouts).map(NextStep::Take).or(notable).or_else(proposal).unwrap_or_default()
    }

    /// The newest message, so that each request is followed by its reply. Bully and Ring go round by round instead, as
    /// textbooks draw them. The messages to crashed nodes come last.
    fn next_delivery(&self, sim: &dyn Simulation) -> Option<NextStep> {
        let mut ready = self.ready_in(None);
        let next = if sim.elects_highest_id() { ready.min_by_key(|message| message.sent_event) } else { ready.next() };
        let doomed: Vec<MessageId> = self.ready_in(Some(Fold::ToCrashed)).map(|message| message.id).collect();
        next.map(MessageChoice::delivery).or((!doomed.is_empty()).then_some(NextStep::DeliverToCrashed(doomed)))
    }

    fn ready_in(&self, fold: Option<Fold>) -> impl Iterator<Item = &MessageChoice> {
        self.messages_in(fold).filter(|message| message.obstacle.is_none())
    }

    /// The label of the main button, with the nodes' default names.
    pub fn describe_next(&self) -> String {
        match &self.next {
            NextStep::Recorded(_) => t!("steps-suggest-recorded").into(),
            NextStep::Take(Fault::Deliver(MessageSelector::One(id))) => {
                let message = self.messages.iter().find(|it| it.id == *id).map_or("", |it| &it.label.name);
                t!("steps-suggest-delivery", message, node = id.to)
            }
            NextStep::Take(Fault::Write(_, Target::Process(node))) => t!("steps-suggest-proposal", node),
            NextStep::Take(Fault::TimeoutNow(Target::Process(node)) | Fault::Expire(Target::Process(node))) => {
                t!("steps-suggest-timeout", node)
            }
            NextStep::DeliverToCrashed(messages) => {
                let nodes = format_node_set(messages.iter().map(|id| id.to).collect());
                t!("steps-suggest-loss", count = messages.len(), nodes)
            }
            NextStep::Take(_) | NextStep::Wait => t!("steps-suggest-wait").into(),
        }
    }
}

/// The index of the next action that was made step by step, or else of one that was made at this instant.
fn next_recorded_step(player: &Player) -> Option<usize> {
    let index = player.played_actions();
    let is_due = player.recording().actions.get(index).is_some_and(|action| action.at == player.now());
    is_due.then_some(index).or(player.next_step().map(|(index, _)| index))
}

impl MessageChoice {
    fn delivery(&self) -> NextStep {
        NextStep::Take(Fault::Deliver(MessageSelector::One(self.id)))
    }

    /// Whether both are copies of one broadcast.
    pub fn shares_row(&self, other: &MessageChoice) -> bool {
        self.id.from == other.id.from
            && self.id.to != other.id.to
            && self.label == other.label
            && self.obstacle == other.obstacle
    }
}

fn messages(words: &Words, sim: &dyn Simulation) -> Vec<MessageChoice> {
    let mut flights: Vec<&Flight> = sim.undelivered_messages().collect();
    let cause = |flight: &Flight| sim.history().event(flight.sent_event).and_then(|sent| sent.cause);
    flights.sort_by_key(|flight| (Reverse(cause(flight)), flight.sent_event));
    let colors = RivalColors::among_steps(sim);
    let notable: Vec<MessageId> =
        flights.iter().filter(|flight| !is_background(sim, flight)).map(|flight| flight.message.id()).collect();
    let choice = |flight: &Flight| {
        let id = flight.message.id();
        // A heartbeat that holds up another message on its connection needs a row of its own.
        let needs_row = |other: &MessageId| {
            let is_behind = (other.from, other.to) == (id.from, id.to) && other.nth > id.nth;
            *other == id || flight.transport == Transport::Connection && is_behind
        };
        let obstacle = match flight.state {
            FlightState::Stalled if !sim.network().is_severed(id.from, id.to) => Some(t!("steps-blocked-tcp").into()),
            FlightState::Stalled => Some(t!("steps-blocked-cut").into()),
            FlightState::InInbox => Some(with_names(sim, t!("steps-blocked-paused", node = id.to))),
            _ => (!sim.can_arrive_next(flight)).then(|| t!("steps-blocked-order").into()),
        };
        let is_plain_reply = MessageRole::of(sim, &flight.message) == MessageRole::Reply;
        let is_receiver_down = sim.node(id.to).is_down();
        let fold = if notable.iter().any(needs_row) {
            (is_receiver_down && id.to.is_node()).then_some(Fold::ToCrashed)
        } else {
            Some(Fold::Minor)
        };
        MessageChoice {
            id,
            label: MessageLabel::new(words, sim, &flight.message),
            // Bully's OK ends a candidacy, but a cross would suggest a failure.
            shape: if is_plain_reply && flight.shape == Shape::Reject { Shape::Reply } else { flight.shape },
            color: message_color(&colors, sim, &flight.message),
            fold,
            is_receiver_down,
            obstacle,
            sent_event: flight.sent_event,
        }
    };
    let mut choices: Vec<MessageChoice> = flights.into_iter().map(choice).collect();
    choices.sort_by_key(|choice| choice.obstacle.is_some());
    choices
}

/// Whether a message is routine or for a learner. An acknowledgment of log entries is neither, whatever its kind.
fn is_background(sim: &dyn Simulation, flight: &Flight) -> bool {
    let history = sim.history();
    let request = history.event(flight.sent_event).and_then(|sent| history.event(sent.cause?));
    // A reply that waited for the disk is caused by the write.
    let request = request.and_then(|event| match event.kind {
        EventKind::Persisted { .. } => history.event(event.cause?),
        _ => Some(event),
    });
    let acknowledges_entries = request.is_some_and(|event| {
        let EventKind::Delivered { message } = event.kind else { return false };
        let kind = message_kind(sim, message.kind);
        kind.is_some_and(|kind| kind.has_purpose(Purpose::Replication) && !kind.is_routine(&message.values))
    });
    (sim.is_routine(flight) && !acknowledges_entries) || is_for_learner(sim, &flight.message)
}

fn timeout(player: &mut Player, node: ProcessId) -> Option<Fault> {
    let sim = player.sim();
    let inspection = sim.inspect(node);
    let role = inspection.role_state.role;
    let is_idle_acceptor = !sim.elects_leader() && inspection.timer_progress.is_none();
    if !sim.node(node).is_up() || role == Role::Leader || is_idle_acceptor || backs_read_lease(sim, node) {
        return None;
    }
    let (forced, expired) = (Fault::TimeoutNow(Target::Process(node)), Fault::Expire(Target::Process(node)));
    let changes_role = |_: &dyn Simulation, event: &Event| matches!(event.kind, EventKind::RoleChanged(_));
    // A follower that declines to time out is bound by a lease. A candidate may be waiting for another kind of timer.
    if leads_to(player, &forced, changes_role) {
        Some(forced)
    } else if role == Role::Candidate && leads_to(player, &expired, has_visible_effect) {
        Some(expired)
    } else {
        leads_to(player, &forced, has_visible_effect).then_some(forced)
    }
}

/// Whether `fault` would cause an event that `is_wanted` at once.
fn leads_to(player: &mut Player, fault: &Fault, is_wanted: fn(&dyn Simulation, &Event) -> bool) -> bool {
    let trial = player.try_action(fault, 0, &mut |_| true);
    trial.history().events().skip(1).any(|event| is_wanted(trial.as_ref(), event))
}

fn proposal(sim: &dyn Simulation, node: ProcessId) -> Option<Fault> {
    let earlier = sim.history().actions.iter().filter(|action| action.fault.is_write()).count();
    let value = t!("steps-values").split(' ').nth(earlier).map_or_else(|| format!("v{}", earlier + 1), Into::into);
    sim.node(node).is_up().then_some(Fault::Write(ShortText::new(&value)?, Target::Process(node)))
}
