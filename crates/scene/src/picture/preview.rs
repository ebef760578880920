//! Finds the later moment of its story that a slide's question is about. With `ask = true`, the
//! question waits for it. With `preview = true`, the slide opens on it, as in
//! `web/player/preview.js`.

use crate::Scene;
use crate::picture::describe;
use crate::picture::flight::Flight;
use crate::picture::key_frames::{KeyFrame, build_first_key_frames, messages_to_flights};
use crate::picture::resting::list_pending;

/// Returns the picture that goes with the question on paper, unless that is the opening.
pub fn build_asked_frame(scene: &Scene) -> Option<KeyFrame> {
    match scene.picture.options.ask {
        Some(n_sentences) => build_frame_after(scene, n_sentences),
        None => build_preview(scene),
    }
}

/// Returns the picture at the end of the preview's sentence, with the callouts of the opening.
pub fn build_preview(scene: &Scene) -> Option<KeyFrame> {
    let mut frame = build_frame_after(scene, scene.picture.options.preview?)?;
    frame.overlay.callouts = scene.picture.options.callouts.after(0).to_vec();
    frame.overlay.reason = None;
    Some(frame)
}

/// Returns the messages that are on their way before anything has happened.
pub fn list_opening_flights(scene: &Scene) -> Vec<Flight> {
    let picture = &scene.picture;
    if let Some(play) = scene.play()
        && !picture.options.is_exercise
        && picture.sequence_diagram.is_none()
    {
        return messages_to_flights(picture, play, list_pending(&play.opening));
    }
    picture.still.flights.clone()
}

/// Returns the text alternative of the picture on which a slide opens.
pub fn opening_alt_text(scene: &Scene) -> String {
    frame_alt_text(scene, build_preview(scene).as_ref())
}

/// Returns the text alternative of a frame, or else of the scene before its story.
pub fn frame_alt_text(scene: &Scene, frame: Option<&KeyFrame>) -> String {
    let picture = match frame {
        Some(frame) if scene.picture.description.is_none() => &frame.picture,
        _ => &scene.picture,
    };
    describe::picture_alt_text(picture)
}

fn build_frame_after(scene: &Scene, n_sentences: usize) -> Option<KeyFrame> {
    build_first_key_frames(&scene.picture, scene.play()?, n_sentences).pop()
}
