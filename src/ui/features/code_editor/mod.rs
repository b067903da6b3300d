//! Custom algorithms in the web app: the code panel on the Play page, and the consent that other people's code needs.
//!
//! This file holds the entry points for the rest of the app. Everything behind them is in the `custom` chunk.

mod approval;
pub mod backup;
mod code_mirror;
mod consent_dialog;
mod draft_controls;
mod draft_storage;
mod find_bug;
mod handler_calls;
mod opening;
mod panel;
mod reference;
mod sandbox;
mod tasks;
mod workspace;

pub use find_bug::worker::run_script_job;
pub use tasks::progress::{ALL_TASKS_URL, is_solved, task_url};

use crate::ui::browser::dom;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::history::Occasion;
use crate::ui::browser::loading::chunk_macro::{ChunkLoadError, chunk};
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::scope::BoxedFuture;
use crate::ui::session::Session;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_text::t;
use leptos::prelude::*;
use panel::CodePanel;
use web_sys::{Element, File};
use workspace::CodeWorkspace;

/// Why a script isn't runnable.
#[derive(Clone, PartialEq, Debug, thiserror::Error)]
pub enum NotLoaded {
    #[error("{}", t!("code-consent-declined"))]
    Declined,
    #[error("{}", t!("notice-load-failed"))]
    Download,
    #[error("{}", .line.map_or_else(|| .message.clone(), |line| t!("custom-at-line", line, message = .message)))]
    Invalid { line: Option<u32>, message: String },
}

impl From<ChunkLoadError> for NotLoaded {
    fn from(_: ChunkLoadError) -> NotLoaded {
        NotLoaded::Download
    }
}

/// What the code panel reports to its page.
#[derive(Clone, Copy)]
pub struct CodePanelOutput {
    /// Whether a coding task is open.
    pub has_task: RwSignal<bool>,
    /// The bug that a search has found, for the page to show next to the stage.
    pub result: RwSignal<Option<ViewFn>>,
}

/// The code panel, which loads when a run first has code.
#[component]
pub fn LazyCodePanel(session: Session, on_open_file: Callback<File>, output: CodePanelOutput) -> impl IntoView {
    let has_code = Signal::derive(move || session.has_code());
    view! { <Lazy when=has_code load=move || load_panel(session, on_open_file, output)/> }
}

chunk! { custom:
    fn load_panel(session: Session, on_open_file: Callback<File>, output: CodePanelOutput) -> ViewFn {
        ViewFn::from(move || {
            let workspace = CodeWorkspace::start(session);
            view! { <Show when=move || session.has_code()><CodePanel workspace on_open_file output/></Show> }
        })
    }
}

chunk! { custom:
    /// Loads the code that the current URL needs. The task returns whether there is a run to open.
    pub fn open_url(occasion: Occasion) -> BoxedFuture<Result<bool, ChunkLoadError>> {
        Box::pin(opening::open_url(occasion))
    }
}

/// Code that arrived from outside the editor.
pub enum Arrival {
    /// The text of a `.js` file, which gets a run of its own.
    Script(String),
    /// The code of an imported scenario file or link. If it has a mistake, the editor opens with it.
    Imported(Algorithm),
    /// The code of a scenario whose errors the caller shows.
    Inline(Algorithm),
}

/// Loads code after the user has agreed to run it. Returns whether the caller should now open the scenario that the
/// code came from. The error is a message for the user.
pub async fn receive(session: Session, arrival: Arrival) -> Result<bool, ErrorMessage> {
    match start_receiving(session, arrival).await {
        Ok(task) => task.await,
        Err(ChunkLoadError) => Err(t!("notice-load-failed").into()),
    }
}

chunk! { custom:
    fn start_receiving(session: Session, arrival: Arrival) -> BoxedFuture<Result<bool, ErrorMessage>> {
        Box::pin(async move {
            let outcome = match arrival {
                Arrival::Script(code) => opening::open_script(session, code).await.map(|()| false),
                Arrival::Imported(algorithm) => opening::load_imported(session, algorithm).await,
                Arrival::Inline(algorithm) => approval::load_foreign(algorithm).await.map(|()| true),
            };
            match outcome {
                Err(NotLoaded::Declined) => {
                    session.show_notice(NotLoaded::Declined.to_string());
                    Ok(false)
                }
                outcome => outcome.map_err(|error| ErrorMessage(error.to_string())),
            }
        })
    }
}

/// Withdraws the open request for consent, if there is one, because a newer run takes its place.
pub fn dismiss_consent() {
    dom::query("dialog.consent").iter().for_each(Element::remove);
}
