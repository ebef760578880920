//! The schema of `scenes.toml`: one row for each key of a scene. Turns a TOML table into a
//! `RawScene`, whose values have the right types but are not yet checked against each other.
//!
//! The parser, messages, completion, the variants of a scene, the editor and the test of
//! the manual all read this table. Messages list the keys in its order.

use crate::answer::{self, RawAnswer};
pub(crate) mod diagram_keys;
pub(crate) mod exercise_keys;

use crate::schema::diagram_keys::{RawBars, RawChart, RawGrid, RawRing};
use crate::schema::exercise_keys::RawExercise;
use deck::Group;
use diagnostic::Span;
use story::RawBeat;
use table::toml_reader::{NamedStrings, Spanned, TableReader};

/// Defines [`SceneKey`], [`RawScene`] and its parser from the same rows, so that none of them can
/// miss a key. The name of the field is the name of the key, and its type selects the parser.
macro_rules! scene_keys {
    ($($(#[$doc:meta])+
       $variant:ident $name:ident: $type:ty,
       $protocol:ident, $purpose:ident, $group:ident, $label:literal, $texts:expr;
    )+) => {
        /// A key of a scene.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum SceneKey {
            $($(#[$doc])+ $variant,)+
        }

        impl SceneKey {
            /// All keys, in the order of the schema.
            pub const ALL: &[SceneKey] = &[$(SceneKey::$variant),+];

            /// Returns the key's row of the schema.
            pub const fn spec(self) -> KeySpec {
                use ReaderTexts::*;
                match self {
                    $(SceneKey::$variant => KeySpec {
                        name: stringify!($name),
                        value_type: <$type>::TYPE,
                        protocol: ProtocolUse::$protocol,
                        purpose: Purpose::$purpose,
                        group: Group::$group,
                        label: $label,
                        texts: $texts,
                    },)+
                }
            }
        }

        /// A scene as it is written. A missing key is `None` or empty.
        #[derive(Clone, Debug)]
        #[deny(dead_code, reason = "a key that nothing reads would be ignored silently")]
        pub(crate) struct RawScene {
            $($(#[$doc])+ pub $name: $type,)+
        }

        impl RawScene {
            /// Parses the table of a scene. Reports unknown keys and values of the wrong type.
            pub fn parse(mut keys: TableReader<'_>) -> RawScene {
                let raw = RawScene {
                    $($name: <$type>::parse_key(&mut keys, stringify!($name)),)+
                };
                keys.report_unknown_keys();
                raw
            }

            // An assignment would count as a use of the field, and `dead_code` would never fire.
            fn without_key(self, key: SceneKey) -> RawScene {
                match key {
                    $(SceneKey::$variant => RawScene { $name: Default::default(), ..self },)+
                }
            }
        }
    };
}

// Variant name: type, protocol, purpose, group, label, texts for readers
scene_keys! {
    /// The states of the slides that show the scene.
    Slides slides: Integers, Optional, Setup, Slide, "slides", NoText;
    /// Whether the scene may go unused. A build then skips its searches, and does not warn.
    Optional optional: bool, Optional, Setup, Slide, "may go unused", NoText;
    /// The scene that this picture continues.
    After after: Text, Forbidden, Setup, Picture, "continues", NoText;
    /// The number of actors of each role.
    Cast cast: RawCast, Optional, Setup, Picture, "cast", NoText;
    /// The crashed actors. An empty list differs from none: it revives those of the picture before.
    Dead dead: Option<Strings>, Optional, Setup, Picture, "crashed", NoText;
    /// The highlighted actors.
    Lit lit: Strings, Optional, Setup, Picture, "highlighted", NoText;
    /// The values that actors hold. An empty table hides the registers of the protocol.
    Registers registers: Option<Table<NamedStrings>>,
        Optional, Setup, Picture, "registers", Entries("what {} holds");
    /// Display names of single actors.
    Names names: Table<Spanned<String>>, Forbidden, Setup, Picture, "names", Entries("name of {}");
    /// The messages in flight.
    Messages messages: Strings, Forbidden, Setup, Picture, "messages", Items("message {}");
    /// The speech bubbles of actors.
    Says says: Table<Spanned<String>>, Optional, Setup, Picture, "bubbles", Entries("what {} says");
    /// The words that point at actors or values in the opening picture.
    Callouts callouts: Table<Spanned<String>>,
        Optional, Narration, Picture, "callouts", Entries("callout at {}");
    /// A box around some roles.
    Cluster cluster: Option<RawCluster>,
        Optional, Setup, Picture, "box", Field("title", "title of the box");
    /// The pairs of roles or actors that are connected.
    Channels channels: Strings, Optional, Setup, Picture, "channels", NoText;
    /// The text alternative of the picture.
    Description description: Text,
        Optional, Setup, Picture, "description", Whole("the picture in words");
    /// The kind of picture: `lines`, `cards` or `shapes`.
    Picture picture: Text, Optional, Setup, Picture, "kind of picture", NoText;
    /// The registers that the picture shows. Without the key, it shows all that have a label.
    Show show: Option<Strings>, Optional, Setup, Picture, "registers shown", NoText;
    /// The registers whose names end with the number of their actor.
    Numbered numbered: Strings, Required, Setup, Picture, "numbered registers", NoText;
    /// The register that gives the actors of a role their colour.
    Fill fill: RawFills, Optional, Setup, Picture, "colour of actors", NoText;
    /// The registers whose sets of actors are drawn as outlines around them.
    Outline outline: Strings, Required, Setup, Picture, "sets drawn as outlines", NoText;
    /// The roles that the picture leaves out.
    Hide hide: Strings, Required, Setup, Picture, "hidden roles", NoText;
    /// The messages that are drawn in red.
    Refusals refusals: Strings, Required, Setup, Picture, "messages that refuse", NoText;
    /// A grid with one list for each actor.
    Grid grid: Option<RawGrid>, Required, Setup, Picture, "grid", NoText;
    /// A ring on which actors own arcs.
    Ring ring: Option<RawRing>, Required, Setup, Picture, "ring", NoText;
    /// Bars for operations, on one axis of time.
    Bars bars: Option<RawBars>, Required, Setup, Picture, "bars", NoText;
    /// A chart of one number over the course of the run.
    Chart chart: Option<RawChart>, Required, Setup, Picture, "chart", NoText;
    /// Whether the slide opens with the rule view.
    Code code: bool, Required, Setup, Picture, "show the rule beside the picture", NoText;
    /// The rules to show as a figure, instead of a picture.
    Rules rules: NamesOrAll, Required, Setup, Picture, "rules in the figure", NoText;
    /// The registers, limits, messages and labels that the figure leaves out.
    Bookkeeping bookkeeping: Strings, Required, Setup, Picture, "left out of the figure", NoText;
    /// The name of the protocol.
    Protocol protocol: Text, Optional, Setup, Protocol, "protocol", NoText;
    /// The drive: `step`, `auto` or `network`.
    Drive drive: Text, Required, Setup, Protocol, "drive", NoText;
    /// The messages that readers deliver.
    Waits waits: Strings, Required, Setup, Protocol, "messages that readers deliver", NoText;
    /// The goal or the condition that readers are dared to reach, or the invariant to break.
    Dare dare: Text, Required, Challenge, Story, "dare", NoText;
    /// The sentence that the page shows if the dare is impossible.
    Never never: Text,
        Required, Challenge, Story, "impossible dare", Whole("if nobody can do it");
    /// Whether the dare is homework, which students hand in as a link.
    Homework homework: bool, Required, Challenge, Story, "homework", NoText;
    /// The link to a run that does the homework.
    Solution solution: Text, Required, Challenge, Story, "link to a solution", NoText;
    /// The faults that readers may cause.
    Faults faults: Strings, Required, Setup, Picture, "faults", NoText;
    /// The seeds of the runs.
    Seeds seeds: Integers, Required, Setup, Protocol, "seeds", NoText;
    /// The shortest and the longest delay of a message, in milliseconds.
    Delays delays: Integers, Required, Setup, Protocol, "message delays", NoText;
    /// The clicks before the slide opens.
    Start start: Strings, Required, Setup, Story, "start", NoText;
    /// The clicks of a demo.
    Demo demo: Strings, Required, Narration, Story, "demo", NoText;
    /// The beats of a story.
    Story story: Vec<RawBeat>, Required, Narration, Story, "story", Sentences("sentence {}");
    /// Whether readers can only make the clicks of the story.
    Guided guided: bool, Required, Narration, Story, "offer only the clicks of the story", NoText;
    /// The words on the forward button that lead from a reader's own run to the story.
    Teaser teaser: Text,
        Required, Narration, Story, "button that leads to the story", Whole("button to the story");
    /// The goal to reach or the claim to break in a run that the build searches for.
    Find find: Text, Required, Narration, Story, "run to find", NoText;
    /// Whether a reader's run goes on although it repeats itself.
    Endless endless: bool, Required, Exploration, Picture, "keep running", NoText;
    /// The judges whose sentences are also said while a reader's run goes on.
    Meanwhile meanwhile: Strings, Required, Exploration, Picture, "judges during a run", NoText;
    /// The word before each outcome in the list of endings: `elected`.
    Endings endings: Text, Required, Exploration, Picture, "endings", Whole("how runs end");
    /// The answers that readers choose from before the story.
    Guess guess: Vec<RawAnswer>, Required, Narration, Story, "answers", Sentences("answer {}");
    /// A question of which the build makes variants.
    Exercise exercise: Option<RawExercise>, Required, Narration, Story, "exercise", NoText;
    /// The buttons below the picture.
    Buttons buttons: Vec<RawButton>, Required, Setup, Picture, "buttons", Sentences("button {}");
    /// The registers in the table beside the picture.
    Values values: Strings, Required, Setup, Picture, "table of values", NoText;
    /// The register that readers may guess and then reveal: `proposer 1: phase`.
    Reveal reveal: Text, Required, Exploration, Story, "register to reveal", NoText;
    /// The labels of the lines that the scene leaves out.
    Without without: Strings, Required, Setup, Protocol, "lines left out", NoText;
    /// The labels of the lines that are `off` in the protocol and that the scene puts in.
    With with: Strings, Required, Setup, Protocol, "lines put in", NoText;
    /// The lines that readers may strike out or put in.
    Switches switches: NamesOrAll, Required, Exploration, Protocol, "switches", NoText;
    /// Other values for the limits of the protocol.
    Limits limits: Table<u32>, Required, Setup, Protocol, "limits", NoText;
    /// The sizes of roles and the limits that readers may change, with the values on offer.
    Numbers numbers: Table<Integers>, Required, Exploration, Protocol, "numbers", NoText;
    /// The search budget: `states` and `orders`.
    Budget budget: Table<u32>, Required, Setup, Protocol, "search budget", NoText;
}

/// A row of the schema.
#[derive(Clone, Copy, Debug)]
pub struct KeySpec {
    /// The name in `scenes.toml`.
    pub name: &'static str,
    /// The TOML type of its value.
    pub value_type: ValueType,
    /// Whether it needs a protocol.
    pub protocol: ProtocolUse,
    /// Its purpose, which decides whether scenes that are derived from this one keep it.
    pub purpose: Purpose,
    /// The part of the editor that shows it.
    pub group: Group,
    /// Its label in the editor.
    pub label: &'static str,
    /// The strings in its value that readers see.
    pub texts: ReaderTexts,
}

/// The TOML type of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueType {
    /// `true` or `false`.
    Flag,
    /// A string.
    String,
    /// A list of strings.
    Strings,
    /// A list of strings, or `true` for all that there are.
    StringsOrTrue,
    /// A list of whole numbers.
    Integers,
    /// A table.
    Table,
    /// A list of tables.
    Tables,
}

/// Whether a scene with a key must have a `protocol`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProtocolUse {
    /// The key is valid with and without one.
    Optional,
    /// Without one, the key is an error.
    Required,
    /// With one, the key is an error: it is for still pictures.
    Forbidden,
}

/// The purpose of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// It says who takes part, how they look and what can happen.
    Setup,
    /// It narrates one run, or asks about that run.
    Narration,
    /// It dares readers to find a run themselves.
    Challenge,
    /// It offers other runs, other variants of the scene, or a hidden value.
    Exploration,
}

/// The strings in the value of a key that readers see, with the editor's label for each. In a
/// label, `{}` stands for the position of the item, from 1, or for the name of the entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReaderTexts {
    /// None.
    NoText,
    /// The value itself.
    Whole(&'static str),
    /// The field with this name in a table.
    Field(&'static str, &'static str),
    /// Each item of a list.
    Items(&'static str),
    /// The field `say` of each table in a list.
    Sentences(&'static str),
    /// Every string under each entry of a table.
    Entries(&'static str),
}

impl SceneKey {
    /// Looks up a key by its name in `scenes.toml`.
    pub fn from_name(name: &str) -> Option<SceneKey> {
        SceneKey::ALL.iter().copied().find(|key| key.name() == name)
    }

    /// Returns the names of the keys that pass a test, in the order of the schema.
    pub fn names_where(test: impl Fn(SceneKey) -> bool) -> Vec<&'static str> {
        let keys = SceneKey::ALL.iter().copied().filter(|key| test(*key));
        keys.map(SceneKey::name).collect()
    }

    /// Returns the name in `scenes.toml`.
    pub const fn name(self) -> &'static str {
        self.spec().name
    }

    /// Whether the key is part of the setup. No other key affects which states can be reached.
    pub fn is_setup(self) -> bool {
        self.spec().purpose == Purpose::Setup
    }

    /// Whether the key narrates a run or asks for one, so that another run would replace it.
    pub fn narrates_or_requests_run(self) -> bool {
        matches!(self.spec().purpose, Purpose::Narration | Purpose::Challenge)
    }

    /// Whether the key still applies after a reader has switched a line or changed a number. The
    /// sentences of a story could then be false, but a dare is searched again.
    pub(crate) fn applies_to_variants(self) -> bool {
        matches!(self.spec().purpose, Purpose::Setup | Purpose::Challenge)
    }

    /// Returns the editor's label for the string at `path` inside the key's value, or `None` if
    /// readers do not see that string. A path has field names and list indices from 0: for the key
    /// `story`, `["0", "say"]` is "sentence 1".
    pub fn editor_label_for_path(self, path: &[&str]) -> Option<String> {
        match (self.spec().texts, path) {
            (ReaderTexts::Whole(label), []) => Some(label.to_string()),
            (ReaderTexts::Field(field, label), [name]) if field == *name => Some(label.to_string()),
            (ReaderTexts::Items(label), [index])
            | (ReaderTexts::Sentences(label), [index, "say"]) => {
                let position = index.parse::<usize>().ok()? + 1;
                Some(label.replace("{}", &position.to_string()))
            }
            (ReaderTexts::Entries(label), [name, ..]) => Some(label.replace("{}", name)),
            _ => None,
        }
    }
}

impl RawScene {
    /// Returns a copy with only the keys that [apply to variants](SceneKey::applies_to_variants).
    pub fn clone_without_run_specific_keys(&self) -> RawScene {
        let mut variant = self.clone();
        for key in SceneKey::ALL {
            if !key.applies_to_variants() {
                variant = variant.without_key(*key);
            }
        }
        variant
    }
}

type Text = Option<Spanned<String>>;
type Strings = Vec<Spanned<String>>;
type Integers = Vec<Spanned<u32>>;
/// The entries of a table whose keys the author chooses, in source order.
type Table<T> = Vec<(Spanned<String>, T)>;

/// The value of `cast`.
#[derive(Clone, Debug, Default)]
pub(crate) enum RawCast {
    /// The scene has no such key.
    #[default]
    Missing,
    /// It is not a table, which has been reported.
    Invalid,
    /// The span of the table, and the number of actors of each role.
    Roles(Span, Table<u32>),
}

/// The help for a scene without a usable cast.
pub(crate) const CAST_HELP: &str =
    "list the roles and their numbers of actors: `cast = { client = 1, server = 1 }`";

/// The value of `cluster`.
#[derive(Clone, Debug)]
pub(crate) struct RawCluster {
    /// The title of the box.
    pub title: Text,
    /// The roles in the box; empty for all.
    pub roles: Strings,
    /// The actors to outline instead.
    pub actors: Strings,
}

/// An item of `buttons`.
#[derive(Clone, Debug)]
pub(crate) struct RawButton {
    /// The text on the button, in Markdown.
    pub say: Spanned<String>,
    /// The clicks that it stands for.
    pub clicks: Strings,
}

/// The value of `switches` or `rules`.
#[derive(Clone, Debug, Default)]
pub(crate) struct NamesOrAll {
    /// The span of `true`, if the scene asks for all that there are.
    pub all: Option<Span>,
    /// Otherwise, the names that it lists.
    pub names: Strings,
}

/// A type that a row of the schema can have. Its default stands for a missing key.
trait KeyType: Default {
    const TYPE: ValueType;

    /// Takes the key `name` out of `keys`. Errors go to the reader of `keys`.
    fn parse_key(keys: &mut TableReader<'_>, name: &'static str) -> Self;
}

/// The key `fill` as it is written: roles with the names of registers.
#[derive(Clone, Debug, Default)]
pub(crate) struct RawFills {
    pub by_role: Table<Spanned<String>>,
}

/// Takes a table. The error for any other value shows a table with these entries.
fn take_table_like<'a>(
    keys: &mut TableReader<'a>,
    name: &'static str,
    entries: &str,
) -> Option<TableReader<'a>> {
    keys.take_table_with_help(name, &format!("write it like `{name} = {{ {entries} }}`"))
}

/// Implements [`KeyType`] for each row: the Rust type, the TOML type and the parser.
macro_rules! key_types {
    ($($type:ty, $value_type:ident, |$keys:ident, $name:ident| $parse:expr;)+) => {
        $(impl KeyType for $type {
            const TYPE: ValueType = ValueType::$value_type;

            fn parse_key($keys: &mut TableReader<'_>, $name: &'static str) -> Self {
                $parse
            }
        })+
    };
}

key_types! {
    bool, Flag, |keys, name| keys.take_bool(name);
    Text, String, |keys, name| keys.take_string(name);
    Strings, Strings, |keys, name| keys.take_strings(name);
    Option<Strings>, Strings,
        |keys, name| keys.contains_key(name).then_some(keys.take_string_or_strings(name));
    Integers, Integers, |keys, name| keys.take_integers(name);
    Table<u32>, Table,
        |keys, name| parse_optional_table(keys, name, TableReader::into_integer_entries);
    Table<Integers>, Table,
        |keys, name| parse_optional_table(keys, name, TableReader::into_integer_list_entries);
    Table<Spanned<String>>, Table,
        |keys, name| parse_optional_table(keys, name, TableReader::into_string_entries);
    Option<Table<NamedStrings>>, Table,
        |keys, name| keys.take_table(name).map(TableReader::into_list_or_table_entries);
    RawCast, Table, |keys, name| parse_cast(keys, name);
    Option<RawCluster>, Table, |keys, name| keys.take_table(name).map(parse_cluster);
    Option<RawGrid>, Table,
        |keys, name| take_table_like(keys, name, "list = \"log\"").map(RawGrid::parse);
    Option<RawRing>, Table,
        |keys, name| take_table_like(keys, name, "size = 12, at = \"place\"").map(RawRing::parse);
    Option<RawBars>, Table,
        |keys, name| take_table_like(keys, name, "while = \"state = busy\"").map(RawBars::parse);
    Option<RawChart>, Table,
        |keys, name| take_table_like(keys, name, "total = \"bank(1).sum\"").map(RawChart::parse);
    Option<RawExercise>, Table,
        |keys, name| take_table_like(keys, name, "ask = \"…\"").map(RawExercise::parse);
    RawFills, Table, |keys, name| {
        let table = take_table_like(keys, name, "server = \"balance\"");
        RawFills { by_role: table.map(TableReader::into_string_entries).unwrap_or_default() }
    };
    NamesOrAll, StringsOrTrue, |keys, name| parse_names_or_all(keys, name);
    Vec<RawBeat>, Tables, |keys, name| parse_array_of_tables(keys, name, parse_beat);
    Vec<RawAnswer>, Tables, |keys, name| parse_array_of_tables(keys, name, answer::parse_answer);
    Vec<RawButton>, Tables, |keys, name| parse_array_of_tables(keys, name, parse_button);
}

/// Parses the table at `name`, which may be missing.
fn parse_optional_table<'a, T>(
    keys: &mut TableReader<'a>,
    name: &'static str,
    parse: fn(TableReader<'a>) -> Table<T>,
) -> Table<T> {
    keys.take_table(name).map(parse).unwrap_or_default()
}

/// Parses the list of tables at `name`, and skips the invalid ones.
fn parse_array_of_tables<T>(
    keys: &mut TableReader<'_>,
    name: &'static str,
    parse: fn(TableReader<'_>) -> Option<T>,
) -> Vec<T> {
    keys.take_tables(name)
        .into_iter()
        .filter_map(parse)
        .collect()
}

fn parse_cast(keys: &mut TableReader<'_>, name: &'static str) -> RawCast {
    // A missing cast is reported later, because the scene may inherit one. The key is still asked
    // for, so that it is suggested for a typo.
    if !keys.contains_key(name) {
        keys.take_value_span(name);
        return RawCast::Missing;
    }

    match keys.take_table_with_help(name, CAST_HELP) {
        Some(table) => RawCast::Roles(table.span().clone(), table.into_integer_entries()),
        None => RawCast::Invalid,
    }
}

fn parse_cluster(mut keys: TableReader<'_>) -> RawCluster {
    let title = keys.take_string("title");
    let roles = keys.take_strings("roles");
    let actors = keys.take_strings("actors");
    keys.report_unknown_keys();
    RawCluster {
        title,
        roles,
        actors,
    }
}

fn parse_names_or_all(keys: &mut TableReader<'_>, name: &'static str) -> NamesOrAll {
    let (all, names) = keys.take_true_or_strings(name);
    NamesOrAll { all, names }
}

fn parse_beat(mut keys: TableReader<'_>) -> Option<RawBeat> {
    let reader = keys.reader;
    let span = keys.span().clone();
    let say = keys.take_string("say");
    let does = keys.take_string_or_strings("do");
    let until = keys.take_string_or_strings("until");
    let look = keys.take_string_or_strings("look");
    let callouts = parse_optional_table(&mut keys, "callouts", TableReader::into_string_entries);
    let arrows = <Option<Strings>>::parse_key(&mut keys, "arrows");
    let preview = keys.take_flag("preview");
    let ask = keys.take_flag("ask");
    let changes = keys.take_string_or_strings("changes");
    let reading_time = keys.take_string("reading_time");
    keys.report_unknown_keys();

    if say.is_none() {
        let help = "add `say`: `{ say = \"The client asks.\", do = \"client 1\" }`";
        reader.error(&span, "this sentence has no text", help);
    }

    Some(RawBeat {
        say: say?,
        does,
        until,
        look,
        callouts,
        arrows,
        preview,
        ask,
        changes,
        reading_time,
    })
}

fn parse_button(mut keys: TableReader<'_>) -> Option<RawButton> {
    let reader = keys.reader;
    let span = keys.span().clone();
    let say = keys.take_string("say");
    let clicks = keys.take_string_or_strings("do");
    keys.report_unknown_keys();

    match say {
        Some(say) if !clicks.is_empty() => Some(RawButton { say, clicks }),
        _ => {
            let help = "write `{ say = \"Both ask\", do = [\"client 1\", \"client 2\"] }`";
            let message = "a button needs both `say` and `do`";
            reader.error(&span, message, help).into_none()
        }
    }
}
