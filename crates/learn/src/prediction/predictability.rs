//! Detects questions that a learner can only guess, because something hidden or too close to call decides the answer.

use super::fork::Fork;
use super::questions::{CLIENT_TIMEOUT, bucket_bounds, highest_token, leaders_delay, next_flights};
use super::timeouts::{
    Timeout, expires_as_shown, first_expiring_timeout, has_setting, is_timeout_race, leader_expiry, running_timeouts,
};
use super::{Moment, Question, build_question_reseeded};
use crate::facts::{is_transition_to, nodes_with_role};
use conclave_engine::playback::Recording;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{FencingMode, MILLISECOND, Micros, ProcessId, Simulation, WriteOutcome};

/// Number of alternative seeds to try when testing whether a question's answer depends on randomness.
const RESEED_COUNT: u64 = 16;
/// Number of alternative seeds to try, in place of `RESEED_COUNT`, if nothing happens for a long time after the
/// question. Such runs are slow to simulate and rarely differ.
const STALLED_RESEED_COUNT: u64 = 3;
/// For a prediction question to be fair, two times that the learner must compare have to be at least this many percent
/// apart.
const MARGIN_PERCENT: u64 = 15;
/// The smallest difference between two timeouts that a learner is expected to notice, however short they are.
const MIN_TIMEOUT_GAP: Micros = 20 * MILLISECOND;
/// The smallest difference between the arrival times of two messages that a learner is expected to notice.
const MIN_ARRIVAL_GAP: Micros = 3 * MILLISECOND;

/// Whether reseeding the RNG at `moment` changes the correct answer.
pub fn depends_on_randomness(recording: &Recording, moment: Moment, kind: &str, question: &Question) -> bool {
    let is_stalled = question.deciding_step.is_none() && question.resolved_at - moment.at >= CLIENT_TIMEOUT;
    (1..=if is_stalled { STALLED_RESEED_COUNT } else { RESEED_COUNT }).any(|index| {
        let other = build_question_reseeded(recording, moment, kind, recording.scenario.seed ^ index << 32);
        !other.is_ok_and(|other| other.answer().label == question.answer().label && other.prompt == question.prompt)
    })
}

/// Whether the state shown with the question points clearly to the answer. `before` is the run when the question is
/// asked, and `after` is the same run once the answer is known.
pub fn has_clear_answer(before: &dyn Simulation, after: &Fork, kind: &str, question: &Question) -> bool {
    let (kind, argument) = kind.split_once(' ').unwrap_or((kind, ""));
    match kind {
        "winner" => has_clear_winner(before, after),
        "first" => next_with_role(after, Role::Candidate)
            .is_none_or(|node| times_out_first(node, &running_timeouts(before), MIN_TIMEOUT_GAP, after)),
        "votes" => has_no_vote_race(before),
        "next" => arrives_clearly_first(before, question),
        "leaders" => leaders_delay(argument).is_ok_and(|delay| has_steady_leader_count(after, delay)),
        "store" => follows_from_tokens(before, after),
        "how_long" => is_clearly_in_range(before, after, question.resolved_at - before.now()),
        _ => true,
    }
}

fn is_clearly_less(shorter: Micros, longer: Micros, min_gap: Micros) -> bool {
    longer.saturating_sub(shorter) >= min_gap.max(longer * MARGIN_PERCENT / 100)
}

fn round_trip(sim: &dyn Simulation) -> Micros {
    2 * sim.network().config.latency.1
}

fn next_with_role(after: &Fork, role: Role) -> Option<ProcessId> {
    after.new_events().find(|event| is_transition_to(&event.kind, role)).map(|event| event.process)
}

fn has_clear_winner(before: &dyn Simulation, after: &Fork) -> bool {
    let Some(winner) = next_with_role(after, Role::Leader) else { return true };
    if !is_timeout_race(before) {
        // An expired lease goes to the next node that happens to poll it. All other algorithms rank their nodes.
        return !has_setting(before, "retry_period");
    }
    let is_winner_campaigning = nodes_with_role(before, Role::Candidate).any(|node| node == winner);
    let has_new_election = next_with_role(after, Role::Candidate).is_some();
    if is_winner_campaigning && !has_new_election {
        return has_no_vote_race(before);
    }
    // A node whose log is behind the winner's is not a rival, however early it times out.
    let mut rivals = running_timeouts(before);
    rivals.retain(|timeout| before.inspect(timeout.node).log_end >= before.inspect(winner).log_end);
    times_out_first(winner, &rivals, round_trip(before).max(MIN_TIMEOUT_GAP), after)
}

fn times_out_first(node: ProcessId, timeouts: &[Timeout], min_gap: Micros, after: &Fork) -> bool {
    let Some(own) = timeouts.iter().find(|timeout| timeout.node == node) else { return false };
    let mut others = timeouts.iter().filter(|timeout| timeout.node != node);
    expires_as_shown(own, after) && others.all(|other| is_clearly_less(own.remaining, other.remaining, min_gap))
}

/// Whether no vote depends on which of two requests arrives first.
fn has_no_vote_race(sim: &dyn Simulation) -> bool {
    let candidates: Vec<ProcessId> = nodes_with_role(sim, Role::Candidate).collect();
    let mut voters = running_timeouts(sim).into_iter().filter(|timeout| !candidates.contains(&timeout.node));
    voters.all(|voter| candidates.len() == 1 && voter.remaining > round_trip(sim))
}

fn arrives_clearly_first(sim: &dyn Simulation, question: &Question) -> bool {
    let flights = next_flights(sim);
    let [first, second, ..] = flights.as_slice() else { return false };
    // The first message to arrive is not the answer if it is lost.
    first.arrives_at == question.resolved_at
        && is_clearly_less(first.arrives_at - sim.now(), second.arrives_at - sim.now(), MIN_ARRIVAL_GAP)
}

/// Whether the time until the next leader (`elapsed`), and the countdown shown with the question, are both well inside
/// the time range of the correct choice.
fn is_clearly_in_range(before: &dyn Simulation, after: &Fork, elapsed: Micros) -> bool {
    let (low, high) = bucket_bounds(elapsed);
    let is_inside = |time: Micros| is_clearly_less(low, time, 0) && is_clearly_less(time, high, 0);
    let countdown = first_expiring_timeout(before, after).or_else(|| leader_expiry(before));
    is_inside(elapsed) && countdown.map_or(!is_timeout_race(before), is_inside)
}

/// Whether the number of leaders stays the same from shortly before `delay` has passed until shortly after.
fn has_steady_leader_count(after: &Fork, delay: Micros) -> bool {
    let margin = delay * MARGIN_PERCENT / 100;
    let Ok(mut fork) = Fork::at(&after.recording, after.moment) else { return false };
    let count = |sim: &dyn Simulation| sim.facts().claimed_leaders().len();
    fork.run_until(delay - margin, |_| false);
    let expected = count(fork.sim.as_ref());
    !fork.run_until(delay + margin, |sim| count(sim) != expected)
}

/// Whether a learner can deduce the store's response to a write from its fencing token, the highest token so far and
/// the fencing setting.
fn follows_from_tokens(before: &dyn Simulation, after: &Fork) -> bool {
    let Some(write) = after.sim.store().ledger.back() else { return false };
    let is_stale = write.token < highest_token(before);
    let is_fenced = before.store().config.fencing != FencingMode::Off;
    match write.outcome {
        WriteOutcome::Accepted | WriteOutcome::Duplicate => !is_stale,
        WriteOutcome::Rejected => is_stale && is_fenced,
        WriteOutcome::Stale | WriteOutcome::Overwrote => is_stale && !is_fenced,
    }
}
