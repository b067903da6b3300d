//! The store in isolation: which fencing tokens it accepts and what it counts as damage (docs/protocols/fencing.md).

use conclave_engine::sim::cluster::term_and_role::FencingToken;
use conclave_engine::sim::{FencingMode, Job, ProcessId, Store, StoreConfig, StoreMessage, WriteOutcome};

const A: ProcessId = ProcessId::Node(1);
const B: ProcessId = ProcessId::Node(2);

struct TestStore {
    store: Store,
    now: u64,
    request: u64,
}

impl TestStore {
    fn new(fencing: FencingMode, job: Job) -> TestStore {
        TestStore { store: Store::new(StoreConfig { fencing, grants_tokens: false }, job), now: 0, request: 0 }
    }

    fn write(&mut self, writer: ProcessId, token: u64, number: u64) -> Option<StoreMessage> {
        self.request += 1;
        self.retry(writer, token, number)
    }

    /// Sends a write with the previous request id. A token of 0 means no token.
    fn retry(&mut self, writer: ProcessId, token: u64, number: u64) -> Option<StoreMessage> {
        self.now += 1;
        let token = (token > 0).then(|| FencingToken::new(token));
        let message = StoreMessage::Write { request: self.request, token, number, finishes: false };
        self.store.receive(self.now, writer, message)
    }

    fn finish(&mut self, writer: ProcessId, number: u64) {
        self.now += 1;
        self.request += 1;
        let message = StoreMessage::Write { request: self.request, token: None, number, finishes: true };
        self.store.receive(self.now, writer, message);
    }

    fn raise_fence(&mut self, writer: ProcessId, token: u64) -> Option<StoreMessage> {
        self.now += 1;
        self.request += 1;
        let token = Some(FencingToken::new(token));
        self.store.receive(self.now, writer, StoreMessage::RaiseFence { request: self.request, token })
    }

    fn outcomes(&self) -> Vec<WriteOutcome> {
        self.store.ledger.iter().map(|row| row.outcome).collect()
    }
}

fn is_fenced(reply: Option<StoreMessage>, newer_token: u64) -> bool {
    matches!(reply, Some(StoreMessage::Fenced { seen, .. }) if seen == FencingToken::new(newer_token))
}

fn is_accepted(reply: Option<StoreMessage>) -> bool {
    matches!(reply, Some(StoreMessage::Accepted { .. }))
}

#[test]
fn token_33_is_rejected_after_token_34() {
    let mut fixture = TestStore::new(FencingMode::On, Job::Database);
    assert!(is_accepted(fixture.write(A, 33, 0)));
    assert!(is_accepted(fixture.write(B, 34, 1)));
    assert!(is_fenced(fixture.write(A, 33, 1), 34));
    assert_eq!(fixture.store.stats.rejected, 1);
    assert_eq!(fixture.store.stats.corrupted, 0);
}

#[test]
fn without_fencing_a_stale_write_is_applied_and_counted() {
    let mut fixture = TestStore::new(FencingMode::Off, Job::Database);
    fixture.write(A, 33, 0);
    fixture.write(B, 34, 1);
    assert!(is_accepted(fixture.write(A, 33, 1)));
    assert_eq!(fixture.outcomes(), [WriteOutcome::Accepted, WriteOutcome::Accepted, WriteOutcome::Stale]);
    assert_eq!((fixture.store.stats.corrupted, fixture.store.stats.lost_updates), (1, 1));
    let row = fixture.store.ledger[2];
    let victim = row.conflict.map(|victim| (victim.writer, victim.at));
    assert_eq!(victim, Some((B, 2)), "the ledger records the writer and time of the overwritten write");
}

#[test]
fn a_late_write_before_the_newer_token_is_legal() {
    let mut fixture = TestStore::new(FencingMode::On, Job::Database);
    fixture.write(A, 33, 0);
    assert!(is_accepted(fixture.write(A, 33, 1)), "F-5: 34 was not seen yet");
    assert!(is_accepted(fixture.write(B, 34, 2)));
    assert_eq!(fixture.store.stats.corrupted, 0);
}

#[test]
fn equal_token_is_accepted_and_retries_are_idempotent() {
    let mut fixture = TestStore::new(FencingMode::On, Job::Partition);
    assert!(is_accepted(fixture.write(A, 34, 1)));
    assert!(is_accepted(fixture.write(A, 34, 2)));
    assert!(is_accepted(fixture.retry(A, 34, 2)));
    assert_eq!(fixture.outcomes(), [WriteOutcome::Accepted, WriteOutcome::Accepted, WriteOutcome::Duplicate]);
    assert_eq!(fixture.store.stats.accepted, 2);
}

#[test]
fn retry_with_a_stale_token_is_rejected_even_if_the_write_was_accepted() {
    let mut fixture = TestStore::new(FencingMode::On, Job::Database);
    assert!(is_accepted(fixture.write(A, 33, 0)));
    let request = fixture.request;
    fixture.write(B, 34, 1);
    fixture.request = request;
    assert!(is_fenced(fixture.retry(A, 33, 0), 34), "F-2, F-6");
    assert_eq!((fixture.store.stats.accepted, fixture.store.stats.rejected), (2, 1));
}

#[test]
fn raising_the_fence_prevents_the_read_then_write_race() {
    let mut raced = TestStore::new(FencingMode::On, Job::Database);
    raced.write(A, 33, 0);
    raced.write(A, 33, 1); // Arrives after B has read version 1.
    assert!(is_accepted(raced.write(B, 34, 1)));
    assert_eq!(raced.store.stats.lost_updates, 1, "an update is lost");

    let mut fixed = TestStore::new(FencingMode::On, Job::Database);
    fixed.write(A, 33, 0);
    assert!(is_accepted(fixed.raise_fence(B, 34)));
    assert!(is_fenced(fixed.write(A, 33, 1), 34), "F-4");
    assert!(is_accepted(fixed.write(B, 34, 1)));
    assert_eq!(fixed.store.stats.lost_updates, 0);
}

#[test]
fn in_memory_token_is_lost_in_a_crash() {
    let run = |fencing| {
        let mut fixture = TestStore::new(fencing, Job::Database);
        fixture.write(B, 34, 0);
        fixture.store.crash();
        fixture.write(A, 33, 1);
        fixture.store.token_regression.is_some()
    };
    assert!(run(FencingMode::InMemory), "`in_memory`");
    assert!(!run(FencingMode::On));
}

#[test]
fn strict_comparison_rejects_the_current_leader() {
    let mut fixture = TestStore::new(FencingMode::Strict, Job::Database);
    assert!(is_accepted(fixture.write(B, 34, 0)));
    assert!(is_fenced(fixture.write(B, 34, 1), 34), "`strict`");
}

#[test]
fn non_atomic_token_check_lets_a_stale_write_through() {
    let mut fixture = TestStore::new(FencingMode::CheckThenApply, Job::Database);
    assert!(fixture.write(A, 33, 0).is_none(), "checked, not applied yet");
    fixture.write(B, 34, 0);
    assert_eq!(fixture.store.pending_count(), 2);
    // B's write gets the short apply delay, so it is applied first.
    assert_eq!(fixture.store.apply_pending(10_000).map(|(writer, _)| writer), Some(B));
    assert!(fixture.store.apply_pending(10_000).is_none(), "A's is not due yet");
    assert_eq!(fixture.store.apply_pending(500_000).map(|(writer, _)| writer), Some(A));
    assert!(fixture.store.token_regression.is_some(), "`check_then_apply`");
}

#[test]
fn scheduler_counts_duplicate_and_unfinished_jobs() {
    let mut fixture = TestStore::new(FencingMode::Off, Job::Scheduler);
    fixture.write(A, 1, 1);
    fixture.write(B, 2, 1);
    assert_eq!(fixture.store.stats.duplicate_runs, 1);
    fixture.write(B, 2, 4);
    assert_eq!(fixture.store.stats.unfinished_runs, 1, "job 1 was started twice and never finished");
}

#[test]
fn job_finished_late_is_not_counted_as_unfinished() {
    let mut fixture = TestStore::new(FencingMode::Off, Job::Scheduler);
    fixture.write(A, 0, 1);
    fixture.write(B, 0, 2);
    assert_eq!(fixture.store.stats.unfinished_runs, 1);
    fixture.finish(A, 1);
    fixture.finish(A, 1);
    fixture.finish(B, 2);
    assert_eq!(fixture.store.stats.unfinished_runs, 0);
}

#[test]
fn changing_the_workload_resets_conflict_tracking() {
    let mut fixture = TestStore::new(FencingMode::Off, Job::Scheduler);
    fixture.write(A, 0, 1);
    fixture.store.change_job(Job::Database);
    fixture.write(B, 0, 1);
    assert_eq!(fixture.store.stats.lost_updates, 0, "job 1 is not an update of version 1");
}

#[test]
fn two_partition_leaders_writing_the_same_offset_diverge() {
    let mut fixture = TestStore::new(FencingMode::Off, Job::Partition);
    fixture.write(A, 1, 1);
    fixture.write(B, 2, 2);
    fixture.write(A, 1, 2);
    assert_eq!(fixture.store.stats.diverged, 1);
}

#[test]
fn conflict_is_detected_without_tokens() {
    let mut fixture = TestStore::new(FencingMode::On, Job::Database);
    fixture.write(A, 0, 0);
    fixture.write(B, 0, 1);
    assert!(is_accepted(fixture.write(A, 0, 1)), "there are no tokens to compare");
    assert_eq!(fixture.outcomes()[2], WriteOutcome::Overwrote, "both wrote");
}

#[test]
fn legal_late_write_records_the_newer_token() {
    let mut fixture = TestStore::new(FencingMode::On, Job::Database);
    fixture.write(A, 33, 0);
    fixture.store.annotate(0, 7, Some(FencingToken::new(34)));
    let row = fixture.store.ledger[0];
    let recorded = (row.outcome, row.newer_token, row.event);
    assert_eq!(recorded, (WriteOutcome::Accepted, Some(FencingToken::new(34)), 7), "F-5");
    assert_eq!((fixture.store.stats.corrupted, fixture.store.last_corruption), (0, None));
}

#[test]
fn store_issues_increasing_tokens_and_repeats_the_token_on_retry() {
    let mut store = Store::new(StoreConfig { fencing: FencingMode::On, grants_tokens: true }, Job::Database);
    let mut request_token = |from, request| match store.receive(1, from, StoreMessage::Read { request, token: None }) {
        Some(StoreMessage::State { granted, .. }) => granted.map(|token| token.number),
        other => panic!("{other:?}"),
    };
    let tokens = [request_token(A, 1), request_token(A, 1), request_token(B, 1), request_token(A, 2)];
    assert_eq!(tokens, [Some(1), Some(1), Some(2), Some(3)]);
}

#[test]
fn fence_on_one_resource_does_not_protect_another() {
    // `raised_elsewhere`: each resource tracks its own highest token, so the fence must be raised on each one.
    let lost_updates_on_second = |raised_on_both: bool| {
        let (mut first, mut second) =
            (TestStore::new(FencingMode::On, Job::Database), TestStore::new(FencingMode::On, Job::Database));
        first.write(A, 33, 0);
        second.write(A, 33, 0);
        first.raise_fence(B, 34);
        if raised_on_both {
            second.raise_fence(B, 34);
        }
        // B has read both resources. A's late write reaches the second, then B writes based on its stale read.
        second.write(A, 33, 1);
        second.write(B, 34, 1);
        second.store.stats.lost_updates
    };
    assert_eq!((lost_updates_on_second(false), lost_updates_on_second(true)), (1, 0));
}
