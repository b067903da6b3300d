//! Controls for an embed's size: a preset or custom dimensions.

use super::choices::Choices;
use crate::ui::browser::scope::scoped;
use conclave_text::messages::share_dialog;
use conclave_text::t;
use leptos::prelude::*;

const PRESETS: [(u32, u32); 3] = [(640, 400), (320, 480), (960, 680)];
const MIN_SIZE_PX: u32 = 120;
const MAX_SIZE_PX: u32 = 4_000;

#[derive(Clone, Copy)]
pub struct EmbedSize {
    /// Index into `PRESETS`. An index past the end selects the custom size.
    preset: RwSignal<usize>,
    width: RwSignal<u32>,
    height: RwSignal<u32>,
}

impl EmbedSize {
    #[allow(clippy::new_without_default)]
    pub fn new() -> EmbedSize {
        let (width, height) = PRESETS[0];
        let choices = Choices::from_context();
        EmbedSize {
            preset: choices.for_all_runs("embed-size", 0),
            width: choices.for_all_runs("embed-width", width),
            height: choices.for_all_runs("embed-height", height),
        }
    }

    pub fn pixels(&self) -> (u32, u32) {
        PRESETS.get(self.preset.get()).copied().unwrap_or_else(|| (self.width.get(), self.height.get()))
    }

    fn select(&self, index: usize) {
        // A custom size starts from the previous size.
        let (width, height) = untrack(|| self.pixels());
        self.width.set(width);
        self.height.set(height);
        self.preset.set(index);
    }
}

#[component]
pub fn SizeFields(size: EmbedSize) -> impl IntoView {
    let names = share_dialog::embed_sizes().into_iter().enumerate();
    let option = |(index, name): (usize, _)| {
        view! { <option value=index.to_string() prop:selected=move || size.preset.get() == index>{name}</option> }
    };
    let options = names.map(option).collect_view();
    let field = move |name: &'static str, test_id: &'static str, value: RwSignal<u32>| {
        let on_change = move |event| {
            if let Ok(pixels) = event_target_value(&event).trim().parse::<u32>() {
                value.set(pixels.clamp(MIN_SIZE_PX, MAX_SIZE_PX));
            }
            value.notify();
        };
        view! {
            <input
                class="pick seed-field"
                inputmode="numeric"
                data-act=test_id
                aria-label=name
                prop:value=move || value.get().to_string()
                on:change=scoped(on_change)
            />
        }
    };
    view! {
        <label class="field">{t!("share-size")}
            <select class="pick" data-act="Size" on:change=move |event| size.select(event_target_value(&event).parse().unwrap_or(0))>{options}</select>
        </label>
        <div class="field" class:gone=move || size.preset.get() < PRESETS.len()>
            {field(t!("share-width"), "Width", size.width)}
            {field(t!("share-height"), "Height", size.height)}
        </div>
    }
}
