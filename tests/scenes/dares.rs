//! Checks that the search behind a `dare` terminates quickly, even if readers could play forever.

use diagnostic::{Diagnostics, report};
use std::ops::ControlFlow;
use support::deck::{HEADER, build_or_panic, make_inputs, page_html};
use synod::site::{self, Progress};
use verify::session::SearchEvent;

/// Readers can knock any number of times, and every knock stays in flight until they deliver it.
const DOOR: &str = r#"
role guest
    patience = 1

    action knock by hand
        when patience > 0
        send knock() to hosts

role host
    heard = 0  "heard"

    on knock() from g
        heard = heard + 1

goal twice
    host(1).heard = 2
invariant counts_up
    host(1).heard >= 0
"#;

const BOUNDED_SEARCH: &str = "search every order of 1 guest, 1 host, clicks 4\n";

/// Builds a scene that dares readers to reach or break `claim`, and returns its page. If a search
/// exceeds 50,000 states, cancels the build and returns the description of that search.
fn build_dare_page(protocol: &str, claim: &str) -> Result<String, String> {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t1\n");
    let scenes = format!(
        "[scene.a]\nslides = [0]\nprotocol = \"p\"\ncast = {{ guest = 1, host = 1 }}\n\
         drive = \"network\"\ndare = \"{claim}\"\n"
    );
    let mut deck = make_inputs(table.as_bytes(), &scenes);
    let files = &mut deck.content.files;
    files.insert("protocols/p.protocol".into(), protocol.into());

    let mut too_long = None;
    let mut on_progress = |progress: Progress<'_>| match progress {
        Progress::Searches(SearchEvent::Search { of, states, .. }) if states > 50_000 => {
            too_long = Some(of.to_string());
            ControlFlow::Break(())
        }
        _ => ControlFlow::Continue(()),
    };
    let mut found = Diagnostics::new();
    let site = site::build(&deck, &mut on_progress, &mut found);

    if let Some(search) = too_long {
        return Err(search);
    }
    let site = site.unwrap_or_else(|| panic!("{}", report::render(&found)));
    Ok(page_html(&site, "index.html"))
}

#[test]
fn the_search_stops_when_it_has_the_fewest_moves() {
    for protocol in [DOOR.to_string(), format!("{DOOR}{BOUNDED_SEARCH}")] {
        let page = build_dare_page(&protocol, "twice").expect("the search is short");
        assert!(page.contains("possible in 4"));
    }
}

#[test]
fn a_game_that_cannot_be_won_is_searched_within_the_bounds_of_its_protocol() {
    let page = build_dare_page(&format!("{DOOR}{BOUNDED_SEARCH}"), "counts_up")
        .expect("the search is short");

    // Readers may click more often, so the page must not say that all states were tried.
    let (_, dare) = page.split_once("\"dare\":[null,").expect("no run wins");
    let (tried, _) = dare.split_once(']').expect("the list ends");
    assert!(tried.ends_with(",false"), "{tried}");
}

#[test]
fn a_search_without_bounds_says_that_it_is_endless() {
    let search = build_dare_page(DOOR, "counts_up").expect_err("the search is long");
    assert!(search.contains("unbounded; stops at 3,000,000"), "{search}");
}

#[test]
fn a_solution_may_drop_a_message() {
    let protocol = "role guest
    knocked = no or yes
    action knock by hand
        when knocked = no
        knocked = yes
        send knock() to hosts
role host
    heard = 0  \"heard\"
    on knock() from g
        heard = 1
goal unheard
    guest(1).knocked = yes and host(1).heard = 0 and count(knock under way) = 0
";
    let scenes = "[scene.a]\nslides = [0]\nprotocol = \"p\"\ncast = { guest = 1, host = 1 }\n\
                  drive = \"network\"\ndare = \"unheard\"\nfaults = [\"drop\"]\n";
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t1\n");
    let mut deck = make_inputs(table.as_bytes(), scenes);
    let files = &mut deck.content.files;
    files.insert("protocols/p.protocol".into(), protocol.into());
    assert!(page_html(&build_or_panic(&deck), "index.html").contains("possible in 2"));
}
