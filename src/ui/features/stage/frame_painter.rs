//! Paints timers and in-flight messages on every frame, writing only changed attributes directly to the DOM.

use super::svg_motion::Movable;
use crate::ui::session::frame_clock::frame_tenth;
use conclave_engine::sim::{MessageId, Micros, ProcessId};
use conclave_render::model::motion::VisibleMessage;
use conclave_render::model::{Point, RING_STEPS, ring_remaining};
use conclave_render::picture::{MessageTarget, Picture, Sprite, timer_dashes};
use leptos::prelude::document;
use web_sys::Element;

/// If a node's timer changes by at most this many steps (5% of its arc), it is redrawn only at the next 100 ms tick.
const MAX_DEFERRED_RING_STEPS: u64 = RING_STEPS / 20;

/// How many reusable SVG groups must exist before an idle one is redrawn for a different-looking message. Below this
/// number, idle groups keep their markup for reuse, because heartbeats repeat.
const POOL_SIZE: usize = 24;

#[derive(Default)]
pub(super) struct FramePainter {
    pub now: Micros,
    pub messages: Vec<VisibleMessage>,
    pub selected: Option<MessageId>,
    /// The message under the pointer or in focus.
    pub pointed: Option<MessageId>,
    /// The message whose row in a list is pointed at.
    pub marked: Option<MessageId>,
    pub reduced_motion: bool,
    last_tick: u64,
    layer: Option<Element>,
    pool: Vec<MessageElement>,
    timers: Vec<TimerElement>,
}

struct TimerElement {
    process: ProcessId,
    element: Element,
    /// The steps and the radius that it was last drawn with.
    drawn: Option<(u64, f64)>,
}

/// A reusable SVG group that draws one message at a time.
struct MessageElement {
    root: Element,
    mover: Movable,
    markup: String,
    current: Option<(VisibleMessage, Sprite)>,
    position: Point,
    /// The phase of the sprite that `markup` shows.
    phase: u8,
    is_selected: bool,
}

impl FramePainter {
    pub fn set_layer(&mut self, layer: Element) {
        self.layer = Some(layer);
        self.pool.clear();
    }

    pub fn set_timer_element(&mut self, process: ProcessId, element: Element) {
        self.timers.retain(|timer| timer.process != process);
        self.timers.push(TimerElement { process, element, drawn: None });
    }

    /// Returns the message whose group contains `element`.
    pub fn message_at(&self, element: &Element) -> Option<MessageId> {
        let root = element.closest("[data-sprite]").ok()??;
        let index: usize = root.get_attribute("data-sprite")?.parse().ok()?;
        Some(self.pool.get(index)?.current.as_ref()?.0.id)
    }

    /// The messages that are drawn.
    pub fn drawn(&self) -> impl Iterator<Item = MessageId> {
        self.pool.iter().flat_map(|element| &element.current).map(|(message, _)| message.id)
    }

    /// The message `step` places after the one that is pointed at, or else the first.
    pub fn message_after_pointed(&self, step: isize) -> Option<MessageId> {
        let drawn: Vec<MessageId> = self.drawn().collect();
        let current = drawn.iter().position(|&id| Some(id) == self.pointed);
        let next = current.map_or(0, |index| (index as isize + step).rem_euclid(drawn.len() as isize));
        drawn.get(next as usize).copied()
    }

    /// The description and the position of the message that is pointed at or selected.
    pub fn named_message(&self, picture: &Picture) -> Option<(String, Point)> {
        [self.pointed, self.selected].into_iter().flatten().find_map(|id| self.describe(picture, id))
    }

    /// The description and the position of a message, if it is drawn.
    pub fn describe(&self, picture: &Picture, id: MessageId) -> Option<(String, Point)> {
        let (message, _, at) = self.glyphs().find(|(message, ..)| message.id == id)?;
        Some((picture.describe_message(message), at))
    }

    /// The messages that the user can click.
    pub fn targets(&self) -> Vec<MessageTarget> {
        self.glyphs().filter_map(|(message, sprite, at)| sprite.target(message, at, self.now)).collect()
    }

    fn glyphs(&self) -> impl Iterator<Item = (&VisibleMessage, &Sprite, Point)> {
        self.pool.iter().filter_map(|element| {
            let (message, sprite) = element.current.as_ref()?;
            Some((message, sprite, element.position.offset(0.0, sprite.glyph_offset())))
        })
    }

    pub fn paint(&mut self, picture: &Picture) {
        self.paint_timers(picture);
        for element in &mut self.pool {
            element.update(self.now, self.marked.or(self.selected), self.reduced_motion);
        }
    }

    fn paint_timers(&mut self, picture: &Picture) {
        let tick = frame_tenth();
        let is_new_tick = tick == 0 || tick != self.last_tick;
        self.last_tick = tick;
        for timer in &mut self.timers {
            let Some(node) = picture.nodes.iter().find(|node| node.place.process == timer.process) else { continue };
            let steps = node.timer.map_or(0, |progress| ring_remaining(&progress, self.now).0);
            let radius = node.place.radius;
            // Timers move slowly. Updating them all together at 10 Hz lets most frames skip them.
            let max_lag = if is_new_tick || steps == 0 { 0 } else { MAX_DEFERRED_RING_STEPS };
            if timer.drawn.is_none_or(|(old, old_radius)| old_radius != radius || old.abs_diff(steps) > max_lag) {
                timer.drawn = Some((steps, radius));
                let _ = timer.element.set_attribute("stroke-dasharray", &timer_dashes(radius, steps));
            }
        }
    }

    /// Gives every visible message a group. Messages keep theirs, unless a rebuilt picture draws them differently.
    pub fn assign_sprites(&mut self, picture: &Picture, is_rebuilt: bool) {
        let Some(layer) = &self.layer else { return };
        for element in &mut self.pool {
            let is_outdated = element.current.as_ref().is_some_and(|(message, sprite)| {
                !self.messages.contains(message) || is_rebuilt && picture.sprite(message).as_ref() != Some(sprite)
            });
            if is_outdated {
                element.hide();
            }
        }
        for message in &self.messages {
            if self.pool.iter().flat_map(|element| &element.current).any(|(current, _)| current == message) {
                continue;
            }
            let Some(sprite) = picture.sprite(message) else { continue };
            let markup = message_markup(&sprite, self.now);
            let is_full = self.pool.len() >= POOL_SIZE;
            let same = self.pool.iter().position(|element| element.current.is_none() && element.markup == markup);
            let idle = self.pool.iter().position(|element| element.current.is_none()).filter(|_| is_full);
            let index = same.or(idle).unwrap_or(self.pool.len());
            if index == self.pool.len() {
                let Some(element) = MessageElement::new(layer, index) else { return };
                self.pool.push(element);
            }
            self.pool[index].show(*message, sprite, markup, self.now);
        }
    }
}

/// A message's click target and symbol.
fn message_markup(sprite: &Sprite, now: Micros) -> String {
    format!("<circle class=\"st-target\" r=\"16\"/>{}", sprite.markup(now))
}

impl MessageElement {
    fn new(layer: &Element, index: usize) -> Option<MessageElement> {
        let root = document().create_element_ns(Some("http://www.w3.org/2000/svg"), "g").ok()?;
        root.set_attribute("data-sprite", &index.to_string()).ok()?;
        root.set_attribute("transform", "translate(0)").ok()?;
        layer.append_child(&root).ok()?;
        Some(MessageElement {
            mover: Movable::new(root.clone()),
            root,
            markup: String::new(),
            current: None,
            position: Point::default(),
            phase: 0,
            is_selected: false,
        })
    }

    fn hide(&mut self) {
        self.current = None;
        let _ = self.root.set_attribute("class", "msg gone");
    }

    fn show(&mut self, message: VisibleMessage, sprite: Sprite, markup: String, now: Micros) {
        self.set_markup(markup);
        (self.phase, self.is_selected) = (sprite.phase(now), false);
        self.current = Some((message, sprite));
        let _ = self.root.set_attribute("class", "msg");
    }

    fn set_markup(&mut self, markup: String) {
        if self.markup != markup {
            self.root.set_inner_html(&markup);
            self.markup = markup;
        }
    }

    fn update(&mut self, now: Micros, selected: Option<MessageId>, reduced_motion: bool) {
        let Some((message, sprite)) = &self.current else { return };
        let at = if reduced_motion { sprite.still_time() } else { now };
        let (position, phase, is_selected) = (sprite.position(at), sprite.phase(at), selected == Some(message.id));
        let markup = (phase != self.phase).then(|| message_markup(sprite, at));
        if position.distance(self.position) >= 0.5 {
            self.position = position;
            self.mover.move_to(position);
        }
        if let Some(markup) = markup {
            self.phase = phase;
            self.set_markup(markup);
        }
        if is_selected != self.is_selected {
            self.is_selected = is_selected;
            let _ = self.root.set_attribute("class", if is_selected { "msg chosen" } else { "msg" });
        }
    }
}
