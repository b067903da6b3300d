//! The first screen of a part: the question and its options.

use super::walk::Walk;
use crate::ui::pages::learn::double_click::is_second_click;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_learn::design::DesignOption;
use leptos::prelude::*;
use web_sys::MouseEvent;

#[component]
pub fn Choose(walk: Walk, index: usize) -> impl IntoView {
    let design = walk.open.design.read_value();
    let part = &design.parts[index];
    let button = |(option, DesignOption { label, .. }): (usize, &DesignOption)| {
        let on_click = move |event: MouseEvent| {
            if !is_second_click(&event) {
                walk.pick(index, option);
            }
        };
        view! {
            <button aria-pressed=move || (walk.picked.get() == Some(option)).to_string() on:click=on_click>
                <b>{label.clone()}</b><Icon glyph=Glyph::ChevronRight/>
            </button>
        }
    };
    view! {
        <h2 class="design-question" id="design-question">{part.decision.clone()}</h2>
        <p>{part.fault.clone()}</p>
        <div class="design-options" role="group" aria-labelledby="design-question">
            {part.options.iter().enumerate().map(button).collect_view()}
        </div>
    }
}
