//! Writes small PDF files for the tests of importing.

/// Returns a PDF with one page for each text. Its first line is the title, in larger letters. A
/// line `-> TARGET` is a link over the line above it, to a URL or to the number of a page.
pub fn make_pdf(pages: &[&str]) -> Vec<u8> {
    make_pdf_with(pages, "")
}

/// Like [`make_pdf`], with more entries in the trailer.
pub fn make_pdf_with(pages: &[&str], trailer: &str) -> Vec<u8> {
    let page_id = |index: usize| 4 + 2 * index;
    let kids: Vec<String> = (0..pages.len())
        .map(|it| format!("{} 0 R", page_id(it)))
        .collect();
    let mut objects = vec![
        "<< /Type /Catalog /Pages 2 0 R /Lang (de-CH) >>".to_string(),
        format!(
            "<< /Type /Pages /Count {} /Kids [{}] >>",
            pages.len(),
            kids.join(" ")
        ),
        "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding >>".into(),
    ];

    for (index, text) in pages.iter().enumerate() {
        let (mut content, mut links, mut y) = (
            "0 0 1 rg 0 0 40 360 re f 0 g\n".to_string(),
            String::new(),
            360,
        );
        for (number, line) in text.lines().enumerate() {
            let Some(target) = line.strip_prefix("-> ") else {
                y -= 50;
                let size = if number == 0 { 32 } else { 18 };
                content += &format!("BT /F {size} Tf 60 {y} Td ({line}) Tj ET\n");
                continue;
            };
            let action = match target.parse::<usize>() {
                Ok(page) => format!("/Dest [{} 0 R /Fit]", page_id(page - 1)),
                Err(_) => format!("/A << /S /URI /URI ({target}) >>"),
            };
            links += &format!(
                "<< /Subtype /Link /Rect [55 {} 600 {}] {action} >>",
                y - 5,
                y + 20
            );
        }
        objects.push(format!(
            "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 640 360] /Annots [{links}] \
             /Resources << /Font << /F 3 0 R >> >> /Contents {} 0 R >>",
            page_id(index) + 1
        ));
        objects.push(format!(
            "<< /Length {} >>\nstream\n{content}endstream",
            content.len()
        ));
    }

    join_objects(&objects, trailer)
}

/// Returns a PDF with these content streams on pages of 640 by 360, unless `entries` of the pages
/// say otherwise. They can use the resources below, by name.
pub fn draw_pdf(pages: &[&str], entries: &str) -> Vec<u8> {
    draw_pdf_as("", pages, entries)
}

/// Like [`draw_pdf`], with the name of the program that wrote it.
pub fn draw_pdf_as(creator: &str, pages: &[&str], entries: &str) -> Vec<u8> {
    let image = |side: u32, more: &str, pixels: &str| {
        let size = format!("/Subtype /Image /Width {side} /Height {side} /BitsPerComponent 8");
        stream(
            &format!("{size} /ColorSpace /DeviceGray /Filter /ASCIIHexDecode {more}"),
            pixels,
        )
    };
    let tile = |content: &str| {
        stream(
            "/PatternType 1 /PaintType 1 /TilingType 1 /BBox [0 0 40 40] /XStep 40 /YStep 40 /Resources << /XObject << /Huge 7 0 R >> >>",
            content,
        )
    };
    let kids: String = (0..pages.len())
        .map(|it| format!("{} 0 R ", 15 + 2 * it))
        .collect();
    let font = "/Type /Font /Subtype /Type1 /BaseFont /Helvetica";
    let mut objects = vec![
        "<< /Type /Catalog /Pages 2 0 R >>".to_string(),
        format!(
            "<< /Type /Pages /MediaBox [0 0 640 360] /Count {} /Kids [{kids}] >>",
            pages.len()
        ),
        format!(
            "<< /Font << /F << {font} >> /Blocks 13 0 R /Hebrew << {font} /ToUnicode 11 0 R >> \
             /Symbols << {font} /ToUnicode 11 0 R >> \
             /Missing << {font} /Encoding << /Differences [97 /uni5408] >> >> >> \
             /XObject << /Photo 4 0 R /Screenshot 6 0 R /HugeMask 8 0 R >> \
             /Pattern << /Stripes 9 0 R /Huge 10 0 R >> \
             /Shading << /Fade << /ShadingType 2 /ColorSpace /DeviceGray /Coords [0 0 640 0] \
             /Function << /FunctionType 2 /Domain [0 1] /N 1 /C0 [0] /C1 [0.8] >> >> >> \
             /ExtGState << /Clear << /ca 0 >> /Half << /ca 0.5 >> /Marker << /BM /Multiply >> >> >>"
        ),
        image(1, "", "80>"),
        image(1, "", "FF>"),
        image(1, "/SMask 5 0 R", "80>"),
        image(20_000, "", "80>"),
        image(1, "/SMask 7 0 R", "80>"),
        tile("1 0 0 rg 0 0 20 40 re f"),
        tile("/Huge Do"),
        stream(
            "",
            "1 begincodespacerange <00> <FF> endcodespacerange \
             3 beginbfrange <21> <21> <F0B9> <58> <59> <0058> <61> <7A> <05D0> endbfrange",
        ),
        format!("<< /Author (\\225ukasz \\227t\\220 \\205 \\351) /Creator ({creator}) >>"),
        format!(
            "<< /Type /Font /Subtype /Type3 /FontBBox [0 0 500 700] /FirstChar 65 /LastChar 122 \
             /FontMatrix [0.001 0 0 0.001 0 0] /CharProcs << /a 14 0 R >> /Widths [{}] \
             /Encoding << /Differences [65 {}] >> >>",
            "550 ".repeat(58),
            "/a".repeat(58)
        ),
        stream("", "550 0 0 0 500 700 d1 100 0 300 700 re f"),
    ];
    for content in pages {
        let id = objects.len() + 2;
        objects.push(format!(
            "<< /Type /Page /Parent 2 0 R /Resources 3 0 R /Contents {id} 0 R {entries} >>"
        ));
        objects.push(stream("", content));
    }
    join_objects(&objects, "/Info 12 0 R")
}

/// The operators that draw `Answer`, and the rectangle around it.
pub const WORD: &str = "BT /F 90 Tf 100 100 Td (Answer) Tj ET";
const BOX: &str = "90 80 340 110 re";

/// Pages with the title `Quiz` and the word `Answer`, each with whether that word can be seen.
pub fn pages_with_an_answer() -> Vec<(String, bool)> {
    let image = "340 0 0 110 90 80 cm";
    let pages = [
        (format!("{WORD} 1 g {BOX} f"), false),
        (
            format!("{WORD} 90 80 150 110 re f 240 80 190 110 re f"),
            false,
        ),
        (format!("{WORD} 0 60 m 640 60 l 250 290 l 0 250 l f"), false),
        (format!("{WORD} {image} /Photo Do"), false),
        (format!("{WORD} {image} /Screenshot Do"), false),
        (format!("{WORD} {BOX} W n /Fade sh"), false),
        (format!("{BOX} S 1 g {WORD}"), false),
        (format!("0 0 1 rg {BOX} f {WORD}"), false),
        (format!("/Clear gs {WORD}"), false),
        (format!("3 Tr {WORD}"), false),
        (format!("0 0 50 50 re W n {WORD}"), false),
        (format!("{BOX} f 1 g {WORD}"), true),
        (format!("q {BOX} W n /Fade sh Q 1 g {WORD}"), true),
        (format!("q {image} /Photo Do Q 1 g {WORD}"), true),
        (format!("110 w 90 135 m 430 135 l S 1 g {WORD}"), true),
        (format!("{WORD} /Half gs 1 g {BOX} f"), true),
        (format!("{WORD} /Marker gs 1 1 0 rg {BOX} f"), true),
        (format!("{WORD} 70 60 380 150 re {BOX} f*"), true),
        (format!("{WORD} 0 0 50 50 re W n {BOX} f"), true),
        (format!("{WORD} /Pattern cs /Stripes scn {BOX} f"), true),
        (format!("{WORD} 1 g 90 80 340 35 re f"), true),
    ];
    let title = "BT /F 70 Tf 400 290 Td (Quiz) Tj ET";
    pages
        .map(|(page, is_visible)| (format!("{title} {page}"), is_visible))
        .into()
}

/// Returns a stream with these entries in its dictionary.
pub fn stream(entries: &str, content: &str) -> String {
    let length = content.len();
    format!("<< {entries} /Length {length} >>\nstream\n{content}\nendstream")
}

/// Returns a PDF with these objects, which are numbered from 1. The first is its catalog.
pub fn join_objects(objects: &[String], trailer: &str) -> Vec<u8> {
    let (mut file, mut table) = (
        "%PDF-1.4\n".to_string(),
        "0000000000 65535 f \n".to_string(),
    );
    for (index, object) in objects.iter().enumerate() {
        table += &format!("{:010} 00000 n \n", file.len());
        file += &format!("{} 0 obj\n{object}\nendobj\n", index + 1);
    }
    let (size, start) = (objects.len() + 1, file.len());
    format!(
        "{file}xref\n0 {size}\n{table}trailer\n<< /Size {size} /Root 1 0 R {trailer} >>\n\
         startxref\n{start}\n%%EOF\n"
    )
    .into_bytes()
}
