//! Tests the faults named for a run's second to fourth failover by replay. Such a failover depends on the earlier ones,
//! so a replay keeps the run until they are over, and only then undoes the faults that aren't named.

use crate::random_faults::Script;
use crate::trials::{Trial, Verdict, assert_holds};
use conclave_engine::accounts::failover::Failover;
use conclave_engine::sim::{DiskConfig, Fault, LinkConfig, Micros, ProcessId, Simulation};
use conclave_test_support::sweep;

/// The action that ends a slowdown. A restart or a heal would disturb the leader by itself.
fn reversal_of(fault: &Fault) -> Option<Fault> {
    Some(match *fault {
        Fault::Drift(target, _) => Fault::Drift(target, 0),
        Fault::SlowDisk(target, _) => Fault::SlowDisk(target, DiskConfig::default()),
        Fault::ConfigureLink { from, to, both, .. } => {
            Fault::ConfigureLink { from, to, both, config: LinkConfig::default() }
        }
        _ => return None,
    })
}

/// Each time after `since` that a tenure or an outage began, or a tenure ended.
fn changes(sim: &dyn Simulation, since: Micros) -> Vec<(Micros, Option<ProcessId>)> {
    let mut changes: Vec<_> = sim.facts().outages().map(|outage| (outage.period.from, None)).collect();
    for tenure in sim.facts().tenures() {
        changes.extend([tenure.from].into_iter().chain(tenure.until).map(|at| (at, Some(tenure.process))));
    }
    changes.retain(|&(at, _)| at > since);
    changes.sort();
    changes
}

/// Whether the leadership changes after `since`, with only the faults at these `times` in effect from then on.
fn deposes(trial: &mut Trial, sim: &dyn Simulation, since: Micros, times: &[Micros]) -> bool {
    let mut script = Script::new();
    for (at, fault) in &trial.script {
        let is_kept = times.contains(at) || fault.is_client_request();
        if is_kept || *at <= since {
            script.push((*at, fault.clone()));
        }
        // A named fault is injected again, because it may have overwritten a setting that has just been undone.
        if let Some(reversal) = reversal_of(fault).filter(|_| *at <= since) {
            script.push((since, if is_kept { fault.clone() } else { reversal }));
        }
    }
    script.sort_by_key(|entry| entry.0);
    let elected = sim.facts().tenures().iter().filter(|it| (trial.settled.now()..=since).contains(&it.from)).count();
    !changes(trial.run(&script, elected + 1, 80).as_ref(), since).is_empty()
}

/// Whether the leaders until the end of `failover` differ without the action at the time `at`, by more than a tenth of a timeout.
fn depends_on(trial: &mut Trial, sim: &dyn Simulation, failover: &Failover, at: Micros) -> bool {
    let rest: Script = trial.script.iter().filter(|entry| entry.0 != at).cloned().collect();
    let mut others = changes(trial.run(&rest, usize::from(u8::MAX), 21).as_ref(), 0).into_iter();
    let end = failover.period().until.unwrap_or(sim.now());
    changes(sim, 0).into_iter().take_while(|it| it.0 <= end).any(|(at, node)| {
        others.next().is_none_or(|(other_at, other)| other != node || at.abs_diff(other_at) > trial.timeout / 10)
    })
}

fn check(trial: &mut Trial, sim: &dyn Simulation, since: Micros, failover: &Failover) -> Verdict {
    let times: Vec<Micros> = failover.cause.faults.all().iter().map(|fault| fault.mark.at).collect();
    let account = format!("lost at {}, {:?}, names {times:?}", failover.began.at, failover.cause.problem);
    if times.is_empty() {
        return Err(format!("{account}: no fault"));
    }
    if !deposes(trial, sim, since, &times) {
        return Err(format!("{account}: not enough"));
    }
    for &at in &times {
        let alone: Script = trial.script.iter().filter(|entry| entry.0 == at).cloned().collect();
        let matters = depends_on(trial, sim, failover, at)
            || !changes(trial.run(&alone, 1, 60).as_ref(), trial.settled.now()).is_empty()
            || deposes(trial, sim, since, &[at]) && !deposes(trial, sim, since, &[]);
        if !matters {
            return Err(format!("{account}: {at} is needless"));
        }
    }
    Ok(())
}

#[test]
fn the_faults_named_for_a_later_failover_depose_its_leader() {
    assert_holds(97, sweep::size(100, 2_000), |trial| {
        let sim = trial.run(&trial.script.clone(), 4, 20);
        let sim = sim.as_ref();
        let failovers = &sim.accounts().failovers()[trial.settled.accounts().failovers().len()..];
        let later = failovers.windows(2).take(3).map(|pair| (pair[0].ended.unwrap().at, &pair[1]));
        later
            .filter(|(_, failover)| !failover.is_recovery() && !changes(sim, failover.began.at - 1).is_empty())
            .map(|(since, failover)| check(trial, sim, since.min(failover.began.at - 1), failover))
            .collect()
    });
}
