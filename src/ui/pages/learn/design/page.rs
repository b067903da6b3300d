//! Loads a design, and shows its walkthrough or its scorecard.

use super::scorecard::ScorecardView;
use super::walkthrough::Walkthrough;
use crate::ui::pages::learn::content_loader::{fetch, render_loaded};
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use crate::ui::pages::learn::route::LearnRoute;
use crate::ui::pages::learn::trainer::storage;
use conclave_learn::TrainerProgress;
use conclave_learn::design::{Design, DesignView};
use conclave_learn::mock_attempt::MockAttempt;
use conclave_render::picture::SystemView;
use conclave_text::t;
use leptos::prelude::*;

/// What all views of a design share.
#[derive(Clone, Copy)]
pub struct OpenDesign {
    pub design: StoredValue<Design>,
    pub player: LessonPlayer,
    pub drawing: RwSignal<SystemView>,
    pub route: RwSignal<LearnRoute>,
    pub view: Memo<DesignView>,
    /// The screen of the walkthrough that the scorecard leads back to.
    pub last_screen: StoredValue<DesignView>,
}

impl OpenDesign {
    /// A link to another view. Without `choices`, the scorecard opens with the saved ones.
    pub fn url(self, view: DesignView, choices: Vec<(String, String)>) -> String {
        self.route.read_untracked().design.leading_to(view, choices).url(&self.design.read_value().id)
    }

    pub fn walkthrough_url(self) -> String {
        self.url(self.last_screen.get_value(), Vec::new())
    }

    pub fn is_locked(self) -> bool {
        self.route.read_untracked().view.locked
    }

    /// The saved attempt. The caller reruns when any tab changes it.
    pub fn attempt(self) -> MockAttempt {
        storage::watch().mock_attempt(&self.design.read_value().id)
    }

    /// Changes the saved attempt. `edit` also receives the time in seconds.
    pub fn save(self, edit: &dyn Fn(&mut MockAttempt, &Design, &mut TrainerProgress, u64)) {
        storage::update(|progress, now| {
            let design = self.design.read_value();
            let mut attempt = progress.mock_attempt(&design.id);
            edit(&mut attempt, &design, progress, now);
            progress.record_mock_attempt(&design.id, attempt);
        });
    }
}

#[component]
pub fn DesignPage(
    id: String,
    player: LessonPlayer,
    drawing: RwSignal<SystemView>,
    route: RwSignal<LearnRoute>,
) -> impl IntoView {
    on_cleanup(move || drawing.set(SystemView::responsive()));
    let design = fetch(format!("designs/{id}.json"), Design::parse);
    render_loaded(design, move |design| {
        // A link to another page doesn't change the view before this one is removed.
        let page = route.read_untracked().page.clone();
        let view = Memo::new(move |previous: Option<&DesignView>| match previous {
            Some(previous) if route.read().page != page => previous.clone(),
            _ => route.read().design.view.clone(),
        });
        let last_screen = StoredValue::new(DesignView::Resume);
        let open = OpenDesign { design: StoredValue::new(design), player, drawing, route, view, last_screen };
        let scorecard = move || view! { <ScorecardView open/> };
        view! { <Show when=move || view.read().is_walkthrough() fallback=scorecard><Walkthrough open/></Show> }
            .into_any()
    })
}

#[component]
pub fn Simplifications(open: OpenDesign) -> impl IntoView {
    let items = open.design.read_value().simplified.iter().map(|text| view! { <li>{text.clone()}</li> }).collect_view();
    view! { <details class="design-limits"><summary>{t!("design-simplified")}</summary><ul class="bullets">{items}</ul></details> }
}
