//! The default time range of an exported image.

use conclave_render::export::ExportError;
use conclave_state::export_range::{after_error, ending_at};

#[test]
fn the_range_includes_a_recent_action_and_has_a_minimum_length() {
    for (action, start) in [(None, 4_700), (Some(4_990), 4_700), (Some(2_000), 1_950), (Some(1_999), 4_700)] {
        assert_eq!(ending_at(5_000, action), (start, 5_000));
    }
    assert_eq!(ending_at(20, Some(10)), (0, 20));
}

#[test]
fn an_empty_range_grows_and_a_dense_one_shrinks_until_it_cannot() {
    let too_long = ExportError::SpanTooLong { items: "messages", limit: 1, fits: None };
    assert_eq!(after_error((0, 0), &ExportError::EmptySpan), Some((0, 1_000)));
    assert_eq!(after_error((100, 400), &too_long), Some((200, 400)));
    assert_eq!(after_error((399, 400), &too_long), None);
}
