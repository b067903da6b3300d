//! The messages that Consul, Nomad and Vault write outside the Raft library.

use super::emit_serving;
use crate::parse::context::ParseContext;
use crate::parse::mixed_files::LeaderHint;
use crate::parse::patterns::{Pattern, ignore, match_pattern, on};
use crate::parse::template::Captures;
use crate::parse::{Failure, LogEventKind as Kind, StepDownReason, SymptomKind};
use crate::split::Level;
use crate::time::{LogTime, SECOND};

/// A server that acquires leadership has set itself up within this time. OpenBao first tears down its standby state.
const SETUP_TIME: LogTime = 5 * SECOND;
/// A server that is asked to stop begins its teardown within this time.
const SHUTDOWN_TIME: LogTime = 30 * SECOND;

pub const PATTERNS: &[Pattern] = &[
    // This is Vault's first line.
    on("proxy environment", "proxy environment", |cx, _| {
        cx.source.logs_starts = true;
        cx.emit(Kind::Started);
    })
    .generic(),
    on("..as node ID$", "Using random ID as node ID", |cx, _| {
        if let Some(id) = cx.line.field("id") {
            cx.add_alias(cx.source.owner, &id);
        }
    })
    .with_fields(&[("id", "69062c45")])
    .generic(),
    on("Adding ..server", "Adding LAN server n2 (Addr: tcp/10.0.0.2:8300) (DC: dc1)", link_server).generic(),
    on("Removing ..server", "removing server", link_server)
        .with_fields(&[("name", "n3.global"), ("addr", "10.0.0.3:8300")])
        .generic(),
    on("root token generated", "root token generated", |cx, _| {
        // Until now, Vault led only an in-memory cluster for initialization.
        cx.leader_hint = Some(LeaderHint::SteppedDown);
        cx.emit(Kind::SteppedDown(StepDownReason::NeverServed));
    })
    .generic(),
    on("cluster leadership acquired", "cluster leadership acquired", acquired),
    on("acquired lock, enabling active operation", "acquired lock, enabling active operation", acquired),
    on("stepping down from active operation", "stepping down from active operation to standby", |cx, _| {
        emit_serving(cx);
        cx.emit(Kind::Handover { to: None });
        cx.source.is_handing_over = true;
    }),
    on("pre-seal teardown starting", "pre-seal teardown starting", |cx, _| {
        // Whatever ends active operation, Vault runs this teardown (vault/core.go, `preSeal`).
        let is_requested =
            cx.source.is_handing_over || cx.emitted_within(SHUTDOWN_TIME, |kind| kind == Kind::ShutdownRequested);
        if was_active(cx) && !is_requested {
            release_lock(cx);
        }
    }),
    on("pre-seal teardown complete", "pre-seal teardown complete", |cx, _| {
        // Vault releases its lock next.
        if std::mem::take(&mut cx.source.is_handing_over) {
            release_lock(cx);
        }
    }),
    on("post-unseal setup failed", "post-unseal setup failed", |cx, _| release_lock(cx)),
    // OpenBao's standby nodes log this too (vault/ha.go, which calls `preSeal` before a standby serves reads).
    on("stopping raft active node", "stopping raft active node", ignore),
    on("..transferred leadership", "transferred leadership", |cx, _| {
        let to = cx.line.field("to_peer_addr").map(|to| cx.names.intern(&to));
        // This line is logged after the transfer has finished.
        cx.emit_earlier(SECOND / 4, Kind::Handover { to });
    })
    .with_fields(&[("to_peer_addr", "10.0.0.2:8300")])
    .generic(),
    on("cluster leadership lost", "cluster leadership lost", lost),
    on("leadership lost, stopping active operation", "leadership lost, stopping active operation", lost),
    // Kubernetes controllers use the same words.
    on("New leader elected", "New leader elected: n2", |cx, _| {
        let message = cx.line.message();
        let payload = cx.line.field("payload");
        let name = payload.as_deref().or_else(|| match_pattern("New leader elected: {}", &message).map(|[name]| name));
        let Some(leader) = name.map(|name| cx.named_member(name)) else { return };
        cx.emit(Kind::LeaderChanged { previous: None });
        cx.emit(Kind::SawLeader { leader, term: None });
    })
    .generic(),
    on("..Suspect {} has failed", "Suspect n2 has failed, no acks received", |cx, [name, ..]| {
        // The servers also probe each other every second through gossip.
        if let Some(name) = gossip_name(cx, name) {
            let peer = cx.named_member(name);
            cx.emit_earlier(SECOND, Kind::LostPeer { peer, closed: false });
        }
    }),
    on("marked as sealed", "marked as sealed", |cx, _| {
        // Vault can be unsealed again without a new process.
        cx.source.logs_starts = false;
        cx.emit(Kind::ShutdownRequested);
    }),
    on("shutting down server", "shutting down server", |cx, _| cx.emit(Kind::ShutdownRequested)).generic(),
    on("server starting leave", "server starting leave", |cx, _| cx.emit(Kind::ShutdownRequested)),
    on("vault is sealed$", "vault is sealed", ignore),
    on("security barrier not initialized", "security barrier not initialized", ignore),
    on("..No cluster leader", "failed to sync remote state: No cluster leader", ignore),
    on("failed to acquire lock: ..response code", "failed to acquire lock: Unexpected response code: 403", ignore),
];

/// Records the server that a failed RPC was forwarded to as a peer of the writer.
pub fn note_forwarding_failure(cx: &mut ParseContext) {
    if cx.line.level >= Some(Level::Warning)
        && let Some([leader]) = match_pattern("..failed to get conn: dial tcp {}: ", cx.line.text)
    {
        let leader = cx.names.intern(leader.rsplit('>').next().unwrap_or(leader));
        cx.add_peer(leader);
        if let Some(failure @ (Failure::Refused | Failure::NoRoute | Failure::Timeout)) =
            Failure::from_error(cx.line.text)
        {
            cx.emit_peer_symptom(SymptomKind::PeerFailed { is_refused: failure == Failure::Refused }, Some(leader));
        }
    }
}

/// The server that a gossip message calls `name`. `None` in Consul's WAN pool, which has its own names.
pub fn gossip_name<'n>(cx: &ParseContext, name: &'n str) -> Option<&'n str> {
    let logger = cx.line.logger;
    (!logger.contains(".wan")).then(|| if logger.starts_with("nomad") { strip_region(name) } else { name })
}

/// Removes the region that Nomad appends to a server's name.
fn strip_region(name: &str) -> &str {
    name.rsplit_once('.').map_or(name, |(name, _)| name)
}

/// Links a server's name to its address, given as `n2 (Addr: tcp/10.0.0.2:8300)` or as fields.
fn link_server(cx: &mut ParseContext, _: Captures) {
    let server = cx.line.field("server").unwrap_or_else(|| cx.line.message());
    let (name, address) = (cx.line.field("name"), cx.line.field("addr"));
    let fields = name.as_deref().zip(address.as_deref()).map(|(name, address)| [strip_region(name), address]);
    if let Some([name, address]) = match_pattern("..{} (Addr: {})", &server).or(fields) {
        let member = cx.named_member(name);
        cx.add_alias(member, address.trim_start_matches("tcp/"));
    }
}

/// Whether the log has shown no Raft state, as when it was filtered. The agent's own lines lag behind the library's, so
/// they count only then.
pub fn lacks_raft_lines(cx: &ParseContext) -> bool {
    cx.source.state.is_empty()
}

fn acquired(cx: &mut ParseContext, _: Captures) {
    // A second acquisition begins a new tenure, even if the lines about the loss in between are missing.
    if lacks_raft_lines(cx) && (!cx.source.is_leader || was_active(cx)) {
        cx.emit_elected(None);
    }
    cx.source.acquired_at = Some(cx.at);
}

/// Whether the writer acquired leadership long enough ago that the current line isn't part of that takeover.
fn was_active(cx: &ParseContext) -> bool {
    cx.source.acquired_at.is_some_and(|at| cx.at - at > SETUP_TIME && Some(at) >= cx.source.elected_at)
}

/// With Raft storage, the node leads until the library says otherwise.
fn release_lock(cx: &mut ParseContext) {
    if lacks_raft_lines(cx) && cx.source.is_leader {
        cx.emit(Kind::SteppedDown(StepDownReason::Unknown));
    }
}

fn lost(cx: &mut ParseContext, _: Captures) {
    if lacks_raft_lines(cx) && (cx.source.is_leader || !cx.source.has_role) {
        cx.emit(Kind::SteppedDown(StepDownReason::Unknown));
    }
    cx.backdate_leadership();
}
