/** Who fades in a picture. */
import assert from "node:assert/strict";
import test from "node:test";
import { emphasize } from "../../web/slide/draw/emphasis.js";

/** An element with these classes. @param {string[]} names */
function element(...names) {
  const classes = new Set(names);
  const classList = {
    contains: (name) => classes.has(name),
    toggle: (name, isOn) => (isOn ? classes.add(name) : classes.delete(name)),
  };
  return { classList };
}

test("`lit` fades the others until the run begins or a sentence is about them", () => {
  const figures = [element("lit"), element("dim"), element("dim")]
    .map((figure) => ({ ...figure, dataset: {} }));
  const querySelectorAll = (selector) => (selector.startsWith("[data-actor]") ? figures : []);
  const dimmed = (look, ...classes) => {
    const svg = { ...element(...classes), querySelectorAll };
    emphasize(svg, figures, { look, changed: [], others: [] });
    return figures.map(({ classList }) => classList.contains("dim"));
  };
  assert.deepEqual(dimmed([1]), [false, false, true]);
  assert.deepEqual(dimmed([], "begun"), [false, false, false]);
  assert.deepEqual(dimmed([]), [false, true, true]);
});
