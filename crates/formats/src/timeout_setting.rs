//! Finds the setting that forms and pictures present as an algorithm's timeout.

use conclave_engine::sim::{Field, field_by_id};

/// The settings that say how long a node waits for a silent leader. An algorithm's timeout is the first that it has.
const TIMEOUT_SETTINGS: [&str; 7] =
    ["election_timeout", "window", "silence", "patience", "session_timeout", "lease_duration", "sync_limit"];

/// Which of an algorithm's `fields` is its timeout.
pub fn timeout_field(fields: &'static [Field]) -> Option<&'static Field> {
    TIMEOUT_SETTINGS.iter().find_map(|id| field_by_id(fields, id))
}
