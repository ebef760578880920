//! Tests dares: games in which readers choose which message arrives next, to violate a claim.

use crate::fixtures::open_scene;
use crate::pages::accessibility;
use crate::player::runs::{click_actor, click_element, open_slide_in};
use fantoccini::key::Key;
use serde_json::json;
use support::browser::decks::{
    HEADER, build_with_protocols, file_url, lesson_output_dir, number_on_page, page_file_name,
};
use support::browser::engine::Browser;
use support::suite::quick_or_full;

const MOVES: &str = "document.querySelector('.dare p').textContent.trim()";
const STATUS: &str = "document.querySelector('[role=status]').textContent";
const NOTICE: &str = "document.querySelector('.notice').textContent";

/// Three guests take a turn each. Guest 2 must come first.
const TURNS: &str = "role guest
    place = none  \"place\"

    action enter by hand
        when place = none
        when number(self) = 2 implies count(g in guests: g.place != none) = 0  # it must be first
        place = 1 + count(g in guests: g.place != none)

goal everybody
    all g in guests: g.place != none

invariant no_fourth
    all g in guests: g.place != 4

search every order of 3 guests
";

/// Opens a deck with a dare that can be won, one that cannot, and a plain slide.
async fn open_turns(browser: &Browser, name: &str) {
    let scene = |slide: u32, dare: &str| {
        format!(
            "[scene.{dare}]\nslides = [{slide}]\nprotocol = \"turns\"\ncast = {{ guest = 3 }}\n\
             drive = \"network\"\ndare = \"{dare}\"\n"
        )
    };
    let scenes = scene(0, "everybody") + &scene(1, "no_fourth");
    let slides = format!(
        "{HEADER}0\tAll\tTry.\t1\t0\t1\t1\n1\tFour\tTry.\t1\t1\t1\t1\n2\tEnd\tDone.\t1\t1\t0\t0\n"
    );
    let folder = build_with_protocols(name, &slides, &scenes, &[("turns", TURNS)], &[]);
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(0).await;
}

async fn click_guest(browser: &Browser, number: u32) {
    let script = format!(
        "(document.querySelector('[data-actor=\"guest {number}\"]')\
         .dispatchEvent(new MouseEvent('click', {{ bubbles: true }})), true)"
    );
    browser.eval(&script).await;
}

/// Returns a script that clicks on a message of this customer, which delivers it.
fn deliver_script(customer: &str, index: usize) -> String {
    format!(
        "(document.querySelectorAll('[data-message][data-from=\"{customer}\"]')[{index}]\
         .dispatchEvent(new MouseEvent('click', {{ bubbles: true }})), true)"
    )
}

/// The first slide is won in two moves, which can be undone and shared as a link.
pub async fn seat_is_sold_twice_in_two_moves(browser: &mut Browser) {
    let folder = lesson_output_dir("one-seat", browser.needs_error_listener());
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(1).await;
    assert_eq!(browser.eval(MOVES).await, json!("0 moves possible in 2"));
    browser.eval(&deliver_script("customer 1", 0)).await;
    browser
        .wait_for(&format!("{MOVES} === '1 move possible in 2'"))
        .await;
    browser.eval(&deliver_script("customer 2", 1)).await;
    browser
        .wait_for(&format!("{MOVES} === '✓ 2 moves possible in 2'"))
        .await;
    assert_eq!(
        browser.eval(STATUS).await,
        json!("✓ Game won! Ada and Ben have both been told that the seat is theirs.")
    );
    assert_eq!(accessibility::load_and_run_axe(browser).await, json!([]));
    // Nothing follows, however quickly readers click.
    browser.eval(&deliver_script("customer 1", 0)).await;
    assert_eq!(browser.eval(MOVES).await, json!("✓ 2 moves possible in 2"));
    browser
        .wait_for("/^#run=0.1000m.*2000m/.test(location.hash)")
        .await;
    let run = browser.eval("location.hash").await;
    browser.press_keys("z").await;
    browser
        .wait_for(&format!("{MOVES} === '1 move possible in 2'"))
        .await;
    browser.open("about:blank").await;
    let run = run.as_str().unwrap_or_default().to_string();
    browser
        .open(&file_url(&folder, &format!("index.html{run}")))
        .await;
    browser
        .wait_for(&format!("{MOVES} === '✓ 2 moves possible in 2'"))
        .await;
}

/// The page knows the fewest moves for each slide, and shows them.
pub async fn solution_has_the_fewest_moves(browser: &mut Browser) {
    let folder = lesson_output_dir("one-seat", browser.needs_error_listener());
    for (state, moves) in quick_or_full(&[(2, 4)][..], &[(2, 4), (3, 3), (4, 4), (5, 8)]) {
        browser
            .open(&file_url(&folder, &page_file_name(*state)))
            .await;
        browser
            .wait_for_slide(number_on_page(&folder, *state))
            .await;
        assert_eq!(
            browser.eval(MOVES).await,
            json!(format!("0 moves possible in {moves}"))
        );
        // The solution must replace the reader's own moves if they do not lead to it.
        browser.eval(&deliver_script("customer 2", 2)).await;
        browser.click("[data-do=show]").await;
        browser
            .play_until(&format!(
                "{MOVES} === '✓ {moves} moves possible in {moves}'"
            ))
            .await;
    }
    browser.open(&file_url(&folder, &page_file_name(6))).await;
    browser.wait_for_slide(6).await;
    assert_eq!(browser.eval(MOVES).await, json!("0 moves"));
    browser.click("[data-do=show]").await;
    browser
        .wait_for(&format!("{STATUS}.startsWith('Nobody can sell')"))
        .await;
    browser
        .wait_for("!!document.querySelector('h1.answered')")
        .await;
}

/// Nobody can break Paxos. When the reader gives up, a click leaves out one of its rules, and then
/// two learners end with different balances.
pub async fn paxos_breaks_only_without_a_rule(browser: &mut Browser) {
    let folder = lesson_output_dir("paxos-without", browser.needs_error_listener());
    open_slide_in(browser, &folder, number_on_page(&folder, 21), "").await;
    assert_eq!(browser.eval(MOVES).await, json!("0 moves"));
    browser.click("[data-do=show]").await;
    browser
        .wait_for(&format!("{STATUS}.startsWith('It cannot be done.')"))
        .await;
    let asks = "!document.querySelector('h1.answered')";
    assert_eq!(browser.eval(asks).await, json!(false));
    browser.click("[role=status] .out").await;
    browser
        .wait_for(&format!(
            "{MOVES} === '0 moves possible in 10 without “adopt”'"
        ))
        .await;
    browser.click("[data-do=show]").await;
    browser
        .play_until(&format!("{MOVES}.startsWith('✓ 10 moves')"))
        .await;
    let balances = "[...document.querySelectorAll('[data-register=balance]')]\
        .map((one) => one.dataset.value).sort().join()";
    assert_eq!(browser.eval(balances).await, json!("100,60"));
    // What the headline says is not true without the rule.
    assert_eq!(browser.eval(asks).await, json!(true));
}

/// The first → shows the solution, or says that there is none. Only then does → leave the slide.
pub async fn next_shows_the_answer_first(browser: &mut Browser) {
    let right = char::from(Key::Right).to_string();
    open_turns(browser, "turns-next").await;
    browser.press_keys(&right).await;
    browser
        .play_until(&format!("{MOVES} === '✓ 3 moves possible in 3'"))
        .await;
    browser.press_keys(&right).await;
    browser.wait_for_slide(1).await;

    browser.press_keys(&right).await;
    browser
        .wait_for(&format!("{STATUS}.startsWith('It cannot be done.')"))
        .await;
    browser.press_keys(&right).await;
    browser.wait_for_slide(2).await;
}

/// A dead end is reported while moves are still left, with the guard that causes it.
pub async fn dead_end_says_why(browser: &mut Browser) {
    open_turns(browser, "turns-dead-end").await;
    click_guest(browser, 1).await;
    let why = "Guest 2 cannot act now: it must be first (1 ≠ 0).";
    let expected = format!("Dead end: you cannot win from here. {why} Undo");
    browser
        .wait_for(&format!("{STATUS} === '{expected}'"))
        .await;

    click_guest(browser, 2).await;
    assert_eq!(browser.eval(NOTICE).await, json!(why));
    // A guard without a comment is quoted.
    click_guest(browser, 1).await;
    let quoted = "Guest 1 cannot act now: “place = none” is false (1 ≠ none).";
    assert_eq!(browser.eval(NOTICE).await, json!(quoted));

    click_element(browser, "document.querySelector('[role=status] .out')").await;
    browser
        .wait_for(&format!("{MOVES} === '0 moves possible in 3'"))
        .await;
    click_guest(browser, 2).await;
    browser
        .wait_for(&format!("{MOVES} === '1 move possible in 3'"))
        .await;
    let is_dead_end = format!("{STATUS}.includes('Dead end')");
    assert_eq!(browser.eval(&is_dead_end).await, json!(false));
}

/// A liar has more than a dozen lies to choose from.
pub async fn long_menu_stands_beside_its_actor(browser: &mut Browser) {
    browser.set_viewport(1280, 720).await;
    open_scene(browser, "pbft/two-liars", 0).await;
    let liar = "[data-actor=\"replica 1\"] .shape";
    click_actor(browser, "replica 1").await;
    browser.find_element("dialog.menu").await;
    let measures = format!(
        "((menu, liar) => [menu.scrollHeight <= menu.clientHeight,
            menu.getBoundingClientRect().left >= liar.getBoundingClientRect().right]
        )(document.querySelector('dialog.menu'), document.querySelector('{liar}'))"
    );
    assert_eq!(browser.eval(&measures).await, json!([true, true]));

    // A click on the words of a choice closes the menu, too.
    browser.click("dialog.menu .choice span:not(.unseen)").await;
    browser.wait_for("!document.querySelector('dialog')").await;
}
