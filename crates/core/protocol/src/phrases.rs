//! The parts of the sentences for rules that have none.

/// Their templates, in the language of the deck.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the defaults say it")]
pub struct Phrases {
    pub gets: String,
    pub runs: String,
    pub changes: String,
    pub sets: String,
    pub clears: String,
    pub sends: String,
}

impl Default for Phrases {
    fn default() -> Phrases {
        Phrases {
            gets: "gets “{message}” from {from}".into(),
            runs: "runs “{action}”".into(),
            changes: "changes {name} from {before} to {after}".into(),
            sets: "sets {name} to {after}".into(),
            clears: "clears {name}".into(),
            sends: "sends “{message}” to {to}".into(),
        }
    }
}
