import { expect, it } from "vitest";
import { relocateFaults } from "./rules";

// Tests the editor for log rules. Errors ("faults") refer to lines of the text that was last validated, `checked`.

const checked = "one\ntwo\nthree\nfour";
const faults = [1, 2, 4].map((line) => ({ line, message: `fault ${line}` }));
/** Returns each remaining error as "new line number, message", after the text was edited. */
const linesIn = (now: string) => relocateFaults(faults, checked, now).map(({ line, message }) => `${line} ${message}`);

it("moves errors with their lines when other lines are edited", () => {
  expect(linesIn(checked)).toEqual(["1 fault 1", "2 fault 2", "4 fault 4"]);
  expect(linesIn("one\ntwo\nnew\nthree\nfour")).toEqual(["1 fault 1", "2 fault 2", "5 fault 4"]);
  expect(linesIn("one\nfour")).toEqual(["1 fault 1", "2 fault 4"]);
});

it("drops the errors of edited lines", () => {
  expect(linesIn("one\ntwo!\nthree\nfour")).toEqual(["1 fault 1", "4 fault 4"]);
  expect(linesIn("")).toEqual([]);
});
