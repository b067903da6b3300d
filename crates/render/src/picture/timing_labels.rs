//! Writes custom delays on their links. A footnote covers the other links, and the timeouts of nodes without a label.
//!
//! These labels have no reserved place, because most runs have none. Each takes the first free spot, or is left to the
//! footnote. The code is reached through `Boxes::ALL`.

use super::mark::{Mark, chevron_path, labels_in};
use super::text::{Font, MIN_FONT_PX};
use super::timing::{Delay, format_timeout, shows_timeouts};
use super::{LinkView, Picture};
use crate::anchor::Anchor;
use crate::model::{Point, Rect};
use conclave_engine::sim::{ProcessId, SECOND};
use conclave_text::{format_bare_range, format_exact_range, t};

/// More labels than this would bury the links.
const MAX_LABELS: usize = 12;
/// Where a label may be along its link, best first.
const SPOTS: [f64; 13] = [0.5, 0.45, 0.55, 0.4, 0.6, 0.35, 0.65, 0.3, 0.7, 0.25, 0.75, 0.2, 0.8];

/// A delay to write on the link `picture.links[link]`.
#[derive(Clone, Copy)]
struct LinkDelay {
    link: usize,
    from: ProcessId,
    to: ProcessId,
    delay: Delay,
    /// Whether the other direction has a different delay.
    is_one_way: bool,
}

struct PlacedDelay {
    delay: LinkDelay,
    bounds: Rect,
    marks: Vec<Mark>,
}

pub(super) fn label_timing(picture: &mut Picture) {
    if !picture.has_timing_labels() {
        return;
    }
    let font = Font::bold(if picture.layout.is_compact() { MIN_FONT_PX } else { 14.0 });
    let (wanted, mut taken) = (wanted_labels(picture), node_labels(picture));
    let [with_units, bare] = [true, false].map(|has_unit| place_all(picture, &wanted, font, has_unit, taken.clone()));
    let placed = if bare.len() > with_units.len() { bare } else { with_units };
    taken.extend(placed.iter().map(|label| label.bounds));
    let lines = [other_delays(picture, &placed), unlabeled_timeouts(picture)];
    picture.timing = footnote(picture, &lines, Font::regular(font.size), &taken);
    for PlacedDelay { delay, marks, .. } in placed {
        picture.links[delay.link].straighten();
        picture.timing.extend(marks);
    }
}

/// The delay that needs no label: the default, or the one inside the first region that has a link.
fn usual_delay(picture: &Picture) -> Delay {
    let timing = &picture.state.timing;
    let local = picture.links.first().filter(|_| picture.layout.arrangement.has_regions);
    local.map_or(timing.default_delay, |link| timing.delay(link.model.a, link.model.b))
}

fn wanted_labels(picture: &Picture) -> Vec<LinkDelay> {
    let (timing, usual, mut wanted) = (&picture.state.timing, usual_delay(picture), Vec::new());
    // One line stands for the links to all the servers of an ensemble.
    let has_ensemble = picture.state.find(ProcessId::Server(2)).is_some();
    for (link, LinkView { model, is_lit, .. }) in picture.links.iter().enumerate() {
        let is_single = model.b.is_node() || model.b != ProcessId::Store && !has_ensemble;
        if !is_lit || !is_single || model.cut_a_to_b || model.cut_b_to_a {
            continue;
        }
        let is_one_way = timing.delay(model.a, model.b) != timing.delay(model.b, model.a);
        for (from, to) in [(model.a, model.b), (model.b, model.a)].into_iter().take(1 + usize::from(is_one_way)) {
            let delay = timing.delay(from, to);
            wanted.extend((delay != usual).then_some(LinkDelay { link, from, to, delay, is_one_way }));
        }
    }
    if wanted.len() > MAX_LABELS { Vec::new() } else { wanted }
}

/// The bounds of the text and the vote boxes next to the nodes.
fn node_labels(picture: &Picture) -> Vec<Rect> {
    let mut bounds = Vec::new();
    for node in &picture.nodes {
        let mut own: Vec<Rect> = labels_in(&node.note).iter().map(|label| label.bounds()).collect();
        if let [Mark::Colored(_, boxes)] = &node.votes[..] {
            own.extend(boxes.iter().filter_map(|mark| match *mark {
                Mark::Circle(at, radius, _) => Some(Rect::from_center(at, 2.0 * radius, 2.0 * radius)),
                _ => None,
            }));
        }
        let center = node.place.center;
        bounds.extend(own.into_iter().map(|rect| Rect { x: rect.x + center.x, y: rect.y + center.y, ..rect }));
    }
    bounds
}

/// Whether `bounds` is on the stage and touches nothing but the link numbered `own_link`.
fn is_free(picture: &Picture, bounds: Rect, own_link: Option<usize>, taken: &[Rect]) -> bool {
    let layout = &picture.layout;
    // A label on a link has padding, which another link may graze.
    let inner = bounds.inflate(if own_link.is_some() { -1.0 } else { 0.0 });
    let is_crossed =
        |(index, link): (usize, &LinkView)| link.is_lit && Some(index) != own_link && link.route.crosses(inner);
    layout.areas.iter().any(|area| area.contains(bounds))
        && !taken.iter().chain(&layout.hub).any(|other| other.intersects(bounds))
        && !layout.places.iter().any(|place| bounds.intersects_circle(place.center, place.radius + 2.0))
        && !picture.links.iter().enumerate().any(is_crossed)
}

fn place_all(
    picture: &Picture,
    wanted: &[LinkDelay],
    font: Font,
    has_unit: bool,
    mut taken: Vec<Rect>,
) -> Vec<PlacedDelay> {
    let place = |&delay: &LinkDelay| {
        let needs_unit = has_unit || delay.delay.1 >= 10 * SECOND;
        let text = if needs_unit { format_exact_range(delay.delay) } else { format_bare_range(delay.delay) };
        let placed = place_label(picture, delay, font, &text, &taken)?;
        taken.push(placed.bounds);
        Some(placed)
    };
    wanted.iter().filter_map(place).collect()
}

/// The label of one direction has an arrow in front of it, and prefers the sender's half of the link.
fn place_label(picture: &Picture, delay: LinkDelay, font: Font, text: &str, taken: &[Rect]) -> Option<PlacedDelay> {
    let link = &picture.links[delay.link];
    let route = if delay.from == link.model.a { link.route } else { link.route.reversed() };
    let arrow_width = if delay.is_one_way { font.size + 2.0 } else { 0.0 };
    let (width, height) = (font.width(text) + arrow_width + 8.0, font.size + 4.0);
    let bounds_at = |fraction: f64| Rect::from_center(route.point_at(fraction), width, height);
    let mut spots = delay.is_one_way.then_some(0.25).into_iter().chain(SPOTS);
    let fraction = spots.find(|&fraction| is_free(picture, bounds_at(fraction), Some(delay.link), taken))?;
    let (bounds, degrees) = (bounds_at(fraction), route.degrees_at(fraction));
    let (center, ahead) = (bounds.center(), if route.to.x < route.from.x { -1.0 } else { 1.0 });
    let label = font.label(text, center.offset(-ahead * arrow_width / 2.0, 0.0), Anchor::Middle, "st-ink");
    let mut marks = vec![Mark::Box(bounds, 5.0, "st-delay"), Mark::Text(label)];
    if delay.is_one_way {
        let middle = center.offset(ahead * (width - arrow_width - 4.0) / 2.0, 0.0);
        let [tail, tip] = [-5.5, 5.5].map(|distance| middle.on_ellipse(distance, distance, degrees));
        marks.push(Mark::Path(format!("M{tail}L{tip}{}", chevron_path(tip, degrees)), "st-direction"));
    }
    Some(PlacedDelay { delay, bounds, marks })
}

/// Versions of the line that gives the range of the delays that have no label. Empty if no link needs one.
fn other_delays(picture: &Picture, placed: &[PlacedDelay]) -> Vec<String> {
    let (layout, usual) = (&picture.layout, usual_delay(picture));
    let is_labeled = |from, to| {
        placed.iter().map(|label| label.delay).any(|label| {
            (label.from, label.to) == (from, to) || !label.is_one_way && (label.from, label.to) == (to, from)
        })
    };
    let mut range: Option<Delay> = None;
    for link in picture.state.scene.links.iter().filter(|link| !link.cut_a_to_b && !link.cut_b_to_a) {
        for (from, to) in [(link.a, link.b), (link.b, link.a)] {
            if layout.group_of(from) == layout.group_of(to) && !is_labeled(from, to) {
                let (low, high) = picture.state.timing.delay(from, to);
                range = Some(range.map_or((low, high), |range| (range.0.min(low), range.1.max(high))));
            }
        }
    }
    match range.map(|range| (range, format_exact_range(range))) {
        Some((_, time)) if !placed.is_empty() => {
            vec![t!("stage-other-links", time), t!("stage-other-links-short", time)]
        }
        Some((range, time)) if range != usual => vec![t!("stage-all-links", time)],
        _ => Vec::new(),
    }
}

/// Versions of the line that lists the timeouts of the nodes that have no room for a label.
fn unlabeled_timeouts(picture: &Picture) -> Vec<String> {
    let has_no_slot = |node: ProcessId| picture.layout.place(node).is_some_and(|place| place.slot.is_none());
    let timeouts = picture
        .state
        .timing
        .timeouts
        .iter()
        .filter(|timeout| shows_timeouts(picture.context()) && has_no_slot(timeout.0));
    let entries: Vec<String> =
        timeouts.map(|&(node, timeout)| format!("{} {}", picture.name(node), format_timeout(timeout))).collect();
    let version = |shown: usize| {
        let timeouts = entries[..shown].join(", ");
        match entries.len() - shown {
            0 => t!("stage-timeouts", timeouts),
            more => t!("stage-timeouts-and-more", timeouts, more),
        }
    };
    (1..=entries.len()).rev().map(version).collect()
}

/// Writes the longest version of each line that fits into a corner, or else into the middle of the ring.
fn footnote(picture: &Picture, lines: &[Vec<String>], font: Font, taken: &[Rect]) -> Vec<Mark> {
    let (layout, mut taken, mut marks) = (&picture.layout, taken.to_vec(), Vec::new());
    taken.extend(layout.sites.iter().copied());
    let height = font.size + 4.0;
    let spots = |width: f64| {
        let mut spots = Vec::new();
        for area in (0..layout.areas.len()).map(|group| layout.inner_area(group).inflate(-1.0)) {
            for y in [area.bottom() - height, area.y] {
                spots.extend([area.x, area.right() - width].map(|x| Rect::new(x, y, width, height)));
            }
            spots.extend([0.0, height + 1.0].map(|dy| Rect::from_center(area.center().offset(0.0, dy), width, height)));
        }
        spots
    };
    for versions in lines {
        let fit = |text: &String| {
            let mut spots = spots(font.width(text)).into_iter();
            spots.find(|&spot| is_free(picture, spot, None, &taken)).zip(Some(text.clone()))
        };
        if let Some((spot, text)) = versions.iter().find_map(fit) {
            marks.push(Mark::Text(font.label(text, Point::new(spot.x, spot.center().y), Anchor::Start, "st-soft")));
            taken.push(spot);
        }
    }
    marks
}
