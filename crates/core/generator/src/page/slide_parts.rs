//! What is worked out once for each slide, and then used by all its pages. `slide/` makes these
//! parts, and the renderer keeps them.

use bake::obstacle::Obstacle;
use bake::shots::BakedSlide;
use std::fmt;

/// Why a scene is not baked. It prints as the end of the sentence "… because …".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SimulationReason {
    /// The deck's `player.js` replaces the replayer, too.
    OwnPlayer,
    /// The scene itself is the reason.
    Scene(Obstacle),
}

impl fmt::Display for SimulationReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SimulationReason::OwnPlayer => {
                write!(f, "the deck has its own `player.js`")
            }
            SimulationReason::Scene(obstacle) => obstacle.fmt(f),
        }
    }
}

/// A baked slide, or why it has to simulate its runs.
pub(crate) type Baking = Result<BakedSlide, SimulationReason>;

/// The sizes of a slide's texts, and the room that they get.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TextBox {
    pub sentence_size: i32,
    /// The size of a caption that stays.
    pub caption_size: i32,
    /// The band in each of the windows that `band.rs` lists.
    pub bands: [Band; 4],
    /// The height of a caption that stays, in each of them.
    pub caption_heights: [i32; 4],
    /// The font size and the number of lines of the headline on a phone.
    pub phone_headline_size: i32,
    pub n_phone_headline_lines: usize,
    /// The width that the section and the logo take from the line of the headline.
    pub aside_width: i32,
    /// How much lower than usual the picture is laid out in a wide window.
    pub extra_height: i32,
    /// Whether the caption stands below the panel.
    pub caption_stays: bool,
    /// Whether there is room for it there, or for that of a neighbour.
    pub has_caption_room: bool,
}

/// The contents of the band at one moment. Buttons do not shrink with the text, so they are counted
/// separately.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Band {
    /// The height of the text, in percent of the font size.
    pub text_percent: i32,
    pub n_rows: i32,
}
