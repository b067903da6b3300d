//! Histogram of messages sent per process, drawn when individual arrows would overlap.

use super::messages::{Messages, Segment};
use crate::sim::{MILLISECOND, Micros};

const INITIAL_WIDTH: Micros = 16 * MILLISECOND;

/// Maximum number of time buckets in the message histogram. At this limit, adjacent buckets are merged.
const MAX_BUCKETS: usize = 1 << 16;

#[derive(Clone, Debug)]
pub struct Traffic {
    width: Micros,
    slots: usize,
    /// Messages sent, as `[heartbeats and plain replies, other]`, indexed by time bucket and then by process. Counts
    /// saturate at 255.
    counts: Vec<[u8; 2]>,
}

impl Default for Traffic {
    fn default() -> Traffic {
        Traffic { width: INITIAL_WIDTH, slots: 0, counts: Vec::new() }
    }
}

impl Traffic {
    /// Duration of one time bucket in the histogram of sent messages.
    pub fn width(&self) -> Micros {
        self.width
    }

    /// Number of messages that the process at index `slot` sent in the time buckets starting in `from..until`, as
    /// `[heartbeats and plain replies, other]`.
    pub fn sent(&self, slot: usize, from: Micros, until: Micros) -> [u32; 2] {
        let bucket = |at: Micros| usize::try_from(at.div_ceil(self.width)).unwrap_or(usize::MAX);
        let mut sum = [0, 0];
        if slot >= self.slots {
            return sum;
        }
        for index in bucket(from)..bucket(until).min(self.counts.len() / self.slots) {
            let [routine, other] = self.counts[index * self.slots + slot];
            sum[0] += u32::from(routine);
            sum[1] += u32::from(other);
        }
        sum
    }

    pub(super) fn record(&mut self, segment: &Segment, slots: usize) {
        self.slots = slots;
        let mut bucket = self.bucket(segment.sent_at);
        while bucket >= MAX_BUCKETS {
            self.merge_buckets();
            bucket = self.bucket(segment.sent_at);
        }
        let needed = (bucket + 1) * slots;
        if self.counts.len() < needed {
            self.counts.resize(needed, [0; 2]);
        }
        let count = &mut self.counts[bucket * slots + usize::from(segment.from)][usize::from(!segment.is_routine())];
        *count = count.saturating_add(1);
    }

    fn bucket(&self, at: Micros) -> usize {
        usize::try_from(at / self.width).unwrap_or(usize::MAX)
    }

    /// Halves the resolution of the message histogram by merging adjacent time buckets in pairs.
    fn merge_buckets(&mut self) {
        let slots = self.slots;
        let buckets = self.counts.len() / slots;
        for bucket in 0..buckets {
            for slot in 0..slots {
                let source = self.counts[bucket * slots + slot];
                let merged = &mut self.counts[bucket / 2 * slots + slot];
                *merged = match bucket % 2 {
                    0 => source,
                    _ => [merged[0].saturating_add(source[0]), merged[1].saturating_add(source[1])],
                };
            }
        }
        self.counts.truncate(buckets.div_ceil(2) * slots);
        self.width *= 2;
    }

    /// Discards the message counts from time `since` on, and recounts its time bucket from the `remaining` messages.
    pub(super) fn truncate_at(&mut self, since: Micros, remaining: &Messages) {
        let bucket = self.bucket(since);
        self.counts.truncate(bucket * self.slots);
        let bucket_start = bucket as Micros * self.width;
        let list = remaining.list();
        let first = list.partition_point(|segment| segment.sent_at < bucket_start);
        let slots = self.slots;
        list[first..].iter().for_each(|segment| self.record(segment, slots));
    }
}
