//! Links from before the `auto` fencing mode read as `auto` where their exercise says `fencing: on`. The student didn't
//! make that change.

use conclave_engine::scenarios::{Entry, Scenario};
use conclave_engine::sim::{Fault, FencingMode, SettingScope, StoreConfig, Value};

fn set_fencing(mode: FencingMode) -> Fault {
    Fault::ChangeSetting(SettingScope::Store, StoreConfig::FENCING_KEY, Value::Choice(mode as u8))
}

/// `submission` with fencing on wherever it has `auto` and `base` has `on`.
pub(super) fn with_fencing_of(base: &Scenario, submission: &Scenario) -> Scenario {
    let mut restored = submission.clone();
    if base.store.fencing == FencingMode::On && submission.store.fencing == FencingMode::Auto {
        restored.store.fencing = FencingMode::On;
    }
    for entry in &mut restored.script {
        if entry.action != set_fencing(FencingMode::Auto) || base.script.contains(entry) {
            continue;
        }
        let turned_on = Entry { action: set_fencing(FencingMode::On), ..entry.clone() };
        if base.script.contains(&turned_on) {
            *entry = turned_on;
        }
    }
    restored
}
