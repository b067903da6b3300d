//! One row of the scene editor: preview, text fields, and buttons to move or remove the scene.

use super::list::SceneList;
use super::previews::ScenePreviews;
use crate::ui::browser::dom;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_learn::scenes::{MAX_MINUTES, MAX_NOTES_CHARS, MAX_TEXT_CHARS, Scene};
use conclave_text::t;
use leptos::prelude::*;
use web_sys::HtmlInputElement;

type TextSetter = fn(&mut Scene, String);

#[component]
pub fn SceneRow(list: SceneList, index: usize, count: usize, scene: Scene, previews: ScenePreviews) -> impl IntoView {
    let number = index + 1;
    let text_field =
        |name: &'static str, action: &'static str, value: String, rows: u32, limit: usize, set: TextSetter| {
            let on_input = move |event| list.edit(index, |scene| set(scene, event_target_value(&event)));
            view! {
                <label class="field"><span class="field-name">{name}</span>
                    <textarea rows=rows data-act=action maxlength=limit prop:value=value on:input=on_input></textarea>
                </label>
            }
        };
    let on_unlock_change = move |event| list.edit(index, |scene| scene.is_interactive = event_target_checked(&event));
    let minutes = scene.minutes.map(|minutes| minutes.to_string()).unwrap_or_default();
    let on_minutes_input = move |event| {
        let input: HtmlInputElement = event_target(&event);
        if input.report_validity() {
            list.edit(index, |scene| scene.minutes = input.value().parse().ok());
        }
    };
    let move_to = move |action: &'static str, to: usize| {
        move |_| {
            if to < count {
                list.swap(index, to);
                dom::focus_after_render(format!(".scene-row:nth-child({}) [data-act={action}]", to + 1));
            }
        }
    };
    let remove = move |_| list.remove(index);
    let play_url = format!("#/play?s={}", scene.link.encode());
    view! {
        <li class="learn-card scene-row" aria-label=t!("scenes-number", number)>
            {previews.render(&scene)}
            <div class="scene-words">
                {text_field(t!("scenes-caption"), "Caption", scene.caption.clone(), 3, MAX_TEXT_CHARS, |scene, text| scene.caption = text)}
                {text_field(t!("scenes-question"), "Question", scene.question.clone(), 2, MAX_TEXT_CHARS, |scene, text| scene.question = text)}
                <details class="scene-notes">
                    <summary>{t!("presenter-fields")}</summary>
                    {text_field(t!("lecture-notes"), "Notes", scene.notes.clone(), 4, MAX_NOTES_CHARS, |scene, text| scene.notes = text)}
                    {text_field(t!("lecture-answer"), "Answer", scene.answer.clone(), 2, MAX_TEXT_CHARS, |scene, text| scene.answer = text)}
                    <label class="field"><span class="field-name">{t!("presenter-minutes")}</span>
                        <input class="pick" type="number" min="1" max=MAX_MINUTES prop:value=minutes on:input=on_minutes_input/>
                    </label>
                </details>
                <label class="point"><input type="checkbox" data-act="Free" prop:checked=scene.is_interactive on:change=on_unlock_change/><span>{t!("scenes-unlock-controls")}</span></label>
                <div class="scene-acts">
                    <button class="btn icon" data-act="Up" aria-label=t!("scenes-move-up", number) title=t!("scenes-move-up", number) aria-disabled=(index == 0).to_string() on:click=move_to("Up", index.wrapping_sub(1))><Icon glyph=Glyph::ChevronUp/></button>
                    <button class="btn icon" data-act="Down" aria-label=t!("scenes-move-down", number) title=t!("scenes-move-down", number) aria-disabled=(number == count).to_string() on:click=move_to("Down", number)><Icon glyph=Glyph::ChevronDown/></button>
                    <a class="btn quiet" href=play_url>{t!("scenes-open-in-play")}</a>
                    <button class="btn quiet" data-act="Remove" on:click=remove>{t!("scenes-remove")}</button>
                </div>
            </div>
        </li>
    }
}
