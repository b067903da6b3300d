//! Disables each Zab rule to show why it is needed.

use conclave_engine::protocols::zab::{
    Ballot, Ballots, State, Switch, Switches, Vote, ZabSettings, Zxid, check_leader, quorum_agrees,
};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{EventKind, NodeSet, Note};
use conclave_test_support::cluster::{ms, n};
use conclave_test_support::zab_ensemble::{ZabEnsemble, ensemble_with};

fn without(rules: &[Switch]) -> ZabSettings {
    ZabSettings { switches: Switches::from_slice(rules), ..ZabSettings::zookeeper_fast() }
}

/// Asserts that the schedule is safe with the rules, and returns the invariants violated without them.
fn violations_without(rules: &[Switch], schedule: impl Fn(ZabSettings) -> ZabEnsemble) -> Vec<&'static str> {
    let baseline = schedule(without(&[]));
    assert_eq!(baseline.violations(), Vec::<&str>::new(), "with the rule");
    schedule(without(rules)).violations()
}

/// Servers 1 and 2 have committed zxid (1,1). Server 3 joins with an empty history and the highest ID.
fn empty_server_with_the_highest_id(settings: ZabSettings) -> ZabEnsemble {
    let mut servers = ZabEnsemble::with_config(3, settings, |config| config.down.push(n(3)));
    let leader = servers.wait_for_leader();
    servers.request(leader, "a").run_for(ms(500));
    servers.crash(n(1)).crash(n(2)).restart(n(1)).restart(n(2)).restart(n(3)).run_for(ms(20_000));
    servers
}

#[test]
fn comparing_only_server_ids_elects_an_outdated_leader() {
    let stuck = empty_server_with_the_highest_id(without(&[Switch::CompareServerIdOnly]));
    let keeps_failing = stuck.leaders().is_empty() && stuck.note_count("gave_up") > 5;
    assert!(keeps_failing, "Z-14 makes the wrong leader step down every time");
    let rules = [Switch::CompareServerIdOnly, Switch::AcceptNewerFollowers];
    let violations = violations_without(&rules, empty_server_with_the_highest_id);
    assert!(violations.contains(&"nothing_committed_is_lost"), "{violations:?}");
}

#[test]
fn comparing_zxid_before_epoch_violates_primary_integrity() {
    let schedule = |settings| {
        let disks = [(1, [1, 3]), (1, [1, 5]), (1, [1, 3])];
        let mut servers = ensemble_with(&disks, settings, |config| config.down.push(n(2)));
        assert_eq!(servers.wait_for_leader(), n(3));
        servers.run_for(ms(200)).cut_link(n(3), n(1)).request(n(3), "x").run_for(ms(100)).crash(n(3));
        servers.heal().restart(n(2)).run_for(ms(20_000));
        servers
    };
    let violations = violations_without(&[Switch::CompareZxidFirst, Switch::AcceptNewerFollowers], schedule);
    assert_eq!(violations, ["primary_integrity"]);
}

#[test]
fn skipping_the_finalize_wait_follows_a_server_that_does_not_lead() {
    let schedule = |settings| {
        let mut servers = ZabEnsemble::with_config(5, settings, |config| config.down.extend([n(4), n(5)]));
        servers.cut_one_way(n(5), n(1)).cut_one_way(n(5), n(2));
        servers.run_for(ms(5)).restart(n(5)).run_for(ms(400));
        servers
    };
    let mut baseline = schedule(without(&[]));
    baseline.heal();
    assert_eq!(baseline.wait_for_leader(), n(5));
    // Followers connect just before the leader opens its port, so a few failed attempts are normal.
    assert_eq!((baseline.reason_count("leader_not_leading_yet") > 4, baseline.note_count("lost_leader")), (false, 0));
    let no_wait = schedule(without(&[Switch::SkipFinalizeWait]));
    assert!(no_wait.reason_count("leader_not_leading_yet") > 4, "1 and 2 follow a server that does not lead");
}

#[test]
fn not_persisting_epochs_gives_two_leaders_in_one_epoch() {
    let schedule = |settings| {
        let mut servers = ZabEnsemble::with_config(3, settings, |config| config.down.push(n(3)));
        assert_eq!(servers.wait_for_leader(), n(2));
        servers.request(n(2), "a").run_for(ms(500)).crash(n(2)).crash(n(1));
        servers.restart(n(1)).restart(n(3)).run_for(ms(5_000));
        servers
    };
    let violations = violations_without(&[Switch::SkipEpochPersistence], schedule);
    assert!(violations.contains(&"one_leader_per_epoch"), "{violations:?}");
}

#[test]
fn saving_the_epoch_before_the_history_loses_committed_transactions() {
    let schedule = |settings| {
        let mut servers = ensemble_with(&[(1, [1, 2]), (1, [1, 2]), (1, [1, 1])], settings, |config| {
            config.down.push(n(3));
            config.network.disk_latency = (ms(20), ms(20));
        });
        assert_eq!(servers.wait_for_leader(), n(2));
        servers.run_for(ms(500)).crash(n(1)).run_for(ms(1_000)).restart(n(3));
        servers.step_until("N3's epoch is on disk", |servers| servers.world.disk(n(3)).current_epoch == 3);
        servers.crash(n(3)).crash(n(2)).restart(n(1)).restart(n(3)).run_for(ms(5_000));
        servers
    };
    let violations = violations_without(&[Switch::SaveEpochBeforeHistory], schedule);
    assert!(violations.contains(&"nothing_committed_is_lost"), "{violations:?}");
}

#[test]
fn skipping_the_leader_check_follows_a_paused_leader() {
    let schedule = |settings| {
        let mut servers = ZabEnsemble::with_config(5, settings, |config| config.down.push(n(1)));
        assert_eq!(servers.wait_for_leader(), n(5));
        servers.run_for(ms(400)).pause(n(5)).restart(n(1)).run_for(ms(300));
        servers
    };
    assert_eq!(schedule(without(&[])).process(n(1)).state(), State::Looking);
    let misled = schedule(without(&[Switch::SkipLeaderCheck]));
    assert_eq!(misled.role_state(n(1)).leader, Some(n(5)), "N1 follows an unresponsive leader");
}

fn final_ballot(leader: u8, round: u32, state: State) -> Ballot {
    Ballot { vote: Vote { leader, zxid: Zxid::new(1, round), epoch: 1 }, round, state, old_format: false }
}

#[test]
fn skipping_the_round_check_accepts_votes_from_an_old_round() {
    // Followers from round 1 still name server 3, which has moved on to round 2.
    let ballots = Ballots::from([(1, final_ballot(3, 1, State::Following)), (2, final_ballot(3, 1, State::Following))]);
    assert!(!check_leader(&ballots, 3, 1, 3, 2, &without(&[])));
    assert!(check_leader(&ballots, 3, 1, 3, 2, &without(&[Switch::SkipRoundCheck])));
}

#[test]
fn keeping_the_old_vote_delays_the_next_election() {
    let schedule = |settings| {
        // Server 5 has the newest history, and crashes after server 1 adopts a vote for it.
        let disks = [(0, [1, 0]), (0, [1, 0]), (0, [1, 0]), (0, [1, 0]), (9, [1, 0])];
        let mut servers = ensemble_with(&disks, settings, |config| config.down.extend((1..=5).map(n)));
        servers.partition(&[&[1, 5], &[2, 3, 4]]);
        for server in 1..=5 {
            servers.restart(n(server));
        }
        assert_eq!(servers.wait_for_leader(), n(4));
        servers.run_for(ms(200)).crash(n(5)).crash(n(4)).run_for(ms(60)).heal();
        servers.run_for(ms(600));
        servers
    };
    assert_eq!(schedule(without(&[])).leaders(), [n(3)]);
    let slow = schedule(without(&[Switch::KeepOldVote]));
    assert!(slow.leaders().is_empty(), "a vote for the dead server 5 survived into the new round");
}

/// The epochs that leaders proposed, in order.
fn proposed_epochs(servers: &ZabEnsemble) -> Vec<u64> {
    let proposed_epoch = |kind: &EventKind| match kind {
        EventKind::Note(Note::EpochProposed { epoch }) => Some(*epoch),
        _ => None,
    };
    servers.events().filter_map(|event| proposed_epoch(&event.kind)).collect()
}

#[test]
fn choosing_an_epoch_without_a_quorum_reuses_it() {
    let schedule = |settings| {
        let disks = [(1, [1, 5]), (1, [1, 4]), (1, [1, 6])];
        let mut servers = ensemble_with(&disks, settings, |config| config.down.push(n(1)));
        servers.step_until("N2 accepts epoch 2", |servers| servers.world.disk(n(2)).accepted_epoch == 2);
        servers.crash(n(3)).restart(n(1)).run_for(ms(8_000));
        servers
    };
    assert_eq!(proposed_epochs(&schedule(without(&[])))[..2], [2, 3]);
    assert_eq!(proposed_epochs(&schedule(without(&[Switch::SkipEpochQuorum])))[..2], [2, 2], "the same epoch twice");
}

#[test]
fn skipping_truncation_makes_histories_diverge() {
    let schedule = |settings| {
        let mut servers = ZabEnsemble::new(3, settings);
        let old = servers.wait_for_leader();
        servers.run_for(ms(500)).request(old, "a").run_for(ms(200));
        servers.isolate(old).request(old, "alone").run_for(ms(50)).crash(old).heal();
        let new = servers.wait_for_leader();
        servers.run_for(ms(500)).restart(old).run_for(ms(1_000)).request(new, "b").run_for(ms(1_000));
        servers
    };
    let violations = violations_without(&[Switch::SkipTruncation], schedule);
    assert!(violations.contains(&"same_history"), "{violations:?}");
}

#[test]
fn serving_before_a_quorum_is_synced_commits_without_a_quorum() {
    let schedule = |settings| {
        let mut servers = ensemble_with(&[(1, [1, 1]), (1, [1, 1]), (1, [1, 2])], settings, |_| ());
        servers.run_for(ms(5_000));
        servers
    };
    let violations = violations_without(&[Switch::ServeBeforeQuorum], schedule);
    assert!(violations.contains(&"committed_by_a_quorum"), "{violations:?}");
}

#[test]
fn counting_observers_loses_committed_transactions() {
    let schedule = |settings| {
        let mut servers = ZabEnsemble::new(5, ZabSettings { initial_voters: 3, ..settings });
        let leader = servers.wait_for_leader();
        servers.run_for(ms(1_000)).partition(&[&[1, 2], &[3, 4, 5]]).request(leader, "x").run_for(ms(8_000));
        servers
    };
    let violations = violations_without(&[Switch::CountObservers], schedule);
    assert!(violations.contains(&"nothing_committed_is_lost"), "{violations:?}");
}

#[test]
fn skipping_the_quorum_check_leaves_a_stale_leader() {
    let schedule = |settings| {
        let mut servers = ZabEnsemble::new(3, settings);
        let leader = servers.wait_for_leader();
        assert_eq!(leader, n(3));
        servers.run_for(ms(500)).isolate(leader).run_for(ms(60_000));
        servers
    };
    assert_eq!(schedule(without(&[])).role(n(3)), Role::Candidate);
    let stale = schedule(without(&[Switch::SkipQuorumCheck]));
    assert_eq!(stale.leaders().len(), 2, "the isolated leader still serves stale reads");
}

#[test]
fn requiring_identical_votes_locks_out_a_late_server() {
    let ballots = Ballots::from([(2, final_ballot(3, 1, State::Following)), (3, final_ballot(3, 101, State::Leading))]);
    let joins =
        |settings| quorum_agrees(&ballots, &final_ballot(3, 101, State::Leading), &settings, [NodeSet::up_to(3); 2]);
    assert!(joins(without(&[])));
    assert!(!joins(without(&[Switch::RequireIdenticalVotes])), "a late server can never join");
}
