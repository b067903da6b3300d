//! Tracks the side panel's tab, the board and the message diagram, and remembers them between visits.

use crate::ui::browser::media::has_phone_layout;
use crate::ui::browser::reactive::render_effect;
use crate::ui::browser::storage::{Area, storage_key};
use conclave_formats::url::SharedTab;
use leptos::prelude::*;
use std::mem::replace;

/// A tab of the side panel. Each page offers some of them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tab {
    Fencing,
    Pseudocode,
    /// Switches the board on the stage on and off, and has no page in the panel.
    Log,
    Inspect,
    /// A counterexample, a bug in the user's code, or the measurements of a comparison.
    Result,
    Report,
    Events,
    Input,
}

const STORAGE_KEY: &str = storage_key!("panels");
const DIAGRAM_ID: &str = "messages";
const BOARD_ID: &str = "logs";

/// The stored name of each tab that is remembered. Earlier releases had three panels for Inspect and could store
/// several names, of which the first in this list wins.
const STORED_TABS: [(&str, Tab); 5] = [
    ("code", Tab::Pseudocode),
    ("node", Tab::Inspect),
    ("events", Tab::Inspect),
    ("promises", Tab::Inspect),
    ("store", Tab::Fencing),
];

const SHARED_TABS: [(SharedTab, Tab); 4] = [
    (SharedTab::Fencing, Tab::Fencing),
    (SharedTab::Pseudocode, Tab::Pseudocode),
    (SharedTab::Log, Tab::Log),
    (SharedTab::Inspect, Tab::Inspect),
];

#[derive(Clone, Copy)]
pub struct OpenPanels {
    /// `None` while the side panel is closed.
    pub tab: ReadSignal<Option<Tab>>,
    /// Whether the timeline is expanded to a diagram with one lane per node.
    pub diagram: ReadSignal<bool>,
    /// Whether the user wants to see the board. `None` leaves it to the scenario.
    pub board_choice: ReadSignal<Option<bool>>,
    /// Whether the stage shows the board.
    pub has_board: ReadSignal<bool>,
    /// The tabs that the side panel offers.
    pub offered: RwSignal<Vec<Tab>>,
    set_tab: WriteSignal<Option<Tab>>,
    set_diagram: WriteSignal<bool>,
    set_board_choice: WriteSignal<Option<bool>>,
    set_has_board: WriteSignal<bool>,
}

impl OpenPanels {
    /// Loads what was open on the last visit.
    pub fn load() -> OpenPanels {
        let stored = Area::Local.get(STORAGE_KEY).unwrap_or_default();
        let is_stored = |id: &str| stored.split(' ').any(|other| other == id);
        let tab = STORED_TABS.iter().find(|(id, _)| is_stored(id)).map(|&(_, tab)| tab);
        // On a phone, a panel would cover the story.
        let (tab, set_tab) = signal(tab.filter(|_| !has_phone_layout()));
        let (diagram, set_diagram) = signal(is_stored(DIAGRAM_ID));
        let (board_choice, set_board_choice) = signal(is_stored(BOARD_ID).then_some(true));
        let (has_board, set_has_board) = signal(false);
        let offered = RwSignal::default();
        OpenPanels {
            tab,
            diagram,
            board_choice,
            has_board,
            offered,
            set_tab,
            set_diagram,
            set_board_choice,
            set_has_board,
        }
    }

    pub fn open_tab(self, tab: Tab) {
        self.set_tab.set(Some(tab));
    }

    pub fn close_tab(self) {
        self.set_tab.set(None);
    }

    pub fn show_diagram(self, is_shown: bool) {
        self.set_diagram.set(is_shown);
    }

    pub fn choose_board(self, choice: Option<bool>) {
        self.set_board_choice.maybe_update(|old| replace(old, choice) != choice);
    }

    /// Records whether the stage shows the board.
    pub fn report_board(self, is_shown: bool) {
        self.set_has_board.maybe_update(|old| replace(old, is_shown) != is_shown);
    }

    /// The open tabs, for a link to name.
    pub fn shared_tabs(self) -> Vec<SharedTab> {
        let is_open = |tab| if tab == Tab::Log { self.board_choice.get() == Some(true) } else { self.is_open(tab) };
        SHARED_TABS.into_iter().filter(|&(_, tab)| is_open(tab)).map(|(shared, _)| shared).collect()
    }

    /// Opens the tabs that a link names, in place of the user's. A link without tabs changes nothing.
    pub fn open_shared_tabs(self, tabs: &[SharedTab]) {
        if tabs.is_empty() {
            return;
        }
        let named = SHARED_TABS.into_iter().filter(|(shared, _)| tabs.contains(shared));
        self.set_tab.set(named.map(|(_, tab)| tab).find(|&tab| tab != Tab::Log));
        self.choose_board(tabs.contains(&SharedTab::Log).then_some(true));
    }

    /// Saves every change from now on.
    pub fn remember(self) {
        let mut has_changed = false;
        render_effect(move || {
            let tab = STORED_TABS.iter().find(|&&(_, tab)| self.tab.get() == Some(tab)).map(|&(id, _)| id);
            let board = (self.board_choice.get() == Some(true)).then_some(BOARD_ID);
            let ids: Vec<_> = tab.into_iter().chain(board).chain(self.diagram.get().then_some(DIAGRAM_ID)).collect();
            if replace(&mut has_changed, true) {
                Area::Local.set(STORAGE_KEY, &ids.join(" "));
            }
        });
    }

    pub fn is_open(self, tab: Tab) -> bool {
        self.tab.get() == Some(tab)
    }
}
