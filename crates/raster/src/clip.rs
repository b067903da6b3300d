//! The plan for one animation, and its frames as SVG markup.

use crate::error::ClipError;
use crate::svg_source::{raster_context, replace_missing_glyphs};
use conclave_engine::playback::Recording;
use conclave_engine::sim::{END_OF_TIME, Micros, SECOND};
use conclave_formats::replay::player_at;
use conclave_render::export::{ExportContext, FrameOptions, TimeSpan, render_frame};
use conclave_render::story::{Cut, Pace, PlannedFrame, Story, event_limit};
use conclave_text::t;

/// The longest that an animation may play, in real time.
pub const MAX_PLAYING_TIME: Micros = 90 * SECOND;

/// A time span of a run, divided into the frames of an animation.
#[derive(Clone, Debug)]
pub struct Clip {
    recording: Recording,
    span: TimeSpan,
    story: Story,
}

/// One picture of an animation.
pub struct Frame {
    /// `frame_document` makes an SVG document of it.
    pub markup: String,
    /// The simulated time that the frame shows.
    pub at: Micros,
    /// The real time for which it is shown.
    pub duration: Micros,
}

impl Clip {
    /// Plans an animation of exactly `span`. This draws nothing, so it is fast.
    ///
    /// # Errors
    /// Fails if the run can't be replayed, or if the span is empty or exceeds a limit.
    pub fn plan(recording: &Recording, span: TimeSpan) -> Result<Clip, ClipError> {
        let span = TimeSpan { to: span.to.min(END_OF_TIME), ..span };
        if span.from >= span.to {
            return Err(ClipError::EmptySpan);
        }
        let story = Story::plan_animation(recording, Some(span.from), Some(span.to), MAX_PLAYING_TIME)?;
        if story.cut() == Some(Cut::Events) {
            return Err(ClipError::TooManyEvents { limit: event_limit(recording) });
        }
        if story.duration() > MAX_PLAYING_TIME {
            return Err(ClipError::TooLong { limit: MAX_PLAYING_TIME });
        }
        Ok(Clip { recording: recording.clone(), span, story })
    }

    pub fn frame_count(&self) -> usize {
        self.story.frames().len()
    }

    /// The real time that one loop of the animation takes.
    pub fn playing_time(&self) -> Micros {
        self.story.duration()
    }

    /// Draws the frames in order, one per call to `next`.
    pub fn frames<'a>(&'a self, context: &ExportContext<'a>) -> impl Iterator<Item = Frame> + use<'a> {
        let context = raster_context(&context.with_step_captions(&self.story));
        let mut player = player_at(&self.recording, self.span.from).expect("planning replayed the same run");
        let (mut played, total) = (0, self.playing_time());
        self.story.frames().iter().map(move |&PlannedFrame { at, duration, pace }| {
            self.story.slides().seek(&mut player, at);
            played += duration;
            let speed_note = match pace {
                Pace::Normal => "",
                Pace::SlowMotion => t!("share-gif-slow-motion"),
                Pace::FastForward => t!("share-gif-fast-forward"),
            };
            // While fast-forwarding, messages would only flicker.
            let shows_messages = pace != Pace::FastForward;
            let progress = played as f64 / total as f64;
            let options = FrameOptions { span: self.span, at, progress, speed_note, shows_messages };
            let markup = render_frame(player.sim(), &context, options);
            Frame { markup: replace_missing_glyphs(&markup), at, duration }
        })
    }
}
