//! Turns the key `picture` into shapes, cards or the settings of a sequence diagram.

use crate::appearance::Appearance;
use crate::cast::Cast;
use crate::depiction::SequenceDiagramSettings;
use crate::schema::RawScene;
use diagnostic::help::Help;
use diagnostic::reader::Reader;
use diagnostic::{Span, suggest};
use std::collections::BTreeSet;

/// A value of the key `picture`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PictureChoice {
    Shapes,
    Cards,
    /// A sequence diagram.
    Lines,
}

/// Returns the picture that a scene asks for, if it can have it. Errors go to `reader`.
pub(super) fn resolve_picture_key(
    raw: &RawScene,
    appearance: &Appearance,
    reader: &Reader,
) -> Option<PictureChoice> {
    let picture = raw.picture.as_ref()?;
    match picture.value.as_str() {
        "shapes" => Some(PictureChoice::Shapes),
        "cards" => Some(PictureChoice::Cards),
        "lines" => {
            check_keys_fit_lines(raw, appearance, &picture.span, reader)?;
            Some(PictureChoice::Lines)
        }
        _ => {
            let help = "write \"lines\" for one timeline per actor, \"cards\" for a card with each \
                        actor's values, or \"shapes\" for just the actors; or remove this key";
            let help = Help {
                text: help.to_string(),
                ..suggest::unknown_name_help(&picture.value, ["lines", "cards", "shapes"])
            };
            let message = format!("`{}` is not a valid value for `picture`", picture.value);
            reader.error(&picture.span, message, help).into_none()
        }
    }
}

/// Returns the settings for timelines with the registers that `show` has left visible.
pub(super) fn sequence_diagram_settings(
    cast: &Cast,
    appearance: &Appearance,
) -> SequenceDiagramSettings {
    let mut hidden = BTreeSet::new();
    for (actor, registers) in &appearance.registers {
        let role = cast.role_name(*actor);
        for register in registers.iter().filter(|register| register.is_hidden) {
            hidden.insert(format!("{role}.{}", register.register));
        }
    }
    SequenceDiagramSettings { hidden }
}

/// Reports the first key that conflicts with a sequence diagram. Returns `None` after an error.
fn check_keys_fit_lines(
    raw: &RawScene,
    appearance: &Appearance,
    span: &Span,
    reader: &Reader,
) -> Option<()> {
    if raw.protocol.is_none() {
        let message = "this scene has no protocol, so its timelines would be empty";
        let help = "give it a `story` or a `protocol`";
        return reader.error(span, message, help).into_none();
    }
    if let Some(drive) = &raw.drive
        && drive.value == "network"
    {
        let message = "readers cannot deliver messages in a picture with timelines";
        let help = "remove `picture`, or use another `drive`";
        return reader.error(span, message, help).into_none();
    }
    if appearance.cluster.is_some() || !appearance.bubbles.is_empty() {
        let message = "a picture with timelines has no room for `says` and `cluster`";
        let help = "remove `says` and `cluster`, or remove `picture`";
        return reader.error(span, message, help).into_none();
    }

    if appearance.channels.is_some() {
        let message = "a picture with timelines ignores `channels`";
        reader.warning(span, message, "remove either `channels` or `picture`");
    }
    Some(())
}
