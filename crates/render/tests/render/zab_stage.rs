//! During a Zab election, the stage shows who votes for whom and why the best candidate is ahead.

use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{DisplayValue, Fault, Initiator, SECOND, Simulation, Target};
use conclave_render::stage::layout::{Layout, StageConfig};
use conclave_render::stage::motion::collect_visible_messages;
use conclave_render::stage::scene::Scene;
use conclave_render::stage::{MessageSprite, render_node_body};

/// Crashes the first leader and calls `check` after every step until the next one takes over.
fn watch_failover(nodes: u8, mut check: impl FnMut(&dyn Simulation)) {
    let scenario = Scenario { nodes, ..Scenario::new(Algorithm::by_id("zab").expect("a known algorithm")) };
    let mut sim = scenario.open().expect("a valid scenario");
    sim.run_until(2 * SECOND);
    sim.inject(Initiator::User, &Fault::Crash(Target::Leader));
    while sim.kernel().resolve(Target::Leader).is_none() {
        check(sim.as_ref());
        sim.step();
    }
}

fn layouts(nodes: u8) -> [Layout; 2] {
    let config = |(width, height)| StageConfig { width, height, nodes, headline: true, ..StageConfig::default() };
    [(1_280.0, 588.0), (375.0, 300.0)].map(|size| Layout::new(config(size)))
}

#[test]
fn each_looking_server_shows_its_vote_and_the_ranking_names_the_winner() {
    for nodes in [3, 5, 7, 9] {
        let (layouts, mut ranked) = (layouts(nodes), 0);
        watch_failover(nodes, |sim| {
            let scene = Scene::from_sim(sim);
            for (slot, node) in scene.nodes.iter().enumerate().filter(|(_, node)| node.role_state.label_id == "looking")
            {
                let rows = sim.inspect(node.process.expect("a node")).rows;
                let vote = rows.iter().find(|row| row.id == "vote").map(|row| &row.value);
                let Some(DisplayValue::Process(vote)) = vote else { panic!("a looking server has a vote") };
                let [desktop, phone] = [0, 1].map(|index| render_node_body(node, &layouts[index].spots[slot]));
                assert!(desktop.contains(&format!(">for {vote}<")) && desktop.contains("(0,0)<"), "{desktop}");
                assert!(phone.split_once("proposes").is_some_and(|(_, slip)| slip.contains(&format!("{vote}<"))));
            }
            if let Some(best) = scene.tallies.as_ref().and_then(|tallies| tallies.ranking.first()) {
                assert_eq!(best.server.number(), nodes - 1);
                ranked += 1;
            }
        });
        assert!(ranked > 0, "{nodes} nodes");
    }
}

#[test]
fn votes_in_flight_name_their_candidate_without_crowding_the_stage() {
    for nodes in [3, 5, 7, 9] {
        let (layouts, mut named) = (layouts(nodes), 0);
        watch_failover(nodes, |sim| {
            let (kinds, mut in_flight) = (sim.message_kinds(), Vec::new());
            collect_visible_messages(sim.kernel(), sim.now(), &mut in_flight);
            let phone = &layouts[1];
            let mut labeled_senders = Vec::new();
            for vote in in_flight.iter().filter(|message| kinds[usize::from(message.kind)].id == "looking_vote") {
                let glyph = MessageSprite::new(vote, &in_flight, phone, &[], kinds).glyph;
                if glyph.contains("<text") {
                    assert!(glyph.contains(&format!(">N{}<", vote.first_field)), "{glyph}");
                    labeled_senders.push((vote.id.from, vote.id.to, vote.first_field));
                    named += 1;
                }
            }
            let agree = |a: &(_, _, u64), b: &(_, _, u64)| a.0 != b.0 || nodes == 3 || a == b;
            assert!(labeled_senders.iter().all(|a| labeled_senders.iter().all(|b| agree(a, b))), "{labeled_senders:?}");
        });
        assert!(named > 0, "{nodes} nodes");
    }
}
