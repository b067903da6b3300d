//! `chunk!` declares a function that lives in a lazily loaded chunk. The function becomes `async`, and its first call
//! fetches the chunk's code, and the catalogs and styles that `assets/chunks.txt` lists for it. Without the `split`
//! feature, the code is already there. Put `#![optional]` before a function that the user didn't ask for, so that it fails
//! without an error message.
//!
//! The splitter (`scripts/.wasm-tool/src/split.rs`) moves all code that is reachable only from such functions out of
//! the first load, regardless of crate boundaries. `scripts/build/packs.mjs` merges the code that chunks share into a
//! few files. Only Node.js loads the `markdown` chunk.
//!
//! Every algorithm except Raft has a chunk that registers it, and so does the system around an election. A scenario
//! that needs an unregistered one fails to open. If a chunk registers a simulation without its text or picture, the app
//! panics with that chunk's name. The development build registers in the same way, so `make test` notices an omission.

use super::progress_bar::ProgressBar;
use super::{catalogs, retry, styles};
use crate::ui::browser::scope::{BoxedFuture, finish_for_app};

/// A lazily loaded code chunk or one of its translation catalogs failed to load, and the user chose not to retry.
#[derive(Debug)]
pub struct ChunkLoadError;

#[cfg(feature = "split")]
impl From<wasm_split_helpers::SplitLoaderError> for ChunkLoadError {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> ChunkLoadError {
        ChunkLoadError
    }
}

/// Nobody waits for this chunk, but its failure must be reported.
const AUTOSAVE_CHUNK: &str = "keeping";

/// Starts the download of a chunk's code, and resolves to whether it arrived.
pub type CodeLoader = fn() -> BoxedFuture<bool>;

/// Loads a chunk. If that fails and the chunk isn't optional, the user can retry or give up.
pub async fn load_chunk(
    chunk: &'static str,
    load_code: Option<CodeLoader>,
    is_optional: bool,
) -> Result<(), ChunkLoadError> {
    loop {
        let bar = (!is_optional && chunk != AUTOSAVE_CHUNK).then(ProgressBar::show);
        // Every page shares the chunk, so its download continues if the caller goes away.
        if finish_for_app(download(chunk, load_code)).await {
            return Ok(());
        }
        drop(bar);
        if is_optional || !retry::ask().await {
            return Err(ChunkLoadError);
        }
    }
}

/// Downloads a chunk's code, catalogs and styles in parallel. Returns whether all of them arrived.
async fn download(chunk: &str, load_code: Option<CodeLoader>) -> bool {
    catalogs::request(chunk);
    styles::request(chunk);
    let has_code = match load_code {
        Some(load_code) => load_code().await,
        None => true,
    };
    let has_styles = styles::load(chunk).await;
    catalogs::load(chunk).await.is_ok() && has_code && has_styles
}

macro_rules! chunk {
    ($chunk:ident: #![optional] $($function:tt)*) => { chunk! { @true, $chunk, $($function)* } };
    ($chunk:ident: $($function:tt)*) => { $crate::ui::browser::loading::chunk_macro::chunk! { @false, $chunk, $($function)* } };
    (@$is_optional:literal, $chunk:ident, $(#[$doc:meta])* $visibility:vis fn $name:ident($($argument:ident: $type:ty),*) -> $result:ty $body:block) => {
        $(#[$doc])*
        $visibility async fn $name($($argument: $type),*) -> Result<$result, $crate::ui::browser::loading::chunk_macro::ChunkLoadError> {
            #[cfg(feature = "split")]
            {
                #[wasm_split_helpers::wasm_split($chunk, fallible, preload(load_code))]
                fn $name($($argument: $type),*) -> Result<$result, $crate::ui::browser::loading::chunk_macro::ChunkLoadError> {
                    let value = $body;
                    Ok(value)
                }
                let load: $crate::ui::browser::loading::chunk_macro::CodeLoader = || Box::pin(async { load_code().await.is_ok() });
                $crate::ui::browser::loading::chunk_macro::load_chunk(stringify!($chunk), Some(load), $is_optional).await?;
                $name($($argument),*).await
            }

            #[cfg(not(feature = "split"))]
            {
                $crate::ui::browser::loading::chunk_macro::load_chunk(stringify!($chunk), None, $is_optional).await?;
                let value = $body;
                Ok(value)
            }
        }
    };
}
pub(crate) use chunk;
