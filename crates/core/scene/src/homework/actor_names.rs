//! Finds the places where a text of homework would name the wrong actor in some student's version.
//!
//! `web/player/games/renumber.js` renumbers “server 2”, “S2” and “servers 1 and 3”. It cannot
//! renumber a range or a word, and it would take a count in the same position for an actor.

use crate::play::Play;
use crate::play::homework::image;
use diagnostic::{Diagnostic, Span};
use protocol::format::uppercase_initial;
use protocol::program::{RoleId, TextPart};

// These cover the languages that are built in, as far as the casts of homework go.
const CARDINALS: &str = "one two three four five eins zwei drei vier fünf uno dos tres cuatro \
    cinco deux trois quatre cinq";
const ORDINALS: &str = "first second third fourth fifth erste ersten zweite zweiten dritte \
    dritten vierte vierten fünfte fünften primer primera segundo segunda tercer tercera cuarto \
    quinto premier première deuxième seconde troisième quatrième cinquième";
/// After these, the name of a role stands for any of its actors: “each server”, “a second server”.
const INDEFINITE: &str = "a an any each every per ein eine einem einen jede jedem jeden jeder un \
    una une cada chaque";
/// These make “the first server to vote” a description.
const RELATIVE: &str = "to that which who whose que qui";
const RANGE: &str = "- – — … to through bis a al à";

/// The ways in which texts refer to a role whose actors are renumbered.
struct RoleWords {
    /// Its names for one actor, in lower case.
    singulars: Vec<String>,
    /// Its names for several, in lower case.
    plurals: Vec<String>,
    /// The letter before the numbers in the picture.
    initial: String,
    /// Whether the picture also has another role with that letter and numbers.
    shares_initial: bool,
    n_actors: usize,
    /// What joins the last two members of a list.
    joiners: Vec<String>,
}

/// A word, a number, or another character that is no space.
#[derive(Clone, Copy, Default)]
struct Token<'a> {
    text: &'a str,
    start: usize,
}

/// Returns an error if a text on the slide of homework names an actor in a way that cannot be
/// renumbered.
pub fn check_slide_text(play: &Play, text: &str, span: &Span) -> Option<Diagnostic> {
    let tokens = tokenize(text);
    renumbered_roles(play).iter().find_map(|role| {
        let (first, last) = (0..tokens.len()).find_map(|at| role.find_unclear_name(&tokens, at))?;
        let quote = &text[tokens[first].start..tokens[last].end()];
        let message = format!("“{quote}” may name the wrong actor in a student's version");
        let (one, many) = (&role.singulars[0], &role.plurals[0]);
        let help = format!(
            "each student gets other numbers, so write “{one} 2” or “{many} 1 and 2”; if this \
             names no actor, reword it"
        );
        Some(Diagnostic::error(span.clone(), message).help(help))
    })
}

/// Returns an error if the sentence of the goal has the number of an actor as plain text. Only the
/// formulas in it are renumbered.
pub(crate) fn check_goal_sentence(play: &Play) -> Option<Diagnostic> {
    let goal = play.requested_claim()?;
    let roles = renumbered_roles(play);
    let role = goal.say.iter().find_map(|part| {
        let TextPart::Words(text) = part else {
            return None;
        };
        let tokens = tokenize(text);
        roles.iter().find(|role| {
            (0..tokens.len()).any(|at| {
                role.find_unclear_name(&tokens, at).is_some() || role.starts_name(&tokens, at)
            })
        })
    })?;
    let message = "the sentence of this goal names the wrong actor in some students' versions";
    let name = role.singulars.last()?;
    let help = format!("write the actor as a formula, which is renumbered: `{{{name}(2)}}`");
    Some(Diagnostic::error(goal.span.clone(), message).help(help))
}

fn renumbered_roles(play: &Play) -> Vec<RoleWords> {
    let Some(homework) = play.homework() else {
        return Vec::new();
    };
    let (program, cluster) = (play.program(), play.cluster());
    let actors = |role: RoleId| cluster.actors_of_role(role);
    let initial = |role: RoleId| uppercase_initial(program.roles[role].display_name());
    let joiner = |name| {
        play.words()
            .format_text(name, &[("first", ""), ("last", "")])
    };

    let is_renumbered = |role: &RoleId| {
        let mut versions = homework.versions.iter();
        versions.any(|it| actors(*role).any(|actor| image(&it.permutation, actor) != actor))
    };
    let describe = |id: RoleId| {
        let role = &program.roles[id];
        let mut others = program.role_ids().filter(|other| *other != id);
        RoleWords {
            singulars: [role.display_name(), &role.name]
                .map(str::to_lowercase)
                .into(),
            plurals: [role.display_plural(), &role.plural]
                .map(str::to_lowercase)
                .into(),
            initial: initial(id),
            shares_initial: others.any(|it| initial(it) == initial(id) && actors(it).count() > 1),
            n_actors: actors(id).count(),
            joiners: ["and", "or"].map(|it| joiner(it).trim().to_string()).into(),
        }
    };
    program
        .role_ids()
        .filter(is_renumbered)
        .map(describe)
        .collect()
}

impl RoleWords {
    /// Returns the first and last token of an unclear name, if the word for this role is at `at`.
    fn find_unclear_name(&self, tokens: &[Token<'_>], at: usize) -> Option<(usize, usize)> {
        let after = |distance: usize| tokens.get(at + distance).copied().unwrap_or_default();
        let before = |distance: usize| {
            at.checked_sub(distance)
                .map_or_else(Token::default, |index| tokens[index])
        };
        if self.is_label(after(0), after(1)) {
            let is_as_drawn = after(0).text == self.initial && after(1).text.is_ascii();
            if !is_as_drawn || self.shares_initial {
                return Some((at, at + 1));
            }
            // In “S1–S2”, both are renumbered, and none lies between them.
            let end = if self.is_label(after(3), after(4)) {
                4
            } else {
                3
            };
            let distance = self.number(after(end))?.abs_diff(self.number(after(1))?);
            let is_range = after(2).is_in("- – — …") && (distance > 1 || end == 3);
            return is_range.then_some((at, at + end));
        }

        let is_singular = after(0).ends_one_of(&self.singulars);
        if !is_singular && !after(0).ends_one_of(&self.plurals) {
            return None;
        }
        let is_indefinite = before(1).is_in(INDEFINITE);
        if self.number(after(1)).is_some() {
            let has_second = self.number(after(3)).is_some();
            let is_dash = after(2).is_in("- – — …");
            if has_second && (is_dash || !is_singular && after(2).is_in(RANGE)) {
                return Some((at, at + 3));
            }
            // “Give the servers 2 entries”, or “each server 2 entries”.
            let is_list =
                after(2).is_in(", / &") || self.joiners.iter().any(|it| it == after(2).text);
            let is_count = is_indefinite || !(is_singular || is_list && has_second);
            return is_count.then_some((at, at + 1));
        }
        if !is_singular || is_indefinite {
            return None;
        }
        if after(1).is_in(CARDINALS) {
            return Some((at, at + 1));
        }
        if after(1).is_in("no nr number nummer número numéro") {
            let end = if after(2).text == "." { 3 } else { 2 };
            return self.number(after(end)).map(|_| (at, at + end));
        }

        let has_digit = before(1).is_in("st nd rd th") && self.number(before(2)).is_some();
        let length = if has_digit { 2 } else { 1 };
        let is_description = before(length + 1).is_in(INDEFINITE) || after(1).is_in(RELATIVE);
        ((has_digit || before(1).is_in(ORDINALS)) && !is_description).then(|| (at - length, at))
    }

    /// Returns whether “server 2” or “S2” begins at `at`.
    fn starts_name(&self, tokens: &[Token<'_>], at: usize) -> bool {
        let (word, Some(next)) = (tokens[at], tokens.get(at + 1).copied()) else {
            return false;
        };
        let is_role = word.ends_one_of(&self.singulars) || word.ends_one_of(&self.plurals);
        self.is_label(word, next) || is_role && self.number(next).is_some()
    }

    fn is_label(&self, letter: Token<'_>, number: Token<'_>) -> bool {
        letter.text.to_uppercase() == self.initial
            && letter.end() == number.start
            && self.number(number).is_some()
    }

    /// Returns the value of a token, if an actor has that number. It may be a subscript.
    fn number(&self, token: Token<'_>) -> Option<usize> {
        let subscript = ('₀'..='₉').position(|digit| token.text.chars().eq([digit]));
        let number = subscript.or_else(|| token.text.parse().ok())?;
        (1..=self.n_actors).contains(&number).then_some(number)
    }
}

impl Token<'_> {
    fn end(self) -> usize {
        self.start + self.text.len()
    }

    /// Returns whether it is among these words, which are separated by spaces.
    fn is_in(self, words: &str) -> bool {
        let text = self.text.to_lowercase();
        words.split_whitespace().any(|word| word == text)
    }

    /// Returns whether it is the last word of one of these names, such as “load balancer”.
    fn ends_one_of(self, names: &[String]) -> bool {
        let text = self.text.to_lowercase();
        names
            .iter()
            .any(|name| name.rsplit(' ').next() == Some(&text))
    }
}

fn tokenize(text: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    let mut start = 0;
    while let Some(first) = text[start..].chars().next() {
        let continues = |next: char| {
            first.is_alphabetic() && next.is_alphabetic() || first.is_numeric() && next.is_numeric()
        };
        let rest = text[start + first.len_utf8()..].trim_start_matches(continues);
        let end = text.len() - rest.len();
        if !first.is_whitespace() {
            let text = &text[start..end];
            tokens.push(Token { text, start });
        }
        start = end;
    }
    tokens
}
