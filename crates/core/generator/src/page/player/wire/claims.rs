//! The claims that the player evaluates during a run.

use crate::page::player::wire::json::json_array;
use protocol::claim::{ClaimKind, Never};
use protocol::program::{Claim, Condition, Expr, Program, RegisterId, RoleId, TextPart};
use protocol::value;
use scene::play::Play;
use scene::play::verdict;
use scene::run::conclusion;
use serde::Serialize;
use simulation::claims;
use ts_rs::TS;

/// The claims that a page judges.
#[derive(Serialize, TS)]
pub(crate) struct WireClaims<'a> {
    /// The invariants and goals.
    #[serde(rename = "claims")]
    pub states: Vec<WireStateClaim<'a>>,
    pub steps: Vec<WireStepClaim<'a>>,
    pub judges: Vec<WireJudge<'a>>,
    conclusions: Vec<WireConclusion<'a>>,
}

json_array! {
    /// A claim about states.
    struct WireStateClaim<'a> {
        verdict: String,
        is_goal: bool,
        condition: &'a Expr as "Expr",
        say: &'a [TextPart] as "Part[]",
    }
}

json_array! {
    /// A claim about steps, which forbids a change of a register. One about a value has that value
    /// instead, and the combinations of locals for which it is judged.
    struct WireStepClaim<'a> {
        verdict: String,
        forbidden: Option<Never> as "Never",
        register: Option<(RoleId, RegisterId)> as "[role: number, register: number] | null",
    }
    optional {
        value: &'a Expr as "Expr",
        combinations: Vec<Vec<value::Value>> as "Constant[][]",
    }
}

json_array! {
    /// A condition, and what the page shows while it holds and while it does not.
    struct WireJudge<'a> {
        condition: &'a Expr as "Expr",
        yes: &'a str,
        no: &'a str,
    }
}

json_array! {
    /// What the page says when a run ends. If it is final, its condition ends a run that rests,
    /// even if clicks are left.
    struct WireConclusion<'a> {
        condition: &'a Expr as "Expr",
        say: &'a [TextPart] as "Part[]",
        is_final: bool,
    }
}

impl<'a> WireClaims<'a> {
    pub fn new(play: &'a Play) -> WireClaims<'a> {
        let claims = &play.program().claims;
        let judged = verdict::claims_to_check_during_playback(play);

        let states = judged
            .claims
            .into_iter()
            .map(|(verdict, id)| WireStateClaim {
                verdict,
                is_goal: claims[id].kind == ClaimKind::Goal,
                condition: &claims[id].condition.body,
                say: &claims[id].say,
            });
        let steps = judged
            .steps
            .into_iter()
            .map(|(verdict, id)| build_step_claim(play, &claims[id], verdict));
        let judges = play
            .displayed_judge_claims()
            .map(|(claim, yes, no)| WireJudge {
                condition: &claim.condition.body,
                yes,
                no,
            });

        WireClaims {
            states: states.collect(),
            steps: steps.collect(),
            judges: judges.collect(),
            conclusions: list_conclusions(play.program()),
        }
    }
}

fn build_step_claim<'a>(play: &Play, claim: &'a Claim, verdict: String) -> WireStepClaim<'a> {
    let mut wire = WireStepClaim {
        verdict,
        forbidden: claim.forbidden_change(),
        register: claim.register,
        value: None,
        combinations: None,
    };
    if claim.register.is_none() {
        // The player iterates over the combinations itself.
        let bindings = claims::evaluate_per_binding_in_world(
            play.rules(),
            &claim.condition,
            play.opening().world(),
        );
        wire.value = Some(strip_quantifiers(&claim.condition));
        wire.combinations = Some(bindings.into_iter().map(|(locals, _)| locals).collect());
    }
    wire
}

fn strip_quantifiers(condition: &Condition) -> &Expr {
    (0..condition.depth).fold(&condition.body, |outer, _| match outer {
        Expr::Each(.., inside) => inside,
        _ => unreachable!("it is inside this many sets"),
    })
}

fn list_conclusions(program: &Program) -> Vec<WireConclusion<'_>> {
    let claims = conclusion::list_concluding_claims(program).into_iter();
    claims
        .map(|claim| WireConclusion {
            condition: &claim.condition.body,
            say: &claim.say,
            is_final: conclusion::is_judge(claim),
        })
        .collect()
}
