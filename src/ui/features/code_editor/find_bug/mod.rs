//! "Find my bug": the button next to Run, and the search's result.

mod finder;
mod finding_view;
mod job;
pub mod worker;

pub use finder::{Finder, Phase};

use crate::ui::browser::dom;
use crate::ui::browser::scope::Scope;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::open_panels::Tab;
use conclave_text::{format_number, t};
use finding_view::FindingView;
use leptos::prelude::*;
use leptos::tachys::reactive_graph::OwnedView;

/// Its elements are children of the wrapping flex row `.code-actions`.
#[component]
pub fn FindBug(result_slot: RwSignal<Option<ViewFn>>) -> impl IntoView {
    let finder = Finder::from_context();
    // One button starts and stops, so that it keeps the focus.
    let on_click = move |_| if finder.is_searching() { finder.stop() } else { finder.find_bug() };
    let summary = move || summarize(finder, &finder.phase());
    let result = move || match finder.phase() {
        Phase::Idle | Phase::Passed(_) | Phase::Found(_) => None,
        Phase::Searching => Some(view! { <SearchProgress finder/> }.into_any()),
        phase => Some(view! { <NoFinding finder phase/> }.into_any()),
    };
    let finding = move || match finder.phase() {
        Phase::Found(finding) => Some(view! { <FindingView finder finding=*finding/> }),
        _ => None,
    };
    show_in_side_panel(finder, result_slot, pause_with_owner(ViewFn::from(move || finding)));
    view! {
        <button class="btn" data-act="FindBug" title=t!("find-button-hint") on:click=on_click>
            {move || if finder.is_searching() { t!("find-stop") } else { t!("find-button") }}
        </button>
        <p class="sr" role="status">{summary}</p>
        {result}
    }
}

/// Stops `view` from updating when the current owner ends. The side panel removes the view a moment later, and until
/// then it would read disposed signals.
fn pause_with_owner(view: ViewFn) -> ViewFn {
    let scope = Scope::current();
    ViewFn::from(move || {
        let owner = Owner::new();
        let weak = owner.downgrade();
        scope.run(|| on_cleanup(move || weak.upgrade().iter().for_each(Owner::pause)));
        OwnedView::new_with_owner(view.run(), owner)
    })
}

/// Opens the Result tab for each finding, next to the stage that replays it.
fn show_in_side_panel(finder: Finder, slot: RwSignal<Option<ViewFn>>, result: ViewFn) {
    let overlays = Overlays::from_context();
    Effect::new(move |_| {
        let has_result = matches!(finder.phase(), Phase::Found(_));
        if has_result != slot.with_untracked(Option::is_some) {
            slot.set(has_result.then(|| result.clone()));
        }
        if has_result {
            overlays.question.set(None);
            overlays.panels.open_tab(Tab::Result);
            // In a narrow window, the stage is below the code.
            dom::query(".workspace").iter().for_each(|workspace| workspace.scroll_into_view());
        }
    });
    on_cleanup(move || slot.set(None));
}

/// The result in one line.
fn summarize(finder: Finder, phase: &Phase) -> String {
    let runs = format_number(untrack(|| finder.progress()).runs);
    match phase {
        Phase::Idle => String::new(),
        Phase::Searching => t!("find-starting").into(),
        Phase::Stopped => t!("find-stopped", runs),
        Phase::NothingFound => t!("find-nothing", runs),
        Phase::Passed(_) => t!("path-passed").into(),
        Phase::Found(finding) => format!("{}. {}", finding.title(), finding.description),
        Phase::Failed(error) => t!("find-failed", error),
    }
}

/// Says whether the last counterexample still fails, once it has been rerun.
#[component]
pub fn RerunNote(finder: Finder) -> impl IntoView {
    move || {
        let text = if finder.progress().still_fails? { t!("find-still-fails") } else { t!("find-now-passes") };
        Some(view! { <p class="find-rerun">{text}</p> })
    }
}

#[component]
fn SearchProgress(finder: Finder) -> impl IntoView {
    let text = move || match finder.progress().runs {
        0 => t!("find-starting").into(),
        runs => t!("find-progress", runs = format_number(runs)),
    };
    let value = move || finder.progress().finished_jobs.to_string();
    let max = untrack(|| finder.progress()).total_jobs.to_string();
    view! {
        <div class="code-wide find-result" data-result="searching">
            <RerunNote finder/>
            <p>{text}</p>
            <progress aria-label=t!("find-progress-label") max=max value=value></progress>
        </div>
    }
}

#[component]
fn NoFinding(finder: Finder, phase: Phase) -> impl IntoView {
    let is_complete = phase == Phase::NothingFound;
    view! {
        <div class="code-wide find-result" data-result=if is_complete { "nothing" } else { "stopped" }>
            <h2>{summarize(finder, &phase)}</h2>
            <RerunNote finder/>
            {is_complete.then(|| view! {
                <p>{t!("find-nothing-detail")}</p>
                <p><button class="btn" data-act="SearchLonger" on:click=move |_| finder.search_longer()>{t!("find-longer")}</button></p>
            })}
        </div>
    }
}
