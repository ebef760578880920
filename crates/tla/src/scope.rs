//! Binds TLA+ names to the locals of a program, which are indices, and to long terms.

use crate::kinds::ValueKind;
use crate::term::{Binds, LocalTerm, Term, TermScope, Terms, commas, mentions};
use protocol::program::{BinaryFunction, Expr};

impl Terms<'_> {
    /// Defines a term with `LET` and returns its name, unless it is short enough to repeat.
    pub fn named(&self, wanted: &str, term: &Term, scope: &mut TermScope) -> Term {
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

        let mut name = self.names.bound(wanted, &scope.taken());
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
        wanted: &[String],
        domain: &Expr,
        scope: &mut TermScope,
    ) -> (Vec<String>, String) {
        let is_list = self.is_list(domain, scope);
        let all = match domain {
            Expr::BinaryFunction(BinaryFunction::Range, least, most) => {
                let least = self.term(least, scope).within(Binds::Add);
                let most = self.term(most, scope).within(Binds::Add);
                format!("{least} .. {most}")
            }

            Expr::UnderWay(_) => format!("BagToSet({})", self.term(domain, scope).text),
            _ if is_list => self.term(domain, scope).within(Binds::Whole),
            _ => self.term(domain, scope).within(Binds::Except),
        };

        scope.depth += wanted.len();
        let is_indexed = is_list && !domain.is_range();
        let is_message = matches!(domain, Expr::UnderWay(_));
        let mut names = Vec::new();
        for wanted in wanted {
            // A message under way has no name.
            let wanted = if is_message { "m" } else { wanted };
            let name = self.names.bound(wanted, &scope.taken());

            // A list is visited by its positions, because it may contain a value twice.
            let text = if is_indexed {
                format!("{all}[{name}]")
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

        let all = if is_indexed {
            format!("DOMAIN {all}")
        } else {
            all
        };
        (names, all)
    }

    /// Removes the locals that [`Translator::enter_quantifier`] has added.
    pub fn forget(&self, count: usize, scope: &mut TermScope) {
        let rest = scope.locals.len() - count;
        scope.bound.truncate(scope.bound.len() - count);
        scope.depth -= count;
        scope.locals.truncate(rest);
        scope.kinds.locals.truncate(rest);
    }
}
