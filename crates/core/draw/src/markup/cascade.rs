//! Turns the classes of an element into presentation attributes, by a small imitation of the CSS
//! cascade: an element inherits colours and states from its parent, and then the rules that match
//! it apply in their order.

use crate::markup::rules::{COMMON_RULES, FallbackRule, SHAPE_RULES, SvgAttribute};
use crate::style::look::RoleLooks;
use rustc_hash::FxHashMap;
use std::borrow::Cow;
use std::sync::LazyLock;
use svg::node::Attributes;

/// The indices of the rules for each class or tag name, as [`rule_at`] counts them.
static RULES_BY_SELECTOR: LazyLock<FxHashMap<&str, Vec<usize>>> = LazyLock::new(|| {
    let mut indices = FxHashMap::<_, Vec<_>>::default();
    for (index, rule) in COMMON_RULES.iter().chain(SHAPE_RULES).enumerate() {
        indices.entry(rule.selector).or_default().push(index);
    }
    indices
});

/// The style of an element, including what it has inherited.
pub(super) struct CascadedStyle<'a> {
    classes: &'a [&'a str],
    /// The colour of its role.
    accent: Option<&'a str>,
    fill: FillColours<'a>,
    state: Option<InheritedState>,
    /// Whether [`SHAPE_RULES`] apply.
    is_in_shape: bool,
    /// Whether it or an ancestor has `display="none"`.
    pub is_hidden: bool,
}

/// A state of a group. Unlike a class, it is visible to the rules of all its descendants.
#[derive(Clone, Copy)]
enum InheritedState {
    Faded,
    Dashed,
    History,
}

/// The colours of a shape or a value, and of the text on it.
#[derive(Clone, Copy)]
enum FillColours<'a> {
    /// Those of a shape or a message without a value.
    Empty,
    /// Those of a lost message.
    Lost,
    /// Those of the role.
    Accent,
    /// No fill. Text keeps the colour that it inherits.
    Transparent,
    /// Those of the value colour with this name.
    Value(&'a str),
}

impl<'a> CascadedStyle<'a> {
    /// The style that the outermost element inherits.
    pub const ROOT: CascadedStyle<'static> = CascadedStyle {
        classes: &[],
        accent: None,
        fill: FillColours::Empty,
        state: None,
        is_in_shape: false,
        is_hidden: false,
    };

    /// Computes the style of a child with these classes and attributes.
    pub fn for_child(
        &self,
        classes: &'a [&'a str],
        attributes: &'a Attributes,
        looks: &'a RoleLooks,
    ) -> CascadedStyle<'a> {
        let mark = attributes.get("data-mark").map(|value| &**value);
        let is_shape = classes.contains(&"figure") || classes.contains(&"shapes");
        CascadedStyle {
            classes,
            accent: self.accent_of_child(classes, looks),
            fill: FillColours::from_element(classes, mark, attributes).unwrap_or(self.fill),
            state: InheritedState::from_element(classes, mark).or(self.state),
            is_in_shape: self.is_in_shape || is_shape,
            is_hidden: self.is_hidden,
        }
    }

    /// Sets the attributes of all rules that match the element, replacing any that it has.
    pub fn apply_rules(
        &self,
        tag_name: &str,
        parent: &CascadedStyle<'_>,
        looks: &'a RoleLooks,
        attributes: &mut Vec<SvgAttribute<'a>>,
    ) {
        for index in self.find_matching_rules(tag_name, parent) {
            for &(name, value) in rule_at(index).attributes {
                // A custom theme may lack a colour.
                if let Some(value) = self.resolve(value, looks) {
                    attributes.retain(|(other, _)| *other != name);
                    attributes.push((name, value));
                }
            }
        }
    }

    fn accent_of_child(&self, classes: &[&str], looks: &'a RoleLooks) -> Option<&'a str> {
        // A crashed actor loses the colour of its role, and so does everything inside it.
        if classes.contains(&"dead") {
            return looks.light_mode_colour("muted");
        }
        if classes.contains(&"refusal") || classes.contains(&"wrong") {
            return looks.light_mode_colour("alarm");
        }
        classes
            .iter()
            .find_map(|class| looks.accent_colour_of_class(class))
            .or(self.accent)
    }

    /// Returns the indices of the rules that match the element, in the order in which they apply.
    fn find_matching_rules(&self, tag_name: &str, parent: &CascadedStyle<'_>) -> Vec<usize> {
        let mut matching = Vec::new();
        for selector in self.classes.iter().chain([&tag_name]) {
            let Some(candidates) = RULES_BY_SELECTOR.get(selector) else {
                continue;
            };
            for &index in candidates {
                let is_shape_rule = index >= COMMON_RULES.len();
                if is_shape_rule && !self.is_in_shape {
                    continue;
                }
                let is_match = match rule_at(index).parent {
                    Some(required) => parent.has_class_or_state(required),
                    // Such a rule matches only a class, never a tag: `title` is both.
                    None => self.classes.contains(selector),
                };
                if is_match {
                    matching.push(index);
                }
            }
        }
        matching.sort_unstable();
        matching
    }

    fn has_class_or_state(&self, name: &str) -> bool {
        self.classes.contains(&name) || self.state.is_some_and(|state| state.name() == name)
    }

    /// Replaces a variable such as `--fill` with its colour. Other values stay as they are.
    fn resolve(&self, value: &'a str, looks: &'a RoleLooks) -> Option<&'a str> {
        let Some(variable) = value.strip_prefix("--") else {
            return Some(value);
        };
        let colour_name = match variable {
            "fill" => self.fill.area_colour(),
            "on-fill" => self.fill.text_colour()?.into(),
            "tone" => self.fill.line_colour(),
            "tint" => self.fill.tint_colour(),
            _ => variable.into(),
        };
        match &*colour_name {
            "accent" => self.accent,
            "none" => Some("none"),
            name => looks.light_mode_colour(name),
        }
    }
}

impl InheritedState {
    /// Returns the state that an element sets, if any. `mark` is its `data-mark`.
    fn from_element(classes: &[&str], mark: Option<&str>) -> Option<InheritedState> {
        if classes.contains(&"dead") || classes.contains(&"dim") {
            Some(InheritedState::Faded)
        } else if classes.contains(&"history") {
            Some(InheritedState::History)
        } else if mark == Some("dashed") {
            Some(InheritedState::Dashed)
        } else {
            None
        }
    }

    /// Returns the name by which rules refer to it.
    fn name(self) -> &'static str {
        match self {
            InheritedState::Faded => "faded",
            InheritedState::Dashed => "dashed",
            InheritedState::History => "history",
        }
    }
}

impl<'a> FillColours<'a> {
    /// Returns the colours that an element sets, if any. `mark` is its `data-mark`.
    fn from_element(
        classes: &[&str],
        mark: Option<&str>,
        attributes: &'a Attributes,
    ) -> Option<FillColours<'a>> {
        let attribute = |name: &str| attributes.get(name).map(|value| &**value);
        let is_solid = classes.contains(&"solid") || matches!(mark, Some("crown" | "solid"));

        if attribute("data-state") == Some("lost") || attribute("data-course") == Some("lost") {
            Some(FillColours::Lost)
        } else if classes.contains(&"refusal") {
            Some(FillColours::Accent)
        } else if let Some(name) = attribute("data-fill") {
            Some(FillColours::Value(name))
        } else if is_solid && classes.contains(&"figure") || classes.contains(&"marked") {
            Some(FillColours::Accent)
        } else if classes.contains(&"value") {
            Some(FillColours::Transparent)
        } else if classes.contains(&"pill") || classes.contains(&"token") {
            Some(FillColours::Empty)
        } else {
            None
        }
    }

    fn area_colour(self) -> Cow<'static, str> {
        match self {
            FillColours::Empty => "surface".into(),
            FillColours::Lost => "paper".into(),
            FillColours::Accent => "accent".into(),
            FillColours::Transparent => "none".into(),
            FillColours::Value(name) => format!("value-{name}").into(),
        }
    }

    fn text_colour(self) -> Option<&'static str> {
        match self {
            FillColours::Empty => Some("ink"),
            FillColours::Lost => Some("muted"),
            FillColours::Accent => Some("on-accent"),
            FillColours::Transparent => None,
            FillColours::Value(_) => Some("on-value"),
        }
    }

    fn line_colour(self) -> Cow<'static, str> {
        match self {
            FillColours::Value(name) => format!("value-{name}-line").into(),
            FillColours::Accent => "accent".into(),
            _ => "muted".into(),
        }
    }

    fn tint_colour(self) -> Cow<'static, str> {
        match self {
            FillColours::Value(name) => format!("value-{name}-tint").into(),
            _ => "quiet".into(),
        }
    }
}

/// Returns a rule by its index in [`COMMON_RULES`] followed by [`SHAPE_RULES`].
fn rule_at(index: usize) -> &'static FallbackRule {
    match index.checked_sub(COMMON_RULES.len()) {
        Some(shape_index) => &SHAPE_RULES[shape_index],
        None => &COMMON_RULES[index],
    }
}
