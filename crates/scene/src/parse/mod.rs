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
//! checks only the types of the values. A `SceneParser` then resolves the keys in this order:
//!
//! 1. `conflicts` reports the keys that this `SceneKind` cannot have. If the scene has a story but
//!    no protocol, `script` writes one.
//! 2. `cast_keys` and [`picture_keys`] give the actors and their still picture.
//! 3. `setup` builds the play, with its [`options`] and its `switches`. This already runs the
//!    protocol: `play/narration.rs` calls the solver, [`story::solve`], to find the story's run.
//! 4. `picture_kind`, `view_keys` and `emphasis_keys` choose what the picture shows.
//! 5. `callout_keys`, `arrows` and `question_keys` resolve the keys of single sentences.
//! 6. `numbers` builds the scene again for each combination of numbers that readers may choose.
//!
//! Parsing goes on after an error wherever it can, so that authors see many errors at once. A
//! function returns `None` only if it has nothing to build on, and the reason has been reported.

mod arrows;
mod callout_keys;
mod cast_keys;
mod conflicts;
mod control_rows;
mod emphasis_keys;
mod numbers;
pub mod options;
pub mod picture_keys;
mod picture_kind;
mod question_keys;
mod script;
pub mod setup;
pub(crate) mod switches;
mod view_keys;

use crate::algorithm::Algorithm;
use crate::cast::{Actor, Cast, ROLES_MAX};
use crate::diagram::Diagram;
use crate::exercise::resolve::resolve_exercise;
use crate::parse::arrows::resolve_arrows;
use crate::parse::callout_keys::resolve_callouts;
use crate::parse::cast_keys::{resolve_cast, resolve_continued_scene};
use crate::parse::control_rows::count_control_rows;
use crate::parse::emphasis_keys::apply_emphasis_keys;
use crate::parse::numbers::Combination;
use crate::parse::options::warn_about_ignored_keys;
use crate::parse::picture_keys::{
    ContinuedScene, build_scene_without_play, inherit_from_earlier_scene,
};
use crate::parse::picture_kind::PictureChoice;
use crate::parse::question_keys::{resolve_ask, resolve_preview};
use crate::parse::script::Script;
use crate::parse::setup::{PlayResolver, SceneEnvironment};
use crate::parse::switches::warn_about_omitted_blocks;
use crate::picture::labels::displayed_registers_of_actor;
use crate::picture::still::share_wires;
use crate::picture::wiring::architecture::share_architectures;
use crate::play::Play;
use crate::schema::{RawScene, SceneKey};
use crate::{ParsedScene, View};
use diagnostic::reader::Reader;
use diagnostic::{Diagnostics, Source, has_errors};
use std::sync::Arc;
use table::toml_reader::{self, Spanned, TableReader};

/// Parses all scenes of a deck in source order. Errors go to `diagnostics`.
pub fn parse_scenes(
    source: &Arc<Source>,
    deck: SceneEnvironment<'_>,
    diagnostics: &mut Diagnostics,
) -> Vec<ParsedScene> {
    let scenes = toml_reader::parse(source, diagnostics, |keys| parse_scene_tables(keys, deck));
    let scenes = scenes.into_iter().flatten();
    scenes.map(|scene| adapt_to_deck(scene, deck)).collect()
}

fn parse_scene_tables(mut keys: TableReader<'_>, deck: SceneEnvironment<'_>) -> Vec<ParsedScene> {
    let tables = keys
        .take_table("scene")
        .map(TableReader::into_table_entries);
    keys.report_unknown_keys();

    let mut scenes = Vec::new();
    for (name, keys) in tables.unwrap_or_default() {
        let scene = SceneParser::parse(&name, keys, deck, &scenes);
        scenes.extend(scene);
    }
    share_wires(&mut scenes);
    share_architectures(&mut scenes);
    scenes
}

/// The keys that an author has written, even if their values turn out to be invalid.
struct WrittenKeys {
    filled: Vec<Spanned<String>>,
    has_protocol: bool,
}

/// What a table describes. This decides which keys it may have, and how its scene is built.
#[derive(Clone, Copy)]
enum SceneKind {
    /// A story without a protocol, in which the author spells out every message.
    Scripted,
    /// A figure that lists the rules of a protocol.
    Algorithm,
    /// A picture of actors, which plays if it has a protocol.
    Picture,
}

impl SceneKind {
    fn classify(raw: &RawScene, written: &WrittenKeys) -> SceneKind {
        if !written.has_protocol && !raw.story.is_empty() {
            SceneKind::Scripted
        } else if raw.rules.all.is_some() || !raw.rules.names.is_empty() {
            SceneKind::Algorithm
        } else {
            SceneKind::Picture
        }
    }
}

/// A scene whose actors are known. It has no play yet, and so none of a protocol's registers.
struct StillScene {
    scene: ParsedScene,
    /// The value of the key `picture`, if that is valid.
    picture: Option<PictureChoice>,
}

/// A play that has been checked against the keys of its scene.
struct ResolvedPlay {
    play: Play,
    switch_variants: Vec<Play>,
}

impl StillScene {
    /// Adds a play, the registers with which it opens, and the actors that have crashed by then.
    fn with_play(self, resolved: ResolvedPlay) -> ParsedScene {
        let mut scene = self.scene;
        let play = resolved.play;
        let world = play.opening().world();
        for (actor, state) in play.roster().states(world) {
            let registers = displayed_registers_of_actor(&play, world, actor);
            if !registers.is_empty() {
                scene.registers.insert(actor, registers);
            }
            if !state.alive {
                scene.dead.insert(actor);
            }
        }
        ParsedScene {
            play: Some(play),
            switch_variants: resolved.switch_variants,
            ..scene
        }
    }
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
    /// Decides what kind of scene a table describes, and builds it. Returns `None` after errors
    /// that leave nothing to draw.
    fn parse(
        name: &Spanned<String>,
        keys: TableReader<'_>,
        deck: SceneEnvironment<'_>,
        earlier_scenes: &[ParsedScene],
    ) -> Option<ParsedScene> {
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

        match SceneKind::classify(&raw, &written) {
            SceneKind::Scripted => parser.build_scripted_scene(&written.filled),
            SceneKind::Algorithm => {
                conflicts::check_keys_of_figure(&raw, &written, deck, reader);
                parser.build_algorithm_scene()
            }
            SceneKind::Picture => {
                conflicts::check_keys_of_picture(&raw, &written, deck, reader);
                parser.build_scene()
            }
        }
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
        let mut scene = build_scene_without_play(self.name, raw, cast, deck.words, reader);
        scene.algorithm = Some(algorithm.into());
        Some(scene)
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
            let opening = build_scene_without_play(self.name, raw, cast, deck.words, &first_reader);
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
        let scene = parser.build_scene();
        let diagnostics = script::in_authors_words(second_reader.into_diagnostics(), raw);
        reader.report_all(diagnostics);

        let mut scene = scene?;
        scene.still.architecture = script.architecture;
        scene.play.as_mut()?.forbid_faults();
        scene.options.is_scripted = true;
        Some(scene)
    }

    /// Builds a still picture, or a scene with a protocol together with its variants.
    fn build_scene(self) -> Option<ParsedScene> {
        let SceneParser { raw, reader, .. } = self;
        let after = raw.after.as_ref();
        let continued =
            after.and_then(|after| resolve_continued_scene(after, self.earlier_scenes, reader));
        let previous = continued.map(|continued| continued.scene);
        let cast = resolve_cast(raw, self.name, previous, self.deck, reader)?;

        let mut scene = self.build_picture_and_play(cast, continued)?;
        scene.options.callouts = resolve_callouts(raw, &scene, reader);
        scene.options.arrows = resolve_arrows(raw, &scene, reader).into();
        scene.options.preview = resolve_preview(raw, reader);
        scene.options.ask = resolve_ask(raw, reader);

        // Another number can mean another cast, so each variant is built from the keys again.
        let build_variant = |combination: &Combination, reader: &Reader| {
            let (raw, cast) = numbers::variant_with_numbers(combination, raw, &scene.cast);
            let parser = SceneParser {
                raw: &raw,
                reader,
                ..self
            };
            parser.build_picture_and_play(cast, continued)
        };
        scene.number_variants = numbers::build_number_variants(&scene, build_variant, reader);
        picture_kind::hide_values_beside_lines(&mut scene);
        Some(scene)
    }

    /// Builds the parts that a scene and each of its number variants have. Returns `None` if it has
    /// a protocol but cannot be played.
    fn build_picture_and_play(
        self,
        cast: Cast,
        continued: Option<ContinuedScene<'_>>,
    ) -> Option<ParsedScene> {
        let still = self.resolve_still_scene(cast, continued);
        match &self.raw.protocol {
            Some(protocol) => {
                let play = self.resolve_play(&still, protocol)?;
                Some(self.finish_with_play(still, play))
            }
            None => Some(self.finish_without_play(still)),
        }
    }

    /// Resolves the keys that refer only to the cast.
    fn resolve_still_scene(self, cast: Cast, continued: Option<ContinuedScene<'_>>) -> StillScene {
        let SceneParser { raw, reader, .. } = self;
        let mut scene = build_scene_without_play(self.name, raw, cast, self.deck.words, reader);
        if let Some(continued) = continued {
            inherit_from_earlier_scene(&mut scene, raw, continued, reader);
        }

        let picture = picture_kind::resolve_picture_key(raw, &scene, reader);
        scene.view = match picture {
            Some(PictureChoice::Cards) => View::Cards,
            Some(PictureChoice::Shapes) => View::Shapes,
            Some(PictureChoice::Lines) | None => scene.view,
        };
        conflicts::check_cluster_of_actors(raw, scene.view, reader);

        let outlined = scene.cluster.iter().flat_map(|cluster| &cluster.actors);
        scene.options.outlined_roles = outlined.map(|actor| actor.role).collect();
        let shaped = self.deck.shaped_roles.iter();
        scene.options.shaped_roles = shaped
            .filter_map(|role| scene.cast.role_index(role))
            .collect();
        StillScene { scene, picture }
    }

    /// Builds the play of a scene and checks it. Returns `None` if it cannot be played.
    fn resolve_play(self, still: &StillScene, protocol: &Spanned<String>) -> Option<ResolvedPlay> {
        let SceneParser { raw, reader, .. } = self;
        let scene = &still.scene;
        let dead: Vec<Actor> = scene.dead.iter().copied().collect();
        let resolver = PlayResolver {
            raw,
            protocol,
            cast: &scene.cast,
            dead: &dead,
            deck: self.deck,
            reader,
        };
        let (mut play, switch_variants) = resolver.build_play()?;

        if raw.homework && play.drive().has_manual_delivery() {
            play.set_homework(&scene.name, raw, reader);
        }
        // The key `changes` records what a sentence did when its author accepted it. Comparing that
        // with the run catches sentences that an edit of the protocol has made false.
        if raw.story.iter().any(|beat| !beat.changes.is_empty()) {
            play.story_states().check(&raw.story, &scene.name, reader);
        }
        warn_about_ignored_keys(raw, play.program(), reader);
        warn_about_omitted_blocks(raw, &play, reader);
        conflicts::check_registers_beside_protocol(scene, &play, reader);

        // Runs need an actor. There is none only after an error: the cast is empty, or it comes
        // from `after` and has no role of the protocol.
        if play.cluster().actor_count() == 0 {
            return None;
        }
        Some(ResolvedPlay {
            play,
            switch_variants,
        })
    }

    /// Resolves the keys that refer to registers, in a scene whose author has listed those.
    fn finish_without_play(self, still: StillScene) -> ParsedScene {
        let mut scene = still.scene;
        view_keys::apply_view_keys(&mut scene, self.raw, self.reader);
        scene
    }

    /// Resolves the keys that refer to the registers, messages and claims of a play.
    fn finish_with_play(self, still: StillScene, play: ResolvedPlay) -> ParsedScene {
        let SceneParser { raw, reader, .. } = self;
        let has_timelines = still.picture == Some(PictureChoice::Lines);
        let mut scene = still.with_play(play);

        // The key `show` chooses the registers that timelines have. The diagrams in turn limit
        // which roles can be outlined or hidden.
        view_keys::apply_view_keys(&mut scene, raw, reader);
        scene.diagram = Diagram::resolve(raw, &mut scene, reader);
        if has_timelines {
            scene.sequence_diagram = Some(picture_kind::sequence_diagram_settings(&scene));
        }
        apply_emphasis_keys(&mut scene, raw, reader);

        // An exercise that is answered in the picture needs no row of controls below it.
        if let Some(exercise) = &raw.exercise {
            scene.exercise = resolve_exercise(exercise, &scene, reader);
        }
        if let Some(exercise) = &scene.exercise
            && let Some(play) = &scene.play
        {
            scene.options.has_checkboxes = exercise.problem.is_answered_in_picture(play);
        }
        scene.options.n_control_rows = count_control_rows(&scene, raw);
        scene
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
    if deck.needs_cards {
        scene = scene.into_cards();
    }
    scene
}
