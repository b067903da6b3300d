//! Multi-Paxos, with the terms of Paxos Made Simple (docs/protocols/paxos.md). A ballot is written as round·proposer.

use crate::pseudocode::condition::Condition::*;
use crate::pseudocode::listing::{Line, Listing, line};
use crate::pseudocode::step::{State, Step};
use conclave_engine::protocols::paxos::Mode;
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::{DisplayValue, Value};

pub(super) static LISTING: Listing = Listing { algorithm: "paxos", lines: LINES };

const LINES: &[Line] = &[
    line("on leader timeout, or to retry:"),
    line("  if probing is on: first ask who has a leader")
        .rules("P-12 P-16")
        .when(&[Rule("P-16")])
        .routine_unless(|s| s.before.role().label_id != s.after.role().label_id),
    line("  if I granted a lease that still runs: wait")
        .rules("P-12 P-13")
        .when(&[Reason("lease_granted"), Not(&Received("prepare"))]),
    line("  n ← a ballot above any that I used or saw")
        .rules("P-1 P-7 P-8 P-12")
        .when(&[If(started_round)])
        .begins_election()
        .shows(|s| Some(format!("n ← {}", ballot(s.after, "ballot")?))),
    line("    make n unique with my ID").rules("P-1").switch("ballots_shared").when(&[If(started_round)]),
    line("    write n to disk").rules("P-1").switch("ballots_forgotten").when(&[If(started_round)]),
    line("  send Prepare(n) to all acceptors").rules("P-1 P-8").when(&[If(started_round)]),
    line("on Prepare(n), phase 1:").when(&[Received("prepare")]),
    line("  if I granted another node a lease: send Nack")
        .rules("P-13")
        .when(&[Reason("lease_granted")])
        .shows(|s| Some(format!("{} holds my lease: reject {}", s.before.process("granted")?, s.sender()?))),
    line("  if n < promised: send Nack").rules("P-2").when(&[Reason("promised_a_higher_ballot")]).shows(too_low),
    line("  promised ← n; send Promise(n, accepted values)")
        .rules("P-2")
        .when(&[NoReason])
        .begins_election()
        .shows(|s| Some(format!("{}: promise", high_enough(s)?))),
    line("    include slots that I know to be chosen").rules("P-8").switch("reported_from_own_end").when(&[NoReason]),
    line("on Promise(n, accepted values):").when(&[Received("promise")]).or(&[If(won_phase_one)]),
    line("  if n is my current ballot: count it")
        .rules("P-3")
        .routine_unless(|s| s.reason().is_none() || won_phase_one(s))
        .shows(count_promise),
    line("  once a majority has promised: lead phase 2")
        .rules("P-3 P-9")
        .when(&[If(won_phase_one)])
        .shows(|s| Some(format!("{} won ballot {}", s.me, ballot(s.after, "ballot")?))),
    line("    propose the reported values again")
        .rules("P-3 P-9")
        .switch("nothing_adopted")
        .when(&[Note("adopted")])
        .shows(|s| slots(s, "adopted")),
    line("    per slot, pick the one with the highest ballot")
        .rules("P-3")
        .switch("lowest_adopted")
        .when(&[Note("adopted")]),
    line("    fill the gaps between them with no-ops")
        .rules("P-9")
        .switch("holes_left")
        .when(&[Note("hole_filled")])
        .shows(|s| slots(s, "hole_filled")),
    line("on Accept(n, slot, v), phase 2:").when(&[Received("accept")]),
    line("  if n < promised: send Nack")
        .rules("P-4")
        .switch("any_ballot_accepted")
        .when(&[Reason("promised_a_higher_ballot")])
        .shows(too_low),
    line("  accept v; send Accepted(n, slot, v)")
        .rules("P-4")
        .when(&[Not(&Reason("promised_a_higher_ballot"))])
        .routine_unless(is_single_decree)
        .shows(accept),
    line("on Accepted(n, slot, v):").when(&[Received("accepted")]).or(&[Note("chosen")]),
    line("  count only acceptances of the same ballot").rules("P-5").switch("counted_by_value").routine(),
    line("  once a majority has accepted: v is chosen")
        .rules("P-5")
        .when(&[Note("chosen")])
        .routine_unless(is_single_decree)
        .shows(|s| s.note("chosen").map(|[slot, round, _]| format!("slot {slot} is chosen in round {round}"))),
    line("on Heartbeat(n):").when(&[Received("heartbeat")]),
    line("  if n < promised: send Nack").rules("P-11").when(&[Reason("promised_a_higher_ballot")]).shows(too_low),
    line("  follow the sender; reset the leader timeout")
        .rules("P-12")
        .when(&[NoReason])
        .routine()
        .shows(|s| Some(format!("{}: follow {}", high_enough(s)?, s.sender()?))),
    line("as proposer or leader:"),
    line("  send heartbeats and Accept(n, slot, v)")
        .rules("P-10")
        .when(&[Rule("P-10"), Sent("heartbeat accept")])
        .or(&[Rule("P-3"), Sent("accept")])
        .routine()
        .shows(|s| Some(format!("leading with ballot {}", ballot(s.after, "ballot")?))),
    line("  count my lease from when I sent the heartbeat")
        .rules("P-13")
        .switch("lease_from_receipt")
        .when(&[Received("heartbeat_reply"), NoReason, If(holds_own_lease)])
        .routine(),
    line("  on a higher ballot or without a majority: give up")
        .rules("P-11 P-13 P-14 P-15")
        .when(&[If(gave_up)])
        .shows(why_gave_up),
    line("  wait a random time before retrying")
        .rules("P-7")
        .switch("no_back_off")
        .when(&[Rule("P-7"), Not(&If(started_round))]),
    line("on restart:").when(&[Started, If(|s| s.sim.now() > 0)]),
    line("  read promised from disk")
        .rules("P-2")
        .switch("promises_forgotten")
        .shows(|s| Some(format!("promised ← {}", ballot(s.after, "promised")?))),
    line("  read the accepted values from disk").rules("P-2").switch("accepted_forgotten"),
    line("  with leases on, promise nothing for one lease")
        .rules("P-13")
        .switch("lease_forgotten")
        .when(&[If(|s| s.setting("leases") == Some(Value::Bool(true)) && ballot(s.after, "promised").is_some())]),
];

fn ballot(state: &State, row: &str) -> Option<Term> {
    match state.value(row)? {
        DisplayValue::Term(ballot) => Some(*ballot),
        _ => None,
    }
}

/// Reads a ballot from the message that step `s` received. `round` and `proposer` name the message fields that hold its
/// two parts.
fn received_ballot(s: &Step<'_>, [round, proposer]: [&str; 2]) -> Option<Term> {
    Some(Term { number: s.field(round)?, node: s.field(proposer)? as u8 })
}

const BALLOT: [&str; 2] = ["ballot", "by"];

fn is_single_decree(s: &Step<'_>) -> bool {
    s.setting("mode") == Some(Value::Choice(Mode::SingleDecree as u8))
}

fn holds_own_lease(s: &Step<'_>) -> bool {
    s.after.process("granted") == Some(s.me)
}

fn started_round(s: &Step<'_>) -> bool {
    ballot(s.after, "ballot").is_some_and(|new| Some(new) != ballot(s.before, "ballot"))
}

fn won_phase_one(s: &Step<'_>) -> bool {
    Became("leader accepting").holds(s)
}

fn gave_up(s: &Step<'_>) -> bool {
    let has_finished = is_single_decree(s) && s.note("chosen").is_some();
    !has_finished && ballot(s.before, "ballot").is_some_and(|old| Some(old) != ballot(s.after, "ballot"))
}

fn too_low(s: &Step<'_>) -> Option<String> {
    let (n, promised) = (received_ballot(s, BALLOT)?, ballot(s.before, "promised")?);
    // An equal ballot is rejected only if it isn't the sender's own.
    Some(format!("n {n} {} promised {promised}: reject", if n == promised { '=' } else { '<' }))
}

fn high_enough(s: &Step<'_>) -> Option<String> {
    let n = received_ballot(s, BALLOT)?;
    Some(match ballot(s.before, "promised") {
        Some(promised) => format!("n {n} {} promised {promised}", if n == promised { '=' } else { '>' }),
        None => format!("n {n}, nothing promised yet"),
    })
}

fn accept(s: &Step<'_>) -> Option<String> {
    let verdict = format!("accept slot {}", s.field("slot")?);
    if s.is_disabled("any_ballot_accepted") { Some(verdict) } else { Some(format!("{}: {verdict}", high_enough(s)?)) }
}

fn count_promise(s: &Step<'_>) -> Option<String> {
    if s.reason().is_some() && !won_phase_one(s) {
        return Some(format!("late or repeated Promise from {}: ignore", s.sender()?));
    }
    Some(format!("promises from {}", s.before.tally(&[s.sender().unwrap_or(s.me)])?))
}

/// Formats the Paxos log slots named in the step's protocol events with the ID `note`, such as `slot 3` or `2 slots
/// from slot 3 on`.
fn slots(s: &Step<'_>, note: &str) -> Option<String> {
    let slots: Vec<u64> = s.notes().filter(|(id, _)| *id == note).map(|(_, [slot, ..])| slot).collect();
    Some(match slots[..] {
        [slot] => format!("slot {slot}"),
        _ => format!("{} slots from slot {} on", slots.len(), slots.first()?),
    })
}

fn why_gave_up(s: &Step<'_>) -> Option<String> {
    let own = ballot(s.before, "ballot")?;
    let seen = received_ballot(s, ["promised", "promised_by"]).or(received_ballot(s, BALLOT));
    match seen.filter(|&seen| seen > own) {
        Some(seen) => Some(format!("ballot {seen} > mine {own}: give up")),
        None => s.timer().map(|_| format!("no majority answered ballot {own} in time")),
    }
}
