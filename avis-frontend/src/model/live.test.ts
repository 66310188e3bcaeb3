import { describe, expect, it } from "vitest";
import type { Instance } from "../api/records";
import { en } from "../words/en";
import { headlineOf, announcementKeyOf, type DeviceFacts } from "./headline";
import { graphOf } from "./graph";
import { liveOf, type LiveState } from "./live";
import { countsOf, edgeRates, cardGapOf, queueLevel } from "./rates";
import { board, line, service, trouble } from "../testing/samples";
import { stateOfInstance, stateOfService } from "./state";

// Tests the live view of a pipeline: states, message rates and the headline. A kanban is a message, and a `trouble` is
// a health alert with a code and a subject. `service("a", "b c", ...instances)` sends to b and c, by the routing key
// `default`. `board` is the live status, with one `line` of counters per instance.

const NOON = Date.parse("2026-01-31T12:00:00Z");
const ago = (seconds: number) => new Date(NOON - seconds * 1_000).toISOString();
const exit = (seconds: number) => ({ code: 1, at: ago(seconds), how: "exited 1" });

describe("the state of an instance", () => {
  const outage = { stuck: { since: ago(9), flow: "" } };
  // Each row has a title, the instance's fields, the code of the service's alert, and the displayed state and alert.
  it.each<[string, Partial<Instance>, string, string]>([
    ["runs", {}, "", "running"],
    ["sleeps until a kanban comes", { state: "waiting", mode: "on-demand" }, "", "asleep"],
    ["waits for its next run", { state: "waiting", mode: "interval", nextTry: ago(-60) }, "", "waiting"],
    ["has no program", { state: "no-command", since: null }, "", "failed"],
    ["pauses after a failure", { state: "backing-off", lastExit: exit(1), nextTry: ago(-7) }, "", "retry"],
    ["fails again and again", { state: "backing-off", lastExit: exit(1), nextTry: ago(-7) }, "down", "failed"],
    ["was just tried again", { failures: 5, since: ago(1) }, "down", "failed"],
    ["takes too long to start", { state: "starting" }, "down", "failed"],
    ["has failed before, but has no alert", { failures: 4 }, "", "running"],
    ["is a job whose runs fail", { state: "waiting", mode: "interval", failures: 3 }, "crashing", "retry crashing"],
    ["handles nothing", outage, "stuck", "retry stuck"],
    ["waits for its remote system", outage, "outage", "retry outage"],
    ["is a rule that can't evaluate its input", outage, "cant-judge", "retry cant-judge"],
    ["only has dead kanban", {}, "dead", "running"],
  ])("%s", (_, of, code, shown) => {
    // The first two alerts must not count: they concern a worker (another device) and another service.
    const troubles = [trouble("down", "a", { worker: "press-1" }), trouble("down", "b"), ...(code ? [trouble(code, "a")] : [])];
    const state = stateOfService(service("a", "", of), troubles);
    expect(`${state.kind} ${state.trouble ?? ""}`.trim()).toBe(shown);
  });

  it("has an alert only if the device reports one, and the service takes the worst state", () => {
    const three = service("a", "", {}, { number: 2 }, { number: 3 });
    // The alert names instance 2, and says how many of the three instances are down.
    const down = (affected: number) => [trouble("down", "a", { figures: { number: 2, affected, instances: 3 } })];
    expect(three.instances.map((one) => stateOfInstance(three, one, down(1)).kind)).toEqual(["running", "failed", "running"]);
    expect(three.instances.map((one) => stateOfInstance(three, one, down(3)).kind)).toEqual(["failed", "failed", "failed"]);
    expect(stateOfService(three, down(1))).toMatchObject({ kind: "failed", instanceCount: 3 });
  });
});

describe("the rate of an edge", () => {
  // Returns the kanban per second by edge ("sender receiver"). `grows` is each queue's growth per second.
  const rates = (services: Parameters<typeof graphOf>[0], lines: Parameters<typeof board>[0], grows: Record<string, number> = {}) =>
    Object.fromEntries(edgeRates(graphOf(services), countsOf(board(lines)), (name) => grows[name] ?? 0));

  it("is the sender's output rate if the sender has one routing key", () => {
    const services = [service("a", "b c"), service("b"), service("c")];
    expect(rates(services, [line("a", { outRate: 10, out: 99 })])).toEqual({ "a b": 10, "a c": 10 });
  });

  it("is the receiver's input rate if the sender has several routing keys", () => {
    const services = [service("a", { default: ["b"], alert: ["c"] }), service("b"), service("c")];
    const lines = [line("a", { outRate: 20, out: 99 }), line("b", { inRate: 18, in: 90 }), line("c", { inRate: 2, in: 9 })];
    expect(rates(services, lines)).toEqual({ "a b": 18, "a c": 2 });
  });

  it("includes the queue growth of a service that does not run", () => {
    const services = [service("a", { default: ["b"], alert: ["c"] }), service("b"), service("c")];
    const lines = [line("a", { outRate: 20, out: 99 }), line("b", { inRate: 15, in: 90 }), line("c", { in: 3, waiting: 50 })];
    expect(rates(services, lines, { c: 5 })).toEqual({ "a b": 15, "a c": 5 });
  });

  it("is 0 without traffic, and ignores a small difference between two measurements", () => {
    const services = [service("a", { default: ["b"], other: ["far@office"] }), service("b")];
    expect(rates(services, [line("a"), line("b")])).toEqual({ "a b": 0, "a far@office": 0 });
    // b receives 0.2 a second less than a sends, which must not show as traffic to the device "office".
    const lines = [line("a", { outRate: 20.2, out: 99 }), line("b", { inRate: 20, in: 90 })];
    expect(rates(services, lines)).toEqual({ "a b": 20, "a far@office": 0 });
  });
});

// Cards are the animated markers that move along an edge.
describe("the cards on an edge", () => {
  it("are closer together at a higher rate", () => {
    const gaps = [0.2, 1, 2, 5, 10, 30, 500].map((rate) => cardGapOf(rate));
    expect(gaps).toEqual([...gaps].sort((one, other) => other - one));
    expect(cardGapOf(0)).toBe(0);
  });

  it("keep their spacing while the rate fluctuates", () => {
    const before = cardGapOf(6.5);
    expect(cardGapOf(7.4, before)).toBe(before);
    expect(cardGapOf(12, before)).not.toBe(before);
  });
});

describe("a queue", () => {
  it("is not shown for a small backlog of a running service", () => {
    // The arguments are the queue length, the input rate, whether the service runs, and whether the queue grows.
    expect(queueLevel(15, 10, true, false)).toBe("none");
    expect(queueLevel(1, 0, false, false)).toBe("blocked");
    expect(queueLevel(200, 10, true, true)).toBe("growing");
  });
});

describe("the pipeline headline", () => {
  const left = { state: "draining", since: null, waiting: 245 } as const;
  const services = [service("a"), service("b"), { ...service("gone", "", left), removed: true }];
  const live = (troubles: DeviceFacts["troubles"], totals = {}, before: LiveState | null = null) => {
    const now = board([line("a", { outRate: 94.2 }), line("b", { waiting: 1_920 })]);
    Object.assign(now.totals, totals);
    return liveOf(graphOf(services), services, now, before, troubles);
  };
  const headlineText = (...of: Parameters<typeof live>) => {
    const { title, detail } = headlineOf(live(...of).facts, en);
    return `${title} ${detail}`.trim();
  };
  const down = trouble("down", "a");
  const half = { figures: { affected: 1, instances: 2 } };
  // The totals after RabbitMQ has not reported its queue lengths for that many seconds.
  const uncounted = (seconds: number) => ({ dead: null, unrouted: null, uncountedSince: ago(seconds) });

  it.each([
    // The expected headline, the alerts, and overrides of the totals. Always 1,920 wait for b, and 245 for "gone".
    ["Connecting to AION.", null, {}],
    ["Everything is healthy. 94 kanban a second, 2,165 waiting.", [trouble("wear", "", { worker: "press-1" })], {}],
    ["a and 1 more are down, 1,920 kanban waiting. Everything else is healthy.", [down, trouble("down", "b")], {}],
    ["1 of 2 a is down. b keeps exiting, 1,920 kanban waiting.", [{ ...down, ...half }, trouble("crashing", "b")], {}],
    ["a is down. 397 kanban have failed. 1 kanban found no next service.", [down], { dead: 397, unrouted: 1 }],
    ["1 kanban has failed. Check a.", [trouble("dead", "a")], { dead: 1 }],
    ["All services are healthy. 3 kanban are lost.", [], { lost: 3 }],
    ["3 kanban are lost. See what to do.", [trouble("lost")], { lost: 3 }],
    ["1 of 2 b is stuck, 1,920 kanban waiting. a is waiting for its remote system.", [trouble("stuck", "b", half), trouble("outage", "a")], {}],
    ["a can't evaluate its input. b is falling behind, 1,920 kanban waiting.", [trouble("cant-judge", "a"), trouble("behind", "b")], {}],
    ["gone was removed, 245 kanban still waiting. Everything else is healthy.", [trouble("stuck", "gone")], {}],
    ["The log is 8 min behind. All services are healthy.", [trouble("log-behind", "", { figures: { seconds: 480 } })], {}],
    ["The disk will be full in 5 h. The flash storage is wearing out fast.", [trouble("disk-fills", "", { figures: { hours: 5.2 } }), trouble("wear")], {}],
    ["a is on time in 99.1 % of its cycles. Its goal is 99.9 %.", [trouble("cycle", "a", { figures: { onTime: 99.1, goal: 99.9 } })], {}],
    ["a is down. The page wall can't be served. Its port is taken.", [down, trouble("page", "page wall", { reason: "its port is taken" })], {}],
    ["RabbitMQ is not accepting kanban. Its disk is full.", [trouble("blocked", "", { reason: "RabbitMQ takes no kanban: its disk is full" })], {}],
    ["data-sweeper is not responding.", [trouble("unknown", "data-sweeper")], {}],
    ["a is down. The queue lengths are unknown.", [down], uncounted(15)],
    ["The queue lengths are unknown. RabbitMQ's management API is not responding.", [], uncounted(15)],
    ["Its fan stands. All services are healthy.", [trouble("of-a-newer-worker", "", { text: "its fan stands" })], {}],
  ])("%s", (sentence, troubles, totals) => expect(headlineText(troubles, totals)).toBe(sentence));

  it("puts a raised alarm first", () => {
    // Two alarms, raised 9 s and 5 s ago for the ovens 9 and 5. The headline names the newer one.
    const raisedAlarms = [9, 5].map((seconds) => ({ service: "hot", text: "Too hot", since: ago(seconds), by: { oven: seconds } }));
    expect(headlineOf({ ...live([down]).facts, raisedAlarms }, en)).toEqual({ tone: "bad", title: "Too hot (5), and 1 more alarm.", detail: "a is down.", link: "alarms" });
  });
  it("ignores a single missing response from RabbitMQ", () => {
    // The previous count of 3 stays valid for 12 s.
    expect(headlineText([], uncounted(5), live([], { dead: 3 }))).toBe("All services are healthy. 3 kanban have failed.");
  });
  it("is announced again to screen readers only if more than its numbers has changed", () => {
    const keyOf = (title: string, isVolatile = false) => announcementKeyOf({ tone: "ok", title, detail: "", link: null, isVolatile });
    expect(keyOf("b-2 is down, 1,920 kanban waiting.")).toBe(keyOf("b-2 is down, 7 kanban waiting."));
    expect(keyOf("b-2 is down, 7 kanban waiting.")).not.toBe(keyOf("b-3 is down, 7 kanban waiting."));
    // A volatile headline changes all the time, so its text does not count.
    expect(keyOf("The newest kanban left a at 12:00:01.", true)).toBe(keyOf("The newest kanban left b at 12:00:06.", true));
  });
  it("reports an AION without services", () => {
    expect(headlineOf({ ...live([]).facts, services: [] }, en).title).toBe("No services are running yet.");
  });
});
