//! Lets a host put an image into the files of a deck without reading it.
//!
//! The files are copied and compared for every edit, and a folder may hold gigabytes of photos. So
//! the entry of such an image is only a short key, and the host reads the file when a slide needs
//! it. Whatever wants the bytes of an image, or their number, asks here.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock};

/// The maximum length of a key. Longer entries are not looked up.
const KEY_BYTES_MAX: usize = 32;

static FILES: RwLock<BTreeMap<Vec<u8>, Arc<DeferredFile>>> = RwLock::new(BTreeMap::new());

/// An image that its host has not read.
pub struct DeferredFile {
    /// Its size in bytes.
    pub size: u64,
    /// Returns its contents, or an error message.
    pub read: Box<dyn Fn() -> Result<Vec<u8>, String> + Send + Sync>,
}

/// Returns the entry for a file. Its `id` has to change whenever the file does, and authors must
/// not be able to guess it, because an image with the contents of a key would stand for that file.
pub fn register(id: u64, file: DeferredFile) -> Vec<u8> {
    let key = format!("deferred {id:016x}").into_bytes();
    let mut files = FILES.write().unwrap_or_else(PoisonError::into_inner);
    files.insert(key.clone(), Arc::new(file));
    key
}

fn find(entry: &[u8]) -> Option<Arc<DeferredFile>> {
    if entry.len() > KEY_BYTES_MAX {
        return None;
    }
    let files = FILES.read().unwrap_or_else(PoisonError::into_inner);
    files.get(entry).cloned()
}

/// Returns whether an entry is a key, and not the file itself.
pub fn is_deferred(entry: &[u8]) -> bool {
    find(entry).is_some()
}

/// Returns the size of the file with this entry, in bytes.
pub fn file_size(entry: &[u8]) -> u64 {
    find(entry).map_or(entry.len() as u64, |file| file.size)
}

/// Returns the contents of the file with this entry, or an error message.
pub fn read(entry: &[u8]) -> Result<Cow<'_, [u8]>, String> {
    find(entry).map_or(Ok(entry.into()), |file| (file.read)().map(Cow::Owned))
}

/// Replaces a key with the contents of its file, or returns an error message.
pub fn load(entry: &mut Vec<u8>) -> Result<(), String> {
    if let Some(file) = find(entry) {
        *entry = (file.read)()?;
    }
    Ok(())
}
