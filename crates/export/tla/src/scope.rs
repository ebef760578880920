//! Binds TLA+ names to the locals of a program, which are indices, and to long terms.

use crate::kinds::ValueKind;
use crate::term::{
    LocalTerm, Precedence, Term, TermScope, Translator, contains_identifier, join_with_commas,
};
use protocol::program::{BinaryFunction, Expr};

impl Translator<'_> {
    /// Defines a term with `LET` and returns its name, unless it is short enough to repeat.
    pub fn bind_with_let(&self, preferred_name: &str, term: &Term, scope: &mut TermScope) -> Term {
        let is_name = scope.lets.iter().any(|(name, _)| *name == term.text);
        if term.is_cheap_to_repeat() || is_name {
            return term.clone();
        }

        let known = scope.lets.iter().find(|(_, text)| *text == term.text);
        if let Some((name, _)) = known {
            return Term::atom(name.clone());
        }

        // `LET` stands before all quantifiers, so the names that they bind become parameters.
        let outside = scope.bound.len() - scope.depth;
        let bound = scope.bound[outside..].iter();
        let parameters =
            join_with_commas(bound.filter(|name| contains_identifier(&term.text, name)));

        let mut name = self
            .names
            .fresh_variable(preferred_name, &scope.names_in_use());
        if !parameters.is_empty() {
            name = format!("{name}({parameters})");
        }

        scope.lets.push((name.clone(), term.text.clone()));
        Term::atom(name)
    }

    /// Adds the variables of a quantifier to the scope. Returns their TLA+ names and their set, as
    /// in `a, b \in Servers`.
    pub fn enter_quantifier(
        &mut self,
        preferred: &[String],
        domain: &Expr,
        scope: &mut TermScope,
    ) -> (Vec<String>, String) {
        let is_list = self.is_list(domain, scope);
        let set = match domain {
            Expr::BinaryFunction(BinaryFunction::Range, low, high) => {
                let low = self
                    .translate_expr(low, scope)
                    .parenthesize_for(Precedence::Add);
                let high = self
                    .translate_expr(high, scope)
                    .parenthesize_for(Precedence::Add);
                format!("{low} .. {high}")
            }

            Expr::UnderWay(_) => format!("BagToSet({})", self.translate_expr(domain, scope).text),
            _ if is_list => self
                .translate_expr(domain, scope)
                .parenthesize_for(Precedence::Atom),
            _ => self
                .translate_expr(domain, scope)
                .parenthesize_for(Precedence::SetMinus),
        };

        scope.depth += preferred.len();
        let is_indexed = is_list && !domain.is_range();
        let is_message = matches!(domain, Expr::UnderWay(_));
        let mut names = Vec::new();
        for preferred in preferred {
            // A message under way has no name.
            let preferred = if is_message { "m" } else { preferred };
            let name = self.names.fresh_variable(preferred, &scope.names_in_use());

            // A list is visited by its positions, because it may contain a value twice.
            let text = if is_indexed {
                format!("{set}[{name}]")
            } else {
                name.clone()
            };

            scope.locals.push(LocalTerm {
                text,
                is_actor: !is_list,
            });

            scope.kinds.locals.push(ValueKind::Single);
            scope.bound.push(name.clone());
            scope.ever_bound.push(name.clone());
            names.push(name);
        }

        let set = if is_indexed {
            format!("DOMAIN {set}")
        } else {
            set
        };
        (names, set)
    }

    /// Removes the locals that [`Translator::enter_quantifier`] has added.
    pub fn leave_quantifier(&self, variable_count: usize, scope: &mut TermScope) {
        let rest = scope.locals.len() - variable_count;
        scope.bound.truncate(scope.bound.len() - variable_count);
        scope.depth -= variable_count;
        scope.locals.truncate(rest);
        scope.kinds.locals.truncate(rest);
    }
}
