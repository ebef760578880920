//! Undoes what mail programs, mail filters and course platforms do to a link.

use base64::Engine;
use base64::prelude::BASE64_STANDARD_NO_PAD;
use markup::formula::decode_entities;
use percent_encoding::percent_decode_str;
use std::iter;

/// The maximum number of wrappers around a link.
const LAYERS_MAX: usize = 12;
/// The signs that programs put into a long link: a quote mark, invisible break points, and the
/// backslashes of JSON and Markdown.
const INSERTED_SIGNS: &str = ">\u{ad}\u{200b}\u{2060}\u{feff}\\";
/// The hyphens that word processors put in the place of `-`.
const HYPHENS: [char; 3] = ['\u{2010}', '\u{2011}', '\u{2013}'];
/// The tags that break a line, or allow that.
const BREAK_TAGS: [&str; 6] = ["<wbr>", "<wbr/>", "<wbr />", "<br>", "<br/>", "<br />"];
/// How `http`, and therefore every address, begins in Base64.
const BASE64_HTTP: &str = "aHR0c";

/// Returns the text without line breaks, and then with one more layer removed each time.
pub(crate) fn unwrap_layers(text: &str) -> impl Iterator<Item = String> {
    iter::successors(Some(join_lines(text)), |text| unwrap_layer(text)).take(1 + LAYERS_MAX)
}

/// Removes one layer of encoding. Returns `None` if there is none left.
fn unwrap_layer(text: &str) -> Option<String> {
    let inner = decode_entities(&decode_proofpoint(text));
    let mut inner = join_lines(&percent_decode_str(&inner).decode_utf8_lossy());
    // Base64 comes last, because its own signs may be encoded.
    if inner == text {
        inner = decode_base64(text);
    }
    (inner != text).then_some(inner)
}

/// Removes white space and all else that programs insert to break a long link.
fn join_lines(text: &str) -> String {
    let mut text = text.replace("\\u003d", "=").replace(HYPHENS, "-");
    // The source of an email is quoted-printable.
    if text.replace("=\n", "").contains("homework=3D") {
        text = text.replace("=\n", "").replace("=3D", "=");
    }

    for tag in BREAK_TAGS {
        text = text.replace(tag, "");
    }
    text.retain(|sign| !sign.is_whitespace() && !INSERTED_SIGNS.contains(sign));
    text
}

/// Replaces the text from each `marker` up to the first sign that `ends` it.
fn replace_after(
    text: &str,
    marker: &str,
    ends: fn(char) -> bool,
    decode: impl Fn(&str) -> Option<String>,
) -> String {
    let mut parts = text.split(marker);
    let mut output = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let (encoded, rest) = part.split_at(part.find(ends).unwrap_or(part.len()));
        output += &decode(encoded).unwrap_or_else(|| format!("{marker}{encoded}"));
        output += rest;
    }
    output
}

/// Restores the percent-encoding that Proofpoint disguises. Its version 2 writes `-` for `%` and
/// `_` for `/`, and version 3 writes `*` for `%` and for `#`.
fn decode_proofpoint(text: &str) -> String {
    let text = replace_after(
        text,
        "/v2/url?u=",
        |sign| sign == '&',
        |url| Some(url.replace('-', "%").replace('_', "/")),
    );
    replace_after(
        &text,
        "/v3/__",
        |sign| sign == ';',
        |url| Some(url.replace('*', "%")),
    )
}

/// Decodes each address in Base64, as Sophos writes them.
fn decode_base64(text: &str) -> String {
    let ends = |sign: char| !sign.is_ascii_alphanumeric() && !"+/-_".contains(sign);
    replace_after(text, BASE64_HTTP, ends, |rest| {
        let encoded = format!("{BASE64_HTTP}{rest}")
            .replace('-', "+")
            .replace('_', "/");
        String::from_utf8(BASE64_STANDARD_NO_PAD.decode(encoded).ok()?).ok()
    })
}
