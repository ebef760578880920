//! What a scene asks of the model checker, beyond checking the claims of its protocol.

use crate::play::homework::Homework;
use diagnostic::Span;
use protocol::program::ClaimId;
use serde::Serialize;

/// The settings of a scene's searches.
///
/// With `find = "agreement"`, the search has to produce a run that breaks this claim, and the slide
/// shows it. With `dare = "agreement"`, readers look for such a run themselves. Only a dare can be
/// homework, and homework has at least one version.
#[derive(Clone, Debug)]
pub struct SearchSettings {
    query: Option<RunQuery>,
    budget: SearchBudget,
    endings_heading: Option<String>,
    homework: Option<Homework>,
}

/// The bounds of the searches of a scene.
///
/// Its JSON is hashed into the keys of `.checks`, so the names and the order of the fields are a
/// stored format: changing them would invalidate every cached result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct SearchBudget {
    /// The maximum number of states in an exhaustive search.
    #[serde(rename = "states")]
    pub states: u32,
    /// The number of random walks, if there are more states than that.
    #[serde(rename = "orders")]
    pub orders: u32,
}

impl Default for SearchBudget {
    fn default() -> SearchBudget {
        SearchBudget {
            states: 130_000,
            orders: 20_000,
        }
    }
}

/// A run that the build has to find.
#[derive(Clone, Debug)]
pub struct RunQuery {
    /// The goal that it reaches, or the claim that it breaks.
    pub claim: ClaimId,
    /// The name of that claim.
    pub name: String,
    /// The span of the name in the scene.
    pub span: Span,
    /// Whether readers are dared to find it themselves. Then it need not exist.
    pub is_dare: bool,
}

impl SearchSettings {
    /// Creates the settings of a scene that is not homework.
    pub(crate) fn new(
        query: Option<RunQuery>,
        budget: SearchBudget,
        endings_heading: Option<String>,
    ) -> Self {
        SearchSettings {
            query,
            budget,
            endings_heading,
            homework: None,
        }
    }

    /// The run that the key `find` or `dare` asks for.
    pub fn query(&self) -> Option<&RunQuery> {
        self.query.as_ref()
    }

    /// Whether readers are to find the requested run themselves.
    pub fn is_dare(&self) -> bool {
        self.query().is_some_and(|query| query.is_dare)
    }

    /// How many states and random walks a search may take.
    pub fn budget(&self) -> SearchBudget {
        self.budget
    }

    /// Whether the slide lists the ways in which runs end. The search then finds a run for each.
    pub fn lists_endings(&self) -> bool {
        self.endings_heading.is_some()
    }

    /// The word before the list of endings.
    pub fn endings_heading(&self) -> Option<&str> {
        self.endings_heading.as_deref()
    }

    pub(super) fn homework(&self) -> Option<&Homework> {
        self.homework.as_ref()
    }

    pub(super) fn assign_homework(&mut self, homework: Homework) {
        assert!(self.is_dare(), "only a dare can be homework");
        assert!(!homework.versions.is_empty(), "homework needs a version");
        self.homework = Some(homework);
    }
}
