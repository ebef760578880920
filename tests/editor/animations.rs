//! Adds, changes and removes the scenes of slides through the requests of the editor.

use crate::course::lessons::{lesson_folders, read_clean_content};
use crate::editor::cells::{read_all, read_slide, refuse, save};
use crate::editor::requests::{first_problem, make_workspace, respond};
use crate::pages::markup::{bank_deck, read_deck};
use editor::Workspace;
use editor::starter::{Lesson, lessons_from_files};
use scene::schema::SceneKey;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

const FILE: &str = "protocols/ask.protocol";
const PROTOCOL: &str = r#"limit tries = 1

role client
    asked = 0  "asked"
    known = {}
    action ask by hand
        when asked < tries
        asked = asked + 1
        known = servers
        send ask() to servers
        send ask() to servers  @twice off

role server
    state = idle or busy  "state"
    place = 1  "place"
    log = []  "log"
    on ask() from c
        state = busy
        append c to log  @note

judge working
    some s in servers: s.state = busy
    say "It works."
goal served
    server(1).state = busy

search every order of 2 clients, 1 server
"#;
const SCENE: &str = "[scene.one]\nprotocol = \"ask\"\ncast = { client = 2, server = 1 }\n";
const STORY: &str = "story = [\n  \
    { say = \"It asks.\", do = \"client 1\", until = \"server 1 gets ask\" },\n]\n";
const TABLE: &str = "scene\ttitle\tsubtitle\n\tFirst\ta\none\tPlays\tb\n\tLast\tc\n";

fn workspace_with(table: &str, scenes: &str) -> Workspace {
    make_workspace(&[
        ("deck.toml", "title = \"A\"\n"),
        ("slides.tsv", table),
        ("scenes.toml", scenes),
        (FILE, PROTOCOL),
    ])
}

fn save_protocol_request(workspace: &Workspace, text: &str) -> Value {
    let before = &read_all(workspace)[FILE];
    json!({ "do": "save_file", "file": FILE, "before": before, "text": text })
}

fn change_slide(workspace: &mut Workspace, index: usize, action: &Value) {
    let slide = read_slide(workspace, index);
    let request = json!({
        "do": "change_slide", "row": slide["row"], "name": slide["name"], "action": action,
    });
    save(workspace, &request);
}

fn add_starter(workspace: &mut Workspace, index: usize, starter: &str, name: &str) -> Value {
    let request = json!({
        "do": "set_animation", "slide": read_slide(workspace, index)["id"],
        "from": "starter", "starter": starter, "name": name,
    });
    save(workspace, &request)["outline"]["slides"][index].take()
}

fn load_lessons() -> Vec<Lesson> {
    let mut files = BTreeMap::new();
    for (name, folder) in lesson_folders() {
        let own = read_deck(&folder).content.files.into_iter();
        files.extend(own.map(|(path, bytes)| (format!("lessons/{name}/{path}"), bytes)));
    }
    lessons_from_files(Box::leak(Box::new(files)))
}

#[test]
fn each_starter_plays_in_a_deck_that_has_nothing_else() {
    for starter in ["ask", "copies", "peers", "ring"] {
        let table = "title\tsubtitle\nOne\ta\nTwo\tb\n";
        let files = [("deck.toml", "title = \"A\"\n"), ("slides.tsv", table)];
        let mut workspace = make_workspace(&files);
        let before = read_all(&workspace);
        let slide = add_starter(&mut workspace, 1, starter, "Why keep 3 copies?");
        assert_eq!(slide["protocol"], "why-keep-3");

        // The first actor has something to do, and the run can be told.
        let record =
            json!({ "do": "record_story", "page": slide["page"], "run": "#run=0/0a0/9000" });
        save(&mut workspace, &record);
        let story = respond(
            &mut workspace,
            &json!({ "do": "story", "page": slide["page"] }),
        );
        assert!(story["story"][0]["happens"][0].is_string(), "{story}");
        read_clean_content(starter, workspace.inputs());

        for _ in 0..2 {
            save(&mut workspace, &json!({ "do": "undo" }));
        }
        assert_eq!(read_all(&workspace), before, "{starter}");
    }
}

#[test]
fn a_starter_takes_no_name_that_is_in_use() {
    for (title, name) in [("Ask", "ask-2"), ("Overview", "ring"), ("合意", "ring")] {
        let mut workspace = workspace_with(TABLE, SCENE);
        assert_eq!(
            add_starter(&mut workspace, 2, "ring", title)["protocol"],
            name
        );
        assert_eq!(read_all(&workspace)[FILE], PROTOCOL);
    }
    let mut workspace = workspace_with(TABLE, SCENE);
    let slide = add_starter(&mut workspace, 2, "ring", "One");
    assert_eq!(slide["scene"], "one-2");
    read_clean_content("one", workspace.inputs());
}

#[test]
fn a_slide_gets_a_protocol_of_the_deck_or_a_still_picture_and_loses_it_again() {
    for (from, protocol) in [("protocol", json!("ask")), ("still", json!(null))] {
        let mut workspace = workspace_with(TABLE, SCENE);
        let before = read_all(&workspace);
        let id = read_slide(&mut workspace, 2)["id"].take();
        let request =
            |from| json!({ "do": "set_animation", "slide": id, "from": from, "name": "ask" });

        let response = save(&mut workspace, &request(from));
        assert_eq!(response["outline"]["slides"][2]["protocol"], protocol);
        read_clean_content(from, workspace.inputs());
        let response = refuse(&mut workspace, &request(from));
        assert!(first_problem(&response).contains("already"), "{response}");

        save(&mut workspace, &request("nowhere"));
        assert_eq!(read_all(&workspace), before);
    }
}

#[test]
fn both_halves_of_a_split_slide_have_one_scene_and_change_it_together() {
    let spare = SCENE.replace("one", "spare") + "optional = true\n" + STORY;
    let scenes = format!("{SCENE}{STORY}\n{spare}");
    let mut workspace = workspace_with(TABLE, &scenes);
    change_slide(&mut workspace, 1, &json!("split"));
    let second = read_slide(&mut workspace, 2);
    assert_eq!([&second["scene"], &second["cells"]["rewind"]], ["one", "1"]);
    assert_eq!(read_all(&workspace)["scenes.toml"], scenes);

    let request =
        json!({ "do": "set_animation", "slide": second["id"], "from": "scene", "name": "spare" });
    let outline = save(&mut workspace, &request)["outline"].take();
    assert_eq!(
        [1, 2].map(|index| &outline["slides"][index]["scene"]),
        ["spare"; 2]
    );
    assert_eq!(outline["unused_scenes"], json!([["one", "It asks."]]));
    read_clean_content("spare", workspace.inputs());
}

#[test]
fn a_guided_story_is_not_told_twice_and_the_first_half_leads_on() {
    let table = "scene\ttitle\tsubtitle\tnextenabled\n\tFirst\ta\t1\none\tLast\tb\t0\n";
    let scenes = format!("{SCENE}guided = true\n{STORY}");
    let mut workspace = workspace_with(table, &scenes);
    change_slide(&mut workspace, 1, &json!("split"));
    let [first, second] = [1, 2].map(|index| read_slide(&mut workspace, index)["cells"].take());
    assert_eq!([&first["nextenabled"], &second["nextenabled"]], ["1", "0"]);
    assert_eq!(second["rewind"], "0");
}

#[test]
fn an_optional_scene_outlives_its_slide_but_a_copy_of_it_does_not() {
    let scenes = format!("{SCENE}optional = true\n");
    let mut workspace = workspace_with(TABLE, &scenes);
    change_slide(&mut workspace, 1, &json!("copy"));
    for _ in 0..2 {
        change_slide(&mut workspace, 1, &json!("remove"));
    }
    assert_eq!(read_all(&workspace)["scenes.toml"], scenes);
}

#[test]
fn casts_follow_the_roles_of_their_protocol() {
    let other = SCENE.replace("one", "two").replace("t = 2", "t = 3");
    let table = TABLE.replace("\tLast", "two\tLast");
    let mut workspace = workspace_with(&table, &format!("{SCENE}\n{other}"));
    let with_cache = PROTOCOL.replace("goal", "role cache\n    copy = 0\n\ngoal");
    let with_cache = with_cache.replace("1 server", "1 server, 1 cache");
    for (text, cast) in [
        (with_cache.clone(), "client = N, server = 1, cache = 1"),
        (
            with_cache.replace("client", "buyer"),
            "buyer = N, server = 1, cache = 1",
        ),
        (PROTOCOL.replace("client", "buyer"), "buyer = N, server = 1"),
    ] {
        let request = save_protocol_request(&workspace, &text);
        save(&mut workspace, &request);
        let scenes = &read_all(&workspace)["scenes.toml"];
        for count in ["2", "3"] {
            let line = format!("cast = {{ {} }}\n", cast.replace('N', count));
            assert!(scenes.contains(&line), "{line}{scenes}");
        }
    }
}

#[test]
fn another_protocol_gets_the_cast_of_its_search() {
    let mut workspace = workspace_with(TABLE, SCENE);
    let text = "role shop\n    sold = 0\n\nrole consumer\n    billed = 0\n\n\
                invariant once\n    all c in consumers: c.billed < 2\n\n\
                search every order of 1 shop, 2 consumers\n";
    let request = save_protocol_request(&workspace, text);
    save(&mut workspace, &request);
    let scenes = &read_all(&workspace)["scenes.toml"];
    assert!(scenes.contains("{ shop = 1, consumer = 2 }"), "{scenes}");
}

#[test]
fn a_role_is_renamed_in_every_file_or_not_at_all() {
    let mut workspace = workspace_with(TABLE, &format!("{SCENE}{STORY}"));
    let shape = json!({ "do": "set_keys", "keys": [[["role", "client", "shape"], "disc"]] });
    save(&mut workspace, &shape);
    let mut expected = read_all(&workspace);
    let rename =
        |role, name| json!({ "do": "rename_role", "file": FILE, "role": role, "name": name });

    for (role, name) in [("client", "server"), ("client", "1st"), ("nobody", "buyer")] {
        refuse(&mut workspace, &rename(role, name));
    }
    save(&mut workspace, &rename("client", " Buyer"));
    for text in expected.values_mut() {
        *text = text.replace("client", "buyer");
    }
    assert_eq!(read_all(&workspace), expected);
}

#[test]
fn readers_see_the_spaces_in_the_name_of_a_role() {
    let mut workspace = workspace_with(TABLE, SCENE);
    let rename = json!({ "do": "rename_role", "file": FILE, "role": "server", "name": "Web shop" });
    save(&mut workspace, &rename);
    let files = read_all(&workspace);
    assert!(files[FILE].contains("role webshop\n"));
    assert!(files["deck.toml"].contains("name = \"Web shop\""));
}

#[test]
fn a_cover_without_text_can_be_duplicated() {
    let mut workspace = workspace_with("page\ttitle\tsubtitle\n1\t\t\n", "");
    change_slide(&mut workspace, 0, &json!("copy"));
    assert_eq!(read_slide(&mut workspace, 1)["name"], "New slide");
}

#[test]
fn a_renamed_role_follows_into_the_choices_of_a_story() {
    let story = STORY.replace("\"client 1\"", "\"client 1: pick server 1\"");
    let mut workspace = workspace_with(TABLE, &format!("{SCENE}{story}"));
    let pick = "    action pick(s in servers) by hand\n        when asked < tries\n        \
                asked = tries\n        send ask() to s\n\nrole server";
    let request = save_protocol_request(&workspace, &PROTOCOL.replace("\nrole server", pick));
    save(&mut workspace, &request);

    let rename = json!({ "do": "rename_role", "file": FILE, "role": "server", "name": "shop" });
    save(&mut workspace, &rename);
    assert!(read_all(&workspace)["scenes.toml"].contains("client 1: pick shop 1"));
}

#[test]
fn the_form_suggests_numbers_that_a_chart_accepts() {
    let mut workspace = workspace_with(TABLE, SCENE);
    let response = respond(&mut workspace, &json!({ "do": "form", "scene": "one" }));
    let form = response["keys"].as_array().expect("a form");
    let chart = form.iter().find(|it| it["path"][2] == "chart");
    let options = chart.and_then(|it| it["control"]["value"]["options"].as_array());
    let options = options.expect("a chart has options");
    assert_eq!(options[0], "client(1).asked");

    for option in options {
        let keys = json!([[["scene", "one", "chart"], { "entries": [["N", option]] }]]);
        save(&mut workspace, &json!({ "do": "set_keys", "keys": keys }));
    }
}

#[test]
fn an_exercise_with_nested_tables_replaces_a_story() {
    let mut workspace = workspace_with(TABLE, &format!("{SCENE}{STORY}"));
    let why = json!([[["say", "No."], ["when", "1 = 1"]]]);
    let tricky = json!({ "entries": [["when", "1 = 1"], ["answer", "no"]] });
    let exercise = json!({ "entries": [["ask", "Can it?"], ["can", "1 = 1"], ["why", why],
        ["tricky", tricky], ["steps", [1, 3]]] });
    let keys = json!([
        [["scene", "one", "story"], null],
        [["scene", "one", "exercise"], exercise]
    ]);
    save(&mut workspace, &json!({ "do": "set_keys", "keys": keys }));
    let form = respond(&mut workspace, &json!({ "do": "form", "scene": "one" }));
    assert!(form.to_string().contains(&exercise.to_string()), "{form}");
}

#[test]
fn a_change_that_breaks_a_story_names_it_and_can_remove_it() {
    let mut workspace = workspace_with(TABLE, &format!("{SCENE}{STORY}"));
    let before = read_all(&workspace);
    let text = PROTOCOL.replace("ask()", "order()");
    let mut request = save_protocol_request(&workspace, &text);

    let response = refuse(&mut workspace, &request);
    let problem = &response["error"]["problems"][0];
    assert_eq!(problem["setting"], json!(["scene", "one", "story"]));
    assert_eq!(problem["slide"]["name"], "Plays");

    request["remove"] = json!([problem["setting"]]);
    save(&mut workspace, &request);
    let now = read_all(&workspace);
    assert_eq!([&now[FILE], &now["scenes.toml"]], [&text, SCENE]);
    save(&mut workspace, &json!({ "do": "undo" }));
    assert_eq!(read_all(&workspace), before);

    // A request that fails for another reason removes nothing.
    request["text"] = "nonsense".into();
    refuse(&mut workspace, &request);
}

#[test]
fn a_deleted_slide_takes_its_scene_and_its_comments_and_nothing_else() {
    let head = "# All scenes\n\n";
    let sections = [
        format!("# About one\n{SCENE}{STORY}"),
        "# About two\n# and more\n[scene.two]\ncast = { client = 1 } # alone\n\n\
         [scene.two.says]\n# Politely\nclient = \"Hello\"\n"
            .to_string(),
        "# About two-2\n[scene.two-2]\ncast = { client = 2 }\n".to_string(),
    ];
    let rows = ["one\tA\t\n", "two\tB\t\n", "two-2\tC\t\n"];
    let table = |rows: &[&str]| format!("scene\ttitle\tsubtitle\n\tFirst\t\n{}", rows.concat());

    for index in 0..3 {
        let scenes = format!("{head}{}", sections.join("\n"));
        let mut workspace = workspace_with(&table(&rows), &scenes);
        let mut expected = read_all(&workspace);
        change_slide(&mut workspace, index + 1, &json!("remove"));

        let (mut sections, mut rows) = (sections.to_vec(), rows.to_vec());
        sections.remove(index);
        rows.remove(index);
        expected.insert(
            "scenes.toml".into(),
            head.to_string() + &sections.join("\n"),
        );
        expected.insert("slides.tsv".into(), table(&rows));
        assert_eq!(read_all(&workspace), expected);
    }
}

#[test]
fn comments_below_a_deleted_scene_stay() {
    let parked = "# [scene.parked]\n# cast = { client = 3 }\n";
    let mut workspace = workspace_with(TABLE, &format!("{SCENE}\n{parked}"));
    change_slide(&mut workspace, 1, &json!("remove"));
    assert_eq!(read_all(&workspace)["scenes.toml"], parked);
}

#[test]
fn a_scene_outlives_a_slide_if_something_else_needs_it() {
    let still = "[scene.one]\ncast = { client = 1 }\n";
    let continued = format!("{still}\n[scene.two]\nafter = \"one\"\n");
    for (other_row, scenes) in [
        ("one\tB\t", still),
        ("one\tB\t1", still),
        ("two\tB\t", &continued),
    ] {
        let table =
            format!("scene\ttitle\thidden\tsubtitle\n\tFirst\t\t\none\tA\t\t\n{other_row}\t\n");
        let mut workspace = workspace_with(&table, scenes);
        change_slide(&mut workspace, 1, &json!("remove"));
        assert_eq!(read_all(&workspace)["scenes.toml"], scenes, "{other_row}");
    }
}

#[test]
fn new_roles_leave_the_looks_of_the_others() {
    let scene = "[scene.one]\ncast = { cache = 2, origin = 1 }\n";
    let looks = |workspace: &Workspace| {
        let content = read_clean_content("looks", workspace.inputs());
        ["cache", "origin"].map(|role| content.looks.look_of_role(role))
    };
    let before = looks(&workspace_with(TABLE, scene));

    for starter in ["ask", "copies", "peers", "ring"] {
        let mut workspace = workspace_with(TABLE, scene);
        add_starter(&mut workspace, 0, starter, "");
        assert_eq!(looks(&workspace), before, "{starter}");
    }

    let mut workspace = workspace_with(TABLE, scene);
    workspace.set_lessons(&load_lessons());
    let lessons = respond(&mut workspace, &json!({ "do": "slides" }))["lessons"].take();
    let is_tried = |it: &&Value| {
        ["paxos", "byzantine", "clocks"]
            .iter()
            .any(|name| it["name"] == *name)
    };
    for lesson in lessons
        .as_array()
        .expect("it is a list")
        .iter()
        .filter(is_tried)
    {
        let mut slides = lesson["slides"].as_array().expect("it is a list").iter();
        let slide = slides
            .find(|it| it["has_scene"] == true)
            .expect("one plays");
        let (name, row) = (&lesson["name"], &slide["row"]);
        let take = json!({ "take": { "lesson": name, "row": row } });
        change_slide(&mut workspace, 0, &take);
        assert_eq!(looks(&workspace), before, "a slide of {name}");
        save(&mut workspace, &json!({ "do": "undo" }));

        let id = read_slide(&mut workspace, 0)["id"].take();
        let request = json!({
            "do": "set_animation", "slide": id, "from": "lesson", "lesson": name, "row": row,
        });
        save(&mut workspace, &request);
        assert_eq!(looks(&workspace), before, "a scene of {name}");
        save(&mut workspace, &json!({ "do": "undo" }));
    }
}

/// Returns the first condition about the state of the server after a client has asked.
fn suggest_busy_server(workspace: &mut Workspace, at_rest: bool) -> Value {
    let request = json!({
        "do": "conditions", "page": "one.html", "run": "#run=0/0a0/9000", "purpose": "game",
        "values": [["server 1", "state"]], "at_rest": at_rest,
    });
    save(workspace, &request)["conditions"][0].take()
}

#[test]
fn a_game_is_made_on_its_slide_or_beside_the_story() {
    for (story, n_slides, scene) in [("", 3, "one"), (STORY, 4, "one-2")] {
        let scenes = format!("{SCENE}{story}");
        let mut workspace = workspace_with(TABLE, &scenes);
        let condition = suggest_busy_server(&mut workspace, false);
        let request = json!({
            "do": "add_claim", "page": "one.html", "condition": condition, "purpose": "game",
        });
        let slides = save(&mut workspace, &request)["outline"]["slides"].take();
        assert_eq!(slides.as_array().map(Vec::len), Some(n_slides));
        assert_eq!(slides[n_slides - 2]["scene"], scene);

        let now = &read_all(&workspace)["scenes.toml"];
        assert!(now.starts_with(&scenes), "{now}");
        let game = now.rsplit("[scene.").next().unwrap_or_default();
        let has_keys = game.contains("drive = \"network\"\n") && game.contains("dare = \"");
        assert!(has_keys && !game.contains("story"), "{now}");
        read_clean_content(scene, workspace.inputs());
    }
}

#[test]
fn a_game_on_a_changed_protocol_needs_no_goal_that_only_it_reaches() {
    let mut workspace = workspace_with(TABLE, &format!("{SCENE}without = [\"note\"]\n"));
    let condition = suggest_busy_server(&mut workspace, false);
    let request = json!({
        "do": "add_claim", "page": "one.html", "condition": condition, "purpose": "game",
    });
    save(&mut workspace, &request);
    assert!(read_all(&workspace)["scenes.toml"].contains("dare = "));
}

#[test]
fn a_way_is_found_although_the_states_never_end() {
    let condition = suggest_busy_server(&mut workspace_with(TABLE, SCENE), false);
    let mut workspace = workspace_with(TABLE, &format!("{SCENE}drive = \"network\"\n"));
    let endless = PROTOCOL.replace("tries = 1", "tries = 999");
    let endless = endless.replace("append c to log", "place = 1");
    let endless = endless.replace("every order of", "10 orders of");
    let request = save_protocol_request(&workspace, &endless);
    save(&mut workspace, &request);
    let request = json!({ "do": "shortest_path", "page": "one.html", "condition": condition });
    let path = save(&mut workspace, &request);
    assert_eq!(path["steps"].as_array().map(Vec::len), Some(2), "{path}");
}

#[test]
fn a_condition_can_wait_until_no_message_is_under_way() {
    // The server is busy after the first of these messages.
    let mut workspace = workspace_with(TABLE, SCENE);
    let request = save_protocol_request(&workspace, &PROTOCOL.replace("  @twice off", ""));
    save(&mut workspace, &request);
    let lengths = [false, true].map(|at_rest| {
        let condition = suggest_busy_server(&mut workspace, at_rest);
        let description = condition["description"].to_string();
        assert_eq!(description.contains("under way"), at_rest, "{description}");
        let request = json!({ "do": "shortest_path", "page": "one.html", "condition": condition });
        let path = save(&mut workspace, &request);
        path["steps"].as_array().map_or(0, Vec::len)
    });
    assert!(
        lengths[0] > 0 && lengths[1] == lengths[0] + 1,
        "{lengths:?}"
    );

    let condition = suggest_busy_server(&mut workspace, true);
    let request = json!({
        "do": "add_claim", "page": "one.html", "condition": condition, "purpose": "game",
    });
    save(&mut workspace, &request);
    read_clean_content("at rest", workspace.inputs());
}

/// Returns a scene, the keys that it needs before, and a value for a key, as the form sends it.
fn sample_setting(key: SceneKey) -> (&'static str, &'static str, Value) {
    use SceneKey::*;
    let table = |entries: Value| json!({ "entries": entries });
    let game = "drive = \"network\"\ndare = \"served\"\n";
    let value = match key {
        Exercise => table(json!([["ask", "Can it?"], ["can", "1 = 1"]])),
        Slides => json!([9]),
        Optional => json!(true),
        After => json!("before"),
        Cast => table(json!([["client", 3], ["server", 1]])),
        Dead | Lit | Start | Demo => json!(["client 2"]),
        Registers => table(json!([["server 1", ["log empty"]]])),
        Names | Says | Callouts => table(json!([["client 1", "Hello"]])),
        Messages => json!(["client 1 > server 1: hello"]),
        Cluster => table(json!([["title", "Shop"], ["roles", ["server"]]])),
        Channels => json!(["client server"]),
        Description | Never | Endings => json!("Nobody"),
        Picture => json!("cards"),
        Show | Numbered | Values => json!(["state"]),
        Fill => table(json!([["server", "state"]])),
        Outline => json!(["client.known"]),
        Hide => json!(["server"]),
        Refusals => json!(["ask"]),
        Code | Guided | Homework | Endless => json!(true),
        Meanwhile => json!(["working"]),
        Solution => json!(" "),
        Rules => json!(["server.ask"]),
        Bookkeeping => json!(["place"]),
        Grid => table(json!([["list", "log"], ["cells", 3]])),
        Ring => table(json!([["size", 12], ["at", "place"]])),
        Bars => table(json!([["while", ["state = busy"]]])),
        Chart => table(json!([["asked", "client(1).asked"]])),
        Protocol => json!("ask"),
        Drive => json!("auto"),
        Waits => json!(["ask"]),
        Dare | Find => json!("served"),
        Faults => json!(["kill", "restart"]),
        Seeds => json!([7, 11]),
        Delays => json!([600, 3000]),
        Story | Buttons => json!([[["say", "Ask."], ["do", ["client 1"]]]]),
        Guess => json!([[["say", "Yes"], ["right", true]], [["say", "No"]]]),
        Reveal => json!("server 1: state"),
        Without | Switches => json!(["note"]),
        With => json!(["twice"]),
        Limits => table(json!([["tries", 2]])),
        Numbers => table(json!([["client", [1, 2]]])),
        Teaser => json!("Why?"),
        Budget => table(json!([["states", 5000]])),
    };
    match key {
        After => ("still", "", value),
        Names | Messages | Registers | Protocol => {
            ("still", "cast = { client = 2, server = 1 }\n", value)
        }
        Rules => ("still", "protocol = \"ask\"\nrules = [\"client\"]\n", value),
        Bookkeeping => ("still", "protocol = \"ask\"\nrules = [\"server\"]\n", value),
        Dare => ("one", "drive = \"network\"\n", value),
        Waits | Never | Homework => ("one", game, value),
        Solution => (
            "one",
            "drive = \"network\"\ndare = \"served\"\nhomework = true\n",
            value,
        ),
        Guess => ("one", STORY, value),
        _ => ("one", "", value),
    }
}

/// Returns whether the control of a form can produce a value.
fn offers_value(control: &Value, value: &Value) -> bool {
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let all = |value: &Value, test: &dyn Fn(&Value) -> bool| {
        value.as_array().is_some_and(|it| it.iter().all(test))
    };
    let is_option = |value: &Value| list(&control["options"]).contains(value);
    let is_field = |entry: &Value| {
        let is_it = |field: &Value| field[0] == entry[0] && offers_value(&field[1], &entry[1]);
        list(&control["fields"]).iter().any(is_it)
    };
    match control["kind"].as_str().unwrap_or_default() {
        "text" => value.is_string(),
        "number" => value.is_number(),
        "flag" => value.is_boolean(),
        "lines" => all(value, &Value::is_string),
        "numbers" => all(value, &Value::is_number),
        "choice" => is_option(value),
        "toggles" => all(value, &is_option),
        "fields" => all(&value["entries"], &is_field),
        "entries" => all(&value["entries"], &|it| {
            offers_value(&control["value"], &it[1])
        }),
        "items" => all(value, &|item| all(item, &is_field)),
        other => panic!("no such control: {other}"),
    }
}

#[test]
fn the_form_offers_every_key_of_a_scene_and_each_can_be_set_and_removed() {
    let table = "state\tscene\ttitle\tquestion\n1\tbefore\tA\t\n2\tstill\tB\t\n3\tone\tC\tWhy?\n\
        9\t\tD\t\n";
    let cast = "cast = { client = 2, server = 1 }\n";
    let mut failures = BTreeSet::new();
    for key in SceneKey::ALL {
        let (scene, needed, value) = sample_setting(*key);
        let [still, one] = match (key, scene) {
            // A scene has a cast or continues another, so one key makes room for the other.
            (SceneKey::After, _) => [cast, ""],
            (_, "still") => [needed, ""],
            _ => [cast, needed],
        };
        let scenes = format!("[scene.before]\n{cast}\n[scene.still]\n{still}\n{SCENE}{one}");
        let mut workspace = workspace_with(table, &scenes);
        let path = json!(["scene", scene, key.name()]);
        let read_entry = |workspace: &mut Workspace| {
            let form = respond(workspace, &json!({ "do": "form", "scene": scene }));
            let mut keys = form["keys"].as_array().expect("it is a list").iter();
            let entry = keys.find(|it| it["path"] == path);
            entry.unwrap_or_else(|| panic!("no {path}")).clone()
        };
        let old = read_entry(&mut workspace);
        assert!(offers_value(&old["control"], &value), "{old}: {value}");

        for (value, is_set) in [(&value, true), (&old["value"], false)] {
            let mut keys = vec![json!([path, value])];
            if *key == SceneKey::After {
                let cast = json!({ "entries": [["client", 2], ["server", 1]] });
                keys.push(json!([["scene", scene, "cast"], (!is_set).then_some(cast)]));
            }
            let response = respond(&mut workspace, &json!({ "do": "set_keys", "keys": keys }));
            if response["type"] == "error" {
                failures.insert(format!("{path}: {}", first_problem(&response)));
                break;
            }
            assert_eq!(read_entry(&mut workspace)["value"], *value, "{path}");
        }
        assert_eq!(read_all(&workspace)["scenes.toml"], scenes, "{path}");
    }
    assert!(failures.is_empty(), "{failures:#?}");

    // A scene that plays would refuse these.
    let request = json!({ "do": "form", "scene": "one" });
    let form = respond(&mut workspace_with(TABLE, SCENE), &request).to_string();
    for key in ["after", "names", "messages", "registers"] {
        assert!(
            !form.contains(&json!(["scene", "one", key]).to_string()),
            "{key}"
        );
    }
}

#[test]
fn a_slide_from_a_lesson_needs_no_search_and_lets_readers_go_on() {
    let paxos = bank_deck();
    let files = paxos
        .content
        .files
        .into_iter()
        .chain([(".checks".into(), paxos.checks.into())]);
    let files = files.map(|(path, bytes)| (format!("content/{path}"), bytes));
    let lessons = lessons_from_files(Box::leak(Box::new(files.collect())));

    let table = "title\tsubtitle\nA\ta\nB\tb\n";
    let mut workspace = make_workspace(&[("deck.toml", "title = \"A\"\n"), ("slides.tsv", table)]);
    workspace.set_lessons(&lessons);
    // The last slide has no way on in its own deck.
    for row in [23, 15] {
        let act = json!({ "take": { "lesson": "paxos", "row": row } });
        let request = json!({ "do": "change_slide", "row": 0, "name": "A", "action": act });
        let cells = &save(&mut workspace, &request)["outline"]["slides"][1]["cells"];
        assert!(
            cells["scene"].is_string() && cells["nextenabled"].is_null(),
            "{cells}"
        );
        assert_eq!(workspace.rebuild().pending_searches, 0, "row {row}");
    }
}

/// Removes the first of two scenes, whose roles come first by name. Returns `deck.toml`.
fn remove_scene_before(other: &str) -> String {
    let scenes = format!("[scene.s]\ncast = {{ a = 1 }}\n\n[scene.t]\n{other}");
    let mut workspace = workspace_with("title\tscene\nA\ts\nB\tt\n", &scenes);
    change_slide(&mut workspace, 0, &json!("remove"));
    read_clean_content("the rest", workspace.inputs());
    read_all(&workspace)["deck.toml"].clone()
}

#[test]
fn removing_a_slide_keeps_the_looks_of_six_roles() {
    let settings = remove_scene_before("cast = { b = 1, c = 1, d = 1, e = 1, f = 1 }\n");
    assert!(settings.contains("shape = \"frame\""), "{settings}");
}

#[test]
fn removing_a_slide_gives_services_no_shapes() {
    let settings = remove_scene_before(
        "cast = { checkout-api = 1, Redis = 1, s3 = 1, db = 1, queue = 1, worker = 1 }\n\
         story = [{ say = \"It asks.\", do = \"checkout-api > Redis: get\" }]\n",
    );
    assert!(!settings.contains("shape"), "{settings}");
}
