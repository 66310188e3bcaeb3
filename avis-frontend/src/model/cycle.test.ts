import { describe, expect, it } from "vitest";
import { delayDiagram, complementOf } from "./cycle";

// A cycle is the period within which a microservice must handle each kanban (message). These tests
// cover the figures and the diagram for late cycles.

describe("a cycle", () => {
  it("has a late percentage without floating-point noise", () => {
    expect([complementOf(99.9), complementOf(99.1)]).toEqual([0.1, 0.9]);
  });

  it("is drawn with a gap for the delay, followed by the late kanban", () => {
    // A cycle of 1 ms, a longest delay of 7.4 ms, and the times of nearby kanban. The delayed kanban
    // and the burst right after it are late.
    const { ticks, markers } = delayDiagram(1, 7.4, [-2, -1, 7.4, 7.5, 7.6, 9, 9.1]);
    expect(markers.map(({ isLate }) => isLate)).toEqual([false, false, true, true, true, false, false]);
    // Adding 0 turns -0 into 0.
    expect(ticks.map(({ ms }) => ms + 0)).toEqual([0, 5, 10]);
    expect(delayDiagram(1, 3_600_000, []).ticks.length).toBeLessThanOrEqual(9);
  });
});
