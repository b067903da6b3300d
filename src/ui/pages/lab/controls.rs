//! The Lab sidebar: the settings, trial count and progress.

use super::count_field::CountField;
use super::custom_form::CustomExperimentForm;
use super::setting_field::SettingField;
use super::state::{LabState, Status};
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::lab::job_scheduler::{Phase, Progress};
use conclave_formats::url::{CUSTOM_EXPERIMENT_ID, MAX_WEB_TRIALS};
use conclave_state::lab::cluster_timeouts::original_overrides;
use conclave_text::messages::lab_page;
use conclave_text::t;
use leptos::prelude::*;

/// Seeds reach the workers as JavaScript numbers, which must hold them exactly.
const MAX_FIRST_SEED: u64 = 1 << 50;

#[component]
pub fn LabControls(lab: LabState) -> impl IntoView {
    let has_changes = move || lab.with_route(|route| route.overrides != original_overrides(route));
    let reset = move |_| lab.reset_settings();
    let experiment = Memo::new(move |_| lab.with_route(|route| route.experiment.clone()));
    let is_custom = Memo::new(move |_| lab.with_route(|route| route.experiment == CUSTOM_EXPERIMENT_ID));
    // The field that an error names must be in view, and stay there while the user corrects it.
    let was_rejected =
        Memo::new(move |before: Option<&bool>| before == Some(&true) || lab.status() == Status::Rejected);
    let is_open = Memo::new(move |_| is_custom.get() || was_rejected.get());
    // Each experiment gets new inputs, without any invalid text from the previous one.
    let trial_inputs = move || experiment.with(|_| view! { <TrialInputs lab/> });
    view! {
        <section class="lab-sidebar" aria-label=t!("lab-experiment")>
            <SettingFields lab is_main=true/>
            <details class="lab-options" open=is_open>
                <summary>{t!("lab-settings")}</summary>
                <div class="lab-options-form">
                    {move || is_custom.get().then(|| view! { <CustomExperimentForm lab/> })}
                    <SettingFields lab is_main=false/>
                    {trial_inputs}
                </div>
            </details>
            <Show when=has_changes>
                <button class="linkish lab-reset" data-act="ResetKnobs" on:click=reset>{t!("lab-reset")}</button>
            </Show>
            <RunButton lab/>
            <ProgressBar lab/>
        </section>
    }
}

/// Input fields for the experiment's main setting, or for its other settings.
#[component]
fn SettingFields(lab: LabState, is_main: bool) -> impl IntoView {
    // The memo keeps the fields, and their focus, from being recreated when only a value changes.
    let settings = Memo::new(move |_| {
        let Some(loaded) = lab.loaded() else { return Vec::new() };
        let (main, settings) = (lab_page::main_setting(&loaded.id), loaded.experiment.display.adjustable.iter());
        settings.filter(|setting| (main == Some(&setting.path)) == is_main).cloned().collect()
    });
    let fields = move || settings.get().into_iter().map(|setting| view! { <SettingField lab setting/> }).collect_view();
    view! { <div class="lab-settings" class:lab-main-setting=is_main>{fields}</div> }
}

/// Inputs for the number of trials and the first seed.
#[component]
fn TrialInputs(lab: LabState) -> impl IntoView {
    let trials = Memo::new(move |_| lab.form_plan().map(|plan| plan.trials));
    let first_seed = Memo::new(move |_| lab.form_plan().map(|plan| plan.first_seed));
    let enter_trials = Callback::new(move |trials| lab.enter_seeds(|plan| plan.trials = trials));
    let enter_seed = Callback::new(move |seed| lab.enter_seeds(|plan| plan.first_seed = seed));
    let commit = Callback::new(move |_| lab.commit_seeds());
    let run_count = move || {
        let cases = lab.with_experiment(|experiment| experiment.cases.len() as u64)?;
        (lab.status() != Status::Rejected).then_some(lab_page::run_count_sum(cases, trials.get()?))
    };
    view! {
        <div class="lab-field-pair">
            <CountField lab label=t!("lab-runs-per-case") act="Trials" min=1 max=MAX_WEB_TRIALS value=trials on_input=enter_trials on_commit=commit/>
            <CountField lab label=t!("lab-first-seed") act="FirstSeed" min=0 max=MAX_FIRST_SEED value=first_seed on_input=enter_seed on_commit=commit/>
            <p class="lab-hint">{run_count}</p>
        </div>
    }
}

#[component]
fn RunButton(lab: LabState) -> impl IntoView {
    // While the user is typing other seeds, the button starts them without stopping the experiment first.
    let running = move || lab.progress().phase == Phase::Running && !lab.has_new_seeds();
    let start_label = move || {
        let cases = lab.with_experiment(|experiment| experiment.cases.len() as u64)?;
        Some(lab_page::start_label(cases, lab.form_plan()?.trials))
    };
    let label = move || match lab.status() {
        _ if running() => t!("lab-stop").to_owned(),
        // The button stays enabled, because pressing it commits the corrected field.
        Status::Rejected if lab.loaded().is_some() => t!("lab-start-when-valid").to_owned(),
        Status::Rejected => t!("lab-nothing-to-run").to_owned(),
        _ => start_label().unwrap_or_else(|| t!("lab-loading").to_owned()),
    };
    // Pressing the button commits a field, which may start the experiment before the click. The click must still do what
    // the label said.
    let was_running = StoredValue::new(false);
    let on_click = move |event: web_sys::MouseEvent| {
        let is_from_keyboard = event.detail() == 0;
        let stops = if is_from_keyboard { running() } else { was_running.get_value() };
        if stops {
            lab.stop();
        } else if !running() {
            lab.start();
        }
    };
    view! {
        <button class="btn lab-run" data-act="RunLab" aria-disabled=move || lab.loaded().is_none().to_string()
            on:pointerdown=move |_| was_running.set_value(running()) on:click=on_click>
            {move || if running() { view! { <Icon glyph=Glyph::PauseBars/> } } else { view! { <Icon glyph=Glyph::Play/> } }}
            <span>{label}</span>
        </button>
    }
}

#[component]
fn ProgressBar(lab: LabState) -> impl IntoView {
    // Screen readers announce only the final status, not each update.
    let final_status = move || {
        let progress = lab.progress();
        matches!(progress.phase, Phase::Done | Phase::Stopped).then(|| format_progress(&progress))
    };
    let counts = move || (lab.progress().done as f64, lab.progress().total.max(1) as f64);
    view! {
        <progress class="lab-progress-bar" aria-label=t!("lab-progress") max=move || counts().1.to_string() value=move || counts().0.to_string()></progress>
        <p class="lab-progress" data-phase=move || format!("{:?}", lab.progress().phase)>
            {move || format_progress(&lab.progress())}
        </p>
        <p class="sr" role="status">{final_status}</p>
    }
}

/// Formats progress, such as "12,000 of 60,000, about 3 s left".
fn format_progress(progress: &Progress) -> String {
    let Progress { phase, done, total, remaining_ms, elapsed_ms } = *progress;
    let count_text = lab_page::progress_count(done, total);
    match phase {
        Phase::Idle => t!("lab-progress-idle").into(),
        Phase::Running => match remaining_ms {
            Some(remaining_ms) if remaining_ms >= 950.0 => {
                lab_page::seconds_left(&count_text, (remaining_ms / 1_000.0).round() as u64)
            }
            Some(_) => t!("lab-progress-nearly-done", progress = count_text),
            None => count_text,
        },
        Phase::Stopped => t!("lab-progress-stopped", progress = count_text),
        Phase::Done => lab_page::completion_summary(done, elapsed_ms.round() as u64),
    }
}
