//! A scene as its keys describe it, before any search has run.

use crate::ValueForm;
use crate::algorithm::Algorithm;
use crate::appearance::Appearance;
use crate::appearance::architecture::Architecture;
use crate::appearance::options::PictureOptions;
use crate::appearance::still::StillPicture;
use crate::cast::Cast;
use crate::depiction::{Depiction, SequenceDiagramSettings};
use crate::diagram::Diagram;
use crate::exercise::Exercise;
use crate::play::Play;
use diagnostic::Span;
use std::collections::BTreeSet;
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
    /// Whether it is meant to stay in its file while no slide shows it.
    pub is_optional: bool,
    /// The words of its page, in the deck's language.
    pub words: Arc<Words>,
    /// The cast, by role, in the direction of the messages.
    pub cast: Cast,
    /// How its actors look when it opens.
    pub appearance: Appearance,
    /// What its picture outlines, hides and makes room for.
    pub options: PictureOptions,
    /// What readers get, with the parts that only this kind of scene has.
    pub kind: SceneKind,
}

/// The kinds of scenes.
#[derive(Clone, Debug)]
pub enum SceneKind {
    /// A picture of actors in which nothing happens.
    Still(StillPicture),
    /// A story or a protocol that plays.
    Playing(Box<PlayingScene>),
    /// A question about states of a protocol.
    Exercise(Box<ExerciseScene>),
    /// The rules of a protocol, instead of a picture.
    Figure(Arc<Algorithm>),
}

/// The parts of a scene that plays.
#[derive(Clone, Debug)]
pub struct PlayingScene {
    /// Its protocol and its author's story, without what `find` adds.
    pub play: Play,
    /// How it shows its runs.
    pub depiction: Depiction,
    /// Who sends to whom, if it has a story but no protocol.
    pub architecture: Option<Architecture>,
    /// A variant for each line that readers may strike out or, if it is `off`, put in.
    pub switch_variants: Vec<Play>,
    /// A variant for each combination of the numbers that readers may change. It is a whole scene,
    /// because another cast has another picture.
    pub number_variants: Vec<ParsedScene>,
}

/// The parts of an exercise.
#[derive(Clone, Debug)]
pub struct ExerciseScene {
    /// The protocol from which its states are generated.
    pub play: Play,
    /// How it shows these states.
    pub depiction: Depiction,
    /// Its question.
    pub exercise: Exercise,
}

/// The parts that only some kinds have.
impl ParsedScene {
    /// Returns its protocol and its story, if it plays or is an exercise.
    pub fn play(&self) -> Option<&Play> {
        match &self.kind {
            SceneKind::Playing(playing) => Some(&playing.play),
            SceneKind::Exercise(exercise) => Some(&exercise.play),
            SceneKind::Still(_) | SceneKind::Figure(_) => None,
        }
    }

    /// Whether it runs a protocol that an author has written.
    pub fn has_protocol(&self) -> bool {
        self.play().is_some_and(|play| !play.is_scripted())
    }

    /// Returns the name of the protocol that it runs, or whose rules it shows.
    pub fn protocol(&self) -> Option<&str> {
        let of_figure = self.algorithm().map(|figure| figure.protocol.as_str());
        self.play().map(Play::protocol).or(of_figure)
    }

    /// Returns its question, if it is an exercise.
    pub fn exercise(&self) -> Option<&Exercise> {
        match &self.kind {
            SceneKind::Exercise(scene) => Some(&scene.exercise),
            _ => None,
        }
    }

    /// Returns its rules, if it is a figure.
    pub fn algorithm(&self) -> Option<&Arc<Algorithm>> {
        match &self.kind {
            SceneKind::Figure(algorithm) => Some(algorithm),
            _ => None,
        }
    }

    /// Returns the settings of its diagram, if it has one.
    pub fn diagram(&self) -> Option<&Diagram> {
        self.depiction().diagram()
    }

    /// Returns the settings of its timelines, if it has `picture = "lines"`.
    pub fn sequence_diagram(&self) -> Option<&SequenceDiagramSettings> {
        self.depiction().sequence_diagram()
    }

    /// Returns [`PlayingScene::switch_variants`]. Other kinds have none.
    pub fn switch_variants(&self) -> &[Play] {
        self.playing()
            .map_or(&[], |playing| &playing.switch_variants)
    }

    /// Returns [`PlayingScene::number_variants`]. Other kinds have none.
    pub fn number_variants(&self) -> &[ParsedScene] {
        self.playing()
            .map_or(&[], |playing| &playing.number_variants)
    }

    pub(crate) fn architecture(&self) -> Option<&Architecture> {
        self.playing()?.architecture.as_ref()
    }

    pub(crate) fn still(&self) -> Option<&StillPicture> {
        match &self.kind {
            SceneKind::Still(still) => Some(still),
            _ => None,
        }
    }

    fn playing(&self) -> Option<&PlayingScene> {
        match &self.kind {
            SceneKind::Playing(playing) => Some(playing),
            _ => None,
        }
    }

    fn depiction(&self) -> &Depiction {
        match &self.kind {
            SceneKind::Playing(playing) => &playing.depiction,
            SceneKind::Exercise(exercise) => &exercise.depiction,
            SceneKind::Still(_) | SceneKind::Figure(_) => &Depiction::Actors,
        }
    }
}

/// What its picture shows.
impl ParsedScene {
    /// Whether its picture shows the run so far, and not only the present state.
    pub fn shows_history(&self) -> bool {
        self.depiction().shows_history()
    }

    /// Returns the roles and names of the registers that are written beside actors or events.
    pub fn shown_register_names(&self) -> BTreeSet<(&str, &str)> {
        self.depiction()
            .shown_register_names(&self.cast, &self.appearance)
    }

    /// Returns the index of the first picture of its series, given its own index in the deck.
    pub(crate) fn series_start(&self, own_index: usize) -> usize {
        let continued = self.still().and_then(|still| still.series_start);
        continued.unwrap_or(own_index)
    }

    /// Returns the indices of the number variants that need a picture of their own: the first one
    /// with each other cast.
    pub fn variant_indices_with_new_cast(&self) -> Vec<usize> {
        let mut seen_casts = vec![&self.cast];
        let mut indices = Vec::new();
        for (index, variant) in self.number_variants().iter().enumerate() {
            if !seen_casts.contains(&&variant.cast) {
                seen_casts.push(&variant.cast);
                indices.push(index);
            }
        }
        indices
    }
}

/// Adapting it to its deck.
impl ParsedScene {
    /// Returns it with the roles that the key `hide` leaves out, so that readers can click them.
    pub fn with_all_roles(mut self) -> ParsedScene {
        self.change_with_variants(&|scene| scene.options.hidden_roles.clear());
        self
    }

    /// Returns it with the texts of its picture translated. The registers of a scene that plays are
    /// left alone, because they are translated with its protocol.
    pub(crate) fn translated(mut self, translate_text: &dyn Fn(&str) -> String) -> ParsedScene {
        let appearance = &mut self.appearance;
        let titles = appearance
            .cluster
            .iter_mut()
            .map(|cluster| &mut cluster.title);
        let texts = titles
            .chain(&mut appearance.description)
            .chain(appearance.bubbles.values_mut());
        for text in texts {
            *text = translate_text(text);
        }
        self.options.callouts.translate(translate_text);

        if let SceneKind::Still(still) = &mut self.kind {
            let labels = still.flights.iter_mut().map(|flight| &mut flight.label);
            let labels = labels.filter(|label| !label.is_empty());
            for text in still.names.values_mut().chain(labels) {
                *text = translate_text(text);
            }
            for register in appearance.registers.values_mut().flatten() {
                register.name = translate_text(&register.name);
                register.value = translate_text(&register.value);
                register.form = ValueForm::Text(register.value.clone());
            }
        }

        self.change_with_variants(&|scene| {
            if let Some(Depiction::Diagram(diagram)) = scene.depiction_mut() {
                diagram.translate(translate_text);
            }
        });
        self
    }

    fn change_with_variants(&mut self, change: &dyn Fn(&mut ParsedScene)) {
        if let SceneKind::Playing(playing) = &mut self.kind {
            playing.number_variants.iter_mut().for_each(change);
        }
        change(self);
    }

    fn depiction_mut(&mut self) -> Option<&mut Depiction> {
        match &mut self.kind {
            SceneKind::Playing(playing) => Some(&mut playing.depiction),
            SceneKind::Exercise(exercise) => Some(&mut exercise.depiction),
            SceneKind::Still(_) | SceneKind::Figure(_) => None,
        }
    }
}
