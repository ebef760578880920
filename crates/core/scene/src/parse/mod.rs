//! Turns the tables of `scenes.toml` into [`ParsedScene`]s, and reports invalid keys.
//!
//! The keys of a scene refer to each other and to a protocol, so they cannot be checked one by one.
//! Take these lines from the scene `prepare`:
//!
//! ```toml
//! protocol = "paxos"
//! cast     = { client = 1, proposer = 1, acceptor = 1, learner = 1 }
//! start    = ["client 1"]
//! fill     = { client = "wants" }
//! ```
//!
//! The cast has to name roles of Paxos, `start` has to click an actor of that cast, and `fill` has
//! to name one of the client's registers. So the table is first read into a `RawScene`, which
//! checks only the types of the values. A `SceneParser` then resolves the keys:
//!
//! 1. `conflicts` reports the keys that this kind of table cannot have. If the scene has a story
//!    but no protocol, `script` writes one.
//! 2. `cast_keys` and [`picture_keys`] give the actors and their looks. For a still picture, that
//!    is nearly all.
//! 3. If there is a protocol, `playing` goes on. It has [`setup`] build the play, which already
//!    runs the protocol: the solver, [`story::solve`], finds the story's run. The other keys are
//!    then resolved against that play.
//!
//! Each resolver returns a value, and the scene is built once from these, with its [`SceneKind`].
//!
//! Parsing goes on after an error wherever it can, so that authors see many errors at once. A
//! function returns `None` only if it has nothing to build on, and the reason has been reported.

mod arrows;
mod buttons;
mod callout_keys;
mod cast_keys;
mod conflicts;
mod control_keys;
mod control_rows;
mod emphasis_keys;
mod exercise;
mod numbers;
pub mod options;
mod other_stories;
pub mod picture_keys;
mod picture_kind;
mod playing;
mod playing_picture;
mod question_keys;
mod reachable;
mod script;
pub mod setup;
pub(crate) mod switches;
mod view_keys;

use crate::algorithm::Algorithm;
use crate::appearance::Appearance;
use crate::appearance::architecture::Architecture;
use crate::appearance::options::PictureOptions;
use crate::appearance::still::{EarlierPicture, StillPicture};
use crate::cast::{Cast, ROLES_MAX, RoleIndex};
use crate::depiction::Depiction;
use crate::parse::callout_keys::{CalloutTargets, resolve_callouts};
use crate::parse::cast_keys::{resolve_cast, resolve_continued_scene};
use crate::parse::other_stories::suggest_other_story;
use crate::parse::picture_keys::{
    REGISTERS_MAX, report_too_many_registers, resolve_appearance, resolve_still_picture,
};
use crate::parse::picture_kind::{PictureChoice, resolve_picture_key};
use crate::parse::playing::build_playing_scene;
use crate::parse::script::Script;
use crate::parse::setup::SceneEnvironment;
use crate::parse::view_keys::ViewResolver;
use crate::schema::{RawScene, SceneKey};
use crate::{ParsedScene, SceneKind, View};
use deck::settings::RoleSettings;
use diagnostic::reader::Reader;
use diagnostic::{Diagnostics, Source, has_errors};
use std::collections::BTreeSet;
use std::sync::Arc;
use table::toml_reader::{self, Spanned, TableReader};

/// Parses all scenes of a deck in source order. Errors go to `diagnostics`.
pub fn parse_scenes(
    source: &Arc<Source>,
    deck: SceneEnvironment<'_>,
    diagnostics: &mut Diagnostics,
) -> Vec<ParsedScene> {
    let parsed = toml_reader::parse(source, diagnostics, |keys| parse_scene_tables(keys, deck));
    let (tables, scenes) = parsed.unwrap_or_default();

    // This has to wait for all scenes, because the remedy may stand below the error.
    if has_errors(diagnostics) {
        for raw in &tables {
            suggest_other_story(raw, &scenes, deck.protocols, diagnostics);
        }
    }
    let scenes = scenes.into_iter();
    scenes.map(|scene| adapt_to_deck(scene, deck)).collect()
}

/// Returns all tables as they are written, and the scenes that could be built from them.
fn parse_scene_tables(
    mut keys: TableReader<'_>,
    deck: SceneEnvironment<'_>,
) -> (Vec<RawScene>, Vec<ParsedScene>) {
    let tables = keys
        .take_table("scene")
        .map(TableReader::into_table_entries);
    keys.report_unknown_keys();

    let mut written = Vec::new();
    let mut scenes = Vec::new();
    for (name, keys) in tables.unwrap_or_default() {
        let (raw, scene) = SceneParser::parse(&name, keys, deck, &scenes);
        written.push(raw);
        scenes.extend(scene);
    }
    (written, scenes)
}

/// The keys that an author has written, even if their values turn out to be invalid.
struct WrittenKeys {
    filled: Vec<Spanned<String>>,
    has_protocol: bool,
}

/// What a table describes. This decides which keys it may have, and how its scene is built.
#[derive(Clone, Copy)]
enum TableKind {
    /// A story without a protocol, in which the author spells out every message.
    Scripted,
    /// A figure that lists the rules of a protocol.
    Algorithm,
    /// A picture of actors, which plays if it has a protocol.
    Picture,
}

impl TableKind {
    fn classify(raw: &RawScene, written: &WrittenKeys) -> TableKind {
        if !written.has_protocol && !raw.story.is_empty() {
            TableKind::Scripted
        } else if raw.rules.all.is_some() || !raw.rules.names.is_empty() {
            TableKind::Algorithm
        } else {
            TableKind::Picture
        }
    }
}

/// The picture that the keys of a scene describe without the help of a protocol.
struct WrittenPicture {
    cast: Cast,
    appearance: Appearance,
    still: StillPicture,
    /// Whether it has a valid `picture = "lines"`.
    has_timelines: bool,
}

/// Resolves the keys of one scene.
#[derive(Clone, Copy)]
struct SceneParser<'a> {
    name: &'a Spanned<String>,
    raw: &'a RawScene,
    deck: SceneEnvironment<'a>,
    /// The scenes above this one, of which the key `after` may name one.
    earlier_scenes: &'a [ParsedScene],
    /// Collects the errors and warnings.
    reader: &'a Reader,
}

impl SceneParser<'_> {
    /// Decides what kind of scene a table describes, and builds it. Returns the table's keys, and
    /// the scene unless errors leave nothing to draw.
    fn parse(
        name: &Spanned<String>,
        keys: TableReader<'_>,
        deck: SceneEnvironment<'_>,
        earlier_scenes: &[ParsedScene],
    ) -> (RawScene, Option<ParsedScene>) {
        // Reading the table consumes it, so we first note which keys it has.
        let reader = keys.reader;
        let written = WrittenKeys {
            filled: keys.unread_keys(),
            has_protocol: keys.contains_key(SceneKey::Protocol.name()),
        };
        let raw = RawScene::parse(keys);
        let parser = SceneParser {
            name,
            raw: &raw,
            deck,
            earlier_scenes,
            reader,
        };

        let scene = match TableKind::classify(&raw, &written) {
            TableKind::Scripted => parser.build_scripted_scene(&written.filled),
            TableKind::Algorithm => {
                conflicts::check_keys_of_figure(&raw, &written, deck, reader);
                parser.build_algorithm_scene()
            }
            TableKind::Picture => {
                conflicts::check_keys_of_picture(&raw, &written, deck, reader);
                parser.build_scene(None)
            }
        };
        (raw, scene)
    }

    /// Builds a scene that shows rules. Its cast has one actor of each role, for the colours of
    /// roles and for thumbnails.
    fn build_algorithm_scene(self) -> Option<ParsedScene> {
        let SceneParser {
            raw, deck, reader, ..
        } = self;
        let protocol = raw.protocol.as_ref()?;
        let mut program = deck.find_protocol(protocol, reader)?;
        for role in &mut Arc::make_mut(&mut program).roles {
            role.called = deck.role_names.get(&role.name).cloned();
        }
        let algorithm = Algorithm::resolve(raw, &protocol.value, program, reader)?;

        let roles = algorithm.roles.iter().take(ROLES_MAX);
        let sizes = roles.map(|(role, _)| (algorithm.program.roles[*role].name.clone(), 1));
        let cast = Cast::new(sizes.collect(), deck.role_names.clone());
        let appearance = resolve_appearance(raw, &cast, reader);
        let kind = SceneKind::Figure(algorithm.into());
        Some(self.new_scene(cast, appearance, PictureOptions::default(), kind))
    }

    /// Builds a scene that has a story, but no protocol. We generate a protocol that does just what
    /// the story says, so that later stages can treat the scene like any other.
    fn build_scripted_scene(self, filled_keys: &[Spanned<String>]) -> Option<ParsedScene> {
        let SceneParser {
            raw, deck, reader, ..
        } = self;
        // The keys are first read as those of a still picture, which gives the opening. A
        // reader of its own tells the errors of this scene from those of earlier ones.
        let first_reader = Reader::new(&reader.source);
        script::check_keys(raw, filled_keys, &first_reader);
        let script = resolve_cast(raw, self.name, None, deck, &first_reader).and_then(|cast| {
            let appearance = resolve_appearance(raw, &cast, &first_reader);
            let kind = SceneKind::Still(resolve_still_picture(raw, &cast, &first_reader));
            let opening = self.new_scene(cast, appearance, PictureOptions::default(), kind);
            Script::write(raw, &opening, deck, &first_reader)
        });
        let diagnostics = first_reader.into_diagnostics();
        if has_errors(&diagnostics) {
            return reader.report_all(diagnostics).into_none();
        }
        reader.report_all(diagnostics);

        // They are then read again, as those of a scene with the generated protocol. The author has
        // never seen that protocol, so these errors are reworded before they are reported.
        let script = script?;
        let deck = SceneEnvironment {
            protocols: &script.protocols,
            role_names: &script.role_names,
            ..deck
        };
        let second_reader = Reader::new(&reader.source);
        let parser = SceneParser {
            name: self.name,
            raw: &script.raw,
            deck,
            earlier_scenes: &[],
            reader: &second_reader,
        };
        let scene = parser.build_scene(Some(script.architecture));
        let diagnostics = script::in_authors_words(second_reader.into_diagnostics(), raw);
        reader.report_all(diagnostics);
        scene
    }

    /// Builds a still picture, or a scene with a protocol. It has an `architecture` if that
    /// protocol was generated from its story.
    fn build_scene(self, architecture: Option<Architecture>) -> Option<ParsedScene> {
        let SceneParser { raw, reader, .. } = self;
        let after = raw.after.as_ref();
        let continued =
            after.and_then(|after| resolve_continued_scene(after, self.earlier_scenes, reader));
        let previous = continued.map(|continued| continued.scene);
        let cast = resolve_cast(raw, self.name, previous, self.deck, reader)?;

        let earlier = continued.map(|continued| continued.picture);
        let mut written = self.resolve_written_picture(cast, earlier);
        if let Some(protocol) = &raw.protocol {
            return build_playing_scene(self, written, protocol, architecture);
        }
        // Messages come last, so that they are drawn on top.
        let arrows = written.appearance.arrows.iter().cloned();
        written.still.flights.splice(0..0, arrows);
        Some(self.build_still_scene(written))
    }

    /// Resolves the keys that refer only to the cast, and inherits the rest from `earlier`.
    fn resolve_written_picture(
        self,
        cast: Cast,
        earlier: Option<EarlierPicture<'_>>,
    ) -> WrittenPicture {
        let SceneParser { raw, reader, .. } = self;
        let own = resolve_appearance(raw, &cast, reader);
        let own_still = resolve_still_picture(raw, &cast, reader);
        let (appearance, still) = match earlier {
            Some(earlier) => earlier.continue_with(own, own_still, raw.dead.is_some()),
            None => (own, own_still),
        };

        // Each picture of a series may add registers to those before.
        let mut cards = appearance.registers.values();
        if earlier.is_some() && cards.any(|shown| shown.len() > REGISTERS_MAX) {
            report_too_many_registers(reader, &self.name.span);
        }

        let choice = resolve_picture_key(raw, &appearance, reader);
        let view = match choice {
            Some(PictureChoice::Cards) => View::Cards,
            Some(PictureChoice::Shapes) => View::Shapes,
            Some(PictureChoice::Lines) | None => appearance.view,
        };
        conflicts::check_cluster_of_actors(raw, view, reader);
        WrittenPicture {
            cast,
            appearance: Appearance { view, ..appearance },
            still,
            has_timelines: choice == Some(PictureChoice::Lines),
        }
    }

    /// Builds a scene in which nothing happens. Its author has listed its registers.
    fn build_still_scene(self, written: WrittenPicture) -> ParsedScene {
        let SceneParser { raw, reader, .. } = self;
        let WrittenPicture { cast, still, .. } = written;
        let view = ViewResolver {
            raw,
            cast: &cast,
            has_protocol: false,
            reader,
        };
        let appearance = view.resolve(written.appearance);

        let targets = CalloutTargets {
            cast: &cast,
            appearance: &appearance,
            depiction: &Depiction::Actors,
            hidden_roles: &BTreeSet::new(),
            names: &still.names,
        };
        let outlined = appearance
            .cluster
            .iter()
            .flat_map(|cluster| &cluster.actors);
        let options = PictureOptions {
            callouts: resolve_callouts(raw, targets, reader),
            outlined_roles: outlined.map(|actor| actor.role).collect(),
            shaped_roles: self.find_shaped_roles(&cast),
            ..PictureOptions::default()
        };
        self.new_scene(cast, appearance, options, SceneKind::Still(still))
    }

    /// Returns the roles of a cast for which the deck has chosen a shape.
    fn find_shaped_roles(self, cast: &Cast) -> BTreeSet<RoleIndex> {
        self.find_roles(cast, |settings| settings.shape.is_some())
    }

    fn find_roles(self, cast: &Cast, is_wanted: fn(&RoleSettings) -> bool) -> BTreeSet<RoleIndex> {
        let all = self.deck.role_settings.iter();
        all.filter(|settings| is_wanted(settings))
            .filter_map(|settings| cast.role_index(&settings.role.value))
            .collect()
    }

    fn new_scene(
        self,
        cast: Cast,
        mut appearance: Appearance,
        options: PictureOptions,
        kind: SceneKind,
    ) -> ParsedScene {
        // No value fills a solid role, unless the scene asks for that.
        for role in self.find_roles(&cast, |settings| settings.is_solid) {
            appearance.chosen_fills.entry(role).or_insert(None);
        }
        ParsedScene {
            name: self.name.value.clone(),
            span: self.name.span.clone(),
            slides: self.raw.slides.clone(),
            is_optional: self.raw.optional,
            words: self.deck.words.clone(),
            cast,
            appearance,
            options,
            kind,
        }
    }
}

/// Gives a scene the deck's language, names of values and kind of picture. This comes last, because
/// keys refer to the original texts, and must be valid whichever player draws them.
fn adapt_to_deck(mut scene: ParsedScene, deck: SceneEnvironment<'_>) -> ParsedScene {
    if let Some(translation) = deck.translation {
        let span = scene.span.clone();
        scene = scene.translated(&|text| translation.translate_at(text, &span));
    }
    if !deck.value_names.is_empty() {
        scene = scene.translated(&|text| deck.value_names.replace_in(text));
    }
    scene
}
