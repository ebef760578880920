//! Finds the space that a picture needs for everything that readers may see.
//!
//! If a card grew with its values, its neighbours would move while the scene plays. So
//! [`reserve_space`] watches the story and some random runs, and collects the widest values and
//! messages in a [`ReservedSpace`]. On the way, it also collects the values that need colours.

use crate::ParsedScene;
use crate::cast::{Actor, Cast, RoleIndex};
use crate::labels::{format_register_values, message_label};
use crate::play::Play;
use crate::run::Run;
use crate::run::random_runs::{FAULTS, RUNS, visit_worlds_of_random_run};
use crate::{DisplayRegister, ValueForm};
use markup::measure::bold_text_width;
use protocol::cluster::Cluster;
use protocol::evaluate::Registers;
use protocol::program::{MessageId, Program};
use protocol::value::Value;
use rustc_hash::FxHashSet;
use simulation::fault::Fault;
use simulation::settle::Drive;
use simulation::timing::Timing;
use simulation::world::{Connectivity, EnvelopeId, World};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Arc, Mutex, PoisonError};

/// The number of different values of a register that are collected. It is far more than there are
/// colours, because one word can be a part of many texts.
const SEEN_VALUES_MAX: usize = 40;

/// The values that a register has had.
#[derive(Clone, Debug, Default)]
pub struct SeenValues {
    /// Their texts, in the order in which they first appear.
    pub texts: Vec<String>,
    /// How many of these appear in the story.
    pub n_in_story: usize,
    /// Whether an actor's value changes during the story.
    pub changes_in_story: bool,
    /// The kind of the values.
    pub kind: ValueKind,
}

/// The kind of a value, as far as its colour depends on it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ValueKind {
    /// No value that could fill a shape.
    #[default]
    Nothing,
    /// A word, such as `leader`.
    Word,
    /// A number.
    Number,
    /// An actor, a list or a record.
    Other,
}

impl ValueKind {
    pub(crate) fn of(value: &Value) -> ValueKind {
        match value {
            Value::None | Value::Set(_) | Value::Table(..) | Value::Truth(_) => ValueKind::Nothing,
            Value::Word(_) => ValueKind::Word,
            Value::Number(_) => ValueKind::Number,
            Value::Actor(_) | Value::List(_) | Value::Record(_) => ValueKind::Other,
        }
    }
}

impl SeenValues {
    /// Returns the texts that can contain words. An empty list is written as `empty`, which is not
    /// the word of that name.
    pub(crate) fn texts_with_words(&self) -> impl Iterator<Item = &String> {
        self.texts
            .iter()
            .filter(|text| self.kind == ValueKind::Word || *text != "empty")
    }

    fn add(&mut self, text: &str, kind: ValueKind) {
        self.kind = self.kind.max(kind);
        if self.texts.len() < SEEN_VALUES_MAX && !self.texts.iter().any(|known| known == text) {
            self.texts.push(text.to_string());
        }
    }
}

/// What runs have shown about a kind of message.
#[derive(Clone, Debug)]
pub struct SeenKind {
    /// The kind of message in the protocol.
    pub id: MessageId,
    /// The widest label from each role to each other.
    pub widest: BTreeMap<(RoleIndex, RoleIndex), String>,
}

/// The largest values and messages seen so far.
#[derive(Default)]
pub struct ReservedSpace {
    /// By the index of the actor's role and the index of the register on its card.
    registers: BTreeMap<(RoleIndex, usize), WidestValue>,
    /// The values that readers may see, by the same indices.
    pub seen_values: BTreeMap<(RoleIndex, usize), SeenValues>,
    /// The first value of each actor's registers, and the keys of `seen_values` for those that
    /// change.
    first_values: BTreeMap<(Actor, usize), String>,
    changed: BTreeSet<(RoleIndex, usize)>,
    /// Some of the labels of messages that readers may see.
    pub message_labels: BTreeSet<String>,
    /// The widest of all labels between each pair of roles, with the lower index first.
    pub widest_messages: BTreeMap<(RoleIndex, RoleIndex), String>,
    /// The kinds of messages, in the order in which they first appear.
    pub kinds: Vec<SeenKind>,
    /// The roles of which an actor has crashed or been cut off.
    pub failing_roles: BTreeSet<RoleIndex>,
    /// The actors between which messages travelled, each pair in the order of the cast.
    pub connections: BTreeSet<(Actor, Actor)>,
}

/// The largest value that a register has had, for each form of display.
#[derive(Default)]
struct WidestValue {
    text: String,
    cells: usize,
    cell: String,
}

impl ReservedSpace {
    /// Reserves space for the registers of an actor.
    pub(crate) fn reserve_for_registers<'f>(
        &mut self,
        actor: Actor,
        forms: impl IntoIterator<Item = &'f ValueForm>,
    ) {
        for (index, form) in forms.into_iter().enumerate() {
            let widest = self.registers.entry((actor.role, index)).or_default();
            match form {
                ValueForm::Text(text) => keep_wider_text(&mut widest.text, text),
                ValueForm::Cells {
                    len_max: most,
                    widest: cell,
                    ..
                } => widest.reserve_cells(*most, cell),
                ValueForm::Dots { .. } => {}
            }
        }
    }

    /// Notes a value of an actor's register with this index.
    pub(crate) fn note_value(&mut self, actor: Actor, index: usize, text: &str, kind: ValueKind) {
        let first = self.first_values.entry((actor, index));
        if first.or_insert_with(|| text.to_string()) != text {
            self.changed.insert((actor.role, index));
        }
        self.seen_values
            .entry((actor.role, index))
            .or_default()
            .add(text, kind);
    }

    /// Notes that the values so far are those of the story.
    pub(crate) fn end_story(&mut self) {
        for (key, seen) in &mut self.seen_values {
            seen.changes_in_story = self.changed.contains(key);
            seen.n_in_story = seen.texts.len();
        }
    }

    /// Reserves space for a message. One that an actor sends to itself appears next to it.
    pub(crate) fn reserve_for_message(&mut self, from: Actor, to: Actor, label: &str) {
        if self.message_labels.len() < SEEN_VALUES_MAX && !self.message_labels.contains(label) {
            self.message_labels.insert(label.to_string());
        }
        if from == to {
            return;
        }
        self.connections.insert((from.min(to), from.max(to)));
        let roles = (from.role.min(to.role), from.role.max(to.role));
        keep_wider_text(self.widest_messages.entry(roles).or_default(), label);
    }

    /// Notes the label of a message of some kind, between two roles.
    pub(crate) fn note_kind(&mut self, id: MessageId, roles: (RoleIndex, RoleIndex), label: &str) {
        let index = self.kinds.iter().position(|kind| kind.id == id);
        let index = index.unwrap_or_else(|| {
            self.kinds.push(SeenKind {
                id,
                widest: BTreeMap::new(),
            });
            self.kinds.len() - 1
        });
        keep_wider_text(self.kinds[index].widest.entry(roles).or_default(), label);
    }

    /// Reserves everything that `other` has reserved.
    pub(crate) fn merge(&mut self, other: &ReservedSpace) {
        for (key, more) in &other.registers {
            let widest = self.registers.entry(*key).or_default();
            keep_wider_text(&mut widest.text, &more.text);
            widest.reserve_cells(more.cells, &more.cell);
        }

        for (key, more) in &other.seen_values {
            let seen = self.seen_values.entry(*key).or_default();
            for text in &more.texts {
                seen.add(text, more.kind);
            }
        }

        for (roles, label) in &other.widest_messages {
            keep_wider_text(self.widest_messages.entry(*roles).or_default(), label);
        }
        for SeenKind { id, widest } in &other.kinds {
            for (roles, label) in widest {
                self.note_kind(*id, *roles, label);
            }
        }
        self.message_labels
            .extend(other.message_labels.iter().cloned());
        self.failing_roles.extend(&other.failing_roles);
        self.connections.extend(&other.connections);
    }

    /// Returns the registers of each actor, widened to this space.
    pub(crate) fn widen_registers(
        &self,
        registers: &BTreeMap<Actor, Vec<DisplayRegister>>,
    ) -> BTreeMap<Actor, Vec<DisplayRegister>> {
        let mut registers = registers.clone();
        for (actor, shown) in &mut registers {
            for (index, register) in shown.iter_mut().enumerate() {
                let Some(known) = self.registers.get(&(actor.role, index)) else {
                    continue;
                };
                match &mut register.form {
                    ValueForm::Text(text) => keep_wider_text(text, &known.text),
                    ValueForm::Cells {
                        len_max: most,
                        widest,
                        ..
                    } => {
                        *most = (*most).max(known.cells);
                        keep_wider_text(widest, &known.cell);
                    }
                    ValueForm::Dots { .. } => {}
                }
            }
        }
        registers
    }
}

/// Replaces `widest` if `text` is wider, which does not follow from the number of its letters.
pub(crate) fn keep_wider_text(widest: &mut String, text: &str) {
    if text != widest && bold_text_width(text, 100) > bold_text_width(widest, 100) {
        *widest = text.to_string();
    }
}

impl WidestValue {
    /// Reserves space for `count` cells, the widest of which holds this text.
    fn reserve_cells(&mut self, count: usize, widest: &str) {
        self.cells = self.cells.max(count);
        keep_wider_text(&mut self.cell, widest);
    }
}

/// Reserves space for everything that readers may see: in the story, with any seed, with lines
/// switched, and after clicks of their own.
pub fn reserve_space(run: &Run, cast: &Cast) -> ReservedSpace {
    let mut space = ReservedSpace::default();
    let mut observer = SpaceObserver::after_story(&run.play, &mut space);
    for variant in &run.exercise_variants {
        let ends = variant.runs.iter().map(|run| &run.end);
        for world in [&variant.world].into_iter().chain(ends) {
            observer.next_envelope = EnvelopeId(0);
            observer.reserve_space_for_world(world, &mut space);
        }
    }
    space.end_story();

    for variant in &run.switch_variants {
        SpaceObserver::after_story(&variant.play, &mut space);
    }

    let play = &run.play;
    space.merge(&cached_space_for_random_runs(play, cast));
    if play.faults().contains(Fault::Kill) || play.faults().contains(Fault::Isolate) {
        for role in play.program().roles.iter().filter(|role| !role.outside) {
            space.failing_roles.extend(cast.role_index(&role.name));
        }
    }
    space
}

/// Reserves the same space for all pictures of a series, so that no actor moves between them.
/// Returns it by [`ParsedScene::series_start`].
pub(crate) fn reserve_space_per_series(scenes: &[ParsedScene]) -> BTreeMap<usize, ReservedSpace> {
    let mut spaces: BTreeMap<usize, ReservedSpace> = BTreeMap::new();
    for (index, scene) in scenes.iter().enumerate() {
        if scene.play().is_some() {
            continue;
        }

        let space = spaces.entry(scene.series_start(index)).or_default();
        space
            .failing_roles
            .extend(scene.appearance.dead.iter().map(|actor| actor.role));
        for (actor, shown) in &scene.appearance.registers {
            space.reserve_for_registers(*actor, shown.iter().map(|register| &register.form));
            for (index, register) in shown.iter().enumerate() {
                let is_word = register.raw.starts_with(char::is_alphabetic);
                let kind = if is_word {
                    ValueKind::Word
                } else {
                    ValueKind::Number
                };
                space.note_value(*actor, index, &register.value, kind);
            }
        }
        for flight in scene.still().iter().flat_map(|still| &still.flights) {
            space.reserve_for_message(flight.from, flight.to, &flight.label);
        }
    }
    spaces
}

/// The key of the cache: everything on which random runs and their pictures depend.
#[derive(PartialEq)]
struct SpaceCacheKey {
    cluster: Cluster,
    drive: Drive,
    /// Which of the faults of random runs are allowed.
    faults: [bool; 2],
    timings: Vec<Timing>,
    cast: Cast,
    program: Arc<Program>,
}

/// The results of random runs, oldest first. Several slides show the same cast, and
/// `synod watch` builds the same scenes after each change.
static SPACE_CACHE: Mutex<VecDeque<(SpaceCacheKey, Arc<ReservedSpace>)>> =
    Mutex::new(VecDeque::new());
/// The maximum number of entries in the cache.
const SPACE_CACHE_MAX: usize = 1_000;

/// Returns the space that random runs need. They begin in the first state of the protocol, not at
/// the opening, so slides that show one run step by step reserve the same space, and no actor moves
/// between them.
fn cached_space_for_random_runs(play: &Play, cast: &Cast) -> Arc<ReservedSpace> {
    let key = SpaceCacheKey {
        cluster: play.cluster().clone(),
        drive: play.drive(),
        faults: FAULTS.map(|fault| play.faults().contains(fault)),
        timings: play.timings().to_vec(),
        cast: cast.clone(),
        program: play.program().clone(),
    };

    let cache = SPACE_CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, space)) = cache.iter().find(|(cached_key, _)| *cached_key == key) {
        return space.clone();
    }
    // The lock is not held during the runs, which are slow.
    drop(cache);

    let space = Arc::new(space_needed_by_random_runs(play));
    let mut cache = SPACE_CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if cache.len() == SPACE_CACHE_MAX {
        cache.pop_front();
    }
    cache.push_back((key, space.clone()));
    space
}

/// Returns the space for everything that is seen in random runs.
fn space_needed_by_random_runs(play: &Play) -> ReservedSpace {
    let mut space = ReservedSpace::default();
    let mut observer = SpaceObserver::new(play);
    for run in 0..RUNS {
        // Each run numbers its messages from 0. The register values seen so far stay known.
        observer.next_envelope = EnvelopeId(0);
        visit_worlds_of_random_run(play, run, |world| {
            observer.reserve_space_for_world(world, &mut space);
        });
    }

    // These runs also crash clients, which readers cannot.
    space.failing_roles.clear();
    space
}

/// Watches the worlds of runs, and reserves space for each new value and message.
struct SpaceObserver<'a> {
    play: &'a Play,
    /// The register values that each actor has had, in the order of the roster. Most of them recur,
    /// and are formatted only once.
    seen: Vec<FxHashSet<Registers>>,
    /// The first message of this run that has not been observed.
    next_envelope: EnvelopeId,
}

impl<'a> SpaceObserver<'a> {
    /// Returns an observer that has seen nothing yet.
    fn new(play: &'a Play) -> SpaceObserver<'a> {
        let seen = play.roster().actors().map(|_| FxHashSet::default());
        SpaceObserver {
            play,
            seen: seen.collect(),
            next_envelope: EnvelopeId(0),
        }
    }

    /// Returns an observer that has reserved space for the story.
    fn after_story(play: &'a Play, space: &mut ReservedSpace) -> SpaceObserver<'a> {
        let mut observer = SpaceObserver::new(play);
        let mut world = play.opening().world().clone();
        observer.reserve_space_for_world(&world, space);
        for event in play.story().events() {
            let _ = world.apply(play.rules(), event.step);
            observer.reserve_space_for_world(&world, space);
        }
        observer
    }

    /// Reserves space for the values and messages that are new in this world.
    fn reserve_space_for_world(&mut self, world: &World, space: &mut ReservedSpace) {
        let play = self.play;
        for ((actor, state), seen) in play.roster().states(world).zip(&mut self.seen) {
            if !state.alive || state.network == Connectivity::Isolated {
                space.failing_roles.insert(actor.role);
            }

            let current = &state.registers;
            if seen.contains(current) {
                continue;
            }
            seen.insert(current.clone());

            let mut forms = Vec::new();
            for (register, _, text, form) in format_register_values(play, world, actor) {
                space.note_value(actor, forms.len(), &text, ValueKind::of(&current[register]));
                forms.push(form);
            }
            space.reserve_for_registers(actor, &forms);
        }

        for envelope in &world.flying {
            if envelope.id >= self.next_envelope {
                let from = play.roster().sender(envelope);
                let to = play.roster().receiver(envelope);
                let label = message_label(play.program(), play.cluster(), envelope);
                space.reserve_for_message(from, to, &label);
                space.note_kind(envelope.message.name, (from.role, to.role), &label);
            }
        }
        self.next_envelope = EnvelopeId(world.counts.sent);
    }
}
