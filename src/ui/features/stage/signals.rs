//! Bridges the simulation and the stage: keeps the picture up to date, and notifies the view only when a part changes.

use super::frame_painter::FramePainter;
use crate::ui::browser::reactive::SetIfChanged;
use conclave_engine::sim::{Changes, Inspection, MessageId, Micros, Simulation};
use conclave_render::model::{Point, Rect, fmt_num, motion};
use conclave_render::picture::{
    BoardTopic, Boxes, Layers, Legend, LegendEntry, LineTarget, Part, Picture, StageOptions, StageState, SystemView,
    Target, render_marks,
};
use leptos::prelude::*;

/// Reactive state of one stage (the drawing of the cluster). Call `draw` once per frame.
#[derive(Clone, Copy)]
pub struct StageSignals {
    /// Number of cluster nodes, and number of servers in the coordination service (zero if there is none).
    pub(super) topology: RwSignal<(u8, u8)>,
    pub(super) parts: RwSignal<Vec<Part>>,
    /// The processes that the user can select, in index order.
    pub(super) targets: RwSignal<Vec<Target>>,
    pub(super) lines: RwSignal<Vec<LineTarget>>,
    pub(super) countdown: RwSignal<String>,
    /// The service, the store and the ranking, described for screen readers.
    pub(super) description: RwSignal<String>,
    pub(super) legend: RwSignal<Legend>,
    /// The entries of the legend that matter now. Empty unless the stage is a phone's.
    pub(super) current_marks: RwSignal<Vec<LegendEntry>>,
    /// The description and the position of the message that is pointed at or selected.
    pub(super) message_name: RwSignal<Option<(String, Point)>>,
    pub(super) has_messages: RwSignal<bool>,
    /// Whether the picture has a store, a service or a ranking, whose drawing code loads on demand.
    pub(super) needs_boxes: RwSignal<bool>,
    pub(super) needs_board: RwSignal<bool>,
    /// Whether the nodes have no room for their values, so that the board opens instead.
    pub(super) needs_board_for_values: RwSignal<bool>,
    pub(super) board_description: RwSignal<String>,
    /// The drawing code that has loaded so far.
    pub boxes: RwSignal<Boxes>,
    /// The picture's coordinate system.
    pub(super) bounds: RwSignal<Rect>,
    /// The part of the stage that the picture fills, in units of 1/16 rem.
    pub(super) area: RwSignal<Rect>,
    /// The size at which the recorded opening drew the picture. The stage keeps it until the nodes move anyway.
    pub recorded_size: RwSignal<Option<(f64, f64)>>,
    /// Counts the times that a partition has opened, changed or healed.
    pub(super) rearrangements: RwSignal<u32>,
    pub shows_legend: RwSignal<bool>,
    /// The layers to draw. With all of them, the scenario and the user decide on the log layer.
    pub layers: RwSignal<Layers>,
    /// Whether a question is open, whose answer the picture must not give away.
    pub hides_outcome: RwSignal<bool>,
    /// Whether the board says who can be elected, in a run that asks this.
    pub shows_answers: RwSignal<bool>,
    pub board_topic: RwSignal<BoardTopic>,
    pub system: RwSignal<SystemView>,
    pub(super) frame: StoredValue<FrameState, LocalStorage>,
}

/// Data that the stage keeps from one animation frame to the next. Changing it triggers no reactive updates.
#[derive(Default)]
pub(super) struct FrameState {
    pub painter: FramePainter,
    pub picture: Option<Picture>,
    pub options: StageOptions,
    pub is_stepping: bool,
    inspections: Vec<Inspection>,
    countdown_step: Option<Micros>,
}

impl Default for StageSignals {
    fn default() -> StageSignals {
        StageSignals::new()
    }
}

impl StageSignals {
    pub fn new() -> StageSignals {
        let (width, height) = (936.0, 488.0);
        let area = Rect::new(0.0, 0.0, width, height);
        let frame = FrameState { options: StageOptions::sized(width, height), ..FrameState::default() };
        StageSignals {
            topology: RwSignal::new((5, 0)),
            parts: RwSignal::new(Vec::new()),
            targets: RwSignal::new(Vec::new()),
            lines: RwSignal::new(Vec::new()),
            countdown: RwSignal::new(String::new()),
            description: RwSignal::new(String::new()),
            legend: RwSignal::new(Legend::default()),
            current_marks: RwSignal::new(Vec::new()),
            message_name: RwSignal::new(None),
            has_messages: RwSignal::new(false),
            needs_boxes: RwSignal::new(false),
            needs_board: RwSignal::new(false),
            needs_board_for_values: RwSignal::new(false),
            board_description: RwSignal::new(String::new()),
            boxes: RwSignal::new(Boxes::NONE),
            bounds: RwSignal::new(area),
            area: RwSignal::new(area),
            recorded_size: RwSignal::new(None),
            rearrangements: RwSignal::new(0),
            shows_legend: RwSignal::new(true),
            layers: RwSignal::new(Layers::default()),
            hides_outcome: RwSignal::new(false),
            shows_answers: RwSignal::new(false),
            board_topic: RwSignal::default(),
            system: RwSignal::default(),
            frame: StoredValue::new_local(frame),
        }
    }

    /// Updates the stage to time `now`, given the `changes` since the last call. Pass `Changes::all()` after a
    /// seek, an undo or a new run. With no changes, only timers and messages move.
    pub fn draw(&self, sim: &dyn Simulation, now: Micros, changes: Changes) {
        let topology = sim.topology();
        self.frame.update_value(|frame| {
            frame.painter.now = now;
            let is_new = frame.picture.is_none()
                || frame.inspections.len() != topology.process_count()
                || self.topology.get_untracked() != (topology.nodes, topology.servers);
            if !is_new && changes == Changes::default() {
                return self.paint(frame);
            }
            self.topology.set_if_changed((topology.nodes, topology.servers));
            frame.inspections.resize_with(topology.process_count(), Inspection::default);
            for (slot, process) in sim.topology().processes().enumerate() {
                if is_new || changes.contains_slot(slot) {
                    frame.inspections[slot] = sim.inspect(process);
                }
            }
            let mut state = StageState::from_inspections(sim, &frame.inspections);
            self.boxes.get_untracked().capture_values(sim, &mut state);
            if frame.is_stepping {
                state.color_rivals(sim);
            }
            let is_rebuilt = match frame.picture.as_mut() {
                Some(picture) => picture.update(state, &frame.options),
                None => {
                    frame.picture = Some(Picture::new(state, &frame.options));
                    true
                }
            };
            motion::collect_visible_messages(sim, now, &mut frame.painter.messages);
            if frame.is_stepping {
                motion::rest_messages(sim, &mut frame.painter.messages);
            }
            self.publish(frame, is_rebuilt);
        });
    }

    /// Redraws the picture with another size, selection or set of layers.
    pub(super) fn set_options(&self, mut options: StageOptions) {
        self.frame.update_value(|frame| {
            options.side_positions = std::mem::take(&mut frame.options.side_positions);
            frame.picture = frame.picture.take().map(|picture| picture.with_options(&options));
            frame.options = options;
            self.publish(frame, true);
        });
    }

    /// Passes the current picture and its messages on to the view.
    pub(super) fn publish(&self, frame: &mut FrameState, is_rebuilt: bool) {
        let Some(picture) = &frame.picture else { return };
        let now = frame.painter.now;
        if is_rebuilt {
            if picture.layout.walls.is_empty() {
                frame.options.side_positions.clear();
            }
            let targets = picture.targets();
            let has_moved = self.targets.with_untracked(|old| {
                old.len() == targets.len() && old.iter().zip(&targets).any(|(old, new)| old.bounds != new.bounds)
            });
            if has_moved && self.bounds.get_untracked() == picture.layout.bounds {
                self.rearrangements.update(|count| *count += 1);
            }
            self.needs_boxes.set_if_changed(picture.needs_boxes());
            self.needs_board.set_if_changed(picture.needs_board());
            self.board_description.set_if_changed(picture.describe_board());
            self.targets.set_if_changed(targets);
            self.bounds.set_if_changed(picture.layout.bounds);
            self.parts.set_if_changed(picture.parts(now));
            self.legend.set_if_changed(picture.legend());
            self.current_marks.set_if_changed(if frame.options.is_phone {
                picture.current_marks()
            } else {
                Vec::new()
            });
            self.lines.set_if_changed(picture.lines());
            self.description.set_if_changed(picture.describe_boxes());
            self.countdown.set_if_changed(render_marks(&picture.countdown(now)));
        }
        frame.painter.assign_sprites(picture, is_rebuilt);
        self.has_messages.set_if_changed(frame.painter.drawn().next().is_some());
        self.paint(frame);
    }

    /// Moves everything that depends on the time.
    pub(super) fn paint(&self, frame: &mut FrameState) {
        let Some(picture) = &frame.picture else { return };
        let step = picture.countdown_step(frame.painter.now);
        if step != frame.countdown_step {
            frame.countdown_step = step;
            let marks = step.map(|_| render_marks(&picture.countdown(frame.painter.now)));
            self.countdown.set_if_changed(marks.unwrap_or_default());
        }
        frame.painter.paint(picture);
        self.message_name.set_if_changed(frame.painter.named_message(picture));
    }

    /// Shows the name of the message that `choose` picks.
    pub(super) fn point_at_message(&self, choose: impl FnOnce(&FramePainter) -> Option<MessageId>) {
        self.frame.update_value(|frame| {
            frame.painter.pointed = choose(&frame.painter);
            self.paint(frame);
        });
    }

    /// Draws a ring around a message.
    pub fn mark_message(&self, message: Option<MessageId>) {
        self.frame.try_update_value(|frame| {
            frame.painter.marked = message;
            self.paint(frame);
        });
    }

    /// The part of `frame` that the picture fills: as much as its proportions allow, in the middle.
    pub(super) fn fit_into(&self, frame: Rect) -> Rect {
        let bounds = self.bounds.get_untracked();
        let scale = (frame.w.max(1.0) / bounds.w).min(frame.h.max(1.0) / bounds.h);
        Rect::from_center(frame.center(), bounds.w * scale, bounds.h * scale)
    }

    pub(super) fn view_box(&self) -> String {
        self.bounds.with(|bounds| format!("0 0 {} {}", fmt_num(bounds.w), fmt_num(bounds.h)))
    }
}
