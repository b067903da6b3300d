//! The totals for each exercise, the table of results and the CSV download.

use super::page::ProgressBar;
use super::select::{Choice, Select};
use super::state::GradeState;
use crate::ui::browser::downloads::download;
use crate::ui::browser::history::app_base_url;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_learn::gradebook::{
    Counting, GradedAnswer, Library, Outcome, Sheet, Submissions, Summary, detailed_csv, flag_first_of_identical,
    list_students, summarize,
};
use conclave_text::t;
use leptos::prelude::*;
use std::sync::Arc;

/// Number of rows that are added to the table at a time. The download always has all of them.
const PAGE_ROWS: usize = 100;
/// Limit on the students that a row of the table names as having an identical answer. The download lists more.
const MAX_LISTED_STUDENTS: usize = 30;

type Filter = (&'static str, fn(&GradedAnswer) -> bool);

fn filters() -> [Filter; 3] {
    [
        (t!("gradebook-filter-all"), |_| true),
        (t!("gradebook-filter-unsolved"), |answer| answer.outcome != Outcome::Solved),
        (t!("gradebook-filter-flagged"), |answer| answer.identical.is_some() || !answer.notes.is_empty()),
    ]
}

#[component]
pub fn Results(state: GradeState) -> impl IntoView {
    let status = move || match state.results() {
        Some(answers) => t!("gradebook-done", count = answers.len()),
        None if state.grading().with(Option::is_some) => String::new(),
        None => t!("gradebook-waiting").into(),
    };
    let report = move || {
        let answers = state.results()?;
        let setup = untrack(|| state.setup());
        let (sheet, names) = setup.gradable()?;
        let submissions = Submissions::new(&sheet, &names);
        let order = match submissions.order_column() {
            Some(column) => t!("gradebook-order", column = sheet.describe_column(column)),
            None => t!("gradebook-row-order").into(),
        };
        let library = setup.library();
        let report = move || {
            let counting = if state.is_latest_only() { Counting::LatestOnly } else { Counting::All };
            let mut answers = submissions.collate(answers.to_vec(), counting);
            flag_first_of_identical(&mut answers);
            view! { <Report state answers=Arc::new(answers) sheet=Arc::clone(&sheet) library=Arc::clone(&library)/> }
                .into_any()
        };
        Some(view! {
            <label class="point">
                <input
                    type="checkbox"
                    data-act="Latest"
                    prop:checked=move || state.is_latest_only()
                    on:change=move |event| state.set_latest_only(event_target_checked(&event))
                />
                <span>{t!("gradebook-latest-only")}</span>
            </label>
            <p class="grade-hint" hidden=move || !state.is_latest_only()>{order}</p>
            {report}
        })
    };
    view! {
        <section class="grade-results">
            <h2>{t!("gradebook-results")}</h2>
            <p role="status" class:sr=move || state.results().is_some()>{status}</p>
            <ProgressBar progress=state.grading() label=|it| t!("gradebook-grading", done = it.done, total = it.total)/>
            {report}
        </section>
    }
}

#[component]
fn Report(
    state: GradeState,
    answers: Arc<Vec<GradedAnswer>>,
    sheet: Arc<Sheet>,
    library: Arc<Library>,
) -> impl IntoView {
    let summaries = summarize(&answers);
    let has_several = summaries.len() > 1;
    let totals = summaries.iter().map(|summary| render_summary(summary, &library)).collect_view();
    let (answers, library) = (StoredValue::new(answers), StoredValue::new(library));
    let (filter, limit) = (RwSignal::new(0), RwSignal::new(PAGE_ROWS));
    let matching = Memo::new(move |_| {
        let (answers, (_, test)) = (answers.get_value(), filters()[filter.get()]);
        (0..answers.len()).filter(|&index| test(&answers[index])).collect::<Vec<usize>>()
    });
    let shown = move || matching.get().into_iter().take(limit.get());
    let row = move |index: usize| render_row(&answers.get_value()[index], &library.get_value(), has_several);
    let remaining = move || matching.with(Vec::len).saturating_sub(limit.get());
    let choices = (0..).zip(filters()).map(|(index, (label, _))| Choice::new(Some(index), label)).collect();
    let on_change = Callback::new(move |index: Option<usize>| filter.set(index.unwrap_or(0)));
    let save = move |_| {
        let csv = detailed_csv(&answers.get_value(), &sheet, &library.get_value(), &app_base_url());
        if download("conclave-grades.csv", &csv, "text/csv").is_ok() {
            state.mark_exported();
        }
    };
    view! {
        <ul class="grade-totals">{totals}</ul>
        <div class="grade-tools">
            <Select label=t!("gradebook-filter") act="Filter" choices=Signal::stored(choices) selected=Signal::derive(move || Some(Some(filter.get()))) on_change/>
            <button type="button" class="btn primary" data-act="Download" on:click=save>{t!("gradebook-download")}</button>
        </div>
        <table class="grade-table">
            <thead><tr>
                <th scope="col">{t!("gradebook-heading-student")}</th>
                {has_several.then(|| view! { <th scope="col">{t!("gradebook-exercise")}</th> })}
                <th scope="col">{t!("gradebook-heading-result")}</th>
                <th scope="col">{t!("gradebook-heading-reason")}</th>
                <th scope="col"><span class="sr">{t!("gradebook-replay")}</span></th>
            </tr></thead>
            <tbody><For each=shown key=|&index| index children=row/></tbody>
        </table>
        <p class="grade-hint" hidden=move || !matching.with(Vec::is_empty)>{t!("gradebook-filter-empty")}</p>
        <button type="button" class="btn" data-act="ShowMore" hidden=move || remaining() == 0 on:click=move |_| *limit.write() += PAGE_ROWS>
            {move || t!("gradebook-show-more", count = remaining())}
        </button>
    }
}

fn title(exercise: Option<usize>, library: &Library) -> String {
    exercise.map_or_else(|| t!("gradebook-no-exercise").into(), |index| library.entries()[index].title())
}

fn render_summary(summary: &Summary, library: &Library) -> AnyView {
    let Summary { exercise, total, solved, not_solved, unreadable, missing, identical, mismatched } = *summary;
    let outcomes = [
        (not_solved, t!("gradebook-summary-not-solved", count = not_solved)),
        (unreadable, t!("gradebook-summary-unreadable", count = unreadable)),
        (missing, t!("gradebook-summary-missing", count = missing)),
    ];
    let flags = [
        (identical, t!("gradebook-summary-identical", count = identical)),
        (mismatched, t!("gradebook-summary-mismatched", count = mismatched)),
    ];
    let list = |counts: &[(usize, String)]| {
        let texts: Vec<&str> = counts.iter().filter(|(count, _)| *count > 0).map(|(_, text)| text.as_str()).collect();
        (!texts.is_empty()).then(|| texts.join(" · "))
    };
    let rest = list(&outcomes).map(|list| t!("gradebook-summary-rest", list));
    let flagged = list(&flags).map(|list| t!("gradebook-summary-flagged", list));
    view! {
        <li>
            <span>{title(exercise, library)}</span>
            <b>{t!("gradebook-summary-solved", solved, total)}</b>
            <span class="grade-bar"><span style:width=format!("{}%", 100 * solved / total.max(1))></span></span>
            {rest.map(|text| view! { <small>{text}</small> })}
            {flagged.map(|text| view! { <small class="grade-flagged">{text}</small> })}
        </li>
    }
    .into_any()
}

fn render_row(answer: &GradedAnswer, library: &Library, shows_exercise: bool) -> AnyView {
    let (glyph, result) = match answer.outcome {
        Outcome::Solved => (Glyph::Check, t!("gradebook-solved")),
        Outcome::NotSolved => (Glyph::Close, t!("gradebook-not-solved")),
        Outcome::Unreadable => (Glyph::Close, t!("gradebook-unreadable")),
        Outcome::Missing => (Glyph::DashedCircle, t!("gradebook-missing")),
    };
    let par = answer.exercise.and_then(|index| library.entries()[index].exercise.par);
    let reason = match (answer.outcome, answer.faults, par) {
        (Outcome::Solved, Some(count), Some(par)) => t!("gradebook-reached-with-par", count, par),
        (Outcome::Solved, Some(count), None) => t!("gradebook-reached", count),
        _ => answer.problem.clone(),
    };
    let same_as = answer.identical.iter().map(|group| {
        let names = list_students(group.others(), MAX_LISTED_STUDENTS);
        t!("gradebook-same-as", count = group.others().count(), names)
    });
    let flags = same_as.chain(answer.notes.iter().map(ToString::to_string));
    let flags = flags.map(|flag| view! { <span class="grade-flag">{flag}</span> }).collect_view();
    let name = answer.student.label();
    // A new tab keeps the results open.
    let replay = answer.replay.clone().map(|href| {
        view! { <a href=href target="_blank" rel="noopener" aria-label=t!("gradebook-replay-label", name)>{t!("gradebook-replay")}</a> }
    });
    let exercise = shows_exercise.then(|| title(answer.exercise, library));
    view! {
        <tr class:solved=answer.outcome == Outcome::Solved>
            <th scope="row">{name}</th>
            {exercise.map(|title| view! { <td class="grade-exercise">{title}</td> })}
            <td class="grade-outcome"><span><Icon glyph/>{result}</span></td>
            <td class="grade-reason">{reason}{flags}</td>
            <td class="grade-replay">{replay}</td>
        </tr>
    }
    .into_any()
}
