//! Reports the keys that do not fit the kind of their scene: a still picture, a scene with a
//! protocol, or a figure of rules.

use crate::algorithm::Algorithm;
use crate::parse::setup::SceneEnvironment;
use crate::schema::{ProtocolUse, RawScene, SceneKey};
use diagnostic::reader::Reader;
use table::toml_reader::Spanned;

/// Reports the first key that is only for still pictures, in a scene that has a protocol.
pub(super) fn check_keys_that_forbid_protocol(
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
pub(super) fn check_keys_that_need_protocol(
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
        return;
    }
    for key in keys_with(ProtocolUse::Expected, filled_keys) {
        let message = format!("this scene has no protocol, so `{}` is ignored", key.value);
        reader.warning(&key.span, message, help.as_str());
    }
}

/// Reports the keys that a scene with `rules` cannot have.
pub(super) fn check_keys_of_figure(filled_keys: &[Spanned<String>], reader: &Reader) {
    for key in filled_keys {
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

fn keys_with(
    protocol: ProtocolUse,
    filled_keys: &[Spanned<String>],
) -> impl Iterator<Item = &Spanned<String>> {
    filled_keys.iter().filter(move |filled| {
        SceneKey::from_name(&filled.value).is_some_and(|key| key.spec().protocol == protocol)
    })
}
