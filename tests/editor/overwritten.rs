//! When another program saves an older copy of a file, all edits that it lacks are offered back.

use crate::editor::cells::{read_all, read_slide, save};
use crate::editor::other_programs::{
    ROWS, TABLE_FILES, edit_second_slide, open_table, read_outline, read_rows, save_outside,
    save_rows,
};
use crate::editor::requests::{make_workspace, sample_files};
use editor::Workspace;
use serde_json::{Value, json};
use simulation::rng::SeededRng;
use std::collections::BTreeSet;
use support::suite::quick_or_full;

const TABLE: &str = "slides.tsv";

/// Returns a line for each change on offer, with added words in `[]` and removed ones in `{}`.
fn read_offers(workspace: &mut Workspace) -> Vec<String> {
    let outline = read_outline(workspace);
    let changes = list(&outline["overwritten"]).flat_map(|offer| list(&offer["changes"]));
    let lines = changes.map(|change| {
        let names = [&change["kind"], &change["slide"]].map(Value::as_str);
        let mut parts: Vec<String> = names.into_iter().flatten().map(String::from).collect();
        parts.extend(list(&change["texts"]).map(bracket_marks));
        parts.join(": ")
    });
    lines.collect()
}

fn list(value: &Value) -> std::slice::Iter<'_, Value> {
    value.as_array().expect("it is a list").iter()
}

fn bracket_marks(marked: &Value) -> String {
    let mut text = marked["text"].as_str().expect("it is a text").to_string();
    for mark in list(&marked["marks"]).rev() {
        let (open, close) = if mark["is_added"] == true {
            ('[', ']')
        } else {
            ('{', '}')
        };
        for (key, bracket) in [("end", close), ("start", open)] {
            text.insert(
                mark[key].as_u64().expect("it is a number") as usize,
                bracket,
            );
        }
    }
    text
}

fn answer(workspace: &mut Workspace, request: &str) {
    let id = read_outline(workspace)["overwritten"][0]["id"].take();
    let response = save(workspace, &json!({ "do": request, "id": id }));
    assert_eq!(response["outline"]["overwritten"], json!([]));
}

fn put_back(workspace: &mut Workspace) {
    answer(workspace, "restore_overwritten");
}

fn type_text(workspace: &mut Workspace, text: &str) {
    edit_second_slide(workspace, &json!({ "type": text }));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn edits_are_put_back_beside_all_newer_words() {
    let typed = json!({ "type": "b and mine" });
    // The edit, the rows that replace "Two,b/Three,c", the offer, and the same rows afterwards.
    let cases = [
        (
            &typed,
            "Two,b/Three,x",
            "edit: Two: b [and mine]",
            "Two,b and mine/Three,x",
        ),
        (
            &typed,
            "Two,So b/Three,c",
            "edit: Two: So b [and mine]",
            "Two,So b and mine/Three,c",
        ),
        (
            &typed,
            "Two,b/Three,and mine",
            "edit: Two: b [and mine]",
            "Two,b and mine/Three,and mine",
        ),
        (
            &typed,
            "New,n/Two,b/Three,c",
            "edit: Two: b [and mine]",
            "New,n/Two,b and mine/Three,c",
        ),
        (
            &typed,
            "Three,x",
            "add: Two: [Two]: [b and mine]",
            "Two,b and mine/Three,x",
        ),
        (
            &json!({ "type": "mine" }),
            "Two,other/Three,c",
            "edit: Two: [mine /] other",
            "Two,mine / other/Three,c",
        ),
        (
            &json!({ "type": "" }),
            "Two,b/Three,x",
            "edit: Two: {b}",
            "Two,/Three,x",
        ),
        (
            &json!({ "move": 0 }),
            "Two,b y/Three,c",
            "move: Two",
            "Two,b y/One,a/Three,c",
        ),
        (&json!("remove"), "Two,b/Three,x", "delete: Two", "Three,x"),
        (
            &json!("remove"),
            "Two,b y/Three,c",
            "hide: Two",
            "Two,b y/Three,c",
        ),
        (
            &json!("add"),
            "Two,b/Three,x",
            "add: New slide: [New slide]",
            "Two,b/New slide,/Three,x",
        ),
    ];
    for name in TABLE_FILES {
        for (edit, theirs, offer, restored) in cases {
            let mut workspace = open_table(name);
            edit_second_slide(&mut workspace, edit);
            save_rows(&mut workspace, name, &ROWS.replace("Two,b/Three,c", theirs));
            let overwritten = read_rows(&mut workspace);
            assert_eq!(read_offers(&mut workspace), [offer], "{name}");

            put_back(&mut workspace);
            let rows = read_rows(&mut workspace);
            let rows = rows.strip_prefix("One,a/").unwrap_or(&rows);
            assert_eq!(rows, format!("{restored}/Four,d"), "{name}");
            save(&mut workspace, &json!({ "do": "undo" }));
            assert_eq!(read_rows(&mut workspace), overwritten);
            assert_eq!(read_offers(&mut workspace), [offer], "{name}");
            save(&mut workspace, &json!({ "do": "redo" }));
            assert_eq!(read_outline(&mut workspace)["overwritten"], json!([]));
        }
    }
}

#[test]
fn putting_back_keeps_what_has_been_typed_since() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "b First sentence.");
    save_rows(&mut workspace, TABLE, &ROWS.replace("c/", "x/"));
    type_text(&mut workspace, "b Second thought here.");
    put_back(&mut workspace);
    let text = read_slide(&mut workspace, 1)["cells"]["subtitle"].take();
    assert_eq!(text, "b First sentence. Second thought here.");
}

#[test]
fn a_corrected_word_does_not_come_back() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "teh server");
    type_text(&mut workspace, "the server");
    let theirs = ROWS.replace("b/Three,c", "teh server/Three,x");
    save_rows(&mut workspace, TABLE, &theirs);
    assert_eq!(
        read_offers(&mut workspace),
        ["edit: Two: {teh} [the] server"]
    );
}

#[test]
fn another_slide_in_the_place_of_a_deleted_one_stays() {
    let mut workspace = open_table(TABLE);
    edit_second_slide(&mut workspace, &json!("remove"));
    save_rows(&mut workspace, TABLE, &ROWS.replace("Two,b", "Other,x"));
    assert_eq!(read_outline(&mut workspace)["overwritten"], json!([]));
}

#[test]
fn a_program_that_has_seen_an_edit_may_continue_it() {
    for edit in [json!("add"), json!({ "type": "mine" })] {
        let mut workspace = open_table(TABLE);
        edit_second_slide(&mut workspace, &edit);
        let theirs = "title,subtitle/One,a/Two,mine and more/A title,x/Three,c/Four,d";
        save_rows(&mut workspace, TABLE, theirs);
        assert_eq!(read_outline(&mut workspace)["overwritten"], json!([]));
    }
}

#[test]
fn an_offer_lasts_until_it_is_answered_or_its_words_return() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "mine");
    let saves = [("Two,b", 1), ("Two,mine", 0), ("Two,b", 1), ("Second,b", 1)];
    for (row, n_changes) in saves {
        save_rows(&mut workspace, TABLE, &ROWS.replace("Two,b", row));
        assert_eq!(read_offers(&mut workspace).len(), n_changes, "{row}");
    }
    answer(&mut workspace, "discard_overwritten");
    save_rows(&mut workspace, TABLE, &ROWS.replace("Two,b", "2nd,b"));
    assert_eq!(read_outline(&mut workspace)["overwritten"], json!([]));
}

#[test]
fn a_file_that_is_emptied_before_it_is_written_loses_nothing() {
    let mut workspace = open_table(TABLE);
    type_text(&mut workspace, "b and mine");
    save_outside(&mut workspace, TABLE, Vec::new());
    assert_eq!(read_offers(&mut workspace).len(), 4);
    save_rows(&mut workspace, TABLE, &ROWS.replace("/Four,d", ""));
    assert_eq!(read_offers(&mut workspace), ["edit: Two: b [and mine]"]);
}

#[test]
fn an_overwritten_line_is_put_back_without_the_next_one() {
    let mut workspace = make_workspace(&sample_files());
    let old = read_all(&workspace)["deck.toml"].clone();
    let request =
        json!({ "do": "set_setting", "key": "description", "before": "About it", "text": "Mine" });
    save(&mut workspace, &request);
    let theirs = old.replace("a comment", "their remark");
    save_outside(&mut workspace, "deck.toml", theirs.clone().into_bytes());

    put_back(&mut workspace);
    let expected = theirs.replace("About it", "Mine");
    assert_eq!(read_all(&workspace)["deck.toml"], expected);
}

/// Deletes the last slide that has a scene, and with it the scene.
fn delete_slide_with_scene(workspace: &mut Workspace) {
    let before = read_all(workspace);
    let outline = read_outline(workspace);
    let slide = list(&outline["slides"]).rfind(|slide| slide["scene"].is_string());
    let slide = slide.expect("a slide has a scene");
    let (row, name) = (&slide["row"], &slide["name"]);
    let request = json!({ "do": "change_slide", "row": row, "name": name, "action": "remove" });
    save(workspace, &request);
    assert_ne!(read_all(workspace)["scenes.toml"], before["scenes.toml"]);
}

#[test]
fn a_deleted_slide_that_is_only_hidden_gets_its_scene_back() {
    let mut workspace = make_workspace(&sample_files());
    let before = read_all(&workspace);
    delete_slide_with_scene(&mut workspace);

    let theirs = before["slides.csv"].replace("A caption", "A new caption");
    save_outside(&mut workspace, "slides.csv", theirs.into_bytes());
    put_back(&mut workspace);
    let after = read_all(&workspace);
    assert!(after["slides.csv"].contains("hidden"), "{after:?}");
    assert_eq!(after["scenes.toml"], before["scenes.toml"]);
}

#[test]
fn a_deleted_slide_that_stays_gets_its_scene_back() {
    let mut workspace = make_workspace(&sample_files());
    let before = read_all(&workspace);
    delete_slide_with_scene(&mut workspace);

    let older_copy = before["slides.csv"].clone().into_bytes();
    save_outside(&mut workspace, "slides.csv", older_copy);
    answer(&mut workspace, "discard_overwritten");
    assert_eq!(read_all(&workspace), before);
}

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
        let word = format!("{prefix}{}", self.n_words);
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
        save_outside(&mut self.workspace, TABLE, saved.into_bytes());
    }
}

fn list_words(text: &str) -> BTreeSet<String> {
    let words = text.split(|ch: char| !ch.is_alphanumeric());
    words.map(String::from).collect()
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn every_typed_word_is_in_the_file_or_on_offer() {
    for seed in 0..quick_or_full(30, 1_000) {
        let mut author = CarelessAuthor {
            workspace: open_table(TABLE),
            chance: SeededRng::new([seed, 0x9e37_79b9, seed.wrapping_mul(0x85eb_ca6b), 7]),
            copies: Vec::new(),
            typed: BTreeSet::new(),
            deleted: BTreeSet::new(),
            n_words: 0,
        };
        for _ in 0..25 {
            author.copies.push(author.read_table());
            let has_offer = !read_offers(&mut author.workspace).is_empty();
            match author.pick(6) {
                0 | 1 => author.save_older_copy(),
                2 if has_offer => {
                    let newest = list_words(&author.read_table());
                    put_back(&mut author.workspace);
                    let restored = list_words(&author.read_table());
                    let mut removed = newest.difference(&restored);
                    let lost = removed.find(|word| {
                        word.ends_with(char::is_numeric) && !author.deleted.contains(*word)
                    });
                    assert_eq!(lost, None, "seed {seed}:\n{}", author.copies.join("\n"));
                }
                _ => author.edit_in_the_page(),
            }

            let offers = read_offers(&mut author.workspace).join("\n");
            let table = author.read_table();
            let kept = list_words(&format!("{table}\n{offers}"));
            let lost: Vec<_> = author.typed.difference(&kept).collect();
            let history = author.copies.join("\n");
            assert!(
                lost.is_empty(),
                "seed {seed} loses {lost:?}:\n{history}\n{table}\n{offers}"
            );
        }
    }
}
