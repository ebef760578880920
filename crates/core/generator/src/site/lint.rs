//! Warns about things that are valid but probably unintended.
//!
//! Every build reports what readers would miss: slides behind a dead end, texts that overflow their
//! slide, and scenes without a slide. `synod check` adds warnings about headlines and pictures that
//! do not fit, stories that are hard to follow, answers that are easy to guess, and colours with
//! low contrast.

use crate::page::slide::fit;
use crate::page::slide::steps::count_text_steps;
use crate::page::slide::text_box::is_caption_too_long;
use crate::page::templates::built_in::DEFAULT_VALUE_COLOURS;
use deck::Deck;
use deck::caption::tree::{Kind, Node, Tree};
use deck::image::has_image_extension;
use deck::measure::WordWidths;
use deck::slides::Slide;
use diagnostic::{Diagnostic, Diagnostics, Source, truncate_for_message};
use draw::layout::value_size::value_width_percent;
use draw::number::Percent;
use draw::storyboard::{Storyboard, Storyboards};
use draw::style::theme::{CONTRAST_MIN, contrast_ratio, parse_colour, parse_theme_colours};
use protocol::format;
use protocol::program::{Rule, Trigger};
use protocol::value::{ActorId, Value};
use scene::Scene;
use scene::appearance::fill::Fill;
use scene::exercise::Exercise;
use scene::exercise::variant::Variant;
use scene::labels::{MESSAGE_CHARS_MAX, message_label};
use scene::play::Play;
use scene::run::JudgedAnswer;
use simulation::timeline::Event;
use simulation::world::World;
use std::collections::BTreeSet;
use std::sync::Arc;
use story::Until;

/// The background colours of a theme, each with the text colours used on it.
const COLOUR_PAIRS: [(&str, &[&str]); 3] = [
    ("paper", &["ink", "muted", "alarm", "house"]),
    (
        "surface",
        &[
            "ink", "muted", "alarm", "client", "server", "replica", "proposer", "acceptor",
            "learner",
        ],
    ),
    (
        "on-accent",
        &[
            "client", "server", "replica", "proposer", "acceptor", "learner",
        ],
    ),
];

/// Warns about slides, texts and scenes that readers cannot see, or not without scrolling.
pub(crate) fn warn_about_unseen_content(
    deck: &Deck,
    storyboards: &Storyboards<'_>,
    scenes: &[Scene],
    diagnostics: &mut Diagnostics,
) {
    let slide_scenes = &storyboards.scenes_by_slide();
    warn_about_navigation_dead_ends(deck, diagnostics);
    warn_about_ignored_cover_parts(&deck.slides[0], slide_scenes[0], diagnostics);
    for (index, slide) in deck.slides.iter().enumerate() {
        warn_about_long_caption(deck, slide, storyboards.of_slide(index), diagnostics);
        diagnostics.extend(misread_caption_warning(slide));
        warn_if_one_by_one_has_no_effect(slide, slide_scenes[index], diagnostics);
    }

    let unused = find_unused_scenes(deck, slide_scenes, scenes);
    diagnostics.extend(unused_scenes_warning(&unused));
}

/// Returns the scenes that no slide names, not even a hidden one, and whose algorithm none offers.
/// Optional scenes are left out.
fn find_unused_scenes<'s>(
    deck: &Deck,
    slide_scenes: &[Option<&Scene>],
    scenes: &'s [Scene],
) -> Vec<&'s Scene> {
    let named: BTreeSet<&String> = deck.scenes_by_row.values().collect();
    let runs = slide_scenes.iter().flatten().flat_map(|scene| &scene.run);
    let offered: Vec<_> = runs.flat_map(|run| &run.algorithm).collect();

    let mut unused = Vec::new();
    for scene in scenes {
        if scene.parsed.is_optional || named.contains(&scene.parsed.name) {
            continue;
        }
        if let Some(algorithm) = scene.parsed.algorithm()
            && offered.iter().any(|other| Arc::ptr_eq(other, algorithm))
        {
            continue;
        }
        unused.push(scene);
    }
    unused
}

/// A longer caption is not taken for the name of a file.
const FILE_NAME_BYTES_MAX: usize = 60;

/// Returns a warning if readers see nothing of a caption, or the source of an image or a table.
fn misread_caption_warning(slide: &Slide) -> Option<Diagnostic> {
    let warning = |message: &str| Diagnostic::warning(slide.span.clone(), message);
    let text = slide.caption.text.trim();
    let tree = &slide.caption.tree;

    if slide.opacity == 0.0 && !text.is_empty() {
        let message = "this slide's text is invisible, because its `opacity` is 0";
        return Some(warning(message).help("to show it, write 1 in that cell"));
    }

    let is_file_name =
        text.contains('.') && !text.contains([':', '\n']) && text.len() <= FILE_NAME_BYTES_MAX;
    let has_markup = tree.has(|kind| !matches!(kind, Kind::Paragraph | Kind::Text(_)));
    if is_file_name && !has_markup && has_image_extension(text) {
        let message = "this slide shows the name of an image, and not the image";
        let name = if text.contains(' ') {
            format!("<{text}>")
        } else {
            text.into()
        };
        return Some(warning(message).help(format!("write `![description]({name})`")));
    }

    if has_table_without_rule(tree) {
        let message = "the lines with `|` on this slide are not shown as a table";
        let help = "write a line such as `--- | ---` below the first of them";
        return Some(warning(message).help(help));
    }
    None
}

/// Whether a paragraph has several lines that look like rows of a table.
fn has_table_without_rule(Tree(blocks): &Tree) -> bool {
    let has_bar = |node: &Node| matches!(&node.kind, Kind::Text(words) if words.contains(" | "));
    let mut paragraphs = blocks.iter().filter(|block| block.kind == Kind::Paragraph);
    paragraphs.any(|paragraph| {
        let lines = paragraph
            .children
            .split(|node| matches!(node.kind, Kind::Break | Kind::SoftBreak));
        lines.filter(|line| line.iter().any(has_bar)).count() > 1
    })
}

/// The most scenes that a warning names.
const NAMED_SCENES_MAX: usize = 5;

/// Returns one warning for all scenes that no slide shows, however many rows have been deleted.
fn unused_scenes_warning(scenes: &[&Scene]) -> Option<Diagnostic> {
    let first = scenes.first()?;
    let named = scenes.iter().take(NAMED_SCENES_MAX);
    let mut names: Vec<String> = named
        .map(|scene| format!("`{}`", scene.parsed.name))
        .collect();
    if scenes.len() > NAMED_SCENES_MAX {
        names.push(format!("{} more", scenes.len() - NAMED_SCENES_MAX));
    }
    let last = names.pop()?;
    let message = if names.is_empty() {
        format!("no slide shows the scene {last}, so it is left out")
    } else {
        let others = names.join(", ");
        format!("no slide shows the scenes {others} and {last}, so they are left out")
    };
    let help = "a new scene needs its name in the `scene` column of a slide; remove one that you \
                no longer need, or keep it with `optional = true`";
    Some(Diagnostic::warning(first.parsed.span.clone(), message).help(help))
}

/// Returns the names of the scenes that slides refer to.
fn used_scene_names(deck: &Deck) -> BTreeSet<&str> {
    deck.slides
        .iter()
        .filter_map(|slide| slide.scene.as_deref())
        .collect()
}

/// Runs the optional checks on the slides, scenes and theme of a deck.
pub(crate) fn run_optional_lints(
    deck: &Deck,
    storyboards: &Storyboards<'_>,
    scenes: &[Scene],
    theme: Option<&Arc<Source>>,
    diagnostics: &mut Diagnostics,
) {
    for slide in &deck.slides {
        warn_about_long_headline(slide, diagnostics);
    }

    let shown = used_scene_names(deck);
    for storyboard in storyboards.all() {
        let scene = storyboard.scene();
        if !shown.contains(scene.parsed.name.as_str()) {
            continue;
        }
        warn_if_picture_text_too_small(storyboard, diagnostics);
        if let Some(exercise) = scene.parsed.exercise() {
            warn_about_guessable_exercise(exercise, scene.exercise_variants(), diagnostics);
        }
        if let Some(run) = &scene.run {
            lint_story(&run.play, diagnostics);
            warn_about_cut_labels(&run.play, diagnostics);
            warn_about_long_correct_answer(&run.answers, diagnostics);
        }
    }

    warn_if_always_never_only_wrong(scenes, diagnostics);
    if let Some(theme) = theme {
        warn_about_low_contrast(theme, diagnostics);
    }
}

/// Warns about each kind of message whose label is cut short in the story.
fn warn_about_cut_labels(play: &Play, diagnostics: &mut Diagnostics) {
    let end = play.world_after_story();
    let handled = play
        .story()
        .events()
        .iter()
        .filter_map(|event| event.outcome.envelope.as_ref());
    let mut reported = BTreeSet::new();
    for envelope in handled.chain(end.flying.iter()) {
        let label = message_label(play.program(), play.cluster(), envelope);
        if label.chars().count() > MESSAGE_CHARS_MAX && reported.insert(envelope.message.name) {
            let name = &play.program().messages[envelope.message.name];
            let message = format!("the label of `{name}` is cut to “{label}”");
            let help =
                format!("write up to {MESSAGE_CHARS_MAX} characters after `as` in its `send`");
            diagnostics.push(Diagnostic::warning(play.span().clone(), message).help(help));
        }
    }
}

/// The font size of values, in pixels at 1280×720, below which their names are no longer legible.
const FONT_SIZE_MIN: i32 = 14;

/// Warns if a picture is too crowded to be legible.
fn warn_if_picture_text_too_small(storyboard: &Storyboard<'_>, diagnostics: &mut Diagnostics) {
    let scene = storyboard.scene();
    let size = storyboard.value_font_size_px();
    if size < FONT_SIZE_MIN {
        let message =
            format!("the values in this picture are only about {size} pixels high at 1280×720");
        let help = match find_widest_register(scene) {
            Some(name) => format!("leave `{name}`, which takes the most room, out of `show`"),
            None => "use a smaller cast".to_string(),
        };
        diagnostics.push(Diagnostic::warning(scene.parsed.span.clone(), message).help(help));
    }
}

/// Returns the name of the register whose column is the widest, with that of its role.
fn find_widest_register(scene: &Scene) -> Option<String> {
    let picture = &scene.picture;
    let registers = picture.cast().actors().flat_map(|actor| {
        let visible = picture.visible_registers(actor);
        visible.map(move |(_, register)| (actor, register))
    });
    let (actor, widest) = registers.max_by_key(|(_, register)| {
        let name_width_percent = Percent::regular_width(&register.name);
        value_width_percent(register).max(name_width_percent)
    })?;

    let role = picture.cast().role_name(actor);
    Some(format!("{role}.{}", widest.register))
}

/// The largest share of an exercise's variants that may have the same answer.
const SAME_ANSWER_PERCENT_MAX: usize = 75;

/// Warns if one answer is right in too many variants.
fn warn_about_guessable_exercise(
    exercise: &Exercise,
    variants: &[Variant],
    diagnostics: &mut Diagnostics,
) {
    let mut n_same = 0;
    for variant in variants {
        let alike = variants.iter().filter(|other| other.has_answer_of(variant));
        n_same = n_same.max(alike.count());
    }

    let n_variants = variants.len();
    if 100 * n_same > SAME_ANSWER_PERCENT_MAX * n_variants {
        let message =
            format!("{n_same} of the {n_variants} variants of this exercise have the same answer");
        let help = "try another number of random steps (`steps`), or ask for fewer variants";
        diagnostics.push(Diagnostic::warning(exercise.span.clone(), message).help(help));
    }
}

/// The maximum number of words in a step of a story: about two lines below the picture.
const WORDS_MAX: usize = 30;
/// The maximum number of sentences in a story that an audience can follow.
const SENTENCES_MAX: usize = 12;
/// The maximum time for which one sentence is shown, in milliseconds.
const BEAT_MS_MAX: u32 = 8_000;

/// Warns about things that make a story hard to follow.
fn lint_story(play: &Play, diagnostics: &mut Diagnostics) {
    let mut start_ms = 0;
    let beats = play
        .story()
        .beats
        .iter()
        .zip(&play.story().schedule.beat_ends_ms);
    for (index, (beat, end_ms)) in beats.enumerate() {
        let duration_ms = end_ms - start_ms;
        start_ms = *end_ms;

        let Some(say) = &beat.say else { continue };
        let mut warn = |message: String, help: &str| {
            diagnostics.push(Diagnostic::warning(say.span.clone(), message).help(help));
        };

        let words = beat.text.split_whitespace().count();
        if words > WORDS_MAX {
            let message = format!("this sentence has {words} words");
            warn(
                message,
                "shorten or split it; about 30 words fit on the two lines below the picture",
            );
        } else if duration_ms > BEAT_MS_MAX {
            let message = format!(
                "this sentence takes {} s to play",
                duration_ms.div_ceil(1_000)
            );
            warn(
                message,
                "split it into two sentences, each with its own `until`",
            );
        }

        // Warn once, at the first sentence beyond the limit.
        if index == SENTENCES_MAX {
            let message = format!("this story has {} sentences", play.story().beats.len());
            warn(
                message,
                "an audience can follow about 12; move the rest to another slide",
            );
        }

        let waits_for_rest = beat.until.iter().any(|until| matches!(until, Until::Rest));
        if waits_for_rest && play.story().events_of_beat(index).is_empty() {
            let message = "nothing happens during this sentence, although it waits for `rest`";
            let help = match find_timed_action_after_beat(play, index) {
                Some(action) => format!(
                    "no message was in flight, but an actor is waiting for a timer; to see it \
                     act, write `until = \"{action}\"`"
                ),
                None => {
                    "no message was in flight; remove `until`, or start an action with `do`".into()
                }
            };
            warn(message.to_string(), &help);
        }

        for actor in mentioned_idle_actors(play, index) {
            let sentence = truncate_for_message(&beat.text);
            let message = format!("“{sentence}” mentions {actor}, which does nothing during it");
            warn(
                message,
                "run `synod tell` to see what happens during each sentence",
            );
        }
    }
}

/// Returns an action with an `after` delay that is enabled at the end of a beat, in the syntax of
/// `until`.
fn find_timed_action_after_beat(play: &Play, beat_index: usize) -> Option<String> {
    let mut world = play.opening().world().clone();
    let n_events: usize = (0..=beat_index)
        .map(|beat_index| play.story().events_of_beat(beat_index).len())
        .sum();
    for event in &play.story().events()[..n_events] {
        world.apply(play.rules(), event.step).ok()?;
    }

    let mut actors = play.cluster().actors();
    actors.find_map(|actor| find_enabled_timed_action(play, &world, actor))
}

/// Returns an enabled action of `actor` with an `after` delay, as `actor: action`.
fn find_enabled_timed_action(play: &Play, world: &World, actor: ActorId) -> Option<String> {
    if !world.actors[actor].alive {
        return None;
    }

    let role = &play.program().roles[play.cluster().role_of(actor)];
    let enabled = world
        .rule_evaluator(play.rules(), actor)
        .enabled_actions()
        .ok()?;
    let rules = enabled.iter().map(|choice| &role.rules[choice.rule]);
    let action = rules
        .filter(|rule| matches!(rule.trigger, Trigger::Action { after: Some(_), .. }))
        .find_map(Rule::action_name)?;

    let name = format::actor_source_name(play.program(), play.cluster(), actor);
    Some(format!("{name}: {action}"))
}

/// Returns the names of the actors that a sentence mentions although they do nothing in its beat
/// and the beat does not wait for them. A beat about something that never happens is exempt,
/// because idleness may be its point.
fn mentioned_idle_actors(play: &Play, beat_index: usize) -> Vec<String> {
    let beat = &play.story().beats[beat_index];
    let events = play.story().events_of_beat(beat_index);
    let is_never = |until: &Until| matches!(until, Until::Never(_));
    if events.is_empty() || beat.until.iter().any(is_never) {
        return Vec::new();
    }

    let idle = play.cluster().actors().filter(|actor| {
        let mut events = events.iter();
        !beat.look.contains(actor) && !events.any(|event| is_involved_in_event(*actor, event))
    });
    let text = beat.text.to_lowercase();
    // "The client" is often mentioned in passing, unlike "client 1" or "Alice".
    idle.map(|actor| {
        format::format_untranslated(play.program(), play.cluster(), &Value::Actor(actor))
    })
    .filter(|name| contains_whole_word(&text, &name.to_lowercase()))
    .collect()
}

fn is_involved_in_event(actor: ActorId, event: &Event) -> bool {
    let outcome = &event.outcome;
    let sender = outcome.envelope.as_ref().map(|envelope| envelope.from);
    // A message can be about an actor that is down: "this belongs to replica 3".
    let carried = outcome
        .envelope
        .iter()
        .flat_map(|envelope| &envelope.message.carries);
    let is_named = carried
        .chain(&outcome.argument)
        .any(|value| *value == Value::Actor(actor));
    outcome.actor == actor || sender == Some(actor) || is_named
}

/// Returns whether `text` contains `name`, and not only as a part of another word.
fn contains_whole_word(text: &str, name: &str) -> bool {
    text.match_indices(name).any(|(offset, name)| {
        let (before, after) = (&text[..offset], &text[offset + name.len()..]);
        !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
    })
}

/// The correct answer may be this many characters longer than the longest other one, or 50% if that
/// is more.
const EXTRA_ANSWER_LENGTH_MAX: usize = 10;

/// Warns if the correct answer is much longer than the others, which gives it away.
fn warn_about_long_correct_answer(answers: &[JudgedAnswer], diagnostics: &mut Diagnostics) {
    let length = |answer: &JudgedAnswer| answer.say.value.chars().count();
    let is_right = |answer: &&JudgedAnswer| answer.is_right == Some(true);
    let Some(right) = answers.iter().find(is_right) else {
        return;
    };

    let others = answers.iter().filter(|answer| !is_right(answer));
    let longest = others.map(length).max().unwrap_or_default();
    let allowed = (longest + EXTRA_ANSWER_LENGTH_MAX).max(longest * 3 / 2);

    if length(right) > allowed {
        let message = "the right answer is much longer than the others";
        let help = "its length gives it away; shorten it, or make the others longer";
        diagnostics.push(Diagnostic::warning(right.say.span.clone(), message).help(help));
    }
}

/// Words that quiz authors tend to use only in wrong answers.
const ABSOLUTE_WORDS: [&str; 2] = ["always", "never"];

/// Warns if several answers of a deck say “always” or “never”, and all of them are wrong.
fn warn_if_always_never_only_wrong(scenes: &[Scene], diagnostics: &mut Diagnostics) {
    let answers = scenes
        .iter()
        .flat_map(|scene| &scene.run)
        .flat_map(|run| &run.answers);
    let all: Vec<&JudgedAnswer> = answers
        .filter(|answer| contains_always_or_never(answer))
        .collect();

    let [first, others @ ..] = all.as_slice() else {
        return;
    };
    if others.is_empty() || all.iter().any(|answer| answer.is_right != Some(false)) {
        return;
    }

    let message = "every answer that says “always” or “never” is wrong";
    let help = "readers notice this pattern; reword these answers, or ask a question where one of \
                them is right";
    let mut warning = Diagnostic::warning(first.say.span.clone(), message).help(help);
    for other in others {
        warning = warning.with_related_span(other.say.span.clone(), "also wrong");
    }
    diagnostics.push(warning);
}

fn contains_always_or_never(answer: &JudgedAnswer) -> bool {
    let text = answer.say.value.to_lowercase();
    let mut words = text.split(|letter: char| !letter.is_alphanumeric());
    words.any(|word| ABSOLUTE_WORDS.contains(&word))
}

/// Warns about what the first slide ignores if it has no title, and so is the cover.
fn warn_about_ignored_cover_parts(
    first_slide: &Slide,
    scene: Option<&Scene>,
    diagnostics: &mut Diagnostics,
) {
    if !first_slide.title.text.is_empty() {
        return;
    }
    let Some(play) = scene.and_then(Scene::play) else {
        return;
    };
    let has_sentences = play.story().has_authored_sentences();
    let has_dare = play.search().is_dare();
    let parts = [
        ("the sentences of `story`", has_sentences),
        ("`guess`", !play.answers().is_empty()),
        ("`buttons`", !play.controls().buttons.is_empty()),
        ("`dare`", has_dare),
    ];

    for (part, _) in parts.into_iter().filter(|(_, is_present)| *is_present) {
        let message = format!("a first slide without a title is the cover, which ignores {part}");
        let help = "give this slide a title, or insert an empty cover above it";
        diagnostics.push(Diagnostic::warning(first_slide.span.clone(), message).help(help));
    }
}

/// Warns about slides whose disabled buttons leave readers stuck.
fn warn_about_navigation_dead_ends(deck: &Deck, diagnostics: &mut Diagnostics) {
    let last = deck.slides.len().saturating_sub(1);
    for (index, slide) in deck.slides.iter().enumerate() {
        let can_go_on = slide.navigation.next && index < last;
        let can_go_back = slide.navigation.back && index > 0;

        // A deck with a single slide has nowhere to go.
        let (message, help) = if !can_go_on && !can_go_back && last > 0 {
            (
                "this slide has neither a Next nor a Back button",
                "set `prevenabled` or `nextenabled` to 1",
            )
        } else if !can_go_on && index < last {
            (
                "more slides follow, but this slide has no Next button",
                "set `nextenabled` to 1",
            )
        } else {
            continue;
        };
        diagnostics.push(Diagnostic::warning(slide.span.clone(), message).help(help));
    }
}

/// The maximum number of lines in a headline that still leaves room for the picture.
const HEADLINE_LINES_MAX: usize = 2;

fn warn_about_long_headline(slide: &Slide, diagnostics: &mut Diagnostics) {
    let words = WordWidths::measure(slide.heading_text());
    let n_lines = words.count_wrapped_lines(fit::HEADLINE_FONT_SIZE_MIN, fit::SLIDE_WIDTH);

    if n_lines > HEADLINE_LINES_MAX {
        let message = format!(
            "this headline takes about {n_lines} lines; at 1280×720 there is room for \
             {HEADLINE_LINES_MAX}"
        );
        let help = "shorten it, and move the explanation to the caption";
        diagnostics.push(Diagnostic::warning(slide.span.clone(), message).help(help));
    }
}

/// Warns about a caption that makes readers scroll.
fn warn_about_long_caption(
    deck: &Deck,
    slide: &Slide,
    storyboard: Option<&Storyboard<'_>>,
    diagnostics: &mut Diagnostics,
) {
    let caption = &slide.caption;
    let fits = match storyboard {
        Some(storyboard) => !is_caption_too_long(deck, slide, storyboard.scene()),
        None => fit::fits_below_headline(caption, !caption.images.figures.is_empty()),
    };

    if !fits {
        let message = "this text does not fit at 1280×720, so readers have to scroll";
        let help = "shorten it, or split the slide in two";
        diagnostics.push(Diagnostic::warning(slide.span.clone(), message).help(help));
    }
}

/// Warns if the author asks for points to appear one by one, but none does.
fn warn_if_one_by_one_has_no_effect(
    slide: &Slide,
    scene: Option<&Scene>,
    diagnostics: &mut Diagnostics,
) {
    let asks_for_steps = slide.is_one_by_one || slide.caption.n_steps > 0;
    if !asks_for_steps || count_text_steps(slide, scene) > 0 {
        return;
    }

    let (message, help) = if slide.caption.n_steps > 0 {
        (
            "these bullet points appear all at once, because this slide has an animation",
            "move them to a separate slide, or turn them into sentences of the story",
        )
    } else {
        (
            "this slide has no bullet points to reveal one by one",
            "start each line in the `subtitle` column with `- `",
        )
    };
    diagnostics.push(Diagnostic::warning(slide.span.clone(), message).help(help));
}

/// Warns about text colours with too little contrast, in light and in dark mode.
fn warn_about_low_contrast(theme: &Arc<Source>, diagnostics: &mut Diagnostics) {
    let colours = parse_theme_colours(&theme.text);
    let defaults = parse_theme_colours(DEFAULT_VALUE_COLOURS);
    let fills = Fill::ALL.into_iter().chain(Fill::SHADES);
    let fills: Vec<String> = fills.map(|fill| format!("value-{}", fill.name())).collect();
    let pairs = COLOUR_PAIRS
        .iter()
        .flat_map(|(ground, texts)| texts.iter().map(move |text| (*ground, *text)))
        .chain(fills.iter().map(|fill| (fill.as_str(), "on-value")));

    for (ground, text) in pairs {
        let look_up = |name: &str| colours.get(name).or_else(|| defaults.get(name));
        // The warning points at a colour that the theme sets, which may be only one of the two.
        let blamed = if text == "on-value" {
            [ground, text]
        } else {
            [text, ground]
        };
        let own = blamed.into_iter().find_map(|name| colours.get(name));
        let (Some(background), Some(foreground), Some(own)) = (look_up(ground), look_up(text), own)
        else {
            continue;
        };

        for (mode_index, mode) in ["light", "dark"].into_iter().enumerate() {
            let span = theme.span(own.range.clone());
            let (Some(background), Some(foreground)) = (
                parse_colour(&background.modes[mode_index]),
                parse_colour(&foreground.modes[mode_index]),
            ) else {
                let message = format!("cannot check the contrast of `{text}` on `{ground}`");
                let help = "write colours as `#rrggbb`";
                diagnostics.push(Diagnostic::warning(span, message).help(help));
                // The message does not name the mode, so one is enough for both.
                break;
            };

            let ratio = contrast_ratio(background, foreground);
            if ratio < CONTRAST_MIN {
                let message = format!(
                    "`{text}` on `{ground}` has a contrast ratio of {ratio:.1}:1 in {mode} mode"
                );
                let help = "use a ratio of at least 4.5:1 to keep text readable";
                diagnostics.push(Diagnostic::warning(span, message).help(help));
            }
        }
    }
}
