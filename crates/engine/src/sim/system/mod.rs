//! The system around an election: an app that writes to the cluster, and the invoices or payments that leaders make
//! (docs/systems.md).
//!
//! The simulator reaches this code only through `Hooks`, so that the web app can load it on demand.
//!
//! The text and the picture each have a `system` module too, which the `system` chunk registers in the same way. The
//! app's steps are `Note`s at `ProcessId::Store`, and its attempts are ordinary client requests.

pub(super) mod app;
pub(super) mod billing;

use super::facts::AppFacts;
use super::{Kernel, MessageSelector, Micros, ProcessId, RequestId, Response, ShortText, Simulation, StoreMessage};
use app::outages::OutageCount;
use std::sync::OnceLock;

/// A run has at most this many requests, invoices or payments.
pub const MAX_SYSTEM_ITEMS: u64 = 10_000;

/// What the app needs from a world, whatever its protocol.
pub(super) trait Host {
    fn sim(&self) -> &dyn Simulation;
    fn kernel_mut(&mut self) -> &mut Kernel;
    /// Hands a write to the protocol on a running node.
    fn submit(&mut self, node: ProcessId, value: ShortText) -> RequestId;
    /// The same for an idempotent producer's retry. Also returns whether the node already had the write.
    fn submit_again(&mut self, node: ProcessId, value: ShortText) -> (RequestId, bool);
    /// Hands a write to a node's database, which doesn't answer by itself. Also returns the write's index in
    /// `Kernel::database_writes`, from 1, unless the database is read-only.
    fn insert(&mut self, node: ProcessId, value: ShortText) -> (RequestId, Option<u64>);
    fn respond(&mut self, node: ProcessId, id: RequestId, response: Response);
}

/// What an action does to the app's messages in flight.
#[derive(Clone, Copy, Debug)]
pub(super) enum MessageChange {
    Drop,
    Duplicate,
    Delay(Micros),
    Deliver,
}

#[derive(Debug)]
pub(super) struct Hooks {
    pub after_step: fn(&mut dyn Host),
    pub run_task: fn(&mut dyn Host, u32),
    /// Returns whether it changed any message.
    pub change_messages: fn(&mut dyn Host, MessageSelector, MessageChange) -> bool,
    pub keep_felt_losses: fn(&dyn Simulation, &mut Vec<RequestId>),
    pub count_outages: fn(&dyn Simulation) -> OutageCount,
    pub query_runs: fn(&mut Kernel, ProcessId, StoreMessage) -> Option<StoreMessage>,
    pub call_billing: fn(&mut Kernel, ProcessId, u64),
}

static HOOKS: OnceLock<Hooks> = OnceLock::new();

/// With the `on-demand` feature, this links the system's code into the calling chunk and enables it.
pub fn register_system() {
    HOOKS.get_or_init(|| Hooks {
        after_step: |host| {
            app::observe(host);
            billing::record_payments(host.kernel_mut());
        },
        run_task: app::run_task,
        change_messages: app::change_messages,
        keep_felt_losses: |sim, lost| sim.facts().app().into_iter().for_each(|app| app.keep_felt_losses(lost)),
        count_outages: |sim| sim.facts().app().map(AppFacts::count_outages).unwrap_or_default(),
        query_runs: billing::query_runs,
        call_billing: billing::handle_call,
    });
}

/// Whether a scenario that has an app, invoices or payments can open.
pub fn is_system_loaded() -> bool {
    hooks().is_some()
}

pub(super) fn hooks() -> Option<&'static Hooks> {
    #[cfg(not(feature = "on-demand"))]
    register_system();
    HOOKS.get()
}
