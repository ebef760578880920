/**
 * The built-in texts of a page in its language, from templates/words/LANGUAGE.toml. The build puts
 * them in front of each bundle as `words`. A baked page has them as data, beside its film.
 */

/**
 * The text called `name`, or its plural forms if it depends on a number.
 * @type {(name: string) => any}
 */
export const word = (name) => /** @type {any} */ (globalThis).words[name];

/**
 * Fills the placeholders of a sentence.
 * @type {(sentence: string, parts: Record<string, string | number>) => string}
 */
export const fill = (sentence, parts) =>
  sentence.replace(/\{(\w+)\}/g, (_, part) => `${parts[part]}`);

/**
 * A sentence about the number `n`, in the plural form that the language of the words uses for it.
 * @type {(forms: Record<string, string>, n: number, parts?: Record<string, string | number>)
 *   => string}
 */
export function counted(forms, n, parts) {
  const form = new Intl.PluralRules(/** @type {any} */ (globalThis).words.language).select(n);
  return fill(forms[form] ?? forms.other, { ...parts, n });
}
