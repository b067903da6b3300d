//! From a new run, the hints lead to a crash, a partition, a seat sold twice and a fenced write.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Layout;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, FencingMode, Job, MILLISECOND, ProcessId, ResumeOrder, SECOND, Target};
use conclave_formats::{CLUSTER_SIZES, ClusterForm, Setup};
use conclave_learn::partition_writes::{PartitionWrites, next_write_value, partition_writes};
use conclave_learn::stale_write::advance_to_next_write;
use conclave_learn::suggestion::{Suggestion, adapt_for_store, crashed_service_region, is_partitioned, suggest_next};

const TOUR: [Suggestion; 6] = [
    Suggestion::Crash,
    Suggestion::Partition,
    Suggestion::Heal,
    Suggestion::StartWorkload,
    Suggestion::Pause,
    Suggestion::Resume,
];

fn start(setup: &Setup) -> Player {
    let mut player = Player::without_timeline(setup.recording()).expect("a valid scenario");
    player.advance(setup.preview_time());
    player
}

fn start_selling_seats(setup: &Setup) -> Player {
    let mut setup = setup.clone().with_job(Job::Database);
    setup.scenario.store.fencing = FencingMode::Off;
    start(&setup)
}

/// Plays until an action is suggested. Returns `Watch` if there is none within 30 seconds.
fn wait_for_suggestion(player: &mut Player) -> Suggestion {
    let mut suggestions = (0..1_000).map(|_| {
        player.advance(30 * MILLISECOND);
        suggest_next(player.sim())
    });
    suggestions.find(|&suggestion| suggestion != Suggestion::Watch).unwrap_or(Suggestion::Watch)
}

/// Does what the suggested button does.
fn follow(player: &mut Player, setup: &Setup, suggestion: Suggestion) {
    let sim = player.sim();
    let is_down = |node: &ProcessId| sim.node(*node).is_down();
    let fault = match suggestion {
        Suggestion::StartWorkload => return *player = start_selling_seats(setup),
        Suggestion::Crash => Fault::Crash(Target::Leader),
        Suggestion::Restart => match sim.topology().nodes().find(is_down) {
            Some(node) => Fault::Restart(Target::Process(node)),
            None => Fault::Resume(Target::Leader, ResumeOrder::TimersFirst),
        },
        Suggestion::Partition => Fault::Partition(vec![Vec::new(), vec![Target::Leader]]),
        Suggestion::Heal => Fault::Heal,
        Suggestion::Pause => {
            let leader = sim.leader().expect("a leader");
            advance_to_next_write(player, leader);
            Fault::Pause(Target::Leader)
        }
        Suggestion::Resume | Suggestion::ResumeAndRetry => {
            adapt_for_store(Fault::Resume(Target::OldLeader, ResumeOrder::Random))
        }
        other => panic!("{}: unexpected {other:?} after {:?}", setup.algorithm().id(), player.recording().actions),
    };
    player.apply_action(fault);
}

#[test]
fn hints_lead_to_a_crash_a_partition_a_seat_sold_twice_and_fencing() {
    for (algorithm, nodes) in Algorithm::all().flat_map(|algorithm| CLUSTER_SIZES.map(|nodes| (algorithm, nodes))) {
        let setup = Setup::default_for(algorithm).with_nodes(nodes);
        let (mut player, mut followed) = (start(&setup), Vec::new());
        let context = |followed: &[Suggestion]| format!("{}, {nodes} nodes: {followed:?}", algorithm.id());
        loop {
            match wait_for_suggestion(&mut player) {
                Suggestion::EnableFencing => break,
                suggestion => {
                    follow(&mut player, &setup, suggestion);
                    followed.push(suggestion);
                }
            }
            assert!(followed.len() <= 7, "{}", context(&followed));
        }
        let context = context(&followed);
        assert_eq!(followed, TOUR, "{context}");
        assert!(player.sim().store().stats.lost_updates > 0, "{context}");

        let Recording { scenario, actions } = player.recording().clone();
        let recording = Recording { scenario: scenario.with_correct_fencing(), actions };
        let mut fenced = Player::without_timeline(recording).expect("a valid scenario");
        fenced.advance(player.now() + SECOND);
        let stats = fenced.sim().store().stats;
        assert!(stats.rejected > 0 && stats.corrupted == 0, "{context}: {stats:?}");
    }
}

#[test]
fn single_cut_link_is_not_a_partition() {
    for algorithm in Algorithm::all() {
        let mut player = start_selling_seats(&Setup::default_for(algorithm));
        let [from, to] = [2, 3].map(|node| Target::Process(ProcessId::Node(node)));
        player.apply_action(Fault::CutLink { from, to, both: true });
        assert!(!is_partitioned(player.sim()), "{}", algorithm.id());
        assert_eq!(wait_for_suggestion(&mut player), Suggestion::Heal, "{}", algorithm.id());
        player.apply_action(Fault::Partition(vec![Vec::new(), vec![from, to]]));
        assert!(is_partitioned(player.sim()), "{}", algorithm.id());
    }
}

/// Things that a user might do to the `leader` or the `others` instead of following a hint.
fn detours(leader: Target, others: &[Target]) -> Vec<Vec<Fault>> {
    let to_each = |fault: &dyn Fn(Target) -> Fault| others.iter().copied().map(fault).collect::<Vec<_>>();
    vec![
        to_each(&|to| Fault::CutLink { from: leader, to, both: true }),
        to_each(&|to| Fault::CutLink { from: leader, to, both: false }),
        to_each(&|from| Fault::CutLink { from, to: leader, both: false }),
        to_each(&Fault::Crash),
        [to_each(&Fault::Crash), vec![Fault::Crash(leader)]].concat(),
        vec![Fault::Isolate(others[0])],
        vec![Fault::Isolate(leader)],
        vec![Fault::Partition(vec![Vec::new(), vec![leader, others[0]]])],
        vec![Fault::CutLink { from: leader, to: Target::Process(ProcessId::Store), both: true }],
    ]
}

#[test]
fn hints_reach_the_damage_after_any_detour() {
    let mut stuck = Vec::new();
    for (algorithm, nodes) in Algorithm::all().flat_map(|algorithm| [(algorithm, 3), (algorithm, 5)]) {
        let setup = Setup::default_for(algorithm).with_nodes(nodes);
        for open in [start, start_selling_seats] {
            let leader = open(&setup).sim().leader().expect("a leader");
            let others: Vec<_> =
                (1..=nodes).map(ProcessId::Node).filter(|&node| node != leader).map(Target::Process).collect();
            for (index, faults) in detours(Target::Process(leader), &others).into_iter().enumerate() {
                let (mut player, mut followed) = (open(&setup), Vec::new());
                for fault in faults {
                    player.apply_action(fault);
                }
                let mut next = wait_for_suggestion(&mut player);
                while !matches!(next, Suggestion::Watch | Suggestion::EnableFencing) && followed.len() < 14 {
                    follow(&mut player, &setup, next);
                    followed.push(next);
                    player.advance(SECOND);
                    next = wait_for_suggestion(&mut player);
                }
                if next != Suggestion::EnableFencing {
                    stuck.push(format!("{}, {nodes} nodes, detour {index}: {followed:?}", algorithm.id()));
                }
            }
        }
    }
    assert!(stuck.is_empty(), "{stuck:#?}");
}

#[test]
fn a_service_without_a_majority_needs_a_tiebreaker_or_a_region() {
    let after_crashing = |layout, regions: &[usize]| {
        let mut form = ClusterForm::new(&Setup::default_for(Algorithm::first()));
        form.use_patroni(Algorithm::by_id("lease").expect("an algorithm"));
        form.set_layout(layout);
        let setup = form.build().expect("a valid form");
        let mut player = start(&setup);
        for &index in regions {
            player.apply_action(Fault::Crash(Target::Region(setup.scenario.labels.regions[index].nodes)));
        }
        player
    };
    assert_eq!(suggest_next(after_crashing(Layout::TwoSites, &[0]).sim()), Suggestion::AddTiebreaker);
    assert_eq!(suggest_next(after_crashing(Layout::TwoSites, &[1]).sim()), Suggestion::Partition);
    assert_eq!(suggest_next(after_crashing(Layout::TwoSitesWithTiebreaker, &[0]).sim()), Suggestion::Watch);

    let mut player = after_crashing(Layout::TwoSitesWithTiebreaker, &[0, 2]);
    assert_eq!(suggest_next(player.sim()), Suggestion::RestartRegion);
    player.apply_action(Fault::Restart(crashed_service_region(player.sim()).expect("a region")));
    assert!(player.sim().service_quorum().is_some_and(|quorum| quorum.has_majority()));
}

#[test]
fn a_restart_is_not_suggested_while_a_standby_can_take_over() {
    let mut player = conclave_test_support::scenario_run::open_document(
        "---\n{algorithm: lease, script: [{at: 1s, crash: leader}, {at: 1s, crash: s1}, {at: 1500ms, restart: s1}]}",
    );
    player.advance(2 * SECOND);
    assert_eq!(suggest_next(player.sim()), Suggestion::Watch);
}

#[test]
fn healing_is_suggested_when_a_cut_link_defeats_every_election() {
    for algorithm in ["zab", "ring"] {
        let script = "[{at: 3s, cut: {from: 2, to: 3}}, {at: 3s, crash: 4}, {at: 3s, crash: 5}]";
        let mut player =
            conclave_test_support::scenario_run::open_document(&format!("algorithm: {algorithm}\nscript: {script}"));
        player.advance(12 * SECOND);
        assert_eq!(suggest_next(player.sim()), Suggestion::Heal, "{algorithm}");
    }
}

#[test]
fn the_tour_offers_a_write_on_each_side_of_its_partition() {
    for (id, is_accepted_twice) in [("raft", true), ("paxos", true), ("zab", false), ("appointed", true)] {
        let setup = Setup::default_for(Algorithm::by_id(id).expect("an algorithm"));
        let mut player = start(&setup);
        for step in [Suggestion::Crash, Suggestion::Partition] {
            assert_eq!(wait_for_suggestion(&mut player), step, "{id}");
            assert_eq!(partition_writes(player.sim()), None, "{id}");
            follow(&mut player, &setup, step);
        }
        assert_eq!(wait_for_suggestion(&mut player), Suggestion::Heal, "{id}");
        for sides_left in [2, 1] {
            // The user stops to read.
            player.advance(20 * SECOND);
            let Some(PartitionWrites::Offered(nodes)) = partition_writes(player.sim()) else { panic!("{id}") };
            assert_eq!(nodes.len(), sides_left, "{id}");
            player.apply_action(Fault::Write(next_write_value(player.sim()), Target::Process(nodes[0])));
        }
        player.advance(20 * SECOND);
        assert_eq!(partition_writes(player.sim()), is_accepted_twice.then_some(PartitionWrites::Competing), "{id}");
        assert_eq!(wait_for_suggestion(&mut player), Suggestion::Heal, "{id}");
        player.apply_action(Fault::Heal);
        assert_eq!(wait_for_suggestion(&mut player), Suggestion::StartWorkload, "{id}");
        player.advance(5 * SECOND);
        let writes = player.sim().accounts().writes();
        let holders: Vec<_> = writes.map(|write| (write.value.to_string(), write.holders().len())).collect();
        assert_eq!(holders, [("x=1".to_owned(), 0), ("x=2".to_owned(), 4)], "{id}");
    }
}
