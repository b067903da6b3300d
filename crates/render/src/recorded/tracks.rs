//! Replays a figure's story, and notes each change of its picture.

use super::ClickTargets;
use crate::export::visible_messages;
use crate::model::motion::VisibleMessage;
use crate::model::{Point, Rect, escape_xml};
use crate::picture::{Hotspot, Mark, PartKey, Picture, Sprite, StageOptions, StageState, render_marks};
use crate::story::{FigureStory, Pace, RecordError};
use conclave_engine::sim::{Micros, Simulation};
use conclave_text::t;
use std::collections::BTreeMap;

/// The most messages in one story. Checking this ends the recording of a very busy run early.
const MAX_FLIGHTS: usize = 4_000;
/// The countdown's text is updated this many times as it runs down, and whenever the picture stands still.
const COUNTDOWN_STEPS: u64 = 15;
/// A curve is split into this many flights, so that the message turns with it.
const CURVE_SEGMENTS: u64 = 3;

/// A value that changes over time, with the simulated time of each change.
#[derive(Clone, Debug)]
pub struct Track<T>(pub Vec<(Micros, T)>);

impl<T> Default for Track<T> {
    fn default() -> Track<T> {
        Track(Vec::new())
    }
}

impl<T: PartialEq + Default> Track<T> {
    /// Sets the value from `at` onward. The last call for an instant wins. Before the first change, it is the default.
    pub fn record(&mut self, at: Micros, value: T) {
        self.0.pop_if(|(since, _)| *since == at);
        if self.0.last().map_or(value != T::default(), |(_, old)| *old != value) {
            self.0.push((at, value));
        }
    }
}

/// One part of the picture over time.
#[derive(Default)]
pub struct PartTracks {
    pub markup: Track<String>,
    pub place: Track<Point>,
    /// The times at which a timer's ring or a countdown's bar is full and empty. The markup shows it full, and its
    /// `data-gauge` attribute names the attribute that shrinks.
    pub gauge: Track<Option<(Micros, Micros)>>,
}

/// A stretch of time in which a message keeps its look.
pub struct Flight {
    pub from: Micros,
    pub until: Micros,
    pub markup: String,
    /// The positions at the start, halfway and at the end. The message follows the parabola through them.
    pub path: [Point; 3],
    pub is_minor: bool,
}

/// The picture over time, at one width.
pub struct StageTracks {
    pub options: StageOptions,
    /// The keys sort from back to front.
    pub parts: BTreeMap<PartKey, PartTracks>,
    pub countdown_text: Track<String>,
    pub flights: Vec<Flight>,
    /// The clickable areas, each with the index of the run that it plays.
    pub hotspots: Track<Vec<(usize, Hotspot)>>,
    picture: Option<Picture>,
    /// The steps that were left when the countdown's text was last updated.
    countdown_steps: Option<u64>,
    /// The messages that are on the stage, with their names, and since when.
    airborne: Vec<((Sprite, String), Micros)>,
}

/// Records `story` once for each of `layouts`, and passes every recorded state and its time to `observe`.
///
/// # Errors
/// Fails if the story has too many events or messages.
pub fn record_stages(
    story: &FigureStory,
    layouts: &[StageOptions],
    targets: &ClickTargets,
    observe: &mut dyn FnMut(&dyn Simulation, Micros),
) -> Result<Vec<StageTracks>, RecordError> {
    let (span, frames) = (story.span(), &story.frames);
    let mut stages: Vec<StageTracks> = layouts.iter().cloned().map(StageTracks::new).collect();
    let mut stops: Vec<Micros> = frames.iter().map(|frame| frame.at).collect();
    stops.dedup();
    let mut previous = None;
    story.slides.replay(&story.recording, span, &stops, &mut |sim, now| {
        let index = frames.partition_point(|frame| frame.at < now).min(frames.len() - 1);
        let (is_frame, is_skipped) = (frames[index].at == now, frames[index].pace == Pace::FastForward);
        // While idle time is skipped, the player shows only the frames, and no messages.
        if is_skipped && !is_frame {
            return Ok(());
        }
        observe(sim, now);
        let messages = if is_skipped { Vec::new() } else { visible_messages(sim) };
        let state = layouts.first().map(|options| StageState::for_options(sim, options)).unwrap_or_default();
        let rests = is_frame && (frames[index].hold() > 0 || story.pressed_at == Some(now + 1));
        for stage in &mut stages {
            if previous.as_ref() != Some(&state) {
                stage.capture_parts(state.clone(), targets, now);
            }
            stage.capture_countdown_text(now, rests);
            stage.capture_messages(&messages, now);
        }
        previous = Some(state);
        match stages.iter().any(|stage| stage.flights.len() > MAX_FLIGHTS) {
            true => Err(span.too_long(t!("picture-limit-messages"), MAX_FLIGHTS, now)),
            false => Ok(()),
        }
    })?;
    for stage in &mut stages {
        stage.capture_messages(&[], span.to + 1);
        stage.flights.sort_by_key(|flight| flight.from);
    }
    Ok(stages)
}

impl StageTracks {
    fn new(options: StageOptions) -> StageTracks {
        let (parts, countdown_text) = (BTreeMap::new(), Track::default());
        StageTracks {
            options,
            parts,
            countdown_text,
            flights: Vec::new(),
            hotspots: Track::default(),
            picture: None,
            countdown_steps: None,
            airborne: Vec::new(),
        }
    }

    /// The coordinate system of the last picture.
    pub fn bounds(&self) -> Rect {
        self.picture.as_ref().map(|picture| picture.layout.bounds).unwrap_or_default()
    }

    fn capture_parts(&mut self, state: StageState, targets: &ClickTargets, now: Micros) {
        let picture = Picture::after(self.picture.as_ref(), state, &self.options);
        // Every gauge is full at time 0.
        let parts = picture.parts(0);
        for (_, gone) in self.parts.iter_mut().filter(|(key, _)| parts.iter().all(|part| part.key != **key)) {
            gone.markup.record(now, String::new());
        }
        for part in parts {
            let (markup, gauge) = match part.key {
                PartKey::Timer(process) => {
                    let node = picture.nodes.iter().find(|node| node.place.process == process);
                    let interval = node.and_then(|node| node.timer).map(|timer| (timer.set_at, timer.due_at));
                    (mark_gauge(part.markup, "stroke-dasharray"), interval)
                }
                PartKey::Countdown => {
                    let bar = mark_gauge(countdown(&picture, 0, false), "width");
                    let interval = picture.countdown_interval().filter(|_| !bar.is_empty());
                    (bar, interval)
                }
                _ => (part.markup, None),
            };
            let tracks = self.parts.entry(part.key).or_default();
            tracks.markup.record(now, markup);
            tracks.place.record(now, part.at);
            tracks.gauge.record(now, gauge);
        }
        let hotspots = targets.iter().filter_map(|(&subject, &run)| Some((run, picture.hotspot(subject)?)));
        self.hotspots.record(now, hotspots.collect());
        self.picture = Some(picture);
    }

    fn capture_countdown_text(&mut self, now: Micros, rests: bool) {
        let Some(picture) = &self.picture else { return };
        let steps_left = picture.countdown_interval().map(|(full_at, empty_at)| {
            (empty_at.saturating_sub(now) * COUNTDOWN_STEPS).div_ceil(empty_at.saturating_sub(full_at).max(1))
        });
        // The rest of the text, such as the leader's name, changes together with the bar's markup.
        let has_new_bar =
            self.parts.get(&PartKey::Countdown).and_then(|bar| bar.markup.0.last()).is_some_and(|it| it.0 == now);
        if std::mem::replace(&mut self.countdown_steps, steps_left) != steps_left || rests || has_new_bar {
            self.countdown_text.record(now, countdown(picture, now, true));
        }
    }

    fn capture_messages(&mut self, messages: &[VisibleMessage], now: Micros) {
        let Some(picture) = &self.picture else { return };
        let named = |message: &VisibleMessage| Some((picture.sprite(message)?, picture.kind_name(message)));
        let mut new: Vec<(Sprite, String)> = messages.iter().filter_map(named).collect();
        for (sprite, since) in std::mem::take(&mut self.airborne) {
            match new.iter().position(|other| *other == sprite) {
                Some(index) => self.airborne.push((new.remove(index), since)),
                None => self.add_flights(&sprite, since, now),
            }
        }
        self.airborne.extend(new.into_iter().map(|sprite| (sprite, now)));
    }

    /// Adds a message's way along its route, and then its stay where it is lost or stalled.
    fn add_flights(&mut self, (sprite, name): &(Sprite, String), from: Micros, until: Micros) {
        let stops_at = sprite.stops_at().clamp(from, until);
        let segments = if sprite.route.is_straight() { 1 } else { CURVE_SEGMENTS };
        let corner = |index| from + (stops_at - from) * index / segments;
        let moving = (0..segments).map(|index| (corner(index), corner(index + 1)));
        let stopped = sprite.stays().then_some((stops_at, until));
        for (from, until) in moving.chain(stopped).filter(|(from, until)| from < until) {
            let middle = from.midpoint(until);
            let path = [from, middle, until].map(|at| sprite.position(at));
            let markup = format!("<title>{}</title>{}", escape_xml(name), sprite.markup(middle));
            self.flights.push(Flight { from, until, markup, path, is_minor: sprite.is_minor() });
        }
    }
}

/// The markup of the countdown's text, or else of its bar.
fn countdown(picture: &Picture, now: Micros, wants_text: bool) -> String {
    let mut marks = picture.countdown(now);
    marks.retain(|mark| matches!(mark, Mark::Text(_)) == wants_text);
    render_marks(&marks)
}

/// Marks the last element that has `attribute` as the one that shrinks.
fn mark_gauge(mut markup: String, attribute: &str) -> String {
    if let Some(at) = markup.rfind(&format!(" {attribute}=\"")) {
        markup.insert_str(at, &format!(" data-gauge=\"{attribute}\""));
    }
    markup
}
