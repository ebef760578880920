//! Turns a solved state into a variant: its question, and for each part of it the answer, the
//! reason and a run to watch.
//!
//! The checker records runs as encoded moves. They are replayed here, to get the states that
//! questions are about and the steps that readers watch.

use crate::ParsedScene;
use crate::exercise::formula::{Formula, Template};
use crate::exercise::variant::{Blank, ExampleRun, Part, Solution, Variant};
use crate::exercise::{Exercise, Question};
use crate::play::Play;
use crate::texts::SceneTexts;
use checker::result::SolvedState;
use diagnostic::format_thousands;
use markup::code::highlight::escape_html;
use protocol::program::{Condition, Expr, LabelId, Program};
use protocol::value::Value;
use protocol::{format, visit};
use simulation::moves;
use simulation::story_timing::{self, UnscheduledBeat};
use simulation::world::{Rules, Step, World};
use story::{beats, reading_time_ms};
use words::capitalize_sentences;

/// Builds the variants of one exercise.
#[derive(Clone, Copy)]
pub struct VariantBuilder<'a> {
    scene: &'a ParsedScene,
    play: &'a Play,
    exercise: &'a Exercise,
    texts: &'a SceneTexts,
}

/// Why a solved state gives no variant.
enum VariantError {
    /// One of its runs cannot be decoded, replayed or scheduled.
    InvalidRun,
    /// It has fewer search results than the question has parts.
    MissingSearchResult,
    /// A formula or a register has no value to show.
    NoValue,
    /// The question has no parts in this state.
    NothingToAsk,
}

/// The outcome of the run that proves a "yes".
struct ReplayedWitness {
    /// Its index among the runs of the variant; `None` if there are no steps to watch.
    run: Option<usize>,
    /// Its last state.
    end: World,
}

/// A register to ask about on a time line of a sequence diagram.
struct TimeLineBlank<'a> {
    /// The member that the question is about, if it ranges over several.
    member: Option<&'a Value>,
    blank: Blank,
}

impl<'a> VariantBuilder<'a> {
    /// Returns a builder if the scene is an exercise.
    pub fn new(scene: &'a ParsedScene, texts: &'a SceneTexts) -> Option<VariantBuilder<'a>> {
        Some(VariantBuilder {
            scene,
            play: scene.play()?,
            exercise: scene.exercise()?,
            texts,
        })
    }

    /// Returns the variants of these states, or `None` if any of them does not fit the exercise.
    pub fn build_all(self, states: &[SolvedState]) -> Option<Vec<Variant>> {
        states.iter().map(|state| self.build(state).ok()).collect()
    }

    /// Replays the setup to reach the state that readers are given, and adds a part for each member
    /// that the question ranges over. A question without members has the single member `None`.
    fn build(self, solved: &SolvedState) -> Result<Variant, VariantError> {
        let play = self.play;
        let problem = &self.exercise.problem;
        let mut world = play.opening().world().clone();
        let setup = self.replay(problem.setup_rules(play), &mut world, &solved.setup)?;
        let mut variant = Variant {
            ask: self.fill(&self.exercise.ask, &world, None),
            world,
            setup,
            parts: Vec::new(),
            runs: Vec::new(),
        };

        let members = problem
            .members_in(play, &variant.world)
            .ok_or(VariantError::NoValue)?;
        if let Question::Value { value, once: None } = &problem.question {
            self.add_present_values(&mut variant, value, &members)?;
        } else {
            for (index, member) in members.into_iter().enumerate() {
                self.add_searched_part(&mut variant, solved, index, member)?;
            }
        }
        Ok(variant)
    }

    /// Adds the part at `index`, whose answer depends on whether the checker has found a witness.
    fn add_searched_part(
        self,
        variant: &mut Variant,
        solved: &SolvedState,
        index: usize,
        member: Option<Value>,
    ) -> Result<(), VariantError> {
        let Some(witness) = solved.witnesses.get(index) else {
            return Err(VariantError::MissingSearchResult);
        };
        let is_possible = witness.is_some();
        let ReplayedWitness { run, end } = match witness {
            Some(moves) => self.add_witness(variant, moves)?,
            None => ReplayedWitness {
                run: None,
                end: variant.world.clone(),
            },
        };
        let solution = match &self.exercise.problem.question {
            Question::Value { value, .. } => self.solve_value(value, &end, member.as_ref())?,
            _ => Solution::Possible(is_possible),
        };

        // The author's reason takes precedence over a generated one.
        let mut part = self.build_part(&variant.world, member, solution, run);
        if part.reason.is_empty() {
            if !is_possible {
                let obstacle = solved.obstacles.get(index).copied().flatten();
                part.reason = self.explain_impossibility(obstacle, solved.states);
            } else if run.is_some() && matches!(part.solution, Solution::Possible(_)) {
                part.reason = escape_html(self.play.words().text("exercise_possible"));
            }
        }
        variant.parts.push(part);
        Ok(())
    }

    /// Returns the HTML of an author's text, with the values of its formulas in `world`.
    fn fill(self, template: &Template, world: &World, member: Option<&Value>) -> String {
        let rendered = self.texts.html_of(&template.text);
        template.fill(rendered, self.play.rules(), world, member)
    }

    /// Applies the encoded moves of `run` to `world`, and returns the steps that they stand for.
    fn replay(
        self,
        rules: Rules<'_>,
        world: &mut World,
        run: &[u32],
    ) -> Result<Vec<Step>, VariantError> {
        let drive = self.play.drive();
        let moves =
            moves::decode_moves(rules, world, drive, run).ok_or(VariantError::InvalidRun)?;
        moves::replay_moves(rules, world, &moves, drive).map_err(|_| VariantError::InvalidRun)
    }

    /// Replays the run that proves a "yes", and adds it to the variant unless it is empty.
    fn add_witness(
        self,
        variant: &mut Variant,
        run: &[u32],
    ) -> Result<ReplayedWitness, VariantError> {
        let problem = &self.exercise.problem;
        let (skipped, mut world) = match problem.question {
            Question::Occur(_) => (&[][..], self.play.opening().world().clone()),
            _ => (&variant.setup[..], variant.world.clone()),
        };
        let steps = self.replay(problem.search_rules(self.play), &mut world, run)?;
        if steps.is_empty() {
            return Ok(ReplayedWitness {
                run: None,
                end: world,
            });
        }

        let index = variant.runs.len();
        variant.runs.push(self.build_run(skipped, &steps)?);
        Ok(ReplayedWitness {
            run: Some(index),
            end: world,
        })
    }

    /// Adds the parts that ask for values of the given state. They share the run that leads to it.
    fn add_present_values(
        self,
        variant: &mut Variant,
        value: &Formula,
        members: &[Option<Value>],
    ) -> Result<(), VariantError> {
        // The choices of initial values are not shown as a part of the run.
        let rules = self.play.rules();
        let n_choices = variant
            .setup
            .iter()
            .take_while(|step| chooses_initial_value(rules, **step))
            .count();
        let (choices, steps) = variant.setup.split_at(n_choices);
        if !steps.is_empty() {
            variant.runs.push(self.build_run(choices, steps)?);
        }
        let run = variant.runs.len().checked_sub(1);

        let mut on_lines = Vec::new();
        for member in members {
            let solution = self.solve_value(value, &variant.world, member.as_ref())?;
            match solution {
                Solution::Value {
                    blank: Some(blank), ..
                } if self.scene.sequence_diagram().is_some() => {
                    on_lines.push(TimeLineBlank {
                        member: member.as_ref(),
                        blank,
                    });
                }
                _ => {
                    let part = self.build_part(&variant.world, member.clone(), solution, run);
                    variant.parts.push(part);
                }
            }
        }

        self.add_changes_on_lines(variant, &on_lines, run)?;
        if variant.parts.is_empty() {
            return Err(VariantError::NothingToAsk);
        }
        Ok(())
    }

    /// A sequence diagram shows a value whenever it changes, so each change of one of these blanks
    /// becomes a part.
    fn add_changes_on_lines(
        self,
        variant: &mut Variant,
        blanks: &[TimeLineBlank<'_>],
        run: Option<usize>,
    ) -> Result<(), VariantError> {
        let rules = self.play.rules();
        let mut world = self.play.opening().world().clone();
        for (index, step) in variant.setup.iter().enumerate() {
            let before = world.clone();
            let Ok(Some(outcome)) = world.apply(rules, *step) else {
                return Err(VariantError::InvalidRun);
            };

            for TimeLineBlank { member, blank } in blanks {
                let text = self.format_blank(&world, *blank)?;
                let text_before = self.format_blank(&before, *blank);
                if text_before.is_ok_and(|earlier| earlier == text) {
                    continue;
                }

                let step = Some(index);
                let blank = Some(Blank { step, ..*blank });
                let solution = Solution::Value { text, blank };
                let mut part = self.build_part(&world, member.cloned(), solution, run);
                let sentence = escape_html(&capitalize_sentences(&outcome.sentence));
                part.reason = format!("{sentence} {}", part.reason).trim().to_string();
                variant.parts.push(part);
            }
        }
        Ok(())
    }

    /// Evaluates `formula`. The value of a visible register is formatted as in the picture.
    fn solve_value(
        self,
        formula: &Formula,
        world: &World,
        subject: Option<&Value>,
    ) -> Result<Solution, VariantError> {
        let rules = self.play.rules();
        let value = formula
            .evaluate(rules, world, subject)
            .map_err(|_| VariantError::NoValue)?;
        let blank = self.scene.find_blank(formula, world, subject);
        let text = match blank {
            Some(blank) => self.format_blank(world, blank)?,
            None => format::format_value(rules.program, rules.cluster, &value),
        };
        Ok(Solution::Value { text, blank })
    }

    fn format_blank(self, world: &World, blank: Blank) -> Result<String, VariantError> {
        let Rules { program, cluster } = self.play.rules();
        let registers = &world.actors[blank.actor].registers;
        format::format_register(program, cluster, blank.actor, registers, blank.register)
            .ok_or(VariantError::NoValue)
    }

    /// Builds a part with its label, and with the first of the author's reasons that applies.
    fn build_part(
        self,
        world: &World,
        member: Option<Value>,
        solution: Solution,
        run: Option<usize>,
    ) -> Part {
        let rules = self.play.rules();
        let subject = member.as_ref();
        let label = match (&self.exercise.label, subject) {
            (Some(label), _) => self.fill(label, world, subject),
            (None, Some(member)) => {
                escape_html(&format::format_value(rules.program, rules.cluster, member))
            }
            (None, None) => String::new(),
        };

        let reasons = match solution {
            Solution::Possible(true) => &self.exercise.because,
            _ => &self.exercise.why,
        };
        let reason = reasons.iter().find(|reason| match &reason.when {
            Some(condition) => condition.holds(rules, world, subject),
            None => true,
        });
        Part {
            label,
            solution,
            reason: reason.map_or(String::new(), |reason| {
                self.fill(&reason.say, world, subject)
            }),
            run,
            member,
        }
    }

    /// Returns the reason for a "no" if the author gives none.
    fn explain_impossibility(self, obstacle: Option<LabelId>, n_states: u64) -> String {
        let words = self.play.words();
        if let Some(line) =
            obstacle.and_then(|label| find_labelled_line(self.play.program(), label))
        {
            let text = escape_html(words.text("exercise_prevented"));
            return format!("{text} <code>{}</code>", escape_html(line));
        }
        let searched = format_thousands(n_states);
        escape_html(&words.format_text("exercise_searched", &[("states", &searched)]))
    }

    /// Narrates and schedules `steps`, which follow the `skipped` ones from the opening.
    fn build_run(self, skipped: &[Step], steps: &[Step]) -> Result<ExampleRun, VariantError> {
        let play = self.play;
        let rules = play.rules();
        let mut world = play.opening().world().clone();
        apply_steps(rules, &mut world, skipped)?;
        let beats = beats::split_into_beats(play.words(), rules, play.drive(), &world, steps)
            .map_err(|_| VariantError::InvalidRun)?;
        apply_steps(rules, &mut world, steps)?;

        // A schedule starts at the opening, so the skipped steps form a first beat without text.
        let shown = beats.iter().map(|(beat, steps)| (&steps[..], &*beat.text));
        let all_beats = [(skipped, "")].into_iter().chain(shown);
        let unscheduled = all_beats.map(|(steps, text)| UnscheduledBeat {
            steps,
            reading_ms: reading_time_ms(text),
            real_timing: None,
        });
        let schedule = story_timing::schedule_story(rules, play.opening().world(), unscheduled)
            .map_err(|_| VariantError::InvalidRun)?;

        Ok(ExampleRun {
            schedule,
            sentences: beats.into_iter().map(|(beat, _)| beat.text).collect(),
            end: world,
        })
    }
}

impl ParsedScene {
    /// Returns the register that a value names, if the picture shows it as text.
    pub(crate) fn find_blank(
        &self,
        Formula(value): &Formula,
        world: &World,
        member: Option<&Value>,
    ) -> Option<Blank> {
        let play = self.play()?;
        let Expr::RegisterOf(owner, _, register) = &value.body else {
            return None;
        };

        // Time lines have no place for a value that is still to come.
        let question = &self.exercise()?.problem.question;
        if self.sequence_diagram().is_some()
            && matches!(question, Question::Value { once: Some(_), .. })
        {
            return None;
        }

        let formula = Formula(Condition {
            body: (**owner).clone(),
            ..value.clone()
        });
        let Ok(Value::Actor(actor)) = formula.evaluate(play.rules(), world, member) else {
            return None;
        };

        let role = play.rules().role(actor);
        let name = role.registers[*register].name.as_str();
        let is_drawn_as_text = self.sequence_diagram().is_some()
            || !matches!(
                world.actors[actor].registers[*register],
                Value::List(_) | Value::Set(_)
            );
        let is_shown = self.shown_register_names().contains(&(&role.name, name));
        (is_shown && is_drawn_as_text).then_some(Blank {
            actor,
            register: *register,
            step: None,
        })
    }
}

fn apply_steps(rules: Rules<'_>, world: &mut World, steps: &[Step]) -> Result<(), VariantError> {
    for step in steps {
        world
            .apply(rules, *step)
            .map_err(|_| VariantError::InvalidRun)?;
    }
    Ok(())
}

fn chooses_initial_value(rules: Rules<'_>, step: Step) -> bool {
    let Step::Do(actor, choice) = step else {
        return false;
    };
    let rule = &rules.role(actor).rules[choice.rule];
    rule.register_chosen_at_start().is_some()
}

/// Returns the first guard or statement with this label, as it is written.
fn find_labelled_line(program: &Program, label: LabelId) -> Option<&str> {
    let mut starts = Vec::new();
    for rule in program.rules() {
        let guards = rule
            .guards
            .iter()
            .filter(|guard| guard.label == Some(label));
        starts.extend(guards.map(|guard| guard.range.start));
        visit::walk_statements(&rule.body, &mut |statement| {
            if statement.label == Some(label) {
                starts.push(statement.range.start);
            }
        });
    }

    let text = &program.source.text;
    let before = &text[..*starts.first()?];
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let up_to_label = text[line_start..].split(['\n', '@']).next()?;
    Some(up_to_label.trim())
}
