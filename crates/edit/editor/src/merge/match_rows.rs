//! Turns two versions of a table into the pairs of rows that are the same slide.
//!
//! Rows have no identifiers, and one save can move a row and change any of its cells. So a row is
//! recognized by all its cells, or else by its words. One that only stands in the place of another
//! has replaced it.

use crate::merge::text::list_bare_words;
use similar::{Algorithm, DiffTag, capture_diff_slices};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap};

/// A word in more rows than this says little about any of them. Ignoring such words also keeps the
/// time linear if every row has changed.
const ROWS_PER_WORD_MAX: usize = 8;

/// The cells of a row that are not empty, by the names of their columns.
pub type Row = BTreeMap<String, String>;

/// Returns, for each row of `new`, the index of the row of `old` from which it has come.
pub fn match_rows(old: &[Row], new: &[Row]) -> Vec<Option<usize>> {
    let mut matches = Matches {
        sources: vec![None; new.len()],
        is_taken: vec![false; old.len()],
    };
    matches.add_equal_rows(old, new);
    let gone = (0..old.len()).filter(|index| !matches.is_taken[*index]);
    let added = (0..new.len()).filter(|index| matches.sources[*index].is_none());
    let (gone, added) = (Vec::from_iter(gone), Vec::from_iter(added));
    for (from, to) in pair_similar_rows(old, &gone, new, &added) {
        matches.add(from, to);
    }
    matches.sources
}

/// Pairs some rows of `old` with some of `new`, each at most once. Two rows are similar if they
/// share more than half of the shorter one's words, or a whole text that no other row has.
pub fn pair_similar_rows(
    old: &[Row],
    old_indices: &[usize],
    new: &[Row],
    new_indices: &[usize],
) -> Vec<(usize, usize)> {
    if old_indices.is_empty() || new_indices.is_empty() {
        return Vec::new();
    }
    let mut n_uses = CellUses::new();
    for cell in old.iter().flatten() {
        *n_uses.entry(cell).or_default() += 1;
    }
    let mut rows_by_word: HashMap<Word<'_>, Vec<usize>> = HashMap::new();
    for &index in old_indices {
        for word in list_words(&old[index], &n_uses) {
            rows_by_word.entry(word).or_default().push(index);
        }
    }
    let measure = |row: &Row| -> usize {
        let is_telling =
            |word: &Word<'_>| rows_by_word.get(word).map_or(0, Vec::len) <= ROWS_PER_WORD_MAX;
        let words = list_words(row, &n_uses).into_iter().filter(is_telling);
        words.map(|word| word.text.len()).sum()
    };
    let old_lengths: HashMap<usize, usize> = (old_indices.iter())
        .map(|&index| (index, measure(&old[index])))
        .collect();

    let mut candidates = Vec::new();
    for &to in new_indices {
        let mut shared_lengths: BTreeMap<usize, usize> = BTreeMap::new();
        for word in list_words(&new[to], &n_uses) {
            let rows = rows_by_word
                .get(&word)
                .filter(|rows| rows.len() <= ROWS_PER_WORD_MAX);
            for &from in rows.into_iter().flatten() {
                *shared_lengths.entry(from).or_default() += word.text.len();
            }
        }
        let length = measure(&new[to]);
        for (from, shared_length) in shared_lengths {
            let is_own_text = |(column, text): (&String, &String)| {
                new[to].get(column) == Some(text)
                    && n_uses[&(column, text)] == 1
                    && text.contains(char::is_alphabetic)
            };
            if 2 * shared_length > length.min(old_lengths[&from])
                || old[from].iter().any(is_own_text)
            {
                candidates.push((Reverse(shared_length), from, to));
            }
        }
    }

    candidates.sort_unstable();
    let (mut paired_old, mut paired_new) = (BTreeSet::new(), BTreeSet::new());
    let mut pairs = Vec::new();
    for (_, from, to) in candidates {
        if !paired_old.contains(&from) && paired_new.insert(to) {
            paired_old.insert(from);
            pairs.push((from, to));
        }
    }
    pairs
}

/// A word in lower case, and the column in which it stands.
#[derive(PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Word<'r> {
    column: &'r str,
    text: String,
}

/// In how many rows each column has each text.
type CellUses<'r> = HashMap<(&'r String, &'r String), usize>;

/// Leaves out what a successor would have, too: numbers, and cells that several rows share, such as
/// the title of a section.
fn list_words<'r>(row: &'r Row, n_uses: &CellUses<'_>) -> BTreeSet<Word<'r>> {
    let mut words = BTreeSet::new();
    for cell @ (column, text) in row {
        if n_uses.get(&cell).is_none_or(|n_rows| *n_rows == 1) {
            let texts = list_bare_words(text).into_iter();
            let texts = texts.filter(|word| word.contains(char::is_alphabetic));
            words.extend(texts.map(|text| Word { column, text }));
        }
    }
    words
}

/// The pairs that have been found so far.
struct Matches {
    /// For each new row, its old one.
    sources: Vec<Option<usize>>,
    /// For each old row, whether it has a new one.
    is_taken: Vec<bool>,
}

impl Matches {
    fn add(&mut self, from: usize, to: usize) {
        (self.is_taken[from], self.sources[to]) = (true, Some(from));
    }

    fn add_equal_rows(&mut self, old: &[Row], new: &[Row]) {
        let mut indices_by_row: HashMap<&Row, [Vec<usize>; 2]> = HashMap::new();
        for (side, rows) in [old, new].into_iter().enumerate() {
            for (index, row) in rows.iter().enumerate() {
                indices_by_row.entry(row).or_default()[side].push(index);
            }
        }

        // Copies of one row are told apart by their neighbours. A diff is slow where the versions
        // differ, so it only gets the rows that both have.
        let list_shared = |rows: &[Row]| -> (Vec<usize>, Vec<usize>) {
            let numbered = rows.iter().enumerate().filter_map(|(index, row)| {
                let [in_old, in_new] = &indices_by_row[row];
                Some((index, *in_old.first().filter(|_| !in_new.is_empty())?))
            });
            numbered.unzip()
        };
        let [(old_indices, old_numbers), (new_indices, new_numbers)] = [old, new].map(list_shared);
        for operation in capture_diff_slices(Algorithm::Myers, &old_numbers, &new_numbers) {
            if let (DiffTag::Equal, from, to) = operation.as_tag_tuple() {
                for (from, to) in from.zip(to) {
                    self.add(old_indices[from], new_indices[to]);
                }
            }
        }

        // The others have been moved.
        for [mut in_old, mut in_new] in indices_by_row.into_values() {
            in_old.retain(|from| !self.is_taken[*from]);
            in_new.retain(|to| self.sources[*to].is_none());
            for (from, to) in in_old.into_iter().zip(in_new) {
                self.add(from, to);
            }
        }
    }
}

/// Returns the indices of the new rows that have changed their order among the old ones.
pub fn list_moved_rows(sources: &[Option<usize>]) -> Vec<usize> {
    let kept = sources.iter().enumerate();
    let (indices, order): (Vec<usize>, Vec<usize>) = kept
        .filter_map(|(index, from)| Some((index, (*from)?)))
        .unzip();
    let mut sorted = order.clone();
    sorted.sort_unstable();
    let operations = capture_diff_slices(Algorithm::Myers, &sorted, &order);
    let differences = operations
        .iter()
        .filter(|operation| operation.tag() != DiffTag::Equal);
    let moved = differences.flat_map(|difference| difference.new_range());
    moved.map(|position| indices[position]).collect()
}

/// Turns the result of [`match_rows`] around: returns, for each of `n_old` rows, its new index.
pub fn list_destinations(sources: &[Option<usize>], n_old: usize) -> Vec<Option<usize>> {
    let mut destinations = vec![None; n_old];
    for (to, from) in sources.iter().enumerate() {
        if let Some(from) = from {
            destinations[*from] = Some(to);
        }
    }
    destinations
}
