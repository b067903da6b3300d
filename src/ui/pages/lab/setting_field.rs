//! The input for one adjustable setting: a switch, or a text field with sliders.

use super::state::LabState;
use crate::ui::browser::scope::scoped;
use conclave_engine::lab::AdjustableSetting;
use conclave_state::lab::claims::MIN_FAIR_TIMEOUT;
use conclave_state::lab::setting_values::{FieldValue, current_value, entered_value, input_to_json};
use conclave_state::lab::slider_value::{MAX_POSITION, SliderValue, to_position};
use conclave_text::messages::slider_name;
use leptos::prelude::*;

#[component]
pub fn SettingField(lab: LabState, setting: AdjustableSetting) -> impl IntoView {
    let path = StoredValue::new(setting.path);
    let loaded_value = move || {
        let loaded = lab.loaded()?;
        Some(path.with_value(|path| current_value(&loaded.json, &loaded.experiment, path)))
    };
    let value = move || lab.with_route(|route| entered_value(route, &path.read_value())).or_else(loaded_value);
    let change =
        move |value: Option<String>| lab.change_settings(|route| route.set_override(&path.read_value(), value));
    if let Some(FieldValue::Switch(_)) = untrack(loaded_value) {
        let is_on = move || value() == Some(FieldValue::Switch(true));
        let on_toggle = move |event| change(Some(event_target_checked(&event).to_string()));
        return view! {
            <label class="lab-field lab-switch">
                <span>{setting.name}</span>
                <input type="checkbox" role="switch" prop:checked=is_on on:change=on_toggle/>
            </label>
        }
        .into_any();
    }
    let text = RwSignal::new(String::new());
    let is_typing = StoredValue::new(false);
    Effect::new(move |_| {
        // Don't overwrite the user's typing when an earlier change finishes loading.
        if let (Some(FieldValue::Text(current)), false) = (value(), is_typing.get_value()) {
            text.set(current);
        }
    });
    let on_input = move |event| {
        is_typing.set_value(true);
        lab.save_draft(|route| route.set_override(&path.read_value(), input_to_json(&event_target_value(&event))));
    };
    let on_change = move |event| {
        is_typing.set_value(false);
        change(input_to_json(&event_target_value(&event)));
    };
    let max = setting.max;
    let min_position = path.with_value(|path| match path.rsplit('.').next().zip(max) {
        Some(("detection_timeout", max)) => to_position(MIN_FAIR_TIMEOUT, max),
        Some(("latency" | "takes", _)) => 1,
        _ => 0,
    });
    let slider = move || text.with(|text| SliderValue::parse(text, max?));
    let thumb_count = Memo::new(move |_| slider().map_or(0, |slider| slider.values.len()));
    // The longest pause decides the timeout, so the shortest gets no slider.
    let skips_minimum = path.with_value(|path| path == "pauses.length");
    let thumbs = move || usize::from(skips_minimum && thumb_count.get() > 1)..thumb_count.get();
    let name = StoredValue::new(setting.name.clone());
    let render_thumb = move |index: usize| {
        let position =
            move || slider().map_or(0, |slider| slider.position(index.min(slider.values.len() - 1))).to_string();
        let on_slide = move |event| {
            if let (Some(slider), Ok(position)) = (untrack(slider), event_target_value(&event).parse()) {
                text.set(slider.with_position(index, position).to_text());
            }
        };
        let on_release = move |_| change(input_to_json(&text.get_untracked()));
        view! {
            <input
                type="range"
                min=min_position.to_string()
                max=MAX_POSITION.to_string()
                aria-label=move || name.with_value(|name| slider_name(name, index, thumb_count.get()))
                aria-valuetext=text
                prop:value=position
                on:input=on_slide
                on:change=scoped(on_release)
            />
        }
    };
    view! {
        <div class="lab-setting">
            <label class="lab-field">
                <span>{setting.name}</span>
                <input type="text" class="pick" prop:value=text on:input=on_input on:change=scoped(on_change) spellcheck="false" autocomplete="off"/>
            </label>
            {move || thumbs().map(render_thumb).collect_view()}
        </div>
    }
    .into_any()
}
