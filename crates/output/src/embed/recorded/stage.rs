//! Encodes the picture's tracks. Similar values are kept in columns, which compress better than rows.

use conclave_engine::sim::Micros;
use conclave_render::export::{SvgNode, label_width, parse_svg, unescape_xml};
use conclave_render::picture::PartKey;
use conclave_render::recorded::{Flight, PartTracks, StageTracks, Track};
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// The distinct fragments of markup in a recording, which all its runs and layouts share.
#[derive(Default)]
pub(super) struct Shapes {
    pub trees: Vec<Value>,
    pub classes: BTreeSet<String>,
    indexes: BTreeMap<String, usize>,
}

impl Shapes {
    pub fn encode_stage(&mut self, stage: &StageTracks) -> Value {
        let mut parts = Vec::new();
        for (&key, tracks) in &stage.parts {
            if key == PartKey::Messages {
                parts.push(self.encode_flights(&stage.flights));
            } else if !tracks.markup.0.is_empty() {
                parts.push(self.encode_part(key, tracks));
            }
            if key == PartKey::Countdown && !stage.countdown_text.0.is_empty() {
                parts.push(
                    self.encode_part(
                        key,
                        &PartTracks { markup: stage.countdown_text.clone(), ..PartTracks::default() },
                    ),
                );
            }
        }
        let hotspots = encode_track(&stage.hotspots, |_, hotspots| {
            hotspots.iter().map(|(run, hotspot)| json!([run, hotspot.path, hotspot.width])).collect()
        });
        json!({ "width": stage.options.width as u32, "parts": parts, "hotspots": hotspots })
    }

    fn encode_part(&mut self, key: PartKey, tracks: &PartTracks) -> Value {
        self.classes.insert(key.class().to_owned());
        let gauge = |at: Micros, interval: &Option<(Micros, Micros)>| match *interval {
            Some((full_at, empty_at)) => json!([at as i64 - full_at as i64, empty_at.saturating_sub(full_at)]),
            None => Value::Null,
        };
        json!({
            "class": key.class(),
            "shape": encode_track(&tracks.markup, |_, markup| json!(self.index(markup))),
            "place": encode_track(&tracks.place, |_, point| json!(point.to_string())),
            "gauge": encode_track(&tracks.gauge, gauge),
        })
    }

    fn encode_flights(&mut self, flights: &[Flight]) -> Value {
        let (mut motions, mut indexes) = (Vec::new(), BTreeMap::new());
        let motion = |flight: &Flight| {
            let path = flight.path.iter().flat_map(|point| [point.x, point.y]).map(|value| value.round() as i64);
            let motion: Vec<i64> =
                [self.index(&flight.markup) as i64, flight.is_minor.into()].into_iter().chain(path).collect();
            *indexes.entry(motion.clone()).or_insert_with(|| {
                motions.push(motion);
                motions.len() - 1
            })
        };
        let flown: Vec<usize> = flights.iter().map(motion).collect();
        json!({
            "flights": [differences(flights.iter().map(|flight| flight.from)), flown],
            "durations": flights.iter().map(|flight| flight.until - flight.from).collect::<Vec<Micros>>(),
            "motions": motions,
        })
    }

    fn index(&mut self, markup: &str) -> usize {
        if let Some(&index) = self.indexes.get(markup) {
            return index;
        }
        let tree = parse_svg(markup).iter().map(|node| self.encode_node(node)).collect();
        self.trees.push(Value::Array(tree));
        self.indexes.insert(markup.to_owned(), self.trees.len() - 1);
        self.trees.len() - 1
    }

    fn encode_node(&mut self, node: &SvgNode) -> Value {
        let element = match node {
            SvgNode::Text(text) => return json!(unescape_xml(text)),
            SvgNode::Element(element) => element,
        };
        self.classes.extend(element.classes().map(str::to_owned));
        let mut attributes: Map<String, Value> =
            element.attributes.iter().map(|(name, value)| (name.clone(), json!(unescape_xml(value)))).collect();
        attributes.extend(label_width(element).map(|width| ("data-width".to_owned(), json!(width.ceil() as u32))));
        let children = element.children.iter().map(|child| self.encode_node(child));
        Value::Array([json!(element.tag), Value::Object(attributes)].into_iter().chain(children).collect())
    }
}

/// The differences between the times of a track, and its values.
pub(super) fn encode_track<T>(track: &Track<T>, mut encode: impl FnMut(Micros, &T) -> Value) -> Value {
    let values: Vec<Value> = track.0.iter().map(|(at, value)| encode(*at, value)).collect();
    json!([differences(track.0.iter().map(|(at, _)| *at)), values])
}

fn differences(times: impl Iterator<Item = Micros>) -> Vec<Micros> {
    times.scan(0, |previous, at| Some(at - std::mem::replace(previous, at))).collect()
}
