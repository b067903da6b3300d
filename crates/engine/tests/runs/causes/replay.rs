//! Tests the named faults by replay. A replay is judged by its tenures and outages, which share no code with accounts.

use crate::random_faults::{Script, random_script};
use crate::trials::{Trial, Verdict, assert_holds, scenario_of};
use conclave_engine::sim::faults::descriptions::ACTIONS;
use conclave_engine::sim::{Micros, ProcessId, Simulation};
use conclave_test_support::sweep;

/// When the settled leader was lost, and who led next from when.
#[derive(Clone, Copy)]
struct Outcome {
    lost_at: Micros,
    successor: Option<(ProcessId, Micros)>,
}

impl Trial {
    /// Plays `script` until there is a successor, or for this many timeouts.
    fn play(&mut self, script: &Script, timeouts: u64) -> (Box<dyn Simulation>, Option<Outcome>) {
        let sim = self.run(script, 1, timeouts);
        let start = self.settled.now();
        let tenures = self.settled.facts().tenures().len();
        let facts = sim.facts();
        let successor = facts.tenures().get(tenures).map(|tenure| (tenure.process, tenure.from));
        let outage = facts.outages().map(|outage| outage.period.from).find(|&from| from >= start);
        let ends = [facts.tenures()[tenures - 1].until, successor.map(|(_, from)| from), outage];
        let outcome = ends.into_iter().flatten().min().map(|lost_at| Outcome { lost_at, successor });
        (sim, outcome)
    }

    /// Replays the clients' requests and the faults at these `times`. Random loss may strike later in a replay, so this
    /// waits longer than the original run did.
    fn deposes(&mut self, times: &[Micros]) -> bool {
        let script = self.script.iter().filter(|(at, fault)| times.contains(at) || fault.is_client_request());
        self.play(&script.cloned().collect(), 60).1.is_some()
    }

    /// Whether the run ends differently without the action at the time `at`. A tenth of a timeout is no difference.
    fn depends_on(&mut self, at: Micros, outcome: Outcome) -> bool {
        let rest = self.script.iter().filter(|entry| entry.0 != at).cloned().collect();
        let Some(other) = self.play(&rest, 20).1 else { return true };
        let differ = |a: Micros, b: Micros| a.abs_diff(b) > self.timeout / 10;
        differ(outcome.lost_at, other.lost_at)
            || match (outcome.successor, other.successor) {
                (Some(a), Some(b)) => a.0 != b.0 || differ(a.1, b.1),
                (a, b) => a != b,
            }
    }

    /// `None` if the leader survived.
    fn check(&mut self) -> Option<Verdict> {
        let (sim, outcome) = self.play(&self.script.clone(), 20);
        let outcome = outcome?;
        let cause = &sim.accounts().failovers().iter().rfind(|it| it.began.at <= outcome.lost_at).unwrap().cause;
        let times: Vec<Micros> = cause.faults.all().iter().map(|fault| fault.mark.at).collect();
        let leader = self.settled.leader().unwrap();
        let account = format!("{leader} lost at {}, {:?}, names {times:?}", outcome.lost_at, cause.problem);
        if !self.deposes(&times) {
            return Some(Err(format!("{account}: not enough")));
        }
        let needless = times.iter().find(|&&at| {
            let others: Vec<Micros> = times.iter().copied().filter(|&other| other != at).collect();
            !self.deposes(&[at]) && self.deposes(&others) && !self.depends_on(at, outcome)
        });
        Some(needless.map_or(Ok(()), |at| Err(format!("{account}: {at} is needless"))))
    }
}

#[test]
fn the_named_faults_depose_the_leader_and_each_of_them_matters() {
    assert_holds(99, sweep::size(150, 2_000), |trial| trial.check().into_iter().collect());
}

#[test]
fn the_scripts_use_every_kind_of_action() {
    let trial = Trial::new(&scenario_of("raft"));
    let actions = (0..2_000).flat_map(|seed| random_script(trial.settled.as_ref(), seed));
    let used: Vec<&str> = actions.map(|(_, fault)| fault.id()).collect();
    for template in ACTIONS {
        assert!(used.contains(&template.fault.id()), "{}", template.fault.id());
    }
}
