//! The controls of the editor's forms, and how one adapts to the form in which a key is written.
//!
//! Files allow more forms than a control does: what an actor holds may be `["log empty"]` or
//! `{ paid = "$0" }`. A control that cannot show a value would overwrite it at the next keystroke.
//! So it is replaced by one that can, or else by one that changes nothing.

use patch::toml_value::KeyValue;
use serde::Serialize;

/// The ways to enter a value.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "snake_case")]
#[allow(missing_docs, reason = "the names of the fields say it")]
pub enum Control {
    /// Any text. The example is shown while there is none, and the options while it is typed.
    Text {
        example: String,
        options: Vec<String>,
    },
    /// A list of texts, one on each line.
    Lines {
        example: String,
    },
    Number,
    /// A list of whole numbers.
    Numbers,
    Flag,
    /// One of these texts.
    Choice {
        options: Vec<String>,
    },
    /// A list of any of these texts.
    Toggles {
        options: Vec<String>,
    },
    /// A table with these keys.
    Fields {
        fields: Vec<(String, Control)>,
    },
    /// A table whose keys the author chooses.
    Entries {
        example: String,
        /// The control for a new entry.
        value: Box<Control>,
        /// The controls for those that are written, which may each have another form.
        written: Vec<(String, Control)>,
    },
    /// A list of tables with these keys.
    Items {
        fields: Vec<(String, Control)>,
    },
    /// A value that is only shown, because no control could give it back as it is.
    ReadOnly,
}

type Entries = [(String, KeyValue)];

/// Returns a control that shows each of these values as it is. There are several for the rows of a
/// list or a table, which share their control.
pub(crate) fn fit_control(control: &Control, values: &[&KeyValue]) -> Control {
    if !values.iter().all(|value| can_show(control, value)) {
        let plain = list_plain_controls().into_iter();
        let mut fitting = plain.filter(|other| values.iter().all(|value| can_show(other, value)));
        return (fitting.next()).map_or(Control::ReadOnly, |other| fit_control(&other, values));
    }

    let tables: Vec<&Entries> = values.iter().flat_map(|value| list_tables(value)).collect();
    match control {
        Control::Fields { fields } => Control::Fields {
            fields: fit_fields(fields, &plain_text(), &tables),
        },
        Control::Items { fields } => Control::Items {
            fields: fit_fields(fields, &plain_text(), &tables),
        },
        Control::Entries { example, value, .. } => Control::Entries {
            example: example.clone(),
            value: value.clone(),
            written: fit_fields(&[], value, &tables),
        },
        other => other.clone(),
    }
}

/// Fits the control of each field, and adds `other` for each key that is written but has none.
fn fit_fields(
    fields: &[(String, Control)],
    other: &Control,
    tables: &[&Entries],
) -> Vec<(String, Control)> {
    let written = || tables.iter().copied().flatten();
    let mut fields = fields.to_vec();
    for (key, _) in written() {
        let position = |name: &str| fields.iter().position(|(it, _)| it == name);
        let first_actor = format!("{key} 1");
        // The only browser may be written `browser` or `browser 1`, but has one field.
        let is_only_actor = position(&format!("{key} 2")).is_none()
            && written().all(|(name, _)| *name != first_actor);
        match (position(key), position(&first_actor)) {
            (Some(_), _) => {}
            (None, Some(index)) if is_only_actor => fields[index].0.clone_from(key),
            (None, _) => fields.push((key.clone(), other.clone())),
        }
    }

    for (name, control) in &mut fields {
        let values = written().filter(|(key, _)| key == name);
        *control = fit_control(control, &Vec::from_iter(values.map(|(_, value)| value)));
    }
    fields
}

/// Whether `web/editor/form.js` shows a value in a control, apart from what is inside a table.
fn can_show(control: &Control, value: &KeyValue) -> bool {
    // A list has one item on each line, and ignores the spaces around them.
    let is_item = |text: &String| !text.is_empty() && text.trim() == text && !text.contains('\n');
    match (control, value) {
        (Control::Text { .. } | Control::Items { .. }, KeyValue::Text(text)) => {
            !text.contains('\n')
        }
        (Control::Lines { .. }, KeyValue::Text(text)) => is_item(text),
        (Control::Lines { .. }, KeyValue::List(texts)) => texts.iter().all(is_item),
        // What an actor holds may be a number now, and a word next.
        (Control::Number | Control::Text { .. }, KeyValue::Number(number)) => is_exact(*number),
        (Control::Numbers, KeyValue::Numbers(numbers)) => numbers.iter().copied().all(is_exact),
        (Control::Numbers | Control::Items { .. }, KeyValue::List(texts)) => texts.is_empty(),
        (Control::ReadOnly, _)
        | (_, KeyValue::Nothing)
        | (Control::Flag, KeyValue::Truth(_))
        | (Control::Choice { .. }, KeyValue::Text(_))
        | (
            Control::Toggles { .. },
            KeyValue::Text(_) | KeyValue::List(_) | KeyValue::Truth(true),
        )
        | (Control::Fields { .. } | Control::Entries { .. }, KeyValue::Table { .. })
        | (Control::Items { .. }, KeyValue::Tables(_)) => true,
        _ => false,
    }
}

/// Whether a field for numbers holds this one without rounding it or losing its sign.
fn is_exact(number: i64) -> bool {
    (0..1 << f64::MANTISSA_DIGITS).contains(&number)
}

fn list_tables(value: &KeyValue) -> Vec<&Entries> {
    match value {
        KeyValue::Table { entries } => vec![entries],
        KeyValue::Tables(tables) => tables.iter().map(Vec::as_slice).collect(),
        _ => Vec::new(),
    }
}

/// Lists a control for each type of value, without choices or examples.
fn list_plain_controls() -> [Control; 5] {
    let example = String::new;
    [
        plain_text(),
        Control::Lines { example: example() },
        Control::Numbers,
        Control::Flag,
        Control::Entries {
            example: example(),
            value: plain_text().into(),
            written: Vec::new(),
        },
    ]
}

fn plain_text() -> Control {
    Control::Text {
        example: String::new(),
        options: Vec::new(),
    }
}
