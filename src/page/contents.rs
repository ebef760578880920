//! The contents of a file in pieces, so that thousands of pages can share one copy of their scripts
//! and styles.

use std::borrow::Cow;
use std::io::{self, Write};
use tera::Value;

/// The length from which it is worth looking whether a text is shared, in bytes.
const SHARED_MIN: usize = 1 << 10;

/// The contents of a file.
#[derive(Clone, Debug, Default)]
pub struct Contents(Vec<Piece>);

#[derive(Clone, Debug)]
enum Piece {
    Own(Vec<u8>),
    /// What other files contain, too. Copies of a value have the same text in memory.
    Shared(Value),
}

impl Piece {
    fn bytes(&self) -> &[u8] {
        match self {
            Piece::Own(bytes) => bytes,
            Piece::Shared(text) => text_of(text).as_bytes(),
        }
    }
}

/// The text that a value holds.
pub fn text_of(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Whether two values share one text in memory.
pub fn is_same(one: &Value, other: &Value) -> bool {
    std::ptr::eq(text_of(one), text_of(other))
}

impl Contents {
    /// All bytes in a row.
    pub fn bytes(&self) -> Cow<'_, [u8]> {
        match self.0.as_slice() {
            [piece] => piece.bytes().into(),
            pieces => {
                let pieces: Vec<&[u8]> = pieces.iter().map(Piece::bytes).collect();
                pieces.concat().into()
            }
        }
    }

    /// The same as text.
    pub fn text(&self) -> String {
        String::from_utf8_lossy(&self.bytes()).into_owned()
    }

    /// The number of bytes.
    pub fn len(&self) -> usize {
        self.0.iter().map(|piece| piece.bytes().len()).sum()
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// What no other file shares, in parts.
    pub fn own(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter_map(|piece| match piece {
            Piece::Own(bytes) => str::from_utf8(bytes).ok(),
            Piece::Shared(_) => None,
        })
    }

    /// Replaces the first occurrence of `text` in what no other file shares.
    pub fn replace(&mut self, text: &str, new: &str) {
        for piece in &mut self.0 {
            if let Piece::Own(bytes) = piece
                && let Some(at) = memchr::memmem::find(bytes, text.as_bytes())
            {
                let after = bytes.split_off(at);
                bytes.extend_from_slice(new.as_bytes());
                bytes.extend_from_slice(&after[text.len()..]);
                return;
            }
        }
    }

    fn push(&mut self, bytes: &[u8]) {
        match self.0.last_mut() {
            Some(Piece::Own(last)) => last.extend_from_slice(bytes),
            _ => self.0.push(Piece::Own(bytes.to_vec())),
        }
    }
}

impl From<Vec<u8>> for Contents {
    fn from(bytes: Vec<u8>) -> Contents {
        Contents(vec![Piece::Own(bytes)])
    }
}

impl PartialEq for Contents {
    fn eq(&self, other: &Contents) -> bool {
        self.bytes() == other.bytes()
    }
}

/// Takes what a template writes. Some of its words may be `shared` by several pages.
pub struct Written<'v> {
    /// These words.
    pub shared: Vec<&'v Value>,
    /// What the template has written so far.
    pub contents: Contents,
}

impl Write for Written<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.write_all(bytes)?;
        Ok(bytes.len())
    }

    fn write_all(&mut self, bytes: &[u8]) -> io::Result<()> {
        let is_same = |value: &&&Value| std::ptr::eq(text_of(value).as_bytes(), bytes);
        let shared = if bytes.len() < SHARED_MIN {
            None
        } else {
            self.shared.iter().find(is_same)
        };

        match shared {
            Some(value) => self.contents.0.push(Piece::Shared((*value).clone())),
            None => self.contents.push(bytes),
        }
        Ok(())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::{Contents, Piece, SHARED_MIN, Written};
    use std::io::Write;
    use tera::Value;

    #[test]
    fn pages_share_long_words_and_nobody_can_tell() {
        let script = Value::safe_string(&"a".repeat(SHARED_MIN));
        let mut written = Written {
            shared: vec![&script],
            contents: Contents::default(),
        };
        let copy = "a".repeat(SHARED_MIN);
        for text in ["<", "b", script.as_str().expect("it is text"), &copy, ">"] {
            written.write_all(text.as_bytes()).expect("there is room");
        }

        let contents = written.contents;
        assert!(matches!(
            contents.0.as_slice(),
            [Piece::Own(_), Piece::Shared(_), Piece::Own(_)]
        ));
        assert_eq!(contents.text(), format!("<b{copy}{copy}>"));
        assert_eq!(contents.len(), 3 + 2 * SHARED_MIN);
        assert!(contents == Contents::from(contents.text().into_bytes()));
    }
}
