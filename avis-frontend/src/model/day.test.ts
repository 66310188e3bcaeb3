import { expect, it } from "vitest";
import type { LastDay } from "../api/history";
import { barsPath, longestQueue, trimUnrecorded, periodStart, throughputOf, totalOf } from "./day";

// Tests the chart of the last 24 hours. Each array has one value per 5-minute period: `handled` and `finished` are a
// service's input and output rates, `waiting` is its queue length, and `watched` is whether AION was running.

const camera = { name: "camera", handled: [0, 0, 0], finished: [2, 0, 2], waiting: [0, 0, 0] };
const reader = { name: "reader", handled: [1, 0, 3], finished: [4, 0, 9], waiting: [1, 0, 240] };
const day: LastDay = { from: "2026-03-01T03:00:00Z", periodSeconds: 300, watched: [true, false, true], services: [camera, reader] };

it("finds the longest queue, with its time and microservice", () => {
  expect(longestQueue(day)).toEqual({ service: "reader", period: 2, waiting: 240 });
  expect(new Date(periodStart(day, 2)).toISOString()).toBe("2026-03-01T03:10:00.000Z");
  // A single message is not a backlog.
  expect(longestQueue({ ...day, services: [{ ...reader, waiting: [1, 0, 1] }] })).toBeNull();
});

it("has a curve for the pipeline, and for a microservice that only sends", () => {
  expect(totalOf(day, "finished")).toEqual([6, 0, 11]);
  expect([throughputOf(camera), throughputOf(reader)]).toEqual([camera.finished, reader.handled]);
});

it("draws no bar for zero, and a visible bar for a small value", () => {
  // The values, the maximum, and the full height (negative is up). A bar in the SVG path has at least 4 % of that
  // height.
  expect(barsPath([0, 1, 1_000], 1_000, -50)).toBe("M1 0v-2.0h.8V0zM2 0v-50.0h.8V0z");
});

it("begins with the hour of the first record", () => {
  // AION ran only in the last 2 of 288 periods, so the last hour's 12 periods remain.
  const young = trimUnrecorded({ ...day, watched: Array.from({ length: 288 }, (_, period) => period > 285), services: [] });
  expect([young.from, young.watched.length]).toEqual(["2026-03-02T02:00:00.000Z", 12]);
  expect(trimUnrecorded(day).services).toEqual(day.services);
});
