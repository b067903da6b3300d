//! A user who follows the suggested actions sees a stale leader damage the store, then sees fencing reject its writes.
//! This holds for every protocol, workload and initial fault.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{
    Fault, FencingMode, Job, MILLISECOND, Micros, ProcessId, ResumeOrder, SECOND, Status, Target, WriteStats,
};
use conclave_formats::{CLUSTER_SIZES, Setup};
use conclave_learn::suggestion::{Suggestion, adapt_for_store, suggest_for_store, suggest_next};
use conclave_text::Words;

/// How often the web app polls for the next suggestion.
const POLL_INTERVAL: Micros = 30 * MILLISECOND;
const MAX_WAIT: Micros = 60 * SECOND;
const REACTION_TIME: Micros = 70 * MILLISECOND;

struct User {
    player: Player,
    actions: Vec<Fault>,
}

impl User {
    fn suggestion(&self) -> Suggestion {
        let algorithm = self.player.recording().scenario.algorithm;
        suggest_next(&Words::for_algorithm(algorithm.id()), self.player.sim(), suggest_for_store)
    }

    /// Advances the run until an action is suggested or `MAX_WAIT` elapses.
    fn wait_for_suggestion(&mut self) -> Suggestion {
        let deadline = self.player.now() + MAX_WAIT;
        while self.suggestion() == Suggestion::Watch && self.player.now() < deadline {
            self.player.advance(POLL_INTERVAL);
        }
        self.suggestion()
    }

    /// Injects a fault the way the UI buttons do.
    fn inject(&mut self, fault: Fault) {
        let fault = adapt_for_store(fault);
        self.player.apply_action(fault.clone());
        self.actions.push(fault);
    }

    /// Takes the suggested action after a short reaction time.
    fn follow(&mut self, suggestion: Suggestion) {
        self.player.advance(REACTION_TIME * (1 + self.actions.len() as u64));
        let kernel = self.player.sim().kernel();
        let resolve = |target| Target::Process(kernel.resolve(target).expect("there is one"));
        let is_down = |process: &ProcessId| kernel.statuses[kernel.topology.slot(*process)] == Status::Down;
        let fault = match suggestion {
            Suggestion::Pause => Fault::Pause(resolve(Target::Leader)),
            Suggestion::Resume => Fault::Resume(resolve(Target::OldLeader), ResumeOrder::Random),
            Suggestion::Restart => {
                Fault::Restart(Target::Process(kernel.topology.nodes().find(is_down).expect("a node is down")))
            }
            Suggestion::Heal => Fault::Heal,
            Suggestion::Partition => Fault::Partition(vec![Vec::new(), vec![resolve(Target::Leader)]]),
            other => panic!("unexpected suggestion {other:?} after {:?}", self.actions),
        };
        self.inject(fault);
    }

    fn damage(&self) -> WriteStats {
        self.player.sim().kernel().store.stats
    }
}

/// Faults that a user might try first: none, or one of the ways to pause or cut off the leader.
fn initial_faults(leader: ProcessId, nodes: u8) -> Vec<Option<Fault>> {
    let target = Target::Process(leader);
    let others: Vec<Target> =
        (1..=nodes).map(ProcessId::Node).filter(|&node| node != leader).map(Target::Process).collect();
    let partition = |followers: usize| {
        let side = std::iter::once(target).chain(others.iter().copied().take(followers));
        Some(Fault::Partition(vec![Vec::new(), side.collect()]))
    };
    vec![
        None,
        Some(Fault::Pause(target)),
        Some(Fault::Isolate(target)),
        partition(1),
        partition(usize::from(nodes) / 2 - 1),
    ]
}

#[test]
fn following_suggestions_shows_damage_and_then_rejection() {
    for algorithm in Algorithm::all() {
        for seed in 1..=6 {
            let (job, nodes) = (Job::ALL[1 + seed % 3], CLUSTER_SIZES[seed % CLUSTER_SIZES.len()]);
            for fault_index in 0..5 {
                let mut setup = Setup::default_for(algorithm).with_nodes(nodes).with_job(job).with_seed(seed as u64);
                setup.scenario.store.fencing = FencingMode::Off;
                let player = Player::without_timeline(setup.recording()).expect("valid scenario");
                let mut user = User { player, actions: Vec::new() };
                user.player.advance(setup.first_election_time() + 300 * MILLISECOND + seed as u64 * 70 * MILLISECOND);
                let leader = user.player.sim().kernel().resolve(Target::Leader);
                if let Some(fault) = leader.and_then(|leader| initial_faults(leader, nodes).swap_remove(fault_index)) {
                    user.inject(fault);
                }
                let context = |user: &User| {
                    let (id, actions) = (algorithm.id(), &user.actions);
                    format!("{id}, {nodes} nodes, {job:?}, seed {seed}: {actions:?}, {:?}", user.damage())
                };
                let mut suggestion = user.wait_for_suggestion();
                while !matches!(suggestion, Suggestion::EnableFencing | Suggestion::Watch) && user.actions.len() < 8 {
                    user.follow(suggestion);
                    suggestion = user.wait_for_suggestion();
                }
                assert_eq!(suggestion, Suggestion::EnableFencing, "{}", context(&user));
                let (until, recording) = (user.player.now() + SECOND, user.player.recording());
                let interventions = recording.actions.clone();
                let fenced = Recording { scenario: setup.scenario.with_correct_fencing(), actions: interventions };
                user.player = Player::without_timeline(fenced).expect("valid scenario");
                user.player.advance(until);
                let damage = user.damage();
                assert!(damage.rejected > 0 && damage.corrupted == 0, "with fencing on: {}", context(&user));
            }
        }
    }
}
