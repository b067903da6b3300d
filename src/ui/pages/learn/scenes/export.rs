//! Shares scenes as a link, a file or a standalone offline page.

use super::list::SceneList;
use crate::ui::browser::history::app_base_url;
use crate::ui::features::saved_scenes;
use crate::ui::features::share::offline_export::OfflineExport;
use crate::ui::pages::learn::eviction_note::EvictionNote;
use crate::ui::session::Session;
use crate::ui::session::file_saving::save_file;
use crate::ui::widgets::copy_button::CopyField;
use conclave_learn::scenes::{MAX_URL_BYTES, Scenes};
use conclave_text::messages::scenes;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn ExportSection(list: SceneList, session: Session) -> impl IntoView {
    let url = Memo::new(move |_| list.with_scenes(|scenes| scenes.to_url(&app_base_url())));
    let link = Signal::derive(move || url.get().unwrap_or_default());
    let too_long =
        move || url.with(|url| url.as_ref().err().map(|&length| scenes::link_too_long(length, MAX_URL_BYTES)));
    let on_export = move |_| {
        let text = untrack(|| list.with_scenes(Scenes::to_json));
        save_file(session, scenes::FILE_NAME, &text, "application/json");
        saved_scenes::mark_exported();
    };
    let fragment = Signal::derive(move || list.with_scenes(Scenes::to_fragment));
    view! {
        <h2>{t!("scenes-share")}</h2>
        <div class:away=move || url.with(Result::is_err)><CopyField text=link label=t!("scenes-share-link")/></div>
        <p role="status">{too_long}</p>
        <p class="go"><button class="btn" data-act="Save" on:click=on_export>{t!("scenes-export")}</button></p>
        <Show when=move || list.with_scenes(|list| !list.scenes.is_empty())><EvictionNote/></Show>
        <OfflineExport fragment hint=t!("scenes-offline-hint")/>
    }
}
