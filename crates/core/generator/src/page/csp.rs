//! Turns the scripts and styles of a page into a content security policy (CSP) that allows these
//! and nothing else.
//!
//! The policy is part of the page and is inserted last, because it contains hashes of the exact
//! text of each script and style. The contents of the built-in templates are known. With custom
//! templates, the page has to be parsed to find them.

pub use crate::page::embed::csp_hash;

use crate::page::chunks::{Contents, as_str_or_empty};
use crate::page::hosts;
use html5ever::tendril::StrTendril;
use html5ever::tokenizer::states::RawKind;
use html5ever::tokenizer::{
    BufferQueue, Tag, TagKind, Token, TokenSink, TokenSinkResult, Tokenizer, TokenizerOpts,
};
use memchr::memmem::Finder;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::sync::{LazyLock, Mutex, PoisonError};
use tera::Value;

/// The placeholder that templates write into the policy's `<meta>`, and that [`insert_csp`]
/// replaces. It begins with a control character, which is not allowed in the files of a deck, so no
/// text by an author can be mistaken for it.
pub(crate) const POLICY_PLACEHOLDER: &str = "\u{1}policy";

/// Whether the first placeholder in a page, or in a chunk of it, is inside the policy's `<meta>`.
pub(crate) fn has_csp_meta_placeholder(html: &str) -> bool {
    let before = html.split_once(POLICY_PLACEHOLDER);
    let before = before.map_or("", |(before, _)| before);
    let tag = before.rsplit('<').next().unwrap_or_default().to_lowercase();
    tag.starts_with("meta") && tag.contains("content-security-policy")
}

/// A rendered page that still has the placeholder for its policy.
pub(crate) struct PageWithoutPolicy {
    /// The page.
    pub html: Contents,
    /// The scripts and styles that its policy has to allow.
    pub resources: PageResources,
}

/// A finished page.
pub(crate) struct FinishedPage {
    /// The page.
    pub html: Contents,
    /// The scripts and styles that its policy allows. A page that embeds it has to allow them, too.
    resources: PageResources,
}

/// Replaces the placeholder in a page with its policy.
pub(crate) fn insert_csp(page: PageWithoutPolicy) -> FinishedPage {
    let policy = build_csp([&page.resources].into_iter());
    replace_csp_placeholder(page, &policy)
}

/// Like [`insert_csp`], for a page that shows other pages in frames: either pages from its own
/// folder, or `embedded`. It contains those as text, and their frames inherit its policy, so it
/// must allow their styles and scripts too. If a frame stays empty, a request for its page tells
/// whether the host is down or forbids frames.
pub(crate) fn insert_csp_allowing_frames(
    page: PageWithoutPolicy,
    embedded: &[&FinishedPage],
) -> FinishedPage {
    let embedded = embedded.iter().map(|page| &page.resources);
    let policy = build_csp([&page.resources].into_iter().chain(embedded))
        + "; connect-src 'self'; frame-src 'self'";
    replace_csp_placeholder(page, &policy)
}

fn replace_csp_placeholder(
    PageWithoutPolicy {
        mut html,
        resources,
    }: PageWithoutPolicy,
    policy: &str,
) -> FinishedPage {
    html.replace_first(POLICY_PLACEHOLDER, policy);
    hosts::protect_from_hosts(&mut html);
    FinishedPage { html, resources }
}

fn build_csp<'c>(pages: impl Iterator<Item = &'c PageResources> + Clone) -> String {
    let scripts = format_csp_source_list(pages.clone().map(|page| (&page.scripts, &page.handlers)));
    let styles = format_csp_source_list(pages.map(|page| (&page.styles, &page.style_attributes)));
    format!(
        "default-src 'none'; script-src {scripts}; style-src {styles}; img-src data:; \
         font-src data:; base-uri 'none'; form-action 'none'"
    )
}

/// The capacity of a [`HashCache`].
const HASH_CACHE_CAPACITY: usize = 64;

/// An LRU cache of the hashes of scripts and styles, most of which are on many pages.
#[derive(Default)]
pub(crate) struct HashCache {
    entries: Mutex<Vec<CachedHash>>,
}

struct CachedHash {
    content: Value,
    hash: String,
}

impl HashCache {
    /// Returns [`csp_hash`] of `content`. Entries are compared by pointer, which is sound because
    /// the cache keeps their strings alive.
    pub fn get_or_compute(&self, content: &Value) -> String {
        let mut entries = self.entries.lock().unwrap_or_else(PoisonError::into_inner);
        let text = as_str_or_empty(content);
        let is_same = |entry: &CachedHash| std::ptr::eq(as_str_or_empty(&entry.content), text);
        let entry = match entries.iter().rposition(is_same) {
            Some(index) => entries.remove(index),
            None => CachedHash {
                content: content.clone(),
                hash: csp_hash(text),
            },
        };
        let source = entry.hash.clone();

        // The most recently used entry is at the end, and is evicted last.
        entries.push(entry);
        if entries.len() > HASH_CACHE_CAPACITY {
            entries.remove(0);
        }
        source
    }
}

/// Formats a CSP source list from the hashes of each page's elements and attributes, without
/// duplicates. An empty list is `'none'`.
fn format_csp_source_list<'c>(
    hashes: impl Iterator<Item = (&'c Vec<String>, &'c Vec<String>)> + Clone,
) -> String {
    let mut sources: Vec<&str> = Vec::new();
    // Without this keyword, hashes apply only to elements.
    if hashes.clone().any(|(_, attributes)| !attributes.is_empty()) {
        sources.push("'unsafe-hashes'");
    }

    let mut seen = BTreeSet::new();
    let hashes = hashes.flat_map(|(elements, attributes)| elements.iter().chain(attributes));
    sources.extend(hashes.map(String::as_str).filter(|hash| seen.insert(*hash)));

    if sources.is_empty() {
        "'none'".to_string()
    } else {
        sources.join(" ")
    }
}

/// The scripts and styles in a page, each as its [`csp_hash`], and its external resources.
#[derive(Default)]
pub struct PageResources {
    /// `<script>` elements.
    pub scripts: Vec<String>,
    /// Event handler attributes, such as `onclick`.
    pub handlers: Vec<String>,
    /// `<style>` elements.
    pub styles: Vec<String>,
    /// `style` attributes.
    pub style_attributes: Vec<String>,
    /// The URLs of the scripts, styles and media that the page tries to load. Its policy blocks
    /// them.
    pub external_urls: Vec<String>,
}

impl PageResources {
    /// Adds the `style` attributes in `html`. Of all texts in a deck, only formulas and the widths
    /// of images and columns have any, so the rest need not be parsed.
    pub(crate) fn add_style_attributes(&mut self, html: &str) {
        // Most chunks are so short that preparing a search takes longer than doing it.
        static STYLE: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new(" style=\"--"));
        static MATH_END: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new("</math>"));

        let start = " style=\"";
        for offset in STYLE.find_iter(html.as_bytes()) {
            let style = html[offset + start.len()..].split('"').next();
            self.style_attributes.extend(style.map(csp_hash));
        }

        let ends = MATH_END.find_iter(html.as_bytes());
        let ends = ends.map(|offset| offset + MATH_END.needle().len());

        let mut from = 0;
        for end in ends {
            let text = &html[from..end];
            let formula = text.rfind("<math").map_or("", |start| &text[start..]);
            self.style_attributes
                .extend(PageResources::from_html(formula).style_attributes);
            from = end;
        }
    }

    /// Collects the resources of a page with a browser's HTML tokenizer.
    pub fn from_html(html: &str) -> PageResources {
        let input = BufferQueue::default();
        input.push_back(StrTendril::from_slice(html));
        let tokenizer = Tokenizer::new(ResourceCollector::default(), TokenizerOpts::default());

        // The sink never suspends the tokenizer, so one call consumes all input.
        let _ = tokenizer.feed(&input);
        tokenizer.end();
        tokenizer.sink.resources.into_inner()
    }

    fn collect_from_attributes(&mut self, tag: &Tag) {
        // Other links, such as to a licence, are followed and not loaded.
        let loads_target = |rel: &str| rel.contains("stylesheet") || rel.contains("icon");
        let mut rels = tag.attrs.iter().filter(|attr| &*attr.name.local == "rel");
        let is_loaded = rels.any(|rel| loads_target(&rel.value.to_lowercase()));

        for attribute in &tag.attrs {
            let value = || attribute.value.to_string();
            match (&*tag.name, &*attribute.name.local) {
                (_, "style") => self.style_attributes.push(csp_hash(&attribute.value)),
                (_, name) if name.starts_with("on") => {
                    self.handlers.push(csp_hash(&attribute.value));
                }
                // Frames are not listed: only the presenter window has any, and its policy allows
                // them.
                ("script" | "img" | "audio" | "video" | "source" | "embed", "src")
                | ("object", "data")
                    if !attribute.value.starts_with("data:") =>
                {
                    self.external_urls.push(value());
                }
                ("link", "href") if is_loaded && !attribute.value.starts_with("data:") => {
                    self.external_urls.push(value());
                }
                _ => {}
            }
        }
    }
}

/// Collects the scripts and styles of a page.
#[derive(Default)]
struct ResourceCollector {
    resources: RefCell<PageResources>,
    /// The text so far of the open script or style, if it needs a hash.
    open_text: RefCell<Option<String>>,
}

impl TokenSink for ResourceCollector {
    type Handle = ();

    fn process_token(&self, token: Token, _: u64) -> TokenSinkResult<()> {
        let mut resources = self.resources.borrow_mut();
        let mut open = self.open_text.borrow_mut();
        match token {
            Token::CharacterTokens(text) => {
                if let Some(open) = &mut *open {
                    open.push_str(&text);
                }
            }
            Token::TagToken(tag) if tag.kind == TagKind::StartTag => {
                resources.collect_from_attributes(&tag);
                // The tokenizer relies on its sink to say which elements contain raw text.
                let kind = match &*tag.name {
                    "script" => RawKind::ScriptData,
                    "style" => RawKind::Rawtext,
                    "title" | "textarea" => RawKind::Rcdata,
                    _ => return TokenSinkResult::Continue,
                };

                let needs_hash = kind != RawKind::Rcdata && !is_non_executable_script(&tag);
                *open = needs_hash.then(String::new);
                return TokenSinkResult::RawData(kind);
            }
            Token::TagToken(tag) => match (open.take(), &*tag.name) {
                // A host may trim what a deck's own template has indented.
                (Some(text), "script") => {
                    resources.scripts.extend([&text, text.trim()].map(csp_hash));
                }
                (Some(text), "style") => {
                    resources.styles.extend([&text, text.trim()].map(csp_hash));
                }
                _ => {}
            },
            _ => {}
        }

        TokenSinkResult::Continue
    }
}

/// Whether a script is data, such as JSON, and never runs.
fn is_non_executable_script(tag: &Tag) -> bool {
    let kind = tag
        .attrs
        .iter()
        .find(|attribute| &*attribute.name.local == "type");
    kind.is_some_and(|kind| kind.value.contains("json") || kind.value.starts_with("text/plain"))
}

#[cfg(test)]
mod tests {
    use super::{
        POLICY_PLACEHOLDER, PageResources, PageWithoutPolicy, csp_hash, has_csp_meta_placeholder,
    };

    fn with_policy(page: &str) -> String {
        let html = page.as_bytes().to_vec().into();
        let code = PageResources::from_html(page);
        super::insert_csp(PageWithoutPolicy {
            html,
            resources: code,
        })
        .html
        .text()
    }

    #[test]
    fn a_script_with_crlf_has_the_hash_that_a_browser_computes() {
        assert_eq!(super::csp_hash("a;\r\nb;\r"), super::csp_hash("a;\nb;\n"));
    }

    #[test]
    fn a_page_allows_its_own_styles_and_scripts_and_nothing_else() {
        let page = format!(
            "<meta content=\"{POLICY_PLACEHOLDER}\"><style></style><script>alert(1)</script>"
        );
        let sealed = with_policy(&page);
        // The hash of the empty string, and the hash that the CSP specification gives for
        // `alert(1)`.
        assert!(
            sealed.contains("style-src 'sha256-47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU='"),
            "{sealed}"
        );
        assert!(
            sealed.contains("script-src 'sha256-bhHHL3z2vDgxUt0W3dWQOrprscmda2Y5pLsLg4GF+pI='"),
            "{sealed}"
        );
        assert!(sealed.starts_with("\u{feff}<meta content=\"default-src 'none'; "));
    }

    #[test]
    fn what_a_template_puts_into_a_page_is_allowed_however_it_is_written() {
        let sealed =
            |html: &str| with_policy(&format!("<meta content=\"{POLICY_PLACEHOLDER}\">{html}"));
        for (html, policy) in [
            (
                "<script defer>a()</script>",
                format!("script-src {};", csp_hash("a()")),
            ),
            (
                "<SCRIPT\ntype=\"module\">a()</SCRIPT >",
                format!("script-src {};", csp_hash("a()")),
            ),
            (
                "<style media=\"screen\">a{}</style>",
                format!("style-src {};", csp_hash("a{}")),
            ),
            (
                "<p style=\"color: red; content: &quot;a&quot;\">",
                format!(
                    "style-src 'unsafe-hashes' {};",
                    csp_hash("color: red; content: \"a\"")
                ),
            ),
            (
                "<p onclick=\"a()\">",
                format!("script-src 'unsafe-hashes' {};", csp_hash("a()")),
            ),
            (
                "<script type=\"application/json\">[1]</script>",
                "script-src 'none';".to_string(),
            ),
            (
                "<title><script>a()</script></title><!-- <style></style> -->",
                "'none';".to_string(),
            ),
        ] {
            assert!(sealed(html).contains(&policy), "{html}: {}", sealed(html));
        }
    }

    #[test]
    fn external_urls_are_collected() {
        let page = "<script src=a.js></script><link rel=stylesheet href=b.css><img src='c.png'>\
                    <img src=\"data:d\"><a href=e.html>f</a><link rel=license href=h><iframe name=g></iframe>";
        assert_eq!(
            PageResources::from_html(page).external_urls,
            ["a.js", "b.css", "c.png"]
        );
    }

    #[test]
    fn the_placeholder_counts_only_inside_the_meta_tag() {
        let meta =
            format!("<META http-equiv='Content-Security-Policy' content='{POLICY_PLACEHOLDER}'>");
        assert!(has_csp_meta_placeholder(&format!("<head>{meta}")));
        for page in [
            "",
            POLICY_PLACEHOLDER,
            "<meta http-equiv='Content-Security-Policy' content=''>",
        ] {
            assert!(!has_csp_meta_placeholder(page), "{page}");
        }
        assert!(!has_csp_meta_placeholder(&format!(
            "<title>{POLICY_PLACEHOLDER}</title>{meta}"
        )));
    }

    #[test]
    fn a_page_without_script_allows_none() {
        assert!(with_policy(POLICY_PLACEHOLDER).contains("script-src 'none'; style-src 'none';"));
    }
}
