//! Acts in the middle of a failover, a stall, a recovery or a write, and checks the story against the run's events.
//!
//! The second action counters the first in a third of the trials, and otherwise any action from the menus. The story
//! is checked at several moments after it, and again once the cluster has settled. The pass rate in `docs/failover-reference.md` is for
//! 400 seeds in each of 14 configurations:
//!
//! ```sh
//! FIRST_SEED=9300001 cargo test-full --test text impatient -- --nocapture
//! ```

mod audit;
mod forecasts;

use super::helpers::{CLUSTERS, advance_timeouts, aim, menu_actions};
use crate::failover::helpers::{play, words};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Fault, Micros, Pcg, ProcessId, ResumeOrder, ShortText, Target};
use conclave_test_support::sweep;
use conclave_text::answers::tell_entry;
use forecasts::Forecast;

const MIN_PASS_PERCENT: usize = 99;
/// Longer than the cluster needs to settle after an action.
const SETTLING_TIMEOUTS: u64 = 8;
const MOMENTS: u32 = 6;

fn pick<T: Clone>(rng: &mut Pcg, items: &[T]) -> T {
    items[rng.between(0, items.len() as u64 - 1) as usize].clone()
}

/// A fault that takes `node` away, and its repair.
fn fault_and_repair(rng: &mut Pcg, node: ProcessId) -> (Fault, Fault) {
    let target = Target::Process(node);
    let pairs = [
        (Fault::Crash(target), Fault::Restart(target)),
        (Fault::Pause(target), Fault::Resume(target, ResumeOrder::Random)),
        (Fault::Isolate(target), Fault::Heal),
    ];
    pick(rng, &pairs)
}

/// Begins a failover, a stall, a recovery or a write. Returns the node that this concerns, and an action that counters it.
fn begin_episode(player: &mut Player, rng: &mut Pcg) -> (ProcessId, Fault) {
    let nodes: Vec<ProcessId> = player.sim().topology().nodes().collect();
    let leader = player.sim().leader().unwrap_or(nodes[0]);
    let followers: Vec<ProcessId> = nodes.iter().copied().filter(|&node| node != leader).collect();
    match rng.between(0, 6) {
        0 => {
            for &node in &followers[1..] {
                player.apply_action(Fault::Crash(Target::Process(node)));
            }
            (followers[1], Fault::Restart(Target::Process(followers[1])))
        }
        1 => {
            let node = pick(rng, &[leader, followers[0]]);
            let (fault, repair) = fault_and_repair(rng, node);
            player.apply_action(fault.clone());
            advance_timeouts(player, SETTLING_TIMEOUTS);
            player.apply_action(repair);
            (node, fault)
        }
        2 => {
            let receiver = Target::Process(pick(rng, &[leader, leader, followers[0]]));
            player.apply_action(Fault::Write(ShortText::new("x=0").unwrap(), receiver));
            (leader, fault_and_repair(rng, leader).0)
        }
        3 => {
            let candidate = Target::Process(followers[0]);
            player.apply_action(Fault::TimeoutNow(candidate));
            (followers[0], fault_and_repair(rng, followers[0]).0)
        }
        _ => {
            let node = pick(rng, &[leader, leader, leader, followers[0]]);
            let (fault, repair) = fault_and_repair(rng, node);
            player.apply_action(fault);
            (node, repair)
        }
    }
}

/// The time of the last row that the story would get without another action.
fn episode_end(player: &mut Player) -> Micros {
    let start = player.now();
    advance_timeouts(player, SETTLING_TIMEOUTS);
    let entries = player.sim().accounts().entries();
    let rows = entries.iter().flat_map(|entry| tell_entry(&words(player), player.sim(), entry, false).rows);
    let end = rows.filter_map(|row| row.mark).map(|mark| mark.at).fold(start, Micros::max);
    player.seek(start);
    if end == start { start + player.sim().failover_rules().timeout } else { end }
}

/// A run right after the second action, and how long the episode would have lasted without it.
fn interrupted_episode(cluster: &str, seed: u64) -> (Player, Micros) {
    let mut player = play(&format!("{cluster}, seed: {seed}"), "", 0);
    let mut rng = Pcg::new(seed, cluster.len() as u64);
    advance_timeouts(&mut player, SETTLING_TIMEOUTS);
    let (subject, undo) = begin_episode(&mut player, &mut rng);
    let length = episode_end(&mut player) - player.now();
    player.advance(rng.between(1, length));
    let nodes: Vec<ProcessId> = player.sim().topology().nodes().collect();
    let any = pick(&mut rng, &nodes);
    let node = pick(&mut rng, &[subject, any]);
    let peers: Vec<ProcessId> = nodes.into_iter().filter(|&peer| peer != node).collect();
    let template = pick(&mut rng, &menu_actions());
    let (_, other) = aim(&template, node, pick(&mut rng, &peers));
    player.apply_action(pick(&mut rng, &[undo, other.clone(), other]));
    (player, length)
}

fn run_trial(cluster: &str, seed: u64) -> Result<(), String> {
    let (mut player, length) = interrupted_episode(cluster, seed);
    let mut rng = Pcg::new(seed, 0);
    let mut forecasts = Vec::new();
    // Each wait is twice as long as the previous one, so that the first messages after the action are seen too.
    for moment in (0..MOMENTS).rev() {
        player.advance(rng.between(0, length >> moment));
        audit::check_story(&player, false)?;
        forecasts.push(Forecast::of(&player));
    }
    advance_timeouts(&mut player, SETTLING_TIMEOUTS);
    audit::check_story(&player, true)?;
    forecasts.iter().try_for_each(|forecast| forecast.check(player.sim()))
}

#[test]
#[allow(clippy::disallowed_methods, clippy::print_stdout, reason = "reads its first seed, and reports its rate")]
fn the_story_of_an_interrupted_episode_agrees_with_the_events() {
    let first: u64 = std::env::var("FIRST_SEED").map_or(1, |seed| seed.parse().unwrap());
    let seeds = first..first + sweep::size(40, 400);
    let trials: Vec<_> = CLUSTERS.iter().flat_map(|&cluster| seeds.clone().map(move |seed| (cluster, seed))).collect();
    let run = |&(cluster, seed)| run_trial(cluster, seed).err().map(|fault| format!("{cluster}, seed {seed}: {fault}"));
    let failures: Vec<String> = trials.iter().filter_map(run).collect();
    let passes = trials.len() - failures.len();
    println!("{}\n{passes} of {} trials hold", failures.join("\n\n"), trials.len());
    assert!(100 * passes >= MIN_PASS_PERCENT * trials.len());
}
