//! A one-line ledger for small stages. Shows the latest write and expands to the full ledger.

use super::hints::register_store_hints;
use super::ledger::{
    Ledger, ReplayButton, TokenBadge, has_workload, ledger_rect, use_fencing_replay, use_ledger_model,
};
use super::ledger_model::LedgerModel;
use crate::ui::faults::suggestion::next_suggestion;
use crate::ui::loading::chunk_macro::chunk;
use crate::ui::loading::lazy_view::Lazy;
use crate::ui::session::Session;
use crate::ui::stage::StageSignals;
use conclave_learn::suggestion::Suggestion;
use conclave_text::{WriteStatus, messages, t};
use leptos::prelude::*;

/// Whether to show the writes to the store in a compact strip, because the run has a workload but the full list does
/// not fit on the stage.
fn needs_strip(session: Session, signals: StageSignals) -> bool {
    has_workload(session) && ledger_rect(session, signals).is_none()
}

chunk! { store:
    fn load_strip(session: Session, signals: StageSignals, locked: bool) -> ViewFn {
        ViewFn::from(move || {
            register_store_hints(session);
            let model = use_ledger_model(session);
            view! { <Show when=move || needs_strip(session, signals)><LedgerStrip session model locked/></Show> }
        })
    }
}

/// A compact strip that stands in for the list of writes to the store when the list does not fit. Its code loads when
/// first needed.
#[component]
pub fn LazyLedgerStrip(session: Session, signals: StageSignals, locked: bool) -> impl IntoView {
    let when = Signal::derive(move || needs_strip(session, signals));
    view! { <div class="held"><Lazy session when load=move || load_strip(session, signals, locked)/></div> }
}

#[component]
fn LedgerStrip(session: Session, model: Memo<Option<LedgerModel>>, locked: bool) -> impl IntoView {
    let open = RwSignal::new(false);
    let latest_write = move || {
        model.with(|model| {
            let model = model.as_ref()?;
            let Some(row) = model.rows.first() else {
                return Some(view! { <span>{messages::store_writes::panel_title(model.workload)}{t!("store-no-writes-suffix")}</span> }.into_any());
            };
            let verdict = messages::store_writes::describe_outcome(row);
            let verdict = if verdict.is_empty() { t!("store-accepted").into() } else { verdict };
            let class = format!("strip-verdict {}", WriteStatus::from_row(row).id());
            let description = format!("{} {}", row.writer, messages::store_writes::describe_write(model.workload, row));
            Some(view! { <TokenBadge token=row.token size=9.5/><span class="strip-what">{description}</span><b class=class>{verdict}</b> }.into_any())
        })
    };
    let corrupted = move || model.with(|model| model.as_ref().is_some_and(|model| model.stats.corrupted > 0));
    let replay = use_fencing_replay(session, model);
    let suggests_replay = Memo::new(move |_| {
        !locked && !open.get() && replay.with(Option::is_some) && next_suggestion(session) == Suggestion::EnableFencing
    });
    view! {
        <div class="store-line">
        <button
            class="store-strip"
            class:corrupted=corrupted
            data-act="Store"
            aria-expanded=move || open.get().to_string()
            on:click=move |_| open.update(|open| *open = !*open)
        >
            {latest_write}
            <span class="grow"></span>
            <span class="strip-more">{move || if open.get() { t!("store-collapse") } else { t!("store-expand") }}</span>
        </button>
        {move || suggests_replay.get().then(|| view! { <ReplayButton session replay/> })}
        </div>
        {move || open.get().then(|| view! { <div class="store-sheet"><Ledger session model locked/></div> })}
    }
}
