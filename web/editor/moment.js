/**
 * Turns a moment of a run into a claim, a game, or the beginning of the slide. An author plays to
 * the moment and points at values; the server finds out how to write that.
 *
 * @import { Condition, PathStep } from "../shared/api.js"
 * @import { Tool } from "./story_tab.js"
 * @import { Editor } from "./types.js"
 */
import { make } from "../shared/make.js";
import { Pointing } from "./pointing.js";
import { button, fold, hint, section, toast, toggle } from "./widgets.js";

/** The title of each tool, and what to do first. */
const WORDING = {
  never: [
    "This must never happen",
    "Play to a state like the one you want to rule out, and click the values that matter.",
  ],
  possible: [
    "This can always still happen",
    "Play to a moment that must stay within reach, and click the values that matter.",
  ],
  game: [
    "Make it a game",
    "Messages now wait until somebody clicks them. Play to the goal as your readers will, and " +
      "then click the values that show it.",
  ],
};
/** How many conditions are offered at first. */
const N_FIRST = 3;
/** The keys that tell or ask about one run, which a game has no place for. */
const NARRATING_KEYS = ["story", "demo", "find", "guess"];

/** @param {() => void} finish */
export const backButton = (finish) => button("‹ Back to the story", finish, { class: "link" });

/** @type {(editor: Editor, finish: () => void) => Tool} */
export function startOpening({ deck, frame }, finish) {
  const begin = () => {
    frame.play(false);
    const { run } = frame;
    const then = () => {
      frame.nextRun = "";
      finish();
    };
    deck.edit(({ page }) => ({ do: "set_start", page: `${page}`, run }), { then });
  };
  const element = section(
    "Start the slide here",
    hint(
      "Play to the moment at which the slide should open. The sentences before it are removed " +
        "from the story, and so is the question if no sentence is left.",
    ),
    button("Start here", begin, { class: "main" }),
  );
  element.prepend(backButton(finish));
  return { element, stop() {} };
}

/**
 * Lets readers deliver the messages of the selected slide, so that its author can play to the goal
 * as they will. A story stays on its slide, and the game gets a copy. Returns whether it has
 * worked.
 * @param {Editor} editor
 */
export async function prepareGame({ deck, drafts, frame }) {
  const isCopied = NARRATING_KEYS.some((name) => deck.sceneKey(name)?.value);
  if (!isCopied && deck.sceneKey("drive")?.value === "network") return true;
  const group = drafts.openGroup();
  if (isCopied && !(await deck.changeSlide("copy", { group }))) return false;

  /** @param {string} key */
  const path = (key) => ["scene", `${deck.slide?.scene}`, key];
  frame.nextRun = "";
  const isMade = await deck.edit(() => ({ do: "set_keys", keys: [[path("drive"), "network"]] }), {
    group,
    remove: NARRATING_KEYS.map(path),
  });
  if (isMade && isCopied) {
    await deck.edit(
      ({ cells }) => ({
        do: "set_cell",
        column: "question",
        before: cells.question ?? "",
        text: "",
      }),
      { group },
    );
    toast("The game is on a copy of the slide, so that the story stays.");
  }
  // The details of the slide have to arrive.
  await deck.enqueue(async () => {});
  return isMade;
}

/** @type {(editor: Editor, purpose: keyof typeof WORDING, finish: () => void) => Tool} */
export const startClaim = (editor, purpose, finish) => new ClaimTool(editor, purpose, finish);

class ClaimTool {
  #offers = make("div", { class: "offers", "aria-live": "polite" });
  #isAtRest = false;
  /** Counts what has been shown, so that a late response replaces nothing newer. */
  #turn = 0;
  /** What the conditions on offer were made from. Empty once one of them has been chosen. */
  #offered = "none";

  /** @param {Editor} editor @param {keyof typeof WORDING} purpose @param {() => void} finish */
  constructor(editor, purpose, finish) {
    this.editor = editor;
    this.purpose = purpose;
    this.finish = finish;
    this.pointing = new Pointing(editor, () => this.#offer());
    const [title, help] = WORDING[purpose];
    const atRest = toggle("checkbox", "…and no message is under way", false, (isOn) => {
      this.#isAtRest = isOn;
      this.#offer();
    });
    this.element = section(
      title,
      hint(help),
      this.pointing.element,
      atRest,
      this.#offers,
      ...(purpose === "game" ? this.#offerClaims() : []),
    );
    this.element.prepend(backButton(finish));
  }

  stop() {
    this.#turn += 1;
    this.pointing.stop();
  }

  get #page() {
    return `${this.editor.deck.slide?.page}`;
  }

  /** @param {...Node} parts */
  #show(...parts) {
    this.#offers.replaceChildren(...parts);
    return ++this.#turn;
  }

  /** The claims that the protocol has already make good games. */
  #offerClaims() {
    const { control } = this.editor.deck.sceneKey("dare") ?? {};
    const claims = control?.kind === "choice" ? control.options : [];
    return claims.length
      ? [
          make("h3", {}, "Or let them break or reach a claim of the protocol"),
          ...claims.map((claim) =>
            button(claim.replaceAll("_", " "), () => this.#dare(claim), { class: "row" }),
          ),
        ]
      : [];
  }

  /** @param {string} claim */
  #dare(claim) {
    this.editor.deck.edit(
      ({ scene }) => ({ do: "set_keys", keys: [[["scene", `${scene}`, "dare"], claim]] }),
      { then: this.finish },
    );
  }

  async #offer(isForced = false) {
    const { deck, frame } = this.editor;
    const {
      purpose,
      pointing: { values },
    } = this;
    const request = {
      page: this.#page,
      run: frame.run,
      purpose,
      values,
      answer: "",
      at_rest: this.#isAtRest,
    };
    const signature = JSON.stringify(request);
    if (signature === this.#offered && !isForced) return;
    this.#offered = signature;
    if (!values.length) return void this.#show();

    const turn = ++this.#turn;
    const { conditions = [] } = await deck.ask({ do: "conditions", ...request });
    if (turn !== this.#turn) return;
    const offers = conditions.map((condition) => {
      const choose = () =>
        purpose === "possible" ? this.#save(condition) : this.#showPath(condition);
      const offer = button(condition.description, choose, { class: "card" });
      offer.append(make("code", {}, condition.expression));
      return offer;
    });
    this.#show(
      make("h3", {}, offers.length ? "What exactly?" : "Click another value, too."),
      ...offers.slice(0, N_FIRST),
      ...(offers[N_FIRST] ? [fold("Say it differently", ...offers.slice(N_FIRST))] : []),
    );
  }

  /** Shows a shortest run to the moment before anything is saved. @param {Condition} condition */
  async #showPath(condition) {
    const back = button("Choose another", () => this.#offer(true), { class: "outlined" });
    const turn = this.#show(hint("Looking for the shortest way there…"));
    const { steps = [] } = await this.editor.deck.ask({
      do: "shortest_path",
      page: this.#page,
      condition,
    });
    if (turn !== this.#turn) return;
    const isGame = this.purpose === "game";
    // It does not happen, which is what its author says.
    if (!steps.length && !isGame) return this.#save(condition);

    /** @param {PathStep} step */
    const drawStep = ({ say, without }) =>
      make(
        "li",
        {},
        say,
        ...(without && isGame
          ? [
              button("Forbid", () => this.#showPath(without), {
                class: "link",
                title: "This is a trick: readers should get there without it",
              }),
            ]
          : []),
      );
    const game = button("Make this the game", () => this.#save(condition), { class: "main" });
    const show = button("Show readers this run", () => this.#save(condition, true), {
      class: isGame ? "outlined" : "main",
    });
    const heading = !steps.length
      ? "Synod has found no way there."
      : isGame
        ? "One way to get there:"
        : "But it does happen:";
    this.#show(
      make("h3", {}, heading),
      make("ol", {}, ...steps.map(drawStep)),
      hint(condition.description),
      make(
        "p",
        { class: "actions" },
        ...(isGame ? [game] : []),
        ...(steps.length ? [show] : []),
        back,
      ),
    );
  }

  /** With `show_run`, a slide shows a run that leads there. @param {Condition} condition */
  async #save(condition, show_run = false) {
    const { deck, drafts, frame } = this.editor;
    const [key, nSlides] = [deck.selected, deck.slides.length];
    const purpose = show_run ? "goal" : this.purpose;
    this.#show(hint("Synod is checking this…"));
    const then = () => {
      frame.nextRun = "";
      this.finish();
      if (deck.slides.length > nSlides) {
        deck.selectAfter(key);
        toast("It is on a new slide, so that the story of the other one stays.");
      } else if (purpose === "game") {
        // Readers have to be told what to do.
        const caption = /** @type {const} */ ({ kind: "cell", slide: key, column: "subtitle" });
        const goal = `Can you get to a moment at which ${condition.description}?`;
        if (!drafts.read(caption)) drafts.write(caption, goal);
      } else if (!show_run) {
        toast("Added to the end of the protocol. Synod now checks it after every change.");
      }
    };
    const isSaved = await deck.edit(
      ({ page }) => ({ do: "add_claim", page: `${page}`, condition, purpose, show_run }),
      { then },
    );
    if (!isSaved) this.#offer(true);
  }
}
