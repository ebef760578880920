//! Keeps the recent versions of one file, each as its difference from the one before.
//!
//! A version is a list of lines. A table has one for its header and one for each row, in JSON, so
//! its format and its images cost nothing. Versions share their lines in memory. When stored, a
//! version is a list of new lines, and of ranges that it takes from the one before:
//!
//! ```json
//! { "number": 7, "parent": 6, "source": "editor",
//!   "lines": [[0, 2], "{\"title\":\"Reads\"}", [3, 24]] }
//! ```

use crate::merge::Document;
use crate::merge::grid::Grid;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeSet, HashMap};
use std::iter::once;
use std::sync::Arc;

/// How many versions of a file are kept, and how much memory they may take beyond the first one.
/// Edits before those cannot be offered.
const VERSIONS_MAX: usize = 1_000;
const BYTES_MAX: usize = 8 << 20;

type Line = Arc<str>;

/// The versions of a file, from the oldest to the current one. There is at least one.
#[derive(Clone, Serialize)]
#[serde(transparent)]
pub struct VersionList(Vec<Version>);

/// A file after one edit or save.
#[derive(Clone, Serialize, Deserialize)]
pub struct Version {
    /// Later versions have higher numbers. The files of one edit get the same.
    pub number: u32,
    /// The number of the version from which it has come. After an older copy has been saved, that
    /// is not the one before.
    pub parent: u32,
    /// The numbers of further edits that it has, such as those that were put back.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    includes: Vec<u32>,
    pub source: Source,
    #[serde(rename = "lines")]
    pieces: Vec<Piece>,
    #[serde(skip)]
    lines: Arc<[Line]>,
    #[serde(skip)]
    n_bytes: usize,
}

/// What has led to a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// An edit that is offered if it gets lost.
    Editor,
    /// Anything else: another program, edits that were put back, or an edit that was declined.
    Other,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(untagged)]
enum Piece {
    /// The start and the end of some lines of the version before.
    Old(usize, usize),
    New(String),
}

impl VersionList {
    /// Starts with the version before the first edit.
    pub fn new(document: &Document) -> VersionList {
        let mut first = Version::new(0, 0, Source::Other);
        first.set_lines(&split_into_lines(document), &[]);
        VersionList(vec![first])
    }

    /// Completes versions that have been deserialized. Returns `None` if they do not fit together.
    pub fn from_stored(stored: Vec<Version>, is_table: bool) -> Option<VersionList> {
        let mut versions: Vec<Version> = Vec::new();
        for mut version in stored {
            version.resolve(versions.last().map_or(&[], |last| &last.lines))?;
            versions.push(version);
        }
        versions.last()?.read(is_table)?;
        Some(VersionList(versions))
    }

    /// Returns the versions.
    pub fn as_slice(&self) -> &[Version] {
        &self.0
    }

    /// Returns the current version.
    pub fn last(&self) -> &Version {
        self.0.last().expect("there is at least one")
    }

    /// Adds a version, unless it equals the last one. Returns whether it has.
    pub fn push(&mut self, number: u32, source: Source, document: &Document) -> bool {
        let lines = split_into_lines(document);
        if lines[..] == self.last().lines[..] {
            return false;
        }
        let mut version = Version::new(number, self.last().number, source);
        version.set_lines(&lines, &self.last().lines);
        self.0.push(version);

        // Removing a version joins its change with the next, which must not end an offer.
        while self.is_too_large()
            && let Some(index) = self.find_overwritten()[..self.0.len() - 1]
                .array_windows()
                .position(|[one, next]| one == next)
        {
            self.remove(index);
        }
        true
    }

    /// Removes a version. The next one then has the changes of both.
    pub fn remove(&mut self, index: usize) {
        let removed = self.0.remove(index);
        for child in self
            .0
            .iter_mut()
            .filter(|version| version.parent == removed.number)
        {
            child.parent = removed.parent;
            child.includes.extend(&removed.includes);
        }
        if let (earlier, [next, ..]) = self.0.split_at_mut(index) {
            let before = earlier.last().map_or(&[][..], |last| &last.lines);
            next.set_lines(&next.lines.clone(), before);
        }
    }

    /// Returns, for each version, whether it is an edit that the last one lacks.
    fn find_overwritten(&self) -> Vec<bool> {
        let mut is_overwritten = vec![false; self.0.len()];
        let (mut ancestor, mut included) = (self.last().number, BTreeSet::<u32>::new());
        for (index, version) in self.0.iter().enumerate().skip(1).rev() {
            if version.number == ancestor {
                ancestor = version.parent;
                included.extend(&version.includes);
            } else if !included.contains(&version.number) {
                is_overwritten[index] = version.source == Source::Editor;
            }
        }
        is_overwritten
    }

    /// Returns those edits in series that follow each other, each after the version before it.
    pub fn list_overwritten_series(&self) -> Vec<&[Version]> {
        let (mut series, mut rest) = (Vec::new(), &self.0[..]);
        for flags in self
            .find_overwritten()
            .chunk_by(|_, is_overwritten| *is_overwritten)
        {
            let (versions, later) = rest.split_at(flags.len());
            series.extend((versions.len() > 1).then_some(versions));
            rest = later;
        }
        series
    }

    /// Sets the source of the versions with these numbers, as far as they are still kept.
    pub fn set_source(&mut self, numbers: &[u32], source: Source) {
        for version in self
            .0
            .iter_mut()
            .filter(|version| numbers.contains(&version.number))
        {
            version.source = source;
        }
    }

    /// Records whether the last version has these edits, although it has not come from them.
    pub fn set_included(&mut self, numbers: &[u32], is_included: bool) {
        if is_included {
            self.0
                .last_mut()
                .expect("there is at least one")
                .includes
                .extend(numbers);
            return;
        }
        for version in &mut self.0 {
            version.includes.retain(|number| !numbers.contains(number));
        }
    }

    /// Records from which version the last one has come.
    pub fn set_last_parent(&mut self, parent: u32) {
        self.0.last_mut().expect("there is at least one").parent = parent;
    }

    fn is_too_large(&self) -> bool {
        let sizes = self.0[1..].iter().map(|version| version.n_bytes);
        self.0.len() > VERSIONS_MAX || sizes.sum::<usize>() > BYTES_MAX
    }

    /// Returns the indices of the earlier versions that have the most lines of the last one.
    pub fn list_closest_to_last(&self) -> Vec<usize> {
        let (last, earlier) = self.0.split_last().expect("there is at least one");
        let positions = index_lines(&last.lines);
        // Following the pieces compares each line once, however many versions have it.
        let mut matches: Vec<Option<usize>> = Vec::new();
        let mut counts = Vec::new();
        for version in earlier {
            let before = std::mem::take(&mut matches);
            for piece in &version.pieces {
                match piece {
                    Piece::Old(start, end) => matches.extend(&before[*start..*end]),
                    Piece::New(line) => matches.push(positions.get(&**line).copied()),
                }
            }
            let mut is_shared = vec![false; last.lines.len()];
            for position in matches.iter().flatten() {
                is_shared[*position] = true;
            }
            counts.push(is_shared.iter().filter(|is_shared| **is_shared).count());
        }

        let highest = counts.iter().max();
        let indices = 0..counts.len();
        indices
            .filter(|index| Some(&counts[*index]) == highest)
            .collect()
    }
}

impl Version {
    fn new(number: u32, parent: u32, source: Source) -> Version {
        Version {
            number,
            parent,
            includes: Vec::new(),
            source,
            pieces: Vec::new(),
            lines: Arc::default(),
            n_bytes: 0,
        }
    }

    fn set_lines(&mut self, lines: &[Line], before: &[Line]) {
        let positions = index_lines(before);
        let mut pieces = Vec::new();
        for line in lines {
            match (pieces.last_mut(), positions.get(&**line)) {
                (Some(Piece::Old(_, end)), _) if before.get(*end) == Some(line) => *end += 1,
                (_, Some(start)) => pieces.push(Piece::Old(*start, start + 1)),
                (_, None) => pieces.push(Piece::New(line.to_string())),
            }
        }
        self.pieces = pieces;
        self.resolve(before).expect("the pieces are from it");
    }

    /// Computes the lines and the size from the pieces.
    fn resolve(&mut self, before: &[Line]) -> Option<()> {
        let mut lines = Vec::new();
        self.n_bytes = 0;
        for piece in &self.pieces {
            match piece {
                Piece::Old(start, end) => lines.extend_from_slice(before.get(*start..*end)?),
                Piece::New(line) => {
                    self.n_bytes += 2 * line.len();
                    lines.push(line.as_str().into());
                }
            }
        }
        self.n_bytes += size_of_val(&lines[..]) + size_of_val(&self.pieces[..]);
        self.lines = lines.into();
        Some(())
    }

    /// Returns what the file says, or `None` if the stored lines are damaged.
    pub fn read(&self, is_table: bool) -> Option<Document> {
        if !is_table {
            return Some(Document::Text(self.lines.concat()));
        }
        let (header, rows) = self.lines.split_first()?;
        let rows = rows.iter().map(|row| serde_json::from_str(row).ok());
        Some(Document::Table(Grid {
            columns: serde_json::from_str(header).ok()?,
            rows: rows.collect::<Option<_>>()?,
        }))
    }
}

fn split_into_lines(document: &Document) -> Vec<Line> {
    match document {
        Document::Text(text) => text.split_inclusive('\n').map(Line::from).collect(),
        Document::Table(Grid { columns, rows }) => {
            let lines =
                once(serde_json::to_string(columns)).chain(rows.iter().map(serde_json::to_string));
            lines
                .map(|line| line.expect("texts are JSON").into())
                .collect()
        }
    }
}

fn index_lines(lines: &[Line]) -> HashMap<&str, usize> {
    lines.iter().map(|line| &**line).zip(0..).collect()
}
