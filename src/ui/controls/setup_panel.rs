//! The cluster setup controls: algorithm, node count, timing preset, scenario and seed.

use crate::ui::app::open_panels::Panel;
use crate::ui::app::overlays::Overlays;
use crate::ui::app::preferences::is_narrow;
use crate::ui::autosave;
use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::{with_engine, with_protocol};
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::widgets::button::button;
use crate::ui::widgets::icon::{Glyph, icon};
use crate::ui::widgets::roving_focus::move_roving_focus;
use crate::ui::widgets::select::{control, select_box, select_option, with_dynamic_options};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::{
    BuiltinScenario, ELECTION_SCENARIOS, FENCING_SCENARIOS, MEMBERSHIP_AND_READ_SCENARIOS,
};
use conclave_engine::scenarios::scenario::Scenario;
use conclave_engine::sim::cluster::process_id::ProcessId;
use conclave_engine::sim::config::settings::{FieldKind, Value};
use conclave_engine::sim::insertion_sort::insertion_sort_by_key;
use conclave_formats::setup::{CLUSTER_SIZES, Setup};
use conclave_text::builtin_scenarios::localized_scenario;
use conclave_text::lookup::Words;
use conclave_text::t;
use leptos::task::spawn_local;
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlInputElement, KeyboardEvent};

/// Starts a new run with a modified setup. The browser's Back button returns to the previous run.
pub fn start_run(session: Session, change: impl FnOnce(Setup) -> Setup + 'static) {
    spawn_local(async move {
        if apply_setup_change(session, Box::new(change)).await.is_err() {
            session.show_notice(t!("notice-load-failed").into());
        }
    });
}

part! { keeping:
    /// Reads the setup only after the chunk has loaded, because another change may have been pending.
    fn apply_setup_change(session: Session, change: Box<dyn FnOnce(Setup) -> Setup>) -> () {
        let setup = change(session.setup.get_untracked());
        autosave::with_history_entry(session, || session.start_run(setup));
    }
}

/// A button above the headline that summarizes the cluster and opens the setup panel.
pub fn setup_summary(session: Session) -> Piece {
    let overlays = Overlays::from_context();
    let panels = overlays.panels;
    // Narrow screens have no space for the panel, so they use a dialog.
    let open = move || if is_narrow() { overlays.setup.set(true) } else { panels.toggle(Panel::Settings) };
    let summary = move || {
        let words = session.words();
        session.setup.with(|setup| {
            t!(
                "settings-cluster-summary",
                algorithm = words.algorithm_name(setup.algorithm().id()),
                nodes = setup.scenario.nodes
            )
        })
    };
    let summary_button = button("what-runs", "WhatRuns", open)
        .flag("aria-expanded", move || panels.is_open(Panel::Settings))
        .with("title", t!("menu-settings"))
        .put(html("span", "").says(summary))
        .put(icon(Glyph::ChevronDown));
    html("div", "setup").put(summary_button)
}

pub fn setup_panel(session: Session) -> Piece {
    html("section", "panel set-up")
        .with("data-panel", "setup")
        .with("aria-label", t!("menu-settings"))
        .put(html("header", "").put(html("h2", "").text(t!("menu-settings"))))
        .put(algorithm_picker(session))
        .put(node_count_select(session))
        .put(timing_select(session))
        .put(advanced_settings_button(session))
        .put(scenario_select(session))
        .put(seed_controls(session))
}

pub fn algorithm_picker(session: Session) -> Piece {
    let radio = |algorithm: Algorithm| {
        let is_selected = move || session.setup.with(|setup| setup.algorithm() == algorithm);
        let on_click = move || {
            if session.setup.with_untracked(|setup| setup.algorithm() != algorithm) {
                with_protocol(session, algorithm, move || {
                    start_run(session, move |setup| setup.with_algorithm(algorithm))
                });
            }
        };
        let words = Words::for_algorithm(algorithm.id());
        let tagline = words.find(&format!("algorithm.{}.known", algorithm.id())).unwrap_or_default();
        html("button", "")
            .with("role", "radio")
            .with("data-algorithm", algorithm.id())
            .flag("aria-checked", is_selected)
            .tab_stop(is_selected)
            .text(&words.algorithm_name(algorithm.id()))
            .put(html("small", "").text(tagline))
            .on_click(on_click)
    };
    html("div", "seg")
        .with("role", "radiogroup")
        .with("aria-label", t!("settings-algorithm"))
        .put_all(Algorithm::all().map(radio))
        .on("keydown", |event: KeyboardEvent| move_roving_focus(&event, "[role=radio]", true))
}

pub fn node_count_select(session: Session) -> Piece {
    let on_change = move |size: String| {
        if let Ok(nodes) = size.parse() {
            start_run(session, move |setup| {
                let setup = setup.with_nodes(nodes);
                session.show_notice(setup.fault_tolerance_note());
                setup
            });
        }
    };
    let options = move || {
        let current = session.setup.with(|setup| setup.scenario.nodes);
        let mut sizes = CLUSTER_SIZES.to_vec();
        // An imported recording can have any number of nodes.
        if !sizes.contains(&current) {
            sizes.push(current);
            insertion_sort_by_key(&mut sizes, |&size| size);
        }
        let size = |size: u8| select_option(&size.to_string(), &size.to_string());
        (sizes.into_iter().map(size).collect(), current.to_string())
    };
    control("field", t!("settings-nodes"), with_dynamic_options(select_box("pick", "Nodes", on_change), options))
        .keep("title", move || session.setup.with(Setup::fault_tolerance_note))
}

pub fn timing_select(session: Session) -> Piece {
    let on_change = move |name: String| {
        let presets = session.setup.with_untracked(|setup| setup.algorithm().presets());
        if let Some(preset) = presets.into_iter().find(|preset| *preset == name) {
            start_run(session, move |setup| setup.with_preset(preset));
        }
    };
    let options = move || {
        let (algorithm, preset) = session.setup.with(|setup| (setup.algorithm(), setup.scenario.preset));
        let words = session.words();
        let option = |preset: &'static str| select_option(preset, &words.name("preset", preset));
        (algorithm.presets().into_iter().map(option).collect(), preset.into())
    };
    control(
        "field timing",
        t!("settings-timing"),
        with_dynamic_options(select_box("pick", "Timing", on_change), options),
    )
}

/// Opens the advanced settings. Its tooltip shows the state of the protocol's first two switches.
pub fn advanced_settings_button(session: Session) -> Piece {
    let overlays = Overlays::from_context();
    let title = move || {
        let words = session.words();
        let switches = session.with_sim_tracked(|sim| {
            let switches = sim.setting_fields().iter().filter(|field| field.kind == FieldKind::Bool).take(2);
            let states = switches.map(|field| {
                let on = sim.setting(ProcessId::Node(1), field.key) == Value::Bool(true);
                t!("settings-switch-state", setting = words.name("setting", field.id), on)
            });
            states.collect::<Vec<_>>().join(" \u{b7} ")
        });
        if switches.is_empty() { t!("settings-advanced-tooltip").into() } else { switches }
    };
    button("pick rules-button", "Rules", move || overlays.rules.set(true))
        .keep("title", title)
        .with("aria-keyshortcuts", "U")
        .put(icon(Glyph::Settings))
        .put(html("span", "rules-text").text(t!("settings-advanced-button")))
}

/// A drop-down list of the current algorithm's built-in scenarios.
pub fn scenario_select(session: Session) -> Piece {
    let on_change = move |id: String| match BuiltinScenario::by_id(&id) {
        Some(builtin) => with_engine(session, &builtin.scenario(), move || {
            start_run(session, move |_| Setup::from_builtin(builtin));
            session.announcer.announce(&localized_scenario(builtin).description);
        }),
        None => start_run(session, move |setup| Setup::default_for(setup.algorithm()).with_nodes(setup.scenario.nodes)),
    };
    let options = move || {
        session.setup.with(|Setup { scenario, builtin }| {
            let option_group = |name: &str, builtins: &'static [BuiltinScenario]| {
                let scenarios = builtins.iter().map(|builtin| (builtin.id, localized_scenario(builtin)));
                let matching = scenarios.filter(|(_, candidate)| candidate.algorithm == scenario.algorithm);
                let option = |(id, candidate): (&str, Scenario)| {
                    select_option(id, &candidate.title).with("title", &candidate.description)
                };
                html("optgroup", "").with("label", name).put_all(matching.map(option))
            };
            let mut items = vec![select_option("", t!("settings-no-scenario"))];
            // A scenario from a file or link is not built in, so it gets its own option.
            let has_content = !scenario.script.is_empty() || !scenario.initial.is_empty() || !scenario.title.is_empty();
            let is_imported = builtin.is_none() && has_content;
            if is_imported {
                let title = if scenario.title.is_empty() { t!("settings-untitled-scenario") } else { &scenario.title };
                items.push(select_option("opened", title));
            }
            let groups = [
                (t!("playback-filter-elections"), ELECTION_SCENARIOS),
                (t!("settings-scenarios-membership"), MEMBERSHIP_AND_READ_SCENARIOS),
                (t!("settings-scenarios-fencing"), FENCING_SCENARIOS),
            ];
            let has_matching = |(_, builtins): &(&str, &[BuiltinScenario])| {
                builtins.iter().any(|builtin| builtin.scenario().algorithm == scenario.algorithm)
            };
            items.extend(groups.into_iter().filter(has_matching).map(|(name, builtins)| option_group(name, builtins)));
            (items, builtin.unwrap_or(if is_imported { "opened" } else { "" }).into())
        })
    };
    let list = with_dynamic_options(select_box("pick", "Stories", on_change), options);
    html("label", "field stories").put(html("span", "field-name sr").text(t!("settings-scenario"))).put(list)
}

pub fn seed_controls(session: Session) -> Piece {
    let on_change = move |event: Event| {
        let field = event.target().map(|field| field.unchecked_into::<HtmlInputElement>().value());
        if let Some(seed) = field.and_then(|text| text.trim().parse::<u64>().ok()) {
            start_run(session, move |setup| setup.with_seed(seed));
        }
    };
    let use_next_seed = move || {
        start_run(session, move |setup| {
            let next = setup.scenario.seed.wrapping_add(1);
            setup.with_seed(next)
        });
    };
    let input = html("input", "pick seed-field")
        .with("data-act", "Seed")
        .with("inputmode", "numeric")
        .with("maxlength", "20")
        .keep_value(move || session.setup.with(|setup| setup.scenario.seed.to_string()))
        .on("change", on_change);
    let next = button("btn", "NextSeed", use_next_seed)
        .with("aria-label", t!("settings-next-seed"))
        .with("title", t!("settings-next-seed"))
        .text("+1");
    let reset = button("btn", "Reset", move || session.reset())
        .with("title", t!("settings-reset-tooltip"))
        .put(icon(Glyph::Restart))
        .text(t!("settings-reset"));
    html("span", "field seed").put(control("field", t!("settings-seed"), input)).put(next).put(reset)
}
