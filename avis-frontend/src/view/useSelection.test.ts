import { expect, it } from "vitest";
import { selectionOf, ifListed } from "./useSelection";

// Tests a dropdown whose options change. The first option that appears is
// selected. While it is missing, the dropdown shows "" instead of another
// option.

it("keeps the selection while values appear and disappear", () => {
  let picked = "";
  const shown = [[], ["b"], ["a", "b"], ["a"], [], ["a", "b"]].map((values) => {
    picked = selectionOf(picked, values);
    return ifListed(picked, values);
  });
  expect(shown).toEqual(["", "b", "b", "", "", "b"]);
});
