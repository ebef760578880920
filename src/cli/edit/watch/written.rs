//! Remembers the files that `synod watch` has written, so that a rebuild neither encodes nor reads
//! those that have stayed the same, and so that deleted ones can be restored.

use crate::cli::core::fs::manifest::{DECK_MANIFEST, read_deck_manifest};
use generator::page::chunks::Contents;
use generator::site::Site;
use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::time::SystemTime;

/// The size of a file and the time of its last change, which show whether anybody has touched it.
type Stamp = (u64, SystemTime);

/// The files in the output folder after the last rebuild.
#[derive(Default)]
pub struct WrittenFiles {
    files: BTreeMap<String, (Contents, Option<Stamp>)>,
    manifest: Option<Stamp>,
}

impl WrittenFiles {
    /// Returns the paths of the files of `site` that `folder` has already.
    pub fn list_current(&self, folder: &Path, site: &Site) -> BTreeSet<String> {
        let is_untouched =
            |name: &str, stamp: Option<Stamp>| stamp.is_some() && stamp == read_stamp(folder, name);
        if !is_untouched(DECK_MANIFEST, self.manifest) {
            return BTreeSet::new();
        }
        let mut files = site.all_files();
        files.retain(|name, contents| {
            let written = self.files.get(name);
            written.is_some_and(|(old, stamp)| old == *contents && is_untouched(name, *stamp))
        });
        files.into_keys().collect()
    }

    /// Returns whether a file is missing from `folder`, and no other build has removed it.
    pub fn has_deleted_files(&self, folder: &Path) -> bool {
        let is_missing = |name: &str| read_stamp(folder, name).is_none();
        if is_missing(DECK_MANIFEST) {
            return self.manifest.is_some();
        }
        let manifest = LazyCell::new(|| read_deck_manifest(folder));
        (self.files.keys()).any(|name| is_missing(name) && manifest.has_file(name))
    }

    /// Returns the files as a site, unless another build has written to `folder` since.
    pub fn to_site(&self, folder: &Path) -> Option<Site> {
        let files = self.files.iter();
        let is_ours = read_stamp(folder, DECK_MANIFEST).is_none_or(|it| Some(it) == self.manifest);
        is_ours.then(|| Site {
            files: (files.map(|(name, (file, _))| (name.clone(), file.clone()))).collect(),
            ..Site::default()
        })
    }

    /// Records that `site` has been written to `folder`, which had the `current` files before.
    pub fn record(&mut self, folder: &Path, site: &Site, current: &BTreeSet<String>) {
        self.files.retain(|name, _| current.contains(name));
        for (name, contents) in site.all_files() {
            let describe = |name: &String| (contents.clone(), read_stamp(folder, name));
            self.files.entry(name).or_insert_with_key(describe);
        }
        self.manifest = read_stamp(folder, DECK_MANIFEST);
    }
}

fn read_stamp(folder: &Path, name: &str) -> Option<Stamp> {
    let metadata = folder.join(name).symlink_metadata().ok()?;
    Some((metadata.len(), metadata.modified().ok()?))
}
