//! Questions about elections, leadership and commits are answered from the event history, for every protocol.

use super::helpers::{
    ask, cites, full_text, inject, leader, links_to, open_sim, raft_sim, set_flag, step_until, wait_for_leader,
};
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{
    Event, EventId, EventKind, Fault, Job, MILLISECOND, MessageSelector, ProcessId, Response as Reply, Rule, SECOND,
    SettingScope, ShortText, Simulation, Status, Target, Value,
};
use conclave_test_support::sweep;
use conclave_text::why::{Question, node_questions, run_question};
use conclave_text::{Words, describe_event};

#[test]
fn election_is_traced_to_the_leader_crash() {
    let mut sim = raft_sim();
    let old = wait_for_leader(sim.as_mut());
    let crash = inject(sim.as_mut(), Fault::Crash(Target::Process(old)));
    step_until(sim.as_mut(), "a candidate", |sim| sim.resolve(Target::Candidate).is_some());
    let candidate = sim.resolve(Target::Candidate).expect("a candidate");
    let explanation = ask(sim.as_ref(), "raft", Question::StartedElection(candidate));
    assert_eq!(explanation.question, format!("Why did {candidate} start an election?"));
    assert!(links_to(&explanation, crash), "a step links to the crash");
    assert!(full_text(&explanation).contains("This event starts the timer, which then runs for "));
}

/// A deposed leader also replies to the sender of the higher term in the same step.
#[test]
fn step_down_is_notable_and_explained_by_the_higher_term() {
    let mut sim = raft_sim();
    let old = wait_for_leader(sim.as_mut());
    let isolated = sim.topology().nodes().find(|&node| node != old).expect("a follower");
    inject(sim.as_mut(), Fault::Isolate(Target::Process(isolated)));
    sim.run_until(sim.now() + SECOND);
    inject(sim.as_mut(), Fault::Heal);
    step_until(sim.as_mut(), "a leader that steps down", |sim| leader(sim) != Some(old));
    let stepped_down = |event: &&Event| event.process == old && matches!(event.kind, EventKind::RoleChanged(_));
    let event = sim.history().events().rev().find(stepped_down).expect("a step-down event");
    let line = describe_event(&Words::for_algorithm("raft"), sim.as_ref(), event);
    assert!(!line.routine, "{}", line.text);
    let explanation = ask(sim.as_ref(), "raft", Question::Event(event.id));
    assert_eq!(explanation.steps[0].rule.expect("a rule").rule, Rule::new('R', 1));
}

#[test]
fn election_is_traced_to_the_partition_that_dropped_heartbeats() {
    let mut sim = raft_sim();
    let old = wait_for_leader(sim.as_mut());
    let isolation = inject(sim.as_mut(), Fault::Isolate(Target::Process(old)));
    step_until(sim.as_mut(), "a second leader", |sim| leader(sim).is_some_and(|new| new != old));
    let new = leader(sim.as_ref()).expect("a new leader");
    let explanation = ask(sim.as_ref(), "raft", Question::Leader(new));
    assert!(links_to(&explanation, isolation), "a step links to the partition");
    assert!(cites(&explanation, 'R', 7), "cites the majority rule");
    let events = explanation.steps.iter().filter_map(|step| step.event).filter_map(|id| sim.history().event(id));
    assert!(
        events
            .clone()
            .any(|event| matches!(event.kind, EventKind::Sent { loss: Some(_), .. } | EventKind::Lost { .. }))
    );
}

#[test]
fn denied_vote_links_to_the_earlier_vote() {
    // Find a seed with two concurrent candidates, where a voter has already voted for one of them.
    for seed in 1..300 {
        let mut sim = open_sim("raft", |scenario| {
            scenario.seed = seed;
            set_flag(scenario, "pre_vote", false);
            set_flag(scenario, "check_quorum", false);
        });
        while sim.now() < 2 * SECOND {
            sim.step();
            let denial = sim.history().events().rev().find(|event| {
                event.reason.is_some_and(|reason| reason.0 == "voted_already")
                    && matches!(event.kind, EventKind::Delivered { .. })
            });
            let Some(denial) = denial else { continue };
            let voter = denial.process;
            let explanation = ask(sim.as_ref(), "raft", Question::Rejected(voter));
            assert!(cites(&explanation, 'R', 5), "cites the voting rule");
            assert!(full_text(&explanation).contains("It has already voted in this term."));
            let earlier = explanation.steps[1].event.and_then(|id| sim.history().event(id)).expect("the earlier vote");
            assert_eq!(earlier.process, voter, "the earlier vote is by the same voter");
            assert!(earlier.id < denial.id);
            return;
        }
    }
    panic!("no seed in which a vote was denied");
}

#[test]
fn denied_vote_can_be_explained_from_its_delivery_event() {
    for seed in 1..300 {
        let mut sim = open_sim("raft", |scenario| {
            scenario.seed = seed;
            set_flag(scenario, "pre_vote", false);
        });
        while sim.now() < 2 * SECOND {
            sim.step();
            let arrived = sim.history().events().rev().find_map(|event| match event.kind {
                EventKind::Delivered { message } if message.kind == 1 && message.values[1] == 0 => {
                    Some((event.id, message))
                }
                _ => None,
            });
            let Some((id, message)) = arrived else { continue };
            let explanation = ask(sim.as_ref(), "raft", Question::Event(id));
            assert_eq!(explanation.question, format!("Why did {} reject {}'s request?", message.from, message.to));
            assert!(explanation.steps.len() >= 2);
            return;
        }
    }
    panic!("no seed in which a vote was denied");
}

#[test]
fn no_leader_is_explained_by_a_crashed_majority() {
    let mut sim = raft_sim();
    wait_for_leader(sim.as_mut());
    let crashes: Vec<EventId> =
        [1, 2, 3].map(|node| inject(sim.as_mut(), Fault::Crash(Target::Process(ProcessId::Node(node))))).to_vec();
    step_until(sim.as_mut(), "no leader", |sim| leader(sim).is_none());
    assert_eq!(run_question(sim.as_ref()), Question::Failover);
    let explanation = ask(sim.as_ref(), "raft", Question::Failover);
    assert!(full_text(&explanation).contains("has 2 of 5 voters, and a leader needs 3"));
    assert!(cites(&explanation, 'R', 7));
    assert!(crashes.into_iter().all(|crash| links_to(&explanation, crash)), "each crash has a step");
}

#[test]
fn no_leader_is_explained_by_the_pending_election_timeout() {
    let mut sim = raft_sim();
    let old = wait_for_leader(sim.as_mut());
    let crash = inject(sim.as_mut(), Fault::Crash(Target::Process(old)));
    sim.run_until(sim.now() + 50_000);
    let explanation = ask(sim.as_ref(), "raft", Question::Failover);
    assert!(full_text(&explanation).contains("will start an election in "));
    assert!(links_to(&explanation, crash), "a step links to the leader's crash");
}

#[test]
fn candidate_explanation_accounts_for_each_missing_vote() {
    let mut sim = open_sim("raft", |scenario| set_flag(scenario, "pre_vote", false));
    let old = wait_for_leader(sim.as_mut());
    let crash = inject(sim.as_mut(), Fault::Crash(Target::Process(old)));
    step_until(sim.as_mut(), "a candidate", |sim| sim.resolve(Target::Candidate).is_some());
    let candidate = sim.resolve(Target::Candidate).expect("a candidate");
    let explanation = ask(sim.as_ref(), "raft", Question::NotLeader(candidate));
    assert_eq!(explanation.question, format!("Why isn't {candidate} the leader yet?"));
    assert!(full_text(&explanation).contains(" of the 3 votes it needs."), "{}", full_text(&explanation));
    assert!(full_text(&explanation).contains("The message arrives in "), "mentions in-flight messages");
    assert!(links_to(&explanation, crash));
}

#[test]
fn missing_vote_is_traced_to_a_dropped_request() {
    let mut sim = open_sim("raft", |scenario| set_flag(scenario, "pre_vote", false));
    let old = wait_for_leader(sim.as_mut());
    inject(sim.as_mut(), Fault::Crash(Target::Process(old)));
    let victim = sim.topology().nodes().find(|&node| node != old).expect("another node");
    let selector = MessageSelector::All { kind: Some(0), from: None, to: Some(Target::Process(victim)) };
    let dropped = inject(sim.as_mut(), Fault::Drop(selector));
    step_until(sim.as_mut(), "a candidate", |sim| {
        sim.resolve(Target::Candidate).is_some_and(|candidate| candidate != victim)
    });
    let candidate = sim.resolve(Target::Candidate).expect("a candidate");
    let explanation = ask(sim.as_ref(), "raft", Question::NotLeader(candidate));
    assert!(full_text(&explanation).contains("the message is dropped"), "{}", full_text(&explanation));
    let _ = dropped;
}

#[test]
fn stale_leader_is_explained_by_its_isolation() {
    let mut sim = open_sim("raft", |scenario| set_flag(scenario, "check_quorum", false));
    let old = wait_for_leader(sim.as_mut());
    let isolation = inject(sim.as_mut(), Fault::Isolate(Target::Process(old)));
    step_until(sim.as_mut(), "two leaders", |sim| sim.facts().has_rival_claims());
    sim.run_until(sim.now() + SECOND);
    let explanation = ask(sim.as_ref(), "raft", Question::Leader(old));
    assert_eq!(explanation.question, format!("Why does {old} still think it's the leader?"));
    assert!(full_text(&explanation).contains(&format!("{old} still thinks it leads, but can't commit.")));
    assert!(cites(&explanation, 'R', 21));
    assert!(links_to(&explanation, isolation));
    assert_eq!(run_question(sim.as_ref()), Question::Failover);
    let both = ask(sim.as_ref(), "raft", Question::Failover);
    assert_eq!(both.sections, explanation.sections);
    assert!(links_to(&both, isolation));
}

#[test]
fn uncommitted_entry_is_explained_by_the_missing_quorum() {
    let mut sim = open_sim("raft", |scenario| set_flag(scenario, "check_quorum", false));
    let old = wait_for_leader(sim.as_mut());
    let isolation = inject(sim.as_mut(), Fault::Isolate(Target::Process(old)));
    inject(sim.as_mut(), Fault::Write(ShortText::new("x").expect("short text"), Target::Process(old)));
    sim.run_until(sim.now() + 300 * MILLISECOND);
    let questions = node_questions(&Words::for_algorithm("raft"), sim.as_ref(), old);
    let question = questions.into_iter().find(|question| matches!(question, Question::NotCommitted(..)));
    let explanation = ask(sim.as_ref(), "raft", question.expect("an uncommitted entry"));
    assert!(
        full_text(&explanation).contains(&format!(" is stored on {old} (1 of 5). A quorum requires 3.")),
        "{}",
        full_text(&explanation)
    );
    assert!(cites(&explanation, 'R', 14));
    assert!(links_to(&explanation, isolation));
}

/// Followers learn the commit index from the next message. Until then, the entry is committed but they don't know it.
#[test]
fn follower_unaware_of_a_commit_gets_a_different_question() {
    let mut sim = raft_sim();
    let leader = wait_for_leader(sim.as_mut());
    let follower = sim.topology().nodes().find(|&node| node != leader).expect("a follower");
    inject(sim.as_mut(), Fault::Write(ShortText::new("x").expect("short text"), Target::Process(leader)));
    let is_acked = |sim: &dyn Simulation| {
        sim.history()
            .events()
            .any(|event| matches!(event.kind, EventKind::ClientResponse { response: Reply::Written { .. }, .. }))
    };
    step_until(sim.as_mut(), "a write", is_acked);
    let questions = node_questions(&Words::for_algorithm("raft"), sim.as_ref(), follower);
    let question = questions.into_iter().find(|question| matches!(question, Question::NotCommitted(..)));
    let explanation = ask(sim.as_ref(), "raft", question.expect("an uncommitted entry"));
    assert!(
        explanation.question.starts_with(&format!("Why doesn't {follower} know that entry ")),
        "{}",
        explanation.question
    );
    let expected =
        format!("{leader} already knows that the entry is committed, but {follower} hasn't been notified yet.");
    assert!(full_text(&explanation).contains(&expected), "{}", full_text(&explanation));
}

#[test]
fn down_or_paused_node_links_to_the_fault() {
    let mut sim = raft_sim();
    let old = wait_for_leader(sim.as_mut());
    let paused = inject(sim.as_mut(), Fault::Pause(Target::Process(old)));
    let explanation = ask(sim.as_ref(), "raft", Question::Leader(old));
    assert!(full_text(&explanation).contains("You paused leader"));
    assert!(links_to(&explanation, paused));
    let other = sim.topology().nodes().find(|&node| node != old).expect("another node");
    let crash = inject(sim.as_mut(), Fault::Crash(Target::Process(other)));
    let explanation = ask(sim.as_ref(), "raft", Question::NotLeader(other));
    assert!(links_to(&explanation, crash));
}

#[test]
fn explanation_says_when_the_cause_is_no_longer_in_the_history() {
    let algorithm = Algorithm::by_id("raft").expect("Raft is built in");
    let scenario = Scenario { seed: 3, ..Scenario::new(algorithm) };
    let mut sim = scenario.open_with_history(64).expect("valid scenario");
    wait_for_leader(sim.as_mut());
    sim.run_until(sim.now() + 5 * SECOND);
    let leader_id = leader(sim.as_ref()).expect("a leader");
    let explanation = ask(sim.as_ref(), "raft", Question::Leader(leader_id));
    assert!(full_text(&explanation).contains("predates the oldest retained event"));
}

/// After any fault in any protocol, every question has an answer in complete sentences.
#[test]
fn every_question_has_an_answer_in_every_protocol() {
    for algorithm in Algorithm::all() {
        let protocol = algorithm.id();
        let mut scenario = Scenario { seed: 5, nodes: 5, ..Scenario::new(algorithm) };
        scenario.workload.job = Job::Database;
        let mut player = Player::new(Recording::new(scenario)).expect("valid scenario");
        let words = Words::for_algorithm(protocol);
        let faults = [
            Fault::Crash(Target::Leader),
            Fault::Isolate(Target::Leader),
            Fault::Write(ShortText::new("x").expect("short text"), Target::Leader),
            Fault::Pause(Target::Leader),
            Fault::Heal,
        ];
        for fault in faults {
            player.advance(3 * SECOND);
            player.apply_action(fault);
            for round in 0..sweep::size(2, 6) {
                player.advance((1 + round) * 40 * MILLISECOND);
                let sim = player.sim();
                let mut questions = vec![run_question(sim), Question::Headline];
                for process in sim.topology().nodes() {
                    questions.extend(node_questions(&words, sim, process));
                }
                questions.extend((0..sim.invariants().len()).map(Question::Invariant));
                questions.extend(sim.history().events().rev().take(30).map(|event| Question::Event(event.id)));
                for question in questions {
                    ask(sim, protocol, question);
                }
            }
        }
    }
}

#[test]
fn every_protocol_cites_the_rule_that_elected_its_leader() {
    for algorithm in Algorithm::all() {
        let protocol = algorithm.id();
        let mut sim = open_sim(protocol, |_| ());
        step_until(sim.as_mut(), "a leader", |sim| leader(sim).is_some());
        let leader_id = leader(sim.as_ref()).expect("a leader");
        let explanation = ask(sim.as_ref(), protocol, Question::Leader(leader_id));
        let cited = explanation.steps.iter().filter_map(|step| step.rule).next();
        assert!(cited.is_some(), "{protocol} cites no rule");
        assert_eq!(sim.node(leader_id).role(), Role::Leader);
        assert_eq!(sim.node(leader_id).status(), Status::Up);
    }
}

/// Changes an integer setting for one node or for the whole cluster.
fn set_count(sim: &mut dyn Simulation, scope: SettingScope, id: &str, count: u64) {
    let key = sim.setting_fields().iter().find(|field| field.id == id).expect("known setting").key;
    inject(sim, Fault::ChangeSetting(scope, key, Value::Count(count)));
}

#[test]
fn lagging_node_is_explained_as_ineligible() {
    let mut sim = open_sim("lease", |scenario| scenario.preset = "patroni");
    let leader = wait_for_leader(sim.as_mut());
    let lagging = sim.topology().nodes().find(|&node| node != leader).expect("another node");
    set_count(sim.as_mut(), SettingScope::Node(lagging), "lag", 5_000_000);
    for node in sim.topology().nodes().filter(|&node| node != lagging) {
        inject(sim.as_mut(), Fault::Crash(Target::Process(node)));
    }
    let until = sim.now() + 90 * SECOND;
    sim.run_until(until);
    assert_eq!(super::helpers::leader(sim.as_ref()), None);
    for question in [Question::NotLeader(lagging), Question::Failover] {
        let explanation = full_text(&ask(sim.as_ref(), "lease", question));
        assert!(explanation.contains("Its data lags too far behind"), "{explanation}");
    }
}

#[test]
fn bully_with_a_quorum_explains_too_few_responses() {
    let mut sim = open_sim("bully", |_| ());
    wait_for_leader(sim.as_mut());
    set_count(sim.as_mut(), SettingScope::Protocol, "quorum", 3);
    for number in 3..=5 {
        inject(sim.as_mut(), Fault::Crash(Target::Process(ProcessId::Node(number))));
    }
    let until = sim.now() + 5 * SECOND;
    sim.run_until(until);
    let explanation = ask(sim.as_ref(), "bully", Question::Failover);
    assert!(full_text(&explanation).contains("has 2 of 5 voters, and a leader needs 3"), "{}", full_text(&explanation));
    assert!(cites(&explanation, 'B', 10));
}
