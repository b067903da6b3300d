//! Column headings for the incident pages.

use crate::t;

pub fn columns() -> [&'static str; 3] {
    [t!("incident-column-setting"), t!("incident-column-default"), t!("incident-column-recommendation")]
}
