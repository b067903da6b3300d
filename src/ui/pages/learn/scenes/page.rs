//! Entry point of the lazily loaded chunk that holds the scene pages.

use super::editor::SceneEditorPage;
use super::handout::HandoutPage;
use super::presentation::PresentationPage;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::pages::learn::lesson_player::Guide;
use crate::ui::pages::learn::route::LearnRoute;
use conclave_formats::url::LearnPage;
use leptos::prelude::*;

chunk! { scenes:
    fn load_page(guide: Guide, route: RwSignal<LearnRoute>, page: LearnPage) -> ViewFn {
        ViewFn::from(move || match page.clone() {
            LearnPage::Scenes(payload) => view! { <PresentationPage payload guide route/> }.into_any(),
            LearnPage::Handout(payload) => view! { <HandoutPage payload/> }.into_any(),
            _ => view! { <SceneEditorPage guide/> }.into_any(),
        })
    }
}

#[component]
pub fn LazyScenesPage(guide: Guide, route: RwSignal<LearnRoute>, page: LearnPage) -> impl IntoView {
    view! { <div class="held"><Lazy load=move || load_page(guide, route, page.clone())/></div> }
}
