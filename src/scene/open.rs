//! Resolves the keys of a scene against its protocol, and turns them into a [`Play`]: the cast, the
//! world in which the slide opens, the seeds, and the story.

use crate::diagnostic::help::Help;
use crate::diagnostic::reader::Reader;
use crate::diagnostic::{Place, suggest, with_article};
use crate::protocol::ablation;
use crate::protocol::cluster::Cluster;
use crate::protocol::evaluate::Computed;
use crate::protocol::program::{Program, RoleId};
use crate::protocol::value::{ACTORS_MAX, ActorId};
use crate::scene::answer;
use crate::scene::cast::{Actor, Cast, RoleNames};
use crate::scene::channels;
use crate::scene::controls::Controls;
use crate::scene::numbers;
use crate::scene::play::{Findings, Play, Protocols};
use crate::scene::schema::{RawCast, RawScene};
use crate::scene::switches;
use crate::scene::written::{
    resolve_budget, resolve_drive, resolve_faults, resolve_limits, resolve_run_query,
    resolve_timings,
};
use crate::simulation::fault::{Fault, FaultSet};
use crate::simulation::settle::Drive;
use crate::simulation::timeline::{Act, Click, Stage, StoryTimes, Timeline};
use crate::simulation::timing::Timing;
use crate::simulation::world::{Rules, Step, World};
use crate::story::clicks::{self, WrittenClick};
use crate::story::perform::perform;
use crate::story::{Story, mistakes};
use crate::table::keyed::Placed;
use crate::words::Words;
use std::sync::Arc;

/// The parts of a deck that its scenes depend on.
#[derive(Clone, Copy)]
pub(crate) struct DeckContext<'a> {
    /// The deck's protocols.
    pub protocols: &'a Protocols,
    /// The words of its language.
    pub words: &'a Arc<Words>,
    /// The display names that it gives to roles.
    pub role_names: &'a RoleNames,
}

/// Resolves the keys of one scene against its protocol.
#[derive(Clone, Copy)]
pub(crate) struct PlayResolver<'a> {
    /// The keys of the scene.
    pub raw: &'a RawScene,
    /// The value of its key `protocol`.
    pub protocol: &'a Placed<String>,
    /// Its cast.
    pub cast: &'a Cast,
    /// The actors that are down from the start.
    pub dead: &'a [Actor],
    /// The deck that it belongs to.
    pub deck: DeckContext<'a>,
    /// The reader of `scenes.toml`, which collects the errors.
    pub reader: &'a Reader,
}

impl PlayResolver<'_> {
    /// Builds the play with a variant for each switch. Returns `None` after errors.
    pub fn build_play(self) -> Option<Play> {
        let mut play = self.build_without_variants()?;

        let build_variant = |raw: &RawScene, reader: &Reader| {
            PlayResolver {
                raw,
                reader,
                ..self
            }
            .build_without_variants()
        };
        (play.switches, play.returnable) =
            switches::build_switch_variants(self.raw, &play, build_variant, self.reader);
        play.switched = program_with_switchable_lines(&play);
        play.numbers = numbers::resolve_numbers(self.raw, &play, self.cast, self.reader);
        Some(play)
    }

    fn build_without_variants(self) -> Option<Play> {
        let PlayResolver { raw, reader, .. } = self;
        let (whole, program) = self.resolve_program()?;
        let cluster = self.resolve_cluster(&program)?;
        let drive = resolve_drive(raw, &program, reader);
        let [whole, program] = [whole, program].map(|program| adapt_to_drive(program, drive));
        let faults = resolve_faults(raw, &program, reader);
        let find = resolve_run_query(raw, &self.protocol.value, &program, reader);
        let budget = resolve_budget(raw, reader);
        let timings = resolve_timings(raw, reader);

        let rules = Rules {
            program: &program,
            cluster: &cluster,
        };
        let dead = self.dead_actor_ids(rules);
        let Opening { start, demo, run } = self.run_start(&dead, rules, drive, &timings[0])?;
        check_isolated_can_heal(faults, &run.world, &start, &raw.start, reader);

        let mut play = Play {
            protocol: self.protocol.value.clone(),
            place: self.protocol.place.clone(),
            about: String::new(),
            words: self.deck.words.clone(),
            whole,
            without: label_names(&raw.without),
            with: label_names(&raw.with),
            changed: None,
            returnable: Vec::new(),
            switched: program.clone(),
            drive,
            faults,
            dead,
            start,
            opening: run.world.clone(),
            timings,
            find,
            told: Vec::new(),
            budget,
            endings: raw.endings.as_ref().map(|word| word.value.clone()),
            answers: answer::resolve_answers(&raw.guess, &program, reader)?,
            controls: Controls::resolve(raw, rules, &run, reader),
            cluster,
            program,
            story: empty_story(run),
            findings: Findings::default(),
            switches: Vec::new(),
            numbers: Vec::new(),
            turned: Vec::new(),
        };

        if raw.story.is_empty() {
            play.narrate_demo(&demo, reader)?;
        } else {
            play.solve_story(&raw.story, reader)?;
        }
        Some(play)
    }

    /// Returns the protocol with all its lines, and without those that the scene leaves out.
    fn resolve_program(self) -> Option<(Arc<Program>, Arc<Program>)> {
        let PlayResolver {
            raw, deck, reader, ..
        } = self;
        let name = self.protocol;

        let Some(program) = deck.protocols.get(&name.value) else {
            let message = format!("there is no protocol `{}`", name.value);
            let remedy = suggest::remedy(&name.value, deck.protocols.keys().map(String::as_str));
            let text = format!("{remedy} (protocols are in protocols/NAME.protocol)");
            return reader
                .mistake(&name.place, message, Help { text, ..remedy })
                .none();
        };

        let mut program = program.clone()?;

        // The sentences of a protocol are in the language of its deck, and use its names.
        let and = deck.words.of("and");

        if program.and != and || !deck.role_names.is_empty() {
            let program = Arc::make_mut(&mut program);
            program.and = and.to_string();
            for role in &mut program.roles {
                role.called = deck.role_names.get(&role.name).cloned();
            }
        }

        // `registers = {}` hides the registers of the protocol.
        if raw.registers.as_ref().is_some_and(Vec::is_empty) {
            for role in &mut Arc::make_mut(&mut program).roles {
                for register in &mut role.registers {
                    register.shown = None;
                }
            }
        }

        let labels = switches::resolve_omitted_labels(&program, &name.value, raw, reader);
        let lacking = if labels.is_empty() {
            program.clone()
        } else {
            Arc::new(ablation::without(&program, &labels))
        };
        Some((program, lacking))
    }

    /// Returns the cast in the order of the program. It is an error if the protocol lacks one of
    /// its roles, or if the cast lacks a role that receives messages.
    fn resolve_cluster(self, program: &Program) -> Option<Cluster> {
        let PlayResolver {
            raw, cast, reader, ..
        } = self;
        let place = &self.protocol.place;
        let mut is_valid = true;

        // An inherited cast has no spans here, but `after` with a protocol is an error anyway.
        let raw_roles = match &raw.cast {
            RawCast::Roles(_, roles) => &roles[..],
            _ => &[],
        };
        for (Placed { value: role, place }, _) in raw_roles {
            if program.role(role).is_none() {
                let message = format!("`{}` has no role `{role}`", self.protocol.value);
                let all = program.roles.iter().map(|role| role.name.as_str());
                reader.mistake(place, message, suggest::remedy(role, all));
                is_valid = false;
            }
        }

        // If a role has a name that the protocol does not know, it may be the one that is missing.
        let has_unknown_roles = !is_valid;
        for (from, to) in channels::of(program).any {
            let index_in_cast = |role: RoleId| cast.role(&program.roles[role].name);

            if let (Some(index), None, false) =
                (index_in_cast(from), index_in_cast(to), has_unknown_roles)
            {
                let place = raw_roles.get(index).map_or(place, |(role, _)| &role.place);
                let (from, to) = (&program.roles[from].name, &program.roles[to].name);
                let message = format!(
                    "{} sends messages to {}, but the cast has none",
                    with_article(from),
                    with_article(to)
                );
                reader.mistake(place, message, format!("add it to the cast: `{to} = 1`"));
                is_valid = false;
            }
        }

        let counts: Vec<u8> = program
            .roles
            .iter()
            .map(|role| cast.role(&role.name).map_or(0, |index| cast.roles[index].1))
            .collect();
        let actors: usize = counts.iter().map(|count| usize::from(*count)).sum();

        if actors > ACTORS_MAX {
            let message = format!("a cast with a protocol has up to {ACTORS_MAX} actors");
            reader.mistake(place, message, "use a smaller cast");
            is_valid = false;
        }

        let limits = resolve_limits(raw, program, reader);
        is_valid.then(|| Cluster::new(&counts, limits))
    }

    fn dead_actor_ids(self, rules: Rules<'_>) -> Vec<ActorId> {
        let dead = self.dead.iter();
        dead.filter_map(|actor| actor_id(rules, self.cast, *actor))
            .collect()
    }

    /// Runs the clicks of `start`, which happen before the slide opens, and parses those of `demo`.
    fn run_start(
        self,
        dead: &[ActorId],
        rules: Rules<'_>,
        drive: Drive,
        timing: &Timing,
    ) -> Option<Opening> {
        let PlayResolver { raw, reader, .. } = self;
        let place = &self.protocol.place;
        let opening = initial_world(rules, dead)
            .map_err(|fault| reader.report(mistakes::fault(rules.program, &fault, place)))
            .ok()?;

        // Both are parsed before either fails, so that all errors are reported.
        let start = parse_clicks(&raw.start, rules, reader);
        let demo = parse_clicks(&raw.demo, rules, reader);
        let (start, demo) = (start?, demo?);

        if let Some((_, place)) = demo.iter().find(|(click, _)| click.at.is_some()) {
            let message = "this demo has times";
            let help = "write a `story` instead, which needs no times; `synod tell SCENE` prints \
                        one to start from";
            reader.warning(place, message, help);
        }

        let stage = Stage {
            rules,
            drive,
            opening: &opening,
            timing,
            has_waits: false,
            told: None,
            is_varied: false,
        };
        let (start, run) = perform(stage, &start, place, reader).ok()?;
        Some(Opening { start, demo, run })
    }
}

/// Returns a story without beats, which stays at the opening.
fn empty_story(run: Timeline) -> Story {
    Story {
        beats: Vec::new(),
        times: StoryTimes::default(),
        run,
        verdict: None,
        endless: None,
    }
}

fn label_names(labels: &[Placed<String>]) -> Vec<String> {
    labels.iter().map(|label| label.value.clone()).collect()
}

/// Removes the queues if readers deliver the messages, because these are then handled as they
/// arrive.
fn adapt_to_drive(program: Arc<Program>, drive: Drive) -> Arc<Program> {
    if drive.is_network() {
        Arc::new(ablation::without_queues(&program))
    } else {
        program
    }
}

/// The clicks before a slide opens, the run that they make, and the clicks of the demo.
struct Opening {
    start: Vec<Click>,
    demo: Vec<(WrittenClick, Place)>,
    run: Timeline,
}

/// Returns the protocol of a scene with all lines that readers may put in.
fn program_with_switchable_lines(play: &Play) -> Arc<Program> {
    if !play.switchable().any(|label| play.lacks(label)) {
        return play.program.clone();
    }

    // Omitted lines that have no switch stay omitted.
    let mut lacking = Vec::new();
    for label in play.whole.labels.iter().filter(|label| play.lacks(label)) {
        if !play.switchable().any(|switched| switched == label) {
            lacking.extend(play.whole.label(label));
        }
    }
    Arc::new(ablation::without(&play.whole, &lacking))
}

/// Parses clicks, and keeps their spans. It parses all of them before it fails, so that all errors
/// are reported.
fn parse_clicks(
    clicks: &[Placed<String>],
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<Vec<(WrittenClick, Place)>> {
    let clicks = clicks::few(clicks, reader);
    let all: Vec<Option<WrittenClick>> = clicks
        .iter()
        .map(|click| clicks::read(click, rules, reader))
        .collect();
    let all: Option<Vec<WrittenClick>> = all.into_iter().collect();

    let places = clicks.iter().map(|click| click.place.clone());
    Some(all?.into_iter().zip(places).collect())
}

fn initial_world(rules: Rules<'_>, dead: &[ActorId]) -> Computed<World> {
    let mut world = World::first(rules)?;
    for actor in dead {
        world.apply(rules, Step::Actor(Fault::Kill, *actor))?;
    }
    Ok(world)
}

/// Reports actors that are isolated when the scene opens and can never be healed.
fn check_isolated_can_heal(
    faults: FaultSet,
    opening: &World,
    start: &[Click],
    raw: &[Placed<String>],
    reader: &Reader,
) {
    if faults.has(Fault::Heal) {
        return;
    }

    for (click, raw) in start.iter().zip(raw) {
        if let Act::Actor(Fault::Isolate, actor) = click.act
            && opening.actors[actor].is_cut_off()
        {
            let message = "this actor is isolated when the slide opens, and nobody can heal it";
            let help = "let readers do it, with `faults = [\"heal\"]`, or make the actor `dead`";
            reader.mistake(&raw.place, message, help);
        }
    }
}

/// Converts an actor of the cast to its id in a run.
fn actor_id(rules: Rules<'_>, cast: &Cast, actor: Actor) -> Option<ActorId> {
    let role = rules.program.role(cast.role_name(actor))?;
    rules.cluster.actor(role, i32::from(actor.number))
}
