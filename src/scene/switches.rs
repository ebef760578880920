//! Handles the lines of a protocol that only some scenes have, and those that readers of a scene
//! may strike out or put in, to see what then goes wrong.
//!
//! Each line of the second kind leads to another scene, with the same cast and faults, the protocol
//! without the line (or, if it is `off`, with it), and as its demo a run that breaks a claim, if a
//! search finds one. The page of the scene contains all of these, and
//! `web/player/simulation/strike.js` reads them.

use crate::diagnostic::reader::Reader;
use crate::diagnostic::suggest;
use crate::protocol::program::{LabelId, Program};
use crate::scene::play::Play;
use crate::scene::schema::RawScene;
use crate::table::keyed::Placed;

/// Returns what readers may switch: the scene with one more line changed, for each line that they
/// may strike out or put in; and the labels of the lines that the scene itself has changed. `open`
/// opens a scene. Unknown labels, and lines without which the scene cannot be opened, go to
/// `reader`.
pub(super) fn of(
    raw: &RawScene,
    play: &Play,
    open: impl Fn(&RawScene, &Reader) -> Option<Play>,
    reader: &Reader,
) -> (Vec<Play>, Vec<String>) {
    let labels = labels(raw, play, reader);
    let (back, out): (Vec<_>, Vec<_>) = labels
        .into_iter()
        .partition(|label| play.without.contains(&label.value) || play.with.contains(&label.value));

    // A line that readers put back only repairs the protocol. But if they are dared to do
    // something, they want to know whether that is still possible.
    let (searched, back) = match play.find.as_ref().is_some_and(|find| find.is_dare) {
        true => (back, Vec::new()),
        false => (Vec::new(), back),
    };

    let variants = out
        .iter()
        .chain(&searched)
        .filter_map(|label| variant(raw, play, label, &open, reader));
    let back = back.into_iter().map(|label| label.value);
    (variants.collect(), back.collect())
}

/// The scene with one more line changed.
fn variant(
    raw: &RawScene,
    play: &Play,
    label: &Placed<String>,
    open: &impl Fn(&RawScene, &Reader) -> Option<Play>,
    reader: &Reader,
) -> Option<Play> {
    let mut variant = raw.to_variant();
    let is_other = |it: &Placed<String>| it.value != label.value;
    let before = variant.without.len() + variant.with.len();
    variant.without.retain(is_other);
    variant.with.retain(is_other);
    let is_back = variant.without.len() + variant.with.len() < before;

    let (changed, lacks_it) = if play.lacks(&label.value) {
        (&mut variant.with, "with")
    } else {
        (&mut variant.without, "without")
    };
    if !is_back {
        changed.push(label.clone());
    }

    // Mistakes in the scene itself have been reported, so a mistake here is due to the changed
    // line.
    let Some(mut variant) = open(&variant, &Reader::new(&reader.source)) else {
        let message = format!("this scene cannot start {lacks_it} `{}`", label.value);
        let help = "remove it from `switches`, or start the scene earlier";
        return reader.mistake(&label.place, message, help).none();
    };

    // If a story lets readers undo something, they can undo it then, too.
    variant.faults = play.faults;
    variant.changed = Some(label.value.clone());
    Some(variant)
}

/// The labels that have switches, each once, and where they are asked for.
fn labels(raw: &RawScene, play: &Play, reader: &Reader) -> Vec<Placed<String>> {
    match &raw.switches.all {
        Some(place) => {
            if play.whole.labels.is_empty() {
                let message = format!("`{}` has no line with a label", play.protocol);
                let help = "add a label at the end of a line, like `@adopt`, or remove `switches`";
                reader.mistake(place, message, help);
            }

            play.whole
                .labels
                .iter()
                .map(|label| Placed {
                    value: label.clone(),
                    place: place.clone(),
                })
                .collect()
        }
        None => {
            let mut known: Vec<Placed<String>> = Vec::new();

            for label in &raw.switches.labels {
                if known.iter().any(|it| it.value == label.value) {
                    let message = format!("`{}` is listed twice", label.value);
                    reader.mistake(&label.place, message, "remove one of them");
                } else if self::label(&play.whole, &play.protocol, label, reader).is_some() {
                    known.push(label.clone());
                }
            }

            known
        }
    }
}

/// The labels of the lines that a scene lacks. Unknown labels go to `reader`, and so does
/// advice about lines that the scene lacks or has anyway.
pub(super) fn lacking(
    program: &Program,
    protocol: &str,
    raw: &RawScene,
    reader: &Reader,
) -> Vec<LabelId> {
    let mut lacking = program.off.clone();

    for label in &raw.with {
        let Some(id) = self::label(program, protocol, label, reader) else {
            continue;
        };

        if !program.off.contains(&id) {
            let name = &label.value;
            let message = format!("the protocol has the line `@{name}` anyway");
            let help = format!("if only some scenes should have it, write `@{name} off` there");
            reader.warning(&label.place, message, help);
        }

        lacking.retain(|off| *off != id);
    }

    for label in &raw.without {
        let Some(id) = self::label(program, protocol, label, reader) else {
            continue;
        };

        if program.off.contains(&id) {
            let name = &label.value;
            let message = format!("the line `@{name}` is `off` in the protocol anyway");
            let help = format!("remove it here; `with = [\"{name}\"]` puts the line in");
            reader.warning(&label.place, message, help);
        }

        lacking.push(id);
    }

    lacking
}

/// The label with this name. `None` if the protocol has none, which goes to `reader`.
pub(super) fn label(
    program: &Program,
    protocol: &str,
    label: &Placed<String>,
    reader: &Reader,
) -> Option<LabelId> {
    let id = program.label(&label.value);
    if id.is_none() {
        let message = format!("`{protocol}` has no line labelled `{}`", label.value);
        let all = program.labels.iter().map(String::as_str);
        reader.mistake(&label.place, message, suggest::remedy(&label.value, all));
    }
    id
}
