//! Builds tables that were not written for Synod.

use crate::tables::spreadsheets::{build_ods, deck_with_table};
use synod::deck::slides::Slide;
use synod::diagnostic::{Diagnostics, has_errors};
use synod::site;

fn parse_file(name: &str, table: &[u8], settings: &str) -> (Vec<Slide>, Diagnostics) {
    let mut inputs = deck_with_table(name, table);
    let drawing = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 9 9'/>";
    let files = &mut inputs.content.files;
    files.insert(
        "deck.toml".into(),
        format!("title = 'A'\n{settings}").into(),
    );
    files.insert("a heap.svg".into(), drawing.into());

    let mut diagnostics = Diagnostics::new();
    let content = site::load_content(
        &inputs,
        &mut |_| std::ops::ControlFlow::Continue(()),
        &mut diagnostics,
    );
    (
        content.deck.map_or(Vec::new(), |deck| deck.slides),
        diagnostics,
    )
}

fn parse(table: &str, settings: &str) -> (Vec<Slide>, Diagnostics) {
    parse_file("slides.csv", table.as_bytes(), settings)
}

/// Returns the title, headline, caption and notes of the last slide.
fn last_texts(slides: &[Slide]) -> String {
    let slide = slides.last().expect("the table has slides");
    let texts = [&slide.title, &slide.headline, &slide.caption, &slide.notes];
    texts.map(|caption| caption.text.as_str()).join("|")
}

#[test]
fn columns_are_read_by_their_usual_names() {
    for (table, expected) in [
        (
            "Slide Number,Title,Content,Speaker Notes\n1,T,C,N",
            "T||C|N",
        ),
        (
            "My talk\nslide_title;body;script;Owner\nT;C;N;Ada",
            "T||C|N",
        ),
        ("headline,text\nT,C", "T||C|"),
        (
            "Heading,Bullet 1,Bullet 2,Image\nT,a,- b,a sunny garden",
            "T||a b|",
        ),
        ("Topic,Question,Answer,Points\nT,Q,A,5", "T|Q|A|"),
        (
            "#separator:tab\n#html:true\n#columns:Front\tBack\n<div>Q</div>\t<p>A</p>",
            "Q||A|",
        ),
        ("Text\nOne, two", "||One, two|"),
        ("Name,State,Description\nT,Ohio,C", "T||C|"),
        (
            "#,title,subtitle,hidden,Speaker notes\n1,T,C,,N\n2,,,FALSE,\n3,,,,",
            "T||C|N",
        ),
    ] {
        let (slides, diagnostics) = parse(table, "");
        assert_eq!(diagnostics, [], "{table}");
        assert_eq!(last_texts(&slides), expected, "{table}");
    }
}

#[test]
fn a_table_with_our_header_gets_nothing_new_on_its_slides() {
    let (slides, _) = parse(
        "title,subtitle,content,bullet 1,image\nT,C,x,y,a heap.svg",
        "",
    );
    assert_eq!(last_texts(&slides), "T||C|");
    assert_eq!(slides[0].caption.images.figures, []);
}

#[test]
fn a_row_with_only_a_page_number_is_a_slide() {
    let (slides, diagnostics) = parse("page,title,subtitle\n1,T,[On](007)\n007,,", "");
    assert_eq!((slides[1].page.as_str(), diagnostics.len()), ("7.html", 0));
}

#[test]
fn an_answer_comes_after_a_pause() {
    assert_eq!(parse("Question,Answer\nQ,A", "").0[0].caption.n_steps, 1);
}

#[test]
fn a_missing_file_in_a_column_of_images_is_only_a_warning() {
    let (slides, diagnostics) = parse("Title,Photo\nA,a heap.svg\nB,gone.png", "");
    assert_eq!(slides[0].caption.images.figures.len(), 1);
    assert!(diagnostics.len() == 1 && !has_errors(&diagnostics));
}

#[test]
fn the_advice_settles_the_columns_and_names_no_number_or_note() {
    for (table, expected) in [
        ("Folie,Notizen,Thema,Inhalt\n1,say a lot more,T,C", "T||C|"),
        ("Title,Content,Description\nT,C,D", "T||C D|"),
        ("Topic,Name,Text\nT,Ada,C", "T||C|"),
        ("Title,Inhalt\nT,C", "T||C|"),
        ("month_or_title,text\nT,C", "T||C|"),
        ("Cue,Bild,Thema,Inhalt\n,a.jpg,T,C", "T||C|"),
        ("title,subtitle,bullets\nT,C,D", "T||C D|"),
    ] {
        let (_, diagnostics) = parse(table, "");
        let help = &diagnostics[0].help.as_ref().expect("it has one").text;
        let (slides, diagnostics) = parse(table, &help[help.find("[columns]").expect(help)..]);
        assert_eq!(
            (last_texts(&slides).as_str(), diagnostics.len()),
            (expected, 0)
        );
    }
}

#[test]
fn the_second_line_of_a_cell_without_quotes_is_pointed_out() {
    for table in ["Front,Back\nQ,- one\n- two", "Front\tBack\nQ\t- one\n- two"] {
        let help = parse(table, "").1[0].help.clone().expect("it has one");
        assert!(help.text.contains("row above"), "{table}");
    }
}

#[test]
fn a_struck_out_cell_gets_a_warning() {
    let sheet = "<style name='gone'><text-properties text-line-through-style='solid'/></style><table>\
        <table-row><table-cell><p>Title</p></table-cell></table-row>\
        <table-row><table-cell style-name='gone'><p>Old</p></table-cell></table-row></table>";
    let (_, diagnostics) = parse_file("slides.ods", &build_ods(sheet), "");
    assert!(diagnostics[0].message.contains("strikethrough"));
}
