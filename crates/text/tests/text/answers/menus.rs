//! Tries every action that a menu or a script offers, on every algorithm.

use super::helpers::{CLUSTERS, advance_timeouts, aim, assert_short, earlier, menu_actions, story};
use crate::failover::helpers::{play, words};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Fault, ProcessId, ResumeOrder, SECOND, Target};
use conclave_text::describe_refusal;

/// Everything on screen that tells what the user did.
fn screen(player: &Player) -> String {
    format!("{}\n{}", earlier(player).join("\n"), story(player))
}

fn try_action(cluster: &str, template: &Fault, is_on_leader: bool) {
    let mut player = play(cluster, "", 0);
    advance_timeouts(&mut player, 8);
    let leader = player.sim().leader().unwrap_or(ProcessId::Node(1));
    let others: Vec<ProcessId> = player.sim().topology().nodes().filter(|&node| node != leader).collect();
    let (fault, action) = aim(template, if is_on_leader { leader } else { others[0] }, others[1]);
    if let Some(fault) = fault {
        player.apply_action(fault);
        advance_timeouts(&mut player, 4);
    }
    let before = story(&player);
    let context = format!("{action:?} in {cluster}");
    if let Some(reason) = player.apply_action(action).rejection {
        let refusal = describe_refusal(&words(&player), player.sim(), None, reason);
        assert!(words(&player).find(&format!("reason.{}", reason.0)).is_some(), "{refusal}: {context}");
        return;
    }
    let index = player.sim().history().actions.len() - 1;
    for timeouts in [0, 1, 5] {
        advance_timeouts(&mut player, timeouts);
        assert_short(&player);
        let entries = player.sim().accounts().entries();
        let during = player.sim().accounts().failovers().iter().map(|it| player.sim().accounts().faults_during(it));
        let mut named = entries.iter().map(|entry| entry.actions()).chain(during);
        let names_action = named.any(|faults| faults.all().iter().any(|it| it.index == index));
        assert!(names_action, "{context} has no account:\n{}", screen(&player));
        assert!(
            story(&player) != before && screen(&player).contains("You "),
            "{context} is ignored:\n{}",
            screen(&player)
        );
    }
    assert!(!story(&player).contains("Too early to tell"), "{context} is never settled:\n{}", screen(&player));
}

#[test]
fn the_story_answers_every_action_on_every_algorithm() {
    for cluster in CLUSTERS {
        for template in menu_actions() {
            try_action(cluster, &template, true);
            try_action(cluster, &template, false);
        }
    }
}

#[test]
fn a_script_gets_the_same_account_as_the_user() {
    let scripted = play("raft", "at: 2s, pause: 3; at: 3s, resume: 3, order: inbox_first", 4);
    let mut player = play("raft", "", 2);
    let node = Target::Process(ProcessId::Node(3));
    for action in [Fault::Pause(node), Fault::Resume(node, ResumeOrder::InboxFirst)] {
        player.apply_action(action);
        player.advance(SECOND);
    }
    assert!(story(&player).contains("You resumed N3"));
    assert_eq!(screen(&player), screen(&scripted).replace("The scenario", "You"));
}
