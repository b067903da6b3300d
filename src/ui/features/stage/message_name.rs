//! Names the message that is under the pointer, selected or in focus, and lets the keyboard reach the messages.

use super::context::StageContext;
use crate::ui::features::overlays::stage_menu::Trigger;
use conclave_render::model::{Point, fmt_num};
use conclave_render::picture::Hit;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

#[component]
pub(super) fn MessageName(ctx: StageContext) -> impl IntoView {
    let signals = ctx.signals;
    let name = move || signals.message_name.with(|name| name.as_ref().map(|(text, _)| text.clone()));
    // Moving the label left by its own share of the width keeps it inside the stage.
    let position = move || {
        let (at, bounds) = (signals.message_name.with(|name| name.as_ref().map(|(_, at)| *at))?, signals.bounds.get());
        let area = signals.area.get();
        let picture = signals.fit_into(area);
        let on_stage = Point::new(picture.x + at.x * picture.w / bounds.w, picture.y + at.y * picture.h / bounds.h);
        let [x, y] = [on_stage.x / area.w, on_stage.y / area.h].map(|share| fmt_num(100.0 * share));
        let dy = if at.y < 64.0 { "1.25rem" } else { "calc(-100% - 1.25rem)" };
        Some(format!("left:{x}%;top:{y}%;translate:-{x}% {dy}"))
    };
    let step = move |step: isize| signals.point_at_message(|painter| painter.message_after_pointed(step));
    let on_key = move |event: KeyboardEvent| {
        match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => step(1),
            "ArrowLeft" | "ArrowUp" => step(-1),
            "Enter" => {
                let Some(id) = signals.frame.with_value(|frame| frame.painter.pointed) else { return };
                ctx.activate(Hit::Message(id), Point::default(), Trigger::Keyboard);
            }
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    };
    // Messages come and go too fast to hold the focus while the run plays.
    let is_out_of_reach = move || {
        ctx.session.playing().get() || !signals.has_messages.get() || ctx.overlays.partition.with(Option::is_some)
    };
    let has_menu = move || ctx.overlays.stage_menu.with(Option::is_some);
    view! {
        <div
            class="st-messages"
            role="group"
            tabindex="0"
            aria-label=t!("stage-messages-control")
            hidden=is_out_of_reach
            on:focus=move |_| step(0)
            on:blur=move |_| signals.point_at_message(|_| None)
            on:keydown=on_key
        ></div>
        <p class="st-message-name" aria-live="polite" style=position hidden=has_menu>{name}</p>
    }
}
