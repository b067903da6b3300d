//! The messages of the hashicorp/raft library (raft.go and replication.go). Since version 1.1.2 they have fields. Before
//! that, each was one sentence.

use super::emit_serving;
use super::pre_votes;
use super::servers::{address_field, identify_writer, link_servers, mentioned_peer};
use crate::parse::context::ParseContext;
use crate::parse::mixed_files::LeaderHint;
use crate::parse::patterns::{Pattern, ignore, match_pattern, on, parse_duration, parse_number};
use crate::parse::template::Captures;
use crate::parse::{LogEventKind as Kind, MemberId, RefusalReason, StepDownReason, Symptom, SymptomKind};
use crate::strings::{contains, find_ignoring_case};
use crate::time::{LogTime, SECOND};

/// The typical time until the first follower starts an election. By default, each checks every 1 to 2 s whether it
/// heard from the leader in the last second (hashicorp/raft, raft.go, `runFollower`).
const DEFAULT_TIMEOUT: LogTime = 3 * SECOND / 2;

/// Consul and Vault multiply the library's timeout by 5 (`DefaultRaftMultiplier` in Consul).
const PRODUCT_TIMEOUT: LogTime = 5 * SECOND;

const PEER: &[(&str, &str)] = &[("peer", "{Voter n2 10.0.0.2:8300}")];

pub const PATTERNS: &[Pattern] = &[
    on("creating Raft", "creating Raft", create)
        .with_fields(&[("config", "&raft.Config{LeaderLeaseTimeout:2500000000, LocalID:\"n1\"}")]),
    on("initial configuration", "initial configuration", |cx, _| {
        link_servers(cx);
        cx.source.state = "";
        // Unsealing Vault restarts Raft within the same process.
        if !cx.source.logs_starts {
            cx.emit(Kind::Started);
        }
    })
    .with_fields(&[("index", "1"), ("servers", "[{Suffrage:Voter ID:n1 Address:10.0.0.1:8300}]")])
    .generic(),
    on("entering follower state", "entering follower state", follower)
        .with_fields(&[("follower", "Node at 10.0.0.1:8300 [Follower]")]),
    on(
        "Node at {} [{}] entering Follower state",
        "Node at 10.0.0.1:8300 [Follower] entering Follower state (Leader: \"\")",
        follower,
    ),
    on(
        "Heartbeat timeout from {} reached",
        "Heartbeat timeout from \"10.0.0.2:8300\" reached, starting election",
        heartbeat_timeout,
    ),
    on("heartbeat timeout reached", "heartbeat timeout reached, starting election", heartbeat_timeout)
        .with_fields(&[("last-leader-addr", "10.0.0.2:8300"), ("last-leader-id", "n2")]),
    on("entering candidate state", "entering candidate state", candidate)
        .with_fields(&[("node", "Node at 10.0.0.1:8300 [Candidate]"), ("term", "8")]),
    on(
        "Node at {} [{}] entering Candidate state",
        "Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 9",
        candidate,
    ),
    on("pre-vote successful", "pre-vote successful, starting election", |cx, _| {
        cx.source.uses_pre_vote = true;
        cx.source.term = term_field(cx).or(cx.source.term);
        pre_votes::confirm_election(cx);
    })
    .with_fields(&[("term", "8")]),
    on("pre-vote campaign failed", "pre-vote campaign failed, waiting for election timeout", |cx, _| {
        campaigning(cx);
        pre_votes::retract_election(cx);
    }),
    on("asking for pre-vote", "asking for pre-vote", |cx, _| pre_votes::retract_election(cx)),
    on("pre-voting for self", "pre-voting for self", |cx, _| pre_votes::retract_election(cx)),
    on("pre-vote denied", "pre-vote denied", |cx, _| pre_votes::retract_election(cx)).generic(),
    on("Election timeout reached", "Election timeout reached, restarting election", |cx, _| {
        campaigning(cx);
        cx.source.heartbeat_timeout_at = None;
    }),
    // Followers write this too.
    on("lost leadership because received", "lost leadership because received a requestVote with a newer term", ignore),
    on("failed to make requestVote RPC", "failed to make requestVote RPC", lost_peer)
        .with_fields(&[("target", "{Voter n3 10.0.0.3:8300}"), ("error", "dial tcp 10.0.0.3:8300: i/o timeout")]),
    on("Vote granted from {} in term {}.", "Vote granted from n2 in term 9. Tally: 2", |cx, [voter, term, ..]| {
        received_vote(cx, voter, parse_number(term));
    }),
    on("vote granted", "vote granted", |cx, _| {
        if let Some(voter) = cx.line.field("from") {
            received_vote(cx, &voter, term_field(cx));
        }
    })
    .with_fields(&[("from", "n3"), ("term", "9")])
    .generic(),
    on("election won", "Election won. Tally: 2", |cx, _| {
        cx.leader_hint = Some(LeaderHint::WonElection);
        // Unless the line about the candidate state is above it, the win may be from another member's log.
        let is_reordered =
            matches!(cx.source.line_refs[..], [.., previous, own] if previous.file == own.file && previous > own);
        if (cx.source.state == "follower" || is_reordered) && !cx.source.writers.is_empty() {
            cx.doubt_writer();
        }
        if let term @ Some(_) = term_field(cx) {
            cx.source.term = term;
            cx.emit(Kind::InTerm { term });
            // The target of a leadership transfer skips the pre-vote, and an excerpt may lack the candidacy.
            if !cx.source.is_leader {
                pre_votes::confirm_election(cx);
            }
        }
        // The line about the leader state, which follows at once, may be missing.
        cx.emit_elected(term_field(cx).or_else(|| cx.winning_term(cx.source.timeout.unwrap_or(SECOND))));
    }),
    on("entering leader state", "entering leader state", leader)
        .with_fields(&[("leader", "Node at 10.0.0.1:8300 [Leader]")]),
    on("Node at {} [{}] entering Leader state", "Node at 10.0.0.1:8300 [Leader] entering Leader state", leader),
    on("added peer..starting replication", "Added peer n2, starting replication", |cx, _| {
        cx.leader_hint = Some(LeaderHint::Serving);
        mentioned_peer(cx);
    }),
    on("pipelining replication", "pipelining replication to peer {Voter n2 10.0.0.2:8300}", |cx, _| {
        emit_serving(cx);
        if let Some(peer) = mentioned_peer(cx) {
            cx.emit(Kind::FoundPeer { peer });
        }
    }),
    on("updating configuration", "updating configuration", update_configuration)
        .with_fields(&[("command", "AddVoter"), ("server-id", "n4")])
        .generic(),
    on("failed to commit logs", "failed to commit logs", |cx, _| {
        emit_serving(cx);
        // The leader couldn't write to its own log, and becomes a follower. One that is stopping may have closed it.
        if !cx.emitted_within(30 * SECOND, |kind| kind == Kind::ShutdownRequested) {
            cx.emit_fatal_error(false);
        }
    }),
    on("failed to heartbeat to", "Failed to heartbeat to 10.0.0.2:8300: connection refused", replication_failed),
    on("failed to appendEntries to", "failed to appendEntries to", replication_failed).with_fields(PEER),
    on("failed to contact quorum", "failed to contact quorum of nodes, stepping down", |cx, _| {
        step_down(cx, StepDownReason::LostQuorum);
    }),
    on("new leader elected, stepping down", "new leader elected, stepping down", |cx, _| {
        // A member that has been a candidate since it led stepped down long ago.
        if cx.source.is_leader
            || cx.source.state != "candidate"
                && !cx.emitted_within(3 * SECOND, |kind| matches!(kind, Kind::BecameCandidate { .. }))
        {
            step_down(cx, StepDownReason::HigherTerm);
        }
    }),
    on("Failed to contact {} in ", "Failed to contact 10.0.0.2:8300 in 500.2ms", |cx, [peer, ..]| {
        emit_serving(cx);
        // Since version 1.0, this is an ID that other lines may not link to an address.
        if peer.contains(':') {
            cx.emit_peer(peer);
        }
    }),
    on("failed to contact$", "failed to contact", |cx, _| {
        emit_serving(cx);
        if let Some(peer) = cx.line.field("server-id").and_then(|id| cx.names.find(&id)) {
            cx.add_peer(peer);
        }
        let Some(silence) = time_without_contact(cx) else { return };
        // A leader counts from its election, so a longer silence is from an earlier leader's log.
        if cx.source.elected_at.is_some_and(|at| (0..silence - 2 * SECOND).contains(&(cx.at - at))) {
            cx.doubt_writer();
        }
        if cx.line.logger == "storage.raft" && cx.source.timeout.is_none() {
            infer_timeout(cx, silence);
        }
    })
    .with_fields(&[("server-id", "n2"), ("time", "2.5s")]),
    on("peer ..has newer term", "peer 10.0.0.2:8300 has newer term, stopping replication", |cx, _| {
        if let Some(peer) = mentioned_peer(cx) {
            cx.emit(Kind::KnowsPeer { peer });
        }
        step_down(cx, StepDownReason::HigherTerm);
        // A replication thread can outlive its leader's successor, so in a shared file this may be any former leader.
        cx.leader_hint = None;
    }),
    on("aborting pipeline replication", "aborting pipeline replication", |cx, _| {
        let known_peers = cx.source.peers.len();
        if let Some(peer) = mentioned_peer(cx).filter(|_| cx.source.peers.len() > known_peers) {
            cx.emit(Kind::KnowsPeer { peer });
        }
        cx.backdate_leadership();
    })
    .with_fields(PEER),
    on("starting leadership transfer", "starting leadership transfer", |cx, _| {
        cx.emit(Kind::ActedAsLeader);
        cx.emit(Kind::Handover { to: None });
    }),
    on(
        "Rejecting vote request from {} since we have a leader: {}",
        "Rejecting vote request from 10.0.0.3:8300 since we have a leader: 10.0.0.2:8300",
        refuse_vote,
    ),
    on(
        "Rejecting vote..from {} since",
        "Rejecting vote request from 10.0.0.3:8300 since our last term is greater (9, 7)",
        refuse_vote,
    ),
    on("rejecting {} request", "rejecting pre-vote request since we have a leader", |cx, [kind, ..]| {
        if kind.ends_with("vote") {
            refuse_vote(cx, Captures::default());
        }
    })
    .with_fields(&[("from", "10.0.0.3:8300"), ("leader", "10.0.0.2:8300")])
    .generic(),
];

fn term_field(cx: &ParseContext) -> Option<u64> {
    parse_number(&cx.line.field("term")?)
}

fn create(cx: &mut ParseContext, _: Captures) {
    let Some(config) = cx.line.field("config") else { return };
    // Vault logs an inflated initial timeout, so use the leader lease, which is half the regular timeout.
    let lease = match_pattern("..LeaderLeaseTimeout:{},", &config).and_then(|[lease]| parse_number(lease));
    cx.source.timeout = lease.and_then(|lease| LogTime::try_from(lease / 500).ok());
    cx.source.uses_pre_vote = config.contains("PreVoteDisabled:false");
    if let Some([id]) = match_pattern("..LocalID:\"{}\"", &config) {
        cx.set_writer(id);
    }
}

fn follower(cx: &mut ParseContext, [address, ..]: Captures) {
    identify_writer(cx, address, "follower");
    cx.source.state = "follower";
    let leader = followed_leader(cx);
    cx.emit_follower(leader, None);
}

/// The leader that a new follower names, if it knows one: `(Leader: "ADDRESS")` before version 1.1.2, then the field
/// `leader`, and later `leader-address`.
fn followed_leader(cx: &mut ParseContext) -> Option<MemberId> {
    let (field, message) = (cx.line.field("leader-address").or_else(|| address_field(cx, "leader")), cx.line.message());
    let address = field.as_deref().or_else(|| message.split_once("(Leader: ")?.1.split('"').nth(1))?;
    if !address.contains(':') || address.contains(['=', '{', ' ']) {
        return None;
    }
    Some(cx.names.intern(address)).filter(|&leader| leader != cx.source.writer)
}

fn candidate(cx: &mut ParseContext, [address, ..]: Captures) {
    identify_writer(cx, address, "node");
    // A leader always becomes a follower before it becomes a candidate.
    cx.source.is_inconsistent |= cx.source.state == "leader" || cx.source.is_part && cx.source.is_leader;
    let previous_term = cx.source.term.filter(|_| cx.source.state == "candidate");
    (cx.source.state, cx.source.candidate_at) = ("candidate", Some(cx.at));
    let in_sentence = || match_pattern("..in term {}", &cx.line.message()).and_then(|[term]| parse_number(term));
    cx.source.term = term_field(cx).or_else(in_sentence);
    // The previous term is the last leader's only in the first election after a heartbeat timeout or a step-down.
    let has_just_led =
        previous_term.is_none() && cx.emitted_within(3 * SECOND, |kind| matches!(kind, Kind::SteppedDown(_)));
    if follows_heartbeat_timeout(cx) || has_just_led {
        cx.emit(Kind::InTerm { term: cx.source.term.and_then(|term| term.checked_sub(1)) });
    }
    pre_votes::emit_candidacy(cx, previous_term);
}

/// Records a line that only a candidate writes. If the writer had led, the lines about its step-down are missing.
fn campaigning(cx: &mut ParseContext) {
    cx.leader_hint = Some(LeaderHint::Campaigning);
    if cx.source.is_leader && !cx.source.writers.is_empty() {
        cx.doubt_writer();
    }
    if cx.source.is_leader || !cx.source.has_role {
        cx.emit(Kind::NotLeading);
    }
}

/// Whether a heartbeat timeout was logged just before this line. In a shared file, it may count as another source's.
fn follows_heartbeat_timeout(cx: &mut ParseContext) -> bool {
    let mut recent = cx.events.iter().rev().take_while(|event| (0..SECOND / 10).contains(&(cx.at - event.at)));
    let delay = if cx.has_precise_time() { SECOND / 10 } else { SECOND };
    cx.source.heartbeat_timeout_at.take().is_some_and(|at| (0..=delay).contains(&(cx.at - at)))
        || cx.source.is_mixed && recent.any(|event| matches!(event.kind, Kind::LostLeader { .. }))
}

fn leader(cx: &mut ParseContext, [address, ..]: Captures) {
    identify_writer(cx, address, "leader");
    cx.leader_hint = Some(LeaderHint::BecameLeader);
    cx.source.state = "leader";
    cx.emit_elected(cx.winning_term(cx.source.timeout.unwrap_or(SECOND)));
}

fn step_down(cx: &mut ParseContext, reason: StepDownReason) {
    cx.leader_hint = Some(LeaderHint::SteppedDown);
    // The line about the follower state may be missing.
    if cx.source.is_leader {
        cx.source.state = "follower";
    }
    // The replication threads may log their reason after the main thread has become a follower.
    if let Some(age) = cx.backdate_leadership() {
        cx.emit_earlier(age, Kind::SteppedDown(reason));
    } else {
        cx.emit(Kind::SteppedDown(reason));
    }
}

fn heartbeat_timeout(cx: &mut ParseContext, [quoted, ..]: Captures) {
    // Only followers have heartbeat timeouts.
    cx.source.is_inconsistent |= cx.source.state == "leader" || cx.source.state == "candidate" && !cx.source.is_leader;
    cx.leader_hint = Some(LeaderHint::NoLeader);
    cx.source.heartbeat_timeout_at = Some(cx.at);
    let field = ["last-leader", "last-leader-addr"].iter().find_map(|name| cx.line.field(name));
    let address = field.as_deref().unwrap_or(quoted.trim_matches('"'));
    if address.is_empty() {
        return;
    }
    let leader = cx.names.intern(address);
    if let Some(id) = cx.line.field("last-leader-id").filter(|id| !id.is_empty()) {
        cx.add_alias(leader, &id);
    }
    cx.leader_hint = Some(LeaderHint::LeaderTimedOut);
    // Port 8300 is Consul's, and 8201 is Vault's.
    if ["agent.server.raft", "storage.raft"].contains(&cx.line.logger)
        || address.ends_with(":8300")
        || address.ends_with(":8201")
    {
        cx.source.product_timeout = Some(PRODUCT_TIMEOUT);
    }
    if cx.has_precise_time() {
        let timeout =
            cx.source.timeout.or(cx.source.product_timeout).map_or(DEFAULT_TIMEOUT, |timeout| 3 * timeout / 2);
        cx.emit_earlier(timeout, Kind::LostPeer { peer: leader, closed: false });
        cx.source.lost_peers.insert(leader, (cx.at, None));
    }
    cx.emit(Kind::LostLeader { leader: Some(leader), term: None });
}

fn received_vote(cx: &mut ParseContext, voter: &str, term: Option<u64>) {
    let (voter, candidate) = (cx.names.intern(voter), cx.source.writer);
    // A line that is out of order may follow the win that it led to.
    if cx.source.is_leader && cx.follows_pause(SECOND) {
        campaigning(cx);
    }
    if !cx.is_writer_uncertain() {
        cx.emit_for(voter, Kind::Voted { candidate, term, pre_vote: false });
    }
}

fn refuse_vote(cx: &mut ParseContext, [candidate, leader, ..]: Captures) {
    let field = address_field(cx, "from").or_else(|| address_field(cx, "candidate"));
    let candidate = field.as_deref().unwrap_or(candidate);
    if !candidate.is_empty() {
        let candidate = cx.names.intern(candidate);
        cx.add_peer(candidate);
        let reason = match cx.line.message() {
            message if message.contains("have a leader") => RefusalReason::HasLeader,
            message if message.contains("since our last") => RefusalReason::VotedOrBehind,
            // The candidate isn't a voter in the writer's configuration.
            _ => RefusalReason::Unknown,
        };
        cx.emit(Kind::RefusedVote { candidate, term: None, reason });
    }
    let field = address_field(cx, "leader");
    let leader = field.as_deref().unwrap_or(leader);
    // A leader names itself here, which would look like a successor if its own address is unknown.
    let may_be_writer = cx.source.is_leader && cx.source.writers.is_empty();
    // Without the denial, which needs a known writer, the line would seem to name the election's winner.
    if !leader.is_empty() && !may_be_writer && !cx.is_writer_uncertain() {
        let leader = cx.names.intern(leader);
        cx.emit(Kind::SawLeader { leader, term: None });
    }
}

fn replication_failed(cx: &mut ParseContext, captures: Captures) {
    emit_serving(cx);
    // The writer won its last election, unless this is a former leader's last attempt.
    if !cx.source.is_leader && contains("refused", cx.line.text) {
        cx.emit(Kind::Symptom(Symptom { kind: SymptomKind::LeaderFound, peer: None, duration: None }));
    }
    lost_peer(cx, captures);
}

fn lost_peer(cx: &mut ParseContext, _: Captures) {
    if let Some(peer) = mentioned_peer(cx) {
        let error = cx.line.field("error").unwrap_or_else(|| cx.line.message());
        let is_closed = ["refused", "reset by peer"].iter().any(|text| find_ignoring_case(text, &error).is_some());
        cx.emit(Kind::LostPeer { peer, closed: is_closed || error == "EOF" || error.ends_with(": EOF") });
    }
}

fn update_configuration(cx: &mut ParseContext, _: Captures) {
    link_servers(cx);
    let (Some(command), Some(id)) = (cx.line.field("command"), cx.line.field("server-id")) else { return };
    if cx.source.state.is_empty() {
        cx.source.state = "leader";
    }
    emit_serving(cx);
    let change = match &*command {
        // JSON logs give the command as a number.
        "RemoveServer" | "3" => Kind::Left,
        "AddVoter" | "AddStaging" | "0" => Kind::Joined { is_voter: true },
        _ => Kind::Joined { is_voter: false },
    };
    let member = cx.names.intern(&id);
    cx.emit_for(member, change);
    let voters = cx.line.text.matches("Suffrage:Voter").count();
    // A clipped line lists only some of the servers.
    if change == (Kind::Joined { is_voter: true }) && voters > 0 && cx.line.text.contains("}]") {
        cx.emit_peer_symptom(SymptomKind::VoterCount(voters), Some(member));
    }
}

fn time_without_contact(cx: &ParseContext) -> Option<LogTime> {
    let time = cx.line.field("time")?;
    // JSON logs give the time in nanoseconds.
    parse_duration(&time).or_else(|| LogTime::try_from(parse_number(&time)? / 1000).ok())
}

/// Infers the election timeout from a `failed to contact` line, which a leader logs after half the timeout. Vault's
/// timeout can be five times the Raft library's.
fn infer_timeout(cx: &mut ParseContext, silence: LogTime) {
    let timeout = (2 * silence / SECOND).max(1) * SECOND;
    cx.source.timeout = Some(timeout);
    for (peer, (at, _)) in std::mem::take(&mut cx.source.lost_peers) {
        cx.emit_earlier(cx.at - at + 3 * timeout / 2, Kind::LostPeer { peer, closed: false });
    }
}
