//! Exports a time span as an animated SVG. It uses no scripts, so it plays in a README.
//!
//! The animation consists of CSS keyframes. With reduced motion, or in print, the image shows the final frame.

use super::image_size::ImageSize;
use super::keyframes::{AnimationClock, AnimationWriter, Layer};
use super::side_column::render_side_column;
use super::stage_area::{StageArea, visible_messages};
use super::svg_document::ExportContext;
use crate::model::motion::VisibleMessage;
use crate::model::{Point, fmt_num, format_ms, render_text, ring_remaining};
use crate::picture::{Legend, PartKey, Picture, Sprite, StageState, render_marks, render_timer, timer_dashes};
use crate::span::{ExportError, TimeSpan};
use crate::story::{MAX_PLANNED_TIME, Pace, Story};
use conclave_engine::playback::Recording;
use conclave_engine::sim::{MILLISECOND, Micros, ProcessId, SECOND, Simulation, TimerProgress};
use conclave_text::messages::captions::{playback_speed, time_range};
use conclave_text::t;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::rc::Rc;

/// The most messages in one animation. Exporting a span with more fails.
const MAX_MESSAGES: usize = 600;
/// How long the final frame is held before the animation loops.
const HOLD_MS: u64 = 2_000;
/// At a constant speed, the messages of a longer span would be too fast to follow.
const MAX_CONSTANT_SPAN: Micros = SECOND;
/// How many times the displayed time is updated per loop.
const CLOCK_TICKS: u64 = 50;

/// How long the animation plays `span`: 20 times its simulated length, limited to between 4 and 8 s.
fn play_duration_ms(span: TimeSpan) -> u64 {
    ((span.to - span.from) / MILLISECOND * 20).clamp(4_000, 10_000 - HOLD_MS)
}

/// Renders `span` as a looping SVG animation. A long span, and a run with captions, a figure or steps, is paced as a
/// `Story`. Anything else plays at a constant speed.
///
/// # Errors
/// Fails if `replay_span` fails or the span has too many messages.
pub fn export_animation(recording: &Recording, span: TimeSpan, context: &ExportContext) -> Result<String, ExportError> {
    let clock = choose_clock(recording, span)?;
    check_limits(recording, &clock)?;
    let context = &clock.story.as_ref().map_or_else(|| context.clone(), |story| context.with_step_captions(story));
    let (mut animation, area) = (Animation::default(), StageArea::new(context));
    let cues: Vec<Micros> = context.captions.cues().iter().map(|cue| cue.at).collect();
    let end = replay(recording, &clock, &cues, &mut |sim, now| {
        if let Some(messages) = messages_to_draw(sim, now, &clock) {
            animation.capture((sim, now), &messages, context, &area, span);
        }
        Ok(())
    })?;
    animation.capture_countdown(span.to, span);
    let image_size = context.image_size;
    let speed = playback_speed(span.to - span.from, clock.play_ms * MILLISECOND);
    let has_only_steps = clock.story.as_ref().is_some_and(|story| story.has_only_steps());
    let mut writer = AnimationWriter::new(clock);
    let body = animation.render(&area, image_size, &mut writer);
    let time_label = match has_only_steps {
        true => t!("steps-one-by-one").into(),
        false => format!("{}, {speed}", time_range(span.from, span.to)),
    };
    let style = writer.stylesheet(area.small_screen_css());
    let size = area.image_size(image_size, image_size.clock_height());
    Ok(area.document(context, size, &time_label, &context.description(end.as_ref()), &style, &body))
}

fn choose_clock(recording: &Recording, span: TimeSpan) -> Result<AnimationClock, ExportError> {
    let TimeSpan { from, to } = span;
    if from >= to {
        return Err(ExportError::EmptySpan);
    }
    let is_paced = recording.scenario.is_narrated() || to - from > MAX_CONSTANT_SPAN;
    let plan = || Story::plan_animation(recording, Some(from), Some(to), MAX_PLANNED_TIME);
    let story = (is_paced || recording.step_sequences().next().is_some()).then(plan).transpose()?;
    let story = story.filter(|story| story.cut().is_none() && (is_paced || !story.slides().is_empty())).map(Rc::new);
    // A story that ends in steps stops at the last one.
    let last_frame = story.as_ref().filter(|story| !story.slides().is_empty()).and_then(|story| story.frames().last());
    let to = last_frame.map_or(to, |last| last.at + 1);
    let (play_ms, hold_ms) =
        story.as_ref().map_or((play_duration_ms(span), HOLD_MS), |it| (it.duration() / MILLISECOND, 0));
    Ok(AnimationClock { from, to, play_ms, hold_ms, story })
}

/// Replays the animated span, and passes each state to `observe` with the time at which it is shown.
fn replay(
    recording: &Recording,
    clock: &AnimationClock,
    stops: &[Micros],
    observe: &mut dyn FnMut(&dyn Simulation, Micros) -> Result<(), ExportError>,
) -> Result<Box<dyn Simulation>, ExportError> {
    let slides = clock.story.as_ref().map(|story| story.slides().clone()).unwrap_or_default();
    slides.replay(recording, TimeSpan { from: clock.from, to: clock.to }, stops, observe)
}

/// The messages to draw for the state `sim`, or `None` to skip that state. While a story is fast-forwarded, only the
/// last state before each of its frames is drawn, and without messages.
fn messages_to_draw(sim: &dyn Simulation, now: Micros, clock: &AnimationClock) -> Option<Vec<VisibleMessage>> {
    let Some(story) = clock.story.as_ref().filter(|story| story.pace_at(now) == Pace::FastForward) else {
        return Some(visible_messages(sim));
    };
    let frame_of = |at: Micros| story.frames().partition_point(|frame| frame.at < at);
    sim.next_event_at().is_none_or(|next| frame_of(next) != frame_of(now)).then(Vec::new)
}

/// Counts the messages and events without drawing them, so that a span that is too long fails quickly.
fn check_limits(recording: &Recording, clock: &AnimationClock) -> Result<(), ExportError> {
    let span = TimeSpan { from: clock.from, to: clock.to };
    let (mut count, mut previous) = (0, Vec::new());
    let mut count_messages = |sim: &dyn Simulation, now: Micros| {
        let messages = messages_to_draw(sim, now, clock).unwrap_or_default();
        count += messages.iter().filter(|message| !previous.contains(*message)).count();
        previous = messages;
        match count > MAX_MESSAGES {
            true => Err(span.too_long(t!("picture-limit-messages"), MAX_MESSAGES, now)),
            false => Ok(()),
        }
    };
    replay(recording, clock, &[], &mut count_messages).map(drop)
}

/// Everything that an animation shows over time.
#[derive(Default)]
struct Animation {
    headline: Layer,
    side_column: Layer,
    /// The parts of the stage. Their keys sort from back to front.
    parts: BTreeMap<PartKey, Layer>,
    /// Each node's timer over time. A node has one track for each place that it moves to.
    timers: Vec<TimerTrack>,
    flights: Vec<AnimatedMessage>,
    legend: Legend,
    /// The latest picture, and its time.
    latest: Option<(Picture, Micros)>,
}

struct TimerTrack {
    /// The node, its center and its radius.
    place: (ProcessId, Point, f64),
    history: Vec<(Micros, Option<TimerProgress>)>,
}

/// A message and the interval in which it is visible. A change in its look or route starts a new interval.
struct AnimatedMessage {
    message: VisibleMessage,
    sprite: Sprite,
    from: Micros,
    until: Option<Micros>,
}

impl Animation {
    fn capture(
        &mut self,
        (sim, now): (&dyn Simulation, Micros),
        messages: &[VisibleMessage],
        context: &ExportContext,
        area: &StageArea,
        span: TimeSpan,
    ) {
        self.capture_countdown(now, span);
        let previous = self.latest.as_ref().map(|(picture, _)| picture);
        let picture = Picture::after(previous, StageState::for_options(sim, &area.options), &area.options);
        self.headline.record(now, area.story(sim, context, now));
        if let Some(rect) = area.side_column {
            self.side_column.record(now, render_side_column(&context.words, sim, rect));
        }
        let parts = picture.parts(now);
        for (_, layer) in self.parts.iter_mut().filter(|(key, _)| parts.iter().all(|part| part.key != **key)) {
            layer.record(now, String::new());
        }
        for part in parts {
            let markup = if matches!(part.key, PartKey::Timer(_)) { String::new() } else { part.placed() };
            self.parts.entry(part.key).or_default().record(now, markup);
        }
        self.capture_timers(&picture, now, span);
        self.capture_messages(&picture, messages, now);
        self.latest = Some((picture, now));
    }

    /// Keeps the service's countdown running at each tick of the clock since the latest event.
    fn capture_countdown(&mut self, until: Micros, span: TimeSpan) {
        let Some((picture, since)) = &self.latest else { return };
        for at in clock_ticks(span.from, span.to).filter(|at| at > since && *at < until) {
            self.parts.entry(PartKey::Countdown).or_default().record(at, render_marks(&picture.countdown(at)));
        }
    }

    fn capture_timers(&mut self, picture: &Picture, now: Micros, span: TimeSpan) {
        let running = picture
            .nodes
            .iter()
            .filter_map(|node| Some(((node.place.process, node.place.center, node.place.radius), node.timer?)));
        for (place, _) in running.clone() {
            if self.timers.iter().all(|track| track.place != place) {
                self.timers.push(TimerTrack { place, history: vec![(span.from, None)] });
            }
        }
        for TimerTrack { place, history } in &mut self.timers {
            let timer = running.clone().find(|(other, _)| other == place).map(|(_, timer)| timer);
            history.pop_if(|(since, _)| *since == now);
            if history.last().is_none_or(|(_, last)| *last != timer) {
                history.push((now, timer));
            }
        }
    }

    fn capture_messages(&mut self, picture: &Picture, messages: &[VisibleMessage], now: Micros) {
        let mut drawn: Vec<(VisibleMessage, Sprite)> =
            messages.iter().filter_map(|message| Some((*message, picture.sprite(message)?))).collect();
        self.legend = picture.legend();
        for flight in self.flights.iter_mut().filter(|flight| flight.until.is_none()) {
            match drawn.iter().position(|(message, sprite)| *message == flight.message && *sprite == flight.sprite) {
                Some(index) => drop(drawn.remove(index)),
                None => flight.until = Some(now),
            }
        }
        self.flights.extend(drawn.into_iter().map(|(message, sprite)| AnimatedMessage {
            message,
            sprite,
            from: now,
            until: None,
        }));
    }

    fn render(&self, area: &StageArea, size: ImageSize, writer: &mut AnimationWriter) -> String {
        let [mut body, mut stage, mut side_column] = [const { String::new() }; 3];
        writer.layer(&mut body, &self.headline);
        for (&key, layer) in &self.parts {
            match key {
                PartKey::Messages => self.flights.iter().for_each(|flight| writer.write_flight(&mut stage, flight)),
                PartKey::Timer(process) => {
                    let tracks = self.timers.iter().filter(|track| track.place.0 == process);
                    tracks.for_each(|track| writer.write_timer(&mut stage, track));
                }
                _ => writer.layer(&mut stage, layer),
            }
        }
        writer.layer(&mut side_column, &self.side_column);
        let stage = self.latest.as_ref().map(|(picture, _)| picture.scaled(&stage)).unwrap_or_default();
        let _ = writeln!(body, "{}", area.assemble(size.header_height(), &stage, &self.legend, &side_column));
        if area.figure.is_none() {
            writer.write_clock(&mut body, size, area.clock_x());
        }
        body
    }
}

fn clock_ticks(from: Micros, to: Micros) -> impl Iterator<Item = Micros> {
    (0..=CLOCK_TICKS).map(move |tick| from + (to - from) * tick / CLOCK_TICKS)
}

impl AnimationWriter {
    /// Animates a message along its route, and then shows it where it is lost or stalled.
    fn write_flight(&mut self, body: &mut String, flight: &AnimatedMessage) {
        let (sprite, from) = (&flight.sprite, flight.from);
        let until = flight.until.unwrap_or(self.clock.to).min(self.clock.to);
        let stops_at = sprite.stops_at().clamp(from, until);
        if stops_at > from {
            // Approximate a curve with straight segments.
            let segments = if sprite.route.is_straight() { 1 } else { 8 };
            let mut css = String::new();
            let corners = (0..=segments).map(|segment| from + (stops_at - from) * segment / segments);
            let corners = corners.map(|at| (self.clock.percent(at), at));
            for (selector, at) in corners.chain(self.clock.pace_changes(from, stops_at)) {
                let Point { x, y } = sprite.position(at);
                let _ = write!(css, "{selector}{{transform:translate({}px,{}px)}}", fmt_num(x), fmt_num(y));
            }
            let (slide, end, glyph) =
                (self.add_keyframes(&css), sprite.position(stops_at), sprite.markup(from.midpoint(stops_at)));
            let moving = format!("<g class=\"m\" {slide} transform=\"translate({end})\">{glyph}</g>");
            self.write_during(body, &[(from, stops_at)], &moving, "");
        }
        if sprite.stays() && until > stops_at {
            self.write_during(body, &[(stops_at, until)], &sprite.render(until), "");
        }
    }

    /// Animates a timer's arc as it runs down, resets and stops.
    fn write_timer(&mut self, body: &mut String, track: &TimerTrack) {
        let (TimerTrack { place: (_, center, radius), history }, to) = (track, self.clock.to);
        let steps_left =
            |timer: Option<TimerProgress>, at: Micros| timer.map_or(0, |timer| ring_remaining(&timer, at).0);
        let mut css = String::new();
        for (index, &(since, timer)) in history.iter().enumerate() {
            let until = history.get(index + 1).map_or(to, |(next, _)| *next);
            let ends = [(self.clock.percent_after(since), since), (self.clock.percent(until), until)];
            for (selector, at) in ends.into_iter().chain(self.clock.pace_changes(since, until)) {
                let _ = write!(css, "{selector}{{stroke-dasharray:{}}}", timer_dashes(*radius, steps_left(timer, at)));
            }
        }
        let arc = render_timer(*radius, steps_left(history.last().and_then(|&(_, timer)| timer), to));
        let arc = arc.replacen("class=\"", &format!("{} class=\"m ", self.add_keyframes(&css)), 1);
        let _ = writeln!(body, "<g transform=\"translate({center})\">{arc}</g>");
    }

    /// Animates the displayed time and the progress bar.
    fn write_clock(&mut self, body: &mut String, image_size: ImageSize, x: f64) {
        let (from, to) = (self.clock.from, self.clock.to);
        let mut layer = Layer::default();
        let bottom = image_size.header_height() + image_size.stage_height() + image_size.clock_height();
        let mut ticks: Vec<Micros> = clock_ticks(from, to).collect();
        // A story spends most of its playing time on short stretches of the span.
        if let Some(frames) = self.clock.story.as_ref().map(|story| story.frames()) {
            ticks.extend(
                frames.iter().step_by(frames.len() / CLOCK_TICKS as usize + 1).map(|frame| frame.at.clamp(from, to)),
            );
            ticks.sort();
        }
        for at in ticks {
            layer.record(at, render_text("bold", x, bottom - 12.0, &format_ms(at)));
        }
        body.push_str("<g class=\"elapsed\">\n");
        self.layer(body, &layer);
        body.push_str("</g>\n");
        let fill_attr =
            self.add_keyframes(&format!("0%{{transform:scaleX(0)}}{}{{transform:scaleX(1)}}", self.clock.percent(to)));
        let (y, w) = (fmt_num(bottom - 3.0), fmt_num(image_size.width()));
        let _ = writeln!(
            body,
            "<g transform=\"translate(0 {y})\"><rect class=\"whole\" width=\"{w}\" height=\"3\"/><rect class=\"past m\" {fill_attr} width=\"{w}\" height=\"3\"/></g>"
        );
    }
}
