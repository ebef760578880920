//! Compares the diagnostics for slides, scenes, settings and templates with the golden files in
//! `tests/golden/diagnostics`.

use expect_test::expect_file;
use support::deck::{HEADER, make_inputs, paxos_without_searches, try_build};
use synod::site::Inputs;

#[test]
fn every_error_in_slides_has_a_location_and_a_hint() {
    let row = "0\tTitle\tCaption\t1\t0\t1\t0\n";
    let h = HEADER;
    for (name, table) in [
        ("slides-empty", String::new()),
        ("slides-header-only", h.to_string()),
        (
            "slides-title-above",
            "My slides\t\t\n0\tTides\tThey rise.\t1\t0\t1\t0\n".to_string(),
        ),
        (
            "slides-short-row",
            format!("{h}{row}1\tTitle\tCaption\t1\n"),
        ),
        (
            "slides-long-row",
            format!("{h}{row}1\tTitle\tCap\ttion\t1\t1\t1\t0\n"),
        ),
        (
            "slides-carriage-return",
            format!("{h}0\tTitle\tOne\rtwo\t1\t0\t1\t0\n"),
        ),
        (
            "slides-control",
            format!("{h}0\tA\u{0}\tB\u{1b}[2J \u{85}\t1\t0\t1\t0\n"),
        ),
        (
            "slides-nested",
            format!("{h}0\tA\t{}a\t1\t0\t1\t0\n", "- ".repeat(17)),
        ),
        (
            "slides-crlf",
            format!("{h}0\tTitle\tCaption\t2\t0\t1\t0\n1\tA\n0\tA\tB\t1\t1\t1\t0\n")
                .replace('\n', "\r\n"),
        ),
        (
            "slides-state-twice",
            format!("{h}{row}1\tA\tB\t1\t1\t1\t0\n0\tC\tD\t1\t1\t1\t0\n"),
        ),
        (
            "slides-not-a-number",
            format!(
                "{h}-1\tA\tB\t1\t0\t1\t0\none\tA\tB\t1\t0\t1\t0\n1.5\tA\tB\t1\t0\t1\t0\n99999999\tA\tB\t1\t0\t1\t0\n\tA\tB\t1\t0\t1\t0\n"
            ),
        ),
        ("slides-flags", format!("{h}0\tA\tB\t1\tyes\t2\t\n")),
        (
            "slides-opacity",
            format!(
                "{h}0\tA\tB\tNaN\t0\t1\t0\n1\tA\tB\t1.5\t0\t1\t0\n2\tA\tB\t-0.1\t0\t1\t0\n3\tA\tB\tinf\t0\t1\t0\n4\tA\tB\t\t0\t1\t0\n"
            ),
        ),
        (
            "slides-spaces",
            format!("{h}{row}{row}").replace('\t', "    "),
        ),
        (
            "slides-spaces-in-header",
            format!("{}{row}", h.replacen('\t', " ", 1)),
        ),
        (
            "slides-spaces-in-rows",
            format!("{h}{}", format!("{row}{row}{row}").replace('\t', " ")),
        ),
        (
            "slides-missing-column",
            format!("{}{row}", h.replace("\topacity:float", "")),
        ),
        (
            "slides-doubled-column",
            format!(
                "{}0\tA\tB\t1\t0\t1\t0\tC\n",
                h.replace('\n', "\ttitle:string\n")
            ),
        ),
        (
            "slides-column-type",
            format!(
                "{}{row}",
                h.replace("state:int", "state:string")
                    .replace("title:string", "title")
            ),
        ),
        (
            "slides-unknown-column",
            format!(
                "{}0\tA\tB\t1\t0\t1\t0\tC\n",
                h.replace('\n', "\tnotess:string\n")
            ),
        ),
        (
            "slides-quoted-cells",
            format!(
                "{h}0\t\"A \"\"title\"\"\"\t\"It says \"\"no\"\",\nand <svg>stops</svg>.\"\t\"2,5\"\t0\t1\t0\n"
            ),
        ),
        (
            "slides-unnamed-column",
            format!("{}0\tA\tB\t1\t0\t1\t0\t\tC\n", h.replace('\n', "\t\t\n")),
        ),
        (
            "slides-wide-characters",
            format!("{h}0\t漢字\t\t\tかな <svg>x</svg>\t1\t0\n"),
        ),
        (
            "slides-caption-after-tabs",
            format!("{h}0\t漢字と🙂\tかな <svg>太字</svg>\t1\t0\t1\t0\n"),
        ),
        (
            "captions",
            format!(
                "{h}0\tA\t<span class='propser'>P</span> and [x](javascript:alert(1)) and ![y](z.png)\t1\t0\t1\t0\n1\tA\t# Heading\t1\t1\t1\t0\n2\tA\tsee [there](7.html) </span>\t1\t1\t1\t0\n"
            ),
        ),
        (
            "all-at-once",
            format!(
                "{h}x\tA\t<svg>B</svg>\t2\t3\t1\t0\n1\tA\t<script>alert(1)</script>\t1\t1\t1\t0\n1\tA\tB\n"
            ),
        ),
    ] {
        assert_golden_diagnostics(name, &make_inputs(table.as_bytes(), ""));
    }
}

#[test]
fn errors_in_formulas_and_images_have_a_location() {
    let captions = [
        "A quorum of $\\fracc{n}{2}$, or $\\frac{n}{2$ for $5",
        "![a](legder.png) ![a](../x.png) ![a](https://example.org/x.png) ![a](x.tiff)",
        "![a](two words.png) ![a](words.png) ![](ledger.png) ![a](large.png)",
    ];
    let row = |(nth, caption)| format!("{nth}\tA\t{caption}\t1\t1\t1\t0\n");
    let rows: String = captions.iter().enumerate().map(row).collect();
    let mut deck = make_inputs(format!("{HEADER}{rows}").as_bytes(), "");
    // The signature and the start of the IHDR chunk, which holds the width and the height.
    let png = |width: u32| {
        let size = [width.to_be_bytes(), 10_u32.to_be_bytes()].concat();
        [b"\x89PNG\r\n\x1A\n\0\0\0\x0DIHDR", &size[..]].concat()
    };
    for (name, bytes) in [
        ("ledger.png", png(10)),
        ("large.png", png(5_000)),
        ("words.png", b"words".to_vec()),
    ] {
        deck.content.files.insert(name.to_string(), bytes);
    }
    assert_golden_diagnostics("formulas-and-images", &deck);
}

#[test]
fn encoding_errors_have_a_location() {
    let mut table = HEADER.as_bytes().to_vec();
    table.extend(b"0\tCaf\xE9\tna\xC3\xAFve \xFF\xFE\t1\t0\t1\t0\n");
    assert_golden_diagnostics("slides-not-utf-8", &make_inputs(&table, ""));
    let mut table: Vec<u8> = format!("\u{feff}{HEADER}0\tA\tB\t1\t0\t1\t0")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    table.pop();
    assert_golden_diagnostics("slides-utf-16-cut-off", &make_inputs(&table, ""));
}

#[test]
fn a_rows_own_scene_comes_first_and_a_misspelt_one_is_reported() {
    let table = format!(
        "{}0\tA\tB\t1\t0\t1\t0\tone\n1\tC\tD\t1\t1\t1\t0\ttow\n",
        HEADER.replace('\n', "\tscene:string\n")
    );
    let scenes =
        "[scene.one]\ncast = { client = 1 }\n[scene.two]\nslides = [0]\ncast = { client = 1 }\n";
    assert_golden_diagnostics("slides-scenes", &make_inputs(table.as_bytes(), scenes));
}

#[test]
fn a_row_that_cannot_be_read_is_reported_once() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tA\tB\t1\n");
    let scenes = "[scene.a]\nslides = [1]\ncast = { client = 1 }\n";
    assert_golden_diagnostics(
        "slides-short-row-shown",
        &make_inputs(table.as_bytes(), scenes),
    );
}

/// Two scenes play the same protocol, which has a runtime error.
#[test]
fn a_runtime_error_that_several_scenes_hit_is_reported_once() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tA\tB\t1\t1\t1\t0\n");
    let scene = |nth: u32| {
        format!(
            "[scene.s{nth}]\nslides = [{nth}]\nprotocol = \"p\"\ncast = {{ client = 1 }}\n\
             demo = [\"client 1\"]\n"
        )
    };
    let mut inputs = make_inputs(table.as_bytes(), &(scene(0) + &scene(1)));
    let protocol = "role client\n    log = []\n    last = 0\n    action ask by hand\n        \
                    when last = 0\n        last = first(log)\n";
    inputs
        .content
        .files
        .insert("protocols/p.protocol".to_string(), protocol.into());
    let (_, messages) = try_build(&inputs);
    assert!(
        messages.contains("an empty list has no first entry"),
        "{messages}"
    );
    assert!(messages.ends_with("\n1 error\n"), "{messages}");
}

#[test]
fn warnings_have_a_location_and_a_hint() {
    let long = "A caption that goes on, and then goes on some more. ".repeat(40);
    let table = format!(
        "{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tA\t{long}\t1\t1\t1\t0\n2\tA\tB\t1\t0\t0\t0\n\
         3\tA\tB\t1\t1\t0\t0\n4\tA\tB\t1\t1\t0\t0\n"
    );
    let scenes = "[scene.seen]\nslides = [1]\ncast = { client = 2, server = 2 }\n\
                  [scene.unseen]\nslides = []\ncast = { client = 1 }\n\
                  [scene.crowd]\nslides = [2]\ncast = { one = 9, two = 9, three = 9, four = 9, five = 9 }\n\
                  registers = { one = [\"written value\"], two = [\"written value\"], three = [\"written value\", \"term 1\"] }\n\
                  picture = \"cards\"\n\
                  [scene.throng]\nslides = [4]\ncast = { one = 9, two = 9, three = 9, four = 9, five = 9 }\n\
                  registers = { one = [\"a unforgettable\", \"b incomprehensible\"], \
                  two = [\"a unforgettable\", \"b incomprehensible\"], \
                  three = [\"a unforgettable\", \"b incomprehensible\"], \
                  four = [\"a unforgettable\", \"b incomprehensible\"] }\n\
                  [scene.peers]\nslides = [3]\nprotocol = \"peers\"\ncast = { peer = 3 }\n\
                  story = [{ say = \"Nobody writes.\", until = \"rest\" }]\n";
    let mut inputs = make_inputs(table.as_bytes(), scenes);
    let peers = "role peer outside\n    log = []  \"log\"\n    action write by hand\n        when count(log) < 3\n        \
                 append self to log\n        send a_message_with_a_very_long_name(self) to peers\n    \
                 on a_message_with_a_very_long_name(who) from s\n        say \"{self} hears {who}.\"\n";
    inputs
        .content
        .files
        .insert("protocols/peers.protocol".to_string(), peers.into());
    let theme = include_str!("../../templates/theme/calm.css");
    let theme = theme
        .replace("#4d535e", "#9b9b9b")
        .replace("light-dark(#c0262d, #ff8a86)", "#f008");
    let settings = b"title = \"A deck\"\ntheme = \"pale\"\n".to_vec();
    inputs
        .content
        .files
        .insert("deck.toml".to_string(), settings);
    inputs
        .templates
        .files
        .insert("theme/pale.css".to_string(), theme.into_bytes());
    // Without `advice`, a build warns only about slides and pictures that no reader would see.
    assert!(try_build(&inputs).0.is_some(), "a warning is no mistake");
    assert_golden_diagnostics("unseen", &inputs);
    inputs.extras.advice = true;
    assert!(try_build(&inputs).0.is_some(), "advice is no mistake");
    assert_golden_diagnostics("advice", &inputs);
}

#[test]
fn every_error_in_scenes_has_a_location_and_a_hint() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tA\tB\t1\t1\t1\t0\n");
    for (name, scenes) in [
        (
            "scenes-syntax",
            "[scene.a]\nslides = [0\ncast = { client = 1 }\nx == 2\n",
        ),
        (
            "scenes-quotes",
            "[scene.a]\nslides = [0]\ncast = { client = 1 }\nsays = { client = “hi” }\n\
             [scene.b]\ndescription = \"Two\nlit = [\"client\", \"a\"b\"\"]\n",
        ),
        (
            "scenes-comma",
            "[scene.a]\nstory = [\n  { say = \"A\" }\n  { say = \"B\" },\n]\n",
        ),
        (
            "scenes-cast-letters",
            "[scene.a]\nslides = [0]\ncast = { käufer = 1 }\n",
        ),
        (
            "scenes-cast-text",
            "[scene.a]\nslides = [0]\ncast = \"client 1\"\n",
        ),
        (
            "scenes-unknown-key",
            "[scene.a]\nslides = [0]\ncats = { client = 1 }\n[scens.b]\n",
        ),
        ("scenes-no-cast", "[scene.a]\nslides = [0]\n"),
        (
            "scenes-cast",
            "[scene.a]\nslides = [0]\ncast = { client = 0, 'a > b' = 2, acceptor = 99 }\n[scene.b]\ncast = {}\n",
        ),
        (
            "scenes-unknown-actor",
            "[scene.a]\nslides = [0]\ncast = { client = 1, acceptor = 3 }\ndead = [\"acceptor 4\"]\nlit = [\"aceptor\"]\nsays = { server = \"hi\" }\n",
        ),
        (
            "scenes-types",
            "[scene.a]\nslides = \"0\"\ncast = { client = \"one\", server = -1 }\ndead = [1]\nregisters = 3\n",
        ),
        (
            "scenes-slide-twice",
            "[scene.a]\nslides = [0, 1]\ncast = { client = 1 }\n[scene.b]\nslides = [1]\ncast = { server = 1 }\n",
        ),
        (
            "scenes-no-such-slide",
            "[scene.a]\nslides = [24]\ncast = { client = 1 }\n",
        ),
        (
            "scenes-registers",
            "[scene.a]\nslides = [0]\ncast = { client = 1 }\nregisters = { client = [\"request\", \"a-very-long-register-name that-goes-on-and-on\"] }\n",
        ),
        (
            "scenes-many-registers",
            "[scene.a]\nslides = [0]\ncast = { client = 1 }\nregisters = { client = [\"a 1\", \"b 1\", \"c 1\", \"d 1\", \"e 1\", \"f 1\", \"g 1\"] }\n",
        ),
        (
            "scenes-channels",
            "[scene.a]\nslides = [0]\ncast = { client = 1, server = 1 }\nchannels = [\"client\", \"client sever\"]\ncluster = { roles = [\"srver\"], titel = \"x\" }\n",
        ),
    ] {
        assert_golden_diagnostics(name, &make_inputs(table.as_bytes(), scenes));
    }
}

/// Covers errors in how a scene uses its protocol.
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn every_error_in_a_playable_scene_has_a_location_and_a_hint() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let paxos = paxos_without_searches();
    let restless = "role server\n    busy = no or yes\n    flips = 0\n    action flip after 100 to 200\n        when busy = no\n        busy = yes\n        flips = flips + 1\n        send tick() to self\n    on tick() from s\n        busy = no\n";
    let full = "role server outside\n    log = []\n    action fill by hand\n        when count(log) = 0\n        send tick(1) to self\n    on tick(n) from s\n        append n to log\n        send tick(n + 1) to self\n";
    let filled = "cast = { server = 1 }\ndrive = \"auto\"\ndemo = [\"server 1\"]";
    let roles = ["a", "b", "c", "d", "e", "f", "g"];
    let goes =
        "    done = 0\n    action go by hand\n        when done < 99\n        done = done + 1\n";
    let crowd = roles.map(|role| format!("role {role}\n{goes}")).concat();
    let all_of_crowd = roles.map(|role| format!("{role} = 9")).join(", ");
    let many_clicks = "\"a 1\", ".repeat(65);
    let cast = "cast = { client = 1, proposer = 1, acceptor = 1, learner = 1 }";
    for (name, protocol, rest) in [
        ("play-unknown-protocol", "paxo", cast.to_string()),
        ("play-no-protocol", "", format!("{cast}\ndemo = [\"client 1\"]")),
        ("play-unknown-role", "paxos", cast.replace("learner", "lerner")),
        ("play-plural-role", "paxos", cast.replace("client", "clients")),
        ("play-too-many", "paxos", cast.replace("client = 1", "client = 12")),
        ("play-nobody", "paxos", cast.replace("client = 1", "client = 0")),
        ("play-drop-half", "paxos", format!("{cast}\ndemo = [\"drop client 1\"]")),
        ("play-list-full", "full", filled.to_string()),
        ("play-list-full-between", "full", filled.replace("\"]", "\", \"server 1\"]")),
        ("play-endless", "restless", "cast = { server = 1 }\ndrive = \"auto\"".to_string()),
        ("play-crowd", "crowd", format!("cast = {{ {all_of_crowd} }}")),
        ("play-many-clicks", "crowd", format!("cast = {{ a = 1 }}\ndemo = [{many_clicks}]")),
        ("play-many-seeds", "paxos", format!("{cast}\nseeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]")),
        ("play-reveal", "paxos", format!("{cast}\nreveal = \"proposer 1: phse\"")),
        (
            "play-reveal-nothing",
            "paxos",
            format!("{cast}\nreveal = \"proposer 1\"\nfaults = [\"drop\"]"),
        ),
        ("play-role-missing", "paxos", cast.replace(", learner = 1", "")),
        ("play-unknown-drive", "paxos", format!("{cast}\ndrive = \"atuo\"")),
        ("play-unknown-fault", "paxos", format!("{cast}\nfaults = [\"kil\"]")),
        (
            "play-twice-in-order",
            "ordered",
            "cast = { client = 1, box = 1 }\nfaults = [\"duplicate\"]".to_string(),
        ),
        (
            "play-copy-in-order",
            "ordered",
            "cast = { client = 1, box = 1 }\ndemo = [\"duplicate client 1 > box 1\"]".to_string(),
        ),
        (
            "play-fault-otherwise",
            "paxos",
            format!("{cast}\nfaults = [\"crash\", \"lose\", \"partitions\", \"isolat\"]"),
        ),
        (
            "play-click-otherwise",
            "paxos",
            format!("{cast}\ndemo = [\"client 1\", \"crash proposer 1\", \"resend client 1 > proposer 1\"]"),
        ),
        (
            "play-click-faults",
            "paxos",
            format!("{cast}\ndemo = [\"isolate proposer\", \"heal proposer 1\", \"duplicate proposer 1\"]"),
        ),
        ("play-heal-nothing", "paxos", format!("{cast}\ndemo = [\"heal proposer 1\"]")),
        (
            "play-isolated-for-good",
            "paxos",
            format!("{cast}\nstart = [\"client 1\", \"isolate proposer 1\"]"),
        ),
        ("play-unknown-label", "paxos", format!("{cast}\nwithout = [\"adpt\"]")),
        ("play-unknown-switch", "paxos", format!("{cast}\nswitches = [\"adpt\"]")),
        ("play-switch-twice", "paxos", format!("{cast}\nswitches = [\"adopt\", \"adopt\"]")),
        ("play-switch-no-list", "paxos", format!("{cast}\nswitches = \"adopt\"")),
        ("play-switch-no-label", "full", "cast = { server = 1 }\nswitches = true".to_string()),
        (
            "play-switch-no-start",
            "switches",
            "cast = { client = 1, box = 1 }\nstart = [\"client 1\", \"client 1\", \"box 1\"]\n\
             switches = [\"forget\"]"
                .to_string(),
        ),
        ("play-switch-no-protocol", "", format!("{cast}\nswitches = true")),
        (
            "play-numbers",
            "paxos",
            format!("{cast}\nnumbers = {{ acceptr = [3], proposer = [1], acceptor = [0, 2], tries = [2] }}"),
        ),
        (
            "play-numbers-many",
            "paxos",
            format!("{cast}\nnumbers = {{ client = [2, 3, 4, 5], acceptor = [2, 3, 4, 5, 6, 7, 8] }}"),
        ),
        (
            "play-numbers-no-start",
            "paxos",
            "cast = { client = 2, proposer = 1, acceptor = 1, learner = 1 }\n\
             start = [\"client 2\"]\nnumbers = { client = [1, 3] }"
                .to_string(),
        ),
        ("play-numbers-no-protocol", "", format!("{cast}\nnumbers = {{ client = [2] }}")),
        ("play-unknown-limit", "paxos", format!("{cast}\nlimits = {{ trise = 2 }}")),
        ("play-unknown-budget", "paxos", format!("{cast}\nbudget = {{ worlds = 2, orders = 0 }}")),
        ("play-limits-of-nothing", "", format!("{cast}\nlimits = {{ tries = 2 }}")),
        ("play-unknown-goal", "paxos", format!("{cast}\nfind = \"elction\"")),
        ("play-unreached-goal", "paxos", format!("{cast}\nfind = \"duel\"")),
        (
            "play-find-and-demo",
            "paxos",
            format!("{cast}\nfind = \"election\"\ndemo = [\"client 1\"]"),
        ),
        ("play-unknown-actor", "paxos", format!("{cast}\ndemo = [\"client 2\"]")),
        ("play-unknown-action", "paxos", format!("{cast}\ndemo = [\"proposer 1: prepar\"]")),
        ("play-click-does-nothing", "paxos", format!("{cast}\ndemo = [\"proposer 1\"]")),
        ("play-drop-nothing", "paxos", format!("{cast}\ndemo = [\"drop client 1 > proposer 1\"]")),
        ("play-time", "paxos", format!("{cast}\ndemo = [\"client 1 @ soon\", \"client 1 @ 9999s\"]")),
        (
            "play-times-back",
            "paxos",
            format!("{cast}\ndemo = [\"client 1 @ 2s\", \"proposer 1 @ 1s\"]"),
        ),
        (
            "story-names",
            "paxos",
            format!(
                "{cast}\nstory = [\n  {{ say = \"A\", do = \"client 4\", until = \"acceptor 9 gets vote\" }},\n  \
                 {{ say = \"B\", until = [\"client gets anser\", \"proposer 1: prepar\", \"proposer(1).phase = elcted\"], look = \"nobody\" }},\n]"
            ),
        ),
        ("story-no-words", "paxos", format!("{cast}\nstory = [{{ say = \" \" }}, {{ do = \"client 1\" }}]")),
        ("story-no-list", "paxos", format!("{cast}\nstory = \"A client asks.\"")),
        (
            "story-does-nothing",
            "paxos",
            format!("{cast}\nstory = [{{ say = \"It asks.\", do = \"proposer 1\" }}]"),
        ),
        (
            "story-never",
            "paxos",
            format!("{cast}\nstory = [{{ say = \"It asks.\", do = \"client 1\", until = \"learner(1).request = double\" }}]"),
        ),
        (
            "story-elsewhere",
            "paxos",
            format!("{cast}\nstory = [{{ say = \"It asks.\", do = \"client 1\", until = \"client gets prepare\" }}]"),
        ),
        (
            "story-no-longer",
            "paxos",
            format!(
                "{cast}\nstory = [{{ say = \"It asks.\", do = \"client 1\", \
                 until = [\"proposer(1).phase = idle\", \"proposer 1: prepare\"] }}]"
            ),
        ),
        (
            "story-and-demo",
            "paxos",
            format!("{cast}\ndemo = [\"client 1\"]\nstory = [{{ say = \"It asks.\" }}]"),
        ),
        ("lines-what", "paxos", format!("{cast}\npicture = \"line\"")),
        ("lines-still", "", format!("{cast}\npicture = \"lines\"")),
        ("lines-network", "paxos", format!("{cast}\npicture = \"lines\"\ndrive = \"network\"")),
        ("lines-box", "paxos", format!("{cast}\npicture = \"lines\"\ncluster = {{ title = \"A\" }}")),
        ("play-registers", "paxos", format!("{cast}\nregisters = {{ client = [\"a b\"] }}")),
        (
            "play-mid-air",
            "restless",
            "cast = { server = 1 }\ndrive = \"auto\"\ndemo = [\"kill server 1 @ 1s\", \"restart server 1 @ 2s\"]".to_string(),
        ),
    ] {
        let plays = match protocol {
            "" => String::new(),
            protocol => format!("protocol = \"{protocol}\"\n"),
        };
        let scenes = format!("[scene.a]\nslides = [0]\n{plays}{rest}\n");
        let mut deck = make_inputs(table.as_bytes(), &scenes);
        for (file, text) in [
            ("paxos", paxos.as_str()),
            ("restless", restless),
            ("full", full),
            ("crowd", crowd.as_str()),
            ("ordered", include_str!("../player/ordered.protocol")),
            ("switches", include_str!("../player/switches.protocol")),
        ] {
            let path = format!("protocols/{file}.protocol");
            if file == "paxos" || protocol == file {
                deck.content.files.insert(path, text.as_bytes().to_vec());
            }
        }
        assert_golden_diagnostics(name, &deck);
    }
}

#[test]
fn every_error_in_settings_and_templates_has_a_location_and_a_hint() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    for (name, settings) in [
        (
            "deck-control",
            "title = \"A\\u0000deck\"\nauthor = \"\\u001b[2J\"\n",
        ),
        (
            "deck-keys",
            "titel = \"x\"\ntitle = \"x\"\nlanguage = \"english language\"\ntheme = \"clam\"\nauthor = 7\n",
        ),
        (
            "deck-roles",
            "title = \"x\"\nrole.voter = 1\n[role.particpant]\ncolour = \"#ff000\"\n\
             [role.participant]\nshape = \"circle\"\ncolor = \"server\"\n\
             [role.client]\ncolour = \"replica\"\nshape = \"drum\"\n\
             [role.server]\ncolour = \"replica\"\nshape = \"drum\"\n",
        ),
    ] {
        let scenes =
            "[scene.a]\nslides = [0]\ncast = { client = 1, server = 1, participant = 2 }\n";
        let mut deck = make_inputs(table.as_bytes(), scenes);
        deck.content
            .files
            .insert("deck.toml".to_string(), settings.as_bytes().to_vec());
        assert_golden_diagnostics(name, &deck);
    }
    for (name, path, text) in [
        (
            "template-syntax",
            "page.html",
            "<main>{{ slide.title </main>\n",
        ),
        (
            "template-unknown-name",
            "page.html",
            "<main>\n{{ slide.titel }}</main>\n",
        ),
        (
            "template-script",
            "bundles/reader.js",
            "document.title =\n  '</script>';\n",
        ),
        (
            "template-module",
            "reader/keys.js",
            "document.title = 'A';\n",
        ),
        ("template-unknown-file", "pge.html", "<main></main>\n"),
    ] {
        let mut deck = make_inputs(table.as_bytes(), "");
        deck.templates
            .files
            .insert(path.to_string(), text.as_bytes().to_vec());
        assert_golden_diagnostics(name, &deck);
    }
    let mut deck = make_inputs(b"", "");
    deck.content.files.clear();
    assert_golden_diagnostics("nothing-there", &deck);
}

/// Every node that knows the news keeps telling it to a random node.
const GOSSIP: &str = include_str!("../protocols/gossip.protocol");

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn hints_are_specific_to_the_deck() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let first = "{ say = \"One hears it.\", do = \"node 1\" }";
    for (name, rest) in [
        (
            "remedy-name-on-the-slide",
            "story = [{ say = \"Ada hears it.\", do = \"Ada\" }]".to_string(),
        ),
        (
            "remedy-who-is-who",
            "story = [{ say = \"Eve hears it.\", do = \"Eve\" }]\nlit = [\"Eve 1\"]".to_string(),
        ),
        (
            "remedy-earlier-sentence",
            format!(
                "story = [{first}, {{ say = \"All know.\", until = \"node gets tell\" }},\n\
                 {{ say = \"Two know.\", until = \"count(n in nodes: n.news = yes) = 2\" }}]"
            ),
        ),
        (
            "remedy-restart",
            format!(
                "story = [{first}, {{ say = \"One is told.\", until = \"node 2 gets tell\" }},\n\
                 {{ say = \"One crashes.\", do = [\"kill node 1\", \"kill node 2\"], \
                 until = \"node 2 gets tell\" }}]"
            ),
        ),
        (
            "remedy-many-actions",
            format!("story = [{first}, {{ say = \"Again.\", do = \"node 1: hear\" }}]"),
        ),
        ("remedy-one-end", "channels = [\"node\"]".to_string()),
        (
            "remedy-other-claim",
            "demo = [\"node 1\"]\nguess = [{ say = \"Yes\", always = \"everybody_will_know\" },\n\
             { say = \"No\", breaks = \"everybody_will_know\" }]"
                .to_string(),
        ),
    ] {
        let scene = format!(
            "[scene.one]\nslides = [0]\nprotocol = \"gossip\"\ncast = {{ node = 6 }}\n{rest}\n"
        );
        let mut deck = make_inputs(table.as_bytes(), &scene);
        let settings = "title = \"A deck\"\n[role.node]\nnames = [\"Ada\", \"Ben\"]\n";
        let files = &mut deck.content.files;
        files.insert("deck.toml".to_string(), settings.into());
        files.insert("protocols/gossip.protocol".to_string(), GOSSIP.into());
        assert_golden_diagnostics(name, &deck);
    }
}

/// If random choices can postpone something forever, the error suggests a weaker claim that holds.
#[test]
fn an_unfair_choice_leads_to_a_claim_that_holds() {
    let table = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n");
    let mut deck = make_inputs(table.as_bytes(), "");
    let claim = GOSSIP.replace("possible everybody", "eventually everybody");
    let files = &mut deck.content.files;
    files.insert("protocols/gossip.protocol".to_string(), claim.into());
    assert_golden_diagnostics("remedy-unfair-choice", &deck);
}

/// Builds a deck and compares its diagnostics with a golden file. Also checks that the build fails
/// exactly if there is an error, and that the output includes a hint.
fn assert_golden_diagnostics(name: &str, inputs: &Inputs) {
    let (site, messages) = try_build(inputs);
    let path = format!("{}/tests/golden/diagnostics/{name}.txt", env!("SYNOD_ROOT"));
    expect_file![&path].assert_eq(&messages);
    assert_eq!(
        site.is_none(),
        messages.contains("error: "),
        "{name}: {messages}"
    );
    assert!(
        messages.is_empty() || messages.contains("= help: "),
        "{name} has no remedy: {messages}"
    );
}

#[test]
fn a_file_name_with_a_space_ends_before_the_title_of_its_image() {
    let slides = b"title\tsubtitle\nA\t![a](a b.png \"A title\")\n";
    let (_, messages) = try_build(&make_inputs(slides, ""));
    assert!(
        messages.contains("cannot find the image `a b.png`"),
        "{messages}"
    );
}
