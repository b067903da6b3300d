//! Column headings for the trade-off table.

use crate::t;

/// A link to the Lab experiment that reproduces the table's measurements.
pub const EXPERIMENT_URL: &str = "#/lab/failover?seeds=1..100";

pub fn columns() -> [&'static str; 5] {
    [
        t!("cheat-sheet-column-algorithm"),
        t!("cheat-sheet-column-use"),
        t!("cheat-sheet-column-complexity"),
        t!("cheat-sheet-column-consistency"),
        t!("cheat-sheet-column-failover"),
    ]
}
