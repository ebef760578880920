//! Turns the keys of a scene that has a protocol into a [`ParsedScene`] that plays, or an exercise.

use crate::appearance::Appearance;
use crate::appearance::architecture::Architecture;
use crate::appearance::options::PictureOptions;
use crate::cast::{Actor, Cast};
use crate::depiction::Depiction;
use crate::diagram::{Diagram, DiagramContext};
use crate::exercise::Exercise;
use crate::homework::set_homework;
use crate::labels::displayed_registers_of_actor;
use crate::parse::arrows::resolve_arrows;
use crate::parse::callout_keys::{CalloutTargets, resolve_callouts};
use crate::parse::control_rows::count_control_rows;
use crate::parse::emphasis_keys::{Emphasis, resolve_emphasis};
use crate::parse::exercise::resolve_exercise;
use crate::parse::numbers::{self, Combination};
use crate::parse::options::warn_about_ignored_keys;
use crate::parse::picture_kind::sequence_diagram_settings;
use crate::parse::playing_picture::PlayingPicture;
use crate::parse::question_keys::{resolve_ask, resolve_preview};
use crate::parse::setup::PlayResolver;
use crate::parse::switches::warn_about_omitted_blocks;
use crate::parse::view_keys::ViewResolver;
use crate::parse::{SceneParser, WrittenPicture, conflicts};
use crate::play::Play;
use crate::{ExerciseScene, ParsedScene, PlayingScene, SceneKind};
use diagnostic::reader::Reader;
use std::collections::BTreeMap;
use table::toml_reader::Spanned;

/// The parts that a scene and each of its number variants have.
struct Parts {
    cast: Cast,
    play: Play,
    switch_variants: Vec<Play>,
    appearance: Appearance,
    depiction: Depiction,
    exercise: Option<Exercise>,
    options: PictureOptions,
}

/// Builds a scene with its variants. It has an `architecture` if its protocol was generated from
/// its story. Returns `None` if it cannot be played.
pub(super) fn build_playing_scene(
    parser: SceneParser<'_>,
    written: WrittenPicture,
    protocol: &Spanned<String>,
    architecture: Option<Architecture>,
) -> Option<ParsedScene> {
    let SceneParser { raw, reader, .. } = parser;
    let parts = resolve_parts(parser, written, protocol)?;

    // Variants have no story, so only the scene itself has the keys of sentences.
    let targets = CalloutTargets {
        cast: &parts.cast,
        appearance: &parts.appearance,
        depiction: &parts.depiction,
        hidden_roles: &parts.options.hidden_roles,
        names: &BTreeMap::new(),
    };
    let picture = PlayingPicture {
        name: &parser.name.value,
        cast: &parts.cast,
        play: &parts.play,
        appearance: &parts.appearance,
        depiction: &parts.depiction,
    };
    let options = PictureOptions {
        callouts: resolve_callouts(raw, targets, reader),
        arrows: resolve_arrows(raw, picture, reader).into(),
        preview: resolve_preview(raw, reader),
        ask: resolve_ask(raw, reader),
        ..parts.options
    };
    let parts = Parts { options, ..parts };

    let build_variant = |combination: &Combination, reader: &Reader| {
        build_number_variant(SceneParser { reader, ..parser }, &parts, combination)
    };
    let variants = numbers::build_number_variants(parts.play.numbers(), build_variant, reader);
    Some(parts.into_scene(parser, architecture, variants))
}

/// Builds a scene from its keys again, because another number can mean another cast.
fn build_number_variant(
    parser: SceneParser<'_>,
    original: &Parts,
    combination: &Combination,
) -> Option<ParsedScene> {
    let (raw, cast) = numbers::variant_with_numbers(combination, parser.raw, &original.cast);
    let choices = numbers::describe(combination, original.play.numbers());
    let name = Spanned {
        value: format!("{} with {choices}", parser.name.value),
        span: parser.name.span.clone(),
    };
    let parser = SceneParser {
        name: &name,
        raw: &raw,
        ..parser
    };

    let written = parser.resolve_written_picture(cast, None);
    let mut parts = resolve_parts(parser, written, raw.protocol.as_ref()?)?;
    let label = numbers::label_of(combination);
    parts.play.become_variant_of(&original.play, label);
    Some(parts.into_scene(parser, None, Vec::new()))
}

/// Resolves all keys but those of single sentences. Returns `None` if the scene cannot be played.
fn resolve_parts(
    parser: SceneParser<'_>,
    written: WrittenPicture,
    protocol: &Spanned<String>,
) -> Option<Parts> {
    let SceneParser { raw, reader, .. } = parser;
    let (play, switch_variants) = resolve_play(parser, &written, protocol)?;
    let cast = written.cast;

    let view = ViewResolver {
        raw,
        cast: &cast,
        has_protocol: !play.is_scripted(),
        reader,
    };
    let appearance = view.resolve(at_opening_of(&play, written.appearance));
    let play = view.with_hidden_in_value_table(play, &appearance);

    let context = DiagramContext {
        cast: &cast,
        play: &play,
        appearance: &appearance,
    };
    let depiction = match Diagram::resolve(raw, context, reader) {
        Some(diagram) => Depiction::Diagram(diagram),
        None if written.has_timelines => {
            Depiction::Lines(sequence_diagram_settings(&cast, &appearance))
        }
        None => Depiction::Actors,
    };
    let appearance = depiction.take_over(&play, appearance);

    let picture = PlayingPicture {
        name: &parser.name.value,
        cast: &cast,
        play: &play,
        appearance: &appearance,
        depiction: &depiction,
    };
    let emphasis = resolve_emphasis(raw, picture, reader);
    let visible = appearance.clone().without_texts_of(&emphasis.hidden_roles);

    let picture = PlayingPicture {
        appearance: &visible,
        ..picture
    };
    let exercise = raw.exercise.as_ref();
    let exercise = exercise.and_then(|exercise| resolve_exercise(exercise, picture, reader));
    Some(Parts {
        options: build_options(parser, picture, emphasis, exercise.as_ref()),
        appearance: visible,
        cast,
        play,
        switch_variants,
        depiction,
        exercise,
    })
}

/// Builds the play and its variants for switches, and checks them against the other keys. Returns
/// `None` if the scene cannot be played.
fn resolve_play(
    parser: SceneParser<'_>,
    written: &WrittenPicture,
    protocol: &Spanned<String>,
) -> Option<(Play, Vec<Play>)> {
    let SceneParser { raw, reader, .. } = parser;
    let name = &parser.name.value;
    let dead: Vec<Actor> = written.appearance.dead.iter().copied().collect();
    let resolver = PlayResolver {
        raw,
        protocol,
        cast: &written.cast,
        dead: &dead,
        deck: parser.deck,
        reader,
    };
    let (mut play, switch_variants) = resolver.build_play()?;

    if play.is_scripted() {
        play.forbid_faults();
    }
    if raw.homework && play.drive().has_manual_delivery() {
        set_homework(&mut play, name, raw, reader);
    }
    // The key `changes` records what a sentence did when its author accepted it. Comparing that
    // with the run catches sentences that an edit of the protocol has made false.
    if raw.story.iter().any(|beat| !beat.changes.is_empty()) {
        play.story_states().check(&raw.story, name, reader);
    }
    warn_about_ignored_keys(raw, play.program(), reader);
    warn_about_omitted_blocks(raw, &play, reader);
    conflicts::check_registers_beside_protocol(&written.appearance, &play, reader);

    // Runs need an actor. There is none only after an error: the cast is empty, or it comes from
    // `after` and has no role of the protocol.
    if play.cluster().actor_count() == 0 {
        return None;
    }
    Some((play, switch_variants))
}

/// Returns an appearance with the registers with which a play opens, and with the actors that have
/// crashed by then.
fn at_opening_of(play: &Play, mut appearance: Appearance) -> Appearance {
    let world = play.opening().world();
    for (actor, state) in play.roster().states(world) {
        let registers = displayed_registers_of_actor(play, world, actor);
        if !registers.is_empty() {
            appearance.registers.insert(actor, registers);
        }
        if !state.alive {
            appearance.dead.insert(actor);
        }
    }
    appearance
}

fn build_options(
    parser: SceneParser<'_>,
    picture: PlayingPicture<'_>,
    emphasis: Emphasis,
    exercise: Option<&Exercise>,
) -> PictureOptions {
    let play = picture.play;
    let has_checkboxes =
        exercise.is_some_and(|exercise| exercise.problem.is_answered_in_picture(play));
    // An exercise that is answered in the picture needs no row of controls below it.
    let n_control_rows = match exercise {
        Some(_) => i32::from(!has_checkboxes),
        None => count_control_rows(play, parser.raw),
    };

    PictureOptions {
        outlines: emphasis.outlines,
        outlined_roles: emphasis.outlined_roles,
        hidden_roles: emphasis.hidden_roles,
        hidden_clicks: emphasis.hidden_clicks,
        refusals: emphasis.refusals,
        shaped_roles: parser.find_shaped_roles(picture.cast),
        is_scripted: play.is_scripted(),
        is_exercise: parser.raw.exercise.is_some(),
        n_control_rows,
        has_checkboxes,
        ..PictureOptions::default()
    }
}

impl Parts {
    fn into_scene(
        self,
        parser: SceneParser<'_>,
        architecture: Option<Architecture>,
        number_variants: Vec<ParsedScene>,
    ) -> ParsedScene {
        let kind = match self.exercise {
            // An exercise with variants has been reported.
            Some(exercise) => SceneKind::Exercise(Box::new(ExerciseScene {
                play: self.play,
                depiction: self.depiction,
                exercise,
            })),
            None => SceneKind::Playing(Box::new(PlayingScene {
                play: self.play,
                depiction: self.depiction,
                architecture,
                switch_variants: self.switch_variants,
                number_variants,
            })),
        };
        parser.new_scene(self.cast, self.appearance, self.options, kind)
    }
}
