//! The links and the partition's line as controls. They share one tab stop, and the arrow keys move between them.

use super::context::StageContext;
use crate::ui::browser::dom::{focus, on_assistive_click, target_element};
use crate::ui::features::overlays::stage_menu::Trigger;
use conclave_render::picture::{Hit, LineTarget};
use leptos::prelude::*;
use web_sys::KeyboardEvent;

/// A pair of scissors and a plus sign, centered on the origin.
const CUT_ICON: &str =
    "M-2.5 2.5L6-6M2.5 2.5L-6-6M-2 4.5a2.5 2.5 0 1 0-5 0 2.5 2.5 0 1 0 5 0M7 4.5a2.5 2.5 0 1 0-5 0 2.5 2.5 0 1 0 5 0";
const HEAL_ICON: &str = "M-6 0H6M0-6V6";

#[component]
pub(super) fn LineControls(ctx: StageContext) -> impl IntoView {
    let count = Memo::new(move |_| ctx.signals.lines.with(Vec::len));
    // A new partition's line comes first, and takes the tab stop.
    let controls = move || {
        let tab_stop = RwSignal::new(0);
        (0..count.get()).map(|index| line_control(ctx, index, tab_stop)).collect_view()
    };
    view! { <g>{controls}</g> }
}

fn line_control(ctx: StageContext, index: usize, tab_stop: RwSignal<usize>) -> impl IntoView {
    let lines = ctx.signals.lines;
    let text = move |format: fn(&LineTarget) -> String| {
        move || lines.with(|lines| lines.get(index).map(format).unwrap_or_default())
    };
    let activate = move || {
        if let Some(route) = lines.with_untracked(|lines| Some(lines.get(index)?.route)) {
            ctx.activate(Hit::Line(index), route.point_at(0.5), Trigger::Keyboard);
        }
    };
    let on_key = move |event: KeyboardEvent| {
        let Some(line) = target_element(&event) else { return };
        match event.key().as_str() {
            "Enter" | " " => activate(),
            "ArrowRight" | "ArrowDown" => {
                focus(line.next_element_sibling().or(line.parent_element().and_then(|all| all.first_element_child())))
            }
            "ArrowLeft" | "ArrowUp" => focus(
                line.previous_element_sibling().or(line.parent_element().and_then(|all| all.last_element_child())),
            ),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    };
    view! {
        <g
            class=if ctx.locked { "link-control" } else { "link-control cuttable" }
            class:hovered=move || ctx.hovered.get() == Some(Hit::Line(index))
            role="button"
            aria-label=text(|line| line.description.clone())
            tabindex=move || if tab_stop.get() == index { "0" } else { "-1" }
            on:click=on_assistive_click(activate)
            on:keydown=on_key
            on:focusin=move |_| tab_stop.set(index)
        >
            <title>{text(|line| line.description.clone())}</title>
            <path class="link-target" d=text(|line| line.route.path())/>
            <g class="link-scissors" transform=text(|line| format!("translate({})", line.route.point_at(0.5)))>
                <circle r="14"/>
                <path d=text(|line| if line.cuts > 0 { HEAL_ICON } else { CUT_ICON }.to_owned())/>
            </g>
        </g>
    }
}
