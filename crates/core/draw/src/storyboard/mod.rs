//! Turns a scene into its storyboard: the moments that readers see, and the layouts to show them
//! in.
//!
//! One scene is drawn many times. Take one whose story has three sentences. Its slide shows the
//! opening and three key frames, each in a wide, a squarish and a tall layout. The handout prints
//! the opening in the wide layout, followed by the same three frames. The reading page shows the
//! last frame in the other two layouts, and the PowerPoint export has all four moments again.
//! Replaying the story and searching for a layout are the slow parts of this, so all of these read
//! one [`Storyboard`], which does each only once.
//!
//! A storyboard computes a part when it is first asked for it, because the editor renders a single
//! slide after each key press, and must not wait for the others. Each part depends only on the
//! scene and its neighbours, so it does not matter which page or which thread asks first. Placed
//! frames are not kept: they are trees of SVG elements, and a long deck would hold all its
//! pictures twice.
//!
//! [`crate::stage`] paints a storyboard for a slide, `still.rs` for paper, and
//! [`crate::animation`] as a picture that moves by itself.

mod arrange;
mod neighbours;

use crate::layout::Layout;
use crate::layout::viewport::{Viewport, WIDE};
use crate::storyboard::arrange::{Neighbours, arrange_picture, count_control_rows};
use crate::storyboard::neighbours::find_neighbours;
use crate::style::look::RoleLooks;
use scene::picture::describe::picture_alt_text;
use scene::picture::frames::key_frames::{KeyFrame, build_key_frames};
use scene::picture::frames::poster::Poster;
use scene::{Picture, Scene};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock};

/// The storyboards of a deck: one for each scene, however many slides show it.
pub struct Storyboards<'a> {
    /// In the order of the scenes.
    all: Vec<Storyboard<'a>>,
    /// For each slide, the index in `all` of its scene, if it has one.
    by_slide: Vec<Option<usize>>,
    /// The slides that show only how the story of their scene has ended, by their index.
    endings: BTreeMap<usize, Storyboard<'a>>,
}

impl<'a> Storyboards<'a> {
    /// Creates the storyboards of all `scenes`. `order` names the scene of each slide. Scenes on
    /// consecutive slides share their layout where they can, so that the actors hold still when
    /// the slide turns.
    pub fn new(
        order: impl Iterator<Item = Option<&'a str>>,
        scenes: &'a [Scene],
        looks: &'a RoleLooks,
    ) -> Storyboards<'a> {
        let names = scenes.iter().map(|scene| scene.parsed.name.as_str());
        let index_by_name: BTreeMap<&str, usize> = names.zip(0..).collect();
        let by_slide: Vec<Option<usize>> = order
            .map(|name| index_by_name.get(name?).copied())
            .collect();

        let mut all = Vec::with_capacity(scenes.len());
        for (scene, neighbours) in scenes.iter().zip(find_neighbours(scenes, &by_slide)) {
            all.push(Storyboard::new(Cow::Borrowed(scene), neighbours, looks));
        }
        Storyboards {
            all,
            by_slide,
            endings: BTreeMap::new(),
        }
    }

    /// Lets the slide at `index` show the picture as the story of its scene leaves it, if that has
    /// a story.
    pub fn show_ending(&mut self, index: usize) {
        let Some(played) = self.by_slide[index].map(|scene| &self.all[scene]) else {
            return;
        };
        let Some(still) = played.scene.ending_as_still_picture() else {
            return;
        };
        let ending = Storyboard {
            continued: Some(played.scene.picture.clone()),
            ..Storyboard::new(Cow::Owned(still), played.neighbours.clone(), played.looks)
        };
        self.endings.insert(index, ending);
    }

    /// Returns the storyboard of every scene, also of those that no slide shows.
    pub fn all(&self) -> &[Storyboard<'a>] {
        &self.all
    }

    /// Returns the storyboard of the slide at `index`, or `None` if that has only text.
    pub fn of_slide(&self, index: usize) -> Option<&Storyboard<'a>> {
        let whole = self.by_slide[index].map(|scene| &self.all[scene]);
        self.endings.get(&index).or(whole)
    }

    /// Lists the scene of each slide, in the order of the slides.
    pub fn scenes_by_slide(&self) -> Vec<Option<&Scene>> {
        (0..self.by_slide.len())
            .map(|index| self.of_slide(index).map(Storyboard::scene))
            .collect()
    }
}

/// A scene with its moments and layouts. None of them changes once it has been computed.
pub struct Storyboard<'a> {
    /// Owned only for the variant of an exercise and for the end of a story, which are not among
    /// the scenes of the deck.
    scene: Cow<'a, Scene>,
    /// For the end of a story, the picture on which that opens. Both have its layouts.
    continued: Option<Picture>,
    neighbours: Option<Arc<Neighbours>>,
    looks: &'a RoleLooks,
    /// If the scene is an exercise, its first variant as a still picture.
    first_variant: Option<Box<Storyboard<'a>>>,
    key_frames: OnceLock<Vec<KeyFrame>>,
    preview: OnceLock<Option<KeyFrame>>,
    poster: OnceLock<Option<Poster>>,
    poster_svg: OnceLock<Option<String>>,
    /// At most one for each viewport. There are only a handful, so a list is enough.
    layouts: Mutex<Vec<(Viewport, Arc<Layout>)>>,
}

impl<'a> Storyboard<'a> {
    /// Creates the storyboard of a scene that shares its layout with no other, such as one that is
    /// exported by itself.
    pub fn alone(scene: &'a Scene, looks: &'a RoleLooks) -> Storyboard<'a> {
        Storyboard::new(Cow::Borrowed(scene), None, looks)
    }

    fn new(
        scene: Cow<'a, Scene>,
        neighbours: Option<Arc<Neighbours>>,
        looks: &'a RoleLooks,
    ) -> Storyboard<'a> {
        let first_variant = scene
            .first_variant_as_still_picture()
            .map(|variant| Box::new(Storyboard::new(Cow::Owned(variant), None, looks)));
        Storyboard {
            scene,
            continued: None,
            neighbours,
            looks,
            first_variant,
            key_frames: OnceLock::new(),
            preview: OnceLock::new(),
            poster: OnceLock::new(),
            poster_svg: OnceLock::new(),
            layouts: Mutex::default(),
        }
    }

    /// Returns the scene.
    pub fn scene(&self) -> &Scene {
        &self.scene
    }

    /// Returns the colours and shapes of the roles.
    pub fn looks(&self) -> &RoleLooks {
        self.looks
    }

    /// Returns the first variant as a still picture, if the scene is an exercise that has one.
    pub fn first_variant(&self) -> Option<&Storyboard<'a>> {
        self.first_variant.as_deref()
    }

    /// Returns what to show where no script runs, such as on paper. An exercise is represented by
    /// its first variant there, and any other scene by itself.
    pub fn for_paper(&self) -> &Storyboard<'a> {
        self.first_variant().unwrap_or(self)
    }

    /// Returns the picture at the end of each sentence of the story. A still picture has none.
    pub fn key_frames(&self) -> &[KeyFrame] {
        self.key_frames.get_or_init(|| match self.scene.play() {
            Some(play) => build_key_frames(&self.scene.picture, play),
            None => Vec::new(),
        })
    }

    /// Returns the later moment on which the slide opens, if a sentence has `preview = true`.
    /// `web/player/preview.js` shows the same moment.
    pub fn preview(&self) -> Option<&KeyFrame> {
        let options = self.scene.picture.options();
        let build = || {
            let mut frame = self.frame_after(options.preview?)?.clone();
            // The slide still asks its question, so the explanations of that sentence must wait.
            frame.overlay.callouts = options.callouts.after(0).to_vec();
            frame.overlay.reason = None;
            Some(frame)
        };
        self.preview.get_or_init(build).as_ref()
    }

    /// Returns the moment that the slide's question is about: the end of the sentence with
    /// `ask = true`, or else the preview. `None` stands for the opening.
    pub fn asked_frame(&self) -> Option<&KeyFrame> {
        match self.scene.picture.options().ask {
            Some(n_sentences) => self.frame_after(n_sentences),
            None => self.preview(),
        }
    }

    fn frame_after(&self, n_sentences: usize) -> Option<&KeyFrame> {
        self.key_frames().iter().take(n_sentences).next_back()
    }

    /// Returns the moment that a cover shows, if the scene's run has a suitable one.
    pub fn poster(&self) -> Option<&Poster> {
        self.poster.get_or_init(|| self.scene.poster()).as_ref()
    }

    /// Draws the moment that a cover shows where scripts do not run, if there is one. The slide,
    /// the handout and the exports all show the same SVG, so it is painted only once.
    pub fn draw_poster(&self) -> Option<String> {
        self.poster_svg.get_or_init(|| self.paint_poster()).clone()
    }

    /// Returns the text alternative of a frame, or with `None` that of the opening. If the author
    /// has written a description, that stands for all moments.
    pub fn alt_text(&self, frame: Option<&KeyFrame>) -> String {
        let opening = &self.scene.picture;
        match frame {
            Some(frame) if opening.description().is_none() => picture_alt_text(&frame.picture),
            _ => picture_alt_text(opening),
        }
    }

    /// Returns the places of the actors in a viewport. They hold for every moment of every run,
    /// because the opening picture has room for all that readers may see later.
    pub fn layout(&self, viewport: Viewport) -> Arc<Layout> {
        // The lock is held during the search, so a second thread waits instead of repeating it.
        let mut layouts = self.layouts.lock().expect("arranging does not panic");
        if let Some((_, layout)) = layouts.iter().find(|(known, _)| *known == viewport) {
            return Arc::clone(layout);
        }
        let opening = self.continued.as_ref().unwrap_or(&self.scene.picture);
        let layout = Arc::new(self.arrange(opening, viewport));
        layouts.push((viewport, Arc::clone(&layout)));
        layout
    }

    /// Searches for the layout of one of the scene's pictures. Posters, printed stories and
    /// animations call this with a snapshot, which nobody can click and which may fit more tightly
    /// than the opening. No other output shares those layouts, so they are not kept.
    pub(crate) fn arrange(&self, picture: &Picture, viewport: Viewport) -> Layout {
        assert_eq!(
            picture.cast(),
            self.scene.picture.cast(),
            "the picture is of this scene"
        );
        arrange_picture(picture, self.neighbours.as_deref(), viewport)
    }

    /// Returns the pictures on which its layouts depend: its own, and those of its neighbours.
    pub fn pictures_of_layout(&self) -> impl Iterator<Item = &Picture> {
        let others = self.neighbours.iter().flat_map(|others| &others.pictures);
        std::iter::once(&self.scene.picture).chain(others)
    }

    /// Whether it shares its layout with the slide before or after it.
    pub fn has_neighbours(&self) -> bool {
        self.neighbours.is_some()
    }

    /// Counts the rows of answers and other controls that its layouts leave room for.
    pub fn count_control_rows(&self) -> i32 {
        count_control_rows(&self.scene.picture, self.neighbours.as_deref())
    }

    /// Returns the font size of values on a 1280 by 720 screen, in pixels.
    pub fn value_font_size_px(&self) -> i32 {
        let wide = self.layout(WIDE);
        wide.font().value_size * WIDE.width / wide.size().width
    }
}
