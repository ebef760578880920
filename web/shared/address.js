/** Changes of the address, on which nothing else may depend. */

/**
 * Changes the address or the state of its entry in the history, if the browser allows it.
 * @type {(how: "pushState" | "replaceState", state: unknown, address?: string,
 *   of?: History) => void}
 */
export function changeAddress(how, state, address, of = history) {
  try {
    of[how](state, "", address);
  } catch {
    // Safari refuses more than a hundred changes in ten seconds. And a viewer may show a file in
    // `srcdoc`, where it has no address.
  }
}
