//! Finds the consecutive slides whose pictures share a layout, so that their actors hold still.
//!
//! Runs of similar scenes are grouped greedily: a scene joins the group before it, unless the
//! shared layout would be too small. Sizes are compared by *rank*, the index into the main scales,
//! so a higher rank is a smaller picture.

use crate::layout::needs::have_same_formation;
use crate::layout::scale::{HUGE, LARGE, MEDIUM, SMALL, Scale};
use crate::layout::viewport::WIDE;
use crate::storyboard::arrange::{Neighbours, arrange_picture};
use scene::{Picture, Scene};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The most scenes that share a layout. Each is measured for every other.
const GROUP_MAX: usize = 12;
/// The sizes that readers can tell apart.
const RANKED_SCALES: [Scale; 4] = [HUGE, LARGE, MEDIUM, SMALL];

/// Scenes that follow each other, and can share a layout.
struct SceneGroup {
    /// Their indices.
    members: Vec<usize>,
    /// The lowest rank that one of them has alone.
    best_rank: usize,
    /// The rank of the layout that they share.
    rank: usize,
}

/// Returns the neighbours of each scene. `order` has the index of each slide's scene. A scene on
/// several slides has the neighbours of the first.
pub(crate) fn find_neighbours(
    scenes: &[Scene],
    order: &[Option<usize>],
) -> Vec<Option<Arc<Neighbours>>> {
    let mut groups = Vec::new();
    for run in list_similar_runs(scenes, order) {
        groups.extend(split_into_groups(scenes, &run));
    }

    let mut by_scene = vec![None; scenes.len()];
    for group in groups.into_iter().filter(|group| group.members.len() > 1) {
        let neighbours = collect_neighbours(scenes, &group.members, group.rank);
        for index in group.members {
            by_scene[index] = Some(Arc::clone(&neighbours));
        }
    }
    by_scene
}

/// Lists the runs of two or more consecutive scenes of the same kind.
fn list_similar_runs(scenes: &[Scene], order: &[Option<usize>]) -> Vec<Vec<usize>> {
    let mut order = order.to_vec();
    order.dedup();

    // A scene that comes back later, or cannot share, ends a run like a slide without a scene.
    let mut seen = BTreeSet::new();
    for slide in &mut order {
        let Some(index) = *slide else { continue };
        let is_first_use = seen.insert(index);
        if !is_first_use || !may_share(&scenes[index]) {
            *slide = None;
        }
    }

    let runs = order.chunk_by(|one, other| match (*one, *other) {
        (Some(one), Some(other)) => have_same_kind(&scenes[one].picture, &scenes[other].picture),
        _ => false,
    });
    runs.filter(|run| run.len() > 1)
        .map(|run| run.iter().flatten().copied().collect())
        .collect()
}

/// Exercises and the figures of algorithms have pages of another form.
fn may_share(scene: &Scene) -> bool {
    scene.parsed.exercise().is_none()
        && scene.parsed.algorithm().is_none()
        && scene.number_variants.is_empty()
}

/// Returns whether two pictures have the same actors, and show them in the same way.
fn have_same_kind(one: &Picture, other: &Picture) -> bool {
    let is_game = |picture: &Picture| !picture.traffic().queued_labels.is_empty();
    one.cast().role_sizes() == other.cast().role_sizes()
        && one.options().hidden_roles == other.options().hidden_roles
        && one.view() == other.view()
        && one.system() == other.system()
        && one.sequence_diagram().is_some() == other.sequence_diagram().is_some()
        && is_game(one) == is_game(other)
        && have_same_diagram(one, other)
        && have_same_formation(one, other)
}

fn have_same_diagram(one: &Picture, other: &Picture) -> bool {
    match (one.diagram(), other.diagram()) {
        (Some(diagram), Some(other_diagram)) => {
            diagram.name() == other_diagram.name()
                && diagram.continued_role() == other_diagram.continued_role()
                && one.traffic().is_endless == other.traffic().is_endless
        }
        (None, None) => true,
        _ => false,
    }
}

/// Adds each scene to the group before it, unless that costs one of them more than one size.
fn split_into_groups(scenes: &[Scene], run: &[usize]) -> Vec<SceneGroup> {
    let mut groups: Vec<SceneGroup> = Vec::new();
    for &index in run {
        let own_rank = rank_of(&scenes[index].picture, None);
        if let Some(group) = groups.last_mut()
            && let Some(joined) = group.join(scenes, index, own_rank)
        {
            *group = joined;
        } else {
            groups.push(SceneGroup {
                members: vec![index],
                best_rank: own_rank,
                rank: own_rank,
            });
        }
    }
    groups
}

impl SceneGroup {
    /// Returns the group with one more scene, unless it is full or its pictures would be too small.
    fn join(&self, scenes: &[Scene], index: usize, own_rank: usize) -> Option<SceneGroup> {
        let smallest = RANKED_SCALES.len() - 1;
        let least_rank = self.rank.max(own_rank);
        if self.members.len() == GROUP_MAX || least_rank > smallest {
            return None;
        }

        let mut members = self.members.clone();
        members.push(index);
        let neighbours = collect_neighbours(scenes, &members, least_rank);
        let rank = rank_of(&scenes[index].picture, Some(&neighbours)).max(least_rank);
        let best_rank = self.best_rank.min(own_rank);

        // The smallest size is hard to read in a room, so no picture takes it for another.
        let is_acceptable = rank == best_rank || (rank == best_rank + 1 && rank < smallest);
        is_acceptable.then_some(SceneGroup {
            members,
            best_rank,
            rank,
        })
    }
}

fn collect_neighbours(scenes: &[Scene], members: &[usize], rank: usize) -> Arc<Neighbours> {
    Arc::new(Neighbours {
        pictures: members
            .iter()
            .map(|index| scenes[*index].picture.clone())
            .collect(),
        font_size: RANKED_SCALES[rank].font.value_size,
    })
}

/// Counts the sizes that are too large for a picture on a slide.
fn rank_of(picture: &Picture, neighbours: Option<&Neighbours>) -> usize {
    let layout = arrange_picture(picture, neighbours, WIDE);
    let font_size = layout.font().value_size * WIDE.width / layout.size().width;
    RANKED_SCALES.partition_point(|scale| scale.font.value_size > font_size)
}
