//! Turns the question about a state into goals for the model checker, and its findings into an
//! answer. A "yes" has a run, and a "no" a complete search; anything else is no answer.

use crate::scenes::faults_of_scene;
use crate::session::default_resource_limits;
use checker::finding::{Finding, Violation};
use checker::result::SolvedState;
use checker::spec::{ResourceLimits, SearchBounds, SearchMethod, SearchSpec};
use protocol::ablation;
use protocol::ast::{Operator, Quantifier};
use protocol::claim::ClaimKind;
use protocol::program::{Claim, ClaimId, Condition, Expr, LabelId, Program, RegisterId, RoleId};
use protocol::value::Value;
use scene::exercise::formula::Formula;
use scene::exercise::{Problem, Question};
use scene::play::Play;
use simulation::moves;
use simulation::world::{Rules, World};
use std::ops::ControlFlow;

/// The cost of starting a search, in states.
const SEARCH_COST: u64 = 200;
/// The maximum number of states in a search for the line that prevents something.
const OBSTACLE_STATES_MAX: usize = 3_000;

/// The answer to a question about one state.
pub(super) struct ProvenAnswer {
    /// The runs that prove it; the setup is still empty.
    pub proof: SolvedState,
    /// For each part, its value, or whether it is possible.
    pub values: Vec<Value>,
}

/// Solves the states of one exercise.
pub(super) struct Solver<'a> {
    pub play: &'a Play,
    pub problem: &'a Problem,
    /// The number of states that it has searched.
    pub work: u64,
    /// The number of searches that did not end.
    pub n_unfinished: usize,
    /// The first runtime error.
    pub error: Option<String>,
}

impl Solver<'_> {
    /// Returns the answer for each state that has one.
    pub fn solve_all(&mut self, worlds: &[&World]) -> Vec<Option<ProvenAnswer>> {
        let play = self.play;
        let Question::Occur(registers) = &self.problem.question else {
            return worlds.iter().map(|world| self.solve(world)).collect();
        };

        // They all ask about the same runs, so they share one search.
        let goals = worlds
            .iter()
            .map(|world| has_same_values(play, registers, world));
        let finding = self.search(play.opening().world(), &ClaimKind::Goal, goals.collect());
        let answer =
            |index| self.read_answer(finding.as_ref()?, play.opening().world(), index..index + 1);
        (0..worlds.len()).map(answer).collect()
    }

    /// Returns for each "no" the label of a line without which it would be a "yes".
    pub fn find_obstacles(&mut self, world: &World, answer: &ProvenAnswer) -> Vec<Option<LabelId>> {
        let play = self.play;
        let problem = self.problem;
        let mut obstacles = vec![None; answer.values.len()];
        let (start, goals) = match &problem.question {
            Question::Can(can) => (
                world,
                self.bind_each(body_of(can), world).unwrap_or_default(),
            ),
            Question::Occur(registers) => (
                play.opening().world(),
                vec![has_same_values(play, registers, world)],
            ),
            Question::Value { .. } => return Vec::new(),
        };

        // Leave out one label at a time, and see which goals come within reach.
        for label in (0..).take(play.program().labels.len()) {
            let has_unexplained_no = answer
                .values
                .iter()
                .zip(&obstacles)
                .any(|(value, obstacle)| *value == Value::Truth(false) && obstacle.is_none());
            if !has_unexplained_no {
                break;
            }

            let program = ablation::without_labelled_lines(&problem.search_program, &[label]);
            let finding = self.run_checker(
                program,
                start,
                &ClaimKind::Goal,
                goals.clone(),
                OBSTACLE_STATES_MAX,
            );
            for &ClaimId(part) in finding.goals.keys() {
                obstacles[part].get_or_insert(label);
            }
        }
        obstacles
    }

    fn solve(&mut self, world: &World) -> Option<ProvenAnswer> {
        match &self.problem.question {
            Question::Can(can) => self.reach_for_each_member(can, world),
            Question::Value { value, once } => self.solve_value(value, once.as_ref(), world),
            Question::Occur(_) => self.solve_all(&[world]).pop()?,
        }
    }

    fn reach_for_each_member(&mut self, goal: &Formula, world: &World) -> Option<ProvenAnswer> {
        let goals = self.bind_each(body_of(goal), world)?;
        let indices = 0..goals.len();
        let finding = self.search(world, &ClaimKind::Goal, goals)?;
        self.read_answer(&finding, world, indices)
    }

    /// Evaluates `value` for each member: right away, or at the moment at which `once` holds.
    fn solve_value(
        &mut self,
        value: &Formula,
        once: Option<&Formula>,
        world: &World,
    ) -> Option<ProvenAnswer> {
        let play = self.play;
        let rules = self.problem.search_rules(play);
        let members = self.problem.members_in(play, world)?;
        let mut answer = match once {
            Some(once) => self.reach_for_each_member(once, world)?,
            None => ProvenAnswer {
                proof: SolvedState::default(),
                values: Vec::new(),
            },
        };

        answer.values.clear();
        let mut invariants = Vec::new();
        for (index, member) in members.iter().enumerate() {
            let mut end = world.clone();
            if once.is_some() {
                let run = answer.proof.witnesses[index].as_ref()?;
                let run = moves::decode_moves(rules, world, play.drive(), run)?;
                moves::replay_moves(rules, &mut end, &run, play.drive()).ok()?;
            }

            let found = match value.evaluate(rules, &end, member.as_ref()) {
                Ok(found) => found,
                Err(error) => {
                    self.error.get_or_insert(error);
                    return None;
                }
            };
            if let Some(once) = once {
                invariants.push(bind(
                    play,
                    implies_value(once, value, &found),
                    member.as_ref(),
                ));
            }
            answer.values.push(found);
        }

        // One run has shown these values. They are the answer only if no run has others.
        if once.is_some() {
            let finding = self.search(world, &ClaimKind::Invariant, invariants)?;
            if !finding.complete {
                return None;
            }
        }
        Some(answer)
    }

    fn bind_each(&self, body: &Expr, world: &World) -> Option<Vec<Expr>> {
        let members = self.problem.members_in(self.play, world)?;
        let bind = |member: &Option<Value>| bind(self.play, body.clone(), member.as_ref());
        Some(members.iter().map(bind).collect())
    }

    /// Reads a yes or no for each of `goals`. Returns `None` if the search has left one open.
    fn read_answer(
        &self,
        finding: &Finding,
        start: &World,
        goals: std::ops::Range<usize>,
    ) -> Option<ProvenAnswer> {
        let rules = self.problem.search_rules(self.play);
        let mut witnesses = Vec::new();
        for goal in goals {
            witnesses.push(match finding.goals.get(&ClaimId(goal)) {
                Some(run) => {
                    let drive = self.play.drive();
                    let run = moves::remove_unused_message_duplications(rules, start, drive, run);
                    Some(moves::encode_moves(rules, start, drive, &run)?)
                }
                None if finding.complete => None,
                None => return None,
            });
        }
        Some(ProvenAnswer {
            values: witnesses
                .iter()
                .map(|witness| Value::Truth(witness.is_some()))
                .collect(),
            proof: SolvedState {
                witnesses,
                states: finding.states,
                ..SolvedState::default()
            },
        })
    }

    /// Searches with these claims. Returns `None` if one breaks, or if there is a runtime error.
    fn search(&mut self, start: &World, kind: &ClaimKind, claims: Vec<Expr>) -> Option<Finding> {
        let program = (*self.problem.search_program).clone();
        let states_max = self.play.search().budget().states as usize;
        let finding = self.run_checker(program, start, kind, claims, states_max);

        let Some(counterexample) = &finding.counterexample else {
            if !finding.complete {
                self.n_unfinished += 1;
            }
            return Some(finding);
        };
        if let Violation::Error(error) = &counterexample.violation {
            self.error.get_or_insert(error.message.clone());
        }
        None
    }

    fn run_checker(
        &mut self,
        mut program: Program,
        start: &World,
        kind: &ClaimKind,
        claims: Vec<Expr>,
        states_max: usize,
    ) -> Finding {
        let play = self.play;
        let claims = claims.into_iter().map(|body| Claim {
            kind: kind.clone(),
            name: String::new(),
            lasts: false,
            when: None,
            condition: Condition {
                body,
                depth: 0,
                range: 0..0,
            },
            register: None,
            say: Vec::new(),
            span: play.span().clone(),
        });
        program.claims = claims.collect();

        let spec = SearchSpec {
            rules: Rules {
                program: &program,
                cluster: play.cluster(),
            },
            start: start.clone(),
            drive: play.drive(),
            faults: faults_of_scene(play),
            within: SearchBounds::default(),
            possibles: false,
            // These claims name actors in a way that the analysis of symmetry does not see.
            reduced: false,
        };

        // Most of these searches are over before a second thread would have started.
        let limits = ResourceLimits {
            threads: 1,
            ..default_resource_limits(states_max)
        };
        let go_on = &mut |_, _| ControlFlow::Continue(());
        let finding = checker::search(&spec, SearchMethod::Exhaustive, limits, go_on);
        self.work += SEARCH_COST + finding.states;
        finding
    }
}

fn body_of(Formula(condition): &Formula) -> &Expr {
    &condition.body
}

/// Returns the condition that `value` equals `expected` whenever `once` holds.
fn implies_value(once: &Formula, value: &Formula, expected: &Value) -> Expr {
    let is_other_moment = Expr::Not(body_of(once).clone().into());
    let is_expected = binary(
        Operator::Equal,
        body_of(value).clone(),
        Expr::Value(expected.clone()),
    );
    binary(Operator::Or, is_other_moment, is_expected)
}

fn binary(operator: Operator, left: Expr, right: Expr) -> Expr {
    Expr::Binary(operator, left.into(), right.into())
}

/// Returns the condition that `body` holds for this member. A quantifier binds the variable: for
/// some `x`, `x` is the member and `body` holds.
fn bind(play: &Play, body: Expr, member: Option<&Value>) -> Expr {
    let Some(member) = member else { return body };
    let members = match member {
        // The checker learns from this which actors the claim reads.
        Value::Actor(actor) => Expr::Everyone(play.cluster().role_of(*actor)),
        other => Expr::Value(Value::List(vec![other.clone()])),
    };
    let is_member = binary(Operator::Equal, Expr::Local(0), Expr::Value(member.clone()));
    let body = binary(Operator::And, is_member, body);
    Expr::Each(
        Quantifier::Some,
        0,
        vec![String::new()],
        members.into(),
        body.into(),
    )
}

/// Returns the condition that these registers have the same values as in `world`.
fn has_same_values(play: &Play, registers: &[(RoleId, RegisterId)], world: &World) -> Expr {
    let mut all = Expr::Value(Value::Truth(true));
    for (role, register) in registers {
        for (number, actor) in (1..).zip(play.cluster().actors_of_role(*role)) {
            let owner = Expr::Actor(*role, Expr::Value(Value::Number(number)).into());
            let actual = Expr::RegisterOf(owner.into(), *role, *register);
            let wanted = Expr::Value(world.actors[actor].registers[*register].clone());
            all = binary(Operator::And, all, binary(Operator::Equal, actual, wanted));
        }
    }
    all
}
