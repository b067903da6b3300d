//! The rubric checklist of a mock interview, and the summary of missed points.

use super::storage;
use conclave_text::t;
use leptos::prelude::*;

/// A checklist of the points that a good interview answer covers. Unchecked points are kept in `missed`, each with the
/// ID of its interview question.
#[component]
pub fn RubricChecklist(points: Vec<String>, card_id: String, missed: RwSignal<Vec<(String, String)>>) -> impl IntoView {
    // Every point counts as missed until it is checked.
    missed.update(|missed| missed.extend(points.iter().map(|point| (point.clone(), card_id.clone()))));
    let render_point = move |point: String| {
        let (name, card_id) = (point.clone(), card_id.clone());
        let on_toggle = move |event| {
            let is_checked = event_target_checked(&event);
            missed.update(|missed| {
                missed.retain(|(other, _)| *other != name);
                if !is_checked {
                    missed.push((name.clone(), card_id.clone()));
                }
            });
        };
        view! { <li><label class="point"><input type="checkbox" on:change=on_toggle/><span>{point}</span></label></li> }
    };
    view! { <ul class="points">{points.into_iter().map(render_point).collect_view()}</ul> }
}

#[component]
pub fn MissedPoints(missed: RwSignal<Vec<(String, String)>>) -> impl IntoView {
    let render_point = |(point, card_id): (String, String)| {
        let run_link = (!card_id.is_empty())
            .then(|| view! { " "<a href=format!("#/learn/interview/{card_id}?ask=0")>{t!("trainer-watch")}</a> });
        view! { <li>{point}{run_link}</li> }
    };
    move || {
        let missed = missed.get();
        if missed.is_empty() {
            return view! { <p>{t!("trainer-missed-nothing")}</p> }.into_any();
        }
        view! { <h2>{t!("trainer-missed-points")}</h2><ul class="bullets missed">{missed.into_iter().map(render_point).collect_view()}</ul> }.into_any()
    }
}

/// Saves each interview question in `card_ids` as answered correctly, or incorrectly if `missed` has one of its rubric
/// points.
pub fn record_results(missed: &[(String, String)], card_ids: &[String]) {
    for card in card_ids {
        let is_correct = !missed.iter().any(|(_, card_id)| card_id == card);
        storage::record_answer(&format!("interview/{card}"), is_correct);
    }
}
