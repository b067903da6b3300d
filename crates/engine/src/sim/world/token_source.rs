//! Decides where fencing tokens come from: the election if it can supply them, and otherwise the store.

use super::World;
use crate::sim::protocol::{Protocol, ProtocolSettings};
use crate::sim::{Settings, Status, StoreConfig, Value, WorkerStage};

/// Whether the election gives a leader with these settings a fencing token.
pub(crate) fn election_issues_tokens<P: Protocol>(settings: &P::Settings, store: StoreConfig) -> bool {
    settings.has_fencing_tokens() || P::TERM_CAN_BE_TOKEN && store.requires_term_as_token()
}

impl<P: Protocol> World<P> {
    pub(super) fn choose_token_source(&mut self, settings: &P::Settings) {
        let kernel = &mut self.kernel;
        let store = kernel.store.config;
        kernel.has_fencing_tokens = election_issues_tokens::<P>(settings, store);
        let lacks_tokens = !kernel.has_fencing_tokens || kernel.workload.runs_everywhere;
        kernel.store.supplies_tokens = store.fencing.supplies_tokens() && lacks_tokens;
    }

    /// Changes a setting of the store. Turning fencing on gives a token to every node that is at work, even a paused one.
    pub(super) fn change_store_setting(&mut self, key: u8, value: Value) {
        let token_supply = |store: StoreConfig| (store.fencing.supplies_tokens(), store.requires_term_as_token());
        let previous_supply = token_supply(self.kernel.store.config);
        self.kernel.store.config.set(key, value);
        self.kernel.changes.slots |= 1 << self.kernel.topology.process_count();
        if token_supply(self.kernel.store.config) == previous_supply {
            return;
        }
        self.choose_token_source(&self.settings[0].clone());
        // The store's tokens go to the oldest leader first, so that the newest gets the highest.
        let mut slots: Vec<usize> = self.kernel.topology.node_slots().collect();
        while let Some(index) = (0..slots.len()).min_by_key(|&index| self.kernel.workers[slots[index]].leads_since) {
            self.update_token(slots.remove(index));
        }
    }

    fn update_token(&mut self, slot: usize) {
        let worker = self.kernel.workers[slot];
        let is_at_work = worker.stage != WorkerStage::Idle;
        if is_at_work {
            let protocol_token = if P::TERM_CAN_BE_TOKEN && !self.kernel.workload.runs_everywhere {
                worker.term.filter(|_| election_issues_tokens::<P>(&self.settings[slot], self.kernel.store.config))
            } else {
                worker.protocol_token
            };
            self.kernel.replace_token(slot, protocol_token);
            self.kernel.changes.slots |= 1 << slot;
        }
        // An idle leader would start to work, which a paused one can't.
        if is_at_work || self.kernel.statuses[slot] == Status::Up {
            self.update_role_state(slot);
        }
    }
}
