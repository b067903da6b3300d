//! Checks the client history for linearizability (Herlihy and Wing 1990) and identifies stale reads.
//!
//! The checker replays the history while tracking every order that is still possible, and linearizes an operation only
//! when a response requires it (Lowe 2017). Each key is checked separately; see `ShortText::is_visible_to`.

use super::client_history::{ClientHistory, RequestOutcome};
use crate::sim::{CompactSort, EventId, RequestId, ShortText};
use std::collections::{BTreeMap, BTreeSet};

/// Limit on the search states tracked at once. Past it, the key's reads go unchecked. Reaching it takes about a dozen
/// concurrent writes that are all read.
const MAX_STATES: usize = 50_000;

/// A read whose result is inconsistent with every linearization.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StaleRead {
    pub read: RequestId,
    /// An operation that proves the read stale: it followed the value read and completed before the read began. `None`
    /// if no single operation proves it.
    pub witness: Option<RequestId>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LinearizabilityReport {
    /// The reads that violate linearizability, in order of completion.
    pub stale_reads: Vec<StaleRead>,
    /// Whether some reads went unchecked because there were too many concurrent operations.
    pub incomplete: bool,
}

/// Checks the client history for linearizability and reports each completed read that returned a stale value.
pub fn check_linearizability(clients: &ClientHistory) -> LinearizabilityReport {
    let reads = clients.all().filter(|(_, request)| matches!(request.outcome, RequestOutcome::Read { found: Some(_) }));
    let mut keys: Vec<u64> = reads.map(|(_, read)| read.value).collect();
    keys.sort_compactly();
    keys.dedup();
    let mut report = LinearizabilityReport::default();
    for key in keys {
        let history = KeyHistory::new(clients, ShortText::from_u64(key));
        match history.stale_reads() {
            Some(stale_reads) => report.stale_reads.extend(stale_reads),
            None => report.incomplete = true,
        }
    }
    let completed_at = |stale_read: &StaleRead| clients.request(stale_read.read).and_then(|request| request.completed);
    report.stale_reads.sort_compactly_by_key(completed_at);
    report
}

/// A client read or write, from invocation to completion.
#[derive(Clone, Copy)]
struct Operation {
    id: RequestId,
    is_read: bool,
    /// The value written or read.
    value: u64,
    invoked: EventId,
    /// The event at which the operation completed, or `EventId::MAX` if it never did.
    completed: EventId,
}

/// The client reads and writes that affect one key, which are checked together for linearizability.
struct KeyHistory {
    ops: Vec<Operation>,
    /// For each value, when the last read that returned it completed.
    last_read_at: BTreeMap<u64, EventId>,
}

/// The state of the key after one possible linearization of the history so far.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct SearchState {
    value: u64,
    /// When the last write was linearized. An unread write that was in progress then can be ordered just before it.
    last_write_at: EventId,
    /// Operations that are linearized but have not completed yet, in ascending order.
    linearized: Vec<usize>,
}

impl SearchState {
    fn insert(&mut self, operation: usize) {
        if let Err(position) = self.linearized.binary_search(&operation) {
            self.linearized.insert(position, operation);
        }
    }

    /// Returns whether the operation was linearized.
    fn remove(&mut self, operation: usize) -> bool {
        let Ok(position) = self.linearized.binary_search(&operation) else { return false };
        self.linearized.remove(position);
        true
    }
}

impl KeyHistory {
    fn new(clients: &ClientHistory, key: ShortText) -> KeyHistory {
        let ops = clients.all().filter_map(|(id, request)| {
            let completed = request.completed.map_or(EventId::MAX, |(_, event)| event);
            let (value, completed) = match request.outcome {
                RequestOutcome::Read { found: Some(found) } if ShortText::from_u64(request.value) == key => {
                    (found, completed)
                }
                // The write may have taken effect, or may still do so.
                RequestOutcome::Pending | RequestOutcome::Unanswered | RequestOutcome::Unknown if !request.is_read => {
                    (request.value, EventId::MAX)
                }
                RequestOutcome::Written { .. } => (request.value, completed),
                _ => return None,
            };
            let (is_read, invoked) = (request.is_read, request.invoked.1);
            let is_relevant = is_read || ShortText::from_u64(value).is_visible_to(key);
            is_relevant.then_some(Operation { id, is_read, value, invoked, completed })
        });
        let mut ops: Vec<Operation> = ops.collect();
        let mut last_read_at = BTreeMap::new();
        for read in ops.iter().filter(|op| op.is_read) {
            let last = last_read_at.entry(read.value).or_insert(read.completed);
            *last = read.completed.max(*last);
        }
        // A write that never completed and was never read can be ignored.
        ops.retain(|op| op.completed < EventId::MAX || last_read_at.contains_key(&op.value));
        KeyHistory { ops, last_read_at }
    }

    fn is_read_later(&self, now: EventId, value: u64) -> bool {
        self.last_read_at.get(&value).is_some_and(|&last| last >= now)
    }

    /// Finds the reads of this key that violate linearizability. Returns `None` if the search exceeds `MAX_STATES`.
    fn stale_reads(&self) -> Option<Vec<StaleRead>> {
        let invocations = self.ops.iter().enumerate().map(|(index, op)| (op.invoked, false, index));
        let completions = self.ops.iter().enumerate().map(|(index, op)| (op.completed, true, index));
        let mut events: Vec<(EventId, bool, usize)> =
            invocations.chain(completions.filter(|&(event, ..)| event < EventId::MAX)).collect();
        events.sort_compactly();
        // Collecting into a set would add a sorting routine to every visit to the web app.
        let mut states = BTreeSet::new();
        states.insert(SearchState { value: 0, last_write_at: 0, linearized: Vec::new() });
        let mut in_progress = Vec::new();
        let mut stale_reads = Vec::new();
        for (now, is_completion, index) in events {
            let op = &self.ops[index];
            if !is_completion {
                in_progress.push(index);
                if op.is_read {
                    let linearize_read = |mut state: SearchState| {
                        if state.value == op.value {
                            state.insert(index);
                        }
                        state
                    };
                    let previous = std::mem::take(&mut states);
                    states.extend(previous.into_iter().map(linearize_read));
                }
                continue;
            }
            let next_states = self.linearize(index, &states, &in_progress, now)?;
            in_progress.retain(|&other| other != index);
            if next_states.is_empty() {
                // Only a read can fail to linearize. Report it and continue without it.
                stale_reads.push(StaleRead { read: op.id, witness: self.witness(op) });
            } else {
                states = next_states;
            }
        }
        Some(stale_reads)
    }

    /// The states reachable from `states` in which operation `index` has taken effect, possibly after other writes in
    /// progress. Returns `None` if the search exceeds `MAX_STATES`.
    fn linearize(
        &self,
        index: usize,
        states: &BTreeSet<SearchState>,
        in_progress: &[usize],
        now: EventId,
    ) -> Option<BTreeSet<SearchState>> {
        let op = &self.ops[index];
        let is_observable = |&other: &usize| {
            let write = &self.ops[other];
            !write.is_read && (other == index || self.is_read_later(now, write.value))
        };
        let writes: Vec<usize> = in_progress.iter().copied().filter(is_observable).collect();
        let mut next_states = BTreeSet::new();
        let mut visited = states.clone();
        let mut stack: Vec<SearchState> = states.iter().cloned().collect();
        while let Some(mut state) = stack.pop() {
            if visited.len() > MAX_STATES {
                return None;
            }
            if state.remove(index) {
                next_states.insert(state);
                continue;
            }
            if !op.is_read && state.last_write_at > op.invoked {
                // The write was overwritten before any read saw it.
                next_states.insert(state.clone());
                if !self.is_read_later(now, op.value) {
                    continue;
                }
            }
            for &write in writes.iter().filter(|write| !state.linearized.contains(write)) {
                let value = self.ops[write].value;
                let reads_value = |&&other: &&usize| self.ops[other].is_read && self.ops[other].value == value;
                let mut successor = SearchState { value, last_write_at: now, linearized: state.linearized.clone() };
                for &operation in in_progress.iter().filter(reads_value).chain([&write]) {
                    successor.insert(operation);
                }
                if visited.insert(successor.clone()) {
                    stack.push(successor);
                }
            }
        }
        Some(next_states)
    }

    /// Finds an operation that proves `read` stale: the latest write (or else read) of another value that began after
    /// `read`'s value became visible and completed before `read` began.
    fn witness(&self, read: &Operation) -> Option<RequestId> {
        let same_value = self.ops.iter().filter(|op| op.value == read.value && op.invoked < read.completed);
        let writes = same_value.clone().filter(|op| !op.is_read).map(|write| write.completed);
        let visible_since = match writes.clone().count() {
            0 => 0,
            1 => same_value.map(|op| op.completed).min().unwrap_or(0),
            _ => writes.max().unwrap_or(0),
        };
        let contradicts =
            |op: &&Operation| op.value != read.value && op.completed < read.invoked && visible_since <= op.invoked;
        let last = self.ops.iter().filter(contradicts).max_by_key(|op| (!op.is_read, op.completed));
        last.map(|op| op.id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{Pcg, ProcessId, Response};

    /// Builds a client history, with one event per invocation or response.
    #[derive(Default)]
    struct Recorder {
        clients: ClientHistory,
        events: EventId,
    }

    impl Recorder {
        fn tick(&mut self) -> (u64, EventId) {
            self.events += 1;
            (self.events, self.events)
        }

        fn invoke(&mut self, is_read: bool, text: &str) -> RequestId {
            let (now, text) = (self.tick(), ShortText::new(text).expect("at most 8 bytes").to_u64());
            self.clients.record_request(now, ProcessId::Node(1), is_read, text)
        }

        fn complete_read(&mut self, id: RequestId, text: &str) {
            let (now, text) = (self.tick(), ShortText::new(text).expect("at most 8 bytes").to_u64());
            self.clients.record_response(now, id, Response::Read { as_of: 0 }, Some((0, text)));
        }

        fn complete_write(&mut self, id: RequestId) {
            let now = self.tick();
            self.clients.record_response(now, id, Response::Written { index: 0 }, None);
        }

        fn write(&mut self, text: &str) -> RequestId {
            let id = self.invoke(false, text);
            self.complete_write(id);
            id
        }

        fn read(&mut self, key: &str, text: &str) -> RequestId {
            let id = self.invoke(true, key);
            self.complete_read(id, text);
            id
        }

        fn stale_reads(&self) -> Vec<StaleRead> {
            let LinearizabilityReport { stale_reads, incomplete } = check_linearizability(&self.clients);
            assert!(!incomplete);
            stale_reads
        }
    }

    #[test]
    fn reading_an_overwritten_value_is_stale() {
        let mut recorder = Recorder::default();
        assert_eq!(recorder.read("x", ""), 1);
        recorder.write("x=1");
        recorder.read("x", "x=1");
        let second = recorder.write("x=2");
        let read = recorder.read("x", "x=1");
        recorder.read("x", "x=2");
        assert_eq!(recorder.stale_reads(), [StaleRead { read, witness: Some(second) }]);
    }

    #[test]
    fn keys_are_independent_and_unkeyed_writes_affect_all_keys() {
        let mut recorder = Recorder::default();
        recorder.write("x=1");
        recorder.write("y=2");
        recorder.read("x", "x=1");
        recorder.read("", "y=2");
        assert!(recorder.stale_reads().is_empty());
        let all = recorder.write("z");
        let read = recorder.read("y", "y=2");
        assert_eq!(recorder.stale_reads(), [StaleRead { read, witness: Some(all) }]);
    }

    #[test]
    fn pending_write_must_stay_visible_once_read() {
        let mut recorder = Recorder::default();
        recorder.write("1");
        // This write never completes.
        recorder.invoke(false, "2");
        recorder.read("x", "1");
        let witness = recorder.read("x", "2");
        let read = recorder.read("x", "1");
        assert_eq!(recorder.stale_reads(), [StaleRead { read, witness: Some(witness) }]);
    }

    #[test]
    fn read_may_match_the_later_of_two_equal_writes() {
        let mut recorder = Recorder::default();
        for text in ["1", "2", "1"] {
            recorder.write(text);
        }
        recorder.read("x", "1");
        assert!(recorder.stale_reads().is_empty());
        let read = recorder.read("x", "2");
        assert_eq!(recorder.stale_reads(), [StaleRead { read, witness: Some(3) }]);
    }

    #[test]
    fn handles_many_concurrent_writes() {
        let mut recorder = Recorder::default();
        let writes: Vec<RequestId> = (0..40).map(|number| recorder.invoke(false, &format!("{number}"))).collect();
        writes.into_iter().for_each(|id| recorder.complete_write(id));
        recorder.read("x", "7");
        recorder.read("x", "7");
        assert!(recorder.stale_reads().is_empty());
        recorder.read("x", "8");
        assert_eq!(recorder.stale_reads().len(), 1);
    }

    /// Whether the operations in the bit mask `remaining` are linearizable from the initial `value`. A brute-force
    /// reference implementation that tries every order.
    fn is_linearizable(ops: &[Operation], value: u64, remaining: u32) -> bool {
        let is_remaining = |index: &usize| remaining >> index & 1 == 1;
        let first_completion =
            (0..ops.len()).filter(is_remaining).map(|index| ops[index].completed).min().unwrap_or(EventId::MAX);
        if first_completion == EventId::MAX {
            return true;
        }
        (0..ops.len()).filter(is_remaining).any(|index| {
            let op = &ops[index];
            let possible = op.invoked < first_completion && (!op.is_read || op.value == value);
            possible && is_linearizable(ops, op.value, remaining & !(1 << index))
        })
    }

    #[test]
    fn matches_brute_force_search() {
        let mut rng = Pcg::new(1, 1);
        let mut violations = 0;
        for _ in 0..4_000 {
            let mut recorder = Recorder::default();
            let mut open: Vec<(RequestId, bool)> = Vec::new();
            let mut first = None;
            for _ in 0..14 {
                if open.len() < 4 && rng.bernoulli(550_000) {
                    let is_read = rng.bernoulli(500_000);
                    let text = if is_read { "x".into() } else { rng.between(1, 3).to_string() };
                    open.push((recorder.invoke(is_read, &text), is_read));
                } else if !open.is_empty() {
                    let (id, is_read) = open.swap_remove(rng.between(0, open.len() as u64 - 1) as usize);
                    if !is_read {
                        recorder.complete_write(id);
                        continue;
                    }
                    recorder.complete_read(id, &rng.between(1, 3).to_string());
                    let ops = KeyHistory::new(&recorder.clients, ShortText::new("x").expect("at most 8 bytes")).ops;
                    if first.is_none() && !is_linearizable(&ops, 0, (1 << ops.len()) - 1) {
                        first = Some(id);
                    }
                }
            }
            assert_eq!(recorder.stale_reads().first().map(|stale_read| stale_read.read), first);
            violations += u32::from(first.is_some());
        }
        assert!((400..3_600).contains(&violations), "{violations}");
    }
}
