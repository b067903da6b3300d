//! Adds, edits and deletes the captions of the figure's script.

use super::draft::{Draft, format_time, single_line};
use super::preview::Preview;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::playback::Placeholder;
use conclave_engine::scenarios::Caption;
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_formats::figure_draft::remove_caption;
use conclave_text::{format_list, t};
use js_sys::Reflect;
use leptos::html;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

#[component]
pub fn CaptionList(draft: Draft, preview: Preview, typed: RwSignal<String>) -> impl IntoView {
    let error = RwSignal::new(String::new());
    let add_button: NodeRef<html::Button> = NodeRef::new();
    let add = move || {
        let (at, text) = untrack(|| (draft.moment(), single_line(&typed.get())));
        if text.is_empty() {
            return error.set(t!("authoring-caption-empty").into());
        }
        if draft.times().with_untracked(|times| times.iter().any(|&time| rounded(time) == Some(at))) {
            return error.set(t!("authoring-caption-exists", time = format_time(at)));
        }
        if draft.edit(error, |scenario| scenario.add_caption_at(at, text)) {
            typed.set(String::new());
            draft.session().announcer().announce(&t!("authoring-caption-added", time = format_time(at)));
        }
    };
    // The captions before and after each deletion. Undoing one after another edit would lose that edit.
    let deletions = RwSignal::new(Vec::<(Vec<Caption>, Vec<Caption>)>::new());
    let can_undo = move || {
        deletions.with(|all| all.last().is_some_and(|(_, after)| draft.with_scenario(|it| it.captions == *after)))
    };
    let undo = move |_| {
        let Some((before, _)) = deletions.write().pop() else { return };
        if let Some(button) = add_button.get_untracked() {
            let _ = button.focus();
        }
        draft.edit(error, |scenario| scenario.captions = before);
    };
    let remove = move |index: usize| {
        let times = draft.times().get_untracked();
        if let Some(button) = add_button.get_untracked() {
            let _ = button.focus();
        }
        let before = untrack(|| draft.with_scenario(|scenario| scenario.captions.clone()));
        draft.edit(error, |scenario| remove_caption(scenario, index, &times));
        let after = untrack(|| draft.with_scenario(|scenario| scenario.captions.clone()));
        deletions.update(|deletions| deletions.push((before, after)));
        draft.session().announcer().announce(t!("authoring-caption-deleted"));
    };
    // Editing a text leaves `times` unchanged, so the rows stay and keep the focus.
    let rows = move || {
        let mut rows: Vec<_> = draft.times().get().into_iter().map(rounded).enumerate().collect();
        rows.sort_by_key(|&(_, at)| at.unwrap_or(Micros::MAX));
        let row = |(index, at)| view! { <CaptionRow draft preview index at on_delete=Callback::new(remove)/> };
        rows.into_iter().map(row).collect_view()
    };
    view! {
        <section>
            <h3>{t!("authoring-captions")}</h3>
            <label class="author-label" for="author-new-caption">
                {move || t!("authoring-caption-new", time = format_time(draft.moment()))}
            </label>
            <div class="author-add">
                <textarea
                    id="author-new-caption"
                    class="author-text"
                    rows="2"
                    placeholder=t!("authoring-caption-placeholder")
                    prop:value=typed
                    on:focus=move |_| preview.pause()
                    on:input=move |event| {
                        typed.set(event_target_value(&event));
                        error.set(String::new());
                    }
                    on:keydown=move |event| {
                        if take_enter(&event) {
                            add();
                        }
                    }
                ></textarea>
                <button class="btn primary" node_ref=add_button on:click=move |_| add()>{t!("authoring-caption-add")}</button>
            </div>
            <p class="hint wrong" role="alert">{error}</p>
            <p class="hint">
                {move || if draft.times().with(Vec::is_empty) { t!("authoring-captions-hint") } else { "" }} " "
                {t!("authoring-placeholders-hint", placeholders = format_list(&Placeholder::GENERAL.map(|it| it.text().to_owned())))}
            </p>
            <ol class="author-captions">{rows}</ol>
            <button class="btn" class:gone=move || !can_undo() on:click=undo>{t!("authoring-caption-restore")}</button>
        </section>
    }
}

#[component]
fn CaptionRow(
    draft: Draft,
    preview: Preview,
    index: usize,
    at: Option<Micros>,
    on_delete: Callback<usize>,
) -> impl IntoView {
    let error = RwSignal::new(String::new());
    let text = untrack(|| draft.with_scenario(|scenario| Some(scenario.captions.get(index)?.text.clone())));
    let time = at.map_or_else(|| t!("authoring-caption-never").into(), format_time);
    let show = move || at.into_iter().for_each(|at| preview.go_to(at));
    let on_input = move |event| {
        draft.edit(error, |scenario| scenario.captions[index].text = single_line(&event_target_value(&event)));
    };
    view! {
        <li>
            <button class="btn quiet" disabled=at.is_none() aria-label=at.map(|_| t!("authoring-caption-go", time)) on:click=move |_| show()>{time.clone()}</button>
            <textarea
                class="author-text"
                rows="2"
                aria-label=t!("authoring-caption-at", time)
                aria-invalid=move || error.with(|error| !error.is_empty()).to_string()
                placeholder=t!("authoring-caption-cleared")
                prop:value=text.unwrap_or_default()
                on:input=on_input
                on:keydown=|event| {
                    take_enter(&event);
                }
            ></textarea>
            <button class="btn icon quiet" aria-label=t!("authoring-caption-delete", time) on:click=move |_| on_delete.run(index)>
                <Icon glyph=Glyph::Close/>
            </button>
            <p class="hint wrong" role="alert">{error}</p>
        </li>
    }
}

fn rounded(time: Option<Micros>) -> Option<Micros> {
    time.map(|at| at.next_multiple_of(MILLISECOND))
}

/// Keeps Enter from adding a line break, because a caption is one line. Returns whether the key was Enter.
pub fn take_enter(event: &KeyboardEvent) -> bool {
    // An input method uses Enter to confirm a word.
    let is_composing = Reflect::get(event, &"isComposing".into()).is_ok_and(|value| value.is_truthy());
    let is_enter = event.key() == "Enter" && !is_composing;
    if is_enter {
        event.prevent_default();
    }
    is_enter
}
