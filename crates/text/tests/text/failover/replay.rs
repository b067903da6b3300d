//! Tests the named causes by replaying seeded runs without them.

use super::helpers::{CLUSTERS, assert_well_formed, full_text, play, words};
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Fault, Micros, Pcg, ProcessId, ResumeOrder, Simulation, Target};
use conclave_test_support::sweep;
use conclave_text::failover::tell;

fn timeout(player: &Player) -> Micros {
    player.sim().failover_rules().timeout
}

fn settled(cluster: &str, seed: u64) -> Player {
    let mut player = play(&format!("{cluster}, seed: {seed}"), "", 0);
    player.advance(12 * timeout(&player));
    player
}

fn random_fault(sim: &dyn Simulation, rng: &mut Pcg) -> Fault {
    let topology = sim.topology();
    let mut pick =
        || Target::Process(topology.process_at(rng.between(0, topology.process_count() as u64 - 1) as usize));
    let (any, other) = (pick(), pick());
    let target = sim.leader().filter(|_| rng.bernoulli(400_000)).map_or(any, Target::Process);
    let stopped = topology.processes().find(|&process| !sim.node(process).is_up());
    match (rng.between(0, 9), stopped) {
        (0 | 1, _) => Fault::Crash(target),
        (2, _) => Fault::Pause(target),
        (3, _) => Fault::Isolate(target),
        (4, _) => Fault::Partition(vec![Vec::new(), vec![target, other]]),
        (5, _) => Fault::CutLink { from: target, to: other, both: rng.bernoulli(500_000) },
        (6..=8, Some(process)) if sim.node(process).is_down() => Fault::Restart(Target::Process(process)),
        (6..=8, Some(process)) => Fault::Resume(Target::Process(process), ResumeOrder::Random),
        _ => Fault::Heal,
    }
}

/// Six faults and repairs, some of which come before the cluster has dealt with the previous one.
fn random_run(cluster: &str, seed: u64) -> Player {
    let mut player = settled(cluster, seed);
    let mut rng = Pcg::new(seed, 1);
    for _ in 0..6 {
        let fault = random_fault(player.sim(), &mut rng);
        player.apply_action(fault);
        for _ in 0..if rng.bernoulli(300_000) { 1 } else { 12 } {
            player.advance(rng.between(1, timeout(&player)));
            assert_well_formed(&player);
        }
    }
    player
}

/// Whether the leader at the time of action `first` keeps leading until `until`, without that action and the later ones.
/// `None` if the cluster had no settled leader then.
fn survives_without(recording: &Recording, first: usize, leader: ProcessId, until: Micros) -> Option<bool> {
    let mut replay =
        Player::without_timeline(Recording { actions: recording.actions[..first].to_vec(), ..recording.clone() })
            .unwrap();
    replay.advance(recording.actions[first].at);
    let facts = replay.sim().facts();
    replay.sim().accounts().latest_failover()?.ended?;
    let tenure = *facts.open_tenures().find(|tenure| tenure.process == leader)?;
    let from = replay.now();
    replay.advance(until - from);
    let facts = replay.sim().facts();
    Some(facts.open_tenures().any(|open| *open == tenure) && facts.outage_periods().total_between(from, until) == 0)
}

#[test]
fn without_the_named_faults_the_old_leader_keeps_leading() {
    let mut wrong = Vec::new();
    let mut total = 0;
    for cluster in CLUSTERS {
        let mut checked = 0;
        for seed in 1..=sweep::size(8, 100) {
            let player = random_run(cluster, seed);
            for failover in &player.sim().accounts().failovers()[1..] {
                let until = failover.period().until.unwrap_or(player.now());
                let survives = match failover.cause.faults.all().first() {
                    Some(first) => survives_without(player.recording(), first.index, failover.previous.unwrap(), until),
                    None => Some(false),
                };
                checked += usize::from(survives.is_some());
                if survives == Some(false) {
                    let text = full_text(&tell(&words(&player), player.sim(), failover));
                    let actions: Vec<_> = player
                        .recording()
                        .actions
                        .iter()
                        .filter(|it| it.at <= until)
                        .map(|it| (it.at / 1_000, &it.fault))
                        .collect();
                    wrong.push(format!(
                        "{cluster}, seed {seed}, at {} ms: {actions:?}\n{text}",
                        failover.began.at / 1_000
                    ));
                    break;
                }
            }
        }
        total += checked;
        assert!(checked >= 5, "{cluster}: only {checked} causes were replayed");
    }
    // Now and then, an earlier fault would have deposed the leader too, a little later than the named one did.
    assert!(wrong.len() <= total / 200, "{} wrong causes:\n{}", wrong.len(), wrong.join("\n\n"));
}

#[test]
fn an_irrelevant_fault_is_not_named() {
    let failures: [fn(Target) -> Fault; 3] = [Fault::Crash, Fault::Pause, Fault::Isolate];
    for cluster in CLUSTERS {
        for seed in sweep::sample(0..48, 5) {
            let mut player = settled(cluster, seed);
            let leader = player.sim().leader().unwrap();
            let others: Vec<_> =
                player.sim().topology().nodes().filter(|&node| node != leader).map(Target::Process).collect();
            let irrelevant = match seed % 4 {
                0 => Fault::Crash(others[0]),
                1 => Fault::Pause(others[0]),
                2 => Fault::Drift(others[0], 1_000),
                _ => Fault::CutLink { from: others[0], to: others[2], both: true },
            };
            let relevant = failures[(seed / 4 % 3) as usize](Target::Process(leader));
            let mut faults = [irrelevant, relevant.clone()];
            faults.rotate_left((seed / 12 % 2) as usize);
            for fault in faults {
                player.apply_action(fault);
                player.advance(timeout(&player) / 10);
            }
            player.advance(8 * timeout(&player));
            let named: Vec<_> =
                player.sim().accounts().failovers()[1].cause.faults.all().iter().map(|it| &it.action.fault).collect();
            assert_eq!(named, [&relevant], "{cluster}, seed {seed}");
        }
    }
}

#[test]
fn a_rewind_restores_the_same_accounts() {
    for cluster in CLUSTERS {
        let mut player = random_run(cluster, 2);
        let end = player.now();
        let failovers = player.sim().accounts().failovers().to_vec();
        player.seek(end / 2);
        player.seek(end);
        assert_eq!(player.sim().accounts().failovers(), failovers, "{cluster}");
    }
}
