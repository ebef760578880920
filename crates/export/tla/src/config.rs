//! Turns a search of a protocol into a configuration for TLC.

use crate::term::Translator;
use protocol::claim::ClaimKind;
use protocol::program::Search;

/// Renders the configuration of a search.
pub fn render_config(translator: &Translator<'_>, search: &Search) -> String {
    let program = translator.program;
    let names = &translator.names;
    let truth = |truth: bool| if truth { "TRUE" } else { "FALSE" };
    let line = &program.source.text[search.span.range.clone()];

    let spec = if search.fair_losses {
        "FairSpec"
    } else {
        "Spec"
    };

    let mut text = format!("\\* {line}\nSPECIFICATION {spec}\nCONSTANTS\n");
    let mut constant = |name: &str, value: String| {
        text.push_str(&format!("    {name} = {value}\n"));
    };

    // In a configuration, `none = none` declares a model value.
    constant(&names.none, names.none.clone());
    for (role, count) in names.roles.iter().zip(&search.cast) {
        constant(&role.count, count.to_string());
    }

    let limits = names.limits.iter().zip(&search.limits);
    for (limit, number) in limits.clone().filter(|(_, number)| **number >= 0) {
        constant(limit, number.to_string());
    }

    constant(&names.crashes, truth(search.crashes).to_string());
    constant(&names.duplicates, truth(search.duplicates).to_string());

    if program.arrival_is_step_message_mask() != 0 {
        constant(&names.losses, truth(search.losses).to_string());
    }

    if program.has_click_limit() {
        constant(&names.clicks[1], search.clicks.unwrap_or(0).to_string());
    }

    if translator.has_channel_limit() {
        let maximum = search.per_channel.unwrap_or(0);
        constant(&names.per_channel, maximum.to_string());
    }

    // A configuration cannot contain a negative number, so the module defines a name for it.
    for (limit, number) in limits.filter(|(_, number)| **number < 0) {
        text.push_str(&format!(
            "    {limit} <- {}\n",
            names.negative_limits[number]
        ));
    }

    let mut invariants = Vec::new();
    let mut properties = Vec::new();
    let mut goals = Vec::new();

    for (claim, names) in program.claims.iter().zip(&names.claims) {
        match claim.kind {
            ClaimKind::Invariant => invariants.push(&names.claim),
            ClaimKind::Never(_) => properties.push(&names.claim),
            ClaimKind::Eventually if !search.duplicates => properties.push(&names.claim),
            ClaimKind::Goal => goals.push(&names.auxiliary),
            _ => {}
        }
    }

    for (keyword, names) in [("INVARIANTS", invariants), ("PROPERTIES", properties)] {
        if !names.is_empty() {
            text.push_str(&format!("{keyword}\n"));
            text.extend(names.iter().map(|name| format!("    {name}\n")));
        }
    }

    if !goals.is_empty() {
        text.push_str("\\* TLC reaches a goal by breaking one of these:\n\\* INVARIANTS\n");
        text.extend(goals.iter().map(|name| format!("\\*     {name}\n")));
    }

    text
}
