//! `part!` declares a function that lives in a lazily loaded chunk. The function becomes `async`, and its first call fetches the
//! chunk's code and catalogs. Without the `split` feature all code is in one module, and only the catalogs are fetched.

/// A code chunk or one of its catalogs failed to load.
#[derive(Debug)]
pub struct ChunkLoadError;

#[cfg(feature = "split")]
impl From<wasm_split_helpers::SplitLoaderError> for ChunkLoadError {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> ChunkLoadError {
        ChunkLoadError
    }
}

macro_rules! part {
    ($part:ident: $(#[$doc:meta])* $visible:vis fn $name:ident($($argument:ident: $kind:ty),*) -> $result:ty $body:block) => {
        $(#[$doc])*
        $visible async fn $name($($argument: $kind),*) -> Result<$result, $crate::ui::loading::chunk_macro::ChunkLoadError> {
            $crate::ui::loading::catalogs::request(stringify!($part));

            #[cfg(feature = "split")]
            {
                #[wasm_split_helpers::wasm_split($part, fallible, preload(load_code))]
                fn $name($($argument: $kind),*) -> Result<$result, $crate::ui::loading::chunk_macro::ChunkLoadError> {
                    let value = $body;
                    Ok(value)
                }
                let code = load_code().await;
                $crate::ui::loading::catalogs::load(stringify!($part)).await?;
                code?;
                $name($($argument),*).await
            }

            #[cfg(not(feature = "split"))]
            {
                $crate::ui::loading::catalogs::load(stringify!($part)).await?;
                let value = $body;
                Ok(value)
            }
        }
    };
}
pub(crate) use part;
