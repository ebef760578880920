//! Compiles the protocols of a deck, with the names that its settings and its translation give.

use crate::site::inputs::Folder;
use deck::settings::RoleSettings;
use diagnostic::{Diagnostics, Source};
use markup::value_names::ValueNames;
use protocol::program::{Program, RoleName};
use scene::cast::RoleNames;
use scene::play::Protocols;
use std::sync::Arc;
use table::translation::Translation;
use words::Words;

/// Parses all files `protocols/*.protocol`. One with errors is entered as `None`.
pub(super) fn parse_protocols(
    content: &Folder,
    translation: Option<&Translation>,
    value_names: &ValueNames,
    diagnostics: &mut Diagnostics,
) -> Protocols {
    let mut protocols = Protocols::new();
    for (path, bytes) in &content.files {
        let name = path.strip_prefix("protocols/");
        let Some(name) = name.and_then(|name| name.strip_suffix(".protocol")) else {
            continue;
        };

        let source = Source::from_bytes(&format!("{}/{path}", content.name), bytes, diagnostics);
        let program = match translation {
            Some(translation) => parse_translated_protocol(&source, translation),
            None => protocol::compile(&source),
        };

        let program = program.map(|program| value_names.apply_to(program));
        let program = program.map_err(|errors| diagnostics.extend(errors));
        protocols.insert(name.to_string(), program.ok().map(Arc::new));
    }
    protocols
}

/// Adds the translations of the protocols' symbolic values to `words`.
pub(super) fn add_protocol_value_translations(words: &mut Words, protocols: &Protocols) {
    for program in protocols.values().flatten() {
        words.add_register_translations(program.words.iter().zip(&program.translated_words));
    }
}

/// Returns the display names of the roles that `deck.toml` or the translation renames.
pub(super) fn role_display_names(
    role_settings: &[RoleSettings],
    protocols: &Protocols,
    translation: Option<&Translation>,
) -> RoleNames {
    let mut display_names: RoleNames = role_settings
        .iter()
        .filter_map(|settings| Some((settings.role.value.clone(), settings.display_name.clone()?)))
        .collect();
    let Some(translation) = translation else {
        return display_names;
    };

    for program in protocols.values().flatten() {
        let protocol_span = program.source.span(0..0);
        for role in &program.roles {
            if display_names.contains_key(&role.name) {
                continue;
            }
            let many = translation.translate_at(&role.plural, &protocol_span);
            let one = translation.translate_at(&role.name, &protocol_span);
            if one != role.name {
                let names = Vec::new();
                display_names.insert(role.name.clone(), RoleName { one, many, names });
            }
        }
    }
    display_names
}

/// Parses a protocol with its texts translated.
fn parse_translated_protocol(
    source: &Arc<Source>,
    translation: &Translation,
) -> Result<Program, Diagnostics> {
    let span = source.span(0..0);
    let source = protocol::map_string_literals(source, |text| {
        protocol::sanitize_literal(&translation.translate_at(text, &span))
    });
    let mut program = protocol::compile(&source)?;

    let words = program.words.iter().map(|word| word.replace('_', " "));
    program.translated_words = words
        .map(|word| translation.translate_at(&word, &span))
        .collect();
    Ok(program)
}
