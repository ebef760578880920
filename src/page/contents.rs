//! Stores the contents of an output file in chunks, so that thousands of pages can share one copy
//! of their scripts and styles.

use std::borrow::Cow;
use std::io::{self, Write};
use tera::Value;

/// The minimum length of a shared chunk, in bytes. Shorter strings are copied.
const SHARED_MIN: usize = 1 << 10;

/// The contents of a file.
#[derive(Clone, Debug, Default)]
pub struct Contents(Vec<Piece>);

#[derive(Clone, Debug)]
enum Piece {
    Own(Vec<u8>),
    /// A string that other files contain, too. Clones of a `Value` share its allocation.
    Shared(Value),
}

impl Piece {
    fn bytes(&self) -> &[u8] {
        match self {
            Piece::Own(bytes) => bytes,
            Piece::Shared(text) => text_of(text).as_bytes(),
        }
    }

    /// Returns the chunk as a string. Only for pages: other files may be binary.
    fn text(&self) -> &str {
        match self {
            Piece::Own(bytes) => str::from_utf8(bytes).expect("templates and words are text"),
            Piece::Shared(text) => text_of(text),
        }
    }
}

/// Returns the string in a value, or `""` if it holds another type.
pub fn text_of(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

impl Contents {
    /// Returns the contents as bytes, which are copied only if there are several chunks.
    pub fn bytes(&self) -> Cow<'_, [u8]> {
        match self.0.as_slice() {
            [chunk] => chunk.bytes().into(),
            chunks => {
                let chunks: Vec<&[u8]> = chunks.iter().map(Piece::bytes).collect();
                chunks.concat().into()
            }
        }
    }

    /// Returns the contents as a string, with invalid UTF-8 replaced.
    pub fn text(&self) -> String {
        String::from_utf8_lossy(&self.bytes()).into_owned()
    }

    /// Returns the chunks of a page, in order.
    pub(super) fn pieces(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(Piece::text)
    }

    /// Returns the chunks that no other page shares.
    pub(super) fn own(&self) -> impl Iterator<Item = &str> {
        let owned = self.0.iter().filter(|chunk| matches!(chunk, Piece::Own(_)));
        owned.map(Piece::text)
    }

    /// Replaces the first occurrence of `pattern`. Shared chunks are not searched.
    pub(super) fn replace(&mut self, pattern: &str, replacement: &str) {
        for chunk in &mut self.0 {
            if let Piece::Own(bytes) = chunk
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
        Contents(vec![Piece::Own(bytes)])
    }
}

impl PartialEq for Contents {
    /// Equal pages are usually split into the same chunks, which then need not be concatenated.
    fn eq(&self, other: &Contents) -> bool {
        let [these, those] = [self, other].map(|contents| contents.0.iter().map(Piece::bytes));
        these.eq(those) || self.bytes() == other.bytes()
    }
}

/// A writer that collects the output of a template into [`Contents`].
pub(super) struct Written<'v> {
    /// The template variables whose values many pages have in common.
    shared: Vec<&'v Value>,
    pieces: Vec<Piece>,
    /// The output since the last chunk.
    rest: Vec<u8>,
}

impl<'v> Written<'v> {
    /// Creates an empty writer. A write that equals one of `shared_values` becomes a shared chunk.
    pub fn sharing(shared_values: impl Iterator<Item = &'v Value>) -> Written<'v> {
        Written {
            shared: shared_values.collect(),
            pieces: Vec::new(),
            rest: Vec::with_capacity(4 * SHARED_MIN),
        }
    }

    /// Returns everything that the template has written.
    pub fn finish(mut self) -> Contents {
        self.pieces.push(Piece::Own(self.rest.clone()));
        Contents(self.pieces)
    }
}

impl Write for Written<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let is_same = |value: &&&Value| text_of(value).as_bytes() == bytes;
        if bytes.len() >= SHARED_MIN
            && let Some(&value) = self.shared.iter().find(is_same)
        {
            // Cloning the buffer, unlike taking it, leaves no spare capacity in the chunk.
            let owned = Piece::Own(self.rest.clone());
            self.pieces.extend([owned, Piece::Shared(value.clone())]);
            self.rest.clear();
        } else {
            self.rest.extend_from_slice(bytes);
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::{Contents, SHARED_MIN, Written};
    use std::io::Write;
    use tera::Value;

    #[test]
    fn pages_share_long_words_and_nobody_can_tell() {
        let [script, other] = ["a", "b"].map(|letter| letter.repeat(SHARED_MIN));
        let value = Value::safe_string(&script);
        let mut writer = Written::sharing([&value].into_iter());
        for text in ["<", "p", &script, &other, ">"] {
            writer.write_all(text.as_bytes()).expect("there is room");
        }

        let contents = writer.finish();
        assert!(contents.own().eq(["<p", &format!("{other}>")]));
        assert_eq!(contents.text(), format!("<p{script}{other}>"));
        assert!(contents == Contents::from(contents.text().into_bytes()));
        assert!(contents != Contents::from(b"<p>".to_vec()));
    }
}
