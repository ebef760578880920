//! Turns a story without a protocol into a scene with one, so that the solver, the player and the
//! exports need to know nothing else.
//!
//! `steps` parses what each sentence does. `program` writes a protocol with one action for each
//! step, and `clicks` the clicks and deliveries that play these in order. Authors never see either.

mod arrows;
mod clicks;
mod program;
mod steps;

use crate::ParsedScene;
use crate::appearance::architecture::Architecture;
use crate::cast::RoleNames;
use crate::parse::setup::SceneEnvironment;
use crate::play::{Protocols, SCRIPTED_PROTOCOL};
use crate::schema::{ProtocolUse, RawScene, SceneKey};
use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Diagnostics, Span};
use protocol::analysis::names::default_plural;
use protocol::program::RoleName;
use simulation::timeline::LONG_RUN_MESSAGE;
use std::sync::Arc;
use table::toml_reader::Spanned;

/// The keys that otherwise need a protocol, but also work with only a story.
const PLAYING_KEYS: [SceneKey; 3] = [SceneKey::Story, SceneKey::Hide, SceneKey::Numbered];

/// A scene as if it had been written with a protocol.
pub(crate) struct Script {
    pub raw: RawScene,
    /// Its one protocol.
    pub protocols: Protocols,
    /// The deck's names of roles, with those that the scene gives.
    pub role_names: RoleNames,
    /// Who sends to whom in it.
    pub architecture: Architecture,
}

/// Reports the keys that a story without a protocol cannot have.
pub(crate) fn check_keys(raw: &RawScene, filled_keys: &[Spanned<String>], reader: &Reader) {
    for filled in filled_keys {
        let Some(key) = SceneKey::from_name(&filled.value) else {
            continue;
        };
        let help = match key.spec().protocol {
            ProtocolUse::Optional => continue,
            _ if PLAYING_KEYS.contains(&key) || key == SceneKey::Names => continue,
            ProtocolUse::Forbidden => "remove it; this key is for pictures that stand still",
            ProtocolUse::Required => "remove it, or give the scene a `protocol`",
        };
        let message = format!("a story without a protocol cannot have `{}`", filled.value);
        reader.error(&filled.span, message, help);
    }

    for beat in &raw.story {
        if let Some(first) = beat.until.iter().chain(&beat.changes).next() {
            let message = "without a protocol, a sentence has no `until` or `changes`";
            let help = "list in `do` all that happens, or give the scene a `protocol`";
            reader.error(&first.span, message, help);
        }
    }
}

impl Script {
    /// Writes the protocol for a story that begins with the picture `opening`. Returns `None` after
    /// errors.
    pub fn write(
        raw: &RawScene,
        opening: &ParsedScene,
        deck: SceneEnvironment<'_>,
        reader: &Reader,
    ) -> Option<Script> {
        let translate = |text: &str| translate_text(text, &opening.span, deck);
        let steps = steps::parse_steps(&raw.story, &opening.cast, reader)?;
        let program = program::write_program(&steps, opening, &translate, reader)?;
        let clicks = clicks::list_clicks(&steps, raw.story.len(), opening, reader)?;

        let mut raw = raw.clone();
        for (beat, clicks) in raw.story.iter_mut().zip(clicks) {
            beat.does = clicks;
        }
        arrows::name_messages(&mut raw.story, &steps, reader);

        let setting = |value: &str| Spanned {
            value: value.to_string(),
            span: opening.span.clone(),
        };
        raw.protocol = Some(setting(SCRIPTED_PROTOCOL));
        raw.drive = Some(setting("auto"));
        raw.guided = true;
        raw.registers = None;
        raw.names.clear();

        let messages = steps.iter().flat_map(|step| match &step.action {
            steps::Action::Send(route, _) => route.pairs(),
            _ => Vec::new(),
        });
        Some(Script {
            architecture: Architecture::of_messages(messages),
            raw,
            protocols: [(SCRIPTED_PROTOCOL.to_string(), Some(Arc::new(program)))].into(),
            role_names: name_roles(opening, &translate),
        })
    }
}

/// Rewords the solver's errors about the steps of a story, because they name generated actions.
pub(crate) fn in_authors_words(diagnostics: Diagnostics, written: &RawScene) -> Diagnostics {
    diagnostics
        .into_iter()
        .map(|diagnostic| reword_if_about_step(diagnostic, written))
        .collect()
}

fn reword_if_about_step(diagnostic: Diagnostic, written: &RawScene) -> Diagnostic {
    if diagnostic.message.starts_with(LONG_RUN_MESSAGE) {
        return diagnostic.help("split the story across two slides, or use a smaller cast");
    }

    let mut steps = written.story.iter().flat_map(|beat| &beat.does);
    let Some(step) = steps.find(|step| step.span.range == diagnostic.place.range) else {
        return diagnostic;
    };
    let message = format!("`{}` has no effect at this point of the story", step.value);
    Diagnostic::error(diagnostic.place, message).help("remove it, or check the faults before it")
}

/// Returns a text in the deck's language, and with its names for values.
fn translate_text(text: &str, span: &Span, deck: SceneEnvironment<'_>) -> String {
    match deck.translation {
        Some(translation) => deck
            .value_names
            .replace_in(&translation.translate_at(text, span)),
        None => deck.value_names.replace_in(text),
    }
}

/// Names each role as the scene or the deck does. With a name, its only actor needs no number.
fn name_roles(scene: &ParsedScene, translate: &dyn Fn(&str) -> String) -> RoleNames {
    let cast = &scene.cast;
    let mut role_names = cast.display_names().clone();
    for (role, n_actors) in cast.role_sizes() {
        let actors = cast.find_actors(role);
        let own_name = |actor| Some(translate(scene.still()?.names.get(actor)?));
        let called = role_names.entry(role.clone()).or_insert_with(|| RoleName {
            one: translate(role),
            many: if *n_actors > 1 {
                translate(&default_plural(role))
            } else {
                default_plural(role)
            },
            names: Vec::new(),
        });

        if let [only] = &actors[..] {
            called.one = own_name(only).unwrap_or_else(|| called.one.clone());
        } else if actors.iter().any(|actor| own_name(actor).is_some()) {
            let names = actors
                .iter()
                .map(|actor| own_name(actor).unwrap_or_else(|| cast.display_name(*actor)));
            called.names = names.collect();
        }
    }
    role_names
}
