//! The sections of the setup form for a cluster that has a coordination service: where its members are, Patroni's
//! settings, and what the loss of each region would then mean.

use super::draft::Draft;
use super::fields::{check_field, text_field};
use super::sections::{derive, fixed, region_name};
use crate::ui::features::inspector::region_facts::region_facts;
use conclave_engine::sim::{Micros, ProcessId, SECOND};
use conclave_formats::{ClusterForm, FormInput, PATRONI_MODES, PATRONI_NODE_SETTINGS};
use conclave_text::{Words, t};
use leptos::prelude::*;

/// Long enough for Patroni to have a primary and a synchronous standby.
const PREVIEW_TIME: Micros = 5 * SECOND;

/// The number of the service's members in each region.
pub fn members(draft: Draft) -> impl IntoView {
    let count = derive(draft, |form| if form.topology().servers > 0 { form.region_count() } else { 0 });
    let title = derive(draft, |form| match form.text(FormInput::ServiceName).trim() {
        "" => t!("cluster-members").to_owned(),
        service => t!("cluster-members-named", service),
    });
    let field = move |index: usize| {
        let label = derive(draft, move |form| t!("cluster-members-in", region = region_name(form, index)));
        text_field(draft, FormInput::ServiceMembers(index), label)
    };
    view! {
        <section hidden=move || count.get() == 0>
            <h3>{title}</h3>
            <div class="cluster-pair"><For each=move || 0..count.get() key=|index| *index children=field/></div>
        </section>
    }
}

pub fn patroni(draft: Draft, words: Words) -> impl IntoView {
    let mode = |id: &'static str| {
        let hint = words.find(&format!("setting.{id}.hint"));
        view! { <div>{check_field(draft, FormInput::Setting(id), fixed(id))}<p class="hint">{hint}</p></div> }
    };
    let [lag, priority, nofailover] = PATRONI_NODE_SETTINGS;
    let row = move |node: ProcessId| {
        let label = move |column: &str| fixed(format!("{column}, {node}"));
        let name = derive(draft, move |form| match form.region_of(node) {
            Some(index) => format!("{} ({})", form.name(node), region_name(form, index)),
            None => form.name(node),
        });
        view! {
            <tr>
                <th scope="row">{name}</th>
                <td>{text_field(draft, FormInput::NodeSetting(node, lag), label(t!("cluster-lag")))}</td>
                <td>{text_field(draft, FormInput::NodeSetting(node, priority), label(priority))}</td>
                <td>{check_field(draft, FormInput::NodeSetting(node, nofailover), label(nofailover))}</td>
            </tr>
        }
    };
    let count = derive(draft, |form| form.topology().nodes);
    draft.form.with_untracked(ClusterForm::is_patroni).then(|| view! {
        <section>
            <h3>{t!("cluster-patroni")}</h3>
            <div class="cluster-pair cluster-modes">{PATRONI_MODES.map(mode).collect_view()}</div>
            <table class="cluster-table cluster-replicas">
                <thead>
                    <tr><td></td><th scope="col">{t!("cluster-lag")}</th><th scope="col">{priority}</th><th scope="col">{nofailover}</th></tr>
                </thead>
                <tbody><For each=move || (1..=count.get()).map(ProcessId::Node) key=|node| node.number() children=row/></tbody>
            </table>
            <p class="hint">{t!("cluster-patroni-hint")}</p>
        </section>
    })
}

pub fn region_failures(draft: Draft) -> impl IntoView {
    let facts = Memo::new(move |_| {
        draft.result.with(|result| {
            let scenario = &result.as_ref().ok()?.scenario;
            let has_sites = scenario.topology().servers > 0 && scenario.labels.regions.len() > 1;
            let mut sim = has_sites.then(|| scenario.open().ok())??;
            sim.run_until(PREVIEW_TIME);
            Some(region_facts(sim.as_ref()))
        })
    });
    // Half-typed text doesn't make the section jump.
    let shown = Memo::new(move |previous: Option<&Option<_>>| match draft.result.with(Result::is_ok) {
        true => facts.get(),
        false => previous.cloned().flatten(),
    });
    let row = |(name, fact, _): (String, String, bool)| view! { <div><dt>{name}</dt><dd>{fact}</dd></div> };
    move || {
        shown.get().map(|rows| {
            view! {
                <section aria-label=t!("cluster-region-failures")>
                    <h3>{t!("cluster-region-failures")}</h3>
                    <dl class="cluster-facts">{rows.into_iter().map(row).collect_view()}</dl>
                </section>
            }
        })
    }
}
