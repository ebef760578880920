//! Random edits, older copies and restarts lose no word, and invent none.

use crate::editor::cells::{read_all, save};
use crate::editor::other_programs::{open_table, read_outline, save_outside};
use crate::editor::overwritten::{TABLE, answer, list, read_offers, restart};
use crate::editor::requests::respond;
use editor::Workspace;
use serde_json::{Value, json};
use simulation::rng::SeededRng;
use std::collections::BTreeSet;
use support::suite::quick_or_full;

/// An author who edits one table in the editor, and in copies of any age.
struct CarelessAuthor {
    workspace: Workspace,
    chance: SeededRng,
    /// Every version that the table has had.
    copies: Vec<String>,
    /// The words that were typed in the editor, and not deleted there. All begin with "typed".
    typed: BTreeSet<String>,
    /// The words that were deleted in the editor. Only these may go when an offer is accepted.
    deleted: BTreeSet<String>,
    /// All words that either side has written.
    written: BTreeSet<String>,
    n_words: usize,
}

impl CarelessAuthor {
    fn pick(&mut self, bound: usize) -> usize {
        self.chance.next_below(bound as u32) as usize
    }

    fn read_table(&self) -> String {
        read_all(&self.workspace)[TABLE].clone()
    }

    /// Inserts a new word into a text, or replaces one of its words.
    fn add_word(&mut self, text: &str, prefix: &str) -> String {
        self.n_words += 1;
        // A merge that cuts words at their punctuation would make a new one from two of these.
        let decimal = self.pick(3);
        let word = format!("{prefix}{}.{decimal}", self.n_words);
        self.written.insert(word.clone());
        let mut words: Vec<&str> = text.split_whitespace().collect();
        let start = self.pick(words.len() + 1);
        let end = (start + usize::from(self.pick(4) == 0)).min(words.len());
        words.splice(start..end, [word.as_str()]);
        words.join(" ")
    }

    fn edit_in_the_page(&mut self) {
        let before = list_words(&self.read_table());
        let outline = read_outline(&mut self.workspace);
        let n_slides = list(&outline["slides"]).len();
        let slide = &outline["slides"][1 + self.pick(n_slides - 1)];
        let action = match self.pick(8) {
            0 => json!("add"),
            1 => json!({ "move": 1 + self.pick(n_slides - 1) }),
            2 if n_slides > 3 => json!("remove"),
            _ => Value::Null,
        };
        let request = if action.is_null() {
            let column = ["title", "subtitle"][self.pick(2)];
            let old = slide["cells"][column].as_str().unwrap_or_default();
            let text = self.add_word(old, "typed");
            json!({ "do": "set_cell", "slide": slide["id"], "column": column, "before": old, "text": text })
        } else {
            json!({ "do": "change_slide", "row": slide["row"], "name": slide["name"], "action": action })
        };
        save(&mut self.workspace, &request);

        let after = list_words(&self.read_table());
        self.deleted.extend(before.difference(&after).cloned());
        self.typed.retain(|word| !self.deleted.contains(word));
        let added = after
            .difference(&before)
            .filter(|word| word.starts_with("typed"));
        self.typed.extend(added.cloned());
    }

    /// The other program may change anything, except the typed words that its copy has.
    fn save_older_copy(&mut self) {
        let age = self.pick(self.copies.len());
        let copy = self.copies[age].clone();
        let mut rows: Vec<String> = copy.lines().map(String::from).collect();
        let row = 2 + self.pick(rows.len() - 2);
        match self.pick(6) {
            0 => rows.insert(row, self.add_word("", "saved") + "\t"),
            1 => rows[row..].rotate_left(1),
            2 if rows.len() > 4 => drop(rows.remove(row)),
            _ => {
                let mut cells: Vec<String> = rows[row].split('\t').map(String::from).collect();
                let column = self.pick(cells.len().min(2));
                cells[column] = self.add_word(&cells[column], "saved");
                rows[row] = cells.join("\t");
            }
        }

        let saved = rows.join("\n") + "\n";
        let (had, has) = (list_words(&copy), list_words(&saved));
        let is_deliberate = had.difference(&has).any(|word| word.starts_with("typed"));
        let saved = if is_deliberate { copy } else { saved };
        if self.pick(4) == 0 {
            self.workspace = restart(&self.workspace, &[(TABLE, &saved)]);
        } else {
            save_outside(&mut self.workspace, TABLE, saved.into_bytes());
        }
    }

    /// Puts the edits back, with random choices. Only the words of a choice may go.
    fn accept_offer(&mut self) -> Vec<String> {
        let mut allowed = self.deleted.clone();
        // The first request finds the choices that typing has added since the offer was made.
        let id = read_outline(&mut self.workspace)["overwritten"][0]["id"].take();
        let newest = list_words(&self.read_table());
        let response = respond(
            &mut self.workspace,
            &json!({ "do": "restore_overwritten", "id": id }),
        );
        if response["type"] == "error" {
            let offers = read_offers(&mut self.workspace);
            let choices = offers.iter().filter(|line| line.contains(" or "));
            allowed.extend(choices.flat_map(|choice| list_words(choice)));
            let chance = &mut self.chance;
            answer(&mut self.workspace, "restore_overwritten", || {
                chance.next_below(2) == 0
            });
        }

        let restored = list_words(&self.read_table());
        self.typed
            .retain(|word| restored.contains(word) || !allowed.contains(word));
        let removed = newest.difference(&restored);
        let lost =
            removed.filter(|word| word.ends_with(char::is_numeric) && !allowed.contains(*word));
        let lost = lost.cloned().collect();
        self.deleted.extend(allowed.difference(&restored).cloned());
        lost
    }

    /// Returns the words in the table, and in the offers that a new `synod watch` would make.
    fn list_kept_words(&self) -> BTreeSet<String> {
        let mut kept = list_words(&self.read_table());
        let mut restarted = restart(&self.workspace, &[]);
        while let offers @ [_, ..] = &read_offers(&mut restarted)[..] {
            kept.extend(list_words(&offers.join(" ")));
            answer(&mut restarted, "discard_overwritten", || false);
        }
        kept
    }
}

fn list_words(text: &str) -> BTreeSet<String> {
    let words = text.split(|ch: char| ch.is_whitespace() || "[]{}:".contains(ch));
    words.map(String::from).collect()
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn every_typed_word_is_in_the_file_or_on_offer_and_none_is_invented() {
    for seed in 0..quick_or_full(30, 1_000) {
        let mut author = CarelessAuthor {
            workspace: open_table(TABLE),
            chance: SeededRng::new([seed, 0x9e37_79b9, seed.wrapping_mul(0x85eb_ca6b), 7]),
            copies: Vec::new(),
            typed: BTreeSet::new(),
            deleted: BTreeSet::new(),
            written: list_words("New slide hidden 1"),
            n_words: 0,
        };
        author.written.extend(list_words(&author.read_table()));
        let mut history = String::new();
        for _ in 0..25 {
            author.copies.push(author.read_table());
            let has_offer = !read_offers(&mut author.workspace).is_empty();
            let mut lost = Vec::new();
            let action = author.pick(7);
            match action {
                0 | 1 => author.save_older_copy(),
                2 if has_offer => lost = author.accept_offer(),
                3 => author.workspace = restart(&author.workspace, &[]),
                _ => author.edit_in_the_page(),
            }

            let kept = author.list_kept_words();
            lost.extend(author.typed.difference(&kept).cloned());
            let (table, offers) = (author.read_table(), read_offers(&mut author.workspace));
            let invented = Vec::from_iter(list_words(&table).difference(&author.written).cloned());
            history += &format!("\nafter action {action}:\n{table}{offers:?}\n");
            assert!(
                lost.is_empty() && invented.is_empty(),
                "seed {seed} loses {lost:?} and invents {invented:?}:{history}"
            );
        }
    }
}
