//! Tells a run as a short story: which stretch of it to show, how fast, and which moment stands for all of it.
//!
//! GIFs, animated figures and embeds all play a `Story`. It only maps real time to simulated time, and never changes a
//! run's history.
//!
//! Stories, lessons and system designs all ask `reading_time` how long a text should stay on screen.

mod catch_up;
mod election_pacer;
mod ending;
mod figure_story;
mod holds;
mod key_moment;
mod reading_time;
mod scan;
mod schedule;
mod slides;
mod speed;
mod tempo;
mod time_map;
mod write_pacer;

pub use election_pacer::{ElectionPacer, MAX_SLOW_TIME, MAX_SLOW_TIME_WITHOUT_QUORUM, ROUND_DURATION};
pub use figure_story::{FigureStory, RecordError, with_button_pressed};
pub use holds::Hold;
pub use key_moment::{default_start, key_moment, key_span, shortly_before};
pub use reading_time::reading_time;
pub use scan::event_limit;
pub use schedule::{FRAME_TIME, Pace, PlannedFrame};
pub use slides::{Slides, after_steps};
pub use speed::{SPEEDS, default_speed, menu_speeds};
pub use write_pacer::MAX_SLOW_TIME_FOR_WRITES;

use crate::span::TimeSpan;
use conclave_engine::playback::{CaptionTrack, Recording, last_action_time};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::{END_OF_TIME, MILLISECOND, Micros, SECOND};
use conclave_formats::replay::{ReplayError, player_at};
use schedule::Schedule;
use tempo::Tempo;
use time_map::TimeMap;

/// A story with neither captions nor a given end is cut after this much real time.
pub const DEFAULT_PLAYING_TIME: Micros = 45 * SECOND;
/// No more real time than this is planned. The rest of a longer story plays without skips or holds.
pub const MAX_PLANNED_TIME: Micros = 600 * SECOND;
/// Extra real time for the last frame, which marks the end of a loop.
const FINAL_PAUSE: Micros = 2 * SECOND;

/// The limit that kept a story from being planned to its end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cut {
    PlayingTime,
    /// The run has more events than `event_limit`.
    Events,
}

/// The schedule for playing a stretch of a run, and a position in it.
#[derive(Clone, Debug)]
pub struct Story {
    span: TimeSpan,
    frames: Vec<PlannedFrame>,
    map: TimeMap,
    tempo: Tempo,
    captions: CaptionTrack,
    slides: Slides,
    cut: Option<Cut>,
    /// The real time played so far, and the simulated time that `advance` last returned.
    played: Micros,
    position: Micros,
}

impl Story {
    /// Plans the story between two simulated times. By default, it starts at the first caption or just before the first
    /// fault, and ends when the cluster has settled and the last caption has been read. A figure whose last caption
    /// states an outcome ends there, once its logs have caught up.
    ///
    /// # Errors
    /// Fails if the run can't be replayed as far as the start.
    pub fn plan(recording: &Recording, from: Option<Micros>, to: Option<Micros>) -> Result<Story, ReplayError> {
        let is_bounded = to.is_some() || recording.scenario.is_narrated();
        Story::plan_within(recording, from, to, if is_bounded { MAX_PLANNED_TIME } else { DEFAULT_PLAYING_TIME })
    }

    /// Like `plan`, but stops planning at about `limit` of real time. A default end is moved up to fit.
    ///
    /// # Errors
    /// Fails if the run can't be replayed as far as the start.
    pub fn plan_within(
        recording: &Recording,
        from: Option<Micros>,
        to: Option<Micros>,
        limit: Micros,
    ) -> Result<Story, ReplayError> {
        let captions = CaptionTrack::resolve(recording);
        let is_before_end = |start: &Micros| to.is_none_or(|to| *start < to);
        let from = match from {
            Some(from) => from.min(END_OF_TIME),
            None => Some(default_start(recording, &captions)?).filter(is_before_end).unwrap_or(0),
        };
        let to = to.map(|to| to.clamp(from, END_OF_TIME));
        let mut player = player_at(recording, from)?;
        let mut scan = scan::scan(&mut player, to, &captions);
        let ending = if to.is_none() { ending::find_ending(&player, &captions, &scan.events, from) } else { None };
        if let Some(ending) = ending {
            scan.events.retain(|event| event.at <= ending.outcome_at);
        }
        let latest = ending.map_or(Micros::MAX, |ending| ending.latest);
        let default_end = |schedule: &Schedule| whole_ms(schedule.default_end()).max(from + MILLISECOND).min(latest);
        let mut schedule = Schedule::new(&scan, &captions, from, to);
        let scenario = &recording.scenario;
        let waits_for_logs = ending.is_none() || scenario.figure_layers().contains(&StageLayer::Log);
        if to.is_none() && scenario.figure.is_some() && waits_for_logs {
            let limit = player.now().min(latest);
            player.seek(default_end(&schedule).min(limit));
            scan.events.extend(catch_up::remaining_replication(&mut player, limit));
            schedule = Schedule::new(&scan, &captions, from, to);
        }
        let wanted_end = to.unwrap_or_else(|| default_end(&schedule));
        let end = scan.stopped_at.map_or(wanted_end, |at| wanted_end.min(at.saturating_sub(1)).max(from));
        // A figure with a button plays on while it waits for the reader.
        let final_pause = if to.is_none() && recording.scenario.button().is_some() { 0 } else { FINAL_PAUSE };
        player.seek(from);
        let mut frames = schedule.plan_frames(&mut player, end, final_pause, limit);
        let is_too_long = frames.last().is_some_and(|last| last.at < end);
        if is_too_long && to.is_none() {
            schedule::cut_short(&mut frames, final_pause);
        }
        let misses_events = end < wanted_end || to.is_none() && end < last_action_time(recording);
        let cut = if misses_events { Some(Cut::Events) } else { is_too_long.then_some(Cut::PlayingTime) };
        let span = TimeSpan { from, to: to.or(frames.last().map(|last| last.at)).unwrap_or(from) };
        let (map, tempo) = (schedule::time_map(&frames), schedule.into_tempo());
        Ok(Story { span, frames, map, tempo, captions, slides: Slides::default(), cut, played: 0, position: from })
    }

    /// Like `plan_within`, for an animation that plays without the engine. It shows the user's steps one by one. By
    /// default, it ends with them unless the user or a caption has more to say.
    ///
    /// # Errors
    /// Fails if the run can't be replayed as far as the start.
    pub fn plan_animation(
        recording: &Recording,
        from: Option<Micros>,
        to: Option<Micros>,
        limit: Micros,
    ) -> Result<Story, ReplayError> {
        let steps_end = last_step_time(recording).filter(|&end| from.is_none_or(|from| from <= end));
        let mut story = Story::plan_within(recording, from, to.or(steps_end.map(after_steps)), limit)?;
        story.slides = Slides::new(recording, story.span, limit)?;
        if !story.slides.is_empty() {
            story.slides.insert_frames(&mut story.frames, FINAL_PAUSE);
            story.captions = story.slides.add_captions(&story.captions);
            story.map = schedule::time_map(&story.frames);
            story.cut = story.cut.or((story.duration() > limit).then_some(Cut::PlayingTime));
        }
        Ok(story)
    }

    pub fn has_only_steps(&self) -> bool {
        self.frames.iter().all(|frame| self.slides.replaces(frame.at))
    }

    pub fn slides(&self) -> &Slides {
        &self.slides
    }

    pub fn span(&self) -> TimeSpan {
        self.span
    }

    pub fn captions(&self) -> &CaptionTrack {
        &self.captions
    }

    /// Each caption with the first and the last simulated time at which the planned frames show it.
    pub fn caption_spans(&self) -> Vec<(TimeSpan, &str)> {
        let end = self.map.end().simulated;
        let span = |from: Micros| {
            let next = self.captions.cues().iter().find(|cue| cue.at > from);
            TimeSpan { from, to: next.map_or(end, |cue| end.min(cue.at - 1)) }
        };
        self.captions.within(self.span.from, end).map(|(from, text)| (span(from), text)).collect()
    }

    pub fn frames(&self) -> &[PlannedFrame] {
        &self.frames
    }

    /// The real time that the planned frames take.
    pub fn duration(&self) -> Micros {
        self.map.end().real
    }

    pub fn cut(&self) -> Option<Cut> {
        self.cut
    }

    /// Plays for `real_time` from the simulated time `now`, and returns the simulated time to show next. That is `now`
    /// again while a caption is held. If `now` isn't the previous result, the story first seeks there.
    pub fn advance(&mut self, now: Micros, real_time: Micros) -> Micros {
        let end = self.map.end();
        if now != self.position {
            self.played = if now > end.simulated { end.real } else { self.map.real_at(now) };
        }
        let calmly = now.saturating_add(self.tempo.step(now, real_time)).min(END_OF_TIME);
        self.position = if now < self.span.from {
            calmly.min(self.span.from)
        } else if self.played < end.real {
            self.played = (self.played + real_time).min(end.real);
            self.map.simulated_at(self.played).max(now)
        } else if now < self.span.to {
            calmly.min(self.span.to)
        } else {
            calmly
        };
        self.position
    }

    /// Whether the story has been played to its end, including the final pause.
    pub fn is_over(&self) -> bool {
        self.played >= self.duration() && self.position >= self.span.to
    }

    /// Goes back to the start. The caller must seek its player to `span().from`.
    pub fn rewind(&mut self) {
        (self.played, self.position) = (0, self.span.from);
    }

    pub fn pace(&self) -> Pace {
        self.pace_at(self.position)
    }

    /// The pace at which the story arrives at a simulated time.
    pub fn pace_at(&self, at: Micros) -> Pace {
        self.frames.get(self.frames.partition_point(|frame| frame.at < at)).map_or(Pace::Normal, |frame| frame.pace)
    }

    /// The fraction of `duration` that has been played.
    pub fn progress(&self) -> f64 {
        self.played as f64 / self.duration().max(FRAME_TIME) as f64
    }

    /// The simulated time that is shown after this fraction of `duration`.
    pub fn time_at_progress(&self, progress: f64) -> Micros {
        self.map.simulated_at((progress.clamp(0.0, 1.0) * self.duration() as f64) as Micros)
    }

    /// The real time after which the story first shows the simulated time `at`.
    pub fn real_time_at(&self, at: Micros) -> Micros {
        self.map.real_at(at)
    }
}

/// The time of the user's last step, if no action or caption follows it.
pub fn last_step_time(recording: &Recording) -> Option<Micros> {
    let is_last = |end: &Micros| {
        last_action_time(recording) <= *end && CaptionTrack::resolve(recording).cues().iter().all(|cue| cue.at <= *end)
    };
    recording.steps_end().filter(is_last)
}

/// Rounds a time down to whole milliseconds, which is how the Share dialog shows it.
pub fn whole_ms(at: Micros) -> Micros {
    at - at % MILLISECOND
}
