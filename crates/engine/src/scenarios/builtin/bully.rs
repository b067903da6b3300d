//! Bully under the same partition with and without a majority quorum, as in Elasticsearch before 7.0 (B-10).

use super::builders::{ms, partition};
use crate::scenarios::algorithm_registry::Algorithm;
use crate::scenarios::{Entry, Scenario};
use crate::sim::{Fault, Value};

fn partition_with_quorum(quorum: u64) -> Scenario {
    let mut scenario = Scenario::new(Algorithm::by_id("bully").unwrap_or(Algorithm::first()));
    scenario.nodes = 3;
    scenario.set("quorum", Value::Count(quorum));
    scenario.script = vec![Entry::at(ms(2_000), partition(&[1], &[2, 3])), Entry::at(ms(8_000), Fault::Heal)];
    scenario
}

pub fn quorum_of_one() -> Scenario {
    partition_with_quorum(1)
}

pub fn quorum_of_two() -> Scenario {
    partition_with_quorum(2)
}
