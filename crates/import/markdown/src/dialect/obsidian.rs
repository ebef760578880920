//! Converts the embeds of Obsidian, in which decks for any of the programs may be written.

use crate::text::{delimited, encode_attribute, excerpt, file_name, loss_tag, rewrite, up_to};

/// The extensions of the files that `![[…]]` shows as an image.
const IMAGE_EXTENSIONS: [&str; 8] = ["avif", "bmp", "gif", "jpeg", "jpg", "png", "svg", "webp"];
/// How far the end of an embed is searched for. No name is longer, and without a limit, every
/// embed that lacks its end would search the rest of the text.
const EMBED_BYTES_MAX: usize = 1_000;

/// Turns `![[ring.svg|A ring|300]]` into an ordinary image. Any other embed is reported.
pub fn convert_embeds(text: &str) -> String {
    if !text.contains("![[") {
        return text.to_string();
    }
    rewrite(text, |_, rest| {
        let start = &rest[..rest.floor_char_boundary(EMBED_BYTES_MAX)];
        let (inner, length) = delimited(start, "![[", "]]")?;
        (!inner.contains(['\n', ']'])).then(|| (length, convert_embed(inner)))
    })
}

fn convert_embed(inner: &str) -> String {
    // In a table, the bar has a backslash.
    let mut parts = inner
        .split('|')
        .map(|part| part.trim_end_matches('\\').trim());
    let path = parts.next().unwrap_or_default();
    let path = up_to(path, &['#']);
    let extension = path.rsplit('.').next().unwrap_or_default().to_lowercase();
    if !IMAGE_EXTENSIONS.contains(&extension.as_str()) {
        let loss = loss_tag(&format!("the embedded `{}` is left out", excerpt(inner)));
        return format!("*({})*{loss}", encode_attribute(file_name(path)));
    }

    let mut description = String::new();
    let mut width = None;
    for part in parts {
        // A size is written as `300` or `300x200`.
        match up_to(part, &['x']).parse::<u32>() {
            Ok(pixels) => width = Some(pixels),
            Err(_) => description = encode_attribute(part),
        }
    }

    let path = encode_attribute(&path.replace('%', "%25"));
    match width {
        Some(width) => format!("<img src=\"{path}\" alt=\"{description}\" width=\"{width}\">"),
        None => format!("![{description}](<{path}>)"),
    }
}
