//! Caption templates. Their values come from the simulation, so a caption always matches the run.

use crate::facts::{Fact, lookup};
use conclave_engine::sim::Simulation;
use conclave_text::{Words, fallback_name, fill_template, with_names};

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("the run has no value for {{{key}}}")]
pub struct MissingValueError {
    key: String,
}

/// Fills in a caption's `{placeholders}` with values from the run. Those that start with `was.` are looked up in
/// `previous`, the values recorded at the previous step.
///
/// # Errors
/// Names the first placeholder that has no value.
pub fn render_caption(
    template: &str,
    sim: &dyn Simulation,
    words: &Words,
    previous: &[(String, Fact)],
) -> Result<String, MissingValueError> {
    let missing = std::cell::RefCell::new(None::<String>);
    let out = fill_template(template, |key| {
        let fact = match key.strip_prefix("was.") {
            Some(path) => previous.iter().find(|(name, _)| name == path).map(|(_, fact)| fact.clone()),
            None => lookup(sim, key),
        };
        if fact.is_none() {
            missing.borrow_mut().get_or_insert_with(|| key.to_owned());
        }
        fact.map(|fact| format_fact(key, &fact, words))
    });
    missing.into_inner().map_or(Ok(with_names(sim, out)), |key| Err(MissingValueError { key }))
}

/// Formats a placeholder's value for a caption, replacing ids such as reasons and message kinds with localized names.
fn format_fact(key: &str, fact: &Fact, words: &Words) -> String {
    match (key, fact) {
        ("step.reason", Fact::Text(id)) => words.name("reason", id),
        ("step.delivered", Fact::Text(id)) => words.name("message", id),
        (_, Fact::Text(id)) if !key.ends_with("znode") => match words.find(&format!("value.{id}")) {
            Some(value) => value.into(),
            None if id.contains('_') && !id.contains(' ') => fallback_name(id),
            None => fact.to_display_text(),
        },
        _ => fact.to_display_text(),
    }
}

/// Records the current value of each `{was.PATH}` placeholder in `template`, the next step's caption.
pub fn capture_previous(template: &str, sim: &dyn Simulation) -> Vec<(String, Fact)> {
    let placeholders = template.split('{').skip(1).filter_map(|piece| piece.split('}').next());
    let paths = placeholders.filter_map(|key| key.strip_prefix("was."));
    paths.filter_map(|path| lookup(sim, path).map(|fact| (path.to_owned(), fact))).collect()
}
