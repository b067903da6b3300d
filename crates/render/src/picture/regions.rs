//! Draws a cluster's regions: their titles, and one link with its latency between each two of them.
//!
//! The layout needs only `region_groups`. The rest is reached through `Boxes::CARDS`.

use super::links::{cut_class, stub};
use super::mark::Mark;
use super::route::Route;
use super::state::StageState;
use super::text::{Font, MIN_FONT_PX};
use super::{Context, Picture, backdrop};
use crate::anchor::Anchor;
use crate::model::{Point, Rect};
use conclave_engine::sim::{MILLISECOND, Micros, ProcessId, Region, links_between};
use conclave_text::{duration_parts, format_duration, t};

/// How far a latency is from its straight link, which leaves room for the messages.
const LABEL_OFFSET_PX: f64 = 21.0;

impl StageState {
    /// The nodes of each region, followed by any other nodes. Empty if one line between each two groups can't show
    /// the state of all the links between them.
    pub(super) fn region_groups(&self) -> Vec<Vec<ProcessId>> {
        let regions = &self.labels.regions;
        let group_of = |node| regions.iter().take_while(|region| !region.nodes.contains(node)).count();
        let mut groups = vec![Vec::new(); regions.len() + 1];
        for node in self.scene.nodes.iter().filter_map(|node| node.process).filter(|process| process.is_node()) {
            groups[group_of(node)].push(node);
        }
        for link in self.scene.links.iter().filter(|link| link.b.is_node() && group_of(link.a) != group_of(link.b)) {
            let is_cut = self.is_trunk_cut(&groups[group_of(link.a)], &groups[group_of(link.b)]);
            if link.cut_a_to_b != is_cut || link.cut_b_to_a != is_cut || (link.lossy || link.stalled) && !is_cut {
                return Vec::new();
            }
        }
        groups.pop_if(|others| others.is_empty());
        // A region that has only members of the service can't be drawn without the service.
        groups.retain(|_| regions.iter().all(|region| !region.nodes.is_empty()));
        groups
    }

    pub(super) fn is_trunk_cut(&self, one: &[ProcessId], other: &[ProcessId]) -> bool {
        self.link(one[0], other[0]).is_some_and(|link| link.cut_a_to_b)
    }
}

impl Picture {
    /// Each region with its area. Empty if the regions aren't drawn.
    pub fn region_areas(&self) -> Vec<(Region, Rect)> {
        let areas = self.layout.areas.iter().copied().filter(|_| self.layout.arrangement.has_regions);
        self.state.labels.regions.iter().cloned().zip(areas.chain(self.layout.sites.iter().copied())).collect()
    }
}

/// The titles of the regions, and the links between them.
pub(super) fn region_marks(context: Context) -> Vec<Mark> {
    let (mut marks, groups) = (Vec::new(), &context.layout.arrangement.groups);
    if !context.layout.arrangement.has_regions {
        return marks;
    }
    for (index, region) in context.state.labels.regions.iter().enumerate() {
        marks.extend(title(context, index, &region.name));
    }
    for right in 0..groups.len() {
        (0..right).for_each(|left| marks.extend(trunk(context, left, right)));
    }
    marks
}

/// A region's name and status, on two lines if they don't fit on one.
fn title(context: Context, group: usize, region: &str) -> Vec<Mark> {
    let Some((sentence, status)) = describe_failure(context, region, &context.layout.arrangement.groups[group]) else {
        return vec![backdrop::title(context, group, &[region.to_owned()])];
    };
    let area = context.layout.areas[group];
    let font = Font::bold(MIN_FONT_PX);
    if font.width(&sentence) <= area.w - 12.0 {
        return vec![backdrop::title(context, group, &[sentence, region.to_owned()])];
    }
    let line = |versions: &[&str], y: f64| {
        let at = Point::new(area.center().x, area.y + y);
        Mark::Text(font.label(font.pick_or_shorten(versions, area.w - 4.0), at, Anchor::Middle, "st-soft"))
    };
    vec![line(&[region], 11.0), line(&status, 24.0)]
}

/// A sentence such as "east is down", and versions of the status alone, longest first. `None` if the region works.
fn describe_failure(context: Context, region: &str, own: &[ProcessId]) -> Option<(String, [&'static str; 2])> {
    let state = context.state;
    if own.iter().all(|&node| state.is_down(node)) {
        return Some((
            t!("stage-region-down", region),
            [t!("stage-region-down-below-name"), t!("stage-region-down-short")],
        ));
    }
    let is_cut_off =
        context.layout.arrangement.groups.iter().all(|other| other == own || state.is_trunk_cut(own, other));
    is_cut_off.then(|| {
        (t!("stage-region-cut-off", region), [t!("stage-region-cut-off-below-name"), t!("stage-region-cut-off-short")])
    })
}

/// The link between two regions, with its latency or a break.
fn trunk(context: Context, left: usize, right: usize) -> Vec<Mark> {
    let (state, arrangement, route) = (context.state, &context.layout.arrangement, context.layout.trunk(left, right));
    let (one, other) = (&arrangement.groups[left], &arrangement.groups[right]);
    if state.is_trunk_cut(one, other) {
        return [route, route.reversed()].into_iter().flat_map(|half| stub(half, 0.5, cut_class(context))).collect();
    }
    let links = links_between(one, other, true).into_iter();
    let latency = links
        .map(|(from, to)| state.timing.delay(from, to))
        .fold((Micros::MAX, 0), |all, link| (all.0.min(link.0), all.1.max(link.1)));
    let is_idle = [one, other].iter().any(|nodes| nodes.iter().all(|&node| state.is_down(node)));
    let mut marks = vec![Mark::Path(route.path(), if is_idle { "st-link st-idle" } else { "st-link" })];
    // With more regions, the arches would cross each other's labels.
    if route.is_straight() || arrangement.groups.len() == 3 {
        marks.extend(latency_labels(route, latency));
    }
    marks
}

fn latency_labels(route: Route, latency: (Micros, Micros)) -> Vec<Mark> {
    let (times, one_way, font) = (latency_texts(latency), t!("stage-one-way"), Font::regular(14.0));
    let (middle, in_full) = (route.point_at(0.5), format!("{} {one_way}", times[0]));
    let label =
        |font: Font, text, dx, dy, anchor| Mark::Text(font.label(text, middle.offset(dx, dy), anchor, "st-soft"));
    if route.to.y > route.from.y + 1.0 {
        let (dx, anchor) = if route.from.x < route.to.x { (-20.0, Anchor::End) } else { (20.0, Anchor::Start) };
        return vec![label(font, font.pick_or_shorten(&[in_full], 150.0), dx, 0.0, anchor)];
    }
    let lines = match route.is_straight() {
        true => vec![(times, -LABEL_OFFSET_PX), (vec![one_way.to_owned()], LABEL_OFFSET_PX)],
        false => vec![(vec![in_full], -16.0)],
    };
    let fitted = lines.iter().map_while(|(choices, dy)| {
        let (font, text) = font.pick_or_shrink(choices, route.from.distance(route.to))?;
        Some(label(font, text, 0.0, *dy, Anchor::Middle))
    });
    fitted.collect()
}

/// Versions of a latency, longest first: `30–40 ms`, then `~35 ms`.
fn latency_texts((low, high): (Micros, Micros)) -> Vec<String> {
    let high_text = format_duration(high);
    if format_duration(low) == high_text {
        return vec![high_text];
    }
    let (low_number, low_unit) = duration_parts(low);
    let has_same_unit = low_unit == duration_parts(high).1;
    let low_text = if has_same_unit { low_number } else { format_duration(low) };
    let mean = (low + high) / 2;
    let rounded = if mean < MILLISECOND { mean } else { (mean + MILLISECOND / 2) / MILLISECOND * MILLISECOND };
    vec![format!("{low_text}–{high_text}"), format!("~{}", format_duration(rounded))]
}
