//! What the layers of one stage share, and what happens when the user clicks or presses Enter on one of its targets.

use super::signals::StageSignals;
use crate::ui::browser::dom::focus;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::stage_menu::{MenuSubject, StageMenu, Trigger};
use crate::ui::session::Session;
use conclave_engine::sim::ProcessId;
use conclave_render::model::{Point, Rect};
use conclave_render::picture::{Hit, LineKind, Picture};
use conclave_state::selection::Selection;
use leptos::html;
use leptos::prelude::*;

/// The size of the area around a message or a point on a line that its menu leaves uncovered.
const POINT_ANCHOR_PX: f64 = 28.0;

/// A press on the stage, and the pointer's movement since then. Positions are in the picture's coordinates.
#[derive(Clone, PartialEq)]
pub(super) enum Stroke {
    /// The pointer hasn't moved yet, so this may be a click.
    Still,
    /// A node, and the point that its center has been dragged to.
    Drag(ProcessId, Point),
    Swipe(Vec<Point>),
}

#[derive(Clone, Copy)]
pub(super) struct StageContext {
    pub session: Session,
    pub signals: StageSignals,
    pub overlays: Overlays,
    pub element: NodeRef<html::Section>,
    /// Index of the node that the Tab key focuses (roving tabindex).
    pub tab_stop_slot: RwSignal<usize>,
    pub hovered: RwSignal<Option<Hit>>,
    pub stroke: RwSignal<Option<Stroke>>,
    /// Whether the run is read-only, so that faults cannot be injected.
    pub locked: bool,
    /// Whether this is the stage of the Play page, whose panels control its layers.
    pub is_play_page: bool,
    /// Whether writes are shown as values on the nodes, so that they need no board.
    pub follows_writes: bool,
}

impl StageContext {
    pub fn with_picture<R>(&self, read: impl FnOnce(&Picture) -> R) -> Option<R> {
        self.signals.frame.with_value(|frame| frame.picture.as_ref().map(read))
    }

    /// The node that is being dragged, and where to draw it. Subscribes the caller to changes.
    pub fn dragged(&self) -> Option<(ProcessId, Point)> {
        let Some(Stroke::Drag(process, at)) = *self.stroke.read() else { return None };
        self.with_picture(|picture| (process, picture.dragged_center(process, at)))
    }

    /// The picture's origin in the viewport, and the size of one CSS pixel in the picture's coordinates.
    pub fn viewport(&self) -> (Point, f64) {
        let Some(element) = self.element.get_untracked() else { return (Point::default(), 1.0) };
        let rect = element.get_bounding_client_rect();
        let picture = self.signals.fit_into(Rect::new(rect.left(), rect.top(), rect.width(), rect.height()));
        (Point::new(picture.x, picture.y), self.signals.bounds.get_untracked().w / picture.w)
    }

    /// Selects `hit` and opens its menu, at the point `at` if the target is a long line or a region. While the user
    /// is choosing a partition, this toggles a node instead.
    pub fn activate(&self, hit: Hit, at: Point, trigger: Trigger) {
        let session = self.session;
        if self.overlays.is_picking_partition() {
            if let Hit::Process(process) = hit {
                self.overlays.toggle_partition_member(process);
            }
            return;
        }
        let Some((subject, selection, area)) = self.describe(hit, at) else { return };
        let has_paused = matches!(hit, Hit::Message(_)) && session.playing().get_untracked();
        for session in session.with_twin() {
            session.select(None);
            if has_paused {
                session.pause();
            }
        }
        session.select(selection);
        if !self.locked {
            let (origin, pixel) = self.viewport();
            let anchor =
                Rect::new(origin.x + area.x / pixel, origin.y + area.y / pixel, area.w / pixel, area.h / pixel);
            let prefers_left = area.right() < self.signals.bounds.get_untracked().w / 2.0;
            self.overlays.stage_menu.set(Some(StageMenu {
                session,
                subject,
                trigger,
                anchor,
                prefers_left,
                has_paused,
            }));
        }
    }

    /// The subject of the menu for `hit`, what it selects, and the area that the menu goes beside.
    fn describe(&self, hit: Hit, at: Point) -> Option<(MenuSubject, Option<Selection>, Rect)> {
        let around = |at: Point| Rect::from_center(at, POINT_ANCHOR_PX, POINT_ANCHOR_PX);
        Some(match hit {
            Hit::Process(process) => {
                let target =
                    self.signals.targets.get_untracked().into_iter().find(|target| target.process == process)?;
                (MenuSubject::Process(process), Some(Selection::Process(process)), target.bounds)
            }
            Hit::Message(id) => {
                let (name, at) =
                    self.signals.frame.with_value(|frame| frame.painter.describe(frame.picture.as_ref()?, id))?;
                (MenuSubject::Message(id, name), Some(Selection::Message(id)), around(at))
            }
            Hit::Line(index) => {
                let line = self.signals.lines.with_untracked(|lines| lines.get(index).cloned())?;
                let selection = (line.kind == LineKind::Link).then(|| Selection::link(line.ends.0, line.ends.1));
                (MenuSubject::Line(line), selection, around(at))
            }
            Hit::Region(nodes) => (MenuSubject::Region(nodes), Some(Selection::Region(nodes)), around(at)),
        })
    }

    /// Whether this stage's menu is open for `selection`. Subscribes the caller to changes.
    pub fn has_menu_for(&self, selection: Selection) -> bool {
        self.overlays.stage_menu.with(Option::is_some) && self.session.selected().get() == Some(selection)
    }

    /// Moves the focus `step` places around the ring from node index `slot`. The selection follows, unless the user is
    /// choosing a partition.
    pub fn move_focus(&self, slot: usize, step: isize) {
        let nodes = self.signals.targets.get_untracked();
        let Some(next) = (slot as isize + step).checked_rem_euclid(nodes.len() as isize) else { return };
        focus(
            self.element
                .get_untracked()
                .and_then(|stage| stage.query_selector(&format!("[data-slot=\"{next}\"]")).ok()?),
        );
        if !self.overlays.is_picking_partition() {
            self.session.select(Some(Selection::Process(nodes[next as usize].process)));
        }
    }
}
