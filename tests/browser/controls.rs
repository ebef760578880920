//! Tests the controls of a run: dropping a message, crashing an actor, asking why something
//! happened, clicking in the diagram, and moving through time.

use crate::engine::Browser;
use crate::player::{
    PICTURE, TO_END, click, click_on, figure, from_menu, open, open_large, show, to_end,
};
use serde_json::json;

pub const TIME: &str = "Number(document.querySelector('.stage').dataset.time)";

/// Returns the JavaScript expression for the element with the value of learner 1.
fn learnt() -> String {
    format!("{}.querySelector('[data-value]')", figure("learner 1"))
}

/// A message that is clicked gets lost and never arrives.
pub async fn losses(browser: &mut Browser) {
    open_large(browser, 22, "").await;
    click(browser, "client 1").await;
    let message = "document.querySelector('[data-message][data-to=\"proposer 2\"]')";
    browser
        .wait_for(&format!("{message}?.dataset.click === 'drop'"))
        .await;
    click_on(browser, message).await;
    browser
        .wait_for(&format!("{message}?.dataset.state === 'lost'"))
        .await;
    // Its text is marked but still readable.
    let words = format!("{message}.querySelector('text')");
    assert_eq!(
        browser.ask(&format!("{words}.textContent[0]")).await,
        json!("✕")
    );
    let line = format!("getComputedStyle({words}).textDecorationLine");
    assert_eq!(browser.ask(&line).await, json!("none"));
    let label = browser
        .ask(&format!("{message}.getAttribute('aria-label')"))
        .await;
    assert_eq!(label, json!("add 10 from client 1 to proposer 2, lost"));
    to_end(browser).await;
    // Messages that have arrived wait for a click on their receiver.
    for (proposer, click) in [(1, "act"), (2, ""), (3, "act")] {
        let does = format!(
            "{}.dataset.click || ''",
            figure(&format!("proposer {proposer}"))
        );
        assert_eq!(
            browser.ask(&does).await,
            json!(click),
            "proposer {proposer}"
        );
    }
    let lost = "document.querySelector('.story').textContent.includes('lost')";
    assert_eq!(browser.ask(lost).await, json!(true));
}

/// An actor that is clicked crashes and looks crashed, messages to it are lost, and another click
/// restarts it.
pub async fn crashes(browser: &mut Browser) {
    open_large(browser, 23, "").await;
    click(browser, "acceptor 2").await;
    let acceptor = figure("acceptor 2");
    browser
        .wait_for(&format!("{acceptor}.matches('.dead[data-alive=false]')"))
        .await;
    // Its number is still shown, and read by screen readers.
    let number = format!("{acceptor}.querySelector('.initial')");
    let seen = format!("{number}.getClientRects().length > 0 && {number}.textContent.trim()");
    assert_eq!(browser.ask(&seen).await, json!("A2"));
    let label = browser
        .ask(&format!("{acceptor}.getAttribute('aria-label')"))
        .await;
    assert!(
        label
            .as_str()
            .is_some_and(|label| label.starts_with("A2 acceptor crashed")),
        "{label}"
    );
    click(browser, "client 1").await;
    let lost = "document.querySelector('[data-to=\"acceptor 2\"][data-state=lost]')";
    browser.wait_for(&format!("!!{lost}")).await;
    click(browser, "acceptor 2").await;
    browser
        .wait_for(&format!(
            "{acceptor}.matches(':not(.dead)[data-alive=true]')"
        ))
        .await;
    to_end(browser).await;
    assert_eq!(
        browser.ask(&format!("{}.dataset.value", learnt())).await,
        json!("add_10")
    );
}

/// "Why?" shows the rule that ran, the values it read, and what had set them.
pub async fn reasons(browser: &mut Browser) {
    open_large(browser, 22, "").await;
    // The second serial comes first, so the first is refused.
    for actor in [
        "client 1",
        "proposer 2",
        "acceptor 1",
        "proposer 1",
        "acceptor 1",
    ] {
        click(browser, actor).await;
        to_end(browser).await;
    }
    from_menu(browser, "back").await;
    from_menu(browser, "why").await;
    browser
        .wait_for("document.documentElement.dataset.tab === 'code'")
        .await;
    let told = browser.text(".lit").await;
    for expected in ["refuse", "from proposer 1", "promise for serial 2"] {
        assert!(told.contains(expected), "{expected} is not in: {told}");
    }
}

/// The view of one actor shows only what it knows, whether chosen by mouse or by key. A set in a
/// register highlights its members.
pub async fn knowledge(browser: &mut Browser) {
    open_large(browser, 22, "").await;
    for actor in ["client 1", "proposer 2", "acceptor 1", "acceptor 1"] {
        click(browser, actor).await;
        to_end(browser).await;
    }
    let members =
        "[...document.querySelectorAll('.member')].map((one) => one.dataset.actor).join()";
    let others = "[...document.querySelectorAll('[data-actor]:not([data-actor=\"proposer 2\"]) .value')]\
        .filter((one) => getComputedStyle(one).visibility !== 'hidden').length";
    let told = "document.querySelector('[role=status]').textContent";
    assert_eq!(browser.ask(members).await, json!(""));
    // A window without focus does not get these events, so we send them ourselves.
    let hears = |event: &str| {
        format!(
            "{}.dispatchEvent(new FocusEvent('{event}'))",
            figure("proposer 2")
        )
    };
    browser.ask(&hears("focus")).await;
    assert_eq!(browser.ask(members).await, json!("acceptor 1"));
    browser.ask(&hears("blur")).await;
    assert_eq!(browser.ask(members).await, json!(""));
    assert!(browser.ask(others).await.as_u64() > Some(5));
    let everything = browser.ask(PICTURE).await;
    let choice = "document.querySelector('[data-do=knows]')";
    let choose = "((choice) => { choice.selectedIndex = [...choice.options]\
        .findIndex((one) => one.text === 'what proposer 2 knows'); choice.onchange(); })";
    browser.ask(&format!("{choose}({choice})")).await;
    assert_eq!(browser.ask(others).await, json!(0));
    assert_eq!(browser.ask(members).await, json!("acceptor 1"));
    let label = format!("{}.ariaLabel", figure("acceptor 1"));
    let label = browser.ask(&label).await;
    assert!(
        label
            .as_str()
            .is_some_and(|label| !label.contains("promised")),
        "{label}"
    );
    let says = browser.ask(told).await;
    let knows = "What proposer 2 knows: Proposer 2 ";
    assert!(
        says.as_str().is_some_and(|says| says.starts_with(knows)),
        "{says}"
    );
    // Only its own messages are visible.
    click(browser, "proposer 1").await;
    browser
        .wait_for("document.querySelector('.stage').dataset.moving > 0")
        .await;
    let own = "[data-from=\"proposer 2\"], [data-to=\"proposer 2\"]";
    let foreign = format!("document.querySelectorAll('[data-message]:not({own})').length");
    assert_eq!(browser.ask(&foreign).await, json!(0));
    to_end(browser).await;
    from_menu(browser, "undo").await;
    while browser.ask(&format!("{choice}.selectedIndex")).await != json!(0) {
        browser.press("k").await;
    }
    to_end(browser).await;
    assert_eq!(browser.ask(PICTURE).await, everything);
}

/// A click in the diagram goes to that moment, and the browser's back button returns to the
/// previous run.
pub async fn moments(browser: &mut Browser) {
    open_large(browser, 23, "").await;
    click(browser, "client 1").await;
    to_end(browser).await;
    let end = browser.ask(TIME).await;
    show(browser, "lanes").await;
    let point = "((lanes) => { const { left, top, height } = lanes.getBoundingClientRect();
        lanes.dispatchEvent(new MouseEvent('click',
            { bubbles: true, clientX: left + 20, clientY: top + height / 2 })); })
        (document.querySelector('svg.lanes'))";
    browser.ask(point).await;
    let middle = browser.ask(TIME).await;
    assert!(
        middle.as_f64() > Some(100.0) && middle.as_f64() < end.as_f64(),
        "{middle}, {end}"
    );
    show(browser, "endings").await;
    let mut pictures = Vec::new();
    for ending in ["add 10", "double"] {
        browser
            .click(&format!("[data-ending=\"{ending}\"] a"))
            .await;
        // The link takes effect with a delay, and the address is updated with another. Only then
        // does the back button lead to this run. To play it to its end would take minutes.
        let link = format!("document.querySelector('[data-ending=\"{ending}\"] a').hash");
        let run = format!("{link}.replace('play', 'run').replace(/\\d+$/, '')");
        let is_there = format!("location.hash.startsWith({run} + {TIME} + '_')");
        browser.wait_for(&format!("({TO_END}, {is_there})")).await;
        let value = json!(ending.replace(' ', "_"));
        assert_eq!(
            browser.ask(&format!("{}.dataset.value", learnt())).await,
            value
        );
        pictures.push(browser.ask(PICTURE).await);
    }
    browser.client.back().await.expect("there is a run before");
    browser
        .wait_for(&format!("{}.dataset.value === 'add_10'", learnt()))
        .await;
    assert_eq!(browser.ask(PICTURE).await, pictures[0]);
    browser
        .client
        .forward()
        .await
        .expect("there is a run after");
    browser
        .wait_for(&format!("{}.dataset.value === 'double'", learnt()))
        .await;
    assert_eq!(browser.ask(PICTURE).await, pictures[1]);
}

/// If a reader goes on without clicking, the slide shows the missing step first.
pub async fn steps(browser: &mut Browser) {
    for state in 14..=20 {
        open(browser, state, "").await;
        browser.click("a[rel=next]").await;
        browser.wait_for(&format!("{TIME} > 0")).await;
        browser.wait_for_slide(state).await;
        to_end(browser).await;
        browser.click("a[rel=next]").await;
        browser.wait_for_slide(state + 1).await;
    }
}

/// An actor that was down when the slide opened looks like the others once it is back.
pub async fn restarts(browser: &mut Browser) {
    let raft = crate::deck::lesson("raft", false);
    browser
        .open(&crate::deck::address(&raft, "11.html#beat=99"))
        .await;
    let dashes = |name| {
        let panel = format!("{}.querySelector('.panel')", figure(name));
        format!("getComputedStyle({panel}).strokeDasharray")
    };
    let (down, back) = (dashes("server 1"), dashes("server 3"));
    browser.wait_for(&format!("{down} !== 'none'")).await;
    assert_eq!(browser.ask(&back).await, json!("none"));
}
