//! A scene as its keys describe it, before any search has run.

use crate::algorithm::Algorithm;
use crate::cast::{Actor, Cast, RoleIndex};
use crate::diagram::{Diagram, DiagramKind};
use crate::exercise::Exercise;
use crate::picture::options::PictureOptions;
use crate::picture::sequence_diagram::SequenceDiagramSettings;
use crate::picture::still::StillPicture;
use crate::play::Play;
use crate::{ClusterBox, DisplayRegister, ValueForm, View};
use diagnostic::Span;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use table::toml_reader::Spanned;
use words::Words;

/// The keys of a scene, resolved against its cast and its protocol.
#[derive(Clone, Debug)]
pub struct ParsedScene {
    /// The name after `scene.` in `scenes.toml`.
    pub name: String,
    /// The span of that name.
    pub span: Span,
    /// The states of the slides in its key `slides`. Other slides may name it in their column
    /// `scene`.
    pub slides: Vec<Spanned<u32>>,
    /// The cast, by role, in the direction of the messages.
    pub cast: Cast,
    /// The actors that are down when it opens.
    pub dead: BTreeSet<Actor>,
    /// The actors in its key `lit`.
    pub highlighted: BTreeSet<Actor>,
    /// The registers of each actor when it opens, each only as wide as its value.
    pub registers: BTreeMap<Actor, Vec<DisplayRegister>>,
    /// The texts of its key `says`.
    pub bubbles: BTreeMap<Actor, String>,
    /// The box around some roles.
    pub cluster: Option<ClusterBox>,
    /// The connections in its key `channels`. Without these, its protocol decides.
    pub channels: Option<BTreeSet<(Actor, Actor)>>,
    /// The author's own description of its picture.
    pub description: Option<String>,
    /// How its actors are drawn.
    pub view: View,
    /// What its picture outlines, hides and makes room for.
    pub options: PictureOptions,
    /// The value of the key `fill`: for a role, the index of a register, or `None` for no colour.
    pub chosen_fills: BTreeMap<RoleIndex, Option<usize>>,
    /// The settings of its diagram. Each picture draws its own story with them.
    pub diagram: Option<Diagram>,
    /// The settings of its sequence diagram, if it has `picture = "lines"`.
    pub sequence_diagram: Option<SequenceDiagramSettings>,
    /// The parts that only a still picture has.
    pub still: StillPicture,
    /// Its protocol and its author's story, without what `find` adds. `None` for a still picture.
    pub play: Option<Play>,
    /// A variant for each line that readers may strike out or, if it is `off`, put in.
    pub switch_variants: Vec<Play>,
    /// A variant for each combination of the numbers that readers may change. It is a whole scene,
    /// because another cast has another picture.
    pub number_variants: Vec<ParsedScene>,
    /// Its question, if it is an exercise.
    pub exercise: Option<Exercise>,
    /// The rules that it shows as a figure, instead of a picture.
    pub algorithm: Option<Arc<Algorithm>>,
    /// The words of its page, in the deck's language.
    pub words: Arc<Words>,
}

impl ParsedScene {
    /// Returns the settings of its diagram, if it has one.
    pub(super) fn diagram_kind(&self) -> Option<&DiagramKind> {
        Some(&self.diagram.as_ref()?.kind)
    }

    /// Whether its picture shows the run so far, and not only the present state.
    pub fn shows_history(&self) -> bool {
        let diagram = self.diagram_kind();
        self.sequence_diagram.is_some()
            || matches!(diagram, Some(DiagramKind::Chart(_)))
            || matches!(diagram, Some(DiagramKind::Bars(bars)) if bars.subdivisions().is_none())
    }

    /// Returns the roles and names of the registers that are written beside actors or events.
    pub fn shown_register_names(&self) -> BTreeSet<(&str, &str)> {
        let mut names = BTreeSet::new();
        for (actor, registers) in &self.registers {
            let role = self.cast.role_name(*actor);
            for register in registers {
                let name = register.register.as_str();
                let is_hidden = match &self.sequence_diagram {
                    Some(lines) => lines.hidden.contains(&format!("{role}.{name}")),
                    None => register.is_hidden,
                };
                if !is_hidden {
                    names.insert((role, name));
                }
            }
        }
        names
    }

    /// Returns the indices of the number variants that need a picture of their own: the first one
    /// with each other cast.
    pub fn variant_indices_with_new_cast(&self) -> Vec<usize> {
        let mut seen_casts = vec![&self.cast];
        let mut indices = Vec::new();
        for (index, variant) in self.number_variants.iter().enumerate() {
            if !seen_casts.contains(&&variant.cast) {
                seen_casts.push(&variant.cast);
                indices.push(index);
            }
        }
        indices
    }

    /// Returns it with the roles that the key `hide` leaves out, so that readers can click them.
    pub fn with_all_roles(mut self) -> ParsedScene {
        self.options.hidden_roles.clear();
        let variants = self.number_variants.into_iter();
        self.number_variants = variants.map(ParsedScene::with_all_roles).collect();
        self
    }

    /// Returns it as the scripts and style sheets of earlier versions expect: as cards with all
    /// registers, and without a diagram.
    pub(crate) fn into_cards(mut self) -> ParsedScene {
        self.view = View::Cards;
        self.diagram = None;
        self.options.outlines.clear();
        self.options.hidden_roles.clear();
        for register in self.registers.values_mut().flatten() {
            register.is_hidden = self.sequence_diagram.is_some();
        }
        let variants = self.number_variants.into_iter();
        self.number_variants = variants.map(ParsedScene::into_cards).collect();
        self
    }

    /// Returns it with the texts of its picture translated. The registers of a scene that plays are
    /// left alone, because they are translated with its protocol.
    pub(crate) fn translated(mut self, translate_text: &dyn Fn(&str) -> String) -> ParsedScene {
        let titles = self.cluster.iter_mut().map(|cluster| &mut cluster.title);
        let texts = titles
            .chain(&mut self.description)
            .chain(self.bubbles.values_mut())
            .chain(self.still.names.values_mut());
        for text in texts {
            *text = translate_text(text);
        }

        self.options.callouts.translate(translate_text);
        for flight in &mut self.still.flights {
            flight.label = translate_text(&flight.label);
        }
        let variants = self
            .number_variants
            .iter_mut()
            .map(|variant| &mut variant.diagram);
        for diagram in variants.chain([&mut self.diagram]).flatten() {
            diagram.translate(translate_text);
        }

        if self.play.is_none() {
            for register in self.registers.values_mut().flatten() {
                register.name = translate_text(&register.name);
                register.value = translate_text(&register.value);
                register.form = ValueForm::Text(register.value.clone());
            }
        }
        self
    }
}
