//! A deterministic discrete-event simulator with a clock, seeded RNGs, a network and fault injection. It contains no
//! election logic.
//!
//! Each algorithm implements `Protocol`, `World` runs one instance of it per process, and `Simulation` is the
//! type-erased interface to a world.

pub mod acts;
pub mod clients;
pub mod datum;
pub mod disk;
pub mod duty;
pub mod effects;
pub mod event;
pub mod fault;
pub mod flights;
pub mod history;
pub mod inspection;
pub mod kernel;
pub mod leader_work;
pub mod linearizability;
pub mod measures;
pub mod members;
pub mod message;
pub mod misfit;
pub mod network;
pub mod node_set;
pub mod order;
pub mod pauses;
pub mod place;
pub mod property;
pub mod protocol;
pub mod queue;
pub mod reign;
pub mod request;
pub mod rng;
pub mod rule;
pub mod settings;
pub mod simulation;
pub mod store;
pub mod targets;
pub mod time;
pub mod timers;
pub mod touched;
pub mod world;
