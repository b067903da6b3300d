//! The Timeout control: replays the user's faults with another failure detection timeout or packet loss.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::faults::descriptions::FieldRef;
use conclave_engine::sim::{
    Fault, MessageSelector, Micros, NetworkConfig, ProcessId, SettingScope, Simulation, Target, Value,
};
use conclave_formats::document::Source;
use conclave_learn::stale_write::holds_stale_write;

/// The slider's stops, in percent of the preset's timeout.
const SCALES: [u64; 9] = [25, 35, 50, 70, 100, 140, 200, 300, 400];
/// A replay waits at most this many timeouts for the right moment to inject the next fault.
const MAX_WAIT_TIMEOUTS: u64 = 30;
/// Bounds the work of each such wait.
const MAX_WAIT_STEPS: u64 = 50_000;
/// The moments in a node's work that a fault can be aimed at.
const AIMS: [fn(&dyn Simulation, ProcessId) -> bool; 2] =
    [|sim, node| sim.node(node).work().is_about_to_write(), holds_stale_write];

/// A failure detection timeout, and the settings that give it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Timeout {
    /// The shortest and the longest time.
    pub range: (Micros, Micros),
    settings: Vec<(u8, Value)>,
}

impl Timeout {
    /// `None` if the algorithm has no setting for it.
    pub fn of(sim: &dyn Simulation) -> Option<Timeout> {
        let rules = sim.failover_rules();
        let fields = sim.setting_fields().iter().filter(|field| rules.timeout_settings.contains(&field.id));
        let settings: Vec<_> =
            fields.map(|field| (field.key, sim.setting_in(SettingScope::Protocol, field.key))).collect();
        let range = match settings.first()?.1 {
            Value::Range(low, high) => (low, high),
            _ => (rules.timeout, rules.timeout),
        };
        Some(Timeout { range, settings })
    }

    /// The valid timeouts around the preset's, with this one among them, shortest first.
    pub fn choices(&self, scenario: &Scenario) -> Vec<Timeout> {
        let read = |scenario: Scenario| Timeout::of(scenario.open().ok()?.as_ref());
        let preset = read(Scenario { settings: Vec::new(), initial: Vec::new(), ..scenario.clone() })
            .unwrap_or_else(|| self.clone());
        let scaled = SCALES.iter().filter_map(|&percent| read(preset.scaled(percent).apply(scenario)));
        let mut choices: Vec<Timeout> = scaled.filter(|choice| choice.range != self.range).collect();
        choices.dedup_by_key(|choice| choice.range);
        choices.insert(choices.partition_point(|choice| choice.range < self.range), self.clone());
        choices
    }

    fn scaled(&self, percent: u64) -> Timeout {
        let scale = |&(key, value): &(u8, Value)| match value {
            Value::Duration(time) => (key, Value::Duration(time * percent / 100)),
            Value::Range(low, high) => (key, Value::Range(low * percent / 100, high * percent / 100)),
            _ => (key, value),
        };
        Timeout { range: self.range, settings: self.settings.iter().map(scale).collect() }
    }

    fn has_setting(&self, key: u8) -> bool {
        self.settings.iter().any(|&(own, _)| own == key)
    }

    /// `scenario` with this timeout.
    pub fn apply(&self, scenario: &Scenario) -> Scenario {
        let mut scenario = scenario.clone();
        scenario.settings.retain(|&(key, _)| !self.has_setting(key));
        scenario.settings.extend(self.settings.iter().filter(|(_, value)| *value != Value::Duration(0)));
        scenario
    }
}

pub struct Replay {
    pub recording: Recording,
    /// Shortly before the fault that began the last failover, or else the start.
    pub from: Micros,
    /// The number of actions that the new run has no place for, such as the drop of one particular message.
    pub skipped: usize,
}

/// Plays the user's faults again under `timeout` and a packet `loss` in parts per million. `None` if that is invalid.
///
/// Another timeout elects other leaders at other times. So a fault that struck a settled cluster waits for one, and a
/// fault that struck the leader strikes whichever node leads then. One that struck just before a write, or released
/// a stale one, waits for such a moment. The waits of the run's `source` move with their events.
pub fn replay(original: &Recording, source: Option<&Source>, timeout: &Timeout, loss: u32) -> Option<Replay> {
    let mut variant = Recording::new(timeout.apply(&original.scenario));
    variant.scenario.network.loss = loss;
    if let Some(source) = source {
        source.retime_waits(&mut variant);
    }
    let mut before = Player::without_timeline(Recording::new(original.scenario.clone())).ok()?;
    let mut after = Player::without_timeline(variant).ok()?;
    let mut stand_ins: Vec<ProcessId> = before.sim().topology().nodes().collect();
    let mut from = 0;
    let mut skipped = 0;
    for action in &original.actions {
        let gap = action.at.saturating_sub(before.now());
        before.advance(gap);
        after.advance(gap);
        if let Some(node @ ProcessId::Node(_)) = action.fault.target().and_then(|target| before.sim().resolve(target)) {
            let is_leader = settled_leader(before.sim()) == Some(node);
            let stand_in = stand_ins[before.sim().topology().slot(node)];
            let target = |sim: &dyn Simulation| if is_leader { settled_leader(sim) } else { Some(stand_in) };
            for is_aimed_at in AIMS.iter().filter(|is_aimed_at| is_aimed_at(before.sim(), node)) {
                wait_until(&mut after, timeout, &|sim| target(sim).is_some_and(|node| is_aimed_at(sim, node)));
            }
        }
        if let Some(old) = settled_leader(before.sim())
            && let Some(new) = wait_for_leader(&mut after, timeout)
        {
            let position = stand_ins.iter().position(|&node| node == new)?;
            stand_ins.swap(before.sim().topology().slot(old), position);
        }
        let failovers = before.sim().accounts().failovers().len();
        before.apply_action(action.fault.clone());
        if from == 0 || before.sim().accounts().failovers().len() > failovers {
            from = after.now().saturating_sub(timeout.range.0 / 4);
        }
        match action.fault {
            Fault::ChangeSetting(SettingScope::Network, NetworkConfig::LOSS_KEY, _) => {}
            Fault::ChangeSetting(SettingScope::Protocol, key, _) if timeout.has_setting(key) => {}
            _ => {
                skipped += usize::from(
                    recast(&action.fault, &stand_ins).is_none_or(|fault| after.apply_action(fault).rejection.is_some()),
                )
            }
        }
    }
    Some(Replay { recording: after.recording().clone(), from, skipped })
}

fn settled_leader(sim: &dyn Simulation) -> Option<ProcessId> {
    sim.accounts().latest_failover().filter(|failover| failover.ended.is_some())?.winner()
}

fn wait_until(player: &mut Player, timeout: &Timeout, condition: &dyn Fn(&dyn Simulation) -> bool) {
    let last_step = player.sim().step_count() + MAX_WAIT_STEPS;
    if !condition(player.sim()) {
        player
            .advance_until(MAX_WAIT_TIMEOUTS * timeout.range.1, &|sim| condition(sim) || sim.step_count() > last_step);
    }
}

fn wait_for_leader(player: &mut Player, timeout: &Timeout) -> Option<ProcessId> {
    if settled_leader(player.sim()).is_none() {
        wait_until(player, timeout, &|sim| settled_leader(sim).is_some());
        // The other followers have yet to hear of the leader.
        player.advance_until(timeout.range.0 / 2, &|sim| sim.accounts().challenger().is_some());
    }
    settled_leader(player.sim())
}

/// `fault` with each node replaced by its stand-in. `None` if it is about one particular event.
fn recast(fault: &Fault, stand_ins: &[ProcessId]) -> Option<Fault> {
    let replace = |target: &mut Target| {
        if let Target::Process(ProcessId::Node(number)) = *target {
            *target = stand_ins.get(usize::from(number) - 1).map_or(*target, |&node| Target::Process(node));
        }
    };
    let mut fault = Some(fault).filter(|fault| !fault.chooses_event())?.clone();
    for field in fault.describe().fields {
        match field.value {
            FieldRef::Target(target) | FieldRef::Successor(Some(target)) => replace(target),
            FieldRef::Endpoints(from, to, _) => [from, to].into_iter().for_each(replace),
            FieldRef::Groups(groups) => groups.iter_mut().flatten().for_each(replace),
            FieldRef::Messages(MessageSelector::One(_), _) => return None,
            FieldRef::Messages(
                MessageSelector::Matching { from, to, .. } | MessageSelector::All { from, to, .. },
                _,
            ) => {
                from.iter_mut().chain(to).for_each(replace);
            }
            _ => {}
        }
    }
    Some(fault)
}
