//! Share links: a complete run, the playback position and a digest of the history, in a few hundred characters.
//!
//! Links from every past version must open whole, and run on today's simulation. Omitted settings take their preset's
//! current values. The files in `tests/golden` guard against changes to keys and tags.
//!
//! # Format
//!
//! A generated link has the form `s=1.<payload>.<check>`. `1` is the format version, and the payload is unpadded
//! base64url. The check is the first 30 bits of the CRC-32 (IEEE) of all characters before the last period, as 5
//! base64url characters.
//!
//! # Payload, version 1
//!
//! The payload uses the postcard wire format. Integers are LEB128, with zigzag encoding if they are signed. A Boolean
//! is one byte, 0 or 1. Lists and strings are prefixed with their length, and times are in microseconds.
//!
//! The fields appear in this order:
//!
//! 1. The engine revision, an integer.
//! 2. A type byte: 0 for one run or 1 for a pair, plus 2 if any scenario needs the extension.
//! 3. The scenarios, each followed by its extension if the type says so.
//! 4. A list of user actions, each with the time since the previous one, the steps already taken at that instant, and
//!    the action.
//! 5. The playback position: the time, then 1 + the steps and actions completed by then (0 means all that are due).
//! 6. The furthest position played, encoded likewise but relative to the playback position.
//! 7. The selection: 0 for none, 1 for a process, 2 for a link (two processes), 3 for a message (sender, recipient,
//!    number).
//! 8. A list of history checksums, one per run: the event count, a 4-byte digest and a list of checkpoints. A
//!    checkpoint is the event count since the previous one and a 1-byte digest.
//!
//! # Scenarios
//!
//! A scenario is encoded in this order:
//!
//! 1. The algorithm's key. Key 9 stands for a custom algorithm, and is followed by its code.
//! 2. The preset's index.
//! 3. The settings that differ from the preset, as a count followed by key-value pairs.
//! 4. The number of nodes.
//! 5. The seed.
//! 6. A byte of flags, followed by one section for each flag that is set. Bit 0 is the least significant bit.
//!
//! Bits 0 to 3 are the network, pauses, workload and store, each encoded like settings against its defaults. Bits 4 to
//! 6 are lists: per-link settings, initial states and the script. Bit 7 is the text: 0 and a built-in scenario's ID, or
//! 1, a title and a description.
//!
//! # Extension
//!
//! The extension is a list of sections, each with a tag byte and a byte list. The extension is omitted if the run needs
//! no sections.
//!
//! - Tag 0, Names: The list of node names, the store's name and the service's name. An empty string means no name.
//! - Tag 1, Regions: A list of names, each with a set of nodes.
//! - Tag 2, Captions: A list. Each entry holds the number of script entries before it, a trigger as in the script, and
//!   the text.
//! - Tag 3, Figure: A Boolean and, if it is true, the list of layer indexes. Then a Boolean and, if it is true, the
//!   button's label, list of actions and list of captions.
//! - Tag 4, Choices: The label, the default option's label and its index, and a list of the other options. Each holds
//!   its label, its `until` time or 0, a scenario and that scenario's extension. The enclosing scenario is the default
//!   option.
//! - Tag 5, Until: The scenario's `until` time.
//! - Tag 128, Service members: One set of members per region.
//! - Tag 129, IDs: A list with one ID per node.
//! - Tag 130, App: The settings that differ from the defaults.
//!
//! Tags below 128 only affect how a run is shown, so a decoder skips unknown tags in that range. An unknown tag of 128
//! or more makes the link invalid.
//!
//! # Code
//!
//! A custom algorithm's code is stored as its length in UTF-8 bytes, followed by a byte list with the text in raw
//! DEFLATE (RFC 1951). The length must be between 1 and 32,768, and decompression stops at that length. A pair of runs
//! can't contain code. The web app runs the code only with the user's consent.
//!
//! # Values
//!
//! - Setting value: A tag, then the value. The tags are 0 (Boolean), 1 (duration), 2 (range), 3 (count), 4
//!   (probability) and 5 (choice). A range is stored as its lower bound and its width.
//! - Process or role: 0 leader, 1 old leader, 2 candidate, 3 follower, 4 followed, 5 store, 6 + 2(n - 1) for node n,
//!   7 + 2(n - 1) for server n. Where an action accepts a region, 516 is followed by its set of nodes.
//! - Set of nodes: An integer with one bit per node, starting with node 1 in the least significant bit.
//! - Action: Its number in `crates/engine/src/sim/faults/descriptions.rs`, then its fields in the order listed there.
//! - Initial state: The process, a byte of flags (1 if it is down, 2 if it has its own disk latency), its settings, its
//!   disk contents and any disk latency.

mod actions;
pub mod base64_checksum;
mod code;
mod codec;
mod comparison;
mod extension;
mod figure;
mod replay_check;
mod scenario;
mod values;

use crate::document::RetiredNames;
use crate::figure_rules::check_figure;
use crate::name_rules::check_labels;
use crate::syntax::url_tokenizer::Url;
use base64_checksum::{MAX_LINK_CHARS, VERSION};
use codec::{Decoder, Encoder};
use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::playback::{ENGINE_REVISION, Recording, UserAction};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{END_OF_TIME, Fault, MessageId, Micros, ProcessId};
use conclave_text::messages::describe_scenario_error;
use conclave_text::{format_number, t};
pub use replay_check::ReplayCheck;
use replay_check::{read_replay_check, write_replay_check};
use values::{read_process, write_process};

/// Longer input is rejected. The limit leaves room for a link of the maximum length that was percent-encoded three
/// times.
const MAX_URL_BYTES: usize = 4 * MAX_LINK_CHARS;

/// The bits of the byte that gives a link's type. With `HAS_EXTENSION`, each scenario is followed by its extension.
const IS_PAIR: u8 = 1;
const HAS_EXTENSION: u8 = 2;

/// The web app warns about links longer than this, because some chat apps truncate them.
pub const LONG_LINK_CHARS: usize = 2_000;

#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(clippy::large_enum_variant, reason = "only one value exists at a time")]
pub enum SharedRun {
    Single(Recording),
    /// Two scenarios shown side by side, and the user actions applied to both. A target such as `leader` is resolved
    /// separately on each side.
    Pair(Box<[Scenario; 2]>, Vec<UserAction>),
}

/// The process, network link or message that was selected when the user created the share link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SharedSelection {
    Process(ProcessId),
    Link(ProcessId, ProcessId),
    Message(MessageId),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShareLink {
    pub shared: SharedRun,
    /// The playback position at which the link opens the run.
    pub moment: Moment,
    /// The latest position that the user had reached.
    pub furthest: Moment,
    pub selection: Option<SharedSelection>,
    /// The revision of the engine that created the link.
    pub engine_revision: u32,
    /// Fingerprints that detect a diverging replay: one per run, or none if the run was never played.
    pub replay_checks: Vec<ReplayCheck>,
    /// The settings that were dropped when the link was read.
    pub retired: RetiredNames,
}

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum LinkError {
    /// The link was truncated or altered.
    #[error("{}", t!("url-checksum-mismatch"))]
    Corrupted,
    /// The link has a newer format version than this build supports.
    #[error("{}", t!("url-newer-format", format = *.0, supported = VERSION))]
    UnsupportedVersion(u32),
    #[error("{}", t!("url-too-long", limit = format_number(MAX_LINK_CHARS as u64)))]
    TooLong,
    /// The checksum matches, but the link doesn't describe a valid run.
    #[error("{}", t!("url-invalid-run", reason = .0))]
    InvalidRun(String),
    /// The link has custom code that may not run yet. Parse the link again after loading this algorithm.
    #[error("{}", t!("error-code-not-allowed"))]
    NeedsCode(Algorithm),
    /// The link's custom code has a mistake.
    #[error("{}", t!("url-invalid-code", reason = .0))]
    InvalidCode(String),
    /// One side of a comparison has custom code.
    #[error("{}", t!("error-code-unsupported"))]
    CodeInComparison,
}

impl LinkError {
    fn undecodable() -> LinkError {
        LinkError::InvalidRun(t!("url-undecodable").into())
    }
}

/// A valid run or exercise doesn't fit in a link, so a link to it would not open.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub enum LinkLimitError {
    #[error("{}", t!("url-over-limit", length = format_number(*length as u64), limit = format_number(*limit as u64)))]
    TooLong { length: usize, limit: usize },
    #[error("{}", t!("url-partition-too-large", limit = actions::MAX_GROUP_LEN))]
    PartitionTooLarge,
}

impl LinkLimitError {
    /// Checks the length of an encoded run or exercise, which is the value of a URL's `s` or `e` parameter.
    ///
    /// # Errors
    /// The payload is too long to be decoded.
    pub fn check_length(payload: &str) -> Result<(), LinkLimitError> {
        let (length, limit) = (payload.len(), MAX_LINK_CHARS);
        if length > limit { Err(LinkLimitError::TooLong { length, limit }) } else { Ok(()) }
    }
}

impl ShareLink {
    /// A link to the player's run at its current position.
    pub fn from_player(player: &Player, selection: Option<SharedSelection>) -> ShareLink {
        ShareLink {
            shared: SharedRun::Single(player.recording().clone()),
            moment: player.moment(),
            furthest: player.furthest_moment(),
            selection,
            engine_revision: ENGINE_REVISION,
            replay_checks: vec![ReplayCheck::new(player.sim(), player.digest_trail())],
            retired: RetiredNames::default(),
        }
    }

    /// A link that opens `recording` at time `at`.
    pub fn from_recording(recording: Recording, at: Micros) -> ShareLink {
        let moment = Moment { at, steps: u64::MAX };
        ShareLink {
            shared: SharedRun::Single(recording),
            moment,
            furthest: moment,
            selection: None,
            engine_revision: ENGINE_REVISION,
            replay_checks: Vec::new(),
            retired: RetiredNames::default(),
        }
    }

    /// Encodes the link as `1.<base64url>.<checksum>`.
    pub fn encode(&self) -> String {
        let mut encoder = Encoder::default();
        encoder.write_varint(u64::from(self.engine_revision));
        let (link_type, user_actions) = match &self.shared {
            SharedRun::Single(recording) => (0, &recording.actions),
            SharedRun::Pair(_, user_actions) => (IS_PAIR, user_actions),
        };
        let extensions: Vec<_> = self.scenarios().iter().map(extension::sections_for).collect();
        let has_extension = extensions.iter().any(|sections| !sections.is_empty());
        encoder.write_u8(link_type | if has_extension { HAS_EXTENSION } else { 0 });
        for (scenario, sections) in self.scenarios().iter().zip(&extensions) {
            scenario::write_scenario(scenario, &mut encoder);
            if has_extension {
                extension::write_extension(sections, &mut encoder);
            }
        }
        scenario::write_user_actions(user_actions, &mut encoder);
        write_moment(self.moment, Moment::default(), &mut encoder);
        write_moment(self.furthest, self.moment, &mut encoder);
        write_selection(self.selection, &mut encoder);
        encoder.write_list(&self.replay_checks, write_replay_check);
        base64_checksum::encode_envelope(&encoder.bytes)
    }

    /// Checks that the link can be decoded again after `encode`.
    ///
    /// # Errors
    /// The run exceeds a limit of the link format.
    pub fn check_limits(&self) -> Result<(), LinkLimitError> {
        // A run with too many script entries or user actions fails this check too.
        LinkLimitError::check_length(&self.encode())?;
        let is_too_large = |fault: &Fault| match fault {
            Fault::Partition(groups) => {
                groups.iter().map(Vec::len).fold(groups.len(), usize::max) > actions::MAX_GROUP_LEN
            }
            _ => false,
        };
        let has_large_partition = |Recording { scenario, actions }: &Recording| {
            scenario
                .script
                .iter()
                .map(|entry| &entry.action)
                .chain(actions.iter().map(|it| &it.fault))
                .chain(scenario.button_actions())
                .any(is_too_large)
        };
        if self.all_recordings().iter().any(has_large_partition) {
            Err(LinkLimitError::PartitionTooLarge)
        } else {
            Ok(())
        }
    }

    /// Decodes and validates a bare payload, a fragment such as `#s=...` or a full URL.
    ///
    /// # Errors
    /// Fails if the link is too long, corrupted or from a newer version, or if its run is invalid.
    pub fn parse(text: &str) -> Result<ShareLink, LinkError> {
        if text.len() > MAX_URL_BYTES {
            return Err(LinkError::TooLong);
        }
        let payload = link_payload(&Url::parse(text));
        let bytes = base64_checksum::decode_envelope(payload.as_deref().unwrap_or(text.trim()))?;
        let mut decoder = Decoder::new(&bytes);
        let link = read_link(&mut decoder)?;
        if !decoder.is_valid() || !decoder.is_at_end() {
            return Err(LinkError::undecodable());
        }
        let recordings = link.all_recordings();
        for Recording { scenario, .. } in &recordings {
            scenario.open().map_err(|error| LinkError::InvalidRun(describe_scenario_error(&error)))?;
            check_figure(scenario).map_err(|error| LinkError::InvalidRun(error.to_string()))?;
            check_labels(scenario).map_err(|error| LinkError::InvalidRun(error.to_string()))?;
        }
        for recording in &recordings {
            recording.validate().map_err(|error| LinkError::InvalidRun(describe_scenario_error(&error)))?;
        }
        Ok(link)
    }

    /// The link's recordings (a scenario and the user's actions): one, or two for a side-by-side comparison.
    pub fn recordings(&self) -> Vec<Recording> {
        match &self.shared {
            SharedRun::Single(recording) => vec![recording.clone()],
            SharedRun::Pair(sides, actions) => {
                let side = |side: &Scenario| Recording { scenario: side.clone(), actions: actions.clone() };
                sides.iter().map(side).collect()
            }
        }
    }

    /// The link's recordings, followed by the other options of its figure.
    fn all_recordings(&self) -> Vec<Recording> {
        let options = self.scenarios().iter().flat_map(Scenario::other_options);
        self.recordings().into_iter().chain(options.map(|option| Recording::new(option.scenario.clone()))).collect()
    }

    /// The link's scenarios: one, or two for a side-by-side comparison.
    pub fn scenarios(&self) -> &[Scenario] {
        match &self.shared {
            SharedRun::Single(recording) => std::slice::from_ref(&recording.scenario),
            SharedRun::Pair(scenarios, _) => scenarios.as_slice(),
        }
    }
}

/// The encoded run in a URL: the value of the `s` parameter, without any surrounding punctuation.
pub fn link_payload(url: &Url) -> Option<String> {
    let parameter = url.parameters.iter().find(|parameter| parameter.key == "s")?;
    Some(base64_checksum::trim_envelope(&parameter.trimmed_value()))
}

fn read_link(decoder: &mut Decoder<'_>) -> Result<ShareLink, LinkError> {
    let engine_revision = decoder.read_u32();
    let link_type = decoder.read_varint_up_to((IS_PAIR | HAS_EXTENSION).into()) as u8;
    let is_pair = link_type & IS_PAIR != 0;
    let mut retired = RetiredNames::default();
    let mut read_scenario = || {
        let algorithm = scenario::read_algorithm(decoder).ok_or_else(LinkError::undecodable)?;
        if is_pair && algorithm.code().is_some() {
            return Err(LinkError::CodeInComparison);
        }
        code::load_code(algorithm)?;
        let mut scenario = scenario::read_scenario(algorithm, decoder).ok_or_else(LinkError::undecodable)?;
        if link_type & HAS_EXTENSION != 0 {
            extension::read_extension(&mut scenario, decoder);
        }
        retired.take_from(&mut scenario);
        Ok(scenario)
    };
    let mut shared = if is_pair {
        SharedRun::Pair(Box::new([read_scenario()?, read_scenario()?]), scenario::read_user_actions(decoder))
    } else {
        SharedRun::Single(Recording { scenario: read_scenario()?, actions: scenario::read_user_actions(decoder) })
    };
    match &mut shared {
        SharedRun::Single(run) => retired.take_from_actions(&mut run.actions, run.scenario.algorithm),
        // A key that one side has retired may be in use on the other.
        SharedRun::Pair(sides, actions) if sides[0].algorithm == sides[1].algorithm => {
            retired.take_from_actions(actions, sides[0].algorithm);
        }
        SharedRun::Pair(..) => {}
    }
    let moment = read_moment(Moment::default(), decoder);
    let furthest = read_moment(moment, decoder);
    let selection = read_selection(decoder);
    let replay_checks = decoder.read_list(2, read_replay_check);
    Ok(ShareLink { shared, moment, furthest, selection, engine_revision, replay_checks, retired })
}

/// Writes a playback position (time and step count) as a delta from `base`. An encoded step count of 0 means after all
/// events due by that time.
fn write_moment(moment: Moment, base: Moment, encoder: &mut Encoder) {
    encoder.write_varint(moment.at.saturating_sub(base.at));
    let steps = moment.steps.saturating_sub(base.steps);
    encoder.write_varint(if moment.steps == u64::MAX { 0 } else { steps.saturating_add(1) });
}

fn read_moment(base: Moment, decoder: &mut Decoder<'_>) -> Moment {
    let at = base.at + decoder.read_varint_up_to(END_OF_TIME);
    let steps = decoder.read_varint().checked_sub(1).map_or(u64::MAX, |steps| base.steps.saturating_add(steps));
    Moment { at: at.min(END_OF_TIME), steps }
}

fn write_selection(selection: Option<SharedSelection>, encoder: &mut Encoder) {
    match selection {
        None => encoder.write_u8(0),
        Some(SharedSelection::Process(process)) => {
            encoder.write_u8(1);
            write_process(process, encoder);
        }
        Some(SharedSelection::Link(one, other)) => {
            encoder.write_u8(2);
            write_process(one, encoder);
            write_process(other, encoder);
        }
        Some(SharedSelection::Message(id)) => {
            encoder.write_u8(3);
            actions::write_message_id(id, encoder);
        }
    }
}

fn read_selection(decoder: &mut Decoder<'_>) -> Option<SharedSelection> {
    match decoder.read_varint_up_to(3) {
        0 => None,
        1 => Some(SharedSelection::Process(read_process(decoder))),
        2 => Some(SharedSelection::Link(read_process(decoder), read_process(decoder))),
        _ => Some(SharedSelection::Message(actions::read_message_id(decoder))),
    }
}
