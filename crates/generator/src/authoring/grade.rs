//! Turns a table of students' IDs and links into the same table with a verdict for each row.

use crate::diagnostic::{Diagnostic, Diagnostics, Source, format_count_with_noun, suggest};
use crate::run::homework::describe_moves_without_numbers;
use crate::run::homework::hand_in::{self, HandIn};
use crate::run::homework::replay::{Outcome, replay};
use crate::scene::Scene;
use crate::scene::play::Play;
use crate::table::rows::Rows;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// The columns that are added before that of the links, which becomes the last.
const RESULT_COLUMNS: [&str; 4] = ["verdict", "moves", "same run", "note"];

/// The Latin letters that Unicode does not split into a plain letter and an accent.
const PLAIN_SPELLINGS: [(char, &str); 10] = [
    ('ø', "o"),
    ('ł', "l"),
    ('đ', "d"),
    ('ð', "d"),
    ('ħ', "h"),
    ('ı', "i"),
    ('æ', "ae"),
    ('œ', "oe"),
    ('ß', "ss"),
    ('þ', "th"),
];

/// What to grade.
#[derive(Clone, Copy, Debug)]
pub struct GradeRequest<'a> {
    /// The name of the homework's scene.
    pub scene: &'a str,
    /// The path of `scenes.toml`, for errors.
    pub scenes_path: &'a str,
    /// The names of the columns with the IDs and with the links, in lower case.
    pub columns: [&'static str; 2],
}

/// The verdict on a link. Of several links in one row, that with the first verdict counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// Its moves reach the goal.
    Reached,
    /// They do not.
    NotReached,
    /// It was made before a change to the rules, the start or the goal.
    TaskChanged,
    /// It was made with another ID.
    AnotherStudents,
    /// It was made on another slide.
    AnotherTask,
    /// It is missing, incomplete or altered.
    Damaged,
}

impl Verdict {
    /// Returns its name in the table.
    pub fn name(self) -> &'static str {
        match self {
            Verdict::Reached => "reached",
            Verdict::NotReached => "not reached",
            Verdict::TaskChanged => "task changed",
            Verdict::AnotherStudents => "another student's",
            Verdict::AnotherTask => "another task",
            Verdict::Damaged => "damaged",
        }
    }
}

/// The graded table.
#[derive(Debug)]
pub struct Grades {
    /// The header, and a row for each row that was read.
    pub table: Rows,
    /// The number of rows with each verdict.
    pub counts: BTreeMap<Verdict, usize>,
}

/// The result for one row.
struct Grade {
    verdict: Verdict,
    note: String,
    /// The number of moves and their description, if they have been replayed.
    run: Option<(usize, String)>,
}

impl Grade {
    fn without_run(verdict: Verdict, note: String) -> Grade {
        let run = None;
        Grade { verdict, note, run }
    }
}

/// The versions of a task, each with its fingerprint.
struct Task<'a> {
    name: &'a str,
    versions: Vec<(Play, String)>,
}

impl Task<'_> {
    fn grade_row(&self, student: &str, text: &str) -> Grade {
        let links = hand_in::find_links(text);
        let grades = links.iter().map(|link| match link {
            Ok(link) => self.grade_link(student, link),
            Err(damage) => Grade::without_run(Verdict::Damaged, damage.clone()),
        });
        let mut best = grades.min_by_key(|it| it.verdict).expect("there is one");
        if links.iter().any(|it| *it != links[0]) {
            add_note(
                &mut best.note,
                &format!("the best of {} links", links.len()),
            );
        }
        best
    }

    fn grade_link(&self, student: &str, link: &HandIn) -> Grade {
        let index = hand_in::version_index(&link.student, self.versions.len());
        let (play, fingerprint) = &self.versions[index];
        // A scene that has only been renamed is still the same task.
        let is_same_task = link.fingerprint == *fingerprint;
        if !is_same_task && link.task != self.name {
            let note = format!("made for the task “{}”", link.task);
            return Grade::without_run(Verdict::AnotherTask, note);
        }
        if !student.is_empty() && !is_same_student(&link.student, student) {
            let note = format!("made with the ID “{}”", link.student);
            return Grade::without_run(Verdict::AnotherStudents, note);
        }
        if !is_same_task {
            let note = "made for other rules, another start or another goal".to_string();
            return Grade::without_run(Verdict::TaskChanged, note);
        }

        let (verdict, n_moves) = match replay(play, &link.moves) {
            Outcome::Reached(n_moves) => (Verdict::Reached, n_moves),
            Outcome::NotReached => (Verdict::NotReached, link.moves.len()),
            Outcome::Impossible(index) => {
                let note = format!("move {} cannot be made on the slide", index + 1);
                return Grade::without_run(Verdict::Damaged, note);
            }
        };
        let run = describe_moves_without_numbers(play, &link.moves[..n_moves]);
        Grade {
            verdict,
            note: match student {
                "" => format!("made with the ID “{}”", link.student),
                _ => String::new(),
            },
            run: Some((n_moves, run)),
        }
    }
}

/// Removes the differences that typing and spreadsheets make: case, accents, spaces, leading zeros
/// and a final `.0`.
fn normalize_id(id: &str) -> String {
    let letters = id.nfkd().flat_map(char::to_lowercase);
    let id: String = letters
        .filter(|it| !it.is_whitespace() && !is_combining_mark(*it))
        .collect();
    let id = (PLAIN_SPELLINGS.iter()).fold(id, |id, (letter, plain)| id.replace(*letter, plain));
    let number = id.strip_suffix(".0").unwrap_or(&id);
    match number.bytes().all(|it| it.is_ascii_digit()) && !number.is_empty() {
        true => format!("{:0>1}", number.trim_start_matches('0')),
        false => id,
    }
}

/// One of the IDs may be the other as an email address.
fn is_same_student(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|id| match one.contains('@') && other.contains('@') {
        true => normalize_id(id),
        false => normalize_id(id.split('@').next().unwrap_or_default()),
    });
    one == other
}

fn add_note(notes: &mut String, note: &str) {
    *notes += if notes.is_empty() { "" } else { "; " };
    *notes += note;
}

/// Finds the homework in the scene `name`. `scenes_path` is the file of the scenes, for the error.
fn find_task<'a>(
    scenes: &'a [Scene],
    name: &str,
    scenes_path: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Task<'a>> {
    let plays = scenes.iter().filter_map(|it| it.play.as_ref());
    let tasks = plays.filter_map(|play| Some((play, play.homework.as_ref()?)));
    let Some((play, homework)) = tasks.clone().find(|(_, it)| it.task == name) else {
        let message = format!("there is no scene `{name}` with `homework = true`");
        let help = suggest::unknown_name_help(name, tasks.map(|(_, it)| it.task.as_str()));
        let error = Diagnostic::error(Source::new(scenes_path, "").span(0..0), message);
        diagnostics.push(error.help(help));
        return None;
    };
    let versions = homework.versions.iter().map(|version| {
        let version = play.with_version(version);
        let fingerprint = hand_in::fingerprint(&version);
        (version, fingerprint)
    });
    Some(Task {
        name: &homework.task,
        versions: versions.collect(),
    })
}

/// Grades the links in `table`. No row can be an error.
/// Returns `None` after adding one about the task or the header to `diagnostics`.
pub fn grade_table(
    scenes: &[Scene],
    request: GradeRequest<'_>,
    table: &Arc<Source>,
    diagnostics: &mut Diagnostics,
) -> Option<Grades> {
    let task = find_task(scenes, request.scene, request.scenes_path, diagnostics);
    let read = Rows::parse(table, request.columns, diagnostics);
    let (task, (mut table, [id_column, link_column])) = (task?, read?);

    let (header, rows) = table.cells.split_first_mut()?;
    let mut grades = Vec::new();
    for row in &mut *rows {
        // A separator in the text around a link has split its cell.
        let n_split = row.len().saturating_sub(header.len());
        row.resize(header.len() + n_split, String::new());
        let text: Vec<String> = row.drain(link_column..=link_column + n_split).collect();
        let id = &row[id_column - usize::from(id_column > link_column)];
        let text = text.join(",");
        grades.push((normalize_id(id), task.grade_row(id, &text)));
        row.push(text);
    }
    let link_header = header.remove(link_column);
    header.extend(RESULT_COLUMNS.map(String::from));
    header.push(link_header);

    let mut counts = BTreeMap::new();
    for ((_, grade), (row, cells)) in grades
        .iter()
        .zip(rows.iter_mut().zip(format_grades(&grades)))
    {
        *counts.entry(grade.verdict).or_default() += 1;
        row.splice(row.len() - 1..row.len() - 1, cells);
    }
    Some(Grades { table, counts })
}

/// Returns the cells of [`RESULT_COLUMNS`] for each student's ID and grade.
fn format_grades(grades: &[(String, Grade)]) -> Vec<[String; 4]> {
    let mut n_rows: BTreeMap<&str, usize> = BTreeMap::new();
    let mut students: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (id, grade) in grades {
        *n_rows.entry(id).or_default() += 1;
        for (_, run) in grade.run.iter().filter(|(n_moves, _)| *n_moves > 0) {
            students.entry(run).or_default().insert(id);
        }
    }

    let mut groups: BTreeMap<&str, usize> = BTreeMap::new();
    let mut rows = Vec::new();
    for (id, grade) in grades {
        let (moves, run) = grade.run.as_ref().map(|(n, run)| (n, run.as_str())).unzip();
        let shared = run.and_then(|run| Some((run, students.get(run)?.len())));
        let group = shared.filter(|(_, size)| *size > 1).map(|(run, size)| {
            let next = groups.len() + 1;
            let number = groups.entry(run).or_insert(next);
            format!(
                "group {number} ({})",
                format_count_with_noun(size, "student")
            )
        });
        let mut note = grade.note.clone();
        match n_rows[id.as_str()] {
            _ if id.is_empty() => add_note(&mut note, "this row has no ID"),
            1 => {}
            count => add_note(&mut note, &format!("this ID has {count} rows")),
        }
        let moves = moves.map_or(String::new(), usize::to_string);
        rows.push([
            grade.verdict.name().into(),
            moves,
            group.unwrap_or_default(),
            note,
        ]);
    }
    rows
}
