//! Assembles the timeline from its axis, lanes, messages, markers and playhead.

use super::display_list::{Color, DisplayList, Paint, PathBuilder, Text};
use super::lane_source::LaneSource;
use super::layout::{Lane, TimelineLayout};
use super::phases::draw_phases;
use super::row_numbers::{note_scale, number_failover, number_stall};
use super::{lanes, markers, message_labels, messages, write_outages};
use crate::anchor::Anchor;
use crate::model::motion::is_between_steps;
use conclave_engine::accounts::Entry;
use conclave_engine::playback::Milestone;
use conclave_engine::playback::timeline::{LaneState, Lanes, Span, TimelineIndex};
use conclave_engine::sim::cluster::term_and_role::RoleState;
use conclave_engine::sim::{MILLISECOND, MINUTE, Micros, ProcessId, SECOND, Simulation};
use conclave_text::{Words, format_instant, format_number, role_title, t, with_names};

/// The inputs for drawing the timeline of a simulation.
#[derive(Clone, Copy)]
pub struct TimelineScene<'a> {
    pub words: &'a Words,
    pub sim: &'a dyn Simulation,
    pub index: &'a TimelineIndex,
    /// The run's notable events, such as faults, leader changes and violations, sorted by time.
    pub milestones: &'a [Milestone],
    pub layout: &'a TimelineLayout,
    /// The time at the playhead.
    pub now: Micros,
    /// The latest time that has been simulated.
    pub latest: Micros,
    pub selected: Option<ProcessId>,
    /// Whether to draw heartbeats, and the other messages that a healthy cluster keeps exchanging.
    pub shows_heartbeats: bool,
}

impl LaneSource for TimelineScene<'_> {
    fn layout(&self) -> &TimelineLayout {
        self.layout
    }

    fn known_x(&self) -> f64 {
        self.layout.x(self.latest as f64).max(self.layout.gutter()).min(self.layout.width)
    }

    fn lanes(&self) -> &Lanes {
        &self.index.lanes
    }

    fn initial_state(&self) -> Option<LaneState> {
        Some(LaneState::Down)
    }

    fn lane_name(&self, row: usize) -> String {
        self.layout.lanes[row].name(self.sim)
    }

    /// When not all lane labels fit, the leader, the selected node and all non-node lanes keep theirs.
    fn has_label_priority(&self, row: usize) -> bool {
        let Lane::Node(node) = self.layout.lanes[row] else { return true };
        self.selected == Some(ProcessId::Node(node)) || self.sim.node(ProcessId::Node(node)).is_leader()
    }

    fn bar_labels(&self, row: usize, span: &Span) -> [String; 2] {
        let term = span.term.map_or_else(String::new, |term| self.words.term(term));
        // The slim timeline has no lane labels, so the bar must name the leader.
        if self.layout.slim {
            let name = with_names(self.sim, self.sim.topology().process_at(row).to_string());
            let has_term = !term.is_empty() && self.sim.replication().is_none();
            return [if has_term { format!("{name}, {term}") } else { name.clone() }, name];
        }
        let title =
            role_title(self.words, &RoleState { role: span.role, label_id: span.title, ..RoleState::default() });
        [if term.is_empty() { title } else { format!("{title}, {term}") }, term]
    }

    fn format_tick(&self, at: Micros, step: Micros) -> String {
        format_sim_tick(at, step)
    }
}

/// Draws a timeline with only node lanes and no messages, as for an observed cluster.
pub fn draw_lanes_only(source: &dyn LaneSource) -> DisplayList {
    let mut list = DisplayList::default();
    draw_axis(source, f64::MAX, &mut list);
    draw_leader_overlaps(source, &mut list);
    let labels = lanes::draw_node_lanes(source, &mut list);
    labels.into_iter().for_each(|label| list.text(label));
    draw_lane_labels(source, &mut list);
    list
}

/// Draws the timeline with a lane for each process, optionally with the playhead on top.
pub fn draw_timeline(scene: &TimelineScene<'_>, with_playhead: bool) -> DisplayList {
    draw_with(scene, with_playhead, draw_lanes_and_messages)
}

/// Draws the slim timeline, which has one track for the whole cluster. An uneven scale shows the latest failover or stall.
pub fn draw_overview(scene: &TimelineScene<'_>) -> DisplayList {
    let mut list = draw_with(scene, false, |scene, list| {
        draw_track(scene, list);
        lanes::draw_all_lanes(scene, list).into_iter().for_each(|label| list.text(label));
    });
    if !scene.layout.knots.is_empty() {
        write_outages::cover_leaders(scene, &mut list);
        let phases = scene.index.failovers.latest(scene.sim).and_then(|played| draw_phases(scene, &played, &mut list));
        write_outages::label_outages(scene, phases.unwrap_or_default(), &mut list);
    }
    if !list.shapes.is_empty() {
        draw_playhead(scene, &mut list);
    }
    list
}

/// Draws the slim timeline below a story, whose rows it numbers.
pub fn draw_numbered_overview(scene: &TimelineScene<'_>) -> DisplayList {
    let mut list = draw_overview(scene);
    if scene.layout.knots.is_empty() || is_between_steps(scene.sim) {
        return list;
    }
    if matches!(scene.sim.accounts().latest_entry(), Some(Entry::Action(_))) {
        note_scale(scene, &mut list);
    } else if let Some(stall) = scene.sim.accounts().current_stall() {
        number_stall(scene, stall, &mut list);
    } else if let Some(told) = scene.sim.accounts().current_failover()
        && let Some(played) =
            scene.index.failovers.latest(scene.sim).filter(|played| played.failover.began == told.began)
    {
        number_failover(scene, &played.failover, &mut list);
    } else {
        note_scale(scene, &mut list);
    }
    list
}

fn draw_with(
    scene: &TimelineScene<'_>,
    with_playhead: bool,
    draw_body: fn(&TimelineScene<'_>, &mut DisplayList),
) -> DisplayList {
    let (mut list, layout) = (DisplayList::default(), scene.layout);
    if layout.width <= layout.gutter() + 20.0 || layout.window.length <= 0.0 {
        return list;
    }
    draw_body(scene, &mut list);
    markers::draw_markers(scene, &mut list);
    if with_playhead {
        draw_playhead(scene, &mut list);
    }
    list
}

fn draw_lanes_and_messages(scene: &TimelineScene<'_>, list: &mut DisplayList) {
    let layout = scene.layout;
    draw_axis(scene, layout.x(scene.now as f64), list);
    write_outages::shade_lanes(scene, list);
    draw_leader_overlaps(scene, list);
    let labels = lanes::draw_all_lanes(scene, list);
    if messages::shows_arrows(scene) {
        messages::draw_arrows(scene, list);
        message_labels::draw_message_labels(scene, list);
    } else {
        messages::draw_histogram(scene, list);
    }
    labels.into_iter().for_each(|label| list.text(label));
    messages::draw_store_writes(scene, list);
    dim_future(scene, list);
    // Mask anything that extends into the label gutter.
    let mut gutter_mask = PathBuilder::default();
    gutter_mask.rect(0.0, layout.top() - 2.0, layout.gutter(), layout.height - layout.top() + 2.0);
    list.fill(Color::Sheet, gutter_mask);
    draw_lane_labels(scene, list);
}

/// Draws the background bar of the collapsed (slim) timeline, with the part simulated so far darker.
fn draw_track(scene: &TimelineScene<'_>, list: &mut DisplayList) {
    let layout = scene.layout;
    for (width, opacity) in [(layout.width, 14), (scene.known_x(), 24)] {
        let mut track = PathBuilder::default();
        track.rect(0.0, layout.top(), width, layout.lane_height());
        list.path(Color::Muted, Paint::Fill, opacity, track);
    }
}

/// Draws the grid lines and tick labels, omitting labels that the playhead's label would cover.
fn draw_axis(source: &dyn LaneSource, playhead_x: f64, list: &mut DisplayList) {
    let layout = source.layout();
    let mut lines = PathBuilder::default();
    let size = 0.75 * layout.rem;
    let ((from, until), step) = (layout.time_range(), layout.tick_step());
    let phase = source.clock_offset() % step;
    let mut at = (from + phase).div_ceil(step) * step - phase;
    while at <= until {
        let x = layout.x(at as f64);
        lines.line((x, layout.top()), (x, layout.bottom()));
        let covered = (x - playhead_x).abs() < 5.0 * layout.rem;
        if !covered && x > layout.gutter() + layout.rem && x < layout.width - 2.0 * layout.rem {
            let position = (x, layout.bottom() + 0.95 * layout.rem);
            let text = source.format_tick(at, step);
            list.text(Text { text, at: position, anchor: Anchor::Middle, size, bold: false, color: Color::Muted });
        }
        at += step;
    }
    list.stroke(Color::Line, 1.0, lines);
}

/// Formats a tick as `850` (milliseconds), `850.5`, `3 s` or `2 min`, depending on `step`.
fn format_sim_tick(at: Micros, step: Micros) -> String {
    if step >= MINUTE && at.is_multiple_of(MINUTE) {
        return format!("{} min", at / MINUTE);
    }
    if step >= SECOND {
        return format!("{} s", format_number(at / SECOND));
    }
    if step < MILLISECOND {
        return format!("{}{}{}", format_instant(at), t!("number-decimal-point"), at % MILLISECOND / 100);
    }
    format_instant(at)
}

/// Highlights the periods in which several nodes were leader at once.
fn draw_leader_overlaps(source: &dyn LaneSource, list: &mut DisplayList) {
    let (layout, known_x) = (source.layout(), source.known_x());
    let (mut shading, mut edge) = (PathBuilder::default(), PathBuilder::default());
    for (from, until) in source.lanes().multi_leader_intervals() {
        let x0 = layout.x(from as f64).max(layout.gutter());
        let x1 = until.map_or(known_x, |until| layout.x(until as f64)).min(known_x);
        if x1 > x0 {
            shading.rect(x0, layout.top(), x1 - x0, layout.bottom() - layout.top());
            edge.rect(x0, layout.top() - 3.0, x1 - x0, 3.0);
        }
    }
    list.fill(Color::AlarmWash, shading);
    list.fill(Color::Alarm, edge);
}

/// Dims the part after the playhead: lightly where it has been simulated, and heavily beyond that.
fn dim_future(scene: &TimelineScene<'_>, list: &mut DisplayList) {
    let layout = scene.layout;
    let known_x = scene.known_x();
    let mut unplayed = PathBuilder::default();
    if known_x < layout.width {
        unplayed.rect(known_x, layout.top(), layout.width - known_x, layout.bottom() - layout.top());
    }
    list.path(Color::Paper, Paint::Fill, 92, unplayed);
    let mut played_ahead = PathBuilder::default();
    let playhead_x = layout.x(scene.now as f64).max(layout.gutter());
    if playhead_x < known_x {
        played_ahead.rect(playhead_x, layout.top(), known_x - playhead_x, layout.bottom() - layout.top());
    }
    list.path(Color::Paper, Paint::Fill, 45, played_ahead);
}

fn draw_lane_labels(source: &dyn LaneSource, list: &mut DisplayList) {
    let layout = source.layout();
    let size = 0.8 * layout.rem;
    // If the lanes are shorter than a label, label the priority lanes first and then as many others as fit.
    let is_cramped = layout.lane_height() < size;
    let rows = 0..layout.lanes.len();
    let mut labeled: Vec<f64> = Vec::new();
    for row in rows.clone().filter(|&row| is_cramped && source.has_label_priority(row)).chain(rows) {
        let y = layout.y(row);
        if is_cramped && labeled.iter().any(|other| (other - y).abs() < size) {
            continue;
        }
        labeled.push(y);
        let at = (layout.gutter() - 0.6 * layout.rem, y + 0.36 * size);
        let bold = matches!(layout.lanes[row], Lane::Node(_));
        list.text(Text { text: source.lane_name(row), at, anchor: Anchor::End, size, bold, color: Color::Secondary });
    }
}

fn draw_playhead(scene: &TimelineScene<'_>, list: &mut DisplayList) {
    let layout = scene.layout;
    let x = layout.x(scene.now as f64);
    if x < layout.gutter() - 1.0 || x > layout.width + 1.0 {
        return;
    }
    let r = layout.rem;
    let mut line = PathBuilder::default();
    if layout.slim {
        let x = x.max(1.5).min(layout.width - 1.5);
        line.line((x, 0.16 * layout.height), (x, layout.height));
        return list.stroke(Color::Primary, 3.0, line);
    }
    line.line((x, layout.top() - 0.2 * r), (x, layout.bottom()));
    list.stroke(Color::Primary, 1.75, line);
    let mut handle = PathBuilder::default();
    // Keep the handle just below the marker labels.
    handle.circle((x, layout.top() - 0.05 * r), 0.3 * r);
    let text = format!("{} ms", format_instant(scene.now));
    let width = (text.chars().count() as f64 * 0.47 + 0.9) * r;
    let left = (x - width / 2.0).min(layout.width - width).max(layout.gutter());
    let (y, height) = (layout.bottom() + 0.1 * r, 1.15 * r);
    handle.circle((left + height / 2.0, y + height / 2.0), height / 2.0);
    handle.circle((left + width - height / 2.0, y + height / 2.0), height / 2.0);
    handle.rect(left + height / 2.0, y, width - height, height);
    list.fill(Color::Primary, handle);
    let at = (left + width / 2.0, y + 0.85 * r);
    list.text(Text { text, at, anchor: Anchor::Middle, size: 0.78 * r, bold: true, color: Color::OnPrimary });
}
