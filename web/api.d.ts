// Generated from the Rust types. After changing one, run:
//     UPDATE_EXPECT=1 cargo test --release --lib script_types

/**
 * Where a text is written.
 */
export type Spot = { "in": "cell", file: string, row: number, column: string, } | { "in": "quoted", file: string, at: number, } | { "in": "word", file: string, at: number, } | { "in": "role", role: string, } | { "in": "actor", role: string, number: number, } | { "in": "translation", language: string, text: string, };

/**
 * A text that readers see, or may see.
 */
export type Text = {
/**
 * Where it is written.
 */
spot: Spot,
/**
 * What it is called in a list of texts.
 */
called: string,
/**
 * The text as it is written.
 */
written: string,
/**
 * What pages show, as HTML. Values in braces stand for anything.
 */
shown: Array<string>, };
