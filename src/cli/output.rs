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

use crate::cli::disk::{self, failure};
use crate::cli::record::FileRecord;
use crate::cli::{Failure, complain};
use same_file::Handle;
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fs::{self, File, TryLockError};
use std::io;
use std::path::{Component, Path, PathBuf};
use tempfile::TempDir;

/// The texts by which we recognize our own files if there is no manifest: pages, archives of decks,
/// TLA+ modules, and their configurations.
const MARKS: [&str; 4] = [
    "<meta name=\"generator\" content=\"Synod\">",
    "/content/deck.toml",
    "\\* Written by `synod export",
    "\\* search ",
];

/// The note on a failure that happens before the first change.
const UNCHANGED: &str = "nothing was changed";

/// The file that contains all slides.
const SINGLE: &str = "deck.html";

/// The use of an output folder, which decides what happens to its earlier files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The pages of a deck. Those that it no longer has are removed, and edited ones are replaced.
    Deck,
    /// Exported protocols. Earlier ones stay, and edited ones are not replaced, because people
    /// continue to work on them.
    Export,
}

impl Purpose {
    /// Returns the name of the manifest in the folder.
    fn list(self) -> &'static str {
        match self {
            Purpose::Deck => ".synod",
            Purpose::Export => ".synod-export",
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
    /// Files that are no longer needed but are kept, because somebody has edited them.
    pub kept: Vec<String>,
}

impl OutputChanges {
    /// Marks the files that are no longer part of a deck as removed, or as kept if they were
    /// edited.
    fn add_unneeded(&mut self, folder: &Path, earlier: &FileRecord, stale: &FileRecord) {
        for name in stale.names() {
            match read(folder, name) {
                Ok(None) => {}
                Ok(Some(existing)) if earlier.holds(name, &existing) => {
                    self.removed.push(name.to_string());
                }
                _ => self.kept.push(name.to_string()),
            }
        }
    }
}

/// Files that are ready to be moved to their folder.
pub struct Output {
    changes: OutputChanges,
    folder: PathBuf,
    /// Whether this command has made the folder, and no other one has written to it first.
    is_new: bool,
    purpose: Purpose,
    /// The manifests before and after the command.
    ours: [FileRecord; 2],
    drafts: TempDir,
    _lock: Option<Handle>,
}

impl Output {
    /// Writes drafts of those files that the folder does not have yet. Creates the folder if
    /// necessary, and waits until no other command writes to it.
    pub fn prepare<'f>(
        folder: &Path,
        purpose: Purpose,
        files: impl IntoIterator<Item = (String, Cow<'f, [u8]>)>,
        quiet: bool,
    ) -> Result<Output, Failure> {
        let was_created = disk::make_folder(folder)?;
        let lock = lock(folder, quiet);
        disk::clear_drafts(folder);
        let is_new =
            was_created && fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_none());

        let manifest = disk::read_output(&folder.join(purpose.list()))?.unwrap_or_default();
        let earlier = FileRecord::parse(&String::from_utf8_lossy(&manifest));
        let drafts = disk::drafts_in(folder)
            .map_err(|error| failure("write", folder, &error).and(UNCHANGED))?;
        let mut output = Output {
            changes: OutputChanges::default(),
            folder: folder.to_path_buf(),
            is_new,
            purpose,
            ours: [earlier, FileRecord::default()],
            drafts,
            _lock: lock,
        };

        // Each file is in memory only until its draft is on the disk.
        let mut foreign = Vec::new();
        for (name, bytes) in files {
            output.add(name, &bytes, &mut foreign)?;
        }
        none_foreign(&foreign)?;

        output.add_earlier();
        if !is_new {
            output.make_folders()?;
        }
        Ok(output)
    }

    /// Writes a draft of a file, unless the folder has the same one. If it would replace one that
    /// somebody else wrote, that one is added to `foreign`.
    fn add(
        &mut self,
        name: String,
        bytes: &[u8],
        foreign: &mut Vec<PathBuf>,
    ) -> Result<(), Failure> {
        let [earlier, next] = &mut self.ours;
        next.add(&name, bytes);

        let existing = if self.is_new {
            None
        } else {
            read(&self.folder, &name)?
        };
        match existing {
            Some(existing) if existing == bytes => return Ok(()),
            Some(existing) if earlier.has(&name) && !earlier.holds(&name, &existing) => {
                match self.purpose {
                    Purpose::Deck => self.changes.edited.push(name.clone()),
                    Purpose::Export => foreign.push(self.folder.join(&name)),
                }
            }
            Some(existing) if !earlier.has(&name) && !is_marked(&existing) => {
                foreign.push(self.folder.join(&name));
            }
            _ => {}
        }

        let drafted = disk::draft(&self.drafts, &self.folder, Path::new(&name), bytes);
        drafted.map_err(|failure| failure.and(UNCHANGED))?;
        self.changes.written.push(name);
        Ok(())
    }

    /// Decides what becomes of earlier files that are not among the new ones.
    fn add_earlier(&mut self) {
        let [earlier, next] = &mut self.ours;
        let others = earlier.without(next);
        match self.purpose {
            Purpose::Export => *next = others.and(next),
            Purpose::Deck => self.changes.add_unneeded(&self.folder, earlier, &others),
        }
    }

    /// Makes the folders inside the folder. The pages of a translation have one of their own.
    fn make_folders(&self) -> Result<(), Failure> {
        let names = self.changes.written.iter();
        let subfolders = names.filter_map(|name| Some(name.rsplit_once('/')?.0));

        for folder in subfolders.collect::<BTreeSet<&str>>() {
            disk::make_folder(&self.folder.join(folder))?;
        }
        Ok(())
    }

    /// Moves the files to their final paths, and removes those that are no longer needed.
    pub fn publish(self) -> Result<OutputChanges, Failure> {
        let suggest_retry =
            |failure: Failure| failure.and("then run the command again to complete it");
        let [earlier, next] = &self.ours;
        if self.changes.written.is_empty() && earlier == next {
            return Ok(self.changes);
        }

        // A new folder may have got files by now, such as the decks of a site.
        if self.is_new {
            if self.replace_folder().is_ok() {
                return Ok(self.changes);
            }
            self.make_folders()?;
        }

        // Until everything has been moved, the manifest lists both the old files and the new ones.
        self.write_list(&earlier.and(next)).map_err(suggest_retry)?;

        for name in &self.changes.written {
            let path = self.folder.join(name);
            let moved = disk::rename(&self.drafts.path().join(name), &path);
            moved.map_err(|error| suggest_retry(failure("write", &path, &error)))?;
        }

        for name in &self.changes.removed {
            let path = self.folder.join(name);
            disk::remove(&path).map_err(suggest_retry)?;
            // With its last page, a translation loses its folder. `remove_dir` fails until then.
            let parent = path.parent().filter(|parent| *parent != self.folder);
            parent.map(fs::remove_dir);
        }

        self.write_list(next).map_err(suggest_retry)?;
        Ok(self.changes)
    }

    /// Puts the folder of drafts in the place of an empty one. Fails if there is anything in it, or
    /// if the system cannot do that. Then nothing has changed.
    fn replace_folder(&self) -> io::Result<()> {
        let drafts = self.drafts.path();
        let [_, next] = &self.ours;
        fs::write(drafts.join(self.purpose.list()), next.print())?;
        // The folder must end up with the permissions that it was created with.
        fs::set_permissions(drafts, fs::metadata(&self.folder)?.permissions())?;

        // The drafts are inside the folder, so they first have to leave it.
        let beside = disk::drafts_in(disk::folder_of(&self.folder))?;
        let moved = beside.path().join("new");
        // Only the way back is retried: Windows never replaces a folder, and moving the files one
        // by one is quicker than waiting.
        fs::rename(drafts, &moved)?;
        fs::rename(&moved, &self.folder).inspect_err(|_| {
            let _ = disk::rename(&moved, drafts);
        })
    }

    fn write_list(&self, manifest: &FileRecord) -> Result<(), Failure> {
        disk::replace(
            &self.folder.join(self.purpose.list()),
            manifest.print().as_bytes(),
        )
    }
}

/// Fails if a command would replace files that somebody else wrote.
fn none_foreign(foreign: &[PathBuf]) -> Result<(), Failure> {
    let Some(first) = foreign.first() else {
        return Ok(());
    };
    Err(Failure::Machine(format!(
        "`{}` was not written by Synod, or has been changed since{}; move it away, or choose \
         another folder",
        first.display(),
        and_more(foreign.len())
    )))
}

/// Reads a file in an output folder, or returns `None` if there is none. Fails if a link leads to
/// it.
fn read(folder: &Path, name: &str) -> Result<Option<Vec<u8>>, Failure> {
    for ancestor in Path::new(name).ancestors().skip(1) {
        if !ancestor.as_os_str().is_empty() {
            disk::no_link(&folder.join(ancestor))?;
        }
    }
    disk::read_output(&folder.join(name))
}

/// Returns whether an earlier build has made `deck.html`. Then the next ones keep it up to date,
/// because somebody may want to send it.
pub fn has_single(folder: &Path) -> bool {
    let bytes = disk::read_output(&folder.join(Purpose::Deck.list()))
        .ok()
        .flatten()
        .unwrap_or_default();
    let manifest = FileRecord::parse(&String::from_utf8_lossy(&bytes));
    manifest.names().contains(SINGLE) && folder.join(SINGLE).exists()
}

/// Returns whether the contents of a file show that Synod wrote it.
fn is_marked(bytes: &[u8]) -> bool {
    let text = String::from_utf8_lossy(bytes);
    let [page, archive, module, configuration] = MARKS;
    // Every ZIP file begins with `PK`, and stores the names of its files uncompressed.
    let is_archive = text.starts_with("PK") && text.contains(archive);
    text.contains(page) || is_archive || text.contains(module) || text.starts_with(configuration)
}

/// Returns the suffix for a message that names only the first of `n_files`.
pub fn and_more(n_files: usize) -> String {
    if n_files < 2 {
        String::new()
    } else {
        format!(" (and {} more like it)", n_files - 1)
    }
}

/// Locks a folder, waiting if necessary. Some file systems cannot lock folders. On those, commands
/// do not wait for each other.
fn lock(folder: &Path, quiet: bool) -> Option<Handle> {
    let file = File::open(folder).ok()?;
    if let Err(TryLockError::WouldBlock) = file.try_lock() {
        if !quiet {
            let folder = folder.display();
            complain(&format!(
                "waiting for another command that writes to `{folder}`…\n"
            ));
        }
        file.lock().ok()?;
    }

    // Another command may have replaced the folder since we opened it.
    let locked = Handle::from_file(file).ok()?;
    if Handle::from_path(folder).is_ok_and(|current| current != locked) {
        return lock(folder, quiet);
    }
    Some(locked)
}

/// Fails if the output folder contains an input folder, because removing old files could then
/// remove inputs, or if it lies inside one, because it would then be read as input.
pub fn apart(folder: &Path, inputs: &[&Path]) -> Result<(), Failure> {
    let out = absolute(folder)?;
    for input in inputs {
        let real = absolute(input)?;
        if input.exists() && (out.starts_with(&real) || real.starts_with(&out)) {
            return Err(Failure::Machine(format!(
                "one of the folders `{}` (output) and `{}` (input) contains the other; choose \
                 another --out",
                folder.display(),
                input.display()
            )));
        }
    }

    Ok(())
}

/// Returns the absolute path without `..`, with links resolved as far as the path exists.
fn absolute(path: &Path) -> Result<PathBuf, Failure> {
    let path = std::path::absolute(path).map_err(|error| failure("find", path, &error))?;

    let mut real = PathBuf::new();
    for part in path.components() {
        match part {
            Component::ParentDir => drop(real.pop()),
            part => real.push(part),
        }
        real = real.canonicalize().unwrap_or(real);
    }

    Ok(real)
}
