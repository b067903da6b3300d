//! Election by lease, with the names of Kubernetes's client-go (docs/protocols/lease.md).

use crate::pseudocode::condition::Condition::*;
use crate::pseudocode::listing::{Line, Listing, line};
use crate::pseudocode::step::{Step, milliseconds};

pub(super) static LISTING: Listing = Listing { algorithm: "lease", lines: LINES };

const LINES: &[Line] = &[
    line("every retryPeriod:").when(&[Timer("poll")]).or(&[Rule("L-1")]),
    line("  if I hold the lease: renew it with Put(version + 1)")
        .rules("L-4")
        .when(&[Sent("put")])
        .routine()
        .shows(|s| Some(format!("renew as version {}", s.sent_field("put", "version")?))),
    line("  otherwise: Get the lease record").rules("L-1").when(&[Sent("get")]).routine(),
    line("on Record(holder, version):").when(&[Received("record")]),
    line("  if version is new: observedTime ← now")
        .rules("L-2")
        .when(&[If(|s| s.field("version") > s.before.number("version"))])
        .routine()
        .shows(|s| Some(format!("version {} > {}", s.field("version")?, s.before.number("version")?))),
    line("  if held and now < observedTime + leaseDuration: wait")
        .rules("L-2")
        .switch("take_what_is_held")
        .when(&[Reason("lease_is_held")])
        .routine()
        .shows(time_left),
    line("  if lockDelay hasn't passed since then: wait")
        .rules("L-7")
        .when(&[Reason("lock_delay")])
        .shows(|s| Some(format!("lockDelay is {}", s.duration_setting("lock_delay")?))),
    line("  if my replica lags too far: don't compete").rules("L-10").when(&[Reason("lags_too_far")]),
    line("  Put(holder ← me, version + 1, transitions + 1)")
        .rules("L-3")
        .when(&[Sent("put")])
        .begins_election()
        .shows(acquire),
    line("on Done, the reply to my Put:").when(&[Received("done")]),
    line("  if it is outdated or came too late: ignore it").when(&[Reason("old_answer answered_too_late")]).routine(),
    line("  count renewDeadline from when I sent the Put")
        .rules("L-4")
        .switch("count_from_the_answer")
        .when(&[Rule("L-3 L-4")])
        .routine()
        .shows(|s| Some(format!("version {} is mine", s.field("version")?))),
    line("  if I wasn't the leader: start leading").rules("L-3").when(&[Note("took_lease")]).shows(|s| {
        s.note("took_lease").map(|[transitions, ..]| format!("{} leads with transitions {transitions}", s.me))
    }),
    line("on Conflict, or another holder's record:").when(&[Received("conflict")]).or(&[Reason("another_holds_it")]),
    line("  my copy was out of date: take the stored record")
        .rules("L-2")
        .routine_unless(|s| s.before.role().leader == Some(s.me))
        .shows(|s| Some(format!("{}, version {}", holder(s.field("holder")?), s.field("version")?))),
    line("  if I lead but am not the holder: stop leading").rules("L-5").when(&[Reason("another_holds_it")]),
    line("when renewDeadline passes without a renewal:").when(&[Timer("deadline")]),
    line("  if there is a grace period: wait that long first")
        .rules("L-8")
        .when(&[Note("in_jeopardy")])
        .shows(|s| Some(format!("the grace period is {}", s.duration_setting("grace")?))),
    line("  stop leading")
        .rules("L-5")
        .switch("never_give_up")
        .when(&[Note("lost_lease")])
        .shows(|s| Some(format!("renewDeadline is {}", s.duration_setting("renew_deadline")?))),
    line("to resign:").when(&[Rule("L-6")]),
    line("  stop leading; optionally Put(holder ← none)").rules("L-6"),
    line("lease service, on Put(holder, version):").when(&[Received("put")]),
    line("  if version ≠ stored version + 1: reply Conflict")
        .rules("L-3")
        .switch("last_writer_wins")
        .when(&[Reason("version_has_moved")])
        .shows(conflict),
    line("  if the lease is in its lockDelay: reply Conflict").rules("L-7").when(&[Reason("lock_delay")]),
    line("  store the record; reply Done")
        .rules("L-3")
        .when(&[NoReason])
        .routine_unless(|s| {
            s.field("holder") != Some(s.before.process("holder").map_or(0, |node| node.number().into()))
        })
        .shows(|s| Some(format!("{}, version {}", holder(s.field("holder")?), s.field("version")?))),
    line("lease service, if it expires leases itself:").when(&[Rule("L-9")]),
    line("  after leaseDuration: holder ← none; notify everyone")
        .rules("L-9")
        .shows(|s| s.note("ended_lease").map(|[holder, ..]| format!("N{holder} didn't renew"))),
];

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
