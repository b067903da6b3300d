//! Opens the code that a URL or an imported file brings to the page.

use super::draft_storage::DraftStorage;
use super::{NotLoaded, approval, consent_dialog};
use crate::ui::browser::history::{self, Occasion};
use crate::ui::browser::loading::chunk_macro::ChunkLoadError;
use crate::ui::session::{Session, autosave};
use conclave_custom::samples::RAFT;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::Setup;
use conclave_formats::url::{AppRoute, Page, PageKind, RunSpec, Url};
use conclave_state::code_drafts::Draft;
use leptos::prelude::*;

/// Stands in until the editor's code loads, because the page always shows a run.
pub const IDLE_SCRIPT: &str = r#"// These nodes do nothing.
const messages = { Heartbeat: "beat" };
const timers = ["election"];
function onStart(node) {}
function onMessage(node, from, message) {}
function onTimer(node, name) {}
function status(node) { return { role: "follower" }; }
"#;

/// The course task, or the lack of one, that applies from the next run on. It waits in the page's context, because a
/// URL is opened before the workspace exists.
struct NextTask(Option<String>);

pub fn take_next_task() -> Option<Option<String>> {
    take_context().map(|NextTask(task)| task)
}

/// A cluster that runs `algorithm`. `Setup::default_for` would try many seeds, which is slow if no leader is elected.
pub fn fresh_setup(algorithm: Algorithm) -> Setup {
    let scenario = Scenario::new(algorithm);
    let preset = scenario.preset;
    Setup { scenario, builtin: None }.with_preset(preset)
}

/// Loads the code that the current URL needs. Returns whether there is a run to open.
pub async fn open_url(occasion: Occasion) -> Result<bool, ChunkLoadError> {
    let url = Url::parse(&history::hash());
    let is_id = |id: &String| id.chars().all(|character| character.is_ascii_alphanumeric() || "-_".contains(character));
    let mut task = url.parameter("task").map(|task| task.trimmed_value()).filter(is_id);
    // A link that was copied during a task must show its own code, not the reader's draft for that task.
    if url.parameter("s").is_some() && history::history_state().is_none() {
        task = None;
    }
    let is_embed = history::current_page() == PageKind::Embed;
    history::set_stand_in(None);
    let stand_in = match history::current_route().pending_code().map(|pending| (pending, pending.code())) {
        None => None,
        Some((_, Some(""))) if is_embed => Some(RAFT.to_owned()),
        Some((_, Some(""))) if task.is_some() => Some(IDLE_SCRIPT.to_owned()),
        Some((_, Some(""))) => Some(own_code().await?),
        Some((pending, code)) => match (approval::load_foreign(pending).await, code.unwrap_or_default()) {
            (Ok(()), _) => None,
            (Err(NotLoaded::Download), _) => return Err(ChunkLoadError),
            (Err(NotLoaded::Declined), _) => return Ok(decline(occasion)),
            (Err(error), code) if is_embed => {
                consent_dialog::show_error(code, error.to_string());
                return Ok(false);
            }
            (Err(_), code) => {
                task = None;
                Draft::with_text(&DraftStorage, code).attach_to_run(&DraftStorage, IDLE_SCRIPT);
                Some(IDLE_SCRIPT.to_owned())
            }
        },
    };
    if let Some(code) = stand_in {
        let algorithm = approval::load_own(&code).await.map_err(|_| ChunkLoadError)?;
        history::set_stand_in(Some(with_url_parameters(fresh_setup(algorithm), &url)));
    }
    provide_context(NextTask(task));
    Ok(true)
}

/// The free draft's code, or the idle script if that code doesn't load.
async fn own_code() -> Result<String, ChunkLoadError> {
    let mut draft = Draft::free(&DraftStorage);
    let code = match approval::load_own(draft.text()).await {
        Ok(_) => draft.text().to_owned(),
        Err(NotLoaded::Download) => return Err(ChunkLoadError),
        Err(_) => IDLE_SCRIPT.to_owned(),
    };
    draft.attach_to_run(&DraftStorage, &code);
    Ok(code)
}

/// Applies the URL's cluster size and seed, which the route's placeholder run holds.
fn with_url_parameters(setup: Setup, url: &Url) -> Setup {
    let (Page::Play(run) | Page::Embed(run)) = history::current_route().page else { return setup };
    let Scenario { nodes, seed, .. } = run.setup().scenario;
    let setup = setup.with_nodes(nodes);
    if url.parameter("seed").is_some() { setup.with_seed(seed) } else { setup }
}

/// Leaves the URL whose code the user declined to run. Returns whether there is a run to open.
fn decline(occasion: Occasion) -> bool {
    match occasion {
        Occasion::Startup => history::replace("#/play/raft"),
        Occasion::Navigation => history::revert(),
    }
    occasion == Occasion::Startup
}

/// Loads the code of an imported scenario file or link. Returns whether it can be opened now. If the code has a
/// mistake, the editor shows it instead.
pub async fn load_imported(session: Session, algorithm: Algorithm) -> Result<bool, NotLoaded> {
    let is_loaded = match approval::load_foreign(algorithm).await {
        Ok(()) => true,
        Err(NotLoaded::Invalid { .. }) => false,
        Err(error) => return Err(error),
    };
    if !is_loaded {
        let idle = approval::load_own(IDLE_SCRIPT).await?;
        Draft::with_text(&DraftStorage, algorithm.code().unwrap_or_default()).attach_to_run(&DraftStorage, IDLE_SCRIPT);
        start_fresh_run(session, idle);
    }
    provide_context(NextTask(None));
    Ok(is_loaded)
}

/// Runs the text of a `.js` file.
pub async fn open_script(session: Session, code: String) -> Result<(), NotLoaded> {
    let algorithm = approval::intern(&code)?;
    if load_imported(session, algorithm).await? {
        Draft::with_text(&DraftStorage, &code).attach_to_run(&DraftStorage, &code);
        start_fresh_run(session, algorithm);
    }
    Ok(())
}

fn start_fresh_run(session: Session, algorithm: Algorithm) {
    let setup = fresh_setup(algorithm);
    if history::current_page() == PageKind::Play {
        autosave::with_history_entry(session, || super::workspace::start_run(session, setup));
    } else {
        let _ = window().location().set_hash(&AppRoute::new(Page::Play(RunSpec::New(setup))).to_string());
    }
}
