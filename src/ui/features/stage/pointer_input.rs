//! Pointer and keyboard handling on the stage: selection, context menus and focus movement.

use super::signals::StageSignals;
use crate::ui::browser::dom::{focus, target_element};
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use conclave_render::model::Point;
use conclave_state::selection::Selection;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, PointerEvent};

/// State and input handlers shared by all layers of one stage (the drawing of the cluster).
#[derive(Clone, Copy)]
pub struct StageContext {
    pub session: Session,
    pub signals: StageSignals,
    pub overlays: Overlays,
    /// Index of the node that the Tab key focuses (roving tabindex).
    pub tab_stop_slot: RwSignal<usize>,
    /// Whether the run is read-only, so that faults cannot be injected.
    pub locked: bool,
    /// Whether this is the stage of the Play page, whose panels control its layers.
    pub is_play_page: bool,
}

impl StageContext {
    /// Sets the selection. Selecting an in-flight message also pauses playback.
    pub fn select(&self, selection: Option<Selection>) {
        if matches!(selection, Some(Selection::Message(_))) {
            self.session.pause();
        }
        self.session.select(selection);
    }

    /// Opens the context menu at `position`, in viewport pixels, unless the run is read-only.
    pub(super) fn open_menu(&self, selection: Selection, position: (i32, i32)) {
        if !self.locked {
            self.overlays.context_menu.set(Some((selection, position)));
        }
    }

    /// Selects an item and opens its context menu to the right of it.
    pub fn select_and_open_menu(&self, selection: Selection, event: &Event) {
        self.select(Some(selection));
        let Some(element) = event.current_target().and_then(|target| target.dyn_into::<Element>().ok()) else { return };
        let shape = element.query_selector(".hit").ok().flatten().unwrap_or(element);
        let rect = shape.get_bounding_client_rect();
        self.open_menu(selection, ((rect.right() + 8.0) as i32, (rect.top() + rect.height() / 2.0) as i32));
    }

    pub fn on_message_press(&self, event: &PointerEvent) {
        let target = target_element(event);
        let id = target.and_then(|target| self.signals.frame.with_value(|frame| frame.painter.message_at(&target)));
        if let Some(id) = id {
            event.stop_propagation();
            self.select(Some(Selection::Message(id)));
        }
    }

    /// Moves focus and selection `step` places around the ring from node index `slot`, in the view that got `event`.
    pub fn move_focus(&self, event: &Event, slot: usize, step: isize) {
        let nodes = self.signals.targets.get_untracked();
        if nodes.is_empty() {
            return;
        }
        let next = (slot as isize + step).rem_euclid(nodes.len() as isize) as usize;
        self.tab_stop_slot.set(next);
        let stage = target_element(event).and_then(|target| target.closest(".stage").ok().flatten());
        focus(stage.and_then(|stage| stage.query_selector(&format!("[data-slot=\"{next}\"]")).ok()?));
        self.select(Some(Selection::Process(nodes[next].process)));
    }
}

/// Pointer position in viewport pixels.
pub fn pointer_position(event: &PointerEvent) -> Point {
    Point::new(f64::from(event.client_x()), f64::from(event.client_y()))
}
