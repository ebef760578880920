//! Tests the built-in texts of pages, in Synod's own languages and in others.

use diagnostic::{Diagnostics, Source};
use generator::page::templates::built_in;
use support::deck::{HEADER, make_inputs, try_build};
use synod::site::Inputs;
use words::{self, Words};

const SCENES: &str = "[scene.one]\nslides = [1]\nprotocol = \"single\"\n\
    cast = { client = 1, server = 1 }\nfaults = [\"kill\"]\ndemo = [\"client 1\"]\n";

/// Returns a deck in a language, optionally with its own file of built-in texts.
fn deck_in_language(language: &str, custom_words: Option<&str>) -> Inputs {
    let slides = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tC\tD\t1\t1\t1\t1\n");
    let mut deck = make_inputs(slides.as_bytes(), SCENES);
    let protocol = include_bytes!("../kept/bank/content/protocols/single.protocol").to_vec();
    deck.content
        .files
        .insert("protocols/single.protocol".to_string(), protocol);
    let settings = format!("title = \"T\"\nlanguage = \"{language}\"\n");
    deck.content
        .files
        .insert("deck.toml".to_string(), settings.into_bytes());
    if let Some(custom_words) = custom_words {
        let file = words::language_file_path(language.split('-').next().expect("there is a part"));
        deck.templates
            .files
            .insert(file, custom_words.as_bytes().to_vec());
    }
    deck
}

fn english_words_toml() -> String {
    built_in::template_files()[&words::language_file_path("en")]
        .text
        .clone()
}

fn build_page_and_messages(deck: &Inputs) -> (String, String) {
    let (site, messages) = try_build(deck);
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    (site.files["1.html"].text(), messages)
}

#[test]
fn a_deck_speaks_its_language() {
    for (language, overview, undo, damaged) in [
        ("en", "Overview", "Undo", "This link is broken."),
        ("en-GB", "Overview", "Undo", "This link is broken."),
        (
            "de",
            "Übersicht",
            "Rückgängig",
            "Dieser Link ist beschädigt.",
        ),
        (
            "fr-CA",
            "Vue d’ensemble",
            "Annuler",
            "Ce lien est endommagé.",
        ),
        (
            "es",
            "Vista general",
            "Deshacer",
            "Este enlace está dañado.",
        ),
    ] {
        let (page, messages) = build_page_and_messages(&deck_in_language(language, None));
        assert!(
            !messages.contains("the controls are in English"),
            "{messages}"
        );
        assert!(page.contains(&format!("<html lang=\"{language}\" dir=\"ltr\">")));
        assert!(page.contains(&format!(">{overview}<")), "{language}");
        assert!(page.contains(&format!(">{undo}<")), "{language}");
        assert!(page.contains(&format!("\"{damaged}\"")), "{language}");
    }
}

#[test]
fn an_untranslated_language_falls_back_to_english_with_a_warning() {
    let (page, messages) = build_page_and_messages(&deck_in_language("it", None));
    assert!(page.contains(">Overview<"));
    assert!(messages.contains("deck.toml:2:12"), "{messages}");
    assert!(
        messages.contains("the controls are in English, because there is no translation for `it`"),
        "{messages}"
    );
    assert!(messages.contains("words/it.toml"), "{messages}");
}

/// A right-to-left page is mirrored. English fallback texts in it are wrapped in Unicode isolates,
/// so that they read correctly.
#[test]
fn a_deck_is_written_in_the_direction_of_its_language() {
    let own = english_words_toml();
    for (language, own, next) in [
        (
            "he",
            None,
            "\u{2066}Next\u{2069} <span aria-hidden=\"true\">←</span>",
        ),
        (
            "he",
            Some(own.as_str()),
            "Next <span aria-hidden=\"true\">←</span>",
        ),
        ("it", None, "Next <span aria-hidden=\"true\">→</span>"),
    ] {
        let (page, _) = build_page_and_messages(&deck_in_language(language, own));
        let direction = if language == "he" { "rtl" } else { "ltr" };
        assert!(page.contains(&format!("<html lang=\"{language}\" dir=\"{direction}\">")));
        let spoken = if own.is_some() { language } else { "en" };
        assert!(
            page.contains(&format!("<div class=\"controls\" lang=\"{spoken}\">")),
            "{spoken}"
        );
        assert!(page.contains(&format!(">{next}")), "{language}: {next}");
    }
}

#[test]
fn a_deck_can_supply_the_texts_of_its_language() {
    let own = english_words_toml().replace("\"Overview\"", "\"Panor'amica <b>\"");
    let (page, messages) = build_page_and_messages(&deck_in_language("it-CH", Some(&own)));
    assert!(
        !messages.contains("the controls are in English"),
        "{messages}"
    );
    assert!(
        page.contains(">Panor&#x27;amica &lt;b&gt;<") || page.contains("Panor&#39;amica &lt;b")
    );
}

#[test]
fn words_in_a_script_cannot_end_it() {
    let text = "\"'`${</script><!--\\";
    let own =
        english_words_toml().replace("\"Explore: steps, diagram, code\"", &format!("{text:?}"));
    let (page, _) = build_page_and_messages(&deck_in_language("it", Some(&own)));
    let (_, told) = page
        .split_once("\"key_explore\":")
        .expect("the player says it");
    assert!(
        told.starts_with(&format!("{text:?}").replace('<', "\\u003c")),
        "{told:.99}"
    );
}

/// Returns the file of English texts without this line.
fn english_words_without(line: &str) -> String {
    let text = english_words_toml();
    assert!(text.contains(line), "{line}");
    text.replace(line, "")
}

/// An author's translation still works after a text has been added.
#[test]
fn a_text_without_a_translation_is_in_english() {
    let own = english_words_without("undo = \"Undo\"\n").replace("\"Overview\"", "\"Panoramica\"");
    let (page, messages) = build_page_and_messages(&deck_in_language("it", Some(&own)));
    assert!(page.contains(">Panoramica<") && page.contains(">Undo<"));
    assert!(messages.contains("not translated: `undo`"), "{messages}");
    assert!(
        messages.contains("words/it.toml") && messages.contains("= help: "),
        "{messages}"
    );
}

/// New texts may be translated later, but before a release.
#[test]
#[ignore = "needed for a release: tests/run full"]
fn all_texts_are_translated_into_our_languages() {
    let files = built_in::template_files();
    for language in words::available_languages(files.keys()) {
        let mut found = Diagnostics::new();
        built_in::load_words_for_language(language, &files, &mut found);
        assert!(found.is_empty(), "{found:?}");
    }
}

#[test]
fn every_mistake_in_words_has_a_place_and_a_remedy() {
    for (own, expected) in [
        (
            english_words_without("other = \"{n} minutes\"\n"),
            "`minutes_to_read` is missing the plural form `other`",
        ),
        (
            english_words_toml().replace("one = \"{n} minute\"", "uno = \"{n} minute\""),
            "unknown plural form",
        ),
    ] {
        let (site, messages) = try_build(&deck_in_language("it", Some(&own)));
        assert!(site.is_none(), "{expected}: it is built");
        assert!(
            messages.contains(expected),
            "not {expected}, but {messages:.3000}"
        );
        assert!(
            messages.contains("words/it.toml") && messages.contains("= help: "),
            "{messages}"
        );
    }
}

#[test]
fn a_complete_translation_may_have_further_texts() {
    let own = english_words_toml().replace("\nundo = ", "\nat_rest = \"Basta.\"\nundo = ");
    assert!(own.contains("Basta."));
    let (site, messages) = try_build(&deck_in_language("it", Some(&own)));
    assert!(site.is_some() && messages.is_empty(), "{messages}");
}

/// A translation may be out of date: a text may have been removed, or its placeholders changed.
#[test]
fn a_text_that_pages_cannot_use_is_a_warning() {
    let (minute, minutes) = ("\"{n} minute\"", "\"{n} minutes\"");
    for (own, expected, shown) in [
        (
            english_words_toml().replace("\nundo = ", "\nundone = "),
            "no page uses `undone`",
            "\"Undo\"",
        ),
        (
            english_words_toml().replace("{who} crashes", "{whom} esplode"),
            "wrong placeholders in `crashes`: expected {who}",
            "\"{who} crashes",
        ),
        // One plural form may leave out the number, but not all of them.
        (
            english_words_toml()
                .replace(minute, "\"un minuto\"")
                .replace(minutes, "\"minuti\""),
            "wrong placeholders in `minutes_to_read`: expected {n}",
            "",
        ),
        (
            english_words_toml().replace("{who} crashes", "si rompe"),
            "wrong placeholders in `crashes`: expected {who}",
            "\"si rompe",
        ),
        (
            english_words_without("undo = \"Undo\"\n") + "[counted.undo]\nother = \"a\"\n",
            "is in the wrong table",
            ">Undo<",
        ),
    ] {
        let (page, messages) = build_page_and_messages(&deck_in_language("it", Some(&own)));
        assert!(
            messages.contains(expected),
            "not {expected}, but {messages:.3000}"
        );
        assert!(!messages.contains("error: "), "{messages}");
        assert!(
            messages.contains("words/it.toml") && messages.contains("= help: "),
            "{messages}"
        );
        assert!(page.contains(shown), "{expected}: no {shown}");
    }
}

#[test]
fn a_number_selects_the_plural_form_of_the_language() {
    let forms =
        "one = \"{n} minuta\"\nfew = \"{n} minuty\"\nmany = \"{n} minut\"\nother = \"{n} minuty\"";
    let own = english_words_toml().replace("one = \"{n} minute\"\nother = \"{n} minutes\"", forms);
    let source = |text: &str| Source::new("a", text);
    let mut found = Diagnostics::new();
    let polish = Words::parse(
        "pl",
        &source(&own),
        &source(&english_words_toml()),
        &mut found,
    );
    assert!(found.is_empty());
    let french = built_in::load_words_for_language("fr", &built_in::template_files(), &mut found);
    for (words, n, expected) in [
        (&polish, 1, "1 minuta"),
        (&polish, 3, "3 minuty"),
        (&polish, 12, "12 minut"),
        (&french, 0, "0 minute"),
        (&french, 2, "2 minutes"),
    ] {
        assert_eq!(
            words.format_plural("minutes_to_read", n, &n.to_string()),
            expected
        );
    }
}
