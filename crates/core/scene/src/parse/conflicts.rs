//! Reports the keys that do not fit the kind of their scene: a still picture, a scene with a
//! protocol, or a figure of rules.

use crate::algorithm::Algorithm;
use crate::appearance::Appearance;
use crate::parse::WrittenKeys;
use crate::parse::exercise::report_conflicting_keys;
use crate::parse::setup::SceneEnvironment;
use crate::play::Play;
use crate::schema::{ProtocolUse, RawScene, SceneKey};
use crate::{View, homework};
use diagnostic::reader::Reader;
use table::toml_reader::Spanned;

/// Reports the keys that a picture of actors cannot have.
pub(super) fn check_keys_of_picture(
    raw: &RawScene,
    written: &WrittenKeys,
    deck: SceneEnvironment<'_>,
    reader: &Reader,
) {
    check_common_keys(raw, written, deck, reader);
    if let Some(first) = raw.bookkeeping.first() {
        let message = "this scene has no `rules`, so there is no figure to leave this out of";
        let help = "add `rules = true`, or remove `bookkeeping`";
        reader.error(&first.span, message, help);
    }
}

/// Reports the keys that a scene with `rules` cannot have.
pub(super) fn check_keys_of_figure(
    raw: &RawScene,
    written: &WrittenKeys,
    deck: SceneEnvironment<'_>,
    reader: &Reader,
) {
    check_common_keys(raw, written, deck, reader);
    for key in &written.filled {
        // Unknown keys have been reported already.
        if SceneKey::from_name(&key.value).is_none_or(|known| Algorithm::KEYS.contains(&known)) {
            continue;
        }
        let message = format!(
            "a scene with `rules` is a figure, so it cannot have `{}`",
            key.value
        );
        let help = "put `protocol` and `rules` in a scene of their own; to show the rule that has \
                    just run beside a picture, write `code = true`";
        reader.error(&key.span, message, help);
    }
}

/// Reports a `cluster` of single actors in a picture that cannot outline them.
pub(super) fn check_cluster_of_actors(raw: &RawScene, view: View, reader: &Reader) {
    if let Some(cluster) = &raw.cluster
        && let Some(actor) = cluster.actors.first()
        && (raw.protocol.is_some() || view == View::Cards)
    {
        let message = "only a static picture of shapes can have a `cluster` of actors";
        let help = "use `roles`, or `outline` in a scene with a protocol";
        reader.error(&actor.span, message, help);
    }
}

/// Reports a scene that already has registers before it gets those of its play.
pub(super) fn check_registers_beside_protocol(written: &Appearance, play: &Play, reader: &Reader) {
    if !written.registers.is_empty() {
        let message = "a scene cannot have both `protocol` and `registers`";
        let help = "remove `registers`; the quoted labels in the protocol determine what is shown";
        reader.error(play.span(), message, help);
    }
}

/// Reports the keys that conflict with a protocol or its absence, an exercise, or homework.
fn check_common_keys(
    raw: &RawScene,
    written: &WrittenKeys,
    deck: SceneEnvironment<'_>,
    reader: &Reader,
) {
    if written.has_protocol {
        check_keys_that_forbid_protocol(raw, &written.filled, reader);
    }
    if raw.protocol.is_none() {
        check_keys_that_need_protocol(&written.filled, deck, reader);
    } else if raw.exercise.is_some() {
        report_conflicting_keys(&written.filled, reader);
    }
    homework::check_keys(raw, &written.filled, reader);
}

/// Reports the first key that is only for still pictures, in a scene that has a protocol.
fn check_keys_that_forbid_protocol(
    raw: &RawScene,
    filled_keys: &[Spanned<String>],
    reader: &Reader,
) {
    for key in SceneKey::ALL {
        if key.spec().protocol != ProtocolUse::Forbidden {
            continue;
        }

        // The error points at the first string of the value, if there is one to point at.
        let text = match key {
            SceneKey::After => raw.after.as_ref(),
            SceneKey::Names => raw.names.first().map(|(_, name)| name),
            SceneKey::Messages => raw.messages.first(),
            _ => filled_keys.iter().find(|filled| filled.value == key.name()),
        };
        if let Some(text) = text {
            let message = "this key is only for static pictures, but this scene has a protocol";
            reader.error(&text.span, message, "remove either this key or `protocol`");
            return;
        }
    }
}

/// Reports the keys that need a protocol, in a scene that has none.
fn check_keys_that_need_protocol(
    filled_keys: &[Spanned<String>],
    deck: SceneEnvironment<'_>,
    reader: &Reader,
) {
    let help = match deck.protocols.keys().next() {
        Some(name) => format!("add one, such as `protocol = \"{name}\"`, or remove this key"),
        None => "remove this key, or write protocols/NAME.protocol and add `protocol = \"NAME\"`; \
                 a `story` also plays without one"
            .to_string(),
    };

    // All of them have the same remedy, so one error is enough.
    if let Some(key) = keys_with(ProtocolUse::Required, filled_keys).next() {
        let message = "this key needs a protocol, but this scene has none";
        reader.error(&key.span, message, help);
    }
}

fn keys_with(
    protocol: ProtocolUse,
    filled_keys: &[Spanned<String>],
) -> impl Iterator<Item = &Spanned<String>> {
    filled_keys.iter().filter(move |filled| {
        SceneKey::from_name(&filled.value).is_some_and(|key| key.spec().protocol == protocol)
    })
}
