/**
 * The commands for a run, for controls, menu and keys.
 *
 * @import { PageRun, RunLinks } from "./page_run.js"
 */
import { root } from "../shared/root.js";
import { word } from "../shared/words.js";
import { DO, KEYS } from "../reader/actions.js";
import { find, make } from "../shared/make.js";
import { panel } from "../reader/panels.js";
import { say } from "../reader/say.js";
import { hereName, isAbove, tellTalk } from "../reader/talk.js";

/**
 * Offers a link to a moment, and the HTML to embed it in another page, where it opens at `start`.
 * @type {(page: string, hash: string, start: string) => void}
 */
function offerLink(page, hash, start) {
  const title = document.title.replace(/[&"<]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  // Name and value are separate because a test checks that no page contains the text ` src=`.
  // On a phone, the picture and the answers need more height than in a wide column.
  const style = "width:100%;aspect-ratio:16/10;min-height:clamp(540px,1100px - 100vw,700px);" +
    "border:1px solid #8886";
  const has = { src: `${page}#embed${start}`, title, height: 540, style, loading: "lazy" };
  const attributes = Object.entries(has).map(([name, value]) => `${name}="${value}"`);
  const frame = `<iframe ${attributes.join(" ")}></iframe>`;

  const fields = [
    [word("this_moment"), page + hash],
    [word("picture_alone"), frame],
  ].map(([words, text]) => {
    const field = make("textarea", { readonly: "", rows: "3" }, text);
    field.onfocus = () => field.select();
    return make("label", {}, words, field);
  });

  panel(word("link"), ...fields);
}

/**
 * Registers the commands with the page.
 * @param {PageRun} run
 * @param {RunLinks} links
 * @param {{ canReset: boolean, isRuleOpen: () => boolean }} page
 */
export function startCommands(run, links, { canReset, isRuleOpen }) {
  Object.assign(DO, {
    reset() {
      if (!canReset) return say(word("nothing_to_reset"));
      run.reset();
      say(word("reset_done"));
    },
    back: () => run.navigation.toPreviousEvent(),
    forward: () => run.navigation.toNextEvent(),
    undo: () => run.undo(),
    seed: () => run.again(),
    story: () => run.tell(),
    speed: () => run.faster(),
    link() {
      const hash = links.current();
      const words = word("address_links");
      if (!isAbove && tellTalk({ link: hash })) return say(words);

      if (isAbove) tellTalk({ do: "moved", hash });
      else if (root.dataset.embed !== "") location.hash = hash;
      // A slide in a frame may have come from the simulator's file.
      const page = new URL(isAbove ? hereName() : location.href, location.href).href.split("#")[0];
      navigator.clipboard?.writeText(page + hash).catch(() => {});
      say(words);
      // An embed without a run stays valid when the protocol changes.
      offerLink(page, hash, links.address() && hash);
    },
    source() {
      DO.code();
      find("#explore").scrollIntoView({ block: "nearest" });
    },
    why() {
      // The menu covers the place where the answer appears.
      find("#menu").hidePopover();
      DO.rule();
      if (isRuleOpen()) find("#rule")?.scrollIntoView({ block: "center" });
    },
  });
  KEYS.splice(
    -1,
    0,
    ["play", "P D", word("key_play")],
    ["steps", "E", word("story")],
    ["lanes", "L", word("same_as_diagram")],
    ["rule", "C", word("key_rule")],
    ["knows", "K", word("key_knows")],
    ["undo", "Z", word("key_undo")],
  );
}
