//! The ranges, ticks and labels of plot axes.

use conclave_render::plot_scale::{AxisUnit, PREFER_ZERO, Scale, TIGHT};

fn labels(scale: Scale) -> Vec<String> {
    scale.ticks(6.0).into_iter().map(|tick| scale.format_tick(tick)).collect()
}

#[test]
fn a_linear_axis_ends_on_round_numbers_and_may_start_at_zero() {
    let fit = |threshold| Scale::fit([420_000.0, f64::NAN, 1_430_000.0].into_iter(), false, AxisUnit::Time, threshold);
    assert_eq!(labels(fit(PREFER_ZERO)), ["0 ms", "250 ms", "500 ms", "750 ms", "1 s", "1.25 s", "1.5 s"]);
    assert_eq!((fit(TIGHT).low, fit(TIGHT).high), (400_000.0, 1_600_000.0));
    assert_eq!(fit(TIGHT).with_pixel_range(300.0, 100.0).to_px(1_000_000.0), 200.0);
}

#[test]
fn a_log_axis_spaces_decades_evenly() {
    let scale = Scale::fit([0.0, 1.0, 9_000.0].into_iter(), true, AxisUnit::Count, TIGHT).with_pixel_range(0.0, 400.0);
    assert_eq!(labels(scale), ["1", "10", "100", "1,000", "10,000"]);
    assert!((scale.to_px(10.0) - 100.0).abs() < 1e-6);
}

#[test]
fn an_axis_has_a_range_without_values_and_with_equal_values() {
    let empty = Scale::fit(std::iter::empty(), false, AxisUnit::Proportion, TIGHT);
    assert_eq!(labels(empty), ["0%", "20%", "40%", "60%", "80%", "100%"]);
    assert_eq!(labels(Scale::fit([3.0, 3.0].into_iter(), false, AxisUnit::Count, TIGHT)), ["3", "4"]);
}
