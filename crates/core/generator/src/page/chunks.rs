//! Stores the contents of an output file in chunks, so that thousands of pages can share one copy
//! of their scripts, styles and images.

use crate::page::large_images::LargeImages;
use markup::image::{Image, ImageSet};
use std::borrow::Cow;
use std::io::{self, Write};
use std::sync::Arc;
use tera::Value;

/// The minimum length of a shared chunk, in bytes. Shorter strings are copied.
const SHARED_BYTES_MIN: usize = 1 << 10;

/// The maximum size of a page, in bytes. The loops of a template can write any amount.
const PAGE_BYTES_MAX: usize = 512 << 20;

/// The contents of a file.
#[derive(Clone, Debug, Default)]
pub struct Contents {
    chunks: Vec<Chunk>,
    /// The images for which the chunks have placeholders.
    images: Option<Box<LargeImages>>,
}

#[derive(Clone, Debug)]
enum Chunk {
    Owned(Vec<u8>),
    /// A string that other files contain, too. Clones of a `Value` share its allocation.
    Shared(Value),
    /// The file of a large image.
    Image(Arc<Image>),
}

impl Chunk {
    fn as_bytes(&self) -> &[u8] {
        match self {
            Chunk::Owned(bytes) => bytes,
            Chunk::Shared(text) => as_str_or_empty(text).as_bytes(),
            Chunk::Image(image) => image.bytes(),
        }
    }

    /// Returns the chunk as a string. Only for pages: other files may be binary.
    fn as_str(&self) -> &str {
        match self {
            Chunk::Shared(text) => as_str_or_empty(text),
            _ => str::from_utf8(self.as_bytes()).expect("templates and words are text"),
        }
    }
}

impl PartialEq for Chunk {
    fn eq(&self, other: &Chunk) -> bool {
        are_equal(self.as_bytes(), other.as_bytes())
    }
}

/// Long chunks that are equal are usually the same memory, which then need not be read.
fn are_equal(these: &[u8], those: &[u8]) -> bool {
    std::ptr::eq(these, those) || these == those
}

/// Returns the string in a value, or `""` if it holds another type.
pub(crate) fn as_str_or_empty(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

impl Contents {
    /// Returns the contents as bytes. The first file that shows a photo may have to scale it down.
    pub fn bytes(&self) -> Cow<'_, [u8]> {
        match &self.images {
            Some(images) => {
                let page: String = self.chunks().collect();
                images.insert_into(&page).into_bytes().into()
            }
            None => self.join_chunks(),
        }
    }

    fn count_bytes(&self) -> usize {
        self.chunks.iter().map(|chunk| chunk.as_bytes().len()).sum()
    }

    fn join_chunks(&self) -> Cow<'_, [u8]> {
        match self.chunks.as_slice() {
            [chunk] => chunk.as_bytes().into(),
            chunks => {
                let chunks: Vec<&[u8]> = chunks.iter().map(Chunk::as_bytes).collect();
                chunks.concat().into()
            }
        }
    }

    /// Returns the contents as a string, with invalid UTF-8 replaced.
    pub fn text(&self) -> String {
        String::from_utf8_lossy(&self.bytes()).into_owned()
    }

    /// Returns a page as a string that needs no other file, even if it is published with links.
    #[doc(hidden)]
    pub fn standalone_text(&self) -> String {
        let mut page = self.clone();
        page.set_link_prefix(None);
        page.text()
    }

    /// Returns the large images that a page shows.
    #[doc(hidden)]
    pub fn large_images(&self) -> impl Iterator<Item = &Arc<Image>> {
        self.images.iter().flat_map(|images| images.images())
    }

    /// Finds the images for the placeholders in a page. It then embeds them.
    pub(super) fn attach_images(&mut self, all: &ImageSet) {
        if all.has_large_images() {
            self.images = LargeImages::find(self.chunks(), all).map(Box::new);
        }
    }

    /// Makes a page link to its large images, with this path to the folder of the deck.
    pub(crate) fn set_link_prefix(&mut self, prefix: Option<&'static str>) {
        if let Some(images) = &mut self.images {
            images.link_prefix = prefix;
        }
    }

    /// Returns the chunks of a page, in order.
    pub(super) fn chunks(&self) -> impl Iterator<Item = &str> {
        self.chunks.iter().map(Chunk::as_str)
    }

    /// Returns the chunks that no other page shares.
    pub(super) fn unshared_chunks(&self) -> impl Iterator<Item = &str> {
        let owned = self
            .chunks
            .iter()
            .filter(|chunk| matches!(chunk, Chunk::Owned(_)));
        owned.map(Chunk::as_str)
    }

    /// Puts a text before the contents of a page.
    pub(super) fn prepend(&mut self, text: &str) {
        // A page begins with a chunk of its own, and the empty pattern is at its start.
        self.replace_first("", text);
    }

    /// Puts a text after the contents.
    pub(super) fn append(&mut self, text: &str) {
        self.chunks.push(Chunk::Owned(text.into()));
    }

    /// Replaces the first occurrence of `pattern`. Shared chunks are not searched.
    pub(super) fn replace_first(&mut self, pattern: &str, replacement: &str) {
        for chunk in &mut self.chunks {
            if let Chunk::Owned(bytes) = chunk
                && let Some(offset) = memchr::memmem::find(bytes, pattern.as_bytes())
            {
                *bytes = [
                    &bytes[..offset],
                    replacement.as_bytes(),
                    &bytes[offset + pattern.len()..],
                ]
                .concat();
                return;
            }
        }
    }
}

impl From<Vec<u8>> for Contents {
    fn from(bytes: Vec<u8>) -> Contents {
        Contents {
            chunks: vec![Chunk::Owned(bytes)],
            images: None,
        }
    }
}

#[doc(hidden)]
impl From<Arc<Image>> for Contents {
    fn from(image: Arc<Image>) -> Contents {
        Contents {
            chunks: vec![Chunk::Image(image)],
            images: None,
        }
    }
}

impl PartialEq for Contents {
    /// Equal pages are usually split into the same chunks, which then need not be concatenated.
    fn eq(&self, other: &Contents) -> bool {
        if self.images != other.images {
            return self.bytes() == other.bytes();
        }
        let have_same_length = || self.count_bytes() == other.count_bytes();
        self.chunks == other.chunks
            || have_same_length() && self.join_chunks() == other.join_chunks()
    }
}

/// A writer that collects the output of a template into [`Contents`].
pub(super) struct ChunkWriter<'v> {
    /// The template variables whose values many pages have in common.
    shared: Vec<&'v Value>,
    chunks: Vec<Chunk>,
    /// The output since the last chunk.
    buffer: Vec<u8>,
    /// The size of all output.
    n_bytes: usize,
}

impl<'v> ChunkWriter<'v> {
    /// Creates an empty writer. A write that equals one of `shared_values` becomes a shared chunk.
    pub fn with_shared_values(shared_values: impl Iterator<Item = &'v Value>) -> ChunkWriter<'v> {
        ChunkWriter {
            shared: shared_values.collect(),
            chunks: Vec::new(),
            buffer: Vec::with_capacity(4 * SHARED_BYTES_MIN),
            n_bytes: 0,
        }
    }

    /// Returns everything that the template has written.
    pub fn into_contents(mut self) -> Contents {
        self.chunks.push(Chunk::Owned(self.buffer.clone()));
        Contents {
            chunks: self.chunks,
            images: None,
        }
    }
}

impl Write for ChunkWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.n_bytes += bytes.len();
        if self.n_bytes > PAGE_BYTES_MAX {
            let limit = PAGE_BYTES_MAX >> 20;
            return Err(io::Error::other(format!(
                "this page would be larger than {limit} MB; check the loops in its template, \
                 or split the deck"
            )));
        }
        let is_same = |value: &&&Value| are_equal(as_str_or_empty(value).as_bytes(), bytes);
        if bytes.len() >= SHARED_BYTES_MIN
            && let Some(&value) = self.shared.iter().find(is_same)
        {
            // Cloning the buffer, unlike taking it, leaves no spare capacity in the chunk.
            let owned = Chunk::Owned(self.buffer.clone());
            self.chunks.extend([owned, Chunk::Shared(value.clone())]);
            self.buffer.clear();
        } else {
            self.buffer.extend_from_slice(bytes);
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::{ChunkWriter, Contents, SHARED_BYTES_MIN};
    use std::io::Write;
    use tera::Value;

    #[test]
    fn sharing_long_values_does_not_change_the_contents() {
        let [script, other] = ["a", "b"].map(|letter| letter.repeat(SHARED_BYTES_MIN));
        let value = Value::safe_string(&script);
        let mut writer = ChunkWriter::with_shared_values([&value].into_iter());
        for text in ["<", "p", &script, &other, ">"] {
            writer.write_all(text.as_bytes()).expect("there is room");
        }

        let contents = writer.into_contents();
        assert!(contents.unshared_chunks().eq(["<p", &format!("{other}>")]));
        assert_eq!(contents.text(), format!("<p{script}{other}>"));
        assert!(contents == Contents::from(contents.text().into_bytes()));
        assert!(contents != Contents::from(b"<p>".to_vec()));
    }
}
