//! The Figure tab, where an author adds captions, layers and a button to the run. It is in a chunk of its own.

mod button_fields;
mod caption_list;
mod draft;
mod figure_job;
mod gallery;
mod layer_fields;
mod moment_picker;
mod output;
mod preview;

use super::base_url::BaseUrl;
use crate::ui::browser::history;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::{Session, autosave};
use button_fields::ButtonFields;
use caption_list::CaptionList;
use conclave_formats::url::PageKind;
use conclave_text::t;
use draft::{Draft, format_time};
pub use figure_job::run_figure_job;
use gallery::Gallery;
use layer_fields::LayerFields;
use leptos::prelude::*;
use moment_picker::MomentPicker;
use output::Output;
use preview::{Preview, PreviewFrame};

chunk! { authoring:
    /// `typed` holds the caption that hasn't been added yet, so that it outlasts the tab.
    pub fn load_figure_tab(session: Session, base_url: BaseUrl, shows_answers: bool, typed: RwSignal<String>) -> ViewFn {
        ViewFn::from(move || match history::current_page() {
            PageKind::Play => view! { <FigureTab session base_url shows_answers typed/> }.into_any(),
            // A lesson or an exercise replaces the run as it goes, which would discard the captions.
            _ => view! {
                <p class="hint">{t!("authoring-needs-play")}</p>
                <a class="btn primary" href=autosave::url_fragment(session)>{t!("authoring-open-in-play")}</a>
            }
            .into_any(),
        })
    }
}

#[component]
fn FigureTab(session: Session, base_url: BaseUrl, shows_answers: bool, typed: RwSignal<String>) -> impl IntoView {
    let draft = Draft::new(session);
    let preview = Preview::new(draft);
    let overlays = Overlays::from_context();
    let edit_as_text = move |_| {
        overlays.share.set(false);
        overlays.editor.set(true);
    };
    let end = move || draft.until().map(format_time);
    // The fields keep what the author types, so they start afresh when a figure from the gallery replaces the run.
    let fields = move || {
        session.generation().track();
        let captions = || match draft.ends_in_steps() && draft.with_scenario(|it| it.captions.is_empty()) {
            true => view! { <p class="hint">{t!("authoring-step-captions")}</p> }.into_any(),
            false => view! { <CaptionList draft preview typed/> }.into_any(),
        };
        untrack(|| view! { {captions()}<LayerFields draft/><ButtonFields draft/> }.into_any())
    };
    view! {
        <div class="author">
            <Gallery session preview/>
            <div class="author-stage" class:has-steps=move || draft.ends_in_steps()>
                <PreviewFrame preview/>
                <MomentPicker draft preview/>
            </div>
            <div class="author-fields">
                {fields}
                {move || end().map(|time| view! { <p class="hint" data-what="until">{t!("authoring-until", time)}</p> })}
                <p class="hint">
                    {t!("authoring-more")} " "
                    <button class="linkish" on:click=edit_as_text>{t!("authoring-edit-as-text")}</button>
                </p>
            </div>
            <Output draft base_url shows_answers/>
        </div>
    }
}
