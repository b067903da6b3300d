//! The timeline of an observed run: one lane per member that shows when it was leader, candidate, unresponsive or down.

use super::member_state::{Liveness, MemberState, apply_event};
use super::observed_run::{ObservedKind, ObservedRun};
use crate::report::{format_clock, format_month_and_day, has_date};
use conclave_engine::playback::timeline::{LaneState, Lanes, Span};
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{HOUR, MINUTE, Micros, SECOND};
use conclave_render::model::truncate_start;
use conclave_render::timeline::layout::{self, Lane, TimelineLayout};
use conclave_render::timeline::{DisplayList, LaneSource, draw_lanes_only};
use conclave_text::messages::log_report::{Vocabulary, vocabulary};

/// The period of an observed run that the timeline shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct TimeRange {
    pub from: Micros,
    pub length: Micros,
}

impl TimeRange {
    pub fn until(self) -> Micros {
        self.from + self.length
    }

    /// A time range of the given `length`, centered on `at`, and shifted or shortened to fit a run that lasts
    /// `run_length`.
    pub fn around(at: Micros, length: Micros, run_length: Micros) -> TimeRange {
        let length = length.clamp(MIN_RANGE.min(run_length), run_length.max(1));
        TimeRange { from: at.saturating_sub(length / 2).min(run_length.saturating_sub(length)), length }
    }
}

const MIN_RANGE: Micros = 50_000;
/// The share of the timeline that a leader gets even if it takes over on the last line.
const MIN_LAST_BAR: f64 = 0.04;
const DAY: Micros = 24 * HOUR;

impl ObservedRun {
    /// Builds the timeline's rows: each member's states over time, and the periods of split brain.
    pub fn lanes(&self) -> Lanes {
        let mut members = vec![MemberState::default(); self.members.len()];
        let mut lanes: Vec<Vec<Span>> = vec![Vec::new(); self.members.len()];
        let mut split_brain = Vec::new();
        let mut tenure_count = 0;
        let term_word = vocabulary(&self.system).term;
        for (event, id) in self.events.iter().zip(0..) {
            apply_event(&mut members, event, &mut tenure_count, self.has_sentinels());
            let (Some(member), Some(lane)) = (members.get(event.node), lanes.get_mut(event.node)) else { continue };
            let Some(span) = lane_span(member, (id, event.at), term_word) else { continue };
            if lane.last().is_some_and(|last| Span { event: id, at: event.at, ..*last } == span) {
                continue;
            }
            lane.push(span);
            let is_split_brain = !self.is_sharded() && members.iter().filter(|member| member.is_leader()).count() > 1;
            if split_brain.last().map_or(is_split_brain, |&(_, _, was_split_brain)| was_split_brain != is_split_brain) {
                split_brain.push((id, event.at, is_split_brain));
            }
        }
        Lanes::new(lanes, split_brain)
    }

    /// The time to show first: just after the first leader change, or the end if there is none.
    pub fn initial_time(&self) -> Micros {
        let first = self.causes.iter().filter_map(|(since, _)| *since).min();
        first.map_or(self.length, |first| first + 1)
    }

    /// Where the web app opens. If no role is known yet at `initial_time`, this is the next moment without a leader
    /// at which the state of every member is known, provided that there is one.
    pub fn opening_time(&self) -> Micros {
        let start = self.initial_time();
        let past = self.events_until(start);
        let mut members = self.member_states(past);
        if members.iter().any(|member| member.role.is_some() && member.liveness != Liveness::Down) {
            return start;
        }
        let is_known = |member: &MemberState| member.role.is_some() || member.liveness == Liveness::Down;
        for moment in self.events[past..].chunk_by(|a, b| a.at == b.at) {
            for event in moment {
                apply_event(&mut members, event, &mut 0, self.has_sentinels());
            }
            if members.iter().all(|member| is_known(member) && !member.is_leader()) {
                return moment[0].at;
            }
        }
        start
    }

    /// A padded range around all leader changes, or the whole run if they span most of it.
    pub fn initial_range(&self) -> TimeRange {
        let whole = TimeRange { from: 0, length: self.length };
        let changes = self.events.iter().filter(|event| {
            use ObservedKind::{BecameLeader, Down, SteppedDown, Unresponsive};
            matches!(event.kind, BecameLeader { already: false, .. } | Down | Unresponsive | SteppedDown(_))
        });
        let times = changes.map(|event| event.at);
        let (Some(first), Some(last)) = (times.clone().min(), times.max()) else { return whole };
        let length = ((last - first) * 3 / 2).max(10_000_000);
        let middle = first + (last - first) / 2;
        if 5 * length > 3 * self.length { whole } else { TimeRange::around(middle, length, self.length) }
    }

    /// Lays out a timeline with one row per member that shows the period `window`. `width` and the font size `rem` are
    /// in pixels.
    pub fn timeline_layout(&self, width: f64, rem: f64, window: TimeRange) -> TimelineLayout {
        let count = self.members.len();
        // Lanes are identified by row, because there may be more members than node ids.
        let lanes = vec![Lane::Node(0); count];
        let longest = (0..count).map(|member| self.short_name(member).chars().count()).max().unwrap_or(2) as f64;
        let name_width = (longest * 0.46 * rem + 1.1 * rem).clamp(2.5 * rem, (width * 0.22).max(3.0 * rem));
        let length = window.length.max(1) as f64;
        let overhang = if window.until() < self.length { 0.0 } else { self.last_bar_overhang(length) };
        let window = layout::TimeWindow { from: window.from as f64, length: length + overhang };
        let base = TimelineLayout {
            width,
            height: 0.0,
            rem,
            window,
            lanes,
            label_width: name_width,
            knots: Vec::new(),
            slim: false,
        };
        // Rows shrink once there are about ten members.
        let rows = count as f64 * (12.5 / count.max(1) as f64).clamp(0.82, 1.5) * rem;
        // A fractional height would blur the image.
        TimelineLayout { height: (base.top() - base.bottom() + rows).ceil(), ..base }
    }

    /// How far past the end of the logs a timeline that spans `window_length` must reach to show the last leader's bar.
    fn last_bar_overhang(&self, window_length: f64) -> f64 {
        let takeover = self.events.iter().rfind(|event| matches!(event.kind, ObservedKind::BecameLeader { .. }));
        takeover.map_or(0.0, |event| (event.at as f64 + MIN_LAST_BAR * window_length - self.length as f64).max(0.0))
    }

    pub fn render_timeline(&self, lanes: &Lanes, layout: &TimelineLayout) -> DisplayList {
        let lanes = lanes.downsample(layout.time_range(), layout.micros_per_px() as Micros);
        draw_lanes_only(&ObservedLanes { run: self, vocab: vocabulary(&self.system), lanes, layout })
    }
}

/// The timeline segment for a member's state from the given (event index, time) onward, or `None` if the state is
/// unknown. `term_word` is the system's word for a term. A leadership period without a term number has a color but no
/// label.
fn lane_span(member: &MemberState, (event, at): (u64, Micros), term_word: &'static str) -> Option<Span> {
    let state = match (member.liveness, member.role) {
        (Liveness::Unknown, _) => return None,
        (Liveness::Down, _) => LaneState::Down,
        (Liveness::Unresponsive, _) => LaneState::Paused,
        (Liveness::Up, Some(Role::Leader)) => LaneState::Leader,
        (Liveness::Up, Some(Role::Candidate)) => LaneState::Candidate,
        (Liveness::Up, _) => LaneState::Up,
    };
    let role = member.role.unwrap_or_default();
    // All followers are drawn alike.
    let term_color = member.term_color.filter(|_| role != Role::Follower);
    let title = if term_color.is_some() && member.term.is_some() { term_word } else { "" };
    Some(Span { event, at, state, role, term: term_color.map(Term::new), tenure: None, title })
}

struct ObservedLanes<'a> {
    run: &'a ObservedRun,
    vocab: Vocabulary,
    lanes: Lanes,
    layout: &'a TimelineLayout,
}

impl LaneSource for ObservedLanes<'_> {
    fn layout(&self) -> &TimelineLayout {
        self.layout
    }

    fn known_x(&self) -> f64 {
        let end = self.run.length as f64 + self.run.last_bar_overhang(self.layout.window.length);
        self.layout.x(end).min(self.layout.width)
    }

    fn lanes(&self) -> &Lanes {
        &self.lanes
    }

    fn initial_state(&self) -> Option<LaneState> {
        None
    }

    fn lane_name(&self, row: usize) -> String {
        let max_chars = (self.layout.gutter() / self.layout.rem - 0.9) / 0.45;
        truncate_start(self.run.short_name(row), max_chars as usize)
    }

    fn bar_labels(&self, _row: usize, span: &Span) -> [String; 2] {
        let leader = self.vocab.leader;
        match span.term.filter(|_| !span.title.is_empty()) {
            Some(term) => [format!("{leader}, {} {term}", span.title), format!("{} {term}", span.title)],
            None => [leader.into(), String::new()],
        }
    }

    fn clock_offset(&self) -> Micros {
        self.run.start_time.try_into().unwrap_or(0)
    }

    fn format_tick(&self, at: Micros, step: Micros) -> String {
        let at = self.run.to_unix(at);
        let full = format_clock(at);
        match step {
            DAY.. if has_date(at) => format_month_and_day(at),
            MINUTE.. => full[..5].into(),
            SECOND.. => full[..8].into(),
            _ => full,
        }
    }
}
