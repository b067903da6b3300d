//! Limits the timeline's repaints during playback.

use conclave_render::timeline::TimelineScene;

/// Minimum wall-clock time between repaints during playback.
const MIN_REPAINT_INTERVAL_MS: f64 = 190.0;
/// Repaint this often during playback even if nothing moved, to update the time beside the playhead.
const MAX_REPAINT_INTERVAL_MS: f64 = 500.0;

/// A fingerprint of the painted timeline, used to skip repaints that would look the same.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
struct PaintKey {
    /// Start of the visible time window, in half pixels from the start of the run. `now`, the playhead, uses the same
    /// unit.
    from: i64,
    now: i64,
    length: f64,
    milestone_count: usize,
    span_count: usize,
    /// Incremented on user input and on theme or size changes, to force a repaint.
    revision: u32,
}

impl PaintKey {
    fn new(scene: &TimelineScene<'_>, revision: u32) -> PaintKey {
        let half_pixel = (scene.layout.micros_per_px() / 2.0).max(1.0);
        let slot_count = scene.sim.topology().slot_count();
        PaintKey {
            from: (scene.layout.window.from / half_pixel) as i64,
            now: (scene.now as f64 / half_pixel) as i64,
            length: scene.layout.window.length,
            milestone_count: scene.milestones.len(),
            span_count: (0..slot_count).map(|slot| scene.index.lanes.spans(slot).len()).sum(),
            revision,
        }
    }
}

#[derive(Default)]
pub struct RepaintThrottle {
    /// Wall-clock time of the last repaint.
    painted_at_ms: f64,
    key: PaintKey,
}

impl RepaintThrottle {
    pub fn is_too_soon(&self, wall_ms: f64) -> bool {
        wall_ms - self.painted_at_ms < MIN_REPAINT_INTERVAL_MS
    }

    /// Whether a recent repaint looked the same. Zoomed out on a long run, the timeline takes seconds to move one pixel.
    pub fn is_redundant(&self, scene: &TimelineScene<'_>, revision: u32, wall_ms: f64) -> bool {
        wall_ms - self.painted_at_ms < MAX_REPAINT_INTERVAL_MS && self.key == PaintKey::new(scene, revision)
    }

    pub fn record(&mut self, scene: &TimelineScene<'_>, revision: u32, wall_ms: f64) {
        self.painted_at_ms = wall_ms;
        self.key = PaintKey::new(scene, revision);
    }
}
