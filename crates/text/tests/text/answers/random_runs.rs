//! Checks the accounts of random runs against the events, the logs and probe writes, none of which they share code with.

use super::helpers::{CLUSTERS, assert_short, story};
use crate::failover::helpers::{play, words};
use conclave_engine::accounts::Entry;
use conclave_engine::accounts::actions::{Basis, Effect};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::Pcg;
use conclave_engine::sim::{
    EventKind, Fault, ProcessId, RequestOutcome, ResumeOrder, Role, ShortText, Simulation, Target,
};
use conclave_test_support::sweep;
use conclave_text::answers::earlier_accounts;

fn random_action(rng: &mut Pcg, sim: &dyn Simulation) -> Fault {
    let mut pick = || Target::Process(ProcessId::Node(1 + rng.between(0, u64::from(sim.topology().nodes) - 1) as u8));
    let (node, peer) = (pick(), pick());
    let value = ShortText::new(&format!("x={}", sim.clients().count() + 1)).unwrap();
    match rng.between(0, 11) {
        0 => Fault::Crash(node),
        1 => Fault::Restart(sim.nodes().find(|it| it.is_down()).map_or(node, |it| Target::Process(it.id()))),
        2 => Fault::Pause(node),
        3 => Fault::Resume(
            sim.nodes().find(|it| it.is_paused()).map_or(node, |it| Target::Process(it.id())),
            ResumeOrder::Random,
        ),
        4 => Fault::Isolate(node),
        5 => Fault::CutLink { from: node, to: peer, both: true },
        6 | 7 => Fault::Heal,
        8 => Fault::Write(value, node),
        9 => Fault::Write(value, Target::OldLeader),
        _ => Fault::Write(value, Target::Leader),
    }
}

/// Each write's holders are the nodes whose logs have its value.
fn check_copies(sim: &dyn Simulation) {
    for trail in sim.accounts().writes().filter(|_| sim.replication().is_none()) {
        let holds = |id| sim.node(id).log().is_some_and(|log| log.entries().any(|it| it.value == Some(trail.value)));
        assert_eq!(trail.holders(), sim.nodes_where(|node| holds(node.id())), "{} at {}", trail.value, sim.now());
    }
}

/// Whether a write is confirmed after `count` more of the leader's connected followers have crashed.
fn survives(player: &Player, leader: ProcessId, count: usize) -> bool {
    let mut copy = Player::new(player.recording().clone()).unwrap();
    copy.seek(player.now());
    let followers = copy.sim().node(leader).connected_nodes() - leader.into();
    for node in followers.nodes().take(count) {
        copy.apply_action(Fault::Crash(Target::Process(node)));
    }
    copy.apply_action(Fault::Write(ShortText::new("probe").unwrap(), Target::Process(leader)));
    let probe = copy.sim().clients().count();
    copy.advance(copy.sim().failover_rules().timeout);
    matches!(copy.sim().clients().request(probe).unwrap().outcome, RequestOutcome::Written { .. })
}

/// If the story says that the leader carries on, no node has won since the action. Returns whether it probed the margin.
fn check_survival(player: &Player) -> bool {
    let sim = player.sim();
    let Some(Entry::Action(account)) = sim.accounts().entries().pop() else { return false };
    if !matches!(account.effect, Effect::Survived(_)) || !story(player).contains(" carries on") {
        return false;
    }
    let context = format!("{}\n{:?}", story(player), player.recording());
    let leader = account.situation.leader.unwrap();
    let mut later = sim.history().events().filter(|event| event.id > account.began.event);
    let is_win = |kind| matches!(kind, EventKind::RoleChanged(state) if state.role == Role::Leader);
    assert!(sim.node(leader).is_leader() && !later.any(|it| is_win(it.kind) && it.process != leader), "{context}");
    let Basis::Majority { has, needs, .. } = account.situation.basis else { return false };
    assert!(survives(player, leader, has - needs) && !survives(player, leader, has - needs + 1), "{context}");
    true
}

#[test]
fn answers_agree_with_the_logs_the_events_and_probe_writes() {
    let mut probes = 0;
    for cluster in CLUSTERS {
        for seed in 0..sweep::size(8, 150) {
            let mut player = play(&format!("{cluster}, seed: {seed}"), "", 0);
            let timeout = player.sim().failover_rules().timeout;
            let mut rng = Pcg::new(seed, 7);
            player.advance(8 * timeout);
            for _ in 0..10 {
                player.apply_action(random_action(&mut rng, player.sim()));
                for pause in [rng.between(0, timeout / 4), rng.between(0, 1) * 5 * timeout] {
                    player.advance(pause);
                    assert_short(&player);
                    check_copies(player.sim());
                }
                probes += usize::from(check_survival(&player));
            }
            for folded in earlier_accounts(&words(&player), player.sim(), 50).accounts {
                assert!(folded.action.len() > 1 && !folded.result.contains("answer-"), "{folded:?}");
            }
        }
    }
    assert!(probes > 20, "only {probes} margins were probed");
}
