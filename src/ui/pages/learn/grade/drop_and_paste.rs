//! Opens files that are dropped anywhere on the grading page, and text that is pasted outside its fields.

use super::state::GradeState;
use crate::ui::browser::dom::target_element;
use crate::ui::browser::file_input::has_files;
use crate::ui::browser::listeners::add_capturing_listener;
use conclave_formats::url::Url;
use conclave_learn::gradebook::find_exercise_link;
use conclave_text::t;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{ClipboardEvent, DataTransfer, DragEvent, Event};

/// Opens files and text that are dropped or pasted on the grading page, until the page is left. Returns a signal that
/// is true while a file is being dragged over the page.
pub fn listen(state: GradeState) -> RwSignal<bool> {
    let is_dragging = RwSignal::new(false);
    let dragged_files = |event: &Event| event.unchecked_ref::<DragEvent>().data_transfer().filter(has_files);
    let on_dragover = move |event: Event| {
        if dragged_files(&event).is_some() {
            event.prevent_default();
            is_dragging.set(true);
        }
    };
    // `dragleave` also fires when the pointer moves between elements of the page.
    let on_dragleave = move |event: Event| {
        if event.unchecked_ref::<DragEvent>().related_target().is_none() {
            is_dragging.set(false);
        }
    };
    let on_drop = move |event: Event| {
        is_dragging.set(false);
        // The app's own drop handler would take a table with timestamps for a log and open the Logs page.
        event.stop_propagation();
        if let Some(transfer) = dragged_files(&event) {
            event.prevent_default();
            open_transfer(state, &transfer);
        } else if !is_in_field(&event) {
            event.prevent_default();
        }
    };
    let on_paste = move |event: Event| {
        if let Some(transfer) =
            event.unchecked_ref::<ClipboardEvent>().clipboard_data().filter(|_| !is_in_field(&event))
        {
            open_transfer(state, &transfer);
        }
    };
    add_capturing_listener(&window(), "dragover", on_dragover);
    add_capturing_listener(&window(), "dragleave", on_dragleave);
    add_capturing_listener(&window(), "drop", on_drop);
    add_capturing_listener(&window(), "paste", on_paste);
    is_dragging
}

fn is_in_field(event: &Event) -> bool {
    target_element(event).is_some_and(|target| target.matches("textarea").unwrap_or(false))
}

fn open_transfer(state: GradeState, transfer: &DataTransfer) {
    let files = transfer.files().filter(|files| files.length() > 0);
    let text = transfer.get_data("text").unwrap_or_default();
    match files.as_ref().and_then(|files| files.get(0)) {
        // Excel copies cells both as text and as a picture.
        Some(file) if file.type_().starts_with("image/") && !text.trim().is_empty() => open_pasted(state, text),
        Some(_) if files.is_some_and(|files| files.length() > 1) => state.show_error(t!("gradebook-one-file").into()),
        Some(file) if [".json", ".yaml", ".yml"].iter().any(|end| file.name().to_lowercase().ends_with(end)) => {
            state.open_exercise_file(file, move |added| {
                if let Err(error) = added {
                    state.show_error(error.to_string());
                }
            });
        }
        Some(file) => state.open_file(file),
        None => open_pasted(state, text),
    }
}

/// Grades pasted text. A lone link to an exercise selects that exercise instead.
pub fn open_pasted(state: GradeState, text: String) {
    let is_lone_link = text.split_whitespace().count() == 1 && Url::looks_like_url(&text) && !text.contains("answer");
    match find_exercise_link(&text).filter(|_| is_lone_link) {
        Some(link) => {
            if let Err(error) = state.use_exercise(|library| library.add_link(&link)) {
                state.show_error(error.to_string());
            }
        }
        None => state.open_text(text),
    }
}
