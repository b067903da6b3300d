//! The headline describes the current state of a run and claims nothing that the run doesn't show.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::{
    Fault, FencingMode, Initiator, Job, MILLISECOND, ProcessId, SECOND, SettingScope, ShortText, Simulation, Target,
    Value,
};
use conclave_test_support::scenario_run::open_document;
use conclave_text::Words;
use conclave_text::failover::telling_row;
use conclave_text::headline::{Headline, Severity, cluster_notes, describe_cuts, headline};

fn raft(nodes: u8) -> Box<dyn Simulation> {
    let algorithm = Algorithm::by_id("raft").expect("Raft is built in");
    let scenario = Scenario { nodes, seed: 3, ..Scenario::new(algorithm) };
    scenario.open_with_history(1).expect("valid scenario")
}

fn raft_headline(sim: &dyn Simulation) -> Headline {
    headline(&Words::for_algorithm("raft"), sim)
}

fn leader(sim: &dyn Simulation) -> Option<ProcessId> {
    sim.leader()
}

/// Runs until there is a leader, then long enough for the followers to hear from it.
fn wait_for_leader(sim: &mut dyn Simulation) -> ProcessId {
    while leader(sim).is_none() {
        sim.step();
    }
    sim.run_until(sim.now() + 200 * MILLISECOND);
    leader(sim).expect("a leader")
}

#[test]
fn initial_headline_names_the_first_node_to_time_out() {
    let sim = raft(5);
    let actual = raft_headline(sim.as_ref());
    assert_eq!(actual.title, "Five nodes, no leader yet");
    assert!(actual.details.contains("will time out first."), "{}", actual.details);
}

#[test]
fn election_headline_shows_the_vote_count() {
    let mut sim = raft(5);
    while sim.resolve(Target::Candidate).is_none() {
        sim.step();
    }
    let actual = raft_headline(sim.as_ref());
    assert!(actual.title.ends_with(" is asking for votes"), "{}", actual.title);
    assert!(actual.details.contains("has 1 of the 3 votes needed to lead in term 1."), "{}", actual.details);
}

#[test]
fn leader_headline_lists_the_followers() {
    let mut sim = raft(3);
    let leader = wait_for_leader(sim.as_mut());
    sim.inject(Initiator::User, &Fault::Hold(0));
    let actual = raft_headline(sim.as_ref());
    assert!(actual.title.starts_with(&format!("{leader} is the leader in term ")), "{}", actual.title);
    assert!(actual.details.starts_with("The followers are "), "{}", actual.details);
    assert_eq!(actual.severity, Severity::Normal);
}

#[test]
fn leader_crash_is_reported_before_followers_notice() {
    let mut sim = raft(5);
    let old = wait_for_leader(sim.as_mut());
    sim.inject(Initiator::User, &Fault::Crash(Target::Process(old)));
    let actual = raft_headline(sim.as_ref());
    assert_eq!(actual.title, format!("Leader {old} crashed"));
    assert!(actual.details.contains(" will start an election in "), "{}", actual.details);
}

#[test]
fn leader_without_a_quorum_is_reported() {
    let mut sim = raft(5);
    let leader = wait_for_leader(sim.as_mut());
    let others: Vec<ProcessId> = sim.topology().nodes().filter(|&node| node != leader).take(3).collect();
    for other in others {
        sim.inject(Initiator::User, &Fault::Crash(Target::Process(other)));
    }
    let actual = raft_headline(sim.as_ref());
    assert_eq!(actual.title, format!("Leader {leader} can't commit"));
    assert!(actual.details.contains("has 2 of 5 voters and needs 3"), "{}", actual.details);
    sim.inject(Initiator::User, &Fault::Crash(Target::Process(leader)));
    sim.run_until(sim.now() + 2 * SECOND);
    let last = raft_headline(sim.as_ref());
    assert_eq!(last.title, "No quorum");
}

#[test]
fn an_old_leader_that_cannot_commit_is_no_alarm() {
    let mut sim = raft(5);
    let old = wait_for_leader(sim.as_mut());
    sim.inject(Initiator::User, &Fault::Isolate(Target::Process(old)));
    while !sim.facts().has_rival_claims() {
        sim.step();
    }
    sim.run_until(sim.now() + SECOND);
    let actual = raft_headline(sim.as_ref());
    assert_eq!(actual.severity, Severity::Normal);
    assert!(actual.title.starts_with("Two leaders: "), "{}", actual.title);
    assert!(
        actual.details.starts_with(&format!("{old} still thinks it leads, but can't commit.")),
        "{}",
        actual.details
    );
}

/// An isolated node starts elections forever, but the headline should be about the majority that has a leader.
#[test]
fn isolated_candidate_does_not_displace_the_leader_headline() {
    let mut sim = raft(5);
    let leader = wait_for_leader(sim.as_mut());
    let isolated = sim.topology().nodes().find(|&node| node != leader).expect("a follower");
    sim.inject(Initiator::User, &Fault::Isolate(Target::Process(isolated)));
    sim.run_until(sim.now() + SECOND);
    let actual = raft_headline(sim.as_ref());
    assert!(actual.title.starts_with(&format!("{leader} is the leader in term ")), "{}", actual.title);
    let term = sim.node(isolated).term().expect("a term");
    assert!(
        actual
            .details
            .ends_with(&format!("{isolated} has started an election in term {term} but can't reach a quorum.")),
        "{}",
        actual.details
    );
    // After the heal, the candidate's higher term deposes the leader, so the election becomes the headline.
    sim.inject(Initiator::User, &Fault::Heal);
    while sim.leader().is_some() {
        sim.step();
    }
    while sim.accounts().latest_failover().unwrap().leading_attempt().is_none() {
        sim.step();
    }
    assert!(
        raft_headline(sim.as_ref()).title.ends_with(" is asking for votes"),
        "{}",
        raft_headline(sim.as_ref()).title
    );
}

/// Recent corruption is the headline regardless of who leads. Later it becomes a note.
#[test]
fn store_corruption_is_the_headline_briefly_and_then_a_note() {
    let mut scenario = BuiltinScenario::by_id("raft-paused-leader").expect("known built-in scenario").scenario();
    scenario.store.fencing = FencingMode::Off;
    let mut player = Player::new(Recording::new(scenario)).expect("valid scenario");
    let damaged_at = |player: &Player| player.sim().store().last_corruption.map(|worst| worst.at);
    while damaged_at(&player).is_none() {
        player.step();
    }
    assert_eq!(raft_headline(player.sim()).severity, Severity::Corruption);
    player.advance(3 * SECOND);
    assert!(damaged_at(&player).is_some_and(|at| at + SECOND < player.now()), "there was no further damage");
    let Headline { title, details, .. } = raft_headline(player.sim());
    assert!(title.contains(" twice") || details.contains("corrupted"), "the user has not acted since");
    player.apply_action(Fault::Drift(Target::Follower, 1));
    let later = raft_headline(player.sim());
    assert_eq!(later.severity, Severity::Normal, "{}", later.title);
    assert!(later.details.ends_with(" twice."), "{}", later.details);
    // Old damage does not become the headline again when there are two leaders again.
    player.apply_action(Fault::ChangeSetting(SettingScope::Store, 0, Value::Choice(FencingMode::On as u8)));
    player.apply_action(Fault::Isolate(Target::Leader));
    while !player.sim().facts().has_rival_claims() {
        player.step();
    }
    let again = raft_headline(player.sim());
    assert_eq!(again.severity, Severity::Normal, "{}", again.title);
}

#[test]
fn the_rejected_sale_of_a_free_seat_is_the_headline_and_then_a_note() {
    let mut scenario = Scenario::new(Algorithm::by_id("raft").expect("Raft is built in")).with_correct_fencing();
    scenario.workload.job = Job::Database;
    let mut player = Player::new(Recording::new(scenario)).expect("valid scenario");
    player.advance(5 * SECOND);
    player.apply_action(Fault::Partition(vec![Vec::new(), vec![Target::Leader]]));
    let details = |player: &Player| raft_headline(player.sim()).details;
    while player.sim().store().stats.rejected == 0 {
        player.step();
    }
    assert_eq!(raft_headline(player.sim()).title, "Fencing stopped the stale write");
    assert!(details(&player).contains("token 1 is lower than 2"), "{}", details(&player));
    while player.sim().facts().has_rival_claims() {
        player.step();
    }
    assert!(raft_headline(player.sim()).title.contains("is the leader"));
    for _ in 0..2 {
        assert!(details(&player).ends_with("Fencing prevented any damage."), "{}", details(&player));
        player.advance(60 * SECOND);
    }
    player.apply_action(Fault::Heal);
    assert!(!details(&player).contains("Fencing"), "{}", details(&player));
}

#[test]
fn two_minority_leaders_are_both_reported_without_a_quorum() {
    let mut sim = raft(5);
    let old = wait_for_leader(sim.as_mut());
    sim.inject(Initiator::User, &Fault::Isolate(Target::Process(old)));
    while !sim.facts().has_rival_claims() {
        sim.step();
    }
    sim.inject(Initiator::User, &Fault::Isolate(Target::Leader));
    let account = raft_headline(sim.as_ref()).account.unwrap();
    assert!(account.rows[0].text.ends_with("1 of 5 voters, too few to commit new writes."), "{account:?}");
}

#[test]
fn reports_when_all_nodes_are_down() {
    let mut sim = raft(3);
    for node in [1, 2, 3] {
        sim.inject(Initiator::User, &Fault::Crash(Target::Process(ProcessId::Node(node))));
    }
    assert_eq!(raft_headline(sim.as_ref()).title, "All nodes are down");
}

#[test]
fn split_vote_is_reported_only_when_no_candidate_can_win() {
    let mut seen = false;
    for seed in 1..400 {
        let algorithm = Algorithm::by_id("raft").expect("Raft is built in");
        let scenario = Scenario { nodes: 4, seed, ..Scenario::new(algorithm) };
        let mut sim = scenario.open_with_history(1).expect("valid scenario");
        while sim.now() < 2 * SECOND && leader(sim.as_ref()).is_none() {
            sim.step();
            let actual = raft_headline(sim.as_ref());
            if let Some(term) = actual.title.strip_prefix("Split vote in ") {
                seen = true;
                let reign = sim.facts().highest_term();
                assert_eq!(Some(term.to_owned()), reign.map(|term| format!("term {term}")));
                let deadline = sim.now() + 400 * MILLISECOND;
                while sim.now() < deadline && leader(sim.as_ref()).is_none() {
                    sim.step();
                }
                let winning_term = leader(sim.as_ref()).map(|node| sim.node(node).term());
                assert_ne!(winning_term, Some(reign), "seed {seed}: a node won the term that was reported as split");
                break;
            }
        }
    }
    assert!(seen, "no seed split the vote");
}

#[test]
fn three_leaders_are_not_described_as_both() {
    let bully = Algorithm::by_id("bully").expect("Bully is built in");
    let mut sim = Scenario { nodes: 3, ..Scenario::new(bully) }.open_with_history(1).expect("valid scenario");
    for node in [1, 2, 3] {
        sim.inject(Initiator::User, &Fault::Isolate(Target::Process(ProcessId::Node(node))));
    }
    sim.run_until(10 * SECOND);
    let actual = headline(&Words::for_algorithm("bully"), sim.as_ref());
    assert!(actual.title.starts_with("Three leaders: "), "{}", actual.title);
    assert_eq!(actual.severity, Severity::SplitBrain);
}

#[test]
fn single_decree_paxos_reports_the_value_instead_of_a_leader() {
    let paxos = Algorithm::by_id("paxos").expect("Paxos is built in");
    let scenario = Scenario { nodes: 3, preset: "single_decree", ..Scenario::new(paxos) };
    let mut sim = scenario.open_with_history(1).expect("valid scenario");
    let title = |sim: &dyn Simulation| headline(&Words::for_algorithm("paxos"), sim).title;
    assert_eq!(title(sim.as_ref()), "No value is chosen yet");
    let red = ShortText::new("red").expect("short text");
    sim.inject(Initiator::User, &Fault::Write(red, Target::Process(ProcessId::Node(1))));
    assert_eq!(title(sim.as_ref()), "N1 asks for promises");
    sim.run_until(SECOND);
    assert_eq!(title(sim.as_ref()), "“red” is chosen");
}

/// Plays a built-in scenario for `at_ms` milliseconds.
fn play_builtin(id: &str, at_ms: u64) -> Player {
    let scenario = BuiltinScenario::by_id(id).expect("known built-in scenario").scenario();
    let mut player = Player::new(Recording::new(scenario)).expect("valid scenario");
    player.advance(at_ms * MILLISECOND);
    player
}

#[test]
fn learners_and_non_members_are_listed_separately_from_followers() {
    let detail_at = |at| raft_headline(play_builtin("raft-members-join", at).sim()).details;
    assert_eq!(detail_at(1_400), "N4 and N5 are not cluster members.");
    assert_eq!(detail_at(1_900), "N4 is a non-voting member.");
    assert_eq!(detail_at(4_500), "The followers are N2, N3, N4 and N5.");
}

#[test]
fn joint_consensus_needs_both_majorities() {
    let mut player = play_builtin("raft-two-majorities", 2_100);
    let both = "Joint consensus requires 2 of N1, N2 and N3, plus 2 of N3, N4 and N5.";
    assert!(cluster_notes(&Words::for_algorithm("raft"), player.sim()).contains(&both.to_owned()));
    player.advance(SECOND);
    let details = raft_headline(player.sim()).details;
    assert!(details.contains("a majority of both the old and the new voters"), "{details}");
}

#[test]
fn raft_learner_is_not_mistaken_for_a_paxos_learner() {
    let mut player = play_builtin("raft-members-join", 2_900);
    player.apply_action(Fault::Crash(Target::Leader));
    player.advance(10 * MILLISECOND);
    assert_eq!(raft_headline(player.sim()).title, "Leader N1 crashed");
    while raft_headline(player.sim()).title == "Leader N1 crashed" {
        player.step();
    }
    assert!(
        raft_headline(player.sim()).title.ends_with(" is asking for votes"),
        "{}",
        raft_headline(player.sim()).title
    );
}

#[test]
fn stale_read_is_explained() {
    let why = raft_headline(play_builtin("raft-stale-read", 4_000).sim()).details;
    assert!(why.contains("returned x=1 at "), "{why}");
    assert!(why.contains(", but the write of x=2 had already been acknowledged at "), "{why}");
}

#[test]
fn client_read_result_is_shown_for_one_second() {
    let algorithm = Algorithm::by_id("raft").expect("Raft is built in");
    let mut player = Player::new(Recording::new(Scenario::new(algorithm))).expect("valid scenario");
    player.advance(SECOND);
    let mut after = |fault, wait_ms| {
        player.apply_action(fault);
        player.advance(wait_ms * MILLISECOND);
        raft_headline(player.sim()).details
    };
    let read = |target| Fault::Read(ShortText::new("x").expect("short text"), target);
    after(Fault::Write(ShortText::new("x=1").expect("short text"), Target::Leader), 300);
    assert!(after(read(Target::Leader), 200).ends_with(" returned x=1."));
    assert!(after(read(Target::Follower), 200).ends_with(" rejected a client's read: it is not the leader."));
    assert!(!after(Fault::Heal, 1_000).contains("client"));
}

#[test]
fn names_the_node_that_is_installing_a_snapshot() {
    let is_installing = |at| {
        raft_headline(play_builtin("raft-slow-snapshot", at).sim()).details.contains("N5 is installing a snapshot.")
    };
    assert_eq!((is_installing(2_900), is_installing(3_300)), (false, true));
}

#[test]
fn cut_links_are_counted_without_a_store_that_is_not_drawn() {
    let mut sim = raft(5);
    let leader = wait_for_leader(sim.as_mut());
    sim.inject(Initiator::User, &Fault::Isolate(Target::Process(leader)));
    sim.run_until(sim.now() + SECOND);
    assert_eq!(describe_cuts(sim.as_ref()).unwrap(), "4 links are cut.");
}

#[test]
fn the_status_of_writes_appears_only_when_it_is_news() {
    let mut sim = raft(5);
    let status_after = |sim: &mut dyn Simulation, wait| {
        sim.run_until(sim.now() + wait);
        raft_headline(sim).writes.map(|status| status.text).unwrap_or_default()
    };
    wait_for_leader(sim.as_mut());
    assert_eq!(status_after(sim.as_mut(), 0), "", "the first election");
    sim.inject(Initiator::User, &Fault::Crash(Target::Leader));
    assert!(status_after(sim.as_mut(), 0).starts_with("Writes are blocked"));
    wait_for_leader(sim.as_mut());
    assert!(status_after(sim.as_mut(), 0).ends_with("has 4 of 5 voters and needs 3."), "just resumed");
    assert_eq!(status_after(sim.as_mut(), 2 * SECOND), "");
    sim.inject(Initiator::User, &Fault::Crash(Target::Follower));
    assert!(status_after(sim.as_mut(), 5 * SECOND).ends_with("has 3 of 5 voters and needs 3."), "no margin");
}

#[test]
fn the_reason_for_a_win_outranks_its_cost_but_not_an_alarm() {
    let telling_title = |action: &str| {
        let mut player = open_document(&format!("{{algorithm: bully, nodes: 5, script: [{{at: 2s, {action}: N5}}]}}"));
        player.advance(5 * SECOND);
        let rows = headline(&Words::for_algorithm("bully"), player.sim()).account.expect("an account").rows;
        rows[telling_row(&rows).expect("a row")].title.clone()
    };
    assert_eq!(telling_title("crash"), "N4 won");
    assert_eq!(telling_title("isolate"), "More than one leader can write");
}
