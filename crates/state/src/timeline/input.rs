//! What pointers, the wheel and keys do on the timeline. Each `x` is in pixels from its left edge.

use super::viewport::Viewport;
use crate::open_run::OpenRun;
use crate::selection::Selection;
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_render::timeline::hit_test::Hit;

/// The factor by which a key or a button scales the visible time range.
pub const ZOOM_OUT: f64 = 1.6;
pub const ZOOM_IN: f64 = 1.0 / ZOOM_OUT;
/// A press that moves no farther than this is a click.
const CLICK_TOLERANCE_PX: f64 = 4.0;

/// A finger or mouse button that is currently down.
#[derive(Clone, Copy, Debug)]
pub(super) struct ActivePointer {
    id: i32,
    x: f64,
}

/// A single-pointer gesture, which ends as either a click or a drag.
#[derive(Clone, Debug)]
pub(super) struct Press {
    x: f64,
    hit: Option<Hit>,
    /// Whether the pointer moved far enough to make this a drag.
    moved: bool,
    was_playing: bool,
}

impl Viewport {
    /// Whether a click or a drag is under way.
    pub fn is_pressed(&self) -> bool {
        self.press.is_some()
    }

    pub fn is_pointer_down(&self, id: i32) -> bool {
        self.pointers.iter().any(|pointer| pointer.id == id)
    }

    /// Pauses the run. The first pointer also seeks, unless it has `hit` an event or a message.
    pub fn pointer_down(&mut self, run: &mut OpenRun, id: i32, x: f64, hit: Option<Hit>) {
        let was_playing = run.is_playing();
        run.set_playing(false);
        self.pointers.push(ActivePointer { id, x });
        let is_first = self.pointers.len() == 1;
        if is_first && hit.is_none() {
            self.seek_to(run, x);
        }
        self.press = is_first.then_some(Press { x, hit, moved: false, was_playing });
    }

    /// One pointer seeks, and two zoom.
    pub fn pointer_move(&mut self, run: &mut OpenRun, id: i32, x: f64) {
        let Some(index) = self.pointers.iter().position(|pointer| pointer.id == id) else { return };
        let before = std::mem::replace(&mut self.pointers[index].x, x);
        if !self.is_slim()
            && let [one, other] = self.pointers[..]
        {
            let previous = if index == 0 { [before, other.x] } else { [one.x, before] };
            return self.pinch(run, previous, [one.x, other.x]);
        }
        let Some(press) = &mut self.press else { return };
        press.moved |= (x - press.x).abs() > CLICK_TOLERANCE_PX;
        if !press.moved {
            return;
        }
        if !self.is_slim() {
            self.scroll_at_edge(run, x);
        }
        self.seek_to(run, x);
    }

    pub fn pointer_up(&mut self, run: &mut OpenRun, id: i32) {
        self.pointers.retain(|pointer| pointer.id != id);
        let Some(press) = self.press.take() else { return };
        match press.hit.filter(|_| !press.moved) {
            Some(target) => {
                run.go_to_event(target.event);
                if let Some(message) = target.message {
                    run.select(Some(Selection::Message(message)));
                }
            }
            // Releasing at the live edge resumes playback if it was running before.
            None => run.set_playing(press.was_playing && run.is_live()),
        }
    }

    fn seek_to(&self, run: &mut OpenRun, x: f64) {
        let at = self.layout(run).time_at(x);
        run.seek((at.max(0.0) as Micros).min(run.latest_time()));
    }

    /// Pans sideways or with Shift, and zooms otherwise. The wheel's movement is in pixels.
    pub fn turn_wheel(&mut self, run: &OpenRun, x: f64, (dx, dy): (f64, f64), has_shift: bool) {
        if has_shift || dx.abs() > dy.abs() {
            return self.pan(run, if dx == 0.0 { dy } else { dx });
        }
        let step = 1.0 + (dy.abs() * 0.0025).min(0.5);
        let factor = if dy > 0.0 { step } else { 1.0 / step };
        if run.is_playing() && self.follows_playhead {
            self.zoom_at_playhead(run, factor);
        } else {
            self.zoom(run, x, factor);
        }
    }

    /// Zooms or seeks for the `key` of a keyboard event. Returns whether the timeline uses that key.
    pub fn press_key(&mut self, run: &mut OpenRun, key: &str, has_shift: bool) -> bool {
        match key {
            "+" | "=" if !self.is_slim() => self.zoom_at_playhead(run, ZOOM_IN),
            "-" if !self.is_slim() => self.zoom_at_playhead(run, ZOOM_OUT),
            "0" if !self.is_slim() => self.zoom_to_fit(run),
            _ => {
                let Some(to) = self.time_for_key(run, key, has_shift) else { return false };
                self.follow_playhead();
                run.pause();
                run.seek(to);
            }
        }
        true
    }

    fn time_for_key(&self, run: &OpenRun, key: &str, has_shift: bool) -> Option<Micros> {
        let now = run.now();
        let newest = run.latest_time();
        let length = self.window().length as Micros;
        let small_step = (length / 100 / MILLISECOND).max(1) * MILLISECOND;
        let step = if has_shift { 10 * small_step } else { small_step };
        Some(match key {
            "ArrowLeft" | "ArrowDown" => now.saturating_sub(step),
            "ArrowRight" | "ArrowUp" => (now + step).min(newest),
            "PageDown" => now.saturating_sub(length / 4),
            "PageUp" => (now + length / 4).min(newest),
            "Home" => 0,
            "End" => newest,
            _ => return None,
        })
    }
}
