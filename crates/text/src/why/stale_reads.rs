//! Explains the result of a read. For a stale read, shows the operation it contradicts and why the node lagged.

use super::explainer::Explainer;
use crate::client_reads::describe_stale_read;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Event, RequestId, check_linearizability};

impl<'a> Explainer<'a> {
    pub(super) fn explain_read(&mut self, response: &'a Event, read: RequestId) {
        let clients = self.sim.clients();
        let stale = check_linearizability(clients).stale_reads.into_iter().find(|stale| stale.read == read);
        let Some(stale) = stale else { return self.trace_causes(Some(response.id)) };
        self.add_note(describe_stale_read(clients, &stale));
        self.add_event(response.id);
        let contradicted = stale.witness.and_then(|id| clients.request(id)?.completed);
        if let Some((_, event)) = contradicted {
            self.add_event(event);
        }
        self.add_if_found(self.last_partition_around(response.process, response.id));
        self.add_if_found(self.last_role_change(response.process, response.id, Role::Leader));
    }
}
