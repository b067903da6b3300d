//! Loads the JavaScript modules in `assets/custom`, and connects `conclave_custom` to the QuickJS sandbox among them.

use crate::ui::browser::loading::chunk_macro::ChunkLoadError;
use crate::ui::browser::loading::js_modules::import_module;
use crate::ui::browser::loading::{catalogs, retry};
use crate::ui::browser::thread::is_main_thread;
use conclave_custom::Abort;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::custom_code::{CodeError, set_code_loader};
use js_sys::{Function, Promise, Reflect};
use std::cell::OnceCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

thread_local! {
    /// The function that `start` in `sandbox.js` resolves to.
    static SANDBOX: OnceCell<Function> = const { OnceCell::new() };
}

/// Evaluates `algorithm`'s script, which makes it runnable. Call this only after the user has agreed to run the script.
pub async fn load_script(algorithm: Algorithm) -> Result<Result<(), CodeError>, ChunkLoadError> {
    while let Err(error) = start().await {
        if !retry::ask().await {
            return Err(error);
        }
    }
    Ok(conclave_custom::load(algorithm))
}

/// Lets `Algorithm::load_code` load any script. Only for workers, which receive only scripts that the user has run.
pub async fn allow_all_scripts() -> Result<(), ChunkLoadError> {
    start().await?;
    // Some tasks fall back to the main thread, where every script needs the user's consent.
    if !is_main_thread() {
        set_code_loader(conclave_custom::load);
    }
    Ok(())
}

async fn start() -> Result<(), ChunkLoadError> {
    if SANDBOX.with(|sandbox| sandbox.get().is_some()) {
        return Ok(());
    }
    catalogs::request("custom");
    let start: Function = property(&import_module("sandbox").await?, "start").unchecked_into();
    let starting = start.call1(&JsValue::NULL, &is_main_thread().into()).map_err(|_| ChunkLoadError)?;
    let send = JsFuture::from(starting.unchecked_into::<Promise>()).await.map_err(|_| ChunkLoadError)?;
    catalogs::load("custom").await?;
    SANDBOX.with(|sandbox| drop(sandbox.set(send.unchecked_into())));
    conclave_custom::install(send_request);
    Ok(())
}

fn send_request(request: &str) -> Result<String, Abort> {
    let reply = SANDBOX.with(|sandbox| sandbox.get()?.call1(&JsValue::NULL, &request.into()).ok());
    // The sandbox throws only if the caller has left it no stack space.
    let reply = reply.ok_or(Abort::StackOverflow)?;
    reply.as_string().ok_or_else(|| match property(&reply, "abort").as_string().as_deref() {
        Some("Interrupted") => Abort::Interrupted(property(&reply, "stack").as_string().unwrap_or_default()),
        Some("StackOverflow") => Abort::StackOverflow,
        Some("TooSlow") => Abort::TooSlow,
        _ => Abort::OutOfMemory,
    })
}

fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or(JsValue::UNDEFINED)
}
