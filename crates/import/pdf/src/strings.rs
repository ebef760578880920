//! Turns the strings and letters of a PDF into the Unicode that a keyboard would write.

use unicode_normalization::UnicodeNormalization;

/// The code of the first of [`PDF_DOC_LETTERS`].
const PDF_DOC_LETTERS_START: u8 = 0x80;
/// The characters from 0x80 to 0xA0 of `PDFDocEncoding`, which is otherwise like Latin-1.
const PDF_DOC_LETTERS: &str = "•†‡…—–ƒ⁄‹›−‰„“”‘’‚™ﬁﬂŁŒŠŸŽıłœšž\u{fffd}€";

/// Decodes a string from the properties or annotations of a PDF.
pub fn decode_text_string(bytes: &[u8]) -> String {
    // A byte order mark tells the encoding.
    let text = match bytes {
        [0xFE, 0xFF, rest @ ..] => decode_utf16(rest, u16::from_be_bytes),
        [0xFF, 0xFE, rest @ ..] => decode_utf16(rest, u16::from_le_bytes),
        [0xEF, 0xBB, 0xBF, rest @ ..] => String::from_utf8_lossy(rest).into_owned(),
        _ => bytes.iter().copied().map(decode_pdf_doc_byte).collect(),
    };

    let text = text
        .replace("\r\n", "\n")
        .replace('\r', "\n")
        .replace('\t', " ");
    text.replace(|letter: char| letter.is_control() && letter != '\n', "")
}

/// Replaces ligatures and the shaped forms of Arabic with their letters, and drops the characters
/// that only mean something in one font.
pub fn to_searchable_text(text: &str) -> String {
    let mut output = String::new();
    for letter in text.chars() {
        match letter {
            // Unicode calls these presentation forms.
            '\u{fb00}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}' => output.extend(letter.nfkc()),
            // This range is the private use area.
            '\u{e000}'..='\u{f8ff}' | char::REPLACEMENT_CHARACTER => {}
            _ if letter.is_control() => output.push(' '),
            _ => output.push(letter),
        }
    }
    output
}

/// Combines a letter with an accent that TeX has drawn as a glyph of its own. Returns `None` if the
/// two are not a letter and an accent.
pub fn add_accent(letter: &str, accent: &str) -> Option<String> {
    let combining = match accent {
        "`" => '\u{300}',
        "ˆ" | "^" => '\u{302}',
        "~" => '\u{303}',
        "ˇ" => '\u{30c}',
        // Each of these decomposes into a space and its combining form.
        "´" | "¨" | "¯" | "¸" | "˘" | "˙" | "˚" | "˛" | "˜" | "˝" => {
            accent.nfkd().last()?
        }
        _ => return None,
    };

    // Under an accent, `i` and `j` are drawn without their dots.
    let letter = letter.replace('ı', "i").replace('ȷ', "j");
    if !letter.starts_with(char::is_alphabetic) {
        return None;
    }
    Some(letter.chars().chain([combining]).nfc().collect())
}

fn decode_utf16(bytes: &[u8], to_unit: fn([u8; 2]) -> u16) -> String {
    let (pairs, _) = bytes.as_chunks();
    let units: Vec<u16> = pairs.iter().copied().map(to_unit).collect();
    String::from_utf16_lossy(&units)
}

fn decode_pdf_doc_byte(byte: u8) -> char {
    byte.checked_sub(PDF_DOC_LETTERS_START)
        .and_then(|index| PDF_DOC_LETTERS.chars().nth(index.into()))
        .unwrap_or(char::from(byte))
}
