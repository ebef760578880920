//! Renders Markdown as HTML that is safe to publish: titles, captions, further details, notes, and
//! the sentences of stories.
//!
//! A text is parsed once, into a [`Tree`]. Its HTML is written from that, and so is every question
//! about it answered. We validate the Markdown itself, because errors there can be reported with
//! their spans. The HTML of running text also goes through a sanitizer, which knows HTML better
//! than our checks do, so the page is safe even if a check misses something.

mod blocks;
mod builder;
mod check;
mod code_blocks;
mod context;
pub mod diagrams;
mod formulas;
mod html;
pub mod images;
mod input;
mod parse;
mod quotes;
pub(crate) mod sanitizer;
mod steps;
pub mod tree;

pub use crate::caption::context::{CaptionContext, CaptionRoles, LinkTarget};
pub use crate::caption::steps::Reveal;

use crate::caption::images::SlideImages;
use crate::caption::input::{Input, TextKind};
use crate::caption::tree::{Kind, Node, Tree};
use crate::markdown::html_losses::Destination;
use crate::markdown::html_to_markdown::convert_html;
use crate::markdown::{self, PreparedMarkdown, foreign_markup};
use diagnostic::{Diagnostic, Diagnostics};
use std::borrow::Cow;
use table::tsv::Cell;

/// The remedy for anything that does not fit into the question of a flash card.
pub const QUESTION_DETAILS_HELP: &str = "move it to a new column with the header `question \
    details`, which is shown below the question; a table without a header needs one for that";

/// A caption, ready for a page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    /// The parsed text.
    pub tree: Tree,
    /// Sanitized HTML; empty if there is no caption.
    pub html: String,
    /// The text without markup.
    pub text: String,
    /// The images that have been taken out of the text.
    pub images: SlideImages,
    /// The number of steps in which the text appears; 0 if all of it is there at once.
    pub n_steps: usize,
}

impl Caption {
    /// If the text begins with a list and a heading, returns the HTML of three parts: the list, the
    /// words of the heading, and all that follows.
    pub fn split_after_list(&self) -> Option<[String; 3]> {
        let [list, heading, rest @ ..] = &self.tree.0[..] else {
            return None;
        };
        let write = |nodes: &[Node]| html::write_html(&Tree(nodes.to_vec()), 0, &|_| None);
        let has_form = matches!(list.kind, Kind::List(_)) && heading.kind == Kind::Heading;
        has_form.then(|| [std::slice::from_ref(list), &heading.children, rest].map(write))
    }

    /// Returns the HTML in which bold values have the colours that `find_fill` names.
    pub fn html_with_fills(&self, find_fill: html::FindFill<'_>) -> Cow<'_, str> {
        let mut has_values = false;
        self.tree
            .for_each(|node| has_values |= node.as_bold_text().and_then(find_fill).is_some());
        if has_values {
            html::write_html(&self.tree, self.html.len() * 2, find_fill).into()
        } else {
            self.html.as_str().into()
        }
    }

    /// Gives each link the target that `change` returns for it, or else makes it plain text.
    pub fn change_links(&mut self, change: &impl Fn(&str) -> Option<String>) {
        if self.tree.change_links(change) {
            self.html = html::write_html(&self.tree, self.html.len(), &|_| None);
        }
    }

    /// Writes the HTML and the plain text of what has been parsed from `cell`.
    fn from_tree(tree: Tree, cell: &Cell<'_>) -> Caption {
        Caption {
            html: html::write_html(&tree, cell.text.len() * 2, &|_| None),
            text: tree.to_plain_text(cell.text.len()),
            tree,
            ..Caption::default()
        }
    }
}

/// Renders the main text of a slide. Its images become the picture of the slide, unless they have a
/// place of their own, and it can appear in steps.
pub fn render_slide_text(
    cell: &Cell<'_>,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let (mut tree, images) = parse_blocks(cell, TextKind::SlideText, context, diagnostics);
    let n_steps = steps::number_steps(&mut tree, context.reveal);
    diagrams::move_to_sides(&mut tree);
    Caption {
        images,
        n_steps,
        ..Caption::from_tree(tree, cell)
    }
}

/// Renders any other text of several blocks that readers see.
pub fn render_caption(
    cell: &Cell<'_>,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let (tree, _) = parse_blocks(cell, TextKind::Caption, context, diagnostics);
    Caption::from_tree(tree, cell)
}

/// Renders a text of a scene, such as a sentence of a story. A single paragraph needs no `<p>`.
pub fn render_sentence(
    cell: &Cell<'_>,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let (tree, _) = parse_blocks(cell, TextKind::Caption, context, diagnostics);
    Caption::from_tree(unwrap_paragraph(tree), cell)
}

/// Renders a single line, such as a title. Invalid markup is shown as it is written.
pub fn render_inline_markdown(
    cell: &Cell<'_>,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let typed = context.translate_cell(cell);
    let text = &convert_html(&typed, Destination::Line, diagnostics);
    let span = typed.span.clone();
    let cell = &Cell { text, span };
    let markdown = PreparedMarkdown::from_single_line(cell.text);
    let line = parse_markdown(
        &typed,
        cell,
        &markdown,
        TextKind::Line,
        context,
        diagnostics,
    );
    // The parser makes a paragraph of any text, but a line goes inside another element.
    let tree = line.map_or_else(|| literal_text(cell), |(tree, _)| unwrap_paragraph(tree));
    Caption::from_tree(tree, cell)
}

/// Renders the blocks of a text as the lines of a heading. Reports nothing.
pub fn render_blocks_as_lines(cell: &Cell<'_>, context: &CaptionContext<'_>) -> Caption {
    fn flatten(nodes: Vec<Node>, line: &mut Vec<Node>) {
        for node in nodes {
            if !node.kind.is_block() {
                line.push(node);
                continue;
            }
            if line.last().is_some_and(|last| last.kind != Kind::Break) {
                line.push(Node::new(Kind::Break, Vec::new()));
            }
            flatten(node.children, line);
        }
    }

    let blocks = render_caption(cell, context, &mut Vec::new()).tree;
    let mut line = Vec::new();
    flatten(blocks.0, &mut line);
    Caption::from_tree(Tree(line), cell)
}

/// Renders speaker notes. Invalid markup is shown as it is written, and the plain text is the
/// Markdown source.
pub fn render_speaker_notes(
    cell: &Cell<'_>,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let typed = context.translate_cell(cell);
    let text = convert_html(&typed, Destination::Notes, diagnostics);
    let cell = Cell {
        text: text.trim(),
        span: typed.span.clone(),
    };

    let markdown = PreparedMarkdown::from_cell(cell.text);
    let notes = parse_markdown(
        &typed,
        &cell,
        &markdown,
        TextKind::Notes,
        context,
        diagnostics,
    );
    let tree = notes.map_or_else(|| literal_text(&cell), |(tree, _)| tree);
    Caption {
        text: markdown::br_tags_to_hard_breaks(cell.text).into_owned(),
        ..Caption::from_tree(tree, &cell)
    }
}

/// Parses a text without the speaker notes that other programs embed in it.
fn parse_blocks(
    cell: &Cell<'_>,
    kind: TextKind,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> (Tree, SlideImages) {
    let typed = context.translate_cell(cell);
    let text = &convert_html(&typed, Destination::Blocks, diagnostics);
    let span = typed.span.clone();
    let cell = &Cell { text, span };
    let lines = markdown::expand_line_ending_br_tags(cell.text);
    let (public, blocks) = foreign_markup::blank_hidden_blocks(&lines);
    diagnostics.extend(blocks.into_iter().map(|block| Diagnostic {
        severity: block.severity,
        ..Diagnostic::error(cell.subspan(block.range), block.message).help(block.help)
    }));

    let markdown = PreparedMarkdown::from_cell(&public);
    parse_markdown(&typed, cell, &markdown, kind, context, diagnostics).unwrap_or_default()
}

/// Parses prepared Markdown. Returns `None` if the text is nested too deeply.
fn parse_markdown(
    typed: &Cell<'_>,
    cell: &Cell<'_>,
    markdown: &PreparedMarkdown,
    kind: TextKind,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<(Tree, SlideImages)> {
    if cell.text.trim().is_empty() {
        return Some(Default::default());
    }
    parse::parse_text(Input {
        text: &markdown.text,
        markdown,
        cell,
        typed,
        kind,
        context,
        diagnostics,
    })
}

/// Returns the cell as text, without interpreting any markup.
fn literal_text(cell: &Cell<'_>) -> Tree {
    let text = Kind::Text(cell.text.trim().to_string());
    Tree(vec![Node::new(text, Vec::new())])
}

/// Replaces a text that is a single paragraph with its words.
fn unwrap_paragraph(mut tree: Tree) -> Tree {
    match tree.0.as_mut_slice() {
        [only] if only.kind == Kind::Paragraph && !only.is_row_of_figures() => {
            Tree(std::mem::take(&mut only.children))
        }
        _ => tree,
    }
}

/// Renders a sentence in an English deck that has nothing special, for the tests of later stages.
#[doc(hidden)]
pub fn render_for_test(text: &str) -> Caption {
    let cell = Cell {
        text,
        span: diagnostic::Source::new("slides.tsv", text).span(0..text.len()),
    };
    let context = CaptionContext {
        resolve_page: &|_| None,
        preserves_line_breaks: true,
        roles: &CaptionRoles::default(),
        language: "en",
        macros: &Default::default(),
        files: &Default::default(),
        images: &Default::default(),
        translation: None,
        reveal: Reveal::default(),
    };
    render_sentence(&cell, &context, &mut Diagnostics::new())
}

#[cfg(test)]
mod tests {
    use super::{Caption, CaptionContext, CaptionRoles, TextKind};
    use crate::formula::macros::Macros;
    use diagnostic::{Diagnostics, Source, has_errors};
    use std::collections::BTreeMap;
    use table::tsv::Cell;

    fn render_html_and_messages(text: &str) -> (String, Vec<String>) {
        let (caption, diagnostics) = render_in_language("en", text, TextKind::Caption);
        let messages = diagnostics
            .into_iter()
            .map(|diagnostic| diagnostic.message)
            .collect();
        (caption.html, messages)
    }

    fn render_in_language(language: &str, text: &str, kind: TextKind) -> (Caption, Diagnostics) {
        render_with(language, text, |cell, captions, diagnostics| match kind {
            TextKind::SlideText => super::render_slide_text(cell, captions, diagnostics),
            _ => super::render_caption(cell, captions, diagnostics),
        })
    }

    fn render_with(
        language: &str,
        text: &str,
        render: impl Fn(&Cell<'_>, &CaptionContext<'_>, &mut Diagnostics) -> Caption,
    ) -> (Caption, Diagnostics) {
        let mut diagnostics = Vec::new();
        let source = Source::from_bytes("slides.tsv", text.as_bytes(), &mut diagnostics);
        let cell = Cell {
            text: &source.text,
            span: source.span(0..source.text.len()),
        };
        let mut roles = CaptionRoles::default();
        roles.classes.insert("participant".to_string(), "replica");
        let drawing = "<svg xmlns='http://www.w3.org/2000/svg' width='40px' height='30'/>";
        let files = ["a.svg", "my ledger.svg"].map(|name| (name.to_string(), drawing.into()));
        let context = CaptionContext {
            resolve_page: &|page| {
                matches!(page, "16.html" | "promise")
                    .then(|| super::LinkTarget::Page("16.html".to_string()))
            },
            preserves_line_breaks: true,
            roles: &roles,
            language,
            macros: &Macros::default(),
            files: &BTreeMap::from(files),
            images: &Default::default(),
            translation: None,
            reveal: super::Reveal::default(),
        };
        let caption = render(&cell, &context, &mut diagnostics);
        (caption, diagnostics)
    }

    /// Asserts that two texts give the same HTML, and that the first gives no warning.
    fn assert_renders_like(text: &str, other: &str) {
        let (html, _) = render_html_and_messages(other);
        assert_eq!(render_html_and_messages(text), (html, Vec::new()), "{text}");
    }

    #[test]
    fn two_spaces_nest_an_item_below_a_number() {
        for (text, standard) in [
            (
                "1. a<br>  1. b<br>  2. c<br>2. d",
                "1. a\n   1. b\n   2. c\n2. d",
            ),
            ("10) a\n  - b\n11) c", "10) a\n    - b\n11) c"),
            (
                "1. a\n  1. b\n    - c\n  2. d",
                "1. a\n   1. b\n      - c\n   2. d",
            ),
            ("- a\n  1. b\n    - c", "- a\n  1. b\n     - c"),
            ("1. a\n  • b\n  ◦ c\n2. d", "1. a\n   - b\n     - c\n2. d"),
            (
                "1. a\n  - b\n    ```\n    c\n    ```",
                "1. a\n   - b\n     ```\n     c\n     ```",
            ),
            ("1. a\n  2. b\n  3. c", "1. a\n2. b\n3. c"),
        ] {
            assert_renders_like(text, standard);
        }
    }

    #[test]
    fn a_line_break_stays_in_the_cell_of_a_table() {
        for tag in ["<br>", "<br/>", "<br />"] {
            let rows = [
                "| a~b | c |",
                "|---|---|",
                "| d~e | f~~g |",
                "| h | i |",
                "",
                "j",
            ];
            let rows = rows.map(|row| row.replace('~', tag));
            assert_renders_like(&rows.join("<br>"), &rows.join("\n"));
        }
        assert_renders_like("| a | b<br>|-|-<br>| c | d", "| a | b |\n|-|-|\n| c | d |");
        assert_renders_like("|x| is 1<br>and so is |y|", "|x| is 1\nand so is |y|");
    }

    #[test]
    fn the_foot_of_a_table_comes_last() {
        let [head, body, foot] = ["thead", "tbody", "tfoot"]
            .map(|part| format!("<{part}><tr><td>{part}</td><td>1</td></tr></{part}>"));
        assert_renders_like(
            &format!("<table>{foot}{body}{head}</table>"),
            &format!("<table>{head}{body}{foot}</table>"),
        );
    }

    #[test]
    fn inches_keep_their_mark() {
        for (language, text, expected) in [
            (
                "en",
                "a 12\" plate, \"route 66\"",
                "a 12\" plate, “route 66”",
            ),
            ("en", "8½\"x11\", 5'10\"", "8½\"x11\", 5'10\""),
            ("en", "\"a 12\" plate\"", "“a 12” plate”"),
            ("de", "27\" und \"so\"", "27\" und „so“"),
        ] {
            let (caption, _) = render_in_language(language, text, TextKind::Caption);
            let html = caption.html.replace("&quot;", "\"").replace("&#39;", "'");
            assert_eq!(html, format!("<p>{expected}</p>"));
        }
    }

    #[test]
    fn markdown_and_roles_come_through() {
        for (text, expected) in [
            ("", ""),
            (
                "One *server* and **one** `client`.",
                "<p>One <em>server</em> and <strong>one</strong> <code>client</code>.</p>",
            ),
            (
                "<span class='proposer'>Proposers</span> ask.",
                "<p><span class=\"proposer\">Proposers</span> ask.</p>",
            ),
            (
                "<span class=\"acceptor\" >A</span>",
                "<p><span class=\"acceptor\">A</span></p>",
            ),
            (
                "<span class=’acceptor’>A</span>",
                "<p><span class=\"acceptor\">A</span></p>",
            ),
            (
                "[A paper](https://example.org/a?b&c), <ada@example.org>",
                "<p><a target=\"_blank\" rel=\"noreferrer\" \
                 href=\"https://example.org/a?b&amp;c\">A \
                 paper</a>, <a href=\"mailto:ada@example.org\">ada@example.org</a></p>",
            ),
            (
                "**See** https://example.org.",
                "<p><strong>See</strong> <a target=\"_blank\" rel=\"noreferrer\" \
                 href=\"https://example.org\">https://example.org</a>.</p>",
            ),
            ("-\u{a0}one", "<ul>\n<li>one</li>\n</ul>"),
            (
                "<span class='participant'>Participants</span> vote.",
                "<p><span class=\"replica\">Participants</span> vote.</p>",
            ),
            (
                "See [the promise](16.html).",
                "<p>See <a href=\"16.html\">the promise</a>.</p>",
            ),
            (
                "See [it](promise#beat=2).",
                "<p>See <a href=\"16.html#beat=2\">it</a>.</p>",
            ),
            ("\"prepare\" -- it's", "<p>“prepare” – it’s</p>"),
            ("3 < 4 & 5 &lt; 6", "<p>3 &lt; 4 &amp; 5 &lt; 6</p>"),
            (
                "One.<br>Two.<br/><br>Three.",
                "<p>One.<br>\nTwo.</p>\n<p>Three.</p>",
            ),
            (
                "Ask:<br>- one<br>- two",
                "<p>Ask:</p>\n<ul>\n<li>one</li>\n<li>two</li>\n</ul>",
            ),
            (
                "One.\nTwo.\n\nThree.",
                "<p>One.<br>\nTwo.</p>\n<p>Three.</p>",
            ),
            (
                "Ask:\n- one\n- two",
                "<p>Ask:</p>\n<ul>\n<li>one</li>\n<li>two</li>\n</ul>",
            ),
            ("1. one", "<ol>\n<li>one</li>\n</ol>"),
            (
                "1998. Lamport",
                "<ol start=\"1998\">\n<li>Lamport</li>\n</ol>",
            ),
        ] {
            assert_eq!(
                render_html_and_messages(text),
                (expected.to_string(), Vec::new()),
                "{text}"
            );
        }
        let (caption, _) = render_in_language("en", "3. commit<br>4. abort", TextKind::Caption);
        assert_eq!(caption.text, "3. commit 4. abort");
        let (caption, _) = render_in_language("en", "- a<br>  - b", TextKind::Caption);
        assert_eq!(caption.text, "a b");
        let (caption, _) = render_in_language("en", "a<br>::right::<br>b", TextKind::Caption);
        assert_eq!(caption.text.split_whitespace().collect::<String>(), "ab");
    }

    #[test]
    fn a_text_says_what_its_cell_says() {
        for (text, expected) in [
            ("3. Mai<br>17. Juni", "3. Mai 17. Juni"),
            ("4. a<br>3. b<br>2. c", "4. a 3. b 2. c"),
            ("17. 05. 2026", "17. 05. 2026"),
            (">80%<br>>$5", ">80% >$5"),
            ("- >= 6 hours<br>- > 7", ">= 6 hours > 7"),
            ("# of users", "# of users"),
            ("+ 5 %", "+ 5 %"),
            ("-", "-"),
            ("Dear <name>,", "Dear <name>,"),
            ("<span class='proposer' onclick='x'>b</span>", "b"),
            ("![a](my ledger.svg) ![a](my\u{202f}ledger.svg)", ""),
            ("C:\\new, `\\n`", "C:\\new, \\n"),
        ] {
            let (caption, diagnostics) = render_in_language("en", text, TextKind::SlideText);
            assert_eq!((caption.text.as_str(), diagnostics.len()), (expected, 0));
            assert!(!caption.html.contains("onclick"));
        }
        let n_lists = |text| render_html_and_messages(text).0.matches("<ol").count();
        assert_eq!(n_lists("1. a<br>1. b<br>1. c"), 1);
        assert_eq!(n_lists("1. Mai<br>1. Juni"), 2);
    }

    #[test]
    fn a_text_that_may_say_something_else_gets_one_warning() {
        for (text, expected) in [
            ("- Dig\\n- Sow\\n- Water", "`\\n` is shown"),
            ("<span class='fancy'>a</span>", "unknown role"),
        ] {
            let (_, diagnostics) = render_in_language("en", text, TextKind::SlideText);
            assert!(
                diagnostics.len() == 1 && !has_errors(&diagnostics),
                "{text}"
            );
            assert!(diagnostics[0].message.contains(expected), "{text}");
        }
    }

    #[test]
    fn a_line_has_markup_and_whatever_else_is_in_it_stays_text() {
        for (text, html, plain) in [
            (
                "What is *consensus*?",
                "What is <em>consensus</em>?",
                "What is consensus?",
            ),
            ("1. Ask", "1. Ask", "1. Ask"),
            ("- or + or #", "- or + or #", "- or + or #"),
            ("One,<br>two", "One,<br>\ntwo", "One, two"),
            (
                "List<T> & <b>",
                "List&lt;T&gt; &amp; &lt;b&gt;",
                "List<T> & <b>",
            ),
            (
                "**“a”** [b](c)",
                "<strong>“a”</strong> [b](c)",
                "“a” [b](c)",
            ),
            (
                "$n$ of $\\fracc$",
                "<math><mi>n</mi></math> of $\\fracc$",
                "n of $\\fracc$",
            ),
        ] {
            let (caption, diagnostics) = render_with("en", text, super::render_inline_markdown);
            assert_eq!(
                (caption.html.as_str(), caption.text.as_str()),
                (html, plain),
                "{text}"
            );
            assert!(!has_errors(&diagnostics), "{text}: {diagnostics:?}");
        }
        let (caption, _) = render_with(
            "en",
            "# Ask:<br>- **who**<br>- <you>",
            super::render_speaker_notes,
        );
        let expected =
            "<p>Ask:</p>\n<ul>\n<li><strong>who</strong></li>\n<li>&lt;you&gt;</li>\n</ul>";
        assert_eq!(caption.html, expected);
    }

    #[test]
    fn a_table_has_the_same_cells_however_its_lines_are_broken() {
        let table = "| | Messages |<br>|---|--:|<br>| Paxos | **4** |";
        let expected = "<table><thead><tr><td></td><th class=\"right\">Messages</th></tr></thead>\
                        <tbody>\n<tr><td>Paxos</td>\
                        <td class=\"right\"><strong>4</strong></td></tr>\n\
                        </tbody></table>";
        for text in [table.to_string(), table.replace("<br>", "\n")] {
            assert_eq!(
                render_html_and_messages(&text),
                (expected.to_string(), Vec::new()),
                "{text}"
            );
        }
        let (html, _) = render_html_and_messages("| a |\n|---|\n| one<br>two |");
        assert!(html.contains("<td>one<br>\ntwo</td>"), "{html}");
    }

    #[test]
    fn code_keeps_its_lines_and_a_protocol_has_colours() {
        for (text, expected) in [
            ("```<br>a  < b<br>  c<br>```", "a  &lt; b\n  c"),
            (
                "```protocol<br>on ask() from c  # <now><br>    send yes to clients  @say<br>```",
                "<b>on</b> ask() <b>from</b> c  <em># &lt;now></em>\n    \
                 <b>send</b> yes <b>to</b> <span class='client'>clients</span> <u>say</u>",
            ),
        ] {
            let expected = format!("<pre><code>{expected}</code></pre>");
            assert_eq!(
                render_html_and_messages(text),
                (expected, Vec::new()),
                "{text}"
            );
        }
    }

    #[test]
    fn formulas_are_mathml_and_money_is_text() {
        let sum = "<mi>R</mi><mo>+</mo><mi>W</mi><mo>&gt;</mo><mi>N</mi>";
        for (text, expected) in [
            ("$R + W > N$", format!("<math>{sum}</math>")),
            (
                "$$R + W > N$$",
                format!("<math display=\"block\">{sum}</math>"),
            ),
            (
                "The \"$n$\"-th",
                "The “<math><mi>n</mi></math>”-th".to_string(),
            ),
            ("$5 and $6", "$5 and $6".to_string()),
            (
                "US$5/$6, **$7**-$8",
                "US$5/$6, <strong>$7</strong>-$8".to_string(),
            ),
            ("`$HOME` \\$x\\$", "<code>$HOME</code> $x$".to_string()),
            (
                "$HOME/$USER or ${a}:${b}",
                "$HOME/$USER or ${a}:${b}".to_string(),
            ),
            (
                "PATH=$HOME/bin:$PATH, $x-$y",
                "PATH=$HOME/bin:$PATH, $x-$y".to_string(),
            ),
            (
                "$n$-$m$ or $n$th",
                "<math><mi>n</mi></math>-<math><mi>m</mi></math> or <math><mi>n</mi></math>th"
                    .to_string(),
            ),
        ] {
            assert_eq!(
                render_html_and_messages(text),
                (format!("<p>{expected}</p>"), Vec::new()),
                "{text}"
            );
        }
        let (html, errors) =
            render_html_and_messages("$\\begin{cases} 1 & a \\\\ \\color{red}2\\! \\end{cases}$");
        assert!(
            html.contains("text-align: left") && errors.is_empty(),
            "{html}"
        );
        assert!(
            html.contains("color:#") && html.contains("margin-left:-"),
            "{html}"
        );
        let (html, _) =
            render_html_and_messages("$\\href{javascript:alert(1)}{x} \\text{<img src=x>}$");
        assert!(
            !html.contains("javascript") && !html.contains("<img"),
            "{html}"
        );
    }

    #[test]
    fn formula_errors_have_a_span() {
        for (text, expected) in [
            ("ü **「x」**で $\\fracc{1}{2}$", "\\fracc"),
            ("$\\frac{1$", "$\\frac{1$"),
            ("$ \\frac{1}{2} $", "$ \\frac{1}{2} $"),
        ] {
            let (_, diagnostics) = render_in_language("en", text, TextKind::Caption);
            assert_eq!(diagnostics.len(), 1, "{text}");
            assert_eq!(&text[diagnostics[0].place.range.clone()], expected);
        }
    }

    #[test]
    fn an_image_is_part_of_the_text_or_the_picture_of_the_slide() {
        let image = |html: &str| {
            assert!(
                html.starts_with("<img src=\"data:image/svg+xml;base64,PHN2Zy"),
                "{html}"
            );
            assert!(
                html.ends_with(" alt=\"a &quot;b\" width=\"40\" height=\"30\">"),
                "{html}"
            );
        };
        for text in [
            "One.<br>![a \\\"b](a.svg)",
            "![a \\\"b](<my ledger.svg>)<br>One.",
        ] {
            let (caption, diagnostics) = render_in_language("en", text, TextKind::SlideText);
            assert_eq!(
                (caption.html.as_str(), diagnostics.len()),
                ("<p>One.</p>", 0)
            );
            image(&caption.images.figures_html());
        }
        let (caption, _) = render_in_language("en", "![a](a.svg) ![b](a.svg)", TextKind::SlideText);
        assert_eq!(
            (
                caption.html.as_str(),
                caption.images.figures_html().matches("<img").count()
            ),
            ("", 2)
        );
        let (caption, _) = render_in_language("en", "- ![a \\\"b](a.svg)", TextKind::SlideText);
        assert_eq!(caption.images.figures_html(), "");
        let inner = caption.html.strip_prefix("<ul>\n<li>").expect("it begins");
        image(inner.strip_suffix("</li>\n</ul>").expect("it ends"));
    }

    #[test]
    fn an_image_has_a_side_and_words_below_it_if_the_author_wants_that() {
        for (text, side, described) in [
            ("![right: a](a.svg)", Some("right"), "a"),
            ("![bg left:40% a](a.svg)", Some("left"), "a"),
            ("![right of a](a.svg)", None, "right of a"),
        ] {
            let (caption, _) = render_in_language("en", text, TextKind::SlideText);
            assert_eq!(caption.images.side, side, "{text}");
            assert!(
                caption
                    .images
                    .figures_html()
                    .contains(&format!(" alt=\"{described}\"")),
                "{text}"
            );
        }
        let (caption, _) = render_in_language("en", "![a](a.svg \"b < c\")", TextKind::SlideText);
        let words = "<figcaption>b &lt; c</figcaption></figure>";
        assert!(
            caption.images.figures_html().ends_with(words),
            "{}",
            caption.images.figures_html()
        );
    }

    #[test]
    fn a_diagram_that_is_not_drawn_is_a_warning() {
        let (_, diagnostics) =
            render_in_language("en", "```mermaid<br>a --> b<br>```", TextKind::SlideText);
        assert_eq!((diagnostics.len(), has_errors(&diagnostics)), (1, false));
    }

    #[test]
    fn an_image_without_a_description_is_a_warning() {
        let (caption, diagnostics) = render_in_language("en", "![](a.svg)", TextKind::Caption);
        assert!(caption.html.contains("alt=\"\""), "{}", caption.html);
        assert_eq!((diagnostics.len(), has_errors(&diagnostics)), (1, false));
    }

    #[test]
    fn quotation_marks_are_those_of_the_language() {
        for (language, expected) in [
            ("en", "“a ‘b’” it’s"),
            ("de", "„a ‚b‘“ it’s"),
            ("de-CH", "«a ‹b›» it’s"),
            ("fr", "«\u{202F}a “b”\u{202F}» it’s"),
            ("es-MX", "«a “b”» it’s"),
            ("ja", "“a ‘b’” it’s"),
        ] {
            let (caption, _) = render_in_language(language, "\"a 'b'\" it's", TextKind::Caption);
            assert_eq!(caption.html, format!("<p>{expected}</p>"), "{language}");
        }
    }

    #[test]
    fn emphasis_works_without_spaces_between_words() {
        for (text, expected) in [
            ("**“重要”**です", "<strong>“重要”</strong>です"),
            (
                "これは**「重要」**です。",
                "これは<strong>「重要」</strong>です。",
            ),
            (
                "这是*注意：*请看**`x`**吧",
                "这是<em>注意：</em>请看<strong><code>x</code></strong>吧",
            ),
            (
                "「**重要**」と**\"x\"**も",
                "「<strong>重要</strong>」と<strong>“x”</strong>も",
            ),
            ("a**(b)**c", "a**(b)**c"),
        ] {
            assert_eq!(
                render_html_and_messages(text),
                (format!("<p>{expected}</p>"), Vec::new()),
                "{text}"
            );
        }
    }

    #[test]
    fn disallowed_markup_is_reported_and_removed() {
        for (text, expected) in [
            ("<script>alert(1)</script>", "is not allowed in a caption"),
            (
                "a <img src=x onerror=alert(1)>",
                "not in a supported image format",
            ),
            (
                "<a href='javascript:alert(1)'>a</a>",
                "is not a page of this deck",
            ),
            (
                "a <span style='display: none'>b</span>",
                "which is left out",
            ),
            ("a <span class='propser'>b</span>", "unknown role `propser`"),
            ("a <!-- b --> c", "is not allowed in a caption"),
            ("a <b>c", "this `<b>` is never closed"),
            ("<iframe src='x'></iframe>", "is not allowed in a caption"),
            ("[a](javascript:alert(1))", "is not a page of this deck"),
            ("[a](JaVaScRiPt:alert(1))", "is not a page of this deck"),
            (
                "[a](&#106;avascript:alert(1))",
                "is not a page of this deck",
            ),
            ("[a](ftp://example.org)", "is not a page of this deck"),
            ("[a](//example.org/16.html)", "is not a page of this deck"),
            ("[a](https://müller.example)", "non-ASCII characters"),
            ("[a](99.html)", "is not a page of this deck"),
            (
                "![a](16.html)",
                "`16.html` is not in a supported image format",
            ),
            ("![a](b.svg)", "cannot find the image `b.svg`"),
            ("![a](../a.svg)", "`../a.svg` is outside the deck's folder"),
            ("![a](//example.org/a.svg)", "is a URL"),
            (
                "![a](ledger (1).svg)",
                "cannot find the image `ledger (1).svg`",
            ),
            ("Title\n===", "into a heading"),
            ("---", "a caption cannot contain a horizontal line"),
            ("a <span class='proposer'>b", "this span is never closed"),
            ("a </span> b", "this `</span>` has no matching `<span>`"),
        ] {
            let (html, errors) = render_html_and_messages(text);
            assert!(
                errors.iter().any(|error| error.contains(expected)),
                "{text}: {errors:?}"
            );
            for bad in [
                "<script",
                "onerror",
                "onclick",
                "style",
                "javascript:",
                "<img",
                "<iframe",
                "href=\"ftp",
                "href=\"//",
            ] {
                assert!(!html.to_lowercase().contains(bad), "{text}: {html}");
            }
        }
    }
}
