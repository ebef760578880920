/**
 * Converts pasted text in fonts such as Symbol and Wingdings to Unicode. Office writes a symbol as
 * a Latin letter in such a font, or as that letter plus 0xF000.
 */

const SYMBOL_FONT_NAME = /^(symbol|webdings|wingdings( \d)?)$/;
/** The visible characters of Latin-1, and their copies from 0xF000 on. */
const ENCODED_SYMBOL = /[!-~¡-ÿ\uf021-\uf0ff]/g;

/** For each font, runs of symbols by the code of the first one. */
const SYMBOL_FONTS = /** @type {Record<string, Record<number, string>>} */ ({
  symbol: {
    0x21: "!∀#∃%&∋()∗+,−./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾",
    0x61: "αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}∼",
    0xa1: "ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…⏐⎯↵ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓◊⟨®©™∑",
    0xe9: "⌈⎢⌊",
    0xf1: "⟩∫",
    0xf9: "⌉⎥⌋",
  },
  wingdings: {
    0x4a: "☺😐☹",
    0x6c: "●❍■□",
    0xa7: "▪",
    0xd8: "➢",
    0xdf: "←→↑↓↖↗↙↘←→↑↓↖↗↙↘⇦⇨⇧⇩⇔⇕",
    0xfb: "✗✓☒☑",
  },
});

/**
 * Replaces each symbol with its Unicode character, and adds a notice if one is unknown.
 * @type {(body: HTMLElement, notices: Set<string>) => void}
 */
export function convertSymbols(body, notices) {
  const textNodes = document.createTreeWalker(body, NodeFilter.SHOW_TEXT);
  while (textNodes.nextNode()) {
    const node = textNodes.currentNode;
    const font = fontNameOf(node);
    if (!SYMBOL_FONT_NAME.test(font)) continue;

    const runs = Object.entries(SYMBOL_FONTS[font] ?? {});
    node.nodeValue = `${node.nodeValue}`.replace(ENCODED_SYMBOL, (character) => {
      const symbol = findSymbol(runs, character);
      if (!symbol) notices.add("A symbol could not be pasted, and is shown as □.");
      return symbol ?? "□";
    });
  }
}

/**
 * Returns the first font of the nearest ancestor that names any, in lower case, or else "".
 * @param {Node} node
 */
function fontNameOf(node) {
  for (let element = node.parentElement; element; element = element.parentElement) {
    const families = element.style?.fontFamily || element.getAttribute("face");
    if (!families) continue;

    const [firstFamily] = families.split(",");
    return firstFamily.replace(/["']/g, "").toLowerCase();
  }
  return "";
}

/**
 * @param {[firstCode: string, symbols: string][]} runs
 * @param {string} character
 */
function findSymbol(runs, character) {
  // The low byte is the same with and without 0xF000.
  const code = character.charCodeAt(0) & 0xff;
  for (const [firstCode, symbols] of runs) {
    const symbol = [...symbols][code - Number(firstCode)];
    if (symbol) return symbol;
  }
  return undefined;
}
