//! Reports claims and rules that are too expensive to evaluate.
//!
//! A claim about six of nine actors inspects half a million combinations per evaluation. A search
//! evaluates it in thousands of states, and a page many times per second.

use diagnostic::{Diagnostic, Diagnostics, Span};
use protocol::claim::ClaimKind;
use protocol::cluster::Cluster;
use protocol::program::{Claim, Program};
use scene::play::Play;
use simulation::claims;

/// The maximum number of values that one evaluation of a claim may inspect in a search.
const SEARCH_COST_MAX: u64 = 20_000_000;
/// The same limit for what a page evaluates: rules, and the claims that it displays.
const PAGE_COST_MAX: u64 = 500_000;

/// Reports the claims and rules that are too expensive with this cast, and returns whether there
/// are any. `cast_span` points to the search or scene that sets the cast.
pub(crate) fn report_expensive_claims_and_rules(
    program: &Program,
    cluster: &Cluster,
    cast_span: &Span,
    diagnostics: &mut Diagnostics,
) -> bool {
    let claims = program.claims_evaluated_in_search();
    let has_expensive_claims =
        report_expensive_claims(claims, cluster, SEARCH_COST_MAX, cast_span, diagnostics);
    let has_expensive_rules = report_expensive_rules(program, cluster, cast_span, diagnostics);
    has_expensive_claims || has_expensive_rules
}

/// Reports the rules that do too much in one step, for example in three nested loops, and returns
/// whether there are any.
fn report_expensive_rules(
    program: &Program,
    cluster: &Cluster,
    cast_span: &Span,
    diagnostics: &mut Diagnostics,
) -> bool {
    let before = diagnostics.len();

    for rule in program.roles.iter().flat_map(|role| &role.rules) {
        let cost = claims::max_block_eval_cost(&rule.body, cluster);
        if cost > PAGE_COST_MAX {
            let message = format!("this rule may evaluate {cost} values in a single step");
            let help = format!(
                "loop over fewer values, or use a smaller cast; the maximum is {PAGE_COST_MAX}"
            );

            let span = program.source.span(rule.range.clone());
            let error = Diagnostic::error(span, message);
            diagnostics.push(
                error
                    .with_related_span(cast_span.clone(), "with this cast")
                    .help(help),
            );
        }
    }
    diagnostics.len() > before
}

/// Reports the claims that are too expensive for a page to evaluate while the scene plays, and
/// returns whether there are any.
pub(crate) fn report_expensive_page_claims(play: &Play, diagnostics: &mut Diagnostics) -> bool {
    let displayed = play.displayed_judge_claims().map(|(claim, ..)| claim);
    let requested = play.requested_claim().into_iter().filter(|claim_to_find| {
        claim_to_find.kind != ClaimKind::Eventually && claim_to_find.register.is_none()
    });
    let claims = displayed.chain(requested);
    report_expensive_claims(
        claims,
        play.cluster(),
        PAGE_COST_MAX,
        play.span(),
        diagnostics,
    )
}

/// Reports the claims that inspect more than `cost_max` values, and returns whether there are any.
fn report_expensive_claims<'c>(
    claims: impl Iterator<Item = &'c Claim>,
    cluster: &Cluster,
    cost_max: u64,
    cast_span: &Span,
    diagnostics: &mut Diagnostics,
) -> bool {
    let before = diagnostics.len();
    for claim in claims {
        let cost = claims::max_claim_eval_cost(claim, cluster);
        if cost > cost_max {
            let message = format!("`{}` evaluates {cost} values in a single state", claim.name);
            let help = format!(
                "refer to fewer actors in it, or use a smaller cast; the maximum is {cost_max}"
            );

            let error = Diagnostic::error(claim.span.clone(), message);
            diagnostics.push(
                error
                    .with_related_span(cast_span.clone(), "with this cast")
                    .help(help),
            );
        }
    }
    diagnostics.len() > before
}
