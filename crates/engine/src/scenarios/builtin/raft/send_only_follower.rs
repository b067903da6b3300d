//! A follower that can send but not receive repeatedly disrupts the cluster.

use crate::scenarios::builtin::builders::{cut_one_way, raft};
use crate::scenarios::builtin::ms;
use crate::scenarios::{Entry, Scenario};
use crate::sim::Fault;

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    // A long election timeout keeps N5 from winning the first election.
    scenario.set_election_timeout(5, ms(600), ms(900));
    scenario.script = (1..=4).map(|from| Entry::at(ms(1_000), cut_one_way(from, 5))).collect();
    scenario.script.push(Entry::at(ms(6_000), Fault::Heal));
    scenario
}
