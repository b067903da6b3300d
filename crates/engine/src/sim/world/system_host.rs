//! Connects the app to the world's nodes.

use super::World;
use crate::sim::protocol::{Protocol, ProtocolSettings};
use crate::sim::system::app::App;
use crate::sim::system::{self, Host};
use crate::sim::{InvariantChecker, Kernel, ProcessId, Request, RequestId, Response, ShortText, Simulation};

impl<P: Protocol> World<P> {
    pub(super) fn initialize_system(&mut self) {
        let app = self.config.app.zip(self.config.settings.app_routing());
        self.kernel.app = app.map(|(config, routing)| Box::new(App::new(config, routing, self.config.nodes)));
        self.kernel.system = system::hooks().filter(|_| app.is_some() || self.config.workload.job.charges_customers());
    }
}

impl<P: Protocol> Host for World<P> {
    fn sim(&self) -> &dyn Simulation {
        self
    }

    fn kernel_mut(&mut self) -> &mut Kernel {
        &mut self.kernel
    }

    fn submit(&mut self, node: ProcessId, value: ShortText) -> RequestId {
        self.handle_client_request(self.kernel.topology.slot(node), Request::Write(value))
    }

    fn submit_again(&mut self, node: ProcessId, value: ShortText) -> (RequestId, bool) {
        let slot = self.kernel.topology.slot(node);
        let id = self.receive_request(slot, Request::Write(value));
        let mut is_known = false;
        self.dispatch(slot, |instance, fx| is_known = instance.on_repeated_write(id, value, fx));
        self.after_event(slot);
        (id, is_known)
    }

    fn insert(&mut self, node: ProcessId, value: ShortText) -> (RequestId, Option<u64>) {
        let id = self.record_request(node, Request::Write(value));
        let mut position = None;
        self.with_view(|checker, view, _| position = checker.append_to_wal(view, node));
        let Some(position) = position else { return (id, None) };
        self.kernel.database_writes.push((position, value));
        (id, Some(self.kernel.database_writes.len() as u64))
    }

    fn respond(&mut self, node: ProcessId, id: RequestId, response: Response) {
        self.record_response(self.kernel.topology.slot(node), id, response);
    }
}
