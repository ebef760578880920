//! Pages from a PDF, and the blocks that real lectures use: on the slide, in the editor and in the
//! studio.

use crate::editor::decks::{
    assert_saved, close_editor, make_table, open_editor, read_saved, watch_text_deck,
};
use serde_json::json;
use std::fs;
use std::process::Command;
use support::binary::synod_binary;
use support::browser::decks::{build_test_deck, file_url, repository_root};
use support::browser::editor::{TEXT, query_slide};
use support::browser::engine::Browser;
use support::pdf_files::{draw_pdf, make_pdf, pages_with_an_answer};
use support::watch_process::WatchProcess;

const QUORUMS: &str = "Quorums\nAny two majorities share a server\nThe end\n-> 2";
const PREPARE: &str = "Prepare\nThe proposer picks a number and asks";

/// Returns the script for a list with one file, a PDF with these pages.
pub fn pdf_file_list(pages: &[&str]) -> String {
    format!(
        "[new File([new Uint8Array({:?})], 'talk.pdf')]",
        make_pdf(pages)
    )
}

/// The pages go after the selected slide. Their links work, and a newer PDF updates them.
pub async fn dropped_pdf_becomes_slides(browser: &mut Browser) {
    let watched = watch_text_deck(&[("A", "Text"), ("B", "Text")]);
    let editor = open_editor(browser, &watched, 2).await;
    let slide = query_slide("main");
    editor
        .drop_files(&slide, &pdf_file_list(&[QUORUMS, PREPARE]))
        .await;
    editor.wait_for_selection(3).await;
    editor
        .wait_for_slide_text(".pdf-page", "Any two majorities")
        .await;

    let newer = pdf_file_list(&[QUORUMS, PREPARE, "Learn\nCount the votes"]);
    editor.drop_files(&slide, &newer).await;
    editor
        .wait_for_text(".toasts", "talk.pdf: 1 page added")
        .await;
    let table = read_saved(editor, &watched, "slides.tsv").await;
    let titles: Vec<&str> = table
        .lines()
        .skip(2)
        .filter_map(|it| it.split('\t').nth(2))
        .collect();
    assert_eq!(titles, ["A", "Quorums", "Prepare", "B", "Learn"]);

    let before = watched.read_files();
    editor
        .drop_files(&slide, "[new File(['%PDF-1.4'], 'cut.pdf')]")
        .await;
    editor
        .wait_for_text("dialog", "“cut.pdf” is incomplete")
        .await;
    editor.press("Escape").await;
    assert!(watched.read_files() == before);
    close_editor(editor, &watched).await;
    let errors = browser.take_errors().await;
    assert!(errors.iter().all(|it| it.contains("422")), "{errors:?}");

    browser
        .open(&file_url(&watched.folder.path().join("dist"), "3.html"))
        .await;
    let clicked = "(() => {
        const { x, y } = document.querySelector('.pdf-page rect').getBoundingClientRect();
        return document.elementFromPoint(x + 5, y + 5).closest('a')?.getAttribute('href');
    })()";
    assert_eq!(browser.eval(clicked).await, json!("4.html"));
}

/// Nothing is imported from a page that may have notes until the author says where its slide is.
pub async fn dropped_pdf_with_notes_asks_for_the_slide(browser: &mut Browser) {
    let watched = watch_text_deck(&[("A", "Text")]);
    let editor = open_editor(browser, &watched, 2).await;
    let page = "BT /F 30 Tf 30 600 Td (Question) Tj 0 -400 Td (Whisper) Tj ET";
    let pdf = draw_pdf(&[page], "/MediaBox [0 0 612 792]");
    let files = format!("[new File([new Uint8Array({pdf:?})], 'talk.pdf')]");
    editor.drop_files(&query_slide("main"), &files).await;
    editor.wait_for_text("dialog", "notes on page 1").await;
    editor.click_control("The top half").await;
    editor.wait_for_slide_text(".pdf-page", "Question").await;

    assert!(
        read_saved(editor, &watched, "slides.tsv")
            .await
            .contains("Whisper")
    );
    assert!(
        !read_saved(editor, &watched, "talk/page-1.svg")
            .await
            .contains("Whisper")
    );
    close_editor(editor, &watched).await;
}

/// Each press shows the next block, or highlights the next lines.
pub async fn blocks_and_lines_of_code_appear_in_steps(browser: &mut Browser) {
    let text = "Why?<br>. . .<br>```go {1|2}<br>one<br>two<br>```<br>. . .<br>> [!TIP]<br>> So";
    let folder = build_test_deck(
        "steps",
        &format!("title\tsubtitle\nA\tB\nC\t{text}\nD\tE\n"),
        "",
    );
    browser.open(&file_url(&folder, "2.html")).await;
    let shown = "[...document.querySelectorAll('.caption :is(p, .marked)')]
        .filter((it) => getComputedStyle(it).visibility === 'visible')
        .map((it) => it.textContent).join()";
    for expected in ["Why?", "Why?,one", "Why?,two", "Why?,two,So"] {
        browser.wait_for(&format!("{shown} === '{expected}'")).await;
        browser.press_keys("n").await;
    }
    browser.wait_for_slide(3).await;
}

/// The cases in which real lectures came out wrong.
pub async fn room_is_shared_as_the_author_asks(browser: &mut Browser) {
    let content = repository_root().join("target/browser-tests/room/content");
    fs::create_dir_all(&content).expect("target can be written");
    let drawing = "<svg xmlns='http://www.w3.org/2000/svg' width='900' height='300'/>";
    fs::write(content.join("a.svg"), drawing).expect("target can be written");

    let points = "- Every read asks a majority of the servers.<br>".repeat(3);
    let cards = "::left::<br>> [!NOTE] Confirmation<br>".repeat(5);
    let cases = [
        (
            "![100px: a](a.svg)",
            "box('img').width > 90 && box('img').width <= 101",
        ),
        (
            "Text<br><br>![right 30%: a](a.svg)",
            "Math.abs(box('img').width - 346) < 5",
        ),
        (
            "![fill: a](a.svg)",
            "box('img').width === 1280 && box('h1').height === 0",
        ),
        (
            "a<br>::right::<br>b<br>::bottom::<br>*c*",
            "box('em').x < 70 && box('em').y > box('.columns').bottom",
        ),
        (
            "- a<br><br>*b*",
            "box('.caption > p').y - box('ul').bottom > 10",
        ),
        (
            &format!("{points}<br>![right: a](a.svg)<br>![right: b](a.svg)"),
            "box('ul').width > 300",
        ),
        (&cards, "box('.columns').height < 100"),
        (
            &format!("{points}{points}<br>![100%: a](a.svg)"),
            "box('img').bottom < box('.controls').y",
        ),
    ];
    let rows: Vec<String> = cases
        .iter()
        .map(|(text, _)| format!("\t{text}\n"))
        .collect();
    let folder = build_test_deck(
        "room",
        &format!("title\tsubtitle\nA\tB\n{}", rows.concat()),
        "",
    );

    browser.set_viewport(1280, 720).await;
    for (index, (text, condition)) in cases.iter().enumerate() {
        browser
            .open(&file_url(&folder, &format!("{}.html", index + 2)))
            .await;
        browser
            .wait_for("!!document.querySelector('main').dataset.room")
            .await;
        let script = format!(
            "((box) => {condition} && box('.controls').bottom <= 720 \
             && box('.under').right <= 1280)\
             ((it) => document.querySelector(`main ${{it}}`).getBoundingClientRect())"
        );
        assert_eq!(browser.eval(&script).await, json!(true), "{text}");
    }
}

/// A lecturer who comes from PowerPoint clicks: on a photo, on a slide, and on the pen.
pub async fn clicks_do_what_they_do_in_other_programs(browser: &mut Browser) {
    let drawing = "<svg xmlns='http://www.w3.org/2000/svg' width='40' height='30'/>";
    let table = make_table(&[
        ("A", "One<br>. . .<br>Two"),
        ("B", "![A box](a.svg)"),
        ("C", ""),
    ]);
    let files = [
        ("deck.toml", "title = \"A\"\n"),
        ("slides.tsv", &table),
        ("a.svg", drawing),
    ];
    let watched = WatchProcess::from_files(&files);
    let editor = open_editor(browser, &watched, 3).await;
    editor.click_on_slide("main img").await;
    editor.wait_for_text(".text-popover", "Description").await;
    editor.press("Escape").await;

    editor.select_slide(4).await;
    editor.focus_end(TEXT).await;
    editor.click_control("More").await;
    editor.click_control("Pseudocode").await;
    editor.type_text("\tsend ").await;
    editor.press("Shift+Tab").await;
    editor.click_control("Formula").await;
    editor.type_text("x").await;
    assert_saved(
        editor,
        &watched,
        "slides.tsv",
        "```pseudocode<br>send $x$<br>```",
    )
    .await;
    close_editor(editor, &watched).await;

    let talk = file_url(&watched.folder.path().join("dist"), "present.html");
    browser.open(&format!("{talk}#2.html")).await;
    let beat = "JSON.parse(sessionStorage['synod-shown ' + location.pathname])['2.html']";
    let frame = browser.find_element("#slide").await;
    frame.enter_frame().await.expect("the frame has a page");
    browser.wait_for_slide(2).await;
    let left = browser.client.enter_parent_frame().await;
    left.expect("there is a page around it");
    browser.click("#slide").await;
    browser.wait_for(&format!("{beat} === '#beat=1'")).await;
}

/// A function that returns the largest difference in colour between two images, when both are
/// blurred.
const COMPARE_IMAGES: &str = "async (...files) => {
    const [one, other] = await Promise.all(files.map(async ([type, bytes]) => {
        const image = new Image();
        image.src = URL.createObjectURL(new Blob([new Uint8Array(bytes)], { type }));
        await image.decode();
        const canvas = new OffscreenCanvas(640, 360).getContext('2d');
        canvas.filter = 'blur(8px)';
        canvas.drawImage(image, 0, 0);
        return canvas.getImageData(0, 0, 640, 360).data;
    }));
    return one.reduce((most, value, at) => Math.max(most, Math.abs(value - other[at])), 0);
}";

/// Removing hidden text must not change a page.
pub async fn pdf_pages_look_as_in_poppler(browser: &mut Browser) {
    let folder = tempfile::tempdir().expect("a folder can be made");
    // Each program has its own substitute for a font that is not embedded.
    let pages = pages_with_an_answer().into_iter();
    let pages: Vec<String> = pages.map(|it| it.0.replace("/F ", "/Blocks ")).collect();
    let pages: Vec<&str> = pages.iter().map(String::as_str).collect();
    fs::write(folder.path().join("a.pdf"), draw_pdf(&pages, "")).expect("it can be written");
    for (program, arguments) in [
        (synod_binary(), "import -q a.pdf"),
        ("pdftoppm", "-png -r 72 a.pdf p"),
    ] {
        let status = Command::new(program)
            .args(arguments.split(' '))
            .current_dir(&folder)
            .status();
        assert!(status.is_ok_and(|it| it.success()), "{program}");
    }

    let read = |path: String| fs::read(folder.path().join(path)).expect("it was written");
    let difference = async |ours: usize, theirs: usize| {
        let ours = json!([
            "image/svg+xml",
            read(format!("a/content/a/page-{ours}.svg"))
        ]);
        let theirs = json!(["image/png", read(format!("p-{theirs:02}.png"))]);
        let value = browser
            .eval(&format!("({COMPARE_IMAGES})({ours}, {theirs})"))
            .await;
        value.as_u64().expect("it is a number")
    };
    for (page, number) in pages.iter().zip(1..) {
        let difference = difference(number, number).await;
        assert!(difference < 40, "{difference}: {page}");
    }
    assert!(
        difference(1, pages.len()).await > 80,
        "a missing word is noticed"
    );
}
