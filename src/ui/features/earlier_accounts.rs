//! The accounts before the one that the story shows, in one line each. A click opens a line's rows.

use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::sim::journal::Mark;
use conclave_text::answers::{FoldedAccount, earlier_accounts};
use conclave_text::failover::Row;
use conclave_text::t;
use leptos::prelude::*;

/// The style sheet hides the first of these in a narrow story.
const SHOWN_LINES: usize = 2;
/// The most lines that the full list has.
const MAX_LINES: usize = 50;

#[component]
pub fn EarlierAccounts(session: Session) -> impl IntoView {
    let is_expanded = RwSignal::new(false);
    let opened = RwSignal::new(None::<Mark>);
    let earlier = Memo::new(move |_| {
        let limit = if is_expanded.get() { MAX_LINES } else { SHOWN_LINES };
        session.with_sim_tracked(|sim| earlier_accounts(&session.words(), sim, limit))
    });
    // A new action is the news, so the list makes room for it.
    let action_count = Memo::new(move |_| session.with_sim_tracked(|sim| sim.history().actions.len()));
    Effect::new(move |_| {
        action_count.track();
        is_expanded.set(false);
        opened.set(None);
    });
    let total = Memo::new(move |_| earlier.with(|it| it.accounts.len() + it.omitted));
    let has_damage = move || earlier.with(|it| it.omits_damage || it.accounts.iter().any(|account| account.has_damage));
    let marks = move || earlier.with(|it| it.accounts.iter().map(|account| account.began).collect::<Vec<_>>());
    let line = move |began: Mark| {
        let account = Memo::new(move |_| earlier.with(|it| it.accounts.iter().find(|it| it.began == began).cloned()));
        view! { <FoldedLine account began opened/> }
    };
    let omitted = move || {
        let count = earlier.with(|it| it.omitted);
        (is_expanded.get() && count > 0).then(|| view! { <p>{t!("answer-omitted", count)}</p> })
    };
    let toggle_label = move || {
        if is_expanded.get() { t!("answer-show-fewer").into() } else { t!("answer-show-all", count = total.get()) }
    };
    let has_two = move || total.get() == SHOWN_LINES;
    let has_one = move || total.get() < SHOWN_LINES;
    // A phone's card has no room for the list, but must still name an action that overlaps the shown account.
    let overlapping = Memo::new(move |_| {
        let shown = session.headline().with(|headline| headline.account.as_ref()?.rows.first()?.mark)?;
        earlier.with(|it| it.accounts.iter().rev().find_map(|account| account.describe_overlap(shown)))
    });
    view! {
        {move || overlapping.get().map(|text| view! { <p class="overlapping-action">{text}</p> })}
        <section class="earlier" class:expanded=is_expanded class:two=has_two hidden=move || total.get() == 0 aria-label=t!("answer-earlier")>
            {omitted}
            <ul><For each=marks key=|began| began.event children=line/></ul>
            <button
                class="linkish earlier-toggle"
                class:damaged=has_damage
                hidden=has_one
                aria-expanded=move || is_expanded.get().to_string()
                on:click=move |_| is_expanded.update(|is_expanded| *is_expanded = !*is_expanded)
            >
                <Show when=move || has_damage() && !is_expanded.get()><DamageMark/></Show>
                {toggle_label}
            </button>
        </section>
    }
}

#[component]
fn FoldedLine(account: Memo<Option<FoldedAccount>>, began: Mark, opened: RwSignal<Option<Mark>>) -> impl IntoView {
    let read = move |field: fn(&FoldedAccount) -> bool| account.with(|it| it.as_ref().is_some_and(field));
    let text = move |field: fn(&FoldedAccount) -> &String| account.with(|it| it.as_ref().map(field).cloned());
    let is_open = move || opened.get() == Some(began);
    let rows = move || {
        let rows = account.get().filter(|_| is_open())?.rows;
        let item = |row: Row| view! { <li class:damaged=row.is_alarming><b>{row.title}"."</b>" "{row.text}</li> };
        Some(view! { <ol>{rows.into_iter().map(item).collect_view()}</ol> })
    };
    view! {
        <li class:live=move || read(|it| it.is_live)>
            <button
                class:damaged=move || read(|it| it.has_damage)
                aria-expanded=move || is_open().to_string()
                on:click=move |_| opened.set((!is_open()).then_some(began))
            >
                <Show when=move || read(|it| it.has_damage) fallback=|| view! { <Icon glyph=Glyph::ChevronRight/> }>
                    <DamageMark/>
                </Show>
                <span class="earlier-action">{move || text(|it| &it.action)}</span>
                " "
                <span class="earlier-result">{move || text(|it| &it.result)}</span>
            </button>
            {rows}
        </li>
    }
}

#[component]
fn DamageMark() -> impl IntoView {
    view! {
        <Icon glyph=Glyph::Alarm/>
        <span class="sr">{t!("answer-damage")}" "</span>
    }
}
