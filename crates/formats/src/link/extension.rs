//! The extension that may follow a scenario: a list of tagged sections for everything that the flag byte has no bit for.
//!
//! Never reuse a tag.

use super::actions::{read_nodes, write_nodes};
use super::base64_checksum::MAX_LINK_CHARS;
use super::codec::{Decoder, Encoder};
use super::figure::{read_captions, read_choices, read_figure, write_captions, write_choices, write_figure};
use super::scenario::builtin_with_same_texts;
use super::values::{apply_settings, changed_settings, read_duration, read_settings, write_duration, write_settings};
use conclave_engine::scenarios::{MAX_NODES, Scenario};
use conclave_engine::sim::{ClusterLabels, MAX_NODE_ID, Region};
use conclave_text::builtin_caption;

const NAMES_TAG: u8 = 0;
const REGIONS_TAG: u8 = 1;
const CAPTIONS_TAG: u8 = 2;
const FIGURE_TAG: u8 = 3;
const CHOICES_TAG: u8 = 4;
const UNTIL_TAG: u8 = 5;
/// Sections with this tag or a higher one change the run, so a build that doesn't know one must reject the link. It
/// skips unknown sections with lower tags, which only change how the run is shown.
const FIRST_REQUIRED_TAG: u8 = 128;
const SERVICE_MEMBERS_TAG: u8 = FIRST_REQUIRED_TAG;
const IDS_TAG: u8 = 129;
const APP_TAG: u8 = 130;
const FIRST_UNKNOWN_TAG: u8 = APP_TAG + 1;
const MAX_SECTIONS: usize = 256;

/// A section's tag and contents.
pub type Section = (u8, Vec<u8>);

/// The sections that a scenario needs, in the order of their tags. Most scenarios need none.
pub fn sections_for(scenario: &Scenario) -> Vec<Section> {
    let ClusterLabels { nodes, ids, store, service, regions } = &scenario.labels;
    let mut sections = Vec::new();
    if !nodes.is_empty() || store.is_some() || service.is_some() {
        let mut encoder = Encoder::default();
        encoder.write_list(nodes, |name, encoder| encoder.write_str(name));
        encoder.write_str(store.as_deref().unwrap_or_default());
        encoder.write_str(service.as_deref().unwrap_or_default());
        sections.push((NAMES_TAG, encoder.bytes));
    }
    if !regions.is_empty() {
        let mut encoder = Encoder::default();
        encoder.write_list(regions, |region, encoder| {
            encoder.write_str(&region.name);
            write_nodes(region.nodes, encoder);
        });
        sections.push((REGIONS_TAG, encoder.bytes));
    }
    if !scenario.captions.is_empty() {
        let mut encoder = Encoder::default();
        let mut captions = scenario.captions.clone();
        // A built-in scenario's own captions are left empty, and come from the catalog again when the link opens.
        if let Some(builtin) = builtin_with_same_texts(scenario)
            && (0..captions.len())
                .all(|index| builtin_caption(builtin.id, index) == Some(captions[index].text.as_str()))
        {
            captions.iter_mut().for_each(|caption| caption.text.clear());
        }
        write_captions(&captions, &mut encoder);
        sections.push((CAPTIONS_TAG, encoder.bytes));
    }
    if let Some(figure) = &scenario.figure {
        let mut encoder = Encoder::default();
        write_figure(figure, &mut encoder);
        sections.push((FIGURE_TAG, encoder.bytes));
    }
    if let Some(choices) = scenario.choices() {
        let mut encoder = Encoder::default();
        write_choices(choices, &mut encoder);
        sections.push((CHOICES_TAG, encoder.bytes));
    }
    if let Some(until) = scenario.until {
        let mut encoder = Encoder::default();
        write_duration(until, &mut encoder);
        sections.push((UNTIL_TAG, encoder.bytes));
    }
    if regions.iter().any(|region| !region.members.is_empty()) {
        let mut encoder = Encoder::default();
        regions.iter().for_each(|region| write_nodes(region.members, &mut encoder));
        sections.push((SERVICE_MEMBERS_TAG, encoder.bytes));
    }
    if !ids.0.is_empty() {
        let mut encoder = Encoder::default();
        encoder.write_list(&ids.0, |&id, encoder| encoder.write_varint(id.into()));
        sections.push((IDS_TAG, encoder.bytes));
    }
    if let Some(app) = &scenario.app {
        let mut encoder = Encoder::default();
        write_settings(&changed_settings(app), &mut encoder);
        sections.push((APP_TAG, encoder.bytes));
    }
    sections
}

pub fn write_extension(sections: &[Section], encoder: &mut Encoder) {
    encoder.write_list(sections, |(tag, bytes), encoder| {
        encoder.write_u8(*tag);
        encoder.write_bytes(bytes);
    });
}

pub fn read_extension(scenario: &mut Scenario, decoder: &mut Decoder<'_>) {
    read_sections(scenario, true, decoder);
    restore_builtin_captions(scenario);
}

/// Reads the extension of one of a figure's options, which can't have choices itself.
pub fn read_option_extension(scenario: &mut Scenario, decoder: &mut Decoder<'_>) {
    read_sections(scenario, false, decoder);
    restore_builtin_captions(scenario);
}

fn restore_builtin_captions(scenario: &mut Scenario) {
    let is_blank = !scenario.captions.is_empty() && scenario.captions.iter().all(|caption| caption.text.is_empty());
    if is_blank && let Some(builtin) = builtin_with_same_texts(scenario) {
        for (index, caption) in scenario.captions.iter_mut().enumerate() {
            caption.text = builtin_caption(builtin.id, index).unwrap_or_default().into();
        }
    }
}

fn read_sections(scenario: &mut Scenario, allows_choices: bool, decoder: &mut Decoder<'_>) {
    let labels = &mut scenario.labels;
    let read_name = |decoder: &mut Decoder<'_>| decoder.read_str(MAX_LINK_CHARS).to_owned();
    for _ in 0..decoder.read_len(MAX_SECTIONS) {
        let tag = decoder.read_u8();
        let mut section = Decoder::new(decoder.read_bytes(MAX_LINK_CHARS));
        match tag {
            NAMES_TAG => {
                labels.nodes = section.read_list(MAX_NODES.into(), read_name);
                labels.store = Some(read_name(&mut section)).filter(|name| !name.is_empty());
                labels.service = Some(read_name(&mut section)).filter(|name| !name.is_empty());
            }
            REGIONS_TAG => {
                let read_region = |section: &mut Decoder<'_>| Region {
                    name: read_name(section),
                    nodes: read_nodes(section),
                    ..Region::default()
                };
                labels.regions = section.read_list(MAX_NODES.into(), read_region);
            }
            SERVICE_MEMBERS_TAG => {
                labels.regions.iter_mut().for_each(|region| region.members = read_nodes(&mut section));
            }
            IDS_TAG => {
                let read_id = |section: &mut Decoder<'_>| section.read_varint_up_to(MAX_NODE_ID.into()) as u32;
                labels.ids.0 = section.read_list(MAX_NODES.into(), read_id);
            }
            APP_TAG => {
                if !apply_settings(scenario.app.get_or_insert_default(), &read_settings(&mut section)) {
                    section.fail();
                }
            }
            CAPTIONS_TAG => scenario.captions = read_captions(&mut section),
            FIGURE_TAG => scenario.figure = Some(read_figure(&mut section)),
            UNTIL_TAG => scenario.until = Some(read_duration(&mut section)).filter(|&until| until > 0),
            CHOICES_TAG if allows_choices => {
                match (&mut scenario.figure, read_choices(scenario.algorithm, &mut section)) {
                    (Some(figure), Some(choices)) => figure.choices = Some(choices),
                    _ => section.fail(),
                }
            }
            CHOICES_TAG | FIRST_UNKNOWN_TAG.. => section.fail(),
            _ => continue,
        }
        if !section.is_valid() || !section.is_at_end() {
            decoder.fail();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use conclave_engine::scenarios::algorithm_registry::Algorithm;

    /// The node names that decoding `sections` gives, or `None` if they are invalid.
    fn names_from(sections: &[Section]) -> Option<Vec<String>> {
        let (mut encoder, mut scenario) = (Encoder::default(), Scenario::new(Algorithm::first()));
        write_extension(sections, &mut encoder);
        let mut decoder = Decoder::new(&encoder.bytes);
        read_extension(&mut scenario, &mut decoder);
        (decoder.is_valid() && decoder.is_at_end()).then_some(scenario.labels.nodes)
    }

    #[test]
    fn unknown_sections_are_skipped_unless_they_change_the_run() {
        let names = || (NAMES_TAG, vec![1, 1, b'a', 0, 0]);
        assert_eq!(names_from(&[(127, vec![9, 9]), names()]), Some(vec!["a".to_owned()]));
        assert_eq!(names_from(&[names(), (FIRST_UNKNOWN_TAG, Vec::new())]), None);
    }

    #[test]
    fn a_known_section_must_have_exactly_its_length() {
        assert_eq!(names_from(&[(NAMES_TAG, vec![1, 1, b'a', 0])]), None);
        assert_eq!(names_from(&[(NAMES_TAG, vec![1, 1, b'a', 0, 0, 0])]), None);
    }
}
