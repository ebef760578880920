//! Keeps a host from changing what a finished page says.
//!
//! The policy of a page has the hashes of its scripts and styles, and allows no others. So a page
//! cannot play if it is read in another character set, nor run a script that its host has added.

use crate::page::chunks::Contents;

/// Only this counts for more than the character set in a host's header.
pub(crate) const BYTE_ORDER_MARK: &str = "\u{feff}";

/// Cloudflare replaces email addresses with `[email protected]` and a script, except between these.
const KEEP_ADDRESSES: [&str; 2] = ["<!--email_off-->", "<!--/email_off-->"];

pub(super) fn protect_from_hosts(page: &mut Contents) {
    if page.unshared_chunks().any(has_email_address) {
        let [start, end] = KEEP_ADDRESSES;
        page.replace_first("</head>", &format!("</head>{start}"));
        page.append(end);
    }
    // An author's template may have its own.
    if !page
        .chunks()
        .next()
        .is_some_and(|first| first.starts_with(BYTE_ORDER_MARK))
    {
        page.prepend(BYTE_ORDER_MARK);
    }
}

fn has_email_address(text: &str) -> bool {
    memchr::memchr_iter(b'@', text.as_bytes()).any(|at| {
        let is_in_domain = |sign: char| sign.is_alphanumeric() || ".-".contains(sign);
        let domain = text[at + 1..].split(|sign| !is_in_domain(sign)).next();
        text[..at].ends_with(char::is_alphanumeric) && domain.is_some_and(|name| name.contains('.'))
    })
}
