//! The search cache, which a deck stores in its file `.checks`.
//!
//! # Format
//!
//! The first line is `format 2`. Each further line is one entry, `CHECKSUM ["KEY",RESULT]`:
//!
//! - `CHECKSUM` is the first 8 hex digits of the SHA-256 of the JSON after the space.
//! - `KEY` identifies the search: the first 32 hex digits of the SHA-256 of `[VERSION,INPUT]` as
//!   compact JSON.
//! - `RESULT` is a [`SearchResult`] as JSON.
//!
//! Entries are sorted by key, so the same results give the same bytes. An empty cache is an empty
//! text, without the first line.
//!
//! # Keys
//!
//! `INPUT` is everything that the result depends on, as serde serializes it, including the whole
//! program; [`protocol::program`] says which parts are skipped. So the names and the order
//! of all serialized fields and variants are part of the format: changing one makes every deck
//! repeat its searches. There are four kinds of input: a `search` line of a protocol, a scene, a
//! quiz answer, and an exercise.
//!
//! A violation in an unmodified protocol is not cached unless a scene asks for it, so every build
//! reports it again.
//!
//! # Trust
//!
//! A line with a wrong checksum is damaged and is ignored. This is no protection against deliberate
//! changes: anyone who can write this file can write the protocol, too. Cached runs are replayed
//! before they are trusted; state counts, goals and outcomes are recomputed only on request
//! (`synod verify --again`).

use checker::result::SearchResult;
use serde::Serialize;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

/// The prefix of the header line. Format 1 has no header, and is otherwise the same as format 2.
const HEADER_PREFIX: &str = "format ";
/// The header of the format that this version writes.
const CURRENT_HEADER: &str = "format 2";
/// Part of every key. Increase it when the checker's results change, to invalidate all entries.
const VERSION: u32 = 6;
const CHECKSUM_DIGITS: usize = 8;

/// The cached results of a deck's searches.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResultCache {
    /// The results, by `cache_key`.
    pub facts: BTreeMap<String, SearchResult>,
}

/// Returns the cache key for a search. `input` must contain everything that its result depends on.
pub(crate) fn cache_key(input: &impl Serialize) -> String {
    sha256_prefix(&to_json(&(VERSION, input)))
}

impl ResultCache {
    /// Parses the contents of `.checks`. Skips damaged lines, and returns an empty cache for a
    /// format newer than ours.
    pub fn read(text: &str) -> ResultCache {
        let header = text.lines().next().unwrap_or_default();
        let is_newer_format = header.starts_with(HEADER_PREFIX) && header != CURRENT_HEADER;
        if is_newer_format {
            return ResultCache::default();
        }
        ResultCache {
            // The header has no valid checksum, so it is skipped like a damaged line.
            facts: text
                .lines()
                .filter_map(parse_checksummed_cache_line)
                .collect(),
        }
    }

    /// Returns whether `text` has entries, but this version can parse none of them.
    pub fn has_only_unparsable_entries(text: &str) -> bool {
        let has_results = text.lines().any(|line| line != CURRENT_HEADER);
        has_results && ResultCache::read(text).facts.is_empty()
    }

    /// Serializes the cache as the contents of `.checks`.
    pub fn write(&self) -> String {
        let mut text = String::new();

        for entry in &self.facts {
            let json = to_json(&entry);
            text.push_str(&format!("{} {json}\n", checksum(&json)));
        }

        if !text.is_empty() {
            text.insert_str(0, &format!("{CURRENT_HEADER}\n"));
        }

        text
    }
}

/// Parses a line into its key and result. Returns `None` if it is damaged.
fn parse_checksummed_cache_line(line: &str) -> Option<(String, SearchResult)> {
    let (sum, json) = line.split_once(' ')?;
    if sum.len() != CHECKSUM_DIGITS || sum != checksum(json) {
        return None;
    }
    serde_json::from_str(json).ok()
}

fn to_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("no map in it has keys that are no text")
}

/// Returns the first 128 bits of the SHA-256 of `text`, as 32 hex digits.
fn sha256_prefix(text: &str) -> String {
    let bytes = &Sha256::digest(text)[..16];
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

fn checksum(json: &str) -> String {
    sha256_prefix(json)[..CHECKSUM_DIGITS].to_string()
}

#[cfg(test)]
mod tests {
    use super::{ResultCache, cache_key};
    use checker::finding::Unit;
    use checker::growth::{Grows, Unbounded};
    use checker::result::{SearchResult, SolvedState};

    #[test]
    fn cache_round_trips() {
        let result = SearchResult {
            states: 7,
            transitions: 9,
            depth: 3,
            complete: true,
            counted: Unit::Walks,
            goals: vec!["duel".into(), "election".into()],
            outcomes: [("1 and 2".to_string(), 4), ("none".to_string(), 1)].into(),
            broken: "agreement".into(),
            run: vec![0, 12, 3],
            repeats_from: Some(1),
            endings: [("none".into(), "0/400k5".into())].into(),
            variants: vec![SolvedState::default()],
            undecided: vec!["rest".into()],
            largest: vec![(12, "`log` of server".into())],
            unbounded: Some(Unbounded {
                what: Grows::Register(1, 2),
                by: (1, 0),
                clicks: true,
            }),
        };
        let cache = ResultCache {
            facts: [
                (cache_key(&"a"), result),
                (cache_key(&"b"), SearchResult::default()),
            ]
            .into(),
        };
        assert_eq!(ResultCache::read(&cache.write()), cache);
        assert_eq!(
            ResultCache::read("nonsense\n\t\t\n"),
            ResultCache::default()
        );
    }

    #[test]
    fn older_formats_are_parsed_and_newer_ones_are_unreadable() {
        let cache = ResultCache {
            facts: [(cache_key(&"a"), SearchResult::default())].into(),
        };
        let text = cache.write();
        let (_, first_format) = text.split_once('\n').expect("it has a first line");
        assert_eq!(ResultCache::read(first_format), cache);
        let later = text.replace("format 2", "format 3");
        assert_eq!(ResultCache::read(&later), ResultCache::default());
        for (text, is_foreign) in [
            (later.as_str(), true),
            ("051fa54b\t44\t106\t8\t1\t0\tserved\t\t\t\td5427463\n", true),
            (&text, false),
            (first_format, false),
            ("format 2\n", false),
            ("", false),
        ] {
            assert_eq!(
                ResultCache::has_only_unparsable_entries(text),
                is_foreign,
                "{text}"
            );
        }
    }

    #[test]
    fn damaged_lines_are_skipped() {
        let result = SearchResult {
            states: 77,
            run: vec![0, 12, 3],
            ..SearchResult::default()
        };
        let cache = ResultCache {
            facts: [(cache_key(&"a"), result)].into(),
        };
        let intact = cache.write();
        for damaged in [
            intact.replace("0,12,3", "0,12,4"),
            intact.replace("77", "78"),
            intact[..intact.len() - 2].to_string(),
            intact.replacen(" [", "\t[", 1),
        ] {
            assert_ne!(damaged, intact);
            assert_eq!(
                ResultCache::read(&damaged),
                ResultCache::default(),
                "{damaged}"
            );
        }
    }
}
