//! Incident guides: a simulation of a production symptom, what to check, and which settings to change.

use super::content_loader::{LoadState, fetch, render_loaded, render_not_found};
use super::entry_state;
use super::lesson::free_play;
use super::lesson::player::LessonPlayer;
use super::lesson::step_navigation::{Pager, StepCount, StepPanel};
use crate::ui::widgets::linked_text::render_linked;
use conclave_learn::{Incident, IncidentSource, Remedy, parse_incident_source, parse_incidents};
use conclave_text::messages::incidents;
use conclave_text::t;
use leptos::prelude::*;

/// The list of incidents on the page of real systems.
#[component]
pub fn IncidentList() -> impl IntoView {
    let incidents = fetch("incidents/index.json".into(), parse_incidents);
    let list = move || {
        let LoadState::Ready(incidents) = incidents.get() else { return ().into_any() };
        let render_item = |incident: Incident| view! { <li><a class="learn-card" href=format!("#/learn/incident/{}", incident.id)><b>{incident.title}</b></a></li> };
        view! { <ul class="learn-cards">{incidents.into_iter().map(render_item).collect_view()}</ul> }.into_any()
    };
    view! { <h2>{t!("incident-heading")}</h2>{list} }
}

#[component]
pub fn IncidentPage(id: String, player: LessonPlayer) -> impl IntoView {
    let incidents = fetch("incidents/index.json".into(), parse_incidents);
    render_loaded(incidents, move |incidents| match incidents.into_iter().find(|incident| incident.id == id) {
        Some(incident) => {
            let source = fetch(format!("{}.json", incident.from), parse_incident_source);
            render_loaded(source, move |source| {
                view! { <IncidentView incident=incident.clone() source player/> }.into_any()
            })
        }
        None => render_not_found(t!("learn-no-such-page").into()),
    })
}

#[component]
fn IncidentView(incident: Incident, source: IncidentSource, player: LessonPlayer) -> impl IntoView {
    let selected = entry_state::remembered("run".into(), || incident.run);
    let error = RwSignal::new(None::<String>);
    let runs = StoredValue::new(source.runs.clone());
    let open = move |index: usize| {
        selected.set(index);
        let walkthrough = runs.with_value(|runs| runs.get(index).map(|(_, walkthrough)| walkthrough.clone()));
        error
            .set(walkthrough.and_then(|walkthrough| player.start(walkthrough, 0).err().map(|error| error.to_string())));
    };
    open(selected.get_untracked());
    untrack(|| free_play::restore(player));
    free_play::keep(player);
    let run_button = move |index: usize, name: &'static str| {
        view! { <button class="btn" aria-pressed=move || (selected.get() == index).to_string() on:click=move |_| open(index)>{name}</button> }
    };
    let render_remedy = |Remedy { name, advice }: &Remedy| {
        let (name, default_value) = source.setting(name).cloned().unwrap_or_else(|| (name.clone(), String::new()));
        view! { <tr><th scope="row"><code>{render_linked(&name)}</code></th><td>{default_value}</td><td>{render_linked(advice)}</td></tr> }
    };
    let render_check = |line: &String| view! { <li>{render_linked(line)}</li> };
    let log_section = (!incident.log_command.is_empty()).then(|| {
        view! { <h2>{t!("incident-own-logs")}</h2><p class="online-only"><a href="#/logs">{t!("incident-own-logs-link")}</a>{t!("incident-own-logs-how")}</p><p class="command"><code>{incident.log_command.clone()}</code></p> }
    });
    let lab_link = (!incident.lab.is_empty()).then(|| {
        view! { <p><a href=format!("#/lab/{}", incident.lab)>{t!("incident-compare-recovery")}</a></p> }
    });
    view! {
        <article class="learn-column">
            <p class="crumb"><a href="#/learn/wild">{t!("learn-real-systems")}</a></p>
            <h1>{incident.title.clone()}</h1>
            <p class="question">{incident.about.clone()}</p>
            {incident.fixed_run.map(|fixed_run| view! {
                <div class="story-pick" role="group" aria-label=t!("learn-scenarios")>{run_button(incident.run, t!("incident-before-fix"))}{run_button(fixed_run, t!("incident-after-fix"))}</div>
            })}
            {move || error.get().map(|error| view! { <p role="alert">{t!("learn-run-failed")}{error}"."</p> })}
            <StepPanel player/>
            <h2>{t!("incident-what-to-check")}</h2>
            <ul class="bullets">{incident.checks.iter().map(render_check).collect_view()}</ul>
            <h2>{t!("incident-what-to-change")}</h2>
            <div class="table-room" tabindex="0" role="group" aria-label=t!("incident-what-to-change")>
                <table class="defaults">
                    <thead><tr>{incidents::columns().map(|name| view! { <th scope="col">{name}</th> }).into_iter().collect_view()}</tr></thead>
                    <tbody>{incident.remedies.iter().map(render_remedy).collect_view()}</tbody>
                </table>
            </div>
            {lab_link}
            {log_section}
            <p class="src"><a href=format!("#/learn/{}", incident.from)>{t!("incident-more")}</a></p>
        </article>
        <Pager player><StepCount player/></Pager>
    }
}
