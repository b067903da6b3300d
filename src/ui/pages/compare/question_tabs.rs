//! The "What if" tabs, and the menu with the other faults.

use super::actions::{fault_items, timeout_chart_item};
use super::session_pair::SessionPair;
use crate::ui::features::header::menus::TRADE_OFFS_URL;
use crate::ui::widgets::menu::{ButtonMenu, item, section};
use crate::ui::widgets::menu_button::{Menu, MenuButton, open_menu};
use conclave_engine::scenarios::{NO_FAULTS, Question};
use conclave_text::messages::compare_page::question_text;
use conclave_text::t;
use leptos::prelude::*;

fn asks_about_pause(pair: SessionPair) -> bool {
    matches!(pair.question(), Some(Question::LeaderPaused { .. }))
}

#[component]
pub fn QuestionTabs(pair: SessionPair) -> impl IntoView {
    let tab = move |main: Question| {
        // A paused leader takes the place of one that is cut off.
        let question = Memo::new(move |_| match main {
            Question::LeaderCut { is_fenced } if asks_about_pause(pair) => Question::LeaderPaused { is_fenced },
            _ => main,
        });
        let is_current = move || (pair.question() == Some(question.get())).to_string();
        view! {
            <button aria-pressed=is_current on:click=move |_| pair.ask(question.get_untracked())>
                {move || question_text(question.get()).label}
            </button>
        }
    };
    view! {
        <div class="what-if" role="group" aria-label=t!("compare-what-if") hidden=move || pair.rule_label(0).is_some()>
            <b aria-hidden="true">{t!("compare-what-if")}</b>
            <div class="question-tabs">{Question::MAIN.map(tab)}</div>
        </div>
    }
}

#[component]
pub fn OtherFaults(pair: SessionPair) -> impl IntoView {
    let menu = open_menu();
    let leave_questions = move || {
        // This menu is removed before it can close itself, and the fault buttons have a menu of the same name.
        menu.set(None);
        pair.set_schedule(NO_FAULTS);
    };
    let other_question = move || {
        let (label, question) = if asks_about_pause(pair) {
            (t!("compare-more-cut"), Question::LeaderCut { is_fenced: false })
        } else {
            (t!("compare-more-pause"), Question::LeaderPaused { is_fenced: false })
        };
        item(label, None, move || pair.ask(question))
    };
    view! {
        <MenuButton menu=Menu::More label=t!("controls-more") class="picker other-faults"/>
        <ButtonMenu menu=Menu::More label=t!("controls-more")>
            {other_question()}
            {item(t!("compare-more-own"), None, leave_questions)}
            <a class="menu-item" href=TRADE_OFFS_URL>{t!("compare-more-table")}</a>
            {timeout_chart_item()}
            {section(t!("compare-faults"), fault_items(pair))}
        </ButtonMenu>
    }
}
