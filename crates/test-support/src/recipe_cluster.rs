//! Builds test clusters for the ZooKeeper election recipe.

use crate::cluster::{TestCluster, ms, n};
use conclave_engine::protocols::zookeeper::{Process, RecipeSettings};

pub type Contenders = TestCluster<Process>;

/// A ZooKeeper recipe cluster whose clients joined the election in node order, so N1 leads.
pub fn queued(nodes: u8, settings: RecipeSettings) -> Contenders {
    let mut contenders = Contenders::with_config(nodes, settings, |config| config.down.extend((2..=nodes).map(n)));
    contenders.wait_for_leader();
    for other in 2..=nodes {
        contenders.restart(n(other)).run_for(ms(1_000));
    }
    contenders
}
