//! Stores the transitions that have been computed, and finds them by actor and local state.

use super::local_states::LocalId;
use super::messages::FlightId;
use protocol::program::ClaimId;
use protocol::value::Value;
use rustc_hash::FxHashMap;

/// The maximum number of actors in a search if actions read the registers of other actors.
pub(super) const OBSERVED_ACTORS_MAX: usize = 16;
/// The size that a [`Checkpoint`] is counted with, which is its size on a 64-bit machine.
const CHECKPOINT_BYTES: usize = 16;

/// The local states of all actors: the cache key for actions that read other actors.
pub type AllLocalStates = [LocalId; OBSERVED_ACTORS_MAX];

/// Identifies a [`Transition`], or is one of [`NO_EFFECT`] and [`DEFERRED`]. An enum would double
/// the size of the cache, which consists mostly of these ids.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TransitionId(u32);

/// Marks an entry that has not been computed yet. It never leaves this module.
const UNKNOWN: TransitionId = TransitionId(0);
/// The step changes nothing and sends nothing, so it is not a transition.
pub const NO_EFFECT: TransitionId = TransitionId(1);
/// The message stays queued: its guards do not hold yet, or older messages are handled first.
pub const DEFERRED: TransitionId = TransitionId(2);
/// The number of ids that these constants take.
const RESERVED_IDS: u32 = 3;

impl TransitionId {
    /// Whether this is a real transition, and neither [`NO_EFFECT`] nor [`DEFERRED`].
    #[inline]
    pub fn has_effect(self) -> bool {
        self.0 >= RESERVED_IDS
    }

    #[inline]
    fn if_known(self) -> Option<TransitionId> {
        (self != UNKNOWN).then_some(self)
    }
}

/// The effect of one step of one actor, in terms of interned states and messages.
#[derive(Clone, Debug, Default)]
pub struct Transition {
    /// The actor's local state afterwards.
    pub local: LocalId,
    /// The messages that it sends, each as if no identical one were in flight.
    pub sends: Vec<FlightId>,
    /// The rules that ran, in order.
    pub rules: Vec<u8>,
    /// The argument of the first rule, if that is an action with a parameter.
    pub argument: Option<Box<Value>>,
    /// Whether it handles the message that has waited longest.
    pub handles_inbox: bool,
    /// The points between these rules, if the actor continues by itself.
    pub intermediates: Vec<Checkpoint>,
    /// The first step invariant about a single register that it violates.
    pub violated_claim: Option<ClaimId>,
    /// Whether it changes an input of a step invariant about a computed value.
    pub affects_step_invariants: bool,
    /// Whether it is a timed action.
    pub is_timed: bool,
    /// Whether it is a manual action.
    pub is_click: bool,
    /// A bit mask of the groups of claims whose inputs it changes.
    pub affected_groups: u64,
}

/// A point in a transition at which claims are checked.
#[derive(Clone, Copy, Debug)]
pub struct Checkpoint {
    /// The actor's local state.
    pub local: LocalId,
    /// How many of the transition's messages have been sent so far.
    pub n_sent: usize,
}

impl Transition {
    /// Returns the intermediate points, followed by the end.
    #[inline]
    pub fn checkpoints(&self) -> impl Iterator<Item = Checkpoint> {
        let end = Checkpoint {
            local: self.local,
            n_sent: self.sends.len(),
        };
        self.intermediates.iter().copied().chain([end])
    }

    /// Whether nothing can be observed if an actor takes this transition from the state `before`.
    pub(super) fn changes_nothing(&self, before: LocalId) -> bool {
        self.local == before && self.sends.is_empty() && self.intermediates.is_empty()
    }
}

/// How many actions of each kind an actor has in a local state. Random walks weigh an actor by
/// these counts, without going through its actions.
#[derive(Clone, Copy, Debug, Default)]
pub struct ActionCounts {
    /// Those that wait for a click.
    pub manual: u32,
    /// Those that wait for nothing.
    pub immediate: u32,
    /// Those that wait for time to pass.
    pub timed: u32,
}

/// What is known about one actor in one local state.
#[derive(Clone)]
struct Entry {
    /// The effect of each message, by its index among those to this actor.
    receive: Vec<TransitionId>,
    actions: Option<Vec<TransitionId>>,
    action_counts: ActionCounts,
    crash: TransitionId,
    restart: TransitionId,
}

/// The transitions computed so far. Lookups return `None` for what has not been inserted.
///
/// **Invariant:** every id is an index of `transitions`; the reserved ones have empty transitions.
/// **Invariant:** lists of actions hold only real transitions, and agree with their counts.
pub(super) struct TransitionCache {
    transitions: Vec<Transition>,
    /// Indexed by actor, and then by local state. The actors of a role cannot share entries,
    /// because rules can use `self`.
    entries: Vec<Vec<Entry>>,
    /// The actions that read other actors, by actor and the local states of all.
    observing_actions: FxHashMap<(usize, AllLocalStates), Vec<TransitionId>>,
    bytes: usize,
}

impl TransitionCache {
    pub fn new(n_actors: usize) -> TransitionCache {
        TransitionCache {
            transitions: vec![Transition::default(); RESERVED_IDS as usize],
            entries: vec![Vec::new(); n_actors],
            observing_actions: FxHashMap::default(),
            bytes: 0,
        }
    }

    /// The approximate size in bytes.
    pub fn memory_bytes(&self) -> usize {
        self.bytes
    }

    #[inline]
    pub fn transition(&self, id: TransitionId) -> &Transition {
        &self.transitions[id.0 as usize]
    }

    /// Looks up the effect of a message, which is given by its index among those to `actor`.
    #[inline]
    pub fn receive(&self, actor: usize, state: LocalId, index: usize) -> Option<TransitionId> {
        self.entry(actor, state)?.receive.get(index)?.if_known()
    }

    #[inline]
    pub fn actions(&self, actor: usize, state: LocalId) -> Option<&[TransitionId]> {
        self.entry(actor, state)?.actions.as_deref()
    }

    #[inline]
    pub fn action_counts(&self, actor: usize, state: LocalId) -> Option<ActionCounts> {
        let entry = self.entry(actor, state)?;
        entry.actions.is_some().then_some(entry.action_counts)
    }

    #[inline]
    pub fn observing_actions(
        &self,
        actor: usize,
        states: AllLocalStates,
    ) -> Option<&[TransitionId]> {
        Some(self.observing_actions.get(&(actor, states))?)
    }

    #[inline]
    pub fn crash(&self, actor: usize, state: LocalId) -> Option<TransitionId> {
        self.entry(actor, state)?.crash.if_known()
    }

    #[inline]
    pub fn restart(&self, actor: usize, state: LocalId) -> Option<TransitionId> {
        self.entry(actor, state)?.restart.if_known()
    }

    /// Stores a transition, and returns its new id.
    pub fn add(&mut self, transition: Transition) -> TransitionId {
        // Searches slice `sends` from one checkpoint to the next.
        assert!(
            transition
                .checkpoints()
                .is_sorted_by_key(|point| point.n_sent)
        );

        self.bytes += size_of::<Transition>()
            + transition.sends.len() * size_of::<FlightId>()
            + transition.rules.len()
            + transition.intermediates.len() * CHECKPOINT_BYTES;
        let id = u32::try_from(self.transitions.len()).expect("the memory limit is reached first");
        self.transitions.push(transition);
        TransitionId(id)
    }

    pub fn insert_receive(&mut self, actor: usize, state: LocalId, index: usize, id: TransitionId) {
        let receive = &mut self.entry_mut(actor, state).receive;
        let n_added = (index + 1).saturating_sub(receive.len());
        receive.resize(receive.len() + n_added, UNKNOWN);
        receive[index] = id;
        self.bytes += n_added * size_of::<TransitionId>();
    }

    pub fn insert_actions(&mut self, actor: usize, state: LocalId, actions: Vec<TransitionId>) {
        let mut counts = ActionCounts::default();
        for id in &actions {
            assert!(id.has_effect(), "an action without effect is not listed");
            match self.transition(*id) {
                Transition { is_click: true, .. } => counts.manual += 1,
                Transition { is_timed: true, .. } => counts.timed += 1,
                _ => counts.immediate += 1,
            }
        }

        let entry = self.entry_mut(actor, state);
        entry.action_counts = counts;
        entry.actions = Some(actions);
    }

    pub fn insert_observing_actions(
        &mut self,
        actor: usize,
        states: AllLocalStates,
        actions: Vec<TransitionId>,
    ) {
        assert!(actions.iter().all(|id| id.has_effect()));
        self.bytes += size_of::<(usize, AllLocalStates)>() + 2 * size_of::<Vec<TransitionId>>();
        self.observing_actions.insert((actor, states), actions);
    }

    pub fn insert_crash(&mut self, actor: usize, state: LocalId, id: TransitionId) {
        assert_ne!(id, DEFERRED, "only messages are deferred");
        self.entry_mut(actor, state).crash = id;
    }

    pub fn insert_restart(&mut self, actor: usize, state: LocalId, id: TransitionId) {
        assert_ne!(id, DEFERRED, "only messages are deferred");
        self.entry_mut(actor, state).restart = id;
    }

    #[inline]
    fn entry(&self, actor: usize, state: LocalId) -> Option<&Entry> {
        self.entries[actor].get(state.index())
    }

    fn entry_mut(&mut self, actor: usize, state: LocalId) -> &mut Entry {
        let entries = &mut self.entries[actor];
        while entries.len() <= state.index() {
            self.bytes += size_of::<Entry>();
            entries.push(Entry {
                receive: Vec::new(),
                actions: None,
                action_counts: ActionCounts::default(),
                crash: UNKNOWN,
                restart: UNKNOWN,
            });
        }
        &mut entries[state.index()]
    }
}
