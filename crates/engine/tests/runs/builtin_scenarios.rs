//! Each built-in scenario shows what its title describes.

use conclave_engine::playback::Recording;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::{BuiltinScenario, FENCING_SCENARIOS};
use conclave_engine::scenarios::{Condition, FAULT_SCHEDULES, NO_FAULTS, Scenario, comparison_scenario};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{
    Event, EventKind, Fault, FencingMode, Response, SECOND, Simulation, Target, Tenure, Value, Verdict,
    check_linearizability,
};
use conclave_test_support::cluster::{ms, n};
use conclave_test_support::scenario_run::{ScenarioRun, builtin_scenario, with_setting};
use conclave_test_support::sweep;
use conclave_text::localized_scenario;

#[test]
fn comparison_faults_hit_a_leader_and_cause_failover_in_every_protocol() {
    let schedules = || FAULT_SCHEDULES.into_iter().filter(|&schedule| schedule != NO_FAULTS);
    for (algorithm, schedule) in
        Algorithm::all().flat_map(|algorithm| schedules().map(move |schedule| (algorithm, schedule)))
    {
        for seed in 1..=sweep::size(3, 50) {
            let mut scenario = comparison_scenario(algorithm, FencingMode::On, schedule);
            scenario.seed = seed;
            let mut run = ScenarioRun::new(&scenario);
            run.run_until(15 * SECOND);
            let context = format!("{} {} {seed}", algorithm.id(), schedule.id);
            let fault_at = run.action_time(0).unwrap_or_else(|| panic!("{context}: no fault was injected"));
            assert!(fault_at < 8 * SECOND, "{context}");
            let was_leading =
                |tenure: &&Tenure| tenure.from < fault_at && tenure.until.is_none_or(|until| until >= fault_at);
            assert!(run.tenures().iter().any(|tenure| was_leading(&tenure)), "{context}: there was no leader");
            let recovery_at = run.action_time(1).unwrap_or(15 * SECOND);
            let has_successor = run.tenures().iter().any(|tenure| (fault_at..recovery_at).contains(&tenure.from));
            assert!(has_successor, "{context}: no successor was elected");
            let has_failed_action = run.sim.history().events().any(|event| event.kind == EventKind::ActionFailed);
            assert!(!has_failed_action, "{context}: an action had no target");
        }
    }
}

#[test]
fn builtin_scenarios_have_titles_and_violate_no_invariants() {
    for builtin in BuiltinScenario::all().filter(|builtin| FENCING_SCENARIOS.iter().all(|other| other.id != builtin.id))
    {
        let scenario = localized_scenario(builtin);
        assert!(!scenario.title.is_empty() && scenario.title.len() < 60, "{}", builtin.id);
        assert!((1..160).contains(&scenario.description.len()), "{}: {}", builtin.id, scenario.description.len());
        assert!(scenario.script.len() < 200);
        let mut run = ScenarioRun::new(&scenario);
        run.run_until(10 * SECOND);
        assert!(run.invariants_hold() || scenario.disabled_rule_mask() != 0, "{}", builtin.id);
    }
}

/// A leader change after the script has ended would have no cause that the user can see.
#[test]
fn leader_is_stable_after_the_script_ends() {
    for builtin in BuiltinScenario::all() {
        let mut run = ScenarioRun::builtin(builtin.id);
        let after_script = run.run_until(40 * SECOND).tenures().len();
        let later = run.run_until(80 * SECOND).tenures().len();
        assert_eq!(after_script, later, "{}", builtin.id);
    }
}

#[test]
fn builtin_ids_are_unique_and_resolvable() {
    for builtin in BuiltinScenario::all() {
        assert_eq!(BuiltinScenario::all().filter(|other| other.id == builtin.id).count(), 1);
        assert_eq!(BuiltinScenario::by_id(builtin.id).unwrap().id, builtin.id);
    }
    assert!(BuiltinScenario::by_id("nothing").is_none());
}

#[test]
fn default_scenario_has_five_nodes_and_elects_a_leader_quickly() {
    let scenario = Scenario::default_view(Algorithm::by_id("raft").unwrap());
    assert_eq!((scenario.nodes, scenario.preset), (5, "wide"));
    let mut run = ScenarioRun::new(&scenario);
    run.run_until(3 * SECOND);
    assert_eq!(run.leaders().len(), 1);
}

#[test]
fn clean_failover_takes_about_one_election_timeout() {
    let mut run = ScenarioRun::builtin("raft-clean-failover");
    run.run_until(5 * SECOND);
    let [old, new] = run.tenures() else { panic!("expected one failover: {:?}", run.tenures()) };
    assert_ne!(old.process, new.process);
    let gap = new.from - old.until.unwrap();
    assert!((ms(75)..ms(600)).contains(&gap), "{gap}");
}

#[test]
fn equal_timeouts_split_votes_until_they_are_randomized() {
    let mut run = ScenarioRun::builtin("raft-split-vote");
    let split = |sim: &dyn Simulation| Condition::SplitVote.holds(sim, 0);
    assert!(run.ever_holds(ms(2_999), split));
    assert!(run.tenures().is_empty() && run.highest_term() > 10);
    run.run_until(6 * SECOND);
    assert_eq!(run.leaders().len(), 1);
}

#[test]
fn rejoining_node_deposes_the_leader_unless_pre_vote_is_on() {
    let scenario = builtin_scenario("raft-disruptive-server");
    let mut run = ScenarioRun::new(&scenario);
    run.run_until(ms(3_999));
    let before = run.tenures().to_vec();
    assert_eq!(before.len(), 1);
    assert!(run.highest_term() >= 10, "the isolated node's term should grow: {}", run.highest_term());
    run.run_until(6 * SECOND);
    assert!(run.tenures().len() > 1);
    assert!(run.tenures()[0].until.is_some_and(|until| until < ms(4_300)));

    let mut with_pre_vote = ScenarioRun::new(&with_setting(scenario, "pre_vote", Value::Bool(true)));
    with_pre_vote.run_until(6 * SECOND);
    assert_eq!(with_pre_vote.tenures().len(), 1, "with PreVote the leader is not deposed");
}

#[test]
fn send_only_follower_drives_up_the_term() {
    let mut run = ScenarioRun::builtin("raft-deaf-follower");
    run.run_until(ms(999));
    let before = run.highest_term();
    assert_ne!(run.leaders(), [n(5)]);
    run.run_until(6 * SECOND);
    assert!(run.highest_term() >= before + 5, "{before} to {}", run.highest_term());
    assert!(run.tenures().len() >= 3, "leaders were deposed: {:?}", run.tenures());
    run.run_until(9 * SECOND);
    assert_eq!(run.leaders().len(), 1);
}

#[test]
fn send_only_leader_blocks_commits_unless_check_quorum_is_on() {
    let scenario = builtin_scenario("raft-half-deaf-leader");
    let mut run = ScenarioRun::new(&scenario);
    run.run_until(ms(7_999));
    assert_eq!(run.leaders(), [n(1)]);
    assert_eq!(run.tenures().len(), 1);
    assert_eq!(run.log_terms(n(1)).len() as u64, run.commit_index(n(1)) + 1, "the write is logged but not committed");
    run.run_until(9 * SECOND);
    assert_eq!(run.log_terms(n(1)).len() as u64, run.commit_index(n(1)), "the write commits after the heal");

    // PreVote keeps the old leader, which receives no messages, from disrupting the next election.
    let guarded = with_setting(scenario, "check_quorum", Value::Bool(true));
    let mut guarded = ScenarioRun::new(&with_setting(guarded, "pre_vote", Value::Bool(true)));
    guarded.run_until(5 * SECOND);
    let first = guarded.tenures()[0];
    assert_eq!(first.process, n(1));
    assert!(first.until.is_some_and(|until| (ms(1_000)..ms(1_000 + 2 * 300)).contains(&until)), "{first:?}");
    assert!(guarded.leaders().first().is_some_and(|&leader| leader != n(1)));
}

#[test]
fn minority_write_is_truncated_and_majority_write_survives() {
    let mut run = ScenarioRun::builtin("raft-stale-leader");
    run.run_until(ms(4_999));
    assert_eq!(run.leaders().len(), 2, "both sides have a leader");
    assert!(run.sim.facts().time_with_rival_claims() > SECOND);
    assert!(run.log_terms(n(1)).len() as u64 > run.commit_index(n(1)));
    run.run_until(7 * SECOND);
    assert_eq!(run.leaders().len(), 1);
    assert!(run.note_count("truncated") >= 1);
    assert_eq!(run.log_terms(n(1)), run.log_terms(n(3)));
    let is_write_ack =
        |event: &Event| matches!(event.kind, EventKind::ClientResponse { response: Response::Written { .. }, .. });
    assert_eq!(run.sim.history().events().filter(|&event| is_write_ack(event)).count(), 1);
}

#[test]
fn candidate_with_a_stale_log_loses_the_election() {
    let mut run = ScenarioRun::builtin("raft-log-check");
    run.run_until(3 * SECOND);
    let is_candidacy =
        |event: &&Event| matches!(event.kind, EventKind::RoleChanged(state) if state.role == Role::Candidate);
    let candidate = run.sim.history().events().find(is_candidacy);
    assert_eq!(candidate.map(|event| event.process), Some(n(5)));
    let winner = run.tenures()[0].process;
    assert!(winner.number() <= 3, "{winner}");
    assert!(run.log_terms(n(5)).starts_with(&[1, 1]));
}

#[test]
fn old_term_entry_on_a_majority_can_be_overwritten() {
    let mut run = ScenarioRun::builtin("raft-old-term-entry");
    assert_eq!((run.log_terms(n(1)), run.log_terms(n(2))), (vec![1], vec![1]));
    run.run_until(4 * SECOND);
    assert_eq!(run.tenures()[0].process, n(3));
    for number in 1..=3 {
        assert_eq!(run.log_terms(n(number))[0], 2, "N{number}");
    }
}

#[test]
fn vote_survives_a_restart_but_not_a_disk_wipe() {
    let mut scenario = builtin_scenario("raft-remembered-vote");
    let mut run = ScenarioRun::new(&scenario);
    run.run_until(SECOND);
    assert_eq!(run.tenures().len(), 1);
    assert_eq!((run.tenures()[0].process, run.leaders()), (n(1), vec![n(1)]));

    // With the disk wiped, one term has two leaders, and the invariant is voided instead of violated.
    scenario.script[3].action = Fault::Wipe(Target::Process(n(2)));
    let mut wiped = ScenarioRun::new(&scenario);
    wiped.run_until(SECOND);
    assert_eq!(wiped.leaders(), [n(1), n(3)]);
    assert_eq!(wiped.tenures()[0].term, wiped.tenures()[1].term);
    let is_voided = |verdict: Verdict| matches!(verdict, Verdict::Voided { violation: Some(_), .. });
    assert!(wiped.sim.invariants().iter().any(|status| is_voided(status.verdict)));
    wiped.assert_no_violations();
}

#[test]
fn stuck_candidate_rejoins_after_the_leaders_heartbeat() {
    let mut run = ScenarioRun::builtin("raft-stuck-candidate");
    run.run_until(ms(2_999));
    assert_eq!(run.tenures().len(), 1);
    let stuck = run.highest_term();
    run.run_until(5 * SECOND);
    assert_eq!(run.leaders().len(), 1);
    assert!(run.tenures()[0].until.is_some(), "the old leader stepped down");
    assert!(run.tenures().last().unwrap().term.unwrap().number > stuck);
}

#[test]
fn leadership_transfers_to_the_named_node() {
    let mut run = ScenarioRun::builtin("raft-transfer");
    run.run_until(ms(1_999));
    assert_eq!(run.leaders(), [n(1)]);
    run.run_until(ms(2_200));
    assert_eq!(run.leaders(), [n(3)]);
}

#[test]
fn two_of_four_nodes_cannot_elect_a_leader() {
    let mut run = ScenarioRun::builtin("raft-even-cluster");
    run.run_until(ms(1_000));
    let leaders = run.tenures().len();
    assert_eq!(leaders, 1);
    run.run_until(ms(3_999));
    assert_eq!(run.tenures().len(), leaders, "no leader was elected during the partition");
    assert!(!run.sim.facts().has_followed_leader());
    run.run_until(6 * SECOND - 1);
    assert!(run.sim.facts().has_followed_leader());
    run.run_until(8 * SECOND - 1);
    assert!(run.sim.facts().has_followed_leader(), "three of four nodes are a quorum");
    run.run_until(15 * SECOND);
    assert!(!run.sim.facts().has_followed_leader(), "two of four nodes are not a quorum");
}

#[test]
fn cluster_grows_from_three_to_five_and_tolerates_two_crashes() {
    let mut run = ScenarioRun::builtin("raft-members-join");
    run.run_until(ms(2_900));
    assert_eq!((run.members().voters.len(), run.members().learners.len()), (3, 2));
    run.run_until(ms(4_900));
    assert_eq!((run.members().voters.len(), run.members().learners.len()), (5, 0));
    run.run_until(8 * SECOND);
    assert!(run.leaders()[0].number() > 2);
    assert_eq!(run.commit_index(n(4)), run.log_terms(n(4)).len() as u64, "the second write is committed");
}

#[test]
fn crashed_server_is_replaced_through_joint_consensus() {
    let mut run = ScenarioRun::builtin("raft-members-replaced");
    let is_joint = |sim: &dyn Simulation| !sim.members().outgoing_voters.is_empty();
    assert!(run.ever_holds(ms(4_400), is_joint));
    assert_eq!(run.members().voters, [1, 2, 4].map(n).into_iter().collect());
    run.run_until(8 * SECOND);
    assert_eq!(run.commit_index(n(1)), run.log_terms(n(1)).len() as u64, "N1 and N4 commit without the other two");
}

#[test]
fn membership_bug_of_2015_loses_committed_entries_unless_its_rule_is_enabled() {
    let scenario = builtin_scenario("raft-members-2015");
    let mut run = ScenarioRun::new(&scenario);
    run.run_until(8 * SECOND);
    assert!(!run.invariants_hold());
    let mut fixed = ScenarioRun::new(&Recording::new(scenario).with_all_rules().scenario);
    fixed.run_until(8 * SECOND);
    fixed.assert_no_violations();
    assert_eq!(fixed.leaders(), [n(1)]);
}

#[test]
fn forced_reconfiguration_loses_commits_when_the_old_majority_returns() {
    let mut run = ScenarioRun::builtin("raft-members-lost");
    run.run_until(ms(3_900));
    assert_eq!(run.log_terms(n(1)).len() as u64, run.commit_index(n(1)) + 1, "two of five nodes cannot commit");
    run.run_until(ms(7_900));
    let committed = run.log_terms(n(1));
    assert_eq!(run.commit_index(n(1)), committed.len() as u64);
    run.run_until(15 * SECOND);
    assert_ne!(run.log_terms(n(1))[..committed.len().min(run.log_terms(n(1)).len())], committed);
    assert_eq!(run.members().voters.len(), 5);
}

#[test]
fn majority_with_wiped_disks_discards_committed_entries() {
    let mut run = ScenarioRun::builtin("raft-empty-disks");
    run.run_until(ms(1_900));
    let committed = run.log_terms(n(1));
    assert_eq!((committed.len() as u64, run.note_count("truncated")), (run.commit_index(n(1)), 0));
    run.run_until(15 * SECOND);
    assert!(run.note_count("truncated") > 0);
    assert!(run.leaders()[0].number() > 2);
    assert_ne!(run.log_terms(n(1)), committed);
}

#[test]
fn server_unresponsive_during_snapshot_install_never_catches_up() {
    let mut run = ScenarioRun::builtin("raft-slow-snapshot");
    run.run_until(ms(9_900));
    assert!(run.tenures().len() > 4, "{:?}", run.tenures());
    assert_eq!(run.commit_index(n(5)), 0);
    run.run_until(15 * SECOND);
    assert_eq!((run.leaders().len(), run.commit_index(n(5))), (1, run.commit_index(run.leaders()[0])));
}

#[test]
fn joint_consensus_blocks_both_sides_until_the_partition_heals() {
    let mut run = ScenarioRun::builtin("raft-two-majorities");
    run.run_until(ms(3_900));
    assert_eq!((run.leaders(), run.tenures().len()), (vec![n(1)], 1), "no second leader is elected");
    assert!((3..=5).all(|number| run.commit_index(n(number)) < run.log_terms(n(number)).len() as u64));
    let commit = run.commit_index(n(1));
    assert!(commit < run.log_terms(n(1)).len() as u64, "the change is in the leader's log but not committed");
    run.run_until(6 * SECOND);
    assert!(run.leaders()[0].number() > 2 && run.commit_index(run.leaders()[0]) > commit);
    assert_eq!((run.members().outgoing_voters.len(), run.members().voters.len()), (0, 3));
}

#[test]
fn local_reads_and_lease_reads_can_be_stale() {
    let stale_reads = |run: &ScenarioRun| check_linearizability(run.sim.clients()).stale_reads.len();
    let mut run = ScenarioRun::builtin("raft-stale-read");
    run.run_until(10 * SECOND);
    assert_eq!((stale_reads(&run), run.sim.clients().count()), (1, 4), "the second read is not stale");
    let mut run = ScenarioRun::builtin("raft-slow-lease");
    run.run_until(10 * SECOND);
    assert_eq!(stale_reads(&run), 1);
}
