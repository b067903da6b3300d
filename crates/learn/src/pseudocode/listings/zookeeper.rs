//! ZooKeeper's leader election recipe, for its clients and servers (docs/protocols/zookeeper.md).

use crate::pseudocode::condition::Condition::*;
use crate::pseudocode::listing::{Line, Listing, line};
use crate::pseudocode::requirement::Requirement::*;
use crate::pseudocode::step::{State, Step, from_note, list};
use conclave_engine::sim::{Note, NoteKind};

pub(super) static LISTING: Listing = Listing { algorithm: "zookeeper", lines: LINES };

const LINES: &[Line] = &[
    line("to join the election:"),
    line("  create an ephemeral sequential znode guid-n_").rules("K-1").when(&[Sent("create")]).begins_election(),
    line("  if the reply is lost: sync and look for my guid before creating another")
        .rules("K-1")
        .switch("no_guid")
        .when(&[Sent("sync"), Rule("K-1")])
        .or(&[Noted(&[NoteKind::OwnZnodeFound])]),
    line("  once it exists: getChildren")
        .rules("K-2")
        .when(&[Received("created synced"), Sent("get_children")])
        .shows(|s| Some(format!("my znode is n_{}", sequence(s.after, "znode")?))),
    line("on the list of children:")
        .when(&[Received("children"), Not(&Reason("not_asked_for connection_closed_before"))]),
    line("  if my znode is gone: stop leading; join again")
        .rules("K-5")
        .when(&[Reason("own_znode_gone znode_of_another_session")]),
    line("  sort by sequence number, not by name")
        .rules("K-2")
        .switch("sort_by_name")
        .when(&[If(is_first)])
        .or(&[Sent("watch")]),
    line("  if mine is first: become leader")
        .rules("K-2")
        .when(&[If(is_first)])
        .shows(|s| Some(format!("n_{} is first of {}: lead", sequence(s.after, "znode")?, s.field("count")?))),
    line("    fencing token ← czxid, not the sequence number")
        .rules("F-3")
        .switch("suffix_token")
        .when(&[If(is_first)])
        .shows(|s| Some(format!("token ← {}", s.after.role().token?))),
    line("    and not the session ID").rules("F-3").switch("session_token").when(&[If(is_first)]),
    line("  otherwise: watch the znode just before mine")
        .wordings(&[(On("herd"), "otherwise: watch the first znode")])
        .rules("K-3")
        .when(&[Sent("watch")])
        .shows(watch),
    line("on the reply to my watch:").when(&[Received("watching"), NoReason]),
    line("  if that znode is already gone: getChildren")
        .rules("K-3")
        .switch("no_recheck")
        .when(&[Sent("get_children")])
        .shows(|s| Some(format!("n_{} is gone", s.field("sequence")?))),
    line("  otherwise: wait")
        .rules("K-3")
        .when(&[Not(&Sent("get_children"))])
        .routine()
        .shows(|s| Some(format!("waiting for n_{}", s.field("sequence")?))),
    line("when the watched znode is deleted:").when(&[Noted(&[NoteKind::WatchFired])]),
    line("  wake up")
        .rules("K-4")
        .begins_election()
        .shows(|s| from_note!(s, Note::WatchFired { sequence } => format!("n_{sequence} was deleted"))),
    line("  getChildren, because I may still not be first").rules("K-2 K-4").switch("lead_on_event"),
    line("when my connection or session changes:"),
    line("  Disconnected, or 2/3 of the timeout without a reply: stop acting as leader; reconnect")
        .wordings(&[(
            On("lead_until_lost"),
            "Disconnected, or 2/3 of the timeout without a reply: reconnect; stop acting as leader only on Expired",
        )])
        .rules("K-6")
        .clause_switch("ignore_disconnect", "stop acting as leader")
        .when(&[Noted(&[NoteKind::Disconnected])])
        .routine_unless(|s| s.has_note(NoteKind::StoppedLeading))
        .shows(disconnected),
    line("  reconnected: getChildren and watch again")
        .rules("K-2 K-9")
        .switch("no_rearm")
        .when(&[Noted(&[NoteKind::Reconnected]), Sent("get_children")]),
    line("  still disconnected after the session timeout: treat the session as Expired")
        .wordings(&[(On("give_up_alone"), "4/3 of the timeout without a reply: treat the session as Expired")])
        .requires(AnyOf(&[On("lead_until_lost"), On("give_up_alone")]))
        .rules("K-6")
        .when(&[Noted(&[NoteKind::SessionAbandoned])]),
    line("  Expired: stop leading; open a new session; join again")
        .rules("K-6 K-8")
        .when(&[Noted(&[NoteKind::SessionLost, NoteKind::SessionAbandoned])])
        .shows(|s| Some(format!("session {} is over", s.before.number("session")?))),
    line("    and disown the old session's znode")
        .rules("K-6")
        .switch("no_owner_test")
        .when(&[Noted(&[NoteKind::SessionLost, NoteKind::SessionAbandoned])]),
    line("to resign:").when(&[Rule("K-7")]),
    line("  stop leading; then delete my znode")
        .wordings(&[(On("requeue"), "stop leading; then delete my znode; join again")])
        .rules("K-7"),
    line("ZooKeeper server:"),
    line("  refuse a client that has seen a newer zxid")
        .rules("K-10")
        .when(&[Received("connect")])
        .routine_unless(|s| s.reason() == Some("behind_the_client"))
        .shows(connect),
    line("  every tick: look for sessions that have timed out").rules("K-8").when(&[Timer("expire")]).routine(),
    line("  expire such a session and delete its znodes")
        .rules("K-8")
        .when(&[Noted(&[NoteKind::SessionExpired])])
        .shows(|s| from_note!(s, Note::SessionExpired { session } => format!("session {session} expired"))),
    line("  when a znode is deleted: fire its watches once").rules("K-9").when(&[Sent("event")]).shows(fire_watches),
];

/// The sequence number at the end of the znode name in an inspector row.
fn sequence(state: &State, row: &str) -> Option<u64> {
    state.text(row)?.rsplit('_').next()?.parse().ok()
}

fn is_first(s: &Step<'_>) -> bool {
    s.after.role().leader == Some(s.me) && Rule("K-2").holds(s)
}

fn watch(s: &Step<'_>) -> Option<String> {
    let (watched, own) = (s.sent_field("watch", "sequence")?, sequence(s.after, "znode")?);
    let owner = s.after.inspection.waits_for.first()?;
    Some(match s.is_disabled("sort_by_name") {
        true => format!("n_{watched} sorts before mine: watch {owner}"),
        false => format!("n_{watched} < mine n_{own}: watch {owner}"),
    })
}

fn disconnected(s: &Step<'_>) -> Option<String> {
    let server = from_note!(s, Note::Disconnected { server } => server.number())?;
    let exception = if s.after.role().leader == Some(s.me) { ", but I keep leading" } else { "" };
    Some(format!("lost S{server}{exception}"))
}

fn connect(s: &Step<'_>) -> Option<String> {
    let verdict = match s.reason() {
        None => "is not ahead: accept",
        Some("behind_the_client") => "is ahead of me: refuse",
        Some(_) => "must wait, because I am not serving",
    };
    Some(format!("{} {verdict}", s.sender()?))
}

fn fire_watches(s: &Step<'_>) -> Option<String> {
    Some(format!("n_{} is gone: notify {}", s.sent_field("event", "sequence")?, list(&s.recipients("event"))))
}
