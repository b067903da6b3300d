//! Tests for the simulator core: the network, crashes, pauses, clocks, connections, determinism and the store.

mod connections;
mod history;
mod network;
mod process_faults;
mod store;
mod tcp;

use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::protocol::LinkChange;
use conclave_engine::sim::{
    DiskConfig, Event, EventKind, Fault, HOUR, Initiator, LinkConfig, LossReason, MessageId, MessageRef,
    MessageSelector, Micros, ProcessId, Reason, ResumeOrder, SECOND, SettingScope, Simulation, Target, Value, Verdict,
    World, WorldConfig,
};
use conclave_test_support::cluster::{ms, n, target};
use conclave_test_support::toy::{CONNECTED, HEARTBEAT, Toy, ToySettings};
use proptest::prelude::*;

/// A world with one-hour timeouts and a fixed 10 ms latency, so nothing happens until a test injects a fault.
fn idle_world(nodes: u8, configure: impl FnOnce(&mut WorldConfig<Toy>)) -> World<Toy> {
    let settings = ToySettings { election_timeout: (HOUR, HOUR), ..ToySettings::default() };
    let mut config = WorldConfig::new(nodes, 1, settings);
    config.network.latency = (ms(10), ms(10));
    configure(&mut config);
    open_world(config)
}

/// A five-node world with normal timeouts, an unreliable network, variable disk latency and random pauses.
fn noisy_world(seed: u64) -> World<Toy> {
    let mut config = WorldConfig::new(5, seed, ToySettings::default());
    config.network.loss = 50_000;
    config.network.duplicate = 50_000;
    config.network.tail_probability = 10_000;
    config.network.disk_latency = (0, ms(4));
    config.pauses.interval = SECOND;
    open_world(config)
}

fn open_world(config: WorldConfig<Toy>) -> World<Toy> {
    let seed = config.seed;
    let mut world = World::new(config);
    world.enable_history(1 << 20);
    world.restart(seed);
    world
}

/// Injects a fault and asserts that it was applied.
fn inject(world: &mut World<Toy>, fault: Fault) {
    world.inject(Initiator::User, &fault);
    assert_eq!(last_rejection(world), None, "{fault:?}");
}

/// Why the latest action was rejected, if it was.
fn last_rejection(world: &World<Toy>) -> Option<Reason> {
    let events = world.history().events();
    let newest =
        events.rev().take_while(|event| !event.starts_step).find(|event| event.kind == EventKind::ActionFailed)?;
    world.history().event(newest.cause.unwrap()).unwrap().reason
}

fn events(world: &World<Toy>) -> impl DoubleEndedIterator<Item = &Event> {
    world.history().events()
}

fn delivered(world: &World<Toy>, from: u8, to: u8) -> Vec<(Micros, MessageRef)> {
    let on_link = move |event: &Event| match event.kind {
        EventKind::Delivered { message } if message.from == n(from) && message.to == n(to) => Some((event.at, message)),
        _ => None,
    };
    events(world).filter_map(on_link).collect()
}

fn sent(world: &World<Toy>, from: u8, to: u8) -> Vec<(Micros, MessageRef)> {
    let on_link = move |event: &Event| match event.kind {
        EventKind::Sent { message, .. } if message.from == n(from) && message.to == n(to) => Some((event.at, message)),
        _ => None,
    };
    events(world).filter_map(on_link).collect()
}

fn loss_count(world: &World<Toy>, reason: LossReason) -> usize {
    let is_loss = |event: &&Event| match event.kind {
        EventKind::Sent { loss: lost, .. } => lost == Some(reason),
        EventKind::Lost { reason: other, .. } => other == reason,
        _ => false,
    };
    events(world).filter(is_loss).count()
}

fn role(world: &World<Toy>, number: u8) -> Role {
    world.sim().node(n(number)).role()
}
