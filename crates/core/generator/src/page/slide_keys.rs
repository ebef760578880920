//! Gives each slide a key that it keeps when rows move, even if its page then gets another name.
//!
//! Readers' browsers store these keys, so how they are computed is a stored format. If a text is
//! edited, its key changes, and the browser falls back on the name of the page.

use deck::slides::Slide;
use rustc_hash::FxHashMap;
use sha2::{Digest, Sha256};

/// Returns the key of each slide: a hash of its heading, and of more if others have the same.
pub(crate) fn list_slide_keys(slides: &[Slide]) -> Vec<String> {
    let mut counts: FxHashMap<&str, usize> = FxHashMap::default();
    for slide in slides {
        *counts.entry(slide.heading_text()).or_default() += 1;
    }

    let mut keys = Vec::with_capacity(slides.len());
    for slide in slides {
        let mut hash = Sha256::new_with_prefix(slide.heading_text());
        if counts[slide.heading_text()] > 1 {
            hash.update(&slide.caption.text);
            hash.update(slide.scene.as_deref().unwrap_or_default());
        }
        let digest = hash.finalize();
        let first_bytes = u32::from_be_bytes([0, digest[0], digest[1], digest[2]]);
        keys.push(format!("{first_bytes:x}"));
    }
    keys
}
