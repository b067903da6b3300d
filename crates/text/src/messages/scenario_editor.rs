//! Text for the scenario editor.

use crate::formatting::format_instant;
use crate::t;
use conclave_engine::sim::Micros;

pub fn changes_applied(at: Micros) -> String {
    t!("editor-applied", ms = format_instant(at))
}
