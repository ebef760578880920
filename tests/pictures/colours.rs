//! Tests the colours of values: which word gets which, what fills an actor, and that readers can
//! tell them apart.

use draw::style::theme::{contrast_ratio, parse_colour, parse_theme_colours};
use generator::page::templates::built_in::DEFAULT_VALUE_COLOURS;
use generator::site::animation::render_scene_animation;
use scene::appearance::fill::Fill;
use std::collections::{BTreeMap, BTreeSet};
use support::deck::{build_or_panic, make_inputs, page_html, try_build};
use synod::site::{Inputs, Site};

/// Two guests order different dishes, and each cook makes the first that it hears about.
pub const KITCHEN: &str = r#"role guest
    wants = any of soup or pie  "wants"
    has_ordered = no or yes
    action order by hand
        when has_ordered = no
        has_ordered = yes
        send order(wants) to cooks as "{wants}, please"

role cook
    mood   = calm or busy  "mood"
    dish   = none          "dish"
    orders = 0             "orders"
    on order(w) from g
        when orders < 5
        orders = orders + 1
        mood = busy
        if dish = none
            dish = w

goal quarrel
    some a, b in cooks: a.dish != none and b.dish != none and a.dish != b.dish
"#;

/// Returns a scene of [`KITCHEN`] in which guest 1 orders, with more keys.
pub fn kitchen(name: &str, [first, second]: [&str; 2], keys: &str) -> String {
    format!(
        "[scene.{name}]\nprotocol = \"p\"\ncast = {{ guest = 2, cook = 2 }}\n\
         start = [\"guest 1: wants {first}\", \"guest 2: wants {second}\"]\n{keys}\n\
         story = [{{ say = \"One **{first}**.\", do = \"guest 1\", until = \"rest\" }}]\n"
    )
}

/// Returns a still picture in which each voter holds one of the words.
fn votes(name: &str, words: &[&str]) -> String {
    let mut scene = format!("[scene.{name}]\ncast = {{ voter = {} }}\n", words.len());
    for (number, word) in (1..).zip(words) {
        scene += &format!("registers.\"voter {number}\" = {{ vote = \"{word}\" }}\n");
    }
    scene
}

/// Returns a deck with a slide for each scene, and the protocol `p`.
pub fn make_deck(protocol: &str, scenes: &str, settings: &str) -> Inputs {
    let names = scenes.lines().filter_map(|it| it.strip_prefix("[scene."));
    let rows = names.map(|name| format!("A\tA slide.\t{}\n", name.trim_end_matches(']')));
    let slides = format!("title\tsubtitle\tscene\n{}", rows.collect::<String>());
    let mut inputs = make_inputs(slides.as_bytes(), scenes);
    let files = &mut inputs.content.files;
    files.insert(
        "deck.toml".into(),
        format!("title = \"A\"\n{settings}").into(),
    );
    if !protocol.is_empty() {
        files.insert("protocols/p.protocol".into(), protocol.into());
    }
    inputs
}

fn build(protocol: &str, scenes: &str, settings: &str) -> Site {
    build_or_panic(&make_deck(protocol, scenes, settings))
}

pub fn attribute<'t>(tag: &'t str, name: &str) -> Option<&'t str> {
    Some(tag.split_once(&format!(" {name}=\""))?.1.split_once('"')?.0)
}

/// Returns an attribute of each actor in a picture, or `-` where there is none.
fn of_actors(picture: &str, name: &str) -> Vec<String> {
    let tags = picture
        .split('<')
        .filter_map(|it| Some(it.split_once('>')?.0));
    let is_figure = |tag: &&str| attribute(tag, "class").is_some_and(|it| it.contains(" figure"));
    let values = tags.filter(is_figure).map(|tag| attribute(tag, name));
    values.map(|it| it.unwrap_or("-").to_string()).collect()
}

/// Returns the pictures of a page: that of the slide, and then those for paper.
pub fn pictures(site: &Site, page: &str) -> Vec<String> {
    let html = page_html(site, page);
    let html = html
        .replace("<template><svg>", "")
        .replace("</svg></template>", "");
    let all = html.split("<svg").filter_map(|it| it.split_once("</svg>"));
    let all = all.filter(|(svg, _)| attribute(svg, "class") == Some("stage"));
    all.map(|(svg, _)| resolve_references(svg, &html)).collect()
}

/// Puts back the elements that the frames for printing have only once, as the page's script does.
fn resolve_references(svg: &str, page: &str) -> String {
    let mut pieces = svg.split("<use href=\"#");
    let mut resolved = pieces.next().unwrap_or_default().to_string();
    for piece in pieces {
        let (id, rest) = piece.split_once("\"/>").expect("the reference ends");
        let offset = page
            .find(&format!(" id=\"{id}\""))
            .expect("it has an original");
        let start = page[..offset].rfind('<').expect("that is an element");
        let mut depth = 0;
        for line in page[start..].split_inclusive('\n') {
            resolved += &resolve_references(line, page);
            depth += i32::from(line.starts_with("<g") && !line.ends_with("/>\n"))
                - i32::from(line.starts_with("</g"));
            if depth == 0 {
                break;
            }
        }
        resolved += rest.trim_start();
    }
    resolved
}

fn fills_at_start(site: &Site, page: &str) -> Vec<String> {
    of_actors(&pictures(site, page)[0], "data-fill")
}

fn fills_at_end(site: &Site, page: &str) -> Vec<String> {
    of_actors(
        pictures(site, page).last().expect("it has one"),
        "data-fill",
    )
}

#[test]
fn a_word_has_one_colour_in_actors_messages_and_sentences_of_the_whole_deck() {
    let scenes = kitchen("a", ["soup", "pie"], "")
        + &kitchen("b", ["pie", "soup"], "")
        + &votes("c", &["pie", "soup"]);
    let site = build(KITCHEN, &scenes, "");
    let first = fills_at_start(&site, "index.html");
    let (soup, pie) = (first[0].as_str(), first[1].as_str());
    assert!(soup != pie && soup != "-" && pie != "-", "{first:?}");
    assert_eq!(fills_at_end(&site, "index.html"), [soup, pie, soup, soup]);
    assert_eq!(fills_at_end(&site, "b.html"), [pie, soup, pie, pie]);
    assert_eq!(fills_at_start(&site, "c.html"), [pie, soup]);

    let printed = pictures(&site, "b.html").pop().expect("it has one");
    let messages = printed.split('<').filter(|it| it.contains("data-message"));
    let fills: Vec<_> = messages.map(|it| attribute(it, "data-fill")).collect();
    assert_eq!(fills, [Some(pie)], "the copies share a label");
    let bold = format!("<strong data-fill=\"{pie}\">pie</strong>");
    assert!(page_html(&site, "print.html").contains(&bold));
    let exported = animate(&make_deck(KITCHEN, &scenes, ""));
    let (_, dot) = exported.split_once(">One <tspan").expect("it is coloured");
    assert_eq!(attribute(dot, "data-fill"), Some(soup));
}

#[test]
fn the_words_of_a_scene_differ_and_a_seventh_stays_plain() {
    let words = ["a", "b", "c", "d", "e", "f", "g"];
    let scenes = votes("a", &words) + &votes("b", &["x", "f", "y"]);
    let site = build("", &scenes, "");
    let fills = fills_at_start(&site, "index.html");
    assert_eq!(fills[..6], Fill::ALL.map(Fill::name));
    assert_eq!(fills[6], "-");

    // Other scenes use the colours again.
    let again: BTreeSet<String> = fills_at_start(&site, "b.html").into_iter().collect();
    assert!(again.len() == 3 && !again.contains("-"), "{again:?}");
}

#[test]
fn adding_a_slide_recolours_nothing() {
    let scenes = votes("a", &["milk", "tea"]) + &votes("b", &["bread", "tea"]);
    let before = build("", &scenes, "");
    for words in [
        &["apple", "egg"][..],
        &["bread", "apple", "tea"],
        &["tea", "milk"],
    ] {
        let after = build("", &(scenes.clone() + &votes("new", words)), "");
        for page in ["index.html", "b.html"] {
            let [before, after] = [&before, &after].map(|site| fills_at_start(site, page));
            assert_eq!(before, after, "{page} with {words:?}");
        }
    }
}

#[test]
fn the_register_that_a_claim_compares_fills_the_actor_or_else_the_first_with_a_word() {
    let settings = "[value]\nsoup = \"pink\"\nbusy = \"green\"\n";
    let scene = kitchen("a", ["soup", "pie"], "");
    let cook = |protocol| fills_at_end(&build(protocol, &scene, settings), "index.html").remove(2);
    assert_eq!(cook(KITCHEN), "pink");
    let (without_claim, _) = KITCHEN.split_once("goal").expect("it has one");
    assert_eq!(cook(without_claim), "green");
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn equal_numbers_look_equal_but_counters_never_fill() {
    let protocol = |step: &str| {
        format!(
            "role bank\n    sum = 50 \"sum\"\n    action pay by hand\n        \
             when sum < 90\n        \
             sum = sum + {step}\ngoal same\n    all a, b in banks: a.sum = b.sum and a.sum > 90\n"
        )
    };
    let beats = [1, 2, 3, 3].map(|it| format!("{{ say = \"Pay.\", do = \"bank {it}\" }}"));
    let scene = format!(
        "[scene.a]\nprotocol = \"p\"\ncast = {{ bank = 4 }}\nstory = [{}]\n",
        beats.join(", ")
    );
    let fills = |step| fills_at_end(&build(&protocol(step), &scene, ""), "index.html");
    assert_eq!(fills("10"), ["yellow", "yellow", "blue", "-"]);
    assert_eq!(fills("1"), ["-"; 4]);

    let site = build(&protocol("10"), &scene, "[value]\n60 = \"plain\"\n");
    assert_eq!(fills_at_end(&site, "index.html"), ["-", "-", "yellow", "-"]);
}

#[test]
fn the_first_state_leaves_a_shape_empty_but_no_value_of_any_of_does() {
    let fills = |values: &str| {
        let protocol = format!(
            "role lamp\n    light = {values} \"light\"\n    action turn by hand\n        \
             light = red\n"
        );
        let scene = "[scene.a]\nprotocol = \"p\"\ncast = { lamp = 2 }\n\
                     start = [\"lamp 2: turn\"]\n";
        fills_at_start(&build(&protocol, scene, ""), "index.html")
    };
    assert_eq!(fills("white or red"), ["-", "yellow"]);
    assert_eq!(fills("any of white or red"), ["yellow", "blue"]);
}

#[test]
fn an_author_gives_words_colours_and_forms() {
    let settings = "[value]\nb = \"yellow\"\nc = \"crown\"\nd = \"dashed\"\ne = \"plain\"\n";
    let site = build("", &votes("a", &["a", "b", "c", "d", "e"]), settings);
    let picture = &pictures(&site, "index.html")[0];
    // The others avoid a colour that the author has taken.
    assert_eq!(
        of_actors(picture, "data-fill"),
        ["blue", "yellow", "-", "-", "-"]
    );
    assert_eq!(
        of_actors(picture, "data-mark"),
        ["-", "-", "crown", "dashed", "-"]
    );
}

#[test]
fn show_hides_registers_which_can_still_fill_their_actor() {
    let keys = "show = [\"cook.orders\", \"wants\"]";
    let site = build(KITCHEN, &kitchen("a", ["soup", "pie"], keys), "");
    let picture = &pictures(&site, "index.html")[0];
    let shown: BTreeSet<&str> = (picture.split('<'))
        .filter_map(|tag| attribute(tag, "data-register"))
        .collect();
    assert_eq!(shown, ["orders", "wants"].into());
    let fills = fills_at_end(&site, "index.html");
    assert!(fills[2] == fills[0] && fills[2] != "-", "{fills:?}");
}

#[test]
fn fill_chooses_the_register_or_none() {
    let keys = "fill = { cook = \"mood\", guest = \"none\" }";
    let scene = kitchen("a", ["soup", "pie"], keys);
    let site = build(KITCHEN, &scene, "[value]\nbusy = \"orange\"\n");
    assert_eq!(fills_at_start(&site, "index.html"), ["-"; 4]);
    assert_eq!(
        fills_at_end(&site, "index.html"),
        ["-", "-", "orange", "orange"]
    );
}

#[test]
fn errors_in_settings_have_a_position_and_a_remedy() {
    for (keys, settings, expected) in [
        (
            "show = [\"dihs\"]",
            "",
            ["labelled register `dihs`", "scenes.toml:5:", "`dish`"],
        ),
        (
            "show = [\"guest.dish\"]",
            "",
            ["labelled register `guest.dish`", "scenes.toml:5:", "help"],
        ),
        (
            "fill = { cok = \"dish\" }",
            "",
            ["no role `cok`", "scenes.toml:5:", "`cook`"],
        ),
        (
            "fill = { cook = \"wants\" }",
            "",
            ["labelled register `wants`", "scenes.toml:5:", "`mood`"],
        ),
        (
            "fill = \"dish\"",
            "",
            ["error", "scenes.toml:5:", "`fill = { server = "],
        ),
        (
            "picture = \"card\"",
            "",
            [
                "not a valid value for `picture`",
                "scenes.toml:5:",
                "\"cards\"",
            ],
        ),
        (
            "",
            "[value]\nsoup = \"rde\"",
            ["`rde` is not a valid colour", "deck.toml:3:", "`crown`"],
        ),
        ("", "[value]\nsoup = 1", ["error", "deck.toml:3:", "help"]),
    ] {
        let scene = kitchen("a", ["soup", "pie"], keys);
        let (site, messages) = try_build(&make_deck(KITCHEN, &scene, settings));
        let is_told = expected.iter().all(|part| messages.contains(part));
        assert!(site.is_none() && is_told, "{keys}{settings}: {messages}");
    }

    let scene = kitchen("a", ["soup", "pie"], "");
    let (site, messages) = try_build(&make_deck(KITCHEN, &scene, "[value]\nsuop = \"blue\""));
    let is_told = messages.contains("no picture shows the value `suop`");
    assert!(
        site.is_some() && is_told && messages.contains("`soup`"),
        "{messages}"
    );
}

#[test]
fn a_translation_has_the_same_colours() {
    let scenes = kitchen("a", ["soup", "pie"], "") + &votes("b", &["tea", "pie", "soup"]);
    let mut inputs = make_deck(KITCHEN, &scenes, "[value]\npie = \"purple\"\n");
    // The translations are in another alphabetical order.
    let table = "slide\ttext\ttranslation\n\tsoup\tBrühe\n\tpie\tTorte\n\ttea\tAufguss\n";
    (inputs.content.files).insert("translations/de.tsv".into(), table.into());
    let site = build_or_panic(&inputs);
    let german = &site.translations["de"];
    for page in ["index.html", "b.html"] {
        assert!(pictures(german, page)[0].contains(">Torte<"), "{page}");
        assert_eq!(fills_at_start(&site, page)[1], "purple");
        assert_eq!(fills_at_start(&site, page), fills_at_start(german, page));
        assert_eq!(fills_at_end(&site, page), fills_at_end(german, page));
    }
}

fn animate(inputs: &Inputs) -> String {
    let picture = render_scene_animation(inputs, "a", None, &mut Vec::new());
    picture.expect("the deck is valid").svg
}

#[test]
fn the_values_that_break_a_claim_are_marked_and_joined_on_paper_and_in_animations() {
    let same = "all a, b in cooks: a.dish = none or b.dish = none or a.dish = b.dish";
    let (protocol, _) = KITCHEN.split_once("goal").expect("it has one");
    let scene = kitchen("a", ["soup", "pie"], "drive = \"auto\"");
    let (scene, _) = scene.split_once("story").expect("it has one");
    let story = r#"story = [
        { say = "Both order.", do = ["guest 1", "guest 2"] },
        { say = "They differ.", until = "BROKEN" },
        { say = "And so it stays.", until = "rest" },
    ]"#;
    for (claim, until, sign) in [
        ("invariant same", "same", ">≠</text>"),
        (
            "judge same \"alike\" else \"different\"",
            "cook(1).dish = soup and cook(2).dish = pie",
            ">≠ different</text>",
        ),
    ] {
        let protocol = format!("{protocol}{claim}\n    {same}\n");
        let inputs = make_deck(
            &protocol,
            &format!("{scene}{}", story.replace("BROKEN", until)),
            "",
        );
        let mut printed = pictures(&build_or_panic(&inputs), "print.html");
        for picture in [printed.pop().expect("it has one"), animate(&inputs)] {
            assert_eq!(picture.matches("class=\"value blamed\"").count(), 2);
            assert!(picture.contains(sign), "{claim}");
        }
        let is_blamed: Vec<bool> = printed.iter().map(|it| it.contains("blame")).collect();
        assert_eq!(is_blamed, [false, false, true], "{claim}");
    }

    // Without words for it, a `judge` blames nobody while a message could still settle the matter.
    let protocol = format!("{protocol}judge same \"alike\" else \"\"\n    {same}\n");
    let story = story.replace("BROKEN", "cook(1).dish = soup and cook(2).dish = pie");
    let inputs = make_deck(&protocol, &format!("{scene}{story}"), "");
    let printed = pictures(&build_or_panic(&inputs), "print.html");
    let is_blamed: Vec<bool> = printed.iter().map(|it| it.contains("blame")).collect();
    assert_eq!(is_blamed, [false, false, false, true]);

    let peaceful = make_deck(KITCHEN, &kitchen("a", ["soup", "pie"], ""), "");
    assert!(!animate(&peaceful).contains("class=\"blame\""));
}

#[test]
fn somebody_who_has_not_decided_does_not_disagree() {
    let protocol = "role general\n    hour = nothing or noon \"hour {hour}\"\n    \
                    action decide by hand\n        hour = noon\n\
                    judge same \"alike\" else \"different\"\n    \
                    all a, b in generals: a.hour = b.hour\n";
    let scene = "[scene.s]\nprotocol = 'p'\ncast = { general = 2 }\n\
                 story = [{ say = 'One decides.', do = 'general 1' }]\n";
    let inputs = make_deck(protocol, scene, "");
    let printed = pictures(&build_or_panic(&inputs), "print.html");
    assert!(printed.iter().any(|picture| picture.contains("noon")));
    assert!(printed.iter().all(|picture| !picture.contains("blame")));
}

#[test]
fn an_animated_message_travels_as_a_token_along_its_wire() {
    let svg = animate(&make_deck(KITCHEN, &kitchen("a", ["soup", "pie"], ""), ""));
    assert_eq!(svg.matches("class=\"wire\"").count(), 2);
    assert!(!svg.contains("class=\"connection\""));

    let xs = list_positions_of_first_message(&svg);
    assert!(xs.is_sorted() && xs.first() < xs.last(), "{xs:?}");
}

fn list_positions_of_first_message(svg: &str) -> Vec<i32> {
    let (_, steps) = svg.split_once("@keyframes m0{").expect("a message moves");
    let (steps, _) = steps.split_once("}}").expect("they end");
    let places = steps.split("translate(").skip(1);
    let xs = places.filter_map(|it| it.split_once("px")?.0.parse().ok());
    xs.collect()
}

#[test]
fn an_animated_message_that_is_dropped_gets_only_halfway() {
    let [delivered, dropped] = ["", "drop "].map(|verb| {
        let story = format!("story = [{{ say = \"Go.\", do = \"{verb}a > b: hi\" }}]");
        let scene = format!("[scene.a]\ncast = {{ a = 1, b = 1 }}\n{story}");
        let xs = list_positions_of_first_message(&animate(&make_deck(KITCHEN, &scene, "")));
        xs[xs.len() - 1] - xs[0]
    });
    assert!(0 < dropped && 3 * dropped < 2 * delivered, "{dropped}");
}

#[test]
fn a_partition_is_a_wall_on_paper_and_in_animations_and_stops_messages() {
    let protocol = "role node\n    heard = 0\n    calls = 0\n    \
                    action call by hand\n        when calls < 2\n        \
                    calls = calls + 1\n        \
                    send hello() to others\n    \
                    on hello() from p\n        heard = 1\n";
    let scene = r#"[scene.a]
protocol = "p"
cast = { node = 2 }
story = [
    { say = "Apart.", do = ["split node 2", "node 1"], until = "rest" },
    { say = "Together.", do = ["heal node 2", "node 1"], until = "rest" },
]"#;
    let inputs = make_deck(protocol, scene, "");
    let printed = pictures(&build_or_panic(&inputs), "print.html");
    let has_wall: Vec<bool> = printed
        .iter()
        .map(|it| it.contains("\"wall\">\n<path d=\"M"))
        .collect();
    assert_eq!(has_wall, [false, true, false]);

    let svg = animate(&inputs);
    assert_eq!(svg.matches("class=\"wall\"").count(), 1);
    let tags = svg.split('<');
    let trails = tags.filter(|tag| attribute(tag, "class") == Some("behind"));
    let last_x = |tag| attribute(tag, "d")?.rsplit([' ', 'L']).nth(1)?.parse().ok();
    let ends: Vec<i32> = trails.filter_map(last_x).collect();
    // The wall is in the middle.
    assert!(
        matches!(ends[..], [lost, whole] if lost < 0 && whole > 50),
        "{ends:?}"
    );
}

#[test]
fn a_theme_may_set_the_colours_of_values_which_also_work_without_css() {
    let calm = include_str!("../../templates/theme/calm.css");
    let defaults = parse_theme_colours(DEFAULT_VALUE_COLOURS);
    let shown = parse_theme_colours(calm);
    for (name, colour) in defaults
        .iter()
        .filter(|(name, _)| name.contains("value-") || **name == "on-value")
    {
        assert_eq!(shown[name].modes, colour.modes, "{name}");
    }

    let old: String = calm
        .split_inclusive('\n')
        .filter(|it| !it.contains("value:"))
        .collect();
    let old: String = old
        .split_inclusive('\n')
        .filter(|it| !it.contains("--value-"))
        .collect();
    let check = |declarations: &str| {
        let mut inputs = make_deck("", &votes("a", &["milk", "tea"]), "theme = \"own\"");
        let theme = format!("{old}:root {{ {declarations} }}");
        inputs
            .templates
            .files
            .insert("theme/own.css".into(), theme.into());
        inputs.extras.advice = true;
        let (site, messages) = try_build(&inputs);
        (
            page_html(&site.expect("it is valid"), "index.html"),
            messages,
        )
    };
    let shape = |colour: &str| format!("class=\"shape\" fill=\"{colour}\"");

    let (page, messages) = check("--value-blue: #abcdef;");
    assert!(
        page.contains(&shape("#abcdef")) && !messages.contains("contrast"),
        "{messages}"
    );
    let yellow = &defaults["value-yellow"].modes[0];
    assert!(page.contains(&shape(yellow)) && page.contains(&format!("--value-yellow:{yellow}")));

    let (_, messages) = check("--value-blue: #123456;");
    assert!(
        messages.contains("`on-value` on `value-blue` has a contrast ratio of 1.3"),
        "{messages}"
    );
    let (_, messages) = check("--on-value: #ffffff;");
    assert!(
        messages.contains("`on-value` on `value-yellow`"),
        "{messages}"
    );
}

type Matrix = [[f64; 3]; 3];

/// What becomes of linear RGB in each kind of vision. The three kinds of colour blindness are those
/// of Machado, Oliveira and Fernandes (2009) at full severity.
const VISIONS: [(&str, Matrix); 5] = [
    ("full", [[1.0, 0.0, 0.0], [0.0, 1.0, 0.0], [0.0, 0.0, 1.0]]),
    (
        "protanopia",
        [
            [0.152, 1.053, -0.205],
            [0.115, 0.786, 0.099],
            [-0.004, -0.048, 1.052],
        ],
    ),
    (
        "deuteranopia",
        [
            [0.367, 0.861, -0.228],
            [0.280, 0.673, 0.047],
            [-0.012, 0.043, 0.969],
        ],
    ),
    (
        "tritanopia",
        [
            [1.256, -0.077, -0.179],
            [-0.078, 0.931, 0.148],
            [0.005, 0.691, 0.304],
        ],
    ),
    ("greyscale", [[0.2126, 0.7152, 0.0722]; 3]),
];

fn multiply(matrix: Matrix, vector: [f64; 3]) -> [f64; 3] {
    matrix.map(|row| row.iter().zip(vector).map(|(a, b)| a * b).sum())
}

/// Returns how a colour looks, in Oklab. There, people can just see a distance of about 0.02.
fn perceive(hex: &str, vision: Matrix) -> [f64; 3] {
    let linear = [1, 3, 5].map(|at| {
        let channel = u8::from_str_radix(&hex[at..at + 2], 16).expect("it is `#rrggbb`");
        match f64::from(channel) / 255.0 {
            dark @ ..=0.04045 => dark / 12.92,
            light => ((light + 0.055) / 1.055).powf(2.4),
        }
    });
    let seen = multiply(vision, linear).map(|it| it.clamp(0.0, 1.0));
    let to_cones = [
        [0.4122, 0.5363, 0.0514],
        [0.2119, 0.6807, 0.1074],
        [0.0883, 0.2817, 0.6300],
    ];
    let to_lab = [
        [0.2105, 0.7936, -0.0041],
        [1.9780, -2.4286, 0.4506],
        [0.0259, 0.7828, -0.8087],
    ];
    multiply(to_lab, multiply(to_cones, seen).map(f64::cbrt))
}

#[test]
fn colour_blind_readers_can_tell_the_colours_apart_and_so_can_a_grey_printer() {
    let defaults = parse_theme_colours(DEFAULT_VALUE_COLOURS);
    let hex = |fill: Fill| defaults[&*format!("value-{}", fill.name())].modes[0].as_str();
    let mut colours: BTreeMap<&str, &str> = Fill::ALL.map(|it| (it.name(), hex(it))).into();
    colours.insert("an empty shape", "#ffffff");

    for (vision, matrix) in VISIONS {
        for (one, other) in colours
            .keys()
            .flat_map(|a| colours.keys().map(move |b| (*a, *b)))
        {
            let [a, b] = [one, other].map(|name| perceive(colours[name], matrix));
            let distance = a
                .iter()
                .zip(b)
                .map(|(a, b)| (a - b).powi(2))
                .sum::<f64>()
                .sqrt();
            // Seven greys that all carry dark text cannot be far apart, but most scenes only have
            // the first two colours.
            let least = match (vision, one, other) {
                (_, "yellow", "blue") => 0.11,
                ("greyscale", ..) => 0.033,
                _ => 0.09,
            };
            assert!(
                one == other || distance >= least,
                "{vision}: {one}, {other}: {distance:.3}"
            );
        }
    }
}

/// Each of two nodes runs these statements when it is clicked, and the story clicks them in turn.
fn build_nodes(register: &str, statements: &str, clicks: &[u8], keys: &str, deck: &str) -> Site {
    let protocol = format!("role node\n    {register}\n    action go by hand\n{statements}\n");
    let beats = clicks
        .iter()
        .map(|node| format!("{{ say = \"Go.\", do = \"node {node}\" }},"));
    let scenes = format!(
        "[scene.a]\nprotocol = \"p\"\ncast = {{ node = 2 }}\n{keys}\nstory = [{}]\n",
        beats.collect::<String>()
    );
    build(&protocol, &scenes, deck)
}

#[test]
fn a_log_of_several_words_fills_its_actor() {
    let statements =
        "        if log = []\n            log = [x]\n        else\n            log = [x, y]";
    let site = build_nodes(
        "log = [] \"log\"\n    next = x or y",
        statements,
        &[1, 1, 2],
        "",
        "",
    );
    let fills = fills_at_end(&site, "index.html");
    assert!(
        fills[0] != fills[1] && !fills.contains(&"-".into()),
        "{fills:?}"
    );
}

#[test]
fn a_number_with_more_values_than_colours_fills_nothing() {
    let fills = |clicks: &[u8]| {
        let site = build_nodes(
            "load = 0 \"load\"",
            "        load = load + 7",
            clicks,
            "",
            "",
        );
        fills_at_end(&site, "index.html")
    };
    assert_ne!(fills(&[1, 2]), ["-", "-"]);
    assert_eq!(fills(&[1, 1, 1, 1, 1, 1, 1, 1, 2]), ["-", "-"]);
}

#[test]
fn a_role_without_a_fill_is_empty_even_if_nothing_has_a_colour() {
    let keys = "fill = { node = \"none\" }";
    let site = build_nodes("load = 0 \"load\"", "        load = 7", &[1], keys, "");
    for picture in pictures(&site, "index.html") {
        let classes = of_actors(&picture, "class");
        assert!(!classes.concat().contains("solid"), "{classes:?}");
    }
}

#[test]
fn actors_with_the_same_initial_get_different_short_names() {
    for (names, expected) in [
        (["Ada", "Ben"], ["Ada", "Ben"]),
        (["Ada", "Bernd"], ["A", "B"]),
        (["N8", "N21"], ["N8", "N21"]),
        (["San Francisco", "Singapore"], ["SF", "S"]),
        (["Adam", "Amy"], ["Ad", "Am"]),
        (["FRA", "GRU"], ["FRA", "GRU"]),
        (["Mumbai", "Munich"], ["Mum", "Mun"]),
        (["Anna", "Anne"], ["A1", "A2"]),
    ] {
        let deck = format!("[role.node]\nnames = {names:?}");
        let site = build_nodes("load = 0 \"load\"", "        load = 7", &[1], "", &deck);
        let picture = &pictures(&site, "index.html")[0];
        let texts = picture.split("class=\"initial\"").skip(1);
        let shown = texts.filter_map(|it| Some(it.split_once('>')?.1.split_once('<')?.0.trim()));
        assert_eq!(shown.collect::<Vec<_>>(), expected);
    }
}

/// Returns the colours of the labelled values in the last picture of a story.
fn label_fills_at_end(site: &Site) -> Vec<String> {
    let picture = pictures(site, "index.html").pop().expect("it has one");
    let values = (picture.split('<'))
        .filter(|tag| attribute(tag, "class").is_some_and(|it| it.starts_with("value ")));
    let fills = values.map(|tag| attribute(tag, "data-fill").unwrap_or("-").to_string());
    fills.collect()
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_higher_counter_is_darker_if_nothing_else_has_a_colour_or_if_fill_names_it() {
    for (register, statement) in [
        ("clock = 0 \"clock\"", "clock = clock + 1"),
        (
            "clock[node] = 0 \"clock {clock}\"",
            "clock[self] = clock[self] + 1",
        ),
    ] {
        let statement = format!("        {statement}");
        let build = |keys| build_nodes(register, &statement, &[1, 1, 1, 1, 2], keys, "");
        let site = build("");
        assert_eq!(label_fills_at_end(&site), ["shade-5", "shade-2"]);
        assert_eq!(fills_at_end(&site, "index.html"), ["-", "-"]);

        let site = build("fill = { node = \"clock\" }");
        assert_eq!(fills_at_end(&site, "index.html"), ["shade-5", "shade-2"]);
    }

    // The cooks count their orders, but their dishes matter more.
    let site = build(KITCHEN, &kitchen("a", ["soup", "pie"], ""), "");
    assert!(!label_fills_at_end(&site).join(" ").contains("shade"));
}

#[test]
fn a_number_keeps_its_colour_when_another_role_reads_it() {
    let protocol = "role reader\n    seen = 0 \"has read\"\n    on tell(n) from s\n        \
                    seen = n\nrole store\n    sum = 50 \"sum\"\n    action pay by hand\n        \
                    when sum < 90\n        sum = sum + 10\n        send tell(sum) to readers\n";
    let scene = "[scene.a]\nprotocol = \"p\"\ncast = { reader = 1, store = 2 }\n\
                 story = [{ say = \"Pay.\", do = \"store 1\", until = \"rest\" }]\n";
    let fills = fills_at_end(&build(protocol, scene, ""), "index.html");
    assert_eq!(fills, ["yellow", "yellow", "-"]);
}

#[test]
fn a_word_can_have_both_a_colour_and_a_form() {
    let scene = votes("a", &["a", "b"]);
    let site = build("", &scene, "[value]\na = \"crown pink\"\n");
    let picture = &pictures(&site, "index.html")[0];
    assert_eq!(of_actors(picture, "data-fill"), ["pink", "yellow"]);
    assert_eq!(of_actors(picture, "data-mark"), ["crown", "-"]);

    for wrong in ["pink blue", "pink plain", ""] {
        let settings = format!("[value]\na = \"{wrong}\"\n");
        let (site, messages) = try_build(&make_deck("", &scene, &settings));
        assert!(
            site.is_none() && messages.contains("one of each"),
            "{wrong}"
        );
    }
}

#[test]
fn an_actor_that_breaks_a_claim_all_by_itself_gets_a_sign() {
    let protocol = "role node\n    purse = 5 \"purse\"\n    action spend by hand\n        \
                    when purse > 0\n        purse = purse - 9\n\
                    invariant solvent\n    all n in nodes: n.purse >= 0\n";
    let scene = "[scene.a]\nprotocol = \"p\"\ncast = { node = 2 }\n\
                 story = [{ say = \"Spend.\", do = \"node 2\", until = \"solvent\" }]\n";
    let mut printed = pictures(&build(protocol, scene, ""), "print.html");
    let last = printed.pop().expect("it has one");
    assert_eq!(last.matches(">!</text>").count(), 1);
}

#[test]
fn shares_of_a_sum_are_shaded_because_they_need_not_be_equal() {
    let protocol = "role node\n    coins = 2 \"coins\"\n    action earn by hand\n        \
                    when coins < 6\n        coins = coins + 4\n\
                    invariant modest\n    sum(n in nodes: n.coins) <= 12\n";
    let scene = "[scene.a]\nprotocol = \"p\"\ncast = { node = 2 }\n\
                 story = [{ say = \"Earn.\", do = \"node 2\" }]\n";
    let fills = fills_at_end(&build(protocol, scene, ""), "index.html");
    assert_eq!(fills, ["shade-3", "shade-5"]);
}

#[test]
fn actors_that_go_on_to_break_a_claim_with_the_same_values_are_marked_too() {
    let protocol = "role node\n    debt = 0 \"debt\"\n    action borrow by hand\n        debt = 1\n\
                    invariant solvent\n    all n in nodes: n.debt = 0 or number(n) = 3\n";
    let scene = "[scene.a]\nprotocol = \"p\"\ncast = { node = 3 }\nstory = [\
                 { say = \"One.\", do = \"node 1\", until = \"solvent\" },\
                 { say = \"All.\", do = [\"node 2\", \"node 3\"] }]\n";
    let mut printed = pictures(&build(protocol, scene, ""), "print.html");
    let last = printed.pop().expect("it has one");
    // The third has the same debt, but is allowed to.
    assert_eq!(last.matches("class=\"value blamed\"").count(), 2);
}

#[test]
fn each_entry_of_a_vector_clock_has_its_own_shade_on_a_time_line() {
    let tick = "        clock[self] = clock[self] + 1";
    let lines = "picture = \"lines\"";
    let site = build_nodes("clock[node] = 0 \"clock\"", tick, &[1, 1, 2], lines, "");
    let last = pictures(&site, "print.html").pop().expect("it has one");
    let cells = last.split("<g data-fill=\"").skip(1).filter_map(|cell| {
        let text = cell.split_once("</text>")?.0.rsplit_once('>')?.1;
        Some((text.trim(), cell.split_once('"')?.0))
    });
    let expected = [("0", "shade-1"), ("1", "shade-3"), ("2", "shade-5")];
    assert_eq!(BTreeSet::from_iter(cells), expected.into());
}

#[test]
fn a_number_that_changes_fills_rather_than_one_that_only_differs() {
    let registers = "place = 3 * number(self) \"place\"\n    begin = 0 \"begin\"";
    // It wraps around, so it is not a counter.
    let site = build_nodes(registers, "        begin = place mod 12 + 1", &[2], "", "");
    let fills = fills_at_end(&site, "index.html");
    assert_eq!(fills, ["-", "yellow"]);
}

#[test]
fn a_solid_role_looks_as_if_each_actor_had_its_colour_and_no_fill() {
    let draw = |keys: &str, role: &str| {
        let scene = kitchen("a", ["soup", "pie"], keys);
        let settings = format!("role.cook = {{ colour = 'pink'{role} }}");
        animate(&make_deck(KITCHEN, &scene, &settings))
    };
    let solid = draw("", ", solid = true");
    assert!(solid.contains("pink figure solid"));
    assert!(solid == draw("fill.cook = 'none'", ", colours = ['pink', 'pink']"));
    assert!(solid != draw("fill.cook = 'dish'", ", solid = true"));
    assert!(!draw("", "").contains("pink figure solid"));
}

#[test]
fn a_list_that_hides_the_colour_of_its_role_is_an_error() {
    let messages = |colours: &str| {
        let settings = format!("role.voter = {{ colour = 'pink', colours = [{colours}] }}");
        try_build(&make_deck("", &votes("a", &["x", "y"]), &settings)).1
    };
    assert!(messages("'blue', 'blue'").contains("replace `colours` with `solid = true`"));
    assert!(!messages("'blue', 'pink'").contains("error"));
}

#[test]
fn a_colour_code_is_legible_in_both_modes_and_changes_only_if_it_must() {
    let theme = parse_theme_colours(include_str!("../../templates/theme/calm.css"));
    let channels = |code: &str| parse_colour(code).expect("it is a colour");

    for (code, unchanged_mode) in [("#8c1515", 0), ("#002147", 0), ("#ffd100", 1)] {
        let settings = format!("role.cook = {{ colour = '{code}', solid = true }}");
        let inputs = make_deck(KITCHEN, &kitchen("a", ["soup", "pie"], ""), &settings);
        let page = page_html(&build_or_panic(&inputs), "index.html");
        let pair = page
            .split("--own-1:")
            .find_map(|rest| rest.trim_start().strip_prefix("light-dark("));
        let pair = pair.and_then(|rest| rest.split(')').next());
        let modes = Vec::from_iter(pair.expect("the page has the colour").split(", "));

        assert_eq!(modes[unchanged_mode], code);
        for (mode, colour) in modes.iter().enumerate() {
            let [red, _, blue] = channels(colour);
            assert!(red.abs_diff(blue) > 70, "{colour} is nearly grey");
            for other in ["paper", "surface", "on-accent"] {
                let ratio = contrast_ratio(channels(colour), channels(&theme[other].modes[mode]));
                assert!(ratio >= 4.5, "{colour} with {other}: {ratio}");
            }
        }
        assert!(page.contains(&format!("fill=\"{}\"", modes[0])));
        assert!(animate(&inputs).contains(modes[1]));
    }
}
