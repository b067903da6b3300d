//! Matches logs that do not identify their writers with members by ruling out all other possibilities.

use super::member_identity::id_in_label;
use crate::parse::{LogEvent, LogEventKind, LogSource, MemberId, MemberNames, NameOrigin, System};
use crate::time::{LogTime, SECOND};
use std::collections::{BTreeMap, BTreeSet};

/// Pairs anonymous logs with members that have no log, if their counts are equal and the pairing is forced. A log never
/// mentions its own member as a peer.
pub fn identify_by_elimination(system: &System, names: &mut MemberNames, sources: &[LogSource], events: &[LogEvent]) {
    // A concatenation may have been split in the wrong places, and a Redis Cluster node has several unlinked names.
    if system.is_sharded || sources.iter().any(|source| source.is_part) {
        return;
    }
    let writers = sources.iter().filter(|source| !source.lines.is_empty() && !source.is_interleaved());
    // A sentinel is never the server that other lines name.
    let writers = writers.filter(|source| !source.is_sentinel);
    let writers: BTreeMap<MemberId, bool> =
        writers.map(|source| (names.resolve(source.owner), source.writers.is_empty())).collect();
    // A candidate that logs the votes it receives does not thereby say which member it is.
    let is_received_vote = |event: &LogEvent| matches!(event.kind, LogEventKind::Voted { candidate, .. } if candidate == sources[event.source].owner);
    let mentions = events.iter().filter(|event| !is_received_vote(event));
    let named: BTreeSet<MemberId> =
        mentions.filter_map(|event| event.kind.other_member()).map(|id| names.resolve(id)).collect();
    let anonymous = writers.iter().filter(|&(id, &is_anonymous)| is_anonymous && !named.contains(id));
    let mut logs: Vec<MemberId> = anonymous.map(|(&id, _)| id).collect();
    if system.has_sentinels {
        // Lines name servers only by address, so a server whose address is known can't be another one.
        let addresses = names.addresses();
        logs.retain(|&log| addresses.iter().all(|(id, _)| names.resolve(*id) != log));
    }
    let is_unknown =
        |id: &&MemberId| names.is_shown(**id) && names.origin(**id).is_none() && !writers.contains_key(*id);
    // A voter may appear only in the candidate's log.
    let voters =
        events.iter().filter(|event| !system.has_sentinels && matches!(event.kind, LogEventKind::Voted { .. }));
    let known: BTreeSet<MemberId> =
        voters.map(|event| names.resolve(event.member)).chain(named.iter().copied()).collect();
    let members: Vec<MemberId> = known.iter().filter(is_unknown).copied().collect();
    if system.has_sentinels {
        // Only sentinels receive votes.
        let candidates = events.iter().filter(|event| matches!(event.kind, LogEventKind::Voted { .. }));
        let sentinels: BTreeSet<MemberId> =
            candidates.filter_map(|event| event.kind.other_member()).map(|id| names.resolve(id)).collect();
        if members.iter().any(|id| sentinels.contains(id)) {
            return;
        }
    }
    // With fewer logs than the smallest usual cluster has members, equal counts are a coincidence.
    let min_logs = if system.uses_lock { 2 } else { 3 };
    let has_merged_logs = sources.iter().any(|source| source.is_interleaved() && !source.is_unattributed);
    let has_all_logs = writers.len() >= min_logs || known.len() >= min_logs && has_merged_logs;
    // The member without a log may be the one whose file is empty.
    let has_empty_file = sources.iter().any(|source| source.lines.is_empty());
    // A bare address may be that of a writer whose log gives only an ID.
    let may_be_writer = |&member: &MemberId| {
        let mut identified = writers.iter().filter(|(_, is_anonymous)| !**is_anonymous).map(|(&id, _)| id);
        let mentions = |id: MemberId| {
            events.iter().any(|event| {
                names.resolve(event.member) == id
                    && event.kind.other_member().map(|id| names.resolve(id)) == Some(member)
            })
        };
        names.has_address(member) && identified.any(|id| !names.has_address(id) && !mentions(id))
    };
    if logs.len() != members.len() || has_empty_file || !has_all_logs || members.iter().any(may_be_writer) {
        return;
    }
    let mut peer_pairs: BTreeSet<(MemberId, MemberId)> = BTreeSet::new();
    for source in sources {
        peer_pairs.extend(source.peers.iter().map(|&other| (names.resolve(source.owner), names.resolve(other))));
    }
    peer_pairs.extend(events.iter().filter_map(|event| match event.kind {
        LogEventKind::LostPeer { peer, .. }
        | LogEventKind::FoundPeer { peer }
        | LogEventKind::KnowsPeer { peer }
        | LogEventKind::BecameFollower { leader: Some(peer), .. }
        | LogEventKind::LostLeader { leader: Some(peer), .. } => {
            Some((names.resolve(event.member), names.resolve(peer)))
        }
        _ => None,
    }));
    // A log that never shows its writer as leader may be a follower's, with the leader's own log missing.
    let leaders: BTreeSet<MemberId> =
        events.iter().filter_map(|event| named_leader(event.kind)).map(|id| names.resolve(id)).collect();
    let may_have_led = |kind| {
        use LogEventKind::{ActedAsLeader, BecameLeader, SteppedDown};
        matches!(kind, BecameLeader { .. } | ActedAsLeader | SteppedDown(_))
    };
    let followers: BTreeSet<MemberId> = events
        .iter()
        .filter(|event| named_leader(event.kind).is_some() && !may_name_itself(system, event.kind))
        .map(|event| names.resolve(event.member))
        .collect();
    let former_leaders: BTreeSet<MemberId> = events
        .iter()
        .filter(|event| may_have_led(event.kind) || event.kind == LogEventKind::Started)
        .map(|event| names.resolve(event.member))
        .collect();
    let last_change = events
        .iter()
        .filter(|event| matches!(event.kind, LogEventKind::LeaderChanged { .. }))
        .map(|event| event.at)
        .max();
    let stated_pairs = peer_pairs.clone();
    for &log in followers.difference(&former_leaders) {
        // Unless it shows a follower after the last change of leader, a log may be that leader's.
        let follows = |event: &&LogEvent| named_leader(event.kind).is_some() && names.resolve(event.member) == log;
        if logs.contains(&log) && events.iter().filter(follows).map(|event| event.at).max() < last_change {
            return;
        }
        peer_pairs.extend(leaders.iter().map(|&leader| (log, leader)));
    }
    // That assumption may rule out the real leader's log, so it can't make a leader of a log that shows no sign of leading.
    let certain = find_forced_matches(logs.clone(), members.clone(), &stated_pairs);
    let has_led =
        |log: MemberId| events.iter().any(|event| may_have_led(event.kind) && names.resolve(event.member) == log);
    let matches = find_forced_matches(logs, members, &peer_pairs);
    if matches.iter().all(|pair @ (log, member)| !leaders.contains(member) || has_led(*log) || certain.contains(pair)) {
        matches.into_iter().for_each(|(log, member)| names.merge(member, log));
    }
}

/// The (log, member) pairs that remain if no log belongs to a member that `peer_pairs` lists with it.
fn find_forced_matches(
    mut logs: Vec<MemberId>,
    mut members: Vec<MemberId>,
    peer_pairs: &BTreeSet<(MemberId, MemberId)>,
) -> Vec<(MemberId, MemberId)> {
    let mut matches = Vec::new();
    while let Some((log, member)) = find_forced_match(&logs, &members, peer_pairs) {
        logs.retain(|&other| other != log);
        members.retain(|&other| other != member);
        matches.push((log, member));
    }
    // A log that fits none of the members shows that the equal counts were a coincidence.
    let all_fit = logs.iter().all(|&log| members.iter().any(|&member| !peer_pairs.contains(&(log, member))));
    if all_fit { matches } else { Vec::new() }
}

/// Whether the leader that an event names may be the writer. In hashicorp/raft, a leader uses the same words as a follower.
pub fn may_name_itself(system: &System, kind: LogEventKind) -> bool {
    system.has_anonymous_lines && matches!(kind, LogEventKind::SawLeader { .. })
}

/// The member that an event names as its writer's leader.
fn named_leader(kind: LogEventKind) -> Option<MemberId> {
    match kind {
        LogEventKind::SawLeader { leader, .. } => Some(leader),
        LogEventKind::BecameFollower { leader, .. } => leader,
        _ => None,
    }
}

/// Finds a (log, member) pair in which the log can belong to no other member, or the member can have no other log.
fn find_forced_match(
    logs: &[MemberId],
    members: &[MemberId],
    peer_pairs: &BTreeSet<(MemberId, MemberId)>,
) -> Option<(MemberId, MemberId)> {
    let pairs = logs.iter().flat_map(|&log| members.iter().map(move |&member| (log, member)));
    let candidates: Vec<_> = pairs.filter(|pair| !peer_pairs.contains(pair)).collect();
    let is_forced = |pair: &&(MemberId, MemberId)| {
        candidates.iter().filter(|(log, _)| *log == pair.0).count() == 1
            || candidates.iter().filter(|(_, member)| *member == pair.1).count() == 1
    };
    candidates.iter().find(is_forced).copied()
}

/// Gives unnamed members the names of log files that matched no member. A killed leader, for example, may leave an
/// empty log, whose file name is the only clue to its name.
pub fn name_remaining(
    system: &System,
    names: &mut MemberNames,
    sources: &[LogSource],
    events: &[LogEvent],
    members: &[MemberId],
) {
    let is_taken = |label: &str| members.iter().any(|&id| names.name(id) == label);
    let silent = sources.iter().filter(|source| source.lines.is_empty() && !is_taken(&source.label));
    let silent: Vec<&str> = silent.map(|source| source.label.as_str()).collect();
    let unnamed: Vec<MemberId> = members.iter().copied().filter(|&id| names.origin(id).is_none()).collect();
    // With few logs, or with one that could be the unnamed member's, the empty file may be any other member's.
    let logs = || sources.iter().filter(|source| !source.lines.is_empty());
    let mentions_unnamed = |event: &&LogEvent| {
        // The leader that a member names may be that member itself.
        !matches!(event.kind, LogEventKind::SawLeader { .. })
            && event.kind.other_member().is_some_and(|id| id != event.member && unnamed.contains(&id))
    };
    let peers: BTreeSet<MemberId> = events.iter().filter(mentions_unnamed).map(|event| event.member).collect();
    let is_identified = |source: &LogSource| {
        !source.writers.is_empty()
            || names.origin(source.owner) == Some(NameOrigin::Stated)
            || peers.contains(&names.resolve(source.owner))
    };
    // Sentinels name only the master, so they say nothing about how many servers there are.
    let server_logs = logs().filter(|source| !source.is_sentinel).count();
    // An election involves every member. Unless all logs cover one, the lines may mention only a part of a larger cluster.
    let is_covered = |at: LogTime| {
        logs()
            .all(|source| source.time_span().is_some_and(|(first, last)| (first - SECOND..last + SECOND).contains(&at)))
    };
    let has_election =
        || events.iter().any(|event| matches!(event.kind, LogEventKind::BecameLeader { .. }) && is_covered(event.at));
    let is_forced =
        server_logs > 1 && has_election() && members.len() >= 3 && members.len() % 2 == 1 && logs().all(is_identified);
    // The file may be a sentinel's unless those have their own, or that of a node that no line mentions.
    let may_be_unlisted = system.is_sharded || system.has_sentinels && logs().count() - server_logs < 3;
    // A member that took part in the last election has logged that, so its file wouldn't be empty.
    let last_win =
        events.iter().rfind(|event| matches!(event.kind, LogEventKind::BecameLeader { .. })).map(|event| event.at);
    let was_active = events.iter().filter(|event| Some(event.at + SECOND) > last_win).any(|event| match event.kind {
        LogEventKind::Voted { candidate, .. } => unnamed.contains(&candidate) || unnamed.contains(&event.member),
        LogEventKind::SawLeader { leader, term: Some(_) } => unnamed.contains(&leader),
        _ => false,
    });
    for &id in &unnamed {
        let number = names.name(id).to_owned();
        let same_number = silent.iter().find(|label| id_in_label(system, label) == Some(&number));
        let only = silent
            .first()
            .filter(|_| is_forced && !may_be_unlisted && !was_active && silent.len() == 1 && unnamed.len() == 1);
        if let Some(label) = same_number.or(only) {
            names.set_name(id, NameOrigin::Elimination, label);
        }
    }
    for source in sources {
        if names.name(source.owner).is_empty() {
            let program = source.process.as_ref().map_or(&source.label, |(_, program)| program);
            names.set_name(source.owner, NameOrigin::Elimination, program);
        }
    }
}
