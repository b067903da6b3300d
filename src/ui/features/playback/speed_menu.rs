//! The speed menu, which lists `conclave_render::story::SPEEDS`.

use crate::ui::browser::history;
use crate::ui::session::Session;
use conclave_formats::url::PageKind;
use conclave_render::story::SPEEDS;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn SpeedSelect(session: Session) -> impl IntoView {
    let option = |(index, (numerator, denominator)): (usize, (u32, u32))| {
        let text = match (numerator, denominator) {
            (numerator, 1) => format!("{numerator}\u{d7}"),
            (_, denominator) => format!("1/{denominator}\u{d7}"),
        };
        view! { <option value=index.to_string()>{text}</option> }
    };
    let on_change = move |event| match event_target_value(&event).parse() {
        Ok(index) => session.set_speed(index),
        Err(_) => session.use_default_speed(),
    };
    // Only the Play page has both this control and slow motion.
    let has_auto = history::current_page() == PageKind::Play;
    let speed = move || match session.speed().get() {
        _ if has_auto && !session.is_speed_fixed().get() => "auto".into(),
        index => index.to_string(),
    };
    let tooltip = if has_auto { t!("playback-speed-auto-tooltip") } else { t!("playback-speed-tooltip") };
    view! {
        <select class="pick speed" aria-label=t!("playback-speed") title=tooltip prop:value=speed on:change=on_change>
            {has_auto.then(|| view! { <option value="auto">{t!("playback-speed-auto")}</option> })}
            {SPEEDS.into_iter().enumerate().map(option).collect_view()}
        </select>
    }
}
