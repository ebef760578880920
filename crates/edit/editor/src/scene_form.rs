//! Turns the schema of scenes into a form: one control for each key, with the choices that this
//! scene offers. A key that is not mentioned here gets the control for its type.

use crate::exercise_choices::{ExerciseChoices, list_exercise_choices};
use crate::form_control::{Control, fit_control};
use crate::parsed::ParsedDeck;
use crate::slice::decode_text_file;
use deck::Group;
use draw::style::look::{SHAPES, colour_names};
use generator::site::Inputs;
use generator::site::read::deck_files::SCENES_FILE;
use generator::site::read::deck_files::{SETTINGS_FILE, protocol_name};
use patch::toml_patch::read_value;
use patch::toml_value::KeyValue;
use protocol::analysis::names::default_plural;
use protocol::claim::ClaimKind;
use protocol::program::{Expr, Program, Register, Role};
use protocol::value::Value;
use scene::Scene;
use scene::algorithm::{Algorithm, list_bookkeeping_names, list_rules};
use scene::appearance::fill::Fill;
use scene::picture::colours::palette::Mark;
use scene::schema::{ProtocolUse, SceneKey, ValueType};
use serde::Serialize;
use simulation::fault::FAULTS;
use std::collections::BTreeSet;

/// A key with its value, and the control that changes it.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FormKey {
    /// Its path, as `set_keys` takes it.
    pub path: Vec<String>,
    /// Its label.
    pub label: String,
    /// The tab of the editor that shows it.
    #[cfg_attr(test, ts(as = "crate::script_types::Group"))]
    pub group: Group,
    /// How it is changed.
    pub control: Control,
    /// Its value; `null` if it is not set.
    #[cfg_attr(test, ts(type = "unknown"))]
    pub value: KeyValue,
}

/// Lists the keys of a scene, what its sentences draw, and the keys of `deck.toml` about its roles
/// and values.
pub fn build_form(inputs: &Inputs, deck: &ParsedDeck, name: &str) -> Vec<FormKey> {
    let KeyValue::Table { entries } = read_key(inputs, SCENES_FILE, &["scene", name]) else {
        return Vec::new();
    };
    let table = SceneTable { name, entries };
    let names = Names::collect(inputs, deck, name);

    let mut form = list_scene_keys(&table, &names);
    form.extend(list_sentence_keys(&table, &names));
    for role in &names.cast {
        form.extend(list_role_keys(inputs, role));
    }
    for word in &names.words {
        form.push(value_style_key(inputs, word));
    }
    for key in &mut form {
        key.control = fit_control(&key.control, &[&key.value]);
    }
    form
}

/// A scene as its author has written it, which may have errors.
struct SceneTable<'a> {
    name: &'a str,
    entries: Vec<(String, KeyValue)>,
}

impl SceneTable<'_> {
    fn get(&self, key: SceneKey) -> Option<&KeyValue> {
        find_value(&self.entries, key.name())
    }

    fn has(&self, key: SceneKey) -> bool {
        self.get(key).is_some()
    }

    /// Whether the form offers a key: if it is already set, or fits this kind of scene.
    fn offers(&self, key: SceneKey) -> bool {
        if self.has(key) {
            return true;
        }
        if self.has(SceneKey::Rules) {
            return Algorithm::KEYS.contains(&key);
        }

        let has_protocol = self.has(SceneKey::Protocol);
        match key {
            SceneKey::Rules | SceneKey::Bookkeeping => false,
            // With a protocol, `registers` can only hide all values, which `show` does, too.
            SceneKey::Registers => !has_protocol,
            _ => match key.spec().protocol {
                ProtocolUse::Optional => true,
                ProtocolUse::Required => has_protocol,
                ProtocolUse::Forbidden => !has_protocol,
            },
        }
    }
}

fn list_scene_keys(table: &SceneTable<'_>, names: &Names) -> Vec<FormKey> {
    let has_protocol = table.has(SceneKey::Protocol);
    let mut keys = Vec::new();
    for &key in SceneKey::ALL.iter().filter(|key| table.offers(**key)) {
        keys.push(FormKey {
            path: to_strings(["scene", table.name, key.name()]),
            label: key.spec().label.to_string(),
            group: key.spec().group,
            control: names.control_for(key, has_protocol),
            value: table.get(key).cloned().unwrap_or(KeyValue::Nothing),
        });
    }
    keys
}

/// Lists the keys for what each sentence of the story draws.
fn list_sentence_keys(table: &SceneTable<'_>, names: &Names) -> Vec<FormKey> {
    let story = SceneKey::Story;
    let Some(KeyValue::Tables(sentences)) = table.get(story) else {
        return Vec::new();
    };

    let callouts = names.control_for(SceneKey::Callouts, table.has(SceneKey::Protocol));
    let controls = [
        (SceneKey::Callouts.name(), callouts),
        ("arrows", lines("client > server 1")),
        ("ask", Control::Flag),
        ("preview", Control::Flag),
    ];

    let mut keys = Vec::new();
    for (index, sentence) in sentences.iter().enumerate() {
        for (key, control) in &controls {
            let value = find_value(sentence, key);
            keys.push(FormKey {
                path: to_strings(["scene", table.name, story.name(), &index.to_string(), key]),
                label: key.to_string(),
                group: story.spec().group,
                control: control.clone(),
                value: value.cloned().unwrap_or(KeyValue::Nothing),
            });
        }
    }
    keys
}

/// Lists the keys of `deck.toml` for the look of a role.
fn list_role_keys(inputs: &Inputs, role: &str) -> Vec<FormKey> {
    let role_key = |key, control| deck_key(inputs, &["role", role, key], key, control);
    vec![
        role_key("name", text(role)),
        role_key("names", lines("Ada")),
        role_key("colour", choice(colour_names())),
        role_key("solid", Control::Flag),
        role_key("shape", choice(SHAPES.map(|(name, _)| name))),
    ]
}

/// Returns the key of `deck.toml` for the look of a value.
fn value_style_key(inputs: &Inputs, word: &str) -> FormKey {
    let mut styles = Vec::from_iter(Fill::choices().map(Fill::name));
    styles.extend(Mark::ALL.map(Mark::name));
    styles.push("plain");

    // A value with a display name has a table, in which its style is one of the keys.
    let mut path = vec!["value", word];
    if let KeyValue::Table { .. } = read_key(inputs, SETTINGS_FILE, &path) {
        path.push("colour");
    }

    deck_key(inputs, &path, &word.replace('_', " "), choice(styles))
}

fn deck_key(inputs: &Inputs, path: &[&str], label: &str, control: Control) -> FormKey {
    FormKey {
        path: to_strings(path),
        label: label.to_string(),
        group: Group::Deck,
        control,
        value: read_key(inputs, SETTINGS_FILE, path),
    }
}

fn find_value<'e>(entries: &'e [(String, KeyValue)], key: &str) -> Option<&'e KeyValue> {
    let (_, value) = entries.iter().find(|(name, _)| name == key)?;
    Some(value)
}

fn read_key(inputs: &Inputs, file: &str, path: &[&str]) -> KeyValue {
    decode_text_file(inputs, file).map_or(KeyValue::Nothing, |text| read_value(&text, path))
}

/// The names that the keys of a scene can refer to.
#[derive(Default)]
struct Names {
    protocols: Vec<String>,
    /// The scenes in which nothing runs.
    still_scenes: Vec<String>,
    /// The roles that take part.
    cast: Vec<String>,
    /// The same, followed by the other roles of the protocol.
    roles: Vec<String>,
    actors: Vec<String>,
    registers: Vec<ShownRegister>,
    /// The registers that hold sets, as `role.register`.
    sets: Vec<String>,
    /// Expressions for the numbers that the actors have.
    numbers: Vec<String>,
    /// Conditions and values that an exercise may ask about, for an actor called `one`.
    conditions: BTreeSet<String>,
    values: BTreeSet<String>,
    /// The values that have a name in the protocol.
    words: Vec<String>,
    messages: Vec<String>,
    actions: Vec<String>,
    limits: Vec<String>,
    claims: Vec<String>,
    /// The labels in the protocol that are switched on by default, and those that are off.
    labels: Vec<String>,
    off_labels: Vec<String>,
    /// What a figure can show, and what it can leave out.
    rules: Vec<String>,
    bookkeeping: BTreeSet<String>,
}

/// A register that has a label.
struct ShownRegister {
    role: String,
    name: String,
}

impl Names {
    /// Collects the names in the deck, and those in one of its scenes if that could be parsed.
    fn collect(inputs: &Inputs, deck: &ParsedDeck, scene_name: &str) -> Names {
        let paths = inputs.content.files.keys();
        let scenes = &deck.content.scenes;
        let still_scenes = scenes.iter().filter(|scene| scene.run.is_none());
        let mut names = Names {
            protocols: to_strings(paths.filter_map(|path| protocol_name(path))),
            still_scenes: to_strings(still_scenes.map(|scene| &scene.parsed.name)),
            ..Names::default()
        };

        if let Some(scene) = scenes.iter().find(|scene| scene.parsed.name == scene_name) {
            names.add_from_scene(scene);
        }
        names
    }

    fn add_from_scene(&mut self, scene: &Scene) {
        let cast = &scene.parsed.cast;
        self.cast = cast
            .role_sizes()
            .iter()
            .map(|(role, _)| role.clone())
            .collect();
        self.roles.clone_from(&self.cast);
        self.actors = cast.actors().map(|actor| cast.actor_name(actor)).collect();

        self.add_exercise_choices(scene);
        if let Some(play) = scene.play() {
            self.add_from_program(play.switches().full());
        }

        if let Some(Algorithm { program, .. }) = scene.parsed.algorithm().map(AsRef::as_ref) {
            let rules = list_rules(program);
            self.rules = rules.into_iter().map(|(name, ..)| name).collect();
            self.rules.dedup();
            self.bookkeeping = list_bookkeeping_names(program).map(String::from).collect();
        }
    }

    fn add_exercise_choices(&mut self, scene: &Scene) {
        let ExerciseChoices { roles, actions } = list_exercise_choices(scene);
        self.actions = actions.into_iter().map(|(name, _)| name).collect();

        for role in roles {
            for (code, _) in role.conditions {
                self.conditions.insert(code);
            }
            for (code, _) in role.values {
                self.values.insert(code);
            }
        }
    }

    fn add_from_program(&mut self, program: &Program) {
        self.words.clone_from(&program.words);
        self.messages.clone_from(&program.messages);
        self.limits = to_strings(program.limits.iter().map(|(name, _)| name));

        for role in &program.roles {
            if !self.roles.contains(&role.name) {
                self.roles.push(role.name.clone());
            }
            for register in &role.registers {
                self.add_register(role, register);
            }
        }

        for claim in &program.claims {
            if !matches!(claim.kind, ClaimKind::Judge { .. }) {
                self.claims.push(claim.name.clone());
            }
        }

        for label in &program.labels {
            let id = program.find_label(label);
            if id.is_some_and(|id| program.off_labels.contains(&id)) {
                self.off_labels.push(label.clone());
            } else {
                self.labels.push(label.clone());
            }
        }
    }

    fn add_register(&mut self, role: &Role, register: &Register) {
        let role = &role.name;
        let name = &register.name;
        if register.shown.is_some() {
            self.registers.push(ShownRegister {
                role: role.clone(),
                name: name.clone(),
            });
        }

        // The initial value tells what a register holds.
        match register.first {
            Expr::Value(Value::Set(_)) => self.sets.push(format!("{role}.{name}")),
            Expr::Value(Value::Number(_)) if self.cast.contains(role) => {
                let of_first_actor = format!("{role}(1).{name}");
                let sum = format!("sum(one in {}: one.{name})", default_plural(role));
                self.numbers.extend([of_first_actor, sum]);
            }
            _ => {}
        }
    }

    fn all_registers(&self) -> Vec<&str> {
        distinct_names(&self.registers)
    }

    fn registers_of(&self, role: &str) -> Vec<&str> {
        distinct_names(self.registers.iter().filter(|shown| shown.role == role))
    }

    fn all_labels(&self) -> impl Iterator<Item = &String> {
        self.labels.iter().chain(&self.off_labels)
    }

    /// Returns the control for a key, with the choices and examples that fit this scene.
    fn control_for(&self, key: SceneKey, has_protocol: bool) -> Control {
        use SceneKey::*;

        let actor = self.actors.first().map_or("client 1", String::as_str);
        match key {
            Cast if has_protocol => uniform_fields(&self.roles, Control::Number),
            Cast => entries("role", Control::Number),
            After => choice(&self.still_scenes),
            Protocol => choice(&self.protocols),
            Dead | Lit => toggles(&self.actors),
            Names | Says => uniform_fields(&self.actors, text("")),
            Callouts => entries(actor, text("")),
            Registers => entries(actor, lines("log empty")),
            Messages => lines(&format!("{actor} > server 1: hello")),
            Channels => lines("client server"),
            Cluster => self.control_for_cluster(has_protocol),
            Picture => choice(["lines", "cards", "shapes"]),
            Show | Values if has_protocol => toggles(self.all_registers()),
            Fill if has_protocol => self.control_for_fill(),
            Grid => self.control_for_grid(),
            Ring => self.control_for_ring(),
            Bars => self.control_for_bars(),
            Chart => entries(
                "how many know",
                suggest(&self.numbers, "count(p in peers: p.knows = news)"),
            ),
            Drive => choice(["step", "auto", "network"]),
            Outline => toggles(&self.sets),
            Hide => toggles(&self.cast),
            Waits | Refusals => toggles(&self.messages),
            Dare => suggest(&self.claims, "server(1).term = 2"),
            Find => choice(&self.claims),
            Faults => toggles(FAULTS.iter().map(|fault| fault.name)),
            Start | Demo => lines(actor),
            Story => items([
                ("say", text("")),
                ("do", lines(actor)),
                ("until", lines("rest")),
                ("look", lines("")),
                ("changes", lines("")),
            ]),
            Guess => items([
                ("say", text("")),
                ("right", Control::Flag),
                ("when", text("")),
                ("always", choice(&self.claims)),
                ("breaks", choice(&self.claims)),
            ]),
            Exercise => self.control_for_exercise(),
            Buttons => items([("say", text("")), ("do", lines(actor))]),
            Reveal => text(&format!("{actor}: state")),
            Rules => toggles(&self.rules),
            Bookkeeping => toggles(&self.bookkeeping),
            Without => toggles(&self.labels),
            With => toggles(&self.off_labels),
            Switches => toggles(self.all_labels()),
            Limits => uniform_fields(&self.limits, Control::Number),
            Numbers => uniform_fields(self.cast.iter().chain(&self.limits), Control::Numbers),
            Budget => uniform_fields(["states", "orders"], Control::Number),
            _ => default_control(key),
        }
    }

    fn control_for_cluster(&self, has_protocol: bool) -> Control {
        let mut controls = vec![("title", text("")), ("roles", toggles(&self.cast))];
        if !has_protocol {
            controls.push(("actors", toggles(&self.actors)));
        }
        fields(controls)
    }

    fn control_for_fill(&self) -> Control {
        let mut controls = Vec::new();
        for role in &self.cast {
            let mut options = self.registers_of(role);
            options.push("none");
            controls.push((role, choice(options)));
        }
        fields(controls)
    }

    fn control_for_grid(&self) -> Control {
        fields([
            ("list", choice(self.all_registers())),
            ("colour", text("term")),
            ("solid", text("commit")),
            ("columns", toggles(self.all_registers())),
            ("pointers", lines("next")),
            ("cells", Control::Number),
            ("title", text("")),
            ("legend", lines("committed")),
        ])
    }

    fn control_for_ring(&self) -> Control {
        fields([
            ("size", Control::Number),
            ("at", choice(self.all_registers())),
            ("from", text("begin")),
            ("first", Control::Number),
        ])
    }

    fn control_for_bars(&self) -> Control {
        fields([
            ("while", lines("state = waiting")),
            ("label", lines("{request}")),
            ("result", lines("")),
            ("effect", lines("server gets request")),
            ("from", text("")),
            ("to", text("")),
            ("order", text("")),
            ("before", text("")),
            ("after", text("")),
            ("role", choice(&self.cast)),
            ("messages", Control::Flag),
        ])
    }

    fn control_for_exercise(&self) -> Control {
        let members = self
            .cast
            .iter()
            .map(|role| format!("one in {}", default_plural(role)));
        let reasons = items([("say", text("")), ("when", text(""))]);
        let tricky = fields([("when", text("")), ("answer", choice(["yes", "no"]))]);

        fields([
            ("ask", text("Which servers can win?")),
            ("for", suggest(members, "one in servers")),
            ("can", suggest(&self.conditions, "one.state = leader")),
            ("value", suggest(&self.values, "one.clock")),
            ("once", text("")),
            ("occur", toggles(self.all_registers())),
            ("change", toggles(self.all_labels())),
            ("label", text("entry {one}")),
            ("why", reasons.clone()),
            ("because", reasons),
            ("steps", Control::Numbers),
            ("before", toggles(&self.actions)),
            ("after", toggles(&self.actions)),
            ("messages", choice(["kept", "delivered", "lost"])),
            ("given", text("")),
            ("tricky", tricky),
            ("variants", Control::Number),
        ])
    }
}

/// Lists the names of registers in order, without repeating one that several roles have.
fn distinct_names<'r>(registers: impl IntoIterator<Item = &'r ShownRegister>) -> Vec<&'r str> {
    let mut names = Vec::new();
    for register in registers {
        let name = register.name.as_str();
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

/// Returns the control for the type of a key, without any choices or examples.
fn default_control(key: SceneKey) -> Control {
    match key.spec().value_type {
        ValueType::Flag => Control::Flag,
        ValueType::String => text(""),
        ValueType::Strings | ValueType::StringsOrTrue => lines(""),
        ValueType::Integers => Control::Numbers,
        ValueType::Table => entries("", text("")),
        ValueType::Tables => items([("say", text(""))]),
    }
}

fn text(example: &str) -> Control {
    Control::Text {
        example: example.to_string(),
        options: Vec::new(),
    }
}

/// Returns a text field with suggestions. The first of them is also its example.
fn suggest(options: impl IntoIterator<Item: ToString>, fallback_example: &str) -> Control {
    let options = to_strings(options);
    let example = options.first().map_or(fallback_example, String::as_str);
    Control::Text {
        example: example.to_string(),
        options,
    }
}

fn lines(example: &str) -> Control {
    let example = example.to_string();
    Control::Lines { example }
}

fn choice(options: impl IntoIterator<Item: ToString>) -> Control {
    let options = to_strings(options);
    Control::Choice { options }
}

fn toggles(options: impl IntoIterator<Item: ToString>) -> Control {
    let options = to_strings(options);
    Control::Toggles { options }
}

fn fields<K: ToString>(fields: impl IntoIterator<Item = (K, Control)>) -> Control {
    let fields = fields
        .into_iter()
        .map(|(key, control)| (key.to_string(), control))
        .collect();
    Control::Fields { fields }
}

/// Returns a table with the same control for each of these keys.
fn uniform_fields(keys: impl IntoIterator<Item: ToString>, control: Control) -> Control {
    fields(keys.into_iter().zip(std::iter::repeat(control)))
}

fn entries(example: &str, value: Control) -> Control {
    Control::Entries {
        example: example.to_string(),
        value: Box::new(value),
        written: Vec::new(),
    }
}

fn items<const N: usize>(fields: [(&str, Control); N]) -> Control {
    let fields = fields.map(|(key, control)| (key.to_string(), control));
    Control::Items {
        fields: fields.into(),
    }
}

fn to_strings(texts: impl IntoIterator<Item: ToString>) -> Vec<String> {
    texts.into_iter().map(|text| text.to_string()).collect()
}
