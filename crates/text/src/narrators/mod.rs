//! The parts of the headline that differ between algorithms, above all the sentence that says why the leader won.
//!
//! There is one module per protocol. With the `split` feature, only Raft's is linked from here, and the chunk of every
//! other protocol calls `register`.

pub mod bully;
pub mod kafka;
pub mod lease;
pub mod patroni;
pub mod paxos;
pub mod raft;
pub mod ring;
mod single_decree;
mod state;
pub(crate) mod step_messages;
mod vote_count;
mod win;
pub mod zab;
pub mod zookeeper;

use crate::formatting::append_sentence;
use crate::headline_text::Headline;
use crate::lookup::Words;
use conclave_engine::sim::{ProcessId, Simulation};
use std::sync::OnceLock;
use win::Win;

/// The functions that describe one algorithm's elections.
#[derive(Clone, Copy)]
pub struct Narrator {
    /// Says why a node won. `None` if the retained history does not show it.
    win_reason: fn(&Win<'_>) -> Option<String>,
    /// Says what has come of the win so far.
    aftermath: fn(&Win<'_>) -> Option<String>,
    /// Builds the headline for an election in progress, if the generic headline with a vote count would not explain it.
    pub(crate) election: fn(&dyn Simulation) -> Option<Headline>,
    /// Builds the headline of a run that elects no leader. It already has the nodes' own names.
    pub(crate) leaderless: fn(&dyn Simulation) -> Option<Headline>,
    /// The nodes behind the given leader, if they wait in a queue instead of following it.
    pub(crate) queue: fn(&dyn Simulation, ProcessId) -> Option<Vec<ProcessId>>,
    /// Describes the current step of a handover through a service, before the next leader knows that it leads.
    pub(crate) handover: fn(&dyn Simulation) -> Option<String>,
    /// Describes the given candidates of an election without a vote count, if a list of them would not be enough.
    pub(crate) candidates: fn(&dyn Simulation, &[ProcessId]) -> Option<String>,
    /// Says why the given nodes all act as leader, if the cause is specific to the algorithm.
    pub(crate) split_brain: fn(&dyn Simulation, &[ProcessId]) -> Option<String>,
}

impl Narrator {
    /// The narrator of the algorithm that `words` describes. `None` until its code is loaded.
    pub(crate) fn of(words: &Words) -> Option<Narrator> {
        find(words.algorithm?)
    }

    fn new(win_reason: fn(&Win<'_>) -> Option<String>) -> Narrator {
        Narrator {
            win_reason,
            aftermath: |_| None,
            election: |_| None,
            leaderless: |_| None,
            queue: |_, _| None,
            handover: |_| None,
            candidates: |_, _| None,
            split_brain: |_, _| None,
        }
    }
}

macro_rules! define_lookup {
    ($first:ident $first_key:literal $first_module:ident::$first_process:ident;
     $($id:ident $key:literal $module:ident::$process:ident;)*) => {
        const LAZY_ALGORITHMS: [&str; [$($key),*].len()] = [$(stringify!($id)),*];

        /// The functions that describe the elections of the algorithm with this id. `None` until its chunk has
        /// registered them.
        fn find(algorithm: &str) -> Option<Narrator> {
            match algorithm {
                stringify!($first) => Some($first_module::narrator()),
                $(#[cfg(not(feature = "split"))] stringify!($id) => Some($module::narrator()),)*
                _ => slot(algorithm)?.get().copied(),
            }
        }
    };
}
conclave_engine::for_all_protocols!(define_lookup);

fn slot(algorithm: &str) -> Option<&'static OnceLock<Narrator>> {
    static REGISTERED: [OnceLock<Narrator>; LAZY_ALGORITHMS.len()] = [const { OnceLock::new() }; LAZY_ALGORITHMS.len()];
    REGISTERED.get(LAZY_ALGORITHMS.iter().position(|id| *id == algorithm)?)
}

/// Registers the narrator of a lazily loaded algorithm. Its code is linked into the calling wasm chunk.
pub fn register(algorithm: &str, narrator: Narrator) {
    if let Some(slot) = slot(algorithm) {
        slot.get_or_init(|| narrator);
    }
}

/// Says why `leader` won the latest election, with the deciding values from the run.
///
/// `None` if a fault or command has been injected since, if the election is no longer in the retained history, or if a
/// rule has been disabled, because the usual reason may then be false.
pub fn win_reason(words: &Words, sim: &dyn Simulation, leader: ProcessId) -> Option<String> {
    let (narrator, win) = (Narrator::of(words)?, Win::latest(sim).filter(|win| win.node == leader)?);
    let mut text = (narrator.win_reason)(&win)?;
    append_sentence(&mut text, &(narrator.aftermath)(&win).unwrap_or_default());
    Some(text)
}

/// The part of `win_reason` that later events can't outdate.
pub fn lasting_win_reason(words: &Words, sim: &dyn Simulation, leader: ProcessId) -> Option<String> {
    (Narrator::of(words)?.win_reason)(&Win::latest(sim).filter(|win| win.node == leader)?)
}
