//! Turns a table of students' IDs and links into the same table with a verdict for each row.
//!
//! The package `scene` sets the homework, decodes a link and replays its moves. This one finds the
//! links in a table from a form, compares them with the class list, and explains what went wrong.

mod likely_cause;
mod student_id;
mod verdict;

pub use verdict::LinkVerdict;

use crate::likely_cause::find_likely_cause;
use crate::student_id::{
    Agreement, Roster, Student, compare_ids, normalize_id, normalize_id_keeping_zeros,
};
use crate::verdict::{Grade, GradedRun, Submission};
use diagnostic::{Diagnostic, Diagnostics, Source, format_count_with_noun, suggest};
use scene::homework::describe_moves_without_numbers;
use scene::homework::hand_in::{self, HandIn};
use scene::homework::replay::{Outcome, replay};
use scene::play::Play;
use std::collections::{BTreeMap, BTreeSet};
use table::rows::{Rows, normalize_name};

/// The columns that are added before that of the links, which becomes the last.
const RESULT_COLUMNS: [&str; 4] = ["verdict", "moves", "same run", "note"];

/// What to grade.
#[derive(Clone, Copy, Debug)]
pub struct GradeRequest<'a> {
    /// The name of the homework's scene.
    pub scene: &'a str,
    /// The path of `scenes.toml`, for errors.
    pub scenes_path: &'a str,
    /// The path of the table, for messages.
    pub table_path: &'a str,
    /// The names of the columns with the IDs and with the links.
    pub columns: [&'a str; 2],
}

/// The graded table.
#[derive(Debug)]
pub struct Grades {
    /// The header, and a row for each row that was read.
    pub table: Rows,
    /// The number of students with each verdict. Of a student's rows, the best counts.
    pub counts: BTreeMap<LinkVerdict, usize>,
}

/// Grades the links in the file `table`. No row can be an error.
/// Returns `None` after adding one about the task or the header to `diagnostics`.
pub fn grade_table(
    plays: &[&Play],
    request: GradeRequest<'_>,
    table: &[u8],
    diagnostics: &mut Diagnostics,
) -> Option<Grades> {
    let task = find_task(plays, request.scene, request.scenes_path, diagnostics);
    let read = Rows::read(request.table_path, table, request.columns, diagnostics);
    let mut task = task?;
    let (Rows { cells, separator }, [id_column, link_column]) = read?;

    let ids = cells.iter().filter_map(|row| row.get(id_column));
    task.students = ids.map(|id| normalize_id_keeping_zeros(id)).collect();

    let mut rows = cells.into_iter();
    let mut header = rows.next()?;
    let link_title = normalize_name(&header[link_column]);
    let mut submissions = Vec::new();
    for row in rows {
        let repeats_header = row
            .get(link_column)
            .is_some_and(|cell| normalize_name(cell) == link_title);
        if !repeats_header {
            submissions.push(task.grade_row(row, header.len(), id_column, link_column));
        }
    }

    let link_header = header.remove(link_column);
    if let Some(cause) = find_likely_cause(&header, &submissions) {
        let start = Source::new(request.table_path, "").span(0..0);
        diagnostics.push(Diagnostic::warning(start, cause.message).help(cause.help));
    }

    header.extend(RESULT_COLUMNS.map(String::from));
    header.push(link_header);
    let mut cells = vec![header];
    let roster = Roster::new(submissions.iter().map(|row| row.id.as_str()));
    let counts = count_students(&submissions, &roster);
    let results = format_grades(&submissions, &roster);
    for (results, row) in results.into_iter().zip(submissions) {
        cells.push([row.others, results.into(), vec![row.text]].concat());
    }
    let table = Rows { cells, separator };
    Some(Grades { table, counts })
}

/// A version of a task, ready to be replayed.
struct PlayableVersion {
    play: Play,
    fingerprint: String,
}

/// A task, and the class that has been given it.
struct HomeworkTask<'a> {
    name: &'a str,
    versions: Vec<PlayableVersion>,
    /// The IDs in the class list, with their leading zeros.
    students: BTreeSet<String>,
}

impl HomeworkTask<'_> {
    /// Grades a row of a table whose header has `n_columns`.
    fn grade_row(
        &self,
        mut cells: Vec<String>,
        n_columns: usize,
        id_column: usize,
        link_column: usize,
    ) -> Submission {
        // A separator in the text around a link splits its cell, and shifts the cells after it.
        let n_extra = cells.len().saturating_sub(n_columns);
        cells.resize(n_columns + n_extra, String::new());
        let id_shift = if id_column > link_column { n_extra } else { 0 };
        let id = cells[id_column + id_shift].clone();
        let pieces: Vec<String> = cells.drain(link_column..=link_column + n_extra).collect();
        let text = pieces.join(",");

        Submission {
            grade: self.grade_cell(&id, &text),
            id,
            text,
            others: cells,
        }
    }

    /// Returns the best grade among the links in a cell.
    fn grade_cell(&self, student: &str, text: &str) -> Grade {
        if is_blank(text) {
            return Grade::without_run(LinkVerdict::NotHandedIn, String::new());
        }
        let links = hand_in::find_links(text);
        let grades = links.iter().map(|link| match link {
            Ok(link) => self.grade_link(student, link),
            Err(damage) => Grade::without_run(LinkVerdict::Damaged, damage.clone()),
        });
        let mut best = grades
            .min_by_key(|grade| grade.verdict)
            .expect("there is one");
        if links.len() > 1 {
            add_note(
                &mut best.note,
                &format!("the best of {} links", links.len()),
            );
        }
        best
    }

    fn grade_link(&self, student: &str, link: &HandIn) -> Grade {
        let index = hand_in::version_index(&link.student, self.versions.len());
        let PlayableVersion { play, fingerprint } = &self.versions[index];

        // A scene that has only been renamed is still the same task.
        let is_same_task = link.fingerprint == *fingerprint;
        if !is_same_task && link.task != self.name {
            let note = format!("made for the task “{}”", link.task);
            return Grade::without_run(LinkVerdict::AnotherTask, note);
        }

        let agreement = match student {
            "" => Agreement::Probable,
            _ => compare_ids(&link.student, student),
        };
        if agreement == Agreement::Different
            || self.is_classmate_with_other_zeros(&link.student, student)
        {
            let note = format!("made with the ID “{}”", link.student);
            return Grade::without_run(LinkVerdict::AnotherStudents, note);
        }
        if !is_same_task {
            let note = "made for other rules, another start or another goal".to_string();
            return Grade::without_run(LinkVerdict::TaskChanged, note);
        }

        let (verdict, n_moves) = match replay(play, &link.moves) {
            Outcome::Reached(n_moves) => (LinkVerdict::Reached, n_moves),
            Outcome::NotReached => (LinkVerdict::NotReached, link.moves.len()),
            Outcome::Impossible(index) => {
                let note = format!("move {} cannot be made on the slide", index + 1);
                return Grade::without_run(LinkVerdict::Damaged, note);
            }
        };
        let description = describe_moves_without_numbers(play, &link.moves[..n_moves]);
        let (student, note) = match agreement {
            Agreement::Probable => (
                &*link.student,
                format!("made with the ID “{}”", link.student),
            ),
            _ => (student, String::new()),
        };
        Grade {
            verdict,
            note,
            run: Some(GradedRun {
                student: student.to_string(),
                n_moves,
                description,
            }),
        }
    }

    /// Whether the IDs differ only in leading zeros, and the class has a student with each.
    fn is_classmate_with_other_zeros(&self, typed: &str, listed: &str) -> bool {
        let typed = normalize_id_keeping_zeros(typed);
        let listed = normalize_id_keeping_zeros(listed);
        let differs_in_zeros = typed != listed && normalize_id(&typed) == normalize_id(&listed);
        differs_in_zeros && self.students.contains(&typed)
    }
}

/// Whether a cell is empty, or has what platforms write for no answer: a dash, or empty HTML.
fn is_blank(text: &str) -> bool {
    const EMPTY_HTML: [&str; 6] = ["<p>", "</p>", "<br>", "<br/>", "<br />", "&nbsp;"];
    let mut text = text.to_string();
    for tag in EMPTY_HTML {
        text = text.replace(tag, "");
    }
    !text.contains(char::is_alphanumeric) || text.eq_ignore_ascii_case("n/a")
}

fn add_note(notes: &mut String, note: &str) {
    if !notes.is_empty() {
        *notes += "; ";
    }
    *notes += note;
}

/// Finds the homework in the scene `name`. `scenes_path` is the file of the scenes, for the error.
fn find_task<'a>(
    plays: &[&'a Play],
    name: &str,
    scenes_path: &str,
    diagnostics: &mut Diagnostics,
) -> Option<HomeworkTask<'a>> {
    let tasks = plays
        .iter()
        .filter_map(|&play| Some((play, play.homework()?)));
    let Some((play, homework)) = tasks.clone().find(|(_, homework)| homework.task == name) else {
        let message = format!("there is no scene `{name}` with `homework = true`");
        let help =
            suggest::unknown_name_help(name, tasks.map(|(_, homework)| homework.task.as_str()));
        let error = Diagnostic::error(Source::new(scenes_path, "").span(0..0), message);
        diagnostics.push(error.help(help));
        return None;
    };

    let versions = homework.versions.iter().map(|version| {
        let play = play.with_version(version);
        let fingerprint = hand_in::fingerprint(&play);
        PlayableVersion { play, fingerprint }
    });
    Some(HomeworkTask {
        students: BTreeSet::new(),
        name: &homework.task,
        versions: versions.collect(),
    })
}

/// Returns [`Grades::counts`]. A row that names nobody counts as a student of its own.
fn count_students(submissions: &[Submission], roster: &Roster) -> BTreeMap<LinkVerdict, usize> {
    let mut best_first: Vec<&Submission> = submissions.iter().collect();
    best_first.sort_by_key(|row| row.grade.verdict);

    let (mut counts, mut counted) = (BTreeMap::new(), BTreeSet::new());
    for Submission { id, grade, .. } in best_first {
        let id = grade.run.as_ref().map_or(id, |run| &run.student);
        if normalize_id(id).is_empty() || counted.insert(roster.identify(id)) {
            *counts.entry(grade.verdict).or_default() += 1;
        }
    }
    counts
}

/// Returns the cells of [`RESULT_COLUMNS`] for each row.
fn format_grades(submissions: &[Submission], roster: &Roster) -> Vec<[String; 4]> {
    let mut n_rows: BTreeMap<Student, usize> = BTreeMap::new();
    let mut students_by_run: BTreeMap<&str, BTreeSet<Student>> = BTreeMap::new();
    for Submission { id, grade, .. } in submissions {
        *n_rows.entry(roster.identify(id)).or_default() += 1;
        if let Some(run) = &grade.run
            && run.n_moves > 0
        {
            students_by_run
                .entry(&run.description)
                .or_default()
                .insert(roster.identify(&run.student));
        }
    }

    // Students with the same run form a group. Groups are numbered as they first appear.
    let mut group_numbers: BTreeMap<&str, usize> = BTreeMap::new();
    let mut rows = Vec::new();
    for Submission { id, grade, .. } in submissions {
        let mut group = String::new();
        if let Some(run) = &grade.run
            && let Some(students) = students_by_run.get(run.description.as_str())
            && students.len() > 1
        {
            let next_number = group_numbers.len() + 1;
            let number = group_numbers.entry(&run.description).or_insert(next_number);
            let size = format_count_with_noun(students.len(), "student");
            group = format!("group {number} ({size})");
        }

        let mut note = grade.note.clone();
        let count = n_rows[&roster.identify(id)];
        if normalize_id(id).is_empty() {
            add_note(&mut note, "this row has no ID");
        } else if count > 1 {
            add_note(&mut note, &format!("this ID has {count} rows"));
        }

        let moves = match &grade.run {
            Some(run) => run.n_moves.to_string(),
            None => String::new(),
        };
        rows.push([grade.verdict.name().into(), moves, group, note]);
    }
    rows
}
