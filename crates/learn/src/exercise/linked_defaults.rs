//! Links omit default values. An old link therefore has today's defaults where its exercise's file spells out the former
//! ones, `fencing: on` and `transport: default`. The student didn't make those changes. Nor did one whose
//! file spells them out, and whose exercise is a link.

use conclave_engine::scenarios::{Entry, Scenario};
use conclave_engine::sim::{Fault, FencingMode, NetworkTransport, SettingScope, StoreConfig, Value};

fn set_fencing(mode: FencingMode) -> Fault {
    Fault::ChangeSetting(SettingScope::Store, StoreConfig::FENCING_KEY, Value::Choice(mode as u8))
}

/// `submission` with the fencing of `base` wherever it has `written` and `base` has `meant`.
pub(super) fn with_fencing_of(base: &Scenario, submission: &Scenario, [written, meant]: [FencingMode; 2]) -> Scenario {
    let mut restored = submission.clone();
    if base.store.fencing == meant && submission.store.fencing == written {
        restored.store.fencing = meant;
    }
    for entry in &mut restored.script {
        if entry.action != set_fencing(written) || base.script.contains(entry) {
            continue;
        }
        let as_in_base = Entry { action: set_fencing(meant), ..entry.clone() };
        if base.script.contains(&as_in_base) {
            *entry = as_in_base;
        }
    }
    restored
}

/// `submission` with the transport of `base`, unless it sets its own.
pub(super) fn with_transport_of(base: &Scenario, mut submission: Scenario) -> Scenario {
    if (base.network.transport, submission.network.transport) == (NetworkTransport::Datagram, NetworkTransport::Preset)
    {
        submission.network.transport = NetworkTransport::Datagram;
    }
    submission
}

pub(crate) fn as_in_old_link(mut scenario: Scenario) -> Scenario {
    if scenario.store.fencing == FencingMode::On {
        scenario.store.fencing = FencingMode::Auto;
    }
    if scenario.network.transport == NetworkTransport::Datagram {
        scenario.network.transport = NetworkTransport::Preset;
    }
    scenario
}
