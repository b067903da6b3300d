//! Pages about real systems: their election algorithms, defaults, fencing, and simulations of well-known failures.

use super::content_loader::{fetch, render_loaded};
use super::entry_state;
use super::incidents::IncidentList;
use super::lesson::free_play;
use super::lesson::player::LessonPlayer;
use super::lesson::step_navigation::{Pager, StepCount, StepPanel};
use crate::ui::widgets::linked_text::render_linked;
use conclave_learn::real_systems::{DefaultSetting, RealSystem, parse_index, parse_system};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn SystemListPage() -> impl IntoView {
    let cards = fetch("wild/index.json".into(), parse_index);
    render_loaded(cards, |cards| {
        view! {
            <div class="learn-paper">
                <p class="crumb"><a href="#/learn">{t!("learn-title")}</a></p>
                <h1>{t!("learn-real-systems")}</h1>
                <p class="lead">{t!("learn-systems-intro")}</p>
                {cards.first().map(|card| view! {
                    <p class="go"><a class="btn primary" href=format!("#/learn/wild/{}", card.id)>{t!("learn-start-with", title = card.title)}</a></p>
                })}
                <ul class="learn-cards">
                    {cards.into_iter().map(|card| view! {
                        <li><a class="learn-card" href=format!("#/learn/wild/{}", card.id)><b>{card.title}</b><span>{card.about}</span></a></li>
                    }).collect_view()}
                    <li class="online-only">
                        <a class="learn-card" href="reference/systems/others/"><b>{t!("learn-other-systems")}</b><span>{t!("learn-other-systems-about")}</span></a>
                    </li>
                </ul>
                <IncidentList/>
            </div>
        }
        .into_any()
    })
}

#[component]
pub fn SystemPage(id: String, player: LessonPlayer) -> impl IntoView {
    let system = fetch(format!("wild/{id}.json"), parse_system);
    render_loaded(system, move |system| view! { <SystemView system player/> }.into_any())
}

#[component]
fn SystemView(system: RealSystem, player: LessonPlayer) -> impl IntoView {
    let error = RwSignal::new(None::<String>);
    let selected = entry_state::remembered("run".into(), || 0_usize);
    let case_studies = StoredValue::new(system.case_studies.clone());
    let open = move |index: usize| {
        selected.set(index);
        let walkthrough = case_studies.with_value(|studies| studies.get(index).map(|study| study.walkthrough.clone()));
        error
            .set(walkthrough.and_then(|walkthrough| player.start(walkthrough, 0).err().map(|error| error.to_string())));
    };
    open(selected.get_untracked());
    untrack(|| free_play::restore(player));
    free_play::keep(player);
    let render_button = move |(index, title): (usize, String)| {
        let is_pressed = move || (selected.get() == index).to_string();
        view! { <button class="btn" aria-pressed=is_pressed on:click=move |_| open(index)>{title}</button> }
    };
    let titles: Vec<String> = system.case_studies.iter().map(|case_study| case_study.title.clone()).collect();
    let setting = |setting: DefaultSetting| {
        view! { <tr><th scope="row"><code>{render_linked(&setting.name)}</code></th><td>{setting.value}</td><td>{render_linked(&setting.note)}</td></tr> }
    };
    let line = |line: String| view! { <li>{render_linked(&line)}</li> };
    view! {
        <article class="learn-column">
            <p class="crumb"><a href="#/learn/wild">{t!("learn-all-systems")}</a></p>
            <h1>{system.title.clone()}</h1>
            <p class="kind">{system.kind.clone()}</p>
            <p>{render_linked(&system.election)}</p>
            <h2>{t!("learn-system-failure")}</h2>
            <p>{render_linked(&system.incident)}</p>
            <div class="story-pick" role="group" aria-label=t!("learn-scenarios")>{titles.into_iter().enumerate().map(render_button).collect_view()}</div>
            {move || error.get().map(|error| view! { <p role="alert">{t!("learn-run-failed")}{error}"."</p> })}
            <StepPanel player/>
            <h2>{t!("learn-system-defaults")}</h2>
            <div class="table-room" tabindex="0" role="group" aria-label=t!("learn-defaults-table")>
                <table class="defaults">
                    <thead><tr><th scope="col">{t!("learn-column-setting")}</th><th scope="col">{t!("learn-column-default")}</th><th scope="col">{t!("learn-column-note")}</th></tr></thead>
                    <tbody>{system.defaults.clone().into_iter().map(setting).collect_view()}</tbody>
                </table>
            </div>
            <p class="src">{render_linked(&system.based_on)}</p>
            <h2>{t!("learn-system-fencing")}</h2><p>{render_linked(&system.fencing)}</p>
            <h2>{t!("learn-system-fencing-gaps")}</h2><p>{render_linked(&system.risks)}</p>
            <h2>{t!("learn-system-failover")}</h2><p>{render_linked(&system.failover)}</p>
            <h2>{t!("learn-system-simplifications")}</h2><ul class="bullets">{system.simplifications.clone().into_iter().map(line).collect_view()}</ul>
            <h2>{t!("learn-sources")}</h2><ul class="bullets sources">{system.sources.clone().into_iter().map(line).collect_view()}</ul>
        </article>
        <Pager player><StepCount player/></Pager>
    }
}
