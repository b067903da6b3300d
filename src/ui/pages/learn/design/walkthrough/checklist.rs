//! The points that an interviewer listens for, and the summary of those that the user missed.

use crate::ui::pages::learn::design::page::OpenDesign;
use crate::ui::pages::learn::trainer::storage;
use conclave_learn::design::Design;
use conclave_learn::mock_attempt::Mark;
use conclave_learn::review::DesignPoint;
use conclave_text::t;
use leptos::prelude::*;

/// Every mark is saved at once.
#[component]
pub fn Checklist(open: OpenDesign, part: usize) -> impl IntoView {
    let design = open.design.read_value();
    let row = |(index, text): (usize, &String)| {
        let point = DesignPoint { design_id: design.id.clone(), part, point: index };
        view! { <Point open point text=text.clone()/> }
    };
    view! {
        <h3>{t!("design-key-points")}</h3>
        <ul class="design-points">{design.parts[part].rubric.iter().enumerate().map(row).collect_view()}</ul>
    }
}

#[component]
fn Point(open: OpenDesign, point: DesignPoint, text: String) -> impl IntoView {
    let id = format!("design-point-{}", point.point);
    let point = StoredValue::new(point);
    let current = Memo::new(move |_| open.attempt().mark(&point.read_value(), &storage::watch()));
    let button = move |mark, label: &'static str| {
        let is_set = move || current.get() == Some(mark);
        let toggle = move |_| {
            let next = (!is_set()).then_some(mark);
            open.save(&|attempt, _, progress, now| attempt.set_mark(&point.read_value(), next, progress, now));
        };
        view! { <button aria-pressed=move || is_set().to_string() on:click=toggle>{label}</button> }
    };
    view! {
        <li>
            <span id=id.clone()>{text}</span>
            <div class="design-marks" role="group" aria-labelledby=id>
                {button(Mark::Covered, t!("design-covered"))}{button(Mark::Missed, t!("design-missed"))}
            </div>
        </li>
    }
}

/// The points that the user marked as missed, with links to the related questions. `None` if there are none.
pub fn render_missed_points(design: &Design) -> Option<AnyView> {
    let progress = storage::load();
    let missed = progress.mock_attempt(&design.id).missed_points(design, &progress);
    let render_point = |&(point, card_id): &(&str, Option<&str>)| {
        let href = card_id.map(|card_id| format!("#/learn/interview/{card_id}?ask=0"));
        let link = href.map(|href| view! { " "<a href=href>{t!("trainer-read-more")}</a> });
        view! { <li>{point.to_owned()}{link}</li> }
    };
    let points = missed.iter().map(render_point).collect_view();
    (!missed.is_empty())
        .then(|| view! { <h2>{t!("trainer-missed-points")}</h2><ul class="bullets missed">{points}</ul> }.into_any())
}
