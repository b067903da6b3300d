//! Every combination of every scorecard, against rules that follow from the real systems.

use crate::designs::designs;
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::facts::{ChargeFate, RequestFate};
use conclave_engine::sim::{SECOND, Simulation};
use conclave_formats::replay::replay_until;
use conclave_learn::design::scorecard::{Choices, FailureRun, Row, Verdict};
use conclave_learn::design::{Design, Measure, Score};
use std::sync::LazyLock;

struct Table {
    design: &'static Design,
    choices: Choices,
    rows: Vec<Row>,
}

static DESIGNS: LazyLock<Vec<Design>> = LazyLock::new(designs);
static TABLES: LazyLock<Vec<Table>> = LazyLock::new(|| {
    let evaluate = |design: &'static Design, choices: Choices| {
        let rows = design.scorecard.failures.iter().map(|failure| design.row(&choices, failure).unwrap()).collect();
        Table { design, choices, rows }
    };
    DESIGNS.iter().flat_map(|it| it.scorecard.combinations().into_iter().map(|one| evaluate(it, one))).collect()
});

fn tables(id: &str) -> impl Iterator<Item = &'static Table> {
    TABLES.iter().filter(move |table| table.design.id == id)
}

impl Table {
    fn name(&self) -> String {
        let ids = self.design.scorecard.ids(&self.choices);
        ids.iter().map(|(switch, value)| format!("{switch}={value}")).collect::<Vec<_>>().join(" ")
    }

    /// Whether it has all of these choices, such as `acks=all min_isr=2`.
    fn has(&self, choices: &str) -> bool {
        choices.split(' ').all(|choice| self.name().split(' ').any(|own| own == choice))
    }

    fn score(&self, failure: &str, target: &str) -> Score {
        let scorecard = &self.design.scorecard;
        let row = scorecard.failures.iter().position(|it| it.id == failure).unwrap();
        self.rows[row].cells[scorecard.targets.iter().position(|it| it.id == target).unwrap()].score
    }

    fn ever(&self, target: &str) -> bool {
        self.design.scorecard.failures.iter().any(|failure| self.score(&failure.id, target).amount > 0)
    }

    #[track_caller]
    fn expect(&self, failure: &str, target: &str, is_above_zero: bool) {
        assert_eq!(self.score(failure, target).amount > 0, is_above_zero, "{failure}, {target}: {}", self.name());
    }

    fn passes(&self) -> bool {
        let scorecard = &self.design.scorecard;
        scorecard.failures.iter().zip(&self.rows).all(|(failure, row)| scorecard.passes(failure, row))
    }
}

#[test]
fn the_database_follows_the_rules_of_replication() {
    for table in tables("fail-over") {
        let name = table.name();
        assert_eq!(table.ever("lost"), !table.has("replication=strict"), "{name}");
        table.expect("primary-dies", "lost", table.has("replication=async"));
        table.expect("partition", "lost", table.has("replication=async"));
        assert!(table.has("retries=blind") || !table.ever("twice"), "{name}");
        table.expect("standby-link", "twice", table.has("retries=blind") && !table.has("replication=async"));
        table.expect("standby-dies", "outage", !table.has("replication=async"));
        table.expect("partition", "primaries", table.has("demotion=off"));
        // The pause of 40 s outlasts the shorter keys.
        table.expect("pause", "primaries", !table.has("ttl=60s"));
        table.expect("primary-dies", "primaries", false);
        assert_eq!(table.score("site-down", "outage").is_ongoing, !table.has("sites=three"), "{name}");
        // The key outlives its holder by at least the TTL minus one renewal interval.
        let ttl = [20, 30, 60].into_iter().find(|ttl| table.has(&format!("ttl={ttl}s"))).unwrap() * SECOND;
        assert!(
            (ttl - 5 * SECOND..ttl + 10 * SECOND).contains(&table.score("primary-dies", "outage").amount),
            "{name}"
        );
        table.expect("primary-dies", "failed", !table.has("ttl=20s") || table.has("retries=never"));
        table.expect("etcd-down", "outage", table.has("demotion=on") && !table.has("ttl=60s"));
    }
}

/// Reads the disks, and not the verdicts on the app's requests.
#[test]
fn strict_replication_keeps_each_confirmed_order_on_a_surviving_disk() {
    for table in tables("fail-over").filter(|table| table.has("replication=strict retries=id")) {
        for failure in &table.design.scorecard.failures {
            for run in table.design.failure_runs(&table.choices, failure).unwrap().iter().step_by(3) {
                let player = replay_until(&run.recording, SeekTarget::At(run.ends_at)).unwrap();
                let sim = player.sim();
                for (_, index) in sim.facts().app().unwrap().requests().iter().filter_map(|it| it.confirmation) {
                    let is_kept = sim.topology().nodes().any(|node| sim.has_database_write(node, index));
                    assert!(is_kept, "{}: {}", failure.id, table.name());
                }
            }
        }
    }
}

#[test]
fn the_scheduler_follows_the_rules_of_delivery() {
    for table in tables("scheduler") {
        let name = table.name();
        assert!(!table.has("idempotency_key=on") || !table.ever("twice"), "{name}");
        assert!(!table.has("unfinished=retry") || !table.ever("missed"), "{name}");
        assert!(!table.has("unique_key=on unfinished=skip") || !table.ever("twice"), "at most once: {name}");
        let all_send = table.has("schedulers=all unique_key=off");
        assert_eq!(table.score("lease-down", "calls").amount > 5, all_send, "{name}");
        table.expect("crash-before", "missed", table.has("unfinished=skip") && !all_send);
        let repeats = all_send || table.has("unfinished=retry") && !table.has("schedulers=one");
        table.expect("crash-after", "twice", repeats && table.has("idempotency_key=off"));
        assert_eq!(table.score("crash-after", "delay").is_ongoing, table.has("schedulers=one"), "{name}");
        assert_eq!(table.score("lease-down", "delay").amount > 5 * SECOND, table.has("schedulers=leader"), "{name}");
    }
}

#[test]
fn payments_need_a_key_for_the_provider_and_a_token_for_the_ledger() {
    for table in tables("lock-service") {
        for failure in ["pause-charge", "pause-write", "crash"] {
            table.expect(failure, "twice", table.has("idempotency_key=off"));
        }
        assert!(!table.has("idempotency_key=on") || !table.ever("twice"), "{}", table.name());
        table.expect("pause-write", "ledger", table.has("token=off"));
        table.expect("service-wiped", "ledger", table.has("service=redis") && !table.has("token=claim"));
        table.expect("crash", "ledger", false);
        assert_eq!(table.score("crash", "delay").amount > 30 * SECOND, table.has("lock_ttl=30s"), "{}", table.name());
    }
}

#[test]
fn kafka_follows_the_rules_of_its_settings() {
    for table in tables("kafka") {
        let name = table.name();
        let is_replicated = table.has("acks=all") && !table.has("min_isr=1");
        assert!(table.has("retries=on idempotence=off") || !table.ever("twice"), "{name}");
        assert_eq!(table.ever("failed"), table.has("retries=off") || table.has("acks=all min_isr=3"), "{name}");
        table.expect("follower-link", "outage", table.has("acks=all"));
        assert!(!(is_replicated && table.has("unclean=off") && table.ever("lost")), "{name}");
        table.expect("leader-dies", "lost", table.has("acks=1"));
        table.expect("partition", "lost", table.has("acks=1"));
        table.expect("last-dies", "lost", !is_replicated);
        table.expect("follower-dies", "lost", false);
        table.expect("follower-dies", "outage", table.has("acks=all"));
        assert_eq!(table.score("follower-dies", "outage").is_ongoing, table.has("acks=all min_isr=3"), "{name}");
        if table.has("acks=all") && !table.has("min_isr=3") {
            table.expect("stale-left", "lost", table.has("unclean=on"));
        }
    }
}

#[test]
fn only_designs_that_can_be_defended_in_an_interview_pass() {
    let passing: Vec<String> = TABLES.iter().filter(|table| table.passes()).map(Table::name).collect();
    assert_eq!(
        passing,
        [
            // A pool of workers.
            "schedulers=all unique_key=on unfinished=retry idempotency_key=on",
            // A leader that retries. The idempotency key makes a stale leader harmless, and the unique key saves its call.
            "schedulers=leader unique_key=off unfinished=retry idempotency_key=on",
            "schedulers=leader unique_key=on unfinished=retry idempotency_key=on",
            "replication=strict ttl=20s demotion=on retries=id sites=three",
            // With row claims, the lock is only for efficiency, so Redis is good enough.
            "lock_ttl=10s service=redis token=claim idempotency_key=on",
            "lock_ttl=10s service=etcd token=on idempotency_key=on",
            "lock_ttl=10s service=etcd token=claim idempotency_key=on",
            // Row claims alone. The lock service isn't used.
            "lock_ttl=none service=redis token=claim idempotency_key=on",
            "lock_ttl=none service=etcd token=claim idempotency_key=on",
            "acks=all min_isr=2 unclean=off retries=on idempotence=on",
        ]
    );
}

#[test]
fn every_switch_changes_some_cell() {
    let scores =
        |table: &Table| table.rows.iter().flat_map(|row| &row.cells).map(|cell| cell.score).collect::<Vec<_>>();
    for design in DESIGNS.iter() {
        for (index, switch) in design.scorecard.switches.iter().enumerate() {
            let matters = tables(&design.id).any(|table| {
                let neighbor = table.choices.with(index, 0);
                tables(&design.id).any(|other| other.choices == neighbor && scores(other) != scores(table))
            });
            assert!(matters, "{}: {}", design.id, switch.id);
        }
    }
}

#[test]
fn a_trade_off_waives_only_what_no_design_can_have_with_the_rest() {
    for design in DESIGNS.iter() {
        let scorecard = &design.scorecard;
        for (index, failure) in scorecard.failures.iter().enumerate().filter(|(_, it)| it.trade_off.is_some()) {
            let verdicts = || tables(&design.id).map(|table| scorecard.verdicts(failure, &table.rows[index]));
            for (column, target) in scorecard.targets.iter().enumerate().filter(|(_, it)| failure.waives(it)) {
                let mut designs_that_meet_it = verdicts().filter(|row| row[column] == Verdict::Met).peekable();
                assert!(designs_that_meet_it.peek().is_some(), "{}: {} is never met", failure.id, target.id);
                assert!(
                    designs_that_meet_it.all(|row| row.contains(&Verdict::Missed)),
                    "{}: {}",
                    failure.id,
                    target.id
                );
            }
        }
    }
}

/// What the row of results below the drawing counts.
fn count_on_stage(sim: &dyn Simulation, measure: Measure) -> Option<usize> {
    let requests = sim.facts().app().map(|app| app.requests()).unwrap_or_default();
    // The row also says how many of the duplicated requests the app gave up on.
    let abandoned = requests.iter().filter(|it| it.fate == RequestFate::Duplicated && it.is_abandoned()).count();
    let is_down = sim.facts().app().and_then(|app| app.longest_outage()).is_some_and(|it| it.period.until.is_none());
    let waiting = requests.iter().filter(|request| is_down && request.finished_at.is_none()).count();
    let requests = |fate| requests.iter().filter(|request| request.fate == fate).count();
    let charges = |fate| sim.facts().charges().iter().filter(|(_, other)| *other == fate).count();
    match measure {
        Measure::Lost => Some(requests(RequestFate::Lost)),
        Measure::Twice => Some(requests(RequestFate::Duplicated) + charges(ChargeFate::Repeated)),
        Measure::Failed => Some(requests(RequestFate::Failed) + requests(RequestFate::Unknown) + abandoned + waiting),
        Measure::Missed => Some(charges(ChargeFate::Never)),
        _ => None,
    }
}

#[test]
fn the_player_shows_the_number_of_each_cell() {
    for table in TABLES.iter() {
        let scorecard = &table.design.scorecard;
        for (failure, row) in scorecard.failures.iter().zip(&table.rows) {
            for (target, &cell) in scorecard.targets.iter().zip(&row.cells).filter(|(_, cell)| cell.score.amount > 0) {
                let place = format!("{}, {}: {}", failure.id, target.id, table.name());
                let trial = table.design.worst_run(&table.choices, failure, target, cell).unwrap();
                let player = replay_until(&trial.recording, SeekTarget::At(trial.end.at)).unwrap();
                assert_eq!(target.measure.final_score(player.sim()), cell.score, "{place}");
                let count = count_on_stage(player.sim(), target.measure);
                assert!(count.is_none_or(|count| count as u64 == cell.score.amount), "{place}: {count:?}");
                assert!(trial.item_count <= 64 && !trial.end.caption.is_empty(), "{place}");
            }
        }
    }
}

#[test]
fn a_longer_run_changes_no_verdict() {
    for table in TABLES.iter().step_by(3) {
        let scorecard = &table.design.scorecard;
        for (failure, row) in scorecard.failures.iter().zip(&table.rows) {
            let mut longer = Row::default();
            let is_worst = |run: &FailureRun| row.cells.iter().any(|cell| cell.starts_at == run.starts_at);
            for run in table.design.failure_runs(&table.choices, failure).unwrap().into_iter().filter(is_worst) {
                longer.record(&FailureRun { ends_at: run.ends_at + 60 * SECOND, ..run }, &scorecard.targets).unwrap();
            }
            let place = format!("{}: {}", failure.id, table.name());
            assert_eq!(scorecard.verdicts(failure, &longer), scorecard.verdicts(failure, row), "{place}");
            let ongoing = |row: &Row| row.cells.iter().map(|cell| cell.score.is_ongoing).collect::<Vec<_>>();
            assert_eq!(ongoing(&longer), ongoing(row), "{place}");
            for ((target, cell), later) in scorecard.targets.iter().zip(&row.cells).zip(&longer.cells) {
                let has_risen = !target.measure.is_time() && later.score > cell.score;
                assert_eq!(cell.is_rising, has_risen, "{place}: {}", target.id);
            }
        }
    }
}
