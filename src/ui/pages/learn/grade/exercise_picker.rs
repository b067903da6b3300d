//! Lets the teacher pick a built-in exercise, or add a custom one from its link or file.

use super::select::{Choice, FileButton, Select};
use super::state::GradeState;
use crate::ui::browser::storage::{storage_key, tab_work};
use conclave_learn::gradebook::{Library, LibraryEntry, Origin};
use conclave_text::t;
use leptos::prelude::*;

/// The options for the exercise drop-down list, starting with `candidates`, the library indexes of the exercises that
/// match the answers. Exercises from students' links are offered only if they are candidates.
pub fn exercise_choices(library: &Library, candidates: &[usize]) -> Vec<Choice> {
    let choice = |group, index: usize| Choice { group, value: Some(index), label: library.entries()[index].title() };
    let others = || (0..library.entries().len()).filter(|index| !candidates.contains(index));
    let origin = |index: usize| &library.entries()[index].origin;
    let matching = candidates.iter().map(|&index| choice(t!("gradebook-group-matching"), index));
    let own = others().filter(|&index| *origin(index) == Origin::Teacher);
    let builtin = others().filter(|&index| matches!(origin(index), Origin::Builtin(_)));
    matching
        .chain(own.map(|index| choice(t!("gradebook-group-own"), index)))
        .chain(builtin.map(|index| choice(t!("gradebook-group-builtin"), index)))
        .collect()
}

/// States an exercise's goal and links to the exercise.
pub fn render_goal(entry: &LibraryEntry) -> AnyView {
    let (goal, href) = (t!("gradebook-goal", goal = entry.goal()), entry.fragment().to_owned());
    let is_trivial = !matches!(entry.origin, Origin::Builtin(_)) && entry.is_trivial();
    let warning = is_trivial.then(|| view! { <span class="grade-flag">{t!("gradebook-trivial-goal")}</span> });
    view! { <span>{goal}" "<a href=href target="_blank" rel="noopener">{t!("gradebook-open-exercise")}</a>{warning}</span> }
        .into_any()
}

/// A drop-down list in which the teacher can choose the exercise to grade before opening any answers.
#[component]
pub fn TeacherExercise(state: GradeState) -> impl IntoView {
    let choices = Signal::derive(move || {
        [vec![Choice::new(None, t!("gradebook-detect"))], exercise_choices(&state.setup().library(), &[])].concat()
    });
    let selected = Signal::derive(move || Some(state.setup().teacher_exercise()));
    let on_change = Callback::new(move |exercise| state.change(|setup| setup.choose_teacher_exercise(exercise)));
    let goal =
        move || state.setup().teacher_exercise().map(|index| render_goal(&state.setup().library().entries()[index]));
    view! {
        <div class="grade-row">
            <Select label=t!("gradebook-exercise") act="Exercise" choices selected on_change/>
            <p class="grade-hint">{goal}</p>
        </div>
    }
}

#[component]
pub fn OwnExercise(state: GradeState) -> impl IntoView {
    let text = tab_work::field(storage_key!("grading-exercise").into(), "");
    let has_text = !text.read_untracked().is_empty();
    let error = RwSignal::new(String::new());
    let status = RwSignal::new(String::new());
    let on_added = move |index: usize| {
        text.set(String::new());
        status.set(t!("gradebook-own-added", title = state.setup().library().entries()[index].title()));
    };
    let on_submit = move |event: web_sys::SubmitEvent| {
        event.prevent_default();
        status.set(String::new());
        error.set(String::new());
        match state.use_exercise(|library| library.add_text(&text.get_untracked())) {
            Ok(index) => on_added(index),
            Err(reason) => error.set(reason.to_string()),
        }
    };
    let on_pick = Callback::new(move |file| {
        status.set(String::new());
        error.set(String::new());
        state.open_exercise_file(file, move |added| match added {
            Ok(index) => on_added(index),
            Err(reason) => error.set(reason.to_string()),
        });
    });
    view! {
        <details class="grade-own" open=has_text>
            <summary data-act="OwnExercise">{t!("gradebook-own-exercise")}</summary>
            <form on:submit=on_submit>
                <label class="grade-field"><span>{t!("gradebook-own-label")}</span>
                    <textarea data-act="ExerciseText" rows="2" required spellcheck="false" prop:value=text on:input=move |event| text.set(event_target_value(&event))></textarea>
                </label>
                <div class="grade-actions">
                    <button type="submit" class="btn" data-act="AddExercise">{t!("gradebook-own-add")}</button>
                    <FileButton label=t!("gradebook-own-file") act="ExerciseFile" accept=".json,.yaml,.yml,.txt" on_pick/>
                    <span role="status">{status}</span>
                </div>
                <p class="grade-error" role="alert">{error}</p>
            </form>
        </details>
    }
}
