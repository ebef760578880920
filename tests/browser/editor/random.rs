//! Types, pastes, undoes, reloads and switches slides at random, without waiting for the editor,
//! and compares the files with a model of what was typed.

use crate::editor::decks::{close_editor, make_table, open_editor, read_saved, watch_text_deck};
use crate::editor::drafts::LOCK_FILE;
use serde_json::json;
use simulation::rng::SeededRng;
use std::{fs, thread};
use support::browser::editor::{Editor, NOTES, query, thumbnail};
use support::browser::engine::{Browser, Scripts, run_scenario};
use support::suite::quick_or_full;
use support::watch_process::WatchProcess;

const HEADER: &str = "\u{feff}title\tsubtitle\tnotes\tmore\r\n";
/// The editor would write the spaces and the Markdown in these differently.
const ROWS: [[&str; 4]; 3] = [
    ["One", "__Keep__  this<br><br>Text", "", "a \"b\" c"],
    ["Two", "* a<br>* b<br><br>Text", "_Say_<br><br>so", ""],
    ["Three", "", "", " spaced "],
];
const SLIDES_MAX: usize = 6;

type Rows = Vec<[String; 4]>;

struct Author<'a> {
    editor: Editor<'a>,
    watched: &'a WatchProcess,
    /// The table after each letter. How many of them one undo takes back depends on timing.
    versions: Vec<Rows>,
    /// Whether another program has the table open, so that everything stays a draft.
    is_locked: bool,
}

/// Everything that is typed and not undone reaches its cell, and no other byte changes.
pub async fn random_typing_loses_nothing(browser: &mut Browser) {
    for seed in 1..=quick_or_full(1, 5) {
        let mut chance = SeededRng::new([seed, 0x9e37_79b9, seed.wrapping_mul(0x85eb_ca6b), 7]);
        let rows = ROWS.map(|row| row.map(String::from)).to_vec();
        let watched = WatchProcess::from_files(&[
            ("deck.toml", "title = 'A deck' # its name\r\n"),
            ("slides.tsv", &render_table(&rows)),
        ]);
        let mut expected = watched.read_files();
        let mut author = Author {
            editor: open_editor(browser, &watched, 1).await,
            watched: &watched,
            versions: vec![rows],
            is_locked: false,
        };

        for step in 0..quick_or_full(20, 60) {
            let mut pick = |count: usize| chance.next_below(count as u32) as usize;
            let (action, row, column) = (pick(12), pick(author.rows().len()), pick(3));
            println!("seed {seed}, step {step}: action {action} at {row}, {column}");
            let word = format!("w{step}");
            match action {
                0 | 1 => author.editor.reload().await,
                2 => author.toggle_lock().await,
                3 | 4 if !author.is_locked && author.rows().len() < SLIDES_MAX => {
                    author.add_slide(row, &word).await;
                }
                _ => author.append(row, column, &word, action == 5).await,
            }
            if action >= 9 && !author.is_locked {
                author.undo(action > 9).await;
            }
        }
        if author.is_locked {
            author.toggle_lock().await;
        }
        author.assert_saved().await;
        expected.insert("slides.tsv".into(), render_table(author.rows()).into());
        assert!(watched.read_files() == expected, "seed {seed}");
        close_editor(author.editor, &watched).await;
    }
}

/// Typing replaces the title of a new slide, even if another test has selected a text meanwhile.
/// That fails if their browsers share a display; see [`support::browser::engine::WEBKIT`].
pub async fn other_browsers_leave_the_selection_alone(browser: &mut Browser) {
    async fn add_slide(browser: &mut Browser) {
        let watched = watch_text_deck(&[]);
        let editor = open_editor(browser, &watched, 1).await;
        editor.press("Ctrl+m").await;
        editor.wait_until_saved().await;
        editor.press("Ctrl+a").await;
        close_editor(editor, &watched).await;
    }

    let watched = watch_text_deck(&[]);
    let editor = open_editor(browser, &watched, 1).await;
    editor.press("Ctrl+m").await;
    editor.wait_until_saved().await;
    let engine = editor.engine;
    let other = thread::spawn(move || run_scenario(engine, Scripts::On, &add_slide));
    other.join().expect("the other browser adds a slide");
    editor.type_text("Mine").await;
    let saved = read_saved(editor, &watched, "slides.tsv").await;
    assert_eq!(saved, make_table(&[("Mine", "")]));
    close_editor(editor, &watched).await;
}

impl Author<'_> {
    fn rows(&self) -> &Rows {
        self.versions.last().expect("there is a first version")
    }

    /// Notes a version for each letter that is added to `start`.
    fn note_typing(&mut self, row: usize, column: usize, start: &str, typed: &str) {
        for end in 1..=typed.len() {
            let mut rows = self.rows().clone();
            rows[row][column] = format!("{start}{}", typed[..end].trim_end());
            self.versions.push(rows);
        }
    }

    async fn select(&self, row: usize) {
        self.editor.click_at_once(&query(&thumbnail(row + 1))).await;
    }

    async fn append(&mut self, row: usize, column: usize, word: &str, is_pasted: bool) {
        self.select(row).await;
        // The fields on the slide move when it has loaded, so a click could miss them.
        match column {
            0 => self.editor.press("Enter").await,
            1 => self.editor.press("Enter Enter").await,
            _ => {
                self.editor.click_at_once(&query(NOTES)).await;
                self.editor.press("Ctrl+End").await;
            }
        }
        let old = self.rows()[row][column].clone();
        let typed = format!("{}{word}", if old.is_empty() { "" } else { " " });
        if is_pasted {
            self.editor
                .paste(&json!({ "text/plain": typed }), "[]")
                .await;
        } else {
            self.editor.type_text(&typed).await;
        }
        self.note_typing(row, column, &old, &typed);
    }

    async fn add_slide(&mut self, after: usize, word: &str) {
        self.select(after).await;
        self.editor.press("Ctrl+m").await;
        self.editor.type_text(&format!("{word}\t{word}")).await;
        let mut rows = self.rows().clone();
        rows.insert(after + 1, ["New slide", "", "", ""].map(String::from));
        self.versions.push(rows);
        for column in 0..2 {
            self.note_typing(after + 1, column, "", word);
        }

        // A reload before this would rightly leave a draft that has no slide.
        let n_lines = self.rows().len() + 1;
        self.watched.wait_until("the new slide", |it| {
            it.read_file("slides.tsv").lines().count() == n_lines
        });
    }

    /// Undoes what has just been typed, which must change one cell to an earlier text.
    async fn undo(&mut self, is_redone: bool) {
        self.editor.press("Ctrl+z").await;
        let table = read_saved(self.editor, self.watched, "slides.tsv").await;
        let earlier = self.versions.iter().rfind(|it| render_table(it) == table);
        let earlier = earlier.unwrap_or_else(|| panic!("this was never typed:\n{table}"));
        let (old, new) = (earlier.concat(), self.rows().concat());
        let n_changed = old.iter().zip(&new).filter(|(old, new)| old != new).count();
        assert_eq!((old.len(), n_changed), (new.len(), 1), "{old:?} {new:?}");

        if is_redone {
            self.editor.press("Ctrl+y").await;
            self.assert_saved().await;
        } else {
            self.versions.push(earlier.clone());
        }
    }

    async fn toggle_lock(&mut self) {
        if self.is_locked {
            self.editor.reload().await;
            fs::remove_file(self.watched.content_path(LOCK_FILE)).expect("it is there");
            // This happens when the author comes back from the other program.
            self.editor.wait_until_settled().await;
            self.editor.eval("dispatchEvent(new Event('focus'))").await;
            self.assert_saved().await;
        } else {
            self.watched.save_file(LOCK_FILE, "");
        }
        self.is_locked = !self.is_locked;
    }

    async fn assert_saved(&self) {
        let table = read_saved(self.editor, self.watched, "slides.tsv").await;
        assert_eq!(table, render_table(self.rows()));
    }
}

fn render_table(rows: &Rows) -> String {
    let lines = rows.iter().map(|row| row.join("\t") + "\r\n");
    HEADER.to_string() + &lines.collect::<String>()
}
