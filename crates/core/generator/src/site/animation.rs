//! Turns a scene of a deck into a picture that moves by itself, and chooses one for the front page.

use crate::page::documents::picture;
use crate::page::templates::Templates;
use crate::site::content::{find_playable_scene, load_for_export};
use crate::site::inputs::Inputs;
use deck::Deck;
use diagnostic::{Diagnostic, Diagnostics, has_errors, suggest};
use draw::animation;
use draw::animation::AnimatedSvg;
use draw::storyboard::Storyboard;
use scene::Scene;
use scene::play::Play;

/// The maximum duration of an animation, in seconds.
const ANIMATION_SECONDS_MAX: u32 = 120;

/// Renders the story of the scene `name` as an animated SVG, translated if `language` is given.
/// Adds errors to `diagnostics`; returns `None` if there is one.
pub fn render_scene_animation(
    inputs: &Inputs,
    name: &str,
    language: Option<&str>,
    diagnostics: &mut Diagnostics,
) -> Option<AnimatedSvg> {
    let (content, files) = load_for_export(inputs, language, diagnostics)?;
    let deck = content.deck.as_ref().filter(|_| !has_errors(diagnostics))?;
    let (scene, run) = find_playable_scene(&content.scenes, name, &inputs.content, diagnostics)?;

    if let Some((message, help)) = reason_scene_cannot_be_animated(name, &run.play) {
        diagnostics.push(Diagnostic::error(scene.parsed.span.clone(), message).help(help));
        return None;
    }

    let templates = Templates::new(&files, &deck.settings.theme, &content.words, diagnostics)
        .for_deck(&content.looks, &content.images);
    let svg = picture::render_animated_svg(deck, scene, run, &content.looks, &templates);
    (!has_errors(diagnostics)).then_some(svg)
}

/// Chooses the scene that represents the deck on the front page: the author's choice, or else the
/// last of the scenes with the most beats.
pub(super) fn choose_front_page_scene<'a>(
    deck: &Deck,
    storyboards: &'a [Storyboard<'a>],
    diagnostics: &mut Diagnostics,
) -> Option<&'a Storyboard<'a>> {
    let is_needed =
        |scene: &Scene| !scene.parsed.is_optional || deck.uses_scene(&scene.parsed.name);
    let longest = || {
        animatable_scenes(storyboards)
            .filter(|(storyboard, _)| is_needed(storyboard.scene()))
            .max_by_key(|(_, play)| play.story().beats.len())
    };
    let Some(chosen) = &deck.settings.picture else {
        return longest().map(|(storyboard, _)| storyboard);
    };

    let is_chosen = |scene: &Scene| scene.parsed.name == chosen.value;
    let chosen_scene =
        animatable_scenes(storyboards).find(|(storyboard, _)| is_chosen(storyboard.scene()));
    // A scene whose run is still to be found by a search has no story yet, so we do not warn about
    // it.
    let is_searched = |scene: &Scene| {
        scene
            .play()
            .is_some_and(|play| play.search().query().is_some())
    };
    let mut scenes_of_name = storyboards
        .iter()
        .map(Storyboard::scene)
        .filter(|scene| is_chosen(scene));

    if chosen_scene.is_none() && !scenes_of_name.any(is_searched) {
        let name = &chosen.value;
        let message = format!("there is no scene `{name}` with a story or demo to show");
        let names = animatable_scenes(storyboards)
            .map(|(storyboard, _)| storyboard.scene().parsed.name.as_str());
        let warning = Diagnostic::warning(chosen.span.clone(), message);
        diagnostics.push(warning.help(suggest::unknown_name_help(name, names)));
    }

    chosen_scene
        .or_else(longest)
        .map(|(storyboard, _)| storyboard)
}

/// Returns an error message and a hint if a scene cannot be animated.
fn reason_scene_cannot_be_animated(name: &str, play: &Play) -> Option<(String, String)> {
    let seconds = animation::loop_duration_ms(play).div_ceil(1000);
    if play.story().beats.is_empty() && play.search().query().is_some() {
        Some((
            format!("the run that `{name}` shows has not been found yet"),
            "run `synod verify` to find it".to_string(),
        ))
    } else if play.story().beats.is_empty() {
        Some((
            format!("nothing happens in `{name}` until a reader clicks"),
            "give it a `story` or a `demo`".to_string(),
        ))
    } else if seconds > ANIMATION_SECONDS_MAX {
        Some((
            format!(
                "`{name}` takes {seconds} s, but a picture can last at most \
                 {ANIMATION_SECONDS_MAX} s"
            ),
            format!("shorten the story; run `synod tell {name}` to see what happens in it"),
        ))
    } else {
        None
    }
}

/// Returns the scenes that have a story or a demo that is short enough to animate.
fn animatable_scenes<'a>(
    storyboards: &'a [Storyboard<'a>],
) -> impl Iterator<Item = (&'a Storyboard<'a>, &'a Play)> + Clone {
    let plays = storyboards
        .iter()
        .filter_map(|storyboard| Some((storyboard, storyboard.scene().play()?)));
    plays.filter(|(_, play)| {
        let seconds = animation::loop_duration_ms(play).div_ceil(1000);
        !play.story().beats.is_empty() && seconds <= ANIMATION_SECONDS_MAX
    })
}
