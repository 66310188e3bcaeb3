import { describe, expect, it } from "vitest";
import type { Hop, Parked, Service } from "../api/records";
import { bottleneckOf, parsePreciseTime, ticksOf, timelineOf } from "./timeline";

// Tests the timeline of a flow: the trace of a kanban (message) and all that result from it. Times are in milliseconds
// after 09:00:00. A "parked" kanban is a dead letter, and "(by hand)" is the sender of a user's action.

const time = (ms: number) => `2026-12-20T09:00:00.${String(Math.round(ms * 1_000)).padStart(6, "0")}Z`;

/**
 * Creates the record of a kanban that `service` sent. `worked` is the start and end of its handler, and `key` the
 * routing key.
 */
function hop(id: string, service: string, parents: string[], sent: number, worked: [number, number] | null, key = "default"): Hop {
  const [entered, left] = worked ?? [null, null];
  return {
    id,
    service,
    parents,
    key,
    flow: "a",
    number: 1,
    toDevice: "",
    sent: time(sent),
    entered: entered === null ? null : time(entered),
    left: left === null ? null : time(left),
    hopMs: null,
    workMs: worked && worked[1] - worked[0],
    metadata: {},
    files: 0,
  };
}

const service = (name: string, nextService: Record<string, string[]> = {}): Service => ({ name, instances: [], nextService });
const SERVICES = [service("camera", { default: ["detector"], alert: ["siren", "log@office"] }), service("detector", { default: ["recorder"] }), service("recorder")];
const trace = (...hops: Hop[]) => ({ flow: "a", hops, complete: true });

const NOW = parsePreciseTime("2026-12-20T09:00:04Z");

describe("the timeline of a flow", () => {
  it("keeps microseconds, which Date.parse drops", () => {
    expect(parsePreciseTime("2026-12-20T09:00:00.008056Z") - Date.parse("2026-12-20T09:00:00Z")).toBeCloseTo(8.056, 3);
  });

  it("separates waiting time from working time", () => {
    // `hop` takes the id, service, parent ids and send time. A `parent` in the result is the index of an earlier step.
    const line = timelineOf(trace(hop("a", "camera", [], 6, null), hop("b", "detector", ["a"], 170, [27, 169]), hop("c", "recorder", ["b"], 180, [172, 179], "")), SERVICES, [], NOW);
    expect(line.steps[1]).toMatchObject({ parent: 0 });
    // The timeline starts at the first hop's 6 ms, so the detector waits until 27 - 6 and works until 169 - 6.
    expect(line.steps[1]?.wait?.to).toBeCloseTo(21, 2);
    expect(line.steps[1]?.work.to).toBeCloseTo(163, 2);
    // The recorder finishes at 179 - 6.
    expect(line.durationMs).toBeCloseTo(173, 2);
    expect(line.unhandled).toEqual([]);
    expect(bottleneckOf(line)).toMatchObject({ service: "detector", isWait: false });
  });

  it("names the microservice at which the flow is waiting", () => {
    const sent = trace(hop("a", "camera", [], 0, null, "alert"));
    // It has waited until NOW, 4 s. The other receiver, log@office, is on another device and is not listed.
    expect(timelineOf(sent, SERVICES, [], NOW).unhandled).toEqual([{ parent: 0, service: "siren", parked: null, at: 4_000 }]);
    expect(timelineOf(trace(hop("a", "(by hand)", [], 0, null)), SERVICES, [], NOW).unhandled).toMatchObject([{ parent: 0, service: "" }]);
    // An unknown key takes the route of `default`.
    expect(timelineOf(trace(hop("a", "camera", [], 0, null, "other")), SERVICES, [], NOW).unhandled).toMatchObject([{ service: "detector" }]);
  });

  it("ends where a kanban has failed, even without the log", () => {
    const parked = { id: "a", queue: "dead", service: "detector", from: "", at: time(500), trail: { id: "a", flow: "a" } } as Parked;
    const line = timelineOf(trace(hop("a", "camera", [], 0, null)), SERVICES, [parked], NOW);
    expect(line).toMatchObject({ durationMs: 500, unhandled: [{ parent: 0, service: "detector", parked, at: 500 }] });
    expect(timelineOf(trace(), SERVICES, [parked], NOW)).toMatchObject({ steps: [], unhandled: [{ parent: null }] });
  });

  it("does not run backwards if two clocks disagree", () => {
    // By its own clock, the detector handles the kanban before the camera has sent it.
    const line = timelineOf(trace(hop("a", "camera", [], 50, null), hop("b", "detector", ["a"], 40, [20, 30])), SERVICES, [], NOW);
    for (const { wait, work } of line.steps) {
      expect(work.from).toBeGreaterThanOrEqual(0);
      expect(work.to).toBeGreaterThanOrEqual(work.from);
      if (wait) expect(wait.to).toBeGreaterThanOrEqual(wait.from);
    }
  });

  it("has a few ticks at round times", () => {
    expect(ticksOf(206)).toEqual([0, 50, 100, 150, 200]);
    for (const length of [0.003, 0.9, 1, 7, 99, 1_000, 86_400_000]) {
      expect(ticksOf(length).length).toBeGreaterThan(2);
      expect(ticksOf(length).length).toBeLessThan(8);
    }
  });
});

describe("a dead letter", () => {
  const first = hop("a", "camera", [], 0, null);
  const byHand = (key: string) => ({ ...hop("n", "(by hand)", ["a"], 900, null, key), metadata: { givenUpBy: "detector" } });
  const lineOf = (...hops: Hop[]) => timelineOf(trace(first, ...hops), SERVICES, [], NOW);

  it("waits from the time when a user resent it", () => {
    expect(lineOf(byHand("sent-again")).unhandled).toMatchObject([{ parent: 1, service: "detector" }]);
    const { steps } = lineOf(byHand("sent-again"), { ...hop("b", "detector", ["a"], 905, [902, 905]), hopMs: 2 });
    // The steps are the camera, the resend at 900, and the detector, whose wait starts at the resend.
    expect(steps).toMatchObject([{}, { parent: null }, { parent: 1, wait: { from: 900, to: 902 } }]);
  });

  it("is no longer pending after a user has dropped it", () => {
    expect(lineOf(byHand("dropped")).unhandled).toEqual([]);
  });
});
