//! The fields for the timing preset, the scenario and the seed.

use crate::ui::browser::timers::Timer;
use crate::ui::session::Session;
use crate::ui::session::setup_changes::start_run;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::builtin::{
    BuiltinScenario, ELECTION_SCENARIOS, FENCING_SCENARIOS, MEMBERSHIP_AND_READ_SCENARIOS,
};
use conclave_formats::{SINGLE_DECREE_PRESET, Setup};
use conclave_state::scenario_menu::folded_scenarios;
use conclave_text::{localized_scenario, t};
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};

/// The value of the option that shows the remaining scenarios.
const MORE: &str = "more";

#[component]
pub fn TimingSelect(session: Session) -> impl IntoView {
    let on_change = move |event| {
        let name = event_target_value(&event);
        let presets = session.setup().with_untracked(|setup| setup.algorithm().presets());
        if let Some(preset) = presets.into_iter().find(|preset| *preset == name) {
            start_run(session, move |setup| setup.with_preset(preset));
        }
    };
    let options = move || {
        let words = session.words();
        let option = |preset: &'static str| view! { <option value=preset>{words.name("preset", preset)}</option> };
        // The algorithm picker offers single-decree Paxos.
        let presets = session.setup().with(Setup::algorithm).presets();
        presets.into_iter().filter(|&preset| preset != SINGLE_DECREE_PRESET).map(option).collect_view()
    };
    let preset = move || session.setup().with(|setup| setup.scenario.preset.to_owned());
    view! {
        <label class="field timing">
            <span class="field-name">{t!("settings-timing")}</span>
            <select class="pick" data-act="Timing" prop:value=preset on:change=on_change>{options}</select>
        </label>
    }
}

/// A drop-down list of the current algorithm's built-in scenarios.
#[component]
pub fn ScenarioSelect(session: Session) -> impl IntoView {
    let (shows_all, reopening) = (RwSignal::new(false), Timer::default());
    let selected =
        move || session.setup().with(|setup| setup.builtin.unwrap_or(if is_imported(setup) { "opened" } else { "" }));
    let on_change = move |event: web_sys::Event| match BuiltinScenario::by_id(&event_target_value(&event)) {
        None if event_target_value(&event) == MORE => {
            // Any other change closes the menu.
            event.stop_propagation();
            shows_all.set(true);
            let select: JsValue = event.target().into();
            reopening.start(0, move || reopen(&select, untrack(selected)));
        }
        Some(builtin) => {
            start_run(session, move |_| Setup::from_builtin(builtin));
            session.announcer().announce(&localized_scenario(builtin).description);
        }
        None => start_run(session, move |setup| Setup::default_for(setup.algorithm()).with_nodes(setup.scenario.nodes)),
    };
    let options = move || {
        session.setup().with(|setup| {
            let scenario = &setup.scenario;
            let imported = is_imported(setup).then(|| {
                let title = if scenario.title.is_empty() { t!("settings-untitled-scenario") } else { &scenario.title };
                view! { <option value="opened">{title.to_owned()}</option> }
            });
            let folded = if shows_all.get() { Vec::new() } else { folded_scenarios(setup) };
            let group = |label: &'static str, builtins: &'static [BuiltinScenario]| {
                let options: Vec<_> = builtins
                    .iter()
                    .filter(|builtin| !folded.contains(&builtin.id))
                    .map(|builtin| (builtin.id, localized_scenario(builtin)))
                    .filter(|(_, candidate)| candidate.algorithm == scenario.algorithm)
                    .map(|(id, Scenario { title, description, .. })| {
                        view! { <option value=id title=description>{title}</option> }
                    })
                    .collect();
                (!options.is_empty()).then(|| view! { <optgroup label=label>{options}</optgroup> })
            };
            view! {
                <option value="">{t!("settings-no-scenario")}</option>
                {imported}
                {group(t!("playback-filter-elections"), ELECTION_SCENARIOS)}
                {group(t!("settings-scenarios-membership"), MEMBERSHIP_AND_READ_SCENARIOS)}
                {group(t!("settings-scenarios-fencing"), FENCING_SCENARIOS)}
                {(!folded.is_empty()).then(|| view! { <option value=MORE>{t!("settings-more-scenarios")}</option> })}
            }
        })
    };
    view! {
        <label class="field stories">
            <span class="field-name">{t!("settings-scenario")}</span>
            <select class="pick" data-act="Stories" prop:value=selected on:change=on_change>{options}</select>
        </label>
    }
}

/// Selects `value` in a drop-down list, and opens the list if the browser can.
fn reopen(select: &JsValue, value: &str) {
    drop(js_sys::Reflect::set(select, &"value".into(), &value.into()));
    let show = js_sys::Reflect::get(select, &"showPicker".into()).and_then(JsCast::dyn_into::<js_sys::Function>);
    drop(show.and_then(|show| show.call0(select)));
}

/// Whether the scenario came from a file or link, and so needs its own option in the list.
fn is_imported(setup @ Setup { scenario, builtin }: &Setup) -> bool {
    let has_own_script = !scenario.script.is_empty() && !setup.has_leader_writes();
    builtin.is_none() && (has_own_script || !scenario.initial.is_empty() || !scenario.title.is_empty())
}

#[component]
pub fn SeedControls(session: Session) -> impl IntoView {
    let on_change = move |event| {
        if let Ok(seed) = event_target_value(&event).trim().parse() {
            start_run(session, move |setup| setup.with_seed(seed));
        }
    };
    let use_next_seed = move |_| {
        start_run(session, move |setup| {
            let next = setup.scenario.seed.wrapping_add(1);
            setup.with_seed(next)
        });
    };
    view! {
        <span class="field seed">
            <label class="field">
                <span class="field-name">{t!("settings-seed")}</span>
                <input
                    class="pick seed-field"
                    data-act="Seed"
                    inputmode="numeric"
                    maxlength="20"
                    prop:value=move || session.setup().with(|setup| setup.scenario.seed.to_string())
                    on:change=on_change
                />
            </label>
            <button
                class="btn"
                data-act="NextSeed"
                aria-label=t!("settings-next-seed")
                title=t!("settings-next-seed")
                on:click=use_next_seed
            >
                "+1"
            </button>
        </span>
    }
}
