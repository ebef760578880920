//! An explicit-state model checker. It explores the states that a protocol can reach: all of them
//! for a small cast ([`breadth_first`]), or those on random walks for a large one
//! ([`random_walk`]). Protocols that depend on durations are checked by simulating runs on a clock
//! ([`timed`]).
//!
//! A slide shows one run, but readers can cause many others, and what the slide claims must hold in
//! those too. For example, Paxos claims that `acceptor.promised` never decreases. With two
//! proposers, [`search`] tries both orders in which `prepare(1)` and `prepare(2)` can reach an
//! acceptor. If the guard `when serial > promised` is removed, the order 2, 1 breaks the claim, and
//! the [`Finding`] holds the moves of that run, which a slide can play.
//!
//! Every counterexample is a run that the package `simulation` can replay. Only an exhaustive
//! search that completes shows that there is none, and only for its cast and bounds.
//!
//! To read the code, start with [`spec`] for the question and [`breadth_first`] for the main loop.
//! `model.rs` computes the successors of a state from the table in [`transitions`], `row.rs` packs
//! states into bits, and `visited.rs` stores them. The rest of this page defines what is searched,
//! and shows why the reductions are sound.
//!
//! # What is searched
//!
//! A **state** consists of the registers of every actor, which actors are up, and which messages
//! are in flight. A message that is `queued` at its receiver counts as in flight: the receiver may
//! handle it at any moment after it was sent, and in any order, because it may have arrived just
//! then. Only messages that are already waiting at the start are handled in order, before all later
//! ones: they are part of their receiver's local state until it crashes.
//!
//! A **transition** is one of these: a receiver handles a message; an actor performs an action
//! whose guards hold; or, if the search allows it, an actor crashes or restarts. A step that
//! changes no register, sends nothing and is not a crash is not a transition. Time is ignored: an
//! action that waits `after` some milliseconds may happen at any moment. With an automatic drive,
//! an actor continues until it can do nothing more; that is a single transition, and its
//! intermediate states are checked too. Where messages may arrive twice (`duplicates`), a delivered
//! message stays in flight.
//!
//! An action can read the registers of other actors, but only if it waits for a click or for time.
//! So what an actor does immediately depends on its own local state alone, and is cached by that
//! state; actions that read other actors are cached by the local states of all actors. A crashed
//! actor keeps the registers that it had before the crash.
//!
//! **Invariants** are checked in every state, and **step invariants** (`never decreases`,
//! `never changes`, `never ends`) on every transition, rule by rule. **Goals** are recorded where
//! they are first reached, in a state that a run can stop in, not in an intermediate one.
//! Breadth-first search visits states in order of their distance from the start, so the first run
//! that it finds to any state is a shortest one. **`possible`** claims are checked for all visited
//! states (`possible.rs`). **`eventually`** claims get a search of their own ([`eventually`]),
//! which explains why it uses none of the reductions below.
//!
//! **Outcomes** are taken from the states in which a run may end: no actor has to act any more, and
//! the messages in flight have no effect or may get lost. A message may get lost if the search
//! allows losses, or if its receiver may crash. Otherwise it is certain to arrive; in that case, if
//! the protocol has an outcome, the arrival of a message is a transition even if it has no effect.
//! Without that transition, the message would stay in flight and could still take effect later,
//! when its receiver has changed or restarted. A message that must arrive and may arrive twice has
//! two transitions: one removes it, and the other leaves it in flight, so that it must arrive
//! again.
//!
//! # Where every arrival is a transition
//!
//! Claims can count messages (`count(token under way)`), so every arrival and every loss of such a
//! message matters. Where `channels lose nothing`, those of all messages do, because no message may
//! stay in flight for ever. `Program::tracked_message_mask` marks these messages. Each of their
//! arrivals is a transition, even if it has no effect; so is a loss, where messages may get lost. A
//! crash and a restart are two transitions, because messages that arrive in between are lost. No
//! message arrives twice. If a claim asks about a message, it is never dead, nor is one that it
//! answers, and while it waits at its receiver, it is still under way. All other messages are
//! treated as always.
//!
//! # Where channels keep order
//!
//! If a protocol says that its `channels keep order`, the messages in flight on a channel, from one
//! actor to another, form a sequence. Only the first of them can arrive. Its arrival lets the next
//! one through, so it is a transition even if the message has no effect, or if its receiver is down
//! and the message is lost. A message that is `queued` at its receiver arrives before it is
//! handled: it then waits there, as part of its receiver's local state, and lets those behind it
//! through. It is handled as in a run: of the messages that can be handled, the one that has waited
//! longest comes first, and immediately if actors act by themselves.
//!
//! If a message never arrives, neither do those behind it on its channel. A message can be lost
//! while those behind it still arrive only where messages get lost (`losses` in a `search`; in a
//! scene, if readers can drop messages or isolate actors), and where the receiver is down. No
//! message arrives twice (`duplicates`): a receiver that keeps messages in order knows which ones
//! it already has.
//!
//! # Where runs are bounded
//!
//! A search may be restricted to runs with a bounded number of clicks, or with channels of bounded
//! capacity ([`spec::SearchBounds`]). The number of clicks is part of a state, and no permutation
//! of actors changes it: a state that is reached with fewer clicks is a different state, so nothing
//! that can follow it is missed. If a channel may be full, each arrival and each loss makes room
//! for another message. So all of them are transitions, even if they have no effect, a crash and a
//! restart are two, and no dead message is removed.
//!
//! An infinite state space is detected by finding a run that can be pumped ([`unbounded`]).
//!
//! # Why nothing is missed
//!
//! With `reduced`, some states are treated as equal. For each reduction, we show that every run of
//! the full system has a counterpart in the reduced search that ends in a state in which every
//! claim has the same value, takes no step that the full system lacks, and is no longer. So
//! verdicts, goals, outcomes and the length of shortest runs are the same.
//! `tests/checker/differential.rs` compares reduced searches of thousands of generated protocols
//! with an explorer that uses no reductions.
//!
//! **A lost message is one that never arrives.** There is no transition for a loss. Take a run with
//! losses, and leave each lost message in flight for ever: every transition of the run can still
//! happen, because no guard can ask what is in flight, no claim asks about this message, and no
//! message keeps another from arriving. (TLA+ specifications of Paxos never remove messages, for
//! the same reason: Lamport, "Paxos Made Simple" in TLA+, 2001.) Where channels keep order, a lost
//! message would block those behind it. There, it is lost when the next message arrives on its
//! channel that is not lost: that arrival removes the ones before it. Postponing each loss until
//! then changes only what is in flight, and no guard or claim asks about that. (So a message that
//! has no effect need not arrive at all: it may get lost.)
//!
//! **An isolated actor** is one whose messages get lost while it is isolated. Each of these losses
//! may also happen on its own, so where messages can get lost, every run with isolated actors is
//! already covered by a run with losses, and there is no transition for isolation. Conversely,
//! isolating the receiver of a message just before it arrives, and healing it right after, loses
//! that message and no other.
//!
//! **A crash and the restart after it are one transition**, unless a claim uses `alive(a)`. In
//! between, the actor does nothing, just like an actor that happens not to act and whose messages
//! do not arrive. So every run in which it is down for a while corresponds to one in which it
//! crashes and restarts just before its next step. Messages that reach it while it is down are
//! lost, and losses are covered above. Until it is back, its registers are judged as they were
//! before the crash, so the states in between are visited anyway. An actor that crashes and never
//! restarts is one that does not act any more. If a claim uses `alive(a)`, a crash and a restart
//! are two transitions, and an actor may stay down for any length of time. They are also two
//! transitions where channels keep order or lose nothing, and messages do not get lost otherwise,
//! because those that arrive while an actor is down are then the only ones that are lost; and where
//! others are notified of the crash (`on crash of p`), because they may act before it is back.
//!
//! **Interchangeable actors** ([`symmetry`]). Let a permutation rename the actors of some roles, in
//! registers, sets, lists, records, table entries, senders, receivers and the contents of
//! messages, and let it map the start onto itself. If no rule, initial value or claim depends
//! on names, a transition from one state to another exists if and only if it exists between the
//! renamed states, and every claim has the same value in both: the permutation is an automorphism
//! of the state graph. So one state of each orbit is enough (Ip and Dill, "Better verification
//! through symmetry", 1996, theorem 1; Clarke, Emerson, Jha and Sistla, "Symmetry reductions in
//! model checking", 1998).
//!
//! A rule or claim can depend on names only through `number(a)`, the number of an actor in its
//! role; `acceptor(2)`, the actor with a given number; a `for` over a set, which visits its members
//! in the order of their numbers; and `first(a in votes by …)`, where numbers decide between equal
//! members. Apart from that, the language only compares actors with `=` and counts sets and lists.
//! A message to a set is sent to all its members, and their order does not show in a state. (Nor
//! does it where channels keep order: each member has its own channel, and a permutation maps
//! channels onto channels, and each message onto one at the same position.) A claim about all or
//! some actors of a role has the same value whichever actor is evaluated first, even if it has no
//! value for one of them. A `for` has the same result in every order if no member reads or replaces
//! what another has changed and, where channels keep order, if messages go only to the member
//! itself ([`protocol::order`]). If a single `for` does not qualify, no actors are
//! interchangeable.
//!
//! A sentence changes nothing, so it may mention a number; but a sentence that calculates with a
//! number may cause a runtime error for one actor alone. So a role counts as interchangeable if
//! neither `number(a)` nor `acceptor(2)` is used for any of its actors. Where it is unclear whose
//! number is used (in a claim: that of an actor held by a register), no role does. Any state of an
//! orbit may represent it: if the search picks different ones, that costs memory, not soundness.
//! Runs are reported with the names that actors had at the start ([`counterexample`]).
//!
//! A step invariant is checked for each actor of a set, or for each combination of several. A
//! permutation maps these combinations onto one another, and the value for one in a state onto the
//! value for its image, so a step breaks the invariant if and only if the renamed step does. (It is
//! checked on the step as it leaves the state that represents its orbit, before any actor is
//! renamed.) An outcome that names actors counts for all actors that it could name: because the
//! permutation maps the start onto itself, the renamed run is a run too. (For verdicts and goals
//! any permutation would do, because claims do not see names.)
//!
//! **Dead messages** (`dead_messages`) are removed from a state. A message is dead if, at its
//! receiver, each rule for it can never run again or only says something. A rule can never run
//! again if it requires a carried number to be at least, more than, or equal to a register that is
//! larger and is declared never to decrease; or if it requires a register to be `none` that is not
//! `none` and is declared never to change. These declarations are step invariants of the same
//! search: they hold up to the first step that breaks one, so until then the message is indeed
//! dead, and that step is found and reported. The arrival of a dead message is not a transition in
//! any later state, so the two states, with it and without it, have the same transitions forever:
//! they are bisimilar, and no claim can tell them apart. The same is true of a message whose only
//! effect is replies to its sender, if each of them is dead on arrival. A message whose guards or
//! sentences may cause a runtime error is never dead, because that error has to be found. Where
//! channels keep order, no message is removed: it blocks others, and its arrival is a transition.
//!
//! We do not use partial-order reduction (Godefroid, "Partial-order methods for the verification of
//! concurrent systems", 1996). A delivery may be explored alone only if no other step, now or
//! later, depends on it. In these protocols any actor may send to any other at any time, any actor
//! may crash, and claims look at most registers, so hardly any delivery qualifies.

use crate::finding::Finding;
use crate::spec::{OnProgress, ResourceLimits, SearchMethod, SearchSpec};

pub mod breadth_first;
pub mod compiled;
pub mod counterexample;
mod dead_messages;
pub mod eventually;
pub mod finding;
pub mod growth;
mod hash;
pub mod interchangeable;
pub mod local_state;
mod model;
mod outcomes;
mod possible;
pub mod properties;
pub mod random_walk;
pub mod read_sets;
pub mod result;
mod row;
pub mod spec;
mod state_space;
mod step_invariants;
mod successor_batch;
pub mod symmetry;
pub mod threads;
pub mod timed;
pub mod transitions;
pub mod unbounded;
mod visited;

/// The seed of all random walks and timed runs. It is fixed so that results are reproducible.
const SEED: u32 = 1;

/// Runs a search with the given method.
pub fn search(
    spec: &SearchSpec<'_>,
    method: SearchMethod,
    limits: ResourceLimits,
    on_progress: &mut OnProgress<'_>,
) -> Finding {
    match method {
        SearchMethod::Exhaustive => breadth_first::search(spec, limits, on_progress),
        SearchMethod::Liveness { fair_losses } => {
            eventually::search(spec, fair_losses, limits, on_progress)
        }
        SearchMethod::RandomWalks(walks) => {
            random_walk::search(spec, SEED, walks, limits, on_progress)
        }
        SearchMethod::TimedRuns(runs) => timed::search(spec, SEED, runs, limits, on_progress),
    }
}
