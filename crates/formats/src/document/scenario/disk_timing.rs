//! Parses and writes the disk timing of one process: write time, stall probability and stall time.

use crate::document::setting_values::{expect_probability, expect_value_of_kind, range_to_json};
use crate::document::{ErrorList, Located, aliases, probability_to_string};
use crate::syntax::parser::Member;
use conclave_engine::sim::{DISK_LATENCY_RANGE, DiskConfig, Micros, Value};
use conclave_text::t;

/// The names of the latency, stall probability and stall duration fields of a `slow_disk` action.
pub const SLOW_DISK_FIELDS: &[&str] = &["time", "stall_chance", "stall_time"];
/// The names of the disk latency, stall probability and stall duration fields in a process's `initial` state.
pub const INITIAL_DISK_FIELDS: &[&str] = &["disk_time", "disk_stall_chance", "disk_stall_time"];

/// Parses a disk's write latency, stall probability and stall duration from the fields in `names`, which is
/// `SLOW_DISK_FIELDS` or `INITIAL_DISK_FIELDS`.
pub fn parse_disk_timing(input: &Located<'_>, names: &[&str], errors: &mut ErrorList) -> Option<DiskConfig> {
    let mut optional_time = |name| input.parse_optional(name, |time| expect_write_time(time, errors));
    let (normal_time, stall_time) = (optional_time(names[0]), optional_time(names[2]));
    let stall_probability = input.child(names[1]).map_or(Some(0), |input| expect_probability(&input, errors));
    let disk = DiskConfig { latency: normal_time?, stall_probability: stall_probability?, stall_latency: stall_time? };
    match input.child(names[2]) {
        Some(time) if disk.stall_probability == 0 => {
            errors.report(&time, t!("error-stall-probability-missing", field = aliases::standard(names[1])))
        }
        _ => Some(disk),
    }
}

fn expect_write_time(input: &Located<'_>, errors: &mut ErrorList) -> Option<(Micros, Micros)> {
    match expect_value_of_kind(DISK_LATENCY_RANGE, input, errors)? {
        Value::Range(low, high) => Some((low, high)),
        _ => None,
    }
}

pub fn disk_timing_to_json(disk: DiskConfig, names: &[&str]) -> Vec<Member> {
    let normal_time = disk.latency.map(|time| Member::new(names[0], range_to_json(time)));
    let stalls =
        (disk.stall_probability > 0).then(|| Member::new(names[1], probability_to_string(disk.stall_probability)));
    let stall = disk.stall_latency.map(|time| Member::new(names[2], range_to_json(time)));
    normal_time.into_iter().chain(stalls).chain(stall).collect()
}
