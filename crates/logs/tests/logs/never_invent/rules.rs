//! For each message that a report can contain, the condition under which it is true.

use super::claims::Claim;
use conclave_text::catalog;

/// A message ID, and whether that message is true.
pub type Rule = (&'static str, fn(&Claim) -> bool);

/// What reports say about the recordings.
pub const RULES: &[Rule] = &[
    ("diagnosis-cut-off", |claim| claim.truth.is_ever_partitioned(claim.who())),
    ("report-opening-cluster", |claim| claim.count() <= claim.truth.members.len()),
    ("report-opening", |claim| claim.count() == claim.truth.members.len()),
    ("report-became-leader", |claim| takes_over_at(claim, claim.who(), claim.at) && had_begun_term(claim)),
    ("diagnosis-successor", |claim| is_successor(claim, claim.flag("is_dated"))),
    ("diagnosis-takeover", |claim| is_successor(claim, !claim.is_approximate("at")) && ever_leaves_role(claim)),
    ("diagnosis-change-count", |claim| {
        claim.count() <= claim.truth.leaders.iter().filter(|leader| leader.until_unix.is_some()).count()
    }),
    ("report-configured-leader-until", starts_as_leader),
    ("report-configured-leader", starts_as_leader),
    ("report-leader-earlier", had_begun_term),
    ("report-leader-undated", ever_leaves_role),
    ("report-leader-by-now", had_begun_term),
    ("report-leader-per-peers", had_begun_term),
    ("report-outcome-leader", |claim| {
        // The logs may end before anyone notices that the leader has failed.
        claim.truth.leads(claim.who(), claim.last)
            || claim.flag("is_uncertain") && had_taken_over(claim, claim.who(), claim.last)
    }),
    ("report-stale-leader-until", is_stale_leader),
    ("report-down-restarted", |claim| claim.truth.is_down(claim.who(), claim.at) && restarts(claim, "back")),
    ("report-follower-restarted", |claim| {
        claim.truth.is_shut_down(claim.who(), claim.time("from")) && restarts(claim, "until")
    }),
    ("report-member-restarted", |claim| restarts(claim, "at")),
    ("report-log-gap", |claim| restarts(claim, "back")),
    ("report-member-down-until", |claim| {
        claim.truth.is_down(claim.who(), claim.time("from")) && restarts(claim, "until")
    }),
    ("report-connections-cause", |claim| claim.truth.is_unavailable(claim.subject, claim.at)),
    ("report-unresponsive", is_unavailable),
    ("report-unresponsive-until-excerpt", is_unavailable),
    ("report-unresponsive-until", |claim| is_unavailable(claim) && is_paused_or_partitioned(claim, claim.at)),
    ("report-silent-until", ever_loses_leadership),
    ("report-quorum-lost", loses_quorum),
    ("report-quorum-lost-members-down", |claim| claim.names().iter().all(|name| claim.truth.is_down(name, claim.at))),
    ("report-quorum-restored", |claim| claim.truth.lacks_quorum(claim.time("at") - 2.0)),
    ("report-handover", |claim| claim.truth.has_handover()),
    ("report-handover-shutdown", |claim| claim.truth.has_handover()),
    ("report-disrupted", is_deposed),
    ("report-renewal-failed", |claim| claim.truth.is_store_failing(claim.at)),
    ("diagnosis-earlier-change", loses_leadership_at),
    ("diagnosis-leader-change", loses_leadership_at),
    ("report-end-undated", ever_loses_leadership),
    ("report-replaced-undated", |claim| claim.truth.is_replaced(claim.who(), claim.last)),
    ("report-unknown-cause", |claim| claim.truth.has_lost_leadership(claim.who(), claim.at)),
    ("diagnosis-explained-end", |claim| claim.truth.has_lost_leadership(claim.who(), claim.at)),
    ("report-lost-by-peers", |claim| {
        claim.truth.has_lost_leadership(claim.who(), claim.at) || claim.truth.has_handover()
    }),
    ("report-lease-expiry", |claim| claim.truth.has_fault(&["SIGKILL", "SIGSTOP"])),
    ("report-leaderless", is_gap),
    ("report-leaderless-before", is_gap),
    ("report-two-leaders", |claim| {
        claim.duration("duration") < claim.truth.longest_overlap() + claim.truth.tolerance()
            && claim.names().iter().all(|name| had_taken_over(claim, name, claim.time("at")))
    }),
    ("report-writes-discarded", |claim| {
        let is_replaced = claim.truth.is_replaced(claim.who(), claim.last);
        claim.truth.system == "redis-sentinel" && ever_loses_leadership(claim) && is_replaced
    }),
    ("diagnosis-marked-down", |claim| {
        !claim.is_approximate("at") && claim.truth.is_unavailable(claim.who(), claim.time("at"))
    }),
    ("diagnosis-unresponsive-resumed", |claim| {
        let mut ends = claim.truth.tenures(claim.who()).map(|leader| claim.truth.serves_until(leader));
        ends.any(|at| is_paused_or_partitioned(claim, at))
    }),
    ("diagnosis-rejoined", |claim| claim.truth.is_replaced(claim.who(), claim.time("at"))),
    ("diagnosis-sentinel-unfinished", |claim| claim.truth.starts_failover(claim.at)),
    // The clock that is said to be off by this much, or one that it is compared with, really is.
    ("report-clock-skew", |claim| {
        claim.truth.clock_ahead_ms.iter().any(|(member, ms)| {
            let is_named = claim.truth.member(claim.who()) == Some(member);
            is_named == claim.flag("ahead") && claim.duration("offset") < ms / 900.0
        })
    }),
];

/// Rules for messages that are rare or never true in the recordings, so that a test run may not exercise them.
const RARE_RULES: &[Rule] = &[
    ("diagnosis-no-leader", is_cluster_leaderless),
    ("diagnosis-no-failover", is_cluster_leaderless),
    ("report-stopped-undated", |claim| restarts(claim, "back")),
    ("report-leader-at-start", |claim| claim.truth.leads(claim.who(), claim.first)),
    ("diagnosis-regained", |claim| is_successor(claim, claim.flag("is_dated"))),
    ("report-stale-leader", is_stale_leader),
    ("report-silent", ever_loses_leadership),
    ("diagnosis-silence", ever_loses_leadership),
    ("diagnosis-gap", ever_loses_leadership),
    ("diagnosis-stale-message", |claim| !claim.truth.is_down(claim.who(), claim.time("at") - 1.0)),
    ("diagnosis-missed-renewal", |claim| claim.truth.is_paused(claim.who(), claim.time("at") + 15.0)),
    ("diagnosis-sentinel-other-master", |claim| claim.truth.tenures(claim.text("master")).next().is_some()),
    ("diagnosis-primaries-overlapped", |claim| {
        claim.duration("duration") < claim.truth.longest_overlap() + claim.truth.tolerance()
    }),
    ("report-quorum-lost-inferred", loses_quorum),
    ("report-handover-requested", |claim| claim.truth.has_handover()),
    ("report-disrupted-after-rejoin", is_deposed),
    ("report-missed-heartbeats", is_deposed),
    ("report-lease-lost", |claim| claim.truth.is_store_failing(claim.at)),
    ("report-shut-down", is_shut_down),
    ("report-shut-down-restarted", |claim| is_shut_down(claim) && restarts(claim, "back")),
    ("report-restarted", |claim| claim.truth.restarts(claim.subject, claim.time("back"))),
    ("report-shutdown-began", |claim| claim.truth.is_shut_down(claim.who(), claim.at)),
    ("diagnosis-shutting-down", |claim| claim.truth.has_fault(&["SIGTERM"])),
    ("diagnosis-contact-restored", |claim| claim.truth.leads(claim.text("leader"), claim.time("until"))),
    ("report-member-back-by", |claim| {
        claim.truth.is_down(claim.who(), claim.time("from"))
            && !claim.truth.is_down(claim.who(), claim.time("until") + 2.0)
    }),
    ("report-member-down", |claim| claim.truth.is_down(claim.who(), claim.time("from"))),
    ("diagnosis-sentinel-down", is_unavailable),
    ("diagnosis-early-failover", |claim| {
        claim.truth.starts_failover(claim.time("at")) && claim.truth.is_replaced(claim.text("master"), f64::MAX)
    }),
    ("report-no-lines", |claim| claim.duration("duration") <= claim.last - claim.first + 0.1),
    ("diagnosis-saw-higher-term", ever_loses_leadership),
    ("report-not-promoted", |claim| {
        claim.truth.is_store_failing(claim.time("at")) && !claim.truth.leads(claim.who(), claim.time("at") + 1.0)
    }),
    ("report-isolated", |claim| claim.truth.is_partitioned(claim.who(), claim.at)),
    // Only the trace records its cluster's initial members joining.
    ("report-membership", |claim| claim.truth.system == "etcd-raft-trace"),
    ("report-clock-stepped-back", |_| false),
    ("report-clock-stepped-forward", |_| false),
    ("report-time-zone", |_| false),
    ("report-duplicate-name", |_| false),
    ("report-demotion-began", |claim| claim.truth.has_handover() || claim.truth.is_store_failing(claim.at)),
    ("report-fatal-error", |_| false),
    ("diagnosis-restarted", |claim| claim.truth.is_restarted_by(claim.who(), claim.time("at"))),
    ("diagnosis-probable-successor", |claim| is_successor(claim, true)),
    ("diagnosis-matched-by-timing", |claim| {
        let members = claim.truth.member(claim.who()).zip(claim.truth.member(claim.text("name")));
        members.is_none_or(|(writer, named)| writer == named)
    }),
    ("diagnosis-failover-retried", |claim| claim.truth.leaders.len() > 1),
    ("diagnosis-predecessor-silent", |claim| claim.truth.is_unavailable(claim.who(), claim.time("at"))),
    ("diagnosis-serving-again", |claim| claim.truth.leads(claim.who(), claim.time("at"))),
    ("report-outcome-masters", |claim| claim.names().iter().all(|name| had_taken_over(claim, name, claim.last))),
    ("report-outcome-vacant", |claim| {
        // An excerpt may lack the lines about the election that ended the outage.
        if claim.flag("is_excerpt") {
            return !claim.truth.gaps().is_empty();
        }
        let margin = claim.truth.estimate_tolerance();
        let serves = |leader| claim.truth.serves_until(leader) > claim.last;
        !claim.truth.leaders.iter().any(|leader| leader.from() < claim.last - margin && serves(leader))
    }),
    ("report-outcome-last-leader", loses_leadership_at),
    ("report-outcome-no-successor", ever_leaves_role),
    ("report-outcome-no-contact", |claim| {
        claim.truth.is_unavailable("", claim.time("at")) || takes_over_at(claim, claim.who(), claim.time("at"))
    }),
    ("report-outcome-store-failing", |claim| claim.truth.is_store_failing(claim.time("at"))),
    ("report-outcome-unreachable", |claim| {
        [claim.who(), claim.text("peer")].iter().any(|name| claim.truth.is_unavailable(name, claim.time("at")))
    }),
    ("diagnosis-voter-added", |_| false),
    ("diagnosis-member-removed", |_| false),
    ("report-leader-removed", |_| false),
];

pub fn find_rule(id: &str) -> Option<Rule> {
    RULES.iter().chain(RARE_RULES).find(|rule| rule.0 == id).copied()
}

fn unchecked_patterns() -> impl Iterator<Item = &'static str> {
    include_str!("unchecked_messages.txt").lines().filter(|line| !line.starts_with('#')).flat_map(str::split_whitespace)
}

fn matches(pattern: &str, id: &str) -> bool {
    pattern.strip_suffix('*').map_or(pattern == id, |prefix| id.starts_with(prefix))
}

pub fn is_unchecked(id: &str) -> bool {
    unchecked_patterns().any(|pattern| matches(pattern, id))
}

fn takes_over_at(claim: &Claim, member: &str, at: f64) -> bool {
    // Patroni logs a promotion before PostgreSQL completes it.
    claim.truth.tenures(member).any(|leader| (leader.from() - at).abs() < claim.truth.tolerance() + 0.5)
}

fn had_taken_over(claim: &Claim, member: &str, at: f64) -> bool {
    claim.truth.tenures(member).any(|leader| leader.from() < at + claim.truth.estimate_tolerance())
}

fn is_successor(claim: &Claim, is_dated: bool) -> bool {
    let is_true = if is_dated { takes_over_at } else { had_taken_over };
    is_true(claim, claim.text("to"), claim.time("at"))
}

/// Whether the member had taken over by the statement's time, in the term that the message gives.
fn had_begun_term(claim: &Claim) -> bool {
    claim.truth.tenures(claim.who()).any(|real| {
        claim.term().zip(real.term).is_none_or(|(term, real)| term == real)
            && real.from() < claim.at + claim.truth.estimate_tolerance()
    })
}

fn starts_as_leader(claim: &Claim) -> bool {
    // A former master that restarts may keep that role too briefly for the polling to have seen it.
    let returns = claim.truth.restarts(claim.who(), claim.at) && had_taken_over(claim, claim.who(), claim.at);
    returns || claim.truth.leads(claim.who(), claim.at + 2.0)
}

fn is_stale_leader(claim: &Claim) -> bool {
    let is_unaware = claim.truth.has_fault(&["SIGSTOP"]) || claim.truth.leads(claim.who(), claim.at);
    is_unaware && claim.truth.is_replaced(claim.who(), claim.at)
}

fn ever_loses_leadership(claim: &Claim) -> bool {
    claim.truth.has_lost_leadership(claim.who(), claim.last)
}

fn ever_leaves_role(claim: &Claim) -> bool {
    ever_loses_leadership(claim) || claim.truth.is_replaced(claim.who(), claim.last)
}

fn loses_leadership_at(claim: &Claim) -> bool {
    claim.truth.has_lost_leadership(claim.who(), if claim.is_approximate("at") { claim.last } else { claim.time("at") })
}

fn is_deposed(claim: &Claim) -> bool {
    claim.truth.leads(claim.who(), claim.at) && claim.truth.has_lost_leadership(claim.who(), claim.at)
}

fn loses_quorum(claim: &Claim) -> bool {
    claim.truth.lacks_quorum(claim.at) || is_unavailable(claim)
}

fn is_unavailable(claim: &Claim) -> bool {
    claim.truth.is_unavailable(claim.who(), claim.at)
}

fn is_paused_or_partitioned(claim: &Claim, at: f64) -> bool {
    claim.truth.is_paused(claim.who(), at) || claim.truth.is_partitioned(claim.who(), at)
}

fn is_shut_down(claim: &Claim) -> bool {
    // Patroni shuts PostgreSQL down during a switchover.
    claim.truth.is_shut_down(claim.who(), claim.at) || claim.truth.has_handover()
}

fn restarts(claim: &Claim, time: &str) -> bool {
    claim.truth.restarts(claim.who(), claim.time(time))
}

/// Whether no leader served through the start of the period. An excerpt may lack the lines about its end.
fn is_cluster_leaderless(claim: &Claim) -> bool {
    let (from, until) = claim.period("period");
    let margin = claim.truth.estimate_tolerance();
    !claim
        .truth
        .leaders
        .iter()
        .any(|leader| leader.from() < from - margin && claim.truth.serves_until(leader) > until.min(from + margin))
}

fn is_gap(claim: &Claim) -> bool {
    claim.truth.gaps().iter().any(|gap| (gap - claim.duration("duration")).abs() < claim.truth.estimate_tolerance())
}

#[test]
fn every_report_message_has_a_rule_or_is_listed_as_unchecked() {
    for id in [catalog::ids("report-"), catalog::ids("diagnosis-")].concat() {
        assert_ne!(find_rule(id).is_some(), is_unchecked(id), "{id} needs either a rule or a place in the list");
    }
}

/// A rule for a message that was renamed would pass without checking anything.
#[test]
fn every_rule_names_a_message() {
    let ids = catalog::ids("");
    for pattern in RULES.iter().chain(RARE_RULES).map(|rule| rule.0).chain(unchecked_patterns()) {
        assert!(ids.iter().any(|id| matches(pattern, id)), "no catalog has {pattern}");
    }
}
