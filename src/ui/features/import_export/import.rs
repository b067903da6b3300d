//! Imports a scenario file or a link, from a file or from pasted text.

use super::drafts;
use super::importer::{ImportTarget, Importer};
use crate::ui::browser::decoding::decode_file;
use crate::ui::browser::loading::chunk_macro::{self, chunk};
use crate::ui::browser::loading::protocols;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::features::code_editor::{self, Arrival};
use crate::ui::features::log_import::log_detection;
use crate::ui::session::autosave::{self, last_run};
use conclave_engine::playback::SeekTarget;
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::Setup;
use conclave_formats::document::{DocumentError, validate_scenario};
use conclave_formats::syntax::parser::MAX_INPUT_BYTES;
use conclave_formats::url::{AppRoute, Page, RunSpec, Url};
use conclave_learn::validate::{Document, validate};
use conclave_logs::detection::looks_like_log;
use conclave_state::open_run::OpenRun;
use conclave_text::messages::describe_scenario_error;
use conclave_text::t;
use leptos::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

pub enum ImportSource {
    File(File),
    Pasted(String),
}

chunk! { text:
    fn start_import(importer: Importer, source: ImportSource) -> () {
        match source {
            ImportSource::File(file) => read_file(importer, &file),
            ImportSource::Pasted(text) => import_bytes(importer, t!("files-pasted-text").into(), text.into_bytes()),
        }
    }
}

/// Imports a file or pasted text. Errors appear in the dialog if it is open, and otherwise in the alert bar.
pub fn import(importer: Importer, source: ImportSource) {
    importer.session.spawn(async move {
        drop(start_import(importer, source).await);
    });
}

fn read_file(importer: Importer, file: &File) {
    let Importer { session, overlays, alerts, .. } = importer;
    let name = file.name();
    let error_list = if overlays.files.get_untracked() { alerts.file_dialog } else { alerts.page };
    if file.size() > MAX_INPUT_BYTES as f64 {
        error_list.set(vec![t!("files-too-large", name)]);
        return;
    }
    let reading = JsFuture::from(file.array_buffer());
    session.spawn(async move {
        match reading.await {
            Ok(bytes) => import_bytes(importer, name, js_sys::Uint8Array::new(&bytes).to_vec()),
            Err(_) => error_list.set(vec![t!("files-unreadable", name)]),
        }
    });
}

/// Detects the type of the content and opens it. Every import goes through this function.
fn import_bytes(importer: Importer, name: String, bytes: Vec<u8>) {
    let Importer { session, overlays, alerts, .. } = importer;
    let from_dialog = overlays.files.get_untracked();
    let error_list = if from_dialog { alerts.file_dialog } else { alerts.page };
    let is_script = name.to_ascii_lowercase().ends_with(".js");
    if !is_script && looks_like_log(&bytes) {
        return log_detection::import_logs(session, alerts, log_detection::bytes_to_files(&name, &bytes), None);
    }
    session.spawn(async move {
        let Ok(text) = decode_file(bytes).await else { return error_list.set(vec![t!("notice-load-failed").into()]) };
        let text = text.map_err(DocumentError::from);
        let loaded = protocols::load_all_protocols().await;
        let code = text.as_ref().ok().and_then(|text| match is_script {
            true => Some(Arrival::Script(text.clone())),
            false => pending_code(text).map(Arrival::Imported),
        });
        if let Some(code) = code {
            match code_editor::receive(session, code).await {
                Ok(true) => {}
                Ok(false) => return overlays.files.set(false),
                Err(error) => return error_list.set(vec![format!("{name}: {error}")]),
            }
        }
        let outcome = match (&text, loaded) {
            (Ok(text), Ok(())) => autosave::with_history_entry(session, || import_text(importer, text)),
            (Ok(_), Err(chunk_macro::ChunkLoadError)) => Err(ImportError::new([t!("notice-load-failed")])),
            (Err(error), _) => Err(ImportError::new([error])),
        };
        let errors = match outcome {
            Ok(warnings) => {
                error_list.set(Vec::new());
                return report_success(importer, &name, warnings);
            }
            Err(ImportError(errors)) => errors,
        };
        error_list.set(errors.iter().map(|error| format!("{name}: {error}")).collect());
        // Offer an invalid scenario file in the editor, where errors appear next to their lines.
        if let Ok(text) = text
            && validate_scenario(&text).is_err()
            && !Url::looks_like_url(&text)
            && text.contains([':', '{'])
        {
            importer.failed_import.set_value(Some(text));
            if !from_dialog {
                importer.edit_failed_import();
            }
        }
    });
}

/// Why nothing was imported, with one message for each problem.
struct ImportError(Vec<String>);

impl ImportError {
    fn new(problems: impl IntoIterator<Item = impl ToString>) -> ImportError {
        ImportError(problems.into_iter().map(|problem| problem.to_string()).collect())
    }
}

impl From<ScenarioError> for ImportError {
    fn from(error: ScenarioError) -> ImportError {
        ImportError::new([describe_scenario_error(&error)])
    }
}

/// What is doubtful about a run that was imported.
enum Warnings {
    /// The editor shows a file's warnings on their lines.
    InFile(usize),
    Messages(Vec<String>),
}

fn report_success(importer: Importer, name: &str, warnings: Warnings) {
    let Importer { session, overlays, alerts, .. } = importer;
    overlays.files.set(false);
    drafts::update(|drafts| drafts.set_aside(&session.recording()));
    importer.imported.notify();
    match warnings {
        Warnings::InFile(count) if count > 0 => {
            overlays.editor.set(true);
            session.show_notice(t!("files-imported-with-warnings", name, count));
        }
        Warnings::InFile(_) => session.show_notice(t!("files-imported", name)),
        Warnings::Messages(messages) => {
            alerts.page.set(messages.iter().map(|message| format!("{name}: {message}")).collect());
            session.show_notice(t!("files-imported", name));
        }
    }
}

/// The custom code that must be loaded before the scenario file or link in `text` can be parsed.
pub fn pending_code(text: &str) -> Option<Algorithm> {
    let in_url = |url: &str| AppRoute::parse(url).pending_code().filter(|algorithm| algorithm.code() != Some(""));
    if Url::looks_like_url(text) {
        return in_url(text);
    }
    let in_document = validate_scenario(text).err()?.iter().find_map(DocumentError::pending_code);
    in_document.or_else(|| in_url(&Url::find_in_text(text).filter(|_| !text.contains("algorithm"))?))
}

/// Replaces the current run with the scenario or link in `text`, or returns why it can't.
fn import_text(importer: Importer, text: &str) -> Result<Warnings, ImportError> {
    let Importer { session, target, .. } = importer;
    if Url::looks_like_url(text) {
        let route = AppRoute::parse(text);
        return match &route.page {
            _ if !route.errors.is_empty() => Err(ImportError::new(&route.errors)),
            Page::Play(RunSpec::Shared(link)) if target == ImportTarget::CurrentRun => {
                Ok(Warnings::Messages(session.open_link(link, route.view.start)?))
            }
            _ => Ok(navigate(&route.to_string())),
        };
    }
    let parsed = match validate(text) {
        // Scenes for teaching open on their own page.
        Ok((Document::Scenes(scenes), _)) => return Ok(navigate(&scenes.to_fragment())),
        Ok(_) => validate_scenario(text),
        Err(errors) => Err(errors),
    };
    // Text that names no algorithm isn't a scenario, but it may be a message that contains a link.
    if parsed.is_err()
        && !text.contains("algorithm")
        && let Some(url) = Url::find_in_text(text)
    {
        return import_text(importer, &url);
    }
    let (recording, warnings) = parsed.map_err(ImportError::new)?;
    let has_actions = !recording.actions.is_empty();
    let at = if has_actions { SeekTarget::End } else { SeekTarget::START };
    if target == ImportTarget::PlayPage {
        let mut run = OpenRun::new(Setup::from_scenario(recording.scenario.clone()), true);
        run.open_file(recording, text, at)?;
        return Ok(navigate(&last_run::hand_over(&run)));
    }
    if !session.open_file(recording, text, at)? {
        return Ok(Warnings::Messages(vec![t!("url-seek-too-far").into()]));
    }
    let is_question = session.setup().with_untracked(Setup::asks_who_can_win);
    session.set_playing(!has_actions && !is_question && !prefers_reduced_motion());
    Ok(Warnings::InFile(warnings.len()))
}

fn navigate(fragment: &str) -> Warnings {
    let _ = window().location().set_hash(fragment);
    Warnings::Messages(Vec::new())
}
