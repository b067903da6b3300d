//! A scorecard's data, choices, explanations and fixes. `long::scorecard_combinations` runs every combination.

use crate::designs::{design, designs};
use conclave_engine::playback::SeekTarget;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Fault, ProcessId, SECOND, Target as FaultTarget};
use conclave_formats::replay::replay_until;
use conclave_formats::url::Url;
use conclave_learn::design::scorecard::{Choices, Fix, FixSearch, Row, TIMING_COUNT, Verdict};
use conclave_learn::design::{Design, DesignRoute, DesignView, Trial, WorkStep};
use conclave_learn::mock_attempt::Screen;
use conclave_text::Words;
use std::collections::BTreeSet;
use std::pin::pin;
use std::task::{Context, Poll, Waker};

fn resolve(design: &Design, query: &str) -> (Choices, Vec<String>) {
    let route = DesignRoute::parse(&Url::parse(&format!("#/learn/interview/mock/x?part=scorecard&{query}")));
    design.scorecard.resolve(route.choices.iter().map(|(switch, value)| (switch, value)))
}

/// The recommended design, with the changes in `query`.
fn changed(design: &Design, query: &str) -> Choices {
    let pairs = design.scorecard.ids(&design.scorecard.recommended());
    let recommended: Vec<String> = pairs.iter().map(|(switch, value)| format!("{switch}={value}")).collect();
    let (choices, problems) = resolve(design, &format!("{}&{query}", recommended.join("&")));
    assert_eq!(problems, Vec::<String>::new());
    choices
}

fn indexes(design: &Design, failure: &str, target: &str) -> (usize, usize) {
    let scorecard = &design.scorecard;
    let row = scorecard.failures.iter().position(|it| it.id == failure).unwrap();
    (row, scorecard.targets.iter().position(|it| it.id == target).unwrap())
}

fn worst_run(id: &str, query: &str, failure: &str, target: &str) -> Trial {
    let design = design(id);
    let (row, column) = indexes(&design, failure, target);
    let (choices, failure) = (changed(&design, query), &design.scorecard.failures[row]);
    let cell = design.row(&choices, failure).unwrap().cells[column];
    design.worst_run(&choices, failure, &design.scorecard.targets[column], cell).unwrap()
}

fn fixes(id: &str, query: &str, failure: &str, target: &str) -> Vec<Fix> {
    let design = design(id);
    let (row, column) = indexes(&design, failure, target);
    let choices = changed(&design, query);
    let rows = table(&design, &choices);
    let search =
        FixSearch { scorecard: &design.scorecard, choices: &choices, rows: &rows, failure: row, target: column };
    let mut evaluate =
        async |choices: &Choices, failure: usize| design.row(choices, &design.scorecard.failures[failure]);
    let Poll::Ready(fixes) = pin!(search.run(&mut evaluate)).poll(&mut Context::from_waker(Waker::noop())) else {
        panic!("nothing pauses the search");
    };
    fixes.unwrap()
}

fn table(design: &Design, choices: &Choices) -> Vec<Row> {
    design.scorecard.failures.iter().map(|failure| design.row(choices, failure).unwrap()).collect()
}

fn explain(design: &Design, player: &Player) -> String {
    design.scorecard.explain_run(&Words::for_algorithm("lease"), player.sim())
}

fn free_play(design: &Design, query: &str) -> Player {
    let (recording, from) = design.healthy_run(&changed(design, query)).unwrap();
    replay_until(&recording, SeekTarget::At(from)).unwrap()
}

#[test]
fn the_recommended_design_misses_only_what_a_trade_off_waives() {
    for design in designs() {
        let scorecard = &design.scorecard;
        for failure in &scorecard.failures {
            let row = design.row(&scorecard.recommended(), failure).unwrap();
            let expected = if failure.trade_off.is_some() { Verdict::Waived } else { Verdict::Met };
            assert_eq!(scorecard.summary(failure, &row), expected, "{}: {}", design.id, failure.id);
        }
    }
}

#[test]
fn every_id_in_a_design_names_a_switch_a_value_or_a_target() {
    for design in designs() {
        let scorecard = &design.scorecard;
        let options = design.parts.iter().flat_map(|part| &part.options).map(|option| &option.sets);
        for (switch, value) in options.chain(scorecard.notes.iter().map(|note| &note.when)).flatten() {
            let values = &scorecard.switches[scorecard.switch_index(switch).unwrap()].values;
            assert!(values.iter().any(|known| known.id == *value), "{}: {switch}={value}", design.id);
        }
        for id in scorecard.failures.iter().flat_map(|failure| &failure.trade_off).flat_map(|it| &it.waives) {
            assert!(scorecard.targets.iter().any(|target| target.id == *id), "{}: {id}", design.id);
        }
    }
}

#[test]
fn each_failure_has_its_timings_and_a_caption_for_each_action() {
    for design in designs() {
        let choices = design.scorecard.recommended();
        for failure in &design.scorecard.failures {
            let runs = design.failure_runs(&choices, failure).unwrap();
            let starts: BTreeSet<_> = runs.iter().map(|run| run.starts_at).collect();
            assert_eq!(starts.len(), TIMING_COUNT, "{}: {}", design.id, failure.id);
            let cell = design.row(&choices, failure).unwrap().cells[0];
            let trial = design.worst_run(&choices, failure, &design.scorecard.targets[0], cell).unwrap();
            let player = replay_until(&trial.recording, SeekTarget::At(trial.end.at)).unwrap();
            for action in &player.sim().history().actions {
                assert!(trial.beats.iter().any(|beat| beat.at == action.at), "{}: {action:?}", failure.id);
            }
        }
    }
}

#[test]
fn a_cell_is_explained_from_its_run() {
    for (id, query, failure, target, result, reason) in [
        ("fail-over", "replication=async", "primary-dies", "lost", "2", "it lacks 2 orders that db-1 confirmed"),
        ("fail-over", "replication=sync", "all-die", "lost", "16", "16 orders, and then lost its disk"),
        ("fail-over", "retries=blind", "primary-dies", "twice", "1", "The database saved order 4, but no reply"),
        ("fail-over", "retries=never", "etcd-down", "failed", "6", "gave up on 6 orders, because it doesn't retry"),
        ("fail-over", "ttl=60s", "primary-dies", "failed", "17", "the outage outlasted its retries"),
        ("fail-over", "sites=two", "site-down", "outage", "Until repaired", "etcd has no majority"),
        ("fail-over", "sites=one", "site-down", "outage", "Until repaired", "No node is running"),
        ("fail-over", "demotion=off", "partition", "primaries", "Until repaired", "but db-1 still accepts writes"),
        ("fail-over", "", "standby-link", "outage", "16\u{a0}s", "Commits waited for a synchronous standby"),
        ("scheduler", "unfinished=skip", "crash-before", "missed", "1", "sched-1 claimed the run for invoice 1"),
        (
            "scheduler",
            "idempotency_key=off",
            "crash-after",
            "twice",
            "1",
            "sched-1 sent invoice 1, and sched-2 sent it",
        ),
        ("scheduler", "schedulers=one", "crash-after", "delay", "Until repaired", "No other machine can take over"),
        ("lock-service", "token=off", "pause-write", "ledger", "1", "Without a fencing token"),
        ("lock-service", "", "pause-write", "ledger", "0", "rejected worker-1's old token"),
        ("lock-service", "service=redis", "service-wiped", "ledger", "1", "issued both the same token"),
        (
            "kafka",
            "acks=1&idempotence=off",
            "leader-dies",
            "lost",
            "1",
            "lacks 1 message that broker-1 confirmed. With acks=1",
        ),
        ("kafka", "acks=1&idempotence=off", "partition", "lost", "12 and rising", "of them after it had been replaced"),
        ("kafka", "min_isr=1", "last-dies", "lost", "14", "With a minimum ISR of 1"),
        ("lock-service", "lock_ttl=30s", "crash", "delay", "34\u{a0}s", "only after worker-1's lock had expired"),
        ("scheduler", "unfinished=skip", "partition", "delay", "41\u{a0}s", "sched-1 had claimed it"),
        ("fail-over", "", "pause", "primaries", "200\u{a0}ms", "db-1 also accepted writes"),
        ("fail-over", "replication=async&demotion=off", "primary-dies", "lost", "2", "db-2 took over. However"),
        ("fail-over", "sites=one", "site-down", "lost", "0", "3 are only on machines that are down"),
        ("kafka", "min_isr=3", "follower-dies", "failed", "12 and rising", "12 messages are still waiting"),
        ("kafka", "min_isr=1", "last-dies", "lost", "14", "No other broker was eligible, and it was the last known"),
        ("kafka", "unclean=on", "stale-left", "lost", "7", "an unclean election took the first live broker"),
        (
            "scheduler",
            "unique_key=off",
            "lease-down",
            "calls",
            "32 and rising",
            "Without a unique key, every claim succeeds",
        ),
        ("kafka", "idempotence=off", "leader-dies", "twice", "1", "Without idempotence"),
        ("kafka", "min_isr=3", "follower-dies", "outage", "Until repaired", "The ISR is below its minimum"),
    ] {
        let trial = worst_run(id, query, failure, target);
        assert_eq!(trial.result, result, "{id} {query} {failure}");
        assert!(trial.end.caption.contains(reason), "{id} {query} {failure}: {}", trial.end.caption);
    }
}

#[test]
fn a_worst_run_tells_the_fault_its_detection_and_the_takeover() {
    let beats = worst_run("fail-over", "ttl=30s", "primary-dies", "outage").beats;
    let captions: Vec<&str> = beats.iter().map(|beat| &*beat.caption).collect();
    assert!(
        matches!(captions[..], [fault, detection, takeover]
            if fault.contains("loses power") && detection.contains("key expired") && takeover.contains("synchronous standby")
        ),
        "{captions:?}"
    );
}

#[test]
fn a_fix_is_one_harmless_change_if_there_is_one() {
    let found = fixes("fail-over", "retries=blind", "primary-dies", "twice");
    assert_eq!(found.iter().map(|fix| &*fix.changes).collect::<Vec<_>>(), ["retries with an order ID"]);
    assert!(found[0].is_single_change && found[0].side_effect.is_none());
}

#[test]
fn a_fix_is_not_offered_if_it_breaks_another_failure_and_a_better_one_exists() {
    let changes = |found: Vec<Fix>| found.into_iter().map(|fix| fix.changes).collect::<Vec<_>>();
    let found = fixes("scheduler", "schedulers=leader&idempotency_key=off", "crash-after", "twice");
    assert_eq!(changes(found), ["an idempotency key"]);
    assert_eq!(changes(fixes("kafka", "min_isr=1", "last-dies", "lost")), ["a minimum ISR of 2"]);
}

#[test]
fn the_verdict_names_the_missed_targets() {
    let describe = |id, query| design(id).scorecard.describe(&table(&design(id), &changed(&design(id), query)));
    let (headline, details) = describe("lock-service", "lock_ttl=30s");
    assert_eq!((&*headline, &*details), ("It passes 1 of 4 failures", "Missed targets: \"Delay\""));
    assert_eq!(describe("lock-service", "").1, "It meets every target.");
    assert_eq!(describe("kafka", "").1, "It meets every target, apart from the trade-offs.");
}

#[test]
fn a_fix_that_breaks_another_target_says_so() {
    let found = fixes("kafka", "retries=off&idempotence=off", "leader-dies", "failed");
    assert_eq!(found.len(), 1);
    assert_eq!(found[0].changes, "retries");
    assert!(found[0].side_effect.as_ref().unwrap().contains("Written twice"));
}

#[test]
fn without_a_single_fix_only_the_changes_that_matter_are_proposed() {
    let found = fixes("fail-over", "ttl=60s&sites=one&retries=never&demotion=off", "site-down", "outage");
    assert_eq!(found.len(), 1);
    assert!(!found[0].is_single_change);
    assert_eq!(found[0].changes, "a 20 s TTL and three sites");
}

#[test]
fn unknown_choices_are_reported_and_the_others_are_kept() {
    let design = design("fail-over");
    let (choices, problems) = resolve(&design, "replication=STRICT&ttl=5s&sitez=two&utm_source=x&theme=dark");
    assert_eq!(choices, resolve(&design, "replication=strict").0);
    assert_eq!(
        problems,
        [
            "\"5s\" is not a value of \"ttl\", whose values are 60s, 30s and 20s. \"The leader key expires after\" is set to \"60 s\" instead.",
            "This design has no switch \"sitez\". Its switches are replication, ttl, demotion, retries and sites.",
        ]
    );
}

#[test]
fn a_rejected_combination_gives_way_and_can_not_be_chosen() {
    let design = design("kafka");
    let scorecard = &design.scorecard;
    let (choices, problems) = resolve(&design, "acks=1&retries=on&idempotence=on");
    assert_eq!(choices, resolve(&design, "retries=on").0);
    assert_eq!(problems, ["Kafka rejects idempotence without acks=all. \"Idempotence\" is set to \"Off\" instead."]);
    let remark = "Idempotence: \"On\" is disabled. Kafka rejects idempotence without acks=all.";
    assert_eq!(scorecard.remarks(&choices).last().unwrap(), remark);
    assert_eq!(scorecard.single_changes(&scorecard.recommended()).len(), 4);
    assert_eq!(scorecard.combinations().len(), 30);
}

#[test]
fn every_view_and_switch_survives_its_url() {
    for design in designs() {
        let choices = design.scorecard.ids(&design.scorecard.recommended());
        let run = DesignView::WorstRun { failure: "pause".into(), target: "lost".into() };
        let parts = [Screen::Choose, Screen::Watch, Screen::Say].map(|screen| DesignView::Part(2, screen));
        for view in [
            DesignView::Resume,
            DesignView::Intro,
            DesignView::Summary,
            DesignView::Scorecard,
            DesignView::FreePlay,
            run,
        ]
        .into_iter()
        .chain(parts)
        {
            let origin = DesignRoute::parse(&Url::parse("#/learn/interview/mock/x?plan=60-minutes&lock=1"));
            let route = origin.leading_to(view, choices.clone());
            assert_eq!(DesignRoute::parse(&Url::parse(&route.url(&design.id))), route);
        }
    }
    assert_eq!(design("kafka").part_url(1), "#/learn/interview/mock/kafka?part=2");
}

#[test]
fn the_price_is_the_latency_or_what_the_design_needs() {
    let price = |id, query| design(id).price(&changed(&design(id), query)).unwrap();
    let before = price("fail-over", "replication=async");
    assert_eq!(price("fail-over", "").describe(Some(&before)), "a write takes 22\u{a0}ms, up from 2\u{a0}ms.");
    assert_eq!(price("scheduler", "unique_key=off").describe(None), "it needs a billing service that remembers keys.");
}

#[test]
fn free_play_is_judged_by_the_same_targets() {
    let design = design("fail-over");
    let outage = &design.scorecard.targets[indexes(&design, "pause", "outage").1];
    let mut player = free_play(&design, "ttl=30s");
    player.apply_action(Fault::PowerOff(FaultTarget::Process(ProcessId::Node(1))));
    player.advance(20 * SECOND);
    let score = outage.measure.score(player.sim());
    assert!(outage.is_met(score) && outage.measure.format_live(score).ends_with("so far"));
    player.advance(40 * SECOND);
    let score = outage.measure.score(player.sim());
    assert!(!outage.is_met(score) && !score.is_ongoing, "{score:?}");
    assert!(explain(&design, &player).contains("without a primary"));
}

#[test]
fn an_aimed_crash_hits_its_gap() {
    for (id, query, step, expected) in [
        ("scheduler", "schedulers=leader&unfinished=skip", WorkStep::Claim, "had the longest wait"),
        ("scheduler", "schedulers=leader&unfinished=skip", WorkStep::Send, "and never sent it"),
        ("scheduler", "schedulers=leader&idempotency_key=off", WorkStep::Record, "sent it again"),
        ("lock-service", "idempotency_key=off", WorkStep::Charge, "had the longest wait"),
        ("lock-service", "idempotency_key=off", WorkStep::Record, "charged it again"),
    ] {
        let design = design(id);
        let mut player = free_play(&design, query);
        let node = step.play_until(&mut player).unwrap();
        player.apply_action(Fault::Crash(FaultTarget::Process(node)));
        player.advance(40 * SECOND);
        let reason = explain(&design, &player);
        assert!(reason.contains(expected), "{id} {step:?}: {reason}");
    }
}
