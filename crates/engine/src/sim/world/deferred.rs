//! The parts of a world that an undisturbed cluster never uses: faults, the store, pauses and broken connections.
//!
//! The world reaches them only through `Deferred`, so that the web app can leave them out of its first load.

use super::World;
use crate::sim::event_queue::QueueItem;
use crate::sim::facts::RecordedFacts;
use crate::sim::protocol::Protocol;
use crate::sim::{Fault, Initiator, ProcessId, Simulation, StoreMessage};
use std::any::Any;
use std::sync::OnceLock;

pub(super) struct Deferred<P: Protocol> {
    pub apply_action: fn(&mut World<P>, Initiator, &Fault),
    pub handle_item: fn(&mut World<P>, QueueItem),
    pub deliver_store_message: fn(&mut World<P>, usize, ProcessId, StoreMessage),
    pub update_transitions: fn(&mut RecordedFacts, &dyn Simulation),
}

static REGISTERED: OnceLock<&(dyn Any + Sync)> = OnceLock::new();

impl<P: Protocol> World<P> {
    const DEFERRED: &'static Deferred<P> = &Deferred {
        apply_action: Self::apply_action,
        handle_item: Self::handle_deferred_item,
        deliver_store_message: Self::deliver_store_message,
        update_transitions: RecordedFacts::update_transitions,
    };

    /// With the `split` feature, this links the rest of the first load's protocol into the calling chunk.
    #[doc(hidden)]
    pub fn register_deferred() {
        const { assert!(P::IS_IN_FIRST_LOAD) };
        REGISTERED.get_or_init(|| Self::DEFERRED);
    }

    #[inline]
    pub(super) fn deferred() -> &'static Deferred<P> {
        if const { cfg!(feature = "split") && P::IS_IN_FIRST_LOAD } {
            let registered = REGISTERED.get().and_then(|&table| (table as &dyn Any).downcast_ref());
            registered.expect("only a chunk can disturb a run, and every chunk registers this code")
        } else {
            Self::DEFERRED
        }
    }
}
