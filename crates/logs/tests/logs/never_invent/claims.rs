//! Finds the messages that make up a statement of a report, and checks each one against what really happened.

use super::rules::{find_rule, is_unchecked};
use super::truth::Truth;
use conclave_text::message_trace::TracedMessage;

const DAY: f64 = 86_400.0;

/// What the statements of one report are checked with.
pub struct Context<'a> {
    pub truth: &'a Truth,
    /// Every message that was formatted for the report, without duplicates.
    pub messages: &'a [TracedMessage],
    /// The times of the first and the last log line.
    pub span: (f64, f64),
}

/// One message of a statement. Its methods take the name of one of the message's arguments.
pub struct Claim<'a> {
    pub truth: &'a Truth,
    message: &'a TracedMessage,
    messages: &'a [TracedMessage],
    /// The member that the statement begins with, which later messages refer to as "it".
    pub subject: &'a str,
    /// The timestamp that the statement begins with, or else the time of the last line.
    pub at: f64,
    pub first: f64,
    pub last: f64,
}

impl Context<'_> {
    /// Returns the ID of each message in `statement` that has a rule, and whether the message is true. Panics if a
    /// message neither has a rule nor is listed as unchecked.
    pub fn check_statement(&self, statement: &str) -> Vec<(&'static str, bool)> {
        let Context { truth, messages, span: (first, last) } = *self;
        let parts: Vec<_> = messages.iter().filter(|message| statement.contains(&message.text)).collect();
        let opening = parts.iter().filter(|message| statement.starts_with(&message.text));
        let Some(opening) = opening.max_by_key(|message| message.text.len()) else {
            return vec![("a statement begins with a catalog message", false)];
        };
        let subject = opening.arguments.get("who").map_or("", String::as_str);
        let timestamp = opening.arguments.get("at").filter(|at| statement.starts_with(*at));
        let at = timestamp.and_then(|at| parse_time(at, first)).unwrap_or(last);
        let mut results = Vec::new();
        for message in parts {
            match find_rule(&message.id) {
                Some((id, is_true)) => {
                    results.push((id, is_true(&Claim { truth, message, messages, subject, at, first, last })));
                }
                None => assert!(is_unchecked(&message.id), "{} needs a rule in rules.rs", message.id),
            }
        }
        results
    }
}

impl Claim<'_> {
    pub fn text(&self, name: &str) -> &str {
        self.message.arguments.get(name).unwrap_or_else(|| panic!("{} has no argument {name}", self.message.id))
    }

    /// The message `id`, if it is the value of the argument.
    fn nested(&self, name: &str, id: &str) -> Option<&TracedMessage> {
        self.messages.iter().find(|message| message.id == id && message.text == self.text(name))
    }

    pub fn who(&self) -> &str {
        self.text("who")
    }

    pub fn flag(&self, name: &str) -> bool {
        self.text(name).parse().expect("a Boolean")
    }

    pub fn count(&self) -> usize {
        self.text("count").parse().expect("a number")
    }

    pub fn names(&self) -> Vec<&str> {
        match self.nested("names", "logs-list-and") {
            Some(list) => list.arguments["rest"].split(", ").chain([list.arguments["last"].as_str()]).collect(),
            None => vec![self.text("names")],
        }
    }

    pub fn time(&self, name: &str) -> f64 {
        parse_time(self.text(name), self.first).expect("a time of day")
    }

    /// The start and the end of the period in the argument. An open period lasts until the logs end.
    pub fn period(&self, name: &str) -> (f64, f64) {
        let period = self.nested(name, "diagnosis-period").or_else(|| self.nested(name, "diagnosis-period-open"));
        let time = |name| parse_time(period?.arguments.get(name)?, self.first);
        (time("at").expect("a start"), time("until").unwrap_or(self.last))
    }

    pub fn is_approximate(&self, name: &str) -> bool {
        self.nested(name, "report-time-about").is_some()
    }

    /// In seconds.
    pub fn duration(&self, name: &str) -> f64 {
        let units = [("ms", 0.001), ("s", 1.0), ("min", 60.0), ("h", 3600.0)];
        let factor = |unit: &str| units.iter().find(|(symbol, _)| *symbol == unit).expect("a unit").1;
        let words: Vec<&str> = self.text(name).split(' ').collect();
        words.chunks(2).map(|pair| pair[0].parse::<f64>().expect("a number") * factor(pair[1])).sum()
    }

    /// The term that the message gives, if any.
    pub fn term(&self) -> Option<u64> {
        self.nested("in_term", "logs-in-term").map(|phrase| phrase.arguments["number"].parse().expect("a number"))
    }
}

/// Converts the time of day in `text`, such as `23:35:45.119`, to Unix seconds on the same day as `reference`.
fn parse_time(text: &str, reference: f64) -> Option<f64> {
    let clock = text.split(' ').find(|word| word.contains(':'))?;
    let fields: Vec<f64> = clock.split(':').map(|field| field.parse().ok()).collect::<Option<_>>()?;
    let [hours, minutes, seconds] = fields[..] else { return None };
    Some((reference / DAY).floor() * DAY + hours * 3600.0 + minutes * 60.0 + seconds)
}
