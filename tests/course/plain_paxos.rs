//! Tests the plain pictures of Paxos, which are for tables that bring their own words.

use crate::checker::paxos::parse_protocol;
use crate::course::lessons::{PLAIN_PAXOS, lesson_folders};
use crate::pages::markup::read_deck;
use std::collections::BTreeSet;
use support::deck::{HEADER, page_html, try_build};
use synod::protocol::cluster::Cluster;
use synod::protocol::format::format_machine_readable;
use synod::protocol::program::Program;
use synod::simulation::fault::Fault;
use synod::simulation::rng::SeededRng;
use synod::simulation::world::{Rules, Step, World};
use synod::site::Inputs;

/// The words of the Paxos deck's messages, each with the word of the plain lesson.
const PLAIN_WORDS: [(&str, &str); 5] = [
    ("promise", "prepared"),
    ("accept", "proposal"),
    ("answer", "response"),
    ("add_10", "request_1"),
    ("double", "request_2"),
];

/// A run of one of the two protocols.
struct Trial<'a> {
    rules: Rules<'a>,
    world: World,
}

impl<'a> Trial<'a> {
    fn new(program: &'a Program, cluster: &'a Cluster) -> Trial<'a> {
        let rules = Rules { program, cluster };
        let world = World::initial(rules).expect("it has first values");
        Trial { rules, world }
    }

    /// Takes a step, and returns the messages that are then in flight, in the plain lesson's words.
    fn take(&mut self, step: Step) -> Vec<String> {
        let Rules { program, cluster } = self.rules;
        self.world.apply(self.rules, step).expect("no rule fails");

        let mut messages = Vec::new();
        for envelope in &self.world.flying {
            let mut text = program.messages[envelope.message.name].to_string();
            for value in &envelope.message.carries {
                text += &format!(" {}", format_machine_readable(program, cluster, value));
            }
            for (ours, plain) in PLAIN_WORDS {
                text = text.replace(ours, plain);
            }
            messages.push(format!("{text} {:?} {:?}", envelope.from, envelope.to));
        }
        messages
    }

    /// Mostly delivers a message or lets an actor act, so that elections get somewhere.
    fn choose_step(&self, rng: &mut SeededRng) -> Step {
        let actors: Vec<_> = self.rules.cluster.actors().collect();
        let actor = rng.choose(&actors).expect("there are actors");
        let in_flight: Vec<_> = self.world.flying.iter().map(|sent| sent.id).collect();

        match (rng.next_below(100), rng.choose(&in_flight)) {
            (0, _) => Step::ActorFault(Fault::Kill, actor),
            (1..10, _) => Step::ActorFault(Fault::Restart, actor),
            (10..13, Some(message)) => Step::MessageFault(Fault::Drop, message),
            (13..16, Some(message)) => Step::MessageFault(Fault::Duplicate, message),
            (16..70, Some(message)) => Step::Deliver(message),
            _ => Step::Act(actor),
        }
    }
}

#[test]
fn its_paxos_sends_the_same_messages_as_ours() {
    let our_program = parse_protocol(include_str!("../../content/protocols/paxos.protocol"));
    let plain_program = parse_protocol(include_str!(
        "../../lessons/paxos-plain/protocols/paxos.protocol"
    ));
    // The cast and the limits of the last slide.
    let cluster = Cluster::new(&[2, 3, 3, 3], vec![3, 1]);

    let mut kinds_seen = BTreeSet::new();
    for seed in 1..=40 {
        let mut rng = SeededRng::new([seed, 2, 3, 4]);
        let mut ours = Trial::new(&our_program, &cluster);
        let mut plain = Trial::new(&plain_program, &cluster);
        for _ in 0..400 {
            let step = ours.choose_step(&mut rng);
            assert_eq!(plain.take(step), ours.take(step), "seed {seed}: {step:?}");
            kinds_seen.extend(ours.world.flying.iter().map(|sent| sent.message.name));
        }
    }
    assert_eq!(kinds_seen.len(), our_program.messages.len());
}

fn read_lesson() -> Inputs {
    read_deck(&lesson_folders()[PLAIN_PAXOS])
}

#[test]
fn it_bakes_all_but_the_two_large_demos_and_has_no_bank() {
    let lesson = read_lesson();
    assert!(lesson.content.files["slides.tsv"].starts_with(HEADER.as_bytes()));
    for (name, bytes) in &lesson.content.files {
        let text = String::from_utf8_lossy(bytes).to_lowercase();
        let mut words = text.split(|letter: char| !letter.is_alphabetic());
        let foreign = words.find(|word| ["balance", "log", "queue", "double"].contains(word));
        assert_eq!(foreign, None, "{name}");
    }

    let (site, messages) = try_build(&lesson);
    assert_eq!(messages, "");
    let site = site.expect("it builds");
    let simulates =
        |state: &u32| page_html(&site, &format!("{state}.html")).contains("id=\"scene\"");
    assert_eq!((1..=23).filter(simulates).collect::<Vec<_>>(), [22, 23]);
}

#[test]
fn it_warns_about_a_renumbered_table() {
    let mut lesson = read_lesson();
    let table = lesson.content.files.get_mut("slides.tsv");
    let added_row = b"24\tOne more\tA row was inserted.\t1\t1\t0\t0\n";
    table.expect("it has one").extend(added_row);
    let (_, messages) = try_build(&lesson);
    assert!(
        messages.contains("pictures may be on the wrong slides"),
        "{messages}"
    );
}
