//! Tests the display names that a deck gives to roles. They can be any text, such as `Käufer` or
//! `Alice`.

use support::deck::{HEADER, build_or_panic, make_inputs, page_html, try_build};
use synod::site::{BuildOptions, Inputs};

const SHOP: &str = "role buyer outside
    paid = none  \"paid to\"
    sent = 0
    action pay by hand
        when sent = 0
        sent = 1
        send money() to sellers
        say \"{self} pays {sellers}.\"
    on receipt() from s
        paid = s
        say \"{self} has a receipt from {s}.\"
role seller
    payers = {}  \"payers\"
    on money() from b
        add b to payers
        send receipt() to b
        say \"{payers} paid.\"
outcome buyer.paid
invariant each_pays_once
    all s in sellers: count(s.payers) <= count(buyers)
search every order of 1 buyer, 1 seller
";

const ROLE_SETTINGS: &str = "[role.buyer]\nname = \"Käufer\"\nplural = \"Käufer\"\n\
                     [role.seller]\nname = \"Alice\"\n";

/// Returns a deck with two buyers and one seller. `role_settings` is appended to its `deck.toml`.
fn shop_deck(protocol: &str, role_settings: &str) -> Inputs {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tA\tB\t1\t1\t1\t0\n");
    let scenes = "[scene.shop]\nslides = [0]\nprotocol = \"shop\"\ndrive = \"auto\"\n\
                  cast = { buyer = 2, seller = 1 }\nfaults = [\"kill\"]\nendings = \"paid\"\n\
                  demo = [\"buyer 1\", \"buyer 2\", \"kill seller 1\"]\n\
                  [scene.still]\nslides = [1]\ncast = { buyer = 2, seller = 1 }\n\
                  dead = [\"buyer 2\"]\nlit = [\"buyer\"]\n";
    let mut deck = make_inputs(table.as_bytes(), scenes);
    let settings = format!("title = \"A deck\"\n{role_settings}");
    deck.content
        .files
        .insert("deck.toml".to_string(), settings.into_bytes());
    deck.content
        .files
        .insert("protocols/shop.protocol".into(), protocol.into());
    deck
}

/// Strips a page down to what readers see and hear, by removing styles, scripts, data and the
/// protocol's source.
fn reader_visible_html(page: &str) -> String {
    let mut rest = page.to_string();
    for (open, close) in [
        ("<style", "</style>"),
        ("<script", "</script>"),
        ("<section id=\"code\">", "</section>"),
        (" data-", "\""),
        (" class=\"", "\""),
    ] {
        while let Some(start) = rest.find(open) {
            // For an attribute, skip the opening quote so that it is not taken for the closing one.
            let value_offset = if close == "\"" {
                rest[start..].find('"').expect("a value") + 1
            } else {
                0
            };
            let end = rest[start + value_offset..].find(close).expect("it ends");
            rest.replace_range(start..start + value_offset + end + close.len(), "");
        }
    }
    rest
}

#[test]
fn readers_see_the_names_of_the_deck_and_authors_write_those_of_the_protocol() {
    let mut deck = shop_deck(SHOP, ROLE_SETTINGS);
    deck.extras = BuildOptions {
        single: true,
        ..BuildOptions::default()
    };
    let site = build_or_panic(&deck);
    let [plays, still] =
        ["index.html", "1.html"].map(|name| reader_visible_html(&page_html(&site, name)));
    for (page, text) in [
        (&plays, "Käufer 1 pays Alice."),
        (&plays, "Käufer 1 and 2 paid."),
        (&plays, "Alice crashes."),
        (&plays, "paid Alice"),
        (
            &still,
            "The picture shows 2 Käufer and Alice. Käufer 2 has crashed.",
        ),
        (&still, "aria-label=\"Käufer 2, crashed\""),
        (&still, ">K2<"),
        (&still, ">A<"),
    ] {
        assert!(page.contains(text), "{text}: {page}");
    }
    for name in ["index.html", "1.html", "overview.html", "print.html"] {
        let page = reader_visible_html(&page_html(&site, name));
        assert!(
            !page.contains("buyer") && !page.contains("seller"),
            "{name}: {page}"
        );
    }
}

/// Search results are cached, and only an outcome that mentions an actor depends on display names.
#[test]
fn renaming_a_role_invalidates_only_cached_results_that_mention_it() {
    let rebuild = |protocol: &str, names: &str, checks: &str| {
        let deck = Inputs {
            checks: checks.to_string(),
            ..shop_deck(protocol, names)
        };
        let site = build_or_panic(&deck);
        (page_html(&site, "index.html"), site.checks)
    };
    let renamed = ROLE_SETTINGS.replace("Alice", "Alicia");
    let (_, cached) = rebuild(SHOP, ROLE_SETTINGS, "");
    assert_eq!(
        rebuild(SHOP, &renamed, &cached),
        rebuild(SHOP, &renamed, "")
    );
    let counted = SHOP.replace("paid = s\n", "paid = 1\n");
    let (_, cached) = rebuild(&counted, "", "");
    assert_eq!(rebuild(&counted, ROLE_SETTINGS, "").1, cached);
}

#[test]
fn two_roles_of_a_picture_have_different_names() {
    let names = ROLE_SETTINGS.replace("Alice", "Käufer");
    let (site, messages) = try_build(&shop_deck(SHOP, &names));
    let expected = "the name `Käufer` is shown for both `seller` and `buyer`";
    assert!(site.is_none() && messages.contains(expected), "{messages}");
}

#[test]
fn a_name_with_a_hyphen_a_digit_or_a_capital_is_shown_as_typed() {
    for (name, wrong) in [("pay-api", "Pay-api"), ("ec2", "Ec2"), ("iShop", "IShop")] {
        let settings = format!("[role.buyer]\nname = \"{name}\"\n");
        let site = build_or_panic(&shop_deck(SHOP, &settings));
        let page = reader_visible_html(&page_html(&site, "index.html"));
        assert!(page.contains(name) && !page.contains(wrong), "{name}");
    }
}
