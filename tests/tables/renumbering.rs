//! Tests which edits make a table that gets its pictures by number fail, and which do not.

use support::deck::{make_inputs, try_build};

const SCENES: &str = "[scene.one]\nslides = [0, 1, 2, 3]\ncast = { client = 1 }\n";
/// Describes the table `0,Why,a 1,Why,b 2,Why,c 3,How,d`.
const SETTINGS: &str = r#"title = "A"
last-state = 3
state-titles = ["Why", "Why", "Why", "How"]
state-checksums = ["e8b7be43", "71beeff9", "06b9df6f", "98dd4acc"]
"#;

/// Builds a table whose lines are separated by spaces. Returns whether that works, and the messages.
fn build(table: &str) -> (bool, String) {
    build_with_settings(table, SETTINGS)
}

fn build_with_settings(table: &str, settings: &str) -> (bool, String) {
    let mut inputs = make_inputs(table.replace(' ', "\n").as_bytes(), SCENES);
    (inputs.content.files).insert("deck.toml".into(), settings.into());
    let (site, messages) = try_build(&inputs);
    (site.is_some(), messages)
}

#[test]
fn edits_that_move_no_picture_get_no_message() {
    for rows in [
        "0,Why,a 1,Why,b 2,Why,c 3,How,d",
        "0,Who,e 1,Wyh,f 2,Why,g 3,So,h",
        "0,Why,a ,How,new 1,Why,b 2,Why,c 3,How,d",
        "0,Why,a 2,Why,c 3,How,d",
        "0,Why,a 1,Why,b 2,Why,edited",
        "0,Why,a 1,Why,b 2,Why,c 3,How,d 4,Thanks,e",
        "0,Why,a 1,Why,b 2,How,edited 3,How,d",
        "0,Why,a 1,Why,b 2,How,c 3,So,d",
    ] {
        let result = build(&format!("state,title,subtitle {rows}"));
        assert_eq!(result, (true, String::new()), "{rows}");
    }
}

#[test]
fn doubt_about_the_pictures_is_an_error_with_a_remedy() {
    for (rows, reason) in [
        (
            "0,Why,a 1,Why,c 2,Why,new 3,How,d",
            "the text of slide 2 now has the number 1",
        ),
        (
            "0,Why,e 1,Why,f 2,How,g 3,So,h",
            "the title of slide 3 now has the number 2",
        ),
        (
            "0,Who,e 1,What,f 2,When,g",
            "the numbers go up to 2, but the scenes expect 3",
        ),
        (
            "0,Why,a 1,Why,b 1,So,e 2,Why,c 3,How,d",
            "unclear which shows the scene `one`",
        ),
    ] {
        for column in ["state", "page"] {
            let (is_built, messages) = build(&format!("{column},title,subtitle {rows}"));
            assert!(!is_built && messages.contains(reason), "{rows}: {messages}");
            assert!(messages.contains("--table FILE") && messages.contains("`scene` column"));
        }
    }
}

#[test]
fn a_moved_row_is_noticed_after_an_edit_of_its_text() {
    // Slide 1 had the phrases `b` and `e`, and slide 2 had `c`.
    let settings = SETTINGS.replace("71beeff9", "71beeff9 efda7a5a");
    let build = |rows: &str| {
        let table = format!("state,title,subtitle 0,Why,a {rows} 3,How,d");
        build_with_settings(&table, &settings)
    };

    let (is_built, messages) = build("1,Why,new!c. 2,Why,edited.e?");
    let reason = "the text of slide 2 now has the number 1";
    assert!(!is_built && messages.contains(reason), "{messages}");
    for rows in ["1,Why,edited.e? 2,Why,new!c.", "1,Why,b. 2,Why,e.new"] {
        assert_eq!(build(rows), (true, String::new()), "{rows}");
    }
}

#[test]
fn rows_that_name_their_scenes_may_have_any_numbers() {
    for rows in ["0,Why,b,one 1,How,d,one", "0,Why,a, 1,Why,c,one 3,How,d,"] {
        let result = build(&format!("state,title,subtitle,scene {rows}"));
        assert_eq!(result, (true, String::new()), "{rows}");
    }
}

#[test]
fn an_unknown_scene_is_an_error_even_if_it_resembles_none() {
    let (is_built, messages) = build("state,title,subtitle,scene 0,Why,a,election 3,How,d,");
    assert!(
        !is_built && messages.contains("error: unknown scene `election`"),
        "{messages}"
    );
}
