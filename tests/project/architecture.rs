//! Enforces the dependency rules and source conventions by scanning every source file.
#![allow(clippy::disallowed_methods, reason = "reads the source files")]

use crate::crate_imports::read_crate_imports;
use crate::imports::reaches;
use crate::sources::{code_lines, product_files, rust_files};
use crate::ui_imports::{Imports, Module, read_imports};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Each crate may depend only on the crates listed before it.
const CRATES: &[&str] = &[
    "engine",
    "text",
    "formats",
    "render",
    "output",
    "custom",
    "logs",
    "learn",
    "state",
    "raster",
    "test-support",
    "model-checks",
];

/// Each module of the engine may use only the modules listed before it.
const ENGINE_LAYERS: &[&str] = &["sim", "protocols", "accounts", "scenarios", "playback", "lab", "search"];

/// Each layer of the web app may use only the layers listed before it.
const UI_LAYERS: &[&str] = &["browser", "widgets", "session", "features", "pages", "app"];

/// Crates that only the web app may use.
const BROWSER_CRATES: &[&str] = &["leptos", "web_sys", "js_sys", "wasm_bindgen", "gloo_timers", "plotters"];

/// The code lines in `files` that match `is_wrong`, each with its path and line number.
fn find_lines(files: Vec<PathBuf>, is_wrong: impl Fn(&str) -> bool) -> Vec<String> {
    let mut found = Vec::new();
    for path in files {
        let wrong = code_lines(&path).into_iter().zip(1..).filter(|(line, _)| is_wrong(line));
        found.extend(wrong.map(|(line, number)| format!("{}:{number}: {}", path.display(), line.trim())));
    }
    found
}

#[track_caller]
fn assert_none(violations: &[String], what: &str) {
    assert!(
        violations.is_empty(),
        "{what}:
{}",
        violations.join(
            "
"
        )
    );
}

#[test]
fn crates_depend_only_on_earlier_crates() {
    let args = ["metadata", "--no-deps", "--offline", "--format-version", "1"];
    let output = Command::new(env!("CARGO")).args(args).output().expect("Cargo runs");
    let metadata: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let rank = |package: &serde_json::Value| {
        let name = package["name"].as_str()?.strip_prefix("conclave-")?;
        Some(CRATES.iter().position(|known| *known == name).expect("every crate is listed in CRATES"))
    };
    let packages = metadata["packages"].as_array().expect("packages");
    assert_eq!(packages.iter().filter_map(rank).count(), CRATES.len());
    for package in packages.iter().filter(|package| rank(package).is_some()) {
        let dependencies = package["dependencies"].as_array().expect("dependencies");
        for dependency in dependencies.iter().filter(|dependency| dependency["kind"] != "dev") {
            assert!(rank(dependency) < rank(package), "{} depends on {}", package["name"], dependency["name"]);
        }
    }
}

#[test]
fn top_level_modules_form_no_cycle() {
    let crates = fs::read_dir("crates").expect("the directory").flatten().map(|entry| entry.path().join("src"));
    let mut violations = Vec::new();
    for dir in crates.filter(|dir| dir.is_dir()).chain([PathBuf::from("src/cli")]) {
        let imports = read_crate_imports(&dir);
        for (from, imported) in &imports {
            let cyclic = imported.iter().filter(|&to| reaches(&imports, to, from));
            violations.extend(cyclic.map(|to| format!("{}: {from} imports {to}", dir.display())));
        }
    }
    assert_none(&violations, "part of a cycle");
}

#[test]
fn engine_layers_use_only_earlier_layers() {
    for (index, layer) in ENGINE_LAYERS.iter().enumerate() {
        let uses_later =
            |line: &str| ENGINE_LAYERS[index + 1..].iter().any(|later| line.contains(&format!("crate::{later}")));
        assert_none(&find_lines(rust_files(format!("crates/engine/src/{layer}")), uses_later), "uses a later layer");
    }
}

#[test]
fn protocols_do_not_depend_on_each_other() {
    let entries = fs::read_dir("crates/engine/src/protocols").expect("the directory").flatten();
    let protocols: Vec<_> = entries.filter(|entry| entry.path().is_dir()).collect();
    assert_eq!(protocols.len(), Algorithm::all().count());
    for protocol in protocols {
        let name = protocol.file_name().into_string().expect("UTF-8");
        let uses_another = |line: &str| {
            line.split("protocols::").skip(1).any(|rest| !rest.starts_with(&name) && !rest.contains("switches"))
        };
        assert_none(&find_lines(rust_files(protocol.path()), uses_another), "uses another protocol");
    }
}

#[test]
fn only_the_web_app_uses_browser_crates() {
    let files = product_files().into_iter().filter(|path| !path.starts_with("src/ui")).collect();
    let uses_browser = |line: &str| BROWSER_CRATES.iter().any(|name| line.contains(&format!("{name}::")));
    assert_none(&find_lines(files, uses_browser), "browser code outside src/ui");
}

/// The imports between modules of the web app that match `is_wrong`.
fn find_ui_imports(is_wrong: impl Fn(&Imports, &Module, &Module) -> bool) -> Vec<String> {
    let imports = read_imports();
    let pairs = imports.iter().flat_map(|(from, imported)| imported.iter().map(move |to| (from, to)));
    let wrong = pairs.filter(|(from, to)| is_wrong(&imports, from, to));
    wrong.map(|(from, to)| format!("{}/{} imports {}/{}", from.layer, from.name, to.layer, to.name)).collect()
}

#[test]
fn ui_layers_use_only_lower_layers() {
    let rank = |module: &Module| UI_LAYERS.iter().position(|layer| *layer == module.layer);
    assert_eq!(read_imports().keys().find(|module| rank(module).is_none()), None, "outside the layers");
    assert_none(&find_ui_imports(|_, from, to| rank(to) > rank(from)), "uses a higher layer");
}

#[test]
fn ui_modules_form_no_cycle() {
    assert_none(&find_ui_imports(|imports, from, to| reaches(imports, to, from)), "part of a cycle");
}

#[test]
fn no_page_imports_another() {
    assert_none(&find_ui_imports(|_, from, to| from.layer == "pages" && to.layer == "pages"), "move it to features");
}

#[test]
fn the_session_has_no_views() {
    assert_none(&find_lines(rust_files("src/ui/session"), |line| line.contains("view!")), "move it to features");
}

#[test]
fn only_the_browser_layer_starts_unscoped_work() {
    let files = rust_files("src/ui").into_iter().filter(|path| !path.starts_with("src/ui/browser")).collect();
    let escapes = |line: &str| ["disallowed_methods", "leak(", "mem::forget"].iter().any(|word| line.contains(word));
    assert_none(&find_lines(files, escapes), "outlives its owner");
}

#[test]
fn ui_uses_the_player_only_through_the_session() {
    let files = rust_files("src/ui").into_iter().filter(|path| !path.starts_with("src/ui/session")).collect();
    let names_player = |line: &str| line.split(|c: char| !c.is_alphanumeric()).any(|word| word == "Player");
    assert_none(&find_lines(files, names_player), "uses the player outside the session");
}

#[test]
fn only_the_storage_module_opens_browser_storage() {
    let files = rust_files("src/ui").into_iter().filter(|path| !path.starts_with("src/ui/browser/storage")).collect();
    let opens_storage = |line: &str| line.contains(".local_storage()") || line.contains(".session_storage()");
    assert_none(&find_lines(files, opens_storage), "use src/ui/browser/storage");
}

#[test]
fn only_the_worker_pool_starts_workers() {
    let files = rust_files("src/ui").into_iter().filter(|path| !path.ends_with("workers/pool.rs")).collect();
    assert_none(&find_lines(files, |line| line.contains("Worker::new")), "use WorkerPool");
}

#[test]
fn nothing_that_decides_a_run_reads_its_accounts() {
    let layers = ["sim", "protocols", "scenarios"];
    let files = layers.iter().flat_map(|layer| rust_files(format!("crates/engine/src/{layer}"))).collect();
    assert_none(&find_lines(files, |line| line.contains(".accounts()")), "an explanation could change a run");
}

#[test]
fn the_engine_has_no_floats_clocks_or_hash_maps() {
    let layers = ["sim", "protocols", "accounts", "scenarios", "playback"];
    let forbidden = ["f32", "f64", "HashMap", "HashSet", "Instant::now", "SystemTime", "std::env", "std::fs"];
    let files = layers.iter().flat_map(|layer| rust_files(format!("crates/engine/src/{layer}"))).collect();
    let is_nondeterministic = |line: &str| {
        let mut words = line.split(|c: char| !c.is_alphanumeric() && c != '_' && c != ':');
        words.any(|word| forbidden.iter().any(|bad| word.ends_with(bad) && !word.ends_with("_f64")))
    };
    assert_none(&find_lines(files, is_nondeterministic), "not deterministic");
}

#[test]
fn errors_are_types_and_not_strings() {
    let returns_string = |line: &str| {
        line.contains("Result<") && [", String>", ", Vec<String>>"].iter().any(|error| line.contains(error))
    };
    assert_none(&find_lines(product_files(), returns_string), "define an error type");
}

#[test]
fn files_have_summaries_and_specific_names() {
    for path in product_files() {
        let text = fs::read_to_string(&path).expect("readable source");
        assert!(text.starts_with("//!"), "{} has no summary", path.display());
        let name = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or("");
        assert!(!["utils", "helpers", "types", "misc"].contains(&name), "{} needs a specific name", path.display());
    }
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
    "crates/engine/src/accounts/algorithms",
    "crates/custom/src",
    "crates/engine/src/protocols",
    "crates/engine/src/scenarios/builtin",
    "crates/learn/src/pseudocode/listings",
    "crates/logs/src/parse/systems",
    "crates/logs/src/parse/simulation_profiles.rs",
    // These name real systems and their loggers, some of which share a name with a simulated protocol.
    "crates/logs/src/diagnose",
    "crates/logs/src/parse/samples.rs",
    "crates/logs/src/parse/symptoms",
    "crates/logs/src/parse/unsupported.rs",
    "crates/logs/src/split/prefixes.rs",
    "crates/engine/src/sim/note.rs",
    // The built-in experiments make claims about particular algorithms.
    "crates/state/src/lab/claims.rs",
    // One of Raft's read modes shares its name with the lease protocol.
    "crates/state/src/read_lease.rs",
    // Lists every protocol's settings by topic, and one of them is called `lease`.
    "crates/state/src/setting_groups.rs",
    "crates/text/src/catalog.rs",
    "crates/text/src/messages",
    "crates/text/src/steps/special_messages.rs",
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
    for path in product_files() {
        if PROTOCOL_SPECIFIC_PATHS.iter().any(|prefix| path.starts_with(prefix)) {
            continue;
        }
        let lines = code_lines(&path);
        let end = lines.iter().position(|line| line.contains("#[cfg(test)]")).unwrap_or(lines.len());
        let reads_kinds = lines
            .iter()
            .any(|line| ["message_kind(", "kinds()", "kind.id"].iter().any(|pattern| line.contains(pattern)));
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
        ("src/js/embed/element.js", format!("static version = \"{version}\"")),
    ] {
        let text = fs::read_to_string(file).unwrap_or_else(|error| panic!("{file}: {error}"));
        assert!(text.contains(&expected), "{file} should contain {expected}");
    }
}

#[test]
fn paths_in_the_contributor_docs_exist() {
    for page in ["CONTRIBUTING.md", "docs/architecture.md", "docs/checklists.md"] {
        let text = fs::read_to_string(page).expect("the page");
        let names = text.split('`').skip(1).step_by(2);
        let paths = names.filter(|name| name.contains('/') && !name.contains([' ', '*']) && !name.contains("://"));
        let missing: Vec<&str> =
            paths.filter(|path| !path.contains("NAME") && !path.contains("ID") && !Path::new(path).exists()).collect();
        assert_eq!(missing, Vec::<&str>::new(), "named in {page}");
    }
}
