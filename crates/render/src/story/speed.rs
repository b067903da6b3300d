//! The playback speeds, and which one a run starts at.

use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_formats::Setup;

/// The playback speeds: ratios of simulated time to real time, as fractions.
pub const SPEEDS: [(u32, u32); 14] = [
    (1, 1000),
    (1, 500),
    (1, 200),
    (1, 100),
    (1, 50),
    (1, 20),
    (1, 10),
    (1, 8),
    (1, 5),
    (1, 2),
    (1, 1),
    (2, 1),
    (5, 1),
    (10, 1),
];
/// At the default speed, the first leader should be elected within this much real time.
const TARGET_ELECTION_WALL_TIME: Micros = 3_200 * MILLISECOND;

/// The index in `SPEEDS` at which a run plays unless the user picks another: the slowest speed that covers
/// `Setup::time_scale` within `TARGET_ELECTION_WALL_TIME`.
pub fn default_speed(setup: &Setup) -> usize {
    let time_scale = setup.time_scale();
    let is_fast_enough = |&(numerator, denominator): &(u32, u32)| {
        time_scale * u64::from(denominator) / u64::from(numerator) <= TARGET_ELECTION_WALL_TIME
    };
    SPEEDS.iter().position(is_fast_enough).unwrap_or(10).clamp(4, 10)
}

/// The indexes in `SPEEDS` that the speed menu offers. A link or a key may have set another speed, `current`, which then
/// takes the place of the one furthest from it.
pub fn menu_speeds(current: Option<usize>) -> Vec<usize> {
    let mut speeds = vec![2, 4, 6, 9, 10, 12];
    if let Some(current) = current.filter(|current| !speeds.contains(current)) {
        speeds.remove(if current < SPEEDS.len() / 2 { speeds.len() - 1 } else { 0 });
        speeds.insert(speeds.partition_point(|&speed| speed < current), current);
    }
    speeds
}
