//! Entry point of the lazily loaded chunk that holds the scene pages.

use super::editor::SceneEditorPage;
use super::handout::HandoutPage;
use super::presentation::PresentationPage;
use crate::ui::learn::guide::Guide;
use crate::ui::learn::route::LearnRoute;
use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::lazy;
use crate::ui::piece::{Piece, held};
use conclave_formats::url::LearnPage;
use leptos::prelude::*;

part! { scenes:
    fn render_page(guide: Guide, route: RwSignal<LearnRoute>, page: LearnPage) -> Piece {
        held(match page {
            LearnPage::Scenes(payload) => view! { <PresentationPage payload guide route/> }.into_any(),
            LearnPage::Handout(payload) => view! { <HandoutPage payload/> }.into_any(),
            _ => view! { <SceneEditorPage guide/> }.into_any(),
        })
    }
}

pub fn lazy_scenes_page(guide: Guide, route: RwSignal<LearnRoute>, page: LearnPage) -> AnyView {
    let load = move |_| -> crate::ui::loading::lazy_chunks::ElementFuture {
        Box::pin(render_page(guide, route, page.clone()))
    };
    lazy(guide.session, Box::new(|| true), Box::new(|| ()), Box::new(load)).view()
}
