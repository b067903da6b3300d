//! What has stopped or slowed each process and each directed link. A process counts as the link to itself.

use super::{Culprit, Journal, Mark};
use crate::sim::{Flight, Kernel, Micros, ProcessId};

/// Past this many on one link, the oldest impairment that has ended is forgotten.
const MAX_IMPAIRMENTS: usize = 16;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Effect {
    /// The process is down or paused.
    Stopped,
    Cut,
    /// After a cut, the link waits for TCP to retransmit.
    Backoff,
    /// Lost packets had to be resent.
    Resent,
    /// Messages took longer.
    Delayed,
    /// Messages waited for their sender's disk.
    SlowDisk,
    /// The process's clock runs fast by this many parts per million.
    Drift(i32),
    /// The process's timers have a new duration, from the setting with this key.
    Retimed(u8),
}

/// One action's effect on one link or process.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Impairment {
    pub effect: Effect,
    pub fault: Culprit,
    pub began: Mark,
    /// When it was repaired, or when the last message that it delayed is through. `Micros::MAX` while it lasts.
    pub until: Micros,
    /// The most that it has moved a message or a timer.
    pub delay: Micros,
    pub repair: Culprit,
}

impl Impairment {
    /// Whether it lets nothing through.
    pub fn is_break(&self) -> bool {
        matches!(self.effect, Effect::Stopped | Effect::Cut | Effect::Backoff)
    }
}

/// A message that was dropped or lost at random.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Loss {
    pub flight: Flight,
    pub fault: Culprit,
    /// The share of such messages that the fault goes on losing, in parts per million. It is 0 for a single drop.
    pub rate: u32,
}

impl Journal {
    /// The impairments on one link, oldest first.
    pub fn impairments(&self, from: ProcessId, to: ProcessId) -> &[Impairment] {
        self.impairments.get(&(from, to)).map_or(&[], Vec::as_slice)
    }

    /// Every impairment, with the ends of its link.
    pub fn all_impairments(&self) -> impl Iterator<Item = (ProcessId, ProcessId, &Impairment)> {
        self.impairments.iter().flat_map(|(&(from, to), list)| list.iter().map(move |it| (from, to, it)))
    }

    /// The latest losses of messages that would have arrived from the time `since` on, oldest first.
    pub fn losses_since(&self, since: Micros) -> impl Iterator<Item = &Loss> {
        self.losses.range(self.losses.partition_point(|it| it.flight.arrives_at < since)..)
    }
}

impl Kernel {
    /// Records an impairment, or extends the one that the same fault has already caused.
    pub(in crate::sim) fn impair(
        &mut self,
        link: (ProcessId, ProcessId),
        effect: Effect,
        fault: Culprit,
        delay: Micros,
        until: Micros,
    ) {
        if !self.history.is_enabled() {
            return;
        }
        let began = self.mark();
        let list = self.facts.journal.impairments.entry(link).or_default();
        let continues = |it: &&mut Impairment| {
            // The scenario's own packet loss is one lasting impairment, but each of its random pauses is a new one.
            let is_lasting = fault.is_some() || effect == Effect::Resent && it.delay == delay;
            it.effect == effect && it.fault == fault && (is_lasting || it.until >= began.at)
        };
        if let Some(known) = list.iter_mut().rfind(continues) {
            known.until = known.until.max(until);
            known.delay = known.delay.max(delay);
            return;
        }
        if list.len() >= MAX_IMPAIRMENTS {
            let ended = list.iter().position(|it| it.until <= began.at);
            if let Some(dispensable) = ended.or(list.iter().rposition(|it| it.effect == effect)) {
                list.remove(dispensable);
            }
        }
        list.push(Impairment { effect, fault, began, until, delay, repair: None });
    }

    /// Records that the current step begins an impairment that lasts, or repairs it.
    #[inline]
    pub(in crate::sim) fn set_impaired(&mut self, link: (ProcessId, ProcessId), effect: Effect, begins: bool) {
        if !self.history.is_enabled() {
            return;
        }
        let action = self.current_action();
        if begins {
            return self.impair(link, effect, action, 0, Micros::MAX);
        }
        let list = self.facts.journal.impairments.get_mut(&link).into_iter().flatten();
        for impairment in list.filter(|it| it.effect == effect && it.until > self.now) {
            impairment.until = self.now;
            impairment.repair = action.clone().filter(|_| effect != Effect::Backoff);
        }
    }
}
