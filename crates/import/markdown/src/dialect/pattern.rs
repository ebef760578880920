//! Matches lines against the regular expression of a separator, such as `^(Speaker|Say):`.

use fancy_regex::Regex;

/// A line is matched between these, because a pattern may ask for blank lines around it.
const LINE_BREAKS: &str = "\n\n\n\n\n\n\n\n";

/// The pattern of a separator. An empty one matches no line.
pub struct Pattern(Option<Regex>);

impl Pattern {
    /// Compiles a pattern with flags such as `mi`. An invalid one stands for its own text.
    pub fn new(pattern: &str, flags: &str) -> Pattern {
        if pattern.is_empty() {
            return Pattern(None);
        }
        let pattern = pattern.replace("\\r", "\\n").replace('\r', "\n");
        let compile = |pattern: &str| Regex::new(&format!("(?{flags}){pattern}")).ok();
        let literal = || compile(&fancy_regex::escape(pattern.trim_matches(['^', '$'])));
        Pattern(compile(&pattern).or_else(literal))
    }

    /// If a line begins with a match, returns its length without the spaces at its end.
    pub fn match_start(&self, line: &str) -> Option<usize> {
        let regex = self.0.as_ref()?;
        let text = [LINE_BREAKS, line, LINE_BREAKS].concat();
        let mut matches = regex.find_iter(&text).map_while(Result::ok);
        let found = matches.find(|found| !found.as_str().trim().is_empty())?;
        let end = found.start() + found.as_str().trim_end().len();
        (found.start() <= LINE_BREAKS.len()).then(|| end - LINE_BREAKS.len())
    }
}
