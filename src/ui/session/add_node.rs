//! Adds a node to the session's cluster.

use super::{Session, autosave};
use crate::ui::browser::loading::chunk_macro::chunk;
use conclave_formats::{ClusterGrowth, grow_cluster};

impl Session {
    /// Adds a node with a membership change, or starts a larger run if the algorithm has none. A notice says which.
    pub fn add_node(self) {
        self.spawn(async move {
            drop(add_node(self).await);
        });
    }
}

chunk! { keeping:
    fn add_node(session: Session) -> () {
        let grow = |growth| session.change(|run| run.add_node(growth));
        match session.with_run(|run| grow_cluster(run.player())) {
            Ok(growth @ ClusterGrowth::Join(_)) => grow(growth),
            Ok(growth) => autosave::with_history_entry(session, || grow(growth)),
            Err(error) => session.show_notice(error.to_string()),
        }
    }
}
