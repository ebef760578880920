/**
 * Parses and writes the options of images and code, as `crates/core/markup/src/image/options.rs`
 * and `crates/core/markup/src/code/mod.rs` read them.
 */

/**
 * Splits an alt text into its options and the description.
 *
 * @param {string} alt
 */
export function parseImageOptions(alt) {
  let [side, width, rest] = ["", "", alt.trim()];
  // `right of a` and `40% of all` are descriptions, so options count only up to a colon.
  let confirmed = { side, width, description: rest };
  let isBackground = false;

  while (rest) {
    const [word, name, colon, value] = /^([^ :]*)(:?)([^ ]*)/.exec(rest) ?? [""];
    const size = parseWidth(value);
    if (name === "bg") isBackground = true;
    else if (name === "fill") side ||= "fill";
    else if (name === "left" || name === "right") [side, width] = [name, size || width];
    else if (/^w(idth)?$/.test(name) && size) width = size;
    else if (/[%x]$/.test(name) && parseWidth(name)) width = parseWidth(name);
    else break;

    if (isBackground) side ||= "fill";
    if (value && !size) return { side, width, description: rest.slice(name.length + 1) };
    rest = rest.slice(word.length).trimStart();
    if (isBackground || colon || !rest) confirmed = { side, width, description: rest };
    if (word.endsWith(":")) break;
  }
  return confirmed;
}

/**
 * Returns a width as `40%` or `300px`, or an empty string if the text is none.
 *
 * @param {string} text
 */
export function parseWidth(text) {
  const [, number, unit] = /^(\d+(?:\.\d*)?)(%|px|)$/.exec(text) ?? [];
  return Number(number) >= 1 ? `${Math.round(Number(number))}${unit || "px"}` : "";
}

/**
 * Returns what stands before the description of an image.
 *
 * @param {string} side @param {string} width
 */
export function writeImageOptions(side, width) {
  const options = [side, side !== "fill" && width].filter(Boolean).join(" ");
  return options && `${options}: `;
}

/**
 * Splits the text after the backticks, such as `go {1|2-3}`, into the language and the lines.
 *
 * @param {string} info
 */
export function parseCodeOptions(info) {
  const [, before, braced = ""] = /^([^{]*)(?:\{([^}]*))?/.exec(info) ?? [];
  // Quarto and Pandoc put the language between the braces.
  const isLanguage = !before && /^[.a-z][^|]*$/i.test(braced.trim());
  const [language] = (isLanguage ? braced.trim().replace(/^\./, "") : before).split(/[ ,]/);
  return { language, lines: isLanguage ? "" : braced.trim() };
}

/** @param {string} language @param {string} lines */
export function writeCodeOptions(language, lines) {
  const stages = lines.replace(/[–—]/g, "-").replace(/[\s`{}]/g, "");
  // Without a language before them, `{all}` would be one.
  const name = language || (/^[a-z]/i.test(stages) ? "text" : "");
  return stages ? `${name} {${stages}}`.trim() : name;
}
