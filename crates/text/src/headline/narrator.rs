//! Chooses how much of a run the web app can put into words. The default run only elects a leader until the user acts,
//! so the first load leaves out the words for everything else.

use super::notes::describe_rest;
use super::{Headline, Severity, headline, status_title};
use crate::failover::{Row, tell, tell_first_election};
use crate::lookup::Words;
use conclave_engine::sim::Simulation;
use conclave_engine::sim::facts::failovers::Failover;
use std::sync::OnceLock;

#[derive(Clone, Copy)]
pub struct Narrator {
    pub headline: fn(&Words, &dyn Simulation) -> Headline,
    pub rows: fn(&Words, &dyn Simulation, &Failover) -> Vec<Row>,
}

static REGISTERED: OnceLock<Narrator> = OnceLock::new();

impl Narrator {
    /// Says the same about the untouched default run as the full narrator, and is wrong about any other run.
    pub const FIRST_ELECTION: Narrator = Narrator {
        headline: first_election_headline,
        rows: |words, sim, failover| tell_first_election(words, sim, failover).into_iter().collect(),
    };

    /// With the `split` feature, this links the full narrator into the calling chunk and enables it.
    pub fn register_full() {
        REGISTERED.get_or_init(|| Narrator { headline, rows: |words, sim, failover| tell(words, sim, failover).rows });
    }

    pub fn current() -> Narrator {
        #[cfg(not(feature = "split"))]
        Narrator::register_full();
        REGISTERED.get().copied().unwrap_or(Narrator::FIRST_ELECTION)
    }
}

fn first_election_headline(words: &Words, sim: &dyn Simulation) -> Headline {
    let row = sim.facts().latest_failover().and_then(|failover| tell_first_election(words, sim, failover));
    let details = row.map_or_else(|| describe_rest(sim), |row| row.text);
    Headline::new(Severity::Normal, status_title(words, sim), details)
}
