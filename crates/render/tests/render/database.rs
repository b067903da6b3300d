//! Patroni is drawn as a database, with or without an app.

use conclave_engine::sim::{ProcessId, SECOND};
use conclave_render::picture::{Boxes, Mark, Picture, StageOptions, StageState, labels_in};
use conclave_test_support::scenario_run::{n, open_document};

fn picture(app: &str, seconds: u64) -> Picture {
    let mut player = open_document(&format!(
        "algorithm: lease\nnodes: 3\nsettings: {{ preset: patroni }}\nnetwork: {{ latency: 1ms }}\napp: {app}\n\
         script: [{{ at: 11s, partition: [[], [1]] }}, {{ at: 17s, crash: 1 }}]"
    ));
    player.advance(seconds * SECOND);
    Picture::new(
        StageState::from_sim(player.sim()),
        &StageOptions { boxes: Boxes::ALL, ..StageOptions::sized(875.0, 600.0) },
    )
}

fn replication_arrows(picture: &Picture) -> Vec<(ProcessId, ProcessId)> {
    let arrows =
        picture.links.iter().filter(|link| link.model.b.is_node() && matches!(link.marks[..], [Mark::Colored(..)]));
    arrows.map(|link| (link.model.a, link.model.b)).collect()
}

fn alarms(picture: &Picture) -> Vec<(ProcessId, &str)> {
    let labels = picture
        .nodes
        .iter()
        .flat_map(|node| labels_in(&node.note).into_iter().map(|label| (node.place.process, label)));
    labels.filter(|(_, label)| label.class == "st-bad").map(|(node, label)| (node, label.text.as_str())).collect()
}

#[test]
fn arrows_follow_replication_and_lost_writes_stay_on_their_node() {
    for (app, alarm) in [("false", "has lost writes"), ("{ pace: 2s }", "has 3 lost writes")] {
        let healthy = picture(app, 9);
        assert_eq!(replication_arrows(&healthy), [(n(1), n(2)), (n(1), n(3))]);
        assert_eq!(alarms(&healthy), []);
        let failed_over = picture(app, 55);
        assert_eq!(replication_arrows(&failed_over), [(n(2), n(3))]);
        assert_eq!(alarms(&failed_over), [(n(1), alarm)]);
    }
}

#[test]
fn the_parts_of_an_outage_add_up() {
    let picture = picture("{ pace: 2s, retries: 0 }", 55);
    let texts: Vec<&str> = labels_in(&picture.store).iter().map(|label| label.text.as_str()).collect();
    assert!(texts.contains(&"outage: 32 s"), "{texts:?}");
    assert!(texts.contains(&"25 s without a primary + 6 s for health checks + 1 s for the next attempt"), "{texts:?}");
}
