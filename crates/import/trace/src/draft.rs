//! Generates an initial `trace.toml` for authors to edit.

use crate::deck::quote_toml_string;
use crate::guess::ValuePath;
use crate::names::humanize_name;
use crate::plan::{DisplayPlan, strip_action_parameters};
use std::collections::BTreeSet;

/// Returns a `trace.toml` with every guess as a comment, so that it has no effect until the author
/// edits it.
pub fn draft_settings_toml(plan: &DisplayPlan) -> String {
    let mut text = "# How `synod trace` tells this trace. Everything below is a guess: remove the \
                    first `#` of a line to change it.\n\n"
        .to_string();

    let names: Vec<String> = plan
        .actors
        .iter()
        .map(|actor| quote_toml_string(actor))
        .collect();
    let path = |path: &Option<ValuePath>| {
        quote_toml_string(&path.as_deref().unwrap_or_default().join("."))
    };

    for (key, value) in [
        ("title", quote_toml_string("What goes wrong")),
        (
            "end",
            quote_toml_string("What readers see in the last picture."),
        ),
        ("role", quote_toml_string(&plan.role)),
        ("actors", format!("[{}]", names.join(", "))),
        ("down", path(&plan.crash_status_path)),
        ("messages", path(&plan.messages)),
        ("words", "{ NoValue = \"–\" }".to_string()),
    ] {
        text.push_str(&format!("# {key} = {value}\n"));
    }

    text.push_str("\n# [show]\n");
    for shown in plan.per_actor.iter().chain(&plan.shared) {
        let path = quote_toml_string(&shown.path.join("."));
        text.push_str(&format!("# {path} = {}\n", quote_toml_string(&shown.label)));
    }

    text.push_str("\n# [say]\n");
    let names = plan
        .actions
        .iter()
        .map(|action| strip_action_parameters(action));
    for action in names.collect::<BTreeSet<String>>() {
        let words = quote_toml_string(&humanize_name(&action));
        text.push_str(&format!("# {} = {words}\n", quote_toml_string(&action)));
    }
    text
}
