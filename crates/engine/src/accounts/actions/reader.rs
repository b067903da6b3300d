//! Opens an account for each action, and keeps the latest ones up to date.

use super::{ActionAccount, ActionKind, Effect, Recovery, Situation, Watch};
use crate::accounts::failover::{Faults, Mark};
use crate::accounts::writes::{self, WriteTrail};
use crate::sim::facts::Step;
use crate::sim::journal::{ACTION_READER, InjectedFault, Reader};
use crate::sim::{Fault, RequestId, Simulation};
use std::any::Any;
use std::sync::Arc;

/// A node can still be catching up after this many later actions.
const FOLLOWED_ACCOUNTS: usize = 8;

/// With the `on-demand` feature, this links the accounts of actions into the calling chunk. Call it before the first action.
pub fn register() {
    ACTION_READER.get_or_init(|| || Box::new(ActionLog::default()));
}

#[derive(Clone, Default)]
pub(in crate::accounts) struct ActionLog {
    pub accounts: Vec<Arc<ActionAccount>>,
    pub writes: Vec<Arc<WriteTrail>>,
    pub action_count: usize,
    /// Whether the user has gone step by step. A step only chooses the next event, and has its own explanation.
    has_steps: bool,
}

impl Reader for ActionLog {
    fn read(&mut self, sim: &dyn Simulation) -> bool {
        let step = &sim.kernel().facts.step;
        if step.is_action() {
            self.action_count += 1;
            self.open(sim, step);
        }
        let mut is_attentive = writes::follow(&mut self.writes, sim, step);
        let mut is_latest = true;
        for account in self.accounts.iter_mut().rev().take(FOLLOWED_ACCOUNTS) {
            is_attentive |= update(account, sim, step, is_latest);
            is_latest &= !account.is_fault_or_repair();
        }
        is_attentive
    }

    fn findings(&self) -> &dyn Any {
        self
    }

    fn duplicate(&self) -> Box<dyn Reader> {
        Box::new(self.clone())
    }
}

impl ActionLog {
    fn open(&mut self, sim: &dyn Simulation, step: &Step) {
        let [earlier @ .., action] = &sim.history().actions[..] else { return };
        self.has_steps |= match action.fault {
            // A single delivery is a fault, but one that follows another action at the same instant is a step.
            Fault::Deliver(_) => action.fault.chooses_event() && earlier.last().is_some_and(|it| it.at == action.at),
            Fault::Hold(_) | Fault::Expire(_) | Fault::Flush(_) => true,
            _ => false,
        };
        if self.has_steps && action.fault.chooses_event() {
            return;
        }
        let mut began = Mark::now(sim);
        let kind = ActionKind::of(&action.fault);
        let is_declined = kind == ActionKind::Command && step.reason.is_some() && sim.event_count() == began.event + 1;
        let is_refused = sim.current_action().is_none() || is_declined;
        let index = sim.history().actions.len() - 1;
        let attempt = || Arc::new(InjectedFault { mark: began, index, action: action.clone() });
        let mut actions = Faults::of([&sim.current_action().unwrap_or_else(attempt)]);
        let shares_account = |last: &mut Arc<ActionAccount>| {
            !is_refused && last.is_fault_or_repair() && last.kind() == kind && last.began.at == sim.now()
        };
        if let Some(last) = self.accounts.pop_if(shares_account) {
            actions.merge(&last.actions);
            began = last.began;
        }
        let situation = Situation::of(sim);
        let previous = self.accounts.iter().rev().take(FOLLOWED_ACCOUNTS).find_map(|it| match &it.effect {
            Effect::Survived(watch) if !watch.is_over => Some(watch.until),
            _ => None,
        });
        let effect = match action.fault {
            _ if is_refused => Effect::Refused(step.reason),
            _ if kind == ActionKind::Request => {
                let Some(first) = sim.clients().first_since(began.event) else { return };
                self.follow_request(sim, &action.fault, first)
            }
            _ if let Some(recovery) = Recovery::begin(sim, &actions, &situation) => Effect::Recovery(recovery),
            _ => Effect::Survived(Watch::begin(sim, &actions, &situation, previous.unwrap_or(sim.now()))),
        };
        let has_harm = |failover| {
            let cost = sim.accounts().cost(failover);
            cost.corruption.is_some() || cost.rejection.is_some()
        };
        let follows_harm = sim.has_workload() && sim.accounts().latest_failover().is_some_and(has_harm);
        self.accounts.push(Arc::new(ActionAccount { actions, began, effect, situation, harm: None, follows_harm }));
    }

    fn follow_request(&mut self, sim: &dyn Simulation, fault: &Fault, first: RequestId) -> Effect {
        let count = match *fault {
            Fault::Read(..) => return Effect::Read(first, None),
            Fault::ConcurrentWrites(count, _) => u32::from(count),
            _ => 1,
        };
        let last = first + count - 1;
        self.writes.extend(WriteTrail::begin(sim, last).map(Arc::new));
        Effect::Write(first..=last)
    }
}

/// Returns whether routine steps can change the account too. `is_latest` says that no fault or repair has followed it.
fn update(account: &mut Arc<ActionAccount>, sim: &dyn Simulation, step: &Step, is_latest: bool) -> bool {
    if is_latest
        && account.is_fault_or_repair()
        && account.harm.is_none()
        && !account.follows_harm
        && let Some(&write) = sim.kernel().harmful_write()
    {
        Arc::make_mut(account).harm = Some(write);
    }
    let is_open = match &account.effect {
        Effect::Survived(watch) => !watch.is_over,
        Effect::Recovery(recovery) => recovery.is_open(),
        Effect::Read(request, reason) => reason.is_none() && writes::reason_for(sim, *request).is_some(),
        Effect::Write(_) | Effect::Refused(_) => false,
    };
    if !is_open {
        return false;
    }
    let ActionAccount { effect, situation, .. } = Arc::make_mut(account);
    match effect {
        Effect::Survived(watch) => watch.update(sim, situation, is_latest),
        Effect::Recovery(recovery) => recovery.update(sim, step, situation, is_latest),
        Effect::Read(request, reason) => *reason = writes::reason_for(sim, *request),
        Effect::Write(_) | Effect::Refused(_) => {}
    }
    true
}
