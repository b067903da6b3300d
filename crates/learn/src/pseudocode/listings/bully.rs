//! Garcia-Molina's Bully algorithm, with the textbook timeouts T and T', and Elasticsearch's Zen discovery
//! (docs/protocols/bully.md).

use crate::pseudocode::condition::Condition::*;
use crate::pseudocode::listing::{Line, Listing, line};
use crate::pseudocode::requirement::Requirement::{self, *};
use crate::pseudocode::step::{Step, from_note, list};
use conclave_engine::sim::{Note, NoteKind, ProcessId};

pub(super) static LISTING: Listing = Listing { algorithm: "bully", lines: LINES };

const QUORUM: Requirement = AtLeast("quorum", 2);
const STANDBY: Requirement = On("standby");
const ELECTS: Requirement = Off("standby");
const ZEN: Requirement = AllOf(&[ELECTS, On("zen_discovery")]);
const CLASSIC: Requirement = AllOf(&[ELECTS, Off("zen_discovery")]);
const KEEPS_COORDINATOR: Requirement = Is("acceptance", "not_below_present");

const LINES: &[Line] = &[
    line("on start:").when(&[Started]),
    line("  incarnation += 1; write it to disk before starting any election").rules("B-9").switch("no_incarnation"),
    line("once it is written:")
        .requires(STANDBY)
        .when(&[Rule("B-12"), If(|s| s.timer().is_none() && s.sender().is_none())]),
    line("  if I am the first node and have never restarted: become the primary")
        .rules("B-12")
        .when(&[Became("primary")]),
    line("  otherwise: stand by, and start the heartbeat timeout").rules("B-12").when(&[Not(&Became("primary"))]),
    line("when heartbeats stop:").requires(STANDBY).when(&[Timer("silence")]),
    line("  become the primary").rules("B-12"),
    line("on a heartbeat from j:").requires(STANDBY).when(&[Received("heartbeat")]),
    line("  if I am the primary and am listed before j: ignore it")
        .rules("B-12")
        .when(&[Reason("listed_first")])
        .routine(),
    line("  otherwise: stand by for j, and reset the heartbeat timeout")
        .rules("B-12")
        .when(&[NoReason])
        .routine_unless(|s| s.has_leader_changed()),
    line("as the primary:").requires(STANDBY),
    line("  send heartbeats to all at a fixed interval").when(&[Sent("heartbeat")]).routine(),
    line("on start, or when heartbeats stop:").requires(ELECTS).wordings(&[(ZEN, "on start, or when heartbeats stop or the coordinator's connection closes:")]).when(&[
        If(started_election),
        Not(&Received(CLAIMS)),
        Not(&Timer(RETRIES)),
    ]),
    line("  start an election").rules("B-1").shows(|s| Some(format!("giving up on {}", s.before.role().leader?))),
    line("to start an election:").requires(ELECTS).when(&[If(started_election)]),
    line("  attempt ← (incarnation, next number); coordinator ← none")
        .rules("B-9")
        .begins_election()
        .shows(|s| Some(format!("attempt ← {}", s.after.number("attempt")?))),
    line("  if my ID is the highest: win at once")
        .requires(CLASSIC)
        .wordings(&[(QUORUM, "if my ID is the highest: win as soon as a quorum has replied")])
        .rules("B-5 B-8")
        .when(&[Rule("B-5 B-8")])
        .shows(|s| Some(format!("no node is above {}", s.me))),
    line("  otherwise: send Election(attempt) to every higher node")
        .requires(CLASSIC)
        .wordings(&[(QUORUM, "send Election(attempt) to all nodes")])
        .rules("B-2")
        .when(&[Rule("B-2")])
        .shows(|s| Some(format!("sent to {}", list(&s.recipients("election"))))),
    line("  forget earlier replies and joins; send Ping(attempt) to all")
        .requires(ZEN)
        .rules("B-11")
        .when(&[Sent("ping")]),
    line("  allow a full round trip, T, for an OK")
        .wordings(&[(ZEN, "allow a full round trip, T, for the replies")])
        .rules("B-2")
        .switch("short_answer_timeout")
        .when(&[Sent("election ping")])
        .shows(|s| Some(format!("T is {}", s.duration_setting("answer")?))),
    line("on Election(attempt) from j:").requires(CLASSIC).when(&[Received("election")]),
    line("  if j > my ID: ignore it")
        .wordings(&[(QUORUM, "if j > my ID: reply Here(attempt), and do nothing else")])
        .rules("B-4 B-10")
        .when(&[If(is_from_higher_node)])
        .routine()
        .shows(|s| compare_ids(s, '>', "stay out")),
    line("  send OK(attempt) to j")
        .rules("B-3")
        .switch("no_answer")
        .when(&[Sent("ok")])
        .routine_unless(started_election)
        .shows(|s| compare_ids(s, '<', "send OK")),
    line("  if I won less than T ago: send Coordinator to j")
        .wordings(&[(QUORUM, "if I am the coordinator: send Coordinator to j")])
        .rules("B-9")
        .when(&[Rule("B-9"), Sent("coordinator")])
        .routine(),
    line("  otherwise: start an election, unless one is running")
        .rules("B-3 B-9")
        .when(&[If(started_election)])
        .or(&[Reason("election_runs still_starting")])
        .routine_unless(started_election),
    line("during my election, on OK or Coordinator:").requires(CLASSIC).when(&[Received("ok coordinator")]),
    line("  if it answers an earlier attempt: ignore it")
        .rules("B-9")
        .switch("no_attempt_number")
        .when(&[Reason("answers_an_earlier_attempt announced_to_an_earlier_attempt")])
        .shows(stale_attempt),
    line("  on the first OK: cancel T; wait T' for Coordinator")
        .rules("B-6")
        .when(&[Received("ok"), NoReason])
        .shows(|s| Some(format!("{} is alive: wait for the winner", s.sender()?))),
    line("on timeout T without an OK:")
        .requires(CLASSIC)
        .when(&[Timer("answer")])
        .or(&[Received("here"), Rule("B-5 B-8")]),
    line("  if fewer than a quorum, counting me, replied to this attempt: start again")
        .requires(QUORUM)
        .rules("B-10")
        .when(&[Reason("too_few_answer")])
        .shows(|s| Some(format!("replies from {}", list(s.before.processes("present"))))),
    line("  win the election")
        .wordings(&[(QUORUM, "otherwise: win the election")])
        .rules("B-5")
        .when(&[Rule("B-5 B-8")])
        .shows(unanswered),
    line("on Ping(attempt) from j:").requires(ZEN).when(&[Received("ping")]),
    line("  if j is my coordinator: start an election").rules("B-11").when(&[If(started_election)]),
    line("  count j as alive; forget its Join, and any report by it or about it").rules("B-11").routine(),
    line("  reply with my coordinator and cluster state version").rules("B-11").routine(),
    line("on a reply to my current Ping: count the sender as alive; note its version and any coordinator but me")
        .requires(ZEN)
        .rules("B-11")
        .when(&[Received("ping_reply"), NoReason])
        .routine(),
    line("on timeout T:").requires(ZEN).when(&[Timer("answer")]),
    line("  if no coordinator was reported and fewer than a quorum, counting me, are alive: start again")
        .requires(QUORUM)
        .rules("B-10")
        .when(&[Reason("too_few_answer")]),
    line("  choose the highest reported coordinator or, if there is none, the highest live node")
        .rules("B-11")
        .when(&[NoReason])
        .shows(|s| Some(format!("choose {}", s.recipients("join_request").first().unwrap_or(&s.me)))),
    line("  send it Join, unless it is me; wait T' for Coordinator").rules("B-11").when(&[NoReason]),
    line("on Join from j:").requires(ZEN).when(&[Received("join_request"), NoReason]),
    line("  if I am the coordinator: send Coordinator(version) to j")
        .rules("B-11")
        .when(&[If(was_coordinator)])
        .routine(),
    line("  otherwise, unless I chose another node: count j as joined, once")
        .rules("B-11")
        .when(&[Not(&If(was_coordinator))])
        .routine(),
    line("once I have chosen myself:")
        .wordings(&[(QUORUM, "once I have chosen myself and a quorum, counting me, has joined:")])
        .requires(ZEN)
        .when(&[Became("coordinator")]),
    line("  coordinator ← me; raise version by the number of live peers; send Coordinator(version) to all")
        .rules("B-11")
        .shows(|s| Some(format!("{} is the coordinator", s.me))),
    line("on timeout T' without Coordinator:").requires(ELECTS).when(&[Timer("coordinator")]),
    line("  start the election again")
        .rules("B-6 B-11")
        .switch("no_starting_over")
        .when(&[If(started_election)])
        .shows(|s| Some(format!("{} never won", s.before.process("highest_answer")?))),
    line("on Coordinator or a heartbeat from j:").requires(CLASSIC).when(&[Received("coordinator heartbeat")]),
    line("  if it is a heartbeat and my election is running: ignore it")
        .rules("B-9")
        .when(&[Received("heartbeat"), Reason("election_runs")])
        .routine(),
    line("  if it is a heartbeat and I follow a node above j: ignore it")
        .wordings(&[(KEEPS_COORDINATOR, "if I follow a node above j, or it is Coordinator and j < my ID: ignore it")])
        .rules("B-7")
        .when(&[Reason("follows_a_higher_one below_the_present_coordinator")])
        .routine()
        .shows(|s| Some(format!("j {} < {}: ignore", id(s, s.sender()?), id(s, s.before.role().leader.unwrap_or(s.me))))),
    line("  if j < my ID: start an election instead, unless one is running or I won less than T ago")
        .rules("B-7")
        .switch("any_claim")
        .when(&[If(started_election)])
        .shows(|s| compare_ids(s, '<', "challenge it")),
    line("  otherwise: coordinator ← j; end my election; reset the heartbeat timeout")
        .wordings(&[(
            QUORUM,
            "otherwise: coordinator ← j; end my election; reset the heartbeat timeout; answer a heartbeat with Here",
        )])
        .rules("B-7")
        .when(&[NoReason, If(|s| s.after.role().leader == s.sender())])
        .routine_unless(|s| s.has_leader_changed() && !is_from_higher_node(s))
        .shows(|s| Some(format!("coordinator ← {}", s.sender()?))),
    line("on Coordinator(version) or a heartbeat from j:").requires(ZEN).when(&[Received("coordinator heartbeat")]),
    line("  if I am the coordinator: start an election if (version, j) is above mine, or else ignore it")
        .rules("B-11")
        .when(&[If(was_coordinator)])
        .routine_unless(started_election),
    line("  if I follow another node: ignore it").rules("B-11").when(&[Reason("chose_another")]).routine(),
    line("  otherwise: coordinator ← j; end my election; keep the higher version; reset the heartbeat timeout")
        .rules("B-11")
        .when(&[NoReason, If(|s| s.after.role().leader == s.sender())])
        .routine()
        .shows(|s| Some(format!("coordinator ← {}", s.sender()?))),
    line("    answer a heartbeat with Here").requires(QUORUM).rules("B-10").when(&[Sent("here")]).routine(),
    line("on winning, and as coordinator:").requires(ELECTS).wordings(&[(ZEN, "as coordinator:")]),
    line("  coordinator ← me; send Coordinator to every lower node, with its latest attempt")
        .requires(CLASSIC)
        .rules("B-5 B-8")
        .when(&[Rule("B-5 B-8")])
        .shows(|s| Some(format!("{} is the coordinator", s.me))),
    line("  send heartbeats to all at a fixed interval").when(&[Sent("heartbeat")]).routine(),
    line("  if fewer than a quorum, counting me, replied within the heartbeat timeout: start an election")
        .requires(QUORUM)
        .rules("B-10")
        .when(&[Timer("quorum")])
        .routine_unless(|s| s.has_note(NoteKind::TooFewPresent))
        .shows(|s| from_note!(s, Note::TooFewPresent { present, quorum } => format!("present {present} < quorum {quorum}"))),
];

/// The message kinds (and, in `RETRIES`, the timers) whose handlers have their own pseudocode lines for starting an
/// election, so the general line doesn't apply to them.
const CLAIMS: &str = "election coordinator heartbeat ping";
const RETRIES: &str = "answer coordinator quorum";

fn started_election(s: &Step<'_>) -> bool {
    let previous = if s.has_started() { None } else { s.before.number("attempt") };
    s.after.number("attempt") > previous.or(Some(0))
}

fn was_coordinator(s: &Step<'_>) -> bool {
    s.before.role().leader == Some(s.me)
}

fn is_from_higher_node(s: &Step<'_>) -> bool {
    s.sender().is_some_and(|sender| s.ids().is_higher(sender, s.me))
}

/// A node's ID if the scenario gives one, and otherwise its name.
fn id(s: &Step<'_>, node: ProcessId) -> String {
    s.ids().given(node).map_or_else(|| node.to_string(), |id| id.to_string())
}

fn compare_ids(s: &Step<'_>, operator: char, verdict: &str) -> Option<String> {
    Some(format!("j {} {operator} {}: {verdict}", id(s, s.sender()?), id(s, s.me)))
}

fn unanswered(s: &Step<'_>) -> Option<String> {
    let asked = s.before.processes("asked");
    Some(if asked.is_empty() { format!("no node is above {}", s.me) } else { format!("no OK from {}", list(asked)) })
}

fn stale_attempt(s: &Step<'_>) -> Option<String> {
    let (theirs, mine) = (s.field("attempt")?, s.before.number("attempt")?);
    Some(match theirs == mine {
        true => "it answers an earlier incarnation: ignore".into(),
        false => format!("attempt {theirs} ≠ {mine}: ignore"),
    })
}
