//! A million random events per protocol, with fencing on and every fault except disk loss. The store must never accept
//! a token lower than an earlier one, and no leader may overwrite another's work.

use conclave_engine::protocols::bully::{Bully, BullySettings};
use conclave_engine::protocols::kafka::{self, KafkaSettings};
use conclave_engine::protocols::lease::{self, LeaseSettings};
use conclave_engine::protocols::paxos::{Paxos, PaxosSettings};
use conclave_engine::protocols::raft::{Raft, Settings};
use conclave_engine::protocols::zab::{Zab, ZabSettings};
use conclave_engine::protocols::zookeeper::{self, RecipeSettings};
use conclave_engine::sim::cluster::term_and_role::FencingToken;
use conclave_engine::sim::protocol::Protocol;
use conclave_engine::sim::{
    Fault, FencingMode, Initiator, Job, MILLISECOND, Micros, ProcessId, Simulation, StoreConfig, Target, Verdict,
    WorldConfig, WriteOutcome,
};
use conclave_test_support::chaos::{AllowedFaults, Chaos};
use std::collections::BTreeMap;

const EVENTS: u64 = 1_000_000;
const BATCH_EVENTS: u64 = 1_000;

struct LedgerChecker {
    /// The highest token of an accepted write, tracked independently of the store.
    highest_token: Option<FencingToken>,
    holders: BTreeMap<FencingToken, ProcessId>,
    rows_seen: u64,
    refused: u64,
}

impl LedgerChecker {
    /// Checks the ledger rows added since the previous call.
    fn check_new_rows<P: Protocol>(&mut self, chaos: &Chaos<P>) {
        let store = chaos.world.sim().store();
        let new_rows = (store.entry_count - self.rows_seen) as usize;
        assert!(new_rows <= store.ledger.len(), "{new_rows} rows in one batch exceed the ledger's capacity");
        for row in store.ledger.iter().skip(store.ledger.len() - new_rows) {
            match row.outcome {
                WriteOutcome::Accepted => {
                    assert!(row.token >= self.highest_token, "{row:?} after {:?}", self.highest_token);
                    self.highest_token = row.token;
                    let token = row.token.expect("a sound token source gives every writer a token");
                    assert_eq!(*self.holders.entry(token).or_insert(row.writer), row.writer, "F-3: {row:?}");
                }
                WriteOutcome::Duplicate => {}
                WriteOutcome::Rejected => self.refused += 1,
                WriteOutcome::Stale | WriteOutcome::Overwrote => panic!("{row:?}"),
            }
        }
        self.rows_seen = store.entry_count;
    }
}

fn check_fencing<P: Protocol>(settings: P::Settings, job: Job, grants_tokens: bool, nodes: u8, fault_interval: Micros) {
    let mut config: WorldConfig<P> = WorldConfig::new(nodes, 11, settings);
    config.network.latency = (MILLISECOND, 40 * MILLISECOND);
    config.network.tail_probability = 10_000;
    config.network.tail_latency = (MILLISECOND, 3_000 * MILLISECOND);
    config.network.loss = 10_000;
    config.network.duplicate = 20_000;
    config.network.disk_latency = (0, 5 * MILLISECOND);
    config.store = StoreConfig { fencing: FencingMode::On, grants_tokens };
    config.workload.job = job;
    config.workload.interval = 60 * MILLISECOND;
    config.workload.duration = 25 * MILLISECOND;
    let mut chaos = Chaos::new(config, 11, AllowedFaults::ALL);
    chaos.mean_interval = fault_interval;
    let mut checker = LedgerChecker { highest_token: None, holders: BTreeMap::new(), rows_seen: 0, refused: 0 };
    let mut batch = 0;
    while chaos.world.event_count() < EVENTS {
        let events = chaos.world.event_count();
        chaos.run(events + BATCH_EVENTS);
        checker.check_new_rows(&chaos);
        batch += 1;
        // Periodically crash the store for one batch.
        let store = Target::Process(ProcessId::Store);
        match batch % 20 {
            7 => drop(chaos.world.inject(Initiator::Script, &Fault::Crash(store))),
            8 => drop(chaos.world.inject(Initiator::Script, &Fault::Restart(store))),
            _ => {}
        }
    }
    let store = chaos.world.sim().store();
    let stats = store.stats;
    let is_exercised = stats.accepted > 500 && checker.refused > 0 && checker.holders.len() > 10;
    assert!(is_exercised, "the run did not exercise fencing");
    assert_eq!((stats.corrupted, stats.lost_updates, stats.duplicate_runs, stats.diverged), (0, 0, 0, 0));
    let invariant = chaos.world.invariants().iter().find(|status| status.invariant.id == "store_tokens_never_go_back");
    assert_eq!(invariant.map(|status| status.verdict), Some(Verdict::Holds));
}

#[test]
fn raft() {
    check_fencing::<Raft>(Settings::paper(), Job::Database, false, 5, 150 * MILLISECOND);
}

#[test]
fn paxos() {
    check_fencing::<Paxos>(PaxosSettings::default(), Job::Partition, false, 5, 150 * MILLISECOND);
}

#[test]
fn zab() {
    check_fencing::<Zab>(ZabSettings::quick(), Job::Scheduler, false, 5, 600 * MILLISECOND);
}

#[test]
fn bully_with_store_tokens() {
    check_fencing::<Bully>(BullySettings::default(), Job::Database, true, 5, 150 * MILLISECOND);
}

#[test]
fn zookeeper_recipe() {
    check_fencing::<zookeeper::Process>(RecipeSettings::quick(), Job::Scheduler, false, 4, 600 * MILLISECOND);
}

#[test]
fn lease_with_store_tokens() {
    check_fencing::<lease::Process>(LeaseSettings::quick(), Job::Scheduler, true, 4, 600 * MILLISECOND);
}

#[test]
fn lease_with_sequencer() {
    let settings = LeaseSettings { sequencer: true, ..LeaseSettings::quick() };
    check_fencing::<lease::Process>(settings, Job::Database, false, 4, 600 * MILLISECOND);
}

#[test]
fn kafka() {
    check_fencing::<kafka::Process>(KafkaSettings::quick(), Job::Partition, false, 4, 400 * MILLISECOND);
}
