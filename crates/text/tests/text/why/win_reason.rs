//! After an election, the headline says why the leader won, and what it says matches the run.

use super::helpers::{ask, cites, full_text, inject, leader, links_to, open_sim, step_until, wait_for_leader};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{
    DisplayValue, EventKind, Fault, MILLISECOND, ProcessId, SECOND, ShortText, Simulation, Target,
};
use conclave_text::Words;
use conclave_text::headline::headline;
use conclave_text::why::Question;

fn details(sim: &dyn Simulation, protocol: &str) -> String {
    headline(&Words::for_algorithm(protocol), sim).details
}

fn node(number: u8) -> Target {
    Target::Process(ProcessId::Node(number))
}

fn running(sim: &dyn Simulation) -> Vec<ProcessId> {
    sim.topology().nodes().filter(|&node| sim.node(node).is_up()).collect()
}

fn row(sim: &dyn Simulation, process: ProcessId, id: &str) -> DisplayValue {
    sim.inspect(process).rows.into_iter().find(|row| row.id == id).expect("a known row").value
}

/// What a test observes of a failover by watching the nodes' state, without reading the history.
struct Failover {
    old: ProcessId,
    new: ProcessId,
    first_candidate: Option<ProcessId>,
    /// The node whose timer ring was closest to empty just before the first candidate appeared.
    emptiest_ring: Option<ProcessId>,
}

/// Crashes the leader and stops at the step in which its successor takes over.
fn fail_over(sim: &mut dyn Simulation) -> Failover {
    let old = leader(sim).expect("a leader");
    inject(sim, Fault::Crash(Target::Leader));
    sim.run_until(sim.now() + 25 * MILLISECOND);
    let (mut first_candidate, mut emptiest_ring) = (None, None);
    let deadline = sim.now() + 60 * SECOND;
    while leader(sim).is_none() {
        assert!(sim.now() < deadline, "no leader was elected");
        if first_candidate.is_none() && sim.resolve(Target::Candidate).is_none() {
            let rings =
                running(sim).into_iter().filter_map(|node| Some((sim.inspect(node).timer_progress?.due_at, node)));
            let first = rings.min().map(|(_, node)| node);
            assert!(first.is_some());
            // The rings must predict the first candidate from the start, not only at the last moment.
            emptiest_ring = emptiest_ring.or(first);
        }
        sim.step();
        first_candidate = first_candidate.or(sim.resolve(Target::Candidate));
    }
    Failover { old, new: leader(sim).expect("a leader"), first_candidate, emptiest_ring }
}

/// The part of the headline that must be there, according to the state of the cluster.
fn expected_reason(sim: &dyn Simulation, protocol: &str, failover: &Failover) -> String {
    let Failover { old, new, first_candidate, .. } = *failover;
    let total = sim.topology().nodes;
    let running = running(sim);
    let majority = format!("{} of {total}", total / 2 + 1);
    let rival = first_candidate.filter(|&first| first != new);
    let term = sim.inspect(new).role_state.term;
    let mut attempts = sim.facts().candidacies().recent().iter().filter(|one| one.from >= sim.facts().last_fault_at());
    let has_lost_before = attempts.any(|one| one.node == new && one.proposed_term() != term);
    match (protocol, rival) {
        ("raft" | "paxos", _) if has_lost_before => format!("{new} won as soon as it had a majority: {majority}"),
        ("raft", None) => format!("{new} timed out first and won as soon as it had a majority: {majority} votes"),
        ("raft", Some(rival)) => {
            format!("{rival} started an election first, but {new} won as soon as it had a majority: {majority}")
        }
        ("paxos", None) => format!("{new} timed out first and won as soon as it had a majority: {majority} promises"),
        ("paxos", Some(rival)) => {
            format!("{rival} sent Prepare first, but {new} won as soon as it had a majority: {majority}")
        }
        ("zab", _) => format!("{} tied on previous epoch", conclave_text::format_nodes(&running)),
        ("bully", _) => format!("{} won because it had the highest ID among the live", running[running.len() - 1]),
        ("ring", _) => format!("down at the time, {} had the highest ID", running[running.len() - 1]),
        ("lease", _) => format!("{old}'s lease expired, and {new} was the first to acquire it"),
        ("appointed", _) => format!("{old}'s session expired, so the controller picked {}, the first", running[0]),
        ("zookeeper", _) => {
            let queues = (1..=3).map(|server| row(sim, ProcessId::Server(server), "znodes"));
            let lowest = queues.filter_map(|znodes| match znodes {
                DisplayValue::Numbers(sequences) => sequences.first().copied(),
                _ => None,
            });
            format!("had the lowest sequence number ({}).", lowest.max().expect("a znode"))
        }
        _ => panic!("no expectation for {protocol}"),
    }
}

#[test]
fn every_failover_is_explained_until_the_next_action() {
    let mut contested = 0;
    for protocol in Algorithm::all().map(Algorithm::id) {
        for (seed, nodes) in (1..=8).flat_map(|seed| [3, 5, 9].map(|nodes| (seed, nodes))) {
            let mut sim = open_sim(protocol, |scenario| (scenario.seed, scenario.nodes) = (seed, nodes));
            wait_for_leader(sim.as_mut());
            for _ in 0..(nodes / 2).min(2) {
                sim.run_until(sim.now() + SECOND);
                let failover = fail_over(sim.as_mut());
                let (actual, context) =
                    (details(sim.as_ref(), protocol), format!("{protocol}, seed {seed}, {nodes} nodes"));
                let expected = expected_reason(sim.as_ref(), protocol, &failover);
                assert!(actual.contains(&expected), "{context}: expected {expected:?} in {actual:?}");
                assert!(actual.contains(&failover.new.to_string()), "{context}: {actual}");
                if matches!(protocol, "raft" | "paxos") {
                    assert_eq!(failover.emptiest_ring, failover.first_candidate, "{context}");
                    contested += usize::from(failover.first_candidate != Some(failover.new));
                }
                sim.run_until(sim.now() + 2 * SECOND);
                // The failover time follows once a quorum has heard from the winner.
                assert!(details(sim.as_ref(), protocol).starts_with(&actual), "{context}");
                inject(sim.as_mut(), Fault::Heal);
                assert!(!details(sim.as_ref(), protocol).contains(&expected), "{context}");
            }
        }
    }
    assert!(contested > 0, "the first candidate always won");
}

#[test]
fn a_new_leader_is_never_said_to_have_no_followers() {
    for protocol in Algorithm::all().map(Algorithm::id) {
        let mut sim = open_sim(protocol, |_| ());
        step_until(sim.as_mut(), "a leader", |sim| leader(sim).is_some());
        inject(sim.as_mut(), Fault::Heal);
        assert!(!details(sim.as_ref(), protocol).contains("no followers"), "{protocol}");
    }
}

#[test]
fn a_forced_election_is_not_called_a_timeout() {
    let mut sim = open_sim("raft", |_| ());
    let old = wait_for_leader(sim.as_mut());
    let follower = sim.resolve(Target::Follower).expect("a follower");
    inject(sim.as_mut(), Fault::TimeoutNow(Target::Process(follower)));
    step_until(sim.as_mut(), "a new leader", |sim| leader(sim).is_some_and(|new| new != old));
    assert!(
        details(sim.as_ref(), "raft")
            .contains(&format!("An operator had made {follower} start an election. {follower} won"))
    );
}

#[test]
fn zab_names_the_zxid_when_it_outranks_the_server_id() {
    let mut sim = open_sim("zab", |_| ());
    assert_eq!(wait_for_leader(sim.as_mut()), ProcessId::Node(5));
    inject(sim.as_mut(), Fault::Crash(node(4)));
    inject(sim.as_mut(), Fault::Crash(node(3)));
    inject(sim.as_mut(), Fault::Write(ShortText::new("x=1").expect("short text"), Target::Leader));
    sim.run_until(sim.now() + 300 * MILLISECOND);
    for fault in [Fault::Crash(node(5)), Fault::Crash(node(1)), Fault::Restart(node(3)), Fault::Restart(node(4))] {
        inject(sim.as_mut(), fault);
    }
    let comparison = "The previous epoch (1) is a tie, so the last zxid decides: N2's (1,1) beats N4's";
    let mut titles: Vec<String> = Vec::new();
    while leader(sim.as_ref()).is_none() {
        let current = headline(&Words::for_algorithm("zab"), sim.as_ref());
        let is_voting = sim.inspect(ProcessId::Node(2)).role_state.label_id == "looking";
        let expected = if is_voting { comparison } else { "N2 ranks highest, but hasn't returned to LOOKING" };
        assert!(current.title != "Election phase" || current.details.contains(expected), "{}", current.details);
        titles.push(current.title);
        sim.step();
    }
    titles.dedup();
    assert_eq!(titles, ["Election phase", "Discovery phase", "Synchronization phase"]);
    let actual = details(sim.as_ref(), "zab");
    assert!(actual.starts_with("N2 ranked highest") && actual.contains(comparison), "{actual}");
}

#[test]
fn an_unreachable_higher_id_is_not_said_to_be_down() {
    for (protocol, expected) in [("bully", "no OK from a node with a higher ID (N5)"), ("ring", "every higher ID (N5)")]
    {
        let mut sim = open_sim(protocol, |_| ());
        wait_for_leader(sim.as_mut());
        sim.run_until(sim.now() + SECOND);
        for fault in [Fault::Crash(node(5)), Fault::Isolate(node(5)), Fault::Restart(node(5)), Fault::Pause(node(5))] {
            inject(sim.as_mut(), fault);
        }
        step_until(sim.as_mut(), "N4 to lead", |sim| sim.node(ProcessId::Node(4)).is_leader());
        let reason =
            conclave_text::narrators::win_reason(&Words::for_algorithm(protocol), sim.as_ref(), ProcessId::Node(4));
        assert!(reason.as_ref().is_some_and(|reason| reason.contains(expected)), "{reason:?}");
    }
}

#[test]
fn why_reaches_the_crash_in_every_algorithm() {
    for (protocol, seed) in Algorithm::all().flat_map(|algorithm| (1..=4).map(move |seed| (algorithm.id(), seed))) {
        let mut sim = open_sim(protocol, |scenario| scenario.seed = seed);
        wait_for_leader(sim.as_mut());
        let crash = sim.event_count();
        fail_over(sim.as_mut());
        let answer = ask(sim.as_ref(), protocol, Question::Headline);
        assert!(links_to(&answer, crash), "{protocol}, seed {seed}:\n{}", full_text(&answer));
        match protocol {
            "raft" => assert!(cites(&answer, 'R', 5) && !cites(&answer, 'R', 9)),
            "paxos" => assert!(cites(&answer, 'P', 2) && !cites(&answer, 'P', 9)),
            "zab" => assert!(cites(&answer, 'Z', 1)),
            _ => {}
        }
    }
}

#[test]
fn why_zab_has_no_leader_states_the_comparison_and_reaches_the_crash() {
    let mut sim = open_sim("zab", |_| ());
    wait_for_leader(sim.as_mut());
    let crash = inject(sim.as_mut(), Fault::Crash(Target::Leader));
    step_until(sim.as_mut(), "a quorum", |sim| details(sim, "zab").contains("A quorum backs N4"));
    let answer = ask(sim.as_ref(), "zab", Question::NoLeader);
    assert!(answer.steps[0].text.starts_with("Election phase: A quorum backs N4 and waits"), "{}", full_text(&answer));
    assert!(cites(&answer, 'Z', 1) && links_to(&answer, crash), "{}", full_text(&answer));
}

#[test]
fn why_blames_only_the_partition_that_cuts_the_link() {
    let mut sim = open_sim("raft", |_| ());
    let old = wait_for_leader(sim.as_mut());
    let others: Vec<Target> =
        running(sim.as_ref()).into_iter().filter(|&node| node != old).map(Target::Process).collect();
    let cut = inject(sim.as_mut(), Fault::Partition(vec![Vec::new(), vec![Target::Leader]]));
    let unrelated = inject(sim.as_mut(), Fault::CutLink { from: others[0], to: others[1], both: false });
    step_until(sim.as_mut(), "two leaders", |sim| sim.facts().has_rival_claims());
    let answer = ask(sim.as_ref(), "raft", Question::Leader(old));
    assert!(links_to(&answer, cut) && !links_to(&answer, unrelated), "{}", full_text(&answer));
}

#[test]
fn why_does_not_blame_a_healed_partition() {
    let mut sim = open_sim("zab", |_| ());
    let old = wait_for_leader(sim.as_mut());
    let healed = inject(sim.as_mut(), Fault::Partition(vec![Vec::new(), vec![Target::Process(old)]]));
    inject(sim.as_mut(), Fault::Heal);
    step_until(sim.as_mut(), "a message from the leader", |sim| {
        sim.history()
            .events()
            .last()
            .is_some_and(|event| matches!(event.kind, EventKind::Sent { message, .. } if message.from == old))
    });
    inject(sim.as_mut(), Fault::Crash(Target::Process(old)));
    let is_loss = |kind: EventKind| matches!(kind, EventKind::Lost { .. });
    step_until(sim.as_mut(), "a lost message", |sim| sim.history().events().any(|event| is_loss(event.kind)));
    for lost in sim.history().events().filter(|event| is_loss(event.kind)) {
        assert!(!links_to(&ask(sim.as_ref(), "zab", Question::Event(lost.id)), healed));
    }
}
