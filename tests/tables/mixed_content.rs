//! Tests that what an author wrote arrives, and that what they hid stays hidden, however the kinds
//! of content and the names of columns are combined.

use std::collections::BTreeMap;
use support::command::{run_synod, stdout_and_stderr};
use support::files::read_files_recursively;
use support::mixed_talk::{CONTENTS, HIDDEN, MixedTalk, NAMINGS, PRIVATE, UNSUPPORTED, text_of};
use support::suite::quick_or_full;

struct Build {
    /// What was published; nothing if the build has failed.
    files: BTreeMap<String, Vec<u8>>,
    messages: String,
}

impl Build {
    /// Builds a talk, and checks that no file has a private word.
    fn run(talk: &MixedTalk) -> Build {
        let output = run_synod(talk.folder.path(), &["build", "talk.csv", "--single"]);
        let mut files = BTreeMap::new();
        let dist = talk.folder.path().join("dist");
        if dist.exists() {
            read_files_recursively(&dist, "", &mut files);
        }
        for (name, bytes) in &files {
            let has_leak = String::from_utf8_lossy(bytes).contains(PRIVATE);
            assert!(
                !has_leak,
                "{name}, in the talk that begins {}",
                talk.rows[0].source
            );
        }
        let (_, messages) = stdout_and_stderr(&output);
        Build { files, messages }
    }

    /// Describes the public words that are not on their slides, or not in the handout.
    fn list_losses(&self, talk: &MixedTalk) -> Vec<String> {
        if self.files.is_empty() {
            return vec![self.messages.clone()];
        }
        let text = |name: &str| text_of(&String::from_utf8_lossy(&self.files[name]));
        let handout = text("print.html");
        let mut losses = Vec::new();
        for (index, row) in talk.rows.iter().enumerate() {
            let page = if index == 0 {
                "index.html".to_string()
            } else {
                format!("{}.html", index + 1)
            };
            losses.extend(row.find_missing(&text(&page), &page));
            losses.extend(row.find_missing(&handout, "the handout"));
        }
        losses
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn every_public_word_arrives_and_no_private_one() {
    let n_talks = NAMINGS.len() * quick_or_full(1, 10);
    let mut losses = Vec::new();
    for (seed, naming) in (0..).zip(NAMINGS.iter().cycle()).take(n_talks) {
        let talk = MixedTalk::write(seed, naming, CONTENTS);
        losses.extend(Build::run(&talk).list_losses(&talk));
    }
    assert!(losses.is_empty(), "{}", losses.join("\n\n"));
}

#[test]
fn an_unsupported_form_arrives_or_is_reported_at_its_place() {
    for (seed, form) in (0..).zip(UNSUPPORTED) {
        let talk = MixedTalk::write(seed, &NAMINGS[0], &[form]);
        let build = Build::run(&talk);
        assert!(!build.files.is_empty(), "{}", build.messages);
        let is_reported = build.messages.contains("talk.csv:") && build.messages.contains("help:");
        assert!(is_reported || build.list_losses(&talk).is_empty(), "{form}");
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn hidden_text_is_left_out_or_refused() {
    for (seed, naming) in (0..).zip(NAMINGS) {
        for form in HIDDEN {
            let talk = MixedTalk::write(seed, naming, &[form]);
            let build = Build::run(&talk);
            let is_refused = build.files.is_empty() && build.messages.contains("talk.csv:");
            assert!(is_refused || build.list_losses(&talk).is_empty(), "{form}");
        }
    }
}
