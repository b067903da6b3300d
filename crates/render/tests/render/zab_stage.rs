//! During a Zab election, the stage shows who votes for whom and why the best candidate is ahead.

use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{DisplayValue, Fault, Initiator, SECOND, Simulation, Target};
use conclave_render::model::motion::collect_visible_messages;
use conclave_render::picture::{Boxes, Picture, StageOptions, StageState, labels_in};

/// Crashes the first leader and calls `check` after every step until the next one takes over.
fn watch_failover(nodes: u8, mut check: impl FnMut(&dyn Simulation)) {
    let scenario = Scenario { nodes, ..Scenario::new(Algorithm::by_id("zab").expect("a known algorithm")) };
    let mut sim = scenario.open().expect("a valid scenario");
    sim.run_until(2 * SECOND);
    sim.inject(Initiator::User, &Fault::Crash(Target::Leader));
    while sim.leader().is_none() {
        check(sim.as_ref());
        sim.step();
    }
}

fn picture(sim: &dyn Simulation) -> Picture {
    Picture::new(StageState::from_sim(sim), &StageOptions { boxes: Boxes::ALL, ..StageOptions::sized(760.0, 570.0) })
}

#[test]
fn each_looking_server_shows_its_vote_and_the_ranking_names_the_winner() {
    for nodes in [3, 5, 7, 9] {
        let mut ranked = 0;
        watch_failover(nodes, |sim| {
            let picture = picture(sim);
            for node in &picture.nodes {
                let (process, inspection) = (node.place.process, sim.inspect(node.place.process));
                if inspection.role_state.label_id != "looking" || inspection.proposed_leader.is_none() {
                    continue;
                }
                let vote = inspection.rows.iter().find(|row| row.id == "vote").map(|row| &row.value);
                let Some(DisplayValue::Process(vote)) = vote else { panic!("a looking server has a vote") };
                let expected = if *vote == process { "vote".to_owned() } else { format!("for {vote}") };
                let note = labels_in(&node.note);
                assert!(
                    note.iter().any(|label| label.text.contains(&expected) || label.text.starts_with("has ")),
                    "{process}: {note:?}"
                );
            }
            if let Some(order) = labels_in(&picture.ranking).first() {
                assert!(order.text.starts_with(&format!("Highest rank wins: N{} >", nodes - 1)), "{order:?}");
                ranked += 1;
            }
        });
        assert!(ranked > 0, "{nodes} nodes");
    }
}

#[test]
fn votes_in_flight_name_their_candidate() {
    for nodes in [3, 5, 7, 9] {
        let mut named = 0;
        watch_failover(nodes, |sim| {
            let (picture, kinds, mut in_flight) = (picture(sim), sim.message_kinds(), Vec::new());
            collect_visible_messages(sim, sim.now(), &mut in_flight);
            for vote in in_flight.iter().filter(|message| kinds[usize::from(message.kind)].id == "looking_vote") {
                // Above seven nodes, a busy election shows only one candidate's messages.
                let sprite = picture.sprite(vote);
                assert!(sprite.is_some() || nodes > 7, "{nodes} nodes");
                let glyph = sprite.map(|sprite| sprite.markup(sim.now())).unwrap_or_default();
                if glyph.contains("<text") {
                    assert!(glyph.contains(&format!(">N{}<", vote.fields[0])), "{glyph}");
                    named += 1;
                }
            }
        });
        assert!(named > 0, "{nodes} nodes");
    }
}

#[test]
fn the_ranking_never_leaves_out_the_server_that_has_the_votes() {
    for (fault, expected) in [("pause", Some("Highest rank wins: N4 > N3 > N2 > N1")), ("crash", None)] {
        let scenario = format!("{{algorithm: zab, script: [{{at: 5s, crash: 5}}, {{at: 5100ms, {fault}: 4}}]}}");
        let picture = picture(crate::picture::run(&scenario, 5_150_000).sim.as_ref());
        assert_eq!(labels_in(&picture.nodes[0].note)[0].text, "votes for N4");
        assert_eq!(labels_in(&picture.ranking).first().map(|label| label.text.as_str()), expected);
    }
}

#[test]
fn an_old_leaders_pings_keep_the_color_of_its_epoch() {
    let run = crate::picture::run("{algorithm: zab, script: [{at: 5s, isolate: 5}]}", 8 * SECOND);
    let sim = run.sim.as_ref();
    let picture = picture(sim);
    let mut messages = Vec::new();
    collect_visible_messages(sim, sim.now(), &mut messages);
    messages.retain(|message| message.id.from.number() == 5 && message.term.is_none());
    let sprites: Vec<_> = messages.iter().filter_map(|message| picture.sprite(message)).collect();
    assert!(!sprites.is_empty() && sim.leader().is_some());
    assert!(sprites.iter().all(|sprite| sprite.color.is_some_and(|epoch| epoch.number == 1)));
}
