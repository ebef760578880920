//! A finished scene, as pages, handouts and exports get it.

use crate::appearance::still::StillPicture;
use crate::exercise::variant::Variant;
use crate::picture::frames::key_frames::{KeyFrame, build_final_frame, build_key_frames};
use crate::picture::frames::moment::OpeningMoment;
use crate::picture::frames::poster::{Poster, find_poster};
use crate::picture::space::reserve_space;
use crate::play::Play;
use crate::run::{JudgedAnswer, Run};
use crate::{ParsedScene, Picture, SceneKind};
use deck::slides::Slide;
use markup::code::highlight::escape_html;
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
    /// All that it shows, if it is the still picture of the end of another scene's story.
    pub ending: Option<Arc<KeyFrame>>,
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

    /// Returns the moment before its story begins.
    pub fn opening_moment(&self) -> OpeningMoment<'_> {
        match &self.ending {
            Some(frame) => OpeningMoment::from(&**frame),
            None => OpeningMoment::new(&self.picture, self.play()),
        }
    }

    /// Returns whether readers can play freely, rather than only follow a story.
    pub fn lets_readers_choose(&self) -> bool {
        let play = self.play();
        play.is_some_and(|play| !play.is_scripted() && !play.controls().is_guided)
    }

    /// Returns the play whose story a later slide can go on from. The author's story counts even if
    /// the deck does not tell it. Games and exercises have none, because readers decide their end.
    pub fn play_with_ending(&self) -> Option<&Play> {
        let mut plays = self.play().into_iter().chain(self.parsed.play());
        let play = plays.find(|play| !play.story().beats.is_empty())?;
        (!play.search().is_dare() && self.parsed.exercise().is_none()).then_some(play)
    }

    /// Returns the picture as its story leaves it, as a scene in which nothing happens.
    pub fn ending_as_still_picture(&self) -> Option<Scene> {
        let frame = build_key_frames(&self.picture, self.play_with_ending()?).pop()?;
        let parsed = ParsedScene {
            kind: SceneKind::Still(StillPicture::default()),
            ..ParsedScene::clone(&self.parsed)
        };
        Some(Scene {
            parsed: parsed.into(),
            run: None,
            picture: frame.picture.clone(),
            number_variants: Vec::new(),
            ending: Some(frame.into()),
        })
    }

    /// Returns the end of its story without any messages, if it has a story.
    pub fn final_frame(&self) -> Option<KeyFrame> {
        build_final_frame(&self.picture, self.play()?)
    }

    /// Returns the moment that a cover shows, if its run has one with a few messages.
    pub fn poster(&self) -> Option<Poster> {
        if self.parsed.exercise().is_some() {
            return None;
        }
        find_poster(&self.picture, self.play()?)
    }

    /// Returns the variants of its exercise.
    pub fn exercise_variants(&self) -> &[Variant] {
        self.run.as_ref().map_or(&[], |run| &run.exercise_variants)
    }

    /// Returns the first variant as a still picture, if this is an exercise that has one.
    pub fn first_variant_as_still_picture(&self) -> Option<Scene> {
        self.variant_as_still_picture(self.exercise_variants().first()?)
    }

    /// Returns a variant of this exercise as a still picture.
    pub fn variant_as_still_picture(&self, variant: &Variant) -> Option<Scene> {
        let scene = self.scene_of_variant(variant)?;
        Some(Scene {
            run: None,
            picture: scene.picture.into_still(),
            ..scene
        })
    }

    /// Returns a variant of this exercise as a scene that opens on its state.
    pub fn scene_of_variant(&self, variant: &Variant) -> Option<Scene> {
        let original = self.play()?;
        let play = if self.parsed.shows_history() {
            let beats = vec![(Beat::default(), variant.setup.clone())];
            original.with_story(beats).ok()?
        } else {
            original.posed_at(&variant.world)
        };

        let picture = self.picture.of_variant(&self.parsed, variant, &play);
        Some(Scene {
            parsed: self.parsed.clone(),
            run: Some(play.into()),
            picture,
            number_variants: Vec::new(),
            ending: None,
        })
    }

    /// Returns the same exercise with other variants, in the same colours.
    pub fn with_exercise_variants(&self, variants: Vec<Variant>) -> Option<Scene> {
        let run = Run {
            exercise_variants: variants,
            ..self.run.clone()?
        };
        let space = reserve_space(&run, &self.parsed.cast);
        let palette = self.picture.palette().clone();
        let wiring = self.picture.deck_wiring().clone();
        Some(Scene {
            picture: Picture::opening(&self.parsed, Some(&run.play), &space, palette, wiring),
            parsed: self.parsed.clone(),
            run: Some(run),
            number_variants: Vec::new(),
            ending: None,
        })
    }

    /// Returns it without its story and its guess. It then plays only when it is clicked.
    pub fn without_story(mut self) -> Scene {
        let Some(run) = &mut self.run else {
            return self;
        };
        let can_be_clicked = self.parsed.exercise().is_none() && !run.play.is_scripted();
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
