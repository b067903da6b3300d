//! Fast-forwards through idle time after a fault, to just before each role change, until a new leader is elected.

use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::session::Session;
use conclave_engine::playback::{FastForward, NORMAL_SPEED_HOLD, to_sim_time};
use conclave_engine::sim::Micros;
use conclave_render::story::SPEEDS;
use conclave_text::t;
use leptos::prelude::*;

/// Fast-forwards playback through idle periods and shows an indicator meanwhile. All sessions follow the first one's
/// clock, and no role change in any of them is skipped.
#[component]
pub fn FastForwardIndicator(sessions: Vec<Session>) -> impl IntoView {
    let session = sessions[0];
    let seen_faults = StoredValue::new(0);
    // Sessions that have not elected a new leader since the last fault.
    let awaiting_leader = StoredValue::new(Vec::<Session>::new());
    // When to look ahead next, and the time range being fast-forwarded.
    let next_check = StoredValue::new(None::<Micros>);
    let idle_range = StoredValue::new(0..0);
    // Fast-forward only at the run's initial speed. A user who picks another wants to watch at that speed.
    let default_speed = StoredValue::new(0);
    render_effect(move || {
        session.generation().track();
        default_speed.set_value(session.speed().get_untracked());
        next_check.set_value(None);
    });
    render_effect(move || {
        session.panel_tick().track();
        let (now, speed) = (session.now().get_untracked(), session.speed().get_untracked());
        let count = sessions.iter().map(fault_count).sum();
        if seen_faults.get_value() != count {
            seen_faults.set_value(count);
            idle_range.set_value(0..0);
            awaiting_leader.set_value(sessions.clone());
            next_check.set_value(Some(now + to_sim_time(NORMAL_SPEED_HOLD, SPEEDS[speed])));
        }
        if next_check.get_value().is_none_or(|due| now < due) || !session.playing().get_untracked() {
            return;
        }
        next_check.set_value(None);
        let change = awaiting_leader.try_update_value(next_role_change).flatten();
        let Some(change) = change.filter(|_| speed == default_speed.get_value()) else { return };
        if let Some(plan) = FastForward::plan(now, change, SPEEDS[speed]) {
            idle_range.set_value(now..plan.until);
            session.fast_forward().set_if_changed(plan.factor);
        }
        // Look ahead again after this role change.
        next_check.set_value(Some(change + to_sim_time(NORMAL_SPEED_HOLD, SPEEDS[speed])));
    });
    render_effect(move || {
        // Return before reading `now`, so that this effect does not run on normal frames.
        if session.fast_forward().get() == 1 {
            return;
        }
        let now = session.now().get();
        let is_uninterrupted = session.playing().get() && session.speed().get() == default_speed.get_value();
        if !is_uninterrupted || !idle_range.with_value(|idle_range| idle_range.contains(&now)) {
            session.fast_forward().set_if_changed(1);
        }
    });
    on_cleanup(move || session.fast_forward().set_if_changed(1));
    view! {
        <p class="fast-forward" hidden=move || session.fast_forward().get() == 1>
            {move || t!("playback-fast-forward", factor = session.fast_forward().get())}
        </p>
    }
}

/// Number of scripted and user-injected faults so far, excluding client requests.
fn fault_count(session: &Session) -> usize {
    session.with_sim(|sim| sim.history().actions.iter().filter(|action| !action.fault.is_client_request()).count())
}

/// The simulated time of the earliest upcoming role change among the sessions in `awaiting_leader`. If that change
/// gives its session a new leader, removes the session from the list.
fn next_role_change(awaiting_leader: &mut Vec<Session>) -> Option<Micros> {
    let sessions = awaiting_leader.iter().enumerate();
    let (change, index) =
        sessions.filter_map(|(index, session)| Some((session.next_leadership_event()?, index))).min()?;
    if change.has_new_leader {
        awaiting_leader.remove(index);
    }
    Some(change.at)
}
