//! Decodes text that need not be Unicode, such as a plain CSV file from Excel.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, MACINTOSH, UTF_16LE};

/// Decodes a file. If any of it is not Unicode, also returns the name of the encoding that is
/// guessed for that part.
pub fn decode(bytes: &[u8]) -> (String, Option<&'static str>) {
    let (encoding, bytes) = match (Encoding::for_bom(bytes), bytes) {
        (Some((encoding, length)), _) => (Some(encoding), &bytes[length..]),
        (None, [1..=255, 0, 1..=255, 0, ..]) => (Some(UTF_16LE), bytes),
        _ => (None, bytes),
    };
    if let Some(utf_16) = encoding.filter(|it| !it.is_ascii_compatible()) {
        return (utf_16.decode_without_bom_handling(bytes).0.into(), None);
    }
    if let Ok(text) = str::from_utf8(bytes) {
        return (text.to_string(), None);
    }

    // A file may have been joined from several, so each line is looked at by itself.
    let lines = || bytes.split_inclusive(|byte| b"\r\n".contains(byte));
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    for line in lines().filter(|line| !is_mostly_utf_8(line)) {
        detector.feed(line, false);
    }
    let mut guess = detector.guess(None, Utf8Detection::Deny);
    let legacy_lines: Vec<&[u8]> = lines().filter(|line| !is_mostly_utf_8(line)).collect();
    if is_mac_roman(&legacy_lines.concat(), guess) {
        guess = MACINTOSH;
    }

    // With two bytes for each letter, a whole name can be valid UTF-8 by chance.
    if !guess.is_single_byte()
        && let Some(text) = guess.decode_without_bom_handling_and_without_replacement(bytes)
    {
        return (text.into(), Some(guess.name()));
    }

    let mut text = String::with_capacity(bytes.len());
    for line in lines() {
        if is_mostly_utf_8(line) {
            text += &String::from_utf8_lossy(line);
        } else {
            text += &guess.decode_without_bom_handling(line).0;
        }
    }
    (text, Some(guess.name()))
}

/// Whether a text is from Excel for Mac, whose encoding the detector does not know. Its small
/// letters are capitals or symbols in the others, as in `MŸller`.
fn is_mac_roman(bytes: &[u8], guess: &'static Encoding) -> bool {
    let count_odd_letters = |encoding: &'static Encoding| {
        let text = encoding.decode_without_bom_handling(bytes).0;
        let pairs = text.chars().zip(text.chars().skip(1));
        let is_odd = |letter: char| !letter.is_ascii() && !letter.is_lowercase() && letter != '’';
        pairs
            .filter(|(before, letter)| before.is_alphabetic() && is_odd(*letter))
            .count()
    };
    let n_ascii_letters = bytes
        .iter()
        .filter(|byte| byte.is_ascii_alphabetic())
        .count();
    let is_latin = n_ascii_letters > 2 * bytes.iter().filter(|byte| !byte.is_ascii()).count();
    is_latin && count_odd_letters(MACINTOSH) == 0 && count_odd_letters(guess) > 0
}

/// A line of UTF-8 may have a stray byte, where a program has cut off a cell inside a letter. In
/// other encodings, a few bytes may be valid UTF-8 by chance.
fn is_mostly_utf_8(line: &[u8]) -> bool {
    let (mut n_letters, mut n_errors) = (0, 0);
    for chunk in line.utf8_chunks() {
        n_letters += chunk.valid().chars().filter(|it| !it.is_ascii()).count();
        n_errors += usize::from(!chunk.invalid().is_empty());
    }
    n_errors == 0 || n_errors == 1 && n_letters > 1
}

#[cfg(test)]
mod tests {
    use super::decode;
    use encoding_rs::{GBK, SHIFT_JIS, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252, WINDOWS_1254};

    #[test]
    fn the_plain_csv_of_each_country_keeps_its_names() {
        for (encoding, names) in [
            (WINDOWS_1252, "Šimon O’Neil\nZoë Müller\nFrançois Cœur"),
            (WINDOWS_1250, "Jiří Dvořák\nŠárka Nováková\nTomáš Černý"),
            (WINDOWS_1251, "Иван Петров\nМария Соколова"),
            (WINDOWS_1254, "Ayşe Yılmaz\nÇağrı Doğan\nİpek Şahin"),
            (SHIFT_JIS, "佐藤 さくら\n鈴木 太郎"),
            (GBK, "王伟\n李娜\n张秀英\n谢强\n郑伟"),
            (encoding_rs::MACINTOSH, "Zoë Müller\nRené García"),
        ] {
            let text = format!("name\n{names}\n");
            let bytes = encoding.encode(&text).0;
            assert_eq!(decode(&bytes), (text.clone(), Some(encoding.name())));
        }
    }

    #[test]
    fn unicode_is_not_guessed_at() {
        for bytes in [
            "id é".as_bytes(),
            "\u{feff}id é".as_bytes(),
            b"\xff\xfei\0d\0 \0\xe9\0",
            b"i\0d\0 \0\xe9\0",
        ] {
            assert_eq!(decode(bytes), ("id é".to_string(), None));
        }
        let joined = ["Dvořák\n".as_bytes(), b"M\xfcller\n"].concat();
        assert_eq!(decode(&joined).0, "Dvořák\nMüller\n");
    }
}
