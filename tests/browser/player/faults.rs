//! Tests the menus of faults and choices, and runs that pause when they violate a claim.

use crate::pages::accessibility::load_and_run_axe;
use crate::player::controls::RUN_TIME_MS;
use crate::player::runs::{
    actor_element_script, click_actor, click_element, seek_to_end, select_tab,
};
use fantoccini::actions::{
    InputSource, MOUSE_BUTTON_LEFT, MouseActions, PointerAction, TouchActions,
};
use serde_json::json;
use std::path::PathBuf;
use support::browser::decks::{self, HEADER, file_url};
use support::browser::engine::Browser;
use support::reference_runs::CHOICES;

/// A lock that goes to the first client that asks. Without one line, it goes to every client that
/// asks.
const LOCK: &str = "role client outside
    held  = no or yes  \"held\"
    asked = no or yes
    action ask by hand
        when asked = no
        asked = yes
        send ask() to servers
        say \"{self} asks.\"
    on grant() from s
        held = yes
        say \"{self} holds the lock.\"
role server
    given = no or yes  durable  \"given\"
    on ask() from c, queued
        when given = no    @free
        given = yes
        send grant() to c
        say \"{self} gives the lock to {c}.\"
invariant alone
    all a, b in clients: a = b or a.held = no or b.held = no
search every order of 2 clients, 1 server
";

/// Builds a deck of two slides, the second of which plays `LOCK`.
fn build_lock_deck(browser: &Browser, name: &str, scene: &str) -> PathBuf {
    let name = format!("{name}-{}", browser.engine.name);
    let slides = format!("{HEADER}0\tA\t\t1\t1\t1\t0\n1\tB\tC\t1\t1\t1\t1\n");
    let scenes = format!("[scene.play]\nslides = [1]\nprotocol = \"lock\"\n{scene}");
    decks::build_with_protocols(&name, &slides, &scenes, &[("lock", LOCK)], &[])
}

async fn open_second_slide(browser: &Browser, folder: &std::path::Path) {
    browser.open("about:blank").await;
    browser.open(&file_url(folder, "1.html")).await;
    browser.wait_for_slide(1).await;
    select_tab(browser, "steps").await;
}

const MENU_LABELS: &str =
    "[...document.querySelectorAll('dialog.menu button')].map((button) => button.textContent)";
const MENU_BUTTON: &str = "document.querySelector('.else')";

pub async fn choose_menu_item(browser: &Browser, label: &str) {
    let button = format!("{MENU_LABELS}.indexOf('{label}')");
    let index = browser.eval(&button).await;
    browser
        .eval(&format!(
            "document.querySelectorAll('dialog.menu button')[{index}].click()"
        ))
        .await;
    browser.wait_for("!document.querySelector('dialog')").await;
}

/// Clicks or taps the centre of an element, with real pointer events.
async fn click_with_pointer(browser: &Browser, element: &str, finger: bool) {
    let middle = format!(
        "(({{ left, top, width, height }}) => [Math.round(left + width / 2), Math.round(top + height / 2)])\
         ({element}.getBoundingClientRect())"
    );
    let middle = browser.eval(&middle).await;
    let at = |nth: usize| middle[nth].as_f64().expect("it is somewhere");
    let there = PointerAction::MoveTo {
        duration: None,
        x: at(0),
        y: at(1),
    };
    let down = PointerAction::Down {
        button: MOUSE_BUTTON_LEFT,
    };
    let up = PointerAction::Up {
        button: MOUSE_BUTTON_LEFT,
    };
    let pointed = match finger {
        true => {
            let finger = TouchActions::new("finger".to_string())
                .then(there)
                .then(down)
                .then(up);
            browser.client.perform_actions(finger).await
        }
        false => {
            let mouse = MouseActions::new("mouse".to_string())
                .then(there)
                .then(down)
                .then(up);
            browser.client.perform_actions(mouse).await
        }
    };
    pointed.expect("one can point");
}

fn click_effect_script(actor: &str) -> String {
    format!("{}.dataset.click", actor_element_script(actor))
}

/// A click on an actor makes it act if it can, and a button next to it opens the menu of faults.
/// For other actors and for messages, the click itself opens the menu. Tested by mouse, keyboard
/// and touch.
pub async fn fault_menu_works_by_mouse_keyboard_and_touch(browser: &mut Browser) {
    let faults = "faults = [\"kill\", \"restart\", \"isolate\", \"drop\", \"duplicate\"]\n";
    let cast = "cast = { client = 2, server = 1 }\ndemo = [\"client 1\"]\n";
    let folder = build_lock_deck(browser, "menus", &format!("{cast}{faults}"));
    open_second_slide(browser, &folder).await;
    assert_eq!(
        browser.eval(&click_effect_script("server 1")).await,
        json!("menu")
    );
    let shape = format!(
        "{}.querySelector('.shape')",
        actor_element_script("server 1")
    );
    for finger in [false, true] {
        click_with_pointer(browser, &shape, finger).await;
        browser
            .wait_for("!!document.querySelector('dialog.menu')")
            .await;
        assert_eq!(
            browser.eval(MENU_LABELS).await,
            json!(["crash", "isolate", "Close"])
        );
        // A click outside the menu closes it without choosing anything.
        if !finger {
            click_with_pointer(browser, "document.querySelector('h1')", finger).await;
            browser.wait_for("!document.querySelector('dialog')").await;
        }
    }
    assert_eq!(
        load_and_run_axe(browser).await,
        json!([]),
        "with the menu open"
    );
    // Nothing has happened, and closing the menu does nothing either.
    choose_menu_item(browser, "Close").await;
    assert_eq!(
        browser
            .eval("document.querySelectorAll('.story li').length")
            .await,
        json!(1)
    );
    assert_eq!(
        browser
            .eval("document.querySelector('.stage').dataset.time")
            .await,
        json!("0")
    );
    // A message in flight waits while its menu is open.
    click_actor(browser, "client 1").await;
    let message = "document.querySelector('[data-message]')";
    browser
        .wait_for(&format!("{message}?.dataset.click === 'menu'"))
        .await;
    click_element(browser, message).await;
    assert_eq!(
        browser.eval(MENU_LABELS).await,
        json!(["drop", "duplicate", "Close"])
    );
    let time = browser.eval(RUN_TIME_MS).await;
    browser.wait_for_animation_frame().await;
    browser.advance_clock(1_000).await;
    assert_eq!(browser.eval(RUN_TIME_MS).await, time, "the run waits");
    choose_menu_item(browser, "duplicate").await;
    seek_to_end(browser).await;
    // Two messages have arrived and wait. Now a click handles the first, and the menu has its own
    // button.
    let inbox = "document.querySelectorAll('[data-state=waits]').length";
    browser.wait_for(&format!("{inbox} === 2")).await;
    assert_eq!(
        browser.eval(&click_effect_script("server 1")).await,
        json!("act")
    );
    // Keys pressed in the menu do not affect the figure.
    browser
        .eval(&format!("({MENU_BUTTON}.focus(), true)"))
        .await;
    browser.press_keys("\u{E007}").await;
    browser
        .wait_for("!!document.querySelector('dialog.menu')")
        .await;
    assert_eq!(
        browser.eval(MENU_LABELS).await,
        json!(["handle “ask”", "crash", "isolate", "Close"])
    );
    browser.press_keys("\u{E004}\u{E004}").await;
    let focused = "document.activeElement.textContent";
    assert_eq!(browser.eval(focused).await, json!("isolate"));
    browser.press_keys("\u{E00C}").await;
    browser.wait_for("!document.querySelector('dialog')").await;
    browser.wait_for_slide(1).await;
    click_element(browser, MENU_BUTTON).await;
    choose_menu_item(browser, "crash").await;
    browser
        .wait_for(&format!(
            "{}.matches('.dead')",
            actor_element_script("server 1")
        ))
        .await;
    // A crashed actor can be restarted or isolated.
    click_actor(browser, "server 1").await;
    assert_eq!(
        browser.eval(MENU_LABELS).await,
        json!(["restart", "isolate", "Close"])
    );
    choose_menu_item(browser, "restart").await;
    browser
        .wait_for(&format!(
            "!{}.matches('.dead')",
            actor_element_script("server 1")
        ))
        .await;
}

/// A click offers all actions by hand. If one of them is about another actor, the next click
/// chooses that one. Tested by mouse and keyboard.
pub async fn reader_chooses_an_action_and_its_target(browser: &mut Browser) {
    let name = format!("choices-{}", browser.engine.name);
    let slides = format!("{HEADER}0\tA\t\t1\t1\t1\t0\n1\tB\tC\t1\t1\t1\t1\n");
    let scenes = "[scene.play]\nslides = [1]\nprotocol = \"choices\"\ncast = { node = 3 }\n\
        drive = \"auto\"\nbudget = { states = 100, orders = 10 }\n";
    let folder = decks::build_with_protocols(&name, &slides, scenes, &[("choices", CHOICES)], &[]);
    open_second_slide(browser, &folder).await;
    for (offered, chosen) in [
        (json!(["cast yes", "cast no", "Close"]), "cast yes"),
        (
            json!(["propose 1", "propose 2", "propose 3", "Close"]),
            "propose 3",
        ),
    ] {
        click_actor(browser, "node 1").await;
        assert_eq!(browser.eval(MENU_LABELS).await, offered);
        choose_menu_item(browser, chosen).await;
    }
    let among = MENU_LABELS.replace("menu", "pick");
    for by_key in [true, false] {
        click_actor(browser, "node 1").await;
        browser
            .wait_for("!!document.querySelector('dialog.pick')")
            .await;
        assert_eq!(
            browser.eval(&among).await,
            json!(["node 2", "node 3", "Close"])
        );
        assert_eq!(
            load_and_run_axe(browser).await,
            json!([]),
            "while an actor is chosen"
        );
        if by_key {
            browser.press_keys("\u{E00C}").await;
        } else {
            click_with_pointer(browser, &actor_element_script("node 3"), false).await;
        }
        browser.wait_for("!document.querySelector('dialog')").await;
    }
    seek_to_end(browser).await;
    let told = browser.text_content(".story").await;
    assert!(
        told.contains("Node 1 helps node 3.") && !told.contains("node 2"),
        "{told}"
    );
    // With only one actor left to help, there is nothing to choose.
    assert_eq!(
        browser.eval(&click_effect_script("node 1")).await,
        json!("act")
    );
    assert_renamed_actor_can_be_chosen(browser, &slides).await;
}

/// The actors to choose from can also be clicked if readers know them by another name.
async fn assert_renamed_actor_can_be_chosen(browser: &mut Browser, slides: &str) {
    let name = format!("renamed-{}", browser.engine.name);
    let settings = "title = \"A deck\"\n[role.node]\nname = \"member\"\n";
    let scenes = "[scene.play]\nslides = [1]\nprotocol = \"help\"\ncast = { node = 3 }\n\
        drive = \"auto\"\n";
    let help = "role node\n    helps = no or yes\n    action help(n in others) by hand\n        \
        when helps = no\n        helps = yes\n        send help() to n\n    on help() from n\n        \
        say \"{self} is glad.\"\n";
    let folder =
        decks::build_with_settings(&name, settings, slides, scenes, &[("help", help)], &[]);
    open_second_slide(browser, &folder).await;
    click_actor(browser, "node 1").await;
    browser
        .wait_for("!!document.querySelector('dialog.pick')")
        .await;
    click_with_pointer(browser, &actor_element_script("node 3"), false).await;
    browser
        .play_until("document.querySelector('.story').textContent.includes('Member 3')")
        .await;
}

/// An isolated actor is marked visually and for screen readers, and a link restores that state.
pub async fn isolated_actor_is_marked_until_healed(browser: &mut Browser) {
    let scene = "cast = { client = 2, server = 1 }\ndrive = \"auto\"\nfaults = [\"isolate\"]\n";
    let folder = build_lock_deck(browser, "isolation", scene);
    open_second_slide(browser, &folder).await;
    click_actor(browser, "client 1").await;
    let server = actor_element_script("server 1");
    assert_eq!(
        browser.eval(&click_effect_script("server 1")).await,
        json!("isolate")
    );
    click_actor(browser, "server 1").await;
    browser
        .wait_for(&format!("{server}.matches('.isolated')"))
        .await;
    let outline = format!("getComputedStyle({server}.querySelector('.shape')).strokeDasharray");
    assert_ne!(browser.eval(&outline).await, json!("none"));
    let label = browser
        .eval(&format!("{server}.getAttribute('aria-label')"))
        .await;
    assert!(
        label
            .as_str()
            .is_some_and(|label| label.contains("isolated")),
        "{label}"
    );
    seek_to_end(browser).await;
    let told = browser.text_content(".story").await;
    let lost = "The server is cut off: the message “ask” from client 1 to the server is lost.";
    assert!(told.contains(lost), "{told}");
    select_tab(browser, "lanes").await;
    browser
        .wait_for("document.querySelectorAll('.lanes .cut').length === 1")
        .await;
    // The address is updated with a delay.
    browser
        .wait_for("/^#run=0.1a0[.][0-9]+i2.[0-9]+_/.test(location.hash)")
        .await;
    let hash = browser
        .eval("location.hash")
        .await
        .as_str()
        .unwrap_or_default()
        .to_string();
    browser.open("about:blank").await;
    browser
        .open(&format!("{}{hash}", file_url(&folder, "1.html")))
        .await;
    browser.wait_for_slide(1).await;
    browser
        .wait_for(&format!("{server}.matches('.isolated')"))
        .await;
    assert_eq!(
        browser.eval(&click_effect_script("server 1")).await,
        json!("heal")
    );
    click_actor(browser, "server 1").await;
    browser
        .wait_for(&format!("!{server}.matches('.isolated')"))
        .await;
    assert_eq!(browser.eval(&outline).await, json!("none"));
}

/// The demo and a run of clicks both stop with a message when two clients hold the lock. After
/// that, they can continue.
pub async fn run_pauses_at_a_violated_claim(browser: &mut Browser) {
    let scene = "cast = { client = 3, server = 1 }\ndrive = \"auto\"\nwithout = [\"free\"]\n\
        demo = [\"client 1\", \"client 2 @ 0ms\", \"client 3 @ 2500ms\"]\n";
    let folder = build_lock_deck(browser, "stops", scene);
    open_second_slide(browser, &folder).await;
    let words = "✕ “Alone” does not hold: client 1 has held yes, client 2 has held yes.";
    let status = "document.querySelector('[role=status]').textContent";
    let steps = "document.querySelectorAll('.story li').length";
    let before = browser.eval(steps).await;
    for by_hand in [false, true] {
        if by_hand {
            browser.click("[data-do=reset]").await;
            click_actor(browser, "client 1").await;
            click_actor(browser, "client 2").await;
        } else {
            browser.click("[data-do=play]").await;
        }
        // For the run of clicks, this is also the end.
        let then = if by_hand {
            "client 2 has held yes."
        } else {
            "That is the result. Play shows what would follow."
        };
        browser
            .play_until(&format!("{status}.endsWith('{then}')"))
            .await;
        let says = browser.eval(status).await;
        assert!(
            says.as_str().is_some_and(|says| says.starts_with(words)),
            "{says}"
        );
        assert_eq!(browser.text_content("[data-do=play]").await, "Play");
        let told = browser.text_content(".story").await;
        assert!(told.contains(words), "{told}");
        let marks = "document.querySelectorAll('.lanes [data-end=\"✕\"]').length";
        assert_eq!(browser.eval(marks).await, json!(1));
        let at = browser
            .eval("document.querySelector('[data-do=scrubber]').value")
            .await;
        if !by_hand {
            assert_eq!(
                browser.eval(steps).await,
                before,
                "as the page has it before anything plays"
            );
            browser.click("[data-do=play]").await;
            let over = "document.querySelector('.story').textContent.includes('Client 3 holds')";
            browser.play_until(over).await;
            // Going back there shows the same state again.
            let there = format!(
                "((time) => {{ time.value = {at}; time.dispatchEvent(new Event('input')); }})\
                 (document.querySelector('[data-do=scrubber]'))"
            );
            browser.eval(&there).await;
            browser
                .wait_for(&format!(
                    "{status}.includes('Play shows what would follow.')"
                ))
                .await;
        }
    }
}

/// The answers are about the story, and may be false once the reader has crashed somebody.
pub async fn answers_do_not_return_after_the_readers_fault(browser: &mut Browser) {
    let slides = format!("{HEADER}0\tA\t\t1\t1\t1\t0\n1\tB\tWho gets it?\t1\t1\t1\t1\n");
    let scenes = "[scene.play]\nslides = [1]\nprotocol = \"lock\"\ndrive = \"auto\"\n\
        cast = { client = 1, server = 1 }\nfaults = [\"kill\"]\n\
        buttons = [{ say = \"Crash\", do = [\"kill server\", \"client\"] }]\n\
        guess = [{ say = \"The client\", right = true }, { say = \"Nobody\" }]\n\
        story = [{ say = \"It asks.\", do = \"client\", until = \"rest\" }]\n";
    let folder = decks::build_with_protocols("own-fault", &slides, scenes, &[("lock", LOCK)], &[]);
    browser.open(&file_url(&folder, "1.html")).await;
    browser.find_element(".guess:not(.waiting)").await;

    browser.click(".buttons button").await;
    browser.find_element("[data-offer=retry]").await;
    browser.find_element(".guess.waiting").await;
}

/// The forward button leads to the run that `find` has found, unless the reader has found it, too.
pub async fn found_run_does_not_follow_the_readers_own_violation(browser: &mut Browser) {
    let scene = "cast = { client = 2, server = 1 }\ndrive = \"auto\"\nwithout = [\"free\"]\n\
        find = \"alone\"\nbuttons = [{ say = \"Both\", do = [\"client 2\", \"client 1\"] }]\n";
    let folder = build_lock_deck(browser, "own-violation", scene);
    browser.open(&file_url(&folder, "1.html")).await;
    browser.click(".buttons button").await;
    browser.find_element("[data-offer=retry]").await;

    let forward = browser.text_content("[rel=next]").await;
    assert!(!forward.contains("story"), "{forward}");
}
