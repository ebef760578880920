//! Paper cannot scroll, so every export has all that a long or wide slide has.

use crate::exports::mixed_content::read_pdf;
use crate::exports::powerpoint::{create_project, first_number, read_parts, try_synod};
use std::collections::BTreeSet;
use std::fs;
use support::browser::decks::repository_root;
use support::browser::engine::Browser;
use support::command::stdout_and_stderr;
use support::files::copy_folder;
use support::mixed_talk::text_of;
use tempfile::TempDir;

const ADVICE: &str = "text of less than 8 pt";
/// The size of a slide in PowerPoint's units.
const SLIDE_SIZE: [i64; 2] = [12_192_000, 6_858_000];

pub async fn long_and_wide_slides_are_whole_in_every_export(_: &mut Browser) {
    let (project, typed) = create_long_deck();
    for layout in [
        "screen", "stories", "slides", "2", "4", "6", "quiz", "notes",
    ] {
        let output = try_synod(&project, &format!("pdf out.pdf --print {layout}"));
        let (_, errors) = stdout_and_stderr(&output);
        assert!(output.status.success(), "{errors}");
        let advice = errors.lines().find(|line| line.contains(ADVICE));
        let advice = advice.unwrap_or_else(|| panic!("{layout}: {errors}"));
        assert!(advice.contains("4.html") && !advice.contains("1.html"));

        let printed = numbered_words(&read_pdf(&project.path().join("out.pdf")));
        let missing = Vec::from_iter(typed.difference(&printed));
        assert!(missing.is_empty(), "{layout}: {missing:?}");
    }

    let (_, errors) = stdout_and_stderr(&try_synod(&project, "pptx out.pptx"));
    assert!(errors.contains(ADVICE), "{errors}");
    let mut slides = read_parts(&project.path().join("out.pptx"));
    slides.retain(|name, _| name.starts_with("ppt/slides/slide"));
    let text = String::from_iter(slides.values().map(|slide| text_of(slide)));
    assert_eq!(numbered_words(&text), typed);
    for (name, slide) in &slides {
        assert_within_slide(name, slide);
    }
}

/// One page too many would put the next student's sheet on the back of this one.
pub async fn exam_that_runs_over_its_pages_is_refused(_: &mut Browser) {
    let project = create_project(&[]);
    let content = project.path().join("content");
    copy_folder(
        &repository_root().join("tests/kept/exercises/content"),
        &content,
    );
    assert!(try_synod(&project, "pdf a.pdf --exam 2").status.success());

    let table = fs::read_to_string(content.join("slides.tsv")).expect("it is text");
    let longer = table.replace("All clocks begin at 0.", &"A line.<br>".repeat(30));
    fs::write(content.join("slides.tsv"), longer).expect("it can be written");
    let (_, errors) = stdout_and_stderr(&try_synod(&project, "pdf b.pdf --exam 2"));
    assert!(errors.contains("do not fit on a page"), "{errors}");
    assert!(!project.path().join("b.pdf").exists());
}

pub async fn title_of_a_section_stays_on_its_line(_: &mut Browser) {
    let table = "title\tsubtitle\nCover\t\nWe are **L**oading\t\n";
    let project = create_project(&[("deck.toml", "title = \"A\""), ("slides.tsv", table)]);
    assert!(try_synod(&project, "pdf a.pdf --print 4").status.success());
    assert!(read_pdf(&project.path().join("a.pdf")).contains("We are Loading"));
}

/// Returns a deck in which every word has a number of its own, and those words.
fn create_long_deck() -> (TempDir, BTreeSet<String>) {
    let mut numbers = 1000..;
    let mut words = |count: usize, between: &str| {
        let numbers = numbers.by_ref().take(count);
        Vec::from_iter(numbers.map(|number| format!("replica{number}"))).join(between)
    };
    let code = format!("```\n{}\n```", words(42, "\n"));
    let list = format!("- {}", words(50, "\n- "));
    let [long, wide, beside] = [(30, 2), (2, 18), (3, 9)].map(|(n_rows, n_columns)| {
        let mut rows = Vec::from_iter((0..n_rows).map(|_| format!("|{}|", words(n_columns, "|"))));
        rows.insert(1, "|-".repeat(n_columns) + "|");
        rows.join("\n")
    });
    let columns = format!("{}\n::right::\n{beside}", words(3, " "));

    let texts = ["Short.", &code, &long, &wide, &list, &columns];
    let rows = texts.map(|text| format!("A slide,\"{text}\",Say so.\n"));
    let table = format!("title,subtitle,notes\n{}", rows.concat());
    let project = create_project(&[("deck.toml", "title = \"Long\""), ("slides.csv", &table)]);
    (project, numbered_words(&table))
}

fn numbered_words(text: &str) -> BTreeSet<String> {
    let ends = text.split("replica").skip(1);
    ends.map(|end| end.chars().take(4).collect()).collect()
}

/// PowerPoint keeps what is beyond the edge of a slide, but does not show it.
fn assert_within_slide(name: &str, slide: &str) {
    for frame in slide.split("<a:off").skip(1) {
        let [x, y, width, height] = ["x", "y", "cx", "cy"].map(|it| first_number(frame, it));
        let is_within = x + width <= SLIDE_SIZE[0] && y + height <= SLIDE_SIZE[1];
        assert!(is_within, "{name}: {x}, {y}, {width}, {height}");
    }
}
