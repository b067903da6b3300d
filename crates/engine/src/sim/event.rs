//! The events that a run records in its history.

use super::cluster::term_and_role::RoleState;
use super::network::message::FieldValues;
use super::note::Note;
use super::request::{RequestId, Response};
use super::rule::{Reason, Rule};
use super::time::Micros;
use super::{MessageId, ProcessId, WorkerStage};

/// An event's position in the run, starting at 0. Events are numbered even if history is disabled.
pub type EventId = u64;

/// Why a message did not arrive.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum LossReason {
    /// The link was cut when the message was sent.
    LinkCut,
    /// The message was lost at random, according to the link's packet loss probability.
    Random,
    /// The message was dropped on purpose by an injected `Fault::Drop`.
    Dropped,
    /// The receiver was down on arrival, or crashed with the message in its inbox.
    ReceiverDown,
    /// The connection carrying the message broke.
    ConnectionReset,
}

/// Identifies and summarizes a message in an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MessageRef {
    pub from: ProcessId,
    pub to: ProcessId,
    /// Sequence number on this directed link, starting at 1.
    pub nth: u32,
    pub kind: u8,
    pub values: FieldValues,
}

impl MessageRef {
    pub fn id(&self) -> MessageId {
        MessageId { from: self.from, to: self.to, nth: self.nth }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EventKind {
    /// A process started. `incarnation` counts its starts and is 1 for the first.
    Started { incarnation: u32 },
    /// The process crashed, losing its memory and its unfinished disk writes.
    Crashed,
    /// The process lost its disk.
    Wiped,
    /// The process was paused. `random` is true for a randomly scheduled pause and false for an injected one.
    Paused { random: bool },
    /// The process resumed after a pause. `timers_first` is set if expired timers run before the queued messages.
    Resumed { timers_first: bool },
    /// The process sent a message. `arrives_at` is `None` if the message is lost or stalled on a cut connection.
    Sent { message: MessageRef, arrives_at: Option<Micros>, loss: Option<LossReason> },
    /// The receiver handled a message.
    Delivered { message: MessageRef },
    /// A message reached a paused process and is waiting in its inbox.
    Queued { message: MessageRef },
    /// A message was lost after it was sent.
    Lost { message: MessageRef, reason: LossReason },
    /// One of the process's timers expired. `timer` indexes `Timer::NAMES`.
    TimerFired { timer: u8 },
    /// A disk write became durable.
    Persisted { write_id: u32 },
    /// The process learned that its connection to `peer` came up or broke.
    LinkChanged { peer: ProcessId, up: bool },
    /// The process's role, term or leader changed.
    RoleChanged(RoleState),
    /// A protocol-specific event, such as a commit.
    Note(Note),
    /// The shared store applied a write whose fencing token it had checked earlier (`check_then_apply` mode).
    StoreApplied,
    /// A leader finished a `stage` of its work against the store. `number` is the latest row version, job number or log
    /// offset that it knew of.
    WorkloadStep { number: u64, stage: WorkerStage },
    /// The process received a client request. `value` is the value to write or the key to read, as an encoded
    /// `ShortText`.
    ClientRequest { id: RequestId, is_read: bool, value: u64 },
    /// The process answered the client request with this ID.
    ClientResponse { id: RequestId, response: Response },
    /// The acknowledged write of `value` by client request `id` was lost. If `is_leader` is set, this process is a
    /// leader without the write. Otherwise it held the last copy.
    WriteLost { id: RequestId, value: u64, is_leader: bool },
    /// The current leader has a write that was previously considered lost.
    WriteRecovered { id: RequestId, value: u64 },
    /// An action, such as a crash or a partition, was injected. `index` points into `History::actions`.
    Action { index: u32 },
    /// An action could not be applied. `Event::reason` says why.
    ActionFailed,
}

/// One thing that happened to a process during a run, such as a message delivery, with its time and cause.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Event {
    pub id: EventId,
    pub at: Micros,
    pub process: ProcessId,
    pub kind: EventKind,
    /// The event that triggered this one, such as the send for a delivery or the event that set a timer.
    pub cause: Option<EventId>,
    /// True for the first event of a simulation step, such as a message delivery. The events up to the next such event
    /// belong to the same step.
    pub starts_step: bool,
    /// The protocol rule responsible for this event.
    pub rule: Option<Rule>,
    /// Why the process ignored this event or, for a failed action, why the action could not be applied.
    pub reason: Option<Reason>,
}

impl Event {
    pub fn note(&self) -> Option<Note> {
        if let EventKind::Note(note) = self.kind { Some(note) } else { None }
    }
}
