//! Zab's Fast Leader Election, discovery and synchronization, with ZooKeeper's names (docs/protocols/zab.md).

use crate::pseudocode::condition::Condition::*;
use crate::pseudocode::listing::{Line, Listing, line};
use crate::pseudocode::step::{State, Step, list};
use conclave_engine::sim::{DisplayValue, ProcessId, Value};

pub(super) static LISTING: Listing = Listing { algorithm: "zab", lines: LINES };

const LINES: &[Line] = &[
    line("on entering LOOKING:").when(&[Rule("Z-2")]).or(&[Became("looking")]),
    line("  round += 1; send vote (currentEpoch, lastZxid, myid)").rules("Z-2").begins_election().shows(own_vote),
    line("on a LOOKING peer's vote (epoch, zxid, sid):").when(&[Received("looking_vote")]),
    line("  if its round is older or I am done: send my vote")
        .rules("Z-8")
        .when(&[Rule("Z-8")])
        .routine()
        .shows(|s| Some(format!("tell {} that I vote for {}", s.sender()?, s.before.process("vote")?))),
    line("  if its round is newer: join that round")
        .rules("Z-3")
        .when(&[If(joined_round)])
        .shows(|s| Some(format!("round {} > {}", s.field("round")?, s.before.number("round")?))),
    line("    and go back to my initial vote").rules("Z-3").switch("keep_old_vote").when(&[If(joined_round)]),
    line("  adopt and send the vote if it beats mine")
        .rules("Z-1 Z-3")
        .when(&[If(compared_votes)])
        .routine_unless(|s| received_vote(s) != vote_of(s.before) || joined_round(s))
        .shows(compare_votes),
    line("    compare epoch and zxid before sid")
        .rules("Z-1")
        .switch("server_id_only")
        .when(&[If(compared_votes)])
        .routine(),
    line("    compare epoch before zxid")
        .rules("Z-1")
        .switch("zxid_before_epoch")
        .when(&[If(compared_votes), If(|s| !s.is_disabled("server_id_only"))])
        .routine(),
    line("once a quorum votes as I do:"),
    line("  wait finalizeWait for a better vote")
        .rules("Z-4 Z-10")
        .switch("no_finalize_wait")
        .when(&[If(is_finalizing), Rule("Z-4 Z-10")])
        .routine_unless(|s| s.reason().is_none())
        .shows(quorum_of_votes),
    line("  enter LEADING if sid is myid, else FOLLOWING").rules("Z-4").when(&[Note("settled")]).shows(settle),
    line("on a FOLLOWING or LEADING peer's vote:").when(&[Received("following_vote leading_vote")]),
    line("  match these votes by sid and epoch only")
        .rules("Z-5 Z-7")
        .switch("settled_by_every_field")
        .when(&[Reason("no_settled_quorum_yet")])
        .or(&[Note("settled")])
        .routine()
        .shows(|s| Some(format!("{} says that N{} leads", s.sender()?, s.field("leader")?))),
    line("  if a quorum matches: adopt that vote")
        .rules("Z-5 Z-6")
        .when(&[Note("settled")])
        .shows(|s| Some(format!("a quorum has elected N{}", s.field("leader")?))),
    line("    but only if that leader says LEADING")
        .rules("Z-6")
        .switch("no_leader_check")
        .when(&[Note("settled"), Not(&Became("leading"))]),
    line("    or if it is me, elected in my current round")
        .rules("Z-6")
        .switch("no_round_check")
        .when(&[Became("leading")]),
    line("while FOLLOWING:"),
    line("  send FOLLOWERINFO(acceptedEpoch); retry if refused")
        .rules("Z-11")
        .when(&[Sent("follower_info")])
        .or(&[Reason("leader_not_leading_yet")])
        .routine(),
    line("  on LEADERINFO(e): ack it, unless e < acceptedEpoch")
        .rules("Z-13")
        .when(&[Received("leader_info"), Not(&Reason("connection_closed_before"))])
        .routine_unless(|s| s.reason().is_some())
        .shows(check_epoch),
    line("  on TRUNC: drop what the leader doesn't have")
        .rules("Z-16")
        .switch("no_truncation")
        .when(&[Note("truncated")])
        .shows(|s| s.note("truncated").map(|[count, ..]| format!("transactions dropped: {count}"))),
    line("  on NEWLEADER: save the history before the epoch")
        .rules("Z-18")
        .switch("epoch_before_history")
        .when(&[Rule("Z-18")])
        .routine()
        .shows(|s| Some(format!("currentEpoch ← {}", s.field("epoch")?))),
    line("  if I lose the leader: enter LOOKING")
        .rules("Z-11 Z-23")
        .when(&[Note("lost_leader")])
        .shows(|s| s.note("lost_leader").map(|[leader, ..]| format!("lost N{leader}"))),
    line("while LEADING:"),
    line("  wait for FOLLOWERINFO from a quorum")
        .rules("Z-12")
        .switch("epoch_alone")
        .when(&[Received("follower_info"), Not(&Reason("not_leading"))])
        .routine_unless(|s| !is_serving(s.before))
        .shows(|s| Some(format!("connected: {}", list(s.after.processes("connected"))))),
    line("  e ← highest acceptedEpoch + 1; send LEADERINFO(e)")
        .rules("Z-12")
        .when(&[Note("epoch_proposed")])
        .shows(|s| s.note("epoch_proposed").map(|[epoch, ..]| format!("e ← {epoch}"))),
    line("    every server writes its epochs to disk")
        .rules("Z-12")
        .switch("epochs_not_durable")
        .when(&[Note("epoch_proposed")]),
    line("  on ACKEPOCH: drop a follower that is ahead of me")
        .rules("Z-14")
        .switch("never_yields")
        .when(&[Reason("a_follower_is_ahead")])
        .shows(|s| Some(format!("{} has a newer history", s.sender()?))),
    line("  once a quorum has acked: sync by DIFF, TRUNC or SNAP")
        .rules("Z-15 Z-16")
        .when(&[Rule("Z-15 Z-16"), If(|s| s.after.role().label_id == "leading")])
        .routine_unless(|s| !is_serving(s.before))
        .shows(|s| s.after.text("sync_by").filter(|modes| !modes.is_empty()).map(str::to_owned)),
    line("  wait for a quorum to ack NEWLEADER")
        .rules("Z-19")
        .switch("serve_before_quorum")
        .when(&[Received("ack"), Rule("Z-19")])
        .routine_unless(|s| !is_serving(s.before))
        .shows(|s| Some(format!("in sync: {}", s.after.tally(&[])?))),
    line("  send UPTODATE; start serving")
        .rules("Z-19")
        .when(&[Note("established")])
        .shows(|s| s.note("established").map(|[epoch, ..]| format!("{} leads epoch {epoch}", s.me))),
    line("  if that takes over initLimit: enter LOOKING").rules("Z-12 Z-19").when(&[Reason("no_quorum_in_time")]),
    line("  every tick: without a quorum, enter LOOKING")
        .rules("Z-23")
        .switch("zombie_leader")
        .when(&[Timer("tick"), Rule("Z-23")])
        .or(&[Reason("too_few_followers_in_sync")])
        .routine_unless(|s| s.reason().is_some())
        .shows(|s| Some(if s.reason().is_some() { "quorum lost" } else { "a quorum is connected" }.into())),
];

/// The fields of a vote. The zxid is formatted as `(epoch,counter)`.
#[derive(PartialEq, Eq)]
struct Vote {
    epoch: u64,
    zxid: String,
    sid: u64,
}

fn vote_of(state: &State) -> Option<Vote> {
    let sid = state.process("vote").map_or(0, ProcessId::number).into();
    Some(Vote { epoch: state.number("vote_epoch")?, zxid: state.text("vote_zxid")?.into(), sid })
}

fn received_vote(s: &Step<'_>) -> Option<Vote> {
    let zxid = format!("({},{})", s.field("zxid_epoch")?, s.field("zxid_counter")?);
    Some(Vote { epoch: s.field("epoch")?, zxid, sid: s.field("leader")? })
}

fn is_serving(state: &State) -> bool {
    state.role().token.is_some()
}

fn is_finalizing(s: &Step<'_>) -> bool {
    s.after.value("settling") == Some(&DisplayValue::Bool(true))
}

/// Whether a LOOKING server compared the received vote with its own and counted it.
fn compared_votes(s: &Step<'_>) -> bool {
    // A server that wins in this very step goes on to wait for followers.
    s.before.role().label_id == "looking"
        && s.reason().is_none_or(|reason| reason == "too_few_followers_yet")
        && !Rule("Z-25").holds(s)
}

fn joined_round(s: &Step<'_>) -> bool {
    compared_votes(s) && s.field("round") > s.before.number("round")
}

fn own_vote(s: &Step<'_>) -> Option<String> {
    let Vote { epoch, zxid, sid } = vote_of(s.after).filter(|vote| vote.sid > 0)?;
    Some(format!("round {}: epoch {epoch}, zxid {zxid}, sid {sid}", s.after.number("round")?))
}

/// Formats how the received vote compares with the server's own, field by field (such as epoch, zxid and server ID) up
/// to the first that differs.
fn compare_votes(s: &Step<'_>) -> Option<String> {
    let is_reset = joined_round(s) && !s.is_disabled("keep_old_vote");
    let (theirs, mine) = (received_vote(s)?, vote_of(if is_reset { s.at_election_start? } else { s.before })?);
    if theirs == mine {
        return Some(format!("{} also votes for N{}", s.sender()?, mine.sid));
    }
    let is_adopted = vote_of(s.after)? != mine;
    if s.setting("weighted").is_some_and(|weighted| matches!(weighted, Value::Count(n) if n > 0 && theirs.sid > n)) {
        return Some(format!("N{} has no voting weight: keep my vote", theirs.sid));
    }
    let epoch = ("epoch", theirs.epoch.to_string(), mine.epoch.to_string());
    let sid = ("sid", theirs.sid.to_string(), mine.sid.to_string());
    let zxid = ("zxid", theirs.zxid, mine.zxid);
    let fields = match (s.is_disabled("server_id_only"), s.is_disabled("zxid_before_epoch")) {
        (true, _) => vec![sid],
        (false, true) => vec![zxid, epoch, sid],
        (false, false) => vec![epoch, zxid, sid],
    };
    let mut comparisons = Vec::new();
    for (name, theirs, mine) in fields {
        let operator = if theirs == mine {
            '='
        } else if is_adopted {
            '>'
        } else {
            '<'
        };
        comparisons.push(format!("{name} {theirs} {operator} {mine}"));
        if theirs != mine {
            break;
        }
    }
    let verdict = if is_adopted { format!("adopt N{}", theirs.sid) } else { format!("keep N{}", mine.sid) };
    Some(format!("{}: {verdict}", comparisons.join(", ")))
}

fn quorum_of_votes(s: &Step<'_>) -> Option<String> {
    match s.reason() {
        Some(_) => Some(format!("{}'s vote isn't better: keep waiting", s.sender()?)),
        None => Some(format!("{} has votes from {}", s.after.process("vote")?, s.after.tally(&[])?)),
    }
}

fn settle(s: &Step<'_>) -> Option<String> {
    let ([sid, ..], myid) = (s.note("settled")?, s.me.number());
    Some(match s.after.role().label_id {
        "leading" => format!("sid {sid} = myid {myid}: LEADING"),
        _ => format!("sid {sid} ≠ myid {myid}: FOLLOWING"),
    })
}

fn check_epoch(s: &Step<'_>) -> Option<String> {
    let epoch = s.field("epoch")?;
    // The inspector shows the accepted epoch as it is on disk.
    let is_persisted = !s.is_disabled("epochs_not_durable");
    let accepted = s.durable_before().filter(|_| is_persisted)?.number("accepted_epoch")?;
    match s.reason() {
        Some(_) => (epoch < accepted).then(|| format!("e {epoch} < acceptedEpoch {accepted}: reject")),
        None => Some(format!("e {epoch} ≥ acceptedEpoch {accepted}: ack")),
    }
}
