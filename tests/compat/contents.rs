//! Every stored file and link opens with all that it held, and runs on today's simulation.

use crate::cli::invoke;
use crate::migrations::migrate;
use crate::recorded::{assert_matches, read_lines};
use conclave_engine::protocols::RETIRED_SETTINGS;
use serde::Deserialize;
use serde_json::{Value, json};

#[derive(Deserialize)]
struct Stored {
    name: String,
    /// A path, a link, or `-` for `stdin`.
    input: String,
    #[serde(default)]
    stdin: String,
    /// The playback position of a link.
    opens_at_us: Option<u64>,
    /// The scenario file of each run, as release 9b97be6b wrote it.
    holds: Vec<Value>,
}

fn documents(stdout: &[u8]) -> Vec<Value> {
    serde_json::Deserializer::from_slice(stdout).into_iter().map(|value| value.expect("JSON")).collect()
}

fn assert_opens_whole(stored: Stored) {
    let Stored { name, input, stdin, opens_at_us, mut holds } = stored;
    let has_retired_names = RETIRED_SETTINGS.iter().any(|(.., name)| json!(holds).to_string().contains(name));
    holds.iter_mut().for_each(|document| migrate(document, opens_at_us.is_some()));
    let written = invoke(&["run", &input, "--document"], &stdin);
    assert_matches(&json!(documents(&written.stdout)), &json!(holds), &name);

    let output = invoke(&["run", &input], &stdin);
    let stderr = String::from_utf8_lossy(&output.stderr);
    let summaries = documents(&output.stdout);
    assert_eq!(summaries.len(), holds.len(), "{name}: {stderr}");
    assert_eq!(stderr.matches("no longer exist").count(), usize::from(has_retired_names), "{name}: {stderr}");
    if let Some(at) = opens_at_us {
        assert_eq!(summaries[0]["at_us"], at, "{name}");
        assert!(stderr.matches("diverges").count() <= 1, "{name}: {stderr}");
    }
}

fn assert_all_open_whole(release: &str) {
    read_lines(&format!("contents/{release}")).into_iter().for_each(assert_opens_whole);
}

#[test]
fn release_d6b4b17() {
    assert_all_open_whole("d6b4b17");
}

#[test]
fn release_f00c62f() {
    assert_all_open_whole("f00c62f");
}

#[test]
fn release_bab27fa() {
    assert_all_open_whole("bab27fa");
}

#[test]
fn release_bab8b34() {
    assert_all_open_whole("bab8b34");
}

#[test]
fn release_de7134c9() {
    assert_all_open_whole("de7134c9");
}

#[test]
fn release_0fa1ffc3() {
    assert_all_open_whole("0fa1ffc3");
}

#[test]
fn release_9b97be6b() {
    assert_all_open_whole("9b97be6b");
}
