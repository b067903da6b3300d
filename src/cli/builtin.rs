//! The experiments and exercises that are compiled into the CLI, and suggestions for mistyped built-in names.

use conclave_engine::protocols::URL_ALIASES;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_formats::document::aliases::{standard_algorithm, standard_scenario};
use conclave_formats::document::closest_name;
use conclave_learn::exercise::parse_exercise;
use conclave_learn::gradebook::Library;
use std::sync::LazyLock;

/// The name and file contents of each experiment in `assets/lab`, as listed by `build.rs`.
pub const EXPERIMENTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lab.rs"));

/// The name and file contents of each exercise in `assets/exercises`, as listed by `build.rs`.
const EXERCISES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/exercises.rs"));

pub fn scenario_names() -> impl Iterator<Item = &'static str> {
    static NAMES: LazyLock<Vec<String>> = LazyLock::new(|| BuiltinScenario::all().map(standard_scenario).collect());
    NAMES.iter().map(String::as_str)
}

pub fn exercise_ids() -> impl Iterator<Item = &'static str> {
    EXERCISES.iter().map(|&(id, _)| id)
}

pub fn exercise_library() -> Library {
    let parse = |&(id, text): &(&str, &str)| (id.to_owned(), parse_exercise(text).expect("a valid built-in exercise"));
    Library::new(EXERCISES.iter().map(parse))
}

/// The error for an argument that is neither a file nor a built-in name. `kind` is a `conclave-cli list` topic.
pub fn not_found<'a>(kind: &str, name: &str, known: impl Iterator<Item = &'a str>) -> String {
    let hint = match suggest(name, &known.collect::<Vec<_>>()) {
        Some(suggestion) => format!("Did you mean {suggestion}?"),
        None => format!("To see them, run: conclave-cli list {kind}"),
    };
    format!("no such file, and not one of the built-in {kind}. {hint}")
}

/// The known name that `name` is a typo or a part of, as `split-vote` is of `raft-split-vote`. It may start with
/// a system's name in place of its algorithm's, as `etcd-split-vote` does.
fn suggest<'a>(name: &str, known: &[&'a str]) -> Option<&'a str> {
    let mut known = known.iter().copied();
    let normalize = |name: &str| name.replace(['-', '_', ' '], "").to_ascii_lowercase();
    let stem = name.trim_end_matches(".json").trim_end_matches(".yaml");
    let with_id = |(alias, id): &(&str, &str)| Some(format!("{}{}", standard_algorithm(id), stem.strip_prefix(alias)?));
    let aliased =
        URL_ALIASES.iter().find_map(with_id).filter(|name| known.clone().any(|known| known.starts_with(name)));
    let stem = aliased.as_deref().unwrap_or(stem);
    let part = normalize(stem);
    closest_name(stem, known.clone()).or_else(|| known.find(|known| part.len() > 3 && normalize(known).contains(&part)))
}
