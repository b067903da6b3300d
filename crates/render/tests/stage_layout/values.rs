//! Checks runs in which the user writes, on a stage that shows the client and the values.

use crate::{AWKWARD_SIZES, Random, SIZES, Sweep};
use conclave_engine::scenarios::Layout;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{
    DEFAULT_CAPACITY, Fault, Initiator, Job, MILLISECOND, ProcessId, ShortText, Simulation, Target,
};
use conclave_formats::{ClusterForm, Setup};
use conclave_render::picture::{Boxes, Layers, StageOptions};
use conclave_test_support::sweep;

/// Play's stage on a laptop, on a small laptop and on a phone held sideways.
const PLAY_SIZES: [(f64, f64); 3] = [(848.0, 612.0), (600.0, 430.0), (350.0, 270.0)];

fn setups(nodes: u8) -> Vec<Setup> {
    let setup = |id| Setup::default_for(Algorithm::by_id(id).expect("an algorithm")).with_nodes(nodes);
    let mut setups = Vec::from(["raft", "paxos", "zab", "appointed"].map(setup));
    setups.push(setup("raft").with_job(Job::Database));
    for layout in [None, Some(Layout::TwoSitesWithTiebreaker)] {
        let mut form = ClusterForm::new(&setup("raft"));
        form.use_patroni(Algorithm::by_id("lease").expect("an algorithm"));
        layout.into_iter().for_each(|layout| form.set_layout(layout));
        setups.push(form.build().expect("a valid form"));
    }
    let raft_and_patroni = [setups[0].clone(), setups[5].clone()];
    setups.extend(raft_and_patroni.map(Setup::with_app));
    setups
}

fn write(sim: &mut dyn Simulation, value: &str, target: Target) {
    sim.inject(Initiator::User, &Fault::Write(ShortText::new(value).expect("a short value"), target));
}

impl Sweep {
    pub fn check_values(&mut self) {
        let sizes = [&SIZES[..], &AWKWARD_SIZES, &PLAY_SIZES].concat();
        let runs = [5, 3, 7, 1, 2, 4, 6, 9, 16].into_iter().flat_map(setups);
        for (seed, setup) in sweep::sample((1..).zip(runs), 5) {
            let layers = if seed % 4 == 0 { Layers::ALL } else { Layers::default() };
            let options = StageOptions { layers, boxes: Boxes::VALUES, ..StageOptions::default() };
            let run = format!("writes to {} with {} nodes, seed {seed}", setup.algorithm().id(), setup.scenario.nodes);
            let mut random = Random(seed);
            let mut sim = setup.scenario.open_with_history(DEFAULT_CAPACITY).expect("a valid scenario");
            sim.run_until(setup.preview_time());
            for value in ["x=1", "x=2", "x=3", "x=10", "WWWWWWWW"] {
                let node = ProcessId::Node(1 + random.below(sim.topology().nodes.into()) as u8);
                let target = [Target::Leader, Target::OldLeader, Target::Process(node)][random.below(3)];
                write(sim.as_mut(), value, if value == "x=1" { Target::Leader } else { target });
                self.check(&run, sim.as_ref(), &sizes, &options);
                let fault = random.fault(sim.as_ref());
                sim.inject(Initiator::User, &fault);
                sim.run_until(sim.now() + random.below(900) as u64 * MILLISECOND);
                self.check(&run, sim.as_ref(), &sizes, &options);
            }
            assert!(sim.accounts().writes().next().is_some(), "{run}");
        }
    }
}
