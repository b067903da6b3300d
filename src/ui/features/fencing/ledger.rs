//! The ledger: each write with its fencing token, whether the store accepted it, and any corruption.

use super::ledger_model::LedgerModel;
use super::switch::{offered_replay, replay_label, start_replay, toggle_fencing};
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::sim::cluster::term_and_role::FencingToken;
use conclave_engine::sim::{Job, LedgerEntry, ProcessId};
use conclave_learn::fencing_replay::FencingChange;
use conclave_render::model::{Point, WorkStatus, job_icon, render_seal, render_work_item, seal_overflow_text};
use conclave_text::messages::{store_panel, store_writes};
use conclave_text::{WriteStatus, display_number, format_number, t};
use leptos::prelude::*;

/// The data for the ledger (the list of writes to the store), updated at the panel refresh rate. `None` while the run
/// has no workload.
pub fn use_ledger_model(session: Session) -> Memo<Option<LedgerModel>> {
    Memo::new(move |_| {
        session.generation().track();
        session.with_sim_tracked(|sim| sim.has_workload().then(|| LedgerModel::from_sim(sim)))
    })
}

/// The list of writes to the store. `name` is its accessible name.
#[component]
pub fn Ledger(session: Session, model: Memo<Option<LedgerModel>>, name: &'static str) -> impl IntoView {
    let text =
        move |get: fn(&LedgerModel) -> String| move || model.with(|model| model.as_ref().map(get).unwrap_or_default());
    let flag = move |get: fn(&LedgerModel) -> bool| move || model.with(|model| model.as_ref().is_some_and(get));
    let highest_token = Memo::new(move |_| model.with(|model| model.as_ref().and_then(|model| model.highest)));
    let rows = move || {
        model.with(|model| {
            let model = model.as_ref()?;
            let workload = model.workload;
            let render_row = |(row, &status): (&LedgerEntry, &WorkStatus)| {
                let redone_by = match status {
                    WorkStatus::Overwritten(other) => model.rows.get(other).map(|other| other.writer),
                    _ => None,
                };
                view! { <LedgerRow session workload row=*row status redone_by/> }
            };
            Some(model.rows.iter().zip(&model.work_statuses).map(render_row).collect_view())
        })
    };
    // In all other cases, the fencing switch is explanation enough.
    let is_notable = flag(|model| !model.has_tokens || model.is_exposed || model.is_faulty);
    let is_empty = flag(|model| model.rows.is_empty());
    view! {
        <section
            class="ledger"
            class:exposed=flag(|model| model.is_exposed)
            class:corrupted=flag(|model| model.stats.corrupted > 0)
            aria-label=name
        >
            <header class="ledger-head">
                <h2>{text(|model| store_writes::panel_title(model.workload).into())}</h2>
            </header>
            {move || is_notable().then(|| view! { <p class="ledger-guard">{text(|model| model.fencing_summary.into())}</p> })}
            <p class="ledger-high">
                <svg class="ledger-sign" viewBox="0 0 20 20" aria-hidden="true" inner_html=text(|model| job_icon(model.workload).into())></svg>
                <span>{move || highest_token.get().map_or_else(|| t!("store-no-token").into(), store_writes::highest_token_label)}</span>
                {move || seal_overflow_text(highest_token.get()).map(|number| view! { <b>{number}</b> })}
                {move || highest_token.get().map(|token| view! { <TokenBadge token=Some(token) size=20.0/> })}
            </p>
            {move || is_empty().then(|| view! { <p class="ledger-empty">{text(|model| store_writes::workload_description(model.workload).into())}{t!("store-no-writes")}</p> })}
            <ol class="ledger-rows" tabindex="0" aria-label=t!("store-writes-label")>{rows}</ol>
            {move || model.with(|model| {
                let model = model.as_ref()?;
                let description = store_writes::describe_corruption(model.workload, model.last_corruption.as_ref()?)?;
                Some(view! { <p class="ledger-damage"><Icon glyph=Glyph::Alarm/><span>{session.with_names(description)}</span></p> })
            })}
            <footer class="ledger-foot">
                <p>{move || session.with_names(text(format_summary)())}</p>
            </footer>
        </section>
    }
}

/// Offers to replay the run with different fencing after a corrupting or rejected write. It is highlighted when
/// that is the next step.
#[component]
pub fn ReplayButton(session: Session) -> impl IntoView {
    let change = Memo::new(move |_| offered_replay(session));
    move || {
        let change = change.get()?;
        let (is_next_step, on_click) = (change != FencingChange::TurnOff, move |_| start_replay(session, change));
        Some(view! { <button class="btn" class:primary=is_next_step on:click=on_click>{replay_label(change)}</button> })
    }
}

/// Formats the ledger's footer: accepted and rejected writes, corruption, and the longest stale leader.
fn format_summary(model: &LedgerModel) -> String {
    let stats = &model.stats;
    let corruption_text = store_writes::summarize_corruption(model.workload, stats);
    let corruption = if corruption_text.is_empty() { t!("store-no-corruption").into() } else { corruption_text };
    let stale_leader = model.stale_leader.map_or_else(String::new, |(process, duration)| {
        format!(" {}", store_writes::stale_leader_duration(process, duration))
    });
    let (accepted, rejected) = (format_number(stats.accepted), format_number(stats.rejected));
    t!("store-summary", accepted, rejected, damage = corruption, stale_leader)
}

#[component]
pub(super) fn FencingSwitch(session: Session, model: Memo<Option<LedgerModel>>) -> impl IntoView {
    let flag = move |flag: fn(&LedgerModel) -> bool| move || model.with(|model| model.as_ref().is_some_and(flag));
    let is_on = flag(|model| model.is_fenced);
    view! {
        <label class="ledger-switch">
            <span>{t!("store-fencing-label")}</span>
            <input
                type="checkbox"
                role="switch"
                data-act="Fencing"
                aria-keyshortcuts="F"
                prop:checked=is_on
                on:change=move |_| toggle_fencing(session)
            />
        </label>
    }
}

#[component]
fn LedgerRow(
    session: Session,
    workload: Job,
    row: LedgerEntry,
    status: WorkStatus,
    /// The leader that later repeated this write's work, such as selling the same seat again.
    redone_by: Option<ProcessId>,
) -> impl IntoView {
    let write_status = WriteStatus::from_row(&row);
    let verdict = match (store_writes::describe_outcome(&row), redone_by) {
        (verdict, None) if status == WorkStatus::Abandoned && verdict.is_empty() => t!("ledger-unfinished").into(),
        (verdict, None) => verdict,
        (verdict, Some(other)) if verdict.is_empty() => store_writes::overwritten_note(workload, other),
        (verdict, Some(other)) => format!("{verdict}; {}", store_writes::overwritten_note(workload, other)),
    };
    let work_label = format!("{} ", format_number(display_number(workload, row.number)));
    let icon = match write_status {
        WriteStatus::Rejected => Glyph::Shield,
        WriteStatus::Stale | WriteStatus::Conflict => Glyph::Alarm,
        _ => Glyph::Check,
    };
    let token = row.token.map_or_else(|| t!("store-spoken-no-token").into(), store_panel::spoken_token);
    let undone = if workload == Job::Database && redone_by.is_some() { " undone" } else { "" };
    view! {
        <li class=format!("ledger-row {}{undone}", write_status.id())>
            <button title=t!("store-jump-to-write") on:click=move |_| session.go_to_event(row.event)>
                <svg class="ledger-work" viewBox="-16 -11 32 22" aria-hidden="true" inner_html=render_work_item(workload, &row, status)></svg>
                <TokenBadge token=row.token size=11.5/>
                <span class="ledger-what"><span class="sr">{work_label}</span><b>{session.with_names(row.writer.to_string())}</b>" "{store_writes::describe_write(workload, &row)}{seal_overflow_text(row.token).map(|number| view! { <small>{number}</small> })}</span>
                <Icon glyph=icon/>
                <span class="sr">{token}{verdict.is_empty().then_some(t!("store-spoken-accepted"))}</span>
                {(!verdict.is_empty()).then(|| view! { <span class="ledger-verdict">{session.with_names(verdict)}</span> })}
            </button>
        </li>
    }
}

/// A badge with the fencing token's number, or an empty gray badge if there is no token. `size` is the radius, in units
/// of 1/16 rem.
#[component]
pub fn TokenBadge(token: Option<FencingToken>, size: f64) -> impl IntoView {
    let half = size + 2.0;
    let view_box = format!("{} {} {} {}", -half, -half, 2.0 * half, 2.0 * half);
    let style = format!("width:{0}rem;height:{0}rem", half / 8.0);
    view! { <svg class="ledger-seal" viewBox=view_box style=style aria-hidden="true" inner_html=render_seal(Point::default(), size, token)></svg> }
}
