//! Turns the claims of a protocol into invariants, properties of steps, and goals.

use crate::names::{ClaimNames, ModuleNames, RoleNames};
use crate::term::{TermScope, Translator, join_with_commas};
use protocol::claim::{ClaimKind, Never};
use protocol::program::{Claim, ClaimId, Condition, Expr};

impl Translator<'_> {
    /// Renders all claims, sorted by kind.
    pub fn render_claims(&mut self) -> String {
        let mut sections = [
            ("\\* In every state.", Vec::new()),
            ("\\* On every step.", Vec::new()),
            ("\\* Sooner or later.", Vec::new()),
            (
                "\\* In some state. TLC reaches a goal by breaking the invariant of its negation.",
                Vec::new(),
            ),
        ];

        let mut possibles = Vec::new();
        for (id, claim) in self.program.claims_with_ids() {
            let (section, text) = match claim.kind {
                ClaimKind::Invariant => (0, self.render_state_claim(id, claim)),
                ClaimKind::Never(never) => (1, self.render_never_claim(id, claim, never)),
                ClaimKind::Eventually => (2, self.render_eventually_claim(id, claim)),

                ClaimKind::Goal => {
                    let goal = self.render_state_claim(id, claim);
                    let names = &self.names.claims[id.0];
                    (
                        3,
                        format!("{goal}{} == ~{}\n", names.auxiliary, names.claim),
                    )
                }

                ClaimKind::Possible => {
                    possibles.push(claim.name.as_str());
                    continue;
                }
                ClaimKind::Judge { .. } => continue,
            };

            sections[section].1.push(text);
        }

        let mut parts = Vec::new();
        for (title, claims) in sections {
            if !claims.is_empty() {
                parts.push(format!("{title}\n\n{}", claims.join("\n")));
            }
        }

        if !possibles.is_empty() {
            parts.push(format!(
                "\\* Not in this module is what must stay possible ({}): no formula of TLA+ is\n\
                 \\* about what else could happen.\n",
                join_with_commas(possibles)
            ));
        }
        parts.join("\n")
    }

    fn render_state_claim(&mut self, id: ClaimId, claim: &Claim) -> String {
        let mut scope = TermScope {
            kinds: self.kinds.scope_for_claim(),
            ..TermScope::default()
        };
        let body = self.translate_with_line_wrapping(&claim.condition.body, 4, &mut scope);
        format!("{} ==\n    {body}\n", self.names.claims[id.0].claim)
    }

    fn render_never_claim(&mut self, id: ClaimId, claim: &Claim, never: Never) -> String {
        let Some((role, register)) = claim.register else {
            return self.render_never_claim_on_expression(id, never, &claim.condition);
        };

        let RoleNames {
            variable,
            actor_set: all,
            ..
        } = self.names.role(role);
        let register = &self.program.roles[role].registers[register].name;
        let before = format!("{variable}[a].{register}");
        let after = format!("{variable}'[a].{register}");
        let condition = match never {
            Never::Decreases => format!("{after} >= {before}"),
            _ => format!("{before} = {} \\/ {after} = {before}", self.names.none),
        };

        let name = &self.names.claims[id.0].claim;
        let vars = &self.names.vars;
        let is_long = all.len() + condition.len() > 60;
        let break_ = if is_long { "\n           " } else { " " };
        format!("{name} ==\n    [][\\A a \\in {all} :{break_}{condition}]_{vars}\n")
    }

    /// Renders an `eventually` claim.
    fn render_eventually_claim(&mut self, id: ClaimId, claim: &Claim) -> String {
        let ForClause {
            mut scope,
            quantifiers,
            ..
        } = self.translate_for_clause(&claim.condition);
        let goal = self
            .translate_expr(strip_for_clause(&claim.condition), &mut scope)
            .text;
        let always = if claim.lasts { "[]" } else { "" };

        let happens = match &claim.when {
            Some(when) => {
                let when = self.translate_expr(strip_for_clause(when), &mut scope).text;
                format!("({when}) ~> {always}({goal})")
            }
            None => format!("<>{always}({goal})"),
        };

        let name = &self.names.claims[id.0].claim;
        if quantifiers.is_empty() {
            return format!("{name} ==\n    {happens}\n");
        }
        format!(
            "{name} ==\n    {}\n        {happens}\n",
            quantifiers.trim_end()
        )
    }

    /// Translates the `for` clause of a claim to universal quantifiers.
    fn translate_for_clause(&mut self, condition: &Condition) -> ForClause {
        let mut clause = ForClause {
            scope: TermScope {
                kinds: self.kinds.scope_for_claim(),
                ..TermScope::default()
            },
            quantifiers: String::new(),
            names: Vec::new(),
        };

        let mut body = &condition.body;
        for _ in 0..condition.depth {
            let Expr::Each(_, _, names, domain, inner) = body else {
                break;
            };

            let (bound, domain) = self.enter_quantifier(names, domain, &mut clause.scope);
            let quantifier = format!("\\A {} \\in {domain} : ", join_with_commas(&bound));
            clause.quantifiers.push_str(&quantifier);
            clause.names.extend(bound);
            body = inner;
        }
        clause
    }

    /// Renders a `never` claim about a computed value: an operator for the value, and the property.
    fn render_never_claim_on_expression(
        &mut self,
        id: ClaimId,
        never: Never,
        value: &Condition,
    ) -> String {
        let ForClause {
            mut scope,
            quantifiers: all,
            names: parameters,
        } = self.translate_for_clause(value);
        let formula = self.translate_with_line_wrapping(strip_for_clause(value), 4, &mut scope);

        let ModuleNames { none, vars, .. } = &self.names;
        let ClaimNames {
            claim: name,
            auxiliary: watched,
        } = &self.names.claims[id.0];

        let current = if parameters.is_empty() {
            watched.clone()
        } else {
            format!("{watched}({})", join_with_commas(parameters))
        };

        let condition = match never {
            Never::Ends => format!("{current} => {current}'"),
            Never::Changes => format!("{current} = {none} \\/ {current}' = {current}"),
            Never::Decreases => {
                format!("{current} = {none} \\/ ({current}' # {none} /\\ {current}' >= {current})")
            }
        };

        format!(
            "{current} ==\n    {formula}\n\n{name} ==\n    [][{all}\n        {condition}]_{vars}\n"
        )
    }
}

/// The translated `for` clause of a claim.
struct ForClause {
    /// The scope inside the quantifiers.
    scope: TermScope,
    /// `\A a, b \in servers : `.
    quantifiers: String,
    names: Vec<String>,
}

/// Returns a condition or a value without the loops of its `for` clause.
fn strip_for_clause(condition: &Condition) -> &Expr {
    let mut body = &condition.body;
    for _ in 0..condition.depth {
        if let Expr::Each(.., inner) = body {
            body = inner;
        }
    }
    body
}
