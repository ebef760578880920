/**
 * The files of this version of the studio. They are in a folder whose name is a hash of them, so
 * no cache can mix them with those of another version.
 */

/** The address of the folder. */
const FOLDER = new URL("./", import.meta.url);
/** Its name. */
export const VERSION = FOLDER.pathname.split("/").at(-2) ?? "";

/** The address of a file of this version. @param {string} name */
export const addressOf = (name) => new URL(name, FOLDER).href;

/**
 * Returns the response for a path in a lesson, if it is a script of the editor.
 * @param {string} path
 */
export async function respondWithScript(path) {
  const [, name] = path.match(/^\.(edit\.js|code\.js)$/) ?? [];
  if (!name) return undefined;
  const response = await fetch(addressOf(name)).catch(() => undefined);
  const text = response?.ok ? await response.text().catch(() => "") : "";
  return { status: text ? 200 : 503, type: "text/javascript", text };
}
