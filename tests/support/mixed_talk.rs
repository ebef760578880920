//! Generates talks that combine the kinds of content with the ways of naming columns. Each part has
//! a word of its own, so a test can tell what has arrived, and what has leaked.
//!
//! In the forms below, each `@` becomes a new public word, and each `§` a private one.

use simulation::rng::SeededRng;
use std::fs;
use tempfile::TempDir;

/// What a cell of text may contain.
pub const CONTENTS: &[&str] = &[
    "@ and **@**, with `@`",
    "- @\n  - @\n- @",
    "1. @\n2. @",
    "> @",
    "### @\n\n@",
    "| @ | @ |\n|---|---|\n| @ | @ |",
    "```go {2}\n// @\n\treturn @\n```",
    "[@](https://example.org/a_b)",
    "$x^2 + \\text{@}$",
    "\\(a &lt; \\text{@}\\)",
    "$\\norm{x} \\text{@}$",
    "![a box](box.svg \"@\")",
    "![an order](order.mmd \"@\")",
    "```mermaid\nsequenceDiagram\nA->>B: @\nNote over B: @\n```",
    "<p>@ <b>@</b></p><ul><li>@</li><li>@</li></ul>",
    "<b>@<br><br>@</b>",
    "<p>@!<a href=\"https://example.org\">@</a></p>",
    "<p><font color=\"red\">@</font> <q>@</q> <ruby>@<rt>@</rt></ruby></p>",
    "<pre><code>@ &lt; 1\n  @</code></pre>",
    "<table><tr><td rowspan=\"2\">@</td><td>@</td></tr><tr><td>@</td></tr></table>",
    "<table><tr><th colspan=\"2\">@</th></tr><tr><td>@</td><td>@</td></tr></table>",
    "<table><tr><th>@</th></tr><tr><td><ul><li>@</li><li>@</li></ul></td></tr></table>",
];

/// The only forms whose words may be missing. They must then get a warning.
pub const UNSUPPORTED: &[&str] = &[
    "```mermaid\nflowchart LR\n@ --> @\n```",
    "```mermaid\nsequenceDiagram\nLink Service->>B: @\nA->>B: @\n```",
    "- [x] @",
];

/// Text that its author has hidden. The build may refuse it, but must not publish it.
pub const HIDDEN: &[&str] = &[
    "@ <span class=\"notes\">§</span>",
    "<p>@</p><div class=\"notes\">§</div>",
    "<p>@ <span class=\"hidden\">§</span></p>",
    "<p>@ <b style=\"display: none\">§</b></p>",
    "<ul><li>@</li><li hidden>§</li></ul>",
    "@ <!-- § -->",
];

/// What may stand between two parts of a cell.
const SEPARATORS: [&str; 3] = ["\n\n", "\n\n. . .\n\n", "\n\n::right::\n\n"];

/// A way of naming columns.
pub struct Naming {
    header: &'static str,
    /// The cells of a row. `*` stands for its content.
    cells: &'static [&'static str],
    settings: &'static str,
}

pub const NAMINGS: &[Naming] = &[
    Naming {
        header: "title,subtitle,notes",
        cells: &["@", "*", "§"],
        settings: "",
    },
    Naming {
        header: "Slide Title,Content,Speaker Notes,Reviewer",
        cells: &["@", "*", "§", "§"],
        settings: "",
    },
    Naming {
        header: "Heading,Body,Bullet 1,Bullet 2",
        cells: &["@", "*", "@", "@"],
        settings: "",
    },
    Naming {
        header: "Topic,Text,Bullets,Script",
        cells: &["@", "*", "@\n@", "§"],
        settings: "",
    },
    Naming {
        header: "Question,Answer,Notes",
        cells: &["@", "*", "§"],
        settings: "",
    },
    Naming {
        header: "#separator:comma\n#html:true",
        cells: &["@", "*"],
        settings: "",
    },
    Naming {
        header: "Thema,Inhalt,Notizen",
        cells: &["@", "*", "§"],
        settings: "[columns]\ntitle = 'Thema'\nsubtitle = 'Inhalt'\nnotes = 'Notizen'\n",
    },
    Naming {
        header: "Frage,Antwort,Intern",
        cells: &["@", "*", "§"],
        settings: "[columns]\nquestion = 'Frage'\nanswer = 'Antwort'\nignored = 'Intern'\n",
    },
];

/// The start of every private word.
pub const PRIVATE: &str = "topsecret";

/// A folder with `talk.csv`, and the files that it uses.
pub struct MixedTalk {
    pub folder: TempDir,
    pub rows: Vec<Row>,
}

pub struct Row {
    /// Its line in the table.
    pub source: String,
    /// Its public words, that of the title first.
    pub words: Vec<String>,
}

impl MixedTalk {
    /// Writes a row for each form, with a random one of `CONTENTS` before or after it.
    pub fn write(seed: u32, naming: &Naming, forms: &[&str]) -> MixedTalk {
        let mut rng = SeededRng::new([seed, 0, 0, 0]);
        let mut rows = Vec::new();
        for (index, form) in forms.iter().enumerate() {
            let mut parts = [*form, rng.choose(CONTENTS).expect("there are some")];
            parts.rotate_left(rng.choose(&[0, 1]).expect("there are two"));
            let content = parts.join(rng.choose(&SEPARATORS).expect("there are some"));
            rows.push(Row::new(index, naming, &content));
        }

        let lines: String = rows.iter().map(|row| format!("{}\n", row.source)).collect();
        let macros = "macros = '\\newcommand{\\norm}[1]{\\left\\lVert#1\\right\\rVert}'\n";
        let drawing = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 20 10'/>";
        let folder = TempDir::new().expect("a folder can be made");
        for (name, text) in [
            ("talk.csv", format!("{}\n{lines}", naming.header)),
            (
                "deck.toml",
                format!("title = 'Talk'\n{macros}{}", naming.settings),
            ),
            ("box.svg", drawing.to_string()),
            ("order.mmd", "sequenceDiagram\nA->>B: order\n".to_string()),
        ] {
            fs::write(folder.path().join(name), text).expect("it can be written");
        }
        MixedTalk { folder, rows }
    }
}

impl Row {
    fn new(index: usize, naming: &Naming, content: &str) -> Row {
        let quote =
            |cell: &&str| format!("\"{}\"", cell.replace('*', content).replace('"', "\"\""));
        let mut source = Vec::from_iter(naming.cells.iter().map(quote)).join(",");
        let mut words = Vec::new();
        while source.contains('@') {
            let word = format!("w{index}k{}z", words.len());
            source = source.replacen('@', &word, 1);
            words.push(word);
        }
        Row {
            source: source.replace('§', &format!("{PRIVATE}{index}")),
            words,
        }
    }

    /// Describes the words that a text lacks, if there are any.
    pub fn find_missing(&self, text: &str, place: &str) -> Option<String> {
        let missing = Vec::from_iter(self.words.iter().filter(|word| !text.contains(*word)));
        (!missing.is_empty()).then(|| format!("{place} lacks {missing:?} of {}", self.source))
    }
}

/// Returns the text of some markup, without attributes, scripts and the sources of formulas.
pub fn text_of(markup: &str) -> String {
    let mut text = String::new();
    let mut rest = markup;
    while let Some((before, tag)) = rest.split_once('<') {
        text += before;
        let unseen = ["script", "style", "title", "template", "annotation"];
        let end = match unseen.iter().find(|name| tag.starts_with(**name)) {
            Some(name) => format!("</{name}>"),
            None => ">".to_string(),
        };
        (_, rest) = tag.split_once(&end).expect("the markup is well formed");
    }
    text + rest
}
