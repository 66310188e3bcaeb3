import { expect, it } from "vitest";
import { barsOf, hashOf, sharesOf, stripesOf, withColours } from "./states";

// Tests the chart of a machine's discrete states over time. Times are in milliseconds. A point that aggregates several
// states has their durations in `states`, and `gap` means that data is missing before it. The last argument of `barsOf`
// is the minimum width of a bar, in milliseconds.

const point = (at: number, duration: number, state: string, more = {}) => ({ at, duration, state, min: 0, mean: 0, max: 0, gap: false, ...more });
const line = { unit: "", from: 0, to: 10_000, reached: 0, step: 100, held: true, oldest: 0, now: 0, events: [], limits: [] };

it("gives each state its share of the whole range", () => {
  const points = [point(0, 3_000, "RUN"), point(3_000, 100, "RUN", { states: { RUN: 50, SETUP: 40 } }), point(8_000, 900, "SETUP", { gap: true })];
  // Of the 8,000 ms in the range, 1,050 are RUN, 940 are SETUP, 10 belong to no named state, and the others have no values.
  expect(sharesOf({ points }, { from: 2_000, to: 10_000 })).toEqual([{ state: "RUN", share: 0.13125 }, { state: "SETUP", share: 0.1175 }, { state: null, share: 0.00125 }]);
  expect(sharesOf({ points: [point(5, 0, "OK")] }, line)).toEqual([{ state: "OK", share: null }]);
});

it("draws a short state between two long ones on top of them, and nothing in a gap", () => {
  const points = [point(0, 2_000, "IDLE"), point(2_000, 2_010, "IDLE"), point(4_010, 1, "FAULT"), point(4_011, 989, "IDLE"), point(9_000, 1_000, "IDLE", { gap: true })];
  expect(barsOf({ ...line, points }, line, 50).map(({ from, to, times }) => `${from}-${to} ${[...times.keys()].join()}`)).toEqual(["0-4010 IDLE", "4011-5000 IDLE", "9000-10000 IDLE", "4000-4050 FAULT"]);
});

it("stacks the states of one bar, and keeps the shortest visible", () => {
  const points = [point(0, 100, "RUN", { states: { RUN: 99, FAULT: 1 } }), point(100, 100, "SETUP")];
  const stripes = barsOf({ ...line, points }, line, 300).flatMap(stripesOf);
  expect(stripes.map(({ state }) => state)).toEqual(["FAULT", "RUN", "SETUP"]);
  expect(Math.min(...stripes.map(({ height }) => height))).toBeGreaterThan(1 / 8);
  expect(stripes.reduce((sum, { height }) => sum + height, 0)).toBeCloseTo(1);
});

it("gives states different colours, which do not change when other states appear", () => {
  // The result has one entry per colour: the hash of the state that owns it, or null.
  const first = withColours([], ["m"]);
  // The names "a" and "m" hash to the same colour.
  const all = withColours(first, ["a", "m", "停止"]);
  expect(all.indexOf(hashOf("m"))).toBe(first.indexOf(hashOf("m")));
  expect(all.filter((owner) => owner !== null)).toHaveLength(3);
});

it("gives two shown states different colours after earlier states have taken all colours", () => {
  const full = withColours([], Array.from({ length: 12 }, (_, index) => `old ${index}`));
  expect(withColours(full, ["a", "m", "old 3"])).toEqual(expect.arrayContaining(["a", "m", "old 3"].map(hashOf)));
});
