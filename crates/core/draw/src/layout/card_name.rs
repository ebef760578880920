//! Breaks the full name on the card of a service into lines, and measures it.

use crate::geometry::RelativeSize;
use crate::number::{Percent, count_to_i32};
use scene::Picture;
use scene::cast::{Actor, RoleIndex};

/// The widest name that stays on one line, in percent of its font size: about 14 letters.
const LINE_WIDTH_MAX: Percent = Percent(760);
/// The same for three or more actors of a role, which stand side by side on a phone.
const GROUP_LINE_WIDTH_MAX: Percent = Percent(560);
/// The height of a line, in the same unit.
pub(crate) const LINE_HEIGHT: Percent = Percent(120);

/// Returns the name of an actor as its author wrote it, with a number if its role has several.
pub(crate) fn full_name(picture: &Picture, actor: Actor) -> String {
    if let Some(name) = picture.still().names.get(&actor) {
        return name.clone();
    }
    let cast = picture.cast();
    let role = cast.role_name(actor);
    let called = cast.display_names().get(role);
    if cast.role_size(actor.role) == 1 && called.is_none_or(|called| called.names.is_empty()) {
        return cast.role_display_name(role).to_string();
    }
    cast.display_name(actor)
}

/// Returns the room that the names of a role need, in percent of their font size.
pub(crate) fn measure(picture: &Picture, role: RoleIndex) -> RelativeSize {
    let mut size = RelativeSize::default();
    for actor in picture.cast().actors_of_role(role) {
        let name = full_name(picture, actor);
        let lines = wrap(&name, picture.cast().role_size(actor.role));
        size = size.max(RelativeSize::new(
            widest(&lines),
            count_to_i32(lines.len()) * LINE_HEIGHT,
        ));
    }
    size
}

/// Breaks a long name between two of its words, as in `notification-service` or `OrderService`.
pub(crate) fn wrap(name: &str, n_actors: u8) -> Vec<&str> {
    let width_max = if n_actors > 2 {
        GROUP_LINE_WIDTH_MAX
    } else {
        LINE_WIDTH_MAX
    };
    if widest(&[name]) <= width_max {
        return vec![name];
    }
    let pairs = name.chars().zip(name.char_indices().skip(1));
    let breaks = pairs.filter(|&(before, (_, after))| {
        matches!(before, ' ' | '-' | '_' | '.' | '/')
            || (before.is_lowercase() && after.is_uppercase())
    });
    // A number alone would look like a value.
    breaks
        .filter(|(_, (index, _))| name[*index..].parse::<u8>().is_err())
        .map(|(_, (index, _))| vec![&name[..index], &name[index..]])
        .min_by_key(|lines| widest(lines))
        .unwrap_or_else(|| vec![name])
}

fn widest(lines: &[&str]) -> Percent {
    lines
        .iter()
        .map(|line| Percent::bold_width(line))
        .fold(Percent::ZERO, Percent::max)
}
