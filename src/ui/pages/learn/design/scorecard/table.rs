//! The table of failures and targets.

use super::bench::{Bench, Selection};
use super::detail::Detail;
use crate::ui::browser::dom;
use crate::ui::browser::media::has_phone_layout;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_learn::design::Target;
use conclave_learn::design::scorecard::{Row, Verdict};
use conclave_text::t;
use leptos::prelude::*;

/// Selects the button of the open row.
pub const OPEN_ROW: &str = ".scorecard-table>.open>tr>th>button";

/// Focuses the open row, and scrolls it to the top.
pub fn focus_open_row() {
    let row = dom::query(OPEN_ROW);
    dom::focus(row.clone());
    if let Some(row) = row {
        row.scroll_into_view_with_bool(true);
    }
}

#[component]
pub fn Table(bench: Bench) -> impl IntoView {
    let design = bench.open.design.read_value();
    let heading = |target: &Target| view! { <th scope="col">{target.label.clone()}" "<small>{target.describe_limit()}</small></th> };
    // Until the user opens or closes a row, the one that most needs an explanation is open, if there is room.
    let opens_by_itself = RwSignal::new(!has_phone_layout());
    let opened = Memo::new(move |_| {
        let notable = || {
            let results = bench.results.read();
            let rows = &results.as_ref().filter(|_| opens_by_itself.get())?.rows;
            let failure = bench.open.design.read_value().scorecard.main_failure(rows)?;
            Some(Selection { failure, target: None })
        };
        bench.selection.get().or_else(notable)
    });
    let rows = (0..design.scorecard.failures.len())
        .map(|failure| view! { <FailureRow bench failure opened opens_by_itself/> });
    view! {
        <table class="scorecard-table">
            <thead>
                <tr><th scope="col">{t!("scorecard-failure")}</th>{design.scorecard.targets.iter().map(heading).collect_view()}</tr>
            </thead>
            {rows.collect_view()}
        </table>
    }
}

#[component]
fn FailureRow(
    bench: Bench,
    failure: usize,
    opened: Memo<Option<Selection>>,
    opens_by_itself: RwSignal<bool>,
) -> impl IntoView {
    let design = bench.open.design;
    let target_count = design.read_value().scorecard.targets.len();
    let row = Memo::new(move |_| Some(bench.results.read().as_ref()?.rows[failure].clone()));
    let selected = Memo::new(move |_| {
        let selection = opened.get().filter(|selection| selection.failure == failure)?;
        let scorecard = &design.read_value().scorecard;
        selection.target.or_else(|| Some(scorecard.main_target(&scorecard.failures[failure], row.read().as_ref()?)))
    });
    let toggle = move |_| {
        let is_open = opened.get().is_some_and(|selection| selection.failure == failure);
        opens_by_itself.set(false);
        bench.selection.set((!is_open).then_some(Selection { failure, target: None }));
        if !is_open && has_phone_layout() {
            on_next_frame(focus_open_row);
        }
    };
    let summary = move || {
        let scorecard = &design.read_value().scorecard;
        let verdict = scorecard.summary(&scorecard.failures[failure], row.read().as_ref()?);
        Some(
            view! { <span class=format!("scorecard-summary score {}", class_of(verdict))><VerdictIcon verdict/></span> },
        )
    };
    let cells = (0..target_count).map(|target| view! { <Cell bench failure target row selected/> });
    view! {
        <tbody class:open=move || selected.get().is_some()>
            <tr>
                <th scope="row">
                    <button aria-expanded=move || selected.get().is_some().to_string() on:click=toggle>
                        {design.read_value().scorecard.failures[failure].label.clone()}{summary}
                    </button>
                </th>
                {cells.collect_view()}
            </tr>
            <Show when=move || selected.get().is_some()>
                <tr class="scorecard-detail"><td colspan=target_count + 1><Detail bench failure target=selected/></td></tr>
            </Show>
        </tbody>
    }
}

#[component]
fn Cell(
    bench: Bench,
    failure: usize,
    target: usize,
    row: Memo<Option<Row>>,
    selected: Memo<Option<usize>>,
) -> impl IntoView {
    let design = bench.open.design;
    let goal = design.read_value().scorecard.targets[target].clone();
    let label =
        view! { <span class="scorecard-label">{goal.label.clone()}" "<small>{goal.describe_limit()}</small></span> };
    let content = move || {
        let cell = row.read().as_ref()?.cells[target];
        let verdict = design.read_value().scorecard.failures[failure].judge(&goal, cell.score);
        let before = bench.previous.read().as_ref().map(|results| results.rows[failure].cells[target]);
        let text = cell.format(goal.measure);
        let was = before.map(|before| before.format(goal.measure)).filter(|before| *before != text);
        let was = was.map(|value| view! { " "<small class="scorecard-was">{t!("scorecard-was", value = mid_sentence(&value))}</small> });
        Some(view! { <Badge verdict text/>{was} })
    };
    view! {
        <td>
            // The keyboard reaches a row's cells once the row is open.
            <button
                aria-pressed=move || (selected.get() == Some(target)).to_string()
                tabindex=move || if selected.get().is_some() { 0 } else { -1 }
                on:click=move |_| bench.selection.set(Some(Selection { failure, target: Some(target) }))
            >
                {label}" "{content}
            </button>
        </td>
    }
}

/// A score, with the verdict on it.
#[component]
pub fn Badge(verdict: Verdict, text: String) -> impl IntoView {
    view! { <span class=format!("score {}", class_of(verdict))><VerdictIcon verdict/>{text}</span> }
}

#[component]
fn VerdictIcon(verdict: Verdict) -> impl IntoView {
    let (glyph, name) = match verdict {
        Verdict::Met => (Glyph::Check, t!("scorecard-met")),
        Verdict::Missed => (Glyph::Close, t!("scorecard-missed")),
        Verdict::Waived => (Glyph::Scales, t!("scorecard-waived")),
    };
    view! { <span role="img" aria-label=name title=name><Icon glyph/></span> }
}

fn class_of(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Met => "met",
        Verdict::Missed => "unmet",
        Verdict::Waived => "waived",
    }
}

/// Turns "Until repaired" into "until repaired".
fn mid_sentence(text: &str) -> String {
    let mut characters = text.chars();
    characters.next().into_iter().flat_map(char::to_lowercase).chain(characters).collect()
}
