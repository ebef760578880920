/**
 * Passes the marks of the pointer and the pen between the two windows of a talk. Each window keeps
 * the strokes on its slide, for a slide that is still loading and for a window that is reloaded.
 *
 * @import { Mark } from "../reader/ink.js"
 */
import { tellSlide, WINDOW } from "../shared/framed.js";
import { HOME } from "../shared/origin.js";

/** Bypasses the queue of messages, where hundreds of marks could delay a key. @param {Mark} mark */
const draw = (mark) => WINDOW.frame.contentWindow?.postMessage({ mark }, HOME);

/**
 * @param {() => { name: string, tool: string }} shown
 * @param {(message: Record<string, unknown>) => void} send sends a message to the other window
 */
export function relayInk(shown, send) {
  /** @type {Map<unknown, Mark>} */
  const strokes = new Map();
  let slide = "";

  /** Returns the strokes on the slide that is shown. */
  const current = () => {
    if (slide !== shown().name) strokes.clear();
    slide = shown().name;
    return strokes;
  };
  /** @param {Mark} mark */
  const keep = (mark) => {
    if (mark[0]) current().set(mark[0], mark);
    else if (!mark.length) current().clear();
  };
  /** Takes a mark from this window's slide. @param {{ mark: Mark }} said */
  const share = ({ mark }) => {
    keep(mark);
    send({ ink: { of: shown().name, marks: [mark] } });
  };

  return {
    share,
    /** Forgets the strokes if the slide has changed. */
    update: current,
    /** Removes all marks in both windows. */
    erase() {
      draw([]);
      share({ mark: [] });
    },
    /** Gives the tool and the strokes to a slide that has loaded. */
    restore() {
      tellSlide({ tool: shown().tool });
      current().forEach(draw);
      send({ ink: { of: slide, wantsAll: true } });
    },
    /** Takes a message from the other window. @param {any} ink */
    receive({ of, marks = [], wantsAll }) {
      if (of !== shown().name) return;
      if (wantsAll) send({ ink: { of, marks: [...current().values()] } });
      for (const mark of marks) {
        keep(mark);
        draw(mark);
      }
    },
  };
}
