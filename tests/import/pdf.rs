//! `synod import` turns the pages of a PDF into slides, and updates them later.

use flate2::{Compression, read::ZlibEncoder};
use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::process::Command;
use support::binary::synod_binary;
use support::pdf_files::{
    WORD, draw_pdf, draw_pdf_as, make_pdf, make_pdf_with, pages_with_an_answer,
};
use tempfile::TempDir;
use unicode_normalization::UnicodeNormalization;

const QUORUMS: &str = "Quorums\nAny two majorities share a server";
const PREPARE: &str = "Prepare\nThe proposer picks a number and asks";
const ACCEPT: &str = "Accept\nAn acceptor keeps its highest promise";
const LEARN: &str = "Learn\nCount the votes for one proposal";
const LEADERS: &str = "Leaders\nDuelling stops when one goes first";

/// A folder in which a lecturer works.
struct Desk(TempDir);

impl Desk {
    fn new() -> Desk {
        Desk(TempDir::new().expect("a folder can be made"))
    }

    /// Runs the command in a subfolder. Returns whether it succeeded, and all that it printed.
    fn run(&self, folder: &str, arguments: &[&str]) -> (bool, String) {
        let mut command = Command::new(synod_binary());
        let output = command
            .args(arguments)
            .current_dir(self.path(folder))
            .output();
        let output = output.expect("it starts");
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        (output.status.success(), text)
    }

    /// Imports a PDF with these pages into the folder `deck`.
    fn import(&self, name: &str, pages: &[&str]) -> String {
        self.import_file(name, &make_pdf(pages))
    }

    fn import_file(&self, name: &str, pdf: &[u8]) -> String {
        fs::write(self.path(name), pdf).expect("it can be written");
        let (is_ok, text) = self.run("", &["import", name, "deck"]);
        assert!(is_ok, "{text}");
        assert_eq!(self.run("deck", &["check"]), (true, "no errors\n".into()));
        text
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path("deck").join(name)).expect(name)
    }

    fn edit_table(&self, edit: impl Fn(String) -> String) {
        let table = edit(self.read("content/slides.tsv"));
        fs::write(self.path("deck/content/slides.tsv"), table).expect("it can be written");
    }

    /// Returns the title, the notes and the flag `hidden` of each row.
    fn summarize_rows(&self) -> Vec<String> {
        let summarize = |line: &str| {
            let cells = line
                .split('\t')
                .enumerate()
                .filter(|(index, it)| *index != 1 && !it.is_empty());
            cells.map(|(_, cell)| cell).collect::<Vec<_>>().join("/")
        };
        self.read("content/slides.tsv")
            .lines()
            .skip(1)
            .map(summarize)
            .collect()
    }
}

fn read_all_files(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(folder).expect("it is a folder") {
        let path = entry.expect("it can be listed").path();
        match fs::read(&path) {
            Ok(bytes) => drop(files.insert(path, bytes)),
            Err(_) => files.extend(read_all_files(&path)),
        }
    }
    files
}

#[test]
fn pages_keep_their_text_titles_and_links() {
    let desk = Desk::new();
    let links = "Read *more* <here>\nThe paper\n-> https://example.org/a?b&c\n\
                 Back to quorums\n-> 1\nRun me\n-> javascript:alert";
    let output = desk.import("Week 3.pdf", &[QUORUMS, links, "", "=SUM of all"]);
    assert!(output.starts_with("Week 3.pdf: 4 slides"), "{output}");
    assert_eq!(
        desk.read("content/deck.toml"),
        "title = \"Quorums\"\nlanguage = \"de-CH\"\n"
    );
    assert!(desk.run("deck", &[]).0);

    let page = desk.read("dist/2.html");
    for expected in [
        "<h1 class=\"untitled\">Read *more* &lt;here&gt;</h1>",
        ">The paper </text>",
        "rel=\"noreferrer\" href=\"https://example.org/a?b&amp;c\" aria-label=\"The paper\"",
        "<a href=\"index.html\" aria-label=\"Back to quorums\">",
    ] {
        assert!(page.contains(expected), "{expected}");
    }
    assert!(!page.contains("javascript:alert"));
    let overview = desk.read("dist/overview.html");
    assert!(
        overview.contains("</b> =SUM of all") && overview.contains("majorities share a server")
    );
    assert!(desk.read("content/slides.tsv").contains("\n'=SUM"));
}

#[test]
fn a_newer_pdf_keeps_inserted_slides_and_notes() {
    let desk = Desk::new();
    desk.import("paxos.pdf", &[QUORUMS, PREPARE, ACCEPT, LEARN, LEADERS]);
    desk.edit_table(|table| {
        let table = table.replace(
            "page-2.svg)\t\n",
            "page-2.svg)\tAsk why\nMine\tIt plays\t\n",
        );
        table
            .replace("page-4.svg)\t", "page-4.svg)\tKeep this")
            .replace("Accept\t", "My title\t")
    });
    let before = read_all_files(&desk.path("deck"));
    let output = desk.import("paxos.pdf", &[QUORUMS, PREPARE, ACCEPT, LEARN, LEADERS]);
    assert_eq!(output, "paxos.pdf: no pages changed\n");
    assert!(before == read_all_files(&desk.path("deck")));

    let changed = "Phase one\nThe proposer picks a number and asks\nSee the end\n-> 4";
    let output = desk.import(
        "paxos-v2.pdf",
        &["Welcome\nGood morning", QUORUMS, changed, ACCEPT],
    );
    let expected = [
        "Welcome",
        "Quorums",
        "Phase one/Ask why",
        "Mine",
        "My title",
        "Learn/Keep this/1",
    ];
    assert_eq!(desk.summarize_rows(), expected, "{output}");
    assert!(
        output.contains("1 page added") && output.contains("1 page removed"),
        "{output}"
    );
    assert!(!desk.path("deck/content/paxos/page-5.svg").exists());
    assert!(desk.run("deck", &[]).0);
    assert!(
        desk.read("dist/3.html")
            .contains("<a href=\"5.html\" aria-label=\"See the end\">")
    );
}

#[test]
fn moved_pages_take_their_slides_along_and_deleted_ones_stay_out() {
    let desk = Desk::new();
    desk.import("paxos.pdf", &[QUORUMS, PREPARE, ACCEPT, LEARN, LEADERS]);
    desk.edit_table(|table| {
        let lines = table
            .split_inclusive('\n')
            .filter(|line| !line.starts_with("Learn"));
        lines
            .collect::<String>()
            .replace("page-1.svg)\t\n", "page-1.svg)\t\nMine\tIt plays\t\n")
    });

    fs::write(
        desk.path("new.pdf"),
        make_pdf(&[PREPARE, ACCEPT, LEARN, LEADERS, QUORUMS]),
    )
    .expect("written");
    let (is_ok, output) = desk.run("deck", &["import", "../new.pdf"]);
    assert!(is_ok && output.contains("1 page skipped"), "{output}");
    assert_eq!(
        desk.summarize_rows(),
        ["Prepare", "Accept", "Leaders", "Quorums", "Mine"]
    );
}

#[test]
fn another_lecture_with_the_same_name_is_appended() {
    let desk = Desk::new();
    desk.import("slides.pdf", &[QUORUMS, PREPARE]);
    desk.import("slides.pdf", &[LEARN, LEADERS]);
    assert_eq!(
        desk.summarize_rows(),
        ["Quorums", "Prepare", "Learn", "Leaders"]
    );
}

#[test]
fn another_lecture_with_the_same_first_and_last_page_is_appended() {
    let desk = Desk::new();
    desk.import("one.pdf", &[QUORUMS, PREPARE, ACCEPT, LEADERS]);
    let output = desk.import("two.pdf", &[QUORUMS, LEARN, "Logs\nSlots", LEADERS]);
    assert_eq!(output, "two.pdf: 4 pages added\n");
}

#[test]
fn a_hidden_page_waits_until_it_is_back() {
    let desk = Desk::new();
    desk.import("paxos.pdf", &[QUORUMS, PREPARE, ACCEPT]);
    desk.edit_table(|table| table.replace("page-2.svg)\t", "page-2.svg)\tAsk why"));
    desk.import("paxos.pdf", &[QUORUMS, ACCEPT]);
    desk.import("paxos.pdf", &[QUORUMS, LEARN, ACCEPT]);
    assert_eq!(
        desk.summarize_rows(),
        ["Quorums", "Learn", "Prepare/Ask why/1", "Accept"]
    );

    desk.import("paxos.pdf", &[QUORUMS, LEARN, ACCEPT, PREPARE]);
    assert_eq!(
        desk.summarize_rows(),
        ["Quorums", "Learn", "Accept", "Prepare/Ask why"]
    );
}

#[test]
fn a_page_without_text_is_removed_like_any_other() {
    let desk = Desk::new();
    desk.import("Scan 1.pdf", &["", "", ""]);
    let output = desk.import("Scan 1.pdf", &["", ""]);
    assert_eq!(output, "Scan 1.pdf: 1 page removed\n");
}

#[test]
fn a_bad_file_gets_a_clear_error_and_nothing_is_written() {
    let whole = make_pdf(&[QUORUMS]);
    let key = "00".repeat(32);
    let encryption = format!(
        "/ID [<00> <00>] /Encrypt << /Filter /Standard /V 1 /R 2 /P -4 /O <{key}> /U <{key}> >>"
    );
    let desk = Desk::new();
    desk.import("good.pdf", &[QUORUMS]);
    for (name, bytes, expected) in [
        (
            "a.pdf",
            make_pdf_with(&[QUORUMS], &encryption),
            "is password-protected",
        ),
        ("a.pdf", whole[..whole.len() / 2].to_vec(), "is incomplete"),
        ("a.pdf", b"%PDF-1.4\nnonsense\n%%EOF".to_vec(), "is damaged"),
        ("a.pdf", b"<html>Not found</html>".to_vec(), "is not a PDF"),
        (
            "a.pdf",
            make_pdf(&[""; 501]),
            "has 501 pages, but the limit is 500",
        ),
        ("a.pptx", b"PK".to_vec(), "export it as PDF"),
    ] {
        fs::write(desk.path(name), bytes).expect("it can be written");
        let before = read_all_files(&desk.path(""));
        for folder in ["deck", "new"] {
            let (is_ok, output) = desk.run("", &["import", name, folder]);
            assert!(!is_ok && output.contains(expected), "{output}");
        }
        assert!(before == read_all_files(&desk.path("")) && !desk.path("new").exists());
    }

    let huge = fs::File::create(desk.path("huge.pdf")).expect("it can be made");
    huge.set_len(1 << 30).expect("it can be sparse");
    let (is_ok, output) = desk.run("", &["import", "huge.pdf"]);
    assert!(
        !is_ok && output.contains("the maximum is") && !desk.path("huge").exists(),
        "{output}"
    );
}

#[test]
fn text_that_cannot_be_seen_is_removed_and_reported() {
    for (content, is_visible) in pages_with_an_answer() {
        let desk = Desk::new();
        let report = desk.import_file("a.pdf", &draw_pdf(&[&content], ""));
        let page = desk.read("content/a/page-1.svg");
        let n_letters = if is_visible { "QuizAnswer" } else { "Quiz" }.len();
        let counts = ["<use ", "<path id=\"g"].map(|it| page.matches(it).count());
        assert_eq!(counts, [n_letters; 2], "{content}");
        assert_eq!(page.contains("Answer"), is_visible, "{content}");
        let is_reported = report.contains("page 1: hidden text is left out: `Answer`");
        assert_eq!(is_reported, !is_visible, "{content}: {report}");
    }
}

#[test]
fn a_scan_keeps_its_recognised_text() {
    let desk = Desk::new();
    let scan = format!("3 Tr {WORD} 640 0 0 360 0 0 cm /Photo Do");
    desk.import_file("a.pdf", &draw_pdf(&[&scan], ""));
    assert_eq!(desk.summarize_rows(), ["Answer"]);
}

#[test]
fn note_pages_and_comments_become_notes() {
    let notes = "q 0.8 g 0 270 640 90 re f 1 g 480 270 160 90 re f Q BT /F 9 Tf 30 200 Td (Whisper) Tj ET \
                 q 9 0 0 9 30 30 cm /Photo Do Q";
    let (wide, tall) = ("/MediaBox [0 0 1280 360]", "/MediaBox [0 0 640 720]");
    let comment = "/Annots [<< /Subtype /Text /Rect [0 0 9 9] /Contents (Whisper) >>]";
    for (pages, entries) in [
        (vec![WORD, notes], ""),
        (vec![&format!("{WORD} 1 0 0 1 640 0 cm {notes}")], wide),
        (vec![&format!("{notes} 1 0 0 1 640 0 cm {WORD}")], wide),
        (vec![&format!("{notes} 1 0 0 1 0 360 cm {WORD}")], tall),
        (vec![WORD], comment),
    ] {
        let desk = Desk::new();
        desk.import_file("a.pdf", &draw_pdf(&pages, entries));
        assert_eq!(desk.summarize_rows(), ["Answer/Whisper"], "{pages:?}");
        let page = desk.read("content/a/page-1.svg");
        assert!(
            !page.contains("Whisper") && !page.contains("<image"),
            "{pages:?}"
        );
        assert!(page.contains("640 360\" width") && page.contains("<text x=\"100.0\" y=\"260.0\""));
        assert_eq!(page.matches("<use ").count(), "Answer".len());

        desk.edit_table(|it| it.replace("Whisper", "Mine"));
        let report = desk.import_file("a.pdf", &draw_pdf(&pages, entries));
        assert!(report.contains("1 page with other notes"), "{report}");
        assert_eq!(desk.summarize_rows(), ["Answer/Mine"]);
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Poppler: tests/run")]
fn words_and_properties_agree_with_poppler() {
    for (text, title) in [
        (
            "[(f) -110 (\\310) 443 (ur R) -110 (\\302) 443 (eplicas)] TJ",
            "für Réplicas",
        ),
        ("[(Franc) 416 (\\313) -83 (ois)] TJ", "François"),
        ("(Seek) Tj 0.5 0 Td (Seek) Tj", "Seek"),
        ("/Hebrew 30 Tf [(cba) -400 (ed)] TJ", "דה אבג"),
        ("/Span << /ActualText (Paxos) >> BDC (abc) Tj EMC", "Paxos"),
    ] {
        let desk = Desk::new();
        let page = format!("BT /F 30 Tf 100 300 Td {text} ET");
        desk.import_file("a.pdf", &draw_pdf(&[&page], ""));
        assert_eq!(desk.summarize_rows(), [title]);

        let poppler = |program: &str, more: &[&str]| {
            let output = Command::new(program)
                .arg(desk.path("a.pdf"))
                .args(more)
                .output();
            let output = output.expect("Poppler is installed, as by `tests/run`");
            String::from_utf8_lossy(&output.stdout)
                .nfc()
                .collect::<String>()
        };
        assert!(poppler("pdftotext", &["-"]).contains(title), "{title}");
        let author = "Łukasz Št’ – é";
        assert!(poppler("pdfinfo", &[]).contains(author));
        assert!(desk.read("content/deck.toml").contains(author));
    }
}

#[test]
fn letters_without_a_font_are_reported() {
    let pdf = draw_pdf(&["BT /Missing 30 Tf 100 300 Td (a) Tj ET"], "");
    let report = Desk::new().import_file("a.pdf", &pdf);
    assert!(report.contains("page 1: `合` cannot be drawn"), "{report}");
}

#[test]
fn huge_images_in_patterns_and_masks_are_refused() {
    for page in ["/Pattern cs /Huge scn 0 0 99 99 re f", "/HugeMask Do"] {
        let desk = Desk::new();
        fs::write(desk.path("a.pdf"), draw_pdf(&[page], "")).expect("it can be written");
        let (is_ok, output) = desk.run("", &["import", "a.pdf"]);
        assert!(
            !is_ok && output.contains("megapixels on page 1"),
            "{output}"
        );
    }
}

const BEAMER: &str = "LaTeX with Beamer class";
const NOTE: &str = "BT /F 9 Tf 30 255 Td (Whisper) Tj ET";
const QUESTION: &str = "BT /F 20 Tf 30 200 Td (Question) Tj ET";
const BACKGROUND: &str = "q 1 g 0 0 362.83 272.13 re f Q";

/// Returns a PDF of this size, with a slide and a plain note that are moved by these distances.
fn draw_double_page(creator: &str, size: &str, slide: &str, shifts: [&str; 2]) -> Vec<u8> {
    let [to_slide, to_note] = shifts;
    let page = format!("q 1 0 0 1 {to_slide} cm {slide} {QUESTION} Q 1 0 0 1 {to_note} cm {NOTE}");
    draw_pdf_as(creator, &[&page], &format!("/MediaBox [0 0 {size}]"))
}

#[test]
fn a_page_that_may_have_notes_is_refused_until_its_slide_is_named() {
    let (wide, tall, paper) = ("725.67 272.13", "362.83 544.25", "612 792");
    let (none, right, up) = ("0 0", "362.83 0", "0 272.13");
    for (creator, size, slide, shifts, half) in [
        (BEAMER, tall, "", [up, none], "top"),
        ("Emacs", tall, "", [up, none], "top"),
        (BEAMER, tall, "", [none, up], "bottom"),
        (BEAMER, tall, BACKGROUND, [none, up], "bottom"),
        (BEAMER, wide, "", [none, right], "left"),
        (BEAMER, wide, "", [right, none], "right"),
        (BEAMER, wide, BACKGROUND, [right, none], "right"),
        ("TeX", paper, BACKGROUND, ["120 400", "120 120"], "top"),
        ("Word", paper, "", [up, none], "top"),
    ] {
        let desk = Desk::new();
        let pdf = draw_double_page(creator, size, slide, shifts);
        fs::write(desk.path("a.pdf"), pdf).expect("it can be written");
        let (is_ok, error) = desk.run("", &["import", "a.pdf", "deck"]);
        assert!(!is_ok && !desk.path("deck").exists(), "{error}");
        for words in ["on page 1;", &format!("--slide {half}"), "--slide whole"] {
            assert!(error.contains(words), "{error}");
        }

        let (_, report) = desk.run("", &["import", "a.pdf", "deck", "--slide", half]);
        assert_eq!(desk.summarize_rows(), ["Question/Whisper"], "{report}");
        let page = desk.read("content/a/page-1.svg");
        assert_eq!(page.matches("<use ").count(), "Question".len());
        assert!(!page.contains("Whisper"));
    }
}

#[test]
fn a_tall_page_with_an_empty_half_has_no_notes() {
    let page = format!("q 1 g 0 0 612 792 re f Q {QUESTION}");
    let desk = Desk::new();
    let report = desk.import_file("a.pdf", &draw_pdf(&[&page], "/MediaBox [0 0 612 792]"));
    assert!(!report.contains("warning"), "{report}");
    assert_eq!(desk.summarize_rows().len(), 1);
}

#[test]
fn the_lecturer_can_choose_the_half() {
    let pdf = draw_double_page(BEAMER, "725.67 272.13", "", ["362.83 0", "0 0"]);
    for (part, row) in [("right", "Question/Whisper"), ("whole", "Question")] {
        let desk = Desk::new();
        fs::write(desk.path("a.pdf"), &pdf).expect("it can be written");
        let (is_ok, report) = desk.run("", &["import", "a.pdf", "deck", "--slide", part]);
        assert!(is_ok && !report.contains("whole page"), "{report}");
        assert_eq!(desk.summarize_rows(), [row]);
        let is_published = desk.read("content/a/page-1.svg").contains("Whisper");
        assert_eq!(is_published, part == "whole");
    }
}

#[test]
fn a_plain_note_page_of_beamer_becomes_notes() {
    let (desk, slide) = (Desk::new(), format!("{BACKGROUND} {QUESTION}"));
    let pages = [slide.as_str(), NOTE, QUESTION];
    let pdf = draw_pdf_as(BEAMER, &pages, "/MediaBox [0 0 362.83 272.13]");
    let report = desk.import_file("a.pdf", &pdf);
    assert!(report.contains("page 2: the note pages"), "{report}");
    assert_eq!(desk.summarize_rows(), ["Question/Whisper", "Question"]);
}

#[test]
fn a_first_page_of_notes_is_not_published() {
    let notes =
        "0.8 g 0 270 640 90 re f 1 g 480 270 160 90 re f 0 g BT /F 9 Tf 30 200 Td (Whisper) Tj ET";
    let desk = Desk::new();
    fs::write(desk.path("a.pdf"), draw_pdf(&[notes], "")).expect("it can be written");
    let (is_ok, text) = desk.run("", &["import", "a.pdf", "deck"]);
    assert!(!is_ok && text.contains("but not their slides"), "{text}");

    desk.import_file("a.pdf", &draw_pdf(&[notes, WORD], ""));
    assert_eq!(desk.summarize_rows(), ["Answer/Whisper"]);
}

#[test]
fn a_symbol_without_a_name_is_reported_unless_it_is_a_bullet() {
    for (text, is_reported) in [("X!Y", true), ("!XY", false)] {
        let page = format!("BT /Symbols 30 Tf 100 100 Td ({text}) Tj ET");
        let report = Desk::new().import_file("a.pdf", &draw_pdf(&[&page], ""));
        assert_eq!(
            report.contains("miss some symbols"),
            is_reported,
            "{report}"
        );
    }
}

#[test]
fn a_slightly_larger_line_below_a_heading_is_not_the_title() {
    let page = "BT /F 20 Tf 30 320 Td (Heading) Tj /F 21 Tf 0 -40 Td (A formula) Tj ET";
    let desk = Desk::new();
    desk.import_file("a.pdf", &draw_pdf(&[page], ""));
    assert_eq!(desk.summarize_rows(), ["Heading"]);
}

#[test]
fn covered_footers_and_cut_lines_get_no_warning() {
    let footer = |page: u8| format!("BT /F 9 Tf 30 8 Td (Week 3, page {page}) Tj ET");
    let covered = format!("{} 640 0 0 360 0 0 cm /Photo Do", footer(2));
    let cut = "0 114 640 200 re W n BT /F 30 Tf 100 100 Td (big log) Tj ET";
    let report = Desk::new().import_file("a.pdf", &draw_pdf(&[&footer(1), &covered, cut], ""));
    assert!(!report.contains("hidden"), "{report}");

    let report = Desk::new().import_file("a.pdf", &draw_pdf(&[&covered, &covered], ""));
    assert!(report.contains("pages 1–2: hidden text"), "{report}");
}

#[test]
fn a_covered_image_is_removed() {
    let desk = Desk::new();
    let page = "q 90 0 0 90 30 30 cm /Photo Do Q 1 g 20 20 200 200 re f";
    desk.import_file("a.pdf", &draw_pdf(&[page], ""));
    assert!(!desk.read("content/a/page-1.svg").contains("<image"));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_page_with_too_many_shapes_is_refused() {
    let (desk, page) = (Desk::new(), "0 0 9 9 re f ".repeat(400_001));
    fs::write(desk.path("a.pdf"), draw_pdf(&[&page], "")).expect("it can be written");
    let (is_ok, output) = desk.run("", &["import", "a.pdf"]);
    assert!(!is_ok && output.contains("too much on page 1"), "{output}");
}

#[test]
fn a_small_file_that_unpacks_to_too_much_is_refused() {
    let mut packed = Vec::new();
    ZlibEncoder::new(io::repeat(b' ').take(257 << 20), Compression::fast())
        .read_to_end(&mut packed)
        .expect("it can be packed");
    let start = format!(
        "%PDF-1.4\n1 0 obj << /Type /Catalog /Pages 2 0 R >> endobj\n\
         2 0 obj << /Type /Pages /Count 1 /Kids [3 0 R] >> endobj\n\
         3 0 obj << /Type /Page /Parent 2 0 R /MediaBox [0 0 9 9] /Contents 4 0 R >> endobj\n\
         4 0 obj << /Filter /FlateDecode /Length {} >>\nstream\n",
        packed.len()
    );
    let end = b"\nendstream endobj\ntrailer << /Root 1 0 R >>\n%%EOF\n";
    let desk = Desk::new();
    fs::write(
        desk.path("a.pdf"),
        [start.as_bytes(), &packed, end].concat(),
    )
    .expect("written");
    let (is_ok, output) = desk.run("", &["import", "a.pdf"]);
    assert!(!is_ok && output.contains("256 MB unpacked"), "{output}");
}
