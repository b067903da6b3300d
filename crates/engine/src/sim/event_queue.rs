//! The event queue, ordered by time and then by insertion order.

use super::time::Micros;
use super::{ProcessId, RequestId};
use std::cmp::Ordering;
use std::collections::BinaryHeap;

/// A scheduled event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum QueueItem {
    /// A message reaches its receiver. `flight` is its index among the messages in flight.
    Arrival { flight: u32 },
    /// A timer of the process with index `slot` expires, unless it has been extended or canceled.
    Timer { slot: u8, timer: u8 },
    /// A process's oldest pending disk write becomes durable. `incarnation` identifies the boot that issued the write.
    DiskWrite { slot: u8, incarnation: u32 },
    /// A random pause starts. Ignored unless `generation` is still the process's `pause_generation`.
    PauseStart { slot: u8, generation: u32 },
    /// A random pause ends. Ignored unless `generation` is still the process's `pause_generation`.
    PauseEnd { slot: u8, generation: u32 },
    /// The process with index `slot` learns that its connection to the one with index `peer` came up or broke.
    LinkChanged { slot: u8, peer: u8, up: bool },
    /// TCP's retransmission timeout expires, unless the connection has been closed.
    Retransmit { from: ProcessId, to: ProcessId },
    /// The shared store applies a pending write whose fencing token it has already checked.
    StoreApply,
    /// The current stage of a leader's work against the store (such as a read or a write) ends or times out. `slot` is
    /// the leader's process index. An outdated `generation` means that the stage was rescheduled.
    Workload { slot: u8, generation: u32 },
    /// One of the app's tasks is due, unless the app has canceled it.
    App { ticket: u32 },
    /// A synchronous standby acknowledges the write of this client request, unless it has stopped streaming.
    DatabaseCommit { id: RequestId },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct QueueEntry {
    pub at: Micros,
    pub sequence: u64,
    pub item: QueueItem,
}

impl QueueEntry {
    /// Packs the time and sequence number into one integer so that ordering takes a single comparison.
    fn sort_key(&self) -> u128 {
        u128::from(self.at) << 64 | u128::from(self.sequence)
    }
}

impl Ord for QueueEntry {
    /// Compares by time and sequence number in reverse, so that the max-heap yields the earliest entry.
    fn cmp(&self, other: &QueueEntry) -> Ordering {
        other.sort_key().cmp(&self.sort_key())
    }
}

impl PartialOrd for QueueEntry {
    fn partial_cmp(&self, other: &QueueEntry) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

const MAX_NEAR_ENTRIES: usize = 32;

/// A priority queue with a short sorted vector for the next entries and a heap for the rest. The vector is faster, and
/// most runs never need the heap.
#[derive(Clone, Debug, Default)]
pub struct EventQueue {
    /// The entries due soonest, sorted with the earliest last. Empty only if the whole queue is empty.
    near: Vec<QueueEntry>,
    /// A heap of the later events: those due after everything in the short sorted vector `near`.
    far: BinaryHeap<QueueEntry>,
    sequence: u64,
}

impl EventQueue {
    pub(crate) fn next_sequence(&mut self) -> u64 {
        self.sequence += 1;
        self.sequence
    }

    #[inline]
    pub fn push(&mut self, at: Micros, item: QueueItem) {
        let sequence = self.next_sequence();
        self.push_with_sequence(at, sequence, item);
    }

    /// Inserts an entry with a previously reserved sequence number, which breaks ties between entries due at the same
    /// time. Deferring the insertion therefore doesn't change the order.
    #[inline]
    pub(crate) fn push_with_sequence(&mut self, at: Micros, sequence: u64, item: QueueItem) {
        let entry = QueueEntry { at, sequence, item };
        if !self.far.is_empty() && entry < self.near[0] {
            self.far.push(entry);
            return;
        }
        // Shift earlier entries toward the end.
        self.near.push(entry);
        let mut entries = self.near.iter_mut().rev();
        let mut gap = entries.next().expect("the entry that was just pushed");
        for earlier in entries.take_while(|other| **other > entry) {
            *gap = *earlier;
            gap = earlier;
        }
        *gap = entry;
        if self.near.len() > MAX_NEAR_ENTRIES {
            self.spill_to_far();
        }
    }

    #[cold]
    fn spill_to_far(&mut self) {
        self.far.extend(self.near.drain(..MAX_NEAR_ENTRIES / 2));
    }

    pub(crate) fn peek(&self) -> Option<&QueueEntry> {
        self.near.last()
    }

    #[inline]
    pub(crate) fn pop(&mut self) -> Option<QueueEntry> {
        let next = self.near.pop();
        if self.near.is_empty() && !self.far.is_empty() {
            self.refill_near();
        }
        next
    }

    #[cold]
    fn refill_near(&mut self) {
        self.near.extend(std::iter::from_fn(|| self.far.pop()).take(MAX_NEAR_ENTRIES / 2));
        self.near.reverse();
    }

    /// The entries, in no particular order.
    pub(crate) fn entries(&self) -> impl Iterator<Item = &QueueEntry> {
        self.near.iter().chain(&self.far)
    }

    #[allow(clippy::len_without_is_empty, reason = "no caller needs it")]
    pub fn len(&self) -> usize {
        self.near.len() + self.far.len()
    }

    pub(crate) fn clear(&mut self) {
        self.near.clear();
        self.far.clear();
        self.sequence = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::rng::Pcg;

    #[test]
    fn pops_by_time_then_insertion_order() {
        let (mut queue, mut rng) = (EventQueue::default(), Pcg::new(1, 1));
        let mut expected = Vec::new();
        // Overflow into the heap and drain it again, twice.
        for (pushes, pops) in [(10, 4), (200, 190), (16, 30), (500, 20), (0, 400), (5, 87)] {
            for _ in 0..pushes {
                // Use a narrow range to get many ties.
                let at = rng.between(0, 50);
                let flight = expected.len() as u32;
                queue.push(at, QueueItem::Arrival { flight });
                expected.push((at, queue.sequence, QueueItem::Arrival { flight }));
            }
            for _ in 0..pops {
                let next = (0..expected.len()).min_by_key(|&index| (expected[index].0, expected[index].1));
                let next = next.map(|index| expected.remove(index));
                assert_eq!(queue.peek().map(|entry| (entry.at, entry.sequence, entry.item)), next);
                queue.pop();
            }
            assert_eq!(queue.len(), expected.len());
        }
    }
}
