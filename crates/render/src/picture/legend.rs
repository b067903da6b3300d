//! The legend, which depends on the algorithm and the layers. Its symbols take the color of the leader's term.
//!
//! It holds still during a run, except that a caller can ask it to explain dashed lines and values while there are any.

use super::Picture;
use super::glyphs::{Glyph, tag_name};
use super::links::flow_arrow;
use super::mark::{Mark, arc_path, render_marks};
use super::route::Route;
use super::text::Font;
use crate::anchor::Anchor;
use crate::model::{Point, Rect, fmt_num, stage_label};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::ProcessId;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::legend::{LegendItem, LegendSymbol};
use conclave_engine::sim::network::message::Shape;

/// The height of one row of the legend in an image.
pub const LEGEND_HEIGHT_PX: f64 = 26.0;

#[derive(Clone, PartialEq, Debug)]
pub struct LegendEntry {
    pub name: String,
    /// The symbol, centered on the origin. It fits in a square of `LEGEND_HEIGHT_PX`, unless it is a node's name.
    pub icon: Vec<Mark>,
    /// Whether an image that is short of room leaves this entry out first.
    is_secondary: bool,
    /// Whether the entry comes and goes during a run. Such entries are first in the list.
    pub is_temporary: bool,
    /// When a reader needs the entry to follow the picture.
    phase: Phase,
}

/// A part of an election's cycle.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Phase {
    /// No node leads or is a candidate.
    Waiting,
    Electing,
    Leading,
    Always,
    /// The picture doesn't have the mark at the moment.
    Absent,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct Legend {
    pub entries: Vec<LegendEntry>,
}

impl Picture {
    pub fn legend(&self) -> Legend {
        let (state, options) = (&self.state, &self.options);
        let newest = state.processes().filter_map(|(.., facts)| facts.color).max();
        let leading = state.with_role(Role::Leader).filter_map(|leader| state.find(leader)?.1.color).max();
        let color = leading.or(newest).max(Some(Term::new(1)));
        let colored = |glyph: Glyph| vec![Mark::Colored(color, glyph.marks())];
        let has_messages = |layer| options.shows(StageLayer::Messages) && options.explains(layer);
        let entry = |(symbol, label_id): LegendItem| {
            let layer = match symbol {
                _ if state.service.is_some() => StageLayer::Service,
                LegendSymbol::Message(Shape::Heartbeat) => StageLayer::Messages,
                LegendSymbol::Message(Shape::Entries | Shape::Reply) => StageLayer::Log,
                _ => StageLayer::Votes,
            };
            let icon = match symbol {
                LegendSymbol::Timer => {
                    (options.shows(StageLayer::Timers) && !self.layout.is_fixed()).then(timer_icon)?
                }
                _ if !has_messages(layer) => return None,
                LegendSymbol::Message(shape) => colored(Glyph::Shape(shape)),
                LegendSymbol::Answer if self.has_small_nodes() => colored(Glyph::Shape(Shape::Reply)),
                LegendSymbol::Answer => colored(Glyph::Tag { text: "OK".into(), is_filled: false }),
                LegendSymbol::Minor => colored(Glyph::Minor),
                LegendSymbol::Nomination => {
                    colored(Glyph::Tag { text: tag_name(&self.name(ProcessId::Node(1))), is_filled: false })
                }
            };
            let is_secondary = matches!(
                symbol,
                LegendSymbol::Message(Shape::Reply | Shape::Entries | Shape::Reject)
                    | LegendSymbol::Answer
                    | LegendSymbol::Minor
            );
            let phase = match symbol {
                LegendSymbol::Timer => Phase::Waiting,
                LegendSymbol::Message(Shape::Heartbeat) => Phase::Leading,
                _ => Phase::Electing,
            };
            Some(LegendEntry { name: stage_label("legend", label_id), icon, is_secondary, is_temporary: false, phase })
        };
        let has_writes = self.layout.store.is_some() && state.store.is_some() && has_messages(StageLayer::Store);
        let write = has_writes.then(|| LegendEntry {
            name: stage_label("legend", "store_write"),
            icon: colored(Glyph::StoreWrite),
            is_secondary: false,
            is_temporary: false,
            phase: Phase::Leading,
        });
        let is_database = state.facts.iter().any(|facts| facts.database.is_some());
        let replication = (is_database && !self.layout.is_fixed()).then(|| LegendEntry {
            name: stage_label("legend", "replication"),
            icon: vec![flow_arrow(Route::straight(Point::new(-12.0, 0.0), Point::new(13.0, 0.0)), color)],
            is_secondary: false,
            is_temporary: false,
            phase: Phase::Leading,
        });
        let leading = [self.dashed_line_entry(), options.boxes.value_legend_entry(self, color), replication];
        let mut entries: Vec<LegendEntry> = leading.into_iter().flatten().collect();
        entries.extend(state.legend.iter().copied().filter_map(entry));
        entries.extend(write);
        Legend { entries }
    }

    /// The entries of the legend that a reader needs to follow what is happening now.
    pub fn current_marks(&self) -> Vec<LegendEntry> {
        let has = |role| self.state.with_role(role).next().is_some();
        let phase = match (has(Role::Candidate), has(Role::Leader)) {
            (true, _) => Phase::Electing,
            (false, true) => Phase::Leading,
            (false, false) => Phase::Waiting,
        };
        let matters = |entry: &LegendEntry| !entry.is_secondary && [phase, Phase::Always].contains(&entry.phase);
        self.legend().entries.into_iter().filter(matters).collect()
    }

    /// Explains a cut link, or else the line between the sides of a partition.
    fn dashed_line_entry(&self) -> Option<LegendEntry> {
        if !self.options.explains_dashed_lines {
            return None;
        }
        let (label_id, path, class) = if self.links.iter().any(|link| link.model.cut_a_to_b || link.model.cut_b_to_a) {
            ("cut_link", "M-12 0h24", "st-link st-severed")
        } else if !self.layout.walls.is_empty() {
            ("partition", "M-11 0h22", "st-wall")
        } else {
            return None;
        };
        Some(LegendEntry::temporary(&stage_label("legend", label_id), vec![Mark::Path(path.to_owned(), class)]))
    }
}

pub(super) fn timer_icon() -> Vec<Mark> {
    vec![
        Mark::Circle(Point::default(), 9.0, "st-track st-thin"),
        Mark::Path(arc_path(9.0, 0.0, 235.0), "st-timer st-thin"),
    ]
}

impl LegendEntry {
    pub(super) fn temporary(name: &str, icon: Vec<Mark>) -> LegendEntry {
        LegendEntry { name: name.to_owned(), icon, is_secondary: false, is_temporary: true, phase: Phase::Always }
    }

    /// Keeps the entry in the legend, but out of the current marks unless `is_drawn`.
    pub(super) fn drawn_if(self, is_drawn: bool) -> LegendEntry {
        if is_drawn { self } else { LegendEntry { phase: Phase::Absent, ..self } }
    }

    fn icon_width(&self) -> f64 {
        match &self.icon[..] {
            [Mark::Colored(_, marks)] if let Some(Mark::Box(rect, ..)) = marks.first() => {
                LEGEND_HEIGHT_PX.max(rect.w + 2.0)
            }
            _ => LEGEND_HEIGHT_PX,
        }
    }

    /// The `viewBox` of an SVG element that holds only the icon.
    pub fn icon_view_box(&self) -> String {
        let width = self.icon_width();
        [-width / 2.0, -LEGEND_HEIGHT_PX / 2.0, width, LEGEND_HEIGHT_PX].map(fmt_num).join(" ")
    }
}

impl Legend {
    /// Draws as many entries as fit in `area`, in centered rows.
    pub fn render(&self, area: Rect) -> String {
        let (font, gap) = if area.w < 660.0 { (Font::regular(12.0), 6.0) } else { (Font::regular(13.0), 12.0) };
        let width = |entry: &LegendEntry| entry.icon_width() + 3.0 + font.width(&entry.name) + gap;
        let row_width = |row: &[&LegendEntry]| row.iter().map(|entry| width(entry)).sum::<f64>() - gap;
        let mut rows: Vec<Vec<&LegendEntry>> = vec![Vec::new(); (area.h / LEGEND_HEIGHT_PX) as usize];
        let (secondary, primary): (Vec<_>, Vec<_>) = self.entries.iter().partition(|entry| entry.is_secondary);
        for entry in primary.into_iter().chain(secondary) {
            if let Some(row) = rows.iter_mut().find(|row| row_width(row) + width(entry) <= area.w) {
                row.push(entry);
            }
        }
        let mut svg = String::new();
        for (index, row) in rows.iter().enumerate() {
            let mut at =
                Point::new(area.center().x - row_width(row) / 2.0, area.y + LEGEND_HEIGHT_PX * (index as f64 + 0.5));
            for entry in row {
                let reach = entry.icon_width() / 2.0;
                let name = font.label(&*entry.name, Point::new(reach + 3.0, 0.0), Anchor::Start, "st-soft");
                let (icon, name) = (render_marks(&entry.icon), render_marks(&[Mark::Text(name)]));
                svg += &format!("<g transform=\"translate({})\">{icon}{name}</g>", at.offset(reach, 0.0));
                at.x += width(entry);
            }
        }
        svg
    }
}
