//! The safety property panel: the status of each invariant. It also lists properties that the protocol does not
//! guarantee, because those are a common source of misconceptions.

use super::event_source::EventSource;
use super::simulated_run::SimulatedRun;
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::widgets::button::button;
use crate::ui::widgets::icon::{Glyph, dynamic_icon};
use conclave_engine::sim::checks::invariants::{InvariantStatus, Verdict, Violation};
use conclave_engine::sim::event::EventId;
use conclave_engine::sim::insertion_sort::insertion_sort_by_key;
use conclave_text::headline::describe_violation;
use conclave_text::lookup::Words;
use conclave_text::messages::panels;
use conclave_text::t;
use conclave_text::why::Question;
use leptos::prelude::*;

/// One row of the safety property panel.
#[derive(Clone, PartialEq, Eq)]
pub struct PropertyRow {
    pub class: &'static str,
    pub icon: Glyph,
    pub name: String,
    pub status: String,
    pub detail: Option<String>,
    /// The violating event and its formatted time.
    pub event: Option<(EventId, String)>,
    pub sort_key: u8,
    /// Index of the invariant before sorting.
    pub index: usize,
}

pub fn session_safety_panel(session: Session) -> Piece {
    let rows = Memo::new(move |_| {
        let words = session.words();
        let mut rows: Vec<PropertyRow> = session.with_sim_tracked(|sim| {
            sim.invariants()
                .iter()
                .enumerate()
                .map(|(index, invariant)| PropertyRow { index, ..property_row(&words, invariant) })
                .collect()
        });
        insertion_sort_by_key(&mut rows, |row| row.sort_key);
        rows
    });
    let assumptions = move || session.words().find("algorithm.assumes").unwrap_or_default().into();
    safety_panel(SimulatedRun::new(session), rows, assumptions)
}

/// Renders the panel for any event source. `assumptions` describes the fault model that the guarantees depend on.
pub fn safety_panel<A: EventSource>(
    run: A,
    rows: Memo<Vec<PropertyRow>>,
    assumptions: impl Fn() -> String + 'static,
) -> Piece {
    let summary = move || {
        rows.with(|rows| {
            let count = |class: &str| rows.iter().filter(|row| row.class == class).count();
            match count("broken") {
                0 => t!("panel-safety-holding", count = count("kept")),
                violated => t!("panel-safety-violated-count", count = violated),
            }
        })
    };
    let header = html("header", "")
        .put(html("h2", "").with("id", "promises-title").text(t!("menu-safety-properties")))
        .put(html("span", "aside").says(summary));
    html("section", "panel promises")
        .with("data-panel", "promises")
        .with("aria-labelledby", "promises-title")
        .put(header)
        .put(html("p", "assumes").says(assumptions))
        .put(property_list(run, rows))
}

/// The list of properties. Each name opens an explanation, and each violation links to its event.
fn property_list<A: EventSource>(run: A, rows: Memo<Vec<PropertyRow>>) -> Piece {
    let item = move |index: usize| {
        let text_of = move |get: fn(&PropertyRow) -> String| {
            move || rows.with(|rows| rows.get(index).map(get).unwrap_or_default())
        };
        let event = move || rows.with(|rows| rows.get(index)?.event.clone());
        let on_click = move || {
            if let Some((event, _)) = event() {
                run.go_to_event(event);
            }
        };
        let detail = text_of(|row| row.detail.clone().unwrap_or_default());
        let (name_text, invariant_index) =
            (text_of(|row| row.name.clone()), move || rows.with(|rows| rows[index].index));
        let why_button =
            button("prom-why", "WhyPromise", move || run.set_question(Some(Question::Invariant(invariant_index()))))
                .keep("aria-label", move || t!("panel-why-label", subject = name_text()))
                .with("title", t!("panel-why"))
                .says(name_text);
        let name = html("span", "prom-name")
            .put(why_button)
            .put(html("span", "prom-more").only_while("hidden", move || detail().is_empty()).says(detail));
        let time_link = html("button", "linkish")
            .only_while("hidden", move || event().is_none())
            .says(move || event().map_or_else(String::new, |(_, at)| at))
            .on_click(on_click);
        html("li", "")
            .keep("class", text_of(|row| row.class.into()))
            .put(dynamic_icon(move || rows.with(|rows| rows.get(index).map_or(Glyph::Check, |row| row.icon))))
            .put(name)
            .put(html("span", "n").put(html("span", "").says(text_of(|row| row.status.clone()))).put(time_link))
    };
    html("ul", "prom")
        .with("tabindex", "0")
        .with("aria-labelledby", "promises-title")
        .rows(move || rows.with(Vec::len), item)
}

fn property_row(words: &Words, invariant: &InvariantStatus) -> PropertyRow {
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
            detail: describe_violation(words, invariant),
            event: Some(event_and_time(violation)),
            ..base_row("broken", Glyph::Alarm, t!("panel-safety-violated").into(), 0)
        },
        Verdict::Voided { process, violation: later_violation, .. } => PropertyRow {
            detail: later_violation.and_then(|_| describe_violation(words, invariant)),
            event: later_violation.map(event_and_time),
            ..base_row("no", Glyph::DashedCircle, t!("panel-safety-disk-lost", node = process), 1)
        },
        Verdict::Suspended { reason, violation: later_violation, .. } => PropertyRow {
            detail: Some(words.suspension_reason(reason)),
            event: later_violation.map(event_and_time),
            ..base_row("no", Glyph::DashedCircle, t!("panel-safety-suspended").into(), 1)
        },
        Verdict::NotGuaranteed => base_row("no", Glyph::DashedCircle, t!("panel-safety-not-guaranteed").into(), 4),
    }
}
