//! The panel that explains a counterexample: what goes wrong, the state that shows it, and the steps that lead to it.

use super::dialog_state::{SearchDialogState, SearchResult};
use super::harm_view::HarmTable;
use super::saved_result::clear_result;
use crate::ui::browser::dom;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::open_panels::Tab;
use crate::ui::session::{Session, autosave};
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::playback::SeekTarget;
use conclave_engine::search::turning_point::{Likelihood, ROLLOUTS, turning_point};
use conclave_engine::sim::{Micros, SECOND};
use conclave_output::report::CounterexampleReport;
use conclave_render::model::fmt_num;
use conclave_text::headline::Severity;
use conclave_text::messages::search;
use conclave_text::{format_instant, t};
use leptos::html;
use leptos::prelude::*;
use std::fmt::Write;

/// Approximate wall-clock duration of a replay from the cause to the end.
const REPLAY_DURATION: Micros = 8 * SECOND;

#[component]
pub fn CounterexamplePanel(session: Session, dialog: SearchDialogState) -> impl IntoView {
    // Close the panel when a different scenario is opened.
    Effect::new(move |previous: Option<()>| {
        session.generation().track();
        let is_open = |result: &SearchResult| session.setup().with_untracked(|setup| result.is_run_of(&setup.scenario));
        if previous.is_some() && !untrack(|| dialog.result()).as_ref().is_none_or(is_open) {
            dialog.close_result();
        }
    });
    move || dialog.result().map(|result| view! { <CounterexampleView session dialog result/> })
}

/// Moves playback between the listed steps of a counterexample. The index one past the last of `report.steps` stands
/// for its conclusion.
#[derive(Clone, Copy)]
struct Walkthrough {
    session: Session,
    report: StoredValue<CounterexampleReport>,
    /// The step that the user last selected. It tells apart steps that happen at the same time.
    selected: RwSignal<Option<usize>>,
    is_replaying: StoredValue<bool>,
}

impl Walkthrough {
    fn new(session: Session, report: CounterexampleReport) -> Walkthrough {
        let end = report.end;
        let is_replaying = StoredValue::new(false);
        // Playback stops at the conclusion.
        Effect::new(move |previous: Option<Micros>| {
            let now = session.now().get();
            if previous.is_some_and(|previous| previous < end && end <= now) && session.playing().get_untracked() {
                is_replaying.set_value(false);
                session.pause();
                session.seek(end);
            }
            now
        });
        // The session pauses at any violation, but a replay continues to the damage that follows.
        let is_violated =
            Memo::new(move |_| session.headline().with(|headline| headline.severity == Severity::Violation));
        Effect::new(move |_| {
            if is_violated.get() && is_replaying.get_value() {
                is_replaying.set_value(false);
                let is_early = session.now().get_untracked() < end;
                if is_early { session.play() } else { session.seek(end) }
            }
        });
        Walkthrough { session, report: StoredValue::new(report), selected: RwSignal::new(None), is_replaying }
    }

    fn conclusion(self) -> usize {
        self.report.with_value(|report| report.steps.len())
    }

    /// The step at the playback position, or `None` before the first step.
    fn current(self) -> Option<usize> {
        let now = self.session.now().get();
        self.report.with_value(|report| {
            let time = |index: usize| report.steps.get(index).map_or(report.end, |step| step.at);
            let selected = self.selected.get().filter(|&index| time(index) == now);
            selected.or_else(|| (0..=report.steps.len()).rfind(|&index| time(index) <= now))
        })
    }

    /// Reopens the original run if the user has changed it, because the steps describe only that run.
    fn restore_run(self) {
        let session = self.session;
        if session.action_count() > 0 {
            let recording = self.report.with_value(|report| report.recording.clone());
            let _ = autosave::with_history_entry(session, || session.open_recording(recording, SeekTarget::START));
        }
    }

    fn go_to(self, index: usize) {
        self.restore_run();
        self.is_replaying.set_value(false);
        self.selected.set(Some(index));
        match self.report.with_value(|report| report.steps.get(index).map(|step| step.event).ok_or(report.end)) {
            Ok(event) => self.session.go_to_event(event),
            Err(end) => drop(self.session.seek_bounded(SeekTarget::At(end))),
        }
    }

    fn replay(self) {
        self.restore_run();
        self.selected.set(None);
        let (from, end) = self.report.with_value(|report| (report.cause_time(), report.end));
        self.session.seek_bounded(SeekTarget::At(from));
        self.session.set_nearest_speed(((end - from).max(1), REPLAY_DURATION));
        self.is_replaying.set_value(true);
        self.session.play();
    }
}

/// Scrolls the list of steps, and not the page, to the step that matches `selector` once it has been rendered.
fn reveal(selector: &'static str) {
    on_next_frame(move || {
        let (Some(list), Some(step)) = (dom::query(".tale .why-chain"), dom::query(selector)) else { return };
        let (outer, inner) = (list.get_bounding_client_rect(), step.get_bounding_client_rect());
        let offset = (inner.bottom() - outer.bottom()).max(0.0).min(inner.top() - outer.top());
        list.set_scroll_top(list.scroll_top() + offset as i32);
    });
}

#[component]
fn CounterexampleView(session: Session, dialog: SearchDialogState, result: SearchResult) -> impl IntoView {
    let SearchResult { report, likelihoods } = result;
    let walkthrough = Walkthrough::new(session, report.clone());
    let title: NodeRef<html::H2> = NodeRef::new();
    let panels = Overlays::from_context().panels;
    Effect::new(move |_| {
        let Some(title) = title.get() else { return };
        panels.open_tab(Tab::Result);
        // The panel is hidden until its tab has opened.
        on_next_frame(move || {
            let _ = title.focus();
            if dialog.take_auto_play() {
                walkthrough.replay();
            }
        });
    });
    let close = move |_| {
        clear_result();
        dialog.close_result();
    };
    let current = Memo::new(move |_| walkthrough.current());
    Effect::new(move |_| {
        current.track();
        reveal(".tale [aria-current]");
    });
    let is_at_end = move || current.get() == Some(walkthrough.conclusion());
    let on_next = move |_| walkthrough.go_to(current.get().filter(|_| !is_at_end()).map_or(0, |step| step + 1));
    let render_step = move |index: usize, at: Micros, text: &str, notes: Vec<String>| {
        let is_current = move || (current.get() == Some(index)).then_some("step");
        view! {
            <li class:tale-cause=!notes.is_empty() class:tale-end=index == walkthrough.conclusion()>
                <button class="why-step" aria-current=is_current on:click=move |_| walkthrough.go_to(index)>
                    <span class="ev-at">{t!("counterexample-step-time", ms = format_instant(at))}</span>
                    <span>{text.to_owned()}</span>
                </button>
                {notes.clone().into_iter().map(|note| view! { <p>{note}</p> }).collect_view()}
            </li>
        }
    };
    let steps = report.steps.iter().enumerate();
    let mut steps: Vec<_> =
        steps.map(|(index, step)| render_step(index, step.at, &step.text, report.rule_notes(step))).collect();
    steps.push(render_step(steps.len(), report.end, &report.conclusion(), Vec::new()));
    let words = session.words();
    let disabled_rule = |id| view! { <p>{t!("counterexample-disabled", rule = words.name("switch", id))}</p> };
    let footnote = match likelihoods.is_empty() {
        true => view! { <li class="tale-note">{t!("counterexample-builtin")}</li> }.into_any(),
        false => view! { <li class="tale-note"><TurningPoint likelihoods end=report.end/></li> }.into_any(),
    };
    view! {
        <section class="why-panel tale" role="dialog" aria-labelledby="tale-title">
            <div class="why-head">
                <h2 id="tale-title" node_ref=title tabindex="-1">{report.title.clone()}</h2>
                <button class="btn icon quiet" data-act="CloseTale" aria-label=t!("search-close-result") on:click=close><Icon glyph=Glyph::Close/></button>
            </div>
            <div class="tale-facts">
                {report.property.clone().map(|property| view! { <p class="tale-property">{t!("counterexample-property", property)}</p> })}
                {report.recording.disabled_rules().into_iter().map(disabled_rule).collect_view()}
            </div>
            <HarmTable session kind=report.view/>
            <ol class="why-chain" tabindex="0" aria-labelledby="tale-title">
                {steps}
                {report.verdict().map(|verdict| view! { <li class="tale-note">{verdict}</li> })}
                {footnote}
            </ol>
            <div class="tale-actions">
                <button class="btn" data-act="ReplayTale" on:click=move |_| walkthrough.replay()>{t!("search-replay")}</button>
                <button class="btn" data-act="NextOfTale" on:click=on_next>{move || if is_at_end() { t!("counterexample-first-step") } else { t!("search-next-step") }}</button>
                {report.comparison_url.clone().map(|url| view! { <a class="btn primary" data-act="CompareWithRule" href=url>{t!("counterexample-compare")}</a> })}
            </div>
        </section>
    }
}

/// Shows the last time at which the counterexample's outcome was still avoidable, with a chart of its likelihood up to
/// time `end`.
#[component]
fn TurningPoint(likelihoods: Vec<Likelihood>, end: Micros) -> impl IntoView {
    let turn = turning_point(&likelihoods);
    let text = search::avoidable_until(turn);
    view! {
        <p class="tale-turn">{text.clone()}</p>
        {turn.map(|turn| view! {
            <div class="tale-curve" role="img" aria-label=text inner_html=render_likelihood_chart(&likelihoods, turn, end)></div>
            <p>{t!("search-curve-legend")}</p>
        })}
    }
}

/// Draws an SVG step chart of how likely the counterexample's outcome is, from the start of the run to time `end`. A
/// vertical line marks the turning point `turn`, until which the outcome was avoidable. The curve reaches the top once
/// the outcome is unavoidable.
fn render_likelihood_chart(likelihoods: &[Likelihood], turn: Micros, end: Micros) -> String {
    const WIDTH: f64 = 256.0;
    const HEIGHT: f64 = 40.0;
    let x = |at: Micros| fmt_num(at as f64 / end.max(1) as f64 * WIDTH);
    let y = |hits: u32| fmt_num(HEIGHT - f64::from(hits) / f64::from(ROLLOUTS) * (HEIGHT - 4.0) - 2.0);
    let mut path = String::new();
    for (index, likelihood) in likelihoods.iter().enumerate() {
        let _ = match index {
            0 => write!(path, "M{} {}", x(likelihood.at), y(likelihood.hits)),
            _ => write!(path, "H{}V{}", x(likelihood.at), y(likelihood.hits)),
        };
    }
    let paths = format!("<path class='turn' d='M{} 0V{HEIGHT}'/><path d='{path}'/>", x(turn));
    format!("<svg viewBox='0 0 {WIDTH} {HEIGHT}' preserveAspectRatio='none' aria-hidden='true'>{paths}</svg>")
}
