//! The Share dialog, with tabs for a link, an embed, a figure and an image.

use super::authoring::load_figure_tab;
use super::base_url::{BaseUrl, BaseUrlField};
use super::choices::Choices;
use super::embed_tab::EmbedTab;
use super::image_tab::{ImageTab, has_steps};
use super::link_tab::LinkTab;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::storage::{storage_key, tab_work};
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::roving_focus::move_roving_focus;
use conclave_text::messages::share_dialog;
use conclave_text::t;
use leptos::prelude::*;

const IMAGE_TAB: usize = 3;

/// With `shows_answers`, exported images say who can be elected, in a run that asks this.
#[component]
pub fn ShareDialog(session: Session, shows_answers: Signal<bool>) -> impl IntoView {
    let open = Overlays::from_context().share;
    let tab = RwSignal::new(if has_steps(session) { IMAGE_TAB } else { 0 });
    Choices::provide(session);
    let base_url = BaseUrl::new();
    let typed_caption = tab_work::field(storage_key!("new-caption").into(), "");
    Effect::new(move |_| {
        // Pause, so that the user shares the moment that was on screen.
        if open.get() {
            session.pause();
        }
    });
    let tabs = move || {
        share_dialog::tabs().into_iter().enumerate().map(move |(index, name)| {
            let is_selected = move || tab.get() == index;
            view! {
                <button role="tab" aria-selected=move || is_selected().to_string() tabindex=move || if is_selected() { "0" } else { "-1" } data-tab=name on:click=move |_| tab.set(index)>
                    {name}
                </button>
            }
        })
        .collect_view()
    };
    let content = move || {
        let shows_answers = shows_answers.get_untracked();
        match tab.get() {
            0 => view! { <LinkTab session base_url/> }.into_any(),
            1 => view! { <EmbedTab session base_url/> }.into_any(),
            2 => view! { <Lazy load=move || load_figure_tab(session, base_url, shows_answers, typed_caption)/> }
                .into_any(),
            _ => view! { <ImageTab session base_url shows_answers/> }.into_any(),
        }
    };
    view! {
        <Dialog open title=t!("share-title") class="share">
            <div class="share-tabs" role="tablist" on:keydown=|event| move_roving_focus(&event, "[role=tab]", true)>{tabs()}</div>
            <BaseUrlField base_url/>
            <div class="share-tab" role="tabpanel" tabindex="-1">
                {content}
            </div>
        </Dialog>
    }
}
