/** The values of expressions and the effects of rules. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import "../../web/player/simulation/lists.js";
import { decodeRule } from "../../web/player/simulation/decode.js";
import { attempt, effect, Fault, raw, show, text, value } from "../../web/player/simulation/evaluate.js";
import {
  action, actor, binary, call, each, either, empty, everyone, forEach, local, nobody, none,
  register, registerOf, say, send, set, text as textOf, truth,
} from "./program.mjs";
import { scene } from "./scenes.mjs";

const one = scene();
const [client, first, second] = one.actors;
const frame = (more) => ({ scene: one, me: client, registers: [7], locals: [], ...more });
const worth = (expr, more) => value(expr, frame(more));

test("expressions have the expected values", () => {
  const number = (at) => call("Number", local(at));
  const [one, two, three] = [1, 2, 3].map((value) => ({ Value: { Number: value } }));
  for (const [expr, expected] of [
    [one, 1],
    [none, null],
    [register(0), 7],
    ["Me", client],
    [everyone(1), [first, second]],
    [actor(1, 2), second],
    [binary("Equal", everyone(1), call("With", call("With", nobody, actor(1, 2)), actor(1, 1))),
      true],
    [binary("Divided", 7, 2), 3],
    [binary("Divided", { Negative: three }, 2), -2],
    [call("Majority", everyone(1)), 2],
    [{ Conditional: [binary("Less", 1, 2), two, three] }, 2],
    [call("Item", call("Append", empty, 5), 1), 5],
    [call("Item", empty, 1), null],
    [call("Agree", call("Append", empty, 5), empty), true],
    [each("Count", ["a"], everyone(1), binary("Greater", number(0), 1)), 1],
    [each("All", ["a", "b"], everyone(1), binary("LessOrEqual", number(0), number(1))), false],
    [each("Filter", ["a"], everyone(1), binary("Greater", number(0), 1)), [second]],
  ]) {
    assert.deepEqual(worth(expr), expected, JSON.stringify(expr));
  }
});

test("a computation that is impossible throws a fault with an explanation", () => {
  for (const [expr, words] of [
    [binary("Plus", 1, none), "`none` is not a number"],
    [binary("Plus", 2147483647, 1), "a number is too large"],
    [binary("Divided", 1, 0), "division by zero"],
    [call("First", empty), "an empty list has no first entry"],
    [actor(1, 3), "there is no server 3"],
    [call("Count", none), "`none` has no such value"],
    [{ Put: [empty, { Value: { Number: 0 } }, none] }, "the first entry of a list is number 1"],
    [call("Range", 1, 200), "a list has more than 100 entries"],
  ]) {
    assert.throws(() => worth(expr), new Fault(words), JSON.stringify(expr));
  }
  assert.equal(attempt(() => worth(binary("Divided", 1, 0)), () => "—"), "—");
  assert.throws(() => attempt(() => null.name, () => "—"), TypeError);
});

test("a fault for one member of a set does not matter if another member decides the result", () => {
  const less = binary("Minus", call("Number", local(0)), 1);
  const fails = binary("Equal", binary("Divided", 1, less), 1);
  assert.equal(worth(each("Some", ["a"], everyone(1), fails)), true);
  assert.throws(() => worth(each("All", ["a"], everyone(1), fails)), /division by zero/);
});

test("evaluating a claim records the values that decide it", () => {
  const decide = (expr) => {
    const read = [];
    const holds = worth(expr, { world: one.opening, read });
    return [holds, ...read.map(({ actor, register }) => `${actor.name}: ${register}`)];
  };
  const isNone = (number) => binary("Equal", registerOf(actor(1, number), 0), 0);
  const or = (a, b) => binary("Or", a, b);
  assert.deepEqual(decide(or(isNone(1), isNone(2))), [true, "server 1: 0"]);
  assert.deepEqual(decide(or({ Not: isNone(1) }, isNone(2))), [true, "server 2: 0"]);
  assert.deepEqual(decide(call("Alive", actor(1, 2))), [true, "server 2: -1"]);

  const number = binary("Plus", registerOf(local(0), 0), call("Number", local(0)));
  const isSecond = binary("Equal", number, 2);
  const atMost = (n) => binary("LessOrEqual", each("Count", ["s"], everyone(1), isSecond), n);
  assert.deepEqual(decide(atMost(0)), [false, "server 2: 0"]);
  assert.deepEqual(decide(atMost(1)), [true, "server 1: 0", "server 2: 0"]);
});

test("values can be formatted for readers and for tests", () => {
  const record = Object.assign([1, first], { isRecord: true });
  for (const [held, shown, written] of [
    [-1, "−1", "-1"],
    [null, "none", "none"],
    [[], "empty", ""],
    [worth(nobody), "none", ""],
    [[first, second], "server 1, server 2", "1,2"],
    [record, "1:server 1", "1:1"],
  ]) {
    assert.deepEqual([show(held), raw(held)], [shown, written]);
  }
  assert.equal(text(textOf("a ", binary("Divided", 1, 0), " b"), frame(), "—"), "a — b");
  assert.equal(text(textOf(everyone(1), " and ", empty), frame()), "servers 1 and 2 and empty");
});

test("a rule sets registers, sends messages and says sentences", () => {
  const rule = action("ask", true)([], [
    set(0, binary("Plus", register(0), 1)),
    either(binary("Equal", register(0), 8),
      [send(0, [register(0)], everyone(1))],
      [say("never")]),
    forEach(0, everyone(1), [say(local(0), "!")]),
  ]);
  const does = effect(decodeRule(rule), frame());
  assert.deepEqual(does.registers, [8]);
  assert.deepEqual(does.sends,
    [first, second].map((to) => ({ to, name: 0, carries: [8], shown: "" })));
  assert.equal(does.said, "server 1! server 2!");
});

test("a message shows the first text whose condition holds", () => {
  const texts = [
    [binary("Equal", register(0), 1), textOf("one")],
    [truth(true), textOf("held ", register(0))],
  ];
  const rule = action("ask", true)([], [send(0, [], everyone(1), texts)]);
  const shown = (holds) =>
    effect(decodeRule(rule), frame({ registers: [holds] })).sends.map((sent) => sent.shown);
  assert.deepEqual(shown(1), ["one", "one"]);
  assert.deepEqual(shown(7), ["held 7", "held 7"]);
});
