//! Election by lease, with the names of Kubernetes's client-go (docs/protocols/lease.md). The listing has client-go's
//! behavior only with `renews_in_rounds`.

use crate::pseudocode::condition::Condition::*;
use crate::pseudocode::listing::{Line, Listing, line};
use crate::pseudocode::requirement::Requirement::{self, *};
use crate::pseudocode::step::{Step, from_note, milliseconds};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Note, NoteKind};

pub(super) static LISTING: Listing = Listing { algorithm: "lease", lines: LINES };

const ROUNDS: Requirement = On("renews_in_rounds");
const NO_ROUNDS: Requirement = Off("renews_in_rounds");
const RETRIES_QUICKLY: Requirement = AnyOf(&[Is("retry_policy", "patroni"), Is("retry_policy", "session")]);
const SERVICE_EXPIRES: Requirement = On("service_ends_leases");
const CONSUL_TTL: Requirement = AnyOf(&[On("session_ttl"), AllOf(&[On("ttl"), Is("retry_policy", "session")])]);
const PATRONI_TIMEOUTS: Requirement = AnyOf(&[On("ttl"), On("loop_wait"), On("retry_timeout")]);

const COMPARES_WAL: Requirement = On("compare_wal");
const SYNCHRONOUS: Requirement = AllOf(&[COMPARES_WAL, On("synchronous_mode")]);
const FAILSAFE: Requirement = AllOf(&[COMPARES_WAL, On("failsafe_mode")]);

const LINES: &[Line] = &[
    line("on start, and on losing the lease: take a new identity")
        .requires(Off("knows_itself"))
        .when(&[Started, If(|s| s.me.is_node())])
        .or(&[Noted(&[NoteKind::LeaseLost]), Not(&Rule("L-6"))])
        .routine(),
    line("every retryPeriod:")
        .wordings(&[
            (COMPARES_WAL, "every retryPeriod, and about every second while my request is unanswered:"),
            (RETRIES_QUICKLY, "every retryPeriod, and every second while my renewal is unanswered:"),
            (On("jitter"), "every retryPeriod, plus jitter unless I lead:"),
        ])
        .when(&[Timer("poll")])
        .or(&[Rule("L-1")]),
    line("  if I lead and have no deadline: deadline ← now + renewDeadline")
        .requires(ROUNDS)
        .rules("L-4")
        .when(&[If(|s| leads(s) && s.before.inspection.displayed_timer != s.after.inspection.displayed_timer)])
        .routine(),
    line("  if I lead and my copy names me: renew with Put(holder ← me, version + 1)")
        .rules("L-4")
        .when(&[Sent("put")])
        .routine()
        .shows(|s| Some(format!("renew as version {}", s.sent_field("put", "version")?))),
    line("  otherwise: Get the lease record").rules("L-1").when(&[Sent("get")]).routine(),
    line("in every Put that names me:").requires(COMPARES_WAL).when(&[If(|s| s.sent_field("put", "holder") > Some(0))]),
    line("  standby ← my standby if it had all my WAL at my last accepted Done, or else none; a Put that raises transitions first resets my standby, to the record's if I am its lastHolder and otherwise to none").requires(SYNCHRONOUS).routine(),
    line("  failsafeList ← members").requires(FAILSAFE).routine(),
    line("  lastHolder ← me; position ← my WAL position").routine(),
    line("on any message from the lease service:").requires(COMPARES_WAL).when(&[Received("record done conflict")]),
    line("  members ← the nodes with a member key; drop none if the lease is free, the message is outdated, or it names me and I have its version").rules("L-14").routine(),
    line("on Record(holder, version), unless I lead:")
        .wordings(&[(ROUNDS, "on Record(holder, version):")])
        .when(&[Received("record"), If(|s| !leads(s) || s.configuration().meets(ROUNDS))]),
    line("  if it answers my pending Get with a version below my copy's: the service lost its data, so replace my copy; observedTime ← now")
        .rules("L-2")
        .when(&[If(|s| s.after.number("version") < s.before.number("version"))])
        .shows(|s| Some(format!("version {} < {}", s.field("version")?, s.before.number("version")?))),
    line("  if it is older than my copy: ignore it").when(&[If(is_outdated)]).routine(),
    line("  if version is above my copy's: keep a copy; observedTime ← now")
        .rules("L-2")
        .when(&[If(|s| s.field("version") > s.before.number("version"))])
        .routine()
        .shows(|s| Some(format!("version {} > {}", s.field("version")?, s.before.number("version")?))),
    line("  if another node holds it and now < observedTime + leaseDuration: wait")
        .wordings(&[(SERVICE_EXPIRES, "if another node holds it: wait")])
        .rules("L-2")
        .switch("take_what_is_held")
        .when(&[Reason("lease_is_held"), Not(&If(is_outdated))])
        .routine()
        .shows(time_left),
    line("  if another node holds it and it expired less than lockDelay ago: wait")
        .requires(AllOf(&[On("lock_delay"), Off("service_ends_leases")]))
        .rules("L-7")
        .when(&[Reason("lock_delay"), Not(&If(is_outdated))])
        .shows(|s| Some(format!("lockDelay is {}", s.duration_setting("lock_delay")?))),
    line("  if my database is still shutting down: wait").requires(COMPARES_WAL).rules("L-17").when(&[Reason("is_demoting")]),
    line("  if my data was wiped and not cloned since: release the lease if it names me; wait")
        .requires(COMPARES_WAL).rules("L-15").when(&[Reason("has_no_data")]),
    line("  if it names me: skip to the Put below").requires(COMPARES_WAL).when(&[If(names_me), Rule("L-3")]),
    line("  if I am tagged nofailover: wait")
        .requires(AnyOf(&[COMPARES_WAL, OnAnyNode("nofailover")]))
        .rules("L-11")
        .when(&[Reason("has_nofailover")]),
    line("  if it has a lastHolder, and I am neither that nor its standby: wait")
        .requires(SYNCHRONOUS)
        .rules("L-12")
        .when(&[Reason("not_synchronous")]),
    line("  if I am not the holder and my replica lags too far: wait")
.wordings(&[(COMPARES_WAL, "if my replica lags too far behind its position: wait")])
        .requires(AnyOf(&[On("maximum_lag"), OnAnyNode("lag")]))
        .rules("L-10")
        .when(&[Reason("lags_too_far")]),
    line("  if it has a failsafeList that omits me: wait").requires(FAILSAFE).rules("L-13").when(&[Reason("not_in_failsafe_list")]),
    line("  if the primary sent me a failsafe request less than ttl ago: wait")
        .requires(FAILSAFE)
        .rules("L-13")
        .when(&[Reason("primary_is_alive")]),
    line("  if there are other members, and no switchover names me: ask for their Status, and wait up to 2 s")
        .wordings(&[
            (SYNCHRONOUS, "if another member is its lastHolder or standby: ask for its Status, and wait up to 2 s"),
            (FAILSAFE, "if members or failsafeList has other nodes: ask for their Status, and wait up to 2 s"),
        ])
        .requires(COMPARES_WAL)
        .rules("L-11")
        .when(&[Sent("get_status")]),
    line("  otherwise: Put(holder ← me, version + 1, transitions + 1)")
        .rules("L-3")
        .when(&[Rule("L-3"), Sent("put")])
        .begins_election()
        .shows(acquire),
    line("on a request for my Status:").wordings(&[(FAILSAFE, "on a request for my Status, or a failsafe request:")])
        .requires(COMPARES_WAL).when(&[Received("get_status")]),
    line("  if I haven't reached the lease service since I started: ignore it")
        .requires(COMPARES_WAL).rules("L-18").when(&[Reason("has_not_reached_service")]),
    line("  reply with my WAL position, my priority and tags, and whether I lead").when(&[Sent("member_status")]).routine(),
    line("once the nodes that I asked have sent their Status, or time is up:")
        .requires(COMPARES_WAL)
        .when(&[Rule("L-11"), Not(&Received("record"))])
        .or(&[
            If(|s| !leads(s) && matches!(s.received().or(s.timer()), Some("member_status" | "status"))),
            Sent("put"),
            Not(&Rule("L-6")),
        ]),
    line("  if one of them leads: wait")
        .wordings(&[(FAILSAFE, "if one of them leads, or a failsafe request has arrived meanwhile: wait")])
        .rules("L-11").when(&[Reason("primary_is_alive")]),
    line("  rivals ← those that answered and have data, except any tagged nofailover, and lastHolder if it resigned")
        .wordings(&[(SYNCHRONOUS, "rivals ← those that answered and have data, except lastHolder and any tagged nofailover")])
        .rules("L-11").when(&[Not(&Reason("primary_is_alive"))]),
    line("  if a switchover names a rival: wait").requires(COMPARES_WAL).rules("L-17").when(&[Reason("another_was_named")]),
    line("  if a rival has more WAL, on any timeline: wait").rules("L-11 L-16").when(&[Reason("another_is_ahead")]),
    line("  if a rival other than lastHolder has as much WAL and a higher priority: wait").rules("L-11").when(&[Reason("another_has_priority")]),
    line("  otherwise, if my copy hasn't changed: Put(holder ← me, version + 1, transitions + 1)")
        .rules("L-3")
        .when(&[Sent("put")]),
    line("on Done, the reply to my Put:").when(&[Received("done")]),
    line("  if its version is above my copy's: keep a copy; observedTime ← now")
        .rules("L-2")
        .when(&[If(|s| s.field("version") > s.before.number("version"))])
        .routine(),
    line("  if its request has timed out, was abandoned, or was sent before I last accepted a Done: ignore it")
        .wordings(&[(Is("retry_policy", "next_poll"), "if it doesn't answer my latest request, or I abandoned that: ignore it")])
        .when(&[Reason("old_answer")]).routine(),
    line("  if I sent the Put more than validity ago: ignore it").requires(NO_ROUNDS).when(&[Reason("answered_too_late")]).routine(),
    line("  if it doesn't name me: ignore it").when(&[NoReason, Not(&Rule("L-3 L-4"))]).routine(),
    line("  deadline ← validity, counted from when I sent the Put")
        .requires(NO_ROUNDS)
        .rules("L-4")
        .clause_switch("count_from_the_answer", "from when I sent the Put")
        .when(&[Rule("L-3 L-4")])
        .routine()
        .shows(|s| Some(format!("version {} is mine", s.field("version")?))),
    line("    validity ← max(renewDeadline, min(renewDeadline + retryPeriod, leaseDuration - retryPeriod))")
        .wordings(&[
            (CONSUL_TTL, "validity ← TTL; retryPeriod is half the TTL, and leaseDuration is twice the TTL"),
            (
                PATRONI_TIMEOUTS,
                "validity ← loop_wait + retry_timeout; retryPeriod is loop_wait, and leaseDuration is ttl",
            ),
        ])
        .rules("L-4")
        .when(&[Rule("L-3 L-4")])
        .routine(),
    line("  clear the deadline; wait a full retryPeriod before renewing")
        .requires(ROUNDS)
        .rules("L-4")
        .when(&[Rule("L-3 L-4")])
        .routine()
        .shows(|s| Some(format!("version {} is mine", s.field("version")?))),
    line("  if I wasn't the leader: start leading").wordings(&[(On("pause_in_jeopardy"), "end any grace period and resume work; if I wasn't the leader: start leading")]).rules("L-3").when(&[Noted(&[NoteKind::LeaseAcquired])]).shows(|s| {
        from_note!(s, Note::LeaseAcquired { transitions } => format!("{} leads with transitions {transitions}", s.me))
    }),
    line("  if members differs from its failsafeList: renew again now").requires(FAILSAFE).rules("L-14").when(&[Sent("put"), Not(&Rule("L-12"))]).routine(),
    line("after each Done that I accept, to choose my synchronous standby:")
        .requires(SYNCHRONOUS)
        .when(&[Rule("L-12"), If(|s| s.after.role().role == Role::Leader), Sent("put")]),
    line("  consider the members whose replication connection hasn't closed or timed out").rules("L-12"),
    line("  prefer one without nofailover, then my current standby, then the least lag").rules("L-12"),
    line("  if my choice has changed: renew to clear the record; record it once it has caught up, after 2 s or more")
        .rules("L-12"),
    line("  commits wait for both my choice and the standby in my copy, if any")
        .wordings(&[(On("synchronous_mode_strict"), "commits wait for both my choice and the standby in my copy, or for any replica if there is neither")])
        .rules("L-12"),
    line("on Conflict, or on a Record while I lead:")
        .wordings(&[(ROUNDS, "on Conflict:")])
        .when(&[Received("conflict")])
        .or(&[Reason("another_holds_it")]),
    line("  if its version is above my copy's: keep a copy; observedTime ← now")
        .rules("L-2")
        .routine_unless(|s| s.before.role().leader == Some(s.me))
        .shows(|s| Some(format!("{}, version {}", holder(s.field("holder")?), s.field("version")?))),
    line("  if it answers no pending request, and is not a newer Record: ignore it").when(&[Reason("old_answer")]).routine(),
    line("  if I lead, it is free and I am its lastHolder: Put(holder ← me, version + 1, transitions + 1)")
        .requires(COMPARES_WAL)
        .rules("L-3")
        .when(&[If(|s| leads(s) && s.field("holder") == Some(0)), Sent("put")]),
    line("  if I lead but am not the holder: stop leading")
        .wordings(&[(ROUNDS, "if I lead but am not the holder: keep leading and retrying until the deadline"), (COMPARES_WAL, "otherwise, if I lead but am not the holder: stop leading")])
        .rules("L-5")
        .when(&[Reason("another_holds_it tries_until_its_deadline")]),
    line("  if it answers my release and still names me: release again with its version")
        .requires(On("release"))
        .rules("L-6")
        .when(&[Rule("L-6"), Sent("put")]),
    line("  if I lead and it names me: renew again with its version")
        .rules("L-4")
        .when(&[If(leads), Rule("L-4"), Sent("put")])
        .routine(),
    line("  if it has no holder: try again after lockRetryTime")
        .requires(On("lock_retry_time"))
        .rules("L-7")
        .when(&[NoReason, If(|s| !leads(s) && s.field("holder") == Some(0))])
        .routine(),
    line("when the deadline passes while I lead:").when(&[Timer("deadline")]),
    line("  send a failsafe request to the other nodes in members and failsafeList")
        .requires(FAILSAFE).rules("L-13").when(&[Rule("L-13")]),
    line("  if all answer this request within 2 s and none leads: deadline ← request time + max(loop_wait, retry_timeout)")
        .requires(FAILSAFE)
        .rules("L-13")
        .when(&[Rule("L-13")]),
    line("  first keep leading and renewing for the grace period")
        .wordings(&[(On("pause_in_jeopardy"), "first stop working, and keep renewing for the grace period")])
        .requires(On("grace"))
        .rules("L-8")
        .when(&[Noted(&[NoteKind::InJeopardy])])
        .shows(|s| Some(format!("the grace period is {}", s.duration_setting("grace")?))),
    line("  stop leading")
        .wordings(&[
            (FAILSAFE, "otherwise: stop leading"),
            (On("grace"), "if no renewal succeeds in that time: stop leading"),
        ])
        .rules("L-5")
        .switch("never_give_up")
        .when(&[Noted(&[NoteKind::LeaseLost])])
        .shows(missed_deadline),
    line("to resign:")
        .wordings(&[(COMPARES_WAL, "to resign, provided that a reachable replica can be promoted:")])
        .when(&[Rule("L-6"), Not(&Received("conflict"))]).or(&[Rule("L-17"), Sent("get_status")]),
    line("  stop leading; abandon my unanswered requests")
        .wordings(&[(COMPARES_WAL, "stop leading; abandon my unanswered requests; shut down my database")])
        .rules("L-6").when(&[Noted(&[NoteKind::LeaseLost])]),
    line("  wait 1 s; if the shutdown still hangs, ask the replicas for their Status, and wait up to 2 s")
        .requires(COMPARES_WAL).rules("L-17").when(&[Sent("get_status")]),
    line("  if my copy names me: Put(holder ← none, version + 1), keeping its other fields").requires(On("release")).rules("L-6").when(&[Sent("put")]),
    line("  pause my polling until the others have had time to take over")
        .wordings(&[(Off("release"), "let the lease expire; pause my polling until the others have had time to take over")])
        .rules("L-6")
        .when(&[Rule("L-6")]),
    line("lease service, on any request: keep the sender's member key for another ttl")
        .requires(COMPARES_WAL).rules("L-14").when(&[Received("get put")]).routine(),
    line("lease service, on Get: reply Record once it is on disk").when(&[Received("get")]).routine(),
    line("lease service, on Put(holder, version):").when(&[Received("put")]),
    line("  if version ≠ stored version + 1: reject with Conflict, once the stored record is on disk")
        .rules("L-3")
        .switch("last_writer_wins")
        .when(&[Reason("version_has_moved")])
        .shows(conflict),
    line("  if the lease expired less than lockDelay ago: reject with Conflict likewise")
        .requires(AllOf(&[On("lock_delay"), SERVICE_EXPIRES]))
        .rules("L-7")
        .when(&[Reason("lock_delay")]),
    line("  otherwise: store the record at once; reply Done once it is on disk")
        .rules("L-3")
        .when(&[NoReason])
        .routine_unless(|s| {
            s.field("holder") != Some(s.before.process("holder").map_or(0, |node| node.number().into()))
        })
        .shows(|s| Some(format!("{}, version {}", holder(s.field("holder")?), s.field("version")?))),
    line("  if the holder has changed: send the record to all other nodes once it is on disk")
        .requires(SERVICE_EXPIRES)
        .rules("L-9")
        .when(&[If(|s| s.before.process("holder") != s.after.process("holder"))]),
    line("lease service, when a held lease goes unrenewed for leaseDuration, counted anew after a restart:").requires(SERVICE_EXPIRES).when(&[Rule("L-9")]),
    line("  holder ← none; version += 1; write the record to disk; send it to all")
        .rules("L-9")
        .shows(|s| from_note!(s, Note::LeaseExpired { holder } => format!("{holder} didn't renew"))),
];

fn leads(s: &Step<'_>) -> bool {
    s.before.role().role == Role::Leader
}

fn names_me(s: &Step<'_>) -> bool {
    s.field("holder") == Some(s.me.number().into())
}

fn is_outdated(s: &Step<'_>) -> bool {
    s.field("version") < s.after.number("version")
}

fn missed_deadline(s: &Step<'_>) -> Option<String> {
    let is_overridden = s.configuration().meets(AnyOf(&[CONSUL_TTL, PATRONI_TIMEOUTS]));
    Some(format!("renewDeadline is {}", s.duration_setting("renew_deadline").filter(|_| !is_overridden)?))
}

fn holder(number: u64) -> String {
    if number == 0 { "no holder".into() } else { format!("holder N{number}") }
}

fn time_left(s: &Step<'_>) -> Option<String> {
    let holder = s.after.process("holder")?;
    Some(match s.after.inspection.leader_expiry {
        Some((_, expires_at)) => {
            format!("{holder} holds it for {} more", milliseconds(expires_at.saturating_sub(s.sim.now())))
        }
        None => format!("{holder} holds it"),
    })
}

fn acquire(s: &Step<'_>) -> Option<String> {
    let version = s.field("version")?;
    Some(match s.after.inspection.leader_expiry {
        Some((observed_at, _)) => {
            format!(
                "version {version} unchanged for {}: take over",
                milliseconds(s.sim.now().saturating_sub(observed_at))
            )
        }
        None => format!("{}, version {version}: acquire", holder(s.field("holder")?)),
    })
}

fn conflict(s: &Step<'_>) -> Option<String> {
    let stored = s.sent_field("conflict", "version")?;
    Some(format!("version {} ≠ next {}: reject {}", s.field("version")?, stored + 1, s.sender()?))
}
