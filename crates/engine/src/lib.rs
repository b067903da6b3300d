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
//! | Why each leader was lost | `sim.accounts()` | [`Accounts`](accounts::Accounts) |
//! | What is on the network | `sim.messages_in_flight()`, `sim.network()` | [`Flight`](sim::Flight), [`Network`](sim::Network) |
//! | The latest events, and the injected faults | `sim.history()` | [`History`](sim::History) |
//!
//! Times are simulated microseconds since the start of the run.
//!
//! ```
//! use conclave_engine::scenarios::{Scenario, algorithm_registry::Algorithm};
//! use conclave_engine::sim::facts::Standing;
//! use conclave_engine::sim::{DEFAULT_CAPACITY, Fault, Initiator, Role, SECOND, Target};
//!
//! let raft = Algorithm::by_id("raft").expect("a built-in algorithm");
//! let mut sim = Scenario::new(raft).open_with_history(DEFAULT_CAPACITY).expect("a valid scenario");
//! sim.run_until(2 * SECOND);
//! let old_leader = sim.leader().expect("a leader");
//! sim.inject(Initiator::User, &Fault::Isolate(Target::Process(old_leader)));
//! sim.run_until(4 * SECOND);
//!
//! assert_eq!(sim.node(old_leader).role(), Role::Leader);
//! assert_eq!(sim.node(old_leader).standing(), Standing::ReplacedLeader);
//! for tenure in sim.facts().tenures() {
//!     println!("{} became leader at {} µs", tenure.process, tenure.from);
//! }
//! ```
//!
//! To run a scenario that has a script, such as a [`BuiltinScenario`](scenarios::builtin::BuiltinScenario), put it in a
//! [`Recording`](playback::Recording) and play that with a [`Player`](playback::player::Player).
//!
//! # Layers
//!
//! Each module depends only on those before it: `sim`, `protocols`, `accounts`, `scenarios`, `playback`, then `lab` and `search`.

pub mod accounts;
pub mod lab;
pub mod playback;
pub mod protocols;
pub mod scenarios;
pub mod search;
pub mod sim;
