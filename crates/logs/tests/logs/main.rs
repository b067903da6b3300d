//! Tests of the log pipeline, mostly on recordings of real clusters in `tests/golden/logs`.

mod annotated_traces;
mod archives;
mod claims;
mod clock_skew;
mod detection;
mod diagnosis;
mod excerpts;
mod groups;
mod hashicorp;
mod input_formats;
mod layouts;
mod line_order;
mod line_parts;
mod never_invent;
mod observed_runs;
mod partial_evidence;
mod pastes;
mod position;
mod recorded;
mod shared_files;
mod stage_order;
mod systems;
mod trace_values;
mod traces;
mod unknown_layouts;
mod wordings;
