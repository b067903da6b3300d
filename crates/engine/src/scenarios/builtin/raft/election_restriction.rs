//! Voters reject a candidate with an outdated log, however high its term.

use crate::scenarios::Scenario;
use crate::scenarios::builtin::builders::raft;
use crate::scenarios::builtin::ms;

pub fn scenario() -> Scenario {
    let mut scenario = raft();
    for number in 1..=3 {
        scenario.set_raft_disk(number, 1, &[1, 1]);
    }
    scenario.set_raft_disk(4, 1, &[1]);
    scenario.set_raft_disk(5, 6, &[1]);
    scenario.set_election_timeout(5, ms(100), ms(110));
    scenario
}
