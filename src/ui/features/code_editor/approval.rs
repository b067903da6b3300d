//! Decides whether a script may run, and loads it. On the page, no script is evaluated except through this module.

use super::draft_storage::DraftStorage;
use super::{NotLoaded, consent_dialog, sandbox};
use crate::ui::browser::loading::chunk_macro::ChunkLoadError;
use crate::ui::browser::storage::{leave_guard, saved_work, storage_key};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::custom_code::{CodeError, MAX_CODE_BYTES};
use conclave_state::code_drafts::Draft;
use conclave_text::t;
use std::cell::RefCell;

/// Holds the full text of the scripts that the user has run, newest first.
const STORAGE_KEY: &str = storage_key!("approved-code");
const MAX_REMEMBERED_BYTES: usize = 256 * 1024;

thread_local! {
    /// The script that last failed to load. Evaluating it again could block the page for another second.
    static LAST_FAILURE: RefCell<Option<(Algorithm, NotLoaded)>> = const { RefCell::new(None) };
}

fn approved_scripts() -> Vec<String> {
    saved_work::read(STORAGE_KEY).and_then(|list| serde_json::from_str(&list).ok()).unwrap_or_default()
}

fn remember(code: &str) {
    let mut scripts = approved_scripts();
    scripts.retain(|script| script != code);
    scripts.insert(0, code.into());
    while scripts.iter().map(String::len).sum::<usize>() > MAX_REMEMBERED_BYTES {
        scripts.pop();
    }
    saved_work::write(STORAGE_KEY, &serde_json::to_string(&scripts).unwrap_or_default());
    // The user can approve the scripts again.
    leave_guard::release(STORAGE_KEY);
}

/// Loads code from a link, a file or a host page. Asks first, unless the user has run exactly this code before.
pub async fn load_foreign(algorithm: Algorithm) -> Result<(), NotLoaded> {
    let code = algorithm.code().unwrap_or_default();
    let is_own_draft = Draft::saved(&DraftStorage, "").is_some_and(|draft| draft.text() == code);
    let is_approved = algorithm.is_loaded() || is_own_draft || approved_scripts().iter().any(|script| script == code);
    if !is_approved && !consent_dialog::ask(code).await {
        return Err(NotLoaded::Declined);
    }
    load_own(code).await.map(drop)
}

/// Loads code that the user wrote or agreed to run.
pub async fn load_own(code: &str) -> Result<Algorithm, NotLoaded> {
    let algorithm = intern(code)?;
    if let Some((_, error)) = LAST_FAILURE.with_borrow(Clone::clone).filter(|(failed, _)| *failed == algorithm) {
        return Err(error);
    }
    remember(code);
    match sandbox::load_script(algorithm).await? {
        Ok(()) => Ok(algorithm),
        Err(CodeError::NotAllowed) => Err(ChunkLoadError.into()),
        Err(CodeError::Invalid { line, message }) => {
            let error = NotLoaded::Invalid { line, message };
            LAST_FAILURE.set(Some((algorithm, error.clone())));
            Err(error)
        }
    }
}

/// The algorithm for `code`, without evaluating it.
pub fn intern(code: &str) -> Result<Algorithm, NotLoaded> {
    match code.len() > MAX_CODE_BYTES {
        true => Err(NotLoaded::Invalid { line: None, message: t!("custom-error-code_size").into() }),
        false => Ok(Algorithm::with_code(code)),
    }
}
