//! Turns a scene and its story into sentences, for readers who cannot see its picture.

use crate::appearance::flight::Flight;
use crate::cast::Actor;
use crate::play::Play;
use crate::{DisplayRegister, Picture};
use protocol::analysis::names::default_plural;
use protocol::program::RoleName;
use simulation::limit;
use simulation::timeline::Timeline;
use story::sentences::{self, Moment};
use words::{Words, capitalize_sentences};

/// Describes the picture as a whole, in full sentences. The registers of each actor are in its
/// [`actor_alt_text`] instead.
pub fn picture_alt_text(picture: &Picture) -> String {
    if let Some(description) = picture.description() {
        return description.to_string();
    }

    let words = picture.words();
    let mut sentences = vec![describe_cast_and_messages(picture)];

    if let Some(cluster) = picture.cluster() {
        let cast = picture.cast();
        let roles = cluster.roles.iter().map(|&role| {
            count_with_role_name(picture, cast.name_of_role(role), cast.role_size(role))
        });
        let roles = match &cluster.actors[..] {
            [] => join_with_and(words, &roles.collect::<Vec<_>>()),
            actors => list_actor_names(picture, actors),
        };
        let parts = [("roles", roles.as_str()), ("title", &cluster.title)];
        sentences.push(words.format_text("box_around", &parts));
    }

    let dead: Vec<Actor> = picture.dead_actors().collect();
    // The set is sorted by role, so this makes one sentence per role.
    for actors in dead.chunk_by(|one, other| one.role == other.role) {
        sentences.push(sentence_about_actors(
            picture,
            "has_crashed",
            "have_crashed",
            actors,
        ));
    }

    let isolated: Vec<Actor> = picture.isolated_actors().collect();
    for actors in isolated.chunk_by(|one, other| one.role == other.role) {
        sentences.push(sentence_about_actors(
            picture,
            "stands_isolated",
            "stand_isolated",
            actors,
        ));
    }

    if picture.has_highlights() {
        let highlighted: Vec<Actor> = picture.highlighted_actors().collect();
        sentences.push(sentence_about_actors(
            picture,
            "stands_out",
            "stand_out",
            &highlighted,
        ));
    }

    let mut text = String::new();
    for sentence in sentences {
        text.push_str(&capitalize_sentences(&sentence));
        let has_punctuation = sentence.ends_with(['?', '.']);
        text.push_str(if has_punctuation { " " } else { ". " });
    }
    text.trim_end().to_string()
}

/// Returns a sentence about some actors. The keys name its template in the singular and the plural.
fn sentence_about_actors(
    picture: &Picture,
    singular_key: &str,
    plural_key: &str,
    actors: &[Actor],
) -> String {
    // “Every acceptor” is singular, too.
    let whole_role = picture.cast().actors_of_role(actors[0].role);
    let is_whole_role = whole_role.eq(actors.iter().copied());
    let key = if actors.len() == 1 || is_whole_role {
        singular_key
    } else {
        plural_key
    };
    picture
        .words()
        .format_text(key, &[("who", &list_actor_names(picture, actors))])
}

/// Describes the events of the story in order, with the sentences of the protocol.
pub fn describe_story_events(play: &Play) -> Vec<Moment> {
    let mut story = sentences::describe_events(
        play.words(),
        play.rules(),
        play.story().events(),
        play.story().verdict.as_ref(),
    );

    // A run that breaks a claim stops there, whether or not there is a limit.
    if play.story().verdict.is_none()
        && let Some(last) = story.last_mut()
        && let Some(end) = describe_reached_limit(play, 0, &play.story().run)
    {
        last.sentence.push(' ');
        last.sentence.push_str(&end);
    }
    story
}

/// Returns a sentence that says so if a run has ended only because of a limit in the protocol.
pub fn describe_reached_limit(play: &Play, timing_index: usize, run: &Timeline) -> Option<String> {
    let index = limit::find_limit_that_ends_run(play.run_config(timing_index), run)?;
    let (name, ..) = &play.program().limits[index];
    let name = name.replace('_', " ");
    let number = play.cluster().limits[index].to_string();
    Some(
        play.words()
            .format_text("limit_reached", &[("limit", &name), ("n", &number)]),
    )
}

/// Returns the name of an actor for readers: `acceptor 2`, `Käufer 2` or `Alice`. It has to agree
/// with the names in the sentences of a protocol.
fn actor_display_name(picture: &Picture, actor: Actor) -> String {
    if let Some(name) = picture.still().names.get(&actor) {
        return name.clone();
    }

    let role = picture.cast().role_name(actor);
    let count = picture.cast().role_size(actor.role);
    let called = picture.cast().display_names().get(role);
    if let Some(own) = called.and_then(|called| called.actor_name(actor.number)) {
        return own.to_string();
    }

    let name = role_display_name(picture, role, 1);
    if count == 1 {
        name
    } else {
        format!("{name} {}", actor.number)
    }
}

/// Whether a role has a display name and only one actor, so that it reads "Alice", not "1 Alice".
fn is_sole_actor_with_custom_name(picture: &Picture, role: &str, n_actors: u8) -> bool {
    n_actors == 1 && picture.cast().display_names().contains_key(role)
}

/// Describes an actor by its name and its state: `server 1, crashed`.
pub fn actor_alt_text(picture: &Picture, actor: Actor) -> String {
    let mut label = actor_display_name(picture, actor);
    if picture.is_dead(actor) {
        label.push_str(&format!(", {}", picture.words().text("crashed")));
    }

    if picture.is_isolated(actor) {
        label.push_str(&format!(", {}", picture.words().text("isolated")));
    }

    if let Some(says) = picture.bubble(actor) {
        let says = picture.words().format_text("says", &[("sentence", says)]);
        label.push_str(&format!(", {says}"));
    }

    if picture.has_register_list(actor) {
        label.push_str(": ");
        label.push_str(&describe_registers(picture.registers(actor)));
    }

    label
}

/// Returns the sentence that lists the cast and the messages in flight.
fn describe_cast_and_messages(picture: &Picture) -> String {
    let mut all = Vec::new();
    for (role, number) in picture.cast().role_sizes() {
        all.push(count_with_role_name(picture, role, *number));
    }

    for Flight {
        from, to, label, ..
    } in &picture.still().flights
    {
        let from = actor_display_name(picture, *from);
        let to = actor_display_name(picture, *to);
        let label = if label.is_empty() { "→" } else { label };
        let parts = [("message", label), ("from", &from), ("to", &to)];
        all.push(picture.words().format_text("message_between", &parts));
    }

    let cast = join_with_and(picture.words(), &all);
    picture.words().format_text("shows", &[("cast", &cast)])
}

fn count_with_role_name(picture: &Picture, role: &str, n_actors: u8) -> String {
    let name = role_display_name(picture, role, n_actors);
    if is_sole_actor_with_custom_name(picture, role, n_actors) {
        name
    } else {
        format!("{n_actors} {name}")
    }
}

/// Returns the name of a role for readers, in the singular or the plural.
pub fn role_display_name(picture: &Picture, role: &str, n_actors: u8) -> String {
    if let Some(RoleName { one, many, .. }) = picture.cast().display_names().get(role) {
        return if n_actors == 1 { one } else { many }.clone();
    }
    if n_actors == 1 {
        return role.to_string();
    }

    let declared = picture.declared_plural(role).map(str::to_string);
    declared.unwrap_or_else(|| default_plural(role))
}

fn describe_registers(registers: &[DisplayRegister]) -> String {
    registers
        .iter()
        .map(|register| format!("{} {}", register.name, register.value))
        .collect::<Vec<_>>()
        .join(", ")
}

/// Lists actors by name, or as `every acceptor` if they are all actors of their role.
fn list_actor_names(picture: &Picture, actors: &[Actor]) -> String {
    let mut phrases = Vec::new();

    for (role_index, role) in picture.cast().named_roles() {
        let number = picture.cast().role_size(role_index);
        let members: Vec<Actor> = actors
            .iter()
            .filter(|actor| actor.role == role_index)
            .copied()
            .collect();
        if members.len() > 1 && members.len() == usize::from(number) {
            let role = role_display_name(picture, role, 1);
            phrases.push(picture.words().format_text("every", &[("role", &role)]));
        } else {
            phrases.extend(
                members
                    .into_iter()
                    .map(|actor| actor_display_name(picture, actor)),
            );
        }
    }

    join_with_and(picture.words(), &phrases)
}

fn join_with_and(words: &Words, items: &[String]) -> String {
    match items {
        [] => words.text("nobody").to_string(),
        [one] => one.clone(),
        [first @ .., last] => {
            words.format_text("and", &[("first", &first.join(", ")), ("last", last)])
        }
    }
}
