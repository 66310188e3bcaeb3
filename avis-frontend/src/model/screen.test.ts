import { expect, it } from "vitest";
import { en } from "../words/en";
import { columnsOf, gapsOf, rangeOf } from "./curve";
import { formatCell, formatValue, normalizeNumberInput } from "./screen";

// Tests formatting, input and charts on a screen (a generated dashboard). `formatValue` takes JSON text and the number
// of decimals. `normalizeNumberInput` takes the text, the minimum and the maximum.

it("shows a value as it is, and rounds only decimals", () => {
  const shown = ["340123450000000017", "190.23750000000001", "123456.78", "0.000012", '"007"', "true", "null", "[1,2]"].map((json) => formatValue(json, undefined, en));
  expect(shown).toEqual(["340,123,450,000,000,017", "190.24", "123,457", "0.000012", "007", "on", null, "1, 2"]);
  expect([formatValue("190", 1, en), formatValue("190.26", 1, en), formatValue("9007199254740993", 1, en)]).toEqual(["190.0", "190.3", "9,007,199,254,740,993.0"]);
});

it("shows a cell exactly, a list without quotes, and a time in the browser's zone", () => {
  const cells = ["001002", 1002, 10.123456, null, false, '["dent","a:b,true"]', '{"id":340123450000000017}', "[sic]", "2026-13-45T00:00Z", new Date(2026, 2, 4, 9, 30).toISOString()];
  const shown = ["001002", "1002", "10.123456", "–", "no", "dent, a:b,true", "id: 340123450000000017", "[sic]", "2026-13-45T00:00Z", "Mar 4, 2026 09:30:00"];
  expect(cells.map((cell) => formatCell(cell, en))).toEqual(shown);
});

it("accepts a typed number only if it is unambiguous and within the limits", () => {
  const typed = ["900", " ９００ ", "1,5", "0,125", "1,500", "1501", "-1", "", "9e2", "1.2.3"].map((text) => normalizeNumberInput(text, "0", "1500"));
  expect(typed).toEqual(["900", "900", "1.5", "0.125", null, null, null, null, null, null]);
  expect(normalizeNumberInput("-340123450000000017", "", "")).toBe("-340123450000000017");
});

it("draws no line through a gap in the readings", () => {
  const points = [1, 2, 3, 62, 63].map((value) => ({ at: value * 1_000, min: value, mean: value, max: value, gap: value === 62 }));
  const curve = { from: 0, to: 63_000, step: 0, points };
  // The columns are time, maximum, minimum and mean.
  expect(columnsOf(curve)[3]).toEqual([1, 2, 3, null, 62, 63]);
  expect(gapsOf(curve)).toEqual([{ from: 3_000, to: 62_000 }]);
  // The value axis includes the limit of 180, plus a margin.
  expect(rangeOf(curve, 180)).toEqual([0, 190]);
});
