//! Turns a number of days and a format into a date, a time or a duration.
//!
//! Dates are always in the Gregorian calendar, with Latin digits.

use crate::sheet::format_code::{Piece, Section};
use icu_locale::{LanguageIdentifier, LocaleExpander};
use lcid::LanguageId;
use pure_rust_locales::{Locale, locale_match};
use ssfmt::DateSystem;
use ssfmt::date_serial::{serial_to_date, serial_to_weekday};

const SECONDS_PER_DAY: u64 = 86_400;
/// The day after the year 9999.
const DAYS_MAX: f64 = 2_958_466.0;
/// Excel shows at most milliseconds.
const DECIMALS_MAX: usize = 3;

/// Returns the code for Excel's *Long Date* or *Time*. These follow the computer's settings,
/// whatever the rest of their code says, so here they follow the deck's language.
pub fn system_format(section: &Section, language: &str) -> Option<&'static str> {
    let is_long_date = match section.language.as_ref()?.to_lowercase().as_str() {
        "f800" | "x-sysdate" => true,
        "f400" | "x-systime" => false,
        _ => return None,
    };
    let is_american = matches!(language, "en" | "en-US");
    Some(match language.split('-').next()? {
        _ if !is_long_date && is_american => "h:mm:ss AM/PM",
        _ if !is_long_date => "hh:mm:ss",
        _ if is_american => "dddd, mmmm d, yyyy",
        "de" => "dddd, d. mmmm yyyy",
        "cs" | "da" | "fi" | "nb" | "nn" | "no" | "sk" => "dddd d. mmmm yyyy",
        "es" | "pt" => "dddd, d \"de\" mmmm \"de\" yyyy",
        "fr" | "it" | "nl" | "sv" => "dddd d mmmm yyyy",
        "hu" => "yyyy. mmmm d., dddd",
        "ja" | "zh" => "yyyy年m月d日",
        "ko" => "yyyy년 m월 d일 dddd",
        _ => "dddd, d mmmm yyyy",
    })
}

/// Formats `days` without their sign. Returns `None` for a day that does not exist, an unknown
/// code, or names in an unknown language.
pub fn format_date(
    days: f64,
    section: &Section,
    deck_language: &str,
    system: DateSystem,
) -> Option<String> {
    let pieces = &section.pieces;
    let zeros = pieces.iter().find_map(|piece| match piece {
        Piece::Code('0', count) => Some(*count),
        _ => None,
    });
    let n_decimals = zeros.unwrap_or_default();
    if days.abs() >= DAYS_MAX || n_decimals > DECIMALS_MAX {
        return None;
    }
    let ticks_per_second = 10_u64.pow(n_decimals as u32);
    let ticks = (days.abs() * (SECONDS_PER_DAY * ticks_per_second) as f64).round() as u64;
    let seconds = ticks / ticks_per_second;
    let hour = seconds / 3600 % 24;

    let locale = find_locale(section.language.as_deref(), deck_language);
    let day = Day {
        serial: (seconds / SECONDS_PER_DAY) as f64,
        system,
        locale,
        has_day_of_month: (pieces.iter()).any(|it| matches!(it, Piece::Code('d' | 'D', 1 | 2))),
    };

    let mut text = String::new();
    for (index, piece) in pieces.iter().enumerate() {
        text += &match *piece {
            Piece::Elapsed('h', width) => pad(seconds / 3600, width),
            Piece::Elapsed('m', width) => pad(seconds / 60, width),
            Piece::Elapsed(_, width) => pad(seconds, width),
            Piece::AmPm => name_half_of_day(locale, usize::from(hour >= 12)).to_string(),
            Piece::Code('0', _) => format!("{:0n_decimals$}", ticks % ticks_per_second),
            Piece::Code('h' | 'H', width) if pieces.contains(&Piece::AmPm) => {
                pad((hour + 11) % 12 + 1, width)
            }
            Piece::Code('h' | 'H', width) => pad(hour, width),
            Piece::Code('m' | 'M', width @ 1..=2) if is_minute(pieces, index) => {
                pad(seconds / 60 % 60, width)
            }
            Piece::Code('s' | 'S', width) => pad(seconds % 60, width),
            Piece::Code('/', count) => date_separator(locale).to_string().repeat(count),
            // These two are in the dates of ISO 8601.
            Piece::Code('T' | 'Z', 1) => piece.as_literal(),
            Piece::Code(letter, count) if letter.is_ascii_alphabetic() => {
                // A time can be negative, but a day cannot.
                day.format(letter, count).filter(|_| days >= 0.0)?
            }
            _ => piece.as_literal(),
        };
    }
    Some(text)
}

/// A day of the calendar, and how to name it.
struct Day {
    serial: f64,
    system: DateSystem,
    locale: Option<Locale>,
    /// Some languages inflect a month after a day.
    has_day_of_month: bool,
}

impl Day {
    fn format(&self, letter: char, count: usize) -> Option<String> {
        let (year, month, day) = serial_to_date(self.serial, self.system)?;
        let year = u64::try_from(year).ok()?;
        let weekday = serial_to_weekday(self.serial, self.system) as usize - 1;
        let name_month = |names: &[&str], uninflected: Option<&[&str]>| {
            let names = uninflected
                .filter(|_| !self.has_day_of_month)
                .unwrap_or(names);
            names[month as usize - 1].trim().to_string()
        };

        Some(match (letter.to_ascii_lowercase(), count) {
            ('y', 1 | 2) => pad(year % 100, 2),
            // `e` and `b` count years in other calendars, and `g` names their era.
            ('y' | 'e' | 'b', _) => year.to_string(),
            ('g', _) => String::new(),
            ('m', 1 | 2) => pad(month.into(), count),
            ('m', 3) => name_month(
                locale_match!(self.locale? => LC_TIME::ABMON),
                locale_match!(self.locale? => LC_TIME::AB_ALT_MON),
            ),
            ('m', _) => {
                let name = name_month(
                    locale_match!(self.locale? => LC_TIME::MON),
                    locale_match!(self.locale? => LC_TIME::ALT_MON),
                );
                let length = if count == 5 { 1 } else { usize::MAX };
                name.chars().take(length).collect()
            }
            ('d', 1 | 2) => pad(day.into(), count),
            ('d' | 'a', 3) => locale_match!(self.locale? => LC_TIME::ABDAY)[weekday].into(),
            ('d' | 'a', 4..) => locale_match!(self.locale? => LC_TIME::DAY)[weekday].into(),
            _ => return None,
        })
    }
}

/// Returns what a `/` stands for, unless it is quoted or escaped: a dot in German, for example.
fn date_separator(locale: Option<Locale>) -> char {
    let pattern = locale.map_or("", |locale| locale_match!(locale => LC_TIME::D_FMT));
    // `%-d` is a day without a leading zero.
    let pattern = pattern.replace("%-", "%");
    pattern
        .chars()
        .find(|it| "./-".contains(*it))
        .unwrap_or('/')
}

fn pad(number: u64, width: usize) -> String {
    format!("{number:0width$}", width = width.min(2))
}

fn name_half_of_day(locale: Option<Locale>, half: usize) -> &'static str {
    let own = locale.map(|locale| locale_match!(locale => LC_TIME::AM_PM)[half]);
    own.filter(|name| !name.is_ascii())
        .unwrap_or(["AM", "PM"][half])
}

/// `m` is a minute after hours or before seconds, and otherwise a month.
fn is_minute(pieces: &[Piece], index: usize) -> bool {
    let unit = |piece: &Piece| match piece {
        Piece::Code(letter, _) | Piece::Elapsed(letter, _) if letter.is_ascii_alphabetic() => {
            Some(letter.to_ascii_lowercase())
        }
        _ => None,
    };
    pieces[..index].iter().rev().find_map(unit) == Some('h')
        || pieces[index + 1..].iter().find_map(unit) == Some('s')
}

/// Finds the names of months and days in the language of a format, or else in that of the deck.
fn find_locale(of_format: Option<&str>, of_deck: &str) -> Option<Locale> {
    // Excel may add a calendar: after a comma, or in the high bits of an ID.
    let named = of_format.and_then(|it| it.split(',').next());
    let tag = match named.map(|it| (it, u32::from_str_radix(it, 16))) {
        Some((_, Ok(id))) => {
            // Excel has IDs of its own, such as FC19. Their lowest ten bits name the language.
            let mut known = [0xffff, 0x3ff].into_iter();
            let language = known.find_map(|mask| <&LanguageId>::try_from(id & mask).ok());
            language.map_or(of_deck, |it| it.name)
        }
        Some((tag, Err(_))) => tag.split("-x-").next()?,
        None => of_deck,
    };

    let own: LanguageIdentifier = tag.parse().ok()?;
    let without_region = LanguageIdentifier::from(own.language);
    [own, without_region].into_iter().find_map(|mut tag| {
        LocaleExpander::new_extended().maximize(&mut tag);
        let name = format!("{}_{}", tag.language, tag.region?);
        Locale::try_from(name.as_str()).ok()
    })
}
