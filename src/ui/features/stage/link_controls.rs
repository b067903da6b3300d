//! The links as interactive controls. They share one tab stop, and the arrow keys move between them.

use super::pointer_input::StageContext;
use crate::ui::browser::dom::{focus, target_element};
use conclave_engine::sim::ProcessId;
use conclave_state::selection::Selection;
use leptos::prelude::*;
use web_sys::{KeyboardEvent, MouseEvent};

/// A pair of scissors, centered on the origin.
const SCISSORS: &str =
    "M-2.5 2.5L6-6M2.5 2.5L-6-6M-2 4.5a2.5 2.5 0 1 0-5 0 2.5 2.5 0 1 0 5 0M7 4.5a2.5 2.5 0 1 0-5 0 2.5 2.5 0 1 0 5 0";

/// A link that the user can select.
#[derive(Clone, PartialEq)]
pub(super) struct LinkTarget {
    pub ends: (ProcessId, ProcessId),
    pub path: String,
    /// The `transform` that moves the scissors to the middle of the link.
    pub middle: String,
    pub description: String,
}

#[component]
pub(super) fn LinkControls(ctx: StageContext) -> impl IntoView {
    let count = Memo::new(move |_| ctx.signals.links.with(Vec::len));
    let tab_stop = RwSignal::new(0);
    let control = move |index| link_control(ctx, index, count, tab_stop);
    view! { <g>{move || (0..count.get()).map(control).collect_view()}</g> }
}

fn link_control(ctx: StageContext, index: usize, count: Memo<usize>, tab_stop: RwSignal<usize>) -> impl IntoView {
    let links = ctx.signals.links;
    let text = move |field: fn(&LinkTarget) -> &String| {
        move || links.with(|links| links.get(index).map(field).cloned().unwrap_or_default())
    };
    let activate = move |position: (i32, i32)| {
        if let Some((a, b)) = links.with_untracked(|links| links.get(index).map(|link| link.ends)) {
            tab_stop.set(index);
            ctx.select(Some(Selection::link(a, b)));
            ctx.open_menu(Selection::link(a, b), position);
        }
    };
    let on_click = move |event: MouseEvent| {
        event.stop_propagation();
        activate((event.client_x(), event.client_y()));
    };
    let on_key = move |event: KeyboardEvent| {
        let Some(link) = target_element(&event) else { return };
        match event.key().as_str() {
            "Enter" | " " => {
                let rect = link.get_bounding_client_rect();
                activate(((rect.left() + rect.width() / 2.0) as i32, (rect.top() + rect.height() / 2.0) as i32));
            }
            "ArrowRight" | "ArrowDown" => {
                focus(link.next_element_sibling().or(link.parent_element().and_then(|all| all.first_element_child())))
            }
            "ArrowLeft" | "ArrowUp" => focus(
                link.previous_element_sibling().or(link.parent_element().and_then(|all| all.last_element_child())),
            ),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    };
    let is_tab_stop = move || tab_stop.get().min(count.get().saturating_sub(1)) == index;
    view! {
        <g
            class=if ctx.locked { "link-control" } else { "link-control cuttable" }
            role="button"
            aria-label=text(|link| &link.description)
            tabindex=move || if is_tab_stop() { "0" } else { "-1" }
            on:click=on_click
            on:keydown=on_key
            on:focusin=move |_| tab_stop.set(index)
        >
            <title>{text(|link| &link.description)}</title>
            <path class="link-target" d=text(|link| &link.path)/>
            <g class="link-scissors" transform=text(|link| &link.middle)>
                <circle r="14"/>
                <path d=SCISSORS/>
            </g>
        </g>
    }
}
