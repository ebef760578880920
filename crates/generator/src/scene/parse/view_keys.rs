//! Resolves the keys that choose what a picture shows of its registers: `show`, `numbered` and
//! `fill`.

use crate::diagnostic::reader::Reader;
use crate::diagnostic::suggest;
use crate::scene::schema::RawScene;
use crate::scene::{DisplayRegister, ParsedScene};
use crate::table::toml_reader::Spanned;
use std::collections::BTreeSet;

/// The value of `fill` for a role whose actors stay empty.
const NO_FILL: &str = "none";

/// Applies these keys to a scene that has its registers. Errors go to `reader`.
pub(crate) fn apply_view_keys(scene: &mut ParsedScene, raw: &RawScene, reader: &Reader) {
    if let Some(names) = &raw.show {
        hide_unlisted_registers(scene, names, reader);
    }
    for name in &raw.numbered {
        add_actor_numbers(scene, name, reader);
    }
    for (role, register) in &raw.fill.0 {
        let Some(index) = scene.cast.role_index(&role.value) else {
            let roles = scene.cast.roles.iter().map(|(name, _)| name.as_str());
            let message = format!("this scene has no role `{}`", role.value);
            reader.error(
                &role.span,
                message,
                suggest::unknown_name_help(&role.value, roles),
            );
            continue;
        };

        let names = register_names(scene, index);
        let position = names.iter().position(|name| *name == register.value);
        if position.is_none() && register.value != NO_FILL {
            let known = names
                .into_iter()
                .chain([NO_FILL])
                .map(String::from)
                .collect();
            report_unknown_register(register, &known, reader);
        }
        scene.chosen_fills.insert(index, position);
    }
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
        report_unknown_register(name, &known, reader);
    }
}

/// Returns the two ways to name a register in a key.
fn list_spellings(role: &str, register: &str) -> [String; 2] {
    [format!("{role}.{register}"), register.to_string()]
}

/// Returns the names of the registers of a role that have a label.
fn register_names(scene: &ParsedScene, role: usize) -> Vec<&str> {
    let all = (scene.cast.actors_of_role(role)).filter_map(|actor| scene.registers.get(&actor));
    let longest = all.max_by_key(|registers| registers.len());
    (longest.into_iter().flatten().map(|it| it.register.as_str())).collect()
}

/// A name in the list is that of a register in any role, or `role.register`.
fn hide_unlisted_registers(scene: &mut ParsedScene, names: &[Spanned<String>], reader: &Reader) {
    let mut known = BTreeSet::new();
    for (actor, registers) in &mut scene.registers {
        for DisplayRegister {
            register,
            is_hidden,
            ..
        } in registers
        {
            let spellings = list_spellings(scene.cast.role_name(*actor), register);
            *is_hidden = !names.iter().any(|name| spellings.contains(&name.value));
            known.extend(spellings);
        }
    }
    for name in names.iter().filter(|name| !known.contains(&name.value)) {
        report_unknown_register(name, &known, reader);
    }

    // The hidden ones move to the table of values.
    let Some(play) = &mut scene.play else { return };
    for (actor, registers) in &scene.registers {
        let role = play.program.find_role(scene.cast.role_name(*actor));
        let Some(role) = role.filter(|_| actor.number == 1 && !names.is_empty()) else {
            continue;
        };
        let all = &play.program.roles[role].registers;
        for hidden in registers.iter().filter(|it| it.is_hidden) {
            let index = all.iter().position(|it| it.name == hidden.register);
            let entry = index.map(|index| (usize::from(role.0), index));
            let values = &mut play.controls.values;
            values.extend(entry.filter(|entry| !values.contains(entry)));
        }
    }
}

fn report_unknown_register(name: &Spanned<String>, known: &BTreeSet<String>, reader: &Reader) {
    let message = format!("there is no labelled register `{}`", name.value);
    let mut help = suggest::unknown_name_help(&name.value, known.iter().map(String::as_str));
    help.text += " (to label a register, add a quoted text after it in the protocol)";
    reader.error(&name.span, message, help);
}
