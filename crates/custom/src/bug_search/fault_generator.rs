//! Injects random faults into a run, mostly while an election is in progress.

use super::run::Run;
use crate::script::ELECTION_TIMER;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{
    Fault, Flight, MessageRef, MessageSelector, Micros, Node, Pcg, ResumeOrder, Simulation, Status, Target,
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Pattern {
    Timeout,
    /// Makes two nodes start an election at once.
    Race,
    /// Delays the messages to or from a candidate and makes it start another election, so that they arrive in a later
    /// term.
    Overtake,
    Crash,
    Restart,
    /// Crashes a node and restarts it at once, so that it loses only its memory.
    Reboot,
    /// Reboots a node that has a message in flight, such as a vote.
    RebootSender,
    RebootLeader,
    Isolate,
    Partition,
    CutLink,
    Heal,
    Drop,
    Duplicate,
    Delay,
    /// Delays all future messages from one node, to one node or in the whole cluster.
    SlowNetwork,
    Pause,
    Resume,
}

/// Each run uses about half of these groups (swarm testing), so that it often combines the few faults that a bug needs.
const PATTERN_GROUPS: &[&[Pattern]] = {
    use Pattern::*;
    &[
        &[Timeout, Timeout, Race],
        &[Race, Overtake],
        &[Crash, Crash, Restart],
        &[Reboot, RebootSender, RebootSender],
        &[Isolate, Partition, Heal],
        &[CutLink, CutLink],
        &[Drop],
        &[Duplicate, Duplicate],
        &[Delay, Delay, SlowNetwork],
        &[Pause, Resume],
    ]
};
const MAX_MESSAGE_FAULTS: usize = 40;
const HALF: u32 = 500_000;

/// Injects `groups` groups of faults. Most runs then recover far enough for an election to succeed.
pub fn inject_random_faults(run: &mut Run, groups: u64, rng: &mut Pcg) {
    let mut patterns = Vec::new();
    while patterns.is_empty() {
        patterns.extend(PATTERN_GROUPS.iter().filter(|_| rng.bernoulli(400_000)).copied().flatten());
    }
    // Half of the runs aim all their faults at elections, and don't let the cluster settle in between.
    let is_dense = rng.bernoulli(HALF);
    for group in 0..groups {
        if is_dense && !has_candidate(run.sim()) {
            start_election(run, rng);
        }
        if is_dense {
            run.run_until(run.timing.round_up(run.now() + rng.between(0, 2 * run.timing.latency)));
        } else if group > 0 || rng.bernoulli(700_000) {
            wait(run, rng);
        }
        // A pattern may have no suitable target.
        let faults = (0..4).find_map(|_| expand(pick(patterns.iter().copied(), rng)?, run, rng));
        faults.into_iter().flatten().for_each(|fault| run.inject(fault));
    }
    if rng.bernoulli(700_000) {
        recover(run, rng);
    }
}

/// Drops or delays many messages for a few election timeouts. This finds bugs that depend on the order of several
/// messages, at the price of a longer counterexample.
pub fn inject_message_faults(run: &mut Run, rng: &mut Pcg) {
    let probability = rng.between(250_000, 600_000) as u32;
    let (timeout, drop_share) = (run.timing.timeout, rng.between(100_000, 700_000) as u32);
    let until = rng.between(2 * timeout, 4 * timeout);
    let mut seen_until = 0;
    while run.now() < until && !run.has_ended() && run.scenario.script.len() < MAX_MESSAGE_FAULTS {
        run.run_until(run.timing.round_up(run.now() + run.timing.latency / 2));
        let is_new = |flight: &&Flight| flight.sent_event >= seen_until;
        let messages: Vec<MessageRef> =
            run.sim().messages_in_flight().filter(is_new).map(|flight| flight.message).collect();
        seen_until = run.sim().event_count();
        for MessageRef { kind, from, to, .. } in messages {
            let (from, to) = (Some(Target::Process(from)), Some(Target::Process(to)));
            let selector = MessageSelector::Matching { kind: Some(kind), from, to };
            if rng.bernoulli(probability) {
                let delay = run.timing.round_up(rng.between(run.timing.latency, 2 * timeout));
                run.inject(if rng.bernoulli(drop_share) {
                    Fault::Drop(selector)
                } else {
                    Fault::Delay(selector, delay)
                });
            }
        }
        if rng.bernoulli(40_000) {
            expand(Pattern::Timeout, run, rng).into_iter().flatten().for_each(|fault| run.inject(fault));
        }
    }
}

/// Makes one or two nodes time out, or waits for a timeout. The script may have no timer that `TimeoutNow` can fire.
fn start_election(run: &mut Run, rng: &mut Pcg) {
    let has_timer = run.sim().timer_names().contains(&ELECTION_TIMER);
    let pattern = match rng.between(0, 3) {
        0 | 1 if has_timer => Some(Pattern::Race),
        2 if has_timer => Some(Pattern::Timeout),
        _ if run.sim().facts().viable_leader().is_some() => Some(Pattern::RebootLeader),
        _ => None,
    };
    pattern.and_then(|pattern| expand(pattern, run, rng)).into_iter().flatten().for_each(|fault| run.inject(fault));
    run.run_while(run.now() + run.timing.timeout, |sim| !has_candidate(sim));
}

fn has_candidate(sim: &dyn Simulation) -> bool {
    sim.resolve(Target::Candidate).is_some()
}

/// Runs until the next step of an election, or for a random time.
fn wait(run: &mut Run, rng: &mut Pcg) {
    let (now, timeout) = (run.now(), run.timing.timeout);
    match rng.between(0, 5) {
        0 => run.run_until(now + rng.between(0, 2 * timeout)),
        1 => run.run_until(now + rng.between(0, 4 * run.timing.latency)),
        2 => {
            let tenures = run.sim().facts().tenures().len();
            run.run_while(now + 2 * timeout, |sim| sim.facts().tenures().len() == tenures);
        }
        _ => {
            for _ in 0..rng.between(1, 3) {
                let before: Vec<_> = run.sim().nodes().map(Node::role_state).collect();
                run.run_while(now + 2 * timeout, |sim| sim.nodes().map(Node::role_state).eq(before.iter().copied()));
            }
        }
    }
    run.run_until(run.timing.round_up(run.now()));
}

/// Heals the network, resumes the paused nodes and restarts at least enough nodes for a quorum.
fn recover(run: &mut Run, rng: &mut Pcg) {
    wait(run, rng);
    if run.is_network_impaired() {
        run.inject(Fault::Heal);
    }
    for node in run.nodes_that_are(Status::Paused).collect::<Vec<_>>() {
        run.inject(Fault::Resume(Target::Process(node), resume_order(rng)));
    }
    while !run.has_ended() && run.running().count() < run.sim().topology().quorum() {
        let Some(node) = pick(run.nodes_that_are(Status::Down), rng) else { break };
        run.inject(Fault::Restart(Target::Process(node)));
    }
}

fn expand(pattern: Pattern, run: &Run, rng: &mut Pcg) -> Option<Vec<Fault>> {
    let reboot = |target| vec![Fault::Crash(target), Fault::Restart(target)];
    let with_status = |status, rng: &mut Pcg| pick(run.nodes_that_are(status), rng).map(Target::Process);
    let non_leaders = || run.running().filter(|&node| !run.sim().node(node).is_leader()).map(Target::Process);
    Some(match pattern {
        Pattern::Timeout => vec![Fault::TimeoutNow(pick(non_leaders(), rng)?)],
        Pattern::Race => {
            let first = pick(non_leaders(), rng)?;
            vec![Fault::TimeoutNow(first), Fault::TimeoutNow(pick(non_leaders().filter(|&it| it != first), rng)?)]
        }
        Pattern::Overtake => {
            let candidates = run.running().filter(|&node| run.sim().node(node).role() == Role::Candidate);
            let candidate = pick(candidates, rng)?;
            let messages = run.sim().messages_in_flight().map(|flight| flight.message);
            let message = pick(messages.filter(|message| [message.from, message.to].contains(&candidate)), rng)?;
            vec![
                Fault::Delay(select(message, rng), random_delay(run, rng)),
                Fault::TimeoutNow(Target::Process(candidate)),
            ]
        }
        Pattern::Crash => vec![Fault::Crash(pick_victim(run, rng)?)],
        Pattern::Restart => vec![Fault::Restart(with_status(Status::Down, rng)?)],
        Pattern::Reboot => reboot(pick_victim(run, rng)?),
        Pattern::RebootSender => {
            let senders = run.sim().messages_in_flight().map(|flight| flight.message.from);
            reboot(Target::Process(pick(senders.filter(|&node| run.running().any(|up| up == node)), rng)?))
        }
        Pattern::RebootLeader => reboot(Target::Process(run.sim().facts().viable_leader()?)),
        Pattern::Isolate => vec![Fault::Isolate(pick_victim(run, rng)?)],
        Pattern::Partition => {
            let (first, second) = pick_pair(run, rng)?;
            let heal = run.is_network_impaired().then_some(Fault::Heal);
            heal.into_iter().chain([Fault::Partition(vec![Vec::new(), vec![first, second]])]).collect()
        }
        Pattern::CutLink => {
            let (from, to) = pick_pair(run, rng)?;
            vec![Fault::CutLink { from, to, both: rng.bernoulli(700_000) }]
        }
        Pattern::Heal => vec![run.is_network_impaired().then_some(Fault::Heal)?],
        Pattern::Drop => vec![Fault::Drop(pick_messages(run, rng)?)],
        Pattern::Duplicate => vec![Fault::Duplicate(pick_messages(run, rng)?)],
        Pattern::Delay => vec![Fault::Delay(pick_messages(run, rng)?, random_delay(run, rng))],
        Pattern::SlowNetwork => {
            let node = Some(pick_victim(run, rng)?);
            let (from, to) = pick([(node, None), (None, node), (None, None)].into_iter(), rng)?;
            vec![Fault::Delay(MessageSelector::All { kind: None, from, to }, random_delay(run, rng))]
        }
        Pattern::Pause => vec![Fault::Pause(pick_victim(run, rng)?)],
        Pattern::Resume => vec![Fault::Resume(with_status(Status::Paused, rng)?, resume_order(rng))],
    })
}

fn pick<T: Copy>(candidates: impl Iterator<Item = T>, rng: &mut Pcg) -> Option<T> {
    let candidates: Vec<T> = candidates.collect();
    Some(candidates[rng.between(0, candidates.len().checked_sub(1)? as u64) as usize])
}

/// Picks a running node. Half of the draws prefer leaders and candidates.
fn pick_victim(run: &Run, rng: &mut Pcg) -> Option<Target> {
    let contender = pick(run.running().filter(|&node| run.sim().node(node).role() != Role::Follower), rng);
    contender.filter(|_| rng.bernoulli(HALF)).or_else(|| pick(run.running(), rng)).map(Target::Process)
}

fn pick_pair(run: &Run, rng: &mut Pcg) -> Option<(Target, Target)> {
    let first = pick_victim(run, rng)?;
    Some((first, pick(run.running().map(Target::Process).filter(|&other| other != first), rng)?))
}

fn pick_messages(run: &Run, rng: &mut Pcg) -> Option<MessageSelector> {
    Some(select(pick(run.sim().messages_in_flight(), rng)?.message, rng))
}

/// Selects `message`, and sometimes all others of its type with the same sender or receiver.
fn select(message: MessageRef, rng: &mut Pcg) -> MessageSelector {
    let (from, to) = (Some(Target::Process(message.from)), Some(Target::Process(message.to)));
    let (from, to) = [(from, to), (from, to), (from, None), (None, to)][rng.between(0, 3) as usize];
    MessageSelector::Matching { kind: Some(message.kind), from, to }
}

/// A delay of a few latencies, or of up to four election timeouts.
fn random_delay(run: &Run, rng: &mut Pcg) -> Micros {
    let limit =
        if rng.bernoulli(400_000) { 4 * run.timing.latency } else { run.timing.timeout << rng.between(0, 3) >> 1 };
    run.timing.round_up(rng.between(limit / 4, limit))
}

fn resume_order(rng: &mut Pcg) -> ResumeOrder {
    if rng.bernoulli(HALF) { ResumeOrder::InboxFirst } else { ResumeOrder::TimersFirst }
}
