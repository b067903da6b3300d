//! Adjusts the Image tab's default time range, so that every export type has something to show.

use super::range_fields::TimeRange;
use conclave_render::export::ExportError;
use conclave_state::export_range;
use leptos::prelude::*;

/// Changes `range` whenever `output` fails because of it, until the user edits it. Returns a function that sets a new
/// default range.
pub fn keep_default_exportable(
    range: TimeRange,
    output: Memo<Option<Result<String, ExportError>>>,
) -> impl Fn((u64, u64)) + Copy {
    let TimeRange { from, to, .. } = range;
    let default = StoredValue::new((from.get_untracked(), to.get_untracked()));
    let set_default = move |(start, end)| {
        default.set_value((start, end));
        from.set(start);
        to.set(end);
    };
    Effect::new(move |_| {
        let (start, end) = (from.get(), to.get());
        if default.get_value() != (start, end) {
            return;
        }
        let adjusted = output.with(|output| export_range::after_error((start, end), output.as_ref()?.as_ref().err()?));
        if let Some(adjusted) = adjusted {
            set_default(adjusted);
        }
    });
    set_default
}
