//! The span, pace and key moment of a story.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{MILLISECOND, Micros, SECOND};
use conclave_formats::RunSource;
use conclave_formats::replay::player_at;
use conclave_render::story::{Pace, Story, key_moment};

const FIGURE: &str = include_str!("../../../../docs/examples/figure.yaml");
const PAUSE_AND_FENCE: &str = "{ algorithm: lease, nodes: 2, settings: { sequencer: true }, work: { job: scheduler }, \
    script: [{ when: at work after 2 writes, pause: leader }, { after: 5s, resume: leader }] }";
const FRAME: Micros = 20 * MILLISECOND;

fn recording(source: &str) -> Recording {
    RunSource::parse(source).expect("a valid run").recordings.remove(0)
}

/// Plays `story` to its end as an embed does, and returns the real time for which `counts` was true.
fn time_while(recording: &Recording, story: &Story, counts: impl Fn(&Player, &Story) -> bool) -> Micros {
    let (mut story, mut total) = (story.clone(), 0);
    let mut player = player_at(recording, story.span().from).expect("a valid run");
    while !story.is_over() {
        let now = player.now();
        player.advance(story.advance(now, FRAME) - now);
        total += if counts(&player, &story) { FRAME } else { 0 };
    }
    assert_eq!(player.now(), story.span().to);
    total
}

#[test]
fn pause_and_fence_takes_under_25_seconds_and_shows_the_stale_write() {
    for (source, sent_ms) in [(PAUSE_AND_FENCE, 5_211), (FIGURE, 5_736)] {
        let run = recording(source);
        let story = Story::plan(&run, None, None).expect("a story");
        let (span, seconds) = (story.span(), story.duration() as f64 / 1e6);
        assert!(
            span.from < 210 * MILLISECOND && span.to > (sent_ms + 24) * MILLISECOND && seconds < 25.0,
            "{span:?} {seconds}"
        );
        let stale_write = sent_ms * MILLISECOND..(sent_ms + 10) * MILLISECOND;
        assert!(time_while(&run, &story, |player, _| stale_write.contains(&player.now())) >= 250 * MILLISECOND);
    }
}

#[test]
fn captions_in_quick_succession_are_each_held() {
    let [first, second] = ["a".repeat(100), "b".repeat(40)];
    let script =
        format!("{{ at: 1s, caption: {first} }}, {{ after: 1us, caption: {second} }}, {{ after: 1ms, caption: c }}");
    let run = recording(&format!("{{ algorithm: raft, script: [{script}], figure: {{}} }}"));
    let story = Story::plan(&run, None, None).expect("a story");
    assert_eq!(story.span().from, SECOND);
    for (caption, milliseconds) in [(first.as_str(), 5_400), (&second, 2_400), ("c", 1_200)] {
        let shown = time_while(&run, &story, |player, story| story.captions().at(player.now()) == Some(caption));
        assert!(shown >= milliseconds * MILLISECOND, "{caption}: {shown}");
    }
}

#[test]
fn heartbeats_move_calmly_however_rare_they_are() {
    for settings in ["algorithm: raft", "algorithm: raft, settings: { preset: etcd }, network: { latency: 1ms }"] {
        let run = recording(&format!("{{ {settings}, nodes: 3, script: [{{ at: 5s, caption: a }}], figure: {{}} }}"));
        let story = Story::plan(&run, None, None).expect("a story");
        assert!(story.frames().iter().all(|frame| frame.pace == Pace::Normal), "{settings}");
        let is_busy = |player: &Player, story: &Story| {
            let in_flight = player.sim().messages_in_flight().next().is_some();
            in_flight && player.now() < story.span().to
        };
        assert!(time_while(&run, &story, is_busy) >= 2 * SECOND, "{settings}");
        assert!(story.span().to - story.span().from < SECOND, "{settings}");
    }
}

#[test]
fn a_figure_ends_on_the_damage_that_its_last_caption_reports() {
    for trigger in ["when: store corrupted", "after: 20ms"] {
        let run = recording(&format!(
            "{{ algorithm: lease, nodes: 2, settings: {{ preset: kubernetes }}, work: {{ job: scheduler }}, figure: {{}}, \
             script: [{{ when: at work after 2 writes, pause: leader }}, {{ after: 25s, resume: leader }}, \
             {{ {trigger}, caption: A job has run twice. }}] }}"
        ));
        let story = Story::plan(&run, None, None).expect("a story");
        let end = player_at(&run, story.span().to).expect("a valid run");
        assert_eq!(end.sim().store().stats.corrupted, 1, "{trigger}");
        assert!(time_while(&run, &story, |player, story| story.captions().at(player.now()).is_some()) >= SECOND);
    }
}

#[test]
fn given_bounds_win() {
    let story = Story::plan(&recording(FIGURE), Some(SECOND), Some(4 * SECOND)).expect("a story");
    assert_eq!((story.span().from, story.span().to), (SECOND, 4 * SECOND));
    assert_eq!([0.0, 1.0].map(|progress| story.time_at_progress(progress)), [SECOND, 4 * SECOND]);
}

#[test]
fn a_story_follows_a_seek() {
    let mut story = Story::plan(&recording(FIGURE), None, None).expect("a story");
    for at in [5 * SECOND, SECOND, 0, 20 * SECOND] {
        assert!((at..at + SECOND / 2).contains(&story.advance(at, FRAME)), "{at}");
    }
}

#[test]
fn a_figure_plays_on_until_its_button_starts_a_new_story() {
    let run = recording(
        "{ algorithm: raft, script: [{ at: 1s, caption: A long caption that the reader has finished by now. }], \
         figure: { button: { label: Crash, crash: leader } } }",
    );
    let mut story = Story::plan(&run, None, None).expect("a story");
    let mut player = player_at(&run, story.span().from).expect("a valid run");
    for _ in 0..1_000 {
        let now = player.now();
        player.advance(story.advance(now, FRAME) - now);
    }
    assert!(story.is_over() && player.now() > story.span().to);
    player.apply_action(run.scenario.button_actions()[0].clone());
    let story = Story::plan(player.recording(), Some(player.now()), None).expect("a story");
    assert!(story.frames()[0].hold() == 0 && story.frames().iter().any(|frame| frame.pace == Pace::SlowMotion));
    player.seek(story.span().to);
    assert_eq!(player.sim().facts().tenures().len(), 2);
}

#[test]
fn the_key_moment_is_the_most_telling_event() {
    let at_key = |source: &str| {
        let run = recording(source);
        player_at(&run, key_moment(&run).expect("a moment")).expect("a valid run")
    };
    let fenced = at_key(PAUSE_AND_FENCE);
    assert!(fenced.sim().store().stats.rejected == 1 && fenced.now() < 5_300 * MILLISECOND);
    let unfenced = at_key(&PAUSE_AND_FENCE.replace("work: {", "store: { fencing: off }, work: {"));
    assert_eq!(unfenced.sim().store().stats.corrupted, 1);
    let violation =
        at_key(&PAUSE_AND_FENCE.replace("work: { job: scheduler }, ", "").replace("at work after 2 writes", "elected"));
    assert!(violation.sim().facts().has_rival_claims());
    let failover =
        at_key("{ algorithm: raft, script: [{ when: quiet for 1s, crash: leader }, { at: 9s, restart: leader }] }");
    assert!(failover.sim().facts().tenures().len() == 2 && failover.now() < 2 * SECOND);
    assert_eq!(
        at_key("{ algorithm: raft, script: [{ at: 1s, caption: a }, { at: 7s, caption: b }] }").now(),
        7 * SECOND
    );
    let described = "{ algorithm: raft, script: [{ at: 1s, crash: leader, caption: a }, { at: 1600ms, caption: b }] }";
    assert_eq!(at_key(described).now(), 1_600 * MILLISECOND);
    let plain = at_key("algorithm: raft");
    assert_eq!(plain.now(), plain.sim().facts().tenures()[0].from + 400 * MILLISECOND);
}
