//! The proxy's health checks, which follow HAProxy with the haproxy.cfg in Patroni's repository.
//!
//! Each check of a silent node has to time out before the wait for the next one begins. That takes 5 s for a paused
//! agent. For a machine that is cut off or powered off, it takes `health_check` or 4 s, whichever is shorter.

use super::router::is_silent;
use super::{App, Task, begin_step};
use crate::sim::{Kernel, Micros, NodeSet, Note, ProcessId, Role, SECOND, Status};

/// HAProxy's `timeout connect`. A check waits for the shorter of this and the time between checks.
const CONNECT_TIMEOUT: Micros = 4 * SECOND;
/// HAProxy's `timeout check`: how long a check that has connected waits for the response.
const RESPONSE_TIMEOUT: Micros = 5 * SECOND;

#[derive(Clone, Debug)]
pub(crate) struct Proxy {
    /// By slot, how many checks in a row have contradicted the proxy's opinion.
    pub streaks: Vec<u32>,
    /// The nodes that a timeout has put on a schedule of their own, because each wait starts when a check ends.
    delayed: NodeSet,
}

impl Proxy {
    pub(super) fn new(nodes: u8) -> Proxy {
        Proxy { streaks: vec![0; nodes.into()], delayed: NodeSet::default() }
    }
}

impl App {
    pub(super) fn check_health(&mut self, kernel: &mut Kernel) {
        begin_step(kernel, Note::ProxyChecked);
        for node in kernel.topology.nodes() {
            if !self.proxy.delayed.contains(node) {
                self.start_check(kernel, node);
            }
        }
        self.repeat(kernel, self.config.check_interval, Task::CheckHealth);
    }

    pub(super) fn check_node(&mut self, kernel: &mut Kernel, node: ProcessId) {
        begin_step(kernel, Note::ProxyChecked);
        self.start_check(kernel, node);
    }

    /// A node that has come back in the meantime still passes.
    pub(super) fn finish_check(&mut self, kernel: &mut Kernel, node: ProcessId) {
        begin_step(kernel, Note::ProxyChecked);
        self.count_check(kernel, node);
    }

    fn start_check(&mut self, kernel: &mut Kernel, node: ProcessId) {
        match self.check_timeout(kernel, node) {
            Some(timeout) => {
                self.proxy.delayed.insert(node);
                self.schedule(kernel, timeout, Task::FinishCheck(node));
            }
            None => self.count_check(kernel, node),
        }
    }

    /// How long a check of `node` waits, or `None` if it is answered or refused at once.
    fn check_timeout(&self, kernel: &Kernel, node: ProcessId) -> Option<Micros> {
        if is_silent(kernel, node) {
            return Some(CONNECT_TIMEOUT.min(self.config.check_interval));
        }
        // The kernel of a paused process still accepts connections.
        (kernel.statuses[kernel.topology.slot(node)] == Status::Paused).then_some(RESPONSE_TIMEOUT)
    }

    /// A node passes if its agent answers and believes that it holds the leader key.
    fn count_check(&mut self, kernel: &mut Kernel, node: ProcessId) {
        let slot = kernel.topology.slot(node);
        let passes = kernel.is_up(node) && !is_silent(kernel, node) && kernel.role_states[slot].role == Role::Leader;
        let streak = &mut self.proxy.streaks[slot];
        *streak = if passes == self.router.targets.contains(node) { 0 } else { *streak + 1 };
        if passes && *streak >= self.config.rise {
            *streak = 0;
            self.router.add_target(kernel, node);
            kernel.note(ProcessId::Store, Note::ProxyAdded { node });
        } else if !passes && *streak >= self.config.fall {
            *streak = 0;
            self.router.targets = self.router.targets - node.into();
            kernel.note(ProcessId::Store, Note::ProxyRemoved { node });
        }
        if self.proxy.delayed.contains(node) {
            self.schedule(kernel, self.config.check_interval, Task::CheckNode(node));
        }
    }
}
