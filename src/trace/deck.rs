//! Turns snapshots into the files of a deck: one slide and one scene for each.

use crate::protocol::show::with_dashes;
use crate::table::apostrophe;
use crate::trace::message::Message;
use crate::trace::moment::Moment;
use crate::trace::names::without_control;
use crate::trace::plan::{Plan, ShownValue, TEXT_MAX, shortened};
use crate::trace::say::{self, Wording};
use crate::trace::settings::Settings;
use crate::trace::written::{End, Verdict};
use std::collections::BTreeMap;

/// The role of the only card, if there are no actors.
const STATE: &str = "state";
/// The maximum number of messages in a picture, and the maximum if only new ones are drawn.
const ALL_MAX: usize = 4;
const NEW_MAX: usize = 6;

/// The inputs for generating the files of a deck.
pub struct Story<'a> {
    /// The author's settings.
    pub settings: &'a Settings,
    /// What is shown, and how.
    pub plan: &'a Plan,
    /// The snapshots, in order.
    pub moments: &'a [Moment],
    /// The number of the last state.
    pub last: usize,
    /// What happens after it.
    pub end: End,
    /// The tool's verdict.
    pub verdict: &'a Verdict,
    /// The name of the file with the trace.
    pub name: &'a str,
}

/// A row of the table of slides.
struct Row {
    scene: String,
    title: String,
    wording: Wording,
    /// A Markdown link after the caption, or empty.
    link: String,
    details: String,
}

impl Story<'_> {
    /// Generates the files, by name.
    pub fn files(&self) -> BTreeMap<String, Vec<u8>> {
        let files = [
            ("deck.toml", self.settings()),
            ("scenes.toml", self.scenes()),
            ("slides.tsv", self.slides()),
        ]
        .map(|(name, text)| (name.to_string(), text.into_bytes()));
        files.into()
    }

    /// Returns the title of the deck: the author's, or else what is wrong.
    fn title(&self) -> String {
        if let Some(title) = &self.settings.title {
            return title.clone();
        }
        match self.verdict {
            Verdict::Broken(Some(name)) => format!("{name} does not hold"),
            Verdict::Broken(None) if self.end == End::Open => "An invariant does not hold".into(),
            Verdict::Broken(None) => "A property does not hold".into(),
            Verdict::Deadlock => "A deadlock".into(),
            Verdict::Fine => format!("A run of {}", self.name),
        }
    }

    fn settings(&self) -> String {
        let description = format!("{} in {} states, told step by step.", self.name, self.last);
        let mut text = format!("title       = {}\n", quoted(&self.title()));
        text.push_str(&format!("description = {}\n", quoted(&description)));

        // The default plural of these names would be wrong.
        let role = &self.plan.role;
        if !self.plan.actors.is_empty() && role.ends_with(['s', 'x']) {
            text.push_str(&format!("\n[role.{role}]\nplural = \"{role}es\"\n"));
        }
        text
    }

    fn scene(&self, snapshot_index: usize) -> String {
        format!("state{}", self.moments[snapshot_index].numbers.0)
    }

    /// Generates `scenes.toml`. Each scene continues the previous one, and so lists only what
    /// changes.
    fn scenes(&self) -> String {
        let comment =
            "# One picture for each step. Each continues the one before, and says what changes.";
        let mut text = format!("{comment}\n");

        for index in 0..self.moments.len() {
            text.push_str(&format!("\n[scene.{}]\n", self.scene(index)));

            let scene = match index {
                0 => self.first_scene(),
                _ => self.next_scene(index),
            };
            text.push_str(&scene);
        }

        // The last scene changes nothing, so nothing is highlighted, and readers compare the final
        // values.
        if self.ends() {
            let last = self.scene(self.moments.len() - 1);
            text.push_str(&format!("\n[scene.end]\nafter = \"{last}\"\n"));
        }
        text
    }

    fn first_scene(&self) -> String {
        let Plan {
            role,
            actors,
            own,
            shared,
            ..
        } = self.plan;
        let snapshot = &self.moments[0];

        if actors.is_empty() {
            let registers = table(shared, &snapshot.shared, None);
            return format!("cast = {{ {STATE} = 1 }}\nregisters = {{ {STATE} = {registers} }}\n");
        }

        let mut text = format!("cast = {{ {role} = {} }}\n", actors.len());

        let names = actors
            .iter()
            .enumerate()
            .map(|(index, actor)| {
                format!("{} = {}", self.actor(index), quoted(&self.plan.name(actor)))
            })
            .collect::<Vec<_>>()
            .join(", ");
        text.push_str(&format!("names = {{ {names} }}\n"));

        let mut snapshots = self.moments.iter();
        if actors.len() > 1 && snapshots.any(|snapshot| !snapshot.messages.is_empty()) {
            text.push_str(&format!("channels = [\"{role} {role}\"]\n"));
        }

        text.push_str(&self.shared(snapshot));
        text.push_str(&self.dead(snapshot));
        text.push_str(&self.messages(snapshot, snapshot.messages.len()));
        if own.is_empty() {
            return text;
        }

        text.push_str(&format!("\n[scene.{}.registers]\n", self.scene(0)));
        for (index, values) in snapshot.own.iter().enumerate() {
            let registers = table(own, values, None);
            text.push_str(&format!("{} = {registers}\n", self.actor(index)));
        }
        text
    }

    fn next_scene(&self, index: usize) -> String {
        let previous = &self.moments[index - 1];
        let current = &self.moments[index];
        let mut text = format!("after = \"{}\"\n", self.scene(index - 1));

        if self.plan.actors.is_empty() {
            let registers = table(&self.plan.shared, &current.shared, Some(&previous.shared));
            return text + &format!("registers = {{ {STATE} = {registers} }}\n");
        }

        if previous.shared != current.shared {
            text.push_str(&self.shared(current));
        }
        if previous.down != current.down {
            text.push_str(&self.dead(current));
        }
        text.push_str(&self.messages(current, say::sent(previous, current).len()));

        let mut registers = Vec::new();
        for (index, (old, new)) in previous.own.iter().zip(&current.own).enumerate() {
            if old != new {
                let changes = table(&self.plan.own, new, Some(old));
                registers.push(format!("{} = {changes}", self.actor(index)));
            }
        }

        if !registers.is_empty() {
            text.push_str(&format!("registers = {{ {} }}\n", registers.join(", ")));
        }
        text
    }

    /// Returns the `cluster` line, which shows the shared values as the title of a box around the
    /// actors.
    fn shared(&self, snapshot: &Moment) -> String {
        let mut title = self.all_shared(snapshot, |shown| &shown.label);
        if title.is_empty() {
            return title;
        }

        // If the labels are too long, try the last component of each path.
        if title.chars().count() > TEXT_MAX {
            let short = self.all_shared(snapshot, |shown| &shown.path[shown.path.len() - 1]);
            title = shortened(&short);
        }
        format!("cluster = {{ title = {} }}\n", quoted(&title))
    }

    /// Formats all shared values as `name: value`, separated by dots.
    fn all_shared(&self, snapshot: &Moment, name_of: fn(&ShownValue) -> &String) -> String {
        self.plan
            .shared
            .iter()
            .zip(&snapshot.shared)
            .map(|(shown, value)| format!("{}: {}", name_of(shown), with_dashes(value)))
            .collect::<Vec<_>>()
            .join(" · ")
    }

    /// Returns the quoted name by which scenes refer to an actor: `"node 1"`.
    fn actor(&self, actor_index: usize) -> String {
        format!("\"{} {}\"", self.plan.role, actor_index + 1)
    }

    fn dead(&self, snapshot: &Moment) -> String {
        let dead: Vec<String> = snapshot
            .down
            .iter()
            .enumerate()
            .filter(|(_, is_down)| **is_down)
            .map(|(index, _)| self.actor(index))
            .collect();

        // In a later picture, an empty list says that everybody is up again.
        let is_first = snapshot.numbers == self.moments[0].numbers;
        if is_first && dead.is_empty() {
            return String::new();
        }
        format!("dead = [{}]\n", dead.join(", "))
    }

    /// Returns the `messages` line for the messages in flight, of which the last `n_new` are new.
    /// If there are too many to draw, it has only the new ones, or is empty.
    fn messages(&self, snapshot: &Moment, n_new: usize) -> String {
        let first_new = snapshot.messages.len() - n_new;
        for (messages, count_max) in [
            (&snapshot.messages[..], ALL_MAX),
            (&snapshot.messages[first_new..], NEW_MAX),
        ] {
            let formatted = messages.iter().map(|message| self.message(message));
            let (lines, all): (Vec<usize>, Vec<Vec<String>>) = formatted.unzip();
            let all: Vec<String> = all.concat().iter().map(|message| quoted(message)).collect();

            if lines.iter().sum::<usize>() <= count_max && !all.is_empty() {
                return format!("messages = [{}]\n", all.join(", "));
            }
        }
        String::new()
    }

    /// Returns the number of channels on which a message is drawn, and its entries for the
    /// `messages` line.
    fn message(&self, message: &Message) -> (usize, Vec<String>) {
        let Message { from, to, .. } = message;
        let text = message.drawn();

        let role = &self.plan.role;
        let index_of = |name: &String| self.plan.actors.iter().position(|actor| actor == name);

        let Some(from) = index_of(from).map(|from| format!("{role} {}", from + 1)) else {
            return (0, Vec::new());
        };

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
    fn ends(&self) -> bool {
        self.end != End::Open || *self.verdict != Verdict::Fine
    }

    /// Generates `slides.tsv`.
    fn slides(&self) -> String {
        let mut rows: Vec<Row> = (0..self.moments.len())
            .map(|index| self.slide(index))
            .collect();
        if self.ends() {
            rows.push(self.ending());
        }

        let header = ["scene", "title", "headline", "subtitle", "more"].map(str::to_string);
        let mut table = vec![header];

        for row in &rows {
            let caption = format!("{} {}", escaped(&row.wording.caption), row.link);
            let mut more = String::new();

            if !row.details.is_empty() {
                let details = row.details.replace("```", "…").replace('\n', "<br>");
                more = format!("```<br>{details}```");
            }

            let headline = &row.wording.headline;
            let cells = [&row.scene, &row.title, headline, caption.trim(), &more];
            table.push(cells.map(|cell| apostrophe::protect(&without_control(cell)).into_owned()));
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

    fn slide(&self, snapshot_index: usize) -> Row {
        let current = &self.moments[snapshot_index];
        let wording = if let Some(before) = snapshot_index.checked_sub(1) {
            say::step(
                self.plan,
                &self.settings.say,
                &self.moments[before],
                current,
            )
        } else {
            let is_fine = *self.verdict == Verdict::Fine;
            let question = if is_fine {
                ""
            } else {
                "How does it come to that? "
            };
            Wording {
                headline: self.title(),
                caption: format!("{question}It begins like this."),
            }
        };

        let (first, last) = current.numbers;
        let states = match last - first {
            0 => format!("State {first}"),
            1 => format!("States {first} and {last}"),
            _ => format!("States {first} to {last}"),
        };

        Row {
            scene: self.scene(snapshot_index),
            title: format!("{states} of {}", self.last),
            wording,
            link: String::new(),
            details: current.details.clone(),
        }
    }

    fn ending(&self) -> Row {
        let broken = match self.verdict {
            Verdict::Broken(Some(name)) => format!("So {name} does not hold."),
            Verdict::Broken(None) => "So a property does not hold.".to_string(),
            Verdict::Deadlock | Verdict::Fine => String::new(),
        };

        let mut link = String::new();

        let (headline, caption) = match self.end {
            End::Stutters => ("Nothing more happens".to_string(), broken),
            End::Repeats(from) => {
                let first = self
                    .moments
                    .iter()
                    .rposition(|moment| moment.numbers.0 <= from);
                let scene = self.scene(first.unwrap_or(0));
                link = format!("[Back to state {from}]({scene})");
                (format!("From state {from} on, everything repeats"), broken)
            }
            End::Open if *self.verdict == Verdict::Deadlock => (
                "Nobody can go on".to_string(),
                "From here, no step is possible: this is a deadlock.".to_string(),
            ),
            End::Open => (self.title(), "This state must never be reached.".into()),
        };

        let caption = self.settings.end.clone().unwrap_or(caption);
        let wording = Wording { headline, caption };
        Row {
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
fn table(shown: &[ShownValue], values: &[String], previous: Option<&[String]>) -> String {
    let mut entries = Vec::new();
    for (index, (shown, value)) in shown.iter().zip(values).enumerate() {
        if previous.is_none_or(|previous| previous[index] != *value) {
            entries.push(format!("{} = {}", key(&shown.label), quoted(value)));
        }
    }
    format!("{{ {} }}", entries.join(", "))
}

/// Formats a TOML key, in quotes if it needs them.
fn key(name: &str) -> String {
    let is_plain = name
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    if is_plain && !name.is_empty() {
        return name.to_string();
    }
    quoted(name)
}

/// Quotes a string for TOML, which accepts the escape sequences that `serde_json` writes.
pub fn quoted(text: &str) -> String {
    serde_json::to_string(text).expect("a text can be written as JSON")
}

/// Escapes the characters that have a meaning in Markdown.
fn escaped(text: &str) -> String {
    let mut markdown = String::new();

    for letter in text.chars() {
        if "\\`*_[]<>$|~&#".contains(letter) {
            markdown.push('\\');
        }
        markdown.push(letter);
    }

    markdown
}
