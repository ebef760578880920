//! Finds the interchangeable actors of a cast: those whose names make no difference to any rule or
//! claim.
//!
//! The [crate documentation](crate) explains why it is sound to permute them.

use crate::hash::PortableHasher;
use crate::local_state::{InFlight, LocalState};
use protocol::ast::Quantifier;
use protocol::cluster::Cluster;
use protocol::evaluate::{Message, Registers};
use protocol::order;
use protocol::program::{
    Claim, Expr, Function, Instruction, Program, RegisterId, RoleId, Rule, Statement, TextPart,
};
use protocol::value::{ActorId, Value, actors_in_set};
use protocol::visit;
use simulation::world::{Envelope, World};
use std::hash::Hasher;

/// The maximum number of permutations of a cast: 6!. Classes that would exceed it are not permuted.
const PERMUTATIONS_MAX: usize = 720;
/// The maximum number of interchangeable actors in a role.
pub const CLASS_SIZE_MAX: usize = 6;

/// The classes of interchangeable actors in a cast.
#[derive(Clone, Debug)]
pub struct SymmetryClasses {
    /// Each class holds actors of one role, in ascending order.
    pub classes: Vec<Vec<usize>>,
    /// The class of each actor, if it has one.
    pub class_by_actor: Vec<Option<usize>>,
}

impl SymmetryClasses {
    /// Creates a value in which no actors are interchangeable.
    pub fn empty(cluster: &Cluster) -> SymmetryClasses {
        SymmetryClasses {
            classes: Vec::new(),
            class_by_actor: vec![None; usize::from(cluster.actor_count())],
        }
    }

    /// Groups the actors whose numbers no rule or claim uses, and which are alike in `start`.
    pub fn from_program(program: &Program, cluster: &Cluster, start: &World) -> SymmetryClasses {
        let mut result = SymmetryClasses::empty(cluster);
        let Some(numbered) = asymmetric_roles_mask(program) else {
            return result;
        };

        let mut permutations = 1;
        for role in (0..program.roles.len()).filter(|role| numbered >> role & 1 == 0) {
            // Comparing with one member of a group is enough: any other swap is a combination of
            // swaps with that one.
            let mut alike: Vec<Vec<usize>> = Vec::new();
            for actor in cluster.actors_of_role(RoleId(role as u8)) {
                let actor = usize::from(actor.0);
                let is_alike = |others: &&mut Vec<usize>| {
                    is_unchanged_by_actor_swap(start, program.has_fifo_channels(), others[0], actor)
                };

                match alike.iter_mut().find(is_alike) {
                    Some(others) => others.push(actor),
                    None => alike.push(vec![actor]),
                }
            }

            for actors in alike {
                if actors.len() < 2 || actors.len() > CLASS_SIZE_MAX {
                    continue;
                }

                // The factorials of the classes multiply, and `Symmetry` stores every permutation.
                // A class that is left out only means more states.
                let n_orders: usize = (1..=actors.len()).product();
                if permutations * n_orders > PERMUTATIONS_MAX {
                    continue;
                }

                permutations *= n_orders;
                for actor in &actors {
                    result.class_by_actor[*actor] = Some(result.classes.len());
                }
                result.classes.push(actors);
            }
        }
        result
    }

    /// Returns the class of an actor, if it is interchangeable with others.
    pub fn class_of(&self, actor: usize) -> Option<usize> {
        self.class_by_actor[actor]
    }

    /// Hashes a local state so that permuting actors does not change the hash.
    pub fn symmetric_local_hash(&self, local: &LocalState) -> u64 {
        let mut hasher = PortableHasher::default();
        for value in &local.registers {
            self.hash_value_symmetrically(value, &mut hasher);
        }

        hasher.write_u8(u8::from(local.alive));
        for (from, message) in &local.inbox {
            self.hash_value_symmetrically(&Value::Actor(*from), &mut hasher);
            self.hash_message_content(message, &mut hasher);
        }
        hasher.finish()
    }

    /// Hashes a message so that permuting actors does not change the hash.
    pub fn symmetric_message_hash(&self, message: &InFlight) -> u64 {
        let mut hasher = PortableHasher::default();
        self.hash_value_symmetrically(&Value::Actor(message.from), &mut hasher);
        self.hash_value_symmetrically(&Value::Actor(message.to), &mut hasher);
        hasher.write_u32(message.copy);
        self.hash_message_content(&message.message, &mut hasher);
        hasher.finish()
    }

    fn hash_message_content(&self, message: &Message, hasher: &mut PortableHasher) {
        hasher.write_u8(message.name.0);
        for value in &message.carries {
            self.hash_value_symmetrically(value, hasher);
        }
    }

    /// Hashes a value, with each interchangeable actor replaced by its class. The constants from 0
    /// to 10 are tags that tell the kinds of values apart.
    fn hash_value_symmetrically(&self, value: &Value, hasher: &mut PortableHasher) {
        let class = |actor: ActorId| self.class_by_actor[usize::from(actor.0)];
        match value {
            Value::None => hasher.write_u8(0),
            Value::Number(number) => {
                hasher.write_u8(1);
                hasher.write_i32(*number);
            }
            Value::Word(word) => hasher.write_u16(u16::from(*word) << 8 | 2),
            Value::Truth(truth) => hasher.write_u8(7 + u8::from(*truth)),

            Value::Actor(actor) => match class(*actor) {
                Some(class) => hasher.write_u64((class as u64) << 8 | 3),
                None => hasher.write_u64(u64::from(actor.0) << 8 | 4),
            },

            Value::Set(set) => {
                // Actors without a class count by identity; of the others, only how many each class
                // has.
                let fixed = actors_in_set(*set).filter(|member| class(*member).is_none());
                hasher.write_u64(fixed.fold(5, |bits, member| bits | 1 << member.0 << 1));
                for (index, _) in self.classes.iter().enumerate() {
                    let members = actors_in_set(*set);
                    let count = members.filter(|other| class(*other) == Some(index)).count();
                    hasher.write_u64(count as u64);
                }
            }

            Value::List(list) => {
                hasher.write_u64((list.len() as u64) << 8 | 6);
                for entry in list {
                    self.hash_value_symmetrically(entry, hasher);
                }
            }
            Value::Record(entries) => {
                hasher.write_u64((entries.len() as u64) << 8 | 9);
                for entry in entries {
                    self.hash_value_symmetrically(entry, hasher);
                }
            }

            // Adding up the hashes of the entries ignores which actor of a class has which entry.
            Value::Table(first, entries) => {
                let mut sum = 10u64;
                for (actor, entry) in (first.0..).map(ActorId).zip(entries) {
                    let mut hasher = PortableHasher::default();
                    self.hash_value_symmetrically(&Value::Actor(actor), &mut hasher);
                    self.hash_value_symmetrically(entry, &mut hasher);
                    sum = sum.wrapping_add(hasher.finish());
                }
                hasher.write_u64(sum);
            }
        }
    }
}

/// Applies a permutation of the actors to a value.
pub fn permute_value(value: &Value, permutation: &[u8]) -> Value {
    let image = |actor: ActorId| ActorId(permutation[usize::from(actor.0)]);
    match value {
        Value::Actor(actor) => Value::Actor(image(*actor)),
        Value::Set(set) => {
            Value::Set(actors_in_set(*set).fold(0, |set, member| set | 1 << image(member).0))
        }
        Value::List(list) => Value::List(
            list.iter()
                .map(|entry| permute_value(entry, permutation))
                .collect(),
        ),
        Value::Record(entries) => Value::Record(
            entries
                .iter()
                .map(|entry| permute_value(entry, permutation))
                .collect(),
        ),

        // Actors are swapped only with others of their role, which also have an entry in the table.
        Value::Table(first, entries) => {
            let mut moved = entries.clone();
            for (id, entry) in (first.0..).zip(entries) {
                let to = image(ActorId(id)).0 - first.0;
                moved[usize::from(to)] = permute_value(entry, permutation);
            }
            Value::Table(*first, moved)
        }
        other => other.clone(),
    }
}

/// Applies a permutation of the actors to a message.
pub fn permute_message(message: &Message, permutation: &[u8]) -> Message {
    let carries = message.carries.iter();
    Message {
        name: message.name,
        carries: carries
            .map(|value| permute_value(value, permutation))
            .collect(),
    }
}

/// Whether a world stays the same when two actors are swapped.
fn is_unchanged_by_actor_swap(
    world: &World,
    has_fifo_channels: bool,
    actor: usize,
    other_actor: usize,
) -> bool {
    let mut permutation: Vec<u8> = (0..).take(world.actors.len()).collect();
    let original = permute_actors_in_world(world, has_fifo_channels, &permutation);
    permutation.swap(actor, other_actor);
    permute_actors_in_world(world, has_fifo_channels, &permutation) == original
}

/// A world after a permutation of the actors, in a form that can be compared.
#[derive(PartialEq)]
struct PermutedWorld {
    /// Whether each actor is up, which initial values are still open, and its registers.
    actors: Vec<(bool, Vec<RegisterId>, Registers)>,
    messages: Vec<PermutedMessage>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct PermutedMessage {
    is_queued: bool,
    from: ActorId,
    to: ActorId,
    message: Message,
}

fn permute_actors_in_world(
    world: &World,
    has_fifo_channels: bool,
    permutation: &[u8],
) -> PermutedWorld {
    let mut actors = vec![(false, Vec::new(), Registers::new()); permutation.len()];
    for (actor, position) in world.actors.iter().zip(permutation) {
        let mut registers: Registers = actor
            .registers
            .iter()
            .map(|value| permute_value(value, permutation))
            .collect();
        // The search tries every initial value, so the current one does not matter.
        for open in &actor.open {
            registers[*open] = Value::None;
        }
        actors[usize::from(*position)] = (actor.alive, actor.open.clone(), registers);
    }

    let image = |actor: ActorId| ActorId(permutation[usize::from(actor.0)]);
    let sent = |is_queued: bool, item: &Envelope| PermutedMessage {
        is_queued,
        from: image(item.from),
        to: image(item.to),
        message: permute_message(&item.message, permutation),
    };

    // The order of queued messages always matters. That of messages in flight matters only if
    // channels keep order.
    let mut messages: Vec<PermutedMessage> =
        world.flying.iter().map(|item| sent(false, item)).collect();
    if has_fifo_channels {
        // The sort is stable, so each channel keeps its order.
        messages.sort_by_key(|item| (item.from, item.to));
    } else {
        messages.sort();
    }

    // Inboxes are appended by their actors' new positions, and stay unsorted.
    for position in 0..permutation.len() {
        let actor = permutation
            .iter()
            .position(|item| usize::from(*item) == position);
        let inbox = &world.actors[actor.unwrap_or(position)].inbox;
        messages.extend(inbox.iter().map(|item| sent(true, item)));
    }

    PermutedWorld { actors, messages }
}

/// Returns a bit mask of the roles whose actors' numbers matter. `None` if a number is used whose
/// role the source does not show, or a loop depends on the order of its members.
pub fn asymmetric_roles_mask(program: &Program) -> Option<u64> {
    let mut roles = 0;
    let mut are_roles_known = true;
    let mut is_ordered = false;
    for (role_index, role) in program.roles.iter().enumerate() {
        let mut inspect = |expr: &Expr| match expr {
            Expr::Function(_, inner) if expr.reads_actor_numbers() => {
                match **inner {
                    Expr::Me => roles |= 1 << role_index,
                    // A neighbour has the role of the inner actor, whose expression is visited too.
                    Expr::Function(Function::Next | Function::Previous, _) => {}
                    _ => are_roles_known = false,
                }
            }

            Expr::BinaryFunction(..) if expr.reads_actor_numbers() => are_roles_known = false,
            Expr::Actor(role, _) => roles |= 1 << role.0,
            Expr::Each(Quantifier::First | Quantifier::Last, _, _, operands, _) => {
                are_roles_known &= mark_domain_role_asymmetric(operands, &mut roles);
            }
            _ => {}
        };

        // Inspect every expression that an actor evaluates: initial values, parameters and guards
        // here, and the bodies of rules below.
        let initial_values = role.registers.iter().map(|register| &register.first);
        let guards = role
            .rules
            .iter()
            .flat_map(|rule| &rule.guards)
            .map(|guard| &guard.condition);
        let choices = role.rules.iter().filter_map(Rule::parameter_domain);
        for expr in initial_values.chain(choices).chain(guards) {
            visit::walk_expressions(expr, &mut inspect);
        }

        for rule in &role.rules {
            visit::walk_statements(&rule.body, &mut |statement| {
                let operands = visit::statement_operands(statement).into_iter();
                for expr in operands.chain(computed_exprs_in_say_statement(statement)) {
                    visit::walk_expressions(expr, &mut inspect);
                }
                is_ordered |= order::depends_on_loop_order(program, statement);
            });
        }
    }

    for condition in program
        .claims_evaluated_in_search()
        .flat_map(Claim::conditions)
    {
        are_roles_known &=
            mark_asymmetric_roles_in_claim(&condition.body, &mut Vec::new(), &mut roles);
    }
    (are_roles_known && !is_ordered).then_some(roles)
}

/// Marks the role of a set whose first or last member is taken, because numbers break ties. Returns
/// `false` if the source does not show the role.
fn mark_domain_role_asymmetric(domain: &Expr, roles_mask: &mut u64) -> bool {
    let role = domain.role_of_members();
    role.iter().for_each(|role| *roles_mask |= 1 << role.0);
    role.is_some() || domain.is_range()
}

/// Returns the expressions in a sentence that may calculate with the numbers of actors. Only
/// mentioning a number changes nothing, but a calculation may cause a runtime error for one actor
/// alone, such as a division by zero.
fn computed_exprs_in_say_statement(statement: &Statement) -> Vec<&Expr> {
    let Instruction::Say(parts) = &statement.does else {
        return Vec::new();
    };

    let values = parts.iter().filter_map(|part| match part {
        TextPart::Words(_) => None,
        TextPart::Value(value) => Some(value),
    });
    values
        .map(|value| match value {
            Expr::Function(Function::Number | Function::Next | Function::Previous, inner)
            | Expr::Actor(_, inner) => inner,
            value => value,
        })
        .collect()
}

/// Marks the roles whose numbers a claim uses; `locals` holds the roles of the quantified actors,
/// as far as the source shows them. Returns `false` if the claim uses the number of any other
/// actor, such as one that a register holds.
fn mark_asymmetric_roles_in_claim(
    expr: &Expr,
    locals: &mut Vec<Option<RoleId>>,
    roles: &mut u64,
) -> bool {
    match expr {
        Expr::Each(each, first, names, domain, body) => {
            let is_ordered = matches!(each, Quantifier::First | Quantifier::Last);
            if (is_ordered && !mark_domain_role_asymmetric(domain, roles))
                || !mark_asymmetric_roles_in_claim(domain, locals, roles)
            {
                return false;
            }

            let role = match **domain {
                Expr::Everyone(role) => Some(role),
                _ => None,
            };

            // The names that the domain itself quantifies over go out of scope after it.
            locals.truncate(usize::from(*first));
            locals.extend(std::iter::repeat_n(role, names.len()));
            return mark_asymmetric_roles_in_claim(body, locals, roles);
        }

        Expr::Function(_, inner) if expr.reads_actor_numbers() => match **inner {
            Expr::Local(local) => match locals.get(usize::from(local)).copied().flatten() {
                Some(role) => *roles |= 1 << role.0,
                None => return false,
            },
            Expr::Actor(..) | Expr::Function(Function::Next | Function::Previous, _) => {}
            _ => return false,
        },

        Expr::BinaryFunction(..) if expr.reads_actor_numbers() => return false,
        Expr::Actor(role, _) => *roles |= 1 << role.0,
        _ => {}
    }

    visit::child_expressions(expr)
        .into_iter()
        .all(|inner| mark_asymmetric_roles_in_claim(inner, locals, roles))
}
