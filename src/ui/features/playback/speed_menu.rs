//! The speed menu, which lists a few of `conclave_render::story::SPEEDS`.

use crate::ui::browser::history;
use crate::ui::session::Session;
use conclave_formats::url::PageKind;
use conclave_render::story::{SPEEDS, menu_speeds};
use conclave_state::open_run::OpenRun;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn SpeedSelect(session: Session) -> impl IntoView {
    let stepping = session.stepping();
    let on_change = move |event| {
        let value = event_target_value(&event);
        if value == "steps" {
            session.enter_steps();
        } else if stepping.get_untracked() {
            session.change(OpenRun::leave_steps);
        }
        match value.parse() {
            Ok(index) => session.set_speed(index),
            Err(_) if value == "auto" => session.use_default_speed(),
            Err(_) => {}
        }
    };
    let offers_steps = session.steps_offered();
    let shows_steps = move || offers_steps.get() && stepping.get();
    // Only the Play page has both this control and slow motion.
    let has_auto = history::current_page() == PageKind::Play;
    let speed = Memo::new(move |_| (!has_auto || session.is_speed_fixed().get()).then(|| session.speed().get()));
    let option = move |index: usize| {
        let text = match SPEEDS[index] {
            (numerator, 1) => format!("{numerator}\u{d7}"),
            (_, denominator) => format!("1/{denominator}\u{d7}"),
        };
        view! { <option value=index.to_string() prop:selected=move || !shows_steps() && speed.get() == Some(index)>{text}</option> }
    };
    let tooltip = if has_auto { t!("playback-speed-auto-tooltip") } else { t!("playback-speed-tooltip") };
    view! {
        <select class="pick speed" aria-label=t!("playback-speed") title=tooltip on:change=on_change>
            {has_auto.then(|| view! { <option value="auto" prop:selected=move || !shows_steps() && speed.get().is_none()>{t!("playback-speed-auto")}</option> })}
            {move || offers_steps.get().then(|| view! { <option value="steps" prop:selected=shows_steps>{t!("playback-step-by-step")}</option> })}
            <For each=move || menu_speeds(speed.get()) key=|&index| index children=option/>
        </select>
    }
}
