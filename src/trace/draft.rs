//! Generates an initial `trace.toml` for authors to edit.

use crate::trace::deck::quoted;
use crate::trace::guess::Path;
use crate::trace::names::as_words;
use crate::trace::plan::{Plan, action_name};
use std::collections::BTreeSet;

/// Returns a `trace.toml` with every guess as a comment, so that it has no effect until the author
/// edits it.
pub fn draft(plan: &Plan) -> String {
    let mut text = "# How `synod trace` tells this trace. Everything below is a guess: remove the \
                    first `#` of a line to change it.\n\n"
        .to_string();

    let names: Vec<String> = plan.actors.iter().map(|actor| quoted(actor)).collect();
    let path = |path: &Option<Path>| quoted(&path.as_deref().unwrap_or_default().join("."));

    for (key, value) in [
        ("title", quoted("What goes wrong")),
        ("end", quoted("What readers see in the last picture.")),
        ("role", quoted(&plan.role)),
        ("actors", format!("[{}]", names.join(", "))),
        ("down", path(&plan.down)),
        ("messages", path(&plan.messages)),
        ("words", "{ NoValue = \"–\" }".to_string()),
    ] {
        text.push_str(&format!("# {key} = {value}\n"));
    }

    text.push_str("\n# [show]\n");
    for shown in plan.own.iter().chain(&plan.shared) {
        let path = quoted(&shown.path.join("."));
        text.push_str(&format!("# {path} = {}\n", quoted(&shown.label)));
    }

    text.push_str("\n# [say]\n");
    let names = plan.actions.iter().map(|action| action_name(action));
    for action in names.collect::<BTreeSet<String>>() {
        let words = quoted(&as_words(&action));
        text.push_str(&format!("# {} = {words}\n", quoted(&action)));
    }
    text
}
