//! The deterministic core: the simulator, the election algorithms, and everything that runs them without a UI.
//!
//! # Reading a run
//!
//! Every other crate reads a run through [`Simulation`](sim::Simulation):
//!
//! | To learn | Call | Returns |
//! |---|---|---|
//! | The state of a node now | `sim.node(id)`, `sim.nodes()` | [`Node`](sim::Node) |
//! | What has happened: leaders, outages, elections and writes | `sim.facts()` | [`Facts`](sim::facts::Facts) |
//! | What is on the network | `sim.messages_in_flight()`, `sim.network()` | [`Flight`](sim::Flight), [`Network`](sim::Network) |
//! | The latest events, and the injected faults | `sim.history()` | [`History`](sim::History) |
//!
//! Times are simulated microseconds since the start of the run.
//!
//! ```
#![doc = include_str!("../examples/standings.rs")]
//! ```
//!
//! To run a scenario that has a script, such as a [`BuiltinScenario`](scenarios::builtin::BuiltinScenario), put it in a
//! [`Recording`](playback::Recording) and play that with a [`Player`](playback::player::Player).
//!
//! # Layers
//!
//! Each module depends only on those before it: `sim`, `protocols`, `scenarios`, `playback`, then `lab` and `search`.

pub mod lab;
pub mod playback;
pub mod protocols;
pub mod scenarios;
pub mod search;
pub mod sim;
