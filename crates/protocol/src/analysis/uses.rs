//! Records what each name in a protocol refers to, so that an editor can explain, find and rename
//! it.

use crate::analysis::types::{self, TypeId, Types};
use crate::tree::Named;
use std::collections::BTreeMap;
use std::ops::Range;

/// An occurrence of a name in the source of a protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Use {
    /// Its range.
    pub range: Range<usize>,
    /// The range of its declaration or, if it has none, of its first use.
    pub declared: Range<usize>,
    /// The kind of thing: `role`, `register`, `message`, …; `name` for a value in a rule or a
    /// claim.
    pub kind: &'static str,
    /// Its type, if it is a value whose type is known: `a number`.
    pub holds: Option<&'static str>,
}

/// The uses and types of names that analysis has recorded so far.
#[derive(Clone, Debug, Default)]
pub struct Noted {
    uses: Vec<Use>,
    /// The types of the values, by the offset of their declaration.
    types: BTreeMap<usize, TypeId>,
}

impl Noted {
    /// Records that the name at `range` refers to the declaration at `declared`.
    pub fn note(&mut self, kind: &'static str, range: &Range<usize>, declared: &Range<usize>) {
        self.uses.push(Use {
            range: range.clone(),
            declared: declared.clone(),
            kind,
            holds: None,
        });
    }

    /// Records the type of the value that `name` declares.
    pub fn note_type(&mut self, name: &Named, holds: TypeId) {
        self.types.insert(name.range.start, holds);
    }

    /// Returns all uses in source order, with their final types.
    pub fn into_uses(self, text: &str, known: &Types) -> Vec<Use> {
        let mut uses = self.uses;
        uses.sort_by_key(|one| (one.range.start, one.declared.start));
        // Rules are checked twice, so their names are recorded twice.
        uses.dedup_by_key(|one| one.range.start);

        // These have no declaration, so the first use counts as one.
        let mut first: BTreeMap<(&str, &str), Range<usize>> = BTreeMap::new();
        for one in &mut uses {
            if matches!(one.kind, "label" | "word" | "message") {
                let name = (one.kind, &text[one.range.clone()]);
                let first = first.entry(name).or_insert_with(|| one.range.clone());
                one.declared = first.clone();
            }

            let holds = self.types.get(&one.declared.start);
            let holds = holds.and_then(|holds| known.get(*holds));
            one.holds = holds.map(types::name);
        }
        uses
    }
}
