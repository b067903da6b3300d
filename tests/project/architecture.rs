//! Enforces the dependency rules and source conventions by scanning every source file.
#![allow(clippy::disallowed_methods, reason = "reads the source files")]

use conclave_engine::scenarios::algorithm_registry::Algorithm;
use std::fs;
use std::path::{Path, PathBuf};

/// Each layer may depend only on itself and the layers listed before it.
const LAYERS: &[&str] =
    &["sim", "protocols", "scenarios", "playback", "lab", "words", "picture", "share", "logs", "lessons", "ui", "cli"];

/// Crates that only the web app may use.
const BROWSER_CRATES: &[&str] = &["leptos", "web_sys", "js_sys", "wasm_bindgen", "gloo_timers", "plotters"];

fn source_files(directory: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    let Ok(entries) = fs::read_dir(directory) else { return files };
    for entry in entries.flatten() {
        let path = entry.path();
        if path.is_dir() {
            files.extend(source_files(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            files.push(path);
        }
    }
    files.sort();
    files
}

/// The lines of a source file, with comments removed.
fn code_lines(path: &Path) -> Vec<String> {
    let text = fs::read_to_string(path).expect("readable source");
    text.lines().map(|line| line.split("//").next().unwrap_or("").to_string()).collect()
}

fn layer_of(path: &Path) -> Option<usize> {
    let relative = path.strip_prefix("src").ok()?;
    let first = relative.components().next()?.as_os_str().to_str()?;
    let name = first.strip_suffix(".rs").unwrap_or(first);
    LAYERS.iter().position(|&layer| layer == name)
}

#[test]
fn layers_depend_only_on_lower_layers() {
    let mut violations = Vec::new();
    for path in source_files(Path::new("src")) {
        let Some(layer) = layer_of(&path) else { continue };
        for (number, line) in code_lines(&path).iter().enumerate() {
            for (other, name) in LAYERS.iter().enumerate() {
                let allowed = other <= layer;
                let is_used =
                    line.contains(&format!("crate::{name}::")) || line.contains(&format!("conclave::{name}::"));
                if is_used && !allowed && LAYERS[layer] != "cli" {
                    violations.push(format!("{}:{}: {}", path.display(), number + 1, line.trim()));
                }
            }
        }
    }
    assert!(violations.is_empty(), "dependencies on a higher layer:\n{}", violations.join("\n"));
}

#[test]
fn protocols_do_not_depend_on_each_other() {
    let mut violations = Vec::new();
    for path in source_files(Path::new("src/protocols")) {
        let Some(protocol) = path.components().nth(2).and_then(|part| part.as_os_str().to_str()) else { continue };
        for line in code_lines(&path) {
            if let Some(after) = line.split("protocols::").nth(1)
                && !after.starts_with("switches::")
                && !after.starts_with(protocol)
                && protocol != "mod.rs"
            {
                violations.push(format!("{}: {}", path.display(), line.trim()));
            }
        }
    }
    assert!(violations.is_empty(), "dependencies between protocols:\n{}", violations.join("\n"));
}

#[test]
fn only_the_web_app_uses_browser_crates() {
    let mut violations = Vec::new();
    for path in source_files(Path::new("src")) {
        let in_app = path.starts_with("src/ui") || path == Path::new("src/main.rs");
        if in_app {
            continue;
        }
        for (number, line) in code_lines(&path).iter().enumerate() {
            if BROWSER_CRATES.iter().any(|name| line.contains(&format!("{name}::"))) {
                violations.push(format!("{}:{}: {}", path.display(), number + 1, line.trim()));
            }
        }
    }
    assert!(violations.is_empty(), "browser code outside the app:\n{}", violations.join("\n"));
}

#[test]
fn ui_uses_the_player_only_through_the_session() {
    let violations: Vec<String> = source_files(Path::new("src/ui"))
        .into_iter()
        .filter(|path| !path.starts_with("src/ui/session") && path != Path::new("src/ui/session.rs"))
        .filter(|path| code_lines(path).iter().any(|line| line.contains("Player")))
        .map(|path| path.display().to_string())
        .collect();
    assert!(violations.is_empty(), "the player is used outside the session: {violations:?}");
}

#[test]
fn the_engine_has_no_floats_clocks_or_hash_maps() {
    let layers = ["sim", "protocols", "scenarios", "playback"];
    let forbidden = ["f32", "f64", "HashMap", "HashSet", "Instant::now", "SystemTime", "std::env", "std::fs"];
    let mut violations = Vec::new();
    for path in layers.iter().flat_map(|layer| source_files(&Path::new("src").join(layer))) {
        for (number, line) in code_lines(&path).iter().enumerate() {
            let words: Vec<&str> = line.split(|c: char| !c.is_alphanumeric() && c != '_' && c != ':').collect();
            if words.iter().any(|word| forbidden.iter().any(|bad| word.ends_with(bad) && !word.ends_with("_f64"))) {
                violations.push(format!("{}:{}: {}", path.display(), number + 1, line.trim()));
            }
        }
    }
    assert!(violations.is_empty(), "not deterministic:\n{}", violations.join("\n"));
}

#[test]
fn files_have_summaries_and_specific_names_and_mod_rs_has_no_functions() {
    let mut violations = Vec::new();
    for path in source_files(Path::new("src")) {
        let text = fs::read_to_string(&path).expect("readable source");
        if !text.starts_with("//!") {
            violations.push(format!("{}: the first line does not say what it is", path.display()));
        }
        if path.ends_with("mod.rs") && text.contains("fn ") {
            violations.push(format!("{}: a contents page holds logic", path.display()));
        }
        let name = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or("");
        if ["utils", "common_utils", "helpers", "types", "misc"].contains(&name) {
            violations.push(format!("{}: a name for the rest", path.display()));
        }
    }
    assert!(violations.is_empty(), "{}", violations.join("\n"));
}

/// Protocol and message IDs that have another meaning in scenario files, responses, the store or the renderer.
const AMBIGUOUS_IDS: &[&str] = &[
    "accepted",
    "chosen",
    "diverged",
    "elected",
    "event",
    "get",
    "idle",
    "promise",
    "put",
    "refused",
    "request",
    "ring",
    "timeout_now",
];

/// Paths that may refer to a specific protocol, or to a real system with the same name.
const PROTOCOL_SPECIFIC_PATHS: &[&str] = &[
    "src/protocols",
    "src/words/catalog.rs",
    "src/words/messages",
    "src/scenarios/catalogue",
    "src/scenarios/corrections.rs",
    "src/logs/systems",
];

fn string_literals(line: &str) -> impl Iterator<Item = &str> {
    line.split('"').skip(1).step_by(2)
}

/// Shared code must find protocols through the registry, and classify messages by the purpose that each protocol
/// declares.
#[test]
fn shared_code_does_not_hard_code_protocol_or_message_ids() {
    let protocols: Vec<&str> = Algorithm::all().map(Algorithm::id).collect();
    let kinds: Vec<&str> = Algorithm::all().flat_map(|protocol| protocol.message_kinds()).map(|kind| kind.id).collect();
    let mut violations = Vec::new();
    for path in source_files(Path::new("src")) {
        if PROTOCOL_SPECIFIC_PATHS.iter().any(|prefix| path.starts_with(prefix)) {
            continue;
        }
        let lines = code_lines(&path);
        let end = lines.iter().position(|line| line.contains("#[cfg(test)]")).unwrap_or(lines.len());
        let reads_kinds =
            lines.iter().any(|line| ["kind_of(", "kinds()", "kind.id"].iter().any(|pattern| line.contains(pattern)));
        for (number, line) in lines[..end].iter().enumerate() {
            let mentions = |ids: &[&str], context: &str, word: &str| {
                ids.contains(&word) && (line.contains(context) || !AMBIGUOUS_IDS.contains(&word))
            };
            let mentions_any =
                |word| mentions(&protocols, "algorithm", word) || reads_kinds && mentions(&kinds, "kind", word);
            if string_literals(line).any(mentions_any) {
                violations.push(format!("{}:{}: {}", path.display(), number + 1, line.trim()));
            }
        }
    }
    assert!(violations.is_empty(), "hard-coded protocol or message IDs:\n{}", violations.join("\n"));
}

#[test]
fn version_numbers_match_the_cargo_manifest() {
    let version = env!("CARGO_PKG_VERSION");
    for (file, expected) in [
        ("package.json", format!("\"version\": \"{version}\"")),
        ("index.html", format!("content=\"Conclave {version}\"")),
        ("assets/embed.js", format!("static version = \"{version}\"")),
    ] {
        let text = fs::read_to_string(file).unwrap_or_else(|error| panic!("{file}: {error}"));
        assert!(text.contains(&expected), "{file} should contain {expected}");
    }
}

#[test]
fn paths_in_the_contributing_guide_exist() {
    let guide = fs::read_to_string("CONTRIBUTING.md").expect("the guide");
    let names = guide.split('`').skip(1).step_by(2);
    let paths = names.filter(|name| name.contains('/') && !name.contains([' ', '*']) && !name.contains("://"));
    let missing: Vec<&str> =
        paths.filter(|path| !path.contains("NAME") && !path.contains("ID") && !Path::new(path).exists()).collect();
    assert_eq!(missing, Vec::<&str>::new(), "named in CONTRIBUTING.md");
}
