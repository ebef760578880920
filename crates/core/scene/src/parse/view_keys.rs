//! Resolves the keys that choose what a picture shows of its registers: `show`, `numbered` and
//! `fill`.

use crate::DisplayRegister;
use crate::appearance::Appearance;
use crate::cast::{Actor, Cast, RoleIndex};
use crate::parse::picture_keys::ActorResolver;
use crate::play::Play;
use crate::schema::RawScene;
use diagnostic::reader::Reader;
use diagnostic::suggest;
use std::collections::{BTreeMap, BTreeSet};
use table::toml_reader::Spanned;

/// The value of `fill` for a role whose actors stay empty.
const NO_FILL: &str = "none";

type Registers = BTreeMap<Actor, Vec<DisplayRegister>>;

/// Resolves these keys for one scene.
#[derive(Clone, Copy)]
pub(super) struct ViewResolver<'a> {
    pub raw: &'a RawScene,
    pub cast: &'a Cast,
    /// Whether the labels of the registers come from a protocol that the author has written.
    pub has_protocol: bool,
    pub reader: &'a Reader,
}

impl ViewResolver<'_> {
    /// Returns the appearance with the registers and the colours that the keys choose.
    pub fn resolve(self, appearance: Appearance) -> Appearance {
        let known = self.list_all_spellings(&appearance.registers);
        let listed = self.raw.show.iter().flatten().chain(&self.raw.numbered);
        for name in listed.filter(|name| !known.contains(&name.value)) {
            self.report_unknown_register(name, &known);
        }

        let mut registers = Registers::new();
        for (actor, all) in appearance.registers {
            let shown = all.into_iter().map(|one| self.resolve_register(actor, one));
            registers.insert(actor, shown.collect());
        }

        let mut chosen_fills = appearance.chosen_fills;
        for (role, register) in &self.raw.fill.by_role {
            chosen_fills.extend(self.resolve_fill(role, register, &registers));
        }
        Appearance {
            registers,
            chosen_fills,
            ..appearance
        }
    }

    /// Hides a register if `show` does not list it. If `numbered` does, its label gets the number
    /// of its actor: "request 1", "request 2".
    fn resolve_register(self, actor: Actor, mut register: DisplayRegister) -> DisplayRegister {
        let spellings = self.list_spellings(actor, &register);
        let is_named = |name: &&Spanned<String>| spellings.contains(&name.value);

        if let Some(shown) = &self.raw.show {
            register.is_hidden = !shown.iter().any(|name| is_named(&name));
        }
        for _ in self.raw.numbered.iter().filter(is_named) {
            register.name = format!("{} {}", register.name, actor.number);
        }
        register
    }

    /// Resolves an entry of `fill`: a role, and the index of the register whose value colours it.
    fn resolve_fill(
        self,
        role: &Spanned<String>,
        register: &Spanned<String>,
        registers: &Registers,
    ) -> Option<(RoleIndex, Option<usize>)> {
        let ViewResolver { cast, reader, .. } = self;
        let role = ActorResolver { reader, cast }.resolve_role(&role.value, &role.span)?;

        // In a still picture, the actors of a role can have different registers.
        let actors = cast.actors_of_role(role);
        let lists = actors.filter_map(|actor| registers.get(&actor));
        let longest = lists.max_by_key(|list| list.len()).into_iter().flatten();
        let names: Vec<&str> = longest.map(|shown| shown.register.as_str()).collect();

        let position = names.iter().position(|name| *name == register.value);
        if position.is_none() && register.value != NO_FILL {
            let known = names.into_iter().chain([NO_FILL]).map(String::from);
            self.report_unknown_register(register, &known.collect());
        }
        Some((role, position))
    }

    /// Returns the two ways to name a register in a key: `role.register` and `register`.
    fn list_spellings(self, actor: Actor, shown: &DisplayRegister) -> [String; 2] {
        let role = self.cast.role_name(actor);
        [format!("{role}.{}", shown.register), shown.register.clone()]
    }

    fn list_all_spellings(self, registers: &Registers) -> BTreeSet<String> {
        let mut spellings = BTreeSet::new();
        for (actor, all) in registers {
            spellings.extend(all.iter().flat_map(|one| self.list_spellings(*actor, one)));
        }
        spellings
    }

    fn report_unknown_register(self, name: &Spanned<String>, known: &BTreeSet<String>) {
        let message = format!("there is no labelled register `{}`", name.value);
        let mut help = suggest::unknown_name_help(&name.value, known.iter().map(String::as_str));
        if self.has_protocol {
            help.text += " (to label a register, add a quoted text after it in the protocol)";
        }
        self.reader.error(&name.span, message, help);
    }

    /// Returns the play with the registers that `show` leaves out in its table of values. With
    /// `show = []`, the author wants no values anywhere.
    pub fn with_hidden_in_value_table(self, mut play: Play, appearance: &Appearance) -> Play {
        if self.raw.show.as_ref().is_none_or(Vec::is_empty) {
            return play;
        }

        // The first actor stands for its role.
        let by_actor = appearance.registers.iter();
        for (actor, registers) in by_actor.filter(|(actor, _)| actor.number == 1) {
            let Some(role) = play.program().find_role(self.cast.role_name(*actor)) else {
                continue;
            };
            for hidden in registers.iter().filter(|register| register.is_hidden) {
                play.list_in_value_table(role, &hidden.register);
            }
        }
        play
    }
}
