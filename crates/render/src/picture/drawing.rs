//! Turns a picture into SVG: as keyed parts for a caller that updates them separately, or as one still image.

use super::mark::render_marks;
use super::{NodeView, Picture, Sprite};
use crate::model::motion::VisibleMessage;
use crate::model::{Point, RING_STEPS, fmt_num, ring_remaining};
use conclave_engine::sim::{Micros, ProcessId};
use std::f64::consts::TAU;

/// Identifies a part across pictures. The variants are in drawing order, from back to front.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum PartKey {
    Backdrop,
    Links,
    Timing,
    /// The empty place in the drawing order where the caller puts the sprites.
    Messages,
    Ranking,
    Hub,
    Countdown,
    Store,
    System,
    Board,
    Client,
    Halo(ProcessId),
    Body(ProcessId),
    Timer(ProcessId),
    /// The node's vote boxes and values.
    Votes(ProcessId),
    Text(ProcessId),
    Note(ProcessId),
}

/// A fragment of SVG that is drawn at the point `at`.
#[derive(Clone, PartialEq, Debug)]
pub struct Part {
    pub key: PartKey,
    pub at: Point,
    pub markup: String,
}

impl PartKey {
    /// The CSS class for the part's group in the web app, which animates the part when its markup is replaced.
    pub fn class(self) -> &'static str {
        match self {
            PartKey::Backdrop => "st-part-backdrop",
            PartKey::Links => "st-part-links",
            PartKey::Hub => "st-part-hub",
            PartKey::Store => "st-part-store",
            PartKey::System => "st-part-system",
            PartKey::Board => "st-part-board",
            PartKey::Client => "st-part-client",
            PartKey::Body(_) => "st-part-body",
            PartKey::Note(_) => "st-part-note",
            _ => "",
        }
    }
}

impl Part {
    /// The markup, moved to its place.
    pub fn placed(&self) -> String {
        match self.markup.is_empty() || self.at == Point::default() {
            true => self.markup.clone(),
            false => format!("<g transform=\"translate({})\">{}</g>", self.at, self.markup),
        }
    }
}

/// The `stroke-dasharray` that draws `steps` out of `RING_STEPS` of a timer's arc. It uses real lengths, because some
/// SVG viewers ignore `pathLength`.
pub fn timer_dashes(radius: f64, steps: u64) -> String {
    format!("{} 400", fmt_num(TAU * radius * steps as f64 / RING_STEPS as f64))
}

/// The arc on a node's rim that shows the time left on its timer.
pub fn render_timer(radius: f64, steps: u64) -> String {
    let class = if radius < 24.0 { "st-timer st-thin" } else { "st-timer" };
    let (dashes, radius) = (timer_dashes(radius, steps), fmt_num(radius));
    format!("<circle class=\"{class}\" r=\"{radius}\" transform=\"rotate(-90)\" stroke-dasharray=\"{dashes}\"/>")
}

impl NodeView {
    fn parts(&self, now: Micros) -> [Part; 6] {
        let (process, at) = (self.place.process, self.place.center);
        let part = |key: fn(ProcessId) -> PartKey, markup: String| Part { key: key(process), at, markup };
        let timer = self.timer.map(|timer| render_timer(self.place.radius, ring_remaining(&timer, now).0));
        [
            part(PartKey::Halo, render_marks(&self.halo)),
            part(PartKey::Body, render_marks(&self.body)),
            part(PartKey::Timer, timer.unwrap_or_default()),
            part(PartKey::Votes, render_marks(&self.votes) + &render_marks(&self.values)),
            part(PartKey::Text, render_marks(&self.text)),
            part(PartKey::Note, render_marks(&self.note)),
        ]
    }
}

impl Picture {
    /// The parts from back to front. Only `Timer` and `Countdown` depend on `now`.
    pub fn parts(&self, now: Micros) -> Vec<Part> {
        let part = |key, markup| Part { key, at: Point::default(), markup };
        let mut parts = vec![
            part(PartKey::Backdrop, render_marks(&self.backdrop)),
            part(
                PartKey::Links,
                self.links.iter().filter(|link| link.is_lit).map(|link| render_marks(&link.marks)).collect(),
            ),
            part(PartKey::Messages, String::new()),
            part(PartKey::Ranking, render_marks(&self.ranking)),
            part(PartKey::Hub, render_marks(&self.hub)),
            part(PartKey::Countdown, render_marks(&self.countdown(now))),
            part(PartKey::Store, render_marks(&self.store)),
            part(PartKey::Board, render_marks(&self.board)),
        ];
        if !self.options.is_figure {
            parts.insert(2, part(PartKey::Timing, render_marks(&self.timing)));
        }
        if self.layout.is_fixed() {
            parts.push(part(PartKey::System, render_marks(&self.system)));
        }
        if !self.client.is_empty() {
            parts.push(part(PartKey::Client, render_marks(&self.client)));
        }
        parts.extend(self.nodes.iter().flat_map(|node| node.parts(now)));
        parts
    }

    /// When the countdown last changed visibly. Most frames can skip it.
    pub fn countdown_step(&self, now: Micros) -> Option<Micros> {
        self.state.scene.service.countdown.map(|countdown| countdown.last_step_at(now))
    }

    /// The times at which the countdown is full and empty.
    pub(crate) fn countdown_interval(&self) -> Option<(Micros, Micros)> {
        self.state.scene.service.countdown.map(|countdown| (countdown.renewed_at, countdown.expires_at))
    }

    /// The sprites of `messages`, from back to front.
    pub fn sprites(&self, messages: &[VisibleMessage]) -> Vec<Sprite> {
        let mut sprites: Vec<Sprite> = messages.iter().filter_map(|message| self.sprite(message)).collect();
        sprites.sort_by_key(|sprite| !sprite.is_minor());
        sprites
    }

    /// The whole stage at `now`, in the coordinates of the layout's bounds.
    pub fn render(&self, sprites: &[Sprite], now: Micros) -> String {
        let markup = |part: &Part| match part.key {
            PartKey::Messages => sprites.iter().map(|sprite| sprite.render(now)).collect(),
            _ => part.placed(),
        };
        self.parts(now).iter().map(markup).filter(|markup| !markup.is_empty()).collect::<Vec<String>>().join("\n")
    }

    /// Scales `markup` from the layout's bounds to the size in the options, for use in a larger image.
    pub fn scaled(&self, markup: &str) -> String {
        match (1_000.0 * self.options.width / self.layout.bounds.w).round() as u64 {
            1_000 => markup.to_owned(),
            scale => format!("<g transform=\"scale({}.{:03})\">{markup}</g>", scale / 1_000, scale % 1_000),
        }
    }
}
