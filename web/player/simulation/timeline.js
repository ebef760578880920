/**
 * Turns a seed and timed clicks into a run, like crates/core/simulation/src/timeline.rs. There is
 * one queue, ordered by time in whole milliseconds and then by sequence number. This module uses no
 * clock, and only the random numbers that the page carries.
 *
 * @import { Actor, Choice, Click, Due, Duration, Ending, Envelope, Happening, Moment, Pending,
 *   Scene, Trigger, Verdict, What } from "../types.js"
 */
import { fill, word } from "../../shared/words.js";
import { annotate, AnnotatedMoment } from "./annotations.js";
import { attempt, fault, same, show } from "./evaluate.js";
import { limitReached } from "./limit.js";
import { actorOf, hasId } from "./moves.js";
import { EventQueue } from "./queue.js";
import { pickArgument, messageLatencyMs, timerDurationMs } from "./timing.js";
import { beatAt, endOf, storyOf } from "./story_timing.js";
import { verdictOf } from "./verdict.js";
import { apply, openInitialChoices, enabled, isByHand, isTimed, nextActivity } from "./world.js";

/** The fault of an actor that never comes to rest. */
const ENDLESS_LOOP_MESSAGE = "it never rests";

/** Whether an action waits neither for a click nor for time. @param {Trigger} trigger */
export const isImmediate = (trigger) => !isByHand(trigger) && !isTimed(trigger);

/**
 * The shortest and the longest wait of an action. A limit can say how long it is.
 * @type {(limits: Scene["limits"], trigger: Trigger) => { least: number, most: number }}
 */
function boundsOf(limits, { Action: action }) {
  const { least = 0, most = 0 } = action?.after ?? {};
  /** @param {Duration} time */
  const inMs = (time) => (typeof time === "number" ? time : Math.max(1, limits[time.limit].value));
  return { least: inMs(least), most: Math.max(inMs(least), inMs(most)) };
}

/**
 * Plays a run up to the time `until`. If `earlier` is a run whose first `known` clicks are the
 * same, everything before the click after them is taken from it. In that case only that click and
 * later ones can appear among the clicks without effect.
 * @param {Scene} scene
 * @param {number} seed
 * @param {Click[]} clicks
 * @param {number} [until]
 * @param {Timeline} [earlier]
 * @param {number} [known]
 */
export function playRun(scene, seed, clicks, until = Infinity, earlier, known = clicks.length - 1) {
  const run = new Timeline(scene, seed, clicks, earlier, known);
  run.advance(until);
  return run;
}

/** The step that makes an actor do something. @param {"handle" | Choice} next */
const toStep = (next) => (next === "handle" ? next : "do");

/**
 * A run, as far as it has been simulated. The methods are roughly in the order of their twins in
 * crates/core/simulation/src/timeline.rs.
 */
export class Timeline {
  /** The time up to which it has been simulated. */
  now = 0;
  /** The world at that time. */
  world;
  /** @type {Happening[]} */
  events = [];
  /** The messages in flight, in the order of sending. @type {Set<Envelope>} */
  flying = new Set();
  /** The indexes of the clicks that had no effect. @type {number[]} */
  idle = [];
  /** How much has been simulated, in events and messages. */
  work = 0;
  /** Whether nothing more happens. */
  rests = false;
  /** The first claim that it violates or goal that it reaches. @type {Verdict | undefined} */
  verdict;
  /**
   * Set if something could not be computed, or an actor never came to rest.
   * @type {Ending | undefined}
   */
  stopped;
  /** Set if the run is too long or repeats itself. @type {Ending | undefined} */
  cut;
  /** Set if it only came to rest because of a limit in the protocol. @type {Ending | undefined} */
  limit;
  /** What was still to come before its first event. @type {Pending} */
  pending = { waits: [], waited: {}, latest: {}, isTold: false };

  #scene;
  /** The numbers of its seed. */
  #numbers;
  /** The story with which it begins, if any. */
  #story;
  /** Whether that is being told. Then no actor acts by itself, and only few messages arrive. */
  #isTold;
  /** All clicks, beginning with those of the story. */
  #clicks;
  /** How many of them belong to the story. */
  #nTold;
  /** The index of the next click. */
  #nth = 0;
  #queue;
  #sequence = 0;
  /** The actions that are waiting. @type {Due[]} */
  #waits = [];
  /** How often each action has waited, by actor and rule. @type {Record<string, number>} */
  #waited = {};
  /** Where channels keep order: when the last message on each arrives. */
  #latest = /** @type {Record<string, number>} */ ({});
  /** How many messages were sent. */
  #sent = 0;
  /** The actor that is acting. */
  #who = /** @type {Actor | undefined} */ (undefined);
  /**
   * For each state since the last click, the time at which it first occurred. States are stored as
   * hashes because there may be thousands of them, each with thousands of messages in flight.
   * @type {Map<number, number>}
   */
  #seen = new Map();
  /** The moment that was last asked for. */
  #moment;

  /**
   * Opens a run, or continues `earlier` at the click after the first `known` ones.
   * @param {Scene} scene
   * @param {number} seed
   * @param {Click[]} clicks
   * @param {Timeline | undefined} earlier
   * @param {number} known
   */
  constructor(scene, seed, clicks, earlier, known) {
    this.#scene = scene;
    this.#numbers = scene.seeds[seed];
    this.#story = storyOf(scene, clicks);
    this.#isTold = !!this.#story;

    const told = this.#story ? this.#story.clicks.filter(({ at }) => at <= clicks[0].at) : [];
    this.#nTold = told.length;
    this.#clicks = [...told, ...clicks];

    this.#queue = new EventQueue(scene.constants.runMs);
    this.world = scene.opening;
    this.#moment = new AnnotatedMoment(scene, [], new Set(scene.begun));
    if (earlier && this.#resume(earlier, known)) return;

    this.#attempt(() => {
      for (const envelope of scene.begun) {
        this.flying.add(envelope);
        this.#depart(envelope);
      }
      for (const me of scene.actors) {
        // In the first run of a scene, actors begin as in the picture.
        if (seed && !this.#isTold) this.#begin(me);
        this.#settle(me);
      }
      this.#arrive();
    });
  }

  /**
   * Takes everything that happened before a click from an earlier run. Returns whether it can.
   * @param {Timeline} earlier
   * @param {number} known the number of clicks before that
   */
  #resume(earlier, known) {
    const until = this.#clicks[this.#nTold + known].at;
    // Nothing is known about the time after an error, so a run that ended in one cannot go on.
    if (earlier.stopped && earlier.stopped.at <= until) return false;

    const events = earlier.events.filter(({ at }) => at <= until);
    const last = events.at(-1);
    if (!last) return false;

    const { verdict, pending } = earlier;
    Object.assign(this, { events, pending, now: last.at, world: last.world });
    this.flying = new Set(this.#scene.begun);
    if (verdict && verdict.at <= until) this.verdict = verdict;

    const { waits, waited, latest, isTold } = /** @type {Pending} */ (last.pending);
    this.#waits = waits;
    this.#waited = waited;
    this.#latest = latest;
    this.#isTold = isTold;
    this.#nth = this.#nTold + (isTold ? 0 : known);
    this.#sent = events.reduce((all, { sent }) => all + sent.length, 0);

    // Whatever is still to come gets its old place in the queue.
    const held = heldIn(events);
    const flying = [...fly(this.flying, events)].filter((envelope) => !held.has(envelope));
    const due = flying.flatMap((envelope) => envelope.due || []);
    for (const entry of [...due, ...waits].sort((a, b) => a.sequence - b.sequence)) {
      this.#queue.add(entry);
      this.#sequence = entry.sequence + 1;
    }

    return true;
  }

  /** Lets chance choose the first values that are still open for an actor. @param {Actor} me */
  #begin(me) {
    const all = openInitialChoices(this.#scene, this.world, me);
    for (const rule of new Set(all.map((choice) => choice.rule))) {
      const ofRule = all.filter((choice) => choice.rule === rule);
      this.#apply("do", me, pickArgument(this.#numbers, ofRule, me, rule, 0));
    }
  }

  /** Stops the run if something cannot be computed. @type {(does: () => any) => void} */
  #attempt(does) {
    attempt(does, ({ message }) => {
      const why = message === ENDLESS_LOOP_MESSAGE
        ? fill(word("never_rests"), { n: this.#scene.constants.acts })
        : fill(word("cannot_go_on"), { why: message });
      const words = fill(word("stopped_here"), { who: `${this.#who?.name}`, why });
      this.stopped = { at: this.now, words };
      this.rests = true;
      return true;
    });
  }

  /**
   * Continues up to a time, or until enough work is done.
   * @type {(time: number, enough?: number) => void}
   */
  advance(time, enough = Infinity) {
    const end = this.work + enough;
    this.#attempt(() => {
      while (!this.stopped && this.#goOn(time)) if (this.work >= end) return;
      if (time < this.#scene.constants.runMs) this.now = Math.max(this.now, time);
    });
  }

  /**
   * Processes the next event or click if it is due by `time`. Returns whether it did.
   * @param {number} time
   */
  #goOn(time) {
    const due = this.#queue.first();
    const next = this.#clicks[this.#nth];
    const click = next?.at <= this.#scene.constants.runMs ? next : undefined;
    this.rests = !due && !click;

    // What is due at the time of a click happens before it.
    if (click && !(due && due.at <= click.at)) {
      if (click.at > time) return false;
      this.now = Math.max(this.now, click.at);
      const nth = this.#nth - this.#nTold;
      this.#nth += 1;
      if (!this.#click(click) && nth >= 0) this.idle.push(nth);
      return true;
    }

    if (!due) {
      const isPaused = this.#isTold || this.#scene.drive === "network";
      const words = isPaused ? "" : limitReached(this.#scene, this);
      if (words) this.limit = { at: this.#lastAt(), words };
      return false;
    }

    this.cut = this.#endBefore(due);
    if (this.cut) this.rests = true;
    if (this.cut || due.at > time) return false;

    this.now = due.at;
    const { what, me, about } = due;
    if (what === "do") {
      this.#endWait(me, about);
      this.#happen(what, me, this.#byChance(me, about));
    } else {
      this.#queue.remove(due);
      this.#happen(what, me, about);
    }
    return true;
  }

  /** When something last happened. */
  #lastAt() {
    return this.events.at(-1)?.at || 0;
  }

  /**
   * Why the run ends for good before an event: it repeats itself, or has become too long.
   * @type {(due: Due) => Ending | undefined}
   */
  #endBefore({ at }) {
    const mayRepeat = this.#nth < this.#clicks.length || this.#scene.endless;
    const from = mayRepeat ? undefined : this.#wasHereAt();
    if (from !== undefined) {
      const words = limitReached(this.#scene, this, from) || word("comes_round");
      return { at: this.#lastAt(), words, isRound: true };
    }

    const { runMs, events, messages } = this.#scene.constants;
    const limit =
      (at > runMs && fill(word("seconds"), { n: runMs / 1000 })) ||
      (this.events.length > events && fill(word("events"), { n: events })) ||
      (this.#sent > messages && fill(word("messages"), { n: messages }));
    return limit ? { at: this.#lastAt(), words: fill(word("is_cut"), { limit }) } : undefined;
  }

  /**
   * The time since the last click at which the state was the same as now, if any. It only counts if
   * timers are running, and if all current timers and messages in flight have started since then.
   * In that case the run would only repeat itself from here on.
   */
  #wasHereAt() {
    if (!this.#waits.length) return undefined;
    const moment = hashWorld(this, this.#scene.order);
    const first = this.#seen.get(moment) ?? this.#lastAt();
    this.#seen.set(moment, first);

    const isNew = this.#waits.every(({ begun }) => begun > first) &&
      [...this.flying].every(({ left }) => left > first);
    return isNew ? first : undefined;
  }

  /**
   * The state of the run at a time up to which it has been simulated.
   * @type {(time: number) => AnnotatedMoment}
   */
  at(time) {
    const { events } = this;
    const { past, flying } = this.#moment;
    let count = past.length;
    while (events[count]?.at <= time) count += 1;
    while (count && events[count - 1].at > time) count -= 1;

    if (count !== past.length) {
      const isLater = count > past.length;
      const more = events.slice(isLater ? past.length : 0, count);
      const nowFlying = fly(new Set(isLater ? flying : this.#scene.begun), more);
      this.#moment = new AnnotatedMoment(this.#scene, events.slice(0, count), nowFlying);
    }

    return this.#moment;
  }

  /** Whether it has violated a claim by this time. @param {number} time */
  isBrokenAt(time) {
    return !!this.verdict?.isBroken && this.verdict.at <= time;
  }

  /** Performs a click. Returns whether it has an effect. @type {(click: Click) => boolean} */
  #click(click) {
    const { what, rule, choice = 0, message } = click;
    if (what === "leave") return this.#leave();
    if (message) {
      const envelope = [...this.flying].find((one) => hasId(one, message));
      if (!envelope || (what === "hold" && heldIn(this.events).has(envelope))) return false;
      if (what === "deliver") this.#stop(envelope);
      return this.#happen(what, envelope.to, envelope);
    }

    const me = actorOf(this.#scene, click);
    this.#who = me;
    if (what === "do") return this.#happen(what, me, { rule, nth: choice });
    if (what === "act") {
      const next = activityOnClick(this.#scene, this, me);
      return next !== undefined && this.#happen(toStep(next), me, next);
    }
    return this.#happen(what, me);
  }

  /** Leaves the story. Messages in flight arrive soon, and continue from where they are drawn. */
  #leave() {
    if (!this.#isTold) return false;
    this.#isTold = false;
    const { drive, order, actors, constants: { travelMs } } = this.#scene;

    this.#latest = {};
    const held = heldIn(this.events);
    for (const envelope of drive === "network" ? [] : this.flying) {
      this.#stop(envelope);
      if (held.has(envelope)) continue;
      const soon = Math.max(envelope.left + travelMs, this.now + travelMs / 2);
      envelope.arrives = Math.min(envelope.arrives, soon);
      if (order) this.#keepOrder(envelope, 0);
      envelope.due = this.#schedule(envelope.arrives, "deliver", envelope.to, envelope);
    }

    for (const me of actors) this.#settle(me);
    this.#arrive();
    return true;
  }

  /**
   * The action with which a wait ends. If it has a parameter, chance chooses it.
   * @type {(me: Actor, rule: number) => Choice}
   */
  #byChance(me, rule) {
    const all = enabled(this.#scene, this.world, me).filter((choice) => choice.rule === rule);
    return pickArgument(this.#numbers, all, me, rule, this.#waited[`${me.id} ${rule}`] - 1);
  }

  /**
   * Applies a step and everything that immediately follows from it. Returns whether it is possible.
   * @type {(what: What, me: Actor, about?: any) => boolean}
   */
  #happen(what, me, about) {
    const did = this.#apply(what, me, about);
    if (did) this.#settle(me);
    if (did) this.#arrive();
    return did;
  }

  /** Where readers deliver messages, all others arrive at once, in the order of sending. */
  #arrive() {
    const { drive, arrives, constants } = this.#scene;
    if (drive !== "network" || this.#isTold) return;
    for (let nth = 0; nth < constants.events; nth += 1) {
      const next = [...this.flying].find(({ name }) => arrives.includes(name));
      if (!next) return;
      this.#apply("deliver", next.to, next);
      this.#settle(next.to);
    }
    fault(ENDLESS_LOOP_MESSAGE);
  }

  /**
   * Applies a step. Returns whether it is possible.
   * @type {(what: What, me: Actor, about: any) => boolean}
   */
  #apply(what, me, about) {
    this.#who = me;
    const applied = apply(this.#scene, this.world, what, me, about);
    if (!applied) return false;
    const event = annotate(this.#scene, applied);

    // A story knows when a message that is held back arrives.
    if (what === "drop" || (what === "hold" && !this.#isTold)) this.#stop(about);

    event.at = this.now;
    this.world = event.world;
    for (const rule of event.resets) this.#endWait(me, rule);
    for (const envelope of event.sent) this.#depart(envelope);

    fly(this.flying, [event]);
    this.verdict ||= verdictOf(this.#scene, event, this.flying) || this.#endless(event);

    this.events.push(event);
    this.#sent += event.sent.length;
    this.work += 1 + event.sent.length;
    return true;
  }

  /**
   * The verdict on a story that shows that something need not happen, at its last event or, if
   * nothing happens during the last sentence, at its end.
   * @type {(event: Happening) => Verdict | undefined}
   */
  #endless(event) {
    const story = this.#story;
    if (!story?.liveness) return undefined;
    const { words, sign, lastEvent, at, loopEvent } = story.liveness;
    if (this.events.length !== lastEvent || event.at !== at) return undefined;

    const shown = beatAt(story, at) < story.beats.length ? endOf(story, Infinity) : at;
    const again = [...this.events, event][loopEvent ?? -1];
    return { event, at: shown, words, sign, again, who: [], isBroken: true };
  }

  /**
   * Lets an actor do everything it can do now. Where timers run, this also updates its waits, and
   * those of all actors whose rules look at the registers of others. Before a scene opens, an actor
   * whose first values are still open does nothing.
   * @param {Actor} me
   */
  #settle(me) {
    const scene = this.#scene;
    this.#who = me;
    const isOpen = scene.isStill && this.world.actors[me.id].open.length;

    if (scene.drive !== "step" && !this.#isTold && !isOpen) {
      let acts = 0;
      let what;
      while ((what = nextActivity(scene, this.world, me, isImmediate)) !== undefined) {
        if (acts === scene.constants.acts) fault(ENDLESS_LOOP_MESSAGE);
        acts += 1;
        this.#apply(toStep(what), me, what);
      }
      if (!scene.isStill && scene.drive === "auto") {
        this.#wait(me);
        // Whoever looks at the registers of others may do something else now.
        const looks = scene.actors.filter((it) => it !== me && it.rules.some((rule) => rule.looks));
        for (const other of looks) this.#wait(other);
      }
    }

    // A run that branches off later continues from here.
    const [waits, waited, latest] = [this.#waits, this.#waited, this.#latest];
    (this.events.at(-1) || this).pending = { waits, waited, latest, isTold: this.#isTold };
  }

  /** Begins and ends the waits of an actor after something has happened to it. @param {Actor} me */
  #wait(me) {
    const able = this.world.actors[me.id].alive ? enabled(this.#scene, this.world, me) : [];
    me.rules.forEach(({ trigger }, rule) => {
      if (!isTimed(trigger)) return;
      const isAble = able.some((choice) => choice.rule === rule);
      if (!isAble) this.#endWait(me, rule);
      if (!isAble || this.#waiting(me, rule)) return;

      const key = `${me.id} ${rule}`;
      const nth = this.#waited[key] || 0;
      this.#waited = { ...this.#waited, [key]: nth + 1 };

      const ms =
        timerDurationMs(this.#numbers, boundsOf(this.#scene.limits, trigger), me, rule, nth);
      this.#waits = [...this.#waits, this.#schedule(this.now + ms, "do", me, rule)];
    });
  }

  /** @type {(me: Actor, rule: number) => Due | undefined} */
  #waiting(me, rule) {
    return this.#waits.find((due) => due.me === me && due.about === rule);
  }

  /** @type {(me: Actor, rule: number) => void} */
  #endWait(me, rule) {
    const ended = this.#waiting(me, rule);
    if (!ended) return;

    this.#queue.remove(ended);
    this.#waits = this.#waits.filter((one) => one !== ended);
  }

  /** Lets a message no longer arrive by itself. @param {Envelope} envelope */
  #stop({ due }) {
    if (due) this.#queue.remove(due);
  }

  /** Sends a message on its way. @type {(envelope: Envelope) => void} */
  #depart(envelope) {
    const { to } = envelope;
    const { order, constants } = this.#scene;

    envelope.left = this.now;
    envelope.arrives = Infinity;
    if (this.#scene.drive === "network" && !this.#isTold) return;

    const ms = this.#isTold
      ? this.#story?.latencies.find((latency) => hasId(envelope, latency))?.ms
      : messageLatencyMs(this.#numbers, constants.latencyMs, envelope);
    envelope.arrives = this.now + (ms ?? Infinity);
    if (ms === undefined) return;
    // A story may have been written without this rule.
    if (order) this.#keepOrder(envelope, this.#isTold ? 0 : constants.inOrderMs);
    envelope.due = this.#schedule(envelope.arrives, "deliver", to, envelope);
  }

  /**
   * Lets a message arrive at least this long after the one before it on its channel, even if that
   * one gets lost.
   * @type {(envelope: Envelope, gap: number) => void}
   */
  #keepOrder(envelope, gap) {
    const { from, to, name, carries } = envelope;
    // Each crash is told on a channel of its own.
    const isCrash = name === this.#scene.program.crash;
    const about = isCrash ? `of ${/** @type {Actor} */ (carries[0]).id}` : from.id;
    const channel = `${about} ${to.id}`;

    envelope.arrives = Math.max(envelope.arrives, (this.#latest[channel] || 0) + gap);
    this.#latest = { ...this.#latest, [channel]: envelope.arrives };
  }

  /** @type {(at: number, what: What, me: Actor, about: any) => Due} */
  #schedule(at, what, me, about) {
    const entry = { at, what, me, about, sequence: this.#sequence++, begun: this.now };
    this.#queue.add(entry);
    return entry;
  }
}

/**
 * Whether all messages from and to an actor have been handled. In the `step` drive, only then may
 * a click end its wait.
 * @type {(moment: Pick<Moment, "world" | "flying">, me: Actor) => boolean}
 */
export const isQuiet = ({ world, flying }, me) =>
  ![...flying, ...world.actors.flatMap(({ inbox }) => inbox)].some(
    ({ from, to }) => from === me || to === me);

/**
 * What an actor does on a bare click, as in a link or a story. Saved links depend on this choice.
 * @type {(scene: Scene, moment: Pick<Moment, "world" | "flying">, me: Actor)
 *   => "handle" | Choice | undefined}
 */
export function activityOnClick(scene, { world, flying }, me) {
  /** @type {Record<Scene["drive"], (trigger: Trigger) => boolean>} */
  const can = {
    auto: isByHand,
    step: (trigger) => !isTimed(trigger) || isQuiet({ world, flying }, me),
    // Time stands still, so a reader also ends what waits for it.
    network: (trigger) => isByHand(trigger) || isTimed(trigger),
  };

  return nextActivity(scene, world, me, can[scene.drive]);
}

/**
 * Everything that a reader can choose from by clicking an actor at a moment: what it would do, with
 * every parameter, every other action by hand, and other first values.
 * @type {(scene: Scene, moment: Pick<Moment, "world" | "flying">, me: Actor)
 *   => ("handle" | Choice)[]}
 */
export function clickOptions(scene, moment, me) {
  const first = activityOnClick(scene, moment, me);
  const { alive, registers } = moment.world.actors[me.id];
  const begins = !alive ? []
    : openInitialChoices(scene, moment.world, me).filter(({ rule, locals }) =>
    !same(locals[0], registers[/** @type {number} */ (me.rules[rule].trigger.Action?.begins)]));

  if (first === undefined) return begins;
  const all = enabled(scene, moment.world, me).filter(({ rule }) =>
    (first !== "handle" && rule === first.rule) || isByHand(me.rules[rule].trigger));
  return [...(first === "handle" ? [first] : []), ...all, ...begins];
}

/** The messages that somebody has held back. @param {Happening[]} past */
export const heldIn = (past) =>
  new Set(past.filter(({ what }) => what === "hold").map(({ envelope }) => envelope));

/**
 * Updates the set of messages in flight with those that events send and end. The set is in the
 * order of sending.
 * @type {(flying: Set<Envelope>, events: Happening[]) => Set<Envelope>}
 */
function fly(flying, events) {
  for (const { what, envelope, sent } of events) {
    if (envelope && (what === "deliver" || what === "drop")) flying.delete(envelope);
    for (const one of sent) flying.add(one);
  }
  return flying;
}

/**
 * The hash of the actors, of the messages that wait at them, and of those in flight, whose order
 * matters only where channels keep order.
 * @type {(moment: Pick<Moment, "world" | "flying">, order: boolean) => number}
 */
export function hashWorld({ world, flying }, order) {
  const held = world.actors.map(({ alive, apart, registers, inbox }) =>
    [alive, apart || 0, ...registers.map(show), ...inbox.map(hashEnvelope)].join("|"));

  const under = [...flying].map(hashEnvelope);
  const sum = order ? under.join() : under.reduce((all, one) => (all + one) % 2 ** 52, 0);
  return hash([...held, sum].join("\n"));
}

/** @param {Envelope} envelope */
function hashEnvelope(envelope) {
  const { from, to, name, carries } = envelope;
  return envelope.hash ||= hash([from.id, to.id, name, ...carries.map(show)].join());
}

/**
 * The hash of a text, a number below 2 ** 52. (This is cyrb53 with one bit less.)
 * @param {string} text
 */
function hash(text) {
  let a = 0xdeadbeef;
  let b = 0x41c6ce57;

  for (let at = 0; at < text.length; at += 1) {
    a = Math.imul(a ^ text.charCodeAt(at), 2654435761);
    b = Math.imul(b ^ text.charCodeAt(at), 1597334677);
  }

  a = Math.imul(a ^ (a >>> 16), 2246822507) ^ Math.imul(b ^ (b >>> 13), 3266489909);
  b = Math.imul(b ^ (b >>> 16), 2246822507) ^ Math.imul(a ^ (a >>> 13), 3266489909);
  return (b & 0xfffff) * 2 ** 32 + (a >>> 0);
}
