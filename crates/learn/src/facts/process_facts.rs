//! Facts about a single process, and the names (`N3`, `leader`) that refer to processes.

use super::{Fact, floor_to_ms, list, nodes, number, process, status_ids, term, text};
use conclave_engine::scenarios::parse_process;
use conclave_engine::sim::{DisplayValue, Inspection, ProcessId, Simulation, Target, VoterStatus};
use conclave_text::format_duration;

/// Resolves a name such as `N3`, `leader`, `winner` (the last node elected), `target` (of the last action) or `target2`
/// (of the second action). Returns `Some(None)` if no process has that role now.
pub fn resolve_name(sim: &dyn Simulation, name: &str) -> Option<Option<ProcessId>> {
    let nth = |prefix: &str| name.strip_prefix(prefix)?.parse::<usize>().ok()?.checked_sub(1);
    let resolved = match name {
        "leader" => sim.leader(),
        "old_leader" => sim.resolve(Target::OldLeader),
        "candidate" => sim.resolve(Target::Candidate),
        "follower" => sim.resolve(Target::Follower),
        "followed" => sim.resolve(Target::MostFollowed),
        "winner" => sim.facts().last_elected(),
        "target" => sim.history().actions.iter().rev().find_map(|action| action.target),
        "highest" => sim.labels().ids.highest(nodes(sim).filter(|&node| !sim.node(node).is_down())),
        "impatient" => next_to_time_out(sim),
        _ if let Some(index) = nth("winner") => sim.facts().tenures().get(index).map(|tenure| tenure.process),
        _ if let Some(index) = nth("target") => sim.history().actions.get(index).and_then(|action| action.target),
        _ => Some(parse_process(name)?).filter(|&process| sim.topology().contains(process)),
    };
    Some(resolved)
}

/// The running node whose timer expires first.
fn next_to_time_out(sim: &dyn Simulation) -> Option<ProcessId> {
    let running = nodes(sim).filter(|&node| sim.node(node).is_up());
    let deadlines = running.filter_map(|node| sim.inspect(node).timer_progress.map(|timer| (timer.due_at, node)));
    deadlines.filter(|&(due, _)| due >= sim.now()).min().map(|(_, node)| node)
}

pub(super) fn process_fact(sim: &dyn Simulation, name: &str, key: &str) -> Option<Fact> {
    let resolved = resolve_name(sim, name)?;
    if key.is_empty() {
        return Some(process(resolved));
    }
    let Some(target) = resolved else { return Some(Fact::Empty) };
    if target == ProcessId::Store {
        return None;
    }
    let inspection = sim.inspect_in_full(target);
    let is_alive = !sim.node(target).is_down();
    match key {
        "status" => text(status_ids::status_id(sim.node(target).status()).into()),
        "role" if !is_alive => text("down".into()),
        "role" => text(status_ids::role_id(inspection.role_state.role).into()),
        "title" => text(inspection.role_state.label_id.into()),
        "follows" => Some(process(inspection.role_state.leader.filter(|_| is_alive))),
        "reign" => term(inspection.role_state.term),
        "token" => term(inspection.role_state.token),
        "votes" => number(count_votes(&inspection, VoterStatus::Counted)),
        "refusals" => number(count_votes(&inspection, VoterStatus::Rejected)),
        "needed" => Some(inspection.quorum.as_ref().map_or(Fact::Empty, |tally| Fact::Number(u64::from(tally.needed)))),
        "voted_for" => Some(process(inspection.vote.filter(|vote| vote.binding).map(|vote| vote.candidate))),
        "patience" => Some(match inspection.timer_progress {
            Some(timer) => Fact::Text(format_duration(floor_to_ms(timer.due_at.saturating_sub(sim.now())))),
            None => Fact::Empty,
        }),
        "has_lost_writes" => {
            number(sim.replication()?.databases.get(sim.topology().slot(target))?.has_lost_writes.into())
        }
        "drift" => text(sim.node(target).clock_drift_ppm().to_string()),
        "strip" => text(inspection.log.iter().map(|cell| cell.number.to_string()).collect::<Vec<_>>().join(" ")),
        "strip.length" => number(inspection.log_start.saturating_sub(1) + inspection.log.len() as u64),
        "zombie" => text(format_duration(floor_to_ms(sim.facts().stale_time_of(target)))),
        _ => row_fact(&inspection, key),
    }
}

fn count_votes(inspection: &Inspection, state: VoterStatus) -> u64 {
    inspection.quorum.as_ref().map_or(0, |tally| tally.voters.iter().filter(|(_, vote)| *vote == state).count() as u64)
}

/// Looks up `key` among the state fields that the inspector shows for a process. List values also support `.length` and
/// `.last`, as in `log.last`.
fn row_fact(inspection: &Inspection, key: &str) -> Option<Fact> {
    let (id, suffix) = key.split_once('.').unwrap_or((key, ""));
    let row_value = &inspection.rows.iter().chain(&inspection.card).find(|row| row.id == id)?.value;
    match (row_value, suffix) {
        (DisplayValue::Number(value), "") => number(*value),
        (DisplayValue::Numbers(values) | DisplayValue::PerNode(values), "") => {
            text(values.iter().map(u64::to_string).collect::<Vec<_>>().join(" "))
        }
        (DisplayValue::Numbers(values) | DisplayValue::PerNode(values), "length") => number(values.len() as u64),
        (DisplayValue::Numbers(values) | DisplayValue::PerNode(values), "last") => {
            Some(values.last().map_or(Fact::Empty, |&last| Fact::Number(last)))
        }
        (DisplayValue::Process(target), "") => Some(process(Some(*target))),
        (DisplayValue::Processes(processes), "") => list(processes.iter().copied()),
        (DisplayValue::Processes(processes), "length") => number(processes.len() as u64),
        (DisplayValue::Term(value), "") => term(Some(*value)),
        (DisplayValue::Bool(on), "") => text(if *on { "yes" } else { "no" }.into()),
        (DisplayValue::CatalogId(id), "") => text((*id).into()),
        (DisplayValue::Text(value), "") => text(value.clone()),
        (DisplayValue::Empty, _) => Some(Fact::Empty),
        _ => None,
    }
}
