//! Collects the files in chosen or dropped folders, with their relative paths.
//!
//! The File and Directory Entries API is called dynamically, because its bindings would add JavaScript to the first load.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{DataTransfer, File};

/// A file and the name to show for it, which includes its folders. Members' logs often differ only in their folder.
pub struct NamedFile {
    pub name: String,
    pub file: File,
}

impl From<File> for NamedFile {
    fn from(file: File) -> NamedFile {
        let path = property(&file, "webkitRelativePath").as_string().filter(|path| !path.is_empty());
        NamedFile { name: path.unwrap_or_else(|| file.name()), file }
    }
}

/// The dropped files and folders, if at least one is a folder. Browsers provide them only during the `drop` event.
pub fn dropped_folders(transfer: &DataTransfer) -> Option<Array> {
    let items = Some(property(transfer, "items")).filter(JsValue::is_object)?;
    let (entries, mut has_folder) = (Array::new(), false);
    for item in Array::from(&items) {
        let entry = property(&item, "webkitGetAsEntry").unchecked_into::<Function>().call0(&item).ok()?;
        if entry.is_object() {
            has_folder |= is_folder(&entry);
            entries.push(&entry);
        }
    }
    has_folder.then_some(entries)
}

/// Lists every file in `entries` and their subfolders, sorted by path.
///
/// # Errors
/// Returns the path of the first file or folder that the browser can't open.
pub async fn list_files(entries: &Array) -> Result<Vec<NamedFile>, UnreadableFile> {
    let (mut entries, mut files) = (entries.to_vec(), Vec::new());
    while let Some(entry) = entries.pop() {
        let name = property(&entry, "fullPath").as_string().unwrap_or_default().trim_start_matches('/').to_owned();
        let unreadable = |_| UnreadableFile(name.clone());
        if is_folder(&entry) {
            entries.extend(read_folder(&entry).await.map_err(unreadable)?);
        } else {
            let file = call_with_callbacks(&entry, "file").await.map_err(unreadable)?;
            files.push(NamedFile { name, file: file.unchecked_into() });
        }
    }
    files.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(files)
}

/// The name of a file or folder that the browser failed to read.
pub struct UnreadableFile(pub String);

async fn read_folder(folder: &JsValue) -> Result<Vec<JsValue>, JsValue> {
    let reader = call(folder, "createReader", &[])?;
    let mut entries = Vec::new();
    // A reader returns a limited batch per call, and an empty one at the end.
    loop {
        let batch: Array = call_with_callbacks(&reader, "readEntries").await?.unchecked_into();
        if batch.length() == 0 {
            return Ok(entries);
        }
        entries.extend(batch);
    }
}

fn is_folder(entry: &JsValue) -> bool {
    property(entry, "isDirectory").is_truthy()
}

fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or(JsValue::UNDEFINED)
}

fn call(object: &JsValue, method: &str, arguments: &[&JsValue]) -> Result<JsValue, JsValue> {
    property(object, method).dyn_into::<Function>()?.apply(object, &arguments.iter().collect())
}

/// Calls a method that takes a success callback and an error callback, and waits for either.
async fn call_with_callbacks(object: &JsValue, method: &str) -> Result<JsValue, JsValue> {
    let promise = Promise::new(&mut |resolve, reject| {
        if let Err(error) = call(object, method, &[&resolve, &reject]) {
            let _ = reject.call1(&JsValue::NULL, &error);
        }
    });
    JsFuture::from(promise).await
}
