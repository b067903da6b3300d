//! Shows which sheet, columns and exercises are used, asks about those that are ambiguous, and lets the teacher change
//! them.

use super::exercise_picker::{OwnExercise, exercise_choices, render_goal};
use super::select::{Choice, Select};
use super::state::GradeState;
use conclave_learn::gradebook::{Assignment, Basis, Library, NameColumns, Origin, Target, sheets_with_answers};
use conclave_state::grading::GradingSetup;
use conclave_text::t;
use leptos::prelude::*;

/// The maximum number of matching exercises to name when asking the teacher which one a column answers. The drop-down
/// list offers all of them.
const MAX_NAMED_CANDIDATES: usize = 6;

#[component]
pub fn ColumnSettings(state: GradeState) -> impl IntoView {
    let has_sheet = Memo::new(move |_| state.setup().sheet().is_some());
    let has_several_sheets = Memo::new(move |_| state.setup().source().is_some_and(|source| source.sheets.len() > 1));
    let count = Memo::new(move |_| state.setup().assignments().len());
    let add_column = move |_| state.change(GradingSetup::add_assignment);
    view! {
        <section class="grade-card" aria-label=t!("gradebook-columns")>
            <div class="grade-row">
                {move || has_several_sheets.get().then(|| view! { <SheetSelect state/> })}
                {move || has_sheet.get().then(|| view! { <NameSelects state/><HeaderSelect state/> })}
                <p class="grade-ask" role="status">{move || sheet_question(state)}</p>
            </div>
            <div class="held" hidden=move || !has_sheet.get()>
                <For each=move || 0..count.get() key=|&index| index children=move |index| view! { <AssignmentRow state index/> }/>
                <div class="grade-more">
                    <OwnExercise state/>
                    <button type="button" class="btn quiet" data-act="AddColumn" on:click=add_column>{t!("gradebook-add-column")}</button>
                </div>
            </div>
        </section>
    }
}

/// The question about the sheet as a whole that the teacher has to answer next, if any.
fn sheet_question(state: GradeState) -> Option<String> {
    let Some(sheet) = state.setup().sheet() else {
        let source = state.setup().source()?;
        let names = sheets_with_answers(&source.sheets).into_iter().map(|index| quoted(&source.sheets[index].name));
        return Some(t!("gradebook-ask-sheet", sheets = names.collect::<Vec<_>>().join(", ")));
    };
    match state.setup().names() {
        _ if !sheet.has_runs() => Some(t!("gradebook-no-runs").into()),
        NameColumns::Ambiguous(columns) => {
            let columns: Vec<String> = columns.into_iter().map(|column| sheet.describe_column(column)).collect();
            Some(t!("gradebook-ask-names", columns = columns.join(", ")))
        }
        NameColumns::Chosen(_) => state.setup().assignments().is_empty().then(|| t!("gradebook-ask-column").into()),
    }
}

fn quoted(title: &str) -> String {
    t!("gradebook-quoted", title)
}

fn column_choices(state: GradeState) -> Vec<Choice> {
    let Some(sheet) = state.setup().sheet() else { return Vec::new() };
    sheet.columns().into_iter().map(|column| Choice::new(Some(column), sheet.describe_column(column))).collect()
}

fn with_none(choices: Vec<Choice>) -> Vec<Choice> {
    [vec![Choice::new(None, t!("gradebook-none"))], choices].concat()
}

#[component]
fn SheetSelect(state: GradeState) -> impl IntoView {
    let choices = Signal::derive(move || {
        let Some(source) = state.setup().source() else { return Vec::new() };
        source.sheets.iter().enumerate().map(|(index, sheet)| Choice::new(Some(index), sheet.name.clone())).collect()
    });
    let selected = Signal::derive(move || state.setup().sheet_index().map(Some));
    let on_change =
        Callback::new(move |index: Option<usize>| state.change(|setup| setup.choose_sheet(index.unwrap_or(0))));
    view! { <Select label=t!("gradebook-sheet") act="Sheet" choices selected on_change/> }
}

#[component]
fn HeaderSelect(state: GradeState) -> impl IntoView {
    /// The value of the choice that names a skipped title. Choosing "None" instead grades the title's rows too.
    const TITLE: usize = 0;
    let choices = Signal::derive(move || {
        let Some(sheet) = state.setup().sheet() else { return Vec::new() };
        let row_choice =
            |(number, preview): (usize, String)| Choice::new(Some(number), t!("gradebook-row-option", number, preview));
        let mut choices = with_none(sheet.leading_rows().into_iter().map(row_choice).collect());
        let titles: Vec<String> = sheet.title_rows().iter().map(|(_, text)| quoted(text)).collect();
        if !titles.is_empty() {
            choices.insert(0, Choice::new(Some(TITLE), t!("gradebook-title-only", title = titles.join(", "))));
        }
        choices
    });
    let selected = Signal::derive(move || {
        let sheet = state.setup().sheet()?;
        Some(if sheet.title_rows().is_empty() { sheet.header_row() } else { Some(TITLE) })
    });
    let on_change = Callback::new(move |number| state.change(|setup| setup.choose_header_row(number)));
    view! { <Select label=t!("gradebook-header-row") act="HeaderRow" choices selected on_change/> }
}

#[component]
fn NameSelects(state: GradeState) -> impl IntoView {
    let choices = Signal::derive(move || with_none(column_choices(state)));
    let chosen = move || state.setup().name_columns();
    let change =
        move |position| Callback::new(move |column| state.change(|setup| setup.choose_name_column(position, column)));
    let first = Signal::derive(move || chosen().map(|columns| columns.first().copied()));
    let second = Signal::derive(move || Some(chosen().and_then(|columns| columns.get(1).copied())));
    view! {
        <Select label=t!("gradebook-names") act="NameColumn" choices selected=first on_change=change(0)/>
        <Select label=t!("gradebook-names-second") act="SecondNameColumn" choices selected=second on_change=change(1)/>
    }
}

#[component]
fn AssignmentRow(state: GradeState, index: usize) -> impl IntoView {
    let assignment = Memo::new(move |_| state.setup().assignments().get(index).cloned());
    let columns = Signal::derive(move || column_choices(state));
    let column = Signal::derive(move || assignment.get().map(|it| Some(it.column)));
    let change_column = Callback::new(move |column: Option<usize>| {
        if let Some(column) = column {
            state.change(|setup| setup.choose_answer_column(index, column));
        }
    });
    let exercises = Signal::derive(move || {
        let candidates = assignment.get().map(|it| it.candidates).unwrap_or_default();
        [exercise_choices(&state.setup().library(), &candidates), vec![Choice::new(None, t!("gradebook-per-link"))]]
            .concat()
    });
    let exercise = Signal::derive(move || match assignment.get()?.target? {
        Target::Exercise(exercise) => Some(Some(exercise)),
        Target::PerLink => Some(None),
    });
    let change_exercise = Callback::new(move |exercise: Option<usize>| {
        state.change(|setup| setup.choose_target(index, exercise.map_or(Target::PerLink, Target::Exercise)));
    });
    let remove_label = move || {
        let column = state.setup().sheet()?.describe_column(assignment.get()?.column);
        Some(t!("gradebook-remove-column-label", column))
    };
    let remove = move |_| state.change(|setup| setup.remove_assignment(index));
    view! {
        <div class="grade-row grade-assignment">
            <Select label=t!("gradebook-answers") act="AnswerColumn" choices=columns selected=column on_change=change_column/>
            <Select label=t!("gradebook-exercise") act="ColumnExercise" choices=exercises selected=exercise on_change=change_exercise/>
            <button type="button" class="btn quiet" data-act="RemoveColumn" aria-label=remove_label on:click=remove>{t!("gradebook-remove-column")}</button>
            {move || assignment.get().map(|assignment| explain(&assignment, &state.setup().library()))}
        </div>
    }
}

/// Says why a column has its exercise, or asks the teacher to choose one.
fn explain(assignment: &Assignment, library: &Library) -> AnyView {
    let entry = match assignment.target {
        Some(Target::Exercise(index)) => &library.entries()[index],
        Some(Target::PerLink) => return ().into_any(),
        None => return view! { <p class="grade-ask" role="status">{question(assignment, library)}</p> }.into_any(),
    };
    let is_unverified = entry.origin == Origin::Sheet && assignment.basis != Basis::Header;
    let reason = match assignment.basis {
        _ if is_unverified => t!("gradebook-basis-students"),
        Basis::Header => t!("gradebook-basis-header"),
        Basis::Links => t!("gradebook-basis-links"),
        Basis::Runs => t!("gradebook-basis-runs"),
        Basis::Teacher | Basis::Contested => "",
    };
    let class = if is_unverified || assignment.basis == Basis::Runs { "grade-ask" } else { "grade-hint" };
    view! { <p class=class>{reason}" "{render_goal(entry)}</p> }.into_any()
}

fn question(assignment: &Assignment, library: &Library) -> String {
    let candidates = assignment.candidates.iter().take(MAX_NAMED_CANDIDATES);
    let titles: Vec<String> = candidates.map(|&index| quoted(&library.entries()[index].title())).collect();
    match (assignment.basis, titles.first()) {
        (_, None) => t!("gradebook-ask-unknown").into(),
        (Basis::Links, _) => t!("gradebook-ask-mixed").into(),
        (Basis::Contested, Some(exercise)) => t!("gradebook-ask-contested", exercise),
        _ => t!("gradebook-ask-among", exercises = titles.join(", ")),
    }
}
