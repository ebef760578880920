//! Turns values of a moment into conditions that hold in it.
//!
//! The same values can be read in several ways: "replica 1 has balance 110", or "two replicas
//! differ in balance". A reading consists of [facts](Fact) about one value or about two. They are
//! said of exactly these actors, of some, or of all actors of a role.

use crate::diagnostic::with_article;
use crate::protocol::program::{RegisterId, RoleId};
use crate::protocol::show;
use crate::protocol::value::{ActorId, Value, members};
use crate::simulation::world::{Rules, World};
use serde::{Deserialize, Serialize};
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// One way to read some values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reading {
    /// What they say, in plain English.
    pub words: String,
    /// The same as a run tells it: `{a}` is one of the actors.
    pub say: String,
    /// A condition that holds now.
    pub holds: String,
    /// The condition that holds whenever this one does not.
    pub fails: String,
}

/// The readings of some values, the most likely ones first.
#[derive(Debug, Default)]
pub struct Readings {
    /// Those about all actors of a role.
    pub of_everybody: Vec<Reading>,
    /// Those about any actors of their roles.
    pub of_some: Vec<Reading>,
    /// Those about exactly these actors.
    pub of_these: Vec<Reading>,
}

/// Something that is true of one value, or of two. Its texts call the actors `{0}`, `{1}`, …
#[derive(Clone, Debug, PartialEq, Eq)]
struct Fact {
    words: String,
    /// All of these are true.
    is: Vec<Comparison>,
}

/// `{0}.balance = 110`: two values, and what they have to do with each other.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Comparison(String, &'static str, String);

/// The signs of comparisons, each with its opposite.
const SIGNS: [(&str, &str); 5] = [
    ("=", "!="),
    ("<", ">="),
    (">", "<="),
    ("in", "not in"),
    ("agree", "disagree"),
];

impl Comparison {
    fn opposite(&self) -> Comparison {
        let mut signs = SIGNS
            .into_iter()
            .flat_map(|(one, other)| [(one, other), (other, one)]);
        let sign = signs.find(|(one, _)| *one == self.1);
        Comparison(
            self.0.clone(),
            sign.map_or(self.1, |(_, other)| other),
            self.2.clone(),
        )
    }

    fn written(&self) -> String {
        let Comparison(one, sign, other) = self;
        match *sign {
            "not in" => format!("not {one} in {other}"),
            "agree" => format!("agree({one}, {other})"),
            "disagree" => format!("not agree({one}, {other})"),
            _ => format!("{one} {sign} {other}"),
        }
    }
}

/// A value that somebody has chosen.
struct Chosen<'w> {
    /// The position of its actor among those that hold chosen values.
    who: usize,
    /// The name of its register.
    name: &'w str,
    value: &'w Value,
    /// The value at the beginning.
    first: &'w Value,
}

impl Chosen<'_> {
    fn written(&self) -> String {
        format!("{{{}}}.{}", self.who, self.name)
    }
}

/// A moment, and the actors whose values somebody has chosen.
struct Moment<'w> {
    rules: Rules<'w>,
    actors: Vec<ActorId>,
    chosen: Vec<Chosen<'w>>,
}

/// In how many ways something is said about each of several values.
const WAYS: usize = 4;
/// The maximum number of values that are all compared with each other.
const COMPARED_MAX: usize = 4;
/// The maximum number of members of a list or a set of which it is said that they are in it.
const INSIDE_MAX: usize = 3;

/// Finds conditions about these values of a world. `first` is the world in which everything begins.
pub fn readings(
    rules: Rules<'_>,
    first: &World,
    world: &World,
    values: &[(ActorId, RegisterId)],
) -> Readings {
    let mut actors: Vec<ActorId> = values.iter().map(|(actor, _)| *actor).collect();
    let mut known = BTreeSet::new();
    actors.retain(|actor| known.insert(*actor));

    let chosen = values.iter().map(|(actor, register)| Chosen {
        who: actors.iter().position(|it| it == actor).unwrap_or(0),
        name: &rules.role(*actor).registers[*register].name,
        value: &world.actors[*actor].registers[*register],
        first: &first.actors[*actor].registers[*register],
    });
    let moment = Moment {
        rules,
        chosen: chosen.collect(),
        actors,
    };
    if moment.chosen.is_empty() {
        return Readings::default();
    }

    let facts = moment.facts();
    Readings {
        of_everybody: moment.of_everybody(),
        of_some: facts
            .iter()
            .filter_map(|facts| moment.of_some(facts))
            .collect(),
        of_these: facts.iter().map(|facts| moment.of_these(facts)).collect(),
    }
}

impl Moment<'_> {
    /// Every way to say something about each of the values.
    fn facts(&self) -> Vec<Vec<Fact>> {
        let all: Vec<&Chosen<'_>> = self.chosen.iter().collect();
        let ways = match all[..] {
            [one] => self.about(one).len(),
            _ => WAYS,
        };
        let mut found = Vec::new();
        for way in 0..ways {
            self.combine(&all, way, &mut Vec::new(), &mut found);
        }
        found
    }

    /// Adds everything that can be said about the values that are `left`: one after the other, or
    /// together with another one.
    fn combine(
        &self,
        left: &[&Chosen<'_>],
        way: usize,
        facts: &mut Vec<Fact>,
        found: &mut Vec<Vec<Fact>>,
    ) {
        let Some((one, rest)) = left.split_first() else {
            if !found.contains(facts) {
                found.push(facts.clone());
            }
            return;
        };

        let about = self.about(one);
        if let Some(fact) = about.get(way).or(about.first()) {
            facts.push(fact.clone());
            self.combine(rest, way, facts, found);
            facts.pop();
        }

        for (nth, other) in rest.iter().enumerate() {
            // Of many values, only those of two actors are compared, if they have the same name.
            let are_many = self.chosen.len() > COMPARED_MAX;
            if are_many && (one.name != other.name || self.actors.len() > 2) {
                continue;
            }
            let rest = [&rest[..nth], &rest[nth + 1..]].concat();
            for fact in self.about_two(one, other) {
                facts.push(fact);
                self.combine(&rest, way, facts, found);
                facts.pop();
            }
        }
    }

    /// What can be said of one value, the most likely first.
    fn about(&self, one: &Chosen<'_>) -> Vec<Fact> {
        let (of, name) = (one.written(), plain(one.name));
        let fact = |words: String, left: &str, sign, right: &str| Fact {
            words: format!("{{{}}} has {words}", one.who),
            is: vec![Comparison(left.to_string(), sign, right.to_string())],
        };

        let inside = match one.value {
            Value::List(all) => all.clone(),
            Value::Set(all) => members(*all).map(Value::Actor).collect(),
            Value::Table(first, all) => return self.about_table(one, *first, all),
            _ => Vec::new(),
        };
        let count = inside.len().to_string();

        let mut facts = Vec::new();
        if let Some(value) = self.written(one.value) {
            facts.push(fact(
                format!("{name} {}", self.shown(one.value)),
                &of,
                "=",
                &value,
            ));
        }

        if let Some(first) = self.written(one.first).filter(|_| one.value != one.first) {
            let words = match one.first {
                Value::None => format!("some {name}"),
                _ if !inside.is_empty() => format!("something in {name}"),
                _ => format!(
                    "{} other than {}",
                    with_article(&name),
                    self.shown(one.first)
                ),
            };
            facts.push(fact(words, &of, "!=", &first));
        }

        if inside.len() > 1 {
            let words = format!("{count} or more in {name}");
            facts.push(fact(words, &format!("count({of})"), ">=", &count));
        }

        if !inside.is_empty() {
            facts.push(fact(
                format!("{count} in {name}"),
                &format!("count({of})"),
                "=",
                &count,
            ));
        }

        for (nth, value) in inside.iter().enumerate().take(INSIDE_MAX) {
            let Some(written) = self.written(value) else {
                break;
            };
            let shown = self.shown(value);

            if nth == 0 && matches!(one.value, Value::List(_)) {
                let words = format!("{shown} first in {name}");
                facts.push(fact(words, &format!("{of}[1]"), "=", &written));
            }
            facts.push(fact(format!("{shown} in {name}"), &written, "in", &of));
        }

        facts
    }

    /// What can be said of a table: all its places together, and each of them.
    fn about_table(&self, one: &Chosen<'_>, first: ActorId, values: &[Value]) -> Vec<Fact> {
        let name = plain(one.name);
        let places: Vec<Fact> = (first.0..)
            .map(ActorId)
            .zip(values)
            .filter_map(|(place, value)| {
                let place = Value::Actor(place);
                let at = format!("{}[{}]", one.written(), self.written(&place)?);
                let (value, shown) = (self.written(value)?, self.shown(value));
                Some(Fact {
                    words: format!(
                        "{{{}}} has {name} {shown} for {}",
                        one.who,
                        self.shown(&place)
                    ),
                    is: vec![Comparison(at, "=", value)],
                })
            })
            .collect();

        let whole = Fact {
            words: format!("{{{}}} has {name} {}", one.who, self.shown(one.value)),
            is: places.iter().flat_map(|fact| fact.is.clone()).collect(),
        };

        [vec![whole], places].concat()
    }

    /// What can be said of two values together.
    fn about_two(&self, one: &Chosen<'_>, other: &Chosen<'_>) -> Vec<Fact> {
        let [a, b] = [one, other].map(Chosen::written);

        match (one.value, other.value) {
            (Value::None, _) | (_, Value::None) => Vec::new(),
            (Value::Table(first, mine), Value::Table(_, yours)) => {
                // What the two know about one of them.
                [one.who, other.who]
                    .into_iter()
                    .filter_map(|who| {
                        let place = usize::from(self.actors[who].0.checked_sub(first.0)?);
                        let [a, b] = [&a, &b].map(|it| format!("{it}[{{{who}}}]"));
                        let order = mine.get(place)?.cmp(yours.get(place)?);
                        Some(compared(
                            one,
                            other,
                            &format!(" for {{{who}}}"),
                            a,
                            order,
                            b,
                        ))
                    })
                    .collect()
            }

            (Value::Number(mine), Value::Number(yours)) => {
                let order = mine.cmp(yours);
                let differ = order
                    .is_ne()
                    .then(|| related(one, other, "differ in", a.clone(), "!=", b.clone()));
                let compared = compared(one, other, "", a, order, b);
                [compared].into_iter().chain(differ).collect()
            }

            (Value::List(mine), Value::Number(yours)) => {
                let order = mine.len().cmp(&usize::try_from(*yours).unwrap_or(0));
                vec![compared(one, other, "", format!("count({a})"), order, b)]
            }

            (Value::Word(_) | Value::Actor(_), Value::List(all)) => {
                let (is, sign) = if all.contains(one.value) {
                    ("is in", "in")
                } else {
                    ("is not in", "not in")
                };
                let [mine, yours] =
                    [one, other].map(|it| format!("{} of {{{}}}", plain(it.name), it.who));
                vec![Fact {
                    words: format!("{mine} {is} {yours}"),
                    is: vec![Comparison(a, sign, b)],
                }]
            }

            // Everything else says something only about two registers with the same name.
            _ if one.name != other.name => Vec::new(),
            (mine, yours) if mine == yours => vec![compared(one, other, "", a, Ordering::Equal, b)],

            (Value::List(mine), Value::List(yours)) => {
                let is_prefix = mine.iter().zip(yours).all(|(mine, yours)| mine == yours);
                let disagree = (!is_prefix)
                    .then(|| related(one, other, "disagree in", a.clone(), "disagree", b.clone()));
                let differ = related(one, other, "differ in", a, "!=", b);
                disagree.into_iter().chain([differ]).collect()
            }

            _ => {
                // They differ, or one has a value that the other has not.
                let has = |has: &Chosen<'_>, lacks: &Chosen<'_>| {
                    let value = self.written(has.value)?;
                    let words = format!("{} {}", plain(has.name), self.shown(has.value));
                    Some(Fact {
                        words: format!(
                            "{{{}}} has {words}, but {{{}}} has not",
                            has.who, lacks.who
                        ),
                        is: vec![
                            Comparison(has.written(), "=", value.clone()),
                            Comparison(lacks.written(), "!=", value),
                        ],
                    })
                };

                let differ = related(one, other, "differ in", a, "!=", b);
                let both = [Some(differ), has(one, other), has(other, one)];
                both.into_iter().flatten().collect()
            }
        }
    }

    /// The facts about exactly these actors.
    fn of_these(&self, facts: &[Fact]) -> Reading {
        let words = told(facts);
        let words = words
            .iter()
            .map(|words| filled(words, |who| self.shown(&Value::Actor(self.actors[who]))));
        let (holds, fails) = both(facts, |who| {
            self.written(&Value::Actor(self.actors[who]))
                .unwrap_or_default()
        });
        let words = words.collect::<Vec<_>>().join(", and ");
        Reading {
            say: words.clone(),
            words,
            holds,
            fails,
        }
    }

    /// The same about any actors of their roles. `None` if there are no others.
    fn of_some(&self, facts: &[Fact]) -> Option<Reading> {
        let Rules { program, cluster } = self.rules;
        let roles = self.actors.iter().map(|actor| cluster.role(*actor));
        let letters = self.letters();
        let mut who: BTreeMap<RoleId, Vec<(usize, &String)>> = BTreeMap::new();
        for ((nth, role), letter) in roles.enumerate().zip(&letters) {
            who.entry(role).or_default().push((nth, letter));
        }
        if letters.len() < self.actors.len() || who.keys().all(|it| cluster.of(*it).count() == 1) {
            return None;
        }

        // Two actors that are said to be alike must not be one and the same.
        let mut all = Vec::new();
        for own in who.values() {
            for (nth, (one, letter)) in own.iter().enumerate() {
                for (other, its_letter) in &own[nth + 1..] {
                    if self.could_be_one(*one, *other) {
                        all.push(Fact {
                            words: String::new(),
                            is: vec![Comparison((*letter).clone(), "!=", (*its_letter).clone())],
                        });
                    }
                }
            }
        }
        all.extend_from_slice(facts);

        let (holds, fails) = both(&all, |who| letters[who].clone());
        let who = who.iter().map(|(role, own)| {
            let letters: Vec<&str> = own.iter().map(|(_, letter)| letter.as_str()).collect();
            format!("{} in {}", letters.join(", "), program.roles[*role].plural)
        });
        let who = who.collect::<Vec<_>>().join(", ");
        let say = told(facts);
        let say = say
            .iter()
            .map(|words| filled(words, |who| format!("{{{}}}", letters[who])));
        Some(Reading {
            say: say.collect::<Vec<_>>().join(", and "),
            words: self.words_of_some(facts),
            holds: format!("some {who}: {holds}"),
            fails: format!("all {who}: {fails}"),
        })
    }

    fn could_be_one(&self, one: usize, other: usize) -> bool {
        let of = |who: usize| self.chosen.iter().filter(move |it| it.who == who);
        !of(one).any(|it| of(other).any(|its| its.name == it.name && its.value != it.value))
    }

    /// `two servers have state leader`, `a client has request x, and a server has request y`
    fn words_of_some(&self, facts: &[Fact]) -> String {
        let role = |who: usize| self.rules.role(self.actors[who]);
        let are_two = self.actors.len() == 2 && role(0).name == role(1).name;
        let facts = told(facts);

        let mut known: Vec<usize> = Vec::new();
        let mut said: Vec<String> = Vec::new();

        for fact in &facts {
            // Two actors of whom the same is said are mentioned together.
            let is_said_of = |who: &str, other: &str| {
                let rest = fact.strip_prefix(who);
                let same = rest.map(|rest| format!("{other}{rest}"));
                are_two && same.is_some_and(|same| facts.contains(&same))
            };

            if is_said_of("{1} has", "{0} has") {
                continue;
            }

            let two = if known.len() == 2 {
                "they".to_string()
            } else {
                format!("two {}", role(0).plural)
            };
            let mut words = fact.clone();
            if are_two {
                words = words.replace("{0} and {1}", &two);
            }
            if is_said_of("{0} has", "{1} has") {
                words = words.replace("{0} has", &format!("{two} have"));
            }

            if !words.contains('{') {
                known = vec![0, 1];
            }

            said.push(filled(&words, |who| {
                let name = &role(who).name;
                let same: Vec<usize> = known
                    .iter()
                    .filter(|it| role(**it).name == *name)
                    .copied()
                    .collect();
                known.extend((!known.contains(&who)).then_some(who));

                match same.iter().position(|it| *it == who) {
                    None if same.is_empty() => with_article(name),
                    None => format!("another {name}"),
                    Some(_) if same.len() == 1 => format!("the {name}"),
                    Some(0) => format!("the first {name}"),
                    Some(1) => format!("the second {name}"),
                    Some(_) => format!("the last {name}"),
                }
            }));
        }

        said.join(", and ")
    }

    /// What is true of all actors of a role, if each of them holds a value that has been chosen.
    fn of_everybody(&self) -> Vec<Reading> {
        let Rules { program, cluster } = self.rules;
        let role = cluster.role(self.actors[0]);
        let everybody = &program.roles[role].plural;
        let number = cluster.of(role).count();
        let is_everybody = self.actors.iter().all(|it| cluster.role(*it) == role);

        let letters = self.letters();
        let [a, b, ..] = &letters[..] else {
            return Vec::new();
        };

        if !is_everybody || self.actors.len() < number || number == 1 {
            return Vec::new();
        }

        let mut readings = Vec::new();
        let Chosen { name, value, .. } = self.chosen[0];
        if self
            .chosen
            .iter()
            .all(|it| (it.name, it.value) == (name, value))
        {
            readings.push(about_all(
                format!("all {everybody} have the same {}", plain(name)),
                format!("all {a}, {b} in {everybody}: {a}.{name} = {b}.{name}"),
                format!("some {a}, {b} in {everybody}: {a}.{name} != {b}.{name}"),
            ));
        }

        // What is said of the first is true of each.
        let of = |who: usize| self.chosen.iter().filter(move |it| it.who == who);
        let others: BTreeSet<String> = (1..number)
            .flat_map(of)
            .flat_map(|it| self.about(it))
            .map(|fact| fact.words)
            .collect();
        let each: Vec<Vec<Fact>> = of(0)
            .map(|it| {
                self.about(it)
                    .into_iter()
                    .filter(|fact| {
                        let mut same =
                            (1..number).map(|who| fact.words.replace("{0}", &format!("{{{who}}}")));
                        same.all(|words| others.contains(&words))
                    })
                    .collect::<Vec<Fact>>()
            })
            .collect();

        for way in 0..WAYS {
            let facts: Vec<Fact> = each
                .iter()
                .filter_map(|all| all.get(way).or(all.first()))
                .cloned()
                .collect();

            if facts.len() < each.len() {
                break;
            }

            let words = facts
                .iter()
                .map(|fact| fact.words.replace("{0} has", "have"))
                .collect::<Vec<_>>()
                .join(" and ");
            let (holds, fails) = both(&facts, |_| a.clone());
            readings.push(about_all(
                format!("all {everybody} {words}"),
                format!("all {a} in {everybody}: {holds}"),
                format!("some {a} in {everybody}: {fails}"),
            ));
        }

        readings.extend(self.sum(everybody, a));
        readings
    }

    /// What all actors have together: `sum(a in accounts: a.balance) = 110`.
    fn sum(&self, everybody: &str, letter: &str) -> Option<Reading> {
        let sum = self
            .chosen
            .iter()
            .map(|it| match it.value {
                Value::Number(number) => Some(*number),
                _ => None,
            })
            .sum::<Option<i32>>()?;

        let names: BTreeSet<&str> = self.chosen.iter().map(|it| it.name).collect();
        if names.len() * self.actors.len() != self.chosen.len() {
            return None;
        }

        let names: Vec<&str> = names.into_iter().collect();
        let parts: Vec<String> = names
            .iter()
            .map(|name| format!("{letter}.{name}"))
            .collect();
        let all = format!("sum({letter} in {everybody}: {})", parts.join(" + "));
        let what = plain(&names.join(" and "));

        Some(about_all(
            format!("the {everybody} have {what} {sum} together"),
            format!("{all} = {sum}"),
            format!("{all} != {sum}"),
        ))
    }

    /// Names for members that mean nothing else in the protocol.
    fn letters(&self) -> Vec<String> {
        let Rules { program, .. } = self.rules;
        let limits = program.limits.iter().map(|(name, _)| name);
        let used: BTreeSet<&String> = program.words.iter().chain(limits).collect();
        let letters = ('a'..='z').map(|letter| letter.to_string());
        letters.filter(|letter| !used.contains(letter)).collect()
    }

    /// A value as people read it.
    fn shown(&self, value: &Value) -> String {
        let Rules { program, cluster } = self.rules;
        match value {
            Value::Actor(who) => show::written(program, cluster, *who),
            _ => show::untranslated(program, cluster, value),
        }
    }

    /// A value as a protocol has it. `None` if it has no name there.
    fn written(&self, value: &Value) -> Option<String> {
        let Rules { program, cluster } = self.rules;
        let all = |all: &[Value]| {
            let all: Option<Vec<String>> = all.iter().map(|it| self.written(it)).collect();
            Some(all?.join(", "))
        };
        Some(match value {
            Value::None => "none".to_string(),
            Value::Number(number) => number.to_string(),
            Value::Word(word) => program.words[usize::from(*word)].clone(),
            Value::Actor(who) => {
                let role = &program.roles[cluster.role(*who)].name;
                format!("{role}({})", cluster.number(*who))
            }
            Value::Set(set) => {
                let set: Vec<Value> = members(*set).map(Value::Actor).collect();
                format!("{{{}}}", all(&set)?)
            }
            Value::List(list) => format!("[{}]", all(list)?),
            Value::Record(_) | Value::Table(..) | Value::Truth(_) => return None,
        })
    }
}

/// Says that two values are the same, or which of them is lower. `of` is what they are about.
fn compared(
    one: &Chosen<'_>,
    other: &Chosen<'_>,
    of: &str,
    a: String,
    order: Ordering,
    b: String,
) -> Fact {
    let (is, sign, than) = match order {
        Ordering::Less => ("a lower", "<", "than"),
        Ordering::Greater => ("a higher", ">", "than"),
        Ordering::Equal => ("the same", "=", "as"),
    };

    let mut fact = related(one, other, &format!("have {is}"), a, sign, b);
    let (me, you, name) = (one.who, other.who, plain(one.name));
    fact.words = if me == you {
        format!("{{{me}}} has {is} {name} {than} {}", plain(other.name))
    } else if one.name != other.name {
        format!(
            "{{{me}}} has {is} {name} {than} {{{you}}} has {}",
            plain(other.name)
        )
    } else if order.is_eq() {
        fact.words + of
    } else {
        format!("{{{me}}} has {is} {name}{of} than {{{you}}}")
    };

    fact
}

/// Says what two values have to do with each other: `two replicas differ in balance`.
fn related(
    one: &Chosen<'_>,
    other: &Chosen<'_>,
    verb: &str,
    a: String,
    sign: &'static str,
    b: String,
) -> Fact {
    // Whoever holds nothing yet does not disagree with anybody.
    let begins_empty = [one, other]
        .into_iter()
        .filter(|it| *it.first == Value::None);
    let mut is: Vec<Comparison> = begins_empty
        .map(|it| Comparison(it.written(), "!=", "none".to_string()))
        .collect();
    is.push(Comparison(a, sign, b));
    Fact {
        words: format!(
            "{{{}}} and {{{}}} {verb} {}",
            one.who,
            other.who,
            plain(one.name)
        ),
        is,
    }
}

/// The facts in words. Whatever one actor has is said at once: `{0} has state leader and term 1`.
fn told(facts: &[Fact]) -> Vec<String> {
    let mut own: Vec<(&str, String)> = Vec::new();
    let mut others = Vec::new();
    for Fact { words, .. } in facts {
        let Some((who, has)) = words
            .split_once(" has ")
            .filter(|(_, has)| !has.contains('{'))
        else {
            others.push(words.clone());
            continue;
        };
        match own.iter_mut().find(|(known, _)| *known == who) {
            Some((_, all)) => *all += &format!(" and {has}"),
            None => own.push((who, has.to_string())),
        }
    }
    let own = own.into_iter().map(|(who, has)| format!("{who} has {has}"));
    own.chain(others).collect()
}

/// A reading about all actors of a role.
fn about_all(words: String, holds: String, fails: String) -> Reading {
    Reading {
        say: words.clone(),
        words,
        holds,
        fails,
    }
}

/// A name as people read it.
fn plain(name: &str) -> String {
    name.replace('_', " ")
}

/// A text of a fact, with `{0}` and so on replaced by these names.
fn filled(text: &str, mut name: impl FnMut(usize) -> String) -> String {
    let mut parts = text.split('{');
    let mut filled = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let (who, rest) = part.split_once('}').unwrap_or((part, ""));
        filled += &match who.parse() {
            Ok(who) => format!("{}{rest}", name(who)),
            // A set.
            Err(_) => format!("{{{part}"),
        };
    }
    filled
}

/// All facts as one condition, and its opposite.
fn both(facts: &[Fact], name: impl Fn(usize) -> String) -> (String, String) {
    let all: Vec<&Comparison> = facts.iter().flat_map(|fact| &fact.is).collect();
    let holds: Vec<String> = all.iter().map(|it| filled(&it.written(), &name)).collect();
    let fails = all.iter().map(|it| filled(&it.opposite().written(), &name));
    (holds.join(" and "), fails.collect::<Vec<_>>().join(" or "))
}
