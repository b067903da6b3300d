//! Draws the replicated logs: aligned entries with their terms, and a note for each node.

use super::Node;
use super::cells::{Detail, draw_entry, is_no_op, loss, loss_banner};
use super::columns::fold;
use super::log_outline::LogOutline;
use super::node_status::{cites_voting_rule, shown_role, status};
use super::placement::Sizes;
use super::rows::{Row, Table, merged};
use super::safety::Outlook;
use super::text_block::{Phrase, paragraph};
use crate::anchor::Anchor;
use crate::model::{Point, Rect};
use crate::picture::Context;
use crate::picture::mark::Mark;
use crate::picture::text::{Font, MIN_FONT_PX};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{LogEntry, LogKind};
use conclave_text::t;

/// The most columns, however wide the board is.
const MAX_COLUMNS: usize = 20;
/// The most runs of entries with the same term that a screen reader gets for one log.
const MAX_SPOKEN_RUNS: usize = 8;

/// What makes two rows the same.
type Content<'a> = (&'a LogOutline, Phrase);

/// The horizontal layout of the table.
struct Grid {
    columns: Vec<Option<usize>>,
    /// The whole width of a row.
    band: Rect,
    name_width: f64,
    cells_x: f64,
    /// The width of each column.
    widths: Vec<f64>,
    detail: Detail,
    note_x: f64,
}

impl Grid {
    fn new(table: &Table<Content>, marked: Option<usize>, name_width: f64, rect: Rect, sizes: Sizes) -> Grid {
        let logs = || table.rows.iter().map(|row| row.content.0);
        let last = logs().map(LogOutline::len).max().unwrap_or(0);
        let highest =
            logs().filter_map(|log| log.entries().rev().find_map(|entry| entry.term)).max().unwrap_or_default();
        let min_pitch = (Font::bold(MIN_FONT_PX).width(&highest.number.to_string()) + 5.0).max(16.0);
        let padding = if rect.w < 420.0 { 3.0 } else { 10.0 };
        let free = rect.w - name_width - 4.0 * padding;
        let least_note = (0.33 * rect.w).clamp(112.0, 16.0 * sizes.font);
        let capacity = (((free - least_note) / min_pitch) as usize).clamp(3, MAX_COLUMNS);
        let mut important: Vec<usize> = logs().map(LogOutline::len).collect();
        important.sort_unstable_by(|a, b| b.cmp(a));
        important.extend(marked.into_iter().chain(first_conflict(&table.rows)));
        let columns = fold(last, &important, capacity);
        // The table grows in steps, so that it doesn't move with every entry.
        let places = columns.len().max(1).next_multiple_of(4).min(capacity) as f64;
        let pitch = ((free - least_note) / places).min((1.2 * table.pitch).max(26.0));
        let note_width = (free - pitch * places).min(17.0 * sizes.font);
        let width = name_width + pitch * places + note_width + 4.0 * padding;
        let band = Rect { x: rect.center().x - width / 2.0, w: width, ..rect };
        let cells_x = band.x + name_width + 2.0 * padding;
        let widths = vec![pitch; columns.len()];
        Grid {
            columns,
            band,
            name_width,
            cells_x,
            widths,
            detail: Detail::Term,
            note_x: cells_x + pitch * places + padding,
        }
    }

    /// A grid whose cells show the clients' values. `None` if there are none, or if the logs are too long for that.
    fn with_values(table: &Table<Content>, name_width: f64, rect: Rect) -> Option<Grid> {
        let logs = || table.rows.iter().map(|row| row.content.0);
        let last = logs().map(LogOutline::len).max().filter(|&last| last <= MAX_COLUMNS)?;
        logs().flat_map(LogOutline::entries).find_map(|entry| entry.value)?;
        let padding = if rect.w < 420.0 { 3.0 } else { 10.0 };
        let free = rect.w - name_width - 4.0 * padding;
        [(Detail::TermAndValue, 112.0), (Detail::Value, 62.0)].into_iter().find_map(|(detail, least_note)| {
            let width = |at: usize| {
                logs().filter_map(|log| log.at(at)).map(|it| detail.column_width(it.entry)).fold(20.0, f64::max)
            };
            let widths: Vec<f64> = (0..last).map(width).collect();
            let cells = Some(widths.iter().sum::<f64>()).filter(|cells| cells + least_note <= free)?;
            // The table keeps its place until the notes run out of room.
            let width = (rect.w - free + (cells + 150.0).max(308.0)).min(rect.w);
            let band = Rect { x: rect.center().x - width / 2.0, w: width, ..rect };
            let (columns, cells_x) = ((1..=last).map(Some).collect(), band.x + name_width + 2.0 * padding);
            Some(Grid {
                columns,
                band,
                name_width,
                cells_x,
                widths,
                detail,
                note_x: cells_x + cells.max(104.0) + padding,
            })
        })
    }

    fn name_right(&self) -> f64 {
        (self.band.x + self.cells_x + self.name_width) / 2.0
    }

    fn x(&self, position: usize) -> f64 {
        self.cells_x + self.widths[..position].iter().sum::<f64>() + self.widths[position] / 2.0
    }
}

/// The first index at which two logs have different entries.
fn first_conflict(rows: &[Row<Content>]) -> Option<usize> {
    let longest = rows.iter().map(|row| row.content.0).max_by_key(|log| log.len())?;
    let differs = |a: LogEntry, b: LogEntry| a.term.zip(b.term).is_some_and(|(a, b)| a != b);
    rows.iter().filter_map(|row| row.content.0.first_difference(longest, differs)).min().map(|offset| offset + 1)
}

pub(super) fn draw(context: Context, kind: LogKind, nodes: &[Node], rect: Rect, sizes: Sizes) -> Vec<Mark> {
    let outlook = Outlook::of(context, kind, nodes);
    let table =
        Table::fit(nodes, rect, sizes, |node| (node.log(), status(context, kind, nodes, node, outlook.as_ref())));
    let Some(table) = table else { return Vec::new() };
    let (name_font, small) = (Font::bold(sizes.font), Font::regular((sizes.font - 2.0).max(MIN_FONT_PX)));
    let title = match kind {
        LogKind::Entries | LogKind::Transactions => t!("board-index"),
        LogKind::Slots => t!("board-slot"),
        LogKind::Records => t!("board-record"),
    };
    let title_width = if rect.w < 420.0 { 0.0 } else { small.width(title) };
    let name_width = table.name_width(context, name_font, (0.18 * rect.w).min(130.0)).max(title_width);
    let marked = outlook.as_ref().filter(|outlook| outlook.is_unsafe());
    let shows_values = context.options.is_figure || context.state.values.is_some();
    let grid = shows_values.then(|| Grid::with_values(&table, name_width, rect)).flatten();
    let grid = grid.unwrap_or_else(|| Grid::new(&table, marked.map(|outlook| outlook.index), name_width, rect, sizes));
    let mut marks = header(title, &grid, small, rect.y + sizes.line / 2.0 - 1.0);
    for (position, row) in table.rows.iter().enumerate() {
        let line = Rect { y: table.y(position) - table.pitch / 2.0, h: table.pitch, ..grid.band };
        let marked_index =
            marked.filter(|outlook| outlook.holders.contains(row.node.process)).map(|outlook| outlook.index);
        marks.extend(draw_row(context, row, &grid, line, marked_index, sizes));
    }
    marks.extend(table.overflow(grid.cells_x, small));
    let sentences = conclusions(context, kind, nodes, outlook.as_ref());
    let mut footer = table.footer;
    if let Some(loss) = loss(context).filter(|_| footer.h + 0.01 >= sizes.line) {
        marks.extend(loss_banner(&loss, Rect { y: footer.y - 2.0, h: sizes.line, ..footer }, sizes.font));
        footer = Rect { y: footer.y + sizes.line, h: footer.h - sizes.line, ..footer };
    }
    marks.extend(paragraph(Some(key(context, kind, nodes, grid.detail)), &sentences, footer, sizes));
    marks
}

/// The columns' numbers, as far as they fit, and their title.
fn header(title: &str, grid: &Grid, font: Font, y: f64) -> Vec<Mark> {
    let (mut marks, mut free_until) = (Vec::new(), f64::MAX);
    for (position, index) in grid.columns.iter().enumerate().rev() {
        let Some(index) = *index else { continue };
        let number = index.to_string();
        let label = font.label(number, Point::new(grid.x(position), y), Anchor::Middle, "st-muted");
        if label.bounds().right() <= free_until {
            free_until = label.bounds().x - 2.5;
            marks.push(Mark::Text(label));
        }
    }
    let title = font.label(title, Point::new(grid.name_right(), y), Anchor::End, "st-muted");
    marks
        .extend((title.bounds().x >= grid.band.x && title.bounds().right() <= free_until).then_some(Mark::Text(title)));
    marks
}

/// Draws one row in `line`. The entry at the index `marked` is the one that the footer is about.
fn draw_row(
    context: Context,
    row: &Row<Content>,
    grid: &Grid,
    line: Rect,
    marked: Option<usize>,
    sizes: Sizes,
) -> Vec<Mark> {
    let (node, (log, note), y) = (row.node, &row.content, line.center().y);
    let mut marks = Vec::new();
    let backs_another = node.model.proposed_leader.is_some_and(|vote| vote.candidate != node.process);
    if shown_role(context, node) != Role::Follower && !backs_another {
        let color = context.state.find(node.process).and_then(|(_, facts)| facts.color);
        marks.push(Mark::Colored(color, vec![Mark::Box(line, 0.25 * line.h, "st-fill st-faintest")]));
    }
    let font = Font::bold(sizes.font);
    let name = row.name(context, font, grid.name_width + 0.01);
    let ink = if node.is_down() { "st-muted" } else { "st-ink" };
    marks.push(Mark::Text(font.label(name, Point::new(grid.name_right(), y), Anchor::End, ink)));
    let mut shown = 0;
    for (position, column) in grid.columns.iter().enumerate() {
        let (center, pitch) = (Point::new(grid.x(position), y), grid.widths[position]);
        let inset = if pitch.min(line.h) < 24.0 { 2.5 } else { 5.0 };
        let cell = Rect::from_center(center, pitch - inset, line.h.min(1.4 * pitch) - inset);
        match *column {
            Some(index) => {
                shown = index;
                let band = Mark::Box(Rect::from_center(center, pitch + 0.6 * inset, line.h), 0.0, "st-bar");
                if marked == Some(index) {
                    marks.insert(0, band);
                }
                marks.extend(draw_entry(context, node, index, cell, grid.detail, sizes.font));
            }
            None if log.len() > shown => {
                marks.push(Mark::Text(Font::bold(MIN_FONT_PX).label("…", center, Anchor::Middle, "st-muted")));
            }
            None => {}
        }
    }
    let is_end_hidden = !log.is_empty() && !grid.columns.contains(&Some(log.len()));
    let length = is_end_hidden.then(|| Phrase::plain([&t!("board-entry-count", count = log.len())]));
    let note = length.as_ref().filter(|_| note.versions.is_empty()).unwrap_or(note);
    marks.push(note.line(sizes.font, Point::new(grid.note_x, y), line.right() - grid.note_x - 2.0));
    marks
}

/// Explains the cells.
fn key(context: Context, kind: LogKind, nodes: &[Node], detail: Detail) -> Phrase {
    if nodes.iter().all(|node| node.log().is_empty()) {
        return Phrase::plain([t!("board-key-empty")]);
    }
    let (numbers, dashed) = match kind {
        LogKind::Entries => (t!("board-key-terms"), t!("board-key-committed")),
        LogKind::Slots => (t!("board-key-ballots"), t!("board-key-chosen")),
        LogKind::Transactions | LogKind::Records => (t!("board-key-epochs"), t!("board-key-committed")),
    };
    let numbers = match kind {
        _ if detail == Detail::Term => numbers,
        LogKind::Entries => t!("board-key-term-colors"),
        LogKind::Slots => t!("board-key-ballot-colors"),
        LogKind::Transactions | LogKind::Records => t!("board-key-epoch-colors"),
    };
    let short = if kind == LogKind::Slots { t!("board-key-chosen-short") } else { t!("board-key-committed-short") };
    let entries = || nodes.iter().flat_map(|node| node.log().entries());
    let special = if entries().any(|entry| entry.changes_members) {
        t!("board-key-configuration")
    } else if entries().any(|entry| is_no_op(context, entry)) {
        t!("board-key-no-op")
    } else {
        return Phrase::plain([&format!("{numbers} {dashed}"), &format!("{numbers} {short}")]);
    };
    Phrase::plain([&format!("{dashed} {special}"), &format!("{short} {special}")])
}

/// What follows from the logs, most important first.
fn conclusions(context: Context, kind: LogKind, nodes: &[Node], outlook: Option<&Outlook>) -> Vec<Phrase> {
    match outlook {
        Some(outlook) if outlook.is_unsafe() => outlook.sentences(context, nodes),
        _ if kind == LogKind::Entries && cites_voting_rule(nodes) => {
            vec![Phrase::strong([t!("board-voting-rule"), t!("board-voting-rule-short")])]
        }
        _ => outlook.map(|outlook| outlook.sentences(context, nodes)).unwrap_or_default(),
    }
}

pub(super) fn describe(context: Context, kind: LogKind, nodes: &[Node]) -> Vec<String> {
    let outlook = Outlook::of(context, kind, nodes);
    let rows = merged(nodes, |node| (node.log(), status(context, kind, nodes, node, outlook.as_ref())));
    let describe_row = |row: &Row<Content>| {
        let (log, note) = &row.content;
        let committed: usize =
            log.stretches().iter().filter(|it| it.entry.is_committed).map(|it| it.positions.len()).sum();
        let mut parts = vec![t!("board-spoken-log", count = log.len(), committed)];
        parts.extend(spoken_runs(kind, log));
        parts.extend(note.versions.first().cloned());
        format!("{}: {}.", super::name_list(context, row.processes.iter().copied()), parts.join("; "))
    };
    let (loss, conclusions) = (loss(context), conclusions(context, kind, nodes, outlook.as_ref()));
    rows.iter()
        .map(describe_row)
        .chain(loss.iter().chain(&conclusions).map(|sentence| sentence.full().to_owned()))
        .collect()
}

/// The latest runs of entries that share a term, such as "4 to 5 from term 4".
fn spoken_runs(kind: LogKind, log: &LogOutline) -> Vec<String> {
    let (mut runs, mut end) = (Vec::new(), log.len());
    for run in log.stretches().chunk_by(|a, b| a.entry.term == b.entry.term).rev().take(MAX_SPOKEN_RUNS) {
        let (first, last) = (run[0].positions.start + 1, end);
        end = first - 1;
        let Some(number) = run[0].entry.term.map(|term| term.number) else { continue };
        let term = super::node_status::term_phrase(kind, &number.to_string());
        runs.push(match first == last {
            true => t!("board-spoken-entry", index = first, term),
            false => t!("board-spoken-entries", first, last, term),
        });
    }
    runs.reverse();
    runs
}
