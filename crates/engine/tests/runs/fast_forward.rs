//! A visible change follows each fault within a few seconds of wall time, at the default speed or by fast-forwarding.

use conclave_engine::playback::player::Player;
use conclave_engine::playback::{FastForward, NORMAL_SPEED_HOLD};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Fault, MILLISECOND, Micros, SECOND, Target};
use conclave_formats::Setup;
use conclave_render::story::{SPEEDS, default_speed};

/// Duration of one animation frame.
const FRAME: Micros = 16 * MILLISECOND;
/// How often the web app polls for the next role change.
const POLL_INTERVAL: Micros = 240 * MILLISECOND;

fn roles(player: &Player) -> Vec<Role> {
    player.sim().nodes().map(|node| node.role()).collect()
}

/// Returns the wall time until any node changes its role, and whether fast-forwarding continues after that.
fn wait_for_role_change(player: &mut Player, speed: (u32, u32)) -> (Micros, bool) {
    let (before, mut fast_forward, mut polled, mut keeps_skipping) = (roles(player), None, false, true);
    let mut wall = 0;
    while roles(player) == before && wall < 60 * SECOND {
        wall += FRAME;
        if !polled && wall >= NORMAL_SPEED_HOLD + POLL_INTERVAL {
            polled = true;
            let change = player.next_role_change(speed);
            keeps_skipping = change.is_some_and(|change| !change.has_new_leader);
            fast_forward = change.and_then(|change| FastForward::plan(player.now(), change.at, speed));
        }
        let active = fast_forward.filter(|plan| player.now() < plan.until);
        let factor = active.map_or(1, |plan| u64::from(plan.factor));
        player.advance(FRAME * factor * u64::from(speed.0) / u64::from(speed.1));
    }
    (wall, keeps_skipping)
}

/// Partitions the leader from all other nodes and their service processes.
fn partition_off(leader: Target) -> Fault {
    Fault::Partition(vec![Vec::new(), vec![leader]])
}

#[test]
fn a_role_changes_within_five_seconds_of_any_leader_fault() {
    for algorithm in Algorithm::all() {
        let sizes = [3, 5, 9].map(|nodes| Setup::default_for(algorithm).with_nodes(nodes));
        let presets = algorithm.presets().into_iter().map(|preset| Setup::default_for(algorithm).with_preset(preset));
        for setup in sizes.into_iter().chain(presets) {
            let speed = SPEEDS[default_speed(&setup)];
            for make_fault in [Fault::Crash, Fault::Pause, Fault::Isolate, partition_off] {
                let mut player = Player::new(setup.recording()).expect("valid scenario");
                player.advance(setup.first_election_time() + 300 * MILLISECOND);
                // With some presets, no leader lasts long.
                let Some(leader) = player.sim().leader() else { continue };
                let fault = make_fault(Target::Process(leader));
                player.apply_action(fault.clone());
                let (waited, _) = wait_for_role_change(&mut player, speed);
                let (id, nodes, preset) = (algorithm.id(), setup.scenario.nodes, setup.scenario.preset);
                assert!(waited <= 5 * SECOND, "{id}, {nodes} nodes, {preset}, {fault:?}: {} ms", waited / MILLISECOND);
            }
        }
    }
}

#[test]
fn no_wait_exceeds_five_seconds_until_a_new_leader_is_elected() {
    for algorithm in Algorithm::all() {
        let setup = Setup::default_for(algorithm);
        let speed = SPEEDS[default_speed(&setup)];
        for make_fault in [Fault::Crash, Fault::Isolate, partition_off] {
            let mut player = Player::new(setup.recording()).expect("valid scenario");
            player.advance(setup.first_election_time() + 300 * MILLISECOND);
            let leader = player.sim().leader().expect("the default run has a leader");
            player.apply_action(make_fault(Target::Process(leader)));
            let (mut waited, mut keeps_skipping) = (Vec::new(), true);
            while player.sim().leader().is_none_or(|current| current == leader) && waited.len() < 12 {
                let context = format!("{}, {:?}: {waited:?} ms", algorithm.id(), make_fault(Target::Process(leader)));
                assert!(keeps_skipping && waited.iter().all(|&waited| waited <= 5_000), "{context}");
                let (wall, continues) = wait_for_role_change(&mut player, speed);
                waited.push(wall / MILLISECOND);
                keeps_skipping = continues;
            }
        }
    }
}
