//! Tests translated decks: `synod translate`, and builds with a table in `translations/`.

use std::fs;
use std::path::Path;
use support::command::{run_synod, stdout_and_stderr};
use support::deck::{build_or_panic, make_inputs, try_build};
use tempfile::TempDir;
use verify::SearchMode;

const SCENES: &str = "[scene.pay]\nprotocol = \"pay\"\ncast = { client = 1, server = 1 }\n\
    drive = \"auto\"\nstory = [\n  { say = \"The client **pays**.\", do = \"client 1\", \
    until = \"rest\" },\n]\nguess = [\n  { say = \"Once\", when = \"server(1).paid = 1\" },\n  \
    { say = \"Never\", when = \"server(1).paid = 0\" },\n]\n";
const PROTOCOL: &str = "role client\n    asked = no or yes  \"asked\"\n    action pay by hand\n        \
    when asked = no\n        asked = yes\n        send money() to servers as \"a coin\"\n        \
    say \"{self} pays.\"\nrole server\n    paid = 0  \"paid\"\n    on money() from c\n        \
    when paid = 0\n        paid = 1\n";
const SLIDES: &str = "title\tquestion\theadline\tsubtitle\tscene\nPaying\tHow often?\tOnce only\t\
    See [here](pay).\t\nPaying\tHow often?\tOnce only\tLook.\tpay\n";

/// Writes a small deck to a temporary folder.
fn create_deck_folder() -> TempDir {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let content = folder.path().join("content");
    fs::create_dir_all(content.join("protocols")).expect("it can be made");
    for (name, text) in [
        ("deck.toml", "title = \"Paying\"\nfooter = \"A lecture\"\n"),
        ("slides.tsv", SLIDES),
        ("scenes.toml", SCENES),
        ("protocols/pay.protocol", PROTOCOL),
    ] {
        fs::write(content.join(name), text).expect("it can be written");
    }
    folder
}

fn read_text(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

#[test]
fn a_deck_is_in_two_languages_once_its_texts_are_translated() {
    let folder = create_deck_folder();
    let path = |name: &str| folder.path().join(name);
    let (out, _) = stdout_and_stderr(&run_synod(folder.path(), &["translate", "de"]));
    assert!(
        out.contains("content/translations/de.tsv has 19 texts to translate"),
        "{out}"
    );
    let table = read_text(&path("content/translations/de.tsv"));
    // Each text appears once, and says on which slide it is.
    let texts: Vec<&str> = table.lines().skip(1).map(|line| line.trim_end()).collect();
    let expected = [
        "\tPaying",
        "\tA lecture",
        "1\tOnce only",
        "1\tHow often?",
        "1\tSee [here](pay).",
        "2\tLook.",
        "2\tThe client **pays**.",
        "2\tOnce",
        "2\tNever",
    ];
    assert_eq!((texts.len(), &texts[..9]), (19, &expected[..]), "{table}");
    // The same command adds nothing twice.
    let (out, _) = stdout_and_stderr(&run_synod(folder.path(), &["translate", "de"]));
    assert!(out.contains("has 19 texts to translate"), "{out}");
    assert_eq!(read_text(&path("content/translations/de.tsv")), table);
    let (_, advice) = stdout_and_stderr(&run_synod(folder.path(), &["check"]));
    assert!(
        advice.contains("`Paying` and 18 more have no translation"),
        "{advice}"
    );
    let translated = [
        ("Paying", "Bezahlen"),
        ("A lecture", "Eine Vorlesung"),
        ("How often?", "Wie oft?"),
        ("Once only", "Nur einmal"),
        ("See [here](pay).", "Siehe [hier](pay)."),
        ("Look.", "Sieh hin."),
        ("The client **pays**.", "Der Kunde **zahlt**."),
        ("Once", "Einmal"),
        ("Never", "Niemals"),
        ("client", "Kunde"),
        ("clients", "Kunden"),
        ("server", "Server"),
        ("a coin", "eine Münze"),
        ("{self} pays.", "{self} zahlt."),
        ("paid", "bezahlt"),
        ("asked", "gefragt"),
        ("no", "noch nicht"),
        ("yes", "schon"),
    ];
    let mut whole = table;
    for (text, translation) in translated {
        whole = whole.replace(
            &format!("\t{text}\t\n"),
            &format!("\t{text}\t{translation}\n"),
        );
    }
    fs::write(path("content/translations/de.tsv"), whole).expect("it can be written");
    let output = run_synod(folder.path(), &["-q"]);
    assert!(output.status.success(), "{}", stdout_and_stderr(&output).1);
    let [own, other] = ["dist/pay.html", "dist/de/pay.html"].map(|name| read_text(&path(name)));
    assert!(own.contains("<html lang=\"en\"") && other.contains("<html lang=\"de\""));
    for (text, translation) in translated
        .iter()
        .skip(1)
        .filter(|it| !it.0.contains(['[', '*']))
    {
        if ["{self} pays.", "client", "clients", "server"].contains(text) {
            continue;
        }
        assert!(
            other.contains(translation) && !own.contains(translation),
            "{translation}"
        );
        assert!(own.contains(text), "{text}");
    }
    assert!(other.contains("Der Kunde <strong>zahlt</strong>.") && other.contains("Kunde zahlt."));
    assert!(own.contains(">no</text>") && other.contains(">noch nicht</text>"));
    assert!(own.contains("href=\"de/pay.html\">Deutsch</a>"));
    assert!(other.contains("href=\"../pay.html\">English</a>"));
    assert!(
        read_text(&path("dist/de/index.html")).contains("Siehe <a href=\"pay.html\">hier</a>.")
    );
    fs::remove_dir_all(path("content/translations")).expect("it is there");
    assert!(run_synod(folder.path(), &["-q"]).status.success());
    assert!(path("dist/pay.html").exists() && !path("dist/de").exists());
}

#[test]
fn a_text_that_has_changed_is_translated_again() {
    let folder = create_deck_folder();
    let table = folder.path().join("content/translations/fr.csv");
    fs::create_dir(table.parent().expect("it has one")).expect("it is new");
    fs::write(
        &table,
        "text,translation\nPayin,Payer\nLook.,Voir <svg>là</svg>\n",
    )
    .expect("written");
    let (_, advice) = stdout_and_stderr(&run_synod(folder.path(), &["check"]));
    for expected in [
        "translations/fr.csv:2:1",
        "it may have changed to `Paying`",
        "translations/fr.csv:3:12",
    ] {
        assert!(advice.contains(expected), "{expected}: {advice}");
    }
    fs::write(&table, "text,translation\nPayin,Payer\nLook.,Voir\n").expect("written");
    let before = read_text(&table);
    let (out, _) = stdout_and_stderr(&run_synod(folder.path(), &["translate", "fr"]));
    assert!(
        out.starts_with("copy these rows to the end of content/translations/fr.csv"),
        "{out}"
    );
    assert!(
        out.contains("\nPaying\t\n") && !out.contains("Look."),
        "{out}"
    );
    assert_eq!(read_text(&table), before);
}

#[test]
fn a_translation_has_its_own_mistakes() {
    let mut deck = make_inputs(
        SLIDES
            .replace("\tpay\n", "\t\n")
            .replace("(pay)", "(2.html)")
            .as_bytes(),
        "",
    );
    let table = b"text\ttranslation\nLook.\tSieh [dort](nirgends.pdf).\n".to_vec();
    deck.content
        .files
        .insert("translations/de.tsv".to_string(), table);
    let (site, messages) = try_build(&deck);
    assert!(site.is_none() && messages.contains("1 error"), "{messages}");
    assert!(
        messages.contains("content/translations/de.tsv:2:"),
        "{messages}"
    );
}

/// An author who writes German slides may not have set `language`, whose default is English.
#[test]
fn translating_a_deck_into_its_own_language_is_refused() {
    let folder = create_deck_folder();
    let (_, messages) = stdout_and_stderr(&run_synod(folder.path(), &["translate", "en"]));
    assert!(
        messages.contains("the deck is already written in `en`"),
        "{messages}"
    );
    assert!(!folder.path().join("content/translations").exists());
}

#[test]
fn texts_that_begin_like_formulas_stay_texts_in_a_translation() {
    let folder = create_deck_folder();
    let path = |name: &str| folder.path().join("content").join(name);
    let slides = "title,subtitle\n=> wins,\"- a\n- b\"\n@all,''=' is equal\n";
    fs::write(path("slides.tsv"), slides).expect("it can be written");
    fs::remove_file(path("scenes.toml")).expect("it is there");

    assert!(
        run_synod(folder.path(), &["translate", "de"])
            .status
            .success()
    );
    let table = read_text(&path("translations/de.tsv"));
    for cell in ["'=> wins", "\"'- a\n- b\"", "'@all", "''=' is equal"] {
        assert!(table.contains(&format!("\t{cell}\t\n")), "{cell}: {table}");
    }

    let table = table.replace("\t\n", "\t'+49\n");
    fs::write(path("translations/de.tsv"), table).expect("it can be written");
    let (out, _) = stdout_and_stderr(&run_synod(folder.path(), &["translate", "de"]));
    assert!(out.contains("all texts are already translated"), "{out}");
    assert!(run_synod(folder.path(), &["-q"]).status.success());
    assert!(read_text(&folder.path().join("dist/de/2.html")).contains(">+49<"));
}

#[test]
fn new_rows_of_a_translation_are_written_like_the_others() {
    let folder = create_deck_folder();
    let table = folder.path().join("content/translations/de.tsv");
    fs::create_dir(table.parent().expect("it has one")).expect("it is new");
    let utf16 =
        |text: &str| -> Vec<u8> { text.encode_utf16().flat_map(u16::to_le_bytes).collect() };
    let before = "\u{feff}text;translation\r\nLook.;Sieh hin.";
    fs::write(&table, utf16(before)).expect("it can be written");

    assert!(
        run_synod(folder.path(), &["translate", "de"])
            .status
            .success()
    );
    let after = fs::read(&table).expect("it can be read");
    assert!(after.starts_with(&utf16(&format!("{before}\r\nPaying;\r\n"))));
}

#[test]
fn a_translation_that_excel_saved_as_text_is_reported() {
    let folder = create_deck_folder();
    let translations = folder.path().join("content/translations");
    fs::create_dir(&translations).expect("it can be made");
    for name in ["de.txt", "readme.txt"] {
        fs::write(translations.join(name), "text\ttranslation\n").expect("it can be written");
    }

    let output = run_synod(folder.path(), &["check"]);
    let (_, messages) = stdout_and_stderr(&output);
    assert!(output.status.success(), "{messages}");
    assert!(messages.contains("`translations/de.tsv`"), "{messages}");
    assert!(!messages.contains("readme"), "{messages}");
}

#[test]
fn a_story_on_a_cover_is_reported() {
    let mut deck = make_inputs(b"title\tsubtitle\tscene\n\t\tpay\n", SCENES);
    let files = &mut deck.content.files;
    files.insert("protocols/pay.protocol".into(), PROTOCOL.into());
    let (site, messages) = try_build(&deck);
    assert!(site.is_some(), "{messages}");
    assert!(messages.contains("ignores the sentences"), "{messages}");
}

#[test]
fn the_player_gets_the_translations_of_what_registers_hold() {
    let page = build_with_translation("title\tsubtitle\tscene\nOne\t\tpay\n", "busy\tfleißig\n").0;
    assert!(page.contains("\"busy\":\"fleißig\""));
}

#[test]
fn the_translation_of_a_hidden_slide_is_still_needed() {
    let slides = "title\tsubtitle\tscene\thidden\nOne\t\tpay\t\nTwo\tLater.\t\t1\n";
    let messages = build_with_translation(slides, "Two\tZwei\nLater.\tSpäter.\nGone\tWeg\n").1;
    assert_eq!(messages.matches("is no longer in").count(), 1, "{messages}");
}

/// Otherwise `synod watch` would wait for them for ever, and call every export a draft.
#[test]
fn the_searches_that_only_a_translation_needs_are_kept() {
    let scenes = "[scene.pay]\nprotocol = \"pay\"\ncast = { client = 1, server = 1 }\n\
                  drive = \"network\"\nstart = [\"client 1\"]\n";
    let mut deck = make_inputs(b"title\tsubtitle\tscene\nOne\t\tpay\n", scenes);
    let protocol = format!("{PROTOCOL}invariant once\n    all s in servers: s.paid <= 1\n");
    let translation = "text\ttranslation\na coin\teine Münze\n";
    let files = &mut deck.content.files;
    files.insert("protocols/pay.protocol".into(), protocol.into());
    deck.searches = SearchMode::Run;
    let n_original = build_or_panic(&deck).checks.lines().count();

    let files = &mut deck.content.files;
    files.insert("translations/de.tsv".into(), translation.into());
    deck.checks = build_or_panic(&deck).checks;
    assert_eq!(deck.checks.lines().count(), n_original + 1);
    deck.searches = SearchMode::CachedOnly;
    assert_eq!(build_or_panic(&deck).translations["de"].unsearched, 0);
}

/// Builds a deck with these rows in its German translation. Returns the first German page and the
/// warnings.
fn build_with_translation(slides: &str, rows: &str) -> (String, String) {
    let mut deck = make_inputs(slides.as_bytes(), SCENES);
    deck.extras.advice = true;
    let files = &mut deck.content.files;
    let protocol = PROTOCOL.replace("= no", "= idle").replace("yes", "busy");
    files.insert("protocols/pay.protocol".into(), protocol.into());
    let table = format!("text\ttranslation\n{rows}");
    files.insert("translations/de.tsv".into(), table.into());

    let (site, messages) = try_build(&deck);
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    (site.translations["de"].files["index.html"].text(), messages)
}
