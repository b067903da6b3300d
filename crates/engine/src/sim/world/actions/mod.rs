//! Applies each kind of `Fault` to the world.

mod client;
mod message_faults;
mod partitions;
mod refusals;
mod regions;
mod service_members;
mod settings;

use super::World;
use crate::sim::journal::{ConfigKey, Effect, InjectedFault, Mark};
use crate::sim::protocol::Protocol;
use crate::sim::{
    Action, AdminCommand, EventKind, Fault, Initiator, InvariantChecker, MembershipChange, NodeSet, ProcessId, Reason,
    Request, RequestId, ShortText, Simulation, Status, Target,
};
use refusals::{
    ALREADY_CUT, ALREADY_DOWN, ALREADY_SET, ALREADY_UP, FIXED_MEMBERSHIP, NO_PENDING_WRITE, NO_SUCH_TARGET, NO_TIMER,
    NOT_A_PROCESS, NOT_PAUSED, NOT_RUNNING, NOTHING_TO_HEAL, is_declined, require,
};
use std::sync::Arc;

type ActionResult = Result<(), Reason>;

impl<P: Protocol> World<P> {
    pub(super) fn apply_action(&mut self, initiator: Initiator, fault: &Fault) {
        let resolved = match *fault {
            Fault::Restart(target) => self.kernel.resolve_stopped(target, Status::Down),
            Fault::Resume(target, _) => self.kernel.resolve_stopped(target, Status::Paused),
            Fault::Rejoin(target) => self.kernel.resolve_isolated(target),
            _ => fault.target().and_then(|target| self.kernel.resolve(target)),
        };
        let index = self.kernel.history.actions.len() as u32;
        if self.kernel.history.is_enabled() {
            let action = Action { at: self.kernel.now, initiator, fault: fault.clone(), target: resolved };
            let mark = Mark { at: action.at, event: self.kernel.event_count };
            let injected = InjectedFault { mark, index: index as usize, action: action.with_roles_resolved(self) };
            self.kernel.facts.journal.action = Some(Arc::new(injected));
            self.kernel.history.actions.push(action);
        }
        self.kernel.begin_action(resolved.unwrap_or(ProcessId::Store), EventKind::Action { index });
        self.checker.before_action(fault);
        if let Err(reason) = self.try_action(fault, resolved) {
            if !is_declined(reason) {
                self.kernel.record(resolved.unwrap_or(ProcessId::Store), EventKind::ActionFailed);
            }
            self.kernel.ignore(reason);
            self.kernel.facts.journal.action = None;
        } else if !fault.is_client_request() {
            self.kernel.last_fault_at = self.kernel.now;
        }
        self.update_databases();
        if self.checks_enabled {
            self.with_view(|checker, view, verdicts| checker.on_action(view, verdicts));
        }
    }

    /// Applies an action, also to the service's members and the client, and checks that a cut or a repair has changed a link.
    fn try_action(&mut self, fault: &Fault, resolved: Option<ProcessId>) -> ActionResult {
        let faults_before = self.network_fault_counts();
        let groups_before = self.kernel.network.groups.clone();
        self.execute_action(fault, resolved)?;
        if self.has_placed_server() && !fault.is_client_request() {
            self.update_service_members(fault);
        }
        self.update_client_links(fault);
        let has_changed_network = self.network_fault_counts() != faults_before;
        match fault {
            Fault::Heal | Fault::HealLink { .. } | Fault::Rejoin(_) => require(has_changed_network, NOTHING_TO_HEAL),
            // After some links have healed, a partition can regroup the sides that remain.
            Fault::Partition(_) if !groups_before.is_empty() && groups_before != self.kernel.network.groups => Ok(()),
            Fault::CutLink { .. } | Fault::Isolate(_) | Fault::Partition(_) => {
                require(has_changed_network, ALREADY_CUT)
            }
            _ => Ok(()),
        }
    }

    /// The numbers of cut links, of cuts between the service's members, of the client's cuts and of message filters.
    fn network_fault_counts(&self) -> [usize; 4] {
        let kernel = &self.kernel;
        let filters = kernel.drop_filters.len() + kernel.delay_filters.len();
        [
            kernel.network.cut_count as usize,
            kernel.site_cut_count(),
            kernel.client_cuts.unwrap_or_default().len(),
            filters,
        ]
    }

    fn execute_action(&mut self, fault: &Fault, resolved: Option<ProcessId>) -> ActionResult {
        self.check_target(fault)?;
        // For a restart, resume or rejoin, the role was resolved among the stopped or isolated processes.
        let recovery_target = resolved.map(Target::Process).ok_or(NO_SUCH_TARGET);
        if let Some(Target::Region(nodes)) = fault.target()
            && let Some(result) = self.execute_on_region(fault, nodes)
        {
            return result;
        }
        match *fault {
            Fault::Crash(target) | Fault::PowerOff(target) if self.resolve(target)? == ProcessId::Store => {
                self.crash_store()
            }
            Fault::Restart(_) if recovery_target? == Target::Process(ProcessId::Store) => self.restart_store(),
            Fault::Crash(target) => self.with_target(target, &[Status::Up, Status::Paused], ALREADY_DOWN, Self::crash),
            Fault::PowerOff(target) => {
                self.with_target(target, &[Status::Up, Status::Paused], ALREADY_DOWN, |world, slot| {
                    world.kernel.runtimes[slot].is_powered_off = true;
                    world.crash(slot);
                })
            }
            Fault::Wipe(target) => {
                let slot = self.process_slot(target)?;
                if self.kernel.statuses[slot] != Status::Down {
                    self.crash(slot);
                }
                self.wipe(slot);
                self.after_event(slot);
                Ok(())
            }
            Fault::Restart(_) => self.with_target(recovery_target?, &[Status::Down], ALREADY_UP, Self::boot),
            Fault::Pause(target) => self.with_running(target, |world, slot| world.pause(slot, false)),
            Fault::FreezeAgent(target) => self.with_running(target, |world, slot| {
                world.pause(slot, false);
                world.kernel.runtimes[slot].is_agent_frozen = true;
            }),
            Fault::Resume(_, order) => {
                self.with_target(recovery_target?, &[Status::Paused], NOT_PAUSED, |world, slot| {
                    world.resume(slot, order);
                    world.schedule_pause(slot);
                })
            }
            Fault::CutLink { from, to, both } => self.set_cut(from, to, both, true),
            Fault::HealLink { from, to, both } => self.set_cut(from, to, both, false),
            Fault::Isolate(target) => self.set_isolated(target, true),
            Fault::Rejoin(_) => self.set_isolated(recovery_target?, false),
            Fault::Partition(ref groups) => self.partition(groups),
            Fault::Heal => self.heal(),
            Fault::ConfigureLink { from, to, both, config } => {
                let links = self.resolve_links(from, to, both)?;
                require(
                    links.iter().any(|&(from, to)| self.kernel.network.link(from, to).overrides != config),
                    ALREADY_SET,
                )?;
                for (from, to) in links {
                    let old = std::mem::replace(&mut self.kernel.network.link_mut(from, to).overrides, config);
                    if old.latency != config.latency {
                        self.kernel.journal_config_change(ConfigKey::LinkLatency(from, to));
                    }
                    if old.loss != config.loss {
                        self.kernel.journal_config_change(ConfigKey::LinkLoss(from, to));
                    }
                }
                self.kernel.changes.network = true;
                Ok(())
            }
            Fault::Drop(selector) => self.drop_messages(selector),
            Fault::Duplicate(selector) => self.duplicate_messages(selector),
            Fault::Delay(selector, duration) => self.delay_messages(selector, duration),
            Fault::Deliver(selector) => self.deliver_messages(selector),
            Fault::Hold(duration) => {
                self.hold_messages(duration);
                Ok(())
            }
            Fault::Expire(target) => {
                let slot = self.process_slot(target)?;
                let timer = Simulation::inspect(self, self.resolve(target)?).timer_progress;
                self.kernel.expire_timer(slot, timer.ok_or(NO_TIMER)?);
                self.after_event(slot);
                Ok(())
            }
            Fault::Flush(target) => {
                let slot = self.process_slot(target)?;
                require(!self.pending_io[slot].writes.is_empty(), NO_PENDING_WRITE)?;
                self.kernel.flush_disk(slot);
                Ok(())
            }
            Fault::Drift(target, drift_ppm) => {
                let slot = self.process_slot(target)?;
                let process = self.resolve(target)?;
                require(self.kernel.drift(slot) != drift_ppm, ALREADY_SET)?;
                self.kernel.set_impaired((process, process), Effect::Drift(self.kernel.drift(slot)), false);
                self.kernel.set_drift(slot, drift_ppm);
                self.kernel.set_impaired((process, process), Effect::Drift(self.kernel.drift(slot)), drift_ppm != 0);
                self.kernel.changes.slots |= 1 << slot;
                Ok(())
            }
            Fault::SlowDisk(target, disk) => {
                let slot = self.process_slot(target)?;
                require(self.kernel.runtimes[slot].disk != disk, ALREADY_SET)?;
                self.kernel.runtimes[slot].disk = disk;
                self.kernel.journal_config_change(ConfigKey::Disk(self.resolve(target)?));
                self.kernel.changes.slots |= 1 << slot;
                Ok(())
            }
            Fault::Write(text, target) => self.send_client_request(target, Request::Write(text)),
            Fault::ConcurrentWrites(count, target) => {
                let mut result = Ok(());
                for _ in 0..count {
                    result = self.write_unique_value(target);
                }
                result
            }
            Fault::Read(text, target) => self.send_client_request(target, Request::Read(text)),
            Fault::TimeoutNow(target) => self.send_admin_command(target, AdminCommand::TimeoutNow),
            Fault::Transfer { from, to } => {
                let to = to.map(|to| self.resolve(to)).transpose()?;
                self.send_admin_command(from, AdminCommand::Transfer(to))
            }
            Fault::Resign(target) => self.send_admin_command(target, AdminCommand::Resign),
            Fault::ForgetLeader(target) => self.send_admin_command(target, AdminCommand::ForgetLeader),
            Fault::ChangeMember(change, target, via) => self.change_members(change, self.resolve(target)?.into(), via),
            Fault::SetVoters(change, nodes, via) => self.change_members(change, nodes, via),
            Fault::ChangeSetting(scope, key, value) => self.change_setting(scope, key, value),
        }
    }

    fn resolve(&self, target: Target) -> Result<ProcessId, Reason> {
        self.kernel.resolve(target).ok_or(NO_SUCH_TARGET)
    }

    fn process_slot(&self, target: Target) -> Result<usize, Reason> {
        match self.resolve(target)? {
            ProcessId::Store => Err(NOT_A_PROCESS),
            process => Ok(self.kernel.topology.slot(process)),
        }
    }

    /// Runs `action` on the target process if its status is one of `allowed`, and otherwise fails with `error`.
    fn with_target(
        &mut self,
        target: Target,
        allowed: &[Status],
        error: Reason,
        action: impl FnOnce(&mut Self, usize),
    ) -> ActionResult {
        let slot = self.process_slot(target)?;
        if !allowed.contains(&self.kernel.statuses[slot]) {
            return Err(error);
        }
        action(self, slot);
        self.after_event(slot);
        Ok(())
    }

    fn with_running(&mut self, target: Target, action: impl FnOnce(&mut Self, usize)) -> ActionResult {
        self.with_target(target, &[Status::Up], NOT_RUNNING, action)
    }

    fn crash_store(&mut self) -> ActionResult {
        let slot = self.kernel.topology.process_count();
        if self.kernel.statuses[slot] == Status::Down {
            return Err(ALREADY_DOWN);
        }
        self.kernel.record(ProcessId::Store, EventKind::Crashed);
        self.kernel.statuses[slot] = Status::Down;
        self.kernel.store.crash();
        Ok(())
    }

    fn restart_store(&mut self) -> ActionResult {
        let slot = self.kernel.topology.process_count();
        if self.kernel.statuses[slot] != Status::Down {
            return Err(ALREADY_UP);
        }
        self.kernel.runtimes[slot].incarnation += 1;
        let incarnation = self.kernel.runtimes[slot].incarnation;
        self.kernel.record(ProcessId::Store, EventKind::Started { incarnation });
        self.kernel.statuses[slot] = Status::Up;
        Ok(())
    }

    fn send_admin_command(&mut self, target: Target, command: AdminCommand) -> ActionResult {
        self.with_running(target, |world, slot| {
            world.dispatch(slot, |instance, fx| instance.on_admin_command(command, fx))
        })
    }

    fn change_members(&mut self, change: MembershipChange, nodes: NodeSet, via: Target) -> ActionResult {
        if !P::SUPPORTS_MEMBERSHIP_CHANGES {
            return Err(FIXED_MEMBERSHIP);
        }
        // The cluster size may have been reduced since the action was created.
        if nodes.is_empty() || !(nodes - NodeSet::up_to(self.kernel.topology.nodes)).is_empty() {
            return Err(NO_SUCH_TARGET);
        }
        self.with_running(via, |world, slot| {
            world.dispatch(slot, |instance, fx| instance.on_membership_change(change, nodes, fx))
        })
    }

    /// Sends a client write of a unique value made from its request ID: `w1`, `w2` and so on.
    fn write_unique_value(&mut self, target: Target) -> ActionResult {
        let text = ShortText::new(&format!("w{}", self.kernel.clients.count() + 1)).unwrap_or_default();
        self.send_client_request(target, Request::Write(text))
    }

    fn send_client_request(&mut self, target: Target, request: Request) -> ActionResult {
        let reached = self.resolve(target).and_then(|process| self.check_client_reaches(process));
        if let Request::Write(value) = request
            && reached.is_ok()
            && self.has_writable_databases()
            && let Some(node) =
                self.kernel.resolve(target).filter(|&it| it.is_node() && self.sim().node(it).is_working())
        {
            self.write_to_database(node, value);
            return Ok(());
        }
        let running = reached.and(self.process_slot(target)).and_then(|slot| match self.kernel.statuses[slot] {
            Status::Up => Ok(slot),
            Status::Paused | Status::Down => Err(NOT_RUNNING),
        });
        if running.is_err() && matches!(request, Request::Write(_)) {
            self.kernel.clients.record_unroutable_write(self.kernel.now);
        }
        self.handle_client_request(running?, request);
        Ok(())
    }

    pub(super) fn handle_client_request(&mut self, slot: usize, request: Request) -> RequestId {
        let id = self.receive_request(slot, request);
        self.dispatch(slot, |instance, fx| instance.on_client_request(id, request, fx));
        self.after_event(slot);
        id
    }

    pub(super) fn receive_request(&mut self, slot: usize, request: Request) -> RequestId {
        let process = self.kernel.topology.process_at(slot);
        let id = self.record_request(process, request);
        self.with_view(|checker, view, verdicts| checker.on_client_request(view, process, id, request, verdicts));
        id
    }

    pub(super) fn record_request(&mut self, process: ProcessId, request: Request) -> RequestId {
        let (is_read, value) = match request {
            Request::Write(text) => (false, text.to_u64()),
            Request::Read(text) => (true, text.to_u64()),
        };
        let id =
            self.kernel.clients.record_request((self.kernel.now, self.kernel.event_count), process, is_read, value);
        self.kernel.record(process, EventKind::ClientRequest { id, is_read, value });
        id
    }
}
