//! Each built-in fencing scenario shows the damage that its title describes, and correct fencing prevents that damage.

use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::builtin::{BuiltinScenario, ELECTION_SCENARIOS, FENCING_SCENARIOS};
use conclave_engine::sim::cluster::term_and_role::FencingToken;
use conclave_engine::sim::{
    Event, FencingMode, LedgerEntry, MILLISECOND, Micros, ProcessId, SECOND, Simulation, Tenure, Verdict, WriteOutcome,
    WriteStats,
};
use conclave_formats::syntax::to_json_line;
use conclave_output::report::EventLine;
use conclave_test_support::scenario_run::{ScenarioRun, builtin_scenario};
use conclave_text::{Words, describe_event};

const RUN_TIME: Micros = 25 * SECOND;

fn play(scenario: &Scenario) -> Box<dyn Simulation> {
    let mut run = ScenarioRun::new(scenario);
    run.run_until(RUN_TIME);
    run.sim
}

fn damage_of(scenario: &Scenario) -> WriteStats {
    play(scenario).store().stats
}

/// The total of all kinds of damage that fencing prevents.
fn preventable_damage(damage: WriteStats) -> u64 {
    damage.corrupted + damage.lost_updates + damage.duplicate_runs + damage.diverged
}

fn ledger(sim: &dyn Simulation) -> Vec<LedgerEntry> {
    sim.store().ledger.iter().copied().collect()
}

type DamageCounter = fn(&WriteStats) -> u64;
const LOST_UPDATES: DamageCounter = |damage| damage.lost_updates;
const DOUBLE_RUNS: DamageCounter = |damage| damage.duplicate_runs;
const DIVERGED: DamageCounter = |damage| damage.diverged;

/// The scenarios that damage the store, each with the kind of damage to expect.
const DAMAGED: &[(&str, DamageCounter)] = &[
    ("raft-paused-leader", LOST_UPDATES),
    ("raft-minority-writes", LOST_UPDATES),
    ("raft-read-then-write", LOST_UPDATES),
    ("raft-store-forgets", LOST_UPDATES),
    ("raft-store-checks-first", LOST_UPDATES),
    ("paxos-paused-leader", LOST_UPDATES),
    ("paxos-minority-writes", DIVERGED),
    ("paxos-read-then-write", LOST_UPDATES),
    ("zab-paused-leader", LOST_UPDATES),
    ("zab-minority-writes", LOST_UPDATES),
    ("zab-one-way-cut", LOST_UPDATES),
    ("zab-read-then-write", LOST_UPDATES),
    ("bully-two-coordinators", LOST_UPDATES),
    ("bully-paused-coordinator", LOST_UPDATES),
    ("bully-one-way-cut", DOUBLE_RUNS),
    ("recipe-paused-scheduler", DOUBLE_RUNS),
    ("recipe-zombie", DOUBLE_RUNS),
    ("recipe-read-then-write", LOST_UPDATES),
    ("lease-paused-scheduler", DOUBLE_RUNS),
    ("lease-slow-clock", DOUBLE_RUNS),
    ("appointed-paused-leader", DIVERGED),
    ("appointed-lost-leader", DIVERGED),
    ("appointed-read-then-write", LOST_UPDATES),
];
/// The remaining fencing scenarios, each of which has its own test.
const UNDAMAGED: &[&str] = &[
    "raft-one-way-cut",
    "paxos-one-way-cut",
    "raft-late-but-legal",
    "raft-store-too-strict",
    "raft-clock-token",
    "bully-store-grants",
    "lease-store-grants",
];

#[test]
fn scenarios_show_the_expected_damage() {
    for (id, count) in DAMAGED {
        let sim = play(&builtin_scenario(id));
        let store = sim.store();
        assert!(count(&store.stats) > 0, "{id}: {:?}", store.stats);
        let worst = store.last_corruption.unwrap_or_else(|| panic!("{id} has no damaging write"));
        let event = sim.history().event(worst.event).expect("the event of the row");
        assert_eq!((event.at, event.process), (worst.at, ProcessId::Store), "{id}");
        let names_other_writer =
            store.ledger.iter().any(|row| row.conflict.is_some_and(|victim| victim.writer != row.writer));
        assert!(names_other_writer, "{id}: no entry names another writer's overwritten write");
    }
}

#[test]
fn correct_fencing_prevents_the_damage() {
    for (id, _) in DAMAGED {
        let fixed = builtin_scenario(id).with_correct_fencing();
        let sim = play(&fixed);
        assert_eq!(preventable_damage(sim.store().stats), 0, "{id}: {:?}", sim.store().stats);
        let refused = sim.store().stats.rejected > 0 || !fixed.script.is_empty();
        assert!(refused, "{id}");
        for status in sim.invariants() {
            let is_store_invariant = status.invariant.id == "store_tokens_never_go_back";
            assert!(!is_store_invariant || status.verdict == Verdict::Holds, "{id}: {status:?}");
        }
    }
}

#[test]
fn every_fencing_scenario_is_covered_and_every_protocol_has_a_pause_scenario() {
    let known: Vec<&str> = DAMAGED.iter().map(|(id, _)| *id).chain(UNDAMAGED.iter().copied()).collect();
    for builtin in FENCING_SCENARIOS {
        assert!(known.contains(&builtin.id), "{} has no expectation", builtin.id);
        let scenario = builtin.scenario();
        let starts_fenced = !matches!(scenario.store.fencing, FencingMode::Off);
        let can_be_fenced = starts_fenced || scenario.with_correct_fencing().store.fencing == FencingMode::On;
        assert!(can_be_fenced, "{}: must start with fencing off, so that the damage is visible", builtin.id);
        assert!(ELECTION_SCENARIOS.iter().all(|other| other.id != builtin.id));
    }
    assert_eq!(known.len(), FENCING_SCENARIOS.len());
    for protocol in ["raft", "paxos", "zab", "bully", "zookeeper", "lease", "appointed"] {
        let paused = FENCING_SCENARIOS.iter().filter(|builtin| builtin.id.contains("paused"));
        let is_covered = paused.map(BuiltinScenario::scenario).any(|scenario| scenario.algorithm.id() == protocol);
        assert!(is_covered, "{protocol}");
    }
}

#[test]
fn paused_leaders_late_write_is_rejected_after_a_higher_token() {
    for id in ["raft-paused-leader", "paxos-paused-leader", "zab-paused-leader", "appointed-paused-leader"] {
        let sim = play(&builtin_scenario(id).with_correct_fencing());
        let refused: Vec<LedgerEntry> =
            ledger(sim.as_ref()).into_iter().filter(|row| row.outcome == WriteOutcome::Rejected).collect();
        let [row] = refused.as_slice() else { panic!("{id}: expected one rejection, got {refused:?}") };
        assert!(row.token < row.newer_token, "{id}");
        let stale_time = sim.facts().stale_time_of(row.writer);
        assert!(stale_time > 0, "{id}: the stale leader should overlap with its successor");
    }
}

/// A successor that has already stepped down no longer makes the old leader stale.
#[test]
fn stale_leader_time_grows_only_while_a_successor_leads() {
    let mut sim = play(&builtin_scenario("bully-one-way-cut"));
    while sim.facts().has_rival_claims() {
        sim.step();
    }
    let longest = |sim: &dyn Simulation| sim.facts().stale_times().map(|(_, time)| time).max();
    let before = longest(sim.as_ref());
    assert!(before > Some(0) && before <= Some(sim.facts().time_with_rival_claims()), "{before:?}");
    sim.run_until(sim.now() + 5 * SECOND);
    assert_eq!(longest(sim.as_ref()), before, "there has been only one leader since");
}

#[test]
fn auto_fencing_without_tokens_rejects_nothing() {
    for id in ["bully-two-coordinators", "bully-paused-coordinator", "lease-paused-scheduler", "lease-slow-clock"] {
        let mut fenced = builtin_scenario(id);
        let unfenced = damage_of(&fenced);
        fenced.store.fencing = FencingMode::Auto;
        assert_eq!(damage_of(&fenced), unfenced, "{id}: there are no tokens to compare");
    }
}

#[test]
fn store_issued_tokens_prevent_damage() {
    for id in ["bully-store-grants", "lease-store-grants"] {
        let sim = play(&builtin_scenario(id));
        let store = sim.store();
        assert_eq!(preventable_damage(store.stats), 0, "{id}");
        assert!(store.stats.rejected > 0, "{id}");
    }
    // The two sides of the partition take turns: the one that last requested a token can write.
    let sim = play(&builtin_scenario("bully-store-grants"));
    let writers: std::collections::BTreeSet<ProcessId> =
        ledger(sim.as_ref()).iter().filter(|row| row.outcome == WriteOutcome::Accepted).map(|row| row.writer).collect();
    assert_eq!(writers.len(), 2);
}

// Limits of fencing (F-4, F-5).

#[test]
fn read_then_write_race_loses_an_update_despite_fencing() {
    for protocol in ["raft", "paxos", "zab", "recipe", "appointed"] {
        let raced = builtin_scenario(&format!("{protocol}-read-then-write"));
        assert_eq!((raced.store.fencing, raced.workload.raise_fence), (FencingMode::Auto, false));
        let raced_damage = damage_of(&raced);
        assert_eq!((raced_damage.lost_updates, raced_damage.rejected), (1, 0), "an update is lost, {protocol}");
        let raised = damage_of(&raced.with_correct_fencing());
        assert_eq!((raised.lost_updates, raised.rejected), (0, 1), "F-4, {protocol}");
    }
}

#[test]
fn late_write_is_accepted_harmlessly_before_a_newer_token_arrives() {
    let sim = play(&builtin_scenario("raft-late-but-legal"));
    let damage = sim.store().stats;
    assert_eq!((preventable_damage(damage), damage.rejected), (0, 0), "late, but legal");
    let rows = ledger(sim.as_ref());
    let late = rows.iter().find(|row| row.newer_token.is_some()).expect("the late write records the newer token");
    assert_eq!((late.outcome, late.token), (WriteOutcome::Accepted, Some(FencingToken::new(1))));
    let next = rows.iter().find(|row| row.token > late.token).expect("the new leader writes");
    assert!(next.at > late.at && next.number == late.number + 1, "the new leader builds on the late write");
}

#[test]
fn incorrect_stores_violate_the_store_invariant() {
    for id in ["raft-store-forgets", "raft-store-checks-first"] {
        let sim = play(&builtin_scenario(id));
        let violated = sim.invariants().iter().find(|status| matches!(status.verdict, Verdict::Violated(_)));
        assert_eq!(violated.map(|status| status.invariant.id), Some("store_tokens_never_go_back"), "{id}");
    }
}

#[test]
fn strict_store_rejects_the_current_leader() {
    let strict = damage_of(&builtin_scenario("raft-store-too-strict"));
    assert!(strict.rejected > 0 && strict.accepted == 0, "`strict`: {strict:?}");
    assert!(damage_of(&builtin_scenario("raft-store-too-strict").with_correct_fencing()).rejected == 0);
}

#[test]
fn clock_based_token_locks_out_the_current_leader() {
    let sim = play(&builtin_scenario("raft-clock-token"));
    let (n1_tenures, deposed): (Vec<Tenure>, Vec<Tenure>) =
        sim.facts().tenures().iter().copied().partition(|tenure| tenure.process == ProcessId::Node(1));
    let is_short = |duration: Micros| duration < 500 * MILLISECOND;
    assert!(!deposed.is_empty());
    assert!(deposed.iter().all(|tenure| tenure.until.is_some_and(|at| is_short(at - tenure.from))));
    let late = sim.store().ledger.iter().find(|row| row.at > deposed[0].from).expect("a write");
    assert_eq!(late.writer, ProcessId::Node(1));
    assert_eq!(late.outcome, WriteOutcome::Accepted, "`clock_token`: the older holder looks newer");
    assert!(n1_tenures.len() > 1);
    let fixed = play(&builtin_scenario("raft-clock-token").with_correct_fencing());
    let is_rejected = |row: &LedgerEntry| row.writer == ProcessId::Node(1) && row.outcome == WriteOutcome::Rejected;
    assert!(fixed.store().ledger.iter().any(is_rejected), "with the term as the token, the write is rejected");
}

#[test]
fn leader_steps_down_as_soon_as_it_sees_a_higher_term() {
    let sim = play(&builtin_scenario("raft-one-way-cut"));
    assert_eq!(preventable_damage(sim.store().stats), 0);
    assert_eq!(sim.facts().time_with_rival_claims(), 0, "the leader steps down before its successor is elected");
    assert!(sim.facts().tenures().len() > 1);
    let paxos = play(&builtin_scenario("paxos-one-way-cut"));
    assert_eq!(preventable_damage(paxos.store().stats), 0);
    assert!(paxos.facts().tenures().len() > 1 && paxos.facts().time_with_rival_claims() < 100 * MILLISECOND);
    let zab = play(&builtin_scenario("zab-one-way-cut")).facts().time_with_rival_claims();
    assert!(zab > SECOND && zab < 2 * SECOND, "{zab}: the overlap lasts until the leader's next full tick");
    assert!(
        play(&builtin_scenario("bully-one-way-cut")).facts().time_with_rival_claims() > SECOND,
        "Bully has no terms"
    );
}

#[test]
fn stale_leader_time_is_measured_exactly() {
    let sim = play(&builtin_scenario("recipe-zombie"));
    let facts = sim.facts();
    let [first, second, ..] = facts.tenures() else { panic!("two leaders") };
    let until = first.until.expect("the old leader stepped down");
    assert_eq!(facts.stale_time_of(first.process), until - second.from);
    assert_eq!(facts.stale_time_of(first.process), facts.time_with_rival_claims());
    let stale = |row: &&LedgerEntry| row.writer == first.process && row.outcome == WriteOutcome::Stale;
    let rows = ledger(sim.as_ref());
    assert!(rows.iter().filter(stale).all(|row| row.at > second.from), "no damage before the window opens");
}

#[test]
fn zab_minority_leader_overlaps_for_at_most_a_tick() {
    let long = play(&builtin_scenario("zab-minority-writes"));
    let overlap = long.facts().time_with_rival_claims();
    assert!(overlap > SECOND && overlap < 2 * SECOND, "{overlap}: the overlap lasts until the leader's next full tick");
    let mut short = builtin_scenario("zab-minority-writes");
    short.preset = "zookeeper_fast";
    let short = play(&short);
    assert_eq!(short.facts().time_with_rival_claims(), 0);
    assert!(short.facts().tenures().len() > 1, "the majority still elects a leader");
    assert_eq!(preventable_damage(short.store().stats), 0);
}

/// The rule id and the text of each event in a built-in scenario.
fn event_texts(id: &str, fencing: FencingMode) -> Vec<(Option<String>, String)> {
    let mut scenario = builtin_scenario(id);
    scenario.store.fencing = fencing;
    let sim = play(&scenario);
    let words = Words::for_algorithm(scenario.algorithm.id());
    let describe =
        |event: &Event| (event.rule.map(|rule| rule.to_string()), describe_event(&words, sim.as_ref(), event).text);
    sim.history().events().map(describe).collect()
}

#[test]
fn paxos_token_is_shown_as_the_full_ballot() {
    let lines = event_texts("paxos-paused-leader", FencingMode::On);
    let has = |part: &str| lines.iter().any(|(_, line)| line.contains(part));
    assert!(has("The store receives a write from N4 with token 1·N4."), "the first leader's write");
    assert!(has("The store has already seen token 2·N5, so it rejects N4's request."));
    let is_first_write = |line: &str| line.starts_with("The store receives a write") && line.ends_with("with token 1.");
    assert!(event_texts("raft-paused-leader", FencingMode::On).iter().any(|(_, line)| is_first_write(line)));
}

#[test]
fn store_messages_include_both_parts_of_a_ballot() {
    let scenario = builtin_scenario("paxos-paused-leader");
    let sim = play(&scenario);
    let to_json = |event: &Event| to_json_line(&EventLine::new(event, sim.as_ref(), scenario.algorithm));
    let lines: Vec<String> = sim.history().events().map(to_json).collect();
    for kind in ["store_read", "raise_fence", "store_write"] {
        let line = lines.iter().find(|line| line.contains(kind)).unwrap_or_else(|| panic!("no {kind}"));
        assert!(line.contains(r#""by":4"#), "{line}");
    }
}

#[test]
fn fencing_rule_is_cited_only_when_tokens_are_compared() {
    let cites_rule = |id, fencing| event_texts(id, fencing).iter().any(|(rule, _)| rule.as_deref() == Some("F-1"));
    assert!(cites_rule("raft-paused-leader", FencingMode::On));
    assert!(!cites_rule("raft-paused-leader", FencingMode::Off), "fencing is off");
    assert!(!cites_rule("lease-paused-scheduler", FencingMode::Auto), "there is no token");
}

#[test]
fn late_write_count_survives_ledger_eviction() {
    let mut scenario = builtin_scenario("raft-paused-leader");
    scenario.store.fencing = FencingMode::Off;
    let mut sim = play(&scenario);
    let late = sim.store().stats.stale;
    assert!(late > 0);
    sim.run_until(200 * SECOND);
    let rows = ledger(sim.as_ref());
    assert!(rows.iter().all(|row| row.outcome == WriteOutcome::Accepted), "the late writes were evicted");
    assert_eq!(sim.store().stats.stale, late);
}
