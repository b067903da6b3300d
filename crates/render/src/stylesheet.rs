//! Builds the style sheet of an exported SVG from the web app's CSS. It keeps only the rules that the image uses and
//! inlines custom properties, which many SVG tools do not support.

use conclave_formats::Theme;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// The contents of `style/tokens.css` and `style/stage.css`.
#[derive(Clone, Copy)]
pub struct Stylesheets<'a> {
    pub tokens: &'a str,
    pub stage: &'a str,
}

/// The style sheets compiled into the binary, for use outside the browser.
pub const BUNDLED_STYLESHEETS: Stylesheets<'static> =
    Stylesheets { tokens: include_str!("../../../style/tokens.css"), stage: include_str!("../../../style/stage.css") };

/// Rules for elements that appear only in exports.
const EXPORT_CSS: &str = ".stage text{fill:var(--ink)}
.ground{fill:var(--sheet)}
.rule{stroke:var(--line);stroke-width:1;fill:none}
.rule.strong{stroke:var(--line-strong)}
.title{font-size:22px;font-weight:700}
.why{font-size:14px}
.caption{font-size:15px}
.stage .caption,.stage .why,.stage .small,.stage .quiet{fill:var(--ink-2)}
.small{font-size:13px}
.quiet{font-size:12px}
.bold{font-weight:700}
.end{text-anchor:end}
.mid{text-anchor:middle}
.alarm-bar{fill:var(--alarm)}
.stage .alarm-words{fill:var(--alarm-ink)}
.tick{stroke:var(--ink-2);stroke-width:2;fill:none}
.cross{stroke:var(--alarm);stroke-width:2.5;fill:none}
.life{stroke:var(--line-strong);stroke-width:1.5;stroke-dasharray:4 4}
.note{fill:var(--raised);stroke:var(--line-strong);stroke-width:1}
.note.lead{fill:var(--term-wash);stroke:var(--term-ink)}
.head{fill:var(--sheet);stroke:var(--ink-2);stroke-width:1.5}
.halo{paint-order:stroke;stroke:var(--sheet);stroke-width:5px;stroke-linejoin:round}
.past{fill:var(--ink-3)}
.whole{fill:var(--line)}
.stage a text{fill:var(--link)}
.stage .fill-ink{fill:var(--ink)}
.stage .fill-ink-2{fill:var(--ink-2)}
.stage .fill-ink-3{fill:var(--ink-3)}
.stage .fill-line{fill:var(--line)}
.stage .fill-paper{fill:var(--paper)}
.stage .fill-sheet{fill:var(--sheet)}
.stage .fill-alarm{fill:var(--alarm)}
.stage .fill-alarm-wash{fill:var(--alarm-wash)}
.stage .fill-on-ink{fill:var(--on-ink)}
.line-ink{stroke:var(--ink);fill:none}
.line-ink-2{stroke:var(--ink-2);fill:none}
.line-ink-3{stroke:var(--ink-3);fill:none}
.line-line{stroke:var(--line);fill:none}
.line-paper{stroke:var(--paper);fill:none}
.line-sheet{stroke:var(--sheet);fill:none}
.line-alarm{stroke:var(--alarm);fill:none}
.fill-term{fill:var(--term-fill)}
.stage .fill-term-text{fill:var(--term-text)}
.fill-term-ink{fill:var(--term-ink)}
.line-term-ink{stroke:var(--term-ink);fill:none}
";

/// The CSS properties that an export keeps. The rest concern pointer interaction and animation.
pub(crate) const SVG_PROPERTIES: [&str; 17] = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "stroke-opacity",
    "stop-color",
    "stop-opacity",
    "font-size",
    "font-weight",
    "text-anchor",
    "paint-order",
    "opacity",
    "display",
    "letter-spacing",
];

/// The CSS classes that set a term's color variables (`:root` does not): six colors, and `rn` for no term.
const TERM_CLASSES: [&str; 7] = ["r1", "r2", "r3", "r4", "r5", "r6", "rn"];

/// CSS custom properties by name, without the leading `--`.
type Properties = BTreeMap<String, String>;

/// Builds an exported SVG's style sheet from only those rules in `sheets` that can apply to `markup`.
pub fn build_stylesheet(markup: &str, sheets: &Stylesheets, theme: Theme) -> String {
    let used_classes = classes_in(markup);
    let (light, dark) = theme_properties(sheets.tokens);
    let (base_theme, dark_theme) = match theme {
        Theme::Auto => (&light, Some(&dark)),
        Theme::Light => (&light, None),
        Theme::Dark => (&dark, None),
    };
    let term_colors = term_color_properties(sheets.stage);
    let font = light.get("font").map_or("sans-serif", String::as_str);
    let mut css = format!(".stage text{{font-family:{font};font-variant-numeric:tabular-nums}}\n");
    let mut dark_css = String::new();
    for (selectors, body) in parse_rules(sheets.stage).into_iter().chain(parse_rules(EXPORT_CSS)) {
        let applicable: Vec<String> =
            selectors.split(',').filter_map(|selector| adapt_selector(selector.trim(), &used_classes)).collect();
        let declarations = svg_declarations(&body);
        if applicable.is_empty() || declarations.is_empty() {
            continue;
        }
        let uses_term_color = body.contains("var(--term-");
        let term_classes: Vec<Option<&str>> = match uses_term_color {
            true => TERM_CLASSES.into_iter().filter(|class| used_classes.contains(class)).map(Some).collect(),
            false => vec![None],
        };
        for term_class in term_classes {
            let term_properties = term_class.and_then(|term_class| term_colors.get(term_class));
            let selector_list =
                applicable.iter().map(|selector| scope_to_term(selector, term_class)).collect::<Vec<_>>().join(",");
            let resolve_all = |theme: &Properties| -> Vec<(String, String)> {
                let resolve = |value: &str| resolve_vars(value, theme, term_properties);
                declarations.iter().map(|(key, value)| (key.clone(), resolve(value))).collect()
            };
            let base_values = resolve_all(base_theme);
            write_rule(&mut css, &selector_list, &base_values);
            if let Some(properties) = dark_theme {
                let mut overrides = resolve_all(properties);
                overrides.retain(|declaration| !base_values.contains(declaration));
                if !overrides.is_empty() {
                    write_rule(&mut dark_css, &selector_list, &overrides);
                }
            }
        }
    }
    if !dark_css.is_empty() {
        let _ = write!(css, "@media (prefers-color-scheme:dark){{\n{dark_css}}}\n");
    }
    css
}

/// The red, green and blue values of a theme's colors, by their names in `style/tokens.css`. `Auto` counts as light.
pub fn theme_colors(sheets: &Stylesheets, theme: Theme) -> BTreeMap<String, [u8; 3]> {
    let (light, dark) = theme_properties(sheets.tokens);
    let parse = |(name, value): (String, String)| {
        let digits = value.strip_prefix('#').filter(|digits| digits.len() == 6)?;
        let [_, rgb @ ..] = u32::from_str_radix(digits, 16).ok()?.to_be_bytes();
        Some((name, rgb))
    };
    if theme == Theme::Dark { dark } else { light }.into_iter().filter_map(parse).collect()
}

fn write_rule(css: &mut String, selector_list: &str, declarations: &[(String, String)]) {
    let body = declarations.iter().map(|(key, value)| format!("{key}:{value}")).collect::<Vec<_>>().join(";");
    let _ = writeln!(css, "{selector_list}{{{body}}}");
}

fn classes_in(markup: &str) -> BTreeSet<&str> {
    let lists = markup.split("class=\"").skip(1).filter_map(|rest| rest.split('"').next());
    lists.flat_map(str::split_whitespace).collect()
}

/// Parses `tokens`, the text of `style/tokens.css`, into the CSS custom properties of the (light, dark) themes.
pub(crate) fn theme_properties(tokens: &str) -> (Properties, Properties) {
    let mut light = BTreeMap::new();
    let mut dark = BTreeMap::new();
    for (selector, body) in parse_rules(tokens) {
        let target = match selector.as_str() {
            ":root" => &mut light,
            ":root[data-theme=\"dark\"]" => &mut dark,
            _ => continue,
        };
        target.extend(custom_properties(&body));
    }
    let dark = light.clone().into_iter().chain(dark).collect();
    (light, dark)
}

fn custom_properties(body: &str) -> impl Iterator<Item = (String, String)> {
    body.split(';').filter_map(|declaration| {
        let (key, value) = declaration.split_once(':')?;
        Some((key.trim().strip_prefix("--")?.to_owned(), value.trim().to_owned()))
    })
}

/// The term color variables (such as `--term-fill`) that the `stage` style sheet defines, by term class, such as `r1`.
fn term_color_properties(stage: &str) -> BTreeMap<String, Properties> {
    let is_term_class = |selector: &str| TERM_CLASSES.contains(&selector.trim_start_matches('.'));
    let rules = parse_rules(stage).into_iter().filter(|(selector, _)| is_term_class(selector));
    rules.map(|(selector, body)| (selector[1..].to_owned(), custom_properties(&body).collect())).collect()
}

/// Parses CSS into (selector, body) pairs, skipping comments and at-rules.
pub(crate) fn parse_rules(css: &str) -> Vec<(String, String)> {
    parse_blocks(css).into_iter().filter(|(selector, _)| !selector.starts_with('@')).collect()
}

/// Parses CSS into its top-level rules and at-rules, each as the text before its braces and the text between them.
pub(crate) fn parse_blocks(css: &str) -> Vec<(String, String)> {
    let stripped = remove_between(css, "/*", "*/");
    let mut rules = Vec::new();
    let mut rest = stripped.as_str();
    while let Some(open) = rest.find('{') {
        let selector = rest[..open].trim();
        let block = &rest[open + 1..];
        let end = end_of_block(block);
        rules.push((selector.to_owned(), block[..end].to_owned()));
        rest = block.get(end + 1..).unwrap_or("");
    }
    rules
}

/// Removes every range from `start` through the next `end`, or through the end of the text if there is none.
fn remove_between(text: &str, start: &str, end: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find(start) {
        out.push_str(&rest[..at]);
        let after = &rest[at + start.len()..];
        rest = after.find(end).map_or("", |length| &after[length + end.len()..]);
    }
    out.push_str(rest);
    out
}

fn end_of_block(block: &str) -> usize {
    let mut depth = 1;
    for (at, ch) in block.char_indices() {
        match ch {
            '{' => depth += 1,
            '}' => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return at;
        }
    }
    block.len()
}

/// Rewrites a selector for a standalone SVG. Returns `None` if it cannot match there.
fn adapt_selector(selector: &str, used_classes: &BTreeSet<&str>) -> Option<String> {
    if selector.contains([':', '[', '*', '>', '@']) || selector == ".stage" || selector == ".divide" {
        return None;
    }
    for part in selector.split('.').skip(1) {
        let class = part.split(' ').next().unwrap_or("");
        if class != "stage" && !used_classes.contains(class) {
            return None;
        }
    }
    // In the web app, `.stage` wraps the `<svg>` element. In an export, it is the `<svg>` element.
    Some(selector.replace(".stage svg ", ".stage "))
}

/// Restricts a selector to elements that have `term_class` or are inside one that does.
fn scope_to_term(selector: &str, term_class: Option<&str>) -> String {
    let Some(term_class) = term_class else { return selector.to_owned() };
    let (stage, inner) = match selector.strip_prefix(".stage ") {
        Some(inner) => (".stage ", inner),
        None => ("", selector),
    };
    format!("{stage}.{term_class} {inner},{stage}.{term_class}{inner}")
}

fn svg_declarations(body: &str) -> Vec<(String, String)> {
    let pairs = body.split(';').filter_map(|declaration| declaration.split_once(':'));
    let pairs = pairs.map(|(key, value)| (key.trim().to_owned(), value.trim().to_owned()));
    pairs.filter(|(key, _)| SVG_PROPERTIES.contains(&key.as_str())).collect()
}

/// Replaces the `var(--name)` references in a CSS value, looking each name up in `term_properties` (one term's colors)
/// and then in `properties` (the theme).
fn resolve_vars(value: &str, properties: &Properties, term_properties: Option<&Properties>) -> String {
    let mut text = value.to_owned();
    // Variables nest: `--term-fill` refers to a term color, which refers to a literal color.
    for _ in 0..4 {
        let Some(start) = text.find("var(--") else { break };
        let Some(length) = text[start..].find(')') else { break };
        let name = &text[start + 6..start + length];
        let replacement = term_properties.and_then(|term| term.get(name)).or_else(|| properties.get(name));
        let replacement = replacement.map_or("currentColor", String::as_str).to_owned();
        text.replace_range(start..=start + length, &replacement);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    const TOKENS: &str = "/* a */:root{--ink:#111;--term-1:#00f;--font:serif}
:root[data-theme=\"dark\"]{--ink:#eee;--term-1:#99f}@media print{:root{--ink:red}}";
    const STAGE: &str = ".r1{--term-fill:var(--term-1)}.stage svg text{fill:var(--ink)}.seal{fill:var(--term-fill)}
.slip .paper{stroke:var(--term-fill);cursor:pointer}.node:hover .seal{fill:red}.unused{fill:var(--ink)}";

    #[test]
    fn keeps_only_used_rules_and_inlines_colors() {
        let markup = "<g class=\"r1\"><path class=\"seal\"/><g class=\"slip r1\"><path class=\"paper\"/></g></g>";
        let sheets = Stylesheets { tokens: TOKENS, stage: STAGE };
        let css = build_stylesheet(markup, &sheets, Theme::Auto);
        assert!(css.contains(".r1 .seal,.r1.seal{fill:#00f}"), "{css}");
        assert!(css.contains(".r1 .slip .paper,.r1.slip .paper{stroke:#00f}"), "{css}");
        assert!(css.contains(".stage text{fill:#111}") && css.contains("@media (prefers-color-scheme:dark)"), "{css}");
        assert!(css.contains("{fill:#99f}") && css.contains("font-family:serif"), "{css}");
        assert!(!css.contains("var(") && !css.contains("unused") && !css.contains("hover") && !css.contains("cursor"));
        let dark = build_stylesheet(markup, &sheets, Theme::Dark);
        assert!(dark.contains("fill:#99f") && !dark.contains("@media") && !dark.contains("#111"), "{dark}");
    }

    #[test]
    fn malformed_css_does_not_hang() {
        for css in ["a{", "a{b:c", "/* never", "@media{a{b:c}", "a{fill:var(--"] {
            let _ = build_stylesheet("<g class=\"a\"/>", &Stylesheets { tokens: css, stage: css }, Theme::Auto);
        }
    }
}
