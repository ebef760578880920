//! Warns about scenes that no slide shows, and about pictures that are hard to read.

use deck::Deck;
use diagnostic::{Diagnostic, Diagnostics};
use draw::layout::value_size::value_width_percent;
use draw::number::Percent;
use draw::storyboard::Storyboard;
use scene::Scene;
use scene::labels::{MESSAGE_CHARS_MAX, message_label};
use scene::play::Play;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Returns the scenes that no slide names, not even a hidden one, and whose algorithm none offers.
/// Optional scenes are left out.
pub(super) fn find_unused_scenes<'s>(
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

/// The most scenes that a warning names.
const NAMED_SCENES_MAX: usize = 5;

/// Returns one warning for all scenes that no slide shows, however many rows have been deleted.
pub(super) fn unused_scenes_warning(scenes: &[&Scene]) -> Option<Diagnostic> {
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

/// Warns about each kind of message whose label is cut short in the story.
pub(super) fn warn_about_cut_labels(play: &Play, diagnostics: &mut Diagnostics) {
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
pub(super) fn warn_if_picture_text_too_small(
    storyboard: &Storyboard<'_>,
    diagnostics: &mut Diagnostics,
) {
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
