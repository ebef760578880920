//! Records what each name in a protocol refers to, so that an editor can explain, find and rename
//! it.

use crate::analysis::types::{self, TypeId, TypeTable};
use crate::ast::Ident;
use std::collections::BTreeMap;
use std::ops::Range;

/// An occurrence of a name in the source of a protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NameUse {
    /// Its range.
    pub range: Range<usize>,
    /// The range of its declaration or, if it has none, of its first use.
    pub declared: Range<usize>,
    /// The kind of thing: `role`, `register`, `message`, …; `name` for a value in a rule or a
    /// claim.
    pub kind: &'static str,
    /// Its type, if it is a value whose type is known: `a number`.
    pub type_name: Option<&'static str>,
}

/// The uses and types of names that analysis has recorded so far.
#[derive(Clone, Debug, Default)]
pub struct SymbolIndex {
    uses: Vec<NameUse>,
    /// The types of the values, by the offset of their declaration.
    types: BTreeMap<usize, TypeId>,
}

impl SymbolIndex {
    /// Records that the name at `range` refers to the declaration at `declared`.
    pub fn record_name_use(
        &mut self,
        kind: &'static str,
        range: &Range<usize>,
        declared: &Range<usize>,
    ) {
        self.uses.push(NameUse {
            range: range.clone(),
            declared: declared.clone(),
            kind,
            type_name: None,
        });
    }

    /// Records the type of the value that `name` declares.
    pub fn record_type(&mut self, name: &Ident, type_id: TypeId) {
        self.types.insert(name.range.start, type_id);
    }

    /// Returns all uses in source order, with their final types.
    pub fn into_uses(self, source_text: &str, type_table: &TypeTable) -> Vec<NameUse> {
        let mut uses = self.uses;
        uses.sort_by_key(|name_use| (name_use.range.start, name_use.declared.start));
        // Rules are checked twice, so their names are recorded twice.
        uses.dedup_by_key(|name_use| name_use.range.start);

        // These have no declaration, so the first use counts as one.
        let mut first: BTreeMap<(&str, &str), Range<usize>> = BTreeMap::new();
        for name_use in &mut uses {
            if matches!(name_use.kind, "label" | "word" | "message") {
                let name = (name_use.kind, &source_text[name_use.range.clone()]);
                let first = first.entry(name).or_insert_with(|| name_use.range.clone());
                name_use.declared = first.clone();
            }

            let type_id = self.types.get(&name_use.declared.start);
            let type_id = type_id.and_then(|type_id| type_table.resolve(*type_id));
            name_use.type_name = type_id.map(types::describe_type);
        }
        uses
    }
}
