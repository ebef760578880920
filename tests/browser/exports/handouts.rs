//! Tests which moment of a story each layout of the handout shows.

use support::browser::decks::{build_test_deck, file_url};
use support::browser::engine::Browser;

const SLIDES: &str = "title\tquestion\tsubtitle\tscene\nWriting\t\tA server.\tplain\n\
                      Asking\tWhich fruit?\tA server.\tasking\nWhich one?\t\tA server.\ttitled\n";
const SCENE: &str = r#"
cast = { client = 1, server = 1 }
registers = { server = { fruit = "blank" } }
story = [
  { say = "It is asked.", do = "client > server: write", ask = true },
  { say = "It is stored.", do = "server: fruit = apricot" },
]
"#;

pub async fn several_slides_on_a_sheet_show_how_their_stories_end(browser: &mut Browser) {
    let scenes = ["plain", "asking", "titled"].map(|name| format!("[scene.{name}]{SCENE}"));
    let folder = build_test_deck("handout-endings", SLIDES, &scenes.concat());
    browser.open(&file_url(&folder, "print.html")).await;

    let visible_texts = "[...document.querySelectorAll('.sheet[id]')].map((sheet) =>
        [...sheet.querySelectorAll('text, figcaption, .lead-in')]
            .filter((part) => part.getBoundingClientRect().width)
            .map((part) => part.textContent).join(' '))";
    for layout in ["2", "4", "6", "slides", "quiz", "all"] {
        browser
            .click(&format!("[name=print][value='{layout}']"))
            .await;
        let sheets = browser.eval(visible_texts).await;
        let sheets: Vec<String> = serde_json::from_value(sheets).expect("they are texts");
        assert_eq!(sheets.len(), 3);

        for (index, text) in sheets.iter().enumerate() {
            let shows_end = index == 0 && ["2", "4", "6"].contains(&layout);
            let found = ["apricot", "It is stored."].map(|words| text.contains(words));
            assert_eq!(found, [shows_end; 2], "{layout}: {text}");
            assert_eq!(
                text.contains("It is asked."),
                !shows_end,
                "{layout}: {text}"
            );
            assert!(shows_end || text.contains("blank"), "{layout}: {text}");
        }
    }
}
