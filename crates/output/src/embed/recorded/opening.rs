//! Records the picture of the opening: the default run as Play paces it, at each of several sizes.
//! `scripts/opening` records the page around it.

use super::clock;
use super::stage::Shapes;
use conclave_engine::playback::CaptionTrack;
use conclave_engine::scenarios::StageLayer;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::Setup;
use conclave_formats::replay::player_at;
use conclave_render::picture::{Layers, StageOptions};
use conclave_render::recorded::{ClickTargets, StageTracks, record_stages};
use conclave_render::story::{
    ElectionPacer, FRAME_TIME, FigureStory, Pace, PlannedFrame, RecordError, SPEEDS, Slides, default_speed,
};
use serde::Deserialize;
use serde_json::{Value, json};

#[derive(Deserialize)]
pub struct OpeningJob {
    /// The number of frames, each of which lasts `FRAME_TIME`.
    pub frames: usize,
    /// The width and the height of each picture, and whether it is a phone's.
    pub sizes: Vec<(f64, f64, bool)>,
}

/// One recording for each of the job's sizes. `src/js/boot/opening/recording.js` describes the JSON.
///
/// # Errors
/// Fails if the frames have too many messages.
pub fn record_opening(job: &OpeningJob) -> Result<Vec<Value>, RecordError> {
    let setup = Setup::default_for(Algorithm::first());
    let story = plan(&setup, job.frames)?;
    let layouts: Vec<StageOptions> = job.sizes.iter().copied().map(play_options).collect();
    let stages = record_stages(&story, &layouts, &ClickTargets::new(), &mut |_, _| {})?;
    let encode = |stage: &StageTracks| {
        let mut shapes = Shapes::default();
        let layout = shapes.encode_stage(stage);
        json!({
            "start": 0,
            "poster": setup.preview_time(),
            "clock": clock::encode(&story.frames),
            "viewBox": [0.0, 0.0, stage.bounds().w, stage.bounds().h],
            "layout": layout,
            "shapes": shapes.trees,
        })
    };
    Ok(stages.iter().map(encode).collect())
}

fn plan(setup: &Setup, frame_count: usize) -> Result<FigureStory, RecordError> {
    let recording = setup.recording();
    let mut player = player_at(&recording, 0)?;
    let mut pacer = ElectionPacer::new(&setup.scenario).slowing_first_election();
    let mut frames = Vec::new();
    for _ in 0..frame_count.max(1) {
        frames.push(PlannedFrame { at: player.now(), duration: FRAME_TIME, pace: Pace::Normal });
        pacer.advance(&mut player, FRAME_TIME, SPEEDS[default_speed(setup)]);
    }
    Ok(FigureStory {
        recording,
        captions: CaptionTrack::default(),
        slides: Slides::default(),
        frames,
        pressed_at: None,
    })
}

fn play_options((width, height, is_phone): (f64, f64, bool)) -> StageOptions {
    let layers = Layers::default().with(StageLayer::Log, false);
    StageOptions { layers, is_phone, ..StageOptions::sized(width, height) }
}
