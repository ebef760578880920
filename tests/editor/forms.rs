//! The form of a scene shows each key as it is written, and an edit changes nothing beside it.

use crate::editor::cells::{read_all, refuse, save};
use crate::editor::requests::{make_workspace, respond};
use editor::Workspace;
use scene::schema::SceneKey;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use support::browser::decks::repository_root;

/// Forms that the manual describes without an example, and some that no control knows.
const OTHER_FORMS: &str = r#"
[scene.other]
slides = [3]
after = 'first'
dead = "bank"
lit = ["shop"]
names = { "bank 1" = "ACME" }
channels = ["shop bank"]
description = """Two
lines"""
registers = { bank = { paid = "$0" }, shop = ["cart 3"] }
says.bank = 'No!'
ring = { size = 12, at = "place" }
chart = { total = "bank(1).paid", target = "9" }
never = "Nobody can."
endless = true
meanwhile = ["all_quiet"]
show = "paid"
numbered = ["paid"]
hide = ["shop"]
outline = ["bank.votes"]
refusals = ["no"]
rules = true
bookkeeping = ["paid"]
switches = true
code = false
guided = true
optional = true
teaser = "Go"
seeds = [-1]
delays = [0.5, 2]
start = [" shop 1"]
values = ["paid"]
endings = "paid"
reveal = "bank 1: paid"
solution = "run=0"
with = ["a"]
limits = { tries = 2 }
budget = { states = 9, unknown = [[1]] }
guess = ["Yes", { say = "No" }]
exercise = { ask = "Who?", why = "So.", because = [{ say = "So.", when = "1 = 1" }] }

[[scene.other.story]] # first
say = "One."
look = "bank"
reading_time = "2 s"

[scene.other.cluster]
title = 'Ours' # short
roles = ["bank"]
"#;

fn open_scenes(scenes: &str) -> Workspace {
    make_workspace(&[
        (
            "deck.toml",
            "title = \"A\"\nrole.bank.shape = 'drum' # ours\n",
        ),
        ("slides.tsv", "title\tsubtitle\tscene\nA\tB\tpay\n"),
        ("scenes.toml", scenes),
    ])
}

/// Lists the examples of scenes in the manual.
fn list_examples() -> Vec<String> {
    let pages = fs::read_dir(repository_root().join("docs")).expect("it is there");
    let mut examples = vec![OTHER_FORMS.to_string()];
    for page in pages.flatten().filter(|page| page.path().is_file()) {
        let text = fs::read_to_string(page.path()).expect("it is text");
        for block in text.replace('\r', "").split("```toml").skip(1) {
            let (_, code) = block.split_once('\n').unwrap_or_default();
            let code = code.split("```").next().unwrap_or_default();
            examples.extend(code.contains("[scene.").then(|| code.to_string()));
        }
    }
    examples
}

/// Whether `web/editor/form.js` draws all of a value in a control.
fn is_shown(control: &Value, value: &Value) -> bool {
    let all = |list: &Value, test: &dyn Fn(&Value) -> bool| {
        list.as_array().is_some_and(|items| items.iter().all(test))
    };
    let is_line = |text: &Value| text.as_str().is_some_and(|it| !it.contains('\n'));
    let is_item = |text: &Value| is_line(text) && text.as_str().is_some_and(|it| it == it.trim());
    let has_field = |entry: &Value| {
        let mut fields = [&control["fields"], &control["written"]]
            .into_iter()
            .filter_map(Value::as_array)
            .flatten();
        fields.any(|field| field[0] == entry[0] && is_shown(&field[1], &entry[1]))
    };
    match control["kind"].as_str().expect("it has a kind") {
        "text" => is_line(value) || value.is_u64(),
        "choice" => is_line(value),
        "lines" => is_item(value) || all(value, &is_item),
        "toggles" => *value == true || value.is_string() || all(value, &Value::is_string),
        "number" => value.is_u64(),
        "numbers" => all(value, &Value::is_u64),
        "flag" => value.is_boolean(),
        "fields" | "entries" => all(&value["entries"], &has_field),
        "items" => is_line(value) || all(value, &|row| all(row, &has_field)),
        kind => kind == "read_only",
    }
}

#[test]
fn every_form_of_every_key_is_shown_and_survives_an_edit() {
    let mut seen = BTreeSet::new();
    for example in list_examples() {
        let mut workspace = open_scenes(&example);
        let headers = example
            .lines()
            .filter_map(|line| line.strip_prefix("[scene."));
        for scene in headers.filter_map(|rest| rest.split([']', '.']).next()) {
            let form = respond(&mut workspace, &json!({ "do": "form", "scene": scene }));
            let keys = form["keys"].as_array().expect("it is a form");
            for key in keys.iter().filter(|key| !key["value"].is_null()) {
                assert!(is_shown(&key["control"], &key["value"]), "{key}");
                seen.extend(key["path"][2].as_str().map(String::from));
                if key["path"][0] == "scene" {
                    assert_survives(&example, key);
                }
            }
        }
    }
    let names = SceneKey::ALL.iter().map(|key| key.name());
    assert_eq!(
        Vec::from_iter(names.filter(|name| !seen.contains(*name))),
        [""; 0]
    );
}

/// Sends a value back with one more entry, and expects that nothing else has been written.
fn assert_survives(file: &str, key: &Value) {
    use diagnostic::Source;
    use patch::toml_patch::edit_to_set_key;

    let mut value = key["value"].clone();
    for table in ["/entries", "/0"] {
        if let Some(Value::Array(entries)) = value.pointer_mut(table) {
            entries.push(json!(["added", 1]));
        }
    }
    let path = key["path"].as_array().expect("it is a list").iter();
    let path: Vec<&str> = path.filter_map(Value::as_str).collect();
    let value = serde_json::from_value(value).expect("it is a value");
    let edit = edit_to_set_key(&Source::new("scenes.toml", file), &path, &value);
    let (replaced, text) = edit.expect("it is TOML");
    let added = text.trim_matches([',', ' ', '\n']);
    assert!(
        replaced.is_empty() && (added.is_empty() || added.ends_with("added = 1")),
        "{key}: {text}"
    );
}

#[test]
fn a_table_of_values_can_be_edited() {
    let scenes =
        "[scene.pay]\ncast = { bank = 1 }\nregisters = { bank = { paid = '$0', tries = 1 } }\n";
    let form = respond(
        &mut open_scenes(scenes),
        &json!({ "do": "form", "scene": "pay" }),
    );
    let mut keys = form["keys"].as_array().expect("it is a form").iter();
    let registers = keys.find(|key| key["path"][2] == "registers");
    let control = &registers.expect("it is offered")["control"];
    let kinds = [0, 1].map(|index| &control["written"][0][1]["written"][index][1]["kind"]);
    assert_eq!(kinds, ["text"; 2]);
}

#[test]
fn a_service_is_renamed_wherever_it_is_meant() {
    let scenes = r#"[scene.pay]
cast = { shop = 1, "BANK" = 2, "old bank" = 1 } # who
registers."BANK 1".paid = "$0"
registers."BANK 1".tries = 1
cluster = { title = "The bank", roles = ["BANK"] }
story = [
  { say = "The bank pays.", do = ['shop > BANK 1: ask the bank', "BANK 1: paid = bank"] },
  { say = "It fails.", do = ["shop->old bank: x", "kill BANK 2"], callouts = { "BANK 2" = "bank" } },
]
"#;
    let mut workspace = open_scenes(&scenes.replace("BANK", "bank"));
    let rename =
        |name| json!({ "do": "rename_role", "file": "scenes.toml", "role": "bank", "name": name });
    refuse(&mut workspace, &rename("shop"));
    save(&mut workspace, &rename("Stripe API"));

    let files = read_all(&workspace);
    assert_eq!(files["scenes.toml"], scenes.replace("BANK", "Stripe API"));
    let settings = "title = \"A\"\nrole.\"Stripe API\".shape = 'drum' # ours\n";
    assert_eq!(files["deck.toml"], settings);
}

#[test]
fn a_sentence_takes_its_comments_along() {
    let [first, second] = [
        "  # one\n  { say = 'A.', do = 'shop > bank: a' }, # write\n",
        "  # two\n  { say = 'B.', do = 'shop > bank: b' },\n",
    ];
    let scenes = |sentences: &[&str]| {
        let list = format!("[ # all\n{}  # end\n]", sentences.concat());
        format!("[scene.pay]\ncast = {{ shop = 1, bank = 1 }}\nstory = {list}\n")
    };
    let mut workspace = open_scenes(&scenes(&[first, second]));
    let listed = respond(
        &mut workspace,
        &json!({ "do": "story", "page": "index.html" }),
    );
    let before = &listed["story"];
    let story = json!([before[1], before[0], { "say": "C.", "does": [], "until": [] }]);
    let request =
        json!({ "do": "set_story", "page": "index.html", "before": before, "story": story });
    save(&mut workspace, &request);

    let expected = scenes(&[second, first, "  { say = \"C.\" },\n"]);
    assert_eq!(read_all(&workspace)["scenes.toml"], expected);
}
