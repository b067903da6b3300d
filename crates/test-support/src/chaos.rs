//! Injects seeded random faults and client requests into a world.

use conclave_engine::sim::protocol::Protocol;
use conclave_engine::sim::{
    Fault, Initiator, MILLISECOND, MessageSelector, Micros, Pcg, ProcessId, ResumeOrder, SECOND, ShortText, Simulation,
    Status, Target, Verdict, World, WorldConfig,
};

/// Which optional kinds of fault the random fault injector (`Chaos`) may use. It always injects network faults and
/// resignations, and never wipes a disk.
#[derive(Clone, Copy)]
pub struct AllowedFaults {
    pub crash: bool,
    pub pause: bool,
    pub drift: bool,
}

impl AllowedFaults {
    pub const ALL: Self = Self { crash: true, pause: true, drift: true };
}

pub struct Chaos<P: Protocol> {
    pub world: World<P>,
    rng: Pcg,
    allowed: AllowedFaults,
    /// The mean simulated time between two random actions (faults or client requests).
    pub mean_interval: Micros,
    /// The probability, in parts per million, that an action is a client request instead of a fault.
    pub request_ppm: u32,
}

impl<P: Protocol> Chaos<P> {
    pub fn new(config: WorldConfig<P>, seed: u64, allowed: AllowedFaults) -> Chaos<P> {
        let world = World::new(config);
        Chaos { world, rng: Pcg::new(seed, 99), allowed, mean_interval: 150 * MILLISECOND, request_ppm: 700_000 }
    }

    /// Alternates between running the simulation and injecting a random action until `events` events have occurred.
    pub fn run(&mut self, events: u64) {
        while self.world.event_count() < events {
            let until = self.world.now() + self.rng.between(1, 2 * self.mean_interval);
            self.world.run_until(until);
            self.inject_random();
        }
    }

    fn inject_random(&mut self) {
        let topology = self.world.sim().topology();
        let process_count = topology.process_count() as u64;
        let process = topology.process_at(self.rng.between(0, process_count - 1) as usize);
        let target = Target::Process(process);
        if self.rng.bernoulli(self.request_ppm) && process.is_node() {
            let fault = if self.rng.bernoulli(500_000) {
                Fault::Write(ShortText::from_u64(self.rng.between(1, 1 << 60)), target)
            } else {
                Fault::Read(ShortText::default(), target)
            };
            return self.inject(&fault);
        }
        let resume_order = if self.rng.bernoulli(500_000) { ResumeOrder::InboxFirst } else { ResumeOrder::TimersFirst };
        let status = self.world.sim().node(process).status();
        let fault = match (status, self.rng.between(0, 10)) {
            (Status::Down, 0..=4) => Fault::Restart(target),
            (Status::Paused, 0..=4) => Fault::Resume(target, resume_order),
            (_, 0 | 1) if self.allowed.crash => Fault::Crash(target),
            (_, 2 | 3) if self.allowed.pause => Fault::Pause(target),
            (_, 4) => self.random_cut(process),
            (_, 5) => Fault::Isolate(target),
            (_, 6) if self.allowed.drift => Fault::Drift(target, self.rng.between(0, 400_000) as i32 - 200_000),
            (_, 7) => Fault::Resign(target),
            (_, 9) => self.random_message_fault(target),
            _ => Fault::Heal,
        };
        self.inject(&fault);
    }

    fn random_cut(&mut self, from: ProcessId) -> Fault {
        let topology = self.world.sim().topology();
        let other = topology.process_at(self.rng.between(0, topology.process_count() as u64 - 1) as usize);
        let both = self.rng.bernoulli(500_000);
        Fault::CutLink { from: Target::Process(from), to: Target::Process(other), both }
    }

    fn random_message_fault(&mut self, target: Target) -> Fault {
        let kind_count = self.world.message_kinds().len() as u64;
        let kind = Some(self.rng.between(0, kind_count - 1) as u8);
        let to = self.rng.bernoulli(500_000).then_some(target);
        let selector = MessageSelector::Matching { kind, from: None, to };
        match self.rng.between(0, 3) {
            0 => Fault::Drop(selector),
            1 => Fault::Delay(selector, self.rng.between(1, SECOND)),
            2 => Fault::Duplicate(selector),
            _ => Fault::Deliver(selector),
        }
    }

    fn inject(&mut self, fault: &Fault) {
        self.world.inject(Initiator::Script, fault);
    }

    /// Heals the network, restarts and resumes every process, resets clock drift, then runs for `duration`.
    pub fn recover(&mut self, duration: Micros) {
        let topology = self.world.sim().topology();
        self.inject(&Fault::Heal);
        for slot in 0..topology.process_count() {
            let target = Target::Process(topology.process_at(slot));
            self.inject(&Fault::Restart(target));
            self.inject(&Fault::Resume(target, ResumeOrder::InboxFirst));
            self.inject(&Fault::Drift(target, 0));
        }
        self.world.run_until(self.world.now() + duration);
    }

    #[allow(clippy::print_stdout, reason = "prints statistics for --nocapture")]
    pub fn report(&self, name: &str) {
        let checks: Vec<String> =
            self.world.invariants().iter().map(|p| format!("{} {}", p.invariant.id, p.checks)).collect();
        let tenures = self.world.sim().facts().tenures().len();
        let seconds = self.world.now() / SECOND;
        println!("{name}: {} events, {seconds} s, {tenures} tenures; {}", self.world.event_count(), checks.join(", "));
    }

    #[track_caller]
    pub fn assert_no_violations(&self) {
        let violated = self.world.invariants().iter().find(|status| matches!(status.verdict, Verdict::Violated(_)));
        assert!(violated.is_none(), "seed {}: {violated:?}", self.world.sim().seed());
    }
}
