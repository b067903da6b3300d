//! A figure is the stage alone, and draws only what its layers explain.

use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::sim::MILLISECOND;
use conclave_formats::document::parse_scenario;
use conclave_formats::replay::{player_at, replay_until};
use conclave_render::Theme;
use conclave_render::export::{
    BUNDLED_STYLESHEETS, ExportContext, ImageSize, export_figure_still, export_snapshot, frame_size,
};
use conclave_render::figure::FigureStage;
use conclave_render::model::truncate_start;
use conclave_render::story::Story;

fn parse(fields: &str) -> Recording {
    parse_scenario(&format!("{{ {fields} }}")).expect("a valid scenario")
}

fn context(recording: &Recording, image_size: ImageSize) -> ExportContext<'static> {
    ExportContext { image_size, ..ExportContext::new(recording, "", BUNDLED_STYLESHEETS, Theme::Light) }
}

fn snapshot(fields: &str, at_ms: u64, image_size: ImageSize) -> String {
    let recording = parse(fields);
    let player = replay_until(&recording, SeekTarget::At(at_ms * MILLISECOND)).expect("a short run");
    export_snapshot(player.sim(), &context(&recording, image_size))
}

/// The lines of text that an image shows, separated by spaces.
fn visible_text(svg: &str) -> String {
    let lines = svg.split("<text ").skip(1).filter_map(|element| element.split_once('>')?.1.split('<').next());
    lines.collect::<Vec<_>>().join(" ")
}

#[test]
fn the_height_follows_the_content() {
    let height = |fields: &str| FigureStage::new(&parse(fields).scenario).height();
    let pair = height("algorithm: raft, nodes: 2, figure: {}");
    // The player adds 44 px for its button and 20 px for each line of the caption.
    assert!(pair + 44.0 + 2.0 * 20.0 < 220.0, "{pair}");
    assert_eq!(height("algorithm: lease, nodes: 2, work: { job: database }, figure: { show: [roles] }"), pair);
    assert!(height("algorithm: raft, nodes: 2, work: { job: database }, figure: {}") > pair);
    assert!(height("algorithm: raft, nodes: 5, figure: {}") > height("algorithm: raft, nodes: 3, figure: {}"));
}

#[test]
fn words_appear_only_with_the_layer_that_explains_them() {
    let text = |layers: &str| {
        let run = "algorithm: raft, nodes: 3, work: { job: database }, script: [{ at: 1s, isolate: leader }]";
        visible_text(&snapshot(&format!("{run}, figure: {{ show: [{layers}] }}"), 2_000, ImageSize::Desktop))
    };
    let plain = text("roles");
    for (layers, word) in
        [("votes", "Majority"), ("votes", "quorum"), ("terms", "term"), ("store", "seat"), ("store, tokens", "token")]
    {
        assert!(text(&format!("roles, {layers}")).contains(word) && !plain.contains(word), "{word}: {plain}");
    }
    assert!(plain.contains("Leader") && !plain.contains("Conclave"), "{plain}");
}

#[test]
fn a_slow_link_is_wavy_and_has_no_gaps() {
    let image = |fault: &str| {
        let fields =
            format!("algorithm: bully, nodes: 2, script: [{{ at: 1s, {fault} }}], figure: {{ show: [roles] }}");
        snapshot(&fields, 1_100, ImageSize::Desktop)
    };
    let slow = image("link: { from: 1, to: 2, latency: 900ms }");
    let path =
        slow.split("st-link st-slow\" d=\"").nth(1).and_then(|rest| rest.split('"').next()).expect("a slow link");
    assert!(path.matches('Q').count() > 5 && path.matches('M').count() == 1, "{path}");
    assert!(!slow.contains("dasharray") && !slow.contains("st-break"));
    assert!(image("cut: { from: 1, to: 2 }").contains("st-break"));
}

#[test]
fn a_name_that_does_not_fit_in_its_node_is_spelled_out() {
    let fields = "algorithm: raft, nodes: [the-first-scheduler, b], figure: {}";
    for size in [ImageSize::Desktop, ImageSize::Phone] {
        assert!(visible_text(&snapshot(fields, 1_000, size)).contains("the-first-scheduler"), "{size:?}");
    }
}

#[test]
fn a_long_caption_is_shown_in_full_and_stays_text() {
    let caption = "A <b>long</b> caption & more words. ".repeat(7);
    let escaped = caption.trim().replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    for figure in ["", ", figure: {}"] {
        for size in [ImageSize::Desktop, ImageSize::Phone] {
            let fields = format!("algorithm: raft, nodes: 3, script: [{{ at: 1s, caption: '{caption}' }}]{figure}");
            let text = visible_text(&snapshot(&fields, 1_000, size));
            assert!(text.contains(&escaped) && !text.contains("is the leader"), "{text}");
        }
    }
}

#[test]
fn the_still_for_a_page_has_neither_caption_nor_background() {
    let recording = parse("algorithm: raft, nodes: 2, script: [{ at: 0s, caption: Hello }], figure: {}");
    let (stage, context) = (FigureStage::new(&recording.scenario), context(&recording, ImageSize::Phone));
    let player = replay_until(&recording, SeekTarget::At(1_000 * MILLISECOND)).expect("a short run");
    let still = export_figure_still(player.sim(), &context, stage);
    assert!(still.contains(&format!("viewBox=\"0 0 340 {}\"", stage.height())), "{still}");
    assert!(!visible_text(&still).contains("Hello") && !still.contains("class=\"ground\""), "{still}");
    assert!(frame_size(&context).1 > stage.height());
}

const REGIONS: &str = "algorithm: raft, first_leader: 1, settings: { preset: etcd }, network: { latency: 1ms }, figure: {},
    regions: { us-east-1: [1, 2], west: [3, 4], eu: [5] },
    links: [{ from: us-east-1, to: west, latency: 35ms }, { from: us-east-1, to: eu, latency: 35ms }, { from: west, to: eu, latency: 35ms }],
    script: [{ at: 4s, crash: us-east-1 }, { at: 8s, request: k=1 }, { at: 10s, restart: us-east-1, caption: Back }]";

#[test]
fn a_figure_ends_after_its_logs_have_caught_up() {
    let restart = |algorithm| {
        let script =
            "[{ at: 2s, crash: follower }, { at: 5s, request: k=1 }, { at: 6s, restart: follower, caption: Back }]";
        format!("algorithm: {algorithm}, nodes: 3, script: {script}, figure: {{}}")
    };
    for fields in ["raft", "paxos", "zab", "kafka"].map(restart).into_iter().chain([REGIONS.to_owned()]) {
        let recording = parse(&fields);
        let player =
            player_at(&recording, Story::plan(&recording, None, None).expect("a story").span().to).expect("a run");
        for node in player.sim().topology().nodes() {
            let log = Vec::from_iter(player.sim().node(node).log().expect("a log").entries());
            assert!(log.iter().any(|entry| entry.value.is_some() && entry.is_committed), "{node} in {fields}");
        }
    }
}

#[test]
fn short_logs_show_their_values_and_a_lost_write() {
    let unclean = "algorithm: kafka, nodes: 2, settings: { unclean: true, min_insync: 1 }, figure: {}, script: [
        { at: 1s, request: order-41 }, { at: 2s, isolate: 2 }, { at: 6s, request: order-42 }, { at: 7s, crash: 1 },
        { at: 10s, rejoin: 2 }, { at: 15s, restart: 1 }]";
    let [crashed, lost, truncated] = [8_000, 14_000, 20_000].map(|ms| snapshot(unclean, ms, ImageSize::Phone));
    let count = |svg: &str, class: &str| svg.matches(&format!("<rect class=\"{class}\"")).count();
    assert_eq!(["order-41", "order-42"].map(|value| visible_text(&crashed).matches(value).count()), [2, 1]);
    assert_eq!((count(&crashed, "st-pending"), count(&crashed, "st-damaged")), (0, 0));
    assert_eq!(count(&lost, "st-damaged"), 2, "the entry and the banner");
    assert!(visible_text(&truncated).contains("Acknowledged, then lost: order-42"));
}

#[test]
fn without_votes_neither_a_node_nor_its_log_is_a_candidate() {
    let text = |layers: &str| {
        let run = "algorithm: raft, nodes: 3, script: [{ at: 1s, isolate: follower }]";
        visible_text(&snapshot(&format!("{run}, figure: {{ show: [{layers}] }}"), 2_000, ImageSize::Desktop))
    };
    assert!(text("roles, log, votes").contains("candidate in term") && !text("roles, log").contains("andidate"));
}

#[test]
fn a_phone_keeps_a_regions_status_and_the_start_of_words() {
    assert!(visible_text(&snapshot(REGIONS, 5_000, ImageSize::Phone)).contains("us-east-1 is down"));
    assert_eq!(truncate_start("الخادم الأول", 9), "\u{200f}…الأول");
}
