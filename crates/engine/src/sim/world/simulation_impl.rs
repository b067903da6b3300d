//! Implements `Simulation` for `World`.

use super::World;
use crate::sim::history::History;
use crate::sim::journal::FailoverRules;
use crate::sim::legend::LegendItem;
use crate::sim::network::message::{Message, MessageKind};
use crate::sim::protocol::Transport;
use crate::sim::protocol::{ElectionRequirements, Protocol, ProtocolSettings, Timer};
use crate::sim::simulation::HasKernel;
use crate::sim::{
    CastVote, Changes, DISABLED_RULES_KEY, DisableableRule, Fault, Field, Initiator, Inspection, InvariantChecker,
    InvariantStatus, Kernel, LogEntry, LogExtent, Members, Micros, NodeSet, ProcessId, Replication, Settings,
    Simulation, TimerProgress, Value, WritePath,
};

impl<P: Protocol> HasKernel for World<P> {
    fn kernel(&self) -> &Kernel {
        &self.kernel
    }

    fn history_mut(&mut self) -> &mut History {
        &mut self.kernel.history
    }

    fn track_transitions(&mut self) {
        self.kernel.tracks_transitions = true;
    }

    fn log_extent(&self, slot: usize) -> Option<LogExtent> {
        P::log_extent(self.processes[slot].as_ref(), &self.disks[slot])
    }

    fn log_entry(&self, slot: usize, position: usize) -> Option<LogEntry> {
        P::log_entry(self.processes[slot].as_ref(), &self.disks[slot], position)
    }

    fn proposed_leader(&self, slot: usize) -> Option<CastVote> {
        self.processes[slot].as_ref()?.proposed_leader()
    }

    fn inspect_listing(&self, process: ProcessId, listed_entries: usize) -> Inspection {
        let mut inspection = Inspection { listed_entries, ..Inspection::default() };
        if process == ProcessId::Store {
            return inspection;
        }
        let slot = self.kernel.topology.slot(process);
        inspection.role_state = self.kernel.role_states[slot];
        match &self.processes[slot] {
            None => P::inspect_disk(&self.disks[slot], &mut inspection),
            Some(instance) => {
                instance.inspect(&self.disks[slot], &mut inspection);
                let progress = |timer: Option<u8>| {
                    let state = self.kernel.timers.state(slot, timer?)?;
                    Some(TimerProgress { timer: timer?, set_at: state.set_at, due_at: state.due })
                };
                inspection.timer_progress =
                    earlier(progress(inspection.displayed_timer), progress(inspection.alternative_timer));
                let expiry = instance.leader_expiry(&self.settings[slot.min(self.settings.len() - 1)]);
                inspection.leader_expiry =
                    expiry.map(|(from, to)| (self.kernel.world_time(slot, from), self.kernel.world_time(slot, to)));
            }
        }
        P::inspect_cluster(&self.settings[slot.min(self.settings.len() - 1)], &self.checker, &mut inspection);
        inspection
    }
}

impl<P: Protocol> Simulation for World<P> {
    fn next_event_at(&self) -> Option<Micros> {
        self.kernel.queue.peek().map(|entry| entry.at)
    }

    fn step(&mut self) -> Changes {
        let Some(entry) = self.kernel.queue.pop() else { return Changes::default() };
        self.kernel.advance_to(entry.at);
        self.kernel.steps += 1;
        self.kernel.steps_this_instant += 1;
        self.kernel.last_step_at = entry.at;
        self.handle_item(entry.item);
        self.finish_step()
    }

    fn run_until(&mut self, until: Micros) -> Changes {
        let mut changes = Changes::default();
        while self.next_event_at().is_some_and(|at| at <= until) {
            changes.merge(self.step());
        }
        self.advance_to(until);
        changes
    }

    fn advance_to(&mut self, until: Micros) {
        debug_assert!(self.next_event_at().is_none_or(|at| at >= until), "an event would be passed over");
        self.kernel.advance_to(until.max(self.kernel.now));
    }

    fn inject(&mut self, initiator: Initiator, fault: &Fault) -> Changes {
        self.kernel.last_step_at = self.kernel.now;
        if initiator == Initiator::Script {
            // Count it like a step, so that a replay orders it correctly against a user action at the same instant.
            self.kernel.steps_this_instant += 1;
        }
        self.apply_action(initiator, fault);
        self.finish_step()
    }

    fn failover_rules(&self) -> FailoverRules {
        P::failover_rules(&self.settings[0])
    }

    fn uses_connections(&self) -> bool {
        let peer = if P::USES_SERVICE { ProcessId::Server(1) } else { ProcessId::Node(2) };
        self.settings[0].transport(ProcessId::Node(1), peer) == Transport::Connection
    }

    fn notices_crashes(&self) -> bool {
        self.uses_connections() || self.settings[0].notices_crashes()
    }

    fn is_custom(&self) -> bool {
        self.settings[0].script_names().is_some()
    }

    fn requires_majority(&self) -> bool {
        P::REQUIRES_MAJORITY
    }

    fn invariants(&self) -> &[InvariantStatus] {
        &self.verdicts.statuses
    }

    fn replication(&self) -> Option<Replication<'_>> {
        self.checker.replication(&self.checker_view())
    }

    fn replicates_writes(&self) -> bool {
        self.settings[0].app_routing().is_some()
    }

    fn has_writable_databases(&self) -> bool {
        P::Checker::SIMULATES_DATABASES && self.settings[0].has_writable_databases()
    }

    fn write_path(&self, node: ProcessId) -> Option<WritePath> {
        P::write_path(&self.checker_view(), &self.checker, node)
    }

    fn has_database_write(&self, node: ProcessId, index: u64) -> bool {
        let write = self.kernel.database_writes.get((index as usize).wrapping_sub(1));
        write.is_some_and(|&(position, _)| self.checker.has_wal(&self.checker_view(), node, position))
    }

    fn message_kinds(&self) -> &'static [MessageKind] {
        self.config.settings.script_names().map_or(P::Message::KINDS, |names| names.message_kinds)
    }

    fn legend(&self) -> Vec<LegendItem> {
        P::legend(&self.settings[0])
    }

    fn timer_names(&self) -> &'static [&'static str] {
        self.config.settings.script_names().map_or(P::Timer::NAMES, |names| names.timers)
    }

    fn routine_timers(&self) -> &'static [&'static str] {
        self.config.settings.script_names().map_or(P::Timer::ROUTINE, |names| names.routine_timers)
    }

    fn failure_detectors(&self) -> &'static [&'static str] {
        P::Timer::FAILURE_DETECTORS
    }

    fn text(&self, id: u64) -> Option<String> {
        self.config.settings.text(id)
    }

    fn setting_fields(&self) -> &'static [Field] {
        P::Settings::FIELDS
    }

    fn switches(&self) -> &'static [DisableableRule] {
        P::Settings::SWITCHES
    }

    fn setting(&self, process: ProcessId, key: u8) -> Value {
        let slot = self.kernel.topology.slot(process).min(self.settings.len() - 1);
        self.settings[slot].value(key)
    }

    fn election_requirements(&self, process: ProcessId) -> ElectionRequirements {
        self.settings[self.kernel.topology.slot(process)].election_requirements()
    }

    fn has_election_quorum(&self, process: ProcessId, available: NodeSet) -> bool {
        let slot = self.kernel.topology.slot(process);
        let instance = self.processes[slot].as_ref();
        instance.is_none_or(|instance| instance.has_election_quorum(available, &self.settings[slot]))
    }

    fn members_of(&self, node: ProcessId) -> Members {
        self.process(node).and_then(P::members).filter(|own| !own.voters.is_empty()).unwrap_or(self.kernel.members)
    }

    fn is_quorum(&self, leader: ProcessId, nodes: NodeSet) -> bool {
        match self.process(leader).and_then(P::members) {
            Some(_) => self.has_election_quorum(leader, nodes),
            None => self.kernel.members.is_majority(nodes),
        }
    }

    fn override_disabled_rules(&mut self, mask: u64) {
        for settings in &mut self.settings {
            settings.set(DISABLED_RULES_KEY, Value::Count(mask));
        }
    }

    fn enable_history(&mut self, capacity: usize) {
        self.kernel.history = History::new(capacity.max(self.kernel.tracks_transitions.into()));
    }

    fn set_invariant_checks(&mut self, enabled: bool) {
        self.checks_enabled = enabled;
    }

    fn disable_accounts(&mut self) {
        self.new_reader = None;
    }

    fn checkpoint(&mut self) -> Box<dyn Simulation> {
        let empty = History::new(self.kernel.tracks_transitions.into());
        let history = std::mem::replace(&mut self.kernel.history, empty);
        let copy = self.clone();
        self.kernel.history = history;
        Box::new(copy)
    }

    fn reseed(&mut self, seed: u64) {
        if !P::Settings::SWITCHES.is_empty() || self.config.settings.script_names().is_some() {
            self.kernel.reseed(seed);
        }
    }

    fn restart(&mut self, seed: u64) {
        self.config.seed = seed;
        self.kernel.reset(seed);
        self.initialize();
    }
}

/// Whichever of two timers expires first. `None` stands for a timer that isn't running.
fn earlier(one: Option<TimerProgress>, other: Option<TimerProgress>) -> Option<TimerProgress> {
    one.filter(|one| other.is_none_or(|other| one.due_at <= other.due_at)).or(other)
}
