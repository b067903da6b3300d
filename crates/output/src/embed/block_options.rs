//! Parses the options of a Markdown code block, such as `start=2s loop caption="A crash"`. They are the custom
//! element's attributes plus `still`, and every site generator passes them here unparsed.

use conclave_engine::sim::Micros;
use conclave_formats::document::{DocumentError, unknown_name_message};
use conclave_formats::url::playback_parameters::parse_time;
use conclave_formats::url::{AppRoute, ViewOptions, percent_encode};
use conclave_text::{printable, t};

/// The line that a problem with an option has: the opening fence, which precedes the scenario's first line.
pub const OPTIONS_LINE: u32 = 0;

#[derive(Clone, Copy)]
enum Kind {
    Flag,
    /// The URL parameter with this name decides what is valid.
    Parameter(&'static str),
    Time,
    Theme,
    Height,
    Load,
    Text,
}

/// Each option's name and kind, and the values that an error message suggests.
const OPTIONS: [(&str, Kind, &str); 16] = [
    ("start", Kind::Parameter("t"), "2.5s, 800ms, e73, end"),
    ("stop", Kind::Parameter("stop"), "2.5s, 800ms"),
    ("still", Kind::Time, "2.5s, 800ms"),
    ("speed", Kind::Parameter("speed"), "1/50, 0.5, 2"),
    ("autoplay", Kind::Flag, "true, false"),
    ("loop", Kind::Flag, "true, false"),
    ("lock", Kind::Flag, "true, false"),
    ("live", Kind::Flag, "true, false"),
    ("controls", Kind::Parameter("controls"), "full, minimal, none"),
    ("show", Kind::Parameter("show"), "store,say,log,timeline,key,code"),
    ("caption", Kind::Parameter("caption"), "\"Failover\""),
    ("theme", Kind::Theme, "page, auto, light, dark"),
    ("lang", Kind::Parameter("lang"), "en, de"),
    ("height", Kind::Height, "auto, 400, 25rem, 50vh"),
    ("load", Kind::Load, "click"),
    ("label", Kind::Text, "\"Failover\""),
];

/// Valid options, as names and values.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct BlockOptions {
    attributes: Vec<(&'static str, String)>,
}

impl BlockOptions {
    /// Parses the text that follows a code block's language, and returns it with a warning for each unknown option.
    /// If an option is repeated, the last value counts, so a generator can put its defaults first.
    ///
    /// # Errors
    /// Fails if a known option has an invalid value, or a quote isn't closed.
    pub fn parse(text: &str) -> Result<(BlockOptions, Vec<DocumentError>), Vec<DocumentError>> {
        let (mut options, mut warnings, mut errors) = (BlockOptions::default(), Vec::new(), Vec::new());
        for (name, value) in split_options(text).map_err(|error| vec![error])? {
            let Some(&(name, kind, examples)) = OPTIONS.iter().find(|(known, ..)| *known == name) else {
                let known = OPTIONS.iter().map(|(known, ..)| *known);
                warnings.push(option_problem("", &unknown_name_message(t!("error-kind-option"), name, known)));
                continue;
            };
            match attribute_value(name, kind, value, examples) {
                Ok(value) => options.set(name, value),
                Err(error) => errors.push(error),
            }
        }
        if errors.is_empty() { Ok((options, warnings)) } else { Err(errors) }
    }

    /// The attributes of an element that shows the run at `link` with these options.
    pub(super) fn into_attributes(self, link: &str) -> Vec<(&'static str, String)> {
        let (mut link, mut attributes) = (link.to_owned(), Vec::new());
        for (name, value) in self.attributes {
            // HTML minifiers drop the values of these attributes, which are Booleans on a <video>.
            let parameter = match (name, value.as_str()) {
                ("still", _) | ("live", "false") => continue,
                ("controls", value) => percent_encode(value),
                ("autoplay" | "loop", "false") => "0".into(),
                _ => {
                    attributes.push((name, value));
                    continue;
                }
            };
            link = format!("{link}{}{name}={parameter}", if link.contains('=') { '&' } else { '?' });
        }
        attributes.insert(0, ("link", link));
        attributes
    }

    /// The time that the author chose for the fallback image.
    pub(super) fn still_time(&self) -> Option<Micros> {
        parse_time(self.get("still")?)
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(known, _)| *known == name).map(|(_, value)| value.as_str())
    }

    pub(super) fn set(&mut self, name: &'static str, value: String) {
        self.attributes.retain(|(known, _)| *known != name);
        self.attributes.push((name, value));
    }

    /// The start position and the stop time, as the player will read them.
    pub(super) fn range(&self) -> ViewOptions {
        let view = |key, name| parse_parameter(key, self.get(name).unwrap_or_default()).view;
        ViewOptions { stop: view("stop", "stop").stop, ..view("t", "start") }
    }
}

pub(super) fn option_problem(name: &str, message: &str) -> DocumentError {
    DocumentError { path: printable(name), ..DocumentError::at_line(OPTIONS_LINE, printable(message)) }
}

fn parse_parameter(key: &str, value: &str) -> AppRoute {
    AppRoute::parse(&format!("#/logs?{key}={}", percent_encode(value)))
}

/// Validates an option's value, which is `None` for a bare name.
fn attribute_value(name: &str, kind: Kind, value: Option<&str>, examples: &str) -> Result<String, DocumentError> {
    let fail = |message: String| Err(option_problem(name, &message));
    let value = match (kind, value.map(str::trim)) {
        (Kind::Flag, None | Some("" | "true" | "1")) => return Ok("true".into()),
        (Kind::Flag, Some("false" | "0")) => return Ok("false".into()),
        (_, None | Some("")) => return fail(t!("error-option-needs-value", examples)),
        (_, Some(value)) => value,
    };
    let is_valid = match kind {
        Kind::Flag => false,
        Kind::Parameter(key) => {
            let route = parse_parameter(key, value);
            let kept = route.view.caption.map(|caption| caption.chars().count());
            if let Some(limit) = kept.filter(|&kept| kept < value.chars().filter(|c| !c.is_control()).count()) {
                return fail(t!("error-option-too-long", limit));
            }
            route.errors.is_empty()
        }
        Kind::Time => parse_time(value).is_some(),
        Kind::Theme => ["page", "auto", "light", "dark"].contains(&value),
        Kind::Height => value == "auto" || is_length(value),
        Kind::Load => value == "click",
        Kind::Text => true,
    };
    if is_valid { Ok(value.into()) } else { fail(t!("error-option-invalid", value, examples)) }
}

/// Whether `text` is a positive number of pixels, or a length in one of the units that the element accepts.
fn is_length(text: &str) -> bool {
    let number = ["px", "rem", "em", "vh"].iter().find_map(|unit| text.strip_suffix(unit)).unwrap_or(text);
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    is_digits(whole) && is_digits(fraction) && number.contains(|digit| matches!(digit, '1'..='9'))
}

/// Splits `a=1 b="two words" c` into names and values. Commas and braces between options are skipped, because mdBook
/// and Hugo write options that way.
fn split_options(text: &str) -> Result<Vec<(&str, Option<&str>)>, DocumentError> {
    let is_separator = |c: char| c.is_whitespace() || matches!(c, ',' | '{' | '}');
    let mut options = Vec::new();
    let mut rest = text.trim_start_matches(is_separator);
    while !rest.is_empty() {
        let (name, after_name) = rest.split_at(rest.find(|c| c == '=' || is_separator(c)).unwrap_or(rest.len()));
        let (value, after_value) = match after_name.strip_prefix('=') {
            None => (None, after_name),
            Some(quoted) if quoted.starts_with(['"', '\'']) => {
                let (quote, quoted) = quoted.split_at(1);
                let unclosed = || option_problem(name, t!("error-option-unclosed-quote"));
                let (value, after) = quoted.split_once(quote).ok_or_else(unclosed)?;
                (Some(value), after)
            }
            Some(bare) => {
                let (value, after) = bare.split_at(bare.find(char::is_whitespace).unwrap_or(bare.len()));
                (Some(value.trim_end_matches(is_separator)), after)
            }
        };
        options.push((name, value));
        rest = after_value.trim_start_matches(is_separator);
    }
    Ok(options)
}
