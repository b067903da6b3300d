//! The safety property panel: the status of each invariant. It also lists properties that the protocol does not
//! guarantee, because those are a common source of misconceptions.

use crate::ui::features::event_log::event_provider::EventProvider;
use crate::ui::features::event_log::simulated_run::SimulatedRun;
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::sim::{EventId, InvariantStatus, Simulation, Verdict, Violation};
use conclave_text::headline::describe_violation;
use conclave_text::messages::panels;
use conclave_text::why::Question;
use conclave_text::{Words, t, with_names};
use leptos::prelude::*;

/// One row of the safety property panel.
#[derive(Clone, PartialEq, Eq)]
pub struct PropertyRow {
    pub class: &'static str,
    pub icon: Glyph,
    pub name: String,
    pub status: String,
    pub detail: Option<String>,
    /// The ID and formatted time of the event that violated this safety property, if any.
    pub event: Option<(EventId, String)>,
    pub sort_key: u8,
    /// The invariant's index in the simulation's list, which identifies it after the rows have been sorted.
    pub index: usize,
}

#[component]
pub fn SessionSafetyProperties(session: Session) -> impl IntoView {
    let rows = Memo::new(move |_| {
        let words = session.words();
        let mut rows: Vec<_> = session.with_sim_tracked(|sim| {
            let to_row = |(index, invariant)| PropertyRow { index, ..property_row(&words, sim, invariant) };
            // Single-decree Paxos serves no reads.
            let applies = |status: &InvariantStatus| sim.elects_leader() || status.invariant.id != "reads_are_fresh";
            sim.invariants().iter().enumerate().filter(|(_, status)| applies(status)).map(to_row).collect()
        });
        rows.sort_by_key(|row| row.sort_key);
        rows
    });
    let words = move || Words::for_algorithm(session.setup().with(|setup| setup.algorithm().id()));
    let assumptions = Signal::derive(move || words().find("algorithm.assumes").unwrap_or_default());
    view! { <SafetyProperties run=SimulatedRun::new(session) rows assumptions/> }
}

/// Lists a run's safety properties and whether each one holds, for either a simulation or a real cluster's logs.
#[component]
pub fn SafetyProperties<A: EventProvider>(
    run: A,
    rows: Memo<Vec<PropertyRow>>,
    /// The fault model that the guarantees depend on.
    #[prop(into)]
    assumptions: Signal<&'static str>,
) -> impl IntoView {
    let summary = move || {
        rows.with(|rows| {
            let count = |class: &str| rows.iter().filter(|row| row.class == class).count();
            match count("broken") {
                0 => t!("panel-safety-holding", count = count("kept")),
                violated => t!("panel-safety-violated-count", count = violated),
            }
        })
    };
    let item = move |index| view! { <PropertyItem run rows index/> };
    view! {
        <header>
            <h2 id="promises-title">{t!("menu-safety-properties")}</h2>
            <span class="aside">{summary}</span>
        </header>
        <p class="hint">{move || assumptions.get()}</p>
        <ul class="property-list" aria-labelledby="promises-title">
            <For each=move || 0..rows.with(Vec::len) key=|index| *index children=item/>
        </ul>
    }
}

/// The property in row `index`. Its name opens an explanation, and a violation links to its event.
#[component]
fn PropertyItem<A: EventProvider>(run: A, rows: Memo<Vec<PropertyRow>>, index: usize) -> impl IntoView {
    let text_of =
        move |get: fn(&PropertyRow) -> String| move || rows.with(|rows| rows.get(index).map(get).unwrap_or_default());
    let name = text_of(|row| row.name.clone());
    let detail = text_of(|row| row.detail.clone().unwrap_or_default());
    let glyph = Signal::derive(move || rows.with(|rows| rows.get(index).map_or(Glyph::Check, |row| row.icon)));
    let event = move || rows.with(|rows| rows.get(index)?.event.clone());
    let explain = move |_| run.set_question(Some(Question::Invariant(rows.with(|rows| rows[index].index))));
    let go_to_event = move |_| {
        if let Some((event, _)) = event() {
            run.go_to_event(event);
        }
    };
    view! {
        <li class=text_of(|row| row.class.into())>
            <Icon glyph/>
            <span class="property-name">
                <button
                    class="property-button"
                    data-act="WhyPromise"
                    aria-label=move || t!("panel-why-label", subject = name())
                    title=t!("panel-why")
                    on:click=explain
                >
                    {name}
                </button>
                <span class="property-detail" hidden=move || detail().is_empty()>{detail}</span>
            </span>
            <span class="property-status">
                <span>{text_of(|row| row.status.clone())}</span>
                <button class="linkish" hidden=move || event().is_none() on:click=go_to_event>
                    {move || event().map(|(_, time)| time)}
                </button>
            </span>
        </li>
    }
}

fn property_row(words: &Words, sim: &dyn Simulation, invariant: &InvariantStatus) -> PropertyRow {
    let name = words.name("property", invariant.invariant.id);
    let event_and_time = |violation: Violation| (violation.event, panels::at_time(violation.at));
    let base_row = |class, icon, status: String, sort_key| PropertyRow {
        class,
        icon,
        name: name.clone(),
        status,
        detail: None,
        event: None,
        sort_key,
        index: 0,
    };
    match invariant.verdict {
        Verdict::Holds => base_row("kept", Glyph::Check, panels::check_count(invariant.checks), 2),
        Verdict::Violated(violation) => PropertyRow {
            detail: describe_violation(words, sim, invariant),
            event: Some(event_and_time(violation)),
            ..base_row("broken", Glyph::Alarm, t!("panel-safety-violated").into(), 0)
        },
        Verdict::Voided { process, violation, .. } => PropertyRow {
            detail: violation.and_then(|_| describe_violation(words, sim, invariant)),
            event: violation.map(event_and_time),
            ..base_row("no", Glyph::DashedCircle, with_names(sim, t!("panel-safety-disk-lost", node = process)), 1)
        },
        Verdict::Suspended { reason, violation, .. } => PropertyRow {
            detail: Some(words.suspension_reason(reason)),
            event: violation.map(event_and_time),
            ..base_row("no", Glyph::DashedCircle, t!("panel-safety-suspended").into(), 1)
        },
        Verdict::NotGuaranteed => base_row("no", Glyph::DashedCircle, t!("panel-safety-not-guaranteed").into(), 4),
    }
}
