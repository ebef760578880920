//! Tests which parts of a deck have its house colour.

use serde_json::json;
use std::fs;
use support::browser::decks::{build_with_settings, file_url, repository_root};
use support::browser::engine::Browser;

const SLIDES: &str = "title\tsubtitle\tscene\n\tAt home\t\n\
                      Rye\t- a point<br><br>| a | b |<br>|---|---|<br>| c | d |\t\n\
                      Roles\tAn <span class='acceptor'>acceptor</span>\tone\n";
const SCENES: &str = "[scene.one]\ncast = { acceptor = 1 }\n";
const THEME: &str = include_str!("../../../templates/theme/calm.css");

const INK: &str = "rgb(28, 31, 36)";
const PURPLE: &str = "rgb(112, 56, 200)";
const RED: &str = "rgb(140, 21, 21)";
const GREEN: &str = "rgb(0, 102, 0)";

pub async fn house_colour_changes_the_accents_and_no_role(browser: &mut Browser) {
    let red = "colour = '#8c1515'";
    for (name, setting, property, [accent, button, role]) in [
        ("house-none", "", "", [PURPLE, INK, PURPLE]),
        ("house-role", "", "--acceptor: #060", [GREEN, INK, GREEN]),
        ("house-theme", "", "--house: #060", [GREEN, GREEN, PURPLE]),
        ("house-deck", red, "--house: #060", [RED, RED, PURPLE]),
    ] {
        let themes = repository_root().join(format!("target/browser-tests/{name}/templates/theme"));
        let theme = format!("{THEME}\n:root {{ {property} }}\n");
        fs::create_dir_all(&themes).expect("target can be written");
        fs::write(themes.join("ours.css"), theme).expect("target can be written");
        let settings = format!("title = 'Bread'\ntheme = 'ours'\n{setting}\n");
        let folder = build_with_settings(name, &settings, SLIDES, SCENES, &[], &[]);

        for (page, selector, pseudo, property, expected) in [
            ("index.html", "h1", "", "backgroundColor", accent),
            (
                "index.html",
                ".ways > .begin",
                "",
                "backgroundColor",
                button,
            ),
            ("2.html", ".caption li", "::marker", "color", accent),
            ("2.html", ".caption th", "", "color", accent),
            ("2.html", "a[rel=next]", "", "backgroundColor", button),
            ("one.html", ".caption .acceptor", "", "color", role),
            ("print.html#4", ".caption th", "", "color", accent),
        ] {
            browser.open(&file_url(&folder, page)).await;
            let element = format!("document.querySelector('{selector}')");
            let colour = format!("getComputedStyle({element}, '{pseudo}').{property}");
            assert_eq!(
                browser.eval(&colour).await,
                json!(expected),
                "{name}: {selector}"
            );
        }
    }
}
