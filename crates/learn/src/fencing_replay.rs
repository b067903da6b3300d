//! Replays a run with different fencing, starting shortly before the first stale write.

use conclave_engine::playback::headless::run;
use conclave_engine::playback::{Recording, Scheduler, UserAction, step_budget, to_sim_time};
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{
    Fault, FencingMode, MILLISECOND, Micros, ProcessId, SECOND, SettingScope, Simulation, Target, Value, WriteStats,
};
use conclave_text::repeated_write;

/// A replay starts at most this much real time before the stale write is sent.
const LEAD_IN: Micros = 1_500 * MILLISECOND;
/// Different fencing can delay the stale write. The search for it goes this far past the original run's position.
const SEARCH_MARGIN: Micros = 5 * SECOND;
/// How much longer a replay may keep the old leader paused, until its successor has done the same work. The successor
/// first has to register its token, and a later pause may follow one more renewal of a lease.
const RESUME_DELAYS: [Micros; 7] = [0, SECOND / 4, SECOND, 2 * SECOND, 4 * SECOND, 8 * SECOND, 16 * SECOND];
/// The keys of the workload's `raise_fence` and `clock_token` settings.
const WORKLOAD_FENCING_KEYS: [u8; 2] = [3, 4];

/// How a replay differs from the original run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FencingChange {
    TurnOn,
    /// Turns fencing on for an algorithm without tokens, so the store has to issue them.
    IssueTokens,
    /// Fencing is on, but new leaders don't register their token before they read, or their tokens are timestamps.
    FenceFirst,
    /// Replaces a deliberately faulty token check.
    Correct,
    TurnOff,
}

pub struct FencingReplay {
    pub recording: Recording,
    pub from: Micros,
}

impl FencingChange {
    /// The replay to offer after the writes in `stats`: with correct fencing if the store is corrupted, or else without
    /// fencing if it has rejected a write. `None` if the replay would be the same run.
    pub fn offered(recording: &Recording, stats: &WriteStats) -> Option<FencingChange> {
        if stats.corrupted == 0 {
            return (stats.rejected > 0).then_some(FencingChange::TurnOff);
        }
        let scenario = &recording.scenario;
        let fenced = scenario.clone().with_correct_fencing();
        if fenced.store_issues_tokens() && !scenario.store_issues_tokens() {
            Some(FencingChange::IssueTokens)
        } else if !scenario.is_store_fenced() {
            Some(FencingChange::TurnOn)
        } else if scenario.store.fencing.is_faulty() {
            Some(FencingChange::Correct)
        } else if fenced.workload != scenario.workload {
            Some(FencingChange::FenceFirst)
        } else {
            let was_switched = recording.actions.iter().any(|action| changes_fencing(scenario, &action.fault));
            was_switched.then_some(FencingChange::TurnOn)
        }
    }

    /// The same run, with this change in effect from its start to its end.
    pub fn apply(self, original: &Recording) -> Recording {
        let mut recording = original.clone();
        if self == FencingChange::TurnOff {
            recording.scenario = without_token_check(recording.scenario);
            recording.actions.retain(|action| !matches!(action.fault, Fault::ChangeSetting(SettingScope::Store, ..)));
        } else {
            recording.scenario = recording.scenario.with_correct_fencing();
            recording.actions.retain(|action| !changes_fencing(&original.scenario, &action.fault));
        }
        recording
    }

    /// Plans the replay of `original`, which has been played until `now`. `speed` is the ratio of simulated to real time.
    pub fn plan(self, original: &Recording, now: Micros, speed: (u32, u32)) -> FencingReplay {
        let (until, mut recording) = (now + SEARCH_MARGIN, self.apply(original));
        let damage = |stats: &WriteStats| stats.corrupted > 0;
        let rejection = |stats: &WriteStats| stats.rejected > 0;
        let [expected, replaced]: [&dyn Fn(&WriteStats) -> bool; 2] =
            if self == FencingChange::TurnOff { [&damage, &rejection] } else { [&rejection, &damage] };
        let original_write = play_until(original, until, replaced);
        let delayed = original_write.as_ref().and_then(|sim| delay_pause(original, &recording, sim.now()));
        let was_repeat = original_write.as_deref().is_some_and(has_repeated_work);
        let mut write = None;
        if let Some((delayed, pause_index)) = delayed {
            for wait in RESUME_DELAYS {
                let mut candidate = delayed.clone();
                delay_actions(&mut candidate.actions[pause_index + 1..], wait);
                write = play_until(&candidate, until + wait, expected)
                    .filter(|sim| !was_repeat || has_repeated_work(sim.as_ref()));
                if write.is_some() {
                    recording = candidate;
                    break;
                }
            }
        }
        let write = write.or_else(|| play_until(&recording, until, expected)).or(original_write);
        FencingReplay { from: write.map_or(0, |sim| start_time(sim.as_ref(), speed)), recording }
    }
}

/// Turns fencing off, but keeps the tokens that it supplied. Leaders then write at the same times, so the same faults
/// still hold back the same write.
fn without_token_check(mut scenario: Scenario) -> Scenario {
    let had_tokens = scenario.has_tokens();
    scenario.store.grants_tokens |= scenario.store_issues_tokens();
    scenario.store.fencing = FencingMode::Off;
    if let Some(key) = scenario.sequencer_key().filter(|_| had_tokens && !scenario.has_tokens()) {
        scenario.settings.retain(|&(other, _)| other != key);
        scenario.settings.push((key, Value::Bool(true)));
    }
    scenario
}

fn changes_fencing(scenario: &Scenario, fault: &Fault) -> bool {
    match *fault {
        Fault::ChangeSetting(SettingScope::Store, ..) => true,
        Fault::ChangeSetting(SettingScope::Workload, key, _) => WORKLOAD_FENCING_KEYS.contains(&key),
        Fault::ChangeSetting(SettingScope::Protocol | SettingScope::Node(_), key, _) => {
            scenario.sequencer_key() == Some(key)
        }
        _ => false,
    }
}

/// The run just after the first write that makes `is_reached` true. `None` if there is none by `until`.
fn play_until(
    recording: &Recording,
    until: Micros,
    is_reached: &dyn Fn(&WriteStats) -> bool,
) -> Option<Box<dyn Simulation>> {
    let sim = play(recording, &recording.actions, until, &mut |sim| !is_reached(&sim.store().stats))?;
    is_reached(&sim.store().stats).then_some(sim)
}

fn play(
    recording: &Recording,
    actions: &[UserAction],
    until: Micros,
    should_continue: &mut dyn FnMut(&dyn Simulation) -> bool,
) -> Option<Box<dyn Simulation>> {
    let (mut sim, budget) = (recording.scenario.open().ok()?, step_budget(recording));
    let within_budget = |sim: &dyn Simulation| should_continue(sim) && sim.step_count() < budget;
    run(sim.as_mut(), &mut Scheduler::new(recording), actions, until, within_budget);
    Some(sim)
}

/// When to start playing toward the write that `sim` has just handled. Skips the election that came before it.
fn start_time(sim: &dyn Simulation, speed: (u32, u32)) -> Micros {
    let writer = sim.store().ledger.back().map(|row| row.writer);
    let latency = writer.map_or(0, |writer| sim.network().latency(writer, ProcessId::Store).1);
    let before_sending = sim.now().saturating_sub(latency + MILLISECOND);
    let elected = sim.facts().tenures().last().map_or(0, |tenure| tenure.from);
    elected.clamp(before_sending.saturating_sub(to_sim_time(LEAD_IN, speed)), before_sending)
}

/// Registering a token delays all of a leader's writes. If the last pause before `write_at` held back a write in the
/// `original`, this delays it and all later actions until it holds back the same write in the `replay`. Returns the
/// result and the index of the pause, or `None` if it held back no write.
fn delay_pause(original: &Recording, replay: &Recording, write_at: Micros) -> Option<(Recording, usize)> {
    let paused_node = |action: &UserAction| match action.fault {
        Fault::Pause(Target::Process(node)) if node.is_node() && action.at <= write_at => Some(node),
        _ => None,
    };
    let last_pause = |recording: &Recording| {
        recording.actions.iter().enumerate().rev().find_map(|(index, action)| Some((index, paused_node(action)?)))
    };
    let ((original_index, node), (index, _)) = (last_pause(original)?, last_pause(replay)?);
    let at = replay.actions[index].at;
    let stage = |sim: &dyn Simulation| sim.node(node).work().stage();
    let before = play(original, &original.actions[..original_index], at, &mut |_| true)?;
    let held_write = before.node(node).work().is_about_to_write().then(|| stage(before.as_ref()))?;
    let after = play(replay, &replay.actions[..index], at + SEARCH_MARGIN, &mut |sim| stage(sim) != held_write)?;
    if stage(after.as_ref()) != held_write {
        return None;
    }
    let mut delayed = replay.clone();
    delay_actions(&mut delayed.actions[index..], if after.now() > at { after.now() + 1 - at } else { 0 });
    Some((delayed, index))
}

fn delay_actions(actions: &mut [UserAction], delay: Micros) {
    if delay > 0 {
        for action in actions {
            (action.at, action.after_steps) = (action.at + delay, 0);
        }
    }
}

/// Whether the latest write is for a seat, job or offset that another leader has already written.
fn has_repeated_work(sim: &dyn Simulation) -> bool {
    sim.store().ledger.back().is_some_and(|write| repeated_write(sim, write).is_some())
}
