//! The legend that explains the stage's shapes and symbols.

use crate::ui::loading::chunk_macro::chunk;
use conclave_render::stage::{StageFeatures, legend_entries};
use conclave_text::t;
use leptos::prelude::*;

chunk! { panels:
    pub(super) fn load_legend(features: RwSignal<StageFeatures>) -> ViewFn {
        ViewFn::from(move || view! { <Legend features/> })
    }
}

#[component]
fn Legend(features: RwSignal<StageFeatures>) -> impl IntoView {
    let item = |(markup, label): (String, &'static str)| {
        view! { <li><svg viewBox="1 3 32 24" aria-hidden="true" inner_html=markup></svg><span>{label}</span></li> }
    };
    view! {
        <section class="key" aria-label=t!("legend-title")>
            <h2>{t!("legend-title")}</h2>
            <ul>{move || legend_entries(features.get()).into_iter().map(item).collect_view()}</ul>
        </section>
    }
}
