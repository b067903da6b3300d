//! Custom code gets the same account of a failover as the built-in algorithms.

use crate::run;
use conclave_engine::accounts::failover::{Choice, Problem};
use conclave_engine::sim::{Fault, Initiator, SECOND, Target};

const RAFT: &str = include_str!("../../../../crates/custom/samples/raft.js");

#[test]
fn a_crash_is_told_whether_or_not_the_followers_report_their_leader() {
    let silent = RAFT.replace("term: node.disk.term, leader, ", "term: node.disk.term, ");
    assert_ne!(silent, RAFT);
    for code in [RAFT, &silent] {
        let mut sim = run(code, SECOND);
        let old = sim.leader();
        sim.inject(Initiator::User, &Fault::Crash(Target::Leader));
        while sim.now() < 3 * SECOND {
            sim.step();
            assert_eq!(sim.accounts().latest_failover().unwrap().defeats().count(), 0, "at {}", sim.now());
        }
        let [_, failover] = sim.accounts().failovers() else { panic!("{:?}", sim.accounts().failovers()) };
        assert_eq!(
            (failover.previous, failover.cause.problem, failover.winner()),
            (old, Problem::Crashed, sim.leader())
        );
        assert!(failover.ended.is_some() && failover.detection.unwrap().means.timeout().is_some());
        assert!(matches!(failover.win.as_ref().unwrap().choice, Choice::Votes { total: 3, .. }), "{failover:?}");
    }
}
