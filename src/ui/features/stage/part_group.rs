//! Shows one part of the picture.

use super::signals::StageSignals;
use conclave_render::picture::PartKey;
use leptos::prelude::*;

/// The markup is replaced only when it changes, which plays the part's transition.
#[component]
pub(super) fn PartGroup(signals: StageSignals, part: PartKey) -> impl IntoView {
    let markup = Memo::new(move |_| {
        signals.parts.with(|parts| {
            parts.iter().find(|other| other.key == part).map(|part| part.markup.clone()).unwrap_or_default()
        })
    });
    view! { <g class=part.class() aria-hidden="true" inner_html=move || markup.get()/> }
}
