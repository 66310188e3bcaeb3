import { describe, expect, it } from "vitest";
import type { Cycle } from "../api/records";
import { en } from "../words/en";
import { ja } from "../words/ja";
import { answerOf } from "./answer";
import { gapAround, restOf } from "./cycle";
import { graphOf } from "./graph";
import { liveOf } from "./live";
import { board, cycle, line, service } from "./samples";

function facts(...cycles: Cycle[]) {
  const services = [service("sensor", "control"), service("control")];
  return liveOf(graphOf(services), services, { ...board([line("sensor"), line("control")]), cycles }, null).facts;
}

describe("a cycle", () => {
  it("turns the headline only below its goal, by its worst instance", () => {
    expect(answerOf(facts(cycle({ onTime: 99.95 })), en).tone).toBe("ok");
    const missed = facts(cycle({}), cycle({ number: 2, onTime: 99.1, belowGoal: true }));
    expect(answerOf(missed, en)).toEqual({
      tone: "note",
      strong: "control is on time in 99.1 % of its cycles.",
      quiet: "Its goal is 99.9 %.",
      about: { service: "control", cycle: true },
    });
    expect(answerOf(missed, ja).strong).toContain("99.1 %");
  });

  it("has a share of late ones without stray digits", () => {
    expect([restOf(99.9), restOf(99.1)]).toEqual([0.1, 0.9]);
  });

  it("is drawn as a gap, with the kanban that follow at once", () => {
    const { ticks, cards } = gapAround(1, 7.4, [-2, -1, 7.4, 7.5, 7.6, 9, 9.1]);
    expect(cards.map(({ late }) => late)).toEqual([false, false, true, true, true, false, false]);
    expect(ticks.map(({ ms }) => ms + 0)).toEqual([0, 5, 10]);
    expect(gapAround(1, 3_600_000, []).ticks.length).toBeLessThanOrEqual(9);
  });
});
