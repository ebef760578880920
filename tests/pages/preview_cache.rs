//! Tests that the slides which `synod watch` renders before the full build equal those of the full
//! build. Otherwise the browser would load them twice, and show something wrong in between.

use crate::pages::markup::bank_deck;
use generator::site::SceneCache;
use generator::site::preview::PreviewCache;
use std::sync::Arc;
use support::deck::build_or_panic;
use support::suite::quick_or_full;
use synod::site::Inputs;

/// Replaces a text in a file of a deck.
fn replace_in_file(deck: &mut Inputs, file: &str, old: &str, new: &str) {
    let bytes = deck.content.files.get_mut(file).expect("it is there");
    let text = String::from_utf8_lossy(bytes);
    assert!(text.contains(old), "{file} has no `{old}`");
    *bytes = text.replace(old, new).into();
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn previews_equal_the_full_build_after_every_change() {
    let mut deck = bank_deck();
    let translation = "text\ttranslation\nclient\tKunde\n".into();
    let files = &mut deck.content.files;
    files.insert("translations/de.tsv".to_string(), translation);
    // Each change costs a full build in two languages, so the quick suite keeps two slides.
    let table = String::from_utf8_lossy(&files["slides.tsv"]).into_owned();
    let is_needed = |row: &&str| {
        ["page", "0\t", "22\t"]
            .iter()
            .any(|start| row.starts_with(start))
    };
    let rows: Vec<&str> = table.lines().filter(is_needed).collect();
    files.insert(
        "slides.tsv".into(),
        quick_or_full(rows.join("\n"), table.clone()).into(),
    );

    let (mut previews, mut baked) = (PreviewCache::default(), SceneCache::default());
    for (page, file, old, new) in [
        ("22.html", "deck.toml", "title = \"", "title = \"New: "),
        ("22.html", "slides.tsv", " the ", " THE "),
        ("22.html", "scenes.toml", "say = \"", "say = \"So: "),
        ("index.html", "slides.tsv", " THE ", " the "),
        ("de/22.html", "slides.tsv", " the ", " THE "),
        ("de/22.html", "slides.tsv", " THE ", " the "),
        ("de/22.html", "translations/de.tsv", "Kunde", "Kundin"),
    ] {
        replace_in_file(&mut deck, file, old, new);
        let open = [page.into(), "overview.html".into()];
        let slides = previews.render_slides(&Arc::new(deck.clone()), &open, &mut baked);

        assert_eq!(slides.len(), 1, "{page} after {new}");
        let site = build_or_panic(&deck);
        assert!(
            slides[page].contents == *site.all_files()[page],
            "{page} after {new}"
        );
    }
}

#[test]
fn a_deck_with_an_error_has_no_previews() {
    let (mut deck, mut previews) = (bank_deck(), PreviewCache::default());
    let open = ["1.html".to_string()];
    for (old, new, n_slides) in [
        ("\n9\t", "\n9\t", 1),
        ("\n9\t", "\nx\t", 0),
        ("\nx\t", "\n9\t", 1),
    ] {
        replace_in_file(&mut deck, "slides.tsv", old, new);
        let inputs = Arc::new(deck.clone());
        let slides = previews.render_slides(&inputs, &open, &mut SceneCache::default());
        assert_eq!(slides.len(), n_slides, "{new}");
    }
}
