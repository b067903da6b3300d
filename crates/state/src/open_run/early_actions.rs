//! A compact format for the user's first actions, which can be written before the code for links has loaded.
//!
//! It is space-separated numbers: the current time, then each action's time, step within that instant, type and target.

use super::OpenRun;
use conclave_engine::playback::{Recording, SeekTarget, UserAction};
use conclave_engine::sim::faults::descriptions::find_template;
use conclave_engine::sim::{Fault, ProcessId, ShortText, Target};
use conclave_learn::partition_writes::write_value;

impl OpenRun {
    /// `None` if there are no actions, or if the run has been replaced, because the format has no scenario.
    pub fn serialize_early_actions(&self) -> Option<String> {
        if self.action_count() == 0 || self.generation > 0 {
            return None;
        }
        let mut text = self.now().to_string();
        for mut action in self.recording().actions.clone() {
            let target = if let Some(Target::Process(process)) = action.fault.target() { process.code() } else { 0 };
            for number in [action.at, action.after_steps.into(), action.fault.describe().number.into(), target.into()] {
                text += " ";
                text += &number.to_string();
            }
        }
        Some(text)
    }

    /// Replays the actions in `text`, unless the user has acted since. The run then continues if it `may_play`.
    pub fn restore_early_actions(&mut self, text: &str, may_play: bool) {
        if self.action_count() > 0 {
            return;
        }
        let numbers: Vec<u64> = text.split(' ').filter_map(|number| number.parse().ok()).collect();
        let Some((&now, actions)) = numbers.split_first() else { return };
        let mut actions: Vec<UserAction> = actions.as_chunks::<4>().0.iter().filter_map(decode_action).collect();
        // Client data isn't saved, so regenerate it from the number of earlier writes.
        let mut writes = 0;
        for action in &mut actions {
            match &mut action.fault {
                Fault::Write(text, _) => {
                    *text = write_value(writes);
                    writes += 1;
                }
                Fault::Read(text, _) => *text = ShortText::new("x").unwrap_or_default(),
                _ => {}
            }
        }
        let recording = Recording { scenario: self.setup.scenario.clone(), actions };
        if self.open_recording(recording, SeekTarget::At(now)).is_ok() {
            self.set_playing(may_play);
        }
    }
}

fn decode_action(&[at, after, number, target]: &[u64; 4]) -> Option<UserAction> {
    let action = find_template(|action| u64::from(action.number) == number)?;
    let target = u16::try_from(target).ok().and_then(ProcessId::from_code);
    let fault = target.map_or(action.clone(), |process| action.with_target(Target::Process(process)));
    Some(UserAction { at, after_steps: after.try_into().ok()?, fault })
}
