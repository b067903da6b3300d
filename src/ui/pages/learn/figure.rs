//! Components for worksheets and handouts: the figure that shows a moment of a run, and the heading of a sheet.

use super::content_loader::LoadState;
use crate::ui::browser::downloads::svg_data_url;
use crate::ui::browser::scope::spawn;
use crate::ui::features::image_export::style_sheets::AppStyles;
use conclave_learn::Figure;
use conclave_learn::prediction::NodeTable;
use conclave_text::t;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use std::sync::Arc;

/// Loads the style sheets that figures are drawn with.
pub fn load_styles() -> RwSignal<LoadState<Arc<AppStyles>>> {
    let state = RwSignal::new(LoadState::Loading);
    spawn(async move { state.set(LoadState::Ready(Arc::new(AppStyles::load().await))) });
    state
}

#[component]
pub fn SheetHeading(title: String) -> impl IntoView {
    set_footer_title(&title);
    view! {
        <header class="sheet-heading">
            <h1>{title}</h1>
            <p class="name-line">{t!("worksheet-name-and-date")}</p>
        </header>
    }
}

/// Sets the title that the style sheet prints at the bottom of each page of a worksheet or handout.
fn set_footer_title(title: &str) {
    // Escaping every character keeps a teacher's own title from ending the CSS string.
    let escaped: String = title.chars().flat_map(char::escape_unicode).filter(|c| !"u{".contains(*c)).collect();
    if let Some(root) = document().document_element().and_then(|root| root.dyn_into::<web_sys::HtmlElement>().ok()) {
        let value = format!("\"{}\"", escaped.replace('}', " "));
        let _ = web_sys::HtmlElement::style(&root).set_property("--sheet-title", &value);
    }
}

#[component]
pub fn FigureView(figure: Figure) -> impl IntoView {
    let Figure { picture, label, table, delays, facts } = figure;
    view! {
        <div class="figure">
            <img src=svg_data_url(&picture) alt=label.clone()/>
            <div class="figure-details">
                <table><caption>{label}</caption>{render_cells(table)}</table>
                {delays.map(|delays| view! { <table class="link-delays">{render_cells(delays)}</table> })}
                {(!facts.is_empty()).then(|| view! {
                    <ul class="figure-facts" aria-label=t!("predict-facts")>{facts.into_iter().map(|fact| view! { <li>{fact}</li> }).collect_view()}</ul>
                })}
            </div>
        </div>
    }
}

fn render_cells(table: NodeTable) -> impl IntoView {
    let render_row = |row: Vec<String>| {
        let mut cells = row.into_iter();
        view! { <tr><th scope="row">{cells.next()}</th>{cells.map(|cell| view! { <td>{cell}</td> }).collect_view()}</tr> }
    };
    view! {
        <thead><tr>{table.headers.into_iter().map(|header| view! { <th scope="col">{header}</th> }).collect_view()}</tr></thead>
        <tbody>{table.rows.into_iter().map(render_row).collect_view()}</tbody>
    }
}

/// Ruled lines for a written answer.
#[component]
pub fn AnswerLines(count: usize) -> impl IntoView {
    view! { <div class="answer-lines">{(0..count).map(|_| view! { <div></div> }).collect_view()}</div> }
}
