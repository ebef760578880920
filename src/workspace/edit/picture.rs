//! Lists what an author can decide about a picture beside it: who takes part, how they look, and
//! what readers may do to them. A decision is another value of a key, written where it belongs.

use crate::draw::look;
use crate::scene::Scene;
use crate::simulation::fault::FAULTS;
use crate::site::Inputs;
use crate::table::strings::{KeyValue, strings};
use crate::workspace::edit::model_check::proven;
use crate::workspace::edit::story::{content, nothing, on_page};
use crate::workspace::edit::text::{Changed, Refusal, checked, with_keys};
use crate::workspace::slice::{SCENES, text};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Another value of something that a picture depends on.
#[derive(Debug, Deserialize)]
pub struct Decision {
    /// The page.
    pub page: String,
    /// The role that it is about; empty if it is about the whole scene.
    pub role: String,
    /// The keys that lead to it in the table of the role or of the scene.
    pub keys: Vec<String>,
    /// Its value from now on.
    pub value: KeyValue,
}

/// What can be decided about the picture of a page, and how it is now.
pub fn listed(deck: &Inputs, page: &str) -> Value {
    let content = content(deck);
    let Some((scene, play)) = on_page(&content, page) else {
        return Value::Null;
    };

    let settings = text(deck, "deck.toml").map_or(Vec::new(), |source| strings(&source));
    let roles = scene.cast.roles.iter().map(|(name, number)| {
        let called = scene.cast.called.get(name).map_or(name, |it| &it.one);
        let written = |key: &str| {
            let keys = ["role", name, key];
            settings
                .iter()
                .find(|it| it.keys == keys)
                .map(|it| &it.text.value)
        };

        let (colour, shape) = (written("colour"), written("shape"));
        json!({
            "name": name, "called": called, "number": number, "colour": colour, "shape": shape,
        })
    });

    let faults = FAULTS
        .iter()
        .map(|row| json!({ "name": row.name, "is_on": play.faults.has(row.fault) }));

    let switchable: Vec<&String> = play.switchable().collect();
    let lines = play
        .whole
        .labels
        .iter()
        .map(|label| json!({ "name": label, "is_on": switchable.contains(&label) }));

    json!({
        "roles": roles.collect::<Vec<_>>(),
        "faults": faults.collect::<Vec<_>>(),
        "switches": lines.collect::<Vec<_>>(),
        "colours": look::COLOURS,
        "shapes": look::SHAPES.map(|(name, _)| name),
    })
}

/// Writes a decision.
///
/// # Errors
///
/// If the deck could no longer be built.
pub fn decide(deck: &Inputs, decision: &Decision) -> Result<Changed, Refusal> {
    let content = content(deck);
    let scene: &Scene = on_page(&content, &decision.page)
        .map(|(scene, _)| scene)
        .ok_or_else(nothing)?;
    let (file, table) = match decision.role.as_str() {
        "" => (SCENES, ["scene", &scene.name]),
        role => ("deck.toml", ["role", role]),
    };
    let keys = decision.keys.iter().map(String::as_str);
    let keys: Vec<&str> = table.into_iter().chain(keys).collect();
    let text = with_keys(deck, file, &[(&keys, decision.value.clone())])?;
    let files = BTreeMap::from([(file.to_string(), text)]);
    let place = format!("{file}, {}", keys.join("."));
    let changed = checked(deck, &decision.page, files, place)?;
    if decision.role.is_empty() {
        proven(deck, &scene.name, changed)
    } else {
        Ok(changed)
    }
}
