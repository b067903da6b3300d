//! Lists the session's runs: the current one and the branches that were left behind by acting in the past.

use crate::ui::browser::scope::scoped;
use crate::ui::session::Session;
use conclave_state::open_run::RunSummary;
use conclave_text::messages::import_export;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn RunList(session: Session) -> impl IntoView {
    let version = RwSignal::new(0u32);
    let runs = move || {
        version.track();
        session.generation().track();
        session.undoable_action().track();
        session.runs()
    };
    let row = move |run: RunSummary| {
        let number = run.number;
        let summary = import_export::run_summary(run.branched_at, run.latest_time, run.action_count);
        let name = run.name.clone();
        // Redrawing the list would take the focus, so that waits until the name is complete.
        let on_input = move |event| session.rename_run(number, &event_target_value(&event));
        let on_rename = move |_| version.update(|count| *count += 1);
        let on_switch = move |_| {
            session.switch_to_run(number);
            version.update(|count| *count += 1);
        };
        view! {
            <li class="run-row" data-run=number aria-current=run.branched_at.is_none().then_some("true")>
                <input class="pick" aria-label=t!("files-run-name", run = name) maxlength="40" prop:value=name.clone() on:input=on_input on:change=scoped(on_rename)/>
                <span class="row-state">{summary}</span>
                {match run.branched_at {
                    Some(_) => view! {
                        <button class="btn" data-act="ReturnTo" aria-label=t!("files-run-switch-to", run = name) on:click=on_switch>{t!("files-run-switch")}</button>
                    }.into_any(),
                    None => view! { <span class="run-here">{t!("files-run-current")}</span> }.into_any(),
                }}
            </li>
        }
    };
    view! { <ul class="runs">{move || runs().into_iter().map(row).collect_view()}</ul> }
}
