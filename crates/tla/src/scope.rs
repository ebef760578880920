//! Binds TLA+ names to the locals of a program, which are indices, and to long terms.

use crate::kinds::ValueKind;
use crate::term::{Binds, LocalTerm, Term, TermScope, Terms, commas, mentions};
use protocol::program::{BinaryFunction, Expr};

impl Terms<'_> {
    /// Defines a term with `LET` and returns its name, unless it is short enough to repeat.
    pub fn named(&self, preferred_name: &str, term: &Term, scope: &mut TermScope) -> Term {
        let is_name = scope.lets.iter().any(|(name, _)| *name == term.text);
        if term.is_short() || is_name {
            return term.clone();
        }

        let known = scope.lets.iter().find(|(_, text)| *text == term.text);
        if let Some((name, _)) = known {
            return Term::whole(name.clone());
        }

        // `LET` stands before all quantifiers, so the names that they bind become parameters.
        let outside = scope.bound.len() - scope.depth;
        let bound = scope.bound[outside..].iter();
        let parameters = commas(bound.filter(|name| mentions(&term.text, name)));

        let mut name = self.names.bound(preferred_name, &scope.taken());
        if !parameters.is_empty() {
            name = format!("{name}({parameters})");
        }

        scope.lets.push((name.clone(), term.text.clone()));
        Term::whole(name)
    }

    /// Adds the variables of a quantifier to the scope. Returns their TLA+ names and their set, as
    /// in `a, b \in Servers`.
    pub fn quantify(
        &mut self,
        preferred: &[String],
        domain: &Expr,
        scope: &mut TermScope,
    ) -> (Vec<String>, String) {
        let is_list = self.is_list(domain, scope);
        let set = match domain {
            Expr::BinaryFunction(BinaryFunction::Range, low, high) => {
                let low = self.term(low, scope).within(Binds::Add);
                let high = self.term(high, scope).within(Binds::Add);
                format!("{low} .. {high}")
            }

            Expr::UnderWay(_) => format!("BagToSet({})", self.term(domain, scope).text),
            _ if is_list => self.term(domain, scope).within(Binds::Whole),
            _ => self.term(domain, scope).within(Binds::Except),
        };

        scope.depth += preferred.len();
        let is_indexed = is_list && !domain.is_range();
        let is_message = matches!(domain, Expr::UnderWay(_));
        let mut names = Vec::new();
        for preferred in preferred {
            // A message under way has no name.
            let preferred = if is_message { "m" } else { preferred };
            let name = self.names.bound(preferred, &scope.taken());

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
            scope.used.push(name.clone());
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
    pub fn forget(&self, variable_count: usize, scope: &mut TermScope) {
        let rest = scope.locals.len() - variable_count;
        scope.bound.truncate(scope.bound.len() - variable_count);
        scope.depth -= variable_count;
        scope.locals.truncate(rest);
        scope.kinds.locals.truncate(rest);
    }
}
