//! Turns a run into a question for paper: which node becomes the first leader, and when?

use crate::figure::Figure;
use crate::prediction::{is_timeout_race, run_facts};
use crate::run_setup::random_settings;
use conclave_engine::playback::{Recording, Scheduler, SeekTarget, headless};
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::facts::Winner;
use conclave_engine::sim::{
    DEFAULT_CAPACITY, Event, EventId, EventKind, MINUTE, Micros, ProcessId, Simulation, VoterStatus,
};
use conclave_formats::replay::{ReplayError, replay_until};
use conclave_render::Theme;
use conclave_render::export::{ExportContext, Stylesheets, export_for_large_print};
use conclave_text::{Names, Words, describe_event, describe_fault, format_exact_range, format_list, t};

/// How long to wait for the first leader, in simulated time and in steps.
const MAX_TIME: Micros = 2 * MINUTE;
const MAX_STEPS: u64 = 5_000;
/// The number of other seeds with which the answer must stay the same.
const RERUNS: u64 = 16;
/// The most rows in the answer key's timeline.
const MAX_ROWS: usize = 40;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Homework {
    /// The cluster at time 0, with every number that the answer depends on.
    pub figure: Figure,
    pub answer: String,
    /// The worked solution, as (time, what happens).
    pub timeline: Vec<(String, String)>,
    /// Why students can't work out the answer by hand, if they can't.
    pub warning: Option<String>,
}

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum HomeworkError {
    #[error(transparent)]
    Replay(#[from] ReplayError),
    #[error("{}", t!("homework-no-leader"))]
    NoLeader,
}

impl Homework {
    /// Asks about the first election of `run`. Actions after that election are ignored.
    ///
    /// # Errors
    /// The scenario is invalid, or no leader is elected.
    pub fn new(run: &Recording, sheets: Stylesheets<'_>) -> Result<Homework, HomeworkError> {
        let words = Words::for_algorithm(run.scenario.algorithm.id());
        let mut tallies = Vec::new();
        let start = replay_until(run, SeekTarget::At(0))?;
        let end = run_election(run, run.scenario.seed, &mut |sim| record_tallies(sim, &mut tallies))?;
        let (start, end) = (start.sim(), end.as_ref());
        let (winner, won_at) = first_win(end).ok_or(HomeworkError::NoLeader)?;
        let mut figure = Figure::new(run, start, sheets, Figure::OMITTED_AT_START, run_facts(&words, start));
        figure.picture = export_for_large_print(start, &ExportContext::new(run, "", sheets, Theme::Light));
        figure.add_timing(&words, start);
        figure.facts.extend(end.history().actions.iter().map(|action| {
            let fault = describe_fault(&words, end, &action.fault, None);
            Names::from_sim(end).apply(t!("homework-fact-action", time = format_time(action.at), action = fault))
        }));
        let (node, in_term) = (Names::from_sim(end).of(winner.node), words.in_term(winner.term));
        Ok(Homework {
            figure,
            answer: t!("homework-answer", node, in_term, time = format_time(won_at)),
            timeline: timeline(&words, end, &tallies),
            warning: describe_randomness(&words, run, end).or_else(|| describe_tie(end)),
        })
    }
}

fn format_time(at: Micros) -> String {
    format_exact_range((at, at))
}

/// Simulates `run` with `seed` until it has a leader, or reaches a limit. Calls `observe` after each step.
fn run_election(
    run: &Recording,
    seed: u64,
    observe: &mut dyn FnMut(&dyn Simulation),
) -> Result<Box<dyn Simulation>, ReplayError> {
    let run = Recording { scenario: Scenario { seed, ..run.scenario.clone() }, actions: run.actions.clone() };
    let mut sim = run.scenario.open_with_history(DEFAULT_CAPACITY).map_err(ReplayError::InvalidScenario)?;
    let is_open = |sim: &dyn Simulation| !sim.facts().has_had_leader() && sim.step_count() < MAX_STEPS;
    if is_open(sim.as_ref()) {
        headless::run(sim.as_mut(), &mut Scheduler::new(&run), &run.actions, MAX_TIME, |sim| {
            observe(sim);
            is_open(sim)
        });
    }
    Ok(sim)
}

/// A candidate's count of votes, or of whatever else its algorithm collects, after the step whose first event is `step`.
#[derive(Clone, Copy)]
struct Tally {
    step: EventId,
    node: ProcessId,
    /// The ID of the kind of quorum.
    kind: &'static str,
    count: usize,
    needed: usize,
}

/// Adds the tally of each candidate whose count has changed, and the winning tally of a new leader.
fn record_tallies(sim: &dyn Simulation, tallies: &mut Vec<Tally>) {
    let step = sim.last_step().first_event;
    for node in sim.topology().nodes() {
        let last = tallies.iter().rfind(|tally| tally.node == node).copied();
        // Zab collects acknowledgments instead of requesting votes, and only its inspection counts those.
        let candidacy = sim.facts().candidacies().latest_of(node).filter(|one| one.asks_for.is_some());
        let votes = candidacy.map(|one| one.votes.len());
        let current = match sim.node(node).role() {
            Role::Follower => None,
            Role::Leader => {
                last.map(|last| Tally { step, count: votes.unwrap_or(last.needed.max(last.count)), ..last })
            }
            Role::Candidate => sim.inspect(node).quorum.map(|quorum| {
                let count = votes
                    .unwrap_or_else(|| quorum.voters.iter().filter(|voter| voter.1 == VoterStatus::Counted).count());
                Tally { step, node, kind: quorum.kind.id(), count, needed: usize::from(quorum.needed) }
            }),
        };
        tallies.extend(current.filter(|new| last.is_none_or(|last| (last.kind, last.count) != (new.kind, new.count))));
    }
}

fn first_win(sim: &dyn Simulation) -> Option<(Winner, Micros)> {
    sim.facts().elections().all().find_map(|election| election.winner.zip(election.decided_at))
}

fn outcome(sim: &dyn Simulation) -> Option<(ProcessId, Micros)> {
    first_win(sim).map(|(winner, at)| (winner.node, at))
}

/// Says what randomness decides, and which settings cause it. `None` if other seeds give the same answer.
fn describe_randomness(words: &Words, run: &Recording, end: &dyn Simulation) -> Option<String> {
    let (own, seed) = (outcome(end)?, run.scenario.seed);
    let rerun = |index: u64| outcome(run_election(run, seed ^ index << 32, &mut |_| {}).ok()?.as_ref());
    let others: Vec<_> = (1..=RERUNS).map(rerun).collect();
    if others.iter().all(|&other| other == Some(own)) {
        return None;
    }
    let has_same_winner = others.iter().all(|other| other.is_some_and(|other| other.0 == own.0));
    let problem = if has_same_winner { t!("homework-random-time") } else { t!("homework-random-winner") };
    let settings = random_settings(words, end);
    Some(match settings.is_empty() {
        true => problem.to_owned(),
        false => format!("{problem} {}", t!("homework-random-settings", settings = format_list(&settings))),
    })
}

/// The events of each instant at each process, in order.
fn moments(sim: &dyn Simulation) -> Vec<Vec<Event>> {
    let mut moments: Vec<Vec<Event>> = Vec::new();
    for &event in sim.history().events() {
        let mut same_instant = moments.iter_mut().rev().take_while(|moment| moment[0].at == event.at);
        match same_instant.find(|moment| moment[0].process == event.process) {
            Some(moment) => moment.push(event),
            None => moments.push(vec![event]),
        }
    }
    moments
}

/// In a race for votes, names the first node that reacts to two events at once. Their order is the simulator's choice.
fn describe_tie(sim: &dyn Simulation) -> Option<String> {
    let is_trigger = |event: &Event| matches!(event.kind, EventKind::Delivered { .. } | EventKind::TimerFired { .. });
    let is_tie = |moment: &Vec<Event>| {
        let reactions = moment.split(is_trigger).skip(1);
        reactions.filter(|events| events.iter().any(|event| matches!(event.kind, EventKind::Sent { .. }))).count() > 1
    };
    let tie = moments(sim).into_iter().find(is_tie).filter(|_| is_timeout_race(sim))?;
    Some(t!("homework-tie", node = Names::from_sim(sim).of(tie[0].process), time = format_time(tie[0].at)))
}

/// One row for each message or timeout that a node handles.
fn timeline(words: &Words, sim: &dyn Simulation, tallies: &[Tally]) -> Vec<(String, String)> {
    let is_sent = |event: &Event| matches!(event.kind, EventKind::Sent { .. });
    let describe = |step: &[Event]| {
        // The messages of a broadcast are listed when they arrive.
        let is_reply = step.iter().filter(|event| is_sent(event)).count() == 1;
        let lines = step.iter().map(|event| (describe_event(words, sim, event), is_reply && is_sent(event)));
        let mut sentences: Vec<String> =
            lines.filter(|(line, is_reply)| !line.routine || *is_reply).map(|(line, _)| line.text).collect();
        if sentences.is_empty() {
            return None;
        }
        let trigger = step[0];
        // The reason for a refusal is recorded with the request's arrival.
        if let Some(reason) = trigger.reason.filter(|_| is_reply && matches!(trigger.kind, EventKind::Delivered { .. }))
        {
            sentences.push(t!("homework-reason", reason = words.name("reason", reason.0)));
        }
        if let Some(tally) = tallies.iter().rfind(|tally| tally.step == trigger.id) {
            let unit = words.name("bench", tally.kind);
            sentences.push(t!("homework-tally", count = tally.count, needed = tally.needed, unit));
        }
        Some((format_time(trigger.at), sentences.join(" ")))
    };
    let events: Vec<Event> = sim.history().events().copied().collect();
    let mut rows: Vec<_> = events.chunk_by(|_, next| !next.starts_step).filter_map(describe).collect();
    if rows.len() > MAX_ROWS {
        let omitted = MAX_ROWS / 2..rows.len() + 1 - MAX_ROWS / 2;
        let note = (String::new(), t!("homework-steps-omitted", count = omitted.len()));
        rows.splice(omitted, [note]);
    }
    rows
}
