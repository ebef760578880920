//! The choices about a picture that hold at every moment of its scene.

use crate::appearance::callout::Callouts;
use crate::appearance::flight::Arrow;
use crate::cast::RoleIndex;
use diagnostic::Span;
use protocol::program::{MessageId, RegisterId, RoleId};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// What a picture outlines, hides and makes room for. Roles are given by their indices in the cast.
#[derive(Clone, Debug, Default)]
pub struct PictureOptions {
    /// The registers whose sets of actors are drawn as outlines, in the order of the key.
    pub outlines: Vec<(RoleId, RegisterId)>,
    /// The roles whose actors these sets hold.
    pub outlined_roles: BTreeSet<RoleIndex>,
    /// The roles that are not drawn. Their messages enter from the edge.
    pub hidden_roles: BTreeSet<RoleIndex>,
    /// The entries of `hide` whose roles readers must click. Only a cover clicks them itself.
    pub hidden_clicks: Vec<Span>,
    /// The messages that are drawn in red.
    pub refusals: BTreeSet<MessageId>,
    /// The words that point at actors or values.
    pub callouts: Callouts,
    /// The messages that the author has chosen for the end of a sentence, by its index.
    pub arrows: Arc<BTreeMap<usize, Vec<Arrow>>>,
    /// The number of the sentence at whose end the slide opens, from 1.
    pub preview: Option<usize>,
    /// The number of the sentence at whose end the slide asks its question, from 1.
    pub ask: Option<usize>,
    /// The roles for which the deck has chosen a shape.
    pub shaped_roles: BTreeSet<RoleIndex>,
    /// Whether it belongs to a story without a protocol.
    pub is_scripted: bool,
    /// Whether it is the picture of an exercise, in which every message counts.
    pub is_exercise: bool,
    /// The number of rows that answers, buttons and other controls take from the picture.
    pub n_control_rows: i32,
    /// Whether readers answer an exercise by ticking actors in the picture.
    pub has_checkboxes: bool,
}
