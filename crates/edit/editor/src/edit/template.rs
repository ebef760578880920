//! Texts with placeholders for actors, which get their names only when a condition is rendered.

use std::ops::Add;

/// A text in which actors appear by their index among the selected ones. Built with `+`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Template {
    /// Two texts are never adjacent, so templates that render alike are equal.
    parts: Vec<Part>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Part {
    Text(String),
    Actor(usize),
}

impl Template {
    /// Creates a template without placeholders.
    pub fn from_text(text: &str) -> Template {
        Template::default() + text
    }

    /// Creates a template that is just one placeholder.
    pub fn from_actor(index: usize) -> Template {
        Template {
            parts: vec![Part::Actor(index)],
        }
    }

    /// Whether it has any placeholder.
    pub fn mentions_actors(&self) -> bool {
        self.parts.iter().any(|part| matches!(part, Part::Actor(_)))
    }

    /// Replaces the placeholders, from left to right, with the names that `name_actor` returns.
    pub fn render(&self, mut name_actor: impl FnMut(usize) -> String) -> String {
        let parts = self.parts.iter().map(|part| match part {
            Part::Text(text) => text.clone(),
            Part::Actor(index) => name_actor(*index),
        });
        parts.collect()
    }
}

impl Add<&str> for Template {
    type Output = Template;

    fn add(mut self, text: &str) -> Template {
        match self.parts.last_mut() {
            Some(Part::Text(last)) => last.push_str(text),
            _ if text.is_empty() => {}
            _ => self.parts.push(Part::Text(text.to_string())),
        }
        self
    }
}

impl Add<&Template> for Template {
    type Output = Template;

    fn add(mut self, other: &Template) -> Template {
        for part in &other.parts {
            match part {
                Part::Text(text) => self = self + text.as_str(),
                Part::Actor(_) => self.parts.push(part.clone()),
            }
        }
        self
    }
}
