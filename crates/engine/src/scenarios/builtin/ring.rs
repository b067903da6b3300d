//! Ring elections with a crashed neighbor, with IDs in descending order, and under a partition.

use super::builders::{ms, node, partition};
use crate::scenarios::algorithm_registry::Algorithm;
use crate::scenarios::{Condition, Entry, Scenario};
use crate::sim::{Fault, Target, Value};

fn ring() -> Scenario {
    Scenario::new(Algorithm::by_id("ring").unwrap_or(Algorithm::first()))
}

pub fn crashed_neighbor() -> Scenario {
    let mut scenario = ring();
    scenario.script = vec![
        Entry::when(Condition::QuorumFollows, Fault::Crash(Target::Leader)),
        Entry::after(ms(4_000), Fault::Restart(node(5))),
    ];
    scenario
}

pub fn descending_ids() -> Scenario {
    let mut scenario = ring();
    scenario.set("patience", Value::Range(ms(700), ms(700)));
    scenario.set("direction", Value::Choice(1));
    scenario
}

pub fn partitioned_ring() -> Scenario {
    let mut scenario = ring();
    scenario.script = vec![
        Entry::when(Condition::QuorumFollows, partition(&[1, 2], &[3, 4, 5])),
        Entry::after(ms(5_000), Fault::Heal),
    ];
    scenario
}
