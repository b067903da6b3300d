//! The hint's button, which takes the suggested step or continues the run.

use super::focus::{focus_next_step, is_following_tour};
use crate::ui::browser::listeners::observe_size;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::features::cluster_setup::picker_menus::add_tiebreaker;
use crate::ui::features::faults::node_actions::{ButtonAction, action_for};
use crate::ui::features::faults::split_vote::force_split_vote;
use crate::ui::features::fencing::loader::{LazyReplayButton, add_store};
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::session::setup_changes::add_app;
use conclave_engine::sim::{Fault, Target};
use conclave_learn::partition_writes::{PartitionWrites, partition_writes};
use conclave_learn::suggestion::{Suggestion, crashed_service_region};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

/// Two algorithms whose stores both check fencing tokens.
const FENCED_COMPARISON_URL: &str = "#/compare/raft+bully/leader-cut-fenced";

/// `is_held` is true while playback has stopped at a key moment, and `is_finished` once the hints have shown fencing.
#[component]
pub fn NextStep(
    session: Session,
    suggestion: Memo<Option<Suggestion>>,
    is_held: Memo<bool>,
    is_finished: Memo<bool>,
    is_introduction: Memo<bool>,
    has_replay: WriteSignal<bool>,
) -> impl IntoView {
    let overlays = Overlays::from_context();
    let offers_replay = move || suggestion.get() == Some(Suggestion::EnableFencing);
    let label = Memo::new(move |_| match suggestion.get() {
        _ if is_held.get() => t!("hint-continue"),
        _ if is_finished.get() => "",
        Some(Suggestion::Watch) if !session.playing().get() && !is_introduction.get() => t!("hint-continue"),
        Some(suggestion) => label(session, suggestion),
        None => "",
    });
    let on_click = move |_| match suggestion.get_untracked().filter(|_| !is_held.get_untracked()) {
        None | Some(Suggestion::Watch) => session.play(),
        Some(Suggestion::Duel) => overlays.duel.set(true),
        Some(suggestion) => {
            follow(session, suggestion);
            if !prefers_reduced_motion() {
                session.set_playing(true);
            }
        }
    };
    let unwritten_sides = Memo::new(move |_| {
        let is_healing = suggestion.get() == Some(Suggestion::Heal);
        match is_healing.then(|| session.with_sim_tracked(partition_writes)).flatten() {
            Some(PartitionWrites::Offered(nodes)) => nodes,
            _ => Vec::new(),
        }
    });
    let write_label = move || match unwritten_sides.with(Vec::len) {
        0 => "",
        1 => t!("hint-write-other"),
        _ => t!("hint-write-both"),
    };
    let on_write = move |_| {
        for node in unwritten_sides.get_untracked() {
            ButtonAction::Write.perform(session, Some(node));
        }
        if !prefers_reduced_motion() {
            session.set_playing(true);
        }
    };
    let step = Memo::new(move |_| (label.get(), offers_replay(), is_finished.get()));
    Effect::new(move |_| {
        if step.with(|_| is_following_tour()) {
            focus_next_step();
        }
    });
    // A small window hides the hint while the side panel is open.
    let (element, is_shown) = (NodeRef::<html::Div>::new(), RwSignal::new(false));
    Effect::new(move |_| {
        if let Some(element) = element.get() {
            observe_size(&element, move |entry| is_shown.set(entry.content_rect().width() > 0.0));
        }
    });
    Effect::new(move |_| has_replay.set(offers_replay() && is_shown.get()));
    view! {
        <div node_ref=element class="next-step" on:click:capture=|_| focus_next_step()>
            <span class="held" hidden=move || !offers_replay()>
                <LazyReplayButton session/>
            </span>
            <button
                class="btn"
                class:primary=move || !offers_replay()
                class:quiet=offers_replay
                hidden=move || label.get().is_empty()
                on:click=on_click
            >
                {label}
            </button>
            <button class="btn detour" hidden=move || write_label().is_empty() on:click=on_write>{write_label}</button>
            <a class="btn primary" href=FENCED_COMPARISON_URL hidden=move || !is_finished.get()>{t!("hint-compare")}</a>
        </div>
    }
}

/// The region of the leader, if the cluster has several.
fn leader_region(session: Session) -> Option<Target> {
    let leader = session.leader()?;
    session.with_sim_tracked(|sim| {
        let regions = &sim.labels().regions;
        let region = regions.iter().find(|region| regions.len() > 1 && region.nodes.contains(leader))?;
        Some(Target::Region(region.nodes))
    })
}

/// Empty if this button has nothing to do for `suggestion`.
fn label(session: Session, suggestion: Suggestion) -> &'static str {
    match suggestion {
        Suggestion::Crash if leader_region(session).is_some() => t!("hint-crash-region"),
        Suggestion::Crash => t!("hint-crash"),
        Suggestion::Partition => t!("hint-partition"),
        Suggestion::SplitVote => t!("hint-split-vote"),
        Suggestion::Duel => session.words().find("hint.stage.duel").unwrap_or_default(),
        Suggestion::Heal => t!("hint-heal"),
        Suggestion::Restart => t!("hint-restart"),
        Suggestion::RestartRegion => t!("hint-restart-region"),
        Suggestion::AddTiebreaker => t!("hint-add-tiebreaker"),
        Suggestion::StartWorkload => t!("hint-add-store"),
        Suggestion::AddApp => t!("hint-add-app"),
        Suggestion::Pause => t!("hint-pause"),
        Suggestion::Resume | Suggestion::ResumeAndRetry => t!("hint-resume"),
        Suggestion::EnableFencing | Suggestion::Watch => "",
    }
}

fn follow(session: Session, suggestion: Suggestion) {
    match (suggestion, leader_region(session), session.leader()) {
        (Suggestion::Crash, Some(region), _) => session.apply_action(Fault::Crash(region)),
        (Suggestion::Partition, _, Some(leader)) => {
            session.apply_action(Fault::Partition(vec![Vec::new(), vec![Target::Process(leader)]]));
        }
        (Suggestion::SplitVote, ..) => force_split_vote(session),
        (Suggestion::StartWorkload, ..) => add_store(session),
        (Suggestion::AddApp, ..) => add_app(session),
        (Suggestion::AddTiebreaker, ..) => session.spawn(async move { drop(add_tiebreaker(session).await) }),
        (Suggestion::RestartRegion, ..) => {
            if let Some(region) = session.with_sim(crashed_service_region) {
                session.apply_action(Fault::Restart(region));
            }
        }
        _ => {
            if let Some((action, target)) = session.with_sim(|sim| action_for(suggestion, sim)) {
                action.perform(session, target);
            }
        }
    }
}
