//! Turns files in memory into files in a folder: all of them or none, and never in place of a file
//! that somebody else wrote.
//!
//! New files are first written as drafts. Until these are complete, nothing else in the folder
//! changes. Then the manifest gets the new files, and files only need to be renamed or removed.
//! Whenever a command is killed, it therefore leaves only files that the next one recognizes as
//! ours.
//!
//! In an existing folder, we rename each file. Replacing the whole folder at once is faster and
//! avoids the intermediate states, but a server or container that has the folder open would keep
//! seeing the old one. So we only do that with a folder that the command itself has just made.

use crate::cli::core::fs::disk::{self, io_failure};
use crate::cli::core::fs::lock::lock_folder;
use crate::cli::core::fs::manifest::{
    DECK_MANIFEST, Manifest, has_generator_mark, read_deck_manifest,
};
use crate::cli::core::fs::withdrawn;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::failure::Failure;
use same_file::Handle;
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fs;
use std::io;
use std::path::{Component, Path, PathBuf};
use tempfile::TempDir;

/// The note on a failure that happens before the first change.
const UNCHANGED: &str = "nothing was changed";

/// The file that contains all slides.
const SINGLE_FILE: &str = "deck.html";

/// The use of an output folder, which decides what happens to its earlier files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutputKind {
    /// The pages of a deck. Those that it no longer has are removed, and edited ones are replaced.
    Deck,
    /// Exported protocols. Earlier ones stay, and edited ones are not replaced, because people
    /// continue to work on them.
    Export,
}

impl OutputKind {
    /// Returns the name of the manifest in the folder.
    fn manifest_name(self) -> &'static str {
        match self {
            OutputKind::Deck => DECK_MANIFEST,
            OutputKind::Export => ".synod-export",
        }
    }
}

/// The changes that a command makes to a folder.
#[derive(Debug, Default)]
pub struct OutputChanges {
    /// Files that are new or have changed.
    pub written: Vec<String>,
    /// Those of them that somebody had edited.
    pub edited: Vec<String>,
    /// Files that Synod wrote earlier and that are no longer needed.
    pub removed: Vec<String>,
    /// The other table whose pages were in the folder.
    pub replaced_table: Option<String>,
}

/// Files that are ready to be moved to their folder.
pub struct StagedOutput {
    changes: OutputChanges,
    folder: PathBuf,
    /// Whether this command has made the folder, and no other one has written to it first.
    is_new: bool,
    purpose: OutputKind,
    /// The manifests before and after the command.
    manifests: [Manifest; 2],
    /// Files that the deck no longer has, and that may hold somebody's work: they have been edited,
    /// or the manifest does not list them.
    leftovers: Vec<String>,
    drafts: TempDir,
    _lock: Option<Handle>,
}

impl StagedOutput {
    /// Writes drafts of those files that the folder does not have yet. Creates the folder if
    /// necessary, and waits until no other command writes to it. A file with `None` for its bytes
    /// is known to be there, and in the manifest.
    pub fn prepare<'f>(
        folder: &Path,
        purpose: OutputKind,
        files: impl IntoIterator<Item = (String, impl Into<Option<Cow<'f, [u8]>>>)>,
        quiet: bool,
    ) -> Result<StagedOutput, Failure> {
        let was_created = disk::create_folder_if_missing(folder)?;
        let lock = lock_folder(folder, quiet);
        // Without a lock, drafts may belong to a command that is still running.
        if lock.is_some() {
            disk::remove_stale_staging_folders(folder);
        }
        // Look only now that we have the lock: another command may have written here first.
        let is_new =
            was_created && fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_none());

        let manifest =
            disk::read_non_symlink_file(&folder.join(purpose.manifest_name()))?.unwrap_or_default();
        let earlier = Manifest::parse(&String::from_utf8_lossy(&manifest));
        let drafts = disk::create_staging_folder(folder)
            .map_err(|error| io_failure("write", folder, &error).with_note(UNCHANGED))?;
        let mut output = StagedOutput {
            changes: OutputChanges::default(),
            folder: folder.to_path_buf(),
            is_new,
            purpose,
            manifests: [earlier, Manifest::default()],
            leftovers: Vec::new(),
            drafts,
            _lock: lock,
        };

        // Each file is in memory only until its draft is on the disk.
        let mut foreign = Vec::new();
        for (name, bytes) in files {
            let [earlier, next] = &mut output.manifests;
            match bytes.into() {
                Some(bytes) => output.stage_file(name, &bytes, &mut foreign)?,
                None => next.copy_entry(earlier, &name),
            }
        }
        refuse_to_overwrite_foreign_files(&foreign)?;

        output.plan_leftover_files();
        if !is_new {
            output.create_subfolders()?;
        }
        Ok(output)
    }

    /// Writes a draft of a file, unless the folder has the same one. If it would replace one that
    /// somebody else wrote, that one is added to `foreign`.
    fn stage_file(
        &mut self,
        name: String,
        bytes: &[u8],
        foreign: &mut Vec<PathBuf>,
    ) -> Result<(), Failure> {
        let [earlier, next] = &mut self.manifests;
        next.add_file(&name, bytes);

        let existing = if self.is_new {
            None
        } else {
            read_without_following_links(&self.folder, &name)?
        };
        match existing {
            Some(existing) if existing == bytes => return Ok(()),
            // Synod wrote this file, and somebody has edited it since.
            Some(existing)
                if earlier.has_file(&name) && !earlier.has_file_with_contents(&name, &existing) =>
            {
                match self.purpose {
                    OutputKind::Deck => self.changes.edited.push(name.clone()),
                    OutputKind::Export => foreign.push(self.folder.join(&name)),
                }
            }
            // Neither the manifest nor the contents say that this file is ours.
            Some(existing) if !earlier.has_file(&name) && !has_generator_mark(&existing) => {
                foreign.push(self.folder.join(&name));
            }
            _ => {}
        }

        let drafted = disk::write_staged_file(&self.drafts, &self.folder, Path::new(&name), bytes);
        drafted.map_err(|failure| failure.with_note(UNCHANGED))?;
        self.changes.written.push(name);
        Ok(())
    }

    /// Decides what becomes of earlier files that are not among the new ones.
    fn plan_leftover_files(&mut self) {
        let [earlier, next] = &mut self.manifests;
        let others = earlier.without_files_in(next);
        if self.purpose == OutputKind::Export {
            *next = others.union(next);
            return;
        }

        for name in others.file_names() {
            match read_without_following_links(&self.folder, name) {
                Ok(None) => {}
                Ok(Some(existing)) if earlier.has_file_with_contents(name, &existing) => {
                    self.changes.removed.push(name.to_string());
                }
                _ => self.leftovers.push(name.to_string()),
            }
        }
        let unlisted = withdrawn::list_unlisted_files(&self.folder, earlier, next);
        self.leftovers.extend(unlisted);
    }

    /// Returns the files that must not stay public, and that only their owner may remove.
    pub fn leftovers(&self) -> impl Iterator<Item = PathBuf> {
        self.leftovers.iter().map(|name| self.folder.join(name))
    }

    /// Records the table from which the pages are built.
    pub fn set_table(&mut self, name: String) {
        let [earlier, next] = &mut self.manifests;
        self.changes.replaced_table = earlier.table.clone().filter(|other| *other != name);
        next.table = Some(name);
    }

    /// Leaves the earlier files alone that another output replaces in the meantime.
    pub fn spare_files(&mut self, is_replaced: impl Fn(&str) -> bool) {
        self.changes.removed.retain(|name| !is_replaced(name));
        self.leftovers.retain(|name| !is_replaced(name));
    }

    /// Makes the folders inside the folder. The pages of a translation have one of their own.
    fn create_subfolders(&self) -> Result<(), Failure> {
        let names = self.changes.written.iter();
        let subfolders = names.filter_map(|name| Some(name.rsplit_once('/')?.0));

        for folder in subfolders.collect::<BTreeSet<&str>>() {
            disk::create_folder_if_missing(&self.folder.join(folder))?;
        }
        Ok(())
    }

    /// Moves the files to their final paths, and removes those that are no longer needed.
    pub fn move_into_place(self) -> Result<OutputChanges, Failure> {
        withdrawn::refuse_leftovers(self.leftovers())?;
        let suggest_retry = |failure: Failure| {
            failure.with_note("then run the command again to finish writing the output")
        };
        let [earlier, next] = &self.manifests;
        if self.changes.written.is_empty() && earlier == next {
            return Ok(self.changes);
        }

        // A new folder may have got files by now, such as the decks of a site.
        if self.is_new {
            if self.replace_empty_target_folder().is_ok() {
                return Ok(self.changes);
            }
            self.create_subfolders()?;
        }

        // Until everything has been moved, the manifest lists both the old files and the new ones.
        self.write_manifest(&earlier.union(next))
            .map_err(suggest_retry)?;

        for name in &self.changes.written {
            let path = self.folder.join(name);
            let moved = disk::rename_with_retry(&self.drafts.path().join(name), &path);
            moved.map_err(|error| suggest_retry(io_failure("write", &path, &error)))?;
        }

        for name in &self.changes.removed {
            let path = self.folder.join(name);
            disk::remove_with_retry(&path).map_err(suggest_retry)?;
            // With its last page, a translation loses its folder. `remove_dir` fails until then.
            let parents = path.ancestors().skip(1);
            for parent in parents.take_while(|parent| *parent != self.folder) {
                let _ = fs::remove_dir(parent);
            }
        }

        self.write_manifest(next).map_err(suggest_retry)?;
        Ok(self.changes)
    }

    /// Puts the folder of drafts in the place of an empty one. Fails if there is anything in it, or
    /// if the system cannot do that. Then nothing has changed.
    fn replace_empty_target_folder(&self) -> io::Result<()> {
        let drafts = self.drafts.path();
        let [_, next] = &self.manifests;
        fs::write(drafts.join(self.purpose.manifest_name()), next.serialize())?;
        // The folder must end up with the permissions that it was created with.
        fs::set_permissions(drafts, fs::metadata(&self.folder)?.permissions())?;

        // The drafts are inside the folder, so they first have to leave it.
        let beside = disk::create_staging_folder(disk::parent_folder(&self.folder))?;
        let moved = beside.path().join("new");
        // Only the way back is retried: Windows never replaces a folder, and moving the files one
        // by one is quicker than waiting.
        fs::rename(drafts, &moved)?;
        fs::rename(&moved, &self.folder).inspect_err(|_| {
            let _ = disk::rename_with_retry(&moved, drafts);
        })
    }

    fn write_manifest(&self, manifest: &Manifest) -> Result<(), Failure> {
        disk::write_atomically(
            &self.folder.join(self.purpose.manifest_name()),
            manifest.serialize().as_bytes(),
        )
    }
}

/// Fails if a command would replace files that somebody else wrote.
fn refuse_to_overwrite_foreign_files(foreign: &[PathBuf]) -> Result<(), Failure> {
    let Some(first) = foreign.first() else {
        return Ok(());
    };
    Err(Failure::System(format!(
        "`{}` was not written by Synod, or has been modified since{}; move it out of the way, or \
         choose another folder",
        first.shown(),
        and_n_more_suffix(foreign.len())
    )))
}

/// Reads a file in an output folder, or returns `None` if there is none. Fails if a link leads to
/// it.
fn read_without_following_links(folder: &Path, name: &str) -> Result<Option<Vec<u8>>, Failure> {
    for ancestor in Path::new(name).ancestors().skip(1) {
        if !ancestor.as_os_str().is_empty() {
            disk::reject_symlink(&folder.join(ancestor))?;
        }
    }
    disk::read_non_symlink_file(&folder.join(name))
}

/// Returns whether an earlier build has made `deck.html`. Then the next ones keep it up to date,
/// because somebody may want to send it.
pub fn has_single_file_deck(folder: &Path) -> bool {
    read_deck_manifest(folder).has_file(SINGLE_FILE) && folder.join(SINGLE_FILE).exists()
}

/// Removes the manifest of a deck whose files are gone, and its folder unless it has other files.
pub fn remove_manifest_and_empty_folder(folder: &Path) -> Result<(), Failure> {
    disk::remove_with_retry(&folder.join(OutputKind::Deck.manifest_name()))?;
    let _ = fs::remove_dir(folder);
    Ok(())
}

/// Returns the suffix for a message that names only the first of `n_files`.
pub fn and_n_more_suffix(n_files: usize) -> String {
    if n_files < 2 {
        String::new()
    } else {
        format!(" (and {} more like it)", n_files - 1)
    }
}

/// Fails if the output folder contains an input folder, because removing old files could then
/// remove inputs, or if it lies inside one, because it would then be read as input.
pub fn check_output_disjoint_from_inputs(folder: &Path, inputs: &[PathBuf]) -> Result<(), Failure> {
    let out = canonicalize_existing_prefix(folder)?;
    for input in inputs {
        let real = canonicalize_existing_prefix(input)?;
        if input.exists() && (out.starts_with(&real) || real.starts_with(&out)) {
            return Err(Failure::Usage(format!(
                "the output folder `{}` overlaps the input {} `{}`; choose another folder \
                 with --out",
                folder.shown(),
                if input.is_dir() { "folder" } else { "file" },
                input.shown()
            )));
        }
    }

    Ok(())
}

/// Returns the absolute path without `..`, with links resolved as far as the path exists.
fn canonicalize_existing_prefix(path: &Path) -> Result<PathBuf, Failure> {
    let path = std::path::absolute(path).map_err(|error| io_failure("find", path, &error))?;

    let mut real = PathBuf::new();
    for part in path.components() {
        match part {
            Component::ParentDir => drop(real.pop()),
            part => real.push(part),
        }
        // Resolving after each part lets a following `..` start from the target of a link.
        real = real.canonicalize().unwrap_or(real);
    }

    Ok(real)
}
