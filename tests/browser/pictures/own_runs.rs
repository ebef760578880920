//! Tests the pictures of the reader's own runs: tokens, counts and queues.

use crate::fixtures::open_scene;
use crate::pictures::peer_layout::FIND_OVERLAPS;
use crate::pictures::shapes::map_elements;
use fantoccini::actions::{InputSource, MOUSE_BUTTON_LEFT, MouseActions, PointerAction};
use serde_json::{Value, json};
use support::browser::engine::Browser;

/// In the finale of Paxos, few tokens have labels, and pointing at another one names it.
pub async fn busy_run_has_few_labels_and_counts_on_the_cards(browser: &mut Browser) {
    browser.set_viewport(1280, 720).await;
    open_scene(browser, "paxos/automatic", 0).await;
    let cards =
        async || map_elements(browser, "main > figure > .stage .boxed", "it.outerHTML").await;
    let before = cards().await;
    assert_eq!(before.as_array().map(Vec::len), Some(11));
    browser.click("[data-actor='client 2'] .initial").await;
    browser.click("[data-actor='client 1'] .initial").await;
    let is_busy = "document.querySelectorAll('.token[data-message=prepare]').length > 5 && \
        (document.querySelector('[data-do=play]').click(), true)";
    browser.wait_for(is_busy).await;

    let n_labels = "document.querySelectorAll('.token .pill').length";
    assert_eq!(browser.eval(&format!("{n_labels} <= 3")).await, true);
    let named = "(() => {
      const token = document.querySelector('.token[data-message=prepare]:not(:has(.pill))');
      token.dispatchEvent(new PointerEvent('pointerenter'));
      return /^prepare \\d$/.test(token.querySelector('.pill').textContent);
    })()";
    assert_eq!(browser.eval(named).await, true);

    browser.click("[data-do=play]").await;
    let has_one =
        "!!document.querySelector('main > figure > .stage [data-role=proposer] .dots .filled')";
    browser.play_until(has_one).await;
    assert_eq!(cards().await, before);
}

/// The third acceptor answers first, so the requests to the other two go on waiting.
pub async fn waiting_message_is_an_envelope_on_its_receiver(browser: &mut Browser) {
    browser.set_viewport(1366, 650).await;
    open_scene(browser, "paxos/large", 0).await;
    for actor in ["client 1", "proposer 2", "acceptor 3"] {
        let figure = format!("main > figure > .stage [data-actor=\"{actor}\"]");
        let is_ready = format!("!!document.querySelector('{figure}.ready')");
        browser.wait_for(&is_ready).await;
        browser.click(&format!("{figure} .initial")).await;
        browser.wait_until_settled().await;
    }
    let has_two = "document.querySelectorAll('.inbox .token').length === 2";
    browser.wait_for(has_two).await;

    let describe = "{
      const { x, y, width, height } = it.getBoundingClientRect();
      const card = document.querySelector(`main > figure > .stage [data-actor=\"${it.dataset.to}\"] .area`);
      const { left, right, top, bottom } = card.getBoundingClientRect();
      const isOnCard = left < x + width && x < right && top < y + height && y < bottom;
      const isOnTop = it.contains(document.elementFromPoint(x + width / 2, y + height / 2));
      const hasWire = !!document.querySelector(`.route.busy[data-between$=\"${it.dataset.to}\"]`);
      return [isOnCard, isOnTop, hasWire];
    }";
    let are_at_receivers = map_elements(browser, ".inbox .token", describe).await;
    assert_eq!(are_at_receivers, json!(vec![[true, true, false]; 2]));
}

/// Other acceptors refuse while the sentence about the first one is still shown.
pub async fn reason_is_on_the_refusal_of_the_sentence(browser: &mut Browser) {
    browser.set_viewport(1280, 720).await;
    open_scene(browser, "paxos/automatic", 0).await;
    let is_at_its_actor = "(() => {
      const said = document.querySelector('[role=status]').textContent.match(/Acceptor (.) refuses/);
      const message = document.querySelector('main > figure > .stage .why')?.closest('[data-from]');
      const toneOf = (token) => getComputedStyle(token).getPropertyValue('--tone');
      const others = [...document.querySelectorAll('.refusal.without-arrow')];
      return said && message && message.dataset.from === `acceptor ${said[1]}` &&
        others.every((other) => toneOf(other) !== toneOf(message));
    })()";
    let mut found = Vec::new();
    for time in (1500..6000).step_by(250) {
        let run = format!("#run=0/1a0/{time}");
        browser.go_to_fragment(&run).await;
        let is_there = format!("document.querySelector('.stage').dataset.time === '{time}'");
        browser.wait_for(&is_there).await;
        found.extend(browser.eval(is_at_its_actor).await.as_bool());
    }
    assert!(found.len() > 1 && !found.contains(&false), "{found:?}");
}

/// Lists each waiting message with the centre of its button, if a tap there hits that.
async fn list_queued(browser: &Browser) -> Vec<Value> {
    let describe = "{
      const { x, y, width, height } = it.getBoundingClientRect();
      const centre = [x + width / 2, y + height / 2].map(Math.round);
      const isHit = document.elementFromPoint(...centre).closest('.queued') === it;
      return [it.dataset.message, it.dataset.from, it.dataset.to, isHit && centre];
    }";
    let queued = map_elements(browser, ".queued", describe).await;
    queued.as_array().expect("it is a list").clone()
}

/// A click delivers the message that its button names, and moves no other one.
pub async fn waiting_messages_stay_in_their_slots(browser: &mut Browser) {
    for (width, height) in [(1280, 860), (500, 1000)] {
        browser.resize_window(width, height).await;
        open_scene(browser, "paxos-without/game", 0).await;
        let before = list_queued(browser).await;
        assert!(
            before.len() == 6 && before.iter().all(|it| it[3].is_array()),
            "{before:?}"
        );
        assert_eq!(browser.eval(FIND_OVERLAPS).await[0], json!([]));

        let chosen = ".queued[data-from='proposer 1'][data-to='acceptor 2']";
        // Only Chromium's driver can click a group of shapes.
        let is_chosen = |it: &&Value| it[1] == "proposer 1" && it[2] == "acceptor 2";
        let centre = &before.iter().find(is_chosen).expect("it waits")[3];
        let [x, y] = [0, 1].map(|axis| centre[axis].as_f64().expect("it is a number"));
        let (duration, button) = (None, MOUSE_BUTTON_LEFT);
        let click = MouseActions::new("mouse".to_string())
            .then(PointerAction::MoveTo { duration, x, y })
            .then(PointerAction::Down { button })
            .then(PointerAction::Up { button });
        let clicked = browser.client.perform_actions(click).await;
        clicked.expect("the mouse moves");
        browser
            .wait_for(&format!("!document.querySelector(\"{chosen}\")"))
            .await;
        let promised = "it.querySelector('[data-register=promised]').dataset.value";
        let promised = map_elements(
            browser,
            "main > figure > .stage [data-role=acceptor]",
            promised,
        )
        .await;
        assert_eq!(promised, json!(["0", "1", "0"]));

        let after = list_queued(browser).await;
        let have_stayed = after.iter().all(|it| before.contains(it));
        assert!(after.len() == 5 && have_stayed, "{before:?} {after:?}");
    }
}

/// A click that misses a token by a few pixels still opens its menu.
pub async fn token_is_easy_to_hit(browser: &mut Browser) {
    open_scene(browser, "raft/simulator", 0).await;
    browser.click("[data-actor='server 1'] .initial").await;
    let click_beside = "((token) => {
      if (!token) return false;
      const { x, y, width, height } = token.getBoundingClientRect();
      const [clientX, clientY] = [x + width + 6, y + height / 2];
      const target = document.elementFromPoint(clientX, clientY);
      const press = (name) => target.dispatchEvent(
        new PointerEvent(name, { bubbles: true, clientX, clientY, detail: 1 }));
      return !target.closest('.body, .pill, .else, [data-actor]') &&
        press('pointerdown') && press('click');
    })(document.querySelector('.token[data-click=menu] .body'))";
    browser.wait_for(click_beside).await;
    let menu = browser.text_content("dialog.menu").await;
    assert!(menu.to_lowercase().contains("drop"), "{menu}");
}

/// The second time, another server leads.
pub async fn button_crashes_whoever_leads(browser: &mut Browser) {
    open_scene(browser, "raft/simulator", 0).await;
    let leader = "[data-actor][data-mark=crown]:not(.dead)";
    for n_dead in 1..=2 {
        browser
            .wait_for(&format!("!!document.querySelector('{leader}')"))
            .await;
        let name = map_elements(browser, leader, "it.dataset.actor").await[0].clone();
        browser.click(".buttons button").await;
        let dead = "[...document.querySelectorAll('main > figure > .stage .dead[data-actor]')]";
        let has_crashed = format!("{dead}.some((it) => it.dataset.actor === {name})");
        browser
            .wait_for(&format!("{has_crashed} && {dead}.length === {n_dead}"))
            .await;
    }
}

/// The game of PBFT has a long menu, a high picture, and customers that are not drawn.
pub async fn game_on_a_phone_has_no_surprises(browser: &mut Browser) {
    browser.set_viewport(390, 844).await;
    open_scene(browser, "pbft/two-liars", 0).await;
    let fits = "document.documentElement.scrollHeight <= innerHeight";
    assert_eq!(browser.eval(fits).await, true);

    browser.click("[data-actor='replica 1'] .initial").await;
    let moves = "parseInt(document.querySelector('.dare p').textContent)";
    for (n_taps, n_moves) in [(2, 0), (1, 1)] {
        let tap = format!("new MouseEvent('click', {{ bubbles: true, detail: {n_taps} }})");
        let item = "document.querySelector('dialog.menu[open] button')";
        browser.eval(&format!("{item}.dispatchEvent({tap})")).await;
        browser.wait_for(&format!("{moves} === {n_moves}")).await;
    }

    // That move has told everybody the same.
    browser.click("[data-do=hint]").await;
    let notice = "document.querySelector('.notice').textContent.includes('taken back')";
    browser.wait_for(notice).await;
    browser.press_keys("n").await;
    let counts = "document.querySelectorAll('.count').length";
    let is_won = "document.querySelector('.dare.done') && document.querySelector('.queued')";
    browser.wait_for(&format!("!!({is_won})")).await;
    assert_eq!(browser.eval(counts).await, 0);
}

/// The shapes are as small as the buttons of their menus.
pub async fn middle_of_a_small_actor_is_its_own(browser: &mut Browser) {
    browser.set_viewport(390, 664).await;
    open_scene(browser, "raft/simulator", 0).await;
    let is_hit = "{
      const { x, y, width, height } = it.querySelector('.initial').getBoundingClientRect();
      return it.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    }";
    let are_hit = map_elements(browser, "main > figure > .stage [data-actor]", is_hit).await;
    assert_eq!(are_hit, json!([true, true, true, true, true]));
}
