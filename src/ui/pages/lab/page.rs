//! The Lab page, which runs experiments with thousands of trials.

use super::results::ResultsPane;
use super::state::LabState;
use crate::ui::browser::history;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::preferences::Preferences;
use crate::ui::features::header::site_header::SiteHeader;
use crate::ui::features::overlays::Overlays;
use conclave_formats::url::Page;
use leptos::prelude::*;

chunk! { lab: pub fn load_page() -> ViewFn { ViewFn::from(LabPage) } }

#[component]
fn LabPage() -> impl IntoView {
    let route = history::current_route();
    history::mark_active();
    let Page::Lab(lab) = route.page else { return ().into_any() };
    provide_context(Preferences::load(route.view.theme, false, true));
    Overlays::provide();

    let lab = LabState::new(lab, route.view, route.errors);
    view! {
        <div class="lab">
            <SiteHeader/>
            <ResultsPane lab/>
        </div>
    }
    .into_any()
}
