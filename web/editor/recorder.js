/**
 * Records a story: an author plays on the slide, stops, and says what has happened. The server
 * finds out what the sentences have to wait for. Until then, the recording is a draft.
 *
 * @import { Tool } from "./story_tab.js"
 * @import { Editor } from "./types.js"
 *
 * @typedef {object} Sentence
 * @property {string} say
 * @property {number} at the time at which its author has stopped the run
 * @property {string[]} clicks the clicks before it
 * @property {string[]} happened what the slide has said since the sentence before
 */
import { make } from "../shared/make.js";
import { button, fold, hint, section, toast } from "./widgets.js";

/** The name of the draft. */
export const RECORDING = "recording";

/** The clicks of a run. To leave a story is no click of its own: here, there is none. */
const clicksOf = (/** @type {string} */ run) =>
  (run.split("/")[1] ?? "").split(".").filter((click) => click && !click.includes("l"));

/** The time of a run, or of a click. */
const timeOf = (/** @type {string} */ text) => parseInt(text.split("/").at(-1) ?? "", 10) || 0;

/**
 * @param {Editor} editor
 * @param {string[]} oldSentences those of the story that this one replaces
 * @param {() => void} finish
 * @returns {Tool}
 */
export const startRecorder = (editor, oldSentences, finish) =>
  new Recorder(editor, oldSentences, finish);

class Recorder {
  #list = make("ol", { class: "beats" });
  #now = make("p", { class: "hint", role: "status" });
  #field = make("textarea", {
    class: "recording",
    "aria-label": "What has happened?",
    "data-own-undo": "",
  });
  #listeners = new AbortController();
  /** @type {string[]} */
  #happened = [];
  /** The last of these, which the page repeats when it is loaded again. */
  #heard = "";
  /** Whether the run goes on after the sentence. */
  #goesOn = false;
  /** The time at which each of `#happened` was heard. @type {number[]} */
  #heardAt = [];
  /**
   * The states that Undo has left, each with the clicks that remained.
   * @type {{ sentences: Sentence[], run: string, clicksAfter: string }[]}
   */
  #undone = [];

  /** @param {Editor} editor @param {string[]} oldSentences @param {() => void} finish */
  constructor(editor, oldSentences, finish) {
    const { deck, drafts, frame, canvas } = (this.editor = editor);
    this.finish = finish;
    this.target = /** @type {const} */ ({ kind: "local", slide: deck.selected, name: RECORDING });
    const kept = JSON.parse(drafts.read(this.target) || "{}");
    /** @type {Sentence[]} */
    this.sentences = kept.sentences ?? [];
    /** @type {string[]} */
    this.old =
      kept.old ?? (oldSentences.length ? oldSentences : deck.current?.story.map(({ say }) => say));
    this.run = `${kept.run ?? ""}`;
    this.#field.value = kept.typed ?? "";
    [this.#happened, this.#heard] = [kept.happened ?? [], kept.heard ?? ""];
    this.#goesOn = !!kept.goesOn;

    const discard = () => {
      finish();
      drafts.discard(this.target);
    };
    this.element = section(
      "Recording",
      hint(
        "Click an actor, or Play if the protocol has timers. When something has happened, type " +
          "a sentence and press Enter. Time stands still while you type.",
      ),
      hint("To crash an actor, click it or its ⋯. To delay or lose a message, pause and click it."),
      ...(deck.sceneKey("hide")?.value
        ? [hint("A hidden role cannot be clicked. If it has to act, show it first, under Picture.")]
        : []),
      make(
        "p",
        { class: "actions" },
        button("■ Done", () => this.#save(), { class: "main" }),
        button("Discard the recording", discard, { class: "outlined" }),
      ),
      // They grow while the run plays, and must not push the buttons away.
      this.#list,
      this.#now,
      ...(this.old?.length ? [fold("The old sentences", ...this.old.map(hint))] : []),
    );

    [frame.isRecording, frame.nextRun, canvas.isLent] = [true, this.run, true];
    canvas.sheet.append(this.#field);
    deck.revertInTool = (way) => (way === "undo" ? this.#undo() : this.#redo());
    this.#listen();
    this.#draw();
    deck.changed();
  }

  #listen() {
    const { frame } = this.editor;
    const options = { signal: this.#listeners.signal };
    const field = this.#field;
    field.addEventListener("focus", () => {
      // If the sentence is half typed, the run was already paused for it.
      this.#goesOn = frame.play(false) || (this.#goesOn && !!field.value);
    });
    this.#list.addEventListener("focusin", () => frame.play(false));
    field.addEventListener("input", () => this.#keep());
    field.addEventListener("keydown", (event) => {
      // Safari ends a composition before it reports the key that has ended it.
      if (event.key !== "Enter" || event.shiftKey || event.isComposing || event.keyCode === 229)
        return;
      event.preventDefault();
      if (!this.#addSentence()) return;
      frame.document?.defaultView?.focus();
      if (this.#goesOn) frame.play(true);
    });
    frame.addEventListener("update", () => this.#hear(), options);

    // A letter begins a sentence, wherever the focus is on the slide.
    /** @param {KeyboardEvent} event */
    const onKey = (event) => {
      const isTyping = /** @type {Element} */ (event.target).closest(
        "textarea, input[type=text], [role=textbox]",
      );
      const isText = /^\S$/u.test(event.key) || (event.key === " " && field.value);
      if (isTyping || !isText || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      field.focus();
      field.value += event.key;
      this.#keep();
    };
    frame.addEventListener(
      "key",
      (event) => onKey(/** @type {CustomEvent} */ (event).detail),
      options,
    );
    addEventListener("keydown", onKey, options);
  }

  /** Notes what the page says about the run, and keeps the field on top of that. */
  #hear() {
    const page = this.editor.frame.document;
    const status = page?.querySelector("[role=status]");
    if (!status) return;
    // The box holds still, while the sentence in it changes its place and its size.
    const { x, y, width, height } = (status.closest(".said") ?? status).getBoundingClientRect();
    Object.assign(this.#field.style, {
      left: `${x}px`,
      top: `${y}px`,
      width: `${width}px`,
      height: `${height}px`,
      fontSize: getComputedStyle(status).fontSize,
    });

    // What is small is about the player, and not about the run.
    const nodes = [...status.childNodes].filter(({ nodeName }) => nodeName !== "SMALL");
    const words = nodes
      .map((node) => node.textContent)
      .join("")
      .trim();
    const isNews =
      page?.querySelector(".stage.begun") &&
      page.URL.includes("?record") &&
      words &&
      !status.querySelector(".caption") &&
      words !== this.#heard;
    const now = Number(page?.querySelector("svg.stage")?.getAttribute("data-time")) || 0;
    const hasRewound = this.#forgetAfter(now);
    if (isNews) {
      this.#heard = words;
      // Going back, the page repeats what it has said before.
      if (words !== this.#happened.at(-1)) this.#heardAt[this.#happened.push(words) - 1] = now;
    }
    if (isNews || hasRewound) this.#refresh();
  }

  /** Forgets what was heard after this time. Returns whether there was any. @param {number} now */
  #forgetAfter(now) {
    const isRecorded = this.editor.frame.document?.URL.includes("?record");
    const first = isRecorded ? this.#heardAt.findIndex((at) => at > now) : -1;
    if (first >= 0) this.#happened.length = this.#heardAt.length = first;
    return first >= 0;
  }

  /** Takes back the last sentence or the last click, whichever came later. */
  #undo() {
    const { frame } = this.editor;
    frame.play(false);
    this.#keep();
    const { run } = this;
    const [sentences, clicks] = [[...this.sentences], clicksOf(run)];
    const last = this.#listCurrent().at(-1);
    if (last && last.clicks.length === clicks.length) {
      this.sentences.splice(sentences.indexOf(last), 1);
      toast(`Took back the sentence “${last.say}”`);
    } else if (clicks.length) {
      const [seed] = run.split("/");
      const rest = clicks.slice(0, -1);
      // If the click has branched off from the recording, that is followed to its end again.
      const { clicks: old = rest, at = 0 } = this.sentences.findLast((it) =>
        it.clicks.length >= rest.length && rest.every((click, nth) => click === it.clicks[nth])) ??
        {};
      frame.openRun(`${seed}/${old.join(".")}/${Math.max(timeOf(clicks.at(-1) ?? ""), at)}`);
      toast("Took back the last click.");
    } else return toast("There is nothing to undo in this recording.");
    this.#keep();
    this.#undone.push({ sentences, run, clicksAfter: `${clicksOf(this.run)}` });
    this.#draw();
  }

  #redo() {
    this.#keep();
    const state = this.#undone.pop();
    if (state?.clicksAfter !== `${clicksOf(this.run)}`) {
      this.#undone = [];
      return toast("There is nothing to redo in this recording.");
    }
    toast(`Redid the ${state.sentences.length > this.sentences.length ? "sentence" : "click"}.`);
    this.sentences = state.sentences;
    this.editor.frame.openRun(state.run);
    this.#keep();
    this.#draw();
  }

  /** Follows the run. Returns whether that has changed which sentences belong to it. */
  #refresh() {
    const listEnds = () => `${this.#listCurrent().map((it) => this.#endOf(it))}`;
    const before = listEnds();
    this.#keep();
    const hasChanged = listEnds() !== before;
    // Otherwise the list stays, because a sentence in it may have the cursor.
    if (hasChanged) this.#draw();
    else this.#drawNow();
    return hasChanged;
  }

  /** Takes the sentence that has been typed. Returns whether there is one. */
  #addSentence() {
    const say = this.#field.value.trim();
    if (!say) return false;
    const { run } = this.editor.frame;
    const at = timeOf(run);
    // After going back without a click, the later clicks are still part of the run.
    const clicks = clicksOf(run).filter((click) => timeOf(click) <= at);
    this.run = run;
    this.sentences.push({ say, clicks, at, happened: this.#happened });
    this.sentences.sort((one, next) => one.clicks.length - next.clicks.length || one.at - next.at);
    [this.#happened, this.#heardAt, this.#undone] = [[], [], []];
    this.#field.value = "";
    this.#keep();
    this.#draw();
    return true;
  }

  #keep() {
    const { drafts, frame } = this.editor;
    if (frame.document?.URL.includes("?record")) this.run = frame.run;
    const { sentences, run, old } = this;
    const [typed, happened, heard] = [this.#field.value, this.#happened, this.#heard];
    if (
      sentences.length ||
      typed ||
      happened.length ||
      (old?.length && !this.editor.deck.current?.story.length)
    ) {
      const draft = { sentences, typed, run, old, happened, heard, goesOn: this.#goesOn };
      drafts.write(this.target, JSON.stringify(draft));
    } else drafts.discard(this.target);
  }

  /**
   * Whether its author has gone back in time, and done something else.
   * @param {Sentence} sentence
   */
  #isOutdated(sentence) {
    const now = clicksOf(this.run);
    const hasOtherClicks = (/** @type {Sentence} */ { clicks }) =>
      clicks.some((click, index) => click !== now[index]);
    const earlier = this.sentences.slice(0, this.sentences.indexOf(sentence));
    const start = earlier.findLast((it) => !hasOtherClicks(it))?.at ?? 0;
    const end = this.#endOf(sentence);
    return hasOtherClicks(sentence) || (end < sentence.at && end <= start);
  }

  /**
   * When a sentence ends. That is earlier than its author said, if they have gone back into it and
   * clicked.
   * @param {Sentence} sentence
   */
  #endOf({ at, clicks }) {
    const next = clicksOf(this.run)[clicks.length];
    return next ? Math.min(at, timeOf(next)) : at;
  }

  #listCurrent() {
    return this.sentences.filter((it) => !this.#isOutdated(it));
  }

  async #save() {
    const { deck, drafts, frame } = this.editor;
    frame.play(false);
    // Its author has to see which sentences would be left out.
    if (this.#refresh()) return;
    this.#addSentence();
    const { run } = this;
    const sentences = this.#listCurrent()
      .map((it) => ({ time_ms: this.#endOf(it), n_clicks: it.clicks.length, say: it.say }));
    const then = () => {
      this.finish();
      drafts.discard(this.target);
    };
    await deck.edit(({ page }) => ({ do: "record_story", page: `${page}`, run, sentences }), {
      then,
    });
  }

  #draw() {
    this.#list.replaceChildren(
      ...this.sentences.map((sentence, index) => {
        const input = make("textarea", {
          "aria-label": `Sentence ${index + 1}`,
          "data-own-undo": "",
        });
        input.value = sentence.say;
        input.addEventListener("input", () => {
          sentence.say = input.value;
          this.#keep();
        });
        const remove = button(
          "✕",
          () => {
            this.sentences.splice(index, 1);
            this.#keep();
            this.#draw();
          },
          { title: "Remove this sentence" },
        );
        const note = this.#isOutdated(sentence)
          ? "This belongs to the run that you have left. “Done” leaves it out."
          : this.#endOf(sentence) < sentence.at
          ? "⚠ This now ends where you went back and clicked. Is it still true?"
          : sentence.happened.join(" ") || `Until ${(sentence.at / 1000).toFixed(1)} s.`;
        return make(
          "li",
          {},
          input,
          make("small", {}, note),
          make("div", { class: "beat-tools" }, remove),
        );
      }),
    );
    this.#drawNow();
  }

  #drawNow() {
    this.#now.textContent = this.#happened.slice(-6).join(" ");
    this.#field.placeholder =
      this.#happened.at(-1) ?? "Click an actor or Play. Then type what has happened.";
  }

  stop() {
    const { deck, frame, canvas } = this.editor;
    deck.revertInTool = undefined;
    this.#listeners.abort();
    this.#field.remove();
    [frame.isRecording, frame.nextRun, canvas.isLent] = [false, "", false];
    frame.sync();
  }
}
