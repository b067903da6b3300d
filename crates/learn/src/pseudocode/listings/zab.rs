//! Zab's Fast Leader Election, discovery and synchronization, with ZooKeeper's names (docs/protocols/zab.md).

use crate::pseudocode::condition::Condition::*;
use crate::pseudocode::listing::{Line, Listing, line};
use crate::pseudocode::requirement::Requirement::*;
use crate::pseudocode::step::{State, Step, from_note, list};
use conclave_engine::sim::{DisplayValue, Note, NoteKind, ProcessId, Value};

pub(super) static LISTING: Listing = Listing { algorithm: "zab", lines: LINES };

const LINES: &[Line] = &[
    line("on start, and on entering LOOKING:").when(&[Rule("Z-2")]).or(&[Became("looking")]),
    line("  round += 1; forget all votes; vote ← (currentEpoch, lastZxid, myid)")
        .rules("Z-2")
        .begins_election()
        .shows(own_vote),
    line("  send my vote and round to all, and again after any long silence").rules("Z-2"),
    line("on a LOOKING peer's vote (epoch, zxid, sid):").when(&[Received("looking_vote")]),
    line("  if its round is older, or I am not LOOKING: reply with my vote, and ignore the peer's")
        .rules("Z-8")
        .when(&[Rule("Z-8")])
        .routine()
        .shows(|s| Some(format!("tell {} that I vote for {}", s.sender()?, s.before.process("vote")?))),
    line("  if its round is newer: join that round; forget all votes; send my vote to all")
        .rules("Z-3")
        .when(&[If(joined_round)])
        .shows(|s| Some(format!("round {} > {}", s.field("round")?, s.before.number("round")?))),
    line("    but first go back to my initial vote").rules("Z-3").switch("keep_old_vote").when(&[If(joined_round)]),
    line("  if the peer's vote beats mine: adopt it and send it to all")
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
    line("    a vote for a server without weight never wins")
        .requires(On("weighted"))
        .rules("Z-1")
        .when(&[If(compared_votes), If(|s| s.field("leader").is_some_and(|sid| is_weightless(s, sid)))])
        .routine(),
    line("  record it in place of the peer's earlier vote").rules("Z-3").when(&[If(compared_votes)]).routine(),
    line("once a quorum, counting me, has my vote in my round:"),
    line("  wait finalizeWait; if a better vote arrives, go on with the election")
        .rules("Z-4 Z-10")
        .switch("no_finalize_wait")
        .when(&[If(is_finalizing), Rule("Z-4 Z-10")])
        .routine_unless(|s| s.reason().is_none())
        .shows(quorum_of_votes),
    line("  enter LEADING if sid is myid, else FOLLOWING")
        .rules("Z-4")
        .when(&[Noted(&[NoteKind::VoteSettled])])
        .shows(settle),
    line("while LOOKING, on a FOLLOWING or LEADING peer's vote:").when(&[Received("following_vote leading_vote")]),
    line("  record it, once per peer; match such votes by sid and epoch only")
        .rules("Z-5 Z-7")
        .clause_switch("settled_by_every_field", "by sid and epoch only")
        .when(&[Reason("no_settled_quorum_yet")])
        .or(&[Noted(&[NoteKind::VoteSettled])])
        .routine()
        .shows(|s| Some(format!("{} says that N{} leads", s.sender()?, s.field("leader")?))),
    line("  if a quorum matches: adopt that vote and round; enter FOLLOWING or LEADING")
        .rules("Z-5 Z-6")
        .when(&[Noted(&[NoteKind::VoteSettled])])
        .shows(|s| Some(format!("a quorum has elected N{}", s.field("leader")?))),
    line("    but only if that leader says LEADING")
        .rules("Z-6")
        .switch("no_leader_check")
        .when(&[Noted(&[NoteKind::VoteSettled]), Not(&Became("leading"))]),
    line("    or if it is me, elected in my current round")
        .rules("Z-6")
        .clause_switch("no_round_check", "elected in my current round")
        .when(&[Became("leading")]),
    line("while FOLLOWING, on one ordered connection to the leader:"),
    line("  send FOLLOWERINFO(acceptedEpoch); retry if refused")
        .rules("Z-11")
        .when(&[Sent("follower_info")])
        .or(&[Reason("leader_not_leading_yet")])
        .routine(),
    line("  on LEADERINFO(e):").when(&[Rule("Z-13")]).routine(),
    line("    if e < acceptedEpoch: enter LOOKING")
        .rules("Z-13")
        .when(&[Reason("promised_a_newer_epoch")])
        .shows(|s| compare_epochs(s, '<', "reject")),
    line("    if e = acceptedEpoch: send an ACKEPOCH that doesn't count toward the quorum")
        .rules("Z-13")
        .when(&[If(repeated_epoch_ack)])
        .routine()
        .shows(|s| compare_epochs(s, '=', "already acked")),
    line("    if e > acceptedEpoch: acceptedEpoch ← e; write it to disk; then send ACKEPOCH(currentEpoch, lastZxid)")
        .rules("Z-13")
        .when(&[Rule("Z-13"), NoReason, Not(&If(repeated_epoch_ack))])
        .routine()
        .shows(|s| compare_epochs(s, '>', "ack")),
    line("  on TRUNC: drop what the leader doesn't have")
        .rules("Z-16")
        .switch("no_truncation")
        .when(&[Noted(&[NoteKind::TransactionsTruncated])])
        .shows(
            |s| from_note!(s, Note::TransactionsTruncated { count, .. } => format!("transactions dropped: {count}")),
        ),
    line("  on NEWLEADER(e): write the leader's history to disk; only then write currentEpoch ← e; then ack")
        .rules("Z-18")
        .clause_switch("epoch_before_history", "only then")
        .when(&[Rule("Z-18")])
        .routine()
        .shows(|s| Some(format!("currentEpoch ← {}", s.field("epoch")?))),
    line("  if I lose the leader: enter LOOKING")
        .rules("Z-11 Z-23")
        .when(&[Noted(&[NoteKind::LeaderLost])])
        .shows(|s| from_note!(s, Note::LeaderLost { leader } => format!("lost {leader}"))),
    line("while LEADING:"),
    line("  wait for FOLLOWERINFO from a quorum, counting me")
        .rules("Z-12")
        .switch("epoch_alone")
        .when(&[Received("follower_info"), Not(&Reason("not_leading"))])
        .routine_unless(|s| !is_serving(s.before))
        .shows(|s| Some(format!("connected: {}", list(s.after.processes("connected"))))),
    line("  e ← that quorum's highest acceptedEpoch + 1; acceptedEpoch ← e; send LEADERINFO(e)")
        .rules("Z-12")
        .when(&[Noted(&[NoteKind::EpochProposed])])
        .shows(|s| from_note!(s, Note::EpochProposed { epoch } => format!("e ← {epoch}"))),
    line("    every server writes a new epoch to disk before it sends anything")
        .rules("Z-12")
        .switch("epochs_not_durable")
        .when(&[Noted(&[NoteKind::EpochProposed])]),
    line("  on ACKEPOCH: drop a follower whose (currentEpoch, lastZxid) is ahead of mine")
        .rules("Z-14")
        .switch("never_yields")
        .when(&[Reason("a_follower_is_ahead")])
        .shows(|s| Some(format!("{} has a newer history", s.sender()?))),
    line("  once a quorum with me has newly accepted e: currentEpoch ← e; send DIFF, TRUNC or SNAP; send NEWLEADER(e)")
        .rules("Z-15 Z-16")
        .when(&[Rule("Z-15 Z-16"), If(|s| s.after.role().label_id == "leading")])
        .routine_unless(|s| !is_serving(s.before))
        .shows(|s| s.after.text("sync_by").filter(|modes| !modes.is_empty()).map(str::to_owned)),
    line("  wait for a quorum, counting me, to ack NEWLEADER")
        .rules("Z-19")
        .switch("serve_before_quorum")
        .when(&[Received("ack"), Rule("Z-19")])
        .routine_unless(|s| !is_serving(s.before))
        .shows(|s| Some(format!("in sync: {}", s.after.tally(&[])?))),
    line("  commit my history; send UPTODATE; start serving")
        .rules("Z-19")
        .when(&[Noted(&[NoteKind::EpochEstablished])])
        .shows(|s| from_note!(s, Note::EpochEstablished { epoch, .. } => format!("{} leads epoch {epoch}", s.me))),
    line("  if discovery or synchronization takes over initLimit: enter LOOKING")
        .rules("Z-12 Z-19")
        .when(&[Reason("no_quorum_in_time")]),
    line("  every tick: drop followers that are silent for syncLimit; without a quorum, enter LOOKING")
        .rules("Z-23")
        .clause_switch("zombie_leader", "without a quorum, enter LOOKING")
        .when(&[Timer("tick"), Rule("Z-23")])
        .or(&[Reason("too_few_followers_in_sync")])
        .routine_unless(|s| s.reason().is_some())
        .shows(quorum_check),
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

fn is_weightless(s: &Step<'_>, sid: u64) -> bool {
    matches!(s.setting("weighted"), Some(Value::Count(weighted)) if weighted > 0 && sid > weighted)
}

/// Whether the follower answered LEADERINFO without an epoch, which tells the leader not to count the answer.
fn repeated_epoch_ack(s: &Step<'_>) -> bool {
    Sent("ack_epoch").holds(s) && s.sent_field("ack_epoch", "epoch").is_none()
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
    if is_weightless(s, theirs.sid) {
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
    let (sid, myid) = (from_note!(s, Note::VoteSettled { leader, .. } => u64::from(leader.number()))?, s.me.number());
    Some(match s.after.role().label_id {
        "leading" => format!("sid {sid} = myid {myid}: LEADING"),
        _ => format!("sid {sid} ≠ myid {myid}: FOLLOWING"),
    })
}

fn compare_epochs(s: &Step<'_>, operator: char, verdict: &str) -> Option<String> {
    // The inspector shows the accepted epoch as it is on disk.
    let is_persisted = !s.is_disabled("epochs_not_durable");
    let accepted = s.durable_before().filter(|_| is_persisted)?.number("accepted_epoch")?;
    Some(format!("e {} {operator} acceptedEpoch {accepted}: {verdict}", s.field("epoch")?))
}

fn quorum_check(s: &Step<'_>) -> Option<String> {
    let result = if s.reason().is_some() { "quorum lost" } else { "a quorum is connected" };
    (!s.is_disabled("zombie_leader")).then(|| result.into())
}
