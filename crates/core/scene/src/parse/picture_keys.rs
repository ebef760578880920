//! Turns the keys of a scene that need no protocol into its picture: registers, bubbles, channels,
//! messages in flight, and the box.

use crate::appearance::Appearance;
use crate::appearance::flight::{Flight, FlightStatus, Weight};
use crate::appearance::still::StillPicture;
use crate::cast::{Actor, ActorPairs, Cast, RoleIndex};
use crate::channels;
use crate::schema::{RawCluster, RawScene};
use crate::{ClusterBox, DisplayRegister, ValueForm, View};
use diagnostic::help::Help;
use diagnostic::reader::Reader;
use diagnostic::{Span, suggest};
use protocol::format;
use std::collections::{BTreeMap, BTreeSet};
use table::toml_reader::{NamedStrings, Spanned};

/// The maximum number of characters in a name, a register, a value, a bubble or the title of a box,
/// so that it fits the picture.
const LABEL_CHARS_MAX: usize = 32;
/// The maximum number of registers that an actor shows.
pub(crate) const REGISTERS_MAX: usize = 6;

/// Resolves the keys that say how the actors look, as far as that needs no protocol.
pub(super) fn resolve_appearance(raw: &RawScene, cast: &Cast, reader: &Reader) -> Appearance {
    let names = ActorResolver { reader, cast };
    let cluster = raw.cluster.as_ref();
    let registers = raw.registers.as_deref().unwrap_or_default();
    let (channels, arrows) = names.resolve_channels(raw);
    Appearance {
        view: View::Shapes,
        cluster: cluster.map(|cluster| names.resolve_cluster_box(cluster)),
        dead: names.resolve_actor_list(raw.dead.as_deref().unwrap_or_default()),
        highlighted: names.resolve_actor_list(&raw.lit),
        registers: names
            .expand_to_actors(registers, |registers| parse_registers(reader, registers)),
        chosen_fills: BTreeMap::new(),
        bubbles: names.expand_to_actors(&raw.says, |text| validate_label(reader, text)),
        channels: (!raw.channels.is_empty()).then_some(channels),
        arrows,
        description: raw.description.as_ref().map(|text| text.value.clone()),
    }
}

/// Resolves the keys `messages` and `names`.
pub(super) fn resolve_still_picture(raw: &RawScene, cast: &Cast, reader: &Reader) -> StillPicture {
    let resolver = ActorResolver { reader, cast };
    let flights = raw
        .messages
        .iter()
        .flat_map(|message| resolver.parse_messages_in_flight(message));
    StillPicture {
        flights: flights.collect(),
        names: resolver.expand_to_actors(&raw.names, |name| validate_label(reader, name)),
        ..StillPicture::default()
    }
}

/// Resolves the names of actors and roles in a cast, and reports unknown ones.
#[derive(Clone, Copy)]
pub(crate) struct ActorResolver<'a> {
    pub reader: &'a Reader,
    pub cast: &'a Cast,
}

impl ActorResolver<'_> {
    /// Returns the pairs that the key `channels` connects, and the arrows among them.
    fn resolve_channels(self, raw: &RawScene) -> (ActorPairs, Vec<Flight>) {
        let mut pairs = ActorPairs::new();
        let mut arrows = Vec::new();
        for Spanned { value, span } in &raw.channels {
            let (ends, label) = value.split_once(':').unwrap_or((value, ""));
            let label = Spanned {
                value: label.trim().to_string(),
                span: span.clone(),
            };
            let mut label = validate_label(self.reader, &label);
            if !label.is_empty() && (raw.protocol.is_some() || !raw.story.is_empty()) {
                let message = "only a still picture has labels on its channels";
                let help = "remove the label; here, the messages have labels of their own";
                self.reader.error(span, message, help);
            }

            let Some((left, sign, right)) = self.parse_channel(ends.trim(), span) else {
                continue;
            };
            pairs.extend(channels::connections_between(&left, &right));

            let points_left = sign.starts_with(['<', '←', '↔']);
            let points_right = match sign {
                "" | ">" | ">>" => !label.is_empty(),
                _ => sign.ends_with(['>', '→', '↔']),
            };
            for (has_head, from, to) in
                [(points_right, &left, &right), (points_left, &right, &left)]
            {
                if has_head {
                    // Two opposite arrows need their label only once.
                    let label = std::mem::take(&mut label);
                    arrows.extend(list_flights(from, to, &label, FlightStatus::Arrived));
                }
            }
        }
        (pairs, arrows)
    }

    fn resolve_actor_list(self, names: &[Spanned<String>]) -> BTreeSet<Actor> {
        names
            .iter()
            .flat_map(|name| self.resolve_actors(name))
            .collect()
    }

    /// Returns the actor with this name, or all actors of the role with it.
    pub fn resolve_actors(self, name: &Spanned<String>) -> Vec<Actor> {
        let actors = self.cast.find_actors(&name.value);
        if actors.is_empty() {
            let message = format!("this scene has no actor or role `{}`", name.value);
            let remedy = self.help_for_unknown_name(&name.value);
            self.reader.error(&name.span, message, remedy);
        }
        actors
    }

    /// Like [`Self::resolve_actors`], for a name that is a part of the longer text at `span`.
    pub fn resolve_actors_at(self, name: &str, span: &Span) -> Vec<Actor> {
        self.resolve_actors(&Spanned {
            value: name.trim().to_string(),
            span: span.clone(),
        })
    }

    /// Suggests an actor for an unknown name that looks like one, and otherwise a role.
    fn help_for_unknown_name(self, unknown: &str) -> Help {
        let cast = self.cast;
        let actors: Vec<(String, String)> = cast
            .actors()
            .map(|actor| (cast.actor_name(actor), cast.display_name(actor)))
            .collect();

        let mut shown = actors.iter().map(|(_, shown)| shown.to_lowercase());
        let is_shown = shown.any(|shown| shown == unknown.to_lowercase());

        let mut role_names = cast.display_names().values();
        let is_role = role_names.any(|name| name.one.to_lowercase() == unknown.to_lowercase());

        if unknown.contains(' ') && !is_role || is_shown {
            return suggest::unknown_actor_help(unknown, &actors);
        }

        let meant = cast
            .actors()
            .filter(|actor| cast.is_abbreviation(*actor, unknown));
        match &meant
            .map(|actor| cast.actor_name(actor))
            .collect::<Vec<_>>()[..]
        {
            [] => {}
            [name] => return suggest::shown_name_help(unknown, unknown, name),
            // Roles can have the same initial.
            names => return format!("write `{}`", names.join("` or `")).into(),
        }

        let roles = cast
            .role_names()
            .map(|name| (name.to_string(), cast.role_display_name(name).to_string()));
        suggest::unknown_actor_help(unknown, &roles.collect::<Vec<_>>())
    }

    /// Expands a table by role or actor into one by actor. An entry for an actor overrides that for
    /// its role.
    fn expand_to_actors<V, T: Clone>(
        self,
        entries: &[(Spanned<String>, V)],
        convert: impl Fn(&V) -> T,
    ) -> BTreeMap<Actor, T> {
        let (roles, single): (Vec<_>, Vec<_>) = entries
            .iter()
            .partition(|(name, _)| self.cast.role_index(&name.value).is_some());

        let mut all = BTreeMap::new();

        for (name, value) in roles.into_iter().chain(single) {
            let value = convert(value);
            for actor in self.resolve_actors(name) {
                all.insert(actor, value.clone());
            }
        }
        all
    }

    /// Returns the index of the role with this name.
    pub fn resolve_role(self, name: &str, span: &Span) -> Option<RoleIndex> {
        let role = self.cast.role_index(name);

        if role.is_none() {
            let message = format!("this scene has no role `{name}`");
            let remedy = suggest::unknown_name_help(name, self.cast.role_names());
            self.reader.error(span, message, remedy);
        }

        role
    }

    fn resolve_cluster_box(self, raw: &RawCluster) -> ClusterBox {
        let title = raw
            .title
            .as_ref()
            .map(|title| validate_label(self.reader, title));

        let actors = Vec::from_iter(self.resolve_actor_list(&raw.actors));
        let is_mixed =
            !raw.roles.is_empty() || actors.iter().any(|actor| actor.role != actors[0].role);
        if is_mixed && let Some(first) = raw.actors.first() {
            let message = "an outline can only be around actors of one role";
            let help = "list either whole roles in `roles`, or actors of one role in `actors`";
            self.reader.error(&first.span, message, help);
        }

        // A box without roles is around everyone.
        let roles = if raw.roles.is_empty() && actors.is_empty() {
            self.cast.roles().collect()
        } else {
            raw.roles
                .iter()
                .filter_map(|role| self.resolve_role(&role.value, &role.span))
                .collect()
        };

        ClusterBox {
            title: title.unwrap_or_default(),
            roles,
            actors,
        }
    }

    /// Parses `"client > server 2: pay 10"` into a message for each sender and receiver.
    fn parse_messages_in_flight(self, message: &Spanned<String>) -> Vec<Flight> {
        let Some([from, to, label]) = split_sender_receiver_label(&message.value) else {
            let error = format!(
                "`{}` does not name a sender, a receiver and a message",
                message.value
            );
            let help = "write \"client 1 > server 2: pay 10\"";
            self.reader.error(&message.span, error, help);
            return Vec::new();
        };

        let [from, to, label] = [from, to, label].map(|part| Spanned {
            value: part.to_string(),
            span: message.span.clone(),
        });
        let label = validate_label(self.reader, &label);
        let from = self.resolve_actors(&from);
        let to = self.resolve_actors(&to);
        list_flights(&from, &to, &label, FlightStatus::InFlight)
    }

    /// Returns the help for an invalid channel, with examples from this cast.
    fn channel_syntax_help(self) -> String {
        let roles = self.cast.role_sizes();
        let (Some((first, _)), Some((last, count))) = (roles.first(), roles.last()) else {
            return "write both ends".to_string();
        };

        // If there is only one role, two of its actors are connected.
        let number = if first == last { 2.min(*count) } else { 1 };
        format!("write both ends: \"{first} {last}\" or \"{first} 1 {last} {number}\"")
    }

    /// Parses `"client -> server"`, `"client server"` or `"client 1 server 2"` into the actors at
    /// both ends, and the sign between them.
    fn parse_channel<'t>(
        self,
        text: &'t str,
        span: &Span,
    ) -> Option<(Vec<Actor>, &'t str, Vec<Actor>)> {
        const HEADS: [char; 5] = ['>', '<', '→', '←', '↔'];
        if let Some(head) = text.find(HEADS) {
            let is_shaft = |it: char| it == '-' || it == '=';
            let left = text[..head].trim_end_matches(is_shaft);
            let right =
                text[head..].trim_start_matches(|sign| is_shaft(sign) || HEADS.contains(&sign));
            let sign = &text[left.len()..text.len() - right.len()];
            let [left, right] = [left, right].map(|name| self.resolve_actors_at(name, span));
            return Some((left, sign, right));
        }

        let words: Vec<&str> = text.split(' ').collect();

        // A name may have several words, so try every place at which the second could begin.
        for split in 1..words.len() {
            let from = self.cast.find_actors(&words[..split].join(" "));
            let to = self.cast.find_actors(&words[split..].join(" "));
            if !from.is_empty() && !to.is_empty() {
                return Some((from, "", to));
            }
        }

        if let [from, to] = words[..] {
            self.resolve_role(from, span);
            self.resolve_role(to, span);
        } else {
            let message = format!("`{text}` does not name two roles or two actors");
            self.reader.error(span, message, self.channel_syntax_help());
        }
        None
    }
}

/// Returns an arrow from each sender to each receiver.
fn list_flights(from: &[Actor], to: &[Actor], label: &str, status: FlightStatus) -> Vec<Flight> {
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
            label: label.to_string(),
            status,
            fill: None,
            is_refusal: false,
            weight: Weight::Main,
            origin: None,
        })
        .collect()
}

/// Splits `client > server 2: pay 10` into the sender, the receiver and the label.
pub fn split_sender_receiver_label(text: &str) -> Option<[&str; 3]> {
    let (ends, label) = text.split_once(": ")?;
    let (from, to) = ends.split_once(" > ")?;
    Some([from, to, label])
}

/// Splits `highest -1` into the name of a register and its value.
pub fn split_register_name_and_value(text: &str) -> Option<(&str, &str)> {
    text.split_once(' ')
}

/// Parses the registers of an actor: each is a text with a name and a value, or a named value.
fn parse_registers(reader: &Reader, entries: &NamedStrings) -> Vec<DisplayRegister> {
    if let Some((_, extra)) = entries.get(REGISTERS_MAX) {
        report_too_many_registers(reader, &extra.span);
    }

    let mut registers = Vec::new();

    for (name, register) in entries {
        let text = validate_label(reader, register);
        let name = name.as_ref().map(|name| validate_label(reader, name));

        let parts = match &name {
            Some(name) => Some((name.as_str(), text.as_str())),
            None => split_register_name_and_value(&text),
        };

        let Some((name, value)) = parts.filter(|(_, value)| !value.trim().is_empty()) else {
            let help = "write a name, a space and a value, like \"highest -1\"";
            reader.error(&register.span, format!("`{text}` has no value"), help);
            continue;
        };

        let raw = value.trim().to_string();
        let value = match raw.parse::<i64>() {
            Ok(_) => format::with_minus_sign(&raw),
            Err(_) => raw.clone(),
        };
        registers.push(DisplayRegister {
            name: name.to_string(),
            register: name.to_string(),
            form: ValueForm::Text(value.clone()),
            value,
            raw,
            is_hidden: false,
            is_set: false,
            is_served_flag: false,
            none_name: None,
        });
    }
    registers
}

pub(crate) fn report_too_many_registers(reader: &Reader, span: &Span) {
    let message = format!("more than {REGISTERS_MAX} registers");
    reader.error(
        span,
        message,
        "show only the registers that matter on this slide",
    );
}

/// Returns a text for the picture, and reports an error if it is too long or has several lines.
pub(crate) fn validate_label(reader: &Reader, label: &Spanned<String>) -> String {
    let length = label.value.chars().count();
    if length > LABEL_CHARS_MAX || label.value.chars().any(char::is_control) {
        let message = format!(
            "this text has {length} characters, but the picture has room for {LABEL_CHARS_MAX}"
        );
        reader.error(&label.span, message, "shorten it to one line");
    }
    label.value.clone()
}
