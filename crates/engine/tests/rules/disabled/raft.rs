//! Disables each Raft rule in docs/protocols/raft.md to show why it is needed. Every schedule must pass with the rule
//! and fail without it.

use conclave_engine::protocols::raft::{Disk, Invariants, Raft, Settings, Switch};
use conclave_engine::sim::{
    Fault, InvariantChecker, InvariantStatus, MILLISECOND, MessageSelector, NetworkConfig, SECOND, SettingScope,
    Settings as _, Target, Topology, Value, Verdict, Verdicts, World, WorldConfig, field_by_id,
};
use conclave_test_support::cluster::{TestCluster, ms, n, target};
use conclave_test_support::manual_raft::{ManualRaft, RaftOps, manual_raft, manual_settings};
use conclave_test_support::raft_harness::{RaftHarness, append, disk};

/// Asserts that `run` is safe with the rule, and violates at least `invariants` without it.
#[track_caller]
pub(super) fn assert_violates(rule: Switch, invariants: &[&str], run: impl Fn(Settings) -> ManualRaft) {
    let baseline = run(manual_settings());
    assert_eq!(baseline.violations(), Vec::<&str>::new(), "with the rule");
    let violations = run(manual_settings().without(rule)).violations();
    for invariant in invariants {
        assert!(violations.contains(invariant), "violations {violations:?} do not include {invariant}");
    }
}

fn cluster(nodes: u8, settings: Settings) -> ManualRaft {
    manual_raft(nodes, settings, &[])
}

#[test]
fn forgetting_a_vote_elects_two_leaders() {
    assert_violates(Switch::ForgetVote, &["one_leader_per_term", "one_vote_per_term"], |settings| {
        let mut c = cluster(3, settings);
        c.connect_only(&[1, 2]).drop_messages("append", None, None).campaign(1);
        c.crash_node(2).restart_node(2);
        c.connect_only(&[2, 3]).campaign(3);
        c
    });
}

#[test]
fn voting_before_persisting_elects_two_leaders() {
    assert_violates(Switch::VoteBeforePersisting, &["one_leader_per_term"], |settings| {
        let mut c = cluster(3, settings);
        // The voter's disk is slow. It crashes after replying, before the write completes.
        c.connect_only(&[1, 2]).drop_messages("append", None, None).time_out(n(1)).run_for(500);
        set_disk_latency(&mut c, 20 * MILLISECOND);
        c.run_for(5 * MILLISECOND).crash_node(2);
        set_disk_latency(&mut c, 0);
        c.restart_node(2);
        c.connect_only(&[2, 3]).campaign(3);
        c
    });
}

fn set_disk_latency(c: &mut ManualRaft, latency: u64) {
    let field = field_by_id(NetworkConfig::FIELDS, "disk").expect("disk latency is a setting");
    c.inject(Fault::ChangeSetting(SettingScope::Network, field.key, Value::Range(latency, latency)));
}

#[test]
fn skipping_the_log_check_loses_committed_entries() {
    assert_violates(Switch::SkipLogCheck, &["committed_survive", "same_applied"], |settings| {
        let mut c = cluster(3, settings);
        c.connect_only(&[1, 2]).campaign(1).write(1, "x").send_heartbeats(1);
        c.crash_node(1).connect_only(&[2, 3]).campaign(3).campaign(3);
        c.write(3, "y").write(3, "z").send_heartbeats(3);
        c
    });
}

#[test]
fn comparing_only_log_length_loses_committed_entries() {
    assert_violates(Switch::CompareLengthOnly, &["committed_survive", "same_applied"], |settings| {
        let mut c = cluster(3, settings);
        c.connect_only(&[1, 2]).drop_messages("append", None, None).campaign(1).write(1, "a").write(1, "b");
        c.connect_only(&[2, 3]).campaign(2).campaign(2);
        assert_eq!(c.commit_index(2), 1);
        // The old leader learns that it was deposed, then starts an election.
        c.crash_node(2).connect_only(&[1, 3]).write(1, "c").campaign(1).campaign(1);
        c.send_heartbeats(1).send_heartbeats(1);
        c
    });
}

#[test]
fn committing_old_terms_by_replica_count_loses_committed_entries() {
    assert_violates(Switch::CommitOldTerms, &["committed_survive", "same_applied"], |settings| {
        // Server 1 led term 1 and server 3 led term 2. Each has entries that no other server has.
        let disks = [(1, disk(2, None, &[1; 64])), (2, disk(2, Some(3), &[])), (3, disk(2, Some(3), &[2]))];
        let mut c = manual_raft(3, settings, &disks);
        // Server 1 wins term 3. Old entries fill its first message, and the link fails before its new entry follows.
        c.connect_only(&[1, 2]).time_out(n(1)).run_for(5_500);
        assert_eq!(c.log_terms(2).len(), 64);
        c.cut_one_way(n(1), n(2)).deliver_all();
        c.crash_node(1).connect_only(&[2, 3]).campaign(3).campaign(3);
        c.send_heartbeats(3).send_heartbeats(3);
        c
    });
}

#[test]
fn follower_read_before_applying_the_read_index_is_stale() {
    assert_violates(Switch::ReadBeforeApplied, &["fresh_reads"], |settings| {
        let mut c = cluster(3, Settings { follower_reads: true, ..settings });
        c.campaign(1).drop_messages("append", None, Some(3)).write(1, "x");
        c.read(n(3)).deliver_all();
        c
    });
}

#[test]
fn winning_by_plurality_elects_two_leaders() {
    assert_violates(Switch::WinByPlurality, &["one_leader_per_term"], |settings| {
        let mut c = cluster(3, settings);
        c.partition(&[&[1], &[2, 3]]);
        c.campaign(1).campaign(2);
        c
    });
}

#[test]
fn accepting_entries_from_a_stale_leader_loses_committed_entries() {
    assert_violates(Switch::AcceptStaleAppend, &["committed_survive", "same_applied"], |settings| {
        let mut c = cluster(3, settings);
        // Server 1's first entry is delayed on its way to server 3.
        c.connect_only(&[1, 3]).time_out(n(1)).run_for(2_500);
        let selector = MessageSelector::Matching { kind: Some(4), from: Some(target(1)), to: None };
        c.inject(Fault::Delay(selector, ms(500)));
        c.connect_only(&[2, 3]).campaign(2).campaign(2).send_heartbeats(2);
        assert_eq!((c.term(2), c.commit_index(2)), (2, 1));
        c.crash_node(2).run_for(ms(500));
        c.connect_only(&[1, 3]).write(1, "x").campaign(1).campaign(1).send_heartbeats(1);
        c
    });
}

#[test]
fn truncating_on_every_append_loses_committed_entries() {
    assert_violates(Switch::AlwaysTruncate, &["committed_survive"], |settings| {
        let mut c = cluster(3, settings);
        // A longer message to server 2 overtakes a shorter one, and puts both entries on a majority.
        c.campaign(1).request(n(1), "a");
        let selector = MessageSelector::Matching { kind: Some(4), from: None, to: Some(target(2)) };
        c.inject(Fault::Delay(selector, ms(300)));
        c.deliver_all();
        c.isolate_node(3).write(1, "b");
        assert_eq!((c.commit_index(1), c.log_terms(2).len(), c.log_terms(3).len()), (3, 3, 2));
        c.crash_node(1).run_for(ms(300));
        c.heal();
        c.campaign(3);
        c
    });
}

#[test]
fn committing_unmatched_entries_violates_state_machine_safety() {
    // This implementation never sends a heartbeat without the pending entries, but the paper allows it. So the test
    // delivers that message directly and checks the invariants on the two servers.
    let run = |settings: Settings| {
        let mut old = RaftHarness::new(2, settings.clone(), disk(1, None, &[1, 1]));
        let mut new = RaftHarness::with_id(2, 2, settings, disk(2, Some(2), &[1, 2]));
        new.receive(1, append(2, (1, 1), &[2], 2));
        old.receive(2, append(2, (1, 1), &[], 2));
        check_invariants(&[&old, &new])
    };
    assert_eq!(run(manual_settings()), Vec::<&str>::new());
    assert!(run(manual_settings().without(Switch::CommitUnmatchedEntries)).contains(&"same_applied"));
}

/// Returns the invariants that these standalone servers violate.
fn check_invariants(servers: &[&RaftHarness]) -> Vec<&'static str> {
    let processes: Vec<_> = servers.iter().map(|server| Some(server.raft.clone())).collect();
    // Give every server the newest leader's disk.
    let disks = vec![servers[servers.len() - 1].disk.clone(); servers.len()];
    let settings: Vec<_> = servers.iter().map(|server| server.settings.clone()).collect();
    let topology = Topology { nodes: servers.len() as u8, servers: 0 };
    let (mut checker, mut verdicts) = (Invariants::default(), Verdicts::new(Invariants::INVARIANTS, false));
    let world = World::new(WorldConfig::new(topology.nodes, 1, settings[0].clone()));
    let mut view = world.checker_view();
    view.processes = &processes;
    view.disks = &disks;
    view.settings = &settings;
    for process in topology.nodes() {
        checker.check(&view, process, &mut verdicts);
    }
    let is_violated = |status: &&InvariantStatus| matches!(status.verdict, Verdict::Violated(_));
    verdicts.statuses.iter().filter(is_violated).map(|status| status.invariant.id).collect()
}

#[test]
fn counting_votes_from_an_earlier_term_elects_two_leaders() {
    assert_violates(Switch::CountStaleVotes, &["one_leader_per_term"], |settings| {
        let mut c = cluster(3, settings);
        c.connect_only(&[1, 2]).time_out(n(1)).run_for(1_500);
        let selector = MessageSelector::Matching { kind: Some(1), from: Some(target(2)), to: None };
        c.inject(Fault::Delay(selector, ms(500)));
        c.connect_only(&[2, 3]).time_out(n(1)).deliver_all();
        c.campaign(3).campaign(3);
        assert_eq!((c.term(1), c.term(3)), (2, 2));
        c.run_for(ms(600));
        c
    });
}

#[test]
fn counting_duplicate_votes_elects_two_leaders() {
    assert_violates(Switch::CountDuplicateVotes, &["one_leader_per_term"], |settings| {
        let mut c = cluster(5, settings);
        c.connect_only(&[1, 2]).time_out(n(1)).run_for(1_500);
        let selector = MessageSelector::Matching { kind: Some(1), from: Some(target(2)), to: None };
        c.inject(Fault::Duplicate(selector));
        c.deliver_all();
        c.connect_only(&[3, 4, 5]).campaign(3);
        c
    });
}

#[test]
fn leader_that_ignores_higher_terms_never_steps_down() {
    let run = |settings: Settings| {
        let mut c = cluster(3, settings);
        c.campaign(1).isolate_node(1).campaign(3);
        c.heal_and_deliver();
        c.send_heartbeats(3).send_heartbeats(1);
        // Allow 10 s after the network heals.
        c.run_for(10 * SECOND);
        c.leaders().len()
    };
    assert_eq!(run(manual_settings()), 1, "with the rule the old leader steps down");
    assert_eq!(run(manual_settings().without(Switch::IgnoreHigherTerm)), 2, "without it, it never does");
}

#[test]
fn skipping_the_no_op_entry_allows_stale_reads() {
    assert_violates(Switch::SkipNoop, &["fresh_reads"], |settings| {
        let mut c = cluster(3, settings);
        c.campaign(1).write(1, "x");
        // The write is acknowledged, but the leader crashes before the followers learn that it is committed.
        c.crash_node(1).campaign(2);
        c.read(n(2)).deliver_all();
        c
    });
}

#[test]
fn identical_fixed_timeouts_never_elect_a_leader() {
    let elected = |low: u64, high: u64| {
        let settings = Settings { election_timeout: (ms(low), ms(high)), ..Settings::paper() };
        let mut c = TestCluster::<Raft>::new(5, settings);
        c.holds_within(10 * SECOND, |c| !c.leaders().is_empty())
    };
    assert!(elected(150, 300));
    assert!(!elected(150, 150), "ten seconds without a leader");
}

#[test]
fn resetting_the_timer_on_rejected_votes_and_higher_terms_slows_elections() {
    let mean = |settings: Settings| {
        let runs = 200;
        let total: u64 = (1..=runs).map(|seed| downtime(seed, settings.clone())).sum();
        total / runs
    };
    let (baseline, always_reset) = (mean(Settings::paper()), mean(Settings::paper().without(Switch::AlwaysResetTimer)));
    assert!((165_000..200_000).contains(&baseline), "{baseline}");
    assert!(always_reset > baseline * 3 / 2, "{always_reset} and {baseline}");
}

/// Downtime in the setup of the Raft paper's Figure 16: four of five servers survive, and two of them can't win.
fn downtime(seed: u64, settings: Settings) -> u64 {
    let terms = |length: usize| vec![1; length];
    let mut c = TestCluster::<Raft>::with_config(5, settings, |config| {
        config.seed = seed;
        config.network.latency = (1_500, 3_000);
        config.network.disk_latency = (5 * MILLISECOND, 11 * MILLISECOND);
        config.disks = (1..=4).map(|node| (n(node), disk(1, None, &terms(usize::from(node))))).collect();
        config.down = vec![n(5)];
    });
    c.step_until("a leader", |c| !c.leaders().is_empty());
    // On average, the leader crashes half a heartbeat interval into the election timeouts.
    c.now().saturating_sub(ms(75) / 2)
}

#[test]
fn without_pre_vote_a_rejoining_server_deposes_the_leader() {
    let deposed = |enabled: bool| {
        let settings = Settings { pre_vote: enabled, check_quorum: enabled, ..Settings::paper() };
        let mut c = TestCluster::<Raft>::new(5, settings);
        let leader = c.wait_for_leader();
        let other = c.other_than(leader);
        c.run_for(ms(300)).isolate(other).run_for(ms(3_000)).heal().run_for(ms(1_000));
        let term = |c: &TestCluster<Raft>| c.process(leader).current_term;
        term(&c) > 5
    };
    assert!(deposed(false) && !deposed(true));
}

fn sticky_leader() -> Settings {
    Settings { election_timeout: (ms(150), ms(300)), heartbeat: ms(50), check_quorum: true, ..Settings::paper() }
}

#[test]
fn ignoring_a_stale_leader_locks_out_a_server_with_a_higher_term() {
    let rejoins = |settings: Settings| {
        let mut c = TestCluster::<Raft>::new(3, settings);
        let leader = c.wait_for_leader();
        let other = c.other_than(leader);
        c.run_for(ms(300)).isolate(other).run_for(ms(2_000)).heal();
        c.holds_within(30 * SECOND, |c| c.role_state(other).leader.is_some())
    };
    assert!(rejoins(sticky_leader()));
    let ignoring = sticky_leader().without(Switch::IgnoreStaleLeader);
    assert!(!rejoins(ignoring), "the server's elections are ignored for 30 s");
}

#[test]
fn sticky_voters_ignore_a_transfer_without_the_transfer_flag() {
    let transfers = |settings: Settings| {
        let mut c = TestCluster::<Raft>::new(3, settings);
        let leader = c.wait_for_leader();
        let successor = c.other_than(leader);
        c.run_for(ms(300)).inject(Fault::Transfer { from: Target::Leader, to: Some(Target::Process(successor)) });
        c.holds_within(ms(150), |c| c.leaders() == [successor])
    };
    assert!(transfers(sticky_leader()));
    assert!(!transfers(sticky_leader().without(Switch::OmitTransferFlag)), "the transfer misses the R-25 deadline");
}

#[test]
fn ignoring_pre_votes_from_a_lower_term_blocks_elections() {
    // The leader is down. The survivors are in terms 3 and 1, and only the one in term 1 has a log that can win.
    let elects = |settings: Settings| {
        let disks: [(u8, Disk); 2] = [(2, disk(3, None, &[1])), (3, disk(1, None, &[1, 1]))];
        let settings = Settings { pre_vote: true, ..settings };
        let mut c = TestCluster::<Raft>::with_config(3, settings, |config| {
            config.disks = disks.iter().map(|(node, disk)| (n(*node), disk.clone())).collect();
            config.down = vec![n(1)];
        });
        c.holds_within(30 * SECOND, |c| !c.leaders().is_empty())
    };
    assert!(elects(Settings::paper()));
    assert!(!elects(Settings::paper().without(Switch::IgnoreStalePreVote)), "thirty seconds without a leader");
}

#[test]
fn leading_before_persisting_the_term_elects_two_leaders() {
    assert_violates(Switch::LeadBeforePersisting, &["one_leader_per_term", "logs_agree", "same_applied"], |settings| {
        let mut c = cluster(5, settings);
        // Only server 1 has a slow disk.
        set_disk_latency(&mut c, 30 * MILLISECOND);
        c.cut_link(n(1), n(5)).drop_messages("append", None, Some(3)).drop_messages("append", None, Some(4));
        c.time_out(n(1));
        set_disk_latency(&mut c, 0);
        c.run_for(ms(5));
        // If server 1 leads, its entry reaches only server 2. It then crashes and loses its term.
        c.request(n(1), "x").run_for(ms(5));
        c.crash_node(1).restart_node(1);
        c.heal();
        c.connect_only(&[1, 3, 4]).campaign(1).write(1, "y");
        c.connect_only(&[1, 2, 3]).send_heartbeats(1).send_heartbeats(1).send_heartbeats(1);
        c
    });
}
