//! A process as an interactive control, with focus, selection and arrow key navigation.

use super::pointer_input::StageContext;
use super::view::PartGroup;
use crate::ui::browser::dom::query;
use crate::ui::browser::reactive::render_effect;
use conclave_engine::sim::ProcessId;
use conclave_render::model::fmt_num;
use conclave_render::picture::{PartKey, Target};
use conclave_state::selection::Selection;
use leptos::prelude::*;
use leptos::svg;
use web_sys::{Event, KeyboardEvent, MouseEvent};

/// Draws one focusable process. `index` is its position among the stage's targets.
#[component]
pub fn NodeControl(ctx: StageContext, index: usize, process: ProcessId) -> impl IntoView {
    let signals = ctx.signals;
    let target = Memo::new(move |_| signals.targets.with(|targets| targets.get(index).cloned()));
    let measure =
        move |length: fn(&Target) -> f64| move || target.with(|target| fmt_num(target.as_ref().map_or(0.0, length)));
    let label = RwSignal::new(String::new());
    render_effect(move || {
        label.set(target.with(|target| target.as_ref().map(|target| target.description.clone()).unwrap_or_default()))
    });
    // On focus, the accessible label also gives the time left on the node's timer.
    let on_focus = move |_| {
        ctx.tab_stop_slot.set(index);
        let text =
            signals.frame.with_value(|frame| Some(frame.picture.as_ref()?.describe(process, Some(frame.painter.now))));
        label.set(text.unwrap_or_default());
    };
    let timer = NodeRef::<svg::Circle>::new();
    render_effect(move || {
        let Some(timer) = timer.get() else { return };
        signals.frame.update_value(|frame| {
            frame.painter.set_timer_element(process, timer.into());
            signals.paint(frame);
        });
    });

    let selection = Selection::Process(process);
    let is_selected = move || ctx.session.selected().get() == Some(selection);
    let activate = move |event: &Event| {
        ctx.tab_stop_slot.set(index);
        ctx.select_and_open_menu(selection, event);
    };
    let on_click = move |event: MouseEvent| {
        event.stop_propagation();
        // The action bar follows the selection, so a menu would only repeat it.
        if query(".action-bar").is_some() {
            ctx.tab_stop_slot.set(index);
            ctx.select(Some(selection));
        } else {
            activate(&event);
        }
    };
    let on_context_menu = move |event: MouseEvent| {
        event.prevent_default();
        event.stop_propagation();
        activate(&event);
    };
    let on_key = move |event: KeyboardEvent| {
        match event.key().as_str() {
            "Enter" | " " => activate(&event),
            "ArrowRight" | "ArrowDown" => ctx.move_focus(&event, index, 1),
            "ArrowLeft" | "ArrowUp" => ctx.move_focus(&event, index, -1),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    };

    // A style, unlike the attribute, can have a transition in every browser.
    let (x, y) = (measure(|target| target.center().x), measure(|target| target.center().y));
    let position = move || format!("transform:translate({}px,{}px)", x(), y());
    let is_small = move || target.with(|target| target.as_ref().is_some_and(|target| target.radius < 24.0));
    let has_menu = move || ctx.overlays.context_menu.get().is_some_and(|(target, _)| target == selection);
    view! {
        <g
            class=if process.is_node() { "node st-node" } else { "node st-node server" }
            class:chosen=is_selected
            style=position
            on:click=on_click
            on:contextmenu=on_context_menu
            on:keydown=on_key
        >
            <PartGroup signals part=PartKey::Halo(process)/>
            <PartGroup signals part=PartKey::Body(process)/>
            <circle
                node_ref=timer
                class="st-timer"
                class:st-thin=is_small
                r=measure(|target| target.radius)
                stroke-dasharray="0 400"
                transform="rotate(-90)"
            />
            <PartGroup signals part=PartKey::Votes(process)/>
            <PartGroup signals part=PartKey::Text(process)/>
            <PartGroup signals part=PartKey::Note(process)/>
            // The button is a separate shape, so that the text drawn in the node does not count as its label. Browsers
            // make any SVG element with a focus listener focusable, so that listener cannot go on the group.
            <rect
                class="hit"
                x=measure(|target| -target.bounds.w / 2.0)
                y=measure(|target| -target.bounds.h / 2.0)
                width=measure(|target| target.bounds.w)
                height=measure(|target| target.bounds.h)
                rx=measure(|target| target.corner)
                role="button"
                data-slot=index.to_string()
                aria-label=move || label.get()
                aria-pressed=move || is_selected().to_string()
                aria-haspopup=if ctx.locked { "false" } else { "true" }
                aria-expanded=move || (!ctx.locked).then(|| has_menu().to_string())
                tabindex=move || if ctx.tab_stop_slot.get() == index { "0" } else { "-1" }
                on:focusin=on_focus
            />
        </g>
    }
}
