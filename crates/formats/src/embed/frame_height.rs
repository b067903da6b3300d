//! Computes the iframe height that fits an embed legibly without wasting space.

use crate::url::Controls;

/// Below this width, the store's write log collapses to a strip and text wraps.
pub const NARROW_WIDTH_PX: f64 = 480.0;

/// The embed's preferred height for a width, both in CSS pixels. For example, 640 gives 400 and 320 gives 480.
pub fn preferred_height(width: f64, controls: Controls) -> u32 {
    let width = width.clamp(200.0, 2_000.0);
    let height = match width < NARROW_WIDTH_PX {
        true => (width * 0.8 + 224.0).min(560.0),
        false => (width * 0.42 + 131.2).clamp(360.0, 640.0),
    };
    let hidden_bar_height = if controls == Controls::None { 48.0 } else { 0.0 };
    (height - hidden_bar_height) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn preferred_height_matches_standard_sizes_and_stays_in_range() {
        assert_eq!((preferred_height(640.0, Controls::Full), preferred_height(320.0, Controls::Full)), (400, 480));
        assert_eq!(preferred_height(320.0, Controls::None), 432);
        let heights: Vec<u32> = (100..3_000).map(|width| preferred_height(f64::from(width), Controls::Full)).collect();
        assert!(heights.iter().all(|height| (300..=640).contains(height)));
        assert_eq!(preferred_height(f64::NAN, Controls::Full), 0, "an invalid width gives zero height");
    }
}
