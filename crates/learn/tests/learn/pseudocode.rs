//! The pseudocode listings cover the election rules, every line can run, and the values shown are true.

use crate::pseudocode_runs::{algorithm, for_each_step, line_with, listing, open, random_fault, run_to};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::ELECTION_SCENARIOS;
use conclave_engine::sim::{EventKind, Fault, MINUTE, Pcg, ProcessId, SECOND, Simulation, Target};
use conclave_learn::pseudocode::{Activity, NextExecution, Tracer};
use conclave_test_support::sweep;
use std::collections::{BTreeMap, BTreeSet};

/// The rules that aren't about elections, and therefore need no line.
const OTHER_RULES: &[&str] = &[
    // Raft: etcd's disk loop, replication, reads, membership and snapshots.
    "R-6c R-10 R-11 R-12 R-14 R-15 R-16 R-16b R-16c R-16d R-26 R-27 R-28 R-29 R-30 R-31",
    // Raft in real systems: commits, forwarding, membership and snapshots.
    "R-12b R-15b R-26b R-27b R-31b R-31c",
    // Paxos: membership.
    "P-17",
    // Zab: broadcast, observers and reconfiguration.
    "Z-20 Z-21 Z-22 Z-24 Z-25 Z-26",
    // Fencing at the store, which is the same for all algorithms.
    "F-1 F-2 F-4",
];

fn is_election_rule(id: &str) -> bool {
    !OTHER_RULES.iter().flat_map(|ids| ids.split(' ')).any(|other| other == id)
}

/// The numbers in a token, such as `[2, 3]` for the ballot `2·N3`.
fn numbers(token: &str) -> Vec<u64> {
    token.split(|ch: char| !ch.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

/// Evaluates each comparison in a text such as `term 2 < currentTerm 3: reject`.
fn comparisons(text: &str) -> Vec<bool> {
    let tokens: Vec<&str> = text.split(' ').collect();
    let evaluate = |index: usize| {
        let left = numbers(tokens[index - 1]);
        let right = tokens[index + 1..].iter().map(|token| numbers(token)).find(|numbers| !numbers.is_empty())?;
        match tokens[index] {
            "<" => Some(left < right),
            ">" => Some(left > right),
            "≥" => Some(left >= right),
            "=" => Some(left == right),
            "≠" => Some(left != right),
            _ => None,
        }
    };
    (1..tokens.len()).filter_map(evaluate).collect()
}

/// Checks that a node that wins with all rules and members shows a majority: `votes from N1, N2 (2 of 3)`.
fn shows_minority_win(sim: &dyn Simulation, values: &str) -> bool {
    let is_plain = sim.disabled_rules() == 0 && sim.members().outgoing_voters.is_empty();
    let is_win = sim
        .history()
        .events()
        .rev()
        .take_while(|event| !event.starts_step)
        .any(|event| matches!(event.kind, EventKind::RoleChanged(state) if state.label_id == "leader"));
    let tally = values.rsplit_once('(').filter(|(_, tally)| tally.contains(" of ")).map(|(_, tally)| numbers(tally));
    is_plain && is_win && tally.is_some_and(|tally| 2 * tally[0] <= tally[1])
}

fn check_random_runs(id: &str) {
    let (algorithm, mut problems) = (algorithm(id), BTreeMap::new());
    let lines = listing(algorithm).lines;
    let (mut reached, mut emitted, mut mapped) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    let mut comparison_count = 0;
    for_each_step(algorithm, |sim, tracer| {
        let first = sim.last_step().first_event;
        let events: Vec<_> = (first..sim.event_count()).filter_map(|id| sim.history().event(id)).collect();
        let rules: BTreeSet<_> = events.iter().filter_map(|event| event.rule).collect();
        emitted.extend(rules.iter().copied());
        let latest = tracer.activity(events[0].process).and_then(Activity::latest);
        for (index, values) in latest.filter(|run| run.event == first).map_or(&[][..], |run| &run.lines) {
            reached.insert(*index);
            mapped.extend(rules.iter().copied().filter(|&rule| lines[*index].implements(rule)));
            let values = values.as_deref().unwrap_or_default();
            let results = comparisons(values);
            comparison_count += results.len();
            if results.contains(&false) || shows_minority_win(sim, values) {
                problems.insert(format!("false values on `{}`", lines[*index].text()), values.to_owned());
            }
        }
    });
    assert!(problems.is_empty() && !reached.is_empty(), "{id}: {problems:#?}");
    if !sweep::is_full() {
        return;
    }
    for rule in emitted.difference(&mapped).filter(|rule| is_election_rule(&rule.to_string())) {
        problems.insert(format!("no line for {rule} ran in a step that emitted it"), String::new());
    }
    for (_, line) in lines.iter().enumerate().filter(|(index, _)| !reached.contains(index)) {
        problems.insert(format!("`{}` never ran", line.text()), String::new());
    }
    assert!(problems.is_empty(), "{id}: {problems:#?}");
    assert!(comparison_count > 100, "{id}: only {comparison_count} comparisons were checked");
}

macro_rules! random_run_tests {
    ($($algorithm:ident)*) => {
        mod lines_and_rules_match_and_values_are_true {
            $(#[test] fn $algorithm() { super::check_random_runs(stringify!($algorithm)); })*
        }

        #[test]
        fn every_algorithm_is_tested() {
            let tested = BTreeSet::from([$(stringify!($algorithm)),*]);
            assert_eq!(Algorithm::all().map(Algorithm::id).collect::<BTreeSet<_>>(), tested);
        }
    };
}
random_run_tests!(raft paxos zab bully zookeeper lease appointed ring);

#[test]
fn every_switchable_election_rule_has_exactly_one_line() {
    for algorithm in Algorithm::all() {
        let lines = listing(algorithm).lines;
        for switch in algorithm.switches() {
            let owners: Vec<_> = lines.iter().filter(|line| line.switch == Some(switch.id)).collect();
            assert_eq!(owners.len(), usize::from(is_election_rule(&switch.rule.to_string())), "{}", switch.id);
            assert!(owners.iter().all(|line| line.implements(switch.rule)), "{}", switch.id);
            for (line, clause) in owners.iter().filter_map(|line| Some((line, line.clause?))) {
                let has_clause = |text: &str| text.contains(clause) && text != clause;
                assert!(line.texts().all(has_clause), "{}", switch.id);
            }
        }
        let is_known = |id: &str| algorithm.switches().iter().any(|switch| switch.id == id);
        assert!(lines.iter().filter_map(|line| line.switch).all(is_known), "{}", algorithm.id());
    }
}

/// N1 to N3 have two entries from term 1. N5 has only one, and starts the first election, for term 7.
fn outdated_candidate() -> Scenario {
    ELECTION_SCENARIOS.iter().find(|builtin| builtin.id == "raft-log-check").expect("the scenario").scenario()
}

#[test]
fn a_voter_shows_the_comparison_that_decided_its_vote() {
    let (mut player, mut tracer) = open(outdated_candidate());
    let n1 = ProcessId::Node(1);
    let (_, values) = run_to(&mut player, &mut tracer, "log is behind", Some(n1));
    assert_eq!(values, "lastLogTerm 1 = 1, lastLogIndex 1 < 2: reject");
    let adopted = line_with(algorithm("raft"), "currentTerm ← term");
    assert_eq!(tracer.activity(n1).expect("N1").values[&adopted], "term 7 > currentTerm 1");
    assert_eq!(tracer.last_decider(), Some(n1));
}

#[test]
fn a_disabled_line_never_runs() {
    let mut scenario = outdated_candidate();
    let bit = scenario.algorithm.switches().iter().position(|switch| switch.id == "no_log_check").expect("the switch");
    scenario.set_disabled_rules(1 << bit);
    let (mut player, mut tracer) = open(scenario);
    let line = line_with(algorithm("raft"), "log is behind");
    assert_eq!(tracer.find_next(line, None, 0), NextExecution::NotWithin(2 * MINUTE));
    assert_eq!(run_to(&mut player, &mut tracer, "grant the vote", Some(ProcessId::Node(1))).1, "vote for N5");
}

#[test]
fn a_zab_server_shows_why_a_vote_is_better() {
    let (mut player, mut tracer) = open(Scenario { nodes: 2, ..Scenario::new(algorithm("zab")) });
    let (_, values) = run_to(&mut player, &mut tracer, "beats mine", Some(ProcessId::Node(1)));
    assert_eq!(values, "epoch 0 = 0, zxid (0,0) = (0,0), sid 2 > 1: adopt N2");
}

#[test]
fn routine_work_leaves_the_decisions_of_a_failover_in_place() {
    for algorithm in sweep::sample(Algorithm::all(), 3) {
        let (mut player, mut tracer) = open(Scenario::default_view(algorithm));
        player.advance(20 * SECOND);
        player.apply_action(Fault::Crash(Target::Leader));
        player.advance(MINUTE);
        tracer.seek(player.recording(), player.moment());
        let leader = player.sim().leader().expect("a new leader");
        let decision = tracer.activity(leader).and_then(|activity| activity.decision.clone()).expect("a decision");
        assert!(decision.at >= 20 * SECOND, "{}", algorithm.id());
        assert!(decision.lines.iter().any(|(_, values)| values.is_some()), "{}", algorithm.id());
        player.advance(10 * SECOND);
        tracer.seek(player.recording(), player.moment());
        assert_eq!(tracer.activity(leader).expect("the leader").decision, Some(decision), "{}", algorithm.id());
    }
}

#[test]
fn rewinding_undoing_and_branching_give_the_same_trace_as_playing_straight_through() {
    for algorithm in sweep::sample(Algorithm::all(), 8) {
        let (mut player, mut tracer) = open(Scenario::default_view(algorithm));
        let mut rng = Pcg::new(1, 1);
        for _ in 0..sweep::size(8, 40) {
            match rng.between(0, 5) {
                0 => drop(player.seek(rng.between(player.now() / 2, player.now()))),
                1 => drop(player.undo()),
                2 => drop(player.step_back()),
                3 => drop(player.apply_action(random_fault(player.sim(), &mut rng))),
                _ => {
                    for _ in 0..rng.between(1, 400) {
                        player.step();
                    }
                }
            }
            let moment = player.moment();
            tracer.seek(player.recording(), moment);
            let mut fresh = Tracer::new(player.recording()).expect("a listing");
            fresh.seek(player.recording(), moment);
            assert_eq!(tracer.last_decider(), fresh.last_decider(), "{}", algorithm.id());
            for process in player.sim().topology().all() {
                assert_eq!(tracer.activity(process), fresh.activity(process), "{}", algorithm.id());
            }
        }
    }
}
