//! Encodes a run as text and decodes it: for the address of a page, and for caching the runs that a
//! build has found.
//!
//! In `1/0a0.400k5`, the run has the second seed, actor 0 acts at 0 ms, and actor 5 is killed at
//! 400 ms. Each click has a letter: `a` act, `d` do (actor, rule, and the position of its parameter
//! among the values to choose from, unless that is 0), `m` deliver a message (from, to, number),
//! `l` leave the story (its number), or the letter of a fault ([`FAULTS`]), which happens to an
//! actor or to a message. A new kind of click gets a line in `encode_click_action` and one in
//! `decode_click_action`, and a line in `web/player/simulation/link.js`, which reads and writes the
//! same format.
//!
//! In an address, this is followed by the reader's position, `/1200`, by the labels of the lines
//! that are struck out, `/adopt.fence`, if they differ from those of the scene, and by the format
//! and a check: see `web/player/simulation/link.js`.

use crate::play::Play;
use protocol::evaluate::ActionChoice;
use protocol::format::format_machine_readable;
use protocol::program::Trigger;
use protocol::value::ActorId;
use simulation::fault::{FAULTS, Fault, FaultTarget};
use simulation::settle::Drive;
use simulation::timeline::{Click, ClickAction, RUN_MS_MAX};
use simulation::world::World;

/// The time between two moves of a reader, in milliseconds of the run.
pub(crate) const MOVE_MS: u32 = 1_000;

/// A run as decoded from the address of a page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunLink {
    /// The index of its seed among those of the scene.
    pub seed: usize,
    /// The reader's clicks.
    pub clicks: Vec<Click>,
    /// The reader's position, in milliseconds.
    pub now: u32,
    /// The labels of the lines that are struck out, if they differ from those of the scene.
    pub struck_labels: Option<Vec<String>>,
}

impl RunLink {
    /// Whether its reader has done nothing but follow the story.
    pub fn only_follows_story(&self) -> bool {
        let first_act = self.clicks.first().map(|click| click.action);
        first_act.is_none_or(|action| action == ClickAction::LeaveStory(0))
            && self.clicks.len() <= 1
    }
}

/// Parses the fragment of an address: `#run=0/0a3.400k5/1200_2.x4f`. Returns `None` if it is
/// damaged.
pub fn parse_run_from_url(address: &str) -> Option<RunLink> {
    let (_, run) = address.rsplit_once('=')?;
    // The format and the check after `_` are ignored here.
    let run = run.split('_').next()?;
    let parts: Vec<&str> = run.split('/').collect();
    let &[seed, words, now, ref struck @ ..] = &parts[..] else {
        return None;
    };

    let (seed, clicks) = decode_run(&format!("{seed}/{words}"))?;
    Some(RunLink {
        seed,
        clicks,
        now: now.parse().ok()?,
        struck_labels: struck.first().map(|struck| {
            let labels = struck.split('.').filter(|label| !label.is_empty());
            labels.map(str::to_string).collect()
        }),
    })
}

/// Encodes a run: the index of its seed among those of the scene, and its clicks.
pub fn encode_run(seed_index: usize, clicks: &[Click]) -> String {
    let words: Vec<String> = clicks.iter().map(encode_click).collect();
    format!("{seed_index}/{}", words.join("."))
}

/// Returns the check with which a link ends: a few letters that depend on what every actor holds.
/// `checkOf` in `web/player/simulation/link.js` computes the same from the same JSON.
pub fn compute_check(play: &Play, world: &World) -> String {
    const RADIX: u32 = 36;

    let mut states = Vec::new();
    for state in &world.actors {
        let mut entries = vec![serde_json::Value::Bool(state.alive)];
        for value in state.registers.iter() {
            entries.push(format_machine_readable(play.program(), play.cluster(), value).into());
        }
        states.push(entries);
    }
    let json = serde_json::Value::from(states).to_string();
    let mut sum = json.chars().fold(7, |sum, letter| {
        (sum * 31 + u32::from(letter)) % RADIX.pow(4)
    });

    let mut digits = String::new();
    while sum > 0 || digits.is_empty() {
        digits.insert(
            0,
            char::from_digit(sum % RADIX, RADIX).expect("it is a digit"),
        );
        sum /= RADIX;
    }
    digits
}

/// Encodes a click without its time.
pub(crate) fn encode_move(action: ClickAction) -> String {
    let (letter, numbers) = encode_click_action(action);
    let numbers: Vec<String> = numbers.iter().map(u32::to_string).collect();
    format!("{letter}{}", numbers.join("-"))
}

/// Decodes the result of `encode_run`. Returns `None` if the text is damaged.
pub fn decode_run(text: &str) -> Option<(usize, Vec<Click>)> {
    let (seed, words) = text.split_once('/')?;
    let words = words.split('.').filter(|word| !word.is_empty());
    let clicks: Option<Vec<Click>> = words.map(decode_click).collect();
    Some((seed.parse().ok()?, clicks?))
}

/// Decodes the result of [`encode_move`]. Returns `None` if the text is damaged.
pub(crate) fn decode_move(word: &str) -> Option<ClickAction> {
    let letter = word.chars().next()?;
    let numbers = word[letter.len_utf8()..]
        .split('-')
        .map(|number| number.parse().ok());
    decode_click_action(letter, &numbers.collect::<Option<Vec<u32>>>()?)
}

/// Whether a reader of the scene could make this click. A page ignores all other clicks in a link.
pub fn is_click_allowed_for_reader(play: &Play, click: &Click) -> bool {
    is_click_possible_in_story(play, click)
        && match click.action {
            ClickAction::ActorFault(fault, _) | ClickAction::MessageFault(fault, ..) => {
                play.faults().contains(fault)
            }
            _ => true,
        }
}

/// Whether a story of the scene could make this click. Stories may use every fault.
pub fn is_click_possible_in_story(play: &Play, click: &Click) -> bool {
    let is_there = |actor: ActorId| actor.0 < play.cluster().actor_count();
    let is_of_service =
        |actor: ActorId| is_there(actor) && !World::is_outside_service(play.rules(), actor);

    let could = match click.action {
        ClickAction::Act(actor) => is_there(actor),
        ClickAction::Do(actor, choice) => {
            is_there(actor) && is_clickable_action(play, actor, choice.rule)
        }
        ClickAction::ActorFault(_, actor) => is_of_service(actor),
        ClickAction::MessageFault(_, from, to, _) | ClickAction::Deliver(from, to, _) => {
            is_there(from) && is_there(to)
        }
        // The story is over after everything that happens in it, so its reader can always leave it.
        ClickAction::LeaveStory(_) => return true,
    };

    click.time_ms <= RUN_MS_MAX && could
}

/// Whether a rule is an action that an actor performs when it is clicked.
fn is_clickable_action(play: &Play, actor: ActorId, rule: usize) -> bool {
    let rules = &play.program().roles[play.cluster().role_of(actor)].rules;
    match rules.get(rule).map(|rule| &rule.trigger) {
        Some(Trigger::Action { by_hand, after, .. }) => match play.drive() {
            Drive::Step => true,
            Drive::Network(_) => *by_hand || after.is_some(),
            Drive::Auto => *by_hand,
        },
        _ => false,
    }
}

fn encode_click(click: &Click) -> String {
    format!("{}{}", click.time_ms, encode_move(click.action))
}

/// Returns the letter and the numbers that stand for a click.
fn encode_click_action(action: ClickAction) -> (char, Vec<u32>) {
    let id = |actor: ActorId| u32::from(actor.0);
    let to_u32 = |position: usize| u32::try_from(position).expect("a protocol has fewer rules");

    match action {
        ClickAction::Act(actor) => ('a', vec![id(actor)]),
        ClickAction::Do(actor, choice) => {
            let mut numbers = vec![id(actor), to_u32(choice.rule)];
            if choice.parameter_index != 0 {
                numbers.push(to_u32(choice.parameter_index));
            }
            ('d', numbers)
        }
        ClickAction::Deliver(from, to, nth) => ('m', vec![id(from), id(to), nth]),
        ClickAction::LeaveStory(story) => ('l', vec![u32::from(story)]),
        ClickAction::ActorFault(fault, actor) => (fault.info().letter, vec![id(actor)]),
        ClickAction::MessageFault(fault, from, to, nth) => {
            (fault.info().letter, vec![id(from), id(to), nth])
        }
    }
}

fn decode_click(word: &str) -> Option<Click> {
    // A click is its time in milliseconds, one letter, and numbers separated by `-`: `400m0-2-1`.
    let letter_offset = word.find(|character: char| !character.is_ascii_digit())?;
    let (time, rest) = word.split_at(letter_offset);
    Some(Click {
        time_ms: time.parse().ok()?,
        action: decode_move(rest)?,
    })
}

/// Returns the click that a letter and its numbers stand for, if there is one.
fn decode_click_action(letter: char, numbers: &[u32]) -> Option<ClickAction> {
    Some(match (letter, numbers) {
        ('a', &[who]) => ClickAction::Act(decode_actor_id(who)?),
        ('d', &[who, rule]) => {
            ClickAction::Do(decode_actor_id(who)?, decode_action_choice(rule, 0)?)
        }
        ('d', &[who, rule, nth]) => {
            ClickAction::Do(decode_actor_id(who)?, decode_action_choice(rule, nth)?)
        }
        ('m', &[from, to, nth]) => {
            ClickAction::Deliver(decode_actor_id(from)?, decode_actor_id(to)?, nth)
        }
        ('l', &[story]) => ClickAction::LeaveStory(u8::try_from(story).ok()?),
        (_, &[who]) => ClickAction::ActorFault(
            decode_fault(letter, FaultTarget::Actor)?,
            decode_actor_id(who)?,
        ),
        (_, &[from, to, nth]) => {
            let fault = decode_fault(letter, FaultTarget::Message)?;
            ClickAction::MessageFault(fault, decode_actor_id(from)?, decode_actor_id(to)?, nth)
        }
        _ => return None,
    })
}

fn decode_actor_id(id: u32) -> Option<ActorId> {
    u8::try_from(id).ok().map(ActorId)
}

fn decode_action_choice(rule: u32, parameter_index: u32) -> Option<ActionChoice> {
    Some(ActionChoice {
        rule: usize::try_from(rule).ok()?,
        parameter_index: usize::try_from(parameter_index).ok()?,
    })
}

/// Looks up a fault by its letter and by whether it happens to an actor or to a message.
fn decode_fault(letter: char, target: FaultTarget) -> Option<Fault> {
    let row = FAULTS
        .iter()
        .find(|row| row.letter == letter && row.target == target)?;
    Some(row.fault)
}

#[cfg(test)]
mod tests {
    use super::{RunLink, decode_run, encode_run, parse_run_from_url};
    use protocol::evaluate::ActionChoice;
    use protocol::value::ActorId;
    use simulation::fault::Fault;
    use simulation::timeline::{Click, ClickAction};

    #[test]
    fn a_run_is_read_as_it_was_written() {
        let clicks = [
            (0, ClickAction::Act(ActorId(3))),
            (
                20,
                ClickAction::Do(ActorId(1), ActionChoice::without_parameter(7)),
            ),
            (
                30,
                ClickAction::Do(
                    ActorId(1),
                    ActionChoice {
                        rule: 7,
                        parameter_index: 2,
                    },
                ),
            ),
            (400, ClickAction::ActorFault(Fault::Kill, ActorId(5))),
            (400, ClickAction::ActorFault(Fault::Restart, ActorId(5))),
            (
                1_000,
                ClickAction::MessageFault(Fault::Drop, ActorId(2), ActorId(10), 4),
            ),
            (
                1_000,
                ClickAction::MessageFault(Fault::Duplicate, ActorId(2), ActorId(10), 5),
            ),
            (1_200, ClickAction::ActorFault(Fault::Isolate, ActorId(3))),
            (2_000, ClickAction::ActorFault(Fault::Heal, ActorId(3))),
            (2_100, ClickAction::Deliver(ActorId(0), ActorId(4), 1)),
            (2_400, ClickAction::LeaveStory(1)),
        ]
        .map(|(time_ms, action)| Click { time_ms, action });
        assert_eq!(
            encode_run(2, &clicks),
            "2/0a3.20d1-7.30d1-7-2.400k5.400r5.1000x2-10-4.1000c2-10-5.1200i3.2000h3.2100m0-4-1.2400l1"
        );
        assert_eq!(
            decode_run(&encode_run(2, &clicks)),
            Some((2, clicks.to_vec()))
        );
        assert_eq!(decode_run("0/"), Some((0, Vec::new())));
        for damaged in [
            "", "0", "x/0a1", "0/a1", "0/0a", "0/0q1", "0/0x1-2", "0/0a999", "0/0a1-2",
        ] {
            assert_eq!(decode_run(damaged), None, "{damaged}");
        }
    }

    #[test]
    fn an_address_also_says_how_far_the_reader_is_and_what_is_struck_out() {
        let linked = |now, struck: Option<&[&str]>| RunLink {
            seed: 1,
            clicks: Vec::new(),
            now,
            struck_labels: struck.map(|all| all.iter().map(ToString::to_string).collect()),
        };
        for (address, expected) in [
            ("#run=1//1200_2.x4f", Some(linked(1_200, None))),
            ("#play=1//0", Some(linked(0, None))),
            ("22.html#run=1//5/.", Some(linked(5, Some(&[])))),
            (
                "#run=1//5/adopt.fence_2.1",
                Some(linked(5, Some(&["adopt", "fence"]))),
            ),
            ("#run=1/", None),
            ("#beat=3", None),
            ("22.html", None),
        ] {
            assert_eq!(parse_run_from_url(address), expected, "{address}");
        }
    }
}
