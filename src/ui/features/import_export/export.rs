//! Exports the run as a scenario file, and its event history as JSON Lines or a ShiViz log.

use crate::ui::session::Session;
use crate::ui::session::file_saving::save_file;
use conclave_formats::document::is_json;
use conclave_output::report::{EventLog, export_json_lines, export_shiviz};
use conclave_state::open_run::OpenRun;
use conclave_text::{format_number, t};
use leptos::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HistoryFormat {
    JsonLines,
    ShiViz,
}

/// Downloads the run, including the user's actions, as a scenario file that the CLI accepts.
pub fn export_run(session: Session) {
    export_text(session, &session.with_run(OpenRun::exported_file).text);
}

/// Downloads the text of a scenario file.
pub fn export_text(session: Session, text: &str) {
    let (suffix, mime_type) = if is_json(text) { (".json", "application/json") } else { (".yaml", "application/yaml") };
    save_file(session, &file_name(session, suffix), text, mime_type);
}

/// Downloads the event history up to the current moment.
pub fn export_history(session: Session, format: HistoryFormat) {
    let (recording, until) = (session.recording(), session.moment());
    let (result, suffix) = match format {
        HistoryFormat::JsonLines => (export_json_lines(&recording, until), "-history.jsonl"),
        HistoryFormat::ShiViz => (export_shiviz(&recording, until), "-shiviz.log"),
    };
    // This can't fail, because the same recording is already open.
    let Ok(EventLog { text, is_complete, limit }) = result else { return };
    save_file(session, &file_name(session, suffix), &text, "text/plain");
    if !is_complete {
        session.show_notice(t!("files-history-truncated", limit = format_number(limit)));
    }
}

/// A download name made of the algorithm, the seed and `suffix`, such as `conclave-raft-17.json`.
fn file_name(session: Session, suffix: &str) -> String {
    session.setup().with_untracked(|setup| {
        let scenario = &setup.scenario;
        format!("conclave-{}-{}{suffix}", scenario.algorithm.id(), scenario.seed)
    })
}
