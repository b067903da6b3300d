//! Draws what flows between a system's nodes and boxes.

use super::SystemPart;
use super::plan::{Plan, Seat};
use crate::anchor::Anchor;
use crate::model::{LinkModel, Point, Rect};
use crate::picture::links::{flow_arrow, link_view};
use crate::picture::notes::Note;
use crate::picture::text::MIN_FONT_PX;
use crate::picture::{Context, Font, Label, LinkView, Mark, Route};
use conclave_engine::sim::{ProcessId, Term};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum End {
    /// A node, the service, or whatever takes the store's place in the network.
    Process(ProcessId),
    /// A box that is outside the simulated network.
    Part(SystemPart),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Arrow {
    pub node: ProcessId,
    pub other: End,
    /// Whether it points at `node`.
    pub is_inbound: bool,
    /// What flows. A line without a label is idle.
    pub label: Note,
    /// The term of the leader that it belongs to, if it carries data.
    pub color: Option<Term>,
    /// Its position among the node's calls to the store and the billing service, from 1.
    pub step: Option<usize>,
    /// Whether it continues the app's arrow from a follower to the leader.
    pub is_forward: bool,
}

impl Arrow {
    pub(super) fn idle(node: ProcessId, other: End) -> Arrow {
        Arrow { node, other, is_inbound: false, label: Vec::new(), color: None, step: None, is_forward: false }
    }

    /// `route` starts at `node`.
    fn marks(&self, route: Route) -> Vec<Mark> {
        if self.label.is_empty() {
            return vec![Mark::Path(route.path(), "st-link st-idle")];
        }
        vec![flow_arrow(if self.is_inbound { route.reversed() } else { route }, self.color)]
    }

    /// The arrow as a link that the user can cut. A link with a fault keeps its usual look.
    fn link(&self, context: Context) -> Option<LinkView> {
        let End::Process(other) = self.other else { return None };
        let (cut_a_to_b, cut_b_to_a) = context.state.find(self.node)?.1.store_cut;
        let to_store =
            LinkModel { a: self.node, b: other, cut_a_to_b, cut_b_to_a, slow: false, lossy: false, stalled: false };
        let mut model = context.state.link(self.node, other).copied().unwrap_or(to_store);
        // The delay between two regions is not a fault.
        model.slow &= context.state.sites.is_empty();
        let is_selected =
            context.options.selected_link.is_some_and(|(a, b)| (a.min(b), a.max(b)) == (model.a, model.b));
        let mut link = link_view(context, model, true, is_selected)?;
        if !is_selected && !model.is_faulty() {
            link.marks = self.marks(if model.a == self.node { link.route } else { link.route.reversed() });
        }
        Some(link)
    }
}

/// The links to the store's place and from there to the leader, for a cluster that has its usual layout.
pub(super) fn store_links(context: Context, arrows: &[Arrow]) -> Vec<LinkView> {
    let drawn = arrows.iter().filter(|arrow| arrow.is_forward || arrow.other == End::Process(ProcessId::Store));
    drawn.filter_map(|arrow| arrow.link(context)).collect()
}

/// The links, and the other arrows with all the labels.
pub(super) fn draw(context: Context, plan: &Plan, arrows: &[Arrow]) -> (Vec<LinkView>, Vec<Mark>) {
    let mut links: Vec<LinkView> = Vec::new();
    let mut marks = Vec::new();
    let mut drawn = Vec::new();
    for arrow in arrows {
        let step = arrow.step.filter(|_| plan.rect(SystemPart::Store).is_some());
        let prefix = step.map(|step| format!("{step}. ")).unwrap_or_default();
        let texts: Note = arrow.label.iter().map(|text| format!("{prefix}{text}")).collect();
        if let Some(link) = arrow.link(context) {
            let is_cut = link.model.cut_a_to_b || link.model.cut_b_to_a;
            drawn.push((link.route, if is_cut { Vec::new() } else { texts }));
            match links.iter_mut().find(|other| other.model == link.model) {
                Some(outbound) if arrow.is_inbound => outbound.marks.extend(link.marks),
                Some(_) => {}
                None => links.push(link),
            }
        } else if let Some(route) = plan.route(arrow.node, arrow.other).filter(|_| matches!(arrow.other, End::Part(_)))
        {
            marks.extend(arrow.marks(route));
            drawn.push((route, texts));
        }
    }
    for (from, to) in [(SystemPart::App, SystemPart::Proxy), (SystemPart::Api, SystemPart::Jobs)] {
        let Some((from, to)) = plan.rect(from).zip(plan.rect(to)) else { continue };
        let route = Route::straight(Point::new(from.right(), from.center().y), Point::new(to.x, from.center().y));
        let color = arrows.iter().filter(|arrow| arrow.is_inbound).filter_map(|arrow| arrow.color).max();
        marks.push(flow_arrow(route, color));
    }
    marks.extend(place_labels(context, plan, &drawn).into_iter().map(Mark::Text));
    (links, marks)
}

/// Of several arrows that carry the same thing, the one with room for the longest text gets the label.
fn place_labels(context: Context, plan: &Plan, drawn: &[(Route, Note)]) -> Vec<Label> {
    let font = Font::regular(if context.layout.is_compact() { MIN_FONT_PX } else { 14.0 });
    let mut labels: Vec<Label> = Vec::new();
    for (index, (route, texts)) in drawn.iter().enumerate() {
        if drawn[..index].iter().any(|(_, earlier)| earlier == texts) {
            continue;
        }
        let is_free = |label: &Label| {
            let bounds = label.bounds().inflate(1.5);
            let taken = plan.boxes.iter().map(|&(_, rect)| rect).chain(labels.iter().map(Label::bounds));
            let captions = plan.seats.iter().map(Seat::captions);
            context.layout.bounds.contains(bounds)
                && !taken.chain(captions).any(|rect| rect.intersects(bounds))
                && !plan.seats.iter().any(|seat| bounds.intersects_circle(seat.center, plan.radius + 2.0))
                && !drawn.iter().any(|(route, _)| route.crosses(bounds))
        };
        // Leave room below for a later step on the same arrow.
        let is_shared = drawn[index + 1..].iter().any(|(other, texts)| other == route && !texts.is_empty());
        // A label at a crossing would seem to belong to the other arrow.
        let middle = Rect::from_center(route.point_at(0.5), 8.0, 8.0);
        let is_crossed = route.control != Route::straight(route.from, route.to).control
            && drawn.iter().any(|(other, texts)| other != route && !texts.is_empty() && other.crosses(middle));
        let best = if is_shared || is_crossed { 0.26 } else { 0.5 };
        let place = |lines: Vec<&str>| {
            let mut spots =
                drawn.iter().filter(|(_, other)| other == texts).flat_map(|&(route, _)| spots(route, best, font));
            spots.find_map(|(at, anchor)| {
                let line = |(row, &text): (usize, &&str)| {
                    font.label(text, at.offset(0.0, row as f64 * (font.size + 2.0)), anchor, "st-soft")
                };
                Some(lines.iter().enumerate().map(line).collect::<Vec<_>>()).filter(|lines| lines.iter().all(is_free))
            })
        };
        let lines = texts.iter().flat_map(|text| wrappings(text)).find_map(place);
        labels.extend(lines.into_iter().flatten());
    }
    labels
}

/// `text` on one line, and then on two if it is a sum such as "invoice + key".
fn wrappings(text: &str) -> impl Iterator<Item = Vec<&str>> {
    [vec![text]].into_iter().chain(text.find(" + ").map(|at| vec![&text[..at], &text[at + 1..]]))
}

/// The places for a label beside `route`, starting at the fraction `best`.
fn spots(route: Route, best: f64, font: Font) -> Vec<(Point, Anchor)> {
    let mut spots = Vec::new();
    for gap in [4.0, 9.0, 15.0] {
        for fraction in [best, 0.5, 0.38, 0.62, 0.26, 0.74, 0.82, 0.18] {
            let at = route.point_at(fraction);
            let rise = gap + font.size / 2.0;
            let beside = [
                (0.0, -rise, Anchor::Middle),
                (gap + 3.0, 0.0, Anchor::Start),
                (-gap - 3.0, 0.0, Anchor::End),
                (0.0, rise, Anchor::Middle),
                (0.0, -rise, Anchor::Start),
                (0.0, -rise, Anchor::End),
                (0.0, rise, Anchor::Start),
                (0.0, rise, Anchor::End),
            ];
            spots.extend(beside.map(|(dx, dy, anchor)| (at.offset(dx, dy), anchor)));
        }
    }
    spots
}
