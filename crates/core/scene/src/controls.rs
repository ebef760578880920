//! The parts of a scene that only affect its page: buttons, the table of values, and the like.
//! No search depends on them.
//!
//! The methods of [`Controls`] destructure it without `..`, so that a new field does not compile
//! until each of them has dealt with it.

use crate::schema::SceneKey;
use protocol::value::ActorId;
use simulation::timeline::ClickAction;
use table::toml_reader::Spanned;

/// The controls and texts around a picture that plays.
#[derive(Clone, Debug)]
pub struct Controls {
    /// The register that a reader may reveal: its actor, and its index in the actor's role.
    pub reveal: Option<(ActorId, usize)>,
    /// The buttons below the picture.
    pub buttons: Vec<Button>,
    /// The registers in the table beside the picture, as indices of the role and of its register.
    pub values: Vec<(usize, usize)>,
    /// Whether the slide opens with that table. It does not if it only has what `show` hides.
    pub opens_values: bool,
    /// Whether the slide opens with the rule view.
    pub opens_rule: bool,
    /// The sentence that the page shows if the dare is impossible.
    pub never: Option<Spanned<String>>,
    /// Whether readers can only make the clicks of the story.
    pub is_guided: bool,
    /// The actors that a guided story clicks, in order, if the deck has turned that story off.
    pub guide: Vec<ActorId>,
    /// Whether a reader's run goes on although it repeats itself.
    pub is_endless: bool,
    /// The judges that also speak during a run, by their positions among those with a sentence.
    pub meanwhile: Vec<usize>,
    /// The words on the forward button that lead from a reader's own run to the story.
    pub teaser: Option<Spanned<String>>,
}

/// A button that does several things at once, which readers could also do one by one.
#[derive(Clone, Debug)]
pub struct Button {
    /// The text on it, in Markdown.
    pub text: Spanned<String>,
    /// Its clicks, which all happen at the same moment.
    pub acts: Vec<ClickAction>,
    /// Those that depend on the state at that moment, so that the player has to aim them.
    pub aimed: Vec<AimedClick>,
}

/// A click of a button that gets its target when the button is pressed.
#[derive(Clone, Debug, serde::Serialize, ts_rs::TS)]
pub struct AimedClick {
    /// How many of the button's other clicks come before it.
    pub place: usize,
    /// What it does, and to what.
    #[serde(flatten)]
    pub aim: Aim,
}

/// How the player finds the target of a click.
#[derive(Clone, Debug, serde::Serialize, ts_rs::TS)]
#[serde(untagged)]
pub enum Aim {
    /// A fault for the actors that hold a word in one of their registers, as in `kill leader`.
    Holders {
        /// The name of the fault.
        fault: &'static str,
        /// The word.
        word: String,
    },
    /// A fault for the oldest such message in flight, or its delivery.
    Message {
        /// The name of the fault, or `deliver`.
        fault: &'static str,
        /// The actors that may have sent it.
        from: Vec<u8>,
        /// The actors that may receive it.
        to: Vec<u8>,
        /// The index of its name, if that matters.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional)]
        name: Option<u8>,
        /// Its leading arguments as written, if they matter.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional)]
        values: Option<String>,
    },
    /// An action whose parameter comes from a set or list that can change.
    Action {
        /// The actor.
        actor: u8,
        /// The index of the action among the rules of the actor's role.
        rule: usize,
        /// The parameter as written.
        parameter: String,
    },
}

impl Controls {
    /// Returns the texts by key. The editor offers them, and `page.html` gets each key's list of
    /// HTML as `slide.play.KEY`.
    pub fn texts_by_key(&self) -> Vec<(SceneKey, Vec<&Spanned<String>>)> {
        let Controls {
            reveal: _,
            buttons,
            values: _,
            opens_values: _,
            opens_rule: _,
            is_guided: _,
            guide: _,
            is_endless: _,
            meanwhile: _,
            never,
            teaser,
        } = self;
        let buttons = buttons.iter().map(|button| &button.text);
        vec![
            (SceneKey::Buttons, buttons.collect()),
            (SceneKey::Never, never.iter().collect()),
            (SceneKey::Teaser, teaser.iter().collect()),
        ]
    }

    /// Whether the page needs `parts.css` for these controls.
    pub fn has_buttons_or_values(&self) -> bool {
        // `never` only appears with a dare, which needs it anyway.
        let Controls {
            reveal: _,
            buttons,
            values,
            opens_values: _,
            opens_rule: _,
            is_guided: _,
            guide: _,
            is_endless: _,
            meanwhile: _,
            never: _,
            teaser: _,
        } = self;
        !buttons.is_empty() || !values.is_empty()
    }
}
