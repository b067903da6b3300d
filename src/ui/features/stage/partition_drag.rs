//! Creates a network partition by dragging a line across the stage, with a live preview of the two sides.

use super::pointer_input::{StageContext, pointer_position};
use super::positioning::position_style;
use super::signals::StageSignals;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::features::faults::partition_dialog::apply_partition;
use conclave_engine::sim::ProcessId;
use conclave_render::model::{Point, classify_sides, fmt_num, format_groups, to_rem};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;
use web_sys::PointerEvent;

/// The overlay on which the user drags a line to partition the network. Its code loads when the user first starts
/// drawing.
#[component]
pub(super) fn LazyPartitionDrag(ctx: StageContext) -> impl IntoView {
    let drawing = ctx.overlays.drawing_partition;
    let on_error = Callback::new(move |()| drawing.set(false));
    view! { <div class="held"><Lazy when=drawing on_error load=move || load_surface(ctx)/></div> }
}

chunk! { dialogs:
    fn load_surface(ctx: StageContext) -> ViewFn {
        ViewFn::from(move || view! {
            <Show when=move || ctx.overlays.drawing_partition.get()><DragSurface ctx/></Show>
        })
    }
}

#[component]
fn DragSurface(ctx: StageContext) -> impl IntoView {
    let signals = ctx.signals;
    let line = RwSignal::new(Vec::<Point>::new());
    let groups = move || line.with(|line| partition_groups(signals, line));
    let surface = NodeRef::<html::Div>::new();
    let to_stage_point = move |event: &PointerEvent| -> Point {
        let Some(surface) = surface.get_untracked() else { return Point::default() };
        let rect = surface.get_bounding_client_rect();
        let scale = signals.bounds.get_untracked().w / rect.width().max(1.0);
        let position = pointer_position(event);
        Point::new((position.x - rect.left()) * scale, (position.y - rect.top()) * scale)
    };
    let on_pointer_down = move |event: PointerEvent| {
        event.prevent_default();
        if let Some(surface) = surface.get_untracked() {
            let _ = surface.set_pointer_capture(event.pointer_id());
        }
        line.set(vec![to_stage_point(&event)]);
    };
    let on_pointer_move = move |event: PointerEvent| {
        let point = to_stage_point(&event);
        if line.with_untracked(|line| line.last().is_some_and(|last| last.distance(point) > 5.0)) {
            line.update(|line| line.push(point));
        }
    };
    let on_pointer_up = move |_: PointerEvent| {
        let final_groups = untrack(groups);
        line.set(Vec::new());
        if let [first, _, ..] = &final_groups[..] {
            ctx.overlays.drawing_partition.set(false);
            apply_partition(ctx.session, first, None);
        }
    };
    let path = move || {
        line.with(|line| {
            let points: Vec<String> = line.iter().map(|p| format!("{} {}", fmt_num(p.x), fmt_num(p.y))).collect();
            if points.len() > 1 { format!("M{}", points.join("L")) } else { String::new() }
        })
    };
    let label = move || match groups() {
        groups if groups.len() > 1 => format_groups(&groups),
        _ => t!("stage-draw-partition").to_owned(),
    };
    let label_style = move || {
        let point = line.with(|line| line.last().copied());
        let (width, scale) = (signals.area.get().w, signals.area.get().w / signals.bounds.get().w);
        let anchor = point.map_or(Point::new(width / 2.0, 40.0), |at| Point::new(at.x * scale, at.y * scale));
        let x = anchor.x.clamp(130.0, (width - 130.0).max(130.0));
        format!("left:{};top:{}", to_rem(x), to_rem((anchor.y - 40.0).max(8.0)))
    };
    view! {
        <div
            node_ref=surface
            class="divide"
            style=move || position_style(Some(signals.area.get()))
            on:pointerdown=on_pointer_down
            on:pointermove=on_pointer_move
            on:pointerup=on_pointer_up
            on:pointercancel=move |_| line.set(Vec::new())
        >
            <svg viewBox=move || signals.view_box() aria-hidden="true"><path class="part" d=path/></svg>
            <span class="divide-sides" aria-live="polite" style=label_style>{label}</span>
        </div>
    }
}

/// Groups the processes by side of `line`. Returns one group if the line separates nothing.
fn partition_groups(signals: StageSignals, line: &[Point]) -> Vec<Vec<ProcessId>> {
    let (processes, points): (Vec<ProcessId>, Vec<Point>) =
        signals.targets.with(|targets| targets.iter().map(|target| (target.process, target.center())).unzip());
    let is_far_side = classify_sides(line, &points);
    let side = |far_side: bool| -> Vec<ProcessId> {
        let sides = processes.iter().zip(&is_far_side);
        sides.filter(|(_, is_far)| **is_far == far_side).map(|(process, _)| *process).collect()
    };
    [side(false), side(true)].into_iter().filter(|group| !group.is_empty()).collect()
}
