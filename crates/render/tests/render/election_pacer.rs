//! Elections play slowly enough to read, and everything else plays at the normal speed.

use conclave_engine::playback::player::Player;
use conclave_engine::playback::to_sim_time;
use conclave_engine::scenarios::Entry;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, Job, MILLISECOND, Micros, ProcessId, SECOND, ShortText, Target};
use conclave_formats::Setup;
use conclave_render::story::{
    ElectionPacer, MAX_SLOW_TIME, MAX_SLOW_TIME_FOR_WRITES, MAX_SLOW_TIME_WITHOUT_QUORUM, SPEEDS, default_speed,
};

const FRAME: Micros = 20 * MILLISECOND;

/// A run that plays at its default speed, with a simulated frame clock.
struct Viewer {
    player: Player,
    pacer: ElectionPacer,
    speed: (u32, u32),
}

impl Viewer {
    fn new(setup: &Setup) -> Viewer {
        let player = Player::new(setup.recording()).expect("valid setup");
        Viewer { player, pacer: ElectionPacer::new(&setup.scenario), speed: SPEEDS[default_speed(setup)] }
    }

    fn with_leader(setup: &Setup) -> Viewer {
        let mut viewer = Viewer::new(setup);
        viewer.player.seek(setup.first_election_time() + 2 * SECOND);
        viewer
    }

    /// Plays for `seconds` of real time, and returns how much of it was in slow motion.
    fn watch(&mut self, seconds: u64) -> Micros {
        let slow_frames = (0..seconds * SECOND / FRAME).filter(|_| self.frame());
        slow_frames.count() as u64 * FRAME
    }

    /// Plays one frame, and returns whether it ended in slow motion.
    fn frame(&mut self) -> bool {
        self.pacer.advance(&mut self.player, FRAME, self.speed);
        self.pacer.is_slowed()
    }

    fn leader(&self) -> Option<ProcessId> {
        self.player.sim().leader()
    }
}

fn raft() -> Setup {
    Setup::default_for(Algorithm::by_id("raft").expect("Raft is built in"))
}

#[test]
fn every_algorithm_slows_its_failover_but_not_the_wait_before_it() {
    for algorithm in Algorithm::all() {
        for seed in 1..=4 {
            let name = format!("{} with seed {seed}", algorithm.id());
            let mut viewer = Viewer::with_leader(&Setup::default_for(algorithm).with_seed(seed));
            viewer.player.apply_action(Fault::Crash(Target::Leader));
            let (crashed_at, mut waited) = (viewer.player.now(), 0);
            while !viewer.frame() {
                waited += FRAME;
                assert!(viewer.leader().is_none(), "{name}: a leader was elected at the normal speed");
                assert!(waited < 300 * SECOND, "{name}: no election started");
            }
            assert!(viewer.player.now() - crashed_at >= to_sim_time(waited, viewer.speed), "{name}: a longer wait");
            let slow = viewer.watch(90);
            assert!((700 * MILLISECOND..MAX_SLOW_TIME).contains(&slow), "{name}: {slow} µs of slow motion");
            assert!(viewer.leader().is_some(), "{name}");
            assert_eq!(viewer.watch(30), 0, "{name}: still slowed after the election");
        }
    }
}

#[test]
fn a_raft_vote_takes_about_a_second_in_each_direction() {
    let mut viewer = Viewer::with_leader(&raft());
    viewer.player.apply_action(Fault::Crash(Target::Leader));
    let mut slow = 0;
    while viewer.leader().is_none() {
        slow += u64::from(viewer.frame()) * FRAME;
    }
    assert!((2 * SECOND..3 * SECOND).contains(&slow), "{slow} µs");
}

#[test]
fn heartbeats_lease_renewals_and_store_writes_play_at_the_normal_speed() {
    for algorithm in Algorithm::all() {
        let mut viewer = Viewer::with_leader(&Setup::default_for(algorithm).with_job(Job::Database));
        viewer.player.apply_action(Fault::Heal);
        let start = viewer.player.now();
        assert_eq!(viewer.watch(40), 0, "{}", algorithm.id());
        assert_eq!(viewer.player.now() - start, to_sim_time(40 * SECOND, viewer.speed), "{}", algorithm.id());
    }
}

#[test]
fn elections_that_never_end_return_to_the_normal_speed() {
    for id in ["raft", "paxos", "zab"] {
        let mut viewer = Viewer::with_leader(&Setup::default_for(Algorithm::by_id(id).expect("built in")));
        let leader = viewer.leader().expect("a leader");
        let others = (1..=5).map(ProcessId::Node).filter(|&node| node != leader).take(2);
        for node in others.chain([leader]) {
            viewer.player.apply_action(Fault::Crash(Target::Process(node)));
        }
        assert!(viewer.watch(120) <= MAX_SLOW_TIME_WITHOUT_QUORUM + 10 * FRAME, "{id}");
        assert_eq!((viewer.watch(60), viewer.leader()), (0, None), "{id}");
    }
    // With this latency, every election times out although a quorum is reachable.
    let mut viewer = Viewer::with_leader(&raft());
    let mut setup = raft();
    setup.scenario.title = "Timeouts too short".into();
    setup.scenario.network.latency = (900 * MILLISECOND, 900 * MILLISECOND);
    (viewer.player, viewer.pacer) = (Viewer::new(&setup).player, ElectionPacer::new(&setup.scenario));
    viewer.speed = (1, 1);
    assert!((SECOND..=MAX_SLOW_TIME + FRAME).contains(&viewer.watch(120)));
    assert_eq!(viewer.watch(60), 0);
}

#[test]
fn an_isolated_candidate_does_not_slow_the_rest_of_the_cluster() {
    let mut viewer = Viewer::with_leader(&raft());
    viewer.player.apply_action(Fault::Isolate(Target::Follower));
    assert_eq!(viewer.watch(60), 0);
}

#[test]
fn the_first_election_is_slowed_only_when_it_is_watched_again() {
    let mut viewer = Viewer::new(&raft());
    assert_eq!(viewer.watch(4), 0);
    assert!(viewer.leader().is_some());
    viewer.player.seek(0);
    assert!(viewer.watch(10) > 2 * SECOND);
}

#[test]
fn pacing_does_not_change_the_history() {
    for algorithm in Algorithm::all() {
        let mut viewer = Viewer::with_leader(&Setup::default_for(algorithm));
        viewer.player.apply_action(Fault::Crash(Target::Leader));
        viewer.watch(60);
        let mut plain = Player::new(viewer.player.recording().clone()).expect("valid recording");
        plain.seek(viewer.player.now());
        assert!(plain.sim().history().events().eq(viewer.player.sim().history().events()), "{}", algorithm.id());
    }
}

fn following_writes(setup: &Setup) -> Viewer {
    let viewer = Viewer::with_leader(setup);
    Viewer { pacer: viewer.pacer.slowing_writes(), ..viewer }
}

fn write_to(target: Target) -> Fault {
    Fault::Write(ShortText::new("x=1").expect("a short value"), target)
}

#[test]
fn a_write_is_slowed_until_it_commits() {
    for id in ["raft", "paxos", "zab", "appointed"] {
        let mut viewer = following_writes(&Setup::default_for(Algorithm::by_id(id).expect("an algorithm")));
        viewer.player.apply_action(write_to(Target::Leader));
        let mut waited = 0;
        while viewer.player.sim().clients().write_counts().written == 0 {
            viewer.frame();
            waited += FRAME;
        }
        assert!((1_500 * MILLISECOND..MAX_SLOW_TIME_FOR_WRITES).contains(&waited), "{id}: {waited} µs");
        viewer.watch(20);
        assert_eq!(viewer.watch(10), 0, "{id}");
    }
}

#[test]
fn a_write_that_cannot_commit_is_slowed_for_a_limited_time() {
    let mut viewer = following_writes(&raft());
    let leader = viewer.leader().expect("a leader");
    for node in (1..=5).map(ProcessId::Node).filter(|&node| node != leader).take(3) {
        viewer.player.apply_action(Fault::Crash(Target::Process(node)));
    }
    viewer.player.apply_action(write_to(Target::Leader));
    assert!((SECOND..=MAX_SLOW_TIME_FOR_WRITES + SECOND).contains(&viewer.watch(60)));
}

#[test]
fn scripted_writes_play_at_the_normal_speed() {
    let mut setup = raft();
    let times = (0..100).map(|index| 3 * SECOND + index * 100 * MILLISECOND);
    setup.scenario.script = times.map(|at| Entry::at(at, write_to(Target::Leader))).collect();
    let mut viewer = following_writes(&setup);
    viewer.player.apply_action(Fault::Heal);
    assert_eq!(viewer.watch(30), 0);
    assert!(viewer.player.sim().clients().write_counts().written > 10);
}
