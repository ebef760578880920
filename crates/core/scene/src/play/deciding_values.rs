//! Turns a claim and a world into the values that decide whether the claim holds there.
//!
//! The condition is walked as in short-circuit evaluation. If one operand of `and` or `or` settles
//! the result, or one member of `all` or `some` (a witness), only what that one reads is collected.
//! A count that exceeds its bound is decided by the members that it counts.

use protocol::ast::{Operator, Quantifier};
use protocol::eval_expr::{EvalContext, collection_members};
use protocol::program::{Claim, Expr, Function, RegisterId};
use protocol::value::{ActorId, Value};
use protocol::{format, visit};
use simulation::claims::Observation;
use simulation::world::{Rules, World};
use std::ops::Range;

/// Why a claim holds in a world, or does not.
pub(crate) struct ClaimExplanation {
    /// The claim's own sentence, with its values filled in. Empty if it has none.
    pub sentence: String,
    /// What has been read of each actor, in the order of reading.
    pub reads: Vec<(ActorId, Vec<StateRead>)>,
}

/// A part of an actor's state that a claim has read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StateRead {
    Register(RegisterId),
    /// Whether it is up.
    Alive,
}

/// Returns the sentence of a claim, and the values of each actor that decide it.
pub(crate) fn explain_claim(rules: Rules<'_>, claim: &Claim, world: &World) -> ClaimExplanation {
    let Rules { program, cluster } = rules;
    let seen = Observation::from_world(world, &claim.condition);
    let mut collector = WitnessCollector {
        context: seen.to_eval_context(rules),
        found: Vec::new(),
    };

    collector.collect_deciding_reads(&claim.condition.body);

    // The locals that were read last are still there: they are the witnesses that the sentence
    // names.
    let sentence = format::interpolate_lossy(program, cluster, &claim.say, &mut collector.context);
    ClaimExplanation {
        sentence,
        reads: collector.found,
    }
}

/// Collects the values that decide a claim, in the order in which they are read.
struct WitnessCollector<'a> {
    context: EvalContext<'a>,
    found: Vec<(ActorId, Vec<StateRead>)>,
}

impl WitnessCollector<'_> {
    fn record_read(&mut self, actor: ActorId, read: StateRead) {
        match self.found.iter_mut().find(|(known, _)| *known == actor) {
            Some((_, all)) if all.contains(&read) => {}
            Some((_, all)) => all.push(read),
            None => self.found.push((actor, vec![read])),
        }
    }

    fn collect_deciding_reads(&mut self, expr: &Expr) {
        match expr {
            Expr::RegisterOf(actor, _, register) => {
                self.collect_deciding_reads(actor);
                if let Ok(actor) = self.context.eval_actor(actor) {
                    self.record_read(actor, StateRead::Register(*register));
                }
            }
            Expr::Function(function, inner) => {
                self.collect_deciding_reads(inner);
                if let (Function::Alive, Ok(actor)) = (function, self.context.eval_actor(inner)) {
                    self.record_read(actor, StateRead::Alive);
                }
            }
            // If one operand decides the result, the other does not matter.
            Expr::Binary(operator @ (Operator::And | Operator::Or), a, b) => {
                let decided = Ok(*operator == Operator::Or);
                if self.context.eval_bool(a) == decided {
                    self.collect_deciding_reads(a);
                } else if self.context.eval_bool(b) == decided {
                    self.collect_deciding_reads(b);
                } else {
                    self.collect_deciding_reads(a);
                    self.collect_deciding_reads(b);
                }
            }
            Expr::Binary(Operator::Less | Operator::LessOrEqual, count, bound)
                if matches!(**count, Expr::Each(Quantifier::Count, ..))
                    && self.context.eval_bool(expr) == Ok(false) =>
            {
                self.collect_each(count, true);
                self.collect_deciding_reads(bound);
            }
            Expr::Conditional(condition, a, b) => {
                self.collect_deciding_reads(condition);
                let holds = self.context.eval_bool(condition) == Ok(true);
                self.collect_deciding_reads(if holds { a } else { b });
            }
            Expr::Each(..) => self.collect_each(expr, false),
            _ => {
                for inner in visit::child_expressions(expr) {
                    self.collect_deciding_reads(inner);
                }
            }
        }
    }

    /// Collects the reads of the first members that decide a quantifier, or of all members if no
    /// single choice does. With `only_counted`, those for which the body is false are left out.
    fn collect_each(&mut self, each: &Expr, only_counted: bool) {
        let &Expr::Each(quantifier, first, ref names, ref domain, ref body) = each else {
            return;
        };
        self.collect_deciding_reads(domain);
        let domain = self.context.eval(domain);
        let members = &domain
            .and_then(|all| collection_members(&all))
            .unwrap_or_default();
        let locals = usize::from(first)..usize::from(first) + names.len();

        // One member decides `some` by satisfying the body, and `all` by failing it.
        let decided = Ok(quantifier == Quantifier::Some);
        let takes_one = matches!(quantifier, Quantifier::All | Quantifier::Some);

        let is_read = takes_one
            && self.try_each_binding(locals.clone(), members, &mut |collector| {
                let decides = collector.context.eval_bool(body) == decided;
                if decides {
                    collector.collect_deciding_reads(body);
                }
                decides
            });

        if !is_read {
            self.try_each_binding(locals, members, &mut |collector| {
                if !only_counted || collector.context.eval_bool(body) == Ok(true) {
                    collector.collect_deciding_reads(body);
                }
                false
            });
        }
    }

    /// Binds the locals to each combination of `members` until `visit` returns `true`. Returns
    /// whether it did; then the locals stay bound.
    fn try_each_binding(
        &mut self,
        mut locals: Range<usize>,
        members: &[Value],
        visit: &mut dyn FnMut(&mut Self) -> bool,
    ) -> bool {
        let Some(local) = locals.next() else {
            return visit(self);
        };

        for member in members {
            self.context.bind_local(local, member.clone());
            if self.try_each_binding(locals.clone(), members, visit) {
                return true;
            }
        }

        self.context.truncate_locals(local);
        false
    }
}
