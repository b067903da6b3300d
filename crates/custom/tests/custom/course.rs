//! The guided path accepts correct solutions in any style, and nothing else.

use crate::variants::{BULLY, correct_rafts, edit};
use crate::{load, script};
use conclave_custom::bug_search::{BugKind, BugSearch};
use conclave_custom::course::{Finding, Step, Task, check_part, part_count};
use conclave_custom::samples::RAFT;
use conclave_test_support::sweep;

const STEPS: [Task; 4] = [
    Task::Write(Step::RequestVotes),
    Task::Write(Step::GrantVotes),
    Task::Write(Step::CountVotes),
    Task::Write(Step::Heartbeats),
];

fn check(task: Task, code: &str) -> Option<Finding> {
    let search = BugSearch::new(load(code).expect("valid code"), 1);
    (0..part_count(task)).find_map(|part| check_part(task, &search, part).finding)
}

/// Checks only the requirements, which are the last part of an exercise and the first of a step.
fn check_requirements(task: Task, code: &str) -> Option<Finding> {
    let part = if task.is_exercise() { part_count(task) - 1 } else { 0 };
    check_part(task, &BugSearch::new(load(code).expect("valid code"), 1), part).finding
}

#[track_caller]
fn assert_fails(task: Task, code: &str, observation: &str) {
    let finding = check(task, code).unwrap_or_else(|| panic!("{task:?} passed without {observation:?}"));
    assert!(finding.description.contains(observation), "{task:?}: {}", finding.description);
}

/// The skeleton after the first `steps` steps, written as the instructions say.
fn solution(steps: usize) -> String {
    const RESET: &str = "node.setTimer('election', 150, 300);";
    const BEAT: &str = "node.broadcast({ type: 'Heartbeat', term: node.disk.term }); node.setTimer('heartbeat', 50);";
    let parts = [
        (1, "// Step 1: start the election timer.", RESET.to_owned()),
        (
            1,
            "// Step 1: start an election.",
            format!(
                "node.disk.term++; node.disk.votedFor = node.id; node.memory = {{ role: 'candidate', votes: [node.id] }};
                node.broadcast({{ type: 'RequestVote', term: node.disk.term }}); {RESET}"
            ),
        ),
        (
            2,
            "// Step 2: adopt a higher term.",
            "if (message.term > node.disk.term) { /* step down */
                node.disk = { term: message.term, votedFor: null }; node.memory = { role: 'follower' }; }"
                .into(),
        ),
        (
            2,
            "// Step 2: grant or refuse the vote.",
            format!(
                "const granted = message.term === node.disk.term && (node.disk.votedFor ?? from) === from;
                if (granted) {{ node.disk.votedFor = from; {RESET} }}
                node.send(from, {{ type: 'Vote', term: node.disk.term, granted }});"
            ),
        ),
        (
            3,
            "// Step 3: count the vote, and become leader with a majority.",
            "if (node.memory.role !== 'candidate' || !message.granted || message.term !== node.disk.term) return;
            node.memory.votes = [...new Set([...node.memory.votes, from])];
            if (node.memory.votes.length > node.size / 2) {
                node.memory.role = 'leader'; node.clearTimer('election'); /* lead */ }"
                .into(),
        ),
        (4, "/* lead */", BEAT.into()),
        (4, "// Step 4: send the next heartbeats.", BEAT.into()),
        (4, "/* step down */", format!("if (node.memory.role === 'leader') {{ node.clearTimer('heartbeat'); {RESET} }}")),
        (
            4,
            "// Step 4: follow the leader.",
            format!("if (message.term === node.disk.term) {{ node.memory = {{ role: 'follower', leader: from }}; {RESET} }}"),
        ),
    ];
    let edits: Vec<_> = parts.iter().filter(|part| part.0 <= steps).map(|(_, old, new)| (*old, new.as_str())).collect();
    edit(STEPS[0].starter(), &edits)
}

#[test]
fn tasks_have_stable_ids_and_follow_each_other() {
    let ids: Vec<String> = std::iter::successors(Task::by_id("bug-1"), |task| task.next()).map(Task::id).collect();
    assert_eq!(ids.join(" "), "bug-1 bug-2 bug-3 bug-4 bug-5 write-1 write-2 write-3 write-4");
    assert!(STEPS.iter().all(|step| step.draft_key() == "write" && step.instructions().lines().count() > 1));
}

#[test]
fn each_exercise_has_its_bug_and_the_sample_meets_its_requirements() {
    use BugKind::{NoLeader, TwoLeaders};
    for (task, kind) in
        sweep::sample(Task::ALL.into_iter().zip([NoLeader, NoLeader, TwoLeaders, TwoLeaders, TwoLeaders]), 5)
    {
        let finding = check(task, task.starter()).expect("a finding");
        assert_eq!(finding.kind, Some(kind), "{task:?}");
        assert_eq!(finding.scenario.nodes, if task.number() == 4 { 5 } else { 3 }, "{task:?}");
        assert!(finding.scenario.script.len() <= 4, "{task:?}: {:?}", finding.scenario.script);
    }
    assert_eq!(check_requirements(Task::ALL[0], RAFT), None);
}

#[test]
fn each_solution_passes_its_step_and_fails_the_next() {
    let observations =
        ["didn't ask each of its peers", "No vote was granted", "none became leader", "lost their leadership"];
    for (index, (step, observation)) in STEPS.into_iter().zip(observations).enumerate() {
        assert_fails(step, &solution(index), observation);
        let check_solution = if sweep::is_full() { check } else { check_requirements };
        assert_eq!(check_solution(step, &solution(index + 1)), None, "{step:?}");
    }
}

#[test]
fn the_requirements_accept_other_styles() {
    for (name, code) in sweep::sample(correct_rafts(), 5) {
        assert_eq!(check_requirements(STEPS[3], &code), None, "{name}");
    }
}

#[test]
fn each_step_says_what_is_missing() {
    let mistakes = [
        (1, ("150, 300", "200"), "at the same instant"),
        (1, ("votedFor = node.id", "votedfor = node.id"), "didn't vote for itself"),
        (1, ("node.disk.term++;", ""), "in a higher term"),
        (1, ("}); node.setTimer('election', 150, 300);", "});"), "didn't try again"),
        (2, (" && (node.disk.votedFor ?? from) === from", ""), "voted for both"),
        (2, ("votedFor ??= null", "votedFor = null"), "voted for both"),
        (2, ("votedFor: null }", "votedFor: node.disk.votedFor }"), "vote again in each new term"),
        (2, ("node.send(from,", "void ("), "No vote was granted"),
        (3, ("> node.size / 2", "> 1"), "not a majority"),
        (3, (" || message.term !== node.disk.term", ""), "both became leader"),
        (4, ("node.setTimer('heartbeat', 50);", ""), "lost their leadership"),
        (
            4,
            (
                "if (message.term > node.disk.term)",
                "if (node.memory.role === 'leader') return; if (message.term > node.disk.term)",
            ),
            "still acted as leader",
        ),
    ];
    for (step, change, observation) in sweep::sample(mistakes, 4) {
        assert_fails(STEPS[step - 1], &edit(&solution(step), &[change]), observation);
    }
}

#[test]
fn cheats_fail() {
    let never_elects = script("node.memory.status = { role: 'follower', term: 0 };", "", "");
    let appoints_n1 = script("node.memory.status = { role: node.id === 1 ? 'leader' : 'follower', term: 1 };", "", "");
    let only_n1_runs = edit(RAFT, &[("name === \"election\"", "name === \"election\" && node.id === 1")]);
    let hides_term = edit(RAFT, &[("role, term: node.disk.term,", "role,")]);
    let invents_terms =
        edit(Task::ALL[2].starter(), &[("role, term: node.disk.term,", "role, term: node.disk.term * 8 + node.id,")]);
    for task in [Task::ALL[2], STEPS[0], STEPS[3]] {
        for cheat in [&never_elects, &appoints_n1, &only_n1_runs, &hides_term, BULLY] {
            assert!(check_requirements(task, cheat).is_some(), "{task:?} accepts {cheat}");
        }
    }
    assert!(check_requirements(Task::ALL[2], &invents_terms).is_some());
}
