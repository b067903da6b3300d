//! The Learn index page: entrances to the course, interview prep and teaching, then the lessons and reference material.

use super::coding_tasks::CodePath;
use super::content_loader::{fetch, render_loaded};
use super::course::outline::{CourseEntrance, CourseOutline};
use super::incidents::IncidentList;
use super::trainer::storage;
use crate::ui::browser::languages;
use conclave_learn::course::Course;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn IndexPage() -> impl IntoView {
    let course = fetch("lessons/index.json".into(), Course::parse);
    render_loaded(course, |course| {
        let review_about = match storage::due_count(&storage::load()) {
            0 => t!("trainer-about").to_owned(),
            count => t!("trainer-about-with-due", count),
        };
        view! {
            <div class="learn-wide learn-home">
                <h1>{t!("learn-title")}</h1>
                <p class="lead online-only"><a href="guide/">{t!("learn-guide")}</a>" "{t!("learn-guide-about")}</p>
                <div class="entrances">
                    <CourseEntrance course=course.clone()/>
                    <section class="entrance">
                        <h2>{t!("learn-interview-prep")}</h2>
                        <p>{t!("learn-interview-prep-about")}</p>
                        <p class="go"><a class="btn" data-act="Interview" href="#/learn/interview">{t!("learn-interview-prep-open")}</a></p>
                    </section>
                    <section class="entrance">
                        <h2>{t!("learn-for-teachers")}</h2>
                        <p>{t!("learn-for-teachers-about")}</p>
                        <p class="go">
                            <a class="btn" data-act="Teachers" href="#/learn/teachers">{t!("learn-for-teachers-open")}</a>
                            <a href="#/learn/scenes">{t!("scenes-title")}</a>
                        </p>
                    </section>
                </div>
                <div class="home-columns">
                    <CourseOutline course/>
                    <section>
                        <h2>{t!("learn-test-yourself")}</h2>
                        <ul class="link-list">
                            {render_link("#/learn/exercises", t!("exercise-list-title"), t!("exercise-list-about"))}
                            {render_link("#/learn/practice", t!("learn-practice"), t!("learn-practice-about"))}
                            {render_link("#/learn/trainer", t!("trainer-title"), &review_about)}
                        </ul>
                    </section>
                </div>
                <CodePath/>
                <section class="home-reference">
                    <h2>{t!("learn-reference")}</h2>
                    <ul class="ways-in link-list">
                        {render_link("#/learn/wild", t!("learn-real-systems"), t!("learn-real-systems-about"))}
                        {render_link("#/learn/sheet", t!("learn-cheat-sheet"), t!("learn-cheat-sheet-about"))}
                        <li class="online-only"><a href="reference/glossary/">{t!("learn-glossary")}</a><p>{t!("learn-glossary-about")}</p></li>
                        {render_link("#/logs", t!("learn-analyze-logs"), t!("learn-analyze-logs-about"))}
                    </ul>
                    <IncidentList/>
                </section>
                {languages::alternatives().into_iter().map(|language| view! {
                    <p><a lang=language.code href=format!("{}#/learn", language.folder)>{language.name}</a></p>
                }).collect_view()}
            </div>
        }
        .into_any()
    })
}

fn render_link(href: &'static str, name: &'static str, description: &str) -> AnyView {
    view! { <li><a href=href>{name}</a><p>{description.to_owned()}</p></li> }.into_any()
}
