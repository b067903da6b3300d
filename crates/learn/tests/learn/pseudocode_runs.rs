//! Traced runs for the pseudocode tests: scenarios with chosen settings, and random runs of every algorithm.

use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::scenarios::{Entry, Scenario};
use conclave_engine::sim::{
    DiskConfig, Fault, FieldKind, MILLISECOND, MembershipChange, MessageSelector, Pcg, ProcessId, ResumeOrder, SECOND,
    SettingScope, ShortText, Simulation, Status, Target, Value,
};
use conclave_learn::pseudocode::{Activity, Listing, NextExecution, Tracer};
use conclave_test_support::sweep;

const STEPS_PER_RUN: u64 = 4_000;
const SEEDS_PER_PRESET: u64 = 12;

pub fn algorithm(id: &str) -> Algorithm {
    Algorithm::by_id(id).expect("a known algorithm")
}

pub fn listing(algorithm: Algorithm) -> &'static Listing {
    Listing::for_algorithm(algorithm).expect("a listing")
}

pub fn open(scenario: Scenario) -> (Player, Tracer) {
    let player = Player::without_timeline(Recording::new(scenario)).expect("a valid scenario");
    let tracer = Tracer::new(player.recording()).expect("a listing");
    (player, tracer)
}

pub fn line_with(algorithm: Algorithm, text: &str) -> usize {
    listing(algorithm)
        .lines
        .iter()
        .position(|line| line.texts().any(|wording| wording.contains(text)))
        .expect("a line with this text")
}

/// Moves the player and the tracer to the line's next execution, and returns the process and its values.
pub fn run_to(player: &mut Player, tracer: &mut Tracer, text: &str, process: Option<ProcessId>) -> (ProcessId, String) {
    let line = line_with(player.recording().scenario.algorithm, text);
    tracer.seek(player.recording(), player.moment());
    let NextExecution::Found { moment, process } = tracer.find_next(line, process, player.now()) else {
        panic!("`{text}` doesn't run")
    };
    assert!(player.seek_bounded(SeekTarget::Moment(moment)));
    tracer.seek(player.recording(), player.moment());
    let run = tracer.activity(process).and_then(Activity::latest).expect("an execution");
    assert_eq!(run.event, player.sim().last_step().first_event);
    let (_, values) = run.lines.iter().find(|(index, _)| *index == line).expect("the line");
    (process, values.clone().unwrap_or_default())
}

/// The algorithm's default scenario with a preset and further settings.
pub fn configured(id: &str, preset: &'static str, settings: &[(&str, Value)]) -> Scenario {
    let scenario = Scenario { preset, ..Scenario::new(algorithm(id)) };
    let settings = settings.iter().map(|&(id, value)| (setting_key(&scenario, id), value)).collect();
    Scenario { settings, ..scenario }
}

pub fn setting_key(scenario: &Scenario, id: &str) -> u8 {
    let (player, _) = open(scenario.clone());
    player.sim().setting_fields().iter().find(|field| field.id == id).expect("a known setting").key
}

/// The first node's listing as the panel shows it, with one indented line per row.
pub fn shown(scenario: Scenario) -> String {
    let rows = open(scenario).1.rows(None);
    rows.iter().map(|row| format!("{}{}\n", "  ".repeat(row.line.depth()), row.text)).collect()
}

/// Asserts that `listing` contains the texts in this order.
#[track_caller]
pub fn assert_in_order(listing: &str, texts: &[&str]) {
    texts.iter().fold(listing, |rest, text| match rest.split_once(text) {
        Some((_, rest)) => rest,
        None => panic!("`{text}` is missing or out of order in\n{listing}"),
    });
}

/// Calls `check` after every step of many runs: with each preset, with each rule disabled, and each built-in scenario.
/// The sample is one run with the first preset.
pub fn for_each_step(algorithm: Algorithm, mut check: impl FnMut(&dyn Simulation, &Tracer)) {
    let presets = algorithm.presets();
    let scenario = |preset, seed: u64| {
        let mut scenario = Scenario { preset, seed, nodes: [3, 5, 4][seed as usize % 3], ..Scenario::new(algorithm) };
        if algorithm.compares_ids() && seed % 4 == 2 {
            scenario.labels.ids.0 = [25, 90, 3, 40, 7][..scenario.nodes.into()].into();
        }
        if seed % 2 == 1 {
            scenario.network.disk_latency = (MILLISECOND, 20 * MILLISECOND);
        }
        scenario
    };
    if !sweep::is_full() {
        return run(scenario(presets[0], 1), true, &mut check);
    }
    for (preset, seed) in presets.iter().flat_map(|preset| (0..SEEDS_PER_PRESET).map(move |seed| (*preset, seed))) {
        run(scenario(preset, seed), true, &mut check);
    }
    for (bit, seed) in (0..algorithm.switches().len()).flat_map(|bit| [(bit, 100 + bit), (bit, 201 + bit)]) {
        let mut scenario = scenario(presets[seed % presets.len()], seed as u64);
        scenario.set_disabled_rules(1 << bit);
        run(scenario, true, &mut check);
    }
    if algorithm.id() == "appointed" {
        run(unclean_election(), false, &mut check);
        run(elections_without_an_isr(), false, &mut check);
    }
    if algorithm.id() == "zab" {
        run(follower_with_a_newer_epoch(), false, &mut check);
    }
    if algorithm.id() == "lease" {
        lease_failovers().into_iter().for_each(|scenario| run(scenario, false, &mut check));
    }
    for builtin in BuiltinScenario::all() {
        let scenario = builtin.scenario();
        if scenario.algorithm == algorithm {
            run(scenario, false, &mut check);
        }
    }
}

/// A server that has accepted a newer epoch than the leader's returns, which random faults rarely bring about.
fn follower_with_a_newer_epoch() -> Scenario {
    let text =
        "{ algorithm: zab, initial: { 1: { accepted_epoch: 9, down: true } }, script: [{ at: 2s, restart: 1 }] }";
    conclave_formats::document::parse_scenario(text).expect("a valid scenario").scenario
}

/// The last ISR member crashes before the other broker returns, which random faults rarely bring about.
fn unclean_election() -> Scenario {
    let [n1, n2] = [1, 2].map(|node| Target::Process(ProcessId::Node(node)));
    let faults = [(1, Fault::Crash(n2)), (5, Fault::Crash(n1)), (8, Fault::Restart(n2))];
    let script = faults.map(|(seconds, fault)| Entry::at(seconds * SECOND, fault)).into();
    Scenario { nodes: 2, script, ..configured("appointed", "quick", &[("unclean", Value::Bool(true))]) }
}

/// Lease settings that random faults rarely combine with the failure that they are for.
fn lease_failovers() -> [Scenario; 13] {
    let parse = |fields: &str| {
        let text = format!("{{ algorithm: lease, nodes: 4, network: {{ latency: 10ms }}, {fields} }}");
        conclave_formats::document::parse_scenario(&text).expect("a valid scenario").scenario
    };
    [
        "settings: { preset: patroni }, initial: { 2: { lag: 9 }, 3: { nofailover: true } }, script: [{ at: 5s, crash: 1 }]",
        "settings: { preset: patroni, synchronous_mode: true }, script: [{ at: 5s, crash: 1 }]",
        "settings: { preset: patroni, failsafe_mode: true },
        script: [{ at: 5s, cut: { from: 1, to: S1 } }, { at: 45s, heal: true }]",
        "settings: { preset: patroni }, script: [{ at: 5s, transfer: 3 }]",
        "settings: { preset: patroni }, initial: { 3: { failover_priority: 2 } },
        script: [{ at: 5s, wipe: 1 }, { at: 6s, restart: 1 }]",
        "settings: { preset: patroni, failsafe_mode: true },
        script: [{ at: 1s, crash: 4 }, { at: 45s, crash: 1 }, { at: 46s, restart: 4 }]",
        "settings: { preset: patroni, failsafe_mode: true },
        script: [{ at: 5s, cut: { from: 1, to: S1 } }, { at: 32s, crash: 2 }, { at: 33s, restart: 2 }]",
        "settings: { preset: patroni, failsafe_mode: true },
        script: [{ at: 5s, crash: S1 }, { at: 6s, crash: 2 }, { at: 7s, restart: 2 }]",
        "settings: { preset: patroni }, script: [{ at: 5s, isolate: 2 }, { at: 6s, resign: 1 }]",
        "settings: { preset: patroni }, script: [{ at: 5s, pause: 1 }, { at: 25s, resume: 1 }, { at: 25050ms, timeout_now: 1 }]",
        "script: [{ at: 1s, timeout_now: leader }, { after: 1ms, resign: leader }]",
        "settings: { lock_delay: 3s }, script: [{ at: 1s, crash: 1 }]",
        "settings: { preset: chubby }, script: [{ at: 4050ms, pause: 1 }, { at: 20s, resume: 1 }]",
    ]
    .map(parse)
}

/// N2 is elected from the ELR. Both brokers then crash and restart, which leaves only the last known leader.
fn elections_without_an_isr() -> Scenario {
    let [n1, n2] = [1, 2].map(|node| Target::Process(ProcessId::Node(node)));
    let faults = [
        (1, Fault::Isolate(n2)),
        (4, Fault::Crash(n1)),
        (7, Fault::Heal),
        (9, Fault::Crash(n2)),
        (12, Fault::Restart(n1)),
        (13, Fault::Restart(n2)),
    ];
    let script = faults.map(|(seconds, fault)| Entry::at(seconds * SECOND, fault)).into();
    Scenario { nodes: 2, script, ..configured("appointed", "quick", &[("elr", Value::Bool(true))]) }
}

fn run(scenario: Scenario, has_faults: bool, check: &mut impl FnMut(&dyn Simulation, &Tracer)) {
    let mut rng = Pcg::new(scenario.seed, 7);
    // Faults come in bursts in some runs, and leave time for slow timeouts in others.
    let mean_gap = [15, 40, 120, 250][scenario.seed as usize % 4];
    let mut player = Player::without_timeline(Recording::new(scenario)).expect("a valid scenario");
    let mut tracer = Tracer::new(player.recording()).expect("a listing");
    // Record the run first. A tracer that sees one action at a time replays from a checkpoint for each.
    for _ in 0..STEPS_PER_RUN {
        if has_faults && (rng.between(0, mean_gap) == 0 || player.sim().next_event_at().is_none()) {
            let faults =
                if rng.bernoulli(30_000) { leave_log_gap() } else { vec![random_fault(player.sim(), &mut rng)] };
            for fault in faults {
                player.apply_action(fault);
            }
        }
        player.step();
    }
    let recording = player.recording().clone();
    let mut player = Player::without_timeline(recording.clone()).expect("a valid scenario");
    for _ in 0..STEPS_PER_RUN {
        player.step();
        if tracer.seek(&recording, player.moment()) {
            check(player.sim(), &tracer);
        }
    }
}

/// The leader crashes after the first of two writes was lost on its way to every follower.
fn leave_log_gap() -> Vec<Fault> {
    let write = |value| Fault::Write(ShortText::from_u64(value), Target::Leader);
    let in_flight = MessageSelector::Matching { kind: None, from: Some(Target::Leader), to: None };
    vec![write(1), Fault::Drop(in_flight), write(2), Fault::Crash(Target::Leader)]
}

pub fn random_fault(sim: &dyn Simulation, rng: &mut Pcg) -> Fault {
    let slot = rng.between(0, sim.topology().process_count() as u64 - 1) as usize;
    let any = Target::Process(sim.topology().process_at(slot));
    let node = ProcessId::Node(rng.between(1, sim.topology().nodes.into()) as u8);
    let target = if rng.bernoulli(400_000) { Target::Leader } else { any };
    let kind = Some(rng.between(0, sim.message_kinds().len() as u64 - 1) as u8);
    let messages = MessageSelector::Matching { kind, from: None, to: None };
    match (sim.node(sim.topology().process_at(slot)).status(), rng.between(0, 21)) {
        (Status::Down, _) => Fault::Restart(any),
        (Status::Paused, _) => Fault::Resume(any, ResumeOrder::Random),
        (_, 0 | 1) => Fault::Crash(target),
        (_, 2) => Fault::Pause(target),
        (_, 3) => Fault::Isolate(target),
        (_, 4) => Fault::CutLink { from: target, to: Target::Process(node), both: rng.bernoulli(500_000) },
        (_, 5) => Fault::Resign(target),
        (_, 6 | 7) => Fault::TimeoutNow(any),
        (_, 8) => Fault::Transfer { from: target, to: None },
        (_, 9) => Fault::Drop(messages),
        (_, 10) => Fault::Duplicate(messages),
        (_, 11) => Fault::Delay(messages, rng.between(1, 3 * SECOND)),
        (_, 12..=14) => Fault::Write(ShortText::from_u64(rng.between(1, 1 << 20)), target),
        (_, 15) => Fault::Read(ShortText::default(), target),
        (_, 16) => random_setting(sim, node, rng),
        (_, 17) if rng.bernoulli(300_000) => Fault::Wipe(any),
        (_, 18) if rng.bernoulli(200_000) => {
            let change = if rng.bernoulli(500_000) { MembershipChange::Remove } else { MembershipChange::Add };
            Fault::ChangeMember(change, Target::Process(node), Target::Leader)
        }
        (_, 19) if rng.bernoulli(500_000) => Fault::SlowDisk(
            any,
            DiskConfig { latency: Some((MILLISECOND, 200 * MILLISECOND)), ..DiskConfig::default() },
        ),
        _ => Fault::Heal,
    }
}

/// Flips an option, or turns on one of the numeric settings that enable a branch of an algorithm.
fn random_setting(sim: &dyn Simulation, node: ProcessId, rng: &mut Pcg) -> Fault {
    let candidates: Vec<Fault> = sim
        .setting_fields()
        .iter()
        .filter_map(|field| {
            let (scope, value) = match (field.id, &field.kind) {
                (_, FieldKind::Bool) => (SettingScope::Protocol, Value::Bool(rng.bernoulli(500_000))),
                ("priority", _) => (SettingScope::Node(node), Value::Count(5)),
                ("lag", _) => (SettingScope::Node(node), Value::Count(10_000_000)),
                ("maximum_lag", _) => (SettingScope::Protocol, Value::Count(1_000)),
                ("quorum" | "weighted", _) => (SettingScope::Protocol, Value::Count(rng.between(0, 1) * 3)),
                _ => return None,
            };
            Some(Fault::ChangeSetting(scope, field.key, value))
        })
        .collect();
    candidates.get(rng.between(0, candidates.len() as u64) as usize).cloned().unwrap_or(Fault::Heal)
}
