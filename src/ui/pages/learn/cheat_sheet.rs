//! The printable one-page cheat sheet. A test checks that its measured columns match a lab experiment.

use super::content_loader::{fetch, render_loaded};
use super::interview::plan_navigation::{NextStepButton, StepGoal};
use super::lesson::teacher_notes::print;
use crate::ui::widgets::linked_text::render_linked;
use conclave_learn::interview::{Measurement, Myth, TradeOffRow, parse_index, parse_trade_offs};
use conclave_text::messages::cheat_sheet;
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn CheatSheetPage() -> impl IntoView {
    let rows = fetch("interview/trade-off.json".into(), parse_trade_offs);
    let index = fetch("interview/index.json".into(), parse_index);
    let table = render_loaded(rows, |rows| {
        // Each number links to the run that produced it.
        let render_measurement = |Measurement { text, url }: Measurement| view! { <a href=url>{text}</a> };
        let row = move |row: TradeOffRow| {
            view! {
                <tr>
                    <th scope="row">{row.name}</th>
                    <td>{row.idea}</td>
                    <td>{row.complexity}</td>
                    <td>{row.consistency}</td>
                    <td class="num">{render_measurement(row.failover)}</td>
                    <td class="num">{render_measurement(row.messages)}</td>
                    <td>{row.fencing}</td>
                    <td>{render_linked(&row.used_by)}</td>
                </tr>
            }
        };
        view! {
            <div class="table-room" tabindex="0" role="group" aria-label=t!("cheat-sheet-table")>
                <table class="trade">
                    <thead><tr>
                        {cheat_sheet::columns().map(|name| view! { <th scope="col">{name}</th> }).into_iter().collect_view()}
                    </tr></thead>
                    <tbody>{rows.into_iter().map(row).collect_view()}</tbody>
                </table>
            </div>
        }
        .into_any()
    });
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
            <p class="crumb no-print"><a href="#/learn">{t!("learn-all-lessons")}</a>" "<button class="linkish" on:click=|_| print()>{t!("learn-print")}</button></p>
            <h1>{t!("cheat-sheet-title")}</h1>
            <StepGoal/>
            <p class="go sheet-skip no-print"><button class="btn" data-act="SkipTable" on:click=skip_table>{t!("cheat-sheet-skip-table")}</button></p>
            <p class="sheet-note sheet-scroll-hint no-print">{t!("cheat-sheet-scroll-hint")}</p>
            {table}
            <p class="src">{t!("cheat-sheet-method")}" "<a class="no-print" href=cheat_sheet::EXPERIMENT_URL>{t!("cheat-sheet-reproduce")}</a></p>
            <p class="src">{t!("cheat-sheet-outliers")}</p>
            <div class="sheet-facts" tabindex="-1" node_ref=below_table>{facts}</div>
            <NextStepButton/>
        </article>
    }
}
