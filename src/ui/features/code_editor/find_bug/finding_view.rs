//! Explains a finding, plays its run on the stage and lists the faults and votes that lead to it.

use super::{Finder, RerunNote};
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_custom::bug_search::BugKind;
use conclave_custom::course::Finding;
use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{Event, EventKind, Micros, SECOND, Simulation};
use conclave_output::report::replay_events;
use conclave_text::{EventLine, Topic, Words, describe_event, format_instant, format_number, message_kind, t};
use leptos::prelude::*;

/// Approximate wall-clock duration of a replay from the start to the outcome.
const REPLAY_DURATION: Micros = 8 * SECOND;
/// A shorter run is replayed at the same speed, because the next run inherits it.
const MIN_REPLAYED_TIME: Micros = SECOND / 6;
/// Limit on the listed votes and role changes.
const MAX_DETAILS: usize = 80;

/// Shows a finding's run on the stage.
#[derive(Clone, Copy)]
struct Playback {
    session: Session,
    recording: StoredValue<Recording>,
    end: Micros,
    is_replaying: StoredValue<bool>,
}

impl Playback {
    fn new(session: Session, recording: Recording, end: Micros) -> Playback {
        let playback =
            Playback { session, recording: StoredValue::new(recording), end, is_replaying: StoredValue::new(false) };
        Effect::new(move |_| {
            if session.now().get() >= end && playback.is_replaying.get_value() && playback.is_open() {
                playback.go_to_outcome();
            }
        });
        playback
    }

    fn is_open(self) -> bool {
        let is_unchanged = |open: &Recording, _| self.recording.with_value(|recording| open == recording);
        self.session.with_recording(is_unchanged)
    }

    /// Reopens the run if the user has changed or replaced it.
    fn open(self) {
        self.is_replaying.set_value(false);
        if !self.is_open() {
            let _ = self.session.open_recording(self.recording.get_value(), SeekTarget::START);
        }
    }

    fn go_to(self, step: &EventLine) {
        self.open();
        self.session.go_to_event(step.event);
    }

    fn go_to_outcome(self) {
        self.open();
        self.session.seek_bounded(SeekTarget::At(self.end));
    }

    fn replay(self) {
        self.open();
        self.session.seek_bounded(SeekTarget::START);
        if self.end > 0 {
            self.session.set_nearest_speed((self.end.max(MIN_REPLAYED_TIME), REPLAY_DURATION));
            self.is_replaying.set_value(true);
            self.session.play();
        }
    }
}

#[component]
pub fn FindingView(finder: Finder, finding: Finding) -> impl IntoView {
    let (workspace, title) = (finder.workspace(), finding.title());
    let Finding { kind, description, scenario, at, line } = finding;
    let progress = untrack(|| finder.progress());
    let is_new_bug = kind.is_some() && progress.runs > 0 && progress.still_fails != Some(true);
    let found_in = is_new_bug.then(|| t!("find-found-in", runs = format_number(progress.runs)));
    let setup = t!("find-setup", nodes = scenario.nodes, faults = scenario.script.len());
    let code = scenario.algorithm.code();
    let is_outdated = Memo::new(move |_| workspace.text().with(|text| Some(text.as_str()) != code));
    let recording = Recording::new(scenario);
    let (steps, omitted) = list_steps(&recording, at);
    let playback = Playback::new(workspace.session(), recording, at);
    Effect::new(move |_| {
        untrack(|| {
            if prefers_reduced_motion() {
                playback.go_to_outcome()
            } else {
                playback.replay()
            }
            workspace.show_lines(line.into_iter().collect());
        });
    });
    // The search waits much longer for a leader than the replay shows.
    let outcome = if kind == Some(BugKind::NoLeader) || kind.is_none() { t!("find-replay-end") } else { title };
    let render_step = move |step: EventLine| {
        let (is_fault, at, text) = (step.topic == Topic::Actions, step.at, step.text.clone());
        view! {
            <li class:find-fault=is_fault>
                <button on:click=move |_| playback.go_to(&step)>{render_time(at)}<span>{text}</span></button>
            </li>
        }
    };
    view! {
        <section class="find-result" data-result=kind.map_or("unmet", |kind| kind.id()) aria-labelledby="find-title">
            <div class="find-head">
                <h2 id="find-title">{title}</h2>
                <button class="btn" data-act="ReplayBug" disabled=is_outdated on:click=move |_| playback.replay()>{t!("find-replay")}</button>
                <button class="btn icon quiet" data-act="CloseBug" aria-label=t!("find-close")
                    on:click=move |_| finder.close_result()><Icon glyph=Glyph::Close/></button>
            </div>
            <RerunNote finder/>
            <p>{description}</p>
            <p class="find-note">
                {move || match (is_outdated.get(), &found_in) {
                    (true, _) => t!("find-outdated").into(),
                    (false, Some(found_in)) => format!("{found_in} {setup}"),
                    (false, None) => setup.clone(),
                }}
            </p>
            <ol class="find-steps" hidden=is_outdated>
                {steps.into_iter().map(render_step).collect_view()}
                {(omitted > 0).then(|| view! { <li class="find-note">{t!("find-omitted", count = omitted)}</li> })}
                <li class="find-outcome">
                    <button data-act="BugOutcome" on:click=move |_| playback.go_to_outcome()>{render_time(at)}<span>{outcome}</span></button>
                </li>
            </ol>
        </section>
    }
}

fn render_time(at: Micros) -> impl IntoView {
    view! { <span class="find-time">{t!("counterexample-step-time", ms = format_instant(at))}</span> }
}

/// The faults, granted votes and role changes up to `end`, and the number left out because of `MAX_DETAILS`.
fn list_steps(recording: &Recording, end: Micros) -> (Vec<EventLine>, usize) {
    let (words, mut steps) = (Words::for_algorithm(recording.scenario.algorithm.id()), Vec::new());
    let mut omitted = 0;
    let _ = replay_events(recording, Moment { at: end, steps: u64::MAX }, &mut |event, sim| {
        let is_fault = matches!(event.kind, EventKind::Action { .. });
        let is_detail = event.at > 0 && matches!(event.kind, EventKind::RoleChanged(_)) || grants_vote(sim, event);
        if is_fault || is_detail && steps.len() < MAX_DETAILS {
            steps.push(describe_event(&words, sim, event));
        } else if is_detail {
            omitted += 1;
        }
        true
    });
    (steps, omitted)
}

fn grants_vote(sim: &dyn Simulation, event: &Event) -> bool {
    let EventKind::Sent { message, .. } = event.kind else { return false };
    message_kind(sim, message.kind).is_some_and(|kind| {
        let is_refusal = kind.fields.iter().zip(message.values).any(|(&field, value)| field == "granted" && value == 0);
        kind.has_purpose(Purpose::Vote) && !is_refusal
    })
}
