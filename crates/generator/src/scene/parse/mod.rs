//! Turns the keys of a scene into its picture and its options, and reports invalid ones.

mod arrows;
pub(crate) mod callout_keys;
pub(crate) mod emphasis_keys;
pub mod numbers;
pub mod options;
pub mod picture_keys;
mod question_keys;
pub(crate) mod script;
pub(crate) mod setup;
pub mod switches;
pub(crate) mod view_keys;

use crate::diagnostic::help::Help;
use crate::diagnostic::reader::Reader;
use crate::diagnostic::{Diagnostics, Source, Span, has_errors, suggest};
use crate::measure;
use crate::scene::algorithm::Algorithm;
use crate::scene::cast::{ACTORS_PER_ROLE_MAX, Actor, Cast, ROLES_MAX, RoleNames};
use crate::scene::diagram::Diagram;
use crate::scene::exercise::resolve::{report_conflicting_keys, resolve_exercise};
use crate::scene::parse::arrows::resolve_arrows;
use crate::scene::parse::callout_keys::resolve_callouts;
use crate::scene::parse::emphasis_keys::apply_emphasis_keys;
use crate::scene::parse::numbers::Combination;
use crate::scene::parse::options::warn_about_ignored_keys;
use crate::scene::parse::picture_keys::{build_scene_without_play, inherit_from_earlier_scene};
use crate::scene::parse::question_keys::{resolve_ask, resolve_preview};
use crate::scene::parse::script::Script;
use crate::scene::parse::setup::{PlayResolver, SceneEnvironment};
use crate::scene::parse::switches::warn_about_omitted_blocks;
use crate::scene::picture::labels::displayed_registers_of_actor;
use crate::scene::picture::sequence_diagram::SequenceDiagramSettings;
use crate::scene::play::Play;
use crate::scene::schema::{CAST_HELP, ProtocolUse, RawCast, RawScene, SceneKey};
use crate::scene::{ParsedScene, View, homework};
use crate::simulation::fault::FaultSet;
use crate::table::toml_reader::{self, Spanned, TableReader};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The width of an answer that leaves room for a text beside it, in percent of its font size.
const SHORT_ANSWER_WIDTH: i32 = 1500;

/// Parses all scenes of a deck in source order. Errors go to `diagnostics`.
pub fn parse_scenes(
    source: &Arc<Source>,
    deck: SceneEnvironment<'_>,
    diagnostics: &mut Diagnostics,
) -> Vec<ParsedScene> {
    let scenes = toml_reader::parse(source, diagnostics, |keys| parse_scene_tables(keys, deck));
    // Keys refer to the original texts, and must be valid whichever player draws them.
    let adapt = |mut scene: ParsedScene| {
        if let Some(translation) = deck.translation {
            let span = scene.span.clone();
            scene = scene.translated(&|text| translation.translate_at(text, &span));
        }
        if !deck.value_names.is_empty() {
            scene = scene.translated(&|text| deck.value_names.replace_in(text));
        }
        if deck.needs_cards {
            scene.into_cards()
        } else {
            scene
        }
    };
    scenes.into_iter().flatten().map(adapt).collect()
}

fn parse_scene_tables(mut keys: TableReader<'_>, deck: SceneEnvironment<'_>) -> Vec<ParsedScene> {
    let tables = keys
        .take_table("scene")
        .map(TableReader::into_table_entries);
    keys.report_unknown_keys();

    let mut scenes = Vec::new();
    for (name, keys) in tables.unwrap_or_default() {
        let scene = parse_scene(&name, keys, deck, &scenes);
        scenes.extend(scene);
    }
    scenes
}

/// Builds a scene that shows rules. Its cast has one actor of each role, for the colours of roles
/// and for thumbnails.
fn build_algorithm_scene(
    name: &Spanned<String>,
    raw: &RawScene,
    filled_keys: &[Spanned<String>],
    deck: SceneEnvironment<'_>,
    reader: &Reader,
) -> Option<ParsedScene> {
    let is_allowed = |key: &str| Algorithm::KEYS.iter().any(|it| it.name() == key);
    let others = filled_keys
        .iter()
        .filter(|it| SceneKey::from_name(&it.value).is_some());
    for key in others.filter(|it| !is_allowed(&it.value)) {
        let message = format!(
            "a scene with `rules` is a figure, so it cannot have `{}`",
            key.value
        );
        let help = "put `protocol` and `rules` in a scene of their own; to show the rule that has \
                    just run beside a picture, write `code = true`";
        reader.error(&key.span, message, help);
    }

    let protocol = raw.protocol.as_ref()?;
    let mut program = deck.find_protocol(protocol, reader)?;
    for role in &mut Arc::make_mut(&mut program).roles {
        role.called = deck.role_names.get(&role.name).cloned();
    }
    let algorithm = Algorithm::resolve(raw, &protocol.value, program, reader)?;
    let roles = algorithm.roles.iter().take(ROLES_MAX);
    let cast = Cast {
        roles: roles
            .map(|(role, _)| (algorithm.program.roles[*role].name.clone(), 1))
            .collect(),
        display_names: deck.role_names.clone(),
    };
    let mut scene = build_scene_without_play(name, raw, cast, deck.words, reader);
    scene.algorithm = Some(algorithm.into());
    Some(scene)
}

/// Parses one scene, with a variant for each combination of its numbers. It may continue one of the
/// `earlier_scenes`. Returns `None` after errors that leave nothing to draw.
fn parse_scene(
    name: &Spanned<String>,
    keys: TableReader<'_>,
    deck: SceneEnvironment<'_>,
    earlier_scenes: &[ParsedScene],
) -> Option<ParsedScene> {
    let reader = keys.reader;
    let (filled_keys, has_protocol_key) = (
        keys.unread_keys(),
        keys.contains_key(SceneKey::Protocol.name()),
    );
    let raw = RawScene::parse(keys);
    if has_protocol_key {
        check_keys_that_forbid_protocol(&raw, &filled_keys, reader);
    } else if !raw.story.is_empty() {
        return build_scripted_scene(name, &raw, &filled_keys, deck, reader);
    }
    if raw.protocol.is_none() {
        check_keys_that_need_protocol(&filled_keys, deck, reader);
    } else if raw.exercise.is_some() {
        report_conflicting_keys(&filled_keys, reader);
    }

    homework::check_keys(&raw, &filled_keys, reader);

    if raw.rules.all.is_some() || !raw.rules.names.is_empty() {
        return build_algorithm_scene(name, &raw, &filled_keys, deck, reader);
    }
    if let Some(first) = raw.bookkeeping.first() {
        let message = "this scene has no `rules`, so there is no figure to leave this out of";
        reader.error(
            &first.span,
            message,
            "add `rules = true`, or remove `bookkeeping`",
        );
    }

    build_scene(name, &raw, deck, earlier_scenes, reader)
}

/// Builds a scene that has a story, but no protocol.
fn build_scripted_scene(
    name: &Spanned<String>,
    raw: &RawScene,
    filled_keys: &[Spanned<String>],
    deck: SceneEnvironment<'_>,
    reader: &Reader,
) -> Option<ParsedScene> {
    // The keys are first read as those of a still picture, which gives the opening.
    let first_reader = Reader::new(&reader.source);
    script::check_keys(raw, filled_keys, &first_reader);
    let script = resolve_cast(&raw.cast, name, None, deck, &first_reader).and_then(|cast| {
        let opening = build_scene_without_play(name, raw, cast, deck.words, &first_reader);
        Script::write(raw, &opening, deck, &first_reader)
    });
    let diagnostics = first_reader.into_diagnostics();
    if has_errors(&diagnostics) {
        return reader.report_all(diagnostics).into_none();
    }

    let script = script?;
    let deck = SceneEnvironment {
        protocols: &script.protocols,
        role_names: &script.role_names,
        ..deck
    };
    let second_reader = Reader::new(&reader.source);
    let scene = build_scene(name, &script.raw, deck, &[], &second_reader);
    reader.report_all(script::in_authors_words(
        second_reader.into_diagnostics(),
        raw,
    ));

    // Readers cannot even undo the faults of this story.
    let mut scene = scene?;
    scene.play.as_mut()?.faults = FaultSet::default();
    Some(scene)
}

/// Builds a scene whose keys fit together.
fn build_scene(
    name: &Spanned<String>,
    raw: &RawScene,
    deck: SceneEnvironment<'_>,
    earlier_scenes: &[ParsedScene],
    reader: &Reader,
) -> Option<ParsedScene> {
    let after = raw.after.as_ref();
    let previous =
        after.and_then(|after| resolve_continued_scene_index(reader, after, earlier_scenes));
    let cast = resolve_cast(
        &raw.cast,
        name,
        previous.map(|index| &earlier_scenes[index]),
        deck,
        reader,
    )?;

    let build = |raw: &RawScene, cast: Cast, reader: &Reader| {
        let mut scene = build_scene_without_play(name, raw, cast, deck.words, reader);
        if let Some(index) = previous {
            inherit_from_earlier_scene(
                reader,
                &mut scene,
                &earlier_scenes[index],
                index,
                raw.dead.is_some(),
            );
        }
        resolve_and_attach_play(&mut scene, raw, deck, reader)?;
        Some(scene)
    };
    let mut scene = build(raw, cast, reader)?;
    scene.options.callouts = resolve_callouts(raw, &scene, reader);
    scene.options.arrows = resolve_arrows(raw, &scene, reader).into();
    scene.options.preview = resolve_preview(raw, reader);
    scene.options.ask = resolve_ask(raw, reader);

    let build_variant = |combination: &Combination, reader: &Reader| {
        let (raw, cast) = numbers::variant_with_numbers(combination, raw, &scene.cast);
        build(&raw, cast, reader)
    };
    scene.number_variants = numbers::build_number_variants(&scene, build_variant, reader);
    hide_values_beside_lines(&mut scene);
    Some(scene)
}

/// Adds the play and the kind of `picture` to a scene. Returns `None` if it cannot be played.
fn resolve_and_attach_play(
    scene: &mut ParsedScene,
    raw: &RawScene,
    deck: SceneEnvironment<'_>,
    reader: &Reader,
) -> Option<()> {
    if raw.picture.as_ref().is_some_and(|it| it.value == "cards") {
        scene.view = View::Cards;
    }
    let picture = (raw.picture.as_ref()).filter(|it| !["cards", "shapes"].contains(&&*it.value));
    let has_lines =
        picture.is_some_and(|picture| validate_sequence_diagram_key(reader, picture, scene, raw));
    let outlined = scene.cluster.iter().flat_map(|it| &it.actors);
    (scene.options.outlined_roles).extend(outlined.map(|it| it.role));
    if let Some(actor) = raw.cluster.iter().flat_map(|it| &it.actors).next()
        && (raw.protocol.is_some() || scene.view == View::Cards)
    {
        let message = "only a static picture of shapes can have a `cluster` of actors";
        let help = "use `roles`, or `outline` in a scene with a protocol";
        reader.error(&actor.span, message, help);
    }
    let Some(protocol) = &raw.protocol else {
        view_keys::apply_view_keys(scene, raw, reader);
        return Some(());
    };

    let dead: Vec<Actor> = scene.dead.iter().copied().collect();
    let resolver = PlayResolver {
        raw,
        protocol,
        cast: &scene.cast,
        dead: &dead,
        deck,
        reader,
    };
    let (mut play, switch_variants) = resolver.build_play()?;
    if raw.homework && play.drive.has_manual_delivery() {
        play.set_homework(&scene.name, raw, reader);
    }
    if raw.story.iter().any(|beat| !beat.changes.is_empty()) {
        play.story_states().check(&raw.story, &scene.name, reader);
    }
    warn_about_ignored_keys(raw, &play.program, reader);
    warn_about_omitted_blocks(raw, &play, reader);
    add_opening_state(scene, &play, reader);
    (scene.play, scene.switch_variants) = (Some(play), switch_variants);
    view_keys::apply_view_keys(scene, raw, reader);
    scene.diagram = Diagram::resolve(raw, scene, reader);

    scene.sequence_diagram = has_lines.then(|| SequenceDiagramSettings {
        hidden: hidden_registers(scene),
    });
    apply_emphasis_keys(scene, raw, reader);
    scene.exercise = (raw.exercise.as_ref()).and_then(|it| resolve_exercise(it, scene, reader));
    scene.options.has_checkboxes = (scene.exercise.iter().zip(&scene.play))
        .any(|(it, play)| it.problem.is_answered_in_picture(play));
    scene.options.n_control_rows = count_control_rows(scene, raw);
    Some(())
}

/// Adds the registers with which a play opens, and the actors that have crashed by then.
fn add_opening_state(scene: &mut ParsedScene, play: &Play, reader: &Reader) {
    if !scene.registers.is_empty() {
        let help = "remove `registers`; the quoted labels in the protocol determine what is shown";
        let message = "a scene cannot have both `protocol` and `registers`";
        reader.error(&play.span, message, help);
    }

    for id in play.cluster.actors() {
        let Some(actor) = play.actor_id_to_cast_actor(&scene.cast, id) else {
            continue;
        };
        let registers = displayed_registers_of_actor(play, &play.opening, id);
        if !registers.is_empty() {
            scene.registers.insert(actor, registers);
        }
        if !play.opening.actors[id].alive {
            scene.dead.insert(actor);
        }
    }
}

fn hidden_registers(scene: &ParsedScene) -> BTreeSet<String> {
    let hidden = scene.registers.iter().flat_map(|(actor, registers)| {
        let role = scene.cast.role_name(*actor);
        let hidden = registers.iter().filter(|it| it.is_hidden);
        hidden.map(move |it| format!("{role}.{}", it.register))
    });
    hidden.collect()
}

/// Returns how many rows the answers and other controls of a scene take from its picture.
fn count_control_rows(scene: &ParsedScene, raw: &RawScene) -> i32 {
    match &scene.exercise {
        Some(_) => i32::from(!scene.options.has_checkboxes),
        None => {
            let has_answer_row = !raw.guess.is_empty() && !are_answers_beside_text(scene, raw);
            i32::from(has_answer_row || !raw.buttons.is_empty())
                + i32::from(!raw.numbers.is_empty())
        }
    }
}

/// Returns whether a scene has two short answers, which are no higher than the text beside them.
fn are_answers_beside_text(scene: &ParsedScene, raw: &RawScene) -> bool {
    let has_verdicts = (scene.play.iter()).any(|it| it.displayed_judge_claims().next().is_some());
    let mut answers = scene.play.iter().flat_map(|it| &it.answers);
    raw.guess.len() == 2
        && !has_verdicts
        && raw.numbers.is_empty()
        && answers.all(|it| measure::bold_text_width(&it.say.value, 100) <= SHORT_ANSWER_WIDTH)
}

/// A sequence diagram shows values at its events, so none stand beside its actors. They are hidden
/// last, because `show` chooses which ones the diagram has.
fn hide_values_beside_lines(scene: &mut ParsedScene) {
    if scene.sequence_diagram.is_some() {
        let registers = scene.registers.values_mut().flatten();
        registers.for_each(|register| register.is_hidden = true);
    }
    scene
        .number_variants
        .iter_mut()
        .for_each(hide_values_beside_lines);
}

/// Whether `picture` asks for a sequence diagram that can be drawn. Reports unknown pictures, and
/// keys that conflict with one.
fn validate_sequence_diagram_key(
    reader: &Reader,
    picture: &Spanned<String>,
    scene: &ParsedScene,
    raw: &RawScene,
) -> bool {
    if picture.value != "lines" {
        let help = "write \"lines\" for one timeline per actor, \"cards\" for a card with each \
                    actor's values, or \"shapes\" for just the actors; or remove this key";
        let help = Help {
            text: help.to_string(),
            ..suggest::unknown_name_help(&picture.value, ["lines", "cards", "shapes"])
        };
        let message = format!("`{}` is not a valid value for `picture`", picture.value);
        reader.error(&picture.span, message, help);
        return false;
    }

    let drive = raw.drive.as_ref();
    let (message, help) = if raw.protocol.is_none() {
        (
            "this scene has no protocol, so its timelines would be empty",
            "give it a `story` or a `protocol`",
        )
    } else if drive.is_some_and(|drive| drive.value == "network") {
        (
            "readers cannot deliver messages in a picture with timelines",
            "remove `picture`, or use another `drive`",
        )
    } else if scene.cluster.is_some() || !scene.bubbles.is_empty() {
        (
            "a picture with timelines has no room for `says` and `cluster`",
            "remove `says` and `cluster`, or remove `picture`",
        )
    } else {
        if scene.channels.is_some() {
            let message = "a picture with timelines ignores `channels`";
            reader.warning(
                &picture.span,
                message,
                "remove either `channels` or `picture`",
            );
        }
        return true;
    };
    reader.error(&picture.span, message, help);
    false
}

/// Returns the index of the scene that `after` names, which must be a still picture.
fn resolve_continued_scene_index(
    reader: &Reader,
    after: &Spanned<String>,
    earlier_scenes: &[ParsedScene],
) -> Option<usize> {
    let index = earlier_scenes
        .iter()
        .position(|scene| scene.name == after.value);
    let Some(index) = index else {
        let message = format!("there is no scene `{}` above this one", after.value);
        let all = earlier_scenes.iter().map(|scene| scene.name.as_str());
        let remedy = suggest::unknown_name_help(&after.value, all);
        return reader.error(&after.span, message, remedy).into_none();
    };

    if earlier_scenes[index].play.is_some() {
        let message = format!(
            "`{}` has a protocol, so `after` cannot continue it",
            after.value
        );
        let help = "name a scene without a `protocol`";
        return reader.error(&after.span, message, help).into_none();
    }
    Some(index)
}

/// Reports the first key that is only for still pictures, in a scene that has a protocol.
fn check_keys_that_forbid_protocol(
    raw: &RawScene,
    filled_keys: &[Spanned<String>],
    reader: &Reader,
) {
    // The error points at the first string of the value, if there is one to point at.
    let error_span = |key: &SceneKey| match key {
        SceneKey::After => raw.after.as_ref(),
        SceneKey::Names => raw.names.first().map(|(_, name)| name),
        SceneKey::Messages => raw.messages.first(),
        _ => filled_keys.iter().find(|filled| filled.value == key.name()),
    };

    let keys = SceneKey::ALL.iter();
    let mut forbidden = keys.filter(|key| key.spec().protocol == ProtocolUse::Forbidden);
    if let Some(text) = forbidden.find_map(error_span) {
        let message = "this key is only for static pictures, but this scene has a protocol";
        reader.error(&text.span, message, "remove either this key or `protocol`");
    }
}

/// Reports the keys that need a protocol, in a scene that has none.
fn check_keys_that_need_protocol(
    filled_keys: &[Spanned<String>],
    deck: SceneEnvironment<'_>,
    reader: &Reader,
) {
    let keys_with = |protocol: ProtocolUse| {
        filled_keys.iter().filter(move |filled| {
            SceneKey::from_name(&filled.value).is_some_and(|key| key.spec().protocol == protocol)
        })
    };
    let help = &*match deck.protocols.keys().next() {
        Some(name) => format!("add one, such as `protocol = \"{name}\"`, or remove this key"),
        None => "remove this key, or write protocols/NAME.protocol and add `protocol = \"NAME\"`; \
                 a `story` also plays without one"
            .to_string(),
    };

    // All of them have the same remedy, so one error is enough.
    if let Some(key) = keys_with(ProtocolUse::Required).next() {
        let message = "this key needs a protocol, but this scene has none";
        reader.error(&key.span, message, help);
        return;
    }
    for key in keys_with(ProtocolUse::Expected) {
        let message = format!("this scene has no protocol, so `{}` is ignored", key.value);
        reader.warning(&key.span, message, help);
    }
}

/// Returns the cast of a scene: its own, or that of the scene that it continues.
fn resolve_cast(
    raw: &RawCast,
    scene_name: &Spanned<String>,
    previous: Option<&ParsedScene>,
    deck: SceneEnvironment<'_>,
    reader: &Reader,
) -> Option<Cast> {
    if let Some(previous) = previous {
        if let RawCast::Roles(span, _) = raw {
            let message = format!(
                "this scene already inherits its cast from `{}`",
                previous.name
            );
            reader.error(span, message, "remove either `cast` or `after`");
        }
        return Some(previous.cast.clone());
    }

    match raw {
        RawCast::Roles(span, roles) => Some(build_cast(roles, span, deck.role_names, reader)),
        RawCast::Invalid => None,
        RawCast::Missing => {
            let message = format!("scene `{}` has no cast", scene_name.value);
            reader
                .error(&scene_name.span, message, CAST_HELP)
                .into_none()
        }
    }
}

/// Builds a cast, and checks the names and the sizes of its roles.
fn build_cast(
    roles: &[(Spanned<String>, u32)],
    span: &Span,
    role_names: &RoleNames,
    reader: &Reader,
) -> Cast {
    let mut cast = Cast {
        display_names: role_names.clone(),
        ..Cast::default()
    };

    let mut spans = Vec::new();

    for (role, number) in roles.iter().cloned() {
        if number == 0 || number > u32::from(ACTORS_PER_ROLE_MAX) {
            let message = format!("a cast must have 1 to {ACTORS_PER_ROLE_MAX} actors per role");
            let help = match number {
                0 => "remove roles that have no actors",
                _ => "use fewer actors",
            };
            reader.error(&role.span, message, help);
        }

        if !is_valid_role_name(&role.value) {
            let message = format!("`{}` is not a valid role name", role.value);
            let help = "use up to 16 lower-case letters from a to z, like `acceptor`; to show \
                        readers a different name, set `name` in deck.toml";
            reader.error(&role.span, message, help);
        }

        // Continue with a valid size, so that other errors are found, too.
        let number = number.clamp(1, ACTORS_PER_ROLE_MAX.into()) as u8;
        cast.roles.push((role.value, number));
        spans.push(role.span);
    }

    if !(1..=ROLES_MAX).contains(&cast.roles.len()) {
        let message = format!("a cast must have 1 to {ROLES_MAX} roles");
        reader.error(span, message, "write `cast = { client = 1, server = 1 }`");
    }

    check_distinct_display_names(reader, &cast, &spans);
    cast
}

/// Reports roles that readers could not tell apart.
fn check_distinct_display_names(reader: &Reader, cast: &Cast, spans: &[Span]) {
    let mut display_names: Vec<&str> = Vec::new();

    for (index, (role, _)) in cast.roles.iter().enumerate() {
        let name = cast
            .display_names
            .get(role)
            .map_or(role, |called| &called.one);
        if let Some(other) = display_names.iter().position(|other| other == name) {
            let other = &cast.roles[other].0;
            let message = format!("the name `{name}` is shown for both `{role}` and `{other}`");
            let help = "give one of them a different `name` in deck.toml";
            reader.error(&spans[index], message, help);
        }

        display_names.push(name);
    }
}

fn is_valid_role_name(role: &str) -> bool {
    (1..=16).contains(&role.len()) && role.bytes().all(|byte| byte.is_ascii_lowercase())
}
