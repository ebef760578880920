//! Turns a protocol into the pairs of actors between which its messages travel.
//!
//! If a role sends to a whole set of another role, every actor of the first is connected to every
//! actor of the second. If its actors send to their neighbours, they form a ring. If it sends only
//! to other single actors, such as a chosen client, two actors are connected if a message between
//! them was seen in runs.

use crate::cast::{Actor, Cast};
use protocol::ast::Quantifier;
use protocol::program::{
    BinaryFunction, Expr, Function, Instruction, Program, RegisterId, RoleId, Rule, Trigger,
};
use protocol::visit;
use std::collections::BTreeSet;

/// The pairs of roles between which messages travel, sender first.
#[derive(Debug, Default)]
pub(crate) struct Channels {
    /// The pairs in which the sender sends to a set of actors.
    pub to_all: BTreeSet<(RoleId, RoleId)>,
    /// The roles whose actors send to their neighbours.
    pub rings: BTreeSet<RoleId>,
    /// The pairs in which the sender sends anything at all.
    pub any: BTreeSet<(RoleId, RoleId)>,
}

/// Finds the channels of a protocol by inspecting its `send` statements.
pub(crate) fn infer_channels_from_sends(program: &Program) -> Channels {
    let mut channels = Channels::default();
    for from in program.role_ids() {
        for rule in &program.roles[from].rules {
            visit::walk_sends(&rule.body, &mut |_, _, to| match to {
                // The sender of the message that is being answered, or the parameter of an action.
                Expr::Local(_) => {
                    let receivers = roles_of_sender_or_parameter(program, rule).into_iter();
                    channels.any.extend(receivers.map(|to| (from, to)));
                }
                _ => channels.add_receivers(from, to),
            });
        }
    }

    channels.any.extend(&channels.to_all);
    let neighbours = channels.rings.iter().map(|role| (*role, *role));
    channels.any.extend(neighbours);
    channels
}

impl Channels {
    /// Adds the receivers of a `send` in the role `from`, as far as the expression reveals them
    /// without a run.
    fn add_receivers(&mut self, from: RoleId, to: &Expr) {
        use BinaryFunction::{Except, Minus, Union, With};

        match to {
            Expr::Everyone(to) => {
                self.to_all.insert((from, *to));
            }
            Expr::Actor(to, _) => {
                self.any.insert((from, *to));
            }
            Expr::Function(Function::Next | Function::Previous, of) if **of == Expr::Me => {
                self.rings.insert(from);
            }
            // A subset may contain any actor of its set, so it counts as the whole set.
            Expr::BinaryFunction(Except | Minus, set, _)
            | Expr::Each(Quantifier::Filter, _, _, set, _) => self.add_receivers(from, set),
            // These pick a single actor, so only runs can tell which connections are used.
            Expr::Each(Quantifier::First | Quantifier::Last, _, _, set, _) => {
                let role = set.role_of_members();
                self.any.extend(role.map(|to| (from, to)));
            }
            Expr::BinaryFunction(With | Union, a, b) | Expr::Conditional(_, a, b) => {
                self.add_receivers(from, a);
                self.add_receivers(from, b);
            }
            _ => {}
        }
    }
}

/// Returns the connections between neighbours in a ring, each with the lower actor first.
pub(crate) fn ring_connections(ring: &[Actor]) -> impl Iterator<Item = (Actor, Actor)> + '_ {
    let next = ring.iter().cycle().skip(1);
    // In a ring of one, the actor is its own neighbour, which needs no line.
    let pairs = ring.iter().zip(next).filter(|(one, other)| one != other);
    pairs.map(|(one, other)| (*one.min(other), *one.max(other)))
}

/// Returns the connections within each role whose actors form a chain: there are at least three,
/// and each is connected to its neighbours and to no other peer.
pub(crate) fn chain_connections(
    cast: &Cast,
    all: &BTreeSet<(Actor, Actor)>,
) -> Vec<(Actor, Actor)> {
    let mut chains = Vec::new();
    for role in cast.roles().filter(|role| cast.role_size(*role) > 2) {
        let actors = || cast.actors_of_role(role);
        let chain = || actors().zip(actors().skip(1));
        let peers = all.iter().filter(|(a, b)| a.role == role && b.role == role);
        if peers.copied().eq(chain()) {
            chains.extend(chain());
        }
    }
    chains
}

/// Returns every connection between two groups of actors, each with the lower actor first.
pub(crate) fn connections_between<'a>(
    senders: &'a [Actor],
    receivers: &'a [Actor],
) -> impl Iterator<Item = (Actor, Actor)> + 'a {
    let pairs = senders
        .iter()
        .flat_map(move |one| receivers.iter().map(move |other| (*one, *other)));
    let others = pairs.filter(|(one, other)| one != other);
    others.map(|(one, other)| (one.min(other), one.max(other)))
}

/// Infers the role of the actors in a register that holds a set. Returns `None` unless the protocol
/// puts actors of exactly one role into it.
pub(crate) fn infer_role_of_set_members(
    program: &Program,
    role: RoleId,
    register: RegisterId,
) -> Option<RoleId> {
    let mut roles = BTreeSet::new();
    for rule in &program.roles[role].rules {
        // The index of the local in which the rule binds an actor. The sender of a message comes
        // after the values that it carries; a crashed actor and the parameter of an action come
        // first.
        let sender = match rule.trigger {
            Trigger::Message { message, .. } if program.crash == Some(message) => Some(0),
            Trigger::Message { carries, .. } => Some(carries),
            _ => rule.parameter_domain().map(|_| 0),
        };

        visit::walk_statements(&rule.body, &mut |statement| {
            let Instruction::Set(to, value) = &statement.does else {
                return;
            };
            if *to != register {
                return;
            }

            visit::walk_expressions(value, &mut |part| match part {
                Expr::Everyone(of) | Expr::Actor(of, _) => {
                    roles.insert(*of);
                }
                Expr::Me => {
                    roles.insert(role);
                }
                Expr::Local(local) if Some(*local) == sender => {
                    roles.extend(roles_of_sender_or_parameter(program, rule));
                }
                _ => {}
            });
        });
    }

    if roles.len() == 1 {
        roles.pop_first()
    } else {
        None
    }
}

/// Returns the possible roles of the actor that a rule binds: the sender of its message, the actor
/// that has crashed or, for an action, its parameter.
fn roles_of_sender_or_parameter(program: &Program, rule: &Rule) -> Vec<RoleId> {
    let mut roles = Vec::new();

    let Trigger::Message {
        message: wanted, ..
    } = rule.trigger
    else {
        if let Some(choices) = rule.parameter_domain() {
            visit::walk_expressions(choices, &mut |part| {
                if let Expr::Everyone(role) = part {
                    roles.push(*role);
                }
            });
        }
        return roles;
    };

    // Only actors of the service crash.
    if program.crash == Some(wanted) {
        return program
            .role_ids()
            .filter(|role| !program.roles[*role].outside)
            .collect();
    }

    for role in program.role_ids() {
        let mut sends = false;
        for rule in &program.roles[role].rules {
            visit::walk_sends(&rule.body, &mut |message, _, _| sends |= message == wanted);
        }
        if sends {
            roles.push(role);
        }
    }

    roles
}
