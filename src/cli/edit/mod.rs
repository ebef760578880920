//! The commands that help to write a deck, and the two servers: `watch/` and `lsp/`.

pub(crate) mod check;
pub(crate) mod lsp;
pub(crate) mod new_deck;
pub(crate) mod record_story;
pub(crate) mod search_thread;
pub(crate) mod tell;
pub(crate) mod translate;
pub(crate) mod watch;
pub(crate) mod welcome;
