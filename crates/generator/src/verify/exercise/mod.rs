//! Turns an exercise into variants with proven answers: generates random states, solves them, and
//! picks those that are worth asking. Effort is counted in states and steps, not in time, so that
//! every machine finds the same variants.

mod random_state;
mod select;
mod solve;

use crate::checker::result::{SearchResult, SolvedState};
use crate::diagnostic::{Diagnostic, Diagnostics, format_count_with_noun};
use crate::protocol::value::Value;
use crate::scene::ParsedScene;
use crate::scene::exercise::variant::Variant;
use crate::scene::exercise::{Exercise, MEMBERS_MAX, Question};
use crate::scene::play::Play;
use crate::scene::run::variants::VariantBuilder;
use crate::scene::texts::SceneTexts;
use crate::simulation::moves;
use crate::simulation::rng::SeededRng;
use crate::verify::cache::cache_key;
use crate::verify::exercise::random_state::{RandomState, pick};
use crate::verify::exercise::select::Traits;
use crate::verify::exercise::solve::{ProvenAnswer, Solver};
use crate::verify::scenes::faults_of_scene;
use crate::verify::session::Session;
use std::collections::{BTreeMap, BTreeSet};

/// The effort per variant after which the states that have been solved must do, if they can.
const EFFORT_USUAL: u64 = 30_000;
/// The effort per variant after which the generator gives up.
const EFFORT_MAX: u64 = 120_000;
/// The number of variants above which the generator settles for fewer after the usual effort.
const LONG_SEARCH_VARIANTS: usize = 24;
/// After this many known states in a row, there are probably no others.
const REPEATS_MAX: usize = 500;
/// The cost of a random step, in states.
const STEP_COST: u64 = 4;
/// How many states are solved for each variant, so that there is a choice.
const STATES_PER_VARIANT: usize = 4;
/// How many states share the search of a question with `occur`.
const SHARED_SEARCH_STATES: usize = 48;
/// The rest of the key of the random numbers. With mostly zeros, the first are not random.
const RNG_KEY: [u32; 2] = [0x9e37_79b9, 0x7f4a_7c15];

/// The variants to generate.
#[derive(Clone, Copy, Debug)]
pub struct Request<'a> {
    /// The seed of the random states.
    pub seed: u64,
    /// How many variants are wanted.
    pub count: usize,
    /// The pictures to leave out, as [`ParsedScene::describe_given_state`] describes them.
    pub avoid: &'a BTreeSet<String>,
    /// Whether a picture with several answers is left out with a warning, instead of being an
    /// error. An exam tries more states than a build, so it can find one that the build has not.
    pub skips_ambiguous: bool,
}

/// A state that has been solved.
struct SolvedCandidate {
    state: RandomState,
    picture: String,
    answer: ProvenAnswer,
    is_tricky: bool,
}

/// The search for the variants of one exercise.
struct Generator<'a> {
    scene: &'a ParsedScene,
    play: &'a Play,
    exercise: &'a Exercise,
    request: Request<'a>,
    rng: SeededRng,
    solver: Solver<'a>,
    /// The states that have been tried.
    seen: BTreeSet<String>,
    /// How many states in a row had been tried before.
    n_repeats: usize,
    /// The pictures that have been left out because they have several answers, with the reason.
    ambiguous: BTreeMap<String, ErrorText>,
    candidates: Vec<SolvedCandidate>,
}

impl Session<'_, '_> {
    /// Returns the variants of an exercise, from the cache if possible. Returns `None` after
    /// reporting an error or counting the search as postponed.
    pub(super) fn verify_exercise(&mut self, scene: &ParsedScene) -> Option<SearchResult> {
        let (play, exercise) = (scene.play.as_ref()?, scene.exercise.as_ref()?);
        let problem = &exercise.problem;
        let key = cache_key(&(
            (
                "exercise",
                problem,
                exercise.why.is_empty(),
                &exercise.ask.values,
            ),
            (problem.setup_rules(play), problem.search_rules(play)),
            (
                &play.opening,
                play.drive,
                faults_of_scene(play),
                play.budget.states,
            ),
            (scene.shown_register_names(), scene.shows_history()),
            scene.diagram.as_ref().map(|it| it.name()),
        ));
        // Texts are no part of the key, but a new label can make two variants look the same.
        let is_valid = |result: &&SearchResult| {
            let variants = build_without_texts(scene, &result.variants).unwrap_or_default();
            let pictures = variants
                .iter()
                .map(|it| scene.describe_given_state(&it.world, &it.setup));
            variants.len() >= problem.n_variants_min
                && pictures.collect::<BTreeSet<_>>().len() == variants.len()
        };
        let cached = (self.old_cache.facts.get(&key)).or_else(|| self.cache.facts.get(&key));
        let cached = cached.filter(is_valid).cloned();
        let is_cached = cached.is_some();
        if !is_cached && self.is_stopped {
            self.n_postponed += 1;
            return None;
        }

        let result = cached.or_else(|| {
            let request = Request {
                seed: 0,
                count: problem.n_variants,
                avoid: &BTreeSet::new(),
                skips_ambiguous: false,
            };
            let variants =
                generate_variants(scene, request, problem.n_variants_min, self.diagnostics);
            let variants = variants.map_err(|it| self.diagnostics.push(*it)).ok()?;
            Some(SearchResult {
                states: variants.iter().map(|it| it.states).sum(),
                complete: true,
                variants,
                ..SearchResult::default()
            })
        })?;
        let subject = format!("{} ({})", scene.name, play.protocol);
        let description = format!("the answers to {} variants", result.variants.len());
        self.record_verdict(&subject, &description, &key, result.clone(), is_cached);
        Some(result)
    }
}

/// Generates the variants of an exercise, and at least `count_min` of them.
///
/// # Errors
///
/// If there are too few, or if they are not worth asking.
pub fn generate_variants(
    scene: &ParsedScene,
    request: Request<'_>,
    count_min: usize,
    warnings: &mut Diagnostics,
) -> Result<Vec<SolvedState>, Box<Diagnostic>> {
    let (Some(play), Some(exercise)) = (&scene.play, &scene.exercise) else {
        return Ok(Vec::new());
    };
    let [low, high] = [request.seed, request.seed >> 32].map(|it| (it & 0xffff_ffff) as u32);
    let mut generator = Generator {
        scene,
        play,
        exercise,
        request,
        rng: SeededRng::new([low, high, RNG_KEY[0], RNG_KEY[1]]),
        solver: Solver {
            play,
            problem: &exercise.problem,
            work: 0,
            n_unfinished: 0,
            error: None,
        },
        seen: BTreeSet::new(),
        n_repeats: 0,
        ambiguous: BTreeMap::new(),
        candidates: Vec::new(),
    };
    let report = |(message, help): (String, String)| {
        Box::new(Diagnostic::error(exercise.span.clone(), message).help(help))
    };
    generator.collect_candidates(count_min).map_err(report)?;
    generator.check_candidates(count_min).map_err(report)?;
    let variants = generator.pick_variants();
    if build_without_texts(scene, &variants).is_none() {
        let message = "a variant of this exercise has nothing to ask, or cannot be played";
        let help = "use more random steps (`steps`), or exclude such states (`given`)";
        return Err(report((message.to_string(), help.to_string())));
    }
    if let Some((_, help)) = generator.ambiguous.into_values().next() {
        let message = "some states were left out because they look the same but have different \
                       answers; there may be more, so check the answer key";
        warnings.push(Diagnostic::warning(exercise.span.clone(), message).help(help));
    }
    Ok(variants)
}

/// Builds variants only to see whether they can be asked, which does not depend on their texts.
fn build_without_texts(scene: &ParsedScene, states: &[SolvedState]) -> Option<Vec<Variant>> {
    VariantBuilder::new(scene, &SceneTexts::default())?.build_all(states)
}

/// The message of an error, and its remedy.
type ErrorText = (String, String);

impl Generator<'_> {
    fn collect_candidates(&mut self, count_min: usize) -> Result<(), ErrorText> {
        let (problem, count) = (&self.exercise.problem, self.request.count);
        let batch_len = match problem.question {
            Question::Occur(_) => SHARED_SEARCH_STATES,
            _ => 1,
        };
        let effort = |per_variant: u64| per_variant * count.max(12) as u64;
        let (mut batch, mut needs_tricky) = (Vec::new(), false);
        loop {
            let is_late = self.solver.work > effort(EFFORT_USUAL);
            let is_over = self.solver.work > effort(EFFORT_MAX) || self.n_repeats > REPEATS_MAX;
            // Tricky states may be too rare to fill a batch.
            let is_full = batch.len()
                >= if needs_tricky {
                    batch_len.min(count)
                } else {
                    batch_len
                };
            if is_full || !batch.is_empty() && (is_over || is_late && self.candidates.is_empty()) {
                self.solve_batch(std::mem::take(&mut batch))?;
            }
            let is_even = select::can_be_even(&self.traits(), count);
            let has_choice = self.candidates.len() >= STATES_PER_VARIANT * count;
            if is_over
                || is_even && self.lacks_tricky_cases(count).is_none() && (has_choice || is_late)
            {
                return Ok(());
            }
            // Only an exam asks for so many that the full effort would take long.
            if is_late && count > LONG_SEARCH_VARIANTS && self.check_candidates(count_min).is_ok() {
                return Ok(());
            }
            needs_tricky = is_even && has_choice;
            batch.extend(self.try_random_state(needs_tricky));
        }
    }

    /// Returns a new state that meets the conditions, with its picture.
    fn try_random_state(&mut self, must_be_tricky: bool) -> Option<(RandomState, String)> {
        let (play, problem) = (self.play, &self.exercise.problem);
        let n_steps = u64::from(problem.steps[1]) + u64::from(play.cluster.actor_count());
        self.solver.work += STEP_COST * (n_steps + 4);
        let state = random_state::generate(play, problem, &mut self.rng)?;
        let (rules, world) = (play.rules(), &state.world);
        problem
            .given
            .iter()
            .all(|it| it.holds(rules, world, None))
            .then_some(())?;

        let members = problem.members_in(play, world)?;
        let may_be_tricky = |member: &Option<Value>| {
            problem
                .tricky
                .iter()
                .all(|it| it.when.holds(rules, world, member.as_ref()))
        };
        if !(1..=MEMBERS_MAX).contains(&members.len())
            || must_be_tricky && !members.iter().any(may_be_tricky)
        {
            return None;
        }

        let picture = self.scene.describe_given_state(world, &state.steps)?;
        let flying = world.flying.iter();
        let flying: BTreeSet<_> = flying
            .map(|it| format!("{:?}", (it.from, it.to, &it.message)))
            .collect();
        let is_new = self
            .seen
            .insert(format!("{picture}{:?}{flying:?}", world.actors));
        self.n_repeats = if is_new { 0 } else { self.n_repeats + 1 };
        (is_new && !self.request.avoid.contains(&picture)).then_some((state, picture))
    }

    fn solve_batch(&mut self, batch: Vec<(RandomState, String)>) -> Result<(), ErrorText> {
        let worlds: Vec<_> = batch.iter().map(|(state, _)| &state.world).collect();
        let answers = self.solver.solve_all(&worlds);
        for ((state, picture), answer) in batch.into_iter().zip(answers) {
            let Some(answer) = answer.filter(|_| !self.ambiguous.contains_key(&picture)) else {
                continue;
            };
            if let Some(twin) = self.candidates.iter().position(|it| it.picture == picture) {
                if self.candidates[twin].answer.values != answer.values {
                    let twin = self.candidates.remove(twin);
                    let error = self.hidden_values_error(&twin.state, &state);
                    if !self.request.skips_ambiguous {
                        return Err(error);
                    }
                    self.ambiguous.insert(picture, error);
                }
                continue;
            }
            self.candidates.push(SolvedCandidate {
                is_tricky: self.is_tricky(&state, &answer),
                state,
                picture,
                answer,
            });
        }
        Ok(())
    }

    fn is_tricky(&self, state: &RandomState, answer: &ProvenAnswer) -> bool {
        let problem = &self.exercise.problem;
        let Some(tricky) = &problem.tricky else {
            return false;
        };
        let members = problem
            .members_in(self.play, &state.world)
            .unwrap_or_default();
        members.iter().zip(&answer.values).any(|(member, value)| {
            tricky.answer.is_none_or(|it| *value == Value::Truth(it))
                && tricky
                    .when
                    .holds(self.play.rules(), &state.world, member.as_ref())
        })
    }

    fn traits(&self) -> Vec<Traits<'_>> {
        let traits = self.candidates.iter().map(|it| Traits {
            answer: &it.answer.values,
            is_tricky: it.is_tricky,
        });
        traits.collect()
    }

    /// Returns the number of tricky states, if they are too few for `count` variants.
    fn lacks_tricky_cases(&self, count: usize) -> Option<usize> {
        self.exercise.problem.tricky.as_ref()?;
        let n_tricky = self.candidates.iter().filter(|it| it.is_tricky).count();
        (n_tricky < count.div_ceil(2)).then_some(n_tricky)
    }

    fn check_candidates(&self, count: usize) -> Result<(), ErrorText> {
        let found = format_count_with_noun(self.candidates.len(), "different state");
        let answers: BTreeSet<_> = self.candidates.iter().map(|it| &it.answer.values).collect();
        let (message, help) = if answers.len() == 1 && self.candidates.len() > 1 {
            let message = format!("all {found} of this exercise have the same answer");
            (
                message,
                "if everything can eventually happen, allow fewer actions after the question \
                 (`after`); otherwise, vary the part of the state that the question is about",
            )
        } else if self.candidates.len() < count {
            let message = format!("this exercise needs {count} variants, but has only {found}");
            (message, self.help_for_too_few_states())
        } else if let Some(n_tricky) = self.lacks_tricky_cases(count) {
            let message = format!(
                "{} variants must have the tricky case, but of {found}, only {n_tricky} do",
                count.div_ceil(2)
            );
            (
                message,
                "loosen the tricky case, try another number of random steps (`steps`), or ask for \
                 fewer variants",
            )
        } else {
            return Ok(());
        };

        let mut help = help.to_string();
        if let Some(error) = &self.solver.error {
            help = format!("some states were skipped because of an error: {error}");
        } else if self.solver.n_unfinished > 0 {
            help = "some searches did not finish; use fewer actors, allow fewer actions after the \
                 question (`after`), or raise the search budget (`budget`)"
                .to_string();
        }
        Err((message, help))
    }

    fn help_for_too_few_states(&self) -> &'static str {
        if self.exercise.problem.given.is_some() {
            "loosen the condition that every variant must meet (`given`), use more random steps \
             (`steps`), or ask for fewer variants"
        } else {
            "try another number of random steps (`steps`), add actors, or give a register several \
             initial values with `any of` in the protocol"
        }
    }

    fn hidden_values_error(&self, one: &RandomState, other: &RandomState) -> ErrorText {
        let mut names = BTreeSet::new();
        for actor in self.play.cluster.actors() {
            let [one, other] = [one, other].map(|it| &it.world.actors[actor].registers);
            let registers = self.play.rules().role(actor).registers.iter();
            let differing = registers
                .zip(one.iter().zip(other))
                .filter(|(_, (a, b))| a != b);
            names.extend(differing.map(|(register, _)| format!("`{}`", register.name)));
        }
        let names: Vec<String> = names.into_iter().collect();
        let message = "two states of this exercise look the same, but have different answers";
        let remedy = match self.exercise.problem.question {
            Question::Value { once: None, .. } => {
                "readers cannot work out this value. Show the run that led to it on time lines \
                 (`picture = \"lines\"`), or ask about a later moment (`once`)"
            }
            _ => "show what the answer depends on in the picture, or mention it in the question",
        };
        let help = format!("they differ in {}; {remedy}", names.join(", "));
        (message.to_string(), help)
    }

    fn pick_variants(&mut self) -> Vec<SolvedState> {
        let count = self.request.count;
        let count = self
            .lacks_tricky_cases(count)
            .map_or(count, |n_tricky| 2 * n_tricky);
        let mut chosen = select::spread_answers(&self.traits(), count);
        // The order must not give answers away. The first one stays, because it is on paper and
        // should be tricky.
        for index in (2..chosen.len()).rev() {
            chosen.swap(index, 1 + pick(&mut self.rng, index));
        }

        let (play, rules) = (self.play, self.exercise.problem.setup_rules(self.play));
        let variants = chosen.into_iter().map(|index| {
            let SolvedCandidate { state, answer, .. } = &self.candidates[index];
            let setup = moves::encode_moves(rules, &play.opening, play.drive, &state.moves);
            let has_reasons = !self.exercise.why.is_empty();
            SolvedState {
                setup: setup.unwrap_or_default(),
                obstacles: match has_reasons {
                    true => Vec::new(),
                    false => self.solver.find_obstacles(&state.world, answer),
                },
                ..answer.proof.clone()
            }
        });
        variants.collect()
    }
}
