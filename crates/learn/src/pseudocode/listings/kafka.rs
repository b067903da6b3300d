//! Kafka's controller, which appoints a partition's leader from the ISR, and its brokers (docs/protocols/appointed.md).
//!
//! The listing doesn't name the message that carries the partition state, because Kafka's two modes deliver that state
//! differently, and neither puts it in the reply to a heartbeat.

use crate::pseudocode::condition::Condition::*;
use crate::pseudocode::listing::{Line, Listing, line};
use crate::pseudocode::requirement::Requirement::{self, *};
use crate::pseudocode::step::{Step, from_note, list};
use conclave_engine::sim::{Note, NoteKind};

pub(super) static LISTING: Listing = Listing { algorithm: "appointed", lines: LINES };

const ELR: Requirement = On("elr");

const LINES: &[Line] = &[
    line("controller, on its first start: register all brokers; ISR ← all brokers; elect a leader")
        .rules("A-3")
        .when(&[Started, Noted(ELECTED)]),
    line("controller, on restart:").when(&[Started, If(|s| !s.me.is_node()), Not(&Noted(ELECTED))]),
    line("  load the partition state; controllerEpoch += 1; version += 1; write the state to disk").rules("A-1"),
    line("  load the registrations; give each broker one timeout to renew its session, unless it is on disk as ended")
        .rules("A-1"),
    line("controller, on a broker's heartbeat:").when(&[Received("beat")]),
    line("  handle any expired sessions first; then, if it restarted and its old session lives: ignore it")
        .rules("A-1")
        .when(&[Reason("its_earlier_life_is_registered")])
        .routine(),
    line("  if it restarted after a crash and is in the ELR: remove it; version += 1; write the state to disk")
        .requires(ELR)
        .rules("A-13")
        .when(&[Noted(&[NoteKind::LeftElr])])
        .shows(|s| Some(format!("{} leaves the ELR", s.sender()?))),
    line("    real Kafka doesn't wait for the disk, so it trades availability for safety here")
        .rules("A-13")
        .when(&[Noted(&[NoteKind::LeftElr])]),
    line("  if it wants to shut down: end its session now, as if it had expired")
        .wordings(&[(Preset("kafka_4"), "if it wants to shut down: treat it as dead now, but let its session run out")])
        .requires(On("controlled_shutdown"))
        .rules("A-11")
        .when(&[Rule("A-11")]),
    line("  otherwise: renew its session; if it is new or had ended, write that to disk")
        .rules("A-1")
        .when(&[Not(&Reason("its_earlier_life_is_registered")), Not(&Rule("A-11"))])
        .routine()
        .shows(|s| Some(format!("{} is alive", s.sender()?))),
    line("  if the partition is offline: elect a leader")
        .rules("A-5")
        .when(&[Noted(ELECTED)])
        .or(&[Reason("nobody_in_sync_lives")])
        .routine(),
    line("controller, for each broker that it hears from: keep resending the partition state on disk and who has a session")
        .rules("A-1")
        .when(&[Received("beat"), Sent("state")])
        .routine(),
    line("controller, when a session may have expired:")
        .wordings(&[(AllOf(&[Preset("kafka_4"), Off("through_zookeeper")]), "controller, eight times per session timeout:")])
        .when(&[Timer("beat"), If(|s| !s.me.is_node())]),
    line("  remove dead brokers from the ISR, but never its last member")
        .wordings(&[(ELR, "remove dead brokers from the ISR one at a time, even its last member")])
        .rules("A-2")
        .routine_unless(isr_changed),
    line("  if the leader is dead: elect a new one").rules("A-2").when(&[Noted(ELECTED)]).shows(expired_leader),
    line("  else if the ISR changed: version += 1; write the state to disk; then send it to all brokers")
        .wordings(&[(On("through_zookeeper"), "else if the ISR changed: leaderEpoch += the number removed; version += 1; write the state to disk; then send it to all brokers")])
        .rules("A-2")
        .when(&[If(isr_changed), Not(&Noted(ELECTED))]),
    line("  write to disk that those sessions have ended").rules("A-2").routine(),
    line("controller, periodically: if the first replica is alive and in the ISR but doesn't lead, elect a leader")
        .requires(On("preferred"))
        .rules("A-3")
        .when(&[Timer("balance")])
        .routine_unless(|s| s.has_note(NoteKind::Appointed)),
    line("controller, as part of every change to the ISR:")
        .requires(ELR)
        .when(&[If(|s| !s.me.is_node() && !s.has_started() && isr_changed(s))]),
    line("  if the ISR now has at least min.insync.replicas members: ELR ← {}")
        .rules("A-12")
        .when(&[If(has_min_isr)])
        .routine_unless(|s| !s.before.processes("elr").is_empty()),
    line("  otherwise: add the brokers that left the ISR to the ELR, and remove those that joined")
        .rules("A-12")
        .when(&[Not(&If(has_min_isr))])
        .shows(|s| Some(format!("ELR ← {{{}}}", list(s.after.processes("elr"))))),
    line("controller, to elect a leader:").when(&[Noted(ELECTED)]).or(&[Reason("nobody_in_sync_lives")]),
    line("  leader ← the first live broker in the replica list, or the target of a transfer")
        .rules("A-3")
        .when(&[Noted(&[NoteKind::Appointed]), Not(&Noted(OUTSIDE_ISR))])
        .begins_election()
        .shows(new_leader),
    line("    consider only members of the ISR")
        .rules("A-3")
        .switch("anybody_is_in_sync")
        .when(&[Noted(&[NoteKind::Appointed]), Not(&Noted(OUTSIDE_ISR))])
        .shows(isr),
    line("  if the ISR is empty and an ELR member is alive: leader ← the first one; ISR ← {leader}")
        .requires(ELR)
        .rules("A-12")
        .when(&[Noted(&[NoteKind::AppointedFromElr])])
        .begins_election()
        .shows(new_leader),
    line("  if the ISR and ELR are empty and the last known leader is alive: leader ← that broker; ISR ← {leader}")
        .requires(ELR)
        .rules("A-13")
        .when(&[Noted(&[NoteKind::AppointedLastKnown])])
        .begins_election()
        .shows(new_leader),
    line("  if there is none, hold an unclean election:")
        .requires(On("unclean"))
        .rules("A-4")
        .when(&[Noted(&[NoteKind::AppointedUncleanly])])
        .shows(isr),
    line("    leader ← any live broker; ISR ← {leader}")
        .wordings(&[(ELR, "leader ← any live broker; ISR ← {leader}; ELR ← {}")])
        .rules("A-4")
        .when(&[Noted(&[NoteKind::AppointedUncleanly])])
        .begins_election()
        .shows(new_leader),
    line("  if there is no leader: the partition is offline")
        .wordings(&[(ELR, "if there is no leader: the partition is offline; its state keeps the last known leader")])
        .rules("A-5")
        .when(&[Noted(&[NoteKind::AppointedNobody])])
        .or(&[Reason("nobody_in_sync_lives"), Received("beat")])
        .routine_unless(|s| s.reason().is_none())
        .shows(isr),
    line("  leaderEpoch += 1").rules("A-3").switch("same_epoch").when(&[Noted(ELECTED)]).shows(new_epoch),
    line("  version += 1; write the state to disk; then send it to all brokers").rules("A-3").when(&[Noted(ELECTED)]),
    line("controller, on AlterPartition(leaderEpoch, version, isr):").when(&[Received("alter_isr")]),
    line("  unless the sender leads, and leaderEpoch and version are current: reject")
        .rules("A-6")
        .when(&[Reason("decided_otherwise_since")])
        .routine(),
    line("  if all of isr is alive: ISR ← isr").rules("A-6").when(&[NoReason]),
    line("  version += 1; write the state to disk; then send it to all brokers")
        .rules("A-6")
        .when(&[Not(&Reason("decided_otherwise_since"))])
        .routine(),
    line("broker, on a partition state:").when(&[Received("state")]),
    line("  if its (controllerEpoch, version) is older than mine, or it was meant for me before a restart: ignore it")
        .rules("A-7")
        .when(&[Reason("older_decision meant_for_an_earlier_life")])
        .routine(),
    line("  if my epoch has ended: reject waiting fetches")
        .rules("A-8")
        .when(&[Sent("fenced")])
        .routine(),
    line("  if I lead and the epoch rose only because followers died: keep leading in leaderEpoch, and skip the rest")
        .requires(On("through_zookeeper"))
        .rules("A-7")
        .when(&[Noted(&[NoteKind::EpochRaised])]),
    line("  if leader = me: lead in leaderEpoch; if the epoch is new, forget the followers' offsets")
        .rules("A-7")
        .when(&[Noted(&[NoteKind::StartedLeading])])
        .begins_election()
        .shows(|s| Some(format!("leader N{} = {}: lead epoch {}", s.field("leader")?, s.me, s.field("epoch")?))),
    line("  otherwise: stop leading; fetch from the leader")
        .rules("A-7")
        .when(&[NoReason, If(|s| s.field("leader") != Some(s.me.number().into()))])
        .routine_unless(|s| s.has_note(NoteKind::StoppedLeading))
        .shows(follow),
    line("broker, on Fetch(leaderEpoch, offset, lastFetchedEpoch):").when(&[Received("fetch")]),
    line("  unless I lead in leaderEpoch: reject")
        .rules("A-8")
        .when(&[Not(&NoReason)])
        .routine_unless(|s| s.reason() == Some("epoch_is_over"))
        .shows(wrong_epoch),
    line("  if offset > 0 and I have no record from lastFetchedEpoch at offset − 1: make the follower truncate")
        .rules("A-10")
        .switch("no_truncation")
        .when(&[Sent("diverged")])
        .shows(|s| Some(format!("{} must truncate to offset {}", s.sender()?, s.sent_field("diverged", "offset")?))),
    line("    to the end of my records from epochs up to lastFetchedEpoch, or to offset − 1 if that is lower")
        .rules("A-10")
        .when(&[Sent("diverged")]),
    line("  otherwise: note that the follower has the log before offset; send the records on my disk from there on")
        .rules("A-9")
        .when(&[Rule("A-9")])
        .routine(),
    line("broker, on a Fetch response:").when(&[Received("records diverged")]),
    line("  unless it answers a Fetch that I sent in my current leaderEpoch, for my current log: ignore it")
        .rules("A-9")
        .when(&[Reason("not_asked_for")])
        .routine(),
    line("  append the records, or truncate; once my log is on disk, fetch again")
        .rules("A-9 A-10")
        .when(&[NoReason])
        .routine(),
    line("broker, all the time:"),
    line("  send heartbeats to the controller").rules("A-1").when(&[Sent("beat")]).routine(),
    line("  as follower: keep sending Fetch with my log's end offset and its last record's epoch, once it is on disk")
        .rules("A-9")
        .when(&[Sent("fetch")])
        .routine(),
    line("  as leader: send AlterPartition to drop a follower that lags, or add one whose Fetch shows it has caught up")
        .rules("A-6")
        .when(&[Sent("alter_isr")])
        .routine(),
    line("    it has caught up once it has a session, every committed record and all from before my epoch")
        .rules("A-6")
        .when(&[Received("fetch"), Sent("alter_isr")])
        .routine(),
    line("    propose one ISR at a time; resend it, and count it as proposed, until a newer version arrives")
        .rules("A-6")
        .when(&[Sent("alter_isr")])
        .routine(),
    line("  as leader: append each client record with my leaderEpoch; acknowledge it once I commit it in this epoch")
        .wordings(&[(
            Off("acks_all"),
            "as leader: append each client record with my leaderEpoch; acknowledge it once it is on my disk",
        )])
        .rules("A-9")
        .when(&[If(appended)])
        .routine(),
    line("  as leader: commit a record once it is on disk here and at every current or proposed ISR member")
        .rules("A-6 A-9")
        .clause_switch("commit_alone", "and at every current or proposed ISR member")
        .when(&[If(committed)])
        .routine()
        .shows(|s| Some(format!("high watermark ← {}", s.after.number("commit")?))),
    line("    but only while the ISR that the controller confirmed has at least min.insync.replicas members")
        .rules("A-9")
        .when(&[If(committed)])
        .routine(),
    line("broker, on start: load the high watermark, which I write to disk periodically")
        .requires(On("checkpoint_interval"))
        .rules("A-9")
        .when(&[Started, If(|s| s.me.is_node())])
        .routine()
        .shows(|s| Some(format!("high watermark ← {}", s.after.number("commit")?))),
    line("broker, to shut down: say so in every heartbeat; stop once I have no session and don't lead")
        .requires(On("controlled_shutdown"))
        .rules("A-11")
        .when(&[Noted(&[NoteKind::ShutdownRequested, NoteKind::ShutDown])]),
];

/// The space-separated IDs of the protocol events (`Note`s) with which the controller records the result of an
/// election.
const ELECTED: &[NoteKind] = &[NoteKind::Appointed, NoteKind::AppointedNobody];

/// The IDs of the protocol events that accompany `appointed` if the new leader wasn't in the ISR.
const OUTSIDE_ISR: &[NoteKind] =
    &[NoteKind::AppointedUncleanly, NoteKind::AppointedFromElr, NoteKind::AppointedLastKnown];

fn isr_changed(s: &Step<'_>) -> bool {
    s.before.processes("in_sync") != s.after.processes("in_sync")
}

fn has_min_isr(s: &Step<'_>) -> bool {
    Some(s.after.processes("in_sync").len() as u64) >= s.after.number("min_insync")
}

fn new_leader(s: &Step<'_>) -> Option<String> {
    from_note!(s, Note::Appointed { leader, .. } => format!("leader ← {leader}"))
}

fn appended(s: &Step<'_>) -> bool {
    s.before.role().token.is_some() && s.after.number("log_in_memory") > s.before.number("log_in_memory")
}

fn committed(s: &Step<'_>) -> bool {
    s.after.role().token.is_some() && s.after.number("commit") > s.before.number("commit")
}

fn expired_leader(s: &Step<'_>) -> Option<String> {
    let leader = s.durable_before()?.process("leader")?;
    Some(format!("no heartbeat from {leader} for {}", s.duration_setting("session_timeout")?))
}

fn isr(s: &Step<'_>) -> Option<String> {
    let isr = s.durable_before()?.processes("in_sync");
    (!isr.is_empty()).then(|| format!("the ISR was {}", list(isr)))
}

fn new_epoch(s: &Step<'_>) -> Option<String> {
    let epoch = from_note!(s, Note::Appointed { epoch, .. } | Note::AppointedNobody { epoch } => epoch)?;
    Some(format!("leaderEpoch ← {epoch}"))
}

fn follow(s: &Step<'_>) -> Option<String> {
    Some(match s.field("leader")? {
        0 => "the partition has no leader".into(),
        leader => format!("leader N{leader} ≠ {}: follow", s.me),
    })
}

fn wrong_epoch(s: &Step<'_>) -> Option<String> {
    let (theirs, mine) = (s.field("epoch")?, s.before.number("epoch")?);
    match s.reason()? {
        "epoch_is_over" => Some(format!("leaderEpoch {theirs} < {mine}: reject")),
        _ => Some(format!("I am not the leader of epoch {theirs}: ignore")),
    }
}
