//! What there is to draw of a scene, before anything has a position: a [`Picture`].
//!
//! The simulation knows the actors as ids and raw values. Readers need names, texts and colours,
//! and they need the actors to stay in place while the values change. A picture therefore has two
//! parts. One holds for the whole scene: the cast, the connections, the colours and the widest
//! messages. The other is the state at one moment: who is down, and what each register says.
//!
//! # Example
//!
//! In a story with two banks, the balance of bank 1 grows from 5 to 100, and then bank 2 crashes.
//! The scene has one opening picture, and [`Picture::snapshot`] derives the others from it:
//!
//! ```text
//!                      balance of bank 1    room for    is_dead(bank 2)
//! opening              "5"                  "100"       false
//! after the deposit    "100"                "100"       false
//! after the crash      "100"                "100"       true
//! ```
//!
//! The opening already has room for "100", so all three pictures fit the same layout.
//!
//! # Invariants
//!
//! - A snapshot shares the first part with its original, and allocates only its own state.
//! - A snapshot has the same registers as its original, in the same order and with the same room.
//! - A snapshot is taken only of a run whose actors are all in the cast.
//! - Only a connection that is drawn can be blocked.
//!
//! # Where to read on
//!
//! [`space`] measures what runs may show, [`colours`] gives the values their colours, and
//! [`wiring`] connects the actors. `opening.rs` builds the first picture from these three.
//! [`frames`] then takes a snapshot for each sentence, and the package `draw` positions it.

pub mod colours;
pub mod describe;
pub mod exercise;
pub mod frames;
mod opening;
pub mod sequence_diagram;
pub mod space;
pub mod traffic;
pub mod wiring;

use crate::appearance::callout::Callouts;
use crate::appearance::options::PictureOptions;
use crate::appearance::still::StillPicture;
use crate::cast::ActorPairs;
use crate::cast::{Actor, Cast, RoleIndex};
use crate::diagram::Diagram;
use crate::labels;
use crate::picture::colours::palette::Palette;
use crate::picture::frames::overlay::find_partition;
use crate::picture::sequence_diagram::SequenceDiagram;
use crate::picture::traffic::Traffic;
use crate::picture::wiring::Connections;
use crate::picture::wiring::architecture::DeckWiring;
use crate::picture::wiring::system::System;
use crate::play::Play;
use crate::{ClusterBox, DisplayRegister, View};
use simulation::settle::Drive;
use simulation::world::World;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use words::Words;

/// The actors of a scene at one moment, with room for everything that readers may see later.
#[derive(Clone, Debug)]
pub struct Picture {
    shared: Arc<Shared>,
    state: State,
}

/// What holds at every moment of a scene. Roles are given by their indices in the cast.
#[derive(Clone, Debug)]
struct Shared {
    cast: Cast,
    /// The plural of each role of the protocol, by its name.
    plurals: BTreeMap<String, String>,
    /// The words of the page, in the deck's language.
    words: Arc<Words>,
    view: View,
    options: PictureOptions,
    highlighted: BTreeSet<Actor>,
    /// The box around some roles.
    cluster: Option<ClusterBox>,

    connections: Connections,
    /// How the services are arranged, if the scene shows a system of them.
    system: Option<System>,
    deck_wiring: DeckWiring,
    traffic: Traffic,
    /// The widest message label between each pair of roles, with the lower role first.
    widest_messages: BTreeMap<(RoleIndex, RoleIndex), String>,
    /// The roles whose actors may crash or be isolated.
    failing_roles: BTreeSet<RoleIndex>,

    palette: Palette,
    /// The value of the key `fill`: for a role, the index of a register, or `None` for no colour.
    chosen_fills: BTreeMap<RoleIndex, Option<usize>>,
    /// The words that the actors of a role hold only in registers that are not shown.
    hidden_words: BTreeSet<(RoleIndex, String)>,
}

/// What differs between the pictures of one scene.
#[derive(Clone, Debug, Default)]
struct State {
    dead: BTreeSet<Actor>,
    isolated: BTreeSet<Actor>,
    /// The connections that a partition or an isolation blocks.
    blocked: ActorPairs,
    /// The registers of each actor, in the order in which they are shown.
    registers: BTreeMap<Actor, Vec<DisplayRegister>>,
    diagram: Option<Diagram>,
    sequence_diagram: Option<SequenceDiagram>,

    // The author has written these about the opening, so snapshots leave them empty.
    bubbles: BTreeMap<Actor, String>,
    description: Option<String>,
    still: StillPicture,
    /// The actors that fade, so that the highlighted ones stand out.
    dimmed: BTreeSet<Actor>,

    /// What advances the picture in the page. `None` if it stays as it is, as snapshots do.
    drive: Option<Drive>,
}

/// Deriving one picture from another.
impl Picture {
    fn new(shared: Arc<Shared>, state: State) -> Picture {
        assert!(
            state.blocked.is_subset(shared.connections.drawn()),
            "a connection is blocked, but not drawn"
        );
        Picture { shared, state }
    }

    /// Returns a still picture of the world that a run has reached at `time_ms`.
    pub fn snapshot(&self, play: &Play, world: &World, time_ms: u32) -> Picture {
        let mut state = State {
            registers: self.state.registers.clone(),
            blocked: self.connections().blocked_in(play, world),
            diagram: self.diagram().map(|diagram| diagram.at(time_ms)),
            ..State::default()
        };
        for (actor, current) in play.roster().states(world) {
            assert!(self.cast().contains(actor), "the run has another cast");
            if !current.alive {
                state.dead.insert(actor);
            }
            if current.is_disconnected() {
                state.isolated.insert(actor);
            }
            let registers = labels::displayed_registers_of_actor(play, world, actor);
            state.update_registers(actor, registers);
        }

        let snapshot = Picture::new(self.shared.clone(), state);
        match find_partition(self, play, world) {
            Some([split_off, _]) => snapshot.with_wall_around(&split_off),
            None => snapshot,
        }
    }

    /// Returns a snapshot as the page shows it while it plays: with all parts of this picture, also
    /// those that are hidden at the moment.
    pub fn while_playing(&self, snapshot: &Picture) -> Picture {
        let mut playing = snapshot.clone();
        playing.state.drive = self.state.drive;
        playing.state.bubbles.clone_from(&self.state.bubbles);
        playing
    }

    /// Like [`Picture::snapshot`], but keeps the sequence diagram, and shows it up to `time_ms`.
    fn snapshot_with_history(&self, play: &Play, world: &World, time_ms: u32) -> Picture {
        let mut snapshot = self.snapshot(play, world, time_ms);
        snapshot.state.sequence_diagram = self.sequence_diagram().map(|whole| SequenceDiagram {
            now: time_ms,
            ..whole.clone()
        });
        snapshot
    }

    /// Stops marking some actors as isolated, because the wall of a partition already shows that.
    fn with_wall_around(mut self, split_off: &[Actor]) -> Picture {
        self.state
            .isolated
            .retain(|actor| !split_off.contains(actor));
        self
    }

    /// Returns the same picture for a page in which it does not play.
    pub(crate) fn into_still(mut self) -> Picture {
        self.state.drive = None;
        self
    }

    /// Removes all that refers to a sentence, for a scene that is shown without its story.
    pub(crate) fn forget_sentences(&mut self) {
        let options = &mut Arc::make_mut(&mut self.shared).options;
        let opening_callouts = options.callouts.after(0).to_vec();
        options.callouts = Callouts::new(vec![opening_callouts]);
        options.arrows = Arc::default();
        options.preview = None;
        options.ask = None;
    }

    /// Shows the roles that the author has hidden, so that readers can click their actors.
    pub(crate) fn reveal_hidden_roles(&mut self) {
        Arc::make_mut(&mut self.shared).options.hidden_roles.clear();
    }
}

impl State {
    /// Replaces the contents of an actor's registers. Their sizes stay, so that no card grows.
    fn update_registers(&mut self, actor: Actor, current: Vec<DisplayRegister>) {
        let registers = self.registers.get_mut(&actor).into_iter().flatten();
        for (register, current) in registers.zip(current) {
            register.form.set_contents_keeping_size(current.form);
            register.value = current.value;
            register.raw = current.raw;
        }
    }
}

/// Questions about this moment.
impl Picture {
    /// Whether an actor has crashed.
    pub fn is_dead(&self, actor: Actor) -> bool {
        self.state.dead.contains(&actor)
    }

    /// Whether an actor is marked as cut off from the network.
    pub fn is_isolated(&self, actor: Actor) -> bool {
        self.state.isolated.contains(&actor)
    }

    /// Whether no message gets through between two connected actors, in the order of the cast.
    pub fn is_blocked(&self, one: Actor, other: Actor) -> bool {
        self.state.blocked.contains(&(one, other))
    }

    /// Returns the actors that have crashed, in the order of the cast.
    pub(crate) fn dead_actors(&self) -> impl Iterator<Item = Actor> {
        self.state.dead.iter().copied()
    }

    /// Returns the actors that are marked as cut off, in the order of the cast.
    pub(crate) fn isolated_actors(&self) -> impl Iterator<Item = Actor> {
        self.state.isolated.iter().copied()
    }

    /// Returns the registers of an actor, including hidden ones, which may still colour its shape.
    pub fn registers(&self, actor: Actor) -> &[DisplayRegister] {
        self.state.registers.get(&actor).map_or(&[], Vec::as_slice)
    }

    /// Returns the registers that an actor shows as rows, with their indices among all of them.
    pub fn visible_registers(
        &self,
        actor: Actor,
    ) -> impl Iterator<Item = (usize, &DisplayRegister)> {
        let registers = self.registers(actor).iter().enumerate();
        registers.filter(|(_, register)| !register.is_hidden && !self.is_check_mark(register))
    }

    /// Returns the register that an actor shows as a check mark on its shape, instead of a row.
    pub fn check_mark_register(&self, actor: Actor) -> Option<&DisplayRegister> {
        let mut registers = self.registers(actor).iter();
        registers.find(|register| !register.is_hidden && self.is_check_mark(register))
    }

    /// Returns the text in an actor's speech bubble.
    pub fn bubble(&self, actor: Actor) -> Option<&str> {
        self.state.bubbles.get(&actor).map(String::as_str)
    }

    /// Returns the text for readers who cannot see the picture, unless that is to be generated.
    pub fn description(&self) -> Option<&str> {
        self.state.description.as_deref()
    }

    /// Returns the diagram that is shown with the actors, such as a ring or a chart.
    pub fn diagram(&self) -> Option<&Diagram> {
        self.state.diagram.as_ref()
    }

    /// Returns the sequence diagram, if the scene has `picture = "lines"`.
    pub fn sequence_diagram(&self) -> Option<&SequenceDiagram> {
        self.state.sequence_diagram.as_ref()
    }

    /// Returns the wires that other scenes of the deck have between the same actors.
    pub fn deck_wiring(&self) -> &DeckWiring {
        &self.shared.deck_wiring
    }

    /// Returns the names and messages that only a still picture has.
    pub fn still(&self) -> &StillPicture {
        &self.state.still
    }

    /// Whether the player changes the picture, which must then contain what is not visible yet.
    pub fn plays(&self) -> bool {
        self.state.drive.is_some()
    }

    /// Whether an actor has a list of registers. In a still picture, that list may be empty.
    fn has_register_list(&self, actor: Actor) -> bool {
        self.state.registers.contains_key(&actor)
    }

    fn is_check_mark(&self, register: &DisplayRegister) -> bool {
        register.is_served_flag && self.view() == View::Shapes && self.sequence_diagram().is_none()
    }
}

/// Questions about the whole scene, which a picture and its snapshots answer alike.
impl Picture {
    /// Returns the roles and their actors.
    pub fn cast(&self) -> &Cast {
        &self.shared.cast
    }

    /// Returns the words of the page, in the deck's language.
    pub fn words(&self) -> &Words {
        &self.shared.words
    }

    /// Returns whether the actors are drawn as shapes or as cards.
    pub fn view(&self) -> View {
        self.shared.view
    }

    /// Returns what the author has chosen to outline, hide and point at.
    pub fn options(&self) -> &PictureOptions {
        &self.shared.options
    }

    /// Returns the colours of the values.
    pub fn palette(&self) -> &Palette {
        &self.shared.palette
    }

    /// Returns the pairs of actors between which messages travel.
    pub fn connections(&self) -> &Connections {
        &self.shared.connections
    }

    /// Returns the kinds of messages, and the queues and tallies that show their progress.
    pub fn traffic(&self) -> &Traffic {
        &self.shared.traffic
    }

    /// Returns the box that the author has put around some roles or actors.
    pub fn cluster(&self) -> Option<&ClusterBox> {
        self.shared.cluster.as_ref()
    }

    /// Whether the scene is an exercise, in which every message counts.
    pub fn is_exercise(&self) -> bool {
        self.options().is_exercise
    }

    /// Whether the scene is a story without a protocol.
    pub fn is_scripted(&self) -> bool {
        self.options().is_scripted
    }

    /// Whether the actors are drawn as a system of services.
    pub fn shows_system(&self) -> bool {
        self.shared.system.is_some()
    }

    /// Whether the role with this name appears as a service of such a system.
    pub fn shows_service(&self, role: &str) -> bool {
        self.shows_system() && self.cast().role_index(role).is_some()
    }

    /// Returns how the services are arranged, if the scene shows a system of them.
    pub fn system(&self) -> Option<&System> {
        self.shared.system.as_ref()
    }

    /// Returns the roles in each column, unless each has a lane of its own.
    pub fn columns(&self) -> Option<&[Vec<RoleIndex>]> {
        self.system()?.columns.as_deref()
    }

    /// Whether any actors are highlighted.
    pub fn has_highlights(&self) -> bool {
        !self.shared.highlighted.is_empty()
    }

    /// Whether the author has highlighted an actor.
    pub fn is_highlighted(&self, actor: Actor) -> bool {
        self.shared.highlighted.contains(&actor)
    }

    /// Whether an actor fades because others are highlighted. That ends when a run begins.
    pub fn is_dimmed(&self, actor: Actor) -> bool {
        self.state.dimmed.contains(&actor)
    }

    /// Returns the highlighted actors, in the order of the cast.
    pub fn highlighted_actors(&self) -> impl Iterator<Item = Actor> {
        self.shared.highlighted.iter().copied()
    }

    /// Whether the actors of a role have a shape. A service has one only if its author chose it.
    pub fn has_shape(&self, role: RoleIndex) -> bool {
        !self.shows_system() || self.options().shaped_roles.contains(&role)
    }

    /// Whether a role is not drawn. Its messages then enter from the edge.
    pub fn hides_role(&self, role: RoleIndex) -> bool {
        self.options().hidden_roles.contains(&role)
    }

    /// Whether the actors of a role hold a word only in registers that are not shown.
    pub fn hides_word(&self, role: RoleIndex, word: &str) -> bool {
        self.shared.hidden_words.contains(&(role, word.to_string()))
    }

    /// Whether the actors of a role may crash or be isolated, and need room for a tag that says so.
    pub fn may_fail(&self, role: RoleIndex) -> bool {
        self.shared.failing_roles.contains(&role)
    }

    /// Whether the author has decided what colours the shapes of a role.
    pub fn has_chosen_fill(&self, role: RoleIndex) -> bool {
        self.shared.chosen_fills.contains_key(&role)
    }

    /// Whether the author has decided that no value colours the shapes of a role.
    pub fn is_left_unfilled(&self, role: RoleIndex) -> bool {
        self.shared.chosen_fills.get(&role) == Some(&None)
    }

    /// Returns the plural that the protocol has for the role with this name.
    pub(crate) fn declared_plural(&self, role: &str) -> Option<&str> {
        self.shared.plurals.get(role).map(String::as_str)
    }

    /// Returns the widest label of the messages between two roles, in either direction.
    pub fn widest_message(&self, lower_role: RoleIndex, higher_role: RoleIndex) -> Option<&str> {
        let roles = (lower_role, higher_role);
        self.shared.widest_messages.get(&roles).map(String::as_str)
    }

    /// Returns the widest label for each pair of roles that exchange messages.
    pub fn widest_messages(&self) -> impl Iterator<Item = &str> {
        self.shared.widest_messages.values().map(String::as_str)
    }
}
