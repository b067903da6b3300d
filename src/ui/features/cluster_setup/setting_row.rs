//! One row of the advanced settings, with the control that suits its kind of value.

use super::setting_changes::{can_restart, restart_with_settings};
use crate::ui::browser::scope::scoped;
use crate::ui::session::Session;
use crate::ui::widgets::dialog::is_unloading;
use conclave_engine::protocols::upstream_name;
use conclave_engine::sim::{Fault, Field, FieldKind, HOUR, MILLISECOND, Micros, SECOND, SettingScope, Value};
use conclave_formats::parse_setting_input;
use conclave_state::setting_groups::{Setting, shown_value};
use conclave_text::{format_setting, t};
use leptos::prelude::*;
use web_sys::HtmlInputElement;

/// Number of steps on a slider. The scale is logarithmic.
const SLIDER_STEPS: u32 = 200;

/// Settings that define the initial cluster. Changing one starts a new run.
const RESTART_SETTINGS: [&str; 3] = ["members", "learners", "apply_changes_on_commit"];

/// Settings that are useful only when they differ between nodes.
const PER_NODE_SETTINGS: [&str; 4] = ["priority", "lag", "failover_priority", "nofailover"];

/// The text in which the filter looks for a setting.
pub fn searchable_text(session: Session, setting: Setting) -> String {
    let words = session.words();
    let id = setting.field.id;
    let hint = words.find(&format!("setting.{id}.hint")).unwrap_or_default();
    let native_name = session.setup().with_untracked(|setup| upstream_name(setup.scenario.preset, id));
    format!("{} {id} {} {hint} {}", words.name("setting", id), native_name.unwrap_or_default(), setting.topic().title())
}

#[component]
pub fn SettingRow(session: Session, setting: Setting, is_shown: Memo<bool>) -> impl IntoView {
    let Setting { scope, field, default } = setting;
    let words = session.words();
    let name = words.name("setting", field.id);
    let hint = words.find(&format!("setting.{}.hint", field.id));
    let is_per_node = scope == SettingScope::Protocol && PER_NODE_SETTINGS.contains(&field.id);
    let value = Memo::new(move |_| session.with_sim_tracked(|sim| shown_value(sim, scope, field)));
    let is_changed = Memo::new(move |_| session.with_sim_tracked(|sim| sim.setting_in(scope, field.key) != default));
    let is_play = can_restart();
    let is_untouched = move || session.now().get_untracked() == 0 && session.action_count() == 0;
    let apply = move |value: Value| match field.accepts_input(value) {
        true if RESTART_SETTINGS.contains(&field.id) => {
            restart_with_settings(session, vec![(SettingScope::Protocol, field.key, value)]);
        }
        true if is_play && is_untouched() && !is_unloading() => {
            restart_with_settings(session, vec![(scope, field.key, value)])
        }
        true => session.apply_action(Fault::ChangeSetting(scope, field.key, value)),
        false => {}
    };
    let text = move || format_setting(&session.words(), Some(field), value.get());
    let control = match field.kind {
        FieldKind::Bool => {
            let is_on = move || value.get() == Value::Bool(true);
            view! {
                <input
                    type="checkbox"
                    role="switch"
                    aria-label=name.clone()
                    prop:checked=is_on
                    on:change=move |event| apply(Value::Bool(event_target_checked(&event)))
                />
            }
            .into_any()
        }
        FieldKind::Choice(choices) => {
            let option = move |(index, id): (usize, &&'static str)| {
                view! { <option value=index.to_string()>{words.name("choice", id)}</option> }
            };
            // Choices are numbered for links, so the plain ones may come after the exotic ones.
            let (plain, other): (Vec<_>, Vec<_>) =
                choices.iter().enumerate().partition(|(_, id)| matches!(**id, "off" | "auto" | "on"));
            let index = move || if let Value::Choice(index) = value.get() { index.to_string() } else { "0".into() };
            let on_change = move |event| apply(Value::Choice(event_target_value(&event).parse().unwrap_or(0)));
            view! {
                <select class="pick" aria-label=name.clone() prop:value=index on:change=on_change>
                    {plain.into_iter().chain(other).map(option).collect_view()}
                </select>
            }
            .into_any()
        }
        FieldKind::Range { .. } => view! {
            <Slider name=t!("settings-range-minimum", setting = name) field value set=Callback::new(move |number| apply(with_low(value.get_untracked(), number))) role=SliderRole::Low/>
            <Slider name=t!("settings-range-maximum", setting = name) field value set=Callback::new(move |number| apply(with_high(value.get_untracked(), number))) role=SliderRole::High/>
        }
        .into_any(),
        _ => view! { <Slider name=name.clone() field value set=Callback::new(move |number| apply(scalar_value(field.kind, number))) role=SliderRole::Single/> }.into_any(),
    };
    let native_name = session.setup().with_untracked(|setup| upstream_name(setup.scenario.preset, field.id));
    let value_view = match field.kind {
        FieldKind::Bool | FieldKind::Choice(_) => view! { <output class="setting-value">{text}</output> }.into_any(),
        kind => {
            let on_text_change = move |event: web_sys::Event| {
                let input: HtmlInputElement = event_target(&event);
                match parse_setting_input(kind, &input.value()).filter(|&value| field.accepts_input(value)) {
                    Some(value) => apply(value),
                    None => session.show_notice(t!("settings-invalid-value").into()),
                }
                // Show the effective value, even if the input was rejected.
                input.set_value(&untrack(text));
            };
            let label = t!("settings-text-input", setting = name);
            view! { <input class="setting-value pick" type="text" aria-label=label prop:value=text on:change=scoped(on_text_change)/> }
                .into_any()
        }
    };
    let default_text = t!("settings-default-value", value = format_setting(&session.words(), Some(field), default));
    view! {
        <div class="setting" class:changed=is_changed data-setting=field.id hidden=move || !is_shown.get()>
            <span class="setting-name">{name.clone()}{native_name.map(|name| view! { <code>{name}</code> })}</span>
            <span class="setting-control">{control}</span>
            {value_view}
            <span class="setting-hint">
                {hint}{is_per_node.then_some(t!("settings-per-node-hint"))}" "<b class="setting-default">{default_text}</b>
            </span>
        </div>
    }
}

/// Whether a slider sets a single value or one end of a range.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SliderRole {
    Single,
    Low,
    High,
}

#[component]
fn Slider(
    name: String,
    field: &'static Field,
    value: Memo<Value>,
    set: Callback<u64>,
    role: SliderRole,
) -> impl IntoView {
    let number = move || slider_value(value.get(), role);
    let position = move || to_step(field, number()).to_string();
    let text = move || format_value(field.kind, number());
    let on_change = move |event| {
        if let Ok(step) = event_target_value(&event).parse() {
            set.run(from_step(field, step));
        }
    };
    view! {
        <input
            type="range"
            min="0"
            max=SLIDER_STEPS.to_string()
            aria-label=name
            aria-valuetext=text
            prop:value=position
            on:change=scoped(on_change)
        />
    }
}

fn format_value(kind: FieldKind, number: u64) -> String {
    match kind {
        FieldKind::Probability => conclave_text::format_percent(number as u32),
        FieldKind::Count { .. } => number.to_string(),
        _ => conclave_text::format_duration(number),
    }
}

fn slider_value(value: Value, role: SliderRole) -> u64 {
    match (value, role) {
        (Value::Range(low, _), SliderRole::Low) => low,
        (Value::Range(_, high), _) => high,
        (Value::Duration(number) | Value::Count(number), _) => number,
        (Value::Probability(probability), _) => u64::from(probability),
        _ => 0,
    }
}

fn scalar_value(kind: FieldKind, number: u64) -> Value {
    match kind {
        FieldKind::Probability => Value::Probability(number as u32),
        FieldKind::Count { .. } => Value::Count(number),
        _ => Value::Duration(number),
    }
}

/// Sets a range's lower bound, raising the upper bound if needed.
fn with_low(range: Value, low: Micros) -> Value {
    if let Value::Range(_, high) = range { Value::Range(low, high.max(low)) } else { range }
}

/// Sets a range's upper bound, lowering the lower bound if needed.
fn with_high(range: Value, high: Micros) -> Value {
    if let Value::Range(low, _) = range { Value::Range(low.min(high), high) } else { range }
}

/// The (minimum, maximum) of a setting's slider, in microseconds, parts per million or as a count. This is the
/// setting's valid range, capped at 60 seconds if it reaches an hour.
fn slider_bounds(kind: FieldKind) -> (u64, u64) {
    match kind {
        FieldKind::Duration { low, high } | FieldKind::Range { low, high } => {
            (low, if high >= HOUR { 60 * SECOND } else { high })
        }
        FieldKind::Count { low, high } => (low, high),
        _ => (0, 1_000_000),
    }
}

/// The smallest nonzero value on a setting's slider: 1,000 ppm, a count of 1, or 1 ms in microseconds.
fn resolution(kind: FieldKind) -> u64 {
    match kind {
        FieldKind::Probability => 1_000,
        FieldKind::Count { .. } => 1,
        _ => MILLISECOND,
    }
}

fn to_step(field: &Field, number: u64) -> u32 {
    let (low, high) = slider_bounds(field.kind);
    let first = low.max(field.min_nonzero).max(resolution(field.kind));
    if number < first {
        return 0;
    }
    let fraction = (number as f64 / first as f64).ln() / (high as f64 / first as f64).ln();
    1 + (fraction.clamp(0.0, 1.0) * f64::from(SLIDER_STEPS - 1)).round() as u32
}

fn from_step(field: &Field, step: u32) -> u64 {
    let (low, high) = slider_bounds(field.kind);
    if step == 0 {
        return low;
    }
    let first = low.max(field.min_nonzero).max(resolution(field.kind));
    let fraction = f64::from(step - 1) / f64::from(SLIDER_STEPS - 1);
    let exact = first as f64 * (high as f64 / first as f64).powf(fraction);
    round_to_two_digits(exact as u64, resolution(field.kind)).clamp(low, high)
}

/// Rounds to two significant digits, and to a multiple of `min_unit`.
fn round_to_two_digits(number: u64, min_unit: u64) -> u64 {
    let mut unit = min_unit;
    while number / unit >= 100 {
        unit *= 10;
    }
    (number + unit / 2) / unit * unit
}
