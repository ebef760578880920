//! Turns a solved state into a variant: its question, and for each part of it the answer, the
//! reason and a run to watch.

use crate::checker::result::SolvedState;
use crate::deck::code::highlight::escape_html;
use crate::diagnostic::format_thousands;
use crate::protocol::program::{Condition, Expr, LabelId, Program};
use crate::protocol::value::Value;
use crate::protocol::{format, visit};
use crate::scene::ParsedScene;
use crate::scene::exercise::formula::{Formula, Template};
use crate::scene::exercise::variant::{Blank, ExampleRun, Part, Solution, Variant};
use crate::scene::exercise::{Exercise, Question};
use crate::scene::play::Play;
use crate::scene::texts::SceneTexts;
use crate::simulation::moves;
use crate::simulation::story_timing::{self, UnscheduledBeat};
use crate::simulation::world::{Rules, Step, World};
use crate::story::{beats, reading_time_ms};
use crate::words::capitalize_sentences;

/// Builds the variants of one exercise.
#[derive(Clone, Copy)]
pub struct VariantBuilder<'a> {
    scene: &'a ParsedScene,
    play: &'a Play,
    exercise: &'a Exercise,
    texts: &'a SceneTexts,
}

impl<'a> VariantBuilder<'a> {
    /// Returns a builder if the scene is an exercise.
    pub fn new(scene: &'a ParsedScene, texts: &'a SceneTexts) -> Option<VariantBuilder<'a>> {
        Some(VariantBuilder {
            scene,
            play: scene.play.as_ref()?,
            exercise: scene.exercise.as_ref()?,
            texts,
        })
    }

    /// Returns the variants of these states, or `None` if a run in them cannot be replayed.
    pub fn build_all(self, states: &[SolvedState]) -> Option<Vec<Variant>> {
        states.iter().map(|state| self.build(state)).collect()
    }

    fn build(self, solved: &SolvedState) -> Option<Variant> {
        let play = self.play;
        let problem = &self.exercise.problem;
        let mut world = play.opening.clone();
        let setup = self.replay(problem.setup_rules(play), &mut world, &solved.setup)?;
        let mut variant = Variant {
            ask: self.fill(&self.exercise.ask, &world, None),
            world,
            setup,
            parts: Vec::new(),
            runs: Vec::new(),
        };

        let members = problem.members_in(play, &variant.world)?;
        if let Question::Value { value, once: None } = &problem.question {
            self.add_present_values(&mut variant, value, &members)?;
            return Some(variant);
        }

        for (index, member) in members.into_iter().enumerate() {
            let witness = solved.witnesses.get(index)?.as_deref();
            let (run, end) = match witness {
                Some(witness) => self.add_witness(&mut variant, witness)?,
                None => (None, variant.world.clone()),
            };
            let solution = match &problem.question {
                Question::Value { value, .. } => self.solve_value(value, &end, member.as_ref())?,
                _ => Solution::Possible(witness.is_some()),
            };

            let mut part = self.build_part(&variant.world, member, solution, run);
            if part.reason.is_empty() && witness.is_none() {
                let obstacle = solved.obstacles.get(index).copied().flatten();
                part.reason = self.explain_impossibility(obstacle, solved.states);
            } else if part.reason.is_empty()
                && run.is_some()
                && matches!(part.solution, Solution::Possible(_))
            {
                part.reason = escape_html(play.words.text("exercise_possible"));
            }
            variant.parts.push(part);
        }
        Some(variant)
    }

    fn fill(self, template: &Template, world: &World, member: Option<&Value>) -> String {
        let rendered = self.texts.html_of(&template.text);
        template.fill(rendered, self.play.rules(), world, member)
    }

    fn replay(self, rules: Rules<'_>, world: &mut World, run: &[u32]) -> Option<Vec<Step>> {
        let moves = moves::decode_moves(rules, world, self.play.drive, run)?;
        moves::replay_moves(rules, world, &moves, self.play.drive).ok()
    }

    /// Adds the run that proves a "yes". Returns its index, unless it is empty, and its last state.
    fn add_witness(self, variant: &mut Variant, run: &[u32]) -> Option<(Option<usize>, World)> {
        let problem = &self.exercise.problem;
        let (skipped, mut world) = match problem.question {
            Question::Occur(_) => (&[][..], self.play.opening.clone()),
            _ => (&variant.setup[..], variant.world.clone()),
        };
        let steps = self.replay(problem.search_rules(self.play), &mut world, run)?;
        if steps.is_empty() {
            return Some((None, world));
        }
        variant.runs.push(self.build_run(skipped, &steps)?);
        Some((Some(variant.runs.len() - 1), world))
    }

    /// Adds the parts that ask for values of the given state. They share the run that leads to it.
    fn add_present_values(
        self,
        variant: &mut Variant,
        value: &Formula,
        members: &[Option<Value>],
    ) -> Option<()> {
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
                } if self.scene.sequence_diagram.is_some() => {
                    on_lines.push((member.as_ref(), blank));
                }
                _ => {
                    let part = self.build_part(&variant.world, member.clone(), solution, run);
                    variant.parts.push(part);
                }
            }
        }

        self.add_changes_on_lines(variant, &on_lines, run)?;
        (!variant.parts.is_empty()).then_some(())
    }

    /// A sequence diagram shows a value whenever it changes, so each change of one of these blanks
    /// becomes a part. Each blank comes with the member that it is about.
    fn add_changes_on_lines(
        self,
        variant: &mut Variant,
        blanks: &[(Option<&Value>, Blank)],
        run: Option<usize>,
    ) -> Option<()> {
        let rules = self.play.rules();
        let mut world = self.play.opening.clone();
        for (index, step) in variant.setup.iter().enumerate() {
            let before = world.clone();
            let outcome = world.apply(rules, *step).ok()??;
            for (member, blank) in blanks {
                let text = self.format_blank(&world, *blank)?;
                if Some(&text) == self.format_blank(&before, *blank).as_ref() {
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
        Some(())
    }

    fn solve_value(
        self,
        formula: &Formula,
        world: &World,
        subject: Option<&Value>,
    ) -> Option<Solution> {
        let rules = self.play.rules();
        let value = formula.evaluate(rules, world, subject).ok()?;
        let blank = self.scene.find_blank(formula, world, subject);
        let text = match blank {
            Some(blank) => self.format_blank(world, blank)?,
            None => format::format_value(rules.program, rules.cluster, &value),
        };
        Some(Solution::Value { text, blank })
    }

    fn format_blank(self, world: &World, blank: Blank) -> Option<String> {
        let Rules { program, cluster } = self.play.rules();
        let registers = &world.actors[blank.actor].registers;
        format::format_register(program, cluster, blank.actor, registers, blank.register)
    }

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
        let words = &self.play.words;
        if let Some(line) = obstacle.and_then(|label| find_labelled_line(&self.play.program, label))
        {
            let text = escape_html(words.text("exercise_prevented"));
            return format!("{text} <code>{}</code>", escape_html(line));
        }
        let searched = format_thousands(n_states);
        escape_html(&words.format_text("exercise_searched", &[("states", &searched)]))
    }

    /// Narrates and schedules `steps`, which follow the `skipped` ones from the opening.
    fn build_run(self, skipped: &[Step], steps: &[Step]) -> Option<ExampleRun> {
        let play = self.play;
        let rules = play.rules();
        let mut world = play.opening.clone();
        for step in skipped {
            world.apply(rules, *step).ok()?;
        }
        let beats = beats::split_into_beats(&play.words, rules, play.drive, &world, steps).ok()?;
        for step in steps {
            world.apply(rules, *step).ok()?;
        }

        let shown = beats.iter().map(|(beat, steps)| (&steps[..], &*beat.text));
        let all = [(skipped, "")].into_iter().chain(shown);
        let all = all.map(|(steps, text)| UnscheduledBeat {
            steps,
            reading_ms: reading_time_ms(text),
            real_timing: None,
        });
        Some(ExampleRun {
            schedule: story_timing::schedule_story(rules, &play.opening, all).ok()?,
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
        let play = self.play.as_ref()?;
        let Expr::RegisterOf(owner, _, register) = &value.body else {
            return None;
        };

        // Time lines have no place for a value that is still to come.
        let question = &self.exercise.as_ref()?.problem.question;
        if self.sequence_diagram.is_some()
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
        let is_drawn_as_text = self.sequence_diagram.is_some()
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
