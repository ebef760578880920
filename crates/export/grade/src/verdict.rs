//! The result of grading a row.

/// The verdict on a link. Of several links in one row, that with the first verdict counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LinkVerdict {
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
    /// It is incomplete or altered, or the cell has something else.
    Damaged,
    /// The cell is empty.
    NotHandedIn,
}

impl LinkVerdict {
    /// Returns its name in the table.
    pub fn name(self) -> &'static str {
        match self {
            LinkVerdict::Reached => "reached",
            LinkVerdict::NotReached => "not reached",
            LinkVerdict::TaskChanged => "task changed",
            LinkVerdict::AnotherStudents => "another student's",
            LinkVerdict::AnotherTask => "another task",
            LinkVerdict::Damaged => "damaged",
            LinkVerdict::NotHandedIn => "not handed in",
        }
    }
}

/// The result for one row.
pub(crate) struct Grade {
    pub verdict: LinkVerdict,
    pub note: String,
    /// The moves, if they have been replayed.
    pub run: Option<GradedRun>,
}

/// The moves of a link, up to the one that reaches the goal.
pub(crate) struct GradedRun {
    /// The ID of the row, or that of the link if the row has lost some or all of it.
    pub student: String,
    pub n_moves: usize,
    /// A text that is the same for runs that differ only in the numbers of their actors.
    pub description: String,
}

impl Grade {
    pub fn without_run(verdict: LinkVerdict, note: String) -> Grade {
        Grade {
            verdict,
            note,
            run: None,
        }
    }
}

/// A row of the table with its result.
pub(crate) struct Submission {
    /// The cell with the ID.
    pub id: String,
    /// The cell with the link.
    pub text: String,
    /// The other cells.
    pub others: Vec<String>,
    pub grade: Grade,
}
