//! Leaves a line of a protocol out on one slide: gives the line a label, and the scene a `without`.

use crate::edit::claims::has_key;
use crate::edit::scenes::{append_scene_copy, find_unused_name};
use crate::edit::slide_table::change_slides;
use crate::edit::slides::insert_scene_slide;
use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use deck::columns::SlideColumn;
use patch::toml_value::KeyValue;
use protocol::lexer::{SpannedToken, Token, tokenize};
use protocol::program::Program;
use scene::schema::SceneKey;
use serde::Deserialize;
use table::change::Change;

/// A request to leave a line out. A slide that tells a story of its own is copied first.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LeaveOutRequest {
    /// The path of the page.
    pub page: String,
    /// The number of the line in the protocol, from 1.
    pub line: usize,
}

impl Edit for LeaveOutRequest {
    fn page(&self) -> Option<&str> {
        Some(&self.page)
    }

    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let (scene, play) = deck.find_playing_scene(&self.page)?;
        let program = play.switches().full();
        let tokens = tokenize_line(program, self.line);
        check_can_be_left_out(program, &tokens)?;

        let n_code_tokens = tokens.iter().take_while(|token| !is_label(token)).count();
        let (code, labels) = tokens.split_at(n_code_tokens);
        let end = code.last().map_or(0, |token| token.range.end);
        let label = match labels.first().map(|first| &first.token) {
            Some(Token::Label(label)) => label.clone(),
            _ => {
                let label = choose_label(program, code);
                let file = transaction.inputs().content.file_at(&program.source.path);
                transaction.edit_text(file, &[(end..end, format!("  @{label}"))])?;
                label
            }
        };
        if play.switches().is_off_by_default(&label) {
            let message = "this line is marked `off`, so only slides that put it in have it";
            return Err(EditError::from_message(message));
        }

        // A scene with a run of its own is copied, because its sentences and answers are about the
        // protocol with this line.
        let is_own_run = |key: SceneKey| key.narrates_or_requests_run() && key != SceneKey::Find;
        let mut target = scene.parsed.name.clone();
        let line = shorten(&program.source.text[code[0].range.start..end]);
        if has_key(scene, is_own_run) {
            let omitted = SceneKey::names_where(|key| !key.is_setup());
            target = append_scene_copy(
                transaction,
                &scene.parsed.span.source,
                &scene.parsed.name,
                &omitted,
            )?;
            let title = format!("Without `{line}`");
            insert_scene_slide(transaction, deck, &self.page, target.clone(), title)?;
        } else if !play.switches().removed().contains(&label) {
            update_generated_title(
                transaction,
                deck,
                &self.page,
                &line,
                play.switches().removed().is_empty(),
            )?;
        }

        let mut labels = play.switches().removed().to_vec();
        labels.retain(|other| *other != label);
        labels.push(label);
        transaction.set_scene_key(&target, SceneKey::Without, &KeyValue::List(labels))?;
        // The run that `find` asks for may no longer exist.
        transaction.set_scene_key(&target, SceneKey::Find, &KeyValue::Nothing)?;
        Ok(EditOutcome::from_scene_name(&target))
    }
}

/// Adds a line to the title of a slide, unless its author has written that title.
fn update_generated_title(
    transaction: &mut Transaction<'_>,
    deck: &ParsedDeck,
    page: &str,
    line: &str,
    is_only_line: bool,
) -> Result<(), EditError> {
    let row = deck.find_slide(page).and_then(|slide| deck.find_row(slide));
    let (Some(table), Some(row)) = (&deck.table, row) else {
        return Ok(());
    };

    let title = row.non_empty_cell(SlideColumn::Title).unwrap_or_default();
    let names_lines = title.starts_with("Without `") && title.ends_with('`');
    // `web/editor/leave_out.js` writes the other two when lines are put back.
    let is_generated = names_lines || ["With every line", "Without some lines"].contains(&title);
    let text = if is_only_line && is_generated {
        format!("Without `{line}`")
    } else if !is_only_line && names_lines {
        format!("{title} and `{line}`")
    } else {
        return Ok(());
    };

    let change = Change::SetCell {
        row: row.row,
        column: SlideColumn::Title.name().to_string(),
        text,
    };
    change_slides(transaction, &table.file, &change)
}

fn tokenize_line(program: &Program, number: usize) -> Vec<SpannedToken> {
    let mut lines = program.source.text.split_inclusive('\n');
    let lines_above = lines.by_ref().take(number.saturating_sub(1));
    let start = lines_above.map(str::len).sum();
    let length = lines.next().map_or(0, |line| line.trim_end().len());
    tokenize(&program.source, start..start + length)
}

fn is_label(token: &SpannedToken) -> bool {
    matches!(token.token, Token::Label(_))
}

fn check_can_be_left_out(program: &Program, tokens: &[SpannedToken]) -> Result<(), EditError> {
    let first = tokens.first();
    let start = first.map(|token| token.range.start);
    let mut registers = program.roles.iter().flat_map(|role| &role.registers);
    let register = registers.find(|register| Some(register.range.start) == start);
    let is_in_rule = start.is_some_and(|start| begins_part_of_rule(program, start));
    let is_sentence = first.is_some_and(|first| first.token == Token::Name("say".into()));

    let message = match register {
        Some(register) if register.durable => return Ok(()),
        Some(_) => {
            "a register cannot be left out, only its word `durable`. Choose a line of a rule"
        }
        None if is_sentence => "this line only says what happens. Choose one that does something",
        None if is_in_rule => return Ok(()),
        None => "put the cursor on a line of a rule, such as one with `when` or `send`",
    };
    Err(EditError::from_message(message))
}

/// Returns whether a rule, a guard, a statement or the protocol's `order` begins at an offset.
fn begins_part_of_rule(program: &Program, offset: usize) -> bool {
    let order = program.order.as_ref();
    let mut is_found = order.is_some_and(|order| order.range.start == offset);
    for rule in program.rules() {
        is_found |= rule.range.start == offset;
        is_found |= rule.guards.iter().any(|guard| guard.range.start == offset);
        protocol::visit::walk_statements(&rule.body, &mut |statement| {
            is_found |= statement.range.start == offset;
        });
    }
    is_found
}

/// Names a line after its first two words: `when-version`.
fn choose_label(program: &Program, code: &[SpannedToken]) -> String {
    let words = code.iter().filter_map(|spanned| match &spanned.token {
        Token::Name(name) => Some(name.replace('_', "-")),
        _ => None,
    });
    let name = words.take(2).collect::<Vec<_>>().join("-");
    find_unused_name(&name, |label| program.find_label(label).is_some())
}

/// Makes a line fit for a title. Its texts for the picture are left out.
fn shorten(line: &str) -> String {
    let before_as = line.split(" as \"").next().unwrap_or(line);
    let code = before_as.split('"').next().unwrap_or(before_as);
    let words: Vec<&str> = code.split_whitespace().collect();
    diagnostic::truncate_for_message(&words.join(" ")).to_string()
}
