//! Resolves the keys of a scene against its protocol, and turns them into a [`Play`]: the cast, the
//! world in which the slide opens, the seeds, and the story.

use crate::answer;
use crate::cast::{Actor, Cast, RoleNames};
use crate::channels;
use crate::parse::control_keys::resolve_controls;
use crate::parse::options::{
    compile_dare_goal, is_condition, resolve_allowed_faults, resolve_budget, resolve_drive,
    resolve_find_or_dare, resolve_limits, resolve_timings,
};
use crate::parse::{numbers, switches};
use crate::play::initial_world;
use crate::play::{Interaction, Opening, Play, PlayParts, Protocols, SearchSettings, Switches};
use crate::roster::Roster;
use crate::schema::{RawCast, RawScene};
use deck::settings::RoleSettings;
use diagnostic::help::Help;
use diagnostic::reader::Reader;
use diagnostic::{Span, suggest, with_article};
use markup::value_names::ValueNames;
use protocol::cluster::Cluster;
use protocol::phrases::Phrases;
use protocol::program::Program;
use protocol::sole_actors::find_ambiguous_uses;
use protocol::value::{ACTORS_MAX, ActorId};
use simulation::fault::{Fault, FaultSet};
use simulation::settle::Drive;
use simulation::timeline::{Click, ClickAction, RunConfig, Timeline};
use simulation::timing::Timing;
use simulation::world::{Rules, World};
use std::sync::Arc;
use story::clicks::{self, RawClick};
use story::errors;
use story::playback::play_clicks;
use table::toml_reader::Spanned;
use table::translation::Translation;
use words::Words;

/// The parts of a deck that its scenes depend on.
#[derive(Clone, Copy)]
pub struct SceneEnvironment<'a> {
    /// The deck's protocols.
    pub protocols: &'a Protocols,
    /// The words of its language.
    pub words: &'a Arc<Words>,
    /// The display names that it gives to roles.
    pub role_names: &'a RoleNames,
    /// Those that it gives to values.
    pub value_names: &'a ValueNames,
    /// What it says about the looks of roles.
    pub role_settings: &'a [RoleSettings],
    /// The translation of its texts, unless it is built in its own language.
    pub translation: Option<&'a Translation>,
}

impl SceneEnvironment<'_> {
    /// Returns the compiled protocol with this name, and reports an error if the deck has none.
    pub(crate) fn find_protocol(
        self,
        name: &Spanned<String>,
        reader: &Reader,
    ) -> Option<Arc<Program>> {
        let Some(program) = self.protocols.get(&name.value) else {
            let message = format!("unknown protocol `{}`", name.value);
            let remedy =
                suggest::unknown_name_help(&name.value, self.protocols.keys().map(String::as_str));
            let text = format!("{remedy} (protocols are in protocols/NAME.protocol)");
            return reader
                .error(&name.span, message, Help { text, ..remedy })
                .into_none();
        };

        // A protocol with errors has no program, and they have been reported with its file.
        program.clone()
    }
}

/// Resolves the keys of one scene against its protocol.
#[derive(Clone, Copy)]
pub(crate) struct PlayResolver<'a> {
    /// The keys of the scene.
    pub raw: &'a RawScene,
    /// The value of its key `protocol`.
    pub protocol: &'a Spanned<String>,
    /// Its cast.
    pub cast: &'a Cast,
    /// The actors that are down from the start.
    pub dead: &'a [Actor],
    /// The deck that it belongs to.
    pub deck: SceneEnvironment<'a>,
    /// The reader of `scenes.toml`, which collects the errors.
    pub reader: &'a Reader,
}

impl PlayResolver<'_> {
    /// Builds the play, and a variant for each switch. Returns `None` after errors.
    pub fn build_play(self) -> Option<(Play, Vec<Play>)> {
        let mut play = self.build_play_without_variants()?;

        let build_variant = |raw: &RawScene, reader: &Reader| {
            PlayResolver {
                raw,
                reader,
                ..self
            }
            .build_play_without_variants()
        };
        let (variants, restorable_labels) =
            switches::build_switch_variants(self.raw, &play, build_variant, self.reader);
        play.offer_switches(&variants, restorable_labels);
        let numbers = numbers::resolve_adjustable_numbers(self.raw, &play, self.cast, self.reader);
        play.offer_numbers(numbers);
        Some((play, variants))
    }

    fn build_play_without_variants(self) -> Option<Play> {
        let PlayResolver { raw, reader, .. } = self;
        let mut switches = self.resolve_switches()?;
        let cluster = self.resolve_cluster(switches.active())?;
        let drive = resolve_drive(raw, switches.active(), reader);
        // A message that a reader delivers is handled as it arrives.
        if drive.has_manual_delivery() {
            switches.remove_queues();
        }

        let faults = resolve_allowed_faults(raw, switches.active(), reader);
        let search = self.resolve_search(&mut switches, &cluster)?;
        let program = switches.active();
        let timings = resolve_timings(raw, program, reader);

        let rules = Rules {
            program,
            cluster: &cluster,
        };
        let roster = Roster::new(self.cast, rules);
        let dead = self.dead_actor_ids(&roster);
        let StartClicks { start, demo, run } =
            self.run_start_clicks(&dead, rules, drive, &timings[0])?;
        report_unhealable_isolation(faults, &run.world, &start, &raw.start, reader);

        let interaction = Interaction {
            drive,
            faults,
            timings,
            answers: answer::resolve_answers(&raw.guess, program, reader)?,
            controls: resolve_controls(raw, rules, switches.full(), &run, drive, faults, reader),
        };
        let mut play = Play::new(PlayParts {
            roster,
            protocol: self.protocol.clone(),
            words: self.deck.words.clone(),
            switches,
            cluster,
            opening: Opening::new(dead, start, run.world.clone()),
            opening_run: run,
            interaction,
            search,
        });

        if raw.story.is_empty() {
            play.narrate_demo(&demo, reader)?;
        } else {
            play.find_run_matching_story(&raw.story, reader)?;
        }
        Some(play)
    }

    /// Resolves what the scene asks of the model checker. A `dare` may be a condition instead of
    /// the name of a claim, and is then added to the protocol as a goal.
    fn resolve_search(self, switches: &mut Switches, cluster: &Cluster) -> Option<SearchSettings> {
        let PlayResolver { raw, reader, .. } = self;
        let program = switches.active();
        if let Some(condition) = &raw.dare
            && is_condition(&condition.value, program)
        {
            let goal = compile_dare_goal(condition, program, cluster, self.deck.words, reader)?;
            switches.add_goal(goal);
        }
        Some(SearchSettings::new(
            resolve_find_or_dare(raw, &self.protocol.value, switches.active(), reader),
            resolve_budget(raw, reader),
            raw.endings.as_ref().map(|word| word.value.clone()),
        ))
    }

    /// Looks up the protocol, adapts it to the deck and the cast, and applies `without` and `with`.
    fn resolve_switches(self) -> Option<Switches> {
        let PlayResolver {
            raw, deck, reader, ..
        } = self;
        let name = self.protocol;
        let compiled = deck.find_protocol(name, reader)?;
        let mut program = compiled.clone();

        // The sentences of a protocol are in the language of its deck, and use its names.
        let and = deck.words.text("and");

        let phrase = |name| deck.words.text(name).to_string();
        let phrases = Phrases {
            gets: phrase("step_gets"),
            runs: phrase("step_runs"),
            changes: phrase("step_changes"),
            sets: phrase("step_sets"),
            clears: phrase("step_clears"),
            sends: phrase("step_sends"),
        };
        let own = Arc::make_mut(&mut program);
        own.and_template = and.to_string();
        own.phrases = phrases.into();
        for role in &mut own.roles {
            role.called = deck.role_names.get(&role.name).cloned();
            // A role that the cast leaves out has no actors.
            let index = self.cast.role_index(&role.name);
            own.scene_cast
                .push(index.map_or(0, |index| self.cast.role_size(index)));
        }

        // `registers = {}` hides the registers of the protocol.
        if raw.registers.as_ref().is_some_and(Vec::is_empty) {
            for role in &mut Arc::make_mut(&mut program).roles {
                for register in &mut role.registers {
                    register.shown = None;
                }
            }
        }

        let changes = switches::resolve_line_changes(&program, &name.value, raw, reader);
        Some(Switches::new(compiled, program, changes))
    }

    /// Returns the cast in the order of the program. It is an error if the protocol lacks one of
    /// its roles, or if the cast lacks a role that receives messages.
    fn resolve_cluster(self, program: &Program) -> Option<Cluster> {
        let PlayResolver { raw, reader, .. } = self;
        let place = &self.protocol.span;

        // If a role has a name that the protocol does not know, it may be the one that is missing.
        let mut is_valid =
            self.check_roles_exist(program) && self.check_receivers_are_cast(program);

        let counts = &program.scene_cast;
        for error in find_ambiguous_uses(program, counts) {
            reader.report(error.with_related_span(place.clone(), "in this scene"));
            is_valid = false;
        }
        let actors: usize = counts.iter().map(|count| usize::from(*count)).sum();

        if actors > ACTORS_MAX {
            let message = format!("a scene that plays can have at most {ACTORS_MAX} actors");
            reader.error(place, message, "use a smaller cast");
            is_valid = false;
        }

        let limits = resolve_limits(raw, program, reader);
        is_valid.then(|| Cluster::new(counts, limits))
    }

    /// Reports the roles of the cast that the protocol lacks. Returns whether there are none.
    fn check_roles_exist(self, program: &Program) -> bool {
        let mut is_valid = true;
        for (name, _) in written_roles(self.raw) {
            let role = &name.value;
            if program.find_role(role).is_none() {
                let message = format!("`{}` has no role `{role}`", self.protocol.value);
                let all = program.roles.iter().map(|role| role.name.as_str());
                let help = suggest::unknown_name_help(role, all);
                self.reader.error(&name.span, message, help);
                is_valid = false;
            }
        }
        is_valid
    }

    /// Reports the roles that get messages but have no actors. Returns whether there are none.
    fn check_receivers_are_cast(self, program: &Program) -> bool {
        let mut is_valid = true;
        for (sender, receiver) in channels::infer_channels_from_sends(program).any {
            let from = &program.roles[sender].name;
            let to = &program.roles[receiver].name;
            if let Some(index) = self.cast.role_index(from)
                && self.cast.role_index(to).is_none()
            {
                let mut entries = self.cast.roles().zip(written_roles(self.raw));
                let written = entries.find_map(|(role, entry)| (role == index).then_some(entry));
                let span = written.map_or(&self.protocol.span, |(role, _)| &role.span);
                let message = format!(
                    "{} sends messages to {}, but the cast has none",
                    with_article(from),
                    with_article(to)
                );
                let help = format!("add it to the cast: `{to} = 1`");
                self.reader.error(span, message, help);
                is_valid = false;
            }
        }
        is_valid
    }

    fn dead_actor_ids(self, roster: &Roster) -> Vec<ActorId> {
        let dead = self.dead.iter();
        dead.filter(|actor| roster.contains(**actor))
            .map(|actor| roster.id(*actor))
            .collect()
    }

    /// Runs the clicks of `start`, which happen before the slide opens, and parses those of `demo`.
    fn run_start_clicks(
        self,
        dead: &[ActorId],
        rules: Rules<'_>,
        drive: Drive,
        timing: &Timing,
    ) -> Option<StartClicks> {
        let PlayResolver { raw, reader, .. } = self;
        let place = &self.protocol.span;
        let opening = match initial_world(rules, dead) {
            Ok(world) => world,
            Err(error) => {
                let diagnostic = errors::runtime_error_diagnostic(rules.program, &error, place);
                reader.report(diagnostic);
                return None;
            }
        };

        // Both are parsed before either fails, so that all errors are reported.
        let start = parse_clicks(&raw.start, rules, reader);
        let demo = parse_clicks(&raw.demo, rules, reader);
        let start = start?;
        let demo = demo?;

        if let Some((_, place)) = demo.iter().find(|(click, _)| click.time_ms.is_some()) {
            let message = "this demo has hard-coded times";
            let help =
                "write a `story` instead, which needs no times; `synod tell SCENE` prints a draft";
            reader.warning(place, message, help);
        }

        let config = RunConfig {
            rules,
            drive,
            opening: &opening,
            timing,
            has_timers: false,
            story: None,
            randomizes_initial_values: false,
        };
        let (start, run) = play_clicks(config, &start, place, reader).ok()?;
        Some(StartClicks { start, demo, run })
    }
}

/// Returns the entries of `cast`. An inherited cast has none, but `after` with a protocol is an
/// error anyway.
fn written_roles(raw: &RawScene) -> &[(Spanned<String>, u32)] {
    match &raw.cast {
        RawCast::Roles(_, roles) => roles,
        _ => &[],
    }
}

/// The clicks before a slide opens, the run that they make, and the clicks of the demo.
struct StartClicks {
    start: Vec<Click>,
    demo: Vec<(RawClick, Span)>,
    run: Timeline,
}

/// Parses clicks, and keeps their spans. It parses all of them before it fails, so that all errors
/// are reported.
fn parse_clicks(
    clicks: &[Spanned<String>],
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<Vec<(RawClick, Span)>> {
    let clicks = clicks::truncate_and_report_excess_clicks(clicks, reader);
    let all: Vec<Option<RawClick>> = clicks
        .iter()
        .map(|click| clicks::parse_click(click, rules, reader))
        .collect();
    let all: Option<Vec<RawClick>> = all.into_iter().collect();

    let places = clicks.iter().map(|click| click.span.clone());
    Some(all?.into_iter().zip(places).collect())
}

/// Reports actors that are isolated when the scene opens and can never be healed.
fn report_unhealable_isolation(
    faults: FaultSet,
    opening: &World,
    start: &[Click],
    raw: &[Spanned<String>],
    reader: &Reader,
) {
    if faults.contains(Fault::Heal) {
        return;
    }

    for (click, raw) in start.iter().zip(raw) {
        if let ClickAction::ActorFault(Fault::Isolate, actor) = click.action
            && opening.actors[actor].is_disconnected()
        {
            let message =
                "this actor is isolated when the slide opens, and readers cannot reconnect it";
            let help = "let them reconnect it with `faults = [\"heal\"]`, or make the actor `dead`";
            reader.error(&raw.span, message, help);
        }
    }
}
