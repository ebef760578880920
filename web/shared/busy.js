/**
 * How every page says that it has settled: it has loaded, and its root has no `data-busy`. Until
 * then, that attribute lists what is still going on. Tests wait for this instead of for a time.
 */
import { root } from "./root.js";

/**
 * Says whether a task is going on. Each bundle has a copy of this module, so the list is kept only
 * in the attribute.
 * @param {string} task one word
 * @param {boolean} isBusy
 */
export function markBusy(task, isBusy) {
  const { dataset } = root;
  const tasks = dataset.busy?.split(" ") ?? [];
  if (tasks.includes(task) === isBusy) return;
  const busy = (isBusy ? [...tasks, task] : tasks.filter((it) => it !== task)).join(" ");
  if (busy) dataset.busy = busy;
  else delete dataset.busy;
}
