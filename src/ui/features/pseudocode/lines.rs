//! The listing: one row per line, with its highlight, its deciding values and the switch for its rule.

use super::trace::Trace;
use crate::ui::browser::dom;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::features::counterexamples::dialog_state::SearchDialogState;
use crate::ui::features::counterexamples::saved_result::open_example;
use crate::ui::session::Session;
use crate::ui::widgets::roving_focus::move_roving_focus;
use conclave_learn::pseudocode::{Execution, Row, Span};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};

#[component]
pub fn Lines(session: Session, trace: Trace) -> impl IntoView {
    let list = NodeRef::<html::Ol>::new();
    let focused = RwSignal::new(0);
    // If the line that last had the focus is folded away, the first line becomes the tab stop.
    let tab_stop = Memo::new(move |_| trace.line_number(focused.get()).unwrap_or(1));
    keep_highlight_in_view(session, trace, list);
    // Left and Right still step through the run.
    let on_key = |event: KeyboardEvent| {
        if !matches!(event.key().as_str(), "ArrowLeft" | "ArrowRight") {
            move_roving_focus(&event, ".code-line", false);
        }
    };
    let line = move |row: Row| view! { <CodeLine session trace row focused tab_stop/> };
    view! {
        <ol class="code-lines" node_ref=list on:keydown=on_key>
            <For each=move || trace.rows.get() key=|row| (row.index, row.text) children=line/>
        </ol>
    }
}

/// `focused` is the index of the line that last had the focus. `tab_stop` is the number of the line that Tab reaches.
#[component]
fn CodeLine(
    session: Session,
    trace: Trace,
    row: Row,
    focused: RwSignal<usize>,
    tab_stop: Memo<usize>,
) -> impl IntoView {
    let Row { index, line, .. } = row;
    let number = Memo::new(move |_| trace.line_number(index).unwrap_or_default());
    let tabindex = move || if tab_stop.get() == number.get() { "0" } else { "-1" };
    let switch = line.switch.and_then(|id| {
        let position = session.with_sim(|sim| sim.switches().iter().position(|switch| switch.id == id))?;
        Some((id, position))
    });
    let is_disabled = Memo::new(move |_| switch.is_some_and(|(_, bit)| trace.disabled_rules.get() >> bit & 1 == 1));
    let is_removed = move || is_disabled.get() && line.clause.is_none();
    let includes = move |execution: &Option<Execution>| execution.as_ref().is_some_and(|run| run.includes(index));
    let is_decided = Memo::new(move |_| trace.activity.with(|activity| includes(&activity.decision)));
    let is_latest =
        Memo::new(move |_| trace.activity.with(|activity| activity.latest().is_some_and(|run| run.includes(index))));
    let values = Memo::new(move |_| trace.activity.with(|activity| activity.values.get(&index).cloned()));
    let not_found = move || trace.not_found.get().filter(|(clicked, _)| *clicked == index).map(|(_, text)| text);
    let on_click = move |_| {
        if trace.access.can_seek.get_untracked() {
            trace.run_to(index, untrack(is_removed));
        }
    };
    let toggle = move || {
        let (id, position) = switch.filter(|_| trace.access.can_disable_rules.get())?;
        let label = t!("pseudocode-switch", line = number.get(), purpose = session.words().name("for", id));
        Some(view! {
            <button
                class="code-switch"
                role="switch"
                data-switch=id
                aria-checked=move || (!is_disabled.get()).to_string()
                aria-label=label.clone()
                title=label
                tabindex=tabindex
                on:click=move |_| trace.toggle_rule(position)
            ></button>
        })
    };
    let search = SearchDialogState::from_context();
    let effect = move || {
        let (id, position) = switch.filter(|_| is_disabled.get())?;
        let text = t!("pseudocode-disabled", effect = session.words().name("without", id));
        let example_button = search.filter(|_| trace.access.can_disable_rules.get()).map(|search| {
            let on_click = move |_| {
                session.spawn(async move {
                    drop(open_example(session, search, 1 << position).await);
                });
            };
            let button = NodeRef::<html::Button>::new();
            button.on_load(|button| on_next_frame(move || reveal(&button)));
            view! { <button node_ref=button class="btn" data-act="FindFromLine" on:click=on_click>{t!("pseudocode-find-counterexample")}</button> }
        });
        Some(view! { <p class="code-notice">{text}{example_button}</p> })
    };
    let span = move |Span { text, is_trigger, is_clause }: Span| {
        view! { <span class:code-trigger=is_trigger class:struck=move || is_clause && is_disabled.get()>{text}</span> }
    };
    let is_handler = line.depth() == 0;
    view! {
        <li
            class:handler=is_handler
            class:heading=line.is_heading()
            class:decided=is_decided
            class:latest=is_latest
            class:disabled=is_removed
            style=format!("--depth:{}", line.depth())
        >
            <button
                class="code-line"
                title=(!line.rules.is_empty()).then(|| t!("pseudocode-line-rules", rules = line.rules.replace(' ', ", ")))
                tabindex=tabindex
                aria-current=move || is_decided.get().then_some("step")
                aria-disabled=move || (!trace.access.can_seek.get()).then_some("true")
                on:focus=move |_| focused.set(index)
                on:click=on_click
            >
                <span class="code-number">{move || number.get()}</span>
                <code lang="en" translate="no">
                    <span class="code-text">{row.spans().into_iter().map(span).collect_view()}</span>
                    {move || values.get().map(|values| view! { <span class="code-values">{values}</span> })}
                </code>
            </button>
            {toggle}
            {effect}
            {move || not_found().map(|text| view! { <p class="code-notice not-found">{text}</p> })}
        </li>
    }
}

/// Scrolls the list to each new decision, or else to the line that the user clicked. During playback, the list holds
/// still while the mouse is over it.
fn keep_highlight_in_view(session: Session, trace: Trace, list: NodeRef<html::Ol>) {
    // The step's first event, and its rows in ascending order of importance.
    let highlighted = Memo::new(move |_| {
        trace.activity.with(|activity| {
            if let Some((run, line)) = activity.latest().zip(trace.clicked_line.get()) {
                return Some((run.event, [line; 3]));
            }
            let run = activity.decision.as_ref()?;
            Some((run.event, [run.lines.last()?.0, run.lines.first()?.0, run.outcome]))
        })
    });
    let reveal = move |rows: Vec<usize>| {
        // Wait until the rows have their new heights.
        on_next_frame(move || {
            if let Some(list) = list.get_untracked() {
                let numbers = rows.into_iter().filter_map(|index| untrack(|| trace.line_number(index)));
                numbers.for_each(|number| scroll_to_row(&list, number));
            }
        });
    };
    Effect::new(move |_| {
        let is_in_use =
            || session.playing().get_untracked() && dom::query(".code-lines:hover").is_some() && has_mouse();
        if let Some((_, rows)) = highlighted.get().filter(|_| !is_in_use()) {
            reveal(rows.into());
        }
    });
    Effect::new(move |_| {
        if let Some((row, _)) = trace.not_found.get() {
            reveal(vec![row]);
        }
    });
}

/// Whether the device has a pointer that can hover. On a touch screen, `:hover` sticks to the last element that was
/// touched.
fn has_mouse() -> bool {
    window().match_media("(hover:hover)").ok().flatten().is_some_and(|query| query.matches())
}

/// Scrolls `list` as little as possible to show a row. Unlike `scrollIntoView`, it never scrolls an embed's host page.
fn scroll_to_row(list: &HtmlElement, number: usize) {
    let row = list.query_selector(&format!("li:nth-child({number})")).ok().flatten();
    let Some(row) = row.and_then(|row| row.dyn_into::<HtmlElement>().ok()) else { return };
    let (top, bottom) = (row.offset_top(), row.offset_top() + row.offset_height());
    list.set_scroll_top(list.scroll_top().max(bottom - list.client_height()).min(top));
}

/// Scrolls the listing if its bottom edge cuts `element` off.
fn reveal(element: &web_sys::Element) {
    let Ok(Some(listing)) = element.closest("ol") else { return };
    let (bounds, edge) = (element.get_bounding_client_rect(), listing.get_bounding_client_rect().bottom());
    if bounds.bottom() > edge && bounds.top() < edge + 2.0 * bounds.height() {
        listing.set_scroll_top(listing.scroll_top() + (bounds.bottom() - edge).ceil() as i32);
    }
}
