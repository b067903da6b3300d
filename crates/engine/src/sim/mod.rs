//! A deterministic discrete-event simulator with a clock, seeded RNGs, a network and fault injection. It contains no
//! election logic.
//!
//! Each algorithm implements `Protocol`, `World` runs one instance of it per process, and `Simulation` is the
//! type-erased interface to a world.

pub mod changes;
pub mod checks;
pub mod cluster;
pub mod config;
pub mod effects;
pub mod event;
pub mod event_queue;
pub mod faults;
pub mod fencing;
pub mod history;
pub mod insertion_sort;
pub mod inspection;
pub mod kernel;
pub mod network;
pub mod protocol;
pub mod request;
pub mod rng;
pub mod rule;
pub mod simulation;
pub mod time;
pub mod timers;
pub mod world;
