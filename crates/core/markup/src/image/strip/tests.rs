//! Tests what is left of each format. `SECRET` marks what must go, and `KEPT` what must stay.

use super::{strip_embedded_images, strip_metadata};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;

/// Exif data with an artist and the orientation 6, least significant bytes first.
const EXIF: &[u8] = b"II*\0\x08\0\0\0\x02\0\x3B\x01\x02\0\x06\0\0\0\x26\0\0\0\
                      \x12\x01\x03\0\x01\0\0\0\x06\0\0\0\0\0\0\0SECRET";
const ORIENTATION: &[u8] = b"MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";

/// Checks the result, that it is final, and that no truncated or damaged copy causes a panic.
fn assert_stripped(file: &[u8], expected: &[u8]) {
    let show = |bytes: &[u8]| strip_metadata(bytes).map(|bytes| bytes.escape_ascii().to_string());
    assert_eq!(show(file), Some(expected.escape_ascii().to_string()));
    assert_eq!(show(expected), show(file));
    for index in 0..file.len() {
        strip_metadata(&file[..index]);
        for byte in [0, 1, 0xFF] {
            strip_metadata(&[&file[..index], &[byte], &file[index + 1..]].concat());
        }
    }
}

#[test]
fn a_jpeg_keeps_its_scans_colours_and_orientation() {
    let segment = |marker: u8, parts: &[&[u8]]| {
        let data = parts.concat();
        [&[0xFF, marker, 0, data.len() as u8 + 2], &data[..]].concat()
    };
    let jfif = b"JFIF\0\x01\x01\0\0\x01\0\x01";
    let colours = [
        segment(0xE2, &[b"ICC_PROFILE\0KEPT"]),
        segment(0xEE, &[b"Adobe\0d\0\0\0\0\x02"]),
    ];
    let scan = [segment(0xDA, &[b"KEPT"]), b"a\xFF\0b\xFF\xD0c".to_vec()].concat();
    let file = [
        &b"\xFF\xD8"[..],
        &segment(0xE0, &[jfif, b"\x02\x01SECRET"]),
        &segment(0xE1, &[b"Exif\0\0", EXIF]),
        &segment(0xE1, &[b"http://ns.adobe.com/xap/1.0/\0SECRET"]),
        &segment(0xE2, &[b"MPF\0SECRET"]),
        &segment(0xED, &[b"Photoshop 3.0\0\xFF\xD9SECRET"]),
        &colours.concat(),
        &scan,
        &segment(0xFE, &[b"SECRET"]),
        &scan,
        b"\xFF\xD9SECRET\xFF\xD8\xFF\xD9",
    ];
    let expected = [
        &b"\xFF\xD8"[..],
        &segment(0xE0, &[jfif, b"\0\0"]),
        &segment(0xE1, &[b"Exif\0\0", ORIENTATION]),
        &colours.concat(),
        &scan.repeat(2),
        b"\xFF\xD9",
    ];
    assert_stripped(&file.concat(), &expected.concat());
}

fn make_png(chunks: &[(&str, &[u8])]) -> Vec<u8> {
    let mut file = b"\x89PNG\r\n\x1A\n".to_vec();
    for (kind, data) in chunks {
        let checked = [kind.as_bytes(), data].concat();
        file.extend((data.len() as u32).to_be_bytes());
        file.extend(&checked);
        file.extend(crc32fast::hash(&checked).to_be_bytes());
    }
    file
}

#[test]
fn a_png_keeps_its_frames_colours_and_orientation() {
    let kept = ["IHDR", "iCCP", "acTL", "IDAT", "fdAT"].map(|kind| (kind, &b"KEPT"[..]));
    let secret = ["tEXt", "zTXt", "iTXt", "tIME", "mkBF"].map(|kind| (kind, &b"SECRET"[..]));
    let end = [("eXIf", EXIF), ("IEND", b""), ("IDAT", b"SECRET")];
    assert_stripped(
        &make_png(&[&kept[..], &secret, &end].concat()),
        &make_png(&[&kept[..], &[("eXIf", ORIENTATION), ("IEND", b"")]].concat()),
    );
}

#[test]
fn a_gif_keeps_its_frames_and_its_loop() {
    let start = &b"GIF89a\x01\0\x01\0\x80\0\0!;,!;,!\xFF\x0BNETSCAPE2.0\x03\x01\0\0\0"[..];
    let frame = b"!\xF9\x04\0\x0A\0\0\0,\0\0\0\0\x01\0\x01\0\0\x02\x02D\x01\0";
    let secret = b"!\xFE\x06SECRET\0!\xFF\x0BXMP DataXMP\x06SECRET\0";
    assert_stripped(
        &[start, frame, secret, frame, b";SECRET"].concat(),
        &[start, frame, frame, b";"].concat(),
    );
}

#[test]
fn a_webp_keeps_its_frames_colours_and_orientation() {
    let chunk = |kind: &[u8], parts: &[&[u8]]| {
        let data = parts.concat();
        let length = (data.len() as u32).to_le_bytes();
        [kind, &length, &data, &vec![0; data.len() % 2]].concat()
    };
    let make = |flags: u8, exif: &[u8], extra: &[u8]| {
        let frame = chunk(b"ANMF", &[&[1; 16], &chunk(b"VP8L", &[b"odd"]), extra]);
        let header = chunk(b"VP8X", &[&[flags], &[0; 9]]);
        let (profile, exif) = (chunk(b"ICCP", &[b"KEPT"]), chunk(b"EXIF", &[exif]));
        let file = chunk(b"RIFF", &[b"WEBP", &header, &profile, &frame, &exif, extra]);
        [&file, extra].concat()
    };
    assert_stripped(
        &make(0x2E, EXIF, &chunk(b"XMP ", &[b"SECRET!"])),
        &make(0x2A, ORIENTATION, b""),
    );
}

#[test]
fn an_avif_keeps_its_picture_in_its_place() {
    let mp4_box = |kind: &[u8], parts: &[&[u8]]| {
        let data = parts.concat();
        [&(data.len() as u32 + 8).to_be_bytes(), kind, &data].concat()
    };
    // The items are the picture, its Exif data and its thumbnail, with 6 bytes each.
    let make = |kinds: [&[u8]; 3], description: &[u8], secret: &[u8]| {
        let (mut items, mut places) = (Vec::new(), Vec::new());
        for (id, kind) in (1..).zip(kinds) {
            items.extend(mp4_box(
                b"infe",
                &[&[2, 0, 0, 0, 0, id, 0, 0], kind, secret],
            ));
            places.extend([0, id, 0, 0, 0, 1, 0, 0, 0, 22 + 6 * id, 0, 0, 0, 6]);
        }
        let properties = [mp4_box(b"irot", &[&[1]]), mp4_box(description, &[secret])];
        let meta = [
            mp4_box(b"iinf", &[&[0, 0, 0, 0, 0, 3], &items]),
            mp4_box(b"iloc", &[&[0, 0, 0, 0, 0x44, 0, 0, 3], &places]),
            mp4_box(
                b"iref",
                &[&[0; 4], &mp4_box(b"thmb", &[&[0, 3, 0, 1, 0, 1]])],
            ),
            mp4_box(b"iprp", &[&mp4_box(b"ipco", &[&properties.concat()])]),
        ];
        let file = [
            mp4_box(b"ftyp", &[b"avif\0\0\0\0mif1"]),
            mp4_box(b"mdat", &[b"pixels", secret, secret]),
            mp4_box(b"meta", &[&[0; 4], &meta.concat()]),
        ];
        file.concat()
    };
    let file = make([b"av01", b"Exif", b"av01"], b"udes", b"SECRET");
    assert_stripped(
        &[file, mp4_box(b"mpvd", &[b"SECRET"])].concat(),
        &make([b"av01", b"free", b"free"], b"free", &[0; 6]),
    );
}

fn wrap_svg(body: &str) -> String {
    format!(
        "<svg xmlns='http://www.w3.org/2000/svg' xmlns:xlink='http://www.w3.org/1999/xlink' \
         xmlns:e='urn:SECRET'>{body}</svg>"
    )
}

fn strip_text(svg: &str) -> String {
    String::from_utf8(strip_metadata(svg.as_bytes()).expect(svg)).expect("it is text")
}

/// Each line of the file is the body of a drawing.
#[test]
fn an_svg_keeps_what_it_shows_and_nothing_else() {
    for body in include_str!("svg_cases.txt").lines() {
        assert_keeps_only_what_it_shows(&wrap_svg(body));
    }
}

/// Each line of the file is a drawing, or the body of one that is 400 wide and 200 high.
#[test]
fn an_svg_loses_the_texts_and_images_that_leave_no_trace() {
    for line in include_str!("svg_canvas_cases.txt").lines() {
        let svg = if line.starts_with("<svg ") && line.ends_with("</svg>") {
            line.to_string()
        } else {
            format!("<svg viewBox='0 0 400 200'>{line}</svg>")
        };
        let with_namespace = "<svg xmlns='http://www.w3.org/2000/svg'";
        assert_keeps_only_what_it_shows(&svg.replacen("<svg", with_namespace, 1));
    }
}

#[test]
fn an_embedded_svg_keeps_what_a_wider_box_shows_beside_its_canvas() {
    let url = |svg: &str| format!("data:image/svg+xml;base64,{}", BASE64_STANDARD.encode(svg));
    let inner = url(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 9 9\">\
         <text x=\"90\">a</text></svg>",
    );
    let outer = wrap_svg(&format!("<image width='900' height='9' href='{inner}'/>"));
    assert!(strip_text(&outer).contains(&inner));
}

fn assert_keeps_only_what_it_shows(svg: &str) {
    let stripped = strip_text(svg);
    let counts = [&stripped, svg].map(|text| text.matches("KEPT").count());
    assert!(
        !stripped.contains("SECRET") && counts[0] == counts[1],
        "{svg}\n{stripped}"
    );
    assert_eq!(strip_text(&stripped), stripped);
}

#[test]
fn an_svg_loses_its_prolog_and_keeps_the_values_of_its_entities() {
    let svg = "<?xml version='1.0'?><?e SECRET?><!DOCTYPE svg [<!ENTITY a 'SECRET'>\
               <!ENTITY red 'fill:red'>]><s:svg xmlns:s='http://www.w3.org/2000/svg' \
               content='SECRET' style='&red;'><s:text>&lt;<![CDATA[&]]></s:text></s:svg>";
    assert_eq!(
        strip_text(svg),
        "<svg xmlns=\"http://www.w3.org/2000/svg\" style=\"fill:red\"><text>&lt;&amp;</text></svg>"
    );
}

#[test]
fn a_hidden_element_keeps_its_place_among_its_siblings() {
    for body in [
        "<switch><text display='none'>a</text><g/></switch>",
        "<style>g:first-child { fill: red }</style><g><text display='none'>a</text><g/></g>",
    ] {
        let stripped = strip_text(&wrap_svg(body));
        assert!(stripped.contains("<text style=\"display:none\"/><g/>"));
    }
}

#[test]
fn embedded_images_are_stripped_however_they_are_written() {
    let url = |kind: &str, bytes: &[u8]| {
        format!("data:image/{kind};base64,{}", BASE64_STANDARD.encode(bytes))
    };
    let secret = url("png", &make_png(&[("IHDR", b"KEPT"), ("tEXt", b"SECRET")]));
    let clean = url("png", &make_png(&[("IHDR", b"KEPT")]));
    let in_lines = secret.replace("iVBO", "iV&#10; B%4F").replace('=', "");
    for body in [
        format!("<image xlink:href='{in_lines}'/>"),
        format!("<style>g {{ mask: url({secret}) }}</style>"),
        format!("<g style='mask: url( \"{secret}\" )'/>"),
    ] {
        let inner = strip_text(&wrap_svg(&body));
        assert!(inner.contains(&clean), "{inner}");
        let nested = url("svg+xml", wrap_svg(&body).as_bytes());
        let outer = strip_text(&wrap_svg(&format!("<image href='{nested}'/>")));
        assert!(outer.contains(&url("svg+xml", inner.as_bytes())), "{outer}");
    }

    let css =
        |drawing: &str| format!("a {{ b: url(\"{drawing}\"), url(data:font/woff2;base64,AA) }}");
    let drawing = format!("data:image/svg+xml,{}", wrap_svg("%3C!-- SECRET --%3E"));
    let stripped = url("svg+xml", strip_text(&wrap_svg("<!---->")).as_bytes());
    assert_eq!(strip_embedded_images(&css(&drawing)), css(&stripped));
}

#[test]
fn an_imported_page_keeps_its_text_even_after_editing() {
    let text = "<g id=\"page-text\" data-page=\"2\" display=\"none\"><title>Quiz</title></g>";
    for drawing in ["<path/>", "<!-- SECRET --><g display='none'>SECRET</g>"] {
        let page = format!("<svg xmlns=\"http://www.w3.org/2000/svg\">{drawing}{text}</svg>");
        let stripped = strip_text(&page);
        assert!(stripped.contains(text) && !stripped.contains("SECRET"));
    }
}

#[test]
fn images_that_are_embedded_too_deeply_are_refused() {
    for body in ["<image href='URL'/>", "<g style='mask:url(URL)'/>"] {
        let mut svg = wrap_svg("");
        for depth in 1..=9 {
            let url = format!("data:image/svg+xml;base64,{}", BASE64_STANDARD.encode(&svg));
            svg = wrap_svg(&body.replace("URL", &url));
            assert_eq!(strip_metadata(svg.as_bytes()).is_some(), depth <= 8);
        }
    }
}

#[test]
fn a_rule_hides_an_element_among_any_number_of_others() {
    let others = (0..300).map(|n| format!(".a {{ --v{n}: 1; opacity: 0.{n}1 }}"));
    let others: String = others.collect();
    for rules in [
        format!(".a {{ display: none }} {others}"),
        format!("{others} .b, .a {{ opacity: 0 }}"),
        ".a { opacity: 0 } .c { opacity: 1 } .a { opacity: 0 }".to_string(),
    ] {
        let texts = "<text class='a c'>SECRET</text><text class='d'>KEPT</text>";
        assert_keeps_only_what_it_shows(&wrap_svg(&format!("<style>{rules}</style>{texts}")));
    }
    let body = "<style>.a { @media print { opacity: 0 } }</style><text class='a'>KEPT</text>";
    assert_keeps_only_what_it_shows(&wrap_svg(body));
}

#[test]
fn an_svg_beyond_the_limits_is_refused() {
    let nest = |depth: usize| wrap_svg(&("<g>".repeat(depth) + &"</g>".repeat(depth)));
    assert!(strip_metadata(nest(499).as_bytes()).is_some());
    let entity = format!("<!DOCTYPE svg [<!ENTITY a '{}'>]>", "a".repeat(20_000));
    for svg in [nest(500), entity + &wrap_svg(&"&a;".repeat(20_000))] {
        assert_eq!(strip_metadata(svg.as_bytes()), None);
    }
}
