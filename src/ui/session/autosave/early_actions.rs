//! Saves the user's first actions compactly, in case the page unloads before the autosave chunk has loaded.

use crate::ui::browser::history;
use crate::ui::browser::listeners::add_window_listener;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::storage::{Area, storage_key};
use crate::ui::session::Session;
use conclave_engine::playback::{Recording, SeekTarget, UserAction};
use conclave_engine::sim::faults::descriptions::find_template;
use conclave_engine::sim::{Fault, ProcessId, ShortText, Target};
use leptos::prelude::*;

/// The session storage key for actions taken before autosave starts. Its value is space-separated numbers: the current
/// time, then each action's time, step within that instant, type and target.
const STORAGE_KEY: &str = storage_key!("first");

/// Installs listeners that save the user's actions if the page is hidden before autosave has started. Applies only to
/// the default run (opened without URL parameters). Returns whether an earlier page load saved any actions.
pub fn save_on_unload(session: Session) -> bool {
    let save = move || {
        let actions = session.recording().actions;
        if actions.is_empty() || history::has_active_fragment() || session.generation().get_untracked() > 0 {
            return;
        }
        let mut encoded = session.now().get_untracked().to_string();
        for mut action in actions {
            let target = if let Some(Target::Process(process)) = action.fault.target() { process.code() } else { 0 };
            for number in [action.at, action.after_steps.into(), action.fault.describe().number.into(), target.into()] {
                encoded += " ";
                encoded += &number.to_string();
            }
        }
        Area::Session.set(STORAGE_KEY, &encoded);
    };
    // Mobile browsers may discard a hidden page without firing `pagehide`.
    add_window_listener("pagehide", save);
    add_window_listener("visibilitychange", save);
    Area::Session.get(STORAGE_KEY).is_some()
}

/// Replays the saved actions if the page was reloaded. On any other navigation, discards them.
pub fn restore(session: Session) {
    let Some(encoded) = Area::Session.get(STORAGE_KEY) else { return };
    Area::Session.remove(STORAGE_KEY);
    let is_reload = history::is_reload_or_return();
    let numbers: Vec<u64> = encoded.split(' ').filter_map(|number| number.parse().ok()).collect();
    let Some((now, actions)) = numbers.split_first().filter(|_| is_reload && session.action_count() == 0) else {
        return;
    };
    let mut user_actions: Vec<UserAction> = actions.chunks_exact(4).filter_map(decode_action).collect();
    // Client data isn't saved, so regenerate it from the number of earlier requests.
    for (index, action) in user_actions.iter_mut().filter(|action| action.fault.is_client_request()).enumerate() {
        match &mut action.fault {
            Fault::Write(text, _) => *text = ShortText::new(&format!("x{}", index + 1)).unwrap_or_default(),
            Fault::Read(text, _) => *text = ShortText::new("x").unwrap_or_default(),
            _ => {}
        }
    }
    let scenario = session.setup().with_untracked(|setup| setup.scenario.clone());
    if session.open_recording(Recording { scenario, actions: user_actions }, SeekTarget::At(*now)).is_ok() {
        session.playing().set(!prefers_reduced_motion());
    }
}

fn decode_action(numbers: &[u64]) -> Option<UserAction> {
    let &[at, after, number, target] = numbers else { return None };
    let action = find_template(|action| u64::from(action.number) == number)?;
    let target = u16::try_from(target).ok().and_then(ProcessId::from_code);
    let fault = target.map_or(action.clone(), |process| action.with_target(Target::Process(process)));
    Some(UserAction { at, after_steps: after.try_into().ok()?, fault })
}
