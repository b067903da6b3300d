//! Stage 3, lines to log events: detects the systems, runs their parsers and separates groups and members.

mod arrangement;
mod context;
mod event;
mod groups;
mod header_recovery;
mod member_names;
mod mixed_files;
mod parsed_logs;
mod patterns;
mod quotes;
mod registry;
mod related;
pub mod samples;
mod selection;
mod simulation_profiles;
mod source;
mod symptoms;
mod system;
mod system_reader;
mod systems;
mod template;
mod unsupported;

pub(crate) use event::{LeaderKind, LogEvent, LogEventKind, RefusalReason, StepDownReason};
pub use groups::GroupInfo;
pub(crate) use member_names::{MemberId, MemberNames, NameOrigin};
pub(crate) use parsed_logs::ParsedLogs;
pub(crate) use quotes::{Passage, fetch_passages, fetch_quotes};
pub(crate) use registry::{Detection, SYSTEMS};
pub use related::{RelatedEvent, RelatedKind};
pub(crate) use selection::{ParsedInput, Selection, find_group};
pub(crate) use simulation_profiles::{DurableState, SimulationProfile};
pub(crate) use source::{LogSource, Position};
pub(crate) use symptoms::{Epochs, Failure, Notice, StallKind, Symptom, SymptomKind};
pub(crate) use system::System;
pub(crate) use systems::zookeeper::SYSTEM as ZOOKEEPER;
