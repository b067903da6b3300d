//! The practice page: generated prediction questions, filtered by algorithm and difficulty.

use super::content_loader::{fetch, render_loaded};
use super::double_click::is_second_click;
use super::entry_state;
use super::lesson::free_play;
use super::lesson::player::LessonPlayer;
use super::lesson::prediction::Prediction;
use super::trainer::storage;
use super::trainer::tabs::PracticeTabs;
use super::trainer::undo::UndoButton;
use conclave_engine::playback::SeekTarget;
use conclave_engine::playback::player::Moment;
use conclave_learn::TrainerProgress;
use conclave_learn::practice::{PracticeError, PracticeQuestion, Situation, parse_situations};
use conclave_learn::practice_round::{Round, Topic};
use conclave_state::progress_store::Deletion;
use conclave_text::{Words, t};
use leptos::prelude::*;

#[component]
pub fn PracticePage(player: LessonPlayer) -> impl IntoView {
    let situations = fetch("lessons/practice.json".into(), parse_situations);
    render_loaded(situations, move |situations| view! { <PracticeView situations player/> }.into_any())
}

#[component]
fn PracticeView(situations: Vec<Situation>, player: LessonPlayer) -> impl IntoView {
    let mut algorithms: Vec<String> = Vec::new();
    for situation in &situations {
        if !algorithms.contains(&situation.algorithm) {
            algorithms.push(situation.algorithm.clone());
        }
    }
    let progress = storage::load();
    let has_studied = situations.iter().flat_map(|situation| &situation.taught_in).any(|key| progress.is_finished(key));
    let studied_label = if has_studied { t!("learn-topic-studied") } else { t!("learn-topic-basics") };
    let situations = StoredValue::new(situations);
    let round = entry_state::remembered("practice".into(), || {
        Round::start(&situations.read_value(), &progress, seed_from_clock())
    });
    let deal = move |topic: Topic, level: u64| {
        round.update(|round| round.deal(&situations.read_value(), &storage::load(), topic, level));
    };
    let current = RwSignal::new(None);
    // The question opens its run in an effect, because navigating to a page resets the player.
    Effect::new(move |_| current.set(Some(round.read().question(&situations.read_value()))));
    let render = move |question: Result<PracticeQuestion, PracticeError>| match question {
        Ok(question) => {
            let key = format!("practice/{}", question.id);
            let on_answer = Callback::new(move |is_correct| storage::record_answer(&key, is_correct));
            view! { <PracticeQuiz question player on_answer/> }.into_any()
        }
        Err(error) => view! { <p role="alert">{error.to_string()}</p> }.into_any(),
    };
    let topic = Memo::new(move |_| round.read().topic.clone());
    let level = Memo::new(move |_| round.read().level);
    let levels = Memo::new(move |_| topic.read().levels(&situations.read_value(), &storage::watch()));
    let on_topic_change = move |event| deal(Topic(event_target_value(&event)), level.get_untracked());
    let on_level_change = move |event| deal(topic.get_untracked(), event_target_value(&event).parse().unwrap_or(0));
    let topic_option = move |id: String, label: String| {
        let option = Topic(id.clone());
        view! { <option value=id prop:selected=move || topic.get() == option>{label}</option> }
    };
    let algorithm_options = algorithms.iter().map(|id| topic_option(id.clone(), algorithm_name(id))).collect_view();
    let level_option = move |(label, value): (&'static str, u64)| {
        let is_empty = move || value > 0 && !levels.read().contains(&value);
        view! { <option value=value disabled=is_empty hidden=is_empty prop:selected=move || level.get() == value>{label}</option> }
    };
    let level_labels = [t!("learn-any"), t!("learn-easy"), t!("learn-medium"), t!("learn-hard")];
    let level_options = level_labels.into_iter().zip(0..).map(level_option).collect_view();
    let on_main_button = move |event| {
        if is_second_click(&event) {
            return;
        }
        if untrack(|| player.is_answer_pending()) {
            player.reveal_answer();
        } else {
            deal(topic.get_untracked(), level.get_untracked());
        }
    };
    let main_label =
        move || if player.is_answer_pending() { t!("learn-show-answer") } else { t!("learn-next-question") };
    let is_answered = move || player.is_answer_pending() || player.is_revealed();
    // An answer is saved at once, but the score must not give away the result before the run does.
    let score = Memo::new(move |shown: Option<&(u64, u64)>| {
        shown.copied().filter(|_| player.is_answer_pending()).unwrap_or_else(|| storage::watch().practice_score())
    });
    let score_text = move || match score.get() {
        (_, 0) => t!("learn-no-answers-yet").into(),
        (correct, total) => t!("learn-score", correct, total = total),
    };
    let reset_score = |_| storage::delete(&Deletion::PracticeScore, TrainerProgress::reset_practice_score);
    view! {
        <article class="learn-column">
            <p class="crumb"><a href="#/learn">{t!("learn-title")}</a></p>
            <h1>{t!("learn-practice")}</h1>
            <PracticeTabs is_review=false/>
            <div class="deal-bar">
                <label class="field"><span class="field-name">{t!("learn-topic")}</span>
                    <select class="pick" data-act="Family" on:change=on_topic_change>
                        {topic_option(Topic::STUDIED.into(), studied_label.into())}
                        {topic_option(String::new(), t!("learn-any").into())}
                        {algorithm_options}
                    </select>
                </label>
                <label class="field"><span class="field-name">{t!("learn-difficulty")}</span>
                    <select class="pick" data-act="Level" on:change=on_level_change>
                        {level_options}
                    </select>
                </label>
                <button class="linkish" hidden=move || score.get().1 == 0 on:click=reset_score>{t!("learn-reset-score")}</button>
                <UndoButton deletion=Deletion::PracticeScore/>
            </div>
            {move || current.get().map(render)}
        </article>
        <nav class="pager" aria-label=t!("learn-practice")>
            <span class="pager-count" role="status">{score_text}</span>
            <button class="btn" class:primary=is_answered data-act="Deal" on:click=on_main_button>{main_label}</button>
        </nav>
    }
}

/// Puts a practice question's run on the stage, and asks the question.
#[component]
pub fn PracticeQuiz(question: PracticeQuestion, player: LessonPlayer, on_answer: Callback<bool>) -> impl IntoView {
    let at = SeekTarget::Moment(Moment { at: question.moment.at, steps: question.done });
    player.open_paused(question.recording.clone(), at);
    let algorithm = algorithm_name(question.recording.scenario.algorithm.id());
    let id = format!("{} {}", question.id, question.recording.scenario.seed);
    let quiz = view! {
        <p class="caption" hidden=move || player.answer().is_some()><b>{algorithm}":"</b>" "{question.intro.clone()}</p>
        <Prediction player id question=question.with_node_facts() on_answer/>
    };
    // `Prediction` restores the answer first, because that moves the run.
    Effect::new(move |_| untrack(|| free_play::restore(player)));
    free_play::keep(player);
    quiz
}

fn algorithm_name(id: &str) -> String {
    Words::for_algorithm(id).algorithm_name(id)
}

/// Returns a seed that differs on each visit. It only selects a run and never affects a run's outcome.
pub fn seed_from_clock() -> u64 {
    let now = js_sys::Date::now();
    if now.is_finite() && now > 0.0 { now as u64 } else { 1 }
}
