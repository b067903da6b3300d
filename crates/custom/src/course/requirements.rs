//! The behavior that each step requires, observed through `status` and the messages that nodes send.

use super::finding::Finding;
use super::task::Step;
use crate::bug_search::{BugSearch, Run, Timing};
use conclave_engine::scenarios::Trigger;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Fault, Micros, Node, Pcg, ProcessId, Simulation, Target};
use conclave_text::{format_duration, t};
use std::collections::{BTreeMap, BTreeSet};

/// How many election timeouts a check waits for something that must happen.
const WAIT_TIMEOUTS: Micros = 30;
/// How many election timeouts a leader must last, and how many of them a failing run shows.
const STABLE_TIMEOUTS: Micros = 8;
/// A contested election can end the first leader's term early, so a few leaders get the chance to last.
const STABILITY_ATTEMPTS: usize = 5;
/// The number of runs with random faults in which votes are observed.
const VOTING_RUNS: usize = 120;
const THREE_NODES: [ProcessId; 3] = [ProcessId::Node(1), ProcessId::Node(2), ProcessId::Node(3)];

type Checked<T = ()> = Result<T, Box<Finding>>;

/// Checks `step` and the steps before it.
pub fn check_requirements(step: Step, search: &BugSearch) -> Checked {
    let timing = search.timing();
    requests_votes(timing)?;
    if step >= Step::GrantVotes {
        grants_votes(search)?;
    }
    if step >= Step::CountVotes {
        counts_votes(timing)?;
    }
    if step >= Step::Heartbeats {
        keeps_leader(timing, 3)?;
        keeps_leader(timing, 5)?;
    }
    Ok(())
}

fn requests_votes(timing: Timing) -> Checked {
    let mut run = start(timing, 3)?;
    let initial = |run: &Run, node| run.sim().node(node).role_state();
    for node in THREE_NODES {
        require(&run, initial(&run, node).term.is_some(), || t!("unmet-term", node))?;
        require(&run, initial(&run, node).role == Role::Follower, || t!("unmet-follower", node))?;
    }
    // An error is easier to understand in a run without the crashes below.
    let mut calm = start(timing, 3)?;
    calm.run_until(timing.timeout);
    require(&calm, true, String::new)?;
    let mut first_requests = BTreeSet::new();
    for node in THREE_NODES {
        let mut run = start(timing, 3)?;
        let peers = || THREE_NODES.into_iter().filter(|&peer| peer != node);
        peers().for_each(|peer| run.inject(Fault::Crash(Target::Process(peer))));
        let sent = |sim: &dyn Simulation| peers().map(|peer| sim.network().link(node, peer).sent).min();
        let at_start = sent(run.sim());
        wait_for(&mut run, |sim| sent(sim) > at_start, |duration| t!("unmet-request", node, duration))?;
        first_requests.insert(run.now());
        let so_far = sent(run.sim());
        wait_for(&mut run, |sim| sent(sim) > so_far, |duration| t!("unmet-retry", node, duration))?;
    }
    let first_term = THREE_NODES.map(|node| initial(&run, node).term).into_iter().max().flatten();
    let is_candidate = |node: Node| node.role() == Role::Candidate && node.term() > first_term;
    let has_candidate = |sim: &dyn Simulation| sim.nodes().any(is_candidate);
    wait_for(&mut run, has_candidate, |duration| t!("unmet-candidate", duration))?;
    // `votedFor` is optional in `status`, but the skeleton's version returns it.
    let status = run.scenario.algorithm.code().and_then(|code| code.split_once("function status")?.1.split_once("\n}"));
    let reports_votes = status.is_some_and(|(body, _)| body.contains("votedFor"));
    for node in THREE_NODES.into_iter().filter(|&node| reports_votes && is_candidate(run.sim().node(node))) {
        let vote = run.sim().inspect(node).vote.map(|vote| vote.candidate);
        require(&run, vote == Some(node), || t!("unmet-own-vote", node))?;
    }
    run.run_until(run.now() + timing.latency);
    require(&run, first_requests.len() > 1, || t!("unmet-random").into())
}

/// The votes that nodes report in one run.
#[derive(Default)]
struct VoteLog {
    /// The candidate for each voter and term.
    votes: BTreeMap<(ProcessId, u64), ProcessId>,
    /// Whether a voter has had a message in flight to its candidate.
    has_reply: bool,
    double_vote: Option<String>,
}

impl VoteLog {
    /// Returns false once a node has voted twice in a term.
    fn observe(&mut self, sim: &dyn Simulation) -> bool {
        for voter in sim.topology().nodes() {
            let Some(vote) = sim.inspect(voter).vote else { continue };
            let (second, term) = (vote.candidate, vote.term.number);
            let first = *self.votes.entry((voter, term)).or_insert(second);
            if first != second {
                self.double_vote = Some(t!("unmet-double-vote", voter, first, second, term));
            }
            let mut in_flight = sim.messages_in_flight();
            self.has_reply |= in_flight.any(|flight| (flight.message.from, flight.message.to) == (voter, second));
        }
        self.double_vote.is_none()
    }

    /// The pairs of a voter and another node that it has voted for.
    fn granted(&self) -> BTreeSet<(ProcessId, ProcessId)> {
        let pairs = self.votes.iter().map(|(&(voter, _), &candidate)| (voter, candidate));
        pairs.filter(|(voter, candidate)| voter != candidate).collect()
    }
}

fn grants_votes(search: &BugSearch) -> Checked {
    let timing = search.timing();
    for crashed in THREE_NODES {
        let (mut run, mut log) = (start(timing, 3)?, VoteLog::default());
        run.inject(Fault::Crash(Target::Process(crashed)));
        // `votedFor` is optional in `status`, and a leader also shows that a vote was granted.
        let has_vote =
            |sim: &dyn Simulation| !log.observe(sim) || log.has_reply || sim.facts().viable_leader().is_some();
        wait_for(&mut run, has_vote, |duration| t!("unmet-vote", duration))?;
    }
    let (mut rng, mut has_votes, mut has_new_vote) = (Pcg::new(1, 0), false, false);
    for index in 0..VOTING_RUNS {
        let Some(faulty) = search.random_run(3, (index / 20) as u64, &mut rng) else { break };
        let (mut run, mut log) =
            (Run::start(timing, 3, faulty.scenario.seed).ok_or_else(|| not_loaded(timing))?, VoteLog::default());
        for entry in faulty.scenario.script {
            let Trigger::At(at, _) = entry.trigger else { continue };
            run.run_while(at, |sim| log.observe(sim));
            if log.double_vote.is_none() {
                run.inject(entry.action);
            }
        }
        run.run_while(run.now() + 3 * timing.timeout, |sim| log.observe(sim));
        require(&run, log.double_vote.is_none(), || log.double_vote.clone().unwrap_or_default())?;
        let granted = log.granted();
        has_votes |= !granted.is_empty();
        has_new_vote |= granted.len() > granted.iter().map(|(voter, _)| voter).collect::<BTreeSet<_>>().len();
    }
    let mut run = start(timing, 3)?;
    run.run_until(STABLE_TIMEOUTS * timing.timeout);
    require(&run, has_new_vote || !has_votes, || t!("unmet-new-vote").into())
}

fn counts_votes(timing: Timing) -> Checked {
    let minorities: [(u8, &[u8]); 6] = [(3, &[]), (5, &[]), (3, &[1]), (3, &[2]), (3, &[3]), (5, &[1, 2])];
    for (nodes, minority) in minorities {
        let minority = || minority.iter().map(|&number| ProcessId::Node(number));
        let mut run = start(timing, nodes)?;
        minority().for_each(|node| run.inject(Fault::Crash(Target::Process(node))));
        let running = run.running().count();
        let has_leader = |sim: &dyn Simulation| sim.facts().viable_leader().is_some();
        wait_for(&mut run, has_leader, |duration| t!("unmet-leader", running, nodes, duration))?;

        let mut run = start(timing, nodes)?;
        let majority: Vec<ProcessId> = run.running().filter(|node| !minority().any(|it| it == *node)).collect();
        majority.into_iter().for_each(|node| run.inject(Fault::Crash(Target::Process(node))));
        run.run_while(STABLE_TIMEOUTS * timing.timeout, |sim| !sim.facts().has_had_leader());
        if let Some(node) = run.sim().facts().tenures().first().map(|tenure| tenure.process) {
            require(&run, false, || t!("unmet-majority", node, running = minority().count(), nodes))?;
        }
    }
    Ok(())
}

fn keeps_leader(timing: Timing, nodes: u8) -> Checked {
    let mut run = start(timing, nodes)?;
    let mut attempts = 0;
    let old = loop {
        let has_leader = |sim: &dyn Simulation| sim.facts().viable_leader().is_some();
        wait_for(&mut run, has_leader, |duration| t!("unmet-leader", running = nodes, nodes, duration))?;
        let leader = run.sim().facts().viable_leader();
        run.run_while(run.now() + STABLE_TIMEOUTS * timing.timeout, |sim| sim.facts().viable_leader() == leader);
        if let Some(leader) = leader.filter(|_| run.sim().facts().viable_leader() == leader) {
            break leader;
        }
        attempts += 1;
        require(&run, attempts < STABILITY_ATTEMPTS, || t!("unmet-stable", count = attempts))?;
    };
    for node in run.running().filter(|&node| node != old) {
        require(&run, run.sim().node(node).role() == Role::Follower, || t!("unmet-follows", node, leader = old))?;
    }
    run.inject(Fault::Isolate(Target::Process(old)));
    let is_replaced = |sim: &dyn Simulation| sim.facts().viable_leader().is_some_and(|leader| leader != old);
    wait_for(&mut run, is_replaced, |duration| t!("unmet-failover", leader = old, duration))?;
    run.inject(Fault::Heal);
    let has_stepped_down = |sim: &dyn Simulation| !sim.node(old).is_leader();
    wait_for(&mut run, has_stepped_down, |duration| t!("unmet-step-down", leader = old, duration))
}

fn start(timing: Timing, nodes: u8) -> Checked<Run> {
    Run::start(timing, nodes, 1).ok_or_else(|| not_loaded(timing))
}

fn not_loaded(timing: Timing) -> Box<Finding> {
    let description = t!("unmet-not-loaded").into();
    Box::new(Finding { kind: None, description, scenario: timing.scenario(3, 1), at: 0, line: None })
}

/// Fails if the run has violated an invariant, or else with `observed` unless `is_met`.
fn require(run: &Run, is_met: bool, observed: impl FnOnce() -> String) -> Checked {
    if let Some(bug) = run.violation() {
        return Err(Box::new(bug.into()));
    }
    if is_met {
        return Ok(());
    }
    let scenario = run.scenario.clone();
    Err(Box::new(Finding { kind: None, description: observed(), scenario, at: run.now(), line: None }))
}

/// Runs until `condition` holds. If it never does, `observed` gets the time that has passed.
fn wait_for(
    run: &mut Run,
    mut condition: impl FnMut(&dyn Simulation) -> bool,
    observed: impl FnOnce(String) -> String,
) -> Checked {
    let (since, timeout, mut is_met) = (run.now(), run.timing.timeout, false);
    run.run_while(since + WAIT_TIMEOUTS * timeout, |sim| {
        is_met = condition(sim);
        !is_met
    });
    let mut result = require(run, is_met, || observed(format_duration(run.now() - since)));
    if let (Err(finding), None) = (&mut result, run.violation()) {
        finding.at = finding.at.min(since + STABLE_TIMEOUTS * timeout);
    }
    result
}
