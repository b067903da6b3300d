//! Draws a gesture in progress, with a label that says what releasing it will do. Styles are in `style/gestures.css`.

use super::{Gesture, LineTarget};
use crate::anchor::Anchor;
use crate::model::{Point, Rect};
use crate::picture::sides::future_title;
use crate::picture::{Font, Mark, Picture, Place, Route};
use conclave_engine::sim::ProcessId;
use conclave_text::{format_nodes, t};

const LINE_HEIGHT_PX: f64 = 19.0;
const PADDING_PX: f64 = 8.0;
/// How far a swipe's label is from the pointer, so that a finger doesn't cover it.
const FINGER_PX: f64 = 40.0;
/// A label counts any more nodes than this instead of naming them.
const MAX_NAMES: usize = 3;

impl Picture {
    /// Where to draw `process` while its center is dragged to `at`. It stays inside the picture.
    pub fn dragged_center(&self, process: ProcessId, at: Point) -> Point {
        let size = self.layout.place(process).map_or(0.0, |place| 2.0 * (place.outer_radius + PADDING_PX));
        self.keep_inside(Rect::from_center(at, size, size)).center()
    }

    /// Everything that goes under `process` while it is dragged to `at`. This replaces the picture's links.
    pub fn drag_preview(&self, process: ProcessId, at: Point) -> Vec<Mark> {
        let Some(home) = self.layout.place(process) else { return Vec::new() };
        let (gesture, center) = (self.drag_gesture(process, at), self.dragged_center(process, at));
        let mut marks = self.stretched_links(home, center, gesture.is_some());
        marks.push(Mark::Circle(home.center, home.radius, "gesture-origin"));
        let (title, side) = match gesture {
            Some(Gesture::Join { host, .. }) => {
                let area = self.layout.group_of(host).filter(|_| self.layout.areas.len() > 1);
                marks.extend(area.map(|group| Mark::Box(self.layout.areas[group], 20.0, "gesture-host")));
                let is_last = self.state.sides.len() == 2 && self.side_of(process).len() == 1;
                let title = match area {
                    _ if is_last => t!("gesture-drop-heal").into(),
                    Some(_) => t!("gesture-drop-join").into(),
                    None => t!("gesture-drop-join-node", node = self.name(host)),
                };
                (title, [self.side_of(host), vec![process]].concat())
            }
            Some(_) => (t!("gesture-drop-cut-off", node = self.name(process)), vec![process]),
            None => return marks,
        };
        let (label, text) = self.label(title, self.outlook(&side), center, home.outer_radius);
        let node = Rect::from_center(center, 0.0, 0.0).inflate(home.outer_radius + PADDING_PX);
        marks.push(if side.len() == 1 {
            let (x, y) = (node.x.min(label.x), node.y.min(label.y));
            let (right, bottom) = (node.right().max(label.right()), node.bottom().max(label.bottom()));
            Mark::Box(Rect::new(x, y, right - x, bottom - y), 20.0, "gesture-island")
        } else {
            Mark::Box(label, 10.0, "gesture-label")
        });
        marks.extend(text);
        marks
    }

    /// A swipe along `path`, and the links that it will cut.
    pub fn swipe_preview(&self, path: &[Point]) -> Vec<Mark> {
        let Some(&end) = path.last() else { return Vec::new() };
        let (mut marks, title, outlook) = match self.swipe_gesture(path) {
            Some(Gesture::CutOff(side, _)) => {
                let title = if side.len() > MAX_NAMES {
                    t!("gesture-release-cut-off-many", count = side.len())
                } else {
                    t!("gesture-release-cut-off", nodes = self.state.names.apply(format_nodes(&side)))
                };
                (self.side_preview(&side), title, self.outlook(&side))
            }
            Some(_) => {
                let lines = self.crossed_lines(path);
                (lines.iter().flat_map(marked).collect(), t!("gesture-release-cut", count = lines.len()), None)
            }
            None => (Vec::new(), t!("gesture-swipe-hint").to_owned(), None),
        };
        let points: Vec<String> = path.iter().map(Point::to_string).collect();
        marks.push(Mark::Path(format!("M{}", points.join("L")), "gesture-trail"));
        let (label, text) = self.label(title, outlook, end, FINGER_PX);
        marks.push(Mark::Box(label, 10.0, "gesture-label"));
        marks.extend(text);
        marks
    }

    /// Every process as a checkbox, with those in `side` checked.
    pub fn picker_preview(&self, side: &[ProcessId]) -> Vec<Mark> {
        let mut marks = self.side_preview(side);
        for place in self.layout.places.iter().filter(|place| !place.is_in_hub) {
            let at = place.center.on_ellipse(place.outer_radius, place.outer_radius, -45.0);
            let checkbox = Rect::from_center(at, 18.0, 18.0);
            if side.contains(&place.process) {
                marks.push(Mark::Box(checkbox, 4.0, "gesture-checked"));
                marks.push(Mark::Path(format!("M{}l3 3.5 6-7", at.offset(-4.5, 0.0)), "gesture-check"));
            } else {
                marks.push(Mark::Box(checkbox, 4.0, "gesture-label"));
            }
        }
        marks
    }

    /// Circles the members of `side`, and marks the links between them and the others.
    fn side_preview(&self, side: &[ProcessId]) -> Vec<Mark> {
        let leaves_side = |line: &&LineTarget| {
            let (a, b) = line.ends;
            line.is_lit && line.cuts < 2 && b != ProcessId::Store && side.contains(&a) != side.contains(&b)
        };
        let places = side.iter().filter_map(|&process| self.layout.place(process));
        let rings = places.map(|place| Mark::Circle(place.center, place.outer_radius + 1.0, "gesture-host"));
        self.lines().iter().filter(leaves_side).flat_map(marked).chain(rings).collect()
    }

    /// The picture's links, with those of the node at `home` following it to `center`.
    fn stretched_links(&self, home: &Place, center: Point, is_leaving: bool) -> Vec<Mark> {
        let mut marks = Vec::new();
        for link in self.links.iter().filter(|link| link.is_lit) {
            let (a, b) = (link.model.a, link.model.b);
            if home.is_in_hub || a != home.process && b != home.process {
                marks.extend(link.marks.iter().cloned());
                continue;
            }
            let (other, end) = if a == home.process { (b, link.route.to) } else { (a, link.route.from) };
            let place = self.layout.place(other).filter(|place| !place.is_in_hub);
            let (end, radius) = place.map_or((end, 0.0), |place| (place.center, place.radius));
            let is_cut = link.model.cut_a_to_b || is_leaving && other != ProcessId::Store;
            let class = if is_cut { "st-link st-severed" } else { "st-link" };
            marks.push(Mark::Path(Route::straight(center, end).trim(home.radius, radius).path(), class));
        }
        marks
    }

    /// Whether `side` will have a majority or reach the service. `None` if it is the whole cluster, or if a question
    /// is open.
    fn outlook(&self, side: &[ProcessId]) -> Option<String> {
        let is_shown = side.len() < self.state.processes().count() && !self.options.hides_outcome;
        let servers = self.state.processes().filter(|(process, ..)| !process.is_node()).count();
        let crashed =
            side.iter().copied().filter(|&process| process.is_node() && self.state.is_down(process)).collect();
        // The members of a service in regions decide which side reaches it.
        (is_shown && self.state.service_quorum.is_none())
            .then(|| future_title(side, &self.state, crashed, servers as u8))
    }

    /// The box and the text of a label that is `distance` above `at`, or below it if there is no room.
    fn label(&self, title: String, detail: Option<String>, at: Point, distance: f64) -> (Rect, Vec<Mark>) {
        let mut lines = vec![(Font::bold(14.0), title, "st-ink")];
        lines.extend(detail.map(|detail| (Font::regular(13.0), detail, "st-soft")));
        let width = lines.iter().map(|(font, text, _)| font.width(text)).fold(0.0, f64::max);
        let width = (width + 1.0).min(self.layout.bounds.w - 4.0 * PADDING_PX);
        let height = lines.len() as f64 * LINE_HEIGHT_PX + 2.0 * PADDING_PX;
        let offset = (distance + height / 2.0) * if at.y > distance + height { -1.0 } else { 1.0 };
        let rect = self.keep_inside(Rect::from_center(at.offset(0.0, offset), width + 3.0 * PADDING_PX, height));
        let text = lines.into_iter().enumerate().map(|(index, (font, text, class))| {
            let at = Point::new(rect.center().x, rect.y + PADDING_PX + (index as f64 + 0.5) * LINE_HEIGHT_PX);
            Mark::Text(font.label(font.pick_or_shorten(&[text], width), at, Anchor::Middle, class))
        });
        (rect, text.collect())
    }

    fn keep_inside(&self, rect: Rect) -> Rect {
        let bounds = self.layout.bounds.inflate(-2.0);
        let x = rect.x.min(bounds.right() - rect.w).max(bounds.x);
        Rect { x, y: rect.y.min(bounds.bottom() - rect.h).max(bounds.y), ..rect }
    }
}

fn marked(line: &LineTarget) -> [Mark; 2] {
    ["gesture-cut-wash", "gesture-cut"].map(|class| Mark::Path(line.route.path(), class))
}
