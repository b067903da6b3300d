//! Lazily loaded pages for teachers: the overview, the built-in lecture, worksheets and homework.

mod homework;
mod lecture;
mod log_question;
mod overview;
mod question_sheet;
mod worksheet;

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::Lazy;
use conclave_formats::url::LearnPage;
use homework::HomeworkPage;
use lecture::LecturePage;
use leptos::prelude::*;
use log_question::LogQuestionPage;
use overview::TeachersPage;
use worksheet::WorksheetPage;

chunk! { teachers:
    fn load_page(page: LearnPage) -> ViewFn {
        ViewFn::from(move || match page.clone() {
            LearnPage::Worksheet(id) => view! { <WorksheetPage id/> }.into_any(),
            LearnPage::Homework(run) => view! { <HomeworkPage run/> }.into_any(),
            LearnPage::LogQuestion(run) => view! { <LogQuestionPage run/> }.into_any(),
            LearnPage::Lecture => view! { <LecturePage/> }.into_any(),
            _ => view! { <TeachersPage/> }.into_any(),
        })
    }
}

#[component]
pub fn LazyTeachersPage(page: LearnPage) -> impl IntoView {
    view! { <div class="held"><Lazy load=move || load_page(page.clone())/></div> }
}
