//! Finds the files that a style sheet would load.

use cssparser::{ParseError, Parser, Token};
use std::ops::Range;

/// The functions whose strings are URLs.
const URL_FUNCTIONS: [&str; 3] = ["url", "image-set", "-webkit-image-set"];

/// Returns the position of each URL that loads a file.
pub(crate) fn find_external_urls(css: &str) -> Vec<Range<usize>> {
    let mut urls = Vec::new();
    collect_urls(&mut Parser::new(css), false, &mut urls);
    urls
}

/// The parser limits the depth of this recursion.
fn collect_urls(parser: &mut Parser<'_>, are_strings_urls: bool, urls: &mut Vec<Range<usize>>) {
    let mut follows_import = false;
    let mut is_in_namespace = false;
    loop {
        parser.skip_whitespace();
        let start = parser.position();
        let Ok(token) = parser.next().cloned() else {
            return;
        };

        let written = parser.slice_from(start);
        match &token {
            Token::Semicolon => is_in_namespace = false,
            // The URL of a namespace is only a name.
            _ if is_in_namespace || is_at_rule(&token, "namespace") => is_in_namespace = true,
            Token::QuotedString(_) if !are_strings_urls && !follows_import => {}
            Token::QuotedString(url) | Token::UnquotedUrl(url) | Token::BadUrl(url)
                if is_external(url) =>
            {
                // A URL with escapes is not in the source, so its whole token is marked.
                let (offset, marked) = written
                    .rmatch_indices(&**url)
                    .next()
                    .unwrap_or((0, written));
                let start = start.byte_index() + offset;
                urls.push(start..start + marked.len());
            }
            Token::Function(name) => {
                let takes_urls = URL_FUNCTIONS
                    .iter()
                    .any(|known| name.eq_ignore_ascii_case(known));
                collect_in_block(parser, takes_urls, urls);
            }
            Token::CurlyBracketBlock => collect_in_block(parser, false, urls),
            _ => {}
        }
        follows_import = is_at_rule(&token, "import");
    }
}

fn collect_in_block(parser: &mut Parser<'_>, are_strings_urls: bool, urls: &mut Vec<Range<usize>>) {
    // A block that is nested too deeply is skipped.
    let _ = parser.parse_nested_block(|inner| {
        collect_urls(inner, are_strings_urls, urls);
        Ok::<_, ParseError<()>>(())
    });
}

fn is_at_rule(token: &Token<'_>, name: &str) -> bool {
    matches!(token, Token::AtKeyword(found) if found.eq_ignore_ascii_case(name))
}

fn is_external(url: &str) -> bool {
    let url = url.trim();
    let is_data = url
        .split_once(':')
        .is_some_and(|(scheme, _)| scheme.eq_ignore_ascii_case("data"));
    !url.is_empty() && !url.starts_with('#') && !is_data
}

#[cfg(test)]
mod tests {
    use super::find_external_urls;

    #[test]
    fn only_what_a_browser_would_load_is_found() {
        let css = r#"/* url(old.png) */ @import"a.css"; @namespace svg url(http://w3.org);
            p { content: "url(no)"; fill: url(#id); mask: url("data:,url(%23a)") }
            @media print { p { background: URL( b.png ), url('c (1).png'), image-set("d" 2x) } }"#;
        let urls: Vec<_> = find_external_urls(css)
            .into_iter()
            .map(|range| &css[range])
            .collect();
        assert_eq!(urls, ["a.css", "b.png", "c (1).png", "d"]);
    }
}
