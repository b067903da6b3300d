//! Where the recorded opening (`src/js/boot/opening`) has got to, so that the simulator can take over from there.

use crate::ui::browser::dom;
use conclave_engine::sim::Micros;

pub(super) struct Opening {
    pub now: Micros,
    /// The width and the height that its picture was recorded at.
    pub picture_size: (f64, f64),
}

impl Opening {
    /// `None` unless the opening is on screen.
    pub fn current() -> Option<Opening> {
        let element = dom::query("#opening")?;
        let number = |name: &str| element.get_attribute(name)?.parse::<u64>().ok();
        let picture_size = (number("data-width")? as f64, number("data-height")? as f64);
        Some(Opening { now: number("data-now")?, picture_size })
    }
}
