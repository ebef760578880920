//! Reports what a text must not contain, and what its author has probably not meant.

use crate::caption::context::LinkTarget;
use crate::caption::diagrams::warn_about_missing_fence;
use crate::caption::formulas;
use crate::caption::input::{Input, TextKind};
use crate::links;
use crate::markdown;
use crate::markdown::as_typed::up_to_closing_parenthesis;
use crate::markdown::foreign_markup;
use crate::markdown::markers;
use crate::markdown::tags::HtmlTag;
use diagnostic::suggest;
use pulldown_cmark::{Event, LinkType, Options, Parser, Tag, TagEnd};
use std::ops::Range;

/// The maximum nesting depth of lists, quotes, links and so on. It bounds all recursion over the
/// tree.
const NESTING_DEPTH_MAX: usize = 16;

/// Checks the Markdown events of one text, in their order.
#[derive(Default)]
pub(crate) struct Checker {
    /// The Markdown elements that are currently open.
    pub open_elements: Vec<TagEnd>,
    /// The inline HTML tags that are currently open, with their ranges.
    open_tags: Vec<(&'static str, Range<usize>)>,
    /// The offset of the last `$` that the parser has left as plain text.
    unparsed_dollar: Option<usize>,
    /// The same for the last `![`.
    unparsed_image_start: Option<usize>,
    /// The offset at which the last table cell ended.
    cell_end: usize,
    /// Whether there is a warning about the lines of the text. Its remedy applies to all of them.
    has_warned_about_lines: bool,
    /// The same for the boxes of a task list.
    has_warned_about_tasks: bool,
}

impl Checker {
    /// Returns whether a lenient text can render this event as markup. Reports invalid links,
    /// images and formulas.
    pub fn check_renderable_as_markup(
        &self,
        input: &mut Input<'_>,
        event: &Event<'_>,
        range: &Range<usize>,
    ) -> bool {
        match event {
            Event::InlineHtml(html) | Event::Html(html) => match HtmlTag::parse(html) {
                Some(HtmlTag::LineBreak) => true,
                Some(HtmlTag::RoleStart(role)) => input.context.roles.classes.contains_key(role),
                // A tag counts as markup only if it has a partner. A lone `<b>` stays text.
                Some(HtmlTag::Start(tag)) => input.text[range.end..].contains(&format!("</{tag}>")),
                Some(HtmlTag::End(tag)) => {
                    self.open_tags.last().is_some_and(|(open, _)| *open == tag)
                }
                None => false,
            },

            Event::Start(Tag::Link {
                link_type: LinkType::Email,
                ..
            }) => true,
            Event::Start(Tag::Link { dest_url, .. }) => {
                check_link_target(input, &markers::restore_source(dest_url), range.clone())
            }

            Event::Start(Tag::Image { .. }) => {
                let help = match input.kind {
                    TextKind::Notes => "describe it in words; speaker notes cannot contain images",
                    _ if input.context.reveal.is_card => super::QUESTION_DETAILS_HELP,
                    _ => "move the image to the `subtitle` or `more` column",
                };
                input.report_error(range.clone(), "images cannot be shown here", help);
                false
            }

            Event::InlineMath(latex) | Event::DisplayMath(latex) => {
                let is_block = matches!(event, Event::DisplayMath(_));
                formulas::convert_formula(input, latex, is_block, range.clone()).is_some()
            }
            _ => true,
        }
    }

    /// Tracks the nesting depth, and reports what a text must not contain.
    pub fn validate_event(
        &mut self,
        input: &mut Input<'_>,
        event: &Event<'_>,
        range: Range<usize>,
    ) {
        match event {
            Event::Start(tag) => self.open_elements.push(tag.to_end()),
            Event::End(_) => drop(self.open_elements.pop()),
            _ => {}
        }
        // A formula cannot go on in another block.
        if let Event::End(TagEnd::Item | TagEnd::TableCell) | Event::Start(Tag::Item) = event {
            self.unparsed_dollar = None;
        }

        match event {
            Event::InlineHtml(html) | Event::Html(html) => self.check_html_tag(input, html, range),
            // Lenient texts have had their links checked already, and may have headings and rules.
            Event::Start(Tag::Link { .. } | Tag::Heading { .. }) | Event::Rule
                if input.tolerates_invalid_markup() => {}
            Event::Start(Tag::Link {
                link_type: LinkType::Email,
                ..
            }) => {}
            Event::Start(Tag::Link { dest_url, .. }) => {
                check_link_target(input, &markers::restore_source(dest_url), range);
            }
            // People mean such a line as a rule or a pause.
            Event::Start(Tag::Heading { .. }) if !input.text[range.start..].starts_with('#') => {
                let message = "the last line turns the text above it into a heading";
                input.report_error(
                    range,
                    message,
                    "remove that line; for a heading, start the line with `## `",
                );
            }
            Event::Rule => input.report_error(
                range,
                "a caption cannot contain a horizontal line",
                "remove this line; for a pause, write `. . .`, and for a new slide, add a row",
            ),
            _ => self.check_intention(input, event, range),
        }
    }

    /// Reports what is valid Markdown, but probably not what its author has meant.
    fn check_intention(&mut self, input: &mut Input<'_>, event: &Event<'_>, range: Range<usize>) {
        match event {
            Event::Text(_) => {
                self.has_warned_about_lines |= warn_about_missing_fence(input, &range);
                report_other_tools_markup(input, range.clone());
                self.check_written_line_break(input, range.clone());
                check_emoji_names(input, range.clone());
                self.check_malformed_math_and_images(input, range);
            }
            Event::End(TagEnd::Paragraph) => self.report_unclosed_tags_and_reset(input),
            Event::Start(Tag::Item) => self.check_task_list(input, range),
            Event::End(TagEnd::TableCell) => self.cell_end = range.end,
            Event::End(TagEnd::TableRow) => self.check_extra_table_cells(input, range.end),
            _ => {}
        }
    }

    /// Returns whether the elements that are open are few enough, and reports it if not.
    pub fn check_nesting(&self, input: &mut Input<'_>, range: Range<usize>) -> bool {
        // The others, such as items and paragraphs, cannot be inside each other without these.
        let is_counted = |element: &&TagEnd| {
            use TagEnd::{Item, Paragraph, Table, TableCell, TableHead, TableRow};
            !matches!(
                element,
                Item | Paragraph | Table | TableCell | TableHead | TableRow
            )
        };
        let depth = self.open_elements.iter().filter(is_counted).count() + self.open_tags.len();
        let is_allowed = depth <= NESTING_DEPTH_MAX;
        if !is_allowed {
            let message = format!("more than {NESTING_DEPTH_MAX} nested lists, quotes or spans");
            input.report_error(range, message, "reduce the nesting");
        }
        is_allowed
    }

    /// Warns about the `\n` that scripts write for a line break.
    fn check_written_line_break(&mut self, input: &mut Input<'_>, range: Range<usize>) {
        let Some(offset) = input.text[range.clone()].find("\\n") else {
            return;
        };
        let (before, rest) = input.text.split_at(range.start + offset);
        let word = before.rsplit([' ', '\n']).next().unwrap_or_default();
        let is_path = word.ends_with('\\') || word.get(1..2) == Some(":");
        // That command of LaTeX has its own error.
        if !is_path && !rest.starts_with("\\note") && !self.has_warned_about_lines {
            self.has_warned_about_lines = true;
            let help =
                "for a line break, replace each `\\n` with `<br>`; to show it, write `\\\\n`";
            let start = before.len();
            input.report_warning(start..start + 2, "`\\n` is shown as it is written", help);
        }
    }

    /// Warns about an item that begins with a box, as in `- [x] done`.
    fn check_task_list(&mut self, input: &mut Input<'_>, item: Range<usize>) {
        let line = input.text[item.clone()].lines().next().unwrap_or_default();
        if self.has_warned_about_tasks || input.kind == TextKind::Notes || !line.contains('[') {
            return;
        }
        let mut events = Parser::new_ext(line, Options::ENABLE_TASKLISTS).into_offset_iter();
        if let Some((_, mark)) = events.find(|(event, _)| matches!(event, Event::TaskListMarker(_)))
        {
            self.has_warned_about_tasks = true;
            let message = "the boxes of a task list are shown as they are written";
            let help = "replace `[x]` with ✓ and `[ ]` with ☐, or put them between backticks";
            input.report_warning(
                item.start + mark.start..item.start + mark.end,
                message,
                help,
            );
        }
    }

    /// Reports the cells that the parser drops from a row that is longer than the header.
    fn check_extra_table_cells(&self, input: &mut Input<'_>, end: usize) {
        let rest = input.text.get(self.cell_end..end).unwrap_or_default();
        if rest.contains(|sign: char| sign != '|' && !sign.is_whitespace()) {
            let message = "this row has more cells than the header";
            let help = "add a column to the first two lines; for a `|` in a cell, write `\\|`";
            input.report_error(
                self.cell_end..self.cell_end + rest.trim_end().len(),
                message,
                help,
            );
        }
    }

    /// Reports formulas and images that the parser has not recognized, because readers would see
    /// them as they are written.
    fn check_malformed_math_and_images(&mut self, input: &mut Input<'_>, range: Range<usize>) {
        // The parser emits a delimiter that it could not match as a text event of its own.
        match &input.text[range.clone()] {
            "$" => self.check_unparsed_dollar(input, range),
            "![" => self.unparsed_image_start = Some(range.start),
            "]" => self.check_unparsed_image(input, range.end),
            _ => {}
        }
    }

    /// Reports a dollar sign that seems to end a formula which the previous one began.
    fn check_unparsed_dollar(&mut self, input: &mut Input<'_>, range: Range<usize>) {
        let text = input.text;
        let is_escaped = text[..range.start].ends_with('\\')
            || markdown::is_dollar_escaped_by_fillers(text, range.clone());
        if is_escaped {
            return;
        }
        let Some(start) = self.unparsed_dollar.replace(range.start) else {
            return;
        };

        // Without a sign of LaTeX between them, two dollar signs are probably just prices.
        let (between, rest) = (&text[start..range.start], &text[range.end..]);
        let is_command = |after: &str| after.starts_with(char::is_alphabetic);
        let has_latex = between.contains(['{', '^']) || between.split('\\').skip(1).any(is_command);
        // No formula ends before a digit, as in `$2 for C:\temp, $5 for more`.
        if has_latex && !rest.starts_with(|sign: char| sign.is_ascii_digit()) {
            self.unparsed_dollar = None;
            let help = "leave no space just inside the `$` signs, and close every `{`; \
                        for a dollar sign, write `\\$`";
            input.report_error(start..range.end, "cannot parse this formula", help);
        }
    }

    /// Reports an image that has stayed text because of a space in its file name.
    fn check_unparsed_image(&mut self, input: &mut Input<'_>, alt_end: usize) {
        let Some(start) = self.unparsed_image_start.take() else {
            return;
        };
        let after_parenthesis = input.text[alt_end..].strip_prefix('(');
        let Some(target) = after_parenthesis.and_then(up_to_closing_parenthesis) else {
            return;
        };

        let title_start = target
            .find(" \"")
            .filter(|offset| target[..*offset].contains(' '));
        let (file, title) = target.split_at(title_start.unwrap_or(target.len()));
        if file.contains(' ') {
            let message = format!("the file name `{file}` contains a space");
            let help = format!("write `(<{file}>{title})`, or rename the file");
            let end = alt_end + target.len() + "()".len();
            input.report_error(start..end, message, help);
        }
    }

    /// Validates an HTML tag, and tracks which inline tags are open.
    fn check_html_tag(&mut self, input: &mut Input<'_>, html: &str, range: Range<usize>) {
        match HtmlTag::parse(html) {
            Some(HtmlTag::LineBreak) => {}
            Some(HtmlTag::Start(tag)) => self.open_tags.push((tag, range)),
            Some(HtmlTag::RoleStart(class)) => {
                check_role_exists(input, class, range.clone());
                self.open_tags.push(("span", range));
            }
            Some(HtmlTag::End(tag)) => {
                if self.open_tags.pop_if(|(open, _)| *open == tag).is_none() {
                    let message = format!("this `</{tag}>` has no matching `<{tag}>`");
                    input.report_error(range, message, "remove it");
                }
            }
            None => {
                // After the first tag, backslashes may come from the conversion of HTML.
                let quoted = match html.find('>') {
                    Some(end) if html.contains('\\') => &html[..=end],
                    _ => html,
                };
                let message = format!("`{}` is not allowed in a caption", quoted.trim());
                let help = if ["<!--", "<aside"].iter().any(|sign| html.contains(sign)) {
                    "delete it, or move it to the `notes` column if it is for the speaker"
                } else if html.contains("<details") || html.contains("</details") {
                    "remove `<details>` and `</details>` to show what is between them"
                } else {
                    "remove it, or put it between backticks to show it as code"
                };
                input.report_error(range, message, help);
            }
        }
    }

    /// Reports the tags that are still open at the end of a paragraph, and resets its state.
    pub fn report_unclosed_tags_and_reset(&mut self, input: &mut Input<'_>) {
        self.unparsed_dollar = None;
        self.unparsed_image_start = None;
        for (tag, range) in std::mem::take(&mut self.open_tags) {
            let message = match tag {
                "span" => "this span is never closed".to_string(),
                _ => format!("this `<{tag}>` is never closed"),
            };
            input.report_error(range, message, format!("add `</{tag}>` after the word"));
        }
    }
}

/// Reports the markup of other programs in running text that readers see.
pub(crate) fn report_other_tools_markup(input: &mut Input<'_>, range: Range<usize>) {
    if input.kind == TextKind::Notes {
        return;
    }
    let text = input.text;
    // Only the cells of slides are pasted from other programs line by line.
    let has_lines = input.kind != TextKind::Line && input.context.preserves_line_breaks;
    let line = foreign_markup::detect_unsupported_line_markup(text, range.start);
    let inline = foreign_markup::detect_unsupported_inline_markup(text, range);
    for markup in line.filter(|_| has_lines).into_iter().chain(inline) {
        input.report(markup.severity, markup.range, markup.message, markup.help);
    }
}

/// Warns about the names that chat programs replace with an emoji, such as `:tada:`.
fn check_emoji_names(input: &mut Input<'_>, range: Range<usize>) {
    let text = input.text;
    let is_in_name = |sign: char| matches!(sign, 'a'..='z' | '0'..='9' | '_' | '+' | '-');
    let is_in_word = |sign: char| sign.is_alphanumeric() || ":[\\".contains(sign);

    for (offset, _) in text[range.clone()].match_indices(':') {
        let start = range.start + offset;
        let rest = text[start + 1..].trim_start_matches(is_in_name);
        let name = &text[start + 1..text.len() - rest.len()];
        let is_name = name.contains(char::is_alphabetic) || ["+1", "-1", "100"].contains(&name);
        let is_apart = !text[..start].ends_with(is_in_word)
            && rest
                .strip_prefix(':')
                .is_some_and(|after| !after.starts_with(char::is_alphanumeric));
        if is_name && is_apart && input.kind != TextKind::Notes {
            let message = format!("`:{name}:` is shown as it is written, not as an emoji");
            let help = "paste the emoji itself, or put the name between backticks";
            input.report_warning(start..start + name.len() + "::".len(), message, help);
        }
    }
}

/// Reports a span whose class is not a role of the deck.
fn check_role_exists(input: &mut Input<'_>, class: &str, range: Range<usize>) {
    let roles = input.context.roles;
    // An incomplete list may lack the role only because its declaration has an error.
    if !roles.is_complete || roles.classes.contains_key(class) {
        return;
    }

    let message = format!("unknown role `{class}`");
    let help = suggest::unknown_name_help(class, roles.classes.keys().map(String::as_str));
    // Unless it is a typo, the class comes from somebody else's style sheet. Pasted HTML is full of
    // those.
    let is_typo = help.instead.as_ref().is_some_and(|fix| fix.meant.is_some());
    if is_typo {
        input.report_error(range, message, help);
    } else if !input.is_converted() {
        input.report_warning(range, message, help);
    }
}

const LINK_HELP: &str = "link to a slide by its number or its scene, like \
                         `[the promise](16.html)` or `[the promise](promise)`, and to another \
                         lesson like `../raft/index.html`; a web link must start with `https://`";

/// Returns whether a link target is valid, and reports it if not.
fn check_link_target(input: &mut Input<'_>, target: &str, range: Range<usize>) -> bool {
    let page = (input.context.resolve_page)(target.split('#').next().unwrap_or_default());

    let (message, help) = match page {
        None if links::is_external_url(target) && links::has_non_ascii_host(target) => (
            format!("the domain name in `{target}` contains non-ASCII characters"),
            "open the link in a browser and copy the URL from there; the encoded name \
             contains `xn--`",
        ),
        None if links::is_external_url(target) || links::is_page_of_other_deck(target) => {
            return true;
        }
        None if target == links::MORE => return true,
        None if target.contains('.') && !target.contains(".html") => (
            format!("`{target}` is not a page of this deck"),
            "a web link must start with `https://`; for a file such as a handout, upload it to \
             your host or course page, and link to its address there",
        ),
        None => (format!("`{target}` is not a page of this deck"), LINK_HELP),
        // It may name a scene that an error has left out.
        Some(LinkTarget::Unknown) if !input.context.roles.is_complete => return true,
        Some(LinkTarget::Unknown) => {
            let message = format!("there is no slide `{target}`, so this link is shown as text");
            input.report_warning(range, message, LINK_HELP);
            return true;
        }
        Some(LinkTarget::Hidden) => {
            let message = format!("`{target}` is hidden, so this link is shown as plain text");
            input.report_warning(range, message, "link to another slide, or remove the link");
            return true;
        }
        Some(_) => return true,
    };

    input.report_error(range, message, help);
    false
}
