//! The course on the Learn index page: the Start or Continue button, and the list of units and lessons.

use super::thumbnail::LessonThumbnail;
use crate::ui::pages::learn::course::progress_marks::{ProgressMeter, StepMark};
use crate::ui::pages::learn::trainer::storage;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_learn::TrainerProgress;
use conclave_learn::course::{Course, GUIDE_KEY, LessonStatus, Unit};
use conclave_learn::lesson::LessonSummary;
use conclave_text::messages::learn;
use conclave_text::{Words, t};
use leptos::prelude::*;

/// The learner's progress in the course, and a button that opens the lesson to take next.
#[component]
pub fn CourseEntrance(course: Course) -> impl IntoView {
    let progress = storage::load();
    let (finished, total) = (course.finished_count(&progress), course.lessons.len());
    let is_new = !progress.is_finished(GUIDE_KEY)
        && course.lessons.iter().all(|lesson| lesson.status(&progress) == LessonStatus::New);
    let (href, label, detail) = match course.current(&progress) {
        Some(lesson) => {
            let label = if is_new { t!("course-start") } else { t!("course-continue") };
            (lesson.resume_url(&progress), label, lesson.title.clone())
        }
        None => ("#/learn/exercises".into(), t!("course-open-exercises"), t!("course-complete").into()),
    };
    view! {
        <section class="learn-card">
            <h2>{t!("course-title")}</h2>
            <p>{if is_new { t!("learn-intro-new") } else { t!("learn-intro") }}</p>
            <ProgressMeter finished total label=t!("course-progress", finished, total)/>
            <p class="go">
                {is_new.then(|| view! { <a class="btn primary online-only" href="guide/">{t!("learn-guide")}</a> })}
                <a class="btn" class:primary=!is_new data-act="Continue" href=href aria-describedby="course-current">{label}</a>
                <b id="course-current" hidden=is_new>{detail}</b>
            </p>
        </section>
    }
}

/// The guide, and then all lessons by unit. Only the unit with the learner's current lesson starts expanded.
#[component]
pub fn CourseOutline(course: Course) -> impl IntoView {
    let progress = storage::load();
    let current = course.current(&progress);
    let render_unit = |unit: &Unit| {
        let lessons: Vec<_> = course.lessons.iter().zip(1..).filter(|(lesson, _)| lesson.unit == unit.id).collect();
        let finished = lessons.iter().filter(|(lesson, _)| lesson.is_finished(&progress)).count();
        let minutes: u64 = lessons.iter().map(|(lesson, _)| lesson.minutes).sum();
        let summary = match finished == 0 && course.is_covered_by_guide(&unit.id, &progress) {
            true => t!("course-covered-by-guide").to_owned(),
            false => t!("course-unit-progress", finished, total = lessons.len(), minutes),
        };
        let render_row = |(lesson, number): (&LessonSummary, usize)| {
            render_lesson(&course, lesson, number, current == Some(lesson) && !progress.is_empty(), &progress)
        };
        view! {
            <details class="course-unit" open=current.is_some_and(|lesson| lesson.unit == unit.id)>
                <summary><b>{unit.title.clone()}</b><small>{summary}</small><Icon glyph=Glyph::ChevronDown/></summary>
                <ol class="study-steps">{lessons.into_iter().map(render_row).collect_view()}</ol>
            </details>
        }
    };
    let units = course.units.iter().map(render_unit).collect_view();
    view! {
        <section>
            <h2>{t!("course-lessons")}</h2>
            <a class="study-step online-only" href="guide/" aria-current=progress.is_empty().then_some("step")>
                <StepMark number=0 is_finished=progress.is_finished(GUIDE_KEY)/>
                <span class="study-text"><b>{t!("course-guide")}</b><span>{t!("learn-guide-about")}</span></span>
            </a>
            {units}
        </section>
    }
}

fn render_lesson(
    course: &Course,
    lesson: &LessonSummary,
    number: usize,
    is_current: bool,
    progress: &TrainerProgress,
) -> AnyView {
    let algorithm = Words::for_algorithm(&lesson.algorithm).algorithm_name(&lesson.algorithm);
    let mut details = vec![t!("learn-algorithm-and-minutes", algorithm, minutes = lesson.minutes)];
    let is_missing = |other: &&LessonSummary| {
        lesson.prerequisites.contains(&other.id)
            && !other.is_finished(progress)
            && !course.is_covered_by_guide(&other.unit, progress)
    };
    let missing: Vec<String> = course.lessons.iter().filter(is_missing).map(|other| other.title.clone()).collect();
    match lesson.status(progress) {
        LessonStatus::Started(step) => details.push(t!("course-resume-at", step = lesson.numbers.index(step) + 1)),
        LessonStatus::New if !missing.is_empty() => details.push(learn::prerequisites(&missing)),
        LessonStatus::New | LessonStatus::Finished => {}
    }
    let (href, is_finished) = (lesson.resume_url(progress), lesson.is_finished(progress));
    let LessonSummary { title, about, thumbnail, .. } = lesson.clone();
    view! {
        <li>
            <a class="study-step lesson-card" href=href aria-current=is_current.then_some("step")>
                <StepMark number is_finished/>
                <span class="study-text"><b>{title}</b><span>{about}</span><small>{details.join(" · ")}</small></span>
                <LessonThumbnail thumbnail/>
            </a>
        </li>
    }
    .into_any()
}
