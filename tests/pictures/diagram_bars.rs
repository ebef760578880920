//! Tests the diagram `bars`, as the build draws it. `tests/browser/pictures/diagram_bars.rs` compares the
//! player's drawing with it.

use support::deck::{make_inputs, page_html, try_build};
use synod::site::Site;

const ACCOUNT: &str = r#"
role client
    phase  = idle or paying or asking
    shows  = none  "shows"
    begins = number(self)
    place  = none

    action pay by hand
        when phase = idle
        phase = paying
        send pay() to servers
    action look by hand
        when phase = idle
        phase = asking
        send look() to servers
    action happen by hand
        when place = none
        place = 1 + count(c in clients: c.place != none)
    on answer(amount)
        phase = idle
        shows = amount

role server
    balance = 100  "balance"

    on pay() from c
        balance = 40
        send answer(balance) to c
    on look() from c
        send answer(balance) to c
"#;

const FROM_RUN: &str = r#"
fill = { server = "balance" }
bars.while = ["phase = paying", "phase = asking"]
bars.label = ["pay 60", "balance?"]
bars.result = ["", "{shows}"]
bars.effect = ["server gets pay", "server gets look"]
"#;

fn build(keys: &str) -> Result<Site, String> {
    let scenes = format!(
        "[scene.a]\nslides = [1]\nprotocol = \"account\"\ncast = {{ client = 2, server = 1 }}\n\
         {keys}\nbudget = {{ states = 100, orders = 10 }}\n"
    );
    let mut deck = make_inputs(b"title\tsubtitle\nBars\tTwo ask.\n", &scenes);
    let path = "protocols/account.protocol".to_string();
    deck.content.files.insert(path, ACCOUNT.into());
    let (site, messages) = try_build(&deck);
    site.ok_or(messages)
}

/// Returns the markup of the printed diagram at the end of a story with these steps, up to the
/// first actor.
fn final_diagram(keys: &str, steps: &[&str]) -> String {
    let story = format!("story = [{{ say = \"It happens.\", do = {steps:?} }}]");
    let site = build(&format!("{keys}\n{story}")).unwrap_or_else(|why| panic!("{why}"));
    let page = page_html(&site, "print.html");
    let (_, last) = (page.rsplit_once("aria-label=\"Time.")).expect("there is a diagram");
    last.split(" figure").next().unwrap_or(last).to_string()
}

/// Returns the value of the first attribute with this name after `marker`.
fn attribute_after<'a>(markup: &'a str, marker: &str, name: &str) -> &'a str {
    let (_, rest) = markup.split_once(marker).expect("the marker is there");
    let (_, rest) = (rest.split_once(&format!(" {name}=\""))).expect("the attribute is there");
    rest.split('"').next().unwrap_or(rest)
}

#[test]
fn a_run_becomes_operations_with_their_effects_and_a_band() {
    let steps = [
        "client 1: pay",
        "client 2: look",
        "server 1 gets look",
        "server 1 gets pay",
        "client 2 gets answer",
        "client 1 gets answer",
    ];
    let diagram = final_diagram(FROM_RUN, &steps);
    let expected = " server: 100, 0–4. client 1: pay 60, 1–6, 4 (server). \
                    client 2: balance? 100, 2–5, 3 (server). server: 40, 4–….\"";
    assert!(diagram.starts_with(expected), "{diagram}");

    // The payment has the colour of the balance that it writes.
    let payment = attribute_after(&diagram, " bar\"", "data-fill");
    let band = format!("class=\"band\" data-fill=\"{payment}\"");
    assert!(diagram.contains(&band), "{diagram}");
}

#[test]
fn a_crash_ends_an_operation_without_a_result() {
    let keys = format!("faults = [\"kill\"]{FROM_RUN}");
    let diagram = final_diagram(&keys, &["client 2: look", "kill client 2"]);
    assert!(diagram.contains("client 2: balance?, 1–2"), "{diagram}");
    assert!(diagram.contains(" bar cut\""), "{diagram}");
}

#[test]
fn an_order_against_real_time_puts_the_point_after_the_end_of_its_bar() {
    let keys = r#"bars = { from = "begins", to = "begins + 1", label = "x", order = "place" }"#;
    let first_point = |steps: &[&str]| -> i32 {
        let diagram = final_diagram(keys, steps);
        assert!(diagram.starts_with(" client 1: x, 1–2, #"), "{diagram}");
        let x = attribute_after(&diagram, "class=\"effect\"", "cx");
        let second_tick = diagram.split("class=\"axis\"").nth(2).expect("ticks");
        let end = attribute_after(second_tick, "", "x");
        x.parse::<i32>().expect("a number") - end.parse::<i32>().expect("a number")
    };
    assert!(first_point(&["client 1: happen", "client 2: happen"]) < 0);
    assert!(first_point(&["client 2: happen", "client 1: happen"]) > 0);
}

#[test]
fn a_run_that_is_too_long_loses_its_beginning() {
    let round = [
        "client 1: look",
        "server 1 gets look",
        "client 1 gets answer",
    ];
    let diagram = final_diagram(FROM_RUN, &round.repeat(14));
    let n_bars = diagram.matches(" bar\"").count();
    assert!((3..14).contains(&n_bars), "{n_bars}");
}

#[test]
fn mistakes_get_an_error_with_a_remedy() {
    for (keys, message, help) in [
        (r#"label = "x""#, "need either `while`", "write `while"),
        (
            r#"while = "phase = paying or fase = idle""#,
            "`fase`",
            "`phase`, `shows`",
        ),
        (
            r#"while = "shows = 1", to = "2""#,
            "combined with `while`",
            "write `while",
        ),
        (
            r#"while = "shows = 1", label = ["a", "b"]"#,
            "has 2 entries",
            "one for each",
        ),
        (
            r#"while = "shows = 1", label = "{shows""#,
            "never closed",
            "add `}`",
        ),
        (
            r#"while = "shows = 1", effect = "server gets pai""#,
            "no message `pai`",
            "`pay`",
        ),
        (
            r#"while = "shows = 1", effect = "server 1 gets pay""#,
            "or a condition",
            "without numbers",
        ),
        (
            r#"while = "shows = 1", role = "clint""#,
            "no role",
            "`client`",
        ),
        (
            r#"from = "phase", to = "begins""#,
            "not a number",
            "holds a number",
        ),
        (
            r#"from = "1", to = "2", result = "x""#,
            "only allowed for bars",
            "`order`",
        ),
        (
            r#"from = "1", to = "2", after = "x""#,
            "a band needs",
            "before =",
        ),
    ] {
        let errors = build(&format!("bars = {{ {keys} }}"))
            .err()
            .unwrap_or_default();
        for part in [message, help, "scenes.toml:5:"] {
            assert!(errors.contains(part), "{keys}: no `{part}` in\n{errors}");
        }
    }
}

#[test]
fn messages_have_routes_if_readers_deliver_them() {
    for (drive, has_routes) in [("network", true), ("step", false)] {
        let site = build(&format!("drive = \"{drive}\"{FROM_RUN}")).expect("it builds");
        let page = page_html(&site, "index.html");
        assert_eq!(page.contains("data-between=\"client 1"), has_routes);
        assert_eq!(page.contains("class=\"bars no-messages\""), !has_routes);
    }
}
