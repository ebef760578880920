/**
 * The measured slides, as `crates/export/pptx/src/model.rs` reads them. Lengths are CSS pixels from
 * the corner of a sheet.
 *
 * @typedef {number[]} Colour Red, green, blue and opacity, each from 0 to 255.
 * @typedef {number[]} Frame Left, top, width and height.
 * @typedef {number[]} Point
 * @typedef {{ url: string } | { slide: number }} Link
 * @typedef {{ colour?: Colour, width: number, dashes?: number[], round?: boolean }} Line
 * @typedef {{ move: Point } | { line: Point } | { curve: Point[] } | "close"} Segment
 * @typedef {{
 *   text: string, size?: number, colour?: Colour, highlight?: Colour, styles: string[],
 *   link?: Link,
 * }} Run
 * @typedef {{
 *   runs: Run[], align?: string, rtl?: boolean, level?: number, margin?: number, before?: number,
 *   leading?: number, bullet?: { hanging: number, start?: number, colour?: Colour },
 * }} Paragraph
 * @typedef {{ paragraphs: Paragraph[], insets?: number[], label?: boolean, gap?: number }} Text
 * @typedef {{ height: number, line?: Line, cells: Text[] }} Row
 * @typedef {{
 *   name: string, frame: Frame, description?: string, rotation?: number, placeholder?: string,
 *   link?: Link, geometry?: "ellipse" | { rounded: number } | { path: Segment[] }, fill?: Colour,
 *   line?: Line, text?: Text, shapes?: Shape[],
 *   picture?: { image: number, svg?: number, crop?: number[] },
 *   table?: { columns: number[], header: boolean, rows: Row[] },
 * }} Shape
 */
export {};
