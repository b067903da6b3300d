//! Loads protocols on demand, so that the first render doesn't wait for them.
//!
//! Code moves into a chunk only if nothing outside the chunk uses it, so a chunk pays off when it shares little code.

use super::chunk_macro::{ChunkLoadError, chunk};
use crate::ui::browser::scope::{Scope, spawn_for_app};
use conclave_engine::scenarios::algorithm_registry::{self, Algorithm};
use conclave_text::headline::single_decree;

macro_rules! register_text {
    (paxos) => {
        single_decree::register()
    };
    ($other:ident) => {};
}

macro_rules! protocol_chunks {
    ($first:ident $first_key:literal $first_module:ident::$first_process:ident;
     $($id:ident $key:literal $module:ident::$process:ident;)*) => {
        $(chunk! { $id:
            fn $id() -> () {
                algorithm_registry::register::$id();
                register_text!($id);
            }
        })*

        /// Downloads the simulation code and the UI text for `algorithm`, unless they are already loaded.
        pub async fn load_protocol(algorithm: Algorithm) -> Result<(), ChunkLoadError> {
            match algorithm.id() {
                _ if algorithm.is_loaded() => Ok(()),
                $(stringify!($id) => $id().await,)*
                _ => Err(ChunkLoadError),
            }
        }
    };
}
conclave_engine::for_all_protocols!(protocol_chunks);

/// Calls `on_ready` once the protocol has loaded, unless `scope` has ended by then.
pub fn with_protocol(scope: Scope, algorithm: Algorithm, on_ready: impl FnOnce() + 'static) {
    if algorithm.is_loaded() {
        return on_ready();
    }
    scope.spawn(async move {
        if load_protocol(algorithm).await.is_ok() {
            on_ready();
        }
    });
}

chunk! { system:
    /// Downloads the code that simulates, describes and draws an app, invoices and payments.
    pub fn load_system() -> () {
        conclave_engine::sim::register_system();
        conclave_text::system::register();
        conclave_render::picture::register_system();
    }
}

/// Loads every protocol and the system around them, for input that may name any of them.
pub async fn load_all_protocols() -> Result<(), ChunkLoadError> {
    // Start all downloads before awaiting any.
    Algorithm::all().for_each(|algorithm| spawn_for_app(async move { drop(load_protocol(algorithm).await) }));
    load_system().await?;
    for algorithm in Algorithm::all() {
        load_protocol(algorithm).await?;
    }
    Ok(())
}
