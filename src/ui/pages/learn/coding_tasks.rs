//! The section of the Learn index page that lists the tasks of the guided path to writing an election.

use super::course::progress_marks::{ProgressMeter, StepMark};
use crate::ui::browser::{dom, history};
use crate::ui::features::code_editor::{ALL_TASKS_URL, is_solved, task_url};
use conclave_custom::course::Task;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn CodePath() -> impl IntoView {
    let (finished, total) = (Task::ALL.into_iter().filter(|&task| is_solved(task)).count(), Task::ALL.len());
    let current = Task::ALL.into_iter().find(|&task| !is_solved(task));
    let render_task = |task: Task| {
        view! {
            <li>
                <a class="study-step" href=task_url(task) aria-current=(current == Some(task)).then_some("step")>
                    <StepMark number=task.number() is_finished=is_solved(task)/>
                    <span class="study-text"><b>{task.title()}</b></span>
                </a>
            </li>
        }
    };
    let render_group = |title: &'static str, is_exercise: bool| {
        let tasks = Task::ALL.into_iter().filter(|task| task.is_exercise() == is_exercise);
        view! { <div class="learn-card"><h3>{title}</h3><ol class="study-steps">{tasks.map(render_task).collect_view()}</ol></div> }
    };
    if history::hash() == ALL_TASKS_URL {
        dom::focus_after_render(".code-path");
    }
    view! {
        <section class="code-path" tabindex="-1">
            <h2>{t!("path-title")}</h2>
            <p>{t!("path-about")}</p>
            <ProgressMeter finished total label=t!("path-progress", finished, total)/>
            <div class="learn-cards">
                {render_group(t!("path-exercises"), true)}
                {render_group(t!("path-steps"), false)}
            </div>
            <p><a class="btn" data-act="CodeEditor" href="#/play/custom">{t!("path-editor")}</a></p>
        </section>
    }
}
