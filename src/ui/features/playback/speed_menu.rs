//! The speed menu, which lists a few of `conclave_render::story::SPEEDS`.

use crate::ui::browser::history;
use crate::ui::session::Session;
use conclave_formats::url::PageKind;
use conclave_render::story::{SPEEDS, menu_speeds};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn SpeedSelect(session: Session) -> impl IntoView {
    let on_change = move |event| match event_target_value(&event).parse() {
        Ok(index) => session.set_speed(index),
        Err(_) => session.use_default_speed(),
    };
    // Only the Play page has both this control and slow motion.
    let has_auto = history::current_page() == PageKind::Play;
    let speed = Memo::new(move |_| (!has_auto || session.is_speed_fixed().get()).then(|| session.speed().get()));
    let option = move |index: usize| {
        let text = match SPEEDS[index] {
            (numerator, 1) => format!("{numerator}\u{d7}"),
            (_, denominator) => format!("1/{denominator}\u{d7}"),
        };
        view! { <option value=index.to_string() prop:selected=move || speed.get() == Some(index)>{text}</option> }
    };
    let tooltip = if has_auto { t!("playback-speed-auto-tooltip") } else { t!("playback-speed-tooltip") };
    view! {
        <select class="pick speed" aria-label=t!("playback-speed") title=tooltip on:change=on_change>
            {has_auto.then(|| view! { <option value="auto" prop:selected=move || speed.get().is_none()>{t!("playback-speed-auto")}</option> })}
            <For each=move || menu_speeds(speed.get()) key=|&index| index children=option/>
        </select>
    }
}
