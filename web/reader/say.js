/** Shows text to the reader: below the picture, or as a notice. */
import { find } from "../make.js";

/**
 * The numbers of words above which the font gets smaller; the same as in
 * `crates/generator/src/page/slide.rs`.
 */
const LENGTHS = [25, 40, 70];

/** The place for text below the picture: first the caption, then what happens. */
const place = () => find("[role=status]");

/** The width of the place for text when it was last measured. */
let measured = 0;

/**
 * Keeps the place for text as high as it has been, because the picture above it would get smaller
 * and larger with every sentence.
 */
function keepHeight() {
  const text = place();
  const { clientWidth: width } = text.parentElement;
  if (width !== measured) text.style.minHeight = "";
  measured = width;

  const lines = text.offsetHeight / parseFloat(getComputedStyle(text).fontSize);
  if (lines > (parseFloat(text.style.minHeight) || 0)) text.style.minHeight = `${lines}em`;
}

/** Gives the picture all the room that the next sentences do not need. */
export function forgetHeight() {
  place().style.minHeight = "";
}

/**
 * Shows a notice about something that is not part of the slide, such as a copied link. It
 * disappears by itself, through an animation in the style.
 * @param {string} sentence
 */
export function say(sentence) {
  const notice = find(".notice");
  if (!notice) return;
  notice.textContent = sentence;
  for (const fading of notice.getAnimations()) fading.currentTime = 0;
}

/**
 * Replaces the caption with a sentence about what happens, in a font size that depends on its
 * length. Screen readers read the same sentence only once.
 * @param {string | Node[]} sentence
 */
export function tell(sentence) {
  const made = place().cloneNode();
  made.append(...(typeof sentence === "string" ? [sentence] : sentence));
  if (made.isEqualNode(place())) return;
  // Any text but the first was measured when it was written.
  if (!place().style.minHeight) keepHeight();

  const words = `${made.textContent}`.trim().split(/\s+/).length;
  place().replaceChildren(...made.childNodes);
  place().toggleAttribute("data-signed", `${place().textContent}`.startsWith("✕"));
  place().dataset.length = `${1 + LENGTHS.filter((most) => words > most).length}`;
  keepHeight();
}

/**
 * Remembers the caption. The returned function shows it again, and returns whether there is one.
 */
export function keepCaption() {
  // In a window of another width, the text has another height.
  const resized = new ResizeObserver(() => requestAnimationFrame(keepHeight));
  resized.observe(place().parentElement);

  const caption = [...place().childNodes];
  const { length } = place().dataset;
  return () => {
    if (!caption.length) return false;
    if (caption[0].parentNode !== place()) place().replaceChildren(...caption);
    place().dataset.length = length;
    return true;
  };
}
