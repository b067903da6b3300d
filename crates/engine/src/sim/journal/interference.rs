//! Attributes each lost or late message to the action that changed the network or the disk.

use super::{Culprit, Effect, InjectedFault, Journal, Loss, MAX_ENTRIES, append};
use crate::sim::{END_OF_TIME, FIRST_STORE_KIND, Flight, Kernel, MessageRef, Micros, NetworkConfig, ProcessId};
use std::sync::Arc;

/// A setting that has an effect only once a message meets it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(in crate::sim) enum ConfigKey {
    LinkLatency(ProcessId, ProcessId),
    LinkLoss(ProcessId, ProcessId),
    Disk(ProcessId),
    /// The network setting with this key.
    Network(u8),
}

impl Journal {
    /// The action that has undone a setting, or a standing drop or delay.
    pub fn reversal_of(&self, fault: &InjectedFault) -> Option<&Arc<InjectedFault>> {
        self.reversals.iter().find(|(mark, _)| *mark == fault.mark).map(|(_, action)| action)
    }
}

impl Kernel {
    pub(in crate::sim) fn journal_config_change(&mut self, key: ConfigKey) {
        if !self.history.is_enabled() {
            return;
        }
        let action = self.current_action();
        let previous = self.facts.journal.configured_by.insert(key, action).flatten();
        if !self.facts.journal.configured_by.values().any(|it| *it == previous) {
            self.journal_reversal(previous);
        }
        // Each lasting delay ends with its messages in flight. If it still applies, the next message renews it.
        for list in self.facts.journal.impairments.values_mut() {
            for impairment in list.iter_mut().filter(|it| it.effect == Effect::Delayed && it.until == Micros::MAX) {
                impairment.until = self.now + impairment.delay;
            }
        }
        self.network.forget_journaled_transits();
    }

    /// Records that the current action ends a `fault` that broke no link.
    pub(in crate::sim) fn journal_reversal(&mut self, fault: Culprit) {
        if let Some((fault, action)) = fault.zip(self.current_action()) {
            append(&mut self.facts.journal.reversals, (fault.mark, action));
        }
    }

    /// The action that set the override `own` if there is one, and otherwise the network's setting.
    fn set_by(&self, own: Option<ConfigKey>, network_key: u8) -> Culprit {
        self.facts.journal.configured_by.get(&own.unwrap_or(ConfigKey::Network(network_key)))?.clone()
    }

    /// The setting that decides a link's packet loss.
    fn loss_key(&self, from: ProcessId, to: ProcessId) -> ConfigKey {
        let own = self.network.link(from, to).overrides.loss.map(|_| ConfigKey::LinkLoss(from, to));
        own.unwrap_or(ConfigKey::Network(NetworkConfig::LOSS_KEY))
    }

    fn cause_of_packet_loss(&self, from: ProcessId, to: ProcessId) -> Culprit {
        self.facts.journal.configured_by.get(&self.loss_key(from, to))?.clone()
    }

    /// The action because of which a link that isn't cut loses all its messages, or all of one kind.
    pub(crate) fn cause_of_total_loss(&self, from: ProcessId, to: ProcessId) -> Option<&Arc<InjectedFault>> {
        if self.network.drops_everything(from, to) && !self.network.is_cut(from, to) {
            return self.facts.journal.configured_by.get(&self.loss_key(from, to))?.as_ref();
        }
        self.standing_drop(from, to, None)?.action.as_ref()
    }

    #[inline(never)]
    pub(in crate::sim) fn journal_random_loss(&mut self, flight: Flight) {
        if !self.history.is_enabled() {
            return;
        }
        let MessageRef { from, to, .. } = flight.message;
        let rate = self.network.link(from, to).overrides.loss.unwrap_or(self.network.config.loss);
        self.journal_loss(Loss { flight, fault: self.cause_of_packet_loss(from, to), rate });
    }

    /// `lasts` says that the action goes on dropping such messages.
    pub(in crate::sim) fn journal_drop(&mut self, flight: Flight, fault: Culprit, lasts: bool) {
        self.journal_loss(Loss { flight, fault, rate: if lasts { 1_000_000 } else { 0 } });
    }

    fn journal_loss(&mut self, mut loss: Loss) {
        if !self.history.is_enabled() || loss.flight.message.kind >= FIRST_STORE_KIND {
            return;
        }
        if loss.flight.arrives_at == END_OF_TIME {
            loss.flight.arrives_at = self.now;
        }
        let losses = &mut self.facts.journal.losses;
        if losses.len() == MAX_ENTRIES {
            losses.pop_front();
        }
        let earlier = losses.iter().rposition(|it| it.flight.arrives_at <= loss.flight.arrives_at);
        losses.insert(earlier.map_or(0, |index| index + 1), loss);
    }

    /// Whether a message that has just left says anything new about its link's delay. This keeps `journal_transit` rare.
    #[inline]
    pub(in crate::sim) fn is_newly_late(&self, from: ProcessId, to: ProcessId, arrives_at: Micros) -> bool {
        if !self.history.is_enabled() || self.facts.journal.configured_by.is_empty() && self.delay_filters.is_empty() {
            return false;
        }
        let known = self.usual_latency.max(self.network.link(from, to).journaled_transit);
        arrives_at - self.now > known || !self.delay_filters.is_empty()
    }

    /// Records what delays the message at `index` in `flights`, which has just left.
    #[inline(never)]
    pub(in crate::sim) fn journal_transit(&mut self, index: u32, arrives_at: Micros) {
        let message = self.flights[index as usize].message;
        let link @ (from, to) = (message.from, message.to);
        let mut transit = arrives_at - self.now;
        if let Some(filter) = self.delay_filter_for(&message).cloned() {
            transit = transit.saturating_sub(filter.delay);
            self.impair(link, Effect::Delayed, filter.action, filter.delay, arrives_at);
        }
        let (_, longest) = self.network.latency(from, to);
        if transit > longest && self.network.config.tail_probability > 0 {
            if let fault @ Some(_) = self.set_by(None, NetworkConfig::TAIL_KEY) {
                self.impair(link, Effect::Delayed, fault, transit - longest, arrives_at);
            }
        } else if transit.min(longest) > self.usual_latency.max(self.network.link(from, to).journaled_transit) {
            let transit = transit.min(longest);
            self.network.link_mut(from, to).journaled_transit = transit;
            let own = self.network.link(from, to).overrides.latency.map(|_| ConfigKey::LinkLatency(from, to));
            if let fault @ Some(_) = self.set_by(own, NetworkConfig::LATENCY_KEY) {
                self.impair(link, Effect::Delayed, fault, transit - self.usual_latency, Micros::MAX);
            }
        }
    }

    /// Records that a lost packet keeps a link waiting for `delay` in all, until the time `until`.
    #[inline(never)]
    pub(in crate::sim) fn journal_resend(&mut self, from: ProcessId, to: ProcessId, delay: Micros, until: Micros) {
        if !self.history.is_enabled() {
            return;
        }
        if self.network.is_blocked(from, to) {
            let both_ways =
                [(from, to), (to, from)].into_iter().flat_map(|(a, b)| self.facts.journal.impairments(a, b));
            let cut = both_ways.filter(|it| it.effect == Effect::Cut).rev().max_by_key(|it| it.until);
            return self.impair((from, to), Effect::Backoff, cut.and_then(|it| it.fault.clone()), delay, until);
        }
        let loses_acks = self.network.config.is_tcp() && self.network.drops_everything(to, from);
        let fault = if loses_acks { self.cause_of_packet_loss(to, from) } else { self.cause_of_packet_loss(from, to) };
        self.impair((from, to), Effect::Resent, fault, delay, until);
    }

    pub(crate) fn cause_of_disk_latency(&self, process: ProcessId) -> Culprit {
        let has_own = self.runtimes[self.topology.slot(process)].disk != Default::default();
        self.set_by(has_own.then_some(ConfigKey::Disk(process)), NetworkConfig::DISK_KEY)
    }

    /// Records that a message to `to` has to wait for the disk of its sender.
    pub(in crate::sim) fn journal_disk_wait(&mut self, slot: usize, to: ProcessId) {
        if !self.history.is_enabled() {
            return;
        }
        let from = self.topology.process_at(slot);
        if let fault @ Some(_) = self.cause_of_disk_latency(from) {
            let until = self.runtimes[slot].disk_free_at;
            self.impair((from, to), Effect::SlowDisk, fault, until.saturating_sub(self.now), until);
        }
    }
}
