//! The history of client requests and their outcomes, including acknowledged writes that were later lost.

use crate::sim::{EventId, Micros, ProcessId, RequestId, Response};

/// A fingerprint of one client write: (the term, epoch or request ID that the protocol stored with it, the written
/// value). Checks compare fingerprints to tell whether a log index still holds the same write.
pub type WriteDigest = (u64, u64);

/// The outcome of a request from the client's point of view.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestOutcome {
    /// The client is still waiting for a response to its request.
    Pending,
    /// The write was acknowledged. `index` and `digest` identify it in the log, and `is_lost` is set if it was lost.
    Written { index: u64, digest: Option<WriteDigest>, is_lost: bool },
    /// The read was answered. `found` is the value read, 0 if there was none, or `None` if the protocol doesn't record
    /// it.
    Read { found: Option<u64> },
    /// The node rejected the client's request, so the request had no effect.
    Rejected,
    /// The node couldn't tell whether the write will commit.
    Unknown,
    /// The node crashed before responding.
    Unanswered,
}

impl RequestOutcome {
    pub fn is_lost(self) -> bool {
        matches!(self, RequestOutcome::Written { is_lost: true, .. })
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientRequest {
    pub process: ProcessId,
    pub is_read: bool,
    /// The value to write or the key to read, as an encoded `ShortText`.
    pub value: u64,
    pub outcome: RequestOutcome,
    /// The time and event at which the request reached the node.
    pub invoked: (Micros, EventId),
    /// Time and event of the response.
    pub completed: Option<(Micros, EventId)>,
}

/// Number of client writes by outcome. Pending writes count as unanswered.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct WriteCounts {
    pub written: u64,
    pub rejected: u64,
    pub unknown: u64,
    pub unanswered: u64,
    /// Acknowledged writes that were later lost.
    pub lost: u64,
}

impl WriteCounts {
    /// The increase since `before`. `unanswered` and `lost` can decrease, so they saturate at zero.
    pub fn since(self, before: WriteCounts) -> WriteCounts {
        WriteCounts {
            written: self.written - before.written,
            rejected: self.rejected - before.rejected,
            unknown: self.unknown - before.unknown,
            unanswered: self.unanswered.saturating_sub(before.unanswered),
            lost: self.lost.saturating_sub(before.lost),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct ClientHistory {
    /// Every client request that reached a node, indexed by request ID minus 1.
    requests: Vec<ClientRequest>,
    /// Number of client writes that were never delivered because their target was not a running process.
    pub unroutable_writes: u64,
    /// Total length of the finished write stalls, which are periods in which a write was waiting and nothing committed.
    stall_time: Micros,
    /// Start of the current stall, in which a write is waiting and nothing commits.
    stalled_since: Option<Micros>,
    /// Writes that reached a node and are waiting for its response.
    pending_writes: u32,
    /// Whether a write found no running node, or its node crashed, since a write was last acknowledged.
    has_abandoned_write: bool,
    acknowledged_writes: u64,
    lost_writes: u64,
    pub(in crate::sim) peak_lost_writes: u64,
}

impl ClientHistory {
    pub(crate) fn reset(&mut self) {
        self.requests.clear();
        *self = ClientHistory { requests: std::mem::take(&mut self.requests), ..ClientHistory::default() };
    }

    /// Number of requests that have reached a node, which is also the latest request ID.
    pub fn count(&self) -> RequestId {
        self.requests.len() as RequestId
    }

    /// Looks up a request. IDs start at 1.
    pub fn request(&self, id: RequestId) -> Option<&ClientRequest> {
        self.requests.get((id as usize).checked_sub(1)?)
    }

    pub fn all(&self) -> impl Iterator<Item = (RequestId, &ClientRequest)> {
        (1..).zip(&self.requests)
    }

    /// The first request that reached its node in `event` or later.
    pub(crate) fn first_since(&self, event: EventId) -> Option<RequestId> {
        let earlier = self.requests.partition_point(|request| request.invoked.1 < event);
        (earlier < self.requests.len()).then_some(earlier as RequestId + 1)
    }

    /// Catches up with `source`, a later state of this history in which only new requests and the `answered` ones
    /// differ.
    pub(crate) fn catch_up(&mut self, source: &ClientHistory, answered: &[RequestId]) {
        let mut requests = std::mem::take(&mut self.requests);
        requests.extend_from_slice(&source.requests[requests.len()..]);
        for &id in answered {
            if let Some(request) = source.request(id) {
                requests[id as usize - 1] = *request;
            }
        }
        *self = ClientHistory { requests, ..*source };
    }

    pub(crate) fn record_request(
        &mut self,
        at: (Micros, EventId),
        to: ProcessId,
        is_read: bool,
        value: u64,
    ) -> RequestId {
        let outcome = RequestOutcome::Pending;
        self.requests.push(ClientRequest { process: to, is_read, value, outcome, invoked: at, completed: None });
        if !is_read {
            self.pending_writes += 1;
            self.stalled_since.get_or_insert(at.0);
        }
        self.count()
    }

    /// Records a write that found no running node.
    pub(crate) fn record_unroutable_write(&mut self, now: Micros) {
        self.unroutable_writes += 1;
        self.has_abandoned_write = true;
        self.stalled_since.get_or_insert(now);
    }

    /// Records the response to client request `id`. `completed` is the time and event of the response, and `digest`
    /// identifies the write that was stored or read. Returns true if the response acknowledges a write.
    pub(crate) fn record_response(
        &mut self,
        completed: (Micros, EventId),
        id: RequestId,
        response: Response,
        digest: Option<WriteDigest>,
    ) -> bool {
        let now = completed.0;
        let Some(request) = self.requests.get_mut((id as usize).wrapping_sub(1)) else { return false };
        let was_pending = request.outcome == RequestOutcome::Pending;
        request.completed = Some(completed);
        request.outcome = match response {
            Response::Written { index } => RequestOutcome::Written { index, digest, is_lost: false },
            Response::Read { .. } => RequestOutcome::Read { found: digest.map(|(_, text)| text) },
            Response::Rejected(_) => RequestOutcome::Rejected,
            Response::Unknown(_) => RequestOutcome::Unknown,
        };
        if request.is_read {
            return false;
        }
        self.pending_writes -= u32::from(was_pending);
        if matches!(response, Response::Written { .. }) {
            self.has_abandoned_write = false;
            self.end_stall(now);
            self.stalled_since = (self.pending_writes > 0).then_some(now);
            self.acknowledged_writes += 1;
            return true;
        }
        if !self.has_abandoned_write && self.pending_writes == 0 {
            self.end_stall(now);
        }
        false
    }

    /// Marks all requests pending at a crashed process as unanswered.
    pub(crate) fn record_crash(&mut self, process: ProcessId) {
        let pending = self.requests.iter_mut().filter(|request| request.outcome == RequestOutcome::Pending);
        for request in pending.filter(|request| request.process == process) {
            request.outcome = RequestOutcome::Unanswered;
            self.pending_writes -= u32::from(!request.is_read);
            self.has_abandoned_write |= !request.is_read;
        }
    }

    fn end_stall(&mut self, now: Micros) {
        if let Some(since) = self.stalled_since.take() {
            self.stall_time += now - since;
        }
    }

    /// Total time during which a write was waiting and nothing was committed.
    pub fn stall_time(&self, now: Micros) -> Micros {
        self.stall_time + self.stalled_since.map_or(0, |since| now - since)
    }

    pub fn write_counts(&self) -> WriteCounts {
        let mut counts = WriteCounts { unanswered: self.unroutable_writes, ..WriteCounts::default() };
        for request in self.requests.iter().filter(|request| !request.is_read) {
            match request.outcome {
                RequestOutcome::Written { is_lost, .. } => {
                    counts.written += 1;
                    counts.lost += u64::from(is_lost);
                }
                RequestOutcome::Rejected => counts.rejected += 1,
                RequestOutcome::Unknown => counts.unknown += 1,
                RequestOutcome::Pending | RequestOutcome::Unanswered => counts.unanswered += 1,
                RequestOutcome::Read { .. } => {}
            }
        }
        counts
    }

    /// The request ID, log index and digest of each lost write.
    pub fn lost_writes(&self) -> impl Iterator<Item = (RequestId, u64, WriteDigest)> {
        let lost = self.all().filter_map(|(id, request)| match request.outcome {
            RequestOutcome::Written { index, digest: Some(digest), is_lost: true } => Some((id, index, digest)),
            _ => None,
        });
        lost.take(self.lost_writes as usize)
    }

    pub(crate) fn has_acknowledged_writes(&self) -> bool {
        self.acknowledged_writes > 0
    }

    /// Rechecks whether each acknowledged write (or just `only`) is lost. `is_present` looks up a write by log index
    /// and digest, and returns `None` if it can't tell. Returns `(id, value, is_lost)` for each write that was newly
    /// lost or recovered.
    pub(crate) fn update_lost_writes(
        &mut self,
        only: Option<RequestId>,
        is_present: impl Fn(u64, WriteDigest) -> Option<bool>,
    ) -> Vec<(RequestId, u64, bool)> {
        let mut changed = Vec::new();
        let first = only.map_or(0, |id| id as usize - 1);
        let end = only.map_or(self.requests.len(), |id| id as usize);
        for (position, request) in (first..).zip(&mut self.requests[first..end]) {
            if let RequestOutcome::Written { index, digest: Some(digest), is_lost } = &mut request.outcome
                && is_present(*index, *digest) == Some(*is_lost)
            {
                *is_lost = !*is_lost;
                self.lost_writes = if *is_lost { self.lost_writes + 1 } else { self.lost_writes - 1 };
                self.peak_lost_writes = self.peak_lost_writes.max(self.lost_writes);
                changed.push((position as RequestId + 1, request.value, *is_lost));
            }
        }
        changed
    }
}
