//! Parsing shared by Redis Sentinel and Redis Cluster: `14469:M 18 Dec 2026 23:39:10.022 * MASTER MODE enabled ..`.

use crate::parse::context::ParseContext;
use crate::parse::patterns::match_pattern;
use crate::parse::{LogEventKind, MemberId};
use crate::split::LogLine;
use crate::strings::contains;
use std::borrow::Cow;

/// The role in a line's tag: `M` (master), `S` (replica), `X` (sentinel) or `C` (child process).
pub fn role_letter(line: &LogLine) -> Option<char> {
    let letter = line.tag.split_once(':')?.1.chars().next()?;
    matches!(letter, 'M' | 'S' | 'X' | 'C').then_some(letter)
}

/// The message without its level marker (`*`, `#`, `.` or `-`), with Valkey's wording translated to Redis's.
pub fn redis_message<'a>(line: &LogLine<'a>) -> Cow<'a, str> {
    let text = line.text.trim_start_matches(['*', '#', '.', '-']).trim_start_matches(' ');
    if !contains("rimary", text) && !contains("PRIMARY", text) && !text.starts_with("Valkey") {
        return Cow::Borrowed(text);
    }
    Cow::Owned(VALKEY_TERMS.iter().fold(text.to_owned(), |text, (valkey, redis)| text.replace(valkey, redis)))
}

const VALKEY_TERMS: [(&str, &str); 4] =
    [("PRIMARY", "MASTER"), ("Primary", "Master"), ("primary", "master"), ("Valkey version", "Redis version")];

/// Parses the messages that every server logs. Returns true if the line needs no further parsing.
pub fn parse_common(cx: &mut ParseContext, text: &str) -> bool {
    if let Some([address]) = match_pattern("..laddr={} ", text) {
        cx.add_alias(cx.source.owner, address);
    }
    if text.contains(" is starting ") || text.starts_with("Redis version=") || text.starts_with("Configuration loaded")
    {
        cx.emit(LogEventKind::Started);
        cx.source.has_followers = false;
    } else if let Some([port]) = match_pattern("..port={}.", text).filter(|_| text.starts_with("Running mode=")) {
        cx.source.port = Some(port.into());
    } else if text.starts_with("User requested shutdown") || text.starts_with("Received SIGTERM") {
        // Untested: Redis 7, server.c, `sigShutdownHandler` and `prepareForShutdown`.
        cx.emit(LogEventKind::ShutdownRequested);
    } else if let Some([master]) =
        match_pattern("Connecting to MASTER {}", text).or_else(|| match_pattern("Reconnecting to MASTER {}", text))
    {
        cx.source.leader = Some(cx.names.intern(master));
        if std::mem::take(&mut cx.source.timed_out) {
            cx.emit(LogEventKind::LostLeader { leader: cx.source.leader, term: None });
        }
        cx.emit(LogEventKind::BecameFollower { leader: cx.source.leader, term: None });
    } else if text.starts_with("Error condition on socket for SYNC: Connection refused")
        && let Some(peer) = cx.source.leader
    {
        cx.emit(LogEventKind::LostPeer { peer, closed: true });
    } else if text.starts_with("Connection with master lost") && role_letter(&cx.line) == Some('S') {
        // In a log that starts mid-run, the lost master is named two lines later.
        cx.source.timed_out = cx.source.leader.is_none();
        if !cx.source.timed_out {
            cx.emit(LogEventKind::LostLeader { leader: cx.source.leader, term: None });
        }
    } else {
        return false;
    }
    true
}

/// Records both sides of a partial resync as sent and received messages, which are used to detect clock skew. The
/// replication offset pairs them, since both sides log it and it is unique.
pub fn emit_resync_messages(cx: &mut ParseContext, text: &str) {
    if let Some([_, offset]) = match_pattern("Trying a partial resynchronization (request {}:{})", text) {
        cx.emit_sent(&["goes on", offset]);
        cx.source.resync_offset = offset.into();
    } else if let Some([replica, _, offset]) = match_pattern(
        "Partial resynchronization request from {} accepted. Sending {} bytes of backlog starting from offset {}",
        text,
    ) {
        let offset = offset.trim_end_matches('.');
        cx.emit_received(replica, &["goes on", offset]);
        cx.emit_sent(&["may go on", offset]);
    } else if text.starts_with("Successful partial resynchronization")
        && let Some(master) = cx.source.leader
    {
        let offset = std::mem::take(&mut cx.source.resync_offset);
        cx.emit_received_from(master, &["may go on", &offset]);
    }
}

/// Records a replication ID in `text` as an alias of its master, to match the master's log with its replicas'.
pub fn link_replication_id(cx: &mut ParseContext, text: &str) {
    if !text.contains("replication ID") && !text.starts_with("Full resync") {
        return;
    }
    let own = match_pattern("..New replication ID is {}", text)
        .or_else(|| match_pattern("..my replication IDs are '{}'", text))
        .or_else(|| match_pattern("..my new replication IDs are '{}'", text));
    let copied = match_pattern("Full resync from master: {}:", text)
        .or_else(|| match_pattern("Master replication ID changed to {}", text));
    let (member, replication_id) = match (own, copied, cx.source.leader) {
        (Some([replication_id]), ..) => (cx.source.owner, replication_id),
        (None, Some([replication_id]), Some(master)) => (master, replication_id),
        _ => return,
    };
    let alias = cx.names.intern_key(&format!("history {replication_id}"));
    cx.names.merge(member, alias);
}

/// Whether the line reveals that a server of unknown role was a master (Redis, replication.c,
/// `replicationCacheMasterUsingMyself`).
pub fn was_master(cx: &ParseContext, text: &str) -> bool {
    text.starts_with("Before turning into a replica") && !cx.source.has_role
}

/// The member id for the address `host:port`, registered on first use.
pub fn intern_address(cx: &mut ParseContext, host: &str, port: &str) -> MemberId {
    cx.names.intern(&format!("{host}:{port}"))
}

/// Whether Redis logs this message during startup or a role change, when the line's `M`/`S` tag may be wrong.
pub fn is_role_transition(text: &str) -> bool {
    const PREFIXES: &[&str] = &[
        "monotonic clock",
        "Running mode=",
        "Server initialized",
        "WARNING",
        "No cluster configuration",
        "Node configuration",
        "Connection with master",
        "Caching the disc",
        "Discarding prev",
        "Setting secondary",
    ];
    PREFIXES.iter().any(|prefix| text.starts_with(prefix))
}
