//! The state of the menu that opens beside a node, a line, a message or a region on the stage.

use super::Overlays;
use crate::ui::session::Session;
use conclave_engine::sim::{MessageId, NodeSet, ProcessId};
use conclave_render::model::Rect;
use conclave_render::picture::LineTarget;
use conclave_state::selection::Selection;
use leptos::prelude::*;

#[derive(Clone, PartialEq)]
pub enum MenuSubject {
    Process(ProcessId),
    Line(LineTarget),
    /// A message and its description.
    Message(MessageId, String),
    Region(NodeSet),
}

/// How the user opened a menu.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Trigger {
    Click,
    RightClick,
    Keyboard,
}

#[derive(Clone)]
pub struct StageMenu {
    /// The run on that stage. Compare has two.
    pub session: Session,
    pub subject: MenuSubject,
    pub trigger: Trigger,
    /// The area that the menu must not cover, in viewport pixels.
    pub anchor: Rect,
    /// Whether the subject is in the left half of the stage, so that a menu to its left hides less.
    pub prefers_left: bool,
    /// Whether opening the menu paused playback.
    pub has_paused: bool,
}

impl Overlays {
    /// Closes the stage's menu. Playback continues if the menu paused it, and only a node stays selected.
    pub fn close_stage_menu(&self) {
        let Some(StageMenu { session, has_paused, .. }) = self.stage_menu.get_untracked() else { return };
        self.stage_menu.set(None);
        if !matches!(session.selected().get_untracked(), Some(Selection::Process(_))) {
            session.select(None);
        }
        if has_paused {
            session.with_twin().for_each(|session| session.set_playing(true));
        }
    }
}
