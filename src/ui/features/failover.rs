//! The rows that tell the current account, and the bar that shows where the time of a failover went.

use crate::ui::session::Session;
use conclave_engine::sim::journal::Mark;
use conclave_render::model::escape_xml;
use conclave_text::failover::{Row, RowKind, TimeSpent};
use conclave_text::t;
use leptos::prelude::*;

/// The most rows that an account has.
const MAX_ROWS: usize = 6;

/// The rows as they were when the user clicked one. They stay while the run rests there, so that later rows remain in reach.
#[derive(Clone, PartialEq)]
struct Visit {
    rows: Vec<Row>,
    index: usize,
    event_count: u64,
}

/// A narrow story shows only the current row, until the user asks for all of them.
#[component]
pub fn FailoverRows(session: Session) -> impl IntoView {
    let visit = RwSignal::new(None::<Visit>);
    let is_expanded = RwSignal::new(false);
    Effect::new(move |_| {
        let event_count = session.with_sim_tracked(|sim| sim.event_count());
        if visit.with_untracked(|visit| visit.as_ref().is_some_and(|visit| visit.event_count != event_count)) {
            visit.set(None);
        }
    });
    let told =
        move || session.headline().with(|headline| headline.account.as_ref().map(|account| account.rows.clone()));
    let rows = Memo::new(move |_| visit.get().map(|visit| visit.rows).or_else(told).unwrap_or_default());
    let visited = Memo::new(move |_| visit.with(|visit| Some(visit.as_ref()?.index)));
    let latest = move || rows.with(|rows| rows.iter().rposition(|row| !row.is_routine));
    let current = Memo::new(move |_| visited.get().or_else(latest).unwrap_or(0));
    let on_seek = Callback::new(move |(index, mark): (usize, Mark)| {
        let rows = rows.get_untracked();
        session.change(|run| run.go_to_event(mark.event));
        visit.set(Some(Visit { rows, index, event_count: session.with_sim(|sim| sim.event_count()) }));
    });
    let row = move |index| view! { <FailoverRow rows index current on_seek/> };
    let has_row = move |kind| rows.with(|rows| rows.iter().any(|row| row.kind == kind));
    let list_label = move || {
        if has_row(RowKind::Action) {
            t!("account-rows")
        } else if has_row(RowKind::Lack) {
            t!("stall-rows")
        } else {
            t!("failover-rows")
        }
    };
    let toggle_label = move || if is_expanded.get() { t!("failover-show-less") } else { t!("failover-show-all") };
    view! {
        <Show when=move || rows.with(|rows| !rows.is_empty())>
            <div class="failover" class:expanded=is_expanded class:visiting=move || visited.get().is_some()>
                <ol aria-label=list_label>{(0..MAX_ROWS).map(row).collect_view()}</ol>
                <PhaseBar session/>
                <button
                    class="linkish failover-toggle"
                    aria-expanded=move || is_expanded.get().to_string()
                    on:click=move |_| is_expanded.update(|is_expanded| *is_expanded = !*is_expanded)
                >
                    {toggle_label}
                </button>
            </div>
        </Show>
    }
}

#[component]
fn FailoverRow(
    rows: Memo<Vec<Row>>,
    index: usize,
    current: Memo<usize>,
    on_seek: Callback<(usize, Mark)>,
) -> impl IntoView {
    let row = Memo::new(move |_| rows.with(|rows| rows.get(index).cloned()));
    move || {
        let Row { kind, mark, title, text, is_alarming, .. } = row.get()?;
        let (class, symbol) = match kind {
            _ if is_alarming => ("alarming", "!".into()),
            RowKind::Cost => ("unnumbered", "=".into()),
            RowKind::Missing => ("unnumbered", "!".into()),
            _ if mark.is_none() => ("unnumbered", "…".into()),
            _ => ("", (index + 1).to_string()),
        };
        Some(view! {
            <li class=class aria-current=move || (current.get() == index).then_some("step")>
                <span class="failover-number" aria-hidden="true">{symbol}</span>
                <button title=kind.label() disabled=mark.is_none() on:click=move |_| mark.iter().for_each(|&mark| on_seek.run((index, mark)))>
                    {title}
                </button>
                <p data-words="1" inner_html=escape_xml(&text)></p>
            </li>
        })
    }
}

/// The phases of the current failover, each with a bar for its share of the time.
#[component]
pub fn PhaseBar(session: Session) -> impl IntoView {
    let phases =
        Memo::new(move |_| session.headline().with(|headline| Some(headline.account.as_ref()?.phases.clone())));
    let item = |phase: TimeSpent| view! { <li style=format!("--share:{}%", phase.percent)>{phase.text}</li> };
    move || {
        let items = phases.get().filter(|phases| !phases.is_empty())?.into_iter().map(item).collect_view();
        Some(view! { <ul class="phase-bar" aria-label=t!("failover-label-phases")>{items}</ul> })
    }
}
