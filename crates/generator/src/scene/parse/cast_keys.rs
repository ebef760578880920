//! Turns the keys `cast` and `after` into the cast of a scene: its own, or an inherited one.

use crate::diagnostic::reader::Reader;
use crate::diagnostic::{Span, suggest};
use crate::scene::ParsedScene;
use crate::scene::cast::{ACTORS_PER_ROLE_MAX, Cast, ROLES_MAX, RoleNames};
use crate::scene::parse::picture_keys::ContinuedScene;
use crate::scene::parse::setup::SceneEnvironment;
use crate::scene::schema::{CAST_HELP, RawCast};
use crate::table::toml_reader::Spanned;

/// The maximum number of letters in the name of a role.
const ROLE_NAME_CHARS_MAX: usize = 16;

/// Returns the scene that `after` names, which must be a still picture.
pub(super) fn resolve_continued_scene<'a>(
    after: &Spanned<String>,
    earlier_scenes: &'a [ParsedScene],
    reader: &Reader,
) -> Option<ContinuedScene<'a>> {
    let index = earlier_scenes
        .iter()
        .position(|scene| scene.name == after.value);
    let Some(index) = index else {
        let message = format!("there is no scene `{}` above this one", after.value);
        let all = earlier_scenes.iter().map(|scene| scene.name.as_str());
        let remedy = suggest::unknown_name_help(&after.value, all);
        return reader.error(&after.span, message, remedy).into_none();
    };

    let scene = &earlier_scenes[index];
    if let Some(play) = &scene.play {
        let key = if play.is_scripted() {
            "story"
        } else {
            "protocol"
        };
        let message = format!(
            "`{}` has a {key}, so `after` cannot continue it",
            after.value
        );
        let help = format!("name a scene without a `{key}`");
        return reader.error(&after.span, message, help).into_none();
    }
    Some(ContinuedScene { scene, index })
}

/// Returns the cast of a scene: its own, or that of the scene that it continues.
pub(super) fn resolve_cast(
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
            let help = format!(
                "use up to {ROLE_NAME_CHARS_MAX} lower-case letters from a to z, like `acceptor`; \
                 to show readers a different name, set `name` in deck.toml"
            );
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

    for (index, role) in cast.role_names().enumerate() {
        let name = cast.role_display_name(role);
        if let Some(other) = display_names.iter().position(|other| *other == name) {
            let other = cast.name_of_role(other);
            let message = format!("the name `{name}` is shown for both `{role}` and `{other}`");
            let help = "give one of them a different `name` in deck.toml";
            reader.error(&spans[index], message, help);
        }

        display_names.push(name);
    }
}

fn is_valid_role_name(role: &str) -> bool {
    (1..=ROLE_NAME_CHARS_MAX).contains(&role.len())
        && role.bytes().all(|byte| byte.is_ascii_lowercase())
}
