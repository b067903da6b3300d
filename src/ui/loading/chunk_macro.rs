//! `chunk!` declares a function that lives in a lazily loaded chunk. The function becomes `async`, and its first call
//! fetches the chunk's code and catalogs. Without the `split` feature, only the catalogs are fetched.

/// A lazily loaded code chunk or one of its translation catalogs failed to load.
#[derive(Debug)]
pub struct ChunkLoadError;

#[cfg(feature = "split")]
impl From<wasm_split_helpers::SplitLoaderError> for ChunkLoadError {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> ChunkLoadError {
        ChunkLoadError
    }
}

macro_rules! chunk {
    ($chunk:ident: $(#[$doc:meta])* $visibility:vis fn $name:ident($($argument:ident: $type:ty),*) -> $result:ty $body:block) => {
        $(#[$doc])*
        $visibility async fn $name($($argument: $type),*) -> Result<$result, $crate::ui::loading::chunk_macro::ChunkLoadError> {
            $crate::ui::loading::catalogs::request(stringify!($chunk));

            #[cfg(feature = "split")]
            {
                #[wasm_split_helpers::wasm_split($chunk, fallible, preload(load_code))]
                fn $name($($argument: $type),*) -> Result<$result, $crate::ui::loading::chunk_macro::ChunkLoadError> {
                    let value = $body;
                    Ok(value)
                }
                let code = load_code().await;
                $crate::ui::loading::catalogs::load(stringify!($chunk)).await?;
                code?;
                $name($($argument),*).await
            }

            #[cfg(not(feature = "split"))]
            {
                $crate::ui::loading::catalogs::load(stringify!($chunk)).await?;
                let value = $body;
                Ok(value)
            }
        }
    };
}
pub(crate) use chunk;
