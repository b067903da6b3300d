//! The Learn index page: all lessons, and links to the other sections.

use super::content_loader::{fetch, render_loaded};
use super::incidents::IncidentList;
use super::thumbnail::LessonThumbnail;
use crate::ui::loading::languages;
use conclave_learn::lesson::{LessonSummary, parse_index};
use conclave_text::messages::learn;
use conclave_text::{Words, t};
use leptos::prelude::*;

fn columns() -> [(&'static str, &'static str); 3] {
    [
        ("start", t!("learn-group-start")),
        ("five", t!("learn-group-algorithms")),
        ("breaking", t!("learn-group-failures")),
    ]
}

fn sections() -> [(&'static str, &'static str, &'static str); 8] {
    [
        ("#/learn/exercises", t!("exercise-list-title"), t!("exercise-list-about")),
        ("#/learn/scenes", t!("scenes-title"), t!("scenes-about")),
        ("#/learn/practice", t!("learn-practice"), t!("learn-practice-about")),
        ("#/learn/interview", t!("learn-interview-prep"), t!("learn-interview-prep-about")),
        ("#/learn/trainer", t!("trainer-title"), t!("trainer-about")),
        ("#/learn/wild", t!("learn-real-systems"), t!("learn-real-systems-about")),
        ("#/logs", t!("learn-analyze-logs"), t!("learn-analyze-logs-about")),
        ("#/learn/sheet", t!("learn-cheat-sheet"), t!("learn-cheat-sheet-about")),
    ]
}

#[component]
pub fn IndexPage() -> impl IntoView {
    let cards = fetch("lessons/index.json".into(), parse_index);
    render_loaded(cards, |cards| {
        let render_column = |(id, name): (&'static str, &'static str)| {
            let in_column = cards.iter().filter(|card| card.column == id);
            view! {
                <section class="lesson-column">
                    <h2>{name}</h2>
                    <ul>{in_column.map(|card| view! { <li><LessonCard card=card.clone() all=cards.clone()/></li> }).collect_view()}</ul>
                </section>
            }
        };
        view! {
            <div class="learn-wide">
                <h1>{t!("learn-title")}</h1>
                <p class="lead">{t!("learn-intro")}</p>
                <ul class="ways-in">
                    {sections().into_iter().map(|(href, name, description)| view! {
                        <li><a href=href class="way-in"><b>{name}</b><span>{description}</span></a></li>
                    }).collect_view()}
                </ul>
                <IncidentList/>
                <div class="lesson-columns">{columns().into_iter().map(render_column).collect_view()}</div>
                {languages::alternatives().into_iter().map(|language| view! {
                    <p><a lang=language.code href=format!("{}#/learn", language.folder)>{language.name}</a></p>
                }).collect_view()}
            </div>
        }
        .into_any()
    })
}

#[component]
fn LessonCard(card: LessonSummary, all: Vec<LessonSummary>) -> impl IntoView {
    let title_of = |id: &String| Some(all.iter().find(|card| card.id == *id)?.title.clone());
    let prerequisites: Vec<String> = card.prerequisites.iter().filter_map(title_of).collect();
    let prerequisites = (!prerequisites.is_empty()).then(|| learn::prerequisites(&prerequisites));
    let algorithm = Words::for_algorithm(&card.algorithm).algorithm_name(&card.algorithm);
    view! {
        <a class="lesson-card" href=format!("#/learn/{}/1", card.id)>
            <b>{card.title.clone()}</b>
            <LessonThumbnail thumbnail=card.thumbnail/>
            <span>{card.about.clone()}</span>
            <small>{t!("learn-algorithm-and-minutes", algorithm, minutes = card.minutes)}{prerequisites.map(|prerequisites| view! { <br/>{prerequisites} })}</small>
        </a>
    }
}
