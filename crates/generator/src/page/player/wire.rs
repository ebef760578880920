//! Turns a scene into the JSON from which `web/player/` plays it.
//!
//! It contains the protocol as [`Program`] serializes it. `WireScene` in `web/player/types.js`
//! describes that, and everything else that [`serialize_scene_for_player`] adds. Every page carries
//! this JSON, so most records are arrays, and empty fields are left out.
//!
//! Expressions and statements reach the page as data, which the player evaluates, and not as
//! JavaScript. So no text in a protocol can make a page do anything that the player does not know,
//! and Rust does not have to write a second language.

use crate::moment::equality;
use crate::protocol::claim::ClaimKind;
use crate::protocol::evaluate::{ActionChoice, SENDS_MAX};
use crate::protocol::format;
use crate::protocol::program::{ClaimId, Condition, Expr, Program};
use crate::protocol::value::LIST_MAX;
use crate::scene::controls::{Button, Controls};
use crate::scene::picture::callout::Callout;
use crate::scene::picture::palette::Fill;
use crate::scene::play::Play;
use crate::scene::run::{DareSolution, Run, verdict};
use crate::scene::{Scene, View};
use crate::simulation::claims;
use crate::simulation::fault::{FAULTS, FaultTarget};
use crate::simulation::settle::{ACTS_MAX, Drive};
use crate::simulation::story_timing::TIMED_ACTION_GAP_MS;
use crate::simulation::timeline::{
    Click, ClickAction, EVENTS_MAX, MESSAGES_MAX, RUN_MS_MAX, StorySchedule, TRAVEL_MS,
};
use crate::simulation::timing::FIFO_GAP_MS;
use crate::story::{RunVerdict, Story, Until};
use serde_json::{Map, Value, json};

/// The purpose for which a page plays a scene.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SceneMode {
    /// A reader plays the scene as it is written.
    Playing,
    /// An author records a new story: the old one is left out, and every fault is offered.
    Recording,
}

/// Serializes a scene for the player, if it plays.
pub fn serialize_scene_for_player(scene: &Scene, mode: SceneMode) -> Option<Value> {
    let run = scene.run.as_ref()?;
    let mut fields = serialize_run_without_variants(run);
    let number_variants = (scene.number_variants.iter())
        .filter_map(|it| Some(serialize_number_variant(it, it.run.as_ref()?, &fields)));
    let switches: Vec<Value> = serialize_switchable_lines(run)
        .into_iter()
        .chain(number_variants)
        .collect();

    // This comes after the variants, which list their differences from the original fields.
    if mode == SceneMode::Recording {
        for name in ["told", "found", "dare"] {
            fields.remove(name);
        }
        fields.insert(
            "faults".to_string(),
            serialize_faults(&run.play, mode).into(),
        );
    }

    fields.insert("switches".to_string(), switches.into());
    // Empty fields are dropped last, so that a variant can still list one as a difference.
    fields.retain(|_, value| !value.is_null() && *value != json!([]));
    fields.extend(serialize_picture(scene, &run.play));
    Some(fields.into())
}

/// Returns the name under which a page has the picture of a cast: the size of each role.
pub fn name_cast(play: &Play) -> String {
    let sizes =
        (play.program.role_ids()).map(|it| play.cluster.actors_of_role(it).count().to_string());
    sizes.collect::<Vec<_>>().join(",")
}

/// Adds the arrows and callouts that copies of earlier players place themselves.
pub fn add_fields_for_earlier_players(scene: &Scene, wire: &mut Value) {
    let (options, Some(play), Some(fields)) =
        (&scene.picture.options, scene.play(), wire.as_object_mut())
    else {
        return;
    };
    if !options.arrows.is_empty() {
        let beats = (0..play.story.beats.len()).map(|index| {
            let arrows = options.arrows.get(&index)?.iter();
            Some(Value::from_iter(
                arrows.map(|(it, _)| json!([it.from, it.to, it.nth])),
            ))
        });
        fields.insert("arrows".to_string(), beats.collect());
    }
    if let Some(moments) = options.callouts.by_moment() {
        let serialize = |callout: &Callout| {
            let ids = play.cluster.actors().filter(|id| {
                let actor = play.actor_id_to_cast_actor(&scene.picture.cast, *id);
                actor.is_some_and(|it| callout.actors.contains(&it))
            });
            let ids: Vec<_> = ids.collect();
            json!([ids, callout.text, callout.register, callout.entry])
        };
        let moments = moments
            .iter()
            .map(|it| it.iter().map(serialize).collect::<Value>());
        fields.insert("callouts".to_string(), moments.collect());
    }
}

/// Serializes the colours and the diagram of a scene, and the short forms of custom names.
fn serialize_picture(scene: &Scene, play: &Play) -> Map<String, Value> {
    let mut fields = Map::new();
    if scene.picture.view == View::Shapes {
        fields.insert("palette".to_string(), serialize_palette(scene, play));
    }
    let options = &scene.picture.options;
    if !options.outlines.is_empty() {
        let roles = play.program.role_ids().filter(|it| {
            let role = scene.picture.cast.role_index(&play.program.roles[*it].name);
            role.is_some_and(|it| options.outlined_roles.contains(&it))
        });
        let outlines = json!([options.outlines, roles.collect::<Vec<_>>()]);
        fields.insert("outlines".to_string(), outlines);
    }
    if !options.refusals.is_empty() {
        fields.insert("refusals".to_string(), json!(options.refusals));
    }
    if let Some(number) = options.ask {
        fields.insert("ask".to_string(), number.into());
    }
    if let Some(number) = options.preview {
        fields.insert("preview".to_string(), number.into());
    }
    let mut names = play
        .program
        .roles
        .iter()
        .filter_map(|it| it.called.as_ref());
    if names.any(|it| !it.names.is_empty()) {
        let abbreviate = |id| format::actor_abbreviation(&play.program, &play.cluster, id);
        let initials: Vec<String> = play.cluster.actors().map(abbreviate).collect();
        fields.insert("initials".to_string(), initials.into());
    }
    if let Some(diagram) = &scene.picture.diagram {
        fields.insert("diagram".to_string(), diagram.to_wire());
    }
    fields
}

/// Serializes the colours of a scene. Roles and registers get their indices in the program.
fn serialize_palette(scene: &Scene, play: &Play) -> Value {
    let palette = &scene.picture.palette;
    let sources = play.program.roles.iter().map(|role| {
        let source = palette
            .sources
            .get(&scene.picture.cast.role_index(&role.name)?)?;
        let registers = role.registers.iter().enumerate();
        let (index, _) = registers
            .filter(|(_, it)| it.shown.is_some())
            .nth(source.index)?;
        Some((index, source.is_by_equality))
    });
    let labelled = palette.labelled.iter().filter_map(|(role, index)| {
        equality::register_id(&scene.parsed, &play.program, *role, *index)
    });
    let words = palette.words.iter().map(|(text, fill)| (text, fill.name()));
    let marks = palette.marks.iter().map(|(text, mark)| (text, mark.name()));
    let compared = (palette.compared.iter()).map(|(text, fill)| (text, fill.map(Fill::name)));
    json!({
        "words": words.collect::<Vec<_>>(),
        "marks": marks.collect::<Vec<_>>(),
        "sources": sources.collect::<Vec<_>>(),
        "labelled": labelled.collect::<Vec<_>>(),
        "compared": compared.collect::<Vec<_>>(),
        "carriers": palette.carriers,
        "fills": Fill::ALL.map(Fill::name),
        "shades": palette.shade_range.map(|(low, high)| [low, high, palette.entry_max]),
    })
}

/// Serializes a variant with other numbers in the same form as one with a struck-out line, followed
/// by the fields that differ from `original`.
fn serialize_number_variant(scene: &Scene, variant: &Run, original: &Map<String, Value>) -> Value {
    let mut changes = serialize_run_without_variants(variant);
    changes.retain(|name, value| original.get(name) != Some(value));
    changes.extend(serialize_picture(scene, &variant.play));
    // The run that a search has found is only played on request, so it is not the variant's story.
    changes.insert("told".to_string(), Value::Null);

    let mut switch = serialize_variant_findings(variant);
    // Index 1 is the summary (see `serialize_variant_findings`).
    switch[1] = variant.findings.summary_sentence().into();
    switch.extend([
        json!(variant.findings.dare.as_ref().map(serialize_dare)),
        changes.into(),
    ]);
    switch.into()
}

/// Serializes all fields of a run except its variants.
fn serialize_run_without_variants(Run { play, findings, .. }: &Run) -> Map<String, Value> {
    let Play {
        switchable_program: program,
        cluster,
        ..
    } = play;
    // Without `..`, a new control does not compile until it is sent to the player or left out here.
    let Controls {
        reveal,
        buttons,
        values,
        opens_values: _,
        opens_rule: _,
        never: _,
        teaser: _,
        is_guided,
    } = &play.controls;

    let cast = program
        .role_ids()
        .map(|role| cluster.actors_of_role(role).count());
    // Each timing becomes a string with one digit per number.
    let seeds = play.timings.iter().map(|timing| {
        timing
            .numbers
            .iter()
            .map(|number| char::from(b'0' + number))
            .collect::<String>()
    });

    let judges = play
        .displayed_judge_claims()
        .map(|(claim, yes, no)| json!([claim.condition.body, yes, no]));
    let judged_by = verdict::claims_to_check_during_playback(play);

    let scene = json!({
        "cast": cast.collect::<Vec<_>>(),
        "drive": match play.drive {
            Drive::Step => "step",
            Drive::Auto => "auto",
            Drive::Network(_) => "network",
        },
        "arrives": (0..program.messages.len())
            .filter(|it| play.delivers_instantly(*it)).collect::<Vec<_>>(),
        "dare": findings.dare.as_ref().map(serialize_dare),
        "faults": serialize_faults(play, SceneMode::Playing),
        "seeds": seeds.collect::<Vec<_>>(),
        "dead": play.dead,
        "start": serialize_clicks(&play.start),
        "found": play.find.is_some().then_some(true),
        "guided": is_guided.then_some(true),
        "scripted": play.is_scripted().then_some(true),
        "conclusions": serialize_conclusions(play),
        "judges": judges.collect::<Vec<_>>(),
        "claims": serialize_state_claims(play, &judged_by.claims),
        "steps": serialize_step_claims(play, &judged_by.steps),
        "endings": program.outcome.and(play.endings.as_ref()),
        "reveal": reveal,
        "buttons": buttons.iter().map(serialize_button_clicks).collect::<Vec<_>>(),
        "aimed": (buttons.iter().any(|it| !it.aimed.is_empty()))
            .then(|| buttons.iter().map(|it| &it.aimed).collect::<Vec<_>>()),
        "values": values,
        "carried": allows_message_faults(play).then_some(&program.message_parameter_names),
        "lacks": play.switchable_labels()
            .filter(|label| play.omits_labelled_lines(label)).collect::<Vec<_>>(),
        "off": play.switchable_labels()
            .filter(|label| play.is_label_off_by_default(label)).collect::<Vec<_>>(),
        "limits": limit_labels_and_values(play),
        "constants": simulation_constants(play),
    });

    let Value::Object(mut fields) = scene else {
        unreachable!("it is an object");
    };
    // Inside `json!`, the largest fields would be copied.
    let told = (!play.story.beats.is_empty()).then(|| serialize_story(play));
    fields.insert("told".to_string(), told.into());
    fields.insert(
        "program".to_string(),
        serialize_program_without_claims(program),
    );
    fields
}

/// Returns the bounds and times that the player has to share with the simulation.
fn simulation_constants(play: &Play) -> Value {
    json!({
        "runMs": RUN_MS_MAX,
        "events": EVENTS_MAX,
        "messages": MESSAGES_MAX,
        "acts": ACTS_MAX,
        "values": LIST_MAX,
        "sends": SENDS_MAX,
        "latencyMs": play.timings[0].latency_range_ms,
        "inOrderMs": FIFO_GAP_MS,
        "travelMs": TRAVEL_MS,
        "waitMs": TIMED_ACTION_GAP_MS,
    })
}

/// Serializes the clicks of a button. The player ignores their time.
fn serialize_button_clicks(button: &Button) -> Vec<Value> {
    let acts = button.acts.iter();
    acts.map(|act| {
        serialize_click(&Click {
            time_ms: 0,
            action: *act,
        })
    })
    .collect()
}

/// Returns whether readers may cause a fault in a message. They can then open a menu for it, which
/// also shows its payload.
fn allows_message_faults(play: &Play) -> bool {
    let mut faults = FAULTS
        .iter()
        .filter(|row| row.target == FaultTarget::Message);
    faults.any(|row| play.faults.contains(row.fault))
}

/// Serializes every fault, with whether readers may cause it.
fn serialize_faults(play: &Play, mode: SceneMode) -> Vec<Value> {
    FAULTS
        .iter()
        .map(|row| {
            json!([
                row.name,
                row.letter,
                row.target == FaultTarget::Message,
                mode == SceneMode::Recording || play.faults.contains(row.fault),
                play.words.text(row.name),
                play.words.text(row.sentence),
            ])
        })
        .collect()
}

/// Serializes a shortest run, if there is one, the number of states searched, and whether the
/// search was complete.
fn serialize_dare(dare: &DareSolution) -> Value {
    json!([
        dare.run.as_deref().map(serialize_clicks),
        dare.states,
        dare.complete
    ])
}

/// Returns the display names of the protocol's limits, with their values in this scene.
fn limit_labels_and_values(play: &Play) -> Vec<(String, i32)> {
    let names = play
        .program
        .limits
        .iter()
        .map(|(name, _)| name.replace('_', " "));
    names.zip(play.cluster.limits.iter().copied()).collect()
}

/// Serializes a program without its claims and limits. The scene adds only the claims that it
/// judges, and its own limits.
fn serialize_program_without_claims(program: &Program) -> Value {
    let mut program = json!(program);
    let fields = program.as_object_mut().expect("it is an object");
    for list in [
        "claims",
        "eventuallys",
        "limits",
        "possibles",
        "step_invariants",
    ] {
        fields.remove(list);
    }
    program
}

/// Serializes the judged claims about states: the text of the verdict, whether it is a goal, its
/// condition, and its `say`.
fn serialize_state_claims(play: &Play, judged: &[(String, ClaimId)]) -> Vec<Value> {
    judged
        .iter()
        .map(|(words, id)| {
            let claim = &play.program.claims[*id];
            let is_goal = claim.kind == ClaimKind::Goal;
            json!([words, is_goal, claim.condition.body, claim.say])
        })
        .collect()
}

/// Serializes the conditions and sentences with which a run can end: those of the judges, or else
/// those of the goals. The flag says whether the condition alone ends a run that could go on.
fn serialize_conclusions(play: &Play) -> Vec<Value> {
    let spoken = play.program.claims.iter().filter(|it| !it.say.is_empty());
    let (judges, others): (Vec<_>, Vec<_>) =
        spoken.partition(|it| matches!(it.kind, ClaimKind::Judge { .. }));
    let is_final = !judges.is_empty();
    let goals = others
        .into_iter()
        .filter(|it| !is_final && it.kind == ClaimKind::Goal);

    let all = judges.into_iter().chain(goals);
    all.map(|it| json!([it.condition.body, it.say, is_final]))
        .collect()
}

/// Serializes the judged claims about steps: the text of the verdict, the forbidden change, and the
/// register. A claim about a value has that value instead, and the combinations of locals for which
/// it is judged.
fn serialize_step_claims(play: &Play, judged: &[(String, ClaimId)]) -> Vec<Value> {
    judged
        .iter()
        .map(|(words, id)| {
            let claim = &play.program.claims[*id];
            if claim.register.is_some() {
                return json!([words, claim.forbidden_change(), claim.register]);
            }

            // The player iterates over the combinations itself, so it needs the value inside the
            // quantifiers.
            let Condition { body, depth, .. } = &claim.condition;
            let value = (0..*depth).fold(body, |outer, _| match outer {
                Expr::Each(_, _, _, _, inside) => inside,
                _ => unreachable!("it is inside this many sets"),
            });

            let combinations: Vec<_> = claims::evaluate_per_binding_in_world(
                play.rules(),
                &claim.condition,
                &play.opening,
            )
            .into_iter()
            .map(|(locals, _)| locals)
            .collect();
            json!([words, claim.forbidden_change(), null, value, combinations])
        })
        .collect()
}

fn serialize_clicks(clicks: &[Click]) -> Vec<Value> {
    clicks.iter().map(serialize_click).collect()
}

/// Serializes a click as its time, its kind, and its arguments.
pub fn serialize_click(click: &Click) -> Value {
    let at = click.time_ms;
    match click.action {
        ClickAction::Act(actor) => json!([at, "act", actor]),
        // A parameter index of 0 is left out, as in links.
        ClickAction::Do(
            actor,
            ActionChoice {
                rule,
                parameter_index: 0,
            },
        ) => json!([at, "do", actor, rule]),
        ClickAction::Do(
            actor,
            ActionChoice {
                rule,
                parameter_index: index,
            },
        ) => json!([at, "do", actor, rule, index]),
        ClickAction::ActorFault(fault, actor) => json!([at, fault.info().name, actor]),
        ClickAction::MessageFault(fault, from, to, index) => {
            json!([at, fault.info().name, from, to, index])
        }
        ClickAction::Deliver(from, to, index) => json!([at, "deliver", from, to, index]),
        ClickAction::LeaveStory(story) => json!([at, "leave", story]),
    }
}

/// Serializes the lines that readers may strike out or insert, each with its search result,
/// followed by those that they may restore.
fn serialize_switchable_lines(run: &Run) -> Vec<Value> {
    let changed = run.switch_variants.iter().map(|variant| {
        let mut items = serialize_variant_findings(variant);
        items.extend(variant.findings.dare.as_ref().map(serialize_dare));
        Value::from(items)
    });

    let restorable = run
        .play
        .restorable_labels
        .iter()
        .map(|label| json!([label, ""]));
    changed.chain(restorable).collect()
}

/// Serializes the label of a variant, and what a search has found in it.
fn serialize_variant_findings(Run { play, findings, .. }: &Run) -> Vec<Value> {
    let story = play.story.verdict.is_some().then(|| serialize_story(play));
    vec![
        json!(play.variant_label),
        json!(findings.summary),
        json!(!play.judges_steps),
        story.into(),
    ]
}

/// Serializes a story: its clicks, latencies and beats, whether its sentences are the author's, and
/// the verdict if it is about liveness.
fn serialize_story(play: &Play) -> Value {
    let Story {
        beats,
        schedule: times,
        ..
    } = &play.story;
    let [clicks, latencies] = serialize_schedule(times);
    let beats = beats.iter().zip(&times.beat_ends_ms).map(|(beat, end)| {
        let until: Vec<Value> = beat.until.iter().filter_map(serialize_until).collect();
        json!([end, beat.look, until])
    });

    let mut items = vec![
        clicks,
        latencies,
        beats.collect(),
        json!(play.story.has_authored_sentences()),
    ];
    let verdict = play.story.liveness_verdict.as_ref();
    items.extend(verdict.map(|verdict| serialize_liveness_verdict(play, verdict)));
    items.into()
}

/// Serializes the clicks and the latencies of a story.
pub(crate) fn serialize_schedule(schedule: &StorySchedule) -> [Value; 2] {
    let latencies = schedule.latencies.iter();
    let latencies = latencies.map(|((from, to, nth), ms)| json!([from, to, nth, ms]));
    [
        serialize_clicks(&schedule.clicks).into(),
        latencies.collect(),
    ]
}

/// Serializes a condition that a beat waits for. Returns `None` if the beat ends by itself.
fn serialize_until(until: &Until) -> Option<Value> {
    match until {
        Until::Gets(actors, message, from) => Some(json!(["gets", actors, message.name, from])),
        Until::Does(actors, action, chosen) if chosen.is_empty() => {
            Some(json!(["does", actors, action]))
        }
        Until::Does(actors, action, chosen) => Some(json!(["does", actors, action, chosen])),
        Until::Holds(claim, wanted) => Some(json!(["holds", claim.condition.body, wanted])),
        Until::Rest | Until::Never(_) | Until::Time(_) => None,
    }
}

/// Serializes the verdict on a story that violates liveness: its text, its event and time, and the
/// event and beat at which the loop starts.
fn serialize_liveness_verdict(play: &Play, verdict: &RunVerdict) -> Value {
    let RunVerdict {
        event_index: event,
        text: words,
        repeats_from,
        ..
    } = verdict;

    // The beat that contains the first event of the loop, counted from 1.
    let mut n_events = 0;
    let beat = (0..play.story.beats.len())
        .find(|index| {
            n_events += play.story.events_of_beat(*index).len();
            repeats_from.is_some_and(|from| from < n_events)
        })
        .map(|index| index + 1);

    json!([
        words,
        event,
        play.story.events()[*event].time_ms,
        repeats_from,
        beat
    ])
}
