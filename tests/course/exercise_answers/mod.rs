//! Solves every variant of every exercise in the lessons by the rule from the textbook, without the
//! protocol and without the model checker.

mod backup;
mod broadcast;
mod clocks;
mod crdts;
mod failures;
mod gossip;
mod leader_election;
mod paxos;
mod pbft;
mod physical_time;
mod raft;
mod reads;
mod sharding;
mod transactions;

use crate::course::lessons::{lesson_folders, shared_content};
use generator::site::content::Content;
use protocol::value::{Value, actors_in_set};
use scene::exercise::variant::{self, Solution};
use scene::play::Play;
use std::collections::BTreeMap;
use std::path::Path;
use support::files::read_files_recursively;

/// A value without references to a program.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Data {
    None,
    Number(i32),
    Word(String),
    /// The number of an actor in its role.
    Actor(usize),
    /// A list, a set, a record or a table.
    List(Vec<Data>),
}

/// A step of the run that leads to a variant. Messages are identified by numbers.
#[derive(Clone, Debug)]
pub struct Event {
    pub actor: String,
    pub action: Option<String>,
    pub received: Option<u32>,
    pub sent: Vec<u32>,
}

/// The given state of a variant, and the answers that the build has proved.
#[derive(Debug)]
pub struct Variant {
    /// The name and the registers of each actor.
    actors: Vec<(String, BTreeMap<String, Data>)>,
    pub members: Vec<Data>,
    pub can: Vec<bool>,
    pub values: Vec<String>,
    pub events: Vec<Event>,
}

impl Data {
    fn new(play: &Play, value: &Value) -> Data {
        let actor = |id| Data::Actor(play.cluster().number_in_role(id).into());
        match value {
            Value::None => Data::None,
            Value::Number(number) => Data::Number(*number),
            Value::Word(word) => Data::Word(play.program().words[usize::from(*word)].clone()),
            Value::Actor(id) => actor(*id),
            Value::Set(set) => Data::List(actors_in_set(*set).map(actor).collect()),
            Value::List(all) | Value::Record(all) | Value::Table(_, all) => {
                Data::List(all.iter().map(|it| Data::new(play, it)).collect())
            }
            Value::Truth(truth) => Data::Word(truth.to_string()),
        }
    }

    pub fn number(&self) -> i32 {
        match self {
            Data::Number(number) => *number,
            Data::Actor(number) => i32::try_from(*number).expect("casts are small"),
            other => panic!("{other:?} is no number"),
        }
    }

    pub fn items(&self) -> Vec<Data> {
        match self {
            Data::List(items) => items.clone(),
            other => panic!("{other:?} is no list"),
        }
    }

    pub fn numbers(&self) -> Vec<i32> {
        self.items().iter().map(Data::number).collect()
    }

    pub fn text(&self) -> String {
        match self {
            Data::None => "none".to_string(),
            Data::Word(word) => word.clone(),
            other => other.number().to_string(),
        }
    }

    pub fn is(&self, word: &str) -> bool {
        matches!(self, Data::Word(own) if own == word)
    }
}

impl Variant {
    fn new(play: &Play, variant: &variant::Variant) -> Variant {
        let names: Vec<_> = play.rules().actor_names().collect();
        let actors = names.iter().map(|(id, name)| {
            let state = &variant.world.actors[*id];
            let registers = play
                .rules()
                .role(*id)
                .registers
                .iter()
                .zip(&state.registers);
            let registers = registers.map(|(it, value)| (it.name.clone(), Data::new(play, value)));
            (name.clone(), registers.collect())
        });

        let mut world = play.opening().world().clone();
        // The steps of a faulty protocol may be impossible in this one.
        let outcomes =
            (variant.setup.iter()).map_while(|it| world.apply(play.rules(), *it).ok()?);
        let outcomes = outcomes.filter(|it| it.initialized_register(play.rules()).is_none());
        let events = outcomes.map(|outcome| {
            let rules = &play.rules().role(outcome.actor).rules;
            Event {
                actor: names[outcome.actor].1.clone(),
                action: (outcome.rule).and_then(|it| rules[it].action_name().map(String::from)),
                received: outcome.envelope.filter(|_| !outcome.lost).map(|it| it.id.0),
                sent: outcome.sent.iter().map(|it| it.0).collect(),
            }
        });

        let (mut can, mut values) = (Vec::new(), Vec::new());
        for part in &variant.parts {
            match &part.solution {
                Solution::Possible(is_possible) => can.push(*is_possible),
                Solution::Value { text, .. } => values.push(text.clone()),
            }
        }
        let members = variant.parts.iter().flat_map(|it| &it.member);
        Variant {
            actors: actors.collect(),
            members: members.map(|it| Data::new(play, it)).collect(),
            can,
            values,
            events: events.collect(),
        }
    }

    fn actor(&self, name: &str) -> &(String, BTreeMap<String, Data>) {
        let found = self.actors.iter().find(|it| it.0 == name);
        found.unwrap_or_else(|| panic!("there is no {name}"))
    }

    pub fn get(&self, actor: &str, register: &str) -> Data {
        self.actor(actor).1[register].clone()
    }

    /// Returns a register of all actors of a role.
    pub fn all(&self, role: &str, register: &str) -> Vec<Data> {
        let actors = self
            .actors
            .iter()
            .filter(|it| it.0.split(' ').next() == Some(role));
        actors.map(|it| it.1[register].clone()).collect()
    }
}

/// Returns the variants of an exercise in a lesson.
pub fn variants_of(lesson: &str, scene: &str) -> Vec<Variant> {
    variants_in(shared_content(lesson), scene)
}

/// Returns the variants of an exercise, of which there must be some.
pub fn variants_in(content: &Content, scene: &str) -> Vec<Variant> {
    let scene = content
        .scenes
        .iter()
        .find(|it| it.parsed.name == scene)
        .expect("there is such a scene");
    let (play, exercise) = scene
        .play()
        .zip(scene.parsed.exercise())
        .expect("an exercise");
    let variants = scene.exercise_variants();
    assert_eq!(variants.len(), exercise.problem.n_variants);
    variants.iter().map(|it| Variant::new(play, it)).collect()
}

#[test]
fn every_lesson_has_two_or_three_exercises_and_each_is_solved_here() {
    let mut tests = BTreeMap::new();
    let folder = Path::new(env!("SYNOD_ROOT")).join("tests/course/exercise_answers");
    read_files_recursively(&folder, "", &mut tests);
    let tests: String = tests
        .values()
        .map(|it| String::from_utf8_lossy(it))
        .collect();
    for lesson in lesson_folders().keys() {
        let scenes = &shared_content(lesson).scenes;
        let exercises: Vec<_> = scenes
            .iter()
            .filter(|it| it.parsed.exercise().is_some())
            .collect();
        assert!((2..=3).contains(&exercises.len()), "{lesson}");
        for scene in exercises {
            let name = format!("\"{}\"", scene.parsed.name);
            assert!(tests.contains(&name), "nothing solves {name} of {lesson}");
        }
    }
}
