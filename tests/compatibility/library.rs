//! A program that uses only the documented items of `synod-lib` compiles and runs.

use diagnostic::help::Suggestion;
use diagnostic::{Diagnostics, Severity, Span, has_errors, report};
use std::ops::ControlFlow;
use synod::site::{
    self, BuildOptions, Contents, Folder, Inputs, Progress, ProgressCallback, SearchEvent,
    SearchMode, Site,
};

const PROTOCOL: &str = "role lamp\n    light = 0\n\ninvariant dark\n    \
                        all l in lamps: l.light = 0\n\nsearch every order of 1 lamp\n";

/// Returns the site and the number of verdicts.
fn build(settings: &str, searches: SearchMode, errors: &mut Diagnostics) -> (Option<Site>, usize) {
    let files = [
        ("deck.toml", settings),
        ("slides.tsv", "title\tsubtitle\nOne\tA slide.\n"),
        ("protocols/lamp.protocol", PROTOCOL),
    ];
    let inputs = Inputs {
        content: Folder {
            name: "content".to_string(),
            files: files.map(|(name, text)| (name.into(), text.into())).into(),
        },
        templates: Folder::default(),
        checks: String::new(),
        extras: BuildOptions {
            notes: false,
            single: true,
            advice: false,
        },
        searches,
        series: None,
    };
    assert_eq!(inputs.search_input_files().count(), 1);

    let mut n_verdicts = 0;
    let on_progress: &mut ProgressCallback<'_> = &mut |progress| {
        n_verdicts += usize::from(matches!(
            progress,
            Progress::Searches(SearchEvent::Verdict(_))
        ));
        ControlFlow::Continue(())
    };
    (site::build(&inputs, on_progress, errors), n_verdicts)
}

#[test]
fn a_deck_builds_with_the_documented_items() {
    for (searches, n_searched) in [(SearchMode::Run, 1), (SearchMode::CachedOnly, 0)] {
        let mut errors = Diagnostics::new();
        let (site, n_verdicts) = build("title = \"A\"", searches, &mut errors);
        let site = site.unwrap_or_else(|| panic!("{}", report::render(&errors)));

        let page: &Contents = &site.files["deck.html"];
        assert!(page.text().contains("A slide."));
        assert_eq!((n_verdicts, site.unsearched), (n_searched, 1 - n_searched));
    }
}

#[test]
fn errors_are_read_with_the_documented_items() {
    let mut errors = Diagnostics::new();
    let (site, _) = build("title = \"A\"\nauthr = \"B\"", SearchMode::Run, &mut errors);
    assert!(site.is_none() && has_errors(&errors));

    let error = &errors[0];
    match error.severity {
        Severity::Error => {}
        Severity::Warning => panic!("an unknown key is an error"),
    }
    let place: &Span = &error.place;
    assert_eq!(place.line_and_column(), (2, 1));
    let instead: Option<&Suggestion> = error.help.as_ref().and_then(|help| help.instead.as_ref());
    assert_eq!(
        instead.and_then(|suggestion| suggestion.meant.as_deref()),
        Some("author")
    );
}
