/**
 * Strikes out lines of a scene's protocol, and gives it other numbers.
 *
 * @import { Actor, Role, Rule, Scene, SceneData, Statement, Switch } from "../types.js"
 */

/** The guard of a rule that never runs. */
const NEVER = { condition: { Value: { Truth: false } } };

/**
 * A role without the lines with some labels, like crates/core/protocol/src/ablation.rs: a register
 * no longer survives a crash, a rule never runs and no message waits for it, a guard always holds,
 * and a statement does nothing. Rules and registers keep their positions.
 * @type {(role: Role, labels: number[]) => Role}
 */
function lacking(role, labels) {
  /** @param {{ label?: number }} line */
  const stays = ({ label = -1 }) => !labels.includes(label);

  /** @type {(block: Statement[]) => Statement[]} */
  const block = (statements) =>
    statements.filter(stays).map((statement) => {
      const kept = { ...statement };
      if ("body" in kept) kept.body = block(kept.body);
      if (kept.kind === "If") kept.otherwise = block(kept.otherwise);
      return kept;
    });

  /** @param {Rule} rule */
  const left = (rule) => {
    const { trigger, guards, body } = rule;
    if (stays(rule)) return { ...rule, guards: guards.filter(stays), body: block(body) };

    const { Message: message, Action: action } = trigger;
    const bare = {
      ...(message && { Message: { ...message, queued: false } }),
      ...(action && { Action: { ...action, choices: undefined } }),
    };
    return { ...rule, trigger: bare, guards: [NEVER] };
  };

  const registers = role.registers.map((register) =>
    ({ ...register, durable: register.durable && stays(register) }));
  return { ...role, registers, rules: role.rules.map(left) };
}

/**
 * Whether a label stands for the numbers that a reader has chosen, and not for a line: `N5-4-2`.
 * @param {string} label
 */
export const isOfNumbers = (label) => label[0] === "N";

/** All actors of a cast. @type {(data: SceneData) => Actor[]} */
function actorsOf({ program, cast, initials }) {
  /** @type {Actor[]} */
  const actors = [];
  program.roles.forEach(({ name, called, registers, rules, outside, plural }, role) => {
    const { one, many, names: own = [] } = called || { one: name, many: plural };
    for (let number = 1; number <= cast[role]; number++) {
      // Like crates/core/protocol/src/format.rs: the only actor of a role needs no number.
      const isUnique = called && cast[role] === 1;
      const numbered = cast[role] === 1 ? one : `${one} ${number}`;
      const names = { name: own[number - 1] || numbered, plural: many };
      const written = `${name} ${number}`;
      const id = actors.length;
      const short = initials?.[id] ?? `${[...one][0].toUpperCase()}${isUnique ? "" : number}`;
      const inRules = own[number - 1] || (cast[role] === 1 ? one : short);
      actors.push({
        id, role, number, ...names, short, inRules, written, registers, rules, outside,
      });
    }
  });
  return actors;
}

/**
 * The lines that the protocol lacks although it should have them, and those that it has although
 * they are `off`.
 * @type {(scene: Pick<Scene, "switches" | "off">, without: string[])
 *   => { removed: string[], added: string[] }}
 */
export function changedLines({ switches, off }, without) {
  const labels = switches.map(({ label }) => label);
  return {
    removed: without.filter((label) => !off.includes(label) && !isOfNumbers(label)),
    added: labels.filter((label) => off.includes(label) && !without.includes(label)),
  };
}

/**
 * The switch of the line that a reader has struck out, or put in although it is `off`, since the
 * slide opened, or that of the numbers. Undefined unless exactly one of these has changed. Whoever
 * puts back a line, or takes out one that is `off`, repairs the protocol, so there is nothing to
 * show.
 * @param {Pick<Scene, "switches" | "lacks" | "off">} scene
 * @param {string[]} without
 */
export function oneMore(scene, without) {
  const changed = oneChanged(scene, without);
  const isOut = !!changed && without.includes(changed.label);
  return changed && isOut !== scene.off.includes(changed.label) ? changed : undefined;
}

/**
 * The same, also for a line that repairs the protocol.
 * @type {(scene: Pick<Scene, "switches" | "lacks">, without: string[]) => Switch | undefined}
 */
export function oneChanged({ switches, lacks }, without) {
  const out = without.filter((label) => !lacks.includes(label));
  const put = lacks.filter((label) => !without.includes(label));
  const [changed, ...others] = [...out, ...put];
  return others.length ? undefined : switches.find(({ label }) => label === changed);
}

/**
 * The parts of a scene that change when lines with these labels are struck out, or when one of the
 * labels stands for other numbers. If exactly one of these has changed since the slide opened, and
 * a search has found a run that then violates a claim, that run becomes a second story.
 * @param {Pick<Scene, "data" | "switches" | "lacks" | "off" | "cast" | "actors">} scene
 * @param {string[]} labels
 */
export function withoutLines(scene, labels) {
  const changed = scene.switches.filter(({ label }) => labels.includes(label));
  const without = changed.map(({ label }) => label);
  const numbers = changed.find(({ label }) => isOfNumbers(label))?.changes;

  const data = { ...scene.data, ...numbers };
  const { program, told, steps } = data;
  const struck = without.map((label) => (program.labels || []).indexOf(label));
  const lines = struck.filter((label) => label >= 0);

  const { judgesOnlyStates, story: found } = oneMore(scene, without) ?? {};
  // That a story can go on for ever was only proved for the lines with which the slide opens.
  const isChanged = `${without}` !== `${scene.lacks}`;
  const story = isChanged && told ? { ...told, liveness: undefined } : told;
  return {
    ...data,
    actors: scene.cast === data.cast ? scene.actors : actorsOf(data),
    roles: lines.length ? program.roles.map((role) => lacking(role, lines)) : program.roles,
    order: program.order && !lines.includes(program.order_label ?? -1),
    without,
    stories: found ? [story, found] : [story],
    steps: found && judgesOnlyStates ? [] : steps,
  };
}
