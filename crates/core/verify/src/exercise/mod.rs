//! Turns an exercise into variants with proven answers: generates random states, solves them, and
//! picks those that are worth asking. Effort is counted in states and steps, not in time, so that
//! every machine finds the same variants.

mod random_state;
mod select;
mod solve;

use crate::cache::cache_key;
use crate::exercise::random_state::{RandomState, pick};
use crate::exercise::select::Traits;
use crate::exercise::solve::{ProvenAnswer, Solver};
use crate::scenes::faults_of_scene;
use crate::search_id::{SearchId, Subject};
use crate::session::{Origin, Session};
use checker::result::{SearchResult, SolvedState};
use diagnostic::{Diagnostic, format_count_with_noun};
use protocol::value::Value;
use scene::ParsedScene;
use scene::exercise::variant::Variant;
use scene::exercise::{Exercise, MEMBERS_MAX, Question};
use scene::play::Play;
use scene::run::variants::VariantBuilder;
use scene::texts::SceneTexts;
use simulation::moves;
use simulation::rng::SeededRng;
use simulation::world::World;
use std::collections::BTreeSet;

/// The effort per variant after which the states that have been solved must do, if they can.
const EFFORT_USUAL: u64 = 30_000;
/// The effort per variant after which the generator gives up.
const EFFORT_MAX: u64 = 120_000;
/// A request for fewer variants than this still gets the effort for this many.
const EFFORT_VARIANTS_MIN: usize = 12;
/// The number of variants above which the generator settles for fewer after the usual effort.
const LONG_SEARCH_VARIANTS: usize = 24;
/// After this many known states in a row, there are probably no others.
const REPEATS_MAX: usize = 500;
/// The cost of a random step, in states.
const STEP_COST: u64 = 4;
/// The fixed cost of generating a state, in steps.
const OVERHEAD_STEPS: u64 = 4;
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
    /// The pictures to leave out, as [`ParsedScene::given_state_key`] describes them.
    pub avoid: &'a BTreeSet<String>,
}

/// A state that meets the conditions of the exercise, with a description of what readers see.
struct UnsolvedCandidate {
    state: RandomState,
    picture: String,
}

/// The reason why an exercise cannot be generated, and its remedy.
#[derive(Debug)]
pub struct GenerationError {
    /// Whether two states look the same, but have different answers.
    pub is_ambiguous: bool,
    message: String,
    help: String,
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
    candidates: Vec<SolvedCandidate>,
}

impl Session<'_, '_> {
    /// Returns the variants of an exercise, from the cache if possible. Returns `None` after
    /// reporting an error or counting the search as postponed.
    pub(super) fn verify_exercise(&mut self, scene: &ParsedScene) -> Option<SearchResult> {
        let play = scene.play()?;
        let exercise = scene.exercise()?;
        let problem = &exercise.problem;

        let question = (
            "exercise",
            problem,
            exercise.why.is_empty(),
            &exercise.ask.values,
        );
        let rules = (problem.setup_rules(play), problem.search_rules(play));
        let search = (
            play.opening().world(),
            play.drive(),
            faults_of_scene(play),
            play.search().budget().states,
        );
        let shown = (scene.shown_register_names(), scene.shows_history());
        let diagram = scene.diagram().map(|diagram| diagram.name());
        let key = cache_key(&(question, rules, search, shown, diagram));

        // Texts are no part of the key, but a new label can make two variants look the same.
        let cached = self
            .cached_result(&key)
            .filter(|result| are_variants_usable(scene, &result.variants, problem.n_variants_min));
        let (result, origin) = match cached {
            Some(result) => (result, Origin::Cache),
            None if self.is_stopped => return self.postpone(),
            None => (self.search_for_variants(scene, exercise)?, Origin::Search),
        };
        let description = format!("the answers to {} variants", result.variants.len());
        let id = SearchId::new(Subject::Scene(&scene.name, play), description);
        Some(self.record_verdict(&id, &key, result, origin))
    }

    /// Generates the variants for a build. Returns `None` after reporting an error.
    fn search_for_variants(
        &mut self,
        scene: &ParsedScene,
        exercise: &Exercise,
    ) -> Option<SearchResult> {
        let problem = &exercise.problem;
        let request = Request {
            seed: 0,
            count: problem.n_variants,
            avoid: &BTreeSet::new(),
        };
        match generate_variants(scene, request, problem.n_variants_min) {
            Ok(variants) => Some(SearchResult {
                states: variants.iter().map(|variant| variant.states).sum(),
                complete: true,
                variants,
                ..SearchResult::default()
            }),
            Err(error) => {
                self.diagnostics.push(error.into_diagnostic(exercise));
                None
            }
        }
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
) -> Result<Vec<SolvedState>, GenerationError> {
    let (Some(play), Some(exercise)) = (scene.play(), scene.exercise()) else {
        return Ok(Vec::new());
    };

    let seed_low = request.seed as u32;
    let seed_high = (request.seed >> u32::BITS) as u32;
    let mut generator = Generator {
        scene,
        play,
        exercise,
        request,
        rng: SeededRng::new([seed_low, seed_high, RNG_KEY[0], RNG_KEY[1]]),
        solver: Solver {
            play,
            problem: &exercise.problem,
            work: 0,
            n_unfinished: 0,
            error: None,
        },
        seen: BTreeSet::new(),
        n_repeats: 0,
        candidates: Vec::new(),
    };

    generator.collect_candidates(count_min)?;
    generator.check_candidates(count_min)?;

    let variants = generator.pick_variants();
    if build_without_texts(scene, &variants).is_none() {
        let message = "a variant of this exercise has nothing to ask, or cannot be played";
        let help = "use more random steps (`steps`), or exclude such states (`given`)";
        return Err(GenerationError::new(message, help));
    }

    Ok(variants)
}

/// Whether these states give at least `count_min` variants, all with different pictures.
fn are_variants_usable(scene: &ParsedScene, states: &[SolvedState], count_min: usize) -> bool {
    let variants = build_without_texts(scene, states).unwrap_or_default();
    if variants.len() < count_min {
        return false;
    }

    let pictures: BTreeSet<_> = variants
        .iter()
        .map(|variant| scene.given_state_key(&variant.world, &variant.setup))
        .collect();
    pictures.len() == variants.len()
}

/// Builds variants only to see whether they can be asked, which does not depend on their texts.
fn build_without_texts(scene: &ParsedScene, states: &[SolvedState]) -> Option<Vec<Variant>> {
    VariantBuilder::new(scene, &SceneTexts::default())?.build_all(states)
}

impl GenerationError {
    fn new(message: impl Into<String>, help: impl Into<String>) -> GenerationError {
        GenerationError {
            is_ambiguous: false,
            message: message.into(),
            help: help.into(),
        }
    }

    /// Returns it as an error at the exercise.
    pub fn into_diagnostic(self, exercise: &Exercise) -> Diagnostic {
        Diagnostic::error(exercise.span.clone(), self.message).help(self.help)
    }
}

impl Generator<'_> {
    /// Collects states by rejection sampling and solves them in batches, until there is a good
    /// choice of variants or the effort is spent.
    fn collect_candidates(&mut self, count_min: usize) -> Result<(), GenerationError> {
        let count = self.request.count;
        let effort_factor = count.max(EFFORT_VARIANTS_MIN) as u64;
        let mut batch = Vec::new();
        let mut needs_tricky = false;

        loop {
            let is_late = self.solver.work > EFFORT_USUAL * effort_factor;
            let must_stop =
                self.solver.work > EFFORT_MAX * effort_factor || self.n_repeats > REPEATS_MAX;

            let is_full = batch.len() >= self.batch_len(needs_tricky);
            let cannot_wait = must_stop || (is_late && self.candidates.is_empty());
            if is_full || (cannot_wait && !batch.is_empty()) {
                self.solve_batch(std::mem::take(&mut batch))?;
            }
            if must_stop {
                return Ok(());
            }

            let is_even = select::can_be_even(&self.traits(), count);
            let has_choice = self.candidates.len() >= STATES_PER_VARIANT * count;
            let is_sufficient = is_even && self.lacks_tricky_cases(count).is_none();
            if is_sufficient && (has_choice || is_late) {
                return Ok(());
            }
            // Only an exam asks for so many that the full effort would take long.
            if is_late && count > LONG_SEARCH_VARIANTS && self.check_candidates(count_min).is_ok() {
                return Ok(());
            }

            // Once only tricky states are missing, no effort goes into solving others.
            needs_tricky = is_even && has_choice;
            batch.extend(self.try_random_state(needs_tricky));
        }
    }

    /// Returns the number of states that are solved together.
    fn batch_len(&self, needs_tricky: bool) -> usize {
        let usual = match self.exercise.problem.question {
            Question::Occur(_) => SHARED_SEARCH_STATES,
            _ => 1,
        };
        // Tricky states may be too rare to fill a batch.
        if needs_tricky {
            usual.min(self.request.count)
        } else {
            usual
        }
    }

    /// Generates one state, and returns it if it is new and meets the conditions.
    fn try_random_state(&mut self, must_be_tricky: bool) -> Option<UnsolvedCandidate> {
        let problem = &self.exercise.problem;
        let [_, steps_max] = problem.steps;
        let n_steps = u64::from(steps_max) + u64::from(self.play.cluster().actor_count());
        self.solver.work += STEP_COST * (n_steps + OVERHEAD_STEPS);

        let state = random_state::generate(self.play, problem, &mut self.rng)?;
        if !self.meets_conditions(&state.world, must_be_tricky) {
            return None;
        }

        let picture = self.scene.given_state_key(&state.world, &state.steps)?;
        let is_new = self.seen.insert(state_key(&picture, &state.world));
        self.n_repeats = if is_new { 0 } else { self.n_repeats + 1 };
        if !is_new || self.request.avoid.contains(&picture) {
            return None;
        }
        Some(UnsolvedCandidate { state, picture })
    }

    /// Checks the conditions that do not depend on the answer.
    fn meets_conditions(&self, world: &World, must_be_tricky: bool) -> bool {
        let problem = &self.exercise.problem;
        let rules = self.play.rules();
        if let Some(given) = &problem.given
            && !given.holds(rules, world, None)
        {
            return false;
        }

        let members = problem.members_in(self.play, world).unwrap_or_default();
        if members.is_empty() || members.len() > MEMBERS_MAX {
            return false;
        }

        match &problem.tricky {
            Some(tricky) if must_be_tricky => members
                .iter()
                .any(|member| tricky.when.holds(rules, world, member.as_ref())),
            _ => true,
        }
    }

    fn solve_batch(&mut self, batch: Vec<UnsolvedCandidate>) -> Result<(), GenerationError> {
        let worlds: Vec<_> = batch.iter().map(|unsolved| &unsolved.state.world).collect();
        let answers = self.solver.solve_all(&worlds);

        for (UnsolvedCandidate { state, picture }, answer) in batch.into_iter().zip(answers) {
            let Some(answer) = answer else { continue };

            // Readers see only the picture, so states that share one must share their answer.
            let looks_same = |candidate: &SolvedCandidate| candidate.picture == picture;
            if let Some(twin) = self.candidates.iter().position(looks_same) {
                if self.candidates[twin].answer.values != answer.values {
                    return Err(self.hidden_values_error(&self.candidates[twin].state, &state));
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
            tricky
                .answer
                .is_none_or(|wanted| *value == Value::Truth(wanted))
                && tricky
                    .when
                    .holds(self.play.rules(), &state.world, member.as_ref())
        })
    }

    fn traits(&self) -> Vec<Traits<'_>> {
        let traits = self.candidates.iter().map(|candidate| Traits {
            answer: &candidate.answer.values,
            is_tricky: candidate.is_tricky,
        });
        traits.collect()
    }

    /// Returns the number of tricky states, if they are too few for `count` variants.
    fn lacks_tricky_cases(&self, count: usize) -> Option<usize> {
        self.exercise.problem.tricky.as_ref()?;
        let n_tricky = self
            .candidates
            .iter()
            .filter(|candidate| candidate.is_tricky)
            .count();
        (n_tricky < count.div_ceil(2)).then_some(n_tricky)
    }

    fn check_candidates(&self, count: usize) -> Result<(), GenerationError> {
        let found = format_count_with_noun(self.candidates.len(), "different state");
        let answers: BTreeSet<_> = self
            .candidates
            .iter()
            .map(|candidate| &candidate.answer.values)
            .collect();

        if answers.len() == 1 && self.candidates.len() > 1 {
            let message = format!("all {found} of this exercise have the same answer");
            let help = "if everything can eventually happen, allow fewer actions after the \
                        question (`after`); otherwise, vary the part of the state that the \
                        question is about";
            return Err(self.shortage_error(message, help));
        }

        if self.candidates.len() < count {
            let message = format!("this exercise needs {count} variants, but has only {found}");
            return Err(self.shortage_error(message, self.help_for_too_few_states()));
        }

        if let Some(n_tricky) = self.lacks_tricky_cases(count) {
            let message = format!(
                "{} variants must have the tricky case, but of {found}, only {n_tricky} do",
                count.div_ceil(2)
            );
            let help = "loosen the tricky case, try another number of random steps (`steps`), or \
                        ask for fewer variants";
            return Err(self.shortage_error(message, help));
        }
        Ok(())
    }

    /// Returns an error about too few good states. If searches failed, its help is about those.
    fn shortage_error(&self, message: String, usual_help: &str) -> GenerationError {
        let help = if let Some(error) = &self.solver.error {
            &format!("some states were skipped because of an error: {error}")
        } else if self.solver.n_unfinished > 0 {
            "some searches did not finish; use fewer actors, allow fewer actions after the \
             question (`after`), or raise the search budget (`budget`)"
        } else {
            usual_help
        };
        GenerationError::new(message, help)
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

    fn hidden_values_error(&self, one: &RandomState, other: &RandomState) -> GenerationError {
        let mut names = BTreeSet::new();
        for actor in self.play.cluster().actors() {
            let values = &one.world.actors[actor].registers;
            let other_values = &other.world.actors[actor].registers;
            let registers = &self.play.rules().role(actor).registers;
            for ((register, value), other_value) in registers.iter().zip(values).zip(other_values) {
                if value != other_value {
                    names.insert(format!("`{}`", register.name));
                }
            }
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
        GenerationError {
            is_ambiguous: true,
            ..GenerationError::new(message, help)
        }
    }

    fn pick_variants(&mut self) -> Vec<SolvedState> {
        // At least half of the variants must be tricky.
        let count = match self.lacks_tricky_cases(self.request.count) {
            Some(n_tricky) => 2 * n_tricky,
            None => self.request.count,
        };
        let mut chosen = select::spread_answers(&self.traits(), count);

        // A Fisher-Yates shuffle, because the order must not give answers away. The first variant
        // stays, because it is on paper and should be tricky.
        for index in (2..chosen.len()).rev() {
            chosen.swap(index, 1 + pick(&mut self.rng, index));
        }

        let play = self.play;
        let rules = self.exercise.problem.setup_rules(play);
        let has_reasons = !self.exercise.why.is_empty();
        let mut variants = Vec::with_capacity(chosen.len());
        for index in chosen {
            let SolvedCandidate { state, answer, .. } = &self.candidates[index];
            let setup =
                moves::encode_moves(rules, play.opening().world(), play.drive(), &state.moves);
            let obstacles = if has_reasons {
                Vec::new()
            } else {
                self.solver.find_obstacles(&state.world, answer)
            };
            variants.push(SolvedState {
                setup: setup.unwrap_or_default(),
                obstacles,
                ..answer.proof.clone()
            });
        }
        variants
    }
}

/// Returns a text that identifies a state, whatever the order of its messages in flight.
fn state_key(picture: &str, world: &World) -> String {
    let flying: BTreeSet<_> = world
        .flying
        .iter()
        .map(|envelope| format!("{:?}", (envelope.from, envelope.to, &envelope.message)))
        .collect();
    format!("{picture}{:?}{flying:?}", world.actors)
}
