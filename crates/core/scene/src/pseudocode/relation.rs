//! The relations that a condition can find between two values, and their signs.

use protocol::ast::Operator;
use std::cmp::Ordering;

/// How one value relates to another.
#[derive(Clone, Copy)]
pub enum ValueRelation {
    Equal,
    Unequal,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    In,
    NotIn,
}

impl ValueRelation {
    /// Returns the relation that an operator tests, if it is a comparison.
    pub(crate) fn tested_by(operator: Operator) -> Option<ValueRelation> {
        match operator {
            Operator::Equal => Some(Self::Equal),
            Operator::Unequal => Some(Self::Unequal),
            Operator::Less => Some(Self::Less),
            Operator::LessOrEqual => Some(Self::LessOrEqual),
            Operator::Greater => Some(Self::Greater),
            Operator::GreaterOrEqual => Some(Self::GreaterOrEqual),
            Operator::In => Some(Self::In),
            _ => None,
        }
    }

    /// Returns the relation that is true, given whether this one holds.
    pub(crate) fn negated_unless(self, holds: bool) -> ValueRelation {
        if holds {
            return self;
        }
        match self {
            Self::Equal => Self::Unequal,
            Self::Unequal => Self::Equal,
            Self::Less => Self::GreaterOrEqual,
            Self::LessOrEqual => Self::Greater,
            Self::Greater => Self::LessOrEqual,
            Self::GreaterOrEqual => Self::Less,
            Self::In => Self::NotIn,
            Self::NotIn => Self::In,
        }
    }

    /// Returns what is printed between the two values.
    pub(crate) fn sign(self) -> &'static str {
        match self {
            Self::Equal => "=",
            Self::Unequal => "≠",
            Self::Less => "<",
            Self::LessOrEqual => "≤",
            Self::Greater => ">",
            Self::GreaterOrEqual => "≥",
            Self::In => "in",
            Self::NotIn => "not in",
        }
    }
}

impl From<Ordering> for ValueRelation {
    fn from(ordering: Ordering) -> ValueRelation {
        match ordering {
            Ordering::Less => Self::Less,
            Ordering::Equal => Self::Equal,
            Ordering::Greater => Self::Greater,
        }
    }
}
