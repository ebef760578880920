//! Adds a remedy to the error of a story that no longer fits its cast: another scene whose story
//! does.
//!
//! An author raises `server = 3` to 5, and the step `count(servers) = 3` fails. We do not know the
//! earlier cast, and solving the story for others would be slow. So we guess which role has
//! changed: the largest that the failing step names, or else the largest of all. A story that names
//! the last actor of that role, and none beyond it, was written for this cast and gets no remedy.

use crate::ParsedScene;
use crate::play::Protocols;
use crate::schema::{RawCast, RawScene};
use diagnostic::{Diagnostic, Severity};
use protocol::program::Role;
use story::errors::{ADD_STEPS_HELP, WITHOUT_STORY_HELP};
use table::toml_reader::Spanned;

/// Extends the help of the first error in the story of `raw`, if one of `scenes` has a story for
/// its cast.
pub(super) fn suggest_other_story(
    raw: &RawScene,
    scenes: &[ParsedScene],
    protocols: &Protocols,
    diagnostics: &mut [Diagnostic],
) -> Option<()> {
    let (error, step) = diagnostics.iter_mut().find_map(|diagnostic| {
        let step = list_steps(raw).find(|step| is_error_in(diagnostic, step))?;
        Some((diagnostic, step))
    })?;

    let protocol = &raw.protocol.as_ref()?.value;
    let roles = &protocols.get(protocol)?.as_ref()?.roles;
    let (role, size) = guess_changed_role(raw, roles, &step.value)?;

    let has_story_for_size = |scene: &&ParsedScene| {
        let has_story = scene.play().is_some_and(|play| {
            play.protocol() == protocol && play.story().has_authored_sentences()
        });
        let index = scene.cast.role_index(&role.name);
        let has_size = index.is_some_and(|index| u32::from(scene.cast.role_size(index)) == size);
        // A scene whose `changes` are wrong has been parsed, and must not suggest itself.
        let is_own = scene.play().map(|play| &play.span().range)
            == raw.protocol.as_ref().map(|name| &name.span.range);
        has_story && has_size && !is_own
    };
    // An optional scene is kept for such a case, while any other already has its slide.
    let others = scenes.iter().filter(has_story_for_size);
    let other = others.min_by_key(|scene| !scene.is_optional)?;

    let remedy = format!(
        "the scene `{name}` has a story for {size} {plural}; to show that one, write `{name}` in \
         the slide's `scene` cell, and undo your change to this cast",
        name = other.name,
        plural = role.plural,
    );
    let help = &mut error.help.get_or_insert_default().text;
    let end = help.find(WITHOUT_STORY_HELP).unwrap_or(help.len());
    // More steps cannot lead to what this cast never does.
    if end == 0 || help[..end].ends_with(ADD_STEPS_HELP) {
        help.replace_range(..end, &remedy);
    } else {
        help.insert_str(end, &format!("\n{remedy}"));
    }
    error.other_scene = Some(other.name.clone());
    Some(())
}

/// Lists the strings of a story that depend on its cast.
fn list_steps(raw: &RawScene) -> impl Iterator<Item = &Spanned<String>> {
    let beats = raw.story.iter();
    beats.flat_map(|beat| {
        [&beat.does, &beat.until, &beat.look, &beat.changes]
            .into_iter()
            .flatten()
    })
}

fn is_error_in(diagnostic: &Diagnostic, step: &Spanned<String>) -> bool {
    let place = &diagnostic.place;
    diagnostic.severity == Severity::Error
        && place.source.path == step.span.source.path
        && step.span.range.contains(&place.range.start)
}

/// Returns the role whose size has probably made `step` fail, with that size.
fn guess_changed_role<'r>(
    raw: &RawScene,
    roles: &'r [Role],
    step: &str,
) -> Option<(&'r Role, u32)> {
    let RawCast::Roles(_, cast) = &raw.cast else {
        return None;
    };
    let groups = cast.iter().filter_map(|(name, size)| {
        let role = roles.iter().find(|role| role.name == name.value)?;
        (*size > 1).then_some((role, *size))
    });
    let is_named =
        |role: &Role| words_of(step).any(|word| word == role.name || word == role.plural);
    let (role, size) = groups.max_by_key(|(role, size)| (is_named(role), *size))?;
    (highest_actor_in_story(raw, role) != Some(size)).then_some((role, size))
}

/// Returns the highest number that a story gives to an actor of a role, as in `server 3`.
fn highest_actor_in_story(raw: &RawScene, role: &Role) -> Option<u32> {
    let numbers = list_steps(raw).flat_map(|step| {
        let pairs = words_of(&step.value).zip(words_of(&step.value).skip(1));
        pairs.filter_map(|(word, next)| next.parse().ok().filter(|_| word == role.name))
    });
    numbers.max()
}

fn words_of(step: &str) -> impl Iterator<Item = &str> {
    let parts = step.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
    parts.filter(|word| !word.is_empty())
}
