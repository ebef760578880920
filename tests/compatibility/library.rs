//! A program that was written against the first version of `synod-lib` still compiles and runs.
//!
//! Do not update the names in this file.

use std::ops::ControlFlow;
use synod::diagnostic::help::Instead;
use synod::diagnostic::{Diagnostics, Place, Severity, any_mistake, report};
use synod::page::contents::Contents;
use synod::site::{self, Extras, Folder, Inputs, OnBuild, Progress, Site};
use synod::verify::Searches;
use synod::verify::session::News;

const PROTOCOL: &str = "role lamp\n    light = 0\n\ninvariant dark\n    \
                        all l in lamps: l.light = 0\n\nsearch every order of 1 lamp\n";

/// Returns the site and the number of verdicts.
fn build(settings: &str, searches: Searches, errors: &mut Diagnostics) -> (Option<Site>, usize) {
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
        extras: Extras {
            notes: false,
            single: true,
            advice: false,
        },
        searches,
        series: None,
    };
    assert_eq!(inputs.searched().count(), 1);

    let mut n_verdicts = 0;
    let on_build: &mut OnBuild<'_> = &mut |progress| {
        n_verdicts += usize::from(matches!(progress, Progress::Searches(News::Verdict(_))));
        ControlFlow::Continue(())
    };
    (site::build(&inputs, on_build, errors), n_verdicts)
}

#[test]
fn a_deck_builds_under_the_first_names() {
    for (searches, n_searched) in [(Searches::Now, 1), (Searches::Later, 0)] {
        let mut errors = Diagnostics::new();
        let (site, n_verdicts) = build("title = \"A\"", searches, &mut errors);
        let site = site.unwrap_or_else(|| panic!("{}", report::render(&errors)));

        let page: &Contents = &site.files["deck.html"];
        assert!(page.text().contains("A slide."));
        assert_eq!((n_verdicts, site.unsearched), (n_searched, 1 - n_searched));
    }
}

#[test]
fn errors_are_read_under_the_first_names() {
    let mut errors = Diagnostics::new();
    let (site, _) = build("title = \"A\"\nauthr = \"B\"", Searches::Now, &mut errors);
    assert!(site.is_none() && any_mistake(&errors));

    let error = &errors[0];
    match error.severity {
        Severity::Mistake => {}
        Severity::Warning => panic!("an unknown key is an error"),
    }
    let place: &Place = &error.place;
    assert_eq!(place.line_and_column(), (2, 1));
    let instead: Option<&Instead> = error.help.as_ref().and_then(|help| help.instead.as_ref());
    assert_eq!(instead.and_then(|it| it.meant.as_deref()), Some("author"));
}
