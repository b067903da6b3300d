//! Builds the style sheet that a recording carries, from the rules and tokens of the web app that its markup uses.
//!
//! The player puts the picture in `<div class="stage"><svg>`, and describes the host page with classes on that `div`:
//!
//! | Class | Meaning |
//! |---|---|
//! | `dark` | The background is dark |
//! | `page` | `--page-text`, `--page-soft`, `--page-muted` and `--page-background` are the page's colors |
//! | `term-N` | `--page-term-N` is the page's color for that term, and `--page-term-N-text` is legible on it |

use super::colors::{INK_PERCENT, WASH_PERCENT, gray_shares};
use crate::stylesheet::{BUNDLED_STYLESHEETS, parse_blocks, theme_properties};
use std::collections::{BTreeMap, BTreeSet};

/// The classes that the player adds to those of the markup.
const PLAYER_CLASSES: [&str; 3] = ["stage", "st-moving", "st-node"];

type Declarations = Vec<(String, String)>;

/// The CSS for markup that uses `classes`.
pub fn recording_css(classes: &BTreeSet<String>) -> String {
    let blocks = parse_blocks(BUNDLED_STYLESHEETS.stage);
    let mut css = used_rules(&blocks, classes, &|_| true);
    for (name, body) in blocks.iter().filter_map(|(head, body)| Some((head.strip_prefix("@keyframes ")?, body))) {
        if css.contains(name) {
            let frames = parse_blocks(body).into_iter().map(|(offset, body)| rule(&offset, &declarations(&body)));
            css += &format!("@keyframes {name}{{{}}}", frames.collect::<String>());
        }
    }
    let (light, dark) = theme_properties(BUNDLED_STYLESHEETS.tokens);
    let is_used = |name: &str| css.contains(&format!("var(--{name})"));
    let used: Vec<&str> = light.keys().map(String::as_str).filter(|name| is_used(name)).collect();
    let tokens = |selector: &str, value: &dyn Fn(&str) -> Option<String>| {
        let pairs = used.iter().filter_map(|name| Some((format!("--{name}"), value(name)?)));
        rule(selector, &pairs.collect())
    };
    let grays = gray_shares();
    let mut themes = tokens(".stage", &|name| light.get(name).cloned());
    themes += &tokens(".dark", &|name| dark.get(name).filter(|value| light.get(name) != Some(value)).cloned());
    themes += &tokens(".page", &|name| page_color(name, &grays));
    for term in used.iter().filter_map(|name| name.get(.."term-1".len())).collect::<BTreeSet<_>>() {
        if term.starts_with("term-") {
            themes += &tokens(&format!(".{term}"), &|name| term_color(term, name.strip_prefix(term)?));
        }
    }
    let mut media = String::new();
    for (head, body) in blocks.iter().filter(|(head, _)| head.starts_with("@media")) {
        let keeps = |property: &str| property.strip_prefix("--").is_none_or(|name| used.contains(&name));
        media += &format!("{head}{{{}}}", used_rules(&parse_blocks(body), classes, &keeps));
    }
    themes + &css + &media
}

fn used_rules(blocks: &[(String, String)], classes: &BTreeSet<String>, keeps: &dyn Fn(&str) -> bool) -> String {
    let can_match = |selector: &&str| {
        let mut names = selector.split('.').skip(1).filter_map(|rest| rest.split([' ', '>']).next());
        !selector.contains([':', '[', '@'])
            && names.all(|name| classes.contains(name) || PLAYER_CLASSES.contains(&name))
    };
    let used_rule = |(selectors, body): &(String, String)| {
        let selectors: Vec<&str> = selectors.split(',').map(str::trim).filter(can_match).collect();
        let mut declarations = declarations(body);
        // The text inherits the page's font.
        declarations.retain(|(property, _)| property != "font-family" && keeps(property));
        if selectors.is_empty() { String::new() } else { rule(&selectors.join(","), &declarations) }
    };
    blocks.iter().map(used_rule).collect()
}

pub(super) fn declarations(body: &str) -> Declarations {
    let pairs = body.split(';').filter_map(|declaration| declaration.split_once(':'));
    pairs.map(|(property, value)| (property.trim().to_owned(), value.trim().to_owned())).collect()
}

fn rule(selector: &str, declarations: &Declarations) -> String {
    let body: Vec<String> = declarations.iter().map(|(property, value)| format!("{property}:{value}")).collect();
    if body.is_empty() { String::new() } else { format!("{selector}{{{}}}", body.join(";")) }
}

fn mix(color: &str, percent: u32, other: &str) -> String {
    format!("color-mix(in srgb,var(--page-{color}) {percent}%,var(--page-{other}))")
}

fn page_color(token: &str, grays: &BTreeMap<String, u32>) -> Option<String> {
    Some(match (token, grays.get(token)?) {
        ("ink-2", _) => "var(--page-soft)".into(),
        ("ink-3", _) => "var(--page-muted)".into(),
        (_, &percent) => mix("text", percent, "background"),
    })
}

/// The value of the token whose name is `term`, such as `term-1`, followed by `suffix`.
fn term_color(term: &str, suffix: &str) -> Option<String> {
    Some(match suffix {
        "-ink" => mix(term, INK_PERCENT, "text"),
        "-wash" => mix(term, WASH_PERCENT, "background"),
        _ => format!("var(--page-{term}{suffix})"),
    })
}
