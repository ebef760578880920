//! Finds the consecutive slides whose pictures share a layout, so that their actors hold still.

use crate::draw::layout::arrange::arrange_picture;
use crate::draw::layout::needs::Needs;
use crate::draw::layout::viewport::WIDE;
use crate::scene::picture::Neighbours;
use crate::scene::{Picture, Scene};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The most scenes that share a layout. Each is measured for every other.
const GROUP_MAX: usize = 12;

/// Scenes that follow each other, and can share a layout.
struct SceneGroup {
    /// Their indices.
    members: Vec<usize>,
    /// The largest size that one of them has alone, as an index into the scales of a slide.
    best_rank: usize,
    /// The size that they share.
    rank: usize,
}

/// Tells each picture about its neighbours. `order` has the index of each slide's scene. A scene on
/// several slides has the neighbours of the first.
pub fn link_neighbours(scenes: &mut [Scene], order: &[Option<usize>]) {
    for scene in scenes.iter_mut() {
        scene.picture.neighbours = None;
    }

    let mut order = order.to_vec();
    order.dedup();
    let mut seen = BTreeSet::new();
    for scene in &mut order {
        *scene = scene.filter(|index| seen.insert(*index) && may_share(&scenes[*index]));
    }

    let mut groups = Vec::new();
    let are_alike = |one: &Option<usize>, other: &Option<usize>| {
        one.zip(*other).is_some_and(|(one, other)| {
            have_same_kind(&scenes[one].picture, &scenes[other].picture)
        })
    };
    for alike in order.chunk_by(are_alike).filter(|alike| alike.len() > 1) {
        groups.extend(split_into_groups(scenes, alike.iter().flatten().copied()));
    }

    for group in groups.into_iter().filter(|group| group.members.len() > 1) {
        let neighbours = collect(scenes, &group.members, group.rank);
        for index in group.members {
            scenes[index].picture.neighbours = Some(Arc::clone(&neighbours));
        }
    }
}

/// Exercises and the figures of algorithms have pages of another form.
fn may_share(scene: &Scene) -> bool {
    scene.parsed.exercise.is_none()
        && scene.parsed.algorithm.is_none()
        && scene.number_variants.is_empty()
}

fn have_same_kind(one: &Picture, other: &Picture) -> bool {
    let kind = |picture: &Picture| {
        let needs = Needs::measure(vec![picture], None, false);
        let diagram = picture.diagram.as_ref().map(|diagram| {
            (
                diagram.name(),
                diagram.continued_role(),
                picture.traffic.is_endless,
            )
        });
        let is_game = !picture.traffic.queued_labels.is_empty();
        let formation = (
            needs.is_circle() && diagram.is_none(),
            needs.is_in_bands(),
            needs.boxed_lanes(),
        );
        (
            picture.view,
            picture.sequence_diagram.is_some(),
            diagram,
            is_game,
            formation,
        )
    };
    one.cast.roles == other.cast.roles
        && one.options.hidden_roles == other.options.hidden_roles
        && kind(one) == kind(other)
}

/// Adds each scene to the group before it, unless that costs one of them more than one size.
fn split_into_groups(scenes: &[Scene], alike: impl Iterator<Item = usize>) -> Vec<SceneGroup> {
    let mut groups: Vec<SceneGroup> = Vec::new();
    for index in alike {
        let own_rank = rank_of(&scenes[index].picture);
        let joined = groups
            .last()
            .and_then(|group| group.join(scenes, index, own_rank));
        if joined.is_some() {
            groups.pop();
        }
        groups.push(joined.unwrap_or(SceneGroup {
            members: vec![index],
            best_rank: own_rank,
            rank: own_rank,
        }));
    }
    groups
}

impl SceneGroup {
    fn join(&self, scenes: &[Scene], index: usize, own_rank: usize) -> Option<SceneGroup> {
        let smallest = WIDE.scales.len() - 1;
        let least_rank = self.rank.max(own_rank);
        if self.members.len() == GROUP_MAX || least_rank > smallest {
            return None;
        }

        let members = [&self.members[..], &[index]].concat();
        let neighbours = Some(collect(scenes, &members, least_rank));
        let rank = rank_of(&Picture {
            neighbours,
            ..scenes[index].picture.clone()
        })
        .max(least_rank);
        let best_rank = self.best_rank.min(own_rank);

        // The smallest size is hard to read in a room, so no picture takes it for another.
        let is_acceptable = rank == best_rank || rank == best_rank + 1 && rank < smallest;
        is_acceptable.then_some(SceneGroup {
            members,
            best_rank,
            rank,
        })
    }
}

fn collect(scenes: &[Scene], members: &[usize], rank: usize) -> Arc<Neighbours> {
    Arc::new(Neighbours {
        pictures: members
            .iter()
            .map(|index| scenes[*index].picture.clone())
            .collect(),
        font_size: WIDE.scales[rank].font.value_size,
    })
}

/// Counts the sizes that are too large for a picture on a slide.
fn rank_of(picture: &Picture) -> usize {
    let layout = arrange_picture(picture, WIDE);
    let font_size = layout.font.value_size * WIDE.width / layout.size.width;
    WIDE.scales
        .partition_point(|scale| scale.font.value_size > font_size)
}
