//! Tests what the player lets stand out in the Paxos decks: rows, outlines, refusals, and the
//! moment on the cover.

use crate::fixtures::{find_scene, open_scene};
use crate::pictures::peer_layout::FIND_OVERLAPS;
use crate::pictures::sentence_keys::PAYMENT;
use crate::pictures::shapes::{go_to_beat, map_elements, open_at_beat};
use serde_json::json;
use std::path::PathBuf;
use support::browser::decks::{build_with_protocols, slide_url};
use support::browser::engine::Browser;

/// The replica that gets a request is outlined, with its old balance and the arrow of the request.
pub async fn sentence_leaves_its_cause_and_its_change(browser: &mut Browser) {
    open_scene(browser, "paxos/broadcast", 2).await;
    let leading = map_elements(browser, ".figure.leads", "it.dataset.actor").await;
    assert_eq!(leading, json!(["replica 1"]));
    let receding = map_elements(browser, ".figure.recedes", "it.dataset.actor").await;
    assert_eq!(receding, json!([]), "among so few, nobody has to fade");
    assert_eq!(
        browser
            .text_content("main > figure > .stage .replaced")
            .await,
        "50→"
    );
    let arrived = map_elements(browser, ".trail[data-course=arrived]", "it.dataset.between").await;
    assert_eq!(arrived, json!(["client 2, replica 1"]));
}

/// Lists the different ways in which the shapes of some actors are painted.
async fn paints_of(browser: &Browser, actors: &str) -> Vec<String> {
    browser
        .wait_for("!document.getAnimations().some((it) => it.transitionProperty)")
        .await;
    let shapes = format!("main > figure > .stage {actors} .shape:not(.drains)");
    let paint = "((style) => `${style.fill} ${style.fillOpacity}`)(getComputedStyle(it))";
    let paints = map_elements(browser, &shapes, paint).await;
    let mut paints: Vec<String> = serde_json::from_value(paints).expect("they are strings");
    paints.dedup();
    paints
}

/// Builds a deck with a client and six servers, whose story begins with the first server.
fn build_crowd(name: &str, browser: &Browser, keys: &str) -> PathBuf {
    let scenes = format!(
        "[scene.a]\nprotocol = \"p\"\ncast = {{ client = 1, server = 6 }}\ndrive = \"auto\"\n\
         budget = {{ states = 200, orders = 5 }}\n{keys}\n\
         story = [{{ say = \"Look.\", look = [\"server 1\"] }}, \
         {{ say = \"It pays.\", do = \"client 1\" }}]\n"
    );
    let name = format!("{name}-{}", browser.engine.name);
    let slides = "title\tsubtitle\tscene\nA\tA slide.\ta\n";
    build_with_protocols(&name, slides, &scenes, &[("p", PAYMENT)], &[])
}

/// A grey actor would seem to have crashed.
pub async fn bystanders_keep_their_colours(browser: &mut Browser) {
    open_at_beat(browser, &build_crowd("bystanders", browser, ""), 1, 1).await;
    let bystanders = paints_of(browser, ".recedes[data-role=server]").await;
    assert_eq!(bystanders.len(), 1, "{bystanders:?}");

    let rim =
        "((style) => style.stroke === style.fill && style.strokeOpacity)(getComputedStyle(it))";
    let rims = map_elements(browser, ".recedes[data-role=server] .shape", rim).await;
    assert_eq!(rims[0], json!("1"));

    map_elements(browser, ".recedes", "it.classList.remove('recedes')").await;
    let plain = paints_of(browser, r#"[data-actor="server 6"]"#).await;
    let colour = plain[0].strip_suffix(" 1").expect("it is opaque");
    assert_eq!(bystanders, [format!("{colour} 0.28")]);
}

/// The client is not lit either, but it can be clicked.
pub async fn actors_that_are_not_lit_are_paler(browser: &mut Browser) {
    let deck = build_crowd("not-lit", browser, "lit = [\"server 1\"]");
    open_at_beat(browser, &deck, 1, 0).await;
    let lit = paints_of(browser, ".lit").await;
    let colour = lit[0].strip_suffix(" 1").expect("it is opaque");
    let others = paints_of(browser, ".dim[data-role=server]").await;
    assert_eq!(others, [format!("{colour} 0.35")]);

    let client = paints_of(browser, ".dim[data-click]").await;
    assert!(client[0].ends_with(" 1"), "{client:?}");
}

pub async fn wires_fade_only_during_a_step(browser: &mut Browser) {
    browser.set_viewport(1366, 650).await;
    for (beat, opacity) in [(0, "1"), (2, "0.7"), (3, "1")] {
        open_scene(browser, "raft/split", beat).await;
        let has_opacity = format!(
            "((wires) => wires.length > 0 && \
             wires.every((wire) => getComputedStyle(wire).opacity === '{opacity}'))\
             ([...document.querySelectorAll('main > figure > .stage .wide .stays:not(.busy, .cut)')])"
        );
        browser.wait_for(&has_opacity).await;
    }
}

/// The cast of this scene has the learners first, and its protocol has them last.
pub async fn outlines_follow_the_cast(browser: &mut Browser) {
    open_scene(browser, "paxos-without/shared", 5).await;
    let leading = map_elements(browser, "main > figure > .stage .leads", "it.dataset.actor").await;
    assert_eq!(leading, json!(["proposer 2"]));
    let stroke = "getComputedStyle(it).strokeWidth";
    let widths = map_elements(browser, "[data-role=proposer] > .boxed", stroke).await;
    assert_eq!(widths, json!(["1.3px", "2.5px"]));
}

/// Builds a deck with a story of one sentence, in which a payment and its replies arrive.
fn build_payment(name: &str, keys: &str, sentence: &str) -> PathBuf {
    let scenes = format!(
        "[scene.a]\nprotocol = \"p\"\ncast = {{ client = 1, server = 2 }}\ndrive = \"auto\"\n\
         budget = {{ states = 200, orders = 5 }}\n{keys}\n\
         story = [{{ say = \"{sentence}\", do = \"client 1\", until = \"rest\" }}]\n"
    );
    // The last slide would also have room for the reader's score.
    let slides = "title\tsubtitle\tscene\nDoes it arrive?\tA slide.\ta\nThe end\tThat is all.\t\n";
    build_with_protocols(name, slides, &scenes, &[("p", PAYMENT)], &[])
}

/// Requests and their replies both arrive during this sentence, but it only names the first.
pub async fn sentence_keeps_the_message_that_it_names(browser: &mut Browser) {
    let name = format!("named-{}", browser.engine.name);
    let deck = build_payment(&name, "", "Both get the deposit.");
    open_at_beat(browser, &deck, 1, 1).await;
    let arrived = map_elements(browser, "[data-state=arrived]", "it.textContent").await;
    assert_eq!(arrived, json!(["deposit"]));
}

/// The client is hidden, but its command stays after the sentence about it.
pub async fn message_of_a_hidden_role_comes_from_the_edge(browser: &mut Browser) {
    let name = format!("hidden-{}", browser.engine.name);
    let deck = build_payment(&name, "hide = [\"client\"]", "The client pays.");
    open_at_beat(browser, &deck, 1, 1).await;
    let arrived = map_elements(browser, ".trail[data-course=arrived]", "it.dataset.between").await;
    let routes = arrived.as_array().expect("it is a list");
    let has = |server| routes.contains(&json!(format!("client 1, server {server}")));
    assert!(routes.len() == 2 && has(1) && has(2), "{arrived}");
}

/// The sentence is about the last of three arrivals. Routes from two clients need room to cross.
pub async fn hidden_group_has_room_for_the_right_arrow(browser: &mut Browser) {
    let scenes = "[scene.a]\nprotocol = \"p\"\ncast = { client = 2, server = 3 }\n\
        drive = \"auto\"\nbudget = { states = 200, orders = 5 }\nhide = [\"client\"]\n\
        story = [{ say = \"A client pays.\", do = \"client 2\", \
        until = \"server 3 gets deposit\", look = [\"server 3\"] }]\n";
    let name = format!("hidden-group-{}", browser.engine.name);
    let slides = "title\tsubtitle\tscene\nA\tA slide.\ta\n";
    let deck = build_with_protocols(&name, slides, scenes, &[("p", PAYMENT)], &[]);
    browser.resize_window(1400, 860).await;
    open_at_beat(browser, &deck, 1, 1).await;
    let arrow = "[it.parentNode.dataset.between, \
        it.getBBox().height > it.ownerSVGElement.viewBox.baseVal.height / 4]";
    let arrived = map_elements(browser, "[data-course=arrived] .behind", arrow).await;
    assert_eq!(arrived, json!([["client 2, server 3", true]]));
}

/// A write passes two servers, and the client is told who holds it, or that it is too old.
const CHAIN: &str = "role client\n    holders = {}  \"hold it\"\n    sent = no or yes\n    \
    action write by hand\n        when sent = no\n        sent = yes\n        \
    send write(1) to heads\n    on ack(who)\n        holders = who\n    \
    on refuse()\n        holders = {}\n\
    role head\n    version = 0  \"version\"\n    on write(v) from c\n        \
    if v > version\n            version = v\n            send write(v) to tails\n        \
    else\n            send refuse() to c\n\
    role tail\n    version = 0  \"version\"\n    on write(v)\n        version = v\n        \
    send ack(heads + tails) to clients\n";

/// Builds a deck in which the client of a chain writes during the only sentence.
fn build_chain(name: &str, protocol: &str, keys: &str, sentence: &str) -> PathBuf {
    let scenes = format!(
        "[scene.a]\nprotocol = \"p\"\ncast = {{ client = 1, head = 1, tail = 1 }}\n\
         drive = \"auto\"\n{keys}\nstory = [{{ say = \"{sentence}\", do = \"client 1\" }}]\n"
    );
    let slides = "title\tsubtitle\tscene\nA\tA slide.\ta\n";
    build_with_protocols(name, slides, &scenes, &[("p", protocol)], &[])
}

pub async fn outline_joins_actors_of_several_roles(browser: &mut Browser) {
    let name = format!("chain-outline-{}", browser.engine.name);
    let deck = build_chain(&name, CHAIN, "outline = [\"holders\"]", "Both hold it.");
    open_at_beat(browser, &deck, 1, 1).await;
    let is_inside = "{
      const { x, y } = new DOMPoint().matrixTransform(it.getScreenCTM());
      return [...document.querySelectorAll('main > figure > .stage .set-band')]
        .map((band) => band.getBoundingClientRect())
        .some((band) => band.left < x && x < band.right && band.top < y && y < band.bottom);
    }";
    let are_inside = map_elements(browser, "main > figure > .stage .badge", is_inside).await;
    assert_eq!(are_inside, json!([false, true, true]));
}

/// The sentence names neither the hidden client nor anything that it waits for.
pub async fn refusal_to_a_hidden_role_stays_with_its_reason(browser: &mut Browser) {
    let name = format!("chain-refusal-{}", browser.engine.name);
    let protocol = CHAIN.replacen("version = 0", "version = 2", 1);
    let keys = "hide = [\"client\"]\nrefusals = [\"refuse\"]";
    let deck = build_chain(&name, &protocol, keys, "The head refuses.");
    open_at_beat(browser, &deck, 1, 1).await;
    let arrows = map_elements(browser, ".trail.refusal", "it.dataset.between").await;
    assert_eq!(arrows, json!(["head 1, client 1"]));
    let reason = browser.text_content("main > figure > .stage .why").await;
    assert!(reason.contains("< version"), "{reason}");
}

/// The sentence waits for the refusal, whose arrival changes nothing and so has no reason itself.
pub async fn refusal_has_a_reason_after_its_arrival(browser: &mut Browser) {
    let name = format!("chain-arrival-{}", browser.engine.name);
    let protocol = CHAIN.replacen("version = 0", "version = 2", 1);
    let scenes = "[scene.a]\nprotocol = \"p\"\ncast = { client = 1, head = 1, tail = 1 }\n\
        drive = \"auto\"\nrefusals = [\"refuse\"]\n\
        story = [{ say = \"No.\", do = \"client 1\", until = \"client 1 gets refuse\" }]\n";
    let slides = "title\tsubtitle\tscene\nA\tA slide.\ta\n";
    let deck = build_with_protocols(&name, slides, scenes, &[("p", &protocol)], &[]);
    open_at_beat(browser, &deck, 1, 1).await;
    let reason = browser.text_content("main > figure > .stage .why").await;
    assert!(reason.contains("< version"), "{reason}");
}

pub async fn wrapped_hebrew_label_ends_on_the_left(browser: &mut Browser) {
    let protocol = "role chair\n    asked = no or yes  \"whether it has asked them\"\n    \
        action ask by hand\n        \
        when asked = no\n        asked = yes\n        \
        send ask() to members as \"אחת שתיים שלוש ארבע חמש שש!\"\n\
        role member\n    copy = valid or empty  \"copy\"\n    \
        round = 1  \"the latest round it knows\"\n    \
        on ask()\n        copy = empty\n        round = 2\n";
    let scenes = "[scene.a]\nprotocol = \"p\"\ncast = { chair = 1, member = 1 }\n\
        drive = \"auto\"\nstory = [{ say = \"Two.\", do = \"chair 1\", until = \"rest\" }]\n";
    let slides = "title\tsubtitle\tscene\nA\tA slide.\ta\n";
    let deck = build_with_protocols("wrapped-hebrew", slides, scenes, &[("p", protocol)], &[]);
    browser.set_viewport(1280, 720).await;
    open_at_beat(browser, &deck, 1, 1).await;
    let is_left = "it.getExtentOfChar(it.textContent.indexOf('!')).x < 0";
    let are_left = map_elements(browser, "main > figure > .stage .pill text + text", is_left).await;
    assert_eq!(are_left, json!([true]));
}

/// Two short answers stand side by side, and the picture gives up only their height and a gap.
pub async fn two_answers_take_one_row_from_the_picture(browser: &mut Browser) {
    browser.resize_window(1400, 860).await;
    let height = "document.querySelector('main > figure > .stage').getBoundingClientRect().height";
    let mut heights = Vec::new();
    let guess = "guess = [{ say = \"Yes\", right = true }, { say = \"No\" }]";
    for (n_answers, keys) in [(0, ""), (2, guess)] {
        let name = format!("answers-{n_answers}-{}", browser.engine.name);
        open_at_beat(browser, &build_payment(&name, keys, "It pays."), 1, 0).await;
        let answers = map_elements(browser, ".guess > button", "it.checkVisibility()").await;
        assert_eq!(answers, json!(vec![true; n_answers]));
        heights.push(browser.eval(height).await.as_f64().expect("it is a number"));
    }
    let row = "document.querySelector('.guess > button').getBoundingClientRect().height";
    let row = browser.eval(row).await.as_f64().expect("it is a number");
    assert!(heights[1] > heights[0] - row - 10.0, "{heights:?}, {row}");
}

/// The announcement passes the acceptor on the side that has no names.
pub async fn names_of_single_actors_are_out_of_the_way(browser: &mut Browser) {
    browser.resize_window(1400, 860).await;
    open_scene(browser, "paxos/elected", 1).await;
    let is_clear = "{
      const trails = [...document.querySelectorAll('main > figure > .stage .trail .behind')];
      const { bottom } = it.getBoundingClientRect();
      return trails.length > 0 && trails.every((trail) => trail.getBoundingClientRect().top > bottom);
    }";
    let are_clear = map_elements(browser, "main > figure > .stage .roles text", is_clear).await;
    assert_eq!(are_clear, json!([true, true, true, true]));
}

/// Short answers share a row below the text, and the picture stays where it is from the question
/// to the marked answer.
pub async fn answers_stand_below_the_text(browser: &mut Browser) {
    browser.resize_window(1400, 860).await;
    let places = "(() => {
      const [text, answers, picture] = ['[role=status]', '.guess', 'main > figure > .stage']
        .map((it) => document.querySelector(it).getBoundingClientRect());
      return [text.bottom <= answers.top, Math.round(picture.top), Math.round(picture.bottom)];
    })()";
    let mut seen = Vec::new();
    let slides = "state\ttitle\tsubtitle\tquestion\n0\tCover\t\t\n\
        1\tA bank\tThe client pays.\tDoes it arrive?\n";
    let scenes = r#"[scene.pay]
        slides = [1]
        protocol = "single"
        cast = { client = 1, server = 1 }
        guess = [{ say = "Yes, in every run", right = true }, { say = "No, delays matter" }]
        story = [{ say = "It pays.", do = "client 1" }, { say = "It arrives.", until = "rest" }]"#;
    let protocol = include_str!("../../kept/bank/content/protocols/single.protocol");
    let deck = build_with_protocols(
        "answers-below",
        slides,
        scenes,
        &[("single", protocol)],
        &[],
    );
    open_at_beat(browser, &deck, 1, 0).await;
    let tops = map_elements(browser, ".guess > button", "it.offsetTop").await;
    assert_eq!(tops[0], tops[1], "the answers are one row");
    browser.click(".guess [data-right]").await;
    for beat in [0, 1, 2] {
        go_to_beat(browser, beat).await;
        seen.push(browser.eval(places).await);
    }
    let [top, bottom] = [1, 2].map(|it| &seen[0][it]);
    let expected = [true, false, true].map(|is_below| json!([is_below, top, bottom]));
    assert_eq!(seen, expected);
}

/// Two majorities have bands behind their acceptors, and the one that is in both refuses in red.
pub async fn majorities_are_outlined_and_overlap(browser: &mut Browser) {
    browser.resize_window(1400, 860).await;
    open_scene(browser, "paxos/large", 3).await;
    // Both proposers have a majority, but this sentence is only about the second.
    let labels = map_elements(
        browser,
        "main > figure > .stage .set-label",
        "it.textContent",
    )
    .await;
    assert_eq!(labels, json!(["promises"]));

    go_to_beat(browser, 4).await;
    assert_eq!(
        map_elements(browser, "main > figure > .stage .set", "1").await,
        json!([1, 1])
    );
    let level_with = "{
      const own = it.getBoundingClientRect();
      return [...document.querySelectorAll('main > figure > .stage [data-role=acceptor]')].filter((actor) => {
        const { top, bottom } = actor.querySelector('.boxed').getBoundingClientRect();
        return top < own.bottom && own.top < bottom;
      }).map((actor) => actor.dataset.actor.at(-1)).join('');
    }";
    let members = map_elements(browser, "main > figure > .stage .set .set-band", level_with).await;
    assert_eq!(members, json!(["12", "23"]));
    let labelled = map_elements(browser, "main > figure > .stage .set-label", level_with).await;
    assert_eq!(labelled, json!(["1", "3"]));

    go_to_beat(browser, 6).await;
    let refusals = map_elements(browser, ".refusal[data-message]", "it.dataset.from").await;
    assert_eq!(refusals, json!(["acceptor 2"]));
}

/// The cover shows messages before anything is clicked, and a click starts the run from its
/// beginning.
pub async fn cover_shows_a_moment_and_plays(browser: &mut Browser) {
    open_at_beat(browser, browser.player_deck_dir(), 0, 0).await;
    browser
        .wait_for("!!document.querySelector('.poster [data-message]')")
        .await;
    // There is no run to play yet, so this key must not take the button away.
    browser.press_keys("p").await;
    browser.click(".controls .start").await;
    browser.wait_for("!document.querySelector('.poster')").await;
    browser
        .play_until("!!document.querySelector('[data-message=prepare]')")
        .await;
}

/// The cards stay within the margins, and the walkthrough keeps its lanes.
pub async fn lanes_stay_in_place_and_within_the_margins(browser: &mut Browser) {
    browser.resize_window(1400, 900).await;
    let edges = "(() => {
      const margin = document.querySelector('h1').getBoundingClientRect();
      const lanes = [...document.querySelectorAll('main > figure > .stage .boxed')]
        .map((it) => it.getBoundingClientRect());
      const gaps = [lanes[0].left - margin.left, margin.right - lanes.at(-1).right];
      return [gaps.every((it) => it > -12), lanes.map((it) => Math.round(it.left))];
    })()";
    let mut seen = Vec::new();
    for slide in [14, 17, 20] {
        open_at_beat(browser, browser.player_deck_dir(), slide, 0).await;
        seen.push(browser.eval(edges).await);
    }
    assert!(seen.iter().all(|it| it[0] == true), "{seen:?}");
    assert!(seen[0] == seen[1] && seen[1] == seen[2], "{seen:?}");
}

/// In an upright window, the names of the roles differ in length, but their actors line up. Arrows
/// end side by side, and the link to the next lesson does not push the buttons into another row.
pub async fn bands_line_up(browser: &mut Browser) {
    browser.resize_window(820, 1100).await;
    open_scene(browser, "paxos/large", 2).await;
    let firsts = r#"main > figure > .stage [data-actor$="r 1"] .boxed"#;
    let xs = map_elements(
        browser,
        firsts,
        "(({ x, width }) => Math.round(x + width / 2))(it.getBoundingClientRect())",
    )
    .await;
    let [top, middle, bottom] = [0, 1, 2].map(|it| xs[it].as_i64().expect("it is a number"));
    assert!(
        top.abs_diff(middle) <= 1 && top.abs_diff(bottom) <= 1,
        "{xs}"
    );

    let end = "Math.round(it.getPointAtLength(it.getTotalLength()).x)";
    let ends = map_elements(browser, "main > figure > .stage .trail .behind", end).await;
    let [first, second] = [0, 1].map(|it| ends[it].as_i64().expect("it is a number"));
    assert!(first.abs_diff(second) > 12, "{ends}");

    open_at_beat(browser, browser.player_deck_dir(), 23, 1).await;
    let middle = "Math.round((it.offsetTop + it.offsetHeight / 2) / 20)";
    let rows = map_elements(browser, ".controls :is([data-do=play], nav)", middle).await;
    assert_eq!(rows, json!([rows[0], rows[0]]));
}

pub async fn tags_and_labels_keep_clear_of_a_circle(browser: &mut Browser) {
    open_scene(browser, "raft/split", 2).await;
    let is_clear = "{
      const own = it.getBoundingClientRect();
      return [...document.querySelectorAll('main > figure > .stage .boxed')]
        .map((card) => card.getBoundingClientRect())
        .every((card) => own.right < card.left || card.right < own.left ||
          own.bottom < card.top || card.bottom < own.top);
    }";
    for width in [500, 1400] {
        browser.resize_window(width, 900).await;
        let are_clear =
            map_elements(browser, "main > figure > .stage .set-label text", is_clear).await;
        let are_clear = are_clear.as_array().expect("it is a list");
        assert!(
            are_clear.len() >= 2 && !are_clear.contains(&json!(false)),
            "at {width}"
        );
        assert_eq!(
            browser.eval(FIND_OVERLAPS).await[0],
            json!([]),
            "at {width}"
        );
    }
}

/// A wide slide spells out the term of an entry, and an exercise asks in its headline.
pub async fn entries_and_questions_are_spelled_out(browser: &mut Browser) {
    browser.resize_window(1400, 900).await;
    open_scene(browser, "raft/unchecked", 3).await;
    let lines = "[...it.querySelectorAll('text')].map((line) => line.textContent).join(', ')";
    let provisional = "main > figure > .stage .wide .grid-row .provisional";
    let entries = map_elements(browser, provisional, lines).await;
    assert_eq!(entries, json!(["y, term 2"]));

    let (deck, exercise) = find_scene(browser, "raft/who-can-win");
    browser.open(&slide_url(&deck, exercise)).await;
    browser.wait_for_slide(exercise).await;
    let question = "it.checkVisibility() && it.textContent";
    let question = map_elements(browser, "main > .question", question).await;
    assert_eq!(
        question,
        json!(["Which servers could win the next election?"])
    );
}

/// Wires take the room below these cards, and there is little above them.
pub async fn callouts_of_neighbours_do_not_change_places(browser: &mut Browser) {
    let scenes = "[scene.a]\nprotocol = \"p\"\ncast = { client = 3, server = 2 }\n\
        drive = \"auto\"\nbudget = { states = 200, orders = 5 }\nstory = [{ say = \"Look.\", \
        do = \"client 1\", callouts = { \"client 2\" = \"✕ old logo\", \"client 3\" = \"✓ new logo\" } }]\n";
    let name = format!("neighbour-callouts-{}", browser.engine.name);
    let slides = "title\tsubtitle\tscene\nA\tA slide.\ta\n";
    let deck = build_with_protocols(&name, slides, scenes, &[("p", PAYMENT)], &[]);
    browser.set_viewport(390, 664).await;
    open_at_beat(browser, &deck, 1, 1).await;
    let left = "it.getBoundingClientRect().left";
    let second = map_elements(browser, "main > figure > .stage .callout.bad .plate", left).await;
    let third = map_elements(browser, "main > figure > .stage .callout.good .plate", left).await;
    assert!(
        second[0].is_number() && second[0].as_f64() < third[0].as_f64(),
        "{second} {third}"
    );
}
