//! Tests the controls of a run: dropping a message, crashing an actor, asking why something
//! happened, clicking in the diagram, and moving through time.

use crate::player::runs::{
    PICTURE_STATE, SEEK_TO_END, actor_element_script, click_actor, click_menu_item,
    open_large_slide, open_slide, seek_to_end, select_tab,
};
use fantoccini::key::Key;
use serde_json::json;
use support::browser::decks::{build_with_settings, slide_url};
use support::browser::engine::Browser;
use support::suite::quick_or_full;

pub const RUN_TIME_MS: &str = "Number(document.querySelector('.stage').dataset.time)";

/// Returns the JavaScript expression for the element with the value of learner 1.
fn learner_value_script() -> String {
    format!(
        "{}.querySelector('[data-value]')",
        actor_element_script("learner 1")
    )
}

/// A message that is clicked gets lost and never arrives.
pub async fn click_drops_a_message(browser: &mut Browser) {
    open_large_slide(browser, 22, "").await;
    // The message soon arrives, or disappears once it is lost. On a busy machine, that can happen
    // between two frames.
    browser.stop_clock().await;
    let click = |element: &str| {
        format!("{element}.dispatchEvent(new MouseEvent('click', {{ bubbles: true }}))")
    };
    let message = "document.querySelector('[data-message][data-to=\"proposer 2\"]')";
    browser
        .eval(&click(&actor_element_script("client 1")))
        .await;
    browser
        .play_until(&format!("{message}?.dataset.click === 'drop'"))
        .await;
    browser.eval(&click(message)).await;
    browser
        .play_until(&format!("{message}?.dataset.state === 'lost'"))
        .await;
    let read = format!(
        "((it) => [
            it.textContent.trim()[0],
            getComputedStyle(it.querySelector('text')).textDecorationLine,
            it.getAttribute('aria-label'),
        ])({message})"
    );
    // Its text is marked but still readable.
    assert_eq!(
        browser.eval(&read).await,
        json!(["✕", "none", "add 10 from client to proposer 2, lost"])
    );
    seek_to_end(browser).await;
    // Messages that have arrived wait for a click on their receiver.
    for (proposer, click) in [(1, "act"), (2, ""), (3, "act")] {
        let does = format!(
            "{}.dataset.click || ''",
            actor_element_script(&format!("proposer {proposer}"))
        );
        assert_eq!(
            browser.eval(&does).await,
            json!(click),
            "proposer {proposer}"
        );
    }
    let lost = "document.querySelector('.story').textContent.includes('lost')";
    assert_eq!(browser.eval(lost).await, json!(true));
}

/// An actor that is clicked crashes and looks crashed, messages to it are lost, and another click
/// restarts it.
pub async fn click_crashes_and_restarts_an_actor(browser: &mut Browser) {
    open_large_slide(browser, 23, "").await;
    click_actor(browser, "acceptor 2").await;
    let acceptor = actor_element_script("acceptor 2");
    browser
        .wait_for(&format!("{acceptor}.matches('.dead[data-alive=false]')"))
        .await;
    // Its number is still shown, and read by screen readers.
    let number = format!("{acceptor}.querySelector('.initial')");
    let seen = format!("{number}.getClientRects().length > 0 && {number}.textContent.trim()");
    assert_eq!(browser.eval(&seen).await, json!("A2"));
    let label = browser
        .eval(&format!("{acceptor}.getAttribute('aria-label')"))
        .await;
    assert!(
        label
            .as_str()
            .is_some_and(|label| label.starts_with("A2, crashed")),
        "{label}"
    );
    click_actor(browser, "client 1").await;
    let lost = "document.querySelector('[data-to=\"acceptor 2\"][data-state=lost]')";
    browser.play_until(&format!("!!{lost}")).await;
    click_actor(browser, "acceptor 2").await;
    browser
        .wait_for(&format!(
            "{acceptor}.matches(':not(.dead)[data-alive=true]')"
        ))
        .await;
    seek_to_end(browser).await;
    assert_eq!(
        browser
            .eval(&format!("{}.dataset.value", learner_value_script()))
            .await,
        json!("add_10")
    );
}

/// "Why?" shows the rule that ran, and the comparison that decided.
pub async fn why_shows_the_rule_that_ran(browser: &mut Browser) {
    open_large_slide(browser, 22, "").await;
    // The second serial comes first, so the first is refused.
    for actor in [
        "client 1",
        "proposer 2",
        "acceptor 1",
        "proposer 1",
        "acceptor 1",
    ] {
        click_actor(browser, actor).await;
        seek_to_end(browser).await;
    }
    click_menu_item(browser, "back").await;
    // The bar of a phone has no room for the button.
    browser.set_viewport(390, 664).await;
    click_menu_item(browser, "why").await;
    let told = browser.text_content(".ruled .traced").await;
    for expected in ["A1 gets prepare", "from P1", "✕ 1 > 2", "send refuse"] {
        let told = told.replace('\u{a0}', " ");
        assert!(told.contains(expected), "{expected} is not in: {told}");
    }
}

/// The view of one actor shows only what it knows, whether chosen by mouse or by key. A set in a
/// register highlights its members.
pub async fn actor_view_shows_only_its_knowledge(browser: &mut Browser) {
    open_large_slide(browser, 22, "").await;
    for actor in ["client 1", "proposer 2", "acceptor 1", "acceptor 1"] {
        click_actor(browser, actor).await;
        seek_to_end(browser).await;
    }
    let members =
        "[...document.querySelectorAll('.member')].map((one) => one.dataset.actor).join()";
    let others = "[...document.querySelectorAll('[data-actor]:not([data-actor=\"proposer 2\"]) .value')]\
        .filter((one) => getComputedStyle(one).visibility !== 'hidden').length";
    let told = "document.querySelector('[role=status]').textContent";
    assert_eq!(browser.eval(members).await, json!(""));
    // A window without focus does not get these events, so we send them ourselves.
    let hears = |event: &str| {
        format!(
            "{}.dispatchEvent(new FocusEvent('{event}'))",
            actor_element_script("proposer 2")
        )
    };
    browser.eval(&hears("focus")).await;
    assert_eq!(browser.eval(members).await, json!("acceptor 1"));
    browser.eval(&hears("blur")).await;
    assert_eq!(browser.eval(members).await, json!(""));
    assert!(browser.eval(others).await.as_u64() > Some(5));
    let everything = browser.eval(PICTURE_STATE).await;
    let choice = "document.querySelector('[data-do=knows]')";
    let choose = "((choice) => { choice.selectedIndex = [...choice.options]\
        .findIndex((one) => one.text === 'what proposer 2 knows'); choice.onchange(); })";
    browser.eval(&format!("{choose}({choice})")).await;
    assert_eq!(browser.eval(others).await, json!(0));
    assert_eq!(browser.eval(members).await, json!("acceptor 1"));
    let label = format!("{}.ariaLabel", actor_element_script("acceptor 1"));
    let label = browser.eval(&label).await;
    assert!(
        label
            .as_str()
            .is_some_and(|label| !label.contains("promised")),
        "{label}"
    );
    let says = browser.eval(told).await;
    let knows = "What proposer 2 knows: Proposer 2 ";
    assert!(
        says.as_str().is_some_and(|says| says.starts_with(knows)),
        "{says}"
    );
    // Only its own messages are visible.
    click_actor(browser, "proposer 1").await;
    browser
        .wait_for("document.querySelector('.stage').dataset.moving > 0")
        .await;
    let own = "[data-from=\"proposer 2\"], [data-to=\"proposer 2\"]";
    let foreign = format!("document.querySelectorAll('[data-message]:not({own})').length");
    assert_eq!(browser.eval(&foreign).await, json!(0));
    seek_to_end(browser).await;
    click_menu_item(browser, "undo").await;
    while browser.eval(&format!("{choice}.selectedIndex")).await != json!(0) {
        browser.press_keys("k").await;
    }
    seek_to_end(browser).await;
    assert_eq!(browser.eval(PICTURE_STATE).await, everything);
}

/// A click in the diagram goes to that moment, and the browser's back button returns to the
/// previous run.
pub async fn diagram_click_seeks_and_history_restores_runs(browser: &mut Browser) {
    open_large_slide(browser, 23, "").await;
    click_actor(browser, "client 1").await;
    seek_to_end(browser).await;
    let end = browser.eval(RUN_TIME_MS).await;
    select_tab(browser, "lanes").await;
    let point = "((lanes) => { const { left, top, height } = lanes.getBoundingClientRect();
        lanes.dispatchEvent(new MouseEvent('click',
            { bubbles: true, clientX: left + 20, clientY: top + height / 2 })); })
        (document.querySelector('svg.lanes'))";
    browser.eval(point).await;
    let middle = browser.eval(RUN_TIME_MS).await;
    assert!(
        middle.as_f64() > Some(100.0) && middle.as_f64() < end.as_f64(),
        "{middle}, {end}"
    );
    select_tab(browser, "endings").await;
    let mut pictures = Vec::new();
    for ending in ["add 10", "double"] {
        browser
            .click(&format!("[data-ending=\"{ending}\"] a"))
            .await;
        // The link takes effect with a delay, and the address is updated with another. Only then
        // does the back button lead to this run. To play it to its end would take minutes.
        let link = format!("document.querySelector('[data-ending=\"{ending}\"] a').hash");
        let run = format!("{link}.replace('play', 'run').replace(/\\d+$/, '')");
        let is_there = format!("location.hash.startsWith({run} + {RUN_TIME_MS} + '_')");
        browser
            .wait_for(&format!("({SEEK_TO_END}, {is_there})"))
            .await;
        let value = json!(ending.replace(' ', "_"));
        assert_eq!(
            browser
                .eval(&format!("{}.dataset.value", learner_value_script()))
                .await,
            value
        );
        pictures.push(browser.eval(PICTURE_STATE).await);
    }
    browser.client.back().await.expect("there is a run before");
    browser
        .wait_for(&format!(
            "{}.dataset.value === 'add_10'",
            learner_value_script()
        ))
        .await;
    assert_eq!(browser.eval(PICTURE_STATE).await, pictures[0]);
    browser
        .client
        .forward()
        .await
        .expect("there is a run after");
    browser
        .wait_for(&format!(
            "{}.dataset.value === 'double'",
            learner_value_script()
        ))
        .await;
    assert_eq!(browser.eval(PICTURE_STATE).await, pictures[1]);
}

/// The page writes its address with a delay, which may end just after the browser has gone back.
pub async fn busy_page_keeps_the_run_before_in_its_history(browser: &mut Browser) {
    open_large_slide(browser, 23, "#run=0/1a0/3000").await;
    browser.eval("location.hash = '#run=0/1a1/4000'").await;
    browser.wait_for(&format!("{RUN_TIME_MS} === 4000")).await;

    let go_back_while_busy = format!(
        "(() => {{
            addEventListener('hashchange', () => {{ window.arrivedAt = location.hash; }});
            {SEEK_TO_END};
            history.back();
            for (const start = Date.now(); Date.now() - start < 400;);
        }})()"
    );
    browser.eval(&go_back_while_busy).await;
    browser.wait_for("!!window.arrivedAt").await;
    let is_earlier_run = browser.eval("arrivedAt.startsWith('#run=0/1a0/3000')");
    assert_eq!(is_earlier_run.await, true);
}

/// If a reader goes on without clicking, the slide shows the missing step first.
pub async fn next_plays_the_missing_step_first(browser: &mut Browser) {
    for state in 14..=quick_or_full(15, 20) {
        open_slide(browser, state, "").await;
        browser.click("a[rel=next]").await;
        browser.wait_for(&format!("{RUN_TIME_MS} > 0")).await;
        browser.wait_for_slide(state).await;
        seek_to_end(browser).await;
        browser.click("a[rel=next]").await;
        browser.wait_for_slide(state + 1).await;
    }
}

/// An actor that was down when the slide opened looks like the others once it is back, be it a
/// shape or a card.
pub async fn restarted_actor_no_longer_looks_crashed(browser: &mut Browser) {
    let slides = format!("{}0\tA\tB\t1\t1\t1\t1\n", support::browser::decks::HEADER);
    let protocol = include_str!("../../kept/bank/content/protocols/single.protocol");
    for (picture, part, property) in [
        ("cards", ".panel", "strokeDasharray"),
        ("shapes", ".tab[data-for=dead]", "display"),
    ] {
        let key = support::browser::decks::picture_key(picture);
        let scenes = format!(
            "[scene.s]\nslides = [0]\nprotocol = \"single\"\n{key}\
             cast = {{ client = 1, server = 1 }}\nfaults = [\"kill\", \"restart\"]\n\
             start = [\"kill server 1\"]\n"
        );
        let name = format!("restart-{picture}");
        let protocols = [("single", protocol)];
        let folder =
            support::browser::decks::build_with_protocols(&name, &slides, &scenes, &protocols, &[]);
        browser
            .open(&support::browser::decks::slide_url(&folder, 0))
            .await;
        browser.wait_for_slide(0).await;

        let server = actor_element_script("server 1");
        let mark = format!("getComputedStyle({server}.querySelector('{part}')).{property}");
        assert_ne!(browser.eval(&mark).await, json!("none"), "{picture}");
        click_actor(browser, "server 1").await;
        browser.wait_for(&format!("{mark} === 'none'")).await;
    }
}

/// Without a story, Play and → follow the ▶, unless the deck has turned stories off.
pub async fn play_and_forward_begin_a_run_without_a_story(browser: &mut Browser) {
    let protocol = "role client\n    state = idle or waiting or served \"state\"\n    \
        action ask by hand\n        when state = idle\n        state = waiting\n        \
        send ask() to server\n    on reply()\n        state = served\n\
        role server\n    on ask()\n        send reply() to client\n";
    let slides = "state\ttitle\tsubtitle\n0\tCover\t\n1\tAsk\tIt asks.\n2\tEnd\tDone.\n";
    let scenes = "[scene.ask]\nslides = [1]\nprotocol = \"ask\"\ndrive = \"step\"\n\
        cast = { client = 1, server = 1 }\n";
    let build = |name: &str, key: &str| {
        let settings = format!("title = \"A\"\n{key}\n");
        build_with_settings(name, &settings, slides, scenes, &[("ask", protocol)], &[])
    };
    let has_ended = "document.querySelector('[data-offer=explain]')?.hidden === false";

    for (name, key) in [("storyless", ""), ("storyless-baked", "bake = true")] {
        browser.open(&slide_url(&build(name, key), 1)).await;
        browser.wait_for_slide(1).await;
        browser.press_keys(&Key::Right).await;
        browser.wait_for(&format!("{RUN_TIME_MS} > 0")).await;

        browser.click("[data-do=reset]").await;
        browser.click("[data-do=play]").await;
        browser.wait_for(has_ended).await;
    }

    let deck = build("stories-off", "stories = false");
    browser.open(&slide_url(&deck, 1)).await;
    browser.wait_for_slide(1).await;
    browser.press_keys(&Key::Right).await;
    browser.wait_for_slide(2).await;
}
