//! Turns the schema of scenes into a form: one control for each key, with the choices that this
//! scene offers. A key that is not mentioned here gets the control for its type.

use crate::deck_files::{SETTINGS_FILE, protocol_name};
use crate::exercise_choices::{ExerciseChoices, list_exercise_choices};
use crate::parsed::ParsedDeck;
use crate::slice::{SCENES_FILE, decode_text_file};
use generator::deck::Group;
use generator::draw::style::look::{COLOURS, SHAPES};
use generator::scene::Scene;
use generator::scene::algorithm::{Algorithm, list_bookkeeping_names, list_rules};
use generator::scene::picture::palette::{Fill, Mark};
use generator::scene::schema::{ProtocolUse, SceneKey, ValueType};
use generator::site::Inputs;
use protocol::analysis::names::default_plural;
use protocol::claim::ClaimKind;
use protocol::program::{Expr, Program, Register};
use protocol::value::Value;
use serde::Serialize;
use simulation::fault::FAULTS;
use std::collections::BTreeSet;
use table::toml_patch::{KeyValue, read_value};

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

/// The ways to enter a value.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "snake_case")]
#[allow(missing_docs, reason = "the names of the fields say it")]
pub enum Control {
    /// Any text. The example is shown while there is none, and the options while it is typed.
    Text {
        example: String,
        options: Vec<String>,
    },
    /// A list of texts, one on each line.
    Lines {
        example: String,
    },
    Number,
    /// A list of whole numbers.
    Numbers,
    Flag,
    /// One of these texts.
    Choice {
        options: Vec<String>,
    },
    /// A list of any of these texts.
    Toggles {
        options: Vec<String>,
    },
    /// A table with these keys.
    Fields {
        fields: Vec<(String, Control)>,
    },
    /// A table whose keys the author chooses.
    Entries {
        example: String,
        value: Box<Control>,
    },
    /// A list of tables with these keys.
    Items {
        fields: Vec<(String, Control)>,
    },
}

/// Lists the keys of a scene, what its sentences draw, and the keys of `deck.toml` about its roles
/// and values.
pub fn build_form(inputs: &Inputs, deck: &ParsedDeck, name: &str) -> Vec<FormKey> {
    let scene = deck.content.scenes.iter().find(|it| it.parsed.name == name);
    let names = Names::collect(inputs, deck, scene);
    let KeyValue::Table { entries } = read_key(inputs, SCENES_FILE, &["scene", name]) else {
        return Vec::new();
    };
    let value_of = |key: SceneKey| {
        entries
            .iter()
            .find(|(it, _)| it == key.name())
            .map(|it| &it.1)
    };
    let has_protocol = value_of(SceneKey::Protocol).is_some();

    let applies = |key: &&SceneKey| match key.spec().protocol {
        _ if value_of(**key).is_some() => true,
        _ if value_of(SceneKey::Rules).is_some() => Algorithm::KEYS.contains(key),
        _ if matches!(key, SceneKey::Rules | SceneKey::Bookkeeping) => false,
        // With a protocol, it can only hide all values, which `show` does, too.
        _ if **key == SceneKey::Registers => !has_protocol,
        ProtocolUse::Optional => true,
        ProtocolUse::Required | ProtocolUse::Expected => has_protocol,
        ProtocolUse::Forbidden => !has_protocol,
    };
    let keys = SceneKey::ALL.iter().filter(applies).map(|key| FormKey {
        path: ["scene", name, key.name()].map(String::from).into(),
        label: key.spec().label.to_string(),
        group: key.spec().group,
        control: names.control_for(*key, has_protocol),
        value: value_of(*key).cloned().unwrap_or(KeyValue::Nothing),
    });

    let sentences = match value_of(SceneKey::Story) {
        Some(KeyValue::Tables(sentences)) => &sentences[..],
        _ => &[],
    };
    let of_sentences = sentences.iter().enumerate().flat_map(|(index, sentence)| {
        let (story, callouts) = (SceneKey::Story, SceneKey::Callouts);
        let controls = [
            (callouts.name(), names.control_for(callouts, has_protocol)),
            ("arrows", lines("client > server 1")),
            ("ask", Control::Flag),
            ("preview", Control::Flag),
        ];
        controls.map(|(key, control)| FormKey {
            path: ["scene", name, story.name(), &index.to_string(), key]
                .map(String::from)
                .into(),
            label: key.to_string(),
            group: story.spec().group,
            control,
            value: (sentence.iter().find(|(it, _)| it == key))
                .map_or(KeyValue::Nothing, |it| it.1.clone()),
        })
    });

    keys.chain(of_sentences)
        .chain(list_deck_keys(inputs, &names))
        .collect()
}

/// Lists the keys of `deck.toml` about the roles and values of a scene.
fn list_deck_keys(inputs: &Inputs, names: &Names) -> Vec<FormKey> {
    let setting = |path: &[&str], label: String, control| FormKey {
        path: path.iter().map(ToString::to_string).collect(),
        label,
        group: Group::Deck,
        control,
        value: read_key(inputs, SETTINGS_FILE, path),
    };
    let looks = names.cast.iter().flat_map(|role| {
        let controls = [
            ("name", text(role)),
            ("names", lines("Ada")),
            ("colour", choice(COLOURS)),
            ("shape", choice(SHAPES.map(|(name, _)| name))),
        ];
        controls.map(|(key, control)| setting(&["role", role, key], key.to_string(), control))
    });
    let mut styles = Fill::ALL.map(Fill::name).to_vec();
    styles.extend(Mark::ALL.map(Mark::name).into_iter().chain(["plain"]));
    let values = (names.words.iter()).map(|word| {
        // A value with a display name has a table.
        let is_table = matches!(
            read_key(inputs, SETTINGS_FILE, &["value", word]),
            KeyValue::Table { .. }
        );
        let path: &[&str] = if is_table {
            &["value", word, "colour"]
        } else {
            &["value", word]
        };
        setting(path, word.replace('_', " "), choice(&styles))
    });
    looks.chain(values).collect()
}

fn read_key(inputs: &Inputs, file: &str, path: &[&str]) -> KeyValue {
    decode_text_file(inputs, file).map_or(KeyValue::Nothing, |text| read_value(&text, path))
}

/// The names that the keys of a scene can refer to.
#[derive(Default)]
struct Names {
    protocols: Vec<String>,
    still_scenes: Vec<String>,
    /// The roles that take part, and then also the other roles of the protocol.
    cast: Vec<String>,
    roles: Vec<String>,
    actors: Vec<String>,
    /// The registers with a label, each with its role.
    registers: Vec<(String, String)>,
    /// The registers that hold sets, as `role.register`.
    sets: Vec<String>,
    /// Expressions for the numbers that the actors have.
    numbers: Vec<String>,
    /// Conditions and values that an exercise may ask about, for an actor called `one`.
    conditions: BTreeSet<String>,
    values: BTreeSet<String>,
    words: Vec<String>,
    messages: Vec<String>,
    actions: Vec<String>,
    limits: Vec<String>,
    claims: Vec<String>,
    labels: Vec<String>,
    off_labels: Vec<String>,
    /// What a figure can show, and what it can leave out.
    rules: Vec<String>,
    bookkeeping: BTreeSet<String>,
}

impl Names {
    fn collect(inputs: &Inputs, deck: &ParsedDeck, scene: Option<&Scene>) -> Names {
        let files = inputs.content.files.keys();
        let still = deck.content.scenes.iter().filter(|it| it.run.is_none());
        let mut names = Names {
            protocols: files
                .filter_map(|it| protocol_name(it))
                .map(String::from)
                .collect(),
            still_scenes: still.map(|it| it.parsed.name.clone()).collect(),
            ..Names::default()
        };
        let Some(scene) = scene else {
            return names;
        };
        let cast = &scene.parsed.cast;
        names.add_exercise_choices(scene);
        names.cast = cast.roles.iter().map(|(role, _)| role.clone()).collect();
        names.roles.clone_from(&names.cast);
        names.actors = cast.actors().map(|it| cast.actor_name(it)).collect();
        if let Some(play) = scene.play() {
            names.add_from_program(&play.full_program);
        }
        if let Some(Algorithm { program, .. }) = scene.parsed.algorithm.as_deref() {
            names.rules = list_rules(program).into_iter().map(|it| it.0).collect();
            names.rules.dedup();
            names.bookkeeping = list_bookkeeping_names(program).map(String::from).collect();
        }
        names
    }

    fn add_exercise_choices(&mut self, scene: &Scene) {
        let ExerciseChoices { roles, actions } = list_exercise_choices(scene);
        self.actions = actions.into_iter().map(|(name, _)| name).collect();
        for role in roles {
            (self.conditions).extend(role.conditions.into_iter().map(|(code, _)| code));
            (self.values).extend(role.values.into_iter().map(|(code, _)| code));
        }
    }

    fn add_from_program(&mut self, program: &Program) {
        for role in &program.roles {
            if !self.roles.contains(&role.name) {
                self.roles.push(role.name.clone());
            }
            let shown = role.registers.iter().filter(|it| it.shown.is_some());
            (self.registers).extend(shown.map(|it| (role.name.clone(), it.name.clone())));

            let sets =
                (role.registers.iter()).filter(|it| matches!(it.first, Expr::Value(Value::Set(_))));
            (self.sets).extend(sets.map(|it| format!("{}.{}", role.name, it.name)));

            let numbers = (role.registers.iter())
                .filter(|it| matches!(it.first, Expr::Value(Value::Number(_))))
                .filter(|_| self.cast.contains(&role.name));
            self.numbers
                .extend(numbers.flat_map(|Register { name, .. }| {
                    let sum = format!("sum(one in {}: one.{name})", default_plural(&role.name));
                    [format!("{}(1).{name}", role.name), sum]
                }));
        }
        self.words.clone_from(&program.words);
        self.messages.clone_from(&program.messages);
        self.limits = program.limits.iter().map(|it| it.0.clone()).collect();
        let claims = program.claims.iter();
        let claims = claims.filter(|it| !matches!(it.kind, ClaimKind::Judge { .. }));
        self.claims = claims.map(|it| it.name.clone()).collect();
        let is_off = |label: &String| {
            (program.find_label(label)).is_some_and(|id| program.off_labels.contains(&id))
        };
        (self.off_labels, self.labels) = program.labels.iter().cloned().partition(is_off);
    }

    /// Lists the registers of one role, or of all, without repeating a name.
    fn registers_of(&self, role: Option<&String>) -> Vec<&str> {
        let mut names = Vec::new();
        for (owner, name) in &self.registers {
            if role.is_none_or(|it| it == owner) && !names.contains(&name.as_str()) {
                names.push(name);
            }
        }
        names
    }

    fn control_for_diagram(&self, key: SceneKey) -> Control {
        let registers = || self.registers_of(None);
        match key {
            SceneKey::Grid => fields([
                ("list", choice(registers())),
                ("colour", text("term")),
                ("solid", text("commit")),
                ("columns", toggles(registers())),
                ("pointers", lines("next")),
                ("cells", Control::Number),
                ("title", text("")),
                ("legend", lines("committed")),
            ]),
            SceneKey::Ring => fields([
                ("size", Control::Number),
                ("at", choice(registers())),
                ("from", text("begin")),
                ("first", Control::Number),
            ]),
            _ => fields([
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
            ]),
        }
    }

    fn control_for_exercise(&self) -> Control {
        let members = self
            .cast
            .iter()
            .map(|role| format!("one in {}", default_plural(role)));
        let [conditions, values] =
            [&self.conditions, &self.values].map(|it| Vec::from_iter(it.clone()));
        let reasons = || items([("say", text("")), ("when", text(""))]);
        fields([
            ("ask", text("Which servers can win?")),
            (
                "for",
                suggest(&members.collect::<Vec<_>>(), "one in servers"),
            ),
            ("can", suggest(&conditions, "one.state = leader")),
            ("value", suggest(&values, "one.clock")),
            ("once", text("")),
            ("occur", toggles(self.registers_of(None))),
            (
                "change",
                toggles(self.labels.iter().chain(&self.off_labels)),
            ),
            ("label", text("entry {one}")),
            ("why", reasons()),
            ("because", reasons()),
            ("steps", Control::Numbers),
            ("before", toggles(&self.actions)),
            ("after", toggles(&self.actions)),
            ("messages", choice(["kept", "delivered", "lost"])),
            ("given", text("")),
            (
                "tricky",
                fields([("when", text("")), ("answer", choice(["yes", "no"]))]),
            ),
            ("variants", Control::Number),
        ])
    }

    fn control_for(&self, key: SceneKey, has_protocol: bool) -> Control {
        use SceneKey::*;
        let actor = self.actors.first().map_or("client 1", String::as_str);
        let registers = || self.registers_of(None);
        match key {
            Cast if has_protocol => each(&self.roles, Control::Number),
            Cast => entries("role", Control::Number),
            After => choice(&self.still_scenes),
            Protocol => choice(&self.protocols),
            Dead | Lit => toggles(&self.actors),
            Names | Says => each(&self.actors, text("")),
            Callouts => entries(actor, text("")),
            Registers => entries(actor, lines("log empty")),
            Messages => lines(&format!("{actor} > server 1: hello")),
            Channels => lines("client server"),
            Cluster if has_protocol => {
                fields([("title", text("")), ("roles", toggles(&self.cast))])
            }
            Cluster => fields([
                ("title", text("")),
                ("roles", toggles(&self.cast)),
                ("actors", toggles(&self.actors)),
            ]),
            Picture => choice(["lines", "cards", "shapes"]),
            Show | Values if has_protocol => toggles(registers()),
            Fill if has_protocol => {
                let of_role = |role| choice([self.registers_of(Some(role)), vec!["none"]].concat());
                fields(self.cast.iter().map(|role| (role, of_role(role))))
            }
            Grid | Ring | Bars => self.control_for_diagram(key),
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
            Faults => toggles(FAULTS.iter().map(|row| row.name)),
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
            Switches => toggles(self.labels.iter().chain(&self.off_labels)),
            Limits => each(&self.limits, Control::Number),
            Numbers => each(self.cast.iter().chain(&self.limits), Control::Numbers),
            Budget => each(["states", "orders"], Control::Number),
            _ => match key.spec().value_type {
                ValueType::Flag => Control::Flag,
                ValueType::String => text(""),
                ValueType::Strings | ValueType::StringsOrTrue => lines(""),
                ValueType::Integers => Control::Numbers,
                ValueType::Table => entries("", text("")),
                ValueType::Tables => items([("say", text(""))]),
            },
        }
    }
}

fn text(example: &str) -> Control {
    let (example, options) = (example.to_string(), Vec::new());
    Control::Text { example, options }
}

fn suggest(options: &[String], otherwise: &str) -> Control {
    Control::Text {
        example: options
            .first()
            .map_or(otherwise, String::as_str)
            .to_string(),
        options: options.to_vec(),
    }
}

fn lines(example: &str) -> Control {
    let example = example.to_string();
    Control::Lines { example }
}

fn choice(options: impl IntoIterator<Item: ToString>) -> Control {
    let options = options.into_iter().map(|it| it.to_string()).collect();
    Control::Choice { options }
}

fn toggles(options: impl IntoIterator<Item: ToString>) -> Control {
    let options = options.into_iter().map(|it| it.to_string()).collect();
    Control::Toggles { options }
}

fn fields<K: ToString>(fields: impl IntoIterator<Item = (K, Control)>) -> Control {
    let fields = fields.into_iter().map(|(key, it)| (key.to_string(), it));
    Control::Fields {
        fields: fields.collect(),
    }
}

/// Returns a table with the same control for each of these keys.
fn each(keys: impl IntoIterator<Item: ToString>, control: Control) -> Control {
    fields(keys.into_iter().zip(std::iter::repeat(control)))
}

fn entries(example: &str, value: Control) -> Control {
    let (example, value) = (example.to_string(), Box::new(value));
    Control::Entries { example, value }
}

fn items<const N: usize>(fields: [(&str, Control); N]) -> Control {
    let fields = fields.map(|(key, it)| (key.to_string(), it)).into();
    Control::Items { fields }
}
