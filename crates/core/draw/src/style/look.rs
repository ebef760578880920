//! Turns the roles of a deck into looks: a colour and a shape, the same in every picture. Each role
//! has its own shape, for readers who cannot tell colours apart. A primary has the colour of
//! servers because it is one.
//!
//! A colour is an accent of the theme, which has one for light and one for dark mode, or a code,
//! for which [`OwnColours`] computes both. The deck's house colour is written in the same ways.

use crate::style::own_colours::{Channels, OwnColours, house_colour_css};
use crate::style::shape::Shape;
use crate::style::theme;
use deck::settings::RoleSettings;
use diagnostic::{Diagnostic, Diagnostics, suggest};
use markup::OWN_COLOUR_CLASSES;
use markup::caption::CaptionRoles;
use markup::value_names::ValueNames;
use scene::cast::{Actor, Cast, ROLES_MAX};
use std::collections::{BTreeMap, BTreeSet};
use table::toml_reader::Spanned;

/// The colour and the shape of a role's actors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleLook {
    /// The class that carries the role's colour in pictures and captions.
    pub class: &'static str,
    /// The shape of the role's actors.
    pub shape: Shape,
    /// Whether an actor has the full colour even in a picture where values have colours.
    pub is_solid: bool,
}

impl RoleLook {
    const fn new(class: &'static str, shape: Shape) -> RoleLook {
        RoleLook {
            class,
            shape,
            is_solid: false,
        }
    }
}

/// The available looks. A role named like one of these classes gets that look; roles with other
/// names take the remaining ones in this order.
const DEFAULT_LOOKS: [RoleLook; 7] = [
    RoleLook::new("server", Shape::Square),
    RoleLook::new("replica", Shape::Drum),
    RoleLook::new("proposer", Shape::Arrow),
    RoleLook::new("acceptor", Shape::Hexagon),
    RoleLook::new("learner", Shape::Diamond),
    RoleLook::new("primary", Shape::Frame),
    RoleLook::new("client", Shape::Disc),
];

/// The ordinary names of colours, each with its class.
const ORDINARY_COLOURS: [(&str, &str); 10] = [
    ("red", "red"),
    ("orange", "proposer"),
    ("yellow", "yellow"),
    ("olive", "replica"),
    ("green", "learner"),
    ("teal", "server"),
    ("blue", "client"),
    ("purple", "acceptor"),
    ("pink", "pink"),
    ("grey", "grey"),
];

/// The classes that `colours.css` mixes from two colours of the theme.
const MIXED_COLOURS: [(&str, [&str; 2]); 4] = [
    ("red", ["alarm", "alarm"]),
    ("grey", ["muted", "muted"]),
    ("pink", ["acceptor", "alarm"]),
    ("yellow", ["proposer", "replica"]),
];

/// The classes that services get, in this order. Red would look broken, and grey crashed.
const SERVICE_COLOURS: [&str; ROLES_MAX] = [
    "client", "acceptor", "server", "yellow", "pink", "replica", "proposer", "learner",
];

/// Lists the ordinary names that `deck.toml` has for the colours of roles.
pub fn colour_names() -> impl Iterator<Item = &'static str> {
    ORDINARY_COLOURS.into_iter().map(|(name, _)| name)
}

/// The shapes, by their names in `deck.toml`.
pub const SHAPES: [(&str, Shape); 7] = [
    ("disc", Shape::Disc),
    ("square", Shape::Square),
    ("frame", Shape::Frame),
    ("drum", Shape::Drum),
    ("arrow", Shape::Arrow),
    ("hexagon", Shape::Hexagon),
    ("diamond", Shape::Diamond),
];

/// The colour and the shape that `deck.toml` sets for a role.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct LookOverride {
    class: Option<&'static str>,
    shape: Option<Shape>,
}

/// The looks of all roles of a deck.
#[derive(Clone, Debug, Default)]
pub struct RoleLooks {
    by_role: BTreeMap<String, RoleLook>,
    /// The colours of individual actors, by role and in the order of their numbers.
    actor_colours: BTreeMap<String, Vec<&'static str>>,
    /// The roles whose actors keep their colour, whatever values they hold.
    solid_roles: BTreeSet<String>,
    /// The colours that are written as codes.
    own_colours: OwnColours,
    /// The house colour from `deck.toml`, as a value of CSS.
    house_colour: Option<String>,
    /// The colours of the theme in light mode, by name.
    light_colours: BTreeMap<String, String>,
}

impl RoleLooks {
    /// Assigns each role a look: the one in `settings`, or else the default for its name, or else
    /// an unused one. Adds problems with the settings to `diagnostics`. A setting for a role that
    /// is not in `roles` is reported only if `are_all_roles_known`.
    pub fn assign_to_roles(
        roles: &[String],
        are_all_roles_known: bool,
        settings: &[RoleSettings],
        diagnostics: &mut Diagnostics,
    ) -> RoleLooks {
        let mut looks = RoleLooks::default();
        let mut overrides = BTreeMap::new();
        for setting in settings {
            if are_all_roles_known {
                check_role_exists(&setting.role, roles, diagnostics);
            }
            let requested = looks.add_setting(setting, diagnostics);
            overrides.insert(setting.role.value.as_str(), requested);
        }

        looks.by_role = choose_looks(roles, &overrides);
        looks
    }

    /// Records what a setting says about single actors, and returns what it asks for the role.
    fn add_setting(
        &mut self,
        setting: &RoleSettings,
        diagnostics: &mut Diagnostics,
    ) -> LookOverride {
        let mut parse = |colour| parse_colour(colour, &mut self.own_colours, diagnostics);
        let class = setting.colour.as_ref().and_then(&mut parse);
        let of_actors: Vec<&str> = setting.colours.iter().filter_map(parse).collect();

        // The words would have one colour, and the whole picture another.
        if let (Some(colour), Some(class), Some(first)) =
            (&setting.colour, class, of_actors.first())
            && *first != class
            && of_actors.iter().all(|other| other == first)
        {
            let message = "`colours` keeps the actors of this role from getting this colour";
            let help = "to give it to all of them, replace `colours` with `solid = true`; \
                        to give it to some, add it to `colours`";
            diagnostics.push(Diagnostic::error(colour.span.clone(), message).help(help));
        }

        let role = &setting.role.value;
        self.actor_colours.insert(role.clone(), of_actors);
        if setting.is_solid {
            self.solid_roles.insert(role.clone());
        }
        let shape = setting.shape.as_ref();
        LookOverride {
            class,
            shape: shape.and_then(|shape| parse_shape_name(shape, diagnostics)),
        }
    }

    /// Recolours the roles in the pictures of `systems`, except those with a colour in `settings`.
    pub fn with_services(mut self, systems: &[&Cast], settings: &[RoleSettings]) -> RoleLooks {
        let mut colours = choose_service_colours(systems);
        for setting in settings.iter().filter(|setting| setting.colour.is_some()) {
            colours.remove(setting.role.value.as_str());
        }
        for (role, class) in colours {
            if let Some(look) = self.by_role.get_mut(role) {
                look.class = class;
            }
        }
        self
    }

    /// Warns if the settings make a role look like another in one of the `casts`. Roles that never
    /// share a picture may be two names for one thing.
    pub fn warn_about_identical_looks(
        &self,
        casts: &[&Cast],
        settings: &[RoleSettings],
        diagnostics: &mut Diagnostics,
    ) {
        for (index, role) in settings.iter().enumerate() {
            let name = &role.role.value;
            let roles_of_casts = casts.iter().map(|cast| cast.role_sizes());
            let shared = roles_of_casts.filter(|roles| roles.iter().any(|(role, _)| role == name));
            let mut others = shared.flatten().map(|(role, _)| role);

            // Of two roles with settings, only the earlier one gets a warning.
            let so_far = &settings[..=index];
            let duplicate = others.find(|other| {
                self.by_role.get(*other) == self.by_role.get(name)
                    && so_far.iter().all(|setting| setting.role.value != **other)
            });
            if let Some(other) = duplicate {
                let message = format!("`{name}` and `{other}` look the same");
                let help = "give one of them a different colour or shape";
                diagnostics.push(Diagnostic::warning(role.role.span.clone(), message).help(help));
            }
        }
    }

    /// Records the light colours of the theme, which become attributes for hosts that block CSS.
    /// `defaults_css` has the colours that a theme need not set, such as those of values.
    pub fn with_theme_colours(mut self, theme_css: &str, defaults_css: &str) -> RoleLooks {
        let defaults = theme::parse_theme_colours(defaults_css);
        let overrides = theme::parse_theme_colours(theme_css);
        self.own_colours.adapt_to_theme(&overrides);

        let mut light_colours = BTreeMap::new();
        for (name, colour) in defaults.into_iter().chain(overrides) {
            let [light, _dark] = colour.modes;
            light_colours.insert(format!("{name}-line"), theme::darken(&light));
            light_colours.insert(format!("{name}-tint"), theme::lighten(&light));
            light_colours.insert(name.to_string(), light);
        }
        for (class, parts) in MIXED_COLOURS {
            if let [Some(one), Some(other)] = parts.map(|name| light_colours.get(name)) {
                light_colours.insert(class.to_string(), theme::mix(one, other));
            }
        }
        light_colours.extend(self.own_colours.in_light_mode());
        RoleLooks {
            light_colours,
            ..self
        }
    }

    /// Records the house colour, if the deck has one. Reports an invalid one.
    pub fn with_house_colour(
        mut self,
        colour: Option<&Spanned<String>>,
        theme_css: &str,
        diagnostics: &mut Diagnostics,
    ) -> RoleLooks {
        let colour = colour.and_then(|colour| WrittenColour::parse(colour, "house", diagnostics));
        self.house_colour = colour.map(|colour| match colour {
            WrittenColour::Code(code) => {
                house_colour_css(code, &theme::parse_theme_colours(theme_css))
            }
            WrittenColour::Class(class) => accent_css(class),
        });
        self
    }

    /// Returns the rule that sets the deck's house colour, which may be empty.
    pub fn house_colour_rule(&self) -> String {
        let rule = |colour| format!(":root {{ --house: {colour}; }}\n");
        self.house_colour.as_ref().map(rule).unwrap_or_default()
    }

    /// Returns the style sheet for the colours that are written as codes, which may be empty. They
    /// apply within the selector `scope`.
    pub fn own_colours_css(&self, scope: &str) -> String {
        self.own_colours.to_css(scope)
    }

    /// Looks up a colour of the theme in light mode.
    pub(crate) fn light_mode_colour(&self, name: &str) -> Option<&str> {
        self.light_colours.get(name).map(String::as_str)
    }

    /// Returns the accent colour of a role's CSS class in light mode, or `None` for other classes.
    pub(crate) fn accent_colour_of_class(&self, class: &str) -> Option<&str> {
        let colour = colour_of_class(class);
        let is_named = ORDINARY_COLOURS.iter().any(|(_, known)| *known == colour);
        let is_accent = is_named || OWN_COLOUR_CLASSES.contains(&colour);
        is_accent.then(|| self.light_mode_colour(colour))?
    }

    /// Returns the look of a role, or the first default if the role is unknown.
    pub fn look_of_role(&self, role: &str) -> RoleLook {
        self.by_role.get(role).copied().unwrap_or(DEFAULT_LOOKS[0])
    }

    /// Returns the look of an actor: that of its role, in its individual colour if it has one.
    pub(crate) fn look_of_actor(&self, cast: &Cast, actor: Actor) -> RoleLook {
        let role = cast.role_name(actor);
        let own = self
            .actor_colours
            .get(role)
            .and_then(|colours| colours.get(usize::from(actor.number) - 1));
        let look = self.look_of_role(role);
        RoleLook {
            class: own.copied().unwrap_or(look.class),
            is_solid: own.is_some() || self.solid_roles.contains(role),
            ..look
        }
    }

    /// Returns the colour class of each role, for highlighting role names in captions.
    pub fn to_caption_roles(
        &self,
        are_all_roles_known: bool,
        value_names: ValueNames,
    ) -> CaptionRoles {
        let mut roles = CaptionRoles {
            value_names,
            is_complete: are_all_roles_known,
            ..CaptionRoles::default()
        };
        let classes = self
            .by_role
            .iter()
            .map(|(role, look)| (role.clone(), look.class));
        roles.classes.extend(classes);
        roles
    }
}

/// A primary is a server with another shape, and has no colour of its own.
fn colour_of_class(class: &str) -> &str {
    if class == "primary" { "server" } else { class }
}

/// Gives each service the colour that is rarest among those that share a picture with it. This
/// ignores the settings, so that styling one role never changes another.
fn choose_service_colours<'a>(systems: &[&'a Cast]) -> BTreeMap<&'a str, &'static str> {
    let mut neighbours: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for cast in systems {
        for role in cast.role_names() {
            neighbours
                .entry(role)
                .or_default()
                .extend(cast.role_names());
        }
    }

    // The theme has chosen the colours of the roles that it names.
    let mut colours = BTreeMap::from(DEFAULT_LOOKS.map(|look| (look.class, look.class)));
    colours.retain(|role, _| neighbours.contains_key(role));

    for role in systems.iter().flat_map(|cast| cast.role_names()) {
        if colours.contains_key(role) {
            continue;
        }
        let rarest = SERVICE_COLOURS.into_iter().min_by_key(|colour| {
            let taken = neighbours[role]
                .iter()
                .filter_map(|other| colours.get(other));
            taken
                .filter(|class| colour_of_class(class) == *colour)
                .count()
        });
        colours.extend(rarest.map(|class| (role, class)));
    }
    colours
}

/// Gives each role a look, greedily: the roles with the least choice pick first.
fn choose_looks(
    roles: &[String],
    overrides: &BTreeMap<&str, LookOverride>,
) -> BTreeMap<String, RoleLook> {
    let requested = |role: &str| overrides.get(role).copied().unwrap_or_default();
    let mut by_role = BTreeMap::new();

    // Roles whose look is fully determined come first, so that no other role takes it.
    for role in roles {
        let LookOverride { class, shape } = requested(role);
        let default = DEFAULT_LOOKS.iter().find(|look| look.class == role);
        let class = class.or(default.map(|look| look.class));
        let shape = shape.or(default.map(|look| look.shape));

        if let (Some(class), Some(shape)) = (class, shape) {
            by_role.insert(role.clone(), RoleLook::new(class, shape));
        }
    }

    // Then come those with a partial override, and each group is sorted by name. The order of
    // scenes must not matter, or a new one would swap the colours of roles on other slides.
    let mut sorted_roles: Vec<&String> = roles.iter().collect();
    sorted_roles.sort_by_key(|role| (requested(role) == LookOverride::default(), *role));
    for role in sorted_roles {
        if !by_role.contains_key(role) {
            let look = pick_unused_look(requested(role), &by_role);
            by_role.insert(role.clone(), look);
        }
    }
    by_role
}

/// Picks a look that no role has yet and that satisfies `requested`: preferably one whose colour
/// and shape are both unused, then one whose shape is unused, then any unused combination.
fn pick_unused_look(requested: LookOverride, taken: &BTreeMap<String, RoleLook>) -> RoleLook {
    let candidates = list_matching_looks(requested);
    let mut with_free_shape = None;
    let mut with_taken_shape = None;

    for &look in &candidates {
        if taken.values().any(|other| *other == look) {
            continue;
        }

        // What the author has asked for counts as free, even if another role has it.
        let is_shape_free =
            requested.shape.is_some() || taken.values().all(|other| other.shape != look.shape);
        let is_colour_free =
            requested.class.is_some() || taken.values().all(|other| other.class != look.class);
        if is_shape_free && is_colour_free {
            return look;
        }
        if is_shape_free {
            with_free_shape.get_or_insert(look);
        } else {
            with_taken_shape.get_or_insert(look);
        }
    }

    // If every combination is taken, two roles have to look the same.
    with_free_shape
        .or(with_taken_shape)
        .unwrap_or(candidates[0])
}

/// Lists the combinations of a colour and a shape that satisfy `requested`, the defaults first.
fn list_matching_looks(requested: LookOverride) -> Vec<RoleLook> {
    let mut looks = Vec::new();
    // Each round rotates the colours against the shapes by one more place.
    for rotation in 0..DEFAULT_LOOKS.len() {
        for (index, default) in DEFAULT_LOOKS.iter().enumerate() {
            let class = DEFAULT_LOOKS[(index + rotation) % DEFAULT_LOOKS.len()].class;
            looks.push(RoleLook::new(class, default.shape));
        }
    }

    // No default has a mixed colour.
    if let Some(class) = requested.class {
        looks.extend(DEFAULT_LOOKS.map(|default| RoleLook::new(class, default.shape)));
    }

    looks.retain(|look| {
        requested.class.is_none_or(|class| class == look.class)
            && requested.shape.is_none_or(|shape| shape == look.shape)
    });
    looks
}

fn check_role_exists(role: &Spanned<String>, roles: &[String], diagnostics: &mut Diagnostics) {
    let name = &role.value;
    if !roles.contains(name) {
        let message = format!("this deck has no role `{name}`");
        let remedy = suggest::unknown_name_help(name, roles.iter().map(String::as_str));
        diagnostics.push(Diagnostic::error(role.span.clone(), message).help(remedy));
    }
}

/// A colour as `deck.toml` has it.
enum WrittenColour {
    /// One of the theme's accents, by its class.
    Class(&'static str),
    Code(Channels),
}

impl WrittenColour {
    /// Parses a name or a code. The error for anything else says what the colour is for.
    fn parse(
        colour: &Spanned<String>,
        purpose: &str,
        diagnostics: &mut Diagnostics,
    ) -> Option<WrittenColour> {
        if colour.value.starts_with('#')
            && let Some(channels) = theme::parse_colour(&colour.value)
        {
            return Some(WrittenColour::Code(channels));
        }

        let written = colour.value.replace("gray", "grey");
        let known = ORDINARY_COLOURS
            .into_iter()
            .find(|(name, class)| *name == written || *class == written)
            .map(|(_, class)| WrittenColour::Class(class));

        if known.is_none() {
            let message = format!("`{}` is not a valid {purpose} colour", colour.value);
            let names = ORDINARY_COLOURS.map(|(name, _)| format!("`{name}`"));
            let code = format!("#{written}");
            let help = match theme::parse_colour(&code) {
                Some(_) => format!("put `#` before the code: `{code}`"),
                None => format!(
                    "use a code such as `#8c1515`, or one of {}",
                    names.join(", ")
                ),
            };
            diagnostics.push(Diagnostic::error(colour.span.clone(), message).help(help));
        }
        known
    }
}

/// Returns the class of a role's colour, which is written as a name or as a code.
fn parse_colour(
    colour: &Spanned<String>,
    own_colours: &mut OwnColours,
    diagnostics: &mut Diagnostics,
) -> Option<&'static str> {
    match WrittenColour::parse(colour, "role", diagnostics)? {
        WrittenColour::Class(class) => Some(class),
        WrittenColour::Code(code) => own_colours.add(code, &colour.span, diagnostics),
    }
}

/// Returns the accent of a class as a value of CSS.
fn accent_css(class: &str) -> String {
    match MIXED_COLOURS.iter().find(|(mixed, _)| *mixed == class) {
        Some((_, [one, other])) => format!("color-mix(in srgb, var(--{one}) 50%, var(--{other}))"),
        None => format!("var(--{class})"),
    }
}

fn parse_shape_name(shape: &Spanned<String>, diagnostics: &mut Diagnostics) -> Option<Shape> {
    let known = SHAPES.iter().find(|(name, _)| *name == shape.value);
    if known.is_none() {
        let message = format!("unknown shape `{}`", shape.value);
        let remedy = suggest::unknown_name_help(&shape.value, SHAPES.map(|(name, _)| name));
        diagnostics.push(Diagnostic::error(shape.span.clone(), message).help(remedy));
    }
    known.map(|(_, shape)| *shape)
}

#[cfg(test)]
mod tests {
    use super::{DEFAULT_LOOKS, RoleLooks};
    use markup::ROLES;

    fn default_looks_for(roles: &[&str]) -> RoleLooks {
        let roles: Vec<String> = roles.iter().map(ToString::to_string).collect();
        RoleLooks::assign_to_roles(&roles, true, &[], &mut Vec::new())
    }

    #[test]
    fn every_role_that_a_caption_can_colour_has_a_look() {
        for role in ROLES {
            assert!(
                DEFAULT_LOOKS.iter().any(|look| look.class == role),
                "{role}"
            );
            assert_eq!(
                default_looks_for(&["voter", role]).look_of_role(role).class,
                role
            );
        }
    }

    #[test]
    fn roles_look_different_whatever_they_are_called_and_however_many_they_are() {
        let names = [
            "voter",
            "acceptor",
            "leader",
            "client",
            "judge",
            "clock",
            "disk",
            "lock",
            "auditor",
            "coordinator",
            "participant",
            "witness",
            "learner",
            "tail",
        ];
        let all = default_looks_for(&names);
        for (index, name) in names.iter().enumerate() {
            let look = all.look_of_role(name);
            assert!(
                names[..index]
                    .iter()
                    .all(|other| all.look_of_role(other) != look),
                "{name}: {look:?}"
            );
        }
        assert_eq!(all.look_of_role("acceptor").class, "acceptor");
    }

    #[test]
    fn roles_keep_their_looks_when_scenes_name_them_in_another_order() {
        let [one, other] =
            [["boss", "node"], ["node", "boss"]].map(|names| default_looks_for(&names));
        assert_eq!(one.look_of_role("boss"), other.look_of_role("boss"));
        assert_eq!(one.look_of_role("node"), other.look_of_role("node"));
    }

    #[test]
    fn the_first_roles_differ_in_colour_and_in_shape() {
        let names = [
            "client",
            "auditor",
            "coordinator",
            "participant",
            "witness",
            "judge",
        ];
        let all = default_looks_for(&names);
        for (index, name) in names.iter().enumerate() {
            for other in &names[..index] {
                let (one, other) = (all.look_of_role(name), all.look_of_role(other));
                assert!(
                    one.class != other.class && one.shape != other.shape,
                    "{one:?} {other:?}"
                );
            }
        }
    }
}
