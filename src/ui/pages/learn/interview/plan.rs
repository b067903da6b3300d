//! A study plan's card on the interview prep overview, and the page that lists its steps.

use crate::ui::pages::learn::content_loader::{fetch, render_loaded, render_not_found};
use crate::ui::pages::learn::course::progress_marks::{ProgressMeter, StepMark};
use crate::ui::pages::learn::review::notice::ReviewNotice;
use crate::ui::pages::learn::trainer::storage;
use crate::ui::pages::learn::trainer::undo::UndoButton;
use conclave_learn::TrainerProgress;
use conclave_learn::interview::{InterviewIndex, parse_index};
use conclave_learn::study_plan::{Activity, PlanStep, StudyPlan, card_key};
use conclave_state::progress_store::Deletion;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn PlanEntrance(plan: StudyPlan) -> impl IntoView {
    let progress = storage::load();
    view! {
        <section class="learn-card">
            <h3>{plan.title.clone()}</h3>
            <p>{plan.about.clone()}</p>
            {render_meter(&plan, &progress)}
            <p class="go">{render_continue_button(&plan, &progress)}<a href=plan.url()>{t!("plan-see-steps")}</a></p>
        </section>
    }
}

fn render_meter(plan: &StudyPlan, progress: &TrainerProgress) -> AnyView {
    let (finished, total) = (plan.finished_count(progress), plan.steps.len());
    let label = match plan.minutes_left(progress) {
        0 => t!("plan-all-steps-finished", total),
        minutes => t!("plan-progress", finished, total, minutes),
    };
    view! { <ProgressMeter finished total label/> }.into_any()
}

/// Renders a button that opens the first unfinished step, unless the plan is complete.
fn render_continue_button(plan: &StudyPlan, progress: &TrainerProgress) -> Option<AnyView> {
    let href = plan.current(progress)?.url(&plan.id);
    let label = if plan.finished_count(progress) == 0 { t!("plan-start") } else { t!("course-continue") };
    Some(view! { <a class="btn primary" data-act="Continue" href=href>{label}</a> }.into_any())
}

#[component]
pub fn StudyPlanPage(id: String) -> impl IntoView {
    let index = fetch("interview/index.json".into(), parse_index);
    render_loaded(index, move |index| match index.plan(&id).cloned() {
        Some(plan) => (move || render_plan(&index, &plan, &storage::watch())).into_any(),
        None => render_not_found(t!("learn-no-such-page").into()),
    })
}

fn render_plan(index: &InterviewIndex, plan: &StudyPlan, progress: &TrainerProgress) -> AnyView {
    let current = plan.current(progress);
    let render_step = |(step, number): (&PlanStep, usize)| {
        let (title, goal, is_finished) = (index.step_title(step), step.goal.clone(), step.is_finished(progress));
        let needs_review = step.activity != Activity::Mock && progress.needs_review(&card_key(&step.id));
        let status = if needs_review {
            t!("learn-question-to-review").into()
        } else {
            t!("plan-minutes", minutes = step.minutes)
        };
        view! {
            <li>
                <a class="study-step" href=step.url(&plan.id) aria-current=(current == Some(step)).then_some("step")>
                    <StepMark number is_finished/>
                    <span class="study-text"><b>{title}</b><span>{goal}</span><small>{activity_name(step.activity)}</small></span>
                    <span class="study-time">{status}</span>
                </a>
            </li>
        }
    };
    let steps = plan.steps.iter().zip(1..).map(render_step).collect_view();
    let start_over = (plan.finished_count(progress) > 0).then(|| {
        let plan = plan.clone();
        let reset = move |_| storage::delete(&Deletion::Plan(plan.id.clone()), |progress| plan.start_over(progress));
        view! { <button class="btn quiet" data-act="Begin" on:click=reset>{t!("learn-mock-restart")}</button> }
    });
    let deletion = Deletion::Plan(plan.id.clone());
    let what_next = current.is_none().then(|| {
        let (href, label) = match index.plans.iter().find(|other| other.current(progress).is_some()) {
            Some(other) => (other.url(), t!("plan-next-plan", title = other.title)),
            None => ("#/learn/interview".into(), t!("plan-more-questions").into()),
        };
        view! { <a class="btn primary" href=href>{label}</a> }
    });
    view! {
        <article class="learn-paper study-plan">
            <p class="crumb"><a href="#/learn/interview">{t!("learn-interview-prep")}</a></p>
            <h1>{plan.title.clone()}</h1>
            <p>{plan.about.clone()}</p>
            {render_meter(plan, progress)}
            <ReviewNotice/>
            <p class="go">{render_continue_button(plan, progress)}{what_next}{start_over}<UndoButton deletion/></p>
            <ol class="study-steps">{steps}</ol>
        </article>
    }
    .into_any()
}

fn activity_name(activity: Activity) -> &'static str {
    match activity {
        Activity::Read => t!("plan-activity-read"),
        Activity::Answer => t!("plan-activity-answer"),
        Activity::Mock => t!("plan-activity-mock"),
        Activity::CheatSheet => t!("plan-activity-sheet"),
    }
}
