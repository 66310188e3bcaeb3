import { expect, it } from "vitest";
import { isConflict, merge } from "./merge";

// Tests the merge of two edits. In the table, each letter is a line, and a conflict is written as [mine|theirs].

const textOf = (letters: string) => [...letters].join("\n");

it.each([
  ["different lines", "Abcd", "abcd", "abcD", "AbcD"],
  ["adjacent lines", "aBcd", "abcd", "abCd", "aBCd"],
  ["an insertion and a deletion", "aXbcd", "abcd", "abc", "aXbc"],
  ["the same change", "aBcd", "abcd", "aBcD", "aBcD"],
  ["lines that occur several times", "aXyybxyy", "axyybxyy", "axyybxyY", "aXyybxyY"],
  ["different changes of a line", "AXcde", "abcde", "AYcdE", "[AX|AY]cdE"],
  ["a change of a deleted line", "ac", "abc", "aBc", "a[|B]c"],
  ["two additions in the same place", "abX", "ab", "abY", "ab[X|Y]"],
])("%s", (_name, mine, base, theirs, expected) => {
  const parts = merge(textOf(mine), textOf(base), textOf(theirs));
  expect(parts.map((part) => (isConflict(part) ? `[${part.mine.join("")}|${part.theirs.join("")}]` : part.join(""))).join("")).toBe(expected);
});

it("merges a file of 1,000 microservices, and keeps its blank lines", () => {
  const base = Array.from({ length: 1_000 }, (_, index) => `  s${index}:\n    always: yes\n    scale: 2\n    nextService:\n      default:\n        - name: sink\n\n`).join("");
  const scale = (text: string, service: string) => text.replace(`${service}:\n    always: yes\n    scale: 2`, `${service}:\n    always: yes\n    scale: 3`);
  expect(merge(scale(base, "s1"), base, scale(base, "s998")).flat().join("\n")).toBe(scale(scale(base, "s1"), "s998"));
});
