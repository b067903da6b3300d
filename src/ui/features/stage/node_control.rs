//! A process as an interactive control, with focus, selection and arrow key navigation.

use super::context::StageContext;
use super::part_group::PartGroup;
use crate::ui::browser::dom::on_assistive_click;
use crate::ui::browser::reactive::render_effect;
use crate::ui::features::overlays::stage_menu::Trigger;
use conclave_engine::sim::ProcessId;
use conclave_render::model::{Point, fmt_num};
use conclave_render::picture::{Hit, PartKey, Target};
use conclave_state::selection::Selection;
use leptos::prelude::*;
use leptos::svg;
use web_sys::KeyboardEvent;

/// Draws one focusable process. `index` is its position among the stage's targets.
#[component]
pub(super) fn NodeControl(ctx: StageContext, index: usize, process: ProcessId) -> impl IntoView {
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
    let is_pressed = move || {
        ctx.overlays.partition.with(|side| side.as_ref().map_or_else(is_selected, |side| side.contains(&process)))
    };
    let opens_menu = move || !ctx.locked && ctx.overlays.partition.with(Option::is_none);
    let activate = move || ctx.activate(Hit::Process(process), Point::default(), Trigger::Keyboard);
    let on_key = move |event: KeyboardEvent| {
        match event.key().as_str() {
            "Enter" | " " => activate(),
            "ArrowRight" | "ArrowDown" => ctx.move_focus(index, 1),
            "ArrowLeft" | "ArrowUp" => ctx.move_focus(index, -1),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    };

    let dragged_to = Memo::new(move |_| ctx.dragged().filter(|&(node, _)| node == process).map(|(_, at)| at));
    // A style, unlike the attribute, can have a transition in every browser.
    let position = move || {
        let at =
            dragged_to.get().or_else(|| target.with(|target| target.as_ref().map(Target::center))).unwrap_or_default();
        format!("transform:translate({}px,{}px)", fmt_num(at.x), fmt_num(at.y))
    };
    let is_small = move || target.with(|target| target.as_ref().is_some_and(|target| target.radius < 24.0));
    view! {
        <g
            class=if process.is_node() { "node st-node" } else { "node st-node server" }
            class:chosen=is_selected
            class:dragged=move || dragged_to.with(Option::is_some)
            class:hovered=move || ctx.hovered.get() == Some(Hit::Process(process))
            style=position
            on:click=on_assistive_click(activate)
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
                aria-pressed=move || is_pressed().to_string()
                aria-haspopup=move || opens_menu().to_string()
                aria-expanded=move || opens_menu().then(|| ctx.has_menu_for(selection).to_string())
                tabindex=move || if ctx.tab_stop_slot.get() == index { "0" } else { "-1" }
                on:focusin=on_focus
            />
        </g>
    }
}
