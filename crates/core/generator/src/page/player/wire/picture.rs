//! How the player draws a scene. Roles and registers get their indices in the program here.

use crate::page::player::wire::json::json_array;
use protocol::format;
use protocol::program::{MessageId, Program, RegisterId, Role, RoleId};
use scene::appearance::fill::Fill;
use scene::cast::RoleIndex;
use scene::picture::colours::fill_candidate::register_id;
use scene::play::Play;
use scene::{Scene, View};
use serde::Serialize;
use std::collections::BTreeSet;
use ts_rs::TS;

/// The colours and the diagram of a scene, and what else its picture stresses.
#[derive(Serialize, TS)]
#[ts(optional_fields)]
pub(crate) struct WirePicture<'a> {
    /// The colours of values, unless actors are drawn as cards.
    palette: Option<WirePalette<'a>>,
    pub outlines: Option<WireOutlines<'a>>,
    /// The messages that are drawn in red.
    #[ts(type = "number[]")]
    refusals: &'a BTreeSet<MessageId>,
    /// The roles of the protocol that the picture leaves out.
    hidden: Vec<usize>,
    /// The beat at whose end the slide asks its question.
    ask: Option<usize>,
    /// The beat at whose end the slide opens.
    pub preview: Option<usize>,
    /// The short names of all actors, if some have names of their own.
    initials: Vec<String>,
    /// The settings of the diagram, which only its own script knows.
    #[ts(type = "any")]
    diagram: Option<serde_json::Value>,
}

/// A `Palette`, with the names of its colours and marks.
#[derive(Serialize, TS)]
struct WirePalette<'a> {
    words: Vec<(&'a str, &'static str)>,
    marks: Vec<(&'a str, &'static str)>,
    /// By role.
    sources: Vec<Option<WireFillSource>>,
    #[ts(type = "[role: number, register: number][]")]
    labelled: Vec<(RoleId, RegisterId)>,
    compared: Vec<(&'a str, Option<&'static str>)>,
    #[ts(type = "[message: number, index: number][]")]
    carriers: &'a BTreeSet<(MessageId, usize)>,
    /// The names of all colours.
    fills: Vec<&'static str>,
    shades: Option<WireShades>,
}

json_array! {
    /// The register whose value fills the actors of a role.
    struct WireFillSource {
        register: usize,
        is_by_equality: bool,
    }
}

json_array! {
    /// The lightest and the darkest counter, and the highest entry in a table of them.
    struct WireShades {
        low: u32,
        high: u32,
        entry_max: u32,
    }
}

json_array! {
    /// The registers whose sets of actors are outlined.
    struct WireOutlines<'a> {
        sets: &'a [(RoleId, RegisterId)] as "[role: number, register: number][]",
        roles_of_members: Vec<usize>,
    }
}

impl<'a> WirePicture<'a> {
    pub fn new(scene: &'a Scene, play: &Play) -> WirePicture<'a> {
        let picture = &scene.picture;
        let options = picture.options();
        WirePicture {
            palette: (picture.view() == View::Shapes)
                .then(|| convert_palette(scene, play.program())),
            outlines: (!options.outlines.is_empty()).then(|| WireOutlines {
                sets: &options.outlines,
                roles_of_members: to_protocol_roles(&options.outlined_roles, scene, play.program()),
            }),
            refusals: &options.refusals,
            hidden: to_protocol_roles(&options.hidden_roles, scene, play.program()),
            ask: options.ask,
            preview: options.preview,
            initials: list_custom_initials(play),
            diagram: picture.diagram().map(|diagram| diagram.to_wire()),
        }
    }
}

fn convert_palette<'a>(scene: &'a Scene, program: &Program) -> WirePalette<'a> {
    let palette = scene.picture.palette();
    WirePalette {
        words: palette
            .words
            .iter()
            .map(|(text, fill)| (text.as_str(), fill.name()))
            .collect(),
        marks: palette
            .marks
            .iter()
            .map(|(text, mark)| (text.as_str(), mark.name()))
            .collect(),
        sources: program
            .roles
            .iter()
            .map(|role| find_fill_source(scene, role))
            .collect(),
        labelled: palette
            .labelled
            .iter()
            .filter_map(|&(role, index)| register_id(&scene.parsed, program, role, index))
            .collect(),
        compared: palette
            .compared
            .iter()
            .map(|(text, fill)| (text.as_str(), fill.map(Fill::name)))
            .collect(),
        carriers: &palette.carriers,
        fills: Fill::ALL.map(Fill::name).into(),
        shades: palette.shade_range.map(|(low, high)| WireShades {
            low,
            high,
            entry_max: palette.entry_max,
        }),
    }
}

fn find_fill_source(scene: &Scene, role: &Role) -> Option<WireFillSource> {
    let index_in_cast = scene.picture.cast().role_index(&role.name)?;
    let source = scene.picture.palette().sources.get(&index_in_cast)?;

    // A palette only counts the registers that are shown.
    let registers = &role.registers;
    let mut shown = (0..registers.len()).filter(|index| registers[*index].shown.is_some());
    Some(WireFillSource {
        register: shown.nth(source.index)?,
        is_by_equality: source.is_by_equality,
    })
}

/// Converts indices of the picture's roles to those of the protocol's.
fn to_protocol_roles(roles: &BTreeSet<RoleIndex>, scene: &Scene, program: &Program) -> Vec<usize> {
    let is_among = |index: &usize| {
        let in_cast = scene.picture.cast().role_index(&program.roles[*index].name);
        in_cast.is_some_and(|role| roles.contains(&role))
    };
    (0..program.roles.len()).filter(is_among).collect()
}

/// Returns nothing if all actors have numbers, because the player can abbreviate those.
fn list_custom_initials(play: &Play) -> Vec<String> {
    let mut display_names = play.program().roles.iter().flat_map(|role| &role.called);
    if display_names.all(|called| called.names.is_empty()) {
        return Vec::new();
    }
    let abbreviate = |actor| format::actor_abbreviation(play.program(), play.cluster(), actor);
    play.cluster().actors().map(abbreviate).collect()
}
