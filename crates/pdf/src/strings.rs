//! Turns the strings and letters of a PDF into the Unicode that a keyboard would write.

use unicode_normalization::UnicodeNormalization;

/// The characters from 0x80 to 0xA0 of `PDFDocEncoding`, which is otherwise like Latin-1.
const PDF_DOC_LETTERS: &str = "•†‡…—–ƒ⁄‹›−‰„“”‘’‚™ﬁﬂŁŒŠŸŽıłœšž\u{fffd}€";

/// Decodes a string from the properties or annotations of a PDF.
pub fn decode_text_string(bytes: &[u8]) -> String {
    let utf16 = |bytes: &[u8], unit: fn([u8; 2]) -> u16| {
        let (pairs, _) = bytes.as_chunks();
        let units = pairs.iter().copied().map(unit);
        String::from_utf16_lossy(&units.collect::<Vec<_>>())
    };
    let letter = |byte: &u8| {
        let special = byte
            .checked_sub(0x80)
            .and_then(|it| PDF_DOC_LETTERS.chars().nth(it.into()));
        special.unwrap_or(char::from(*byte))
    };
    let text = match bytes {
        [0xFE, 0xFF, rest @ ..] => utf16(rest, u16::from_be_bytes),
        [0xFF, 0xFE, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xEF, 0xBB, 0xBF, rest @ ..] => String::from_utf8_lossy(rest).into_owned(),
        _ => bytes.iter().map(letter).collect(),
    };
    let text = text
        .replace("\r\n", "\n")
        .replace('\r', "\n")
        .replace('\t', " ");
    text.replace(|it: char| it.is_control() && it != '\n', "")
}

/// Replaces ligatures and the shaped forms of Arabic with their letters, and drops the characters
/// that only mean something in one font.
pub fn to_searchable_text(text: &str) -> String {
    let replace = |letter: char| match letter {
        '\u{fb00}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}' => letter.nfkc().collect(),
        '\u{e000}'..='\u{f8ff}' | char::REPLACEMENT_CHARACTER => String::new(),
        _ if letter.is_control() => " ".to_string(),
        _ => letter.to_string(),
    };
    text.chars().map(replace).collect()
}

/// Returns a letter with an accent that TeX has drawn as a glyph of its own, if they are that.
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
    let letter = letter.replace('ı', "i").replace('ȷ', "j");
    letter
        .starts_with(char::is_alphabetic)
        .then(|| letter.chars().chain([combining]).nfc().collect())
}
