//! The timeline's visible time window: following the playhead, zooming and panning.

use super::canvas::Palette;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::session::Session;
use conclave_engine::sim::{MILLISECOND, Micros, SECOND};
use conclave_render::story::SPEEDS;
use conclave_render::timeline::hit_test::Hit;
use conclave_render::timeline::layout::{Lane, TimeWindow, TimelineLayout, lane_label_width, lanes_for};
use conclave_render::timeline::{AutoZoom, TimelineScene};
use leptos::prelude::*;
use web_sys::HtmlCanvasElement;

/// The visible range takes at least this much wall-clock time to play, so that it scrolls slowly enough to read.
const MIN_WALL_SPAN: Micros = 4 * SECOND;
/// When two runs are compared at one scale, the timeline's visible range takes this much wall-clock time to play.
const SIDE_BY_SIDE_WALL_SPAN: Micros = 12 * SECOND;
const MIN_AUTO_WINDOW: Micros = 600 * MILLISECOND;
/// Fraction of the remaining zoom change that each repaint applies.
const ZOOM_EASING: f64 = 0.3;
/// Where the playhead stays during playback, as a fraction of the timeline's visible range from its left edge.
const PLAYHEAD_ANCHOR: f64 = 0.8;
/// The shortest time span that the timeline can be zoomed in to, in simulated microseconds.
const MIN_WINDOW: f64 = 4.0 * MILLISECOND as f64;
/// The minimum time span of the timeline. Shorter runs are displayed as if they had this length.
const MIN_RUN_LENGTH: Micros = 2 * SECOND;

/// A fingerprint of the painted timeline, used to skip repaints that would look the same.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct PaintKey {
    /// Start of the visible time window, in half pixels from the start of the run. `now`, the playhead, uses the same
    /// unit.
    from: i64,
    now: i64,
    length: f64,
    milestone_count: usize,
    span_count: usize,
    /// Incremented on user input and on theme or size changes, to force a repaint.
    revision: u32,
}

impl PaintKey {
    pub fn new(scene: &TimelineScene<'_>, revision: u32) -> PaintKey {
        let half_pixel = (scene.layout.micros_per_px() / 2.0).max(1.0);
        let slot_count = scene.sim.kernel().topology.slot_count();
        PaintKey {
            from: (scene.layout.window.from / half_pixel) as i64,
            now: (scene.now as f64 / half_pixel) as i64,
            length: scene.layout.window.length,
            milestone_count: scene.milestones.len(),
            span_count: (0..slot_count).map(|slot| scene.index.lanes.spans(slot).len()).sum(),
            revision,
        }
    }
}

/// A finger or mouse button that is currently down.
#[derive(Clone, Copy, Debug)]
pub struct ActivePointer {
    pub id: i32,
    pub x: f64,
}

/// A single-pointer gesture, which ends as either a click or a drag.
#[derive(Clone, Debug)]
pub struct Press {
    pub x: f64,
    pub hit: Option<Hit>,
    /// Whether the pointer moved far enough to make this a drag.
    pub moved: bool,
    pub was_playing: bool,
}

pub struct Viewport {
    pub slim: bool,
    pub window: TimeWindow,
    /// Whether the window scrolls with the playhead during playback.
    pub follows_playhead: bool,
    /// Canvas size in CSS pixels. Zero while hidden.
    pub size: (f64, f64),
    pub palette: Palette,
    pub surface: Option<HtmlCanvasElement>,
    pub pointers: Vec<ActivePointer>,
    pub press: Option<Press>,
    /// Wall-clock time of the last repaint.
    pub painted_at_ms: f64,
    pub paint_key: PaintKey,
    /// Whether this is one of two timelines being compared.
    side_by_side: bool,
    /// The playback speed index (0 unless two runs are compared) and the run (its `Session::generation`) that the
    /// visible time range was last initialized for. If either changes, the range is initialized again.
    fitted_for: Option<(usize, u32)>,
    /// The length of the visible time range, in simulated microseconds, that automatic zoom is easing toward. `None`
    /// once the user has zoomed.
    target_length: Option<f64>,
    last_now: Micros,
}

impl Viewport {
    pub fn new(slim: bool, side_by_side: bool) -> Viewport {
        Viewport {
            slim,
            window: TimeWindow::default(),
            follows_playhead: true,
            size: (0.0, 0.0),
            palette: Palette::default(),
            surface: None,
            pointers: Vec::new(),
            press: None,
            painted_at_ms: 0.0,
            paint_key: PaintKey::default(),
            side_by_side,
            fitted_for: None,
            target_length: None,
            last_now: 0,
        }
    }

    pub fn layout(&self, session: Session) -> TimelineLayout {
        let mut lanes = session.with_sim(lanes_for);
        if !self.slim && session.has_client_requests() {
            lanes.push(Lane::Clients);
        }
        let ((width, height), rem) = (self.size, self.palette.rem);
        let label_width = session.with_sim(|sim| lane_label_width(sim, &lanes, rem));
        TimelineLayout { width, height, rem, window: self.window, label_width, lanes, slim: self.slim }
    }

    /// Updates the visible time range: applies automatic zoom and scrolls to follow the playhead. Call before each
    /// repaint.
    pub fn update_window(&mut self, session: Session) {
        let (now, newest) = (session.now().get_untracked(), session.latest_time().get_untracked());
        if self.slim {
            self.window = TimeWindow { from: 0.0, length: newest.max(now).max(MIN_RUN_LENGTH) as f64 };
            return;
        }
        let (speed, run) = (session.speed().get_untracked(), session.generation().get_untracked());
        let fitted_for = (if self.side_by_side { speed } else { 0 }, run);
        let at = now as f64;
        let is_pressed = self.press.is_some() || self.pointers.len() > 1;
        let moved = std::mem::replace(&mut self.last_now, now) != now;
        let is_new = self.fitted_for != Some(fitted_for);
        self.follows_playhead |= is_new;
        let is_following = session.playing().get_untracked() && self.follows_playhead && !is_pressed;
        if is_new {
            self.fitted_for = Some(fitted_for);
            let length = self.auto_length(session, 0.0);
            self.target_length = Some(length);
            self.window = TimeWindow { from: at - length * PLAYHEAD_ANCHOR, length };
        } else if let Some(target_length) = self.target_length.filter(|_| is_following) {
            let target_length = self.auto_length(session, target_length);
            self.target_length = Some(target_length);
            let remaining = target_length - self.window.length;
            let is_near = remaining.abs() < target_length * 0.01 || prefers_reduced_motion();
            self.window.length = if is_near { target_length } else { self.window.length + remaining * ZOOM_EASING };
        }
        if is_following {
            self.window.from = at - self.window.length * PLAYHEAD_ANCHOR;
        } else if moved && !is_pressed && !self.window.contains(now) && self.follows_playhead {
            self.window.from = at - self.window.length * 0.5;
        }
        self.clamp_to_run(newest.max(now));
    }

    /// The length that automatic zoom picks for the visible time range, given its current length. Both are in simulated
    /// microseconds.
    fn auto_length(&self, session: Session, current_length: f64) -> f64 {
        let (numerator, denominator) = SPEEDS[session.speed().get_untracked()];
        let to_sim_time = |span: Micros| (span * u64::from(numerator) / u64::from(denominator)).max(MIN_AUTO_WINDOW);
        if self.side_by_side {
            return to_sim_time(SIDE_BY_SIDE_WALL_SPAN) as f64;
        }
        session.with_timeline_scene(&self.layout(session), |scene| {
            AutoZoom::new(scene.now, scene.milestones, scene.index, to_sim_time(MIN_WALL_SPAN))
                .window_length(current_length, PLAYHEAD_ANCHOR)
        })
    }

    /// Keeps the visible time range from starting before the run or extending far past its latest time, `newest`.
    fn clamp_to_run(&mut self, newest: Micros) {
        let max_length = (newest as f64 * 1.15).max(MIN_RUN_LENGTH as f64).max(self.target_length.unwrap_or(0.0));
        self.window.length = self.window.length.min(max_length).max(MIN_WINDOW);
        let max_start = (newest as f64 - self.window.length * 0.2).max(0.0);
        self.window.from = self.window.from.min(max_start).max(0.0);
    }

    /// Scales the window length by `factor`, around the point `x` pixels from the left edge.
    pub fn zoom(&mut self, session: Session, x: f64, factor: f64) {
        let layout = self.layout(session);
        let pivot = layout.time_at(x.max(layout.gutter()));
        let length = self.window.length * factor;
        let newest = session.latest_time().get_untracked() as f64;
        if length < MIN_WINDOW || factor > 1.0 && self.window.length >= (newest * 1.15).max(MIN_RUN_LENGTH as f64) {
            return;
        }
        self.window = self.window.zoom(pivot, factor);
        self.target_length = None;
    }

    /// Zooms around the playhead, or around the center if the playhead is out of view.
    pub fn zoom_at_playhead(&mut self, session: Session, factor: f64) {
        let layout = self.layout(session);
        let now = session.now().get_untracked();
        let x = if self.window.contains(now) { layout.x(now as f64) } else { (layout.gutter() + layout.width) / 2.0 };
        self.zoom(session, x, factor);
    }

    pub fn zoom_to_fit(&mut self, session: Session) {
        let length = (session.latest_time().get_untracked() as f64 * 1.05).max(MIN_AUTO_WINDOW as f64);
        self.window = TimeWindow { from: 0.0, length };
        self.target_length = None;
    }

    /// Scrolls the timeline's visible time range right by `pixels` and stops following the playhead.
    pub fn pan(&mut self, session: Session, pixels: f64) {
        let layout = self.layout(session);
        self.window.from += pixels * layout.micros_per_px();
        self.follows_playhead = false;
        self.clamp_to_run(session.latest_time().get_untracked());
    }

    /// Zooms and pans for a pinch, given the two fingers' x positions before and after. The time under their midpoint
    /// stays the same.
    pub fn pinch(&mut self, session: Session, before: [f64; 2], after: [f64; 2]) {
        let layout = self.layout(session);
        let distance = |[a, b]: [f64; 2]| (a - b).abs().max(20.0);
        let midpoint = |[a, b]: [f64; 2]| (a + b) / 2.0;
        let time_before = layout.time_at(midpoint(before));
        self.zoom(session, midpoint(before), distance(before) / distance(after));
        let time_after = self.layout(session).time_at(midpoint(after));
        self.window.from += time_before - time_after;
        self.follows_playhead = false;
        self.clamp_to_run(session.latest_time().get_untracked());
    }

    /// Scrolls the window while a drag is at its left or right edge.
    pub fn scroll_at_edge(&mut self, session: Session, x: f64) {
        let layout = self.layout(session);
        if x < layout.gutter() + 4.0 {
            self.window.from -= self.window.length * 0.03;
        } else if x > layout.width - 4.0 {
            self.window.from += self.window.length * 0.03;
        }
        self.clamp_to_run(session.latest_time().get_untracked());
    }
}
