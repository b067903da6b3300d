//! Adds a node to the session's cluster.

use super::{Session, autosave};
use crate::ui::browser::loading::chunk_macro::chunk;
use conclave_engine::sim::ProcessId;
use conclave_formats::{ClusterGrowth, Setup, grow_cluster};
use conclave_text::t;
use leptos::prelude::*;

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
        match session.player().with_value(grow_cluster) {
            Ok(ClusterGrowth::Join(action)) => session.apply_action(action),
            Ok(ClusterGrowth::Extend(player)) => {
                let setup = Setup { scenario: player.recording().scenario.clone(), builtin: None };
                let node = ProcessId::Node(setup.scenario.nodes);
                autosave::with_history_entry(session, || session.replace_run(*player, setup));
                session.show_notice(t!("add-node-joining", node));
            }
            Ok(ClusterGrowth::Restart(setup)) => {
                let count = setup.scenario.nodes;
                autosave::with_history_entry(session, || session.start_run(*setup));
                session.show_notice(t!("add-node-restarted", count));
            }
            Err(error) => session.show_notice(error.to_string()),
        }
    }
}
