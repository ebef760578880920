//! What the keys of a scene that plays can refer to.

use crate::appearance::Appearance;
use crate::cast::Cast;
use crate::depiction::Depiction;
use crate::play::Play;

/// A play and the picture that shows it, against which further keys are resolved.
#[derive(Clone, Copy)]
pub(super) struct PlayingPicture<'a> {
    /// The name of the scene.
    pub name: &'a str,
    pub cast: &'a Cast,
    pub play: &'a Play,
    pub appearance: &'a Appearance,
    pub depiction: &'a Depiction,
}
