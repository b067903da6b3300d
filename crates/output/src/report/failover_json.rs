//! The entries of `failovers` and `stalls` in a run's JSON summary.

use super::json_types::ProcessJson;
use conclave_engine::accounts::failover::{Attempt, Defeat, Failover, Faults, Mark, Stall};
use conclave_engine::accounts::stall::WriteStall;
use conclave_engine::sim::facts::Missing;
use conclave_engine::sim::{Micros, Simulation};
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct FailoverJson {
    from_us: Micros,
    until_us: Option<Micros>,
    previous: Option<ProcessJson>,
    cause: CauseJson,
    detection: Option<StepJson>,
    failed_attempts: Vec<SetbackJson>,
    omitted_attempts: usize,
    blocked: Vec<SetbackJson>,
    win: Option<StepJson>,
    phases: Vec<PhaseJson>,
    cost: CostJson,
}

#[derive(Serialize)]
pub(super) struct StallJson {
    from_us: Micros,
    until_us: Option<Micros>,
    leader: ProcessJson,
    cause: CauseJson,
    end: Option<CauseJson>,
}

impl StallJson {
    pub fn new(stall: &WriteStall) -> StallJson {
        let missing = stall.first_lack.unwrap_or(stall.lack).missing;
        StallJson {
            from_us: stall.began.at,
            until_us: stall.period().until,
            leader: ProcessJson(stall.leader),
            cause: CauseJson { reason: missing.map_or("", Missing::id), faults: list_faults(&stall.faults) },
            end: stall.end.as_ref().map(|end| CauseJson { reason: end.way.id(), faults: list_faults(&end.repairs) }),
        }
    }
}

#[derive(Serialize)]
struct CauseJson {
    reason: &'static str,
    faults: Vec<FaultJson>,
}

#[derive(Serialize)]
struct FaultJson {
    at_us: Micros,
    action: &'static str,
    target: Option<ProcessJson>,
}

#[derive(Serialize)]
struct StepJson {
    at_us: Micros,
    node: ProcessJson,
    reason: &'static str,
}

#[derive(Serialize)]
struct SetbackJson {
    from_us: Micros,
    until_us: Option<Micros>,
    #[serde(skip_serializing_if = "Option::is_none")]
    node: Option<ProcessJson>,
    reason: &'static str,
    faults: Vec<FaultJson>,
}

#[derive(Serialize)]
struct PhaseJson {
    phase: &'static str,
    from_us: Micros,
    until_us: Micros,
}

#[derive(Serialize)]
struct CostJson {
    unavailable_us: Micros,
    #[serde(skip_serializing_if = "Option::is_none")]
    write_outage_us: Option<Micros>,
    old_leader_us: Micros,
    loses_writes: bool,
    corrupting_writes: u64,
    fenced_writes: u64,
}

impl FailoverJson {
    pub fn new(sim: &dyn Simulation, failover: &Failover) -> FailoverJson {
        let cost = sim.accounts().cost(failover);
        let step = |mark: Mark, node, reason| StepJson { at_us: mark.at, node: ProcessJson(node), reason };
        let lingered =
            cost.lingering.zip(failover.win.as_ref()).map(|(old, win)| old.until.unwrap_or(sim.now()) - win.mark.at);
        let phases = sim.accounts().phases_from(failover, failover.began.at).into_iter();
        FailoverJson {
            from_us: failover.began.at,
            until_us: failover.period().until,
            previous: failover.previous.map(ProcessJson),
            cause: CauseJson { reason: failover.cause.problem.id(), faults: list_faults(&failover.cause.faults) },
            detection: failover
                .detection
                .map(|detection| step(detection.mark, detection.process, detection.means.id())),
            failed_attempts: failover.defeats().map(SetbackJson::from_defeat).collect(),
            omitted_attempts: failover.dropped_attempts,
            blocked: failover.stalls.iter().map(SetbackJson::from_stall).collect(),
            win: failover.win.as_ref().map(|win| step(win.mark, win.node, win.choice.id())),
            phases: phases
                .map(|phase| PhaseJson { phase: phase.kind.id(), from_us: phase.from, until_us: phase.until })
                .collect(),
            cost: CostJson {
                unavailable_us: cost.outage,
                write_outage_us: cost.writes.as_ref().map(|it| it.outages.iter().map(|it| it.length(sim.now())).sum()),
                old_leader_us: lingered.unwrap_or(0),
                loses_writes: cost.loses_writes(),
                corrupting_writes: cost.corrupting_writes,
                fenced_writes: cost.fenced_writes,
            },
        }
    }
}

impl SetbackJson {
    fn from_defeat((attempt, mark, defeat): (&Attempt, Mark, Defeat)) -> SetbackJson {
        SetbackJson {
            from_us: attempt.began.at,
            until_us: Some(mark.at),
            node: Some(ProcessJson(attempt.node)),
            reason: defeat.id(),
            faults: list_faults(&attempt.faults),
        }
    }

    fn from_stall(stall: &Stall) -> SetbackJson {
        SetbackJson {
            from_us: stall.began.at,
            until_us: stall.ended.map(|mark| mark.at),
            node: None,
            reason: stall.obstacle.id(),
            faults: list_faults(&stall.faults),
        }
    }
}

fn list_faults(faults: &Faults) -> Vec<FaultJson> {
    let actions = faults.all().iter().map(|fault| &fault.action);
    actions
        .map(|action| FaultJson { at_us: action.at, action: action.fault.id(), target: action.target.map(ProcessJson) })
        .collect()
}
