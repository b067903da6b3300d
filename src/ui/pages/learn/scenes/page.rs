//! Entry point of the lazily loaded chunk that holds the scene pages.

use super::editor::SceneEditorPage;
use super::handout::HandoutPage;
use super::presentation::PresentationPage;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::pages::learn::route::LearnRoute;
use conclave_formats::url::LearnPage;
use leptos::prelude::*;

chunk! { scenes:
    fn load_page(player: LessonPlayer, route: RwSignal<LearnRoute>, page: LearnPage) -> ViewFn {
        ViewFn::from(move || match page.clone() {
            LearnPage::Scenes(payload) => view! { <PresentationPage payload player route/> }.into_any(),
            LearnPage::Handout(payload) => view! { <HandoutPage payload/> }.into_any(),
            _ => view! { <SceneEditorPage player/> }.into_any(),
        })
    }
}

#[component]
pub fn LazyScenesPage(player: LessonPlayer, route: RwSignal<LearnRoute>, page: LearnPage) -> impl IntoView {
    view! { <div class="held"><Lazy load=move || load_page(player, route, page.clone())/></div> }
}
