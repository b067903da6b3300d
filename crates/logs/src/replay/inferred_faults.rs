//! Infers the faults that members suffered, so that the same faults can be injected into a simulated cluster.

use super::observed_run::{ObservedKind, ObservedRun};
use conclave_engine::playback::timeline::LaneState;
use conclave_engine::sim::{Fault, Micros, ProcessId, ResumeOrder, SECOND, Target};
use std::collections::BTreeSet;

/// The most simulated time with a stable leader between two faults. Longer observed periods are shortened to this.
const MAX_QUIET: Micros = 12 * SECOND;
const MAX_FAULTS: usize = 40;
const MAX_SCHEDULE_LENGTH: Micros = 120 * SECOND;

/// Builds a fault for a given target.
type MakeFault = fn(Target) -> Fault;

#[derive(Clone, Copy, Debug)]
pub struct InferredFault {
    /// When to inject the fault, measured from the first fault, with long periods of stable leadership shortened.
    pub at: Micros,
    /// The index of the affected member, or `None` for the lock service.
    pub member: Option<usize>,
    pub make_fault: MakeFault,
    /// The index of the member that led the real cluster just before this fault, if any.
    pub leader: Option<usize>,
}

impl InferredFault {
    /// Builds the fault to inject into a simulation. `processes` maps each member index to its simulated process.
    pub(crate) fn to_fault(self, processes: &[ProcessId]) -> Fault {
        (self.make_fault)(Target::Process(self.member.map_or(ProcessId::Server(1), |member| processes[member])))
    }
}

/// The faults inferred from real logs, to inject into a simulation. Times count from the first fault.
#[derive(Clone, Debug, Default)]
pub struct FaultSchedule {
    pub faults: Vec<InferredFault>,
    pub length: Micros,
    /// The total time that the real cluster had no leader in the period that these faults cover.
    pub leaderless: Micros,
}

struct LeaderSpan {
    from: Micros,
    until: Micros,
    leader: usize,
}

impl ObservedRun {
    /// The faults that the logs imply for the first `member_count` members from `since` on, timed for simulation.
    pub(crate) fn inferred_faults(&self, member_count: usize, since: Micros) -> FaultSchedule {
        let mut faults: Vec<(Micros, Option<usize>, MakeFault)> = Vec::new();
        let mut leader_spans: Vec<LeaderSpan> = Vec::new();
        let lanes = self.lanes();
        for member in 0..member_count.min(self.members.len()) {
            let (lane, mut previous) = (lanes.spans(member), LaneState::Up);
            for (index, span) in lane.iter().enumerate() {
                let is_active = matches!(span.state, LaneState::Candidate | LaneState::Leader);
                let state = if is_active { LaneState::Up } else { span.state };
                let make_fault: Option<MakeFault> = match (previous, state) {
                    (LaneState::Up | LaneState::Paused, LaneState::Down) => Some(Fault::Crash),
                    (LaneState::Down, LaneState::Up) => Some(Fault::Restart),
                    (LaneState::Up, LaneState::Paused) => Some(Fault::Pause),
                    (LaneState::Paused, LaneState::Up) => Some(|target| Fault::Resume(target, ResumeOrder::Random)),
                    _ => None,
                };
                // A member that is down stays down when it is also reported as unresponsive.
                if (previous, state) != (LaneState::Down, LaneState::Paused) {
                    previous = state;
                }
                faults.extend(make_fault.map(|make_fault| (span.at, Some(member), make_fault)));
                if span.state == LaneState::Leader {
                    let until = lane.get(index + 1).map_or(self.length, |next| next.at);
                    leader_spans.push(LeaderSpan { from: span.at, until, leader: member });
                }
            }
        }
        let disruptions: BTreeSet<(Micros, usize)> = self.disruptions(&leader_spans).collect();
        faults.extend(disruptions.iter().map(|&(at, rival)| (at, Some(rival), Fault::TimeoutNow as MakeFault)));
        for isolation in self.inferred_partitions(&disruptions) {
            // The isolation explains any other fault inferred for that member meanwhile.
            faults.retain(|&(at, member, _)| !isolation.covers(member, at));
            faults.push((isolation.from, isolation.member, Fault::Isolate));
            faults.extend(isolation.until.map(|until| (until, isolation.member, Fault::Rejoin as MakeFault)));
        }
        faults.retain(|&(at, member, _)| at >= since && member.is_none_or(|member| member < member_count));
        faults.sort_by_key(|(at, ..)| *at);
        faults.truncate(MAX_FAULTS);
        leader_spans.sort_by_key(|span| span.from);
        let mut schedule = self.schedule_faults(&faults, &leader_spans);
        // Faults from before the first line are placed at time 0. Only the summary counts the leaderless time before.
        if faults.first().is_some_and(|(at, ..)| *at == 0) {
            let reported = self.leaderless_ms.saturating_mul(1000);
            schedule.leaderless +=
                reported.saturating_sub(leaderless_and_quiet(&leader_spans, 0, self.length).0).min(MAX_SCHEDULE_LENGTH);
        }
        schedule
    }

    /// The (time, candidate) of each election that deposed a live leader. These are replayed as forced timeouts.
    fn disruptions(&self, leader_spans: &[LeaderSpan]) -> impl Iterator<Item = (Micros, usize)> {
        let ends: BTreeSet<(usize, Micros)> = leader_spans.iter().map(|span| (span.leader, span.until)).collect();
        self.events.iter().filter_map(move |event| {
            let rival = self.events.get(event.cause?)?;
            let ends_tenure = ends.contains(&(event.node, event.at));
            let is_rival = rival.kind == ObservedKind::BecameCandidate { pre_vote: false } && rival.node != event.node;
            (ends_tenure && is_rival).then_some((event.at, rival.node))
        })
    }

    fn schedule_faults(&self, faults: &[(Micros, Option<usize>, MakeFault)], spans: &[LeaderSpan]) -> FaultSchedule {
        let mut schedule = FaultSchedule::default();
        for (index, &(at, member, make_fault)) in faults.iter().enumerate() {
            let leader = spans.iter().rev().find(|span| span.from <= at && at <= span.until).map(|span| span.leader);
            schedule.faults.push(InferredFault { at: schedule.length, member, make_fault, leader });
            let next = faults.get(index + 1).map_or(self.length, |next| next.0);
            let (leaderless, quiet) = leaderless_and_quiet(spans, at, next);
            let remaining = MAX_SCHEDULE_LENGTH - schedule.length;
            schedule.leaderless += leaderless.min(remaining);
            schedule.length += (next - at - quiet + quiet.min(MAX_QUIET)).min(remaining);
            if schedule.length == MAX_SCHEDULE_LENGTH {
                break;
            }
        }
        schedule
    }
}

/// Returns two durations for `from..until`: the total time without a leader, and the length of the final stretch in
/// which there was always a leader (0 if there is none at `until`).
fn leaderless_and_quiet(leader_spans: &[LeaderSpan], from: Micros, until: Micros) -> (Micros, Micros) {
    let (mut leaderless, mut covered, mut since) = (0, from, from);
    for span in leader_spans.iter().filter(|span| span.until > from && span.from < until) {
        if span.from > covered {
            leaderless += span.from - covered;
            since = span.from;
        }
        covered = covered.max(span.until);
    }
    if covered < until { (leaderless + until - covered, 0) } else { (leaderless, until - since) }
}
