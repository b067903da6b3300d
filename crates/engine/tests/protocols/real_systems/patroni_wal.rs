//! Which of Patroni's databases contain a client's write.

use conclave_engine::protocols::lease::{LeaseSettings, Process};
use conclave_engine::sim::protocol::Protocol;
use conclave_engine::sim::{
    DatabaseStatus, Fault, Initiator, InvariantChecker, ProcessId, SECOND, Simulation, Target, WalPosition, World,
    WorldConfig,
};

const N1: ProcessId = ProcessId::Node(1);
const N2: ProcessId = ProcessId::Node(2);

/// Two nodes, of which N1 is the first primary, and a checker of the test's own that follows them.
struct Cluster {
    world: World<Process>,
    checker: <Process as Protocol>::Checker,
}

impl Cluster {
    fn new(settings: LeaseSettings) -> Cluster {
        let world = World::new(WorldConfig { down: vec![N2], ..WorldConfig::new(2, 1, settings) });
        let mut cluster = Cluster { world, checker: Default::default() };
        cluster.run(1);
        cluster.inject(Fault::Restart(Target::Process(N2)), 15);
        cluster
    }

    fn run(&mut self, seconds: u64) {
        let until = self.world.checker_view().now + seconds * SECOND;
        while self.world.next_event_at().is_some_and(|at| at <= until) {
            self.world.step();
            self.checker.update_databases(&self.world.checker_view());
        }
        self.world.advance_to(until);
    }

    fn inject(&mut self, fault: Fault, seconds_after: u64) {
        self.world.inject(Initiator::User, &fault);
        self.checker.update_databases(&self.world.checker_view());
        self.run(seconds_after);
    }

    fn write(&mut self, node: ProcessId) -> Option<WalPosition> {
        self.checker.append_to_wal(&self.world.checker_view(), node)
    }

    fn copies(&self, write: WalPosition) -> [bool; 2] {
        [N1, N2].map(|node| self.checker.has_wal(&self.world.checker_view(), node, write))
    }

    fn n1(&self) -> DatabaseStatus {
        self.checker.replication(&self.world.checker_view()).expect("databases").databases[0]
    }
}

#[test]
fn unreplicated_write_stays_on_the_old_primary_until_it_is_rewound_or_wiped() {
    for use_pg_rewind in [false, true] {
        let mut cluster = Cluster::new(LeaseSettings { use_pg_rewind, lag_bytes: 100, ..LeaseSettings::patroni() });
        assert_eq!(cluster.write(N2), None);
        let kept = cluster.write(N1).unwrap();
        assert_eq!(cluster.copies(kept), [true, false]);
        cluster.run(1);
        let lost = cluster.write(N1).unwrap();
        cluster.inject(Fault::Crash(Target::Process(N1)), 40);
        assert_eq!(cluster.copies(lost), [true, false]);
        assert!(cluster.n1().has_lost_writes);

        let later = cluster.write(N2).unwrap();
        cluster.inject(Fault::Restart(Target::Process(N1)), 5);
        let is_stuck = !use_pg_rewind;
        let n1 = cluster.n1();
        assert_eq!([n1.is_diverged, n1.has_lost_writes, n1.streams_from.is_none()], [is_stuck; 3]);
        assert_eq!(cluster.copies(kept), [true, true]);
        assert_eq!(cluster.copies(lost), [is_stuck, false]);
        assert_eq!(cluster.copies(later), [!is_stuck, true]);

        cluster.checker.wipe_database(0);
        assert_eq!(cluster.copies(kept), [false, true]);
        assert!(!cluster.n1().has_lost_writes);
    }
}

#[test]
fn blocked_commit_is_in_the_wal_but_is_not_a_lost_write() {
    let mut cluster = Cluster::new(LeaseSettings { synchronous_mode: true, ..LeaseSettings::patroni() });
    cluster.inject(Fault::Isolate(Target::Process(N1)), 1);
    assert!(cluster.n1().is_writable && !cluster.n1().acknowledges_writes);
    assert_eq!(cluster.n1().required_standbys, N2.into());
    let blocked = cluster.write(N1).unwrap();
    cluster.run(40);
    assert_eq!(cluster.copies(blocked), [true, false]);
    assert!(cluster.n1().is_diverged && !cluster.n1().has_lost_writes);
}
