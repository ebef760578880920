//! Turns the key `picture` into shapes, cards or the settings of a sequence diagram.

use crate::ParsedScene;
use crate::picture::sequence_diagram::SequenceDiagramSettings;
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
    scene: &ParsedScene,
    reader: &Reader,
) -> Option<PictureChoice> {
    let picture = raw.picture.as_ref()?;
    match picture.value.as_str() {
        "shapes" => Some(PictureChoice::Shapes),
        "cards" => Some(PictureChoice::Cards),
        "lines" => {
            check_keys_fit_lines(raw, scene, &picture.span, reader)?;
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

/// Returns the settings for a scene to which `show` has been applied.
pub(super) fn sequence_diagram_settings(scene: &ParsedScene) -> SequenceDiagramSettings {
    let mut hidden = BTreeSet::new();
    for (actor, registers) in &scene.registers {
        let role = scene.cast.role_name(*actor);
        for register in registers.iter().filter(|register| register.is_hidden) {
            hidden.insert(format!("{role}.{}", register.register));
        }
    }
    SequenceDiagramSettings { hidden }
}

/// A sequence diagram shows values at its events, so none stand beside its actors. They are hidden
/// last, because `show` chooses which ones the diagram has.
pub(super) fn hide_values_beside_lines(scene: &mut ParsedScene) {
    if scene.sequence_diagram.is_some() {
        for register in scene.registers.values_mut().flatten() {
            register.is_hidden = true;
        }
    }
    for variant in &mut scene.number_variants {
        hide_values_beside_lines(variant);
    }
}

/// Reports the first key that conflicts with a sequence diagram. Returns `None` after an error.
fn check_keys_fit_lines(
    raw: &RawScene,
    scene: &ParsedScene,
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
    if scene.cluster.is_some() || !scene.bubbles.is_empty() {
        let message = "a picture with timelines has no room for `says` and `cluster`";
        let help = "remove `says` and `cluster`, or remove `picture`";
        return reader.error(span, message, help).into_none();
    }

    if scene.channels.is_some() {
        let message = "a picture with timelines ignores `channels`";
        reader.warning(span, message, "remove either `channels` or `picture`");
    }
    Some(())
}
