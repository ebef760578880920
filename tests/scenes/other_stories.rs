//! Tests the remedy for a story that no longer fits its cast.

use support::deck::{make_inputs, try_build};

const PROTOCOL: &str = "role client
    asked = no or yes
    action ask by hand
        when asked = no
        asked = yes
        send ask() to servers
role server
    got = no or yes
    on ask()
        got = yes
";
const SCENES: &str = r#"
[scene.three]
protocol = "ask"
cast = { CAST }
story = [{ say = "All get it.", do = "client 1", until = [STEPS] }]

[scene.crowd]
protocol = "ask"
cast = { client = 6, server = 3 }
story = [{ say = "One of six asks.", do = "client 1" }]

[scene.untold]
optional = true
protocol = "ask"
cast = { client = 1, server = 4 }

[scene.foreign]
optional = true
protocol = "other"
cast = { client = 1, server = 4 }
story = [{ say = "Four get it.", do = "client 1" }]

[scene.five]
optional = true
protocol = "ask"
cast = { client = 1, server = 5 }
story = [{ say = "Five get it.", do = "client 1" }]

[scene.two]
optional = true
protocol = "ask"
cast = { client = 1, server = 2 }
story = [{ say = "Two get it.", do = "client 1" }]
"#;
const COUNTS: &str = r#""count(servers) = 3", "server 3 gets ask""#;

/// Builds a deck whose first scene has this cast and waits for `steps`. Returns its errors.
fn errors_with(cast: &str, steps: &str) -> String {
    let scenes = SCENES.replace("CAST", cast).replace("STEPS", steps);
    let mut inputs = make_inputs(b"title\tscene\nA\tthree\nB\tcrowd\n", &scenes);
    for name in ["ask", "other"] {
        let path = format!("protocols/{name}.protocol");
        inputs.content.files.insert(path, PROTOCOL.into());
    }
    let (site, messages) = try_build(&inputs);
    assert!(site.is_none(), "{cast} builds");
    messages
}

#[test]
fn the_error_names_a_scene_with_a_story_for_the_new_number() {
    for (cast, expected) in [
        ("client = 1, server = 5", "`five` has a story for 5 servers"),
        ("client = 6, server = 5", "`five` has a story for 5 servers"),
        ("client = 1, server = 2", "`two` has a story for 2 servers"),
    ] {
        let errors = errors_with(cast, COUNTS);
        assert!(errors.contains(expected), "{errors}");
        assert_eq!(errors.matches("has a story for").count(), 1, "{errors}");
    }
}

#[test]
fn no_scene_is_named_if_it_has_no_story_or_another_protocol() {
    let errors = errors_with("client = 6, server = 4", COUNTS);
    assert!(!errors.contains("has a story for"), "{errors}");
}

#[test]
fn no_scene_is_named_for_a_mistake_in_a_story_that_fits_its_cast() {
    let errors = errors_with("client = 1, server = 3", r#""server 3 gets task""#);
    assert!(!errors.contains("has a story for"), "{errors}");
}
