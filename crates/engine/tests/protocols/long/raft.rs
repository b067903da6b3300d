//! Raft's invariants hold for up to a million events under every fault except disk loss.

use conclave_engine::protocols::raft::{Raft, Settings};
use conclave_engine::sim::{
    Fault, Initiator, LinkConfig, MessageSelector, Pcg, ProcessId, ResumeOrder, SettingScope, ShortText, Simulation,
    Target, Value, Verdict, World, WorldConfig,
};
use conclave_test_support::cluster::ms;

/// Unlike `Chaos`, also targets nodes by role, transfers leadership, degrades links and changes settings mid-run.
struct FaultInjector {
    world: World<Raft>,
    rng: Pcg,
}

impl FaultInjector {
    fn new(nodes: u8, seed: u64, settings: Settings) -> FaultInjector {
        let mut config = WorldConfig::<Raft>::new(nodes, seed, settings);
        config.network.latency = (ms(5), ms(25));
        config.network.tail_probability = 5_000;
        config.network.loss = 20_000;
        config.network.duplicate = 20_000;
        config.network.disk_latency = (ms(1), ms(12));
        config.pauses.interval = ms(20_000);
        FaultInjector { world: World::new(config), rng: Pcg::new(seed, 99) }
    }

    fn between(&mut self, low: u64, high: u64) -> u64 {
        self.rng.between(low, high)
    }

    fn random_target(&mut self) -> Target {
        let nodes = u64::from(self.world.sim().topology().nodes);
        match self.between(0, 5) {
            0 => Target::Leader,
            1 => Target::OldLeader,
            _ => Target::Process(ProcessId::Node(self.between(1, nodes) as u8)),
        }
    }

    fn random_fault(&mut self) -> Fault {
        let (target, other) = (self.random_target(), self.random_target());
        let selector = MessageSelector::Matching { kind: None, from: Some(target), to: None };
        match self.between(0, 44) {
            0 => Fault::Crash(target),
            1..=2 => Fault::Restart(target),
            4 => Fault::Pause(target),
            3 | 5..=7 => Fault::Resume(target, ResumeOrder::Random),
            8 => Fault::CutLink { from: target, to: other, both: false },
            9 => Fault::CutLink { from: target, to: other, both: true },
            10 => Fault::Isolate(target),
            11 => Fault::Rejoin(target),
            12 => Fault::Partition(vec![vec![target], vec![other]]),
            13 => Fault::Heal,
            16 => Fault::Drop(selector),
            17 => Fault::Duplicate(selector),
            18 => Fault::Delay(selector, ms(300)),
            19 => Fault::Deliver(selector),
            20 => Fault::Drift(target, self.between(0, 400_000) as i32 - 200_000),
            21..=24 => Fault::Write(ShortText::from_u64(self.between(1, 1 << 40)), Target::Leader),
            25 => Fault::Write(ShortText::from_u64(self.between(1, 1 << 40)), target),
            26 => Fault::Read(ShortText::default(), target),
            27..=30 => Fault::Read(ShortText::default(), Target::Leader),
            31..=35 => Fault::Heal,
            36 => Fault::TimeoutNow(target),
            37 => Fault::Transfer { from: Target::Leader, to: Some(other) },
            38 => Fault::Resign(target),
            39 => Fault::ForgetLeader(target),
            40 => {
                let slow = LinkConfig { latency: Some((ms(20), ms(120))), loss: Some(200_000) };
                let link = if self.between(0, 1) == 0 { slow } else { LinkConfig::default() };
                Fault::ConfigureLink { from: target, to: other, both: false, config: link }
            }
            41 => {
                let key = self.between(3, 7) as u8;
                Fault::ChangeSetting(SettingScope::Protocol, key, Value::Bool(self.between(0, 1) == 0))
            }
            _ => Fault::Restart(target),
        }
    }

    fn run(&mut self, steps: u64) {
        while self.world.sim().step_count() < steps {
            let fault = self.random_fault();
            self.world.inject(Initiator::Script, &fault);
            for _ in 0..self.between(1, 60) {
                self.world.step();
            }
            self.assert_invariants();
        }
    }

    #[track_caller]
    fn assert_invariants(&self) {
        let violated = self.world.invariants().iter().find(|status| matches!(status.verdict, Verdict::Violated(_)));
        assert!(violated.is_none(), "seed {}: {violated:?}", self.world.sim().seed());
    }

    /// Repairs all faults and asserts that a majority follows a leader within a minute.
    fn recover(&mut self) {
        let topology = self.world.sim().topology();
        self.world.inject(Initiator::Script, &Fault::Heal);
        for node in topology.nodes().map(Target::Process) {
            for fault in [Fault::Restart(node), Fault::Resume(node, ResumeOrder::Random), Fault::Drift(node, 0)] {
                self.world.inject(Initiator::Script, &fault);
            }
        }
        let deadline = self.world.now() + ms(60_000);
        while !self.world.sim().facts().has_followed_leader() {
            assert!(self.world.now() < deadline, "no leader one minute after recovery");
            self.world.step();
        }
    }
}

fn run_random_faults(nodes: u8, seed: u64, settings: Settings, events: u64) {
    let mut injector = FaultInjector::new(nodes, seed, settings);
    injector.run(events);
    let elections = injector.world.sim().facts().tenures().len();
    injector.recover();
    assert!(elections > 100, "only {elections} elections");
    for status in injector.world.invariants().iter().filter(|status| status.invariant.guaranteed) {
        assert!(status.checks > 100, "{} was checked too rarely: {}", status.invariant.id, status.checks);
    }
}

#[test]
fn invariants_hold_with_paper_settings() {
    run_random_faults(5, 1, Settings::paper(), 1_000_000);
}

#[test]
fn invariants_hold_with_three_servers() {
    run_random_faults(3, 2, Settings::paper(), 300_000);
}

#[test]
fn invariants_hold_with_pre_vote_and_check_quorum() {
    run_random_faults(5, 3, Settings { pre_vote: true, check_quorum: true, ..Settings::paper() }, 1_000_000);
}

#[test]
fn invariants_hold_with_etcd_settings() {
    run_random_faults(5, 4, Settings::etcd(), 300_000);
}
