//! Collects the files in chosen or dropped folders, with their relative paths.

use js_sys::{Array, Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{DataTransfer, File, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry};

/// A file and the name to show for it, which includes its folders. Members' logs often differ only in their folder.
pub struct NamedFile {
    pub name: String,
    pub file: File,
}

impl From<File> for NamedFile {
    fn from(file: File) -> NamedFile {
        // web-sys has no binding for this property.
        let path = Reflect::get(&file, &"webkitRelativePath".into()).ok();
        let path = path.and_then(|path| path.as_string()).filter(|path| !path.is_empty());
        NamedFile { name: path.unwrap_or_else(|| file.name()), file }
    }
}

/// The dropped files and folders, if at least one is a folder. Browsers provide them only during the `drop` event.
pub fn dropped_folders(transfer: &DataTransfer) -> Option<Array> {
    let items = transfer.items();
    let entries: Vec<FileSystemEntry> =
        (0..items.length()).filter_map(|index| items.get(index)?.webkit_get_as_entry().ok()?).collect();
    entries.iter().any(FileSystemEntry::is_directory).then(|| entries.iter().collect())
}

/// Lists every file in `entries` and their subfolders, sorted by path.
///
/// # Errors
/// Returns the path of the first file or folder that the browser can't open.
pub async fn list_files(entries: &Array) -> Result<Vec<NamedFile>, UnreadableFile> {
    let (mut entries, mut files) = (entries.to_vec(), Vec::new());
    while let Some(entry) = entries.pop() {
        let entry: FileSystemEntry = entry.unchecked_into();
        let name = entry.full_path().trim_start_matches('/').to_owned();
        let unreadable = |_| UnreadableFile(name.clone());
        if entry.is_directory() {
            entries.extend(read_folder(entry.unchecked_ref()).await.map_err(unreadable)?);
        } else {
            let entry: FileSystemFileEntry = entry.unchecked_into();
            let file = Promise::new(&mut |resolve, reject| entry.file_with_callback_and_callback(&resolve, &reject));
            let file = JsFuture::from(file).await.map_err(unreadable)?;
            files.push(NamedFile { name, file: file.unchecked_into() });
        }
    }
    files.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(files)
}

/// The name of a file or folder that the browser failed to read.
pub struct UnreadableFile(pub String);

async fn read_folder(folder: &FileSystemDirectoryEntry) -> Result<Vec<JsValue>, JsValue> {
    let reader = folder.create_reader();
    let mut entries = Vec::new();
    // A reader returns a limited batch per call, and an empty one at the end.
    loop {
        let batch = Promise::new(&mut |resolve, reject| {
            if let Err(error) = reader.read_entries_with_callback_and_callback(&resolve, &reject) {
                let _ = reject.call1(&JsValue::NULL, &error);
            }
        });
        let batch: Array = JsFuture::from(batch).await?.unchecked_into();
        if batch.length() == 0 {
            return Ok(entries);
        }
        entries.extend(batch);
    }
}
