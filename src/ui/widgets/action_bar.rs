//! The row of buttons below the stage. More holds everything that has no button.

use super::menu_button::{Menu, MenuButton};
use conclave_text::t;
use leptos::prelude::*;

/// `children` are up to four `BarButton`s.
#[component]
pub fn ActionBar(
    #[prop(default = t!("faults-toolbar"))] label: &'static str,
    /// Describes the action that Undo would take back.
    #[prop(optional, into)]
    last_action: Signal<String>,
    children: Children,
) -> impl IntoView {
    view! {
        <div class="action-bar" role="group" aria-label=label data-last-action=last_action>
            {children()}
            <MenuButton menu=Menu::More label=t!("controls-more") class="btn"/>
        </div>
    }
    .into_any()
}

/// What a button of the action bar looks like at the moment.
#[derive(Clone, PartialEq, Eq)]
pub struct ButtonState {
    pub text: String,
    pub shortcut: Option<&'static str>,
    pub is_enabled: bool,
}

impl ButtonState {
    pub fn new(text: impl Into<String>, shortcut: Option<&'static str>) -> ButtonState {
        ButtonState { text: text.into(), shortcut, is_enabled: true }
    }
}

#[component]
pub fn BarButton(state: Signal<ButtonState>, on_press: Callback<()>) -> impl IntoView {
    view! {
        <button
            class="btn"
            aria-disabled=move || state.with(|state| (!state.is_enabled).to_string())
            aria-keyshortcuts=move || state.with(|state| state.shortcut)
            on:click=move |_| on_press.run(())
        >
            <span>{move || state.with(|state| state.text.clone())}</span>
        </button>
    }
    .into_any()
}
