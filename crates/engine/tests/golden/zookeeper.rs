//! The Zab and ZooKeeper recipe runs behind the golden histories. They must never change.

use crate::history_format::format_history;
use conclave_engine::protocols::zab::{Zab, ZabSettings};
use conclave_engine::protocols::zookeeper::{Process, RecipeSettings};
use conclave_engine::sim::protocol::Protocol;
use conclave_engine::sim::{
    Fault, Initiator, MILLISECOND, ProcessId, ShortText, Simulation, Target, World, WorldConfig,
};

fn n(number: u8) -> Target {
    Target::Process(ProcessId::Node(number))
}

fn run_history<P: Protocol>(nodes: u8, settings: P::Settings, actions: &[(u64, Fault)], end_ms: u64) -> String {
    let mut world = World::new(WorldConfig::<P>::new(nodes, 7, settings));
    world.enable_history(1 << 16);
    for (at_ms, fault) in actions {
        world.run_until(*at_ms * MILLISECOND);
        world.inject(Initiator::Script, fault);
    }
    world.run_until(end_ms * MILLISECOND);
    format_history(&world)
}

fn value(text: &str) -> ShortText {
    ShortText::new(text).expect("at most eight bytes")
}

/// The leader of three servers crashes with an unreplicated transaction, and restarts after a new leader is elected.
pub fn zab_failover() -> String {
    let actions = [
        (1_000, Fault::Write(value("a"), n(1))),
        (1_200, Fault::Isolate(n(3))),
        (1_210, Fault::Write(value("alone"), n(3))),
        (1_250, Fault::Crash(n(3))),
        (1_260, Fault::Heal),
        (3_500, Fault::Restart(n(3))),
    ];
    run_history::<Zab>(3, ZabSettings::quick(), &actions, 4_500)
}

/// Three clients queue up. The leader crashes, its session expires, and the next client takes over.
pub fn recipe_failover() -> String {
    run_history::<Process>(3, RecipeSettings::quick(), &[(2_000, Fault::Crash(n(1)))], 4_500)
}
