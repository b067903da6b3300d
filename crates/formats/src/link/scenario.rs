//! The binary encoding of a scenario and its user actions.

use super::actions::{
    read_disk, read_fault, read_link_config, read_nodes, write_disk, write_fault, write_link_config, write_nodes,
};
use super::base64_checksum::MAX_LINK_CHARS;
use super::code::{read_code, write_code};
use super::codec::{Decoder, Encoder};
use super::values::{
    apply_settings, changed_settings, read_duration, read_pairs, read_process, read_range, read_settings,
    write_duration, write_pairs, write_process, write_range, write_settings,
};
use conclave_engine::playback::UserAction;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::scenarios::custom_code::CUSTOM_KEY;
use conclave_engine::scenarios::{Condition, Entry, InitialState, Scenario, Trigger};
use conclave_engine::sim::facts::TransitionKind;
use conclave_engine::sim::{DiskConfig, END_OF_TIME};
use conclave_text::title_and_summary;

/// A link is invalid if it has more script entries, network link overrides or initial states than this.
pub const MAX_ENTRIES: usize = 10_000;
const MAX_USER_ACTIONS: usize = 20_000;

pub fn write_scenario(scenario: &Scenario, encoder: &mut Encoder) {
    encoder.write_u8(scenario.algorithm.key());
    if let Some(code) = scenario.algorithm.code() {
        write_code(code, encoder);
    }
    let preset = scenario.algorithm.presets().iter().position(|&preset| preset == scenario.preset);
    encoder.write_u8(preset.unwrap_or(0) as u8);
    write_settings(&scenario.settings, encoder);
    encoder.write_u8(scenario.nodes);
    encoder.write_varint(scenario.seed);
    let groups = [
        changed_settings(&scenario.network),
        changed_settings(&scenario.pauses),
        changed_settings(&scenario.workload),
        changed_settings(&scenario.store),
    ];
    let has = |index: usize| u8::from(!groups[index].is_empty()) << index;
    // A bit mask records which optional sections follow.
    encoder.write_u8(
        (0..4).fold(0, |bits, index| bits | has(index))
            | u8::from(!scenario.links.is_empty()) << 4
            | u8::from(!scenario.initial.is_empty()) << 5
            | u8::from(!scenario.script.is_empty()) << 6
            | u8::from(!scenario.title.is_empty() || !scenario.description.is_empty()) << 7,
    );
    groups.iter().filter(|group| !group.is_empty()).for_each(|group| write_settings(group, encoder));
    if !scenario.links.is_empty() {
        encoder.write_list(&scenario.links, |&(from, to, network), encoder| {
            write_process(from, encoder);
            write_process(to, encoder);
            write_link_config(network, encoder);
        });
    }
    if !scenario.initial.is_empty() {
        encoder.write_list(&scenario.initial, write_initial);
    }
    if !scenario.script.is_empty() {
        encoder.write_list(&scenario.script, write_entry);
    }
    if !scenario.title.is_empty() || !scenario.description.is_empty() {
        write_texts(scenario, encoder);
    }
}

/// Decodes the algorithm that a scenario starts with. Custom code isn't evaluated yet. Returns `None` if this build
/// doesn't know the algorithm.
pub fn read_algorithm(decoder: &mut Decoder<'_>) -> Option<Algorithm> {
    match decoder.read_u8() {
        CUSTOM_KEY => read_code(decoder),
        key => Algorithm::by_key(key),
    }
}

/// Decodes the rest of a scenario. Returns `None` if this build doesn't know the preset.
pub fn read_scenario(algorithm: Algorithm, decoder: &mut Decoder<'_>) -> Option<Scenario> {
    let mut scenario = Scenario::new(algorithm);
    scenario.preset = algorithm.presets().get(usize::from(decoder.read_u8()))?;
    scenario.settings = read_settings(decoder);
    scenario.nodes = decoder.read_u8();
    scenario.seed = decoder.read_varint();
    let bits = decoder.read_u8();
    let has = |bit: u8| bits >> bit & 1 == 1;
    let is_valid = (!has(0) || apply_settings(&mut scenario.network, &read_settings(decoder)))
        && (!has(1) || apply_settings(&mut scenario.pauses, &read_settings(decoder)))
        && (!has(2) || apply_settings(&mut scenario.workload, &read_settings(decoder)))
        && (!has(3) || apply_settings(&mut scenario.store, &read_settings(decoder)));
    if !is_valid {
        decoder.fail();
    }
    if has(4) {
        let link =
            |decoder: &mut Decoder<'_>| (read_process(decoder), read_process(decoder), read_link_config(decoder));
        scenario.links = decoder.read_list(MAX_ENTRIES, link);
    }
    if has(5) {
        scenario.initial = decoder.read_list(MAX_ENTRIES, read_initial);
    }
    if has(6) {
        scenario.script = decoder.read_list(MAX_ENTRIES, read_entry);
    }
    if has(7) {
        read_texts(&mut scenario, decoder);
    }
    Some(scenario)
}

fn write_initial(initial: &InitialState, encoder: &mut Encoder) {
    write_process(initial.process, encoder);
    let has_disk_timing = initial.disk_override != DiskConfig::default();
    // Bit 0: the process starts down. Bit 1: disk timing follows.
    encoder.write_u8(u8::from(initial.down) | u8::from(has_disk_timing) << 1);
    write_settings(&initial.settings, encoder);
    write_pairs(&initial.disk, encoder);
    if has_disk_timing {
        write_disk(initial.disk_override, encoder);
    }
}

fn read_initial(decoder: &mut Decoder<'_>) -> InitialState {
    let mut initial = InitialState::new(read_process(decoder));
    let bits = decoder.read_varint_up_to(3);
    initial.down = bits & 1 == 1;
    initial.settings = read_settings(decoder);
    initial.disk = read_pairs(decoder, 0);
    if bits & 2 == 2 {
        initial.disk_override = read_disk(decoder);
    }
    initial
}

fn write_entry(entry: &Entry, encoder: &mut Encoder) {
    write_trigger(entry.trigger, encoder);
    write_fault(&entry.action, encoder);
}

fn read_entry(decoder: &mut Decoder<'_>) -> Entry {
    Entry { trigger: read_trigger(decoder), action: read_fault(decoder) }
}

pub fn write_trigger(trigger: Trigger, encoder: &mut Encoder) {
    match trigger {
        Trigger::At(low, high) => {
            encoder.write_u8(0);
            write_range((low, high), encoder);
        }
        Trigger::After(low, high) => {
            encoder.write_u8(1);
            write_range((low, high), encoder);
        }
        Trigger::When(condition) => write_condition(condition, encoder),
    }
}

pub fn read_trigger(decoder: &mut Decoder<'_>) -> Trigger {
    match decoder.read_u8() {
        tag @ 0..=1 => {
            let (low, high) = read_range(decoder);
            if tag == 0 { Trigger::At(low, high) } else { Trigger::After(low, high) }
        }
        tag => Trigger::When(read_condition(tag, decoder)),
    }
}

/// Encodes the condition of a `when` trigger as a tag and its arguments. Tags 0 and 1 belong to the time triggers.
/// Never reuse a tag.
fn write_condition(condition: Condition, encoder: &mut Encoder) {
    match condition {
        Condition::Quiet(duration) => {
            encoder.write_u8(2);
            write_duration(duration, encoder);
        }
        Condition::Elected => encoder.write_u8(3),
        Condition::Leader => encoder.write_u8(4),
        Condition::Leaderless => encoder.write_u8(5),
        Condition::TwoLeaders => encoder.write_u8(6),
        Condition::QuorumFollows => encoder.write_u8(7),
        Condition::SplitVote => encoder.write_u8(8),
        Condition::Violation => encoder.write_u8(9),
        Condition::WriteRejected => encoder.write_u8(11),
        Condition::StoreCorrupted => encoder.write_u8(12),
        Condition::RunClaimed => encoder.write_u8(13),
        Condition::InvoiceSent => encoder.write_u8(14),
        Condition::Transition(kind, nodes) => {
            encoder.write_u8(15);
            encoder.write_u8(kind.index() as u8);
            if let TransitionKind::Received(message) = kind {
                encoder.write_u8(message);
            }
            write_nodes(nodes, encoder);
        }
        Condition::Working(writes) => {
            encoder.write_u8(10);
            encoder.write_varint(u64::from(writes));
        }
    }
}

fn read_condition(tag: u8, decoder: &mut Decoder<'_>) -> Condition {
    match tag {
        2 => Condition::Quiet(read_duration(decoder)),
        3 => Condition::Elected,
        4 => Condition::Leader,
        5 => Condition::Leaderless,
        6 => Condition::TwoLeaders,
        7 => Condition::QuorumFollows,
        8 => Condition::SplitVote,
        9 => Condition::Violation,
        10 => Condition::Working(decoder.read_u32()),
        11 => Condition::WriteRejected,
        12 => Condition::StoreCorrupted,
        13 => Condition::RunClaimed,
        14 => Condition::InvoiceSent,
        15 => match TransitionKind::ALL.get(usize::from(decoder.read_u8())) {
            Some((TransitionKind::Received(_), _)) => {
                Condition::Transition(TransitionKind::Received(decoder.read_u8()), read_nodes(decoder))
            }
            Some(&(kind, _)) => Condition::Transition(kind, read_nodes(decoder)),
            None => decoder.fail_with(Condition::Elected),
        },
        _ => decoder.fail_with(Condition::Elected),
    }
}

/// The built-in scenario that has the same title and description.
pub fn builtin_with_same_texts(scenario: &Scenario) -> Option<&'static BuiltinScenario> {
    let texts = Some((scenario.title.as_str(), scenario.description.as_str()));
    BuiltinScenario::all().find(|builtin| title_and_summary(builtin.id) == texts)
}

/// Writes the title and description, or just an id if they match a built-in scenario.
fn write_texts(scenario: &Scenario, encoder: &mut Encoder) {
    if let Some(builtin) = builtin_with_same_texts(scenario) {
        encoder.write_u8(0);
        return encoder.write_str(builtin.id);
    }
    encoder.write_u8(1);
    encoder.write_str(&scenario.title);
    encoder.write_str(&scenario.description);
}

fn read_texts(scenario: &mut Scenario, decoder: &mut Decoder<'_>) {
    if decoder.read_varint_up_to(1) == 1 {
        scenario.title = decoder.read_str(MAX_LINK_CHARS).into();
        scenario.description = decoder.read_str(MAX_LINK_CHARS).into();
    } else if let Some((title, about)) = title_and_summary(decoder.read_str(64)) {
        (scenario.title, scenario.description) = (title.into(), about.into());
    }
}

/// Writes user actions, each with its time as a delta from the previous one.
pub fn write_user_actions(user_actions: &[UserAction], encoder: &mut Encoder) {
    let mut previous = 0;
    encoder.write_list(user_actions, |action, encoder| {
        write_duration(action.at.saturating_sub(previous), encoder);
        encoder.write_varint(u64::from(action.after_steps));
        write_fault(&action.fault, encoder);
        previous = action.at;
    });
}

pub fn read_user_actions(decoder: &mut Decoder<'_>) -> Vec<UserAction> {
    let mut at = 0;
    decoder.read_list(MAX_USER_ACTIONS, |decoder| {
        at = (at + read_duration(decoder)).min(END_OF_TIME);
        UserAction { at, after_steps: decoder.read_u32(), fault: read_fault(decoder) }
    })
}
