//! Imports scenes from a link, a selected or dropped file, or pasted text.

use super::list::SceneList;
use crate::ui::browser::decoding::read_file_text;
use crate::ui::browser::file_input::has_files;
use crate::ui::browser::listeners::add_listener;
use crate::ui::browser::scope::spawn;
use crate::ui::browser::storage::{storage_key, tab_work};
use conclave_learn::scene_import::import_scenes;
use conclave_text::t;
use js_sys::Reflect;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{DataTransfer, DragEvent, Element, File, HtmlInputElement};

#[component]
pub fn ImportForm(list: SceneList) -> impl IntoView {
    let error = RwSignal::new(String::new());
    let import_text = move |text: &str| match import_scenes(text) {
        Ok(scenes) => {
            error.set(String::new());
            list.append(scenes);
        }
        Err(reason) => error.set(reason.to_string()),
    };
    let import_file = move |file: File| {
        spawn(async move {
            match read_file_text(&file).await {
                Ok(text) => import_text(&text),
                Err(reason) => error.set(reason.to_string()),
            }
        });
    };
    add_listener(&window(), "dragover", move |event: DragEvent| {
        if event.data_transfer().is_some_and(|transfer| has_files(&transfer)) {
            event.prevent_default();
        }
    });
    add_listener(&window(), "drop", move |event: DragEvent| {
        if let Some(file) = event.data_transfer().and_then(|transfer| transfer.files()?.get(0)) {
            event.prevent_default();
            import_file(file);
        }
    });
    add_listener(&window(), "paste", move |event: web_sys::Event| {
        let is_field = |target: Element| target.matches("input,textarea,select").unwrap_or(true);
        if event.target().is_some_and(|target| target.dyn_into().is_ok_and(is_field)) {
            return;
        }
        let transfer = Reflect::get(&event, &"clipboardData".into()).map(JsCast::unchecked_into::<DataTransfer>);
        let text = transfer.and_then(|transfer| transfer.get_data("text")).unwrap_or_default();
        if !text.trim().is_empty() {
            import_text(&text);
        }
    });
    let link_text = tab_work::field(storage_key!("import-scenes").into(), "");
    let on_submit = move |event: web_sys::SubmitEvent| {
        event.prevent_default();
        import_text(&link_text.get_untracked());
        if error.with_untracked(String::is_empty) {
            link_text.set(String::new());
        }
    };
    let on_file_selected = move |event: web_sys::Event| {
        let input: HtmlInputElement = event_target(&event);
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            import_file(file);
        }
        // Clear the input so that selecting the same file again fires a change event.
        input.set_value("");
    };
    view! {
        <h2>{t!("scenes-import")}</h2>
        <form class="from-link" on:submit=on_submit>
            <label class="field"><span class="field-name">{t!("scenes-import-link")}</span>
                <input type="text" class="pick" data-act="Link" autocomplete="off" spellcheck="false" prop:value=link_text on:input=move |event| link_text.set(event_target_value(&event))/>
            </label>
            <button class="btn" type="submit" data-act="Add">{t!("scenes-import-add")}</button>
            <label class="btn file-pick">{t!("scenes-import-file")}<input type="file" accept=".json,.yaml,.yml,.txt,application/json,text/plain" on:change=on_file_selected/></label>
        </form>
        <p class="hint">{t!("scenes-import-hint")}</p>
        <p role="alert">{error}</p>
    }
}
