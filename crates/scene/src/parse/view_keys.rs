//! Resolves the keys that choose what a picture shows of its registers: `show`, `numbered` and
//! `fill`.

use crate::ParsedScene;
use crate::cast::RoleIndex;
use crate::parse::picture_keys::ActorResolver;
use crate::schema::RawScene;
use diagnostic::reader::Reader;
use diagnostic::suggest;
use std::collections::BTreeSet;
use table::toml_reader::Spanned;

/// The value of `fill` for a role whose actors stay empty.
const NO_FILL: &str = "none";

/// Applies these keys to a scene that has its registers. Errors go to `reader`.
pub(crate) fn apply_view_keys(scene: &mut ParsedScene, raw: &RawScene, reader: &Reader) {
    if let Some(names) = &raw.show {
        hide_unlisted_registers(scene, names, reader);
        if !names.is_empty() {
            add_hidden_registers_to_table(scene);
        }
    }
    for name in &raw.numbered {
        add_actor_numbers(scene, name, reader);
    }
    for (role, register) in &raw.fill.by_role {
        choose_fill(scene, role, register, reader);
    }
}

/// Applies an entry of `fill`: the register whose value colours the actors of a role.
fn choose_fill(
    scene: &mut ParsedScene,
    role: &Spanned<String>,
    register: &Spanned<String>,
    reader: &Reader,
) {
    let cast = &scene.cast;
    let resolver = ActorResolver { reader, cast };
    let Some(index) = resolver.resolve_role(&role.value, &role.span) else {
        return;
    };

    let names = register_names(scene, index);
    let position = names.iter().position(|name| *name == register.value);
    if position.is_none() && register.value != NO_FILL {
        let known = names
            .into_iter()
            .chain([NO_FILL])
            .map(String::from)
            .collect();
        report_unknown_register(scene, register, &known, reader);
    }
    scene.chosen_fills.insert(index, position);
}

/// Appends each actor's number to the label of a register: "request 1", "request 2".
fn add_actor_numbers(scene: &mut ParsedScene, name: &Spanned<String>, reader: &Reader) {
    let mut known = BTreeSet::new();
    for (actor, registers) in &mut scene.registers {
        for shown in registers {
            let spellings = list_spellings(scene.cast.role_name(*actor), &shown.register);
            if spellings.contains(&name.value) {
                shown.name = format!("{} {}", shown.name, actor.number);
            }
            known.extend(spellings);
        }
    }
    if !known.contains(&name.value) {
        report_unknown_register(scene, name, &known, reader);
    }
}

/// Returns the two ways to name a register in a key.
fn list_spellings(role: &str, register: &str) -> [String; 2] {
    [format!("{role}.{register}"), register.to_string()]
}

/// Returns the names of the registers of a role that have a label.
fn register_names(scene: &ParsedScene, role: RoleIndex) -> Vec<&str> {
    let actors = scene.cast.actors_of_role(role);
    let lists = actors.filter_map(|actor| scene.registers.get(&actor));
    let Some(longest) = lists.max_by_key(|registers| registers.len()) else {
        return Vec::new();
    };
    longest
        .iter()
        .map(|shown| shown.register.as_str())
        .collect()
}

/// Hides the registers that `show` does not list, either as `register` or as `role.register`.
fn hide_unlisted_registers(scene: &mut ParsedScene, names: &[Spanned<String>], reader: &Reader) {
    let mut known = BTreeSet::new();
    for (actor, registers) in &mut scene.registers {
        for shown in registers {
            let spellings = list_spellings(scene.cast.role_name(*actor), &shown.register);
            shown.is_hidden = !names.iter().any(|name| spellings.contains(&name.value));
            known.extend(spellings);
        }
    }
    for name in names.iter().filter(|name| !known.contains(&name.value)) {
        report_unknown_register(scene, name, &known, reader);
    }
}

/// Moves the registers that `show` leaves out to the table of values.
fn add_hidden_registers_to_table(scene: &mut ParsedScene) {
    let Some(play) = &mut scene.play else { return };
    for (actor, registers) in &scene.registers {
        // The first actor stands for its role.
        if actor.number != 1 {
            continue;
        }
        let Some(role) = play.program().find_role(scene.cast.role_name(*actor)) else {
            continue;
        };

        for hidden in registers.iter().filter(|register| register.is_hidden) {
            play.list_in_value_table(role, &hidden.register);
        }
    }
}

fn report_unknown_register(
    scene: &ParsedScene,
    name: &Spanned<String>,
    known: &BTreeSet<String>,
    reader: &Reader,
) {
    let message = format!("there is no labelled register `{}`", name.value);
    let mut help = suggest::unknown_name_help(&name.value, known.iter().map(String::as_str));
    if scene.play.as_ref().is_some_and(|play| !play.is_scripted()) {
        help.text += " (to label a register, add a quoted text after it in the protocol)";
    }
    reader.error(&name.span, message, help);
}
