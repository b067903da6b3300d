//! Eligible leader replicas (KIP-966): brokers outside the ISR that still have every committed record.

use super::disk::PartitionState;
use super::process::{Fx, rule};
use crate::sim::{Note, ProcessId};

impl PartitionState {
    pub fn tracks_elr(&self) -> bool {
        self.min_isr > 0
    }

    pub fn is_in_elr(&self, broker: u8) -> bool {
        self.elr & 1 << broker != 0
    }

    /// Replaces the ISR. Nothing is committed while the ISR is below its minimum size, so the brokers that leave it
    /// then join the ELR (Kafka, `PartitionChangeBuilder.maybePopulateTargetElr`).
    pub(super) fn set_isr(&mut self, isr: u32) {
        self.elr = if isr.count_ones() < self.min_isr { (self.elr | self.isr) & !isr } else { 0 };
        self.isr = isr;
    }

    /// The brokers that may take over once the ISR is empty, as a bit mask: the ELR or, if that is empty too, the last
    /// known leader.
    pub(super) fn fallback_leaders(&self) -> u32 {
        if self.elr == 0 && self.last_leader != 0 { 1 << self.last_leader } else { self.elr }
    }

    /// Removes a broker that restarted after a crash from the ELR. Returns whether it was a member.
    pub(super) fn remove_from_elr(&mut self, broker: u8, fx: &mut Fx<'_>) -> bool {
        let was_member = self.is_in_elr(broker);
        if was_member {
            self.elr &= !(1 << broker);
            fx.because(rule(13));
            fx.note(Note::LeftElr { broker: ProcessId::Node(broker) });
        }
        was_member
    }

    /// Applies the controller's `elr` and `min_insync` settings, and returns whether the state changed. As in Kafka, a
    /// new minimum clears the ELR, because a lower one lets the leader commit without those brokers.
    pub(super) fn apply_elr_settings(&mut self, fx: &Fx<'_>) -> bool {
        let min_isr = if fx.settings.elr { fx.settings.min_insync.min(fx.topology.nodes.into()) } else { 0 };
        if min_isr == self.min_isr {
            return false;
        }
        (self.min_isr, self.elr) = (min_isr, 0);
        // Without ELR, an offline partition keeps its last leader in the ISR.
        if !self.tracks_elr() && self.last_leader != 0 {
            self.isr = 1 << std::mem::take(&mut self.last_leader);
        } else if self.tracks_elr() && self.leader == 0 && self.isr != 0 {
            self.last_leader = self.isr.trailing_zeros() as u8;
            self.set_isr(0);
        }
        true
    }
}
