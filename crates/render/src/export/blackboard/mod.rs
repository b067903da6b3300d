//! The sequence diagram of a user's steps: one line per process, with the events in order from left to right.

mod marks;
mod sheet;

use super::arrows::{Fate, TermColors, render_arrow};
use super::sequence_svg::add_title;
use super::svg_document::{ExportContext, FOOTER_HEIGHT_PX, render_document};
use crate::model::{Point, fmt_num, render_text};
use crate::picture::{Font, Label};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{MessageId, ProcessId};
use conclave_text::steps::{StepStory, describe_standing};
use conclave_text::{Names, Words, t};
use marks::{Mark, MarkKind, Message, find_marks};
pub use sheet::Room;
use sheet::{Sheet, Side};
use std::collections::BTreeMap;

/// The diagram keeps only this many of the latest steps.
const MAX_STEPS: usize = 120;
const MAX_NAME_PX: f64 = 96.0;
const NAME_FONT: Font = Font::bold(14.0);
/// The least distance between the previous event and the end of a lost message.
const LOSS_SPACING_PX: f64 = 46.0;
const DOT_RADIUS_PX: f64 = 4.0;
const EXPORT_MARGIN_PX: f64 = 16.0;

#[derive(PartialEq)]
pub struct Blackboard {
    /// The name and the height of each process's line.
    pub lines: Vec<(String, f64)>,
    /// The size without the names, which go to the left.
    pub size: (f64, f64),
    /// The arrows, events and labels. Their rules are in `style/stage.css`.
    pub markup: String,
    pub labels: Vec<Label>,
    pub colors: TermColors,
    /// The height of the latest event.
    pub latest_y: f64,
}

impl Blackboard {
    /// Draws the steps that have led to the position of `player`.
    pub fn new(words: &Words, player: &Player, room: Room) -> Blackboard {
        let (sim, steps) = (player.sim(), player.played_steps());
        let marks = find_marks(words, sim, &steps[steps.len().saturating_sub(MAX_STEPS)..]);
        let is_involved = |process: &ProcessId| process.is_node() || marks.iter().any(|mark| mark.involves(*process));
        let processes: Vec<ProcessId> = sim.topology().all().filter(is_involved).collect();
        let mut drawing = Drawing {
            sheet: Sheet::new(processes.len(), room),
            processes,
            origins: BTreeMap::new(),
            colors: TermColors::default(),
            shapes: String::new(),
        };
        // The short arrows come last, so that their labels can avoid the others, unless that would leave them no room.
        let (mut latest_y, mut stubs) = (0.0, Vec::new());
        for mark in &marks {
            latest_y = drawing.add(mark).y;
            stubs.extend(&mark.unfinished);
            if drawing.sheet.is_cramped() {
                stubs.drain(..).for_each(|stub| drawing.add_stub(stub));
            }
        }
        stubs.into_iter().for_each(|stub| drawing.add_stub(stub));
        let Drawing { sheet, processes, colors, shapes, .. } = drawing;
        let names = Names::from_sim(sim);
        let line = |(index, &process)| (NAME_FONT.shorten_name(&names.of(process), MAX_NAME_PX), sheet.line_y(index));
        Blackboard {
            lines: processes.iter().enumerate().map(line).collect(),
            size: sheet.size(),
            markup: shapes + &sheet.markup,
            labels: sheet.labels,
            colors,
            latest_y,
        }
    }

    /// The width of the column with the names.
    pub fn names_width(&self) -> f64 {
        self.lines.iter().map(|(name, _)| NAME_FONT.width(name)).fold(0.0, f64::max) + 10.0
    }

    pub fn render_names(&self) -> String {
        self.lines.iter().map(|(name, y)| render_text("seq-name", self.names_width() - 8.0, y + 5.0, name)).collect()
    }

    pub fn render_lines(&self, width: f64) -> String {
        let path: String = self.lines.iter().map(|(_, y)| format!("M0 {}h{}", fmt_num(*y), fmt_num(width))).collect();
        format!("<path class=\"seq-line\" d=\"{path}\"/>")
    }
}

struct Drawing {
    sheet: Sheet,
    processes: Vec<ProcessId>,
    /// Where the arrow of each message starts. Other messages come from the left edge or from routine work.
    origins: BTreeMap<MessageId, Point>,
    colors: TermColors,
    shapes: String,
}

impl Drawing {
    fn line(&self, process: ProcessId) -> usize {
        self.processes.iter().position(|&other| other == process).unwrap_or(0)
    }

    /// The side of its receiver's line from which `message` comes.
    fn approach(&self, message: &Message) -> Side {
        if self.line(message.id.from) < self.line(message.id.to) { Side::Above } else { Side::Below }
    }

    fn origin(&self, message: &Message) -> Point {
        let sender_y = self.sheet.line_y(self.line(message.id.from));
        let x = if message.is_from_earlier { 0.0 } else { self.sheet.cursor };
        self.origins.get(&message.id).copied().unwrap_or(Point::new(x, sender_y))
    }

    /// Returns the position of the mark.
    fn add(&mut self, mark: &Mark) -> Point {
        let start = match &mark.kind {
            MarkKind::Lost(message) => {
                let place = (self.line(message.id.to), self.approach(message));
                let (origin, color) = (self.origin(message), self.colors.class(message.term));
                let min_x = self.sheet.cursor + LOSS_SPACING_PX;
                let tip = self.sheet.place_end(place, origin, min_x, (&mark.heading, color), &mark.note);
                self.shapes += &render_arrow(origin, tip, Fate::Lost, color);
                self.sheet.cursor = tip.x;
                return tip;
            }
            MarkKind::Network => {
                let at = self.sheet.place_event((0, Side::Above), None, (&mark.heading, "rn"), &mark.note);
                let [x, top, bottom] = [at.x, at.y, self.sheet.line_y(self.processes.len() - 1)].map(fmt_num);
                self.shapes += &format!("<path class=\"seq-line\" d=\"M{x} {top}V{bottom}\"/>");
                return at;
            }
            MarkKind::Received(message) => {
                let (origin, color) = (self.origin(message), self.colors.class(message.term));
                let (line, side) = (self.line(message.id.to), self.approach(message).opposite());
                let at = self.sheet.place_event((line, side), Some(origin), (&mark.heading, color), &mark.note);
                let tip = at.lerp(origin, DOT_RADIUS_PX / at.distance(origin).max(DOT_RADIUS_PX));
                self.shapes += &render_arrow(origin, tip, Fate::Delivered, color);
                at
            }
            MarkKind::Local(process) => {
                let line = self.line(*process);
                let side = if 2 * line < self.processes.len() { Side::Above } else { Side::Below };
                self.sheet.place_event((line, side), None, (&mark.heading, "rn"), &mark.note)
            }
        };
        let [x, y] = [start.x, start.y].map(fmt_num);
        self.sheet.markup += &format!("<circle class=\"seq-dot\" cx=\"{x}\" cy=\"{y}\" r=\"{DOT_RADIUS_PX}\"/>");
        // Colors go to the ballots in the order in which they are first sent.
        mark.unfinished.iter().for_each(|(message, ..)| _ = self.colors.class(message.term));
        self.origins.extend(mark.sent.iter().map(|&id| (id, start)));
        start
    }

    /// Adds the short arrow of a message that is still in flight or was lost at once.
    fn add_stub(&mut self, (message, fate, label): &(Message, Fate, String)) {
        let (origin, color) = (self.origin(message), self.colors.class(message.term));
        let place = (self.line(message.id.from), self.approach(message).opposite());
        let tip = self.sheet.place_stub(place, origin, color, label);
        self.shapes += &render_arrow(origin, tip, *fate, color);
    }
}

/// Renders the steps that have led to the position of `player` as an SVG document. `None` if there are none.
pub fn export_steps(player: &Player, context: &ExportContext) -> Option<String> {
    let (steps, scenario) = (player.played_steps(), &player.recording().scenario);
    let shown = &steps[steps.len().saturating_sub(MAX_STEPS)..];
    let range = t!("steps-range", first = shown.first()?.number, last = shown.last()?.number);
    let words = Words::for_scenario(scenario);
    let board = Blackboard::new(&words, player, Room::EXPORT);
    let indent = EXPORT_MARGIN_PX + (Room::EXPORT.font_slack - 1.0) * board.names_width();
    let left = indent + board.names_width();
    let width = (left + board.size.0 + EXPORT_MARGIN_PX).max(720.0);
    let status_y = board.size.1 + 2.0 * EXPORT_MARGIN_PX;
    let key_y = status_y + 20.0;
    let body = format!(
        "<g transform=\"translate({} 8)\">{}</g>\n<g transform=\"translate({} 8)\">{}\n{}</g>\n{}{}",
        fmt_num(indent),
        board.render_names(),
        fmt_num(left),
        board.render_lines(width - left - EXPORT_MARGIN_PX),
        board.markup,
        render_text("small bold", EXPORT_MARGIN_PX, status_y, &describe_standing(&words, player.sim())),
        render_text("quiet", EXPORT_MARGIN_PX, key_y, t!("steps-key")),
    );
    let (size, body) = add_title(((width, key_y + 12.0 + FOOTER_HEIGHT_PX), body), &scenario.title);
    let title = |step| StepStory::new(&words, player.sim(), step).title + ".";
    let description = shown.iter().map(title).collect::<Vec<_>>().join(" ");
    Some(render_document(context, size, &range, &description, "", &body))
}
