//! The hint below the headline. It says what the app is, and then what to try next.

use super::candidate_picker::load_candidate_picker;
use super::caption::load_caption;
use super::next_step::NextStep;
use super::outcome_picker::load_outcome_picker;
use super::step_text::{click_verb, step_text};
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::session::Session;
use crate::ui::session::suggestion::{next_suggestion, set_guiding};
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_formats::Setup;
use conclave_learn::suggestion::Suggestion;
use conclave_text::t;
use leptos::prelude::*;

/// `introduces` opens with an introduction, which stays until the user acts.
#[component]
pub fn Hint(
    session: Session,
    introduces: bool,
    /// Set while the hint shows the button for the fencing replay.
    has_replay: WriteSignal<bool>,
    /// Switched by the Show answers button, in a run that asks who can be elected.
    shows_answers: RwSignal<bool>,
    is_phone: Memo<bool>,
) -> impl IntoView {
    let is_dismissed = RwSignal::new(false);
    Effect::new(move |_| set_guiding(session, !is_dismissed.get() && !session.has_code()));
    on_cleanup(move || set_guiding(session, false));
    let is_untouched = move || session.undoable_action().with(Option::is_none);
    let is_introduction = Memo::new(move |_| introduces && session.generation().get() == 0 && is_untouched());
    let description = move || session.setup().with(|setup| setup.scenario.description.clone());
    let has_captions = Memo::new(move |_| session.setup().with(|setup| !setup.scenario.captions.is_empty()));
    let picks_candidate = Memo::new(move |_| session.setup().with(Setup::asks_who_can_win));
    let has_outcomes = Memo::new(move |_| session.setup().with(Setup::figure_8_fork).is_some());
    // A user who has disabled a rule is following another plan.
    let is_off = Memo::new(move |_| is_dismissed.get() || !session.disabled_rules_suffix().is_empty());
    let is_held = Memo::new(move |_| session.hold().get().is_some() && !session.playing().get());
    let suggestion = Memo::new(move |_| {
        let next = next_suggestion(session);
        let is_described = is_untouched() && !description().is_empty() || has_captions.get() || picks_candidate.get();
        // Damage comes first, even in a scenario that has its own text. At other key moments, the headline is enough.
        (!is_off.get() && !session.has_code() && (next == Suggestion::EnableFencing || !is_described && !is_held.get()))
            .then_some(next)
    });
    let has_seen_fencing = Memo::new(move |_| {
        let stats = session.with_sim_tracked(|sim| sim.store().stats);
        suggestion.get().is_some() && stats.rejected > 0 && stats.corrupted == 0
    });
    let text = move || {
        session.panel_tick().track();
        match suggestion.get() {
            Some(_) if has_seen_fencing.get() => t!("hint-finished").into(),
            Some(suggestion) => step_text(session, suggestion, is_untouched(), is_phone.get()),
            None if is_held.get() => String::new(),
            None => session.with_names(description()),
        }
    };
    let content = move || {
        if has_captions.get() {
            view! { <Lazy load=move || load_caption(session)/> }.into_any()
        } else if picks_candidate.get() {
            view! { <Lazy load=move || load_candidate_picker(session, shows_answers)/> }.into_any()
        } else if is_introduction.get() {
            let text = t!("hint-introduction", click = click_verb());
            view! { <p class="hint-introduction"><b>{t!("hint-introduction-title")}</b>" "{text}</p> }.into_any()
        } else {
            view! { <p class="hint-text">{text}</p> }.into_any()
        }
    };
    let link = move || {
        let (url, text, class) = match is_introduction.get() {
            true => ("guide/", t!("hint-guide"), "online-only"),
            false => has_seen_fencing.get().then(|| ("#/learn", t!("hint-course"), ""))?,
        };
        Some(view! { <a class=class href=url>{text}</a> })
    };
    let has_own_text = move || has_captions.get() || suggestion.with(Option::is_none) && !description().is_empty();
    // Custom code gets no tour, but keeps its scenario's description.
    let is_empty = move || is_off.get() || session.has_code() && description().is_empty();
    let is_hidden = move || is_empty() && !has_captions.get() && !picks_candidate.get() && !is_held.get();
    let can_dismiss = move || !(has_captions.get() || picks_candidate.get() || is_introduction.get() || is_held.get());
    view! {
        <div class="hint-card" tabindex="-1" class:described=has_own_text hidden=is_hidden>
            {content}
            <NextStep session suggestion is_held is_finished=has_seen_fencing is_introduction has_replay/>
            {move || has_outcomes.get().then(|| view! { <Lazy load=move || load_outcome_picker(session)/> })}
            {link}
            <button
                class="btn icon quiet"
                hidden=move || !can_dismiss()
                aria-label=t!("hint-hide")
                title=t!("hint-hide")
                on:click=move |_| is_dismissed.set(true)
            >
                <Icon glyph=Glyph::Close/>
            </button>
        </div>
    }
}
