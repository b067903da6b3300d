//! The order in which workers finish doesn't affect what a search reports.

use conclave_state::job_queue::JobQueue;
use std::iter::from_fn;

/// The jobs `a` to `d`, of which all but the last are running.
fn started_queue() -> JobQueue<char, u32> {
    let mut queue = JobQueue::new(vec!['a', 'b', 'c', 'd']);
    assert_eq!(from_fn(|| queue.next_job()).take(3).collect::<Vec<_>>(), [(0, 'a'), (1, 'b'), (2, 'c')]);
    queue
}

fn reports(queue: &mut JobQueue<char, u32>) -> Vec<(char, u32)> {
    from_fn(|| queue.next_report()).collect()
}

#[test]
fn an_outcome_waits_for_earlier_jobs() {
    let mut queue = started_queue();
    queue.finish(1, 20, false);
    assert_eq!(reports(&mut queue), []);
    queue.finish(0, 10, false);
    assert_eq!(reports(&mut queue), [('a', 10), ('b', 20)]);
}

#[test]
fn the_earliest_finding_ends_the_search() {
    for order in [[0, 1, 2], [2, 1, 0], [1, 2, 0]] {
        let mut queue = started_queue();
        for index in order {
            queue.finish(index, 0, index > 0);
        }
        assert_eq!(queue.next_job(), None);
        assert_eq!(reports(&mut queue), [('a', 0), ('b', 0)], "{order:?}");
    }
}

#[test]
fn requeuing_repeats_only_unreported_jobs() {
    let mut queue = started_queue();
    queue.finish(0, 10, false);
    assert_eq!(reports(&mut queue), [('a', 10)]);
    queue.requeue();
    assert_eq!(queue.next_job(), Some((1, 'b')));
}
