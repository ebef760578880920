//! Resolves the key `callouts`, of a scene and of its sentences.

use crate::DisplayRegister;
use crate::appearance::Appearance;
use crate::appearance::callout::{Callout, Callouts};
use crate::cast::{Actor, Cast, RoleIndex};
use crate::depiction::Depiction;
use crate::diagram::DiagramKind;
use crate::parse::picture_keys::{ActorResolver, validate_label};
use crate::schema::RawScene;
use diagnostic::reader::Reader;
use diagnostic::{Span, suggest};
use std::collections::{BTreeMap, BTreeSet};
use table::toml_reader::Spanned;

/// The most callouts at one moment. With more, none would stand out.
const CALLOUTS_MAX: usize = 3;

/// What the callouts of a scene can point at.
#[derive(Clone, Copy)]
pub(super) struct CalloutTargets<'a> {
    pub cast: &'a Cast,
    pub appearance: &'a Appearance,
    pub depiction: &'a Depiction,
    pub hidden_roles: &'a BTreeSet<RoleIndex>,
    /// The display names of single actors, which authors may mistake for their real names.
    pub names: &'a BTreeMap<Actor, String>,
}

/// Resolves the callouts of a scene and its sentences. Errors go to `reader`.
pub(super) fn resolve_callouts(
    raw: &RawScene,
    scene: CalloutTargets<'_>,
    reader: &Reader,
) -> Callouts {
    let mut tables = vec![resolve_table(&raw.callouts, scene, reader)];
    for sentence in &raw.story {
        tables.push(resolve_table(&sentence.callouts, scene, reader));
    }
    Callouts::new(tables)
}

/// Resolves the callouts of one moment, which are written as a table from targets to texts.
fn resolve_table(
    table: &[(Spanned<String>, Spanned<String>)],
    scene: CalloutTargets<'_>,
    reader: &Reader,
) -> Vec<Callout> {
    if let Some((extra, _)) = table.get(CALLOUTS_MAX) {
        let message = format!("a picture has room for {CALLOUTS_MAX} callouts at a time");
        reader.error(&extra.span, message, "remove one, or split the sentence");
    }
    table
        .iter()
        .filter_map(|(target, text)| resolve_callout(target, text, scene, reader))
        .collect()
}

/// Resolves a callout with a target such as `server 1, server 2: log[2]`.
fn resolve_callout(
    target: &Spanned<String>,
    text: &Spanned<String>,
    scene: CalloutTargets<'_>,
    reader: &Reader,
) -> Option<Callout> {
    if text.value.trim().is_empty() {
        let help = "write a few words, or remove it";
        reader.error(&text.span, "this callout is empty", help);
    }
    if target.value.trim().is_empty() {
        let first = scene.cast.actors().next()?;
        let help = format!("name an actor, such as `{}`", scene.cast.actor_name(first));
        reader.error(&target.span, "this callout points at nothing", help);
        return None;
    }

    let text = validate_label(reader, text);
    let (names, value) = match target.value.split_once(':') {
        Some((names, value)) => (names, Some(value.trim())),
        None => (target.value.as_str(), None),
    };
    let actors = resolve_target_actors(names, &target.span, scene, reader)?;

    let mut register = None;
    let mut entry = None;
    if let Some(value) = value {
        let (name, number) = split_entry_number(value, &target.span, reader)?;
        register = Some(resolve_register(
            name,
            &actors,
            scene,
            &target.span,
            reader,
        )?);
        entry = number;
    }

    if actors.is_empty() {
        return None;
    }
    Some(Callout {
        actors,
        register,
        entry,
        text,
    })
}

/// Resolves a list such as `server 1, server 2`, whose actors must be visible.
fn resolve_target_actors(
    names: &str,
    span: &Span,
    scene: CalloutTargets<'_>,
    reader: &Reader,
) -> Option<Vec<Actor>> {
    let cast = scene.cast;
    let mut actors = Vec::new();
    for name in names.split(',').map(str::trim) {
        // The cast does not know the `names` of a static scene.
        let renamed = scene.names.iter().find(|(_, shown)| *shown == name);
        if let Some((actor, shown)) = renamed
            && cast.find_actors(name).is_empty()
        {
            let message = format!("this scene has no actor or role `{name}`");
            let help = suggest::shown_name_help(name, shown, &cast.actor_name(*actor));
            return reader.error(span, message, help).into_none();
        }
        actors.extend(ActorResolver { reader, cast }.resolve_actors_at(name, span));
    }
    actors.sort_unstable();
    actors.dedup();

    let hidden = scene.hidden_roles;
    if let Some(actor) = actors.iter().find(|actor| hidden.contains(&actor.role)) {
        let message = format!("`{}` is hidden", cast.actor_name(*actor));
        let help = "point at another actor, or remove its role from `hide`";
        return reader.error(span, message, help).into_none();
    }
    Some(actors)
}

/// Splits `log[2]` or `log` into the name of a register and the number of an entry, if it has one.
fn split_entry_number<'a>(
    text: &'a str,
    span: &Span,
    reader: &Reader,
) -> Option<(&'a str, Option<usize>)> {
    let Some((name, rest)) = text.split_once('[') else {
        return Some((text, None));
    };

    let number = rest
        .strip_suffix(']')
        .and_then(|digits| digits.parse().ok());
    if matches!(number, None | Some(0)) {
        let message = format!("`[{rest}` is not the number of an entry");
        let help = format!("entries are counted from 1: `{name}[1]`");
        return reader.error(span, message, help).into_none();
    }
    Some((name.trim(), number))
}

/// Returns the name of a register that all these actors show, given that name or its label.
fn resolve_register(
    written: &str,
    actors: &[Actor],
    scene: CalloutTargets<'_>,
    span: &Span,
    reader: &Reader,
) -> Option<String> {
    let first = shown_registers(scene, *actors.first()?);
    let labelled = first.iter().find(|shown| shown.name == written);
    let is_name = first.iter().any(|shown| shown.register == written);
    let name = match labelled {
        Some(shown) if !is_name => &shown.register,
        _ => written,
    };

    for actor in actors {
        let registers = shown_registers(scene, *actor);
        if !registers.iter().any(|shown| shown.register == name) {
            let who = scene.cast.actor_name(*actor);
            let message = format!("the picture does not show a register `{written}` of `{who}`");
            let names = registers.iter().map(|shown| shown.register.as_str());
            let mut help = suggest::unknown_name_help(written, names);
            help.text += &format!(" (to point at the actor itself, write `{who}`)");
            return reader.error(span, message, help).into_none();
        }
    }
    Some(name.to_string())
}

/// Returns the registers that stand beside an actor, or in its row of a grid.
fn shown_registers(scene: CalloutTargets<'_>, actor: Actor) -> Vec<&DisplayRegister> {
    let role = scene.cast.role_name(actor);
    let registers = scene.appearance.registers.get(&actor).into_iter().flatten();
    registers
        .enumerate()
        .filter(|(index, register)| {
            scene.depiction.shows_register(role, register) || is_in_grid(scene, actor, *index)
        })
        .map(|(_, register)| register)
        .collect()
}

/// Whether the scene has a grid that shows the register with this index of an actor.
fn is_in_grid(scene: CalloutTargets<'_>, actor: Actor, index: usize) -> bool {
    let kind = scene.depiction.diagram().map(|diagram| &*diagram.kind);
    let Some(DiagramKind::Grid(grid)) = kind else {
        return false;
    };
    let mut registers = grid.lists.iter().chain(&grid.columns);
    grid.role == actor.role && registers.any(|register| register.displayed == index)
}
