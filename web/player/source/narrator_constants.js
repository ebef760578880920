/** The constants of both narrators. crates/core/bake/src/narrator.rs explains them. */
// Generated from the Rust types. After changing one, run:
//     UPDATE_EXPECT=1 cargo test --lib script_types

export const WORD_MS = 200;
export const SENTENCE_MS_MIN = 1500;
export const WORDS_MAX = 24;
export const SUMMED_UP_MIN = 6;
export const SUMMED_UP_MS_MIN = 3000;
export const SIGNS = ["✓","✕","⇐"];
