//! Follows a client's write from the node that received it to every copy, and to the client's answer.

use super::Accounts;
use crate::sim::facts::{Standing, Step};
use crate::sim::journal::Mark;
use crate::sim::{
    CommitRule, EventKind, Log, LogKind, NodeSet, Note, ProcessId, Reason, RequestId, RequestOutcome, Response,
    ShortText, Simulation, Term,
};
use std::sync::Arc;

/// Older writes keep the copies that they had, so that a stream of writes costs no more than a few.
const FOLLOWED_WRITES: usize = 16;

/// What a client knows about its write. Only a confirmed write can be lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientStatus {
    Waiting,
    Confirmed,
    Refused,
    /// The node crashed, or answered that it can't tell whether the write will commit.
    Unknown,
    Lost,
}

impl ClientStatus {
    pub fn of(outcome: RequestOutcome) -> ClientStatus {
        match outcome {
            RequestOutcome::Pending => ClientStatus::Waiting,
            RequestOutcome::Written { is_lost: true, .. } => ClientStatus::Lost,
            RequestOutcome::Written { .. } | RequestOutcome::Read { .. } => ClientStatus::Confirmed,
            RequestOutcome::Rejected => ClientStatus::Refused,
            RequestOutcome::Unknown | RequestOutcome::Unanswered => ClientStatus::Unknown,
        }
    }

    /// Its ID in the catalogs.
    pub fn id(self) -> &'static str {
        ["waiting", "confirmed", "refused", "unknown", "lost"][self as usize]
    }
}

/// One node's copy of a write.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StoredCopy {
    pub node: ProcessId,
    pub stored: Mark,
    /// Whether this node knows that the write is committed.
    pub is_committed: bool,
    pub discarded: Option<Mark>,
}

/// A node's answer to the client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Reply {
    pub mark: Mark,
    /// Why the node refused the write, or couldn't confirm it.
    pub reason: Option<Reason>,
    /// The nodes that had a copy by then.
    pub holders: NodeSet,
}

/// Where to look for a write.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Location {
    /// At this position of the log or a later one, counted from 0.
    Log(usize),
    /// In the database, which numbers its writes.
    Database(u64),
    Nowhere,
}

/// What tells a log entry from others with the same value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct EntryId {
    position: usize,
    /// `None` in Paxos, where a value keeps its slot under a new ballot.
    term: Option<Term>,
}

impl EntryId {
    fn at(log: Log, position: usize) -> Option<EntryId> {
        Some(EntryId { position, term: log.identity(position)?.0 })
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteTrail {
    pub request: RequestId,
    pub value: ShortText,
    pub sent: Mark,
    pub receiver: ProcessId,
    /// What the receiver was at that time.
    pub standing: Standing,
    /// The node that the receiver took for the leader, which can be itself.
    pub leader: Option<ProcessId>,
    /// The node that had replaced that leader.
    pub successor: Option<ProcessId>,
    pub term: Option<Term>,
    /// What that leader last needed to confirm the write.
    pub rule: Option<CommitRule>,
    /// The replicas that left Kafka's ISR while the client waited.
    pub left_isr: NodeSet,
    /// The size of a majority, and the number of voters, by that leader's membership.
    pub quorum: (usize, usize),
    /// When the receiver proposed another value instead, which a Paxos promise had reported.
    pub adopted: Option<(Mark, ShortText)>,
    /// In the order in which the nodes stored it.
    pub copies: Vec<StoredCopy>,
    /// When a node first knew that it is committed.
    pub committed: Option<Mark>,
    /// Also set when the receiver crashes without answering.
    pub reply: Option<Reply>,
    /// When it was last found to be lost, and the leader that lacked it.
    pub loss: Option<(Mark, Option<ProcessId>)>,
    location: Location,
    /// The entry in which it was first seen.
    entry: Option<EntryId>,
    /// For each node, by its slot, the last entry up to which its log doesn't have the value.
    searched: Vec<Option<EntryId>>,
}

impl WriteTrail {
    pub fn status(&self, sim: &dyn Simulation) -> ClientStatus {
        sim.clients().request(self.request).map_or(ClientStatus::Unknown, |it| ClientStatus::of(it.outcome))
    }

    /// The nodes that have a copy now, including crashed ones.
    pub fn holders(&self) -> NodeSet {
        self.copies.iter().filter(|copy| copy.discarded.is_none()).map(|copy| copy.node).collect()
    }

    /// The nodes that had a copy, and no longer do.
    pub fn discarders(&self) -> NodeSet {
        self.copies.iter().filter(|copy| copy.discarded.is_some()).map(|copy| copy.node).collect()
    }

    /// The latest step that added a part to the trail.
    pub fn last_change(&self) -> Mark {
        let copies = self.copies.iter().map(|copy| copy.discarded.unwrap_or(copy.stored));
        let ends = [self.committed, self.reply.map(|reply| reply.mark), self.loss.map(|(mark, _)| mark)];
        copies.chain(ends.into_iter().flatten()).fold(self.sent, Mark::max)
    }

    /// Starts the trail of the request that has just reached a node.
    pub(super) fn begin(sim: &dyn Simulation, request: RequestId) -> Option<WriteTrail> {
        let sent = sim.clients().request(request)?;
        let value = ShortText::from_u64(sent.value);
        let receiver = sim.node(sent.process);
        let accepts_writes = receiver.is_leader() || sim.write_path(sent.process).is_some();
        let leader = if accepts_writes { Some(sent.process) } else { receiver.known_leader() };
        let members = sim.members_of(leader.unwrap_or(sent.process));
        let is_refused = sent.outcome == RequestOutcome::Rejected;
        Some(WriteTrail {
            request,
            value,
            sent: Mark::now(sim),
            receiver: sent.process,
            standing: receiver.standing(),
            leader,
            successor: sim.facts().leader_on_record().or(sim.leader()).filter(|&newest| Some(newest) != leader),
            term: receiver.term(),
            rule: None,
            left_isr: NodeSet::default(),
            quorum: (members.quorum(), members.voters.len()),
            adopted: None,
            copies: Vec::new(),
            committed: None,
            reply: None,
            loss: None,
            location: if is_refused { Location::Nowhere } else { locate(sim, sent.process, value) },
            entry: None,
            searched: vec![None; sim.topology().nodes.into()],
        })
    }

    fn has_committed_copy(&self, node: ProcessId) -> bool {
        self.copies.iter().any(|copy| copy.node == node && copy.is_committed && copy.discarded.is_none())
    }

    /// Whether a routine step could still add to the trail.
    fn is_open(&self, sim: &dyn Simulation) -> bool {
        let committed = self.copies.iter().filter(|copy| copy.is_committed && copy.discarded.is_none());
        let is_spreading = committed.count() < sim.topology().nodes.into() && !self.holders().is_empty();
        self.reply.is_none() || is_spreading
    }

    /// The first position from `from` on at which `log`, that of the node in `slot`, has the value. Unless the log has
    /// been truncated, the search continues where the previous one ended.
    fn find_value(&mut self, slot: usize, log: Log, from: usize) -> Option<usize> {
        let searched = self.searched[slot].filter(|&last| EntryId::at(log, last.position) == Some(last));
        let from = searched.map_or(from, |last| last.position + 1);
        let found =
            (from..log.len()).find(|&position| log.get(position).is_some_and(|it| it.value == Some(self.value)));
        let end = found.unwrap_or(log.len());
        // In Paxos, a slot can get a value until it is chosen.
        let end = if log.kind() == LogKind::Slots { end.min(log.committed_len()) } else { end };
        self.searched[slot] = if end > from { EntryId::at(log, end - 1) } else { searched };
        found
    }

    fn record_copy(&mut self, now: Mark, node: ProcessId, is_committed: Option<bool>) {
        let known = self.copies.iter_mut().find(|copy| copy.node == node);
        match (known, is_committed) {
            (Some(copy), Some(is_committed)) if copy.discarded.is_none() => copy.is_committed = is_committed,
            (Some(copy), Some(is_committed)) => *copy = StoredCopy { node, stored: now, is_committed, discarded: None },
            (None, Some(is_committed)) => {
                self.copies.push(StoredCopy { node, stored: now, is_committed, discarded: None })
            }
            (Some(copy), None) => copy.discarded = copy.discarded.or(Some(now)),
            (None, None) => {}
        }
        if is_committed == Some(true) {
            self.committed = self.committed.or(Some(now));
        }
    }

    fn record_outcome(
        &mut self,
        sim: &dyn Simulation,
        step: &Step,
        rule_of: &mut impl FnMut(ProcessId) -> Option<CommitRule>,
    ) {
        let Some(request) = sim.clients().request(self.request) else { return };
        let mark = Mark::now(sim);
        if self.reply.is_none() {
            let rule = self.leader.and_then(rule_of).or(self.rule);
            if let Some((CommitRule::InSync { isr: before, .. }, CommitRule::InSync { isr, .. })) = self.rule.zip(rule)
            {
                self.left_isr = self.left_isr | (before - isr);
            }
            self.rule = rule;
            for note in step.notes.iter().filter(|_| step.process == Some(self.receiver) && !sim.elects_leader()) {
                if let &Note::Adopted { value, .. } = note {
                    self.adopted = Some((mark, ShortText::from_u64(value))).filter(|it| it.1 != self.value);
                }
            }
            if request.outcome != RequestOutcome::Pending {
                self.reply = Some(Reply { mark, reason: reason_for(sim, self.request), holders: self.holders() });
            }
        }
        if step.lost_writes.contains(&(self.request, true)) {
            self.loss = Some((mark, sim.leader()));
        }
    }
}

/// Why a node has just refused a request, or answered that its outcome is unknown.
pub(super) fn reason_for(sim: &dyn Simulation, request: RequestId) -> Option<Reason> {
    let (_, event) = sim.clients().request(request)?.completed?;
    match sim.history().event(event)?.kind {
        EventKind::ClientResponse { response: Response::Rejected(reason) | Response::Unknown(reason), .. } => {
            Some(reason)
        }
        _ => None,
    }
}

/// Logs identify a write only by its value, so this rules out the entries that were there before it.
fn locate(sim: &dyn Simulation, receiver: ProcessId, value: ShortText) -> Location {
    if sim.has_writable_databases() {
        return Location::Database(sim.kernel().database_writes.len() as u64);
    }
    let Some(log) = sim.node(receiver).log() else { return Location::Nowhere };
    let has_appended = sim.node(receiver).is_leader() && log.last().is_some_and(|it| it.value == Some(value));
    Location::Log(if has_appended { log.len() - 1 } else { log.committed_len() })
}

/// Whether `entry`, which has the value of the trail at `index`, is that write and not another attempt at the value.
fn is_own_entry(trails: &[Arc<WriteTrail>], index: usize, entry: EntryId) -> bool {
    let own = &trails[index];
    let mut twins = trails.iter().filter(|other| other.request != own.request && other.value == own.value).peekable();
    if twins.peek().is_none() {
        return true;
    }
    let is_superseded = |twin: &Arc<WriteTrail>| own.reply.is_some() && twin.request > own.request;
    own.entry.map_or_else(|| !twins.any(|twin| twin.entry == Some(entry) || is_superseded(twin)), |it| it == entry)
}

/// The entry of `log` that is the write of the trail at `index`, and whether the node knows it to be committed. The log is
/// that of the node in `slot`, and the entry is at the position `from` or later.
fn find_own_entry(
    trails: &mut [Arc<WriteTrail>],
    index: usize,
    slot: usize,
    log: Log,
    from: usize,
) -> Option<(EntryId, bool)> {
    let value = trails[index].value;
    let read = |position| {
        let entry = log.get(position).filter(|entry| entry.value == Some(value))?;
        Some((EntryId { position, term: entry.term.filter(|_| log.kind() != LogKind::Slots) }, entry.is_committed))
    };
    if let Some(known) = trails[index].entry {
        let found = read(known.position).filter(|&(entry, _)| entry == known);
        // In Paxos, a value keeps its slot.
        if found.is_some() || log.kind() == LogKind::Slots {
            return found;
        }
    }
    let first = Arc::make_mut(&mut trails[index]).find_value(slot, log, from)?;
    (first..log.len()).filter_map(read).find(|&(entry, _)| is_own_entry(trails, index, entry))
}

/// Whether the step can change a copy that its node already knows to be committed.
fn is_eventful(sim: &dyn Simulation, step: &Step) -> bool {
    step.is_action() || step.has_failover_note() || sim.kernel().changes.role_states
}

/// The logs that the step may have changed for one of the `trails`.
fn read_logs<'a>(sim: &'a dyn Simulation, step: &Step, trails: &[Arc<WriteTrail>]) -> Vec<(ProcessId, Log<'a>)> {
    let is_eventful = is_eventful(sim, step);
    let awaits = |node| trails.iter().any(|trail| !trail.has_committed_copy(node) && trail.is_open(sim));
    let may_change =
        |&node: &ProcessId| step.is_action() || step.process == Some(node) && (is_eventful || awaits(node));
    let read = |node| Some((node, sim.node(node).log()?));
    sim.topology().nodes().filter(may_change).filter_map(read).collect()
}

/// Brings the latest trails up to date after a step. Returns whether routine steps can change them too.
pub(super) fn follow(trails: &mut [Arc<WriteTrail>], sim: &dyn Simulation, step: &Step) -> bool {
    let first = trails.len().saturating_sub(FOLLOWED_WRITES);
    let trails = &mut trails[first..];
    let logs = read_logs(sim, step, trails);
    let is_eventful = is_eventful(sim, step);
    let now = Mark::now(sim);
    // Most waiting writes have the same leader.
    let mut last_rule = None;
    let mut rule_of = |leader| {
        last_rule.take_if(|&mut (node, _)| node != leader);
        last_rule.get_or_insert_with(|| (leader, sim.write_path(leader).map(|path| path.rule))).1
    };
    for own in 0..trails.len() {
        match trails[own].location {
            Location::Log(from) => {
                for &(node, log) in &logs {
                    if !is_eventful && trails[own].has_committed_copy(node) {
                        continue;
                    }
                    let found = find_own_entry(trails, own, sim.topology().slot(node), log, from);
                    let trail = Arc::make_mut(&mut trails[own]);
                    trail.entry = trail.entry.or(found.map(|(entry, _)| entry));
                    trail.record_copy(now, node, found.map(|(_, is_committed)| is_committed));
                }
            }
            Location::Database(index) => {
                let trail = Arc::make_mut(&mut trails[own]);
                let is_committed = matches!(trail.status(sim), ClientStatus::Confirmed | ClientStatus::Lost);
                for node in sim.topology().nodes() {
                    trail.record_copy(now, node, sim.has_database_write(node, index).then_some(is_committed));
                }
            }
            Location::Nowhere => {}
        }
        Arc::make_mut(&mut trails[own]).record_outcome(sim, step, &mut rule_of);
    }
    trails.iter().any(|trail| trail.is_open(sim))
}

impl<'a> Accounts<'a> {
    /// The writes that the user or the script has sent to a replicated log or database, oldest first. Of concurrent
    /// writes, only the last is here. The app's requests are in `Facts::app`.
    pub fn writes(self) -> impl DoubleEndedIterator<Item = &'a WriteTrail> + Clone {
        self.action_log()
            .filter(|_| self.sim.replicates_writes())
            .map_or(&[][..], |log| &log.writes)
            .iter()
            .map(Arc::as_ref)
    }

    pub fn write(self, request: RequestId) -> Option<&'a WriteTrail> {
        let writes = &self.action_log()?.writes;
        Some(&writes[writes.binary_search_by_key(&request, |trail| trail.request).ok()?])
    }
}
