//! Resolves the key `callouts`, of a scene and of its sentences.

use crate::diagnostic::reader::Reader;
use crate::diagnostic::{Span, suggest};
use crate::scene::cast::Actor;
use crate::scene::diagram::DiagramKind;
use crate::scene::parse::picture_keys::{ActorResolver, validate_label};
use crate::scene::picture::callout::{Callout, Callouts};
use crate::scene::schema::RawScene;
use crate::scene::{DisplayRegister, ParsedScene};
use crate::table::toml_reader::Spanned;

/// The most callouts at one moment. With more, none would stand out.
const CALLOUTS_MAX: usize = 3;

/// Resolves the callouts of a scene whose picture is otherwise complete. Errors go to `reader`.
pub(crate) fn resolve_callouts(raw: &RawScene, scene: &ParsedScene, reader: &Reader) -> Callouts {
    let tables = std::iter::once(&raw.callouts).chain(raw.story.iter().map(|it| &it.callouts));
    let resolve_table = |table: &Vec<(Spanned<String>, Spanned<String>)>| {
        if let Some((extra, _)) = table.get(CALLOUTS_MAX) {
            let message = format!("a picture has room for {CALLOUTS_MAX} callouts at a time");
            reader.error(&extra.span, message, "remove one, or split the sentence");
        }
        let entries = table.iter();
        let callouts = entries.filter_map(|(target, text)| resolve(target, text, scene, reader));
        callouts.collect()
    };
    Callouts::new(tables.map(resolve_table).collect())
}

/// Resolves a target such as `server 1, server 2: log[2]`.
fn resolve(
    target: &Spanned<String>,
    text: &Spanned<String>,
    scene: &ParsedScene,
    reader: &Reader,
) -> Option<Callout> {
    if text.value.trim().is_empty() {
        let help = "write a few words, or remove it";
        reader.error(&text.span, "this callout is empty", help);
    }
    if target.value.trim().is_empty() {
        let first = scene.cast.actors().next()?;
        let help = format!("name an actor, such as `{}`", scene.cast.actor_name(first));
        return (reader.error(&target.span, "this callout points at nothing", help)).into_none();
    }
    let text = validate_label(reader, text);
    let (names, value) = match target.value.split_once(':') {
        Some((names, value)) => (names, Some(value.trim())),
        None => (target.value.as_str(), None),
    };

    let cast = &scene.cast;
    let mut actors = Vec::new();
    for name in names.split(',') {
        let (value, span) = (name.trim().to_string(), target.span.clone());
        // The cast does not know the `names` of a static scene.
        let named = scene.still.names.iter().find(|(_, shown)| **shown == value);
        if let Some((actor, shown)) = named.filter(|_| cast.find_actors(&value).is_empty()) {
            let message = format!("this scene has no actor or role `{value}`");
            let help = suggest::shown_name_help(&value, shown, &cast.actor_name(*actor));
            return reader.error(&span, message, help).into_none();
        }
        actors.extend(ActorResolver { reader, cast }.resolve_actors(&Spanned { value, span }));
    }
    actors.sort_unstable();
    actors.dedup();
    if let Some(actor) = (actors.iter()).find(|it| scene.options.hidden_roles.contains(&it.role)) {
        let message = format!("`{}` is hidden", cast.actor_name(*actor));
        let help = "point at another actor, or remove its role from `hide`";
        return reader.error(&target.span, message, help).into_none();
    }

    let (register, entry) = match value.map(|it| it.split_once('[').ok_or(it)) {
        None => (None, None),
        Some(Err(name)) => (Some(name), None),
        Some(Ok((name, rest))) => {
            let number = rest.strip_suffix(']').and_then(|it| it.parse().ok());
            if number.is_none_or(|it| it == 0) {
                let message = format!("`[{rest}` is not the number of an entry");
                let help = format!("entries are counted from 1: `{name}[1]`");
                return reader.error(&target.span, message, help).into_none();
            }
            (Some(name.trim()), number)
        }
    };
    let register = match register {
        Some(name) => Some(resolve_register(
            name,
            &actors,
            scene,
            &target.span,
            reader,
        )?),
        None => None,
    };
    (!actors.is_empty()).then_some(Callout {
        actors,
        register,
        entry,
        text,
    })
}

/// Returns the name of a register that all these actors show, given that name or its label.
fn resolve_register(
    written: &str,
    actors: &[Actor],
    scene: &ParsedScene,
    span: &Span,
    reader: &Reader,
) -> Option<String> {
    let first = shown_registers(scene, *actors.first()?);
    let labelled = first.iter().find(|it| it.name == written);
    let is_name = first.iter().any(|it| it.register == written);
    let name = (labelled.filter(|_| !is_name)).map_or(written, |it| &it.register);
    for actor in actors {
        let shown = shown_registers(scene, *actor);
        if !shown.iter().any(|it| it.register == name) {
            let who = scene.cast.actor_name(*actor);
            let message = format!("the picture does not show a register `{written}` of `{who}`");
            let names = shown.iter().map(|it| it.register.as_str());
            let mut help = suggest::unknown_name_help(written, names);
            help.text += &format!(" (to point at the actor itself, write `{who}`)");
            return reader.error(span, message, help).into_none();
        }
    }
    Some(name.to_string())
}

/// Returns the registers that stand beside an actor, or in its row of a grid.
fn shown_registers(scene: &ParsedScene, actor: Actor) -> Vec<&DisplayRegister> {
    let in_grid = |index: usize| match scene.diagram.as_ref().map(|it| &*it.kind) {
        Some(DiagramKind::Grid(grid)) if grid.role == actor.role => {
            (grid.lists.iter().chain(&grid.columns)).any(|it| it.displayed == index)
        }
        _ => false,
    };
    let registers = scene.registers.get(&actor).into_iter().flatten();
    let shown = (registers.enumerate()).filter(|(index, it)| !it.is_hidden || in_grid(*index));
    shown.map(|(_, it)| it).collect()
}
