//! Names the styles of text and the kinds of boxes that Synod has.

/// A style for a part of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextStyle {
    Bold,
    Italic,
    Underlined,
    Struck,
    Highlighted,
    Small,
    Subscript,
    Superscript,
}

impl TextStyle {
    /// Returns the name of its HTML tag.
    pub fn tag(self) -> &'static str {
        match self {
            TextStyle::Bold => "strong",
            TextStyle::Italic => "em",
            TextStyle::Underlined => "u",
            TextStyle::Struck => "del",
            TextStyle::Highlighted => "mark",
            TextStyle::Small => "small",
            TextStyle::Subscript => "sub",
            TextStyle::Superscript => "sup",
        }
    }
}

/// The kind of a box, which decides its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BoxKind {
    Note,
    Tip,
    Important,
    Warning,
    Caution,
}

impl BoxKind {
    const ALL: [BoxKind; 5] = [
        BoxKind::Note,
        BoxKind::Tip,
        BoxKind::Important,
        BoxKind::Warning,
        BoxKind::Caution,
    ];

    /// Parses a keyword in upper or lower case.
    pub fn parse(keyword: &str) -> Option<BoxKind> {
        BoxKind::ALL
            .into_iter()
            .find(|kind| kind.keyword().eq_ignore_ascii_case(keyword))
    }

    /// Returns the word that begins such a box, as in `> [!NOTE]`.
    pub fn keyword(self) -> &'static str {
        match self {
            BoxKind::Note => "NOTE",
            BoxKind::Tip => "TIP",
            BoxKind::Important => "IMPORTANT",
            BoxKind::Warning => "WARNING",
            BoxKind::Caution => "CAUTION",
        }
    }
}
