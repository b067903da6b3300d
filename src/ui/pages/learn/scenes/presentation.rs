//! Presents scenes one at a time in the simulation pane.

use super::presenter::PresenterButton;
use crate::ui::browser::preferences::Preferences;
use crate::ui::features::saved_scenes;
use crate::ui::pages::learn::content_loader::{load_local, render_loaded};
use crate::ui::pages::learn::lesson::free_play;
use crate::ui::pages::learn::lesson::page::sync_step_with_url;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::pages::learn::lesson::step_navigation::{FreePlayButton, Pager, StepDots};
use crate::ui::pages::learn::lesson::step_text::{LessonHeading, StepText};
use crate::ui::pages::learn::route::LearnRoute;
use conclave_formats::document::{DocumentError, first_message};
use conclave_formats::url::LearnPage;
use conclave_learn::scene_import::{ImportError, parse_url_payload};
use conclave_learn::scenes::{Scenes, parse_scenes};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn PresentationPage(payload: Option<String>, player: LessonPlayer, route: RwSignal<LearnRoute>) -> impl IntoView {
    let page = LearnPage::Scenes(payload.clone());
    let is_shared = payload.is_some();
    render_loaded(load_local(move || load_scenes(payload)), move |scenes| {
        view! { <PresentationView scenes is_shared player route page=page.clone()/> }.into_any()
    })
}

#[derive(Debug, thiserror::Error)]
pub enum ScenesError {
    #[error(transparent)]
    Payload(#[from] ImportError),
    #[error("{}", first_message(.0))]
    Stored(Vec<DocumentError>),
    #[error("{}", t!("scenes-empty"))]
    Empty,
}

/// Loads the scenes from a URL payload, or from local storage if there is none. An empty list is an error.
pub fn load_scenes(payload: Option<String>) -> Result<Scenes, ScenesError> {
    let scenes = match (payload, saved_scenes::load()) {
        (Some(encoded), _) => parse_url_payload(&encoded)?,
        (None, Some(text)) => parse_scenes(&text).map_err(ScenesError::Stored)?,
        (None, None) => Scenes::default(),
    };
    if scenes.scenes.is_empty() { Err(ScenesError::Empty) } else { Ok(scenes) }
}

#[component]
fn PresentationView(
    scenes: Scenes,
    is_shared: bool,
    player: LessonPlayer,
    route: RwSignal<LearnRoute>,
    page: LearnPage,
) -> impl IntoView {
    let locked = route.with_untracked(|route| route.view.locked);
    let title = if scenes.title.is_empty() { t!("scenes-untitled").to_owned() } else { scenes.title.clone() };
    let start_step = route.with_untracked(|route| route.step - 1);
    let shared = scenes.clone();
    let error = player.start_scenes(scenes, start_step).err().map(|error| error.to_string());
    if start_step == 0 && Preferences::from_context().presentation.get_untracked() {
        player.play_into_scene();
    }
    untrack(|| free_play::restore(player));
    free_play::keep(player);
    sync_step_with_url(player, route, page);
    let question = move || {
        player.track_steps();
        player.scene(player.step()).map(|scene| scene.question).unwrap_or_default()
    };
    let on_save = move |_| match saved_scenes::append(&shared) {
        Ok(_) => drop(window().location().set_hash("/learn/scenes")),
        Err(error) => player.session().show_notice(error.to_string()),
    };
    let list_button = match is_shared {
        true => {
            view! { <button class="btn quiet" data-act="Keep" on:click=on_save>{t!("scenes-keep")}</button> }.into_any()
        }
        false => view! { <a class="btn quiet" data-act="List" href="#/learn/scenes">{t!("scenes-all")}</a> }.into_any(),
    };
    let exit = (t!("scenes-finish"), if is_shared { "#/learn" } else { "#/learn/scenes" }.to_owned());
    view! {
        <article class="learn-column lesson">
            <LessonHeading player title/>
            <StepDots player/>
            <StepText player/>
            {error.map(|error| view! { <p role="alert">{t!("learn-lesson-failed")}{error}"."</p> })}
            <p class="scene-question" class:upcoming=move || player.is_approaching()>{question}</p>
            <p class="go"><FreePlayButton player locked/><PresenterButton player locked/>{list_button}</p>
        </article>
        <Pager player exit/>
    }
}
