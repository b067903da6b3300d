//! Places the diagram's labels, from left to right, in the rows of text between its lines. No two labels overlap.

use crate::anchor::Anchor;
use crate::model::{Point, Rect, render_text};
use crate::picture::{Font, Label, Route};
use std::ops::Range;

/// The most rows of text in one label. There are that many beyond the outer lines, and at least as many between lines.
const LABEL_ROWS: usize = 3;
const MAX_ROWS_BETWEEN_LINES: usize = 7;
const ROW_PX: f64 = 13.5;
/// The space between a line and the nearest row.
const CLEARANCE_PX: f64 = 5.0;
const LABEL_SPACING_PX: f64 = 14.0;
/// The room for the cross or the circle at the end of an arrow.
const END_PX: f64 = 10.0;
const ARROW_CLEARANCE_PX: f64 = 16.0;
const NUDGE_PX: f64 = 16.0;
const MAX_NUDGES: u8 = 8;
/// The horizontal distances from its sender's event at which a short arrow may end.
const STUB_OFFSETS_PX: [f64; 12] = [22.0, 38.0, 10.0, 54.0, 78.0, 102.0, 134.0, 166.0, 214.0, 262.0, 326.0, 390.0];
/// The extra length that is as bad as a crossing of an arrow and a label.
const CROSSING_COST_PX: f64 = 400.0;
/// The same for the row next to the line, where an arrow hardly seems to leave it.
const NEAREST_ROW_COST_PX: f64 = 120.0;
const WRAP_PX: f64 = 176.0;
const HEADING_FONT: Font = Font::bold(12.0);
const NOTE_FONT: Font = Font::regular(12.0);

/// How much space the diagram may take.
#[derive(Clone, Copy)]
pub struct Room {
    /// The lines move closer together to fit this height, as long as a label fits between them.
    height: f64,
    /// The least distance between consecutive events.
    event_spacing: f64,
    /// How much wider than measured the text may be.
    pub(super) font_slack: f64,
}

impl Room {
    pub const PAGE: Room = Room { height: 300.0, event_spacing: 60.0, font_slack: 1.0 };
    /// The viewer of an exported image may lack the app's typeface.
    pub const EXPORT: Room = Room { height: 560.0, event_spacing: 104.0, font_slack: 1.24 };
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Above,
    Below,
}

impl Side {
    pub fn opposite(self) -> Side {
        if self == Side::Above { Side::Below } else { Side::Above }
    }
}

/// A heading and the CSS class of its color.
type Heading<'a> = (&'a str, &'a str);

pub(super) struct Sheet {
    /// Where the free part of each row begins. Rows are numbered from the top, across the lines.
    free_from: Vec<f64>,
    rows_between_lines: usize,
    room: Room,
    /// The events and the ends of arrows.
    points: Vec<Point>,
    arrows: Vec<Route>,
    /// The space that each label takes, with room for a wider typeface.
    boxes: Vec<Rect>,
    /// The position of the latest event.
    pub cursor: f64,
    pub markup: String,
    pub labels: Vec<Label>,
}

impl Sheet {
    pub fn new(line_count: usize, room: Room) -> Sheet {
        let with_rows = |rows_between_lines: usize| Sheet {
            free_from: vec![4.0; 2 * LABEL_ROWS + rows_between_lines * line_count.saturating_sub(1)],
            rows_between_lines,
            room,
            points: Vec::new(),
            arrows: Vec::new(),
            boxes: Vec::new(),
            cursor: 0.0,
            markup: String::new(),
            labels: Vec::new(),
        };
        let mut sheets = (LABEL_ROWS..=MAX_ROWS_BETWEEN_LINES).rev().map(with_rows);
        sheets.find(|sheet| sheet.size().1 <= room.height).unwrap_or_else(|| with_rows(LABEL_ROWS))
    }

    /// Whether the labels of events can fill the space between two lines.
    pub fn is_cramped(&self) -> bool {
        self.rows_between_lines <= 2 * LABEL_ROWS
    }

    pub fn line_y(&self, line: usize) -> f64 {
        self.row_middle(self.first_row_below(line)) - ROW_PX / 2.0 - CLEARANCE_PX
    }

    pub fn size(&self) -> (f64, f64) {
        let width = self.free_from.iter().copied().fold(self.cursor + self.room.event_spacing / 2.0, f64::max);
        (width, self.row_middle(self.free_from.len() - 1) + ROW_PX)
    }

    fn first_row_below(&self, line: usize) -> usize {
        LABEL_ROWS + self.rows_between_lines * line
    }

    fn row_middle(&self, row: usize) -> f64 {
        let line_count = (self.free_from.len() - 2 * LABEL_ROWS) / self.rows_between_lines + 1;
        let lines_above = (0..line_count).take_while(|&line| self.first_row_below(line) <= row).count();
        ROW_PX * (row as f64 + 0.5) + 2.0 * CLEARANCE_PX * lines_above as f64
    }

    /// `count` rows on one `side` of `line`, with `distance` rows between them and the line.
    fn rows_beside(&self, line: usize, side: Side, distance: usize, count: usize) -> Range<usize> {
        let first_below = self.first_row_below(line);
        let start = if side == Side::Below { first_below + distance } else { first_below - distance - count };
        start..start + count
    }

    /// Adds the next event to `line`, with its label centered on one `side` of it. An arrow may lead to it from `origin`.
    /// Returns the event's position.
    pub fn place_event(
        &mut self,
        (line, side): (usize, Side),
        origin: Option<Point>,
        heading: Heading,
        note: &str,
    ) -> Point {
        let text = Text::new(heading.0, note, self.room.font_slack);
        let rows = self.rows_beside(line, side, 0, text.rows.len());
        let x = (self.cursor + self.room.event_spacing).max(self.first_free(&rows) + text.width / 2.0);
        let at = self.reserve_point(Point::new(x, self.line_y(line)), origin);
        self.cursor = at.x;
        self.write(&text, rows, (self.cursor, Anchor::Middle), heading.1);
        at
    }

    /// Adds the end of an arrow that stops on one `side` of `line`, no further left than `min_x`, with its label to the
    /// right. Returns the end's position.
    pub fn place_end(
        &mut self,
        (line, side): (usize, Side),
        origin: Point,
        min_x: f64,
        heading: Heading,
        note: &str,
    ) -> Point {
        let text = Text::new(heading.0, note, self.room.font_slack);
        let count = text.rows.len();
        // The row next to the line is the last choice, because the arrow must visibly stop short.
        let distances = (1..=(self.rows_between_lines - count).min(LABEL_ROWS)).chain([0]);
        let choices = distances.map(|distance| self.rows_beside(line, side, distance, count));
        let x_in = |rows: &Range<usize>| min_x.max(self.first_free(rows) + END_PX / 2.0);
        let rows = choices.min_by(|a, b| x_in(a).total_cmp(&x_in(b))).unwrap_or_default();
        let tip = Point::new(x_in(&rows), self.row_middle(rows.start).midpoint(self.row_middle(rows.end - 1)));
        let tip = self.reserve_point(tip, Some(origin));
        self.boxes.push(Rect::from_center(tip, END_PX, END_PX));
        self.write(&text, rows, (tip.x + END_PX, Anchor::Start), heading.1);
        tip
    }

    /// Adds a short arrow from the event at `origin` on `line`, where its label is clear of the other labels and, if
    /// possible, of the arrows. Returns the arrow's end.
    pub fn place_stub(&mut self, (line, side): (usize, Side), origin: Point, color: &str, note: &str) -> Point {
        let text = Text { rows: vec![(NOTE_FONT, note.into())], width: self.room.font_slack * NOTE_FONT.width(note) };
        let reach =
            Rect::from_center(origin, 2.0 * (text.width + STUB_OFFSETS_PX[11] + 2.0 * END_PX), 2.0 * self.size().1);
        let boxes: Vec<Rect> = self.boxes.iter().copied().filter(|other| other.intersects(reach)).collect();
        let arrows: Vec<&Route> = self.arrows.iter().filter(|arrow| arrow.crosses(reach)).collect();
        let mut best: Option<(f64, Range<usize>, Point, f64)> = None;
        for distance in 0..self.rows_between_lines {
            let rows = self.rows_beside(line, side, distance, 1);
            let (y, row_cost) = (self.row_middle(rows.start), if distance == 0 { NEAREST_ROW_COST_PX } else { 0.0 });
            for (offset, is_left) in STUB_OFFSETS_PX.into_iter().map(|it| (it, false)).chain([(10.0, true)]) {
                let tip = Point::new(origin.x + offset, y);
                let left = if is_left { tip.x - END_PX - text.width } else { tip.x + END_PX };
                let area = self.area(&rows, left.min(tip.x - END_PX / 2.0), text.width + 1.5 * END_PX);
                if area.x < 0.0 || boxes.iter().any(|other| other.intersects(area)) {
                    continue;
                }
                let stub = Route::straight(origin, tip);
                let crossings = arrows.iter().filter(|arrow| arrow.crosses(area)).count()
                    + boxes.iter().filter(|&&other| stub.crosses(other)).count();
                let cost = origin.distance(tip) + row_cost + CROSSING_COST_PX * crossings as f64;
                if best.as_ref().is_none_or(|(least, ..)| cost < *least) {
                    best = Some((cost, rows.clone(), tip, left));
                }
            }
        }
        let Some((_, rows, tip, left)) = best else {
            return self.place_end((line, side), origin, origin.x + STUB_OFFSETS_PX[0], ("", color), note);
        };
        self.arrows.push(Route::straight(origin, tip));
        self.boxes.push(Rect::from_center(tip, END_PX, END_PX));
        let anchor = if left < tip.x { (left + text.width, Anchor::End) } else { (left, Anchor::Start) };
        self.write(&text, rows, anchor, color);
        tip
    }

    fn area(&self, rows: &Range<usize>, left: f64, width: f64) -> Rect {
        let [top, bottom] = [rows.start, rows.end - 1].map(|row| self.row_middle(row));
        Rect::new(left, top - ROW_PX / 2.0 + 0.5, width, bottom - top + ROW_PX - 1.0)
    }

    /// Moves `at` to the right until the arrow from `origin` clears the earlier events, which it would seem to start from.
    fn reserve_point(&mut self, at: Point, origin: Option<Point>) -> Point {
        let clearance = |tip: &Point| {
            let Some(origin) = origin else { return ARROW_CLEARANCE_PX };
            let others = self.points.iter().filter(|&&point| point != origin);
            others.map(|&point| Route::straight(origin, *tip).distance_to(point)).fold(ARROW_CLEARANCE_PX, f64::min)
        };
        let candidates = (0..=MAX_NUDGES).map(|nudges| at.offset(NUDGE_PX * f64::from(nudges), 0.0));
        let point = candidates.min_by(|a, b| clearance(b).total_cmp(&clearance(a))).unwrap_or(at);
        self.points.push(point);
        self.arrows.extend(origin.map(|origin| Route::straight(origin, point)));
        point
    }

    fn first_free(&self, rows: &Range<usize>) -> f64 {
        self.free_from[rows.clone()].iter().copied().fold(0.0, f64::max)
    }

    fn write(&mut self, text: &Text, rows: Range<usize>, (x, anchor): (f64, Anchor), color: &str) {
        let (end, alignment) = match anchor {
            Anchor::Middle => (x + text.width / 2.0, " seq-mid"),
            Anchor::End => (x, " seq-end"),
            Anchor::Start => (x + text.width, ""),
        };
        self.boxes.push(self.area(&rows, end - text.width - END_PX / 2.0, text.width + END_PX));
        self.markup += &format!("<g class=\"{color}\">");
        for (row, (font, line)) in rows.zip(&text.rows) {
            self.free_from[row] = self.free_from[row].max(end + LABEL_SPACING_PX);
            let class = match (font.is_bold, color) {
                (false, _) => "seq-text",
                (true, "rn") => "seq-text seq-bold",
                (true, _) => "seq-text seq-bold seq-term",
            };
            let at = Point::new(x, self.row_middle(row) + 4.0);
            self.markup += &render_text(&format!("{class}{alignment}"), at.x, at.y, line);
            self.labels.push(Label { text: line.clone(), at, anchor, font: *font, class });
        }
        self.markup += "</g>\n";
    }
}

/// A label that fits between two lines. A long one gets wider, so that nothing is cut off.
struct Text {
    rows: Vec<(Font, String)>,
    width: f64,
}

impl Text {
    fn new(heading: &str, note: &str, font_slack: f64) -> Text {
        let wrap = |width: f64| -> Vec<(Font, String)> {
            // A long heading breaks before the message's contents.
            let split = heading.find(" (").filter(|_| HEADING_FONT.width(heading) > width);
            let (name, contents) = heading.split_at(split.unwrap_or(heading.len()));
            let parts = [(HEADING_FONT, name), (HEADING_FONT, contents), (NOTE_FONT, note)]
                .into_iter()
                .filter(|(_, text)| !text.is_empty());
            parts.flat_map(|(font, text)| font.wrap(text, width).into_iter().map(move |row| (font, row))).collect()
        };
        let mut attempts = std::iter::successors(Some(WRAP_PX), |width| Some(width * 1.2)).map(wrap);
        let rows = attempts.find(|rows| rows.len() <= LABEL_ROWS).unwrap_or_default();
        Text { width: font_slack * rows.iter().map(|(font, row)| font.width(row)).fold(0.0, f64::max), rows }
    }
}
