//! What must hold for any algorithm that runs over TCP.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{
    EventKind, Fault, FlightState, LossReason, MAX_TCP_BACKLOG, MILLISECOND, MINUTE, MessageSelector, NetworkTransport,
    Pcg, ResumeOrder, SECOND, Simulation, Status, Target, Verdict,
};
use conclave_formats::link::ShareLink;
use std::collections::BTreeMap;

fn random_fault(sim: &dyn Simulation, rng: &mut Pcg) -> Fault {
    let topology = sim.topology();
    let [process, peer] =
        [(); 2].map(|()| topology.process_at(rng.between(1, topology.process_count() as u64) as usize - 1));
    let target = Target::Process(process);
    let kind = rng.bernoulli(500_000).then(|| rng.between(1, sim.message_kinds().len() as u64) as u8 - 1);
    let messages = MessageSelector::Matching { kind, from: None, to: Some(target) };
    match (sim.node(process).status(), rng.between(0, 13)) {
        (Status::Down, _) => Fault::Restart(target),
        (Status::Paused, _) => Fault::Resume(target, ResumeOrder::Random),
        (_, 0) => Fault::Crash(target),
        (_, 1) => Fault::Pause(target),
        (_, 2) => Fault::Isolate(target),
        (_, 3) => Fault::CutLink { from: target, to: Target::Process(peer), both: false },
        (_, 4) => Fault::Drop(messages),
        (_, 5) => Fault::Duplicate(messages),
        (_, 6) => Fault::Delay(messages, rng.between(1, 10) * 50 * MILLISECOND),
        (_, 7) => Fault::Deliver(messages),
        (_, 8..=10) => Fault::ConcurrentWrites(3, Target::Leader),
        _ => Fault::Heal,
    }
}

/// Plays random faults, and checks safety, ordered delivery, recovery, seeking and the run's link.
pub fn check_random_run(algorithm: Algorithm, preset: &'static str, seed: u64) {
    let label = format!("{} {preset}, seed {seed}", algorithm.id());
    let mut scenario = Scenario { preset, seed, nodes: 3 + (seed % 3) as u8, ..Scenario::new(algorithm) };
    scenario.network.transport = NetworkTransport::Tcp;
    scenario.network.duplicate = 100_000;
    if seed.is_multiple_of(2) {
        scenario.network.latency.1 = scenario.network.latency.0;
    } else {
        scenario.network.loss = 5_000;
    }
    let mut player = Player::without_timeline(Recording::new(scenario)).expect("a valid scenario");
    let mut rng = Pcg::new(seed, 5);
    let mut latest = BTreeMap::new();
    let mut checked = 0;
    for _ in 0..80 {
        let longest = if rng.bernoulli(500_000) { SECOND } else { 10 * MILLISECOND };
        player.advance(rng.between(1, longest));
        player.apply_action(random_fault(player.sim(), &mut rng));
        let sim = player.sim();
        for id in std::mem::replace(&mut checked, sim.event_count())..checked {
            match sim.history().event(id).expect("a recent event").kind {
                EventKind::Delivered { message } => {
                    assert!(
                        latest.insert((message.from, message.to), message.nth) < Some(message.nth),
                        "{label}: event {id}"
                    );
                }
                EventKind::Sent { loss: Some(LossReason::LinkCut | LossReason::Random), .. } => {
                    panic!("{label}: event {id}")
                }
                _ => {}
            }
        }
        assert_backlogs_are_bounded_and_due(sim);
    }
    player.apply_action(Fault::Heal);
    for target in player.sim().topology().processes().map(Target::Process) {
        player.apply_action(Fault::Restart(target));
        player.apply_action(Fault::Resume(target, ResumeOrder::Random));
    }
    player.advance(20 * SECOND);
    while player.sim().elects_leader() && !player.sim().facts().has_followed_leader() {
        assert!(player.now() < 5 * MINUTE, "{label}: no leader");
        player.advance(SECOND);
    }
    let violation = player.sim().invariants().iter().find(|status| matches!(status.verdict, Verdict::Violated(_)));
    assert!(violation.is_none(), "{label}: {violation:?}");
    assert_replays(player, &label);
}

fn assert_backlogs_are_bounded_and_due(sim: &dyn Simulation) {
    let mut backlogs = BTreeMap::new();
    for flight in sim.undelivered_messages().filter(|flight| flight.state == FlightState::Stalled) {
        *backlogs.entry((flight.message.from, flight.message.to)).or_insert(0) += 1;
    }
    for ((from, to), length) in backlogs {
        assert!(length <= MAX_TCP_BACKLOG && sim.network().next_retransmission(from, to) >= Some(sim.now()));
    }
}

fn assert_replays(mut player: Player, label: &str) {
    let end = player.now();
    let digest = player.sim().history().digest();
    let link = ShareLink::parse(&ShareLink::from_player(&player, None).encode()).expect("a valid link");
    let shared = Player::without_timeline(link.recordings().remove(0)).expect("a valid scenario");
    player.seek(end / 4);
    for mut replay in [player, shared] {
        replay.seek(end);
        assert_eq!(replay.sim().history().digest(), digest, "{label}");
    }
}
