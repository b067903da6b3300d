//! Draws the fate of each request, invoice or payment in a row, with a key that counts them.

use super::SystemView;
use super::cards::fitted;
use crate::anchor::Anchor;
use crate::model::{Point, Rect};
use crate::picture::mark::cross_path;
use crate::picture::notes::Note;
use crate::picture::text::MIN_FONT_PX;
use crate::picture::{Font, Mark};
use conclave_engine::sim::{ProcessId, Term};
use conclave_text::{Names, format_number, sentence_case, t};

/// The row shows at most this many of the latest items.
pub(super) const MAX_ITEMS: usize = 64;
/// With less room for each, items are bars instead of circles.
const MIN_CIRCLE_PITCH_PX: f64 = 15.0;
/// The title can contain the app's name. It is shortened to this width, or to half the row if that is wider.
const MAX_TITLE_PX: f64 = 170.0;
pub(super) const MIN_ROW_PX: f64 = 17.0;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Symbol {
    /// It has the color of the leader that did it.
    Done(Option<Term>),
    Missing,
    Repeated,
    Unknown,
    Failed,
    Pending,
}

/// What a leader got done in one tenure.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Share {
    color: Option<Term>,
    /// Such as "5 confirmed by db-1" and "5 by db-1".
    texts: [String; 2],
}

impl Share {
    /// `done` has the leader and the color of each item. `describe` turns a count into a text such as "5 confirmed".
    pub(super) fn tally(
        done: impl Iterator<Item = (ProcessId, Option<Term>)>,
        names: &Names,
        describe: &dyn Fn(usize) -> String,
    ) -> Vec<Share> {
        let mut counts: Vec<((ProcessId, Option<Term>), usize)> = Vec::new();
        for tenure in done {
            match counts.iter_mut().rfind(|(other, _)| *other == tenure) {
                Some((_, count)) => *count += 1,
                None => counts.push((tenure, 1)),
            }
        }
        let share = |(index, &((leader, color), count)): (usize, &((ProcessId, Option<Term>), usize))| {
            let is_again = counts[..index].iter().any(|&((earlier, _), _)| earlier == leader);
            let texts = [describe(count), format_number(count as u64)];
            Share { color, texts: texts.map(|count| t!("system-share", count, node = names.of(leader), is_again)) }
        };
        counts.iter().enumerate().map(share).collect()
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Results {
    pub title: String,
    /// The ongoing or else the longest outage, or the longest wait.
    pub delay: Note,
    pub items: Vec<Symbol>,
    /// Each symbol that occurs, with a long and a short version of its count.
    pub key: Vec<(Symbol, [String; 2])>,
    /// The leaders whose colors the `Done` symbols have. If there is room, the key counts those separately.
    pub shares: Vec<Share>,
    /// Where the time of that outage went. `None` if this kind of system has no such row.
    pub breakdown: Option<Note>,
}

impl Results {
    pub(super) fn height(&self, width: f64) -> f64 {
        let rows = if self.breakdown.is_some() { 4.0 } else { 3.0 };
        rows * if width < 500.0 { 18.0 } else { 25.0 }
    }

    /// Draws as many of the rows as fit in `area`.
    pub(super) fn draw(&self, area: Rect, view: &SystemView) -> Vec<Mark> {
        let rows = ((area.h / MIN_ROW_PX) as usize).clamp(1, 3 + usize::from(self.breakdown.is_some()));
        let step = area.h / rows as f64;
        let size = if step > 22.0 { 14.0 } else { MIN_FONT_PX };
        let start = |row: usize| Point::new(area.x, area.y + step * (row as f64 + 0.5));
        let font = Font::bold(size + 1.0);
        let title = font.pick_or_shorten(std::slice::from_ref(&self.title), MAX_TITLE_PX.max(area.w / 2.0));
        let rest = area.w - font.width(&title) - 10.0;
        let (first, width) = if rows == 1 { (start(0).offset(area.w - rest, 0.0), rest) } else { (start(1), area.w) };
        let capacity = view.result_count.unwrap_or((width / MIN_CIRCLE_PITCH_PX) as usize).clamp(1, MAX_ITEMS);
        let pitch = (width / capacity as f64).min(step + 2.0);
        let latest = &self.items[self.items.len().saturating_sub(capacity)..];
        let mut marks = vec![Mark::Text(font.label(title, start(0), Anchor::Start, "st-ink"))];
        for (index, symbol) in latest.iter().enumerate() {
            marks.extend(symbol.draw(first.offset(pitch * (index as f64 + 0.5), 0.0), pitch));
        }
        if rows > 1 {
            marks.push(fitted(
                Font::bold(size),
                &self.delay,
                rest,
                start(0).offset(area.w, 0.0),
                Anchor::End,
                "st-soft",
            ));
        }
        if rows > 2 {
            marks.extend(self.draw_key(start(2), area.w, Font::regular(size), pitch.min(MIN_CIRCLE_PITCH_PX + 1.0)));
        }
        if let Some(breakdown) = self.breakdown.as_ref().filter(|_| rows > 3) {
            marks.push(fitted(Font::regular(size), breakdown, area.w, start(3), Anchor::Start, "st-soft"));
        }
        marks
    }

    /// Everything that `draw` shows if it has room, one line for the counts and one for the delay.
    pub(super) fn describe(&self) -> Vec<String> {
        let entries = self.key_versions().swap_remove(0);
        let mut key: Vec<String> = entries.iter().map(|&(_, text)| text.into()).collect();
        // The row draws a request in flight before the key counts it.
        let count = self.items.iter().filter(|&&symbol| symbol == Symbol::Pending).count();
        if count > 0 && entries.iter().all(|&(symbol, _)| symbol != Symbol::Pending) {
            key.push(t!("system-results-in-flight", count));
        }
        let counts = if key.is_empty() { t!("system-results-empty").into() } else { key.join("; ") };
        let mut lines = vec![format!("{}: {counts}", self.title)];
        if let Some(delay) = self.delay.first() {
            let parts = self.breakdown.iter().flatten().next().map(|parts| format!(" ({parts})"));
            lines.push(sentence_case(delay) + &parts.unwrap_or_default());
        }
        lines
    }

    /// The versions of the key, best first. The leaders' shares never cost another count its wording or its place.
    fn key_versions(&self) -> Vec<Vec<(Symbol, &str)>> {
        let mut versions = Vec::new();
        for length in [0, 1] {
            let entries = self.key.iter().map(|(symbol, texts)| (symbol.uncolored(), texts[length].as_str()));
            let others = entries.clone().filter(|(symbol, _)| !matches!(symbol, Symbol::Done(_)));
            // Only the first share says what is counted, and it may leave that out if others follow.
            for first_length in (length..2).take(self.shares.len()) {
                let shares = self.shares.iter().enumerate().map(|(index, share)| {
                    (Symbol::Done(share.color), share.texts[if index == 0 { first_length } else { 1 }].as_str())
                });
                versions.push(shares.chain(others.clone()).collect());
            }
            versions.push(entries.collect());
        }
        versions
    }

    fn draw_key(&self, start: Point, width: f64, font: Font, pitch: f64) -> Vec<Mark> {
        const GAP_PX: f64 = 8.0;
        let entry_width = |text: &str| pitch + 2.0 + font.width(text) + GAP_PX;
        let fits =
            |key: &&Vec<(Symbol, &str)>| key.iter().map(|(_, text)| entry_width(text)).sum::<f64>() <= width + GAP_PX;
        let versions = self.key_versions();
        let mut marks = Vec::new();
        let mut x = 0.0;
        for &(symbol, text) in versions.iter().find(fits).or(versions.last()).into_iter().flatten() {
            if x + entry_width(text) > width + GAP_PX {
                break;
            }
            let class = if matches!(symbol, Symbol::Missing | Symbol::Repeated) { "st-bad" } else { "st-soft" };
            marks.extend(symbol.draw(start.offset(x + pitch / 2.0, 0.0), pitch));
            marks.push(Mark::Text(font.label(text, start.offset(x + pitch + 2.0, 0.0), Anchor::Start, class)));
            x += entry_width(text);
        }
        marks
    }
}

impl Symbol {
    fn uncolored(self) -> Symbol {
        if let Symbol::Done(_) = self { Symbol::Done(None) } else { self }
    }

    fn draw(self, at: Point, pitch: f64) -> Vec<Mark> {
        if pitch < MIN_CIRCLE_PITCH_PX {
            return self.draw_bar(at, pitch - 2.6);
        }
        let radius = 0.43 * pitch;
        let circle = |class| Mark::Circle(at, radius, class);
        let sign = |text: &str, class| Mark::Text(Font::bold(MIN_FONT_PX).label(text, at, Anchor::Middle, class));
        match self {
            Symbol::Done(color) => {
                let [a, b, c] =
                    [(-0.45, 0.0), (-0.1, 0.38), (0.45, -0.35)].map(|(x, y)| at.offset(x * radius, y * radius));
                vec![Mark::Colored(
                    color,
                    vec![circle("st-solid"), Mark::Path(format!("M{a}L{b} {c}"), "st-stroke-on")],
                )]
            }
            Symbol::Missing => vec![circle("st-damaged"), Mark::Path(cross_path(at, 0.36 * radius), "st-badge-icon")],
            Symbol::Repeated => vec![circle("st-damaged"), sign("!", "st-on-damaged")],
            Symbol::Unknown => vec![circle("st-card"), sign("?", "st-ink")],
            Symbol::Failed => vec![circle("st-card")],
            Symbol::Pending => vec![Mark::Circle(at, 2.5, "st-arrow")],
        }
    }

    /// The bars differ in height and fill as well as in color.
    fn draw_bar(self, at: Point, width: f64) -> Vec<Mark> {
        let bar = |dy, height, class| Mark::Box(Rect::from_center(at.offset(0.0, dy), width, height), 1.5, class);
        match self {
            Symbol::Done(color) => vec![Mark::Colored(color, vec![bar(0.0, 11.0, "st-solid")])],
            Symbol::Missing => vec![bar(0.0, 16.0, "st-damaged")],
            Symbol::Repeated => vec![bar(-5.0, 6.0, "st-damaged"), bar(5.0, 6.0, "st-damaged")],
            Symbol::Unknown => vec![bar(0.0, 11.0, "st-delay"), bar(2.75, 5.5, "st-arrow")],
            Symbol::Failed => vec![bar(0.0, 11.0, "st-delay")],
            Symbol::Pending => vec![Mark::Circle(at, 2.0, "st-arrow")],
        }
    }
}
