//! During a failover, each standby shows its own countdown of the lease.

use crate::picture::{laptop, picture, run, texts};
use conclave_engine::sim::{Micros, SECOND};

fn labels(at: Micros) -> Vec<String> {
    let run = run("{algorithm: lease, script: [{at: 5s, crash: leader}]}", at);
    texts(&picture(run.sim.as_ref(), &laptop()).countdown(at)).into_iter().map(Into::into).collect()
}

#[test]
fn the_lease_expires_for_one_standby_after_another() {
    let run = run("{algorithm: lease, script: [{at: 5s, crash: leader}]}", 7 * SECOND);
    let expiries = run.sim.nodes().filter_map(|node| run.sim.inspect(node.id()).leader_expiry);
    let (_, first) = expiries.min().unwrap();
    let count = |at, start| labels(at).iter().filter(|label| label.starts_with(start)).count();
    assert_eq!([4 * SECOND, first - 1, first, 12 * SECOND].map(|at| count(at, "waits ")), [0, 4, 3, 0]);
    assert_eq!(count(first, "may take over"), 1);
    assert_eq!(labels(first)[0], "Expired for 1 of 4 standbys");
}
