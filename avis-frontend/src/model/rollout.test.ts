import { describe, expect, it } from "vitest";
import type { Rollout } from "../api/rollout";
import { en } from "../words/en";
import { rolloutHeadline, groupByMicroservice, metricText } from "./rollout";
import { evidence, rollout } from "../testing/samples";

// Tests the texts for a roll-out: the staged deployment of a change to 60 devices (1, then 6, then 53). `rollout` takes
// the overall state and the steps' states. `evidence` takes a metric and its values now, before the change, and on the
// other devices. "givenUp" is the share of kanban (messages) that were dead-lettered.

/** Returns "tone: text". The tone "rest" is neutral, and "note" asks for attention. */
const headlineText = (of: Rollout) => {
  const { tone, title, detail } = rolloutHeadline(of, en);
  return `${tone}: ${title} ${detail}`.trim();
};

describe("a roll-out", () => {
  it("shows its progress, and counts as healthy only with evidence", () => {
    expect(headlineText(rollout("running", ["running"]))).toBe("rest: The change has reached 1 of 60 devices. AION needs more data to evaluate the change.");
    expect(headlineText(rollout("running", ["passed", "running"], { secondsLeft: 40, evidence: [evidence("rate", 10, 10, 10)] }))).toBe(
      "ok: The change has reached 7 of 60 devices. This step takes at least 40 s more.",
    );
  });

  it("does not count as healthy until kanban have tested it", () => {
    expect(headlineText(rollout("running", ["running"], { untried: true, evidence: [evidence("restarts", 0, 0, 0)] }))).toBe(
      "note: Too few kanban have tested the change. The roll-out is waiting at 1 of 60 devices.",
    );
    expect(headlineText(rollout("done", ["skipped", "skipped", "skipped"]))).toBe("rest: An operator promoted the change to all devices. AION still stops the roll-out if the change causes failures.");
    expect(headlineText(rollout("done", ["passed", "passed", "passed"]))).toBe("rest: The roll-out is done. AION still stops the roll-out if the change causes failures.");
    expect(headlineText(rollout("done", ["passed", "passed", "passed"], { endedAt: "2026-01-31T13:50:00Z" }))).toBe("ok: The roll-out is done.");
  });

  it("says which regression stopped it, and how many devices never got the change", () => {
    const rows = [evidence("givenUp", 0, 0, 0), evidence("rate", 5, 10, 10, { worse: true })];
    expect(headlineText(rollout("stopped", ["stopped"], { evidence: rows }))).toBe("bad: The change lowered the throughput, and was rolled back. 59 devices never received the change.");
    expect(headlineText(rollout("stopped", ["passed", "passed", "stopped"]))).toBe("bad: The roll-out stopped, and was rolled back.");
  });

  it("does not round a small metric to zero, and marks an unknown metric", () => {
    expect([0, 0.0001, 0.1, null].map((share) => metricText("givenUp", share, en))).toEqual(["0 %", "0.01 %", "10 %", "–"]);
    expect([metricText("rate", 9.94, en), metricText("time", 61.2, en), metricText("errors", 0.333, en)]).toEqual(["9.9/s", "61 ms", "0.33/min"]);
  });

  it("lists the microservice that got worse first, and keeps its metrics in a fixed order", () => {
    const rows = [evidence("time", 9, 1, 1, { microservice: "z", worse: true }), evidence("rate", 1, 1, 1, { microservice: "a" }), evidence("rate", 1, 1, 1, { microservice: "z" })];
    expect(groupByMicroservice(rows).map(({ name, rows: its }) => [name, ...its.map(({ figure }) => figure)])).toEqual([
      ["z", "rate", "time"],
      ["a", "rate"],
    ]);
  });
});
