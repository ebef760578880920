//! Keeps what depends on the position of a slide when the order changes: the links that name it by
//! its number, and the text of the cover.

use crate::edit::slide_table::change_slides;
use crate::error::EditError;
use crate::parsed::{ParsedDeck, SlideTable};
use crate::slide_tracker::SlideMove;
use crate::transaction::Transaction;
use deck::columns::SlideColumn;
use deck::settings::Settings;
use deck::slides::RawSlide;
use pulldown_cmark::{Event, LinkType, Parser, Tag};
use std::collections::BTreeMap;
use table::change::Change;

/// Changes the cells of a table in which a slide has just been moved, added or removed. `deck` and
/// `old` are from before that.
pub(super) fn keep_links_and_cover(
    transaction: &mut Transaction<'_>,
    deck: &ParsedDeck,
    old: &SlideTable,
    moved: SlideMove,
) -> Result<(), EditError> {
    let Some(new) = SlideTable::parse(&transaction.inputs().content) else {
        return Ok(());
    };
    let find_again = |index| new.rows.get(moved.new_index(index)?);
    let mut numbers = BTreeMap::new();
    for (index, slide) in old.rows.iter().enumerate() {
        numbers.insert(slide.state, find_again(index).map(|now| now.state));
    }

    let mut cells = Vec::new();
    for slide in &new.rows {
        for (column, text) in &slide.cells {
            let changed = renumber_links(text, &numbers);
            cells.extend((changed != *text).then_some((slide.row, *column, changed)));
        }
    }

    let first_shown = |rows: &[RawSlide]| rows.iter().position(|slide| !slide.is_hidden);
    if let Some(index) = first_shown(&old.rows)
        && moved.new_index(index) != first_shown(&new.rows)
        && let Some(cover) = find_again(index).filter(|slide| !slide.is_hidden)
        && cover.non_empty_cell(SlideColumn::Title).is_none()
        && let Some(parsed) = &deck.content.deck
    {
        let texts = list_cells_of_cover(cover, &parsed.settings);
        cells.extend(texts.map(|(column, text)| (cover.row, column.name(), text)));
    }

    for (row, column, text) in cells {
        let column = column.to_string();
        change_slides(
            transaction,
            &new.file,
            &Change::SetCell { row, column, text },
        )?;
    }
    Ok(())
}

/// Returns the cells with which another slide shows what the cover has taken from `deck.toml`.
fn list_cells_of_cover(
    cover: &RawSlide,
    settings: &Settings,
) -> impl Iterator<Item = (SlideColumn, String)> {
    let mut cells = vec![(SlideColumn::Title, settings.title.clone())];
    let texts = [&settings.description, &settings.author].map(String::as_str);
    let texts: Vec<&str> = texts.into_iter().filter(|text| !text.is_empty()).collect();
    if cover.non_empty_cell(SlideColumn::Subtitle).is_none() && !texts.is_empty() {
        cells.push((SlideColumn::Subtitle, texts.join("<br><br>")));
    }
    // A cover often has no text to show, and no way back.
    for column in [SlideColumn::Opacity, SlideColumn::PrevEnabled] {
        cells.extend((cover.non_empty_cell(column) == Some("0")).then(|| (column, "1".into())));
    }
    cells.into_iter()
}

/// Gives each link by number its new number. One to a removed slide keeps only its words, if it
/// would lead to another.
fn renumber_links(text: &str, numbers: &BTreeMap<u32, Option<u32>>) -> String {
    let mut output = text.to_string();
    if !text.contains("](") {
        return output;
    }
    let events: Vec<_> = Parser::new(text).into_offset_iter().collect();
    // Replacing from the end keeps the other ranges valid.
    for (event, range) in events.into_iter().rev() {
        let Event::Start(Tag::Link {
            link_type: LinkType::Inline,
            dest_url,
            ..
        }) = event
        else {
            continue;
        };
        let name = dest_url.split('#').next().unwrap_or_default();
        let digits = name.strip_suffix(".html").unwrap_or(name);
        let (Ok(number), Some((words, target))) =
            (digits.parse(), text[range.clone()].rsplit_once("]("))
        else {
            continue;
        };
        match numbers.get(&number) {
            Some(Some(new)) if *new != number => {
                let target = target.replacen(digits, &new.to_string(), 1);
                output.replace_range(range, &format!("{words}]({target}"));
            }
            Some(None) if numbers.values().any(|new| *new == Some(number)) => {
                output.replace_range(range, &words[1..]);
            }
            _ => {}
        }
    }
    output
}
