//! Tests that after a reader has changed a line or a number, a slide shows no sentence that was
//! written for another run.

use serde_json::{Value, json};
use support::browser::decks::{HEADER, build_with_protocols, file_url};
use support::browser::engine::Browser;

const BANK: &str = r#"
role client outside
    action pay by hand
        send money(10) to banks

role bank
    balance = 0  "balance"

    on money(n) from c
        balance = n         @book
        balance = 2 * n     @twice off

search every order of 1 client, 1 bank, clicks 2
"#;

/// The last sentence waits only for a message, which arrives with or without the changed lines.
const SCENE: &str = r#"
[scene.a]
slides = [0]
protocol = "bank"
cast = { client = 1, bank = 1 }
switches = true
story = [
  { say = "The client pays.", do = "client 1" },
  { say = "The balance is 10.", until = "bank 1 gets money" },
]
"#;

/// The author's sentences are replaced when the run differs, even if their conditions still hold.
pub async fn story_yields_although_its_conditions_hold(browser: &mut Browser) {
    let slides = format!("{HEADER}0\tA bank\tPay.\t1\t0\t1\t1\n");
    let folder = build_with_protocols("weak", &slides, SCENE, &[("bank", BANK)], &[]);
    browser.open(&file_url(&folder, "index.html")).await;
    let result = try_all_changes(browser).await;
    assert_eq!(result, json!({ "changes": 2, "differing": 2, "wrong": [] }));

    let text = browser.text_content("[role=status]").await;
    assert_eq!(
        text,
        "From here on, the run differs from the story. Bank gets “money” from client and changes \
         balance from 0 to 20."
    );
    browser.click("nav a[rel=prev]").await;
    let text = browser.text_content("[role=status]").await;
    assert_eq!(text, "In the original story: “The client pays.”");
}

/// Tries every switch and every combination of numbers on the open slide.
pub async fn try_all_changes(browser: &Browser) -> Value {
    browser.eval(include_str!("../changes.js").trim()).await
}

/// If a changed rule still says its old sentence, the list of steps also shows the warning.
pub async fn step_list_warns_about_a_changed_rule(browser: &mut Browser) {
    let bank = BANK.replace(
        "@twice off\n",
        "@twice off\n        say \"It books the money.\"\n",
    );
    let slides = format!("{HEADER}0\tA bank\tPay.\t1\t0\t1\t1\n");
    let folder = build_with_protocols("doubted", &slides, SCENE, &[("bank", &bank)], &[]);
    browser.open(&file_url(&folder, "index.html#beat=2")).await;
    browser.wait_for_slide(0).await;
    browser.press_keys("c").await;
    browser.click("#rule [role=switch]").await;
    browser.press_keys("x").await;
    browser.click("[data-do=steps]").await;

    for place in ["[role=status]", ".story"] {
        let text = format!("document.querySelector('{place}').textContent");
        let warning = "It books the money. Your change affects this step";
        browser
            .wait_for(&format!("{text}.includes('{warning}')"))
            .await;
    }
}

/// A game that cannot be won offers to leave out lines, but not numbers.
pub async fn dare_offers_to_remove_only_lines(browser: &mut Browser) {
    let bank = BANK.replace(
        "search",
        "invariant positive\n    bank(1).balance >= 0\n\nsearch",
    );
    let scene = "[scene.a]\nslides = [0]\nprotocol = \"bank\"\ncast = { client = 1, bank = 1 }\n\
        drive = \"network\"\ndare = \"positive\"\nswitches = [\"book\"]\nnumbers = { bank = [1, 2] }\n";
    let slides = format!("{HEADER}0\tA bank\tPay.\t1\t0\t1\t1\n");
    let folder = build_with_protocols("numbered-game", &slides, scene, &[("bank", &bank)], &[]);
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(0).await;

    browser.click("[data-do=show]").await;
    browser.find_element(".out").await;
    let offers = "[...document.querySelectorAll('.out')].map((one) => one.textContent)";
    assert_eq!(browser.eval(offers).await, json!(["Without “book”"]));
}
