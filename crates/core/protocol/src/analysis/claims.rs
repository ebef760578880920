//! Checks and lowers claims, outcomes and searches.

use crate::analysis::expressions::Scope;
use crate::analysis::names::{Analyzer, index_to_u8};
use crate::analysis::types::Type;
use crate::ast::{
    self, Ast, ClaimNode, ExprKind, ExprNode, Ident, Label, Operator, Quantifier, Runs, Text,
    TextPartNode,
};
use crate::claim::{ClaimKind, ClaimScope, Never};
use crate::program::{Claim, Condition, Expr, RegisterId, RoleId, Search, TextPart};
use crate::value::ACTORS_MAX;
use crate::visit;
use diagnostic::{Span, suggest};

/// The name of the limit on the number of states in a search.
const STATE_LIMIT_NAME: &str = "states";
/// The name of the maximum number of actions by hand.
const CLICK_LIMIT_NAME: &str = "clicks";
/// The largest number of clicks, and of messages on a channel, that a search can be given.
const BOUND_MAX: u16 = 1_000;
/// The maximum number of random orders or timed runs in one search.
const RUNS_MAX: i32 = 100_000_000;
/// The maximum number of actors of a role in a search.
const CAST_MAX: i32 = 9;

/// A loop of a claim: the index of its first local, the names of its variables, and its set or
/// list.
type ClaimLoop = (u8, Vec<String>, Expr);

impl Analyzer {
    /// Checks all claims, and returns the valid ones.
    pub fn check_claims(&mut self, tree: &Ast) -> Vec<Claim> {
        tree.claims
            .iter()
            .filter_map(|claim| self.check_claim(claim))
            .collect()
    }

    fn check_claim(&mut self, node: &ClaimNode) -> Option<Claim> {
        let Some(name) = &node.name else {
            return self.check_register_claim(node);
        };
        let when = node
            .when
            .as_ref()
            .map(|when| self.check_claim_condition(node, name, when));
        let condition = self.check_claim_condition(node, name, &node.condition);
        // Check both before returning early, so that errors in both are reported.
        let (when, condition) = (when.map_or(Some(None), |it| it.map(Some))?, condition?);
        let say = node.say.as_ref().and_then(|text| match node.kind {
            ClaimKind::Never(_) => self.check_never_sentence(text),
            _ => self.check_claim_sentence(&condition, node, text),
        });
        Some(Claim {
            kind: node.kind.clone(),
            name: name.text.clone(),
            lasts: node.lasts,
            when,
            condition,
            register: None,
            say: say.unwrap_or_default(),
            span: self.span(&name.range),
        })
    }

    /// Checks a condition or value of a claim, and wraps it in the loops of the claim's `for`
    /// clause.
    fn check_claim_condition(
        &mut self,
        node: &ClaimNode,
        name: &Ident,
        body: &ExprNode,
    ) -> Option<Condition> {
        let mut scope = Scope {
            is_claim: true,
            ..Scope::default()
        };

        let domains = self.check_for_clause(&node.bindings, &mut scope)?;

        let body = match node.kind {
            ClaimKind::Never(Never::Decreases) => {
                self.check_expr_has_type(Type::Number, body, &mut scope)?
            }
            ClaimKind::Never(Never::Changes) => {
                let any = self.types.fresh_variable();
                self.check_storable_value(any, body, &mut scope)?
            }
            _ => self.check_expr_has_type(Type::Truth, body, &mut scope)?,
        };

        if matches!(node.kind, ClaimKind::Never(_))
            && visit::queried_in_flight_message_mask(&body) != 0
        {
            let message = "a `never` claim cannot refer to messages in flight";
            let help = "use an `invariant` instead, or track the information in a register";
            self.report_error(self.span(&name.range), message, help);
        }

        let depth = domains.len();
        let body = domains
            .into_iter()
            .rev()
            .fold(body, |body, (first, names, domain)| {
                Expr::Each(
                    Quantifier::All,
                    first,
                    names,
                    Box::new(domain),
                    Box::new(body),
                )
            });

        Some(Condition {
            body,
            depth,
            range: name.range.clone(),
        })
    }

    /// Checks `never decreases acceptor.highest`, a claim about this register of each acceptor.
    fn check_register_claim(&mut self, node: &ClaimNode) -> Option<Claim> {
        let ExprKind::Field(owner, name) = &node.condition.kind else {
            return None;
        };
        let ExprKind::Name(text) = &owner.kind else {
            return None;
        };

        let owner = Ident {
            text: text.clone(),
            range: owner.range.clone(),
        };
        let (role, register) = self.resolve_qualified_register(&owner, name)?;
        let span = self.span(&name.range);

        match node.kind {
            ClaimKind::Never(Never::Decreases) => {
                self.types
                    .expect_type(Type::Number, self.register_type(role, register), &span);
            }
            ClaimKind::Never(Never::Ends) => {
                let help = "write `never ends NAME`, with the condition on the line below";
                let message = "`never ends` needs a condition, not a register";
                self.report_error(span.clone(), message, help);
            }
            _ => {}
        }

        let say = node
            .say
            .as_ref()
            .and_then(|text| self.check_never_sentence(text));
        let value = Expr::RegisterOf(Box::new(Expr::Local(0)), role, register);
        let (names, actors) = (vec!["a".to_string()], Expr::Everyone(role));

        Some(Claim {
            kind: node.kind.clone(),
            name: format!("{}.{}", owner.text, name.text),
            lasts: false,
            when: None,
            condition: Condition {
                body: Expr::Each(Quantifier::All, 0, names, Box::new(actors), Box::new(value)),
                depth: 1,
                range: name.range.clone(),
            },
            register: Some((role, register)),
            say: say.unwrap_or_default(),
            span,
        })
    }

    /// Checks the sentence of a `never` claim. It has no values: the page adds which one has
    /// changed, and how.
    fn check_never_sentence(&mut self, text: &Text) -> Option<Vec<TextPart>> {
        if text
            .parts
            .iter()
            .any(|part| matches!(part, TextPartNode::Value(_)))
        {
            let message = "the sentence of a `never` claim cannot contain values";
            let help =
                "remove the part in braces; the page adds the actor and how the value changed";
            return self
                .report_error(self.span(&text.range), message, help)
                .into_none();
        }
        self.check_interpolated_text(text, &mut Scope::default())
    }

    /// Checks the sentence of a claim, which can name the actors that decide it.
    ///
    /// When an invariant breaks, there are actors for which each `all` at its beginning fails. If
    /// its body is `a or b`, both sides fail, so the same is true of an `all` at the beginning of
    /// `b`. A goal that is reached has such witnesses for `some` and `and`. If something does not
    /// happen, there are members for which it does not: `for a in acceptors`. Any other name in a
    /// claim may not refer to an actor.
    fn check_claim_sentence(
        &mut self,
        checked: &Condition,
        claim: &ClaimNode,
        text: &Text,
    ) -> Option<Vec<TextPart>> {
        if self.has_errors() {
            // The loops are checked again below, which would report their errors twice.
            return None;
        }

        let (each, operator) = match claim.kind {
            ClaimKind::Goal | ClaimKind::Judge { .. } => (Quantifier::Some, Operator::And),
            _ => (Quantifier::All, Operator::Or),
        };

        let mut scope = Scope {
            is_claim: true,
            ..Scope::default()
        };
        for (names, domain) in &claim.bindings {
            self.bind_loop_variables(names, domain, &mut scope)?;
        }

        let is_about_states = matches!(
            claim.kind.evaluation_scope(),
            ClaimScope::States | ClaimScope::Nothing
        );
        let mut body = &claim.condition;
        loop {
            body = match &body.kind {
                ExprKind::Each(found, bindings, inner) if *found == each && is_about_states => {
                    for (names, domain) in bindings {
                        self.bind_loop_variables(names, domain, &mut scope)?;
                    }
                    inner
                }
                ExprKind::Binary(found, _, last) if *found == operator && is_about_states => last,
                _ => break,
            };
        }

        // Any other loop variable gets a better error than "unknown name".
        visit::walk_expressions(&checked.body, &mut |expr| {
            if let Expr::Each(_, _, names, ..) = expr {
                scope.unwitnessed_names.extend(names.iter().cloned());
            }
        });

        self.check_interpolated_text(text, &mut scope)
    }

    /// Checks the `for` clause of a claim, and adds its variables to the scope.
    fn check_for_clause(
        &mut self,
        bindings: &ast::Bindings,
        scope: &mut Scope,
    ) -> Option<Vec<ClaimLoop>> {
        let mut domains = Vec::new();
        for (names, domain) in bindings {
            let first_local = index_to_u8(scope.locals.len())?;
            let checked = self.bind_loop_variables(names, domain, scope)?;
            let mut depends_on_state = false;
            visit::walk_expressions(&checked, &mut |expr| {
                let changes = matches!(expr, Expr::RegisterOf(..) | Expr::UnderWay(_));
                depends_on_state |= changes || expr.queries_alive_status();
            });
            if depends_on_state {
                let message = "the values that this loops over can change during a run";
                let help = "loop over all actors of a role, or over a range like `1 to 3`, and \
                            filter in the condition";
                self.report_error(self.span(&domain.range), message, help);
            }
            let names = names.iter().map(|name| name.text.clone()).collect();
            domains.push((first_local, names, checked));
        }
        Some(domains)
    }

    /// Resolves `role.register`.
    pub fn resolve_qualified_register(
        &self,
        role: &Ident,
        register: &Ident,
    ) -> Option<(RoleId, RegisterId)> {
        let role = self.resolve_role(role)?;
        Some((role, self.resolve_register(role, register)?))
    }

    /// Checks all searches, and returns the valid ones.
    pub fn check_searches(&self, tree: &Ast) -> Vec<Search> {
        tree.searches
            .iter()
            .filter_map(|search| self.check_search(search, tree))
            .collect()
    }

    fn check_search(&self, search: &ast::SearchNode, tree: &Ast) -> Option<Search> {
        let span = self.span(&search.range);
        let cast = self.check_search_cast(search)?;
        let (limits, states, clicks) = self.check_search_limits(search, tree);
        let per_channel = search
            .per_channel
            .and_then(|most| self.check_search_bound(most, &span));
        let runs = match search.runs {
            Runs::Every => Runs::Every,
            Runs::Orders(count) => Runs::Orders(self.check_run_count(count, &span)),
            Runs::Timed(count) => Runs::Timed(self.check_run_count(count, &span)),
        };

        let ast::SearchNode {
            crashes,
            duplicates,
            losses,
            fair_losses,
            partitions,
            ..
        } = *search;

        self.check_search_options(search, tree, states);
        if (clicks.is_some() || per_channel.is_some()) && matches!(runs, Runs::Timed(_)) {
            let message = "a search of timed runs cannot have bounds";
            let help = "remove `clicks` and `per channel`; timed runs end on their own";
            self.report_error(span.clone(), message, help);
        }

        let search = Search {
            runs,
            cast,
            limits,
            crashes,
            duplicates,
            losses,
            fair_losses,
            partitions,
            states,
            clicks,
            per_channel,
            span,
        };
        Some(search)
    }

    /// Checks the cast of a search, and returns the number of actors of each role.
    fn check_search_cast(&self, search: &ast::SearchNode) -> Option<Vec<u8>> {
        let span = self.span(&search.range);
        let mut cast = vec![0u8; self.roles.len()];

        for (count, name) in &search.cast {
            let role = match self.find_role_by_plural(name) {
                Some(role) => role,
                None => self.resolve_role(name)?,
            };

            if !(1..=CAST_MAX).contains(count) {
                let message = format!("a search needs 1 to {CAST_MAX} actors per role");
                let help = match *count {
                    ..=0 => "use at least 1: every role takes part in a search",
                    _ => "use fewer actors",
                };
                return self
                    .report_error(self.span(&name.range), message, help)
                    .into_none();
            }

            cast[usize::from(role.0)] = u8::try_from(*count).ok()?;
        }

        if let Some(missing) = cast.iter().position(|count| *count == 0) {
            let role = &self.roles[missing].0.text;
            let message = format!("the search has no {role}");
            return self
                .report_error(span, message, format!("add `1 {role}`"))
                .into_none();
        }

        if cast.iter().map(|count| usize::from(*count)).sum::<usize>() > ACTORS_MAX {
            let message = format!("more than {ACTORS_MAX} actors");
            return self
                .report_error(span, message, "use a smaller cast")
                .into_none();
        }

        Some(cast)
    }

    /// Reports options of a search that make no sense.
    fn check_search_options(&self, search: &ast::SearchNode, tree: &Ast, states: Option<u32>) {
        let report = |message: &str, help: &str| {
            self.report_error(self.span(&search.range), message, help);
        };

        if (search.crashes || search.partitions) && tree.roles.iter().all(|role| role.outside) {
            report(
                "no actor can crash, because every role is `outside` the service",
                "remove `crashes` and `partitions`, or remove `outside` from a role that is part \
                 of the service",
            );
        }

        let keeps_order = has_fifo_channels_by_default(tree).then_some("keep order");
        let loses_nothing = tree.loses_nothing.is_some().then_some("lose nothing");
        if let (true, Some(channels)) = (search.duplicates, keeps_order.or(loses_nothing)) {
            report(
                &format!("messages cannot be duplicated when channels {channels}"),
                &format!("remove `duplicates`, or remove `channels {channels}`"),
            );
        } else if search.duplicates && self.observes_messages {
            report(
                "messages cannot be duplicated when a claim uses `under way`",
                "remove `duplicates`, or remove that claim",
            );
        }

        self.check_loss_options(search, tree);

        let is_timed = matches!(search.runs, Runs::Timed(_));
        if search.duplicates && is_timed {
            report(
                "messages cannot be duplicated in timed runs",
                "remove `duplicates`, or search orders instead: `search 100000 orders of …`",
            );
        }

        if search.partitions && !is_timed && loses_nothing.is_none() {
            report(
                "`partitions` has no effect, because any message can already be lost",
                "remove `partitions`, or search timed runs instead: `search 10000 runs of …`",
            );
        }

        if states.is_some() && search.runs != Runs::Every {
            report(
                "`states` only works in a search of every order",
                "remove `states`; the number of orders or runs already limits this search",
            );
        }
    }

    /// Reports options about lost messages that make no sense.
    fn check_loss_options(&self, search: &ast::SearchNode, tree: &Ast) {
        let report = |message: &str, help: &str| {
            self.report_error(self.span(&search.range), message, help);
        };

        if (search.losses || search.partitions) && tree.loses_nothing.is_some() {
            let option = if search.losses {
                "losses"
            } else {
                "partitions"
            };
            report(
                &format!("`{option}` conflicts with `channels lose nothing`"),
                &format!("remove `{option}`, or remove `channels lose nothing`"),
            );
            return;
        }

        let has_eventually = tree
            .claims
            .iter()
            .any(|claim| claim.kind == ClaimKind::Eventually);
        let has_effect =
            has_fifo_channels_by_default(tree) || self.observes_messages || has_eventually;

        if search.fair_losses && !has_eventually {
            report(
                "`fair losses` needs an `eventually` claim",
                "remove `fair`, or add an `eventually` claim",
            );
        } else if search.losses && !has_effect {
            report(
                "`losses` has no effect, because any message can already be lost",
                "remove `losses`; it only matters with `channels keep order`, or with claims that \
                 use `eventually` or `under way`",
            );
        }
    }

    /// Checks the number of random orders or timed runs.
    fn check_run_count(&self, count: i32, span: &Span) -> u32 {
        if !(1..=RUNS_MAX).contains(&count) {
            let help = format!("write a number from 1 to {RUNS_MAX}");
            let message = format!("the number of runs or orders, {count}, is out of range");
            self.report_error(span.clone(), message, help);
        }
        count.unsigned_abs()
    }

    /// Checks a maximum number of clicks, or of messages on a channel.
    fn check_search_bound(&self, maximum: i32, span: &Span) -> Option<u16> {
        let bound = u16::try_from(maximum)
            .ok()
            .filter(|maximum| (1..=BOUND_MAX).contains(maximum));
        if bound.is_none() {
            let message = format!("the bound {maximum} is out of range");
            let help = format!("write a number from 1 to {BOUND_MAX}");
            self.report_error(span.clone(), message, help);
        }
        bound
    }

    /// Returns the limits of a search, in the order of the program, and the maximum numbers of
    /// states and of clicks. A limit of the protocol that is called `clicks` takes precedence.
    fn check_search_limits(
        &self,
        search: &ast::SearchNode,
        tree: &Ast,
    ) -> (Vec<i32>, Option<u32>, Option<u16>) {
        let mut limits: Vec<i32> = tree.limits.iter().map(|(_, number)| *number).collect();
        let (mut states, mut clicks) = (None, None);

        for (name, number) in &search.limits {
            if name.text == STATE_LIMIT_NAME {
                states = u32::try_from(*number).ok().filter(|states| *states > 0);
                if states.is_none() {
                    let message = format!("the state limit must be positive, not {number}");
                    let help =
                        "write a positive number, for example `states 1000000`, or remove it";
                    self.report_error(self.span(&name.range), message, help);
                }
                continue;
            }

            match self.limits.iter().position(|limit| limit.text == name.text) {
                Some(index) => {
                    self.record_name_use("limit", name, &self.limits[index].range);
                    limits[index] = *number;
                }
                None if name.text == CLICK_LIMIT_NAME => {
                    clicks = self.check_search_bound(*number, &self.span(&name.range));
                }
                None => {
                    let known = self.limits.iter().map(|limit| limit.text.as_str());
                    let candidates = known.chain([
                        "crashes",
                        "duplicates",
                        "losses",
                        "partitions",
                        STATE_LIMIT_NAME,
                        CLICK_LIMIT_NAME,
                    ]);
                    let help = suggest::unknown_name_help(&name.text, candidates);
                    let message = format!("unknown limit `{}`", name.text);
                    self.report_error(self.span(&name.range), message, help);
                }
            }
        }

        (limits, states, clicks)
    }
}

/// Returns whether channels keep order unless a scene changes it.
fn has_fifo_channels_by_default(tree: &Ast) -> bool {
    let is_off = |label: &Option<Label>| label.as_ref().is_some_and(|label| label.is_off);
    tree.keeps_order
        .as_ref()
        .is_some_and(|(_, label)| !is_off(label))
}
