//! Looks up user-visible text in the [Fluent](https://projectfluent.org) catalogs under `locales/`.
//!
//! Native builds embed the English catalogs. The web app starts with none and `install`s each catalog after fetching it
//! (`ui::browser::loading::catalogs`), so one WebAssembly build serves every language. Catalogs are never unloaded, which is why text can be
//! handed out as `&'static str`.

use crate::message_trace;
use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::{LazyLock, OnceLock, PoisonError, RwLock};

/// The message with this id. `t!("id")` is a `&'static str`; `t!("id", node, count = nodes.len())` is a `String`.
///
/// The id must be a literal, so that `tests/project/catalogs.rs` can check it and its arguments against the catalogs.
#[doc(hidden)]
#[macro_export]
macro_rules! t {
    ($id:literal) => {
        $crate::catalog::text($id)
    };
    ($id:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {
        $crate::catalog::format($id, &[$((stringify!($name), &$crate::t!(@value $name $($value)?))),+])
    };
    (@value $name:ident) => {
        $name
    };
    (@value $name:ident $value:expr) => {
        $value
    };
}

/// A translatable piece of text from an installed message catalog. It may contain variables.
#[derive(Clone, Copy)]
pub struct Message(&'static CompiledMessage);

struct CompiledMessage {
    bundle: &'static FluentBundle<&'static FluentResource>,
    pattern: &'static Pattern<&'static str>,
    text: OnceLock<Cow<'static, str>>,
}

type Messages = BTreeMap<&'static str, Message>;

static MESSAGES: LazyLock<RwLock<Messages>> = LazyLock::new(|| {
    let mut messages = Messages::new();
    for source in EMBEDDED {
        add(&mut messages, "en", (*source).to_owned());
    }
    RwLock::new(messages)
});

/// Called with the id of a message that no installed catalog has.
static ON_MISSING: OnceLock<fn(&str)> = OnceLock::new();

macro_rules! catalogs {
    ($($name:literal)*) => {
        /// The translation catalogs (Fluent files) that the program reads, by file name without `.ftl`.
        pub const NAMES: &[&str] = &[$($name),*];

        #[cfg(not(all(feature = "fetched-catalogs", target_arch = "wasm32")))]
        const EMBEDDED: &[&str] = &[$(include_str!(concat!("../../../locales/en/", $name, ".ftl"))),*];
        #[cfg(all(feature = "fetched-catalogs", target_arch = "wasm32"))]
        const EMBEDDED: &[&str] = &[];
    };
}
catalogs! {
    "common" "controls" "counterexamples" "diagnosis" "errors" "failover" "glossary" "grade" "header" "headline" "lab" "learn" "logs" "panels" "pseudocode" "reference" "scenarios" "share" "stage" "why"
    "raft" "paxos" "zab" "bully" "zookeeper" "lease" "appointed" "ring"
    "authoring" "board" "custom" "editor" "code_course" "site_search" "compare" "steps" "warnings" "system" "designs"
    "answers" "hints" "values" "scorecard"
}

/// Adds the messages of a catalog, replacing any with the same id. `language` is a BCP 47 tag and selects the plural rules.
pub fn install(language: &str, source: String) {
    add(&mut MESSAGES.write().unwrap_or_else(PoisonError::into_inner), language, source);
}

fn add(messages: &mut Messages, language: &str, source: String) {
    // Fluent skips an entry with a syntax error and keeps the rest. The tests reject such catalogs.
    let resource = FluentResource::try_new(source).unwrap_or_else(|(partial, _)| partial);
    let resource: &'static FluentResource = Box::leak(Box::new(resource));
    let mut bundle = FluentBundle::new_concurrent(vec![language.parse().unwrap_or_default()]);
    // Bidi isolation marks would end up in terminals, CSV files and SVG exports.
    bundle.set_use_isolating(false);
    bundle.add_resource_overriding(resource);
    let bundle = &*Box::leak(Box::new(bundle));
    for entry in resource.entries() {
        if let Entry::Message(message) = entry
            && let Some(pattern) = &message.value
        {
            let compiled = Box::leak(Box::new(CompiledMessage { bundle, pattern, text: OnceLock::new() }));
            messages.insert(message.id.name, Message(compiled));
        }
    }
}

/// Sets the callback for when `t!` names a message that is not installed.
pub fn on_missing(report: fn(&str)) {
    ON_MISSING.get_or_init(|| report);
}

/// Looks up a message whose id is computed at run time.
pub fn find(id: &str) -> Option<Message> {
    MESSAGES.read().unwrap_or_else(PoisonError::into_inner).get(id).copied()
}

/// The ids of all installed messages that start with `prefix`, sorted.
pub fn ids(prefix: &str) -> Vec<&'static str> {
    let messages = MESSAGES.read().unwrap_or_else(PoisonError::into_inner);
    messages.keys().copied().filter(|id| id.starts_with(prefix)).collect()
}

fn find_or_report(id: &str) -> Option<Message> {
    let message = find(id);
    if let (None, Some(report)) = (message, ON_MISSING.get()) {
        report(id);
    }
    message
}

/// Implements `t!` without arguments. A missing message is shown as its id.
pub fn text(id: &'static str) -> &'static str {
    let text = find_or_report(id).map_or(id, Message::text);
    message_trace::record(id, &[], text);
    text
}

/// Implements `t!` with arguments. A missing message is shown as its id.
pub fn format(id: &str, arguments: &[(&str, &dyn Display)]) -> String {
    let Some(message) = find_or_report(id) else { return id.to_owned() };
    let text =
        message.format(|name| arguments.iter().find(|(key, _)| *key == name).map(|(_, value)| value.to_string()));
    message_trace::record(id, arguments, &text);
    text
}

impl Message {
    /// The text of a message that has no variables.
    pub fn text(self) -> &'static str {
        let CompiledMessage { bundle, pattern, text } = self.0;
        text.get_or_init(|| bundle.format_pattern(pattern, None, &mut Vec::new()))
    }

    /// Formats the message, asking `value` for each variable that it uses. A variable without a value is left empty.
    pub fn format(self, value: impl Fn(&str) -> Option<String>) -> String {
        self.format_dyn(&value)
    }

    fn format_dyn(self, value: &dyn Fn(&str) -> Option<String>) -> String {
        let mut arguments = FluentArgs::new();
        for name in self.variables() {
            // Fluent names cannot start with a digit, so positional values are written `$n0`, `$n1`.
            let position = name.strip_prefix('n').filter(|digits| digits.parse::<u8>().is_ok());
            let text = position.and_then(value).or_else(|| value(name));
            arguments.set(name, to_fluent_value(text.unwrap_or_default()));
        }
        self.0.bundle.format_pattern(self.0.pattern, Some(&arguments), &mut Vec::new()).into_owned()
    }

    /// The names of the variables that the message uses.
    pub(crate) fn variables(self) -> Vec<&'static str> {
        variables(self.0.pattern)
    }
}

/// The names of the variables in `pattern` (the parsed body of a Fluent message), including those in selectors and
/// variants, without duplicates.
pub fn variables<'a>(pattern: &Pattern<&'a str>) -> Vec<&'a str> {
    let mut names = Vec::new();
    collect_variables(pattern, &mut names);
    names
}

fn collect_variables<'a>(pattern: &Pattern<&'a str>, names: &mut Vec<&'a str>) {
    for element in &pattern.elements {
        let PatternElement::Placeable { expression } = element else { continue };
        let (Expression::Inline(inline) | Expression::Select { selector: inline, .. }) = expression;
        if let InlineExpression::VariableReference { id } = inline
            && !names.contains(&id.name)
        {
            names.push(id.name);
        }
        if let Expression::Select { variants, .. } = expression {
            variants.iter().for_each(|variant| collect_variables(&variant.value, names));
        }
    }
}

/// Converts a message argument to a Fluent value. Counts become numbers, so that plural selectors work. Anything that a
/// float would print differently stays text: `007`, `+1`, a 64-bit seed.
fn to_fluent_value(text: String) -> FluentValue<'static> {
    let is_canonical = text == "0" || !text.starts_with(['0', '+']);
    match text.parse::<u32>() {
        Ok(number) if is_canonical => number.into(),
        _ => text.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn message(language: &str, id: &str, value: &str) -> Message {
        install(language, format!("{id} = {value}\n"));
        find(id).expect("the message was just installed")
    }

    #[test]
    fn plurals_follow_the_language_of_the_catalog() {
        let select = "{ $count ->\n [one] one\n [few] few\n *[other] other\n }";
        let format = |message: Message, count: u32| message.format(|_| Some(count.to_string()));
        let (english, polish) = (message("en", "test-plural-en", select), message("pl", "test-plural-pl", select));
        assert_eq!([format(english, 1), format(english, 3)], ["one", "other"]);
        assert_eq!([format(polish, 1), format(polish, 3)], ["one", "few"]);
    }

    #[test]
    fn values_are_inserted_unchanged() {
        let message = message("en", "test-value", "<{ $value }>");
        for value in ["0", "007", "+1", "1.50", "4294967295", "18446744073709551615", "{ $value }", "<b>"] {
            assert_eq!(message.format(|_| Some(value.into())), format!("<{value}>"));
        }
    }

    #[test]
    fn positional_variables_are_requested_by_position_and_missing_ones_stay_empty() {
        let message = message("en", "test-positions", "{ $n0 }/{ $n1 }/{ $node }");
        assert_eq!(message.format(|name| (name == "1").then(|| "x".into())), "/x/");
    }

    #[test]
    fn a_missing_message_is_shown_as_its_id() {
        assert_eq!(text("test-missing"), "test-missing");
    }
}
