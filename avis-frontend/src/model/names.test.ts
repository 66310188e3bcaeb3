import { expect, it } from "vitest";
import { wrapName } from "./names";

// `wrapName` splits a service's name into two lines, here of 15 characters. The second always fits, and the first may
// overflow.

it("wraps a long name so that its end stays visible", () => {
  expect(wrapName("quality-inspection", 15)).toEqual(["quality-", "inspection"]);
  expect(wrapName("camera-for-the-bottling-line-in-hall-5", 15)).toEqual(["camera-for-the-bottling-", "line-in-hall-5"]);
  expect(wrapName("camerasofthebottlinglineinhall5", 15)).toEqual(["camerasofthebott", "linglineinhall5"]);
});
