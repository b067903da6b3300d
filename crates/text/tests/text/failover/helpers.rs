//! Plays scenario files, and checks the accounts of their failovers.

use conclave_engine::accounts::failover::PhaseKind;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::facts::Standing;
use conclave_engine::sim::{Micros, SECOND, Simulation};
use conclave_test_support::scenario_run::open_document;
use conclave_text::Words;
use conclave_text::failover::{Account, Row, tell};
use conclave_text::headline::headline;

pub const CLUSTERS: [&str; 10] = [
    "raft",
    "raft, settings: {preset: etcd}",
    "paxos",
    "zab",
    "bully",
    "ring",
    "zookeeper",
    "lease",
    "kafka",
    "lease, settings: {preset: patroni}",
];

/// `cluster` is the algorithm, and then any other fields. The script's entries are separated by semicolons.
pub fn play(cluster: &str, script: &str, seconds: u64) -> Player {
    let entries: Vec<_> = script.split_terminator(';').map(|entry| format!("{{{entry}}}")).collect();
    let mut player = open_document(&format!("---\n{{algorithm: {cluster}, script: [{}]}}", entries.join(", ")));
    player.advance(seconds * SECOND);
    player
}

pub fn words(player: &Player) -> Words {
    Words::for_scenario(&player.recording().scenario)
}

pub fn step_until(player: &mut Player, condition: impl Fn(&dyn Simulation) -> bool) {
    player.advance_until(600 * SECOND, &condition);
    assert!(condition(player.sim()), "timed out");
}

pub fn latest(player: &Player) -> Account {
    tell(&words(player), player.sim(), player.sim().accounts().latest_failover().unwrap())
}

/// The rows as Details has them.
pub fn full_text(account: &Account) -> String {
    account.rows.iter().map(Row::with_details).collect::<Vec<_>>().join("\n")
}

/// Checks that the rows of the latest failover have these parts, in order.
#[track_caller]
pub fn assert_tells(player: &Player, parts: &[&str]) {
    assert_well_formed(player);
    assert_in_order(&full_text(&latest(player)), parts);
}

#[track_caller]
pub fn assert_in_order(text: &str, parts: &[&str]) {
    let mut rest = text;
    for part in parts {
        let Some((_, after)) = rest.split_once(part) else { panic!("no \"{part}\" in its place in:\n{text}") };
        rest = after;
    }
}

/// Checks what holds at every moment: the story is short and agrees with the standings, and the phases add up.
#[track_caller]
pub fn assert_well_formed(player: &Player) {
    let sim = player.sim();
    let facts = sim.facts();
    let failover = sim.accounts().latest_failover().unwrap();
    let account = tell(&words(player), sim, failover);
    let context = || {
        format!(
            "{} at {}:\n{}\n{:?}",
            player.recording().scenario.algorithm.id(),
            sim.now(),
            full_text(&account),
            player.recording().actions
        )
    };
    assert!(account.rows.len() <= 6, "{}", context());
    for row in &account.rows {
        assert!(!row.text.contains(". ") && !row.title.contains(". "), "{}", context());
        assert!(row.title.split(' ').count() <= 20 && row.text.split(' ').count() <= 45, "{}", context());
        assert!(!row.in_full().contains("failover-") && !row.in_full().contains("  "), "{}", context());
    }
    let title = headline(&words(player), sim).title;
    for node in sim.nodes().filter(|node| node.standing() != Standing::Leader) {
        assert!(!title.starts_with(&format!("{} is the ", node.id())), "{title}, {}", context());
    }

    let phases = sim.accounts().phases_from(failover, failover.began.at);
    let length = |is_counted: fn(PhaseKind) -> bool| -> Micros {
        phases.iter().filter(|phase| is_counted(phase.kind)).map(|phase| phase.until - phase.from).sum()
    };
    assert!(phases.windows(2).all(|pair| pair[0].until == pair[1].from), "{phases:?}");
    let whole: Micros = sim.accounts().phases(failover).iter().map(|phase| phase.until - phase.from).sum();
    assert_eq!(whole, failover.period().length(sim.now()), "{}", context());
    let outage = sim.accounts().cost(failover).outage;
    let without_work = length(|kind| kind != PhaseKind::StillLeading);
    if sim.has_service() && sim.replicates_writes() {
        // The phases also count a leader that can't commit.
        assert!(without_work >= outage, "{phases:?}, {}", context());
    } else if outage > 0 || sim.has_node_quorums() {
        assert_eq!(without_work, outage, "{phases:?}, {}", context());
    }
    let accounted: Micros =
        sim.accounts().failovers().iter().map(|failover| sim.accounts().cost(failover).outage).sum();
    assert_eq!(accounted, facts.outage_periods().total_between(0, sim.now()), "{}", context());
}
