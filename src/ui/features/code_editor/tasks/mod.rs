//! The guided path's task description, shown above the editor.

pub mod progress;

use super::find_bug::{Finder, Phase, RerunNote};
use crate::ui::browser::storage::{storage_key, tab_work};
use conclave_custom::course::Task;
use conclave_text::{format_number, t};
use leptos::prelude::*;
use progress::{ALL_TASKS_URL, is_solved, mark_solved, task_url};

#[component]
pub fn CourseTask(has_task: RwSignal<bool>) -> impl IntoView {
    let finder = Finder::from_context();
    let id = Memo::new(move |_| finder.workspace().task());
    on_cleanup(move || _ = has_task.try_set(false));
    Effect::new(move |_| {
        let task = id.get().as_deref().and_then(Task::by_id);
        has_task.set(task.is_some());
        if let Some(task) = task {
            untrack(|| finder.workspace().open_draft(&task.draft_key(), task.starter()));
        }
    });
    move || {
        let note = match id.get().as_deref().map(Task::by_id) {
            Some(Some(task)) => return view! { <TaskView finder task/> }.into_any(),
            Some(None) => t!("path-unknown"),
            None => t!("path-invitation"),
        };
        view! { <p class="task-note">{note}" "<a href=ALL_TASKS_URL>{t!("path-all")}</a></p> }.into_any()
    }
}

#[component]
fn TaskView(finder: Finder, task: Task) -> impl IntoView {
    let (number, total) = (task.number(), Task::ALL.iter().filter(|it| it.is_exercise() == task.is_exercise()).count());
    let position = if task.is_exercise() { t!("path-exercise", number, total) } else { t!("path-step", number, total) };
    let has_passed = Memo::new(move |_| finder.phase() == Phase::Passed(task));
    let solved = RwSignal::new(is_solved(task));
    Effect::new(move |_| {
        if has_passed.get() {
            mark_solved(task);
            solved.set(true);
        }
    });
    let shown_hints = tab_work::value([storage_key!("hints."), &task.draft_key()].concat(), 0_usize);
    let hints = move || {
        let hints = task.hints().into_iter().zip(1..).take(shown_hints.get());
        hints.map(|(hint, number)| view! { <p>{t!("path-hint-text", number, hint)}</p> }).collect_view()
    };
    let has_hints_left = move || shown_hints.get() < task.hints().len();
    let show_hint = move |_| shown_hints.update(|count| *count = task.hints().len().min(*count + 1));
    let next_link = move || {
        let (href, label) = match task.next() {
            Some(next) => (task_url(next), t!("path-next", title = next.title())),
            None => (ALL_TASKS_URL.into(), t!("path-all").into()),
        };
        view! { <a class="btn" class:primary=has_passed data-act="NextTask" href=href>{label}</a> }
    };
    view! {
        <section class="code-task" aria-labelledby="task-title">
            <p class="task-position">
                <span>{position}</span>
                {move || solved.get().then(|| view! { <b class="task-solved">{t!("path-solved")}</b> })}
                <a href=ALL_TASKS_URL>{t!("path-all")}</a>
            </p>
            <h3 id="task-title">{task.title()}</h3>
            <div class="task-text" tabindex="0" role="group" aria-labelledby="task-title">
                <div hidden=has_passed>
                    <ul>{task.instructions().lines().map(|line| view! { <li>{line}</li> }).collect_view()}</ul>
                    <div class="task-hints" aria-live="polite">{hints}</div>
                </div>
                {move || has_passed.get().then(|| view! { <Explanation finder task/> })}
            </div>
            <Show when=progress::has_unsaved>
                <p class="code-note" role="alert">{t!("path-not-saved")}</p>
            </Show>
            <p class="task-actions">
                <button class="btn" class:primary=move || !has_passed.get() data-act="CheckTask" aria-disabled=move || finder.is_searching().to_string()
                    on:click=move |_| if !finder.is_searching() { finder.check(task) }>{t!("path-check")}</button>
                <button class="btn quiet" data-act="TaskHint" hidden=has_passed aria-disabled=move || (!has_hints_left()).to_string() on:click=show_hint>{t!("path-hint")}</button>
                {move || solved.get().then(next_link)}
            </p>
        </section>
    }
}

#[component]
fn Explanation(finder: Finder, task: Task) -> impl IntoView {
    let (runs, source) = (untrack(|| finder.progress()).runs, task.source());
    let search = (runs > 0).then(|| format!(" {}.", t!("find-nothing", runs = format_number(runs))));
    view! {
        <div class="task-passed">
            <p><b>{t!("path-passed")}"."</b>{search}</p>
            <RerunNote finder/>
            <p>{task.explanation()}</p>
            <p>{t!("path-source")}" "<a href=source.url target="_blank" rel="noopener">{source.title}</a></p>
        </div>
    }
}
