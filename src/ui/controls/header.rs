//! The page header: logo, navigation and menu buttons.

use super::nav::PageNav;
use crate::ui::app::overlays::Overlays;
use crate::ui::widgets::dom;
use crate::ui::widgets::icon::{Glyph, Icon, Logo};
use conclave_text::t;
use leptos::prelude::*;
use web_sys::MouseEvent;

#[component]
pub fn PageHeader() -> impl IntoView {
    let overlays = Overlays::from_context();
    let panels = overlays.panels;
    view! {
        <header class="top">
            <a class="skip" href="#stage" on:click=focus_stage>{t!("nav-skip-to-stage")}</a>
            <Brand ignore_clicks=true/>
            <PageNav/>
            <span class="grow"></span>
            <MenuButton action_id="LookCloser" label=t!("menu-inspect") open=overlays.inspect_menu/>
            <button
                class="btn quiet narrow-only"
                data-act="Panels"
                aria-expanded=move || panels.any_open().to_string()
                on:click=move |_| panels.toggle_all()
            >
                {t!("menu-inspect")}
            </button>
            <button
                class="btn quiet"
                data-act="Share"
                aria-keyshortcuts="S"
                title=t!("nav-share-tooltip")
                on:click=move |_| overlays.share.set(true)
            >
                {t!("nav-share")}
            </button>
            <MenuButton action_id="Menu" label=t!("menu-title") open=overlays.main_menu/>
            <button
                class="btn icon quiet narrow-only"
                data-act="Setup"
                aria-label=t!("nav-settings-and-more")
                title=t!("nav-settings-and-more")
                on:click=move |_| overlays.setup.set(true)
            >
                <Icon glyph=Glyph::Settings/>
            </button>
        </header>
    }
}

#[component]
fn MenuButton(action_id: &'static str, label: &'static str, open: RwSignal<bool>) -> impl IntoView {
    view! {
        <button
            class="btn quiet wide-only"
            data-act=action_id
            aria-haspopup="true"
            aria-expanded=move || open.get().to_string()
            on:click=move |_| open.update(|open| *open = !*open)
        >
            {label}
            <Icon glyph=Glyph::ChevronDown/>
        </button>
    }
}

/// The logo and name, linking to the Play page.
#[component]
pub fn Brand(
    /// Makes clicks on the logo link do nothing. Set on pages where following it would discard the current run.
    #[prop(optional)]
    ignore_clicks: bool,
) -> impl IntoView {
    let on_click = move |event: MouseEvent| {
        if ignore_clicks {
            event.prevent_default();
        }
    };
    view! {
        <a class="brand" href="#/play/raft" aria-label="Conclave" on:click=on_click>
            <Logo/>
            <span class="brand-name">"Conclave"</span>
        </a>
    }
}

/// Handles the accessibility skip link by focusing the cluster view directly. A normal anchor jump would overwrite the
/// URL fragment, which encodes the run.
fn focus_stage(event: MouseEvent) {
    event.prevent_default();
    dom::focus(dom::query(".stage [data-slot][tabindex='0']"));
}
