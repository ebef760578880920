//! Lists and changes the settings of a picture: its cast, their looks, and what readers may do.

use crate::draw::look;
use crate::scene::schema::SceneKey;
use crate::simulation::fault::FAULTS;
use crate::site::Inputs;
use crate::table::toml_patch::{KeyValue, find_toml_strings};
use crate::workspace::deck_files::SETTINGS_FILE;
use crate::workspace::edit::{Edit, EditOutcome};
use crate::workspace::error::EditError;
use crate::workspace::parsed::ParsedDeck;
use crate::workspace::slice::{SCENES_FILE, decode_text_file};
use crate::workspace::transaction::Transaction;
use serde::{Deserialize, Serialize};

/// A request to set or remove a key of the scene on a page, or of a role in `deck.toml`.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SetKeyRequest {
    /// The path of the page.
    pub page: String,
    /// The key to set.
    pub key: PictureKey,
    /// The new value; `null` removes the key.
    #[cfg_attr(test, ts(type = "boolean | number | string | string[] | null"))]
    pub value: KeyValue,
}

/// A key that the settings of a picture can change.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum PictureKey {
    /// The faults that readers may cause.
    Faults,
    /// The lines that readers may strike out.
    Switches,
    /// The number of actors of this role.
    Cast(String),
    /// The display name of this role.
    Name(String),
    /// The colour of this role.
    Colour(String),
    /// The shape of this role.
    Shape(String),
}

/// The current settings of a picture, and the values to choose from.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PictureSettings {
    /// The cast.
    pub roles: Vec<CastRole>,
    /// All faults, and whether readers may cause them.
    pub faults: Vec<Toggle>,
    /// All labelled lines of the protocol, and whether readers may strike them out.
    pub switches: Vec<Toggle>,
    /// The colours that a role can have.
    pub colours: Vec<&'static str>,
    /// The shapes that a role can have.
    pub shapes: Vec<&'static str>,
}

/// A role in the cast of a scene.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CastRole {
    /// Its name in the protocol.
    pub name: String,
    /// The name that readers see.
    pub label: String,
    /// The number of its actors.
    pub count: u8,
    /// Its colour, if `deck.toml` sets one.
    pub colour: Option<String>,
    /// Its shape, if `deck.toml` sets one.
    pub shape: Option<String>,
}

/// An option that is on or off.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Toggle {
    /// Its name in `scenes.toml`.
    pub name: String,
    /// Whether the scene lists it.
    pub is_on: bool,
}

/// Returns the settings of the picture on a page, if it has a protocol.
pub fn picture_settings_for_page(
    inputs: &Inputs,
    deck: &ParsedDeck,
    page: &str,
) -> Option<PictureSettings> {
    let (scene, play) = deck.find_playing_scene(page).ok()?;

    let settings = decode_text_file(inputs, "deck.toml")
        .map_or(Vec::new(), |source| find_toml_strings(&source));
    let roles = scene.cast.roles.iter().map(|(name, count)| {
        let setting = |key: &str| {
            let string = settings.iter().find(|it| it.keys == ["role", name, key]);
            string.map(|string| string.text.value.clone())
        };
        let label = scene
            .cast
            .display_names
            .get(name)
            .map_or(name, |it| &it.one);
        CastRole {
            name: name.clone(),
            label: label.clone(),
            count: *count,
            colour: setting("colour"),
            shape: setting("shape"),
        }
    });

    let faults = FAULTS.iter().map(|row| Toggle {
        name: row.name.to_string(),
        is_on: play.faults.contains(row.fault),
    });
    let switches = play.full_program.labels.iter().map(|label| Toggle {
        name: label.clone(),
        is_on: play
            .switchable_labels()
            .any(|switchable| switchable == label),
    });

    Some(PictureSettings {
        roles: roles.collect(),
        faults: faults.collect(),
        switches: switches.collect(),
        colours: look::COLOURS.to_vec(),
        shapes: look::SHAPES.iter().map(|(name, _)| *name).collect(),
    })
}

impl Edit for SetKeyRequest {
    fn page(&self) -> Option<&str> {
        Some(&self.page)
    }

    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let (scene, _) = deck.find_playing_scene(&self.page)?;
        let scene_path = |key: SceneKey| vec!["scene", scene.name.as_str(), key.name()];
        let (file, path) = match &self.key {
            PictureKey::Faults => (SCENES_FILE, scene_path(SceneKey::Faults)),
            PictureKey::Switches => (SCENES_FILE, scene_path(SceneKey::Switches)),
            PictureKey::Cast(role) => (
                SCENES_FILE,
                [scene_path(SceneKey::Cast), vec![role.as_str()]].concat(),
            ),
            PictureKey::Name(role) => (SETTINGS_FILE, vec!["role", role, "name"]),
            PictureKey::Colour(role) => (SETTINGS_FILE, vec!["role", role, "colour"]),
            PictureKey::Shape(role) => (SETTINGS_FILE, vec!["role", role, "shape"]),
        };
        transaction.set_key(file, &path, &self.value)?;

        Ok(EditOutcome {
            // The look of a role changes no run.
            scene_to_search: (file == SCENES_FILE).then(|| scene.name.clone()),
            ..EditOutcome::new(format!("{file}, {}", path.join(".")))
        })
    }
}
