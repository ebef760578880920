//! Tests the PowerPoint files and the PDF files for screens, which Synod lays out with a browser on
//! the author's machine.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::Read;
use std::path::Path;
use std::process::{Command, Output};
use support::binary::synod_binary;
use support::browser::engine::Browser;
use support::files::bank_content;
use tempfile::TempDir;

const SETTINGS: &str = "title = \"A & B\"\naddress = \"https://example.org/deck/\"\n";
const DRAWING: &str = "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 20 10\">\
                       <rect width=\"20\" height=\"10\"/></svg>";
const SCENE: &str = r#"[scene.pay]
slides = [2]
protocol = "single"
cast = { client = 1, server = 1 }
story = [{ say = "First.", do = "client 1" }, { say = "Second." }]
"#;
const TEXTS: &str = "title,subtitle,notes
Points,\"- one [site](https://example.org/?a&b)
  - two $x_i$
- [onward](3.html)\",A secret
Table,\"| a | b |
|---|---|
| c | d |

$$\\frac{p}{q}$$\",
Code,\"```go
if a < b {
\treturn
}
```

![a box](box.svg)\",
";

/// Creates a project whose deck has these files.
pub(super) fn create_project(files: &[(&str, &str)]) -> TempDir {
    let project = TempDir::new().expect("a folder can be made");
    for (name, text) in files {
        let path = project.path().join("content").join(name);
        fs::create_dir_all(path.parent().expect("it has a folder")).expect("it can be made");
        fs::write(path, text).expect("it can be written");
    }
    project
}

fn create_project_with_texts() -> TempDir {
    create_project(&[
        ("deck.toml", "title = \"A & B\""),
        ("slides.csv", TEXTS),
        ("box.svg", DRAWING),
    ])
}

pub(super) fn try_synod(project: &TempDir, arguments: &str) -> Output {
    let mut command = Command::new(synod_binary());
    let command = command.args(arguments.split(' ')).current_dir(project);
    command.output().expect("synod starts")
}

fn run_synod(project: &TempDir, arguments: &str) {
    let output = try_synod(project, arguments);
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{errors}");
}

/// Returns the parts of a PowerPoint file, and checks that all its references lead somewhere.
pub(super) fn read_parts(file: &Path) -> BTreeMap<String, String> {
    let file = File::open(file).expect("it was written");
    let mut archive = zip::ZipArchive::new(file).expect("it is an archive");
    let mut parts = BTreeMap::new();
    for index in 0..archive.len() {
        let (mut part, mut bytes) = (archive.by_index(index).expect("it is whole"), Vec::new());
        part.read_to_end(&mut bytes).expect("it is whole");
        let name = String::from_utf8_lossy(part.name_raw()).to_string();
        parts.insert(name, String::from_utf8_lossy(&bytes).to_string());
    }

    for (name, list) in parts.iter().filter(|(name, _)| name.starts_with("ppt/")) {
        let targets = list.split(" Target=\"").skip(1);
        for target in targets.filter_map(|rest| rest.split('"').next()) {
            let path = format!("ppt/{}", target.trim_start_matches("../"));
            let exists = target.starts_with("https:") || parts.contains_key(&path);
            assert!(exists, "{name}: {target}");
        }
    }
    parts
}

/// Returns a slide together with its references.
fn slide(parts: &BTreeMap<String, String>, number: usize) -> String {
    let references = &parts[&format!("ppt/slides/_rels/slide{number}.xml.rels")];
    parts[&format!("ppt/slides/slide{number}.xml")].clone() + references
}

/// Returns the text in a placeholder, with `|` after each paragraph.
fn placeholder_text(slide: &str, kind: &str) -> String {
    let (_, shape) = (slide.split_once(&format!("<p:ph type=\"{kind}\""))).expect("it has one");
    let (shape, _) = shape.split_once("</p:sp>").expect("it ends");
    let shape = shape.replace("</a:p>", "<a:t>|<");
    let runs = shape.split("<a:t>").skip(1);
    runs.filter_map(|rest| rest.split('<').next()).collect()
}

/// Returns the first value of an attribute in the placeholder for the text of a slide.
fn number_in_body(slide: &str, attribute: &str) -> i64 {
    let (_, shape) = slide.split_once("<p:ph type=\"body\"").expect("it has one");
    first_number(shape, attribute)
}

pub(super) fn first_number(xml: &str, attribute: &str) -> i64 {
    let (_, rest) = (xml.split_once(&format!(" {attribute}=\""))).expect("it has one");
    let number = rest.split('"').next().and_then(|it| it.parse().ok());
    number.expect("it is a number")
}

pub async fn turned_png_is_exported_upright(_: &mut Browser) {
    let mut info = png::Info::with_size(40, 20);
    let turned = b"MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";
    info.exif_metadata = Some(turned[..].into());
    let project = create_project(&[("slides.tsv", "title\tsubtitle\nA\t![a](a.png)\n")]);
    let file = File::create(project.path().join("content/a.png")).expect("it can be written");
    let encoder = png::Encoder::with_info(file, info).expect("it is valid");
    let mut writer = encoder.write_header().expect("it can be written");
    writer
        .write_image_data(&[0; 800])
        .expect("it has that size");
    writer.finish().expect("it can be written");

    run_synod(&project, "pptx deck.pptx");
    let file = File::open(project.path().join("deck.pptx")).expect("it was written");
    let mut archive = zip::ZipArchive::new(file).expect("it is an archive");
    let name = read_parts(&project.path().join("deck.pptx"))
        .into_keys()
        .find(|name| name.starts_with("ppt/media/"));
    let mut picture = archive
        .by_name(&name.expect("it has one"))
        .expect("it is whole");
    let mut bytes = Vec::new();
    picture.read_to_end(&mut bytes).expect("it is whole");
    let picture = image::load_from_memory(&bytes).expect("it is an image");
    assert_eq!((picture.width(), picture.height()), (20, 40));
}

pub async fn text_below_an_image_is_not_behind_it(_: &mut Browser) {
    let slides = "title\tsubtitle\nA\tB\nC\t![300px: a box](box.svg)<br>Below\n";
    let project = create_project(&[("slides.tsv", slides), ("box.svg", DRAWING)]);
    run_synod(&project, "pptx deck.pptx");
    let slide = slide(&read_parts(&project.path().join("deck.pptx")), 2);
    assert_eq!(placeholder_text(&slide, "body"), "Below|");

    let (_, picture) = slide.split_once("<p:pic>").expect("it has one");
    let (_, frame) = picture.split_once("<a:xfrm").expect("it has one");
    let bottom = first_number(frame, "y") + first_number(frame, "cy");
    assert!(number_in_body(&slide, "y") >= bottom);
}

/// Sizes, places and accents are chosen as on the screen.
pub async fn text_slides_keep_their_design(_: &mut Browser) {
    const WIDTH: i64 = 12_192_000;
    const HEIGHT: i64 = 6_858_000;
    let (few, many) = ("- A point<br>".repeat(3), "- A point<br>".repeat(11));
    let slides = format!(
        "title\tsubtitle\nBread\tAt home\nFlour\t\nFew\t{few}\nMany\t{many}\n\
         Image\t{few}<br>![right: a box](box.svg)\n"
    );
    let project = create_project(&[
        ("deck.toml", "title = \"A\""),
        ("slides.tsv", &slides),
        ("box.svg", DRAWING),
    ]);
    run_synod(&project, "pptx deck.pptx");
    let parts = read_parts(&project.path().join("deck.pptx"));
    let [cover, section, few, many, image] = [1, 2, 3, 4, 5].map(|it| slide(&parts, it));

    assert!(cover.contains("name=\"Band") && cover.contains(" sz=\"5"));
    assert!(section.contains("name=\"Line"));
    assert!(few.contains("<a:buClr><a:srgbClr val=\"7038C8\""));
    assert!(number_in_body(&few, "sz") > number_in_body(&many, "sz") * 6 / 5);
    // As on the page, text alone stays near its headline.
    let top = number_in_body(&few, "y");
    assert!((HEIGHT * 3 / 20..HEIGHT * 3 / 10).contains(&top), "{top}");
    // The margins take 96 of 1280 pixels.
    assert!(number_in_body(&image, "cx") >= WIDTH * 1184 / 1280 * 2 / 5);
}

/// A page has it for two widths, and only its styles hide one of them.
pub async fn sequence_diagram_is_drawn_once(_: &mut Browser) {
    let project = create_project(&[
        ("deck.toml", "title = \"A\""),
        ("slides.tsv", "title\tsubtitle\nA\t![A call](call.mmd)\n"),
        ("call.mmd", "sequenceDiagram\nA->>B: hello\n"),
    ]);
    run_synod(&project, "pptx deck.pptx");
    let parts = read_parts(&project.path().join("deck.pptx"));
    assert_eq!(slide(&parts, 1).matches("<a:t>hello<").count(), 1);
}

/// Prints the deck in a layout, and returns the text of each page.
fn print_pages(project: &TempDir, layout: &str) -> Vec<String> {
    run_synod(project, &format!("pdf deck.pdf --print {layout}"));
    let mut command = Command::new("pdftotext");
    let command = command.args(["deck.pdf", "-"]).current_dir(project);
    let output = command.output().expect("pdftotext starts");
    let text = String::from_utf8_lossy(&output.stdout);
    text.split_terminator('\x0c').map(String::from).collect()
}

pub async fn long_diagram_continues_under_its_participants(_: &mut Browser) {
    let diagram = format!("sequenceDiagram\n{}", "Ada->>Bob: hello\n".repeat(40));
    let project = create_project(&[
        ("slides.tsv", "title\tsubtitle\nA\t![A call](call.mmd)\n"),
        ("call.mmd", &diagram),
    ]);
    for layout in ["stories", "slides", "screen"] {
        let pages = print_pages(&project, layout);
        assert!(pages.len() > 1, "{layout}");
        assert!(pages.iter().all(|page| page.contains("Bob")), "{layout}");
        assert_eq!(pages.concat().matches("hello").count(), 40, "{layout}");
    }
}

pub async fn answers_come_after_their_questions(_: &mut Browser) {
    let cards = "Question\tAnswer\nWhich tree?\tAn oak<br>![a box](box.svg)\n";
    let cards = create_project(&[("slides.tsv", cards), ("box.svg", DRAWING)]);
    run_synod(&cards, "pptx deck.pptx");
    let parts = read_parts(&cards.path().join("deck.pptx"));
    for answer in ["An oak", "<p:pic>"] {
        assert!(!slide(&parts, 1).contains(answer) && slide(&parts, 2).contains(answer));
    }

    let slides = "title\tquestion\tsubtitle\nTrees\t\tAll\nAn oak\tWhich tree?\tLook.\n";
    let protocol = bank_content().join("protocols/single.protocol");
    let protocol = fs::read_to_string(protocol).expect("it exists");
    let story = create_project(&[
        ("protocols/single.protocol", &protocol),
        ("slides.tsv", slides),
        ("scenes.toml", SCENE),
    ]);
    for project in [cards, story] {
        let pages = print_pages(&project, "quiz");
        assert!(pages[0].contains("Which tree?"), "{pages:?}");
        assert!(!pages[0].contains("oak") && pages[1].contains("oak"));
    }
}

pub async fn marked_lines_and_notes_are_exported(_: &mut Browser) {
    let slides = "title\tsubtitle\tnotes\nA\t```go {all|2}<br>one<br>two<br>```\tA secret\n";
    let project = create_project(&[("slides.tsv", slides)]);
    for (option, has_notes) in [("", false), (" --notes", true)] {
        let summary = try_synod(&project, &format!("pptx deck.pptx{option}")).stdout;
        let summary = String::from_utf8_lossy(&summary);
        assert_eq!(summary.contains("speaker notes are left out"), !has_notes);
        let parts = read_parts(&project.path().join("deck.pptx"));
        assert_eq!(parts.values().any(|it| it.contains("secret")), has_notes);
        let marks = [1, 2].map(|number| slide(&parts, number).contains("<a:highlight>"));
        assert_eq!(marks, [false, true]);
    }
}

/// Titles, lists, tables, code and notes are text, links work, and images have descriptions.
pub async fn texts_stay_text(_: &mut Browser) {
    let project = create_project_with_texts();
    run_synod(&project, "pptx deck.pptx --notes");
    let parts = read_parts(&project.path().join("deck.pptx"));
    let [points, table, code] = [1, 2, 3].map(|number| slide(&parts, number));

    assert_eq!(placeholder_text(&points, "title"), "Points|");
    assert_eq!(placeholder_text(&points, "body"), "one site|two xi|onward|");
    assert_eq!(points.matches("<a:buChar").count(), 3);
    let notes = &parts["ppt/notesSlides/notesSlide1.xml"];
    assert_eq!(placeholder_text(notes, "body"), "A secret|");
    assert_eq!(table.matches("<a:tc>").count(), 4);
    for (slide, expected) in [
        (&points, "lvl=\"1\""),
        (&points, "baseline=\"-25000\""),
        (&points, "\"https://example.org/?a&amp;b\" TargetMode"),
        (&points, "slides/slide3.xml"),
        (&table, "descr=\"p/q\""),
        (&code, "<a:t>    </a:t>"),
        (&code, "descr=\"a box\""),
        (&code, "svgBlip"),
    ] {
        assert!(slide.contains(expected), "{expected} in {slide}");
    }
}

/// The question stays until the last sentence, and each slide links to its beat.
pub async fn story_has_a_slide_per_sentence(_: &mut Browser) {
    let protocol = bank_content().join("protocols/single.protocol");
    let protocol = fs::read_to_string(protocol).expect("it exists");
    let project = create_project(&[
        ("deck.toml", SETTINGS),
        (
            "slides.csv",
            "title,subtitle,question\nA,B,\nYes,Look,Paid?\n",
        ),
        ("scenes.toml", SCENE),
        ("protocols/single.protocol", &protocol),
    ]);
    run_synod(&project, "pptx --scene pay");
    let parts = read_parts(&project.path().join("pay.pptx"));
    assert_eq!(
        parts["ppt/presentation.xml"].matches("<p:sldId ").count(),
        3
    );
    for (number, title, sentence, link) in [
        (1, "Paid?|", "Look|", "pay.html\""),
        (2, "Paid?|", "First.|", "pay.html#beat=1\""),
        (3, "Yes|", "Second.|", "pay.html#beat=2\""),
    ] {
        let slide = slide(&parts, number);
        assert_eq!(placeholder_text(&slide, "title"), title);
        assert_eq!(placeholder_text(&slide, "body"), sentence);
        assert!(slide.contains(&format!("https://example.org/deck/{link}")));
        assert!(slide.contains("name=\"Picture\" descr=\"") && slide.contains("\"ellipse\""));
        assert_eq!(slide.contains("Yes"), number == 3);
    }

    run_synod(&project, "pdf --print screen deck.pdf");
    let document = fs::read(project.path().join("deck.pdf")).expect("it was written");
    let document = String::from_utf8_lossy(&document);
    assert_eq!(document.matches("/MediaBox [0 0 960 540]").count(), 4);
    assert!(document.contains("https://example.org/deck/pay.html#beat=2"));

    let errors = try_synod(&project, "pptx --scene pai").stderr;
    assert!(String::from_utf8_lossy(&errors).contains("`pay`"));
}

/// Synod replaces its own file with the same bytes, and refuses to replace any other.
pub async fn files_of_others_are_not_replaced(_: &mut Browser) {
    let project = create_project_with_texts();
    let file = project.path().join("deck.pptx");
    let [first, second] = [0, 1].map(|_| {
        run_synod(&project, "pptx deck.pptx");
        fs::read(&file).expect("it was written")
    });
    assert!(first == second);

    fs::write(&file, "mine").expect("it can be written");
    assert!(!try_synod(&project, "pptx deck.pptx").status.success());
    assert_eq!(fs::read(&file).expect("it is there"), b"mine");
}

/// The downloads of a site are public, so they have notes only on request.
pub async fn site_offers_downloads_without_notes(_: &mut Browser) {
    let project = create_project_with_texts();
    let [powerpoint, pdf] = ["pptx", "pdf"].map(|extension| format!("one/a-b.{extension}"));
    let out = project.path().join("dist");
    let front = || fs::read_to_string(out.join("index.html")).expect("it was written");

    let documents = [("", false), (" --notes", true)].map(|(flag, has_notes)| {
        run_synod(&project, &format!("site one=content --downloads{flag}"));
        let parts = read_parts(&out.join(&powerpoint));
        assert_eq!(parts.values().any(|it| it.contains("secret")), has_notes);
        assert!(front().contains(&powerpoint) && front().contains(&pdf));
        fs::read(out.join(&pdf)).expect("it was written")
    });
    assert!(documents[0] == documents[1], "a PDF has no notes or dates");

    run_synod(&project, "site one=content");
    assert!(!front().contains(".pptx") && !out.join(&powerpoint).exists());
}

pub async fn formulas_and_addresses_keep_their_meaning(_: &mut Browser) {
    let formulas = [
        (r"\frac{n}{3f}", "n/(3f)"),
        (r"\frac{n}{2}+1", "n/2+1"),
        (r"\frac{1}{2}n", "(1/2)n"),
        (r"a/\frac{b}{c}", "a/(b/c)"),
        (r"\frac{\frac{a}{b}}{c}", "(a/b)/c"),
        (r"{\frac{a}{b}}^2", "(a/b)2"),
        (r"\lfloor\frac{n}{2}\rfloor", "⌊n/2⌋"),
        (r"\sqrt{2n}", "√(2n)"),
        (r"\sqrt{2}n", "(√2)n"),
        (r"\binom{N-W}{R}", "C(N−W,R)"),
        (r"2^{n_i}", "2n_i"),
        (r"\overline{AB}", "A\u{305}B\u{305}"),
    ];
    let text = formulas.map(|(latex, _)| format!("${latex}$")).join(" ; ");
    let table = format!("title\tsubtitle\nA\t{text} ; [a](https://example.org/1%#b#c)\n");
    let project = create_project(&[("deck.toml", "title = 'A'"), ("slides.tsv", &table)]);
    run_synod(&project, "pptx deck.pptx");
    let slide = slide(&read_parts(&project.path().join("deck.pptx")), 1);
    let text = placeholder_text(&slide, "body").replace(char::is_whitespace, "");
    assert_eq!(text, formulas.map(|it| it.1).join(";") + ";a|");
    assert!(slide.contains("https://example.org/1%25#b%23c"));
}

/// The picture keeps its room beside the rule, and a run that Synod found ends with its verdict.
pub async fn rules_are_exported_as_text(_: &mut Browser) {
    let scenes = "[scene.story]\nprotocol = 'store'\ncast = { writer = 1, replica = 1 }\n\
        code = true\nwithout = ['newer']\nfind = 'replica.held'\n\
        [scene.figure]\nprotocol = 'store'\nrules = true\n";
    let project = create_project(&[
        ("deck.toml", SETTINGS),
        (
            "slides.tsv",
            include_str!("../../kept/rules/content/slides.tsv"),
        ),
        ("scenes.toml", scenes),
        (
            "protocols/store.protocol",
            include_str!("../../kept/rules/content/protocols/store.protocol"),
        ),
    ]);
    run_synod(&project, "pptx deck.pptx");
    let parts = read_parts(&project.path().join("deck.pptx"));
    let count = parts["ppt/presentation.xml"].matches("<p:sldId ").count();

    let last = slide(&parts, count - 2);
    assert!(
        placeholder_text(&last, "body").contains("now has held 1"),
        "{last}"
    );
    assert!(last.contains(">2 → 1<"), "{last}");
    let (_, picture) = last
        .split_once("name=\"Picture\"")
        .expect("it has a picture");
    let height = picture
        .split(" cy=\"")
        .nth(1)
        .and_then(|it| it.split('"').next());
    assert!(
        height.and_then(|it| it.parse().ok()) > Some(1_000_000),
        "{height:?}"
    );
    assert!(slide(&parts, count).contains("An older version must not replace"));
}

/// LibreOffice would draw an answer in a placeholder as a rectangle, unlike the other answers.
pub async fn answers_are_no_placeholders(_: &mut Browser) {
    let guess = "guess = [{ say = \"Yes\", right = true }, { say = \"No\" }]\n";
    let project = create_project(&[
        ("deck.toml", SETTINGS),
        ("slides.csv", "title,subtitle,question\nA,B,\nYes,,Paid?\n"),
        ("scenes.toml", &format!("{SCENE}{guess}")),
        (
            "protocols/single.protocol",
            include_str!("../../kept/bank/content/protocols/single.protocol"),
        ),
    ]);
    run_synod(&project, "pptx --scene pay");
    let first = slide(&read_parts(&project.path().join("pay.pptx")), 1);
    assert!(
        first.contains(">No<") && !first.contains("type=\"body\""),
        "{first}"
    );
}

/// The deck itself is in English.
pub async fn hebrew_label_keeps_its_direction(_: &mut Browser) {
    let protocol = "role client\n    sent = 0  \"נשלח!\"\n    action ask by hand\n        \
        when sent = 0\n        sent = 1\nrole server\n    got = 0  \"got\"\n";
    let project = create_project(&[
        ("deck.toml", SETTINGS),
        ("slides.csv", "title,subtitle\nA,B\nC,D\n"),
        ("scenes.toml", SCENE),
        ("protocols/single.protocol", protocol),
    ]);
    run_synod(&project, "pptx --scene pay");
    let first = slide(&read_parts(&project.path().join("pay.pptx")), 1);
    let paragraphs = first.split("<a:p>").filter(|it| it.contains("rtl=\"1\""));
    let are_hebrew: Vec<bool> = paragraphs.map(|it| it.contains("נשלח!")).collect();
    assert_eq!(are_hebrew, [true], "{first}");
}
