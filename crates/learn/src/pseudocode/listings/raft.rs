//! Raft, with the names from figure 2 of the Raft paper (docs/protocols/raft.md).

use crate::pseudocode::condition::Condition::*;
use crate::pseudocode::listing::{Line, Listing, line};
use crate::pseudocode::requirement::Requirement::{self, *};
use crate::pseudocode::step::{Step, from_note};
use conclave_engine::sim::{Note, NoteKind, ProcessId};

pub(super) static LISTING: Listing = Listing { algorithm: "raft", lines: LINES };

const PRE_VOTE: Requirement = On("pre_vote");
/// A server answers PreVote even if it doesn't use PreVote itself.
const ANY_PRE_VOTE: Requirement = OnAnyNode("pre_vote");
const STICKINESS: Requirement = On("check_quorum");
const VOTE_DELAY: Requirement = On("delay_votes_after_restart");
const HEARTBEAT_TIMEOUT: Requirement = On("heartbeat_timeout");
const PRIORITIES: Requirement = OnAnyNode("priority");
const ETCD_RULES: Requirement = On("etcd_rules");

const LINES: &[Line] = &[
    line("on start: load currentTerm, votedFor and log (at first 0, null, []); become follower; reset the election timer")
        .rules("R-6")
        .clause_switch("forget_vote", "votedFor")
        .when(&[Started])
        .routine()
        .shows(|s| Some(format!("currentTerm ← {}", s.after.term()?))),
    line("in every reply: include currentTerm, and write any changes to currentTerm, votedFor and log to disk first")
        .rules("R-6")
        .clause_switch("vote_before_writing", "first")
        .when(&[Rule("R-6")]),
    line("on RequestVote, before adopting any term:")
        .wordings(&[(ANY_PRE_VOTE, "on RequestVote or PreVote, before adopting any term:")])
        .requires(AnyOf(&[STICKINESS, VOTE_DELAY]))
        .when(&[Received("vote_request pre_vote_request")]),
    line("  if I restarted within the minimum election timeout: ignore it")
        .requires(VOTE_DELAY)
        .rules("R-22b")
        .when(&[Rule("R-22b")]),
    line("  if term > currentTerm, and I lead or heard from my leader within the minimum election timeout: ignore it")
        .wordings(&[(
            HEARTBEAT_TIMEOUT,
            "if term > currentTerm, and I lead or follow a leader other than the sender: ignore it",
        )])
        .requires(STICKINESS)
        .rules("R-22")
        .when(&[Rule("R-22")])
        .shows(|s| Some(format!("the leader is {}: no vote for {}", s.before.role().leader?, s.sender()?))),
    line("    unless it is marked as a leadership transfer")
        .requires(Transfers)
        .rules("R-24")
        .when(&[If(|s| s.field("force") == Some(1)), If(adopted_term)]),
    line("first, on any message with term > currentTerm, in any role:")
        .wordings(&[
            (
                ANY_PRE_VOTE,
                "on any message with term > currentTerm, in any role, except PreVote and a granted pre-vote:",
            ),
            (AnyOf(&[STICKINESS, VOTE_DELAY]), "next, on any message with term > currentTerm, in any role:"),
        ])
        .rules("R-1")
        .clause_switch("cling_to_office", "in any role")
        .when(&[If(adopted_term)]),
    line("  currentTerm ← term; votedFor ← null; become follower (a leader also resets its election timer); keep handling it")
        .wordings(&[(
            On("reset_on_step_down"),
            "currentTerm ← term; votedFor ← null; become follower; reset the election timer; keep handling it",
        )])
        .rules("R-1")
        .begins_election()
        .shows(|s| Some(format!("term {} > currentTerm {}", s.field("term")?, s.before.term()?))),
    line("as follower, every 1 to 2 heartbeatTimeouts: time out if my election timer wasn't reset within the last one")
        .requires(HEARTBEAT_TIMEOUT)
        .rules("R-4")
        .when(&[Timer("election"), NoReason, If(|s| s.before.role().label_id == "follower")]),
    line("on election timeout (random at each reset), unless I am the leader:")
        .wordings(&[(ETCD_RULES, "on election timeout (random for each role and term), unless I am the leader:")])
        .requires(PRE_VOTE)
        .when(&[Rule("R-17")]),
    line("  preVotes ← {me}; become pre-candidate; reset the election timer").rules("R-17").begins_election(),
    line("  send PreVote(currentTerm + 1, last log index and term) to all others")
        .rules("R-17")
        .shows(|s| Some(format!("asking for pre-votes for term {}", s.before.term()? + 1))),
    line("on PreVote(term, lastLogIndex, lastLogTerm):").requires(ANY_PRE_VOTE).when(&[Received("pre_vote_request")]),
    line("  if term < currentTerm: reject, and tell the sender my term")
        .rules("R-20")
        .clause_switch("silent_to_low_pre_vote", "and tell the sender my term")
        .when(&[Reason("old_term")])
        .shows(stale_term),
    line("  else if term = currentTerm and I would reject its RequestVote: reject")
        .rules("R-18")
        .when(&[Reason("term_not_higher")])
        .shows(voted_for_another),
    line("  else if its log fails the check for RequestVote: reject")
        .wordings(&[(PRIORITIES, "else if its log or priority fails the checks for RequestVote: reject")])
        .rules("R-5b R-18")
        .when(&[Reason("log_not_up_to_date has_higher_priority")])
        .shows(outdated_log),
    line("  otherwise: grant the pre-vote, replying with term instead of currentTerm; change no state")
        .rules("R-18 R-19")
        .when(&[NoReason])
        .shows(grant),
    line("as pre-candidate, on a granted pre-vote with term = currentTerm + 1:")
        .wordings(&[(ETCD_RULES, "as pre-candidate, on a granted pre-vote with term ≥ currentTerm:")])
        .requires(PRE_VOTE)
        .when(&[Received("pre_vote"), If(is_counted)]),
    line("  add the voter to preVotes, unless it is already there").rules("R-3").shows(count_vote),
    line("as pre-candidate, once preVotes include a majority of all nodes: start an election")
        .requires(PRE_VOTE)
        .rules("R-17")
        .when(&[If(campaigned), Received("pre_vote")])
        .or(&[If(campaigned), Rule("R-17")]),
    line("on election timeout (random at each reset), unless I am the leader:")
        .wordings(&[
            (PRE_VOTE, "to start an election:"),
            (Transfers, "to start an election, and on election timeout (random) unless I am the leader:"),
            (ETCD_RULES, "on election timeout (random for each role and term), unless I am the leader:"),
        ])
        .when(&[If(campaigned)])
        .or(&[Rule("R-6b")]),
    line("  currentTerm += 1; votedFor ← me; become candidate; reset the election timer")
        .rules("R-4")
        .when(&[If(campaigned)])
        .begins_election()
        .shows(|s| Some(format!("currentTerm {} → {}", s.before.term()?, s.after.term()?))),
    line("  votes ← {}; add me once currentTerm and votedFor are on disk")
        .rules("R-6b")
        .clause_switch("lead_before_writing", "once currentTerm and votedFor are on disk"),
    line("  send RequestVote(currentTerm, index and term of my last log entry on disk) to all others")
        .wordings(&[(
            On("write_before_asking"),
            "once they and the log are on disk, send RequestVote(currentTerm, last log index and term) to all others",
        )])
        .rules("R-4")
        .when(&[If(campaigned)]),
    line("on RequestVote(term, lastLogIndex, lastLogTerm):").when(&[Received("vote_request")]),
    line("  if term < currentTerm: ignore it")
        .requires(ETCD_RULES)
        .rules("R-2")
        .when(&[Reason("old_term")])
        .shows(|s| Some(format!("term {} < currentTerm {}: ignore", s.field("term")?, s.before.term()?))),
    line("  if term < currentTerm, or votedFor is neither null nor the sender: reject")
        .wordings(&[(ETCD_RULES, "else if votedFor is neither null nor the sender: reject")])
        .rules("R-2 R-5")
        .when(&[Reason("voted_already")])
        .or(&[Reason("old_term"), If(|s| !s.configuration().meets(ETCD_RULES))])
        .shows(|s| if s.reason() == Some("old_term") { stale_term(s) } else { voted_for_another(s) }),
    line("  else if votedFor is null but I know this term's leader: reject")
        .requires(ETCD_RULES)
        .rules("R-5")
        .when(&[Reason("hears_a_leader"), Rule("R-5")]),
    line("  else if the candidate's log is behind mine: reject")
        .rules("R-5")
        .switch("no_log_check")
        .when(&[Reason("log_not_up_to_date")])
        .shows(outdated_log),
    line("    compare lastLogTerm first, and if equal, lastLogIndex")
        .rules("R-5")
        .clause_switch("compare_length_only", "lastLogTerm first, and if equal,")
        .when(&[Reason("log_not_up_to_date"), If(|s| !s.is_disabled("no_log_check"))]),
    line("  else if I have a higher priority and at least as long a log: reject")
        .requires(PRIORITIES)
        .rules("R-5b")
        .when(&[Rule("R-5b")]),
    line("  otherwise: votedFor ← sender; grant the vote; reset the election timer, but not after a rejection")
        .rules("R-4 R-5 R-6")
        .clause_switch("restart_timer_anyway", "but not after a rejection")
        .when(&[NoReason])
        .shows(grant),
    line("as candidate, on a granted vote with term = currentTerm:")
        .rules("R-3")
        .clause_switch("count_stale_votes", "with term = currentTerm")
        .when(&[Received("vote"), If(is_counted)]),
    line("  add the voter to votes, unless it is already there")
        .rules("R-3")
        .clause_switch("count_duplicates", "unless it is already there")
        .shows(count_vote),
    line("as candidate, once votes include me and make up a majority of all nodes: become leader")
        .rules("R-7 R-9")
        .clause_switch("plurality", "of all nodes")
        .when(&[Became("leader")])
        .shows(|s| Some(format!("{} leads term {}", s.me, s.after.term()?))),
    line("as candidate, once rejections rule out a majority: become follower")
        .wordings(&[(PRE_VOTE, "as candidate or pre-candidate, once rejections rule out a majority: become follower")])
        .requires(On("refused_by_quorum_steps_back"))
        .rules("R-7")
        .when(&[Received("vote pre_vote"), Rule("R-7"), Became("follower")])
        .shows(|s| Some(format!("{} rejected me too", s.sender()?))),
    line("as leader: append a no-op entry once; send AppendEntries(currentTerm) to all others, now and every heartbeat")
        .rules("R-9")
        .clause_switch("no_noop", "append a no-op entry once;")
        .when(&[Became("leader")])
        .or(&[Timer("heartbeat"), NoReason])
        .routine_unless(|s| s.timer() != Some("heartbeat"))
        .shows(|s| s.timer().and(s.after.term()).map(|term| format!("heartbeats for term {term}"))),
    line("as leader, every minimum election timeout (CheckQuorum):")
        .requires(AllOf(&[On("check_quorum"), Off("leader_lease_timeout")]))
        .when(&[Rule("R-21")]),
    line("  unless a majority, counting me, replied in that time: become follower; reset the election timer")
        .rules("R-21")
        .routine_unless(|s| s.has_note(NoteKind::QuorumLost))
        .shows(lost_quorum),
    line("as leader, at all times (the leader lease):").requires(On("leader_lease_timeout")).when(&[Rule("R-21b")]),
    line("  unless a majority, counting me, replied within leaderLeaseTimeout: become follower; reset the timer")
        .rules("R-21b")
        .routine_unless(|s| s.has_note(NoteKind::QuorumLost))
        .shows(lost_quorum),
    line("on AppendEntries(term):").when(&[Received("heartbeat append snapshot")]),
    line("  if term < currentTerm: reject")
        .wordings(&[(AllOf(&[ETCD_RULES, Off("pre_vote"), Off("check_quorum")]), "if term < currentTerm: ignore it")])
        .rules("R-2 R-23")
        .switch("accept_stale_append")
        .when(&[Reason("old_term")])
        .shows(stale_term),
    line("    tell the sender my term, so that it steps down")
        .requires(AnyOf(&[PRE_VOTE, On("check_quorum")]))
        .rules("R-23")
        .switch("silent_to_stale_leader")
        .when(&[Rule("R-23")]),
    line("  otherwise: become follower; reset the election timer; handle the entries and reply")
        .rules("R-7")
        .when(&[Not(&Reason("old_term leads_already")), If(|s| s.after.role().leader == s.sender())])
        .routine_unless(|s| s.has_leader_changed() && s.before.inspection.quorum.is_some())
        .shows(|s| Some(format!("{} leads term {}", s.sender()?, s.field("term")?))),
    line("as leader, to transfer leadership:").requires(Transfers),
    line("  refuse writes; once the target has my whole log, send it TimeoutNow(currentTerm)")
        .rules("R-24")
        .when(&[Noted(&[NoteKind::TransferStarted])])
        .or(&[Sent("timeout_now")])
        .shows(|s| Some(format!("the target is {}", s.after.process("transfer")?))),
    line("  then become follower; reset the election timer")
        .requires(Is("after_timeout_now", "step_down"))
        .rules("R-24b")
        .when(&[Rule("R-24b"), Noted(&[NoteKind::Resigned])]),
    line("  if I still lead after the minimum election timeout: abort the transfer")
        .rules("R-25")
        .when(&[Noted(&[NoteKind::TransferFailed])])
        .shows(|s| from_note!(s, Note::TransferFailed { target } => format!("{target} didn't take over in time"))),
    line("as follower, on TimeoutNow with term = currentTerm: start an election, marked as a leadership transfer")
        .requires(Transfers)
        .rules("R-24")
        .clause_switch("no_force", "marked as a leadership transfer")
        .when(&[Received("timeout_now"), If(campaigned)]),
];

/// Whether the server received a granted vote or pre-vote for the election that it is running.
fn is_counted(s: &Step<'_>) -> bool {
    let is_ignored = Reason("old_reply not_a_candidate_any_more").holds(s);
    s.field("granted") == Some(1) && Rule("R-3").holds(s) && !is_ignored
}

fn campaigned(s: &Step<'_>) -> bool {
    let voted_for_self = s.after.inspection.vote.is_some_and(|vote| vote.candidate == s.me && vote.binding);
    voted_for_self && !s.has_started() && s.after.term() > s.before.term()
}

fn adopted_term(s: &Step<'_>) -> bool {
    // A granted pre-vote carries the proposed term, which the receiver enters only by starting an election.
    let is_granted_pre_vote = s.received() == Some("pre_vote") && s.field("granted") == Some(1);
    s.after.term() > s.before.term() && s.field("term") > s.before.term() && !is_granted_pre_vote
}

fn lost_quorum(s: &Step<'_>) -> Option<String> {
    from_note!(s, Note::QuorumLost { heard, quorum } => format!("heard from {heard}, quorum is {quorum}"))
}

fn stale_term(s: &Step<'_>) -> Option<String> {
    Some(format!("term {} < currentTerm {}: reject", s.field("term")?, s.before.term()?))
}

fn voted_for_another(s: &Step<'_>) -> Option<String> {
    // A pre-candidate displays its pre-vote in place of its vote.
    let vote = s.before.inspection.vote.filter(|vote| vote.binding)?;
    Some(format!("votedFor {} ≠ {}: reject", vote.candidate, s.sender()?))
}

/// Formats the comparison of the candidate's last log entry with the voter's, such as `lastLogTerm 2 < 3`.
/// `is_up_to_date` says whether the candidate's log passed the check.
fn compare_logs(s: &Step<'_>, is_up_to_date: bool) -> Option<String> {
    let (term, index, own_index) = (s.field("last_term")?, s.field("last_index")?, s.before.number("last_index")?);
    let indexes = format!("lastLogIndex {index} {} {own_index}", if is_up_to_date { '≥' } else { '<' });
    if s.is_disabled("compare_length_only") {
        return Some(indexes);
    }
    // The last term is unknown if the whole log is in a snapshot.
    let own_term = if own_index == 0 { 0 } else { s.before.inspection.log.last()?.number };
    Some(match term == own_term {
        true => format!("lastLogTerm {term} = {own_term}, {indexes}"),
        false => format!("lastLogTerm {term} {} {own_term}", if is_up_to_date { '>' } else { '<' }),
    })
}

fn outdated_log(s: &Step<'_>) -> Option<String> {
    let comparison = compare_logs(s, false).filter(|_| s.reason() == Some("log_not_up_to_date"))?;
    Some(format!("{comparison}: reject"))
}

fn grant(s: &Step<'_>) -> Option<String> {
    let is_vote = s.received() == Some("vote_request");
    let verdict = format!("{} for {}", if is_vote { "vote" } else { "pre-vote" }, s.sender()?);
    let comparison = compare_logs(s, true).filter(|_| !s.is_disabled("no_log_check"));
    Some(comparison.map_or(verdict.clone(), |comparison| format!("{comparison}: {verdict}")))
}

fn count_vote(s: &Step<'_>) -> Option<String> {
    if s.reason() == Some("counted_already") {
        return Some(format!("{} is already counted", s.sender()?));
    }
    let has_won = s.after.role().leader == Some(s.me);
    let voters: Vec<ProcessId> = s.sender().into_iter().chain(has_won.then_some(s.me)).collect();
    let noun = if s.received() == Some("pre_vote") { "pre-votes" } else { "votes" };
    Some(format!("{noun} from {}", s.before.tally(&voters)?))
}
