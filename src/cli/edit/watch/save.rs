//! Saves changes to the files of an author, without destroying what another program has saved.
//!
//! All new contents are written and flushed beside their files first, so a full disk changes
//! nothing. Each then replaces its file atomically, if that still has the contents from which the
//! change was made. Files are removed last. Only files inside the deck are written.

use crate::cli::arguments::Options;
use crate::cli::core::fs::{disk, locate};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::failure::Failure;
use editor::api::Response;
use editor::error::EditError;
use editor::transaction::{FileChange, SaveChanges};
use generator::site::Folder;
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};
use tempfile::TempDir;
use tokio::sync::oneshot::Sender;

/// How often a request is tried while another program keeps saving the same file.
const ATTEMPTS_MAX: usize = 5;

/// A request from the editor, on its way from the server to the main loop.
pub struct EditorRequest {
    /// The request, as JSON.
    pub body: Vec<u8>,
    /// The channel for the response.
    pub reply: Sender<Response>,
}

/// The reason why changes were not saved.
enum SaveError {
    /// Another program has saved the file at this path since it was read.
    Outdated(PathBuf),
    Failed(Failure),
}

impl From<Failure> for SaveError {
    fn from(failure: Failure) -> SaveError {
        SaveError::Failed(failure)
    }
}

impl SaveError {
    fn into_failure(self) -> Failure {
        match self {
            SaveError::Outdated(path) => Failure::System(format!(
                "another program has just changed `{}`; try again",
                path.shown()
            )),
            SaveError::Failed(failure) => failure,
        }
    }
}

/// Calls `edit`, which reads the deck and saves its changes through the given function. Repeats
/// that if another program has saved one of the files in between.
pub fn edit_latest_files<T>(
    options: &Options,
    mut edit: impl FnMut(&mut SaveChanges<'_>) -> T,
) -> T {
    let mut n_attempts = 0;
    loop {
        let mut is_outdated = false;
        let result = edit(&mut |changes| {
            let saved = try_saving(options, changes);
            is_outdated = matches!(saved, Err(SaveError::Outdated(_)));
            saved.map_err(|error| EditError::from_message(error.into_failure().into_message()))
        });
        n_attempts += 1;
        if !is_outdated || n_attempts == ATTEMPTS_MAX {
            return result;
        }
    }
}

/// Saves all changes, or none of them.
pub fn save_files(options: &Options, changes: &[FileChange]) -> Result<(), EditError> {
    try_saving(options, changes)
        .map_err(|error| EditError::from_message(error.into_failure().into_message()))
}

/// Replaces the file `name` of a deck, if it still has the contents with which it was `read`.
pub fn save_file(
    options: &Options,
    read: &Folder,
    name: &str,
    bytes: &[u8],
) -> Result<(), Failure> {
    let change = FileChange {
        name: name.to_string(),
        before: read.files.get(name).cloned(),
        after: Some(bytes.to_vec()),
    };
    try_saving(options, &[change]).map_err(SaveError::into_failure)
}

fn try_saving(options: &Options, changes: &[FileChange]) -> Result<(), SaveError> {
    let mut staged = Vec::new();
    for change in changes {
        let path = resolve_writable_path(options, change)?;
        let (before, after) = (change.before.as_deref(), change.after.as_deref());
        staged.push(StagedChange::new(path, before, after)?);
    }
    // New files come first and removals last, so that even a crash leaves each text in some file.
    staged.sort_by_key(|change| (change.after.is_none(), change.before.is_some()));
    commit_all(&staged)
}

fn commit_all(staged: &[StagedChange<'_>]) -> Result<(), SaveError> {
    if let Some(change) = staged.iter().find(|change| change.is_outdated()) {
        return Err(SaveError::Outdated(change.path.clone()));
    }
    for (index, change) in staged.iter().enumerate() {
        if let Err(error) = change.commit() {
            roll_back(&staged[..index])?;
            return Err(error);
        }
    }
    Ok(())
}

/// Stops at the first failure, because a new file may then be the only one with its text.
fn roll_back(committed: &[StagedChange<'_>]) -> Result<(), Failure> {
    for change in committed.iter().rev() {
        let note = "only a part of this change was saved";
        let inverse = StagedChange::new(change.path.clone(), change.after, change.before);
        inverse
            .and_then(|inverse| inverse.commit().map_err(SaveError::into_failure))
            .map_err(|failure| failure.with_note(note))?;
    }
    Ok(())
}

/// A change to one file that needs no more space on the disk. `None` stands for no file.
struct StagedChange<'a> {
    path: PathBuf,
    before: Option<&'a [u8]>,
    after: Option<&'a [u8]>,
    /// The folder that has the new contents, under [`DRAFT_NAME`].
    drafts: Option<TempDir>,
}

const DRAFT_NAME: &str = "draft";

impl<'a> StagedChange<'a> {
    fn new(
        path: PathBuf,
        before: Option<&'a [u8]>,
        after: Option<&'a [u8]>,
    ) -> Result<StagedChange<'a>, Failure> {
        let drafts = after.map(|bytes| write_draft(&path, bytes)).transpose();
        let drafts = drafts.map_err(|error| disk::io_failure("write", &path, &error))?;
        Ok(StagedChange {
            path,
            before,
            after,
            drafts,
        })
    }

    fn is_outdated(&self) -> bool {
        match fs::read(&self.path) {
            Ok(bytes) => self.before != Some(&bytes),
            Err(error) => self.before.is_some() || error.kind() != ErrorKind::NotFound,
        }
    }

    fn commit(&self) -> Result<(), SaveError> {
        let mut is_outdated = false;
        // The program that has the file open may be saving it, so each attempt compares anew.
        let attempt = || {
            is_outdated = self.is_outdated();
            match &self.drafts {
                _ if is_outdated => Ok(()),
                Some(drafts) => fs::rename(drafts.path().join(DRAFT_NAME), &self.path),
                None => fs::remove_file(&self.path),
            }
        };
        let action = self.after.map_or("remove", |_| "write");
        disk::retry_while_in_use(attempt, std::thread::sleep)
            .map_err(|error| disk::io_failure(action, &self.path, &error))?;
        if is_outdated {
            return Err(SaveError::Outdated(self.path.clone()));
        }

        // This makes the new name outlast a power cut. Windows and some drives cannot do that.
        let _ = File::open(disk::parent_folder(&self.path)).and_then(|folder| folder.sync_all());
        Ok(())
    }
}

/// Writes the next contents of the file at `path`, with its permissions. The draft is in the same
/// folder, because a rename cannot cross file systems.
fn write_draft(path: &Path, bytes: &[u8]) -> io::Result<TempDir> {
    let drafts = disk::create_staging_folder(disk::parent_folder(path))?;
    let mut draft = File::create(drafts.path().join(DRAFT_NAME))?;
    if let Ok(metadata) = fs::metadata(path) {
        draft.set_permissions(metadata.permissions())?;
    }
    draft.write_all(bytes)?;
    match draft.sync_all() {
        // Some network drives cannot flush.
        Err(error) if error.kind() != ErrorKind::Unsupported => Err(error),
        _ => Ok(drafts),
    }
}

/// Returns the real path to which a file of a deck can be written. Fails if that is outside the
/// deck, or if another program has the file open and would overwrite the change.
fn resolve_writable_path(options: &Options, file: &FileChange) -> Result<PathBuf, Failure> {
    let path = locate::path_on_disk(options, &file.name);
    // A table that the user has named may be anywhere.
    let is_named = options.table.as_ref() == Some(&path);
    let name = path.strip_prefix(&options.content).unwrap_or(&path).shown();
    // A deck may not have any protocols yet.
    disk::create_folder_if_missing(disk::parent_folder(&path))?;
    let real = disk::resolve_symlinks(&path)?;
    if file.before.is_none() && real.exists() {
        return Err(Failure::System(format!(
            "the deck's folder already has a file `{name}`; rename yours, and try again"
        )));
    }
    if !is_named && !real.starts_with(disk::resolve_symlinks(&options.content)?) {
        return Err(Failure::System(format!(
            "`{name}` is a symbolic link to a file outside this deck; edit that file directly"
        )));
    }

    for (prefix, suffix, program) in LOCK_FILES {
        let mut lock = OsString::from(prefix);
        lock.push(path.file_name().unwrap_or_default());
        lock.push(suffix);
        let lock = path.with_file_name(lock);
        if lock.symlink_metadata().is_ok() {
            return Err(Failure::System(format!(
                "`{name}` is open in {program}. Save and close it there, and try again; if it is \
                 not open, remove `{}`",
                lock.shown()
            )));
        }
    }
    disk::check_writable(&path)?;
    Ok(real)
}

/// The prefix and suffix that a program adds to a file's name for its lock file, and the program.
const LOCK_FILES: [(&str, &str, &str); 3] = [
    (".~lock.", "#", "LibreOffice"),
    ("~$", "", "Excel"),
    (".#", "", "Emacs"),
];

#[cfg(test)]
mod tests {
    use super::{SaveError, StagedChange, commit_all, edit_latest_files, save_file, save_files};
    use crate::cli::arguments::Options;
    use crate::cli::core::fs::files::read_deck;
    use editor::Workspace;
    use editor::transaction::FileChange;
    use serde_json::json;
    use std::fs;
    use tempfile::TempDir;

    const SETTINGS: &str = "title = \"A\"\n";

    fn create_deck() -> (TempDir, Options) {
        let folder = TempDir::new().expect("there is room");
        for (name, text) in [("deck.toml", SETTINGS), ("slides.tsv", "title\nOne\n")] {
            fs::write(folder.path().join(name), text).expect("it is writable");
        }
        let options = Options {
            content: folder.path().to_path_buf(),
            table: None,
            is_table_implied: false,
            own_translations: None,
            table_command: None,
            templates: None,
            out: folder.path().join("dist"),
            quiet: true,
            verbose: false,
        };
        (folder, options)
    }

    /// Sets the title, while another program adds a line after the first `n_saves` readings.
    /// Returns whether the title was saved, and the file.
    fn set_title_between_saves(mut n_saves: usize) -> (bool, String) {
        let (folder, options) = create_deck();
        let path = folder.path().join("deck.toml");
        let read = || fs::read_to_string(&path).expect("it is there");
        let request = json!({ "do": "set_setting", "key": "title", "before": "A", "text": "B" });
        let mut workspace = Workspace::default();
        let (_, is_saved) = edit_latest_files(&options, |save| {
            workspace.set_inputs(read_deck(&options).ok().expect("it is a deck"));
            if n_saves > 0 {
                n_saves -= 1;
                fs::write(&path, read() + "# theirs\n").expect("it is writable");
            }
            workspace.handle_request(request.to_string().as_bytes(), save)
        });
        (is_saved, read())
    }

    #[test]
    fn a_save_between_reading_and_writing_is_kept() {
        let both = "title = \"B\"\n# theirs\n".to_string();
        assert_eq!(set_title_between_saves(1), (true, both));
    }

    #[test]
    fn a_program_that_never_stops_saving_wins() {
        let theirs = SETTINGS.to_string() + &"# theirs\n".repeat(super::ATTEMPTS_MAX);
        assert_eq!(set_title_between_saves(usize::MAX), (false, theirs));
    }

    #[test]
    fn a_command_does_not_replace_a_file_that_has_changed() {
        let (folder, options) = create_deck();
        let deck = read_deck(&options).ok().expect("it is a deck");
        let path = folder.path().join("deck.toml");
        fs::write(&path, "theirs").expect("it is writable");
        assert!(save_file(&options, &deck.content, "deck.toml", b"mine").is_err());
        assert_eq!(fs::read(&path).expect("it is there"), b"theirs");
    }

    #[test]
    fn a_file_that_has_changed_is_not_removed_and_nothing_else_is_written() {
        let (folder, options) = create_deck();
        let rename = [("deck.toml", Some("old"), None), ("new", None, Some("old"))];
        let rename = rename.map(|(name, before, after)| FileChange {
            name: name.into(),
            before: before.map(Into::into),
            after: after.map(Into::into),
        });
        assert!(save_files(&options, &rename).is_err());
        assert!(folder.path().join("deck.toml").exists());
        assert_eq!(folder.path().read_dir().expect("it is there").count(), 2);
    }

    #[test]
    fn a_failure_in_the_middle_restores_the_files_before_it() {
        let (folder, _) = create_deck();
        let path = folder.path().join("deck.toml");
        let staged = [
            StagedChange::new(path.clone(), Some(SETTINGS.as_bytes()), Some(b"new")),
            StagedChange::new(folder.path().join("other"), None, Some(b"new")),
        ];
        let staged = staged.map(|change| change.ok().expect("there is room"));
        let drafts = staged[1].drafts.as_ref().expect("it has contents");
        fs::remove_dir_all(drafts.path()).expect("it is there");
        assert!(matches!(commit_all(&staged), Err(SaveError::Failed(_))));
        assert_eq!(fs::read_to_string(path).expect("it is there"), SETTINGS);
    }
}
