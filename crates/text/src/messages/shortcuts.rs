//! The contents of the keyboard shortcuts dialog.

use crate::t;

const ZOOM_KEYS: &str = "+, \u{2212}, 0";
const SPEED_KEYS: &str = "[, ]";

/// The keys and the description of each keyboard shortcut.
pub fn shortcuts() -> [(&'static str, &'static str); 31] {
    [
        (t!("keys-name-space"), t!("keys-play")),
        (t!("keys-name-arrows"), t!("keys-step")),
        (t!("keys-name-shift-arrows"), t!("keys-milestone")),
        (ZOOM_KEYS, t!("keys-zoom")),
        (t!("keys-name-home-end"), t!("keys-start-end")),
        (SPEED_KEYS, t!("keys-speed")),
        (t!("keys-name-digits"), t!("keys-select")),
        ("K", t!("keys-crash")),
        ("P", t!("keys-pause")),
        ("C", t!("keys-isolate")),
        ("T", t!("keys-timeout")),
        ("W", t!("keys-write")),
        ("R", t!("keys-read")),
        ("F", t!("keys-fencing")),
        ("X", t!("faults-partition-title")),
        ("H", t!("keys-heal")),
        ("B", t!("keys-split-vote")),
        ("A, V", t!("menu-toggle-panels")),
        ("L", t!("menu-links")),
        ("E", t!("menu-event-log")),
        ("Q", t!("keys-why")),
        ("G", t!("menu-compare-logs")),
        ("U", t!("settings-advanced")),
        ("O", t!("menu-import-export")),
        ("Y", t!("menu-edit-as-text")),
        ("S", t!("nav-share-tooltip")),
        (t!("keys-name-undo-redo"), t!("keys-undo-redo")),
        ("D", t!("keys-theme")),
        ("J", t!("menu-presentation-mode")),
        ("/", t!("keys-search")),
        ("?", t!("keys-help")),
    ]
}

/// The shortcuts that also work on the Compare page.
pub fn compare_page_keys() -> [&'static str; 11] {
    [
        t!("keys-name-space"),
        t!("keys-name-arrows"),
        t!("keys-name-shift-arrows"),
        ZOOM_KEYS,
        t!("keys-name-home-end"),
        SPEED_KEYS,
        t!("keys-name-digits"),
        "S",
        "/",
        "D",
        "?",
    ]
}
