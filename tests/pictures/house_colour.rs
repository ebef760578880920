//! Tests the key `colour` at the top of `deck.toml`.

use draw::style::theme::{contrast_ratio, parse_colour, resolve_light_dark};
use support::deck::{build_or_panic, make_inputs, page_html, try_build};
use synod::site::Inputs;

fn deck_with(settings: &str) -> Inputs {
    let scenes = "[scene.one]\ncast = { acceptor = 1 }\n";
    let mut inputs = make_inputs(b"title\tsubtitle\tscene\nA\t- a point\tone\n", scenes);
    (inputs.content.files).insert("deck.toml".into(), settings.into());
    inputs
}

/// Returns the value that a page has for the deck's house colour.
fn house_colour(colour: &str, page: &str) -> String {
    let site = build_or_panic(&deck_with(&format!("colour = \"{colour}\"")));
    let html = page_html(&site, page);
    let (_, rest) = html.split_once(":root { --house: ").expect("it is set");
    rest[..rest.find(';').expect("it ends")].to_string()
}

#[test]
fn a_house_colour_is_legible_in_both_modes_and_changes_only_if_it_must() {
    let backgrounds = [["#f8f7f4", "#ffffff"], ["#14161a", "#2d3138"]];
    for code in ["#8c1515", "#ffd100", "#00205b", "#000", "#fff"] {
        let modes = resolve_light_dark(&house_colour(code, "index.html"));
        for (colour, backgrounds) in modes.iter().zip(backgrounds) {
            for background in backgrounds {
                let parse = |code| parse_colour(code).expect("it is a code");
                let ratio = contrast_ratio(parse(colour), parse(background));
                assert!(ratio >= 4.5, "{code} is {colour} on {background}");
            }
        }
    }
    for page in ["index.html", "print.html"] {
        assert!(house_colour("#8c1515", page).starts_with("light-dark(#8c1515,"));
    }
}

#[test]
fn a_house_colour_can_be_named_like_that_of_a_role() {
    assert_eq!(house_colour("blue", "index.html"), "var(--client)");
}

#[test]
fn an_invalid_house_colour_has_a_position_and_a_remedy() {
    let (site, messages) = try_build(&deck_with("colour = \"8c1515\""));
    assert!(site.is_none());
    for expected in [
        "not a valid house colour",
        "deck.toml:1:",
        "before the code: `#8c1515`",
    ] {
        assert!(messages.contains(expected), "{messages}");
    }
}

#[test]
fn a_house_colour_of_a_theme_is_checked_for_contrast() {
    let mut inputs = deck_with("theme = \"ours\"");
    let theme = ":root { --paper: light-dark(#fff, #000); --house: #8c1515; }";
    (inputs.templates.files).insert("theme/ours.css".into(), theme.into());
    inputs.extras.advice = true;
    let (_, messages) = try_build(&inputs);
    assert!(
        messages.contains("`house` on `paper`") && messages.contains("in dark mode"),
        "{messages}"
    );
}

#[test]
fn a_setting_at_the_end_of_the_file_has_to_move_to_its_top() {
    for (header, line) in [
        ("[value]", "colour = '#8c1515'"),
        ("[value]", "colour = 'blue'"),
        ("[value]", "title = 'Lecture 3'"),
        ("[value]", "stories = false"),
        ("[value.yes]", "author = 'Ada'"),
        ("[role]", "colour = 'blue'"),
        ("[role.acceptor]", "footer = 'May'"),
        ("[columns]", "logo = 'logo.svg'"),
    ] {
        let (site, messages) = try_build(&deck_with(&format!("{header}\n{line}\n")));
        assert!(site.is_none(), "{line} builds in {header}");
        assert!(
            messages.contains(&format!("stands in `{header}`")),
            "{messages}"
        );
        assert_eq!(messages.matches("error:").count(), 1, "{messages}");
    }
}

#[test]
fn a_table_keeps_its_own_keys_that_are_named_like_settings() {
    for settings in [
        "[value]\nchange = 'green'",
        "[value]\ncolour = { colour = 'green' }",
        "[role.acceptor]\ncolour = 'blue'",
        "[columns]\ntitle = 'title'",
    ] {
        let (site, messages) = try_build(&deck_with(settings));
        assert!(site.is_some(), "{messages}");
    }
}
