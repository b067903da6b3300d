//! The binary encoding of captions and of a scenario's `figure` section.

use super::actions::{read_fault, write_fault};
use super::base64_checksum::MAX_LINK_CHARS;
use super::codec::{Decoder, Encoder};
use super::extension::{read_option_extension, sections_for, write_extension};
use super::scenario::{MAX_ENTRIES, read_algorithm, read_scenario, read_trigger, write_scenario, write_trigger};
use super::values::{read_duration, write_duration};
use crate::figure_rules::MAX_OPTIONS;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{Caption, Figure, FigureButton, FigureChoices, FigureOption, Scenario, StageLayer};

pub fn write_captions(captions: &[Caption], encoder: &mut Encoder) {
    encoder.write_list(captions, |caption, encoder| {
        encoder.write_varint(caption.position as u64);
        write_trigger(caption.trigger, encoder);
        encoder.write_str(&caption.text);
    });
}

pub fn read_captions(decoder: &mut Decoder<'_>) -> Vec<Caption> {
    decoder.read_list(MAX_ENTRIES, |decoder| Caption {
        position: decoder.read_varint_up_to(MAX_ENTRIES as u64) as usize,
        trigger: read_trigger(decoder),
        text: decoder.read_str(MAX_LINK_CHARS).into(),
    })
}

pub fn write_figure(Figure { show, button, .. }: &Figure, encoder: &mut Encoder) {
    encoder.write_bool(show.is_some());
    if let Some(layers) = show {
        encoder.write_list(layers, |&layer, encoder| encoder.write_u8(layer as u8));
    }
    encoder.write_bool(button.is_some());
    if let Some(button) = button {
        encoder.write_str(&button.label);
        encoder.write_list(&button.actions, write_fault);
        write_captions(&button.captions, encoder);
    }
}

pub fn read_figure(decoder: &mut Decoder<'_>) -> Figure {
    let show = decoder.read_bool().then(|| {
        // A later release may add layers. The figure is drawn without those.
        let indexes = decoder.read_bytes(u8::MAX.into());
        indexes.iter().filter_map(|&index| Some(StageLayer::ALL.get(usize::from(index))?.0)).collect()
    });
    let button = decoder.read_bool().then(|| FigureButton {
        label: decoder.read_str(MAX_LINK_CHARS).into(),
        actions: decoder.read_list(u8::MAX.into(), read_fault),
        captions: read_captions(decoder),
    });
    Figure { show, button, choices: None }
}

/// Writes each option but the default one as a whole scenario with its extension.
pub fn write_choices(choices: &FigureChoices, encoder: &mut Encoder) {
    encoder.write_str(&choices.label);
    encoder.write_str(&choices.default_label);
    encoder.write_varint(choices.default_index as u64);
    encoder.write_list(&choices.others, |option, encoder| {
        encoder.write_str(&option.label);
        write_duration(option.scenario.until.unwrap_or(0), encoder);
        write_scenario(&option.scenario, encoder);
        write_extension(&sections_for(&Scenario { until: None, ..option.scenario.clone() }), encoder);
    });
}

/// Reads the choices of a scenario that uses `algorithm`. An option can't bring code of its own.
pub fn read_choices(algorithm: Algorithm, decoder: &mut Decoder<'_>) -> Option<FigureChoices> {
    let [label, default_label] = [(); 2].map(|()| decoder.read_str(MAX_LINK_CHARS).to_owned());
    let default_index = decoder.read_u32() as usize;
    let others = decoder.read_list(MAX_OPTIONS, |decoder| {
        let (label, until) = (decoder.read_str(MAX_LINK_CHARS).into(), read_duration(decoder));
        let own_algorithm = read_algorithm(decoder).filter(|own| own.code() == algorithm.code())?;
        let mut scenario = read_scenario(own_algorithm, decoder)?;
        read_option_extension(&mut scenario, decoder);
        scenario.until = Some(until).filter(|&until| until > 0);
        Some(FigureOption { label, scenario })
    });
    let others: Vec<FigureOption> = others.into_iter().collect::<Option<_>>()?;
    (default_index <= others.len()).then_some(FigureChoices { label, default_label, default_index, others })
}
