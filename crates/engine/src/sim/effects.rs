//! The side effects that a process can request while it handles an event.

use super::protocol::{Disk, Protocol, Timer, WriteId};
use super::request::{RequestId, Response};
use super::rng::Pcg;
use super::rule::{Reason, Rule};
use super::time::Micros;
use super::{Note, ProcessId, Topology};

/// A side effect requested by a process. The world applies effects in order.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Effect<M, R> {
    /// Sends `message` to `to`. If `after` names a disk write, the message waits until that write is durable.
    Send { to: ProcessId, message: M, after: Option<WriteId> },
    /// Starts or restarts a timer. `duration` is measured on the local clock.
    SetTimer { timer: u8, duration: Micros },
    /// Stops a running timer.
    CancelTimer { timer: u8 },
    /// Starts writing `record` to the process's disk. `write_id` identifies the write when it becomes durable.
    Persist { record: R, write_id: WriteId },
    /// Names the protocol rule that caused the current event's subsequent effects, for the Why? explanation.
    Because(Rule),
    /// Records why the process takes no further action on the event that it is handling.
    Ignore(Reason),
    /// Adds a protocol-specific event, such as a commit, to the run's event history.
    Note(Note),
    /// Answers a client request.
    Respond(RequestId, Response),
}

pub type EffectOf<P> = Effect<<P as Protocol>::Message, <<P as Protocol>::Disk as Disk>::Record>;

/// A process's interface to the world while it handles one event.
pub struct Effects<'a, P: Protocol> {
    pub me: ProcessId,
    pub topology: Topology,
    pub settings: &'a P::Settings,
    /// The local clock, which may drift. Don't compare it with other processes' clocks.
    pub now: Micros,
    pub(super) rng: &'a mut Pcg,
    /// Bit `t` is set while timer `t` is running.
    pub(super) running_timers: &'a mut u32,
    pub(super) write_count: &'a mut u32,
    pub(super) out: &'a mut Vec<EffectOf<P>>,
}

impl<'a, P: Protocol> Effects<'a, P> {
    /// Creates the interface through which process `me` requests effects, for harnesses that don't use `World`, such as
    /// model checkers. Effects are appended to `out`. `running_timers` has one bit per timer, and `write_count` counts
    /// the disk writes since the process last started.
    #[allow(clippy::too_many_arguments)]
    pub fn new(
        me: ProcessId,
        topology: Topology,
        settings: &'a P::Settings,
        now: Micros,
        rng: &'a mut Pcg,
        running_timers: &'a mut u32,
        write_count: &'a mut u32,
        out: &'a mut Vec<EffectOf<P>>,
    ) -> Self {
        Effects { me, topology, settings, now, rng, running_timers, write_count, out }
    }

    /// Appends an effect to the output. Takes a closure so that the effect is built in place, because copying a freshly
    /// written value is slow.
    #[inline]
    fn push(&mut self, effect: impl FnOnce() -> EffectOf<P>) {
        self.out.extend(std::iter::once_with(effect));
    }

    /// All other nodes, in ascending order.
    pub fn peers(&self) -> impl Iterator<Item = ProcessId> + use<P> {
        let me = self.me;
        self.topology.nodes().filter(move |&node| node != me)
    }

    /// Samples uniformly from `low..=high`.
    pub fn random_between(&mut self, low: Micros, high: Micros) -> Micros {
        self.rng.between(low, high)
    }

    pub(crate) fn send(&mut self, to: ProcessId, message: P::Message) {
        self.push(|| Effect::Send { to, message, after: None });
    }

    /// Sends a message once the given write is durable. If the process crashes first, it is never sent.
    pub fn send_after(&mut self, write_id: WriteId, to: ProcessId, message: P::Message) {
        self.push(|| Effect::Send { to, message, after: Some(write_id) });
    }

    /// Sends a message to all other nodes.
    pub fn broadcast(&mut self, message: &P::Message) {
        for peer in self.peers() {
            self.send(peer, message.clone());
        }
    }

    /// Starts or restarts a timer. `duration` is measured on the local clock.
    pub fn set_timer(&mut self, timer: P::Timer, duration: Micros) {
        *self.running_timers |= 1 << timer.number();
        self.push(|| Effect::SetTimer { timer: timer.number(), duration });
    }

    pub fn cancel_timer(&mut self, timer: P::Timer) {
        if self.is_running(timer) {
            *self.running_timers &= !(1 << timer.number());
            self.push(|| Effect::CancelTimer { timer: timer.number() });
        }
    }

    pub fn is_running(&self, timer: P::Timer) -> bool {
        *self.running_timers & 1 << timer.number() != 0
    }

    /// Starts a disk write. `Protocol::on_persisted` is called with the returned ID once the write is durable.
    pub fn persist(&mut self, record: <P::Disk as Disk>::Record) -> WriteId {
        *self.write_count += 1;
        let write_id = WriteId(*self.write_count);
        self.push(|| Effect::Persist { record, write_id });
        write_id
    }

    /// Attributes the current event and its subsequent effects to a protocol rule.
    pub fn because(&mut self, rule: Rule) {
        self.push(|| Effect::Because(rule));
    }

    /// Records why the process takes no further action on this event.
    pub fn ignore(&mut self, reason: Reason) {
        self.push(|| Effect::Ignore(reason));
    }

    /// The latest disk write since this process last started. Pass it to `send_after` to wait for all writes so far.
    pub fn last_write(&self) -> WriteId {
        WriteId(*self.write_count)
    }

    /// The latest disk write that this process began before the current event and since it last started.
    pub(crate) fn last_write_before(&self) -> WriteId {
        let new_writes = self.out.iter().filter(|effect| matches!(effect, Effect::Persist { .. })).count();
        WriteId(*self.write_count - new_writes as u32)
    }

    pub fn note(&mut self, note: Note) {
        self.push(|| Effect::Note(note));
    }

    pub fn respond(&mut self, id: RequestId, response: Response) {
        self.push(|| Effect::Respond(id, response));
    }
}
