//! Turns the state of the actors at a moment into a view, and collects what has to be painted.

use crate::film::{FilmTally, Focus, View, ViewSigns};
use crate::shots::pool::Pool;
use crate::signs::Signs;
use draw::frame::placer::Layer;
use draw::stage::poses::{Highlights, Pose, hides_entries};
use draw::storyboard::Storyboard;
use protocol::format::{actor_display_name, format_value};
use protocol::value::{ActorId, Value};
use scene::cast::Actor;
use scene::picture::colours::palette::Mark;
use scene::picture::frames::key_frames::KeyFrame;
use scene::picture::frames::overlay::{Blame, Overlay};
use scene::play::Play;
use scene::play::link::compute_check;
use scene::run::conclusion::judge_world;
use scene::{DisplayRegister, Picture};
use simulation::timeline::is_timed_action;
use simulation::world::World;
use std::collections::BTreeMap;
use words::capitalize_sentences;

/// The views of a film.
pub(super) struct Views<'a> {
    storyboard: &'a Storyboard<'a>,
    play: &'a Play,
    views: Pool<View>,
    notices: Pool<Vec<Option<String>>>,
    poses: Vec<Pose>,
    pose_indices: Pool<PoseKey>,
    /// The frames of the reader's runs.
    own_frames: Vec<KeyFrame>,
    /// The frames that views refer to.
    frames: Pool<FrameChoice>,
}

/// The actors at one moment of a run.
pub(super) struct ViewMoment<'a> {
    pub world: &'a World,
    /// A snapshot of that world.
    pub snapshot: &'a Picture,
    /// The earlier world from which changes are highlighted.
    pub since: &'a World,
    pub blame: Option<&'a Blame>,
    pub signs: &'a Signs,
}

/// Which layers are painted across the actors. The story's frames count from 1, after the opening.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FrameChoice {
    /// A whole frame of the story, with its messages.
    Story(usize),
    /// The layers that this frame has in common with the one before, so that those do not flicker.
    /// A wall stands as soon as the partition does.
    OnTheWayTo { frame: usize, has_wall: bool },
    /// A frame of the reader's runs.
    Own(usize),
}

/// All that decides how an actor looks.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct PoseKey {
    actor: ActorId,
    registers: Vec<DisplayRegister>,
    is_dead: bool,
    is_isolated: bool,
    /// Its colour may depend on the values of others.
    fill: Option<&'static str>,
    highlights: Highlights,
}

/// The views of a film, and what they refer to.
pub(super) struct FinishedViews {
    pub views: Vec<View>,
    pub notices: Vec<Vec<Option<String>>>,
    frames: Vec<FrameChoice>,
    /// The position of the first frame of the reader's runs among those that were placed.
    first_own: usize,
}

impl<'a> Views<'a> {
    pub fn new(storyboard: &'a Storyboard<'a>, play: &'a Play) -> Views<'a> {
        Views {
            storyboard,
            play,
            views: Pool::new(),
            notices: Pool::new(),
            poses: Vec::new(),
            pose_indices: Pool::new(),
            own_frames: Vec::new(),
            frames: Pool::new(),
        }
    }

    pub fn add(&mut self, view: View) -> usize {
        self.views.add(view)
    }

    pub fn add_frame(&mut self, choice: FrameChoice) -> usize {
        self.frames.add(choice)
    }

    /// Adds a frame of the reader's runs, unless it has nothing to show.
    pub fn add_own_frame(&mut self, frame: KeyFrame) -> Option<usize> {
        if frame.overlay == Overlay::EMPTY && frame.replaced.is_empty() {
            return None;
        }

        // A replaced value is placed by the text of its successor.
        let is_same = |known: &KeyFrame| {
            let mut actors = frame.replaced.iter().map(|value| value.actor);
            known.overlay == frame.overlay
                && known.replaced == frame.replaced
                && actors
                    .all(|actor| known.picture.registers(actor) == frame.picture.registers(actor))
        };
        let known = self.own_frames.iter().position(is_same);
        let index = known.unwrap_or_else(|| {
            self.own_frames.push(frame);
            self.own_frames.len() - 1
        });
        Some(self.add_frame(FrameChoice::Own(index)))
    }

    /// Describes what follows from the state of the actors alone. The caller adds the rest.
    pub fn describe(&mut self, moment: &ViewMoment<'_>) -> View {
        let play = self.play;
        let ViewMoment {
            world,
            snapshot,
            signs,
            ..
        } = *moment;

        let mut poses = Vec::new();
        let mut changed = Vec::new();
        for id in play.cluster().actors() {
            let highlights = find_highlights(play, moment, id);
            if !highlights.fresh.is_empty() {
                changed.push(id.0);
            }
            poses.push(self.add_pose(snapshot, id, highlights));
        }

        let judgements = judge_world(play, world).into_iter();
        View {
            poses,
            check: compute_check(play, world),
            n_flying: world.flying.len(),
            signs: ViewSigns {
                ready: signs.ringed().iter().map(|actor| actor.0).collect(),
                optional: signs.optional.iter().map(|actor| actor.0).collect(),
                lead: signs.lead.map(|actor| actor.0),
                notices: self.notices.add(list_notices(play, snapshot, world, signs)),
            },
            focus: Focus {
                changed,
                ..Focus::default()
            },
            cut: list_wires(snapshot, |one, other| {
                snapshot.is_blocked(one, other) || snapshot.is_blocked(other, one)
            }),
            lists: list_long_lists(play, snapshot),
            judged: judgements
                .map(|judgement| (judgement.holds == Some(true), judgement.text.to_string()))
                .collect(),
            reveal: play.controls().reveal.map(|(actor, register)| {
                let value = &world.actors[actor].registers[register];
                format_value(play.program(), play.cluster(), value)
            }),
            ..View::default()
        }
    }

    fn add_pose(&mut self, snapshot: &Picture, id: ActorId, highlights: Highlights) -> usize {
        let actor = self.play.roster().actor(id);
        let fill = snapshot.palette().fill_of_actor(snapshot, actor);
        let index = self.pose_indices.add(PoseKey {
            actor: id,
            registers: snapshot.registers(actor).to_vec(),
            is_dead: snapshot.is_dead(actor),
            is_isolated: snapshot.is_isolated(actor),
            fill: fill.map(|fill| fill.name()),
            highlights: highlights.clone(),
        });

        if index == self.poses.len() {
            self.poses.push(Pose {
                picture: snapshot.clone(),
                actor,
                highlights,
            });
        }
        index
    }

    /// Returns the frames that have to be placed, apart from those of the story.
    pub fn own_frames(&self) -> &[KeyFrame] {
        &self.own_frames
    }

    /// Returns the poses that have to be painted.
    pub fn poses(&self) -> &[Pose] {
        &self.poses
    }

    pub fn finish(self) -> FinishedViews {
        FinishedViews {
            views: self.views.into_list(),
            notices: self.notices.into_list(),
            frames: self.frames.into_list(),
            first_own: 1 + self.storyboard.key_frames().len(),
        }
    }
}

impl FinishedViews {
    /// Returns the frames that the views refer to, given those that were placed in a layout.
    pub fn select_frames(&self, placed: &[Layers]) -> Vec<Layers> {
        let select = |choice: &FrameChoice| select_layers(*choice, placed, self.first_own);
        self.frames.iter().map(select).collect()
    }
}

/// The index of each layer among the parts of the picture.
type Layers = BTreeMap<Layer, usize>;

fn select_layers(choice: FrameChoice, placed: &[Layers], first_own: usize) -> Layers {
    match choice {
        FrameChoice::Story(frame) => placed[frame].clone(),
        FrameChoice::Own(index) => placed[first_own + index].clone(),
        FrameChoice::OnTheWayTo { frame, has_wall } => {
            let mut layers = placed[frame].clone();
            layers.retain(|layer, part| match layer {
                Layer::Messages => false,
                Layer::Wall => has_wall,
                _ => placed[frame - 1].get(layer) == Some(part),
            });
            layers
        }
    }
}

fn find_highlights(play: &Play, moment: &ViewMoment<'_>, id: ActorId) -> Highlights {
    let actor = play.roster().actor(id);
    let registers = &play.rules().role(id).registers;
    let [old, new] = [moment.since, moment.world].map(|world| &world.actors[id].registers);

    let mut fresh = Vec::new();
    for (index, shown) in moment.snapshot.registers(actor).iter().enumerate() {
        let position = registers
            .iter()
            .position(|register| register.name == shown.register);
        if !shown.is_hidden && position.is_some_and(|position| old[position] != new[position]) {
            fresh.push(index);
        }
    }

    let blame = moment.blame.filter(|blame| blame.actors.contains(&actor));
    let blamed = blame.map(|blame| {
        let values = blame.values.iter().filter(|(owner, _)| *owner == actor);
        values.map(|(_, index)| *index).collect()
    });
    Highlights { fresh, blamed }
}

/// Returns for each actor that cannot be clicked why that is so, and whom to click instead.
fn list_notices(
    play: &Play,
    picture: &Picture,
    world: &World,
    signs: &Signs,
) -> Vec<Option<String>> {
    let words = play.words();
    let invitation = invite(play, picture, signs);
    let notice = |actor: ActorId| {
        if play.controls().is_guided && invitation.is_empty() {
            return words.text("no_more_clicks").to_string();
        }

        let who = actor_display_name(play.program(), play.cluster(), actor);
        let reason = if !world.actors[actor].alive {
            words.format_text("has_crashed", &[("who", &who)]) + "."
        } else if waits_for_timer(play, world, actor) {
            words.format_text("timer_waits", &[("who", &who)])
        } else {
            words.format_text("no_action", &[("who", &who)])
        };
        format!("{} {invitation}", capitalize_sentences(&reason))
            .trim()
            .to_string()
    };
    let actors = play.cluster().actors();
    actors
        .map(|actor| (!signs.offers.contains_key(&actor)).then(|| notice(actor)))
        .collect()
}

/// Returns a sentence that says whom to click, or an empty one.
fn invite(play: &Play, picture: &Picture, signs: &Signs) -> String {
    let mut actors: Vec<ActorId> = signs.offers.keys().copied().collect();
    actors.retain(|actor| !picture.hides_role(play.roster().actor(*actor).role));
    if let Some(lead) = signs.lead.filter(|lead| actors.contains(lead)) {
        actors = vec![lead];
    }

    let name = |actor: ActorId| actor_display_name(play.program(), play.cluster(), actor);
    let mut names: Vec<String> = actors.into_iter().map(name).collect();
    let Some(mut who) = names.pop() else {
        return String::new();
    };
    if !names.is_empty() {
        who = play
            .words()
            .format_text("or", &[("first", &names.join(", ")), ("last", &who)]);
    }
    play.words().format_text("click_one_of", &[("who", &who)])
}

/// Whether a click would let an actor's timer expire, once its messages have been handled.
fn waits_for_timer(play: &Play, world: &World, actor: ActorId) -> bool {
    let rules = &play.rules().role(actor).rules;
    let enabled = world.rule_evaluator(play.rules(), actor).enabled_actions();
    let mut choices = enabled.into_iter().flatten();
    !play.drive().is_automatic()
        && !play.controls().is_guided
        && choices.any(|choice| is_timed_action(&rules[choice.rule]))
}

/// Lists the wires between the actors for which `is_listed` holds, in both directions.
pub(super) fn list_wires(
    picture: &Picture,
    is_listed: impl Fn(Actor, Actor) -> bool,
) -> Vec<String> {
    let cast = picture.cast();
    let mut wires = Vec::new();
    for one in cast.actors() {
        for other in cast.actors().filter(|other| is_listed(one, *other)) {
            wires.push([one, other].map(|actor| cast.actor_name(actor)).join(", "));
        }
    }
    wires
}

fn list_long_lists(play: &Play, snapshot: &Picture) -> Vec<(u8, String, String)> {
    let mut lists = Vec::new();
    for (id, actor) in (0..).zip(play.roster().actors()) {
        for (_, register) in snapshot.visible_registers(actor) {
            if hides_entries(register) {
                let text = format!("{} {}", register.name, register.value);
                lists.push((id, register.register.clone(), text));
            }
        }
    }
    lists
}

/// Lists the tallies of the reader's own run. `web/player/draw/tallies.js` chooses likewise.
pub(super) fn list_tallies(play: &Play, snapshot: &Picture, world: &World) -> Vec<FilmTally> {
    let all = &snapshot.traffic().tallies;
    let palette = snapshot.palette();
    let has_candidates = palette.marks.iter().any(|(_, mark)| *mark == Mark::Dashed);
    // Peers collect only now and then, so they show no empty tally.
    let are_peers = has_candidates || snapshot.cast().n_roles() == 1;

    let mut tallies = Vec::new();
    for id in play.cluster().actors() {
        // Any other state says more, and a set may be left over from an earlier one.
        let actor = play.roster().actor(id);
        let mark = palette.mark_of(snapshot.registers(actor));
        if snapshot.is_dead(actor) || mark != has_candidates.then_some(Mark::Dashed) {
            continue;
        }

        let own = all.iter().filter(|tally| tally.role == actor.role);
        let own = own.map(|tally| FilmTally {
            actor: id.0,
            label: tally.label.clone(),
            count: count_members(&world.actors[id].registers[tally.register]),
            needed: tally.needed,
        });
        // Of several sets, the last one in use counts.
        let in_use = own.clone().rfind(|tally| tally.count > 0);
        tallies.extend(in_use.or_else(|| own.clone().next().filter(|_| !are_peers)));
    }
    tallies
}

fn count_members(value: &Value) -> usize {
    match value {
        Value::Set(members) => members.count_ones() as usize,
        Value::List(items) => items.len(),
        _ => 0,
    }
}
