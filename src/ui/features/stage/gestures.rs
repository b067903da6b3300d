//! Previews and applies drags and swipes. This code loads when a pointer first reaches the stage.

use super::context::{StageContext, Stroke};
use super::part_group::PartGroup;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::reactive::SetIfChanged;
use conclave_render::picture::{PartKey, Picture, render_marks};
use leptos::prelude::*;

chunk! { gestures:
    /// Applies the gesture of a released `stroke`, unless the user cancelled it while this code was loading.
    pub(super) fn finish_stroke(ctx: StageContext, stroke: Stroke) -> () { apply(ctx, &stroke) }
}

chunk! { gestures:
    #![optional]
    pub(super) fn load_preview(ctx: StageContext) -> ViewFn { ViewFn::from(move || view! { <GesturePreview ctx/> }) }
}

fn apply(ctx: StageContext, stroke: &Stroke) {
    if ctx.stroke.with_untracked(|current| current.as_ref() != Some(stroke)) {
        return;
    }
    let gesture = ctx.with_picture(|picture| match stroke {
        Stroke::Still => None,
        Stroke::Drag(process, at) => picture.drag_gesture(*process, *at),
        Stroke::Swipe(path) => picture.swipe_gesture(path),
    });
    if let Some(gesture) = gesture.flatten() {
        ctx.overlays.partition.set_if_changed(None);
        ctx.session.select(None);
        let dropped = untrack(|| ctx.dragged());
        let positions = ctx.with_picture(|picture| picture.side_positions(dropped)).unwrap_or_default();
        ctx.signals.frame.update_value(|frame| frame.options.side_positions = positions);
        ctx.session.apply_gesture(&gesture);
    }
    ctx.stroke.set(None);
}

/// The layer above the picture that shows the gesture in progress, or the partition that the user is choosing.
#[component]
fn GesturePreview(ctx: StageContext) -> impl IntoView {
    let signals = ctx.signals;
    let marks = move |picture: &Picture| match (&*ctx.stroke.read(), &*ctx.overlays.partition.read()) {
        (Some(Stroke::Drag(process, at)), _) => picture.drag_preview(*process, *at),
        (Some(Stroke::Swipe(path)), _) => picture.swipe_preview(path),
        (_, Some(side)) => picture.picker_preview(side),
        _ => Vec::new(),
    };
    let markup = Memo::new(move |_| {
        signals.targets.track();
        render_marks(&ctx.with_picture(marks).unwrap_or_default())
    });
    let dragged = Memo::new(move |_| ctx.dragged().map(|(process, _)| process));
    // A copy, so that the node passes above the island and the other nodes.
    let node = move || {
        let parts = [PartKey::Body(dragged.get()?), PartKey::Text(dragged.get()?)];
        Some(parts.map(|part| view! { <PartGroup signals part/> }))
    };
    let position = move || ctx.dragged().map(|(_, at)| format!("translate({at})"));
    view! {
        <svg class="gesture" aria-hidden="true" viewBox=move || signals.view_box()>
            <g inner_html=move || markup.get()/>
            <g class="gesture-node" transform=position>{node}</g>
        </svg>
    }
}
