//! Multi-Paxos, with the terms of Paxos Made Simple (docs/protocols/paxos.md). A ballot is written as round·proposer.

use crate::pseudocode::condition::Condition::*;
use crate::pseudocode::listing::{Line, Listing, line};
use crate::pseudocode::requirement::Requirement::{self, *};
use crate::pseudocode::step::{State, Step, from_note};
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::{DisplayValue, Note, NoteKind};

pub(super) static LISTING: Listing = Listing { algorithm: "paxos", lines: LINES };

const SINGLE: Requirement = Is("mode", "single");
const MULTI: Requirement = Is("mode", "multi");
const LEASES: Requirement = AllOf(&[MULTI, On("leases")]);

const LINES: &[Line] = &[
    line("on leader timeout, or to retry:").wordings(&[(SINGLE, "on a client's value, or to retry:")]),
    line("  probe all nodes; go on, after a random delay, only if a majority reports no live leader")
        .requires(On("election"))
        .rules("P-12 P-16")
        .when(&[Rule("P-16")])
        .routine_unless(|s| s.before.role().label_id != s.after.role().label_id),
    line("  if I granted another node a lease that still runs: retry later")
        .requires(LEASES)
        .rules("P-12 P-13")
        .when(&[Reason("lease_granted"), Not(&Received("prepare"))]),
    line("  n ← a ballot above any that I used or saw")
        .rules("P-1 P-7 P-8 P-12")
        .when(&[If(started_round)])
        .begins_election()
        .shows(|s| Some(format!("n ← {}", ballot(s.after, "ballot")?))),
    line("    make n unique with my ID").rules("P-1").switch("ballots_shared").when(&[If(started_round)]),
    line("    write n to disk before sending it, so that I use only higher ballots after a restart").rules("P-1").switch("ballots_forgotten").when(&[If(started_round)]),
    line("  send Prepare(n, first slot not known to be chosen) to all acceptors, including me")
        .wordings(&[(SINGLE, "send Prepare(n) to all acceptors, including me")])
        .rules("P-1 P-8")
        .when(&[If(started_round)]),
    line("on Prepare(n, first), phase 1:")
        .wordings(&[(SINGLE, "on Prepare(n), phase 1:")])
        .when(&[Received("prepare")]),
    line("  if I granted any node but the sender a lease that still runs: reject with Nack")
        .requires(LEASES)
        .rules("P-13")
        .when(&[Reason("lease_granted")])
        .shows(|s| Some(format!("{} holds my lease: reject {}", s.before.process("granted")?, s.sender()?))),
    line("  if n < promised: reject with Nack(promised)").rules("P-2").when(&[Reason("promised_a_higher_ballot")]).shows(too_low),
    line("  otherwise: promised ← n; write it to disk; then send Promise(n, accepted)")
        .rules("P-2")
        .when(&[NoReason])
        .begins_election()
        .shows(|s| Some(format!("{}: promise", high_enough(s)?))),
    line("    report every slot from first on, even those that I know to be chosen")
        .requires(MULTI)
        .rules("P-8")
        .clause_switch("reported_from_own_end", "even those that I know to be chosen")
        .when(&[NoReason]),
    line("on Promise(n, accepted):").when(&[Received("promise")]).or(&[If(won_phase_one)]),
    line("  if I am in phase 1 of ballot n: count the sender, once")
        .rules("P-3")
        .routine_unless(|s| s.reason().is_none() || won_phase_one(s))
        .shows(count_promise),
    line("  once a majority has promised n: become leader; start phase 2")
        .wordings(&[(SINGLE, "once a majority has promised n: start phase 2")])
        .rules("P-3 P-9")
        .when(&[If(won_phase_one)])
        .shows(|s| Some(format!("{} won ballot {}", s.me, ballot(s.after, "ballot")?))),
    line("    in each slot with reported values, propose one of them")
        .wordings(&[(SINGLE, "if any values were reported, propose one of them")])
        .rules("P-3 P-9")
        .switch("nothing_adopted")
        .when(&[Noted(&[NoteKind::Adopted])])
        .shows(|s| slots(s, NoteKind::Adopted)),
    line("      pick the one with the highest ballot").rules("P-3").switch("lowest_adopted").when(&[Noted(&[NoteKind::Adopted])]),
    line("    propose no-ops in the remaining slots from first up to the last reported one")
        .requires(MULTI)
        .rules("P-9")
        .switch("holes_left")
        .when(&[Noted(&[NoteKind::GapFilled])])
        .shows(|s| slots(s, NoteKind::GapFilled)),
    line("    propose my own values in consecutive slots, starting after the last reported or chosen one")
        .wordings(&[(SINGLE, "if none was reported, propose my own value")])
        .rules("P-3 P-9")
        .when(&[If(won_phase_one), If(|s| !is_single_decree(s) || !s.has_note(NoteKind::Adopted))]),
    line("on Accept(n, slot, v), phase 2:")
        .wordings(&[(SINGLE, "on Accept(n, v), phase 2:")])
        .when(&[Received("accept")]),
    line("  if n < promised: reject with Nack(promised)")
        .rules("P-4")
        .switch("any_ballot_accepted")
        .when(&[Reason("promised_a_higher_ballot")])
        .shows(too_low),
    line("  otherwise: promised ← n; accepted[slot] ← (n, v); write both to disk; then send Accepted(n, slot, v)")
        .wordings(&[(
            SINGLE,
            "otherwise: promised ← n; accepted ← (n, v); write both to disk; then send Accepted(n, v) to all",
        )])
        .rules("P-4")
        .when(&[Not(&Reason("promised_a_higher_ballot"))])
        .routine_unless(is_single_decree)
        .shows(accept),
    line("on Accepted(n, slot, v):")
        .wordings(&[(SINGLE, "on Accepted(n, v):")])
        .when(&[Received("accepted")])
        .or(&[Noted(&[NoteKind::Chosen])]),
    line("  count the sender once for this slot, separately for each ballot")
        .wordings(&[(SINGLE, "count the sender once, separately for each ballot")])
        .rules("P-5")
        .clause_switch("counted_by_value", "separately for each ballot")
        .routine(),
    line("  once that count is a majority: v is chosen")
        .rules("P-5")
        .when(&[Noted(&[NoteKind::Chosen])])
        .routine_unless(is_single_decree)
        .shows(|s| from_note!(s, Note::Chosen { slot, round, .. } => format!("slot {slot} is chosen in round {round}"))),
    line("on Heartbeat(n):").requires(MULTI).when(&[Received("heartbeat")]),
    line("  if n < promised: reject with Nack(promised)")
        .rules("P-11")
        .when(&[Reason("promised_a_higher_ballot")])
        .shows(too_low),
    line("  otherwise: promised ← n; write it to disk; follow the sender; reset the leader timeout; reply")
        .rules("P-12")
        .when(&[NoReason])
        .routine()
        .shows(|s| Some(format!("{}: follow {}", high_enough(s)?, s.sender()?))),
    line("    in the reply, report my first slot not known to be chosen").rules("P-12").when(&[NoReason]).routine(),
    line("    grant the sender a lease, starting now").requires(LEASES).rules("P-13").when(&[NoReason]).routine(),
    line("as proposer of ballot n:"),
    line("  to propose v: send Accept(n, slot, v) to all, including me; never another v for this n and slot")
        .wordings(&[(SINGLE, "to propose v: send Accept(n, v) to all, including me; never another v for this n")])
        .rules("P-3 P-10")
        .when(&[Sent("accept")])
        .routine(),
    line("  as leader: send Heartbeat(n) to all, including me, at a fixed interval")
        .requires(MULTI)
        .rules("P-10")
        .when(&[Rule("P-10"), Sent("heartbeat")])
        .routine()
        .shows(|s| Some(format!("leading with ballot {}", ballot(s.after, "ballot")?))),
    line("  as leader: resend each Accept until its value is chosen; send chosen values to nodes that report lacking them")
        .requires(MULTI)
        .rules("P-10")
        .when(&[Timer("heartbeat"), Sent("accept")])
        .or(&[Sent("chosen")])
        .routine(),
    line("  once a majority replies to the same heartbeat: hold a lease, less a margin for drift, from when I sent it")
        .requires(LEASES)
        .rules("P-13")
        .clause_switch("lease_from_receipt", "from when I sent it")
        .when(&[Received("heartbeat_reply"), NoReason, If(holds_own_lease)])
        .routine(),
    line("  if no majority replied to the previous heartbeat: step down")
        .requires(AllOf(&[MULTI, On("steps_down")]))
        .rules("P-15")
        .when(&[Rule("P-15")])
        .shows(why_gave_up),
    line("  on a higher ballot, or if phase 1 times out: give up n and any lease")
        .wordings(&[
            (SINGLE, "on a higher ballot, or if a phase times out: give up n"),
            (Off("leases"), "on a higher ballot, or if phase 1 times out: give up n"),
        ])
        .rules("P-11 P-13 P-14")
        .when(&[If(gave_up), Not(&Rule("P-15"))])
        .shows(why_gave_up),
    line("    as leader, ignore Nacks while the other acceptors still form a majority")
        .requires(AllOf(&[MULTI, Off("leases"), On("tolerate_nacks")]))
        .rules("P-11")
        .when(&[Received("nack"), Rule("P-11"), Reason("already_promised")])
        .routine(),
    line("  wait a random time before retrying")
        .rules("P-7")
        .switch("no_back_off")
        .when(&[Rule("P-7"), Not(&If(started_round))]),
    line("on restart:").when(&[Started, If(|s| s.sim.now() > 0)]),
    line("  read promised from disk")
        .rules("P-2")
        .switch("promises_forgotten")
        .shows(|s| Some(format!("promised ← {}", ballot(s.after, "promised")?))),
    line("  read accepted from disk").rules("P-2").switch("accepted_forgotten"),
    line("  promise nothing for one lease duration")
        .requires(LEASES)
        .rules("P-13")
        .switch("lease_forgotten")
        .when(&[If(|s| ballot(s.after, "promised").is_some())]),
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
    s.configuration().meets(SINGLE)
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
    let has_finished = is_single_decree(s) && s.has_note(NoteKind::Chosen);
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
    if s.is_disabled("any_ballot_accepted") {
        return Some(verdict);
    }
    let raised = ballot(s.after, "promised").filter(|&promised| Some(promised) != ballot(s.before, "promised"));
    let raised = raised.map(|promised| format!("; promised ← {promised}")).unwrap_or_default();
    Some(format!("{}: {verdict}{raised}", high_enough(s)?))
}

fn count_promise(s: &Step<'_>) -> Option<String> {
    if s.reason().is_some() && !won_phase_one(s) {
        return Some(format!("late or repeated Promise from {}: ignore", s.sender()?));
    }
    Some(format!("promises from {}", s.before.tally(&[s.sender().unwrap_or(s.me)])?))
}

/// Formats the Paxos log slots named in the step's notes of this kind, such as `slot 3` or `2 slots
/// from slot 3 on`.
fn slots(s: &Step<'_>, kind: NoteKind) -> Option<String> {
    let slot = |note| match note {
        Note::Adopted { slot, .. } | Note::GapFilled { slot } if note.kind() == kind => Some(slot),
        _ => None,
    };
    let slots: Vec<u64> = s.notes().filter_map(slot).collect();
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
