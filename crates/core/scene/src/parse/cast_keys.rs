//! Turns the keys `cast` and `after` into the cast of a scene: its own, or an inherited one.

use crate::ParsedScene;
use crate::appearance::still::EarlierPicture;
use crate::cast::{ACTORS_PER_ROLE_MAX, Cast, ROLES_MAX, RoleNames, is_plain_name};
use crate::parse::setup::SceneEnvironment;
use crate::play::SCRIPTED_PROTOCOL;
use crate::schema::{CAST_HELP, RawCast, RawScene};
use diagnostic::reader::Reader;
use diagnostic::{Span, suggest};
use table::toml_reader::Spanned;

/// The maximum number of letters in the name of a protocol's role.
const ROLE_NAME_CHARS_MAX: usize = 16;
/// The maximum number of characters in the name of any other role.
const FREE_NAME_CHARS_MAX: usize = 24;
/// The ASCII signs that such a name may have. None of them separates the parts of a step, or needs
/// an escape in a quoted CSS selector or in HTML. The style sheets and the player rely on that.
const FREE_NAME_SIGNS: &str = " -_./+'";

/// The scene that the key `after` names.
#[derive(Clone, Copy)]
pub(super) struct ContinuedScene<'a> {
    pub scene: &'a ParsedScene,
    pub picture: EarlierPicture<'a>,
}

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
    if let Some(play) = scene.play() {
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
    let picture = EarlierPicture {
        appearance: &scene.appearance,
        still: scene.still(),
        series_start: scene.series_start(index),
    };
    Some(ContinuedScene { scene, picture })
}

/// Returns the cast of a scene: its own, or that of the scene that it continues.
pub(super) fn resolve_cast(
    raw: &RawScene,
    scene_name: &Spanned<String>,
    previous: Option<&ParsedScene>,
    deck: SceneEnvironment<'_>,
    reader: &Reader,
) -> Option<Cast> {
    if let Some(previous) = previous {
        if let RawCast::Roles(span, _) = &raw.cast {
            let message = format!(
                "this scene already inherits its cast from `{}`",
                previous.name
            );
            reader.error(span, message, "remove either `cast` or `after`");
        }
        return Some(previous.cast.clone());
    }

    match &raw.cast {
        RawCast::Roles(span, roles) => {
            let cast = build_cast(roles, span, deck.role_names, reader);
            let protocol = raw.protocol.as_ref();
            let has_protocol = protocol.is_some_and(|name| name.value != SCRIPTED_PROTOCOL);
            for (role, _) in roles {
                let checked = if has_protocol {
                    check_name_in_protocol(&role.value)
                } else {
                    check_free_name(&role.value, &cast)
                };
                if let Err(help) = checked {
                    let message = format!("`{}` is not a valid role name", role.value);
                    reader.error(&role.span, message, help);
                }
            }
            Some(cast)
        }
        RawCast::Invalid => None,
        RawCast::Missing => {
            let message = format!("scene `{}` has no cast", scene_name.value);
            reader
                .error(&scene_name.span, message, CAST_HELP)
                .into_none()
        }
    }
}

/// Builds a cast, and checks the sizes of its roles.
fn build_cast(
    roles: &[(Spanned<String>, u32)],
    span: &Span,
    role_names: &RoleNames,
    reader: &Reader,
) -> Cast {
    let mut sizes = Vec::new();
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

        // Continue with a valid size, so that other errors are found, too.
        let number = number.clamp(1, ACTORS_PER_ROLE_MAX.into()) as u8;
        sizes.push((role.value, number));
        spans.push(role.span);
    }

    let cast = Cast::new(sizes, role_names.clone());
    if !(1..=ROLES_MAX).contains(&cast.n_roles()) {
        let message = format!("a cast must have 1 to {ROLES_MAX} roles");
        reader.error(span, message, "write `cast = { client = 1, server = 1 }`");
    }

    check_distinct_display_names(reader, &cast, &spans);
    cast
}

/// Reports roles that readers could not tell apart.
fn check_distinct_display_names(reader: &Reader, cast: &Cast, spans: &[Span]) {
    for (n_earlier, (role, span)) in cast.role_names().zip(spans).enumerate() {
        let name = cast.role_display_name(role);
        let mut earlier = cast.role_names().take(n_earlier);
        if let Some(other) = earlier.find(|other| cast.role_display_name(other) == name) {
            let message = format!("the name `{name}` is shown for both `{role}` and `{other}`");
            let help = "give one of them a different `name` in deck.toml";
            reader.error(span, message, help);
        }
    }
}

/// Checks the name of a role in a scene with a protocol. The error says what to do.
fn check_name_in_protocol(role: &str) -> Result<(), String> {
    if (1..=ROLE_NAME_CHARS_MAX).contains(&role.len()) && is_plain_name(role) {
        return Ok(());
    }
    Err(format!(
        "with a protocol, use up to {ROLE_NAME_CHARS_MAX} lower-case letters from a to z; to show \
         readers a different name, write a line like `role.cache.name = \"Redis\"` in deck.toml"
    ))
}

/// Checks the name of a role in a scene without a protocol. The error says what to do.
fn check_free_name(role: &str, cast: &Cast) -> Result<(), String> {
    let is_well_formed = role.chars().count() <= FREE_NAME_CHARS_MAX
        && role.chars().all(is_name_character)
        && role
            .trim_start_matches('.')
            .starts_with(char::is_alphanumeric)
        && !role.ends_with([' ', '-']);
    if !is_well_formed {
        return Err(format!(
            "use up to {FREE_NAME_CHARS_MAX} letters and digits, with spaces or `-_./+'` between \
             them, like `checkout-api`; for any other text, add a line like \
             `names = {{ db = \"DB (EU)\" }}`"
        ));
    }
    if is_plain_name(role) {
        return Ok(());
    }

    if role.split(' ').any(|word| word == "gets") {
        return Err("leave out `gets`, which has a meaning in the steps of a story".into());
    }
    if let Some(actor) = cast.actors().find(|actor| cast.actor_name(*actor) == role) {
        let other = cast.role_name(actor);
        return Err(format!("choose another; this is an actor of `{other}`"));
    }
    Ok(())
}

fn is_name_character(character: char) -> bool {
    if character.is_ascii() {
        return character.is_ascii_alphanumeric() || FREE_NAME_SIGNS.contains(character);
    }
    // Many scripts need marks that do not count as letters.
    !character.is_whitespace() && !character.is_control()
}
