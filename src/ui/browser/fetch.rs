//! Fetches the app's own files on demand: experiments, their data files and Learn content.

use super::loading::retry;
use conclave_text::t;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;

/// Why a file couldn't be downloaded, with a message worded for the Lab page. Each variant holds the URL.
#[derive(Debug, thiserror::Error)]
pub enum FetchError {
    #[error("{}", t!("lab-error-file-not-found", url = .0))]
    NotFound(String),
    /// The download failed, but a retry may succeed.
    #[error("{}", t!("lab-error-load-failed", url = .0))]
    Failed(String),
}

pub async fn fetch_text(url: &str) -> Result<String, FetchError> {
    let failed = || FetchError::Failed(url.into());
    let response = JsFuture::from(leptos::prelude::window().fetch_with_str(url)).await.map_err(|_| failed())?;
    let response: web_sys::Response = response.dyn_into().map_err(|_| failed())?;
    if response.status() == 404 {
        return Err(FetchError::NotFound(url.into()));
    }
    if !response.ok() {
        return Err(failed());
    }
    let text = JsFuture::from(response.text().map_err(|_| failed())?).await.map_err(|_| failed())?;
    text.as_string().ok_or_else(failed)
}

/// Like `fetch_text`, but if the download fails, the user can retry or give up.
pub async fn fetch_text_with_retry(url: &str) -> Result<String, FetchError> {
    loop {
        let result = fetch_text(url).await;
        if !matches!(result, Err(FetchError::Failed(_))) || !retry::ask().await {
            return result;
        }
    }
}
