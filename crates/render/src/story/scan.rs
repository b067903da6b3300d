//! Plays through a run to find its traffic, and the events that a story must not rush past.

use super::tempo::Traffic;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{CaptionTrack, Milestone, MilestoneKind, Recording, step_budget};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::{EventId, EventKind, FIRST_STORE_KIND, Micros, SECOND, Simulation};
use conclave_text::headline::reachable_voters;

/// The most simulation steps in one story. Checking this limit takes a fraction of a second.
const MAX_EVENTS: u64 = 50_000;
/// A run has settled once this much simulated time passes without a key event. Some real systems take nearly this long
/// to detect a failure.
const SETTLING_TIME: Micros = 120 * SECOND;
/// A run with one leader and no actions left has already settled after this many steps per node without a key event.
const SETTLING_STEPS_PER_NODE: u64 = 1_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KeyEventKind {
    Fault,
    ClientRequest,
    RandomPause,
    Leader,
    /// The store's rejection of a stale token reached the writer.
    FencedWrite,
    /// A write corrupted the store, or an acknowledged write was lost.
    Damage,
    Violation,
    Other,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct KeyEvent {
    pub at: Micros,
    pub kind: KeyEventKind,
}

#[derive(Default)]
pub struct Scan {
    /// The key events in chronological order. Of a series of similar ones, only the first is listed.
    pub events: Vec<KeyEvent>,
    pub traffic: Traffic,
    /// The time at which the scan ran into `event_limit`, if it did.
    pub stopped_at: Option<Micros>,
    /// The repetitive kinds of event that have occurred since the latest one of any other kind.
    series: Vec<(MilestoneKind, KeyEventKind)>,
    /// Messages of this kind and above are not drawn.
    first_hidden_kind: u8,
}

/// The most simulation steps in one story of `recording`.
pub fn event_limit(recording: &Recording) -> u64 {
    MAX_EVENTS.min(step_budget(recording))
}

/// Plays from the `player`'s position up to the time `to`, or else until the run has settled after its last caption.
pub fn scan(player: &mut Player, to: Option<Micros>, captions: &CaptionTrack) -> Scan {
    let (start, recording) = (player.moment(), player.recording());
    let scenario = &recording.scenario;
    let step_limit = start.steps + event_limit(recording);
    let settling_steps = SETTLING_STEPS_PER_NODE * u64::from(scenario.nodes.max(5));
    let action_count = scenario.script.len() + recording.actions.len();
    let last_cue = captions.cues().last().map_or(0, |cue| cue.at);
    let hides_store = scenario.figure.is_some() && !scenario.figure_layers().contains(&StageLayer::Store);
    let mut scan = Scan { first_hidden_kind: if hides_store { FIRST_STORE_KIND } else { u8::MAX }, ..Scan::default() };
    scan.record_start(player);
    let mut eventful = start;
    loop {
        let (steps, first_event, known) = (player.moment().steps, player.sim().event_count(), scan.events.len());
        let awaits_action = player.has_scheduled_action();
        player.step();
        let now = player.moment();
        if now.steps == steps || to.is_some_and(|to| now.at > to) {
            return scan;
        }
        if steps >= step_limit {
            return Scan { stopped_at: Some(now.at), ..scan };
        }
        scan.record_step(player, first_event);
        if scan.events.len() > known || awaits_action || now.at <= last_cue {
            eventful = now;
        }
        let facts = player.sim().facts();
        let is_stable = player.sim().history().actions.len() >= action_count
            && facts.has_followed_leader()
            && !facts.has_rival_claims();
        let has_settled =
            now.at > eventful.at + SETTLING_TIME || is_stable && now.steps > eventful.steps + settling_steps;
        if to.is_none() && has_settled {
            return scan;
        }
    }
}

impl Scan {
    /// Records the events of the current instant, and the messages that are already in flight.
    fn record_start(&mut self, player: &Player) {
        let (now, played) = (player.now(), player.sim().event_count());
        for flight in player.sim().messages_in_flight() {
            if flight.message.kind < self.first_hidden_kind {
                self.traffic.add(now, flight.arrives_at.max(now), flight.arrives_at.saturating_sub(flight.sent_at));
            }
        }
        let current = player.milestones().iter().filter(|milestone| milestone.at == now && milestone.event < played);
        current.for_each(|milestone| self.record_milestone(milestone, player.sim()));
    }

    fn record_step(&mut self, player: &Player, first_event: EventId) {
        let (sim, milestones) = (player.sim(), player.milestones());
        for event in (first_event..sim.event_count()).filter_map(|id| sim.history().event(id)) {
            if let EventKind::Sent { message, arrives_at, .. } = event.kind
                && message.kind < self.first_hidden_kind
            {
                // A lost message is drawn for part of its way.
                let latency = arrives_at.map_or(sim.network().config.latency.1, |at| at.saturating_sub(event.at));
                self.traffic.add(event.at, event.at + latency, latency);
            }
        }
        let new = milestones[milestones.partition_point(|milestone| milestone.event < first_event)..].iter();
        for milestone in new.take_while(|milestone| milestone.event < sim.event_count()) {
            self.record_milestone(milestone, sim);
        }
    }

    fn record_milestone(&mut self, milestone: &Milestone, sim: &dyn Simulation) {
        let kind = classify(milestone, sim);
        if !tends_to_repeat(milestone, sim) {
            self.series.clear();
        } else if self.series.contains(&(milestone.kind, kind)) {
            return;
        } else {
            self.series.push((milestone.kind, kind));
        }
        self.events.push(KeyEvent { at: sim.now(), kind });
    }
}

fn classify(milestone: &Milestone, sim: &dyn Simulation) -> KeyEventKind {
    let history = sim.history();
    let is_request = |index: u32| history.actions.get(index as usize).is_some_and(|it| it.fault.is_client_request());
    let is_message = || history.event(milestone.event).is_some_and(|it| matches!(it.kind, EventKind::Delivered { .. }));
    match milestone.kind {
        MilestoneKind::Action(index) if is_request(index) => KeyEventKind::ClientRequest,
        MilestoneKind::Action(_) => KeyEventKind::Fault,
        MilestoneKind::Pause => KeyEventKind::RandomPause,
        MilestoneKind::Leader => KeyEventKind::Leader,
        MilestoneKind::Rejection if is_message() => KeyEventKind::FencedWrite,
        MilestoneKind::Corruption | MilestoneKind::WriteLost => KeyEventKind::Damage,
        MilestoneKind::Violation(_) => KeyEventKind::Violation,
        _ => KeyEventKind::Other,
    }
}

/// Whether `milestone` is of a kind that tends to repeat without changing anything, such as the rejected writes of a
/// stale leader or the elections of a node that can't reach a quorum.
fn tends_to_repeat(milestone: &Milestone, sim: &dyn Simulation) -> bool {
    match milestone.kind {
        MilestoneKind::Rejection
        | MilestoneKind::UnknownOutcome
        | MilestoneKind::Corruption
        | MilestoneKind::WriteLost => true,
        MilestoneKind::Election => {
            sim.requires_majority() && reachable_voters(sim, milestone.process) < sim.members().quorum()
        }
        _ => false,
    }
}
