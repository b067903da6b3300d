//! Chooses the time span of an animation, a diagram or a transcript, and the moment of a still image.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_formats::RunSource;
use conclave_formats::replay::ReplayError;
use conclave_render::export::{
    Episode, ExportContext, ExportError, SpanKind, Subject, TimeSpan, export_first_fitting, latest_spans,
};
use conclave_render::story::{MAX_PLANNED_TIME, Story, after_steps, key_moment, key_span};
use std::error::Error;

/// The times that the user gave for an export.
#[derive(Clone, Copy, Debug)]
pub struct SpanRequest {
    pub kind: SpanKind,
    pub at: Option<Micros>,
    pub from: Option<Micros>,
    pub to: Option<Micros>,
}

impl SpanRequest {
    /// Renders the first run in `source` over the requested span, or else over a default one that fits the format.
    ///
    /// # Errors
    /// Fails if the span is too long, or takes too long to reach.
    pub fn export(
        self,
        source: &RunSource,
        renderer: fn(&Recording, TimeSpan, &ExportContext) -> Result<String, ExportError>,
        context: &ExportContext,
    ) -> Result<String, Box<dyn Error>> {
        let recording = &source.recordings[0];
        if let (_, Ok(text)) =
            export_first_fitting(&self.default_spans(source)?, &|span| renderer(recording, span, context))
        {
            return Ok(text);
        }
        let now = match (self.to, self.at) {
            (Some(to), None) => to,
            _ => still_player(source, recording, self.at)?.now(),
        };
        let (span, has_default_start) = match (self.from, self.to, source.view.stop) {
            // The range that an embed with this URL plays.
            (None, None, Some(stop)) if self.at.is_none() && stop > now => {
                (TimeSpan { from: source.player_at(recording, None)?.now().min(now), to: stop }, false)
            }
            (None, None, Some(stop)) if self.at.is_none() && !source.has_position() => {
                (TimeSpan::with_defaults(None, Some(stop), now), true)
            }
            (from, to, _) => (TimeSpan::with_defaults(from, to, now), from.is_none()),
        };
        match renderer(recording, span, context) {
            Err(error) if has_default_start => {
                Ok(shorter_spans(span).find_map(|span| renderer(recording, span, context).ok()).ok_or(error)?)
            }
            Err(ExportError::SpanTooLong { fits: Some(shorter), .. })
                if self.from.is_some() && self.to.or(self.at).is_none() =>
            {
                Ok(renderer(recording, shorter, context)?)
            }
            result => Ok(result?),
        }
    }

    /// The spans to try if no option gives a time, best first.
    fn default_spans(self, source: &RunSource) -> Result<Vec<TimeSpan>, ReplayError> {
        if self.from.or(self.to).or(self.at).is_some() {
            return Ok(Vec::new());
        }
        let recording = &source.recordings[0];
        let mut spans = Vec::from_iter(self.story_span(source)?);
        if source.view.stop.is_some() || recording.scenario.is_narrated() && !spans.is_empty() {
            return Ok(spans);
        }
        let mut player = still_player(source, recording, None)?;
        if let Some(later) = after_later_write(source, player.now()) {
            player = later;
            let end = latest_spans(player.sim(), self.kind)[0].to;
            spans.iter_mut().for_each(|span| span.to = span.to.max(end));
        }
        spans.extend(latest_spans(player.sim(), self.kind));
        Ok(spans)
    }

    /// The span of the whole story, if the input gives no time and the format can show that much.
    fn story_span(self, source: &RunSource) -> Result<Option<TimeSpan>, ReplayError> {
        let recording = &source.recordings[0];
        let is_narrated = recording.scenario.is_narrated();
        let end = source.figure_end().filter(|_| is_narrated && source.view.start.is_none());
        let has_time = source.has_position() || source.view.stop.is_some();
        if let Some(player) = source.steps_player().filter(|_| self.kind == SpanKind::Animation && !is_narrated) {
            return Ok(Some(Story::plan(recording, None, Some(after_steps(player.now())))?.span()));
        }
        if has_time && end.is_none() {
            return Ok(None);
        }
        Ok(match self.kind {
            // These draw time to scale, so a long span would hide the messages.
            SpanKind::Animation | SpanKind::ToScale if !is_narrated => None,
            _ if self.kind == SpanKind::Animation || end.is_some() => Some(Story::plan(recording, None, end)?.span()),
            _ => Some(key_span(recording)?),
        })
    }
}

/// A player at the end of the story, if the input names no moment and a client writes after the key moment.
fn after_later_write(source: &RunSource, key_moment: Micros) -> Option<Player> {
    let recording = &source.recordings[0];
    if source.has_position() || !recording.has_writes() {
        return None;
    }
    let end = Story::plan_within(recording, None, None, MAX_PLANNED_TIME).ok()?.span().to;
    let player = source.player_at(recording, Some(end)).ok()?;
    let is_later_write = |episode: &Episode| matches!(episode.subject, Subject::Write(_)) && episode.at > key_moment;
    Episode::all(player.sim()).iter().any(is_later_write).then_some(player)
}

/// Time spans with the same end and a later start, longest first, to try if the default is too long to export.
fn shorter_spans(span: TimeSpan) -> impl Iterator<Item = TimeSpan> {
    let lengths = (1..20).rev().map(|step| step * 50).chain([20, 10, 5, 2, 1]);
    lengths
        .map(move |length| TimeSpan { from: span.to.saturating_sub(length * MILLISECOND), ..span })
        .filter(move |shorter| shorter.from > span.from)
}

/// A player at the moment that a still image shows: `requested`, the one that the input names, or the key moment.
///
/// # Errors
/// Fails if the position takes too long to reach.
pub fn still_player(
    source: &RunSource,
    recording: &Recording,
    requested: Option<Micros>,
) -> Result<Player, ReplayError> {
    match requested {
        // The key moment of a very long script may be out of reach.
        None if !source.has_position() => {
            source.player_at(recording, Some(key_moment(recording)?)).or_else(|_| source.player_at(recording, None))
        }
        _ => source.player_at(recording, requested),
    }
}
