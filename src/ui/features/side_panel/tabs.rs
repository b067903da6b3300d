//! The side panel and its tabs. On an upright screen, it is a sheet below the stage.

use crate::ui::browser::dom;
use crate::ui::browser::reactive::render_effect;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::open_panels::Tab;
use crate::ui::widgets::icon::{Glyph, Icon};
use crate::ui::widgets::menu_button::Menu;
use conclave_text::t;
use leptos::prelude::*;

fn appearance(tab: Tab) -> (&'static str, Glyph) {
    match tab {
        Tab::Fencing => (t!("tab-fencing"), Glyph::Shield),
        Tab::Pseudocode => (t!("tab-pseudocode"), Glyph::Code),
        Tab::Log => (t!("tab-log"), Glyph::Log),
        Tab::Inspect => (t!("tab-inspect"), Glyph::Search),
        Tab::Result => (t!("tab-result"), Glyph::Flag),
        Tab::Report => (t!("tab-report"), Glyph::Flag),
        Tab::Events => (t!("menu-events"), Glyph::Menu),
        Tab::Input => (t!("tab-input"), Glyph::Search),
    }
}

/// The tabs as the items of a menu.
pub fn tab_items() -> Vec<AnyView> {
    let overlays = Overlays::from_context();
    let tab_item = move |tab: Tab| {
        let is_open = if tab == Tab::Log { overlays.panels.has_board.get() } else { overlays.panels.is_open(tab) };
        let on_click = move |_| {
            overlays.toggle_tab(tab);
            dom::focus_after_render("#side-panel .panel-content");
        };
        view! { <button class="menu-item" aria-pressed=is_open.to_string() on:click=on_click>{appearance(tab).0}</button> }
            .into_any()
    };
    overlays.panels.offered.get().into_iter().map(tab_item).collect()
}

#[component]
pub fn SidePanel(
    #[prop(into)] tabs: Signal<Vec<Tab>>,
    /// Renders a tab when it opens. `None` if `children` show that tab.
    content: Callback<Tab, Option<AnyView>>,
    /// Whether the code of the explanation has yet to arrive. Until then, an open question covers nothing.
    #[prop(optional)]
    lacks_explanation: RwSignal<bool>,
    /// Views that stay mounted, such as the explanation that covers the tab while a question is open.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let overlays = Overlays::from_context();
    let tabs = Memo::new(move |_| tabs.get());
    render_effect(move || overlays.panels.offered.set(tabs.get()));
    let open_tab = Memo::new(move |_| overlays.panels.tab.get().filter(|tab| tabs.with(|tabs| tabs.contains(tab))));
    let is_covered = move || overlays.question.with(Option::is_some) && !lacks_explanation.get();
    let close = move |_| {
        let tab_button = dom::query(".panel-tabs [aria-controls=side-panel][aria-expanded=true]");
        // Play hides the tabs on a phone, and the focus then stays on More.
        dom::focus(Menu::More.button());
        dom::focus(tab_button);
        overlays.panels.close_tab();
    };
    let page = move || {
        let tab = open_tab.get()?;
        let (title, content) = (appearance(tab).0, untrack(|| content.run(tab))?);
        let page = view! {
            <section class="panel-page" aria-label=title>
                <div class="panel-title">
                    <h2>{title}</h2>
                    <button class="btn icon quiet" aria-label=t!("panel-close", panel = title) on:click=close>
                        <Icon glyph=Glyph::Close/>
                    </button>
                </div>
                <div class="panel-content" tabindex="0">{content}</div>
            </section>
        };
        Some(page.into_any())
    };
    let button = move |tab: Tab| {
        let (label, glyph) = appearance(tab);
        let is_open = move || match tab {
            Tab::Log => overlays.panels.has_board.get(),
            _ => open_tab.get() == Some(tab) && !is_covered(),
        };
        let controls = if tab == Tab::Log { "stage" } else { "side-panel" };
        view! {
            <button aria-controls=controls aria-expanded=move || is_open().to_string() on:click=move |_| overlays.toggle_tab(tab)>
                <Icon glyph/>
                {label}
            </button>
        }
        .into_any()
    };
    view! {
        <div class="panel-tabs" role="group" aria-label=t!("panel-side")>
            {move || tabs.get().into_iter().map(button).collect_view()}
        </div>
        <div id="side-panel" class="side-panel" class:open=move || open_tab.get().is_some() || is_covered() class:covered=is_covered>
            // Rebuilding a page in place would keep the scroll position of the previous tab.
            <For each=move || open_tab.get() key=|tab| *tab as usize children=move |_| untrack(page).into_any()/>
            {children.map(|children| children())}
        </div>
    }
    .into_any()
}
