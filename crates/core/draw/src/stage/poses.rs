//! Turns the actors of later moments into changes to the figures that the page opens with.
//!
//! A page that replays knows neither registers nor colours. So we paint each actor as it looks at a
//! moment, its *pose*, with the same code as at the opening, and compare the two. A figure that
//! plays always has the same elements, so only attributes and texts can differ. The places where
//! any pose of an actor differs are its *slots*. For a replica whose balance becomes 60:
//!
//! ```text
//! slot                         opening    pose
//! element 0, `data-fill`       none       yellow
//! element 21, `data-value`     50         60
//! element 23, its text         50         60
//! ```

use crate::layout::Layout;
use crate::layout::card::visible_list_cell_count;
use crate::parts::drawing::Drawing;
use crate::parts::figure;
use crate::stage::spoken_name::spoken_name;
use crate::style::look::RoleLooks;
use scene::cast::Actor;
use scene::{DisplayRegister, Picture, ValueForm};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use svg::node::Node;
use ts_rs::TS;

/// The name under which an element has its text among its attributes.
const TEXT: &str = "";

/// An actor at one moment.
#[derive(Clone, Debug)]
pub struct Pose {
    /// A snapshot of that moment.
    pub picture: Picture,
    /// The actor.
    pub actor: Actor,
    /// What stands out in it.
    pub highlights: Highlights,
}

/// What stands out in a figure. Registers are given by their index in [`Picture::registers`].
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Highlights {
    /// The registers that have just changed.
    pub fresh: Vec<usize>,
    /// The registers that break a claim, if the actor is to blame.
    pub blamed: Option<Vec<usize>>,
}

/// The poses of a picture.
#[derive(Debug)]
pub struct PaintedPoses {
    /// The slots of each actor that has a pose.
    pub slots: BTreeMap<Actor, Vec<Slot>>,
    /// In the order in which they were given.
    pub poses: Vec<PaintedPose>,
}

/// Something that changes in a figure: the position of an element in the figure, which is itself
/// the first, and the name of an attribute. An empty name stands for the element's text.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
pub struct Slot(pub usize, pub String);

/// An actor as the page shows it at one moment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PaintedPose {
    /// The contents of each of its slots, or `None` if the attribute is absent.
    pub values: Vec<Option<String>>,
    /// Its name for screen readers: in the wide, the squarish and the tall layout, or once if that
    /// makes no difference.
    pub names: Vec<String>,
}

/// The attributes and the text of an element.
type Attributes = BTreeMap<String, String>;

/// Whether a register is a list with more entries than its card has cells.
pub fn hides_entries(register: &DisplayRegister) -> bool {
    let n_cells = visible_list_cell_count(&register.form);
    matches!(&register.form, ValueForm::Cells { items, .. } if items.len() > n_cells)
}

/// Paints the poses of the actors in `opening`. The first of the `layouts` is that of its markup.
pub(super) fn paint_poses(
    opening: &Picture,
    looks: &RoleLooks,
    layouts: [&Layout; 3],
    poses: &[Pose],
) -> PaintedPoses {
    let drawing = Drawing::new(opening, looks, layouts[0]);
    let mut originals = BTreeMap::new();
    let mut slots: BTreeMap<Actor, BTreeSet<Slot>> = BTreeMap::new();
    let mut figures = Vec::with_capacity(poses.len());
    for pose in poses {
        let original = originals
            .entry(pose.actor)
            .or_insert_with(|| list_elements(drawing, pose.actor));
        let picture = opening.while_playing(&pose.picture);
        let mut elements = list_elements(drawing.showing(&picture), pose.actor);
        add_highlights(&mut elements, pose);

        let differences = find_differences(original, &elements);
        slots.entry(pose.actor).or_default().extend(differences);
        figures.push(elements);
    }

    let painted = poses.iter().zip(&figures).map(|(pose, elements)| {
        let value_of = |Slot(element, name): &Slot| elements[*element].get(name).cloned();
        let mut names = Vec::from(layouts.map(|layout| spoken_name(pose, layouts[0], layout)));
        if names.iter().all(|name| *name == names[0]) {
            names.truncate(1);
        }
        PaintedPose {
            values: slots[&pose.actor].iter().map(value_of).collect(),
            names,
        }
    });
    let poses = painted.collect();
    let slots = slots.into_iter();
    PaintedPoses {
        slots: slots
            .map(|(actor, set)| (actor, Vec::from_iter(set)))
            .collect(),
        poses,
    }
}

/// Paints a figure, and lists its elements in the order of the document.
fn list_elements(drawing: Drawing<'_>, actor: Actor) -> Vec<Attributes> {
    let picture = drawing.picture();
    let figure = figure::add_data_and_aria_attributes(drawing.draw_actor(actor), picture, actor);

    let mut elements = Vec::new();
    flatten(&figure, &mut elements);
    // The name also says what a click does, so the replayer sets it.
    elements[0].remove("aria-label");
    elements
}

/// Returns the texts in a part of a figure that are not empty.
pub(super) fn list_texts(part: &dyn Node) -> Vec<String> {
    let mut elements = Vec::new();
    flatten(part, &mut elements);
    let texts = elements
        .iter_mut()
        .filter_map(|element| element.remove(TEXT));
    texts.filter(|text| !text.is_empty()).collect()
}

fn flatten(element: &dyn Node, elements: &mut Vec<Attributes>) {
    let position = elements.len();
    let attributes = element.get_attributes().into_iter().flatten();
    elements.push(
        attributes
            .map(|(name, value)| (name.clone(), value.to_string()))
            .collect(),
    );

    for child in element.get_children().into_iter().flatten() {
        if child.get_attributes().is_some() {
            flatten(child.as_ref(), elements);
        } else {
            elements[position].insert(TEXT.to_string(), unescape(&child.to_string()));
        }
    }
}

/// The `svg` crate gives out the text of a node only as markup.
fn unescape(markup: &str) -> String {
    let text = quick_xml::escape::unescape(markup);
    text.unwrap_or(markup.into()).into_owned()
}

/// Adds the classes by which the style sheets mark new and wrong values.
fn add_highlights(elements: &mut [Attributes], pose: &Pose) {
    let Highlights { fresh, blamed } = &pose.highlights;
    let mut has_blamed_value = false;
    for (index, register) in pose.picture.registers(pose.actor).iter().enumerate() {
        let is_its_value =
            |element: &&mut Attributes| element.get("data-register") == Some(&register.register);
        let Some(value) = elements.iter_mut().find(is_its_value) else {
            continue;
        };

        if fresh.contains(&index) {
            add_class(value, "fresh");
        }
        if blamed.iter().flatten().any(|other| *other == index) {
            add_class(value, "blamed");
            has_blamed_value = true;
        }
    }

    if blamed.is_some() {
        add_class(&mut elements[0], "culprit");
    }
    if has_blamed_value {
        add_class(&mut elements[0], "has-blamed");
    }
}

fn add_class(element: &mut Attributes, class: &str) {
    let classes = element.entry("class".to_string()).or_default();
    classes.extend([" ", class]);
}

fn find_differences(original: &[Attributes], changed: &[Attributes]) -> Vec<Slot> {
    assert_eq!(
        original.len(),
        changed.len(),
        "a figure that plays always has the same elements"
    );

    let mut slots = Vec::new();
    for (position, (old, new)) in original.iter().zip(changed).enumerate() {
        for name in old.keys().chain(new.keys()) {
            if old.get(name) != new.get(name) {
                slots.push(Slot(position, name.clone()));
            }
        }
    }
    slots
}
