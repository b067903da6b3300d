//! The messages that Redis and Valkey servers write both with Sentinel and in cluster mode.

use crate::parse::context::ParseContext;
use crate::parse::patterns::{Pattern, dispatch, match_pattern, on, pattern_score};
use crate::parse::template::Captures;
use crate::parse::{LogEventKind as Kind, MemberId};
use crate::split::LogLine;
use crate::strings::contains;
use crate::time::SECOND;
use std::borrow::Cow;

const VALKEY_TERMS: [(&str, &str); 3] = [("PRIMARY", "MASTER"), ("Primary", "Master"), ("primary", "master")];

/// The messages about a server's own state.
pub const SERVER_PATTERNS: &[Pattern] = &[
    on("oO0OoO0OoO0Oo {} is starting", "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo", started),
    on("Redis version=", "Redis version=7.0.15, bits=64, commit=00000000, modified=0, pid=1, just started", started),
    on("Configuration loaded", "Configuration loaded", started),
    on("Server initialized", "Server initialized", started).generic(),
    on("monotonic clock: ", "monotonic clock: POSIX clock_gettime", started).generic(),
    on("..Memory overcommit must be enabled", "Memory overcommit must be enabled!", started),
    // Loading the data can take minutes, so these lines count only if the first ones of the startup are missing.
    on("DB loaded from ", "DB loaded from disk: 0.012 seconds", loading),
    on("Loading RDB produced by", "Loading RDB produced by version 7.0.15", loading_rdb),
    on("RDB age ", "RDB age 6 seconds", loading_rdb),
    on("RDB memory usage when created", "RDB memory usage when created 1.22 Mb", loading_rdb),
    on("Done loading RDB", "Done loading RDB, keys loaded: 120, keys expired: 0.", loading_rdb),
    // Before Redis 4, this is the only line that marks a startup.
    on("Server started, Redis version", "Server started, Redis version 3.2.1", started),
    on("Running mode=..port={}.", "Running mode=standalone, port=6379.", |cx, [port, ..]| {
        cx.source.port = Some(port.into());
        cx.set_fingerprint(port);
        cx.emit(Kind::Started);
    }),
    // The first lines of a crash report (debug.c).
    on("Redis {} crashed by signal", "Redis 7.4.1 crashed by signal: 11, si_code: 1", crashed),
    on("Valkey {} crashed by signal", "valkey 9.1.0 crashed by signal: 11, si_code: 1", crashed),
    on("=== ASSERTION FAILED ===", "=== ASSERTION FAILED ===", crashed).generic(),
    on("Guru Meditation: ", "Guru Meditation: Redis aborting for OUT OF MEMORY. Allocating 1073741824 bytes!", crashed),
    // Untested: Redis 7, server.c, `sigShutdownHandler` and `prepareForShutdown`.
    on("User requested shutdown", "User requested shutdown...", |cx, _| cx.emit(Kind::ShutdownRequested)),
    on("Received SIGTERM", "Received SIGTERM scheduling shutdown...", |cx, _| cx.emit(Kind::ShutdownRequested)),
    on("Connecting to MASTER {}", "Connecting to MASTER 10.0.0.2:6379", connecting),
    on("Reconnecting to MASTER {}", "Reconnecting to MASTER 10.0.0.2:6379", connecting),
    on("Connection with master lost", "Connection with master lost.", |cx, _| {
        // A replica that is being promoted logs this as a master.
        if role_letter(&cx.line) == Some('S') {
            // In a log that starts mid-run, the lost master is named two lines later.
            cx.source.master_lost_at = cx.source.leader.is_none().then_some(cx.at);
            if cx.source.leader.is_some() {
                cx.emit(Kind::LostLeader { leader: cx.source.leader, term: None });
            }
        }
    }),
    on(
        "Error condition on socket for SYNC: Connection refused",
        "Error condition on socket for SYNC: Connection refused",
        |cx, _| {
            // A line that is out of order may be about the previous master.
            let is_late = matches!(cx.source.lines[..], [.., (previous, _), _] if previous > cx.at);
            if let Some(peer) = cx.source.leader.filter(|_| !is_late) {
                cx.emit(Kind::LostPeer { peer, closed: true });
            }
        },
    ),
];

/// The messages that link a master's log to its replicas'. A replication ID identifies the master. The offset of a
/// partial resync pairs a request with its reply, which reveals clock skew.
pub const REPLICATION_PATTERNS: &[Pattern] = &[
    on(
        "Trying a partial resynchronization (request {}:{})",
        "Trying a partial resynchronization (request 36a912df:1049).",
        |cx, [_, offset, ..]| {
            cx.emit_sent(&["goes on", offset]);
            cx.source.resync_offset = offset.into();
        },
    ),
    on(
        "Partial resynchronization request from {} accepted..from offset {}.",
        "Partial resynchronization request from 10.0.0.3:6379 accepted. Sending 0 bytes of backlog starting from offset 9.",
        |cx, [replica, offset, ..]| {
            cx.emit_received(replica, &["goes on", offset]);
            cx.emit_sent(&["may go on", offset]);
        },
    ),
    on("Successful partial resynchronization", "Successful partial resynchronization with master.", |cx, _| {
        if let Some(master) = cx.source.leader {
            let offset = std::mem::take(&mut cx.source.resync_offset);
            cx.emit_received_from(master, &["may go on", &offset]);
        }
    }),
    on(
        "Setting secondary..New replication ID is {}",
        "Setting secondary replication ID to 36a912df, valid up to offset: 1049. New replication ID is b41553e5",
        own_replication_id,
    ),
    on(
        "..my ..replication IDs are '{}'",
        "Replication backlog created, my new replication IDs are 'b41553e5' and '00000000'",
        own_replication_id,
    ),
    on("Full resync from master: {}:", "Full resync from master: 36a912df:0", copied_replication_id),
    on("Master replication ID changed to {}", "Master replication ID changed to 36a912df", |cx, captures| {
        // This follows the connection at once. Otherwise, the line that names the new master is missing.
        if cx.emitted_within(SECOND / 2, |kind| matches!(kind, Kind::BecameFollower { .. })) {
            copied_replication_id(cx, captures);
        }
    }),
];

/// The writer's role: `M` (master), `S` (replica), `X` (sentinel) or `C` (child process). Redis 2.8 and syslog omit it.
pub fn role_letter(line: &LogLine) -> Option<char> {
    if let Some((_, role)) = line.tag.split_once(':') {
        return role.chars().next().filter(|letter| matches!(letter, 'M' | 'S' | 'X' | 'C'));
    }
    // Valkey's logfmt and JSON layouts start with the PID and the role.
    if !line.text.starts_with("pid=") && !line.text.starts_with("{\"pid\"") {
        return None;
    }
    match &*line.field("role")? {
        "primary" | "master" => Some('M'),
        "replica" | "slave" => Some('S'),
        "sentinel" => Some('X'),
        _ => Some('C'),
    }
}

/// Whether any Redis server or sentinel may have written the line.
pub fn is_redis_line(line: &LogLine, message: &str) -> bool {
    role_letter(line).is_some()
        || line.tag.starts_with('[') && line.text.starts_with(['#', '*', '-', '.', '\\'])
        || pattern_score(SERVER_PATTERNS, message) > 0
}

/// The line's message, with Valkey's wording translated to Redis's.
pub fn redis_message<'a>(line: &LogLine<'a>) -> Cow<'a, str> {
    let text = line.message();
    // In Sentinel's events, such as `+sdown master primary ..`, these words can only be part of a name.
    if text.starts_with(['+', '-'])
        || !contains("rimary", &text) && !contains("PRIMARY", &text) && !text.starts_with("Valkey")
    {
        return text;
    }
    let translate = |word: &str| match word.contains(':') && !word.ends_with(':') {
        // An address may contain `primary` too.
        true => word.to_owned(),
        false => VALKEY_TERMS.iter().fold(word.to_owned(), |word, (valkey, redis)| word.replace(valkey, redis)),
    };
    let words: Vec<String> = text.split(' ').map(translate).collect();
    Cow::Owned(words.join(" ").replace("Valkey version", "Redis version"))
}

/// Records what a line reveals about the addresses and replication IDs of its writer and its master.
pub fn link_servers(cx: &mut ParseContext, message: &str) {
    dispatch(REPLICATION_PATTERNS, cx, message);
    if contains("laddr=", message)
        && let Some([address]) = match_pattern("..laddr={} ", message)
    {
        cx.add_alias(cx.source.owner, address);
        // With TLS, a server can listen on a second port.
        if cx.source.port.is_none() || cx.source.started_pid != cx.source.pid {
            cx.set_fingerprint(address.rsplit(':').next().unwrap_or(address));
        }
    }
}

fn started(cx: &mut ParseContext, _: Captures) {
    cx.emit(Kind::Started);
    (cx.source.has_followers, cx.source.timed_out, cx.source.master_lost_at) = (false, false, None);
}

fn loading(cx: &mut ParseContext, captures: Captures) {
    if !cx.source.has_start || cx.source.started_pid != cx.line.pid().map(|(pid, _)| pid) {
        started(cx, captures);
    }
}

/// A replica also loads an RDB file in each full resync, but a master does so only at startup.
fn loading_rdb(cx: &mut ParseContext, captures: Captures) {
    if role_letter(&cx.line) == Some('M') {
        loading(cx, captures);
    }
}

fn crashed(cx: &mut ParseContext, _: Captures) {
    // The server outlives a child process that crashes while it saves the data.
    if role_letter(&cx.line) != Some('C') {
        cx.emit_fatal_error(false);
    }
}

fn connecting(cx: &mut ParseContext, [master, ..]: Captures) {
    cx.source.leader = Some(cx.names.intern(master));
    // A replica reconnects within about a second, so a later line may name the next master.
    if cx.source.master_lost_at.take().is_some_and(|at| cx.at - at < 3 * SECOND / 2) {
        cx.emit(Kind::LostLeader { leader: cx.source.leader, term: None });
    }
    cx.emit(Kind::BecameFollower { leader: cx.source.leader, term: None });
}

fn own_replication_id(cx: &mut ParseContext, [id, ..]: Captures) {
    link_replication_id(cx, cx.source.owner, id);
}

fn copied_replication_id(cx: &mut ParseContext, [id, ..]: Captures) {
    if let Some(master) = cx.source.leader {
        link_replication_id(cx, master, id);
    }
}

fn link_replication_id(cx: &mut ParseContext, master: MemberId, id: &str) {
    let alias = cx.names.intern_key(&format!("history {id}"));
    // If lines are missing, a replica may attribute the ID to its previous master.
    cx.names.suggest_merge(master, alias);
}

/// Whether the line reveals that a server of unknown role was a master (Redis, replication.c,
/// `replicationCacheMasterUsingMyself`).
pub fn was_master(cx: &ParseContext, text: &str) -> bool {
    text.starts_with("Before turning into a ") && !cx.source.has_role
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
