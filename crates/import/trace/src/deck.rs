//! Turns snapshots into the files of a deck: one slide and one scene for each.

use crate::message::Message;
use crate::names::replace_control_chars;
use crate::narrate::{self, StepText};
use crate::plan::{DisplayPlan, DisplayedValue, TEXT_MAX, truncate_label};
use crate::raw::{TraceEnd, TraceVerdict};
use crate::settings::TraceSettings;
use crate::snapshot::Snapshot;
use deck::columns::SlideColumn;
use protocol::format::replace_none_with_dash;
use scene::schema::SceneKey;
use std::collections::BTreeMap;
use table::apostrophe;

// The keys of scenes, as constants that format strings can name.
const AFTER: &str = SceneKey::After.name();
const CAST: &str = SceneKey::Cast.name();
const CHANNELS: &str = SceneKey::Channels.name();
const CLUSTER: &str = SceneKey::Cluster.name();
const DEAD: &str = SceneKey::Dead.name();
const MESSAGES: &str = SceneKey::Messages.name();
const NAMES: &str = SceneKey::Names.name();
const PICTURE: &str = SceneKey::Picture.name();
const REGISTERS: &str = SceneKey::Registers.name();

/// The role of the only card, if there are no actors.
const STATE_ROLE: &str = "state";
/// The maximum number of messages in a picture, and the maximum if only new ones are drawn.
const MESSAGES_MAX: usize = 4;
const NEW_MESSAGES_MAX: usize = 6;
/// The maximum number of values beside a shape, and of characters in all of them together.
const SHAPE_VALUES_MAX: usize = 3;
const SHAPE_CHARS_MAX: usize = 30;

/// The inputs for generating the files of a deck.
pub struct DeckGenerator<'a> {
    /// The author's settings.
    pub settings: &'a TraceSettings,
    /// The parts of the trace that are shown, and their names.
    pub plan: &'a DisplayPlan,
    /// The snapshots, in order.
    pub snapshots: &'a [Snapshot],
    /// The number of the last state.
    pub last_state_number: usize,
    /// The way the trace continues after that state.
    pub end: TraceEnd,
    /// The tool's verdict.
    pub verdict: &'a TraceVerdict,
    /// The name of the file with the trace.
    pub name: &'a str,
}

/// A row of the table of slides.
struct SlideRow {
    scene: String,
    title: String,
    wording: StepText,
    /// A Markdown link after the caption, or empty.
    link: String,
    details: String,
}

impl DeckGenerator<'_> {
    /// Generates the files, by name.
    pub fn generate_files(&self) -> BTreeMap<String, Vec<u8>> {
        let files = [
            ("deck.toml", self.generate_deck_toml()),
            ("scenes.toml", self.generate_scenes_toml()),
            ("slides.tsv", self.generate_slides_tsv()),
        ]
        .map(|(name, text)| (name.to_string(), text.into_bytes()));
        files.into()
    }

    /// Returns the title of the deck: the author's, or else what is wrong.
    fn deck_title(&self) -> String {
        if let Some(title) = &self.settings.title {
            return title.clone();
        }
        match self.verdict {
            TraceVerdict::Violation(Some(name)) => format!("{name} does not hold"),
            TraceVerdict::Violation(None) if self.end == TraceEnd::Open => {
                "An invariant does not hold".into()
            }
            TraceVerdict::Violation(None) => "A property does not hold".into(),
            TraceVerdict::Deadlock => "A deadlock".into(),
            TraceVerdict::NoViolation => format!("A run of {}", self.name),
        }
    }

    fn generate_deck_toml(&self) -> String {
        let description = format!(
            "{} in {} states, told step by step.",
            self.name, self.last_state_number
        );
        let mut text = format!("title       = {}\n", quote_toml_string(&self.deck_title()));
        text.push_str(&format!(
            "description = {}\n",
            quote_toml_string(&description)
        ));

        // The default plural of these names would be wrong.
        let role = &self.plan.role;
        if !self.plan.actors.is_empty() && role.ends_with(['s', 'x']) {
            text.push_str(&format!("\n[role.{role}]\nplural = \"{role}es\"\n"));
        }
        text
    }

    fn scene_name(&self, snapshot_index: usize) -> String {
        format!("state{}", self.snapshots[snapshot_index].state_numbers.0)
    }

    /// Generates `scenes.toml`. Each scene continues the previous one, and so lists only what
    /// changes.
    fn generate_scenes_toml(&self) -> String {
        let comment =
            "# One picture for each step. Each continues the one before, and says what changes.";
        let mut text = format!("{comment}\n");

        for index in 0..self.snapshots.len() {
            text.push_str(&format!("\n[scene.{}]\n", self.scene_name(index)));

            if index == 0 && !self.fits_shapes() {
                text.push_str(&format!("{PICTURE} = \"cards\"\n"));
            }
            let scene = match index {
                0 => self.first_scene_toml(),
                _ => self.later_scene_toml(index),
            };
            text.push_str(&scene);
        }

        // The last scene changes nothing, so nothing is highlighted, and readers compare the final
        // values.
        if self.needs_verdict_slide() {
            let last = self.scene_name(self.snapshots.len() - 1);
            text.push_str(&format!("\n[scene.end]\n{AFTER} = \"{last}\"\n"));
        }
        text
    }

    /// Returns whether there are actors, and their values are few and short enough for shapes.
    fn fits_shapes(&self) -> bool {
        let n_values = self.plan.per_actor.len();
        let rows = self.snapshots.iter().flat_map(|it| &it.per_actor);
        let column_width = |index: usize| {
            let lengths = rows.clone().map(|row| row[index].chars().count());
            lengths.max().unwrap_or(0)
        };
        !self.plan.actors.is_empty()
            && n_values <= SHAPE_VALUES_MAX
            && (0..n_values).map(column_width).sum::<usize>() <= SHAPE_CHARS_MAX
    }

    fn first_scene_toml(&self) -> String {
        let DisplayPlan {
            role,
            actors,
            per_actor: own,
            shared,
            ..
        } = self.plan;
        let snapshot = &self.snapshots[0];

        if actors.is_empty() {
            let registers = format_register_table(shared, &snapshot.shared, None);
            return format!(
                "{CAST} = {{ {STATE_ROLE} = 1 }}\n{REGISTERS} = {{ {STATE_ROLE} = {registers} }}\n"
            );
        }

        let mut text = format!("{CAST} = {{ {role} = {} }}\n", actors.len());

        let names = actors
            .iter()
            .enumerate()
            .map(|(index, actor)| {
                format!(
                    "{} = {}",
                    self.quoted_actor_name(index),
                    quote_toml_string(&self.plan.actor_label(actor))
                )
            })
            .collect::<Vec<_>>()
            .join(", ");
        text.push_str(&format!("{NAMES} = {{ {names} }}\n"));

        // Later scenes continue this one, so it needs channels if any of them has a message.
        // Among shapes, each message draws its own line.
        let has_messages = self.snapshots.iter().any(|it| !it.messages.is_empty());
        if actors.len() > 1 && has_messages && !self.fits_shapes() {
            text.push_str(&format!("{CHANNELS} = [\"{role} {role}\"]\n"));
        }

        text.push_str(&self.global_values_toml(snapshot));
        text.push_str(&self.dead_actors_toml(snapshot));
        text.push_str(&self.messages_toml(snapshot, snapshot.messages.len()));
        if own.is_empty() {
            return text;
        }

        text.push_str(&format!("\n[scene.{}.{REGISTERS}]\n", self.scene_name(0)));
        for (index, values) in snapshot.per_actor.iter().enumerate() {
            let registers = format_register_table(own, values, None);
            text.push_str(&format!(
                "{} = {registers}\n",
                self.quoted_actor_name(index)
            ));
        }
        text
    }

    fn later_scene_toml(&self, index: usize) -> String {
        let previous = &self.snapshots[index - 1];
        let current = &self.snapshots[index];
        let mut text = format!("{AFTER} = \"{}\"\n", self.scene_name(index - 1));

        if self.plan.actors.is_empty() {
            let registers =
                format_register_table(&self.plan.shared, &current.shared, Some(&previous.shared));
            return text + &format!("{REGISTERS} = {{ {STATE_ROLE} = {registers} }}\n");
        }

        if previous.shared != current.shared {
            text.push_str(&self.global_values_toml(current));
        }
        if previous.down != current.down {
            text.push_str(&self.dead_actors_toml(current));
        }
        text.push_str(&self.messages_toml(
            current,
            narrate::newly_sent_messages(previous, current).len(),
        ));

        let mut registers = Vec::new();
        for (index, (old, new)) in previous
            .per_actor
            .iter()
            .zip(&current.per_actor)
            .enumerate()
        {
            if old != new {
                let changes = format_register_table(&self.plan.per_actor, new, Some(old));
                registers.push(format!("{} = {changes}", self.quoted_actor_name(index)));
            }
        }

        if !registers.is_empty() {
            text.push_str(&format!("{REGISTERS} = {{ {} }}\n", registers.join(", ")));
        }
        text
    }

    /// Returns the `cluster` line, which shows the shared values as the title of a box around the
    /// actors.
    fn global_values_toml(&self, snapshot: &Snapshot) -> String {
        let mut title = self.format_global_values(snapshot, |shown| &shown.label);
        if title.is_empty() {
            return title;
        }

        // If the labels are too long, try the last component of each path.
        if title.chars().count() > TEXT_MAX {
            let short =
                self.format_global_values(snapshot, |shown| &shown.path[shown.path.len() - 1]);
            title = truncate_label(&short);
        }
        format!("{CLUSTER} = {{ title = {} }}\n", quote_toml_string(&title))
    }

    /// Formats all shared values as `name: value`, separated by dots.
    fn format_global_values(
        &self,
        snapshot: &Snapshot,
        name_of: fn(&DisplayedValue) -> &String,
    ) -> String {
        self.plan
            .shared
            .iter()
            .zip(&snapshot.shared)
            .map(|(shown, value)| format!("{}: {}", name_of(shown), replace_none_with_dash(value)))
            .collect::<Vec<_>>()
            .join(" · ")
    }

    /// Returns the quoted name by which scenes refer to an actor: `"node 1"`.
    fn quoted_actor_name(&self, actor_index: usize) -> String {
        format!("\"{} {}\"", self.plan.role, actor_index + 1)
    }

    fn dead_actors_toml(&self, snapshot: &Snapshot) -> String {
        let dead: Vec<String> = snapshot
            .down
            .iter()
            .enumerate()
            .filter(|(_, is_down)| **is_down)
            .map(|(index, _)| self.quoted_actor_name(index))
            .collect();

        // In a later picture, an empty list says that everybody is up again.
        let is_first = snapshot.state_numbers == self.snapshots[0].state_numbers;
        if is_first && dead.is_empty() {
            return String::new();
        }
        format!("{DEAD} = [{}]\n", dead.join(", "))
    }

    /// Returns the `messages` line for the messages in flight, of which the last `n_new` are new.
    /// If there are too many to draw, it has only the new ones, or is empty.
    fn messages_toml(&self, snapshot: &Snapshot, n_new: usize) -> String {
        let first_new = snapshot.messages.len() - n_new;
        for (messages, count_max) in [
            (&snapshot.messages[..], MESSAGES_MAX),
            (&snapshot.messages[first_new..], NEW_MESSAGES_MAX),
        ] {
            let formatted = messages
                .iter()
                .map(|message| self.message_arrow_count_and_entries(message));
            let (lines, all): (Vec<usize>, Vec<Vec<String>>) = formatted.unzip();
            let all: Vec<String> = all
                .concat()
                .iter()
                .map(|message| quote_toml_string(message))
                .collect();

            if lines.iter().sum::<usize>() <= count_max && !all.is_empty() {
                return format!("{MESSAGES} = [{}]\n", all.join(", "));
            }
        }
        String::new()
    }

    /// Returns the number of channels on which a message is drawn, and its entries for the
    /// `messages` line.
    fn message_arrow_count_and_entries(&self, message: &Message) -> (usize, Vec<String>) {
        let Message { from, to, .. } = message;
        let text = message.short_label();

        let role = &self.plan.role;
        let index_of = |name: &String| self.plan.actors.iter().position(|actor| actor == name);

        let Some(from) = index_of(from).map(|from| format!("{role} {}", from + 1)) else {
            return (0, Vec::new());
        };

        // A message without receivers is drawn as a broadcast to the whole role.
        if to.is_empty() {
            let n_others = self.plan.actors.len() - 1;
            return (n_others, vec![format!("{from} > {role}: {text}")]);
        }

        let to = to.iter().filter_map(index_of);
        let all: Vec<String> = to
            .map(|to| format!("{from} > {role} {}: {text}", to + 1))
            .collect();
        (all.len(), all)
    }

    /// Returns whether the deck has a final slide about the verdict.
    fn needs_verdict_slide(&self) -> bool {
        self.end != TraceEnd::Open || *self.verdict != TraceVerdict::NoViolation
    }

    /// Generates `slides.tsv`.
    fn generate_slides_tsv(&self) -> String {
        let mut rows: Vec<SlideRow> = (0..self.snapshots.len())
            .map(|index| self.snapshot_slide_row(index))
            .collect();
        if self.needs_verdict_slide() {
            rows.push(self.verdict_slide_row());
        }

        let header = [
            SlideColumn::Scene,
            SlideColumn::Title,
            SlideColumn::Headline,
            SlideColumn::Subtitle,
            SlideColumn::More,
        ];
        let header = header.map(|column| column.name().to_string());
        let mut table = vec![header];

        for row in &rows {
            let caption = format!("{} {}", escape_markdown(&row.wording.caption), row.link);
            let mut more = String::new();

            if !row.details.is_empty() {
                // The details go into a code block in a one-line cell. Backticks could end it
                // early.
                let details = row.details.replace("```", "…").replace('\n', "<br>");
                more = format!("```<br>{details}```");
            }

            let headline = &row.wording.headline;
            let cells = [&row.scene, &row.title, headline, caption.trim(), &more];
            table.push(
                cells.map(|cell| {
                    apostrophe::escape_formula(&replace_control_chars(cell)).into_owned()
                }),
            );
        }

        let mut writer = csv::WriterBuilder::new()
            .delimiter(b'\t')
            .from_writer(Vec::new());
        for cells in table {
            let result = writer.write_record(cells);
            result.expect("all rows have the same length");
        }
        let bytes = writer.into_inner().expect("memory can be written");
        // Without a byte order mark, Excel assumes a legacy encoding.
        format!("\u{FEFF}{}", String::from_utf8_lossy(&bytes))
    }

    fn snapshot_slide_row(&self, snapshot_index: usize) -> SlideRow {
        let current = &self.snapshots[snapshot_index];
        let wording = if let Some(before) = snapshot_index.checked_sub(1) {
            narrate::describe_step(
                self.plan,
                &self.settings.say,
                &self.snapshots[before],
                current,
            )
        } else {
            let is_fine = *self.verdict == TraceVerdict::NoViolation;
            let question = if is_fine {
                ""
            } else {
                "How does it come to that? "
            };
            StepText {
                headline: self.deck_title(),
                caption: format!("{question}It begins like this."),
            }
        };

        let (first, last) = current.state_numbers;
        let states = match last - first {
            0 => format!("State {first}"),
            1 => format!("States {first} and {last}"),
            _ => format!("States {first} to {last}"),
        };

        SlideRow {
            scene: self.scene_name(snapshot_index),
            title: format!("{states} of {}", self.last_state_number),
            wording,
            link: String::new(),
            details: current.details.clone(),
        }
    }

    fn verdict_slide_row(&self) -> SlideRow {
        let broken = match self.verdict {
            TraceVerdict::Violation(Some(name)) => format!("So {name} does not hold."),
            TraceVerdict::Violation(None) => "So a property does not hold.".to_string(),
            TraceVerdict::Deadlock | TraceVerdict::NoViolation => String::new(),
        };

        let mut link = String::new();

        let (headline, caption) = match self.end {
            TraceEnd::Stutters => ("Nothing more happens".to_string(), broken),
            TraceEnd::Repeats(from) => {
                // A snapshot may cover several states, so the loop can begin in the middle of one.
                let first = self
                    .snapshots
                    .iter()
                    .rposition(|moment| moment.state_numbers.0 <= from);
                let scene = self.scene_name(first.unwrap_or(0));
                link = format!("[Back to state {from}]({scene})");
                (format!("From state {from} on, everything repeats"), broken)
            }
            TraceEnd::Open if *self.verdict == TraceVerdict::Deadlock => (
                "Nobody can go on".to_string(),
                "From here, no step is possible: this is a deadlock.".to_string(),
            ),
            TraceEnd::Open => (
                self.deck_title(),
                "This state must never be reached.".into(),
            ),
        };

        let caption = self.settings.end.clone().unwrap_or(caption);
        let wording = StepText { headline, caption };
        SlideRow {
            scene: "end".to_string(),
            title: "The end".to_string(),
            wording,
            link,
            details: String::new(),
        }
    }
}

/// Formats the registers of a card as an inline TOML table: all of them, or those that differ from
/// `previous`.
fn format_register_table(
    registers: &[DisplayedValue],
    values: &[String],
    previous: Option<&[String]>,
) -> String {
    let mut entries = Vec::new();
    for (index, (registers, value)) in registers.iter().zip(values).enumerate() {
        if previous.is_none_or(|previous| previous[index] != *value) {
            entries.push(format!(
                "{} = {}",
                format_toml_key(&registers.label),
                quote_toml_string(value)
            ));
        }
    }
    format!("{{ {} }}", entries.join(", "))
}

/// Formats a TOML key, in quotes if it needs them.
fn format_toml_key(name: &str) -> String {
    let is_plain = name
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    if is_plain && !name.is_empty() {
        return name.to_string();
    }
    quote_toml_string(name)
}

/// Quotes a string for TOML, which accepts the escape sequences that `serde_json` writes.
pub fn quote_toml_string(text: &str) -> String {
    serde_json::to_string(text).expect("a text can be written as JSON")
}

/// Escapes the characters that have a meaning in Markdown.
fn escape_markdown(text: &str) -> String {
    let mut markdown = String::new();

    for letter in text.chars() {
        if "\\`*_[]<>$|~&#".contains(letter) {
            markdown.push('\\');
        }
        markdown.push(letter);
    }

    markdown
}
