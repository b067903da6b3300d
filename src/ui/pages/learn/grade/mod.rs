//! The page that grades a class from a form export. It is a chunk of its own, because it includes the xlsx reader.

mod columns;
mod drop_and_paste;
mod exercise_picker;
mod page;
mod results;
mod select;
mod source;
mod state;
mod time_slice;

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use leptos::prelude::*;
use page::GradePage;

chunk! { grade:
    fn load_page(id: String, payload: String) -> ViewFn {
        ViewFn::from(move || view! { <GradePage id=id.clone() payload=payload.clone()/> })
    }
}

/// The page on which a teacher grades a class's answers, loaded on demand. `id` preselects a built-in exercise, and
/// `payload` an encoded custom one. Either may be empty.
#[component]
pub fn LazyGradePage(id: String, payload: String) -> impl IntoView {
    let load = move || load_page(id.clone(), payload.clone());
    view! { <div class="held"><Lazy load/></div> }
}
