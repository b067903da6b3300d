//! The header's menus, Tools and Menu, and its Share button on pages without a share dialog.

use crate::ui::browser::clipboard::write_clipboard;
use crate::ui::browser::history;
use crate::ui::browser::languages::{self, Language};
use crate::ui::browser::media::has_phone_layout;
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::scope::spawn;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::saved_scenes;
use crate::ui::session::autosave::last_run;
use crate::ui::session::{Session, autosave};
use crate::ui::widgets::key_cap::KeyCap;
use crate::ui::widgets::menu::{ButtonMenu, dialog_item, item, section};
use crate::ui::widgets::menu_button::Menu;
use conclave_formats::Setup;
use conclave_formats::url::PageKind;
use conclave_state::page_link::{Omission, omission};
use conclave_state::teaching_tool::TeachingTool;
use conclave_text::t;
use leptos::prelude::window;
use leptos::prelude::*;
use web_sys::MouseEvent;

/// Lets the menu add the current moment of a lesson to My scenes.
#[derive(Clone, Copy)]
pub struct LessonMoment {
    pub is_offered: Signal<bool>,
    /// Gives the text of the lesson's step, unless the run has moved on from there.
    pub caption: Callback<(), Option<String>>,
}

#[component]
pub fn HeaderMenus(session: Option<Session>, lesson: Option<LessonMoment>) -> impl IntoView {
    view! {
        <ButtonMenu menu=Menu::Tools label=t!("nav-tools")>{tool_links()}{teaching_tools(session)}</ButtonMenu>
        <ButtonMenu menu=Menu::Main label=t!("menu-title") class="main-menu">{main_menu(session, lesson)}</ButtonMenu>
    }
}

/// On a phone, the menu also has the pages, Search and the tools.
fn main_menu(session: Option<Session>, lesson: Option<LessonMoment>) -> AnyView {
    let items = main_items(session, lesson);
    if !has_phone_layout() {
        return items.into_any();
    }
    let link = |page: PageKind, label: &'static str, url: String| {
        let is_current = page == history::current_page();
        // On Play, following the link would discard the run.
        let keeps_run = is_current && page == PageKind::Play && session.is_some_and(|session| !session.has_code());
        view! { <a class="menu-item" href=(!keeps_run).then_some(url) aria-current=is_current.then_some("page")>{label}</a> }
    };
    view! {
        <nav class="menu-pages" aria-label=t!("nav-pages")>
            <a class="menu-item online-only" href="guide/">{t!("nav-guide")}</a>
            {link(PageKind::Play, t!("nav-play"), last_run::url())}
            {link(PageKind::Learn, t!("nav-learn"), "#/learn".into())}
            {link(PageKind::Search, t!("nav-search"), "#/search".into())}
        </nav>
        {section(t!("nav-tools"), vec![tool_links().into_any(), teaching_tools(session).into_any()])}
        {section(t!("menu-this-page"), items)}
    }
    .into_any()
}

/// Where the page has the tool, its link applies to the open run instead of replacing it.
fn teaching_tools(session: Option<Session>) -> impl IntoView {
    let overlays = Overlays::from_context();
    let link = move |tool: TeachingTool, name: &'static str, description: &'static str| {
        let on_click = move |event: MouseEvent| {
            let opens_tab = event.ctrl_key() || event.meta_key() || event.shift_key();
            let is_on_page = tool == TeachingTool::Steps || history::current_page() == PageKind::Play;
            let Some(session) = session.filter(|session| is_on_page && session.offers_steps() && !opens_tab) else {
                return;
            };
            event.prevent_default();
            match tool {
                TeachingTool::Steps => session.enter_steps(),
                TeachingTool::Exam => overlays.exam.set(true),
            }
        };
        view! { <a class="menu-item described" href=tool.url() on:click=on_click><b>{name}</b><small>{description}</small></a> }
    };
    (
        link(TeachingTool::Steps, t!("nav-steps"), t!("nav-steps-about")),
        link(TeachingTool::Exam, t!("nav-exam"), t!("nav-exam-about")),
    )
}

fn tool_links() -> impl IntoView {
    let link = |(page, url, name, description): (Option<PageKind>, &'static str, &'static str, &'static str)| {
        let current = (page == Some(history::current_page())).then_some("page");
        view! { <a class="menu-item described" href=url aria-current=current><b>{name}</b><small>{description}</small></a> }
    };
    [
        (Some(PageKind::Compare), COMPARE_URL, t!("nav-compare"), t!("nav-compare-about")),
        (Some(PageKind::Lab), LAB_URL, t!("nav-lab"), t!("nav-lab-about")),
        (None, SCORECARD_URL, t!("nav-scorecard"), t!("nav-scorecard-about")),
        (None, "#/play/custom", t!("nav-editor"), t!("nav-editor-about")),
        (Some(PageKind::Logs), "#/logs", t!("nav-incident"), t!("nav-incident-about")),
    ]
    .map(link)
    .collect_view()
}

fn main_items(session: Option<Session>, lesson: Option<LessonMoment>) -> Vec<AnyView> {
    let (overlays, preferences, page) =
        (Overlays::from_context(), Preferences::from_context(), history::current_page());
    let played = session.filter(|_| page == PageKind::Play);
    let mut items = Vec::new();
    if played.is_some_and(|session| !session.has_code()) {
        items.push(dialog_item(t!("cluster-open"), None, overlays.cluster));
        items.push(dialog_item(t!("settings-advanced"), Some("U"), overlays.rules));
    }
    if played.is_some() {
        items.push(dialog_item(t!("menu-import-export"), Some("O"), overlays.files));
        items.push(dialog_item(t!("menu-edit-as-text"), Some("Y"), overlays.editor));
    }
    let lesson = lesson.filter(|lesson| lesson.is_offered.get_untracked());
    if let Some(session) = session.filter(|session| (played.is_some() || lesson.is_some()) && !session.has_code()) {
        let add = move || saved_scenes::add_current_moment(session, lesson.and_then(|lesson| lesson.caption.run(())));
        items.push(item(t!("scenes-add-moment"), None, add));
        if played.is_some() {
            let route = move || format!("/learn/homework?s={}", session.link().encode());
            items.push(item(t!("homework-create"), None, move || drop(window().location().set_hash(&route()))));
            if session.setup().with_untracked(Setup::asks_who_can_win) {
                let route = move || format!("/learn/homework/logs?s={}", session.link().encode());
                items.push(item(t!("log-question-create"), None, move || drop(window().location().set_hash(&route()))));
            }
        }
    }
    if matches!(page, PageKind::Play | PageKind::Learn) {
        let is_on = preferences.presentation.get_untracked();
        let label = if is_on { t!("menu-leave-presentation-mode") } else { t!("menu-presentation-mode") };
        items.push(item(label, Some("J"), move || preferences.present(!is_on)));
    }
    let theme = view! {
        <button class="menu-item" data-keeps-open="" on:click=move |_| preferences.cycle_theme()>
            {move || t!("menu-theme", name = preferences.theme.get().name())}
            {session.map(|_| view! { <KeyCap key="D"/> })}
        </button>
    };
    items.push(theme.into_any());
    items.extend(session.map(|_| dialog_item(t!("menu-keyboard-shortcuts"), Some("?"), overlays.shortcuts)));
    items.extend(languages::alternatives().into_iter().map(|language| {
        let (code, name) = (language.code.clone(), language.name.clone());
        view! { <button class="menu-item" lang=code on:click=move |_| switch_to(&language, played)>{name}</button> }
            .into_any()
    }));
    items
}

/// Copies the page's URL, and reports the outcome in `notice`.
pub fn copy_page_link(notice: RwSignal<Option<String>>) {
    let url = window().location().href().unwrap_or_default();
    let copied = match omission(&history::hash()) {
        None => t!("url-page-copied"),
        Some(Omission::Report) => t!("url-page-copied-without-report"),
        Some(Omission::Scenes) => t!("url-page-copied-without-scenes"),
        Some(Omission::Work) => t!("url-page-copied-without-work"),
    };
    spawn(async move {
        let text = if write_clipboard(&url).await.is_ok() { copied } else { t!("url-copy-blocked") };
        notice.set(Some(text.into()));
    });
}

/// Opens the page in another language. `played` is the run to continue there, on the Play page.
fn switch_to(language: &Language, played: Option<Session>) {
    let fragment = played.map_or_else(history::hash, autosave::url_fragment);
    let _ = window().location().set_href(&format!("{}{fragment}", language.folder));
}

/// Compare's first question.
const COMPARE_URL: &str = "#/compare/raft+bully/followers-cut";
pub const SCORECARD_URL: &str = "#/learn/interview/mock/fail-over?part=scorecard";
pub const TIMEOUT_CHART_URL: &str = "#/lab/trade-off";
pub const LAB_URL: &str = "#/lab/safety";
/// The cheat sheet's table of trade-offs.
pub const TRADE_OFFS_URL: &str = "#/learn/sheet?find=trade-off-table";
