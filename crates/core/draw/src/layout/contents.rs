//! Measures what the actors of a role show, independent of the size at which they are drawn.

use crate::geometry::RelativeSize;
use crate::layout::classic_card::CardContents;
use crate::layout::value_size::{is_short_number, value_width_percent};
use crate::layout::{card, card_name, state_tag};
use crate::number::Percent;
use scene::cast::{RoleIndex, is_plain_name};
use scene::diagram::DiagramKind;
use scene::picture::describe;
use scene::{DisplayRegister, Picture, ValueForm, View};

/// The width of the arrow from an old value to the new one, in percent of its font size.
const ARROW_WIDTH: Percent = Percent(120);

/// What the actors of a role show. Each width is in percent of its own font size.
#[derive(Clone, Debug)]
pub(crate) struct RoleContents {
    /// The size of their names, if they are services.
    pub name: Option<RelativeSize>,
    /// Whether they have a shape.
    pub has_shape: bool,
    /// The visible registers.
    pub values: Vec<ValueWidths>,
    /// Whether all actors have the same registers, so that headings can name them.
    pub is_uniform: bool,
    /// The width of the widest tag that names a state; 0 for none.
    pub tag_width: Percent,
    /// The width of the widest speech bubble.
    pub bubble_width: Percent,
    /// Whether their rows continue in a grid, whose panels take the place of cards.
    pub is_continued: bool,
    /// Whether they have cards. Without values, those on a ring do not, and nor do peers that are
    /// alone in their picture: these look like the nodes of a graph.
    pub has_card: bool,
    /// What they show instead with `picture = "cards"`.
    pub classic: Option<CardContents>,
}

/// The widths of the texts of one register.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ValueWidths {
    /// Its name.
    pub name: Percent,
    /// Its widest value.
    pub value: Percent,
    /// The number that it has just replaced; 0 if there is no need for one.
    pub old_value: Percent,
    /// Whether it is a row of cells.
    pub is_list: bool,
    /// Whether it is a row of dots.
    pub is_dots: bool,
}

impl RoleContents {
    /// Measures the role at this index of the cast.
    pub fn measure(picture: &Picture, role: RoleIndex) -> RoleContents {
        let may_change = !picture.traffic().kinds.is_empty() && !picture.is_exercise();
        let mut values: Vec<ValueWidths> = Vec::new();
        let mut names_by_actor: Vec<Vec<&str>> = Vec::new();
        let mut bubble_width = Percent::ZERO;

        for actor in picture.cast().actors_of_role(role) {
            let mut names = Vec::new();
            for (slot, (_, register)) in picture.visible_registers(actor).enumerate() {
                if slot == values.len() {
                    values.push(ValueWidths::default());
                }
                values[slot].widen_for(register, may_change);
                names.push(register.name.as_str());
            }
            names_by_actor.push(names);

            if let Some(text) = picture.bubble(actor) {
                bubble_width = bubble_width.max(card::speech_bubble_width_percent(text));
            }
        }

        let continued_role = picture
            .diagram()
            .and_then(|diagram| diagram.continued_role());
        let is_continued = continued_role == Some(role);
        let is_on_ring = picture
            .diagram()
            .is_some_and(|diagram| matches!(*diagram.kind, DiagramKind::Ring(_)));
        let is_only_role = picture.options().hidden_roles.len() + 1 >= picture.cast().n_roles();
        let stands_free = values.is_empty() && (is_on_ring || is_only_role);
        RoleContents {
            has_card: !is_continued && !stands_free,
            name: picture.system().map(|_| card_name::measure(picture, role)),
            has_shape: picture.has_shape(role),
            values,
            is_uniform: can_share_headings(names_by_actor),
            tag_width: state_tag::reserved_width_percent(picture, role),
            bubble_width,
            is_continued,
            classic: (picture.view() == View::Cards).then(|| CardContents::measure(picture, role)),
        }
    }
}

impl ValueWidths {
    /// Makes room for the register of one more actor.
    fn widen_for(&mut self, register: &DisplayRegister, may_change: bool) {
        let name_width = Percent::regular_width(&register.name);
        self.name = self.name.max(name_width);
        self.value = self.value.max(value_width_percent(register));
        self.is_list |= matches!(register.form, ValueForm::Cells { .. });
        self.is_dots |= matches!(register.form, ValueForm::Dots { .. });
        if may_change && is_short_number(register) {
            self.old_value = card::max_value_width_percent(register) + ARROW_WIDTH;
        }
    }
}

/// Returns whether each actor's list of register names is a prefix of the longest list.
fn can_share_headings(mut names_by_actor: Vec<Vec<&str>>) -> bool {
    names_by_actor.sort_by_key(Vec::len);
    names_by_actor.is_sorted_by(|shorter, longer| longer.starts_with(shorter))
}

/// Returns the name above a role. That of a hidden one is empty, and so is that of the only one
/// left. Services have their names on their cards.
pub(crate) fn role_name(picture: &Picture, index: RoleIndex) -> String {
    let hidden = &picture.options().hidden_roles;
    if picture.shows_system()
        || hidden.contains(&index)
        || hidden.len() + 1 >= picture.cast().n_roles()
    {
        return String::new();
    }
    let role = picture.cast().name_of_role(index);
    let n_actors = picture.cast().role_size(index);
    // A name such as `s3` gets neither a capital nor a plural.
    if !is_plain_name(role) && !picture.cast().display_names().contains_key(role) {
        return role.to_string();
    }
    let name = describe::role_display_name(picture, role, n_actors);

    if picture.view() == View::Cards || words::has_fixed_spelling(&name) {
        return name;
    }
    let mut letters = name.chars();
    match letters.next() {
        Some(first) => first.to_uppercase().chain(letters).collect(),
        None => name,
    }
}
