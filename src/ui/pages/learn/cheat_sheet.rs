//! The printable one-page cheat sheet.

use super::content_loader::{fetch, render_loaded};
use super::interview::plan_navigation::{NextStepButton, StepGoal};
use super::lesson::teacher_notes::print;
use super::trade_offs::TradeOffTable;
use crate::ui::widgets::linked_text::render_linked;
use conclave_learn::interview::{Myth, parse_index};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn CheatSheetPage() -> impl IntoView {
    let index = fetch("interview/index.json".into(), parse_index);
    let facts = render_loaded(index, |index| {
        let render_group = |(title, lines): (String, Vec<String>)| {
            view! { <section><h2>{title}</h2><ul class="bullets">{lines.iter().map(|line| view! { <li>{render_linked(line)}</li> }).collect_view()}</ul></section> }
        };
        let reading = (t!("cheat-sheet-further-reading").to_owned(), index.further_reading);
        let render_myth = |Myth { myth, fact }: Myth| {
            view! { <li><b>{t!("cheat-sheet-myth")}</b>" "{render_linked(&myth)}" "<b>{t!("cheat-sheet-fact")}</b>" "{render_linked(&fact)}</li> }
        };
        view! {
            <div class="facts">
                {index.facts.into_iter().map(render_group).collect_view()}
                <section>
                    <h2>{t!("learn-misconceptions")}</h2>
                    <ul class="bullets myths">{index.myths.into_iter().map(render_myth).collect_view()}</ul>
                </section>
                {render_group(reading)}
            </div>
        }
        .into_any()
    });
    let below_table: NodeRef<html::Div> = NodeRef::new();
    let skip_table = move |_| {
        if let Some(element) = below_table.get_untracked() {
            let _ = element.focus();
            element.scroll_into_view_with_bool(true);
        }
    };
    view! {
        <article class="learn-paper sheet">
            <p class="crumb no-print"><a href="#/learn">{t!("learn-title")}</a>" "<button class="linkish" on:click=|_| print()>{t!("learn-print")}</button></p>
            <h1>{t!("cheat-sheet-title")}</h1>
            <StepGoal/>
            <p class="go sheet-skip no-print"><button class="btn" data-act="SkipTable" on:click=skip_table>{t!("cheat-sheet-skip-table")}</button></p>
            <TradeOffTable/>
            <div class="sheet-facts" tabindex="-1" node_ref=below_table>{facts}</div>
            <NextStepButton/>
        </article>
    }
}
