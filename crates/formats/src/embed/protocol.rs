//! The `postMessage` protocol between an embed and its host page. Messages are untrusted, so only exact matches of a
//! command have any effect. `docs/embedding.md` lists them for authors.

use super::host_style::{Color, HostStyle, MAX_FONT_BYTES, parse_font};
use crate::syntax::to_json_line;
use crate::url::playback_parameters::parse_speed;
use conclave_engine::sim::{MILLISECOND, Micros, SECOND};
use conclave_text::t;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize, Serializer};

/// The field that marks a message as Conclave's. Its value is the protocol `VERSION`.
pub const NAMESPACE: &str = "conclave";
pub const VERSION: u32 = 1;

/// The fields that the embed reads from a message sent by its host page. All others are ignored.
pub const FIELDS: [&str; 18] = [
    "command",
    "ms",
    "event",
    "scenario",
    "link",
    "document",
    "speed",
    "theme",
    "text",
    "background",
    "accent",
    "font",
    "term1",
    "term2",
    "term3",
    "term4",
    "term5",
    "term6",
];

/// The unvalidated fields of a message that the host page sent to the embedded player.
#[derive(Clone, PartialEq, Debug, Default, Deserialize)]
#[serde(default)]
pub struct CommandMessage {
    pub command: Option<FieldValue>,
    pub ms: Option<FieldValue>,
    pub event: Option<FieldValue>,
    pub scenario: Option<FieldValue>,
    pub link: Option<FieldValue>,
    pub document: Option<FieldValue>,
    pub speed: Option<FieldValue>,
    pub theme: Option<FieldValue>,
    pub text: Option<FieldValue>,
    pub background: Option<FieldValue>,
    pub accent: Option<FieldValue>,
    pub font: Option<FieldValue>,
    pub term1: Option<FieldValue>,
    pub term2: Option<FieldValue>,
    pub term3: Option<FieldValue>,
    pub term4: Option<FieldValue>,
    pub term5: Option<FieldValue>,
    pub term6: Option<FieldValue>,
}

/// A host command with a longer string field is rejected. The limit leaves room for a link to a long run.
pub const MAX_STRING_BYTES: usize = 8_000;
/// A `load` command is rejected if its `document` field, the text of a scenario file, is longer than this.
pub const MAX_DOCUMENT_BYTES: usize = 64_000;
/// The furthest time that the host can seek to in a simulated run.
pub const MAX_SEEK_TIME: Micros = 3_600 * SECOND;
/// The upper bound for numbers in commands. JavaScript represents integers up to this value exactly.
const MAX_SAFE_INTEGER: f64 = 9.0e15;
/// Rate limit for commands from the host page to the embed. Excess commands other than seeks are dropped.
pub const MAX_COMMANDS_PER_SECOND: u32 = 60;

/// The value of one field in a command message from the host page.
#[derive(Clone, PartialEq, Debug, Deserialize)]
#[serde(untagged)]
pub enum FieldValue {
    Number(f64),
    Text(String),
    /// A JSON value that is neither a number nor a string. Its content is discarded.
    Other(IgnoredAny),
}

#[derive(Clone, PartialEq, Debug)]
pub enum Command {
    Play,
    Pause,
    StepForward,
    StepBackward,
    Seek(Micros),
    SeekEvent(u64),
    /// Loads the built-in scenario with this ID.
    LoadScenario(String),
    /// Loads the run that this URL fragment names.
    LoadLink(String),
    /// Loads a scenario from the given text of a scenario file.
    LoadDocument(String),
    /// Loads a trace from a real cluster's logs. It can be large, so it bypasses `CommandMessage`.
    LoadTrace(String),
    SetSpeed((u64, u64)),
    /// Sets the color theme to `auto`, `light` or `dark`.
    SetTheme(&'static str),
    SetStyle(HostStyle),
}

/// A message from the host page isn't a valid command.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum CommandError {
    #[error("{}", t!("embed-command-not-string"))]
    NotAString,
    #[error("{}", t!("embed-unknown-command", name))]
    Unknown { name: String },
    #[error("{}", t!("embed-seek-invalid"))]
    InvalidSeek,
    #[error("{}", t!("embed-load-missing"))]
    MissingRun,
    #[error("{}", t!("embed-load-invalid-link"))]
    InvalidLink,
    #[error("{}", t!("embed-load-invalid-document", limit = MAX_DOCUMENT_BYTES))]
    InvalidDocument,
    #[error("{}", t!("embed-speed-missing"))]
    InvalidSpeed,
    #[error("{}", t!("embed-theme-invalid"))]
    InvalidTheme,
    #[error("{}", t!("embed-style-invalid", limit = MAX_FONT_BYTES))]
    InvalidStyle,
}

impl Command {
    pub fn is_seek(&self) -> bool {
        matches!(self, Command::Seek(_) | Command::SeekEvent(_))
    }

    /// Validates a message from the host page and converts it to a command.
    ///
    /// # Errors
    /// The command is unknown or its arguments are invalid.
    pub fn parse(message: &CommandMessage) -> Result<Command, CommandError> {
        let Some(FieldValue::Text(name)) = &message.command else { return Err(CommandError::NotAString) };
        fn as_str(value: &Option<FieldValue>) -> Option<&str> {
            match value {
                Some(FieldValue::Text(text)) if text.len() <= MAX_STRING_BYTES => Some(text),
                _ => None,
            }
        }
        let integer = |value: &Option<FieldValue>, max: f64| match value {
            Some(FieldValue::Number(number)) if *number >= 0.0 && *number <= max => Some(*number as u64),
            _ => None,
        };
        match name.as_str() {
            "play" => Ok(Command::Play),
            "pause" => Ok(Command::Pause),
            "stepForward" => Ok(Command::StepForward),
            "stepBackward" => Ok(Command::StepBackward),
            "seek" => {
                match (integer(&message.ms, MAX_SAFE_INTEGER / 1_000.0), integer(&message.event, MAX_SAFE_INTEGER)) {
                    (Some(at), _) => Ok(Command::Seek(at * MILLISECOND)),
                    (None, Some(event)) => Ok(Command::SeekEvent(event)),
                    _ => Err(CommandError::InvalidSeek),
                }
            }
            "load" => match (&message.document, as_str(&message.scenario), as_str(&message.link)) {
                (Some(FieldValue::Text(text)), ..) if text.len() <= MAX_DOCUMENT_BYTES => {
                    Ok(Command::LoadDocument(text.clone()))
                }
                (Some(FieldValue::Text(_) | FieldValue::Number(_)), ..) => Err(CommandError::InvalidDocument),
                (_, Some(id), _) if is_slug(id) => Ok(Command::LoadScenario(id.to_owned())),
                (_, None, Some(link)) => route_fragment(link).map(Command::LoadLink).ok_or(CommandError::InvalidLink),
                _ => Err(CommandError::MissingRun),
            },
            "setSpeed" => {
                as_str(&message.speed).and_then(parse_speed).map(Command::SetSpeed).ok_or(CommandError::InvalidSpeed)
            }
            "setTheme" => {
                let theme = ["auto", "light", "dark"].into_iter().find(|&known| as_str(&message.theme) == Some(known));
                theme.map(Command::SetTheme).ok_or(CommandError::InvalidTheme)
            }
            "setStyle" => Ok(Command::SetStyle(HostStyle {
                text: style_field(&message.text, Color::parse)?,
                background: style_field(&message.background, Color::parse)?,
                accent: style_field(&message.accent, Color::parse)?,
                terms: [
                    style_field(&message.term1, Color::parse)?,
                    style_field(&message.term2, Color::parse)?,
                    style_field(&message.term3, Color::parse)?,
                    style_field(&message.term4, Color::parse)?,
                    style_field(&message.term5, Color::parse)?,
                    style_field(&message.term6, Color::parse)?,
                ],
                font: style_field(&message.font, parse_font)?,
            })),
            _ => Err(CommandError::Unknown { name: name.chars().take(24).collect() }),
        }
    }
}

fn style_field<T>(value: &Option<FieldValue>, parse: fn(&str) -> Option<T>) -> Result<Option<T>, CommandError> {
    match value {
        None => Ok(None),
        Some(FieldValue::Text(text)) => parse(text).map(Some).ok_or(CommandError::InvalidStyle),
        Some(_) => Err(CommandError::InvalidStyle),
    }
}

fn is_slug(id: &str) -> bool {
    id.len() <= 64 && id.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-')
}

/// Extracts the fragment from a URL, if it looks like one of the app's routes.
fn route_fragment(link: &str) -> Option<String> {
    let after = link.split_once('#').map_or(link, |(_, after)| after);
    let is_route = after.starts_with('/') && !after.starts_with("//") || after.starts_with("s=");
    (is_route && after.chars().all(|c| c.is_ascii_graphic())).then(|| after.to_owned())
}

/// A message from the embed to its host page.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(tag = "event", rename_all = "lowercase")]
pub enum Event {
    Ready {
        title: String,
        #[serde(rename = "ms", serialize_with = "serialize_ms")]
        at: Micros,
        #[serde(rename = "figure", skip_serializing_if = "std::ops::Not::not")]
        is_figure: bool,
    },
    /// The embed has no run, and waits for a `load` command.
    Waiting,
    StateChange {
        playing: bool,
        #[serde(rename = "ms", serialize_with = "serialize_ms")]
        at: Micros,
        /// The ratio of simulated time to real time, as a fraction. `None` for traces of real logs, whose playback
        /// speed varies with the gaps between events.
        #[serde(serialize_with = "serialize_fraction", skip_serializing_if = "Option::is_none")]
        speed: Option<(u32, u32)>,
    },
    Time {
        #[serde(rename = "ms", serialize_with = "serialize_ms")]
        at: Micros,
    },
    Leader {
        node: String,
        #[serde(rename = "reign", skip_serializing_if = "Option::is_none")]
        term: Option<String>,
        #[serde(rename = "ms", serialize_with = "serialize_ms")]
        at: Micros,
    },
    SplitBrain {
        leaders: Vec<String>,
        #[serde(rename = "ms", serialize_with = "serialize_ms")]
        at: Micros,
    },
    /// The store rejected a write because of its fencing token.
    #[serde(rename = "refused")]
    WriteRejected {
        node: String,
        #[serde(skip_serializing_if = "Option::is_none")]
        token: Option<String>,
        #[serde(rename = "seen", skip_serializing_if = "Option::is_none")]
        highest_token: Option<String>,
        #[serde(rename = "ms", serialize_with = "serialize_ms")]
        at: Micros,
    },
    Error {
        message: String,
    },
    /// A problem that doesn't prevent the run, such as an invalid option.
    Warning {
        message: String,
    },
    /// The reader pressed a key that the embed leaves to the host page.
    Key {
        key: String,
    },
    Resize {
        height: u32,
    },
    /// The player shows custom code and waits for the reader to run it.
    Consent,
}

impl Event {
    /// Serializes the event as one line of JSON, adding the embed protocol's version as `conclave`.
    pub fn to_json(&self) -> String {
        #[derive(Serialize)]
        struct Envelope<'a> {
            conclave: u32,
            #[serde(flatten)]
            event: &'a Event,
        }
        to_json_line(&Envelope { conclave: VERSION, event: self })
    }
}

fn serialize_ms<S: Serializer>(at: &Micros, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_f64(*at as f64 / MILLISECOND as f64)
}

/// Serializes a speed as a fraction, such as `1/50`.
fn serialize_fraction<S: Serializer>(speed: &Option<(u32, u32)>, serializer: S) -> Result<S::Ok, S::Error> {
    match speed {
        Some((numerator, denominator)) => serializer.collect_str(&format_args!("{numerator}/{denominator}")),
        None => serializer.serialize_none(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a command from JSON, as the browser delivers it.
    fn parse(name: &str, fields: &str) -> Result<Command, CommandError> {
        let name = serde_json::Value::from(name);
        Command::parse(&serde_json::from_str(&format!("{{ \"command\": {name}{fields} }}")).expect("JSON"))
    }

    fn parse_with(name: &str, key: &str, value: &str) -> Result<Command, CommandError> {
        parse(name, &format!(", \"{key}\": {}", serde_json::Value::from(value)))
    }

    #[test]
    fn parses_every_command() {
        for (name, command) in [
            ("play", Command::Play),
            ("pause", Command::Pause),
            ("stepForward", Command::StepForward),
            ("stepBackward", Command::StepBackward),
        ] {
            assert_eq!(parse(name, ""), Ok(command));
        }
        assert_eq!(parse("seek", ", \"ms\": 1058"), Ok(Command::Seek(1_058_000)));
        assert_eq!(parse("seek", ", \"event\": 73"), Ok(Command::SeekEvent(73)));
        let load = |key, value: &str| parse_with("load", key, value);
        assert_eq!(load("scenario", "raft-split-vote"), Ok(Command::LoadScenario("raft-split-vote".into())));
        assert_eq!(load("link", "https://a.example/x/#/play/raft?n=3"), Ok(Command::LoadLink("/play/raft?n=3".into())));
        assert_eq!(load("document", "algorithm: raft"), Ok(Command::LoadDocument("algorithm: raft".into())));
        assert_eq!(parse_with("setSpeed", "speed", "1/50"), Ok(Command::SetSpeed((1, 50))));
        assert_eq!(parse_with("setTheme", "theme", "dark"), Ok(Command::SetTheme("dark")));
    }

    #[test]
    fn rejects_malformed_messages() {
        let huge = "x".repeat(MAX_STRING_BYTES + 1);
        // `JSON.stringify` writes NaN and infinity as null.
        for ms in ["null", "-1", "1e300", "\"5\"", "[5]", "{ \"ms\": 5 }", "true"] {
            assert!(parse("seek", &format!(", \"ms\": {ms}")).is_err(), "{ms}");
        }
        for name in ["", "Play", "eval", "constructor", "__proto__", "load ", huge.as_str()] {
            let error = parse(name, "").expect_err("command is rejected").to_string();
            assert!(error.len() < 60, "{error}");
        }
        for link in
            ["javascript:alert(1)", "data:text/html,<script>", "//a.example", "#<img>", "#/play?\u{202e}", &huge]
        {
            assert!(parse_with("load", "link", link).is_err(), "{link}");
        }
        for id in ["../secret", "RAFT", "a b", "raft-split-vote\n", &huge] {
            assert!(parse_with("load", "scenario", id).is_err(), "{id}");
        }
        assert!(parse_with("load", "document", &"x".repeat(MAX_DOCUMENT_BYTES + 1)).is_err());
        for theme in ["", "Dark", "dark;color:red", "toString"] {
            assert!(parse_with("setTheme", "theme", theme).is_err());
        }
        assert!(parse_with("setSpeed", "speed", "1/0/0").is_err());
        let other = serde_json::from_str("{ \"command\": { \"toString\": 1 } }").expect("JSON");
        assert!(Command::parse(&other).is_err() && Command::parse(&CommandMessage::default()).is_err());
    }

    #[test]
    fn accepts_only_hex_colors_and_plain_font_names() {
        let style = parse("setStyle", r##", "text": "#3B2f2f", "font": "\"Iowan Old Style\", serif""##);
        let Ok(Command::SetStyle(style)) = style else { panic!("{style:?}") };
        let tokens = style.tokens();
        assert!(tokens.contains(&("--ink".into(), "#3b2f2f".into())));
        assert!(tokens.contains(&("--font".into(), "\"Iowan Old Style\", serif, system-ui, sans-serif".into())));
        assert_eq!(parse("setStyle", ""), Ok(Command::SetStyle(HostStyle::default())));
        for color in ["", "red", "#fff", "#+12345", "#1234567", "#12345é", "url(x)"] {
            assert_eq!(parse_with("setStyle", "accent", color), Err(CommandError::InvalidStyle), "{color}");
        }
        for font in ["", "a;color:red", "url(x)", "var(--x)", "\\75rl", "a\nb", &"x".repeat(MAX_FONT_BYTES + 1)] {
            assert_eq!(parse_with("setStyle", "font", font), Err(CommandError::InvalidStyle), "{font}");
        }
        assert_eq!(parse("setStyle", ", \"background\": 7"), Err(CommandError::InvalidStyle));
    }

    #[test]
    fn serializes_events_with_their_fields() {
        let event = Event::Leader { node: "N4".into(), term: Some("8".into()), at: 1_058_500 };
        assert_eq!(event.to_json(), r#"{"conclave":1,"event":"leader","node":"N4","reign":"8","ms":1058.5}"#);
        let event = Event::StateChange { playing: true, at: 900_000, speed: Some((1, 50)) };
        assert_eq!(event.to_json(), r#"{"conclave":1,"event":"statechange","playing":true,"ms":900.0,"speed":"1/50"}"#);
    }
}
