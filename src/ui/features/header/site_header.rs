//! The header of every page: the name, the pages, Search, Share and the menu.
//! `scripts/pages/header.mjs` writes the same header for the static pages.

use super::menus::{HeaderMenus, LessonMoment, copy_page_link};
use super::search_field::{SearchField, SearchShortcut};
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::scope::spawn;
use crate::ui::browser::{dom, history};
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::session::autosave::last_run;
use crate::ui::widgets::icon::Logo;
use crate::ui::widgets::menu_button::{Menu, MenuButton};
use crate::ui::widgets::toast::Toast;
use conclave_formats::url::PageKind;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::MouseEvent;

/// The node on the stage that takes the keyboard focus.
const STAGE_TAB_STOP: &str = ".stage [data-slot][tabindex='0']";

chunk! { menus:
    fn load_menus(session: Option<Session>, lesson: Option<LessonMoment>) -> ViewFn {
        ViewFn::from(move || view! { <HeaderMenus session lesson/> })
    }
}

chunk! { menus:
    fn share_page(notice: RwSignal<Option<String>>) -> () { copy_page_link(notice); }
}

#[component]
pub fn SiteHeader(
    /// The page's run, if it has one. The menu then offers what applies to it.
    #[prop(optional)]
    session: Option<Session>,
    /// Whether the page handles Share itself, through `Overlays::share`. Otherwise Share copies the page's URL.
    #[prop(optional, into)]
    shares_run: Signal<bool>,
    #[prop(optional, into)] has_coding_task: Signal<bool>,
    #[prop(optional)] lesson: Option<LessonMoment>,
    #[prop(optional)] search_shortcut: SearchShortcut,
    /// A control that follows the name.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let (overlays, current) = (Overlays::from_context(), history::current_page());
    // The code editor is on the Play page, but is listed under Tools, and its tasks under Learn.
    let section = move || if has_coding_task.get() { PageKind::Learn } else { current };
    let is_tool = Memo::new(move |_| match section() {
        PageKind::Play => session.is_some_and(|session| session.has_code()),
        section => !matches!(section, PageKind::Learn | PageKind::Search),
    });
    let link = move |page: PageKind, label: &'static str, url: fn() -> String| {
        let is_current = move || page == section() && !is_tool.get();
        // On Play, this is only a label, because following the link would discard the run.
        let href = move || (page != PageKind::Play || !is_current()).then(url);
        view! { <a class="header-item" href=href aria-current=move || is_current().then_some("page")>{label}</a> }
    };
    let notice = RwSignal::new(None);
    let share = move |_| match shares_run.get_untracked() {
        true => overlays.share.set(true),
        false => spawn(async move { drop(share_page(notice).await) }),
    };
    let main_content = match current {
        PageKind::Lab => Some("#lab-main"),
        PageKind::Logs => Some("#logs-main"),
        PageKind::Learn => Some("#learn-text"),
        PageKind::Search => Some("#search-main"),
        _ => None,
    };
    // A normal jump to an anchor would overwrite the URL fragment, which holds the route.
    let skip = move |event: MouseEvent| {
        event.prevent_default();
        dom::focus(dom::query(main_content.unwrap_or(STAGE_TAB_STOP)).or_else(|| dom::query("main")));
    };
    let has_menu = Signal::derive(move || matches!(overlays.menu.get(), Some(Menu::Tools | Menu::Main)));
    view! {
        <header class="site-header">
            <a class="skip-link" href=main_content.unwrap_or("#stage") on:click=skip>{t!("nav-skip")}</a>
            <p class="brand"><Logo/><span>"Conclave"</span><small>{t!("nav-tagline")}</small></p>
            {children.map(|children| children())}
            <nav aria-label=t!("nav-pages") class:on-tool=is_tool>
                <a class="header-item online-only" href="guide/">{t!("nav-guide")}</a>
                {link(PageKind::Play, t!("nav-play"), last_run::url)}
                {link(PageKind::Learn, t!("nav-learn"), || "#/learn".into())}
                <MenuButton menu=Menu::Tools label=t!("nav-tools") class="header-item"/>
            </nav>
            <SearchField shortcut=search_shortcut/>
            <button class="header-item" data-act="Share" on:click=share>{t!("nav-share")}</button>
            <MenuButton menu=Menu::Main label=t!("menu-title") class="header-item"/>
            <div class="held" aria-live="polite"><Toast notice on_expire=move || notice.set(None)/></div>
            <Lazy when=has_menu on_error=Callback::new(move |()| overlays.menu.set(None)) load=move || load_menus(session, lesson)/>
        </header>
    }
    .into_any()
}
