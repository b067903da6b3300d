//! Text for the scenario editor.

use crate::sim::time::Micros;
use crate::words::numbers::format_instant;

pub fn changes_applied(at: Micros) -> String {
    t!("editor-applied", ms = format_instant(at))
}
