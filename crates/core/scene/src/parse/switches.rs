//! Turns the keys `without`, `with` and `switches` into the lines that a scene lacks, and into
//! variants for the lines that readers may strike out or put in.
//!
//! A variant has the same cast and faults, the protocol without the line (or, if it is `off`, with
//! it), and as its demo a run that breaks a claim, if a search finds one. The page of the scene
//! contains all variants, and `web/player/simulation/strike.js` reads them.

use crate::play::{LineChanges, Play};
use crate::schema::RawScene;
use diagnostic::reader::Reader;
use diagnostic::suggest;
use protocol::program::{Instruction, LabelId, Program};
use protocol::visit::walk_statements;
use table::toml_reader::Spanned;

/// Returns a variant for each line that readers may switch, and the labels of those that need none
/// because switching them restores the protocol. Unknown labels, and variants that cannot be built,
/// are reported to `reader`.
pub(crate) fn build_switch_variants(
    raw: &RawScene,
    play: &Play,
    build_play: impl Fn(&RawScene, &Reader) -> Option<Play>,
    reader: &Reader,
) -> (Vec<Play>, Vec<String>) {
    let labels = resolve_switch_labels(raw, play, reader);
    let (mut restoring, mut searched): (Vec<_>, Vec<_>) = labels
        .into_iter()
        .partition(|label| play.switches().is_changed(&label.value));

    // A line that readers put back only repairs the protocol. But if they are dared to do
    // something, they want to know whether that is still possible.
    if play.search().is_dare() {
        searched.append(&mut restoring);
    }

    let variants = searched
        .iter()
        .filter_map(|label| build_switch_variant(raw, play, label, &build_play, reader));
    let restoring = restoring.into_iter().map(|label| label.value);
    (variants.collect(), restoring.collect())
}

/// Warns if a story leaves out an `if` and shows nothing going wrong. Its author probably wanted to
/// leave out only the condition, as happens with a `when`.
pub(crate) fn warn_about_omitted_blocks(raw: &RawScene, play: &Play, reader: &Reader) {
    let story = play.story();
    let has_verdict = story.verdict.is_some() || story.liveness_verdict.is_some();
    // An author who has accepted the changes of a story has seen what it does.
    let is_accepted = raw.story.iter().any(|beat| !beat.changes.is_empty());
    if raw.story.is_empty() || has_verdict || is_accepted || play.search().query().is_some() {
        return;
    }

    let program = play.switches().full();
    let mut labels_of_ifs = Vec::new();
    for rule in program.roles.iter().flat_map(|role| &role.rules) {
        walk_statements(&rule.body, &mut |statement| {
            if matches!(statement.does, Instruction::If(..)) {
                labels_of_ifs.extend(statement.label);
            }
        });
    }

    for Spanned { value: label, span } in &raw.without {
        if program
            .find_label(label)
            .is_some_and(|id| labels_of_ifs.contains(&id))
        {
            let message = format!(
                "without `{label}`, the whole block of its `if` is left out, \
                 and this story breaks no claim"
            );
            let help = "to leave out only the condition, write it as a labelled `when`; \
                        if the story is right, confirm it with `synod tell --accept`";
            reader.warning(span, message, help);
        }
    }
}

/// Builds the variant in which the lines with this label are switched.
fn build_switch_variant(
    raw: &RawScene,
    play: &Play,
    label: &Spanned<String>,
    build_play: &impl Fn(&RawScene, &Reader) -> Option<Play>,
    reader: &Reader,
) -> Option<Play> {
    let mut variant = raw.clone_without_run_specific_keys();
    // If the scene itself switches this line, the variant only takes that back. Otherwise it adds
    // the label to `with` or `without`.
    let is_other = |listed: &Spanned<String>| listed.value != label.value;
    let before = variant.without.len() + variant.with.len();
    variant.without.retain(is_other);
    variant.with.retain(is_other);
    let is_restored = variant.without.len() + variant.with.len() < before;

    let (changed, preposition) = if play.switches().omits(&label.value) {
        (&mut variant.with, "with")
    } else {
        (&mut variant.without, "without")
    };
    if !is_restored {
        changed.push(label.clone());
    }

    // The errors of the scene itself have been reported, so they go to a throwaway reader. A
    // failure here is due to the switched line.
    let Some(mut variant) = build_play(&variant, &Reader::new(&reader.source)) else {
        let message = format!("this scene cannot start {preposition} `{}`", label.value);
        let help = "remove it from `switches`, or start the scene earlier";
        return reader.error(&label.span, message, help).into_none();
    };

    variant.become_variant_of(play, label.value.clone());
    Some(variant)
}

/// Returns the valid labels in `switches`, each once.
fn resolve_switch_labels(raw: &RawScene, play: &Play, reader: &Reader) -> Vec<Spanned<String>> {
    if let Some(place) = &raw.switches.all {
        if play.switches().full().labels.is_empty() {
            let message = format!("`{}` has no labelled lines", play.protocol());
            let help = "add a label at the end of a line, like `@adopt`, or remove `switches`";
            reader.error(place, message, help);
        }

        return play
            .switches()
            .full()
            .labels
            .iter()
            .map(|label| Spanned {
                value: label.clone(),
                span: place.clone(),
            })
            .collect();
    }

    let mut known: Vec<Spanned<String>> = Vec::new();
    for label in &raw.switches.names {
        if known.iter().any(|earlier| earlier.value == label.value) {
            let message = format!("`{}` is listed twice", label.value);
            reader.error(&label.span, message, "remove one of them");
        } else if resolve_label(play.switches().full(), play.protocol(), label, reader).is_some() {
            known.push(label.clone());
        }
    }
    known
}

/// Returns the lines that a scene leaves out or puts in. Reports unknown labels, and warns about
/// entries of `with` and `without` that change nothing.
pub(super) fn resolve_line_changes(
    program: &Program,
    protocol: &str,
    raw: &RawScene,
    reader: &Reader,
) -> LineChanges {
    for label in &raw.with {
        let Some(id) = resolve_label(program, protocol, label, reader) else {
            continue;
        };

        if !program.off_labels.contains(&id) {
            let name = &label.value;
            let message = format!("the line `@{name}` is already enabled in the protocol");
            let help =
                format!("to enable it only in some scenes, write `@{name} off` in the protocol");
            reader.warning(&label.span, message, help);
        }
    }

    for label in &raw.without {
        let Some(id) = resolve_label(program, protocol, label, reader) else {
            continue;
        };

        if program.off_labels.contains(&id) {
            let name = &label.value;
            let message = format!("the line `@{name}` is already `off` in the protocol");
            let help = format!(
                "remove it from this list; to enable the line, write `with = [\"{name}\"]`"
            );
            reader.warning(&label.span, message, help);
        }
    }

    LineChanges {
        removed: label_names(&raw.without),
        added: label_names(&raw.with),
    }
}

fn label_names(labels: &[Spanned<String>]) -> Vec<String> {
    labels.iter().map(|label| label.value.clone()).collect()
}

/// Looks up a label in the protocol, and reports an error if there is none.
pub(crate) fn resolve_label(
    program: &Program,
    protocol: &str,
    label: &Spanned<String>,
    reader: &Reader,
) -> Option<LabelId> {
    let id = program.find_label(&label.value);
    if id.is_none() {
        let message = format!("`{protocol}` has no line labelled `{}`", label.value);
        let all = program.labels.iter().map(String::as_str);
        let help = suggest::unknown_name_help(&label.value, all);
        reader.error(&label.span, message, help);
    }
    id
}
