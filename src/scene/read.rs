//! Turns the tables of `scenes.toml` into scenes.

use crate::diagnostic::help::Help;
use crate::diagnostic::reader::Reader;
use crate::diagnostic::{Diagnostics, Place, Source, suggest};
use crate::protocol::show;
use crate::scene::answer;
use crate::scene::button;
use crate::scene::cast::{ACTORS_OF_A_ROLE_MAX, Actor, Cast, ROLES_MAX, RoleNames};
use crate::scene::flight::{Fate, Flight};
use crate::scene::history::History;
use crate::scene::numbers::{self, Combination};
use crate::scene::open::{self, DeckContext};
use crate::scene::play::Protocols;
use crate::scene::still::{self, Still};
use crate::scene::written::{Switches, WrittenPlay, warn_of_ignored};
use crate::scene::{ClusterBox, Scene, ShownRegister, ValueForm, channels, opening};
use crate::story::WrittenBeat;
use crate::table::keyed::{self, Keys, Placed};
use crate::words::Words;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of characters in a role, a register, a value, a bubble or the title of a box,
/// so that it fits the picture.
const WORDS_MAX: usize = 32;
/// The maximum number of registers that an actor shows.
const REGISTERS_MAX: usize = 6;

/// Reads all scenes, in the order in which they are written, for pages in the language of `words`,
/// on which roles are `called` by these names. Mistakes go to `diagnostics`.
pub fn scenes(
    source: &Arc<Source>,
    protocols: &Protocols,
    words: &Arc<Words>,
    called: &RoleNames,
    diagnostics: &mut Diagnostics,
) -> Vec<Scene> {
    let deck = DeckContext {
        protocols,
        words,
        called,
    };
    keyed::read(source, diagnostics, |keys| tables(keys, deck)).unwrap_or_default()
}

fn tables(mut keys: Keys<'_>, deck: DeckContext<'_>) -> Vec<Scene> {
    let tables = keys.table("scene").map(Keys::all_tables);
    keys.finish();

    let mut scenes = Vec::new();
    for (name, keys) in tables.unwrap_or_default() {
        let read = |combination: &_, reader: &_| {
            scene(&name, keys.again(reader), combination, deck, &scenes)
        };
        let mut next = read(&Vec::new(), keys.reader);

        if let Some(scene) = &mut next {
            let turned = numbers::turned(scene, read, keys.reader);
            if let Some(play) = &mut scene.play {
                play.turned = turned;
            }
            scene.make_room();
        }
        scenes.extend(next);
    }

    still::make_room(&mut scenes);
    scenes
}

/// Reads a scene, with the numbers of a combination.
fn scene(
    name: &Placed<String>,
    mut keys: Keys<'_>,
    combination: &Combination,
    deck: DeckContext<'_>,
    before: &[Scene],
) -> Option<Scene> {
    let reader = keys.reader;
    let slides = keys.integers("slides");
    let after = keys.string("after");
    let earlier = after.as_ref();
    let earlier = earlier.and_then(|after| self::earlier(reader, after, before));

    // Unknown keys are reported at the end, so every key is asked for, whatever is wrong before it.
    let cast = whole_cast(&mut keys, name, earlier.map(|at| &before[at]), deck);
    let lists_dead = keys.has("dead");
    let dead = keys.strings("dead");
    let lit = keys.strings("lit");
    let registers = keys.table("registers").map(Keys::all_lists_or_tables);
    let still = written_still(&mut keys, after.as_ref());
    let says = keys.table("says").map(Keys::all_strings);

    let cluster = keys.table("cluster");
    let channels = keys.strings("channels");
    let description = keys.string("description");
    let picture = keys.string("picture");
    let mut written = written(&mut keys);
    keys.finish();

    let (mut cast, roles) = cast?;
    if let Some(written) = &mut written {
        numbers::turn(combination, &mut cast, written);
        written.shows_registers = registers.as_ref().is_none_or(|all| !all.is_empty());
        written.roles = roles;
    }

    let names = Names {
        reader,
        cast: &cast,
    };
    let mut scene = Scene {
        name: name.value.clone(),
        place: name.place.clone(),
        slides,
        cluster: cluster.map(|keys| names.cluster(keys)),
        dead: names.actors(&dead),
        isolated: BTreeSet::new(),
        cut: BTreeSet::new(),
        lit: names.actors(&lit),
        registers: names.by_actor(registers.unwrap_or_default(), |written| {
            registers_of(reader, written)
        }),
        says: names.by_actor(says.unwrap_or_default(), |written| words(reader, written)),
        connections: names.all_connections(&channels),
        are_connections_chosen: !channels.is_empty(),
        description: description.map(|description| description.value),
        widest_messages: BTreeMap::new(),
        soliloquists: BTreeSet::new(),
        history: None,
        still: names.still(still),
        play: None,
        words: deck.words.clone(),
        cast,
    };

    if let Some(at) = earlier {
        go_on(reader, &mut scene, &before[at], at, lists_dead);
    }
    play(&mut scene, reader, picture, written.as_ref(), deck)?;
    Some(scene)
}

/// Adds what a scene plays, and the `picture` that it asks for. `None` if there is a mistake.
fn play(
    scene: &mut Scene,
    reader: &Reader,
    picture: Option<Placed<String>>,
    written: Option<&WrittenPlay>,
    deck: DeckContext<'_>,
) -> Option<()> {
    let has_lines = picture.is_some_and(|it| lines(reader, &it, scene, written));
    let Some(written) = written else {
        return Some(());
    };

    let dead: Vec<Actor> = scene.dead.iter().copied().collect();
    let play = open::play(written, &scene.cast, &dead, deck, reader)?;
    warn_of_ignored(written, &play.program, reader);
    opening::open(scene, play, &written.protocol.place, reader);

    if let Some(play) = scene.play.as_ref().filter(|_| has_lines) {
        scene.history = Some(History::of(&scene.cast, play));
        // The values stand at the events.
        scene.registers.clear();
    }
    Some(())
}

/// Whether the picture of a scene has a line for each actor. Reports other pictures, and scenes
/// that have no run to draw.
fn lines(
    reader: &Reader,
    picture: &Placed<String>,
    scene: &Scene,
    written: Option<&WrittenPlay>,
) -> bool {
    if picture.value != "lines" {
        let help = "write \"lines\" for a line for each actor, along which time runs, or remove it";
        let help = Help {
            text: help.to_string(),
            ..suggest::remedy(&picture.value, ["lines"])
        };
        let message = format!("`{}` is not a picture", picture.value);
        reader.mistake(&picture.place, message, help);
        return false;
    }

    let drive = written.and_then(|written| written.drive.as_ref());
    let (message, help) = if written.is_none() {
        (
            "this scene has no protocol, so its lines would have no events",
            "add one: `protocol = \"clock\"`",
        )
    } else if drive.is_some_and(|drive| drive.value == "network") {
        (
            "readers cannot deliver messages in a picture with lines",
            "remove `picture`, or use another `drive`",
        )
    } else if scene.cluster.is_some() || !scene.says.is_empty() {
        (
            "a picture with lines has no room for `says` and `cluster`",
            "remove them, or `picture`",
        )
    } else {
        if scene.are_connections_chosen {
            let message = "a picture with lines ignores `channels`";
            reader.warning(&picture.place, message, "remove `channels`, or `picture`");
        }
        return true;
    };
    reader.mistake(&picture.place, message, help);
    false
}

/// The position of the scene that another one continues.
fn earlier(reader: &Reader, after: &Placed<String>, before: &[Scene]) -> Option<usize> {
    let at = before.iter().position(|scene| scene.name == after.value);
    let Some(at) = at else {
        let message = format!("no scene above this one is called `{}`", after.value);
        let all = before.iter().map(|scene| scene.name.as_str());
        let remedy = suggest::remedy(&after.value, all);
        return reader.mistake(&after.place, message, remedy).none();
    };

    if before[at].play.is_some() {
        let message = format!("`{}` plays, so no picture can continue it", after.value);
        let help = "name a scene without a `protocol`";
        return reader.mistake(&after.place, message, help).none();
    }
    Some(at)
}

/// Lets a scene continue `earlier`, which is at position `at`.
fn go_on(reader: &Reader, scene: &mut Scene, earlier: &Scene, at: usize, lists_dead: bool) {
    still::go_on(scene, earlier, at, lists_dead);

    let mut cards = scene.registers.values();
    if cards.any(|shown| shown.len() > REGISTERS_MAX) {
        too_many_registers(reader, &scene.place);
    }
}

/// What only a picture that stands still can have.
struct WrittenStill {
    names: Vec<(Placed<String>, Placed<String>)>,
    messages: Vec<Placed<String>>,
}

/// Reads the names of actors and the messages on their way. Reports them, and that the scene
/// continues another one, if it has a protocol.
fn written_still(keys: &mut Keys<'_>, after: Option<&Placed<String>>) -> WrittenStill {
    let names = keys
        .table("names")
        .map(Keys::all_strings)
        .unwrap_or_default();
    let messages = keys.strings("messages");

    let mut all = after
        .into_iter()
        .chain(names.iter().map(|(_, name)| name))
        .chain(&messages);
    if let Some(one) = all.next().filter(|_| keys.has("protocol")) {
        let message = "this is only for pictures that stand still, and this scene has a protocol";
        let help = "remove it, or remove `protocol`";
        keys.reader.mistake(&one.place, message, help);
    }
    WrittenStill { names, messages }
}

/// What the scene says about its protocol. `None` if it names no protocol.
fn written(keys: &mut Keys<'_>) -> Option<WrittenPlay> {
    let protocol = keys.string("protocol");
    let has_protocol = protocol.is_some();
    let unread = keys.unread();

    // Without a protocol, the other keys are read, too, so that they can be reported.
    let written = WrittenPlay {
        protocol: protocol.unwrap_or_else(|| Placed {
            value: String::new(),
            place: keys.place().clone(),
        }),
        shows_registers: true,
        roles: Vec::new(),
        drive: keys.string("drive"),
        waits: keys.strings("waits"),
        dare: keys.string("dare"),
        never: keys.string("never"),
        faults: keys.strings("faults"),
        seeds: keys.integers("seeds"),
        start: keys.strings("start"),
        demo: keys.strings("demo"),
        story: keys.tables("story").into_iter().filter_map(beat).collect(),
        find: keys.string("find"),
        endings: keys.string("endings"),
        answers: keys
            .tables("guess")
            .into_iter()
            .filter_map(answer::written)
            .collect(),
        buttons: keys
            .tables("buttons")
            .into_iter()
            .filter_map(button::written)
            .collect(),
        values: keys.strings("values"),
        reveal: keys.string("reveal"),
        without: keys.strings("without"),
        with: keys.strings("with"),
        switches: match keys.true_or_strings("switches") {
            (Some(place), _) => Switches::All(place),
            (None, labels) => Switches::Of(labels),
        },
        limits: keys
            .table("limits")
            .map(Keys::all_integers)
            .unwrap_or_default(),
        numbers: keys
            .table("numbers")
            .map(Keys::all_lists_of_integers)
            .unwrap_or_default(),
        budget: keys
            .table("budget")
            .map(Keys::all_integers)
            .unwrap_or_default(),
    };
    if !has_protocol {
        report_without_protocol(keys, unread);
    }
    has_protocol.then_some(written)
}

/// Without a protocol, earlier versions ignored these keys, so such decks must still build.
const TOLERATED: [&str; 4] = ["dare", "guess", "never", "waits"];

/// Reports the keys that need a protocol: those of `before` that have been read since.
fn report_without_protocol(keys: &Keys<'_>, mut before: Vec<Placed<String>>) {
    before.retain(|key| !keys.has(&key.value));
    let is_tolerated = |key: &&Placed<String>| TOLERATED.contains(&key.value.as_str());
    let help = "add one: `protocol = \"paxos\"`";

    if let Some(key) = before.iter().find(|key| !is_tolerated(key)) {
        let message = "this scene has no protocol, so it cannot play anything";
        keys.reader.mistake(&key.place, message, help);
        return;
    }
    for key in before {
        let message = format!("this scene has no protocol, so `{}` is ignored", key.value);
        keys.reader.warning(&key.place, message, help);
    }
}

/// Reads one sentence of a story, and what happens during it.
fn beat(mut keys: Keys<'_>) -> Option<WrittenBeat> {
    let reader = keys.reader;
    let place = keys.place().clone();
    let say = keys.string("say");
    let does = keys.string_or_strings("do");
    let until = keys.string_or_strings("until");
    let look = keys.string_or_strings("look");
    keys.finish();

    if say.is_none() {
        let help = "say what happens: `{ say = \"The client asks.\", do = \"client 1\" }`";
        reader.mistake(&place, "this beat has no sentence", help);
    }

    Some(WrittenBeat {
        say: say?,
        does,
        until,
        look,
    })
}

/// The cast of a scene: its own, or that of the scene that it continues. Also returns the place of
/// each role.
fn whole_cast(
    keys: &mut Keys<'_>,
    name: &Placed<String>,
    earlier: Option<&Scene>,
    deck: DeckContext<'_>,
) -> Option<(Cast, Vec<Place>)> {
    if let Some(earlier) = earlier {
        if let Some(place) = keys.ignore("cast") {
            let message = format!("this scene has the same cast as `{}`", earlier.name);
            let help = "remove `cast`, or `after`";
            keys.reader.mistake(&place, message, help);
        }
        return Some((earlier.cast.clone(), Vec::new()));
    }

    let missing = format!("scene `{}` has no cast", name.value);
    let example = "say who takes part: `cast = { client = 1, server = 1 }`";
    let cast = keys.needed_table("cast", &name.place, missing, example);
    cast.map(|keys| cast_of(keys, deck.called))
}

/// Reads the cast, whose roles are `called` by these names. Also returns the place of each role.
fn cast_of(keys: Keys<'_>, called: &RoleNames) -> (Cast, Vec<Place>) {
    let reader = keys.reader;
    let place = keys.place().clone();
    let mut cast = Cast {
        called: called.clone(),
        ..Cast::default()
    };

    let mut places = Vec::new();

    for (role, number) in keys.all_integers() {
        if number == 0 || number > u32::from(ACTORS_OF_A_ROLE_MAX) {
            let message = format!("a cast has 1 to {ACTORS_OF_A_ROLE_MAX} actors per role");
            let help = match number {
                0 => "remove roles that have no actors",
                _ => "use fewer",
            };
            reader.mistake(&role.place, message, help);
        }

        if !is_name(&role.value) {
            let message = format!("`{}` is not the name of a role", role.value);
            let help = "use up to 16 lower-case letters from a to z, like `acceptor`; to show \
                        readers another name, set `name` in deck.toml";
            reader.mistake(&role.place, message, help);
        }

        // The scene is read with a number that fits, so that other mistakes are found, too.
        let number = number.clamp(1, ACTORS_OF_A_ROLE_MAX.into()) as u8;
        cast.roles.push((role.value, number));
        places.push(role.place);
    }

    if !(1..=ROLES_MAX).contains(&cast.roles.len()) {
        let message = format!("a cast has 1 to {ROLES_MAX} roles");
        reader.mistake(&place, message, "write `cast = { client = 1, server = 1 }`");
    }

    called_alike(reader, &cast, &places);
    (cast, places)
}

/// Reports roles that readers could not tell apart.
fn called_alike(reader: &Reader, cast: &Cast, places: &[Place]) {
    let mut shown: Vec<&str> = Vec::new();

    for (nth, (role, _)) in cast.roles.iter().enumerate() {
        let name = cast.called.get(role).map_or(role, |called| &called.one);
        if let Some(other) = shown.iter().position(|other| other == name) {
            let other = &cast.roles[other].0;
            let message = format!("readers see the name `{name}` for `{role}` and for `{other}`");
            let help = "give one of them another `name` in deck.toml";
            reader.mistake(&places[nth], message, help);
        }

        shown.push(name);
    }
}

fn is_name(role: &str) -> bool {
    (1..=16).contains(&role.len()) && role.bytes().all(|byte| byte.is_ascii_lowercase())
}

/// Reads the names of actors and roles.
#[derive(Clone, Copy)]
struct Names<'a> {
    reader: &'a Reader,
    cast: &'a Cast,
}

impl Names<'_> {
    fn all_connections(self, channels: &[Placed<String>]) -> BTreeSet<(Actor, Actor)> {
        channels
            .iter()
            .flat_map(|channel| self.connections(channel))
            .collect()
    }

    fn actors(self, names: &[Placed<String>]) -> BTreeSet<Actor> {
        names.iter().flat_map(|name| self.named(name)).collect()
    }

    fn named(self, name: &Placed<String>) -> Vec<Actor> {
        let actors = self.cast.named(&name.value);
        if actors.is_empty() {
            let message = format!("nobody in this scene is called `{}`", name.value);
            let remedy = self.remedy(&name.value);
            self.reader.mistake(&name.place, message, remedy);
        }
        actors
    }

    /// Suggests an actor for words that name one, and a role for words that name a role.
    fn remedy(self, words: &str) -> Help {
        let cast = self.cast;
        let actors: Vec<(String, String)> = cast
            .actors()
            .map(|actor| (cast.name(actor), cast.shown(actor)))
            .collect();

        let mut shown = actors.iter().map(|(_, shown)| shown.to_lowercase());
        let is_shown = shown.any(|shown| shown == words.to_lowercase());

        if words.contains(' ') || is_shown {
            return suggest::named(words, &actors);
        }

        let roles = cast.roles.iter().map(|(name, _)| {
            let shown = cast.called.get(name).map_or(name, |called| &called.one);
            (name.clone(), shown.clone())
        });
        suggest::named(words, &roles.collect::<Vec<_>>())
    }

    /// Gives each actor what was written for its role, unless something was written for it alone.
    fn by_actor<V, T: Clone>(
        self,
        entries: Vec<(Placed<String>, V)>,
        read: impl Fn(V) -> T,
    ) -> BTreeMap<Actor, T> {
        let (roles, single): (Vec<_>, Vec<_>) = entries
            .into_iter()
            .partition(|(name, _)| self.cast.role(&name.value).is_some());

        let mut all = BTreeMap::new();

        for (name, value) in roles.into_iter().chain(single) {
            let value = read(value);
            for actor in self.named(&name) {
                all.insert(actor, value.clone());
            }
        }
        all
    }

    fn role(self, name: &str, place: &Place) -> Option<usize> {
        let role = self.cast.role(name);

        if role.is_none() {
            let all = self.cast.roles.iter().map(|(role, _)| role.as_str());
            let message = format!("no role in this scene is called `{name}`");
            let remedy = suggest::remedy(name, all);
            self.reader.mistake(place, message, remedy);
        }

        role
    }

    fn cluster(self, mut keys: Keys<'_>) -> ClusterBox {
        let title = keys.string("title").map(|title| words(self.reader, title));
        let written = keys.strings("roles");
        keys.finish();

        // A box without roles is around everyone.
        let roles = if written.is_empty() {
            (0..self.cast.roles.len()).collect()
        } else {
            written
                .iter()
                .filter_map(|role| self.role(&role.value, &role.place))
                .collect()
        };

        ClusterBox {
            title: title.unwrap_or_default(),
            roles,
        }
    }

    fn still(self, WrittenStill { names, messages }: WrittenStill) -> Still {
        let flights = messages.iter().flat_map(|message| self.flights(message));
        Still {
            flights: flights.collect(),
            names: self.by_actor(names, |written| words(self.reader, written)),
            ..Still::default()
        }
    }

    /// The messages on their way that `"client > server 2: pay 10"` describes.
    fn flights(self, message: &Placed<String>) -> Vec<Flight> {
        let parts = message.value.split_once(": ");
        let ends = parts.and_then(|(ends, label)| Some((ends.split_once(" > ")?, label)));

        let Some(((from, to), label)) = ends else {
            let message_of = format!("`{}` does not say who sends what to whom", message.value);
            let help = "write \"client 1 > server 2: pay 10\"";
            self.reader.mistake(&message.place, message_of, help);
            return Vec::new();
        };

        let [from, to, label] = [from, to, label].map(|part| Placed {
            value: part.to_string(),
            place: message.place.clone(),
        });
        let label = words(self.reader, label);
        let from = self.named(&from);
        let to = self.named(&to);

        // A role sends to others; only an actor that is named twice sends to itself.
        let is_to_itself = from.len() == 1 && to.len() == 1;
        let pairs = from
            .iter()
            .flat_map(|from| to.iter().map(move |to| (*from, *to)))
            .filter(|(from, to)| from != to || is_to_itself);
        pairs
            .map(|(from, to)| Flight {
                from,
                to,
                label: label.clone(),
                fate: Fate::OnItsWay,
            })
            .collect()
    }

    /// How to write both ends of a connection, with the roles that there are.
    fn both_ends(self) -> String {
        let roles = &self.cast.roles;
        let (Some((first, _)), Some((last, count))) = (roles.first(), roles.last()) else {
            return "write both ends".to_string();
        };

        // If there is only one role, two of its actors are connected.
        let number = if first == last { 2.min(*count) } else { 1 };
        format!("write both ends: \"{first} {last}\" or \"{first} 1 {last} {number}\"")
    }

    /// The connections that `"client server"` or `"client 1 server 2"` asks for.
    fn connections(self, channel: &Placed<String>) -> Vec<(Actor, Actor)> {
        let words: Vec<&str> = channel.value.split(' ').collect();

        for at in 1..words.len() {
            let from = self.cast.named(&words[..at].join(" "));
            let to = self.cast.named(&words[at..].join(" "));
            if !from.is_empty() && !to.is_empty() {
                return channels::between(&from, &to).collect();
            }
        }

        if let [from, to] = words[..] {
            self.role(from, &channel.place);
            self.role(to, &channel.place);
        } else {
            let message = format!("`{}` does not name two roles or two actors", channel.value);
            let place = &channel.place;
            self.reader.mistake(place, message, self.both_ends());
        }
        Vec::new()
    }
}

/// Reads the registers of an actor: each as a text, or as a name and its value.
fn registers_of(
    reader: &Reader,
    written: Vec<(Option<Placed<String>>, Placed<String>)>,
) -> Vec<ShownRegister> {
    if let Some((_, extra)) = written.get(REGISTERS_MAX) {
        too_many_registers(reader, &extra.place);
    }

    let mut registers = Vec::new();

    for (name, register) in written {
        let place = register.place.clone();
        let text = words(reader, register);
        let name = name.map(|name| words(reader, name));

        let parts = match &name {
            Some(name) => Some((name.as_str(), text.as_str())),
            None => text.split_once(' '),
        };

        let Some((name, value)) = parts.filter(|(_, value)| !value.trim().is_empty()) else {
            let help = "write a name, a space and a value, like \"highest -1\"";
            reader.mistake(&place, format!("`{text}` has no value"), help);
            continue;
        };

        let raw = value.trim().to_string();
        let value = match raw.parse::<i64>() {
            Ok(_) => show::minus(&raw),
            Err(_) => raw.clone(),
        };
        registers.push(ShownRegister {
            name: name.to_string(),
            register: name.to_string(),
            form: ValueForm::Text(value.clone()),
            value,
            raw,
        });
    }
    registers
}

fn too_many_registers(reader: &Reader, place: &Place) {
    let message = format!("more than {REGISTERS_MAX} registers");
    reader.mistake(place, message, "show only those that matter on this slide");
}

fn words(reader: &Reader, written: Placed<String>) -> String {
    let length = written.value.chars().count();
    if length > WORDS_MAX || written.value.chars().any(char::is_control) {
        let message =
            format!("this text has {length} characters, but the picture has room for {WORDS_MAX}");
        reader.mistake(&written.place, message, "shorten it to one line");
    }
    written.value
}
