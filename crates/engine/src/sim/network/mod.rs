//! The simulated network: message metadata, delay and loss on each link, and messages in flight.
//! Partitions are injected in `world::actions::partitions`.

pub(crate) mod delay_and_loss;
pub(crate) mod in_flight;
pub mod message;
pub(crate) mod tcp;
