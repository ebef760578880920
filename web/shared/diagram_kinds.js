/** The kinds of diagrams, each with its name and its title. */
// Generated from the Rust types. After changing one, run:
//     UPDATE_EXPECT=1 cargo test --lib script_types

/** @type {[string, string][]} */
export const DIAGRAM_KINDS = [
  ["grid", "Grid of lists"],
  ["ring", "Ring"],
  ["bars", "Bars for operations"],
  ["chart", "Chart of a number"],
];
