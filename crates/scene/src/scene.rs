//! A finished scene, as pages, handouts and exports get it.

use crate::exercise::variant::Variant;
use crate::picture::space::reserve_space;
use crate::play::Play;
use crate::run::{JudgedAnswer, Run};
use crate::{ParsedScene, Picture};
use deck::code::highlight::escape_html;
use deck::slides::Slide;
use std::sync::Arc;
use story::Beat;
use table::toml_reader::Spanned;

/// A scene with everything that its pages need.
#[derive(Clone, Debug)]
pub struct Scene {
    /// What its keys say.
    pub parsed: Arc<ParsedScene>,
    /// What happens in it. `None` for a still picture.
    pub run: Option<Run>,
    /// Its picture before anything has happened.
    pub picture: Picture,
    /// A scene for each of [`ParsedScene::number_variants`].
    pub number_variants: Vec<Scene>,
}

impl Scene {
    /// Returns its protocol with the story that readers see, unless it is a still picture.
    pub fn play(&self) -> Option<&Play> {
        Some(&self.run.as_ref()?.play)
    }

    /// Returns the answers that readers choose from on a slide: none, unless it asks a question.
    pub fn answers_on(&self, slide: &Slide) -> &[JudgedAnswer] {
        match &self.run {
            Some(run) if slide.asks_question() => &run.answers,
            _ => &[],
        }
    }

    /// Returns the sentence of a beat as HTML. Generated sentences are plain text.
    pub fn sentence_html(&self, beat: &Beat) -> String {
        let run = self.run.as_ref();
        match run.and_then(|run| run.texts.sentence_of(beat)) {
            Some(sentence) => self.picture.palette().colour_bold_values(sentence).into(),
            None => escape_html(&beat.text),
        }
    }

    /// Lists the sentences, answers and controls that the author has written, each with its HTML.
    pub fn list_texts_with_html(&self) -> Vec<(&Spanned<String>, String)> {
        let Some(Run { play, texts, .. }) = &self.run else {
            return Vec::new();
        };

        let mut list = Vec::new();
        for beat in &play.story().beats {
            if let Some(sentence) = &beat.say {
                list.push((sentence, self.sentence_html(beat)));
            }
        }
        for text in play.answer_and_control_texts() {
            list.push((text, texts.html_of(text).to_string()));
        }
        list
    }

    /// Returns the variants of its exercise.
    pub fn exercise_variants(&self) -> &[Variant] {
        self.run.as_ref().map_or(&[], |run| &run.exercise_variants)
    }

    /// Returns the same exercise with other variants, in the same colours.
    pub fn with_exercise_variants(&self, variants: Vec<Variant>) -> Option<Scene> {
        let run = Run {
            exercise_variants: variants,
            ..self.run.clone()?
        };
        let space = reserve_space(&run, &self.parsed.cast);
        let palette = self.picture.palette().clone();
        Some(Scene {
            picture: Picture::opening(&self.parsed, Some(&run.play), &space, palette),
            parsed: self.parsed.clone(),
            run: Some(run),
            number_variants: Vec::new(),
        })
    }

    /// Returns it without its story and its guess. It then plays only when it is clicked.
    pub fn without_story(mut self) -> Scene {
        let Some(run) = &mut self.run else {
            return self;
        };
        let can_be_clicked = self.parsed.exercise.is_none() && !run.play.is_scripted();
        if !can_be_clicked {
            return self;
        }

        let had_story = !run.play.story().beats.is_empty();
        // The protocol may have a runtime error that the story avoids. Its search reports that.
        let Ok(play) = run.play.without_story() else {
            return self;
        };
        run.play = play;
        run.texts.sentences.clear();
        run.answers.clear();

        self.picture.forget_sentences();

        // The story has made the clicks of the hidden roles.
        if had_story {
            self.picture.reveal_hidden_roles();
            for variant in &mut self.number_variants {
                variant.picture.reveal_hidden_roles();
            }
        }
        self
    }
}
