//! What the player needs to simulate a scene: its protocol, its start, and what readers may do.

use crate::page::player::wire::claims::WireClaims;
use crate::page::player::wire::json::{json_array, to_fields};
use crate::page::player::wire::story::{WireClick, WireDare, WireStory};
use protocol::evaluate::SENDS_MAX;
use protocol::program::Program;
use protocol::value::{ActorId, LIST_MAX};
use scene::controls::{AimedClick, Button, Controls};
use scene::play::Play;
use scene::run::Run;
use serde::{Serialize, Serializer};
use simulation::fault::{FAULTS, FaultTarget};
use simulation::settle::{ACTS_MAX, Drive};
use simulation::story_timing::TIMED_ACTION_GAP_MS;
use simulation::timeline::{EVENTS_MAX, MESSAGES_MAX, RUN_MS_MAX, TRAVEL_MS};
use simulation::timing::{FIFO_GAP_MS, Timing};
use ts_rs::TS;

/// The part of a scene that does not depend on how it is drawn.
#[derive(Serialize, TS)]
#[ts(optional_fields)]
pub(crate) struct WireRun<'a> {
    #[serde(serialize_with = "serialize_without_claims")]
    #[ts(type = "Program")]
    pub program: &'a Program,
    /// The number of actors of each role.
    cast: Vec<usize>,
    /// The limits of the protocol, each with its value in this scene.
    limits: Vec<(String, i32)>,
    drive: WireDrive,
    /// The messages that arrive at once, although readers deliver the others.
    arrives: Vec<usize>,
    /// The random numbers of each seed, with one character for each.
    seeds: Vec<String>,
    constants: WireConstants,

    /// The actors that are down before anything happens.
    #[ts(type = "number[]")]
    dead: &'a [ActorId],
    /// The clicks before the slide opens.
    start: Vec<WireClick>,
    /// The story.
    pub told: Option<WireStory<'a>>,
    /// Whether a search has found the run that the story tells.
    pub found: Option<bool>,
    /// Whether readers can only make the clicks of the story.
    guided: Option<bool>,
    /// The actors of those clicks, in order, if the deck has turned the story off.
    #[ts(type = "number[]")]
    guide: &'a [ActorId],
    /// Whether a reader's run goes on although it repeats itself.
    endless: Option<bool>,
    /// The positions of the conclusions that are also said during a run.
    meanwhile: &'a [usize],
    /// Whether there is only a story, in which readers click nothing.
    scripted: Option<bool>,
    pub dare: Option<WireDare>,
    #[serde(flatten)]
    pub claims: WireClaims<'a>,
    /// The word before the outcome of a run, if the page lists outcomes.
    pub endings: Option<&'a str>,

    pub faults: Vec<WireFault<'a>>,
    /// The names of each message's values, if readers can open a menu for it.
    carried: Option<&'a [Vec<String>]>,
    /// The actor and the register whose value readers can reveal.
    #[ts(as = "Option<(u8, usize)>")]
    reveal: Option<(ActorId, usize)>,
    /// The clicks of each button below the picture.
    pub buttons: Vec<Vec<WireClick>>,
    /// The clicks of each button that get their targets when it is pressed.
    aimed: Option<Vec<&'a [AimedClick]>>,
    /// The role and the register of each entry in the table of values.
    pub values: &'a [(usize, usize)],
    /// The labels of the lines that are struck out when the slide opens.
    pub lacks: Vec<&'a String>,
    /// The labels of the lines that the protocol has only in some scenes.
    pub off: Vec<&'a String>,
}

/// What advances a run: clicks, the actors themselves, or a reader who delivers messages.
#[derive(Serialize, TS)]
#[serde(rename_all = "lowercase")]
enum WireDrive {
    Step,
    Auto,
    Network,
}

/// The bounds and times that the player has to share with the simulation.
#[derive(Serialize, TS)]
#[serde(rename_all = "camelCase")]
struct WireConstants {
    run_ms: u32,
    events: usize,
    messages: usize,
    /// How often actors may act at one moment.
    acts: usize,
    /// How many values a list may have.
    values: usize,
    /// How many messages a rule may send.
    sends: usize,
    /// The least and the most time that a message travels.
    latency_ms: (u32, u32),
    /// The least time between two arrivals on a channel that keeps order.
    in_order_ms: u32,
    /// How long a message travels while a story is told.
    travel_ms: u32,
    /// How long a timer is shown while a story is told.
    wait_ms: u32,
}

json_array! {
    /// A kind of fault, and whether readers may cause it.
    struct WireFault<'a> {
        name: &'a str,
        /// What stands for it in links.
        letter: char,
        is_of_message: bool,
        is_offered: bool,
        menu_text: &'a str,
        sentence: &'a str,
    }
}

impl<'a> WireRun<'a> {
    pub fn new(run: &'a Run) -> WireRun<'a> {
        let play = &run.play;
        let switches = play.switches();
        let program = switches.switchable();
        // Without `..`, a new control does not compile until it is sent or left out here.
        let Controls {
            reveal,
            buttons,
            values,
            opens_values: _,
            opens_rule: _,
            never: _,
            teaser: _,
            is_guided,
            guide,
            is_endless,
            meanwhile,
        } = play.controls();

        let faults = list_faults(play);
        let has_message_menu = faults
            .iter()
            .any(|fault| fault.is_of_message && fault.is_offered);
        let has_aimed_clicks = buttons.iter().any(|button| !button.aimed.is_empty());
        let aimed = buttons.iter().map(|button| button.aimed.as_slice());

        WireRun {
            program,
            cast: list_role_sizes(play),
            limits: limit_labels_and_values(play),
            drive: match play.drive() {
                Drive::Step => WireDrive::Step,
                Drive::Auto => WireDrive::Auto,
                Drive::Network(_) => WireDrive::Network,
            },
            arrives: (0..program.messages.len())
                .filter(|message| play.delivers_instantly(*message))
                .collect(),
            seeds: play.timings().iter().map(encode_random_numbers).collect(),
            constants: simulation_constants(play),

            dead: play.opening().dead(),
            start: WireClick::list(play.opening().clicks()),
            told: (!play.story().beats.is_empty()).then(|| WireStory::new(play.story())),
            found: play.search().query().is_some().then_some(true),
            guided: is_guided.then_some(true),
            guide,
            endless: is_endless.then_some(true),
            meanwhile,
            scripted: play.is_scripted().then_some(true),
            dare: run.findings.dare.as_ref().map(WireDare::new),
            claims: WireClaims::new(play),
            endings: program.outcome.and(play.search().endings_heading()),

            faults,
            carried: has_message_menu.then_some(&program.message_parameter_names),
            reveal: *reveal,
            buttons: buttons.iter().map(list_button_clicks).collect(),
            aimed: has_aimed_clicks.then(|| aimed.collect()),
            values,
            lacks: switches
                .offered()
                .filter(|label| switches.omits(label))
                .collect(),
            off: switches
                .offered()
                .filter(|label| switches.is_off_by_default(label))
                .collect(),
        }
    }

    /// Lists the clicks of its start, its buttons, its story and its dare.
    pub fn list_clicks(&self) -> Vec<&WireClick> {
        let mut clicks = Vec::from_iter(&self.start);
        clicks.extend(self.buttons.iter().flatten());
        clicks.extend(self.told.iter().flat_map(|story| &story.clicks));
        clicks.extend(self.dare.iter().flat_map(WireDare::clicks));
        clicks
    }
}

pub(super) fn list_role_sizes(play: &Play) -> Vec<usize> {
    let roles = play.program().role_ids();
    roles
        .map(|role| play.cluster().actors_of_role(role).count())
        .collect()
}

/// Returns the display names of the protocol's limits, with their values in this scene.
fn limit_labels_and_values(play: &Play) -> Vec<(String, i32)> {
    let names = play
        .program()
        .limits
        .iter()
        .map(|(name, _)| name.replace('_', " "));
    names.zip(play.cluster().limits.iter().copied()).collect()
}

fn encode_random_numbers(timing: &Timing) -> String {
    let numbers = timing.numbers.iter();
    numbers.map(|number| char::from(b'0' + number)).collect()
}

fn simulation_constants(play: &Play) -> WireConstants {
    WireConstants {
        run_ms: RUN_MS_MAX,
        events: EVENTS_MAX,
        messages: MESSAGES_MAX,
        acts: ACTS_MAX,
        values: LIST_MAX,
        sends: SENDS_MAX,
        latency_ms: play.timings()[0].latency_range_ms,
        in_order_ms: FIFO_GAP_MS,
        travel_ms: TRAVEL_MS,
        wait_ms: TIMED_ACTION_GAP_MS,
    }
}

/// Lists all kinds of faults, because a story may have some that readers cannot cause.
fn list_faults(play: &Play) -> Vec<WireFault<'_>> {
    let faults = FAULTS.iter().map(|info| WireFault {
        name: info.name,
        letter: info.letter,
        is_of_message: info.target == FaultTarget::Message,
        is_offered: play.faults().contains(info.fault),
        menu_text: play.words().text(info.name),
        sentence: play.words().text(info.sentence),
    });
    faults.collect()
}

/// Lists the clicks of a button. The player ignores their time.
fn list_button_clicks(button: &Button) -> Vec<WireClick> {
    let actions = button.acts.iter();
    actions
        .map(|&action| WireClick { time_ms: 0, action })
        .collect()
}

/// Serializes a program without its claims and limits. The scene adds only the claims that it
/// judges, and its own limits.
fn serialize_without_claims<S: Serializer>(
    program: &Program,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let mut fields = to_fields(program);
    for list in [
        "claims",
        "eventuallys",
        "limits",
        "possibles",
        "step_invariants",
    ] {
        fields.remove(list);
    }
    fields.serialize(serializer)
}
