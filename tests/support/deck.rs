//! Helpers that create and build decks in memory.

use diagnostic::{Diagnostics, report};
use std::collections::BTreeMap;
use synod::site::{self, BuildOptions, Folder, Inputs, Site};
use verify::SearchMode;

pub const HEADER: &str = "state:int\ttitle:string\tsubtitle:string\topacity:float\tprevenabled:int\tnextenabled:int\tresetenabled:int\n";

/// Returns the inputs of a deck with this slide table, this `scenes.toml`, and a default title.
pub fn make_inputs(slides_tsv: &[u8], scenes_toml: &str) -> Inputs {
    let mut files = BTreeMap::new();
    files.insert("deck.toml".to_string(), b"title = \"A deck\"\n".to_vec());
    files.insert("slides.tsv".to_string(), slides_tsv.to_vec());
    files.insert("scenes.toml".to_string(), scenes_toml.as_bytes().to_vec());
    Inputs {
        content: Folder {
            name: "content".to_string(),
            files,
        },
        templates: Folder {
            name: "templates".to_string(),
            files: BTreeMap::new(),
        },
        checks: String::new(),
        extras: BuildOptions::default(),
        searches: SearchMode::Run,
        series: None,
    }
}

/// Returns the Paxos protocol of the bank deck without its slow `search` lines.
pub fn paxos_without_searches() -> String {
    let text = include_str!("../kept/bank/content/protocols/paxos.protocol");
    let lines = text.lines().filter(|line| !line.starts_with("search "));
    lines.map(|line| format!("{line}\n")).collect()
}

/// Builds a deck. Returns the site and the diagnostics as text without colours.
pub fn try_build(inputs: &Inputs) -> (Option<Site>, String) {
    let mut diagnostics = Diagnostics::new();
    let site = site::build(
        inputs,
        &mut |_| std::ops::ControlFlow::Continue(()),
        &mut diagnostics,
    );
    (
        site,
        anstream::adapter::strip_str(&report::render(&diagnostics)).to_string(),
    )
}

/// Builds a deck, and panics with the diagnostics if it has errors.
pub fn build_or_panic(inputs: &Inputs) -> Site {
    let (site, messages) = try_build(inputs);
    site.unwrap_or_else(|| panic!("{messages}"))
}

/// Returns the HTML of the page with this file name.
pub fn page_html(site: &Site, name: &str) -> String {
    site.files[name].text()
}
