//! Builds tables that were not written for Synod.

use crate::tables::spreadsheets::deck_with_table;
use deck::slides::Slide;
use diagnostic::{Diagnostics, has_errors};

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
    let content = generator::site::load_content(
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
        ("Question,Point 1,Answer\nQ,a,", "Q||a|"),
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
fn an_image_that_cannot_be_shown_is_an_error() {
    let (slides, _) = parse("Title,Photo\nA,a heap.svg", "");
    assert_eq!(slides[0].caption.images.figures.len(), 1);
    for image in [
        "gone.png",
        "https://example.org/a.png",
        "https://example.org/200",
    ] {
        let (_, diagnostics) = parse(&format!("Title,Photo\nA,a heap.svg\nB,{image}"), "");
        assert!(
            diagnostics.len() == 1 && has_errors(&diagnostics),
            "{image}"
        );
    }
}

#[test]
fn a_quiz_keeps_its_questions_and_choices() {
    for (table, expected) in [
        ("Q#,Text,Answer\n1,Who?,Me", "Who?||Me|"),
        (
            "Question,Option A,Option B,Answer\nWho?,Me,You,B",
            "Who?||A: Me B: You B|",
        ),
    ] {
        let (slides, diagnostics) = parse(table, "");
        let words = Vec::from_iter(last_texts(&slides).split_whitespace().map(String::from));
        assert_eq!((words.join(" ").as_str(), diagnostics.len()), (expected, 0));
    }
    assert!(has_errors(
        &parse("Question,A,B,Correct\nWho?,Me,You,B", "").1
    ));
    assert!(has_errors(
        &parse("title,subtitle,image\nA,B,a heap.svg", "").1
    ));
}

#[test]
fn the_advice_does_not_make_colours_the_text() {
    let slides = follow_advice("event,kind,colour,fill\nFrost,weather,Dark blue,#36a", "");
    assert_eq!(last_texts(&slides), "Frost||weather|");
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
        (
            "title,subtitle,Content,Image,Point 1,Point 2\nT,C,D,a heap.svg,e,f",
            "T||C D e f|",
        ),
        (
            "Topic,Name,Content,Body,Text,Bullets\nT,Ada,C,D,E,f",
            "T||C D E f|",
        ),
    ] {
        for settings in ["", "[columns]\nsubtitle = []\nnotes = 'Of another table'"] {
            assert_eq!(last_texts(&follow_advice(table, settings)), expected);
        }
    }
}

/// Does what all messages say, twice. After that, there must be none.
fn follow_advice(table: &str, settings: &str) -> Vec<Slide> {
    let mut settings = settings.to_string();
    for _ in 0..2 {
        for diagnostic in parse(table, &settings).1 {
            let help = diagnostic.help.expect("it has one").text;
            let (instruction, section) = help.split_at(help.find("\n[columns]").expect(&help));
            if instruction.contains("replace") {
                assert_eq!(settings.contains("another"), section.contains("another"));
                settings.clear();
            }
            settings += section;
        }
    }
    let (slides, diagnostics) = parse(table, &settings);
    assert_eq!(diagnostics, [], "{table}\n{settings}");
    slides
}

/// Returns the HTML of the last card before and after its pause.
fn last_card(slides: &[Slide]) -> (String, &str) {
    let slide = slides.last().expect("the table has slides");
    let html = &slide.caption.html;
    assert!(slide.is_card && slide.caption.images.backdrop.is_none());
    let (front, back) = html.split_once("data-step").expect(html);
    let figures = slide.caption.images.figures_html();
    (format!("{}{figures}{front}", slide.heading().html), back)
}

#[test]
fn each_part_of_a_card_is_on_its_side() {
    let chosen = "[columns]\nquestion = 'X'\nanswer = 'Y'";
    for (table, settings, question, answer) in [
        ("X,Y\nHund,dog", chosen, "Hund", "dog"),
        ("Topic,X,Y\nPets,Hund,dog", chosen, "Hund", "dog"),
        ("Frage;Antwort\nHund;dog", "", "Hund", "dog"),
        ("Front,Back\nHund,![a](a heap.svg)", "", "Hund", "<img"),
        ("Front,Back\nHund,![bg a](a heap.svg)", "", "Hund", "<img"),
        ("Front,Back,Image\nHund,dog,a heap.svg", "", "<img", "dog"),
        (
            "Q,BackImage,Back\nHund,a heap.svg,dog",
            "columns.image = 'BackImage'",
            "Hund",
            "<img",
        ),
        (
            "X,Text,Y\nHund,barks,dog",
            &format!("{chosen}\nsubtitle = 'Text'"),
            "Hund",
            "barks",
        ),
        ("Front,Image,Back\n,a heap.svg,dog", "", "<img", "dog"),
        ("Front,Back\n\"One\ntwo\",dog", "", "One<br>", "dog"),
        ("Front,Back\nOne<div>two</div>,dog", "", "One<br>", "dog"),
        ("Q,Point 1,Answer\nHund,barks,dog", "", "Hund", "barks"),
        (
            "Q,A,Answer,onebyone\nQ,cat,dog,1",
            "columns.points = 'A'",
            "cat",
            "dog",
        ),
        ("Question,Answer,A,B\nQ,dog,1,2", "", "B: 2", "dog"),
        (
            "Q,Option A,Option B,Correct Answer\nQ,x,y,dog",
            "",
            "B: y",
            "dog",
        ),
        (
            "Q,Answer,question details\nQ,dog,```<br>a<br>```",
            "",
            "<pre",
            "dog",
        ),
        (
            "Q,Back,question details\nQ,<p>dog</p>,<div>cat</div>",
            "",
            "cat",
            "dog",
        ),
    ] {
        assert_sides(table, settings, question, answer);
    }
}

#[test]
fn the_first_two_fields_from_anki_are_the_sides() {
    for (table, settings, question, answer) in [
        ("#separator:tab\n#html:true\nHund\tdog", "", "Hund", "dog"),
        (
            "#separator:Semicolon\n#deck column:1\nD;a, b, c;d\nD;Hund;dog;x",
            "",
            "Hund",
            "dog",
        ),
        (
            "#html:true\n#columns:Front\tBack\n#tags column:3\nHund\tdog",
            "",
            "Hund",
            "dog",
        ),
        (
            "Front\tBack\n#separator:tab\n#tags column:3\nHund\tdog",
            "",
            "Hund",
            "dog",
        ),
    ] {
        assert_sides(table, settings, question, answer);
    }
}

fn assert_sides(table: &str, settings: &str, question: &str, answer: &str) {
    let slides = follow_advice(table, settings);
    let (front, back) = last_card(&slides);
    assert!(front.contains(question), "{table}: {front}");
    assert!(!front.contains(answer) && back.contains(answer), "{table}");
}

#[test]
fn what_a_card_cannot_show_gets_one_warning() {
    for (row, remedy) in [
        ("Which? <img src='a heap.svg'>,A", "`question details`"),
        (
            "<div>Which? <img src='a.svg'></div>,A",
            "`question details`",
        ),
        ("![a](a.svg),A", "`question details`"),
        ("\"Why?\n```\na\n```\",A", "`question details`"),
        ("\"Why?\n$$a\n+b$$\",A", "`<br>`"),
        ("Q,dog [sound:dog.mp3]", "remove it"),
    ] {
        let (_, diagnostics) = parse(&format!("Front,Back\n{row}"), "");
        assert!(
            diagnostics.len() == 1 && !has_errors(&diagnostics),
            "{row}: {diagnostics:?}"
        );
        let help = diagnostics[0].help.as_ref().expect("it has one");
        assert!(help.text.contains(remedy), "{row}");
    }
    assert!(has_errors(&parse("Front,Back\nIn {{c1::Lima}},", "").1));
    assert_eq!(parse("Front,Back\nWhat is <img>?,`{{c1::a}}`", "").1, []);
}

#[test]
fn a_column_of_bullets_is_a_list() {
    for cell in [
        "• a • b",
        "a • b",
        "a<br>b",
        "\"a\n\nb\"",
        "- a<br>- b",
        "• a<br>• b",
    ] {
        let slides = follow_advice(&format!("Title,Bullets\nT,{cell}"), "");
        assert_eq!(
            slides[0].caption.html, "<ul>\n<li>a</li>\n<li>b</li>\n</ul>",
            "{cell}"
        );
    }
}

#[test]
fn text_in_an_unnamed_column_is_an_error_where_a_stray_tab_can_put_it() {
    for (table, is_error) in [
        ("title\tsubtitle\t\nA\tHalf a\tsentence", true),
        ("\ttitle\tsubtitle\t\n0\tA\tB\n1\tC\tHalf a\tsentence", true),
        ("\ttitle\tsubtitle\n0\tA\tB", false),
    ] {
        let (_, diagnostics) = parse(table, "");
        assert!(diagnostics[0].message.contains("has no name"), "{table}");
        assert_eq!(has_errors(&diagnostics), is_error, "{table}");
    }
}

#[test]
fn rows_above_a_supposed_header_are_an_error() {
    let cards = "hot,cold\nfront,back\nold,new";
    let (_, diagnostics) = parse(&format!("Word,Opposite\n{cards}"), "");
    assert!(diagnostics[0].message.contains("above the header"));
    assert!(has_errors(&diagnostics));
    assert_eq!(
        follow_advice(&format!("question,answer\n{cards}"), "").len(),
        3
    );
    assert_eq!(follow_advice(&format!("#html:true\n{cards}"), "").len(), 3);
}

#[test]
fn the_second_line_of_a_cell_without_quotes_is_pointed_out() {
    for table in ["Front,Back\nQ,- one\n- two", "Front\tBack\nQ\t- one\n- two"] {
        let help = parse(table, "").1[0].help.clone().expect("it has one");
        assert!(help.text.contains("row above"), "{table}");
    }
}

#[test]
fn a_column_that_seems_to_hide_rows_is_an_error_with_remedies_that_work() {
    let many_rows = "A,a,\n".repeat(40);
    for (header, rows) in [
        ("Heading,Body,Hide?", "A,a,\nB,b,yes\n"),
        ("title,subtitle,skip", "A,a,FALSE\nB,b,TRUE\n"),
        ("title,subtitle,Draft", &format!("{many_rows}B,b,draft\n")),
        ("title,subtitle,Is visible", "A,a,x\nB,b,\n"),
        ("title,subtitle,Show slide", "A,a,y\nB,b,n\n"),
    ] {
        let table = format!("{header}\n{rows}");
        let name = header.rsplit(',').next().expect("it has a column");
        let (_, diagnostics) = parse(&table, "");
        assert_eq!(diagnostics.len(), 1, "{header}");
        assert_eq!(diagnostics[0].severity, diagnostic::Severity::Error);
        assert!(diagnostics[0].message.contains("seems to hide"), "{header}");

        let (_, diagnostics) = parse(&table, &format!("[columns]\nignored = \"{name}\""));
        assert!(diagnostics.is_empty(), "{header}");
    }
    let (slides, diagnostics) = parse("Heading,Body,hidden\nA,a,\nB,b,yes\n", "");
    assert_eq!((slides.len(), diagnostics.len()), (1, 0));
}

#[test]
fn a_column_that_would_hide_no_row_is_ignored() {
    for table in [
        "Heading,Body,Skip\nA,a,no\nB,b,\n",
        "Heading,Body,Visible\nA,a,\nB,b,\n",
        "Heading,Body,Draft\nA,a,yes\nB,b,the first wording\n",
        "Heading,Body,Reviewed\nA,a,yes\nB,b,no\n",
        "Heading,Body,Draft,hidden\nA,a,no,\nB,b,yes,yes\n",
    ] {
        assert!(parse(table, "").1.is_empty(), "{table}");
    }
}
